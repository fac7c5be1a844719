// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// find_secrets FOLDER...: searches all files in the folders for the tests' own secrets. Prints the files that contain
// one unexpectedly. Exits with 1 if there are any, and with 2 if there was nothing to search.
#include "support/StoredText.h"
#include "support/TestSecrets.h"

#include <QCoreApplication>
#include <QDirIterator>
#include <QRegularExpression>
#include <cstdio>

using namespace Qt::StringLiterals;
using namespace rollcall::test;

namespace {

/// Files that may contain a secret. In the paths of kept files, `/` is replaced with `%`.
struct Place
{
    QString pattern;
    const char *why;
};

const std::vector<Place> &places()
{
    static const std::vector<Place> the{
        {u"[/%]rollcall-demo-[^/%]+[/%](token|gossip-key|(mi|database)-password|[a-z]+-token)$"_s,
         "the built-in cluster keeps its secrets where its cluster file says"},
        {u"[/%]rollcall[/%]recorders[/%]chat[/%](secrets|copies)[/%]keychain-[^/%]+$"_s,
         "Setup gives the recorder its secrets as private files"},
        {u"[/%]secrets[/%]keychain-chat-1-[0-9a-f]+$"_s, "one test of Setup chooses a private file for its token"},
    };
    return the;
}

bool isExpected(const QString &path)
{
    return std::any_of(places().begin(), places().end(), [&path](const Place &place) {
        return QRegularExpression(place.pattern).match(path).hasMatch();
    });
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    int files = 0;
    int hits = 0;
    qint64 bytes = 0;
    for (const QString &folder : QCoreApplication::arguments().mid(1)) {
        QDirIterator all(folder, QDir::Files | QDir::Hidden | QDir::NoSymLinks, QDirIterator::Subdirectories);
        while (all.hasNext()) {
            const QString path = all.next();
            const QByteArray everything = everythingIn(path);
            ++files;
            bytes += everything.size();
            const QStringList forms = isExpected(path) ? QStringList() : formsIn(everything, SecretCore);
            if (forms.isEmpty())
                continue;
            ++hits;
            std::printf("  %s: %s\n", qPrintable(path), qPrintable(forms.join(u", "_s)));
        }
    }
    std::printf("  %d files, %lld MB: %d hold a secret of the tests\n", files, static_cast<long long>(bytes / 1000000),
                hits);
    return hits > 0 ? 1 : files == 0 ? 2 : 0;
}
