// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/BundledJournal.h"

#include "redaction/CommandOutput.h"
#include "redaction/Pseudonyms.h"
#include "redaction/Redaction.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QJsonValue withoutOwnWork(const QJsonValue &value, const QString &command,
                          const std::function<QString(const QString &)> &hide)
{
    static const QString LeftOut = u"«left out»"_s;
    if (value.isArray()) {
        QJsonArray items;
        for (const QJsonValue item : value.toArray())
            items.append(withoutOwnWork(item, command, hide));
        return items;
    }
    if (!value.isObject())
        return !command.isEmpty() && value == command ? LeftOut : value;
    QJsonObject members = value.toObject();
    for (QJsonValueRef member : members)
        member = withoutOwnWork(member, command, hide);
    if (const QString output = members.value("output"_L1).toString(); !output.isEmpty()) {
        const bool isOwn = members.value("step"_L1).toString().endsWith("own-work"_L1);
        members.insert("output"_L1, isOwn ? LeftOut : hide(output));
    }
    return members;
}

} // namespace

QByteArray bundledJournal(const QByteArray &journal, const Redaction &redaction, Pseudonyms *pseudonyms)
{
    const auto hide = [&](const QString &output) {
        const QString rest = redaction.text(output, TextSource::ServerLog);
        return pseudonyms ? outputForOthers(rest) : rest;
    };
    QStringList people;
    QString command;
    QByteArray lines;
    bool isChanged = pseudonyms != nullptr;
    for (const QByteArray &line : journal.split('\n')) {
        const QJsonValue entry = QJsonDocument::fromJson(line).object();
        command = entry["plan"_L1]["request"_L1]["values"_L1]["command"_L1].toString(command);
        if (const QString by = entry["by"_L1].toString(); by.contains(u'@') && !people.contains(by))
            people << by;
        QJsonObject shown = withoutOwnWork(entry, command, hide).toObject();
        isChanged = isChanged || shown != entry.toObject();
        // With the rest of its line, a hash would let anybody test guesses.
        shown.remove("hash"_L1);
        shown.remove("previous"_L1);
        if (!shown.isEmpty())
            lines += QJsonDocument(shown).toJson(QJsonDocument::Compact) + '\n';
    }
    if (pseudonyms)
        pseudonyms->learnUsers(people);
    return isChanged ? lines : journal;
}

} // namespace rollcall
