// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/PartStrip.h"

#include "ui/models/Words.h"
#include "ui/theme/FlatStyle.h"

#include <QKeyEvent>
#include <QPainter>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace rollcall {

class PartStrip::Button final : public QPushButton
{
public:
    Button(PartStrip &strip, const QString &key) : QPushButton(&strip), m_strip(strip)
    {
        setObjectName(key);
        setCheckable(true);
        setAutoDefault(true); // Enter presses it
        setAttribute(Qt::WA_Hover);
        setCursor(Qt::PointingHandCursor);
        connect(this, &QPushButton::clicked, this, [this](bool isOn) {
            m_strip.makeTabStop(this);
            setFocus();
            m_strip.select(isOn ? objectName() : QString());
        });
    }

    TileContent content;
    bool isLink = false;

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        if (!isLink)
            return m_strip.m_painter->paint(painter, rect(), content,
                                            {isChecked() || hasFocus(), underMouse(), hasFocus()});
        const Theme &theme = m_strip.m_theme;
        painter.setFont(theme.font(Theme::Text::Body, isChecked()));
        painter.setPen(theme.colours().accent);
        painter.drawText(rect(), Qt::AlignCenter, content.name);
        if (hasFocus())
            paintFocusRing(painter, rect(), theme.colours().accent);
    }

    void keyPressEvent(QKeyEvent *event) override
    {
        const bool goesBack = event->key() == Qt::Key_Left || event->key() == Qt::Key_Up;
        if (!goesBack && event->key() != Qt::Key_Right && event->key() != Qt::Key_Down)
            return QPushButton::keyPressEvent(event);
        const QList<Button *> &all = m_strip.m_buttons;
        m_strip.makeTabStop(all.value(all.indexOf(this) + (goesBack ? -1 : 1), this));
        m_strip.setFocus(Qt::TabFocusReason);
    }

private:
    PartStrip &m_strip;
};

PartStrip::PartStrip(const Theme &theme, QWidget *parent) : QWidget(parent), m_theme(theme)
{
    setObjectName(u"boardParts"_s);
    setAccessibleName(tr("What the nodes need"));
    connect(&theme, &Theme::changed, this, [this] { m_shown.reset(); });
}

PartsSize PartStrip::setCluster(const ClusterStatePtr &state, int width, bool isWall)
{
    if (state && state == m_shown.lock() && width == m_width && isWall == m_isWall)
        return needed();
    m_shown = state;
    m_width = width;
    m_isWall = isWall;
    std::vector<PartGroup> all = state ? PartGroup::of(*state) : std::vector<PartGroup>();
    // On the wall, the worst is the largest.
    const State worst = all.empty() ? State::Ok : std::ranges::max_element(all, {}, &PartGroup::state)->state;
    std::erase_if(all, [&](const PartGroup &each) { return isWall && each.state < std::max(worst, State::Warning); });
    const bool leads =
        isWall && !all.empty() &&
        std::ranges::all_of(state->targets, [worst](const TargetStatePtr &each) { return each->state < worst; });
    const double wallScale = leads ? std::clamp(width / 170.0 / double(all.size()), 2.0, 10.0) : 2;
    m_painter = std::make_unique<TilePainter>(m_theme, Density::Chip, isWall ? wallScale / m_theme.textScale() : 1);
    constexpr std::size_t MostChips = 24;
    std::size_t most = std::min(all.size(), MostChips);
    m_groups = PartGroup::folded(all, most);
    while (most > 1 && needed().inRow.width() > width)
        m_groups = PartGroup::folded(all, --most);
    makeButtons(state && (state->isPaused || state->isOffline));
    if (!selected())
        m_selected.clear();
    setEnabled(!isWall);
    update();
    return needed();
}

int PartStrip::widthOf(const PartGroup &group) const
{
    if (group.isRest())
        return QFontMetrics(m_theme.font(Theme::Text::Body, true)).horizontalAdvance(group.label) + m_theme.unit();
    return std::min(m_painter->widthFor(group.label), m_isWall ? m_width : m_width / 2);
}

PartsSize PartStrip::needed() const
{
    PartsSize size;
    const int height = TileLayout::height(Density::Chip, m_painter->metrics());
    for (const PartGroup &group : m_groups) {
        const int width = widthOf(group);
        const int gap = size.inRow.isEmpty() ? 0 : m_theme.unit(0.75);
        size.inRow = {size.inRow.width() + gap + width, height};
        size.inColumn = {std::max(size.inColumn.width(), width), size.inColumn.height() + gap + height};
    }
    return size;
}

void PartStrip::place(const QRect &room)
{
    setGeometry(room);
    const QSize row = needed().inRow;
    const int gap = m_theme.unit(0.75);
    const int extra = m_isWall ? (room.width() - row.width()) / std::max(1, int(m_buttons.size())) : 0;
    int x = m_isWall ? 0 : (room.width() - row.width()) / 2;
    for (int i = 0; i < m_buttons.size(); ++i) {
        if (room.height() > row.height() || (m_buttons.size() == 1 && room.width() < m_width))
            m_buttons[i]->setGeometry(0, i * (row.height() + gap), room.width(), row.height());
        else
            m_buttons[i]->setGeometry(x, 0, widthOf(m_groups[std::size_t(i)]) + extra, row.height());
        x += m_buttons[i]->width() + gap;
    }
}

void PartStrip::makeButtons(bool isGrey)
{
    QList<Button *> unused = std::exchange(m_buttons, {});
    for (const PartGroup &group : m_groups) {
        const auto kept = std::ranges::find(unused, group.key, &QObject::objectName);
        Button *button = m_buttons.emplaceBack(kept == unused.end() ? new Button(*this, group.key) : *kept);
        unused.removeOne(button);
        button->content.isNode = false;
        button->content.isPart = true;
        button->content.isPaused = isGrey;
        button->content.name = group.label;
        button->content.state = group.state;
        button->isLink = group.isRest();
        button->setAccessibleName(button->isLink ? group.label
                                                 : QString(group.label + u", "_s + words::stateWord(group.state)));
        button->raise(); // screen readers list them in stacking order
        button->show();
    }
    makeTabStop(m_buttons.value(std::max<qsizetype>(0, m_buttons.indexOf(focusProxy()))));
    for (Button *button : unused) { // it may be handling a click
        button->hide();
        button->deleteLater();
    }
}

void PartStrip::makeTabStop(Button *stop)
{
    setFocusProxy(stop);
    for (Button *button : std::as_const(m_buttons))
        button->setFocusPolicy(button == stop ? Qt::StrongFocus : Qt::ClickFocus);
}

const PartGroup *PartStrip::selected() const
{
    const auto found = std::ranges::find(m_groups, m_selected, &PartGroup::key);
    return found == m_groups.end() ? nullptr : &*found;
}

void PartStrip::select(const QString &key)
{
    for (Button *button : std::as_const(m_buttons))
        button->setChecked(button->objectName() == key);
    if (std::exchange(m_selected, key) != key)
        Q_EMIT selectionChanged();
}

} // namespace rollcall
