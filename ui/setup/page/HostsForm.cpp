// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/page/HostsForm.h"

#include "base/ScriptLines.h"
#include "base/TypedText.h"
#include "cluster/ContainerCommands.h"
#include "cluster/ExtraSettings.h"
#include "cluster/FieldForms.h"
#include "cluster/ProductProfile.h"
#include "setup/ContainerSearch.h"
#include "setup/HostPurposes.h"
#include "trust/HostAgreement.h"
#include "ui/models/Words.h"
#include "ui/models/setup/DatabaseAddress.h"
#include "ui/widgets/CodeBlock.h"
#include "ui/widgets/Fold.h"

#include <QCheckBox>
#include <QFileInfo>
#include <QJsonArray>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

struct SshLogin
{
    QString user;
    QString host;
    QString port;

    /// The node's own, or else the host of its address.
    static SshLogin of(const Node &node)
    {
        static const QRegularExpression parts(uR"(^(?:(.*)@)?(.*?)(?::(\d+))?$)"_s);
        const QRegularExpressionMatch match =
            parts.match(node.ssh && !node.ssh->isEmpty() ? *node.ssh : sshHostOf(node.url, node.connectTo));
        return {match.captured(1), match.captured(2), match.captured(3)};
    }

    QString text() const
    {
        return (user.isEmpty() ? user : QString(user + u'@')) + host + (port.isEmpty() ? port : QString(u':' + port));
    }
};

QJsonValue unlessEmpty(const QString &text)
{
    return text.isEmpty() ? QJsonValue(QJsonValue::Undefined) : text;
}

class HostsForm final : public SetupForm
{
    Q_DECLARE_TR_FUNCTIONS(HostsForm)

public:
    explicit HostsForm(const Parts &parts) : SetupForm(parts, tr("Agree and Test"))
    {
        for (const Node &node : before().nodes) {
            if (node.ssh && m_first.host.isEmpty())
                m_first = SshLogin::of(node);
        }
        const QString usual = tr("As in your ssh configuration");
        m_user = addField(tr("User"), u"user"_s, m_first.user, usual);
        foldFields(tr("More settings"));
        m_port = addField(tr("Port"), u"port"_s, m_first.port, usual);
        if (before().hasProxy())
            m_proxy = addField(tr("Proxy's login"), u"proxyLogin"_s, before().ssh.proxy, tr("Optional: user@host"));
        if (!profileOf(before().product).containerPath.isEmpty()) {
            m_container = addField(tr("Container"), u"container"_s,
                                   m_install.kind == InstallSettings::Kind::Docker || !m_install.composeFiles.isEmpty()
                                       ? before().settings(TargetId{0}).install.service
                                       : QString(),
                                   tr("Only with Docker: its name, or its service in Compose"));
            m_compose = addField(tr("Compose files"), u"composeFiles"_s, m_install.composeFiles.join(u", "),
                                 tr("Only with Compose: full paths, with commas between them"));
        }
        const std::vector<DatabaseServer> &servers = before().database.servers;
        const bool isSingle = m_container && before().nodes.size() == 1 && !before().nodes.front().install;
        m_maySearch = isSingle && profileOf(before().product).hasSettingsAudit;
        if (m_maySearch && !before().database.login && (servers.empty() || databaseContainerOf(before())))
            m_database = addField(tr("Database service"), u"databaseService"_s,
                                  servers.empty() ? QString() : servers.front().service,
                                  tr("Only with Compose: Rollcall looks for it"));
        if (m_maySearch && (before().proxy.kind.isEmpty() || before().proxy.kind == u"nginx"))
            m_nginx = addField(tr("Container of nginx"), u"proxyContainer"_s, proxyContainerOf(before()),
                               tr("Only with Docker: Rollcall looks for it"));
        if (before().hasProxy() && !profileOf(before().product).isAnyServer)
            addLogFields();
        m_logins = addText({});
        for (const HostPurpose &purpose : HostPurpose::of(before())) {
            auto *fold = new Fold(m_theme, purpose.title);
            fold->body()->addWidget(m_commands.emplace_back(fold, newCode({})).second);
            m_body->addWidget(fold);
        }
        for (const QLineEdit *field : findChildren<QLineEdit *>())
            connect(field, &QLineEdit::textChanged, this, &HostsForm::preview);
        preview();
    }

private:
    void addLogFields()
    {
        const AccessLogSettings &log = before().extras->accessLog;
        m_log = addField(tr("Access log"), u"accessLog"_s, log.path + log.file);
        addRow(m_isLogHere = new QCheckBox(tr("The access log is on this computer")));
        m_isLogHere->setChecked(!log.file.isEmpty());
        connect(m_isLogHere, &QCheckBox::toggled, this, &HostsForm::preview);
    }

    bool isLogHere() const { return m_log && m_isLogHere->isChecked(); }
    /// A log on this computer can be read without ssh.
    bool logsIn() const { return !isLogHere() || !m_first.host.isEmpty() || !typedValue(m_user->text()).isEmpty(); }

    AccessLogSettings typedLog() const
    {
        const AccessLogSettings &log = before().extras->accessLog;
        const QString path = m_log ? typedValue(m_log->text()) : QString();
        if (!m_log || (path == QString(log.path + log.file) && isLogHere() != log.file.isEmpty()))
            return log;
        if (isLogHere())
            return {.file = path, .format = log.format};
        return {.path = path, .container = log.container, .format = log.format};
    }

    /// Logins that differ from node to node stay so, unless the field is changed.
    QString loginOf(const Node &node) const
    {
        SshLogin login = SshLogin::of(node);
        if (!node.ssh || m_user->text() != m_first.user)
            login.user = typedValue(m_user->text());
        if (!node.ssh || m_port->text() != m_first.port)
            login.port = typedValue(m_port->text());
        return login.text();
    }

    /// Absent unless the user or a search has changed these fields.
    std::optional<InstallSettings> typedInstall() const
    {
        if (!m_container || (!m_container->isModified() && !m_compose->isModified() && !m_hasFoundInstall))
            return std::nullopt;
        InstallSettings install = m_install;
        install.service = typedValue(m_container->text());
        install.composeFiles.clear();
        for (const QString &path : m_compose->text().trimmed().split(u',', Qt::SkipEmptyParts))
            install.composeFiles << typedValue(path);
        if (install.composeFiles.isEmpty())
            install.composeProject = install.composeEnvFile = QString();
        if (!install.service.isEmpty() || !install.composeFiles.isEmpty()) {
            install.kind = InstallSettings::Kind::Docker;
            install.path = install.path.isEmpty() ? profileOf(before().product).containerPath : install.path;
            return install;
        }
        const bool wasContainer = m_install.kind == InstallSettings::Kind::Docker || !m_install.composeFiles.isEmpty();
        return wasContainer ? std::optional(InstallSettings()) : std::nullopt;
    }

    void preview()
    {
        ClusterFile file = before();
        if (const auto install = typedInstall())
            file.install = install;
        for (Node &node : file.nodes)
            node.ssh = logsIn() ? std::optional(loginOf(node)) : std::nullopt;
        file.extras->accessLog = typedLog();
        if (m_log)
            m_log->setPlaceholderText(isLogHere() ? u"/var/log/nginx/access.log"_s
                                                  : tr("Optional: Rollcall looks for it"));
        if (m_proxy)
            file.ssh.proxy = typedValue(m_proxy->text());
        if (m_database) {
            file.database.name = m_databaseName;
            file.database.servers.resize(m_database->text().trimmed().isEmpty() ? 0 : 1);
            for (DatabaseServer &server : file.database.servers)
                server.service = typedValue(m_database->text());
        }
        if (m_nginx)
            file.proxy.values.insert(u"containerName"_s, typedValue(m_nginx->text()));
        QStringList logins;
        for (const HostMachine &machine : machinesWithSsh(file))
            logins << machine.login;
        logins.removeDuplicates();
        const QString all = logins.join(u", ");
        m_logins->setText(tr("Rollcall logs in to %1 with your own ssh keys, and runs the commands below. They only "
                             "read. Where the user may not, it tries sudo without a password.")
                              .arg(file.jumpHost.isEmpty() ? all : tr("%1 through %2").arg(all, file.jumpHost)));
        if (logins.isEmpty())
            m_logins->setText(tr("Rollcall reads only that file. Enter a user to let it log in to the hosts too."));
        auto shown = m_commands.begin();
        for (const HostPurpose &purpose : HostPurpose::of(file)) {
            shown->first->setVisible(!purpose.commands.isEmpty());
            (shown++)->second->setCode(words::visible(asReadableLines(purpose.commands.join(u"\n\n"))));
        }
    }

    QString apply() override
    {
        ClusterDraft &draft = m_change->draft();
        const QStringList names = draft.nodeNames();
        for (const Node &node : before().nodes) {
            const QString login = loginOf(node);
            if (!isJumpHost(login))
                return tr("Enter only the user's name, and a number for the port.");
            if (logsIn() && (!node.ssh || login != SshLogin::of(node).text()))
                draft.setValue(u"nodes[%1].ssh"_s.arg(names.indexOf(node.name)), login);
        }
        if (const auto install = typedInstall(); install && !install->kind) {
            draft.setValue(u"install"_s, QJsonValue::Undefined);
        } else if (install) {
            draft.setValue(u"install.kind"_s, u"docker"_s);
            draft.setValue(u"install.path"_s, install->path);
            draft.setValue(u"install.service"_s, unlessEmpty(install->service));
            draft.setValue(u"install.composeProject"_s, unlessEmpty(install->composeProject));
            draft.setValue(u"install.composeEnvFile"_s, unlessEmpty(install->composeEnvFile));
            draft.setValue(u"install.composeFiles"_s, install->composeFiles.isEmpty()
                                                          ? QJsonValue(QJsonValue::Undefined)
                                                          : QJsonArray::fromStringList(install->composeFiles));
        }
        if (m_proxy) {
            const QString login = typedValue(m_proxy->text());
            draft.setValue(u"ssh.proxy"_s, unlessEmpty(login));
        }
        if (m_database)
            applyDatabase(typedValue(m_database->text()));
        if (m_nginx && typedValue(m_nginx->text()) != proxyContainerOf(before()))
            draft.setValue(u"proxy.containerName"_s, unlessEmpty(typedValue(m_nginx->text())));
        return applyLog(typedLog());
    }

    QString applyLog(const AccessLogSettings &log)
    {
        if (const QFileInfo info(log.file); isLogHere() && (!info.isAbsolute() || !info.isFile() || !info.isReadable()))
            return tr("Enter the full path of a log that you may read. That usually takes the group adm.");
        QJsonObject json;
        json.insert(u"file", unlessEmpty(log.file));
        json.insert(u"path", unlessEmpty(log.path));
        json.insert(u"container", unlessEmpty(log.container));
        json.insert(u"format", unlessEmpty(log.format));
        if (log != before().extras->accessLog)
            m_change->draft().setValue(u"proxy.accessLog"_s, json.isEmpty() ? QJsonValue(QJsonValue::Undefined) : json);
        return {};
    }

    void applyDatabase(const QString &service)
    {
        ClusterDraft &draft = m_change->draft();
        const std::vector<DatabaseServer> &listed = before().database.servers;
        if (listed.empty() && !service.isEmpty())
            draft.addDatabase({.servers = {{.name = {}, .host = {}, .service = service}}}, {});
        else if (!listed.empty() && service.isEmpty() && listed.front().host.isEmpty())
            draft.removeEntry(u"database.servers[0]"_s);
        else if (!listed.empty())
            draft.setValue(u"database.servers[0].service"_s, unlessEmpty(service));
        if (m_databaseName != before().database.name)
            draft.setValue(u"database.name"_s, m_databaseName);
    }

    void test(const ClusterFile &file) override
    {
        m_entered = file;
        if (machinesWithSsh(file).empty())
            return SetupForm::passed();
        testLogins(std::make_unique<LoginTest>(m_means, machinesWithSsh(file)));
    }

    void forgetTest() override
    {
        m_search.reset();
        SetupForm::forgetTest();
    }

    void passed() override
    {
        if (!m_maySearch)
            return SetupForm::passed();
        tell(tr("Looking for containers…"));
        m_search = std::make_unique<ContainerSearch>(m_means, m_entered, agreements(m_entered),
                                                     [this](const ContainerSite &site) { offer(site); });
    }

    /// These keys have no fields; the commands show them. Returns whether they have changed.
    bool takeProject(const ContainerSite &site)
    {
        const InstallSettings known = m_install;
        if (!site.composeProject.isEmpty())
            m_install.composeProject = site.composeProject;
        if (!site.composeEnvFile.isEmpty())
            m_install.composeEnvFile = site.composeEnvFile;
        m_hasFoundInstall = m_hasFoundInstall || m_install != known;
        return m_install != known;
    }

    /// Other values mean other commands, so nothing is saved until the user has agreed to those too.
    void offer(const ContainerSite &site)
    {
        const InstallSettings install = m_entered.settings(TargetId{0}).install;
        const bool isNamed = install.kind == InstallSettings::Kind::Docker && install.service == site.service &&
                             std::ranges::all_of(site.composeFiles, [&install](const QString &file) {
                                 return install.composeFiles.contains(file);
                             });
        bool isNews = false;
        const auto fill = [&isNews](QLineEdit *field, const QString &value) {
            if (field && !field->isModified() && field->text() != value) {
                field->setText(value);
                field->setCursorPosition(0);
                isNews = true;
            }
        };
        if (site.service.isEmpty() || (!isNamed && (m_container->isModified() || m_compose->isModified())))
            return SetupForm::passed();
        if (!isNamed) {
            m_hasFoundInstall = true;
            fill(m_container, site.service);
            fill(m_compose, site.composeFiles.join(u", "));
        }
        isNews = takeProject(site) || isNews;
        if (!site.databaseService.isEmpty() || (site.isDatabaseElsewhere && before().database.servers.empty()))
            fill(m_database, site.databaseService);
        if (m_database && m_databaseName.isEmpty() && !site.databaseName.isEmpty() &&
            site.databaseName != m_entered.databaseName() && m_database->text() == site.databaseService) {
            m_databaseName = site.databaseName;
            isNews = true;
        }
        if (!site.proxyContainer.isEmpty() && m_nginx && m_nginx->text().isEmpty())
            fill(m_nginx, site.proxyContainer);
        if (!isNews)
            return SetupForm::passed();
        preview();
        tell(isNamed ? tr("Rollcall has found more, and changed the fields and commands above. Check them, and agree "
                          "again.")
                     : tr("The server runs in Docker, so Rollcall has changed the fields and commands above. Check "
                          "them, and agree again."));
    }

    std::vector<Agreement> agreements(const ClusterFile &file) const override { return hostAgreementsFor(file); }

    SshLogin m_first; ///< what the fields began with
    QLineEdit *m_user = nullptr;
    QLineEdit *m_port = nullptr;
    QLineEdit *m_proxy = nullptr;
    InstallSettings m_install = before().install.value_or(InstallSettings());
    QLineEdit *m_container = nullptr; ///< null: the product has no known image
    QLineEdit *m_compose = nullptr;
    bool m_hasFoundInstall = false;
    QLineEdit *m_database = nullptr; ///< null: the file has other servers, or a login
    QString m_databaseName = before().database.name;
    QLineEdit *m_nginx = nullptr; ///< null: the proxy is no nginx beside a single server
    QLineEdit *m_log = nullptr;   ///< null: there is no proxy whose log could be read
    QCheckBox *m_isLogHere = nullptr;
    bool m_maySearch = false;
    ClusterFile m_entered; ///< what is being tested
    std::unique_ptr<ContainerSearch> m_search;
    Label *m_logins = nullptr;
    std::vector<std::pair<Fold *, CodeBlock *>> m_commands; ///< by purpose
};

} // namespace

SetupForm *newHostsForm(const SetupForm::Parts &parts)
{
    return new HostsForm(parts);
}

} // namespace rollcall
