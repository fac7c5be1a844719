// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/TrialDialog.h"

#include "base/TypedText.h"
#include "guide/plan/TrialWording.h"
#include "ui/Prompts.h"
#include "ui/dialogs/DialogLayout.h"
#include "ui/help/Help.h"
#include "ui/models/Words.h"
#include "ui/parts/ButtonRole.h"
#include "ui/parts/Label.h"
#include "ui/widgets/Speech.h"

#include <QDialogButtonBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QScreen>

using namespace Qt::StringLiterals;

namespace rollcall {

TrialDialog::TrialDialog(const Theme &theme, const QString &version, QWidget *parent)
    : WrappingDialog(parent),
      m_fields(new QWidget(this)),
      m_line(new Label(theme, Label::Role::Body, {}, this)),
      m_bar(new QProgressBar(this))
{
    setObjectName(u"trialDialog"_s);
    setWindowTitle(tr("Try on a Copy"));
    setAttribute(Qt::WA_DeleteOnClose);
    offerHelp(*this, u"trial"_s);
    QVBoxLayout *layout = newDialogColumn(theme, this);
    QVBoxLayout *card = addDialogCard(theme, *layout, tr("Try %1 on a copy of your database").arg(version));
    card->addWidget(
        new Label(theme, Label::Role::Muted,
                  tr("Rollcall restores a backup on this computer, runs the release's migrations and undoes them. The "
                     "copy has no network, so it cannot reach your servers, and is removed afterwards."),
                  this));

    QFormLayout *form = newDialogForm(theme);
    form->setContentsMargins({});
    m_fields->setLayout(form);
    m_dump = addPath(*form, tr("&Backup:"), u"trialDump"_s);
    m_dump->setPlaceholderText(tr("A file or folder written by pg_dump"));
    m_release = addPath(*form, tr("&Release:"), u"trialRelease"_s);
    m_release->setPlaceholderText(tr("The vendor's tarball of %1, or its folder").arg(version));
    m_folder = addPath(*form, tr("&Make the copy in:"), u"trialFolder"_s, true);
    m_folder->setPlaceholderText(usualTrialFolder());
    card->addWidget(m_fields);
    m_line->setObjectName(u"trialLine"_s);
    m_line->setTextInteractionFlags(Qt::TextSelectableByMouse);
    card->addWidget(m_line);
    m_bar->setAccessibleName(tr("Progress of the trial"));
    m_bar->setTextVisible(false);
    card->addWidget(m_bar);

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_open = buttons->addButton(tr("&Open Result…"), QDialogButtonBox::ResetRole);
    m_open->setObjectName(u"trialOpen"_s);
    m_open->setToolTip(tr("From rollcall trial on a larger computer"));
    m_start = buttons->addButton(tr("&Start Trial"), QDialogButtonBox::AcceptRole);
    m_start->setObjectName(u"trialStart"_s);
    layout->addWidget(buttons);
    setButtonRole(m_start, ButtonRole::Primary)->setDefault(true);
    connect(buttons, &QDialogButtonBox::accepted, this, &TrialDialog::start);
    connect(buttons, &QDialogButtonBox::rejected, this, &TrialDialog::reject);
    connect(m_open, &QPushButton::clicked, this,
            [this] { choose(false, [this](const QString &path) { finish(loadTrialResult(path)); }); });
    resize(std::min(theme.unit(80), screen()->availableSize().width()), 0);
    showState();
}

QLineEdit *TrialDialog::addPath(QFormLayout &form, const QString &label, const QString &name, bool isFolder)
{
    static QHash<QString, QString> entered; // for the next attempt
    auto *path = new QLineEdit(entered.value(name), m_fields);
    path->setObjectName(name);
    auto *browse = new QPushButton(tr("Browse…"), m_fields);
    browse->setAutoDefault(false);
    browse->setAccessibleDescription(QString(label).remove(u'&'));
    auto *row = new QHBoxLayout;
    row->setSpacing(form.verticalSpacing());
    row->addWidget(path, 1);
    row->addWidget(browse);
    form.addRow(label, row);
    qobject_cast<QLabel *>(form.labelForField(row))->setBuddy(path);
    connect(path, &QLineEdit::textChanged, this, [this, name](const QString &text) {
        entered[name] = text;
        showState();
    });
    connect(browse, &QPushButton::clicked, this,
            [this, path, isFolder] { choose(isFolder, std::bind_front(&QLineEdit::setText, path)); });
    return path;
}

void TrialDialog::choose(bool isFolder, const std::function<void(const QString &)> &done)
{
    auto *dialog = new QFileDialog(this, windowTitle());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(isFolder ? QFileDialog::Directory : QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, done);
    dialog->open();
}

void TrialDialog::start()
{
    const auto path = [](const QLineEdit *field) { return expandHome(field->text().trimmed()); };
    m_run = std::make_unique<TrialRun>(TrialRequest{path(m_dump), path(m_release), path(m_folder)});
    connect(m_run.get(), &TrialRun::progressed, this, &TrialDialog::showProgress);
    connect(m_run.get(), &TrialRun::finished, this, [this](const Result<TrialResult> &result) {
        m_run.release()->deleteLater();
        finish(result);
    });
    showProgress({});
    showState();
}

void TrialDialog::showProgress(const TrialProgress &progress)
{
    m_line->setText(trialProgressText(progress, words::wording()));
    m_bar->setMaximum(progress.percent < 0 ? 0 : 100);
    m_bar->setValue(progress.percent);
}

void TrialDialog::finish(const Result<TrialResult> &result)
{
    if (result) {
        Q_EMIT tried(result.value());
        accept();
        return;
    }
    speech::setStatus(*m_line, trialRefusal(result.error(), words::wording()));
    showState();
}

void TrialDialog::showState()
{
    m_fields->setEnabled(!m_run);
    m_open->setEnabled(!m_run);
    m_start->setEnabled(!m_run && !m_dump->text().trimmed().isEmpty() && !m_release->text().trimmed().isEmpty());
    m_line->setVisible(!m_line->text().isEmpty());
    m_bar->setVisible(m_run != nullptr);
}

void TrialDialog::reject()
{
    if (!m_run) {
        QDialog::reject();
        return;
    }
    DialogPrompts().confirm(this,
                            {.title = tr("Stop the trial?"),
                             .text = tr("The copy is removed, and there is no result."),
                             .confirm = tr("&Stop Trial"),
                             .typed = {},
                             .refuse = tr("&Keep Running"),
                             .destroys = true},
                            [this] { QDialog::reject(); });
}

} // namespace rollcall
