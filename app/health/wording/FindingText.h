// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"
#include "health/wording/Phrases.h"

#include <QJsonObject>

namespace rollcall {

/// One finding as needed for its sentences: the named nodes and the evidence.
class FindingText
{
public:
    /// `nodes` may combine those of several similar findings; at most `longest` of them are named. The arguments
    /// must outlive this object.
    FindingText(const Phrases &phrases, const Finding &finding, const std::vector<TargetId> &nodes,
                qsizetype longest = 5);

    /// From now on, texts end at their `{cut}`.
    void shorten() { m_isShort = true; }
    bool isShort() const { return m_isShort; }

    const Phrases &phrases() const { return m_phrases; }
    const Finding &finding() const { return m_finding; }
    Code code() const { return m_finding.code; }
    const QJsonObject &evidence() const { return m_evidence; }
    const std::vector<TargetId> &nodes() const { return m_nodes; }
    int count() const { return static_cast<int>(m_nodes.size()); }

    /// Whether the evidence has a non-empty value for this key.
    bool has(QStringView key) const;
    /// A text from the evidence, safe to display.
    QString word(QStringView key, qsizetype longest = 120) const;
    double number(QStringView key) const { return m_evidence.value(key).toDouble(); }
    QStringList names(QStringView key) const { return namesIn(m_evidence.value(key)); }

    /// The text with its arguments filled in: first those given here, then `{nodes}`, then the evidence by key. The
    /// plural depends on the number of nodes, or on `n`.
    QString say(const Text &text, Arguments arguments = {}) const { return say(text, count(), arguments); }
    QString say(const Text &text, int n, Arguments arguments = {}) const;

private:
    QString value(QStringView key) const;

    const Phrases &m_phrases;
    const Finding &m_finding;
    QJsonObject m_evidence;
    const std::vector<TargetId> &m_nodes;
    qsizetype m_longest;
    bool m_isShort = false;
};

} // namespace rollcall
