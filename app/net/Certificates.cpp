// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/Certificates.h"

#include "base/Utc.h"
#include "net/OpenSsl.h"

#include <QCryptographicHash>
#include <QHostAddress>
#include <array>
#include <openssl/err.h>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace openssl;

namespace {

/// A hostile certificate may contain any number of names of any length. These limits are more than anybody reads.
constexpr int MostNames = 100;
constexpr int LongestText = 512;
constexpr int MostChain = 20;

QString addressText(const ASN1_OCTET_STRING *bytes)
{
    const unsigned char *data = ASN1_STRING_get0_data(bytes);
    if (ASN1_STRING_length(bytes) == 4)
        return QHostAddress(quint32(data[0]) << 24 | quint32(data[1]) << 16 | quint32(data[2]) << 8 | data[3])
            .toString();
    if (ASN1_STRING_length(bytes) == 16)
        return QHostAddress(data).toString();
    return {};
}

QStringList namesOf(X509 *certificate)
{
    QStringList found;
    const Names names(
        static_cast<GENERAL_NAMES *>(X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)));
    const int count = names ? std::min(sk_GENERAL_NAME_num(names.get()), MostNames) : 0;
    for (int i = 0; i < count; ++i) {
        const GENERAL_NAME *name = sk_GENERAL_NAME_value(names.get(), i);
        QString text;
        if (name->type == GEN_DNS)
            text = QString::fromUtf8(QByteArrayView(ASN1_STRING_get0_data(name->d.dNSName),
                                                    std::min(ASN1_STRING_length(name->d.dNSName), LongestText)));
        else if (name->type == GEN_IPADD)
            text = addressText(name->d.iPAddress);
        if (!text.isEmpty())
            found.append(text);
    }
    return found;
}

} // namespace

QString nameText(const X509_NAME *name)
{
    const Bio out(BIO_new(BIO_s_mem()));
    // RFC 2253 format escapes control characters. High-bit characters are not escaped, so that UTF-8 stays readable.
    if (!name || !out || X509_NAME_print_ex(out.get(), name, 0, XN_FLAG_RFC2253 & ~ASN1_STRFLGS_ESC_MSB) < 0)
        return {};
    char *text = nullptr;
    const long length = BIO_get_mem_data(out.get(), &text);
    return QString::fromUtf8(text, std::min<long>(length, LongestText));
}

QDateTime timeOf(const ASN1_TIME *time)
{
    std::tm parts{};
    if (!time || ASN1_TIME_to_tm(time, &parts) != 1)
        return {};
    return QDateTime(QDate(parts.tm_year + 1900, parts.tm_mon + 1, parts.tm_mday),
                     QTime(parts.tm_hour, parts.tm_min, parts.tm_sec), Utc);
}

bool isKeyPin(QStringView pin)
{
    if (!pin.startsWith("sha256//"_L1))
        return false;
    const auto decoded =
        QByteArray::fromBase64Encoding(pin.sliced(8).toLatin1(), QByteArray::AbortOnBase64DecodingErrors);
    return decoded && decoded.decoded.size() == 32 && pin.size() == 8 + 44;
}

PeerCertificate readCertificate(X509 *certificate, const stack_st_X509 *chain)
{
    PeerCertificate read;
    if (!certificate)
        return read;
    read.subject = nameText(X509_get_subject_name(certificate));
    read.issuer = nameText(X509_get_issuer_name(certificate));
    read.names = namesOf(certificate);
    read.notBefore = timeOf(X509_get0_notBefore(certificate));
    read.notAfter = timeOf(X509_get0_notAfter(certificate));

    unsigned char *key = nullptr;
    if (const int length = i2d_X509_PUBKEY(X509_get_X509_PUBKEY(certificate), &key); length > 0) {
        read.pin = u"sha256//"_s +
                   QString::fromLatin1(
                       QCryptographicHash::hash(QByteArrayView(key, length), QCryptographicHash::Sha256).toBase64());
        OPENSSL_free(key);
    }
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    unsigned int size = 0;
    if (X509_digest(certificate, EVP_sha256(), digest.data(), &size) == 1)
        read.fingerprint = QString::fromLatin1(
            QByteArray(QByteArrayView(digest.data(), qsizetype(size)).toByteArray()).toHex(':').toUpper());
    const int count = chain ? std::min(sk_X509_num(chain), MostChain) : 0;
    for (int i = 0; i < count; ++i)
        read.chain.append(nameText(X509_get_subject_name(sk_X509_value(chain, i))));
    if (count == 0)
        read.chain.append(read.subject);
    ERR_clear_error();
    return read;
}

} // namespace rollcall
