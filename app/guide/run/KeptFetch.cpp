// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/run/KeptFetch.h"

#include "base/ScriptLines.h"
#include "guide/rollout/Journal.h"
#include "guide/rollout/JournalFolder.h"
#include "guide/rollout/OngoingWork.h"
#include "guide/rollout/RolloutState.h"

#include <QDir>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

std::vector<KeptFetch::Request> KeptFetch::requestsFor(const CleanUp &cleanUp, const ClusterFile &file)
{
    std::vector<Request> requests;
    for (const StepOffer::Command &each : wholeOfferOf(cleanUp.listing, file).commands) {
        // sudo must fail rather than wait for a password.
        const QString script = u"sudo -n "_s + each.remote.shell.section(u' ', 1);
        requests.push_back({{.node = each.host, .login = each.remote.login, .jumpHost = each.remote.jumpHost},
                            {.name = u"kept"_s,
                             .purpose = u"what procedures have kept"_s,
                             .shell = script + u'\n',
                             .shown = asAgreedLine(script),
                             .timeout = std::chrono::minutes(30)}});
    }
    return requests;
}

KeptFetch::KeptFetch(HostAccess &access, const std::vector<Request> &requests, KeptList &list,
                     const SudoPasswords &passwords)
{
    for (const Request &request : requests)
        ask(access, request, list, passwords.value(request.machine.login));
    QTimer::singleShot(0, this, &KeptFetch::countDown);
}

void KeptFetch::ask(HostAccess &access, const Request &request, KeptList &list, const QString &password)
{
    std::unique_ptr<HostCollection> collection = access.collectFilled(request.machine, {request.command});
    if (!collection)
        return;
    const auto output = std::make_shared<QByteArray>();
    connect(collection.get(), &HostCollection::output, this,
            [output](const HostCommand &, const QByteArray &chunk) { *output += chunk; });
    connect(collection.get(), &HostCollection::ended, this,
            [this, output, &list, host = request.machine.node,
             login = request.machine.login](const HostCommand &, const HostOutcome &outcome) {
                if (!list.add(QString::fromUtf8(*output), host).isEmpty())
                    return;
                if (asksForPassword(outcome.reason) && !m_needPassword.contains(login))
                    m_needPassword << login;
                // `rollcall trust` cannot know this script, since its values come from the host.
                const QString why = QString(outcome.reason).remove(u"; see rollcall trust"_s);
                m_problems << Wording::plain(host, 64) + u": "_s + (why.isEmpty() ? u"its list cannot be read"_s : why);
            });
    connect(collection.get(), &HostCollection::finished, this, &KeptFetch::countDown);
    collection->usePassword(password);
    ++m_open;
    m_collections.emplace_back(std::move(collection))->start();
}

void KeptFetch::countDown()
{
    if (--m_open == 0)
        Q_EMIT finished();
}

std::vector<ProcedureRequest> unfinishedRequests(const ClusterFile &file)
{
    QStringList paths;
    for (const QFileInfo &each : QDir(journals::usualFolder()).entryInfoList({u'*' + journals::Ending}, QDir::Files))
        paths << each.filePath();
    for (const OngoingWork::Author &author : OngoingWork::authors(file))
        paths << author.journal;
    std::vector<ProcedureRequest> requests;
    for (const QString &path : std::as_const(paths)) {
        const Result<std::vector<QJsonObject>> entries = Journal::read(path);
        const Result<RolloutState> state = entries ? rolloutFrom(entries.value()) : entries.error();
        if (state && !state.value().isOver() && state.value().plan->cluster == file.name)
            requests.emplace_back(state.value().plan->request).values.insert(CleanUp::JournalKey, path);
    }
    return requests;
}

} // namespace rollcall
