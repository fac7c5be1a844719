// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/OtherProcedure.h"

#include "base/ShellQuoting.h"
#include "guide/rollout/Journal.h"
#include "guide/rollout/OngoingWork.h"
#include "guide/rollout/RolloutState.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

std::optional<OtherProcedure> OtherProcedure::find(const ClusterFile &file, const QString &workFolder,
                                                   const QDateTime &utc, const QString &ownJournal)
{
    std::optional<OtherProcedure> interrupted;
    for (const OngoingWork::Author &author : OngoingWork::authors(file, workFolder)) {
        const bool isOwn = !ownJournal.isEmpty() && QFileInfo(author.journal) == QFileInfo(ownJournal);
        if (isOwn || !author.isInForce(file, utc))
            continue;
        const Result<std::vector<QJsonObject>> entries = Journal::read(author.journal);
        const Result<RolloutState> state = entries ? rolloutFrom(entries.value()) : entries.error();
        if (author.isRunning)
            return OtherProcedure{author.journal, state ? state.value().plan->title : GuideText(), true};
        if (!state || state.value().isOver() || interrupted)
            continue;
        const ProcedurePlan &plan = *state.value().plan;
        const std::size_t step = std::min(state.value().step, plan.steps.size() - 1);
        interrupted = {
            author.journal, plan.title, false, plan.request,
            u"step %1 of %2: %3"_s.arg(step + 1).arg(plan.steps.size()).arg(plan.steps[step].title.english())};
    }
    return interrupted;
}

QString OtherProcedure::explanation(const QString &clusterFile, const Wording::Language &language) const
{
    const auto said = [&](const char *text) {
        return GuideText{.text = QString::fromUtf8(text), .values = {{u"title"_s, title.in(language)}}}.in(language);
    };
    const auto command = [&](const QString &word) {
        return Wording::plain(u" rollcall guide %1 %2 %3"_s.arg(shellWord(clusterFile), word, shellWord(journal)),
                              2000);
    };
    if (title.isEmpty())
        return said(QT_TRANSLATE_NOOP("Wording", "Another procedure is running on this cluster. Finish or abort it in "
                                                 "its window or terminal first."));
    return QStringList{
        said(isRunning
                 ? QT_TRANSLATE_NOOP("Wording", "“{title}” is already running on this cluster. Finish or abort it "
                                                "in its window or terminal, or close that first.")
                 : QT_TRANSLATE_NOOP("Wording", "“{title}” was interrupted and has left this cluster half "
                                                "changed. Finish or abort it first.")),
        said(QT_TRANSLATE_NOOP("Wording", "To resume it:")) + command(u"--resume"_s),
        said(QT_TRANSLATE_NOOP("Wording", "To abort it:")) + command(u"abort"_s)}
        .join(u'\n');
}

} // namespace rollcall
