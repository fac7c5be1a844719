// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/dialogs/MaintenanceDialog.h"

#include "alerts/sharing/AlertSilences.h"
#include "base/PlainText.h"
#include "guide/rollout/SharedWork.h"
#include "history/ClusterHistory.h"
#include "redaction/TypedSecrets.h"
#include "ui/dialogs/DialogLayout.h"
#include "ui/help/Help.h"
#include "ui/models/Words.h"
#include "ui/models/incidents/IncidentsModel.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/ParagraphDelegate.h"
#include "ui/widgets/Speech.h"

#include <QComboBox>
#include <QDateTimeEdit>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QScreen>
#include <QUuid>
#include <QVBoxLayout>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

MaintenanceDialog::MaintenanceDialog(const Theme &theme, const QStringList &nodes, ClusterHistory &history,
                                     QWidget *parent)
    : WrappingDialog(parent), m_history(&history)
{
    const QDateTime now = history.utc();
    setObjectName(u"maintenance"_s);
    setWindowTitle(tr("Maintenance Windows"));
    offerHelp(*this, u"maintenance"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    QVBoxLayout *layout = newDialogColumn(theme, this);
    auto *planned = new Card(theme, tr("Maintenance windows"), this);
    layout->addWidget(planned, 1);
    auto *note = new Label(theme, Label::Role::Muted,
                           tr("During a maintenance window, problems of its nodes are recorded but notify nobody. You "
                              "are notified of those that remain when the window ends."),
                           this);
    planned->body()->addWidget(note);
    m_list = new QListWidget(this);
    m_list->setObjectName(u"windows"_s);
    m_list->setAccessibleName(tr("Maintenance windows"));
    m_list->setMinimumHeight(theme.unit(10));

    m_list->setFrameShape(QFrame::NoFrame);
    new ParagraphDelegate(theme, *m_list); // owned by the list
    planned->body()->addWidget(m_list, 1);
    m_remove = new QPushButton(tr("Re&move"), this);
    m_remove->setObjectName(u"removeWindow"_s);
    m_remove->setAutoDefault(false); // Enter in a field adds the new window
    planned->addHeadWidget(setButtonRole(m_remove, ButtonRole::Destructive));

    QFormLayout *form = newDialogForm(theme);
    m_target = new QComboBox(this);
    m_target->setObjectName(u"windowTarget"_s);
    m_target->addItem(tr("The whole cluster"), QString());
    for (const QString &name : nodes)
        m_target->addItem(name, name);
    form->addRow(tr("&For:"), m_target);
    const auto field = [&](const QString &name, const QDateTime &value) {
        auto *edit = new QDateTimeEdit(value.toLocalTime(), this);
        edit->setObjectName(name);
        edit->setCalendarPopup(true);
        edit->setDisplayFormat(words::dateFormat() + u" HH:mm"_s);
        connect(edit, &QDateTimeEdit::dateTimeChanged, this, &MaintenanceDialog::check);
        return edit;
    };
    m_from = field(u"windowFrom"_s, now);
    m_to = field(u"windowTo"_s, now.addSecs(qint64{2} * 3600));
    form->addRow(tr("F&rom:"), m_from);
    form->addRow(tr("&To:"), m_to);
    m_repeat = new QComboBox(this);
    m_repeat->setObjectName(u"windowRepeat"_s);
    m_repeat->addItems({tr("Once"), tr("Every day at this time"), tr("Every week at this time")});
    form->addRow(tr("R&epeat:"), m_repeat);
    m_reason = new QLineEdit(this);
    m_reason->setObjectName(u"windowReason"_s);
    m_reason->setMaxLength(400);
    m_reason->setPlaceholderText(tr("What is being done"));
    form->addRow(tr("Rea&son:"), m_reason);
    m_notice = new QLineEdit(this);
    m_notice->setObjectName(u"windowNotice"_s);
    m_notice->setMaxLength(400);
    m_notice->setPlaceholderText(tr("Optional; shown at the top of the status page"));
    form->addRow(tr("Notice for &users:"), m_notice);
    addDialogCard(theme, *layout, tr("Schedule maintenance"))->addLayout(form);
    m_fault = new Label(theme, Label::Role::Muted, {}, this);
    m_fault->setObjectName(u"windowFault"_s);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    buttons->button(QDialogButtonBox::Close)->setAutoDefault(false);
    m_add = buttons->addButton(tr("&Add"), QDialogButtonBox::AcceptRole);
    m_add->setObjectName(u"addWindow"_s);
    m_add->setDefault(true);
    auto *line = new QHBoxLayout;
    layout->addLayout(line);
    line->addWidget(m_fault, 1);
    line->addWidget(buttons);

    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_add, &QPushButton::clicked, this, &MaintenanceDialog::add);
    connect(m_remove, &QPushButton::clicked, this, &MaintenanceDialog::remove);
    connect(m_repeat, &QComboBox::currentIndexChanged, this, &MaintenanceDialog::check);
    connect(m_reason, &QLineEdit::textChanged, this, &MaintenanceDialog::check);
    connect(m_list, &QListWidget::currentRowChanged, this, [this](int row) { m_remove->setEnabled(row >= 0); });
    connect(&history, &ClusterHistory::maintenanceChanged, this, &MaintenanceDialog::showWindows);
    connect(&history, &QObject::destroyed, this, &QDialog::reject);
    showWindows();
    check();
    resize(std::min(theme.unit(76), screen()->availableSize().width()), 0);
}

void MaintenanceDialog::showWindows()
{
    const int row = m_list->currentRow();
    m_list->clear();
    const QDateTime now = m_history->utc();
    m_windows = m_history->maintenance();
    std::erase_if(m_windows, [&now](const MaintenanceWindow &each) { return !each.next(now); });
    for (const MaintenanceWindow &window : m_windows) {
        QStringList parts{IncidentsModel::window(window, now), plainText(window.by), plainText(window.notice, 400)};
        parts.removeAll(QString());
        m_list->addItem(parts.join(u" · "));
    }
    m_list->setCurrentRow(std::clamp(row, 0, std::max(0, m_list->count() - 1))); // stays -1 for an empty list
    m_remove->setEnabled(m_list->currentRow() >= 0);
    m_remove->setVisible(!m_windows.empty());
    m_list->setVisible(!m_windows.empty());
}

void MaintenanceDialog::check()
{
    QString fault;
    if (m_to->dateTime() <= m_from->dateTime())
        fault = tr("The end is before the beginning.");
    else if (m_repeat->currentIndex() == 0 && m_to->dateTime() <= m_history->utc())
        fault = tr("The end is in the past.");
    else if (m_reason->text().trimmed().isEmpty())
        fault = tr("Enter a reason.");
    speech::setStatus(*m_fault, fault);
    m_add->setEnabled(fault.isEmpty());
}

void MaintenanceDialog::add()
{
    MaintenanceWindow window;
    window.id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    window.reason = withoutTypedSecrets(m_reason->text().trimmed());
    if (const QString target = m_target->currentData().toString(); !target.isEmpty())
        window.targets = {target};
    window.from = m_from->dateTime();
    window.to = m_to->dateTime();
    window.repeat = static_cast<MaintenanceWindow::Repeat>(m_repeat->currentIndex());
    window.notice = noticeWithoutSecrets(m_notice->text().trimmed());
    window.by = thisUser();
    std::vector<MaintenanceWindow> all = m_history->maintenance();
    all.push_back(std::move(window));
    m_reason->clear();
    m_notice->clear();
    m_history->setMaintenance(std::move(all));
}

void MaintenanceDialog::remove()
{
    const int row = m_list->currentRow();
    if (row < 0 || static_cast<std::size_t>(row) >= m_windows.size())
        return;
    const MaintenanceWindow &chosen = m_windows[std::size_t(row)];
    std::vector<MaintenanceWindow> all = m_history->maintenance();
    std::erase_if(all, [&chosen](const MaintenanceWindow &each) { return each.id == chosen.id; });
    // The part that has passed stays, for the summary.
    const QDateTime now = m_history->utc();
    if (const MaintenanceWindow past = endedEarly(chosen, now).back(); !past.next(now))
        all.push_back(past);
    m_history->setMaintenance(std::move(all));
}

} // namespace rollcall
