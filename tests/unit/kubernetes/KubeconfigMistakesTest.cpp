// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/platform/kubernetes/config/Kubeconfig.h"

namespace quorate::platform::kubernetes {
namespace {

/// A file with one mistake, and what is said of it, word for word.
struct Mistake {
    const char* name;
    QByteArray text;
    const char* says;
};
void PrintTo(const Mistake& value, std::ostream* out) { *out << value.name; }

/// Lines 1 to 9; the user's lines begin at 10 (column 5), the context is the last line.
QByteArray fileOf(const QByteArray& cluster, const QByteArray& user)
{
    return "kind: Config\ncurrent-context: one\nclusters:\n- name: c\n  cluster:\n    " + cluster
           + "\nusers:\n- name: u\n  user:\n    " + user
           + "\ncontexts: [{name: one, context: {cluster: c, user: u}}]\n";
}
const QByteArray kAnyServer = "server: https://a:1";
QByteArray user(const QByteArray& lines) { return fileOf(kAnyServer, lines); }
QByteArray cluster(const QByteArray& lines) { return fileOf(lines, "token: t"); }
QByteArray exec(const QByteArray& lines) { return user("exec:\n      " + lines); }
const QByteArray kExecV1 = "apiVersion: client.authentication.k8s.io/v1";

class KubeconfigMistakes : public testing::TestWithParam<Mistake> {};

TEST_P(KubeconfigMistakes, AreNamedWithPlaceAndCure)
{
    const auto made = Kubeconfig::parse(GetParam().text, QStringLiteral("/k/f"))
                          .and_then([](const Kubeconfig& read) { return read.resolve(); });
    ASSERT_FALSE(made.has_value());
    EXPECT_EQ(made.error().message.english().toStdString(), GetParam().says);
    EXPECT_EQ(made.error().kind, ErrorKind::Validation);
    EXPECT_FALSE(made.error().cure.isEmpty());
}

const Mistake kFileMistakes[] = {
    {"tab", "kind: Config\n\tclusters: []\n",
     "/k/f:2:1: a tab is not allowed here; use ordinary spaces"},
    {"not_a_map", "- kind: Config\n", "/k/f:1:1: the file must contain fields (name: value)"},
    {"another_kind", "apiVersion: v1\nkind: Secret\n",
     "/k/f:2:7: kind: this file is of kind \"Secret\" and is not a kubeconfig"},
    {"another_version", "apiVersion: v2\nkind: Config\n",
     "/k/f:1:13: apiVersion: must be v1, not \"v2\""},
    {"field_twice", "kind: Config\nkind: Config\n", "/k/f:2:1: \"kind\" appears more than once"},
    {"merge_after_the_same_field",
     "a: &a {server: x}\nclusters:\n- name: c\n  cluster:\n    server: y\n    <<: *a\n",
     "/k/f:6:5: \"server\" appears before << and also in the merged map; put << first"},
    {"merge_of_a_text", "clusters:\n- <<: abc\n", "/k/f:2:3: << requires a map or a list of maps"},
    {"merge_twice", "clusters:\n- <<: {name: a}\n  <<: {name: b}\n",
     "/k/f:3:3: \"<<\" appears more than once"},
    {"binary_is_not_base64", "users:\n- {name: !!binary '%%'}\n",
     "/k/f:2:10: the !!binary value is not valid base64"},
    {"foreign_tag", "users:\n- {name: !!float 1}\n",
     "/k/f:2:10: the tag \"float\" is not allowed here; remove it"},
    {"clusters_map", "clusters: {c: {server: a}}\n", "/k/f:1:11: clusters: must be a list (- …)"},
    {"entry_text", "users:\n- abc\n", "/k/f:2:3: users[0]: must be a map (name: value)"},
    {"no_name", "contexts:\n- context: {}\n", "/k/f:2:3: contexts[0].name: is missing"},
    {"name_twice", "users:\n- {name: a}\n- {name: a}\n",
     "/k/f:3:10: users[1].name: \"a\" is defined twice"},
    {"user_is_text", "users:\n- name: a\n  user: b\n",
     "/k/f:3:9: users[0].user: must be a map (name: value)"},
    {"no_current_context", "contexts: [{name: a, context: {}}]\n",
     "/k/f: no current context is set"},
    {"absent_context", "current-context: b\ncontexts: [{name: a, context: {}}]\n",
     "/k/f: context \"b\" does not exist"},
    {"absent_cluster", "current-context: a\ncontexts:\n- name: a\n  context:\n    cluster: zz\n",
     "/k/f:5:14: context a: cluster \"zz\" does not exist"},
    {"absent_user",
     "current-context: a\nclusters: [{name: c, cluster: {server: 'https://a'}}]\n"
     "contexts:\n- name: a\n  context:\n    cluster: c\n    user: zz\n",
     "/k/f:7:11: context a: user \"zz\" does not exist"},
};

const Mistake kClusterMistakes[] = {
    {"server_twice", cluster("server: https://a:1\n    server: https://b:2"),
     "/k/f:7:5: \"server\" appears more than once"},
    {"no_server", cluster("{}"), "/k/f:4:3: cluster c: server is missing"},
    {"plain_http", cluster("server: http://a:8080"),
     "/k/f:6:13: cluster c: server uses http instead of https"},
    {"server_is_no_address", cluster("server: 'https://a b'"),
     "/k/f:6:13: cluster c: server is not a valid address"},
    {"server_with_user", cluster("server: https://me:pw@a"),
     "/k/f:6:13: cluster c: server must contain only a host, a port and a path"},
    {"authority_is_not_base64", cluster(kAnyServer + "\n    certificate-authority-data: '%%'"),
     "/k/f:7:33: clusters[0].cluster.certificate-authority-data: is not valid base64"},
    {"authority_is_not_pem", cluster(kAnyServer + "\n    certificate-authority-data: QUJD"),
     "/k/f:7:33: cluster c: certificate-authority: contains no certificate in PEM format"},
    {"authority_is_absent", cluster(kAnyServer + "\n    certificate-authority: no/ca.crt"),
     "/k/f:7:28: cluster c: certificate-authority: Cannot read /k/no/ca.crt: No such file or "
     "directory"},
    {"skip_with_authority",
     cluster(kAnyServer
             + "\n    insecure-skip-tls-verify: true\n    certificate-authority-data: QUJD"),
     "/k/f:8:33: cluster c: certificate-authority: conflicts with insecure-skip-tls-verify"},
    {"skip_is_text", cluster(kAnyServer + "\n    insecure-skip-tls-verify: 'true'"),
     "/k/f:7:31: clusters[0].cluster.insecure-skip-tls-verify: must be true or false, without "
     "quotation marks"},
    {"name_is_no_host", cluster(kAnyServer + "\n    tls-server-name: \"a\\nX: y\""),
     "/k/f:4:3: cluster c: tls-server-name is not a valid host name"},
    {"proxy_over_ftp", cluster(kAnyServer + "\n    proxy-url: ftp://user:pw@p:3128"),
     "/k/f:7:16: cluster c: The proxy scheme \"ftp\" is not supported"},
    {"proxy_is_no_address", cluster(kAnyServer + "\n    proxy-url: 'p:3128'"),
     "/k/f:7:16: cluster c: proxy-url is not a valid address"},
};

const Mistake kUserMistakes[] = {
    {"token_is_list", user("token: [a]"), "/k/f:10:12: users[0].user.token: must be a string"},
    {"token_with_header", user("token: |\n      good\n      X-Injected: yes"),
     "/k/f:8:3: user u: token contains a line break or another control character"},
    {"user_with_line_break", user("username: \"a\\rb\"\n    password: c"),
     "/k/f:8:3: user u: username contains a line break or another control character"},
    {"group_with_null", user("as: a\n    as-groups: [\"b\\0\"]"),
     "/k/f:8:3: user u: as-groups/as-user-extra contains a line break or another control "
     "character"},
    {"token_and_password", user("token: a\n    username: b\n    password: c"),
     "/k/f:8:3: user u: both a token and a password are set"},
    {"token_file_is_absent", user("tokenFile: t"),
     "/k/f:8:3: user u: tokenFile: Cannot read /k/t: No such file or directory"},
    {"certificate_without_key", user("client-certificate: me.crt"),
     "/k/f:10:25: user u: client-certificate is set, but client-key is missing"},
    {"certificate_is_absent", user("client-certificate: me.crt\n    client-key: me.key"),
     "/k/f:10:25: user u: client-certificate: Cannot read /k/me.crt: No such file or directory"},
    {"certificate_is_no_pem", user("client-certificate-data: QUJD\n    client-key-data: QUJD"),
     "/k/f:10:30: user u: The client certificate is not in PEM format"},
    {"oidc_without_token", user("auth-provider: {name: oidc}"),
     "/k/f:8:3: user u: the auth-provider \"oidc\" has no id-token yet"},
    {"old_provider", user("auth-provider: {name: gcp}"),
     "/k/f:8:3: user u: the auth-provider \"gcp\" is no longer supported by Kubernetes clients"},
    {"groups_without_user", user("as-groups: [a]"),
     "/k/f:8:3: user u: as-uid, as-groups and as-user-extra require a user to impersonate"},
    {"exec_without_command", exec(kExecV1), "/k/f:11:7: user u: the exec plug-in has no command"},
    {"exec_without_version", exec("command: a"),
     "/k/f:11:7: user u: the exec plug-in has no apiVersion"},
    {"exec_of_old_version",
     exec("apiVersion: client.authentication.k8s.io/v1alpha1\n"
          "      command: a"),
     "/k/f:11:7: user u: the exec plug-in's apiVersion \"client.authentication.k8s.io/v1alpha1\" "
     "is not supported"},
    {"exec_without_mode", exec(kExecV1 + "\n      command: a"),
     "/k/f:11:7: user u: the exec plug-in has no interactiveMode"},
    {"exec_of_unknown_mode", exec(kExecV1 + "\n      command: a\n      interactiveMode: Sometimes"),
     "/k/f:11:7: user u: the exec plug-in's interactiveMode \"Sometimes\" is not valid"},
    {"exec_variable_without_name", exec("command: a\n      env: [{value: b}]"),
     "/k/f:12:13: users[0].user.exec.env[0].name: must be a variable name"},
    {"exec_argument_is_map", exec("command: a\n      args: [a, {b: c}]"),
     "/k/f:12:17: users[0].user.exec.args[1]: must be a string"},
};

const auto kName = [](const auto& given) { return std::string(given.param.name); };
INSTANTIATE_TEST_SUITE_P(File, KubeconfigMistakes, testing::ValuesIn(kFileMistakes), kName);
INSTANTIATE_TEST_SUITE_P(Cluster, KubeconfigMistakes, testing::ValuesIn(kClusterMistakes), kName);
INSTANTIATE_TEST_SUITE_P(User, KubeconfigMistakes, testing::ValuesIn(kUserMistakes), kName);

TEST(KubeconfigMistakes, OfOneUserDoNotLockOutTheOthers)
{
    const auto read = Kubeconfig::parse(
        "current-context: b\nclusters: [{name: c, cluster: {server: 'https://a'}}]\n"
        "users: [{name: bad, user: {auth-provider: {name: gcp}}}, {name: good, user: {token: t}}]\n"
        "contexts: [{name: a, context: {cluster: c, user: bad}},\n"
        "  {name: b, context: {cluster: c, user: good}}]\n",
        QStringLiteral("f"));
    ASSERT_TRUE(read.has_value());
    EXPECT_TRUE(read->resolve().has_value());
    EXPECT_FALSE(read->resolve(QStringLiteral("a")).has_value());
}

TEST(KubeconfigMistakes, TheOidcProviderIsNoneAndItsTokenIsUsed)
{
    const auto read = Kubeconfig::parse(
        "current-context: a\nclusters: [{name: c, cluster: {server: 'https://a'}}]\n"
        "users: [{name: u, user: {auth-provider: {name: oidc, config: {id-token: t1}}}}]\n"
        "contexts: [{name: a, context: {cluster: c, user: u}}]\n",
        QStringLiteral("f"));
    ASSERT_TRUE(read.has_value());
    const auto resolved = read->resolve();
    ASSERT_TRUE(resolved.has_value());
    EXPECT_EQ(resolved->identity.token->reveal(), "t1");
    EXPECT_TRUE(
        english(resolved->warnings).join(u' ').contains(QStringLiteral("does not refresh")));
}

TEST(KubeconfigMistakes, NeverShowSecrets)
{
    const QByteArray secret = "canary-5d1c";
    const QByteArray texts[] = {
        user("token: [" + secret + "]"),
        user("client-key-data: '%%" + secret + "'"),
        cluster(kAnyServer + "\n    proxy-url: ftp://u:" + secret + "@p"),
        cluster("server: https://u:" + secret + "@a"),
        user("password: " + secret + "\n    token: a"),
        exec(kExecV1 + "\n      command: a\n      env: [{name: A, value: " + secret + "}]"),
    };
    for (const QByteArray& text : texts) {
        const auto made =
            Kubeconfig::parse(text, QStringLiteral("f")).and_then([](const Kubeconfig& read) {
                return read.resolve();
            });
        ASSERT_FALSE(made.has_value()) << text.toStdString();
        EXPECT_FALSE(describe(made.error()).english().contains(QString::fromLatin1(secret)))
            << describe(made.error()).english().toStdString();
    }
}

} // namespace
} // namespace quorate::platform::kubernetes
