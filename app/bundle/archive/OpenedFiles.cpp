// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/OpenedFiles.h"

#include "bundle/archive/ArchiveReader.h"
#include "bundle/archive/SafePath.h"
#include "bundle/archive/Unpacking.h"
#include "bundle/archive/ZipArchive.h"
#include "bundle/findings/BundleLayout.h"
#include "bundle/findings/LooseFiles.h"
#include "bundle/settings/SettingsFile.h"
#include "platform/NamedFile.h"
#include "platform/Streams.h"

#include <QDirIterator>
#include <QRegularExpression>
#include <filesystem>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

ReadableFile fileOnDisk(const QString &path, const QString &name)
{
    return {name, QFileInfo(path).size(), [path]() -> Result<std::unique_ptr<QIODevice>> {
                const Result<NamedFile> named = NamedFile::open(path);
                if (!named)
                    return named.error();
                auto file = std::make_unique<QFile>(pathOfDescriptor(named.value().descriptor()));
                if (!file->open(QFile::ReadOnly))
                    return Error{u"file.unreadable"_s, file->errorString()};
                return std::unique_ptr<QIODevice>(std::move(file));
            }};
}

QByteArray startOf(const ReadableFile &file)
{
    const auto device = file.open();
    return device ? device.value()->read(512) : QByteArray();
}

bool isStandardInput(const QString &path)
{
    return path == "-"_L1 || (path == "/dev/stdin"_L1 && !QFileInfo(path).isFile());
}

LooseKind kindOnDisk(const QString &path)
{
    const auto device = QFileInfo(path).isFile() ? fileOnDisk(path, path).open() : Error();
    if (!device)
        return LooseKind::Other;
    const LooseKind kind = looseKindOf(*device.value());
    return SavedSettings::mayBe(path, kind) && device.value()->reset() &&
                   SavedSettings::recognise(path, *device.value(), true).format
               ? LooseKind::Configuration
               : kind;
}

QString unpackedName(QString path)
{
    static const QRegularExpression ending(uR"((\.tar)?\.(zip|tar|tgz|gz|bz2|xz|zst)$)"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    return path.remove(ending);
}

class OpenedFiles final : public BundleContent
{
public:
    const std::vector<BundleFile> &files() const override { return m_listed; }
    QStringList unread() const override { return m_unread; }

    Result<std::unique_ptr<QIODevice>> open(const QString &path) const override
    {
        const auto found = m_files.find(QString(m_wrapper + path));
        return found == m_files.end() ? Error{u"bundle.unreadable"_s, u"there is no file %1"_s.arg(path)}
                                      : found->second.open();
    }

    /// `name` is its path among several sources; empty if it is the only one.
    Result<void> addSource(const QString &path, const QString &name, Unpacking &unpacking)
    {
        const QString folder = name.isEmpty() ? QString() : QString(unpackedName(name) + u'/');
        if (QFileInfo(path).isDir()) {
            std::set<QString> paths;
            for (QDirIterator each(path, QDir::Files, QDirIterator::Subdirectories); each.hasNext();) {
                paths.insert(each.next());
                if (paths.size() > Unpacking::MostFiles)
                    return Error{u"bundle.too_large"_s,
                                 u"%1 holds more than %2 files"_s.arg(path).arg(Unpacking::MostFiles)};
            }
            for (const QString &each : paths)
                add(fileOnDisk(each, folder + QDir(path).relativeFilePath(each)), 0, unpacking);
            return {};
        }
        const ReadableFile file = fileOnDisk(path, name.isEmpty() ? QFileInfo(path).fileName() : name);
        if (const auto device = file.open(); !device)
            return Error{device.error().code, path + u' ' + device.error().message};
        if (const QByteArray start = startOf(file);
            !start.startsWith("PK") &&
            (Unpacking::isPacked(start) || (!path.endsWith(".zip"_L1) && !path.endsWith(".gpg"_L1)))) {
            add(file, 0, unpacking, name.isEmpty());
            return {};
        }
        Result<std::unique_ptr<ZipArchive>> opened = ZipArchive::open(path);
        if (!opened)
            return opened.error();
        const std::shared_ptr<ZipArchive> zip = std::move(opened).value();
        if (zip->entries().empty())
            return Error{u"bundle.unreadable"_s, path + u": it holds no regular files"_s};
        for (const ZipEntry &entry : zip->entries())
            add({folder + entry.path, entry.size, [zip, inner = entry.path] { return zip->read(inner); }}, 1,
                unpacking);
        return {};
    }

    Result<void> addPipe(const QString &path, bool isAll, Unpacking &unpacking)
    {
        QFile pipe(path);
        ReadableFile file;
        file.path = isStandardInput(path)      ? u"stdin"_s
                    : path.contains("/fd/"_L1) ? u"pipe%1"_s.arg(++m_pipes)
                                               : QFileInfo(path).fileName();
        if (isStandardInput(path) ? pipe.open(streams::In, QFile::ReadOnly) : pipe.open(QFile::ReadOnly)) {
            if (const auto kept =
                    unpacking.keep([&pipe](char *data, qint64 most) { return pipe.read(data, most); }, file);
                !kept)
                return Error{kept.error().code, file.path + u": "_s + kept.error().message};
        }
        if (pipe.error() != QFile::NoError || file.size == 0)
            return Error{u"file.unreadable"_s,
                         file.path + u": "_s +
                             (pipe.error() == QFile::NoError ? u"it is empty"_s : pipe.errorString())};
        add(file, 0, unpacking, isAll);
        return {};
    }

    void addUnread(const QString &line) { m_unread.append(line); }

    void list()
    {
        // A bundle or packet that was unpacked and packed again lies in a folder of its own.
        static const QRegularExpression top(uR"(^(.*?/)??(report\.json$|metadata\.yaml$|nodes/))"_s);
        for (const auto &[path, file] : m_files) {
            const QRegularExpressionMatch match = top.match(path);
            const QString folder = match.captured(1);
            if (match.hasMatch() && m_files.begin()->first.startsWith(folder) &&
                m_files.rbegin()->first.startsWith(folder))
                m_wrapper = folder;
        }
        std::map<QString, qint64> sizes;
        for (const auto &[path, file] : m_files)
            sizes[path.mid(m_wrapper.size())] = file.size;
        m_listed = listedFiles(*this, std::move(sizes));
    }

private:
    /// `depth`: how many archives are around it.
    void add(ReadableFile file, int depth, Unpacking &unpacking, bool isAll = false)
    {
        if (file.path.contains("__MACOSX/"_L1) || file.path.section(u'/', -1).startsWith(u'.'))
            return;
        if (file.path.endsWith("prof"_L1) || depth > 2 || !Unpacking::isPacked(startOf(file))) {
            file.path = uniquePath(file.path, m_taken);
            m_files.emplace(file.path, file);
            return;
        }
        std::vector<ReadableFile> inner;
        if (const Result<void> unpacked = unpacking.unpack(file, depth < 2, inner); !unpacked)
            addUnread(file.path + u": "_s + unpacked.error().message);
        const QString name = unpackedName(file.path);
        for (ReadableFile &each : inner) {
            each.path = each.path.isEmpty() ? name : isAll ? each.path : QString(name + u'/' + each.path);
            add(each, depth + 1, unpacking);
        }
    }

    std::map<QString, ReadableFile> m_files;
    std::set<QString> m_taken;
    QString m_wrapper;
    std::vector<BundleFile> m_listed;
    QStringList m_unread;
    int m_pipes = 0;
};

} // namespace

Result<std::unique_ptr<BundleContent>> openFiles(const QStringList &paths, const std::atomic<bool> &isCancelled)
{
    const auto whole = [](const QString &path) { return QDir::cleanPath(QFileInfo(path).absoluteFilePath()); };
    QStringList onDisk = paths;
    onDisk.removeIf(isPipe);
    QString common = whole(onDisk.value(0));
    while (!common.isEmpty() && std::ranges::any_of(onDisk, [&](const QString &path) {
        return !whole(path).startsWith(QString(common + u'/'));
    }))
        common = common.section(u'/', 0, -2);
    auto files = std::make_unique<OpenedFiles>();
    Unpacking unpacking(isCancelled);
    for (const QString &path : paths) {
        const Result<void> added =
            isPipe(path)
                ? files->addPipe(path, paths.size() == 1, unpacking)
                : files->addSource(path, paths.size() == 1 ? QString() : whole(path).mid(common.size() + 1), unpacking);
        if (!added && paths.size() == 1)
            return added.error();
        if (!added)
            files->addUnread(added.error().message);
    }
    files->list();
    if (files->files().empty() && !files->unread().isEmpty())
        return Error{u"bundle.unreadable"_s, files->unread().join(u"; "_s)};
    return std::unique_ptr<BundleContent>(std::move(files));
}

bool isBundleOrLog(const QString &path)
{
    return QFileInfo(path).isDir() || (BundleLayout::isNamedLikeLog(path) && !path.endsWith(".json"_L1)) ||
           unpackedName(path) != path || path.endsWith(".gpg"_L1) || path.endsWith("prof"_L1) ||
           kindOnDisk(path) != LooseKind::Other;
}

bool isConfigurationFile(const QString &path)
{
    return kindOnDisk(path) == LooseKind::Configuration;
}

bool isPipe(const QString &path)
{
    std::error_code ignored;
    return isStandardInput(path) || std::filesystem::is_fifo(QFile::encodeName(path).constData(), ignored);
}

} // namespace rollcall
