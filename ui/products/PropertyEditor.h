// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/product/Properties.h"
#include "core/service/cluster/ClusterService.h"

#include <QObject>
#include <QPointer>

namespace quorate::ui {

/// Edits of one service's properties, without widgets: what was read, what a person typed, what is
/// wrong with it, and what others changed meanwhile.
class PropertyEditor final : public QObject {
    Q_OBJECT

public:
    PropertyEditor(service::ClusterService& cluster, product::ServiceId service, QObject* parent);

    [[nodiscard]] const product::ServiceId& service() const { return m_service; }
    [[nodiscard]] const std::vector<product::PropertySet>& sets() const { return m_sets; }
    [[nodiscard]] const product::PropertySet& set() const; ///< the chosen one; empty before `read`
    void choose(int set);                                  ///< discards the edits
    [[nodiscard]] int chosen() const { return m_chosen; }

    /// nullopt removes the property or restores its default.
    void edit(const QString& key, const std::optional<QString>& value);
    void undo(); ///< the last edit
    [[nodiscard]] bool canUndo() const { return !m_history.empty(); }
    [[nodiscard]] QString valueOf(const QString& key) const; ///< including edits
    [[nodiscard]] bool isRemoved(const QString& key) const;
    [[nodiscard]] QStringList addedKeys() const; ///< added by edits, not in the set
    /// `typed` is input that is still being edited; it overrides the edits.
    [[nodiscard]] std::vector<product::PropertyChange>
    changes(product::PropertyEdits typed = {}) const;
    /// The first validation error; empty if none.
    [[nodiscard]] QString problem(const product::PropertyEdits& typed = {}) const;
    /// `theirs`: changes by others since the first read. `clashes`: keys that both sides changed.
    [[nodiscard]] const std::vector<product::PropertyChange>& theirs() const { return m_theirs; }
    [[nodiscard]] QStringList clashes() const { return product::clashes(m_theirs, m_edits); }

    /// Loads or reloads the properties, keeping the edits. True if someone else has changed them.
    [[nodiscard]] Async<bool> read();
    /// Has the cluster validate the changes without storing them.
    [[nodiscard]] Async<bool> tryOut();
    [[nodiscard]] service::Change change(bool redeploy) const;
    /// Call after applying: clears the edits, so they are not mistaken for someone else's changes.
    void forget();
    /// Sets the edits to the inverse of `made`.
    void takeBack(const std::vector<product::PropertyChange>& made);

Q_SIGNALS:
    void changed();

private:
    [[nodiscard]] bool adopt(std::vector<product::PropertySet> sets);

    QPointer<service::ClusterService> m_cluster;
    product::ServiceId m_service;
    std::vector<product::PropertySet> m_sets;
    int m_chosen = 0;
    product::PropertyEdits m_edits;
    std::vector<product::PropertyEdits> m_history; ///< the state before each edit
    std::vector<product::PropertyChange> m_theirs;
};

} // namespace quorate::ui
