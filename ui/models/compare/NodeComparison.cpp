// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/compare/NodeComparison.h"
#include "cluster/ProductProfile.h"
#include "ui/models/Words.h"
#include <algorithm>
#include <map>
#include <set>

namespace rollcall {

namespace {

/// The index of the known value that more nodes have than any other.
std::optional<std::size_t> usualValue(const NodeValues::Line &line)
{
    std::vector<int> counts(line.values.size());
    for (const std::size_t value : line.valueOf)
        counts[value] += line.values[value].isKnown ? 1 : 0;
    const auto most = std::ranges::max_element(counts);
    return std::ranges::count(counts, *most) == 1 ? std::optional(std::size_t(most - counts.begin())) : std::nullopt;
}

} // namespace

NodeComparison::NodeComparison(const ClusterState &state, const QString &product, const ClusterInventory *files)
    : m_values(NodeValues::of(state, product, files)), m_today(state.utc.toLocalTime().date())
{
    groupNodes();
}

void NodeComparison::groupNodes()
{
    constexpr std::size_t MostApart = 5;
    constexpr std::size_t MostColumns = 12;
    std::map<std::vector<std::size_t>, std::size_t> places;
    for (std::size_t node = 0; node < m_values.nodes.size(); ++node) {
        std::vector<std::size_t> values{m_values.nodes.size() <= MostApart ? node : 0};
        for (const NodeValues::Line &line : m_values.lines) {
            const std::size_t value = line.valueOf[node];
            values.push_back(line.differs ? value : std::size_t(line.values[value].isKnown));
        }
        const auto [place, isNew] = places.emplace(std::move(values), m_groups.size());
        (isNew ? m_groups.emplace_back() : m_groups[place->second]).push_back(node);
    }
    std::ranges::stable_sort(m_groups, [](const Group &a, const Group &b) { return a.size() > b.size(); });
    // The last column takes all the rest, and lists their values.
    for (std::size_t i = MostColumns; i < m_groups.size(); ++i)
        std::ranges::copy(m_groups[i], std::back_inserter(m_groups[MostColumns - 1]));
    m_groups.resize(std::min(m_groups.size(), MostColumns));
}

TextGrid::Column NodeComparison::columnOf(const Group &group) const
{
    QStringList names;
    for (const std::size_t node : group)
        names << m_values.nodes[node]->settings.name;
    const TextGrid::Cell list = CompareWords::list(names);
    return {list.text, 1, group.size() == 1 ? m_values.nodes[group.front()]->id.value : -1, list.details};
}

TextGrid::Row NodeComparison::rowOf(const NodeValues::Line &line) const
{
    using Look = TextGrid::Cell::Look;
    const bool isCode = line.place != NodeValues::Line::Place::Software;
    TextGrid::Row row{line.name, {{line.name, Look::Plain, isCode}}};
    if (line.differs)
        row.severity = line.finding ? line.finding->severity : Severity::Warning;
    const std::optional<std::size_t> usual = usualValue(line);
    for (const Group &group : m_groups) {
        std::set<std::size_t> indexes;
        for (const std::size_t node : group)
            indexes.insert(line.valueOf[node]);
        QStringList texts;
        Look look = Look::Muted;
        for (const std::size_t index : indexes) {
            const NodeValues::Value &value = line.values[index];
            const bool isOdd = line.differs && value.isKnown && index != usual;
            const bool looksAlike = isOdd && std::ranges::count(line.values, value.text, &NodeValues::Value::text) > 1;
            texts << (looksAlike ? tr("%1, different").arg(value.text) : value.text);
            if (value.isKnown && look != Look::Odd)
                look = isOdd ? Look::Odd : Look::Plain;
        }
        TextGrid::Cell &cell =
            row.cells.emplace_back(texts.size() == 1 ? TextGrid::Cell{texts.front()} : CompareWords::list(texts));
        cell.look = look;
        cell.isCode = isCode && look != Look::Muted;
    }
    row.cells.push_back(resultOf(line));
    return row;
}

TextGrid::Cell NodeComparison::resultOf(const NodeValues::Line &line) const
{
    using Look = TextGrid::Cell::Look;
    if (line.finding && line.finding->since.isValid())
        return {tr("mismatch since %1").arg(words::moment(line.finding->since, m_today)), Look::Muted};
    if (line.isSame)
        return m_values.nodes.size() > 1 ? TextGrid::Cell{tr("same"), Look::Tick} : TextGrid::Cell{};
    const bool isVaried = line.differs || std::ranges::count(line.values, true, &NodeValues::Value::isKnown) > 1;
    return {isVaried ? tr("differs") : tr("not fully compared"), Look::Muted};
}

CompareSheet NodeComparison::of(const ClusterState &state, const QString &product, const ClusterInventory *files)
{
    using Place = NodeValues::Line::Place;
    NodeComparison comparison(state, product, files);
    NodeValues &values = comparison.m_values;
    if (values.lines.empty())
        return {.emptyTitle = tr("Nothing to compare yet"), .emptyText = values.gaps.join(u' ')};
    std::vector<TextGrid::Column> columns;
    columns.reserve(comparison.m_groups.size() + 1);
    for (const Group &group : comparison.m_groups)
        columns.push_back(comparison.columnOf(group));
    columns.push_back({tr("Result"), 1.1});
    CompareSheet sheet = CompareWords::sheet(std::move(columns));
    std::stable_partition(values.lines.begin(), values.lines.end(), [](const auto &line) { return line.differs; });
    for (const NodeValues::Line &line : values.lines) {
        TextGrid &grid = line.place == Place::Settings   ? sheet.settings
                         : line.place == Place::Expected ? sheet.expected
                                                         : sheet.software;
        grid.rows.push_back(comparison.rowOf(line));
    }
    sheet.gaps = values.gaps;
    sheet.isSettingMismatch =
        sheet.settings.notable() > 0 && profileOf(product).hasSettingsAudit && product == state.file->product;
    if (values.nodes.size() == 1)
        sheet.noDifference = CompareWords::gap(
            {{}, InventoryComparison::Reason::NoCounterpart, {values.nodes.front()->settings.name}, {}});
    else if (sheet.settings.rows.empty())
        sheet.noDifference = tr("No settings were read.");
    return sheet;
}

} // namespace rollcall
