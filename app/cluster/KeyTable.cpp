// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Every key of the cluster file. A test compares them with the JSON schema in resources/.
#include "cluster/ExtraSettings.h"
#include "cluster/FieldForms.h"
#include "cluster/FieldReading.h"
#include "cluster/FileKey.h"
#include "cluster/Pods.h"
#include "cluster/RuleSettings.h"

#include <QCoreApplication>
#include <climits>
#include <map>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

class KeyTable
{
    Q_DECLARE_TR_FUNCTIONS(ClusterFile)

    using Kind = FileKey::Kind;
    using Format = FileKey::Format;

    template <class Section, class Value>
    static FileKey::Member memberIn(const std::any &section, Value Section::*member)
    {
        static Section defaults;
        return &((section.has_value() ? std::any_cast<Section *>(section) : &defaults)->*member);
    }
    template <class Value>
    static FileKey::Member memberIn(const std::any &section, Value ExtraSettings::*member)
    {
        static ExtraSettings defaults;
        return &((section.has_value() ? *std::any_cast<ClusterFile *>(section)->extras : defaults).*member);
    }
    template <auto Pointer>
    static FileKey::Member of(const std::any &section)
    {
        return memberIn(section, Pointer);
    }
    static FileKey required(FileKey key)
    {
        key.isRequired = true;
        return key;
    }
    static Format text(TextRule rule, const char *expected) { return {Kind::Text, rule, expected}; }
    static Format oneOf(const QStringList &words) { return {.kind = Kind::Choice, .words = words}; }
    static Format number(double least, double most) { return {.kind = Kind::Number, .least = least, .most = most}; }
    static Format duration(std::chrono::milliseconds least, std::chrono::milliseconds most)
    {
        return {.least = double(least.count()), .most = double(most.count())};
    }

    static constexpr auto ByCode = nullptr;
    static constexpr auto Day = 24h;
    static constexpr auto Year = 365 * Day;
    static constexpr auto None = QT_TR_NOOP("None");
    static constexpr auto ByProduct = QT_TR_NOOP("Product default");
    static constexpr auto ForSteps = QT_TR_NOOP("user@host, for running steps of the guide");

    const Format aName = text(isName, QT_TR_NOOP("a name of 1 to 200 characters"));
    const Format objectName = text(isObjectName, QT_TR_NOOP("a name of small letters, digits and hyphens"));
    const Format owner = text(isServiceName, QT_TR_NOOP("the name of a user or a group"));
    const Format sshHost = text(isJumpHost, QT_TR_NOOP("user@host:port, or a host of the ssh configuration"));
    const Format pemFile = {.rule = isFilePath, .expected = QT_TR_NOOP("the path of a PEM file"), .isPath = true};
    const Format logFile = {.rule = isFilePath, .expected = QT_TR_NOOP("the path of a log file"), .isPath = true};
    const Format secret = {Kind::Reference};
    const Format port = number(1, 65535);
    // Shorter values would do nothing but load the workstation; with longer ones it is no longer monitoring.
    const Format interval = duration(100ms, Day);
    const Format timeout = duration(10ms, 1h);

public:
    const std::map<FileSection, std::vector<FileKey>> sections = {
        {FileSection::Cluster,
         {{"$schema", of<&ExtraSettings::schemaUrl>, text(nullptr, QT_TR_NOOP("a URL"))},
          required({"schema"}),
          required({"name", of<&ClusterFile::name>, aName, QT_TR_NOOP("Name")}),
          {"group", of<&ClusterFile::group>, aName, QT_TR_NOOP("Group"),
           QT_TR_NOOP("A customer or a region, if you watch many clusters")},
          {"environment", ByCode, oneOf(environmentWords()), QT_TR_NOOP("Environment"), "production"},
          {"product", of<&ClusterFile::product>, oneOf(ClusterFile::products()), QT_TR_NOOP("Product")},
          {"publicUrl", ByCode, {}, QT_TR_NOOP("Public URL"), QT_TR_NOOP("The proxy, if there is one")},
          {"interval", of<&ClusterFile::interval>, interval, QT_TR_NOOP("Interval")},
          {"timeout", of<&ClusterFile::timeout>, timeout, QT_TR_NOOP("Timeout")},
          {"retryAfter", of<&ClusterFile::retryAfter>, duration(0ms, 1h), QT_TR_NOOP("Retry after")},
          {"token", of<&ClusterFile::token>, secret, QT_TR_NOOP("Token"), None},
          {"login"},
          {"tls"},
          {"httpProxy", of<&ClusterFile::httpProxy>,
           text(isHttpProxy,
                QT_TR_NOOP("system, none, or an http:// or socks5h:// URL of host and port, without credentials")),
           QT_TR_NOOP("HTTP proxy"), QT_TR_NOOP("system (default), none, http://… or socks5h://…")},
          {"jumpHost", of<&ClusterFile::jumpHost>, sshHost, QT_TR_NOOP("Jump host"),
           QT_TR_NOOP("user@host:port, or a host from your ssh configuration")},
          {"metrics", ByCode, {Kind::Switch}, QT_TR_NOOP("Metrics"), ByProduct},
          {"gossip", ByCode, {Kind::Switch}, QT_TR_NOOP("Gossip"), ByProduct},
          {"startupGrace", of<&ClusterFile::startupGrace>, duration(0ms, Day), QT_TR_NOOP("Time to start up"),
           ByProduct},
          {"retention"},
          {"rules"},
          {"canary"},
          {"install"},
          {"proxy"},
          {"database"},
          {"ssh"},
          {"prometheus"},
          {"recorder"},
          {"notify"},
          {"heartbeat"},
          {"kubernetes"},
          {"nodes"},
          {"probes"}}},
        {FileSection::Login,
         {required({"user", of<&Login::user>, text(isName, QT_TR_NOOP("a user name")), QT_TR_NOOP("User"),
                    QT_TR_NOOP("For WSO2 and Portus")}),
          required({"password", ByCode, secret, QT_TR_NOOP("Password"), None})}},
        {FileSection::Tls,
         {{"caFile", of<&TlsSettings::caFile>, pemFile, QT_TR_NOOP("CA file"), QT_TR_NOOP("Path of a PEM file")},
          {"pin", of<&TlsSettings::pin>,
           text(isPin, QT_TR_NOOP("\"sha256//\" and the base64 of the 32 bytes of a public key's SHA-256")),
           QT_TR_NOOP("Pinned key"), "sha256//…"},
          {"clientCertificate", of<&TlsSettings::clientCertificate>, pemFile, QT_TR_NOOP("Client certificate"),
           QT_TR_NOOP("Path of a PEM file")},
          {"clientKey", of<&TlsSettings::clientKey>, secret, QT_TR_NOOP("Client key"), None}}},
        {FileSection::Metrics,
         {{"port", of<&MetricsSettings::port>, port, QT_TR_NOOP("Metrics port")},
          {"path", of<&MetricsSettings::path>, text(isUrlPath, QT_TR_NOOP("a path that begins with /")),
           QT_TR_NOOP("Metrics path")},
          {"via", of<&MetricsSettings::via>, oneOf({u"direct"_s, u"ssh"_s}), QT_TR_NOOP("Read metrics"), "direct"}}},
        {FileSection::Gossip,
         {{"port", of<&GossipSettings::port>, port, QT_TR_NOOP("Gossip port")},
          {"key", of<&GossipSettings::key>, secret, QT_TR_NOOP("Gossip key"), None},
          {"label", of<&GossipSettings::label>, text(isLabel, QT_TR_NOOP("the gossip label: text of 1 to 255 bytes")),
           QT_TR_NOOP("Gossip label")}}},
        {FileSection::Install,
         {{"kind", ByCode, oneOf(installKindWords()), QT_TR_NOOP("Installed as"), ByProduct},
          {"path", of<&InstallSettings::path>, text(isNodePath, QT_TR_NOOP("an absolute path on the node")),
           QT_TR_NOOP("Folder"), ByProduct},
          {"service", of<&InstallSettings::service>,
           text(isServiceName, QT_TR_NOOP("the name of a service or a container")), QT_TR_NOOP("Service or container"),
           ByProduct},
          {"user", of<&InstallSettings::user>, owner, QT_TR_NOOP("Owner of the files"), ByProduct},
          {"group", of<&InstallSettings::group>, owner, QT_TR_NOOP("Group of the files"), ByProduct},
          {"arch", of<&InstallSettings::arch>, oneOf(architectureWords()), QT_TR_NOOP("Architecture"), "amd64"},
          {"config", of<&InstallSettings::config>, oneOf(configPlaceWords()), QT_TR_NOOP("Configuration kept in"),
           "file"},
          {"composeFiles", ByCode, {Kind::List}, QT_TR_NOOP("Compose files")},
          {"composeProject", of<&InstallSettings::composeProject>,
           text(isServiceName, QT_TR_NOOP("the name of a Compose project")), QT_TR_NOOP("Compose project")},
          {"composeEnvFile", of<&InstallSettings::composeEnvFile>,
           text([](QStringView path) { return isNodePath(path) && fitsTemplates(path); },
                QT_TR_NOOP("an absolute path on the node")),
           QT_TR_NOOP("Compose env file")}}},
        {FileSection::Proxy, {{"kind"}, {"statsUrl"}, {"login"}, {"accessLog"}}},
        {FileSection::AccessLog,
         {{"path", of<&AccessLogSettings::path>, text(isNodePath, QT_TR_NOOP("an absolute path on the proxy"))},
          {"file", of<&AccessLogSettings::file>, logFile},
          {"container", of<&AccessLogSettings::container>,
           text(isServiceName, QT_TR_NOOP("the name of a service or a container"))},
          {"format", of<&AccessLogSettings::format>,
           text(nullptr, QT_TR_NOOP("a log format of nginx, Apache or HAProxy"))}}},
        {FileSection::Database,
         {{"name", of<&DatabaseSettings::name>, text(isServiceName, QT_TR_NOOP("the name of a database")),
           QT_TR_NOOP("Name of the database"), ByProduct},
          {"lagUnit", of<&DatabaseSettings::lagUnit>, oneOf({QStringLiteral("s"), QStringLiteral("ms")}),
           QT_TR_NOOP("Unit of QueryTimeLag"), QT_TR_NOOP("From the query")},
          {"certificateName", of<&DatabaseSettings::certificateName>,
           text(isHost, QT_TR_NOOP("one host name or address, without a port")), QT_TR_NOOP("Name in the certificate")},
          {"delayedReplicas", ByCode, {Kind::List}, QT_TR_NOOP("Delayed replicas"), "10.10.10.9 reporting"},
          {"login"},
          {"tls"},
          {"servers"}}},
        {FileSection::DatabaseServer,
         {required({"name", of<&DatabaseServer::name>, aName, QT_TR_NOOP("Name")}),
          {"host", of<&DatabaseServer::host>, text(isHost, QT_TR_NOOP("one host name or address, without a port")),
           QT_TR_NOOP("Host"), "10.10.10.5"},
          {"port", of<&DatabaseServer::port>, port, QT_TR_NOOP("Port")},
          {"ssh", of<&DatabaseServer::ssh>, sshHost, QT_TR_NOOP("ssh access"), ForSteps},
          {"service", of<&DatabaseServer::service>,
           text(isServiceName, QT_TR_NOOP("the name of a service or a container")), QT_TR_NOOP("Service in Compose"),
           None}}},
        {FileSection::Kubernetes,
         {required({"context", of<&KubernetesSettings::context>,
                    text(fitsTemplates, QT_TR_NOOP("a name from kubectl config get-contexts")), QT_TR_NOOP("Context")}),
          required({"namespace", of<&KubernetesSettings::space>, objectName, QT_TR_NOOP("Namespace")}),
          required({"selector", of<&KubernetesSettings::selector>,
                    text(isSelector, QT_TR_NOOP("a label selector such as app=mattermost")), QT_TR_NOOP("Selector"),
                    "app=mattermost"}),
          {"port", of<&KubernetesSettings::port>, number(2, 65535), QT_TR_NOOP("Port"), ByProduct},
          {"scheme", of<&KubernetesSettings::scheme>, oneOf({u"http"_s, u"https"_s}), QT_TR_NOOP("Protocol"),
           ByProduct},
          {"container", of<&KubernetesSettings::container>, objectName, QT_TR_NOOP("Container")},
          {"replicas", of<&KubernetesSettings::replicas>, number(1, MostItems), QT_TR_NOOP("Number of pods")}}},
        {FileSection::Ssh,
         {{"proxy", of<&OtherMachines::proxy>, sshHost, QT_TR_NOOP("ssh to the proxy"), ForSteps},
          {"database", of<&OtherMachines::database>, sshHost, QT_TR_NOOP("ssh to the database"), ForSteps}}},
        {FileSection::Prometheus,
         {required({"url", ByCode, {}, QT_TR_NOOP("URL"), "http://10.10.10.9:9090"}),
          {"token", of<&PrometheusSettings::token>, secret, QT_TR_NOOP("Token"), None},
          {"login"},
          {"tls"}}},
        {FileSection::Channel,
         {required({"kind", of<&AlertChannel::kind>, oneOf(channelKindWords())}),
          {"url"},
          {"key", of<&AlertChannel::key>, secret},
          {"from"},
          {"to"},
          {"login"},
          {"tls"},
          {"minSeverity", of<&AlertChannel::minSeverity>, oneOf(severityWords())}}},
        {FileSection::Recorder,
         {required({"ssh", of<&RecorderSettings::ssh>, sshHost, QT_TR_NOOP("Recorder"),
                    QT_TR_NOOP("user@host:port, or a host from your ssh configuration")}),
          required({"cluster", of<&RecorderSettings::cluster>, aName, QT_TR_NOOP("Cluster on the recorder"),
                    QT_TR_NOOP("The name of its file there, without .json")})}},
        {FileSection::Heartbeat,
         {required({"url", of<&HeartbeatSettings::url>, secret}),
          {"interval", of<&HeartbeatSettings::interval>, duration(1s, Day)}}},
        {FileSection::Retention,
         {{"raw", of<&Retention::raw>, duration(1min, 100 * Year), QT_TR_NOOP("Keep every sample for")},
          {"minute", of<&Retention::minute>, duration(1min, 100 * Year), QT_TR_NOOP("Keep minute values for")},
          {"hour", of<&Retention::hour>, duration(1min, 100 * Year), QT_TR_NOOP("Keep hourly values for")}}},
        {FileSection::Rules,
         {{"clockSkew", of<&Rules::clockSkew>, duration(1ms, Day), QT_TR_NOOP("Clock skew")},
          {"slow", of<&Rules::slow>, duration(1ms, Day), QT_TR_NOOP("Slow answer")},
          {"goroutineThreshold", of<&Rules::goroutineThreshold>, number(1, INT_MAX), QT_TR_NOOP("Goroutine threshold")},
          {"peerFactor", of<&Rules::peerFactor>, number(1, 1e6), QT_TR_NOOP("Goroutines, times the median")},
          {"errorFactor", of<&Rules::errorFactor>, number(1, 1e6), QT_TR_NOOP("Errors, times the median")},
          {"tlsWarning", of<&Rules::tlsWarning>, duration(0ms, 10 * Year), QT_TR_NOOP("Certificate expiry: warning")},
          {"tlsCritical", of<&Rules::tlsCritical>, duration(0ms, 10 * Year),
           QT_TR_NOOP("Certificate expiry: critical")},
          {"deliverySlow", of<&Rules::deliverySlow>, duration(1ms, Day), QT_TR_NOOP("Slow delivery")},
          {"upgradeLimit", of<&Rules::upgradeLimit>, duration(1s, Year), QT_TR_NOOP("Upgrade time limit")},
          {"replicaLag", of<&Rules::replicaLag>, duration(1ms, Day), QT_TR_NOOP("Replica lag")},
          {"logInterval",
           of<&Rules::logInterval>,
           {.least = 10s / 1ms, .most = Day / 1ms, .words = {u"off"_s}},
           QT_TR_NOOP("Log interval (or off)")},
          {"investigate", of<&Rules::investigate>, {Kind::TextOrTrue}, QT_TR_NOOP("Look for causes (true or false)")},
          {"severity", ByCode, {Kind::TextMap}, QT_TR_NOOP("Severities, one per line"), "clock.skew = critical"}}},
        {FileSection::Canary,
         {required({"team", of<&Canary::team>, text(isName, QT_TR_NOOP("the name of a team")), QT_TR_NOOP("Team"),
                    QT_TR_NOOP("Its name as in URLs")}),
          required({"channel", of<&Canary::channel>, text(isName, QT_TR_NOOP("the name of a channel")),
                    QT_TR_NOOP("Post test messages in"), QT_TR_NOOP("The channel's name as in URLs")}),
          {"interval", of<&Canary::interval>, duration(10s, Day), QT_TR_NOOP("Interval")},
          {"users"},
          {"channels"}}},
        {FileSection::CanarySearch,
         {{"term", of<&CanarySearch::term>, text(isName, QT_TR_NOOP("a text to search for"))},
          {"minimum", of<&CanarySearch::minimum>, number(1, 1000)}}},
        {FileSection::Node,
         {required({"name", of<&Node::name>, aName, QT_TR_NOOP("Name")}),
          required({"url", ByCode, {}, QT_TR_NOOP("URL"), "http://10.10.10.2:8065"}),
          {"product", of<&Node::product>, oneOf(ClusterFile::products()), QT_TR_NOOP("Product"),
           QT_TR_NOOP("Same as the cluster")},
          {"role", of<&Node::role>, text(nullptr, aName.expected), QT_TR_NOOP("Role"), None},
          // WSO2's default ports, the only ones that are shifted, are below 10000; the sum must be a valid port.
          {"portOffset", of<&Node::portOffset>, number(0, 55000), QT_TR_NOOP("Port offset"), ByProduct},
          {"connectTo", of<&Node::connectTo>, text(isHostPort, QT_TR_NOOP("host:port, with a port from 1 to 65535")),
           QT_TR_NOOP("Connect to"), QT_TR_NOOP("host:port, if different from the URL")},
          {"token", of<&Node::token>, secret},
          {"healthToken", of<&Node::healthToken>, secret, QT_TR_NOOP("Health token (GitLab)"), None},
          {"login"},
          {"tls"},
          {"metrics"},
          {"gossip"},
          {"interval", of<&Node::interval>, interval},
          {"timeout", of<&Node::timeout>, timeout},
          {"startupGrace", of<&Node::startupGrace>, duration(0ms, Day)},
          {"install"},
          {"ssh",
           ByCode,
           {Kind::TextOrTrue},
           QT_TR_NOOP("ssh access"),
           QT_TR_NOOP("user@host, or true for the URL's host")},
          {"instance", of<&Node::instance>, text(isName, QT_TR_NOOP("the node's instance label in Prometheus")),
           QT_TR_NOOP("Instance in Prometheus"), QT_TR_NOOP("Found by address or name")},
          {"proxyName", of<&Node::proxyName>, text(isProxyValue, QT_TR_NOOP("1 to 300 characters without a semicolon")),
           QT_TR_NOOP("Name in the proxy"), QT_TR_NOOP("Server name in HAProxy, target id in AWS")},
          {"slot", of<&Node::slot>, number(1, MostItems)}}},
        {FileSection::Probe,
         {// Which keys a probe may have depends on its others, so code reads them all.
          required({"name", ByCode, {}, QT_TR_NOOP("Name")}),
          {"node", ByCode, {}, QT_TR_NOOP("Node")},
          {"url", ByCode, {}, QT_TR_NOOP("URL"), QT_TR_NOOP("Instead of a node")},
          {"kind", ByCode, oneOf(probeKindWords()), QT_TR_NOOP("Kind"), "http"},
          {"port", ByCode, port, QT_TR_NOOP("Port")},
          {"method", ByCode, oneOf(probeMethodWords()), QT_TR_NOOP("Method"), "GET"},
          {"path", ByCode, {}, QT_TR_NOOP("Path")},
          {"fallback", ByCode, {Kind::List}, QT_TR_NOOP("Paths to try on 404"), "/healthz /status"},
          {"headers",
           ByCode,
           {Kind::TextMap},
           QT_TR_NOOP("Headers, one per line"),
           "X-Key = { \"keychain\": \"NAME\" }"},
          {"auth", ByCode, oneOf(probeAuthWords()), QT_TR_NOOP("Credentials"), "none"},
          {"expectStatus", ByCode, {Kind::List}, QT_TR_NOOP("Status codes"), "200-299 401"},
          {"expectType", ByCode, {}, QT_TR_NOOP("Content type")},
          {"expectBody", ByCode, {}, QT_TR_NOOP("Body contains")},
          {"expectJson", ByCode, {Kind::JsonMap}, QT_TR_NOOP("JSON values, one per line"), "$.status = \"ok\""},
          {"components", ByCode, {}, QT_TR_NOOP("Path to components"), "$.components[*]"},
          {"part", ByCode, oneOf(partKindWords()), QT_TR_NOOP("Part that it tests")},
          {"metric", ByCode, {}, QT_TR_NOOP("Metric")},
          {"warn", ByCode, {Kind::Number}, QT_TR_NOOP("Warning threshold")},
          {"critical", ByCode, {Kind::Number}, QT_TR_NOOP("Critical threshold")}}},
        {FileSection::SecretReference, {{"keychain"}, {"env"}, {"file"}}},
    };
};

} // namespace

const std::vector<FileKey> &keysOf(FileSection section)
{
    static const KeyTable table;
    return table.sections.at(section);
}

} // namespace rollcall
