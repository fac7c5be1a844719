// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/page/RecorderForm.h"

#include "base/PlainText.h"
#include "base/ScriptLines.h"
#include "base/TypedText.h"
#include "cluster/ExtraSettings.h"
#include "cluster/FieldForms.h"
#include "trust/HostAgreement.h"
#include "ui/models/Words.h"
#include "ui/setup/page/MissingSecretsCard.h"
#include "ui/widgets/CodeBlock.h"
#include "ui/widgets/Fold.h"
#include "ui/widgets/MarkedLine.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrapLayout.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

RecorderForm::RecorderForm(const Parts &parts, QString path, QString notePath)
    : SetupForm(parts, tr("Continue")),
      m_state(parts.state),
      m_path(std::move(path)),
      m_notePath(std::move(notePath)),
      m_note(RecorderNote::load(m_notePath)),
      m_isHere(new QCheckBox(tr("Record on this computer"))),
      m_fold(new Fold(m_theme, tr("Commands that this window runs there after the setup"))),
      m_commands(newCode({}))
{
    RecorderPlace known{{}, RecorderMachine::serviceName(QFileInfo(m_path).completeBaseName()), {}};
    if (const auto &recorder = before().extras->recorder)
        known = {recorder->ssh, recorder->cluster, {}};
    if (m_note && (known.isLocal() || m_note->place.isLocal() || m_note->place.isSameService(known)))
        known = m_note->place;
    addText(tr("Choose a machine that stays on and has Rollcall installed. You will see what is copied there before "
               "anything changes."));
    m_login = addField(tr("Login"), u"login"_s, known.login, u"ops@monitor"_s);
    m_name = addField(tr("Name there"), u"name"_s, known.name, u"production"_s);
    m_page = addField(tr("Status page"), u"page"_s, known.page, tr("Optional: %1").arg(u"/var/www/html/status.html"));
    m_isHere->setObjectName(u"isHere"_s);
    m_isHere->setChecked(m_note && known.isLocal());
    m_body->addWidget(m_isHere);
    m_fold->body()->addWidget(m_commands);
    m_body->addWidget(m_fold);
    for (const QLineEdit *field : {m_login, m_name, m_page})
        connect(field, &QLineEdit::textEdited, this, &RecorderForm::startOver);
    connect(m_isHere, &QCheckBox::toggled, this, &RecorderForm::startOver);
    startOver();
    if (isOwn())
        QMetaObject::invokeMethod(this, &SetupForm::submit, Qt::QueuedConnection);
}

RecorderPlace RecorderForm::place() const
{
    return {m_isHere->isChecked() ? QString() : typedValue(m_login->text()), typedValue(m_name->text()),
            typedValue(m_page->text())};
}

void RecorderForm::startOver()
{
    m_machine.reset();
    m_copy.reset();
    m_survey = {};
    // A path names the file of a recorder that was set up by hand.
    m_onlyConnects = !m_isHere->isChecked() && place().name.contains(u'/');
    beginStep(true);
    m_submit->setEnabled(true);
    m_submit->show();
    m_fold->setVisible(!m_isHere->isChecked());
    m_commands->setCode(words::visible(agreementOn(RecorderSettings{place().login, place().name}).name));
}

QString RecorderForm::apply()
{
    static const QRegularExpression pagePath(uR"(\A(~?/\P{C}+\.html)?\z)"_s);
    const RecorderPlace typed = place();
    if (!m_isHere->isChecked() && !isJumpHost(typed.login))
        return tr("Enter something like %1").arg(m_login->placeholderText());
    if (typed.name.isEmpty())
        return tr("Enter something like %1").arg(m_name->placeholderText());
    if (!pagePath.match(typed.page).hasMatch())
        return tr("For the status page, enter a full path that ends in .html.");
    if (!typed.isLocal())
        m_change->draft().setValue(u"recorder"_s, QJsonObject{{u"ssh"_s, typed.login}, {u"cluster"_s, typed.name}});
    return {};
}

std::vector<Agreement> RecorderForm::agreements(const ClusterFile &) const
{
    if (place().isLocal())
        return {};
    return {agreementOn(RecorderSettings{place().login, place().name})};
}

void RecorderForm::test(const ClusterFile &file)
{
    if (place().isLocal())
        passed();
    else if (m_onlyConnects)
        testLogins(std::make_unique<LoginTest>(m_means, file));
    else
        testLogins(std::make_unique<LoginTest>(
            m_means, std::vector<HostMachine>{{.node = place().login, .login = place().login}}));
}

void RecorderForm::passed()
{
    if (m_onlyConnects)
        return SetupForm::passed();
    m_machine = std::make_unique<RecorderMachine>(m_means, place(), m_path);
    m_machine->look([this](const Result<RecorderSurvey> &survey) {
        if (!survey)
            return showFailure(survey.error().message);
        m_survey = survey.value();
        noteStanding(false);
        if (m_page->text().isEmpty() && !m_page->isModified())
            m_page->setText(m_survey.page);
        if (m_survey.hasFile && !place().isLocal() && !isOwn())
            offerChoices();
        else
            readSecrets();
    });
}

void RecorderForm::noteStanding(bool isVerified)
{
    if (!isOwn())
        return;
    const RecorderNote former = *m_note;
    m_note->lingers = m_machine->lingers();
    m_note->nodeBeside = m_machine->nodeBeside(m_survey, *m_state);
    m_note->unreached = isVerified ? m_machine->unreached() : former.unreached;
    if (m_note != former && m_note->save(m_notePath))
        Q_EMIT prepared();
}

void RecorderForm::offerChoices()
{
    beginStep(true);
    addLine(tr("%1 already has the cluster “%2”. Connecting to it copies nothing.").arg(place().login, place().name));
    const auto join = [this] {
        startOver();
        m_onlyConnects = true;
        submit();
    };
    offer(tr("Connect"), u"connect"_s, join, ButtonRole::Primary);
    offer(tr("Replace…"), u"replace"_s, [this] { readSecrets(); });
}

void RecorderForm::readSecrets()
{
    if (!m_survey.preparedFor.isEmpty() && m_survey.preparedFor != before().name && !isOwn())
        return showFailure(
            tr("The cluster “%1” has this name there. Choose another.").arg(std::exchange(m_survey, {}).preparedFor));
    if (!m_survey.obstacle.isEmpty())
        return showFailure(m_survey.obstacle);
    showBusy(tr("Waiting for the keychain…"));
    m_copy = std::make_unique<RecorderCopy>(m_means, before(), place().isLocal());
    connect(m_copy.get(), &RecorderCopy::finished, this, &RecorderForm::review);
}

void RecorderForm::listCopies()
{
    addLine(place().isLocal() ? tr("The service watches this cluster file, and shares this window's history.")
                              : tr("%1 has Rollcall %2. The cluster file goes to %3.")
                                    .arg(place().login, m_survey.version.toString(), m_survey.file));
    if (!m_copy->items().empty())
        addLine(
            tr("These go to %1, as unencrypted files that are private to %2:").arg(m_survey.secrets, m_survey.user));
    for (const auto &[name, item] : m_copy->items()) {
        const QString purpose = item.isCertificate ? tr("The certificates in %1").arg(item.source.name)
                                                   : MissingSecretsCard::purposeOf(before(), item.source);
        m_lines->addWidget(new Label(m_theme, Label::Role::Strong, u"• "_s + plainText(purpose, 300)));
    }
}

void RecorderForm::review()
{
    if (!m_copy->fault().isEmpty())
        return showFailure(m_copy->fault());
    beginStep(true);
    listCopies();
    addLine(tr("The recorder may send what you have agreed to here. Rollcall starts it, and sends a test alert through "
               "each channel."));
    if (!m_survey.lingers)
        addLine(tr("It also turns on lingering, so that the services of %1 run without a login.").arg(m_survey.user));
    const RecorderCopy::Adapted adapted = m_copy->adaptedTo(m_survey.secrets);
    if (!adapted.newCommands.isEmpty()) {
        addLine(tr("The recorder may also run these read-only commands on the hosts:"));
        m_lines->addWidget(newCode(words::visible(asReadableLines(adapted.newCommands.join(u"\n\n")))));
    }
    const bool isNew = m_survey.preparedFor.isEmpty();
    QStringList warnings = adapted.notes;
    if (const QString node = m_machine->nodeBeside(m_survey, *m_state); !node.isEmpty())
        warnings.prepend(tr("%1 runs on this machine too. If the machine fails, nobody is alerted. Choose another "
                            "machine, or add a heartbeat.")
                             .arg(node));
    QStringList replaced = m_survey.replaced;
    if (isNew && (m_survey.isActive || m_survey.recorded.contains(place().name)))
        replaced << u"rollcall-record@"_s + place().name;
    else if (isNew && !m_survey.recorded.isEmpty() && !place().isLocal())
        warnings << tr("It already records %1. To connect to that instead, enter its name above.")
                        .arg(m_survey.recorded.join(u", "));
    for (const QString &each : std::as_const(replaced))
        warnings << tr("This replaces %1. Removing the recorder puts it back.").arg(each);
    if (!isNew && !isOwn())
        warnings << tr("This replaces the file and the secrets that were copied there before. They are not kept.");
    if (m_survey.isEdited)
        warnings << tr("The file was edited there. It is replaced, and a copy stays beside it.");
    if (m_note && !isOwn())
        warnings << tr("Your other recorder for this cluster keeps running until you remove it.");
    for (const QString &warning : std::as_const(warnings))
        addLine(warning, Tone::Warning);
    offer(
        !replaced.isEmpty() ? tr("Replace and Start")
        : isNew             ? tr("Copy and Start")
                            : tr("Update and Restart"),
        u"prepare"_s, [this] { prepare(); }, ButtonRole::Primary);
    offerRemoval();
}

void RecorderForm::prepare()
{
    showBusy(tr("Copying, and starting the service…"));
    m_machine = std::make_unique<RecorderMachine>(m_means, place(), m_path);
    m_machine->prepare(m_survey, *m_copy, [this](const Result<void> &result) {
        if (result || result.error().code != u"untouched")
            m_survey.preparedFor = before().name;
        if (!result)
            return showFailure(result.error().message);
        m_note = {place(), m_copy->digest(), m_machine->lingers()};
        Result<void> stored = m_note->save(m_notePath);
        if (stored && !place().isLocal())
            stored = m_change->write(agreements(before()));
        if (!stored)
            return showFailure(tr("The recorder was started, but not saved here: %1").arg(stored.error().message));
        Q_EMIT prepared();
        verify();
    });
}

void RecorderForm::verify()
{
    using Lines = std::vector<RecorderMachine::Line>;
    showBusy(tr("Checking from there…"));
    m_machine->verify(m_copy->adaptedTo(m_survey.secrets).file, [this](const Result<Lines> &result) {
        beginStep(false);
        for (const auto &line :
             result ? result.value() : Lines{{ConnectionReport::Mark::Failed, result.error().message}}) {
            addLine(line.text,
                    std::array{Tone::Ok, Tone::Neutral, Tone::Warning, Tone::Critical}.at(std::size_t(line.mark)));
            if (!line.command.isEmpty())
                m_lines->addWidget(newCode(words::visible(line.command)));
        }
        offer(
            tr("Done"), u"done"_s, [this] { Q_EMIT saved(); }, ButtonRole::Primary);
        offer(tr("Test Again"), u"verify"_s, [this] { verify(); });
        noteStanding(result.ok());
        Q_EMIT prepared();
    });
}

void RecorderForm::offerRemoval()
{
    const auto ask = [this] {
        beginStep(true);
        addLine(tr("This stops the recorder's alerts, for your colleagues too. It deletes the copied file and secrets, "
                   "and puts back what they replaced. The history stays."),
                Tone::Warning);
        offer(tr("Keep It"), u"keepRecorder"_s, [this] { readSecrets(); });
        offer(
            tr("Remove the Recorder"), u"confirmRemoval"_s, [this] { remove(); }, ButtonRole::Destructive);
    };
    if (!m_survey.preparedFor.isEmpty() || isOwn())
        offer(tr("Remove…"), u"remove"_s, ask, ButtonRole::Destructive);
}

void RecorderForm::remove()
{
    showBusy(tr("Removing…"));
    m_machine->undo([this](const Result<bool> &isRunning) {
        if (!isRunning)
            return showFailure(isRunning.error().message);
        if (isOwn())
            QFile::remove(m_notePath);
        m_change->restart();
        if (!isRunning.value() && before().extras->recorder == RecorderSettings{place().login, place().name})
            m_change->draft().setValue(u"recorder"_s, QJsonValue::Undefined);
        if (const Result<void> stored = m_change->write(); !stored)
            return showFailure(stored.error().message);
        Q_EMIT saved();
    });
}

void RecorderForm::beginStep(bool isEditable)
{
    forgetTest();
    // Otherwise the focus would move on to another row, where Enter does something else.
    if (QWidget *focused = window()->focusWidget();
        isAncestorOf(focused) &&
        (!isEditable || (focused == m_login && m_isHere->isChecked()) || qobject_cast<QPushButton *>(focused)))
        setFocus();
    m_submit->hide();
    m_submit->setEnabled(false);
    for (QWidget *field : QWidgetList{m_isHere, m_name, m_page})
        field->setEnabled(isEditable);
    m_login->setEnabled(isEditable && !m_isHere->isChecked());
    delete std::exchange(m_step, new QWidget(this));
    auto *column = new QVBoxLayout(m_step);
    column->setContentsMargins({});
    column->setSpacing(m_theme.unit());
    column->addLayout(m_lines = new QVBoxLayout);
    column->addLayout(m_buttons = new WrapLayout);
    m_buttons->setSpacing(m_theme.unit());
    m_body->addWidget(m_step);
    m_step->hide();
}

void RecorderForm::showBusy(const QString &text)
{
    beginStep(false);
    tell(text);
}

void RecorderForm::showFailure(const QString &text)
{
    beginStep(true);
    addLine(text, Tone::Critical);
    offer(tr("Try Again"), u"again"_s, [this] {
        startOver();
        submit();
    });
    offerRemoval();
}

void RecorderForm::addLine(const QString &text, std::optional<Tone> mark)
{
    const QString plain = plainText(text, 600);
    m_lines->addWidget(mark ? new MarkedLine(m_theme, *mark, plain) : new Label(m_theme, Label::Role::Body, plain));
}

void RecorderForm::offer(const QString &text, const QString &name, const std::function<void()> &act, ButtonRole role)
{
    QPushButton *button = newButton(text, name, role);
    button->setAutoDefault(false); // leaves Enter to the form, which ignores a key that is held down
    m_buttons->addWidget(button);
    // Queued, because the next step deletes the button.
    connect(
        button, &QPushButton::clicked, this,
        [act, alive = QPointer(button)] {
            if (alive)
                act();
        },
        Qt::QueuedConnection);
    button->show();
    if (!m_step->isHidden())
        return;
    m_step->show();
    if (isAncestorOf(window()->focusWidget()))
        button->setFocus();
    speech::say(*this, speech::textIn(*m_step));
}

} // namespace rollcall
