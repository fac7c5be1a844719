// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/bundle/BundleTables.h"
#include "ui/theme/Theme.h"
#include <QListView>

namespace rollcall {

/// Findings or files, each with a muted second line.
class BundleList final : public QListView
{
    Q_OBJECT

public:
    enum class Kind {
        Sentences, ///< they wrap
        Paths,     ///< one line each, so that there can be thousands
    };

    BundleList(BundleListModel &model, Kind kind, const Theme &theme, QWidget *parent);

protected:
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
};

} // namespace rollcall
