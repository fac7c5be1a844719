// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ClusterFile.h"

#include "base/TypedText.h"
#include "cluster/ClusterReading.h"
#include "cluster/ExtraSettings.h"
#include "cluster/FieldForms.h"
#include "cluster/FileText.h"
#include "cluster/Pods.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "platform/NamedFile.h"
#include "platform/SavedFile.h"

#include <QDir>
#include <QFileInfo>
#include <functional>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Visits every file system path in the cluster file.
void visitPaths(ClusterFile &file, const std::function<void(QString &)> &visit)
{
    const auto visitSecret = [&visit](SecretReference &secret) {
        if (secret.kind == SecretReference::Kind::File)
            visit(secret.name);
    };
    visitReferences(file, visitSecret, visit);
    visit(file.extras->accessLog.file);
}

QString folderOf(const QString &path)
{
    // What comes through a descriptor of this process (/dev/stdin) has no folder of its own.
    const bool isOfProcess = path.startsWith("/dev/"_L1) || path.startsWith("/proc/"_L1);
    return isOfProcess ? QDir::currentPath() : QFileInfo(path).absoluteDir().absolutePath();
}

} // namespace

void visitReferences(ClusterFile &file, const std::function<void(SecretReference &)> &onSecret,
                     const std::function<void(QString &)> &onCertificate)
{
    const auto visitSecret = [&](std::optional<SecretReference> &secret) {
        if (secret)
            onSecret(*secret);
    };
    const auto visitLogin = [&](std::optional<Login> &login) {
        if (login)
            onSecret(login->password);
    };
    const auto visitTls = [&](TlsSettings &tls) {
        onCertificate(tls.caFile);
        onCertificate(tls.clientCertificate);
        visitSecret(tls.clientKey);
    };
    visitSecret(file.token);
    visitLogin(file.login);
    visitLogin(file.proxy.login);
    visitLogin(file.database.login);
    if (file.database.tls)
        visitTls(*file.database.tls);
    visitTls(file.tls);
    if (file.gossip)
        visitSecret(file.gossip->key);
    for (AlertChannel &channel : file.extras->notify) {
        visitSecret(channel.url);
        visitSecret(channel.key);
        visitLogin(channel.login);
        visitTls(channel.tls);
    }
    if (file.extras->heartbeat)
        visitSecret(file.extras->heartbeat->url);
    if (file.extras->prometheus) {
        visitSecret(file.extras->prometheus->token);
        visitLogin(file.extras->prometheus->login);
        visitTls(file.extras->prometheus->tls);
    }
    for (std::vector<Node> *nodes : {&file.nodes, &file.repeatedNodes}) {
        for (Node &node : *nodes) {
            visitSecret(node.token);
            visitSecret(node.healthToken);
            visitLogin(node.login);
            if (node.tls)
                visitTls(*node.tls);
            if (node.gossip)
                visitSecret(node.gossip->key);
        }
    }
    for (GenericProbe &probe : file.probes) {
        for (HeaderValue &value : probe.headers)
            visitSecret(value.secret);
    }
}

void resolvePaths(ClusterFile &file, const QString &folderPath)
{
    file.origin.folder = folderPath;
    const QDir folder(folderPath);
    visitPaths(file, [&file, &folder](QString &entry) {
        if (entry.isEmpty() || QDir::isAbsolutePath(entry))
            return;
        const QString absolute = QDir::cleanPath(folder.absoluteFilePath(expandHome(entry)));
        file.origin.paths.insert(absolute, entry);
        entry = absolute;
    });
}

Result<ClusterFile> ClusterFile::load(const QString &path, std::vector<FileFault> *faults)
{
    if (faults)
        faults->clear();
    const Result<QByteArray> content = NamedFile::readPatiently(path, LargestFile);
    if (!content) {
        const bool isOther = content.error().code == u"file.not_regular" || content.error().code == u"file.too_large";
        const QString &reason = content.error().message;
        const FileFault fault{0, 0, {}, isOther ? FileText::tr("%1; expected a cluster file").arg(reason) : reason};
        if (faults)
            *faults = {fault};
        return Error{content.error().code, faultLines(path, {fault}, 0)};
    }
    auto parsed = parse(content.value(), path, faults);
    if (!parsed)
        return parsed;
    ClusterFile file = std::move(parsed).value();
    resolvePaths(file, folderOf(path));
    return file;
}

Result<void> ClusterFile::save(const QString &path) const
{
    ClusterFile moved = withPods(*this, {});
    // In another folder a relative path would mean another file.
    if (folderOf(path) != origin.folder)
        moved.origin.paths.removeIf([](const auto &entry) { return expandHome(entry.value()) == entry.value(); });
    const QByteArray text = moved.toJson();
    const auto readBack = parse(text, path);
    if (!readBack)
        return Error{u"file.refused"_s,
                     FileText::tr("not saved, because it could not be read again: %1").arg(readBack.error().message)};
    if (readBack.value().nodes.size() < moved.nodes.size())
        return Error{u"file.refused"_s, FileText::tr("not saved, because two nodes have the same address")};
    Result<void> saved = saveFile(path, text);
    if (!saved)
        return Error{saved.error().code,
                     shownFileName(path) + u": "_s + FileText::tr("cannot be written: %1").arg(saved.error().message)};
    return {};
}

TargetId ClusterFile::composeNode() const
{
    for (TargetId id{0}; isNode(id); ++id.value) {
        if (!settings(id).install.composeFiles.isEmpty())
            return id;
    }
    return {};
}

QString ClusterFile::databaseName() const
{
    return database.name.isEmpty() ? profileOf(product).database : database.name;
}

QString ClusterFile::targetName(TargetId id) const
{
    if (isDatabase(id))
        return database.servers[id.index() - databaseId(0).index()].name;
    if (isProxy(id))
        return u"proxy"_s;
    if (kubernetes && id == workloadId())
        return WorkloadName;
    return id.isValid() && id.index() < nodes.size() ? nodes[id.index()].name : QString();
}

namespace {

TlsSettings folded(TlsSettings tls, const TlsSettings &own)
{
    if (!own.caFile.isEmpty())
        tls.caFile = own.caFile;
    if (!own.pin.isEmpty())
        tls.pin = own.pin;
    if (!own.clientCertificate.isEmpty()) {
        // The cluster's key only matches the cluster's certificate.
        tls.clientCertificate = own.clientCertificate;
        tls.clientKey.reset();
    }
    if (own.clientKey)
        tls.clientKey = own.clientKey;
    return tls;
}

/// The node's value, else the cluster's, else the product's documented default. The cluster's value only applies to
/// nodes of the cluster's own product.
InstallSettings installOf(const ClusterFile &file, const QString &product, const std::optional<InstallSettings> &own)
{
    InstallSettings install = profileOf(product).install;
    const auto take = [&](const std::optional<InstallSettings> &written) {
        if (!written)
            return;
        install.kind = written->kind ? written->kind : install.kind;
        if (!written->composeFiles.isEmpty()) {
            install.kind = InstallSettings::Kind::Docker;
            install.composeFiles = written->composeFiles;
            if (install.path == profileOf(product).install.path)
                install.path = profileOf(product).containerPath;
        }
        for (const auto key : {&InstallSettings::path, &InstallSettings::service, &InstallSettings::user,
                               &InstallSettings::group, &InstallSettings::arch, &InstallSettings::config,
                               &InstallSettings::composeProject, &InstallSettings::composeEnvFile}) {
            if (!((*written).*key).isEmpty())
                install.*key = (*written).*key;
        }
    };
    if (product == file.product)
        take(file.install);
    take(own);
    return install;
}

/// nullopt if the settings disable the feature.
template <class Settings>
std::optional<Settings> enabled(const std::optional<Settings> &settings)
{
    return settings && settings->enabled ? settings : std::nullopt;
}

} // namespace

TargetSettings ClusterFile::settings(TargetId id) const
{
    TargetSettings folding;
    folding.name = targetName(id);
    folding.product = product;
    folding.token = token;
    folding.login = login;
    folding.tls = tls;
    folding.interval = interval;
    folding.timeout = timeout;
    folding.retryAfter = retryAfter;
    if (isProxy(id)) {
        folding.isProxy = true;
        folding.url = publicUrl;
        folding.startupGrace = startupGrace.value_or(profileOf(product).startupGrace);
        folding.install = {InstallSettings::Kind::Package, u"/etc/nginx"_s, u"nginx"_s};
        return folding;
    }
    if (kubernetes && id == workloadId()) {
        folding.isWorkload = true;
        folding.product = WorkloadName;
        folding.url.setScheme(folding.product);
        folding.url.setHost(kubernetes->space);
        folding.url.setPath(u'/' + kubernetes->context + u'/' + kubernetes->selector);
        folding.connectTo = kubernetes->space + folding.url.path() + u":0"_s; // by this, journals tell clusters apart
        folding.install.kind = InstallSettings::Kind::Kubernetes;
    }
    if (isDatabase(id)) { // it shares no credentials with the nodes
        const DatabaseServer &server = database.servers[id.index() - databaseId(0).index()];
        folding.isDatabase = true;
        folding.product = u"postgresql"_s;
        folding.url.setScheme(folding.product);
        folding.url.setHost(server.host);
        folding.url.setPort(server.port);
        folding.token.reset();
        folding.login = database.login;
        folding.tls = database.tls.value_or(TlsSettings());
        folding.install = {InstallSettings::Kind::Package, u"/var/lib/postgresql"_s, folding.product};
        folding.ssh = server.ssh;
        if (const TargetId beside = server.service.isEmpty() ? TargetId() : composeNode(); beside.isValid()) {
            const TargetSettings node = settings(beside);
            folding.install.kind = InstallSettings::Kind::Docker;
            folding.install.service = server.service;
            folding.install.composeFiles = node.install.composeFiles;
            folding.install.composeProject = node.install.composeProject;
            folding.install.composeEnvFile = node.install.composeEnvFile;
            folding.url.setHost(server.host.isEmpty() ? node.url.host() : server.host);
            folding.ssh = server.ssh.isEmpty() ? node.ssh : server.ssh;
        }
    }
    if (!id.isValid() || id.index() >= nodes.size())
        return folding;
    const Node &node = nodes[id.index()];
    folding.url = node.url;
    if (!node.product.isEmpty())
        folding.product = node.product;
    const ProductProfile &profile = profileOf(folding.product);
    folding.role = node.role;
    folding.portOffset = node.portOffset.value_or(profile.portOffset.value_or(0));
    folding.connectTo = node.connectTo;
    if (node.token)
        folding.token = node.token;
    folding.healthToken = node.healthToken;
    if (node.login)
        folding.login = node.login;
    if (node.tls)
        folding.tls = folded(tls, *node.tls);
    folding.interval = node.interval.value_or(interval);
    folding.timeout = node.timeout.value_or(timeout);
    const auto grace = node.startupGrace ? node.startupGrace : startupGrace;
    folding.startupGrace = grace.value_or(profile.startupGrace);

    folding.install = installOf(*this, folding.product, node.install);
    if (node.ssh)
        folding.ssh = node.ssh->isEmpty() ? sshHostOf(node.url, node.connectTo) : *node.ssh;

    // The cluster's values only apply to its own product: a load balancer among the nodes has no gossip port.
    const bool inherits = folding.product == product;
    const auto metricsWritten = node.metrics || !inherits ? node.metrics : metrics;
    const auto gossipWritten = node.gossip || !inherits ? node.gossip : gossip;
    folding.metrics = metricsWritten || !profile.hasMetrics ? enabled(metricsWritten) : MetricsSettings{};
    folding.gossip = gossipWritten || !profile.hasGossip ? enabled(gossipWritten) : GossipSettings{};
    folding.gossipIsWritten = gossipWritten.has_value();
    if (folding.gossip && !folding.gossip->key && inherits && gossip)
        folding.gossip->key = gossip->key;
    if (const NodeRole &role = nodeRole(folding); role.port > 0) { // the cluster's metrics are those of its web nodes
        folding.url.setPort(node.url.port(role.port));
        const MetricsSettings usual{.port = role.metricsPort > 0 ? role.metricsPort : folding.url.port()};
        folding.metrics = node.metrics && role.metricsPort > 0 ? enabled(node.metrics) : usual;
    }
    folding.slot = node.slot;
    if (folding.isPod()) {
        folding.install.kind = InstallSettings::Kind::Kubernetes;
        folding.gossip.reset();
    }
    return folding;
}

} // namespace rollcall
