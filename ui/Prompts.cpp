// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/Prompts.h"

#include "ui/dialogs/WrappingDialog.h"
#include "ui/help/Help.h"
#include "ui/theme/MonoFont.h"
#include "ui/widgets/ButtonRole.h"

#include <QApplication>
#include <QClipboard>
#include <QDialog>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTextBlockFormat>
#include <QTextCursor>
#include <QTextEdit>
#include <QVBoxLayout>
#include <algorithm>
#include <cmath>
#include <memory>

namespace rollcall {

namespace {

QLabel *plainLabel(const QString &text, QWidget *parent)
{
    auto *label = new QLabel(text, parent);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    return label;
}

/// A document instead of labels, because it can break long names anywhere and scroll. Built without markup.
QTextEdit *sectionList(const std::vector<Prompts::Confirmation::Section> &sections, QWidget *parent)
{
    auto *list = new QTextEdit(parent);
    list->setObjectName(QStringLiteral("sections"));
    list->setReadOnly(true);
    list->document()->setDocumentMargin(10);
    // A screen reader follows the caret.
    list->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    list->setTabChangesFocus(true);
    list->setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    list->setAccessibleName(DialogPrompts::tr("Details"));
    QTextCharFormat bold;
    bold.setFontWeight(QFont::DemiBold);
    QTextBlockFormat indented;
    indented.setLeftMargin(16);
    QTextCharFormat command;
    command.setFont(monoFont(list->font()));
    QTextCursor cursor(list->document());
    for (const auto &section : sections) {
        QTextBlockFormat heading;
        heading.setTopMargin(cursor.atStart() ? 0 : 10);
        if (!cursor.atStart())
            cursor.insertBlock();
        cursor.setBlockFormat(heading);
        cursor.insertText(section.heading, bold);
        for (const QString &line : section.lines) {
            cursor.insertBlock(indented);
            cursor.insertText(line, line.startsWith(u"$ ") || line.startsWith(u"> ") ? command : QTextCharFormat());
        }
    }
    list->moveCursor(QTextCursor::Start);
    const bool isLong = list->document()->characterCount() > 2000;
    const int width =
        isLong && parent->parentWidget() ? std::clamp(parent->parentWidget()->window()->width() - 80, 560, 800) : 560;
    constexpr int Highest = 320;
    // Measured on a copy, because the original has the width of a widget without a layout.
    const std::unique_ptr<QTextDocument> measured(list->document()->clone());
    measured->setTextWidth(width - 2 * list->frameWidth());
    const int height = static_cast<int>(std::ceil(measured->size().height())) + 2 * list->frameWidth();
    list->setMinimumWidth(width);
    list->setFixedHeight(std::min(height, Highest));
    return list;
}

QDialog *makeDialog(QWidget *parent, const QString &title)
{
    auto *dialog = new WrappingDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(title);
    auto *layout = new QVBoxLayout(dialog);
    layout->setContentsMargins(16, 16, 16, 16);
    layout->setSpacing(12);
    return dialog;
}

QDialog *makeQuestion(QWidget *parent, const Prompts::Confirmation &question)
{
    QDialog *dialog = makeDialog(parent, question.title);
    dialog->setObjectName(QStringLiteral("confirmation"));
    if (!question.help.isEmpty())
        offerHelp(*dialog, question.help);
    dialog->layout()->addWidget(plainLabel(question.text, dialog));
    if (!question.sections.empty())
        dialog->layout()->addWidget(sectionList(question.sections, dialog));
    return dialog;
}

QFileDialog *makeFileDialog(QWidget *parent, const QString &title, std::function<void(const QString &)> done)
{
    auto *dialog = new QFileDialog(parent, title);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setNameFilters({DialogPrompts::tr("Cluster files (*.json)"), DialogPrompts::tr("All files (*)")});
    QObject::connect(dialog, &QFileDialog::fileSelected, parent,
                     [done = std::move(done)](const QString &path) { done(path); });
    return dialog;
}

} // namespace

void DialogPrompts::askOpenFile(QWidget *parent, const QString &title, std::function<void(const QString &)> done)
{
    QFileDialog *dialog = makeFileDialog(parent, title, std::move(done));
    dialog->setFileMode(QFileDialog::ExistingFile);
    dialog->setNameFilters({DialogPrompts::tr("Cluster files, recordings, bundles and logs (%1)")
                                .arg(u"*.json *.recording *.log *.log.* *.log-* *.out *.err *.jsonl *.ndjson "
                                     "*.zip *.tar *.tgz *.gz *.bz2 *.xz *.zst *journal*.txt syslog* messages* current"),
                            DialogPrompts::tr("All files (*)")});
    dialog->open();
}

void DialogPrompts::askSaveFile(QWidget *parent, const QString &title, const QString &proposed,
                                std::function<void(const QString &)> done)
{
    QFileDialog *dialog = makeFileDialog(parent, title, std::move(done));
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    const QString suffix = QFileInfo(proposed).suffix();
    if (proposed.endsWith(u'/')) {
        dialog->setNameFilters({DialogPrompts::tr("All files (*)")});
    } else if (suffix.isEmpty() || suffix == QStringLiteral("json")) {
        dialog->setDefaultSuffix(QStringLiteral("json"));
    } else if (suffix == QStringLiteral("recording")) {
        dialog->setNameFilters({DialogPrompts::tr("Recordings (*.recording)"), DialogPrompts::tr("All files (*)")});
        dialog->setDefaultSuffix(suffix);
    } else {
        dialog->setNameFilters(
            {DialogPrompts::tr("%1 files (*.%2)").arg(suffix.toUpper(), suffix), DialogPrompts::tr("All files (*)")});
        dialog->setDefaultSuffix(suffix);
    }
    dialog->selectFile(proposed.endsWith(u'/') ? proposed.chopped(1) : proposed);
    dialog->open();
}

void DialogPrompts::confirm(QWidget *parent, const Confirmation &question, std::function<void()> done)
{
    QDialog *dialog = makeQuestion(parent, question);
    auto *buttons = new QDialogButtonBox(dialog);
    QPushButton *refuse = question.refuse.isEmpty() ? buttons->addButton(QDialogButtonBox::Cancel)
                                                    : buttons->addButton(question.refuse, QDialogButtonBox::RejectRole);
    QPushButton *accept = buttons->addButton(question.confirm, QDialogButtonBox::AcceptRole);
    if ((!question.refuse.isEmpty() || question.destroys) && question.typed.isEmpty()) {
        // Prevents users from agreeing by pressing a key without reading.
        accept->setAutoDefault(false);
        setButtonRole(accept, ButtonRole::Plain);
        refuse->setDefault(true);
        refuse->setFocus();
    }
    if (question.destroys)
        setButtonRole(accept, ButtonRole::Destructive);
    accept->setEnabled(question.typed.isEmpty());
    if (!question.typed.isEmpty()) {
        auto *field = new QLineEdit(dialog);
        field->setAccessibleName(
            (question.destroys ? DialogPrompts::tr("Type %1 to confirm") : DialogPrompts::tr("Type %1 to start"))
                .arg(question.typed));
        dialog->layout()->addWidget(plainLabel(field->accessibleName(), dialog));
        dialog->layout()->addWidget(field);
        field->setFocus();
        accept->setDefault(true);
        QObject::connect(field, &QLineEdit::textChanged, accept,
                         [accept, typed = question.typed](const QString &text) { accept->setEnabled(text == typed); });
    }
    dialog->layout()->addWidget(buttons);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    QObject::connect(dialog, &QDialog::accepted, parent, [done = std::move(done)] { done(); });
    if (question.refused)
        QObject::connect(dialog, &QDialog::rejected, parent, [refused = question.refused] { refused(); });
    if (question.refusedByButton)
        QObject::connect(refuse, &QPushButton::clicked, parent, [refused = question.refusedByButton] { refused(); });
    dialog->open();
}

void DialogPrompts::askReason(QWidget *parent, const Confirmation &question, const QString &hint, int least,
                              std::function<void(const QString &)> done)
{
    QDialog *dialog = makeQuestion(parent, question);
    auto *field = new QLineEdit(dialog);
    field->setObjectName(QStringLiteral("reason"));
    field->setPlaceholderText(hint);
    field->setAccessibleName(hint);
    field->setMaxLength(1000);
    field->setMinimumWidth(field->fontMetrics().averageCharWidth() * 60);
    field->setEchoMode(question.isSecret ? QLineEdit::Password : QLineEdit::Normal);
    dialog->layout()->addWidget(field);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, dialog);
    QPushButton *accept = buttons->addButton(question.confirm, QDialogButtonBox::AcceptRole);
    accept->setEnabled(least <= 0);
    if (question.destroys) {
        accept->setAutoDefault(false);
        setButtonRole(accept, ButtonRole::Destructive);
        buttons->button(QDialogButtonBox::Cancel)->setDefault(true);
    }
    if (question.refused)
        QObject::connect(dialog, &QDialog::rejected, parent, [refused = question.refused] { refused(); });
    QObject::connect(field, &QLineEdit::textChanged, accept,
                     [accept, least](const QString &text) { accept->setEnabled(text.trimmed().size() >= least); });
    dialog->layout()->addWidget(buttons);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    QObject::connect(dialog, &QDialog::accepted, parent, [field, isSecret = question.isSecret, done = std::move(done)] {
        done(isSecret ? field->text() : field->text().trimmed());
    });
    dialog->open();
    field->setFocus();
}

void DialogPrompts::showError(QWidget *parent, const QString &title, const QString &text, const QString &details)
{
    QDialog *dialog = makeDialog(parent, title);
    dialog->setObjectName(QStringLiteral("error"));
    dialog->setMinimumWidth(420); // or a short text cuts off the title
    dialog->layout()->addWidget(plainLabel(text, dialog));
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
    if (!details.isEmpty()) {
        auto *field = new QPlainTextEdit(details, dialog);
        field->setReadOnly(true);
        field->setAccessibleName(DialogPrompts::tr("Details"));
        field->setFont(monoFont(field->font()));
        field->setLineWrapMode(QPlainTextEdit::WidgetWidth);
        field->setMinimumSize(560, 160);
        dialog->layout()->addWidget(field);
        QPushButton *copy = buttons->addButton(DialogPrompts::tr("Copy"), QDialogButtonBox::ActionRole);
        QObject::connect(copy, &QPushButton::clicked, dialog,
                         [details] { QApplication::clipboard()->setText(details); });
    }
    dialog->layout()->addWidget(buttons);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    dialog->open();
}

} // namespace rollcall
