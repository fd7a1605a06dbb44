// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "core/service/SupportBundle.h"

#include <QJsonArray>

namespace quorate::ctl {
namespace {

/// Opens no services, so that it also works when the store is damaged.
int saveSupportBundle(const Arguments& arguments)
{
    const SystemClock clock;
    const QString path =
        arguments.has("-o") ? arguments.outputFile() : service::supportBundleName(clock.now());
    const auto files =
        path.isEmpty()
            ? fail(usage(Text::tr("A support bundle cannot be written to standard output"),
                         Text::tr("Specify a file name after -o")))
            : service::writeSupportBundle(arguments.home(), path, clock);
    if (!files) {
        sayError(files.error(), arguments.json());
        return ctl::exitCodeOf(files.error(), arguments.command());
    }
    if (arguments.json()) {
        printJson({{QStringLiteral("file"), path},
                   {QStringLiteral("contents"), QJsonArray::fromStringList(*files)}});
    } else {
        print(Text::tr("Saved the support bundle to %1. It contains host and user names, so "
                       "review it before you share it.")
                  .arg(path));
    }
    return kDone;
}

} // namespace

Commands supportCommands()
{
    return {
        {"support-bundle",
         "",
         Text::tr("Write logs, versions and redacted settings to a ZIP file"),
         {{"-o", "FILE", Text::tr("the ZIP file (default: quorate-support-DATE-TIME.zip)"),
           Value::OutputFile}},
         saveSupportBundle},
    };
}

} // namespace quorate::ctl
