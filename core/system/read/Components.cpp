// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/ShellQuote.h"
#include "core/system/read/Sections.h"

namespace quorate::systems::detail {

void readComponents(const Reading& file, yaml::MapReader& parent)
{
    const QString standard = file.out.id + word("-repository-upgrade");
    QStringList script{file.library.withStandardCalls(word("index_facts"))};
    const auto add = [&](const Component& component, const QString& package) {
        file.out.components.push_back(component);
        script.append(QStringList{file.library.withStandardCalls(word("list_versions")),
                                  component.id, QString::fromUtf8(shellQuote(package))}
                          .join(u' '));
    };
    const QString mainPackage = file.library.withStandardCalls(word("main_package"));
    for (const yaml::Entry& entry : named(file, parent, "components", "[a-z][a-z0-9-]{0,63}")) {
        yaml::MapReader in(
            file.report, entry.value, word("components.") + entry.key,
            fields({"title", "package", "procedure", "series", "other-series", "series-upgrade"}));
        const bool isMain = file.out.components.empty();
        const QString series = in.choiceOr(word("series"), fields({"major", "minor"}), {});
        add({entry.key, in.proseOrEmpty(word("title")),
             ProcedureId{isMain ? in.textOr(word("procedure"), standard)
                                : in.text(word("procedure"))},
             series == u"major" ? 1 : 2, in.proseOrEmpty(word("other-series"))},
            isMain ? in.textOr(word("package"), mainPackage) : in.text(word("package")));
        if (in.has(word("series-upgrade"))) {
            yaml::MapReader upgrade(file.report, in.map(word("series-upgrade")),
                                    in.path(word("series-upgrade")),
                                    fields({"procedure", "offered"}));
            file.out.components.back().seriesProcedure =
                ProcedureId{upgrade.text(word("procedure"))};
            script.append(word("(%1) | sed 's/^/series=/'").arg(upgrade.text(word("offered"))));
        }
    }
    if (file.out.components.empty() && file.out.updates.contains(word("download-version"))) {
        add({file.out.id, file.out.title, ProcedureId{standard}}, mainPackage);
    }
    if (!file.out.components.empty()) {
        file.out.updates[kListVersions] = {file.library.linked(script.join(u'\n'))};
    }
}

} // namespace quorate::systems::detail
