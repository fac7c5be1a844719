// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/gossip/MembersModel.h"

#include "document/MarkdownWriter.h"
#include "ui/models/Words.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Absent for a member in good standing.
std::optional<Severity> severityOfStanding(MemberStanding::Kind kind)
{
    switch (kind) {
    case MemberStanding::Kind::Member:
        return std::nullopt;
    case MemberStanding::Kind::Unknown:
        return Severity::Unknown;
    case MemberStanding::Kind::Planned:
        return Severity::Info;
    case MemberStanding::Kind::Disputed:
    case MemberStanding::Kind::Suspected:
        return Severity::Warning;
    case MemberStanding::Kind::Lost:
    case MemberStanding::Kind::Down:
        break;
    }
    return Severity::Critical;
}

QString gossipAddressOf(const TargetState &node)
{
    // A node that nobody lists is still known by the address at which its own list was read.
    const bool isAsked = node.held && node.settings.gossip;
    const QString address =
        Wording::plain(node.gossipAddress.value_or(isAsked ? node.settings.url.host() : QString()), 64);
    const int port = node.gossipPort == 0 && isAsked ? node.settings.gossip->port : node.gossipPort;
    return port == 0 ? address
                     : (address.contains(u':') ? u"[%1]:%2"_s : u"%1:%2"_s).arg(address, QString::number(port));
}

} // namespace

MembersModel::MembersModel(QObject *parent)
    : TextTable({tr("Node"), tr("Gossip address"), tr("The others say"), tr("Version"), tr("Configuration"),
                 tr("Last change")},
                {}, parent)
{}

void MembersModel::setMembers(const ClusterState &state, const std::vector<TargetId> &nodes,
                              const std::vector<MembershipChange> &changes)
{
    const MemberStandings standings = standingsOf(state);
    const bool isGrey = state.isPaused || state.isOffline;
    std::vector<Row> rows;
    for (const TargetId id : nodes) {
        const TargetState &node = state.target(id);
        const QString &name = node.settings.name;
        const MemberStanding &standing = standings.at(name);
        const bool isDown = standing.kind == MemberStanding::Kind::Unknown && node.state == State::Critical &&
                            node.facts.reachability.kind == Reachability::Kind::Down;
        const std::optional<Severity> severity = isGrey   ? Severity::Unknown
                                                 : isDown ? Severity::Critical
                                                          : severityOfStanding(standing.kind);
        Row row{.key = name,
                .cells = {Wording::plain(name, 64), gossipAddressOf(node),
                          nodes.size() == 1 ? tr("No other node")
                                            : words::capital(standingText(standing, words::wording())),
                          Wording::plain(node.version.value_or(QString()), 40),
                          Wording::plain(node.configHash.value_or(QString()).left(6)),
                          lastChange(name, changes, state.utc.toLocalTime().date())},
                .toolTip = {},
                .severity = severity ? int(*severity) : -1,
                .isDim = isGrey,
                .isOk = !severity};
        std::ranges::replace(row.cells, QString(), u"–"_s);
        rows.push_back(std::move(row));
    }
    if (rows.size() > FewNodes)
        std::ranges::stable_sort(rows, std::greater(), &Row::severity);
    setRows(std::move(rows));
}

QString MembersModel::lastChange(const QString &node, const std::vector<MembershipChange> &changes, const QDate &today)
{
    const auto last =
        std::ranges::find_if(changes, [&node](const MembershipChange &each) { return each.nodes.contains(node); });
    if (last == changes.end())
        return tr("None seen");
    const QString time = timeText(*last, today);
    switch (last->standing.kind) {
    case MemberStanding::Kind::Member:
        return tr("Rejoined %1").arg(time);
    case MemberStanding::Kind::Planned:
        return tr("Left %1").arg(time);
    case MemberStanding::Kind::Lost:
        return tr("Lost %1").arg(time);
    case MemberStanding::Kind::Down: // its peers may still see it
        return tr("Stopped answering %1").arg(time);
    case MemberStanding::Kind::Unknown:
    case MemberStanding::Kind::Disputed:
    case MemberStanding::Kind::Suspected:
        break;
    }
    return tr("In doubt %1").arg(time);
}

QString MembersModel::timeText(qint64 at, const QDate &today)
{
    return words::moment(QDateTime::fromMSecsSinceEpoch(at), today).chopped(3);
}

QString MembersModel::timeText(const MembershipChange &change, const QDate &today)
{
    return change.isExact ? timeText(change.at, today) : tr("%1 or earlier").arg(timeText(change.at, today));
}

QString MembersModel::toMarkdown() const
{
    QStringList head;
    for (int column = 0; column < columnCount(); ++column)
        head << headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
    std::vector<ReportWriter::Row> rows(static_cast<std::size_t>(rowCount()));
    for (int i = 0; i < rowCount(); ++i) {
        for (const QString &cell : row(i).cells)
            rows[std::size_t(i)].push_back({cell});
    }
    MarkdownWriter writer;
    writer.table(head, rows);
    return writer.finished();
}

} // namespace rollcall
