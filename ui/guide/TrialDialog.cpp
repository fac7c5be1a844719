// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/TrialDialog.h"

#include "base/PlainText.h"
#include "base/TypedText.h"
#include "guide/plan/TrialWording.h"
#include "ui/Prompts.h"
#include "ui/dialogs/DialogLayout.h"
#include "ui/help/Help.h"
#include "ui/models/Words.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Label.h"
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
    m_dump->setPlaceholderText(tr("Written by pg_dump, or by Rollcall's backup"));
    m_release = addPath(*form, tr("&Release:"), u"trialRelease"_s);
    m_release->setPlaceholderText(tr("The tarball of %1, its folder, or a saved image").arg(version));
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
    m_fetchButton = buttons->addButton(tr("&Fetch from Host…"), QDialogButtonBox::ResetRole);
    m_fetchButton->setObjectName(u"trialFetch"_s);
    m_fetchButton->hide();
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

TrialDialog::~TrialDialog()
{
    for (const auto &[kind, fetched] : m_fetched) {
        if (fieldOf(kind)->text() == fetched.path)
            fieldOf(kind)->clear(); // or the next dialog would offer a file that is gone
    }
}

void TrialDialog::offerFetch(Clock &clock, std::vector<TrialInput> inputs, const QString &typed)
{
    m_clock = &clock;
    m_inputs = std::move(inputs);
    m_fetchButton->show();
    connect(m_fetchButton, &QPushButton::clicked, this, [this, typed] { askToFetch(typed); });
    showState();
}

void TrialDialog::askToFetch(const QString &typed)
{
    Prompts::Confirmation question{.title = tr("Fetch from the host"),
                                   .text = {},
                                   .confirm = tr("&Run"),
                                   .typed = typed,
                                   .refuse = tr("Cancel"),
                                   .help = u"trial"_s};
    std::vector<TrialInput> wanted;
    QStringList remarks;
    QStringList byHand;
    for (const TrialInput &input : m_inputs) {
        const bool isImage = input.kind == TrialInput::Kind::Image;
        if (isImage && !m_release->text().trimmed().isEmpty())
            continue;
        const RemoteCommand &remote = input.remote;
        const QString jump = remote.jumpHost.isEmpty() ? QString() : u"-J %1 "_s.arg(remote.jumpHost);
        const QString host = plainText(input.host);
        question.sections.push_back({remote.login.isEmpty()
                                         ? tr("Not included: run this yourself on %1").arg(host)
                                         : tr("On %1 (ssh %2)").arg(host, QString(jump + remote.login)),
                                     {u"$ "_s + (remote.login.isEmpty() ? input.pasted() : remote.shell)}});
        if (remote.login.isEmpty()) {
            byHand << u"%1$ %2"_s.arg(host, input.pasted());
            continue;
        }
        wanted.push_back(input);
        remarks << (isImage ? tr("The pulled image stays on the host.")
                            : tr("The dump reads the whole database, and holds your users' data."));
    }
    if (wanted.empty())
        return DialogPrompts().showError(this, question.title,
                                         tr("Rollcall has no ssh login for this. Add one in Setup, or run these "
                                            "commands yourself."),
                                         byHand.join(u"\n\n"_s));
    const QString folder = m_folder->text().trimmed();
    question.text = tr("Run these commands? Their output is saved in %1, where only you can read it, and deleted when "
                       "the trial's dialog closes.")
                        .arg(folder.isEmpty() ? usualTrialFolder() : folder) +
                    u"\n\n"_s + remarks.join(u' ');
    DialogPrompts().confirm(this, question, [this, wanted] { fetch(wanted); });
}

/// One after the other; the first failure ends it.
void TrialDialog::fetch(std::vector<TrialInput> inputs)
{
    const TrialInput input = inputs.front();
    inputs.erase(inputs.begin());
    m_fetch = std::make_unique<TrialFetch>(*m_clock, input, expandHome(m_folder->text().trimmed()));
    connect(m_fetch.get(), &TrialFetch::progressed, this, [this, input](qint64 bytes) { showFetching(input, bytes); });
    connect(m_fetch.get(), &TrialFetch::finished, this, [this, input, inputs](const Result<QString> &path) {
        if (!path)
            return stopFetching(trialRefusal(path.error(), words::wording()));
        m_fetched[input.kind] = {std::move(m_fetch), path.value()};
        fieldOf(input.kind)->setText(path.value());
        if (!inputs.empty())
            return fetch(inputs);
        speech::setStatus(*m_line, tr("Fetching is done. Closing this dialog deletes the fetched files."));
        (m_start->isEnabled() ? static_cast<QWidget *>(m_start) : m_release)->setFocus();
    });
    m_bar->setMaximum(0);
    showFetching(input, 0);
    showState();
}

void TrialDialog::showFetching(const TrialInput &input, qint64 bytes)
{
    const QString text = input.kind == TrialInput::Kind::Dump ? tr("Fetching the dump from %1: %2")
                                                              : tr("Fetching the image from %1: %2");
    m_line->setText(text.arg(plainText(input.host), QLocale().formattedDataSize(bytes, 1, QLocale::DataSizeSIFormat)));
}

void TrialDialog::stopFetching(const QString &why)
{
    if (!m_fetch) // it ended while the question was open
        return;
    m_fetch->disconnect(this);
    m_fetch.release()->deleteLater();
    speech::setStatus(*m_line, why);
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
    const bool isBusy = m_run || m_fetch;
    m_fields->setEnabled(!isBusy);
    m_open->setEnabled(!isBusy);
    m_fetchButton->setEnabled(!isBusy);
    m_start->setEnabled(!isBusy && !m_dump->text().trimmed().isEmpty() && !m_release->text().trimmed().isEmpty());
    m_line->setVisible(!m_line->text().isEmpty());
    m_bar->setVisible(isBusy);
}

void TrialDialog::reject()
{
    if (m_fetch) {
        DialogPrompts().confirm(this,
                                {.title = tr("Stop fetching?"),
                                 .text = tr("The connection is closed, and the unfinished file is deleted."),
                                 .confirm = tr("&Stop Fetching"),
                                 .typed = {},
                                 .refuse = tr("&Keep Fetching"),
                                 .destroys = true},
                                [this] { stopFetching(tr("Fetching was stopped, and the unfinished file deleted.")); });
        return;
    }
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
