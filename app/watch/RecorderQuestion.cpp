// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/RecorderQuestion.h"

#include "base/Clock.h"
#include "base/Utc.h"
#include "cluster/ExtraSettings.h"
#include "health/wording/Wording.h"
#include "history/transfer/HistoryExcerpt.h"
#include "net/Ssh.h"
#include "trust/HostAgreement.h"

#include <QLocale>

using namespace Qt::StringLiterals;

namespace rollcall {

RecorderQuestion::RecorderQuestion(const ClusterFile &file, qint64 now)
    : m_recorder(*file.extras->recorder),
      m_marks(HistoryExcerpt::marksOf(file)),
      m_span(now - 1000, now),
      m_askedAt(now)
{}

void RecorderQuestion::renew(std::pair<qint64, qint64> span, qint64 now)
{
    m_span = span;
    m_askedAt = now;
}

QByteArray RecorderQuestion::input(bool wantsAnswers) const
{
    const auto time = [](qint64 at) { return QDateTime::fromMSecsSinceEpoch(at, Utc).toString(Qt::ISODateWithMs); };
    // An installation without root is not on the path of a login without a terminal.
    return u"echo; PATH=\"$PATH:$HOME/.local/bin\" %1 </dev/null || exit\n"_s
        .arg((wantsAnswers ? answersCommand : recorderCommand)(m_recorder, time(m_span.first), time(m_span.second)))
        .toUtf8();
}

QString RecorderQuestion::faultOfMarks(const QStringList &marks) const
{
    if (std::ranges::find_first_of(m_marks, marks) != m_marks.end())
        return {};
    return tr("“%1” is another cluster there: no node has the same name and address.").arg(m_recorder.cluster);
}

QString RecorderQuestion::faultOf(const Result<HistoryExcerpt> &answer, qint64 now) const
{
    if (!answer)
        return answer.error().code == u"history.too_new"
                   ? tr("It uses a newer format. Upgrade Rollcall on this computer.")
                   : tr("Its answer cannot be read.");
    const HistoryExcerpt &excerpt = answer.value();
    if (QString fault = faultOfMarks(excerpt.marks); !fault.isEmpty())
        return fault;
    const qint64 skew = std::max(m_askedAt - excerpt.now, excerpt.now - now);
    if (Milliseconds(skew) > std::chrono::seconds(15))
        return tr("Its clock and this computer's differ by %L1 s. Correct the one that is wrong.").arg(skew / 1000);
    return {};
}

QString RecorderQuestion::stalenessOf(const HistoryExcerpt &excerpt) const
{
    if (excerpt.isCurrent())
        return {};
    return tr("When asked, the recorder %1 had not seen the cluster since %2. Is its service running?")
        .arg(m_recorder.ssh,
             QLocale().toString(QDateTime::fromMSecsSinceEpoch(excerpt.watchedUntil), QLocale::ShortFormat));
}

QString RecorderQuestion::faultOfOutput(const QByteArray &output, qint64 now) const
{
    const QByteArray line = output.mid(output.indexOf(HistoryExcerpt::Start)).split('\n').first();
    const Result<HistoryExcerpt> answer = HistoryExcerpt::parse(line, m_span.first, m_span.second);
    const QString fault = faultOf(answer, now);
    return fault.isEmpty() ? stalenessOf(answer.value()) : fault;
}

QString RecorderQuestion::faultOfEnd(const SshEnd &end, const QByteArray &output)
{
    constexpr int NotFound = 127;
    if (end.cause == SshEnd::Cause::NotStarted)
        return tr("ssh cannot be started on this computer.");
    if (end.cause == SshEnd::Cause::TimedOut)
        return tr("It did not answer in time.");
    if (end.cause == SshEnd::Cause::TooLarge)
        return tr("Its answer is too large.");
    const QByteArray &errors = end.errors;
    const SshFailure failure = readSshFailure(errors);
    if (end.status == NotFound)
        return tr("Rollcall is not installed there.");
    if (errors.contains("unknown option --") || errors.contains("rollcall: unknown command"))
        return tr("Its Rollcall is too old. Upgrade it, and restart its service.");
    if (failure.text.isEmpty() || end.cause == SshEnd::Cause::Displaced || output.contains(HistoryExcerpt::Start))
        return tr("The transfer was cut off, and will be tried again.");
    if (end.status == SshEnd::Failed)
        return tr("ssh failed: %1").arg(failure.text.mid(failure.text.startsWith(u"ssh: ") ? 5 : 0));
    return tr("It answered: %1").arg(Wording::plain(QString::fromUtf8(errors.trimmed().split('\n').last()), 300));
}

} // namespace rollcall
