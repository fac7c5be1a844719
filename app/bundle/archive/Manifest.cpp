// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/Manifest.h"

#include "base/JsonReading.h"
#include "base/ProgramVersion.h"
#include "bundle/archive/MemoryLimits.h"
#include <QJsonDocument>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int Schema = 1;

QJsonValue fromTime(const QDateTime &time)
{
    return time.isValid() ? QJsonValue(time.toUTC().toString(Qt::ISODateWithMs)) : QJsonValue(QJsonValue::Null);
}

QDateTime toTime(const QJsonObject &object, QLatin1StringView key)
{
    const QDateTime time = QDateTime::fromString(json::text(object, key).value_or(QString()), Qt::ISODateWithMs);
    return time.isValid() ? time.toUTC() : QDateTime();
}

QJsonValue orNull(const QString &text)
{
    return text.isEmpty() ? QJsonValue(QJsonValue::Null) : QJsonValue(text);
}

QJsonObject fromFile(const BundleFile &file)
{
    return {{u"path"_s, file.path},
            {u"sha256"_s, orNull(QString::fromLatin1(file.sha256.toHex()))},
            {u"size"_s, file.size},
            {u"source"_s, file.source},
            {u"node"_s, orNull(file.node)},
            {u"collectedAt"_s, fromTime(file.collectedAt)},
            {u"status"_s, bundleStatusName(file.status)},
            {u"reason"_s, orNull(file.reason)}};
}

std::optional<BundleFile::Status> toStatus(const QString &name)
{
    using Status = BundleFile::Status;
    for (const Status status : {Status::Ok, Status::Partial, Status::Refused, Status::Skipped, Status::Missing}) {
        if (bundleStatusName(status) == name)
            return status;
    }
    return std::nullopt;
}

Error fault(const QString &message)
{
    return {u"bundle.manifest"_s, message};
}

Result<BundleFile> toFile(const QJsonObject &object)
{
    BundleFile file;
    file.path = json::text(object, "path"_L1).value_or(QString());
    if (file.path.isEmpty())
        return fault(u"a file without a path"_s);
    const std::optional<BundleFile::Status> status = toStatus(json::text(object, "status"_L1).value_or(QString()));
    if (!status)
        return fault(u"%1 has no known status"_s.arg(file.path));
    file.status = *status;
    file.size = std::max<qint64>(0, json::integer(object, "size"_L1).value_or(0));
    const QByteArray digest = json::text(object, "sha256"_L1).value_or(QString()).toLatin1();
    file.sha256 = QByteArray::fromHex(digest);
    if (file.hasContent() && (file.sha256.size() != 32 || file.sha256.toHex() != digest))
        return fault(u"%1 has no valid sha256"_s.arg(file.path));
    file.source = json::text(object, "source"_L1).value_or(QString());
    file.node = json::text(object, "node"_L1).value_or(QString());
    file.reason = json::text(object, "reason"_L1).value_or(QString());
    file.collectedAt = toTime(object, "collectedAt"_L1);
    return file;
}

} // namespace

QByteArray Manifest::toJson() const
{
    QJsonArray list;
    for (const BundleFile &file : files)
        list.append(fromFile(file));
    const QJsonObject document{
        {u"schema"_s, Schema},
        {u"rollcall"_s, QString::fromLatin1(programVersion())},
        {u"cluster"_s, head.cluster},
        {u"createdAt"_s, fromTime(head.createdAt)},
        {u"window"_s, QJsonObject{{u"from"_s, fromTime(head.from)}, {u"to"_s, fromTime(head.to)}}},
        {u"redaction"_s, QJsonObject{{u"mode"_s, redactionModeName(head.mode)}, {u"hidden"_s, hidden}}},
        {u"files"_s, list},
    };
    return QJsonDocument(document).toJson();
}

Result<Manifest> Manifest::parse(const QByteArray &text)
{
    if (hasTooManyValues(text))
        return fault(u"it holds more than %1 values"_s.arg(MostDocumentValues));
    const Result<QJsonValue> parsed = json::parse(text);
    if (!parsed)
        return fault(parsed.error().message);
    const QJsonObject document = parsed.value().toObject();
    const qint64 schema = json::integer(document, "schema"_L1).value_or(0);
    if (schema != Schema)
        return fault(u"its format is %1; this version of Rollcall reads %2"_s.arg(schema).arg(Schema));
    if (!document.value("files"_L1).isArray())
        return fault(u"it lists no files"_s);

    Manifest manifest;
    manifest.head.cluster = json::text(document, "cluster"_L1).value_or(QString());
    manifest.head.createdAt = toTime(document, "createdAt"_L1);
    const QJsonObject window = document.value("window"_L1).toObject();
    manifest.head.from = toTime(window, "from"_L1);
    manifest.head.to = toTime(window, "to"_L1);
    const QJsonObject redaction = document.value("redaction"_L1).toObject();
    manifest.head.mode =
        redactionModeNamed(json::text(redaction, "mode"_L1).value_or(QString())).value_or(RedactionMode::Secrets);
    manifest.hidden = json::integer(redaction, "hidden"_L1).value_or(0);
    const QJsonArray files = document.value("files"_L1).toArray();
    for (const QJsonValue each : files) {
        Result<BundleFile> file = toFile(each.toObject());
        if (!file)
            return file.error();
        manifest.files.push_back(std::move(file).value());
    }
    return manifest;
}

} // namespace rollcall
