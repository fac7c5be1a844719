// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/tiles/TilePainter.h"

#include "WindowFixture.h"

#include <QPaintEngine>
#include <QPainter>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

/// Keeps the texts that are painted on it, and where.
class TextRecorder : public QImage, private QPaintEngine
{
public:
    TextRecorder() : QImage(1, 1, Format_RGB32), QPaintEngine(AllFeatures) {}
    QPaintEngine *paintEngine() const override { return const_cast<TextRecorder *>(this); }

    QMap<QString, QRectF> texts;

private:
    bool begin(QPaintDevice *) override { return true; }
    bool end() override { return true; }
    Type type() const override { return User; }
    void updateState(const QPaintEngineState &) override {}
    void drawPath(const QPainterPath &) override {}
    void drawPolygon(const QPointF *, int, PolygonDrawMode) override {}
    void drawPolygon(const QPoint *, int, PolygonDrawMode) override {}
    void drawPixmap(const QRectF &, const QPixmap &, const QRectF &) override {}
    void drawTextItem(const QPointF &at, const QTextItem &item) override
    {
        texts[item.text()] = QRectF(at, QSizeF(item.width(), 1));
    }
};

class TilePainterTest : public WindowTest
{
protected:
    /// `width` in average characters.
    QMap<QString, QRectF> paint(Density density, int width) const
    {
        const TilePainter tiles(theme, density);
        TextRecorder recorder;
        QPainter painter(&recorder);
        tiles.paint(painter, {0, 0, width * tiles.metrics().em, TileLayout::height(density, tiles.metrics())}, tile,
                    {});
        return recorder.texts;
    }

    TileContent tile;
};

TEST_F(TilePainterTest, TheVersionMakesRoomForALongName)
{
    tile.name = u"mm-production-node-1"_s;
    tile.shortProduct = u"10.11.15"_s;
    const TilePainter tiles(theme, Density::Desk);
    const auto texts = paint(Density::Desk, tiles.widthFor(tile.name) / tiles.metrics().em + 1);
    ASSERT_TRUE(texts.contains(tile.name));
    EXPECT_GT(texts[tile.shortProduct].top(), texts[tile.name].top());
}

TEST_F(TilePainterTest, ALongNoteInTheListIsWholeAndKeepsClearOfTheReason)
{
    tile.corner = u"zuletzt gesehen am 26.12.2026"_s;
    tile.reason = u"Verbindung abgelehnt "_s.repeated(10);
    for (const int width : {110, 170}) { // in between, the optional columns leave too little room
        const auto texts = paint(Density::List, width);
        ASSERT_TRUE(texts.contains(tile.corner)) << width;
        const QStringList reason = texts.keys().filter(u"Verbindung"_s);
        ASSERT_EQ(reason.size(), 1) << width;
        EXPECT_LT(texts[reason[0]].right(), texts[tile.corner].left()) << width;
    }
}

TEST_F(TilePainterTest, NoNoteTakesTheRoomOfTheReason)
{
    tile.corner = u"Wartung "_s.repeated(30);
    tile.reason = u"Verbindung abgelehnt"_s;
    EXPECT_TRUE(paint(Density::List, 170).contains(tile.reason));
}

TEST_F(TilePainterTest, WithoutANoteTheReasonReachesTheEndOfTheRow)
{
    tile.reason = u"Verbindung abgelehnt "_s.repeated(10);
    const auto texts = paint(Density::List, 130);
    const QStringList reason = texts.keys().filter(u"Verbindung"_s);
    ASSERT_EQ(reason.size(), 1);
    EXPECT_GT(texts[reason[0]].right(), 125 * TilePainter(theme, Density::List).metrics().em);
}

} // namespace
