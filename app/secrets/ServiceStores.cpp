// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "secrets/ServiceStores.h"

#include "base/TypedText.h"
#include "platform/NamedFile.h"
#include "secrets/SecretText.h"

#include <QCryptographicHash>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

class CopyStore final : public SecretStore
{
public:
    CopyStore(QString folder, QString kind) : m_folder(std::move(folder)), m_kind(std::move(kind)) {}

    void read(const QString &name, std::function<void(Result<Secret>)> done) override
    {
        m_files->read(m_folder + u'/' + nameOfCopy(m_kind, name), std::move(done));
    }

private:
    QString m_folder;
    QString m_kind;
    std::unique_ptr<SecretStore> m_files = makeFileStore();
};

class EnvironmentFileStore final : public SecretStore
{
public:
    explicit EnvironmentFileStore(QString path) : m_path(std::move(path)) {}

    void read(const QString &name, std::function<void(Result<Secret>)> done) override
    {
        m_variables->read(name, [this, name, done = std::move(done)](const Result<Secret> &set) {
            if (set)
                return done(set);
            const Result<QByteArray> text = NamedFile::readPatiently(m_path, qint64(1024) * 1024);
            if (!text && text.error().code != "file.missing"_L1)
                return done(Error{set.error().code,
                                  SecretText::tr("the environment variable %1 is not set, and %2 cannot be read: %3")
                                      .arg(name, m_path, text.error().message)});
            const Secret value = text ? assignedValue(text.value(), name) : Secret();
            const QRegularExpression exported(uR"(^[ \t]*export[ \t]+%1=)"_s.arg(QRegularExpression::escape(name)),
                                              QRegularExpression::MultilineOption);
            if (text && value.isEmpty() && QString::fromUtf8(text.value()).contains(exported))
                return done(Error{
                    set.error().code,
                    SecretText::tr("the environment variable %1 is not set; in %2, remove the word “export” before it")
                        .arg(name, m_path)});
            done(value.isEmpty() ? set : Result<Secret>(value));
        });
    }

private:
    QString m_path;
    std::unique_ptr<SecretStore> m_variables = makeEnvironmentStore();
};

} // namespace

Secret assignedValue(const QByteArray &text, const QString &name)
{
    static const QRegularExpression assignment(
        uR"re(^[ \t]*(\w+)[ \t]*=[ \t]*(?:'([^']*)'|"((?:\\.|[^"\\])*)"|((?:\\.|[^\n\\])*)))re"_s,
        QRegularExpression::MultilineOption | QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression quotedEscape(uR"(\\\n|\\(["\\`$]))"_s);
    static const QRegularExpression bareEscape(uR"(\\\n|\\(.))"_s);
    QString value;
    for (const QRegularExpressionMatch &match : assignment.globalMatch(QString::fromUtf8(asUtf8(text)))) {
        if (match.captured(1) == name)
            value = match.captured(2) + match.captured(3).replace(quotedEscape, u"\\1"_s) +
                    match.captured(4).trimmed().replace(bareEscape, u"\\1"_s);
    }
    return Secret(value.toUtf8());
}

QString nameOfCopy(const QString &kind, const QString &name)
{
    static const QRegularExpression unsafe(u"[^A-Za-z0-9_.]+"_s);
    const QByteArray hash = QCryptographicHash::hash(name.toUtf8(), QCryptographicHash::Sha256).first(8).toHex();
    return u"%1-%2-%3"_s.arg(kind, name.section(u'/', -1).left(40).replace(unsafe, u"-"_s), QLatin1StringView(hash));
}

std::unique_ptr<SecretStore> makeCopyStore(const QString &folder, const QString &kind)
{
    return std::make_unique<CopyStore>(folder, kind);
}

std::unique_ptr<SecretStore> makeEnvironmentFileStore(const QString &path)
{
    return std::make_unique<EnvironmentFileStore>(path);
}

} // namespace rollcall
