// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/Header.h"

#include "diagnosis/ProblemWording.h"
#include "ui/dialogs/WrappingDialog.h"
#include "ui/models/Words.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/MarkedLine.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/StateMark.h"

#include <QBoxLayout>
#include <QDialogButtonBox>
#include <QEvent>
#include <QPainter>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

constexpr QStringView DetailJoint = u" · ";

QLabel *headerLabel(const QString &name, QPalette::ColorRole ink, QWidget *parent)
{
    auto *label = new QLabel(parent);
    label->setObjectName(name);
    label->setTextFormat(Qt::PlainText);
    label->setForegroundRole(ink);
    return label;
}

QStringList clausesIn(const QString &sentence)
{
    static const QRegularExpression Between(uR"((?:\s*; |。)(?![^(（]*[)）])|\.$)"_s,
                                            QRegularExpression::UseUnicodePropertiesOption);
    return sentence.split(Between, Qt::SkipEmptyParts);
}

/// Shows the parts that fit whole, and counts the others. Those of `figured` give up what follows their colon first.
/// Returns the width that
/// it takes.
int showWholeParts(QLabel &label, const QStringList &parts, int room, const QStringList &figured = {})
{
    const QFontMetrics metrics = label.fontMetrics();
    const QString whole = parts.join(DetailJoint);
    QString text = whole;
    if (metrics.horizontalAdvance(whole) >= room && !parts.isEmpty()) {
        QStringList shown;
        const auto fits = [&](const QString &part) {
            return metrics.horizontalAdvance((shown + QStringList{part, u"+00"_s}).join(DetailJoint)) < room;
        };
        static const QRegularExpression Colon(uR"(\h?: |：)"_s);
        for (const QString &part : parts) {
            if (const QString kept = fits(part) || !figured.contains(part) ? part : part.section(Colon, 0, 0);
                fits(kept))
                shown << kept;
        }
        const qsizetype left = parts.size() - shown.size();
        text = shown.isEmpty() ? metrics.elidedText(whole, Qt::ElideRight, room - 1)
                               : (left > 0 ? shown << u"+%1"_s.arg(left) : shown).join(DetailJoint);
    }
    label.setText(text);
    label.setAccessibleName(whole);
    label.setVisible(!parts.isEmpty());
    label.setToolTip(text == whole ? QString() : u"<div>%1</div>"_s.arg(whole.toHtmlEscaped()));
    return text.isEmpty() ? 0 : metrics.horizontalAdvance(text) + 1;
}

} // namespace

Header::Header(const Theme &theme, QWidget *parent)
    : QWidget(parent),
      m_theme(theme),
      m_mark(new StateMark(theme, Theme::Text::Display, this)),
      m_texts(new QWidget(this)),
      m_verdict(headerLabel(u"verdict"_s, QPalette::WindowText, m_texts)),
      m_facts(headerLabel(u"detail"_s, QPalette::PlaceholderText, m_texts)),
      m_silence(headerLabel(u"silence"_s, QPalette::Link, m_texts)),
      m_step(newButton({}, u"runningStep"_s, ButtonRole::Link, m_texts)),
      m_age(headerLabel(u"freshness"_s, QPalette::PlaceholderText, this)),
      m_more(newButton({}, u"headerMore"_s, ButtonRole::Plain, this)),
      m_find(newButton({}, u"findAnything"_s, ButtonRole::Plain, this)),
      m_clock(headerLabel(u"clock"_s, QPalette::PlaceholderText, this))
{
    setObjectName(u"header"_s);
    m_verdict->setWordWrap(true);
    m_texts->installEventFilter(this);
    m_age->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_step->setToolTip(tr("Open the Guide"));
    m_find->setAccessibleName(tr("Find"));
    m_find->setToolTip(tr("Find a page, node, cluster, action or setting"));
    connect(m_find, &QPushButton::clicked, this, &Header::findWanted);
    connect(m_step, &QPushButton::clicked, this, &Header::guideWanted);
    connect(m_more, &QPushButton::clicked, this, [this] {
        if (m_headline.setup.isEmpty())
            showDetails();
        else
            Q_EMIT setupWanted();
    });
    auto *line = new QHBoxLayout(this);
    line->setContentsMargins(theme.unit(1.75), 0, theme.padding(), 1);
    line->setSpacing(theme.gap());
    for (QWidget *part : std::initializer_list<QWidget *>{m_mark, m_texts, m_age, m_more, m_find, m_clock})
        line->addWidget(part, part == m_texts ? 1 : 0);
}

void Header::setHeadline(Headline headline, const QDateTime &time)
{
    m_age->setText(std::exchange(headline.age, {}));
    m_clock->setText(time.toLocalTime().toString(u"HH:mm"_s));
    if (headline == m_headline)
        return;
    m_headline = std::move(headline);
    m_mark->setState(m_headline.state, m_headline.isGrey, m_headline.isPlanned);
    m_verdict->setAccessibleName(m_headline.verdict);
    m_verdict->setToolTip(u"<div>%1</div>"_s.arg(m_headline.verdict.toHtmlEscaped()));
    m_more->setText(m_headline.setup.isEmpty() ? tr("Details") : m_headline.setup);
    m_more->setToolTip(m_headline.gaps.isEmpty() ? QString() : u"<div>%1</div>"_s.arg(m_headline.gaps.toHtmlEscaped()));
    m_more->setAccessibleDescription(m_headline.gaps);
    arrange();
}

void Header::setStep(const QString &position, const QString &title)
{
    const QString whole = position.isEmpty() ? QString() : tr("%1: %2").arg(position, title);
    if (whole == m_step->accessibleName())
        return;
    m_position = position;
    m_step->setAccessibleName(whole);
    speech::say(*this, whole);
    arrange();
}

void Header::fitInto(const QSize &window, bool isWall)
{
    m_isWall = isWall;
    m_scale = isWall ? std::max(1.2, window.height() / 450.0) / m_theme.textScale() : 1;
    m_mark->setScale(1.3 * m_scale);
    m_clock->setFont(m_theme.font(Theme::Text::Display, false, m_scale));
    m_clock->setVisible(isWall);
    m_age->setFont(m_theme.font(Theme::Text::Caption, false, m_scale));
    m_age->setMinimumWidth(m_age->fontMetrics().height() * 7 / 2); // so that the seconds move nothing
    const QString keys = QKeySequence(Qt::CTRL | Qt::Key_K).toString(QKeySequence::NativeText);
    m_find->setText(window.width() < m_theme.unit(140) ? tr("Find") : u"%1  %2"_s.arg(tr("Find"), keys));
    m_find->setVisible(!isWall && window.width() >= 640 * m_theme.textScale());
    QPalette muted;
    muted.setColor(QPalette::ButtonText, m_theme.colours().secondary);
    m_find->setPalette(muted);
    setFixedHeight(qRound(2.9 * m_clock->fontMetrics().height()));
    arrange();
}

void Header::arrange()
{
    constexpr int LongestTitle = 120;
    QStringList facts = m_headline.facts;
    if (m_isWall && !m_headline.gaps.isEmpty()) // elsewhere, the button beside it has them
        facts.prepend(m_headline.unchecked.isEmpty() ? m_headline.gaps : m_headline.unchecked);
    QString title = m_headline.title;
    const QStringList clauses = clausesIn(m_headline.verdict);
    const QFontMetrics body(m_theme.font(Theme::Text::Body, false, m_scale));
    if (title.isEmpty()) {
        title = asHeadline(clauses.value(0), LongestTitle);
        facts << clauses.mid(1);
    } else if (clauses.size() > 1 && !facts.contains(clauses.last()) &&
               !clauses.last().contains(title, Qt::CaseInsensitive)) {
        // A verdict usually ends with the other nodes, which is worth any room that is left.
        const QStringList all = facts + m_headline.silences + QStringList{m_step->accessibleName(), clauses.last()};
        if (body.horizontalAdvance(all.join(DetailJoint)) < m_texts->width() - m_theme.padding())
            facts << clauses.last();
    }
    m_verdict->setText(title);
    // A fallback font, such as that for Japanese, may be taller.
    const bool hasDetail = !facts.isEmpty() || !m_headline.silences.isEmpty() || !m_step->accessibleName().isEmpty();
    const int detail = std::max(body.height() + 4, body.size(0, (facts + m_headline.silences).join(u' ')).height());
    const int tall = fitTitle(m_texts->size() - QSize(0, detail));
    const int top = (m_texts->height() - tall - (hasDetail ? detail : 0)) / 2;
    m_verdict->setGeometry(0, top, m_texts->width(), tall);
    fitDetail(QRect(0, top + tall + std::min(top, 2), m_texts->width(), detail), facts);
    m_more->setVisible(!m_isWall);
}

int Header::fitTitle(const QSize &room)
{
    for (const int pixels : {19, 17, 15, 14, 13, 12, 11}) {
        m_verdict->setFont(m_theme.font(Theme::Text::Display, true, m_scale * pixels / 19));
        const QFontMetrics metrics = m_verdict->fontMetrics();
        const QRect needed = metrics.boundingRect(QRect(QPoint(), room), Qt::TextWordWrap, m_verdict->text());
        if (needed.width() <= room.width() &&
            needed.height() <= (pixels > 15 ? metrics.height() * 3 / 2 : room.height()))
            return needed.height();
    }
    return room.height();
}

/// The step and the silences get their room first.
void Header::fitDetail(QRect line, const QStringList &facts)
{
    QStringList silences = m_headline.silences;
    if (!silences.isEmpty())
        silences.first() = words::capital(silences.first());
    const QString step = m_step->accessibleName();
    const auto fits = [&](Theme::Text size) {
        return QFontMetrics(m_theme.font(size, false, m_scale))
                   .horizontalAdvance((facts + silences + QStringList{step}).join(DetailJoint)) <
               line.width() - m_theme.gap();
    };
    const QFont font = m_theme.font(fits(Theme::Text::Body) ? Theme::Text::Body : Theme::Text::Caption, false, m_scale);
    for (QWidget *part : std::initializer_list<QWidget *>{m_step, m_facts, m_silence})
        part->setFont(font);
    const auto spaced = [this](int width) { return width > 0 ? width + m_theme.gap() : 0; };
    const auto place = [&](QWidget *part, int width) {
        part->setGeometry(line.left(), line.top(), width, line.height());
        line.setLeft(line.left() + spaced(width));
    };

    const bool isStepWhole =
        fits(Theme::Text::Caption) || QFontMetrics(font).horizontalAdvance(step) < line.width() / 2;
    m_step->setText(isStepWhole ? QString(step).replace(u'&', u"&&"_s) : m_position);
    m_step->setVisible(!step.isEmpty());
    place(m_step, step.isEmpty() ? 0 : m_step->sizeHint().width());
    const int silence = showWholeParts(*m_silence, silences, line.width());
    place(m_facts, showWholeParts(*m_facts, facts, line.width() - spaced(silence), m_headline.facts));
    place(m_silence, silence);
}

/// What the header shortens, for a file, the past or several clusters.
void Header::showDetails()
{
    auto *dialog = new WrappingDialog(this);
    dialog->setObjectName(u"gaps"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(m_more->text());
    auto *column = new QVBoxLayout(dialog);
    column->setContentsMargins(QMargins() + m_theme.padding());
    column->setSpacing(m_theme.gap());
    column->addWidget(new Label(m_theme, Label::Role::Strong, m_headline.verdict));
    column->addWidget(
        new Label(m_theme, Label::Role::Muted, (m_headline.facts + m_headline.silences).join(DetailJoint)));
    if (!m_headline.gaps.isEmpty())
        column->addWidget(new MarkedLine(m_theme, Tone::Unknown, QString(m_headline.gaps).replace(u"; "_s, u";\n"_s)));
    for (QLabel *label : dialog->findChildren<QLabel *>())
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    column->addWidget(buttons);
    dialog->resize(m_theme.unit(70), column->totalHeightForWidth(m_theme.unit(70)));
    dialog->open();
}

bool Header::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::Resize)
        arrange();
    return false;
}

void Header::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), m_theme.colours().card);
    painter.fillRect(QRect(0, height() - 1, width(), 1), m_theme.colours().line);
}

} // namespace rollcall
