// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "document/BarStrip.h"
#include "document/LineChart.h"
#include <QDateTime>
#include <QStringList>
#include <functional>

namespace rollcall {

/// `2026-12-17 07:59:25`, in UTC.
QString reportTime(const QDateTime &moment);

/// Builds a report for people, part by part. Whatever is put in is text, never markup. Empty parts are left out.
class ReportWriter
{
public:
    struct Cell
    {
        QString text;
        QString style = {}; ///< the name of a state or a severity, `time` or `label`; anything else is plain
    };
    using Row = std::vector<Cell>;
    struct Figure
    {
        QString label;
        Cell value;
    };
    struct Instruction
    {
        QString text;
        QString command = {};
        QStringList details = {}; ///< what the command may show, or more about the text
        bool isTask = false;      ///< gets a box to tick, where the format has one
        QString note = {};        ///< below the details
    };
    enum class Order { Numbered, Loose };

    virtual ~ReportWriter() = default;

    using Filter = std::function<QString(const QString &)>;
    /// Every later text goes through the filter before it is escaped. Commands may have their own.
    void setFilter(Filter filter, Filter ofCommands = {})
    {
        m_commandFilter = ofCommands ? std::move(ofCommands) : filter;
        m_filter = std::move(filter);
    }

    virtual void title(const QString &subject, const QString &headline) = 0;
    virtual void heading(const QString &text) = 0;
    virtual void paragraph(const Cell &text) = 0;
    virtual void figures(const std::vector<Figure> &all) = 0;
    virtual void list(const QStringList &items) = 0;
    virtual void instructions(const std::vector<Instruction> &all, Order order) = 0;
    virtual void table(const QStringList &head, const std::vector<Row> &rows) = 0;
    /// Unless the format can draw, a table of sparklines, in English.
    virtual void chart(const LineChart &chart);
    /// With a key, in English.
    virtual void strips(const std::vector<BarStrip> &all);
    virtual QString finished() const = 0;

protected:
    /// Filtered, and without control characters other than line breaks and tabs.
    QString cleaned(const QString &text) const { return cleaned(text, m_filter); }
    QString cleanedCommand(const QString &command) const { return cleaned(command, m_commandFilter); }

private:
    static QString cleaned(const QString &text, const Filter &filter);

    Filter m_filter;
    Filter m_commandFilter;
};

} // namespace rollcall
