// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/dialogs/RecorderWarning.h"

#include "alerts/ClusterAlerts.h"
#include "ui/widgets/MarkedLine.h"

#include <QBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

void warnOfUntoldRecorder(const Theme &theme, QWidget &dialog, ClusterAlerts *alerts)
{
    auto *column = qobject_cast<QBoxLayout *>(dialog.layout());
    if (!alerts || !column)
        return;
    SharedPlans &plans = alerts->plans();
    plans.retry();
    auto *warning = new MarkedLine(theme, Tone::Warning, {}, &dialog);
    warning->setObjectName(u"untoldRecorder"_s);
    column->insertWidget(0, warning);
    const auto show = [warning, &plans] { warning->setTextOrHide(plans.trouble()); };
    QObject::connect(&plans, &SharedPlans::changed, warning, show);
    show();
}

} // namespace rollcall
