// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/OutputFile.h"

#include "platform/SavedFile.h"
#include "trial/TrialResult.h"

#include <QFileInfo>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Whether the file's first and last kilobytes, joined and read as Latin-1, begin with a match.
bool hasOutline(const QString &path, const QString &pattern)
{
    constexpr qint64 EachEnd = 4096;
    QFile file(path);
    if (!file.open(QFile::ReadOnly))
        return false;
    QByteArray ends = file.read(EachEnd);
    if (file.seek(std::max(file.pos(), file.size() - EachEnd)))
        ends += file.read(EachEnd);
    const QRegularExpression outline(uR"(\A(?:%1))"_s.arg(pattern), QRegularExpression::DotMatchesEverythingOption);
    return outline.match(QString::fromLatin1(ends)).hasMatch();
}

struct Recognition
{
    QString name;
    bool matches;
};

/// Goes by what released versions wrote, because their files carry no mark.
Recognition recogniseOutput(const QString &path, OutputKind kind)
{
    const QString page = uR"(<!DOCTYPE html>\n<html [^\n]*\n<meta http-equiv="Content-Security-Policy" )"
                         R"(content="default-src 'none'; style-src 'sha256-[^\n]*\n<meta [^\n]*\n<title>)"_s;
    switch (kind) {
    case OutputKind::Bundle: // the manifest comes first, and the seal last
        return {u"a bundle"_s, hasOutline(path, uR"(PK\x03\x04.{26}manifest\.json.*\x40\x00[0-9a-f]{64}\z)"_s)};
    case OutputKind::EncryptedBundle: // only the packet with the recipient's key can be read
        return {u"an encrypted bundle"_s, hasOutline(path, uR"((?:\x84.|\x85..|\xc1..?)[\x03\x06])"_s)};
    case OutputKind::HostScript:
        return {u"a host script"_s, hasOutline(path, uR"(#!/bin/sh\n# Prints what rollcall audit needs )"_s)};
    case OutputKind::Report:
        return {u"a report"_s,
                hasOutline(path,
                           uR"((?:%1|# [^\n]*\n\n)(?:Incident \d+ \xc2\xb7 |Summary of [^\n]* UTC[<\n]))"_s.arg(page))};
    case OutputKind::StatusPage:
        return {u"a status page"_s, hasOutline(path, page + u"Status</title>"_s)};
    case OutputKind::TrialResult:
        return {u"the result of a trial"_s, loadTrialResult(path).ok()};
    }
    Q_UNREACHABLE();
}

Result<void> namingPath(const QString &path, const Result<void> &result)
{
    if (result)
        return {};
    return Error{result.error().code, u"cannot write %1: %2"_s.arg(path, result.error().message)};
}

} // namespace

Result<void> checkOutputFile(const QString &path, OutputKind kind)
{
    if (const QFileInfo file(path); file.isFile() && file.size() > 0) {
        if (const Recognition found = recogniseOutput(path, kind); !found.matches)
            return Error{u"file.foreign"_s,
                         u"%1 exists and is not %2 that Rollcall wrote; choose another name, or delete it first"_s.arg(
                             path, found.name)};
    }
    return namingPath(path, checkSavable(path));
}

Result<void> saveOutputFile(const QString &path, OutputKind kind, const QByteArray &content)
{
    const Result<void> allowed = checkOutputFile(path, kind);
    const auto save = kind == OutputKind::Report ? savePrivateFile : saveFile;
    return allowed ? namingPath(path, save(path, content)) : allowed;
}

} // namespace rollcall
