// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/Visit.h"

namespace rollcall {

Visit::Visit(Clock &clock, Milliseconds timeout, std::function<void()> over)
    : m_clock(clock), m_timeout(timeout), m_over(std::move(over)), m_timer(clock.makeTimer([this] { goOn(); }))
{
    expect(0);
}

void Visit::listen(HostCollection &collection, QObject *context, Answered answered)
{
    const auto output = std::make_shared<QByteArray>();
    connect(&collection, &HostCollection::output, context,
            [output](const HostCommand &, const QByteArray &chunk) { output->append(chunk); });
    connect(&collection, &HostCollection::ended, context,
            [output, answered = std::move(answered)](const HostCommand &command, const HostOutcome &outcome) {
                answered(command, outcome, std::exchange(*output, {}));
            });
}

void Visit::run(std::unique_ptr<HostCollection> collection, Answered answered)
{
    HostCollection &own = *m_collections.emplace_back(std::move(collection));
    listen(own, this, std::move(answered));
    connect(&own, &HostCollection::finished, this, [this] { expect(-1); });
    expect(1);
    own.start();
}

void Visit::ask(BundleSource::Wish wish)
{
    wish.finished = [this, finished = std::move(wish.finished)](std::size_t way, HttpResult &&result) {
        finished(way, std::move(result));
        expect(-1);
    };
    expect(1);
    m_exchanges.push_back(source->ask(std::move(wish)));
}

void Visit::hold()
{
    m_isHeld = true;
    if (m_open == 0)
        m_timer->stop();
}

void Visit::release()
{
    if (std::exchange(m_isHeld, false))
        expect(0);
}

void Visit::expect(int more)
{
    m_open += more;
    if (more > 0)
        m_timer->startAt(m_clock.now() + m_timeout);
    else if (m_open == 0 && !m_isHeld)
        m_timer->startAt(m_clock.now());
}

void Visit::goOn()
{
    m_isLate = std::exchange(m_open, 0) > 0;
    m_isHeld = false;
    m_exchanges.clear();
    m_collections.clear();
    if (!m_next)
        return std::exchange(m_over, {})();
    expect(0);
    std::exchange(m_next, {})();
}

} // namespace rollcall
