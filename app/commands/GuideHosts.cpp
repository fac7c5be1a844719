// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// How `guide` reads the hosts before it plans, with the password of sudo where that is needed.
#include "commands/GuideCommand.h"

#include "host/SshAccess.h"
#include "platform/Streams.h"

#include <QSocketNotifier>

namespace rollcall {

using namespace Qt::StringLiterals;

void GuideCommand::readHosts()
{
    m_answers = m_pasted;
    m_fetch = std::make_unique<HostFetch>(m_watch->watch().hosts(), *m_watch->watch().state(), m_answers);
    connect(m_fetch.get(), &HostFetch::finished, this, &GuideCommand::takeHosts, Qt::QueuedConnection);
    m_fetch->start(*m_passwords);
}

void GuideCommand::takeHosts()
{
    askForPassword(m_fetch->needPassword(), &GuideCommand::readHosts,
                   m_wish.kind().isCleanUp()        ? &GuideCommand::readKept
                   : m_wish.kind().disablesPlugin() ? &GuideCommand::readPluginCalls
                                                    : &GuideCommand::finish);
}

bool GuideCommand::canAskForPassword() const
{
    return streams::isTerminal(streams::In) && !m_invocation.isJson && !m_invocation.isQuiet;
}

void GuideCommand::askForPassword(const QStringList &logins, void (GuideCommand::*readAgain)(),
                                  void (GuideCommand::*goOn)())
{
    QString question;
    for (const QString &login : logins)
        question += (m_passwords->remove(login) ? u"sudo did not accept the password for %1.\n"_s
                                                : u"To read the installation, sudo needs a password for %1.\n"_s)
                        .arg(Wording::plain(login, 200));
    if (logins.isEmpty() || m_isFinished || m_isPasswordDeclined || !canAskForPassword())
        return (this->*goOn)();
    m_hidden = std::make_unique<HiddenTyping>();
    question += u"Type the password, or Enter alone to plan without it. It is not shown, and not stored.\n"_s;
    m_terminal.errors.write(question);
    auto *input = new QSocketNotifier(streams::In, QSocketNotifier::Read, this);
    connect(input, &QSocketNotifier::activated, this, [this, input, logins, readAgain, goOn] {
        const std::optional<QByteArray> line = streams::readSome(streams::In, 4096); // a terminal gives whole lines
        if (!line)
            return;
        input->setEnabled(false);
        input->deleteLater();
        m_hidden.reset();
        const QString password = QString::fromUtf8(*line).section(u'\n', 0, 0);
        m_isPasswordDeclined = password.isEmpty() || m_isFinished;
        if (m_isPasswordDeclined)
            return (this->*goOn)();
        for (const QString &login : logins)
            m_passwords->insert(login, password);
        (this->*readAgain)();
    });
}

} // namespace rollcall
