// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/FileWarnings.h"

#include "base/NearestWord.h"
#include "base/PlainText.h"
#include "cluster/FieldReading.h"
#include "cluster/FileText.h"
#include "cluster/NodeAddress.h"
#include "cluster/RuleSettings.h"

#include <QHash>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Each takes a line above the board.
constexpr qsizetype MostWarnings = 5;

QHash<QString, QString> namesByAddress(const ClusterFile &file)
{
    QHash<QString, QString> names;
    if (!file.repeatedNodes.empty()) {
        for (const Node &node : file.nodes)
            names.insert(addressKey(file, node), node.name);
    }
    return names;
}

QStringList unknownCodes(const ClusterFile &file)
{
    QStringList codes = file.rules->severity.keys();
    codes.removeIf([](const QString &code) { return codeWords().contains(code); });
    return codes;
}

QString unknownCodeWarning(const QString &code)
{
    const QString shown = plainText(code, 60);
    const QString nearest = nearestWord(code, codeWords());
    if (nearest.isEmpty())
        return FileText::tr("The unknown code %1 in rules.severity is ignored.").arg(shown);
    return FileText::tr("The unknown code %1 in rules.severity is ignored. The nearest known one is %2.")
        .arg(shown, nearest);
}

/// A probe of a repeated node runs with the credentials of the watched one, which may have none.
bool lacksCredentials(const ClusterFile &file, const GenericProbe &probe)
{
    if (probe.auth == GenericProbe::Auth::None || !probe.url.isEmpty() || !probe.carrier.isValid())
        return false;
    const TargetSettings watched = file.settings(probe.carrier);
    return probe.auth == GenericProbe::Auth::Token ? !watched.token : !watched.login;
}

} // namespace

QStringList ClusterFile::warnings() const
{
    QStringList lines;
    qsizetype more = 0;
    const auto add = [&](const auto &sentence) {
        if (lines.size() < MostWarnings)
            lines.append(sentence());
        else
            ++more;
    };
    const QHash<QString, QString> watched = namesByAddress(*this);
    for (const Node &node : repeatedNodes) {
        add([&] {
            return FileText::tr("%1 has the same address as %2, so only %2 is watched. Correct or remove %1 in the "
                                "cluster file.")
                .arg(plainText(node.name), plainText(watched.value(addressKey(*this, node))));
        });
    }
    for (const GenericProbe &probe : probes) {
        if (lacksCredentials(*this, probe)) {
            add([&] {
                return FileText::tr("The probe %1 does not run, because it needs the credentials of %2.")
                    .arg(plainText(probe.name), plainText(probe.node));
            });
        }
    }
    for (const QString &code : unknownCodes(*this))
        add([&] { return unknownCodeWarning(code); });
    if (more > 0)
        lines.append(FileText::tr("Further warnings about the cluster file: %1.").arg(more));
    return lines;
}

std::vector<FileFault> newMistakes(const ClusterFile &file, const ClusterFile &before, const QStringList &names)
{
    std::vector<FileFault> faults;
    const auto isFull = [&faults] { return faults.size() >= FaultList::MaximumFaults; };
    QHash<QString, int> tolerated;
    for (const Node &node : before.repeatedNodes)
        ++tolerated[addressKey(before, node)];
    const QHash<QString, QString> watched = namesByAddress(file);
    for (const Node &node : file.repeatedNodes) {
        const QString address = addressKey(file, node);
        if (--tolerated[address] < 0 && !isFull())
            faults.push_back({0, 0, itemPath(u"nodes"_s, static_cast<int>(names.indexOf(node.name))) + u".url"_s,
                              FileText::tr("expected another address than that of %1").arg(watched.value(address))});
    }
    for (const QString &code : unknownCodes(file)) {
        if (before.rules->severity.contains(code) || isFull())
            continue;
        const QString nearest = nearestWord(code, codeWords());
        faults.push_back({0, 0, memberPath(u"rules.severity"_s, code),
                          nearest.isEmpty() ? FileText::tr("expected a code such as clock.skew")
                                            : FileText::tr("unknown code; the nearest known one is %1").arg(nearest)});
    }
    return faults;
}

} // namespace rollcall
