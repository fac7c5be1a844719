// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/logs/LogModels.h"

#include "base/PlainText.h"
#include "logs/LogEvidence.h"
#include "logs/LogTime.h"
#include "ui/models/Words.h"

#include <QJsonDocument>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

int severityOfLevel(LogLine::Level level)
{
    return level >= LogLine::Level::Error     ? int(Severity::Critical)
           : level == LogLine::Level::Warning ? int(Severity::Warning)
                                              : -1;
}

QString logMoment(qint64 at, QDate day)
{
    return at == 0 ? QString() : words::moment(logtime::utcOf(at), day);
}

/// A log of a single day has its date above the histogram.
QDate impliedDay(const LogIndex &index)
{
    const auto day = [](qint64 at) { return QDateTime::fromMSecsSinceEpoch(at).date(); };
    return index.size() > 0 && day(index[0].at) == day(index.end()) ? day(index.end()) : QDate::currentDate();
}

QString logFieldText(const QJsonValue &value)
{
    return value.isString()
               ? value.toString()
               : QString::fromUtf8(QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact).mid(1).chopped(1));
}

/// LogLine joins the values of several fields with colons.
bool isJoinedInto(const QByteArray &joined, const QString &value)
{
    return u": %1: "_s.arg(QString::fromUtf8(joined)).contains(u": %1: "_s.arg(value));
}

std::vector<int> logColours(const QStringList &logged, const QStringList &nodes)
{
    QStringList sorted = logged;
    sorted.sort();
    QHash<QString, int> places;
    for (const QString &name : nodes + sorted)
        places.insert(name, places.value(name, int(places.size())));
    std::vector<int> colours;
    for (const QString &name : logged)
        colours.push_back(places.value(name));
    return colours;
}

} // namespace

qint64 LogView::roundStep(qint64 least)
{
    for (const qint64 seconds : {1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200}) {
        if (seconds * 1000 >= least)
            return seconds * 1000;
    }
    constexpr qint64 WholeDay = 86'400'000;
    return (least + WholeDay - 1) / WholeDay * WholeDay;
}

qint64 LogView::roundDown(qint64 at, qint64 step)
{
    const qint64 local = at + qint64{1000} * QDateTime::fromMSecsSinceEpoch(at).offsetFromUtc();
    return at - (local % step + step) % step;
}

LogView LogView::of(LogIndexPtr index, const LogFilter &filter, const LogFocus &focus, const QStringList &nodes)
{
    LogView view;
    view.index = std::move(index);
    const LogIndex &all = *view.index;
    view.rows = selectRows(all, filter);
    view.groups = groupRows(all, view.rows, focus);
    view.groups.resize(std::min(view.groups.size(), MostGroups));
    LogTexts texts(all);
    for (const LogGroup &group : view.groups)
        view.texts.append(group.text(texts));
    view.colours = logColours(all.nodes, nodes);
    view.hasWarnings = filter.least <= LogLine::Level::Warning;
    if (all.end() == 0)
        return view;
    const qint64 first = std::max(filter.from, all[0].at);
    const qint64 last = std::max(first, filter.to == 0 ? all.end() : filter.to);
    view.step = roundStep((last - first) / (Buckets - 2));
    view.from = roundDown(first, view.step);
    view.buckets = int((last - view.from) / view.step) + 1;
    view.errors.resize(std::size_t(all.nodes.size()));
    for (const quint32 row : view.rows) {
        if (const LogEntry &entry = all[row]; entry.level >= LogLine::Level::Warning && entry.at != 0)
            ++view.errors[entry.node][std::size_t((entry.at - view.from) / view.step)];
    }
    return view;
}

LogPatternsModel::LogPatternsModel(QObject *parent)
    : TextTable({tr("Count"), LogLinesModel::tr("Level"), tr("Pattern"), tr("Nodes"), tr("First"), tr("Last")}, {Count},
                parent)
{}

void LogPatternsModel::setView(const LogView &view)
{
    const QDate day = impliedDay(*view.index);
    m_colours.clear();
    std::vector<Row> rows;
    for (const LogGroup &group : view.groups) {
        const QString &text = view.texts[qsizetype(rows.size())];
        const QString nodes = plainText(group.names(*view.index).join(u", "));
        if (group.nodes.size() == 1)
            m_colours.insert(QString::number(group.pattern), view.colours[*group.nodes.begin()]);
        rows.push_back(
            {.key = QString::number(group.pattern),
             .cells = {words::count(double(group.count)), LogLine::nameOf(group.level),
                       group.isNew ? tr("New: %1").arg(text) : text,
                       group.nodes.size() == 1 && view.index->nodes.size() > 1 ? tr("%1 only").arg(nodes) : nodes,
                       logMoment(group.first, day), logMoment(group.last, day)},
             .toolTip = {},
             .severity = (*view.index)[group.example].isEveryday() ? -1 : severityOfLevel(group.level)});
    }
    setRows(std::move(rows));
}

QVariant LogPatternsModel::data(const QModelIndex &index, int role) const
{
    if (role == LogColourRole && index.isValid() && m_colours.contains(row(index.row()).key))
        return m_colours.value(row(index.row()).key);
    return TextTable::data(index, role);
}

void LogLinesModel::setRows(LogIndexPtr index, std::vector<quint32> rows, std::vector<int> colours)
{
    beginResetModel();
    m_index = std::move(index);
    m_rows = std::move(rows);
    m_colours = std::move(colours);
    m_day = impliedDay(*m_index);
    m_texts.emplace(*m_index);
    endResetModel();
}

QString LogLinesModel::cell(std::size_t row, int column) const
{
    const LogEntry &entry = (*m_index)[row];
    if (column != Message)
        return column == Time   ? logMoment(entry.at, m_day)
               : column == Node ? plainText(m_index->nodes[entry.node])
                                : LogLine::nameOf(entry.level);
    return runs(row).join(QString());
}

QStringList LogLinesModel::runs(std::size_t row) const
{
    const auto brief = [](const QString &text) { return plainText(text.left(2000).simplified(), 400); };
    QJsonObject fields;
    const LogLine line = m_texts->line(row, &fields);
    QStringList parts{brief(QString::fromUtf8(line.message))};
    if (!line.message.contains(line.error))
        parts << u" error="_s << brief(QString::fromUtf8(line.error));
    QStringList others;
    for (auto field = fields.constBegin(); field != fields.constEnd(); ++field) {
        const QString value = logFieldText(*field);
        if (!value.isEmpty() && !isJoinedInto(line.error, value) && !isJoinedInto(line.context, value))
            others << field.key() + u'=' + value;
    }
    if (!others.isEmpty())
        parts << u' ' + brief(others.join(u' '));
    return parts;
}

QVariant LogLinesModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const std::size_t row = m_rows[std::size_t(index.row())];
    if (role == TextTable::SeverityRole)
        return severityOfLevel((*m_index)[row].level);
    if (role == LogColourRole)
        return m_colours[(*m_index)[row].node];
    if (role == LogRunsRole)
        return runs(row);
    return role == Qt::DisplayRole ? cell(row, index.column()) : QVariant();
}

QVariant LogLinesModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (role == LogSamplesRole && section == Node && m_index)
        return m_index->nodes.mid(0, LogView::MostGroups);
    return orientation == Qt::Horizontal && role == Qt::DisplayRole
               ? QStringList{tr("Time"), tr("Node"), tr("Level"), tr("Message")}.value(section)
               : QVariant();
}

void LogLinesModel::explain(std::size_t row, LogDetails &details) const
{
    const LogEntry &entry = (*m_index)[row];
    const KnownCause *known = entry.known();
    if (entry.isEveryday())
        details.meaning = tr("Healthy servers log this too.");
    if (!known || entry.isEveryday())
        return;
    ClusterFile file;
    file.product = m_index->products[entry.node];
    file.nodes.emplace_back().name = m_index->nodes[entry.node];
    const Finding finding{known->code.value_or(Code::LogKnownError),
                          Severity::Warning,
                          {TargetId{0}},
                          logEvidence(*m_index, row, *m_texts),
                          {}};
    const Step first = words::wording().advice(file, finding).front();
    details.advice = words::visible(first.text);
    if (first.does == Does::Query) // the text means little without it
        details.advice += u'\n' + words::visible(first.command);
    // Only the whole log tells whose fault it is when a database or a plugin logs an error.
    if (known->meaning.isEmpty() && (!known->code || entry.isOfDependency() || entry.plugin != 0))
        return;
    details.meaning = words::visible(words::wording().message(file, finding));
}

LogDetails LogLinesModel::details(std::size_t row) const
{
    const LogEntry &entry = (*m_index)[row];
    LogDetails details;
    explain(row, details);
    QJsonObject fields;
    const LogLine line = m_texts->line(row, &fields);
    details.message = words::visible(line.message);
    const QString trace = fields.contains(u"trace") ? logFieldText(fields.take(u"trace")) : QString();
    for (auto field = fields.constBegin(); field != fields.constEnd(); ++field) {
        const QString value = logFieldText(*field);
        if (!value.isEmpty() && isJoinedInto(line.error, value))
            details.message += u'\n' + plainText(field.key()) + u'=' + words::visible(value);
        else
            details.fields.emplace_back(plainText(field.key()), words::visible(value));
    }
    if (!trace.isEmpty())
        details.message += u'\n' + words::visible(trace);
    details.fields.emplace_back(
        tr("file"), u"%1:%2"_s.arg(words::visible(m_index->files[entry.file]), QString::number(entry.line)));
    if (entry.at != 0)
        details.fields.emplace_back(tr("time"), logtime::textOf(entry.at));
    return details;
}

} // namespace rollcall
