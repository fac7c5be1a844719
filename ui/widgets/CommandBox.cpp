// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/CommandBox.h"

#include "health/wording/Wording.h"
#include "ui/widgets/WrappedLabel.h"

#include <QFontDatabase>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>
#include <limits>

namespace rollcall {

namespace {

QLabel *addText(QVBoxLayout &layout, const QString &text, const QString &name)
{
    // Unlike a plain label, it also breaks a long word, which would push the button out of sight.
    auto *label = new WrappedLabel(std::numeric_limits<int>::max());
    label->setObjectName(name);
    label->setText(text);
    layout.addWidget(label);
    return label;
}

} // namespace

CommandBox::CommandBox(const Theme &theme, const QString &host, const QString &command, const QString &copyName,
                       QWidget *parent)
    : QWidget(parent), m_theme(theme)
{
    auto *line = new QHBoxLayout(this);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(theme.unit(1));
    auto *texts = new QVBoxLayout;
    texts->setSpacing(theme.unit(0.5));
    const QString shownHost = Wording::plain(host, 400);
    m_host = addText(*texts, shownHost.isEmpty() ? tr("On this computer:") : tr("On %1:").arg(shownHost),
                     QStringLiteral("quiet"));
    m_command = addText(*texts, command, QStringLiteral("command"));
    line->addLayout(texts, 1);
    auto *copy = new QPushButton(tr("Copy"), this);
    copy->setObjectName(QStringLiteral("copyCommand"));
    copy->setAccessibleName(copyName);
    copy->setAccessibleDescription(m_host->text() + u' ' + command);
    copy->setAutoDefault(true);
    connect(copy, &QPushButton::clicked, this, [this, command] { Q_EMIT copyWanted(command); });
    line->addWidget(copy, 0, Qt::AlignBottom);
    connect(&theme, &Theme::changed, this, &CommandBox::restyle);
    restyle();
}

void CommandBox::restyle()
{
    QFont fixed = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    fixed.setPointSizeF(m_theme.font(Theme::Text::Caption).pointSizeF());
    m_command->setFont(fixed);
    m_host->setFont(m_theme.font(Theme::Text::Caption));
    QPalette faint = palette();
    faint.setColor(QPalette::WindowText, m_theme.colours().secondary);
    m_host->setPalette(faint);
}

} // namespace rollcall
