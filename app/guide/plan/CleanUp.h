// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Preparation.h"

namespace rollcall {

/// What procedures have kept on a cluster's hosts, and which of it may be deleted.
struct CleanUp
{
    /// A value of the request: the names of the items to delete, with spaces between them.
    static constexpr QLatin1StringView ChosenKey{"keptItems"};
    /// A value of each of GuideRequest::unfinished: the path of its journal.
    static constexpr QLatin1StringView JournalKey{"journal"};

    /// All that one step has kept, on whichever hosts. It is only of use as a whole.
    struct Item
    {
        struct Place
        {
            QString host;
            QString path; ///< of a folder, or the name of a database
            bool isFolder() const { return path.startsWith(u'/'); }
        };

        QString name = {};
        QDateTime madeAt = {};
        qint64 bytes = 0; ///< 0 if it was not measured
        std::vector<Place> places = {};
        QString title = {};
        QString loss = {};  ///< the way back that ends with it
        QString need = {};  ///< why it must stay; empty if it is offered
        QString doubt = {}; ///< what is in it that Rollcall has no list of; it is then asked for on its own
        bool isChosen = false;
    };

    std::vector<Item> items; ///< oldest first
    ProcedureStep listing;   ///< has a command for each host, whose output KeptList reads
    QStringList unread;      ///< hosts
    QString caveat;          ///< what else may be missing from the list

    bool isRead() const { return unread.size() < std::ssize(listing.commands); }
    static QString sizeText(qint64 bytes);
};

/// Sets `cleanUp`, `steps` and `decision`. `stage` must know the site's folders and database. If nothing is chosen
/// there are no steps, but that is no refusal.
void prepareCleanUp(Preparation &made, const GuideRequest &request, const ProcedureBook &book, const Wording &wording);

} // namespace rollcall
