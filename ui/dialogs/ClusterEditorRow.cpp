// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/dialogs/ClusterEditorRow.h"

#include "cluster/Roles.h"
#include "ui/models/Words.h"
#include "ui/theme/Theme.h"

#include <QComboBox>
#include <QEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;
using Kind = FormField::Kind;

ClusterEditorRow::ClusterEditorRow(const Theme &theme, FormField field, const ClusterDraft &draft, bool canStore,
                                   QWidget *parent)
    : QWidget(parent), m_field(std::move(field)), m_draft(draft), m_message(new QLabel(this))
{
    const auto changed = [this] {
        refreshReference();
        Q_EMIT edited(value());
    };
    const bool isReference = m_field.kind == Kind::Reference;
    auto *controls = new QHBoxLayout;
    controls->setSpacing(theme.unit(1));
    QWidget *control = nullptr;
    if (isReference || isRole() || m_field.kind == Kind::Choice || m_field.kind == Kind::Switch) {
        makeChoice();
        controls->addWidget(control = m_choice, 3);
    }
    if (m_field.kind == Kind::TextMap || m_field.kind == Kind::JsonMap) {
        controls->addWidget(control = m_lines = new QPlainTextEdit(this));
        m_lines->setPlaceholderText(m_field.hint);
        m_lines->setTabChangesFocus(true);
        m_lines->setFixedHeight(fontMetrics().lineSpacing() * 5);
        m_lines->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        connect(m_lines, &QPlainTextEdit::textChanged, this, changed);
    } else if (isReference || isRole() || !control) {
        controls->addWidget(control = m_line = new QLineEdit(this), 3);
        m_line->setPlaceholderText(isReference ? tr("Its name, not the secret") : m_field.hint);
        connect(m_line, &QLineEdit::textChanged, this, changed);
    }
    if (isReference && canStore) {
        controls->addWidget(m_enter = new QPushButton(tr("Enter…"), this));
        m_enter->setObjectName(QString(m_field.path + u"Enter"));
        m_enter->setAutoDefault(false);
        connect(m_enter, &QPushButton::clicked, this, [this] { Q_EMIT secretWanted(m_line->text().trimmed()); });
    }
    control->setObjectName(m_field.path);
    control->setAccessibleName(m_field.label);
    setFocusProxy(m_choice ? m_choice : control);
    m_message->setObjectName(QString(m_field.path + u"Message"));
    m_message->setTextFormat(Qt::PlainText);
    m_message->setWordWrap(true);
    m_message->setFont(theme.font(Theme::Text::Caption));
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(2);
    column->addLayout(controls);
    column->addWidget(m_message);
    load();
}

void ClusterEditorRow::makeChoice()
{
    m_choice = new QComboBox(this);
    m_choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_choice->setMinimumContentsLength(6);
    m_choice->setFocusPolicy(Qt::StrongFocus);
    m_choice->installEventFilter(this);
    const auto shown = [this](const QString &word) {
        return m_field.path.endsWith("product"_L1) ? words::product(word) : word;
    };
    m_choice->addItem(
        m_field.choices.contains(m_field.hint) ? tr("Default (%1)").arg(shown(m_field.hint)) : m_field.hint, QString());
    for (const QString &word : std::as_const(m_field.choices))
        m_choice->addItem(shown(word), word);
    if (m_field.kind == Kind::Switch) {
        m_choice->addItem(tr("On"), u"on"_s);
        m_choice->addItem(tr("Off"), u"false"_s);
    } else if (m_field.kind == Kind::Reference) {
        m_choice->setObjectName(QString(m_field.path + u"Kind"));
        m_choice->setAccessibleName(tr("%1: where it is kept").arg(m_field.label));
        m_choice->addItem(tr("Keychain entry"), u"keychain"_s);
        m_choice->addItem(tr("Environment variable"), u"env"_s);
        m_choice->addItem(tr("File (mode 0600)"), u"file"_s);
    }
    connect(m_choice, &QComboBox::currentIndexChanged, this, &ClusterEditorRow::onChosen);
}

/// A choice if the node's product has roles, otherwise any word.
void ClusterEditorRow::offerRoles()
{
    const QString usual = m_draft.value(u"product"_s).toString();
    m_field.choices = roleWords(m_draft.value(m_field.path.section(u'.', 0, 0))[u"product"].toString(usual).toLower());
    const QSignalBlocker blocker(m_choice);
    m_choice->clear();
    m_choice->addItem(m_field.hint, QString());
    for (const QString &word : std::as_const(m_field.choices))
        m_choice->addItem(words::role(word), word);
    QWidget *shown = m_choice;
    QWidget *hidden = m_line;
    if (m_field.choices.isEmpty())
        std::swap(shown, hidden);
    hidden->hide();
    hidden->setObjectName(QString());
    shown->show();
    shown->setObjectName(m_field.path);
    shown->setAccessibleName(m_field.label);
    setFocusProxy(shown);
}

/// Scrolling through a form must not change the choices that pass under the pointer.
bool ClusterEditorRow::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::Wheel)
        return QWidget::eventFilter(watched, event);
    event->ignore();
    return true;
}

void ClusterEditorRow::onChosen()
{
    if (const QJsonValue old = m_draft.value(m_field.path); m_field.kind == Kind::Switch && old.isObject())
        m_switchedOff = old.toObject();
    if (m_line && m_line->text().isEmpty() && m_choice->currentData() == u"keychain"_s)
        m_line->setText(m_draft.newKeychainName(m_field.path.section(u'.', -1)));
    refreshReference();
    Q_EMIT edited(value());
}

void ClusterEditorRow::refreshReference()
{
    if (!m_line || !m_choice)
        return;
    if (m_field.kind == Kind::Reference)
        m_line->setVisible(m_choice->currentIndex() > 0);
    if (m_enter) {
        m_enter->setVisible(m_choice->currentData() == u"keychain"_s);
        m_enter->setEnabled(!m_line->text().trimmed().isEmpty());
    }
}

QJsonValue ClusterEditorRow::value() const
{
    if (!m_choice || (isRole() && m_field.choices.isEmpty()))
        return m_field.fromText(m_line ? m_line->text() : m_lines->toPlainText());
    const QString chosen = m_choice->currentData().toString();
    if (chosen.isEmpty())
        return QJsonValue::Undefined;
    if (m_field.kind == Kind::Reference && m_line)
        return QJsonObject{{chosen, m_line->text().trimmed()}};
    if (m_field.kind == Kind::Switch)
        return chosen == "on"_L1 ? QJsonValue(m_switchedOff) : QJsonValue(false);
    return chosen;
}

void ClusterEditorRow::load()
{
    const QSignalBlocker blocker(this);
    if (isRole())
        offerRoles();
    const QJsonValue stored = m_draft.value(m_field.path);
    QString text = m_field.toText(stored);
    QString chosen = m_field.kind == Kind::Switch && stored.isObject() ? u"on"_s : text;
    if (m_field.kind == Kind::Reference) {
        // A string in place of a reference is probably the secret, and is not shown.
        chosen = stored.toObject().keys().value(0, text);
        text = stored[chosen].toString();
    }
    if (m_choice) {
        const QSignalBlocker choiceBlocker(m_choice);
        m_choice->setCurrentIndex(
            stored.isUndefined() ? 0 : m_choice->findData(chosen.trimmed(), Qt::UserRole, Qt::MatchFixedString));
    }
    if (m_line && m_line->text() != text) {
        m_line->setText(text);
        m_line->setCursorPosition(0);
    }
    if (m_lines && m_lines->toPlainText() != text)
        m_lines->setPlainText(text);
    refreshReference();
}

void ClusterEditorRow::setMessage(const QString &text, const QColor &ink)
{
    QPalette colours = m_message->palette();
    colours.setColor(QPalette::WindowText, ink);
    m_message->setPalette(colours);
    m_message->setText(text);
    m_message->setVisible(!text.isEmpty());
    focusProxy()->setAccessibleDescription(text);
}

} // namespace rollcall
