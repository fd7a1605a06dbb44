// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/LicenceTable.h"

#include "core/platform/feature/Licences.h"
#include "core/service/change/ProductChanges.h"
#include "ui/common/Format.h"

namespace quorate::ui {
namespace {

QString licenceCount(const product::Licence& licence)
{
    return licence.count ? QString::number(*licence.count) : QString();
}

} // namespace

LicenceTable::LicenceTable(const UiContext& context, QWidget* page)
    : ItemTable(context, Text::tr("the licences"), page)
    , m_licences(*page, context.clock, service::lookAtLicences, [this] { showLicences(); })
{
    follow(m_licences);
    makeView("licenceTable", tr("Licences"),
             {{.id = u"name"_s, .title = tr("Licence"), .stretch = true},
              {.id = u"state"_s, .title = tr("State")},
              {.id = u"term"_s, .title = tr("Term")},
              {.id = u"count"_s, .title = tr("Count"), .numeric = true, .isOptional = true},
              {.id = u"nodes"_s, .title = tr("Nodes"), .spare = 1}});
}

bool LicenceTable::isOffered() const
{
    return cluster()->platform().offered<platform::Licences>().has_value();
}

void LicenceTable::showLicences()
{
    const TimePoint now = context().clock.now();
    const product::LicenceList list = m_licences.value().value_or(product::LicenceList{});
    std::vector<ItemRow> rows;
    rows.reserve(list.licences.size());
    for (const product::Licence& licence : list.licences) {
        const product::LicenceState state = product::stateOf(licence, now);
        rows.push_back({product::licenceItem(rows.size()),
                        {{licence.name},
                         {displayName(state), product::markOf(state)},
                         {product::termOf(licence, now).text},
                         {licenceCount(licence)},
                         {licence.nodes.join(u", ")}}});
    }
    setItems(std::move(rows), product::summaryOf(list, now));
}

ItemDetails LicenceTable::details(const QString& id)
{
    const product::Licence& licence =
        m_licences.value()->licences.at(std::size_t(model().rowOf(id)));
    return {.title = licence.name,
            .facts = {{tr("Expires"),
                       licence.expires
                           ? dateTimeText(*licence.expires)
                           : product::termOf(licence, context().clock.now()).text.translated()},
                      {tr("Count"), licenceCount(licence)},
                      {tr("Nodes"), licence.nodes.join(u", ")},
                      {tr("Note"), licence.note}}};
}

} // namespace quorate::ui
