// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/ReleasesButton.h"

#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/Speech.h"

#include <QPushButton>
#include <QUrl>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

ReleasesButton::ReleasesButton(const Theme &theme, const QString &product, QWidget *parent)
    : QWidget(parent),
      m_button(newButton(tr("Check for New Releases"), u"updateReleases"_s, ButtonRole::Link)),
      m_result(new Label(theme, Label::Role::Caption))
{
    m_result->setObjectName(u"releasesResult"_s);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_button, 0, Qt::AlignRight);
    layout->addWidget(m_result);
    m_button->hide();
    m_result->hide();
    connect(m_button, &QPushButton::clicked, this, &ReleasesButton::ask);
    setProduct(product);
}

void ReleasesButton::setProduct(const QString &product)
{
    if (std::exchange(m_product, product) == product)
        return;
    const Result<LoadedUpgradeData> builtIn = loadUpgradeData(product, {});
    m_button->setVisible(builtIn.ok());
    m_button->setToolTip(
        tr("Reads versions and support dates from %1")
            .arg(QUrl(ReleaseUpdate::sourceFor(product)).toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery)));
    m_result->hide();
}

void ReleasesButton::ask()
{
    if (std::exchange(m_isAsking, true)) // a disabled button would lose the focus
        return;
    m_result->setTextOrHide(tr("Reading the release feed…"));
    m_update = std::make_unique<ReleaseUpdate>(m_product, ReleaseUpdate::sourceFor(m_product),
                                               std::bind_front(&ReleasesButton::finish, this));
}

void ReleasesButton::finish(const Result<std::vector<Release>> &news)
{
    m_isAsking = false;
    if (!news)
        return speech::setStatus(*m_result, tr("Nothing was changed: %1").arg(news.error().message));
    speech::setStatus(*m_result, news.value().empty() ? tr("The feed has nothing new.")
                                                      : tr("Versions and support dates were updated."));
    Q_EMIT updated();
}

} // namespace rollcall
