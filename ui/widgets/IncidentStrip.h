// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/incidents/IncidentTimeline.h"
#include "ui/theme/Theme.h"

#include <QWidget>

namespace rollcall {

/// The course of an incident: blocks while it was present, with height and symbol according to severity, and thin lines
/// while it was gone. Hovering explains a single span; screen readers get the whole course as one sentence.
class IncidentStrip final : public QWidget
{
    Q_OBJECT

public:
    explicit IncidentStrip(const Theme &theme, QWidget *parent = nullptr);
    void setCourse(IncidentTimeline course);
    const IncidentTimeline &course() const { return m_course; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    /// The area of the spans, above the captions.
    QRectF band() const;

    const Theme &m_theme;
    IncidentTimeline m_course;
};

} // namespace rollcall
