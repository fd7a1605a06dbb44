// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/Request.h"
#include "core/system/read/Sections.h"

#include <algorithm>

namespace quorate::systems::detail {
namespace {

QString port(yaml::MapReader& in, const char* key, const QString& fallback)
{
    if (in.has(word(key)) && !matches(R"(\d{1,5}|\$\w+)", in.text(word(key)))) {
        in.reject(word(key), Text::tr("must be a port number or a variable"));
    }
    return in.textOr(word(key), fallback);
}

} // namespace

void readSsh(const Reading& file, yaml::MapReader& parent)
{
    yaml::MapReader in = section(
        file, parent, "ssh", fields({"shell", "sudo", "user", "on-demand", "optional", "hold"}));
    const QStringList shells = fields({"sh", "bare", "none"});
    file.out.shell = Shell(
        std::max<qsizetype>(shells.indexOf(in.choiceOr(word("shell"), shells, shells.first())), 0));
    file.out.sudo = in.flagOr(word("sudo"), false);
    file.out.isSshOnDemand = in.flagOr(word("on-demand"), false);
    file.out.isSshOptional = in.flagOr(word("optional"), false);
    file.out.sshUser = in.textOr(word("user"), {});
    if (!matches(R"((\w[\w.@-]*)?)", file.out.sshUser)) {
        in.reject(word("user"), Text::tr("must be a user name"));
    }
    if (in.has(word("hold"))) {
        yaml::MapReader hold = section(file, in, "hold", fields({"fallback-port", "advice"}));
        file.out.hold = Hold{port(hold, "fallback-port", {}),
                             Text::fromData(hold.textOr(word("advice"), {}).trimmed())};
    }
    if ((file.out.sudo || file.out.hold) && file.out.shell != Shell::Posix) {
        in.reject(word(file.out.sudo ? "sudo" : "hold"), Text::tr("requires ssh.shell to be sh"));
    }
}

void readHttps(const Reading& file, yaml::MapReader& parent)
{
    if (!parent.has(word("https"))) {
        return;
    }
    yaml::MapReader outer = section(file, parent, "https", fields({"port", "scheme", "sign-in"}));
    Https& https = file.out.https.emplace(Https{.port = port(outer, "port", word("443"))});
    https.scheme = outer.textOr(word("scheme"), https.scheme);
    if (!matches(R"(https?|\$\w+)", https.scheme)) {
        outer.reject(word("scheme"), Text::tr("must be https, http or a variable"));
    }
    if (!outer.has(word("sign-in"))) {
        return;
    }
    yaml::MapReader in = section(file, outer, "sign-in",
                                 fields({"request", "requests", "token", "lifetime", "basic",
                                         "headers", "renew-on", "optional"}));
    https.signIn = requests(file, in);
    for (const Request& request : requestsOf(https.signIn).value_or(Requests{})) {
        if (!request.isRelative() || !request.node.isEmpty() || !request.expressions().isEmpty()) {
            in.reject(word("requests"),
                      Text::tr("each request must have a URL that starts with /, and cannot "
                               "use \"node\" or jq expressions"));
        }
    }
    https.token = in.text(word("token"));
    https.lifetime = in.textOr(word("lifetime"), {});
    https.basic = in.textOr(word("basic"), {});
    https.headers = readHeaders(in);
    if (https.basic.isEmpty() && https.headers.empty()) {
        https.headers[word("Authorization")] = word("Bearer $token");
    }
    for (const QString& status : in.texts(word("renew-on")) + fields({"401"})) {
        if (!matches(R"([34]\d\d)", status)) {
            in.reject(word("renew-on"), Text::tr("must list HTTP status codes from 300 to 499"));
        }
        https.renewOn.append(status.toInt());
    }
    https.isAccountOptional = in.flagOr(word("optional"), false);
}

} // namespace quorate::systems::detail
