// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/AddressField.h"

#include "base/NamedFile.h"
#include "setup/PastedNodes.h"

#include <QMimeData>

namespace rollcall {

using namespace Qt::StringLiterals;

AddressField::AddressField(QWidget *parent) : QPlainTextEdit(parent)
{
    setObjectName(u"address"_s);
    setAccessibleName(tr("Address of a node or of the site"));
    setPlaceholderText(u"https://chat.example.com"_s);
    setTabChangesFocus(true);
    setLineWrapMode(NoWrap);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    connect(this, &QPlainTextEdit::blockCountChanged, this, &QWidget::updateGeometry);
}

QSize AddressField::sizeHint() const
{
    const int margins = 2 * (frameWidth() + qRound(document()->documentMargin()) + 2);
    return {fontMetrics().averageCharWidth() * 56, fontMetrics().lineSpacing() * std::min(blockCount(), 6) + margins};
}

void AddressField::keyPressEvent(QKeyEvent *event)
{
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && !(event->modifiers() & Qt::ShiftModifier))
        Q_EMIT submitted();
    else
        QPlainTextEdit::keyPressEvent(event);
}

void AddressField::insertFromMimeData(const QMimeData *source)
{
    const QString path = source->urls().value(0).toLocalFile();
    if (path.isEmpty())
        return insertPlainText(source->text().left(LongestPaste).trimmed());
    const Result<QByteArray> text = NamedFile::readPatiently(path, LongestPaste);
    if (!text || text.value().contains('\0') || text.value().contains("\"schema\""))
        Q_EMIT fileDropped(path);
    else
        insertPlainText(QString::fromUtf8(text.value()).trimmed());
}

} // namespace rollcall
