<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>BoardCaptions</name>
    <message numerus="yes">
        <source>%n cluster(s)</source>
        <translation>
            <numerusform>%n cluster</numerusform>
            <numerusform>%n clusters</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n healthy node(s)</source>
        <translation>
            <numerusform>%n healthy node</numerusform>
            <numerusform>%n healthy nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n node</numerusform>
            <numerusform>%n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n need(s) attention</source>
        <translation>
            <numerusform>%n needs attention</numerusform>
            <numerusform>%n need attention</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>BoardShape</name>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n node</numerusform>
            <numerusform>%n nodes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>DesktopChannel</name>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: %n problems came and went during the quiet hours</source>
        <translation>
            <numerusform>%1: %n problem came and went during the quiet hours</numerusform>
            <numerusform>%1: %n problems came and went during the quiet hours</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>GuideSections</name>
    <message numerus="yes">
        <source>Path in %n stage(s)</source>
        <translation>
            <numerusform>Path in one stage</numerusform>
            <numerusform>Path in %n stages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n check(s) passed</source>
        <translation>
            <numerusform>%1 of %n check passed</numerusform>
            <numerusform>%1 of %n checks passed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) to fix before you start</source>
        <translation>
            <numerusform>%n thing to fix before you start</numerusform>
            <numerusform>%n things to fix before you start</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Headline</name>
    <message numerus="yes">
        <source>%n problem(s) not confirmed yet</source>
        <translation>
            <numerusform>%n problem not confirmed yet</numerusform>
            <numerusform>%n problems not confirmed yet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more problem(s)</source>
        <translation>
            <numerusform>%n more problem</numerusform>
            <numerusform>%n more problems</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>IncidentTimeline</name>
    <message numerus="yes">
        <source>Occurred %n time(s) since %1, gone for %2 of %3</source>
        <translation>
            <numerusform>Occurred once since %1, gone for %2 of %3</numerusform>
            <numerusform>Occurred %n times since %1, gone for %2 of %3</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>NodeFigure</name>
    <message numerus="yes">
        <source>of %n core(s)</source>
        <translation>
            <numerusform>of %n core</numerusform>
            <numerusform>of %n cores</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>NoticeBody</name>
    <message numerus="yes">
        <source>%1 · %2 of %n nodes</source>
        <translation>
            <numerusform>%1 · %2 of %n node</numerusform>
            <numerusform>%1 · %2 of %n nodes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>PartGroup</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n more</numerusform>
            <numerusform>%n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more part(s)</source>
        <translation>
            <numerusform>%n more part</numerusform>
            <numerusform>%n more parts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Tile</name>
    <message numerus="yes">
        <source>%1, reaches %n node(s)</source>
        <translation>
            <numerusform>%1, reaches %n node</numerusform>
            <numerusform>%1, reaches %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Reaches %n node(s)</source>
        <translation>
            <numerusform>Reaches %n node</numerusform>
            <numerusform>Reaches %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n restart(s) in the last 30 minutes</source>
        <translation>
            <numerusform>%n restart in the last 30 minutes</numerusform>
            <numerusform>%n restarts in the last 30 minutes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TimeComparison</name>
    <message numerus="yes">
        <source>and %n more setting(s)</source>
        <translation>
            <numerusform>and %n more setting</numerusform>
            <numerusform>and %n more settings</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Wording</name>
    <message numerus="yes">
        <source>and {count} more server like these</source>
        <translation>
            <numerusform>and {count} more server like these</numerusform>
            <numerusform>and {count} more servers like these</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and {count} more server unlike these</source>
        <translation>
            <numerusform>and {count} more server unlike these</numerusform>
            <numerusform>and {count} more servers unlike these</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>In {count} day</source>
        <translation>
            <numerusform>In {count} day</numerusform>
            <numerusform>In {count} days</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} incident</source>
        <translation>
            <numerusform>{count} incident</numerusform>
            <numerusform>{count} incidents</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} upgrade</source>
        <translation>
            <numerusform>{count} upgrade</numerusform>
            <numerusform>{count} upgrades</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} procedure</source>
        <translation>
            <numerusform>{count} procedure</numerusform>
            <numerusform>{count} procedures</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Words</name>
    <message numerus="yes">
        <source>does not answer (%n attempt(s))</source>
        <translation>
            <numerusform>does not answer (%n attempt)</numerusform>
            <numerusform>does not answer (%n attempts)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::Announcer</name>
    <message numerus="yes">
        <source>; and %n more change(s)</source>
        <translation>
            <numerusform>; and %n more change</numerusform>
            <numerusform>; and %n more changes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::BoardPage</name>
    <message numerus="yes">
        <source>%n more notice(s). Choose a cluster to see its own.</source>
        <translation>
            <numerusform>%n more notice. Choose a cluster to see its own.</numerusform>
            <numerusform>%n more notices. Choose a cluster to see its own.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::BundlePage</name>
    <message numerus="yes">
        <source>Collecting: %1 of %n done, %2.</source>
        <translation>
            <numerusform>Collecting: %1 of %n done, %2.</numerusform>
            <numerusform>Collecting: %1 of %n done, %2.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n part(s) are missing or incomplete.</source>
        <translation>
            <numerusform>%n part is missing or incomplete.</numerusform>
            <numerusform>%n parts are missing or incomplete.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>ssh failed on %n node(s): %1</source>
        <translation>
            <numerusform>ssh failed on %n node: %1</numerusform>
            <numerusform>ssh failed on %n nodes: %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::CompareCards</name>
    <message numerus="yes">
        <source>%n setting(s) differ as expected: each node&apos;s own address or name</source>
        <translation>
            <numerusform>%n setting differs as expected: each node&apos;s own address or name</numerusform>
            <numerusform>%n settings differ as expected: each node&apos;s own address or name</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::FactsModel</name>
    <message numerus="yes">
        <source>%n key(s) compared</source>
        <translation>
            <numerusform>%n key compared</numerusform>
            <numerusform>%n keys compared</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n row(s)</source>
        <translation>
            <numerusform>%n row</numerusform>
            <numerusform>%n rows</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::GuideForm</name>
    <message numerus="yes">
        <source>%n minute(s)</source>
        <translation>
            <numerusform>%n minute</numerusform>
            <numerusform>%n minutes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::MainWindow</name>
    <message numerus="yes">
        <source>%1 – %n critical</source>
        <translation>
            <numerusform>%1 – %n critical</numerusform>
            <numerusform>%1 – %n critical</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::NotificationSettings</name>
    <message numerus="yes">
        <source>After %n minutes, then at growing intervals</source>
        <translation>
            <numerusform>After %n minute, then at growing intervals</numerusform>
            <numerusform>After %n minutes, then at growing intervals</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>After %n hours, then at growing intervals</source>
        <translation>
            <numerusform>After %n hour, then at growing intervals</numerusform>
            <numerusform>After %n hours, then at growing intervals</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::ProblemView</name>
    <message numerus="yes">
        <source>%n other check(s)</source>
        <translation>
            <numerusform>%n other check</numerusform>
            <numerusform>%n other checks</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::SettingsPage</name>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n day</numerusform>
            <numerusform>%n days</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::TrustQuestions</name>
    <message numerus="yes">
        <source>%n more question(s) will follow.</source>
        <translation>
            <numerusform>One more question will follow.</numerusform>
            <numerusform>%n more questions will follow.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::UsersModel</name>
    <message numerus="yes">
        <source>%Ln connection(s)</source>
        <translation>
            <numerusform>%Ln connection</numerusform>
            <numerusform>%Ln connections</numerusform>
        </translation>
    </message>
</context>
</TS>
