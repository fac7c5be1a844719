// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <vector>

namespace rollcall::test {

inline QByteArray filled(qsizetype size, const QByteArray &part, const QByteArray &beginning = {},
                         const QByteArray &end = {})
{
    return beginning + part.repeated(size / part.size()) + end;
}

/// Texts that are expensive for a careless redaction, each of about this size.
inline std::vector<QByteArray> hostileTexts(qsizetype size)
{
    std::vector<QByteArray> texts;
    // What a pattern may begin with, and never come to an end.
    for (const char *part : {"eyJ-",
                             "eyJ.",
                             "eyJa.b",
                             "a:",
                             "a=",
                             ":",
                             "=",
                             "://",
                             "a://",
                             ":\\/\\/",
                             "a:b@",
                             "@tcp(",
                             "a:@tcp",
                             "@",
                             "-----BEGIN",
                             "-----BEGIN PRIVATE KEY-----",
                             "-----BEGIN A PRIVATE KEY-----\n",
                             "-----END",
                             "-",
                             "password=",
                             "password=\"",
                             "password='",
                             "password:",
                             "password = ",
                             "password=\\",
                             "\\\"password\\\":\\\"",
                             "<password>",
                             "<password",
                             "--password ",
                             "Bearer ",
                             "Basic",
                             "bearer a ",
                             "glpat-",
                             "xoxb-",
                             "AKIA",
                             "token",
                             " ",
                             "\n",
                             "\"",
                             "\\",
                             "\\\"",
                             "\\\\\"",
                             "'",
                             "{",
                             "[",
                             "{\"a\":",
                             "[[],",
                             "{\"password\":{",
                             "{\"password\":[\"a\",",
                             "}",
                             "\\u",
                             "\\u0",
                             "\\u0041",
                             "\\ud800",
                             "\\ud83d\\ude00",
                             "\\x4",
                             "\\x41",
                             "%",
                             "%2",
                             "%25",
                             "%2525",
                             "&",
                             "&a",
                             "&#",
                             "&#x",
                             "&#65",
                             "&#x41;",
                             "&amp;",
                             "&ampamp;amp;",
                             "…",
                             "...",
                             ".",
                             "«hidden:",
                             "«hidden:12345678»",
                             "**",
                             "hunter2hunter",
                             "h",
                             "hunter2hunter2",
                             "hun ter2",
                             "aaaaaaa ",
                             "&quot;password&quot;:&quot;",
                             "password%3D",
                             "password\\u003d",
                             "\\u0070assword",
                             "<token> a",
                             "<password><![CDATA[",
                             "<password><a>",
                             "<a1password><a/><a/><a/><a/><a/><a/><a/><a/><a/><a/><a/><a/>",
                             "<password><!--",
                             "<!--<password>-->",
                             "<password><![CDATA[<!--]]></a>",
                             "<a name=\"password\"><b/>",
                             "&lt;token>",
                             "<token&gt; a ",
                             "\\u003ctoken\\u003e\\\\",
                             "token: |\\n a\\n",
                             "token=-----BEGIN PRIVATE KEY-----",
                             "name=token ",
                             "{\"name\":\"token\",",
                             "{\"value\":\"a",
                             "\"key\":\"a",
                             "\"credentials\":{\"a\":\"",
                             "{\"a\":\"\\\"token\\\":{\\\"",
                             "-u a:b ",
                             "mysql -p a",
                             "/hooks/",
                             "/services/T/",
                             "token: |\n a",
                             "\ntoken: ",
                             "\ntoken=a&",
                             "Authorization: a",
                             "token \"",
                             "postgres://a:b/",
                             "postgres://@",
                             "a\"b",
                             "\"token: invalid ",
                             "\"token=a&b=",
                             "token=abc ",
                             "A_B=",
                             "_npm",
                             "x_eyJ",
                             "a:b c@tcp(",
                             "login a password ",
                             "token=a,b",
                             "redis-cli ",
                             "a://b:c/",
                             "a:oracle:@",
                             "\"--token\",\"",
                             "<name>token",
                             "token=`",
                             "token= ",
                             "a.",
                             "1.1.1.1-",
                             "user \"",
                             "user=\"a",
                             "x:1:",
                             "name=\"token\"> a ",
                             "\\u005cu005c",
                             "a",
                             "a\n"})
        texts.push_back(filled(size, part));
    texts.push_back(filled(size, " ", "password", "="));
    texts.push_back(filled(size, "\\", "password=", "\""));
    texts.push_back(filled(size, "-", "x", "password=1"));
    texts.push_back(filled(size, " ", "hunter2", "hunter"));
    texts.push_back(filled(size, "a", "", "://b@c"));
    texts.push_back(filled(size, "\"", "{\"a"));
    // A long run that no later element may read again.
    for (const char *run : {"\\", " ", "a"})
        texts.push_back(filled(size / 2, "<pwd>a</pwd>", filled(size / 2, run, {}, " ")));
    return texts;
}

} // namespace rollcall::test
