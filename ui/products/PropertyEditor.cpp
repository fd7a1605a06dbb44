// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/PropertyEditor.h"

#include "core/platform/feature/Properties.h"
#include "core/service/change/ServiceChanges.h"

#include <algorithm>

namespace quorate::ui {

PropertyEditor::PropertyEditor(service::ClusterService& cluster, product::ServiceId service,
                               QObject* parent)
    : QObject(parent)
    , m_cluster(&cluster)
    , m_service(std::move(service))
{}

const product::PropertySet& PropertyEditor::set() const
{
    static const product::PropertySet none;
    return m_sets.empty() ? none : m_sets[static_cast<std::size_t>(m_chosen)];
}

void PropertyEditor::choose(int set)
{
    if (set < 0 || set >= static_cast<int>(m_sets.size()) || set == m_chosen) {
        return;
    }
    m_chosen = set;
    m_edits.clear();
    m_history.clear();
    m_theirs.clear();
    Q_EMIT changed();
}

void PropertyEditor::edit(const QString& key, const std::optional<QString>& value)
{
    m_history.push_back(m_edits);
    m_edits[key] = value;
    Q_EMIT changed();
}

void PropertyEditor::undo()
{
    if (!m_history.empty()) {
        m_edits = std::move(m_history.back());
        m_history.pop_back();
        Q_EMIT changed();
    }
}

QString PropertyEditor::valueOf(const QString& key) const
{
    const auto edited = m_edits.find(key);
    const product::Property* property = set().find(key);
    if (edited != m_edits.end()) {
        return edited->second.value_or(property == nullptr ? QString()
                                                           : property->usual.value_or(QString()));
    }
    return property == nullptr ? QString() : property->value;
}

bool PropertyEditor::isRemoved(const QString& key) const
{
    const auto edited = m_edits.find(key);
    return edited != m_edits.end() && !edited->second;
}

QStringList PropertyEditor::addedKeys() const
{
    QStringList keys;
    for (const auto& [key, value] : m_edits) {
        if (value && set().find(key) == nullptr) {
            keys.append(key);
        }
    }
    return keys;
}

std::vector<product::PropertyChange> PropertyEditor::changes(product::PropertyEdits typed) const
{
    typed.insert(m_edits.begin(), m_edits.end());
    return product::changesOf(set(), typed);
}

QString PropertyEditor::problem(const product::PropertyEdits& typed) const
{
    for (const product::PropertyChange& change : changes(typed)) {
        const product::Property* property = set().find(change.key);
        const QString wrong = property != nullptr && change.after
                                  ? product::problemOf(*property, *change.after).translated()
                                  : QString();
        if (!wrong.isEmpty()) {
            return wrong;
        }
    }
    return {};
}

Async<bool> PropertyEditor::read()
{
    if (!m_cluster) {
        return ready<bool>(fail(cancelledError()));
    }
    return andThen(platform::askOffered<platform::Properties>(
                       m_cluster->platform(),
                       [this](platform::Properties& of) { return of.propertySets(m_service, {}); }),
                   [self = QPointer(this)](std::vector<product::PropertySet> sets) -> Result<bool> {
                       if (!self) {
                           return fail(cancelledError());
                       }
                       return self->adopt(std::move(sets));
                   });
}

/// Keeps the edits on top of the newly read values.
bool PropertyEditor::adopt(std::vector<product::PropertySet> sets)
{
    const product::PropertySet before = set();
    m_sets = std::move(sets);
    const auto same = std::ranges::find(m_sets, before.id, &product::PropertySet::id);
    const bool known = same != m_sets.end();
    m_chosen = known ? static_cast<int>(same - m_sets.begin()) : 0;
    const bool isNewer = known && !before.tag.isEmpty() && same->tag != before.tag;
    const auto theirs =
        isNewer ? product::changesBetween(before, *same) : std::vector<product::PropertyChange>();
    if (!theirs.empty()) { // the tag can change even if no value did
        m_theirs = theirs;
    }
    Q_EMIT changed();
    return !theirs.empty();
}

Async<bool> PropertyEditor::tryOut()
{
    if (!m_cluster) {
        return ready<bool>(fail(cancelledError()));
    }
    const platform::IdempotencyKey key{QStringLiteral("try-") + set().tag};
    return andThen(platform::askOffered<platform::Properties>(
                       m_cluster->platform(),
                       [&](platform::Properties& of) {
                           return of.changeProperties(m_service, set(), changes(), true, key, {});
                       }),
                   [](const product::PropertySet&) -> Result<bool> { return true; });
}

service::Change PropertyEditor::change(bool redeploy) const
{
    return service::changeProperties(m_service, set(), changes(), redeploy, *m_cluster->status());
}

void PropertyEditor::forget()
{
    m_edits.clear();
    m_history.clear();
    m_theirs.clear();
    if (!m_sets.empty()) {
        m_sets[static_cast<std::size_t>(m_chosen)].tag.clear();
    }
    Q_EMIT changed();
}

void PropertyEditor::takeBack(const std::vector<product::PropertyChange>& made)
{
    m_history.push_back(m_edits);
    m_edits = product::undoOf(made);
    Q_EMIT changed();
}

} // namespace quorate::ui
