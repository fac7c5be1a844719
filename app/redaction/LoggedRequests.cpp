// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/LoggedRequests.h"

#include "redaction/TextKinds.h"
#include "redaction/WordComparison.h"
#include "redaction/WordEnds.h"

#include <algorithm>
#include <functional>

namespace rollcall {

namespace {

constexpr std::string_view RoutesWithKeys[]{"/invites/", "/sent_notifications/", "/import/source_users/"};

std::string_view charsOf(QByteArrayView text)
{
    return {text.data(), std::size_t(text.size())};
}

/// Whether the text ends with this JSON, also with blanks, or escaped as in a container's log.
bool endsWithJson(QByteArrayView text, std::string_view ending)
{
    for (qsizetype at = text.size() - 1; at >= 0 && !ending.empty(); --at) {
        if (text[at] == ending.back())
            ending.remove_suffix(1);
        else if (text[at] != '\\' && text[at] != ' ')
            return false;
    }
    return ending.empty();
}

/// The text from the name of Rails' controller on, if the line has one.
std::string_view fromController(QByteArrayView line)
{
    constexpr std::string_view Key = R"("controller)";
    const auto mayBeKey = [](auto first, auto last) { return (first == '"') & (last == 'r'); };
    for (qsizetype at = 0; (at = firstPair(line, at, std::ssize(Key) - 1, mayBeKey)) < line.size(); ++at) {
        if (!beginsWith(line.sliced(at), Key))
            continue;
        const std::string_view rest = charsOf(line.sliced(at + std::ssize(Key)));
        return rest.substr(std::min(rest.find_first_not_of(R"(\": )"), rest.size()));
    }
    return {};
}

bool looksLikeToken(QByteArrayView word)
{
    const auto has = [word](char first, char last) {
        return std::ranges::any_of(word, [=](char c) { return c >= first && c <= last; });
    };
    return !word.contains('.') && int(has('a', 'z')) + int(has('A', 'Z')) + int(has('0', '9')) > 1;
}

/// `/uploads/KEY/`, or `/uploads/-/system/personal_snippet/1/KEY/`.
bool isKeyOfUpload(QByteArrayView before, QByteArrayView word)
{
    constexpr qsizetype KeySize = 32;
    constexpr qsizetype LongestFolder = 50;
    return word.size() == KeySize && charsOf(word).find_first_not_of("0123456789abcdef") == std::string_view::npos &&
           charsOf(before.last(std::min(before.size(), LongestFolder))).contains("/uploads/");
}

bool isPathEnd(char c)
{
    return is(c, Blank | Quote) || c == '?' || c == '\0';
}

qsizetype endOfPath(QByteArrayView line, qsizetype at)
{
    while (!isPathEnd(charIn(line, at)))
        ++at;
    return at;
}

qsizetype endOfFolder(QByteArrayView line, qsizetype at)
{
    while (!isPathEnd(charIn(line, at)) && line[at] != '/')
        ++at;
    return at;
}

/// Spares most lines the search of each path.
bool hasRouteWithNames(QByteArrayView line)
{
    // The first and the third byte of the texts below.
    const auto mayBegin = [](auto c, auto third) {
        return ((c == '/') & ((third == '/') | (third == 'p') | (third == 'd') | (third == '4'))) |
               ((c == '.') & (third == 'i'));
    };
    for (qsizetype at = 0; (at = firstPair(line, at, 2, mayBegin)) < line.size(); ++at) {
        const QByteArrayView rest = line.sliced(at);
        if (beginsWith(rest, "/-/") || beginsWith(rest, "/uploads/") || beginsWith(rest, "/admin/") ||
            beginsWith(rest, "/v4/projects/") || beginsWith(rest, "/v4/groups/") || beginsWith(rest, ".git/"))
            return true;
    }
    return false;
}

/// `path` is one whole path, from its first slash on. The ranges count from there.
void findNamesInPath(std::string_view path, bool isOfOwner, const std::function<void(std::size_t, std::size_t)> &add)
{
    constexpr auto Nowhere = std::string_view::npos;
    const QByteArrayView bytes(path.data(), qsizetype(path.size()));
    const auto folderEnd = [bytes](std::size_t at) { return std::size_t(endOfFolder(bytes, qsizetype(at))); };
    if (const std::size_t key = path.find("«"); key != Nowhere && path.substr(0, key).ends_with("/uploads/"))
        add(folderEnd(key) + 1, path.size());
    if (path.starts_with("/api/v4/projects/") || path.starts_with("/api/v4/groups/")) {
        const std::size_t owner = path.find('/', 8) + 1;
        add(owner, folderEnd(owner));
        for (const std::string_view route : {"/repository/files/", "/repository/branches/", "/wikis/"}) {
            if (const std::size_t at = path.find(route); at != Nowhere)
                add(at + route.size(), folderEnd(at + route.size()));
        }
        return;
    }
    if (path.starts_with("/api/"))
        return;
    for (const std::string_view list : {"/admin/projects/", "/admin/groups/", "/admin/users/"}) {
        if (path.starts_with(list))
            return add(list.size(), path.size());
    }
    if (path.starts_with("/uploads/-/") || path.starts_with("/-/project/") || path.starts_with("/-/group/"))
        return path.find("/uploads/") == Nowhere ? void() : add(path.rfind('/') + 1, path.size());
    const std::size_t route = path.find("/-/");
    const std::size_t end = std::min({route, path.find(".git/info/"), path.find(".git/git"), path.find("/uploads/«")});
    if (end == Nowhere && isOfOwner && !path.starts_with("/users/") && !path.starts_with("/projects/"))
        add(1, path.size());
    if (end == Nowhere || end == 0 || path.starts_with("/uploads/"))
        return;
    add(path.starts_with("/groups/") ? 8 : 1, end);
    if (route != end)
        return;
    // Below the route are a branch and a file, unless it goes on with a number and one page: `/issues/7/discussions`.
    const std::size_t rest = std::min(folderEnd(route + 3) + 1, path.size());
    const std::size_t number = path.find_first_not_of("0123456789", rest);
    const bool isNumbered = number > rest && (number == Nowhere || path.substr(number) == ".json" ||
                                              (path[number] == '/' && path.find('/', number + 1) == Nowhere));
    if (!isNumbered)
        add(rest, path.size());
}

} // namespace

bool isSecretOfRequest(QByteArrayView text, TextRange word)
{
    constexpr qsizetype Behind = 600;
    const QByteArrayView before = text.first(word.begin).last(std::min(word.begin, Behind));
    const QByteArrayView key = text.sliced(word.begin, word.end - word.begin);
    switch (charIn(before, before.size() - 1)) {
    case '/':
        return isKeyOfUpload(before, key) ||
               std::ranges::any_of(RoutesWithKeys, [before](auto route) { return hasEnding(before, route); });
    case ' ': // 192.0.2.1 - USER [31/Dec
        return hasEnding(before, " - ") && charIn(text, word.end + 1) == '[' && charIn(text, word.end + 4) == '/' &&
               looksLikeToken(key);
    case '"': // Rails repeats the key among the parameters
        if (endsWithJson(before, R"("id","value":")") || endsWithJson(before, R"("id"=>")"))
            return std::ranges::any_of(RoutesWithKeys,
                                       [before](auto route) { return charsOf(before).contains(route); });
        return endsWithJson(before, R"(remote_user":")") && looksLikeToken(key);
    default:
        return false;
    }
}

void findNamesInPaths(QByteArrayView line, std::vector<TextRange> &found)
{
    const std::string_view text = charsOf(line);
    // Only these tell that a bare `/a/b` is a project, and `/a` a user or group.
    const std::string_view name = fromController(line);
    const bool isOfOwner = name.starts_with("Projects") || name.starts_with("Groups") || name.starts_with("UsersC");
    if (!isOfOwner && !hasRouteWithNames(line))
        return;
    for (qsizetype at = 0; (at = line.indexOf('/', at)) >= 0; at = std::max(at + 1, endOfPath(line, at))) {
        const bool isPath = isOfOwner && endsWithJson(line.first(at), R"("path":")");
        if (charIn(line, at - 1) == ':' && charIn(line, at + 1) == '/')
            at = endOfFolder(line, at + 2);
        if (charIn(line, at) != '/')
            continue;
        findNamesInPath(text.substr(std::size_t(at), std::size_t(endOfPath(line, at) - at)), isPath,
                        [&](std::size_t begin, std::size_t end) {
                            if (begin < end)
                                found.push_back({at + qsizetype(begin), at + qsizetype(end)});
                        });
    }
}

} // namespace rollcall
