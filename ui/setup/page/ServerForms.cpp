// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/page/ServerForms.h"

#include "base/TypedText.h"
#include "cluster/ContainerCommands.h"
#include "cluster/ProductProfile.h"
#include "health/model/SiteShape.h"
#include "secrets/TypedSecret.h"
#include "setup/AccessHelp.h"
#include "trust/AgreementWording.h"
#include "trust/Agreements.h"
#include "trust/TrustPlan.h"
#include "ui/models/Words.h"
#include "ui/setup/DatabaseFields.h"
#include "ui/widgets/CodeBlock.h"
#include "ui/widgets/Fold.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

class TokenForm : public SetupForm
{
    Q_DECLARE_TR_FUNCTIONS(TokenForm)

public:
    /// Only the watch reaches pods, so there it is the test.
    explicit TokenForm(const Parts &parts, bool asks = true)
        : SetupForm(parts, parts.state->file->kubernetes ? tr("Save and Test") : tr("Test and Save"))
    {
        for (const TargetStatePtr &node : parts.state->targets) {
            if (node->settings.isNode() && node->settings.product == before().product &&
                node->facts.reachability.isLive())
                m_node = node->id;
        }
        if (!asks)
            return;
        const TargetState &node = parts.state->target(m_node);
        const AccessHelp help = AccessHelp::of(before().product, lacksRoles(node.facts), node.settings.install);
        if (lacksRoles(node.facts))
            addText(help.purpose);
        if (help.needsUser)
            m_user = addField(tr("User"), u"user"_s, before().login ? before().login->user : QString());
        m_secret = addField(m_user ? tr("Password") : tr("Token"), u"token"_s);
        m_secret->setEchoMode(QLineEdit::Password);
        addText(tr("It goes into your keychain; without one, it can go into a private file. It is sent only to: %1")
                    .arg(destinations().join(u"; ")),
                Label::Role::Caption);
        auto *how = new Fold(m_theme, tr("How Do I Get One?"));
        how->body()->addWidget(new Label(m_theme, Label::Role::Body, help.steps));
        if (!help.commands.isEmpty())
            how->body()->addWidget(newCode(help.commands));
        m_body->addWidget(how);
    }

protected:
    QStringList destinations() const
    {
        ClusterFile file = before();
        const SecretReference secret{SecretReference::Kind::Keychain, m_change->draft().newKeychainName({})};
        if (m_user)
            file.login = Login{u"rollcall"_s, secret};
        else
            file.token = secret;
        std::vector<Agreement> sent = agreementsFor(file);
        std::erase_if(sent, [&secret](const Agreement &each) { return each.name != secret.name; });
        QStringList servers;
        for (const AgreementGroup &group : Agreements().grouped(sent))
            servers << AgreementWording(words::wording()).servers(group);
        return servers;
    }

    QString apply() override
    {
        const Secret typed(m_secret->text().remove(u'\n').remove(u'\r').toUtf8());
        if (typed.isEmpty() || (m_user && m_user->text().trimmed().isEmpty()))
            return m_user ? tr("Enter the user and the password.") : tr("Paste the token.");
        const Result<Secret> secret = m_user ? typed : typedSecret(typed, SecretUse::Token, {});
        if (!secret)
            return tr("This is not a token. Copy it again, without any other text.");
        if (m_user)
            m_change->draft().setValue(u"login.user"_s, m_user->text().trimmed());
        m_change->setSecret(m_user ? u"login.password"_s : u"token"_s, secret.value());
        return {};
    }

    void test(const ClusterFile &file) override
    {
        testTargets(file, file.isNode(m_node) ? std::vector{m_node} : std::vector<TargetId>());
    }

    void adapt(ConnectionReport &report) const override
    {
        if (report.remedy == ConnectionReport::Remedy::TrustCertificate)
            report.remedy = ConnectionReport::Remedy::None;
    }

    QLineEdit *m_user = nullptr; ///< null: the product takes a token
    QLineEdit *m_secret = nullptr;
    TargetId m_node{0};
};

/// The canary posts with the cluster's token, so this asks for one if there is none.
class CanaryForm final : public TokenForm
{
    Q_DECLARE_TR_FUNCTIONS(CanaryForm)

public:
    explicit CanaryForm(const Parts &parts) : TokenForm(parts, lacksAccount(*parts.state))
    {
        const Canary known = before().canary.value_or(Canary{{}, u"canary"_s});
        m_team = addField(tr("Team"), u"team"_s, known.team, tr("Its name, or the address of the channel"));
        m_channel = addField(tr("Channel"), u"channel"_s, known.channel);
        addText(AccessHelp::of(before().product).canary);
        auto *how = new Fold(m_theme, tr("The Same as Commands"));
        CodeBlock *commands = newCode({});
        how->body()->addWidget(commands);
        m_body->addWidget(how);
        const auto preview = [this, commands, node = parts.state->target(m_node).settings] {
            if (const QString path = QUrl(m_team->text().trimmed()).path();
                path.section(u'/', -2, -2) == u"channels" && !path.endsWith(u'/'))
                m_channel->setText(path.section(u'/', -1));
            commands->setCode(AccessHelp::canaryCommands(node, {team().isEmpty() ? u"TEAM"_s : team(), channel()}));
        };
        connect(m_team, &QLineEdit::textEdited, this, preview);
        connect(m_channel, &QLineEdit::textEdited, this, [this, preview] {
            m_team->setText(team());
            preview();
        });
        preview();
    }

private:
    static bool lacksAccount(const ClusterState &state)
    {
        return !state.file->token && std::ranges::none_of(state.targets, [](const TargetStatePtr &each) {
            return each->settings.isNode() && (each->settings.token || each->settings.login);
        });
    }

    QString team() const
    {
        return typedValue(m_team->text()).section(u"/channels/"_s, 0, 0).section(u'/', -1).toLower();
    }
    QString channel() const { return typedValue(m_channel->text()).remove(u'~').toLower(); }

    QString apply() override
    {
        if (team().isEmpty() || channel().isEmpty())
            return tr("Enter the team and the channel.");
        m_change->draft().setValue(u"canary.team"_s, team());
        m_change->draft().setValue(u"canary.channel"_s, channel());
        return m_secret ? TokenForm::apply() : QString();
    }

    void test(const ClusterFile &file) override
    {
        file.isNode(m_node) ? testCanary(file, m_node) : testTargets(file, {});
    }

    QLineEdit *m_team = nullptr;
    QLineEdit *m_channel = nullptr;
};

/// No secret is at stake, so the watch itself is the test.
class MetricsForm final : public SetupForm
{
    Q_DECLARE_TR_FUNCTIONS(MetricsForm)

public:
    explicit MetricsForm(const Parts &parts)
        : SetupForm(parts, tr("Save and Test")),
          m_written(before().metrics.value_or(MetricsSettings())),
          m_isViaSsh(isFreeServer(*parts.state))
    {
        addText(!m_isViaSsh ? AccessHelp::of(before().product).metrics
                : before().settings(TargetId{0}).install.kind == InstallSettings::Kind::Docker
                    ? tr("Set MetricsSettings.Enable to true on the server, and do not publish the port: it asks for "
                         "no login. Rollcall reads it over ssh, at the container's address.")
                    : tr("On the server, first set MetricsSettings.ListenAddress to 127.0.0.1 and a free port, such as "
                         "127.0.0.1:8067: it asks for no login. Then set MetricsSettings.Enable to true. Rollcall "
                         "reads the port over ssh."));
        if (std::ranges::any_of(before().nodes, [](const Node &node) { return node.metrics.has_value(); }))
            addText(tr("Some nodes have their own setting. Change it in the row Nodes."), Label::Role::Caption);
        if (profileOf(before().product).hasMetrics)
            m_port =
                addField(tr("Port"), u"port"_s, parts.found.isEmpty() ? QString::number(m_written.port) : parts.found);
    }

private:
    QString apply() override
    {
        const int port = m_port ? m_port->text().remove(u':').toUShort() : m_written.port;
        if (port == 0)
            return tr("Enter a port from 1 to 65535.");
        if (m_isViaSsh && before().settings(TargetId{0}).ssh.isEmpty())
            return tr("First enter a login in the row “Hosts, over ssh”.");
        if (m_change->draft().value(u"metrics"_s).isBool())
            m_change->draft().setValue(u"metrics"_s, QJsonValue::Undefined);
        if (m_isViaSsh)
            m_change->draft().setValue(u"metrics.via"_s, u"ssh"_s);
        if (port != m_written.port)
            m_change->draft().setValue(u"metrics.port"_s, port);
        return {};
    }

    void test(const ClusterFile &file) override { testTargets(file, {}); }

    MetricsSettings m_written;
    bool m_isViaSsh;
    QLineEdit *m_port = nullptr; ///< null: the product has a fixed one
};

class ProxyForm final : public SetupForm
{
    Q_DECLARE_TR_FUNCTIONS(ProxyForm)

public:
    explicit ProxyForm(const Parts &parts)
        : SetupForm(parts, tr("Test and Save")),
          m_address(addField(tr("Address"), u"address"_s,
                             before().hasProxy() ? before().publicUrl.toString() : parts.found,
                             u"https://chat.example.com"_s))
    {
        addText(tr("The address that users open. If there is a token, it is sent there too."), Label::Role::Caption);
        connect(m_address, &QLineEdit::textEdited, this, [this] { m_pin.clear(); });
    }

private:
    QString apply() override
    {
        const QString address = typedValue(m_address->text());
        m_change->draft().setValue(u"publicUrl"_s, address.contains(u"://") ? address : QString(u"https://" + address));
        if (!m_pin.isEmpty())
            m_change->draft().setValue(u"tls.pin"_s, m_pin);
        return {};
    }

    void test(const ClusterFile &file) override { testTargets(file, {file.proxyId()}); }

    /// The proxy's pin is the cluster's, which would lock out nodes that rely on a CA.
    void adapt(ConnectionReport &report) const override
    {
        const auto usesCa = [](const Node &node) {
            return node.url.scheme() == u"https" && (!node.tls || node.tls->pin.isEmpty());
        };
        if (report.remedy == ConnectionReport::Remedy::TrustCertificate &&
            (before().kubernetes || std::ranges::any_of(before().nodes, usesCa))) {
            report.remedy = ConnectionReport::Remedy::None;
            report.advice = tr("Add your CA's certificate file in the row Nodes.");
        }
    }

    void takeRemedy(const ConnectionReport &report) override { m_pin = report.pin; }

    QLineEdit *m_address;
    QString m_pin;
};

class DatabaseForm final : public SetupForm
{
    Q_DECLARE_TR_FUNCTIONS(DatabaseForm)

public:
    explicit DatabaseForm(const Parts &parts)
        : SetupForm(parts, tr("Test and Save")),
          m_servers(
              new DatabaseFields(m_theme, m_change->draft(), true, DatabaseAddress{before().database.servers}.hosts()))
    {
        if (m_isService)
            addText(tr("With the node's ssh login, Rollcall reads this database in its container. Fill in this form "
                       "only to connect to a published port instead."));
        addText(tr("Run this on the primary to create a read-only role. It asks for a new password; an existing role "
                   "keeps its own. Then admit the role in pg_hba.conf."));
        CodeBlock *role = newCode({});
        m_body->addWidget(role);
        m_body->addWidget(m_servers);
        addText(tr("You can also paste a connection string. The password goes into your keychain; without one, "
                   "it can go into a private file."),
                Label::Role::Caption);
        QLineEdit *user = m_servers->userField();
        if (user->text().isEmpty())
            user->setText(u"rollcall"_s);
        const auto showRole = [this, role, user] {
            role->setCode(AccessHelp::databaseRole(before(), user->text().trimmed(),
                                                   m_servers->databaseField()->text().trimmed()));
        };
        connect(user, &QLineEdit::textChanged, this, showRole);
        connect(m_servers->databaseField(), &QLineEdit::textChanged, this, showRole);
        showRole();
    }

private:
    /// Servers that stay keep their names, and so their history.
    QString apply() override
    {
        Result<DatabaseAddress> read = m_servers->collect();
        if (!read)
            return read.error().message;
        DatabaseAddress &address = read.value();
        ClusterDraft &draft = m_change->draft();
        const std::vector<DatabaseServer> &listed = before().database.servers;
        const bool staysService = m_isService && address.servers.size() == 1;
        if (staysService) {
            draft.setValue(u"database.servers[0].host"_s, address.servers.front().host);
            draft.setValue(u"database.servers[0].port"_s, address.servers.front().port);
            address.servers.clear();
        }
        for (std::size_t i = listed.size(); !staysService && i-- > 0;) {
            const auto isSame = [&old = listed[i]](const DatabaseServer &each) {
                return each.host == old.host && each.port == old.port;
            };
            if (std::erase_if(address.servers, isSame) == 0)
                draft.removeEntry(u"database.servers[%1]"_s.arg(i));
        }
        draft.addDatabase(address, {});
        if (address.database.isEmpty())
            draft.setValue(u"database.name"_s, QJsonValue::Undefined);
        if (!address.password.isEmpty()) {
            draft.setValue(u"database.login.user"_s, address.user);
            m_change->setSecret(u"database.login.password"_s, address.password);
        }
        return {};
    }

    void test(const ClusterFile &file) override
    {
        std::vector<TargetId> servers;
        for (TargetId id = file.databaseId(0); file.isDatabase(id); ++id.value)
            servers.push_back(id);
        testTargets(file, servers);
    }

    void adapt(ConnectionReport &report) const override
    {
        if (!std::exchange(report.command, {}).isEmpty())
            report.advice =
                tr("Check the password and pg_hba.conf, and that the command above has run on the primary.");
    }

    void takeRemedy(const ConnectionReport &report) override { m_servers->addServers(report.servers); }

    DatabaseFields *m_servers;
    const bool m_isService = databaseContainerOf(before()).has_value();
};

} // namespace

SetupForm *newTokenForm(const SetupForm::Parts &parts)
{
    return new TokenForm(parts);
}

SetupForm *newCanaryForm(const SetupForm::Parts &parts)
{
    return new CanaryForm(parts);
}

SetupForm *newMetricsForm(const SetupForm::Parts &parts)
{
    return new MetricsForm(parts);
}

SetupForm *newProxyForm(const SetupForm::Parts &parts)
{
    return new ProxyForm(parts);
}

SetupForm *newDatabaseForm(const SetupForm::Parts &parts)
{
    return new DatabaseForm(parts);
}

} // namespace rollcall
