// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/Release.h"

#include "demo/RecordedAnswers.h"

#include <QList>
#include <algorithm>

namespace rollcall::demo {

namespace {

struct Minor
{
    int major;
    int minor;
    int lastMigration; ///< of its first patch
};

constexpr std::array Minors{Minor{5, 35, 16},   Minor{5, 36, 17},   Minor{10, 4, 128},  Minor{10, 5, 129},
                            Minor{10, 6, 130},  Minor{10, 7, 133},  Minor{10, 8, 134},  Minor{10, 9, 137},
                            Minor{10, 10, 141}, Minor{10, 11, 141}, Minor{10, 12, 141}, Minor{11, 0, 141},
                            Minor{11, 1, 143},  Minor{11, 2, 146},  Minor{11, 3, 148},  Minor{11, 4, 149},
                            Minor{11, 5, 155},  Minor{11, 6, 155},  Minor{11, 7, 169}};

/// Three migrations on roles were ported back to 10.11 under the next numbers that were free there.
constexpr int FirstOfRoles = 156;
constexpr int LastOfRoles = 158;
constexpr int FirstOfBackport = 142;
/// Ported back under the number that it has everywhere.
constexpr int ThreadCleanup = 195;

const Migrations &allMigrations()
{
    static const Migrations all = [] {
        Migrations read;
        const QList<QByteArray> lines = listedMigrations().split('\n');
        for (const QByteArray &line : lines) {
            const qsizetype space = line.indexOf(' ');
            if (space > 0)
                read.emplace(line.left(space).toInt(), line.mid(space + 1));
        }
        return read;
    }();
    return all;
}

const Minor *minorOf(const std::array<int, 3> &numbers)
{
    const auto found = std::find_if(Minors.begin(), Minors.end(), [&numbers](const Minor &each) {
        return each.major == numbers[0] && each.minor == numbers[1];
    });
    return found == Minors.end() ? nullptr : found;
}

} // namespace

std::optional<Release> Release::find(const QByteArray &version)
{
    constexpr int LastPatch = 99;
    const QList<QByteArray> parts = version.split('.');
    if (parts.size() != 3)
        return std::nullopt;
    const Release release({parts[0].toInt(), parts[1].toInt(), parts[2].toInt()});
    // Written back, so that neither a plus nor leading zeros get through.
    const int patch = release.m_numbers[2];
    if (release.version() != version || patch < 0 || patch > LastPatch || !minorOf(release.m_numbers))
        return std::nullopt;
    return release;
}

QByteArray Release::version() const
{
    return QByteArray::number(m_numbers[0]) + '.' + QByteArray::number(m_numbers[1]) + '.' +
           QByteArray::number(m_numbers[2]);
}

Release Release::neighbour() const
{
    const Minor *const own = minorOf(m_numbers);
    Q_ASSERT(own); // only known releases are made
    const Minor *const next = own + 1;
    const bool hasNext = next != Minors.end() && (next->major >= 6) == (own->major >= 6);
    const Minor &near = hasNext ? *next : *(own - 1);
    return Release({near.major, near.minor, 1});
}

Migrations Release::migrations() const
{
    const Migrations &all = allMigrations();
    Migrations own(all.begin(), all.upper_bound(minorOf(m_numbers)->lastMigration));
    if (isSince(10, 11, 16) && !isSince(10, 12)) {
        for (int number = FirstOfRoles; number <= LastOfRoles; ++number)
            own.emplace(FirstOfBackport + number - FirstOfRoles, all.at(number));
    }
    if ((isSince(11, 5, 5) && !isSince(11, 6)) || isSince(11, 6, 2)) {
        for (int number = FirstOfRoles; number <= LastOfRoles; ++number)
            own.emplace(number, all.at(number));
    }
    if ((isSince(10, 11, 21) && !isSince(10, 12)) || isSince(11, 7, 6))
        own.emplace(ThreadCleanup, all.at(ThreadCleanup));
    return own;
}

bool Release::correctsBackports() const
{
    return (isSince(11, 6, 5) && !isSince(11, 7)) || isSince(11, 7, 3);
}

Migrations Schema::corrected(const Release &release) const
{
    Migrations applied = m_applied;
    if (!release.correctsBackports())
        return applied;
    for (int number = FirstOfRoles; number <= LastOfRoles; ++number) {
        const auto backport = applied.find(FirstOfBackport + number - FirstOfRoles);
        if (backport != applied.end() && backport->second == allMigrations().at(number)) {
            applied.erase(backport);
            applied.emplace(number, allMigrations().at(number));
        }
    }
    return applied;
}

Migrations Schema::missing(const Release &release) const
{
    if (release <= m_newest)
        return {};
    const Migrations applied = corrected(release);
    Migrations missing = release.migrations();
    std::erase_if(missing, [&applied](const auto &each) {
        const auto there = applied.find(each.first);
        return there != applied.end() && there->second == each.second;
    });
    return missing;
}

bool Schema::clashesWith(const Release &release) const
{
    if (release <= m_newest || !release.isSince(10, 12))
        return false;
    const Migrations applied = corrected(release);
    const auto first = applied.find(FirstOfBackport);
    return first != applied.end() && first->second == allMigrations().at(FirstOfRoles);
}

void Schema::migrate(const Release &release)
{
    if (release <= m_newest)
        return;
    Migrations added = missing(release);
    m_applied = corrected(release);
    m_applied.merge(added);
    m_newest = release;
}

} // namespace rollcall::demo
