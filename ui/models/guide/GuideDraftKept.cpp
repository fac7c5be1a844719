// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The draft of a clean-up: its list, and what is chosen from it.
#include "guide/run/KeptFetch.h"
#include "platform/BackgroundTask.h"
#include "ui/models/guide/GuideDraft.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

void GuideDraft::forgetKept()
{
    m_keptFetch.reset();
    m_request.kept.reset();
    m_request.choices.values.remove(CleanUp::ChosenKey);
    findUnfinished();
    revise();
}

void GuideDraft::findUnfinished()
{
    using Requests = std::vector<ProcedureRequest>;
    runInBackground<Requests>(
        this, [file = m_state->file] { return unfinishedRequests(*file); },
        [this, cluster = m_cluster](Requests &&found) {
            if (cluster != m_cluster)
                return;
            m_request.unfinished = std::move(found);
            revise();
        });
}

void GuideDraft::readKept(HostAccess &hosts)
{
    if (!m_prepared || !m_prepared->cleanUp)
        return;
    findUnfinished();
    const auto list = std::make_shared<KeptList>(m_request.kept ? *m_request.kept : KeptList());
    m_keptFetch = std::make_unique<KeptFetch>(hosts, KeptFetch::requestsFor(*m_prepared->cleanUp, *m_state->file),
                                              *list, m_passwords);
    connect(m_keptFetch.get(), &KeptFetch::finished, this, [this, list] {
        forgetWrongPasswords();
        m_request.kept = list;
        revise();
        choose({}, false);
    });
    Q_EMIT changed();
}

bool GuideDraft::isReadingKept() const
{
    return m_isFetching || (m_keptFetch && !m_keptFetch->isFinished());
}

QStringList GuideDraft::keptProblems() const
{
    return m_keptFetch ? m_keptFetch->problems() : QStringList();
}

QString GuideDraft::addKept(const QString &host, const QString &text)
{
    const auto list = std::make_shared<KeptList>(m_request.kept ? *m_request.kept : KeptList());
    if (list->add(text, host).isEmpty())
        return tr("This is not the whole output of that host's script.");
    m_request.kept = list;
    revise();
    return tr("Added this host to the list.");
}

void GuideDraft::choose(const QString &name, bool isChosen)
{
    if (!m_prepared || !m_prepared->cleanUp)
        return;
    const QStringList before = request().values.value(CleanUp::ChosenKey).split(u' ');
    QStringList names; // without those that are gone
    for (const CleanUp::Item &item : m_prepared->cleanUp->items) {
        if (item.name == name ? isChosen : before.contains(item.name))
            names << item.name;
    }
    setValue(CleanUp::ChosenKey, names.join(u' '));
}

QString GuideDraft::whyNoCleanUp() const
{
    const CleanUp &list = *m_prepared->cleanUp;
    if (decision() == Plan::Decision::Refuse)
        return m_prepared->steps->error().message;
    if (isReadingKept())
        return tr("Measuring what procedures have kept…");
    if (!list.isRead())
        return tr("Rollcall has not read what is kept on the hosts.");
    return std::ranges::any_of(list.items, &QString::isEmpty, &CleanUp::Item::need) ? tr("Tick what is to be deleted.")
                                                                                    : tr("There is nothing to delete.");
}

} // namespace rollcall
