// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <functional>

namespace rollcall {

/// Takes the lines out of a log that arrives as JSON, while it arrives: the objects in the lists of an object
/// (`{"default":[{…},{…}]}`), or the texts of a list (`["…","…"]`). Accepts any bytes; what is neither is skipped.
class LogAnswer
{
public:
    /// Without a line break at its end.
    using Line = std::function<void(const QByteArray &line)>;
    explicit LogAnswer(Line line) : m_pass(std::move(line)) {}

    void take(QByteArrayView piece);

private:
    static constexpr qsizetype LongestLine = qsizetype(1024) * 1024;
    bool isListed() const { return m_isList && m_depth == 1; }
    void endText();

    Line m_pass;
    bool m_isList = false;
    int m_depth = 0;
    int m_entryDepth = 0; ///< of the object that is being taken; 0: none
    bool m_isInText = false;
    bool m_isEscaped = false;
    QByteArray m_taken;
};

/// Divides the lines of a list with the logs of all nodes (see Form::ListedLog) by node. Before the lines of each node
/// stand its host name and rows of 107 dashes.
class LogSections
{
public:
    /// `host`: the node's host name; empty before the first heading, where the lines are those of the node that
    /// answers.
    using Line = std::function<void(const QByteArray &host, const QByteArray &line)>;
    explicit LogSections(Line line) : m_pass(std::move(line)) {}

    void take(const QByteArray &line);

private:
    Line m_pass;
    int m_heading = 0; ///< lines of the current heading so far
    QByteArray m_next; ///< the host of the current heading
    QByteArray m_host;
};

} // namespace rollcall
