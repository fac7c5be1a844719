// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/BinaryFormat.h"

namespace rollcall {

BinaryFormat binaryFormatOf(QByteArrayView start)
{
    if (start.startsWith("\x1f\x8b"))
        return BinaryFormat::Gzip;
    if (start.startsWith("SQLite format 3"))
        return BinaryFormat::Sqlite;
    // ZIP, bzip2, xz, Zstandard, LZ4, 7-Zip, RAR, zlib twice, a core dump, and the heap dumps of Java and Go.
    for (const char *signature : {"PK\x03\x04", "BZh", "\3757zXZ", "\x28\xb5\x2f\xfd", "\x04\x22\x4d\x18", "7z\xbc\xaf",
                                  "Rar!\x1a", "\x78\x9c", "\x78\xda", "\177ELF", "JAVA PROFILE", "go1.7 heap dump"}) {
        if (start.startsWith(signature))
            return BinaryFormat::Other;
    }
    return BinaryFormat::None;
}

} // namespace rollcall
