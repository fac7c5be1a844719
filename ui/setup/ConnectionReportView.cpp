// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/ConnectionReportView.h"

#include "ui/widgets/CommandBox.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/MarkedLine.h"
#include "ui/widgets/WrapLayout.h"
#include "ui/widgets/WrappedLabel.h"

#include <QClipboard>
#include <QGridLayout>
#include <QGuiApplication>
#include <QHeaderView>
#include <QPushButton>
#include <QScrollBar>
#include <QTreeView>

namespace rollcall {

using namespace Qt::StringLiterals;

using Mark = ConnectionReport::Mark;
using Remedy = ConnectionReport::Remedy;
using namespace setupParts;

State setupParts::stateOf(Mark mark)
{
    return std::array{State::Ok, State::Unknown, State::Warning, State::Critical}[static_cast<std::size_t>(mark)];
}

WrappedLabel *setupParts::paragraph(const QString &text)
{
    auto *label = new WrappedLabel(std::numeric_limits<int>::max());
    label->setText(text);
    return label;
}

QPushButton *setupParts::button(const QString &text, const char *name)
{
    auto *made = new QPushButton(text);
    made->setObjectName(QLatin1StringView(name));
    made->setAutoDefault(false);
    return made;
}

QWidget *setupParts::command(const Theme &theme, const QString &text)
{
    auto *box = new CommandBox(theme, ConnectionReportView::tr("a node"), text, ConnectionReportView::tr("Copy"));
    QObject::connect(box, &CommandBox::copyWanted, box, [text] { QGuiApplication::clipboard()->setText(text); });
    return box;
}

void setupParts::fitRows(QTreeView &list, int rows)
{
    list.setFixedHeight(list.header()->sizeHint().height() + list.sizeHintForRow(0) * rows +
                        list.horizontalScrollBar()->sizeHint().height() + 2 * list.frameWidth());
}

ConnectionReportView::ConnectionReportView(const Theme &theme, bool offersCaFile, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_offersCaFile(offersCaFile)
{
    (new QVBoxLayout(this))->setContentsMargins(0, 0, 0, 0);
}

bool ConnectionReportView::setReport(const ConnectionReport &report)
{
    if (std::exchange(m_report, report) == report)
        return false;
    rebuild();
    return true;
}

void ConnectionReportView::rebuild()
{
    if (m_content) {
        m_content->hide();
        m_content->deleteLater(); // one of its buttons may be the caller
    }
    m_content = new QWidget;
    auto *grid = new QGridLayout(m_content);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(m_theme.padding());
    grid->setVerticalSpacing(m_theme.unit(1));
    grid->setColumnStretch(1, 1);
    const auto addRow = [this, grid](const QString &title, const QString &text, std::optional<Tone> mark = {}) {
        const int row = grid->rowCount();
        Label *label = mark ? new MarkedLine(m_theme, *mark, title) : new Label(m_theme, Label::Role::Muted, title);
        label->setWordWrap(false);
        WrappedLabel *value = paragraph(text);
        grid->addWidget(label, row, 0, Qt::AlignTop);
        grid->addWidget(value, row, 1);
        return value;
    };
    for (const ConnectionReport::Line &line : m_report.lines) {
        addRow(ConnectionReport::title(line.step), line.text,
               line.mark == Mark::Skipped ? Tone::Neutral : toneOf(stateOf(line.mark)))
            ->setFont(m_theme.font(Theme::Text::Body, line.mark == Mark::Failed));
    }
    const QFont fixed = m_theme.font(Theme::Text::Mono);
    for (const auto &[title, text] : m_report.details)
        addRow(title, text)->setFont(fixed);
    if (!m_report.formerPin.isEmpty()) {
        auto *pins = new QHBoxLayout;
        pins->setSpacing(m_theme.unit(2));
        for (const QString &text :
             {tr("Pinned key:\n%1").arg(m_report.formerPin), tr("New key:\n%1").arg(m_report.pin)}) {
            WrappedLabel *pin = paragraph(text);
            pin->setFont(fixed);
            pins->addWidget(pin, 1);
        }
        grid->addLayout(pins, grid->rowCount(), 1);
    }
    if (!m_report.advice.isEmpty())
        addRow(tr("Next step"), m_report.advice);
    if (!m_report.command.isEmpty())
        grid->addWidget(command(m_theme, m_report.command), grid->rowCount(), 1);
    addRemedy(*grid);
    layout()->addWidget(m_content);
    m_content->show();
}

void ConnectionReportView::addRemedy(QGridLayout &grid)
{
    QString text;
    switch (m_report.remedy) {
    case Remedy::None:
    case Remedy::OtherRoute:
        return;
    case Remedy::TrustCertificate:
        text = tr("Pin This &Key");
        break;
    case Remedy::UseCertifiedName:
        text = tr("&Verify as %1").arg(m_report.certifiedName);
        break;
    case Remedy::AcceptHostKey:
        text = m_report.details.size() > 1 ? tr("Accept Host &Keys") : tr("Accept Host &Key");
        break;
    case Remedy::AddServers:
        text = tr("Add &Servers…");
        break;
    case Remedy::SendSecret:
        text = tr("&Send and Test");
        break;
    }
    auto *row = new WrapLayout;
    row->setSpacing(m_theme.unit(1));
    grid.addLayout(row, grid.rowCount(), 1);
    if (m_offersCaFile && m_report.remedy == Remedy::TrustCertificate) {
        QPushButton *choose = button(tr("Choose &CA File…"), "caFile");
        connect(choose, &QPushButton::clicked, this, &ConnectionReportView::caFileWanted);
        row->addWidget(choose);
    }
    QPushButton *accept = button(text, "remedy");
    connect(accept, &QPushButton::clicked, this, &ConnectionReportView::remedyAccepted);
    row->addWidget(accept);
    row->addStretch();
}

} // namespace rollcall
