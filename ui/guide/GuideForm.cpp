// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/GuideForm.h"

#include "base/TypedText.h"
#include "guide/plan/DataPlan.h"
#include "guide/procedure/WantedSettings.h"
#include "ui/models/Words.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/FieldRow.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/Mnemonic.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QShortcut>
#include <QSignalBlocker>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Replaces the choices only if they differ, so that an open list stays open.
void fill(QComboBox &box, const std::vector<GuideDraft::Choice> &choices, const QString &chosen)
{
    const QSignalBlocker quiet(box);
    bool isSame = box.count() == static_cast<int>(choices.size());
    for (int i = 0; isSame && i < box.count(); ++i) {
        const GuideDraft::Choice &choice = choices[static_cast<std::size_t>(i)];
        isSame = box.itemData(i).toString() == choice.id && box.itemText(i) == choice.text;
    }
    if (!isSame) {
        box.clear();
        for (const GuideDraft::Choice &choice : choices)
            box.addItem(choice.text, choice.id);
    }
    const int index = box.findData(chosen);
    if (box.isEditable() && !box.hasFocus() && (index < 0 || box.currentIndex() != index || !isSame)) {
        box.setCurrentIndex(index);
        box.setEditText(index < 0 ? chosen : box.itemText(index));
        box.lineEdit()->setCursorPosition(0);
    } else if (!box.isEditable()) {
        box.setCurrentIndex(index < 0 ? 0 : index);
    }
}

} // namespace

GuideForm::GuideForm(GuideDraft &draft, const Theme &theme, QWidget *parent) : QWidget(parent), m_draft(draft)
{
    setObjectName(u"guideForm"_s);
    auto *choices = new QWidget(this);
    FieldRow row(choices, theme);
    choices->layout()->setSpacing(theme.unit());
    // These two read as a sentence without their labels, which only give them a name and a key.
    const auto addBare = [&](const QString &label, const QString &name) {
        auto *box = new QComboBox(this);
        box->setObjectName(name);
        box->setAccessibleName(withoutMnemonic(label).remove(u':'));
        box->setSizeAdjustPolicy(QComboBox::AdjustToContents);
        connect(new QShortcut(QKeySequence::mnemonic(label), box), &QShortcut::activated, box,
                [box] { box->setFocus(Qt::ShortcutFocusReason); });
        row.addWidget(box);
        return box;
    };
    m_procedure = addBare(tr("&Procedure:"), u"guideProcedure"_s);
    setFocusProxy(m_procedure);
    m_from = new Label(theme, Label::Role::Muted, {}, this);
    m_from->setWordWrap(false);
    row.addWidget(m_from);
    m_version = addBare(tr("To ve&rsion:"), u"guideVersion"_s);
    m_version->setEditable(true);
    m_version->setMinimumWidth(theme.unit(16));
    m_version->lineEdit()->setAccessibleName(m_version->accessibleName());
    m_version->setInsertPolicy(QComboBox::NoInsert);
    m_node = row.addChoice(tr("&Node:"), "guideNode");
    m_keys = new QLineEdit(this);
    m_keys->setPlaceholderText(tr("ServiceSettings.SiteURL, …"));
    m_keys->setMinimumWidth(theme.unit(30));
    row.addField(tr("&Settings:"), m_keys, "guideKeys");
    const auto addLine = [&](const QString &label, const char *name, const QString &hint, int width) {
        auto *line = new QLineEdit(this);
        line->setPlaceholderText(hint);
        line->setMinimumWidth(theme.unit(width));
        row.addField(label, line, name);
        return line;
    };
    m_postgres = addLine(tr("To ve&rsion:"), "guidePostgres", QString::number(AdvisedPostgres), 6);
    m_folder = addLine(tr("Fol&der on the host:"), "guideFolder", u"/var/backups/mattermost"_s, 36);
    m_backup =
        addLine(tr("Fol&der or dump on the host:"), "guideBackup", u"/var/backups/mattermost/mattermost-…"_s, 54);
    m_inDatabase = new QCheckBox(tr("Configuration in the &database"), this);
    m_inDatabase->setObjectName(u"guideInDatabase"_s);
    row.addWidget(m_inDatabase);

    m_install = row.addChoice(tr("&Installed from:"), "guideInstall");
    m_install->addItem(tr("Choose…"));
    m_install->addItem(tr("Tarball"), static_cast<int>(InstallSettings::Kind::Tarball));
    m_install->addItem(tr("Debian package"), static_cast<int>(InstallSettings::Kind::Package));
    m_install->setToolTip(tr("Decides the commands. Kept in the cluster file."));
    addOptions(choices, theme);

    m_typing = new QTimer(this);
    m_typing->setSingleShot(true);
    m_typing->setInterval(300);
    connectControls();
    connect(&draft, &GuideDraft::changed, this, &GuideForm::refresh);
    setInstallAsked(false);
    refresh();
}

QWidget *GuideForm::newMaintenanceRow(const Theme &theme)
{
    auto *fields = new QWidget(this);
    FieldRow row(fields, theme);
    m_command = new QLineEdit(this);
    m_command->setPlaceholderText(tr("Optional; runs on each node"));
    m_command->setMinimumWidth(theme.unit(44));
    row.addField(tr("Co&mmand:"), m_command, "guideCommand");
    m_reboots = new QCheckBox(tr("Re&boot"), this);
    m_reboots->setObjectName(u"guideReboots"_s);
    row.addWidget(m_reboots);
    m_ownVersion = new QLineEdit(this);
    m_ownVersion->setPlaceholderText(tr("Unchanged"));
    row.addField(tr("New ve&rsion:"), m_ownVersion, "guideOwnVersion");
    return fields;
}

void GuideForm::addOptions(QWidget *choices, const Theme &theme)
{
    m_maintenance = newMaintenanceRow(theme);
    m_options = new QWidget(this);
    FieldRow row(m_options, theme);
    m_strategy = row.addChoice(tr("H&ow:"), "guideStrategy");
    m_soak = row.addChoice(tr("Soa&k time:"), "guideSoak");
    m_soak->setToolTip(tr("How long each node is watched before the next one"));
    for (const int minutes : {1, 2, 5, 10, 30})
        m_soak->addItem(tr("%n minute(s)", nullptr, minutes), minutes * 60);
    m_soak->setCurrentIndex(1);
    m_unfold = newButton(tr("Options"), u"guideOptions"_s, ButtonRole::Link, this);
    m_unfold->setCheckable(true);
    connect(m_unfold, &QPushButton::toggled, this, &GuideForm::refresh);
    // While they are folded, their keys unfold them.
    for (const QLabel *label : m_options->findChildren<QLabel *>()) {
        auto *key = new QShortcut(QKeySequence::mnemonic(label->text()), m_unfold);
        connect(m_unfold, &QPushButton::toggled, key, [key](bool isOpen) { key->setEnabled(!isOpen); });
        connect(key, &QShortcut::activated, this, [this, label] {
            m_unfold->setChecked(true);
            if (label->isVisible())
                label->buddy()->setFocus(Qt::ShortcutFocusReason);
        });
    }
    auto *line = new QHBoxLayout;
    line->addWidget(choices, 1);
    line->addWidget(m_unfold);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(theme.unit());
    column->addLayout(line);
    column->addWidget(m_maintenance);
    column->addWidget(m_options);
}

void GuideForm::connectControls()
{
    connect(m_procedure, &QComboBox::activated, this,
            [this] { m_draft.setProcedure(m_procedure->currentData().toString()); });
    connect(m_strategy, &QComboBox::activated, this,
            [this] { m_draft.setStrategy(m_strategy->currentData().toString()); });
    connect(m_node, &QComboBox::activated, this, [this] { m_draft.setNode(m_node->currentData().toString()); });
    connect(m_soak, &QComboBox::currentIndexChanged, this, [this] { m_draft.setSoak(soak()); });
    connect(m_inDatabase, &QCheckBox::clicked, &m_draft, &GuideDraft::setConfigInDatabase);
    connect(m_install, &QComboBox::activated, this, [this](int index) {
        if (index > 0)
            Q_EMIT installChosen(static_cast<InstallSettings::Kind>(m_install->currentData().toInt()));
    });
    connect(m_version, &QComboBox::activated, this, [this](int index) {
        m_typing->stop();
        m_draft.setVersion(m_version->itemData(index).toString());
    });
    connect(m_version, &QComboBox::editTextChanged, m_typing, qOverload<>(&QTimer::start));
    connect(m_keys, &QLineEdit::textEdited, m_typing, qOverload<>(&QTimer::start));
    // At once, so that a procedure never starts with half of its command.
    connect(m_command, &QLineEdit::textEdited, this,
            [this](const QString &text) { m_draft.setValue(u"command"_s, text.trimmed()); });
    connect(m_postgres, &QLineEdit::textEdited, &m_draft, &GuideDraft::setVersion);
    for (const auto &[line, name] : {std::pair(m_folder, u"backupFolder"_s), {m_backup, u"backup"_s}})
        connect(line, &QLineEdit::textEdited, this,
                [this, key = name](const QString &text) { m_draft.setValue(key, typedValue(text)); });
    connect(m_ownVersion, &QLineEdit::textEdited, &m_draft, &GuideDraft::setVersion);
    connect(m_reboots, &QCheckBox::clicked, this,
            [this](bool isOn) { m_draft.setValue(u"reboots"_s, isOn ? u"yes"_s : QString()); });
    connect(m_typing, &QTimer::timeout, this, [this] {
        // An item's text says more than its version.
        const int item = m_version->findText(m_version->currentText());
        const QString version =
            item < 0 ? m_version->currentText().section(u", "_s, 0, 0) : m_version->itemData(item).toString();
        if (m_draft.isUpgrade() && version.trimmed() != m_draft.request().to)
            m_draft.setVersion(version);
        if (m_draft.needsKeys())
            m_draft.setKeys(wantedsettings::wordsOf(m_keys->text()));
    });
}

Milliseconds GuideForm::soak() const
{
    return std::chrono::seconds(m_soak->currentData().toInt());
}

void GuideForm::setRehearsal(bool isRehearsal)
{
    constexpr int Seconds = 10;
    if (isRehearsal == (m_soak->findData(Seconds) == 0))
        return;
    if (isRehearsal)
        m_soak->insertItem(0, words::age(std::chrono::seconds(Seconds)), Seconds);
    else
        m_soak->removeItem(0);
    m_soak->setCurrentIndex(isRehearsal ? 0 : 1);
}

void GuideForm::setInstallAsked(bool isAsked)
{
    m_install->parentWidget()->setVisible(isAsked);
}

bool GuideForm::isInstallAsked() const
{
    return !m_install->parentWidget()->isHidden();
}

void GuideForm::setKeys(const QString &line)
{
    const QStringList keys = wantedsettings::wordsOf(line);
    m_keys->setText(wantedsettings::line(keys));
    m_keys->setCursorPosition(0);
    m_draft.setKeys(keys);
}

void GuideForm::refresh()
{
    const ProcedureRequest &request = m_draft.request();
    fill(*m_procedure, m_draft.procedures(), request.procedure);
    fill(*m_version, m_draft.versions(), request.to);
    const std::vector<GuideDraft::Choice> strategies = m_draft.strategies();
    fill(*m_strategy, strategies, request.strategy);
    std::vector<GuideDraft::Choice> nodes{{{}, tr("Choose…")}};
    for (const QString &name : m_draft.needsNode() ? m_draft.nodes() : QStringList())
        nodes.push_back({name, Wording::plain(name, 64)});
    fill(*m_node, nodes, request.node);

    m_from->setText(m_draft.running() ? tr("from %1 to").arg(m_draft.running()->toString())
                                      : m_version->accessibleName());
    m_from->setVisible(m_draft.isUpgrade());
    m_version->setVisible(m_draft.isUpgrade());
    m_maintenance->setVisible(m_draft.isMaintenance());
    m_reboots->setChecked(request.values.contains(u"reboots"_s));
    if (const QString command = request.values.value(u"command"_s); m_command->text().trimmed() != command)
        m_command->setText(command);
    if (typedValue(m_ownVersion->text()) != request.to)
        m_ownVersion->setText(request.to);
    for (const auto &[line, isShown, text] :
         {std::tuple(m_postgres, request.kind().isDatabaseUpgrade(), request.to),
          {m_folder, request.kind().isBackup(), request.values.value(u"backupFolder"_s)},
          {m_backup, request.kind().isRestore(), request.values.value(u"backup"_s)}}) {
        line->parentWidget()->setVisible(isShown);
        if (typedValue(line->text()) != text)
            line->setText(text);
    }
    const bool hasOptions = !strategies.empty() ||
                            (m_draft.steps() != nullptr && !request.kind().copiesData() && !request.kind().isCleanUp());
    m_unfold->setVisible(hasOptions);
    m_options->setVisible(hasOptions && m_unfold->isChecked());
    m_strategy->parentWidget()->setVisible(!strategies.empty());
    m_node->parentWidget()->setVisible(m_draft.needsNode());
    m_keys->parentWidget()->setVisible(m_draft.needsKeys());
    m_inDatabase->setVisible(m_draft.needsKeys() || m_draft.isRepair());

    m_soak->parentWidget()->setVisible(m_draft.steps() != nullptr);
}

} // namespace rollcall
