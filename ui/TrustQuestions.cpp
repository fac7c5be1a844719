// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/TrustQuestions.h"

#include "trust/AgreementWording.h"
#include "ui/models/Words.h"

#include <QCryptographicHash>
#include <QFileInfo>
#include <QJsonDocument>
#include <QWidget>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto DeclinedKey = "trust/declined"_L1;
constexpr qsizetype MostDeclined = 100;
constexpr std::size_t MostGroups = 30;

/// Identifies a list of agreements by a short digest that reveals none of it.
QString markOf(const std::vector<Agreement> &agreements)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const Agreement &agreement : agreements) {
        hash.addData(agreement.name.toUtf8());
        hash.addData(QJsonDocument(toJson(agreement.to)).toJson(QJsonDocument::Compact));
    }
    return QString::fromLatin1(hash.result().toHex().left(32));
}

} // namespace

TrustQuestions::TrustQuestions(OpenClusters &clusters, Prompts &prompts, QSettings &settings, QWidget &window)
    : QObject(&window), m_clusters(clusters), m_prompts(prompts), m_settings(settings), m_window(window)
{
    connect(&clusters, &OpenClusters::opened, this, &TrustQuestions::look);
    connect(&clusters, &OpenClusters::changed, this, &TrustQuestions::look);
}

void TrustQuestions::look(ClusterKey cluster)
{
    const ClusterStatePtr state = m_clusters.state(cluster);
    const auto asked = m_asked.find(cluster);
    const bool isAsked = asked != m_asked.end() && asked->second == state->file;
    if (isAsked || !m_clusters.awaitsAgreement(cluster))
        return;
    if (std::find(m_waiting.begin(), m_waiting.end(), cluster) == m_waiting.end())
        m_waiting.push_back(cluster);
    // Queued, because this may run while the cluster is still being opened.
    QMetaObject::invokeMethod(this, &TrustQuestions::askNext, Qt::QueuedConnection);
}

void TrustQuestions::askNext()
{
    while (!m_isAsking && !m_waiting.empty() && m_window.isVisible()) {
        const ClusterKey cluster = m_waiting.front();
        m_waiting.pop_front();
        if (!m_clusters.contains(cluster))
            continue;
        m_asked[cluster] = m_clusters.state(cluster)->file;
        const AgreementRequest request = m_clusters.awaited(cluster);
        if (!request.agreements.empty() && !isDeclined(markOf(request.agreements)))
            show(cluster, request);
    }
}

void TrustQuestions::ask(ClusterKey cluster)
{
    if (m_isAsking || !m_clusters.contains(cluster))
        return;
    const AgreementRequest request = m_clusters.awaited(cluster);
    if (!request.agreements.empty())
        show(cluster, request);
}

void TrustQuestions::show(ClusterKey cluster, const AgreementRequest &request)
{
    const QString path = m_clusters.path(cluster);
    const QString name = Wording::plain(m_clusters.state(cluster)->file->name, 60);
    Prompts::Confirmation question;
    question.title = tr("May “%1” send this?").arg(name);
    question.text = tr("The cluster file %1 wants to send what is listed here. Whoever runs these servers can then use "
                       "it. Agree only if you know the file and the servers. If you decline, the cluster is still "
                       "watched, but some information stays unknown.")
                        .arg(Wording::plain(QFileInfo(path).fileName(), 100));
    if (request.isAskedAgain)
        question.text += u"\n\n"_s + tr("Your earlier consent cannot be read any more, so you are asked again.");
    const AgreementWording wording(words::wording());
    std::vector<Agreement> shown;
    for (std::size_t i = 0; i < std::min(request.groups.size(), MostGroups); ++i) {
        const AgreementGroup &group = request.groups[i];
        if (const Agreement &first = group.things.front(); first.kind == Agreement::Kind::Commands)
            question.sections.push_back({tr("A read-only command over ssh, to fetch the recorder's history"),
                                         wording.servers(group) << Wording::plain(first.name, 1000)});
        else
            question.sections.push_back({words::capital(wording.things(group)), wording.servers(group)});
        for (const Agreement &thing : group.things) {
            for (const WantedDestination &wanted : group.to)
                shown.push_back({thing.kind, thing.name, wanted.to});
        }
    }
    if (request.groups.size() > MostGroups)
        question.sections.push_back(
            {tr("%n more question(s) will follow.", nullptr, static_cast<int>(request.groups.size() - MostGroups)),
             {}});
    question.confirm = tr("&Agree");
    question.refuse = tr("&Not Now");
    question.help = QStringLiteral("secrets");
    question.refused = [this, mark = markOf(request.agreements)] {
        decline(mark);
        m_isAsking = false;
        askNext();
    };
    m_isAsking = true;
    m_prompts.confirm(&m_window, question, [this, cluster, shown] {
        const Result<void> kept = m_clusters.agree(shown);
        m_isAsking = false;
        m_asked.erase(cluster); // there may be more to ask
        if (!kept)
            m_prompts.showError(&m_window, tr("This holds until Rollcall ends"),
                                tr("Your consent could not be saved, so you will be asked again."),
                                kept.error().message);
        askNext();
    });
}

bool TrustQuestions::isDeclined(const QString &mark) const
{
    return m_settings.value(DeclinedKey).toStringList().contains(mark);
}

void TrustQuestions::decline(const QString &mark)
{
    QStringList marks = m_settings.value(DeclinedKey).toStringList();
    marks.removeAll(mark);
    marks.prepend(mark);
    m_settings.setValue(DeclinedKey, QStringList(marks.mid(0, MostDeclined)));
}

} // namespace rollcall
