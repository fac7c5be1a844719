// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/Languages.h"

#include <QDir>
#include <QGuiApplication>
#include <QLibraryInfo>
#include <QSettings>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {
constexpr auto Key = "look/language"_L1;
} // namespace

Languages::Languages(QSettings &settings, QObject *parent) : QObject(parent), m_settings(settings)
{
    apply();
}

QStringList Languages::available()
{
    QStringList codes;
    for (const QFileInfo &file : QDir(u":/i18n"_s).entryInfoList({u"rollcall_*.qm"_s}))
        codes << file.baseName().section(u'_', 1);
    return codes;
}

QString Languages::nameOf(const QString &code)
{
    // Qt adds the country to some: "American English", "español de España".
    QString name = code == u"en" ? u"English"_s : QLocale(code).nativeLanguageName().section(u' ', 0, 0);
    return name.replace(0, 1, name.left(1).toUpper());
}

QString Languages::choice() const
{
    const QString code = m_settings.value(Key).toString();
    return available().contains(code) ? code : QString();
}

void Languages::setChoice(const QString &code)
{
    if (code == choice())
        return;
    m_settings.setValue(Key, code);
    apply();
    Q_EMIT changed();
}

void Languages::apply()
{
    // The desktop's region still decides dates and numbers if it has the chosen language: de_CH, es_MX, en_GB.
    const bool isDesktops = choice().isEmpty() || QLocale(choice()).language() == QLocale::system().language();
    const QLocale locale = choice().isEmpty() ? QLocale::system() : QLocale(choice());
    QLocale::setDefault(isDesktops ? QLocale::system() : locale);
    QCoreApplication::removeTranslator(&m_own);
    QCoreApplication::removeTranslator(&m_qt);
    const bool isTranslated = m_own.load(locale, u"rollcall"_s, u"_"_s, u":/i18n"_s);
    // English has a translation, too: its plural forms.
    if (isTranslated || m_own.load(u"rollcall_en"_s, u":/i18n"_s))
        QCoreApplication::installTranslator(&m_own);
    if (m_qt.load(locale, u"qtbase"_s, u"_"_s, QLibraryInfo::path(QLibraryInfo::TranslationsPath)))
        QCoreApplication::installTranslator(&m_qt);
    // Only where there is a translation: English words laid out from right to left help nobody.
    QGuiApplication::setLayoutDirection(isTranslated ? locale.textDirection() : Qt::LeftToRight);
}

} // namespace rollcall
