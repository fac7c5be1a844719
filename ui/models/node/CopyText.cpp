// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/node/CopyText.h"

#include "document/MarkdownWriter.h"
#include "health/model/EvidenceJson.h"
#include "redaction/Redaction.h"
#include "ui/models/Words.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>

namespace rollcall::copy_text {

using namespace Qt::StringLiterals;

namespace {

struct CopyText
{
    Q_DECLARE_TR_FUNCTIONS(CopyText)
};

constexpr qsizetype LongestBody = qsizetype{256} * 1024;

QString valueText(const QJsonValue &value)
{
    switch (value.type()) {
    case QJsonValue::Null:
    case QJsonValue::Undefined:
        return QStringLiteral("–");
    case QJsonValue::Bool:
        return value.toBool() ? QStringLiteral("true") : QStringLiteral("false");
    case QJsonValue::Double:
        return QString::number(value.toDouble(), 'g', 10);
    case QJsonValue::String:
        return value.toString();
    case QJsonValue::Array: {
        QStringList parts;
        for (const QJsonValue part : value.toArray())
            parts << valueText(part);
        return parts.join(u", ");
    }
    case QJsonValue::Object: {
        const QJsonObject object = value.toObject();
        QStringList parts;
        for (auto it = object.begin(); it != object.end(); ++it)
            parts << it.key() + QStringLiteral(": ") + valueText(it.value());
        return parts.join(u", ");
    }
    }
    return {};
}

/// A hex dump with sixteen bytes per line and their readable characters.
QString hexLines(const QByteArray &bytes)
{
    constexpr qsizetype Width = 16;
    QString text;
    for (qsizetype at = 0; at < bytes.size(); at += Width) {
        const QByteArray line = bytes.mid(at, Width);
        QString readable;
        for (const char c : line)
            readable += c >= ' ' && c < 127 ? QChar::fromLatin1(c) : QChar(u'.');
        text += QStringLiteral("%1  %2  %3\n")
                    .arg(at, 4, 16, QChar(u'0'))
                    .arg(QString::fromLatin1(line.toHex(' ')).leftJustified(Width * 3 - 1), readable);
    }
    return text;
}

} // namespace

QString evidence(const Evidence &evidence, qsizetype longest)
{
    const QJsonObject json = evidenceJson(evidence);
    QStringList parts;
    for (auto it = json.begin(); it != json.end(); ++it)
        parts << it.key() + QStringLiteral(": ") + valueText(it.value());
    return Wording::plain(parts.join(u" · "), longest);
}

QString markdown(const ClusterState &cluster, const TargetState &target, TimePoint now)
{
    QStringList lines;
    lines << QStringLiteral("## %1 / %2: %3")
                 .arg(escapedMarkdown(Wording::plain(cluster.file->name)),
                      escapedMarkdown(Wording::plain(target.settings.name)), words::stateWord(target.state));
    lines << QString();
    lines << QStringLiteral("- %1: %2").arg(CopyText::tr("At"), cluster.utc.toString(Qt::ISODate));
    lines << QStringLiteral("- URL: %1").arg(escapedMarkdown(target.settings.url.toString(QUrl::RemoveUserInfo)));
    if (target.version)
        lines << QStringLiteral("- %1: %2")
                     .arg(CopyText::tr("Version"), escapedMarkdown(Wording::plain(*target.version)));
    if (target.latencyMs)
        lines << QStringLiteral("- %1: %2").arg(CopyText::tr("Latency"), words::latency(*target.latencyMs));
    if (const QString load = words::load(target); !load.isEmpty())
        lines << QStringLiteral("- %1").arg(load);
    lines << QString();
    for (const Finding &finding : target.findings) {
        lines << QStringLiteral("- **%1** `%2`: %3 (%4)")
                     .arg(words::severity(finding.severity), codeName(finding.code),
                          escapedMarkdown(words::wording().message(*cluster.file, finding)),
                          finding.since.toUTC().toString(Qt::ISODate));
        const QString evidence = copy_text::evidence(*finding.evidence);
        if (!evidence.isEmpty())
            lines << QStringLiteral("  - %1").arg(escapedMarkdown(evidence));
    }
    if (target.findings.empty())
        lines << CopyText::tr("No problems found.");
    lines << QString()
          << QStringLiteral("| %1 | %2 | %3 | %4 | %5 |")
                 .arg(CopyText::tr("Probe"), CopyText::tr("Outcome"), CopyText::tr("Status"), CopyText::tr("Latency"),
                      CopyText::tr("Age"))
          << QStringLiteral("|---|---|---:|---:|---:|");
    for (const auto &[id, outcome] : target.facts.outcomes) {
        const auto spec = target.facts.specs.find(id);
        const QString endpoint = spec == target.facts.specs.end() ? id : spec->second->endpoint;
        lines << QStringLiteral("| %1 | %2 | %3 | %4 | %5 |")
                     .arg(escapedMarkdown(Wording::plain(endpoint)), words::outcome(outcome),
                          outcome.status > 0 ? QString::number(outcome.status) : QStringLiteral("–"),
                          words::latency(outcome.latency),
                          words::age(std::chrono::duration_cast<Milliseconds>(now - outcome.at)));
    }
    return lines.join(u'\n') + u'\n';
}

QString answer(const ShownAnswer &answer)
{
    if (const TcpResult *tcp = answer.tcp()) {
        if (tcp->failure != NetFailure::None)
            return failureName(tcp->failure) + QStringLiteral(": ") + words::visible(tcp->detail);
        QString text = CopyText::tr("Connected to %1 in %2.").arg(tcp->peerAddress, words::latency(tcp->connect));
        if (answer.probe->kind == ProbeInfo::Kind::Connect && !tcp->answer.isEmpty())
            text += u'\n' + words::visible(QString::fromUtf8(QJsonDocument::fromJson(tcp->answer).toJson()));
        if (answer.probe->kind == ProbeInfo::Kind::Question)
            text += u'\n' + CopyText::tr("The answer has %1 bytes:").arg(words::count(double(tcp->answerSize))) +
                    u'\n' + hexLines(tcp->answer);
        return text;
    }
    if (const WebSocketResult *socket = answer.webSocket()) {
        QString text = socket->hasOpened() ? CopyText::tr("It opened in %1.").arg(words::latency(socket->opened))
                       : socket->failure == NetFailure::None
                           ? QString()
                           : CopyText::tr("No complete answer: %1").arg(failureName(socket->failure));
        for (const QString &more : {socket->detail, QString::fromUtf8(socket->message)}) {
            if (!more.isEmpty())
                text += (text.isEmpty() ? QString() : QStringLiteral("\n")) + words::visible(more);
        }
        return text;
    }
    const HttpResult *http = answer.http();
    QString text;
    if (!http->answered())
        text += CopyText::tr("No complete answer: %1").arg(failureName(http->failure)) +
                (http->detail.isEmpty() ? QString() : QString(u" (" % words::visible(http->detail) % u')')) + u'\n';
    if (http->status > 0) {
        const QString version = http->httpVersion >= 20 ? QString::number(http->httpVersion / 10)
                                : http->httpVersion > 0 ? QString::number(http->httpVersion / 10.0, 'f', 1)
                                                        : QStringLiteral("1.1");
        text += QStringLiteral("HTTP/%1 %2\n").arg(version).arg(http->status);
        text += words::visible(http->head) + u'\n';
    }
    text += words::visible(http->body.left(LongestBody));
    if (http->body.size() > LongestBody)
        text += u'\n' + CopyText::tr("… cut here; the whole body has %1 bytes")
                            .arg(words::count(static_cast<double>(http->body.size())));
    return text;
}

} // namespace rollcall::copy_text
