// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/dialogs/ClusterEditor.h"

#include "base/TypedText.h"
#include "cluster/FilePaths.h"
#include "platform/NamedFile.h"
#include "platform/SavedFile.h"
#include "secrets/SecretVault.h"
#include "trust/OwnChange.h"
#include "ui/dialogs/ClusterEditorRow.h"
#include "ui/dialogs/DatabaseDialog.h"
#include "ui/dialogs/DialogLayout.h"
#include "ui/dialogs/SecretDialog.h"
#include "ui/help/Help.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/ScrollArea.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrapLayout.h"
#include "ui/widgets/WrappedLabel.h"

#include <QDir>
#include <QFormLayout>
#include <QKeyEvent>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScreen>
#include <QTabWidget>
#include <QTextBlock>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QString described(const FileFault &fault)
{
    return fault.path.isEmpty() ? fault.message : QString(fault.path + u": " + fault.message);
}

} // namespace

ClusterEditor::ClusterEditor(const Theme &theme, Prompts &prompts, const QString &path, const QByteArray &json,
                             QWidget *parent, EditorServices services)
    : QDialog(parent),
      m_theme(theme),
      m_prompts(prompts),
      m_services(std::move(services)),
      m_path(path),
      m_original(json),
      m_draft(json)
{
    setObjectName(u"clusterEditor"_s);
    setWindowTitle(path.isEmpty() ? tr("New cluster") : tr("Edit cluster file – %1").arg(path));
    offerHelp(*this, u"cluster-file-reference"_s);
    QVBoxLayout *column = newDialogColumn(theme, this);
    m_tabs = new QTabWidget(this);
    m_tabs->setDocumentMode(true);
    m_tabs->addTab(makeForms(), tr("&Form"));
    m_tabs->addTab(makeText(), tr("&JSON"));
    column->addWidget(m_tabs, 1);
    m_summary = new WrappedLabel(3, this);
    m_summary->setObjectName(u"faults"_s);
    column->addWidget(m_summary);

    auto *buttons = new WrapLayout;
    buttons->setSpacing(theme.unit(1));
    column->addLayout(buttons);
    m_undo = addButton(buttons, u"undo"_s, tr("Undo"), [this] { travel(&ClusterDraft::undo); });
    m_undo->setShortcut(QKeySequence::Undo);
    m_redo = addButton(buttons, u"redo"_s, tr("Redo"), [this] { travel(&ClusterDraft::redo); });
    m_redo->setShortcut(QKeySequence::Redo);
    buttons->addStretch();
    addButton(buttons, u"cancel"_s, tr("Cancel"), [this] { reject(); });
    m_save = addButton(buttons, u"save"_s, path.isEmpty() ? tr("&Save as…") : tr("&Save"), [this] { save(); });
    setButtonRole(m_save, ButtonRole::Primary)->setDefault(true);
    connect(m_tabs, &QTabWidget::currentChanged, this, &ClusterEditor::loadTab);
    loadTab();
    m_list->setFocus();
    resize(QSize(theme.unit(108), theme.unit(80)).boundedTo(screen()->availableSize() - QSize(16, 48)));
}

QPushButton *ClusterEditor::addButton(QLayout *row, const QString &name, const QString &title,
                                      const std::function<void()> &action)
{
    auto *button = new QPushButton(title);
    button->setObjectName(name);
    button->setAutoDefault(false);
    row->addWidget(button);
    connect(button, &QPushButton::clicked, this, action);
    return button;
}

QWidget *ClusterEditor::makeForms()
{
    auto *tab = new QWidget(this);
    auto *column = new QVBoxLayout(tab);
    column->setContentsMargins(0, m_theme.gap(), 0, 0);
    column->setSpacing(m_theme.gap());
    m_list = new QListWidget(tab);
    m_list->setAccessibleName(tr("Parts of the cluster file"));
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setUniformItemSizes(true);
    m_list->setMinimumWidth(m_theme.unit(24));
    styleItemView(*m_list, m_theme);
    auto *sides = new QHBoxLayout;
    column->addLayout(sides, 1);
    addListCard(m_theme, *sides, m_list);
    addDialogCard(m_theme, *sides, {}, 3)->addWidget(m_scroll = new ScrollArea(tab));
    auto *buttons = new WrapLayout;
    buttons->setSpacing(m_theme.unit(1));
    column->addLayout(buttons);
    addButton(buttons, u"addNode"_s, tr("Add &Node"), [this] {
        showForm(m_draft.addNode());
        m_rows.at(1)->setFocus(); // its URL
    });
    addButton(buttons, u"addDatabase"_s, tr("Add &Database…"), [this] { addDatabase(); });
    addButton(buttons, u"addProbe"_s, tr("Add &Probe"), [this] { showForm(m_draft.addProbe()); });
    m_remove = addButton(buttons, u"remove"_s, tr("&Remove"), [this] {
        m_draft.removeEntry(m_page.id);
        loadTab();
    });
    setButtonRole(m_remove, ButtonRole::Destructive);
    buttons->addStretch();
    m_test = addButton(buttons, u"test"_s, tr("&Test Connection"), [this] { testNode(); });
    connect(m_list, &QListWidget::currentRowChanged, this, [this](int row) { showForm(m_pages.value(row).id); });
    return tab;
}

QWidget *ClusterEditor::makeText()
{
    m_text = new QPlainTextEdit(this);
    m_text->setObjectName(u"json"_s);
    m_text->setAccessibleName(tr("The whole file as JSON"));
    m_text->setFont(m_theme.font(Theme::Text::Mono));
    m_text->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_text->setTabChangesFocus(true);
    connect(m_text, &QPlainTextEdit::textChanged, this, [this] {
        // toPlainText() would replace non-breaking spaces.
        const QString lineEnd = asUtf8(m_original).contains("\r\n") ? u"\r\n"_s : u"\n"_s;
        m_draft.setJson(m_text->document()->toRawText().replace(QChar::ParagraphSeparator, lineEnd).toUtf8());
        refresh();
    });
    return m_text;
}

void ClusterEditor::listForms()
{
    const QSignalBlocker blocker(m_list);
    m_pages = ClusterForms::pages(m_draft);
    const int count = static_cast<int>(m_pages.size());
    int current = std::clamp(m_list->currentRow(), 0, count - 1);
    while (m_list->count() > count)
        delete m_list->takeItem(count);
    for (int row = 0; row < count; ++row) {
        QListWidgetItem *item = row < m_list->count() ? m_list->item(row) : new QListWidgetItem(m_list);
        item->setText(m_pages.at(row).title);
        item->setSizeHint(QSize(0, fontMetrics().height() + m_theme.unit(1.25)));
        item->setData(Qt::ForegroundRole, {});
        if (m_pages.at(row).id == m_page.id)
            current = row;
    }
    m_page = m_pages.at(current);
    m_list->setCurrentRow(current);
}

void ClusterEditor::showForm(const QString &id)
{
    m_page.id = id;
    listForms();
    buildForm();
    refresh();
}

ClusterEditorRow *ClusterEditor::makeRow(const FormField &field, QWidget *page)
{
    auto *row = new ClusterEditorRow(m_theme, field, m_draft, m_services.secrets != nullptr, page);
    connect(row, &ClusterEditorRow::edited, this, [this, row](const QJsonValue &value) {
        m_draft.setValue(row->field().path, value);
        for (ClusterEditorRow *other : std::as_const(m_rows)) {
            if (other != row)
                other->load(); // a switch and its fields depend on each other
        }
        refresh();
    });
    connect(row, &ClusterEditorRow::secretWanted, this,
            [this](const QString &name) { (new SecretDialog(m_theme, *m_services.secrets, name, {}, this))->open(); });
    return row;
}

void ClusterEditor::buildForm()
{
    const QList<FormField> fields = ClusterForms::fields(m_page.id);
    if (!m_rows.isEmpty() && m_rows.first()->field().path == fields.first().path) {
        std::ranges::for_each(m_rows, &ClusterEditorRow::load);
        return;
    }
    m_rows.clear();
    auto *page = new QWidget;
    QFormLayout *form = newDialogForm(m_theme, page);
    form->setContentsMargins(0, 0, m_theme.unit(1), 0);
    form->setRowWrapPolicy(QFormLayout::WrapLongRows);
    for (const FormField &field : fields) {
        if (field.kind == FormField::Kind::Heading) {
            auto *heading = new Label(m_theme, Label::Role::Strong, field.label, page);
            heading->setContentsMargins(0, m_rows.isEmpty() ? 0 : m_theme.gap(), 0, 0);
            form->addRow(heading);
            continue;
        }
        auto *label = new QLabel(field.label, page);
        m_rows << makeRow(field, page);
        m_rows.last()->setMinimumWidth(m_theme.unit(28));
        label->setContentsMargins(2, 0, 2, 0);
        label->setBuddy(m_rows.last()->focusProxy());
        label->setToolTip(field.path);
        form->addRow(label, m_rows.last());
    }
    // The old form may be handling the key that led here.
    if (QWidget *old = m_scroll->takeWidget())
        old->deleteLater();
    m_scroll->setWidget(page);
    page->setAutoFillBackground(false);
    QWidget *previous = m_list;
    for (const ClusterEditorRow *row : std::as_const(m_rows)) {
        for (QWidget *control : row->findChildren<QWidget *>(Qt::FindDirectChildrenOnly)) {
            control->installEventFilter(this);
            if (control->focusPolicy() != Qt::NoFocus)
                setTabOrder(std::exchange(previous, control), control);
        }
    }
}

/// Text fields would take the undo keys for their own history.
bool ClusterEditor::eventFilter(QObject *watched, QEvent *event)
{
    const auto *key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event) : nullptr;
    if (!key || !(key->matches(QKeySequence::Undo) || key->matches(QKeySequence::Redo)))
        return QDialog::eventFilter(watched, event);
    travel(key->matches(QKeySequence::Undo) ? &ClusterDraft::undo : &ClusterDraft::redo);
    return true;
}

/// Undoes or redoes a step, and turns to the form in which it shows.
void ClusterEditor::travel(void (ClusterDraft::*step)())
{
    const ClusterDraft before = m_draft;
    (m_draft.*step)();
    const auto differs = [&](const QString &path) {
        return !path.isEmpty() && before.value(path) != m_draft.value(path);
    };
    for (const FormPage &page : ClusterForms::pages(m_draft)) {
        if (page.isEntry() ? differs(page.id)
                           : std::ranges::any_of(ClusterForms::fields(page.id), differs, &FormField::path)) {
            m_page = page;
            break;
        }
    }
    loadTab();
}

void ClusterEditor::loadTab()
{
    if (m_draft.isObject() && m_tabs->currentWidget() != m_text)
        return showForm(m_page.id);
    // The forms cannot show invalid JSON, so the text stays open until it is fixed.
    const QSignalBlocker tabsBlocker(m_tabs);
    const QSignalBlocker textBlocker(m_text);
    m_tabs->setCurrentWidget(m_text);
    if (const QString text = QString::fromUtf8(m_draft.toJson()); text != m_text->toPlainText())
        m_text->setPlainText(text);
    refresh();
}

void ClusterEditor::refresh()
{
    const ClusterDraft::Check check = m_draft.check(m_path);
    if (m_tabs->currentWidget() == m_text)
        showTextFaults(check.faults);
    else
        showFormFaults(check.faults);
    if (const QStringList warnings = check.file ? check.file->warnings() : QStringList(); !warnings.isEmpty())
        summarize(warnings, m_theme.colours().warning);
    else if (check.file)
        summarize({tr("No problems found")}, m_theme.colours().secondary);
    m_save->setEnabled(check.file.has_value());
    m_undo->setEnabled(m_draft.canUndo());
    m_redo->setEnabled(m_draft.canRedo());
    m_remove->setEnabled(m_page.isEntry());
    m_test->setVisible(m_services.testNode && m_page.isEntry() && !m_page.id.startsWith("probes"_L1));
    m_test->setEnabled(check.file.has_value());
}

bool ClusterEditor::isBlank(const QString &path) const
{
    const QJsonValue value = m_draft.value(path);
    const QJsonObject reference = value.toObject();
    return value.isUndefined() || value == u""_s || (reference.size() == 1 && reference.begin().value() == u""_s);
}

/// A field that has not been filled in yet is not shown as an error.
void ClusterEditor::showFormFaults(const std::vector<FileFault> &faults)
{
    listForms();
    const Colours &colours = m_theme.colours();
    QMap<QString, QString> messages;
    QStringList wrong;
    QStringList blank;
    for (const FileFault &fault : faults) {
        const auto place = ClusterForms::placeOf(fault.path);
        const auto page = std::ranges::find(m_pages, place ? place->page : QString(), &FormPage::id);
        if (!place || page == m_pages.end()) {
            wrong << described(fault);
            continue;
        }
        messages.insert(place->field.path, m_draft.value(place->field.path) == u""_s ? tr("Required") : fault.message);
        if (isBlank(place->field.path)) {
            blank << tr("Fill in “%1” under %2").arg(place->field.label, page->title);
            continue;
        }
        wrong << tr("Correct “%1” under %2").arg(place->field.label, page->title);
        QListWidgetItem *item = m_list->item(static_cast<int>(page - m_pages.begin()));
        item->setText(u"! "_s + page->title);
        item->setForeground(colours.critical);
    }
    for (ClusterEditorRow *row : std::as_const(m_rows)) {
        const QString &path = row->field().path;
        // A field that was just emptied stays while it has the focus.
        const bool isShown =
            ClusterForms::applies(path, m_draft) || messages.contains(path) || row->isAncestorOf(focusWidget());
        static_cast<QFormLayout *>(row->parentWidget()->layout())->setRowVisible(row, isShown);
        const bool isReference = row->field().kind == FormField::Kind::Reference && !isBlank(path);
        row->setMessage(messages.value(path, isReference
                                                 ? tr("The name is saved in the file, so do not paste the secret here.")
                                                 : QString()),
                        messages.contains(path) && !isBlank(path) ? colours.critical : colours.secondary);
    }
    wrong.removeDuplicates();
    summarize(wrong.isEmpty() ? blank : wrong, wrong.isEmpty() ? colours.secondary : colours.critical);
}

void ClusterEditor::showTextFaults(const std::vector<FileFault> &faults)
{
    QStringList lines;
    QList<QTextEdit::ExtraSelection> marks;
    for (const FileFault &fault : faults) {
        lines << described(fault);
        if (fault.line <= 0)
            continue;
        lines.last().prepend(tr("line %1, column %2: ").arg(fault.line).arg(fault.column));
        QTextEdit::ExtraSelection mark;
        mark.format.setBackground(m_theme.colours().criticalSoft);
        mark.format.setProperty(QTextFormat::FullWidthSelection, true);
        mark.cursor = QTextCursor(m_text->document()->findBlockByNumber(fault.line - 1));
        marks << mark;
    }
    m_text->setExtraSelections(marks);
    summarize(lines, m_theme.colours().critical);
}

void ClusterEditor::summarize(const QStringList &lines, const QColor &ink)
{
    if (lines.isEmpty())
        return;
    QPalette colours = m_summary->palette();
    colours.setColor(QPalette::WindowText, ink);
    m_summary->setPalette(colours);
    speech::setStatus(*m_summary, lines.join(u" · "_s));
}

void ClusterEditor::addDatabase(const QString &servers)
{
    auto *dialog = new DatabaseDialog(m_theme, m_draft, m_services.secrets, this);
    dialog->suggest(servers);
    connect(dialog, &DatabaseDialog::entered, this, [this](const DatabaseAddress &address, const QString &entry) {
        if (!entry.isEmpty())
            m_newSecrets << entry;
        showForm(m_draft.addDatabase(address, entry));
        m_rows.first()->setFocus();
    });
    dialog->open();
}

/// With absolute paths; nothing if the draft has faults.
std::optional<ClusterFile> ClusterEditor::resolved(const ClusterDraft &draft) const
{
    std::optional<ClusterFile> file = draft.check(m_path).file;
    if (file)
        resolvePaths(*file, m_path.isEmpty() ? QDir::currentPath() : QFileInfo(m_path).absolutePath());
    return file;
}

std::vector<Agreement> ClusterEditor::typedAgreements(const Agreements &stored) const
{
    const std::optional<ClusterFile> before = resolved(ClusterDraft(m_original));
    const std::optional<ClusterFile> after = resolved(m_draft);
    // Whoever repairs a broken file has not written the rest of it.
    if (!after || (!before && !m_original.isEmpty()))
        return {};
    return agreementsOfOwnChange(stored, before ? &*before : nullptr, *after);
}

void ClusterEditor::testNode()
{
    std::optional<ClusterFile> file = resolved(m_draft);
    if (!file)
        return;
    if (!file->repeatedNodes.empty()) {
        // The forms count repeated nodes too, and each can be tested with its own settings.
        const QStringList names = m_draft.nodeNames();
        std::ranges::copy(std::exchange(file->repeatedNodes, {}), std::back_inserter(file->nodes));
        std::ranges::sort(file->nodes, {}, [&names](const Node &node) { return names.indexOf(node.name); });
        file->probes.clear(); // they refer to the former order
    }
    const TargetId entry{m_page.id.section(u'[', 1).chopped(1).toInt()};
    m_services.testNode(*file, m_page.id.startsWith("nodes"_L1) ? entry : file->databaseId(entry.index()), this);
}

void ClusterEditor::pinKey(TargetId node, const QString &pin)
{
    m_draft.setValue(u"nodes[%1].tls.pin"_s.arg(node.index()), pin);
    loadTab();
}

void ClusterEditor::reject()
{
    if (!m_draft.isModified())
        return QDialog::reject();
    m_prompts.confirm(this,
                      {.title = tr("Discard changes"),
                       .text = tr("Your changes to the cluster file have not been saved."),
                       .confirm = tr("Discard"),
                       .typed = {},
                       .refuse = tr("Keep Editing"),
                       .destroys = true},
                      [this] { QDialog::reject(); });
}

void ClusterEditor::done(int result)
{
    for (const QString &name : std::exchange(m_newSecrets, {})) {
        if (result != Accepted || !m_draft.keychainNames().contains(name))
            m_services.secrets->remove(name, [](const Result<void> &) {});
    }
    QDialog::done(result);
}

void ClusterEditor::save()
{
    const ClusterDraft::Check check = m_draft.check(m_path);
    if (!check.file)
        return;
    if (m_path.isEmpty()) {
        m_prompts.askSaveFile(this, tr("Save cluster file"), check.file->name + u".json"_s,
                              [this](const QString &path) {
                                  if (!path.isEmpty())
                                      write(path);
                              });
        return;
    }
    const Result<QByteArray> onDisk = NamedFile::readPatiently(m_path, m_original.size() + 1);
    if (onDisk ? onDisk.value() == m_original : onDisk.error().code != "file.too_large"_L1)
        return write(m_path);
    m_prompts.confirm(this,
                      {.title = tr("The file has changed"),
                       .text = tr("Another program has changed %1 since you opened it here.").arg(m_path),
                       .confirm = tr("Overwrite it"),
                       .typed = {},
                       .destroys = true},
                      [this] { write(m_path); });
}

void ClusterEditor::write(const QString &path)
{
    if (const Result<void> written = saveFile(path, m_draft.toJson()); !written) {
        m_prompts.showError(this, tr("Cannot save the cluster file"), path + u": " + written.error().message,
                            QString());
        return;
    }
    Q_EMIT saved(path);
    accept();
}

} // namespace rollcall
