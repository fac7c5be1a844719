// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "health/model/Observation.h"
#include "probe/ProbeSpec.h"
#include "products/Product.h"

#include <QByteArray>
#include <QString>
#include <optional>

/// Helpers that all products share for requests and answers. Internal to this folder; other code only includes
/// products/Product.h.
namespace rollcall::common {

/// An HTTP request to the target with its limits, TLS settings and proxy, but without secrets.
HttpRequest request(const TargetSettings &settings, const Credentials &credentials, const QUrl &url);

/// A WebSocket request with the same destination, proxy and headers.
std::shared_ptr<WebSocketRequest> upgrade(const HttpRequest &like);

/// The parts of an observation that do not depend on the product: times, peer, and the reason if the exchange failed.
/// Otherwise the outcome is Answered, and the product interprets the answer.
Observation begin(const Answer &answer);

/// Why there was no answer, worded for the user.
QString failureWords(const Outcome &outcome);

/// Marks the answer as faulty, with the first bytes of its body.
void complain(Outcome &outcome, Outcome::Kind kind, const QString &detail, const QByteArray &body);

/// Handles 429 and redirects, which mean the same for every product. Returns true if it was one of them.
bool readRateLimitOrRedirect(const HttpResult &http, Outcome &outcome);

/// Whether the body is a web page instead of data.
bool looksLikeHtml(const HttpResult &http);

/// Seconds since 1970 from a `Date` header. Only accepts IMF-fixdate, the one format that HTTP allows today.
std::optional<qint64> parseHttpDate(QByteArrayView text);

/// The offset of the peer's clock from this computer's, based on `Date`. Absent if the date is missing or invalid, or
/// if the exchange took over 2 s, because then it is too uncertain when the date was written.
std::optional<ClockFact> clockOf(const HttpResult &http);

/// Joins names into one sorted value that can be compared between nodes. Values are cut for comparison and display, so
/// a long list starts with its length and a digest of the whole, and no difference is lost.
QString asSetting(QStringList names);

/// `scheme://host:port` of a URL, safe to display: user, path and query are omitted, because they may contain secrets.
QString originText(const QString &url);

} // namespace rollcall::common
