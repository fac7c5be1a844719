// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/page/SshForms.h"

#include "base/TypedText.h"
#include "cluster/ExtraSettings.h"
#include "cluster/FieldForms.h"
#include "setup/HostPurposes.h"
#include "trust/HostAgreement.h"
#include "ui/help/Help.h"
#include "ui/models/Words.h"
#include "ui/parts/ButtonRole.h"
#include "ui/parts/CodeBlock.h"
#include "ui/parts/Fold.h"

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
        m_port = addField(tr("Port"), u"port"_s, m_first.port, usual);
        if (before().hasProxy())
            m_proxy = addField(tr("Proxy's login"), u"proxyLogin"_s, before().ssh.proxy, tr("Optional: user@host"));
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

    void preview()
    {
        ClusterFile file = before();
        for (Node &node : file.nodes)
            node.ssh = loginOf(node);
        if (m_proxy)
            file.ssh.proxy = typedValue(m_proxy->text());
        QStringList logins;
        for (const HostMachine &machine : machinesWithSsh(file))
            logins << machine.login;
        logins.removeDuplicates();
        const QString all = logins.join(u", ");
        m_logins->setText(tr("Rollcall logs in to %1 with your own ssh keys, and runs the commands below. They only "
                             "read. Where the user may not, it tries sudo without a password.")
                              .arg(file.jumpHost.isEmpty() ? all : tr("%1 through %2").arg(all, file.jumpHost)));
        auto shown = m_commands.begin();
        for (const HostPurpose &purpose : HostPurpose::of(file)) {
            shown->first->setVisible(!purpose.commands.isEmpty());
            (shown++)->second->setCode(words::visible(purpose.commands.join(u"\n\n")));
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
            if (!node.ssh || login != SshLogin::of(node).text())
                draft.setValue(u"nodes[%1].ssh"_s.arg(names.indexOf(node.name)), login);
        }
        if (m_proxy) {
            const QString login = typedValue(m_proxy->text());
            draft.setValue(u"ssh.proxy"_s, login.isEmpty() ? QJsonValue(QJsonValue::Undefined) : login);
        }
        return {};
    }

    void test(const ClusterFile &file) override
    {
        testLogins(std::make_unique<LoginTest>(m_means, machinesWithSsh(file)));
    }
    std::vector<Agreement> agreements(const ClusterFile &file) const override { return hostAgreementsFor(file); }

    SshLogin m_first; ///< what the fields began with
    QLineEdit *m_user = nullptr;
    QLineEdit *m_port = nullptr;
    QLineEdit *m_proxy = nullptr;
    Label *m_logins = nullptr;
    std::vector<std::pair<Fold *, CodeBlock *>> m_commands; ///< by purpose
};

class RecorderForm final : public SetupForm
{
    Q_DECLARE_TR_FUNCTIONS(RecorderForm)

public:
    RecorderForm(const Parts &parts, const QString &name) : SetupForm(parts, tr("Agree and Test"))
    {
        const RecorderSettings known = before().extras->recorder.value_or(RecorderSettings{{}, asUnitName(name)});
        addText(tr("Install Rollcall on a machine that stays on. Copy the cluster file there, with its secrets in "
                   "files, because a service cannot open a keychain. Then run this there:"));
        m_body->addWidget(m_start = newCode({}));
        QPushButton *help = newButton(tr("Show the Steps"), u"recorderHelp"_s, ButtonRole::Link);
        m_body->addWidget(help, 0, Qt::AlignLeft);
        connect(help, &QPushButton::clicked, this, [this] { showHelp(*window(), u"record-overnight"_s); });
        m_login = addField(tr("Login"), u"login"_s, known.ssh, u"ops@monitor"_s);
        m_name = addField(tr("Name there"), u"name"_s, known.cluster);
        addText(tr("To fetch what this window missed, Rollcall runs one read-only command there, over ssh:"));
        m_body->addWidget(m_fetch = newCode({}));
        connect(m_name, &QLineEdit::textChanged, this, &RecorderForm::preview);
        preview();
    }

private:
    static QString asUnitName(QString name)
    {
        static const QRegularExpression unsafe(u"[^A-Za-z0-9_.-]+"_s);
        return name.replace(unsafe, u"-"_s);
    }

    RecorderSettings recorder() const { return {typedValue(m_login->text()), typedValue(m_name->text())}; }

    void preview()
    {
        m_start->setCode(u"rollcall trust ~/.config/rollcall/clusters/%1.json\nsudo loginctl enable-linger \"$USER\"\n"
                         "systemctl --user enable --now rollcall-record@%1"_s.arg(
                             asUnitName(recorder().cluster.section(u'/', -1).remove(u".json"_s))));
        m_fetch->setCode(words::visible(agreementOn(recorder()).name));
    }

    QString apply() override
    {
        if (!isJumpHost(recorder().ssh))
            return tr("Enter something like %1").arg(m_login->placeholderText());
        m_change->draft().setValue(u"recorder"_s,
                                   QJsonObject{{u"ssh"_s, recorder().ssh}, {u"cluster"_s, recorder().cluster}});
        return {};
    }

    void test(const ClusterFile &file) override { testLogins(std::make_unique<LoginTest>(m_means, file)); }
    std::vector<Agreement> agreements(const ClusterFile &file) const override
    {
        return {agreementOn(*file.extras->recorder)};
    }

    QLineEdit *m_login = nullptr;
    QLineEdit *m_name = nullptr;
    CodeBlock *m_start = nullptr;
    CodeBlock *m_fetch = nullptr;
};

} // namespace

SetupForm *newHostsForm(const SetupForm::Parts &parts)
{
    return new HostsForm(parts);
}

SetupForm *newRecorderForm(const SetupForm::Parts &parts, const QString &name)
{
    return new RecorderForm(parts, name);
}

} // namespace rollcall
