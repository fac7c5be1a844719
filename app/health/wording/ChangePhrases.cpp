// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/ChangePhrases.h"

#include "health/model/EvidenceJson.h"
#include "health/wording/AdviceContext.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

struct ChangeTexts
{
    const char *brief;
    StepText undo;
    const char *full = brief;
};

ChangeTexts textsOfPluginChange(const SuspectedChange &change)
{
    if (change.isEnabled == true)
        return {QT_TRANSLATE_NOOP("Wording", "plugin {plugin} was enabled"),
                {QT_TRANSLATE_NOOP("Wording", "Disable the plugin {plugin} again."), "mmctl plugin disable {plugin}"}};
    if (change.isEnabled == false)
        return {QT_TRANSLATE_NOOP("Wording", "plugin {plugin} was disabled"),
                {QT_TRANSLATE_NOOP("Wording", "Enable the plugin {plugin} again."), "mmctl plugin enable {plugin}"}};
    if (change.to->isEmpty())
        return {QT_TRANSLATE_NOOP("Wording", "plugin {plugin} was removed"),
                {QT_TRANSLATE_NOOP("Wording", "Install version {from} of the plugin {plugin} again.")}};
    return {QT_TRANSLATE_NOOP("Wording", "plugin {plugin} was updated"),
            {QT_TRANSLATE_NOOP("Wording", "Disable the plugin {plugin}, or install its version {from} again."),
             "mmctl plugin disable {plugin}"},
            QT_TRANSLATE_NOOP("Wording", "plugin {plugin} went from {from} to {to}")};
}

ChangeTexts textsOfChange(const SuspectedChange &change)
{
    if (change.plugin)
        return textsOfPluginChange(change);
    if (change.isOfVersion)
        return {QT_TRANSLATE_NOOP("Wording", "the version changed to {to}"),
                {QT_TRANSLATE_NOOP("Wording", "Plan the way back to {from}, and read the upgrade notes of {to}. Do not "
                                              "just start the old version: the database may have been migrated.")},
                QT_TRANSLATE_NOOP("Wording", "the version changed from {from} to {to}")};
    if (change.restarted)
        return {QT_TRANSLATE_NOOP("Wording", "{restart} restarted"), SharedSteps::Log};
    if (change.setting->isEmpty())
        return {QT_TRANSLATE_NOOP("Wording", "a hidden setting changed"),
                {QT_TRANSLATE_NOOP(
                    "Wording",
                    "Restore the password or key that was just changed. The server does not show which one it is.")}};
    const char *brief = QT_TRANSLATE_NOOP("Wording", "{setting} changed");
    if (!change.from)
        return {
            brief,
            {QT_TRANSLATE_NOOP("Wording", "Set {setting} back to its previous value, which Rollcall does not keep.")}};
    // mmctl would take a leading dash for an option, and the dots of a plugin's id for levels.
    const bool hasCommand = !change.from->startsWith(u'-') && change.setting->count(u'.') == 1;
    return {brief,
            {QT_TRANSLATE_NOOP("Wording", "Set {setting} back to “{from}”."),
             hasCommand ? "mmctl config set {setting} {from}" : nullptr},
            QT_TRANSLATE_NOOP("Wording", "{setting} changed from “{from}” to “{to}”")};
}

} // namespace

QString changeClause(const Phrases &phrases, const SuspectedChange &change, ChangeDetail detail)
{
    const ChangeTexts texts = textsOfChange(change);
    const QJsonObject values = toJson(change);
    return filled(phrases.text({detail == ChangeDetail::Values ? texts.full : texts.brief}), [&](QStringView key) {
        const QString value = values[key].toString();
        return value.isEmpty()
                   ? u""_s
                   : Wording::plain(
                         key == u"setting" && detail == ChangeDetail::ShortName ? value.section(u'.', -1) : value, 200);
    });
}

QString blamedOnChange(const Phrases &phrases, const QString &clause, const SuspectedChange &change,
                       ChangeDetail detail)
{
    return phrases.say({QT_TRANSLATE_NOOP("Wording", "{clause}, probably because {change}")},
                       {{"clause", clause}, {"change", changeClause(phrases, change, detail)}});
}

QString likelyCauseClause(const Phrases &phrases, const SuspectedChange &change)
{
    return phrases.say({QT_TRANSLATE_NOOP("Wording", "this is probably because {change}")},
                       {{"change", changeClause(phrases, change)}});
}

Step undoStep(const Phrases &phrases, const Finding &cause)
{
    const SuspectedChange &change = *cause.evidence->change;
    const Finding values{cause.code, cause.severity, {}, evidenceFrom(toJson(change)), {}};
    Step step = AdviceContext(phrases, values).step(textsOfChange(change).undo);
    if (const QStringList &others = *change.others; !others.isEmpty())
        step.text =
            phrases.say({QT_TRANSLATE_NOOP("Wording", "{step} If that does not help, undo the change to {others}.")},
                        {{"step", step.text}, {"others", phrases.list(others, 4)}});
    return step;
}

} // namespace rollcall
