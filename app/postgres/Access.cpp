// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "postgres/Access.h"

#include "base/ShellQuoting.h"

#include <QFileInfo>
#include <libpq-fe.h>
#include <openssl/x509.h>

namespace rollcall::postgres {

using namespace Qt::StringLiterals;

namespace {

void removeLibpqVariables()
{
    PQconninfoOption *options = PQconninfoParse("", nullptr);
    for (const PQconninfoOption *option = options; option && option->keyword; ++option) {
        if (option->envvar && qstrcmp(option->envvar, "PGPASSWORD") != 0)
            qunsetenv(option->envvar);
    }
    PQconninfoFree(options);
    for (const char *name : {"PGTZ", "PGDATESTYLE", "PGGEQO", "PGREQUIRESSL"})
        qunsetenv(name);
}

QString systemRoots()
{
    const QString debian = u"/etc/ssl/certs/ca-certificates.crt"_s;
    return QFileInfo::exists(debian) ? debian : QString::fromLocal8Bit(X509_get_default_cert_file());
}

} // namespace

Secret connectionString(const Access &access, const QString &host, int port, const QString &keyFile)
{
    removeLibpqVariables();
    QByteArray text = "hostaddr=127.0.0.1 application_name=rollcall client_encoding=UTF8 gssencmode=disable";
    const auto add = [&text](const char *key, QByteArray value) {
        text.append(' ').append(key).append("='").append(value.replace('\\', "\\\\").replace('\'', "\\'")).append('\'');
    };
    // An empty path would mean the file in the home folder.
    const auto addFile = [&add](const char *key, const QString &path) {
        add(key, path.isEmpty() ? "/dev/null/none" : QFile::encodeName(path));
    };
    const TlsTrust tls = access.tls.value_or(TlsTrust());
    add("host", (access.certificateName.isEmpty() ? host : access.certificateName).toUtf8());
    add("port", QByteArray::number(port));
    add("dbname", access.database.toUtf8());
    add("user", access.user.toUtf8());
    add("sslmode", access.tls ? "verify-full" : "prefer");
    add("sslpassword", "none"); // or OpenSSL would ask on the terminal
    addFile("passfile", {});
    addFile("sslcrl", {});
    addFile("sslrootcert", access.tls && tls.caFile.isEmpty() ? systemRoots() : tls.caFile);
    addFile("sslcert", tls.clientCertificate);
    addFile("sslkey", keyFile.isEmpty() ? tls.clientCertificate : keyFile);
    add("password", access.password ? access.password->reveal() : QByteArray());
    return Secret(std::move(text));
}

QString roleCommand(const QString &user, const QString &database, const QStringList &tables, const QString &asAdmin)
{
    const QString role = u'"' + QString(user).replace(u'"', u"\"\""_s) + u'"';
    QStringList lines{asAdmin + u"createuser --pwprompt %1;"_s.arg(shellWord(user)),
                      asAdmin + u"psql %1"_s.arg(shellWord(database)),
                      u"  -c "_s + shellWord(u"GRANT pg_monitor TO "_s + role)};
    if (!tables.isEmpty())
        lines << u"  -c "_s + shellWord(u"GRANT SELECT ON %1 TO %2"_s.arg(tables.join(u", "_s), role));
    // One line to the shell, or the prompt could take the next pasted line for the password.
    return lines.join(u" \\\n"_s);
}

} // namespace rollcall::postgres
