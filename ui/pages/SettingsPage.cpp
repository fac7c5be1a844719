// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/SettingsPage.h"

#include "base/Duration.h"
#include "health/wording/Wording.h"
#include "ui/Languages.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/Mnemonic.h"
#include "ui/widgets/NotificationSettings.h"
#include "ui/widgets/ScrollArea.h"
#include "ui/widgets/SegmentedSwitch.h"
#include "ui/widgets/SettingRows.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/TabOrder.h"

#include <QAction>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QTimeEdit>
#include <QVBoxLayout>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr std::array Tiers{&Retention::raw, &Retention::minute, &Retention::hour};
constexpr qint64 Day = 86'400'000;

/// Everything that can be read in a section.
QString textOf(const QWidget &section)
{
    QStringList texts;
    for (const QLabel *label : section.findChildren<QLabel *>())
        texts << label->text();
    for (const QAbstractButton *button : section.findChildren<QAbstractButton *>())
        texts << button->text();
    for (const QMenu *menu : section.findChildren<QMenu *>()) {
        for (const QAction *action : menu->actions())
            texts << action->text();
    }
    for (const QComboBox *choice : section.findChildren<QComboBox *>()) {
        for (int i = 0; i < choice->count(); ++i)
            texts << choice->itemText(i);
    }
    return withoutMnemonic(texts.join(u' '));
}

/// One button, which triggers the only action or opens a menu of all.
QWidget *buttonFor(const QString &text, const QString &name, const QList<QAction *> &actions)
{
    QPushButton *button = newButton(text, name, ButtonRole::Plain);
    button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    if (actions.size() == 1) {
        QObject::connect(button, &QPushButton::clicked, actions.front(), &QAction::trigger);
    } else {
        button->setMenu(new QMenu(button));
        button->menu()->addActions(actions);
    }
    return button;
}

/// Scrolling the page must not change the setting that passes under the pointer.
class WheelGuard final : public QObject
{
public:
    using QObject::QObject;
    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::Wheel)
            event->ignore();
        return event->type() == QEvent::Wheel;
    }
};

} // namespace

SettingsPage::SettingsPage(const PageContext &context, Notifications *notifications, Languages *languages,
                           const QList<QAction *> &clusterActions, QAction *keys, QWidget *parent)
    : Page(context, parent)
{
    m_sections.push_back({tr("Appearance"), tr("theme, dark mode, light, contrast, colours, text size, font, zoom"),
                          [this] { return makeAppearance(); }});
    if (notifications)
        m_sections.push_back({tr("Notifications"),
                              tr("mute, silence, quiet hours, do not disturb, alerts, reminders, tray, command"),
                              [this, notifications] { return new NotificationSettings(m_theme, *notifications); }});
    if (languages)
        m_sections.push_back({tr("Language"), tr("language, translation, locale, English, German"),
                              [this, languages] { return makeLanguage(*languages); }});
    if (!m_clusters.isRecorded()) {
        m_sections.push_back(
            {tr("Retention"), tr("history, keep, disk space, storage, days"), [this] { return makeRetention(); }});
        m_sections.push_back({tr("Cluster"), tr("nodes, token, interval, timeout"), [clusterActions] {
                                  return buttonFor(tr("Manage Cluster"), u"settings.cluster"_s, clusterActions);
                              }});
    }
    m_sections.push_back({tr("Keyboard"), tr("keys, shortcuts"),
                          [keys] { return buttonFor(withoutMnemonic(keys->text()), u"settings.keys"_s, {keys}); }});
}

void SettingsPage::build()
{
    QWidget *sheet = makeSheet();
    const auto limit = [this, sheet] { sheet->setMaximumWidth(m_theme.proseWidth()); };
    limit();
    connect(&m_theme, &Theme::changed, this, limit);
    auto *area = new ScrollArea(this);
    auto *centred = new QHBoxLayout;
    area->body()->addLayout(centred);
    centred->setSpacing(0);
    centred->addStretch();
    centred->addWidget(sheet, 1);
    centred->addStretch();
    makeBody(1.5, 0)->addWidget(area, 1);
}

QWidget *SettingsPage::makeSheet()
{
    m_search = new QLineEdit(this);
    m_search->setObjectName(u"settingsSearch"_s);
    m_search->setAccessibleName(tr("Search the settings"));
    m_search->setPlaceholderText(tr("Search the settings"));
    m_search->setClearButtonEnabled(true);
    connect(m_search, &QLineEdit::textChanged, this, &SettingsPage::filter);

    auto *sheet = new QWidget;
    auto *column = new QVBoxLayout(sheet);
    column->setContentsMargins(0, 0, 0, m_theme.gap());
    column->setSpacing(m_theme.gap());
    column->addWidget(m_search);
    for (Section &section : m_sections) {
        auto *card = new Card(m_theme, section.title, sheet);
        card->body()->addWidget(section.make());
        column->addWidget(card);
        section.widget = card;
    }
    m_nothing = new Label(m_theme, Label::Role::Muted, tr("No setting matches. Escape shows all again."), sheet);
    m_nothing->setObjectName(u"noSetting"_s);
    m_nothing->hide();
    column->addWidget(m_nothing);
    column->addStretch(1);
    auto *guard = new WheelGuard(this);
    for (QWidget *control : sheet->findChildren<QWidget *>()) {
        if (qobject_cast<QComboBox *>(control) || qobject_cast<QTimeEdit *>(control))
            control->installEventFilter(guard);
    }
    return sheet;
}

QComboBox *SettingsPage::addChoice(SettingRows &rows, const QString &label, const QString &name)
{
    auto *choice = new QComboBox(&rows);
    choice->setObjectName(name);
    choice->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    choice->setMinimumContentsLength(16);
    rows.addRow(label, choice);
    return choice;
}

QWidget *SettingsPage::makeAppearance()
{
    auto *rows = new SettingRows(m_theme, this);
    // In the order of Theme::Choice.
    auto *theme =
        new SegmentedSwitch(m_theme, tr("Theme"), {tr("System"), tr("Light"), tr("Dark"), tr("High contrast")});
    theme->setObjectName(u"theme"_s);
    rows->addRow(tr("Theme"), theme);
    QComboBox *size = addChoice(*rows, tr("Text size"), u"textSize"_s);
    for (int percent = 100; percent <= 200; percent += 10)
        size->addItem(tr("%1 %").arg(percent), percent);
    const auto show = [this, theme, size] {
        theme->setCurrentIndex(static_cast<int>(m_theme.choice()));
        size->setCurrentIndex(size->findData(qRound(m_theme.textScale() * 100)));
    };
    show();
    connect(&m_theme, &Theme::changed, this, show);
    connect(theme, &SegmentedSwitch::activated, this,
            [this](int index) { m_theme.setChoice(static_cast<Theme::Choice>(index)); });
    connect(size, &QComboBox::activated, this,
            [this, size] { m_theme.setTextScale(size->currentData().toDouble() / 100); });
    return rows;
}

QWidget *SettingsPage::makeLanguage(Languages &languages)
{
    auto *rows = new SettingRows(m_theme, this);
    QComboBox *choice = addChoice(*rows, tr("Display language"), u"language"_s);
    choice->addItem(tr("Like the desktop"));
    for (const QString &code : Languages::available())
        choice->addItem(Languages::nameOf(code), code);
    choice->setCurrentIndex(std::max(0, choice->findData(languages.choice())));
    connect(choice, &QComboBox::activated, this,
            [&languages, choice] { languages.setChoice(choice->currentData().toString()); });
    return rows;
}

QWidget *SettingsPage::makeRetention()
{
    auto *rows = new SettingRows(m_theme, this);
    m_retentionHint = rows->addHint(u"retentionHint"_s);
    m_retention = {addChoice(*rows, tr("Every sample"), u"keepRaw"_s),
                   addChoice(*rows, tr("By minute"), u"keepMinutes"_s),
                   addChoice(*rows, tr("By hour, and incidents"), u"keepHours"_s)};
    for (std::size_t tier = 0; tier < Tiers.size(); ++tier)
        connect(m_retention[tier], &QComboBox::activated, this, [this, tier] { changeRetention(tier); });
    connect(&m_clusters, &OpenClusters::changed, this, [this](ClusterKey key) {
        if (key == m_cluster && m_clusters.state(key)->file != m_file)
            showRetention();
    });
    return rows;
}

void SettingsPage::showRetention()
{
    if (!m_retentionHint)
        return;
    m_file = m_cluster.isOpen() ? m_clusters.state(m_cluster)->file : nullptr;
    m_retentionHint->setText(
        m_file
            ? tr("How long the history of %1 is kept. Saved in its cluster file.").arg(Wording::plain(m_file->name, 60))
            : tr("Each cluster has its own retention. Open one to change it."));
    const Retention retention = m_file ? m_file->retention : Retention{};
    for (std::size_t tier = 0; tier < Tiers.size(); ++tier) {
        const qint64 current = (retention.*Tiers[tier]).count();
        QComboBox *choice = m_retention[tier];
        choice->clear();
        for (const qint64 length :
             std::set{current, Day, 7 * Day, 14 * Day, 30 * Day, 90 * Day, 365 * Day, 730 * Day, 1825 * Day})
            choice->addItem(length % Day == 0 ? tr("%n day(s)", nullptr, static_cast<int>(length / Day))
                                              : formatDuration(Milliseconds(length)),
                            length);
        choice->setCurrentIndex(choice->findData(current));
        choice->setEnabled(m_file != nullptr);
    }
}

void SettingsPage::changeRetention(std::size_t tier)
{
    const Milliseconds length(m_retention[tier]->currentData().toLongLong());
    const QString lengthText = m_retention[tier]->currentText();
    Retention wanted = m_file->retention;
    const bool isShorter = length < wanted.*Tiers[tier];
    // Finer data is never kept for longer than coarser data.
    for (std::size_t each = 0; each < Tiers.size(); ++each) {
        Milliseconds &kept = wanted.*Tiers[each];
        kept = each == tier ? length : each < tier ? std::min(kept, length) : std::max(kept, length);
    }
    if (wanted == m_file->retention)
        return;
    showRetention(); // the old values, until the cluster has the new ones
    const auto apply = [this, cluster = m_cluster, wanted] {
        const Result<void> done = cluster.isOpen() ? m_clusters.setRetention(cluster, wanted) : Result<void>();
        if (!done)
            m_prompts.showError(this, tr("The retention was not changed"), done.error().message, {});
    };
    if (!isShorter)
        return apply();
    m_prompts.confirm(
        this,
        {.title = tr("Keep less history"),
         .text = tr("Data of this kind that is older than %1 will be deleted. This cannot be undone.").arg(lengthText),
         .confirm = tr("Delete Older Data"),
         .typed = m_file->environment == ClusterFile::Environment::Production ? m_file->name : QString(),
         .destroys = true},
        apply);
}

void SettingsPage::filter()
{
    const QStringList words = m_search->text().split(u' ', Qt::SkipEmptyParts);
    const bool isTitle = std::ranges::count(m_sections, m_search->text(), &Section::title) > 0;
    bool isAnyShown = false;
    for (const Section &section : m_sections) {
        const QString text = isTitle ? section.title : QString(section.keywords + u' ' + textOf(*section.widget));
        const bool matches = std::ranges::all_of(
            words, [&text](const QString &word) { return text.contains(word, Qt::CaseInsensitive); });
        section.widget->setVisible(matches);
        isAnyShown = isAnyShown || matches;
    }
    speech::showStatus(*m_nothing, !isAnyShown);
}

void SettingsPage::showCluster(ClusterKey cluster)
{
    m_cluster.set(cluster);
    if (!m_search)
        build();
    showRetention();
}

void SettingsPage::entered()
{
    m_search->setFocus();
    speech::say(*this, title()); // the page has no heading to be read
}

void SettingsPage::reveal(const Link &link)
{
    m_search->setText(link.search);
    m_search->selectAll();
    if (const auto section = std::ranges::find(m_sections, link.search, &Section::title); section != m_sections.end())
        moveFocus(*section->widget, true);
}

bool SettingsPage::takeEscape()
{
    const bool isFiltered = !m_search->text().isEmpty();
    m_search->clear();
    return isFiltered;
}

QWidget *SettingsPage::filterField()
{
    return m_search;
}

} // namespace rollcall
