// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/KubeconfigOpening.h"

#include "core/base/PlainFile.h"
#include "core/platform/kubernetes/client/Names.h"
#include "core/platform/kubernetes/config/EtcdSeal.h"
#include "core/platform/kubernetes/config/KubeSeal.h"
#include "core/platform/kubernetes/config/NamedFiles.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace quorate::platform::kubernetes {
namespace {

constexpr qint64 kLookedAt = 64 * 1024; ///< bytes read to detect a file's type

constexpr char kFile[] = "--kubeconfig";
constexpr char kContext[] = "--context";
constexpr char kAllowPlugin[] = "--allow-plugin";
constexpr char kAcceptFile[] = "--accept-file";

/// Paths of PEM files: an etcd client certificate, its key, and the authority of etcd's servers.
struct EtcdFiles {
    QString certificate;
    QString key;
    QString authority;
};

/// Adds the name of the affected file to the error.
Error withFile(Error error, const EtcdFiles& files)
{
    if (error.code == QLatin1String("client-key-mismatch")) {
        error.message = Text::tr("The private key %1 does not match the certificate %2")
                            .arg(files.key, files.certificate);
        return error;
    }
    const QString& file = error.code == QLatin1String("bad-client-key")       ? files.key
                          : error.code == QLatin1String("bad-etcd-authority") ? files.authority
                                                                              : files.certificate;
    error.message = Text::layout("%1: %2").arg(file, error.message);
    return error;
}

[[nodiscard]] Result<Kubeconfig> load(const QStringList& files)
{
    if (files.size() == 1) {
        return Kubeconfig::load(files.front());
    }
    return Kubeconfig::loadList(
        files.isEmpty() ? Kubeconfig::defaultFiles(QProcessEnvironment::systemEnvironment())
                        : files);
}

/// The files that need the user's approval to be read; none for the user's own kubeconfigs.
[[nodiscard]] Result<QStringList> filesToAskAbout(const Kubeconfig& kubeconfig,
                                                  const QString& context,
                                                  const std::set<QByteArray>& approved)
{
    const QStringList own = Kubeconfig::defaultFiles(QProcessEnvironment::systemEnvironment());
    QStringList out;
    for (const NamedFile& file : namedFiles(kubeconfig, context)) {
        const QFileInfo by(file.kubeconfig);
        if (std::ranges::any_of(own, [&by](const QString& one) { return QFileInfo(one) == by; })) {
            continue;
        }
        if (!liesIn(by.absolutePath(), file.path)) {
            return fail(
                ErrorKind::Precondition, QStringLiteral("file-elsewhere"),
                Text::tr("%1 refers to a file outside its folder: %2")
                    .arg(file.kubeconfig, file.path),
                Text::tr(
                    "If you trust this kubeconfig, add it to the KUBECONFIG environment variable"));
        }
        if (!approved.contains(file.path.toUtf8())) {
            out.append(file.path);
        }
    }
    return out;
}

/// Reads and checks the files and seals them for the keychain; null if none is given. Errors name
/// the file.
[[nodiscard]] Result<std::shared_ptr<Secret>> readEtcdFiles(const EtcdFiles& files)
{
    if (files.certificate.isEmpty() && files.key.isEmpty() && files.authority.isEmpty()) {
        return std::shared_ptr<Secret>();
    }
    if (files.certificate.isEmpty() || files.key.isEmpty() || files.authority.isEmpty()) {
        return fail(ErrorKind::Validation, QStringLiteral("etcd-incomplete"),
                    Text::tr("Access to etcd requires a client certificate, its private key and "
                             "the etcd CA certificate"),
                    Text::tr("Specify all three files, or none"));
    }
    const auto pems = readEtcdPems(files.certificate, files.key, files.authority);
    if (!pems) {
        return fail(pems.error());
    }
    if (const auto access = etcdAccess(*pems); !access) {
        return fail(withFile(access.error(), files));
    }
    return std::make_shared<Secret>(sealEtcd(*pems));
}

std::optional<Result<std::vector<Entry>>> entriesOf(const QString& path)
{
    QFile file(path);
    // Kubeconfig files begin with "apiVersion".
    if (!openPlainFile(file) || !file.read(kLookedAt).contains("apiVersion")) {
        return std::nullopt;
    }
    return Kubeconfig::load(path).map([](const Kubeconfig& kubeconfig) {
        std::vector<Entry> list; // the current one first
        for (const KubeContext& context : kubeconfig.contexts()) {
            const bool current = context.name == kubeconfig.currentContext();
            list.insert(current ? list.begin() : list.end(),
                        {context.name, context.cluster, context.user, context.usedNamespace()});
        }
        return list;
    });
}

QString lastOf(const Given& given, const char* option)
{
    const QStringList all = given.value(QString::fromLatin1(option));
    return all.isEmpty() ? QString() : all.last();
}

Question aboutFiles(const QStringList& files)
{
    return {
        .title = Text::tr("This kubeconfig reads files on this computer. Allow it?"),
        .subject = files.join(QLatin1Char('\n')),
        .hint = Text::tr("Their contents may be sent to the server named in the kubeconfig."),
        .yes = Text::tr("Allow file access"),
        .approval = {{QString::fromLatin1(kAcceptFile), files}},
        .refusal = makeError(
            ErrorKind::Precondition, QStringLiteral("file-not-accepted"),
            Text::tr("This kubeconfig reads files on this computer and may send their "
                     "contents to its server: %1")
                .arg(files.join(QStringLiteral(", "))),
            Text::tr("To allow this, repeat the command with --accept-file FILE for each file"))};
}

Question aboutPlugin(const KubeconfigRequest& request)
{
    return {
        .title = Text::tr("This kubeconfig runs a program to sign in. Do you trust it?"),
        .subject = request.pluginCommand,
        .hint = Text::tr(
            "The program runs on this computer with your permissions, now and whenever its "
            "credentials expire. You will be asked again if the program or its arguments change."),
        .yes = Text::tr("Run program"),
        .approval = {{QString::fromLatin1(kAllowPlugin),
                      {QString::fromLatin1(request.pluginKey.toHex())}}},
        .refusal = makeError(
            ErrorKind::Precondition, QStringLiteral("plugin-not-allowed"),
            Text::tr("This kubeconfig runs a program to sign in: %1").arg(request.pluginCommand),
            Text::tr("If you trust the program, repeat the command with --allow-plugin"))};
}

/// The command-line switch approves any plug-in; a window approves only the one it showed.
[[nodiscard]] Result<KubeconfigRequest> readWith(const QStringList& files, const QString& context,
                                                 const Given& given)
{
    std::set<QByteArray> approved;
    for (const QString& file : given.value(QString::fromLatin1(kAcceptFile))) {
        approved.insert(QDir::cleanPath(QDir::current().absoluteFilePath(file)).toUtf8());
    }
    const QStringList allowed = given.value(QString::fromLatin1(kAllowPlugin));
    for (const QString& key : allowed) {
        approved.insert(QByteArray::fromHex(key.toLatin1()));
    }
    auto request = readKubeconfig(files, context, approved);
    if (request && !request->pluginKey.isEmpty() && allowed.contains(QString())) {
        approved.insert(request->pluginKey);
        request = readKubeconfig(files, context, approved);
    }
    return request;
}

Result<Opening> openAccess(const QString& file, const QString& entry, const Given& given)
{
    auto etcd = readEtcdFiles(
        {lastOf(given, "--etcd-cert"), lastOf(given, "--etcd-key"), lastOf(given, "--etcd-ca")});
    if (!etcd) {
        const bool isTyped =
            file.isEmpty() && etcd.error().code == QLatin1String("etcd-incomplete");
        return isTyped ? fail(ErrorKind::Validation, QStringLiteral("usage"), etcd.error().message,
                              Text::tr("Use --etcd-cert, --etcd-key and --etcd-ca together"))
                       : fail(std::move(etcd).error());
    }
    const auto request =
        file.isEmpty()
            ? readWith(lastOf(given, kFile).split(QDir::listSeparator(), Qt::SkipEmptyParts),
                       lastOf(given, kContext), given)
            : readWith({file}, entry, given);
    if (!request) {
        return fail(request.error());
    }
    Opening out;
    if (!request->localFiles.isEmpty()) {
        out.question = aboutFiles(request->localFiles);
    } else if (!request->pluginCommand.isEmpty()) {
        out.question = aboutPlugin(*request);
    } else {
        out.file = request->file;
        out.user = request->user;
        out.password = request->sealed;
        out.etcd = *std::move(etcd);
        out.warnings = request->warnings;
    }
    return out;
}

} // namespace

Result<KubeconfigRequest> readKubeconfig(const QStringList& files, const QString& context,
                                         const std::set<QByteArray>& approved)
{
    const auto kubeconfig = load(files);
    if (!kubeconfig) {
        return fail(kubeconfig.error());
    }
    auto toAsk = filesToAskAbout(*kubeconfig, context, approved);
    if (!toAsk) {
        return fail(std::move(toAsk).error());
    }
    if (!toAsk->isEmpty()) {
        return KubeconfigRequest{.localFiles = *std::move(toAsk)};
    }
    auto resolved = kubeconfig->resolve(context);
    if (!resolved) {
        return fail(std::move(resolved).error());
    }
    KubeconfigRequest out;
    out.warnings = resolved->warnings;
    if (resolved->identity.exec) {
        const auto command =
            describeExec(*resolved->identity.exec, QProcessEnvironment::systemEnvironment());
        if (!command) {
            return fail(command.error());
        }
        if (!approved.contains(command->key)) {
            out.pluginCommand = command->text();
            out.pluginKey = command->key;
        }
    }
    out.user = resolved->user.isEmpty() ? QStringLiteral("kubeconfig") : resolved->user;
    out.file.name = resolved->context;
    out.file.platform = QStringLiteral("kubernetes");
    for (const QSslCertificate& certificate : resolved->trust.authorities) {
        out.file.caPem += certificate.toPem();
    }
    out.file.nodes.push_back(
        {.id = {}, .name = resolved->server.host(), .address = resolved->server});
    auto sealed = sealContext({*std::move(resolved), approved});
    if (!sealed) {
        return fail(std::move(sealed).error());
    }
    out.sealed = std::make_shared<Secret>(*std::move(sealed));
    return out;
}

void describeAccess(Registration& out)
{
    out.texts = {
        .source = Text::tr("A kubeconfig connects a Kubernetes cluster, initially read-only."),
        .which = Text::tr("Which kubeconfig context do you want to use?"),
        .more = Text::tr("etcd access (optional)"),
        .moreHint =
            Text::tr("With these files, Quorate reads the members, learners and leader directly "
                     "from each node's etcd. They are stored in this computer's keychain.")};
    out.options = {
        {.name = kFile,
         .value = "FILE",
         .help = Text::tr("kubeconfig of a Kubernetes cluster (or a list, as in KUBECONFIG)"),
         .namesCluster = true},
        {.name = kContext,
         .value = "NAME",
         .help = Text::tr("kubeconfig context (default: the current context)"),
         .namesCluster = true},
        {.name = kAllowPlugin, .help = Text::tr("allow the kubeconfig to run its sign-in program")},
        {.name = kAcceptFile,
         .value = "FILE",
         .help =
             Text::tr("allow the kubeconfig to read this file in its folder (may be repeated)")},
        {.name = "--etcd-cert",
         .value = "FILE",
         .help = Text::tr("etcd client certificate; requires --etcd-key and --etcd-ca"),
         .label = Text::tr("Client certificate")},
        {.name = "--etcd-key",
         .value = "FILE",
         .help = Text::tr("private key of the etcd client certificate; stored in the keychain"),
         .label = Text::tr("Private key")},
        {.name = "--etcd-ca",
         .value = "FILE",
         .help = Text::tr("CA certificate of the etcd servers"),
         .label = Text::tr("etcd CA certificate")},
    };
    out.entriesOf = entriesOf;
    out.open = openAccess;
    out.checkEtcd = [](const Secret& sealed) {
        return openEtcd(sealed).map([](const EtcdAccess&) {});
    };
    out.checkLeaseNamespace = checkNamespaceName;
}

} // namespace quorate::platform::kubernetes
