// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogRecords.h"

#include "logs/LogBytes.h"
#include "logs/LogPrefix.h"
#include "logs/LogTime.h"

#include <simdjson.h>

namespace rollcall {

using namespace logbytes;

namespace {

using JsonElement = simdjson::dom::element;
constexpr int DeepestRecord = 8;

QByteArrayView bytesOf(std::string_view text)
{
    return {text.data(), qsizetype(text.size())};
}

/// Valid until the next call.
std::optional<JsonElement> parsedRecord(QByteArrayView json)
{
    thread_local simdjson::dom::parser parser;
    if (json.endsWith(',')) // one line of an array
        json.chop(1);
    JsonElement root;
    simdjson::error_code error = parser.parse(json.data(), std::size_t(json.size())).get(root);
    if (error == simdjson::UTF8_ERROR)
        error = parser.parse(QString::fromUtf8(json).toStdString()).get(root);
    return error == simdjson::SUCCESS ? std::optional(root) : std::nullopt;
}

bool hasAnyKey(JsonElement object, const auto &...keys)
{
    return ((object[keys].error() == simdjson::SUCCESS) || ...);
}

bool isEntryObject(JsonElement value)
{
    return (hasAnyKey(value, "msg", "message") && hasAnyKey(value, "level", "severity", "caller")) ||
           (hasAnyKey(value, "status") && hasAnyKey(value, "method") && hasAnyKey(value, "time"));
}

void gatherOrigin(JsonElement value, const QByteArray &path, int depth, OriginFields &fields)
{
    simdjson::dom::object object;
    if (std::string_view text; value.get(text) == simdjson::SUCCESS) {
        fields.take(path, bytesOf(text));
    } else if (value.is_number()) {
        fields.take(path, bytesOf(simdjson::minify(value)));
    } else if (depth < 3 && path.size() < 100 && value.get(object) == simdjson::SUCCESS &&
               (depth == 0 || !isEntryObject(value))) {
        for (const auto &[key, each] : object)
            gatherOrigin(each, QByteArray(path).append('.').append(bytesOf(key)), depth + 1, fields);
    }
}

/// The field that holds the program's line. Any field does if it reads like an entry.
std::optional<QByteArray> lineField(simdjson::dom::object object, bool isMessageRaw)
{
    std::optional<QByteArray> line;
    for (const auto &[key, value] : object) {
        const bool isRaw = isAnyOf(key, "log", "line", "MESSAGE", "_raw", "textPayload");
        simdjson::dom::array bytes;
        if (std::string_view text; value.get(text) == simdjson::SUCCESS) {
            if (isRaw || beginsLogEntry(LogPrefix::of(bytesOf(text).trimmed(), 0).rest))
                return bytesOf(text).toByteArray();
            if (isMessageRaw && isAnyOf(key, "message", "@message", "short_message", "content"))
                line = bytesOf(text).toByteArray();
        } else if (key == "MESSAGE" && value.get(bytes) == simdjson::SUCCESS) { // the journal, for a coloured line
            line.emplace();
            for (const JsonElement each : bytes)
                line->append(each.is_int64() ? char(each.get_int64().value_unsafe()) : ' ');
        }
    }
    return line;
}

/// An entry of PostgreSQL's jsonlog, or CloudNativePG's `record`, as the server would write it to stderr.
std::optional<QByteArray> postgresLine(simdjson::dom::object object)
{
    std::string_view level;
    std::string_view message;
    std::string_view at;
    const auto read = [&object](const char *key, std::string_view &text) {
        return object[key].get(text) == simdjson::SUCCESS;
    };
    if (!read("error_severity", level) || !read("message", message) || !(read("log_time", at) || read("timestamp", at)))
        return std::nullopt;
    QByteArray line = bytesOf(at).toByteArray();
    line.append(' ').append(bytesOf(level)).append(":  ").append(bytesOf(message));
    if (std::string_view detail; read("detail", detail))
        line.append("\nDETAIL:  ").append(bytesOf(detail));
    return line;
}

void gatherRecords(JsonElement value, const LogOrigin &outer, int depth, std::vector<LogRecord> &records)
{
    simdjson::dom::array array;
    simdjson::dom::object object;
    if (depth > DeepestRecord)
        return;
    if (value.get(array) == simdjson::SUCCESS) {
        std::string_view stamp; // Loki's API pairs each line with its time in nanoseconds
        if (std::string_view text; array.at(0).get(stamp) == simdjson::SUCCESS && stamp.size() == 19 &&
                                   std::ranges::all_of(stamp, isDigit) && array.at(1).get(text) == simdjson::SUCCESS)
            return records.push_back({bytesOf(text).toByteArray(), outer});
        for (const JsonElement each : array) {
            if (std::string_view text; each.get(text) != simdjson::SUCCESS)
                gatherRecords(each, outer, depth + 1, records);
            else if (depth == 0 || beginsLogEntry(bytesOf(text).trimmed()))
                records.push_back({bytesOf(text).toByteArray(), outer});
        }
    }
    if (value.get(object) != simdjson::SUCCESS)
        return;
    if (const std::optional<QByteArray> line = postgresLine(object))
        return records.push_back({*line, outer});
    if (depth > 0 && isEntryObject(value))
        return records.push_back({QByteArray::fromStdString(simdjson::minify(value)), outer});
    OriginFields fields;
    gatherOrigin(value, {}, 0, fields);
    LogOrigin &origin = fields.origin;
    origin.inherit(outer);
    const bool isExported = !origin.host.isEmpty() ||
                            ((depth > 0 || object.size() == 2) && hasAnyKey(value, "timestamp", "@timestamp", "date"));
    // Docker's GELF driver gives all of stderr the level "error".
    const bool isMessageRaw =
        isExported && (!hasAnyKey(value, "level", "severity") || hasAnyKey(value, "_container_id"));
    if (const std::optional<QByteArray> line = lineField(object, isMessageRaw)) {
        constexpr qsizetype DockerPart = 16'000;
        origin.isPart =
            hasAnyKey(value, "CONTAINER_PARTIAL_MESSAGE") ||
            (hasAnyKey(value, "stream") && !line->endsWith('\n') && (line->size() >= DockerPart || object.size() == 3));
        return records.push_back({*line, origin});
    }
    for (const auto &[key, each] : object)
        gatherRecords(each, origin, depth + 1, records);
}

} // namespace

void OriginFields::take(QByteArrayView key, QByteArrayView value)
{
    if (value.isEmpty() || value.size() > 300)
        return;
    // `kubernetes.pod.name`, `pod_name` and `PodName` are all `pod`.
    QByteArray plain = key.toByteArray().toLower();
    plain.removeIf([](char c) { return !isLetter(c) && c != '.'; });
    plain.chop(plain.endsWith(".name") ? 5 : plain.endsWith("name") ? 4 : 0);
    const std::string_view name = viewOf(plain).substr(std::size_t(plain.lastIndexOf('.') + 1));
    const int rank = isAnyOf(name, "pod", "kspod", "loggingpod") ? 4
                     : isAnyOf(name, "host", "computer")         ? 3
                     : isAnyOf(name, "node", "instance", "logstream") ||
                             (name == "source" && !value.contains('/') && !value.startsWith("std"))
                         ? 2
                     : name == "container" ? 1
                                           : 0;
    if (rank > m_hostRank) {
        m_hostRank = rank;
        origin.host = value.sliced(value.startsWith('/') ? 1 : 0).toByteArray();
    }
    if (isAnyOf(name, "syslogidentifier", "container", "program", "ident")) {
        origin.program = value.toByteArray();
    } else if ((isAnyOf(name, "source", "file") || plain.endsWith("file.path")) && value.contains('/')) {
        origin.path = value.toByteArray();
    } else if (origin.at == 0 && isAnyOf(name, "time", "timestamp", "ts", "date", "realtimetimestamp")) {
        bool hasZone = true;
        origin.at = std::max(logtime::dateIn(value, &hasZone), logtime::epochOf(value.toDouble()));
        origin.isLocalTime = !hasZone;
    }
}

std::vector<LogRecord> unwrapRecord(QByteArrayView json)
{
    std::vector<LogRecord> records;
    if (const auto root = parsedRecord(json))
        gatherRecords(*root, {}, 0, records);
    return records;
}

LogOrigin originOfRecord(QByteArrayView json)
{
    OriginFields fields;
    if (const auto root = parsedRecord(json))
        gatherOrigin(*root, {}, 0, fields);
    return fields.origin;
}

} // namespace rollcall
