// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/board/UsersModel.h"
#include "ui/panels/Panel.h"

namespace rollcall {

class TextTableView;

/// What users do: one line about what works, with a table of what does not, or a table of everything.
class UsersPanel final : public Panel
{
    Q_OBJECT
public:
    enum class Form { Line, Troubled, Whole };

    UsersPanel(const PageContext &context, QWidget *parent);

    void refresh(ClusterKey cluster) override;
    /// Whether the product has activities.
    bool applies() const { return m_users.hasActivities(); }
    bool hasRows() const { return m_users.rowCount() > 0; }
    /// The smallest form that shows all trouble, or the whole table if the user asked for it.
    Form leastForm() const;
    int heightFor(Form form, int width) const;
    void place(Form form, const QRect &room);

Q_SIGNALS:
    /// The user changed leastForm().
    void formChanged();

private:
    int rowsIn(Form form) const;
    QString captionIn(Form form) const;
    QString noteIn(Form form) const;
    void showTable(Form form);
    void openRow(const QModelIndex &index);

    Prompts &m_prompts;
    OpenClusters &m_live;
    UsersModel m_users;
    ClusterKey m_cluster;
    bool m_isOpened = false;

    QAbstractButton *m_details;
    QAbstractButton *m_trends;
    Label *m_note;
    TextTableView *m_table = nullptr; ///< created on first use
};

} // namespace rollcall
