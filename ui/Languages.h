// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLocale>
#include <QObject>
#include <QTranslator>

class QSettings;

namespace rollcall {

/// The language of the program: the desktop's, unless the user chose another. Installs the translators and the default
/// locale.
class Languages final : public QObject
{
    Q_OBJECT
public:
    /// `settings` must outlive this object.
    explicit Languages(QSettings &settings, QObject *parent = nullptr);

    /// Codes such as `de`.
    static QStringList available();
    /// In that language itself.
    static QString nameOf(const QString &code);
    /// Empty: like the desktop.
    QString choice() const;
    void setChoice(const QString &code);

Q_SIGNALS:
    /// Widgets keep their texts, so windows have to be built again.
    void changed();

private:
    void apply();

    QSettings &m_settings;
    QTranslator m_own;
    QTranslator m_qt;
};

} // namespace rollcall
