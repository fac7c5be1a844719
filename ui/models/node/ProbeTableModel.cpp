// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/node/ProbeTableModel.h"

#include "ui/models/Words.h"

#include <QJsonArray>
#include <QLocale>

namespace rollcall {

ProbeTableModel::ProbeTableModel(QObject *parent)
    : TextTable({tr("Probe"), tr("Endpoint"), tr("Outcome"), tr("Status"), tr("Latency"), tr("Phases (ms)"), tr("Age")},
                {Status, Latency, LastAnswer}, parent)
{}

QString ProbeTableModel::phases(const HttpTimings &timings)
{
    // All times count from the start. A phase that did not happen is zero and is skipped.
    std::chrono::microseconds from{0};
    QStringList parts;
    const auto add = [&from, &parts](const QString &name, std::chrono::microseconds until) {
        if (until <= from)
            return;
        parts << name + u' ' + QLocale().toString(static_cast<double>((until - from).count()) / 1000, 'f', 1);
        from = until;
    };
    add(tr("name"), timings.nameLookup);
    add(tr("connect"), timings.connect);
    add(tr("TLS"), timings.tls);
    add(tr("first byte"), timings.firstByte);
    add(tr("body"), timings.total);
    return parts.join(QStringLiteral(", "));
}

int ProbeTableModel::evidenceOf(const Finding &finding, const TargetState &target) const
{
    const TargetFacts &facts = target.facts;
    const QString code = codeName(finding.code);
    QStringList probes{finding.evidence->answer.probes->value(0)};
    const auto consider = [&](const auto &fact, std::initializer_list<QStringView> topics) {
        if (fact && std::ranges::any_of(topics, [&code](QStringView topic) { return code.contains(topic); }))
            probes << fact->probe;
    };
    for (const auto &[probe, known] : facts.expectations) {
        if (known.value.name == *finding.evidence->subject.probe)
            probes << probe;
    }
    for (const auto &[probe, known] : facts.components) {
        if (std::ranges::count(known.value.components, *finding.evidence->subject.component, &Component::name) > 0)
            probes << probe;
    }
    if (finding.code == Code::ProxyOriginRefused)
        probes << QStringLiteral("websocket.origin");
    consider(facts.deepHealth, {u"component.", u"node.unhealthy"});
    consider(facts.identity, {u"version", u"config.client"});
    consider(facts.membership, {u"cluster", u"config.", u"node.unasked", u"node.unexpected"});
    consider(facts.gossip, {u"gossip.", u"cluster"});
    consider(facts.metrics, {u"goroutines", u"errors."});
    consider(facts.plugins, {u"plugin."});
    consider(facts.schema, {u"schema."});
    consider(facts.clock, {u"clock."});
    consider(facts.websocket, {u"websocket"});
    consider(facts.delivery, {u"delivery."});
    for (const QString &probe : std::as_const(probes)) {
        if (const int found = rowOf(probe); found >= 0)
            return found;
    }
    for (int i = 0; i < rowCount(); ++i) {
        if (row(i).severity >= 0)
            return i;
    }
    return 0;
}

void ProbeTableModel::setTarget(const TargetState &target, const std::vector<ShownAnswer> &answers, TimePoint now)
{
    std::vector<Row> rows;
    for (const auto &[id, spec] : target.facts.specs) {
        Row row;
        row.key = id;
        const auto outcome = target.facts.outcomes.find(id);
        const bool hasRun = outcome != target.facts.outcomes.end();
        QString status, latency, timings, age;
        if (hasRun) {
            const Outcome &last = outcome->second;
            status = last.status > 0 ? QString::number(last.status) : QString();
            latency = words::latency(last.latency);
            age = words::age(std::chrono::duration_cast<Milliseconds>(now - last.at));
            row.toolTip = Wording::plain(last.detail, 400);
            for (const ShownAnswer &answer : answers) {
                if (answer.probe->id == id && answer.http())
                    timings = phases(answer.http()->timings);
            }
            switch (last.kind) {
            case Outcome::Kind::Answered:
            case Outcome::Kind::Absent:
                break;
            case Outcome::Kind::Failed:
                row.severity = static_cast<int>(spec->isPrimary ? Severity::Critical : Severity::Warning);
                break;
            case Outcome::Kind::Malformed:
            case Outcome::Kind::Unexpected:
            case Outcome::Kind::TooLarge:
            case Outcome::Kind::RateLimited:
            case Outcome::Kind::Rejected:
            case Outcome::Kind::Forbidden:
                row.severity = static_cast<int>(Severity::Warning);
                break;
            case Outcome::Kind::NotAllowed:
                row.severity = static_cast<int>(Severity::Unknown);
                break;
            }
        }
        row.isDim = !hasRun || outcome->second.kind == Outcome::Kind::Absent;
        QString word = hasRun ? words::outcome(outcome->second) : QString();
        if (!hasRun)
            word = spec->interval.count() > 0 ? tr("Not asked yet") : tr("On demand");
        row.cells = {id, Wording::plain(spec->endpoint), word, status, latency, timings, age};
        rows.push_back(std::move(row));
    }
    // The primary probe comes first; the others remain sorted by id.
    std::stable_sort(rows.begin(), rows.end(), [&target](const Row &a, const Row &b) {
        return target.facts.specs.at(a.key)->isPrimary > target.facts.specs.at(b.key)->isPrimary;
    });
    setRows(std::move(rows));
}

} // namespace rollcall
