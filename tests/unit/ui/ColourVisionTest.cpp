// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/ScriptedBundle.h"
#include "support/WholeWindow.h"
#include "ui/gossip/BeliefMatrixView.h"
#include "ui/theme/StateShape.h"
#include "unit/ui/WindowFixture.h"

#include <QPaintEngine>
#include <QPainter>
#include <cmath>
#include <set>

namespace rollcall::test {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

using Triple = std::array<double, 3>;
using Matrix = std::array<Triple, 3>;

struct Vision
{
    const char *name;
    Matrix matrix;
};

/// For linear RGB, at full severity. Machado, Oliveira and Fernandes, "A Physiologically-based Model for Simulation of
/// Color Vision Deficiency" (2009).
constexpr std::array Visions{
    Vision{"full colour vision", {{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}}}},
    Vision{"protanopia",
           {{{0.152286, 1.052583, -0.204868}, {0.114503, 0.786281, 0.099216}, {-0.003882, -0.048116, 1.051998}}}},
    Vision{"deuteranopia",
           {{{0.367322, 0.860646, -0.227968}, {0.280085, 0.672501, 0.047413}, {-0.011820, 0.042940, 0.968881}}}},
    Vision{"tritanopia",
           {{{1.255528, -0.076749, -0.178779}, {-0.078411, 0.930809, 0.147602}, {0.004733, 0.691367, 0.303900}}}}};

/// Distances in CIELAB, where about 2.3 can just be noticed.
constexpr double Distinct = 10;
constexpr double Striking = 30;

Triple times(const Matrix &matrix, const Triple &v)
{
    Triple result{};
    for (std::size_t i = 0; i < 3; ++i)
        result[i] = std::clamp(matrix[i][0] * v[0] + matrix[i][1] * v[1] + matrix[i][2] * v[2], 0.0, 1.0);
    return result;
}

/// CIE XYZ, relative to white.
Triple seen(const QColor &colour, const Vision &vision)
{
    const auto linear = [](double v) { return v <= 0.04045 ? v / 12.92 : std::pow((v + 0.055) / 1.055, 2.4); };
    return times({{{0.4339, 0.3762, 0.1899}, {0.2126, 0.7152, 0.0722}, {0.0178, 0.1095, 0.8727}}},
                 times(vision.matrix, {linear(colour.redF()), linear(colour.greenF()), linear(colour.blueF())}));
}

double distance(const QColor &first, const QColor &second, const Vision &vision)
{
    const auto f = [](double v) { return v > 0.008856 ? std::cbrt(v) : 7.787 * v + 16.0 / 116; };
    const Triple a = seen(first, vision), b = seen(second, vision);
    const double x = f(a[0]) - f(b[0]), y = f(a[1]) - f(b[1]), z = f(a[2]) - f(b[2]);
    return std::hypot(116 * y, 500 * (x - y), 200 * (y - z));
}

/// Notes where a widget writes, and with which colour.
class TextRecorder final : public QPaintDevice, private QPaintEngine
{
public:
    struct Text
    {
        QString words;
        QRect place;
        QColor ink;
    };

    explicit TextRecorder(const QImage &like) : QPaintEngine(AllFeatures), m_like(like) {}
    QPaintEngine *paintEngine() const override { return const_cast<TextRecorder *>(this); }
    std::vector<Text> texts;

private:
    int metric(PaintDeviceMetric metric) const override
    {
        switch (metric) {
        case PdmWidth:
            return m_like.width();
        case PdmHeight:
            return m_like.height();
        case PdmDepth:
            return m_like.depth();
        case PdmDevicePixelRatio:
            return 1;
        case PdmDevicePixelRatioScaled:
            return static_cast<int>(devicePixelRatioFScale());
        default:
            return m_like.logicalDpiX();
        }
    }
    bool begin(QPaintDevice *) override { return true; }
    bool end() override { return true; }
    Type type() const override { return User; }
    void updateState(const QPaintEngineState &) override {}
    void drawPixmap(const QRectF &, const QPixmap &, const QRectF &) override {}
    void drawPath(const QPainterPath &) override {}
    void drawPolygon(const QPointF *, int, PolygonDrawMode) override {}
    void drawPolygon(const QPoint *, int, PolygonDrawMode) override {}
    void drawTextItem(const QPointF &at, const QTextItem &item) override
    {
        const QRect place =
            painter()
                ->deviceTransform()
                .mapRect(QRectF(at.x(), at.y() - item.ascent(), item.width(), item.ascent() + item.descent()))
                .toRect();
        const QRect shown = place & systemClip().boundingRect() & m_like.rect();
        if (!item.text().trimmed().isEmpty() && shown.height() == place.height())
            texts.push_back({item.text(), shown, painter()->pen().color()});
    }

    const QImage &m_like;
};

/// The most frequent colour besides the ink; the ink itself if the text cannot be seen at all.
QColor backgroundOf(const TextRecorder::Text &text, const QImage &picture)
{
    std::map<QRgb, int> counts;
    for (int y = text.place.top(); y <= text.place.bottom(); ++y) {
        for (int x = text.place.left(); x <= text.place.right(); ++x)
            ++counts[picture.pixel(x, y)];
    }
    counts[text.ink.rgb()] = 0;
    return std::ranges::max_element(counts, {}, [](const auto &each) { return each.second; })->first;
}

/// The colours of areas that touch, across the one pixel that smooths their edge. A single row is no area: it is what
/// smooths a line, and mixes the colours of all lines that lie there.
std::set<std::pair<QRgb, QRgb>> neighboursIn(const QImage &picture)
{
    std::set<std::pair<QRgb, QRgb>> pairs;
    for (int y = 1; y + 1 < picture.height(); ++y) {
        const auto row = [&picture](int at) { return reinterpret_cast<const QRgb *>(picture.constScanLine(at)); };
        const QRgb *p = row(y), *above = row(y - 1), *below = row(y + 1);
        for (const QRgb *end = p + picture.width() - 4; p < end; ++p, ++above, ++below) {
            const bool isArea = above[0] == p[0] || below[0] == p[0] || above[4] == p[4] || below[4] == p[4];
            if (p[1] != p[3] && p[0] == p[1] && p[3] == p[4] && isArea)
                pairs.emplace(p[1], p[3]);
        }
    }
    return pairs;
}

class ColourVisionTest : public WindowTest, public testing::WithParamInterface<Theme::Choice>
{
protected:
    void SetUp() override { theme.setChoice(GetParam()); }

    static void expectReadable(const QColor &ink, const QColor &background, const QString &what = {})
    {
        const std::string pair = u"%1 on %2 %3"_s.arg(ink.name(), background.name(), what).toStdString();
        EXPECT_EQ(ink.alpha(), 255) << pair;
        EXPECT_GE(contrast(ink, background), GetParam() == Theme::Choice::HighContrast ? 7 : 4.5) << pair;
        for (const Vision &vision : Visions) {
            const double ratio = (seen(ink, vision)[1] + 0.05) / (seen(background, vision)[1] + 0.05);
            EXPECT_GE(std::max(ratio, 1 / ratio), 4.5) << pair << " with " << vision.name;
        }
    }

    void examine(QWidget &widget, const QString &name)
    {
        SCOPED_TRACE(name.toStdString());
        const QImage picture = widget.grab().toImage().convertToFormat(QImage::Format_RGB32);
        TextRecorder recorder(picture);
        widget.render(&recorder);
        EXPECT_GT(recorder.texts.size(), 20U);
        // WCAG exempts what is disabled.
        const QColor disabled = theme.colours().palette().color(QPalette::Disabled, QPalette::Text);
        for (const TextRecorder::Text &text : recorder.texts) {
            const QColor background = backgroundOf(text, picture);
            if (text.ink != disabled && m_measured.emplace(text.ink.rgba(), background.rgb()).second)
                expectReadable(text.ink, background, text.words);
        }
        for (const auto &[left, right] : neighboursIn(picture)) {
            if (distance(left, right, Visions[0]) < Striking)
                continue;
            for (const Vision &vision : Visions)
                EXPECT_GE(distance(left, right, vision), Distinct)
                    << std::hex << left << " beside " << right << " with " << vision.name;
        }
    }

    /// Any two marks must differ strikingly in so many of their 256 pixels.
    void expectMarksDiffer(int count, int least, const std::function<void(QPainter &, const QRect &, int)> &paint)
    {
        constexpr int Side = 16;
        QImage marks(Side * count, Side, QImage::Format_RGB32);
        marks.fill(theme.colours().card);
        for (int i = 0; i < count; ++i) {
            QPainter painter(&marks);
            paint(painter, QRect(i * Side, 0, Side, Side), i);
        }
        for (const Vision &vision : Visions) {
            for (int a = 0; a < count; ++a) {
                for (int b = 0; b < a; ++b) {
                    int differing = 0;
                    for (int i = 0; i < Side * Side; ++i)
                        differing += distance(marks.pixel(a * Side + i % Side, i / Side),
                                              marks.pixel(b * Side + i % Side, i / Side), vision) >= Striking;
                    EXPECT_GE(differing, least) << a << " and " << b << " of " << count << " with " << vision.name;
                }
            }
        }
    }

private:
    std::set<std::pair<QRgb, QRgb>> m_measured;
};

} // namespace

TEST(ColourVisionSimulationTest, ConfusesRedAndGreen)
{
    const QColor red(0xc0, 0x40, 0x30), green(0x60, 0x84, 0x28);
    EXPECT_GT(distance(red, green, Visions[0]), 2 * Striking);
    EXPECT_LT(distance(red, green, Visions[2]), Distinct);
}

TEST_P(ColourVisionTest, EveryInkCanBeReadOnItsSurfaces)
{
    const Colours &c = theme.colours();
    for (const QColor &surface : {c.window, c.card, c.raised, c.warningSoft, c.criticalSoft}) {
        for (const QColor &ink : {c.text, c.secondary, c.accent, c.info, c.ok, c.unknown, c.warning, c.critical})
            expectReadable(ink, surface);
    }
    for (const QColor &ink : {c.text, c.secondary, c.accent, c.info})
        expectReadable(ink, c.accentSoft);
    expectReadable(c.accentText, c.accent);
    expectReadable(c.productionText, c.production);
    for (int line = 0; line < 64; ++line)
        expectReadable(c.chartLine(line), c.card, u"(name of line %1)"_s.arg(line));
}

TEST_P(ColourVisionTest, StatesBeliefsAndLinesAreToldApart)
{
    const Colours &c = theme.colours();
    expectMarksDiffer(4, 25, [&c](QPainter &painter, const QRect &box, int i) {
        const auto state = static_cast<State>(i);
        paintShape(painter, box, shapeOf(state), c.state(state), c.card);
    });
    expectMarksDiffer(5, 25, [&c](QPainter &painter, const QRect &box, int i) {
        constexpr std::array Beliefs{Belief::Unknown, Belief::Seen, Belief::Suspected, Belief::Dead, Belief::Left};
        paintMark(painter, box, toneOfBelief(Beliefs.at(std::size_t(i))), c);
    });
    for (const Vision &vision : Visions) {
        for (int a = 0; a < Colours::LineColours; ++a) {
            for (int b = 0; b < a; ++b)
                EXPECT_GE(distance(c.chartLine(a), c.chartLine(b), vision), Distinct)
                    << a << " and " << b << " with " << vision.name;
        }
    }
}

TEST_P(ColourVisionTest, ThePictureOfEveryPageKeepsItsTextsAndEdges)
{
    WholeWindow whole(theme, settings, 3);
    whole.makeBundle = [](const BundleOptions &options) { return std::make_unique<ScriptedBundle>(options); };
    whole.run(2min);
    whole.maker.breakDown(0);
    whole.run(2min);
    ClusterFixture fixture(u"production"_s, 3, whole.maker.clock(), true);
    fixture.agreed().breakDown(0);
    fixture.goroutineLeak(2);
    whole.clusters.publish(whole.key, fixture.state());
    MainWindow &shown = whole.open();
    for (const Page *page : shown.shell().pages()) {
        shown.shell().go({page->id(), whole.key, {0}});
        whole.settle();
        examine(shown, page->id());
    }
    auto offline = std::make_shared<ClusterState>(*whole.clusters.state(whole.key));
    offline->isOffline = true;
    whole.clusters.publish(whole.key, offline);
    whole.clusters.add(ClusterFixture(u"lab"_s, 2, whole.maker.clock()));
    shown.shell().reset();
    whole.settle();
    examine(shown, u"all clusters, offline"_s);
}

INSTANTIATE_TEST_SUITE_P(Themes, ColourVisionTest,
                         testing::Values(Theme::Choice::Light, Theme::Choice::Dark, Theme::Choice::HighContrast));

} // namespace rollcall::test
