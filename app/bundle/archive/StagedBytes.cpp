// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/StagedBytes.h"

#include "bundle/archive/ContentDevice.h"

namespace rollcall {

namespace {

/// A longer first line is cut.
constexpr qint64 LongestLine = qint64{1} << 16;

class StagedReader final : public ContentDevice
{
public:
    explicit StagedReader(const StagedPlace &place)
        : ContentDevice(place.size), m_file(place.file), m_at(place.begin), m_capacity(place.capacity)
    {}
    bool openFile() { return m_file.open(QFile::ReadOnly | QFile::Unbuffered) && m_file.seek(m_at); }

private:
    qint64 next(char *data, qint64 most) override
    {
        if (m_at == m_capacity) {
            m_at = 0;
            if (!m_file.seek(0))
                return -1;
        }
        const qint64 size = m_file.read(data, std::min(most, m_capacity - m_at));
        if (size <= 0)
            setErrorString(m_file.errorString());
        m_at += std::max<qint64>(size, 0);
        return size;
    }

    QFile m_file;
    qint64 m_at;
    qint64 m_capacity;
};

} // namespace

StagedBytes::StagedBytes(const QString &path, qint64 most) : m_file(path), m_most(most)
{
    if (!m_file.open(QFile::ReadWrite | QFile::Truncate | QFile::Unbuffered))
        m_fault = m_file.errorString();
}

bool StagedBytes::write(QByteArrayView bytes)
{
    while (!bytes.isEmpty() && m_fault.isEmpty()) {
        const qint64 at = m_most > 0 ? m_written % m_most : m_written;
        const qint64 wanted = m_most > 0 ? std::min<qint64>(bytes.size(), m_most - at) : bytes.size();
        const qint64 size = m_file.seek(at) ? m_file.write(bytes.data(), wanted) : -1;
        if (size <= 0) {
            m_fault = m_file.errorString();
            break;
        }
        m_written += size;
        bytes = bytes.sliced(size);
    }
    return m_fault.isEmpty();
}

StagedPlace StagedBytes::finish()
{
    StagedPlace place{m_file.fileName(), 0, m_written, m_written};
    m_file.close();
    if (m_most <= 0 || m_written <= m_most)
        return place;
    place = lastLines({m_file.fileName(), m_written % m_most, m_most, m_most}, m_most);
    m_lost = m_written - place.size;
    return place;
}

StagedPlace lastLines(StagedPlace place, qint64 most)
{
    place.begin = (place.begin + place.size - most) % place.capacity;
    place.size = most;
    QByteArray start;
    if (const std::unique_ptr<QIODevice> reader = readStaged(place))
        start = reader->read(LongestLine);
    qsizetype cut = start.indexOf('\n') + 1;
    // No line ends there: begin with a whole character at least.
    while (cut < start.size() && (static_cast<uchar>(start[cut]) & 0xc0) == 0x80)
        ++cut;
    place.begin = (place.begin + cut) % place.capacity;
    place.size -= cut;
    return place;
}

std::unique_ptr<QIODevice> readStaged(const StagedPlace &place)
{
    auto reader = std::make_unique<StagedReader>(place);
    if (!reader->openFile())
        return nullptr;
    return reader;
}

} // namespace rollcall
