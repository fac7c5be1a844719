// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/PastedNodes.h"

#include <QHostAddress>
#include <QRegularExpression>
#include <QUrl>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using Nodes = std::vector<PastedNode>;

QStringList wordsOf(const QString &line)
{
    return line.section(u'#', 0, 0).simplified().split(u' ', Qt::SkipEmptyParts);
}

void add(Nodes &nodes, std::optional<PastedNode> node, const QString &name = {}, bool isOff = false)
{
    if (!node || nodes.size() >= MostPastedNodes)
        return;
    for (PastedNode &other : nodes) {
        if (other.host == node->host && other.port == node->port) {
            other.isOff = other.isOff && isOff;
            return;
        }
    }
    node->name = name;
    node->isOff = isOff;
    nodes.push_back(*node);
}

Nodes fromNginx(const QStringList &lines)
{
    static const QRegularExpression server(uR"((?<![\w-])server\s++([^\s;{]{1,300}+)([^;{]{0,200}+);)"_s);
    Nodes nodes;
    for (const QString &line : lines) {
        const qsizetype comment = line.indexOf(u'#');
        for (const QRegularExpressionMatch &match : server.globalMatch(line)) {
            std::optional<PastedNode> node = readPastedAddress(match.captured(1));
            if (node && node->port == 0)
                node->port = 80;
            add(nodes, node, {},
                (comment >= 0 && comment < match.capturedStart()) || wordsOf(match.captured(2)).contains(u"down"));
        }
    }
    return nodes;
}

Nodes fromHaproxy(const QStringList &lines)
{
    Nodes nodes;
    for (const QString &line : lines) {
        const QStringList words = wordsOf(line);
        if (words.size() < 3 || words[0] != u"server")
            continue;
        std::optional<PastedNode> node = readPastedAddress(words[2]);
        if (node && words.contains(u"ssl"))
            node->scheme = u"https"_s;
        add(nodes, node, words[1], words.contains(u"disabled"));
    }
    return nodes;
}

Nodes fromPrometheus(QStringList lines)
{
    static const QRegularExpression target(uR"((?<![\w./:@-])(\[[0-9a-fA-F:]++\]|[\w.-]++):(\d{2,5})\b)"_s);
    static const QList<int> otherServices{9090, 9093, 9100, 9104, 9113, 9115, 9187};
    Nodes nodes;
    for (QString &line : lines) {
        line = line.section(u'#', 0, 0);
        for (const QRegularExpressionMatch &match : target.globalMatch(line)) {
            std::optional<PastedNode> node = readPastedAddress(match.captured());
            if (!node || otherServices.contains(node->port))
                continue;
            node->metricsPort = std::exchange(node->port, 0);
            add(nodes, node);
        }
    }
    return nodes;
}

/// Cells such as `1 (3h ago)` contain single spaces.
Nodes fromPods(const QStringList &lines)
{
    static const QRegularExpression gap(uR"(\s{2,})"_s);
    Nodes nodes;
    qsizetype address = -1;
    qsizetype name = -1;
    for (const QString &line : lines) {
        const QStringList cells = line.trimmed().split(gap);
        if (cells.contains(u"READY")) {
            address = cells.indexOf(u"IP");
            name = cells.indexOf(u"NAME");
        } else {
            add(nodes, readPastedAddress(cells.value(address)), cells.value(name));
        }
    }
    return nodes;
}

bool isNumeric(const QString &word)
{
    return !QHostAddress(word).isNull();
}

Nodes fromList(const QStringList &lines)
{
    static const QRegularExpression hostLike(uR"([.:]\w|\d)"_s);
    Nodes nodes;
    for (const QString &line : lines) {
        for (const QString &item : line.section(u'#', 0, 0).split(u',')) {
            const QStringList words = wordsOf(item);
            if (words.size() > 1 && isNumeric(words[0]) && !isNumeric(words[1]) && !words[1].contains(u':')) {
                if (QHostAddress(words[0]).isGlobal() && !words[1].startsWith(u"ip6-")) // a hosts file
                    add(nodes, readPastedAddress(words[0]), words.last());
            } else if (words.size() == 1 || words.filter(hostLike).size() == words.size()) { // not prose
                for (const QString &word : words)
                    add(nodes, readPastedAddress(word));
            }
        }
    }
    return nodes;
}

} // namespace

std::optional<PastedNode> readPastedAddress(const QString &word)
{
    // A token that is pasted by mistake must not be sent to a name server.
    static const QRegularExpression token(uR"(^([a-z0-9]{26}|glpat-\S+|eyJ\S+|[A-Za-z0-9+/=_]{32,})$)"_s);
    if (word.size() > 2000 || word.contains(token) || word.startsWith(u"unix:") || word.endsWith(u':'))
        return {};
    const bool isBareIpv6 = word.contains(u':') && isNumeric(word);
    const QString text = isBareIpv6 ? u"[%1]"_s.arg(word) : word;
    const QUrl url(text.contains(u"://") ? text : QString(u"//" + text));
    const QString host = url.host(QUrl::FullyEncoded);
    if (!url.isValid() || host.isEmpty() || host.size() > 253 || url.port() == 0 ||
        !QStringList{QString(), u"http"_s, u"https"_s}.contains(url.scheme()))
        return {};
    return PastedNode{.host = host, .port = url.port(0), .scheme = url.scheme(), .path = url.path()};
}

std::vector<PastedNode> readPastedNodes(const QString &text)
{
    static const QRegularExpression targets(uR"(\btargets"?\s*+:)"_s);
    const QString bounded = text.left(LongestPaste);
    const QStringList lines = bounded.split(u'\n', Qt::SkipEmptyParts);
    if (bounded.contains(u"-----BEGIN"))
        return {};
    if (bounded.contains(u" READY "))
        return fromPods(lines);
    if (bounded.contains(targets))
        return fromPrometheus(lines);
    if (Nodes nodes = fromNginx(lines); !nodes.empty() || bounded.contains(u'{'))
        return nodes;
    if (Nodes nodes = fromHaproxy(lines); !nodes.empty())
        return nodes;
    return fromList(lines);
}

} // namespace rollcall
