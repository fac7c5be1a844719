// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/Staging.h"

#include "bundle/archive/ContentDevice.h"
#include "bundle/archive/ContentDigest.h"
#include "bundle/archive/SafePath.h"
#include "bundle/archive/StagedBytes.h"
#include "platform/PrivateFolder.h"
#include "redaction/BinaryFormat.h"
#include "redaction/Pseudonyms.h"
#include "redaction/SettingValues.h"
#include "redaction/UserTextFilter.h"

#include <algorithm>
#include <map>
#include <mutex>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype PartSize = qsizetype{1} << 16;
constexpr qsizetype LargestConfiguration = qsizetype{8} * 1024 * 1024;
constexpr auto Shortened = "only the newest part, to keep the size limit"_L1;

void addReason(BundleFile &file, const QString &reason)
{
    if (file.status == BundleFile::Status::Ok)
        file.status = BundleFile::Status::Partial;
    if (!file.reason.contains(reason))
        file.reason = file.reason.isEmpty() ? reason : file.reason + u"; "_s + reason;
}

/// Profiles hold nothing but names of functions, and recordings are redacted before they are staged.
bool isOpaque(const QString &path, QByteArrayView start)
{
    switch (binaryFormatOf(start)) {
    case BinaryFormat::None:
        return false;
    case BinaryFormat::Gzip:
        return !path.endsWith(".pprof"_L1) && !path.endsWith(".prof"_L1);
    case BinaryFormat::Sqlite:
        return !path.startsWith("recording/"_L1);
    case BinaryFormat::Other:
        break;
    }
    return true;
}

/// A node's configuration, or one in a support packet. The node's overrides have the same keys.
bool isConfiguration(const QString &path)
{
    const QString name = path.section(u'/', -1);
    return name == "config.json"_L1 || name == "environment.json"_L1 ||
           (path.startsWith("support-packet/"_L1) && name.endsWith("config.json"_L1));
}

/// An answer under another name can hold settings, too: that to a custom probe, and the configuration for browsers.
QByteArray withoutSecretSettings(const QString &path, const QByteArray &content, const Redaction &redaction)
{
    if (path.endsWith("/config-client.json"_L1) || path.endsWith("/license.json"_L1))
        return exportedClientConfiguration(content, redaction);
    const bool isUnderOtherName =
        path.endsWith(".json"_L1) && !isConfiguration(path) && looksLikeConfiguration(content);
    return isUnderOtherName ? exportedConfiguration(content, redaction).bytes : content;
}

bool endsWord(char c)
{
    return static_cast<uchar>(c) <= ' ' || QByteArrayView("\"'\\<>,;&").contains(c);
}

} // namespace

struct Staging::Private
{
    std::unique_ptr<PrivateFolder> folder;
    std::shared_ptr<const Redaction> redaction;
    RedactionMode mode = RedactionMode::Secrets;
    std::unique_ptr<Pseudonyms> pseudonyms; ///< null: only secrets are hidden

    mutable std::mutex mutex; ///< for everything below
    int created = 0;
    std::set<QString> taken{pathKey(u"manifest.json"_s)};
    std::vector<BundleFile> files;
    std::map<QString, StagedPlace> places;
    std::set<QString> shortened;
    QString fault;

    QString newFile();
    QString redacted(const QString &text) const;
    void describe(BundleFile &file);
    void list(BundleFile file);
    BundleFile *find(const QString &path);
};

QString Staging::Private::newFile()
{
    const std::lock_guard lock(mutex);
    return folder->filePath(QString::number(++created));
}

QString Staging::Private::redacted(const QString &text) const
{
    if (text.isEmpty())
        return text;
    RedactionStream stream(*redaction, pseudonyms.get());
    const QByteArray start = stream.take(text.toUtf8());
    return QString::fromUtf8(start + stream.finish());
}

/// Nothing secret is in a path or a description either.
void Staging::Private::describe(BundleFile &file)
{
    file.source = redacted(file.source);
    file.node = redacted(file.node);
    const QString path = safePath(redacted(file.path));
    const std::lock_guard lock(mutex);
    file.path = uniquePath(path, taken);
}

void Staging::Private::list(BundleFile file)
{
    const std::lock_guard lock(mutex);
    const auto place = std::ranges::lower_bound(files, file.path, {}, &BundleFile::path);
    files.insert(place, std::move(file));
}

BundleFile *Staging::Private::find(const QString &path)
{
    const auto found = std::ranges::lower_bound(files, path, {}, &BundleFile::path);
    return found != files.end() && found->path == path ? &*found : nullptr;
}

class Staging::StagedWriter final : public Staging::Writer
{
public:
    StagedWriter(Private &staging, BundleFile file, qint64 most, Pseudonyms *pseudonyms)
        : m_staging(staging),
          m_file(std::move(file)),
          m_stream(*staging.redaction, pseudonyms, sourceOfFile(m_file.path)),
          m_path(staging.newFile()),
          m_bytes(m_path, most),
          m_isConfiguration(isConfiguration(m_file.path))
    {
        if (const auto scope = pseudonyms ? UserTextFilter::scopeOf(m_file.path) : std::nullopt)
            m_userText.emplace(*staging.redaction, *pseudonyms, *scope);
    }
    ~StagedWriter() override
    {
        if (m_isFinished)
            return;
        QFile::remove(m_path);
        const std::lock_guard lock(m_staging.mutex);
        m_staging.taken.erase(pathKey(m_file.path));
    }

    bool write(QByteArrayView chunk) override
    {
        if (m_isFinished)
            return false;
        m_taken += chunk.size();
        m_start += chunk.first(std::min(chunk.size(), LongestSignature - m_start.size()));
        if (isOpaque(m_file.path, m_start))
            return true;
        if (m_isConfiguration) {
            m_configuration += chunk.first(std::min(chunk.size(), LargestConfiguration - m_configuration.size()));
            return true;
        }
        return m_bytes.fault().isEmpty() && store(m_stream.take(chunk));
    }
    qint64 taken() const override { return m_taken; }
    void finish(BundleFile::Status status, const QString &reason) override;

private:
    bool store(const QByteArray &redacted) { return m_bytes.write(m_userText ? m_userText->take(redacted) : redacted); }

    Private &m_staging;
    BundleFile m_file;
    RedactionStream m_stream;
    std::optional<UserTextFilter> m_userText;
    QString m_path;
    StagedBytes m_bytes;
    bool m_isConfiguration;
    QByteArray m_configuration; ///< kept in memory until it is complete
    QByteArray m_start;         ///< tells the format
    qint64 m_taken = 0;
    bool m_isFinished = false;
};

void Staging::StagedWriter::finish(BundleFile::Status status, const QString &reason)
{
    if (m_isFinished)
        return;
    m_isFinished = true;
    const ExportedConfiguration configuration = exportedConfiguration(m_configuration, *m_staging.redaction);
    store(m_stream.take(configuration.bytes));
    store(m_stream.finish());
    if (m_userText)
        m_bytes.write(m_userText->finish());
    const StagedPlace place = m_bytes.finish();
    m_file.status = status;
    m_file.reason = m_staging.redacted(reason);
    m_file.size = 0;
    const RedactionCounts before = std::exchange(m_file.hidden, {});
    if (isOpaque(m_file.path, m_start)) {
        m_file.status = BundleFile::Status::Skipped;
        m_file.reason = Opaque;
    }
    if (m_file.hasContent()) {
        m_file.size = place.size;
        m_file.hidden = m_stream.counts();
        m_file.hidden.identities += before.identities + (m_userText ? m_userText->hidden() : 0);
        m_file.hidden.named = std::max(m_file.hidden.named, configuration.hidden); // the stream counts some again
        if (!configuration.isReadable)
            addReason(m_file, u"hidden whole, because its settings could not be read"_s);
        if (m_bytes.lost() > 0)
            addReason(m_file, Shortened);
        if (!m_bytes.fault().isEmpty())
            addReason(m_file, u"not all of it could be stored: %1"_s.arg(m_bytes.fault()));
        const std::lock_guard lock(m_staging.mutex);
        m_staging.places[m_file.path] = place;
        if (m_bytes.lost() > 0)
            m_staging.shortened.insert(m_file.path);
        if (m_staging.fault.isEmpty())
            m_staging.fault = m_bytes.fault();
    } else {
        QFile::remove(m_path);
    }
    m_staging.list(m_file);
}

Staging::Staging(std::unique_ptr<Private> data) : d(std::move(data)) {}
Staging::~Staging() = default;

Result<std::unique_ptr<Staging>> Staging::make(const QString &folder, std::shared_ptr<const Redaction> redaction,
                                               RedactionMode mode)
{
    Result<std::unique_ptr<PrivateFolder>> made = PrivateFolder::make(folder, u".rollcall-files"_s);
    if (!made)
        return made.error();
    auto data = std::make_unique<Private>();
    data->folder = std::move(made.value());
    data->redaction = std::move(redaction);
    data->mode = mode;
    if (mode != RedactionMode::Secrets)
        data->pseudonyms = std::make_unique<Pseudonyms>(mode == RedactionMode::People);
    return std::unique_ptr<Staging>(new Staging(std::move(data)));
}

std::unique_ptr<Staging::Writer> Staging::create(BundleFile file, qint64 most)
{
    d->describe(file);
    return std::make_unique<StagedWriter>(*d, std::move(file), most, d->pseudonyms.get());
}

void Staging::add(BundleFile file, const QByteArray &content)
{
    const QByteArray exported = withoutSecretSettings(file.path, content, *d->redaction);
    const BundleFile::Status status = file.status;
    const QString reason = file.reason;
    const std::unique_ptr<Writer> writer = create(std::move(file));
    writer->write(exported);
    writer->finish(status, reason);
}

void Staging::addDerived(BundleFile file, const QByteArray &content)
{
    d->describe(file);
    StagedWriter writer(*d, std::move(file), 0, nullptr);
    writer.write(content);
    writer.finish(BundleFile::Status::Ok, {});
}

void Staging::addMissing(BundleFile file)
{
    d->describe(file);
    file.reason = d->redacted(file.reason);
    if (file.hasContent())
        file.status = BundleFile::Status::Missing;
    file.size = 0;
    file.sha256.clear();
    file.hidden = {};
    d->list(std::move(file));
}

const std::vector<BundleFile> &Staging::files() const
{
    return d->files;
}

Result<std::unique_ptr<QIODevice>> Staging::open(const QString &path) const
{
    const auto place = d->places.find(path);
    if (place == d->places.end())
        return Error{u"bundle.unreadable"_s, u"%1 is not in the bundle"_s.arg(path)};
    std::unique_ptr<QIODevice> device = readStaged(place->second);
    if (!device)
        return Error{u"bundle.unreadable"_s, u"%1 can no longer be read from the temporary folder"_s.arg(path)};
    return device;
}

const Redaction &Staging::redaction() const
{
    return *d->redaction;
}

RedactionMode Staging::mode() const
{
    return d->mode;
}

Pseudonyms *Staging::pseudonyms() const
{
    return d->pseudonyms.get();
}

QString Staging::redacted(const QString &text) const
{
    return d->redacted(text);
}

QStringList Staging::shortened() const
{
    const std::lock_guard lock(d->mutex);
    return {d->shortened.begin(), d->shortened.end()};
}

QString Staging::fault() const
{
    const std::lock_guard lock(d->mutex);
    return d->fault;
}

void Staging::shorten(const QString &path, qint64 most)
{
    BundleFile *file = d->find(path);
    if (file == nullptr || file->size <= most)
        return;
    d->shortened.insert(path);
    StagedPlace &place = d->places.at(path);
    place = lastLines(place, most);
    file->size = place.size;
    file->sha256.clear();
    addReason(*file, Shortened);
    if (file->size == 0)
        leaveOut(path, u"left out to keep the size limit"_s);
}

Result<void> Staging::computeDigests(const std::atomic<bool> &isCancelled)
{
    QByteArray part(PartSize, Qt::Uninitialized);
    for (BundleFile &file : d->files) {
        if (!file.hasContent() || !file.sha256.isEmpty())
            continue;
        const Result<std::unique_ptr<QIODevice>> device = open(file.path);
        if (!device)
            return device.error();
        ContentDigest hash;
        for (qint64 size = 0; (size = device.value()->read(part.data(), PartSize)) > 0;) {
            hash.addData(QByteArrayView(part).first(size));
            if (isCancelled)
                return {};
        }
        if (hasFailed(*device.value()))
            return Error{u"bundle.unreadable"_s, u"%1: %2"_s.arg(file.path, device.value()->errorString())};
        file.sha256 = hash.result();
    }
    return {};
}

Result<void> Staging::hide(const QString &path, const std::vector<TextRange> &parts)
{
    BundleFile *file = d->find(path);
    const Result<std::unique_ptr<QIODevice>> device = open(path);
    if (!device || file == nullptr)
        return device ? Error{u"bundle.unreadable"_s, path} : device.error();
    const QString oldFile = d->places[path].file;
    StagedBytes changed(d->newFile(), 0);
    auto part = parts.begin();
    qint64 at = 0;
    qint64 hiddenUntil = 0;
    bool isInWord = false;
    bool isBinary = false;
    for (QByteArray bytes; !(bytes = device.value()->read(PartSize)).isEmpty(); at += bytes.size()) {
        isBinary = isBinary || (at == 0 && bytes.contains('\0'));
        for (qsizetype i = 0; i < bytes.size();) {
            if (at + i < hiddenUntil) {
                const qsizetype next = std::min<qsizetype>(bytes.size(), hiddenUntil - at);
                if (isBinary)
                    changed.write(QByteArray(next - i, '*'));
                i = next;
                continue;
            }
            isInWord = isInWord && !endsWord(bytes[i]);
            while (part != parts.end() && part->end <= at + i)
                ++part;
            if (isInWord) {
                ++i;
            } else if (part != parts.end() && part->begin <= at + i) {
                if (!isBinary)
                    changed.write("«hidden»");
                hiddenUntil = part->end;
                isInWord = !isBinary;
            } else {
                const qsizetype next = part == parts.end() ? bytes.size() : std::min(bytes.size(), part->begin - at);
                changed.write(QByteArrayView(bytes).sliced(i, next - i));
                i = next;
            }
        }
    }
    if (hasFailed(*device.value()) || !changed.fault().isEmpty())
        return Error{u"bundle.unwritable"_s, u"%1: %2"_s.arg(path, changed.fault())};
    QFile::remove(oldFile);
    d->places[path] = changed.finish();
    file->size = d->places[path].size;
    file->sha256.clear();
    file->hidden.known += static_cast<qint64>(parts.size());
    return {};
}

void Staging::leaveOut(const QString &path, const QString &reason)
{
    BundleFile *file = d->find(path);
    const auto place = d->places.extract(path);
    if (file == nullptr || !place)
        return;
    QFile::remove(place.mapped().file);
    file->status = BundleFile::Status::Skipped;
    file->reason = reason;
    file->size = 0;
    file->sha256.clear();
    file->hidden = {};
}

void Staging::rename(const QString &path, const BundleFile &description)
{
    BundleFile *found = d->find(path);
    if (found == nullptr)
        return;
    BundleFile file = *found;
    d->files.erase(d->files.begin() + (found - d->files.data()));
    file.source = description.source;
    file.node = description.node;
    file.reason = description.reason;
    if (description.path != path) {
        file.path = uniquePath(safePath(description.path), d->taken);
        if (auto place = d->places.extract(path)) {
            place.key() = file.path;
            d->places.insert(std::move(place));
        }
    }
    d->list(std::move(file));
}

} // namespace rollcall
