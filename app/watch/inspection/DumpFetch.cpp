// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/DumpFetch.h"
#include "products/CollectBuilder.h"
#include "redaction/Redaction.h"

using namespace Qt::StringLiterals;

namespace rollcall {

DumpFetch::DumpFetch(std::unique_ptr<BundleSource> source, const QStringList &nodes, bool isFull, Milliseconds timeout,
                     std::function<void()> done)
    : m_source(std::move(source)), m_redaction(m_source->redaction()), m_done(std::move(done))
{
    for (const QString &node : nodes)
        readings[node] = {};
    const QLatin1StringView wanted(isFull ? collection::FullDump.name : collection::LaterDump.name);
    const std::vector<CollectOffer> &offers = m_source->offers();
    const ClusterStatePtr state = m_source->state();
    for (std::size_t i = 0; i < offers.size(); ++i) {
        const QString node = offers[i].name == wanted ? state->file->targetName(offers[i].target) : QString();
        if (!readings.contains(node))
            continue;
        const auto reader = std::make_shared<DumpReader>();
        BundleSource::Wish wish;
        wish.offer = i;
        wish.timeout = timeout;
        wish.sink = [reader](std::size_t, QByteArrayView piece) {
            reader->take(piece);
            return true;
        };
        wish.finished = [this, reader, node](std::size_t, HttpResult &&result) {
            take(node, reader->finish(), result);
        };
        ++m_open;
        m_exchanges.push_back(m_source->ask(std::move(wish)));
    }
}

Job DumpFetch::start(std::unique_ptr<BundleSource> source, const QStringList &nodes,
                     std::function<void(std::map<QString, StackDump> &&)> done)
{
    Job job = Job::start(nullptr);
    const auto fetch = std::make_shared<std::optional<DumpFetch>>();
    const auto reply = job.replyTo<bool>([fetch, nodes, done = std::move(done)](bool &&) {
        std::map<QString, StackDump> dumps;
        for (const QString &node : nodes)
            dumps[node] = *fetch ? std::move((*fetch)->readings[node].dump) : StackDump();
        done(std::move(dumps));
    });
    if (source && source->isReady()) {
        const Milliseconds timeout = source->state()->file->timeout;
        fetch->emplace(std::move(source), nodes, false, timeout, [reply] { reply.send(true); });
    }
    if (!*fetch || (*fetch)->isDone())
        reply.send(true);
    return job;
}

void DumpFetch::take(const QString &node, StackDump dump, const HttpResult &result)
{
    dump.isPartial = dump.isPartial || !result.answered();
    cleanTexts(dump, [this](const QString &text) { return m_redaction->text(text); });
    if (dump.groups.empty())
        readings[node].failure = result.answered()                           ? u"HTTP %1"_s.arg(result.status)
                                 : result.failure == NetFailure::ProxyFailed ? u"the ssh tunnel or the proxy failed"_s
                                                                             : failureName(result.failure);
    readings[node].dump = std::move(dump);
    if (--m_open == 0)
        std::exchange(m_done, {})();
}

} // namespace rollcall
