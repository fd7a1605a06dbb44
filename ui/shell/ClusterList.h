// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/KnownClusters.h"
#include "ui/cluster/ClusterNews.h"
#include "ui/shell/SideList.h"

class QLineEdit;

namespace quorate::ui {

/// The sidebar's clusters with their states, grouped by environment. A long list has a filter.
class ClusterList final : public QWidget {
    Q_OBJECT

public:
    ClusterList(const UiContext& context, QWidget* parent);
    [[nodiscard]] SideList& list() { return *m_list; }
    void refresh(const ClusterIds& clusters);
    void focusFilter(); ///< also of a short list

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Entry {
        SideRow row;
        Environment environment = Environment::Untagged;
        QString words; ///< that the filter searches
        bool operator==(const Entry&) const = default;
    };
    [[nodiscard]] Entry entryOf(service::ClusterService& cluster,
                                const service::DistinctNames& names) const;
    void showRows();

    const UiContext& m_context;
    QLineEdit* m_filter;
    QWidget* m_noMatch;
    SideList* m_list;
    std::map<ClusterId, Entry> m_entries;
};

} // namespace quorate::ui
