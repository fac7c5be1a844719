// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/PartStrip.h"

#include "ui/models/Words.h"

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

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        m_strip.m_painter->paint(painter, rect(), content, {isChecked() || hasFocus(), underMouse(), hasFocus()});
    }

    void keyPressEvent(QKeyEvent *event) override
    {
        if (event->key() != Qt::Key_Left && event->key() != Qt::Key_Right)
            return QPushButton::keyPressEvent(event);
        const QList<Button *> &all = m_strip.m_buttons;
        m_strip.makeTabStop(all.value(all.indexOf(this) + (event->key() == Qt::Key_Left ? -1 : 1), this));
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

int PartStrip::setCluster(const ClusterStatePtr &state, int width, bool isWall)
{
    if (!state || state != m_shown.lock() || width != this->width() || isWall != m_isWall) {
        m_shown = state;
        m_isWall = isWall;
        m_painter = std::make_unique<TilePainter>(m_theme, Density::Chip, isWall ? 2 / m_theme.textScale() : 1);
        m_groups = state ? PartGroup::of(stableOf(*state)) : std::vector<PartGroup>();
        std::erase_if(m_groups, [isWall](const PartGroup &each) { return isWall && each.state < State::Warning; });
        placeButtons(width, state && (state->isPaused || state->isOffline));
        if (!selected())
            m_selected.clear();
        setEnabled(!isWall);
        update();
    }
    return m_buttons.isEmpty() ? 0 : m_buttons.first()->geometry().bottom() + 1 + m_theme.unit();
}

void PartStrip::placeButtons(int width, bool isGrey)
{
    const int gap = m_theme.unit(0.75);
    const auto widthOf = [&](const PartGroup &group) { return std::min(m_painter->widthFor(group.label), width / 2); };
    const auto spare = [&] {
        int left = width - 2 * m_theme.padding() + gap;
        for (const PartGroup &group : m_groups)
            left -= widthOf(group) + gap;
        return left;
    };
    constexpr std::size_t MostChips = 24;
    const std::vector<PartGroup> all = m_groups;
    for (std::size_t most = std::min(all.size(), MostChips); most > 0 && spare() < 0; --most)
        m_groups = PartGroup::folded(all, most);
    const int count = std::max(1, int(m_groups.size()));
    const int extra = std::min(spare() / count, m_theme.unit(2));
    int x = m_theme.padding() + (spare() - extra * count) / 2;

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
        button->setAccessibleName(group.label + u", "_s + words::stateWord(group.state));
        button->setGeometry(x, m_theme.unit(), widthOf(group) + extra,
                            TileLayout::height(Density::Chip, m_painter->metrics()));
        button->raise(); // screen readers list them in stacking order
        button->show();
        x += button->width() + gap;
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

void PartStrip::setTrunk(std::optional<int> x)
{
    if (std::exchange(m_trunk, x) != x)
        update();
}

void PartStrip::paintEvent(QPaintEvent *)
{
    if (!m_trunk || m_buttons.isEmpty() || m_buttons.first()->content.isPaused)
        return;
    const QPoint trunk(*m_trunk, 0);
    QPainter painter(this);
    for (const Button *button : std::as_const(m_buttons)) {
        const QPoint top(button->geometry().center().x(), button->y());
        painter.setPen(
            QPen(m_theme.colours().control, 1, button->content.state == State::Unknown ? Qt::DotLine : Qt::SolidLine));
        painter.drawPolyline(QPolygon{trunk, QPoint(top.x(), 0), top});
    }
}

} // namespace rollcall
