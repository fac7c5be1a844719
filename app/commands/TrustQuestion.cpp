// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/TrustQuestion.h"

#include "base/ScriptLines.h"
#include "platform/Streams.h"
#include "trust/AgreementWording.h"

#include <QSocketNotifier>
#include <array>
#include <cerrno>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype LongestLine = 4096;

constexpr qsizetype LongestCommand = 2000;

bool runsCommands(const AgreementGroup &group)
{
    return group.things.front().kind == Agreement::Kind::Commands;
}

} // namespace

bool hasTerminal()
{
    return streams::isTerminal(streams::In) && streams::isTerminal(streams::Errors);
}

QString trustText(const std::vector<AgreementGroup> &groups)
{
    const AgreementWording wording;
    QString text;
    for (const AgreementGroup &group : groups) {
        if (runsCommands(group))
            continue;
        text += u"  "_s + wording.things(group) + u" to\n"_s;
        for (const QString &server : wording.servers(group))
            text += u"    "_s + server + u'\n';
    }
    return text;
}

QString commandsText(const std::vector<AgreementGroup> &groups)
{
    const AgreementWording wording;
    QString text;
    for (const AgreementGroup &group : groups) {
        if (!runsCommands(group))
            continue;
        text += u"  on\n"_s;
        for (const QString &server : wording.servers(group))
            text += u"    "_s + server + u'\n';
        text += u"  these commands\n"_s;
        QStringList lines; // two nodes of one machine have most of them in common
        for (const Agreement &thing : group.things)
            lines += thing.name.split(u'\n');
        lines.removeDuplicates();
        for (const QString &line : asReadableLines(lines.join(u'\n')).split(u'\n'))
            text += u"    "_s + Wording::plain(line, LongestCommand) + u'\n';
    }
    return text.isEmpty()
               ? text
               : QString(
                     text +
                     u"  ([sudo -n]: only where your user gets no output, and with a password only if you type it into "
                     u"a guide; "
                     "[automatic]: may run by itself, even while all is well; {data}: the server's folder of uploaded files)\n"_s);
}

std::unique_ptr<TrustQuestion> TrustQuestion::ask(const std::vector<Agreement> &awaited, Agreements &agreements,
                                                  const Invocation &invocation, Terminal terminal,
                                                  std::function<void(bool)> answered)
{
    if (awaited.empty() || invocation.isJson || !hasTerminal() || !streams::isInForeground())
        return nullptr;
    return std::unique_ptr<TrustQuestion>(new TrustQuestion(awaited, agreements, terminal, std::move(answered)));
}

TrustQuestion::TrustQuestion(std::vector<Agreement> awaited, Agreements &agreements, Terminal terminal,
                             std::function<void(bool)> answered)
    : m_awaited(std::move(awaited)), m_agreements(agreements), m_terminal(terminal), m_answered(std::move(answered))
{
    if (!m_agreements.trouble().isEmpty())
        complain(m_terminal.errors, m_agreements.trouble());
    const std::vector<AgreementGroup> groups = m_agreements.grouped(m_awaited);
    const QString runs = commandsText(groups);
    if (!runs.isEmpty())
        m_terminal.errors.write(u"This cluster file lets rollcall read over ssh\n"_s + runs);
    if (const QString sends = trustText(groups); !sends.isEmpty())
        m_terminal.errors.write((runs.isEmpty() ? u"This cluster file sends\n"_s : u"It also sends\n"_s) + sends +
                                u"Whoever runs these servers can then use it. "_s);
    m_terminal.errors.write(u"Agree? [y/N] "_s);
    m_notifier = new QSocketNotifier(streams::In, QSocketNotifier::Read, this);
    connect(m_notifier, &QSocketNotifier::activated, this, &TrustQuestion::read);
}

void TrustQuestion::read()
{
    const std::optional<QByteArray> bytes = streams::readSome(streams::In, 256);
    if (!bytes)
        return;
    m_line.append(*bytes);
    if (!bytes->isEmpty() && !m_line.contains('\n') && m_line.size() < LongestLine)
        return;
    m_notifier->setEnabled(false); // read only one answer, whatever else was typed
    const QByteArray answer = m_line.left(m_line.indexOf('\n')).trimmed().toLower();
    const bool isAgreed = answer == "y" || answer == "yes";
    if (isAgreed) {
        const Result<void> kept = m_agreements.agree(m_awaited);
        m_isStored = kept.ok();
        if (!kept)
            complain(m_terminal.errors, u"agreed for this run alone: "_s + kept.error().message);
    }
    const auto answered = std::exchange(m_answered, nullptr);
    answered(isAgreed); // must come last, because the owner may delete this object
}

} // namespace rollcall
