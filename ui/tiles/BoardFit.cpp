// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/tiles/BoardFit.h"

namespace rollcall {

namespace {

/// One way to show the tiles.
struct Form
{
    enum class Large { All, Sick, None };
    Large which;
    Density large;
    double largeScale = 1;
    Density small = Density::Chip;
    double smallScale = 1;
};

/// In order of preference. The last one is used if none fits.
std::vector<Form> formsFor(Density density, bool isSeveral, bool isCramped)
{
    using enum Form::Large;
    if (density == Density::List)
        return {{All, Density::List}};
    if (density != Density::Wall) {
        if (isSeveral)
            return {{None, Density::Desk}};
        if (isCramped)
            return {{All, Density::Desk}, {Sick, Density::Desk}, {Sick, Density::List}};
        return {{All, Density::Desk}, {Sick, Density::Desk}};
    }
    // From 1.7 on, a wall display can be read from three metres away.
    std::vector<Form> forms;
    for (const Form::Large which : {All, Sick}) {
        for (const double scale : {4.0, 3.4, 2.8, 2.4, 2.0, 1.7})
            forms.push_back({which, Density::Wall, scale, Density::Chip, scale});
    }
    forms.push_back({Sick, Density::List, 1.7, Density::Chip, 1.7});
    for (const Density sick : {Density::Wall, Density::List, Density::Chip}) {
        for (const double scale : {1.7, 1.0})
            forms.push_back({Sick, sick, 1.7, Density::Mark, scale});
    }
    for (const double scale : {1.7, 1.0, 0.7, 0.5, 0.3, 0.15})
        forms.push_back({None, Density::Wall, scale, Density::Mark, scale});
    return forms;
}

/// Measuring every name would take too long.
QStringList longestNames(const BoardModel &model, const std::vector<BoardModel::Section> &sections)
{
    constexpr std::size_t Most = 24;
    std::vector<QStringView> all;
    for (const BoardModel::Section &section : sections) {
        for (const TargetStatePtr &target : model.state(section.row).targets)
            all.emplace_back(target->settings.name);
    }
    std::vector<QStringView> longest(std::min(Most, all.size()));
    std::ranges::partial_sort_copy(all, longest, [](QStringView a, QStringView b) { return a.size() > b.size(); });
    QStringList names;
    for (const QStringView name : longest)
        names << name.left(64).toString();
    return names;
}

BoardLayout::TileSize sizeOf(const TilePainter &painter, int width, const QStringList &names)
{
    const TileMetrics &metrics = painter.metrics();
    BoardLayout::TileSize size{TileLayout::narrowest(painter.density(), metrics),
                               TileLayout::height(painter.density(), metrics), metrics.unit / 2};
    switch (painter.density()) {
    case Density::Wall:
    case Density::Desk:
        size.gap += metrics.unit;
        break;
    case Density::List:
        return {width, size.height, 0};
    case Density::Chip:
        size.gap += metrics.unit / 4;
        break;
    case Density::Mark:
        return size;
    }
    for (const QString &name : names)
        size.narrowest = std::max(size.narrowest, painter.widthFor(name));
    return size;
}

BoardFit arrange(const Theme &theme, const std::vector<BoardModel::Section> &sections, const QStringList &names,
                 const Form &form, int width, double zoom)
{
    BoardFit fit{TilePainter(theme, form.large, form.largeScale * zoom),
                 TilePainter(theme, form.small, form.smallScale * zoom),
                 {}};
    std::vector<BoardLayout::Section> placed;

    int mostLarge = 1;
    for (const BoardModel::Section &section : sections) {
        const int large = form.which == Form::Large::All    ? section.tiles
                          : form.which == Form::Large::Sick ? section.sick
                                                            : 0;
        const int below =
            sections.size() > 1 || (form.which == Form::Large::All && form.large == Density::List) ? 0 : section.shared;
        placed.push_back({section.row, section.tiles, std::max(below, section.tiles - large), below});

        mostLarge = std::max(mostLarge, section.tiles - placed.back().small);
    }
    BoardLayout::Measures measures{.width = width,
                                   .margin = theme.unit(2),
                                   .gap = fit.large.metrics().unit * 3 / 2,
                                   .headerHeight = sections.size() > 1 ? fit.large.headerHeight() : 0,
                                   .large = sizeOf(fit.large, width, names),
                                   .small = sizeOf(fit.small, width, names)};
    measures.below = measures.small;
    if (form.small == Density::Chip)
        measures.below.narrowest += 7 * fit.small.metrics().body; // for the role
    if (sections.size() == 1 && form.large == Density::Desk && form.which == Form::Large::Sick)
        measures.captionHeight = fit.captionHeight = theme.unit(3.25);
    // A few tiles share their lines evenly.
    BoardLayout::TileSize &large = measures.large;
    const int line = width - 2 * measures.margin + large.gap;
    if (form.which == Form::Large::Sick && form.large != Density::List) // room for the cause
        large.narrowest = std::max(large.narrowest, 11 * fit.large.metrics().body);
    const int lines = (mostLarge - 1) / std::max(1, line / std::max(1, large.narrowest + large.gap)) + 1;
    const int columns = std::max((mostLarge - 1) / lines + 1, form.large == Density::Desk ? 3 : 1);
    large.narrowest = std::max(large.narrowest, line / columns - large.gap);
    fit.layout = BoardLayout(placed, measures);
    return fit;
}

} // namespace

BoardFit BoardFit::make(const Theme &theme, const BoardModel &model, Density density, const QSize &room,
                        const PartsSize &parts)
{
    if (density == Density::Desk) {
        BoardFit fit{TilePainter(theme, density), TilePainter(theme, Density::Chip), {}};
        fit.layout = fit.diagram.emplace(theme, model, fit.large, fit.small, room.width(), parts).layout();
        const int spared = fit.diagram->placeOfParts().isEmpty() ? 0 : parts.inRow.height() + theme.unit();
        if ((fit.layout.height() <= room.height() + spared || fit.diagram->isGrouped()) && fit.diagram->isReadable())
            return fit;
    }
    const std::vector<BoardModel::Section> sections = model.sections();
    const bool isCramped =
        room.height() < TileLayout::height(Density::Desk, TilePainter(theme, Density::Desk).metrics()) * 3 / 2;
    std::vector<Form> forms = formsFor(density, sections.size() > 1, isCramped);
    const bool areMany = !sections.empty() && model.tileCount() - sections.front().shared > int(BoardShape::MostNodes);
    if (density == Density::Wall ? !sections.empty() && sections.front().sick > 0 : areMany && density == Density::Desk)
        std::erase_if(forms, [](const Form &form) { return form.which == Form::Large::All; });
    // The wall is as large as its screen allows, whatever the text size.
    const double zoom = density == Density::Wall ? 1 / theme.textScale() : 1;
    const QStringList names = longestNames(model, sections);
    for (auto form = forms.begin();; ++form) {
        BoardFit fit = arrange(theme, sections, names, *form, room.width(), zoom);
        const bool fits = fit.layout.height() <= room.height() &&
                          TileLayout::narrowest(form->large, fit.large.metrics()) <= room.width();
        if (fits || std::next(form) == forms.end())
            return fit;
    }
}

} // namespace rollcall
