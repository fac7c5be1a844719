// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "probe/PasswordGuard.h"

#include <algorithm>

namespace rollcall {

std::unique_ptr<HttpCall> PasswordGuard::start(std::shared_ptr<const HttpRequest> request, BodySink sink,
                                               Finished finished)
{
    const auto isBasic = [](const std::pair<QByteArray, Secret> &header) {
        return header.second.reveal().startsWith("Basic ") && header.first.toLower() == "authorization";
    };
    const auto basic = std::ranges::find_if(request->secretHeaders, isBasic);
    if (basic == request->secretHeaders.end())
        return startStream(m_http, std::move(request), std::move(sink), std::move(finished));

    const Secret login = basic->second;
    const QString place = request->url.toString(QUrl::RemoveQuery) + u' ' + request->connectTo;
    const bool isHeldBack = m_refused.refusalOf(place, login).has_value();
    if (isHeldBack) {
        auto anonymous = std::make_shared<HttpRequest>(*request);
        std::erase_if(anonymous->secretHeaders, isBasic);
        request = std::move(anonymous);
    }
    return startStream(
        m_http, std::move(request), std::move(sink),
        [&refused = m_refused, place, login, isHeldBack, finished = std::move(finished)](HttpResult &&result) {
            if (isHeldBack && result.answered())
                result.detail = PasswordHeldBack;
            else if (result.status == 401)
                refused.add(place, login);
            finished(std::move(result));
        });
}

} // namespace rollcall
