// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/Colours.h"

#include <array>
#include <cmath>

namespace rollcall {

namespace {

Colours light()
{
    Colours c;
    c.kind = Colours::Kind::Light;
    c.window = QColor(0xf4, 0xf5, 0xf7);
    c.card = QColor(0xff, 0xff, 0xff);
    c.raised = QColor(0xff, 0xff, 0xff);
    c.line = QColor(0xe2, 0xe5, 0xea);
    c.control = QColor(0xb4, 0xba, 0xc5);
    c.text = QColor(0x17, 0x1c, 0x26);
    c.secondary = QColor(0x5b, 0x64, 0x74);
    c.accent = QColor(0x21, 0x55, 0xd6);
    c.accentText = QColor(0xff, 0xff, 0xff);
    c.accentSoft = QColor(0xea, 0xf0, 0xfd);
    c.production = QColor(0x7a, 0x2f, 0x8f);
    c.productionText = QColor(0xff, 0xff, 0xff);
    c.rail = QColor(0x16, 0x1b, 0x26);
    c.railSelected = QColor(0x2a, 0x33, 0x46);
    c.railText = QColor(0xff, 0xff, 0xff);
    c.railMuted = QColor(0xb4, 0xbc, 0xcb);
    c.ok = QColor(0x0a, 0x60, 0x38);
    c.unknown = QColor(0x61, 0x6c, 0x79);
    c.warning = QColor(0x86, 0x47, 0x04);
    c.critical = QColor(0xbf, 0x1a, 0x15);
    c.info = QColor(0x21, 0x55, 0xd6);
    c.warningSoft = QColor(0xff, 0xf8, 0xe6);
    c.criticalSoft = QColor(0xfd, 0xf1, 0xf0);
    c.okShape = QColor(0x1b, 0x8d, 0x4b);
    c.warningShape = QColor(0xf2, 0xa0, 0x07);
    c.criticalShape = QColor(0xcf, 0x2a, 0x1d);
    return c;
}

Colours dark()
{
    Colours c;
    c.kind = Colours::Kind::Dark;
    c.window = QColor(0x0f, 0x13, 0x1a);
    c.card = QColor(0x18, 0x1e, 0x28);
    c.raised = QColor(0x18, 0x1e, 0x28);
    c.line = QColor(0x2a, 0x32, 0x40);
    c.control = QColor(0x52, 0x5c, 0x6d);
    c.text = QColor(0xe7, 0xea, 0xf0);
    c.secondary = QColor(0x9a, 0xa4, 0xb5);
    c.accent = QColor(0x6c, 0x9b, 0xff);
    c.accentText = QColor(0x0f, 0x13, 0x1a);
    c.accentSoft = QColor(0x1b, 0x29, 0x44);
    c.production = QColor(0xc0, 0x84, 0xd6);
    c.productionText = QColor(0x1c, 0x0c, 0x22);
    c.rail = QColor(0x0a, 0x0d, 0x13);
    c.railSelected = QColor(0x2a, 0x33, 0x46);
    c.railText = QColor(0xff, 0xff, 0xff);
    c.railMuted = QColor(0xb4, 0xbc, 0xcb);
    c.ok = QColor(0x50, 0xcb, 0x85);
    c.unknown = QColor(0x8b, 0x97, 0xa5);
    c.warning = QColor(0xf7, 0xc3, 0x5c);
    c.critical = QColor(0xff, 0x7c, 0x6f);
    c.info = QColor(0x6c, 0x9b, 0xff);
    c.warningSoft = QColor(0x2f, 0x26, 0x12);
    c.criticalSoft = QColor(0x33, 0x19, 0x1a);
    c.okShape = QColor(0x50, 0xcb, 0x85);
    c.warningShape = QColor(0xf2, 0xa0, 0x07);
    c.criticalShape = QColor(0xff, 0x74, 0x67);
    return c;
}

Colours highContrast()
{
    Colours c;
    c.kind = Colours::Kind::HighContrast;
    c.window = QColor(0, 0, 0);
    c.card = QColor(0, 0, 0);
    c.raised = QColor(0, 0, 0);
    c.line = QColor(0xff, 0xff, 0xff);
    c.control = QColor(0xff, 0xff, 0xff);
    c.text = QColor(0xff, 0xff, 0xff);
    c.secondary = QColor(0xe6, 0xe6, 0xe6);
    c.accent = QColor(0xff, 0xff, 0x40);
    c.accentText = QColor(0, 0, 0);
    c.accentSoft = QColor(0x33, 0x33, 0x00);
    c.production = QColor(0xff, 0x8c, 0xff);
    c.productionText = QColor(0, 0, 0);
    c.ok = QColor(0x2f, 0xc8, 0x62);
    c.unknown = QColor(0xc8, 0xc8, 0xc8);
    c.warning = QColor(0xff, 0xdd, 0x33);
    c.critical = QColor(0xff, 0x72, 0x50);
    c.info = QColor(0x8c, 0xc8, 0xff);
    c.warningSoft = c.card;
    c.criticalSoft = c.card;
    c.okShape = c.ok;
    c.warningShape = c.warning;
    c.criticalShape = c.critical;
    c.rail = c.window;
    c.railSelected = c.accentSoft;
    c.railText = c.text;
    c.railMuted = c.secondary;
    return c;
}

double luminance(const QColor &colour)
{
    const auto part = [](double value) {
        return value <= 0.03928 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * part(colour.redF()) + 0.7152 * part(colour.greenF()) + 0.0722 * part(colour.blueF());
}

} // namespace

double contrast(const QColor &first, const QColor &second)
{
    const double a = luminance(first), b = luminance(second);
    return (std::max(a, b) + 0.05) / (std::min(a, b) + 0.05);
}

Colours Colours::make(Kind kind)
{
    switch (kind) {
    case Kind::Light:
        return light();
    case Kind::Dark:
        return dark();
    case Kind::HighContrast:
        return highContrast();
    }
    return light();
}

Tone toneOf(State state)
{
    switch (state) {
    case State::Ok:
        return Tone::Ok;
    case State::Unknown:
        return Tone::Unknown;
    case State::Warning:
        return Tone::Warning;
    case State::Critical:
        return Tone::Critical;
    }
    return Tone::Unknown;
}

Tone toneOf(Severity severity)
{
    return severity == Severity::Info ? Tone::Accent : toneOf(stateOf(severity));
}

const QColor &Colours::ink(Tone tone) const
{
    switch (tone) {
    case Tone::Neutral:
    case Tone::Over:
        return secondary;
    case Tone::Accent:
        return info;
    case Tone::Ok:
        return ok;
    case Tone::Unknown:
        return unknown;
    case Tone::Warning:
        return warning;
    case Tone::Critical:
        return critical;
    }
    return secondary;
}

const QColor &Colours::shape(Tone tone) const
{
    switch (tone) {
    case Tone::Neutral:
        return control;
    case Tone::Over:
        return unknown;
    case Tone::Accent:
        return info;
    case Tone::Ok:
        return okShape;
    case Tone::Unknown:
        return unknown;
    case Tone::Warning:
        return warningShape;
    case Tone::Critical:
        return criticalShape;
    }
    return control;
}

const QColor &Colours::tint(Tone tone) const
{
    if (tone == Tone::Accent)
        return accentSoft;
    return tone == Tone::Warning ? warningSoft : tone == Tone::Critical ? criticalSoft : window;
}

const QColor &Colours::state(State state) const
{
    return ink(toneOf(state));
}

const QColor &Colours::severity(Severity severity) const
{
    return ink(toneOf(severity));
}

const QColor &Colours::surface(State state) const
{
    switch (state) {
    case State::Ok:
    case State::Unknown:
        return card;
    case State::Warning:
        return warningSoft;
    case State::Critical:
        return criticalSoft;
    }
    return card;
}

QColor Colours::chartLine(int index) const
{
    // Those that look most like a warning or a fault come last.
    static constexpr std::array<QRgb, LineColours> Light{0x275fe5, 0x9e4bd0, 0x027a8f, 0x40454c,
                                                         0x40308f, 0x565410, 0xa75d00, 0xb03070};
    static constexpr std::array<QRgb, LineColours> Dark{0x6c9bff, 0xc592e9, 0x30c8bc, 0xd5d9de,
                                                        0xf0e442, 0xa0c070, 0xe69f00, 0xe08ba0};
    if (index >= LineColours) {
        // Steps of the golden angle keep any number of hues apart; three levels of contrast separate the close ones.
        const auto hue = static_cast<float>(std::fmod(index * 0.381966, 1.0));
        const double wanted = (kind == Kind::HighContrast ? 7 : 6) + 2 * (index % 3);
        QColor colour;
        for (int step = 0; step < 50 && (step == 0 || contrast(colour, card) < wanted); ++step)
            colour = QColor::fromHslF(hue, 0.7F, static_cast<float>(kind == Kind::Light ? 60 - step : 40 + step) / 100)
                         .toRgb();
        return colour;
    }
    const auto place = static_cast<std::size_t>(std::max(0, index));
    return QColor::fromRgb(kind == Kind::Light ? Light[place] : Dark[place]);
}

QPalette Colours::palette() const
{
    QPalette p;
    p.setColor(QPalette::Window, window);
    p.setColor(QPalette::WindowText, text);
    p.setColor(QPalette::Base, card);
    p.setColor(QPalette::AlternateBase, window);
    p.setColor(QPalette::Text, text);
    p.setColor(QPalette::PlaceholderText, secondary);
    p.setColor(QPalette::Button, raised);
    p.setColor(QPalette::ButtonText, text);
    p.setColor(QPalette::BrightText, accentText);
    p.setColor(QPalette::ToolTipBase, raised);
    p.setColor(QPalette::ToolTipText, text);
    p.setColor(QPalette::Highlight, accent);
    p.setColor(QPalette::HighlightedText, accentText);
    p.setColor(QPalette::Link, accent);
    p.setColor(QPalette::LinkVisited, accent);
    p.setColor(QPalette::Light, card);
    p.setColor(QPalette::Midlight, line);
    p.setColor(QPalette::Mid, control);
    p.setColor(QPalette::Dark, control);
    p.setColor(QPalette::Shadow, kind == Kind::Light ? QColor(0x60, 0x68, 0x74) : QColor(0, 0, 0));
    QColor faint = secondary;
    if (kind == Kind::HighContrast)
        faint = QColor(0x99, 0x99, 0x99); // contrast 7:1, yet clearly different from controls
    else
        faint.setAlphaF(0.7F);
    for (const QPalette::ColorRole role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText})
        p.setColor(QPalette::Disabled, role, faint);
    p.setColor(QPalette::Disabled, QPalette::Highlight, control);
    if (kind == Kind::HighContrast)
        p.setColor(QPalette::Disabled, QPalette::Mid, QColor(0x70, 0x70, 0x70));
    return p;
}

} // namespace rollcall
