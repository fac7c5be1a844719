<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de" sourcelanguage="en">
<context>
    <name>AccessHelp</name>
    <message>
        <source>Ask the administrator to give this user read access.</source>
        <translation>Bitten Sie den Administrator um Leserechte für diesen Benutzer.</translation>
    </message>
    <message>
        <source>Health checks need no token. With one, Rollcall also compares the nodes&apos; member lists, configuration, schema and plugins.</source>
        <translation>Zustandsprüfungen brauchen kein Token. Mit einem vergleicht Rollcall auch Mitgliederlisten, Konfiguration, Schema und Plugins der Knoten.</translation>
    </message>
    <message>
        <source>Add the account to the Viewer role in System Console &gt; User Management &gt; Delegated Granular Administration (System Roles before version 10). This needs an Enterprise licence.</source>
        <translation>Fügen Sie das Konto unter System Console &gt; User Management &gt; Delegated Granular Administration (vor Version 10 System Roles) der Rolle Viewer hinzu. Dafür ist eine Enterprise-Lizenz nötig.</translation>
    </message>
    <message>
        <source>Health checks need no credentials. With them, Rollcall also compares the nodes&apos; versions.</source>
        <translation>Zustandsprüfungen brauchen keine Zugangsdaten. Mit ihnen vergleicht Rollcall auch die Versionen der Knoten.</translation>
    </message>
    <message>
        <source>As a user without projects, open Edit profile &gt; Access tokens and add a token with only the scope read_user.</source>
        <translation>Öffnen Sie als Benutzer ohne Projekte Edit profile &gt; Access tokens und legen Sie ein Token nur mit dem Scope read_user an.</translation>
    </message>
    <message>
        <source>As a user in no team, create an application token in the profile. Enter it as the password.</source>
        <translation>Legen Sie als Benutzer ohne Team im Profil ein Anwendungstoken an. Geben Sie es als Passwort ein.</translation>
    </message>
    <message>
        <source>Only the start-up check of versions before 4.3 needs a user.</source>
        <translation>Nur die Startprüfung von Versionen vor 4.3 braucht einen Benutzer.</translation>
    </message>
    <message>
        <source>In the Carbon console, add a user under Users and Roles, with only the role Internal/everyone.</source>
        <translation>Legen Sie in der Carbon-Konsole unter Users and Roles einen Benutzer nur mit der Rolle Internal/everyone an.</translation>
    </message>
    <message>
        <source>Health checks need no credentials. With them, Rollcall also lists the deployed applications.</source>
        <translation>Zustandsprüfungen brauchen keine Zugangsdaten. Mit ihnen listet Rollcall auch die bereitgestellten Anwendungen auf.</translation>
    </message>
    <message>
        <source>member list</source>
        <translation>Mitgliederliste</translation>
    </message>
    <message>
        <source>schema version</source>
        <translation>Schemaversion</translation>
    </message>
    <message>
        <source>plugins</source>
        <translation>Plugins</translation>
    </message>
    <message>
        <source>configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>start-up check</source>
        <translation>Startprüfung</translation>
    </message>
    <message>
        <source>applications</source>
        <translation>Anwendungen</translation>
    </message>
    <message>
        <source>Add this to conf/deployment.toml and restart. A list of users replaces the built-in admin, so the first entry keeps an administrator; leave it out if the file already lists one. Older versions ignore the last setting and let every user write.</source>
        <translation>Tragen Sie dies in conf/deployment.toml ein und starten Sie neu. Eine Benutzerliste ersetzt den eingebauten admin, daher erhält der erste Eintrag einen Administrator; lassen Sie ihn weg, wenn die Datei schon einen nennt. Ältere Versionen ignorieren die letzte Einstellung und lassen jeden Benutzer schreiben.</translation>
    </message>
    <message>
        <source>Add this computer&apos;s address to gitlab_rails[&apos;monitoring_whitelist&apos;] in gitlab.rb.</source>
        <translation>Tragen Sie die Adresse dieses Rechners in gitlab.rb unter gitlab_rails[&apos;monitoring_whitelist&apos;] ein.</translation>
    </message>
    <message>
        <source>1. Enable System Console &gt; Integrations &gt; Bot Accounts. If the console is read-only, set EnableBotAccountCreation in config.json on every node and reload the configuration.
2. In a team, add the bot &quot;rollcall&quot; under Integrations &gt; Bot Accounts and copy its token.
3. %1
Or, after step 1 and mmctl auth login:</source>
        <translation>1. Aktivieren Sie System Console &gt; Integrations &gt; Bot Accounts. Ist die Konsole schreibgeschützt, setzen Sie EnableBotAccountCreation auf jedem Knoten in config.json und laden Sie die Konfiguration neu.
2. Legen Sie in einem Team unter Integrations &gt; Bot Accounts den Bot „rollcall“ an und kopieren Sie sein Token.
3. %1
Oder nach Schritt 1 und mmctl auth login:</translation>
    </message>
</context>
<context>
    <name>Accessibility</name>
    <message>
        <source>%1: from %2 to %3</source>
        <translation>%1: von %2 bis %3</translation>
    </message>
    <message>
        <source>No values</source>
        <translation>Keine Werte</translation>
    </message>
    <message>
        <source>Chosen: %1</source>
        <translation>Gewählt: %1</translation>
    </message>
</context>
<context>
    <name>Application</name>
    <message>
        <source>The built-in cluster cannot be started</source>
        <translation>Der eingebaute Cluster lässt sich nicht starten</translation>
    </message>
    <message>
        <source>Mend Everything</source>
        <translation>Alles beheben</translation>
    </message>
    <message>
        <source>Removes every fault from the built-in cluster</source>
        <translation>Behebt alle Störungen des eingebauten Clusters</translation>
    </message>
    <message>
        <source>F&amp;aults</source>
        <translation>&amp;Störungen</translation>
    </message>
    <message>
        <source>All Products in One</source>
        <translation>Alle Produkte zusammen</translation>
    </message>
    <message>
        <source>Not reopened</source>
        <translation>Nicht wieder geöffnet</translation>
    </message>
    <message>
        <source>Rollcall stopped unexpectedly while it was opening these files. To try again, open them from the File menu.</source>
        <translation>Rollcall wurde zuletzt beim Öffnen dieser Dateien beendet. Über das Menü „Datei“ können Sie es erneut versuchen.</translation>
    </message>
    <message>
        <source>The built-in cluster is closed.</source>
        <translation>Der eingebaute Cluster ist geschlossen.</translation>
    </message>
    <message>
        <source>This is a demonstration. Break something in the Faults menu, or try another product there.</source>
        <translation>Dies ist eine Demo. Im Menü Störungen lösen Sie Fehler aus oder wählen ein anderes Produkt.</translation>
    </message>
    <message>
        <source>Restart As</source>
        <translation>Neu starten als</translation>
    </message>
    <message>
        <source>Restarts the built-in cluster as another product or version</source>
        <translation>Startet den eingebauten Cluster als anderes Produkt oder in anderer Version neu</translation>
    </message>
    <message>
        <source>This is a demonstration. Break something in the Faults menu, or rehearse an upgrade in the Guide. To watch your own, choose File &gt; New Cluster.</source>
        <translation>Dies ist eine Demo. Lösen Sie über das Menü eine Störung aus oder proben Sie ein Upgrade. Ihren eigenen Cluster richten Sie unter Datei &gt; Neuer Cluster ein.</translation>
    </message>
    <message>
        <source>The fault cannot be started</source>
        <translation>Die Störung kann nicht ausgelöst werden</translation>
    </message>
    <message>
        <source>All Nodes</source>
        <translation>Alle Knoten</translation>
    </message>
</context>
<context>
    <name>BeliefMatrix</name>
    <message>
        <source>%1 itself</source>
        <translation>%1 selbst</translation>
    </message>
    <message>
        <source>%1 by its API</source>
        <translation>%1 laut API</translation>
    </message>
    <message>
        <source>%1 by gossip</source>
        <translation>%1 laut Gossip</translation>
    </message>
    <message>
        <source>%1, by its API, %2 ago</source>
        <translation>%1, laut API, vor %2</translation>
    </message>
    <message>
        <source>%1, by gossip, %2 ago</source>
        <translation>%1, laut Gossip, vor %2</translation>
    </message>
    <message>
        <source>%1 and not heard since</source>
        <translation>%1, seither keine Daten</translation>
    </message>
    <message>
        <source>the two differ</source>
        <translation>beide widersprechen sich</translation>
    </message>
    <message>
        <source>Its list is %1 old. It could not be read since then.</source>
        <translation>Seine Liste ist %1 alt und war seither nicht zu lesen.</translation>
    </message>
    <message>
        <source>Its list is not known.</source>
        <translation>Seine Liste ist nicht bekannt.</translation>
    </message>
    <message>
        <source>not in the cluster file</source>
        <translation>nicht in der Clusterdatei</translation>
    </message>
    <message>
        <source>itself</source>
        <translation>selbst</translation>
    </message>
    <message>
        <source>API: %1, gossip: %2</source>
        <translation>API: %1, Gossip: %2</translation>
    </message>
    <message>
        <source>%1 (old)</source>
        <translation>%1 (alt)</translation>
    </message>
    <message>
        <source>row sees column</source>
        <translation>Zeile sieht Spalte</translation>
    </message>
</context>
<context>
    <name>BoardCaptions</name>
    <message numerus="yes">
        <source>%n cluster(s)</source>
        <translation>
            <numerusform>%n Cluster</numerusform>
            <numerusform>%n Cluster</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n healthy node(s)</source>
        <translation>
            <numerusform>%n gesunder Knoten</numerusform>
            <numerusform>%n gesunde Knoten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n Knoten</numerusform>
            <numerusform>%n Knoten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n need(s) attention</source>
        <translation>
            <numerusform>%n auffällig</numerusform>
            <numerusform>%n auffällig</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>BundleComparison</name>
    <message>
        <source>It has no version or configuration of any node. Choose a bundle or a support packet.</source>
        <translation>Die Datei enthält weder Version noch Konfiguration eines Knotens. Wählen Sie ein Bundle oder ein Support-Paket.</translation>
    </message>
    <message>
        <source>%1 (before)</source>
        <translation>%1 (vorher)</translation>
    </message>
    <message>
        <source>%1 (after)</source>
        <translation>%1 (nachher)</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Vorher</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Nachher</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>%1, different</source>
        <translation>%1, abweichend</translation>
    </message>
    <message>
        <source>Nothing could be compared</source>
        <translation>Nichts ließ sich vergleichen</translation>
    </message>
    <message>
        <source>No differences in what could be read from %1.</source>
        <translation>Keine Unterschiede in den lesbaren Daten von %1.</translation>
    </message>
    <message>
        <source>Cannot read %1</source>
        <translation>%1 lässt sich nicht lesen</translation>
    </message>
    <message>
        <source>Not read in %1: %2</source>
        <translation>In %1 nicht gelesen: %2</translation>
    </message>
</context>
<context>
    <name>ClusterFile</name>
    <message>
        <source>larger than 8 MiB; this is no cluster file</source>
        <translation>größer als 8 MiB; das ist keine Clusterdatei</translation>
    </message>
    <message>
        <source>an object with caFile, pin, clientCertificate or clientKey</source>
        <translation>ein Objekt mit caFile, pin, clientCertificate oder clientKey</translation>
    </message>
    <message>
        <source>&quot;sha256//&quot; and the base64 of the 32 bytes of a public key&apos;s SHA-256</source>
        <translation>&quot;sha256//&quot; und das Base64 der 32 Bytes des SHA-256 eines öffentlichen Schlüssels</translation>
    </message>
    <message>
        <source>a path that begins with /</source>
        <translation>ein Pfad, der mit / beginnt</translation>
    </message>
    <message>
        <source>an object such as { &quot;port&quot;: 8074, &quot;key&quot;: secret reference }, or false</source>
        <translation>ein Objekt wie { &quot;port&quot;: 8074, &quot;key&quot;: Verweis auf ein Secret } oder false</translation>
    </message>
    <message>
        <source>the gossip label: text of 1 to 255 bytes</source>
        <translation>das Gossip-Label: Text von 1 bis 255 Bytes</translation>
    </message>
    <message>
        <source>an object such as { &quot;kind&quot;: &quot;tarball&quot;, &quot;service&quot;: &quot;mattermost&quot; }</source>
        <translation>ein Objekt wie { &quot;kind&quot;: &quot;tarball&quot;, &quot;service&quot;: &quot;mattermost&quot; }</translation>
    </message>
    <message>
        <source>an absolute path on the node</source>
        <translation>ein absoluter Pfad auf dem Knoten</translation>
    </message>
    <message>
        <source>the name of a service or a container</source>
        <translation>der Name eines Dienstes oder eines Containers</translation>
    </message>
    <message>
        <source>an object with raw, minute or hour</source>
        <translation>ein Objekt mit raw, minute oder hour</translation>
    </message>
    <message>
        <source>expected raw to be no longer than minute, and minute no longer than hour</source>
        <translation>raw darf nicht länger sein als minute und minute nicht länger als hour</translation>
    </message>
    <message>
        <source>an object from code to info, warning or critical</source>
        <translation>ein Objekt von Codes zu info, warning oder critical</translation>
    </message>
    <message>
        <source>expected a code such as clock.skew</source>
        <translation>erwartet: ein Code wie clock.skew</translation>
    </message>
    <message>
        <source>an object of thresholds</source>
        <translation>ein Objekt mit Schwellenwerten</translation>
    </message>
    <message>
        <source>expected tlsCritical to be no longer than tlsWarning</source>
        <translation>tlsCritical darf nicht länger sein als tlsWarning</translation>
    </message>
    <message>
        <source>an object such as { &quot;term&quot;: TEXT, &quot;minimum&quot;: 1 }</source>
        <translation>ein Objekt wie { &quot;term&quot;: TEXT, &quot;minimum&quot;: 1 }</translation>
    </message>
    <message>
        <source>a text to search for</source>
        <translation>ein Text, nach dem gesucht wird</translation>
    </message>
    <message>
        <source>an object { &quot;team&quot;: NAME, &quot;channel&quot;: NAME }</source>
        <translation>ein Objekt { &quot;team&quot;: NAME, &quot;channel&quot;: NAME }</translation>
    </message>
    <message>
        <source>the name of a team</source>
        <translation>der Name eines Teams</translation>
    </message>
    <message>
        <source>the name of a channel</source>
        <translation>der Name eines Kanals</translation>
    </message>
    <message>
        <source>clientKey needs clientCertificate beside it</source>
        <translation>clientKey erfordert auch clientCertificate</translation>
    </message>
    <message>
        <source>a node: an object with name and url</source>
        <translation>ein Knoten: ein Objekt mit name und url</translation>
    </message>
    <message>
        <source>expected no role: only nodes of the product wso2-apim have one</source>
        <translation>hier gehört keine Rolle hin: nur Knoten des Produkts wso2-apim haben eine</translation>
    </message>
    <message>
        <source>host:port, with a port from 1 to 65535</source>
        <translation>host:port mit einem Port von 1 bis 65535</translation>
    </message>
    <message>
        <source>a list of nodes</source>
        <translation>eine Liste von Knoten</translation>
    </message>
    <message>
        <source>expected at least one node</source>
        <translation>erwartet: mindestens ein Knoten</translation>
    </message>
    <message>
        <source>expected a name that no other node has</source>
        <translation>erwartet: ein Name, den kein anderer Knoten hat</translation>
    </message>
    <message>
        <source>expected another name: beside a publicUrl, &quot;proxy&quot; means the proxy</source>
        <translation>erwartet: ein anderer Name, denn neben einer publicUrl meint &quot;proxy&quot; den Proxy</translation>
    </message>
    <message>
        <source>the number %1</source>
        <translation>die Zahl %1</translation>
    </message>
    <message>
        <source>the file has schema %1, this version reads schema %2</source>
        <translation>die Datei hat das Schema %1, diese Version liest das Schema %2</translation>
    </message>
    <message>
        <source>system, none, or an http:// or socks5h:// URL of host and port, without credentials</source>
        <translation>system, none oder eine http://- oder socks5h://-URL aus Host und Port, ohne Zugangsdaten</translation>
    </message>
    <message>
        <source>encoded as UTF-16; save it as UTF-8</source>
        <translation>in UTF-16 kodiert; als UTF-8 speichern</translation>
    </message>
    <message>
        <source>a NUL byte; this is no text file</source>
        <translation>ein NUL-Byte; das ist keine Textdatei</translation>
    </message>
    <message>
        <source>not UTF-8; save the file as UTF-8</source>
        <translation>kein UTF-8; die Datei als UTF-8 speichern</translation>
    </message>
    <message>
        <source>%1: at least %2 more</source>
        <translation>%1: mindestens %2 weitere</translation>
    </message>
    <message>
        <source>a URL</source>
        <translation>eine URL</translation>
    </message>
    <message>
        <source>this key stands here already</source>
        <translation>doppelter Schlüssel</translation>
    </message>
    <message>
        <source>not JSON: %1</source>
        <translation>kein JSON: %1</translation>
    </message>
    <message>
        <source>a probe: an object with name, and node or url</source>
        <translation>eine Prüfung: ein Objekt mit name und mit node oder url</translation>
    </message>
    <message>
        <source>a type such as application/json</source>
        <translation>ein Typ wie application/json</translation>
    </message>
    <message>
        <source>a JSON path that begins with $</source>
        <translation>ein JSON-Pfad, der mit $ beginnt</translation>
    </message>
    <message>
        <source>a probe of kind %1 has no such key; it belongs to %2</source>
        <translation>eine Prüfung der Art %1 hat keinen solchen Schlüssel; er gehört zu %2</translation>
    </message>
    <message>
        <source>expected node or url, not both</source>
        <translation>erwartet: node oder url, nicht beides</translation>
    </message>
    <message>
        <source>expected node or url: what to probe</source>
        <translation>erwartet: node oder url, also was geprüft wird</translation>
    </message>
    <message>
        <source>the name of a node</source>
        <translation>der Name eines Knotens</translation>
    </message>
    <message>
        <source>expected the name of a node of this file</source>
        <translation>erwartet: der Name eines Knotens dieser Datei</translation>
    </message>
    <message>
        <source>this node&apos;s url is tcp://…; give the probe a url, or make its kind tcp</source>
        <translation>die url dieses Knotens ist tcp://…; der Prüfung eine url geben oder als Art tcp wählen</translation>
    </message>
    <message>
        <source>a list of paths</source>
        <translation>eine Liste von Pfaden</translation>
    </message>
    <message>
        <source>an object from header name to text or secret reference</source>
        <translation>ein Objekt von Headern zu Text oder einem Verweis auf ein Secret</translation>
    </message>
    <message>
        <source>expected the name of an HTTP header</source>
        <translation>erwartet: der Name eines HTTP-Headers</translation>
    </message>
    <message>
        <source>this header stands here already</source>
        <translation>doppelter Header</translation>
    </message>
    <message>
        <source>text or a secret reference</source>
        <translation>Text oder ein Verweis auf ein Secret</translation>
    </message>
    <message>
        <source>expected a token in the cluster or its node; none is given</source>
        <translation>erwartet: ein Token im Cluster oder in seinem Knoten; keines ist angegeben</translation>
    </message>
    <message>
        <source>expected a login in the cluster or its node; none is given</source>
        <translation>erwartet: ein Login im Cluster oder in seinem Knoten; keines ist angegeben</translation>
    </message>
    <message>
        <source>expected none: credentials go to the nodes and the proxy only, and this url is neither</source>
        <translation>erwartet: none, denn Zugangsdaten gehen nur an die Knoten und den Proxy, und diese url ist keines davon</translation>
    </message>
    <message>
        <source>a list such as [200, &quot;300-399&quot;]</source>
        <translation>eine Liste wie [200, &quot;300-399&quot;]</translation>
    </message>
    <message>
        <source>expected at least one code or range</source>
        <translation>erwartet: mindestens ein Code oder Bereich</translation>
    </message>
    <message>
        <source>expected a code from 100 to 599, or a range such as &quot;200-299&quot;</source>
        <translation>erwartet: ein Code von 100 bis 599 oder ein Bereich wie &quot;200-299&quot;</translation>
    </message>
    <message>
        <source>the text that the answer contains, not empty</source>
        <translation>der Text, den die Antwort enthält, nicht leer</translation>
    </message>
    <message>
        <source>an object such as { &quot;$.status&quot;: &quot;ok&quot; }</source>
        <translation>ein Objekt wie { &quot;$.status&quot;: &quot;ok&quot; }</translation>
    </message>
    <message>
        <source>expected at least one path and value</source>
        <translation>erwartet: mindestens ein Pfad mit Wert</translation>
    </message>
    <message>
        <source>expected a JSON path that begins with $</source>
        <translation>erwartet: ein JSON-Pfad, der mit $ beginnt</translation>
    </message>
    <message>
        <source>text, a number, true, false or null</source>
        <translation>Text, eine Zahl, true, false oder null</translation>
    </message>
    <message>
        <source>the name of a metric</source>
        <translation>der Name einer Metrik</translation>
    </message>
    <message>
        <source>expected a metric beside warn and critical</source>
        <translation>erwartet: eine metric neben warn und critical</translation>
    </message>
    <message>
        <source>a list of probes</source>
        <translation>eine Liste von Prüfungen</translation>
    </message>
    <message>
        <source>expected a name that no other probe of this node has</source>
        <translation>erwartet: ein Name, den keine andere Prüfung dieses Knotens hat</translation>
    </message>
    <message>
        <source>expected %1</source>
        <translation>erwartet: %1</translation>
    </message>
    <message>
        <source>an http:// or https:// URL</source>
        <translation>eine http://- oder https://-URL</translation>
    </message>
    <message>
        <source>an http:// or https:// URL, or tcp://host:port</source>
        <translation>eine http://- oder https://-URL oder tcp://host:port</translation>
    </message>
    <message>
        <source>%1 without user or password; credentials go into token or login</source>
        <translation>%1 ohne Benutzer und Passwort; Zugangsdaten gehören in token oder login</translation>
    </message>
    <message>
        <source>%1; tcp:// is for the product generic</source>
        <translation>%1; tcp:// ist für das Produkt generic</translation>
    </message>
    <message>
        <source>%1 without a fragment (#)</source>
        <translation>%1 ohne Fragment (#)</translation>
    </message>
    <message>
        <source>%1 without a query (?)</source>
        <translation>%1 ohne Query-String (?)</translation>
    </message>
    <message>
        <source>a number</source>
        <translation>eine Zahl</translation>
    </message>
    <message>
        <source>text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>a list</source>
        <translation>eine Liste</translation>
    </message>
    <message>
        <source>an object</source>
        <translation>ein Objekt</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>expected %1, found %2</source>
        <translation>erwartet: %1; gefunden: %2</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 oder %2</translation>
    </message>
    <message>
        <source>expected %1, without line breaks or control characters</source>
        <translation>erwartet: %1, ohne Zeilenumbrüche und Steuerzeichen</translation>
    </message>
    <message>
        <source>a whole number from %1 to %2</source>
        <translation>eine ganze Zahl von %1 bis %2</translation>
    </message>
    <message>
        <source>a number from %1 to %2</source>
        <translation>eine Zahl von %1 bis %2</translation>
    </message>
    <message>
        <source>a duration such as &quot;15s&quot;</source>
        <translation>eine Dauer wie &quot;15s&quot;</translation>
    </message>
    <message>
        <source>expected a duration from %1 to %2</source>
        <translation>erwartet: eine Dauer von %1 bis %2</translation>
    </message>
    <message>
        <source>a secret reference: { &quot;keychain&quot;: NAME }, { &quot;env&quot;: VARIABLE } or { &quot;file&quot;: PATH }</source>
        <translation>ein Verweis auf ein Secret: { &quot;keychain&quot;: NAME }, { &quot;env&quot;: VARIABLE } oder { &quot;file&quot;: PFAD }</translation>
    </message>
    <message>
        <source>expected %1; a text here would be a secret in the file</source>
        <translation>erwartet: %1; ein Text wäre hier ein Secret in der Datei</translation>
    </message>
    <message>
        <source>expected exactly one of keychain, env or file</source>
        <translation>erwartet: genau eines von keychain, env oder file</translation>
    </message>
    <message>
        <source>the name of a keychain entry</source>
        <translation>der Name eines Schlüsselbund-Eintrags</translation>
    </message>
    <message>
        <source>the name of an environment variable (letters, digits and _)</source>
        <translation>der Name einer Umgebungsvariablen (Buchstaben, Ziffern und _)</translation>
    </message>
    <message>
        <source>the path of a file</source>
        <translation>der Pfad einer Datei</translation>
    </message>
    <message>
        <source>this key is required</source>
        <translation>dieser Schlüssel ist erforderlich</translation>
    </message>
    <message>
        <source>unknown key; known here: %1</source>
        <translation>unbekannter Schlüssel; hier bekannt: %1</translation>
    </message>
    <message>
        <source>unknown key; the nearest known one is %1</source>
        <translation>unbekannter Schlüssel; der ähnlichste bekannte ist %1</translation>
    </message>
    <message>
        <source>the file is empty; expected {</source>
        <translation>die Datei ist leer; erwartet: {</translation>
    </message>
    <message>
        <source>nothing may follow the end of the document</source>
        <translation>nach dem Ende des Dokuments darf nichts mehr stehen</translation>
    </message>
    <message>
        <source>expected , or }</source>
        <translation>erwartet: , oder }</translation>
    </message>
    <message>
        <source>expected , or ]</source>
        <translation>erwartet: , oder ]</translation>
    </message>
    <message>
        <source>no comma may stand before the end of a list</source>
        <translation>vor dem Ende einer Liste darf kein Komma stehen</translation>
    </message>
    <message>
        <source>expected a key in double quotes</source>
        <translation>erwartet: ein Schlüssel in doppelten Anführungszeichen</translation>
    </message>
    <message>
        <source>expected : after the key</source>
        <translation>erwartet: ein Doppelpunkt nach dem Schlüssel</translation>
    </message>
    <message>
        <source>expected a value</source>
        <translation>erwartet: ein Wert</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>zu tief verschachtelt</translation>
    </message>
    <message>
        <source>expected a value; text stands in double quotes</source>
        <translation>erwartet: ein Wert; Text steht in doppelten Anführungszeichen</translation>
    </message>
    <message>
        <source>half of a character (an unpaired surrogate)</source>
        <translation>ein halbes Zeichen (ein einzelnes Surrogat)</translation>
    </message>
    <message>
        <source>a line break, tab or control character inside a text; write it as \n, \t or \u…</source>
        <translation>ein Zeilenumbruch, Tabulator oder Steuerzeichen in einem Text; als \n, \t oder \u… schreiben</translation>
    </message>
    <message>
        <source>this text has no closing quote</source>
        <translation>diesem Text fehlt das schließende Anführungszeichen</translation>
    </message>
    <message>
        <source>expected a character after \</source>
        <translation>erwartet: ein Zeichen nach \</translation>
    </message>
    <message>
        <source>unknown escape; known are \&quot; \\ \/ \b \f \n \r \t \u0000</source>
        <translation>unbekannte Escape-Sequenz; bekannt sind \&quot; \\ \/ \b \f \n \r \t \u0000</translation>
    </message>
    <message>
        <source>expected four hexadecimal digits after \u</source>
        <translation>erwartet: vier hexadezimale Ziffern nach \u</translation>
    </message>
    <message>
        <source>a number must not begin with 0</source>
        <translation>eine Zahl darf nicht mit 0 beginnen</translation>
    </message>
    <message>
        <source>not a number</source>
        <translation>keine Zahl</translation>
    </message>
    <message>
        <source>the file ends too early: %1</source>
        <translation>die Datei endet zu früh: %1</translation>
    </message>
    <message>
        <source>%1; JSON has no comments</source>
        <translation>%1; JSON kennt keine Kommentare</translation>
    </message>
    <message>
        <source>not saved, because it could not be read again: %1</source>
        <translation>nicht gespeichert, weil sie nicht wieder lesbar wäre: %1</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>lässt sich nicht schreiben: %1</translation>
    </message>
    <message>
        <source>unknown code; the nearest known one is %1</source>
        <translation>unbekannter Code; der ähnlichste bekannte ist %1</translation>
    </message>
    <message>
        <source>user@host, a host of the ssh configuration, or true for the host of url</source>
        <translation>benutzer@host, ein Host der ssh-Konfiguration oder true für den Host von url</translation>
    </message>
    <message>
        <source>expected user@host: ssh cannot use the host of url</source>
        <translation>benutzer@host erwartet: ssh kann den Host von url nicht verwenden</translation>
    </message>
    <message>
        <source>expected another address than that of %1</source>
        <translation>eine andere Adresse als die von %1 erwartet</translation>
    </message>
    <message>
        <source>an object { &quot;url&quot;: URL, &quot;token&quot;: secret reference }</source>
        <translation>ein Objekt { &quot;url&quot;: URL, &quot;token&quot;: Verweis auf ein Secret }</translation>
    </message>
    <message>
        <source>expected token or login, not both</source>
        <translation>erwartet wird token oder login, nicht beides</translation>
    </message>
    <message>
        <source>an object with proxy or database; each node has its own ssh</source>
        <translation>ein Objekt mit proxy oder database; jeder Knoten hat sein eigenes ssh</translation>
    </message>
    <message>
        <source>the node&apos;s instance label in Prometheus</source>
        <translation>das Label instance des Knotens in Prometheus</translation>
    </message>
    <message>
        <source> and </source>
        <translation> und </translation>
    </message>
    <message>
        <source>%1; expected a cluster file</source>
        <translation>%1; erwartet: eine Clusterdatei</translation>
    </message>
    <message>
        <source>expected no canary with more than %1 nodes</source>
        <translation>erwartet: kein Canary bei mehr als %1 Knoten</translation>
    </message>
    <message>
        <source>expected at most %1 paths</source>
        <translation>erwartet: höchstens %1 Pfade</translation>
    </message>
    <message>
        <source>expected at most %1 headers</source>
        <translation>erwartet: höchstens %1 Header</translation>
    </message>
    <message>
        <source>expected at most %1 items, found %2</source>
        <translation>erwartet: höchstens %1 Einträge, gefunden: %2</translation>
    </message>
    <message>
        <source>more than a million values; this is no cluster file</source>
        <translation>mehr als eine Million Werte; das ist keine Clusterdatei</translation>
    </message>
    <message>
        <source>not saved, because two nodes have the same address</source>
        <translation>nicht gespeichert, weil zwei Knoten dieselbe Adresse haben</translation>
    </message>
    <message>
        <source>a name of 1 to 200 characters</source>
        <translation>ein Name mit 1 bis 200 Zeichen</translation>
    </message>
    <message>
        <source>%1; found %2</source>
        <translation>%1; gefunden: %2</translation>
    </message>
    <message>
        <source>The unknown code %1 in rules.severity is ignored.</source>
        <translation>Der unbekannte Code %1 in rules.severity wird ignoriert.</translation>
    </message>
    <message>
        <source>The unknown code %1 in rules.severity is ignored. The nearest known one is %2.</source>
        <translation>Der unbekannte Code %1 in rules.severity wird ignoriert. Der ähnlichste bekannte ist %2.</translation>
    </message>
    <message>
        <source>%1 has the same address as %2, so only %2 is watched. Correct or remove %1 in the cluster file.</source>
        <translation>%1 hat dieselbe Adresse wie %2, daher wird nur %2 überwacht. Korrigieren oder entfernen Sie %1 in der Clusterdatei.</translation>
    </message>
    <message>
        <source>The probe %1 does not run, because it needs the credentials of %2.</source>
        <translation>Die Prüfung %1 läuft nicht, weil sie die Zugangsdaten von %2 braucht.</translation>
    </message>
    <message>
        <source>Further warnings about the cluster file: %1.</source>
        <translation>Weitere Warnungen zur Clusterdatei: %1.</translation>
    </message>
    <message>
        <source>1 to 300 characters without a semicolon</source>
        <translation>1 bis 300 Zeichen ohne Semikolon</translation>
    </message>
    <message>
        <source>an object such as { &quot;kind&quot;: &quot;haproxy&quot; }</source>
        <translation>ein Objekt wie { &quot;kind&quot;: &quot;haproxy&quot; }</translation>
    </message>
    <message>
        <source>%1 has no such setting; check proxy.kind</source>
        <translation>%1 hat keine solche Einstellung; prüfen Sie proxy.kind</translation>
    </message>
    <message>
        <source>an object such as { &quot;name&quot;: &quot;mattermost&quot; }</source>
        <translation>ein Objekt wie { &quot;name&quot;: &quot;mattermost&quot; }</translation>
    </message>
    <message>
        <source>the name of a database</source>
        <translation>der Name einer Datenbank</translation>
    </message>
    <message>
        <source>expected an http or https URL, with the kind haproxy and a publicUrl</source>
        <translation>erwartet: eine http- oder https-URL, mit der Art haproxy und einer publicUrl</translation>
    </message>
    <message>
        <source>an object with name and host</source>
        <translation>ein Objekt mit name und host</translation>
    </message>
    <message>
        <source>one host name or address, without a port</source>
        <translation>ein Hostname oder eine Adresse, ohne Port</translation>
    </message>
    <message>
        <source>expected a name that no node, proxy or other server has</source>
        <translation>erwartet wird ein Name, den kein Knoten, Proxy oder anderer Server hat</translation>
    </message>
    <message>
        <source>expected a host and port that no other server has</source>
        <translation>erwartet werden Host und Port, die kein anderer Server hat</translation>
    </message>
    <message>
        <source>pin does not work with PostgreSQL; give its certificate or CA as caFile</source>
        <translation>pin funktioniert nicht mit PostgreSQL; geben Sie Zertifikat oder CA als caFile an</translation>
    </message>
    <message>
        <source>a list of at most 32 servers</source>
        <translation>eine Liste von höchstens 32 Servern</translation>
    </message>
    <message>
        <source>an object { &quot;user&quot;: NAME, &quot;password&quot;: secret reference }</source>
        <translation>ein Objekt { &quot;user&quot;: NAME, &quot;password&quot;: Verweis auf ein Secret }</translation>
    </message>
    <message>
        <source>a user name</source>
        <translation>ein Benutzername</translation>
    </message>
    <message>
        <source>an object with context, namespace and selector</source>
        <translation>ein Objekt mit context, namespace und selector</translation>
    </message>
    <message>
        <source>a name from kubectl config get-contexts</source>
        <translation>ein Name aus kubectl config get-contexts</translation>
    </message>
    <message>
        <source>a label selector such as app=mattermost</source>
        <translation>ein Label-Selektor wie app=mattermost</translation>
    </message>
    <message>
        <source>a list of absolute paths on the node</source>
        <translation>eine Liste absoluter Pfade auf dem Knoten</translation>
    </message>
    <message>
        <source>expected the kind docker with Compose files</source>
        <translation>mit Compose-Dateien wird die Art docker erwartet</translation>
    </message>
    <message>
        <source>expected no slot: only pods have one</source>
        <translation>kein slot erwartet: nur Pods haben einen</translation>
    </message>
    <message>
        <source>an object such as { &quot;port&quot;: 8067, &quot;path&quot;: &quot;/metrics&quot; }, or false</source>
        <translation>ein Objekt wie { &quot;port&quot;: 8067, &quot;path&quot;: &quot;/metrics&quot; } oder false</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>A customer or a region, if you watch many clusters</source>
        <translation>Ein Kunde oder eine Region, bei vielen Clustern</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>Umgebung</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produkt</translation>
    </message>
    <message>
        <source>Public URL</source>
        <translation>Öffentliche URL</translation>
    </message>
    <message>
        <source>The proxy, if there is one</source>
        <translation>Proxy, falls vorhanden</translation>
    </message>
    <message>
        <source>Interval</source>
        <translation>Intervall</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>Zeitlimit</translation>
    </message>
    <message>
        <source>Retry after</source>
        <translation>Wiederholen nach</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>HTTP proxy</source>
        <translation>HTTP-Proxy</translation>
    </message>
    <message>
        <source>system (default), none, http://… or socks5h://…</source>
        <translation>system (Standard), none, http://… oder socks5h://…</translation>
    </message>
    <message>
        <source>Jump host</source>
        <translation>Jump-Host</translation>
    </message>
    <message>
        <source>user@host:port, or a host from your ssh configuration</source>
        <translation>user@host:port oder ein Host aus Ihrer ssh-Konfiguration</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>Metriken</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>Time to start up</source>
        <translation>Karenzzeit beim Start</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>For WSO2 and Portus</source>
        <translation>Für WSO2 und Portus</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>CA file</source>
        <translation>CA-Datei</translation>
    </message>
    <message>
        <source>Path of a PEM file</source>
        <translation>Pfad einer PEM-Datei</translation>
    </message>
    <message>
        <source>Pinned key</source>
        <translation>Gepinnter Schlüssel</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>Client-Zertifikat</translation>
    </message>
    <message>
        <source>Client key</source>
        <translation>Client-Schlüssel</translation>
    </message>
    <message>
        <source>Metrics port</source>
        <translation>Metrik-Port</translation>
    </message>
    <message>
        <source>Metrics path</source>
        <translation>Metrik-Pfad</translation>
    </message>
    <message>
        <source>Gossip port</source>
        <translation>Gossip-Port</translation>
    </message>
    <message>
        <source>Gossip key</source>
        <translation>Gossip-Schlüssel</translation>
    </message>
    <message>
        <source>Gossip label</source>
        <translation>Gossip-Label</translation>
    </message>
    <message>
        <source>Installed as</source>
        <translation>Installiert als</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>Ordner</translation>
    </message>
    <message>
        <source>Service or container</source>
        <translation>Dienst oder Container</translation>
    </message>
    <message>
        <source>Owner of the files</source>
        <translation>Besitzer der Dateien</translation>
    </message>
    <message>
        <source>Group of the files</source>
        <translation>Gruppe der Dateien</translation>
    </message>
    <message>
        <source>Architecture</source>
        <translation>Architektur</translation>
    </message>
    <message>
        <source>Configuration kept in</source>
        <translation>Ort der Konfiguration</translation>
    </message>
    <message>
        <source>Compose files</source>
        <translation>Compose-Dateien</translation>
    </message>
    <message>
        <source>Name of the database</source>
        <translation>Name der Datenbank</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>ssh access</source>
        <translation>ssh-Zugang</translation>
    </message>
    <message>
        <source>Context</source>
        <translation>Kontext</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>Namespace</translation>
    </message>
    <message>
        <source>Selector</source>
        <translation>Selektor</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>Protokoll</translation>
    </message>
    <message>
        <source>Container</source>
        <translation>Container</translation>
    </message>
    <message>
        <source>Number of pods</source>
        <translation>Anzahl der Pods</translation>
    </message>
    <message>
        <source>ssh to the proxy</source>
        <translation>ssh zum Proxy</translation>
    </message>
    <message>
        <source>ssh to the database</source>
        <translation>ssh zur Datenbank</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Keep every sample for</source>
        <translation>Jeden Messwert aufbewahren</translation>
    </message>
    <message>
        <source>Keep minute values for</source>
        <translation>Minutenwerte aufbewahren</translation>
    </message>
    <message>
        <source>Keep hourly values for</source>
        <translation>Stundenwerte aufbewahren</translation>
    </message>
    <message>
        <source>Clock skew</source>
        <translation>Zeitabweichung</translation>
    </message>
    <message>
        <source>Slow answer</source>
        <translation>Langsame Antwort</translation>
    </message>
    <message>
        <source>Goroutine threshold</source>
        <translation>Goroutinen-Schwellenwert</translation>
    </message>
    <message>
        <source>Goroutines, times the median</source>
        <translation>Goroutinen (Vielfaches des Medians)</translation>
    </message>
    <message>
        <source>Errors, times the median</source>
        <translation>Fehler (Vielfaches des Medians)</translation>
    </message>
    <message>
        <source>Certificate expiry: warning</source>
        <translation>Zertifikatsablauf: Warnung</translation>
    </message>
    <message>
        <source>Certificate expiry: critical</source>
        <translation>Zertifikatsablauf: kritisch</translation>
    </message>
    <message>
        <source>Slow delivery</source>
        <translation>Langsame Zustellung</translation>
    </message>
    <message>
        <source>Upgrade time limit</source>
        <translation>Zeitlimit für Upgrades</translation>
    </message>
    <message>
        <source>Replica lag</source>
        <translation>Rückstand des Replikats</translation>
    </message>
    <message>
        <source>Severities, one per line</source>
        <translation>Schweregrade, einer pro Zeile</translation>
    </message>
    <message>
        <source>Team</source>
        <translation>Team</translation>
    </message>
    <message>
        <source>Its name as in URLs</source>
        <translation>Name wie in URLs</translation>
    </message>
    <message>
        <source>Post test messages in</source>
        <translation>Testnachrichten senden an</translation>
    </message>
    <message>
        <source>The channel&apos;s name as in URLs</source>
        <translation>Name des Kanals wie in URLs</translation>
    </message>
    <message>
        <source>Same as the cluster</source>
        <translation>Wie der Cluster</translation>
    </message>
    <message>
        <source>Role (WSO2)</source>
        <translation>Rolle (WSO2)</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>Port-Offset</translation>
    </message>
    <message>
        <source>Connect to</source>
        <translation>Verbinden mit</translation>
    </message>
    <message>
        <source>host:port, if different from the URL</source>
        <translation>host:port, falls abweichend von der URL</translation>
    </message>
    <message>
        <source>Health token (GitLab)</source>
        <translation>Health-Token (GitLab)</translation>
    </message>
    <message>
        <source>user@host, or true for the URL&apos;s host</source>
        <translation>user@host oder true für den Host der URL</translation>
    </message>
    <message>
        <source>Instance in Prometheus</source>
        <translation>Instanz in Prometheus</translation>
    </message>
    <message>
        <source>Found by address or name</source>
        <translation>Wird über Adresse oder Name gefunden</translation>
    </message>
    <message>
        <source>Name in the proxy</source>
        <translation>Name im Proxy</translation>
    </message>
    <message>
        <source>Server name in HAProxy, target id in AWS</source>
        <translation>Servername in HAProxy, Ziel-ID in AWS</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Instead of a node</source>
        <translation>Anstelle eines Knotens</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>Method</source>
        <translation>Methode</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>Pfad</translation>
    </message>
    <message>
        <source>Paths to try on 404</source>
        <translation>Ersatzpfade bei 404</translation>
    </message>
    <message>
        <source>Headers, one per line</source>
        <translation>Header, einer pro Zeile</translation>
    </message>
    <message>
        <source>Credentials</source>
        <translation>Zugangsdaten</translation>
    </message>
    <message>
        <source>Status codes</source>
        <translation>Statuscodes</translation>
    </message>
    <message>
        <source>Content type</source>
        <translation>Inhaltstyp</translation>
    </message>
    <message>
        <source>Body contains</source>
        <translation>Inhalt enthält</translation>
    </message>
    <message>
        <source>JSON values, one per line</source>
        <translation>JSON-Werte, einer pro Zeile</translation>
    </message>
    <message>
        <source>Path to components</source>
        <translation>Pfad zu Komponenten</translation>
    </message>
    <message>
        <source>Metric</source>
        <translation>Metrik</translation>
    </message>
    <message>
        <source>Warning threshold</source>
        <translation>Warnschwelle</translation>
    </message>
    <message>
        <source>Critical threshold</source>
        <translation>Kritischer Schwellenwert</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Nicht gesetzt</translation>
    </message>
    <message>
        <source>Product default</source>
        <translation>Standard des Produkts</translation>
    </message>
    <message>
        <source>user@host, for running steps of the guide</source>
        <translation>user@host, um Schritte der Anleitung auszuführen</translation>
    </message>
    <message>
        <source>a name of small letters, digits and hyphens</source>
        <translation>ein Name aus Kleinbuchstaben, Ziffern und Bindestrichen</translation>
    </message>
    <message>
        <source>the name of a user or a group</source>
        <translation>der Name eines Benutzers oder einer Gruppe</translation>
    </message>
    <message>
        <source>user@host:port, or a host of the ssh configuration</source>
        <translation>benutzer@host:port oder ein Host aus der ssh-Konfiguration</translation>
    </message>
    <message>
        <source>the path of a PEM file</source>
        <translation>der Pfad einer PEM-Datei</translation>
    </message>
    <message>
        <source>expected true or false</source>
        <translation>true oder false erwartet</translation>
    </message>
    <message>
        <source>Look for causes (true or false)</source>
        <translation>Ursachen suchen (true oder false)</translation>
    </message>
    <message>
        <source>a list of at most 20 entries</source>
        <translation>eine Liste mit höchstens 20 Einträgen</translation>
    </message>
    <message>
        <source>an e-mail address such as ops@example.com</source>
        <translation>eine E-Mail-Adresse wie ops@example.com</translation>
    </message>
    <message>
        <source>an smtp:// or smtps:// URL without credentials</source>
        <translation>eine URL mit smtp:// oder smtps:// ohne Zugangsdaten</translation>
    </message>
    <message>
        <source>e-mail needs &quot;from&quot; and at least one address in &quot;to&quot;</source>
        <translation>E-Mail braucht &quot;from&quot; und mindestens eine Adresse in &quot;to&quot;</translation>
    </message>
    <message>
        <source>an object with kind and url</source>
        <translation>ein Objekt mit kind und url</translation>
    </message>
    <message>
        <source>this kind of channel does not take this key</source>
        <translation>diese Art von Kanal kennt diesen Schlüssel nicht</translation>
    </message>
    <message>
        <source>an object with url and interval</source>
        <translation>ein Objekt mit url und interval</translation>
    </message>
    <message>
        <source>no certificate is verified without tls; add it</source>
        <translation>ohne tls wird kein Zertifikat geprüft; ergänzen Sie es</translation>
    </message>
    <message>
        <source>Unit of QueryTimeLag</source>
        <translation>Einheit von QueryTimeLag</translation>
    </message>
    <message>
        <source>From the query</source>
        <translation>Aus der Abfrage</translation>
    </message>
    <message>
        <source>Name in the certificate</source>
        <translation>Name im Zertifikat</translation>
    </message>
    <message>
        <source>this kind of channel needs &quot;%1&quot;</source>
        <translation>diese Art von Kanal braucht &quot;%1&quot;</translation>
    </message>
    <message>
        <source>an http:// or https:// URL without credentials</source>
        <translation>eine URL mit http:// oder https:// ohne Zugangsdaten</translation>
    </message>
    <message>
        <source>a list with the IP address or application_name of each replica</source>
        <translation>eine Liste mit der IP-Adresse oder dem application_name jedes Replikats</translation>
    </message>
    <message>
        <source>Delayed replicas</source>
        <translation>Verzögerte Replikate</translation>
    </message>
    <message>
        <source>Part that it tests</source>
        <translation>Geprüfte Komponente</translation>
    </message>
    <message>
        <source>Log interval (or off)</source>
        <translation>Log-Intervall (oder off)</translation>
    </message>
    <message>
        <source>a cluster file must be JSON, not YAML or TOML</source>
        <translation>eine Clusterdatei muss JSON sein, nicht YAML oder TOML</translation>
    </message>
    <message>
        <source>an object with ssh and cluster</source>
        <translation>ein Objekt mit ssh und cluster</translation>
    </message>
    <message>
        <source>Recorder</source>
        <translation>Rekorder</translation>
    </message>
    <message>
        <source>Cluster on the recorder</source>
        <translation>Cluster auf dem Rekorder</translation>
    </message>
    <message>
        <source>The name of its file there, without .json</source>
        <translation>Der Name seiner Datei dort, ohne .json</translation>
    </message>
</context>
<context>
    <name>ClusterForms</name>
    <message>
        <source>None</source>
        <translation>Nicht gesetzt</translation>
    </message>
    <message>
        <source>Search users for</source>
        <translation>Benutzer suchen nach</translation>
    </message>
    <message>
        <source>Users expected</source>
        <translation>Erwartete Benutzer</translation>
    </message>
    <message>
        <source>Search channels for</source>
        <translation>Kanäle suchen nach</translation>
    </message>
    <message>
        <source>Channels expected</source>
        <translation>Erwartete Kanäle</translation>
    </message>
    <message>
        <source>Same as the cluster</source>
        <translation>Wie der Cluster</translation>
    </message>
    <message>
        <source>Where this node differs from the cluster</source>
        <translation>Abweichungen vom Cluster</translation>
    </message>
    <message>
        <source>Expected answer</source>
        <translation>Erwartete Antwort</translation>
    </message>
    <message>
        <source>General</source>
        <translation>Allgemein</translation>
    </message>
    <message>
        <source>Network and TLS</source>
        <translation>Netzwerk und TLS</translation>
    </message>
    <message>
        <source>Metrics and gossip</source>
        <translation>Metriken und Gossip</translation>
    </message>
    <message>
        <source>Thresholds</source>
        <translation>Schwellenwerte</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>Canary</source>
        <translation>Canary</translation>
    </message>
    <message>
        <source>Installation</source>
        <translation>Installation</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>Knoten %1</translation>
    </message>
    <message>
        <source>Probe %1</source>
        <translation>Prüfung %1</translation>
    </message>
    <message>
        <source>Fills the gaps in trends and bundles</source>
        <translation>Füllt die Lücken in Verläufen und Bundles</translation>
    </message>
    <message>
        <source>Proxy in front of the nodes</source>
        <translation>Proxy vor den Knoten</translation>
    </message>
    <message>
        <source>Statistics page of HAProxy</source>
        <translation>Statistikseite von HAProxy</translation>
    </message>
    <message>
        <source>User for that page</source>
        <translation>Benutzer für diese Seite</translation>
    </message>
    <message>
        <source>Password for that page</source>
        <translation>Passwort für diese Seite</translation>
    </message>
    <message>
        <source>A role in pg_monitor</source>
        <translation>Eine Rolle in pg_monitor</translation>
    </message>
    <message>
        <source>Add each PostgreSQL server. Its connection test shows the SQL that creates the role.</source>
        <translation>Fügen Sie jeden PostgreSQL-Server hinzu. Sein Verbindungstest zeigt das SQL, das die Rolle anlegt.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>Database %1</source>
        <translation>Datenbank %1</translation>
    </message>
    <message>
        <source>Fetches over ssh what another machine recorded while this one was off</source>
        <translation>Holt über ssh, was ein anderer Rechner aufgezeichnet hat, während dieser aus war</translation>
    </message>
</context>
<context>
    <name>CompareWords</name>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Database schema</source>
        <translation>Datenbankschema</translation>
    </message>
    <message>
        <source>Edition</source>
        <translation>Edition</translation>
    </message>
    <message>
        <source>Licence expires</source>
        <translation>Lizenz gültig bis</translation>
    </message>
    <message>
        <source>Licensed users</source>
        <translation>Lizenzierte Benutzer</translation>
    </message>
    <message>
        <source>Licence</source>
        <translation>Lizenz</translation>
    </message>
    <message>
        <source>Plugins</source>
        <translation>Plugins</translation>
    </message>
    <message>
        <source>Plugin %1</source>
        <translation>Plugin %1</translation>
    </message>
    <message>
        <source>Configuration hash</source>
        <translation>Hash der Konfiguration</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>not installed</source>
        <translation>nicht installiert</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>nicht gesetzt</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>leer</translation>
    </message>
    <message>
        <source>hidden</source>
        <translation>verborgen</translation>
    </message>
    <message>
        <source>Nothing could be read from %1.</source>
        <translation>Von %1 konnte nichts gelesen werden.</translation>
    </message>
    <message>
        <source>There is no node to compare with %1.</source>
        <translation>Für %1 gibt es keinen Knoten zum Vergleich.</translation>
    </message>
    <message>
        <source>Secret or withheld, so a difference would not show: %1.</source>
        <translation>Geheim oder nicht lesbar, Unterschiede wären also nicht zu sehen: %1.</translation>
    </message>
    <message>
        <source>%1: not read from %2.</source>
        <translation>%1: auf %2 nicht gelesen.</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>Einstellung</translation>
    </message>
    <message>
        <source>Expected to differ</source>
        <translation>Erwartete Unterschiede</translation>
    </message>
    <message>
        <source>Software</source>
        <translation>Software</translation>
    </message>
    <message>
        <source>No differences in the settings that could be read.</source>
        <translation>Keine Unterschiede in den lesbaren Einstellungen.</translation>
    </message>
</context>
<context>
    <name>ConnectionReport</name>
    <message>
        <source>Name lookup</source>
        <translation>Namensauflösung</translation>
    </message>
    <message>
        <source>Route</source>
        <translation>Route</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>Rights</source>
        <translation>Rechte</translation>
    </message>
    <message>
        <source>Nothing was sent. Correct the setting and try again.</source>
        <translation>Es wurde nichts gesendet. Korrigieren Sie die Einstellung und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Not encrypted</source>
        <translation>Nicht verschlüsselt</translation>
    </message>
    <message>
        <source>Issued by %1</source>
        <translation>Ausgestellt von %1</translation>
    </message>
    <message>
        <source>The key matches the pin</source>
        <translation>Der Schlüssel passt zum Pin</translation>
    </message>
    <message>
        <source>Check the address. If it is in a private network, use your VPN, a jump host or a proxy.</source>
        <translation>Prüfen Sie die Adresse. Liegt sie in einem privaten Netz, nutzen Sie Ihr VPN, einen Jump-Host oder einen Proxy.</translation>
    </message>
    <message>
        <source>This computer cannot resolve %1</source>
        <translation>Dieser Rechner kann %1 nicht auflösen</translation>
    </message>
    <message>
        <source>Not needed on this computer</source>
        <translation>Auf diesem Rechner nicht nötig</translation>
    </message>
    <message>
        <source>The proxy asks for a login</source>
        <translation>Der Proxy verlangt eine Anmeldung</translation>
    </message>
    <message>
        <source>Check the proxy or jump host.</source>
        <translation>Prüfen Sie den Proxy oder Jump-Host.</translation>
    </message>
    <message>
        <source>No route to %1</source>
        <translation>Keine Route zu %1</translation>
    </message>
    <message>
        <source>Direct</source>
        <translation>Direkt</translation>
    </message>
    <message>
        <source>Through the jump host</source>
        <translation>Über den Jump-Host</translation>
    </message>
    <message>
        <source>Through the proxy %1</source>
        <translation>Über den Proxy %1</translation>
    </message>
    <message>
        <source>Port %1 refuses the connection</source>
        <translation>Port %1 lehnt die Verbindung ab</translation>
    </message>
    <message>
        <source>Check the port, and that the service is running.</source>
        <translation>Prüfen Sie den Port und ob der Dienst läuft.</translation>
    </message>
    <message>
        <source>No answer on port %1</source>
        <translation>Keine Antwort auf Port %1</translation>
    </message>
    <message>
        <source>Unknown: the answer may be the proxy&apos;s own</source>
        <translation>Unbekannt: Die Antwort kann vom Proxy selbst stammen</translation>
    </message>
    <message>
        <source>Port %1 is open</source>
        <translation>Port %1 ist offen</translation>
    </message>
    <message>
        <source>Check whether this port expects http:// or https://.</source>
        <translation>Prüfen Sie, ob dieser Port http:// oder https:// erwartet.</translation>
    </message>
    <message>
        <source>Issued to</source>
        <translation>Ausgestellt für</translation>
    </message>
    <message>
        <source>Issued by</source>
        <translation>Ausgestellt von</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>Gültig bis</translation>
    </message>
    <message>
        <source>The server&apos;s key has changed</source>
        <translation>Der Schlüssel des Servers hat sich geändert</translation>
    </message>
    <message>
        <source>Nothing was sent. Someone may be intercepting the connection. Change the pin only after the server&apos;s administrator has confirmed the new key.</source>
        <translation>Es wurde nichts gesendet. Möglicherweise fängt jemand die Verbindung ab. Ändern Sie den Pin erst, wenn der Administrator des Servers den neuen Schlüssel bestätigt hat.</translation>
    </message>
    <message>
        <source>The certificate is for another name</source>
        <translation>Das Zertifikat gilt für einen anderen Namen</translation>
    </message>
    <message>
        <source>If that name is yours, Rollcall can connect to this address and verify the name.</source>
        <translation>Wenn das Ihr Name ist, kann Rollcall sich mit dieser Adresse verbinden und den Namen prüfen.</translation>
    </message>
    <message>
        <source>This computer does not trust the certificate</source>
        <translation>Dieser Rechner vertraut dem Zertifikat nicht</translation>
    </message>
    <message>
        <source>Use your CA&apos;s certificate file, or compare the fingerprint with the server&apos;s and pin its key.</source>
        <translation>Verwenden Sie die Zertifikatsdatei Ihrer CA, oder vergleichen Sie den Fingerabdruck mit dem des Servers und pinnen Sie seinen Schlüssel.</translation>
    </message>
    <message>
        <source>Check the certificates and this computer&apos;s clock.</source>
        <translation>Prüfen Sie die Zertifikate und die Uhr dieses Rechners.</translation>
    </message>
    <message>
        <source>Answers with status %1</source>
        <translation>Antwortet mit Status %1</translation>
    </message>
    <message>
        <source>Answers in %1 ms</source>
        <translation>Antwortet in %1 ms</translation>
    </message>
    <message>
        <source>Answers, but not like the expected product</source>
        <translation>Antwortet, aber nicht wie das erwartete Produkt</translation>
    </message>
    <message>
        <source>Check the address and the product.</source>
        <translation>Prüfen Sie Adresse und Produkt.</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
</context>
<context>
    <name>CopyText</name>
    <message>
        <source>At</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latenz</translation>
    </message>
    <message>
        <source>No problems found.</source>
        <translation>Keine Probleme gefunden.</translation>
    </message>
    <message>
        <source>Probe</source>
        <translation>Prüfung</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Alter</translation>
    </message>
    <message>
        <source>Connected to %1 in %2.</source>
        <translation>Mit %1 in %2 verbunden.</translation>
    </message>
    <message>
        <source>No complete answer: %1</source>
        <translation>Keine vollständige Antwort: %1</translation>
    </message>
    <message>
        <source>… cut here; the whole body has %1 bytes</source>
        <translation>… hier abgeschnitten; der ganze Inhalt hat %1 Bytes</translation>
    </message>
    <message>
        <source>It opened in %1.</source>
        <translation>In %1 geöffnet.</translation>
    </message>
    <message>
        <source>The answer has %1 bytes:</source>
        <translation>Die Antwort hat %1 Bytes:</translation>
    </message>
</context>
<context>
    <name>DialogPrompts</name>
    <message>
        <source>Cluster files (*.json)</source>
        <translation>Clusterdateien (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Einzelheiten</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>%1 files (*.%2)</source>
        <translation>%1-Dateien (*.%2)</translation>
    </message>
    <message>
        <source>Recordings (*.recording)</source>
        <translation>Aufzeichnungen (*.recording)</translation>
    </message>
    <message>
        <source>Cluster files, recordings, bundles and logs (%1)</source>
        <translation>Clusterdateien, Aufzeichnungen, Bundles und Logs (%1)</translation>
    </message>
    <message>
        <source>Type %1 to confirm</source>
        <translation>Geben Sie zur Bestätigung %1 ein</translation>
    </message>
    <message>
        <source>Type %1 to start</source>
        <translation>Geben Sie zum Starten %1 ein</translation>
    </message>
</context>
<context>
    <name>Duration</name>
    <message>
        <source>expected a number with ms, s, m, h, d or y, such as &quot;15s&quot;</source>
        <translation>erwartet: eine Zahl mit ms, s, m, h, d oder y, etwa &quot;15s&quot;</translation>
    </message>
    <message>
        <source>longer than 100y</source>
        <translation>länger als 100y</translation>
    </message>
    <message>
        <source>the comma could mark thousands or decimals; leave it out or use a point</source>
        <translation>das Komma kann Tausender oder Dezimalstellen abtrennen; lassen Sie es weg oder verwenden Sie einen Punkt</translation>
    </message>
</context>
<context>
    <name>Faults</name>
    <message>
        <source>Node crashes</source>
        <translation>Knoten stürzt ab</translation>
    </message>
    <message>
        <source>The node refuses connections and leaves its peers&apos; lists.</source>
        <translation>Der Knoten lehnt Verbindungen ab und verschwindet aus den Listen der anderen.</translation>
    </message>
    <message>
        <source>Node hangs</source>
        <translation>Knoten hängt</translation>
    </message>
    <message>
        <source>The node accepts connections and never answers.</source>
        <translation>Der Knoten nimmt Verbindungen an und antwortet nie.</translation>
    </message>
    <message>
        <source>Database unreachable from a node</source>
        <translation>Datenbank von einem Knoten aus unerreichbar</translation>
    </message>
    <message>
        <source>The node calls its database unhealthy; its plain ping stays well.</source>
        <translation>Der Knoten meldet einen Datenbankfehler; der einfache Ping bleibt erfolgreich.</translation>
    </message>
    <message>
        <source>File store unreachable from a node</source>
        <translation>Dateispeicher von einem Knoten aus unerreichbar</translation>
    </message>
    <message>
        <source>Goroutines leak</source>
        <translation>Goroutinen-Leck</translation>
    </message>
    <message>
        <source>The node&apos;s goroutines jump far above its peers&apos; and go on climbing.</source>
        <translation>Die Goroutinen des Knotens springen weit über die der anderen und steigen weiter.</translation>
    </message>
    <message>
        <source>Goroutines over the threshold</source>
        <translation>Goroutinen über dem Schwellenwert</translation>
    </message>
    <message>
        <source>The node calls itself unhealthy while database and file store are fine.</source>
        <translation>Der Knoten meldet sich als gestört, obwohl Datenbank und Dateispeicher in Ordnung sind.</translation>
    </message>
    <message>
        <source>Node runs another version</source>
        <translation>Knoten läuft mit anderer Version</translation>
    </message>
    <message>
        <source>Configuration differs</source>
        <translation>Konfiguration weicht ab</translation>
    </message>
    <message>
        <source>The node&apos;s configuration hash and three of its settings differ.</source>
        <translation>Der Konfigurations-Hash des Knotens und drei seiner Einstellungen weichen ab.</translation>
    </message>
    <message>
        <source>Configuration differs in a secret</source>
        <translation>Konfiguration weicht in einem Secret ab</translation>
    </message>
    <message>
        <source>The node&apos;s configuration hash differs; everything that can be read is equal.</source>
        <translation>Der Konfigurations-Hash des Knotens weicht ab; alles Lesbare ist gleich.</translation>
    </message>
    <message>
        <source>Cluster splits</source>
        <translation>Cluster spaltet sich</translation>
    </message>
    <message>
        <source>The nodes form two islands: each lists only its own members.</source>
        <translation>Die Knoten bilden zwei Inseln: Jede nennt nur ihre eigenen Mitglieder.</translation>
    </message>
    <message>
        <source>Clock is off</source>
        <translation>Uhr geht falsch</translation>
    </message>
    <message>
        <source>The node&apos;s clock is 90 seconds ahead.</source>
        <translation>Die Uhr des Knotens geht 90 Sekunden vor.</translation>
    </message>
    <message>
        <source>Proxy answers 502</source>
        <translation>Proxy antwortet mit 502</translation>
    </message>
    <message>
        <source>The proxy reaches no node; the nodes are fine.</source>
        <translation>Der Proxy erreicht keinen Knoten, obwohl alle laufen.</translation>
    </message>
    <message>
        <source>Node is slow</source>
        <translation>Knoten ist langsam</translation>
    </message>
    <message>
        <source>The node takes 2.4 seconds for each answer.</source>
        <translation>Der Knoten braucht 2,4 Sekunden für jede Antwort.</translation>
    </message>
    <message>
        <source>Answers are cut short</source>
        <translation>Antworten brechen ab</translation>
    </message>
    <message>
        <source>The node&apos;s JSON ends in the middle.</source>
        <translation>Das JSON des Knotens endet mittendrin.</translation>
    </message>
    <message>
        <source>Node limits the rate</source>
        <translation>Knoten drosselt Anfragen</translation>
    </message>
    <message>
        <source>The node answers 429 to every request.</source>
        <translation>Der Knoten antwortet mit 429 auf jede Anfrage.</translation>
    </message>
    <message>
        <source>Token lacks a permission</source>
        <translation>Dem Token fehlt ein Recht</translation>
    </message>
    <message>
        <source>The node answers 403 to what needs a permission.</source>
        <translation>Der Knoten antwortet mit 403 auf alles, was ein Recht braucht.</translation>
    </message>
    <message>
        <source>Token is not accepted</source>
        <translation>Token wird nicht angenommen</translation>
    </message>
    <message>
        <source>The node answers 401 to the token.</source>
        <translation>Der Knoten antwortet mit 401 auf das Token.</translation>
    </message>
    <message>
        <source>The node calls its file store unhealthy when asked thoroughly, once a minute.</source>
        <translation>Der Knoten meldet bei der ausführlichen Prüfung, einmal pro Minute, einen Fehler des Dateispeichers.</translation>
    </message>
    <message>
        <source>APIs are not deployed</source>
        <translation>APIs sind nicht bereitgestellt</translation>
    </message>
    <message>
        <source>The gateway&apos;s health checks answer 500 while its version answers 200.</source>
        <translation>Die Prüfungen des Gateways antworten mit 500, seine Version 200.</translation>
    </message>
    <message>
        <source>Health check wants a login</source>
        <translation>Prüfung verlangt eine Anmeldung</translation>
    </message>
    <message>
        <source>The gateway&apos;s startup check answers 401, as at an older update level.</source>
        <translation>Die Startprüfung des Gateways antwortet mit 401 wie auf einem älteren Stand.</translation>
    </message>
    <message>
        <source>WebSocket ports are closed</source>
        <translation>WebSocket-Ports sind geschlossen</translation>
    </message>
    <message>
        <source>The gateway refuses connections to 9099 and 8099; the rest is well.</source>
        <translation>Das Gateway lehnt Verbindungen zu 9099 und 8099 ab; sonst ist es gesund.</translation>
    </message>
    <message>
        <source>Throttle data is not received</source>
        <translation>Throttling-Daten werden nicht angenommen</translation>
    </message>
    <message>
        <source>The node refuses connections to 9611; its other ports are open.</source>
        <translation>Der Knoten lehnt Verbindungen zu 9611 ab; seine anderen Ports sind offen.</translation>
    </message>
    <message>
        <source>Message broker is down</source>
        <translation>Message-Broker ist ausgefallen</translation>
    </message>
    <message>
        <source>The node refuses connections to 5672; its other ports are open.</source>
        <translation>Der Knoten lehnt Verbindungen zu 5672 ab; seine anderen Ports sind offen.</translation>
    </message>
    <message>
        <source>The node runs 4.5.0, the others 4.6.0.</source>
        <translation>Auf dem Knoten läuft 4.5.0, auf den anderen 4.6.0.</translation>
    </message>
    <message>
        <source>Certificate has changed</source>
        <translation>Zertifikat hat gewechselt</translation>
    </message>
    <message>
        <source>The node shows another public key than the pinned one.</source>
        <translation>Der Knoten zeigt einen anderen öffentlichen Schlüssel als den gepinnten.</translation>
    </message>
    <message>
        <source>Status is not the expected one</source>
        <translation>Unerwarteter Status</translation>
    </message>
    <message>
        <source>The node&apos;s status says failing where ok is expected; it still answers 200.</source>
        <translation>Der Status des Knotens lautet failing statt ok; er antwortet weiter mit 200.</translation>
    </message>
    <message>
        <source>Component is down</source>
        <translation>Komponente ist ausgefallen</translation>
    </message>
    <message>
        <source>One component of the node&apos;s status is down, with a message.</source>
        <translation>Eine Komponente im Status des Knotens ist ausgefallen, mit einer Meldung.</translation>
    </message>
    <message>
        <source>Figure is too high</source>
        <translation>Messwert ist zu hoch</translation>
    </message>
    <message>
        <source>The node&apos;s queue is far over the critical threshold.</source>
        <translation>Die Warteschlange des Knotens ist weit über dem kritischen Schwellenwert.</translation>
    </message>
    <message>
        <source>Port is closed</source>
        <translation>Port ist geschlossen</translation>
    </message>
    <message>
        <source>The node refuses connections to its second port; the first answers.</source>
        <translation>Der Knoten lehnt Verbindungen zu seinem zweiten Port ab; der erste antwortet.</translation>
    </message>
    <message>
        <source>The thorough readiness answers 500 with the exception; the plain one is 200.</source>
        <translation>Die ausführliche Readiness-Prüfung antwortet mit 500 und der Ausnahme; die einfache 200.</translation>
    </message>
    <message>
        <source>Redis does not answer</source>
        <translation>Redis antwortet nicht</translation>
    </message>
    <message>
        <source>The thorough readiness answers 503: its checks of Redis time out.</source>
        <translation>Die ausführliche Readiness-Prüfung antwortet mit 503: Zeitüberschreitung bei Redis.</translation>
    </message>
    <message>
        <source>Redis refuses connections</source>
        <translation>Redis lehnt Verbindungen ab</translation>
    </message>
    <message>
        <source>The thorough readiness answers 500 with the exception and no list of checks.</source>
        <translation>Die ausführliche Readiness-Prüfung antwortet mit 500 und der Ausnahme und ohne Liste der Prüfungen.</translation>
    </message>
    <message>
        <source>One Gitaly shard is down</source>
        <translation>Ein Gitaly-Speicher ist ausgefallen</translation>
    </message>
    <message>
        <source>One of two shards fails, and GitLab still calls itself ready with 200.</source>
        <translation>Einer von zwei Speichern fällt aus; GitLab meldet sich trotzdem mit 200 als bereit.</translation>
    </message>
    <message>
        <source>Node drains</source>
        <translation>Knoten im Drain-Modus</translation>
    </message>
    <message>
        <source>Readiness is 503 for its master check alone; health stays 200.</source>
        <translation>Die Bereitschaft ist allein wegen der Master-Prüfung 503; health bleibt 200.</translation>
    </message>
    <message>
        <source>Deploy page is up</source>
        <translation>Wartungsseite ist geschaltet</translation>
    </message>
    <message>
        <source>Every path answers 200 with an HTML page.</source>
        <translation>Jeder Pfad antwortet mit 200 und einer HTML-Seite.</translation>
    </message>
    <message>
        <source>Address is not on the allow list</source>
        <translation>Adresse ist nicht zugelassen</translation>
    </message>
    <message>
        <source>The monitoring paths answer 404, as to an address that is not allowed.</source>
        <translation>Die Überwachungspfade antworten mit 404 wie einer Adresse, die nicht zugelassen ist.</translation>
    </message>
    <message>
        <source>Puma is down</source>
        <translation>Puma ist ausgefallen</translation>
    </message>
    <message>
        <source>Workhorse answers 502 to everything.</source>
        <translation>Workhorse antwortet auf alles mit 502.</translation>
    </message>
    <message>
        <source>Workhorse is down</source>
        <translation>Workhorse ist ausgefallen</translation>
    </message>
    <message>
        <source>The node&apos;s own nginx answers 502 to everything.</source>
        <translation>Das nginx des Knotens antwortet auf alles mit 502.</translation>
    </message>
    <message>
        <source>The node runs 18.2.0-ee, the others 18.1.1-ee.</source>
        <translation>Auf dem Knoten läuft 18.2.0-ee, auf den anderen 18.1.1-ee.</translation>
    </message>
    <message>
        <source>The node answers 429 to its API; the monitoring paths are exempt.</source>
        <translation>Der Knoten beantwortet API-Anfragen mit 429; die Überwachungspfade sind ausgenommen.</translation>
    </message>
    <message>
        <source>Messages do not arrive</source>
        <translation>Nachrichten kommen nicht an</translation>
    </message>
    <message>
        <source>Posts on other nodes do not reach this node&apos;s WebSockets. Needs the canary.</source>
        <translation>Beiträge auf anderen Knoten erreichen die WebSockets dieses Knotens nicht. Braucht den Canary.</translation>
    </message>
    <message>
        <source>Messages arrive late</source>
        <translation>Nachrichten kommen spät an</translation>
    </message>
    <message>
        <source>Posts on other nodes reach this node&apos;s WebSockets after 2.5 seconds. Needs the canary.</source>
        <translation>Beiträge auf anderen Knoten erreichen die WebSockets dieses Knotens nach 2,5 Sekunden. Braucht den Canary.</translation>
    </message>
    <message>
        <source>File store not shared</source>
        <translation>Dateispeicher nicht gemeinsam</translation>
    </message>
    <message>
        <source>The node keeps files on a disk of its own: nobody else reads them. Needs the canary.</source>
        <translation>Der Knoten legt Dateien auf eine eigene Platte: Niemand sonst kann sie lesen. Braucht den Canary.</translation>
    </message>
    <message>
        <source>WebSockets refused</source>
        <translation>WebSockets abgelehnt</translation>
    </message>
    <message>
        <source>Application is faulty</source>
        <translation>Anwendung ist fehlerhaft</translation>
    </message>
    <message>
        <source>The node is not ready and names one faulty composite application.</source>
        <translation>Der Knoten ist nicht bereit und nennt eine fehlerhafte CApp.</translation>
    </message>
    <message>
        <source>Not ready without a reason</source>
        <translation>Nicht bereit, ohne Grund</translation>
    </message>
    <message>
        <source>The node&apos;s health answers 500 with nothing in it.</source>
        <translation>Die Bereitschaft des Knotens antwortet mit 500 ohne Inhalt.</translation>
    </message>
    <message>
        <source>Application is missing</source>
        <translation>Anwendung fehlt</translation>
    </message>
    <message>
        <source>The node is ready and lacks an application that the others have.</source>
        <translation>Der Knoten ist bereit, ihm fehlt aber eine Anwendung, die die anderen haben.</translation>
    </message>
    <message>
        <source>Probe port is closed</source>
        <translation>Prüf-Port ist geschlossen</translation>
    </message>
    <message>
        <source>The node refuses connections to its internal port; its traffic port is open.</source>
        <translation>Der Knoten lehnt Verbindungen zu seinem internen Port ab; sein Datenport ist offen.</translation>
    </message>
    <message>
        <source>No liveness path</source>
        <translation>Kein Liveness-Pfad</translation>
    </message>
    <message>
        <source>The node&apos;s liveness answers 404, as in versions 4.0 and 4.1.</source>
        <translation>Die Liveness des Knotens antwortet mit 404 wie in den Versionen 4.0 und 4.1.</translation>
    </message>
    <message>
        <source>Node restarts and deploys</source>
        <translation>Knoten startet neu</translation>
    </message>
    <message>
        <source>The node restarts, and is not ready for 15 seconds after its first answer.</source>
        <translation>Der Knoten startet neu und ist bis 15 Sekunden nach seiner ersten Antwort nicht bereit.</translation>
    </message>
    <message>
        <source>The node runs 4.3.0, the others 4.2.0.</source>
        <translation>Auf dem Knoten läuft 4.3.0, auf den anderen 4.2.0.</translation>
    </message>
    <message>
        <source>Metrics are off</source>
        <translation>Metriken sind aus</translation>
    </message>
    <message>
        <source>The node&apos;s metrics answer 404, as without the flag that starts them.</source>
        <translation>Die Metriken des Knotens antworten mit 404 wie ohne den Schalter, der sie startet.</translation>
    </message>
    <message>
        <source>Login is not accepted</source>
        <translation>Anmeldung wird nicht angenommen</translation>
    </message>
    <message>
        <source>The node&apos;s management answers 401 to the login.</source>
        <translation>Die Verwaltung des Knotens antwortet der Anmeldung mit 401.</translation>
    </message>
    <message>
        <source>Health answers 503: the node cannot connect to its database.</source>
        <translation>health antwortet mit 503: Der Knoten erreicht seine Datenbank nicht.</translation>
    </message>
    <message>
        <source>Migrations are pending</source>
        <translation>Migrationen stehen aus</translation>
    </message>
    <message>
        <source>Health answers 503: the node calls its database initializing.</source>
        <translation>health antwortet mit 503: Der Knoten meldet seine Datenbank als „initializing“.</translation>
    </message>
    <message>
        <source>Registry is down</source>
        <translation>Registry ist ausgefallen</translation>
    </message>
    <message>
        <source>Health answers 503: the registry refuses connections.</source>
        <translation>health antwortet mit 503: Die Registry lehnt Verbindungen ab.</translation>
    </message>
    <message>
        <source>No registry is configured</source>
        <translation>Keine Registry eingerichtet</translation>
    </message>
    <message>
        <source>Health answers 503 as on a fresh installation without a registry.</source>
        <translation>health antwortet mit 503 wie auf einer neuen Installation ohne Registry.</translation>
    </message>
    <message>
        <source>Registry&apos;s TLS fails</source>
        <translation>TLS der Registry schlägt fehl</translation>
    </message>
    <message>
        <source>Health answers 503: no TLS connection to the registry.</source>
        <translation>health antwortet mit 503: keine TLS-Verbindung zur Registry.</translation>
    </message>
    <message>
        <source>Clair is down</source>
        <translation>Clair ist ausgefallen</translation>
    </message>
    <message>
        <source>Health answers 503 for the scanner alone.</source>
        <translation>health antwortet mit 503 allein wegen des Scanners.</translation>
    </message>
    <message>
        <source>LDAP refuses the login</source>
        <translation>LDAP lehnt die Anmeldung ab</translation>
    </message>
    <message>
        <source>Health answers 503: the directory does not accept the node&apos;s credentials.</source>
        <translation>health antwortet mit 503: Das Verzeichnis nimmt die Zugangsdaten des Knotens nicht an.</translation>
    </message>
    <message>
        <source>Page instead of an answer</source>
        <translation>Seite statt einer Antwort</translation>
    </message>
    <message>
        <source>Every path answers 404 with an HTML page, as before version 2.3.</source>
        <translation>Jeder Pfad antwortet mit 404 und einer HTML-Seite wie vor Version 2.3.</translation>
    </message>
    <message>
        <source>Health is slow</source>
        <translation>health ist langsam</translation>
    </message>
    <message>
        <source>Health takes 6.7 seconds, as on a busy machine; the ping is quick.</source>
        <translation>health braucht 6,7 Sekunden wie auf einer ausgelasteten Maschine; der Ping ist schnell.</translation>
    </message>
    <message>
        <source>The node runs 2.4.2, the others 2.4.3.</source>
        <translation>Auf dem Knoten läuft 2.4.2, auf den anderen 2.4.3.</translation>
    </message>
    <message>
        <source>The node answers 401 to the application token.</source>
        <translation>Der Knoten antwortet dem Anwendungs-Token mit 401.</translation>
    </message>
    <message>
        <source>Every port of the node refuses connections.</source>
        <translation>Jeder Port des Knotens lehnt Verbindungen ab.</translation>
    </message>
    <message>
        <source>Node does not hear a peer</source>
        <translation>Knoten hört einen anderen nicht</translation>
    </message>
    <message>
        <source>The node holds the next one for dead and drops it; that one still lists it.</source>
        <translation>Der Knoten hält den nächsten für tot und streicht ihn; der nennt ihn weiterhin.</translation>
    </message>
    <message>
        <source>Node is cut off</source>
        <translation>Knoten ist isoliert</translation>
    </message>
    <message>
        <source>The node lists only itself; the others hold it for dead and drop it.</source>
        <translation>Der Knoten nennt nur sich selbst; die anderen halten ihn für tot und streichen ihn.</translation>
    </message>
    <message>
        <source>Node is suspected</source>
        <translation>Knoten gilt als verdächtig</translation>
    </message>
    <message>
        <source>The node&apos;s peers suspect it again and again in gossip; all still list it.</source>
        <translation>Die anderen verdächtigen den Knoten im Gossip immer wieder; alle nennen ihn weiterhin.</translation>
    </message>
    <message>
        <source>Gossip port is closed</source>
        <translation>Gossip-Port ist geschlossen</translation>
    </message>
    <message>
        <source>The node refuses connections to its gossip port; everything else is well.</source>
        <translation>Der Knoten lehnt Verbindungen zu seinem Gossip-Port ab; sonst ist alles gut.</translation>
    </message>
    <message>
        <source>Node left the cluster</source>
        <translation>Knoten hat den Cluster verlassen</translation>
    </message>
    <message>
        <source>The node said goodbye to its peers: nobody lists it, and it still answers.</source>
        <translation>Der Knoten hat sich abgemeldet: Er steht in keiner Mitgliederliste, antwortet aber noch.</translation>
    </message>
    <message>
        <source>The node answers 400 to each WebSocket.</source>
        <translation>Der Knoten antwortet jedem WebSocket mit 400.</translation>
    </message>
    <message>
        <source>Proxy leaves out a node</source>
        <translation>Proxy lässt einen Knoten aus</translation>
    </message>
    <message>
        <source>The proxy sends nothing to the node, which is fine.</source>
        <translation>Der Proxy schickt nichts an den Knoten, obwohl dieser läuft.</translation>
    </message>
    <message>
        <source>The node runs another minor version: more failing requests and far more goroutines than its peers.</source>
        <translation>Auf dem Knoten läuft eine andere Minor-Version: mehr fehlgeschlagene Anfragen und weit mehr Goroutinen als auf den anderen.</translation>
    </message>
    <message>
        <source>Node does not start</source>
        <translation>Knoten startet nicht</translation>
    </message>
    <message>
        <source>The node&apos;s next start fails: it goes on refusing connections.</source>
        <translation>Der nächste Start des Knotens scheitert: Er lehnt weiter Verbindungen ab.</translation>
    </message>
    <message>
        <source>Old version stays installed</source>
        <translation>Alte Version bleibt installiert</translation>
    </message>
    <message>
        <source>After its upgrade the node starts with the version that it had before.</source>
        <translation>Nach seinem Upgrade startet der Knoten mit der Version, die er vorher hatte.</translation>
    </message>
    <message>
        <source>Configuration is not copied</source>
        <translation>Konfiguration wird nicht kopiert</translation>
    </message>
    <message>
        <source>The node&apos;s next start or reload reads an old configuration file: its hash and two of its settings differ.</source>
        <translation>Beim nächsten Start oder Neuladen liest der Knoten eine alte Konfigurationsdatei: Ihr Hash und zwei Einstellungen weichen ab.</translation>
    </message>
    <message>
        <source>Migrations take long</source>
        <translation>Migrationen dauern lange</translation>
    </message>
    <message>
        <source>As the first with a newer version, the node refuses connections for two minutes.</source>
        <translation>Als erster mit einer neueren Version lehnt der Knoten zwei Minuten lang Verbindungen ab.</translation>
    </message>
    <message>
        <source>Proxy still uses a drained node</source>
        <translation>Proxy nutzt den Knoten weiter</translation>
    </message>
    <message>
        <source>The proxy was not reloaded: it goes on sending requests to the node although it is drained.</source>
        <translation>Der Proxy wurde nicht neu geladen: Er schickt dem Knoten weiter Anfragen, obwohl dieser aus dem Proxy genommen ist.</translation>
    </message>
    <message>
        <source>Proxy fails some requests</source>
        <translation>Manche Anfragen schlagen am Proxy fehl</translation>
    </message>
    <message>
        <source>The proxy answers every third request with 502; the nodes are fine.</source>
        <translation>Der Proxy beantwortet jede dritte Anfrage mit 502, obwohl die Knoten laufen.</translation>
    </message>
    <message>
        <source>Proxy leads elsewhere</source>
        <translation>Proxy zeigt auf falschen Server</translation>
    </message>
    <message>
        <source>The proxy leads to a server of another cluster.</source>
        <translation>Der Proxy führt zu einem Server eines anderen Clusters.</translation>
    </message>
    <message>
        <source>Licence missing on a node</source>
        <translation>Lizenz fehlt auf einem Knoten</translation>
    </message>
    <message>
        <source>The node has no licence; the others have one.</source>
        <translation>Der Knoten hat keine Lizenz; die anderen haben eine.</translation>
    </message>
    <message>
        <source>Nodes run in containers</source>
        <translation>Knoten laufen in Containern</translation>
    </message>
    <message>
        <source>All nodes list each other at inner addresses and names. Nothing is wrong.</source>
        <translation>Alle Knoten führen einander unter internen Adressen und Namen. Das ist kein Fehler.</translation>
    </message>
    <message>
        <source>Node answers with web pages</source>
        <translation>Knoten antwortet mit Webseiten</translation>
    </message>
    <message>
        <source>The node answers every question with the same web page.</source>
        <translation>Der Knoten beantwortet jede Anfrage mit derselben Webseite.</translation>
    </message>
    <message>
        <source>Log has no end</source>
        <translation>Endloses Log</translation>
    </message>
    <message>
        <source>The node&apos;s log goes on for ever when it is downloaded.</source>
        <translation>Das Log des Knotens hört beim Herunterladen nie auf.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Gossip and Delivery</source>
        <translation>Gossip und Zustellung</translation>
    </message>
    <message>
        <source>Proxy and Ports</source>
        <translation>Proxy und Ports</translation>
    </message>
    <message>
        <source>Versions and Settings</source>
        <translation>Versionen und Einstellungen</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Zugriff</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>Antworten</translation>
    </message>
    <message>
        <source>Upgrade</source>
        <translation>Upgrade</translation>
    </message>
    <message>
        <source>Gateway hangs</source>
        <translation>Gateway hängt</translation>
    </message>
    <message>
        <source>8243 and 8280 accept connections and never answer; the other ports work.</source>
        <translation>8243 und 8280 nehmen Verbindungen an und antworten nie; die übrigen Ports funktionieren.</translation>
    </message>
    <message>
        <source>Database hangs for a node</source>
        <translation>Datenbank hängt für einen Knoten</translation>
    </message>
    <message>
        <source>The node answers only what it has in memory; its plain ping stays well.</source>
        <translation>Der Knoten beantwortet nur, was er im Speicher hat; sein einfacher Ping bleibt in Ordnung.</translation>
    </message>
    <message>
        <source>File store hangs for a node</source>
        <translation>Dateispeicher hängt für einen Knoten</translation>
    </message>
    <message>
        <source>The node never finishes its thorough health check, nor an upload.</source>
        <translation>Der Knoten beendet weder seine ausführliche Zustandsprüfung noch einen Upload.</translation>
    </message>
    <message>
        <source>Token has the Viewer role</source>
        <translation>Token hat die Rolle Viewer</translation>
    </message>
    <message>
        <source>The node hides the job settings, which only system administrators see.</source>
        <translation>Der Knoten verbirgt die Job-Einstellungen, die nur Systemadministratoren sehen.</translation>
    </message>
    <message>
        <source>SiteURL names another host</source>
        <translation>SiteURL nennt einen anderen Host</translation>
    </message>
    <message>
        <source>All nodes expect another address than the proxy&apos;s, and refuse browsers&apos; WebSockets.</source>
        <translation>Alle Knoten erwarten eine andere Adresse als die des Proxys und lehnen die WebSockets der Browser ab.</translation>
    </message>
    <message>
        <source>Plugin fails</source>
        <translation>Plugin schlägt fehl</translation>
    </message>
    <message>
        <source>A plugin fails to start on the node.</source>
        <translation>Ein Plugin startet auf dem Knoten nicht.</translation>
    </message>
    <message>
        <source>Plugin missing on a node</source>
        <translation>Plugin fehlt auf einem Knoten</translation>
    </message>
    <message>
        <source>The node lacks a plugin that the others have.</source>
        <translation>Dem Knoten fehlt ein Plugin, das die anderen haben.</translation>
    </message>
    <message>
        <source>Node restarts and fails</source>
        <translation>Knoten startet neu und scheitert</translation>
    </message>
    <message>
        <source>The node restarts now and does not come up. Its log says why.</source>
        <translation>Der Knoten startet jetzt neu und kommt nicht hoch. Sein Log nennt den Grund.</translation>
    </message>
    <message>
        <source>Primary database is down</source>
        <translation>Primäre Datenbank fällt aus</translation>
    </message>
    <message>
        <source>db1 refuses connections, and every node loses its database.</source>
        <translation>db1 lehnt Verbindungen ab, und jeder Knoten verliert seine Datenbank.</translation>
    </message>
    <message>
        <source>A session blocks the database</source>
        <translation>Eine Sitzung blockiert die Datenbank</translation>
    </message>
    <message>
        <source>An open transaction on db1 makes other statements wait.</source>
        <translation>Eine offene Transaktion auf db1 lässt andere Anweisungen warten.</translation>
    </message>
    <message>
        <source>Database connections are used up</source>
        <translation>Datenbankverbindungen sind aufgebraucht</translation>
    </message>
    <message>
        <source>db1 has no free connections.</source>
        <translation>db1 hat keine freien Verbindungen.</translation>
    </message>
    <message>
        <source>Replica pauses its replay</source>
        <translation>Replikat hält das Einspielen an</translation>
    </message>
    <message>
        <source>db2 falls behind, while the nodes report no problem.</source>
        <translation>db2 fällt zurück, während die Knoten kein Problem melden.</translation>
    </message>
    <message>
        <source>Replica is down</source>
        <translation>Replikat fällt aus</translation>
    </message>
    <message>
        <source>db2 refuses connections; the nodes read from db1.</source>
        <translation>db2 lehnt Verbindungen ab; die Knoten lesen von db1.</translation>
    </message>
    <message>
        <source>A session locks the posts table</source>
        <translation>Eine Sitzung sperrt die Tabelle posts</translation>
    </message>
    <message>
        <source>Reading and writing posts fails on all nodes, while their pings succeed.</source>
        <translation>Nachrichten lassen sich auf keinem Knoten lesen oder schreiben, obwohl die Pings erfolgreich sind.</translation>
    </message>
    <message>
        <source>Requests fail on all nodes</source>
        <translation>Anfragen schlagen auf allen Knoten fehl</translation>
    </message>
    <message>
        <source>Most user requests fail on all nodes, and nothing shows why.</source>
        <translation>Die meisten Benutzeranfragen schlagen auf allen Knoten ohne erkennbare Ursache fehl.</translation>
    </message>
    <message>
        <source>Database and Disks</source>
        <translation>Datenbank und Datenträger</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Dienste</translation>
    </message>
    <message>
        <source>S3 is down</source>
        <translation>S3 fällt aus</translation>
    </message>
    <message>
        <source>All nodes switch to S3, where uploads and downloads fail.</source>
        <translation>Alle Knoten wechseln zu S3, wo Uploads und Downloads fehlschlagen.</translation>
    </message>
    <message>
        <source>Posting fails, while reading and the health check still work.</source>
        <translation>Das Senden schlägt fehl; Lesen und Zustandsprüfung funktionieren weiter.</translation>
    </message>
    <message>
        <source>Search engine is down</source>
        <translation>Suchmaschine fällt aus</translation>
    </message>
    <message>
        <source>Searches fall back to the database.</source>
        <translation>Die Suche weicht auf die Datenbank aus.</translation>
    </message>
    <message>
        <source>LDAP server is down</source>
        <translation>LDAP-Server fällt aus</translation>
    </message>
    <message>
        <source>Every login fails as if its password were wrong.</source>
        <translation>Jede Anmeldung scheitert, als wäre das Passwort falsch.</translation>
    </message>
    <message>
        <source>Sign-on provider is down</source>
        <translation>SSO-Anbieter fällt aus</translation>
    </message>
    <message>
        <source>Logins with OpenID fail at their last step.</source>
        <translation>Anmeldungen mit OpenID scheitern im letzten Schritt.</translation>
    </message>
    <message>
        <source>Mail server is down</source>
        <translation>Mailserver fällt aus</translation>
    </message>
    <message>
        <source>No mail goes out. Only the log shows it.</source>
        <translation>Es geht keine E-Mail hinaus. Das zeigt nur das Log.</translation>
    </message>
    <message>
        <source>Push proxy is down</source>
        <translation>Push-Proxy fällt aus</translation>
    </message>
    <message>
        <source>No push notification goes out.</source>
        <translation>Es geht keine Push-Benachrichtigung hinaus.</translation>
    </message>
    <message>
        <source>Search is slow</source>
        <translation>Suche ist langsam</translation>
    </message>
    <message>
        <source>The search query takes 8 seconds.</source>
        <translation>Die Suchabfrage dauert 8 Sekunden.</translation>
    </message>
    <message>
        <source>File store is slow</source>
        <translation>Dateispeicher ist langsam</translation>
    </message>
    <message>
        <source>Uploads take 9 seconds, and downloads 6.</source>
        <translation>Uploads dauern 9 Sekunden, Downloads 6.</translation>
    </message>
    <message>
        <source>Plugin is slow</source>
        <translation>Plugin ist langsam</translation>
    </message>
    <message>
        <source>A plugin holds up every post for 3 seconds.</source>
        <translation>Ein Plugin hält jeden Beitrag 3 Sekunden auf.</translation>
    </message>
    <message>
        <source>A bot floods the nodes</source>
        <translation>Ein Bot überflutet die Knoten</translation>
    </message>
    <message>
        <source>Channels are read eleven times as often, and all users wait.</source>
        <translation>Kanäle werden elfmal so oft gelesen, und alle Benutzer warten.</translation>
    </message>
    <message>
        <source>Somebody guesses passwords</source>
        <translation>Jemand probiert Passwörter durch</translation>
    </message>
    <message>
        <source>Most logins fail, but users log in as usual. Nothing is broken.</source>
        <translation>Die meisten Anmeldeversuche scheitern, aber die Benutzer melden sich wie gewohnt an. Nichts ist defekt.</translation>
    </message>
    <message>
        <source>New version breaks uploads</source>
        <translation>Neue Version lässt Uploads scheitern</translation>
    </message>
    <message>
        <source>Once a node is upgraded, every upload fails on it.</source>
        <translation>Nach dem Upgrade eines Knotens schlägt dort jeder Upload fehl.</translation>
    </message>
    <message>
        <source>New version slows posting</source>
        <translation>Neue Version bremst das Senden</translation>
    </message>
    <message>
        <source>Once a node is upgraded, posting takes five times as long on it.</source>
        <translation>Nach dem Upgrade eines Knotens dauert das Senden dort fünfmal so lang.</translation>
    </message>
    <message>
        <source>New version leaks goroutines</source>
        <translation>Neue Version hat ein Goroutinen-Leck</translation>
    </message>
    <message>
        <source>Once a node is upgraded, its goroutines rise steadily.</source>
        <translation>Nach dem Upgrade eines Knotens steigt die Zahl seiner Goroutinen stetig.</translation>
    </message>
</context>
<context>
    <name>GuideRuns</name>
    <message>
        <source>No connection to %1. That does not stop the command; Rollcall keeps trying to get its result.</source>
        <translation>Keine Verbindung zu %1. Das stoppt den Befehl nicht; Rollcall versucht weiter, sein Ergebnis zu holen.</translation>
    </message>
    <message>
        <source>Stopping the command on %1…</source>
        <translation>Der Befehl auf %1 wird gestoppt…</translation>
    </message>
    <message>
        <source>Running command %1 of %2 on %3…</source>
        <translation>Befehl %1 von %2 läuft auf %3…</translation>
    </message>
    <message>
        <source>Stop the command…</source>
        <translation>Befehl stoppen…</translation>
    </message>
    <message>
        <source>Stop waiting…</source>
        <translation>Nicht mehr warten…</translation>
    </message>
    <message>
        <source>Run the remaining commands…</source>
        <translation>Restliche Befehle ausführen…</translation>
    </message>
    <message>
        <source>Run this step again…</source>
        <translation>Diesen Schritt erneut ausführen…</translation>
    </message>
    <message>
        <source>Run this step…</source>
        <translation>Diesen Schritt ausführen…</translation>
    </message>
    <message>
        <source>Run in a terminal…</source>
        <translation>Im Terminal ausführen…</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Run on %1…</source>
        <translation>Auf %1 ausführen…</translation>
    </message>
    <message>
        <source>Do it in the rehearsal</source>
        <translation>In der Übung ausführen</translation>
    </message>
    <message>
        <source>Yes, confirm</source>
        <translation>Ja, bestätigen</translation>
    </message>
    <message>
        <source>Check the output</source>
        <translation>Ausgabe prüfen</translation>
    </message>
    <message>
        <source>No, or don&apos;t know: pause</source>
        <translation>Nein oder unklar: anhalten</translation>
    </message>
    <message>
        <source>Override “%1”…</source>
        <translation>„%1“ übergehen…</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Wartet</translation>
    </message>
    <message>
        <source>Pause the rollout…</source>
        <translation>Rollout anhalten…</translation>
    </message>
    <message>
        <source>Drain %1…</source>
        <translation>%1 herausnehmen…</translation>
    </message>
</context>
<context>
    <name>GuideSections</name>
    <message>
        <source>See %1</source>
        <translation>Siehe %1</translation>
    </message>
    <message>
        <source>%1 (newest patch)</source>
        <translation>%1 (neuester Patch)</translation>
    </message>
    <message>
        <source>Plan %1 first</source>
        <translation>Zuerst %1 planen</translation>
    </message>
    <message>
        <source>Make the first stage the wanted version</source>
        <translation>Die erste Etappe als Zielversion wählen</translation>
    </message>
    <message numerus="yes">
        <source>Path in %n stage(s)</source>
        <translation>
            <numerusform>Weg in %n Etappe</numerusform>
            <numerusform>Weg in %n Etappen</numerusform>
        </translation>
    </message>
    <message>
        <source>Checks that passed (%1)</source>
        <translation>Bestandene Prüfungen (%1)</translation>
    </message>
    <message>
        <source>To answer the unknown checks</source>
        <translation>Unbekannte Prüfungen klären</translation>
    </message>
    <message>
        <source>Run these commands, which change nothing, and paste what they print.</source>
        <translation>Führen Sie diese Befehle aus, die nichts ändern, und fügen Sie ihre Ausgabe ein.</translation>
    </message>
    <message>
        <source>Output from %1</source>
        <translation>Ausgabe von %1</translation>
    </message>
    <message>
        <source>Use for the checks</source>
        <translation>Für Prüfungen nutzen</translation>
    </message>
    <message>
        <source>Steps (%1)</source>
        <translation>Schritte (%1)</translation>
    </message>
    <message>
        <source>Proven</source>
        <translation>Nachgewiesen</translation>
    </message>
    <message>
        <source>Confirmed by %1, not proven</source>
        <translation>Von %1 bestätigt, nicht nachgewiesen</translation>
    </message>
    <message>
        <source>Confirmed, not proven</source>
        <translation>Bestätigt, nicht nachgewiesen</translation>
    </message>
    <message>
        <source>Not yet</source>
        <translation>Noch nicht</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>Overridden by %1 at %2: %3</source>
        <translation>Übergangen von %1 (%2): %3</translation>
    </message>
    <message>
        <source>Done when</source>
        <translation>Erledigt, wenn</translation>
    </message>
    <message>
        <source>Expected: %1</source>
        <translation>Erwartet: %1</translation>
    </message>
    <message>
        <source>seen %1 ago</source>
        <translation>vor %1 gesehen</translation>
    </message>
    <message>
        <source>Paste the output here</source>
        <translation>Ausgabe hier einfügen</translation>
    </message>
    <message>
        <source>Soak time: %1 left</source>
        <translation>Wartezeit: noch %1</translation>
    </message>
    <message>
        <source>Any critical finding starts it again.</source>
        <translation>Bei jedem kritischen Befund beginnt sie von vorn.</translation>
    </message>
    <message>
        <source>Overridden (%1)</source>
        <translation>Übergangen (%1)</translation>
    </message>
    <message>
        <source>By %1 at %2</source>
        <translation>Von %1 (%2)</translation>
    </message>
    <message>
        <source>Confirmed by people, not proven (%1)</source>
        <translation>Nur bestätigt, nicht nachgewiesen (%1)</translation>
    </message>
    <message>
        <source>How long each node was away</source>
        <translation>Ausfallzeit je Knoten</translation>
    </message>
    <message>
        <source>%1: out of the proxy for %2, stopped for %3</source>
        <translation>%1: %2 nicht im Proxy, %3 gestoppt</translation>
    </message>
    <message>
        <source>%1: still away. Out of the proxy for %2 so far, stopped for %3</source>
        <translation>%1: noch außer Betrieb. Bisher %2 nicht im Proxy, %3 gestoppt</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>Not finished</source>
        <translation>Nicht abgeschlossen</translation>
    </message>
    <message>
        <source>“%1” was interrupted.</source>
        <translation>„%1“ wurde unterbrochen.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>all steps are done</source>
        <translation>alle Schritte sind erledigt</translation>
    </message>
    <message>
        <source>Started: %1</source>
        <translation>Begonnen: %1</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Continues where it stopped; nothing that was proven is lost</source>
        <translation>Macht an derselben Stelle weiter; nichts Nachgewiesenes geht verloren</translation>
    </message>
    <message>
        <source>Set aside</source>
        <translation>Zurückstellen</translation>
    </message>
    <message>
        <source>No longer offers it; the journal is kept</source>
        <translation>Bietet es nicht mehr an; das Protokoll bleibt erhalten</translation>
    </message>
    <message>
        <source>Still to be undone, in this order</source>
        <translation>Noch rückgängig zu machen, in dieser Reihenfolge</translation>
    </message>
    <message>
        <source>Nothing.</source>
        <translation>Nichts.</translation>
    </message>
    <message>
        <source>Conditions from earlier steps that no longer hold</source>
        <translation>Was frühere Schritte erreicht haben, gilt nicht mehr</translation>
    </message>
    <message>
        <source>Only the first %1 are listed.</source>
        <translation>Nur die ersten %1 sind aufgeführt.</translation>
    </message>
    <message>
        <source>I have read the notes; plan it anyway</source>
        <translation>Hinweise gelesen; trotzdem planen</translation>
    </message>
    <message>
        <source>Check the hosts over ssh</source>
        <translation>Hosts über ssh prüfen</translation>
    </message>
    <message>
        <source>Safe while</source>
        <translation>Sicher, solange</translation>
    </message>
    <message>
        <source>This needs new output, or an override.</source>
        <translation>Hier hilft nur eine neue Ausgabe oder das Übergehen.</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Frage</translation>
    </message>
    <message>
        <source>What users experienced</source>
        <translation>Auswirkung auf die Benutzer</translation>
    </message>
    <message>
        <source>What undoing does not bring back</source>
        <translation>Was sich nicht wiederherstellen lässt</translation>
    </message>
    <message>
        <source>What will happen</source>
        <translation>Was geschehen wird</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n check(s) passed</source>
        <translation>
            <numerusform>%1 von %n Prüfung bestanden</numerusform>
            <numerusform>%1 von %n Prüfungen bestanden</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) to fix before you start</source>
        <translation>
            <numerusform>%n Problem ist vor dem Start zu beheben</numerusform>
            <numerusform>%n Probleme sind vor dem Start zu beheben</numerusform>
        </translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>Erneut prüfen</translation>
    </message>
    <message>
        <source>Does this apply to your cluster: %1?</source>
        <translation>Trifft das auf Ihren Cluster zu: %1?</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Nein</translation>
    </message>
    <message numerus="yes">
        <source>%n question(s)</source>
        <translation>
            <numerusform>%n Frage</numerusform>
            <numerusform>%n Fragen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more answered from your cluster</source>
        <translation>
            <numerusform>%n weitere hat Ihr Cluster beantwortet</numerusform>
            <numerusform>%n weitere hat Ihr Cluster beantwortet</numerusform>
        </translation>
    </message>
    <message>
        <source>Answered from your cluster (%1)</source>
        <translation>Von Ihrem Cluster beantwortet (%1)</translation>
    </message>
    <message>
        <source>No plugin is running, other than those that this upgrade updates.</source>
        <translation>Es laufen keine Plugins außer denen, die dieses Upgrade aktualisiert.</translation>
    </message>
    <message>
        <source>Plugins to check: %1</source>
        <translation>Zu prüfende Plugins: %1</translation>
    </message>
    <message>
        <source>There are no FIPS builds before 11.0.</source>
        <translation>FIPS-Builds gibt es erst ab 11.0.</translation>
    </message>
    <message>
        <source>Checks that failed (%1)</source>
        <translation>Fehlgeschlagene Prüfungen (%1)</translation>
    </message>
    <message>
        <source>Checks with a warning (%1)</source>
        <translation>Prüfungen mit Warnung (%1)</translation>
    </message>
    <message>
        <source>Could not be checked (%1)</source>
        <translation>Konnte nicht geprüft werden (%1)</translation>
    </message>
    <message>
        <source>How this was proven</source>
        <translation>So wurde es nachgewiesen</translation>
    </message>
    <message>
        <source>How to undo this step</source>
        <translation>So machen Sie diesen Schritt rückgängig</translation>
    </message>
    <message>
        <source>It decides what can be undone.</source>
        <translation>Davon hängt ab, was sich rückgängig machen lässt.</translation>
    </message>
    <message>
        <source>Something may be worse. Finding out takes up to three minutes.</source>
        <translation>Etwas könnte schlechter laufen. Die Klärung dauert bis zu drei Minuten.</translation>
    </message>
    <message>
        <source>Inconclusive comparisons (%1)</source>
        <translation>Vergleiche ohne klares Ergebnis (%1)</translation>
    </message>
</context>
<context>
    <name>GuideSoak</name>
    <message>
        <source>Are the new settings as good as the old?</source>
        <translation>Sind die neuen Einstellungen so gut wie die alten?</translation>
    </message>
    <message>
        <source>Is the new version as good as the old?</source>
        <translation>Ist die neue Version so gut wie die alte?</translation>
    </message>
    <message>
        <source>Requests of the last %1</source>
        <translation>Anfragen der letzten %1</translation>
    </message>
    <message>
        <source>On hold</source>
        <translation>Angehalten</translation>
    </message>
</context>
<context>
    <name>GuideWords</name>
    <message>
        <source>Rolling upgrade</source>
        <translation>Rolling Upgrade</translation>
    </message>
    <message>
        <source>Upgrade with downtime</source>
        <translation>Upgrade mit Ausfallzeit</translation>
    </message>
    <message>
        <source>Configuration change</source>
        <translation>Konfigurationsänderung</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Neustart</translation>
    </message>
    <message>
        <source>Add a node</source>
        <translation>Knoten hinzufügen</translation>
    </message>
    <message>
        <source>Remove a node</source>
        <translation>Knoten entfernen</translation>
    </message>
    <message>
        <source>Capture a fault in the logs</source>
        <translation>Einen Fehler in den Logs festhalten</translation>
    </message>
    <message>
        <source>Check for high availability</source>
        <translation>Prüfung auf Hochverfügbarkeit</translation>
    </message>
    <message>
        <source>As the settings need it</source>
        <translation>Je nach Einstellungen</translation>
    </message>
    <message>
        <source>One node at a time</source>
        <translation>Ein Knoten nach dem anderen</translation>
    </message>
    <message>
        <source>All but one together</source>
        <translation>Alle bis auf einen zusammen</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Neuladen</translation>
    </message>
    <message>
        <source>Reload, configuration in the database</source>
        <translation>Neuladen, Konfiguration in der Datenbank</translation>
    </message>
    <message>
        <source>Restart, configuration in the database</source>
        <translation>Neustart, Konfiguration in der Datenbank</translation>
    </message>
    <message>
        <source>Stop all nodes</source>
        <translation>Alle Knoten stoppen</translation>
    </message>
    <message>
        <source>Stop all nodes, configuration in the database</source>
        <translation>Alle Knoten stoppen, Konfiguration in der Datenbank</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>On this computer:</source>
        <translation>Auf diesem Rechner:</translation>
    </message>
    <message>
        <source>On %1:</source>
        <translation>Auf %1:</translation>
    </message>
    <message>
        <source>Checks that did not pass</source>
        <translation>Nicht bestandene Prüfungen</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Step %1 of %2</source>
        <translation>Schritt %1 von %2</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Hinweise</translation>
    </message>
    <message>
        <source>Backup</source>
        <translation>Sichern</translation>
    </message>
    <message>
        <source>Download</source>
        <translation>Herunterladen</translation>
    </message>
    <message>
        <source>Drain</source>
        <translation>Herausnehmen</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stoppen</translation>
    </message>
    <message>
        <source>Install</source>
        <translation>Installieren</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Aufnehmen</translation>
    </message>
    <message>
        <source>Soak</source>
        <translation>Beobachten</translation>
    </message>
    <message>
        <source>Verify</source>
        <translation>Prüfen</translation>
    </message>
    <message>
        <source>Clean up</source>
        <translation>Aufräumen</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>Schema</translation>
    </message>
    <message>
        <source>Database failover</source>
        <translation>Datenbank-Failover</translation>
    </message>
    <message>
        <source>Only one node</source>
        <translation>Nur ein Knoten</translation>
    </message>
    <message>
        <source>Configuration repair</source>
        <translation>Konfigurationsreparatur</translation>
    </message>
    <message>
        <source>Variables</source>
        <translation>Variablen</translation>
    </message>
    <message>
        <source>Prepare</source>
        <translation>Vorbereiten</translation>
    </message>
    <message>
        <source>Configure</source>
        <translation>Konfigurieren</translation>
    </message>
    <message>
        <source>All but one together, with downtime</source>
        <translation>Alle bis auf einen zusammen, mit Ausfallzeit</translation>
    </message>
</context>
<context>
    <name>Headline</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>All %1 nodes in %2 clusters are healthy.</source>
        <translation>Alle %1 Knoten in %2 Clustern sind gesund.</translation>
    </message>
    <message>
        <source>No alarms in %1 clusters.</source>
        <translation>Keine Alarme in %1 Clustern.</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n Knoten</numerusform>
            <numerusform>%n Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was recorded before %1.</source>
        <translation>Vor %1 wurde nichts aufgezeichnet.</translation>
    </message>
    <message>
        <source>Nothing was recorded from %1 to %2.</source>
        <translation>Von %1 bis %2 wurde nichts aufgezeichnet.</translation>
    </message>
    <message numerus="yes">
        <source>%n problem(s) not confirmed yet</source>
        <translation>
            <numerusform>%n Problem noch nicht bestätigt</numerusform>
            <numerusform>%n Probleme noch nicht bestätigt</numerusform>
        </translation>
    </message>
    <message>
        <source>Checked %1 of %2</source>
        <translation>%1 von %2 geprüft</translation>
    </message>
    <message>
        <source>Since %1</source>
        <translation>Seit %1</translation>
    </message>
    <message numerus="yes">
        <source>%n more problem(s)</source>
        <translation>
            <numerusform>%n weiteres Problem</numerusform>
            <numerusform>%n weitere Probleme</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 earlier</source>
        <translation>%1 zuvor</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>vor %1</translation>
    </message>
    <message>
        <source>%1 requests a second</source>
        <translation>%1 Anfragen pro Sekunde</translation>
    </message>
</context>
<context>
    <name>HostConsent</name>
    <message>
        <source>Read files on the nodes&apos; machines?</source>
        <translation>Dateien auf den Rechnern der Knoten lesen?</translation>
    </message>
    <message>
        <source>Rollcall can log in with your own ssh keys and run the commands below. They only read. If you decline, it goes on without them.</source>
        <translation>Rollcall kann sich mit Ihren ssh-Schlüsseln anmelden und die folgenden Befehle ausführen. Sie lesen nur. Wenn Sie ablehnen, geht es ohne sie weiter.</translation>
    </message>
    <message>
        <source>&amp;Agree</source>
        <translation>&amp;Zustimmen</translation>
    </message>
    <message>
        <source>&amp;Without Them</source>
        <translation>&amp;Ohne ssh</translation>
    </message>
    <message>
        <source>This holds until Rollcall ends</source>
        <translation>Das gilt, bis Rollcall beendet wird</translation>
    </message>
    <message>
        <source>Your consent could not be saved, so you will be asked again.</source>
        <translation>Ihre Zustimmung konnte nicht gespeichert werden, Sie werden also wieder gefragt.</translation>
    </message>
    <message>
        <source>Those marked [automatic] run by themselves, some also while all is well.</source>
        <translation>Die mit [automatic] markierten laufen von selbst, einige auch, wenn alles in Ordnung ist.</translation>
    </message>
</context>
<context>
    <name>IncidentTimeline</name>
    <message>
        <source>%1 from %2 to %3 (%4)</source>
        <translation>%1 von %2 bis %3 (%4)</translation>
    </message>
    <message>
        <source>Gone</source>
        <translation>Abgeklungen</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>Open the whole time: %1</source>
        <translation>Die ganze Zeit offen: %1</translation>
    </message>
    <message numerus="yes">
        <source>Occurred %n time(s) since %1, gone for %2 of %3</source>
        <translation>
            <numerusform>Seit %1 %n-mal aufgetreten, %2 von %3 ohne Befund</numerusform>
            <numerusform>Seit %1 %n-mal aufgetreten, %2 von %3 ohne Befund</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>LineLabel</name>
    <message>
        <source>Threshold</source>
        <translation>Schwellenwert</translation>
    </message>
    <message>
        <source>+%1 more</source>
        <translation>+%1 weitere</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>alle %1</translation>
    </message>
</context>
<context>
    <name>MemberLookup</name>
    <message>
        <source>The code is wrong or already used. Enter the next one.</source>
        <translation>Der Code ist falsch oder schon verbraucht. Geben Sie den nächsten ein.</translation>
    </message>
    <message>
        <source>Enter the code from your authenticator app.</source>
        <translation>Geben Sie den Code aus Ihrer Authenticator-App ein.</translation>
    </message>
    <message>
        <source>The account is locked after too many attempts.</source>
        <translation>Das Konto ist nach zu vielen Versuchen gesperrt.</translation>
    </message>
    <message>
        <source>Wrong user or password. Accounts with single sign-on need a token instead.</source>
        <translation>Benutzer oder Passwort ist falsch. Konten mit Single Sign-on brauchen stattdessen ein Token.</translation>
    </message>
    <message>
        <source>The login failed (%1).</source>
        <translation>Die Anmeldung ist fehlgeschlagen (%1).</translation>
    </message>
    <message>
        <source>Nodes in the member list: %1.</source>
        <translation>Knoten in der Mitgliederliste: %1.</translation>
    </message>
    <message>
        <source>The member list cannot be read (%1).</source>
        <translation>Die Mitgliederliste lässt sich nicht lesen (%1).</translation>
    </message>
    <message>
        <source>You are logged out again.</source>
        <translation>Sie sind wieder abgemeldet.</translation>
    </message>
    <message>
        <source>Logging out failed. End the session under Profile &gt; Security.</source>
        <translation>Die Abmeldung ist fehlgeschlagen. Beenden Sie die Sitzung unter Profil &gt; Sicherheit.</translation>
    </message>
</context>
<context>
    <name>NamedFile</name>
    <message>
        <source>cannot be read: %1</source>
        <extracomment>Keep the colon and the space: messages about secret files quote what follows them.</extracomment>
        <translation>kann nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>does not exist</source>
        <translation>existiert nicht</translation>
    </message>
    <message>
        <source>may not be read by you</source>
        <translation>darf von Ihnen nicht gelesen werden</translation>
    </message>
    <message>
        <source>is a symbolic link; name the file itself</source>
        <translation>ist ein symbolischer Link; geben Sie die Datei selbst an</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>ist keine reguläre Datei</translation>
    </message>
    <message>
        <source>is a folder</source>
        <translation>ist ein Ordner</translation>
    </message>
    <message>
        <source>gives no answer; does it lie on a network drive that is not there any more?</source>
        <translation>antwortet nicht; liegt die Datei auf einem Netzlaufwerk, das nicht mehr erreichbar ist?</translation>
    </message>
    <message>
        <source>is larger than %1</source>
        <translation>ist größer als %1</translation>
    </message>
</context>
<context>
    <name>NodeComparison</name>
    <message>
        <source>%1, different</source>
        <translation>%1, abweichend</translation>
    </message>
    <message>
        <source>mismatch since %1</source>
        <translation>Abweichung seit %1</translation>
    </message>
    <message>
        <source>same</source>
        <translation>gleich</translation>
    </message>
    <message>
        <source>differs</source>
        <translation>weicht ab</translation>
    </message>
    <message>
        <source>not fully compared</source>
        <translation>unvollständig verglichen</translation>
    </message>
    <message>
        <source>Nothing to compare yet</source>
        <translation>Noch nichts zu vergleichen</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>No settings were read.</source>
        <translation>Es wurden keine Einstellungen gelesen.</translation>
    </message>
</context>
<context>
    <name>NodeFigure</name>
    <message>
        <source>Latency</source>
        <translation>Latenz</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutinen</translation>
    </message>
    <message>
        <source>Threads</source>
        <translation>Threads</translation>
    </message>
    <message>
        <source>WebSockets</source>
        <translation>WebSockets</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Uhr</translation>
    </message>
    <message>
        <source>peers %1</source>
        <translation>andere %1</translation>
    </message>
    <message>
        <source>peers %1 to %2</source>
        <translation>andere %1 bis %2</translation>
    </message>
    <message>
        <source>%1, last known</source>
        <translation>%1, zuletzt</translation>
    </message>
</context>
<context>
    <name>NodeValueReader</name>
    <message>
        <source>Client configuration hash</source>
        <translation>Hash der Client-Konfiguration</translation>
    </message>
    <message>
        <source>Build</source>
        <translation>Build</translation>
    </message>
    <message>
        <source>Search backend</source>
        <translation>Such-Backend</translation>
    </message>
    <message>
        <source>This product reports few of its settings, or none.</source>
        <translation>Dieses Produkt meldet nur wenige oder keine Einstellungen.</translation>
    </message>
    <message>
        <source>Reading the configuration and the plugins needs a token.</source>
        <translation>Zum Lesen von Konfiguration und Plugins ist ein Token nötig.</translation>
    </message>
    <message>
        <source>last known: %1</source>
        <translation>zuletzt: %1</translation>
    </message>
    <message>
        <source>The hashes differ, but none of the settings that could be read does.</source>
        <translation>Die Hashes unterscheiden sich, die lesbaren Einstellungen aber nicht.</translation>
    </message>
    <message>
        <source>%1, not running</source>
        <translation>%1, läuft nicht</translation>
    </message>
    <message>
        <source>not read</source>
        <translation>nicht gelesen</translation>
    </message>
</context>
<context>
    <name>NoticeBody</name>
    <message>
        <source>Since %1</source>
        <translation>Seit %1</translation>
    </message>
    <message numerus="yes">
        <source>%1 · %2 of %n nodes</source>
        <translation>
            <numerusform>%1 · %2 von %n Knoten</numerusform>
            <numerusform>%1 · %2 von %n Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>here</source>
        <translation>hier</translation>
    </message>
</context>
<context>
    <name>Notifier</name>
    <message>
        <source>Comes and goes: %1</source>
        <translation>Tritt wiederholt auf: %1</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>und %n weiteres</numerusform>
            <numerusform>und %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n problems are resolved</source>
        <translation>
            <numerusform>%1: %n Problem ist behoben</numerusform>
            <numerusform>%1: %n Probleme sind behoben</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: this computer&apos;s network is back after %2</source>
        <translation>%1: Das lokale Netzwerk ist nach %2 wieder verfügbar</translation>
    </message>
    <message>
        <source>%1: %2 is back after %3</source>
        <translation>%1: %2 ist nach %3 wieder da</translation>
    </message>
    <message>
        <source>%1: resolved after %2</source>
        <translation>%1: nach %2 behoben</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n problems came and went during the quiet hours</source>
        <translation>
            <numerusform>%1: %n Problem trat während der Ruhezeit vorübergehend auf</numerusform>
            <numerusform>%1: %n Probleme traten während der Ruhezeit vorübergehend auf</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, held back during the quiet hours: %2</source>
        <translation>%1, seit der Ruhezeit: %2</translation>
    </message>
    <message>
        <source>Over again:</source>
        <translation>Inzwischen behoben:</translation>
    </message>
    <message>
        <source>Still %1</source>
        <translation>Noch immer: %1</translation>
    </message>
    <message numerus="yes">
        <source>It comes and goes: %n time(s) so far</source>
        <translation>
            <numerusform>Tritt wiederholt auf: bisher %n-mal</numerusform>
            <numerusform>Tritt wiederholt auf: bisher %n-mal</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: no longer checked, so this may not be over</source>
        <translation>%1: wird nicht mehr geprüft und besteht vielleicht weiter</translation>
    </message>
</context>
<context>
    <name>OpenClusters</name>
    <message>
        <source>The threshold of this cluster cannot be changed here.</source>
        <translation>Der Schwellenwert dieses Clusters lässt sich hier nicht ändern.</translation>
    </message>
    <message>
        <source>The file of this cluster cannot be changed here.</source>
        <translation>Die Datei dieses Clusters lässt sich hier nicht ändern.</translation>
    </message>
</context>
<context>
    <name>PartGroup</name>
    <message>
        <source>Plugins</source>
        <translation>Plugins</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n weiterer</numerusform>
            <numerusform>%n weitere</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ProblemSheet</name>
    <message>
        <source>Why</source>
        <translation>Ursache</translation>
    </message>
    <message>
        <source>Compare the nodes</source>
        <translation>Knoten vergleichen</translation>
    </message>
    <message>
        <source>Show the details</source>
        <translation>Einzelheiten anzeigen</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>nicht gesetzt</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>Sitzung</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>Wer</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>Tabelle</translation>
    </message>
    <message>
        <source>Show who sees whom</source>
        <translation>Anzeigen, wer wen sieht</translation>
    </message>
    <message>
        <source>Each row shows whom that node sees.</source>
        <translation>Jede Zeile zeigt, wen dieser Knoten sieht.</translation>
    </message>
    <message>
        <source>peer %1</source>
        <translation>Nachbar %1</translation>
    </message>
    <message>
        <source>Everything else</source>
        <translation>Alle übrigen</translation>
    </message>
    <message>
        <source>stacks read at %1</source>
        <translation>Stacks von %1</translation>
    </message>
    <message>
        <source>Goroutines of %1</source>
        <translation>Goroutinen von %1</translation>
    </message>
    <message>
        <source>Show the stacks</source>
        <translation>Stacks anzeigen</translation>
    </message>
    <message>
        <source>Show in the log</source>
        <translation>Im Log anzeigen</translation>
    </message>
    <message>
        <source>Plugin</source>
        <translation>Plugin</translation>
    </message>
    <message>
        <source>Component</source>
        <translation>Komponente</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Meldung</translation>
    </message>
    <message>
        <source>Changed just before</source>
        <translation>Kurz zuvor geändert</translation>
    </message>
    <message>
        <source>Also checked</source>
        <translation>Ebenfalls geprüft</translation>
    </message>
</context>
<context>
    <name>Readings</name>
    <message>
        <source>%1 works</source>
        <translation>%1 funktioniert</translation>
    </message>
    <message>
        <source>%1 fails</source>
        <translation>%1 ist gestört</translation>
    </message>
    <message>
        <source>%1 of %2 connections</source>
        <translation>%1 von %2 Verbindungen</translation>
    </message>
    <message>
        <source>From %1: %2</source>
        <translation>Von %1: %2</translation>
    </message>
    <message>
        <source>From %3: %1 of %2 lost</source>
        <translation>Von %3: %1 von %2 verloren</translation>
    </message>
    <message>
        <source>Checksum %1</source>
        <translation>Prüfsumme %1</translation>
    </message>
    <message>
        <source>Not installed</source>
        <translation>Nicht installiert</translation>
    </message>
    <message>
        <source>Installed</source>
        <translation>Installiert</translation>
    </message>
    <message>
        <source>WebSocket refused</source>
        <translation>WebSocket abgelehnt</translation>
    </message>
    <message>
        <source>WebSocket opened</source>
        <translation>WebSocket geöffnet</translation>
    </message>
</context>
<context>
    <name>Secrets</name>
    <message>
        <source>the environment variable %1 is not set</source>
        <translation>die Umgebungsvariable %1 ist nicht gesetzt</translation>
    </message>
    <message>
        <source>the environment variable %1 is empty</source>
        <translation>die Umgebungsvariable %1 ist leer</translation>
    </message>
    <message>
        <source>the secret file %1 does not exist</source>
        <translation>die Secret-Datei %1 gibt es nicht</translation>
    </message>
    <message>
        <source>the secret file %1 is larger than %2 KiB; this is no secret</source>
        <translation>die Secret-Datei %1 ist größer als %2 KiB; das ist kein Secret</translation>
    </message>
    <message>
        <source>you may not read the secret file %1</source>
        <translation>Sie dürfen die Secret-Datei %1 nicht lesen</translation>
    </message>
    <message>
        <source>the secret file %1 cannot be read (%2)</source>
        <translation>die Secret-Datei %1 kann nicht gelesen werden (%2)</translation>
    </message>
    <message>
        <source>the secret file %1 is a symbolic link; name the file itself</source>
        <translation>die Secret-Datei %1 ist ein symbolischer Link; geben Sie die Datei selbst an</translation>
    </message>
    <message>
        <source>the secret file %1 is not a regular file</source>
        <translation>die Secret-Datei %1 ist keine reguläre Datei</translation>
    </message>
    <message>
        <source>the secret file %1 has mode 0%2, so that others may read it, and does not look like a secret: is it the right file?</source>
        <translation>die Secret-Datei %1 hat den Modus 0%2, sodass andere sie lesen dürfen, und sieht nicht wie ein Secret aus: Ist es die richtige Datei?</translation>
    </message>
    <message>
        <source>the secret file %1 has mode 0%2, so that others may read it; keep the secret in a file of its own with mode 0600</source>
        <translation>die Secret-Datei %1 hat den Modus 0%2, sodass andere sie lesen dürfen; legen Sie das Secret in einer eigenen Datei mit dem Modus 0600 ab</translation>
    </message>
    <message>
        <source>the secret file %1 has mode 0%2, so that others may read it; run: chmod 600 %1</source>
        <translation>die Secret-Datei %1 hat den Modus 0%2, sodass andere sie lesen dürfen; führen Sie aus: chmod 600 %1</translation>
    </message>
    <message>
        <source>the secret file %1 belongs to another user; it must belong to the one who runs this program</source>
        <translation>die Secret-Datei %1 gehört einem anderen Benutzer; sie muss dem gehören, der dieses Programm ausführt</translation>
    </message>
    <message>
        <source>the secret file %1 is empty</source>
        <translation>die Secret-Datei %1 ist leer</translation>
    </message>
    <message>
        <source>the keychain entry %1 is empty</source>
        <translation>der Schlüsselbundeintrag %1 ist leer</translation>
    </message>
    <message>
        <source>access to the keychain entry %1 was denied</source>
        <translation>der Zugriff auf den Schlüsselbundeintrag %1 wurde verweigert</translation>
    </message>
    <message>
        <source>no keychain answers, so %1 could not be read from it (%2); start one (gnome-keyring, KWallet), or name the secret by env or file</source>
        <translation>es antwortet kein Schlüsselbund, daher konnte %1 nicht daraus gelesen werden (%2); starten Sie einen (gnome-keyring, KWallet), oder geben Sie das Secret mit env oder file an</translation>
    </message>
    <message>
        <source>the keychain is locked, so %1 could not be read from it; unlock it and try again</source>
        <translation>der Schlüsselbund ist gesperrt, daher konnte %1 nicht daraus gelesen werden; entsperren Sie ihn und versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>the keychain gave no answer for %1 within %2 s; is a prompt of it waiting for a password?</source>
        <translation>der Schlüsselbund hat für %1 innerhalb von %2 s nicht geantwortet; wartet ein Dialog auf ein Passwort?</translation>
    </message>
    <message>
        <source>the keychain has no entry %1 of the service rollcall</source>
        <translation>der Schlüsselbund hat keinen Eintrag %1 des Dienstes rollcall</translation>
    </message>
    <message>
        <source>keychain entry &quot;%1&quot;</source>
        <translation>Schlüsselbundeintrag „%1“</translation>
    </message>
    <message>
        <source>environment variable %1</source>
        <translation>Umgebungsvariable %1</translation>
    </message>
    <message>
        <source>file %1</source>
        <translation>Datei %1</translation>
    </message>
    <message>
        <source>%1: there is nothing here that could read it</source>
        <translation>%1: kann hier nicht gelesen werden</translation>
    </message>
    <message>
        <source>%1: no answer yet; what needs it is not asked until then</source>
        <translation>%1: noch keine Antwort; was es braucht, wird bis dahin nicht abgefragt</translation>
    </message>
    <message>
        <source>no keychain answers, so %1 could not be changed (%2)</source>
        <translation>kein Schlüsselbund antwortet, daher konnte %1 nicht geändert werden (%2)</translation>
    </message>
    <message>
        <source>the keychain reported an error for %1: %2</source>
        <translation>der Schlüsselbund meldet einen Fehler für %1: %2</translation>
    </message>
    <message>
        <source>the keychain is locked, so %1 could not be changed; unlock it and try again</source>
        <translation>der Schlüsselbund ist gesperrt, daher konnte %1 nicht geändert werden; entsperren Sie ihn und versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>there is no keychain</source>
        <translation>es gibt keinen Schlüsselbund</translation>
    </message>
    <message>
        <source>another secret is already named %1</source>
        <translation>ein anderes Secret heißt bereits %1</translation>
    </message>
    <message>
        <source>%1 holds only white space or quotes</source>
        <translation>%1 enthält nur Leerraum oder Anführungszeichen</translation>
    </message>
    <message>
        <source>%1 has several lines; it must hold the secret alone</source>
        <translation>%1 hat mehrere Zeilen; nur das Secret darf darin stehen</translation>
    </message>
    <message>
        <source>%1 contains a control character; copy the secret again</source>
        <translation>%1 enthält ein Steuerzeichen; kopieren Sie das Secret erneut</translation>
    </message>
    <message>
        <source>%1 contains %2; copy the token again</source>
        <translation>%1 enthält %2; kopieren Sie das Token erneut</translation>
    </message>
    <message>
        <source>a character outside ASCII</source>
        <translation>ein Zeichen außerhalb von ASCII</translation>
    </message>
</context>
<context>
    <name>Silence</name>
    <message>
        <source>paused</source>
        <translation>pausiert</translation>
    </message>
    <message>
        <source>maintenance until %1</source>
        <translation>Wartung bis %1</translation>
    </message>
    <message>
        <source>maintenance of %1 until %2</source>
        <translation>Wartung von %1 bis %2</translation>
    </message>
    <message>
        <source>guided work on %1</source>
        <translation>geführte Wartung von %1</translation>
    </message>
    <message>
        <source>guided work</source>
        <translation>geführte Wartung</translation>
    </message>
    <message>
        <source>acknowledged by %1</source>
        <translation>bestätigt von %1</translation>
    </message>
    <message>
        <source>acknowledged by %1 until %2</source>
        <translation>bestätigt von %1 bis %2</translation>
    </message>
</context>
<context>
    <name>Tile</name>
    <message>
        <source>%1, proxy</source>
        <translation>%1, Proxy</translation>
    </message>
    <message>
        <source>this computer is offline</source>
        <translation>dieser Rechner ist offline</translation>
    </message>
    <message>
        <source>presumed leader</source>
        <translation>vermutlich Leader</translation>
    </message>
    <message>
        <source>latency %1</source>
        <translation>Latenz %1</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message numerus="yes">
        <source>%1, reaches %n node(s)</source>
        <translation>
            <numerusform>%1, erreicht %n Knoten</numerusform>
            <numerusform>%1, erreicht %n Knoten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Reaches %n node(s)</source>
        <translation>
            <numerusform>Erreicht %n Knoten</numerusform>
            <numerusform>Erreicht %n Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>Not asked yet</source>
        <translation>Noch nicht abgefragt</translation>
    </message>
    <message>
        <source>No answer, asking again</source>
        <translation>Keine Antwort, neuer Versuch</translation>
    </message>
    <message>
        <source>never seen</source>
        <translation>nie gesehen</translation>
    </message>
    <message>
        <source>last seen %1</source>
        <translation>zuletzt gesehen %1</translation>
    </message>
    <message>
        <source>%1 old</source>
        <translation>%1 alt</translation>
    </message>
    <message>
        <source>This computer is offline</source>
        <translation>Dieser Rechner ist offline</translation>
    </message>
    <message>
        <source>%1 of %2 shown</source>
        <translation>%1 von %2 angezeigt</translation>
    </message>
    <message numerus="yes">
        <source>%n restart(s) in the last 30 minutes</source>
        <translation>
            <numerusform>%n Neustart in den letzten 30 Minuten</numerusform>
            <numerusform>%n Neustarts in den letzten 30 Minuten</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, cannot tell which nodes it reaches</source>
        <translation>%1, welche Knoten er erreicht, ist nicht erkennbar</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>pausiert</translation>
    </message>
    <message>
        <source>No data</source>
        <translation>Keine Daten</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produkt</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latenz</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>Last</translation>
    </message>
    <message>
        <source>30 min</source>
        <translation>30 min</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Stopped as planned</source>
        <translation>Wie geplant gestoppt</translation>
    </message>
    <message>
        <source>primary, %1 of %2 connections</source>
        <translation>primär, %1 von %2 Verbindungen</translation>
    </message>
    <message>
        <source>replica, %1 behind</source>
        <translation>Replikat, %1 zurück</translation>
    </message>
    <message>
        <source>replica</source>
        <translation>Replikat</translation>
    </message>
    <message>
        <source>role unknown</source>
        <translation>Rolle unbekannt</translation>
    </message>
    <message>
        <source>%1 of %2 pods ready</source>
        <translation>%1 von %2 Pods bereit</translation>
    </message>
    <message>
        <source>Waiting for %1</source>
        <translation>Wartet auf %1</translation>
    </message>
    <message>
        <source>Affected by %1</source>
        <translation>Durch %1 gestört</translation>
    </message>
    <message>
        <source>primary</source>
        <translation>primär</translation>
    </message>
    <message>
        <source>%1 % CPU</source>
        <translation>%1 % CPU</translation>
    </message>
</context>
<context>
    <name>TimeComparison</name>
    <message>
        <source>not stored</source>
        <translation>nicht gespeichert</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Änderung</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Vorher</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Nachher</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Seen at</source>
        <translation>Bemerkt</translation>
    </message>
    <message>
        <source>Changes made while Rollcall was not watching are missing, as are those older than %1 days.</source>
        <translation>Es fehlen Änderungen aus Zeiten ohne Überwachung durch Rollcall und solche, die älter als %1 Tage sind.</translation>
    </message>
    <message>
        <source>This list has no values of settings. To compare them, make a bundle before and after a change.</source>
        <translation>Diese Liste enthält keine Werte von Einstellungen. Um sie zu vergleichen, erstellen Sie vor und nach einer Änderung ein Bundle.</translation>
    </message>
    <message>
        <source>Only the latest %1 changes are listed.</source>
        <translation>Nur die letzten %1 Änderungen sind aufgeführt.</translation>
    </message>
    <message>
        <source>No change of versions, plugins or settings was seen while Rollcall was watching. This goes back %1 days at most.</source>
        <translation>Während Rollcall überwacht hat, wurden weder Versionen noch Plugins oder Einstellungen geändert. Der Verlauf reicht höchstens %1 Tage zurück.</translation>
    </message>
</context>
<context>
    <name>TimePlot</name>
    <message>
        <source>Threshold %1, above the visible range</source>
        <translation>Schwellenwert %1, oberhalb des sichtbaren Bereichs</translation>
    </message>
    <message>
        <source>No data for this time</source>
        <translation>Keine Daten für diesen Zeitraum</translation>
    </message>
    <message>
        <source>dotted: from Prometheus</source>
        <translation>gepunktet: aus Prometheus</translation>
    </message>
    <message>
        <source>Incident</source>
        <translation>Vorfall</translation>
    </message>
</context>
<context>
    <name>Trends</name>
    <message>
        <source>Goroutines</source>
        <translation>Goroutinen</translation>
    </message>
    <message>
        <source>Threads</source>
        <translation>Threads</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latenz</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Database connections</source>
        <translation>Datenbankverbindungen</translation>
    </message>
    <message>
        <source>WebSockets</source>
        <translation>WebSockets</translation>
    </message>
    <message>
        <source>Gossip health score (0 is best)</source>
        <translation>Gossip-Health-Score (0 ist optimal)</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>The cluster</source>
        <translation>Der Cluster</translation>
    </message>
    <message>
        <source>The proxy</source>
        <translation>Der Proxy</translation>
    </message>
    <message>
        <source>Rollcall started watching</source>
        <translation>Überwachung gestartet</translation>
    </message>
    <message>
        <source>%1: %2 (began)</source>
        <translation>%1: %2 (Beginn)</translation>
    </message>
    <message>
        <source>%1: %2 (over)</source>
        <translation>%1: %2 (Ende)</translation>
    </message>
    <message>
        <source>The clock of this computer was set back by %1</source>
        <translation>Die Uhr dieses Computers wurde um %1 zurückgestellt</translation>
    </message>
    <message>
        <source>MMM yyyy</source>
        <translation>MMM yyyy</translation>
    </message>
    <message>
        <source>d MMM</source>
        <translation>d. MMM</translation>
    </message>
    <message>
        <source>Lag of the slowest replica</source>
        <translation>Rückstand des langsamsten Replikats</translation>
    </message>
    <message>
        <source>Failed requests</source>
        <translation>Fehlgeschlagene Anfragen</translation>
    </message>
    <message>
        <source>Message delivery</source>
        <translation>Nachrichtenzustellung</translation>
    </message>
    <message>
        <source>Clock offset</source>
        <translation>Zeitabweichung</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>CPU (100 % is one core)</source>
        <translation>CPU (100 % ist ein Kern)</translation>
    </message>
    <message>
        <source>Requests a second</source>
        <translation>Anfragen pro Sekunde</translation>
    </message>
    <message>
        <source>Requests a second, with health checks</source>
        <translation>Anfragen pro Sekunde, mit Health-Checks</translation>
    </message>
    <message>
        <source>Attempts a minute</source>
        <translation>Versuche pro Minute</translation>
    </message>
    <message>
        <source>Failed attempts</source>
        <translation>Fehlversuche</translation>
    </message>
    <message>
        <source>Mean time</source>
        <translation>Ø Dauer</translation>
    </message>
    <message>
        <source>%1, mean</source>
        <translation>%1, Mittelwert</translation>
    </message>
    <message>
        <source>%1, a second</source>
        <translation>%1, pro Sekunde</translation>
    </message>
</context>
<context>
    <name>TypedText</name>
    <message>
        <source>a no-break space (%1)</source>
        <translation>ein geschütztes Leerzeichen (%1)</translation>
    </message>
    <message>
        <source>a special space (%1)</source>
        <translation>ein besonderes Leerzeichen (%1)</translation>
    </message>
    <message>
        <source>an invisible character (%1)</source>
        <translation>ein unsichtbares Zeichen (%1)</translation>
    </message>
    <message>
        <source>a typographic quote (%1)</source>
        <translation>ein typografisches Anführungszeichen (%1)</translation>
    </message>
    <message>
        <source>a typographic dash (%1)</source>
        <translation>ein typografischer Strich (%1)</translation>
    </message>
    <message>
        <source>a full-width character (%1)</source>
        <translation>ein Zeichen voller Breite (%1)</translation>
    </message>
</context>
<context>
    <name>Wording</name>
    <message>
        <source>the proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>two</source>
        <translation>zwei</translation>
    </message>
    <message>
        <source>three</source>
        <translation>drei</translation>
    </message>
    <message>
        <source>four</source>
        <translation>vier</translation>
    </message>
    <message>
        <source>five</source>
        <translation>fünf</translation>
    </message>
    <message>
        <source>six</source>
        <translation>sechs</translation>
    </message>
    <message>
        <source>seven</source>
        <translation>sieben</translation>
    </message>
    <message>
        <source>eight</source>
        <translation>acht</translation>
    </message>
    <message>
        <source>nine</source>
        <translation>neun</translation>
    </message>
    <message>
        <source>ten</source>
        <translation>zehn</translation>
    </message>
    <message>
        <source>no route to host</source>
        <translation>keine Route</translation>
    </message>
    <message>
        <source>connection refused</source>
        <translation>Verbindung abgelehnt</translation>
    </message>
    <message numerus="yes">
        <source>its name does not resolve</source>
        <translation>
            <numerusform>der Name ist nicht auflösbar</numerusform>
            <numerusform>die Namen sind nicht auflösbar</numerusform>
        </translation>
    </message>
    <message>
        <source>connection reset</source>
        <translation>Verbindung zurückgesetzt</translation>
    </message>
    <message>
        <source>connection closed before the answer was complete</source>
        <translation>Verbindung geschlossen, bevor die Antwort vollständig war</translation>
    </message>
    <message>
        <source>this workstation has no network</source>
        <translation>dieser Rechner hat kein Netzwerk</translation>
    </message>
    <message>
        <source>WebSockets do not pass the proxy</source>
        <translation>WebSockets kommen nicht durch den Proxy</translation>
    </message>
    <message>
        <source>the member list</source>
        <translation>die Mitgliederliste</translation>
    </message>
    <message>
        <source>which settings differ</source>
        <translation>welche Einstellungen abweichen</translation>
    </message>
    <message>
        <source>the client configuration</source>
        <translation>die Client-Konfiguration</translation>
    </message>
    <message>
        <source>the licence</source>
        <translation>die Lizenz</translation>
    </message>
    <message>
        <source>the state of the plugins</source>
        <translation>der Zustand der Plugins</translation>
    </message>
    <message>
        <source>the schema version</source>
        <translation>die Schema-Version</translation>
    </message>
    <message>
        <source>nothing is known yet: no target has answered</source>
        <translation>noch ist nichts bekannt: kein Ziel hat geantwortet</translation>
    </message>
    <message>
        <source>; </source>
        <translation>; </translation>
    </message>
    <message>
        <source>no network here</source>
        <translation>lokal kein Netzwerk</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>startet</translation>
    </message>
    <message>
        <source>draining</source>
        <translation>im Drain-Modus</translation>
    </message>
    <message>
        <source>in maintenance</source>
        <translation>in Wartung</translation>
    </message>
    <message>
        <source>over the goroutine threshold</source>
        <translation>über dem Goroutinen-Schwellenwert</translation>
    </message>
    <message>
        <source>missing from the cluster</source>
        <translation>fehlt im Cluster</translation>
    </message>
    <message>
        <source>a member that is no node of the file</source>
        <translation>unbekanntes Mitglied</translation>
    </message>
    <message>
        <source>the cluster is split</source>
        <translation>der Cluster ist gespalten</translation>
    </message>
    <message>
        <source>alone in its cluster</source>
        <translation>allein im Cluster</translation>
    </message>
    <message>
        <source>not clustered</source>
        <translation>kein Cluster</translation>
    </message>
    <message>
        <source>versions differ</source>
        <translation>Versionen weichen ab</translation>
    </message>
    <message>
        <source>another configuration</source>
        <translation>andere Konfiguration</translation>
    </message>
    <message>
        <source>another client configuration</source>
        <translation>andere Client-Konfiguration</translation>
    </message>
    <message>
        <source>another schema version</source>
        <translation>andere Schema-Version</translation>
    </message>
    <message>
        <source>upgrade in progress</source>
        <translation>Upgrade läuft</translation>
    </message>
    <message>
        <source>gossip does not answer</source>
        <translation>Gossip antwortet nicht</translation>
    </message>
    <message>
        <source>gossip is encrypted</source>
        <translation>Gossip ist verschlüsselt</translation>
    </message>
    <message>
        <source>suspected by its peers</source>
        <translation>gilt als verdächtig</translation>
    </message>
    <message>
        <source>dead to its peers</source>
        <translation>als tot gemeldet</translation>
    </message>
    <message>
        <source>the proxy leaves a node out</source>
        <translation>der Proxy lässt einen Knoten aus</translation>
    </message>
    <message>
        <source>WebSockets refused</source>
        <translation>WebSockets abgelehnt</translation>
    </message>
    <message>
        <source>clock is off</source>
        <translation>Uhr geht falsch</translation>
    </message>
    <message>
        <source>certificate not valid now</source>
        <translation>Zertifikat jetzt nicht gültig</translation>
    </message>
    <message>
        <source>certificate not trusted</source>
        <translation>Zertifikat nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>certificate for another name</source>
        <translation>Zertifikat für anderen Namen</translation>
    </message>
    <message>
        <source>public key changed</source>
        <translation>öffentlicher Schlüssel geändert</translation>
    </message>
    <message>
        <source>credentials rejected</source>
        <translation>Zugangsdaten abgelehnt</translation>
    </message>
    <message>
        <source>permission missing</source>
        <translation>Berechtigung fehlt</translation>
    </message>
    <message>
        <source>this address is not allowed</source>
        <translation>diese Adresse ist nicht erlaubt</translation>
    </message>
    <message>
        <source>unreadable answer</source>
        <translation>unlesbare Antwort</translation>
    </message>
    <message>
        <source>answer too large</source>
        <translation>Antwort zu groß</translation>
    </message>
    <message>
        <source>unexpected answer</source>
        <translation>unerwartete Antwort</translation>
    </message>
    <message>
        <source>rate limited</source>
        <translation>Rate-Limit erreicht</translation>
    </message>
    <message>
        <source>slow</source>
        <translation>langsam</translation>
    </message>
    <message>
        <source>more API errors than its peers</source>
        <translation>mehr API-Fehler als die anderen</translation>
    </message>
    <message>
        <source>no metrics</source>
        <translation>keine Metriken</translation>
    </message>
    <message>
        <source>posts do not arrive</source>
        <translation>Beiträge kommen nicht an</translation>
    </message>
    <message>
        <source>posts arrive slowly</source>
        <translation>Beiträge kommen langsam an</translation>
    </message>
    <message>
        <source>It does not answer: what is shown is what it said last.</source>
        <translation>Keine Antwort: Angezeigt wird der letzte bekannte Stand.</translation>
    </message>
    <message>
        <source>It has not answered yet: nothing is known of it.</source>
        <translation>Noch keine Antwort, daher liegen keine Daten vor.</translation>
    </message>
    <message>
        <source>Without a token the member list, the configuration hash, the schema version and the plugins are unknown.</source>
        <translation>Ohne Token sind Mitgliederliste, Konfigurations-Hash, Schema-Version und Plugins unbekannt.</translation>
    </message>
    <message>
        <source>ok</source>
        <translation>ok</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>critical</source>
        <translation>kritisch</translation>
    </message>
    <message>
        <source>no post on one node reaches another</source>
        <translation>kein Beitrag auf einem Knoten erreicht einen anderen</translation>
    </message>
    <message>
        <source>the set of CApps</source>
        <translation>welche CApps bereitgestellt sind</translation>
    </message>
    <message>
        <source>whether the APIs are deployed</source>
        <translation>ob die APIs bereitgestellt sind</translation>
    </message>
    <message>
        <source>Without a token the version is unknown.</source>
        <translation>Ohne Token ist die Version unbekannt.</translation>
    </message>
    <message>
        <source>Without a login the version is unknown.</source>
        <translation>Ohne Anmeldung ist die Version unbekannt.</translation>
    </message>
    <message>
        <source>Without a login the set of CApps is unknown.</source>
        <translation>Ohne Anmeldung ist unbekannt, welche CApps bereitgestellt sind.</translation>
    </message>
    <message>
        <source>Blocked UDP between two members cannot be seen from here: as long as TCP gets through, they keep each other alive over it. The servers&apos; logs tell.</source>
        <translation>Gesperrtes UDP zwischen zwei Mitgliedern ist von hier nicht zu sehen: Solange TCP durchkommt, halten sie einander darüber am Leben. Die Logs der Server zeigen es.</translation>
    </message>
    <message>
        <source>not seen</source>
        <translation>nicht gesehen</translation>
    </message>
    <message>
        <source>seen</source>
        <translation>gesehen</translation>
    </message>
    <message>
        <source>suspected</source>
        <translation>verdächtigt</translation>
    </message>
    <message>
        <source>dead</source>
        <translation>tot</translation>
    </message>
    <message>
        <source>left</source>
        <translation>ausgetreten</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} rejects the credentials</source>
        <translation>
            <numerusform>{nodes} weist die Zugangsdaten zurück</numerusform>
            <numerusform>{nodes} weisen die Zugangsdaten zurück</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses these credentials a part of the answers</source>
        <translation>
            <numerusform>{nodes} verweigert diesen Zugangsdaten einen Teil der Antworten</numerusform>
            <numerusform>{nodes} verweigern diesen Zugangsdaten einen Teil der Antworten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the permission {permissions} is missing</source>
        <translation>
            <numerusform>es fehlt die Berechtigung {permissions}</numerusform>
            <numerusform>es fehlen die Berechtigungen {permissions}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses monitoring requests from this computer&apos;s address</source>
        <translation>
            <numerusform>{nodes} lehnt Überwachungsanfragen von der Adresse dieses Rechners ab</numerusform>
            <numerusform>{nodes} lehnen Überwachungsanfragen von der Adresse dieses Rechners ab</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} redirects {endpoints} to {redirectTo}</source>
        <translation>
            <numerusform>{nodes} leitet {endpoints} zu {redirectTo} um</numerusform>
            <numerusform>{nodes} leiten {endpoints} zu {redirectTo} um</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers {endpoints} with a web page: a login page or another program may stand in front</source>
        <translation>
            <numerusform>{nodes} beantwortet {endpoints} mit einer Webseite: vielleicht steht eine Anmeldeseite oder ein anderes Programm davor</numerusform>
            <numerusform>{nodes} beantworten {endpoints} mit einer Webseite: vielleicht steht eine Anmeldeseite oder ein anderes Programm davor</numerusform>
        </translation>
    </message>
    <message>
        <source>unexpected answer from {nodes} to {endpoints}: {detail}</source>
        <translation>unerwartete Antwort von {nodes} auf {endpoints}: {detail}</translation>
    </message>
    <message>
        <source>unexpected answer from {nodes} to {endpoints}</source>
        <translation>unerwartete Antwort von {nodes} auf {endpoints}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer {endpoint} in time</source>
        <translation>
            <numerusform>{nodes} beantwortet {endpoint} nicht rechtzeitig</numerusform>
            <numerusform>{nodes} beantworten {endpoint} nicht rechtzeitig</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers slowly ({ms} for {endpoint})</source>
        <translation>
            <numerusform>{nodes} antwortet langsam ({ms} für {endpoint})</numerusform>
            <numerusform>{nodes} antworten langsam ({ms} für {endpoint})</numerusform>
        </translation>
    </message>
    <message>
        <source>the answer of {nodes} to {endpoints} cannot be read</source>
        <translation>die Antwort von {nodes} auf {endpoints} ist nicht lesbar</translation>
    </message>
    <message>
        <source>the answer of {nodes} to {endpoints} is too large</source>
        <translation>die Antwort von {nodes} auf {endpoints} ist zu groß</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} limits the rate of requests</source>
        <translation>
            <numerusform>{nodes} begrenzt die Zahl der Anfragen</numerusform>
            <numerusform>{nodes} begrenzen die Zahl der Anfragen</numerusform>
        </translation>
    </message>
    <message>
        <source>the certificate of {nodes} is expired or not yet valid</source>
        <translation>das Zertifikat von {nodes} ist abgelaufen oder noch nicht gültig</translation>
    </message>
    <message>
        <source>the certificate of {nodes} expires within a day</source>
        <translation>das Zertifikat von {nodes} läuft innerhalb eines Tages ab</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} expires in {daysLeft} day</source>
        <translation>
            <numerusform>das Zertifikat von {nodes} läuft in {daysLeft} Tag ab</numerusform>
            <numerusform>das Zertifikat von {nodes} läuft in {daysLeft} Tagen ab</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>certificate expires in {daysLeft} day</source>
        <translation>
            <numerusform>Zertifikat läuft in {daysLeft} Tag ab</numerusform>
            <numerusform>Zertifikat läuft in {daysLeft} Tagen ab</numerusform>
        </translation>
    </message>
    <message>
        <source>the certificate of {nodes} is not trusted</source>
        <translation>dem Zertifikat von {nodes} wird nicht vertraut</translation>
    </message>
    <message>
        <source>if this is the expected server, pin its key: {pin}</source>
        <translation>ist dies der erwartete Server, pinnen Sie seinen Schlüssel: {pin}</translation>
    </message>
    <message>
        <source>the certificate of {nodes} is for another name</source>
        <translation>das Zertifikat von {nodes} gilt für einen anderen Namen</translation>
    </message>
    <message>
        <source>pinned is {oldPin}, now it is {newPin}</source>
        <translation>gepinnt ist {oldPin}, jetzt ist es {newPin}</translation>
    </message>
    <message>
        <source>the public key of {nodes} is not the pinned one</source>
        <translation>der öffentliche Schlüssel von {nodes} ist nicht der gepinnte</translation>
    </message>
    <message>
        <source>database failed</source>
        <translation>Datenbank ausgefallen</translation>
    </message>
    <message>
        <source>file store failed</source>
        <translation>Dateispeicher ausgefallen</translation>
    </message>
    <message>
        <source>Redis failed</source>
        <translation>Redis ausgefallen</translation>
    </message>
    <message>
        <source>Gitaly failed</source>
        <translation>Gitaly ausgefallen</translation>
    </message>
    <message>
        <source>registry failed</source>
        <translation>Registry ausgefallen</translation>
    </message>
    <message>
        <source>Clair failed</source>
        <translation>Clair ausgefallen</translation>
    </message>
    <message>
        <source>LDAP server failed</source>
        <translation>LDAP-Server ausgefallen</translation>
    </message>
    <message>
        <source>CApp {component} fails on {nodes}</source>
        <translation>die CApp {component} ist auf {nodes} ausgefallen</translation>
    </message>
    <message>
        <source>{component} fails on {nodes}</source>
        <translation>{component} ist auf {nodes} ausgefallen</translation>
    </message>
    <message>
        <source>component {component} {instance} fails on {nodes}</source>
        <translation>die Komponente {component} {instance} ist auf {nodes} ausgefallen</translation>
    </message>
    <message>
        <source>component {component} fails on {nodes}</source>
        <translation>die Komponente {component} ist auf {nodes} ausgefallen</translation>
    </message>
    <message>
        <source>{component} failed</source>
        <translation>{component} ausgefallen</translation>
    </message>
    <message>
        <source>probe {probe} fails on {nodes} ({got}; expected: {expected})</source>
        <translation>die Prüfung {probe} schlägt auf {nodes} fehl ({got}; erwartet: {expected})</translation>
    </message>
    <message>
        <source>probe {probe} fails ({got}; expected: {expected})</source>
        <translation>die Prüfung {probe} schlägt fehl ({got}; erwartet: {expected})</translation>
    </message>
    <message>
        <source>probe {probe} fails on {nodes}</source>
        <translation>die Prüfung {probe} schlägt auf {nodes} fehl</translation>
    </message>
    <message>
        <source>probe {probe} fails</source>
        <translation>die Prüfung {probe} schlägt fehl</translation>
    </message>
    <message>
        <source>probe {probe} failed</source>
        <translation>Prüfung {probe} fehlgeschlagen</translation>
    </message>
    <message>
        <source>no target answers in any way</source>
        <translation>kein einziges Ziel antwortet</translation>
    </message>
    <message>
        <source>the nodes run different versions: {versions}</source>
        <translation>die Knoten laufen mit verschiedenen Versionen: {versions}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {others} {theirs}</source>
        <translation>
            <numerusform>{nodes} läuft mit {version}, {others} mit {theirs}</numerusform>
            <numerusform>{nodes} laufen mit {version}, {others} mit {theirs}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {others} {theirs}, the other {count} {common}</source>
        <translation>
            <numerusform>{nodes} läuft mit {version}, {others} mit {theirs}, die anderen {count} mit {common}</numerusform>
            <numerusform>{nodes} laufen mit {version}, {others} mit {theirs}, die anderen {count} mit {common}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {others} {theirs}, {count} others {common}</source>
        <translation>
            <numerusform>{nodes} läuft mit {version}, {others} mit {theirs}, {count} andere mit {common}</numerusform>
            <numerusform>{nodes} laufen mit {version}, {others} mit {theirs}, {count} andere mit {common}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, the other {count} {common}</source>
        <translation>
            <numerusform>{nodes} läuft mit {version}, die anderen {count} mit {common}</numerusform>
            <numerusform>{nodes} laufen mit {version}, die anderen {count} mit {common}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {count} others {common}</source>
        <translation>
            <numerusform>{nodes} läuft mit {version}, {count} andere mit {common}</numerusform>
            <numerusform>{nodes} laufen mit {version}, {count} andere mit {common}</numerusform>
        </translation>
    </message>
    <message>
        <source>{version} instead of {common}</source>
        <translation>{version} statt {common}</translation>
    </message>
    <message>
        <source>{nodes} have different configurations</source>
        <translation>{nodes} haben verschiedene Konfigurationen</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has a different configuration from the other {count}</source>
        <translation>
            <numerusform>{nodes} hat eine andere Konfiguration als die anderen {count}</numerusform>
            <numerusform>{nodes} haben eine andere Konfiguration als die anderen {count}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has a different configuration from {count} others</source>
        <translation>
            <numerusform>{nodes} hat eine andere Konfiguration als {count} andere</numerusform>
            <numerusform>{nodes} haben eine andere Konfiguration als {count} andere</numerusform>
        </translation>
    </message>
    <message>
        <source>in a value that is masked</source>
        <translation>in einem verdeckten Wert</translation>
    </message>
    <message>
        <source>the nodes have different database schemas: {versions}</source>
        <translation>die Knoten haben verschiedene Datenbankschemata: {versions}</translation>
    </message>
    <message>
        <source>{setting} differs: {values}</source>
        <translation>{setting} unterscheidet sich: {values}</translation>
    </message>
    <message>
        <source>{setting} differs</source>
        <translation>{setting} unterscheidet sich</translation>
    </message>
    <message>
        <source>not running</source>
        <translation>läuft nicht</translation>
    </message>
    <message>
        <source>running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>failed to start</source>
        <translation>konnte nicht starten</translation>
    </message>
    <message>
        <source>keeps crashing</source>
        <translation>stürzt immer wieder ab</translation>
    </message>
    <message>
        <source>stopping</source>
        <translation>wird beendet</translation>
    </message>
    <message>
        <source>plugin {plugin} has different versions on different nodes</source>
        <translation>das Plugin {plugin} hat auf verschiedenen Knoten verschiedene Versionen</translation>
    </message>
    <message>
        <source>plugin {plugin} is in different states on different nodes</source>
        <translation>das Plugin {plugin} hat auf verschiedenen Knoten verschiedene Zustände</translation>
    </message>
    <message>
        <source>plugin {plugin} has different versions: {versions}</source>
        <translation>das Plugin {plugin} hat verschiedene Versionen: {versions}</translation>
    </message>
    <message>
        <source>plugin {plugin} is in different states: {states}</source>
        <translation>das Plugin {plugin} hat verschiedene Zustände: {states}</translation>
    </message>
    <message>
        <source>plugin {plugin} differs</source>
        <translation>Plugin {plugin} unterscheidet sich</translation>
    </message>
    <message>
        <source>the clock of {nodes} stands at {date}</source>
        <translation>die Uhr von {nodes} steht auf {date}</translation>
    </message>
    <message>
        <source>the clocks of {nodes} are {offset} apart, as with a wrong time zone</source>
        <translation>die Uhren von {nodes} liegen {offset} auseinander, wie bei einer falschen Zeitzone</translation>
    </message>
    <message>
        <source>the clocks of {nodes} are {offset} apart</source>
        <translation>die Uhren von {nodes} liegen {offset} auseinander</translation>
    </message>
    <message numerus="yes">
        <source>the clock of {nodes} is off by {offset}, as with a wrong time zone</source>
        <translation>
            <numerusform>die Uhr von {nodes} geht um {offset} falsch, wie bei einer falschen Zeitzone</numerusform>
            <numerusform>die Uhren von {nodes} gehen um bis zu {offset} falsch, wie bei einer falschen Zeitzone</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the clock of {nodes} is off by {offset}</source>
        <translation>
            <numerusform>die Uhr von {nodes} geht um {offset} falsch</numerusform>
            <numerusform>die Uhren von {nodes} gehen um bis zu {offset} falsch</numerusform>
        </translation>
    </message>
    <message>
        <source>{to} receives no posts, not even its own</source>
        <translation>{to} empfängt keine Beiträge, nicht einmal die eigenen</translation>
    </message>
    <message>
        <source>{to} receives nothing from {from}</source>
        <translation>{to} empfängt nichts von {from}</translation>
    </message>
    <message>
        <source>posts on {from} do not reach {to}</source>
        <translation>Beiträge auf {from} erreichen {to} nicht</translation>
    </message>
    <message>
        <source>posts are slow to reach {to} ({ms}), its own too</source>
        <translation>Beiträge erreichen {to} langsam ({ms}), auch die eigenen</translation>
    </message>
    <message>
        <source>posts are slow between all nodes ({ms})</source>
        <translation>Beiträge sind zwischen allen Knoten langsam ({ms})</translation>
    </message>
    <message>
        <source>posts on {from} are slow to reach {to} ({ms})</source>
        <translation>Beiträge auf {from} erreichen {to} langsam ({ms})</translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} does not answer: {reason}</source>
        <translation>
            <numerusform>der Gossip-Port von {nodes} antwortet nicht: {reason}</numerusform>
            <numerusform>die Gossip-Ports von {nodes} antworten nicht: {reason}</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip of {nodes} is encrypted with another key than the one given</source>
        <translation>der Gossip von {nodes} ist mit einem anderen Schlüssel verschlüsselt als dem angegebenen</translation>
    </message>
    <message>
        <source>the gossip of {nodes} is encrypted and no key is given</source>
        <translation>der Gossip von {nodes} ist verschlüsselt, und es ist kein Schlüssel angegeben</translation>
    </message>
    <message numerus="yes">
        <source>{by} suspects {nodes} of having failed</source>
        <translation>
            <numerusform>{by} hat den Verdacht, dass {nodes} ausgefallen ist</numerusform>
            <numerusform>{by} haben den Verdacht, dass {nodes} ausgefallen ist</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {nodes} as dead</source>
        <translation>
            <numerusform>{by} meldet {nodes} als tot</numerusform>
            <numerusform>{by} melden {nodes} als tot</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {nodes} as dead, though it answers</source>
        <translation>
            <numerusform>{by} meldet {nodes} als tot, obwohl er antwortet</numerusform>
            <numerusform>{by} melden {nodes} als tot, obwohl er antwortet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {nodes} as dead, though they answer</source>
        <translation>
            <numerusform>{by} meldet {nodes} als tot, obwohl sie antworten</numerusform>
            <numerusform>{by} melden {nodes} als tot, obwohl sie antworten</numerusform>
        </translation>
    </message>
    <message>
        <source>{value} on {nodes}</source>
        <translation>{value} auf {nodes}</translation>
    </message>
    <message>
        <source>{value} on the other {count}</source>
        <translation>{value} auf den anderen {count}</translation>
    </message>
    <message>
        <source>{value} on {count} others</source>
        <translation>{value} auf {count} anderen</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has {goroutines} goroutines, over the threshold of {threshold}</source>
        <translation>
            <numerusform>{nodes} hat {goroutines} Goroutinen, über dem Schwellenwert von {threshold}</numerusform>
            <numerusform>{nodes} haben {goroutines} Goroutinen, über dem Schwellenwert von {threshold}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has {goroutines} goroutines, over its own threshold</source>
        <translation>
            <numerusform>{nodes} hat {goroutines} Goroutinen, über seinem eigenen Schwellenwert</numerusform>
            <numerusform>{nodes} haben {goroutines} Goroutinen, über ihrem eigenen Schwellenwert</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is over its goroutine threshold</source>
        <translation>
            <numerusform>{nodes} ist über seinem Goroutinen-Schwellenwert</numerusform>
            <numerusform>{nodes} sind über ihrem Goroutinen-Schwellenwert</numerusform>
        </translation>
    </message>
    <message>
        <source>{goroutines} goroutines, over the threshold</source>
        <translation>{goroutines} Goroutinen, über dem Schwellenwert</translation>
    </message>
    <message>
        <source>{nodes} answers {ratio} of its API requests with an error (the others {median})</source>
        <translation>{nodes} beantwortet {ratio} seiner API-Anfragen mit einem Fehler (die anderen {median})</translation>
    </message>
    <message>
        <source>the goroutines of {nodes} rise by {perMinute} a minute</source>
        <translation>die Goroutinen von {nodes} steigen um {perMinute} pro Minute</translation>
    </message>
    <message>
        <source>the goroutines of {nodes} rise by {perMinute} a minute and reach the threshold in about {timeToThreshold} (not before {earliestSeconds})</source>
        <translation>die Goroutinen von {nodes} steigen um {perMinute} pro Minute und erreichen den Schwellenwert in etwa {timeToThreshold} (nicht vor {earliestSeconds})</translation>
    </message>
    <message>
        <source>the goroutines of {nodes} rise by {perMinute} a minute and reach the threshold in about {timeToThreshold} (between {earliestSeconds} and {latestSeconds})</source>
        <translation>die Goroutinen von {nodes} steigen um {perMinute} pro Minute und erreichen den Schwellenwert in etwa {timeToThreshold} (zwischen {earliestSeconds} und {latestSeconds})</translation>
    </message>
    <message>
        <source>goroutines rise by {perMinute} a minute</source>
        <translation>Goroutinen steigen um {perMinute} pro Minute</translation>
    </message>
    <message>
        <source>{nodes} has {goroutines} goroutines (the others about {median})</source>
        <translation>{nodes} hat {goroutines} Goroutinen (die anderen etwa {median})</translation>
    </message>
    <message>
        <source>{goroutines} goroutines, peers {median}</source>
        <translation>{goroutines} Goroutinen, andere {median}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} offers no metrics, so there is no trend</source>
        <translation>
            <numerusform>{nodes} bietet keine Metriken, daher gibt es keinen Verlauf</numerusform>
            <numerusform>{nodes} bieten keine Metriken, daher gibt es keinen Verlauf</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is missing from the cluster: the gossip of {by} does not hold it</source>
        <translation>
            <numerusform>{nodes} fehlt im Cluster: der Gossip von {by} kennt ihn nicht</numerusform>
            <numerusform>{nodes} fehlen im Cluster: der Gossip von {by} kennt sie nicht</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is missing from the cluster: {by} does not list it</source>
        <translation>
            <numerusform>{nodes} fehlt im Cluster: {by} nennt ihn nicht</numerusform>
            <numerusform>{nodes} fehlt im Cluster: {by} nennen ihn nicht</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} are missing from the cluster: {by} does not list them</source>
        <translation>
            <numerusform>{nodes} fehlen im Cluster: {by} nennt sie nicht</numerusform>
            <numerusform>{nodes} fehlen im Cluster: {by} nennen sie nicht</numerusform>
        </translation>
    </message>
    <message>
        <source>{by} could not ask {nodes} over the cluster</source>
        <translation>über den Cluster war {nodes} für {by} nicht erreichbar</translation>
    </message>
    <message>
        <source>{by} could not ask the member {member} over the cluster</source>
        <translation>über den Cluster war das Mitglied {member} für {by} nicht erreichbar</translation>
    </message>
    <message>
        <source>the cluster lists {member}, which is no node of the file</source>
        <translation>der Cluster nennt {member}, das nicht in der Clusterdatei steht</translation>
    </message>
    <message>
        <source>the member lists differ: each of these has its own: {groups}</source>
        <translation>die Mitgliederlisten unterscheiden sich; jede dieser Gruppen hat ihre eigene: {groups}</translation>
    </message>
    <message>
        <source>the cluster is split into {count} parts: {parts}; each elects its own leader and runs the scheduled jobs</source>
        <translation>der Cluster ist in {count} Teile zerfallen: {parts}; jeder wählt sich einen eigenen Leader und führt die geplanten Jobs aus</translation>
    </message>
    <message numerus="yes">
        <source>{node} sees nobody, though {others} sees it</source>
        <translation>
            <numerusform>{node} sieht niemanden, obwohl {others} ihn sieht</numerusform>
            <numerusform>{node} sieht niemanden, obwohl {others} ihn sehen</numerusform>
        </translation>
    </message>
    <message>
        <source>{node} is seen by nobody, though it sees {others}</source>
        <translation>{node} wird von niemandem gesehen, obwohl er {others} sieht</translation>
    </message>
    <message>
        <source>{from} does not see {to}</source>
        <translation>{from} sieht {to} nicht</translation>
    </message>
    <message>
        <source>the member lists differ: {links}</source>
        <translation>die Mitgliederlisten unterscheiden sich: {links}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is alone: it lists no member</source>
        <translation>
            <numerusform>{nodes} ist allein: er nennt kein Mitglied</numerusform>
            <numerusform>{nodes} sind allein: sie nennen kein Mitglied</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is alone: it lists only itself</source>
        <translation>
            <numerusform>{nodes} ist allein: er nennt nur sich selbst</numerusform>
            <numerusform>{nodes} sind allein: jeder nennt nur sich selbst</numerusform>
        </translation>
    </message>
    <message>
        <source>its peers could not ask it</source>
        <translation>für die anderen nicht erreichbar</translation>
    </message>
    <message>
        <source>no node lists a member: this is no cluster, as far as can be told</source>
        <translation>kein Knoten nennt ein Mitglied: soweit erkennbar, ist dies kein Cluster</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}, twice</source>
        <translation>
            <numerusform>{nodes} ist ausgefallen: {reason}, zweimal</numerusform>
            <numerusform>{nodes} sind ausgefallen: {reason}, zweimal</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}, twice in {retryAfterMs}</source>
        <translation>
            <numerusform>{nodes} ist ausgefallen: {reason}, zweimal in {retryAfterMs}</numerusform>
            <numerusform>{nodes} sind ausgefallen: {reason}, zweimal in {retryAfterMs}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}, {attempts} times in a row</source>
        <translation>
            <numerusform>{nodes} ist ausgefallen: {reason}, {attempts}-mal hintereinander</numerusform>
            <numerusform>{nodes} sind ausgefallen: {reason}, {attempts}-mal hintereinander</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}</source>
        <translation>
            <numerusform>{nodes} ist ausgefallen: {reason}</numerusform>
            <numerusform>{nodes} sind ausgefallen: {reason}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>it still answers {answersOn}</source>
        <translation>
            <numerusform>{answersOn} beantwortet er noch</numerusform>
            <numerusform>{answersOn} beantworten sie noch</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is starting</source>
        <translation>
            <numerusform>{nodes} startet</numerusform>
            <numerusform>{nodes} starten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is in maintenance</source>
        <translation>
            <numerusform>{nodes} ist in Wartung</numerusform>
            <numerusform>{nodes} sind in Wartung</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} reports itself unhealthy</source>
        <translation>
            <numerusform>{nodes} meldet sich als gestört</numerusform>
            <numerusform>{nodes} melden sich als gestört</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers with an error ({message})</source>
        <translation>
            <numerusform>{nodes} antwortet mit einem Fehler ({message})</numerusform>
            <numerusform>{nodes} antworten mit einem Fehler ({message})</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers with an error (HTTP {status})</source>
        <translation>
            <numerusform>{nodes} antwortet mit einem Fehler (HTTP {status})</numerusform>
            <numerusform>{nodes} antworten mit einem Fehler (HTTP {status})</numerusform>
        </translation>
    </message>
    <message>
        <source>HTTP {status}</source>
        <translation>HTTP {status}</translation>
    </message>
    <message>
        <source>reports itself unhealthy</source>
        <translation>meldet sich als gestört</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is draining</source>
        <translation>
            <numerusform>{nodes} nimmt nichts mehr an</numerusform>
            <numerusform>{nodes} nehmen nichts mehr an</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses WebSockets</source>
        <translation>
            <numerusform>{nodes} lehnt WebSockets ab</numerusform>
            <numerusform>{nodes} lehnen WebSockets ab</numerusform>
        </translation>
    </message>
    <message>
        <source>the proxy sends nothing to {nodes}</source>
        <translation>der Proxy schickt nichts zu {nodes}</translation>
    </message>
    <message>
        <source>the proxy sends no HTTP requests to {nodes}</source>
        <translation>der Proxy schickt keine HTTP-Anfragen zu {nodes}</translation>
    </message>
    <message>
        <source>the proxy opens no WebSockets to {nodes}</source>
        <translation>der Proxy öffnet keine WebSockets zu {nodes}</translation>
    </message>
    <message>
        <source>all that went through the proxy led to {only}, nothing to {nodes} (so it is from this workstation: a proxy that binds an address to one node looks the same)</source>
        <translation>alles, was durch den Proxy ging, führte zu {only}, nichts zu {nodes} (so ist es von diesem Rechner aus: ein Proxy, der eine Adresse an einen Knoten bindet, sieht genauso aus)</translation>
    </message>
    <message>
        <source>all HTTP requests through the proxy led to {only}, nothing to {nodes} (so it is from this workstation: a proxy that binds an address to one node looks the same)</source>
        <translation>alle HTTP-Anfragen durch den Proxy führten zu {only}, nichts zu {nodes} (so ist es von diesem Rechner aus: ein Proxy, der eine Adresse an einen Knoten bindet, sieht genauso aus)</translation>
    </message>
    <message>
        <source>all WebSockets through the proxy led to {only}, nothing to {nodes} (so it is from this workstation: a proxy that binds an address to one node looks the same)</source>
        <translation>alle WebSockets durch den Proxy führten zu {only}, nichts zu {nodes} (so ist es von diesem Rechner aus: ein Proxy, der eine Adresse an einen Knoten bindet, sieht genauso aus)</translation>
    </message>
    <message>
        <source>no answer within {timeoutMs}</source>
        <translation>keine Antwort innerhalb von {timeoutMs}</translation>
    </message>
    <message>
        <source>no answer in time</source>
        <translation>keine rechtzeitige Antwort</translation>
    </message>
    <message numerus="yes">
        <source>{unknown} is unknown</source>
        <translation>
            <numerusform>unbekannt ist {unknown}</numerusform>
            <numerusform>unbekannt sind {unknown}</numerusform>
        </translation>
    </message>
    <message>
        <source>{clause} ({words})</source>
        <translation>{clause} ({words})</translation>
    </message>
    <message>
        <source>{list}, {next}</source>
        <translation>{list}, {next}</translation>
    </message>
    <message>
        <source>{list} and {last}</source>
        <translation>{list} und {last}</translation>
    </message>
    <message numerus="yes">
        <source>{list} and {count} more</source>
        <translation>
            <numerusform>{list} und {count} weiterer</numerusform>
            <numerusform>{list} und {count} weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>{number} %</source>
        <translation>{number} %</translation>
    </message>
    <message>
        <source>{number} ms</source>
        <translation>{number} ms</translation>
    </message>
    <message>
        <source>{number} s</source>
        <translation>{number} s</translation>
    </message>
    <message>
        <source>{number} min</source>
        <translation>{number} min</translation>
    </message>
    <message>
        <source>{number} h</source>
        <translation>{number} h</translation>
    </message>
    <message numerus="yes">
        <source>{number} days</source>
        <translation>
            <numerusform>{number} Tag</numerusform>
            <numerusform>{number} Tage</numerusform>
        </translation>
    </message>
    <message>
        <source>{clauses}.</source>
        <translation>{clauses}.</translation>
    </message>
    <message>
        <source>requests fail seemingly at random</source>
        <translation>Anfragen schlagen scheinbar zufällig fehl</translation>
    </message>
    <message>
        <source>no node is left to serve</source>
        <translation>kein Knoten ist mehr in Betrieb</translation>
    </message>
    <message numerus="yes">
        <source>{count} more is critical</source>
        <translation>
            <numerusform>{count} weiterer ist kritisch</numerusform>
            <numerusform>{count} weitere sind kritisch</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more has a warning</source>
        <translation>
            <numerusform>{count} weiterer hat eine Warnung</numerusform>
            <numerusform>{count} weitere haben eine Warnung</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} did not answer and is being asked again</source>
        <translation>
            <numerusform>{nodes} hat nicht geantwortet und wird erneut abgefragt</numerusform>
            <numerusform>{nodes} haben nicht geantwortet und werden erneut abgefragt</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing is known yet of {nodes}</source>
        <translation>von {nodes} ist noch nichts bekannt</translation>
    </message>
    <message>
        <source>both nodes are healthy on {version}</source>
        <translation>beide Knoten sind gesund mit {version}</translation>
    </message>
    <message>
        <source>both nodes are healthy</source>
        <translation>beide Knoten sind gesund</translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes are healthy on {version}</source>
        <translation>
            <numerusform>alle {count} Knoten sind gesund mit {version}</numerusform>
            <numerusform>alle {count} Knoten sind gesund mit {version}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes are healthy</source>
        <translation>
            <numerusform>alle {count} Knoten sind gesund</numerusform>
            <numerusform>alle {count} Knoten sind gesund</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy on {version}</source>
        <translation>
            <numerusform>{nodes} ist gesund mit {version}</numerusform>
            <numerusform>{nodes} sind gesund mit {version}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy</source>
        <translation>
            <numerusform>{nodes} ist gesund</numerusform>
            <numerusform>{nodes} sind gesund</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} other nodes are healthy on {version}</source>
        <translation>
            <numerusform>{count} anderer Knoten ist gesund mit {version}</numerusform>
            <numerusform>{count} andere Knoten sind gesund mit {version}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} other nodes are healthy</source>
        <translation>
            <numerusform>{count} anderer Knoten ist gesund</numerusform>
            <numerusform>{count} andere Knoten sind gesund</numerusform>
        </translation>
    </message>
    <message>
        <source>without a token their configurations and plugins cannot be compared</source>
        <translation>ohne Token sind ihre Konfigurationen und Plugins nicht vergleichbar</translation>
    </message>
    <message>
        <source>without a token their member lists, configurations and plugins cannot be compared</source>
        <translation>ohne Token sind ihre Mitgliederlisten, Konfigurationen und Plugins nicht vergleichbar</translation>
    </message>
    <message>
        <source>this workstation has no network: nothing can be said of {node}</source>
        <translation>dieser Rechner hat kein Netzwerk: über {node} ist nichts zu sagen</translation>
    </message>
    <message numerus="yes">
        <source>this workstation has no network: nothing can be said of the {count} nodes</source>
        <translation>
            <numerusform>dieser Rechner hat kein Netzwerk: über den {count} Knoten ist nichts zu sagen</numerusform>
            <numerusform>dieser Rechner hat kein Netzwerk: über die {count} Knoten ist nichts zu sagen</numerusform>
        </translation>
    </message>
    <message>
        <source>{endpoint} is not offered by this version or edition.</source>
        <translation>{endpoint} bietet diese Version oder Edition nicht.</translation>
    </message>
    <message>
        <source>{endpoint} rejects the credentials.</source>
        <translation>{endpoint} weist die Zugangsdaten zurück.</translation>
    </message>
    <message>
        <source>{endpoint} is forbidden to this token.</source>
        <translation>Dieses Token hat keinen Zugriff auf {endpoint}.</translation>
    </message>
    <message>
        <source>{endpoint} needs the permission {permission}.</source>
        <translation>{endpoint} braucht die Berechtigung {permission}.</translation>
    </message>
    <message>
        <source>{endpoint} gave no usable answer.</source>
        <translation>{endpoint} gab keine brauchbare Antwort.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not told its list yet</source>
        <translation>
            <numerusform>{nodes} hat seine Liste noch nicht gemeldet</numerusform>
            <numerusform>{nodes} haben ihre Listen noch nicht gemeldet</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip of {nodes} has not been asked yet</source>
        <translation>der Gossip von {nodes} wurde noch nicht abgefragt</translation>
    </message>
    <message>
        <source>without a token the API of {nodes} tells no list</source>
        <translation>ohne Token nennt die API von {nodes} keine Liste</translation>
    </message>
    <message>
        <source>the API of {nodes} rejects the credentials</source>
        <translation>die API von {nodes} weist die Zugangsdaten zurück</translation>
    </message>
    <message numerus="yes">
        <source>the token may not read the list of {nodes} (missing permission: {words})</source>
        <translation>
            <numerusform>das Token darf die Liste von {nodes} nicht lesen (fehlende Berechtigung: {words})</numerusform>
            <numerusform>das Token darf die Listen von {nodes} nicht lesen (fehlende Berechtigung: {words})</numerusform>
        </translation>
    </message>
    <message>
        <source>the version or edition of {nodes} tells no list</source>
        <translation>die Version oder Edition von {nodes} nennt keine Liste</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer: its list is unknown, or as it was last</source>
        <translation>
            <numerusform>{nodes} antwortet nicht: seine Liste ist unbekannt oder so, wie sie zuletzt war</numerusform>
            <numerusform>{nodes} antworten nicht: ihre Listen sind unbekannt oder so, wie sie zuletzt waren</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} does not answer</source>
        <translation>
            <numerusform>der Gossip-Port von {nodes} antwortet nicht</numerusform>
            <numerusform>die Gossip-Ports von {nodes} antworten nicht</numerusform>
        </translation>
    </message>
    <message>
        <source>the API of {nodes} gave no usable list</source>
        <translation>die API von {nodes} gab keine brauchbare Liste</translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} gave no usable list</source>
        <translation>
            <numerusform>der Gossip-Port von {nodes} gab keine brauchbare Liste</numerusform>
            <numerusform>die Gossip-Ports von {nodes} gaben keine brauchbaren Listen</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip of {nodes} is not asked: the cluster file switches it off</source>
        <translation>der Gossip von {nodes} wird nicht abgefragt: die Clusterdatei schaltet das ab</translation>
    </message>
    <message numerus="yes">
        <source>a gossip key is given, but {nodes} does not encrypt: its answer counts for nothing</source>
        <translation>
            <numerusform>ein Gossip-Schlüssel ist angegeben, aber {nodes} verschlüsselt nicht: seine Antwort zählt nicht</numerusform>
            <numerusform>ein Gossip-Schlüssel ist angegeben, aber {nodes} verschlüsseln nicht: ihre Antworten zählen nicht</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip of {nodes} refuses to tell its list: {words}</source>
        <translation>der Gossip von {nodes} verweigert seine Liste: {words}</translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes</source>
        <translation>
            <numerusform>{count} von {count} Knoten</numerusform>
            <numerusform>{count} von {count} Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>{from} sees {to}</source>
        <translation>{from} sieht {to}</translation>
    </message>
    <message>
        <source>{from} suspects {to}</source>
        <translation>{from} verdächtigt {to}</translation>
    </message>
    <message>
        <source>{from} reports {to} as dead</source>
        <translation>{from} meldet {to} als tot</translation>
    </message>
    <message>
        <source>{from} reports that {to} left</source>
        <translation>{from} meldet, dass {to} ausgetreten ist</translation>
    </message>
    <message>
        <source>whether {from} sees {to} is not known</source>
        <translation>ob {from} {to} sieht, ist nicht bekannt</translation>
    </message>
    <message>
        <source>{node} sees nobody and nobody sees it</source>
        <translation>{node} sieht niemanden, und niemand sieht ihn</translation>
    </message>
    <message>
        <source>it elects itself leader and runs the scheduled jobs a second time</source>
        <translation>er wählt sich selbst zum Leader und führt die geplanten Jobs ein zweites Mal aus</translation>
    </message>
    <message numerus="yes">
        <source>{count} more</source>
        <translation>
            <numerusform>{count} weitere</numerusform>
            <numerusform>{count} weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>{count} islands: {islands}</source>
        <translation>{count} Inseln: {islands}</translation>
    </message>
    <message>
        <source>each elects its own leader and runs the scheduled jobs</source>
        <translation>jede Seite wählt sich einen eigenen Leader und führt die geplanten Jobs aus</translation>
    </message>
    <message>
        <source>{one} and {other} do not see each other</source>
        <translation>{one} und {other} sehen einander nicht</translation>
    </message>
    <message>
        <source>all others report {node} as dead</source>
        <translation>alle anderen melden {node} als tot</translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {node} as dead</source>
        <translation>
            <numerusform>{by} meldet {node} als tot</numerusform>
            <numerusform>{by} melden {node} als tot</numerusform>
        </translation>
    </message>
    <message>
        <source>{node} has left, as all others report</source>
        <translation>{node} ist ausgetreten, wie alle anderen melden</translation>
    </message>
    <message numerus="yes">
        <source>{node} has left, as {by} reports</source>
        <translation>
            <numerusform>{node} ist ausgetreten, wie {by} meldet</numerusform>
            <numerusform>{node} ist ausgetreten, wie {by} melden</numerusform>
        </translation>
    </message>
    <message>
        <source>nobody sees {node}</source>
        <translation>niemand sieht {node}</translation>
    </message>
    <message numerus="yes">
        <source>{by} does not see {node}</source>
        <translation>
            <numerusform>{by} sieht {node} nicht</numerusform>
            <numerusform>{by} sehen {node} nicht</numerusform>
        </translation>
    </message>
    <message>
        <source>{node} does not see {others} either</source>
        <translation>auch {node} sieht {others} nicht</translation>
    </message>
    <message>
        <source>{node} does see everyone</source>
        <translation>{node} dagegen sieht alle</translation>
    </message>
    <message>
        <source>{node} does see {others}</source>
        <translation>{node} dagegen sieht {others}</translation>
    </message>
    <message>
        <source>{node} sees nobody</source>
        <translation>{node} sieht niemanden</translation>
    </message>
    <message>
        <source>{node} does not see {others}</source>
        <translation>{node} sieht {others} nicht</translation>
    </message>
    <message>
        <source>all others do see {node}</source>
        <translation>alle anderen dagegen sehen {node}</translation>
    </message>
    <message numerus="yes">
        <source>{others} does see {node}</source>
        <translation>
            <numerusform>{others} dagegen sieht {node}</numerusform>
            <numerusform>{others} dagegen sehen {node}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more link is missing</source>
        <translation>
            <numerusform>{count} weitere Verbindung fehlt</numerusform>
            <numerusform>{count} weitere Verbindungen fehlen</numerusform>
        </translation>
    </message>
    <message>
        <source>all others suspect {node} of having failed</source>
        <translation>alle anderen haben den Verdacht, dass {node} ausgefallen ist</translation>
    </message>
    <message numerus="yes">
        <source>{by} suspects {node} of having failed</source>
        <translation>
            <numerusform>{by} hat den Verdacht, dass {node} ausgefallen ist</numerusform>
            <numerusform>{by} haben den Verdacht, dass {node} ausgefallen ist</numerusform>
        </translation>
    </message>
    <message>
        <source>unless it answers in time, it is declared dead</source>
        <translation>antwortet er nicht rechtzeitig, wird er für tot erklärt</translation>
    </message>
    <message numerus="yes">
        <source>{count} more is suspected</source>
        <translation>
            <numerusform>{count} weiterer ist verdächtig</numerusform>
            <numerusform>{count} weitere sind verdächtig</numerusform>
        </translation>
    </message>
    <message>
        <source>{name} ({address})</source>
        <translation>{name} ({address})</translation>
    </message>
    <message>
        <source>all list {member}, which is no node of the file</source>
        <translation>alle nennen {member}, das nicht in der Clusterdatei steht</translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {member}, which is no node of the file</source>
        <translation>
            <numerusform>{by} nennt {member}, das nicht in der Clusterdatei steht</numerusform>
            <numerusform>{by} nennen {member}, das nicht in der Clusterdatei steht</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more member is no node of the file</source>
        <translation>
            <numerusform>{count} weiteres Mitglied ist kein Knoten der Datei</numerusform>
            <numerusform>{count} weitere Mitglieder sind keine Knoten der Datei</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} is the only node: there is nobody else to see</source>
        <translation>{nodes} ist der einzige Knoten: es gibt sonst niemanden zu sehen</translation>
    </message>
    <message>
        <source>{nodes} sees all the others; what they see is not known</source>
        <translation>{nodes} sieht alle anderen; was diese sehen, ist nicht bekannt</translation>
    </message>
    <message>
        <source>{nodes} see each other and all the others; what those see is not known</source>
        <translation>{nodes} sehen einander und alle anderen; was diese sehen, ist nicht bekannt</translation>
    </message>
    <message>
        <source>{nodes} see each other</source>
        <translation>{nodes} sehen einander</translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes see each other</source>
        <translation>
            <numerusform>alle {count} Knoten sehen einander</numerusform>
            <numerusform>alle {count} Knoten sehen einander</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {node} in its API, but its gossip reports it as dead</source>
        <translation>
            <numerusform>{by} nennt {node} in seiner API, aber sein Gossip meldet ihn als tot</numerusform>
            <numerusform>{by} nennen {node} in ihrer API, aber ihr Gossip meldet ihn als tot</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {node} in its API, but in its gossip it has left</source>
        <translation>
            <numerusform>{by} nennt {node} in seiner API, aber in seinem Gossip ist er ausgetreten</numerusform>
            <numerusform>{by} nennen {node} in ihrer API, aber in ihrem Gossip ist er ausgetreten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} does not list {node} in its API, but its gossip sees it</source>
        <translation>
            <numerusform>{by} nennt {node} in seiner API nicht, aber sein Gossip sieht ihn</numerusform>
            <numerusform>{by} nennen {node} in ihrer API nicht, aber ihr Gossip sieht ihn</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {node} in its API, but its gossip does not know it</source>
        <translation>
            <numerusform>{by} nennt {node} in seiner API, aber sein Gossip kennt ihn nicht</numerusform>
            <numerusform>{by} nennen {node} in ihrer API, aber ihr Gossip kennt ihn nicht</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more difference between API and gossip</source>
        <translation>
            <numerusform>{count} weiterer Unterschied zwischen API und Gossip</numerusform>
            <numerusform>{count} weitere Unterschiede zwischen API und Gossip</numerusform>
        </translation>
    </message>
    <message>
        <source>API: {clause}</source>
        <translation>API: {clause}</translation>
    </message>
    <message>
        <source>gossip: {clause}</source>
        <translation>Gossip: {clause}</translation>
    </message>
    <message>
        <source>The same for a bot, without the console.</source>
        <translation>Dasselbe für einen Bot, ohne die Konsole.</translation>
    </message>
    <message>
        <source>Add this line to /etc/gitlab/gitlab.rb, with the addresses that are there already; then sudo gitlab-ctl reconfigure, which may restart services: gitlab_rails[&apos;monitoring_whitelist&apos;] = [&apos;127.0.0.0/8&apos;, &apos;::1/128&apos;, &apos;{localAddress}&apos;]</source>
        <translation>Schreiben Sie diese Zeile in /etc/gitlab/gitlab.rb, mit den Adressen, die dort schon stehen; dann sudo gitlab-ctl reconfigure, was Dienste neu starten kann: gitlab_rails[&apos;monitoring_whitelist&apos;] = [&apos;127.0.0.0/8&apos;, &apos;::1/128&apos;, &apos;{localAddress}&apos;]</translation>
    </message>
    <message>
        <source>Put the address that it redirects to into the node&apos;s url in the cluster file: {redirectTo}. Rollcall follows no redirect, so that no secret goes astray.</source>
        <translation>Tragen Sie die Adresse, zu der umgeleitet wird, in der Clusterdatei als url des Knotens ein: {redirectTo}. Rollcall folgt keiner Umleitung, damit kein Secret in falsche Hände kommt.</translation>
    </message>
    <message>
        <source>Ask the nodes directly instead of through a proxy, or raise RateLimitSettings.PerSec, which needs a restart.</source>
        <translation>Fragen Sie die Knoten direkt statt durch einen Proxy, oder erhöhen Sie RateLimitSettings.PerSec, was einen Neustart braucht.</translation>
    </message>
    <message>
        <source>If only this node is slow, see whether it is overloaded: a load far above the number of its processors.</source>
        <translation>Ist nur dieser Knoten langsam, prüfen Sie, ob er überlastet ist: eine Last weit über der Zahl seiner Prozessoren.</translation>
    </message>
    <message>
        <source>If it is self-signed, compare its fingerprint on the server&apos;s console, and only then set tls.pin.</source>
        <translation>Ist es selbst signiert, vergleichen Sie seinen Fingerabdruck auf der Konsole des Servers, und setzen Sie erst dann tls.pin.</translation>
    </message>
    <message>
        <source>Its log says why the database turned it away.</source>
        <translation>Sein Log sagt, warum die Datenbank ihn abgewiesen hat.</translation>
    </message>
    <message>
        <source>See whether PgBouncer runs.</source>
        <translation>Prüfen Sie, ob PgBouncer läuft.</translation>
    </message>
    <message>
        <source>If it is down, see why: a full disk stops its writes.</source>
        <translation>Ist es ausgefallen, prüfen Sie, warum: eine volle Platte hält seine Schreibvorgänge an.</translation>
    </message>
    <message>
        <source>Portus itself works without it. Its log names the address that it tried, and the answer.</source>
        <translation>Portus selbst arbeitet auch ohne. Sein Log nennt die Adresse, die es versucht hat, und die Antwort.</translation>
    </message>
    <message>
        <source>Its log names the data source or the user store, and why it was refused: the network, a password, or used up connections.</source>
        <translation>Sein Log nennt die Datenquelle oder den Benutzerspeicher und warum er abgelehnt wurde: das Netz, ein Passwort oder aufgebrauchte Verbindungen.</translation>
    </message>
    <message>
        <source>See which version is installed.</source>
        <translation>Prüfen Sie, welche Version installiert ist.</translation>
    </message>
    <message>
        <source>See which pack runs, here and on {peer}, and install the same one.</source>
        <translation>Prüfen Sie, welches Paket läuft, hier und auf {peer}, und installieren Sie dasselbe.</translation>
    </message>
    <message>
        <source>Load it into the running server: since 5.38 a changed file is not read by itself. Or restart the node.</source>
        <translation>Laden Sie sie in den laufenden Server: seit 5.38 wird eine geänderte Datei nicht von selbst gelesen. Oder starten Sie den Knoten neu.</translation>
    </message>
    <message>
        <source>If the files are equal, an environment variable of one node may say otherwise. This lists their names alone.</source>
        <translation>Sind die Dateien gleich, dann sagt vielleicht eine Umgebungsvariable eines Knotens etwas anderes. Dies listet nur ihre Namen.</translation>
    </message>
    <message>
        <source>Its log names the reason: a signature, no space, or the rights.</source>
        <translation>Sein Log nennt den Grund: eine Signatur, kein Platz oder die Rechte.</translation>
    </message>
    <message>
        <source>Restart {node}: it fetches its plugins when it starts, and cuts its users off.</source>
        <translation>Starten Sie {node} neu: beim Start holt er seine Plugins, und seine Benutzer werden getrennt.</translation>
    </message>
    <message>
        <source>Its log says why it does not run there.</source>
        <translation>Sein Log sagt, warum es dort nicht läuft.</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy now: what is uploaded there is lost to the others.</source>
        <translation>Nehmen Sie {node} jetzt aus dem Proxy: was dort hochgeladen wird, fehlt den anderen.</translation>
    </message>
    <message>
        <source>Compare the archives with those on {peer}, and copy what is missing.</source>
        <translation>Vergleichen Sie die Archive mit denen auf {peer}, und kopieren Sie, was fehlt.</translation>
    </message>
    <message>
        <source>Nothing is wrong: continue the upgrade. Until it is done, requests may behave differently from node to node.</source>
        <translation>Alles in Ordnung: setzen Sie das Upgrade fort. Bis es fertig ist, können sich Anfragen von Knoten zu Knoten verschieden verhalten.</translation>
    </message>
    <message>
        <source>Not even the sender hears its own posts, so they may not be saved: see whether a table is locked.</source>
        <translation>Nicht einmal der Absender hört seine eigenen Beiträge, also werden sie vielleicht nicht gespeichert: prüfen Sie, ob eine Tabelle gesperrt ist.</translation>
    </message>
    <message>
        <source>If not, see whether the canary&apos;s user may still write to its channel, and whether that is archived.</source>
        <translation>Wenn nicht, prüfen Sie, ob der Benutzer des Canary noch in seinen Kanal schreiben darf und ob der archiviert ist.</translation>
    </message>
    <message>
        <source>Take the node out of the proxy, then restart it: its users reconnect elsewhere.</source>
        <translation>Nehmen Sie den Knoten aus dem Proxy, und starten Sie ihn dann neu: seine Benutzer verbinden sich anderswo.</translation>
    </message>
    <message>
        <source>If all that is well, restart the nodes of the smaller side, one after the other: they join anew.</source>
        <translation>Ist das alles in Ordnung, starten Sie die Knoten der kleineren Seite nacheinander neu: sie treten neu bei.</translation>
    </message>
    <message>
        <source>Try the gossip port in both directions. The one that does not give 0 is the rule to mend.</source>
        <translation>Testen Sie den Gossip-Port in beiden Richtungen. Wo nicht 0 herauskommt, ist die Regel zu korrigieren.</translation>
    </message>
    <message>
        <source>The last errors of GitLab&apos;s web server name the reason.</source>
        <translation>Die letzten Fehler von GitLabs Webserver nennen den Grund.</translation>
    </message>
    <message>
        <source>If the process hangs, take the node out of the proxy, which goes on sending to it, and restart it. This cuts its users off.</source>
        <translation>Hängt der Prozess, nehmen Sie den Knoten aus dem Proxy, der ihm sonst weiter Anfragen schickt, und starten Sie ihn neu. Das trennt seine Benutzer.</translation>
    </message>
    <message>
        <source>Until that is mended, give the node its address in the cluster file: &quot;connectTo&quot;: &quot;ADDRESS:{port}&quot;.</source>
        <translation>Bis das behoben ist, geben Sie dem Knoten in der Clusterdatei seine Adresse: &quot;connectTo&quot;: &quot;ADRESSE:{port}&quot;.</translation>
    </message>
    <message>
        <source>Wait a minute: it tells its proxy to send nothing, because it is being stopped or restarted.</source>
        <translation>Warten Sie eine Minute: er bittet seinen Proxy, nichts zu schicken, weil er angehalten oder neu gestartet wird.</translation>
    </message>
    <message>
        <source>If it stays so, look for workers whose parent is 1: they are left over from an earlier run. Restarting Puma ends them, and interrupts requests.</source>
        <translation>Bleibt es so, suchen Sie Worker-Prozesse, deren Elternprozess 1 ist: sie sind von einem früheren Lauf übrig. Ein Neustart von Puma beendet sie und unterbricht Anfragen.</translation>
    </message>
    <message>
        <source>Once the work is over, take the page away: this opens GitLab to its users.</source>
        <translation>Nehmen Sie die Seite weg, wenn die Arbeit fertig ist: das öffnet GitLab für seine Benutzer.</translation>
    </message>
    <message>
        <source>See where the name leads.</source>
        <translation>Prüfen Sie, wohin der Name führt.</translation>
    </message>
    <message>
        <source>this computer</source>
        <translation>diesem Rechner</translation>
    </message>
    <message>
        <source>If it crashes, the last lines of its journal name the reason.</source>
        <translation>Stürzt er ab, dann nennen die letzten Zeilen seines Journals den Grund.</translation>
    </message>
    <message>
        <source>The last lines of its log name the reason.</source>
        <translation>Die letzten Zeilen seines Logs nennen den Grund.</translation>
    </message>
    <message>
        <source>See whether the connections are used up, and by whom: their sum is near max.</source>
        <translation>Prüfen Sie, ob die Verbindungen aufgebraucht sind und von wem: ihre Summe liegt nahe bei max.</translation>
    </message>
    <message>
        <source>See where the proxy sends requests, what is marked down, and which headers it passes on.</source>
        <translation>Prüfen Sie, wohin der Proxy Anfragen schickt, was als down markiert ist und welche Header er weitergibt.</translation>
    </message>
    <message>
        <source>Create a new token, preferably for a bot account: that one works even where personal ones are switched off.</source>
        <translation>Legen Sie ein neues Token an, am besten für ein Bot-Konto: das gilt auch dort, wo persönliche abgeschaltet sind.</translation>
    </message>
    <message>
        <source>The node&apos;s log says what it tried and how that failed.</source>
        <translation>Das Log des Knotens sagt, was er versucht hat und woran es scheiterte.</translation>
    </message>
    <message>
        <source>Switch the plugin off and on again. This affects all nodes, and interrupts what it does.</source>
        <translation>Schalten Sie das Plugin aus und wieder ein. Das betrifft alle Knoten und unterbricht, was es tut.</translation>
    </message>
    <message>
        <source>See which address GitLab thinks the requests come from.
Your address: go to the next step; the proxy&apos;s address: ask the node directly, or set real_ip in its NGINX.</source>
        <translation>Prüfen Sie, von welcher Adresse die Anfragen für GitLab kommen.
Ihre: weiter; die des Proxys: den Knoten direkt fragen oder real_ip in seinem NGINX setzen.</translation>
    </message>
    <message>
        <source>See whether the container publishes the port of the health checks, 9201.
No port 9201: publish it.</source>
        <translation>Prüfen Sie, ob der Container den Port der Zustandsprüfungen veröffentlicht, 9201.
Er fehlt: veröffentlichen.</translation>
    </message>
    <message>
        <source>See what answers.
X-Version-Id: it is Mattermost, and the answer was cut off; HTML or Location: a wrong port, or a proxy or login page in front of the node.</source>
        <translation>Prüfen Sie, wer antwortet.
X-Version-Id: es ist Mattermost, und die Antwort wurde abgeschnitten; HTML oder Location: ein falscher Port, oder vor dem Knoten steht ein Proxy oder eine Anmeldeseite.</translation>
    </message>
    <message>
        <source>See what answers.
Another program: correct the node&apos;s url; a huge page of metrics: set &quot;metrics&quot;: false in the cluster file.</source>
        <translation>Prüfen Sie, wer antwortet.
Etwas anderes: die url des Knotens korrigieren; eine riesige Seite mit Metriken: &quot;metrics&quot;: false in die Clusterdatei schreiben.</translation>
    </message>
    <message>
        <source>See who limits the rate.
Lines with ratelimit: the server sets the limit; no such lines: the proxy sets it, so look for limit_req.</source>
        <translation>Prüfen Sie, wer die Anfragen begrenzt.
Zeilen mit ratelimit: der Server; keine: der Proxy davor, siehe limit_req.</translation>
    </message>
    <message>
        <source>Ask the server on its own machine.
A quick answer: the network in between is slow; a slow answer: go to the next step.</source>
        <translation>Fragen Sie den Server auf seinem eigenen Rechner.
Dort schnell: das Netz dazwischen ist langsam; auch dort langsam: weiter.</translation>
    </message>
    <message>
        <source>See why the renewal does not work.
No timer: renew by hand. The trial changes nothing.</source>
        <translation>Prüfen Sie, warum die Erneuerung nicht klappt.
Kein Timer: von Hand erneuern. Der Probelauf ändert nichts.</translation>
    </message>
    <message>
        <source>See who issued the certificate.
A public authority, code 21: the server has to send its whole chain (fullchain.pem); your company&apos;s authority: set tls.caFile in the cluster file; self-signed, code 18: go to the next step.</source>
        <translation>Prüfen Sie, wer es ausgestellt hat.
Eine öffentliche Stelle, Code 21: der Server muss seine ganze Kette senden (fullchain.pem); die Ihrer Firma: tls.caFile in der Clusterdatei setzen; es selbst, Code 18: weiter.</translation>
    </message>
    <message>
        <source>See which names the certificate covers.
A name of this node: put that into url, and the address into connectTo; only other names: the node needs another certificate.</source>
        <translation>Prüfen Sie, welche Namen es trägt.
Einer davon ist der des Knotens: ihn in url eintragen und die Adresse in connectTo; keiner: der Knoten braucht ein anderes Zertifikat.</translation>
    </message>
    <message>
        <source>Compute the pin on the server&apos;s own console.
The new pin: the key was renewed, so change tls.pin; another pin: somebody may be intercepting the connection, so stop and tell your security team.</source>
        <translation>Berechnen Sie den Pin auf der Konsole des Servers selbst.
Er gleicht dem neuen: der Schlüssel wurde erneuert, also tls.pin ändern; er gleicht ihm nicht: vielleicht sitzt jemand dazwischen, also nicht weitermachen und die Sicherheitsabteilung verständigen.</translation>
    </message>
    <message>
        <source>The other nodes reach the database, so check this node&apos;s connections to it.
SYN-SENT: a firewall or the network blocks them; no output: the database refuses them or uses another port; many ESTAB: the network works, but the node&apos;s connections may all be busy.</source>
        <translation>Die anderen Knoten erreichen die Datenbank, also sehen Sie sich den Weg dieses Knotens an.
SYN-SENT: eine Firewall oder das Netz; keine Zeile: abgelehnt oder ein anderer Port; viele ESTAB: das Netz funktioniert, aber vielleicht sind alle Verbindungen des Knotens belegt.</translation>
    </message>
    <message>
        <source>No node reaches the database. See whether it accepts connections.
no response: its service is down, or a disk is full; rejecting: it is recovering, so wait; accepting: go to the next step.</source>
        <translation>Alle Knoten sind betroffen. Prüfen Sie, ob die Datenbank Verbindungen annimmt.
no response: ihr Dienst oder eine volle Platte; rejecting: sie stellt sich wieder her, warten; accepting: weiter.</translation>
    </message>
    <message>
        <source>See whether it can be written to.
t or on: the nodes talk to a standby, so point them to the primary.</source>
        <translation>Prüfen Sie, ob sie beschreibbar ist.
t oder on: die Knoten sprechen mit einem Standby, also auf den primären Server umstellen.</translation>
    </message>
    <message>
        <source>See where the files are stored, here and on {peer}.
A local disk here and nfs there: the mount is missing, so take the node out of the proxy at once, because uploads go astray; ro: the storage is read-only.</source>
        <translation>Prüfen Sie, wo die Dateien liegen, hier und auf {peer}.
Hier eine lokale Platte und dort nfs: es fehlt der Mount, also den Knoten sofort aus dem Proxy nehmen, weil Hochgeladenes verloren geht; ro: der Speicher.</translation>
    </message>
    <message>
        <source>See whether it is full.
No answer within five seconds: the NFS server hangs.</source>
        <translation>Prüfen Sie, ob der Speicher voll ist.
Keine Antwort binnen fünf Sekunden: der NFS-Server hängt.</translation>
    </message>
    <message>
        <source>No node reaches the file store, so check the storage itself.
124: the NFS server hangs; 0: it is full, or the permissions are wrong; S3: check its keys, its policy, and that no clock is over 15 minutes off.</source>
        <translation>Alle Knoten sind betroffen; prüfen Sie daher den Speicher selbst.
124: der NFS-Server hängt; 0: er ist voll, oder die Rechte stimmen nicht. Bei S3: seine Schlüssel, seine Richtlinie oder Uhren, die über 15 Minuten falsch gehen.</translation>
    </message>
    <message>
        <source>Check the state of its database cluster.
No Leader: it has no quorum, so check Consul; one Leader: check PgBouncer.</source>
        <translation>Prüfen Sie, wie es um den Datenbank-Cluster steht.
Kein Leader: ihm fehlt die Mehrheit, also Consul ansehen; ein Leader: PgBouncer auf dem Weg dorthin.</translation>
    </message>
    <message>
        <source>Ask Redis on its own machine.
PONG: the network or Sentinel is at fault; NOAUTH: Redis is running; refused: Redis is down.</source>
        <translation>Fragen Sie Redis auf seinem eigenen Rechner.
PONG: das Netz oder Sentinel; NOAUTH: es läuft; refused: es ist ausgefallen.</translation>
    </message>
    <message>
        <source>Let GitLab check each Gitaly.
refused or unavailable: start it on its machine; permission denied: compare the clocks first, then the tokens.</source>
        <translation>Lassen Sie GitLab jeden Gitaly prüfen.
refused oder unavailable: auf seinem Rechner starten; permission denied: erst die Uhren vergleichen, dann die Tokens.</translation>
    </message>
    <message>
        <source>See whether migrations are pending.
Lines with down: back the database up, then run db:migrate the same way, which changes the schema; a connection error: check the database&apos;s container.</source>
        <translation>Prüfen Sie, ob Migrationen anstehen.
Zeilen mit down: die Datenbank sichern, dann auf demselben Weg db:migrate ausführen, was das Schema ändert; ein Fehler der Verbindung: den Container der Datenbank ansehen.</translation>
    </message>
    <message>
        <source>Ask the registry from inside the container, because Portus needs a name that is valid there.
200 or 401: Portus does not trust its certificate; not resolved or refused: use the name of its service, such as registry:5000.</source>
        <translation>Fragen Sie die Registry aus dem Container heraus, denn Portus braucht einen Namen, der dort gilt.
200 oder 401: Portus vertraut ihrem Zertifikat nicht; nicht aufgelöst oder abgelehnt: den Namen ihres Dienstes nehmen, etwa registry:5000.</translation>
    </message>
    <message>
        <source>See whether the server listens there.
A listening socket: a firewall blocks the port; no output: that part did not start, and the log says why.</source>
        <translation>Prüfen Sie, ob der Server dort lauscht.
Er tut es: eine Firewall; er tut es nicht: dieser Teil ist nicht gestartet, und das Log sagt, warum.</translation>
    </message>
    <message>
        <source>The log says why it was not deployed.
Duplicate: two versions lie in carbonapps; a missing connector, class or data source: deploy that first.</source>
        <translation>Das Log sagt, warum sie nicht bereitgestellt wurde.
Duplicate: in carbonapps liegen zwei Versionen; ein fehlender Connector, eine Klasse oder Datenquelle: das zuerst bereitstellen.</translation>
    </message>
    <message>
        <source>Compare the archives with those on {peer}.
Other sizes: the copy failed.</source>
        <translation>Vergleichen Sie die Archive mit denen auf {peer}.
Andere Größen: beim Kopieren ging etwas schief.</translation>
    </message>
    <message>
        <source>See what it answers now.
The right answer: correct the expectation in the cluster file; a value over its limit: the problem is real; no output: the value was renamed, or the address is wrong.</source>
        <translation>Prüfen Sie, was jetzt geantwortet wird.
Das Erwartete ist da: die Erwartung in der Clusterdatei korrigieren; ein Wert über seiner Grenze: er stimmt; nichts: umbenannt, oder die Adresse ist falsch.</translation>
    </message>
    <message>
        <source>See whether something listens there.
No output: start the service; a listening socket: a firewall blocks the port.</source>
        <translation>Prüfen Sie, ob dort etwas lauscht.
Nichts: den Dienst starten; etwas: eine Firewall.</translation>
    </message>
    <message>
        <source>Check the route to the nodes.
An unusual interface, or unreachable: reconnect the network or the VPN.</source>
        <translation>Prüfen Sie, welche Route Pakete zu den Knoten nehmen.
Eine andere Schnittstelle als sonst oder unreachable: Netz oder VPN neu verbinden.</translation>
    </message>
    <message>
        <source>If the route is normal, try the public address.
0: only the nodes&apos; network is cut off; anything else: this computer has no network.</source>
        <translation>Ist der Weg wie immer, testen Sie die öffentliche Adresse.
0: nur das Netz der Knoten ist abgeschnitten; alles andere: dieser Rechner hat kein Netzwerk.</translation>
    </message>
    <message>
        <source>See whether the old program still runs.
(deleted) at the end: the new files are there, so restart {node}, which cuts its users off; anything else: upgrade {node}.</source>
        <translation>Prüfen Sie, ob noch das alte Programm läuft.
Es endet mit (deleted): die neuen Dateien sind da, also {node} neu starten, was seine Benutzer trennt; es endet nicht so: {node} aktualisieren.</translation>
    </message>
    <message>
        <source>See which version is installed.
The new one: restart GitLab on {node}, which interrupts it; the old one: upgrade {node}.</source>
        <translation>Prüfen Sie, welche Version installiert ist.
Die neue: GitLab auf {node} neu starten, was es unterbricht; die alte: {node} aktualisieren.</translation>
    </message>
    <message>
        <source>Compare the image with that on {peer}.
Different images: deploy the same one; the same image: a tag such as latest was pulled at different times.</source>
        <translation>Vergleichen Sie das Image mit dem auf {peer}.
Verschieden: dasselbe ausrollen; gleich: ein Tag wie latest wurde zu verschiedenen Zeiten geholt.</translation>
    </message>
    <message>
        <source>Compare the plugins in the file store with those on {peer}.
Different plugins: the nodes do not share one file store; the same plugins: go to the next step.</source>
        <translation>Vergleichen Sie die Plugins im Dateispeicher mit denen auf {peer}.
Verschieden: die Knoten teilen sich keinen Dateispeicher; gleich: weiter.</translation>
    </message>
    <message>
        <source>See whether the clock is synchronised.
NTP=no: switch it on with sudo timedatectl set-ntp true, which moves the clock; both yes: compare with {peer}.</source>
        <translation>Prüfen Sie, ob die Uhr synchronisiert wird.
NTP=no: mit sudo timedatectl set-ntp true einschalten, was die Uhr verstellt; beide yes: mit {peer} vergleichen.</translation>
    </message>
    <message>
        <source>If it is on and does not synchronise, see which servers it reaches.
No servers: UDP port 123 is blocked.</source>
        <translation>Ist NTP an, ohne dass die Uhr synchron läuft, prüfen Sie, welche Server sie erreicht.
Keinen: UDP-Port 123 ist gesperrt.</translation>
    </message>
    <message>
        <source>Try the port from {peer}.
0: only this computer is shut out, so allow it, or set &quot;gossip&quot;: false in the cluster file; anything else: the nodes are cut off from each other, which is urgent.</source>
        <translation>Testen Sie den Port von {peer} aus.
0: nur dieser Rechner ist ausgesperrt, also zulassen oder &quot;gossip&quot;: false in die Clusterdatei schreiben; alles andere: die Knoten sind voneinander abgeschnitten, und das ist dringend.</translation>
    </message>
    <message>
        <source>See whether the server listens there.
No output: clustering is off, or it uses another port.</source>
        <translation>Prüfen Sie, ob der Server dort lauscht.
Nichts: der Cluster-Betrieb ist aus, oder er benutzt einen anderen Port.</translation>
    </message>
    <message>
        <source>Read the key into a file, and copy that here: it is a secret, and lets its holder join the cluster.
Then add &quot;gossip&quot;:{&quot;key&quot;:{&quot;file&quot;:&quot;gossip.key&quot;}} to the cluster file. All other checks work without the key.</source>
        <translation>Lesen Sie den Schlüssel in eine Datei, und kopieren Sie sie hierher: er ist ein Secret, und wer ihn hat, kann dem Cluster beitreten.
Nennen Sie dann die Datei mit &quot;gossip&quot;:{&quot;key&quot;:{&quot;file&quot;:&quot;gossip.key&quot;}}. Ohne den Schlüssel laufen alle anderen Prüfungen weiter.</translation>
    </message>
    <message>
        <source>Read the key again and compare.
A different key: use that one; the same key: this node has another database, or was not restarted since the key changed.</source>
        <translation>Lesen Sie den Schlüssel noch einmal, und vergleichen Sie.
Ein anderer: den nehmen; derselbe: dieser Knoten hat eine andere Datenbank oder wurde seit dem Wechsel nicht neu gestartet.</translation>
    </message>
    <message>
        <source>If the port is open, see how fast the node answers itself.
Over two seconds: it is overloaded; a quick answer: its version may be too far from the others&apos;.</source>
        <translation>Ist der Port offen, prüfen Sie, wie schnell der Knoten sich selbst antwortet.
Über zwei Sekunden: er ist überlastet; schnell: seine Version ist vielleicht zu weit von den anderen entfernt.</translation>
    </message>
    <message>
        <source>Find out which server this is.
One of your nodes: add it to the cluster file; an old server: stop it, because it runs jobs on your database.</source>
        <translation>Prüfen Sie, was es ist.
Es antwortet und gehört Ihnen: in die Clusterdatei aufnehmen; es ist ein alter Server: anhalten, denn er führt Aufgaben auf Ihrer Datenbank aus.</translation>
    </message>
    <message>
        <source>Try the gossip port between the sides, from {peer} first, then the other way.
124: a firewall or the network blocks it; 0 both ways: go to the next step.</source>
        <translation>Testen Sie den Gossip-Port zwischen den Seiten, erst von {peer} aus, dann umgekehrt.
124: eine Firewall oder die Verbindung dazwischen; 0 in beiden Richtungen: weiter.</translation>
    </message>
    <message>
        <source>If both are open, watch the packets.
Only outgoing ones: UDP towards this node is dropped.</source>
        <translation>Sind beide offen, beobachten Sie die Pakete.
Nur ausgehende: UDP zu diesem Knoten wird verworfen.</translation>
    </message>
    <message>
        <source>The machine is up, but nothing listens on port {port}. See how the service ended.
inactive: somebody stopped it; failed or auto-restart: it crashed; activating: it is still starting.</source>
        <translation>Der Rechner läuft, aber auf Port {port} lauscht nichts. Prüfen Sie, wie der Dienst endete.
inactive: jemand hat ihn angehalten; failed oder auto-restart: er stürzt ab; activating: er startet noch.</translation>
    </message>
    <message>
        <source>See which services run.
Only nginx down: read its log, below; all down: GitLab was stopped, or did not start after a reboot.</source>
        <translation>Prüfen Sie, welche Dienste laufen.
nginx down: sein Log lesen, siehe unten; alle down: GitLab wurde angehalten oder ist nach einem Neustart nicht angelaufen.</translation>
    </message>
    <message>
        <source>See on which ports the server listens.
All shifted by the same number: set portOffset in the cluster file; no ports: it is still starting, or has stopped.</source>
        <translation>Prüfen Sie, auf welchen Ports der Server lauscht.
Alle um dieselbe Zahl verschoben: portOffset in der Clusterdatei setzen; keiner: er fährt noch hoch oder ist beendet.</translation>
    </message>
    <message>
        <source>Read how its last start went.
&quot;started in&quot; comes last: it runs; ERROR or FATAL: read that line.</source>
        <translation>Lesen Sie, wie sein letzter Start verlief.
Zuletzt kommt &quot;started in&quot;: er läuft; ERROR oder FATAL: diese Zeile lesen.</translation>
    </message>
    <message>
        <source>Its other port answers, so it runs. See whether the container publishes the port of the health checks, 9201.
No port 9201: publish it; port 9201: start the server with -DenableReadinessProbe=true.</source>
        <translation>Sein anderer Port antwortet, also läuft er. Prüfen Sie, ob der Container den Port der Zustandsprüfungen veröffentlicht, 9201.
Er fehlt: veröffentlichen; er ist da: den Server mit -DenableReadinessProbe=true starten.</translation>
    </message>
    <message>
        <source>If packets are lost, ask the machine from {peer}.
0: a firewall blocks port {port}; 124: the machine is off or cut off, so use its hypervisor or console.</source>
        <translation>Gehen Pakete verloren, fragen Sie den Rechner von {peer} aus.
0: eine Firewall sperrt Port {port}; 124: der Rechner ist aus oder abgeschnitten, also über Hypervisor oder Konsole.</translation>
    </message>
    <message>
        <source>No node answers, so check the network first.
0: the public address answers, and only the nodes&apos; network is cut off; anything else: this computer&apos;s network or VPN is down.</source>
        <translation>Kein Knoten antwortet mehr: sehen Sie sich zuerst den Weg dorthin an.
0: die öffentliche Adresse antwortet, und nur das Netz der Knoten ist abgeschnitten; alles andere: Netz oder VPN dieses Rechners.</translation>
    </message>
    <message>
        <source>Check the route to the node.
An unusual interface, or unreachable: reconnect the VPN; the usual route: a router has failed, or the machine is off.</source>
        <translation>Prüfen Sie, welche Route Pakete zu dem Knoten nehmen.
Eine andere Schnittstelle als sonst oder unreachable: das VPN neu verbinden; wie immer: ein Router auf dem Weg, oder der Rechner ist aus.</translation>
    </message>
    <message>
        <source>Look the name up here, then on {peer}.
Unknown only here: check the VPN&apos;s name service and the search domain; unknown on both: the DNS record is gone.</source>
        <translation>Schlagen Sie den Namen hier nach, dann auf {peer}.
Nur hier unbekannt: der Namensdienst des VPNs oder die Suchdomäne; auch dort unbekannt: der DNS-Eintrag ist weg.</translation>
    </message>
    <message>
        <source>See which scheme the port speaks.
A status for only one: use that scheme in the node&apos;s url; 000 for both: something cuts the connection.</source>
        <translation>Prüfen Sie, welches Schema der Port spricht.
Nur eines ergibt einen Code: das gehört in die url des Knotens; beide ergeben 000: etwas trennt die Verbindung.</translation>
    </message>
    <message>
        <source>See whether it is still starting.
activating: it migrates the database before it opens its port, so wait, because a restart would begin the migration again.</source>
        <translation>Prüfen Sie, ob er noch startet.
activating: er migriert die Datenbank, bevor er seinen Port öffnet; warten und nicht neu starten, weil die Migration von vorn begänne.</translation>
    </message>
    <message>
        <source>Its APIs are still being deployed, which may take ten minutes.
See which control plane it reads them from, and whether it reaches it. Without it, no API is loaded.</source>
        <translation>Seine APIs werden noch bereitgestellt, was zehn Minuten dauern kann.
Prüfen Sie, von welcher Control Plane er sie liest und ob er dorthin kommt. Ohne sie wird nie eine geladen.</translation>
    </message>
    <message>
        <source>Count the errors twice, a minute apart.
The number rises: read them.</source>
        <translation>Zählen Sie die Fehler zweimal, im Abstand einer Minute.
Die Zahl steigt: die Fehler lesen.</translation>
    </message>
    <message>
        <source>See for how long the machine&apos;s processes have run.
Under five minutes: wait; longer: read the journal.</source>
        <translation>Prüfen Sie, wie lange die Prozesse des Rechners schon laufen.
Unter fünf Minuten: warten; länger: das Journal lesen.</translation>
    </message>
    <message>
        <source>See whether the deploy page is up.
down: maintenance mode is on in the admin area.</source>
        <translation>Prüfen Sie, ob die Wartungsseite steht.
down: im Administrationsbereich ist der Wartungsmodus an.</translation>
    </message>
    <message>
        <source>See which service is in trouble.
Only seconds of uptime for puma or gitlab-workhorse: it keeps crashing; down: it was stopped; minutes of uptime: it is still starting.</source>
        <translation>Prüfen Sie, welcher Dienst gestört ist.
Nur Sekunden Laufzeit bei puma oder gitlab-workhorse: er stürzt immer wieder ab; down: er wurde angehalten; Minuten: er fährt noch hoch.</translation>
    </message>
    <message>
        <source>See whether the machine ran out of memory.
No line: read /var/log/gitlab/puma/puma_stderr.log.</source>
        <translation>Prüfen Sie, ob dem Rechner der Speicher ausging.
Keine Zeile: /var/log/gitlab/puma/puma_stderr.log lesen.</translation>
    </message>
    <message>
        <source>See whether its configuration is valid and whether it runs.
A failed test: fix the line that it names; inactive: start it; active: check the firewall, its address, and the name {publicHost}.</source>
        <translation>Prüfen Sie, ob seine Konfiguration gültig ist und ob er läuft.
Der Test schlägt fehl: die genannte Zeile korrigieren; inactive: starten; active: eine Firewall, seine Adresse oder der Name {publicHost}.</translation>
    </message>
    <message>
        <source>See why the proxy does not get through.
111: a node refuses; 110: a node hangs; 113: no route; 13: SELinux forbids it, see getsebool httpd_can_network_connect.</source>
        <translation>Prüfen Sie, warum der Proxy nicht durchkommt.
111: ein Knoten lehnt ab; 110: ein Knoten hängt; 113: keine Route; 13: SELinux verbietet es, siehe getsebool httpd_can_network_connect.</translation>
    </message>
    <message>
        <source>Ask a node from the proxy.
200: the proxy&apos;s addresses or ports are wrong; 000: a firewall blocks the connection.</source>
        <translation>Fragen Sie einen Knoten vom Proxy aus.
200: Adressen oder Ports des Proxys stimmen nicht; 000: eine Firewall dazwischen.</translation>
    </message>
    <message>
        <source>See whether the proxy knows {node}.
Missing or down: put it back, then sudo nginx -t &amp;&amp; sudo systemctl reload nginx; listed: go to the next step.</source>
        <translation>Prüfen Sie, ob der Proxy {node} kennt.
Er fehlt oder ist down: wieder aufnehmen, dann sudo nginx -t &amp;&amp; sudo systemctl reload nginx; er steht da: weiter.</translation>
    </message>
    <message>
        <source>Ask the node from the proxy.
000: a firewall blocks the connection; 200: the proxy binds each address to one node, which is no fault.</source>
        <translation>Fragen Sie den Knoten vom Proxy aus.
000: eine Firewall; 200: der Proxy bindet jede Adresse an einen Knoten, und das ist kein Fehler.</translation>
    </message>
    <message>
        <source>See which headers the proxy passes on.
No Upgrade $http_upgrade: add it to the location that ends in websocket, and reload. Another proxy in front may remove it, too.</source>
        <translation>Prüfen Sie, welche Header der Proxy weitergibt.
Kein Upgrade $http_upgrade: in der location ergänzen, die mit websocket endet, und neu laden. Auch ein Proxy davor kann ihn wegnehmen.</translation>
    </message>
    <message>
        <source>See how the service ended.
inactive: somebody stopped it; failed or auto-restart: it crashed; activating: it is still starting.</source>
        <translation>Prüfen Sie, wie der Dienst endete.
inactive: jemand hat ihn angehalten; failed oder auto-restart: er stürzt ab; activating: er startet noch.</translation>
    </message>
    <message>
        <source>If it is running, see what listens on port {port}.
Another process: stop that process; only 127.0.0.1: correct the listen address; no output: the server is still starting.</source>
        <translation>Läuft er, prüfen Sie, wer auf Port {port} lauscht.
Ein anderer Prozess: ihn beenden; nur 127.0.0.1: die Adresse korrigieren, auf der er lauscht; keine Ausgabe: er startet noch.</translation>
    </message>
    <message>
        <source>See what became of the container.
Exited (137): it was killed, often for memory; Restarting: it crashes; Up without a port: the port is not published.</source>
        <translation>Prüfen Sie, was aus dem Container wurde.
Exited (137): er wurde zwangsweise beendet, oft wegen Speicher; Restarting: er stürzt ab; Up ohne Port: der Port ist nicht veröffentlicht.</translation>
    </message>
    <message>
        <source>See how far a request gets: the first 0 after dns is the stage that fails.
tcp above 0: the port is open and the process hangs; tcp 0: packets are lost on the way.</source>
        <translation>Prüfen Sie, wie weit eine Anfrage kommt: die erste 0 nach dns ist die Stufe, die versagt.
tcp über 0: der Port ist offen, und der Prozess hängt; tcp 0: unterwegs gehen Pakete verloren.</translation>
    </message>
    <message>
        <source>Ask the server on its own machine.
A quick 200: the network or a firewall is at fault; the same trouble as from here: the server is at fault.</source>
        <translation>Fragen Sie den Server auf seinem eigenen Rechner.
Schnell 200: es liegt am Netz oder an einer Firewall; derselbe Fehler wie von hier aus: es liegt am Server.</translation>
    </message>
    <message>
        <source>Try the gossip port from {peer}.
0: it is open; 1: refused or no route; 124: a firewall drops it.</source>
        <translation>Testen Sie den Gossip-Port von {peer} aus.
0: er ist offen; 1: abgelehnt oder keine Route; 124: eine Firewall verwirft es.</translation>
    </message>
    <message>
        <source>See how each node announces itself; one that is alive was seen less than two minutes ago.
No fresh row: clustering is off, or it uses another database; an address that the others cannot reach: set OverrideHostname or AdvertiseAddress.</source>
        <translation>Prüfen Sie, wie sich jeder Knoten meldet; wer lebt, wurde vor weniger als zwei Minuten gesehen.
Keine frische Zeile: der Cluster-Betrieb ist aus, oder er benutzt eine andere Datenbank; eine Adresse, die die anderen nicht erreichen: OverrideHostname oder AdvertiseAddress setzen.</translation>
    </message>
    <message>
        <source>See whether one session blocks the others: many rows have its number in blocked_by.
No rows: no lock is involved.</source>
        <translation>Prüfen Sie, ob eine Sitzung die anderen sperrt: ihre Nummer steht in vielen Zeilen unter blocked_by.
Keine Zeilen: es ist keine Sperre.</translation>
    </message>
    <message>
        <source>This is no fault: containers and address translation give the nodes inner addresses.
To have them told apart, set ClusterSettings.OverrideHostname of each node to its name in the cluster file, and restart one after the other.</source>
        <translation>Das ist kein Fehler: Container und Adressübersetzung geben den Knoten interne Adressen.
Damit sie zu unterscheiden sind, setzen Sie ClusterSettings.OverrideHostname jedes Knotens auf seinen Namen in der Clusterdatei und starten Sie einen nach dem anderen neu.</translation>
    </message>
    <message>
        <source>its members cannot be told apart</source>
        <translation>seine Mitglieder sind nicht zu unterscheiden</translation>
    </message>
    <message>
        <source>differs, hidden</source>
        <translation>verschieden, verborgen</translation>
    </message>
    <message>
        <source>not set on {nodes}</source>
        <translation>nicht gesetzt auf {nodes}</translation>
    </message>
    <message>
        <source>empty on {nodes}</source>
        <translation>leer auf {nodes}</translation>
    </message>
    <message>
        <source>if this is the expected server, name the CA&apos;s certificate in tls.caFile, or pin the server&apos;s key: {pin}</source>
        <translation>wenn es der erwartete Server ist, nennen Sie das Zertifikat der CA in tls.caFile oder pinnen Sie den Schlüssel des Servers: {pin}</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is for {names}, not for {expected}</source>
        <translation>
            <numerusform>das Zertifikat von {nodes} gilt für {names}, nicht für {expected}</numerusform>
            <numerusform>die Zertifikate von {nodes} gelten für {names}, nicht für {expected}</numerusform>
        </translation>
    </message>
    <message>
        <source>Let the server send its whole chain, intermediate certificates included (fullchain.pem), and reload it.
The command shows what it sends now.</source>
        <translation>Lassen Sie den Server seine ganze Kette senden, samt den Zwischenzertifikaten (fullchain.pem), und laden Sie ihn neu.
Der Befehl zeigt, was er jetzt sendet.</translation>
    </message>
    <message>
        <source>Compare the clock of the server with this computer&apos;s.
One is wrong: set it by NTP; both are right: the certificate was installed too early.</source>
        <translation>Vergleichen Sie die Uhr des Servers mit der dieses Rechners.
Eine geht falsch: stellen Sie sie über NTP; beide gehen richtig: das Zertifikat wurde zu früh eingesetzt.</translation>
    </message>
    <message>
        <source>See which TLS versions and ciphers the server is set to, and allow TLS 1.2 and 1.3.</source>
        <translation>Prüfen Sie, welche TLS-Versionen und Verfahren eingestellt sind, und lassen Sie TLS 1.2 und 1.3 zu.</translation>
    </message>
    <message>
        <source>Use http:// in the url of the cluster file, or the port that offers TLS.</source>
        <translation>Schreiben Sie http:// in die url der Clusterdatei, oder nehmen Sie den Port, der TLS anbietet.</translation>
    </message>
    <message>
        <source>Have a new certificate issued, with a key of at least 2048 bits (RSA) and signed with SHA-256.</source>
        <translation>Lassen Sie ein neues Zertifikat ausstellen, mit einem Schlüssel von mindestens 2048 Bit (RSA) und mit SHA-256 signiert.</translation>
    </message>
    <message>
        <source>Name a client certificate that the server accepts, and that is still valid, in tls.clientCertificate of the cluster file.</source>
        <translation>Nennen Sie in tls.clientCertificate der Clusterdatei ein Client-Zertifikat, das der Server annimmt und das noch gilt.</translation>
    </message>
    <message>
        <source>The server&apos;s own certificate is still valid. Replace the CA certificate in the chain that the server sends, or in the CA file of this computer.
The command shows what it sends now.</source>
        <translation>Das eigene Zertifikat des Servers gilt noch. Ersetzen Sie das CA-Zertifikat in der Kette, die der Server sendet, oder in der CA-Datei dieses Rechners.
Der Befehl zeigt, was er jetzt sendet.</translation>
    </message>
    <message>
        <source>this computer cannot ask {nodes}: {reason}</source>
        <translation>dieser Rechner kann {nodes} nicht abfragen: {reason}</translation>
    </message>
    <message>
        <source>{secret} is missing</source>
        <translation>{secret} fehlt</translation>
    </message>
    <message>
        <source>{secret} is empty</source>
        <translation>{secret} ist leer</translation>
    </message>
    <message>
        <source>{secret} is not used, because other users can read it</source>
        <translation>{secret} wird nicht verwendet, weil andere Benutzer es lesen können</translation>
    </message>
    <message>
        <source>{secret} is in a locked keychain</source>
        <translation>{secret} liegt in einem gesperrten Schlüsselbund</translation>
    </message>
    <message>
        <source>{secret} holds no gossip key</source>
        <translation>{secret} enthält keinen Gossip-Schlüssel</translation>
    </message>
    <message>
        <source>{secret} has not been read yet</source>
        <translation>{secret} wurde noch nicht gelesen</translation>
    </message>
    <message>
        <source>{secret} cannot be read</source>
        <translation>{secret} kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>nobody has agreed yet to send {secret} to {nodes}</source>
        <translation>noch niemand hat zugestimmt, dass {nodes} Folgendes erhält: {secret}</translation>
    </message>
    <message>
        <source>See whether the file is there and who may read it.
No such file: correct its path in the cluster file (tls.caFile or tls.clientCertificate); no permission: give your user the right to read it.</source>
        <translation>Prüfen Sie, ob es die Datei gibt und wer sie lesen darf.
Es gibt sie nicht: korrigieren Sie ihren Pfad in der Clusterdatei (tls.caFile oder tls.clientCertificate); keine Berechtigung: geben Sie Ihrem Benutzer das Leserecht.</translation>
    </message>
    <message>
        <source>See what it holds.
No CERTIFICATE: it is another file; no PRIVATE KEY: name the key in tls.clientKey; ENCRYPTED: a key with a passphrase cannot be used.</source>
        <translation>Prüfen Sie, was sie enthält.
Kein CERTIFICATE: es ist eine andere Datei; kein PRIVATE KEY: nennen Sie den Schlüssel in tls.clientKey; ENCRYPTED: ein Schlüssel mit Passphrase ist nicht verwendbar.</translation>
    </message>
    <message>
        <source>Correct how the cluster file leads to the nodes: url, connectTo, httpProxy, jumpHost or tls. The reason stands in the finding.</source>
        <translation>Korrigieren Sie, wie die Clusterdatei zu den Knoten führt: url, connectTo, httpProxy, jumpHost oder tls. Der Grund steht im Befund.</translation>
    </message>
    <message>
        <source>See whether the file is there and who may read it.
No such file: correct its path in the cluster file; others may read it: take that right away with chmod 600; size 0: write the secret into it.</source>
        <translation>Prüfen Sie, ob es die Datei gibt und wer sie lesen darf.
Es gibt sie nicht: korrigieren Sie ihren Pfad in der Clusterdatei; andere dürfen sie lesen: nehmen Sie ihnen das Recht mit chmod 600; Größe 0: schreiben Sie das Secret hinein.</translation>
    </message>
    <message>
        <source>Look at what would be sent where, and agree if that is right: in the window, or with rollcall trust and the cluster file.</source>
        <translation>Sehen Sie sich an, was wohin gesendet würde, und stimmen Sie zu, wenn es richtig ist: im Fenster oder mit rollcall trust und der Clusterdatei.</translation>
    </message>
    <message>
        <source>cannot be asked from here</source>
        <translation>von hier nicht abfragbar</translation>
    </message>
    <message>
        <source>a secret cannot be read</source>
        <translation>ein Secret ist nicht lesbar</translation>
    </message>
    <message>
        <source>waits for your agreement</source>
        <translation>wartet auf Ihre Zustimmung</translation>
    </message>
    <message>
        <source>whether messages arrive</source>
        <translation>ob Nachrichten ankommen</translation>
    </message>
    <message>
        <source>what the gossip layer holds</source>
        <translation>was die Gossip-Schicht weiß</translation>
    </message>
    <message>
        <source>the version</source>
        <translation>die Version</translation>
    </message>
    <message>
        <source>the probe {probe}</source>
        <translation>die Prüfung {probe}</translation>
    </message>
    <message>
        <source>TLS 1.0 or 1.1</source>
        <translation>TLS 1.0 oder 1.1</translation>
    </message>
    <message>
        <source>the file {name}</source>
        <translation>die Datei {name}</translation>
    </message>
    <message>
        <source>the variable {name}</source>
        <translation>die Variable {name}</translation>
    </message>
    <message>
        <source>the keychain entry {name}</source>
        <translation>der Schlüsselbund-Eintrag {name}</translation>
    </message>
    <message>
        <source>the request {name}</source>
        <translation>die Anfrage {name}</translation>
    </message>
    <message>
        <source>test messages for the channel {name}</source>
        <translation>Testnachrichten für den Kanal {name}</translation>
    </message>
    <message>
        <source>a secret</source>
        <translation>ein Secret</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers</source>
        <translation>
            <numerusform>{nodes} antwortet</numerusform>
            <numerusform>{nodes} antworten</numerusform>
        </translation>
    </message>
    <message>
        <source>connecting to {value}</source>
        <translation>verbunden wird mit {value}</translation>
    </message>
    <message>
        <source>connecting to its own address</source>
        <translation>verbunden wird mit der eigenen Adresse</translation>
    </message>
    <message>
        <source>through the jump host {value}</source>
        <translation>über den Jump-Host {value}</translation>
    </message>
    <message>
        <source>through no jump host</source>
        <translation>ohne Jump-Host</translation>
    </message>
    <message>
        <source>through the proxy {value}</source>
        <translation>über den Proxy {value}</translation>
    </message>
    <message>
        <source>through no proxy</source>
        <translation>ohne Proxy</translation>
    </message>
    <message>
        <source>with the pinned key {value}</source>
        <translation>mit dem gepinnten Schlüssel {value}</translation>
    </message>
    <message>
        <source>with no pinned key</source>
        <translation>ohne gepinnten Schlüssel</translation>
    </message>
    <message>
        <source>with the CA file {value}</source>
        <translation>mit der CA-Datei {value}</translation>
    </message>
    <message>
        <source>with no CA file</source>
        <translation>ohne CA-Datei</translation>
    </message>
    <message>
        <source>through this computer&apos;s own proxy settings</source>
        <translation>über die Proxy-Einstellungen dieses Computers</translation>
    </message>
    <message>
        <source>{now} (before: {before})</source>
        <translation>{now} (bisher: {before})</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message numerus="yes">
        <source>and {count} more server like these</source>
        <translation>
            <numerusform>und {count} weiterer Server dieser Art</numerusform>
            <numerusform>und {count} weitere Server dieser Art</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and {count} more server unlike these</source>
        <translation>
            <numerusform>und {count} weiterer, anderer Server</numerusform>
            <numerusform>und {count} weitere, andere Server</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is self-signed</source>
        <translation>
            <numerusform>das Zertifikat von {nodes} ist selbst signiert</numerusform>
            <numerusform>die Zertifikate von {nodes} sind selbst signiert</numerusform>
        </translation>
    </message>
    <message>
        <source>self-signed certificate</source>
        <translation>selbst signiertes Zertifikat</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} comes from a CA that this computer does not know: {about}</source>
        <translation>
            <numerusform>das Zertifikat von {nodes} stammt von einer CA, die dieser Rechner nicht kennt: {about}</numerusform>
            <numerusform>die Zertifikate von {nodes} stammen von einer CA, die dieser Rechner nicht kennt: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>unknown CA</source>
        <translation>unbekannte CA</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} sends an incomplete certificate chain: the intermediate certificate {about} is missing</source>
        <translation>
            <numerusform>{nodes} sendet eine unvollständige Zertifikatskette: das Zwischenzertifikat {about} fehlt</numerusform>
            <numerusform>{nodes} senden eine unvollständige Zertifikatskette: das Zwischenzertifikat {about} fehlt</numerusform>
        </translation>
    </message>
    <message>
        <source>incomplete certificate chain</source>
        <translation>unvollständige Zertifikatskette</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} expired on {date}</source>
        <translation>
            <numerusform>das Zertifikat von {nodes} ist am {date} abgelaufen</numerusform>
            <numerusform>die Zertifikate von {nodes} sind am {date} abgelaufen</numerusform>
        </translation>
    </message>
    <message>
        <source>certificate expired</source>
        <translation>Zertifikat abgelaufen</translation>
    </message>
    <message>
        <source>the CA certificate {about} behind {nodes} expired on {date}</source>
        <translation>das CA-Zertifikat {about} hinter {nodes} ist am {date} abgelaufen</translation>
    </message>
    <message>
        <source>CA certificate expired</source>
        <translation>CA-Zertifikat abgelaufen</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is not valid before {date} (is a clock wrong, here or there?)</source>
        <translation>
            <numerusform>das Zertifikat von {nodes} gilt erst ab {date} (geht hier oder dort eine Uhr falsch?)</numerusform>
            <numerusform>die Zertifikate von {nodes} gelten erst ab {date} (geht hier oder dort eine Uhr falsch?)</numerusform>
        </translation>
    </message>
    <message>
        <source>certificate not valid yet</source>
        <translation>Zertifikat noch nicht gültig</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} uses a certificate with a key that is too short: {about}</source>
        <translation>
            <numerusform>{nodes} verwendet ein Zertifikat mit einem zu kurzen Schlüssel: {about}</numerusform>
            <numerusform>{nodes} verwenden ein Zertifikat mit einem zu kurzen Schlüssel: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>weak certificate</source>
        <translation>schwaches Zertifikat</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} uses a certificate with an outdated signature, MD5 or SHA-1: {about}</source>
        <translation>
            <numerusform>{nodes} verwendet ein Zertifikat mit veralteter Signatur, MD5 oder SHA-1: {about}</numerusform>
            <numerusform>{nodes} verwenden ein Zertifikat mit veralteter Signatur, MD5 oder SHA-1: {about}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is not trusted: {about}</source>
        <translation>
            <numerusform>dem Zertifikat von {nodes} wird nicht vertraut: {about}</numerusform>
            <numerusform>den Zertifikaten von {nodes} wird nicht vertraut: {about}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} offers only {about}; at least TLS 1.2 is required</source>
        <translation>
            <numerusform>{nodes} bietet nur {about} an; mindestens TLS 1.2 ist nötig</numerusform>
            <numerusform>{nodes} bieten nur {about} an; mindestens TLS 1.2 ist nötig</numerusform>
        </translation>
    </message>
    <message>
        <source>outdated TLS version</source>
        <translation>veraltete TLS-Version</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers without TLS at an https address, so there is no certificate</source>
        <translation>
            <numerusform>{nodes} antwortet unter einer https-Adresse ohne TLS, also gibt es kein Zertifikat</numerusform>
            <numerusform>{nodes} antworten unter einer https-Adresse ohne TLS, also gibt es kein Zertifikat</numerusform>
        </translation>
    </message>
    <message>
        <source>no TLS</source>
        <translation>kein TLS</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} offers no TLS cipher that this computer accepts</source>
        <translation>
            <numerusform>{nodes} bietet kein TLS-Verfahren an, das dieser Rechner annimmt</numerusform>
            <numerusform>{nodes} bieten kein TLS-Verfahren an, das dieser Rechner annimmt</numerusform>
        </translation>
    </message>
    <message>
        <source>no common TLS cipher</source>
        <translation>kein gemeinsames TLS-Verfahren</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} requires a client certificate</source>
        <translation>
            <numerusform>{nodes} verlangt ein Client-Zertifikat</numerusform>
            <numerusform>{nodes} verlangen ein Client-Zertifikat</numerusform>
        </translation>
    </message>
    <message>
        <source>client certificate required</source>
        <translation>Client-Zertifikat verlangt</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses the client certificate: {about}</source>
        <translation>
            <numerusform>{nodes} lehnt das Client-Zertifikat ab: {about}</numerusform>
            <numerusform>{nodes} lehnen das Client-Zertifikat ab: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>client certificate refused</source>
        <translation>Client-Zertifikat abgelehnt</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses the client certificate, which expired on {date}</source>
        <translation>
            <numerusform>{nodes} lehnt das Client-Zertifikat ab, das am {date} abgelaufen ist</numerusform>
            <numerusform>{nodes} lehnen das Client-Zertifikat ab, das am {date} abgelaufen ist</numerusform>
        </translation>
    </message>
    <message>
        <source>client certificate expired</source>
        <translation>Client-Zertifikat abgelaufen</translation>
    </message>
    <message numerus="yes">
        <source>the TLS handshake with {nodes} failed: {about}</source>
        <translation>
            <numerusform>der TLS-Handshake mit {nodes} ist fehlgeschlagen: {about}</numerusform>
            <numerusform>die TLS-Handshakes mit {nodes} sind fehlgeschlagen: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>TLS handshake failed</source>
        <translation>TLS-Handshake fehlgeschlagen</translation>
    </message>
    <message>
        <source>the CA file {about} does not exist</source>
        <translation>die CA-Datei {about} gibt es nicht</translation>
    </message>
    <message>
        <source>the CA file {about} cannot be read</source>
        <translation>die CA-Datei {about} ist nicht lesbar</translation>
    </message>
    <message>
        <source>the CA file {about} holds no PEM certificate</source>
        <translation>die CA-Datei {about} enthält kein PEM-Zertifikat</translation>
    </message>
    <message>
        <source>the client certificate {about} does not exist</source>
        <translation>das Client-Zertifikat {about} gibt es nicht</translation>
    </message>
    <message>
        <source>the client certificate {about} cannot be read</source>
        <translation>das Client-Zertifikat {about} ist nicht lesbar</translation>
    </message>
    <message>
        <source>the client certificate {about} holds no PEM certificate</source>
        <translation>das Client-Zertifikat {about} enthält kein PEM-Zertifikat</translation>
    </message>
    <message>
        <source>the client certificate {about} has no private key</source>
        <translation>zum Client-Zertifikat {about} fehlt der private Schlüssel</translation>
    </message>
    <message>
        <source>the private key of the client certificate {about} is not readable as PEM</source>
        <translation>der private Schlüssel des Client-Zertifikats {about} ist nicht als PEM lesbar</translation>
    </message>
    <message>
        <source>the private key of the client certificate {about} is encrypted</source>
        <translation>der private Schlüssel des Client-Zertifikats {about} ist verschlüsselt</translation>
    </message>
    <message>
        <source>the private key does not belong to the client certificate {about}</source>
        <translation>der private Schlüssel gehört nicht zum Client-Zertifikat {about}</translation>
    </message>
    <message>
        <source>OpenSSL refuses the client certificate: {about}</source>
        <translation>OpenSSL lehnt das Client-Zertifikat ab: {about}</translation>
    </message>
    <message>
        <source>the upgrade from {from} to {to} is in progress, and the nodes run both</source>
        <translation>das Upgrade von {from} auf {to} läuft, und die Knoten laufen mit beiden Versionen</translation>
    </message>
    <message>
        <source>See how the service ended the last time.
oom-kill: it needs more memory; exit-code: it crashes on start; success: a person or a script restarts it.</source>
        <translation>Prüfen Sie, wie der Dienst zuletzt endete.
oom-kill: er braucht mehr Speicher; exit-code: er stürzt beim Start ab; success: eine Person oder ein Skript startet ihn neu.</translation>
    </message>
    <message>
        <source>See how the container ended the last time.
true: it needs more memory; false and a number other than 0: it crashes.</source>
        <translation>Prüfen Sie, wie der Container zuletzt endete.
true: er braucht mehr Speicher; false und eine andere Zahl als 0: er stürzt ab.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} restarted {restarts} times in ten minutes</source>
        <translation>
            <numerusform>{nodes} ist in zehn Minuten {restarts}-mal neu gestartet</numerusform>
            <numerusform>{nodes} sind immer wieder neu gestartet</numerusform>
        </translation>
    </message>
    <message>
        <source>restarts again and again</source>
        <translation>startet immer wieder neu</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>keine Antwort</translation>
    </message>
    <message>
        <source>{nodes} ({value})</source>
        <translation>{nodes} ({value})</translation>
    </message>
    <message>
        <source>no node answers</source>
        <translation>kein Knoten antwortet</translation>
    </message>
    <message>
        <source>clustering is enabled on every node</source>
        <translation>der Cluster-Betrieb ist auf jedem Knoten eingeschaltet</translation>
    </message>
    <message>
        <source>it is unknown whether clustering is enabled on {nodes}</source>
        <translation>es ist unbekannt, ob der Cluster-Betrieb auf {nodes} eingeschaltet ist</translation>
    </message>
    <message>
        <source>clustering is disabled on {nodes} (ClusterSettings.Enable)</source>
        <translation>der Cluster-Betrieb ist auf {nodes} ausgeschaltet (ClusterSettings.Enable)</translation>
    </message>
    <message>
        <source>all nodes have the same cluster name: {name}</source>
        <translation>alle Knoten haben denselben Clusternamen: {name}</translation>
    </message>
    <message>
        <source>the cluster name of {nodes} is unknown</source>
        <translation>der Clustername von {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>the nodes need the same cluster name, and it must not be empty: {nodes}</source>
        <translation>die Knoten brauchen denselben Clusternamen, und er darf nicht leer sein: {nodes}</translation>
    </message>
    <message>
        <source>several nodes use the same name in the cluster: {names}; set ClusterSettings.OverrideHostname</source>
        <translation>mehrere Knoten benutzen im Cluster denselben Namen: {names}; setzen Sie ClusterSettings.OverrideHostname</translation>
    </message>
    <message>
        <source>no member list could be read, so the nodes&apos; names in the cluster are unknown</source>
        <translation>keine Mitgliederliste war lesbar, daher sind die Namen der Knoten im Cluster unbekannt</translation>
    </message>
    <message>
        <source>every node has a unique name in the cluster</source>
        <translation>jeder Knoten hat im Cluster einen eindeutigen Namen</translation>
    </message>
    <message>
        <source>no node lists any other, so they do not form a cluster</source>
        <translation>kein Knoten nennt einen anderen, also bilden sie keinen Cluster</translation>
    </message>
    <message>
        <source>every node sees every other</source>
        <translation>jeder Knoten sieht alle anderen</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can see every other node</source>
        <translation>es ist unbekannt, ob von {nodes} aus alle anderen Knoten zu sehen sind</translation>
    </message>
    <message>
        <source>the gossip port is open on every node</source>
        <translation>der Gossip-Port ist auf jedem Knoten offen</translation>
    </message>
    <message>
        <source>the gossip port of {nodes} did not answer this computer; it may still be open between the nodes</source>
        <translation>der Gossip-Port von {nodes} hat diesem Rechner nicht geantwortet; zwischen den Knoten kann er trotzdem offen sein</translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} is closed; it is needed for TCP and UDP</source>
        <translation>
            <numerusform>der Gossip-Port von {nodes} ist geschlossen; er wird für TCP und UDP gebraucht</numerusform>
            <numerusform>die Gossip-Ports von {nodes} sind geschlossen; sie werden für TCP und UDP gebraucht</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip layer reports every node as alive</source>
        <translation>laut Gossip sind alle Knoten am Leben</translation>
    </message>
    <message>
        <source>the gossip member list of {nodes} is unknown</source>
        <translation>die Gossip-Mitgliederliste von {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>gossip is encrypted on every node</source>
        <translation>der Gossip ist auf jedem Knoten verschlüsselt</translation>
    </message>
    <message>
        <source>gossip is not encrypted on any node</source>
        <translation>der Gossip ist auf keinem Knoten verschlüsselt</translation>
    </message>
    <message>
        <source>it is unknown whether gossip is encrypted on {nodes}</source>
        <translation>es ist unbekannt, ob der Gossip auf {nodes} verschlüsselt ist</translation>
    </message>
    <message>
        <source>gossip is encrypted on some nodes only, so they cannot talk to each other: {nodes}</source>
        <translation>der Gossip ist nur auf einigen Knoten verschlüsselt, daher können sie nicht miteinander sprechen: {nodes}</translation>
    </message>
    <message>
        <source>configuration files are read-only for the System Console</source>
        <translation>die Konfigurationsdateien sind für die System Console schreibgeschützt</translation>
    </message>
    <message>
        <source>ClusterSettings.ReadOnlyConfig of {nodes} is unknown</source>
        <translation>der Wert von ClusterSettings.ReadOnlyConfig auf {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>ClusterSettings.ReadOnlyConfig is off on {nodes}: unless the configuration is stored in the database, a change in the System Console reaches only one node&apos;s file</source>
        <translation>ClusterSettings.ReadOnlyConfig ist auf {nodes} ausgeschaltet: liegt die Konfiguration nicht in der Datenbank, dann erreicht eine Änderung in der System Console nur die Datei eines einzigen Knotens</translation>
    </message>
    <message>
        <source>the licence covers clustering</source>
        <translation>die Lizenz erlaubt einen Cluster</translation>
    </message>
    <message>
        <source>it is unknown whether the licence on {nodes} covers clustering</source>
        <translation>es ist unbekannt, ob die Lizenz auf {nodes} einen Cluster erlaubt</translation>
    </message>
    <message numerus="yes">
        <source>the nodes form a cluster, but {nodes} reports no licence for it</source>
        <translation>
            <numerusform>die Knoten bilden einen Cluster, aber {nodes} meldet keine Lizenz dafür</numerusform>
            <numerusform>die Knoten bilden einen Cluster, aber {nodes} melden keine Lizenz dafür</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has no licence for clustering</source>
        <translation>
            <numerusform>{nodes} hat keine Lizenz für einen Cluster</numerusform>
            <numerusform>{nodes} haben keine Lizenz für einen Cluster</numerusform>
        </translation>
    </message>
    <message>
        <source>{source}, {type}</source>
        <translation>{source}, {type}</translation>
    </message>
    <message>
        <source>all nodes share their file storage: {nodes}</source>
        <translation>alle Knoten benutzen denselben Dateispeicher: {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} shares its file storage with the others</source>
        <translation>
            <numerusform>es ist unbekannt, ob {nodes} denselben Dateispeicher benutzt wie die anderen</numerusform>
            <numerusform>es ist unbekannt, ob {nodes} einen gemeinsamen Dateispeicher benutzen</numerusform>
        </translation>
    </message>
    <message>
        <source>the nodes mount their file storage from different sources: {nodes}</source>
        <translation>die Knoten binden ihren Dateispeicher aus verschiedenen Quellen ein: {nodes}</translation>
    </message>
    <message>
        <source>files are stored on local disks, so uploads to one node are missing on the others: {nodes}</source>
        <translation>Dateien liegen auf lokalen Platten, daher fehlt den anderen Knoten, was auf einem hochgeladen wird: {nodes}</translation>
    </message>
    <message>
        <source>the database is PostgreSQL</source>
        <translation>die Datenbank ist PostgreSQL</translation>
    </message>
    <message>
        <source>the database driver of {nodes} is unknown</source>
        <translation>der Datenbanktreiber von {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>Mattermost 11 and later require PostgreSQL: {nodes}</source>
        <translation>Mattermost verlangt ab Version 11 PostgreSQL: {nodes}</translation>
    </message>
    <message>
        <source>the database has read replicas</source>
        <translation>die Datenbank hat Lesereplikate</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} has read replicas of the database</source>
        <translation>es ist unbekannt, ob auf {nodes} Lesereplikate der Datenbank eingerichtet sind</translation>
    </message>
    <message>
        <source>no read replicas are configured on {nodes}; a failover that the database handles by itself is not visible here</source>
        <translation>auf {nodes} sind keine Lesereplikate eingerichtet; ob die Datenbank selbst für Ausfälle vorsorgt, ist hier nicht zu sehen</translation>
    </message>
    <message>
        <source>the job scheduler is enabled on every node</source>
        <translation>der Job-Scheduler ist auf jedem Knoten eingeschaltet</translation>
    </message>
    <message>
        <source>it is unknown whether the job scheduler is enabled on {nodes}</source>
        <translation>es ist unbekannt, ob der Job-Scheduler auf {nodes} eingeschaltet ist</translation>
    </message>
    <message>
        <source>JobSettings.RunScheduler is off on {nodes}: no recurring jobs run while such a node is the leader</source>
        <translation>JobSettings.RunScheduler ist auf {nodes} ausgeschaltet: solange ein solcher Knoten Leader ist, laufen keine wiederkehrenden Aufgaben</translation>
    </message>
    <message>
        <source>jobs are enabled on every node</source>
        <translation>jeder Knoten führt Aufgaben aus</translation>
    </message>
    <message>
        <source>it is unknown whether jobs are enabled on {nodes}</source>
        <translation>es ist unbekannt, ob auf {nodes} Aufgaben ausgeführt werden</translation>
    </message>
    <message>
        <source>jobs are disabled on {nodes} (JobSettings.RunJobs), so none run while the other nodes are down</source>
        <translation>auf {nodes} werden keine Aufgaben ausgeführt (JobSettings.RunJobs), daher laufen keine, solange die anderen Knoten ausgefallen sind</translation>
    </message>
    <message>
        <source>jobs are disabled on {nodes} (JobSettings.RunJobs)</source>
        <translation>auf {nodes} werden keine Aufgaben ausgeführt (JobSettings.RunJobs)</translation>
    </message>
    <message>
        <source>every node provides metrics</source>
        <translation>jeder Knoten liefert Metriken</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} provides metrics</source>
        <translation>
            <numerusform>es ist unbekannt, ob {nodes} Metriken liefert</numerusform>
            <numerusform>es ist unbekannt, ob {nodes} Metriken liefern</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} provides no metrics, so leaks and overload are noticed late</source>
        <translation>
            <numerusform>{nodes} liefert keine Metriken, daher fallen Lecks und Überlastung erst spät auf</numerusform>
            <numerusform>{nodes} liefern keine Metriken, daher fallen Lecks und Überlastung erst spät auf</numerusform>
        </translation>
    </message>
    <message>
        <source>the service is running on every node and starts at boot</source>
        <translation>der Dienst läuft auf jedem Knoten und startet mit dem Rechner</translation>
    </message>
    <message>
        <source>the state of the service on {nodes} is unknown</source>
        <translation>der Zustand des Dienstes auf {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>the service does not start at boot: {nodes}</source>
        <translation>der Dienst startet nicht mit dem Rechner: {nodes}</translation>
    </message>
    <message>
        <source>the service is not running: {nodes}</source>
        <translation>der Dienst läuft nicht: {nodes}</translation>
    </message>
    <message>
        <source>{open} of {limit}</source>
        <translation>{open} von {limit}</translation>
    </message>
    <message>
        <source>the limit on open files is high enough on every node</source>
        <translation>das Limit für offene Dateien ist auf jedem Knoten hoch genug</translation>
    </message>
    <message>
        <source>the limit on open files on {nodes} is unknown</source>
        <translation>das Limit für offene Dateien auf {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>the limit on open files is below 65536 on {nodes}; systemd uses the last LimitNOFILE line of the unit</source>
        <translation>das Limit für offene Dateien liegt auf {nodes} unter 65536; systemd nimmt die letzte Zeile LimitNOFILE der Unit</translation>
    </message>
    <message>
        <source>the server has nearly reached its limit on open files on {nodes}</source>
        <translation>der Server hat auf {nodes} sein Limit für offene Dateien fast erreicht</translation>
    </message>
    <message>
        <source>the process limit is high enough on every node</source>
        <translation>das Limit für Prozesse ist auf jedem Knoten hoch genug</translation>
    </message>
    <message>
        <source>the process limit on {nodes} is unknown</source>
        <translation>das Limit für Prozesse auf {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>the process limit is below 8192 on {nodes} (LimitNPROC)</source>
        <translation>das Limit für Prozesse liegt auf {nodes} unter 8192 (LimitNPROC)</translation>
    </message>
    <message>
        <source>{name} is {value} instead of {wanted}</source>
        <translation>{name} ist {value} statt {wanted}</translation>
    </message>
    <message>
        <source>the kernel settings match the recommendations on every node</source>
        <translation>die Kernel-Einstellungen entsprechen auf jedem Knoten den Empfehlungen</translation>
    </message>
    <message>
        <source>the kernel settings of {nodes} are unknown</source>
        <translation>die Kernel-Einstellungen von {nodes} sind unbekannt</translation>
    </message>
    <message>
        <source>kernel settings differ from the recommendations on {nodes}: {settings}</source>
        <translation>auf {nodes} weichen Kernel-Einstellungen von den Empfehlungen ab: {settings}</translation>
    </message>
    <message>
        <source>the server&apos;s ports are reserved on every node</source>
        <translation>die Ports des Servers sind auf jedem Knoten reserviert</translation>
    </message>
    <message>
        <source>it is unknown whether the server&apos;s ports are reserved on {nodes}</source>
        <translation>es ist unbekannt, ob die Ports des Servers auf {nodes} reserviert sind</translation>
    </message>
    <message>
        <source>an outgoing connection can take the server&apos;s port while it is stopped, and then it cannot start; add the ports to net.ipv4.ip_local_reserved_ports on {nodes}</source>
        <translation>während der Server steht, kann eine ausgehende Verbindung seinen Port belegen, und dann kann er nicht starten; nehmen Sie die Ports auf {nodes} in net.ipv4.ip_local_reserved_ports auf</translation>
    </message>
    <message>
        <source>the clock is synchronised on every node</source>
        <translation>die Uhr ist auf jedem Knoten synchronisiert</translation>
    </message>
    <message>
        <source>it is unknown whether the clock is synchronised on {nodes}</source>
        <translation>es ist unbekannt, ob die Uhr auf {nodes} synchronisiert ist</translation>
    </message>
    <message>
        <source>the clock is not synchronised with a time server on {nodes}</source>
        <translation>die Uhr ist auf {nodes} nicht mit einem Zeitserver synchronisiert</translation>
    </message>
    <message>
        <source>the server has the permissions for its port on every node</source>
        <translation>der Server hat auf jedem Knoten die Rechte für seinen Port</translation>
    </message>
    <message>
        <source>it is unknown whether the server on {nodes} has the permissions for its port</source>
        <translation>es ist unbekannt, ob der Server auf {nodes} die Rechte für seinen Port hat</translation>
    </message>
    <message>
        <source>the server lacks cap_net_bind_service for its port below 1024 and will fail to start: {nodes}; every upgrade removes this capability</source>
        <translation>dem Server fehlt cap_net_bind_service für seinen Port unter 1024, daher wird er nicht starten: {nodes}; jedes Upgrade entfernt dieses Recht</translation>
    </message>
    <message>
        <source>unlimited</source>
        <translation>unbegrenzt</translation>
    </message>
    <message>
        <source>{path}: {free} GiB free</source>
        <translation>{path}: {free} GiB frei</translation>
    </message>
    <message>
        <source>there is enough disk space on every node</source>
        <translation>auf jedem Knoten ist genug Plattenplatz frei</translation>
    </message>
    <message>
        <source>the free disk space on {nodes} is unknown</source>
        <translation>der freie Plattenplatz auf {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>disk space is running low on {nodes}</source>
        <translation>auf {nodes} wird der Plattenplatz knapp</translation>
    </message>
    <message>
        <source>there is not enough disk space on {nodes}</source>
        <translation>auf {nodes} ist nicht genug Plattenplatz frei</translation>
    </message>
    <message>
        <source>nginx has every node in its upstream block</source>
        <translation>im upstream-Block von nginx stehen alle Knoten</translation>
    </message>
    <message>
        <source>{nodes} could not be identified among the upstream servers of nginx: {strangers}</source>
        <translation>unter den upstream-Servern von nginx ließ sich keiner {nodes} zuordnen: {strangers}</translation>
    </message>
    <message>
        <source>nginx sends no requests to {nodes}</source>
        <translation>nginx schickt keine Anfragen an {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is missing from the upstream block of nginx</source>
        <translation>
            <numerusform>{nodes} fehlt im upstream-Block von nginx</numerusform>
            <numerusform>{nodes} fehlen im upstream-Block von nginx</numerusform>
        </translation>
    </message>
    <message>
        <source>the upstream block of nginx contains servers that are not nodes of this cluster: {strangers}</source>
        <translation>im upstream-Block von nginx stehen Server, die keine Knoten dieses Clusters sind: {strangers}</translation>
    </message>
    <message>
        <source>nginx does not forward WebSocket upgrades: location {location} needs proxy_set_header Upgrade $http_upgrade and proxy_set_header Connection &quot;upgrade&quot;</source>
        <translation>nginx gibt WebSocket-Upgrades nicht weiter: location {location} braucht proxy_set_header Upgrade $http_upgrade und proxy_set_header Connection &quot;upgrade&quot;</translation>
    </message>
    <message>
        <source>nginx forwards WebSocket upgrades</source>
        <translation>nginx gibt WebSocket-Upgrades weiter</translation>
    </message>
    <message>
        <source>the health checks of nginx use {path}</source>
        <translation>die Zustandsprüfungen von nginx fragen {path} ab</translation>
    </message>
    <message>
        <source>the health checks of nginx use {path} instead of /api/v4/system/ping</source>
        <translation>die Zustandsprüfungen von nginx fragen {path} statt /api/v4/system/ping ab</translation>
    </message>
    <message>
        <source>nginx keeps sending requests to failed nodes (max_fails=0)</source>
        <translation>nginx schickt auch ausgefallenen Knoten weiter Anfragen (max_fails=0)</translation>
    </message>
    <message>
        <source>nginx skips nodes whose requests fail; no active health checks are configured</source>
        <translation>nginx überspringt Knoten, deren Anfragen scheitern; aktive Zustandsprüfungen sind nicht eingerichtet</translation>
    </message>
    <message>
        <source>{number} MiB</source>
        <translation>{number} MiB</translation>
    </message>
    <message>
        <source>nginx accepts uploads of the maximum file size</source>
        <translation>nginx nimmt Uploads bis zur größten erlaubten Dateigröße an</translation>
    </message>
    <message>
        <source>nginx rejects uploads above {limit}, but Mattermost allows {wanted} (client_max_body_size)</source>
        <translation>nginx lehnt Uploads über {limit} ab, Mattermost erlaubt aber {wanted} (client_max_body_size)</translation>
    </message>
    <message>
        <source>nginx rejects uploads above {limit}, but Mattermost allows {wanted} by default (client_max_body_size)</source>
        <translation>nginx lehnt Uploads über {limit} ab, Mattermost erlaubt aber standardmäßig {wanted} (client_max_body_size)</translation>
    </message>
    <message>
        <source>nginx reuses its connections to the nodes</source>
        <translation>nginx verwendet seine Verbindungen zu den Knoten wieder</translation>
    </message>
    <message>
        <source>nginx opens a new connection for each request; to reuse them, set keepalive in the upstream block, proxy_http_version 1.1 and proxy_set_header Connection &quot;&quot;</source>
        <translation>nginx öffnet für jede Anfrage eine neue Verbindung; damit es sie wiederverwendet, setzen Sie keepalive im upstream-Block, proxy_http_version 1.1 und proxy_set_header Connection &quot;&quot;</translation>
    </message>
    <message>
        <source>the proxy&apos;s configuration is unknown; if it is nginx, it can be checked here</source>
        <translation>die Konfiguration des Proxys ist unbekannt; ist es nginx, dann lässt sie sich hier prüfen</translation>
    </message>
    <message>
        <source>the nginx configuration does not show where it sends requests for Mattermost</source>
        <translation>aus der nginx-Konfiguration geht nicht hervor, wohin Anfragen für Mattermost gehen</translation>
    </message>
    <message>
        <source>the cluster file contains only one node, so nothing takes over when it stops</source>
        <translation>die Clusterdatei enthält nur einen Knoten, daher übernimmt keiner, wenn er ausfällt</translation>
    </message>
    <message>
        <source>{count} nodes are running</source>
        <translation>{count} Knoten laufen</translation>
    </message>
    <message>
        <source>it is unknown whether at least two nodes are running</source>
        <translation>es ist unbekannt, ob mindestens zwei Knoten laufen</translation>
    </message>
    <message>
        <source>fewer than two nodes are running, so nothing takes over when one stops</source>
        <translation>es laufen weniger als zwei Knoten, daher übernimmt keiner, wenn einer ausfällt</translation>
    </message>
    <message>
        <source>every node answers</source>
        <translation>jeder Knoten antwortet</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can be reached</source>
        <translation>es ist unbekannt, ob eine Verbindung zu {nodes} möglich ist</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer</source>
        <translation>
            <numerusform>{nodes} antwortet nicht</numerusform>
            <numerusform>{nodes} antworten nicht</numerusform>
        </translation>
    </message>
    <message>
        <source>every node reports itself healthy</source>
        <translation>jeder Knoten meldet sich als gesund</translation>
    </message>
    <message>
        <source>the health of {nodes} is unknown</source>
        <translation>der Zustand von {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>every node can reach the database</source>
        <translation>jeder Knoten erreicht die Datenbank</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can reach the database</source>
        <translation>es ist unbekannt, ob die Datenbank von {nodes} aus erreichbar ist</translation>
    </message>
    <message>
        <source>{nodes} cannot reach the database</source>
        <translation>die Datenbank ist von {nodes} aus nicht erreichbar</translation>
    </message>
    <message>
        <source>every node runs on its own machine</source>
        <translation>jeder Knoten läuft auf einem eigenen Rechner</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} runs on its own machine</source>
        <translation>
            <numerusform>es ist unbekannt, ob {nodes} auf einem eigenen Rechner läuft</numerusform>
            <numerusform>es ist unbekannt, ob {nodes} jeweils auf einem eigenen Rechner laufen</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} run on the same machine and would fail together</source>
        <translation>{nodes} laufen auf demselben Rechner und würden zusammen ausfallen</translation>
    </message>
    <message>
        <source>the number of goroutines is normal on every node</source>
        <translation>die Zahl der Goroutinen ist auf jedem Knoten normal</translation>
    </message>
    <message>
        <source>the number of goroutines on {nodes} is unknown</source>
        <translation>die Zahl der Goroutinen auf {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>every node answers quickly</source>
        <translation>jeder Knoten antwortet schnell</translation>
    </message>
    <message>
        <source>the response time of {nodes} is unknown</source>
        <translation>die Antwortzeit von {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>processors</source>
        <translation>Prozessoren</translation>
    </message>
    <message>
        <source>database connections</source>
        <translation>Datenbankverbindungen</translation>
    </message>
    <message>
        <source>open files</source>
        <translation>offene Dateien</translation>
    </message>
    <message>
        <source>memory</source>
        <translation>Arbeitsspeicher</translation>
    </message>
    <message>
        <source>no other node could take over the load</source>
        <translation>kein anderer Knoten könnte die Last übernehmen</translation>
    </message>
    <message>
        <source>it is unknown whether another node could take over the load</source>
        <translation>es ist unbekannt, ob ein anderer Knoten die Last übernehmen könnte</translation>
    </message>
    <message>
        <source>{what} at {part}</source>
        <translation>{what} bei {part}</translation>
    </message>
    <message>
        <source>if one node were down now, the others would be overloaded: {what}</source>
        <translation>fiele jetzt ein Knoten aus, dann wären die anderen überlastet: {what}</translation>
    </message>
    <message>
        <source>if one node were down now, the others would be close to their limits: {what}</source>
        <translation>fiele jetzt ein Knoten aus, dann kämen die anderen nahe an ihre Grenzen: {what}</translation>
    </message>
    <message>
        <source>it is unknown whether the other nodes can carry the load while one is down</source>
        <translation>es ist unbekannt, ob die anderen Knoten die Last tragen können, wenn einer ausfällt</translation>
    </message>
    <message>
        <source>the other nodes can carry the current load while one is down</source>
        <translation>die anderen Knoten können die jetzige Last tragen, wenn einer ausfällt</translation>
    </message>
    <message>
        <source>not every target has been checked yet</source>
        <translation>noch sind nicht alle Ziele geprüft</translation>
    </message>
    <message>
        <source>the cluster has no open problems</source>
        <translation>der Cluster hat keine offenen Probleme</translation>
    </message>
    <message>
        <source>there are open problems: {codes}</source>
        <translation>es gibt offene Probleme: {codes}</translation>
    </message>
    <message>
        <source>the proxy answers</source>
        <translation>der Proxy antwortet</translation>
    </message>
    <message>
        <source>it is unknown whether the proxy answers</source>
        <translation>es ist unbekannt, ob der Proxy antwortet</translation>
    </message>
    <message>
        <source>the proxy sends requests to every node</source>
        <translation>der Proxy schickt jedem Knoten Anfragen</translation>
    </message>
    <message>
        <source>no connection through the proxy was seen to reach {nodes}; nginx can name the node with add_header X-Upstream $upstream_addr always</source>
        <translation>keine Verbindung durch den Proxy führte erkennbar zu {nodes}; mit add_header X-Upstream $upstream_addr always kann nginx den Knoten nennen</translation>
    </message>
    <message>
        <source>WebSockets work through the proxy</source>
        <translation>WebSockets kommen durch den Proxy</translation>
    </message>
    <message>
        <source>it is unknown whether WebSockets work through the proxy</source>
        <translation>es ist unbekannt, ob WebSockets durch den Proxy kommen</translation>
    </message>
    <message>
        <source>the proxy&apos;s public address does not use TLS</source>
        <translation>die öffentliche Adresse des Proxys benutzt kein TLS</translation>
    </message>
    <message>
        <source>the proxy&apos;s certificate is unknown</source>
        <translation>das Zertifikat des Proxys ist unbekannt</translation>
    </message>
    <message>
        <source>the proxy&apos;s certificate is trusted and valid for {time}</source>
        <translation>dem Zertifikat des Proxys wird vertraut, und es gilt noch {time}</translation>
    </message>
    <message>
        <source>the cluster file does not name a proxy (publicUrl)</source>
        <translation>die Clusterdatei nennt keinen Proxy (publicUrl)</translation>
    </message>
    <message>
        <source>all nodes run {value}</source>
        <translation>alle Knoten laufen mit {value}</translation>
    </message>
    <message>
        <source>the version of {nodes} is unknown</source>
        <translation>die Version von {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>the nodes run different versions: {nodes}</source>
        <translation>die Knoten laufen mit verschiedenen Versionen: {nodes}</translation>
    </message>
    <message>
        <source>all nodes have the same configuration</source>
        <translation>alle Knoten haben dieselbe Konfiguration</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} has the same configuration as the others</source>
        <translation>
            <numerusform>es ist unbekannt, ob {nodes} dieselbe Konfiguration hat wie die anderen</numerusform>
            <numerusform>es ist unbekannt, ob {nodes} dieselbe Konfiguration haben</numerusform>
        </translation>
    </message>
    <message>
        <source>the nodes have different configurations</source>
        <translation>die Knoten haben verschiedene Konfigurationen</translation>
    </message>
    <message>
        <source>all nodes send browsers the same configuration</source>
        <translation>alle Knoten schicken Browsern dieselbe Konfiguration</translation>
    </message>
    <message>
        <source>the configuration that {nodes} sends to browsers is unknown</source>
        <translation>die Konfiguration, die Browser von {nodes} bekommen, ist unbekannt</translation>
    </message>
    <message>
        <source>the nodes send browsers different configurations, so they keep reloading</source>
        <translation>die Knoten schicken Browsern verschiedene Konfigurationen, daher laden diese immer wieder neu</translation>
    </message>
    <message>
        <source>all nodes report the same database schema: {value}</source>
        <translation>alle Knoten melden dasselbe Datenbankschema: {value}</translation>
    </message>
    <message>
        <source>the database schema of {nodes} is unknown</source>
        <translation>das Datenbankschema von {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>the nodes report different database schemas: {nodes}</source>
        <translation>die Knoten melden verschiedene Datenbankschemata: {nodes}</translation>
    </message>
    <message>
        <source>settings that must be equal on all nodes are equal</source>
        <translation>Einstellungen, die auf allen Knoten gleich sein müssen, sind gleich</translation>
    </message>
    <message>
        <source>the settings of {nodes} are unknown</source>
        <translation>die Einstellungen von {nodes} sind unbekannt</translation>
    </message>
    <message>
        <source>all nodes use the same database</source>
        <translation>alle Knoten benutzen dieselbe Datenbank</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} uses the same database as the others</source>
        <translation>es ist unbekannt, ob die Datenbank von {nodes} dieselbe ist wie die der anderen</translation>
    </message>
    <message>
        <source>the nodes use different databases</source>
        <translation>die Knoten benutzen verschiedene Datenbanken</translation>
    </message>
    <message>
        <source>the clocks of all nodes agree</source>
        <translation>die Uhren aller Knoten stimmen überein</translation>
    </message>
    <message>
        <source>the clock of {nodes} is unknown</source>
        <translation>die Uhrzeit von {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>plugins are disabled on every node</source>
        <translation>Plugins sind auf jedem Knoten ausgeschaltet</translation>
    </message>
    <message>
        <source>all nodes run the same plugins</source>
        <translation>auf allen Knoten laufen dieselben Plugins</translation>
    </message>
    <message>
        <source>the plugins of {nodes} are unknown</source>
        <translation>die Plugins von {nodes} sind unbekannt</translation>
    </message>
    <message>
        <source>{peer} has not reported its member list since.</source>
        <translation>{peer} hat seine Mitgliederliste seither nicht gemeldet.</translation>
    </message>
    <message>
        <source>No other node answers.</source>
        <translation>Kein anderer Knoten antwortet.</translation>
    </message>
    <message>
        <source>No other node runs that could see {nodes}.</source>
        <translation>Es läuft kein anderer Knoten, der {nodes} sehen könnte.</translation>
    </message>
    <message>
        <source>The member lists name addresses that cannot be matched with {nodes}.</source>
        <translation>Die Mitgliederlisten nennen Adressen, die sich {nodes} nicht zuordnen lassen.</translation>
    </message>
    <message>
        <source>{nodes} does not see {peer} yet.</source>
        <translation>{peer} ist für {nodes} noch nicht zu sehen.</translation>
    </message>
    <message>
        <source>{peer} does not see {nodes} yet.</source>
        <translation>{peer} sieht {nodes} noch nicht.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} sees every other node, and each of them sees it.</source>
        <translation>
            <numerusform>{nodes} sieht alle anderen Knoten, und jeder von ihnen sieht ihn.</numerusform>
            <numerusform>{nodes} sehen alle anderen Knoten, und jeder von ihnen sieht sie.</numerusform>
        </translation>
    </message>
    <message>
        <source>{peer} still lists {nodes}.</source>
        <translation>{peer} nennt {nodes} immer noch.</translation>
    </message>
    <message numerus="yes">
        <source>No other node lists {nodes} any more.</source>
        <translation>
            <numerusform>Kein anderer Knoten nennt {nodes} noch.</numerusform>
            <numerusform>Kein anderer Knoten nennt {nodes} noch.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The configuration of {nodes} cannot be compared with the one before.</source>
        <translation>
            <numerusform>Die Konfiguration von {nodes} lässt sich nicht mit der früheren vergleichen.</numerusform>
            <numerusform>Die Konfigurationen von {nodes} lassen sich nicht mit den früheren vergleichen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} still has the old configuration.</source>
        <translation>
            <numerusform>{nodes} hat noch die alte Konfiguration.</numerusform>
            <numerusform>{nodes} haben noch die alte Konfiguration.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has another configuration than before.</source>
        <translation>
            <numerusform>{nodes} hat eine andere Konfiguration als vorher.</numerusform>
            <numerusform>{nodes} haben eine andere Konfiguration als vorher.</numerusform>
        </translation>
    </message>
    <message>
        <source>{one} and {other} run the same version with different configurations.</source>
        <translation>{one} und {other} laufen mit derselben Version, aber mit verschiedenen Konfigurationen.</translation>
    </message>
    <message>
        <source>{node} has not reported its configuration yet.</source>
        <translation>{node} hat nicht gemeldet, welche Konfiguration er hat.</translation>
    </message>
    <message>
        <source>None of the nodes answers.</source>
        <translation>Keiner der Knoten antwortet.</translation>
    </message>
    <message>
        <source>{node} has not reported its migrations yet.</source>
        <translation>{node} hat nicht gemeldet, welche Migrationen ausgeführt sind.</translation>
    </message>
    <message>
        <source>Migrations that were applied before are missing on {node}: {numbers}.</source>
        <translation>Auf {node} fehlen Migrationen, die vorher schon ausgeführt waren: {numbers}.</translation>
    </message>
    <message>
        <source>{one} and {other} report different migrations.</source>
        <translation>{one} und {other} nennen verschiedene Migrationen.</translation>
    </message>
    <message>
        <source>No node is named.</source>
        <translation>Es ist kein Knoten angegeben.</translation>
    </message>
    <message>
        <source>All of the nodes report the same migrations.</source>
        <translation>Alle Knoten nennen dieselben Migrationen.</translation>
    </message>
    <message>
        <source>All migrations from before are there. New ones: {added}.</source>
        <translation>Alle früheren Migrationen sind da. Neu sind: {added}.</translation>
    </message>
    <message>
        <source>The watch is paused.</source>
        <translation>Die Überwachung ist angehalten.</translation>
    </message>
    <message>
        <source>This computer has no connection to the cluster.</source>
        <translation>Dieser Rechner hat keine Verbindung zum Cluster.</translation>
    </message>
    <message>
        <source>{person} confirmed it; it cannot be seen from outside.</source>
        <translation>{person} hat es bestätigt; von außen ist es nicht zu sehen.</translation>
    </message>
    <message>
        <source>The cluster file has no entry for {nodes}.</source>
        <translation>In der Clusterdatei fehlt ein Eintrag für {nodes}.</translation>
    </message>
    <message>
        <source>Nobody has pasted the output or confirmed it yet.</source>
        <translation>Noch hat niemand die Ausgabe eingefügt oder es bestätigt.</translation>
    </message>
    <message>
        <source>Nobody has confirmed it yet.</source>
        <translation>Noch hat es niemand bestätigt.</translation>
    </message>
    <message>
        <source>{person} confirmed it.</source>
        <translation>{person} hat es bestätigt.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not been asked since.</source>
        <translation>
            <numerusform>{nodes} wurde seither nicht abgefragt.</numerusform>
            <numerusform>{nodes} wurden seither nicht abgefragt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses connections, but another of its ports answers.</source>
        <translation>
            <numerusform>{nodes} lehnt Verbindungen ab, aber ein anderer Port von ihm antwortet.</numerusform>
            <numerusform>{nodes} lehnen Verbindungen ab, aber andere Ports von ihnen antworten.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses connections.</source>
        <translation>
            <numerusform>{nodes} lehnt Verbindungen ab.</numerusform>
            <numerusform>{nodes} lehnen Verbindungen ab.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The jump host cannot connect to {nodes}.</source>
        <translation>
            <numerusform>Der Jump-Host kann keine Verbindung zu {nodes} aufbauen.</numerusform>
            <numerusform>Der Jump-Host kann keine Verbindung zu {nodes} aufbauen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is silent. A stopped service refuses connections: this one hangs, or its machine is off.</source>
        <translation>
            <numerusform>{nodes} antwortet nicht. Ein angehaltener Dienst lehnt Verbindungen ab: Dieser hängt, oder sein Rechner ist aus.</numerusform>
            <numerusform>{nodes} antworten nicht. Ein angehaltener Dienst lehnt Verbindungen ab: Diese hängen, oder ihre Rechner sind aus.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It is not known whether {nodes} stopped: {detail}.</source>
        <translation>
            <numerusform>Ob {nodes} angehalten ist, lässt sich nicht feststellen: {detail}.</numerusform>
            <numerusform>Ob {nodes} angehalten sind, lässt sich nicht feststellen: {detail}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} reports a failure: {components}.</source>
        <translation>
            <numerusform>{nodes} meldet einen Ausfall: {components}.</numerusform>
            <numerusform>{nodes} melden einen Ausfall: {components}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is not ready to serve yet.</source>
        <translation>
            <numerusform>{nodes} ist noch nicht betriebsbereit.</numerusform>
            <numerusform>{nodes} sind noch nicht betriebsbereit.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not report itself healthy.</source>
        <translation>
            <numerusform>{nodes} meldet sich nicht als gesund.</numerusform>
            <numerusform>{nodes} melden sich nicht als gesund.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy.</source>
        <translation>
            <numerusform>{nodes} ist gesund.</numerusform>
            <numerusform>{nodes} sind gesund.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy, and so are {components}.</source>
        <translation>
            <numerusform>{nodes} ist gesund, ebenso {components}.</numerusform>
            <numerusform>{nodes} sind gesund, ebenso {components}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} gives no metrics.</source>
        <translation>
            <numerusform>{nodes} liefert keine Metriken.</numerusform>
            <numerusform>{nodes} liefern keine Metriken.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} still answers.</source>
        <translation>
            <numerusform>{nodes} antwortet noch.</numerusform>
            <numerusform>{nodes} antworten noch.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer yet.</source>
        <translation>
            <numerusform>{nodes} antwortet noch nicht.</numerusform>
            <numerusform>{nodes} antworten noch nicht.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} was restarted.</source>
        <translation>
            <numerusform>{nodes} wurde neu gestartet.</numerusform>
            <numerusform>{nodes} wurden neu gestartet.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} restarted at about the time when this step began. Whether it was before or after cannot be told.</source>
        <translation>
            <numerusform>{nodes} ist etwa zu Beginn dieses Schritts neu gestartet. Ob davor oder danach, lässt sich nicht feststellen.</numerusform>
            <numerusform>{nodes} sind etwa zu Beginn dieses Schritts neu gestartet. Ob davor oder danach, lässt sich nicht feststellen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} still runs the same process.</source>
        <translation>
            <numerusform>Auf {nodes} läuft noch derselbe Prozess.</numerusform>
            <numerusform>Auf {nodes} laufen noch dieselben Prozesse.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers, but not when asked about its database and file store: one of them hangs.</source>
        <translation>
            <numerusform>{nodes} antwortet, aber nicht auf die Frage nach Datenbank und Dateispeicher: Eins von beiden hängt.</numerusform>
            <numerusform>{nodes} antworten, aber nicht auf die Frage nach Datenbank und Dateispeicher: Eins von beiden hängt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer.</source>
        <translation>
            <numerusform>{nodes} antwortet nicht.</numerusform>
            <numerusform>{nodes} antworten nicht.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers. Its database and file store have not been asked since.</source>
        <translation>
            <numerusform>{nodes} antwortet. Nach Datenbank und Dateispeicher wurde seither nicht gefragt.</numerusform>
            <numerusform>{nodes} antworten. Nach Datenbank und Dateispeicher wurde seither nicht gefragt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not reported its version since.</source>
        <translation>
            <numerusform>{nodes} hat seine Version seither nicht gemeldet.</numerusform>
            <numerusform>{nodes} haben ihre Version seither nicht gemeldet.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}.</source>
        <translation>
            <numerusform>{nodes} läuft mit {version}.</numerusform>
            <numerusform>{nodes} laufen mit {version}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has far more goroutines than the others, or more than allowed.</source>
        <translation>
            <numerusform>{nodes} hat weit mehr Goroutinen als die anderen oder mehr als erlaubt.</numerusform>
            <numerusform>{nodes} haben weit mehr Goroutinen als die anderen oder mehr als erlaubt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has about as many goroutines as the others.</source>
        <translation>
            <numerusform>{nodes} hat etwa so viele Goroutinen wie die anderen.</numerusform>
            <numerusform>{nodes} haben etwa so viele Goroutinen wie die anderen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The requests to {nodes} are being counted.</source>
        <translation>
            <numerusform>Die Anfragen an {nodes} werden gerade gezählt.</numerusform>
            <numerusform>Die Anfragen an {nodes} werden gerade gezählt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} got about {requests} requests from others in {time}.</source>
        <translation>
            <numerusform>{nodes} hat in {time} etwa {requests} Anfragen von anderen bekommen.</numerusform>
            <numerusform>{nodes} haben in {time} etwa {requests} Anfragen von anderen bekommen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} gets no more requests. Open WebSockets: {sockets}; they stay until it stops.</source>
        <translation>
            <numerusform>{nodes} bekommt keine Anfragen mehr. Offene WebSockets: {sockets}; sie bleiben, bis der Knoten angehalten wird.</numerusform>
            <numerusform>{nodes} bekommen keine Anfragen mehr. Offene WebSockets je Knoten: {sockets}; sie bleiben, bis der Knoten angehalten wird.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The clock of {nodes} is off.</source>
        <translation>
            <numerusform>Die Uhr von {nodes} geht falsch.</numerusform>
            <numerusform>Die Uhren von {nodes} gehen falsch.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The clock of {nodes} agrees with the others.</source>
        <translation>
            <numerusform>Die Uhr von {nodes} stimmt mit den anderen überein.</numerusform>
            <numerusform>Die Uhren von {nodes} stimmen mit den anderen überein.</numerusform>
        </translation>
    </message>
    <message>
        <source>This is not the output of pg_restore -l: its head is missing.</source>
        <translation>Das ist nicht die Ausgabe von pg_restore -l: Ihr Kopf fehlt.</translation>
    </message>
    <message>
        <source>This is a dump of the database {name}, not of {expected}.</source>
        <translation>Das ist ein Dump der Datenbank {name}, nicht von {expected}.</translation>
    </message>
    <message>
        <source>The listing does not say when the dump was made.</source>
        <translation>Die Liste sagt nicht, wann der Dump erstellt wurde.</translation>
    </message>
    <message>
        <source>This dump is from {date}. Make a new one before the upgrade.</source>
        <translation>Dieser Dump ist vom {date}. Erstellen Sie vor dem Upgrade einen neuen.</translation>
    </message>
    <message>
        <source>The dump does not hold the posts: the data of that table is missing.</source>
        <translation>Der Dump enthält die Beiträge nicht: Die Daten dieser Tabelle fehlen.</translation>
    </message>
    <message>
        <source>The dump of the database {name} from {date} holds the data of {tables} tables.</source>
        <translation>Der Dump der Datenbank {name} vom {date} enthält die Daten von {tables} Tabellen.</translation>
    </message>
    <message>
        <source>The checksum does not match: download the file again.</source>
        <translation>Die Prüfsumme stimmt nicht: Laden Sie die Datei noch einmal herunter.</translation>
    </message>
    <message>
        <source>The checksum of the downloaded file is right.</source>
        <translation>Die Prüfsumme der heruntergeladenen Datei stimmt.</translation>
    </message>
    <message>
        <source>This is not the output of sha256sum -c: no line ends in OK.</source>
        <translation>Das ist nicht die Ausgabe von sha256sum -c: Keine Zeile endet mit OK.</translation>
    </message>
    <message>
        <source>No line of this output contains the version.</source>
        <translation>Keine Zeile dieser Ausgabe nennt die Version.</translation>
    </message>
    <message>
        <source>The installed version is {version}, not {expected}.</source>
        <translation>Installiert ist die Version {version}, nicht {expected}.</translation>
    </message>
    <message>
        <source>The installed version is {version}.</source>
        <translation>Installiert ist die Version {version}.</translation>
    </message>
    <message>
        <source>nginx refuses this configuration. Do not reload it.</source>
        <translation>nginx lehnt diese Konfiguration ab. Laden Sie sie nicht.</translation>
    </message>
    <message>
        <source>nginx accepts the configuration.</source>
        <translation>nginx nimmt die Konfiguration an.</translation>
    </message>
    <message>
        <source>This is not the output of nginx -t: it does not say how the test went.</source>
        <translation>Das ist nicht die Ausgabe von nginx -t: Das Ergebnis des Tests fehlt.</translation>
    </message>
    <message>
        <source>This text is too long to be the output of the command.</source>
        <translation>Dieser Text ist zu lang für die Ausgabe des Befehls.</translation>
    </message>
    <message>
        <source>The cluster file names no proxy (publicUrl).</source>
        <translation>Die Clusterdatei nennt keinen Proxy (publicUrl).</translation>
    </message>
    <message>
        <source>The proxy still leads to {node}.</source>
        <translation>Der Proxy führt noch zu {node}.</translation>
    </message>
    <message>
        <source>None of the last {count} new connections through the proxy reached {nodes}.</source>
        <translation>Keine der letzten {count} neuen Verbindungen durch den Proxy führte zu {nodes}.</translation>
    </message>
    <message>
        <source>New connections through the proxy so far: {seen} of {count}.</source>
        <translation>Neue Verbindungen durch den Proxy bisher: {seen} von {count}.</translation>
    </message>
    <message>
        <source>The proxy leads to {nodes} again.</source>
        <translation>Der Proxy führt wieder zu {nodes}.</translation>
    </message>
    <message>
        <source>The proxy has not been asked since.</source>
        <translation>Der Proxy wurde seither nicht abgefragt.</translation>
    </message>
    <message>
        <source>The proxy refuses connections.</source>
        <translation>Der Proxy lehnt Verbindungen ab.</translation>
    </message>
    <message>
        <source>The proxy answers {status} by itself: it sends nobody to a node.</source>
        <translation>Der Proxy antwortet selbst mit {status}: Er schickt niemanden zu einem Knoten.</translation>
    </message>
    <message>
        <source>The proxy still answers.</source>
        <translation>Der Proxy antwortet noch.</translation>
    </message>
    <message>
        <source>The proxy is silent. A stopped one refuses connections.</source>
        <translation>Der Proxy antwortet nicht. Wäre er angehalten, würde er Verbindungen ablehnen.</translation>
    </message>
    <message>
        <source>A node answers through the proxy.</source>
        <translation>Durch den Proxy antwortet ein Knoten.</translation>
    </message>
    <message>
        <source>No node answers through the proxy.</source>
        <translation>Durch den Proxy antwortet kein Knoten.</translation>
    </message>
    <message>
        <source>{decision}. {way}.</source>
        <translation>{decision}. {way}.</translation>
    </message>
    <message>
        <source>Good to know</source>
        <translation>Gut zu wissen</translation>
    </message>
    <message>
        <source>{release} (newest patch)</source>
        <translation>{release} (neuester Patch)</translation>
    </message>
    <message>
        <source>Path: {stages}</source>
        <translation>Weg: {stages}</translation>
    </message>
    <message>
        <source>Every node already runs {to}.</source>
        <translation>Auf allen Knoten läuft schon {to}.</translation>
    </message>
    <message>
        <source>{from} is running, and {to} is older. Going back is a procedure of its own: it stops every node and undoes migrations.</source>
        <translation>Es läuft {from}, und {to} ist älter. Der Weg zurück ist ein eigenes Verfahren: Dabei werden alle Knoten angehalten und Migrationen rückgängig gemacht.</translation>
    </message>
    <message>
        <source>{release} was never released.</source>
        <translation>{release} ist nie erschienen.</translation>
    </message>
    <message>
        <source>No node says which version it runs.</source>
        <translation>Kein Knoten nennt die Version, mit der er läuft.</translation>
    </message>
    <message>
        <source>Which version runs on {nodes} is not known, so the plan may not hold there.</source>
        <translation>Welche Version auf {nodes} läuft, ist nicht bekannt. Der Plan stimmt dort vielleicht nicht.</translation>
    </message>
    <message>
        <source>The nodes run different versions ({versions}). The plan begins at the lowest, {from}.</source>
        <translation>Die Knoten laufen mit verschiedenen Versionen ({versions}). Der Plan beginnt bei der niedrigsten, {from}.</translation>
    </message>
    <message>
        <source>{to} was not known on {date}, when the upgrade rules were written. Check that it exists, and read its upgrade notes.</source>
        <translation>{to} war am {date} noch nicht bekannt, als die Upgrade-Regeln geschrieben wurden. Prüfen Sie, ob es diese Version gibt, und lesen Sie ihre Upgrade-Hinweise.</translation>
    </message>
    <message>
        <source>Upgrade notes of versions before {release} are not included here. Read them in the vendor&apos;s documents.</source>
        <translation>Upgrade-Hinweise für Versionen vor {release} sind hier nicht enthalten. Lesen Sie sie in der Dokumentation des Herstellers.</translation>
    </message>
    <message>
        <source>Nodes running {from} and {to} must not be mixed: a rolling upgrade goes one minor release at a time. Go in stages, or upgrade with downtime.</source>
        <translation>Knoten mit {from} und {to} dürfen nicht zusammen laufen: Ein Rolling Upgrade geht immer nur eine Minor-Version weiter. Gehen Sie in Etappen vor, oder führen Sie das Upgrade mit Unterbrechung durch.</translation>
    </message>
    <message>
        <source>{from} and {to} belong to different major versions. The documents allow nodes one minor release apart, and do not say whether this counts as one.</source>
        <translation>{from} und {to} gehören zu verschiedenen Major-Versionen. Die Dokumentation erlaubt zwischen Knoten eine Minor-Version Abstand und sagt nicht, ob das hier so zählt.</translation>
    </message>
    <message>
        <source>The documents disagree on whether {from} and {to} may run together. High availability: at most one minor release apart. Upgrade notes: one extended release can be rolled out over the previous one.</source>
        <translation>Die Dokumentation widerspricht sich darin, ob {from} und {to} zusammen laufen dürfen. Hochverfügbarkeit: höchstens eine Minor-Version Abstand. Upgrade-Hinweise: Von einem Extended Support Release zum nächsten ist ein Rolling Upgrade möglich.</translation>
    </message>
    <message>
        <source>Do not skip {extended}: a new schema stays usable for old nodes back to the previous extended release only.</source>
        <translation>Überspringen Sie {extended} nicht: Ein neues Schema bleibt für alte Knoten nur bis zurück zum vorherigen Extended Support Release benutzbar.</translation>
    </message>
    <message>
        <source>Gossip encryption is being changed ({settings}). Nodes with and without it cannot talk to each other, so stop every node before you change it.</source>
        <translation>Die Verschlüsselung des Gossips wird geändert ({settings}). Knoten mit und ohne Verschlüsselung können nicht miteinander sprechen, deshalb müssen dafür zuerst alle Knoten angehalten werden.</translation>
    </message>
    <message>
        <source>Check whether this applies ({condition}). {why} {remedy}</source>
        <translation>Prüfen Sie, ob das zutrifft ({condition}). {why} {remedy}</translation>
    </message>
    <message>
        <source>{why} {remedy}</source>
        <translation>{why} {remedy}</translation>
    </message>
    <message>
        <source>The documents disagree on {about}. {says}. This plan goes by: {used}.</source>
        <translation>Die Dokumentation widerspricht sich in diesem Punkt: {about}. {says}. Dieser Plan richtet sich nach: {used}.</translation>
    </message>
    <message>
        <source>Check whether this applies ({condition}). While old and new nodes run together: {summary} {before}</source>
        <translation>Prüfen Sie, ob das zutrifft ({condition}). Solange alte und neue Knoten zusammen laufen: {summary} {before}</translation>
    </message>
    <message>
        <source>While old and new nodes run together: {summary} {before}</source>
        <translation>Solange alte und neue Knoten zusammen laufen: {summary} {before}</translation>
    </message>
    <message>
        <source>{to} cannot be reached in one step. Stop at {stops}, and wait at each until all background migrations are finished.</source>
        <translation>{to} ist nicht in einem Schritt erreichbar. Machen Sie Halt bei {stops}, und warten Sie jedes Mal, bis alle Hintergrundmigrationen fertig sind.</translation>
    </message>
    <message>
        <source>The stop at {stop} is only needed in one case ({condition}). It does no harm otherwise.</source>
        <translation>Der Halt bei {stop} ist nur in einem Fall nötig ({condition}). Sonst schadet er nicht.</translation>
    </message>
    <message>
        <source>No supported way leads to {to}. This plan leads to {end} instead, the next extended release within reach.</source>
        <translation>Kein unterstützter Weg führt zu {to}. Dieser Plan führt stattdessen zu {end}, dem nächsten erreichbaren Extended Support Release.</translation>
    </message>
    <message>
        <source>No supported way from {from} to {to} was known on {date}.</source>
        <translation>Am {date} war kein unterstützter Weg von {from} zu {to} bekannt.</translation>
    </message>
    <message>
        <source>{latest} is the newest patch of {release}.</source>
        <translation>{latest} ist der neueste Patch von {release}.</translation>
    </message>
    <message>
        <source>Support for {release} ended on {date}.</source>
        <translation>Der Support für {release} endete am {date}.</translation>
    </message>
    <message>
        <source>Upgrade of {cluster} to {to}</source>
        <translation>{cluster}: Upgrade auf {to}</translation>
    </message>
    <message>
        <source>Upgrade of {cluster} from {from} to {to}</source>
        <translation>{cluster}: Upgrade von {from} auf {to}</translation>
    </message>
    <message>
        <source>Go</source>
        <translation>Freigegeben</translation>
    </message>
    <message>
        <source>Go, with warnings</source>
        <translation>Freigegeben, mit Warnungen</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Abgelehnt</translation>
    </message>
    <message>
        <source>With downtime: every node stops</source>
        <translation>Mit Unterbrechung: Alle Knoten werden angehalten</translation>
    </message>
    <message>
        <source>Rolling, one node at a time</source>
        <translation>Rollierend, ein Knoten nach dem anderen</translation>
    </message>
    <message>
        <source>Rolling, all but one node together</source>
        <translation>Rollierend, alle Knoten bis auf einen zusammen</translation>
    </message>
    <message>
        <source>The cluster was not watched for a while.</source>
        <translation>Der Cluster wurde eine Zeit lang nicht überwacht.</translation>
    </message>
    <message>
        <source>Aborted at {time}: {reason}</source>
        <translation>Abgebrochen ({time}): {reason}</translation>
    </message>
    <message>
        <source>Not complete yet.</source>
        <translation>Noch nicht abgeschlossen.</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>from {from} to {to}</source>
        <translation>von {from} auf {to}</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>Wer</translation>
    </message>
    <message>
        <source>Began</source>
        <translation>Beginn</translation>
    </message>
    <message>
        <source>Ended</source>
        <translation>Ende</translation>
    </message>
    <message>
        <source>How long each server was away</source>
        <translation>Ausfallzeit je Server</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>Out of the proxy</source>
        <translation>Nicht im Proxy</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Gestoppt</translation>
    </message>
    <message>
        <source>{begin} to {end}</source>
        <translation>{begin} bis {end}</translation>
    </message>
    <message>
        <source>held</source>
        <translation>erfüllt</translation>
    </message>
    <message>
        <source>did not hold</source>
        <translation>nicht erfüllt</translation>
    </message>
    <message>
        <source>confirmed, not proven</source>
        <translation>bestätigt, nicht nachgewiesen</translation>
    </message>
    <message>
        <source>overridden</source>
        <translation>übergangen</translation>
    </message>
    <message>
        <source>Add a server</source>
        <translation>Einen Server hinzufügen</translation>
    </message>
    <message>
        <source>Add {nodes} to the proxy</source>
        <translation>{nodes} in den Proxy aufnehmen</translation>
    </message>
    <message>
        <source>After a reboot it would join the cluster.</source>
        <translation>Nach einem Neustart des Rechners würde der Server dem Cluster wieder beitreten.</translation>
    </message>
    <message>
        <source>All servers follow by themselves. These settings change: {keys}.</source>
        <translation>Alle Server übernehmen die Änderung von selbst. Diese Einstellungen ändern sich: {keys}.</translation>
    </message>
    <message>
        <source>Are configuration, shared files and limits on {nodes} the same as on the other servers?</source>
        <translation>Sind Konfiguration, gemeinsame Dateien und Grenzen auf {nodes} dieselben wie auf den anderen Servern?</translation>
    </message>
    <message>
        <source>At the level DEBUG the log fills the disk and may hold what users write.</source>
        <translation>Auf dem Level DEBUG füllt das Log die Platte und enthält vielleicht, was Benutzer schreiben.</translation>
    </message>
    <message>
        <source>Back up the database and the configuration</source>
        <translation>Datenbank und Konfiguration sichern</translation>
    </message>
    <message>
        <source>Can you log in through the proxy?</source>
        <translation>Können Sie sich über den Proxy anmelden?</translation>
    </message>
    <message>
        <source>Capture a fault in the logs</source>
        <translation>Einen Fehler in den Logs festhalten</translation>
    </message>
    <message>
        <source>Change settings in the database that all servers have to take up at once</source>
        <translation>Einstellungen in der Datenbank ändern, die alle Server gleichzeitig übernehmen müssen</translation>
    </message>
    <message>
        <source>Change settings in the database that are read only at startup</source>
        <translation>Einstellungen in der Datenbank ändern, die nur beim Start gelesen werden</translation>
    </message>
    <message>
        <source>Change settings that all servers have to take up at once</source>
        <translation>Einstellungen ändern, die alle Server gleichzeitig übernehmen müssen</translation>
    </message>
    <message>
        <source>Change settings that are read only at startup</source>
        <translation>Einstellungen ändern, die nur beim Start gelesen werden</translation>
    </message>
    <message>
        <source>Change the configuration in the database</source>
        <translation>Konfiguration in der Datenbank ändern</translation>
    </message>
    <message>
        <source>Change the configuration without downtime</source>
        <translation>Konfiguration ohne Unterbrechung ändern</translation>
    </message>
    <message>
        <source>Change the file on {nodes}, without loading it</source>
        <translation>Datei auf {nodes} ändern, ohne sie zu laden</translation>
    </message>
    <message>
        <source>Check the whole cluster</source>
        <translation>Den ganzen Cluster prüfen</translation>
    </message>
    <message>
        <source>Collect what the servers recorded about it</source>
        <translation>Sammeln, was die Server darüber wissen</translation>
    </message>
    <message>
        <source>Copy the configuration</source>
        <translation>Konfiguration sichern</translation>
    </message>
    <message>
        <source>Copy the file to {nodes}</source>
        <translation>Datei nach {nodes} kopieren</translation>
    </message>
    <message>
        <source>Delete what was downloaded</source>
        <translation>Heruntergeladenes löschen</translation>
    </message>
    <message>
        <source>Delete what was downloaded.</source>
        <translation>Löschen Sie, was heruntergeladen wurde.</translation>
    </message>
    <message>
        <source>Did it happen, and did you note when?</source>
        <translation>Ist der Fehler aufgetreten, und haben Sie die Zeit notiert?</translation>
    </message>
    <message>
        <source>Do the servers log at the level DEBUG?</source>
        <translation>Protokollieren die Server auf dem Level DEBUG?</translation>
    </message>
    <message>
        <source>Do the servers log at the level INFO again?</source>
        <translation>Protokollieren die Server wieder auf dem Level INFO?</translation>
    </message>
    <message>
        <source>Do what the upgrade notes ask for beforehand</source>
        <translation>Erledigen, was die Upgrade-Hinweise vorab verlangen</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show all servers in green?</source>
        <translation>Sind unter System Console &gt; Environment &gt; High Availability alle Server grün?</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show the other servers in green?</source>
        <translation>Sind unter System Console &gt; Environment &gt; High Availability die anderen Server grün?</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show the same Config File MD5 for all servers of one version?</source>
        <translation>Haben unter System Console &gt; Environment &gt; High Availability alle Server mit derselben Version dieselbe Config File MD5?</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show the same Config File MD5 for all servers?</source>
        <translation>Haben unter System Console &gt; Environment &gt; High Availability alle Server dieselbe Config File MD5?</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show {nodes} in green?</source>
        <translation>Ist der Status von {nodes} unter System Console &gt; Environment &gt; High Availability grün?</translation>
    </message>
    <message>
        <source>Does System Console show the new values?</source>
        <translation>Zeigt die System Console die neuen Werte?</translation>
    </message>
    <message>
        <source>Downloading and unpacking change nothing yet, and later save time while a server is away.</source>
        <translation>Herunterladen und Entpacken ändern noch nichts. Dadurch ist später jeder Server kürzer außer Betrieb.</translation>
    </message>
    <message>
        <source>From here on users cannot use Mattermost until the proxy runs again.</source>
        <translation>Ab hier können Benutzer Mattermost nicht benutzen, bis der Proxy wieder läuft.</translation>
    </message>
    <message>
        <source>From here on users reach it.</source>
        <translation>Ab hier erreichen Benutzer den neuen Server.</translation>
    </message>
    <message>
        <source>Has {nodes} disappeared from System Console &gt; Environment &gt; High Availability?</source>
        <translation>Ist der Eintrag für {nodes} aus System Console &gt; Environment &gt; High Availability verschwunden?</translation>
    </message>
    <message>
        <source>Have the servers log as before</source>
        <translation>Server wieder wie vorher protokollieren lassen</translation>
    </message>
    <message>
        <source>Have the servers log as before.</source>
        <translation>Lassen Sie die Server wieder wie vorher protokollieren.</translation>
    </message>
    <message>
        <source>Have the servers log more</source>
        <translation>Server ausführlicher protokollieren lassen</translation>
    </message>
    <message>
        <source>Install Mattermost {from} on {nodes}</source>
        <translation>Mattermost {from} auf {nodes} installieren</translation>
    </message>
    <message>
        <source>Is everything done that the upgrade notes for {to} ask for beforehand, and is PostgreSQL new enough for it?</source>
        <translation>Ist alles erledigt, was die Upgrade-Hinweise für {to} vorab verlangen, und ist PostgreSQL neu genug dafür?</translation>
    </message>
    <message>
        <source>Is it deleted?</source>
        <translation>Ist es gelöscht?</translation>
    </message>
    <message>
        <source>Is the file saved?</source>
        <translation>Ist die Datei gespeichert?</translation>
    </message>
    <message>
        <source>Is the proxy stopped?</source>
        <translation>Ist der Proxy angehalten?</translation>
    </message>
    <message>
        <source>Is there a copy of the configuration?</source>
        <translation>Gibt es eine Kopie der Konfiguration?</translation>
    </message>
    <message>
        <source>Is there a copy of the configuration? (Kept in the database, it is in the dump.)</source>
        <translation>Gibt es eine Kopie der Konfiguration? (Liegt sie in der Datenbank, dann ist sie im Dump enthalten.)</translation>
    </message>
    <message>
        <source>It is the only server that runs; nobody else can have the old configuration.</source>
        <translation>Hier läuft der einzige Server; kein anderer kann die alte Konfiguration haben.</translation>
    </message>
    <message>
        <source>It joins the cluster by itself, and gets no users yet.</source>
        <translation>Der neue Server tritt dem Cluster von selbst bei und bekommt noch keine Benutzer.</translation>
    </message>
    <message>
        <source>Keep the copies of the old version and the dump for a few days; the rest is not needed any more.</source>
        <translation>Heben Sie die Kopien der alten Version und den Dump ein paar Tage auf; der Rest wird nicht mehr gebraucht.</translation>
    </message>
    <message>
        <source>Let Mattermost on {nodes} start with the machine again.</source>
        <translation>Lassen Sie Mattermost auf {nodes} wieder mit dem Rechner starten.</translation>
    </message>
    <message>
        <source>Load the new configuration on {nodes}</source>
        <translation>Neue Konfiguration auf {nodes} laden</translation>
    </message>
    <message>
        <source>Make the fault happen again</source>
        <translation>Fehler reproduzieren</translation>
    </message>
    <message>
        <source>Mattermost reads the configuration again.</source>
        <translation>Mattermost liest dabei seine Konfiguration neu ein.</translation>
    </message>
    <message>
        <source>New requests go to the other servers. WebSockets that are open stay until the server stops; then the clients connect to another one.</source>
        <translation>Neue Anfragen gehen an die anderen Server. Offene WebSockets bleiben, bis der Server angehalten wird; dann verbinden sich die Clients mit einem anderen.</translation>
    </message>
    <message>
        <source>No output. It takes a few seconds.</source>
        <translation>Keine Ausgabe. Es dauert ein paar Sekunden.</translation>
    </message>
    <message>
        <source>No output. The server answers after a few seconds.</source>
        <translation>Keine Ausgabe. Mattermost antwortet nach ein paar Sekunden.</translation>
    </message>
    <message>
        <source>No server may use the database or the old configuration while this changes.</source>
        <translation>Während dieser Änderung darf kein Server die Datenbank oder die alte Konfiguration benutzen.</translation>
    </message>
    <message>
        <source>Note the time, the user and the server: they lead to the right lines.</source>
        <translation>Notieren Sie Zeit, Benutzer und Server: Damit finden Sie die richtigen Zeilen.</translation>
    </message>
    <message>
        <source>Paste the output of mattermost version. Or confirm that it names {from}.</source>
        <translation>Fügen Sie die Ausgabe von mattermost version ein. Oder bestätigen Sie, dass sie {from} nennt.</translation>
    </message>
    <message>
        <source>Paste the output of mattermost version. Or confirm that it names {to} on {nodes}.</source>
        <translation>Fügen Sie die Ausgabe von mattermost version ein. Oder bestätigen Sie, dass sie auf {nodes} die Version {to} nennt.</translation>
    </message>
    <message>
        <source>Paste the output of pg_restore -l. Or confirm that there is a dump that can be read.</source>
        <translation>Fügen Sie die Ausgabe von pg_restore -l ein. Oder bestätigen Sie, dass es einen lesbaren Dump gibt.</translation>
    </message>
    <message>
        <source>Prevent Mattermost on {nodes} from starting at boot</source>
        <translation>Verhindern, dass Mattermost auf {nodes} wieder startet</translation>
    </message>
    <message>
        <source>Put the new version on {nodes}, without installing it</source>
        <translation>Neue Version auf {nodes} bereitlegen, ohne sie zu installieren</translation>
    </message>
    <message>
        <source>Put the old file back on {nodes}.</source>
        <translation>Stellen Sie auf {nodes} die alte Datei wieder her.</translation>
    </message>
    <message>
        <source>Put the old files back on {nodes}.</source>
        <translation>Stellen Sie auf {nodes} die alten Dateien wieder her.</translation>
    </message>
    <message>
        <source>Put {nodes} back into the proxy</source>
        <translation>{nodes} wieder in den Proxy aufnehmen</translation>
    </message>
    <message>
        <source>Put {nodes} back into the proxy.</source>
        <translation>Nehmen Sie {nodes} wieder in den Proxy auf.</translation>
    </message>
    <message>
        <source>Remove a server</source>
        <translation>Einen Server entfernen</translation>
    </message>
    <message>
        <source>Replace the software on {nodes}</source>
        <translation>Software auf {nodes} ersetzen</translation>
    </message>
    <message>
        <source>Restart Mattermost on {nodes}</source>
        <translation>Mattermost auf {nodes} neu starten</translation>
    </message>
    <message>
        <source>Restart one server after the other</source>
        <translation>Einen Server nach dem anderen neu starten</translation>
    </message>
    <message>
        <source>Running servers do not read the file by themselves. These settings change: {keys}.</source>
        <translation>Laufende Server lesen die Datei nicht von selbst. Diese Einstellungen ändern sich: {keys}.</translation>
    </message>
    <message>
        <source>Servers with different configurations have browsers reload again and again.</source>
        <translation>Haben die Server verschiedene Konfigurationen, dann laden Browser immer wieder neu.</translation>
    </message>
    <message>
        <source>Some faults show only under load. If anything turns critical, the waiting time starts again.</source>
        <translation>Manche Fehler zeigen sich erst unter Last. Wird etwas rot, dann beginnt diese Zeit von vorn.</translation>
    </message>
    <message>
        <source>Start Mattermost on {nodes}</source>
        <translation>Mattermost auf {nodes} starten</translation>
    </message>
    <message>
        <source>Start Mattermost on {nodes} again.</source>
        <translation>Starten Sie Mattermost auf {nodes} wieder.</translation>
    </message>
    <message>
        <source>Start Mattermost {to} on {nodes}</source>
        <translation>Mattermost {to} auf {nodes} starten</translation>
    </message>
    <message>
        <source>Start the proxy</source>
        <translation>Proxy starten</translation>
    </message>
    <message>
        <source>Start the proxy again.</source>
        <translation>Starten Sie den Proxy wieder.</translation>
    </message>
    <message>
        <source>Stop Mattermost on {nodes}</source>
        <translation>Mattermost auf {nodes} stoppen</translation>
    </message>
    <message>
        <source>Stop the proxy</source>
        <translation>Proxy stoppen</translation>
    </message>
    <message>
        <source>Stop {nodes}.</source>
        <translation>Stoppen Sie {nodes}.</translation>
    </message>
    <message>
        <source>Take {nodes} out of the proxy</source>
        <translation>{nodes} aus dem Proxy nehmen</translation>
    </message>
    <message>
        <source>Take {nodes} out of the proxy.</source>
        <translation>Nehmen Sie {nodes} aus dem Proxy.</translation>
    </message>
    <message>
        <source>The first server with the new version changes the database. Only the dump lets you undo everything.</source>
        <translation>Der erste Server mit der neuen Version ändert die Datenbank. Nur mit dem Dump lässt sich danach alles zurücknehmen.</translation>
    </message>
    <message>
        <source>The first server with the new version migrates the database before it opens its port. Until then it refuses connections; that is no failure.</source>
        <translation>Der erste Server mit der neuen Version migriert die Datenbank, bevor er seinen Port öffnet. Bis dahin lehnt er Verbindungen ab; das ist kein Fehler.</translation>
    </message>
    <message>
        <source>The last command names {to}.</source>
        <translation>Der letzte Befehl nennt {to}.</translation>
    </message>
    <message>
        <source>The logs are overwritten with time.</source>
        <translation>Die Logs werden mit der Zeit überschrieben.</translation>
    </message>
    <message>
        <source>The server does not list its migrations. Does its log say that they were applied without an error?</source>
        <translation>Der Server nennt seine Migrationen nicht. Steht in seinem Log, dass sie ohne Fehler ausgeführt wurden?</translation>
    </message>
    <message>
        <source>The servers do not list their migrations. Do their logs say that they were applied without an error?</source>
        <translation>Die Server nennen ihre Migrationen nicht. Steht in ihren Logs, dass sie ohne Fehler ausgeführt wurden?</translation>
    </message>
    <message>
        <source>The usual log leaves out what led to an error.</source>
        <translation>Im üblichen Log fehlt, was zu einem Fehler geführt hat.</translation>
    </message>
    <message>
        <source>The version of PostgreSQL, such as 15.8.</source>
        <translation>Die Version von PostgreSQL, etwa 15.8.</translation>
    </message>
    <message>
        <source>There are no metrics that count goroutines. Does the load on {nodes} look like that on the others?</source>
        <translation>Es gibt keine Metriken, die Goroutinen zählen. Ist die Last auf {nodes} ähnlich wie auf den anderen?</translation>
    </message>
    <message>
        <source>There are no metrics that count requests. Does the log of {nodes} show no more requests of users?</source>
        <translation>Es gibt keine Metriken, die Anfragen zählen. Zeigt das Log von {nodes} keine Anfragen von Benutzern mehr?</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen it: every server healthy, with one configuration, seen by the others, and reached by users.</source>
        <translation>Erledigt ist erst, was zu sehen war: Alle Server sind gesund, haben dieselbe Konfiguration, werden von den anderen gesehen und sind für Benutzer erreichbar.</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen it: every server on {to}, healthy, seen by the others, and reached by users.</source>
        <translation>Erledigt ist erst, was zu sehen war: Alle Server laufen mit {to}, sind gesund, werden von den anderen gesehen und sind für Benutzer erreichbar.</translation>
    </message>
    <message>
        <source>To go back, restore the old file.</source>
        <translation>Die alte Datei wird für ein Rollback gebraucht.</translation>
    </message>
    <message>
        <source>Upgrade to {to} while nobody uses Mattermost</source>
        <translation>Upgrade auf {to}, während niemand Mattermost benutzt</translation>
    </message>
    <message>
        <source>Upgrade to {to}, one server after the other</source>
        <translation>Upgrade auf {to}, ein Server nach dem anderen</translation>
    </message>
    <message>
        <source>Upgrade to {to}, with one server that goes on serving until the others are ready</source>
        <translation>Upgrade auf {to}, wobei ein Server in Betrieb bleibt, bis die anderen bereit sind</translation>
    </message>
    <message>
        <source>Users are sent there again.</source>
        <translation>Benutzer erreichen Mattermost dort wieder.</translation>
    </message>
    <message>
        <source>Users reach Mattermost again.</source>
        <translation>Benutzer erreichen Mattermost wieder.</translation>
    </message>
    <message>
        <source>Value changed successfully</source>
        <translation>Value changed successfully</translation>
    </message>
    <message>
        <source>Version, configuration, limits and shared files have to be those of the other servers.</source>
        <translation>Version, Konfiguration, Grenzen und gemeinsame Dateien müssen dieselben sein wie auf den anderen Servern.</translation>
    </message>
    <message>
        <source>Watch {nodes} for a while</source>
        <translation>{nodes} eine Weile beobachten</translation>
    </message>
    <message>
        <source>Without local mode: System Console &gt; Environment &gt; Web Server &gt; Reload Configuration from Disk, on this server&apos;s own address.</source>
        <translation>Ohne lokalen Modus: System Console &gt; Environment &gt; Web Server &gt; Reload Configuration from Disk, unter der eigenen Adresse dieses Servers.</translation>
    </message>
    <message>
        <source>nginx says that the test is successful.</source>
        <translation>nginx meldet, dass der Test erfolgreich war.</translation>
    </message>
    <message>
        <source>pg_restore lists the tables of the dump, posts among them. The other commands print nothing.</source>
        <translation>pg_restore listet die Tabellen des Dumps auf, darunter posts. Die anderen Befehle geben nichts aus.</translation>
    </message>
    <message>
        <source>{from}, and the same checksum on every server.</source>
        <translation>{from} und dieselbe Prüfsumme auf jedem Server.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not been asked for its metrics since.</source>
        <translation>
            <numerusform>{nodes} wurde seitdem nicht nach Metriken gefragt.</numerusform>
            <numerusform>{nodes} wurden seitdem nicht nach Metriken gefragt.</numerusform>
        </translation>
    </message>
    <message>
        <source>The watch reports: {finding}</source>
        <translation>Die Überwachung meldet: {finding}</translation>
    </message>
    <message>
        <source>Are the logs of all servers collected?</source>
        <translation>Sind die Logs aller Server gesammelt?</translation>
    </message>
    <message>
        <source>No output. Two files are in your home folder on each server. They may hold what users write.</source>
        <translation>Keine Ausgabe. In Ihrem Home-Verzeichnis liegen auf jedem Server zwei Dateien. Sie können enthalten, was Benutzer schreiben.</translation>
    </message>
    <message>
        <source>Put the old file back on {nodes} and load it.</source>
        <translation>Spielen Sie auf {nodes} die alte Datei zurück und laden Sie sie.</translation>
    </message>
    <message>
        <source>Remove Mattermost from {nodes}. Unmount shared files first.</source>
        <translation>Entfernen Sie Mattermost von {nodes}. Hängen Sie gemeinsame Dateien vorher aus.</translation>
    </message>
    <message>
        <source>Set the old values again. They are in config-before.txt. Settings that are read only at startup also need a restart of each server that has started since.</source>
        <translation>Setzen Sie die alten Werte wieder. Sie stehen in config-before.txt. Einstellungen, die nur beim Start gelesen werden, brauchen außerdem einen Neustart jedes Servers, der seitdem gestartet ist.</translation>
    </message>
    <message>
        <source>Stop the proxy.</source>
        <translation>Stoppen Sie den Proxy.</translation>
    </message>
    <message>
        <source>Stop {nodes} and put the old configuration back. The old version runs on the new schema if every upgrade note says so, back to the previous extended support release.</source>
        <translation>Stoppen Sie {nodes} und spielen Sie die alte Konfiguration zurück. Die alte Version läuft auf dem neuen Schema, wenn alle Upgrade-Hinweise das sagen, zurück bis zum vorigen Extended Support Release.</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen it: every server healthy, with the new configuration, seen by the others, and reached by users.</source>
        <translation>Das ist erst erledigt, wenn Rollcall es gesehen hat: jeder Server gesund, mit der neuen Konfiguration, von den anderen gesehen und von Benutzern erreicht.</translation>
    </message>
    <message>
        <source>the nginx configuration includes files that were not provided; nginx -T prints all of them</source>
        <translation>die nginx-Konfiguration bindet Dateien ein, die nicht vorliegen; nginx -T gibt alle aus</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} requires a second factor, which the token&apos;s account has not set up</source>
        <translation>
            <numerusform>{nodes} verlangt einen zweiten Faktor, den das Konto des Tokens nicht eingerichtet hat</numerusform>
            <numerusform>{nodes} verlangen einen zweiten Faktor, den das Konto des Tokens nicht eingerichtet hat</numerusform>
        </translation>
    </message>
    <message>
        <source>second factor missing</source>
        <translation>zweiter Faktor fehlt</translation>
    </message>
    <message>
        <source>Use the token of a bot account: bots need no second factor. Give it the same role.</source>
        <translation>Verwenden Sie das Token eines Bot-Kontos: Bots brauchen keinen zweiten Faktor. Geben Sie ihm dieselbe Rolle.</translation>
    </message>
    <message>
        <source>Or sign in as the token&apos;s user once, and set up the second factor. The token stays the same.</source>
        <translation>Oder melden Sie sich einmal als Benutzer des Tokens an und richten Sie den zweiten Faktor ein. Das Token bleibt dasselbe.</translation>
    </message>
    <message numerus="yes">
        <source>the database does not answer; {nodes} waits for it</source>
        <translation>
            <numerusform>die Datenbank antwortet nicht; {nodes} wartet auf sie</numerusform>
            <numerusform>die Datenbank antwortet nicht; {nodes} warten auf sie</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the file store does not answer; {nodes} waits for it</source>
        <translation>
            <numerusform>der Dateispeicher antwortet nicht; {nodes} wartet auf ihn</numerusform>
            <numerusform>der Dateispeicher antwortet nicht; {nodes} warten auf ihn</numerusform>
        </translation>
    </message>
    <message>
        <source>the members {members} have different configurations</source>
        <translation>die Mitglieder {members} haben unterschiedliche Konfigurationen</translation>
    </message>
    <message numerus="yes">
        <source>the member {members} has a different configuration from {count} others</source>
        <translation>
            <numerusform>das Mitglied {members} hat eine andere Konfiguration als {count} andere</numerusform>
            <numerusform>die Mitglieder {members} haben eine andere Konfiguration als {count} andere</numerusform>
        </translation>
    </message>
    <message>
        <source>in a value that is masked or hidden from this token</source>
        <translation>in einem Wert, der maskiert oder für dieses Token verborgen ist</translation>
    </message>
    <message>
        <source>in a value that is masked, or only in each node&apos;s own addresses and folders</source>
        <translation>in einem maskierten Wert oder nur in den eigenen Adressen und Ordnern jedes Knotens</translation>
    </message>
    <message numerus="yes">
        <source>{without} has no licence, unlike {with}</source>
        <translation>
            <numerusform>{without} hat keine Lizenz, anders als {with}</numerusform>
            <numerusform>{without} haben keine Lizenz, anders als {with}</numerusform>
        </translation>
    </message>
    <message>
        <source>the licence differs</source>
        <translation>die Lizenz ist unterschiedlich</translation>
    </message>
    <message>
        <source>Restart {node}: it reads the licence when it starts, and its users reconnect elsewhere.
Still none: the others have theirs from a file or an environment variable, so copy it.</source>
        <translation>Starten Sie {node} neu: Er liest die Lizenz beim Start, und seine Benutzer verbinden sich anderswo neu.
Immer noch keine: Die anderen haben ihre aus einer Datei oder Umgebungsvariable, also kopieren Sie diese.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} lost its connection to the database</source>
        <translation>
            <numerusform>{nodes} hat die Verbindung zur Datenbank verloren</numerusform>
            <numerusform>{nodes} haben die Verbindung zur Datenbank verloren</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} could not use the database</source>
        <translation>Datenbank für {nodes} nicht nutzbar</translation>
    </message>
    <message>
        <source>{nodes} could not connect to the database: {reason}</source>
        <translation>keine Verbindung von {nodes} zur Datenbank: {reason}</translation>
    </message>
    <message>
        <source>the database refused the user or password of {nodes}</source>
        <translation>die Datenbank hat Benutzer oder Passwort von {nodes} abgelehnt</translation>
    </message>
    <message>
        <source>{nodes} asked for a database that does not exist</source>
        <translation>die Datenbank, nach der {nodes} fragt, gibt es nicht</translation>
    </message>
    <message>
        <source>the database does not accept connections from {nodes}</source>
        <translation>die Datenbank nimmt keine Verbindungen von {nodes} an</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} uses all {most} database connections that it may open</source>
        <translation>
            <numerusform>{nodes} nutzt alle {most} erlaubten Verbindungen zur Datenbank</numerusform>
            <numerusform>{nodes} nutzen alle je {most} erlaubten Verbindungen zur Datenbank</numerusform>
        </translation>
    </message>
    <message>
        <source>the database had no connection left for {nodes}</source>
        <translation>die Datenbank hatte keine Verbindung mehr für {nodes} frei</translation>
    </message>
    <message>
        <source>See whether the database accepts connections.
no response: its service is down, or a disk is full; rejecting: it is recovering, so wait; accepting: check the network from the node.</source>
        <translation>Prüfen, ob die Datenbank Verbindungen annimmt.
no response: ihr Dienst läuft nicht, oder eine Platte ist voll; rejecting: sie stellt sich wieder her, also warten; accepting: den Weg vom Knoten aus ansehen.</translation>
    </message>
    <message>
        <source>See the node&apos;s connections to the database.
SYN-SENT: a firewall or the network blocks them; no output: the database refuses them or uses another port; many ESTAB: the network works, but the node&apos;s connections may all be busy.</source>
        <translation>Die Verbindungen des Knotens zur Datenbank ansehen.
SYN-SENT: eine Firewall oder das Netz; keine Zeile: abgelehnt, oder ein anderer Port; viele ESTAB: das Netz funktioniert, aber vielleicht sind alle Verbindungen des Knotens belegt.</translation>
    </message>
    <message>
        <source>See whether the nodes talk to a standby.
t or on: point their address to the primary; f and off: it was a failover that is over.</source>
        <translation>Prüfen, ob die Knoten mit einem Standby sprechen.
t oder on: ihre Adresse auf den Primärserver richten; f und off: es war ein Failover, der vorbei ist.</translation>
    </message>
    <message>
        <source>Compare with what the nodes may open together: MaxOpenConns, times the data sources, times the nodes. The database&apos;s max_connections has to be higher.</source>
        <translation>Damit vergleichen, was die Knoten zusammen öffnen dürfen: MaxOpenConns mal Datenquellen mal Knoten. max_connections der Datenbank muss höher sein.</translation>
    </message>
    <message>
        <source>See which process has port {port} now.
Another program, or an old server: stop it; no output: start the server again.</source>
        <translation>Prüfen, welcher Prozess Port {port} jetzt hat.
Ein anderes Programm oder ein alter Server: beenden; keine Ausgabe: den Server wieder starten.</translation>
    </message>
    <message>
        <source>If nobody has it, an outgoing connection may have taken it while the server was down. Reserve the server&apos;s ports, so that this cannot happen again.</source>
        <translation>Hat ihn niemand, kann eine ausgehende Verbindung ihn belegt haben, während der Server stand. Die Ports des Servers reservieren, damit das nicht wieder geschieht.</translation>
    </message>
    <message>
        <source>See what the kernel killed, and how much memory is left.
No killed process: the server exceeded its own memory limit, such as a container&apos;s.</source>
        <translation>Prüfen, was der Kernel beendet hat und wie viel Speicher frei ist.
Keine Zeile: der Prozess selbst wollte mehr, als er haben darf, wie in einem Container mit Grenze.</translation>
    </message>
    <message>
        <source>See how many files the server may open.
Below 65536: raise LimitNOFILE with systemctl edit, and restart it; 65536 or more: it leaks connections, so look at its goroutines.</source>
        <translation>Prüfen, wie viele Dateien der Server öffnen darf.
Unter 65536: LimitNOFILE mit systemctl edit erhöhen und ihn neu starten; genug: er gibt Verbindungen nicht frei, also seine Goroutinen ansehen.</translation>
    </message>
    <message>
        <source>See which disk is full, and whether it is out of space or out of inodes.</source>
        <translation>Prüfen, welche Platte voll ist, und ob Platz oder Inodes fehlen.</translation>
    </message>
    <message>
        <source>Look at what the other node did at that time. If its log has a gap there, it hung or was killed; if it went on, the network between the two failed.</source>
        <translation>Nachsehen, was der andere Knoten zu dieser Zeit tat. Hat sein Log dort eine Lücke, hing er oder wurde beendet; lief er weiter, war das Netz zwischen beiden gestört.</translation>
    </message>
    <message>
        <source>Give each node a name of its own with ClusterSettings.OverrideHostname, and restart it.</source>
        <translation>Jedem Knoten mit ClusterSettings.OverrideHostname einen eigenen Namen geben und ihn neu starten.</translation>
    </message>
    <message>
        <source>See whether the node is overloaded: a load far above the number of its processors.</source>
        <translation>Prüfen, ob der Knoten überlastet ist: eine Last weit über der Zahl seiner Prozessoren.</translation>
    </message>
    <message>
        <source>Upgrade to Mattermost 11.9 or a newer patch of 11.7 or 11.8: these send such messages over TCP. Until then other nodes miss them.</source>
        <translation>Auf Mattermost 11.9 oder einen neueren Patch von 11.7 oder 11.8 aktualisieren: diese senden solche Nachrichten über TCP. Bis dahin fehlen sie den anderen Knoten.</translation>
    </message>
    <message>
        <source>Restart the nodes one at a time, so that all of them use the new settings.</source>
        <translation>Die Knoten einen nach dem anderen neu starten, damit alle die neuen Einstellungen nutzen.</translation>
    </message>
    <message>
        <source>database not reached</source>
        <translation>Datenbank nicht erreicht</translation>
    </message>
    <message>
        <source>rejected by the database</source>
        <translation>von der Datenbank abgelehnt</translation>
    </message>
    <message>
        <source>the database let {nodes} read but not write</source>
        <translation>die Datenbank ließ {nodes} lesen, aber nicht schreiben</translation>
    </message>
    <message>
        <source>no database connection left</source>
        <translation>keine Datenbankverbindung frei</translation>
    </message>
    <message>
        <source>database queries of {nodes} took too long or blocked each other</source>
        <translation>Datenbankabfragen von {nodes} dauerten zu lange oder blockierten sich gegenseitig</translation>
    </message>
    <message>
        <source>database queries too slow</source>
        <translation>Datenbankabfragen zu langsam</translation>
    </message>
    <message>
        <source>{nodes} could not migrate the database</source>
        <translation>die Migration der Datenbank durch {nodes} ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>migration failed</source>
        <translation>Migration fehlgeschlagen</translation>
    </message>
    <message>
        <source>another process had the port that {nodes} needed</source>
        <translation>ein anderer Prozess hatte den Port für {nodes} belegt</translation>
    </message>
    <message>
        <source>port in use</source>
        <translation>Port belegt</translation>
    </message>
    <message>
        <source>{nodes} ran out of memory</source>
        <translation>der Speicher von {nodes} reichte nicht</translation>
    </message>
    <message>
        <source>out of memory</source>
        <translation>Speicher voll</translation>
    </message>
    <message>
        <source>{nodes} could open no more files or connections</source>
        <translation>weitere Dateien oder Verbindungen ließen sich auf {nodes} nicht öffnen</translation>
    </message>
    <message>
        <source>too many open files</source>
        <translation>zu viele offene Dateien</translation>
    </message>
    <message>
        <source>{nodes} had no space left on a disk</source>
        <translation>auf einer Platte von {nodes} war kein Platz mehr</translation>
    </message>
    <message>
        <source>disk full</source>
        <translation>Platte voll</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>abgestürzt</translation>
    </message>
    <message>
        <source>ended suddenly</source>
        <translation>plötzlich beendet</translation>
    </message>
    <message>
        <source>started again and again</source>
        <translation>startete immer wieder</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} could not use its file store</source>
        <translation>
            <numerusform>{nodes} konnte den Dateispeicher nicht nutzen</numerusform>
            <numerusform>{nodes} konnten den Dateispeicher nicht nutzen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} reached another node over TCP but not over UDP</source>
        <translation>
            <numerusform>{nodes} erreichte einen anderen Knoten über TCP, aber nicht über UDP</numerusform>
            <numerusform>{nodes} erreichten andere Knoten über TCP, aber nicht über UDP</numerusform>
        </translation>
    </message>
    <message>
        <source>UDP does not get through</source>
        <translation>UDP kommt nicht durch</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} lost contact with another node</source>
        <translation>
            <numerusform>{nodes} verlor die Verbindung zu einem anderen Knoten</numerusform>
            <numerusform>{nodes} verloren die Verbindung zu anderen Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>lost contact with a node</source>
        <translation>Verbindung zu einem Knoten verloren</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} could not read the gossip of another node: encryption differs</source>
        <translation>
            <numerusform>{nodes} konnte den Gossip eines anderen Knotens nicht lesen: die Verschlüsselung weicht ab</numerusform>
            <numerusform>{nodes} konnten den Gossip anderer Knoten nicht lesen: die Verschlüsselung weicht ab</numerusform>
        </translation>
    </message>
    <message>
        <source>gossip encryption differs</source>
        <translation>Gossip-Verschlüsselung weicht ab</translation>
    </message>
    <message>
        <source>{nodes} saw two nodes with the same name</source>
        <translation>laut {nodes} haben zwei Knoten denselben Namen</translation>
    </message>
    <message>
        <source>two nodes with one name</source>
        <translation>zwei Knoten mit einem Namen</translation>
    </message>
    <message>
        <source>gossip messages dropped</source>
        <translation>Gossip-Nachrichten verworfen</translation>
    </message>
    <message>
        <source>{nodes} could not send cluster messages that are too large for UDP</source>
        <translation>Cluster-Nachrichten von {nodes} waren zu groß für UDP und gingen verloren</translation>
    </message>
    <message>
        <source>cluster messages too large</source>
        <translation>Cluster-Nachrichten zu groß</translation>
    </message>
    <message>
        <source>{nodes} reported changed cluster settings that need a restart</source>
        <translation>laut {nodes} haben sich Cluster-Einstellungen geändert, die einen Neustart brauchen</translation>
    </message>
    <message>
        <source>settings need a restart</source>
        <translation>Einstellungen brauchen einen Neustart</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refused requests over its rate limit</source>
        <translation>
            <numerusform>{nodes} wies Anfragen über dem Rate-Limit ab</numerusform>
            <numerusform>{nodes} wiesen Anfragen über dem Rate-Limit ab</numerusform>
        </translation>
    </message>
    <message>
        <source>rate limit reached</source>
        <translation>Rate-Limit erreicht</translation>
    </message>
    <message>
        <source>{nodes} dropped messages to clients that were too slow</source>
        <translation>Nachrichten von {nodes} an zu langsame Clients wurden verworfen</translation>
    </message>
    <message>
        <source>slow clients</source>
        <translation>langsame Clients</translation>
    </message>
    <message>
        <source>a plugin failed on {nodes}</source>
        <translation>ein Plugin ist auf {nodes} ausgefallen</translation>
    </message>
    <message>
        <source>plugin failed</source>
        <translation>Plugin ausgefallen</translation>
    </message>
    <message>
        <source>{nodes} could not send e-mail</source>
        <translation>E-Mails ließen sich von {nodes} nicht senden</translation>
    </message>
    <message>
        <source>e-mail failed</source>
        <translation>E-Mail fehlgeschlagen</translation>
    </message>
    <message>
        <source>members such as {member} match no address or name in the file, so it cannot be told which node is which</source>
        <translation>Mitglieder wie {member} passen zu keiner Adresse und keinem Namen in der Datei, daher ist nicht erkennbar, welcher Knoten welcher ist</translation>
    </message>
    <message numerus="yes">
        <source>the proxy still sends people to {hanging}, which does not answer ({failed} of {connections} requests failed)</source>
        <translation>
            <numerusform>der Proxy schickt Benutzer weiterhin zu {hanging}, der nicht antwortet ({failed} von {connections} Anfragen fehlgeschlagen)</numerusform>
            <numerusform>der Proxy schickt Benutzer weiterhin zu {hanging}, die nicht antworten ({failed} von {connections} Anfragen fehlgeschlagen)</numerusform>
        </translation>
    </message>
    <message>
        <source>{failed} of {connections} requests through the proxy got no answer</source>
        <translation>{failed} von {connections} Anfragen durch den Proxy blieben ohne Antwort</translation>
    </message>
    <message>
        <source>{part} of the requests fail</source>
        <translation>{part} der Anfragen scheitern</translation>
    </message>
    <message>
        <source>the proxy sends {strange} of {connections} connections to a server on {version} that is no node of this cluster</source>
        <translation>der Proxy schickt {strange} von {connections} Verbindungen zu einem Server mit {version}, der kein Knoten dieses Clusters ist</translation>
    </message>
    <message>
        <source>the proxy leads to a server on {version} that is no node of this cluster</source>
        <translation>der Proxy führt zu einem Server mit {version}, der kein Knoten dieses Clusters ist</translation>
    </message>
    <message>
        <source>See which servers the proxy knows.
A server that is not one of your nodes: correct its address, then sudo nginx -t &amp;&amp; sudo systemctl reload nginx; only your nodes: go to the next step.</source>
        <translation>Prüfen Sie, welche Server der Proxy kennt.
Einer ist kein Knoten von Ihnen: Adresse korrigieren, dann sudo nginx -t &amp;&amp; sudo systemctl reload nginx; alle gehören Ihnen: weiter.</translation>
    </message>
    <message>
        <source>See where the name leads. An old address sends people to an old server.</source>
        <translation>Prüfen Sie, wohin der Name führt. Eine alte Adresse schickt Benutzer zu einem alten Server.</translation>
    </message>
    <message>
        <source>leads to another server</source>
        <translation>führt zu einem anderen Server</translation>
    </message>
    <message>
        <source>Set LogSettings.FileLevel back to INFO once the search is over: such a log costs time and disk space, and holds more about users.</source>
        <translation>LogSettings.FileLevel nach der Fehlersuche zurück auf INFO stellen: ein solches Log kostet Zeit und Platz und enthält mehr über Benutzer.</translation>
    </message>
    <message>
        <source>Set SqlSettings.Trace to false, and restart the node: every query is written to the log.</source>
        <translation>SqlSettings.Trace auf false stellen und den Knoten neu starten: jede Abfrage wird ins Log geschrieben.</translation>
    </message>
    <message>
        <source>Set ServiceSettings.EnableDeveloper to false, and restart the node.</source>
        <translation>ServiceSettings.EnableDeveloper auf false stellen und den Knoten neu starten.</translation>
    </message>
    <message>
        <source>See what that folder is.
nfs or another network file system, the same on all nodes: all is well; a local disk: use shared storage or S3, and copy the files there.</source>
        <translation>Prüfen, was dieser Ordner ist.
nfs oder ein anderes Netzwerk-Dateisystem, auf allen Knoten dasselbe: alles in Ordnung; eine lokale Platte: gemeinsamen Speicher oder S3 nutzen und die Dateien dorthin kopieren.</translation>
    </message>
    <message>
        <source>the log file of {nodes} is set to {level}</source>
        <translation>die Logdatei von {nodes} steht auf {level}</translation>
    </message>
    <message>
        <source>log level {level}</source>
        <translation>Log-Level {level}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} writes every database query to its log</source>
        <translation>
            <numerusform>{nodes} schreibt jede Datenbankabfrage ins Log</numerusform>
            <numerusform>{nodes} schreiben jede Datenbankabfrage ins Log</numerusform>
        </translation>
    </message>
    <message>
        <source>SQL tracing is on</source>
        <translation>SQL-Protokollierung ist an</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs in developer mode</source>
        <translation>
            <numerusform>{nodes} läuft im Entwicklermodus</numerusform>
            <numerusform>{nodes} laufen im Entwicklermodus</numerusform>
        </translation>
    </message>
    <message>
        <source>developer mode</source>
        <translation>Entwicklermodus</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} stores files in a local folder ({folder}): unless it is shared, the other nodes miss them</source>
        <translation>
            <numerusform>{nodes} legt Dateien in einem lokalen Ordner ab ({folder}): ist er nicht gemeinsam, fehlen sie den anderen Knoten</numerusform>
            <numerusform>{nodes} legen Dateien in einem lokalen Ordner ab ({folder}): ist er nicht gemeinsam, fehlen jedem die der anderen</numerusform>
        </translation>
    </message>
    <message>
        <source>files in a local folder</source>
        <translation>Dateien in einem lokalen Ordner</translation>
    </message>
    <message>
        <source>the read-only commands</source>
        <translation>die nur lesenden Befehle</translation>
    </message>
    <message>
        <source>all fell silent, so either the cluster or this computer&apos;s connection to it has failed</source>
        <translation>keiner antwortet mehr, also ist entweder der Cluster oder die Verbindung dieses Rechners dorthin ausgefallen</translation>
    </message>
    <message>
        <source>as {value}</source>
        <translation>als {value}</translation>
    </message>
    <message>
        <source>as the user of the ssh configuration</source>
        <translation>als Benutzer der ssh-Konfiguration</translation>
    </message>
    <message>
        <source>No result from {host} yet.</source>
        <translation>Noch kein Ergebnis von {host}.</translation>
    </message>
    <message>
        <source>Finished on {host} with exit status 0.</source>
        <translation>Auf {host} mit Exit-Status 0 beendet.</translation>
    </message>
    <message>
        <source>Failed on {host} with exit status {status}.</source>
        <translation>Auf {host} mit Exit-Status {status} fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Cancelled on {host}. It may be partly done.</source>
        <translation>Auf {host} abgebrochen. Ein Teil kann schon ausgeführt sein.</translation>
    </message>
    <message>
        <source>Timed out on {host} and was stopped. It may be partly done.</source>
        <translation>Auf {host} nach Ablauf der Zeit gestoppt. Ein Teil kann schon ausgeführt sein.</translation>
    </message>
    <message>
        <source>Ended on {host} without an exit status. It may be partly done.</source>
        <translation>Auf {host} ohne Exit-Status beendet. Ein Teil kann schon ausgeführt sein.</translation>
    </message>
    <message>
        <source>{host} rebooted before the command had a result. It may be partly done.</source>
        <translation>{host} wurde neu gestartet, bevor der Befehl ein Ergebnis hatte. Ein Teil kann schon ausgeführt sein.</translation>
    </message>
    <message>
        <source>{host} has no record of the command. It probably never started.</source>
        <translation>{host} kennt den Befehl nicht. Wahrscheinlich wurde er nie gestartet.</translation>
    </message>
    <message>
        <source>{host} asks for a password. Run the command in a terminal.</source>
        <translation>{host} verlangt ein Passwort. Führen Sie den Befehl in einem Terminal aus.</translation>
    </message>
    <message>
        <source>No longer waiting for {host}. The command may still be running.</source>
        <translation>Auf {host} wird nicht mehr gewartet. Der Befehl läuft vielleicht noch.</translation>
    </message>
    <message>
        <source>it is unknown whether the job scheduler is enabled on {nodes}: Mattermost shows JobSettings.RunScheduler only to the role System Admin</source>
        <translation>es ist unbekannt, ob der Job-Scheduler auf {nodes} eingeschaltet ist: Mattermost zeigt JobSettings.RunScheduler nur der Rolle System Admin</translation>
    </message>
    <message>
        <source>every node can reach the file store</source>
        <translation>jeder Knoten erreicht den Dateispeicher</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can reach the file store</source>
        <translation>es ist unbekannt, ob der Dateispeicher von {nodes} aus erreichbar ist</translation>
    </message>
    <message>
        <source>{nodes} cannot use the file store</source>
        <translation>der Dateispeicher ist von {nodes} aus nicht nutzbar</translation>
    </message>
    <message>
        <source>{nodes} and {peer} list each other, but a request between them over the cluster failed.</source>
        <translation>{nodes} und {peer} führen einander auf, aber eine Anfrage zwischen ihnen über den Cluster ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>the canary cannot log in on {nodes}: its account is locked after too many wrong passwords</source>
        <translation>der Canary kann sich auf {nodes} nicht anmelden: Sein Konto ist nach zu vielen falschen Passwörtern gesperrt</translation>
    </message>
    <message>
        <source>the canary cannot log in on {nodes}: its password was refused and is not sent again</source>
        <translation>der Canary kann sich auf {nodes} nicht anmelden: Sein Passwort wurde abgelehnt und wird nicht erneut gesendet</translation>
    </message>
    <message>
        <source>{setting} is on, so no role may read the member list of {nodes}</source>
        <translation>{setting} ist eingeschaltet, daher darf keine Rolle die Mitgliederliste von {nodes} lesen</translation>
    </message>
    <message>
        <source>administrators are restricted</source>
        <translation>Administratoren eingeschränkt</translation>
    </message>
    <message>
        <source>Check the user and password that the cluster file names under login, and that this account is not locked and has read access.</source>
        <translation>Prüfen Sie Benutzer und Passwort unter login in der Clusterdatei, und dass dieses Konto nicht gesperrt ist und lesen darf.</translation>
    </message>
    <message>
        <source>Correct the password that the cluster file refers to. If the account is locked, have it unlocked or its password reset.</source>
        <translation>Korrigieren Sie das Passwort, auf das die Clusterdatei verweist. Ist das Konto gesperrt, lassen Sie es entsperren oder sein Passwort zurücksetzen.</translation>
    </message>
    <message>
        <source>Set ExperimentalSettings.RestrictSystemAdmin to false on every node. While it is on, the member list, the logs and the support packet are denied to every role, so assigning one does not help.</source>
        <translation>Setzen Sie ExperimentalSettings.RestrictSystemAdmin auf jedem Knoten auf false. Solange es eingeschaltet ist, sind Mitgliederliste, Logs und Support-Paket jeder Rolle verwehrt; eine zuzuweisen hilft also nicht.</translation>
    </message>
    <message>
        <source>If it has to stay on, let Rollcall read the members from the gossip port, and the logs over ssh.</source>
        <translation>Muss es eingeschaltet bleiben, lassen Sie Rollcall die Mitglieder am Gossip-Port und die Logs über ssh lesen.</translation>
    </message>
    <message>
        <source>See what answers.
HTML or Location: a wrong port, or a proxy or login page in front of the node.</source>
        <translation>Prüfen Sie, wer antwortet.
HTML oder Location: ein falscher Port, oder vor dem Knoten steht ein Proxy oder eine Anmeldeseite.</translation>
    </message>
    <message numerus="yes">
        <source>the database or the file store does not answer; {nodes} waits for it</source>
        <translation>
            <numerusform>die Datenbank oder der Dateispeicher antwortet nicht; {nodes} wartet darauf</numerusform>
            <numerusform>die Datenbank oder der Dateispeicher antwortet nicht; {nodes} warten darauf</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} serves no API traffic: port {port} accepts connections but does not answer</source>
        <translation>
            <numerusform>{nodes} bedient keinen API-Verkehr: Port {port} nimmt Verbindungen an, antwortet aber nicht</numerusform>
            <numerusform>{nodes} bedienen keinen API-Verkehr: Port {port} nimmt Verbindungen an, antwortet aber nicht</numerusform>
        </translation>
    </message>
    <message>
        <source>serves no API traffic</source>
        <translation>bedient keinen API-Verkehr</translation>
    </message>
    <message>
        <source>database or file store hangs</source>
        <translation>Datenbank oder Dateispeicher hängt</translation>
    </message>
    <message>
        <source>See whether the database answers. With a token, Rollcall tells the two apart by itself.
124 or an error: the database is at fault; 0: go to the next step.</source>
        <translation>Prüfen Sie, ob die Datenbank antwortet. Mit einem Token unterscheidet Rollcall die beiden selbst.
124 oder ein Fehler: die Datenbank; 0: weiter.</translation>
    </message>
    <message>
        <source>See whether the file store answers.
124: the NFS server hangs; 0: check for a lock in the database, then the network to it, and S3.</source>
        <translation>Prüfen Sie, ob der Dateispeicher antwortet.
124: Der NFS-Server hängt; 0: eine Sperre in der Datenbank, das Netz dorthin oder S3.</translation>
    </message>
    <message>
        <source>this computer cannot send some requests to {nodes} ({detail})</source>
        <translation>dieser Rechner kann manche Anfragen nicht an {nodes} senden ({detail})</translation>
    </message>
    <message>
        <source>{secret} has several lines and cannot be sent</source>
        <translation>{secret} hat mehrere Zeilen und kann nicht gesendet werden</translation>
    </message>
    <message>
        <source>{secret} contains a control character and cannot be sent</source>
        <translation>{secret} enthält ein Steuerzeichen und kann nicht gesendet werden</translation>
    </message>
    <message>
        <source>{secret} contains a character outside ASCII and cannot be sent</source>
        <translation>{secret} enthält ein Zeichen außerhalb von ASCII und kann nicht gesendet werden</translation>
    </message>
    <message>
        <source>Copy the secret again, and save it on one line with nothing else beside it.</source>
        <translation>Kopieren Sie das Secret erneut und speichern Sie es allein in einer Zeile.</translation>
    </message>
    <message>
        <source>the nodes run different builds of {version}: {builds}</source>
        <translation>die Knoten laufen mit verschiedenen Builds von {version}: {builds}</translation>
    </message>
    <message>
        <source>another build</source>
        <translation>anderer Build</translation>
    </message>
    <message>
        <source>another configuration hash</source>
        <translation>anderer Konfigurations-Hash</translation>
    </message>
    <message>
        <source>plugin {plugin} is missing on some nodes</source>
        <translation>das Plugin {plugin} fehlt auf einigen Knoten</translation>
    </message>
    <message>
        <source>plugin {plugin} is installed only on {installed}</source>
        <translation>das Plugin {plugin} ist nur auf {installed} installiert</translation>
    </message>
    <message>
        <source>plugin {plugin} is missing on {missing}</source>
        <translation>das Plugin {plugin} fehlt auf {missing}</translation>
    </message>
    <message>
        <source>plugin {plugin} keeps crashing on {nodes}</source>
        <translation>das Plugin {plugin} stürzt auf {nodes} immer wieder ab</translation>
    </message>
    <message>
        <source>plugin {plugin} failed to start on {nodes}</source>
        <translation>das Plugin {plugin} konnte auf {nodes} nicht starten</translation>
    </message>
    <message>
        <source>plugin {plugin} keeps crashing</source>
        <translation>das Plugin {plugin} stürzt immer wieder ab</translation>
    </message>
    <message>
        <source>plugin {plugin} failed to start</source>
        <translation>das Plugin {plugin} konnte nicht starten</translation>
    </message>
    <message>
        <source>plugin {plugin} keeps crashing on all nodes</source>
        <translation>das Plugin {plugin} stürzt auf allen Knoten immer wieder ab</translation>
    </message>
    <message>
        <source>plugin {plugin} failed to start on all nodes</source>
        <translation>das Plugin {plugin} konnte auf keinem Knoten starten</translation>
    </message>
    <message>
        <source>plugin {plugin} failed</source>
        <translation>Plugin {plugin} ausgefallen</translation>
    </message>
    <message>
        <source>This looks like an unfinished upgrade. Finish it on the nodes that run the older version. Do not downgrade the others: the newer version may have migrated the database.</source>
        <translation>Das sieht nach einem unfertigen Upgrade aus. Schließen Sie es auf den Knoten mit der älteren Version ab. Stufen Sie die anderen nicht zurück: Die neuere Version hat die Datenbank vielleicht schon migriert.</translation>
    </message>
    <message>
        <source>If nothing differs, the hash is probably left from a node&apos;s start, which does no harm. To be sure, restart the nodes one after the other: the hashes are then equal.</source>
        <translation>Unterscheidet sich nichts, stammt der Hash wohl vom Start eines Knotens, was nicht schadet. Um sicherzugehen, starten Sie die Knoten nacheinander neu: Danach sind die Hashes gleich.</translation>
    </message>
    <message>
        <source>{nodes} has {withoutClients} goroutines besides those of its WebSockets (the others about {medianWithoutClients})</source>
        <translation>{nodes} hat {withoutClients} Goroutinen außer denen seiner WebSockets (die anderen etwa {medianWithoutClients})</translation>
    </message>
    <message>
        <source>{withoutClients} goroutines besides WebSockets, peers {medianWithoutClients}</source>
        <translation>{withoutClients} Goroutinen ohne WebSockets, andere {medianWithoutClients}</translation>
    </message>
    <message>
        <source>Switch the metrics on in the server&apos;s own configuration and let this computer reach them, or set &quot;metrics&quot;: false in the cluster file.</source>
        <translation>Schalten Sie die Metriken in der Konfiguration des Servers ein und machen Sie sie für diesen Computer erreichbar, oder setzen Sie &quot;metrics&quot;: false in der Clusterdatei.</translation>
    </message>
    <message>
        <source>clustering is on and licensed, yet each is alone</source>
        <translation>der Cluster-Betrieb ist eingeschaltet und lizenziert, doch jeder ist allein</translation>
    </message>
    <message>
        <source>they have no licence for it</source>
        <translation>sie haben keine Lizenz dafür</translation>
    </message>
    <message>
        <source>the licence for it is missing on {lacking}</source>
        <translation>die Lizenz dafür fehlt auf {lacking}</translation>
    </message>
    <message>
        <source>clustering is switched off</source>
        <translation>der Cluster-Betrieb ist ausgeschaltet</translation>
    </message>
    <message>
        <source>clustering is switched off on {lacking}</source>
        <translation>der Cluster-Betrieb ist auf {lacking} ausgeschaltet</translation>
    </message>
    <message>
        <source>{nodes} serve one address but form no cluster</source>
        <translation>{nodes} bedienen eine Adresse, bilden aber keinen Cluster</translation>
    </message>
    <message>
        <source>new messages reach only people on the same node</source>
        <translation>neue Nachrichten erreichen nur Personen auf demselben Knoten</translation>
    </message>
    <message>
        <source>Until they form a cluster, let the proxy send everyone to one node, and stop the others.</source>
        <translation>Bis sie einen Cluster bilden, lassen Sie den Proxy alle zu einem Knoten schicken, und stoppen Sie die anderen.</translation>
    </message>
    <message>
        <source>Try the gossip port of {node} here, then from another node; it must be open for TCP and UDP.
0: TCP is open; 1: refused or no route; 124: a firewall drops it.</source>
        <translation>Testen Sie den Gossip-Port von {node} hier und dann von einem anderen Knoten aus; er muss für TCP und UDP offen sein.
0: TCP ist offen; 1: abgelehnt oder keine Route; 124: eine Firewall verwirft es.</translation>
    </message>
    <message>
        <source>the nodes form no cluster</source>
        <translation>die Knoten bilden keinen Cluster</translation>
    </message>
    <message>
        <source>If its start never ends, the last lines of its log say what it waits for.</source>
        <translation>Wenn der Start nie endet, sagen die letzten Zeilen des Logs, worauf er wartet.</translation>
    </message>
    <message>
        <source>See what the node&apos;s url answers.
404: correct its path in the cluster file; 401 or 403: choose a path that needs no login.</source>
        <translation>Prüfen Sie, was die url des Knotens antwortet.
404: korrigieren Sie den Pfad in der Clusterdatei; 401 oder 403: wählen Sie einen Pfad ohne Anmeldung.</translation>
    </message>
    <message>
        <source>browsers&apos; WebSockets are refused for their origin {origin}</source>
        <translation>die WebSockets der Browser werden wegen ihres Origins {origin} abgelehnt</translation>
    </message>
    <message>
        <source>If SiteURL is right or empty, see which Host header the proxy passes on.
It must be the one that the browser sent, with its port ($http_host).</source>
        <translation>Ist SiteURL richtig oder leer, prüfen Sie, welchen Host-Header der Proxy weitergibt.
Es muss der des Browsers sein, samt Port ($http_host).</translation>
    </message>
    <message>
        <source>browsers&apos; WebSockets refused</source>
        <translation>WebSockets der Browser abgelehnt</translation>
    </message>
    <message>
        <source>Take a thread dump before any restart, because the evidence is lost with the process.
Many threads BLOCKED or waiting in the same place: that place is the cause.</source>
        <translation>Erstellen Sie vor jedem Neustart einen Thread-Dump, denn mit dem Prozess gehen die Hinweise verloren.
Viele Threads BLOCKED oder an derselben Stelle wartend: dort liegt die Ursache.</translation>
    </message>
    <message>
        <source>Ask the traffic port on the gateway&apos;s own machine.
Any status: the gateway works, so look at the network or a firewall; 000: it hangs.</source>
        <translation>Fragen Sie den Port für API-Verkehr auf dem Rechner des Gateways.
Irgendein Status: das Gateway arbeitet, prüfen Sie also Netz und Firewall; 000: es hängt.</translation>
    </message>
    <message>
        <source>If it hangs, take the gateway out of the proxy and restart it.</source>
        <translation>Wenn es hängt, nehmen Sie das Gateway aus dem Proxy und starten Sie es neu.</translation>
    </message>
    <message>
        <source>health</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>membership</source>
        <translation>Mitglieder</translation>
    </message>
    <message>
        <source>configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>metrics</source>
        <translation>Metriken</translation>
    </message>
    <message>
        <source>proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>enable them on the server and open their port</source>
        <translation>auf dem Server einschalten und den Port öffnen</translation>
    </message>
    <message>
        <source>no token</source>
        <translation>kein Token</translation>
    </message>
    <message>
        <source>add one to the cluster file</source>
        <translation>in der Clusterdatei ergänzen</translation>
    </message>
    <message>
        <source>no login</source>
        <translation>keine Anmeldung</translation>
    </message>
    <message>
        <source>a secret was not sent</source>
        <translation>ein Secret wurde nicht gesendet</translation>
    </message>
    <message>
        <source>see the finding</source>
        <translation>siehe Befund</translation>
    </message>
    <message>
        <source>replace them</source>
        <translation>bitte ersetzen</translation>
    </message>
    <message>
        <source>access denied</source>
        <translation>Zugriff verweigert</translation>
    </message>
    <message>
        <source>not offered by the server</source>
        <translation>vom Server nicht angeboten</translation>
    </message>
    <message>
        <source>switched off in the cluster file</source>
        <translation>in der Clusterdatei ausgeschaltet</translation>
    </message>
    <message>
        <source>no usable answer</source>
        <translation>keine brauchbare Antwort</translation>
    </message>
    <message>
        <source>no other member is listed</source>
        <translation>kein anderes Mitglied ist aufgeführt</translation>
    </message>
    <message>
        <source>no public address</source>
        <translation>keine öffentliche Adresse</translation>
    </message>
    <message>
        <source>add publicUrl to the cluster file</source>
        <translation>publicUrl in der Clusterdatei ergänzen</translation>
    </message>
    <message>
        <source>not asked yet</source>
        <translation>noch nicht abgefragt</translation>
    </message>
    <message>
        <source>{reason}: {remedy}</source>
        <translation>{reason}: {remedy}</translation>
    </message>
    <message>
        <source>{aspect} of {nodes}</source>
        <translation>{aspect} von {nodes}</translation>
    </message>
    <message>
        <source>Not checked: {gaps}.</source>
        <translation>Nicht geprüft: {gaps}.</translation>
    </message>
    <message numerus="yes">
        <source>there is {count} more problem</source>
        <translation>
            <numerusform>es gibt {count} weiteres Problem</numerusform>
            <numerusform>es gibt {count} weitere Probleme</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is stopped for the upgrade</source>
        <translation>
            <numerusform>{nodes} ist für das Upgrade gestoppt</numerusform>
            <numerusform>{nodes} sind für das Upgrade gestoppt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is stopped for planned work</source>
        <translation>
            <numerusform>{nodes} ist für geplante Arbeiten gestoppt</numerusform>
            <numerusform>{nodes} sind für geplante Arbeiten gestoppt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is being upgraded</source>
        <translation>
            <numerusform>{nodes} wird gerade aktualisiert</numerusform>
            <numerusform>{nodes} werden gerade aktualisiert</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>planned work on {nodes} is under way</source>
        <translation>
            <numerusform>an {nodes} laufen geplante Arbeiten</numerusform>
            <numerusform>an {nodes} laufen geplante Arbeiten</numerusform>
        </translation>
    </message>
    <message>
        <source>an upgrade is under way</source>
        <translation>ein Upgrade läuft</translation>
    </message>
    <message>
        <source>checks are paused; the last one found no problem</source>
        <translation>die Prüfungen sind angehalten; die letzte fand kein Problem</translation>
    </message>
    <message>
        <source>checks are paused</source>
        <translation>die Prüfungen sind angehalten</translation>
    </message>
    <message>
        <source>no node is known to be serving</source>
        <translation>von keinem Knoten ist bekannt, dass er in Betrieb ist</translation>
    </message>
    <message numerus="yes">
        <source>{count} of {all} nodes is serving</source>
        <translation>
            <numerusform>{count} von {all} Knoten ist in Betrieb</numerusform>
            <numerusform>{count} von {all} Knoten sind in Betrieb</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing recent is known of {nodes}</source>
        <translation>von {nodes} ist nichts Aktuelles bekannt</translation>
    </message>
    <message>
        <source>Then choose Probe Now, or start Rollcall again. It holds a refused password back, because repeating it would lock the account.</source>
        <translation>Wählen Sie dann „Jetzt abfragen“, oder starten Sie Rollcall neu. Ein abgelehntes Passwort wird zurückgehalten, weil Wiederholungen das Konto sperren würden.</translation>
    </message>
    <message>
        <source>Set ClusterSettings.ClusterName to the same value on all nodes, and restart them.</source>
        <translation>Setzen Sie ClusterSettings.ClusterName auf allen Knoten auf denselben Wert und starten Sie sie neu.</translation>
    </message>
    <message>
        <source>See on the node whether the server listens: sudo ss -Hltun &apos;sport = :8074&apos;.</source>
        <translation>Prüfen Sie auf dem Knoten, ob der Server lauscht: sudo ss -Hltun &apos;sport = :8074&apos;.</translation>
    </message>
    <message>
        <source>Set ClusterSettings.EnableGossipEncryption to the same value everywhere: stop all nodes first, then start them.</source>
        <translation>Setzen Sie ClusterSettings.EnableGossipEncryption überall auf denselben Wert: Stoppen Sie zuerst alle Knoten und starten Sie sie dann.</translation>
    </message>
    <message>
        <source>Set ClusterSettings.ReadOnlyConfig to true, or store the configuration in the database.</source>
        <translation>Setzen Sie ClusterSettings.ReadOnlyConfig auf true oder speichern Sie die Konfiguration in der Datenbank.</translation>
    </message>
    <message>
        <source>Mount the same shared storage on all nodes or use S3, and copy the files that are on local disks.</source>
        <translation>Binden Sie auf allen Knoten denselben gemeinsamen Speicher ein oder verwenden Sie S3, und kopieren Sie die Dateien von den lokalen Datenträgern.</translation>
    </message>
    <message>
        <source>Migrate to PostgreSQL before the upgrade to Mattermost 11.</source>
        <translation>Migrieren Sie vor dem Upgrade auf Mattermost 11 zu PostgreSQL.</translation>
    </message>
    <message>
        <source>Set JobSettings.RunScheduler to true on all nodes.</source>
        <translation>Setzen Sie JobSettings.RunScheduler auf allen Knoten auf true.</translation>
    </message>
    <message>
        <source>Set JobSettings.RunJobs to true on all nodes.</source>
        <translation>Setzen Sie JobSettings.RunJobs auf allen Knoten auf true.</translation>
    </message>
    <message>
        <source>Make sure that the service runs and starts at boot (with systemd: systemctl enable --now).</source>
        <translation>Stellen Sie sicher, dass der Dienst läuft und beim Hochfahren startet (mit systemd: systemctl enable --now).</translation>
    </message>
    <message>
        <source>Allow the service at least 65536 open files (with systemd: LimitNOFILE), and restart the node.</source>
        <translation>Erlauben Sie dem Dienst mindestens 65536 offene Dateien (mit systemd: LimitNOFILE) und starten Sie den Knoten neu.</translation>
    </message>
    <message>
        <source>Allow the service at least 8192 processes (with systemd: LimitNPROC), and restart the node.</source>
        <translation>Erlauben Sie dem Dienst mindestens 8192 Prozesse (mit systemd: LimitNPROC) und starten Sie den Knoten neu.</translation>
    </message>
    <message>
        <source>Put the recommended values into a file in /etc/sysctl.d, and run sudo sysctl --system.</source>
        <translation>Tragen Sie die empfohlenen Werte in eine Datei in /etc/sysctl.d ein und führen Sie sudo sysctl --system aus.</translation>
    </message>
    <message>
        <source>Put net.ipv4.ip_local_reserved_ports = 8065,8067,8074 into a file in /etc/sysctl.d, and run sudo sysctl --system.</source>
        <translation>Tragen Sie net.ipv4.ip_local_reserved_ports = 8065,8067,8074 in eine Datei in /etc/sysctl.d ein und führen Sie sudo sysctl --system aus.</translation>
    </message>
    <message>
        <source>Turn time synchronisation on: sudo timedatectl set-ntp true.</source>
        <translation>Schalten Sie die Zeitsynchronisierung ein: sudo timedatectl set-ntp true.</translation>
    </message>
    <message>
        <source>Free some space, or enlarge the disk; df -P shows which one it is.</source>
        <translation>Geben Sie Speicherplatz frei oder vergrößern Sie den Datenträger; df -P zeigt, welcher es ist.</translation>
    </message>
    <message>
        <source>Run sudo setcap cap_net_bind_service=+ep on the server&apos;s program, and again after each upgrade.</source>
        <translation>Führen Sie sudo setcap cap_net_bind_service=+ep für das Serverprogramm aus, auch nach jedem Upgrade.</translation>
    </message>
    <message>
        <source>Correct the server lines of the upstream block, then reload nginx.</source>
        <translation>Korrigieren Sie die server-Zeilen im upstream-Block und laden Sie nginx neu.</translation>
    </message>
    <message>
        <source>Add the missing lines to that location, then reload nginx.</source>
        <translation>Ergänzen Sie die fehlenden Zeilen in diesem location-Block und laden Sie nginx neu.</translation>
    </message>
    <message>
        <source>Correct max_fails or the path of the health checks, then reload nginx.</source>
        <translation>Korrigieren Sie max_fails oder den Pfad der Zustandsprüfungen und laden Sie nginx neu.</translation>
    </message>
    <message>
        <source>Raise client_max_body_size to Mattermost&apos;s maximum file size, then reload nginx.</source>
        <translation>Erhöhen Sie client_max_body_size auf die maximale Dateigröße von Mattermost und laden Sie nginx neu.</translation>
    </message>
    <message>
        <source>Move the nodes to different machines.</source>
        <translation>Verteilen Sie die Knoten auf verschiedene Maschinen.</translation>
    </message>
    <message>
        <source>Undo the step {step} by hand. Rollcall no longer has commands for it.</source>
        <translation>Machen Sie den Schritt {step} von Hand rückgängig. Rollcall hat dafür keine Befehle mehr.</translation>
    </message>
    <message>
        <source>The steps or their commands have changed since this procedure was interrupted. Rollcall checks again that it is safe to continue. Read the commands before you run them.</source>
        <translation>Die Schritte oder ihre Befehle haben sich seit der Unterbrechung geändert. Rollcall prüft erneut, ob es sicher weitergehen kann. Lesen Sie die Befehle, bevor Sie sie ausführen.</translation>
    </message>
    <message>
        <source>Docker prints the container&apos;s name.</source>
        <translation>Docker gibt den Namen des Containers aus.</translation>
    </message>
    <message>
        <source>location {location} lacks proxy_http_version 1.1, so nginx forwards WebSocket upgrades as HTTP/1.0, which not every server accepts</source>
        <translation>in location {location} fehlt proxy_http_version 1.1, daher leitet nginx WebSocket-Upgrades als HTTP/1.0 weiter, was nicht jeder Server annimmt</translation>
    </message>
    <message>
        <source>the proxy is not nginx, so its configuration was not checked</source>
        <translation>der Proxy ist kein nginx, daher wurde seine Konfiguration nicht geprüft</translation>
    </message>
    <message>
        <source>Restarted</source>
        <translation>Neu gestartet</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>Gesund</translation>
    </message>
    <message>
        <source>Version {version}</source>
        <translation>Version {version}</translation>
    </message>
    <message>
        <source>Same configuration</source>
        <translation>Gleiche Konfiguration</translation>
    </message>
    <message>
        <source>New configuration in use</source>
        <translation>Neue Konfiguration geladen</translation>
    </message>
    <message>
        <source>Database migrated</source>
        <translation>Datenbank migriert</translation>
    </message>
    <message>
        <source>In the cluster</source>
        <translation>Im Cluster</translation>
    </message>
    <message>
        <source>Out of the cluster</source>
        <translation>Nicht im Cluster</translation>
    </message>
    <message>
        <source>Load like the others</source>
        <translation>Last wie bei den anderen</translation>
    </message>
    <message>
        <source>Reached through the proxy</source>
        <translation>Durch den Proxy erreichbar</translation>
    </message>
    <message>
        <source>No more requests from users</source>
        <translation>Keine Anfragen von Benutzern mehr</translation>
    </message>
    <message>
        <source>Clocks agree</source>
        <translation>Uhren stimmen überein</translation>
    </message>
    <message>
        <source>Proxy stopped</source>
        <translation>Proxy gestoppt</translation>
    </message>
    <message>
        <source>Proxy leads to a node</source>
        <translation>Proxy führt zu einem Knoten</translation>
    </message>
    <message>
        <source>{condition}: {nodes}</source>
        <translation>{condition}: {nodes}</translation>
    </message>
    <message>
        <source>This is no complete dump by mysqldump: its first or last line is missing.</source>
        <translation>Das ist kein vollständiger Dump von mysqldump: Die erste oder letzte Zeile fehlt.</translation>
    </message>
    <message>
        <source>Which node the proxy leads to cannot be told: its answers name none, and too few requests were counted. A header X-Upstream with the node&apos;s address would tell.</source>
        <translation>Zu welchem Knoten der Proxy führt, ist nicht erkennbar: Seine Antworten nennen keinen, und es wurden zu wenige Anfragen gezählt. Ein Header X-Upstream mit der Adresse des Knotens würde es zeigen.</translation>
    </message>
    <message>
        <source>HAProxy reports {nodes} as {status}.</source>
        <translation>HAProxy meldet {nodes} als {status}.</translation>
    </message>
    <message>
        <source>HAProxy reports {nodes} as {status}, not {wanted}.</source>
        <translation>HAProxy meldet {nodes} als {status}, nicht als {wanted}.</translation>
    </message>
    <message>
        <source>Counting the requests to {nodes}.</source>
        <translation>Die Anfragen an {nodes} werden gezählt.</translation>
    </message>
    <message>
        <source>By the nodes&apos; counters, requests go to the other nodes and not to {nodes}.</source>
        <translation>Laut den Zählern gehen Anfragen an die anderen Knoten und nicht an {nodes}.</translation>
    </message>
    <message>
        <source>By the nodes&apos; counters, users&apos; requests reach {nodes}.</source>
        <translation>Laut den Zählern erreichen Anfragen von Benutzern {nodes}.</translation>
    </message>
    <message>
        <source>The release data is {days} days old. Look for newer patches and upgrade notes on the vendor&apos;s pages.</source>
        <translation>Die Release-Daten sind {days} Tage alt. Suchen Sie beim Hersteller nach neueren Patches und Upgrade-Hinweisen.</translation>
    </message>
    <message>
        <source>Nothing is known about version {major}: its requirements and migrations may prevent this upgrade. Read its upgrade notes, then override this (--allow-unknown-major).</source>
        <translation>Über Version {major} ist nichts bekannt: Ihre Anforderungen und Migrationen können dieses Upgrade verhindern. Lesen Sie die Upgrade-Hinweise und übergehen Sie dies dann (--allow-unknown-major).</translation>
    </message>
    <message>
        <source>Nothing is known about version {major}. You chose to plan it anyway.</source>
        <translation>Über Version {major} ist nichts bekannt. Sie planen sie trotzdem.</translation>
    </message>
    <message>
        <source>No checksum is known for this download of {to}. The steps check the vendor&apos;s signature instead.</source>
        <translation>Für diesen Download von {to} ist keine Prüfsumme bekannt. Die Schritte prüfen stattdessen die Signatur des Herstellers.</translation>
    </message>
    <message>
        <source>Before each stage, all background migrations must be finished. Check every database under Admin &gt; Monitoring &gt; Background migrations; the API lists only the newest 20.</source>
        <translation>Vor jeder Etappe müssen alle Hintergrundmigrationen abgeschlossen sein. Prüfen Sie jede Datenbank unter Admin &gt; Monitoring &gt; Background migrations; die API nennt nur die neuesten 20.</translation>
    </message>
    <message>
        <source>Is this done?</source>
        <translation>Ist das erledigt?</translation>
    </message>
    <message>
        <source>Roll back to {from}</source>
        <translation>Zurückrollen auf {from}</translation>
    </message>
    <message>
        <source>Roll back</source>
        <translation>Zurückrollen</translation>
    </message>
    <message>
        <source>No requests through the proxy were measured.</source>
        <translation>Es wurden keine Anfragen über den Proxy gemessen.</translation>
    </message>
    <message>
        <source>{failed} of {requests} test requests through the proxy failed.</source>
        <translation>{failed} von {requests} Testanfragen über den Proxy fehlgeschlagen.</translation>
    </message>
    <message>
        <source>The database schema has not moved.</source>
        <translation>Das Datenbankschema ist unverändert.</translation>
    </message>
    <message>
        <source>The database schema has moved: the new version applied migrations.</source>
        <translation>Das Datenbankschema hat sich geändert: Die neue Version hat Migrationen angewendet.</translation>
    </message>
    <message>
        <source>The database schema may have moved: the new version may have started, and its migrations were not seen.</source>
        <translation>Das Datenbankschema kann sich geändert haben: Die neue Version ist vielleicht gestartet, und ihre Migrationen waren nicht zu sehen.</translation>
    </message>
    <message>
        <source>What users experienced</source>
        <translation>Auswirkung auf die Benutzer</translation>
    </message>
    <message>
        <source>Complete. Every condition held.</source>
        <translation>Abgeschlossen. Alle Prüfpunkte waren erfüllt.</translation>
    </message>
    <message>
        <source>Complete, with overridden conditions.</source>
        <translation>Abgeschlossen, mit übergangenen Prüfpunkten.</translation>
    </message>
    <message>
        <source>Overridden conditions</source>
        <translation>Übergangene Prüfpunkte</translation>
    </message>
    <message>
        <source>Longest gap without a good answer: {value}.</source>
        <translation>Längste Zeit ohne erfolgreiche Antwort: {value}.</translation>
    </message>
    <message>
        <source>No gap in service was seen.</source>
        <translation>Es war kein Ausfall zu sehen.</translation>
    </message>
    <message>
        <source>Incident: {value}</source>
        <translation>Vorfall: {value}</translation>
    </message>
    <message>
        <source>Interruptions of the procedure: {value}.</source>
        <translation>Unterbrechungen des Ablaufs: {value}.</translation>
    </message>
    <message>
        <source>Overridden conditions: {value}.</source>
        <translation>Übergangene Prüfpunkte: {value}.</translation>
    </message>
    <message>
        <source>The first server may still be migrating the database. Read its log, and do not stop it while a migration runs.</source>
        <translation>Der erste Server migriert vielleicht noch die Datenbank. Lesen Sie sein Log und stoppen Sie ihn nicht während einer Migration.</translation>
    </message>
    <message>
        <source>The service was not started, or it fails to start. Read its log, then fix the cause or roll back.</source>
        <translation>Der Dienst wurde nicht gestartet oder startet nicht. Lesen Sie sein Log und beheben Sie die Ursache oder rollen Sie zurück.</translation>
    </message>
    <message>
        <source>The command was not run, it names another service, or something restarts the service. Check install.service in the cluster file.</source>
        <translation>Der Befehl wurde nicht ausgeführt, er nennt einen anderen Dienst, oder etwas startet den Dienst neu. Prüfen Sie install.service in der Clusterdatei.</translation>
    </message>
    <message>
        <source>The service runs from other files than those that were replaced. Check install.path in the cluster file.</source>
        <translation>Der Dienst läuft aus anderen Dateien als den ersetzten. Prüfen Sie install.path in der Clusterdatei.</translation>
    </message>
    <message>
        <source>The nodes probably cannot reach each other&apos;s gossip port. Check the firewall, and the cluster name on each node.</source>
        <translation>Die Knoten erreichen vermutlich den Gossip-Port der anderen nicht. Prüfen Sie die Firewall und den Clusternamen auf jedem Knoten.</translation>
    </message>
    <message>
        <source>The change has not taken effect in the proxy. Check that it names this node, and repeat it on any second proxy.</source>
        <translation>Die Änderung wirkt im Proxy noch nicht. Prüfen Sie, ob sie diesen Knoten nennt, und wiederholen Sie sie auf einem zweiten Proxy, falls vorhanden.</translation>
    </message>
    <message>
        <source>Sticky clients, a second proxy or an integration still reach the node. Find them, or override this if they may be cut off.</source>
        <translation>Gebundene Clients, ein zweiter Proxy oder eine Integration erreichen den Knoten noch. Finden Sie sie, oder übergehen Sie dies, wenn sie getrennt werden dürfen.</translation>
    </message>
    <message>
        <source>Read the node&apos;s log and its findings, then fix the cause or roll back.</source>
        <translation>Lesen Sie Log und Befunde des Knotens und beheben Sie die Ursache oder rollen Sie zurück.</translation>
    </message>
    <message>
        <source>Do not run this step until this is fixed.</source>
        <translation>Führen Sie diesen Schritt erst aus, wenn dies behoben ist.</translation>
    </message>
    <message>
        <source>Wait: it is not known whether this step is still safe.</source>
        <translation>Warten Sie: Es ist unklar, ob dieser Schritt noch sicher ist.</translation>
    </message>
    <message>
        <source>The proxy leads to {nodes} again. Repeat the draining before you go on.</source>
        <translation>Der Proxy führt wieder zu {nodes}. Wiederholen Sie das Herausnehmen, bevor Sie fortfahren.</translation>
    </message>
    <message>
        <source>Do not stop {nodes}; put it back into the proxy.</source>
        <translation>Stoppen Sie {nodes} nicht; nehmen Sie ihn wieder in den Proxy auf.</translation>
    </message>
    <message>
        <source>Do not stop {nodes}; put them back into the proxy.</source>
        <translation>Stoppen Sie {nodes} nicht; nehmen Sie sie wieder in den Proxy auf.</translation>
    </message>
    <message>
        <source>The nodes that should serve are failing. Bring them back first, or roll back to start {nodes} again.</source>
        <translation>Die Knoten, die bedienen sollten, fallen aus. Stellen Sie sie zuerst wieder her, oder rollen Sie zurück, um {nodes} wieder zu starten.</translation>
    </message>
    <message>
        <source>{elapsed} so far; {nodes} took {first}.</source>
        <translation>Bisher {elapsed}; bei {nodes} waren es {first}.</translation>
    </message>
    <message>
        <source>{elapsed} so far.</source>
        <translation>Bisher {elapsed}.</translation>
    </message>
    <message>
        <source>This step has stalled.</source>
        <translation>Dieser Schritt kommt nicht voran.</translation>
    </message>
    <message>
        <source>A command is still running. Read its output before you stop it.</source>
        <translation>Ein Befehl läuft noch. Lesen Sie seine Ausgabe, bevor Sie ihn stoppen.</translation>
    </message>
    <message>
        <source>Every command of the step succeeded on its host.</source>
        <translation>Jeder Befehl des Schritts war auf seinem Host erfolgreich.</translation>
    </message>
    <message>
        <source>See whether HAProxy runs and how it rates each node.
No connection: start it; DOWN: its check of that node fails; MAINT or DRAIN: the node was taken out.</source>
        <translation>Prüfen Sie, ob HAProxy läuft und wie er jeden Knoten bewertet.
Keine Verbindung: starten Sie ihn; DOWN: seine Prüfung des Knotens schlägt fehl; MAINT oder DRAIN: der Knoten wurde herausgenommen.</translation>
    </message>
    <message>
        <source>Look at the proxy&apos;s own configuration and log, or pass this finding to whoever runs it.</source>
        <translation>Sehen Sie in Konfiguration und Log des Proxys nach, oder geben Sie diesen Befund an dessen Betreiber weiter.</translation>
    </message>
    <message>
        <source>HAProxy sends no new clients to {nodes}: its state there is {proxyStatus}</source>
        <translation>HAProxy schickt keine neuen Clients zu {nodes}: der Zustand dort ist {proxyStatus}</translation>
    </message>
    <message>
        <source>Decide whether {from} can use the database</source>
        <translation>Entscheiden, ob {from} die Datenbank nutzen kann</translation>
    </message>
    <message>
        <source>Did every command succeed?</source>
        <translation>War jeder Befehl erfolgreich?</translation>
    </message>
    <message>
        <source>Install and start Mattermost {to} on {nodes}</source>
        <translation>Mattermost {to} auf {nodes} installieren und starten</translation>
    </message>
    <message>
        <source>Install {from} again on {nodes}. The package started the new version, so the database may have the new schema.</source>
        <translation>Installieren Sie wieder {from} auf {nodes}. Das Paket hat die neue Version gestartet, daher kann die Datenbank das neue Schema haben.</translation>
    </message>
    <message>
        <source>Is everything done that the upgrade notes for {to} ask for beforehand, and is MySQL new enough for it?</source>
        <translation>Ist alles erledigt, was die Upgrade-Hinweise für {to} vorab verlangen, und ist MySQL neu genug?</translation>
    </message>
    <message>
        <source>It cannot be seen where the proxy leads. Did it stop sending users to {nodes}?</source>
        <translation>Wohin der Proxy führt, ist nicht zu sehen. Hat er aufgehört, Benutzer zu {nodes} zu schicken?</translation>
    </message>
    <message>
        <source>It cannot be seen where the proxy leads. Does it send users to {nodes}?</source>
        <translation>Wohin der Proxy führt, ist nicht zu sehen. Schickt er Benutzer zu {nodes}?</translation>
    </message>
    <message>
        <source>It cannot be seen where the proxy leads. Does it send users to {serving}?</source>
        <translation>Wohin der Proxy führt, ist nicht zu sehen. Schickt er Benutzer zu {serving}?</translation>
    </message>
    <message>
        <source>It gets no users until it reports that it is ready.</source>
        <translation>Er bekommt erst Benutzer, wenn er sich bereit meldet.</translation>
    </message>
    <message>
        <source>No checksum is known for this download. Does gpgv report a good signature on {nodes}?</source>
        <translation>Für diesen Download ist keine Prüfsumme bekannt. Meldet gpgv auf {nodes} eine korrekte Signatur?</translation>
    </message>
    <message>
        <source>No command fails, and the last one names {to}. If it does not run, check install.arch and the version of glibc.</source>
        <translation>Kein Befehl schlägt fehl, und der letzte nennt {to}. Läuft er nicht, prüfen Sie install.arch und die Version von glibc.</translation>
    </message>
    <message>
        <source>No output. Migrations take seconds, or minutes with many posts.</source>
        <translation>Keine Ausgabe. Migrationen dauern Sekunden, bei vielen Beiträgen Minuten.</translation>
    </message>
    <message>
        <source>Open WebSockets close, and their clients connect to another server.</source>
        <translation>Offene WebSockets werden geschlossen, und ihre Clients verbinden sich mit einem anderen Server.</translation>
    </message>
    <message>
        <source>Paste the output of grep. Or confirm that there is a dump that can be read.</source>
        <translation>Fügen Sie die Ausgabe von grep ein. Oder bestätigen Sie, dass es einen lesbaren Dump gibt.</translation>
    </message>
    <message>
        <source>Paste the output of sha256sum. Or confirm that it ends in OK on {nodes}.</source>
        <translation>Fügen Sie die Ausgabe von sha256sum ein. Oder bestätigen Sie, dass sie auf {nodes} mit OK endet.</translation>
    </message>
    <message>
        <source>Please put {places} into the proxy for {cluster} now, and tell me when it is done.</source>
        <translation>Bitte nehmen Sie {places} jetzt in den Proxy für {cluster} auf und geben Sie mir danach Bescheid.</translation>
    </message>
    <message>
        <source>Please take {places} out of the proxy for {cluster} now, for sticky clients too, and tell me when it is done.</source>
        <translation>Bitte nehmen Sie {places} jetzt aus dem Proxy für {cluster}, auch für gebundene Clients, und geben Sie mir danach Bescheid.</translation>
    </message>
    <message>
        <source>Put {from} back on {nodes}</source>
        <translation>{from} auf {nodes} wiederherstellen</translation>
    </message>
    <message>
        <source>Some releases need a setting, a plugin or a newer database before the first server is upgraded.</source>
        <translation>Manche Releases brauchen vor dem Upgrade des ersten Servers eine Einstellung, ein Plugin oder eine neuere Datenbank.</translation>
    </message>
    <message>
        <source>Start the service on {nodes}</source>
        <translation>Dienst auf {nodes} starten</translation>
    </message>
    <message>
        <source>Stop the service on {nodes}</source>
        <translation>Dienst auf {nodes} stoppen</translation>
    </message>
    <message>
        <source>The database already has the new schema, so the port should open soon.</source>
        <translation>Die Datenbank hat schon das neue Schema, daher sollte sich der Port bald öffnen.</translation>
    </message>
    <message>
        <source>The node&apos;s new state is shown. If it is not, check proxy.backend and proxyName in the cluster file. Do not reload HAProxy while a node is out: that puts it back.</source>
        <translation>Der neue Zustand des Knotens wird angezeigt. Falls nicht, prüfen Sie proxy.backend und proxyName in der Clusterdatei. Laden Sie HAProxy nicht neu, solange ein Knoten draußen ist: Das nimmt ihn wieder auf.</translation>
    </message>
    <message>
        <source>The other nodes with the same role keep serving.</source>
        <translation>Die anderen Knoten mit derselben Rolle bedienen weiter.</translation>
    </message>
    <message>
        <source>The package starts the server as soon as it is installed. From then on, the database may have the new schema.</source>
        <translation>Das Paket startet den Server gleich nach der Installation. Ab dann kann die Datenbank das neue Schema haben.</translation>
    </message>
    <message>
        <source>The version of MySQL.</source>
        <translation>Die Version von MySQL.</translation>
    </message>
    <message>
        <source>These commands are untried: they follow AWS&apos;s reference. Check the result in the target group.</source>
        <translation>Diese Befehle sind nicht erprobt: Sie folgen der Referenz von AWS. Prüfen Sie das Ergebnis in der Zielgruppe.</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen every node ready.</source>
        <translation>Das ist erst erledigt, wenn Rollcall jeden Knoten bereit gesehen hat.</translation>
    </message>
    <message>
        <source>This stops every part of GitLab on the node, including its database, Redis or Gitaly if they run there.</source>
        <translation>Das stoppt jeden Teil von GitLab auf dem Knoten, auch Datenbank, Redis oder Gitaly, falls sie dort laufen.</translation>
    </message>
    <message>
        <source>grep lists the tables of the dump, Posts among them, and ends with &quot;Dump completed&quot;.</source>
        <translation>grep nennt die Tabellen des Dumps, darunter Posts, und endet mit „Dump completed“.</translation>
    </message>
    <message>
        <source>nginx says that the test is successful, and the node&apos;s line is shown. If no line is shown, check proxy.site and proxyName in the cluster file.</source>
        <translation>nginx meldet einen erfolgreichen Test, und die Zeile des Knotens wird angezeigt. Fehlt sie, prüfen Sie proxy.site und proxyName in der Clusterdatei.</translation>
    </message>
    <message>
        <source>The steps assume that the proxy is nginx. If it is not, set proxy.kind in the cluster file.</source>
        <translation>Die Schritte setzen nginx als Proxy voraus. Andernfalls setzen Sie proxy.kind in der Clusterdatei.</translation>
    </message>
    <message>
        <source>Not restarted, because no other node has the same role: {names}.</source>
        <translation>Nicht neu gestartet, weil kein anderer Knoten dieselbe Rolle hat: {names}.</translation>
    </message>
    <message>
        <source>Leave {nodes} running and in the proxy until the other nodes serve again.</source>
        <translation>Lassen Sie {nodes} laufen und im Proxy, bis die anderen Knoten wieder arbeiten.</translation>
    </message>
    <message>
        <source>Ask whoever runs the proxy to send users to {nodes} again.</source>
        <translation>Bitten Sie den Betreiber des Proxys, Benutzer wieder zu {nodes} zu leiten.</translation>
    </message>
    <message>
        <source>From the log: {cause}</source>
        <translation>Aus dem Log: {cause}</translation>
    </message>
    <message>
        <source>a start of {nodes} failed</source>
        <translation>ein Start von {nodes} ist fehlgeschlagen</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} cannot start</source>
        <translation>
            <numerusform>{nodes} kann nicht starten</numerusform>
            <numerusform>{nodes} können nicht starten</numerusform>
        </translation>
    </message>
    <message>
        <source>{count} requests failed with {status} on {nodes}</source>
        <translation>{count} Anfragen scheiterten auf {nodes} mit {status}</translation>
    </message>
    <message>
        <source>{nodes} logged the same error {count} times</source>
        <translation>im Log von {nodes} steht {count}-mal derselbe Fehler</translation>
    </message>
    <message>
        <source>Read the lines before its first occurrence, and see what was changed at that time. If only one node logs it, compare that node with the others.</source>
        <translation>Lesen Sie die Zeilen vor dem ersten Auftreten und prüfen Sie, was damals geändert wurde. Meldet ihn nur ein Knoten, vergleichen Sie diesen mit den anderen.</translation>
    </message>
    <message>
        <source>Fix what the error names, then start the server. Do not restart other nodes until then: they may fail in the same way.</source>
        <translation>Beheben Sie, was der Fehler nennt, und starten Sie den Server. Starten Sie bis dahin keine anderen Knoten neu: Sie könnten ebenso scheitern.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} started {starts} times in {spanMs}</source>
        <translation>
            <numerusform>{nodes} ist {starts}-mal in {spanMs} gestartet</numerusform>
            <numerusform>{nodes} sind {starts}-mal in {spanMs} gestartet</numerusform>
        </translation>
    </message>
    <message>
        <source>cannot start</source>
        <translation>startet nicht</translation>
    </message>
    <message>
        <source>repeated error</source>
        <translation>wiederholter Fehler</translation>
    </message>
    <message>
        <source>{nodes} logged a known problem</source>
        <translation>im Log von {nodes} steht ein bekanntes Problem</translation>
    </message>
    <message>
        <source>known problem</source>
        <translation>bekanntes Problem</translation>
    </message>
    <message>
        <source>Renew the licence and upload it in the System Console.</source>
        <translation>Verlängern Sie die Lizenz und laden Sie sie in der System Console hoch.</translation>
    </message>
    <message>
        <source>the licence expired on {date}, and clustering needs one</source>
        <translation>die Lizenz ist am {date} abgelaufen, und der Cluster braucht eine</translation>
    </message>
    <message>
        <source>the licence expires on {date}, and clustering needs one</source>
        <translation>die Lizenz läuft am {date} ab, und der Cluster braucht eine</translation>
    </message>
    <message>
        <source>licence ends</source>
        <translation>Lizenz läuft ab</translation>
    </message>
    <message>
        <source>{clause}: {why}</source>
        <translation>{clause}: {why}</translation>
    </message>
    <message>
        <source>not readable over the API</source>
        <translation>über die API nicht lesbar</translation>
    </message>
    <message>
        <source>add an ssh login and agree to its commands</source>
        <translation>ssh-Zugang eintragen und seinen Befehlen zustimmen</translation>
    </message>
    <message>
        <source>only read on demand</source>
        <translation>nur bei Bedarf gelesen</translation>
    </message>
    <message>
        <source>Add binary_parameters=yes to the data source, or run the pooler in session mode.</source>
        <translation>Ergänzen Sie binary_parameters=yes in der Datenquelle, oder betreiben Sie den Pooler im Session-Modus.</translation>
    </message>
    <message>
        <source>Another version used that number. Start no further node, and plan the upgrade in the guide to find a supported path.</source>
        <translation>Eine andere Version hat diese Nummer belegt. Starten Sie keinen weiteren Knoten, und planen Sie das Upgrade in der Anleitung, um einen unterstützten Weg zu finden.</translation>
    </message>
    <message>
        <source>Back up the database, then convert all its tables to the database&apos;s default collation.</source>
        <translation>Sichern Sie die Datenbank und stellen Sie alle Tabellen auf ihre Standard-Collation um.</translation>
    </message>
    <message>
        <source>Check that the service finds config.json or MM_CONFIG, and that MM_SQLSETTINGS_DATASOURCE reaches the process.</source>
        <translation>Prüfen Sie, ob der Dienst config.json oder MM_CONFIG findet und MM_SQLSETTINGS_DATASOURCE den Prozess erreicht.</translation>
    </message>
    <message>
        <source>Check that this server version supports the database in MM_CONFIG, including its SQL mode.</source>
        <translation>Prüfen Sie, ob diese Serverversion die Datenbank in MM_CONFIG samt ihrem SQL-Modus unterstützt.</translation>
    </message>
    <message>
        <source>Check the proxy&apos;s limits for body size and time.</source>
        <translation>Prüfen Sie die Größen- und Zeitgrenzen des Proxys.</translation>
    </message>
    <message>
        <source>ClusterSettings.AdvertiseAddress of {nodes} is {1}, which other machines cannot reach</source>
        <translation>ClusterSettings.AdvertiseAddress von {nodes} ist {1}, was andere Rechner nicht erreichen</translation>
    </message>
    <message>
        <source>Correct SqlSettings.DataSource on this node. Percent-encode special characters in the user name and password.</source>
        <translation>Korrigieren Sie SqlSettings.DataSource auf diesem Knoten. Sonderzeichen in Benutzername und Passwort brauchen Prozentkodierung.</translation>
    </message>
    <message>
        <source>Correct the setting on every node.</source>
        <translation>Korrigieren Sie die Einstellung auf jedem Knoten.</translation>
    </message>
    <message>
        <source>Correct the setting that the error names, in the configuration or the environment, and start the server.</source>
        <translation>Korrigieren Sie die genannte Einstellung in Konfiguration oder Umgebung, und starten Sie den Server.</translation>
    </message>
    <message>
        <source>Deactivate accounts, or license more users.</source>
        <translation>Deaktivieren Sie Konten, oder lizenzieren Sie mehr Benutzer.</translation>
    </message>
    <message>
        <source>ElasticsearchSettings.ConnectionURL of {nodes} points to localhost, so nodes may search different indexes</source>
        <translation>ElasticsearchSettings.ConnectionURL von {nodes} zeigt auf localhost, sodass Knoten in verschiedenen Indizes suchen können</translation>
    </message>
    <message>
        <source>FileSettings.AmazonS3Bucket is empty on {nodes}</source>
        <translation>FileSettings.AmazonS3Bucket ist auf {nodes} leer</translation>
    </message>
    <message>
        <source>Find out whether the other nodes run and reach the gossip port.</source>
        <translation>Prüfen Sie, ob die anderen Knoten laufen und den Gossip-Port erreichen.</translation>
    </message>
    <message>
        <source>Free space on that disk, or enlarge it.</source>
        <translation>Schaffen Sie Platz auf dieser Platte, oder vergrößern Sie sie.</translation>
    </message>
    <message>
        <source>GOMAXPROCS of {nodes} is {1}, above the processor limit of {2}</source>
        <translation>GOMAXPROCS von {nodes} ist {1}, über der Prozessorgrenze von {2}</translation>
    </message>
    <message>
        <source>GOMEMLIMIT of {nodes} is {1}, not below the memory limit of {2}</source>
        <translation>GOMEMLIMIT von {nodes} ist {1}, nicht unter der Speichergrenze von {2}</translation>
    </message>
    <message>
        <source>Give the server more memory.</source>
        <translation>Geben Sie dem Server mehr Speicher.</translation>
    </message>
    <message>
        <source>Give the server more processor time, or add a node.</source>
        <translation>Geben Sie dem Server mehr Rechenzeit, oder ergänzen Sie einen Knoten.</translation>
    </message>
    <message>
        <source>Let the server reach the instance metadata service; in a container, its hop limit must be at least 2.</source>
        <translation>Lassen Sie den Server den Metadatendienst der Instanz erreichen; im Container muss das Hop-Limit mindestens 2 sein.</translation>
    </message>
    <message>
        <source>Lower it to fit the container&apos;s limit.</source>
        <translation>Senken Sie den Wert passend zur Grenze des Containers.</translation>
    </message>
    <message>
        <source>Mount a writable volume there, or change the path. For the local socket, that is LocalModeSocketLocation.</source>
        <translation>Hängen Sie dort ein beschreibbares Volume ein, oder ändern Sie den Pfad. Für den lokalen Socket ist das LocalModeSocketLocation.</translation>
    </message>
    <message>
        <source>MySQL tables have different collations</source>
        <translation>MySQL-Tabellen haben verschiedene Collations</translation>
    </message>
    <message>
        <source>Plan an upgrade in the guide.</source>
        <translation>Planen Sie ein Upgrade in der Anleitung.</translation>
    </message>
    <message>
        <source>PostgreSQL is too old for this version</source>
        <translation>PostgreSQL ist für diese Version zu alt</translation>
    </message>
    <message>
        <source>Raise the container&apos;s pids_limit or the service&apos;s TasksMax.</source>
        <translation>Erhöhen Sie pids_limit des Containers oder TasksMax des Dienstes.</translation>
    </message>
    <message>
        <source>Raise the service&apos;s LimitNOFILE.</source>
        <translation>Erhöhen Sie LimitNOFILE des Dienstes.</translation>
    </message>
    <message>
        <source>Read warning.txt in the packet.</source>
        <translation>Lesen Sie warning.txt im Paket.</translation>
    </message>
    <message>
        <source>Run production servers on Linux.</source>
        <translation>Betreiben Sie Produktivserver unter Linux.</translation>
    </message>
    <message>
        <source>ServiceSettings.SiteURL is empty on {nodes}</source>
        <translation>ServiceSettings.SiteURL ist auf {nodes} leer</translation>
    </message>
    <message>
        <source>Set ServiceSettings.SiteURL to the address that users open, or add that address to AllowCorsFrom.</source>
        <translation>Setzen Sie ServiceSettings.SiteURL auf die Adresse, die Benutzer öffnen, oder ergänzen Sie diese in AllowCorsFrom.</translation>
    </message>
    <message>
        <source>SqlSettings.DataSource is not a valid address</source>
        <translation>SqlSettings.DataSource ist keine gültige Adresse</translation>
    </message>
    <message>
        <source>Test the file store in the System Console, and check the store&apos;s own log.</source>
        <translation>Testen Sie den Dateispeicher in der System Console, und lesen Sie sein eigenes Log.</translation>
    </message>
    <message>
        <source>Turn on hot_standby_feedback on the replica, or raise max_standby_streaming_delay.</source>
        <translation>Schalten Sie hot_standby_feedback auf dem Replikat ein, oder erhöhen Sie max_standby_streaming_delay.</translation>
    </message>
    <message>
        <source>Upgrade PostgreSQL first, or go back to the previous server version.</source>
        <translation>Aktualisieren Sie zuerst PostgreSQL, oder kehren Sie zur vorigen Serverversion zurück.</translation>
    </message>
    <message>
        <source>Use Redis as the cache.</source>
        <translation>Verwenden Sie Redis als Cache.</translation>
    </message>
    <message>
        <source>WebSockets are refused because of their origin</source>
        <translation>WebSockets werden wegen ihres Origins abgelehnt</translation>
    </message>
    <message>
        <source>a path is on a read-only file system</source>
        <translation>ein Pfad liegt auf einem schreibgeschützten Dateisystem</translation>
    </message>
    <message>
        <source>a process of {nodes} was killed for lack of memory</source>
        <translation>ein Prozess von {nodes} wurde wegen Speichermangels beendet</translation>
    </message>
    <message>
        <source>a replica cancels queries to keep up with the primary</source>
        <translation>ein Replikat bricht Abfragen ab, um dem Primärserver zu folgen</translation>
    </message>
    <message>
        <source>a setting is invalid</source>
        <translation>eine Einstellung ist ungültig</translation>
    </message>
    <message>
        <source>each node has its own cache, although there are {1} users</source>
        <translation>jeder Knoten hat seinen eigenen Cache, obwohl es {1} Benutzer gibt</translation>
    </message>
    <message>
        <source>it could not create more threads</source>
        <translation>es ließen sich keine weiteren Threads anlegen</translation>
    </message>
    <message>
        <source>it uses the built-in default data source (mattermost_test), so its configuration was not loaded</source>
        <translation>die eingebaute Standard-Datenquelle (mattermost_test) ist in Gebrauch, die Konfiguration wurde also nicht geladen</translation>
    </message>
    <message>
        <source>only {1} of {2} nodes are connected</source>
        <translation>nur {1} von {2} Knoten sind verbunden</translation>
    </message>
    <message>
        <source>only {1} of {2} nodes are in the packet</source>
        <translation>nur {1} von {2} Knoten sind im Paket</translation>
    </message>
    <message>
        <source>only {1} of {2} of memory is available on {nodes}</source>
        <translation>auf {nodes} sind nur {1} von {2} Speicher verfügbar</translation>
    </message>
    <message>
        <source>queries lose their prepared statements, as behind PgBouncer in transaction mode</source>
        <translation>Abfragen verlieren ihre Prepared Statements, wie hinter PgBouncer im Transaktionsmodus</translation>
    </message>
    <message>
        <source>support for the version of {nodes} ended on {1}</source>
        <translation>der Support für die Version von {nodes} endete am {1}</translation>
    </message>
    <message>
        <source>support for the version of {nodes} ends on {1}</source>
        <translation>der Support für die Version von {nodes} endet am {1}</translation>
    </message>
    <message>
        <source>the container of {nodes} uses {1} of {2}</source>
        <translation>der Container von {nodes} belegt {1} von {2}</translation>
    </message>
    <message>
        <source>the credentials of the S3 role cannot be fetched</source>
        <translation>die Zugangsdaten der S3-Rolle lassen sich nicht abrufen</translation>
    </message>
    <message>
        <source>the file store&apos;s disk on {nodes} is nearly full: {1} of {2} is free</source>
        <translation>die Platte des Dateispeichers auf {nodes} ist fast voll: {1} von {2} sind frei</translation>
    </message>
    <message>
        <source>the licence allows no more users</source>
        <translation>die Lizenz erlaubt keine weiteren Benutzer</translation>
    </message>
    <message>
        <source>the licence expired on {1}, and clustering needs one</source>
        <translation>die Lizenz ist am {1} abgelaufen, und der Cluster braucht eine</translation>
    </message>
    <message>
        <source>the licence expires on {1}, and clustering needs one</source>
        <translation>die Lizenz läuft am {1} ab, und der Cluster braucht eine</translation>
    </message>
    <message>
        <source>the load of {nodes} is {1} (cores: {2})</source>
        <translation>die Last von {nodes} ist {1} (Kerne: {2})</translation>
    </message>
    <message>
        <source>the migration of the configuration store failed</source>
        <translation>die Migration des Konfigurationsspeichers ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>the migration&apos;s number is already in db_migrations</source>
        <translation>die Nummer der Migration steht schon in db_migrations</translation>
    </message>
    <message>
        <source>the processor limit held back {nodes} in {1} of {2} periods</source>
        <translation>die Prozessorgrenze bremste {nodes} in {1} von {2} Perioden</translation>
    </message>
    <message>
        <source>the server could not collect the whole packet: {1}</source>
        <translation>der Server konnte nicht das ganze Paket sammeln: {1}</translation>
    </message>
    <message>
        <source>the server may not read or write config.json</source>
        <translation>der Server darf config.json nicht lesen oder schreiben</translation>
    </message>
    <message>
        <source>the system of {nodes} is {1}</source>
        <translation>das System von {nodes} ist {1}</translation>
    </message>
    <message>
        <source>the version of {nodes} is neither the newest nor an extended support release</source>
        <translation>die Version von {nodes} ist weder die neueste noch eine mit verlängertem Support</translation>
    </message>
    <message>
        <source>uploads arrive cut off</source>
        <translation>Uploads kommen abgeschnitten an</translation>
    </message>
    <message>
        <source>uploads fail</source>
        <translation>Uploads scheitern</translation>
    </message>
    <message>
        <source>{1} of {2} file descriptors are in use on {nodes}</source>
        <translation>auf {nodes} sind {1} von {2} Dateideskriptoren belegt</translation>
    </message>
    <message>
        <source>{1} of {2} licensed seats are used</source>
        <translation>{1} von {2} lizenzierten Plätzen sind belegt</translation>
    </message>
    <message>
        <source>{pattern} (on {nodes}).</source>
        <translation>{pattern} (auf {nodes}).</translation>
    </message>
    <message>
        <source>the latest runs of the jobs are unknown</source>
        <translation>die letzten Läufe der Jobs sind unbekannt</translation>
    </message>
    <message>
        <source>none of these jobs has failed or is stuck: {types}</source>
        <translation>keiner dieser Jobs ist fehlgeschlagen oder hängt: {types}</translation>
    </message>
    <message>
        <source>the status of the primary database server is unknown</source>
        <translation>der Status des primären Datenbankservers ist unbekannt</translation>
    </message>
    <message>
        <source>no problem was found on the database servers: {nodes}</source>
        <translation>auf den Datenbankservern wurde kein Problem gefunden: {nodes}</translation>
    </message>
    <message>
        <source>the status of {nodes} is unknown without a working database.login</source>
        <translation>der Status von {nodes} ist ohne funktionierendes database.login unbekannt</translation>
    </message>
    <message>
        <source>no replica streams from the primary</source>
        <translation>kein Replikat streamt vom Primärserver</translation>
    </message>
    <message>
        <source>the slowest replica is {size} behind</source>
        <translation>das langsamste Replikat liegt {size} zurück</translation>
    </message>
    <message>
        <source>SqlSettings.MaxOpenConns of {nodes} is unknown</source>
        <translation>SqlSettings.MaxOpenConns von {nodes} ist unbekannt</translation>
    </message>
    <message>
        <source>the nodes may open {demand} connections, and the primary accepts {available}</source>
        <translation>die Knoten dürfen {demand} Verbindungen öffnen, und der Primärserver nimmt {available} an</translation>
    </message>
    <message>
        <source>session {pid} ({session}) has had a transaction open for {time}, which can block a migration</source>
        <translation>Sitzung {pid} ({session}) hat seit {time} eine Transaktion offen, was eine Migration blockieren kann</translation>
    </message>
    <message>
        <source>the migration lock in db_lock is taken, so a starting node will wait for it</source>
        <translation>die Migrationssperre in db_lock ist belegt, ein startender Knoten wartet also darauf</translation>
    </message>
    <message>
        <source>no dump runs, and no transaction is older than a minute</source>
        <translation>es läuft kein Dump, und keine Transaktion ist älter als eine Minute</translation>
    </message>
    <message>
        <source>ClusterDiscovery cannot be read; grant the monitoring role SELECT on it</source>
        <translation>ClusterDiscovery ist nicht lesbar; geben Sie der Überwachungsrolle SELECT darauf</translation>
    </message>
    <message>
        <source>more servers use this database than the cluster file lists: {hosts}</source>
        <translation>mehr Server nutzen diese Datenbank, als die Clusterdatei nennt: {hosts}</translation>
    </message>
    <message>
        <source>ClusterDiscovery has no stale rows</source>
        <translation>ClusterDiscovery hat keine veralteten Zeilen</translation>
    </message>
    <message>
        <source>ClusterDiscovery has stale rows, which starting nodes try to join: {hosts}</source>
        <translation>ClusterDiscovery hat veraltete Zeilen, die startende Knoten zu erreichen versuchen: {hosts}</translation>
    </message>
    <message>
        <source>the primary is tuned as Mattermost suggests</source>
        <translation>der Primärserver ist so eingestellt, wie Mattermost vorschlägt</translation>
    </message>
    <message>
        <source>as a hint, these differ from what Mattermost suggests for 32 GB of memory (in brackets): {settings}</source>
        <translation>als Hinweis: diese weichen von Mattermosts Vorschlag für 32 GB Speicher (in Klammern) ab: {settings}</translation>
    </message>
    <message>
        <source>Lower SqlSettings.MaxOpenConns or raise max_connections, unless a pooler stands between them.</source>
        <translation>Senken Sie SqlSettings.MaxOpenConns oder erhöhen Sie max_connections, sofern kein Pooler dazwischen steht.</translation>
    </message>
    <message>
        <source>Wait until it ends before you start a new version.</source>
        <translation>Warten Sie das Ende ab, bevor Sie eine neue Version starten.</translation>
    </message>
    <message>
        <source>Stop forgotten servers, and delete the rows of those that are gone.</source>
        <translation>Stoppen Sie vergessene Server, und löschen Sie die Zeilen entfernter Server.</translation>
    </message>
    <message>
        <source>The status of {server} has not been read since.</source>
        <translation>Der Status von {server} wurde seither nicht gelesen.</translation>
    </message>
    <message>
        <source>{server} is not a replica, or its replay is paused.</source>
        <translation>{server} ist kein Replikat, oder das Einspielen ist angehalten.</translation>
    </message>
    <message>
        <source>{server} is not streaming.</source>
        <translation>{server} streamt nicht.</translation>
    </message>
    <message>
        <source>{server} is {size} behind {primary}.</source>
        <translation>{server} liegt {size} hinter {primary}.</translation>
    </message>
    <message>
        <source>No primary answers to compare {server} with.</source>
        <translation>Kein Primärserver antwortet, mit dem sich {server} vergleichen ließe.</translation>
    </message>
    <message>
        <source>{server} is read-only.</source>
        <translation>{server} ist schreibgeschützt.</translation>
    </message>
    <message>
        <source>{server} answers, and may take writes.</source>
        <translation>{server} antwortet und nimmt womöglich Schreibzugriffe an.</translation>
    </message>
    <message>
        <source>{server} refuses connections.</source>
        <translation>{server} lehnt Verbindungen ab.</translation>
    </message>
    <message>
        <source>{server} is silent, which does not prove that it is stopped. Override this only once its machine is switched off.</source>
        <translation>{server} antwortet nicht, was keinen Stopp beweist. Übergehen Sie dies erst, wenn der Rechner ausgeschaltet ist.</translation>
    </message>
    <message>
        <source>Transactions that write on {server}: {count}.</source>
        <translation>Schreibende Transaktionen auf {server}: {count}.</translation>
    </message>
    <message>
        <source>{server} still streams, so its primary may be running.</source>
        <translation>{server} streamt noch, sein Primärserver läuft also womöglich.</translation>
    </message>
    <message>
        <source>No other server answers as a primary.</source>
        <translation>Kein anderer Server antwortet als Primärserver.</translation>
    </message>
    <message>
        <source>{server} has left recovery and is on timeline {timeline}.</source>
        <translation>{server} hat die Wiederherstellung verlassen und ist auf Timeline {timeline}.</translation>
    </message>
    <message>
        <source>This output is from a database that {server} does not replicate.</source>
        <translation>Diese Ausgabe stammt von einer Datenbank, die {server} nicht repliziert.</translation>
    </message>
    <message>
        <source>{server} has replayed the old primary&apos;s last checkpoint, so no commit is lost.</source>
        <translation>{server} hat den letzten Checkpoint des alten Primärservers eingespielt, kein Commit geht verloren.</translation>
    </message>
    <message>
        <source>{server} has not replayed the old primary&apos;s last checkpoint. Promoting it now can lose commits.</source>
        <translation>{server} hat den letzten Checkpoint des alten Primärservers nicht eingespielt. Hochstufen kann jetzt Commits verlieren.</translation>
    </message>
    <message>
        <source>{server} has caught up</source>
        <translation>{server} hat aufgeholt</translation>
    </message>
    <message>
        <source>Nobody writes to {server}</source>
        <translation>Niemand schreibt auf {server}</translation>
    </message>
    <message>
        <source>{server} takes no writes</source>
        <translation>{server} nimmt keine Schreibzugriffe an</translation>
    </message>
    <message>
        <source>No primary besides {server}</source>
        <translation>Kein Primärserver außer {server}</translation>
    </message>
    <message>
        <source>{server} is the primary</source>
        <translation>{server} ist der Primärserver</translation>
    </message>
    <message>
        <source>This is not the English output of pg_controldata.</source>
        <translation>Dies ist nicht die englische Ausgabe von pg_controldata.</translation>
    </message>
    <message>
        <source>The server was not shut down cleanly as a primary, so the replica may lack its last commits.</source>
        <translation>Der Server wurde nicht sauber als Primärserver beendet, dem Replikat können also die letzten Commits fehlen.</translation>
    </message>
    <message>
        <source>The server was shut down cleanly.</source>
        <translation>Der Server wurde sauber beendet.</translation>
    </message>
    <message>
        <source>{release} needs {software} {version} or later, but the server runs {seen}. Upgrade it first.</source>
        <translation>{release} braucht {software} {version} oder neuer, der Server hat aber {seen}. Aktualisieren Sie ihn zuerst.</translation>
    </message>
    <message>
        <source>The migration lock cannot be read. The monitoring role needs SELECT on db_lock and db_migrations.</source>
        <translation>Die Migrationssperre ist nicht lesbar. Die Überwachungsrolle braucht SELECT auf db_lock und db_migrations.</translation>
    </message>
    <message>
        <source>No node holds the migration lock.</source>
        <translation>Kein Knoten hält die Migrationssperre.</translation>
    </message>
    <message>
        <source>The migration lock is left over: nobody renews it. Starting nodes wait until {time} UTC, unless you delete its row from db_lock once no migration runs.</source>
        <translation>Die Migrationssperre ist übrig geblieben: niemand erneuert sie. Startende Knoten warten bis {time} UTC, außer Sie löschen ihre Zeile aus db_lock, sobald keine Migration läuft.</translation>
    </message>
    <message>
        <source>A migration is running: its lock is alive. Do not stop the server.</source>
        <translation>Eine Migration läuft: ihre Sperre wird erneuert. Stoppen Sie den Server nicht.</translation>
    </message>
    <message>
        <source>The migration lock is taken. Do not stop the server.</source>
        <translation>Die Migrationssperre ist belegt. Stoppen Sie den Server nicht.</translation>
    </message>
    <message>
        <source>Last finished migration: {migration}.</source>
        <translation>Letzte abgeschlossene Migration: {migration}.</translation>
    </message>
    <message>
        <source>Index build on {table}: {phase}.</source>
        <translation>Indexaufbau auf {table}: {phase}.</translation>
    </message>
    <message>
        <source>Statements wait for session {pid} ({session}).</source>
        <translation>Anweisungen warten auf Sitzung {pid} ({session}).</translation>
    </message>
    <message>
        <source>this computer cannot reach the database server {nodes} ({reason}), but the cluster reaches its database</source>
        <translation>dieser Computer erreicht den Datenbankserver {nodes} nicht ({reason}), der Cluster erreicht aber seine Datenbank</translation>
    </message>
    <message numerus="yes">
        <source>the database server {nodes} is down: {reason}</source>
        <translation>
            <numerusform>der Datenbankserver {nodes} ist ausgefallen: {reason}</numerusform>
            <numerusform>die Datenbankserver {nodes} sind ausgefallen: {reason}</numerusform>
        </translation>
    </message>
    <message>
        <source>the database replica {replica} lags by {size}</source>
        <translation>das Datenbankreplikat {replica} liegt {size} zurück</translation>
    </message>
    <message>
        <source>the database replica {replica} lags by {lagSeconds}</source>
        <translation>das Datenbankreplikat {replica} liegt {lagSeconds} zurück</translation>
    </message>
    <message>
        <source>{connections} of {most} connections of the database pool {name} are in use on {nodes}</source>
        <translation>{connections} von {most} Verbindungen des Datenbankpools {name} sind auf {nodes} belegt</translation>
    </message>
    <message>
        <source>the database server {nodes} has no free connections</source>
        <translation>der Datenbankserver {nodes} hat keine freien Verbindungen</translation>
    </message>
    <message>
        <source>{connections} of {most} connections are in use on the database server {nodes}</source>
        <translation>{connections} von {most} Verbindungen sind auf dem Datenbankserver {nodes} belegt</translation>
    </message>
    <message>
        <source>session {pid} ({session}) has blocked other statements on {nodes} for {waitedSeconds}</source>
        <translation>Sitzung {pid} ({session}) blockiert seit {waitedSeconds} andere Anweisungen auf {nodes}</translation>
    </message>
    <message>
        <source>commits on {nodes} have waited {waitedSeconds} for a synchronous replica</source>
        <translation>Commits auf {nodes} warten seit {waitedSeconds} auf ein synchrones Replikat</translation>
    </message>
    <message>
        <source>the replication slot {name} on {nodes} has lost WAL that its replica needs</source>
        <translation>der Replikationsslot {name} auf {nodes} hat WAL verloren, das sein Replikat braucht</translation>
    </message>
    <message>
        <source>the unused replication slot {name} retains {size} of WAL on {nodes}</source>
        <translation>der ungenutzte Replikationsslot {name} hält {size} WAL auf {nodes} zurück</translation>
    </message>
    <message>
        <source>the status of {nodes} cannot be read: {detail}</source>
        <translation>der Status von {nodes} ist nicht lesbar: {detail}</translation>
    </message>
    <message>
        <source>the status of {nodes} cannot be read: the role {user} is not a member of pg_monitor</source>
        <translation>der Status von {nodes} ist nicht lesbar: die Rolle {user} gehört nicht zu pg_monitor</translation>
    </message>
    <message>
        <source>See whether PostgreSQL answers on its own machine.
accepting connections: a firewall or listen_addresses keeps others out; rejecting connections: it is starting or stopping; no response: it is stopped or hangs.</source>
        <translation>Prüfen Sie, ob PostgreSQL auf seinem Rechner antwortet.
accepting connections: eine Firewall oder listen_addresses sperrt andere aus; rejecting connections: es startet oder stoppt; no response: es ist gestoppt oder hängt.</translation>
    </message>
    <message>
        <source>Read why it stopped, and check for a full disk.</source>
        <translation>Lesen Sie, warum es stoppte, und prüfen Sie, ob die Platte voll ist.</translation>
    </message>
    <message>
        <source>If it was the primary and will not come back, promote a replica with the guide&apos;s database failover.</source>
        <translation>War es der Primärserver und kommt er nicht zurück, stufen Sie ein Replikat mit dem Datenbank-Failover der Anleitung hoch.</translation>
    </message>
    <message>
        <source>Start the primary again. If it will not come back, promote a replica with the guide&apos;s database failover.</source>
        <translation>Starten Sie den Primärserver wieder. Kommt er nicht zurück, stufen Sie ein Replikat mit dem Datenbank-Failover der Anleitung hoch.</translation>
    </message>
    <message>
        <source>Find out on each server who is connected. {newest} has the newest timeline, so it was promoted last.</source>
        <translation>Prüfen Sie auf jedem Server, wer verbunden ist. {newest} hat die neueste Timeline, wurde also zuletzt hochgestuft.</translation>
    </message>
    <message>
        <source>Point all nodes to one server and stop the other. Dump it before you rebuild it as a replica, because it may hold rows of its own.</source>
        <translation>Richten Sie alle Knoten auf einen Server und stoppen Sie den anderen. Sichern Sie ihn vor dem Neuaufbau als Replikat, denn er kann eigene Zeilen haben.</translation>
    </message>
    <message>
        <source>Find where writing was switched off. Managed services do this when the disk is full.</source>
        <translation>Finden Sie heraus, wo das Schreiben abgeschaltet wurde. Verwaltete Dienste tun das bei voller Platte.</translation>
    </message>
    <message>
        <source>Check whether a limit such as max_connections was raised on the primary first.
A line from this pause: raise it here too and restart, because resuming would stop the server; no such line: somebody paused the replay.</source>
        <translation>Prüfen Sie, ob eine Grenze wie max_connections zuerst auf dem Primärserver erhöht wurde.
Eine Zeile zu dieser Pause: auch hier erhöhen und neu starten, denn Fortsetzen würde den Server stoppen; keine solche Zeile: jemand hat das Einspielen angehalten.</translation>
    </message>
    <message>
        <source>Unless it was paused on purpose, resume the replay.</source>
        <translation>Setzen Sie das Einspielen fort, sofern es nicht absichtlich angehalten wurde.</translation>
    </message>
    <message>
        <source>On the replica, see whether the WAL arrives.
paused is t: the replay is paused; waiting is large: its disk or a long query holds up the replay; waiting is 0: the network or the primary is slow.</source>
        <translation>Prüfen Sie auf dem Replikat, ob das WAL ankommt.
paused ist t: das Einspielen ist angehalten; waiting ist groß: die Platte oder eine lange Abfrage hält es auf; waiting ist 0: Netz oder Primärserver sind langsam.</translation>
    </message>
    <message>
        <source>If it does not catch up, stop the nodes from reading from it. Until then users may miss what they just wrote.</source>
        <translation>Holt es nicht auf, lassen Sie die Knoten nicht mehr davon lesen. Bis dahin sehen Benutzer gerade Geschriebenes womöglich nicht.</translation>
    </message>
    <message>
        <source>Read why it cannot stream.
could not connect: check the primary, its pg_hba.conf and the password; has already been removed: rebuild the replica.</source>
        <translation>Lesen Sie, warum es nicht streamen kann.
could not connect: Primärserver, pg_hba.conf und Passwort prüfen; has already been removed: das Replikat neu aufbauen.</translation>
    </message>
    <message>
        <source>See who holds the connections.
Many idle: lower the nodes&apos; pool sizes; many active: look for slow queries or a lock.</source>
        <translation>Prüfen Sie, wer die Verbindungen hält.
Viele idle: die Pools der Knoten verkleinern; viele active: langsame Abfragen oder eine Sperre suchen.</translation>
    </message>
    <message>
        <source>If the database is fast and has free connections, raise SqlSettings.MaxOpenConns.</source>
        <translation>Ist die Datenbank schnell und hat freie Verbindungen, erhöhen Sie SqlSettings.MaxOpenConns.</translation>
    </message>
    <message>
        <source>A prepared transaction holds the lock. Ask its owner to commit it or roll it back.</source>
        <translation>Eine vorbereitete Transaktion hält die Sperre. Bitten Sie den Eigentümer, sie abzuschließen oder zurückzurollen.</translation>
    </message>
    <message>
        <source>See which replica is required, and bring it back.</source>
        <translation>Prüfen Sie, welches Replikat verlangt wird, und bringen Sie es zurück.</translation>
    </message>
    <message>
        <source>If it will not come back, let commits go on without it. A failover can then lose them.</source>
        <translation>Kommt es nicht zurück, lassen Sie Commits ohne es zu. Ein Failover kann sie dann verlieren.</translation>
    </message>
    <message>
        <source>Check how much disk space is left, and start the replica that uses the slot.</source>
        <translation>Prüfen Sie den freien Plattenplatz, und starten Sie das Replikat, das den Slot nutzt.</translation>
    </message>
    <message>
        <source>If that replica is gone for good, drop the slot.</source>
        <translation>Ist das Replikat endgültig weg, löschen Sie den Slot.</translation>
    </message>
    <message>
        <source>Rebuild each index. Writes go on meanwhile. Repeating a migration does not repair it.</source>
        <translation>Bauen Sie jeden Index neu auf. Schreibzugriffe laufen weiter. Eine wiederholte Migration repariert ihn nicht.</translation>
    </message>
    <message>
        <source>Check database.login, database.name and database.tls in the cluster file, and that pg_hba.conf admits this computer.</source>
        <translation>Prüfen Sie database.login, database.name und database.tls in der Clusterdatei, und ob pg_hba.conf diesen Computer zulässt.</translation>
    </message>
    <message>
        <source>On the primary, let the role read the statistics.</source>
        <translation>Erlauben Sie der Rolle auf dem Primärserver, die Statistiken zu lesen.</translation>
    </message>
    <message numerus="yes">
        <source>the database has no primary: {nodes} is a read-only replica</source>
        <translation>
            <numerusform>die Datenbank hat keinen Primärserver: {nodes} ist ein schreibgeschütztes Replikat</numerusform>
            <numerusform>die Datenbank hat keinen Primärserver: {nodes} sind schreibgeschützte Replikate</numerusform>
        </translation>
    </message>
    <message>
        <source>no primary</source>
        <translation>kein Primärserver</translation>
    </message>
    <message>
        <source>the database has more than one primary: {nodes} accept writes</source>
        <translation>die Datenbank hat mehr als einen Primärserver: {nodes} nehmen Schreibzugriffe an</translation>
    </message>
    <message>
        <source>more than one primary</source>
        <translation>mehrere Primärserver</translation>
    </message>
    <message>
        <source>the primary database server {nodes} is set to read-only</source>
        <translation>der primäre Datenbankserver {nodes} ist auf schreibgeschützt gestellt</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>schreibgeschützt</translation>
    </message>
    <message>
        <source>replica lags</source>
        <translation>Replikat im Rückstand</translation>
    </message>
    <message numerus="yes">
        <source>the database replica {nodes} is not streaming from a primary</source>
        <translation>
            <numerusform>das Datenbankreplikat {nodes} streamt von keinem Primärserver</numerusform>
            <numerusform>die Datenbankreplikate {nodes} streamen von keinem Primärserver</numerusform>
        </translation>
    </message>
    <message>
        <source>not streaming</source>
        <translation>streamt nicht</translation>
    </message>
    <message>
        <source>database connections run out</source>
        <translation>Verbindungen gehen aus</translation>
    </message>
    <message>
        <source>statements are blocked</source>
        <translation>Anweisungen blockiert</translation>
    </message>
    <message>
        <source>unused replication slot</source>
        <translation>ungenutzter Replikationsslot</translation>
    </message>
    <message>
        <source>an interrupted build left invalid indexes on {nodes}: {indexes}</source>
        <translation>ein abgebrochener Aufbau hinterließ ungültige Indizes auf {nodes}: {indexes}</translation>
    </message>
    <message>
        <source>invalid index</source>
        <translation>ungültiger Index</translation>
    </message>
    <message>
        <source>transaction ids on {nodes} approach wraparound: the oldest is {value} transactions old</source>
        <translation>die Transaktions-IDs auf {nodes} nähern sich dem Überlauf: die älteste ist {value} Transaktionen alt</translation>
    </message>
    <message>
        <source>wraparound approaches</source>
        <translation>Überlauf naht</translation>
    </message>
    <message>
        <source>status cannot be read</source>
        <translation>Status nicht lesbar</translation>
    </message>
    <message>
        <source>the latest {name} job failed</source>
        <translation>der letzte Job {name} ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>Fix the cause, then run the job again from the System Console. The log of the node that ran it has the details.</source>
        <translation>Beheben Sie die Ursache und starten Sie den Job in der System Console erneut. Das Log seines Knotens nennt Einzelheiten.</translation>
    </message>
    <message>
        <source>Check that JobSettings.RunJobs is on for at least one node. If the job&apos;s node was restarted, cancel the job in the System Console and start it again.</source>
        <translation>Prüfen Sie, ob JobSettings.RunJobs auf mindestens einem Knoten an ist. Wurde der Knoten des Jobs neu gestartet, brechen Sie den Job in der System Console ab und starten ihn erneut.</translation>
    </message>
    <message>
        <source>Test the connection under System Console &gt; Environment &gt; Elasticsearch. If it works, restart the node, because older versions connect only at startup.</source>
        <translation>Testen Sie die Verbindung unter System Console &gt; Environment &gt; Elasticsearch. Klappt sie, starten Sie den Knoten neu, denn ältere Versionen verbinden sich nur beim Start.</translation>
    </message>
    <message>
        <source>job failed</source>
        <translation>Job fehlgeschlagen</translation>
    </message>
    <message>
        <source>the latest {name} job has made no progress for {waitedSeconds}</source>
        <translation>der letzte Job {name} kommt seit {waitedSeconds} nicht voran</translation>
    </message>
    <message>
        <source>job is stuck</source>
        <translation>Job hängt</translation>
    </message>
    <message>
        <source>search engine not in use</source>
        <translation>Suchmaschine ungenutzt</translation>
    </message>
    <message>
        <source>jobs</source>
        <translation>Jobs</translation>
    </message>
    <message>
        <source>no login, so only reachability</source>
        <translation>keine Anmeldung, daher nur Erreichbarkeit</translation>
    </message>
    <message>
        <source>add database.login to the cluster file</source>
        <translation>database.login in die Clusterdatei eintragen</translation>
    </message>
    <message>
        <source>not verified, so whoever answers there can ask for the password in clear</source>
        <translation>nicht verifiziert, wer dort antwortet, kann also das Passwort im Klartext verlangen</translation>
    </message>
    <message>
        <source>Add a search replica or a search engine.</source>
        <translation>Fügen Sie ein Suchreplikat oder eine Suchmaschine hinzu.</translation>
    </message>
    <message>
        <source>Check that {newPrimary} can take over</source>
        <translation>Prüfen, ob {newPrimary} übernehmen kann</translation>
    </message>
    <message>
        <source>Check the replicas, and that the licence includes them.</source>
        <translation>Prüfen Sie die Replikate, und ob die Lizenz sie umfasst.</translation>
    </message>
    <message>
        <source>It must be a copy of {oldPrimary} that has replayed everything. Under Patroni or a managed service, use its switchover instead of this procedure.</source>
        <translation>Es muss eine Kopie von {oldPrimary} sein, die alles eingespielt hat. Nutzen Sie unter Patroni oder einem verwalteten Dienst stattdessen dessen Umschaltung.</translation>
    </message>
    <message>
        <source>Its old data stays beside the new copy, so the disk needs room for both. {newPrimary} must admit {replicationUser} for replication from there; a password goes into ~postgres/.pgpass. Point other replicas to {newPrimary} too.</source>
        <translation>Die alten Daten bleiben neben der neuen Kopie, die Platte braucht also Platz für beide. {newPrimary} muss {replicationUser} von dort zur Replikation zulassen; ein Passwort gehört in ~postgres/.pgpass. Richten Sie auch andere Replikate auf {newPrimary}.</translation>
    </message>
    <message>
        <source>Make {newPrimary} the primary of the database</source>
        <translation>{newPrimary} zum Primärserver der Datenbank machen</translation>
    </message>
    <message>
        <source>Nobody may write while the primary changes. Users cannot work until the nodes start again.</source>
        <translation>Niemand darf schreiben, während der Primärserver wechselt. Benutzer können erst wieder arbeiten, wenn die Knoten starten.</translation>
    </message>
    <message>
        <source>Paste the output of pg_controldata. Or confirm that {oldPrimary} is stopped and cannot start as a primary again.</source>
        <translation>Fügen Sie die Ausgabe von pg_controldata ein. Oder bestätigen Sie, dass {oldPrimary} gestoppt ist und nicht wieder als Primärserver starten kann.</translation>
    </message>
    <message>
        <source>Point {nodes} to {newPrimary} and start Mattermost</source>
        <translation>{nodes} auf {newPrimary} richten und Mattermost starten</translation>
    </message>
    <message>
        <source>PostgreSQL {1} is older than {2}, the minimum of this release</source>
        <translation>PostgreSQL {1} ist älter als {2}, das Minimum dieser Version</translation>
    </message>
    <message>
        <source>Promote {newPrimary}</source>
        <translation>{newPrimary} hochstufen</translation>
    </message>
    <message>
        <source>Put {newHost}:{newPort} into SqlSettings.DataSource and take {oldPrimary} out of the replica lists. If MM_CONFIG, MM_SQLSETTINGS_DATASOURCE or a pooler has the address, change it there before the start.</source>
        <translation>Tragen Sie {newHost}:{newPort} in SqlSettings.DataSource ein und nehmen Sie {oldPrimary} aus den Replikatlisten. Steht die Adresse in MM_CONFIG, MM_SQLSETTINGS_DATASOURCE oder einem Pooler, ändern Sie sie dort vor dem Start.</translation>
    </message>
    <message>
        <source>Rebuild {oldPrimary} as a replica</source>
        <translation>{oldPrimary} als Replikat neu aufbauen</translation>
    </message>
    <message>
        <source>SqlSettings.MaxIdleConns ({1}) is above MaxOpenConns ({2})</source>
        <translation>SqlSettings.MaxIdleConns ({1}) liegt über MaxOpenConns ({2})</translation>
    </message>
    <message>
        <source>SqlSettings.MaxOpenConns is only {1} for {2} users</source>
        <translation>SqlSettings.MaxOpenConns ist nur {1} für {2} Benutzer</translation>
    </message>
    <message>
        <source>SqlSettings.QueryTimeout lets a slow query hold its connection for {1} s</source>
        <translation>SqlSettings.QueryTimeout lässt eine langsame Abfrage ihre Verbindung {1} s halten</translation>
    </message>
    <message>
        <source>Start {oldPrimary} as the primary again.</source>
        <translation>Starten Sie {oldPrimary} wieder als Primärserver.</translation>
    </message>
    <message>
        <source>Stop the old primary {oldPrimary}</source>
        <translation>Den alten Primärserver {oldPrimary} stoppen</translation>
    </message>
    <message>
        <source>The answer is t.</source>
        <translation>Die Antwort ist t.</translation>
    </message>
    <message>
        <source>The cluster state is &quot;shut down&quot;.</source>
        <translation>Der Clusterstatus ist „shut down“.</translation>
    </message>
    <message>
        <source>The copy can take hours for a large database.</source>
        <translation>Die Kopie kann bei einer großen Datenbank Stunden dauern.</translation>
    </message>
    <message>
        <source>The file standby.signal keeps it read-only if anything starts it again. The commands are for Debian and Ubuntu; elsewhere, create that file in the data directory and stop the service.</source>
        <translation>Die Datei standby.signal hält ihn schreibgeschützt, falls ihn etwas wieder startet. Die Befehle gelten für Debian und Ubuntu; legen Sie sonst die Datei im Datenverzeichnis an und stoppen Sie den Dienst.</translation>
    </message>
    <message>
        <source>There is no way back after this step.</source>
        <translation>Nach diesem Schritt gibt es keinen Weg zurück.</translation>
    </message>
    <message>
        <source>Upgrade PostgreSQL.</source>
        <translation>Aktualisieren Sie PostgreSQL.</translation>
    </message>
    <message>
        <source>Vacuum the table, and check that autovacuum runs.</source>
        <translation>Führen Sie Vacuum auf der Tabelle aus, und prüfen Sie, ob Autovacuum läuft.</translation>
    </message>
    <message>
        <source>read replicas are configured, but {nodes} had no connection to any</source>
        <translation>Lesereplikate sind eingerichtet, aber von {nodes} bestand zu keinem eine Verbindung</translation>
    </message>
    <message>
        <source>the nodes may open {1} connections at once, as after a failover</source>
        <translation>die Knoten können {1} Verbindungen zugleich öffnen, etwa nach einem Failover</translation>
    </message>
    <message>
        <source>the posts table has {1} dead rows and was not vacuumed for {2} days</source>
        <translation>die Tabelle posts hat {1} tote Zeilen und seit {2} Tagen kein Vacuum</translation>
    </message>
    <message>
        <source>{1} posts are searched in the database without a search replica</source>
        <translation>{1} Beiträge werden ohne Suchreplikat in der Datenbank durchsucht</translation>
    </message>
    <message>
        <source>{oldPrimary} does not answer, so its last commits may be lost. Is {newPrimary} the most recent replica, and do you accept that?</source>
        <translation>{oldPrimary} antwortet nicht, seine letzten Commits können also verloren sein. Ist {newPrimary} das aktuellste Replikat, und nehmen Sie das in Kauf?</translation>
    </message>
    <message>
        <source>Kubernetes has finished the change</source>
        <translation>Kubernetes hat die Änderung abgeschlossen</translation>
    </message>
    <message>
        <source>The update job failed: {detail}</source>
        <translation>Der Update-Job ist fehlgeschlagen: {detail}</translation>
    </message>
    <message>
        <source>The image is {image}.</source>
        <translation>Das Image ist {image}.</translation>
    </message>
    <message>
        <source>{node} fails: {detail}</source>
        <translation>{node} schlägt fehl: {detail}</translation>
    </message>
    <message>
        <source>The rollout is paused, or has passed its deadline.</source>
        <translation>Das Rollout ist angehalten oder hat seine Frist überschritten.</translation>
    </message>
    <message>
        <source>Kubernetes does not report the change as complete yet.</source>
        <translation>Kubernetes meldet die Änderung noch nicht als abgeschlossen.</translation>
    </message>
    <message>
        <source>Pods up to date and ready: {done} of {wanted}. Other pods: {others}.</source>
        <translation>Aktuelle und bereite Pods: {done} von {wanted}. Andere Pods: {others}.</translation>
    </message>
    <message>
        <source>There is no current answer from Kubernetes.</source>
        <translation>Von Kubernetes liegt keine aktuelle Antwort vor.</translation>
    </message>
    <message>
        <source>Pods left: {others}.</source>
        <translation>Verbleibende Pods: {others}.</translation>
    </message>
    <message>
        <source>The update job&apos;s log ends with:</source>
        <translation>Das Log des Update-Jobs endet mit:</translation>
    </message>
    <message>
        <source>the Kubernetes API server cannot be reached</source>
        <translation>der Kubernetes-API-Server ist nicht erreichbar</translation>
    </message>
    <message>
        <source>the program kubectl is not installed, or not in the PATH</source>
        <translation>das Programm kubectl ist nicht installiert oder nicht im PATH</translation>
    </message>
    <message>
        <source>the program kubectl has ended</source>
        <translation>das Programm kubectl wurde beendet</translation>
    </message>
    <message>
        <source>your kubeconfig cannot be read, or lacks this context</source>
        <translation>die kubeconfig ist nicht lesbar oder enthält diesen Kontext nicht</translation>
    </message>
    <message>
        <source>nobody has agreed yet to run kubectl for this API server</source>
        <translation>noch niemand hat zugestimmt, kubectl für diesen API-Server auszuführen</translation>
    </message>
    <message>
        <source>your Kubernetes login has expired or is refused</source>
        <translation>die Kubernetes-Anmeldung ist abgelaufen oder wird abgelehnt</translation>
    </message>
    <message>
        <source>your Kubernetes login lacks a right</source>
        <translation>der Kubernetes-Anmeldung fehlt ein Recht</translation>
    </message>
    <message>
        <source>Kubernetes refuses the request</source>
        <translation>Kubernetes lehnt die Anfrage ab</translation>
    </message>
    <message>
        <source>the container {container} of {nodes} cannot start ({reason})</source>
        <translation>der Container {container} von {nodes} kann nicht starten ({reason})</translation>
    </message>
    <message>
        <source>the container {container} of {nodes} is in a crash loop, with exit status {exitCode}</source>
        <translation>der Container {container} von {nodes} stürzt immer wieder ab, mit Exit-Status {exitCode}</translation>
    </message>
    <message>
        <source>the container {container} of {nodes} was killed for lack of memory</source>
        <translation>der Container {container} von {nodes} wurde wegen Speichermangels beendet</translation>
    </message>
    <message>
        <source>the image {image} cannot be pulled for {nodes}</source>
        <translation>das Image {image} kann für {nodes} nicht geladen werden</translation>
    </message>
    <message>
        <source>Kubernetes finds no machine for {nodes}</source>
        <translation>Kubernetes findet keine Maschine für {nodes}</translation>
    </message>
    <message>
        <source>Kubernetes sends no users to {nodes} (not ready)</source>
        <translation>Kubernetes schickt keine Benutzer zu {nodes} (nicht bereit)</translation>
    </message>
    <message>
        <source>the workload is scaled to zero pods</source>
        <translation>der Workload ist auf null Pods skaliert</translation>
    </message>
    <message>
        <source>no pod in the namespace {namespace} matches {selector}</source>
        <translation>kein Pod im Namespace {namespace} passt zu {selector}</translation>
    </message>
    <message>
        <source>pods are missing: {ready} of {wanted} ready</source>
        <translation>es fehlen Pods: {ready} von {wanted} bereit</translation>
    </message>
    <message>
        <source>the operator&apos;s update job failed</source>
        <translation>der Update-Job des Operators ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>the rollout has passed its progress deadline</source>
        <translation>das Rollout hat seine Frist überschritten</translation>
    </message>
    <message>
        <source>Make this command work in your terminal. Rollcall uses the same kubectl and login, and tries again by itself.</source>
        <translation>Bringen Sie diesen Befehl in Ihrem Terminal zum Laufen. Rollcall nutzt dasselbe kubectl und dieselbe Anmeldung und versucht es von selbst erneut.</translation>
    </message>
    <message>
        <source>Agree in the window, or run rollcall trust with the cluster file.</source>
        <translation>Stimmen Sie im Fenster zu, oder führen Sie rollcall trust mit der Clusterdatei aus.</translation>
    </message>
    <message>
        <source>Compare your rights with the Role on the Kubernetes page of the help.</source>
        <translation>Vergleichen Sie Ihre Rechte mit der Role auf der Kubernetes-Seite der Hilfe.</translation>
    </message>
    <message>
        <source>Read why the container ended last time.</source>
        <translation>Lesen Sie, warum der Container zuletzt endete.</translation>
    </message>
    <message>
        <source>Look at the container&apos;s memory limit, and raise it where the workload is defined.</source>
        <translation>Prüfen Sie das Speicherlimit des Containers, und erhöhen Sie es in der Definition des Workloads.</translation>
    </message>
    <message>
        <source>Compare the labels and counts with the cluster file.</source>
        <translation>Vergleichen Sie Labels und Anzahl mit der Clusterdatei.</translation>
    </message>
    <message>
        <source>Fix the cause or set the old version again. Kubernetes does not roll back by itself.</source>
        <translation>Beheben Sie die Ursache, oder setzen Sie wieder die alte Version. Kubernetes rollt nicht von selbst zurück.</translation>
    </message>
    <message>
        <source>Read the job&apos;s log. The schema may already have changed in part.</source>
        <translation>Lesen Sie das Log des Jobs. Das Schema kann schon teilweise geändert sein.</translation>
    </message>
    <message>
        <source>After fixing the cause, delete the job so that the operator runs it again.</source>
        <translation>Löschen Sie den Job nach dem Beheben der Ursache, damit der Operator ihn erneut ausführt.</translation>
    </message>
    <message>
        <source>Kubernetes cannot be read</source>
        <translation>Kubernetes nicht lesbar</translation>
    </message>
    <message>
        <source>pods are missing</source>
        <translation>Pods fehlen</translation>
    </message>
    <message>
        <source>rollout is stuck</source>
        <translation>Rollout hängt</translation>
    </message>
    <message>
        <source>Read the pod&apos;s state and the events at the end.</source>
        <translation>Lesen Sie den Zustand des Pods und die Ereignisse am Ende.</translation>
    </message>
    <message>
        <source>Read the end of the pod&apos;s log.</source>
        <translation>Lesen Sie das Ende des Pod-Logs.</translation>
    </message>
    <message>
        <source>Delete the pod so that Kubernetes makes a new one. Its log is lost with it.</source>
        <translation>Löschen Sie den Pod, damit Kubernetes einen neuen anlegt. Sein Log geht dabei verloren.</translation>
    </message>
    <message>
        <source>Read the recent warnings of the namespace.</source>
        <translation>Lesen Sie die letzten Warnungen des Namespace.</translation>
    </message>
    <message>
        <source>your login of the kubectl context {name}</source>
        <translation>Ihre Anmeldung des kubectl-Kontexts {name}</translation>
    </message>
    <message>
        <source>for the pods {value}</source>
        <translation>für die Pods {value}</translation>
    </message>
    <message>
        <source>Change the configuration with a short downtime</source>
        <translation>Konfiguration mit kurzer Ausfallzeit ändern</translation>
    </message>
    <message>
        <source>Keep the old image for a few days</source>
        <translation>Das alte Image einige Tage behalten</translation>
    </message>
    <message>
        <source>Kubernetes follows the workload&apos;s strategy. With Recreate, users cannot work meanwhile. Logs vanish with their pods.</source>
        <translation>Kubernetes folgt der Strategie des Workloads. Bei Recreate können Benutzer währenddessen nicht arbeiten. Logs verschwinden mit ihren Pods.</translation>
    </message>
    <message>
        <source>Pulling changes nothing yet, and later saves time while the node is away.</source>
        <translation>Das Herunterladen ändert noch nichts und spart später Zeit, während der Knoten fehlt.</translation>
    </message>
    <message>
        <source>Remove the container {service} and create it again with the tag {to} and the same volumes and options. Do not start it yet. With install.composeFiles in the cluster file, this step has commands.</source>
        <translation>Entfernen Sie den Container {service}, und legen Sie ihn mit dem Tag {to} und denselben Volumes und Optionen neu an. Starten Sie ihn noch nicht. Mit install.composeFiles in der Clusterdatei hat dieser Schritt Befehle.</translation>
    </message>
    <message>
        <source>Replace all pods</source>
        <translation>Alle Pods ersetzen</translation>
    </message>
    <message>
        <source>Restart with a short downtime</source>
        <translation>Mit kurzer Ausfallzeit neu starten</translation>
    </message>
    <message>
        <source>Revert that commit.</source>
        <translation>Machen Sie diesen Commit rückgängig.</translation>
    </message>
    <message>
        <source>Set the version back to {from}. The schema stays as it is.</source>
        <translation>Setzen Sie die Version auf {from} zurück. Das Schema bleibt, wie es ist.</translation>
    </message>
    <message>
        <source>Set the version to {to}</source>
        <translation>Version auf {to} setzen</translation>
    </message>
    <message>
        <source>Start the pods</source>
        <translation>Die Pods starten</translation>
    </message>
    <message>
        <source>Stop all pods</source>
        <translation>Alle Pods stoppen</translation>
    </message>
    <message>
        <source>The database schema moves as soon as the version is set, and nothing asks again. Logs vanish with their pods. If Helm manages this, set the version in its values too.</source>
        <translation>Das Datenbankschema ändert sich, sobald die Version gesetzt ist, ohne weitere Rückfrage. Logs verschwinden mit ihren Pods. Wenn Helm dies verwaltet, setzen Sie die Version auch in dessen Werten.</translation>
    </message>
    <message>
        <source>The image with the tag {to}. If it is missing, make the Compose files take the tag from MATTERMOST_IMAGE_TAG in .env.</source>
        <translation>Das Image mit dem Tag {to}. Fehlt es, lassen Sie die Compose-Dateien das Tag aus MATTERMOST_IMAGE_TAG in .env nehmen.</translation>
    </message>
    <message>
        <source>The new container exists and is stopped.</source>
        <translation>Der neue Container existiert und ist gestoppt.</translation>
    </message>
    <message>
        <source>The new image can stay.</source>
        <translation>Das neue Image kann bleiben.</translation>
    </message>
    <message>
        <source>The next start makes a new container from this image. The volumes stay.</source>
        <translation>Der nächste Start erzeugt aus diesem Image einen neuen Container. Die Volumes bleiben.</translation>
    </message>
    <message>
        <source>Upgrade to {to} on Kubernetes</source>
        <translation>Upgrade auf {to} in Kubernetes</translation>
    </message>
    <message>
        <source>Users cannot work until it runs again.</source>
        <translation>Benutzer können nicht arbeiten, bis es wieder läuft.</translation>
    </message>
    <message>
        <source>Watch the pods for a while</source>
        <translation>Die Pods eine Weile beobachten</translation>
    </message>
    <message>
        <source>You need it and the dump to go back.</source>
        <translation>Sie brauchen es und den Dump für den Weg zurück.</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: image: {repository}:{to}</source>
        <translation>{manager} würde eine Änderung von Hand zurücknehmen. Committen Sie diese Zeile, und Rollcall beobachtet: image: {repository}:{to}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: replicas: 0</source>
        <translation>{manager} würde eine Änderung von Hand zurücknehmen. Committen Sie diese Zeile, und Rollcall beobachtet: replicas: 0</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: replicas: {replicas}</source>
        <translation>{manager} würde eine Änderung von Hand zurücknehmen. Committen Sie diese Zeile, und Rollcall beobachtet: replicas: {replicas}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: version: {to}</source>
        <translation>{manager} würde eine Änderung von Hand zurücknehmen. Committen Sie diese Zeile, und Rollcall beobachtet: version: {to}</translation>
    </message>
    <message>
        <source>{server} is {size} behind the replica {newest}. Fail over to {newest} instead.</source>
        <translation>{server} liegt {size} hinter dem Replikat {newest}. Schalten Sie stattdessen auf {newest} um.</translation>
    </message>
    <message>
        <source>{server} and {primary} are both primaries. Stop {server} now: what is written to it will be lost.</source>
        <translation>{server} und {primary} sind beide Primärserver. Stoppen Sie {server} sofort: Was dort geschrieben wird, geht verloren.</translation>
    </message>
    <message>
        <source>lag is unknown without the primary</source>
        <translation>ohne den Primärserver ist der Rückstand unbekannt</translation>
    </message>
    <message>
        <source>add it to database.servers</source>
        <translation>tragen Sie ihn in database.servers ein</translation>
    </message>
    <message>
        <source>The change is held up: {detail}</source>
        <translation>Die Änderung kommt nicht voran: {detail}</translation>
    </message>
    <message>
        <source>The update job, which migrates the database, has not finished.</source>
        <translation>Der Update-Job, der die Datenbank migriert, ist noch nicht fertig.</translation>
    </message>
    <message>
        <source>the change of the pods is held up</source>
        <translation>die Änderung der Pods kommt nicht voran</translation>
    </message>
    <message>
        <source>nginx refused its configuration</source>
        <translation>nginx hat seine Konfiguration abgelehnt</translation>
    </message>
    <message>
        <source>See where the service leads.
No endpoints: its selector matches no ready pod; the pods&apos; addresses: check the service and port that the ingress names.</source>
        <translation>Prüfen Sie, wohin der Service führt.
Keine Endpoints: sein Selektor trifft keinen bereiten Pod; die Adressen der Pods: prüfen Sie Service und Port im Ingress.</translation>
    </message>
    <message>
        <source>planned work on the pods is under way</source>
        <translation>an den Pods laufen geplante Arbeiten</translation>
    </message>
    <message>
        <source>Correct what the line names, until nginx -t accepts it. A running nginx keeps its old configuration; a stopped one cannot start.</source>
        <translation>Korrigieren Sie, was die Zeile nennt, bis nginx -t es annimmt. Ein laufendes nginx behält seine alte Konfiguration; ein gestopptes kann nicht starten.</translation>
    </message>
    <message>
        <source>jobs run on the job server {name}</source>
        <translation>Aufgaben laufen auf dem Jobserver {name}</translation>
    </message>
    <message>
        <source>the job server {name} has no ready pod</source>
        <translation>der Jobserver {name} hat keinen bereiten Pod</translation>
    </message>
    <message>
        <source>the guide leaves out other workloads that run Mattermost: {names}; stop and upgrade them yourself if they use the same database</source>
        <translation>die Anleitung lässt andere Workloads mit Mattermost aus: {names}; stoppen und aktualisieren Sie diese selbst, falls sie dieselbe Datenbank nutzen</translation>
    </message>
    <message>
        <source>no other Deployment of this installation was found</source>
        <translation>es wurde kein weiteres Deployment dieser Installation gefunden</translation>
    </message>
    <message>
        <source>the job server {name} runs {image}, but the pods run {wanted}</source>
        <translation>der Jobserver {name} läuft mit {image}, die Pods aber mit {wanted}</translation>
    </message>
    <message>
        <source>the job server {name} has the same version as the pods</source>
        <translation>der Jobserver {name} hat dieselbe Version wie die Pods</translation>
    </message>
    <message>
        <source>the operator reports the installation as stable</source>
        <translation>der Operator meldet die Installation als stabil</translation>
    </message>
    <message>
        <source>the operator does not report the installation as stable, so the guide judges by the Deployment and its pods alone</source>
        <translation>der Operator meldet die Installation nicht als stabil, daher urteilt die Anleitung nur nach dem Deployment und seinen Pods</translation>
    </message>
    <message>
        <source>If no change is under way, read the operator&apos;s log. It may not find the Ingress by its labels, or the load balancer may have no address.</source>
        <translation>Wenn keine Änderung läuft, lesen Sie das Log des Operators. Vielleicht findet er den Ingress nicht anhand der Labels, oder der Load Balancer hat keine Adresse.</translation>
    </message>
    <message>
        <source>{server} is a primary, but its commits wait for a synchronous replica. Connect one, or run this there to do without one for now: {command}</source>
        <translation>{server} ist Primärserver, aber seine Commits warten auf ein synchrones Replikat. Verbinden Sie eines, oder führen Sie dort dies aus, um vorerst ohne auszukommen: {command}</translation>
    </message>
    <message>
        <source>synchronous_standby_names is empty on {server}.</source>
        <translation>synchronous_standby_names ist auf {server} leer.</translation>
    </message>
    <message>
        <source>synchronous_standby_names is set on {server}, and no commit waits for a missing replica.</source>
        <translation>synchronous_standby_names ist auf {server} gesetzt, und kein Commit wartet auf ein fehlendes Replikat.</translation>
    </message>
    <message>
        <source>Users keep being served</source>
        <translation>Benutzer werden weiter bedient</translation>
    </message>
    <message>
        <source>{server} replicates synchronously</source>
        <translation>{server} repliziert synchron</translation>
    </message>
    <message>
        <source>All new connections through the proxy reached {node}, and none reached {nodes}. That is normal only if the proxy keeps each client on one node (ip_hash).</source>
        <translation>Alle neuen Verbindungen über den Proxy gingen an {node}, keine an {nodes}. Das ist nur normal, wenn der Proxy jeden Client an einen Knoten bindet (ip_hash).</translation>
    </message>
    <message>
        <source>The proxy leads to {node}.</source>
        <translation>Der Proxy führt zu {node}.</translation>
    </message>
    <message>
        <source>The proxy keeps this computer on {node}, and too few requests were counted to tell where it sends users.</source>
        <translation>Der Proxy bindet diesen Rechner an {node}, und es wurden zu wenige Anfragen gezählt, um zu erkennen, wohin er Benutzer schickt.</translation>
    </message>
    <message>
        <source>The job server {name} still has the image {image}.</source>
        <translation>Der Jobserver {name} hat noch das Image {image}.</translation>
    </message>
    <message>
        <source>The new pods of the job server {name} are not ready.</source>
        <translation>Die neuen Pods des Jobservers {name} sind nicht bereit.</translation>
    </message>
    <message>
        <source>The selector does not find exactly one Deployment or StatefulSet.</source>
        <translation>Der Selektor findet nicht genau ein Deployment oder StatefulSet.</translation>
    </message>
    <message>
        <source>The job server {name} is still running.</source>
        <translation>Der Jobserver {name} läuft noch.</translation>
    </message>
    <message>
        <source>The operator does not report the installation as stable yet.</source>
        <translation>Der Operator meldet die Installation noch nicht als stabil.</translation>
    </message>
    <message>
        <source>The operator reports the installation as stable.</source>
        <translation>Der Operator meldet die Installation als stabil.</translation>
    </message>
    <message>
        <source>What blocks it</source>
        <translation>Was den Plan blockiert</translation>
    </message>
    <message>
        <source>Another procedure is running on this cluster. Finish or abort it in its window or terminal first.</source>
        <translation>Auf diesem Cluster läuft bereits ein anderes Verfahren. Schließen Sie es zuerst in seinem Fenster oder Terminal ab, oder brechen Sie es dort ab.</translation>
    </message>
    <message>
        <source>“{title}” is already running on this cluster. Finish or abort it in its window or terminal, or close that first.</source>
        <translation>„{title}“ läuft bereits auf diesem Cluster. Beenden Sie das Verfahren in seinem Fenster oder Terminal, oder schließen Sie dieses zuerst.</translation>
    </message>
    <message>
        <source>“{title}” was interrupted and has left this cluster half changed. Finish or abort it first.</source>
        <translation>„{title}“ wurde unterbrochen und hat diesen Cluster halb geändert hinterlassen. Schließen Sie das Verfahren zuerst ab, oder brechen Sie es ab.</translation>
    </message>
    <message>
        <source>To resume it:</source>
        <translation>Fortsetzen:</translation>
    </message>
    <message>
        <source>To abort it:</source>
        <translation>Abbrechen:</translation>
    </message>
    <message>
        <source>No incident began while the guide was watching.</source>
        <translation>Solange die Anleitung den Cluster beobachtete, trat kein neuer Vorfall auf.</translation>
    </message>
    <message>
        <source>Put another node back into the proxy before you take this one out.</source>
        <translation>Nehmen Sie einen anderen Knoten wieder in den Proxy auf, bevor Sie diesen herausnehmen.</translation>
    </message>
    <message>
        <source>Requests through the proxy are failing.</source>
        <translation>Anfragen über den Proxy schlagen fehl.</translation>
    </message>
    <message>
        <source>Check the proxy and the nodes that should serve.</source>
        <translation>Prüfen Sie den Proxy und die Knoten, die Benutzer bedienen sollten.</translation>
    </message>
    <message>
        <source>Requests through the proxy began to fail after the last change. Undo it now.</source>
        <translation>Seit der letzten Änderung schlagen Anfragen über den Proxy fehl. Machen Sie sie sofort rückgängig.</translation>
    </message>
    <message>
        <source>Requests through the proxy are failing. If you have run this step, undo it now.</source>
        <translation>Anfragen über den Proxy schlagen fehl. Falls Sie diesen Schritt ausgeführt haben, machen Sie ihn sofort rückgängig.</translation>
    </message>
    <message>
        <source>reads on the replica {nodes} have waited {waitedSeconds} for a lock that was taken on the primary</source>
        <translation>Lesezugriffe auf dem Replikat {nodes} warten seit {waitedSeconds} auf eine Sperre, die auf dem Primärserver gesetzt wurde</translation>
    </message>
    <message>
        <source>a background process ({process}) has blocked statements on {nodes} for {waitedSeconds}</source>
        <translation>ein Hintergrundprozess ({process}) blockiert seit {waitedSeconds} Anweisungen auf {nodes}</translation>
    </message>
    <message>
        <source>statements on {nodes} have waited {waitedSeconds} for a lock</source>
        <translation>Anweisungen auf {nodes} warten seit {waitedSeconds} auf eine Sperre</translation>
    </message>
    <message>
        <source>session {pid} ({session}) has had a transaction open for {transactionSeconds} and has blocked other statements on {nodes} for at least {waitedSeconds}</source>
        <translation>Sitzung {pid} ({session}) hat seit {transactionSeconds} eine Transaktion offen und blockiert seit mindestens {waitedSeconds} andere Anweisungen auf {nodes}</translation>
    </message>
    <message>
        <source>See which table is locked. Do not end the replay process that holds the lock: that stops the replica.</source>
        <translation>Prüfen Sie, welche Tabelle gesperrt ist. Beenden Sie nicht den einspielenden Prozess, der die Sperre hält: Das stoppt das Replikat.</translation>
    </message>
    <message>
        <source>On the primary, look in pg_locks for the session with an AccessExclusiveLock on that table. If there is none, the replica is behind and has yet to replay the end of that transaction.</source>
        <translation>Suchen Sie auf dem Primärserver in pg_locks die Sitzung mit einem AccessExclusiveLock auf dieser Tabelle. Gibt es keine, liegt das Replikat zurück und hat das Ende dieser Transaktion noch nicht eingespielt.</translation>
    </message>
    <message>
        <source>See what the process is doing, and let it finish. If the waiting statement is a schema change, cancel that and repeat it later.</source>
        <translation>Prüfen Sie, was der Prozess tut, und lassen Sie ihn fertig werden. Ist die wartende Anweisung eine Schemaänderung, brechen Sie diese ab und wiederholen Sie sie später.</translation>
    </message>
    <message>
        <source>Follow blocked_by to a session that has no row of its own. That one holds up the others.</source>
        <translation>Folgen Sie blocked_by bis zu einer Sitzung ohne eigene Zeile. Diese hält die anderen auf.</translation>
    </message>
    <message>
        <source>End it, unless it is one of PostgreSQL&apos;s own processes, such as autovacuum or a walsender. Then vacuum. At about two billion, PostgreSQL refuses writes.</source>
        <translation>Beenden Sie es, sofern es kein eigener Prozess von PostgreSQL wie Autovacuum oder ein Walsender ist. Führen Sie dann Vacuum aus. Bei etwa zwei Milliarden verweigert PostgreSQL das Schreiben.</translation>
    </message>
    <message>
        <source>Continue the rollback. Until it is done, requests may behave differently from node to node.</source>
        <translation>Setzen Sie den Rollback fort. Bis er fertig ist, können sich Anfragen von Knoten zu Knoten verschieden verhalten.</translation>
    </message>
    <message>
        <source>the rollback from {from} to {to} is in progress, and the nodes run both</source>
        <translation>der Rollback von {from} auf {to} läuft, und die Knoten laufen mit beiden Versionen</translation>
    </message>
    <message>
        <source>rollback in progress</source>
        <translation>Rollback läuft</translation>
    </message>
    <message>
        <source>the upgrade has stalled</source>
        <translation>das Upgrade kommt nicht voran</translation>
    </message>
    <message>
        <source>a rollback is under way</source>
        <translation>ein Rollback läuft</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is stopped for the rollback</source>
        <translation>
            <numerusform>{nodes} ist für den Rollback gestoppt</numerusform>
            <numerusform>{nodes} sind für den Rollback gestoppt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is being rolled back</source>
        <translation>
            <numerusform>{nodes} wird gerade zurückgerollt</numerusform>
            <numerusform>{nodes} werden gerade zurückgerollt</numerusform>
        </translation>
    </message>
    <message>
        <source>the rollback has stalled</source>
        <translation>der Rollback kommt nicht voran</translation>
    </message>
    <message>
        <source>the planned work has stalled</source>
        <translation>die geplanten Arbeiten kommen nicht voran</translation>
    </message>
    <message>
        <source>A variable in the container&apos;s environment overrides the configuration. If there is one for {keys}, the command names it and opens .env. Change it there, or in the Compose file if that has the value.</source>
        <translation>Eine Umgebungsvariable des Containers überschreibt die Konfiguration. Gibt es eine für {keys}, nennt der Befehl sie und öffnet .env. Ändern Sie sie dort oder in der Compose-Datei, falls der Wert dort steht.</translation>
    </message>
    <message>
        <source>Change the variables that override these settings</source>
        <translation>Variablen ändern, die diese Einstellungen überschreiben</translation>
    </message>
    <message>
        <source>Does the proxy send users to {serving}?</source>
        <translation>Schickt der Proxy Benutzer zu {serving}?</translation>
    </message>
    <message>
        <source>If the first command fails without output, too few of the listed replicas stream from {newPrimary}. It then changes nothing, because commits would hang.</source>
        <translation>Schlägt der erste Befehl ohne Ausgabe fehl, streamen zu wenige der aufgeführten Replikate von {newPrimary}. Er ändert dann nichts, weil Commits hängen würden.</translation>
    </message>
    <message>
        <source>Is every variable that it named changed or removed?</source>
        <translation>Sind alle genannten Variablen geändert oder entfernt?</translation>
    </message>
    <message>
        <source>No output if no variable overrides them.</source>
        <translation>Keine Ausgabe, wenn keine Variable sie überschreibt.</translation>
    </message>
    <message>
        <source>Put the old .env back on {nodes}. Undo changes to a Compose file by hand first.</source>
        <translation>Stellen Sie auf {nodes} die alte .env wieder her. Machen Sie Änderungen an einer Compose-Datei vorher von Hand rückgängig.</translation>
    </message>
    <message>
        <source>Restore synchronous replication</source>
        <translation>Synchrone Replikation wiederherstellen</translation>
    </message>
    <message>
        <source>The target and its port, which are saved for putting it back. If there is none or more than one, nothing is taken out: correct proxyName, or add the port as in i-0abc,Port=8065. These commands are untried: they follow AWS&apos;s reference.</source>
        <translation>Das Ziel und sein Port; beides wird für die Wiederaufnahme gespeichert. Gibt es keines oder mehrere, wird nichts herausgenommen: Korrigieren Sie proxyName, oder ergänzen Sie den Port wie in i-0abc,Port=8065. Diese Befehle sind nicht erprobt: Sie folgen der Referenz von AWS.</translation>
    </message>
    <message>
        <source>Until now, a crash of {newPrimary} could lose commits. PostgreSQL recognises a synchronous replica by its application_name, and {oldPrimary} now streams as {oldSlot}. The setting becomes: {standbyNames}</source>
        <translation>Bis jetzt könnten bei einem Absturz von {newPrimary} Commits verloren gehen. PostgreSQL erkennt ein synchrones Replikat an seinem application_name, und {oldPrimary} streamt jetzt als {oldSlot}. Die Einstellung wird zu: {standbyNames}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit these lines, and Rollcall watches: replicas: {replicas} and, under jobServer, dedicatedJobServer: true</source>
        <translation>{manager} würde eine Änderung von Hand zurücknehmen. Committen Sie diese Zeilen, und Rollcall beobachtet: replicas: {replicas} und unter jobServer dedicatedJobServer: true</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit these lines, and Rollcall watches: replicas: {replicas} for {workload}, and replicas: {jobReplicas} for {jobServer}</source>
        <translation>{manager} würde eine Änderung von Hand zurücknehmen. Committen Sie diese Zeilen, und Rollcall beobachtet: replicas: {replicas} für {workload} und replicas: {jobReplicas} für {jobServer}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line for both {workload} and {jobServer}, and Rollcall watches: image: {repository}:{to}</source>
        <translation>{manager} würde eine Änderung von Hand zurücknehmen. Committen Sie diese Zeile für {workload} und {jobServer}, und Rollcall beobachtet: image: {repository}:{to}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line for both {workload} and {jobServer}, and Rollcall watches: replicas: 0</source>
        <translation>{manager} würde eine Änderung von Hand zurücknehmen. Committen Sie diese Zeile für {workload} und {jobServer}, und Rollcall beobachtet: replicas: 0</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. If the resource has size, remove it, because it overrides replicas. Commit these lines, and Rollcall watches: replicas: 0 and, under jobServer, dedicatedJobServer: false</source>
        <translation>{manager} würde eine Änderung von Hand zurücknehmen. Falls die Ressource size enthält, entfernen Sie es, denn es überschreibt replicas. Committen Sie diese Zeilen, und Rollcall beobachtet: replicas: 0 und unter jobServer dedicatedJobServer: false</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. If the resource has size, remove it, because it overrides replicas. Commit this line, and Rollcall watches: replicas: 0</source>
        <translation>{manager} würde eine Änderung von Hand zurücknehmen. Falls die Ressource size enthält, entfernen Sie es, denn es überschreibt replicas. Committen Sie diese Zeile, und Rollcall beobachtet: replicas: 0</translation>
    </message>
    <message>
        <source>{program} on {nodes}</source>
        <translation>{program} auf {nodes}</translation>
    </message>
    <message>
        <source>{count} starts of {nodes} never finished</source>
        <translation>{count} Starts von {nodes} wurden nie abgeschlossen</translation>
    </message>
    <message>
        <source>the start of {nodes} did not finish</source>
        <translation>der Start von {nodes} wurde nicht abgeschlossen</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} exited after an error</source>
        <translation>
            <numerusform>{nodes} hat sich nach einem Fehler beendet</numerusform>
            <numerusform>{nodes} haben sich nach einem Fehler beendet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} crashed</source>
        <translation>
            <numerusform>{nodes} ist abgestürzt</numerusform>
            <numerusform>{nodes} sind abgestürzt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} ended without shutting down, as if killed</source>
        <translation>
            <numerusform>{nodes} endete ohne herunterzufahren, wie nach einem Kill</numerusform>
            <numerusform>{nodes} endeten ohne herunterzufahren, wie nach einem Kill</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} started again and again</source>
        <translation>{nodes} startete immer wieder neu</translation>
    </message>
    <message>
        <source>a component failed on {nodes}</source>
        <translation>eine Komponente ist auf {nodes} ausgefallen</translation>
    </message>
    <message>
        <source>Update the plugin {plugin}, or disable it in the System Console.</source>
        <translation>Aktualisieren Sie das Plugin {plugin}, oder deaktivieren Sie es in der Systemkonsole.</translation>
    </message>
    <message>
        <source>Find out what the last step waits for. If it is a plugin, start without that plugin. If it is a migration, let it finish: raise the start timeout or the startup probe&apos;s limit.</source>
        <translation>Klären Sie, worauf der letzte Schritt wartet. Ist es ein Plugin, starten Sie ohne dieses Plugin. Ist es eine Migration, lassen Sie sie zu Ende laufen: Erhöhen Sie das Zeitlimit für den Start oder die Startup-Probe.</translation>
    </message>
    <message>
        <source>If no lock is involved, the query itself is slow: run ANALYZE, above all after an upgrade or a restore, and check the query&apos;s plan for a missing index.</source>
        <translation>Wenn keine Sperre beteiligt ist, ist die Abfrage selbst langsam: Führen Sie ANALYZE aus, vor allem nach einem Upgrade oder einer Wiederherstellung, und prüfen Sie im Abfrageplan, ob ein Index fehlt.</translation>
    </message>
    <message>
        <source>Back up the database and fix what the error names. Start no other node of the new version until the migration has succeeded.</source>
        <translation>Sichern Sie die Datenbank und beheben Sie den genannten Fehler. Starten Sie keinen weiteren Knoten mit der neuen Version, bis die Migration gelungen ist.</translation>
    </message>
    <message>
        <source>database refused writes</source>
        <translation>Datenbank lehnte Schreibzugriffe ab</translation>
    </message>
    <message>
        <source>the last step was: {step}</source>
        <translation>der letzte Schritt war: {step}</translation>
    </message>
    <message>
        <source>this warning began at the same time: {warning}</source>
        <translation>zur selben Zeit begann diese Warnung: {warning}</translation>
    </message>
    <message>
        <source>it began after the version changed from {versionBefore} to {versionAfter}</source>
        <translation>das begann nach dem Wechsel von Version {versionBefore} auf {versionAfter}</translation>
    </message>
    <message>
        <source>earlier: {brief}</source>
        <translation>zuvor: {brief}</translation>
    </message>
    <message>
        <source>Add the CA of the other side&apos;s certificate to this node&apos;s trust store, and restart the server.</source>
        <translation>Nehmen Sie die CA des Zertifikats der Gegenstelle in den Zertifikatsspeicher dieses Knotens auf, und starten Sie den Server neu.</translation>
    </message>
    <message>
        <source>Allow {logClient} in pg_hba.conf and reload PostgreSQL. If a hostssl line already does, turn on TLS for the connection.</source>
        <translation>Erlauben Sie {logClient} in pg_hba.conf und laden Sie PostgreSQL neu. Gibt es dafür schon eine hostssl-Zeile, aktivieren Sie TLS für die Verbindung.</translation>
    </message>
    <message>
        <source>Another version wrote this data. Run that version again, and follow its upgrade procedure.</source>
        <translation>Diese Daten stammen von einer anderen Version. Starten Sie wieder jene Version und folgen Sie ihrer Upgrade-Anleitung.</translation>
    </message>
    <message>
        <source>Bring that replica back, or take it out of gitlab_rails[&apos;db_load_balancing&apos;] in gitlab.rb and reconfigure.</source>
        <translation>Nehmen Sie das Replikat wieder in Betrieb, oder entfernen Sie es in gitlab.rb aus gitlab_rails[&apos;db_load_balancing&apos;] und führen Sie reconfigure aus.</translation>
    </message>
    <message>
        <source>Check that the database user {logUser} exists, may log in this way, and has the password that the server&apos;s configuration holds.</source>
        <translation>Prüfen Sie, ob der Datenbankbenutzer {logUser} existiert, sich auf diesem Weg anmelden darf und das Passwort aus der Konfiguration des Servers hat.</translation>
    </message>
    <message>
        <source>Check that {logPeer} sends its whole certificate chain. If its CA is private, add that CA to this node&apos;s trust store and restart the server.</source>
        <translation>Prüfen Sie, ob {logPeer} die ganze Zertifikatskette sendet. Ist die CA privat, nehmen Sie sie in den Zertifikatsspeicher dieses Knotens auf und starten Sie den Server neu.</translation>
    </message>
    <message>
        <source>Check the owner and permissions of {logPath} and of the folders above it. The service&apos;s user needs access, also on a mounted volume.</source>
        <translation>Prüfen Sie Eigentümer und Rechte von {logPath} und der übergeordneten Ordner. Der Benutzer des Dienstes braucht Zugriff, auch auf einem eingebundenen Volume.</translation>
    </message>
    <message>
        <source>Connect by a name that the certificate lists, or issue a certificate for the name in use.</source>
        <translation>Verwenden Sie einen Namen, der im Zertifikat steht, oder stellen Sie ein Zertifikat für den verwendeten Namen aus.</translation>
    </message>
    <message>
        <source>Correct the name {logDatabase} in the server&apos;s configuration, or create or restore that database.</source>
        <translation>Korrigieren Sie den Namen {logDatabase} in der Konfiguration des Servers, oder legen Sie diese Datenbank an bzw. stellen Sie sie wieder her.</translation>
    </message>
    <message>
        <source>Create the missing extension in the product&apos;s database as a superuser.</source>
        <translation>Legen Sie die fehlende Erweiterung als Superuser in der Datenbank des Produkts an.</translation>
    </message>
    <message>
        <source>Free up space on the disk that holds {logPath}, or enlarge it.</source>
        <translation>Schaffen Sie Platz auf dem Datenträger, auf dem {logPath} liegt, oder vergrößern Sie ihn.</translation>
    </message>
    <message>
        <source>Grant the server&apos;s database user USAGE and CREATE on the schema {logSchema}, or make it the owner. Since PostgreSQL 15, privileges on the database are not enough.</source>
        <translation>Erteilen Sie dem Datenbankbenutzer des Servers USAGE und CREATE für das Schema {logSchema}, oder machen Sie ihn zum Eigentümer. Seit PostgreSQL 15 genügen Rechte an der Datenbank nicht mehr.</translation>
    </message>
    <message>
        <source>Grant the server&apos;s database user the missing privilege.</source>
        <translation>Erteilen Sie dem Datenbankbenutzer des Servers das fehlende Recht.</translation>
    </message>
    <message>
        <source>Import the CA of the other side&apos;s certificate into repository/resources/security/client-truststore.jks, and restart the server.</source>
        <translation>Importieren Sie die CA des Zertifikats der Gegenstelle in repository/resources/security/client-truststore.jks, und starten Sie den Server neu.</translation>
    </message>
    <message>
        <source>Install the package with the extension {logExtension} on the database server, then create the extension in the product&apos;s database as a superuser.</source>
        <translation>Installieren Sie das Paket mit der Erweiterung {logExtension} auf dem Datenbankserver, und legen Sie die Erweiterung dann als Superuser in der Datenbank des Produkts an.</translation>
    </message>
    <message>
        <source>Make the server&apos;s database user the owner of {logObject}, or grant it the missing privilege. After a restore by another user, check the other tables too.</source>
        <translation>Machen Sie den Datenbankbenutzer des Servers zum Eigentümer von {logObject}, oder erteilen Sie ihm das fehlende Recht. Hat ein anderer Benutzer die Daten wiederhergestellt, prüfen Sie auch die übrigen Tabellen.</translation>
    </message>
    <message>
        <source>Nothing accepted connections on {logAddress}. Start the service that belongs there, or correct the address in the configuration. In a container, localhost is the container itself.</source>
        <translation>Auf {logAddress} nahm niemand Verbindungen an. Starten Sie den zuständigen Dienst, oder korrigieren Sie die Adresse in der Konfiguration. In einem Container ist localhost der Container selbst.</translation>
    </message>
    <message>
        <source>Nothing was listening on {logAddress}, the traffic manager&apos;s port. Start the traffic manager, or correct its address under apim.throttling in deployment.toml.</source>
        <translation>Auf {logAddress}, dem Port des Traffic Managers, nahm niemand Verbindungen an. Starten Sie den Traffic Manager, oder korrigieren Sie seine Adresse unter apim.throttling in deployment.toml.</translation>
    </message>
    <message>
        <source>Ports below 1024 need the capability CAP_NET_BIND_SERVICE, which an upgrade removes from the program. Grant it again, or use a higher port.</source>
        <translation>Ports unter 1024 erfordern die Capability CAP_NET_BIND_SERVICE, die das Programm bei einem Upgrade verliert. Vergeben Sie sie erneut, oder verwenden Sie einen höheren Port.</translation>
    </message>
    <message>
        <source>Put the CA of the other side&apos;s certificate into /etc/gitlab/trusted-certs, and reconfigure.</source>
        <translation>Legen Sie die CA des Zertifikats der Gegenstelle in /etc/gitlab/trusted-certs ab, und führen Sie reconfigure aus.</translation>
    </message>
    <message>
        <source>Raise the service&apos;s limit on open files. If it reaches the new limit too, it leaks files or connections.</source>
        <translation>Erhöhen Sie das Limit des Dienstes für offene Dateien. Erreicht er auch das neue Limit, gibt er Dateien oder Verbindungen nicht frei.</translation>
    </message>
    <message>
        <source>Renew the other side&apos;s certificate. If it is still valid, check its chain and this node&apos;s clock.</source>
        <translation>Erneuern Sie das Zertifikat der Gegenstelle. Ist es noch gültig, prüfen Sie seine Kette und die Uhr dieses Knotens.</translation>
    </message>
    <message>
        <source>Run PostgreSQL {logOldVersion} on this data directory again. To move to {logNewVersion}, dump and restore the data, or use pg_upgrade.</source>
        <translation>Betreiben Sie dieses Datenverzeichnis wieder mit PostgreSQL {logOldVersion}. Für den Wechsel auf {logNewVersion} sichern Sie die Daten und spielen sie neu ein, oder verwenden Sie pg_upgrade.</translation>
    </message>
    <message>
        <source>See which process has port {logPort}. Stop it, or move one of the two to another port.</source>
        <translation>Prüfen Sie, welcher Prozess Port {logPort} belegt. Beenden Sie ihn, oder verlegen Sie einen der beiden auf einen anderen Port.</translation>
    </message>
    <message>
        <source>See which processes are listening. An earlier instance of the server may still be running.</source>
        <translation>Prüfen Sie, welche Prozesse auf Verbindungen warten. Möglicherweise läuft noch eine frühere Instanz des Servers.</translation>
    </message>
    <message>
        <source>The database lacks {logObject}, so its schema does not match this version. Look for a migration or setup script that failed or was skipped, and run it after a backup.</source>
        <translation>In der Datenbank fehlt {logObject}, ihr Schema passt also nicht zu dieser Version. Suchen Sie nach einer fehlgeschlagenen oder ausgelassenen Migration oder einem solchen Einrichtungsskript, und holen Sie das nach einer Sicherung nach.</translation>
    </message>
    <message>
        <source>The name {logHost} did not resolve. Correct it in the configuration or in DNS. A container&apos;s name resolves only while it runs, and only in its own network.</source>
        <translation>Der Name {logHost} ließ sich nicht auflösen. Korrigieren Sie ihn in der Konfiguration oder im DNS. Der Name eines Containers wird nur aufgelöst, solange er läuft, und nur in seinem Netzwerk.</translation>
    </message>
    <message>
        <source>The other side refused the login. Check the user and the password or key in the server&apos;s configuration, and whether that account is locked or has expired.</source>
        <translation>Die Gegenstelle hat die Anmeldung abgelehnt. Prüfen Sie Benutzer und Passwort bzw. Schlüssel in der Konfiguration des Servers, und ob das Konto gesperrt oder abgelaufen ist.</translation>
    </message>
    <message>
        <source>This is most likely a bug. Keep the stack trace, search the vendor&apos;s issues for its first function, and upgrade to a version with the fix or report it.</source>
        <translation>Das ist sehr wahrscheinlich ein Programmfehler. Sichern Sie den Stacktrace, suchen Sie in den Fehlerberichten des Herstellers nach seiner ersten Funktion, und wechseln Sie auf eine korrigierte Version oder melden Sie den Fehler.</translation>
    </message>
    <message>
        <source>a database replica was marked offline</source>
        <translation>ein Datenbank-Replikat wurde als offline markiert</translation>
    </message>
    <message>
        <source>{logAddress} did not answer. Check that the address is right, that its machine is up, and that no firewall drops the packets.</source>
        <translation>{logAddress} hat nicht geantwortet. Prüfen Sie, ob die Adresse stimmt, ob der Rechner läuft und ob eine Firewall die Pakete verwirft.</translation>
    </message>
    <message>
        <source>{nodes} restarted</source>
        <translation>Neustart von {nodes}</translation>
    </message>
    <message>
        <source>{nodes}: version {from} became {to}</source>
        <translation>{nodes}: Wechsel von Version {from} auf {to}</translation>
    </message>
    <message>
        <source>{nodes}: {keys} changed</source>
        <translation>{nodes}: {keys} geändert</translation>
    </message>
    <message>
        <source>{nodes}: configuration changed</source>
        <translation>{nodes}: Konfiguration geändert</translation>
    </message>
    <message>
        <source>{nodes}: plugin {plugin} {to} was installed</source>
        <translation>{nodes}: Plugin {plugin} {to} wurde installiert</translation>
    </message>
    <message>
        <source>{nodes}: plugin {plugin} was removed</source>
        <translation>{nodes}: Plugin {plugin} wurde entfernt</translation>
    </message>
    <message>
        <source>{nodes}: plugin {plugin} went from {from} to {to}</source>
        <translation>{nodes}: Plugin {plugin} wechselte von {from} auf {to}</translation>
    </message>
    <message>
        <source>The guide reached the step that drains {nodes}</source>
        <translation>Die Anleitung erreichte den Schritt, der {nodes} aus dem Proxy nimmt</translation>
    </message>
    <message>
        <source>The guide began its work on {nodes}</source>
        <translation>Die Anleitung begann mit den Arbeiten an {nodes}</translation>
    </message>
    <message>
        <source>Failover: {nodes} became the primary</source>
        <translation>Failover: {nodes} wurde zum Primärserver</translation>
    </message>
    <message>
        <source>{nodes}: {to} replaced {from}</source>
        <translation>{nodes}: {to} hat {from} ersetzt</translation>
    </message>
    <message>
        <source>Fix what the evidence points to. If the cause is still unclear, collect a bundle before you restart anything.</source>
        <translation>Beheben Sie, worauf die Hinweise deuten. Ist die Ursache noch unklar, sammeln Sie vor jedem Neustart ein Bundle.</translation>
    </message>
    <message>
        <source>no statement on {node} has waited over a second for a lock</source>
        <translation>keine Anweisung auf {node} wartet länger als eine Sekunde auf eine Sperre</translation>
    </message>
    <message>
        <source>blocked statements on {node}: at least {count}</source>
        <translation>blockierte Anweisungen auf {node}: mindestens {count}</translation>
    </message>
    <message>
        <source>the client with the most connections to {node} is {client}, with {count}</source>
        <translation>die meisten Verbindungen zu {node} hält {client}, nämlich {count}</translation>
    </message>
    <message>
        <source>locks and connections were not checked: the status of {node} is unknown</source>
        <translation>Sperren und Verbindungen wurden nicht geprüft: der Status von {node} ist unbekannt</translation>
    </message>
    <message>
        <source>locks and connections were not checked: that needs database.servers and database.login in the cluster file</source>
        <translation>Sperren und Verbindungen wurden nicht geprüft: dafür braucht die Clusterdatei database.servers und database.login</translation>
    </message>
    <message>
        <source>{peer} has {count} there</source>
        <translation>{peer} hat dort {count}</translation>
    </message>
    <message>
        <source>{peer} has none there</source>
        <translation>{peer} hat dort keine</translation>
    </message>
    <message>
        <source>to see where the goroutines of {nodes} wait, set metrics.port in the cluster file to the port that serves /debug/pprof</source>
        <translation>um zu sehen, wo die Goroutinen von {nodes} warten, setzen Sie metrics.port in der Clusterdatei auf den Port, der /debug/pprof anbietet</translation>
    </message>
    <message>
        <source>no goroutine dump came from /debug/pprof on the metrics port of {nodes} ({reason})</source>
        <translation>von /debug/pprof am Metrik-Port von {nodes} kam kein Goroutinen-Dump ({reason})</translation>
    </message>
    <message>
        <source>no group of goroutines stands out on {nodes}</source>
        <translation>auf {nodes} fällt keine Gruppe von Goroutinen auf</translation>
    </message>
    <message>
        <source>the port</source>
        <translation>der Port</translation>
    </message>
    <message>
        <source>disk space</source>
        <translation>Plattenplatz</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>der Dienst</translation>
    </message>
    <message>
        <source>the mount</source>
        <translation>der Mount</translation>
    </message>
    <message>
        <source>the folder&apos;s owner</source>
        <translation>der Besitzer des Ordners</translation>
    </message>
    <message>
        <source>environment variables</source>
        <translation>Umgebungsvariablen</translation>
    </message>
    <message>
        <source>Kubernetes events</source>
        <translation>Kubernetes-Ereignisse</translation>
    </message>
    <message>
        <source>not checked on {node}: {subjects} ({reason})</source>
        <translation>auf {node} nicht geprüft: {subjects} ({reason})</translation>
    </message>
    <message>
        <source>no result</source>
        <translation>kein Ergebnis</translation>
    </message>
    <message>
        <source>rules.investigate is off</source>
        <translation>rules.investigate ist aus</translation>
    </message>
    <message>
        <source>run rollcall trust to allow it</source>
        <translation>erlauben Sie es mit rollcall trust</translation>
    </message>
    <message>
        <source>give the node ssh in the cluster file to allow it</source>
        <translation>tragen Sie dafür in der Clusterdatei ssh beim Knoten ein</translation>
    </message>
    <message>
        <source>no other program has port {port} on {node}</source>
        <translation>kein anderes Programm belegt Port {port} auf {node}</translation>
    </message>
    <message>
        <source>process {pid} ({program}) listens on port {port} of {node}</source>
        <translation>Prozess {pid} ({program}) lauscht auf Port {port} von {node}</translation>
    </message>
    <message>
        <source>Unless {program} is meant to stand in front of the server, move it to another port and start the server.</source>
        <translation>Falls {program} dem Server nicht vorgeschaltet sein soll, verlegen Sie es auf einen anderen Port und starten Sie den Server.</translation>
    </message>
    <message>
        <source>the service on {node} is running (automatic restarts: {restarts})</source>
        <translation>der Dienst auf {node} läuft (automatische Neustarts: {restarts})</translation>
    </message>
    <message>
        <source>the service on {node} is in the state {state} (exit status: {status}, automatic restarts: {restarts})</source>
        <translation>der Dienst auf {node} ist im Zustand {state} (Exit-Status: {status}, automatische Neustarts: {restarts})</translation>
    </message>
    <message>
        <source>the disk of {path} on {node} is {share} full</source>
        <translation>die Platte von {path} auf {node} ist zu {share} voll</translation>
    </message>
    <message>
        <source>Free space or inodes on the disk of {path} on {node}, or enlarge it.</source>
        <translation>Geben Sie auf der Platte von {path} auf {node} Platz oder Inodes frei, oder vergrößern Sie sie.</translation>
    </message>
    <message>
        <source>the kernel of {node} logged no out-of-memory kill in the last 30 minutes</source>
        <translation>der Kernel von {node} hat in den letzten 30 Minuten keinen Abbruch wegen Speichermangels gemeldet</translation>
    </message>
    <message>
        <source>the kernel of {node} recently killed {program} for lack of memory</source>
        <translation>der Kernel von {node} hat {program} kürzlich wegen Speichermangels beendet</translation>
    </message>
    <message>
        <source>the file system of {path} on {node} is {type}</source>
        <translation>das Dateisystem von {path} auf {node} ist {type}</translation>
    </message>
    <message>
        <source>the folder {path} on {node} is mounted read-only</source>
        <translation>der Ordner {path} auf {node} ist schreibgeschützt eingehängt</translation>
    </message>
    <message>
        <source>the folder {path} on {node} belongs to {owner} ({mode})</source>
        <translation>der Ordner {path} auf {node} gehört {owner} ({mode})</translation>
    </message>
    <message>
        <source>the environment of {node} sets none of the differing settings</source>
        <translation>die Umgebung von {node} setzt keine der abweichenden Einstellungen</translation>
    </message>
    <message>
        <source>the environment of {node} sets {variables}</source>
        <translation>die Umgebung von {node} setzt {variables}</translation>
    </message>
    <message>
        <source>Correct or remove {variables} in the service&apos;s environment, which overrides the configuration. Then restart {node}.</source>
        <translation>Korrigieren oder entfernen Sie {variables} in der Umgebung des Dienstes, die Vorrang vor der Konfiguration hat. Starten Sie dann {node} neu.</translation>
    </message>
    <message>
        <source>Kubernetes has no warning about {node}</source>
        <translation>Kubernetes hat keine Warnung zu {node}</translation>
    </message>
    <message>
        <source>the latest Kubernetes warning about {node}: {warning}</source>
        <translation>die letzte Kubernetes-Warnung zu {node}: {warning}</translation>
    </message>
    <message>
        <source>ClusterDiscovery was not checked: that needs a database.login that may read it</source>
        <translation>ClusterDiscovery wurde nicht geprüft: dafür ist ein database.login mit Leserecht nötig</translation>
    </message>
    <message>
        <source>no row of ClusterDiscovery has a known address of {node} ({hosts})</source>
        <translation>keine Zeile von ClusterDiscovery enthält eine bekannte Adresse von {node} ({hosts})</translation>
    </message>
    <message>
        <source>{node} has stopped renewing its row in ClusterDiscovery</source>
        <translation>{node} erneuert seine Zeile in ClusterDiscovery nicht mehr</translation>
    </message>
    <message>
        <source>{node} announces itself in ClusterDiscovery as {host}</source>
        <translation>{node} meldet sich in ClusterDiscovery als {host}</translation>
    </message>
    <message>
        <source>{node} logged: {words}</source>
        <translation>im Log von {node} steht: {words}</translation>
    </message>
    <message>
        <source>no cause was recognised at the end of the log of {node}</source>
        <translation>am Ende des Logs von {node} wurde keine Ursache erkannt</translation>
    </message>
    <message>
        <source>the log of {node} could not be read</source>
        <translation>das Log von {node} konnte nicht gelesen werden</translation>
    </message>
    <message>
        <source>the log of {node} was not read: the token or login may not read logs</source>
        <translation>das Log von {node} wurde nicht gelesen: das Token oder Konto darf keine Logs lesen</translation>
    </message>
    <message>
        <source>the log of {node} was not read: that needs agreed ssh access</source>
        <translation>das Log von {node} wurde nicht gelesen: dafür ist ein freigegebener ssh-Zugang nötig</translation>
    </message>
    <message>
        <source>the requests that fail most on {node}: {endpoints}</source>
        <translation>diese Anfragen scheitern auf {node} am häufigsten: {endpoints}</translation>
    </message>
    <message>
        <source>requests that take over a second on {node}: {endpoints}</source>
        <translation>diese Anfragen dauern auf {node} über eine Sekunde: {endpoints}</translation>
    </message>
    <message>
        <source>WebSockets account for about {share} of the goroutines of {node}</source>
        <translation>auf WebSockets entfallen etwa {share} der Goroutinen von {node}</translation>
    </message>
    <message>
        <source>this computer cannot reach the gossip port of {node}</source>
        <translation>dieser Rechner erreicht den Gossip-Port von {node} nicht</translation>
    </message>
    <message>
        <source>the gossip port of {node} answers this computer over TCP</source>
        <translation>der Gossip-Port von {node} antwortet diesem Rechner über TCP</translation>
    </message>
    <message>
        <source>Some users do not see new messages: test messages are lost.</source>
        <translation>Manche Benutzer sehen neue Nachrichten nicht: Testnachrichten gehen verloren.</translation>
    </message>
    <message>
        <source>Users get no live updates: WebSockets are refused.</source>
        <translation>Benutzer erhalten keine Live-Aktualisierungen: WebSockets werden abgelehnt.</translation>
    </message>
    <message>
        <source>Some users get no live updates: their node refuses WebSockets.</source>
        <translation>Manche Benutzer erhalten keine Live-Aktualisierungen, weil ihr Knoten WebSockets ablehnt.</translation>
    </message>
    <message>
        <source>New messages reach users late.</source>
        <translation>Neue Nachrichten kommen verspätet bei den Benutzern an.</translation>
    </message>
    <message>
        <source>Some users reach a server that is not in the cluster.</source>
        <translation>Manche Benutzer landen auf einem Server, der nicht zum Cluster gehört.</translation>
    </message>
    <message>
        <source>The impact on users is unknown: nothing is being checked.</source>
        <translation>Die Auswirkung auf die Benutzer ist unbekannt: Zurzeit wird nichts geprüft.</translation>
    </message>
    <message>
        <source>Nobody is served: no node is running.</source>
        <translation>Der Dienst ist für alle ausgefallen: Kein Knoten läuft.</translation>
    </message>
    <message>
        <source>{share} of test requests to the users&apos; address fail.</source>
        <translation>{share} der Testanfragen an die öffentliche Adresse schlagen fehl.</translation>
    </message>
    <message>
        <source>The users&apos; address does not answer from this computer.</source>
        <translation>Die öffentliche Adresse ist von diesem Computer aus nicht erreichbar.</translation>
    </message>
    <message>
        <source>The impact on users is unknown: too few requests were seen for a rate.</source>
        <translation>Die Auswirkung auf die Benutzer ist unbekannt: Für eine Quote gab es zu wenige Anfragen.</translation>
    </message>
    <message>
        <source>The impact on users is unknown: not every node reports its requests.</source>
        <translation>Die Auswirkung auf die Benutzer ist unbekannt: Nicht jeder Knoten liefert Anfragezahlen.</translation>
    </message>
    <message>
        <source>{failed} of the last {count} requests failed, too few to tell the impact on users.</source>
        <translation>{failed} der letzten {count} Anfragen schlugen fehl, zu wenige für eine Aussage über die Auswirkung.</translation>
    </message>
    <message>
        <source>No rise in failed requests was seen, but users may still be affected.</source>
        <translation>Es schlagen nicht mehr Anfragen fehl als sonst, Benutzer können aber trotzdem betroffen sein.</translation>
    </message>
    <message>
        <source>Users are being served: {failed} of the last {count} requests failed.</source>
        <translation>Der Dienst läuft: {failed} der letzten {count} Anfragen fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Users are being served: test messages arrive on every node.</source>
        <translation>Der Dienst läuft: Testnachrichten kommen auf allen Knoten an.</translation>
    </message>
    <message>
        <source>The other nodes accept it. If {node} uses another database (SqlSettings.DataSource), take it out of the proxy. Otherwise restart it.</source>
        <translation>Die anderen Knoten akzeptieren es. Nutzt {node} eine andere Datenbank (SqlSettings.DataSource), nehmen Sie ihn aus dem Proxy. Sonst starten Sie ihn neu.</translation>
    </message>
    <message>
        <source>Create a new token with the scope read_user, and store it where the cluster file expects it.</source>
        <translation>Legen Sie ein neues Token mit dem Scope read_user an, und speichern Sie es dort, wo die Clusterdatei es erwartet.</translation>
    </message>
    <message>
        <source>Give the token&apos;s user the Viewer role (system_read_only_admin) in the System Console, under Delegated Granular Administration. If it has that role, restore the role&apos;s permissions.</source>
        <translation>Geben Sie dem Benutzer des Tokens in der System Console unter Delegated Granular Administration die Rolle Viewer (system_read_only_admin). Hat er sie schon, stellen Sie deren Rechte wieder her.</translation>
    </message>
    <message>
        <source>Renew the certificate, and reload the server that presents it.</source>
        <translation>Erneuern Sie das Zertifikat, und laden Sie den Server neu, der es ausliefert.</translation>
    </message>
    <message>
        <source>Give {node} the same configuration as the other nodes. With a token that may read it, Rollcall names the settings that differ.</source>
        <translation>Geben Sie {node} dieselbe Konfiguration wie den anderen Knoten. Mit einem Token, das sie lesen darf, nennt Rollcall die abweichenden Einstellungen.</translation>
    </message>
    <message>
        <source>Choose the right value of each differing setting, and set it on all nodes.</source>
        <translation>Wählen Sie für jede abweichende Einstellung den richtigen Wert, und setzen Sie ihn auf allen Knoten.</translation>
    </message>
    <message>
        <source>Make the secrets in {config} equal on all nodes: DataSource, AtRestEncryptKey, PublicLinkSalt, the S3 key and the mail password.</source>
        <translation>Gleichen Sie die Secrets in {config} auf allen Knoten an: DataSource, AtRestEncryptKey, PublicLinkSalt, den S3-Schlüssel und das Mail-Passwort.</translation>
    </message>
    <message>
        <source>Give {node} the same configuration and licence as the other nodes.</source>
        <translation>Geben Sie {node} dieselbe Konfiguration und Lizenz wie den anderen Knoten.</translation>
    </message>
    <message>
        <source>session {pid} on {nodes} holds a lock on {table}</source>
        <translation>Sitzung {pid} auf {nodes} hält eine Sperre auf {table}</translation>
    </message>
    <message>
        <source>Lower the clients&apos; pool sizes, or raise max_connections and restart the servers, replicas first.</source>
        <translation>Verkleinern Sie die Pools der Clients, oder erhöhen Sie max_connections und starten Sie die Server neu, die Replikate zuerst.</translation>
    </message>
    <message>
        <source>End session {pid}, unless it is a migration or a dump that should finish. This rolls its transaction back.</source>
        <translation>Beenden Sie Sitzung {pid}, sofern sie keine Migration und kein Dump ist, die fertig werden sollen. Ihre Transaktion wird dabei zurückgerollt.</translation>
    </message>
    <message>
        <source>Find the oldest session. If none is old, look in pg_replication_slots and pg_prepared_xacts.</source>
        <translation>Suchen Sie die älteste Sitzung. Ist keine alt, sehen Sie in pg_replication_slots und pg_prepared_xacts nach.</translation>
    </message>
    <message>
        <source>If the port is open and the member lists agree, restart the node that receives nothing. Its users reconnect elsewhere.</source>
        <translation>Ist der Port offen und stimmen die Mitgliederlisten überein, starten Sie den Knoten neu, der nichts empfängt. Seine Benutzer verbinden sich anderswo.</translation>
    </message>
    <message>
        <source>Allow UDP as well as TCP on port {gossipPort}, between all nodes and in both directions.</source>
        <translation>Erlauben Sie auf Port {gossipPort} neben TCP auch UDP, zwischen allen Knoten und in beide Richtungen.</translation>
    </message>
    <message>
        <source>If the port is open for TCP and UDP, restart {node} so that it joins again. Its users reconnect elsewhere.</source>
        <translation>Ist der Port für TCP und UDP offen, starten Sie {node} neu, damit er wieder beitritt. Seine Benutzer verbinden sich anderswo.</translation>
    </message>
    <message>
        <source>{share} of requests fail, on all nodes</source>
        <translation>{share} der Anfragen schlagen fehl, auf allen Knoten</translation>
    </message>
    <message>
        <source>{share} of requests fail on {nodes}</source>
        <translation>auf {nodes} schlagen {share} der Anfragen fehl</translation>
    </message>
    <message>
        <source>{nodes} has {goroutines} goroutines, rising by {perMinute} a minute (the others about {median})</source>
        <translation>{nodes} hat {goroutines} Goroutinen, pro Minute {perMinute} mehr (die anderen etwa {median})</translation>
    </message>
    <message>
        <source>{waiting} threads are stuck</source>
        <translation>{waiting} Threads hängen</translation>
    </message>
    <message>
        <source>{waiting} goroutines are stuck</source>
        <translation>{waiting} Goroutinen hängen</translation>
    </message>
    <message>
        <source>If the node only has more users than before, raise the goroutine threshold.</source>
        <translation>Wenn der Knoten nur mehr Benutzer hat als früher, erhöhen Sie den Schwellenwert für Goroutinen.</translation>
    </message>
    <message>
        <source>Restore the service that these threads wait for. If they wait for each other, restart the server and send the dump to the vendor.</source>
        <translation>Bringen Sie den Dienst in Ordnung, auf den diese Threads warten. Wenn sie aufeinander warten, starten Sie den Server neu und senden Sie den Dump an den Hersteller.</translation>
    </message>
    <message>
        <source>Set MetricsSettings.Enable, restart the node, and let this computer reach {metrics}. Without a licence for metrics, only goroutines are counted.</source>
        <translation>Setzen Sie MetricsSettings.Enable, starten Sie den Knoten neu, und machen Sie {metrics} für diesen Rechner erreichbar. Ohne Lizenz für Metriken werden nur Goroutinen gezählt.</translation>
    </message>
    <message>
        <source>requests fail</source>
        <translation>Anfragen schlagen fehl</translation>
    </message>
    <message>
        <source>Correct SqlSettings.DataSource in {config}, or admit this node in the database&apos;s pg_hba.conf.</source>
        <translation>Korrigieren Sie SqlSettings.DataSource in {config}, oder lassen Sie diesen Knoten in der pg_hba.conf der Datenbank zu.</translation>
    </message>
    <message>
        <source>Behind a proxy, set RateLimitSettings.VaryByHeader to the header with the real address, or all users share one limit. Otherwise raise PerSec.</source>
        <translation>Setzen Sie hinter einem Proxy RateLimitSettings.VaryByHeader auf den Header mit der echten Adresse, sonst teilen sich alle Benutzer ein Limit. Andernfalls erhöhen Sie PerSec.</translation>
    </message>
    <message>
        <source>A few slow clients do no harm. If many users miss messages, restart the node or add another.</source>
        <translation>Ein paar langsame Clients schaden nicht. Fehlen vielen Benutzern Nachrichten, starten Sie den Knoten neu oder fügen Sie einen hinzu.</translation>
    </message>
    <message>
        <source>Update the plugin that the log names, or disable it in the System Console.</source>
        <translation>Aktualisieren Sie das im Log genannte Plugin, oder deaktivieren Sie es in der System Console.</translation>
    </message>
    <message>
        <source>Correct the mail server under System Console &gt; Environment &gt; SMTP, and test the connection there.</source>
        <translation>Korrigieren Sie den Mailserver unter System Console &gt; Environment &gt; SMTP, und testen Sie dort die Verbindung.</translation>
    </message>
    <message>
        <source>A single server needs no cluster. For several, install a licence that covers clustering, set ClusterSettings.Enable on each node, and restart it.</source>
        <translation>Ein einzelner Server braucht keinen Cluster. Bei mehreren installieren Sie eine Lizenz mit Clustering, setzen auf jedem Knoten ClusterSettings.Enable und starten ihn neu.</translation>
    </message>
    <message>
        <source>Install a licence that covers clustering, and restart the nodes one after the other.</source>
        <translation>Installieren Sie eine Lizenz mit Clustering, und starten Sie die Knoten nacheinander neu.</translation>
    </message>
    <message>
        <source>Make ServiceSettings.SiteURL the address that people use, and let any proxy in front of {node} pass on the Upgrade and Connection headers.</source>
        <translation>Setzen Sie ServiceSettings.SiteURL auf die Adresse, die die Benutzer verwenden, und lassen Sie jeden Proxy vor {node} die Header Upgrade und Connection weitergeben.</translation>
    </message>
    <message>
        <source>If people use {origin}, set ServiceSettings.SiteURL to it, or add it to AllowCorsFrom. If it is only an internal address, put the public one into publicUrl.</source>
        <translation>Verwenden die Benutzer {origin}, tragen Sie das in ServiceSettings.SiteURL oder AllowCorsFrom ein. Ist es nur eine interne Adresse, tragen Sie die öffentliche in publicUrl ein.</translation>
    </message>
    <message>
        <source>Save its log, and open the file in Rollcall, which looks for the cause and hides secrets.</source>
        <translation>Speichern Sie sein Log, und öffnen Sie die Datei in Rollcall, das die Ursache sucht und Secrets verbirgt.</translation>
    </message>
    <message>
        <source>Start the server, unless it was stopped on purpose.</source>
        <translation>Starten Sie den Server, sofern er nicht absichtlich gestoppt wurde.</translation>
    </message>
    <message>
        <source>End {holder}, or move it to another port. Ending it loses its unsaved work and cuts off its clients.</source>
        <translation>Beenden Sie {holder}, oder verlegen Sie es auf einen anderen Port. Beim Beenden geht Ungespeichertes verloren, und seine Clients werden getrennt.</translation>
    </message>
    <message>
        <source>Give the server more memory, or raise the limit of its service or container.</source>
        <translation>Geben Sie dem Server mehr Speicher, oder erhöhen Sie das Limit seines Dienstes oder Containers.</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy until its file store is mounted, has space, and is writable for {serviceUser}.</source>
        <translation>Nehmen Sie {node} aus dem Proxy, bis sein Dateispeicher eingehängt ist, Platz hat und für {serviceUser} beschreibbar ist.</translation>
    </message>
    <message>
        <source>In ClusterSettings, set Enable on all nodes, with the same ClusterName, GossipPort and encryption. Then restart them; to change the encryption, stop them all first.</source>
        <translation>Setzen Sie in ClusterSettings auf allen Knoten Enable, mit gleichen Werten für ClusterName, GossipPort und Verschlüsselung. Starten Sie sie dann neu; um die Verschlüsselung zu ändern, stoppen Sie zuerst alle.</translation>
    </message>
    <message>
        <source>Collect a bundle before any restart: it keeps the full goroutine dump, which a restart destroys.</source>
        <translation>Erstellen Sie vor jedem Neustart ein Bundle: Es sichert den vollständigen Goroutinen-Dump, der sonst verloren geht.</translation>
    </message>
    <message>
        <source>{nodes} cannot start: {holder} has its port</source>
        <translation>{nodes} kann nicht starten: {holder} belegt seinen Port</translation>
    </message>
    <message>
        <source>jobs of type {types}</source>
        <translation>Jobs vom Typ {types}</translation>
    </message>
    <message>
        <source>{waiting} of {total} goroutines on {nodes} are {doing}, in {function}</source>
        <translation>{waiting} von {total} Goroutinen auf {nodes} stehen in {function} ({doing})</translation>
    </message>
    <message>
        <source>the threads {threads} on {nodes} are in a deadlock</source>
        <translation>die Threads {threads} auf {nodes} stecken in einem Deadlock</translation>
    </message>
    <message>
        <source>{waiting} of {total} threads on {nodes} are {doing}, in {function}</source>
        <translation>{waiting} von {total} Threads auf {nodes} stehen in {function} ({doing})</translation>
    </message>
    <message>
        <source>{waiting} goroutines on {nodes} are {doing}, in {function} ({before} earlier)</source>
        <translation>{waiting} Goroutinen auf {nodes} stehen in {function} ({doing}), vorher {before}</translation>
    </message>
    <message>
        <source>A stuck hub does not recover without a restart. Send the dump to the vendor.</source>
        <translation>Ein hängender Hub erholt sich nicht ohne Neustart. Senden Sie den Dump an den Hersteller.</translation>
    </message>
    <message>
        <source>Disable the plugins that use this hook, one at a time, until the goroutines drop. The stacks name the hook, but not the plugin.</source>
        <translation>Deaktivieren Sie nacheinander die Plugins, die diesen Hook nutzen, bis die Zahl der Goroutinen sinkt. Die Stacks nennen den Hook, aber nicht das Plugin.</translation>
    </message>
    <message>
        <source>End the lock or the slow queries that hold the connections. Enlarge the pool only if the database has capacity to spare.</source>
        <translation>Beenden Sie die Sperre oder die langsamen Abfragen, die die Verbindungen belegen. Vergrößern Sie den Pool nur, wenn die Datenbank Reserven hat.</translation>
    </message>
    <message>
        <source>End the lock or the slow query in the database. With a database login in the cluster file, Rollcall names the PostgreSQL session.</source>
        <translation>Beenden Sie die Sperre oder die langsame Abfrage in der Datenbank. Mit einer Datenbankanmeldung in der Clusterdatei nennt Rollcall die PostgreSQL-Sitzung.</translation>
    </message>
    <message>
        <source>Find the client that leaves its connections open, or set an idle timeout on the server.</source>
        <translation>Suchen Sie den Client, der seine Verbindungen offen lässt, oder setzen Sie auf dem Server ein Leerlauf-Timeout.</translation>
    </message>
    <message>
        <source>Restore the file store: its mount or its S3 endpoint is slow or hangs.</source>
        <translation>Bringen Sie den Dateispeicher in Ordnung: Sein Mount oder S3-Endpunkt ist langsam oder hängt.</translation>
    </message>
    <message>
        <source>Restore the mail server, or turn off email notifications until it is back.</source>
        <translation>Bringen Sie den Mailserver in Ordnung, oder schalten Sie E-Mail-Benachrichtigungen bis dahin ab.</translation>
    </message>
    <message>
        <source>Restore the service that this function calls, or turn off the integration that uses it.</source>
        <translation>Bringen Sie den Dienst in Ordnung, den diese Funktion aufruft, oder schalten Sie die Integration ab, die ihn nutzt.</translation>
    </message>
    <message>
        <source>accompanying a request or a query</source>
        <translation>Begleitung einer Anfrage oder Abfrage</translation>
    </message>
    <message>
        <source>serving WebSockets</source>
        <translation>Bedienen von WebSockets</translation>
    </message>
    <message>
        <source>sleeping</source>
        <translation>schlafend</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>wartend</translation>
    </message>
    <message>
        <source>waiting for HTTP clients to send</source>
        <translation>Warten auf Daten von HTTP-Clients</translation>
    </message>
    <message>
        <source>waiting for a free database connection</source>
        <translation>Warten auf eine freie Datenbankverbindung</translation>
    </message>
    <message>
        <source>waiting for a lock</source>
        <translation>Warten auf eine Sperre</translation>
    </message>
    <message>
        <source>waiting for a plugin to answer</source>
        <translation>Warten auf die Antwort eines Plugins</translation>
    </message>
    <message>
        <source>waiting for an outgoing HTTP request</source>
        <translation>Warten auf eine ausgehende HTTP-Anfrage</translation>
    </message>
    <message>
        <source>waiting for input or output</source>
        <translation>Warten auf Ein- oder Ausgabe</translation>
    </message>
    <message>
        <source>waiting for the WebSocket hub</source>
        <translation>Warten auf den WebSocket-Hub</translation>
    </message>
    <message>
        <source>waiting for the database to answer</source>
        <translation>Warten auf die Antwort der Datenbank</translation>
    </message>
    <message>
        <source>waiting for the file store</source>
        <translation>Warten auf den Dateispeicher</translation>
    </message>
    <message>
        <source>waiting for the mail server</source>
        <translation>Warten auf den Mailserver</translation>
    </message>
    <message>
        <source>waiting for work</source>
        <translation>Warten auf Arbeit</translation>
    </message>
    <message>
        <source>waiting on a channel</source>
        <translation>Warten auf einen Channel</translation>
    </message>
    <message>
        <source>waiting to connect to another server</source>
        <translation>Warten auf die Verbindung zu einem anderen Server</translation>
    </message>
    <message>
        <source>Users get errors: {failed} of the last {count} requests failed.</source>
        <translation>Benutzer erhalten Fehler: {failed} der letzten {count} Anfragen schlugen fehl.</translation>
    </message>
    <message>
        <source>Requests have failed; the next readings will show whether they still do.</source>
        <translation>Anfragen sind fehlgeschlagen; die nächsten Messwerte zeigen, ob das anhält.</translation>
    </message>
    <message>
        <source>On {node}, give the plugins folder to {serviceUser}, and make sure that it is not mounted with noexec.</source>
        <translation>Machen Sie auf {node} {serviceUser} zum Eigentümer des Plugin-Ordners, und achten Sie darauf, dass er nicht mit noexec eingehängt ist.</translation>
    </message>
    <message>
        <source>session {pid} blocks statements</source>
        <translation>Sitzung {pid} blockiert Anweisungen</translation>
    </message>
    <message>
        <source>If it began with a change, undo that change. While users get errors from {node}, take it out of the proxy.</source>
        <translation>Wenn es mit einer Änderung begann, machen Sie diese rückgängig. Nehmen Sie {node} aus dem Proxy, solange Benutzer dort Fehler erhalten.</translation>
    </message>
    <message>
        <source>If it began with a change, undo that change. Otherwise suspect what the nodes share: the database, the file store or a plugin.</source>
        <translation>Wenn es mit einer Änderung begann, machen Sie diese rückgängig. Sonst kommt infrage, was die Knoten gemeinsam nutzen: die Datenbank, der Dateispeicher oder ein Plugin.</translation>
    </message>
    <message>
        <source>{nodes} cannot start: another program has port {logPort}</source>
        <translation>{nodes} kann nicht starten: Ein anderes Programm belegt Port {logPort}</translation>
    </message>
    <message>
        <source>between two dumps of {nodes}, those in {function} rose from {before} to {waiting}</source>
        <translation>zwischen zwei Dumps von {nodes} stieg ihre Zahl in {function} von {before} auf {waiting}</translation>
    </message>
    <message>
        <source>two dumps of {nodes} in a row show them in {function}</source>
        <translation>zwei aufeinanderfolgende Dumps von {nodes} zeigen sie in {function}</translation>
    </message>
    <message>
        <source>enable them on the server and open their port, where Go&apos;s pprof also serves goroutine dumps</source>
        <translation>auf dem Server einschalten und den Port öffnen, an dem pprof von Go auch Goroutinen-Dumps liefert</translation>
    </message>
    <message>
        <source>Set the variable {secret} before Rollcall starts.</source>
        <translation>Setzen Sie die Variable {secret}, bevor Rollcall startet.</translation>
    </message>
    <message>
        <source>Enter the value of {secret} in the window, under File &gt; Secrets.</source>
        <translation>Geben Sie den Wert von {secret} im Fenster unter Datei &gt; Secrets ein.</translation>
    </message>
    <message>
        <source>Check that the keychain is running and unlocked, and that Rollcall may read it.</source>
        <translation>Prüfen Sie, ob der Schlüsselbund läuft, entsperrt ist und Rollcall den Zugriff erlaubt.</translation>
    </message>
    <message>
        <source>Restart a single server</source>
        <translation>Einen einzelnen Server neu starten</translation>
    </message>
    <message>
        <source>these parts of the database&apos;s status cannot be read: {parts}</source>
        <translation>diese Teile des Datenbankstatus sind nicht lesbar: {parts}</translation>
    </message>
    <message>
        <source>The update job is done, but sidecars keep it from ending: {detail}</source>
        <translation>Der Update-Job ist fertig, aber Sidecars verhindern, dass er endet: {detail}</translation>
    </message>
    <message>
        <source>{node} is waiting for its init container {name}.</source>
        <translation>{node} wartet auf seinen Init-Container {name}.</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>the consumer of the replication slot {name} is connected, but holds back {size} of WAL on {nodes}</source>
        <translation>der Abnehmer des Replikationsslots {name} ist verbunden, hält aber {size} WAL auf {nodes} zurück</translation>
    </message>
    <message>
        <source>replication slot retains WAL</source>
        <translation>Replikationsslot hält WAL zurück</translation>
    </message>
    <message>
        <source>Find the consumer and see why it confirms nothing. If its tables rarely change, turn on its heartbeat.</source>
        <translation>Suchen Sie den Abnehmer und prüfen Sie, warum er nichts bestätigt. Ändern sich seine Tabellen selten, schalten Sie seinen Heartbeat ein.</translation>
    </message>
    <message>
        <source>the pods&apos; WebSockets are not checked</source>
        <translation>die WebSockets der Pods werden nicht geprüft</translation>
    </message>
    <message>
        <source>the init container {container} of {nodes} has not finished</source>
        <translation>der Init-Container {container} von {nodes} ist nicht fertig</translation>
    </message>
    <message>
        <source>sidecars keep the operator&apos;s update job from ending</source>
        <translation>Sidecars verhindern, dass der Update-Job des Operators endet</translation>
    </message>
    <message>
        <source>Read what the init container is waiting for.</source>
        <translation>Lesen Sie, worauf der Init-Container wartet.</translation>
    </message>
    <message>
        <source>Stop the sidecars in the job&apos;s pod, or keep them out of the job. The migration itself is done.</source>
        <translation>Stoppen Sie die Sidecars im Pod des Jobs oder nehmen Sie sie aus dem Job heraus. Die Migration selbst ist abgeschlossen.</translation>
    </message>
    <message>
        <source>To check them, run Rollcall where kubectl reaches the API server without a proxy, with the Role from the help.</source>
        <translation>Um sie zu prüfen, starten Sie Rollcall dort, wo kubectl den API-Server ohne Proxy erreicht, mit der Role aus der Hilfe.</translation>
    </message>
    <message>
        <source>some parts cannot be read</source>
        <translation>einige Teile sind nicht lesbar</translation>
    </message>
    <message>
        <source>the unit of the replica lag is unknown</source>
        <translation>die Einheit des Replikat-Rückstands ist unbekannt</translation>
    </message>
    <message>
        <source>add database.lagUnit to the cluster file</source>
        <translation>database.lagUnit in der Cluster-Datei ergänzen</translation>
    </message>
    <message>
        <source>%1 is not a kubeconfig</source>
        <translation>%1 ist keine kubeconfig</translation>
    </message>
    <message>
        <source>%1 is not valid YAML at line %2</source>
        <translation>%1 enthält in Zeile %2 ungültiges YAML</translation>
    </message>
    <message>
        <source>there is no context %1 in %2</source>
        <translation>in %2 gibt es keinen Kontext %1</translation>
    </message>
    <message>
        <source>the context %1 names no cluster with a server</source>
        <translation>der Kontext %1 nennt keinen Cluster mit einem Server</translation>
    </message>
    <message>
        <source>the secret address of the alert channel ({kind})</source>
        <translation>die geheime Adresse des Alarmkanals ({kind})</translation>
    </message>
    <message>
        <source>Are failovers of this database done by hand? If Patroni, repmgr, an operator or a cloud service manages it, abort and use that system&apos;s switchover.</source>
        <translation>Wird das Failover dieser Datenbank von Hand durchgeführt? Wenn Patroni, repmgr, ein Operator oder ein Cloud-Dienst sie verwaltet, brechen Sie ab und nutzen Sie dessen Switchover.</translation>
    </message>
    <message>
        <source>Try the port from here.
0: it is open, and a busy pooler may be keeping Rollcall waiting; 1 or 124: allow this computer in the server&apos;s firewall and listen_addresses, or set a jump host.</source>
        <translation>Testen Sie den Port von hier aus.
0: Er ist offen, und vielleicht lässt ein ausgelasteter Pooler Rollcall warten; 1 oder 124: Lassen Sie diesen Computer in der Firewall des Servers und in listen_addresses zu, oder tragen Sie einen Jump-Host ein.</translation>
    </message>
    <message>
        <source>parts that cannot be read: {parts}</source>
        <translation>nicht lesbare Teile: {parts}</translation>
    </message>
    <message>
        <source>Failover: {nodes} now leads to a new primary</source>
        <translation>Failover: {nodes} führt jetzt zu einem neuen Primärserver</translation>
    </message>
    <message>
        <source>{step} Then look at {nodes} in the same way.</source>
        <translation>{step} Prüfen Sie danach {nodes} auf dieselbe Weise.</translation>
    </message>
    <message>
        <source>If no primary comes back, fail over with {manager}. Do not promote a replica by hand.</source>
        <translation>Kommt kein Primärserver zurück, führen Sie das Failover mit {manager} durch. Stufen Sie kein Replikat von Hand hoch.</translation>
    </message>
    <message>
        <source>See in {manager} whether the server is restarting, failing over or out of storage.</source>
        <translation>Sehen Sie in {manager} nach, ob der Server neu startet, ein Failover läuft oder der Speicherplatz voll ist.</translation>
    </message>
    <message>
        <source>{step} Use the tools of {manager} for this.</source>
        <translation>{step} Verwenden Sie dafür die Werkzeuge von {manager}.</translation>
    </message>
    <message>
        <source>{step} Replace ADMIN with the database&apos;s admin user.</source>
        <translation>{step} Ersetzen Sie ADMIN durch den Admin-Benutzer der Datenbank.</translation>
    </message>
    <message>
        <source>{step} Replace HOST and ADMIN with the database&apos;s address and admin user.</source>
        <translation>{step} Ersetzen Sie HOST und ADMIN durch Adresse und Admin-Benutzer der Datenbank.</translation>
    </message>
    <message>
        <source>the check of {nodes} did not finish in time</source>
        <translation>die Prüfung von {nodes} wurde nicht rechtzeitig abgeschlossen</translation>
    </message>
    <message>
        <source>The readable settings differ only in each node&apos;s own addresses and folders. Secrets cannot be compared.</source>
        <translation>Die lesbaren Einstellungen unterscheiden sich nur in den eigenen Adressen und Ordnern der Knoten. Geheimnisse lassen sich nicht vergleichen.</translation>
    </message>
    <message>
        <source>The service on {node} is masked, so it could not be started again. Unmask it first: sudo systemctl unmask {service}</source>
        <translation>Der Dienst auf {node} ist maskiert und ließe sich nicht wieder starten. Heben Sie zuerst die Maskierung auf: sudo systemctl unmask {service}</translation>
    </message>
    <message>
        <source>systemd cannot load the unit {service} on {node} ({state}), so it could not be started again. Repair the unit first.</source>
        <translation>systemd kann die Unit {service} auf {node} nicht laden ({state}); sie ließe sich nicht wieder starten. Reparieren Sie zuerst die Unit.</translation>
    </message>
    <message>
        <source>There will be downtime, because the nodes must not differ in {setting}. All users are cut off until the first node is back.</source>
        <translation>Es gibt eine Ausfallzeit, weil sich die Knoten in {setting} nicht unterscheiden dürfen. Alle Benutzer sind getrennt, bis der erste Knoten wieder läuft.</translation>
    </message>
    <message>
        <source>There will be downtime: for a part of this procedure, all users are cut off.</source>
        <translation>Es gibt eine Ausfallzeit: Alle Benutzer sind zeitweise getrennt.</translation>
    </message>
    <message>
        <source>Clients see {settings}, so users&apos; apps may reload until all nodes have the change.</source>
        <translation>Clients sehen {settings}. Die Apps der Benutzer laden daher eventuell neu, bis alle Knoten die Änderung haben.</translation>
    </message>
    <message>
        <source>{node} gets the configuration of {source}, and keeps its own name and addresses. Which settings differ cannot be seen from outside.</source>
        <translation>{node} erhält die Konfiguration von {source} und behält den eigenen Namen und die eigenen Adressen. Welche Einstellungen abweichen, ist von außen nicht zu sehen.</translation>
    </message>
    <message>
        <source>{node} gets the configuration of {source}, and keeps its own name and addresses. They differ in {settings}.</source>
        <translation>{node} erhält die Konfiguration von {source} und behält den eigenen Namen und die eigenen Adressen. Die beiden unterscheiden sich in {settings}.</translation>
    </message>
    <message>
        <source>The command did not run, because the disk of {host} is full.</source>
        <translation>Der Befehl wurde nicht ausgeführt, weil der Datenträger von {host} voll ist.</translation>
    </message>
    <message>
        <source>The command did not run on {host}.</source>
        <translation>Der Befehl wurde auf {host} nicht ausgeführt.</translation>
    </message>
    <message>
        <source>Compare the nodes&apos; settings. A variable in the service&apos;s environment overrides the file; after changing one, restart the node.</source>
        <translation>Vergleichen Sie die Einstellungen der Knoten. Eine Umgebungsvariable des Dienstes hat Vorrang vor der Datei; starten Sie den Knoten neu, wenn Sie eine ändern.</translation>
    </message>
    <message>
        <source>A variable in the environment overrides the configuration. The commands name each one with its file and line, but not its value. Correct it there on {nodes}, without restarting. After editing a unit, run sudo systemctl daemon-reload.</source>
        <translation>Eine Umgebungsvariable hat Vorrang vor der Konfiguration. Die Befehle nennen jede mit Datei und Zeile, aber ohne Wert. Korrigieren Sie sie dort auf {nodes}, ohne neu zu starten. Führen Sie nach dem Bearbeiten einer Unit sudo systemctl daemon-reload aus.</translation>
    </message>
    <message>
        <source>Change settings that are read only at startup, one server after the other</source>
        <translation>Einstellungen, die nur beim Start gelesen werden, Server für Server ändern</translation>
    </message>
    <message>
        <source>Delete the prepared file on {nodes}.</source>
        <translation>Löschen Sie die vorbereitete Datei auf {nodes}.</translation>
    </message>
    <message>
        <source>Give one server the configuration of its peers</source>
        <translation>Einem Server die Konfiguration der anderen geben</translation>
    </message>
    <message>
        <source>Look for variables that override the configuration</source>
        <translation>Variablen suchen, die die Konfiguration überschreiben</translation>
    </message>
    <message>
        <source>No output if there is none. A line with /proc means that the running server has the variable.</source>
        <translation>Keine Ausgabe, wenn es keine gibt. Eine Zeile mit /proc bedeutet, dass der laufende Server die Variable hat.</translation>
    </message>
    <message>
        <source>Prepare the new file for {nodes}</source>
        <translation>Neue Datei für {nodes} vorbereiten</translation>
    </message>
    <message>
        <source>Put the new file in place on {nodes}</source>
        <translation>Neue Datei auf {nodes} einspielen</translation>
    </message>
    <message>
        <source>Put the old file back on {nodes} and restart Mattermost there. Users are cut off meanwhile.</source>
        <translation>Spielen Sie auf {nodes} die alte Datei zurück und starten Sie Mattermost dort neu. Benutzer sind währenddessen getrennt.</translation>
    </message>
    <message>
        <source>The names of the settings that change. If {source} cannot log in to {nodes}, copy its file to ~/mattermost-peer.json yourself and run the rest.</source>
        <translation>Die Namen der Einstellungen, die sich ändern. Wenn sich {source} nicht bei {nodes} anmelden kann, kopieren Sie seine Datei selbst nach ~/mattermost-peer.json und führen Sie den Rest aus.</translation>
    </message>
    <message>
        <source>The settings come from {source}. The node keeps its own name and addresses, and nothing takes effect yet.</source>
        <translation>Die Einstellungen kommen von {source}. Der Knoten behält seinen Namen und seine Adressen, und noch wird nichts wirksam.</translation>
    </message>
    <message>
        <source>These settings are read only at startup: {keys}. Users are cut off until the server is back and the proxy uses it again.</source>
        <translation>Diese Einstellungen werden nur beim Start gelesen: {keys}. Benutzer sind getrennt, bis der Server wieder läuft und der Proxy ihn wieder nutzt.</translation>
    </message>
    <message>
        <source>Users are already being served by {serving}.</source>
        <translation>Benutzer werden bereits von {serving} bedient.</translation>
    </message>
    <message>
        <source>Wait for {nodes}</source>
        <translation>Auf {nodes} warten</translation>
    </message>
    <message>
        <source>Was no variable named, or is each one now as it should be on {nodes}?</source>
        <translation>Wurde keine Variable genannt, oder stimmt jetzt jede auf {nodes}?</translation>
    </message>
    <message>
        <source>Each node keeps its own name and addresses.</source>
        <translation>Jeder Knoten behält seinen eigenen Namen und seine Adressen.</translation>
    </message>
    <message>
        <source>{peer} has changed to the configuration that {nodes} had already.</source>
        <translation>{peer} hat jetzt die Konfiguration, die auf {nodes} schon galt.</translation>
    </message>
    <message>
        <source>nginx drops idle WebSockets, because proxy_read_timeout is only {seconds} s</source>
        <translation>nginx trennt inaktive WebSockets, weil proxy_read_timeout nur {seconds} s beträgt</translation>
    </message>
    <message>
        <source>nginx keeps idle WebSockets open for {seconds} s</source>
        <translation>nginx hält inaktive WebSockets {seconds} s offen</translation>
    </message>
    <message>
        <source>Set proxy_read_timeout to 600s in the location for WebSockets, then reload nginx.</source>
        <translation>Setzen Sie proxy_read_timeout im location-Block für WebSockets auf 600s und laden Sie nginx neu.</translation>
    </message>
    <message>
        <source>locks were not checked: that needs database.name in the cluster file</source>
        <translation>Sperren wurden nicht geprüft: dafür braucht die Clusterdatei database.name</translation>
    </message>
    <message>
        <source>{connections} of the {most} connections allowed for {limitedName} are in use on {nodes}</source>
        <translation>auf {nodes} sind {connections} der {most} für {limitedName} erlaubten Verbindungen belegt</translation>
    </message>
    <message>
        <source>the proxy was not inspected, which needs ssh.proxy, rollcall trust and rules.investigate</source>
        <translation>der Proxy wurde nicht untersucht; dazu sind ssh.proxy, rollcall trust und rules.investigate nötig</translation>
    </message>
    <message>
        <source>not everything could be read on the proxy ({reason})</source>
        <translation>auf dem Proxy konnte nicht alles gelesen werden ({reason})</translation>
    </message>
    <message>
        <source>the proxy&apos;s latest error: {error}</source>
        <translation>der letzte Fehler des Proxys: {error}</translation>
    </message>
    <message>
        <source>the proxy&apos;s error log has no recent error</source>
        <translation>das Fehlerprotokoll des Proxys enthält keinen aktuellen Fehler</translation>
    </message>
    <message>
        <source>the proxy lists every node, and none as down</source>
        <translation>der Proxy führt alle Knoten auf, keinen davon als ausgefallen</translation>
    </message>
    <message>
        <source>Some users are refused with HTTP 429.</source>
        <translation>Einige Benutzer werden mit HTTP 429 abgewiesen.</translation>
    </message>
    <message>
        <source>Set ServiceSettings.TrustedProxyIPHeader to the header in which the proxy passes the client&apos;s address, such as X-Real-IP, and restart the nodes one by one. Without it, all users share one limit.</source>
        <translation>Setzen Sie ServiceSettings.TrustedProxyIPHeader auf den Header, in dem der Proxy die Client-Adresse übergibt, etwa X-Real-IP, und starten Sie die Knoten nacheinander neu. Sonst teilen sich alle Benutzer ein Limit.</translation>
    </message>
    <message>
        <source>If each client has its own limit, raise RateLimitSettings.PerSec and MaxBurst, and restart the nodes one by one.</source>
        <translation>Hat jeder Client ein eigenes Limit, erhöhen Sie RateLimitSettings.PerSec und MaxBurst und starten Sie die Knoten nacheinander neu.</translation>
    </message>
    <message>
        <source>Mattermost&apos;s rate limit refuses requests to the users&apos; address</source>
        <translation>das Ratenlimit von Mattermost weist Anfragen an die Adresse der Benutzer ab</translation>
    </message>
    <message>
        <source>it is WSO2&apos;s stock certificate</source>
        <translation>es ist das Standardzertifikat von WSO2</translation>
    </message>
    <message>
        <source>it is WSO2&apos;s stock certificate; until it is replaced, set tls.pin to {pin}</source>
        <translation>es ist das Standardzertifikat von WSO2; bis es ersetzt ist, setzen Sie tls.pin auf {pin}</translation>
    </message>
    <message>
        <source>Replace WSO2&apos;s stock certificate, whose private key comes with every download. Put your own into a new keystore, name that in deployment.toml, and restart. Then update tls in the cluster file.</source>
        <translation>Ersetzen Sie das Standardzertifikat von WSO2, dessen privater Schlüssel jedem Download beiliegt. Legen Sie Ihr eigenes in einen neuen Keystore, tragen Sie diesen in deployment.toml ein und starten Sie neu. Passen Sie dann tls in der Clusterdatei an.</translation>
    </message>
    <message>
        <source>Check which certificate the server presents.</source>
        <translation>Prüfen Sie, welches Zertifikat der Server vorlegt.</translation>
    </message>
    <message>
        <source>test files fail on {nodes}</source>
        <translation>der Dateitest schlägt auf {nodes} fehl</translation>
    </message>
    <message>
        <source>test files fail</source>
        <translation>Dateitest fehlgeschlagen</translation>
    </message>
    <message>
        <source>the last {failed} logins failed, and so did the server&apos;s own test</source>
        <translation>die letzten {failed} Anmeldungen sind fehlgeschlagen, ebenso der Test des Servers</translation>
    </message>
    <message>
        <source>the last {failed} attempts to use it failed</source>
        <translation>die letzten {failed} Zugriffe darauf sind fehlgeschlagen</translation>
    </message>
    <message numerus="yes">
        <source>{clause}{cut}, so {unknown} is unknown</source>
        <translation>
            <numerusform>{clause}{cut}, daher ist unbekannt: {unknown}</numerusform>
            <numerusform>{clause}{cut}, daher sind unbekannt: {unknown}</numerusform>
        </translation>
    </message>
    <message>
        <source>the configuration hash differs on {nodes}{cut}, but all readable settings are equal: either a value differs that is masked or hidden from this token, or the hash only dates from a node&apos;s start, as it can before Mattermost 12.1</source>
        <translation>der Konfigurations-Hash weicht auf {nodes} ab{cut}, aber alle lesbaren Einstellungen sind gleich: Entweder unterscheidet sich ein Wert, der maskiert oder für dieses Token verborgen ist, oder der Hash stammt nur vom Start eines Knotens, wie es vor Mattermost 12.1 vorkommt</translation>
    </message>
    <message>
        <source>the configuration hash differs on {nodes}{cut}, but the readable settings differ only in each node&apos;s own addresses and folders: a masked value may differ too, or the hash only dates from a node&apos;s start, as it can before Mattermost 12.1</source>
        <translation>der Konfigurations-Hash weicht auf {nodes} ab{cut}, aber die lesbaren Einstellungen unterscheiden sich nur in den eigenen Adressen und Ordnern der Knoten: Auch ein maskierter Wert kann abweichen, oder der Hash stammt nur vom Start eines Knotens, wie es vor Mattermost 12.1 vorkommt</translation>
    </message>
    <message>
        <source>the configuration hash differs on {nodes}{cut}, but all readable settings are equal: either a masked value differs, or the hash only dates from a node&apos;s start, as it can before Mattermost 12.1</source>
        <translation>der Konfigurations-Hash weicht auf {nodes} ab{cut}, aber alle lesbaren Einstellungen sind gleich: Entweder unterscheidet sich ein maskierter Wert, oder der Hash stammt nur vom Start eines Knotens, wie es vor Mattermost 12.1 vorkommt</translation>
    </message>
    <message>
        <source>{nodes} have different client configurations{cut}, so browsers reload again and again</source>
        <translation>{nodes} haben verschiedene Client-Konfigurationen{cut}, daher laden Browser immer wieder neu</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has another client configuration than the other {count}{cut}, so browsers reload again and again</source>
        <translation>
            <numerusform>{nodes} hat eine andere Client-Konfiguration als die anderen {count}{cut}, daher laden Browser immer wieder neu</numerusform>
            <numerusform>{nodes} haben eine andere Client-Konfiguration als die anderen {count}{cut}, daher laden Browser immer wieder neu</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has another client configuration than {count} others{cut}, so browsers reload again and again</source>
        <translation>
            <numerusform>{nodes} hat eine andere Client-Konfiguration als {count} andere{cut}, daher laden Browser immer wieder neu</numerusform>
            <numerusform>{nodes} haben eine andere Client-Konfiguration als {count} andere{cut}, daher laden Browser immer wieder neu</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{lacking} lacks {items}</source>
        <translation>
            <numerusform>{lacking} hat {items} nicht</numerusform>
            <numerusform>{lacking} haben {items} nicht</numerusform>
        </translation>
    </message>
    <message>
        <source>only some nodes have {items}</source>
        <translation>nur einige Knoten haben {items}</translation>
    </message>
    <message>
        <source>the database server {nodes} is down: {reason}; {primary} is the primary now</source>
        <translation>der Datenbankserver {nodes} ist ausgefallen: {reason}; {primary} ist jetzt der Primärserver</translation>
    </message>
    <message>
        <source>the database has no primary: {demoted} was the primary and is now a read-only replica</source>
        <translation>die Datenbank hat keinen Primärserver: {demoted} war es und ist jetzt ein schreibgeschütztes Replikat</translation>
    </message>
    <message>
        <source>the database replica {replica} has paused its replay{cut}, so reads from it are outdated</source>
        <translation>das Datenbankreplikat {replica} hat das Einspielen angehalten{cut}, Lesezugriffe darauf sind also veraltet</translation>
    </message>
    <message>
        <source>the role {limitedName} has reached its connection limit on {nodes}</source>
        <translation>die Rolle {limitedName} hat auf {nodes} ihr Verbindungslimit erreicht</translation>
    </message>
    <message>
        <source>the database {limitedName} has reached its connection limit on {nodes}</source>
        <translation>die Datenbank {limitedName} hat auf {nodes} ihr Verbindungslimit erreicht</translation>
    </message>
    <message>
        <source>all {most} connections of the database pool {name} are in use on {nodes}{cut}, and requests wait</source>
        <translation>alle {most} Verbindungen des Datenbankpools {name} sind auf {nodes} belegt{cut}, und Anfragen warten</translation>
    </message>
    <message>
        <source>Check Patroni and its store, such as etcd. Adjust the file&apos;s path if yours differs.
Errors and no table: repair the store, because without it Patroni demotes the primary and cannot fail over; Maintenance mode: Patroni is paused; a member is missing: start Patroni there.</source>
        <translation>Prüfen Sie Patroni und seinen Konfigurationsspeicher, etwa etcd. Passen Sie den Dateipfad bei Bedarf an.
Fehler und keine Tabelle: den Speicher reparieren, denn ohne ihn stuft Patroni den Primärserver herab und kann kein Failover durchführen; Maintenance mode: Patroni ist pausiert; ein Mitglied fehlt: dort Patroni starten.</translation>
    </message>
    <message>
        <source>If the store works and no primary comes back, fail over with Patroni. Do not promote a replica by hand.</source>
        <translation>Funktioniert der Speicher und kommt kein Primärserver zurück, führen Sie das Failover mit Patroni durch. Stufen Sie kein Replikat von Hand hoch.</translation>
    </message>
    <message>
        <source>See whether Patroni has {primary} as its leader. Adjust the file&apos;s path if yours differs.
{node} is missing: start Patroni there, not PostgreSQL, and it rejoins as a replica; stopped or start failed: read Patroni&apos;s log there.</source>
        <translation>Prüfen Sie, ob Patroni {primary} als Leader führt. Passen Sie den Dateipfad bei Bedarf an.
{node} fehlt: dort Patroni starten, nicht PostgreSQL, dann kehrt der Server als Replikat zurück; stopped oder start failed: dort das Log von Patroni lesen.</translation>
    </message>
    <message>
        <source>Point all nodes to {primary}. Do not start {node} before it is rebuilt as a replica, or there will be two primaries.</source>
        <translation>Stellen Sie alle Knoten auf {primary} um. Starten Sie {node} erst nach dem Neuaufbau als Replikat, sonst gibt es zwei Primärserver.</translation>
    </message>
    <message>
        <source>If it is delayed on purpose, add its address or application_name to database.delayedReplicas.</source>
        <translation>Ist es absichtlich verzögert, tragen Sie seine Adresse oder seinen application_name in database.delayedReplicas ein.</translation>
    </message>
    <message>
        <source>Lower the nodes&apos; pool sizes, or change the limit on the primary. That needs no restart; -1 removes it.</source>
        <translation>Verkleinern Sie die Pools der Knoten, oder ändern Sie das Limit auf dem Primärserver. Das geht ohne Neustart; -1 hebt es auf.</translation>
    </message>
    <message>
        <source>the search engine is not in use on {nodes}{cut}, so searches fall back to the database</source>
        <translation>die Suchmaschine wird auf {nodes} nicht genutzt{cut}, Suchen weichen also auf die Datenbank aus</translation>
    </message>
    <message>
        <source>Find who sends them in the proxy&apos;s access log. Stop that client, or revoke its token.</source>
        <translation>Suchen Sie den Absender im Zugriffsprotokoll des Proxys. Stoppen Sie diesen Client oder widerrufen Sie sein Token.</translation>
    </message>
    <message>
        <source>If the requests are wanted, limit their rate or add capacity.</source>
        <translation>Sind die Anfragen erwünscht, begrenzen Sie ihre Rate oder erhöhen Sie die Kapazität.</translation>
    </message>
    <message>
        <source>the cluster is overloaded by requests for {name}</source>
        <translation>der Cluster ist durch Anfragen an {name} überlastet</translation>
    </message>
    <message>
        <source>overloaded</source>
        <translation>überlastet</translation>
    </message>
    <message>
        <source>there are {ratio} times as many as before, and each takes {ms}</source>
        <translation>es sind {ratio}-mal so viele wie zuvor, und jede dauert {ms}</translation>
    </message>
    <message>
        <source>{nodes} dropped gossip messages{cut}, because too many came at once</source>
        <translation>Gossip-Nachrichten gingen auf {nodes} verloren{cut}, weil zu viele auf einmal kamen</translation>
    </message>
    <message>
        <source>the cluster is split: {one} on one side, {other} on the other{cut}, and each side elects its own leader and runs the scheduled jobs</source>
        <translation>der Cluster ist geteilt: {one} auf der einen Seite, {other} auf der anderen{cut}, und jede Seite wählt sich einen eigenen Leader und führt die geplanten Jobs aus</translation>
    </message>
    <message>
        <source>{node} is split off from {others}: it sees nobody, nobody sees it{cut}, and it elects itself leader and runs the scheduled jobs a second time</source>
        <translation>{node} ist von {others} abgetrennt: er sieht niemanden, niemand sieht ihn{cut}, und er wählt sich selbst zum Leader und führt die geplanten Jobs ein zweites Mal aus</translation>
    </message>
    <message>
        <source>the proxy answers HTTP {status}{cut}, and no node made that answer</source>
        <translation>der Proxy antwortet mit HTTP {status}{cut}, und die Antwort stammt von keinem Knoten</translation>
    </message>
    <message>
        <source>{failed} of {connections} requests through the proxy failed with HTTP {status}{cut}, and no node made that answer</source>
        <translation>{failed} von {connections} Anfragen durch den Proxy scheiterten mit HTTP {status}{cut}, und kein Knoten hat so geantwortet</translation>
    </message>
    <message>
        <source>browsers&apos; WebSockets are refused{cut}, because their origin {origin} is not the servers&apos; SiteURL {siteUrl}</source>
        <translation>die WebSockets der Browser werden abgelehnt{cut}, weil ihr Origin {origin} nicht die SiteURL {siteUrl} der Server ist</translation>
    </message>
    <message>
        <source>the proxy&apos;s setting {setting} harms users</source>
        <translation>die Proxy-Einstellung {setting} beeinträchtigt die Benutzer</translation>
    </message>
    <message>
        <source>wrong setting</source>
        <translation>falsche Einstellung</translation>
    </message>
    <message>
        <source>Address: {address}</source>
        <translation>Adresse: {address}</translation>
    </message>
    <message>
        <source>It fails on {nodes}.</source>
        <translation>Der Zugriff schlägt auf {nodes} fehl.</translation>
    </message>
    <message>
        <source>It worked when it was last used on {nodes}.</source>
        <translation>Der letzte Zugriff auf {nodes} war erfolgreich.</translation>
    </message>
    <message>
        <source>Its latest job or probe succeeded.</source>
        <translation>Der letzte Job oder Test war erfolgreich.</translation>
    </message>
    <message>
        <source>No node has recently shown whether it works, and Rollcall does not connect to it itself.</source>
        <translation>Kein Knoten hat zuletzt gezeigt, ob die Komponente funktioniert, und Rollcall verbindet sich nicht selbst mit ihr.</translation>
    </message>
    <message>
        <source>Its failures show in the nodes&apos; logs.</source>
        <translation>Fehler zeigen sich in den Logs der Knoten.</translation>
    </message>
    <message>
        <source>{part} is slow on {nodes}</source>
        <translation>{part} ist auf {nodes} langsam</translation>
    </message>
    <message>
        <source>{part} failed on {nodes}</source>
        <translation>{part} fiel auf {nodes} aus</translation>
    </message>
    <message>
        <source>{part} fails on {nodes}</source>
        <translation>{part} ist auf {nodes} ausgefallen</translation>
    </message>
    <message>
        <source>{part} is slow</source>
        <translation>{part} ist langsam</translation>
    </message>
    <message>
        <source>{part} at {address}</source>
        <translation>{part} unter {address}</translation>
    </message>
    <message>
        <source>this is over, because the readiness check passes on {nodes}</source>
        <translation>das ist vorbei, denn die Bereitschaftsprüfung auf {nodes} ist erfolgreich</translation>
    </message>
    <message>
        <source>A provider runs {partAddress}. Check that your firewall or outgoing proxy lets the nodes reach it, then the provider&apos;s status page.</source>
        <translation>{partAddress} wird von einem Anbieter betrieben. Prüfen Sie, ob Ihre Firewall oder Ihr ausgehender Proxy die Knoten durchlässt, und dann die Statusseite des Anbieters.</translation>
    </message>
    <message>
        <source>Bring back the service behind this endpoint, or correct its address. The server has suspended the endpoint, and tries it again by itself.</source>
        <translation>Bringen Sie den Dienst hinter diesem Endpunkt wieder in Gang oder korrigieren Sie seine Adresse. Der Server hat den Endpunkt ausgesetzt und versucht es von selbst erneut.</translation>
    </message>
    <message>
        <source>Bring the replica back, or take it out of SqlSettings.DataSourceReplicas. Until then the other database servers answer its queries.</source>
        <translation>Nehmen Sie das Replikat wieder in Betrieb oder entfernen Sie es aus SqlSettings.DataSourceReplicas. Bis dahin übernehmen die anderen Datenbankserver seine Abfragen.</translation>
    </message>
    <message>
        <source>Check EmailSettings.PushNotificationServer, and that the nodes reach it. If you run the push proxy yourself, read its log.</source>
        <translation>Prüfen Sie EmailSettings.PushNotificationServer und ob die Knoten ihn erreichen. Betreiben Sie den Push-Proxy selbst, lesen Sie sein Log.</translation>
    </message>
    <message>
        <source>Check that Redis runs, and read its log. Restart no node until it works: a node cannot start without it.</source>
        <translation>Prüfen Sie, ob Redis läuft, und lesen Sie sein Log. Starten Sie bis dahin keinen Knoten neu: Ohne Redis startet er nicht.</translation>
    </message>
    <message>
        <source>Check that the S3 service runs and that the nodes reach it. Then check the key and the bucket under System Console &gt; Environment &gt; File Storage.</source>
        <translation>Prüfen Sie, ob der S3-Dienst läuft und die Knoten ihn erreichen. Prüfen Sie dann Schlüssel und Bucket unter System Console &gt; Environment &gt; File Storage.</translation>
    </message>
    <message>
        <source>Check that the nodes reach the provider, and that the client&apos;s secret has not expired.</source>
        <translation>Prüfen Sie, ob die Knoten den Anbieter erreichen und das Client-Secret noch gültig ist.</translation>
    </message>
    <message>
        <source>Check that the service at {partAddress} runs, and that no firewall blocks the nodes. If it has moved, correct {addressSetting}.</source>
        <translation>Prüfen Sie, ob der Dienst unter {partAddress} läuft und keine Firewall die Knoten blockiert. Ist er umgezogen, korrigieren Sie {addressSetting}.</translation>
    </message>
    <message>
        <source>Check the load on the storage, and the network between it and the nodes. Restarting a node does not help.</source>
        <translation>Prüfen Sie die Last des Speichers und das Netz zwischen ihm und den Knoten. Ein Neustart eines Knotens hilft nicht.</translation>
    </message>
    <message>
        <source>Check {loginSetting}. The key must be allowed to list the bucket, and to read, write and delete its objects.</source>
        <translation>Prüfen Sie {loginSetting}. Der Schlüssel muss den Bucket auflisten und dessen Objekte lesen, schreiben und löschen dürfen.</translation>
    </message>
    <message>
        <source>Clair</source>
        <translation>Clair</translation>
    </message>
    <message>
        <source>Collect a bundle before the restart, which destroys the evidence.</source>
        <translation>Erstellen Sie vor dem Neustart ein Bundle, denn er vernichtet die Spuren.</translation>
    </message>
    <message>
        <source>Correct FileSettings.AmazonS3Bucket and AmazonS3Region, or restore that bucket.</source>
        <translation>Korrigieren Sie FileSettings.AmazonS3Bucket und AmazonS3Region oder stellen Sie den Bucket wieder her.</translation>
    </message>
    <message>
        <source>Correct the name in {addressSetting}, or the nodes&apos; DNS.</source>
        <translation>Korrigieren Sie den Namen in {addressSetting} oder das DNS der Knoten.</translation>
    </message>
    <message>
        <source>Correct {loginSetting}. If they are right, check whether that account is locked or has expired.</source>
        <translation>Korrigieren Sie {loginSetting}. Stimmen die Angaben, prüfen Sie, ob das Konto gesperrt oder abgelaufen ist.</translation>
    </message>
    <message>
        <source>Create this user and group, or correct them in the unit.</source>
        <translation>Legen Sie diesen Benutzer und diese Gruppe an, oder korrigieren Sie sie in der Unit.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>Docker could not start the container</source>
        <translation>Docker konnte den Container nicht starten</translation>
    </message>
    <message>
        <source>Docker on {node} reports: {error}</source>
        <translation>Docker auf {node} meldet: {error}</translation>
    </message>
    <message>
        <source>Enable and start the service, unless it was disabled on purpose.</source>
        <translation>Aktivieren und starten Sie den Dienst, sofern er nicht absichtlich deaktiviert wurde.</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>Endpunkt</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>Find the server&apos;s name in this list, and correct install.service in the cluster file.</source>
        <translation>Suchen Sie den Namen des Servers in dieser Liste und korrigieren Sie install.service in der Clusterdatei.</translation>
    </message>
    <message>
        <source>Find the unit that failed, and repair it.</source>
        <translation>Suchen Sie die fehlgeschlagene Unit und reparieren Sie sie.</translation>
    </message>
    <message>
        <source>Fix what made it fail, if anything did. Then clear the start limit and start the server.</source>
        <translation>Beheben Sie gegebenenfalls den Fehler. Setzen Sie dann das Startlimit zurück und starten Sie den Server.</translation>
    </message>
    <message>
        <source>Free disk space on the search engine&apos;s servers, then check that its indexes can be written again.</source>
        <translation>Schaffen Sie Platz auf den Servern der Suchmaschine und prüfen Sie dann, ob die Indizes wieder beschreibbar sind.</translation>
    </message>
    <message>
        <source>Gitaly</source>
        <translation>Gitaly</translation>
    </message>
    <message>
        <source>HAProxy has run out of connections: maxconn is {limit}</source>
        <translation>HAProxy hat keine freien Verbindungen mehr: maxconn ist {limit}</translation>
    </message>
    <message>
        <source>If it hangs, collect a bundle, and then restart it.</source>
        <translation>Hängt er, erstellen Sie ein Bundle und starten Sie ihn dann neu.</translation>
    </message>
    <message>
        <source>If such uploads are wanted, raise client_max_body_size, then reload nginx.</source>
        <translation>Sind solche Uploads erwünscht, erhöhen Sie client_max_body_size und laden Sie nginx neu.</translation>
    </message>
    <message>
        <source>In the proxy&apos;s server line for {instance}, change port {wrongPort} to {rightPort}. Then reload the proxy.</source>
        <translation>Ändern Sie in der server-Zeile des Proxys für {instance} den Port {wrongPort} in {rightPort}. Laden Sie dann den Proxy neu.</translation>
    </message>
    <message>
        <source>LDAP</source>
        <translation>LDAP</translation>
    </message>
    <message>
        <source>Mail</source>
        <translation>E-Mail</translation>
    </message>
    <message>
        <source>Not every node reports this. Check that {partAddress} is up, then compare {addressSetting}, the firewall and the route on {node} with those on {peer}.</source>
        <translation>Nicht alle Knoten melden das. Prüfen Sie, ob {partAddress} läuft, und vergleichen Sie dann {addressSetting}, Firewall und Route auf {node} mit denen auf {peer}.</translation>
    </message>
    <message>
        <source>Once the cause is fixed, start the server.</source>
        <translation>Starten Sie den Server, sobald die Ursache behoben ist.</translation>
    </message>
    <message>
        <source>Plugin</source>
        <translation>Plugin</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>Push</source>
        <translation>Push</translation>
    </message>
    <message>
        <source>Raise its memory limit of {limit}: MemoryMax in a unit, mem_limit for a container.</source>
        <translation>Erhöhen Sie sein Speicherlimit von {limit}: MemoryMax in einer Unit, mem_limit bei einem Container.</translation>
    </message>
    <message>
        <source>Raise maxconn in haproxy.cfg, then reload HAProxy. Each WebSocket keeps a connection open.</source>
        <translation>Erhöhen Sie maxconn in haproxy.cfg und laden Sie HAProxy neu. Jeder WebSocket hält eine Verbindung offen.</translation>
    </message>
    <message>
        <source>Raise the limit to at least 65536: LimitNOFILE in a unit, ulimits for a container. If it is that high already, the server leaks connections.</source>
        <translation>Erhöhen Sie das Limit auf mindestens 65536: LimitNOFILE in einer Unit, ulimits bei einem Container. Ist es schon so hoch, gibt der Server Verbindungen nicht frei.</translation>
    </message>
    <message>
        <source>Raise worker_connections in nginx.conf, and worker_rlimit_nofile with it, then reload nginx. Each WebSocket takes two connections.</source>
        <translation>Erhöhen Sie in nginx.conf worker_connections und damit auch worker_rlimit_nofile, und laden Sie nginx neu. Jeder WebSocket belegt zwei Verbindungen.</translation>
    </message>
    <message>
        <source>Redis</source>
        <translation>Redis</translation>
    </message>
    <message>
        <source>Registry</source>
        <translation>Registry</translation>
    </message>
    <message>
        <source>Renew the certificate of {partAddress}, or add its CA to the nodes&apos; trust store. It must list the name in {addressSetting}.</source>
        <translation>Erneuern Sie das Zertifikat von {partAddress} oder nehmen Sie dessen CA in den Vertrauensspeicher der Knoten auf. Es muss den Namen aus {addressSetting} enthalten.</translation>
    </message>
    <message>
        <source>Replica</source>
        <translation>Replikat</translation>
    </message>
    <message>
        <source>Restart the server. This cuts its users off.</source>
        <translation>Starten Sie den Server neu. Das trennt seine Benutzer.</translation>
    </message>
    <message>
        <source>Resume the container, unless it was paused on purpose.</source>
        <translation>Setzen Sie den Container fort, sofern er nicht absichtlich pausiert wurde.</translation>
    </message>
    <message>
        <source>S3</source>
        <translation>S3</translation>
    </message>
    <message>
        <source>SAML</source>
        <translation>SAML</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Suche</translation>
    </message>
    <message>
        <source>Set client_max_body_size to {size}M, Mattermost&apos;s maximum file size, then reload nginx.</source>
        <translation>Setzen Sie client_max_body_size auf {size}M, die maximale Dateigröße von Mattermost, und laden Sie nginx neu.</translation>
    </message>
    <message>
        <source>Set worker_rlimit_nofile in nginx.conf to twice worker_connections, then reload nginx.</source>
        <translation>Setzen Sie worker_rlimit_nofile in nginx.conf auf das Doppelte von worker_connections und laden Sie nginx neu.</translation>
    </message>
    <message>
        <source>Sign-on</source>
        <translation>SSO</translation>
    </message>
    <message>
        <source>Start the server with its script in {installPath}/bin, unless it was stopped on purpose.</source>
        <translation>Starten Sie den Server mit seinem Skript in {installPath}/bin, sofern er nicht absichtlich gestoppt wurde.</translation>
    </message>
    <message>
        <source>Start the service at {partAddress}. If it has moved, correct {addressSetting}.</source>
        <translation>Starten Sie den Dienst unter {partAddress}. Ist er umgezogen, korrigieren Sie {addressSetting}.</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy, so that no more users are sent to it.</source>
        <translation>Nehmen Sie {node} aus dem Proxy, damit keine Benutzer mehr dorthin geleitet werden.</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy, unless only this computer cannot reach it.</source>
        <translation>Nehmen Sie {node} aus dem Proxy, außer wenn nur dieser Computer den Knoten nicht erreicht.</translation>
    </message>
    <message>
        <source>Test the connection under System Console &gt; Authentication &gt; AD/LDAP, and correct what it names.</source>
        <translation>Testen Sie die Verbindung unter System Console &gt; Authentication &gt; AD/LDAP und beheben Sie den gemeldeten Fehler.</translation>
    </message>
    <message>
        <source>The service runs, so see where it listens.
Another port, or only 127.0.0.1: correct its settings or the node&apos;s url; nowhere: it is still starting; the right address: a firewall rejects the connection.</source>
        <translation>Der Dienst läuft; sehen Sie nach, wo er lauscht.
Anderer Port oder nur 127.0.0.1: Korrigieren Sie seine Einstellungen oder die url des Knotens; nirgends: Er startet noch; richtige Adresse: Eine Firewall weist die Verbindung ab.</translation>
    </message>
    <message>
        <source>To let Rollcall read the journal, add its ssh user to the group systemd-journal.</source>
        <translation>Damit Rollcall das Journal lesen kann, nehmen Sie den ssh-Benutzer in die Gruppe systemd-journal auf.</translation>
    </message>
    <message>
        <source>Traffic manager</source>
        <translation>Traffic Manager</translation>
    </message>
    <message>
        <source>Unmask and start the service, unless it was masked on purpose.</source>
        <translation>Heben Sie die Maskierung auf und starten Sie den Dienst, sofern er nicht absichtlich maskiert wurde.</translation>
    </message>
    <message>
        <source>Wait until systemd ends it, or kill it now, which loses its unfinished work.</source>
        <translation>Warten Sie, bis systemd ihn beendet, oder beenden Sie ihn sofort. Dabei geht unfertige Arbeit verloren.</translation>
    </message>
    <message>
        <source>Wait, because a restart would begin any migration again. If it takes too long, find out what its last step waits for.</source>
        <translation>Warten Sie, denn nach einem Neustart begänne eine Migration von vorn. Dauert es zu lange, klären Sie, worauf der letzte Schritt wartet.</translation>
    </message>
    <message>
        <source>Wait: it logs little while it starts, and opens this port last.</source>
        <translation>Warten Sie: Beim Start protokolliert er wenig und öffnet diesen Port zuletzt.</translation>
    </message>
    <message>
        <source>a request was larger than client_max_body_size</source>
        <translation>eine Anfrage war größer als client_max_body_size</translation>
    </message>
    <message>
        <source>a unit that the service needs has failed</source>
        <translation>eine Unit, die der Dienst braucht, ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>a web service is not running</source>
        <translation>ein Webdienst läuft nicht</translation>
    </message>
    <message>
        <source>nginx has run out of connections</source>
        <translation>nginx hat keine freien Verbindungen mehr</translation>
    </message>
    <message>
        <source>nginx has run out of connections: worker_connections is {limit}</source>
        <translation>nginx hat keine freien Verbindungen mehr: worker_connections ist {limit}</translation>
    </message>
    <message>
        <source>nginx has run out of file descriptors</source>
        <translation>nginx hat keine freien Dateideskriptoren mehr</translation>
    </message>
    <message>
        <source>nginx refuses uploads, because client_max_body_size is too low</source>
        <translation>nginx weist Uploads ab, weil client_max_body_size zu niedrig ist</translation>
    </message>
    <message>
        <source>no server runs from {path} on {node}</source>
        <translation>auf {node} läuft kein Server aus {path}</translation>
    </message>
    <message>
        <source>systemd gave up after too many starts</source>
        <translation>systemd hat nach zu vielen Starts aufgegeben</translation>
    </message>
    <message>
        <source>the LDAP server</source>
        <translation>der LDAP-Server</translation>
    </message>
    <message>
        <source>the S3 file store</source>
        <translation>der S3-Dateispeicher</translation>
    </message>
    <message>
        <source>the SAML login</source>
        <translation>die SAML-Anmeldung</translation>
    </message>
    <message>
        <source>the container is paused</source>
        <translation>der Container ist pausiert</translation>
    </message>
    <message>
        <source>the database</source>
        <translation>die Datenbank</translation>
    </message>
    <message>
        <source>the database replica</source>
        <translation>das Datenbankreplikat</translation>
    </message>
    <message>
        <source>the endpoint</source>
        <translation>der Endpunkt</translation>
    </message>
    <message>
        <source>the file store</source>
        <translation>der Dateispeicher</translation>
    </message>
    <message>
        <source>the journal of {node} was not read: it is empty, or the ssh user may not read it</source>
        <translation>das Journal von {node} wurde nicht gelesen: Es ist leer, oder der ssh-Benutzer darf es nicht lesen</translation>
    </message>
    <message>
        <source>the kernel log of {node} shows no out-of-memory kill, but may not cover the last 30 minutes</source>
        <translation>das Kernel-Log von {node} zeigt keinen Abbruch wegen Speichermangels, deckt aber vielleicht nicht die letzten 30 Minuten ab</translation>
    </message>
    <message>
        <source>the mail server</source>
        <translation>der Mailserver</translation>
    </message>
    <message>
        <source>the plugin</source>
        <translation>das Plugin</translation>
    </message>
    <message>
        <source>the process</source>
        <translation>der Prozess</translation>
    </message>
    <message>
        <source>the process hangs</source>
        <translation>der Prozess hängt</translation>
    </message>
    <message>
        <source>the process hangs, or a firewall blocks its port</source>
        <translation>der Prozess hängt, oder eine Firewall sperrt seinen Port</translation>
    </message>
    <message>
        <source>the process has reached its limit of open files</source>
        <translation>der Prozess hat sein Limit für offene Dateien erreicht</translation>
    </message>
    <message>
        <source>the product&apos;s own services</source>
        <translation>die Dienste des Produkts</translation>
    </message>
    <message>
        <source>the proxy has the wrong port for {instance}: {wrongPort} instead of {rightPort}</source>
        <translation>der Proxy hat für {instance} den falschen Port: {wrongPort} statt {rightPort}</translation>
    </message>
    <message>
        <source>the push proxy</source>
        <translation>der Push-Proxy</translation>
    </message>
    <message>
        <source>the registry</source>
        <translation>die Registry</translation>
    </message>
    <message>
        <source>the search engine</source>
        <translation>die Suchmaschine</translation>
    </message>
    <message>
        <source>the server is not running</source>
        <translation>der Server läuft nicht</translation>
    </message>
    <message>
        <source>the server is still starting</source>
        <translation>der Server startet noch</translation>
    </message>
    <message>
        <source>the server is still stopping</source>
        <translation>der Server fährt noch herunter</translation>
    </message>
    <message>
        <source>the server on {node} has {open} files open, and its limit is {most}</source>
        <translation>der Server auf {node} hat {open} Dateien geöffnet, sein Limit ist {most}</translation>
    </message>
    <message>
        <source>the server ran out of memory</source>
        <translation>dem Server ging der Arbeitsspeicher aus</translation>
    </message>
    <message>
        <source>the server&apos;s process on {node} has been running for {age}</source>
        <translation>der Serverprozess auf {node} läuft schon {age}</translation>
    </message>
    <message>
        <source>the service is masked</source>
        <translation>der Dienst ist maskiert</translation>
    </message>
    <message>
        <source>the service is stopped, and not enabled at boot</source>
        <translation>der Dienst ist gestoppt und startet beim Booten nicht</translation>
    </message>
    <message>
        <source>the service on {node} has been starting since {started} (automatic restarts: {restarts})</source>
        <translation>der Dienst auf {node} startet seit {started} (automatische Neustarts: {restarts})</translation>
    </message>
    <message>
        <source>the service on {node} is in the state {state} (killed by {signal}, automatic restarts: {restarts})</source>
        <translation>der Dienst auf {node} ist im Zustand {state} (beendet durch {signal}, automatische Neustarts: {restarts})</translation>
    </message>
    <message>
        <source>the service on {node} may use at most {limit} of memory</source>
        <translation>der Dienst auf {node} darf höchstens {limit} Arbeitsspeicher nutzen</translation>
    </message>
    <message>
        <source>the sign-on provider</source>
        <translation>der SSO-Anbieter</translation>
    </message>
    <message>
        <source>the traffic manager</source>
        <translation>der Traffic Manager</translation>
    </message>
    <message>
        <source>the unit file is invalid</source>
        <translation>die Unit-Datei ist ungültig</translation>
    </message>
    <message>
        <source>the unit&apos;s user or group does not exist</source>
        <translation>der Benutzer oder die Gruppe der Unit existiert nicht</translation>
    </message>
    <message>
        <source>there is no container</source>
        <translation>es gibt keinen Container</translation>
    </message>
    <message>
        <source>these services are down on {node}: {down}</source>
        <translation>diese Dienste laufen auf {node} nicht: {down}</translation>
    </message>
    <message>
        <source>these services run on {node}: {up}</source>
        <translation>diese Dienste laufen auf {node}: {up}</translation>
    </message>
    <message>
        <source>{node} has no container named {service}</source>
        <translation>{node} hat keinen Container namens {service}</translation>
    </message>
    <message>
        <source>{node} has no unit named {service}</source>
        <translation>{node} hat keine Unit namens {service}</translation>
    </message>
    <message>
        <source>{part} cannot be reached</source>
        <translation>{part} ist nicht erreichbar</translation>
    </message>
    <message>
        <source>{part} denies access</source>
        <translation>{part} verweigert den Zugriff</translation>
    </message>
    <message>
        <source>{part} does not answer</source>
        <translation>{part} antwortet nicht</translation>
    </message>
    <message>
        <source>{part} does not have the bucket</source>
        <translation>{part} kennt den Bucket nicht</translation>
    </message>
    <message>
        <source>{part} has a certificate that the nodes do not accept</source>
        <translation>{part} hat ein Zertifikat, das die Knoten ablehnen</translation>
    </message>
    <message>
        <source>{part} has a name that does not resolve</source>
        <translation>{part} hat einen Namen, der sich nicht auflösen lässt</translation>
    </message>
    <message>
        <source>{part} is full</source>
        <translation>{part} ist voll</translation>
    </message>
    <message>
        <source>{part} refuses connections</source>
        <translation>{part} lehnt Verbindungen ab</translation>
    </message>
    <message>
        <source>{part} refuses the user or password</source>
        <translation>{part} lehnt Benutzer oder Passwort ab</translation>
    </message>
    <message>
        <source>Compare {addressSetting}, the firewall and the route on {node} with those on {peer}, which does not report this.</source>
        <translation>Vergleichen Sie {addressSetting}, Firewall und Route auf {node} mit denen auf {peer}, wo das nicht gemeldet wird.</translation>
    </message>
    <message>
        <source>the server on {node} uses {share} of one CPU core</source>
        <translation>der Server auf {node} nutzt {share} eines CPU-Kerns</translation>
    </message>
    <message>
        <source>database queries do not account for the extra time</source>
        <translation>Datenbankabfragen erklären die zusätzliche Zeit nicht</translation>
    </message>
    <message>
        <source>the usual successes are missing, although the nodes count few or no server errors for it</source>
        <translation>die üblichen Erfolge bleiben aus, obwohl die Knoten dabei kaum Serverfehler zählen</translation>
    </message>
    <message>
        <source>still working: {activities}</source>
        <translation>funktioniert weiterhin: {activities}</translation>
    </message>
    <message>
        <source>a statement on {node} ran for at least {duration} (sessions: {count}): {statement}</source>
        <translation>eine Anweisung auf {node} lief mindestens {duration} (Sitzungen: {count}): {statement}</translation>
    </message>
    <message>
        <source>Users get errors: the logs show failed requests.</source>
        <translation>Benutzer erhalten Fehler: Die Logs zeigen fehlgeschlagene Anfragen.</translation>
    </message>
    <message>
        <source>Some test requests to the users&apos; address get a wrong answer.</source>
        <translation>Manche Testanfragen an die Adresse der Benutzer erhalten eine falsche Antwort.</translation>
    </message>
    <message>
        <source>{loss} on {nodes}</source>
        <translation>{loss} (auf {nodes})</translation>
    </message>
    <message>
        <source>The impact on users is unknown: “{activity}” has not worked as usual lately.</source>
        <translation>Die Auswirkung auf Benutzer ist unbekannt: „{activity}“ lief zuletzt nicht wie üblich.</translation>
    </message>
    <message>
        <source>The impact on users is unknown: there are no mediation errors, but a backend&apos;s errors are not counted.</source>
        <translation>Die Auswirkung auf Benutzer ist unbekannt: Es gibt keine Mediationsfehler, aber Fehler eines Backends werden nicht gezählt.</translation>
    </message>
    <message>
        <source>{timer} takes {timerMs} in the database</source>
        <translation>{timer} braucht in der Datenbank {timerMs}</translation>
    </message>
    <message>
        <source>Look at that query in the database. The usual causes are a lock, a missing index and outdated statistics.</source>
        <translation>Untersuchen Sie diese Abfrage in der Datenbank. Übliche Ursachen sind eine Sperre, ein fehlender Index und veraltete Statistiken.</translation>
    </message>
    <message>
        <source>database queries of all kinds take longer</source>
        <translation>Datenbankabfragen aller Art dauern länger</translation>
    </message>
    <message>
        <source>Check the processors and disks of the database server, the network to it, and the load of the nodes&apos; own machines.</source>
        <translation>Prüfen Sie Prozessoren und Datenträger des Datenbankservers, das Netz dorthin und die Last auf den Maschinen der Knoten.</translation>
    </message>
    <message>
        <source>its query takes {timerMs} in the search engine or the database</source>
        <translation>die Abfrage braucht in der Suchmaschine oder Datenbank {timerMs}</translation>
    </message>
    <message>
        <source>Check the health and load of the search engine. While it fails, the database answers in its place.</source>
        <translation>Prüfen Sie Zustand und Last der Suchmaschine. Solange sie ausfällt, antwortet die Datenbank an ihrer Stelle.</translation>
    </message>
    <message>
        <source>plugin {timerOf} takes {timerMs}{cut} in {timer}</source>
        <translation>das Plugin {timerOf} braucht {timerMs}{cut} in {timer}</translation>
    </message>
    <message>
        <source>Check the service that this plugin calls, or disable the plugin until it is fixed.</source>
        <translation>Prüfen Sie den Dienst, den dieses Plugin aufruft, oder deaktivieren Sie es bis zur Behebung.</translation>
    </message>
    <message>
        <source>Redis answers slowly</source>
        <translation>Redis antwortet langsam</translation>
    </message>
    <message>
        <source>Check the load of Redis, and the network to it.</source>
        <translation>Prüfen Sie die Last von Redis und das Netz dorthin.</translation>
    </message>
    <message>
        <source>the file store answers slowly</source>
        <translation>der Dateispeicher antwortet langsam</translation>
    </message>
    <message>
        <source>Check the load of the file store, and the network to it.</source>
        <translation>Prüfen Sie die Last des Dateispeichers und das Netz dorthin.</translation>
    </message>
    <message>
        <source>requests are slow</source>
        <translation>Anfragen sind langsam</translation>
    </message>
    <message>
        <source>{failed} of the last {attempts} attempts failed</source>
        <translation>{failed} der letzten {attempts} Versuche schlugen fehl</translation>
    </message>
    <message>
        <source>it takes {ms} on average, instead of {usualMs}</source>
        <translation>es dauert im Mittel {ms} statt {usualMs}</translation>
    </message>
    <message>
        <source>it takes {ms} on average</source>
        <translation>es dauert im Mittel {ms}</translation>
    </message>
    <message>
        <source>It works on other nodes. Take {node} out of the proxy, then compare its settings, mounts and network with theirs.</source>
        <translation>Auf anderen Knoten funktioniert es. Nehmen Sie {node} aus dem Proxy und vergleichen Sie dann Einstellungen, Mounts und Netz.</translation>
    </message>
    <message>
        <source>Try it as a user would, and read the message and the node&apos;s log. If it began with a change, undo that change.</source>
        <translation>Probieren Sie es wie ein Benutzer aus und lesen Sie die Meldung und das Log des Knotens. Begann es mit einer Änderung, machen Sie diese rückgängig.</translation>
    </message>
    <message>
        <source>Users wait: their requests take over a second.</source>
        <translation>Benutzer warten: Ihre Anfragen dauern über eine Sekunde.</translation>
    </message>
    <message>
        <source>some lines were missed</source>
        <translation>einige Zeilen wurden nicht erfasst</translation>
    </message>
    <message>
        <source>log less, or shorten rules.logInterval</source>
        <translation>weniger protokollieren oder rules.logInterval verkürzen</translation>
    </message>
    <message>
        <source>Download</source>
        <translation>Herunterladen</translation>
    </message>
    <message>
        <source>Find the webhook, slash command or button in the log, and check the service at its other end.</source>
        <translation>Suchen Sie den Webhook, Slash-Befehl oder Button im Log und prüfen Sie den Dienst dahinter.</translation>
    </message>
    <message>
        <source>Integrations</source>
        <translation>Integrationen</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Tickets</translation>
    </message>
    <message>
        <source>Live updates</source>
        <translation>Live-Aktualisierungen</translation>
    </message>
    <message>
        <source>Log in</source>
        <translation>Anmelden</translation>
    </message>
    <message>
        <source>Log in yourself, in the way that users do. Check the directory or sign-on provider, locked accounts, and recent changes under Authentication.</source>
        <translation>Melden Sie sich so an wie Ihre Benutzer. Prüfen Sie Verzeichnis oder Anmeldedienst, gesperrte Konten und die letzten Änderungen unter „Authentifizierung“.</translation>
    </message>
    <message>
        <source>Mediation</source>
        <translation>Mediation</translation>
    </message>
    <message>
        <source>Merge requests</source>
        <translation>Merge Requests</translation>
    </message>
    <message>
        <source>Open an old and a new file yourself. Check that all nodes use the same folder or bucket, and may read it.</source>
        <translation>Öffnen Sie selbst eine alte und eine neue Datei. Prüfen Sie, ob alle Knoten denselben Ordner oder Bucket verwenden und lesen dürfen.</translation>
    </message>
    <message>
        <source>Pipelines</source>
        <translation>Pipelines</translation>
    </message>
    <message>
        <source>Post</source>
        <translation>Schreiben</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>Lesen</translation>
    </message>
    <message>
        <source>Repositories</source>
        <translation>Repositorys</translation>
    </message>
    <message>
        <source>Upload</source>
        <translation>Hochladen</translation>
    </message>
    <message>
        <source>Upload a small file yourself. Check the file store&apos;s space, rights and speed, and FileSettings.MaxFileSize. On S3, the health check does not try to write.</source>
        <translation>Laden Sie selbst eine kleine Datei hoch. Prüfen Sie Platz, Rechte und Tempo des Dateispeichers sowie FileSettings.MaxFileSize. Bei S3 testet die Zustandsprüfung das Schreiben nicht.</translation>
    </message>
    <message>
        <source>downloads are slow</source>
        <translation>Downloads sind langsam</translation>
    </message>
    <message>
        <source>downloads fail</source>
        <translation>Downloads schlagen fehl</translation>
    </message>
    <message>
        <source>integrations are slow</source>
        <translation>Integrationen sind langsam</translation>
    </message>
    <message>
        <source>integrations fail</source>
        <translation>Integrationen schlagen fehl</translation>
    </message>
    <message>
        <source>logging in is slow</source>
        <translation>die Anmeldung ist langsam</translation>
    </message>
    <message>
        <source>mail is not sent</source>
        <translation>E-Mails werden nicht versendet</translation>
    </message>
    <message>
        <source>mediation fails</source>
        <translation>die Mediation schlägt fehl</translation>
    </message>
    <message>
        <source>mediation fails for some requests</source>
        <translation>die Mediation schlägt bei manchen Anfragen fehl</translation>
    </message>
    <message>
        <source>posting is slow</source>
        <translation>das Senden ist langsam</translation>
    </message>
    <message>
        <source>push notifications fail</source>
        <translation>Push-Benachrichtigungen schlagen fehl</translation>
    </message>
    <message>
        <source>reading posts is slow</source>
        <translation>Nachrichten laden langsam</translation>
    </message>
    <message>
        <source>requests for issues fail</source>
        <translation>Anfragen zu Tickets schlagen fehl</translation>
    </message>
    <message>
        <source>requests for merge requests fail</source>
        <translation>Anfragen zu Merge Requests schlagen fehl</translation>
    </message>
    <message>
        <source>requests for pipelines fail</source>
        <translation>Anfragen zu Pipelines schlagen fehl</translation>
    </message>
    <message>
        <source>requests for repositories fail</source>
        <translation>Anfragen zu Repositorys schlagen fehl</translation>
    </message>
    <message>
        <source>search is slow</source>
        <translation>die Suche ist langsam</translation>
    </message>
    <message>
        <source>searches fail</source>
        <translation>die Suche schlägt fehl</translation>
    </message>
    <message>
        <source>some downloads fail</source>
        <translation>manche Downloads schlagen fehl</translation>
    </message>
    <message>
        <source>some integrations fail</source>
        <translation>manche Integrationen schlagen fehl</translation>
    </message>
    <message>
        <source>some posts are not sent</source>
        <translation>manche Nachrichten werden nicht gesendet</translation>
    </message>
    <message>
        <source>some posts cannot be read</source>
        <translation>manche Nachrichten lassen sich nicht laden</translation>
    </message>
    <message>
        <source>some push notifications fail</source>
        <translation>manche Push-Benachrichtigungen schlagen fehl</translation>
    </message>
    <message>
        <source>some searches fail</source>
        <translation>manche Suchanfragen schlagen fehl</translation>
    </message>
    <message>
        <source>some uploads fail</source>
        <translation>manche Uploads schlagen fehl</translation>
    </message>
    <message>
        <source>some users cannot log in</source>
        <translation>manche Benutzer können sich nicht anmelden</translation>
    </message>
    <message>
        <source>uploads are slow</source>
        <translation>Uploads sind langsam</translation>
    </message>
    <message>
        <source>users cannot log in</source>
        <translation>Benutzer können sich nicht anmelden</translation>
    </message>
    <message>
        <source>users cannot post</source>
        <translation>Benutzer können nichts senden</translation>
    </message>
    <message>
        <source>users cannot read posts</source>
        <translation>Benutzer können keine Nachrichten lesen</translation>
    </message>
    <message>
        <source>users miss new posts</source>
        <translation>Benutzer sehen neue Nachrichten nicht</translation>
    </message>
    <message>
        <source>{programs} on {nodes} all ended without shutting down, as in a reset of the machine or container</source>
        <translation>{programs} auf {nodes} endeten alle ohne herunterzufahren, wie nach einem Reset der Maschine oder des Containers</translation>
    </message>
    <message>
        <source>{count} of {attempts} WebSockets were refused on {nodes}</source>
        <translation>{count} von {attempts} WebSockets wurden auf {nodes} abgelehnt</translation>
    </message>
    <message>
        <source>{part} failed {count} times on {nodes}</source>
        <translation>{part} fiel auf {nodes} {count}-mal aus</translation>
    </message>
    <message>
        <source>the job {job}</source>
        <translation>der Job {job}</translation>
    </message>
    <message>
        <source>See whether the kernel killed it for memory.
No output: nothing since the last boot points to memory.</source>
        <translation>Prüfen Sie, ob der Kernel den Prozess wegen Speichermangels beendet hat.
Keine Ausgabe: Seit dem letzten Systemstart deutet nichts auf Speichermangel hin.</translation>
    </message>
    <message>
        <source>Find out whether the machine lost power or was reset, or the container was killed. Give a container enough time to stop.</source>
        <translation>Klären Sie, ob der Strom ausfiel, die Maschine zurückgesetzt oder der Container hart beendet wurde. Lassen Sie einem Container genug Zeit zum Stoppen.</translation>
    </message>
    <message>
        <source>this happened at each of the last {atStarts} starts</source>
        <translation>das geschah bei jedem der letzten {atStarts} Starts</translation>
    </message>
    <message>
        <source>this seems over, as the log goes on for {quietMs} without it</source>
        <translation>das scheint vorbei zu sein, denn im Log kommt es danach {quietMs} lang nicht mehr vor</translation>
    </message>
    <message>
        <source>It began with another version. Read that version&apos;s upgrade notes and look for a patch release, or plan the way back.</source>
        <translation>Es begann mit einem Versionswechsel. Lesen Sie die Upgrade-Hinweise dieser Version und suchen Sie nach einem Patch-Release, oder planen Sie das Rollback.</translation>
    </message>
    <message>
        <source>{step} Look at these settings: {settings}.</source>
        <translation>{step} Prüfen Sie diese Einstellungen: {settings}.</translation>
    </message>
    <message>
        <source>A file cannot be moved across a mount, or replaced while it is mounted. Mount the folder above it instead.</source>
        <translation>Eine Datei lässt sich weder über Mount-Grenzen verschieben noch ersetzen, solange sie eingehängt ist. Hängen Sie stattdessen den übergeordneten Ordner ein.</translation>
    </message>
    <message>
        <source>Another process uses this file. Check whether the server already runs, and that no two nodes share this folder.</source>
        <translation>Ein anderer Prozess verwendet diese Datei. Prüfen Sie, ob der Server schon läuft oder ob sich zwei Knoten diesen Ordner teilen.</translation>
    </message>
    <message>
        <source>Check the Origin header that these clients send and the proxy passes on. It must match ServiceSettings.SiteURL, or be listed in AllowCorsFrom.</source>
        <translation>Prüfen Sie den Origin-Header, den diese Clients senden und der Proxy weitergibt. Er muss zu ServiceSettings.SiteURL passen oder in AllowCorsFrom stehen.</translation>
    </message>
    <message>
        <source>Check the database server&apos;s disk and the owner of its files. If data is damaged, copy the data folder before you reindex or restore.</source>
        <translation>Prüfen Sie die Festplatte des Datenbankservers und den Besitzer seiner Dateien. Sind Daten beschädigt, kopieren Sie den Datenordner vor dem Neuindizieren oder Wiederherstellen.</translation>
    </message>
    <message>
        <source>Check the scope and the redirect address at the provider. The redirect address must begin with the address that users open.</source>
        <translation>Prüfen Sie den Scope und die Weiterleitungsadresse beim Anbieter. Die Weiterleitungsadresse muss mit der Adresse beginnen, die die Benutzer aufrufen.</translation>
    </message>
    <message>
        <source>Check the search engine&apos;s health, and that it has the plugins that the server needs. Then rebuild the index.</source>
        <translation>Prüfen Sie den Zustand der Suchmaschine und ob sie die Plugins hat, die der Server braucht. Bauen Sie dann den Index neu auf.</translation>
    </message>
    <message>
        <source>Compare System Console &gt; Authentication &gt; SAML 2.0 with the provider&apos;s settings, and read the provider&apos;s log.</source>
        <translation>Vergleichen Sie System Console &gt; Authentifizierung &gt; SAML 2.0 mit den Einstellungen des Anbieters, und lesen Sie dessen Log.</translation>
    </message>
    <message>
        <source>Complete the setting that the error names, then enable the plugin again.</source>
        <translation>Ergänzen Sie die im Fehler genannte Einstellung, und aktivieren Sie das Plugin dann wieder.</translation>
    </message>
    <message>
        <source>Correct the clocks on both sides, for example with NTP.</source>
        <translation>Stellen Sie die Uhren auf beiden Seiten richtig, etwa mit NTP.</translation>
    </message>
    <message>
        <source>Correct the name and region of the bucket, or restore it.</source>
        <translation>Korrigieren Sie Name und Region des Buckets, oder stellen Sie ihn wieder her.</translation>
    </message>
    <message>
        <source>Correct what the error names in gitlab.rb or GITLAB_OMNIBUS_CONFIG, and reconfigure.</source>
        <translation>Korrigieren Sie die im Fehler genannte Stelle in gitlab.rb oder GITLAB_OMNIBUS_CONFIG, und führen Sie reconfigure aus.</translation>
    </message>
    <message>
        <source>End old transactions, drop unused replication slots, and run VACUUM in that database.</source>
        <translation>Beenden Sie alte Transaktionen, löschen Sie ungenutzte Replikationsslots, und führen Sie in dieser Datenbank VACUUM aus.</translation>
    </message>
    <message>
        <source>Enlarge /dev/shm on the database server. For a container, raise shm_size, which is 64 MB by default.</source>
        <translation>Vergrößern Sie /dev/shm auf dem Datenbankserver. Erhöhen Sie bei einem Container shm_size, standardmäßig 64 MB.</translation>
    </message>
    <message>
        <source>Free up space on the database server, or enlarge its disk. Never delete its write-ahead log by hand.</source>
        <translation>Schaffen Sie Platz auf dem Datenbankserver, oder vergrößern Sie seine Festplatte. Löschen Sie sein Write-Ahead-Log nie von Hand.</translation>
    </message>
    <message>
        <source>GitLab&apos;s configuration is invalid</source>
        <translation>die Konfiguration von GitLab ist ungültig</translation>
    </message>
    <message>
        <source>Go has proved that these goroutines can never wake up. Only a restart frees them; send the dump to the vendor.</source>
        <translation>Go hat nachgewiesen, dass diese Goroutinen nie mehr aufwachen können. Nur ein Neustart gibt sie frei; senden Sie den Dump an den Hersteller.</translation>
    </message>
    <message>
        <source>Make every proxy on the way use HTTP/1.1, and pass on the Upgrade and Connection headers.</source>
        <translation>Sorgen Sie dafür, dass jeder Proxy auf dem Weg HTTP/1.1 verwendet und die Header Upgrade und Connection weitergibt.</translation>
    </message>
    <message>
        <source>Mattermost does not support MariaDB</source>
        <translation>Mattermost unterstützt MariaDB nicht</translation>
    </message>
    <message>
        <source>Move the database to PostgreSQL.</source>
        <translation>Migrieren Sie die Datenbank zu PostgreSQL.</translation>
    </message>
    <message>
        <source>One side speaks TLS and the other does not. Make the port and the kind of encryption match.</source>
        <translation>Eine Seite spricht TLS, die andere nicht. Stimmen Sie Port und Verschlüsselungsart aufeinander ab.</translation>
    </message>
    <message>
        <source>Point the nodes to the current Redis primary.</source>
        <translation>Stellen Sie die Knoten auf den aktuellen Redis-Primary um.</translation>
    </message>
    <message>
        <source>PostgreSQL lacks shared memory</source>
        <translation>PostgreSQL hat zu wenig Shared Memory</translation>
    </message>
    <message>
        <source>Raise fs.inotify.max_user_watches and max_user_instances on the host.</source>
        <translation>Erhöhen Sie fs.inotify.max_user_watches und max_user_instances auf dem Host.</translation>
    </message>
    <message>
        <source>Raise that limit on the database server. Its own log names the query, and often the setting.</source>
        <translation>Erhöhen Sie dieses Limit auf dem Datenbankserver. Sein Log nennt die Abfrage und oft auch die Einstellung.</translation>
    </message>
    <message>
        <source>Redis does not offer this command. Check its version, its cluster mode and the user&apos;s ACL.</source>
        <translation>Redis bietet diesen Befehl nicht an. Prüfen Sie die Version, den Cluster-Modus und die ACL des Benutzers.</translation>
    </message>
    <message>
        <source>Redis refuses writes until it can save again. Check the space and permissions of its data folder, on its own machine.</source>
        <translation>Redis lehnt Schreibzugriffe ab, bis es wieder speichern kann. Prüfen Sie auf der Redis-Maschine den freien Platz und die Rechte des Datenordners.</translation>
    </message>
    <message>
        <source>Restore the LDAP server: it is slow or does not answer.</source>
        <translation>Stellen Sie den LDAP-Server wieder her: Er ist langsam oder antwortet nicht.</translation>
    </message>
    <message>
        <source>Restore the gitlab-secrets.json that belongs to this database on every node, then reconfigure and restart.</source>
        <translation>Stellen Sie auf jedem Knoten die gitlab-secrets.json wieder her, die zu dieser Datenbank gehört. Führen Sie dann reconfigure aus, und starten Sie neu.</translation>
    </message>
    <message>
        <source>Rows have NULL in the column {logColumn}, which this version cannot read. Look for a patch release, or back up the database and fill in the default value.</source>
        <translation>In der Spalte {logColumn} stehen NULL-Werte, die diese Version nicht lesen kann. Suchen Sie nach einem Patch-Release, oder sichern Sie die Datenbank und tragen Sie den Standardwert ein.</translation>
    </message>
    <message>
        <source>Set ICE Host Override in the settings of Calls, or let the node reach the STUN server on UDP port 3478.</source>
        <translation>Setzen Sie ICE Host Override in den Einstellungen von Calls, oder erlauben Sie dem Knoten den Zugriff auf den STUN-Server über UDP-Port 3478.</translation>
    </message>
    <message>
        <source>Set ServiceSettings.SiteURL to the address that users open.</source>
        <translation>Setzen Sie ServiceSettings.SiteURL auf die Adresse, die die Benutzer aufrufen.</translation>
    </message>
    <message>
        <source>Take a thread dump while it happens, to see what they wait for.</source>
        <translation>Erstellen Sie einen Thread-Dump, während es auftritt, um zu sehen, worauf die Threads warten.</translation>
    </message>
    <message>
        <source>The address is incomplete, or another service answers there. Correct the host and the port.</source>
        <translation>Die Adresse ist unvollständig, oder dort antwortet ein anderer Dienst. Korrigieren Sie Host und Port.</translation>
    </message>
    <message>
        <source>The bucket is in another region, or needs another signature version. Correct the region and the endpoint.</source>
        <translation>Der Bucket liegt in einer anderen Region oder braucht eine andere Signaturversion. Korrigieren Sie Region und Endpunkt.</translation>
    </message>
    <message>
        <source>The database cannot store these characters. Back it up, and convert it to UTF8, or utf8mb4 in MySQL.</source>
        <translation>Die Datenbank kann diese Zeichen nicht speichern. Sichern Sie sie, und konvertieren Sie sie nach UTF8, bei MySQL nach utf8mb4.</translation>
    </message>
    <message>
        <source>The directory demands a protected login. Choose STARTTLS for port 389, or TLS for port 636.</source>
        <translation>Das Verzeichnis verlangt eine geschützte Anmeldung. Wählen Sie STARTTLS für Port 389 oder TLS für Port 636.</translation>
    </message>
    <message>
        <source>The directory does not have that name. Correct the base DN, and check that the bind user may read it.</source>
        <translation>Das Verzeichnis kennt diesen Namen nicht. Korrigieren Sie den Basis-DN, und prüfen Sie, ob der Bind-Benutzer ihn lesen darf.</translation>
    </message>
    <message>
        <source>The directory refuses the operation. Check that a bind user is set, and which rights it has.</source>
        <translation>Das Verzeichnis verweigert den Vorgang. Prüfen Sie, ob ein Bind-Benutzer eingetragen ist und welche Rechte er hat.</translation>
    </message>
    <message>
        <source>The directory rejects the search for groups. Check the group filter and the names of the group attributes.</source>
        <translation>Das Verzeichnis lehnt die Gruppensuche ab. Prüfen Sie den Gruppenfilter und die Namen der Gruppenattribute.</translation>
    </message>
    <message>
        <source>The issuer, the audience and the login address must be the same on both sides.</source>
        <translation>Aussteller, Audience und Anmeldeadresse müssen auf beiden Seiten übereinstimmen.</translation>
    </message>
    <message>
        <source>The licence does not cover this. Renew or extend it, or turn the feature off.</source>
        <translation>Die Lizenz deckt das nicht ab. Verlängern oder erweitern Sie sie, oder schalten Sie die Funktion aus.</translation>
    </message>
    <message>
        <source>The login needs encryption. Choose STARTTLS for port 587, or TLS for port 465. If the mail server needs no login, turn the login off.</source>
        <translation>Die Anmeldung erfordert Verschlüsselung. Wählen Sie STARTTLS für Port 587 oder TLS für Port 465. Braucht der Mailserver keine Anmeldung, schalten Sie sie aus.</translation>
    </message>
    <message>
        <source>The mail server does not accept this way of logging in. Allow SMTP AUTH for the account, use an app password, or turn the login off for an open relay.</source>
        <translation>Der Mailserver akzeptiert dieses Anmeldeverfahren nicht. Erlauben Sie SMTP AUTH für das Konto, verwenden Sie ein App-Passwort, oder schalten Sie bei einem offenen Relay die Anmeldung aus.</translation>
    </message>
    <message>
        <source>The mail server does not relay for this node. Turn the login on, or allow the node&apos;s address and name on the mail server.</source>
        <translation>Der Mailserver leitet für diesen Knoten keine Mails weiter. Schalten Sie die Anmeldung ein, oder lassen Sie Adresse und Namen des Knotens auf dem Mailserver zu.</translation>
    </message>
    <message>
        <source>The mail server refuses the sender. Set a sender address that the account may use.</source>
        <translation>Der Mailserver lehnt den Absender ab. Tragen Sie eine Absenderadresse ein, die das Konto verwenden darf.</translation>
    </message>
    <message>
        <source>The mail server rejects the messages. Its log names the rule, such as size, spam or SPF.</source>
        <translation>Der Mailserver weist die Nachrichten zurück. Sein Log nennt die Regel, etwa Größe, Spam oder SPF.</translation>
    </message>
    <message>
        <source>The other side is full, not this node. Free up space or memory there, or raise its limit.</source>
        <translation>Die Gegenstelle ist voll, nicht dieser Knoten. Geben Sie dort Speicherplatz oder Arbeitsspeicher frei, oder erhöhen Sie das Limit.</translation>
    </message>
    <message>
        <source>The other side is overloaded, or limits the rate. Read its log, and raise its limit or capacity.</source>
        <translation>Die Gegenstelle ist überlastet oder drosselt die Anfragen. Lesen Sie deren Log, und erhöhen Sie dort das Limit oder die Kapazität.</translation>
    </message>
    <message>
        <source>The outgoing proxy failed. Check HTTPS_PROXY and NO_PROXY in the service&apos;s environment.</source>
        <translation>Der ausgehende Proxy fiel aus. Prüfen Sie HTTPS_PROXY und NO_PROXY in der Umgebung des Dienstes.</translation>
    </message>
    <message>
        <source>The provider does not send that attribute. Its name must be the same on both sides, and the user needs a value for it.</source>
        <translation>Der Anbieter sendet dieses Attribut nicht. Es muss auf beiden Seiten gleich heißen und beim Benutzer einen Wert haben.</translation>
    </message>
    <message>
        <source>The search does not suit the directory. Check the filters and the names of the attributes.</source>
        <translation>Die Suche passt nicht zum Verzeichnis. Prüfen Sie die Filter und die Attributnamen.</translation>
    </message>
    <message>
        <source>The search exceeds a limit of the directory. Set a page size below that limit, or narrow the filter.</source>
        <translation>Die Suche überschreitet ein Limit des Verzeichnisses. Wählen Sie eine Seitengröße unter diesem Limit, oder grenzen Sie den Filter ein.</translation>
    </message>
    <message>
        <source>The server blocks requests to internal addresses. If you trust that host, allow it.</source>
        <translation>Der Server blockiert Anfragen an interne Adressen. Wenn Sie diesem Host vertrauen, lassen Sie ihn zu.</translation>
    </message>
    <message>
        <source>The storage under this path fails. Read the kernel&apos;s log, and check the disk or mount the share again.</source>
        <translation>Der Speicher hinter diesem Pfad ist gestört. Lesen Sie das Kernel-Log, und prüfen Sie die Festplatte oder hängen Sie die Freigabe neu ein.</translation>
    </message>
    <message>
        <source>The store cannot use its encryption key. Grant access to that key, or turn server-side encryption off.</source>
        <translation>Der Dateispeicher kann seinen Schlüssel nicht verwenden. Gewähren Sie Zugriff auf den Schlüssel, oder schalten Sie die serverseitige Verschlüsselung aus.</translation>
    </message>
    <message>
        <source>The store lacks these files. Check that all nodes use the same bucket and prefix, and that the old files were copied there.</source>
        <translation>Diese Dateien fehlen im Dateispeicher. Prüfen Sie, ob alle Knoten denselben Bucket und dasselbe Präfix verwenden und ob die alten Dateien dorthin kopiert wurden.</translation>
    </message>
    <message>
        <source>The two sides cannot agree on TLS. Compare their versions and ciphers, and check whether a client certificate is required.</source>
        <translation>Die TLS-Aushandlung scheitert. Vergleichen Sie Versionen und Cipher-Suites beider Seiten, und prüfen Sie, ob ein Client-Zertifikat verlangt wird.</translation>
    </message>
    <message>
        <source>This is the default, so probably no mail server was set up. Enter yours, or turn e-mail notifications off.</source>
        <translation>Das ist der Standardwert, vermutlich wurde also kein Mailserver eingerichtet. Tragen Sie Ihren ein, oder schalten Sie E-Mail-Benachrichtigungen aus.</translation>
    </message>
    <message>
        <source>This machine does not have that address, or has no free port left. Check the address; in a container, localhost is the container itself.</source>
        <translation>Diese Maschine hat diese Adresse nicht, oder es ist kein Port mehr frei. Prüfen Sie die Adresse; in einem Container ist localhost der Container selbst.</translation>
    </message>
    <message>
        <source>This program was built for another processor or system. Install the build for this machine.</source>
        <translation>Dieses Programm wurde für einen anderen Prozessor oder ein anderes System gebaut. Installieren Sie den Build für diese Maschine.</translation>
    </message>
    <message>
        <source>Turn encryption on or off on both sides alike, and give the provider the certificate that belongs to the private key.</source>
        <translation>Schalten Sie die Verschlüsselung auf beiden Seiten einheitlich ein oder aus, und hinterlegen Sie beim Anbieter das Zertifikat, das zum privaten Schlüssel gehört.</translation>
    </message>
    <message>
        <source>Turn on TLS in the database, or change sslmode in the data source.</source>
        <translation>Schalten Sie TLS in der Datenbank ein, oder ändern Sie sslmode in der Datenquelle.</translation>
    </message>
    <message>
        <source>Upgrade the database from {logFound} to {logNeeded} or later.</source>
        <translation>Aktualisieren Sie die Datenbank von {logFound} auf {logNeeded} oder neuer.</translation>
    </message>
    <message>
        <source>Upgrade the database to a version that the server supports.</source>
        <translation>Aktualisieren Sie die Datenbank auf eine Version, die der Server unterstützt.</translation>
    </message>
    <message>
        <source>Upload the provider&apos;s current certificate, and check that it signs its responses.</source>
        <translation>Laden Sie das aktuelle Zertifikat des Anbieters hoch, und prüfen Sie, ob er seine Antworten signiert.</translation>
    </message>
    <message>
        <source>a server that it called has run out of something</source>
        <translation>einem aufgerufenen Server ist eine Ressource ausgegangen</translation>
    </message>
    <message>
        <source>access to LDAP</source>
        <translation>der Zugriff auf LDAP</translation>
    </message>
    <message>
        <source>access to the Marketplace</source>
        <translation>der Zugriff auf den Marketplace</translation>
    </message>
    <message>
        <source>access to the key manager</source>
        <translation>der Zugriff auf den Key Manager</translation>
    </message>
    <message>
        <source>all worker threads were busy</source>
        <translation>alle Worker-Threads waren belegt</translation>
    </message>
    <message>
        <source>calling integrations</source>
        <translation>der Aufruf von Integrationen</translation>
    </message>
    <message>
        <source>calling webhooks</source>
        <translation>der Aufruf von Webhooks</translation>
    </message>
    <message>
        <source>fetching a token for an endpoint</source>
        <translation>der Abruf eines Tokens für einen Endpunkt</translation>
    </message>
    <message>
        <source>it may watch no more files</source>
        <translation>es lassen sich keine weiteren Dateien überwachen</translation>
    </message>
    <message>
        <source>leaked</source>
        <translation>Leck</translation>
    </message>
    <message>
        <source>logging in</source>
        <translation>die Anmeldung</translation>
    </message>
    <message>
        <source>reading files</source>
        <translation>das Lesen von Dateien</translation>
    </message>
    <message>
        <source>running slash commands</source>
        <translation>das Ausführen von Slash-Befehlen</translation>
    </message>
    <message>
        <source>searching</source>
        <translation>die Suche</translation>
    </message>
    <message>
        <source>sending e-mail</source>
        <translation>der E-Mail-Versand</translation>
    </message>
    <message>
        <source>sending push notifications</source>
        <translation>der Versand von Push-Benachrichtigungen</translation>
    </message>
    <message>
        <source>single sign-on</source>
        <translation>das Single Sign-on</translation>
    </message>
    <message>
        <source>stored secrets cannot be decrypted</source>
        <translation>gespeicherte Secrets lassen sich nicht entschlüsseln</translation>
    </message>
    <message>
        <source>the database server cannot use its files</source>
        <translation>der Datenbankserver kann seine Dateien nicht verwenden</translation>
    </message>
    <message>
        <source>the database server has reached a limit</source>
        <translation>der Datenbankserver hat ein Limit erreicht</translation>
    </message>
    <message>
        <source>the database server&apos;s disk is full</source>
        <translation>die Festplatte des Datenbankservers ist voll</translation>
    </message>
    <message>
        <source>this version does not support the database</source>
        <translation>diese Version unterstützt die Datenbank nicht</translation>
    </message>
    <message>
        <source>uploading</source>
        <translation>das Hochladen</translation>
    </message>
    <message>
        <source>waiting for the LDAP server</source>
        <translation>Warten auf den LDAP-Server</translation>
    </message>
    <message>
        <source>{logPath} or a folder above it is missing. Create or mount it, or correct the path. A relative path starts at the service&apos;s working directory.</source>
        <translation>{logPath} oder ein übergeordneter Ordner fehlt. Legen Sie den Pfad an, hängen Sie ihn ein, oder korrigieren Sie ihn. Ein relativer Pfad beginnt im Arbeitsverzeichnis des Dienstes.</translation>
    </message>
    <message>
        <source>{part} cannot save its data</source>
        <translation>{part} kann die eigenen Daten nicht speichern</translation>
    </message>
    <message>
        <source>{part} is a read-only replica</source>
        <translation>{part} ist ein schreibgeschütztes Replikat</translation>
    </message>
    <message>
        <source>{part} needs an encrypted connection</source>
        <translation>{part} verlangt eine verschlüsselte Verbindung</translation>
    </message>
    <message>
        <source>Start the service that it calls, or correct its address in the configuration.</source>
        <translation>Starten Sie den aufgerufenen Dienst, oder korrigieren Sie seine Adresse in der Konfiguration.</translation>
    </message>
    <message>
        <source>Check that the gateway answers over HTTPS. This can follow a reload of its SSL profiles; otherwise see which process has the port.</source>
        <translation>Prüfen Sie, ob das Gateway über HTTPS antwortet. Das kann nach dem Neuladen seiner SSL-Profile auftreten; sehen Sie sonst nach, welcher Prozess den Port belegt.</translation>
    </message>
    <message>
        <source>the HTTPS listener could not open its port</source>
        <translation>der HTTPS-Listener konnte seinen Port nicht öffnen</translation>
    </message>
    <message>
        <source>Any users who reach {nodes} may be affected.</source>
        <translation>Benutzer, die auf {nodes} landen, können betroffen sein.</translation>
    </message>
    <message>
        <source>Too few requests were seen to compare any activity.</source>
        <translation>Es gab zu wenige Anfragen, um eine Aktivität zu vergleichen.</translation>
    </message>
    <message>
        <source>Estimated rows here: {value}.</source>
        <translation>Geschätzte Zeilen hier: {value}.</translation>
    </message>
    <message>
        <source>Only for: {value}.</source>
        <translation>Nur für: {value}.</translation>
    </message>
    <message>
        <source>Without steps, it is unknown whether users are cut off.</source>
        <translation>Ohne Schritte lässt sich nicht sagen, ob es einen Ausfall gibt.</translation>
    </message>
    <message>
        <source>No step cuts users off.</source>
        <translation>Kein Schritt unterbricht den Dienst.</translation>
    </message>
    <message>
        <source>It is unknown how long it takes.</source>
        <translation>Die Dauer ist unbekannt.</translation>
    </message>
    <message>
        <source>The first stage takes about {value}.</source>
        <translation>Die erste Etappe dauert etwa {value}.</translation>
    </message>
    <message>
        <source>It takes about {value}.</source>
        <translation>Es dauert etwa {value}.</translation>
    </message>
    <message>
        <source>That is a minute a step, plus soak time.</source>
        <translation>Gerechnet ist eine Minute je Schritt plus Wartezeit.</translation>
    </message>
    <message>
        <source>A large database takes longer.</source>
        <translation>Eine große Datenbank braucht länger.</translation>
    </message>
    <message>
        <source>It is unknown whether it can be undone.</source>
        <translation>Ob es sich rückgängig machen lässt, ist unbekannt.</translation>
    </message>
    <message>
        <source>It cannot be undone once the replica is promoted.</source>
        <translation>Sobald das Replikat hochgestuft ist, gibt es kein Zurück.</translation>
    </message>
    <message>
        <source>A restart leaves nothing to undo.</source>
        <translation>Nach einem Neustart ist nichts rückgängig zu machen.</translation>
    </message>
    <message>
        <source>It can be rolled back step by step.</source>
        <translation>Es lässt sich Schritt für Schritt zurückrollen.</translation>
    </message>
    <message>
        <source>It can be rolled back, but undoing migrations may need the database backup.</source>
        <translation>Es lässt sich zurückrollen, für die Migrationen kann aber die Datenbanksicherung nötig sein.</translation>
    </message>
    <message>
        <source>It can be rolled back, but a rollback does not undo this:</source>
        <translation>Es lässt sich zurückrollen, doch Folgendes bleibt:</translation>
    </message>
    <message>
        <source>The vendor&apos;s documents disagree on whether these two versions may run together.</source>
        <translation>Die Dokumente des Herstellers widersprechen sich darin, ob diese beiden Versionen zusammen laufen dürfen.</translation>
    </message>
    <message>
        <source>The vendor&apos;s documents disagree on {value}.</source>
        <translation>Die Dokumente des Herstellers widersprechen sich hierin: {value}.</translation>
    </message>
    <message>
        <source>For the later stage {value}</source>
        <translation>Für die spätere Etappe {value}</translation>
    </message>
    <message>
        <source>After the upgrade</source>
        <translation>Nach dem Upgrade</translation>
    </message>
    <message>
        <source>Before the upgrade</source>
        <translation>Vor dem Upgrade</translation>
    </message>
    <message>
        <source>At step {value}, when the new version first starts</source>
        <translation>In Schritt {value}, beim ersten Start der neuen Version</translation>
    </message>
    <message>
        <source>Since {value}.</source>
        <translation>Seit {value}.</translation>
    </message>
    <message>
        <source>Duration: {value}.</source>
        <translation>Dauer: {value}.</translation>
    </message>
    <message>
        <source>Does not concern this cluster</source>
        <translation>Betrifft diesen Cluster nicht</translation>
    </message>
    <message>
        <source>The changes in detail</source>
        <translation>Die Änderungen im Einzelnen</translation>
    </message>
    <message>
        <source>Background and sources</source>
        <translation>Hintergrund und Quellen</translation>
    </message>
    <message>
        <source>See {value}</source>
        <translation>Siehe {value}</translation>
    </message>
    <message>
        <source>The upgrade rules date from {value}.</source>
        <translation>Stand der Upgrade-Regeln: {value}.</translation>
    </message>
    <message>
        <source>Tasks for this step</source>
        <translation>Aufgaben in diesem Schritt</translation>
    </message>
    <message>
        <source>Newest patches</source>
        <translation>Neueste Patches</translation>
    </message>
    <message>
        <source>The running {from} is newer than the release data. A patch can bring migrations that block an upgrade, so read its upgrade notes.</source>
        <translation>Die laufende Version {from} ist neuer als die Release-Daten. Ein Patch kann Migrationen enthalten, die ein Upgrade verhindern. Lesen Sie daher seine Upgrade-Hinweise.</translation>
    </message>
    <message>
        <source>{release} needs {software} {version} or later. Check which version you run.</source>
        <translation>{release} braucht {software} {version} oder neuer. Prüfen Sie, welche Version bei Ihnen läuft.</translation>
    </message>
    <message>
        <source>{version}, end of support unknown</source>
        <translation>{version}, Support-Ende unbekannt</translation>
    </message>
    <message>
        <source>{version}, support ended {date}</source>
        <translation>{version}, Support endete am {date}</translation>
    </message>
    <message>
        <source>{version}, extended support until {date}</source>
        <translation>{version}, Extended Support bis {date}</translation>
    </message>
    <message>
        <source>{version}, supported until {date}</source>
        <translation>{version}, Support bis {date}</translation>
    </message>
    <message>
        <source>{version} (recommended)</source>
        <translation>{version} (empfohlen)</translation>
    </message>
    <message>
        <source>Rollcall cannot read the database, so see in the logs whether a migration runs.</source>
        <translation>Rollcall kann die Datenbank nicht lesen. Sehen Sie in den Logs nach, ob eine Migration läuft.</translation>
    </message>
    <message>
        <source>With the current schema, {from} has problems on {nodes}.</source>
        <translation>Mit dem aktuellen Schema hat {from} auf {nodes} Probleme.</translation>
    </message>
    <message>
        <source>With the current schema, {from} is running and healthy on {nodes}.</source>
        <translation>Mit dem aktuellen Schema läuft {from} auf {nodes} ohne Befund.</translation>
    </message>
    <message>
        <source>Recommended: wait for the migration to end.</source>
        <translation>Empfehlung: Warten Sie das Ende der Migration ab.</translation>
    </message>
    <message>
        <source>Recommended: find the cause first. If it is the schema, restore the dump.</source>
        <translation>Empfehlung: Suchen Sie zuerst die Ursache. Liegt es am Schema, spielen Sie den Dump ein.</translation>
    </message>
    <message>
        <source>Recommended: check the upgrade notes, and keep the dump ready.</source>
        <translation>Empfehlung: Lesen Sie die Upgrade-Hinweise und halten Sie den Dump bereit.</translation>
    </message>
    <message>
        <source>Recommended: keep the database if you roll back.</source>
        <translation>Empfehlung: Behalten Sie die Datenbank, wenn Sie zurückrollen.</translation>
    </message>
    <message>
        <source>Recommended: let any migration end, and keep the database.</source>
        <translation>Empfehlung: Warten Sie laufende Migrationen ab und behalten Sie die Datenbank.</translation>
    </message>
    <message>
        <source>No node shows whether {from} works with the current schema.</source>
        <translation>An keinem Knoten ist zu sehen, ob {from} mit dem aktuellen Schema läuft.</translation>
    </message>
    <message>
        <source>The procedure was abandoned at this step: {value}.</source>
        <translation>Der Ablauf wurde in diesem Schritt abgebrochen: {value}.</translation>
    </message>
    <message>
        <source>These figures cover the procedure and its rollback.</source>
        <translation>Diese Zahlen umfassen den Ablauf und das Zurückrollen.</translation>
    </message>
    <message>
        <source>Errors logged only since the change:</source>
        <translation>Fehler, die erst seit der Änderung im Log stehen:</translation>
    </message>
    <message>
        <source>Errors logged only by {version}:</source>
        <translation>Fehler, die nur {version} protokolliert:</translation>
    </message>
    <message>
        <source>Pause the rollout</source>
        <translation>Rollout anhalten</translation>
    </message>
    <message>
        <source>Resume the rollout</source>
        <translation>Rollout fortsetzen</translation>
    </message>
    <message>
        <source>Have you fixed the cause? If you cannot, roll back.</source>
        <translation>Haben Sie die Ursache behoben? Wenn das nicht geht, rollen Sie zurück.</translation>
    </message>
    <message>
        <source>Nothing is clearly worse. Activities with enough requests to compare: {count}.</source>
        <translation>Nichts ist deutlich schlechter. Aktivitäten mit genug Anfragen für einen Vergleich: {count}.</translation>
    </message>
    <message>
        <source>no requests</source>
        <translation>keine Anfragen</translation>
    </message>
    <message>
        <source>{failed} of {attempts} failed</source>
        <translation>{failed} von {attempts} fehlgeschlagen</translation>
    </message>
    <message>
        <source>too few to tell</source>
        <translation>zu wenige Anfragen</translation>
    </message>
    <message>
        <source>not known yet</source>
        <translation>noch unbekannt</translation>
    </message>
    <message>
        <source>may be worse</source>
        <translation>vielleicht schlechter</translation>
    </message>
    <message>
        <source>the old nodes got worse</source>
        <translation>die alten Knoten wurden schlechter</translation>
    </message>
    <message>
        <source>worse</source>
        <translation>schlechter</translation>
    </message>
    <message>
        <source>{version} on {nodes}</source>
        <translation>{version} auf {nodes}</translation>
    </message>
    <message>
        <source>New settings on {nodes}</source>
        <translation>Neue Einstellungen auf {nodes}</translation>
    </message>
    <message>
        <source>Before the change</source>
        <translation>Vor der Änderung</translation>
    </message>
    <message>
        <source>Old settings on {nodes}</source>
        <translation>Alte Einstellungen auf {nodes}</translation>
    </message>
    <message>
        <source>Running plugins</source>
        <translation>Laufende Plugins</translation>
    </message>
    <message>
        <source>These nodes still run the old version, and rolling back does not undo the migration. If the new version works, override this and upgrade them.</source>
        <translation>Auf diesen Knoten läuft noch die alte Version, und Zurückrollen macht die Migration nicht rückgängig. Wenn die neue Version funktioniert, übergehen Sie die Bedingung und aktualisieren Sie die Knoten.</translation>
    </message>
    <message>
        <source>Pause the rollout, or Kubernetes replaces the remaining pods.</source>
        <translation>Halten Sie den Rollout an, sonst ersetzt Kubernetes die übrigen Pods.</translation>
    </message>
    <message>
        <source>Take {nodes} out of the proxy, so that users reach only the other nodes.</source>
        <translation>Nehmen Sie {nodes} aus dem Proxy, damit Benutzer nur die anderen Knoten erreichen.</translation>
    </message>
    <message>
        <source>Fix the cause, or roll back. The guide goes on once it sees that this works again. If it is intended, override it.</source>
        <translation>Beheben Sie die Ursache oder rollen Sie zurück. Die Anleitung fährt fort, sobald es nachweislich wieder funktioniert. Ist es gewollt, übergehen Sie die Bedingung.</translation>
    </message>
    <message>
        <source>worse since the change</source>
        <translation>schlechter seit der Änderung</translation>
    </message>
    <message>
        <source>plugin {plugin} does not run</source>
        <translation>das Plugin {plugin} läuft nicht</translation>
    </message>
    <message>
        <source>goroutines keep rising</source>
        <translation>die Zahl der Goroutinen steigt stetig</translation>
    </message>
    <message>
        <source>{loss} on {nodes} since the migration</source>
        <translation>{loss} (auf {nodes}, seit der Migration)</translation>
    </message>
    <message>
        <source>the upgrade is on hold: {why}</source>
        <translation>das Upgrade ist angehalten: {why}</translation>
    </message>
    <message>
        <source>the configuration change is on hold: {why}</source>
        <translation>die Konfigurationsänderung ist angehalten: {why}</translation>
    </message>
    <message>
        <source>it ran before the change</source>
        <translation>vor der Änderung lief es</translation>
    </message>
    <message>
        <source>there are {count}, against {usual} without the change</source>
        <translation>es sind {count}, ohne die Änderung {usual}</translation>
    </message>
    <message>
        <source>it takes {ms}, against {usualMs} without the change</source>
        <translation>es dauert {ms}, ohne die Änderung {usualMs}</translation>
    </message>
    <message>
        <source>{failed} of {attempts} attempts failed, against {usualFailed} of {usualAttempts} without the change</source>
        <translation>{failed} von {attempts} Versuchen schlugen fehl, ohne die Änderung {usualFailed} von {usualAttempts}</translation>
    </message>
    <message>
        <source>Go to the window or terminal in which the guide runs. It shows the comparison, and how to go on or roll back.</source>
        <translation>Wechseln Sie zu dem Fenster oder Terminal, in dem die Anleitung läuft. Dort sehen Sie den Vergleich und wie Sie fortfahren oder zurückrollen.</translation>
    </message>
    <message>
        <source>Change the setting, but only if enough replicas stream.</source>
        <translation>Einstellung ändern, sofern genug Replikate streamen.</translation>
    </message>
    <message>
        <source>Check that the dump can be read.</source>
        <translation>Prüfen, ob der Dump lesbar ist.</translation>
    </message>
    <message>
        <source>Check that the new program runs on this machine.</source>
        <translation>Prüfen, ob das neue Programm auf diesem Rechner läuft.</translation>
    </message>
    <message>
        <source>Copy the configuration.</source>
        <translation>Konfiguration kopieren.</translation>
    </message>
    <message>
        <source>Copy the new primary&apos;s data beside the old data.</source>
        <translation>Daten des neuen Primärservers neben die alten kopieren.</translation>
    </message>
    <message>
        <source>Download the release.</source>
        <translation>Release herunterladen.</translation>
    </message>
    <message>
        <source>Dump the database.</source>
        <translation>Dump der Datenbank erstellen.</translation>
    </message>
    <message>
        <source>Give the replica the same setting.</source>
        <translation>Das Replikat ebenso einstellen.</translation>
    </message>
    <message>
        <source>Go back to {from} and leave the database as it is?</source>
        <translation>Zu {from} zurückkehren und die Datenbank unverändert lassen?</translation>
    </message>
    <message>
        <source>Install the package and hold it at this version.</source>
        <translation>Paket installieren und auf dieser Version halten.</translation>
    </message>
    <message>
        <source>Is everything done that the upgrade notes for {to} ask for beforehand?</source>
        <translation>Ist alles erledigt, was die Upgrade-Hinweise für {to} vorab verlangen?</translation>
    </message>
    <message>
        <source>Keep a copy of the old version, unless a complete one exists.</source>
        <translation>Alte Version sichern, falls es noch keine vollständige Kopie gibt.</translation>
    </message>
    <message>
        <source>Make the service&apos;s user the owner of config.json and of its folder.</source>
        <translation>Machen Sie den Benutzer des Dienstes zum Eigentümer von config.json und des zugehörigen Ordners.</translation>
    </message>
    <message>
        <source>Mark the server as a standby and stop it.</source>
        <translation>Server als Standby markieren und stoppen.</translation>
    </message>
    <message>
        <source>Merge it with the node&apos;s own settings, in a new file.</source>
        <translation>In einer neuen Datei mit den eigenen Einstellungen des Knotens zusammenführen.</translation>
    </message>
    <message>
        <source>Put the configuration in place.</source>
        <translation>Konfiguration einspielen.</translation>
    </message>
    <message>
        <source>Put the old files back, if they were copied.</source>
        <translation>Alte Dateien zurückholen, falls sie kopiert wurden.</translation>
    </message>
    <message>
        <source>Replace the old files, but only if the copy and the download are there.</source>
        <translation>Alte Dateien ersetzen, sofern Kopie und Download vorhanden sind.</translation>
    </message>
    <message>
        <source>Rows that irreversible migrations deleted. Version 10 rejects every password that was used to log in, or was set, on version 11 or later; reset those with mmctl.</source>
        <translation>Zeilen, die unumkehrbare Migrationen gelöscht haben. Version 10 lehnt jedes Passwort ab, das unter Version 11 oder neuer zur Anmeldung benutzt oder gesetzt wurde; setzen Sie diese mit mmctl zurück.</translation>
    </message>
    <message>
        <source>Search the running server&apos;s environment.</source>
        <translation>Umgebung des laufenden Servers durchsuchen.</translation>
    </message>
    <message>
        <source>Search the service&apos;s files.</source>
        <translation>Dateien des Dienstes durchsuchen.</translation>
    </message>
    <message>
        <source>Send the configuration to the node.</source>
        <translation>Konfiguration an den Knoten senden.</translation>
    </message>
    <message>
        <source>Set the owner and permissions.</source>
        <translation>Eigentümer und Rechte setzen.</translation>
    </message>
    <message>
        <source>Set up the service and its user.</source>
        <translation>Dienst und seinen Benutzer einrichten.</translation>
    </message>
    <message>
        <source>Show its state and last checkpoint.</source>
        <translation>Zustand und letzten Checkpoint anzeigen.</translation>
    </message>
    <message>
        <source>Show the configuration&apos;s checksum.</source>
        <translation>Prüfsumme der Konfiguration anzeigen.</translation>
    </message>
    <message>
        <source>Show the free space and the size of the installation.</source>
        <translation>Freien Platz und Größe der Installation anzeigen.</translation>
    </message>
    <message>
        <source>Show the installed version.</source>
        <translation>Installierte Version anzeigen.</translation>
    </message>
    <message>
        <source>Swap the folders and start the server.</source>
        <translation>Ordner tauschen und Server starten.</translation>
    </message>
    <message>
        <source>The database runs PostgreSQL {databaseVersion}, which is new enough for {to}.</source>
        <translation>Die Datenbank läuft mit PostgreSQL {databaseVersion}; das genügt für {to}.</translation>
    </message>
    <message>
        <source>The database runs PostgreSQL {databaseVersion}.</source>
        <translation>Die Datenbank läuft mit PostgreSQL {databaseVersion}.</translation>
    </message>
    <message>
        <source>The old files are kept for a rollback. Configuration, data, logs and plugins stay.</source>
        <translation>Die alten Dateien werden zum Zurückrollen aufbewahrt. Konfiguration, Daten, Logs und Plugins bleiben.</translation>
    </message>
    <message>
        <source>The way back leaves the database as it is. The old version runs on a newer schema if every upgrade note says so, back to the previous extended support release. Otherwise abort, stop all servers and restore the dump, which loses everything written since. Rows that irreversible migrations deleted do not come back. Version 10 rejects every password that was used to log in, or was set, on version 11 or later; reset those with mmctl.</source>
        <translation>Der Rückweg lässt die Datenbank unverändert. Die alte Version läuft mit einem neueren Schema, wenn jeder Upgrade-Hinweis das sagt, zurück bis zum vorigen Extended Support Release. Sonst brechen Sie ab, stoppen alle Server und spielen den Dump ein; alles seither Geschriebene geht verloren. Zeilen, die unumkehrbare Migrationen gelöscht haben, kehren nicht zurück. Version 10 lehnt jedes Passwort ab, das unter Version 11 oder neuer zur Anmeldung benutzt oder gesetzt wurde; setzen Sie diese mit mmctl zurück.</translation>
    </message>
    <message>
        <source>Unpack it.</source>
        <translation>Entpacken.</translation>
    </message>
    <message>
        <source>Verify the download.</source>
        <translation>Download prüfen.</translation>
    </message>
    <message>
        <source>Not clearly worse</source>
        <translation>Nicht deutlich schlechter</translation>
    </message>
    <message>
        <source>No step cuts users off, but some requests can fail while two versions run.</source>
        <translation>Kein Schritt unterbricht den Dienst, doch solange zwei Versionen laufen, können Anfragen fehlschlagen.</translation>
    </message>
    <message>
        <source>Something may be worse, but not clearly.</source>
        <translation>Etwas könnte schlechter laufen, eindeutig ist es aber nicht.</translation>
    </message>
    <message>
        <source>{count} besides WebSockets</source>
        <translation>{count} ohne WebSockets</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutinen</translation>
    </message>
    <message>
        <source>Keep in mind for the old nodes: {note}</source>
        <translation>Beachten Sie für die alten Knoten: {note}</translation>
    </message>
    <message>
        <source>Checked {nodes}: the configuration does not differ within a version.</source>
        <translation>{nodes} geprüft: Innerhalb einer Version gibt es keine Unterschiede in der Konfiguration.</translation>
    </message>
    <message>
        <source>If you undid the change on purpose, roll back.</source>
        <translation>Wenn Sie die Änderung absichtlich zurückgenommen haben, rollen Sie zurück.</translation>
    </message>
    <message>
        <source>not proven</source>
        <translation>nicht nachgewiesen</translation>
    </message>
    <message>
        <source>Rollcall stopped after command {number} of {count}.</source>
        <translation>Rollcall hat nach Befehl {number} von {count} angehalten.</translation>
    </message>
    <message>
        <source>If any of this step&apos;s commands have run, undo them now. Otherwise the proxy&apos;s next reload may cut users off.</source>
        <translation>Falls schon Befehle dieses Schritts ausgeführt wurden, machen Sie sie jetzt rückgängig. Sonst kann das nächste Neuladen des Proxys die Benutzer aussperren.</translation>
    </message>
    <message>
        <source>Complete. At least one comparison was inconclusive.</source>
        <translation>Abgeschlossen. Mindestens ein Vergleich blieb ohne klares Ergebnis.</translation>
    </message>
    <message>
        <source>Failed requests of users, in all: {value}.</source>
        <translation>Fehlgeschlagene Benutzeranfragen insgesamt: {value}.</translation>
    </message>
    <message>
        <source>The incident began</source>
        <translation>Der Vorfall begann</translation>
    </message>
    <message>
        <source>at least {time}</source>
        <translation>mindestens {time}</translation>
    </message>
    <message>
        <source>Open for</source>
        <translation>Offen seit</translation>
    </message>
    <message>
        <source>Lasted</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Requests failed</source>
        <translation>Fehlgeschlagene Anfragen</translation>
    </message>
    <message>
        <source>Worst failure rate</source>
        <translation>Höchste Fehlerquote</translation>
    </message>
    <message>
        <source>Times</source>
        <translation>Häufigkeit</translation>
    </message>
    <message>
        <source>Last reported as: “{finding}”</source>
        <translation>Zuletzt gemeldet als: „{finding}“</translation>
    </message>
    <message>
        <source>The report lists the checks of that time, in English.</source>
        <translation>Die damaligen Prüfungen stehen auf Englisch im Bericht.</translation>
    </message>
    <message>
        <source>“{finding}”</source>
        <translation>„{finding}“</translation>
    </message>
    <message>
        <source>First sign of what was later reported as “{finding}”</source>
        <translation>Erstes Anzeichen für die spätere Meldung „{finding}“</translation>
    </message>
    <message>
        <source>Rollcall found the cause</source>
        <translation>Rollcall fand die Ursache</translation>
    </message>
    <message>
        <source>Further findings with this cause: {count}</source>
        <translation>Weitere Befunde mit dieser Ursache: {count}</translation>
    </message>
    <message>
        <source>Acknowledged by {name}: “{reason}”</source>
        <translation>Bestätigt von {name}: „{reason}“</translation>
    </message>
    <message>
        <source>Not watched for {time}</source>
        <translation>{time} lang nicht überwacht</translation>
    </message>
    <message>
        <source>The severity changed: {severity}</source>
        <translation>Der Schweregrad änderte sich: {severity}</translation>
    </message>
    <message>
        <source>The problem came back</source>
        <translation>Das Problem trat wieder auf</translation>
    </message>
    <message>
        <source>The problem went away</source>
        <translation>Das Problem verschwand</translation>
    </message>
    <message>
        <source>The problem was gone when the watch resumed</source>
        <translation>Als die Überwachung weiterging, bestand das Problem nicht mehr</translation>
    </message>
    <message>
        <source>The incident ended</source>
        <translation>Der Vorfall endete</translation>
    </message>
    <message>
        <source>{hours} h {minutes} min</source>
        <translation>{hours} h {minutes} min</translation>
    </message>
    <message>
        <source>{minutes} min {number} s</source>
        <translation>{minutes} min {number} s</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} was down</source>
        <translation>
            <numerusform>{nodes} war ausgefallen</numerusform>
            <numerusform>{nodes} waren ausgefallen</numerusform>
        </translation>
    </message>
    <message>
        <source>no answer from {nodes}</source>
        <translation>keine Antwort: {nodes}</translation>
    </message>
    <message>
        <source>a failed health check on {nodes}</source>
        <translation>eine fehlgeschlagene Zustandsprüfung auf {nodes}</translation>
    </message>
    <message>
        <source>repeated restarts of {nodes}</source>
        <translation>wiederholte Neustarts von {nodes}</translation>
    </message>
    <message>
        <source>a crash of {nodes}</source>
        <translation>ein Absturz von {nodes}</translation>
    </message>
    <message>
        <source>a failed start of {nodes}</source>
        <translation>ein fehlgeschlagener Start von {nodes}</translation>
    </message>
    <message>
        <source>lack of memory on {nodes}</source>
        <translation>Speichermangel auf {nodes}</translation>
    </message>
    <message>
        <source>a full disk on {nodes}</source>
        <translation>eine volle Festplatte auf {nodes}</translation>
    </message>
    <message>
        <source>the cluster was split</source>
        <translation>der Cluster war gespalten</translation>
    </message>
    <message>
        <source>the cluster lost contact with {nodes}</source>
        <translation>der Cluster verlor den Kontakt zu {nodes}</translation>
    </message>
    <message>
        <source>the nodes ran different versions</source>
        <translation>auf den Knoten liefen verschiedene Versionen</translation>
    </message>
    <message>
        <source>the nodes had different settings</source>
        <translation>die Knoten hatten verschiedene Einstellungen</translation>
    </message>
    <message>
        <source>the guide held a change that made things worse</source>
        <translation>die Anleitung hielt eine Änderung an, die zu einer Verschlechterung führte</translation>
    </message>
    <message>
        <source>a wrong clock on {nodes}</source>
        <translation>eine falsch gehende Uhr auf {nodes}</translation>
    </message>
    <message>
        <source>errors at the proxy</source>
        <translation>Fehler am Proxy</translation>
    </message>
    <message>
        <source>WebSockets were refused by {nodes}</source>
        <translation>WebSockets wurden abgelehnt ({nodes})</translation>
    </message>
    <message>
        <source>slow answers from {nodes}</source>
        <translation>langsame Antworten ({nodes})</translation>
    </message>
    <message>
        <source>errors on {nodes}</source>
        <translation>Fehler auf {nodes}</translation>
    </message>
    <message>
        <source>goroutines piled up on {nodes}</source>
        <translation>auf {nodes} stauten sich Goroutinen</translation>
    </message>
    <message>
        <source>the cluster was overloaded</source>
        <translation>der Cluster war überlastet</translation>
    </message>
    <message>
        <source>a lock on {nodes}</source>
        <translation>eine Sperre auf {nodes}</translation>
    </message>
    <message>
        <source>the database took no writes</source>
        <translation>die Datenbank nahm keine Schreibzugriffe an</translation>
    </message>
    <message>
        <source>replication to {nodes} fell behind</source>
        <translation>die Replikation zu {nodes} geriet in Rückstand</translation>
    </message>
    <message>
        <source>a shortage of database connections</source>
        <translation>zu wenige freie Datenbankverbindungen</translation>
    </message>
    <message>
        <source>a fault in “{part}”</source>
        <translation>eine Störung bei „{part}“</translation>
    </message>
    <message>
        <source>“{reason}” was reported</source>
        <translation>„{reason}“ wurde gemeldet</translation>
    </message>
    <message>
        <source>“{reason}” was reported for {nodes}</source>
        <translation>„{reason}“ wurde gemeldet ({nodes})</translation>
    </message>
    <message>
        <source>requests were slow</source>
        <translation>Anfragen waren langsam</translation>
    </message>
    <message>
        <source>requests failed</source>
        <translation>Anfragen schlugen fehl</translation>
    </message>
    <message>
        <source>an outage</source>
        <translation>ein Ausfall</translation>
    </message>
    <message>
        <source>degraded service</source>
        <translation>eingeschränkter Betrieb</translation>
    </message>
    <message>
        <source>failed for {time}</source>
        <translation>{time} ausgefallen</translation>
    </message>
    <message>
        <source>degraded for {time}</source>
        <translation>{time} eingeschränkt</translation>
    </message>
    <message>
        <source>planned downtime of {time}</source>
        <translation>{time} geplante Ausfallzeit</translation>
    </message>
    <message>
        <source>impact unknown for {time}</source>
        <translation>{time} mit unbekannter Auswirkung</translation>
    </message>
    <message>
        <source>watched for {time}</source>
        <translation>{time} überwacht</translation>
    </message>
    <message>
        <source>not watched</source>
        <translation>nicht überwacht</translation>
    </message>
    <message>
        <source>d MMM</source>
        <translation>d. MMM</translation>
    </message>
    <message>
        <source>Overall</source>
        <translation>Gesamt</translation>
    </message>
    <message numerus="yes">
        <source>In {count} day</source>
        <translation>
            <numerusform>In {count} Tag</numerusform>
            <numerusform>In {count} Tagen</numerusform>
        </translation>
    </message>
    <message>
        <source>Support for {version} has ended</source>
        <translation>Der Support für {version} ist ausgelaufen</translation>
    </message>
    <message>
        <source>Support for {version} ends on {date}</source>
        <translation>Der Support für {version} endet am {date}</translation>
    </message>
    <message>
        <source>Support for {version} ended on {date}</source>
        <translation>Der Support für {version} endete am {date}</translation>
    </message>
    <message>
        <source>The certificate of {host} expires on {date}</source>
        <translation>Das Zertifikat von {host} läuft am {date} ab</translation>
    </message>
    <message>
        <source>The certificate of {host} expired on {date}</source>
        <translation>Das Zertifikat von {host} ist am {date} abgelaufen</translation>
    </message>
    <message>
        <source>The licence expires on {date}</source>
        <translation>Die Lizenz läuft am {date} ab</translation>
    </message>
    <message>
        <source>The licence expired on {date}</source>
        <translation>Die Lizenz ist am {date} abgelaufen</translation>
    </message>
    <message>
        <source>There is no other node to take over</source>
        <translation>Es gibt keinen anderen Knoten, der übernehmen könnte</translation>
    </message>
    <message>
        <source>It is not known whether the others could carry the load</source>
        <translation>Ob die anderen die Last tragen könnten, ist unbekannt</translation>
    </message>
    <message>
        <source>This needs the CPU time and the number of cores from the metrics of every node.</source>
        <translation>Dafür müssen die Metriken jedes Knotens die CPU-Zeit und die Zahl der Kerne enthalten.</translation>
    </message>
    <message>
        <source>Too little load has been recorded so far.</source>
        <translation>Die Last wurde noch nicht lange genug aufgezeichnet.</translation>
    </message>
    <message>
        <source>About {share} of each {cores}-core node, estimated from {hour}. Hours with data: {hours}.</source>
        <translation>Etwa {share} je {cores}-Kern-Knoten, geschätzt nach der Last am {hour}. Stunden mit Daten: {hours}.</translation>
    </message>
    <message>
        <source>The others lack the CPU for your busiest hour</source>
        <translation>Die CPU der anderen reicht nicht für Ihre Spitzenstunde</translation>
    </message>
    <message>
        <source>The others barely have the CPU for your busiest hour</source>
        <translation>Die CPU der anderen reicht nur knapp für Ihre Spitzenstunde</translation>
    </message>
    <message>
        <source>The others have the CPU for the load seen so far</source>
        <translation>Die CPU der anderen reicht für die bisher gesehene Last</translation>
    </message>
    <message>
        <source>The others have the CPU for your busiest hour</source>
        <translation>Die CPU der anderen reicht für Ihre Spitzenstunde</translation>
    </message>
    <message>
        <source>No availability was recorded in this period.</source>
        <translation>In diesem Zeitraum wurde keine Verfügbarkeit aufgezeichnet.</translation>
    </message>
    <message>
        <source>The record of availability begins on {time}.</source>
        <translation>Die Aufzeichnung der Verfügbarkeit beginnt am {time}.</translation>
    </message>
    <message>
        <source>For {time} there was a critical problem whose impact on users is unknown. That time does not count as an outage.</source>
        <translation>{time} lang bestand ein kritisches Problem mit unbekannter Auswirkung auf die Benutzer. Diese Zeit zählt nicht als Ausfall.</translation>
    </message>
    <message>
        <source>These are the longest of {count} gaps.</source>
        <translation>Das sind die längsten von {count} Lücken.</translation>
    </message>
    <message>
        <source>{first} to {last}</source>
        <translation>{first} bis {last}</translation>
    </message>
    <message>
        <source>Available, of the time watched</source>
        <translation>Verfügbar in der überwachten Zeit</translation>
    </message>
    <message>
        <source>Outage</source>
        <translation>Ausfall</translation>
    </message>
    <message>
        <source>Degraded</source>
        <translation>Eingeschränkt</translation>
    </message>
    <message>
        <source>Watched</source>
        <translation>Überwacht</translation>
    </message>
    <message>
        <source>Not watched</source>
        <translation>Nicht überwacht</translation>
    </message>
    <message>
        <source>Planned downtime</source>
        <translation>Geplante Ausfallzeit</translation>
    </message>
    <message>
        <source>Requests a second, busiest hour of each day</source>
        <translation>Anfragen pro Sekunde, Spitzenstunde jedes Tages</translation>
    </message>
    <message>
        <source>Requests a second at the busiest times</source>
        <translation>Anfragen pro Sekunde zu Spitzenzeiten</translation>
    </message>
    <message>
        <source>Requests a second</source>
        <translation>Anfragen pro Sekunde</translation>
    </message>
    <message>
        <source>All nodes</source>
        <translation>Alle Knoten</translation>
    </message>
    <message>
        <source>Not watched from {first} to {last} ({time})</source>
        <translation>Nicht überwacht von {first} bis {last} ({time})</translation>
    </message>
    <message>
        <source>Rollback from {from} to {to}</source>
        <translation>Rollback von {from} auf {to}</translation>
    </message>
    <message>
        <source>Upgrade from {from} to {to}</source>
        <translation>Upgrade von {from} auf {to}</translation>
    </message>
    <message>
        <source>{title} (aborted)</source>
        <translation>{title} (abgebrochen)</translation>
    </message>
    <message>
        <source>{title} (not finished)</source>
        <translation>{title} (nicht abgeschlossen)</translation>
    </message>
    <message>
        <source>The procedure was completed</source>
        <translation>Der Ablauf wurde abgeschlossen</translation>
    </message>
    <message>
        <source>The procedure was aborted</source>
        <translation>Der Ablauf wurde abgebrochen</translation>
    </message>
    <message numerus="yes">
        <source>{count} incident</source>
        <translation>
            <numerusform>{count} Vorfall</numerusform>
            <numerusform>{count} Vorfälle</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} upgrade</source>
        <translation>
            <numerusform>{count} Upgrade</numerusform>
            <numerusform>{count} Upgrades</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} procedure</source>
        <translation>
            <numerusform>{count} Ablauf</numerusform>
            <numerusform>{count} Abläufe</numerusform>
        </translation>
    </message>
    <message>
        <source>downloads failed</source>
        <translation>Downloads schlugen fehl</translation>
    </message>
    <message>
        <source>downloads were slow</source>
        <translation>Downloads waren langsam</translation>
    </message>
    <message>
        <source>integrations failed</source>
        <translation>Integrationen schlugen fehl</translation>
    </message>
    <message>
        <source>integrations were slow</source>
        <translation>Integrationen waren langsam</translation>
    </message>
    <message>
        <source>logging in was slow</source>
        <translation>die Anmeldung war langsam</translation>
    </message>
    <message>
        <source>mail was not sent</source>
        <translation>E-Mails wurden nicht gesendet</translation>
    </message>
    <message>
        <source>posting was slow</source>
        <translation>das Senden war langsam</translation>
    </message>
    <message>
        <source>push notifications failed</source>
        <translation>Push-Benachrichtigungen schlugen fehl</translation>
    </message>
    <message>
        <source>reading posts was slow</source>
        <translation>Nachrichten luden langsam</translation>
    </message>
    <message>
        <source>search was slow</source>
        <translation>die Suche war langsam</translation>
    </message>
    <message>
        <source>searches failed</source>
        <translation>Suchen schlugen fehl</translation>
    </message>
    <message>
        <source>some posts could not be read</source>
        <translation>manche Nachrichten ließen sich nicht laden</translation>
    </message>
    <message>
        <source>some posts were not sent</source>
        <translation>manche Nachrichten wurden nicht gesendet</translation>
    </message>
    <message>
        <source>some users could not log in</source>
        <translation>manche Benutzer konnten sich nicht anmelden</translation>
    </message>
    <message>
        <source>uploads failed</source>
        <translation>Uploads schlugen fehl</translation>
    </message>
    <message>
        <source>uploads were slow</source>
        <translation>Uploads waren langsam</translation>
    </message>
    <message>
        <source>users could not log in</source>
        <translation>Benutzer konnten sich nicht anmelden</translation>
    </message>
    <message>
        <source>users could not post</source>
        <translation>Benutzer konnten nichts senden</translation>
    </message>
    <message>
        <source>users could not read posts</source>
        <translation>Benutzer konnten keine Nachrichten lesen</translation>
    </message>
    <message>
        <source>a fault of the database</source>
        <translation>eine Störung der Datenbank</translation>
    </message>
    <message>
        <source>a fault of the file store</source>
        <translation>eine Störung des Dateispeichers</translation>
    </message>
</context>
<context>
    <name>Words</name>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 h</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 d</translation>
    </message>
    <message>
        <source>Generic</source>
        <translation>Allgemein</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Produktion</translation>
    </message>
    <message>
        <source>Staging</source>
        <translation>Staging</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Test</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Critical</source>
        <translation>Kritisch</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Abgelehnt</translation>
    </message>
    <message>
        <source>Timed out</source>
        <translation>Zeitüberschreitung</translation>
    </message>
    <message>
        <source>Name not found</source>
        <translation>Name nicht gefunden</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>Zurückgesetzt</translation>
    </message>
    <message>
        <source>Connection closed early</source>
        <translation>Verbindung vorzeitig beendet</translation>
    </message>
    <message>
        <source>No route</source>
        <translation>Keine Route</translation>
    </message>
    <message>
        <source>Certificate not trusted</source>
        <translation>Zertifikat nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>Certificate for another name</source>
        <translation>Zertifikat für anderen Namen</translation>
    </message>
    <message>
        <source>Certificate expired</source>
        <translation>Zertifikat abgelaufen</translation>
    </message>
    <message>
        <source>Key differs from the pinned one</source>
        <translation>Schlüssel passt nicht zum Pin</translation>
    </message>
    <message>
        <source>TLS failed</source>
        <translation>TLS fehlgeschlagen</translation>
    </message>
    <message>
        <source>Too large</source>
        <translation>Zu groß</translation>
    </message>
    <message>
        <source>Not HTTP</source>
        <translation>Kein HTTP</translation>
    </message>
    <message>
        <source>Workstation&apos;s proxy failed</source>
        <translation>Proxy dieses Rechners fehlgeschlagen</translation>
    </message>
    <message>
        <source>Cannot be sent</source>
        <translation>Senden nicht möglich</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Abgebrochen</translation>
    </message>
    <message>
        <source>Answered</source>
        <translation>Beantwortet</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Not readable</source>
        <translation>Nicht lesbar</translation>
    </message>
    <message>
        <source>Unexpected answer</source>
        <translation>Unerwartete Antwort</translation>
    </message>
    <message>
        <source>Rate limited</source>
        <translation>Rate-Limit erreicht</translation>
    </message>
    <message>
        <source>Token rejected</source>
        <translation>Token abgelehnt</translation>
    </message>
    <message>
        <source>Forbidden</source>
        <translation>Zugriff verweigert</translation>
    </message>
    <message>
        <source>Address not allowed</source>
        <translation>Adresse nicht erlaubt</translation>
    </message>
    <message>
        <source>Not offered</source>
        <translation>Nicht verfügbar</translation>
    </message>
    <message>
        <source>not asked yet</source>
        <translation>noch nicht abgefragt</translation>
    </message>
    <message>
        <source>answers</source>
        <translation>antwortet</translation>
    </message>
    <message>
        <source>the last attempt failed; retrying</source>
        <translation>letzter Versuch fehlgeschlagen; wird wiederholt</translation>
    </message>
    <message numerus="yes">
        <source>does not answer (%n attempt(s))</source>
        <translation>
            <numerusform>antwortet nicht (%n Versuch)</numerusform>
            <numerusform>antwortet nicht (%n Versuche)</numerusform>
        </translation>
    </message>
    <message>
        <source>stopped at TLS; nothing was sent</source>
        <translation>TLS-Fehler; nichts wurde gesendet</translation>
    </message>
    <message>
        <source>Gateway</source>
        <translation>Gateway</translation>
    </message>
    <message>
        <source>Traffic Manager</source>
        <translation>Traffic Manager</translation>
    </message>
    <message>
        <source>Key Manager</source>
        <translation>Key Manager</translation>
    </message>
    <message>
        <source>Control Plane</source>
        <translation>Control Plane</translation>
    </message>
    <message>
        <source>All-in-one</source>
        <translation>All-in-one</translation>
    </message>
    <message>
        <source>%1 goroutines</source>
        <translation>%1 Goroutinen</translation>
    </message>
    <message>
        <source>%1 threads</source>
        <translation>%1 Threads</translation>
    </message>
    <message>
        <source>yyyy-MM-dd</source>
        <extracomment>A date in figures. English uses the ISO form, which reads the same in every country.</extracomment>
        <translation>dd.MM.yyyy</translation>
    </message>
    <message>
        <source>Planned</source>
        <translation>Geplant</translation>
    </message>
</context>
<context>
    <name>rollcall::AcknowledgeDialog</name>
    <message>
        <source>Acknowledge</source>
        <translation>Bestätigen</translation>
    </message>
    <message>
        <source>What is being done about it, and by whom</source>
        <translation>Wer kümmert sich, und wie?</translation>
    </message>
    <message>
        <source>&amp;Reason:</source>
        <translation>&amp;Grund:</translation>
    </message>
    <message>
        <source>For an hour</source>
        <translation>Für eine Stunde</translation>
    </message>
    <message>
        <source>For four hours</source>
        <translation>Für vier Stunden</translation>
    </message>
    <message>
        <source>Until 8 a.m.</source>
        <translation>Bis 8 Uhr morgens</translation>
    </message>
    <message>
        <source>For a week</source>
        <translation>Für eine Woche</translation>
    </message>
    <message>
        <source>Until it is resolved</source>
        <translation>Bis zur Behebung</translation>
    </message>
    <message>
        <source>&amp;Acknowledge</source>
        <translation>Be&amp;stätigen</translation>
    </message>
    <message>
        <source>somebody</source>
        <translation>jemand</translation>
    </message>
    <message>
        <source>D&amp;uration:</source>
        <translation>&amp;Dauer:</translation>
    </message>
</context>
<context>
    <name>rollcall::AddressField</name>
    <message>
        <source>Address of a node or of the site</source>
        <translation>Adresse eines Knotens oder der Website</translation>
    </message>
</context>
<context>
    <name>rollcall::Announcer</name>
    <message>
        <source>%1 is %2</source>
        <translation>%1, %2</translation>
    </message>
    <message numerus="yes">
        <source>; and %n more change(s)</source>
        <translation>
            <numerusform>; und %n weitere Änderung</numerusform>
            <numerusform>; und %n weitere Änderungen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::AuditPage</name>
    <message>
        <source>&amp;Export…</source>
        <translation>&amp;Exportieren…</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Einzelheiten</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Der Befehl ist kopiert.</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>Kein Cluster ist geöffnet</translation>
    </message>
    <message>
        <source>Open a Cluster…</source>
        <translation>Cluster öffnen…</translation>
    </message>
    <message>
        <source>This cluster is not ready for high availability.</source>
        <translation>Dieser Cluster ist nicht bereit für Hochverfügbarkeit.</translation>
    </message>
    <message>
        <source>No check for high availability failed, but some need a look.</source>
        <translation>Keine Prüfung auf Hochverfügbarkeit ist fehlgeschlagen, aber einige brauchen Aufmerksamkeit.</translation>
    </message>
    <message>
        <source>This cluster is ready for high availability.</source>
        <translation>Dieser Cluster ist bereit für Hochverfügbarkeit.</translation>
    </message>
    <message>
        <source>Cannot write the file</source>
        <translation>Die Datei lässt sich nicht schreiben</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Wrote %1</source>
        <translation>Gespeichert: %1</translation>
    </message>
    <message>
        <source>Audit</source>
        <translation>Audit</translation>
    </message>
    <message>
        <source>Check for high availability</source>
        <translation>Prüfung auf Hochverfügbarkeit</translation>
    </message>
    <message>
        <source>The general checks passed. This product&apos;s settings and storage were not checked.</source>
        <translation>Die allgemeinen Prüfungen sind bestanden. Einstellungen und Speicher dieses Produkts wurden nicht geprüft.</translation>
    </message>
    <message>
        <source>Check Again</source>
        <translation>Erneut prüfen</translation>
    </message>
</context>
<context>
    <name>rollcall::BeliefLegend</name>
    <message>
        <source>Marks: %1</source>
        <translation>Zeichen: %1</translation>
    </message>
    <message>
        <source>API and gossip differ</source>
        <translation>API und Gossip widersprechen sich</translation>
    </message>
</context>
<context>
    <name>rollcall::BeliefPanel</name>
    <message>
        <source>Findings from the lists</source>
        <translation>Befunde aus den Mitgliederlisten</translation>
    </message>
    <message>
        <source>&amp;Edit the cluster…</source>
        <translation>&amp;Cluster bearbeiten…</translation>
    </message>
    <message>
        <source>The cluster file holds the token, the gossip port and the gossip key</source>
        <translation>Token, Gossip-Port und Gossip-Schlüssel stehen in der Clusterdatei</translation>
    </message>
    <message>
        <source>API: the row lists the column</source>
        <translation>API: Zeile führt Spalte als Mitglied</translation>
    </message>
    <message>
        <source>API and gossip: the row sees the column</source>
        <translation>API und Gossip: Die Zeile sieht die Spalte</translation>
    </message>
    <message>
        <source>Gossip: how the row holds the column</source>
        <translation>Gossip: Zustand der Spalte aus Sicht der Zeile</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardArea</name>
    <message>
        <source>Nothing matches the filter. Escape clears it.</source>
        <translation>Nichts passt zum Filter. Escape löscht ihn.</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardModel</name>
    <message>
        <source>presumed leader</source>
        <translation>vermutlich Leader</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardPage</name>
    <message>
        <source>Board</source>
        <translation>Übersicht</translation>
    </message>
    <message>
        <source>Some secrets of this cluster&apos;s file need your consent before they are sent.</source>
        <translation>Einige Secrets dieser Clusterdatei werden erst nach Ihrer Zustimmung gesendet.</translation>
    </message>
    <message>
        <source>&amp;Review…</source>
        <translation>Prüfe&amp;n…</translation>
    </message>
    <message>
        <source>overview, home, dashboard, nodes, what to do, do this now</source>
        <translation>Übersicht, Start, Dashboard, Knoten, was tun, jetzt zu tun</translation>
    </message>
    <message numerus="yes">
        <source>%n more notice(s). Choose a cluster to see its own.</source>
        <translation>
            <numerusform>%n weiterer Hinweis. Wählen Sie einen Cluster, um seine Hinweise zu sehen.</numerusform>
            <numerusform>%n weitere Hinweise. Wählen Sie einen Cluster, um seine Hinweise zu sehen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Fetching the history from the recorder needs your consent.</source>
        <translation>Um den Verlauf vom Rekorder zu holen, ist Ihre Zustimmung nötig.</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardTools</name>
    <message>
        <source>View</source>
        <translation>Ansicht</translation>
    </message>
    <message>
        <source>Tiles</source>
        <translation>Kacheln</translation>
    </message>
    <message>
        <source>List</source>
        <translation>Liste</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Filter ( / )</source>
        <translation>Filter ( / )</translation>
    </message>
    <message>
        <source>Name, version, state, reason, cluster or group. !word leaves out what matches.</source>
        <translation>Name, Version, Zustand, Grund, Cluster oder Gruppe. !Wort lässt Treffer weg.</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardView</name>
    <message>
        <source>Board</source>
        <translation>Übersicht</translation>
    </message>
    <message>
        <source>Presumed leader: it has the lowest id in the cluster. No endpoint names the leader.</source>
        <translation>Vermutlich Leader, da er die kleinste ID im Cluster hat. Kein Endpunkt meldet den Leader.</translation>
    </message>
    <message>
        <source>The nodes, worst first</source>
        <translation>Knoten, nach Schweregrad sortiert</translation>
    </message>
    <message>
        <source>Shared</source>
        <translation>Gemeinsam genutzt</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleFilesModel</name>
    <message>
        <source>Incomplete</source>
        <translation>Unvollständig</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Abgelehnt</translation>
    </message>
    <message>
        <source>Left out</source>
        <translation>Ausgelassen</translation>
    </message>
    <message>
        <source>Not available</source>
        <translation>Nicht verfügbar</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>%1 hidden</source>
        <translation>%1 verborgen</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleFindingsModel</name>
    <message>
        <source>What the files show</source>
        <translation>Was die Dateien anzeigen</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleForm</name>
    <message>
        <source>Time &amp;range:</source>
        <translation>Ze&amp;itraum:</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Letzte Stunde</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Letzte 24 Stunden</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Letzte 7 Tage</translation>
    </message>
    <message>
        <source>Last 2 weeks</source>
        <translation>Letzte 2 Wochen</translation>
    </message>
    <message>
        <source>H&amp;ide:</source>
        <translation>&amp;Verbergen:</translation>
    </message>
    <message>
        <source>Secrets</source>
        <translation>Secrets</translation>
    </message>
    <message>
        <source>Secrets, names and addresses</source>
        <translation>Secrets, Namen und Adressen</translation>
    </message>
    <message>
        <source>Names and addresses of people and hosts are replaced by others, the same ones in all files.</source>
        <translation>Namen und Adressen von Personen und Rechnern werden durch andere ersetzt, in allen Dateien durch dieselben.</translation>
    </message>
    <message>
        <source>At &amp;most:</source>
        <translation>Hö&amp;chstens:</translation>
    </message>
    <message>
        <source>Shared among the nodes. Of longer logs, the latest part is kept.</source>
        <translation>Wird unter den Knoten aufgeteilt. Von längeren Logs bleibt der neueste Teil.</translation>
    </message>
    <message>
        <source>&amp;Logs</source>
        <translation>&amp;Logs</translation>
    </message>
    <message>
        <source>Files of the hosts, over &amp;ssh</source>
        <translation>Dateien der &amp;Rechner, über ssh</translation>
    </message>
    <message>
        <source>OpenPGP key; empty: not encrypted</source>
        <translation>OpenPGP-Schlüssel; leer: nicht verschlüsselt</translation>
    </message>
    <message>
        <source>&amp;Encrypt to:</source>
        <translation>V&amp;erschlüsseln für:</translation>
    </message>
    <message>
        <source>Goroutines in the chosen time range</source>
        <translation>Goroutinen im gewählten Zeitraum</translation>
    </message>
    <message>
        <source>Drag to choose a time range, double-click to return</source>
        <translation>Ziehen wählt einen Zeitraum, ein Doppelklick führt zurück</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleItemsModel</name>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Collecting…</source>
        <translation>Wird gesammelt…</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>Not available</source>
        <translation>Nicht verfügbar</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Abgebrochen</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>What</source>
        <translation>Was</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>about %1</source>
        <translation>etwa %1</translation>
    </message>
</context>
<context>
    <name>rollcall::BundlePage</name>
    <message>
        <source>What is collected</source>
        <translation>Was gesammelt wird</translation>
    </message>
    <message>
        <source>&amp;Open Bundle…</source>
        <translation>Bundle ö&amp;ffnen…</translation>
    </message>
    <message>
        <source>Shows what is in a bundle, or in the vendor&apos;s support packet</source>
        <translation>Zeigt, was in einem Bundle oder im Support-Paket des Herstellers steht</translation>
    </message>
    <message>
        <source>Open Bundle</source>
        <translation>Bundle öffnen</translation>
    </message>
    <message>
        <source>Show Fol&amp;der</source>
        <translation>&amp;Ordner anzeigen</translation>
    </message>
    <message>
        <source>&amp;New Bundle</source>
        <translation>&amp;Neues Bundle</translation>
    </message>
    <message>
        <source>Discards what was collected. A saved archive is kept.</source>
        <translation>Verwirft die gesammelten Daten. Ein gespeichertes Archiv bleibt erhalten.</translation>
    </message>
    <message>
        <source>Ca&amp;ncel</source>
        <translation>Abbreche&amp;n</translation>
    </message>
    <message>
        <source>&amp;Collect</source>
        <translation>Sa&amp;mmeln</translation>
    </message>
    <message>
        <source>Nothing is saved or sent until you have seen it</source>
        <translation>Nichts wird gespeichert oder gesendet, bevor Sie es gesehen haben</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <translation>S&amp;peichern…</translation>
    </message>
    <message>
        <source>Writes the archive, and searches it for secrets</source>
        <translation>Schreibt das Archiv und durchsucht es nach Secrets</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
    <message>
        <source>Cannot open the bundle</source>
        <translation>Das Bundle lässt sich nicht öffnen</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>Bundle</translation>
    </message>
    <message>
        <source>Nothing can be collected here, because the cluster is not being watched.</source>
        <translation>Hier lässt sich nichts sammeln, weil der Cluster nicht überwacht wird.</translation>
    </message>
    <message>
        <source>No cluster is open. A bundle collects logs, figures and configurations of all nodes in one archive, without secrets.</source>
        <translation>Kein Cluster ist offen. Ein Bundle sammelt Logs, Werte und Konfigurationen aller Knoten in einem Archiv, ohne Secrets.</translation>
    </message>
    <message>
        <source>One archive of all nodes for whoever helps you, without secrets.</source>
        <translation>Ein Archiv aller Knoten für den Support, ohne Secrets.</translation>
    </message>
    <message>
        <source>About %1 before compression.</source>
        <translation>Unkomprimiert etwa %1.</translation>
    </message>
    <message numerus="yes">
        <source>Collecting: %1 of %n done, %2.</source>
        <translation>
            <numerusform>%1 von %n gesammelt, %2.</numerusform>
            <numerusform>%1 von %n gesammelt, %2.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Collected, but not saved yet. %n place(s) were hidden.</source>
        <translation>
            <numerusform>Gesammelt, aber noch nicht gespeichert. %n Stelle wurde verborgen.</numerusform>
            <numerusform>Gesammelt, aber noch nicht gespeichert. %n Stellen wurden verborgen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Collected, but not saved yet. There was nothing to hide.</source>
        <translation>Gesammelt, aber noch nicht gespeichert. Es gab nichts zu verbergen.</translation>
    </message>
    <message>
        <source>Writing the archive, and searching it for secrets…</source>
        <translation>Das Archiv wird geschrieben und nach Secrets durchsucht…</translation>
    </message>
    <message>
        <source>Nothing was saved: %1</source>
        <translation>Nichts wurde gespeichert: %1</translation>
    </message>
    <message>
        <source>Saved as %1 (%2). None of the secrets that Rollcall knows is in it.</source>
        <translation>Gespeichert als %1 (%2). Keines der Secrets, die Rollcall kennt, ist darin.</translation>
    </message>
    <message numerus="yes">
        <source>%n part(s) are missing or incomplete.</source>
        <translation>
            <numerusform>%n Teil fehlt oder ist unvollständig.</numerusform>
            <numerusform>%n Teile fehlen oder sind unvollständig.</numerusform>
        </translation>
    </message>
    <message>
        <source>Save Bundle</source>
        <translation>Bundle speichern</translation>
    </message>
    <message>
        <source>support packet, logs, troubleshooting, diagnostics, zip</source>
        <translation>Support-Paket, Logs, Protokolle, Fehlersuche, Diagnose, Zip</translation>
    </message>
    <message>
        <source>Options: %1</source>
        <translation>Optionen: %1</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>These lines may contain a secret that Rollcall does not know. Look at them before you pass the archive on:</source>
        <translation>Diese Zeilen könnten ein Secret enthalten, das Rollcall nicht kennt. Sehen Sie sie an, bevor Sie das Archiv weitergeben:</translation>
    </message>
    <message>
        <source>Text to look at before you pass the archive on</source>
        <translation>Text, den Sie vor der Weitergabe des Archivs ansehen sollten</translation>
    </message>
    <message>
        <source>Collect a bundle</source>
        <translation>Bundle erstellen</translation>
    </message>
    <message>
        <source>New Bundle</source>
        <translation>Neues Bundle</translation>
    </message>
    <message>
        <source>The collected bundle is not saved yet. Discard it?</source>
        <translation>Die gesammelten Daten sind noch nicht gespeichert. Verwerfen?</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>&amp;Verwerfen</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleReport</name>
    <message>
        <source>Findings</source>
        <translation>Befunde</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>No problems found in these files.</source>
        <translation>In diesen Dateien wurden keine Probleme gefunden.</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>Inhalt der Liste</translation>
    </message>
    <message>
        <source>Read the logs</source>
        <translation>Logs lesen</translation>
    </message>
    <message>
        <source>These files are not enough for a verdict.</source>
        <translation>Diese Dateien reichen für eine Bewertung nicht aus.</translation>
    </message>
</context>
<context>
    <name>rollcall::CardLinesView</name>
    <message>
        <source>Log entry</source>
        <translation>Logeintrag</translation>
    </message>
</context>
<context>
    <name>rollcall::ChangesModel</name>
    <message>
        <source>What was said</source>
        <translation>Meldung</translation>
    </message>
    <message>
        <source>At</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Not well</source>
        <translation>Gestört</translation>
    </message>
    <message>
        <source>%1 (watching started)</source>
        <translation>%1 (Überwachung gestartet)</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Still: %1</source>
        <translation>Weiterhin: %1</translation>
    </message>
    <message>
        <source>New: %1</source>
        <translation>Neu: %1</translation>
    </message>
    <message>
        <source>Over: %1</source>
        <translation>Behoben: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::ChangesPanel</name>
    <message>
        <source>State changes</source>
        <translation>Zustandswechsel</translation>
    </message>
    <message>
        <source>The selected change</source>
        <translation>Der gewählte Wechsel</translation>
    </message>
    <message>
        <source>No history is kept for this cluster.</source>
        <translation>Von diesem Cluster wird kein Verlauf aufbewahrt.</translation>
    </message>
    <message>
        <source>The state did not change in this span. Each change is kept for 90 days.</source>
        <translation>Der Zustand hat in diesem Zeitraum nicht gewechselt. Jeder Wechsel bleibt 90 Tage erhalten.</translation>
    </message>
    <message>
        <source>The recording was full: changes up to %1 were removed before their 90 days were over.</source>
        <translation>Die Aufzeichnung war voll: Zustandswechsel bis %1 wurden vor Ablauf der 90 Tage gelöscht.</translation>
    </message>
</context>
<context>
    <name>rollcall::ChannelForm</name>
    <message>
        <source>Chat</source>
        <translation>Chat</translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation>E-Mail</translation>
    </message>
    <message>
        <source>The login is optional, and is only sent over TLS.</source>
        <translation>Zugangsdaten sind optional und werden nur über TLS gesendet.</translation>
    </message>
    <message>
        <source>JSON webhook</source>
        <translation>JSON-Webhook</translation>
    </message>
    <message>
        <source>Each problem is posted to this URL as JSON.</source>
        <translation>Jedes Problem wird als JSON an diese URL gesendet.</translation>
    </message>
    <message>
        <source>Other service (Apprise)</source>
        <translation>Anderer Dienst (Apprise)</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>Lebenszeichen</translation>
    </message>
    <message>
        <source>This URL is requested every minute, so that its service can tell you when Rollcall stops.</source>
        <translation>Diese URL wird jede Minute aufgerufen, damit der Dienst Ihnen melden kann, wenn Rollcall nicht mehr läuft.</translation>
    </message>
    <message>
        <source>Add an alert channel</source>
        <translation>Alarmkanal hinzufügen</translation>
    </message>
    <message>
        <source>The test was accepted: %1</source>
        <translation>Der Test wurde angenommen: %1</translation>
    </message>
    <message>
        <source>The test failed: %1</source>
        <translation>Der Test ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Mail server</source>
        <translation>Mailserver</translation>
    </message>
    <message>
        <source>Sender</source>
        <translation>Absender</translation>
    </message>
    <message>
        <source>Recipients</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Send for</source>
        <translation>Melden</translation>
    </message>
    <message>
        <source>Warnings and critical problems</source>
        <translation>Warnungen und kritische Probleme</translation>
    </message>
    <message>
        <source>Critical problems only</source>
        <translation>Nur kritische Probleme</translation>
    </message>
    <message>
        <source>Send a Test</source>
        <translation>Test senden</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>&amp;Hinzufügen</translation>
    </message>
    <message>
        <source>Secrets go into the keychain, never into the file.</source>
        <translation>Geheimnisse kommen in den Schlüsselbund, nie in die Datei.</translation>
    </message>
    <message>
        <source>Enter something like %1</source>
        <translation>Geben Sie etwas ein wie %1</translation>
    </message>
    <message>
        <source>Enter both user and password, or neither.</source>
        <translation>Geben Sie Benutzer und Passwort ein oder lassen Sie beides leer.</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Wird gesendet…</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>Warten auf den Schlüsselbund…</translation>
    </message>
    <message>
        <source>Not stored: %1</source>
        <translation>Nicht gespeichert: %1</translation>
    </message>
    <message>
        <source>Paste the URL of an incoming webhook of Mattermost, Slack, Rocket.Chat, Teams or Discord.</source>
        <translation>Fügen Sie die URL eines eingehenden Webhooks von Mattermost, Slack, Rocket.Chat, Teams oder Discord ein.</translation>
    </message>
    <message>
        <source>For ntfy, Telegram and more. The apprise command must be installed.</source>
        <translation>Für ntfy, Telegram und weitere. Der Befehl apprise muss installiert sein.</translation>
    </message>
    <message>
        <source>Integration key</source>
        <translation>Integrationsschlüssel</translation>
    </message>
    <message>
        <source>Paste the integration key of a service that uses the Events API v2. A test opens a real incident.</source>
        <translation>Fügen Sie den Integrationsschlüssel eines Dienstes ein, der die Events API v2 nutzt. Ein Test löst einen echten Vorfall aus.</translation>
    </message>
</context>
<context>
    <name>rollcall::ChannelSettings</name>
    <message>
        <source>Add Channel…</source>
        <translation>Kanal hinzufügen…</translation>
    </message>
    <message>
        <source>Send a Test</source>
        <translation>Test senden</translation>
    </message>
    <message>
        <source>Get a message in chat, by e-mail or on your phone when %1 has a problem. Quiet hours do not apply.</source>
        <translation>Erhalten Sie eine Nachricht im Chat, per E-Mail oder aufs Handy, wenn %1 ein Problem hat. Ruhezeiten gelten hier nicht.</translation>
    </message>
    <message>
        <source>Channels are saved in a cluster file. Choose one of your own clusters to add one.</source>
        <translation>Kanäle werden in der Clusterdatei gespeichert. Wählen Sie einen eigenen Cluster, um einen hinzuzufügen.</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Critical problems only</source>
        <translation>Nur kritische Probleme</translation>
    </message>
    <message>
        <source>Without a keychain, its secret is kept only until Rollcall quits</source>
        <translation>Ohne Schlüsselbund bleibt das Geheimnis nur erhalten, bis Rollcall beendet wird</translation>
    </message>
    <message>
        <source>Remove the channel</source>
        <translation>Kanal entfernen</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Wird gesendet…</translation>
    </message>
    <message>
        <source>This window will send nothing more to %1. Restart any watch or recording service that is running. The secret stays where it is stored.</source>
        <translation>Dieses Fenster sendet nichts mehr an %1. Starten Sie ein laufendes watch oder den Aufzeichnungsdienst neu. Das Geheimnis bleibt gespeichert.</translation>
    </message>
</context>
<context>
    <name>rollcall::ChartGrid</name>
    <message>
        <source>%1 over time</source>
        <translation>%1 über die Zeit</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterAlerts</name>
    <message>
        <source>This channel is on the cluster that it reports on, so it cannot report an outage. Add one elsewhere.</source>
        <translation>Dieser Kanal liegt auf dem überwachten Cluster und kann dessen Ausfall daher nicht melden. Fügen Sie einen unabhängigen hinzu.</translation>
    </message>
    <message>
        <source>The alert channel %1 is failing: %2</source>
        <translation>Der Alarmkanal %1 funktioniert nicht: %2</translation>
    </message>
    <message>
        <source>%1: Apprise cannot close incidents in PagerDuty. Add a PagerDuty channel instead.</source>
        <translation>%1: Apprise kann in PagerDuty keine Vorfälle schließen. Fügen Sie stattdessen einen PagerDuty-Kanal hinzu.</translation>
    </message>
    <message>
        <source>The cluster file has changed and cannot be read. Its earlier content still applies.</source>
        <translation>Die Clusterdatei wurde geändert und lässt sich nicht lesen. Ihr bisheriger Inhalt gilt weiter.</translation>
    </message>
    <message>
        <source>The alert channels in the cluster file have changed. Restart Rollcall to use them.</source>
        <translation>Die Alarmkanäle in der Clusterdatei wurden geändert. Starten Sie Rollcall neu, um sie zu nutzen.</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterEditor</name>
    <message>
        <source>New cluster</source>
        <translation>Neuer Cluster</translation>
    </message>
    <message>
        <source>Edit cluster file – %1</source>
        <translation>Clusterdatei bearbeiten – %1</translation>
    </message>
    <message>
        <source>&amp;Form</source>
        <translation>&amp;Formular</translation>
    </message>
    <message>
        <source>&amp;JSON</source>
        <translation>&amp;JSON</translation>
    </message>
    <message>
        <source>&amp;Save as…</source>
        <translation>&amp;Speichern unter…</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>The whole file as JSON</source>
        <translation>Die ganze Datei als JSON</translation>
    </message>
    <message>
        <source>line %1, column %2: </source>
        <translation>Zeile %1, Spalte %2: </translation>
    </message>
    <message>
        <source>Save cluster file</source>
        <translation>Clusterdatei speichern</translation>
    </message>
    <message>
        <source>The file has changed</source>
        <translation>Die Datei wurde geändert</translation>
    </message>
    <message>
        <source>Another program has changed %1 since you opened it here.</source>
        <translation>Ein anderes Programm hat %1 geändert, seit Sie die Datei hier geöffnet haben.</translation>
    </message>
    <message>
        <source>Overwrite it</source>
        <translation>Überschreiben</translation>
    </message>
    <message>
        <source>Cannot save the cluster file</source>
        <translation>Die Clusterdatei lässt sich nicht speichern</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Parts of the cluster file</source>
        <translation>Teile der Clusterdatei</translation>
    </message>
    <message>
        <source>Add &amp;Node</source>
        <translation>&amp;Knoten hinzufügen</translation>
    </message>
    <message>
        <source>Add &amp;Probe</source>
        <translation>&amp;Prüfung hinzufügen</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>&amp;Test Connection</source>
        <translation>Verbindung &amp;testen</translation>
    </message>
    <message>
        <source>No problems found</source>
        <translation>Keine Probleme gefunden</translation>
    </message>
    <message>
        <source>Fill in “%1” under %2</source>
        <translation>Füllen Sie „%1“ unter %2 aus</translation>
    </message>
    <message>
        <source>Correct “%1” under %2</source>
        <translation>Korrigieren Sie „%1“ unter %2</translation>
    </message>
    <message>
        <source>Discard changes</source>
        <translation>Änderungen verwerfen</translation>
    </message>
    <message>
        <source>Your changes to the cluster file have not been saved.</source>
        <translation>Ihre Änderungen an der Clusterdatei sind nicht gespeichert.</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Keep Editing</source>
        <translation>Weiter bearbeiten</translation>
    </message>
    <message>
        <source>The name is saved in the file, so do not paste the secret here.</source>
        <translation>Der Name wird in der Datei gespeichert; fügen Sie hier nicht das Secret ein.</translation>
    </message>
    <message>
        <source>Required</source>
        <translation>Erforderlich</translation>
    </message>
    <message>
        <source>Add &amp;Database…</source>
        <translation>&amp;Datenbank hinzufügen…</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterEditorRow</name>
    <message>
        <source>Its name, not the secret</source>
        <translation>Der Name, nicht das Secret</translation>
    </message>
    <message>
        <source>Enter…</source>
        <translation>Eingeben…</translation>
    </message>
    <message>
        <source>Default (%1)</source>
        <translation>Standard (%1)</translation>
    </message>
    <message>
        <source>On</source>
        <translation>Ein</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>Aus</translation>
    </message>
    <message>
        <source>%1: where it is kept</source>
        <translation>%1: Speicherort</translation>
    </message>
    <message>
        <source>Keychain entry</source>
        <translation>Eintrag im Schlüsselbund</translation>
    </message>
    <message>
        <source>Environment variable</source>
        <translation>Umgebungsvariable</translation>
    </message>
    <message>
        <source>File (mode 0600)</source>
        <translation>Datei (Modus 0600)</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterSecrets</name>
    <message>
        <source>the cluster file has changed; close it and open it again</source>
        <translation>die Clusterdatei wurde geändert; schließen Sie sie und öffnen Sie sie erneut</translation>
    </message>
    <message>
        <source>another secret is already named %1</source>
        <translation>ein anderes Secret heißt bereits %1</translation>
    </message>
</context>
<context>
    <name>rollcall::CodeBlock</name>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
</context>
<context>
    <name>rollcall::CommandBox</name>
    <message>
        <source>On this computer:</source>
        <translation>Auf diesem Rechner:</translation>
    </message>
    <message>
        <source>On %1:</source>
        <translation>Auf %1:</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
</context>
<context>
    <name>rollcall::CommandPalette</name>
    <message>
        <source>Find</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Found</source>
        <translation>Treffer</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>node of %1, %2</source>
        <translation>Knoten von %1, %2</translation>
    </message>
    <message>
        <source>open %1</source>
        <translation>%1 öffnen</translation>
    </message>
    <message>
        <source>Find a page, node, cluster, action or setting</source>
        <translation>Seite, Knoten, Cluster, Aktion oder Einstellung suchen</translation>
    </message>
    <message>
        <source>Nothing matches “%1”. Try fewer words, or the name of a node.</source>
        <translation>Nichts passt zu „%1“. Versuchen Sie weniger Wörter oder den Namen eines Knotens.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1, on</source>
        <translation>%1, aktiv</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>group of clusters</source>
        <translation>Gruppe von Clustern</translation>
    </message>
    <message>
        <source>part of %1, %2</source>
        <translation>Teil von %1, %2</translation>
    </message>
</context>
<context>
    <name>rollcall::CommandTestLabel</name>
    <message>
        <source>Your command succeeded.</source>
        <translation>Ihr Befehl war erfolgreich.</translation>
    </message>
    <message>
        <source>Your command failed: %1</source>
        <translation>Ihr Befehl ist fehlgeschlagen: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::CompareCards</name>
    <message>
        <source>Comparison</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>Expected to differ</source>
        <translation>Erwartete Unterschiede</translation>
    </message>
    <message>
        <source>Software</source>
        <translation>Software</translation>
    </message>
    <message>
        <source>Not compared</source>
        <translation>Nicht verglichen</translation>
    </message>
    <message numerus="yes">
        <source>%n setting(s) differ as expected: each node&apos;s own address or name</source>
        <translation>
            <numerusform>%n erwarteter Unterschied: Adresse oder Name des Knotens</numerusform>
            <numerusform>%n erwartete Unterschiede: Adresse oder Name des Knotens</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::ComparePage</name>
    <message>
        <source>Open…</source>
        <translation>Öffnen…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>What to compare</source>
        <translation>Art des Vergleichs</translation>
    </message>
    <message>
        <source>Between nodes</source>
        <translation>Zwischen Knoten</translation>
    </message>
    <message>
        <source>Over time</source>
        <translation>Im Verlauf</translation>
    </message>
    <message>
        <source>Two bundles</source>
        <translation>Zwei Bundles</translation>
    </message>
    <message>
        <source>Rows to show</source>
        <translation>Angezeigte Zeilen</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>Unterschiede</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produkt</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Save the rows that are shown as CSV or Markdown</source>
        <translation>Die angezeigten Zeilen als CSV oder Markdown speichern</translation>
    </message>
    <message>
        <source>Fix with the Guide…</source>
        <translation>Mit Anleitung beheben…</translation>
    </message>
    <message>
        <source>No file chosen</source>
        <translation>Keine Datei ausgewählt</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>Auswählen…</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Vorher</translation>
    </message>
    <message>
        <source>Choose the earlier bundle</source>
        <translation>Das ältere Bundle auswählen</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Nachher</translation>
    </message>
    <message>
        <source>Choose the later bundle</source>
        <translation>Das neuere Bundle auswählen</translation>
    </message>
    <message>
        <source>No rows here match the filter.</source>
        <translation>Hier passt keine Zeile zum Filter.</translation>
    </message>
    <message>
        <source>No difference matches the filter, but there are matches under All.</source>
        <translation>Kein Unterschied passt zum Filter, aber unter „Alle“ gibt es Treffer.</translation>
    </message>
    <message>
        <source>Whole configurations are never recorded, so the past has only a few settings.</source>
        <translation>Die vollständige Konfiguration wird nie aufgezeichnet, daher sind rückblickend nur wenige Einstellungen bekannt.</translation>
    </message>
    <message>
        <source>Differences %1</source>
        <translation>Unterschiede %1</translation>
    </message>
    <message>
        <source>All %1</source>
        <translation>Alle %1</translation>
    </message>
    <message>
        <source>Exported to %1.</source>
        <translation>Exportiert nach %1.</translation>
    </message>
    <message>
        <source>Cannot export the comparison</source>
        <translation>Der Vergleich lässt sich nicht exportieren</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Export the comparison</source>
        <translation>Vergleich exportieren</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>differences, configuration, versions, plugins, what changed</source>
        <translation>Unterschiede, Konfiguration, Versionen, Plugins, Änderungen</translation>
    </message>
</context>
<context>
    <name>rollcall::CompareReader</name>
    <message>
        <source>Comparing…</source>
        <translation>Vergleich läuft…</translation>
    </message>
    <message>
        <source>Choose two bundles</source>
        <translation>Zwei Bundles auswählen</translation>
    </message>
    <message>
        <source>See which settings, versions and plugins changed between them. Support packets work too.</source>
        <translation>Der Vergleich zeigt, welche Einstellungen, Versionen und Plugins sich geändert haben. Das geht auch mit Support-Paketen.</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>Kein Cluster ist geöffnet</translation>
    </message>
    <message>
        <source>The settings and software of its nodes appear here, differences first.</source>
        <translation>Hier erscheinen Einstellungen und Software der Knoten, Unterschiede zuerst.</translation>
    </message>
    <message>
        <source>No history is kept</source>
        <translation>Es wird kein Verlauf gespeichert</translation>
    </message>
</context>
<context>
    <name>rollcall::ConnectionReportView</name>
    <message>
        <source>a node</source>
        <translation>einem Knoten</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Pinned key:
%1</source>
        <translation>Gepinnter Schlüssel:
%1</translation>
    </message>
    <message>
        <source>New key:
%1</source>
        <translation>Neuer Schlüssel:
%1</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Nächster Schritt</translation>
    </message>
    <message>
        <source>Pin This &amp;Key</source>
        <translation>Diesen Schlüssel pi&amp;nnen</translation>
    </message>
    <message>
        <source>&amp;Verify as %1</source>
        <translation>Als %1 p&amp;rüfen</translation>
    </message>
    <message>
        <source>Accept Host &amp;Key</source>
        <translation>Host-Schlüssel a&amp;nnehmen</translation>
    </message>
    <message>
        <source>&amp;Send and Test</source>
        <translation>&amp;Senden und testen</translation>
    </message>
    <message>
        <source>Choose &amp;CA File…</source>
        <translation>&amp;CA-Datei wählen…</translation>
    </message>
    <message>
        <source>Add &amp;Servers…</source>
        <translation>Server &amp;hinzufügen…</translation>
    </message>
</context>
<context>
    <name>rollcall::ConnectionTest</name>
    <message>
        <source>None was tested</source>
        <translation>Nicht getestet</translation>
    </message>
    <message>
        <source>Not sent yet</source>
        <translation>Noch nicht gesendet</translation>
    </message>
    <message>
        <source>A secret is only sent to an address that you have agreed to.</source>
        <translation>Ein Secret geht nur an eine Adresse, der Sie zugestimmt haben.</translation>
    </message>
    <message>
        <source>Secret</source>
        <translation>Secret</translation>
    </message>
    <message>
        <source>Goes to</source>
        <translation>Geht an</translation>
    </message>
    <message>
        <source>The secret cannot be read</source>
        <translation>Das Secret lässt sich nicht lesen</translation>
    </message>
    <message>
        <source>The node rejects the credentials</source>
        <translation>Der Knoten lehnt die Zugangsdaten ab</translation>
    </message>
    <message>
        <source>They may be mistyped, expired or revoked. Use the token itself, not its ID.</source>
        <translation>Sie sind vielleicht vertippt, abgelaufen oder widerrufen. Verwenden Sie das Token selbst, nicht seine ID.</translation>
    </message>
    <message>
        <source>Neither accepted nor rejected</source>
        <translation>Weder angenommen noch abgelehnt</translation>
    </message>
    <message>
        <source>Accepted</source>
        <translation>Angenommen</translation>
    </message>
    <message>
        <source>May read: %1</source>
        <translation>Darf lesen: %1</translation>
    </message>
    <message>
        <source>No usable answer for: %1</source>
        <translation>Keine brauchbare Antwort für: %1</translation>
    </message>
    <message>
        <source>Not allowed, and will stay unknown: %1</source>
        <translation>Nicht erlaubt und daher unbekannt: %1</translation>
    </message>
    <message>
        <source>Rollcall needs a role like this one. Create it on the primary, in the database %1.</source>
        <translation>Rollcall braucht eine Rolle wie diese. Legen Sie sie auf dem Primärserver in der Datenbank %1 an.</translation>
    </message>
    <message>
        <source>Without a login, only reachability is checked</source>
        <translation>Ohne Anmeldung wird nur die Erreichbarkeit geprüft</translation>
    </message>
    <message>
        <source>Check the user and the password, and that the account is not locked.</source>
        <translation>Prüfen Sie Benutzer und Passwort und ob das Konto gesperrt ist.</translation>
    </message>
    <message>
        <source>Replicates with</source>
        <translation>Repliziert mit</translation>
    </message>
    <message>
        <source>Add these servers, unless you list them under other names. Check their ports.</source>
        <translation>Fügen Sie diese Server hinzu, sofern sie nicht unter anderen Namen eingetragen sind. Prüfen Sie ihre Ports.</translation>
    </message>
</context>
<context>
    <name>rollcall::ConnectionTestDialog</name>
    <message>
        <source>Connection test</source>
        <translation>Verbindungstest</translation>
    </message>
    <message>
        <source>Try &amp;Again</source>
        <translation>Erneut &amp;versuchen</translation>
    </message>
    <message>
        <source>Testing %1…</source>
        <translation>%1 wird getestet…</translation>
    </message>
    <message>
        <source>If that name is yours, put it in the node&apos;s URL and this address in connectTo.</source>
        <translation>Wenn das Ihr Name ist, tragen Sie ihn in die URL des Knotens ein und diese Adresse in connectTo.</translation>
    </message>
    <message>
        <source>The test of %1 stopped</source>
        <translation>Der Test von %1 wurde nicht abgeschlossen</translation>
    </message>
    <message>
        <source>%1 is reachable</source>
        <translation>%1 ist erreichbar</translation>
    </message>
</context>
<context>
    <name>rollcall::CredentialForm</name>
    <message>
        <source>Log &amp;in instead, only to find the nodes</source>
        <translation>Nur zur Knotensuche &amp;anmelden</translation>
    </message>
    <message>
        <source>&amp;Send and Test</source>
        <translation>&amp;Senden und testen</translation>
    </message>
    <message>
        <source>&amp;Token</source>
        <translation>&amp;Token</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Benutzer</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>&amp;Passwort</translation>
    </message>
    <message>
        <source>Co&amp;de</source>
        <translation>Co&amp;de</translation>
    </message>
    <message>
        <source>&amp;How Do I Get One?</source>
        <translation>Wo&amp;her bekomme ich das?</translation>
    </message>
    <message>
        <source>The secret goes only to the addresses ticked below; to those with http:// it goes unencrypted.</source>
        <translation>Das Secret geht nur an die unten angehakten Adressen, an solche mit http:// unverschlüsselt.</translation>
    </message>
    <message>
        <source>The secret goes only to the addresses ticked below.</source>
        <translation>Das Secret geht nur an die unten angehakten Adressen.</translation>
    </message>
</context>
<context>
    <name>rollcall::DatabaseDialog</name>
    <message>
        <source>Add a database</source>
        <translation>Datenbank hinzufügen</translation>
    </message>
    <message>
        <source>Enter the PostgreSQL servers, or paste a connection string.</source>
        <translation>Geben Sie die PostgreSQL-Server an oder fügen Sie einen Connection-String ein.</translation>
    </message>
    <message>
        <source>&amp;Servers</source>
        <translation>Se&amp;rver</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Benutzer</translation>
    </message>
    <message>
        <source>A role in pg_monitor</source>
        <translation>Eine Rolle in pg_monitor</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>&amp;Passwort</translation>
    </message>
    <message>
        <source>&amp;Database</source>
        <translation>&amp;Datenbank</translation>
    </message>
    <message>
        <source>Product default</source>
        <translation>Standard des Produkts</translation>
    </message>
    <message>
        <source>Require TLS and &amp;verify the certificate</source>
        <translation>&amp;TLS erzwingen und Zertifikat prüfen</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>&amp;Hinzufügen</translation>
    </message>
    <message>
        <source>Keep in &amp;Memory</source>
        <translation>Im Arbeits&amp;speicher halten</translation>
    </message>
    <message>
        <source>The password goes into the keychain, never into the file. Without a login, only reachability is checked.</source>
        <translation>Das Passwort wird im Schlüsselbund gespeichert, nie in der Datei. Ohne Anmeldung wird nur die Erreichbarkeit geprüft.</translation>
    </message>
    <message>
        <source>All servers use the login in the Database form.</source>
        <translation>Alle Server verwenden die Anmeldung aus dem Formular „Datenbank“.</translation>
    </message>
    <message>
        <source>The login and these settings also apply to %1.</source>
        <translation>Die Anmeldung und diese Einstellungen gelten auch für %1.</translation>
    </message>
    <message>
        <source>Use host:port or postgres://user:password@host/database. If the password has special characters, enter it separately.</source>
        <translation>Verwenden Sie host:port oder postgres://benutzer:passwort@host/datenbank. Ein Passwort mit Sonderzeichen geben Sie separat ein.</translation>
    </message>
    <message>
        <source>Enter both user and password, or neither.</source>
        <translation>Geben Sie Benutzer und Passwort ein oder lassen Sie beides leer.</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>Warten auf den Schlüsselbund…</translation>
    </message>
    <message>
        <source>Not stored: %1</source>
        <translation>Nicht gespeichert: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::DesktopNotices</name>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <translation>Bestätigen</translation>
    </message>
</context>
<context>
    <name>rollcall::DesktopSession</name>
    <message>
        <source>Crash report</source>
        <translation>Absturzbericht</translation>
    </message>
    <message>
        <source>Rollcall crashed. The report below contains no secrets and nothing about your clusters, and it was not sent anywhere. It is saved in %1.</source>
        <translation>Rollcall ist abgestürzt. Der Bericht unten enthält keine Secrets und nichts über Ihre Cluster, und er wurde nirgendwohin gesendet. Er liegt in %1.</translation>
    </message>
</context>
<context>
    <name>rollcall::EmptyBoard</name>
    <message>
        <source>No cluster is open</source>
        <translation>Kein Cluster ist geöffnet</translation>
    </message>
    <message>
        <source>Try the &amp;built-in cluster</source>
        <translation>&amp;Eingebauten Cluster ausprobieren</translation>
    </message>
    <message>
        <source>&amp;Open a cluster file…</source>
        <translation>Clusterdatei ö&amp;ffnen…</translation>
    </message>
    <message>
        <source>A JSON file that describes a cluster</source>
        <translation>Eine JSON-Datei, die einen Cluster beschreibt</translation>
    </message>
    <message>
        <source>A cluster inside Rollcall, with faults to try out</source>
        <translation>Ein Cluster, der in diesem Programm läuft, mit Störungen zum Ausprobieren</translation>
    </message>
    <message>
        <source>Paste the address of any node or of the site. Rollcall recognises the product and looks for the other nodes.</source>
        <translation>Fügen Sie die Adresse eines Knotens oder der Website ein. Rollcall erkennt das Produkt und sucht die übrigen Knoten.</translation>
    </message>
    <message>
        <source>Find &amp;nodes</source>
        <translation>K&amp;noten suchen</translation>
    </message>
    <message>
        <source>Shows what it finds before anything is saved</source>
        <translation>Zeigt das Ergebnis, bevor etwas gespeichert wird</translation>
    </message>
</context>
<context>
    <name>rollcall::EmptyGossip</name>
    <message>
        <source>&amp;Open a cluster file…</source>
        <translation>Clusterdatei ö&amp;ffnen…</translation>
    </message>
    <message>
        <source>&amp;Edit the cluster…</source>
        <translation>Cluster &amp;bearbeiten…</translation>
    </message>
    <message>
        <source>&amp;Probe now</source>
        <translation>Jetzt ab&amp;fragen</translation>
    </message>
    <message>
        <source>&amp;Back to the board</source>
        <translation>&amp;Zurück zur Übersicht</translation>
    </message>
</context>
<context>
    <name>rollcall::FactsModel</name>
    <message>
        <source>Fact</source>
        <translation>Eigenschaft</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Told by</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Alter</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>Erreicht</translation>
    </message>
    <message>
        <source>Connected to</source>
        <translation>Verbunden mit</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Build</source>
        <translation>Build</translation>
    </message>
    <message>
        <source>Current version</source>
        <translation>Aktuelle Version</translation>
    </message>
    <message>
        <source>Client configuration hash</source>
        <translation>Hash der Client-Konfiguration</translation>
    </message>
    <message>
        <source>Licensed</source>
        <translation>Lizenziert</translation>
    </message>
    <message>
        <source>Reports itself healthy</source>
        <translation>Meldet sich als fehlerfrei</translation>
    </message>
    <message>
        <source>Component %1</source>
        <translation>Komponente %1</translation>
    </message>
    <message>
        <source>ok</source>
        <translation>ok</translation>
    </message>
    <message>
        <source>down</source>
        <translation>ausgefallen</translation>
    </message>
    <message>
        <source>Search backend</source>
        <translation>Such-Backend</translation>
    </message>
    <message>
        <source>Lists</source>
        <translation>Mitgliederliste</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>Sees</source>
        <translation>Sieht</translation>
    </message>
    <message>
        <source>Reaches</source>
        <translation>Erreicht</translation>
    </message>
    <message>
        <source>Cluster id</source>
        <translation>Cluster-ID</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>Hostname</translation>
    </message>
    <message>
        <source>Gossip address</source>
        <translation>Gossip-Adresse</translation>
    </message>
    <message>
        <source>Configuration hash</source>
        <translation>Hash der Konfiguration</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>presumed: it has the lowest id of the cluster</source>
        <translation>vermutlich, da kleinste ID im Cluster</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutinen</translation>
    </message>
    <message>
        <source>API requests since start</source>
        <translation>API-Anfragen seit dem Start</translation>
    </message>
    <message>
        <source>API errors since start</source>
        <translation>API-Fehler seit dem Start</translation>
    </message>
    <message>
        <source>WebSocket connections</source>
        <translation>WebSocket-Verbindungen</translation>
    </message>
    <message>
        <source>Cluster health score</source>
        <translation>Health-Score des Clusters</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Gestartet</translation>
    </message>
    <message>
        <source>Goroutine threshold</source>
        <translation>Goroutinen-Schwellenwert</translation>
    </message>
    <message>
        <source>off</source>
        <translation>aus</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message numerus="yes">
        <source>%n key(s) compared</source>
        <translation>
            <numerusform>%n Schlüssel verglichen</numerusform>
            <numerusform>%n Schlüssel verglichen</numerusform>
        </translation>
    </message>
    <message>
        <source>License</source>
        <translation>Lizenz</translation>
    </message>
    <message>
        <source>present</source>
        <translation>vorhanden</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>License allows a cluster</source>
        <translation>Lizenz erlaubt einen Cluster</translation>
    </message>
    <message>
        <source>Schema version</source>
        <translation>Schema-Version</translation>
    </message>
    <message>
        <source>Plugins</source>
        <translation>Plugins</translation>
    </message>
    <message numerus="yes">
        <source>%n row(s)</source>
        <translation>
            <numerusform>%n Zeile</numerusform>
            <numerusform>%n Zeilen</numerusform>
        </translation>
    </message>
    <message>
        <source>Clock against this computer</source>
        <translation>Zeitabweichung zu diesem Rechner</translation>
    </message>
    <message>
        <source>%1 (exact to half a second)</source>
        <translation>%1 (auf eine halbe Sekunde genau)</translation>
    </message>
    <message>
        <source>Certificate of</source>
        <translation>Zertifikat für</translation>
    </message>
    <message>
        <source>Certificate names</source>
        <translation>Namen im Zertifikat</translation>
    </message>
    <message>
        <source>Certificate issued by</source>
        <translation>Zertifikat ausgestellt von</translation>
    </message>
    <message>
        <source>Certificate valid from</source>
        <translation>Zertifikat gültig ab</translation>
    </message>
    <message>
        <source>Certificate valid until</source>
        <translation>Zertifikat gültig bis</translation>
    </message>
    <message>
        <source>Certificate chain</source>
        <translation>Zertifikatskette</translation>
    </message>
    <message>
        <source>Certificate fingerprint</source>
        <translation>Fingerabdruck des Zertifikats</translation>
    </message>
    <message>
        <source>Public key pin</source>
        <translation>Public-Key-Pin</translation>
    </message>
    <message>
        <source>%1 of %2 lost</source>
        <translation>%1 von %2 verloren</translation>
    </message>
    <message>
        <source>%1 ms, %2</source>
        <translation>%1 ms, %2</translation>
    </message>
    <message>
        <source>Messages from %1</source>
        <translation>Nachrichten von %1</translation>
    </message>
    <message>
        <source>Messages to %1</source>
        <translation>Nachrichten an %1</translation>
    </message>
    <message>
        <source>WebSocket</source>
        <translation>WebSocket</translation>
    </message>
    <message>
        <source>refused: %1</source>
        <translation>abgelehnt: %1</translation>
    </message>
    <message>
        <source>opens</source>
        <translation>Verbindung möglich</translation>
    </message>
    <message>
        <source>Says of itself</source>
        <translation>Eigene Statusmeldung</translation>
    </message>
    <message>
        <source>Probe %1</source>
        <translation>Prüfung %1</translation>
    </message>
    <message>
        <source>as expected</source>
        <translation>wie erwartet</translation>
    </message>
    <message>
        <source>%1; expected: %2</source>
        <translation>%1; erwartet: %2</translation>
    </message>
    <message>
        <source>Threads</source>
        <translation>Threads</translation>
    </message>
    <message>
        <source>cannot be told: %1</source>
        <translation>nicht feststellbar: %1</translation>
    </message>
    <message>
        <source>%1 (of %2)</source>
        <translation>%1 (von %2)</translation>
    </message>
    <message>
        <source>HTTP connections</source>
        <translation>HTTP-Verbindungen</translation>
    </message>
    <message>
        <source>WebSockets</source>
        <translation>WebSockets</translation>
    </message>
    <message>
        <source>Gossip holds</source>
        <translation>Gossip-Mitglieder</translation>
    </message>
    <message>
        <source>Gossip is</source>
        <translation>Gossip-Übertragung</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>verschlüsselt</translation>
    </message>
    <message>
        <source>not encrypted</source>
        <translation>nicht verschlüsselt</translation>
    </message>
    <message>
        <source>compressed</source>
        <translation>komprimiert</translation>
    </message>
    <message>
        <source>not compressed</source>
        <translation>nicht komprimiert</translation>
    </message>
    <message>
        <source>refused for the origin %1</source>
        <translation>für den Origin %1 abgelehnt</translation>
    </message>
    <message>
        <source>%1 (not connected)</source>
        <translation>%1 (nicht verbunden)</translation>
    </message>
    <message>
        <source>%1 in HAProxy</source>
        <translation>%1 in HAProxy</translation>
    </message>
    <message>
        <source>not listed</source>
        <translation>nicht aufgeführt</translation>
    </message>
    <message>
        <source>Primary</source>
        <translation>Primärserver</translation>
    </message>
    <message>
        <source>Replica lag</source>
        <translation>Rückstand des Replikats</translation>
    </message>
    <message>
        <source>Last migration</source>
        <translation>Letzte Migration</translation>
    </message>
</context>
<context>
    <name>rollcall::FileOpener</name>
    <message>
        <source>Cannot open the cluster file</source>
        <translation>Die Clusterdatei lässt sich nicht öffnen</translation>
    </message>
    <message>
        <source>%1 was rejected. None of its nodes is watched.</source>
        <translation>%1 wurde abgelehnt. Keiner der Knoten wird überwacht.</translation>
    </message>
    <message>
        <source>Cannot read the cluster file</source>
        <translation>Die Clusterdatei lässt sich nicht lesen</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Cannot apply the cluster file</source>
        <translation>Die Clusterdatei lässt sich nicht übernehmen</translation>
    </message>
    <message>
        <source>Reading the recording %1…</source>
        <translation>Die Aufzeichnung %1 wird gelesen…</translation>
    </message>
    <message>
        <source>Open a recording</source>
        <translation>Eine Aufzeichnung öffnen</translation>
    </message>
    <message>
        <source>Waiting for %1…</source>
        <translation>Warten auf %1 …</translation>
    </message>
    <message>
        <source>Open a cluster file, recording, bundle or log</source>
        <translation>Clusterdatei, Aufzeichnung, Bundle oder Log öffnen</translation>
    </message>
</context>
<context>
    <name>rollcall::FileViewer</name>
    <message>
        <source>This is not a text file.</source>
        <translation>Dies ist keine Textdatei.</translation>
    </message>
    <message>
        <source>Only the first 16 MB are shown. The Logs page has all of a log.</source>
        <translation>Nur die ersten 16 MB werden angezeigt. Das vollständige Log finden Sie auf der Seite „Logs“.</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Search; Enter finds the next</source>
        <translation>Suchen; Eingabetaste springt zum nächsten Treffer</translation>
    </message>
    <message>
        <source>Not found.</source>
        <translation>Nicht gefunden.</translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>Alles zeigen</translation>
    </message>
    <message>
        <source>The selected file</source>
        <translation>Die ausgewählte Datei</translation>
    </message>
    <message>
        <source>This is the start of the file.</source>
        <translation>Dies ist der Anfang der Datei.</translation>
    </message>
</context>
<context>
    <name>rollcall::FindingViewer</name>
    <message>
        <source>Show in the Log</source>
        <translation>Im Log anzeigen</translation>
    </message>
    <message>
        <source>The selected finding</source>
        <translation>Der gewählte Befund</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>Beleg</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>Was zu tun ist</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>Copy the command of step %1</source>
        <translation>Befehl von Schritt %1 kopieren</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Der Befehl ist kopiert.</translation>
    </message>
</context>
<context>
    <name>rollcall::FindingsModel</name>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>Code</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Seit</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>Beleg</translation>
    </message>
</context>
<context>
    <name>rollcall::FoundServersView</name>
    <message>
        <source>This is the &amp;proxy</source>
        <translation>Dies ist der &amp;Proxy</translation>
    </message>
    <message>
        <source>Servers found</source>
        <translation>Gefundene Server</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Try &amp;Again</source>
        <translation>Erneut &amp;versuchen</translation>
    </message>
    <message>
        <source>&amp;Jump host or proxy</source>
        <translation>&amp;Jump-Host oder Proxy</translation>
    </message>
    <message>
        <source>C&amp;onnect Through It</source>
        <translation>Darüber verb&amp;inden</translation>
    </message>
    <message>
        <source>Use one of these forms: %1</source>
        <translation>Verwenden Sie eine dieser Formen: %1</translation>
    </message>
    <message>
        <source>Choose your CA&apos;s certificate</source>
        <translation>Zertifikat Ihrer CA wählen</translation>
    </message>
    <message>
        <source>Pasted</source>
        <translation>Eingefügt</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>Member list</source>
        <translation>Mitgliederliste</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>Verbindung wird aufgebaut…</translation>
    </message>
    <message>
        <source>Also listed under its own address</source>
        <translation>Auch unter seiner eigenen Adresse aufgeführt</translation>
    </message>
    <message>
        <source>Answers, but no product was recognised</source>
        <translation>Antwortet, aber kein Produkt erkannt</translation>
    </message>
    <message>
        <source>Another product: %1</source>
        <translation>Anderes Produkt: %1</translation>
    </message>
    <message>
        <source>Belongs to another cluster</source>
        <translation>Gehört zu einem anderen Cluster</translation>
    </message>
    <message>
        <source>May belong to another cluster</source>
        <translation>Gehört vielleicht zu einem anderen Cluster</translation>
    </message>
</context>
<context>
    <name>rollcall::GossipPage</name>
    <message>
        <source>&amp;Probe now</source>
        <translation>Jetzt ab&amp;fragen</translation>
    </message>
    <message>
        <source>Read every node&apos;s lists now (F5)</source>
        <translation>Mitgliederlisten aller Knoten jetzt abfragen (F5)</translation>
    </message>
    <message>
        <source>Both</source>
        <translation>Beide</translation>
    </message>
    <message>
        <source>Show both the API&apos;s and the gossip layer&apos;s lists</source>
        <translation>Listen aus API und Gossip anzeigen</translation>
    </message>
    <message>
        <source>API</source>
        <translation>API</translation>
    </message>
    <message>
        <source>Show the nodes listed by each node&apos;s API</source>
        <translation>Mitglieder laut API jedes Knotens anzeigen</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>Show the members known to each node&apos;s gossip layer, with their state</source>
        <translation>Mitglieder und ihren Zustand laut Gossip jedes Knotens anzeigen</translation>
    </message>
    <message>
        <source>&amp;Copy as text</source>
        <translation>Als Te&amp;xt kopieren</translation>
    </message>
    <message>
        <source>Copy sentences and matrices (Ctrl+C)</source>
        <translation>Befunde und Matrizen kopieren (Strg+C)</translation>
    </message>
    <message>
        <source>Copy as &amp;Markdown</source>
        <translation>Als &amp;Markdown kopieren</translation>
    </message>
    <message>
        <source>Copy sentences and matrices for a ticket</source>
        <translation>Befunde und Matrizen für ein Ticket kopieren</translation>
    </message>
    <message>
        <source>Copied the matrix as text.</source>
        <translation>Matrix als Text kopiert.</translation>
    </message>
    <message>
        <source>Copied the matrix as Markdown.</source>
        <translation>Matrix als Markdown kopiert.</translation>
    </message>
    <message>
        <source>Who sees whom</source>
        <translation>Wer sieht wen</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>Kein Cluster ist geöffnet</translation>
    </message>
    <message>
        <source>This page shows which nodes of a cluster see each other, and names those that are cut off.</source>
        <translation>Diese Seite zeigt, welche Knoten eines Clusters einander sehen und welche isoliert sind.</translation>
    </message>
    <message>
        <source>Who sees whom – %1</source>
        <translation>Wer sieht wen – %1</translation>
    </message>
    <message>
        <source>This page shows which nodes see each other, and names those that are cut off.</source>
        <translation>Diese Seite zeigt, welche Knoten einander sehen und welche isoliert sind.</translation>
    </message>
    <message>
        <source>These nodes keep no member list</source>
        <translation>Diese Knoten führen keine Mitgliederliste</translation>
    </message>
    <message>
        <source>These products do not report which node sees which. If a product uses memberlist, give its nodes a gossip port in the cluster file, and Rollcall asks there.</source>
        <translation>Diese Produkte melden nicht, welche Knoten einander sehen. Nutzt ein Produkt memberlist, tragen Sie den Gossip-Port seiner Knoten in die Clusterdatei ein; Rollcall fragt ihn dann ab.</translation>
    </message>
    <message>
        <source>No list is known</source>
        <translation>Keine Mitgliederliste bekannt</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n Knoten</numerusform>
            <numerusform>%n Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>lists known: %1 by API, %2 by gossip</source>
        <translation>bekannte Listen: %1 laut API, %2 laut Gossip</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s) of products without lists</source>
        <translation>
            <numerusform>%n Knoten eines Produkts ohne Listen</numerusform>
            <numerusform>%n Knoten von Produkten ohne Listen</numerusform>
        </translation>
    </message>
    <message>
        <source>paused</source>
        <translation>pausiert</translation>
    </message>
    <message>
        <source>Reading this moment…</source>
        <translation>Dieser Zeitpunkt wird gelesen…</translation>
    </message>
    <message>
        <source>who sees whom, members, matrix, split brain, partition</source>
        <translation>wer sieht wen, Mitglieder, Matrix, Split Brain, Partition</translation>
    </message>
    <message>
        <source>Lists to show</source>
        <translation>Angezeigte Listen</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideActionButton</name>
    <message>
        <source>More actions</source>
        <translation>Weitere Aktionen</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Mehr</translation>
    </message>
    <message>
        <source>Check Now</source>
        <translation>Jetzt prüfen</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideBand</name>
    <message>
        <source>Procedures in progress</source>
        <translation>Laufende Verfahren</translation>
    </message>
    <message>
        <source>%1, %2: %3</source>
        <translation>%1, %2: %3</translation>
    </message>
    <message>
        <source>Open the Guide</source>
        <translation>Zur Anleitung</translation>
    </message>
    <message>
        <source>%1: “%2” was interrupted at step %3 of %4.</source>
        <translation>%1: „%2“ wurde bei Schritt %3 von %4 unterbrochen.</translation>
    </message>
    <message>
        <source>Continue…</source>
        <translation>Fortsetzen…</translation>
    </message>
    <message>
        <source>%1 (paused)</source>
        <translation>%1 (pausiert)</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideDraft</name>
    <message>
        <source>There are no steps for %1 yet; the plan is for doing it by hand.</source>
        <translation>Für %1 gibt es noch keine Schritte; mit dem Plan gehen Sie von Hand vor.</translation>
    </message>
    <message>
        <source>Enter the settings that are to be changed.</source>
        <translation>Geben Sie die Einstellungen ein, die geändert werden sollen.</translation>
    </message>
    <message>
        <source>Choose the node.</source>
        <translation>Wählen Sie den Knoten.</translation>
    </message>
    <message>
        <source>No node says which version it runs.</source>
        <translation>Kein Knoten nennt die Version, mit der er läuft.</translation>
    </message>
    <message>
        <source>The first check of this cluster has not finished yet.</source>
        <translation>Der Cluster wird gerade zum ersten Mal abgefragt.</translation>
    </message>
    <message>
        <source>Enter the wanted version, such as 10.12.0.</source>
        <translation>Geben Sie die Zielversion ein, etwa 10.12.0.</translation>
    </message>
    <message>
        <source>The plan is refused for the reasons below.</source>
        <translation>Der Plan ist abgelehnt; die Gründe stehen unten.</translation>
    </message>
    <message>
        <source>The configuration of nginx cannot be read: %1</source>
        <translation>Die Konfiguration von nginx ist nicht lesbar: %1</translation>
    </message>
    <message>
        <source>This is not the output of the command.</source>
        <translation>Das ist nicht die Ausgabe des Befehls.</translation>
    </message>
    <message>
        <source>The checks now use this output.</source>
        <translation>In die Prüfungen übernommen.</translation>
    </message>
    <message>
        <source>Preparing the steps…</source>
        <translation>Die Schritte werden vorbereitet…</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideForm</name>
    <message>
        <source>&amp;Procedure:</source>
        <translation>&amp;Verfahren:</translation>
    </message>
    <message>
        <source>To ve&amp;rsion:</source>
        <translation>Zielve&amp;rsion:</translation>
    </message>
    <message>
        <source>H&amp;ow:</source>
        <translation>Ab&amp;lauf:</translation>
    </message>
    <message>
        <source>&amp;Node:</source>
        <translation>&amp;Knoten:</translation>
    </message>
    <message>
        <source>ServiceSettings.SiteURL, …</source>
        <translation>ServiceSettings.SiteURL, …</translation>
    </message>
    <message>
        <source>&amp;Settings:</source>
        <translation>&amp;Einstellungen:</translation>
    </message>
    <message>
        <source>Configuration in the &amp;database</source>
        <translation>Kon&amp;figuration in der Datenbank</translation>
    </message>
    <message>
        <source>&amp;Installed from:</source>
        <translation>&amp;Installiert aus:</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>Auswählen…</translation>
    </message>
    <message>
        <source>Tarball</source>
        <translation>Tar-Archiv</translation>
    </message>
    <message>
        <source>Debian package</source>
        <translation>Debian-Paket</translation>
    </message>
    <message>
        <source>Decides the commands. Kept in the cluster file.</source>
        <translation>Bestimmt die Befehle. Wird in der Clusterdatei gespeichert.</translation>
    </message>
    <message>
        <source>Soa&amp;k time:</source>
        <translation>&amp;Wartezeit:</translation>
    </message>
    <message>
        <source>How long each node is watched before the next one</source>
        <translation>Wie lange jeder Knoten beobachtet wird, bevor der nächste an der Reihe ist</translation>
    </message>
    <message numerus="yes">
        <source>%n minute(s)</source>
        <translation>
            <numerusform>%n Minute</numerusform>
            <numerusform>%n Minuten</numerusform>
        </translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Optionen</translation>
    </message>
    <message>
        <source>from %1 to</source>
        <translation>von %1 auf</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideMarkView</name>
    <message>
        <source>Waiting</source>
        <translation>Wartet</translation>
    </message>
</context>
<context>
    <name>rollcall::GuidePage</name>
    <message>
        <source>This did not work</source>
        <translation>Das hat nicht funktioniert</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Der Befehl ist kopiert.</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>S&amp;tarten</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Warnungen</translation>
    </message>
    <message>
        <source>Before the upgrade</source>
        <translation>Vor dem Upgrade</translation>
    </message>
    <message numerus="yes">
        <source>%n task(s) are not ticked as done.</source>
        <translation>
            <numerusform>%n Aufgabe ist nicht als erledigt abgehakt.</numerusform>
            <numerusform>%n Aufgaben sind nicht als erledigt abgehakt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Done on the built-in cluster.</source>
        <translation>Im eingebauten Cluster ausgeführt.</translation>
    </message>
    <message>
        <source>Paste the output of the command first.</source>
        <translation>Fügen Sie zuerst die Ausgabe des Befehls ein.</translation>
    </message>
    <message>
        <source>Override</source>
        <translation>Übergehen</translation>
    </message>
    <message>
        <source>Go on although this is not proven? The reason stays visible to the end, and in the report.</source>
        <translation>Weitermachen, obwohl dies nicht nachgewiesen ist? Der Grund bleibt bis zum Ende sichtbar und steht im Bericht.</translation>
    </message>
    <message>
        <source>&amp;Override</source>
        <translation>Über&amp;gehen</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Nothing.</source>
        <translation>Nichts.</translation>
    </message>
    <message>
        <source>Abort</source>
        <translation>Verfahren beenden</translation>
    </message>
    <message>
        <source>End this procedure? It cannot be continued. The commands for undoing it are shown next.</source>
        <translation>Dieses Verfahren beenden? Es lässt sich danach nicht fortsetzen. Als Nächstes sehen Sie die Befehle, mit denen Sie es rückgängig machen.</translation>
    </message>
    <message>
        <source>&amp;Abort</source>
        <translation>B&amp;eenden</translation>
    </message>
    <message>
        <source>To be undone, in this order</source>
        <translation>Rückgängig zu machen, in dieser Reihenfolge</translation>
    </message>
    <message>
        <source>Reason (optional)</source>
        <translation>Grund (optional)</translation>
    </message>
    <message>
        <source>Cannot write the file</source>
        <translation>Die Datei lässt sich nicht schreiben</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Wrote %1</source>
        <translation>Gespeichert: %1</translation>
    </message>
    <message>
        <source>Export the plan</source>
        <translation>Plan exportieren</translation>
    </message>
    <message>
        <source>Export the report</source>
        <translation>Bericht exportieren</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Einzelheiten</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>E&amp;xportieren…</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pausieren</translation>
    </message>
    <message>
        <source>No step begins or ends until you resume</source>
        <translation>Kein Schritt beginnt oder endet, bis Sie das Verfahren fortsetzen</translation>
    </message>
    <message>
        <source>A&amp;bort…</source>
        <translation>B&amp;eenden…</translation>
    </message>
    <message>
        <source>End the procedure, and see what remains to be undone</source>
        <translation>Das Verfahren beenden und sehen, was noch rückgängig zu machen ist</translation>
    </message>
    <message>
        <source>&amp;Start…</source>
        <translation>S&amp;tarten…</translation>
    </message>
    <message>
        <source>Close this report. The journal is kept.</source>
        <translation>Diesen Bericht schließen. Das Protokoll bleibt erhalten.</translation>
    </message>
    <message>
        <source>Guide</source>
        <translation>Anleitung</translation>
    </message>
    <message>
        <source>No cluster is open. The guide leads through upgrades, restarts and configuration changes, and proves every step.</source>
        <translation>Es ist kein Cluster geöffnet. Die Anleitung führt durch Upgrades, Neustarts und Konfigurationsänderungen und weist jeden Schritt nach.</translation>
    </message>
    <message>
        <source>Open a Cluster…</source>
        <translation>Cluster öffnen…</translation>
    </message>
    <message>
        <source>Begin with the first step; nothing is changed by this</source>
        <translation>Mit dem ersten Schritt beginnen; das allein ändert nichts</translation>
    </message>
    <message>
        <source>Plan, checks and steps as Markdown, for the change ticket</source>
        <translation>Plan, Prüfungen und Schritte als Markdown, für das Change-Ticket</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>&amp;Fortsetzen</translation>
    </message>
    <message>
        <source>The report so far as HTML, or as JSON if the file&apos;s name ends in .json</source>
        <translation>Der bisherige Bericht als HTML oder, wenn der Dateiname auf .json endet, als JSON</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>pausiert</translation>
    </message>
    <message>
        <source>%1 left for the other nodes</source>
        <translation>noch %1 für die anderen Knoten</translation>
    </message>
    <message>
        <source>The report as HTML, or as JSON if the file&apos;s name ends in .json</source>
        <translation>Der Bericht als HTML oder, wenn der Dateiname auf .json endet, als JSON</translation>
    </message>
    <message>
        <source>Aborted at %1.</source>
        <translation>Abgebrochen (%1).</translation>
    </message>
    <message>
        <source>Aborted at %1: %2</source>
        <translation>Abgebrochen (%1): %2</translation>
    </message>
    <message>
        <source>Complete at %1. Every condition held.</source>
        <translation>Abgeschlossen (%1). Alle Prüfpunkte waren erfüllt.</translation>
    </message>
    <message numerus="yes">
        <source>Complete at %1, with %n overridden condition(s).</source>
        <translation>
            <numerusform>Abgeschlossen (%1), mit %n übergangenem Prüfpunkt.</numerusform>
            <numerusform>Abgeschlossen (%1), mit %n übergangenen Prüfpunkten.</numerusform>
        </translation>
    </message>
    <message>
        <source>upgrade, update, rolling restart, add node, remove node</source>
        <translation>Upgrade, Update, Neustart, Knoten hinzufügen, Knoten entfernen</translation>
    </message>
    <message>
        <source>A command is still running. Wait for it or stop it before you abort.</source>
        <translation>Ein Befehl läuft noch. Warten Sie auf ihn oder stoppen Sie ihn, bevor Sie abbrechen.</translation>
    </message>
    <message>
        <source>Not included: run this yourself on this computer</source>
        <translation>Nicht enthalten: selbst auf diesem Computer ausführen</translation>
    </message>
    <message>
        <source>Not included: run this yourself on %1</source>
        <translation>Nicht enthalten: selbst auf %1 ausführen</translation>
    </message>
    <message>
        <source>On %1 (ssh %2)</source>
        <translation>Auf %1 (ssh %2)</translation>
    </message>
    <message>
        <source>Open your terminal with these commands?</source>
        <translation>Ihr Terminal mit diesen Befehlen öffnen?</translation>
    </message>
    <message>
        <source>Run these commands, in this order? The first failure stops the rest, and each may take up to %1. If ssh or sudo needs a password, your terminal opens instead.</source>
        <translation>Diese Befehle in dieser Reihenfolge ausführen? Der erste Fehler stoppt den Rest, und jeder Befehl darf bis zu %1 dauern. Verlangt ssh oder sudo ein Passwort, öffnet sich stattdessen Ihr Terminal.</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>A&amp;usführen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Stop waiting</source>
        <translation>Nicht mehr warten</translation>
    </message>
    <message>
        <source>Stop the command</source>
        <translation>Befehl stoppen</translation>
    </message>
    <message>
        <source>The command may still be running, and its result will not be recorded. Check the host before you run it again.</source>
        <translation>Der Befehl läuft vielleicht noch, und sein Ergebnis wird nicht festgehalten. Prüfen Sie den Host, bevor Sie ihn erneut ausführen.</translation>
    </message>
    <message>
        <source>This kills the command, with sudo if necessary, and skips those after it. Its work may be left half done.</source>
        <translation>Das beendet den Befehl, wenn nötig mit sudo, und lässt die folgenden aus. Seine Arbeit bleibt vielleicht halb fertig.</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>&amp;Stoppen</translation>
    </message>
    <message>
        <source>Keep Waiting</source>
        <translation>Weiter warten</translation>
    </message>
    <message>
        <source>This ends the procedure, and guides you back step by step. Nothing runs without your consent.</source>
        <translation>Das beendet den Ablauf und führt Sie Schritt für Schritt zurück. Nichts läuft ohne Ihre Zustimmung.</translation>
    </message>
    <message>
        <source>&amp;Roll Back</source>
        <translation>&amp;Zurückrollen</translation>
    </message>
    <message>
        <source>Conditions</source>
        <translation>Prüfpunkte</translation>
    </message>
    <message>
        <source>Be guided back to where this began</source>
        <translation>Zum Ausgangszustand zurückführen lassen</translation>
    </message>
    <message>
        <source>nodes serving: %1 of %2</source>
        <translation>Knoten im Betrieb: %1 von %2</translation>
    </message>
    <message>
        <source>Back to the current step</source>
        <translation>Zum aktuellen Schritt</translation>
    </message>
    <message>
        <source>On this computer</source>
        <translation>Auf diesem Rechner</translation>
    </message>
    <message>
        <source>Run these commands, in this order? The first failure stops the rest, and each may take up to %1.</source>
        <translation>Diese Befehle in dieser Reihenfolge ausführen? Der erste Fehler stoppt die übrigen, und jeder darf bis zu %1 dauern.</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>Roll Back…</source>
        <translation>Zurückrollen…</translation>
    </message>
    <message>
        <source>&amp;New Procedure</source>
        <translation>&amp;Neues Verfahren</translation>
    </message>
    <message>
        <source>That key came too soon and was ignored. Wait a moment, then press it again.</source>
        <translation>Der Tastendruck kam zu früh und wurde ignoriert. Warten Sie kurz und drücken Sie erneut.</translation>
    </message>
    <message>
        <source>&amp;Start Upgrade…</source>
        <translation>Upgrade s&amp;tarten…</translation>
    </message>
    <message>
        <source>&amp;Export Plan…</source>
        <translation>Plan e&amp;xportieren…</translation>
    </message>
    <message>
        <source>This is production.</source>
        <translation>Dies ist die Produktionsumgebung.</translation>
    </message>
    <message>
        <source>Complete at %1. At least one comparison was inconclusive.</source>
        <translation>Abgeschlossen (%1). Mindestens ein Vergleich blieb ohne klares Ergebnis.</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideRowView</name>
    <message>
        <source>On this computer</source>
        <translation>Auf diesem Rechner</translation>
    </message>
    <message>
        <source>On %1</source>
        <translation>Auf %1</translation>
    </message>
    <message>
        <source>Copy command %1</source>
        <translation>Befehl %1 kopieren</translation>
    </message>
    <message>
        <source>Send this to whoever runs the proxy:</source>
        <translation>Senden Sie dies an den Betreiber des Proxys:</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>After No, the tasks and warnings that depend on this no longer count.</source>
        <translation>Bei Nein entfallen die zugehörigen Aufgaben und Warnungen.</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Nein</translation>
    </message>
    <message>
        <source>Don&apos;t know</source>
        <translation>Weiß nicht</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideSession</name>
    <message>
        <source>The journal cannot be written, so the procedure does not go on: %1</source>
        <translation>Das Protokoll lässt sich nicht schreiben, daher geht das Verfahren nicht weiter: %1</translation>
    </message>
    <message>
        <source>Other programs on this computer do not know of the procedure, and may report it as a fault: %1</source>
        <translation>Andere Programme auf diesem Rechner wissen nichts von dem Verfahren und melden es vielleicht als Störung: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideSessions</name>
    <message>
        <source>The folder %1 cannot be created.</source>
        <translation>Der Ordner %1 lässt sich nicht anlegen.</translation>
    </message>
    <message>
        <source>%1 cannot be renamed.</source>
        <translation>%1 lässt sich nicht umbenennen.</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideSheetView</name>
    <message>
        <source>Up and Down read line by line.</source>
        <translation>Mit Pfeil auf und Pfeil ab lesen Sie Zeile für Zeile.</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideStepsModel</name>
    <message>
        <source>Prepare</source>
        <translation>Vorbereitung</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>Abschluss</translation>
    </message>
    <message>
        <source>Done, with an overridden condition</source>
        <translation>Erledigt, mit übergangenem Prüfpunkt</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>Current step</source>
        <translation>Aktueller Schritt</translation>
    </message>
    <message>
        <source>To come</source>
        <translation>Steht aus</translation>
    </message>
</context>
<context>
    <name>rollcall::Header</name>
    <message>
        <source>Find</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Find a page, node, cluster, action or setting</source>
        <translation>Seite, Knoten, Cluster, Aktion oder Einstellung suchen</translation>
    </message>
    <message>
        <source>Open the Guide</source>
        <translation>Zur Anleitung</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Einzelheiten</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>No check was left out.</source>
        <translation>Keine Prüfung wurde ausgelassen.</translation>
    </message>
</context>
<context>
    <name>rollcall::HelpWindow</name>
    <message>
        <source>No page contains these words.</source>
        <translation>Keine Seite enthält diese Wörter.</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Hilfe</translation>
    </message>
    <message>
        <source>Search the help (English)</source>
        <translation>Hilfe durchsuchen (englisch)</translation>
    </message>
    <message>
        <source>Table of contents</source>
        <translation>Inhaltsverzeichnis</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
</context>
<context>
    <name>rollcall::HistoryPanel</name>
    <message>
        <source>What happened</source>
        <translation>Letzte Ereignisse</translation>
    </message>
    <message>
        <source>Who sees whom</source>
        <translation>Wer sieht wen</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>Letzte 30 Tage</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Zusammenfassung</translation>
    </message>
    <message>
        <source>Reading the history…</source>
        <translation>Der Verlauf wird gelesen…</translation>
    </message>
    <message>
        <source>Availability appears here once the cluster has been watched.</source>
        <translation>Hier erscheint die Verfügbarkeit, sobald der Cluster überwacht wurde.</translation>
    </message>
    <message>
        <source>available · watched for only %1</source>
        <translation>verfügbar · nur %1 überwacht</translation>
    </message>
    <message>
        <source>available · not watched for %1</source>
        <translation>verfügbar · %1 nicht überwacht</translation>
    </message>
    <message>
        <source>If a node fails</source>
        <translation>Wenn ein Knoten ausfällt</translation>
    </message>
    <message>
        <source>%1 · over</source>
        <translation>%1 · vorbei</translation>
    </message>
    <message>
        <source>No incident was seen.</source>
        <translation>Es wurde kein Vorfall beobachtet.</translation>
    </message>
    <message>
        <source>Show all %1</source>
        <translation>Alle %1 anzeigen</translation>
    </message>
    <message>
        <source>Plan the upgrade to %1</source>
        <translation>Upgrade auf %1 planen</translation>
    </message>
    <message>
        <source>Coming up</source>
        <translation>Demnächst</translation>
    </message>
</context>
<context>
    <name>rollcall::IncidentView</name>
    <message>
        <source>The selected incident</source>
        <translation>Der gewählte Vorfall</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>Ursache</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>Was zu tun ist</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Ablauf</translation>
    </message>
    <message>
        <source>Also checked</source>
        <translation>Ebenfalls geprüft</translation>
    </message>
    <message>
        <source>Copy the command of step %1</source>
        <translation>Befehl von Schritt %1 kopieren</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>Der Befehl wurde kopiert.</translation>
    </message>
    <message>
        <source>Began</source>
        <translation>Beginn</translation>
    </message>
    <message>
        <source>Unknown: %1</source>
        <translation>Unbekannt: %1</translation>
    </message>
    <message>
        <source>Checked at the time</source>
        <translation>Damals geprüft</translation>
    </message>
</context>
<context>
    <name>rollcall::IncidentsModel</name>
    <message>
        <source>What happened</source>
        <translation>Letzte Ereignisse</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Seit</translation>
    </message>
    <message>
        <source>Standing</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>acknowledged until %1: %2</source>
        <translation>bestätigt bis %1: %2</translation>
    </message>
    <message>
        <source>acknowledged: %1</source>
        <translation>bestätigt: %1</translation>
    </message>
    <message>
        <source>in maintenance</source>
        <translation>in Wartung</translation>
    </message>
    <message>
        <source>comes and goes</source>
        <translation>tritt wiederholt auf</translation>
    </message>
    <message>
        <source>the whole cluster</source>
        <translation>der ganze Cluster</translation>
    </message>
    <message>
        <source>%1, over: %2</source>
        <translation>%1, vorbei: %2</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>every day, next %1</source>
        <translation>jeden Tag, das nächste Mal %1</translation>
    </message>
    <message>
        <source>every week, next %1</source>
        <translation>jede Woche, das nächste Mal %1</translation>
    </message>
    <message>
        <source>%1, %2: %3</source>
        <translation>%1, %2: %3</translation>
    </message>
    <message>
        <source>Now: %1</source>
        <translation>Jetzt: %1</translation>
    </message>
    <message>
        <source>Today %1</source>
        <translation>Heute %1</translation>
    </message>
    <message>
        <source>Yesterday %1</source>
        <translation>Gestern %1</translation>
    </message>
    <message>
        <source>still open</source>
        <translation>noch offen</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Zusammenfassung</translation>
    </message>
</context>
<context>
    <name>rollcall::IncidentsPage</name>
    <message>
        <source>Incidents</source>
        <translation>Vorfälle</translation>
    </message>
    <message>
        <source>Which incidents</source>
        <translation>Welche Vorfälle</translation>
    </message>
    <message>
        <source>Open ones</source>
        <translation>Offene</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Letzte 24 Stunden</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Letzte 7 Tage</translation>
    </message>
    <message>
        <source>Last 90 days</source>
        <translation>Letzte 90 Tage</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>A&amp;cknowledge…</source>
        <translation>Bes&amp;tätigen…</translation>
    </message>
    <message>
        <source>Tell others that you are working on it, and pause reminders (A)</source>
        <translation>Zeigt anderen, dass Sie daran arbeiten, und pausiert Erinnerungen (A)</translation>
    </message>
    <message>
        <source>&amp;Maintenance…</source>
        <translation>&amp;Wartung…</translation>
    </message>
    <message>
        <source>Times when problems of nodes notify nobody</source>
        <translation>Zeiträume ohne Benachrichtigungen</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>&amp;Exportieren…</translation>
    </message>
    <message>
        <source>No cluster is open. Incidents of its nodes would be listed here.</source>
        <translation>Kein Cluster geöffnet. Hier erscheinen die Vorfälle seiner Knoten.</translation>
    </message>
    <message>
        <source>No history is kept for this cluster.</source>
        <translation>Von diesem Cluster wird kein Verlauf aufbewahrt.</translation>
    </message>
    <message>
        <source>Nothing is wrong now. Choose a longer span to see earlier incidents.</source>
        <translation>Zurzeit gibt es keine Störung. Wählen Sie einen längeren Zeitraum, um frühere Vorfälle zu sehen.</translation>
    </message>
    <message>
        <source>Maintenance: %1</source>
        <translation>Wartung: %1</translation>
    </message>
    <message>
        <source>Acknowledged.</source>
        <translation>Bestätigt.</translation>
    </message>
    <message>
        <source>Export the incidents</source>
        <translation>Vorfälle exportieren</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Exported to %1.</source>
        <translation>Exportiert nach %1.</translation>
    </message>
    <message>
        <source>Exports the raw answers around the selection, to be opened on another machine</source>
        <translation>Exportiert die Rohdaten rund um die Auswahl, zum Öffnen auf einem anderen Rechner</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>Inhalt der Liste</translation>
    </message>
    <message>
        <source>State changes</source>
        <translation>Zustandswechsel</translation>
    </message>
    <message>
        <source>Exports the list as CSV or JSON, and incidents also as Markdown</source>
        <translation>Exportiert die Liste als CSV oder JSON, Vorfälle auch als Markdown</translation>
    </message>
    <message>
        <source>Around the chosen change</source>
        <translation>Rund um den gewählten Wechsel</translation>
    </message>
    <message>
        <source>Around the chosen incident</source>
        <translation>Rund um den gewählten Vorfall</translation>
    </message>
    <message>
        <source>Export the state changes</source>
        <translation>Zustandswechsel exportieren</translation>
    </message>
    <message>
        <source>Cannot export the list</source>
        <translation>Die Liste lässt sich nicht exportieren</translation>
    </message>
    <message>
        <source>Collects logs, figures and configurations of all nodes from this time, without secrets</source>
        <translation>Sammelt Logs, Werte und Konfigurationen aller Knoten aus dieser Zeit, ohne Secrets</translation>
    </message>
    <message>
        <source>&amp;Show That Moment</source>
        <translation>Ze&amp;itpunkt anzeigen</translation>
    </message>
    <message>
        <source>Opens the node or the board as it was then (Enter)</source>
        <translation>Öffnet den Knoten oder die Übersicht zu jenem Zeitpunkt (Eingabetaste)</translation>
    </message>
    <message>
        <source>what happened, alerts, outages, history, log, acknowledge</source>
        <translation>was geschah, Alarme, Ausfälle, Historie, Protokoll, bestätigen</translation>
    </message>
    <message>
        <source>Show in the Log</source>
        <translation>Im Log anzeigen</translation>
    </message>
    <message>
        <source>Export &amp;Recording…</source>
        <translation>Aufzeichnung expo&amp;rtieren…</translation>
    </message>
    <message>
        <source>&amp;Bundle…</source>
        <translation>Bu&amp;ndle…</translation>
    </message>
    <message>
        <source>No incidents</source>
        <translation>Keine Vorfälle</translation>
    </message>
    <message>
        <source>Re&amp;port…</source>
        <translation>Beri&amp;cht…</translation>
    </message>
    <message>
        <source>Save the report as .html or .md</source>
        <translation>Bericht als .html oder .md speichern</translation>
    </message>
    <message>
        <source>Cannot save the report</source>
        <translation>Der Bericht lässt sich nicht speichern</translation>
    </message>
    <message>
        <source>Saves a report of the selection, in English</source>
        <translation>Speichert einen Bericht zur Auswahl, auf Englisch</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>Letzte 30 Tage</translation>
    </message>
    <message>
        <source>Reading the recording…</source>
        <translation>Die Aufzeichnung wird gelesen…</translation>
    </message>
</context>
<context>
    <name>rollcall::JsonView</name>
    <message>
        <source>Formatted answer</source>
        <translation>Formatierte Antwort</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>%1 more in the raw answer</source>
        <translation>%1 weitere in der Rohantwort</translation>
    </message>
</context>
<context>
    <name>rollcall::JumpRoute</name>
    <message>
        <source>The host key of %1 has changed</source>
        <translation>Der Host-Schlüssel von %1 hat sich geändert</translation>
    </message>
    <message>
        <source>Someone may be intercepting the connection. Ask the host&apos;s administrator before you remove the old key from known_hosts.</source>
        <translation>Möglicherweise fängt jemand die Verbindung ab. Fragen Sie den Administrator des Hosts, bevor Sie den alten Schlüssel aus known_hosts entfernen.</translation>
    </message>
    <message>
        <source>Check that ssh logs in to this host without a prompt. A key with a passphrase needs ssh-add.</source>
        <translation>Prüfen Sie, ob ssh sich ohne Rückfrage an diesem Host anmeldet. Ein Schlüssel mit Passphrase braucht ssh-add.</translation>
    </message>
    <message>
        <source>The host key of %1 is not known yet</source>
        <translation>Der Host-Schlüssel von %1 ist noch unbekannt</translation>
    </message>
    <message>
        <source>Compare the fingerprint with the one from the host&apos;s administrator. Accepting adds the key to %1.</source>
        <translation>Vergleichen Sie den Fingerabdruck mit dem vom Administrator des Hosts. Beim Annehmen wird der Schlüssel in %1 eingetragen.</translation>
    </message>
    <message>
        <source>Cannot write %1: %2</source>
        <translation>%1 lässt sich nicht schreiben: %2</translation>
    </message>
</context>
<context>
    <name>rollcall::KeychainDialog</name>
    <message>
        <source>Secrets of this cluster</source>
        <translation>Secrets dieses Clusters</translation>
    </message>
    <message>
        <source>Enter New &amp;Value…</source>
        <translation>Neuen &amp;Wert eingeben…</translation>
    </message>
    <message>
        <source>Re&amp;name…</source>
        <translation>&amp;Umbenennen…</translation>
    </message>
    <message>
        <source>&amp;Remove…</source>
        <translation>&amp;Entfernen…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>This cluster uses no keychain entry that you have agreed to. To add one, edit the cluster file.</source>
        <translation>Dieser Cluster nutzt keinen Schlüsselbund-Eintrag, dem Sie zugestimmt haben. Bearbeiten Sie die Clusterdatei, um einen hinzuzufügen.</translation>
    </message>
    <message>
        <source>The cluster file refers to these keychain entries.</source>
        <translation>Die Clusterdatei verweist auf diese Schlüsselbund-Einträge.</translation>
    </message>
    <message>
        <source>%1 (in memory until Rollcall quits)</source>
        <translation>%1 (im Arbeitsspeicher, bis Rollcall beendet wird)</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>Warten auf den Schlüsselbund…</translation>
    </message>
    <message>
        <source>That did not work: %1</source>
        <translation>Fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>The value was replaced.</source>
        <translation>Der Wert wurde ersetzt.</translation>
    </message>
    <message>
        <source>Rename the secret</source>
        <translation>Secret umbenennen</translation>
    </message>
    <message>
        <source>New name, also for the cluster file:</source>
        <translation>Neuer Name, auch für die Clusterdatei:</translation>
    </message>
    <message>
        <source>The secret was copied to the new name, because another cluster uses the old one.</source>
        <translation>Das Secret wurde unter den neuen Namen kopiert, weil ein anderer Cluster den alten nutzt.</translation>
    </message>
    <message>
        <source>The secret was renamed.</source>
        <translation>Das Secret wurde umbenannt.</translation>
    </message>
    <message>
        <source>Remove “%1”? Another cluster uses it too. This cannot be undone, and does not revoke it on the server.</source>
        <translation>„%1“ entfernen? Ein anderer Cluster nutzt es ebenfalls. Das lässt sich nicht rückgängig machen und widerruft es nicht auf dem Server.</translation>
    </message>
    <message>
        <source>Remove “%1”? This cannot be undone, and does not revoke it on the server.</source>
        <translation>„%1“ entfernen? Das lässt sich nicht rückgängig machen und widerruft es nicht auf dem Server.</translation>
    </message>
    <message>
        <source>Remove the secret</source>
        <translation>Secret entfernen</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>Behalten</translation>
    </message>
    <message>
        <source>The secret was removed. The cluster file still refers to it.</source>
        <translation>Das Secret wurde entfernt. Die Clusterdatei verweist weiterhin darauf.</translation>
    </message>
    <message>
        <source>Paste the value for “%1”. Another cluster uses it too, and gets the new value right away.</source>
        <translation>Fügen Sie den Wert für „%1“ ein. Ein anderer Cluster verwendet ihn ebenfalls und erhält den neuen Wert sofort.</translation>
    </message>
</context>
<context>
    <name>rollcall::KeysDialog</name>
    <message>
        <source>Keys</source>
        <translation>Tastenkürzel</translation>
    </message>
    <message>
        <source>Arrows</source>
        <translation>Pfeiltasten</translation>
    </message>
    <message>
        <source>Home, End</source>
        <translation>Pos1, Ende</translation>
    </message>
    <message>
        <source>Enter</source>
        <translation>Eingabe</translation>
    </message>
    <message>
        <source>Ctrl+C</source>
        <translation>Strg+C</translation>
    </message>
    <message>
        <source>Tab</source>
        <translation>Tab</translation>
    </message>
    <message>
        <source>To the next control</source>
        <translation>Zum nächsten Bedienelement</translation>
    </message>
    <message>
        <source>Shift+Enter</source>
        <translation>Umschalt+Eingabe</translation>
    </message>
    <message>
        <source>Open the node of the cell&apos;s column</source>
        <translation>Knoten der Spalte öffnen</translation>
    </message>
    <message>
        <source>Copy rows of a table, or the matrix, as text</source>
        <translation>Zeilen einer Tabelle oder die Matrix als Text kopieren</translation>
    </message>
    <message>
        <source>←, →</source>
        <translation>←, →</translation>
    </message>
    <message>
        <source>Trends: move the crosshair</source>
        <translation>Verlauf: Fadenkreuz bewegen</translation>
    </message>
    <message>
        <source>Shift+←, Shift+→</source>
        <translation>Umschalt+←, Umschalt+→</translation>
    </message>
    <message>
        <source>Trends: earlier, later</source>
        <translation>Verlauf: früher, später</translation>
    </message>
    <message>
        <source>+, Backspace</source>
        <translation>+, Rücktaste</translation>
    </message>
    <message>
        <source>Trends: zoom in, zoom back</source>
        <translation>Verlauf: vergrößern, verkleinern</translation>
    </message>
    <message>
        <source>P, N</source>
        <translation>P, N</translation>
    </message>
    <message>
        <source>1 … 9, Alt+1 … 9</source>
        <translation>1 … 9, Alt+1 … 9</translation>
    </message>
    <message>
        <source>Trends: show or hide a node, show it alone</source>
        <translation>Verlauf: Knoten ein- oder ausblenden, einzeln anzeigen</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>Menü</translation>
    </message>
    <message>
        <source>All clusters: open the node&apos;s cluster</source>
        <translation>Alle Cluster: den Cluster des Knotens öffnen</translation>
    </message>
    <message>
        <source>Move between tiles or cells</source>
        <translation>Zwischen Kacheln oder Zellen wechseln</translation>
    </message>
    <message>
        <source>Go to the first or last tile</source>
        <translation>Zur ersten oder letzten Kachel</translation>
    </message>
    <message>
        <source>Open the node of the tile or row</source>
        <translation>Knoten der Kachel oder Zeile öffnen</translation>
    </message>
    <message>
        <source>Trends: previous or next event</source>
        <translation>Verlauf: voriges, nächstes Ereignis</translation>
    </message>
    <message>
        <source>Trends: open the chart&apos;s menu</source>
        <translation>Verlauf: Kontextmenü des Diagramms</translation>
    </message>
</context>
<context>
    <name>rollcall::KubernetesDialog</name>
    <message>
        <source>&amp;Save and Watch</source>
        <translation>&amp;Speichern und überwachen</translation>
    </message>
    <message>
        <source>Mattermost on Kubernetes</source>
        <translation>Mattermost in Kubernetes</translation>
    </message>
    <message>
        <source>&amp;Find Installations</source>
        <translation>Installationen s&amp;uchen</translation>
    </message>
    <message>
        <source>Conte&amp;xt</source>
        <translation>Konte&amp;xt</translation>
    </message>
    <message>
        <source>&amp;Namespace</source>
        <translation>&amp;Namespace</translation>
    </message>
    <message>
        <source>&amp;Installation</source>
        <translation>&amp;Installation</translation>
    </message>
    <message>
        <source>&amp;Token (optional)</source>
        <translation>&amp;Token (optional)</translation>
    </message>
    <message>
        <source>all namespaces</source>
        <translation>alle Namespaces</translation>
    </message>
    <message>
        <source>a Mattermost access token, to see whether the pods form a cluster</source>
        <translation>ein Mattermost-Token, um zu sehen, ob die Pods einen Cluster bilden</translation>
    </message>
    <message>
        <source>Asking…</source>
        <translation>Abfrage läuft…</translation>
    </message>
    <message>
        <source>You may not look into all namespaces. Enter one.</source>
        <translation>Sie dürfen nicht alle Namespaces lesen. Geben Sie einen an.</translation>
    </message>
    <message>
        <source>No Deployment there has the port 8065. The help shows how to write the cluster file for any other pods.</source>
        <translation>Kein Deployment dort hat den Port 8065. Die Hilfe zeigt, wie Sie die Clusterdatei für andere Pods schreiben.</translation>
    </message>
    <message>
        <source>Your kubeconfig has no context.</source>
        <translation>Ihre kubeconfig hat keinen Kontext.</translation>
    </message>
    <message>
        <source>Rollcall runs your kubectl with this context&apos;s login, and only reads.</source>
        <translation>Rollcall führt Ihr kubectl mit der Anmeldung dieses Kontexts aus und liest nur.</translation>
    </message>
    <message>
        <source>By saving, you agree that kubectl reads the namespace %1 at %2, and that the token goes to every pod there with the labels %3. The token is kept in the keychain.</source>
        <translation>Mit dem Speichern stimmen Sie zu, dass kubectl den Namespace %1 auf %2 liest und das Token an jeden Pod dort mit den Labels %3 geht. Das Token liegt im Schlüsselbund.</translation>
    </message>
    <message>
        <source>The secret was not stored: %1</source>
        <translation>Das Secret wurde nicht gespeichert: %1</translation>
    </message>
    <message>
        <source>&amp;Keep It in Memory</source>
        <translation>Im &amp;Arbeitsspeicher halten</translation>
    </message>
</context>
<context>
    <name>rollcall::LegendList</name>
    <message>
        <source>Show or hide: click or %1. Alone: double-click or Alt+%1.</source>
        <translation>Ein- oder ausblenden: Klick oder %1. Einzeln: Doppelklick oder Alt+%1.</translation>
    </message>
    <message>
        <source>Show or hide: click. Alone: double-click.</source>
        <translation>Ein- oder ausblenden: Klick. Einzeln: Doppelklick.</translation>
    </message>
    <message>
        <source>Lines in the charts</source>
        <translation>Linien in den Diagrammen</translation>
    </message>
</context>
<context>
    <name>rollcall::LiveTimeline</name>
    <message>
        <source>The answers of this moment cannot be read: %1</source>
        <translation>Die Antworten dieses Zeitpunkts sind nicht lesbar: %1</translation>
    </message>
    <message>
        <source>You are looking at the past. Press End to return to the present.</source>
        <translation>Sie sehen einen früheren Stand. Mit der Taste Ende kehren Sie zur Live-Ansicht zurück.</translation>
    </message>
</context>
<context>
    <name>rollcall::LogBrowser</name>
    <message>
        <source>Patterns</source>
        <translation>Muster</translation>
    </message>
    <message>
        <source>Chosen time</source>
        <translation>Gewählter Zeitraum</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>Inhalt der Liste</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>Zeilen</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>All nodes</source>
        <translation>Alle Knoten</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>Level</translation>
    </message>
    <message>
        <source>All levels</source>
        <translation>Alle Level</translation>
    </message>
    <message>
        <source>Info and above</source>
        <translation>Ab Info</translation>
    </message>
    <message>
        <source>Warnings and errors</source>
        <translation>Warnungen und Fehler</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Any time</source>
        <translation>Gesamter Zeitraum</translation>
    </message>
    <message>
        <source>Last 10 minutes</source>
        <translation>Letzte 10 Minuten</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Letzte Stunde</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Letzte 24 Stunden</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Show the lines around it</source>
        <translation>Zeilen davor und danach zeigen</translation>
    </message>
    <message>
        <source>Compare the nodes</source>
        <translation>Knoten vergleichen</translation>
    </message>
    <message>
        <source>No entries match</source>
        <translation>Keine passenden Einträge</translation>
    </message>
    <message>
        <source>Clear Filters</source>
        <translation>Filter zurücksetzen</translation>
    </message>
</context>
<context>
    <name>rollcall::LogEntryCard</name>
    <message>
        <source>The selected entry</source>
        <translation>Der gewählte Eintrag</translation>
    </message>
    <message>
        <source>Fields</source>
        <translation>Felder</translation>
    </message>
</context>
<context>
    <name>rollcall::LogHistogram</name>
    <message>
        <source>Warnings and errors over time. Drag to narrow.</source>
        <translation>Warnungen und Fehler im Zeitverlauf. Zum Eingrenzen ziehen.</translation>
    </message>
    <message>
        <source>%1: at most %2</source>
        <translation>%1: höchstens %2</translation>
    </message>
    <message>
        <source>Warnings and errors per second</source>
        <translation>Warnungen und Fehler pro Sekunde</translation>
    </message>
    <message>
        <source>Errors per second</source>
        <translation>Fehler pro Sekunde</translation>
    </message>
    <message>
        <source>Warnings and errors per minute</source>
        <translation>Warnungen und Fehler pro Minute</translation>
    </message>
    <message>
        <source>Errors per minute</source>
        <translation>Fehler pro Minute</translation>
    </message>
    <message>
        <source>Warnings and errors per %1</source>
        <translation>Warnungen und Fehler pro %1</translation>
    </message>
    <message>
        <source>Errors per %1</source>
        <translation>Fehler pro %1</translation>
    </message>
    <message>
        <source>None among these entries</source>
        <translation>Keine in diesen Einträgen</translation>
    </message>
    <message>
        <source>%1 at %2. Drag to narrow.</source>
        <translation>%2: %1. Zum Eingrenzen ziehen.</translation>
    </message>
</context>
<context>
    <name>rollcall::LogLinesModel</name>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>Level</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Meldung</translation>
    </message>
    <message>
        <source>Healthy servers log this too.</source>
        <translation>Das melden auch gesunde Server.</translation>
    </message>
    <message>
        <source>file</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>time</source>
        <translation>Zeit</translation>
    </message>
</context>
<context>
    <name>rollcall::LogPatternsModel</name>
    <message>
        <source>Pattern</source>
        <translation>Muster</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>Anzahl</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>First</source>
        <translation>Zuerst</translation>
    </message>
    <message>
        <source>Last</source>
        <translation>Zuletzt</translation>
    </message>
    <message>
        <source>New: %1</source>
        <translation>Neu: %1</translation>
    </message>
    <message>
        <source>%1 only</source>
        <translation>nur %1</translation>
    </message>
</context>
<context>
    <name>rollcall::LogsPage</name>
    <message>
        <source>Follow</source>
        <translation>Mitlesen</translation>
    </message>
    <message>
        <source>Allow ssh…</source>
        <translation>ssh erlauben…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>Whose logs</source>
        <translation>Log-Quelle</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>Bundle</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
    <message>
        <source>Open a cluster, or drop a bundle or log files on this window.</source>
        <translation>Öffnen Sie einen Cluster, oder ziehen Sie ein Bundle oder Logdateien auf dieses Fenster.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>access denied</source>
        <translation>Zugriff verweigert</translation>
    </message>
    <message>
        <source>no usable answer</source>
        <translation>keine brauchbare Antwort</translation>
    </message>
    <message>
        <source>needs an ssh login</source>
        <translation>braucht einen ssh-Zugang</translation>
    </message>
    <message>
        <source>The end of each log, read at %1. A bundle reaches further back.</source>
        <translation>Das Ende jedes Logs, gelesen um %1. Ein Bundle reicht weiter zurück.</translation>
    </message>
    <message>
        <source>Waiting for the nodes…</source>
        <translation>Warten auf die Knoten…</translation>
    </message>
    <message>
        <source>Not read: %1</source>
        <translation>Nicht gelesen: %1</translation>
    </message>
    <message>
        <source>errors, journal, patterns, cause, tail</source>
        <translation>Fehler, Journal, Muster, Ursache, Protokoll</translation>
    </message>
    <message>
        <source>Keeps showing new entries</source>
        <translation>Zeigt laufend neue Einträge</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>Öffnen…</translation>
    </message>
    <message>
        <source>No log entries</source>
        <translation>Keine Logeinträge</translation>
    </message>
    <message>
        <source>%1: a log that needs sudo or the group systemd-journal</source>
        <translation>%1: ein Log, das sudo oder die Gruppe systemd-journal erfordert</translation>
    </message>
</context>
<context>
    <name>rollcall::MainWindow</name>
    <message>
        <source>Asking now</source>
        <translation>Abfrage läuft</translation>
    </message>
    <message numerus="yes">
        <source>%1 – %n critical</source>
        <translation>
            <numerusform>%1 – %n kritisch</numerusform>
            <numerusform>%1 – %n kritisch</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Time</source>
        <translation>&amp;Zeit</translation>
    </message>
    <message>
        <source>Close the cluster</source>
        <translation>Cluster schließen</translation>
    </message>
    <message>
        <source>%1 is a production cluster. Once it is closed, Rollcall no longer watches it, records it or notifies you.</source>
        <translation>%1 ist ein Produktionscluster. Nach dem Schließen überwacht Rollcall ihn nicht mehr, zeichnet nichts auf und benachrichtigt Sie nicht.</translation>
    </message>
    <message>
        <source>Close Cluster</source>
        <translation>Cluster schließen</translation>
    </message>
    <message>
        <source>Keep Watching</source>
        <translation>Weiter überwachen</translation>
    </message>
    <message>
        <source>Past</source>
        <translation>Vergangenheit</translation>
    </message>
</context>
<context>
    <name>rollcall::MaintenanceDialog</name>
    <message>
        <source>Maintenance Windows</source>
        <translation>Wartungsfenster</translation>
    </message>
    <message>
        <source>During a maintenance window, problems of its nodes are recorded but notify nobody. You are notified of those that remain when the window ends.</source>
        <translation>Während eines Wartungsfensters werden Probleme seiner Knoten aufgezeichnet, aber nicht gemeldet. Bestehen sie danach noch, werden Sie benachrichtigt.</translation>
    </message>
    <message>
        <source>Maintenance windows</source>
        <translation>Wartungsfenster</translation>
    </message>
    <message>
        <source>Re&amp;move</source>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>The whole cluster</source>
        <translation>Der ganze Cluster</translation>
    </message>
    <message>
        <source>&amp;For:</source>
        <translation>&amp;Für:</translation>
    </message>
    <message>
        <source>F&amp;rom:</source>
        <translation>&amp;Von:</translation>
    </message>
    <message>
        <source>&amp;To:</source>
        <translation>&amp;Bis:</translation>
    </message>
    <message>
        <source>Once</source>
        <translation>Einmal</translation>
    </message>
    <message>
        <source>Every day at this time</source>
        <translation>Täglich um diese Zeit</translation>
    </message>
    <message>
        <source>Every week at this time</source>
        <translation>Wöchentlich um diese Zeit</translation>
    </message>
    <message>
        <source>R&amp;epeat:</source>
        <translation>&amp;Wiederholen:</translation>
    </message>
    <message>
        <source>What is being done</source>
        <translation>Anlass der Wartung</translation>
    </message>
    <message>
        <source>Rea&amp;son:</source>
        <translation>&amp;Grund:</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>&amp;Hinzufügen</translation>
    </message>
    <message>
        <source>The end is before the beginning.</source>
        <translation>Das Ende liegt vor dem Beginn.</translation>
    </message>
    <message>
        <source>Enter a reason.</source>
        <translation>Geben Sie einen Grund an.</translation>
    </message>
    <message>
        <source>Schedule maintenance</source>
        <translation>Wartung planen</translation>
    </message>
</context>
<context>
    <name>rollcall::NodeCharts</name>
    <message>
        <source>No charts yet</source>
        <translation>Noch keine Diagramme</translation>
    </message>
    <message>
        <source>Measurements of the last hour appear here once they are stored.</source>
        <translation>Hier erscheinen die Messwerte der letzten Stunde, sobald sie gespeichert sind.</translation>
    </message>
</context>
<context>
    <name>rollcall::NodePage</name>
    <message>
        <source>&amp;Probe now</source>
        <translation>Jetzt ab&amp;fragen</translation>
    </message>
    <message>
        <source>Copy as &amp;curl</source>
        <translation>Als &amp;curl kopieren</translation>
    </message>
    <message>
        <source>Copy the selected probe as a command; the token stays a variable</source>
        <translation>Die gewählte Prüfung als Befehl kopieren; das Token bleibt eine Variable</translation>
    </message>
    <message>
        <source>Copy as &amp;Markdown</source>
        <translation>Als &amp;Markdown kopieren</translation>
    </message>
    <message>
        <source>Copied the probe as a curl command.</source>
        <translation>Die Prüfung wurde als curl-Befehl kopiert.</translation>
    </message>
    <message>
        <source>Probes</source>
        <translation>Prüfungen</translation>
    </message>
    <message>
        <source>Raw answer</source>
        <translation>Rohantwort</translation>
    </message>
    <message>
        <source>Facts</source>
        <translation>Eigenschaften</translation>
    </message>
    <message>
        <source>What is unknown and why</source>
        <translation>Was unbekannt ist und warum</translation>
    </message>
    <message>
        <source>Fact&amp;s</source>
        <translation>Eigenschaf&amp;ten</translation>
    </message>
    <message>
        <source>&amp;Unknown</source>
        <translation>&amp;Unbekannt</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>presumed leader</source>
        <translation>vermutlich Leader</translation>
    </message>
    <message>
        <source>last seen %1</source>
        <translation>zuletzt gesehen %1</translation>
    </message>
    <message>
        <source>never seen</source>
        <translation>nie gesehen</translation>
    </message>
    <message>
        <source>last answer %1 ago</source>
        <translation>letzte Antwort vor %1</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>pausiert</translation>
    </message>
    <message>
        <source>It has not been probed yet.</source>
        <translation>Noch nicht abgefragt.</translation>
    </message>
    <message>
        <source>Nothing indicates a problem.</source>
        <translation>Nichts deutet auf ein Problem hin.</translation>
    </message>
    <message>
        <source>&amp;Unknown (%1)</source>
        <translation>&amp;Unbekannt (%1)</translation>
    </message>
    <message>
        <source>This probe has no answer yet.</source>
        <translation>Von dieser Prüfung gibt es noch keine Antwort.</translation>
    </message>
    <message>
        <source>%1 in all: %2</source>
        <translation>%1 insgesamt: %2</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Der Befehl ist kopiert.</translation>
    </message>
    <message>
        <source>T&amp;rends</source>
        <translation>Ve&amp;rlauf</translation>
    </message>
    <message>
        <source>Show the charts at the time when the problem began</source>
        <translation>Die Diagramme zum Beginn des Problems anzeigen</translation>
    </message>
    <message>
        <source>Raw</source>
        <translation>Rohdaten</translation>
    </message>
    <message>
        <source>Show the answer as it came, with its headers</source>
        <translation>Die Antwort unverändert und mit Headern anzeigen</translation>
    </message>
    <message>
        <source>Nothing is known about it at this time.</source>
        <translation>Für diesen Zeitpunkt liegen keine Daten vor.</translation>
    </message>
    <message>
        <source>C&amp;ompare</source>
        <translation>Ver&amp;gleich</translation>
    </message>
    <message>
        <source>This node is not in the cluster file at this time.</source>
        <translation>Dieser Knoten steht zu diesem Zeitpunkt nicht in der Clusterdatei.</translation>
    </message>
    <message>
        <source>It did not answer and is being asked again.</source>
        <translation>Keine Antwort; die Abfrage wird wiederholt.</translation>
    </message>
    <message>
        <source>Copy the state and reasons for a ticket</source>
        <translation>Zustand und Gründe für ein Ticket kopieren</translation>
    </message>
    <message>
        <source>Copied as Markdown.</source>
        <translation>Als Markdown kopiert.</translation>
    </message>
    <message>
        <source>Run every probe now (F5)</source>
        <translation>Jetzt alles abfragen (F5)</translation>
    </message>
    <message>
        <source>Everything that Rollcall asks for is known.</source>
        <translation>Alle abgefragten Daten liegen vor.</translation>
    </message>
    <message>
        <source>Compare settings and software with the other nodes</source>
        <translation>Einstellungen und Software mit den anderen Knoten vergleichen</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Ov&amp;erview</source>
        <translation>Üb&amp;erblick</translation>
    </message>
    <message>
        <source>Probes and A&amp;nswers</source>
        <translation>Prüfungen und A&amp;ntworten</translation>
    </message>
</context>
<context>
    <name>rollcall::NodeProblemsCard</name>
    <message>
        <source>Problems</source>
        <translation>Probleme</translation>
    </message>
    <message>
        <source>Reasons</source>
        <translation>Gründe</translation>
    </message>
    <message>
        <source>Show the differences</source>
        <translation>Unterschiede anzeigen</translation>
    </message>
    <message>
        <source>Show the probe</source>
        <translation>Prüfung anzeigen</translation>
    </message>
    <message>
        <source>Code and evidence</source>
        <translation>Code und Belege</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Hinweise</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>seit %1</translation>
    </message>
</context>
<context>
    <name>rollcall::NoticeBar</name>
    <message>
        <source>Notices</source>
        <translation>Hinweise</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>Noch %1</translation>
    </message>
</context>
<context>
    <name>rollcall::NotificationLink</name>
    <message>
        <source>acknowledged in its notification</source>
        <translation>in der Benachrichtigung bestätigt</translation>
    </message>
</context>
<context>
    <name>rollcall::NotificationSettings</name>
    <message>
        <source>S&amp;end a Test Notification</source>
        <translation>&amp;Testbenachrichtigung senden</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>Nie</translation>
    </message>
    <message numerus="yes">
        <source>After %n minutes, then at growing intervals</source>
        <translation>
            <numerusform>Nach %n Minute, dann in wachsenden Abständen</numerusform>
            <numerusform>Nach %n Minuten, dann in wachsenden Abständen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>After %n hours, then at growing intervals</source>
        <translation>
            <numerusform>Nach %n Stunde, dann in wachsenden Abständen</numerusform>
            <numerusform>Nach %n Stunden, dann in wachsenden Abständen</numerusform>
        </translation>
    </message>
    <message>
        <source>Beginning of the quiet hours</source>
        <translation>Beginn der Ruhezeit</translation>
    </message>
    <message>
        <source>to</source>
        <translation>bis</translation>
    </message>
    <message>
        <source>End of the quiet hours</source>
        <translation>Ende der Ruhezeit</translation>
    </message>
    <message>
        <source>Program and its arguments</source>
        <translation>Programm mit Argumenten</translation>
    </message>
    <message>
        <source>Runs without a shell, with the report as JSON on standard input.</source>
        <translation>Wird ohne Shell gestartet; der Bericht steht als JSON in der Standardeingabe.</translation>
    </message>
    <message>
        <source>This desktop has no tray: closing the window stops watching.</source>
        <translation>Dieser Desktop hat keinen Infobereich: Das Schließen des Fensters beendet die Überwachung.</translation>
    </message>
    <message>
        <source>No notification service responds on this desktop. Until one appears, problems are shown only in the window.</source>
        <translation>Auf diesem Desktop antwortet kein Benachrichtigungsdienst. Bis einer läuft, erscheinen Probleme nur im Fenster.</translation>
    </message>
    <message>
        <source>The desktop&apos;s notification service works and can show buttons.</source>
        <translation>Der Benachrichtigungsdienst funktioniert und unterstützt Schaltflächen.</translation>
    </message>
    <message>
        <source>The desktop&apos;s notification service works but cannot show buttons. Acknowledge problems in the window.</source>
        <translation>Der Benachrichtigungsdienst funktioniert, unterstützt aber keine Schaltflächen. Bestätigen Sie Probleme im Fenster.</translation>
    </message>
    <message>
        <source>Sent…</source>
        <translation>Gesendet…</translation>
    </message>
    <message>
        <source>No notification service is running. The notification is shown when one starts.</source>
        <translation>Es läuft kein Benachrichtigungsdienst. Die Benachrichtigung erscheint, sobald einer startet.</translation>
    </message>
    <message>
        <source>The notification service accepted it. If you do not see it, check whether notifications are turned off on this desktop.</source>
        <translation>Der Benachrichtigungsdienst hat sie angenommen. Ist sie nicht zu sehen, sind Benachrichtigungen auf diesem Desktop vielleicht abgeschaltet.</translation>
    </message>
    <message>
        <source>The notification service rejected it: %1</source>
        <translation>Der Benachrichtigungsdienst hat sie abgelehnt: %1</translation>
    </message>
    <message>
        <source>It was shown and clicked. Everything works.</source>
        <translation>Sie wurde angezeigt und angeklickt: Alles funktioniert.</translation>
    </message>
    <message>
        <source>It was shown and closed.</source>
        <translation>Sie wurde angezeigt und geschlossen.</translation>
    </message>
    <message>
        <source>It was shown and disappeared by itself.</source>
        <translation>Sie wurde angezeigt und ist von selbst verschwunden.</translation>
    </message>
    <message>
        <source>&amp;Notify about problems that last</source>
        <translation>Bei anhaltenden Problemen be&amp;nachrichtigen</translation>
    </message>
    <message>
        <source>Hold back &amp;critical problems too</source>
        <translation>Auch &amp;kritische Probleme zurückhalten</translation>
    </message>
    <message>
        <source>&amp;Keep watching when the window is closed</source>
        <translation>Bei geschlossenem Fenster &amp;weiter überwachen</translation>
    </message>
    <message>
        <source>&amp;Remind</source>
        <translation>&amp;Erinnern</translation>
    </message>
    <message>
        <source>&amp;Quiet hours</source>
        <translation>&amp;Ruhezeit</translation>
    </message>
    <message>
        <source>Run a command when a cluster&apos;s &amp;state changes</source>
        <translation>Bei Zustandswechsel eines &amp;Clusters Befehl ausführen</translation>
    </message>
</context>
<context>
    <name>rollcall::Notifications</name>
    <message>
        <source>Rollcall: a test</source>
        <translation>Rollcall: Test</translation>
    </message>
    <message>
        <source>Changes look like this. Click to check that clicks arrive.</source>
        <translation>So meldet Rollcall eine Änderung. Klicken Sie zum Testen auf diese Meldung.</translation>
    </message>
</context>
<context>
    <name>rollcall::OpenedBundle</name>
    <message>
        <source>Reading %1…</source>
        <translation>%1 wird gelesen…</translation>
    </message>
    <message>
        <source>From %1, not live</source>
        <translation>Aus %1, nicht live</translation>
    </message>
    <message>
        <source>Not read: %1</source>
        <translation>Nicht gelesen: %1</translation>
    </message>
    <message>
        <source>Following %1</source>
        <translation>%1 wird mitgelesen</translation>
    </message>
</context>
<context>
    <name>rollcall::OutputBox</name>
    <message>
        <source>Output of the commands</source>
        <translation>Ausgabe der Befehle</translation>
    </message>
</context>
<context>
    <name>rollcall::Page</name>
    <message>
        <source>← Back</source>
        <translation>← Zurück</translation>
    </message>
    <message>
        <source>Back to where you came from (Escape)</source>
        <translation>Zurück zur vorigen Ansicht (Escape)</translation>
    </message>
</context>
<context>
    <name>rollcall::PartCard</name>
    <message>
        <source>Show the problem</source>
        <translation>Problem anzeigen</translation>
    </message>
    <message>
        <source>What is known</source>
        <translation>Was bekannt ist</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>Befunde</translation>
    </message>
</context>
<context>
    <name>rollcall::PartStrip</name>
    <message>
        <source>What the nodes need</source>
        <translation>Was die Knoten brauchen</translation>
    </message>
</context>
<context>
    <name>rollcall::PastFrame</name>
    <message>
        <source>Past</source>
        <translation>Vergangenheit</translation>
    </message>
</context>
<context>
    <name>rollcall::PastedListView</name>
    <message>
        <source>Servers in the pasted text</source>
        <translation>Server im eingefügten Text</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>&amp;Group</source>
        <translation>&amp;Gruppe</translation>
    </message>
    <message>
        <source>All groups</source>
        <translation>Alle Gruppen</translation>
    </message>
    <message>
        <source>default</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>Read as a list of addresses.</source>
        <translation>Als Adressliste gelesen.</translation>
    </message>
    <message>
        <source>Read as a table.</source>
        <translation>Als Tabelle gelesen.</translation>
    </message>
    <message>
        <source>Read as an Ansible inventory.</source>
        <translation>Als Ansible-Inventar gelesen.</translation>
    </message>
    <message>
        <source>Read as a hosts file.</source>
        <translation>Als hosts-Datei gelesen.</translation>
    </message>
    <message>
        <source>Read as an nginx upstream block.</source>
        <translation>Als upstream-Block von nginx gelesen.</translation>
    </message>
    <message>
        <source>Read as an HAProxy backend.</source>
        <translation>Als HAProxy-Backend gelesen.</translation>
    </message>
    <message>
        <source>Read as Prometheus targets.</source>
        <translation>Als Prometheus-Ziele gelesen.</translation>
    </message>
    <message>
        <source>Read as a list of pods.</source>
        <translation>Als Liste von Pods gelesen.</translation>
    </message>
    <message>
        <source>Entries without a usable address: %1.</source>
        <translation>Einträge ohne brauchbare Adresse: %1.</translation>
    </message>
    <message>
        <source>The list is too long, so its end was not read.</source>
        <translation>Die Liste ist zu lang, ihr Ende wurde nicht gelesen.</translation>
    </message>
    <message>
        <source>Find Nodes contacts the ticked servers (%1), without credentials.</source>
        <translation>„Knoten suchen“ kontaktiert die angehakten Server (%1), ohne Zugangsdaten.</translation>
    </message>
    <message>
        <source>This looks like an Ansible inventory, but line %1 is not valid YAML.</source>
        <translation>Das sieht nach einem Ansible-Inventar aus, aber Zeile %1 ist kein gültiges YAML.</translation>
    </message>
    <message>
        <source>Tick the servers that you want to contact.</source>
        <translation>Haken Sie die Server an, die kontaktiert werden sollen.</translation>
    </message>
    <message>
        <source>This table has no addresses. It needs a column such as IP, Host or URL.</source>
        <translation>Diese Tabelle enthält keine Adressen. Sie braucht eine Spalte wie IP, Host oder URL.</translation>
    </message>
    <message>
        <source>There is no address in this text. For kubectl, add -o wide.</source>
        <translation>Dieser Text enthält keine Adresse. Ergänzen Sie bei kubectl -o wide.</translation>
    </message>
    <message>
        <source>There is no address in this text.</source>
        <translation>Dieser Text enthält keine Adresse.</translation>
    </message>
</context>
<context>
    <name>rollcall::ProbeTableModel</name>
    <message>
        <source>Probe</source>
        <translation>Prüfung</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>Endpunkt</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latenz</translation>
    </message>
    <message>
        <source>Phases (ms)</source>
        <translation>Phasen (ms)</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Alter</translation>
    </message>
    <message>
        <source>name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>connect</source>
        <translation>Verbinden</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>first byte</source>
        <translation>erstes Byte</translation>
    </message>
    <message>
        <source>body</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Not asked yet</source>
        <translation>Noch nicht abgefragt</translation>
    </message>
    <message>
        <source>On demand</source>
        <translation>Bei Bedarf</translation>
    </message>
</context>
<context>
    <name>rollcall::ProblemCard</name>
    <message>
        <source>Why, and what to do</source>
        <translation>Ursache und nächste Schritte</translation>
    </message>
    <message>
        <source>Acknowledge…</source>
        <translation>Bestätigen…</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>Bundle</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Der Befehl ist kopiert.</translation>
    </message>
    <message>
        <source>What there was to do</source>
        <translation>Damalige Empfehlung</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>Was zu tun ist</translation>
    </message>
    <message>
        <source>Restart…</source>
        <translation>Neu starten…</translation>
    </message>
    <message>
        <source>Restart %1…</source>
        <translation>%1 neu starten…</translation>
    </message>
    <message>
        <source>Copy Command</source>
        <translation>Befehl kopieren</translation>
    </message>
    <message>
        <source>Who sees whom</source>
        <translation>Wer sieht wen</translation>
    </message>
</context>
<context>
    <name>rollcall::ProblemChooser</name>
    <message>
        <source>Problem</source>
        <translation>Problem</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>rollcall::Rail</name>
    <message>
        <source>Clusters and pages</source>
        <translation>Cluster und Seiten</translation>
    </message>
    <message>
        <source>Chooses the cluster</source>
        <translation>Wählt den Cluster</translation>
    </message>
    <message>
        <source>No cluster</source>
        <translation>Kein Cluster</translation>
    </message>
    <message>
        <source>All clusters</source>
        <translation>Alle Cluster</translation>
    </message>
    <message>
        <source>%1 open</source>
        <translation>%1 geöffnet</translation>
    </message>
    <message>
        <source>The whole group</source>
        <translation>Die ganze Gruppe</translation>
    </message>
</context>
<context>
    <name>rollcall::RecordedCluster</name>
    <message>
        <source>Recording of %1, not live. You see the board as it was at the moment chosen below.</source>
        <translation>Aufzeichnung von %1, nicht live. Sie sehen den Stand zum unten gewählten Zeitpunkt.</translation>
    </message>
    <message>
        <source>Nothing was recorded from %1 to %2.</source>
        <translation>Von %1 bis %2 wurde nichts aufgezeichnet.</translation>
    </message>
    <message>
        <source>It can only be read up to %1: %2</source>
        <translation>Sie lässt sich nur bis %1 lesen: %2</translation>
    </message>
    <message>
        <source>Recording of %1, not live</source>
        <translation>Aufzeichnung von %1, nicht live</translation>
    </message>
    <message>
        <source>This is a recording: no node can be probed.</source>
        <translation>In einer Aufzeichnung lassen sich keine Knoten abfragen.</translation>
    </message>
    <message>
        <source>This window shows a recording. Open clusters in the other window.</source>
        <translation>Dieses Fenster zeigt eine Aufzeichnung. Cluster werden im anderen Fenster geöffnet.</translation>
    </message>
    <message>
        <source>Until it has been read up to here, older findings such as leaks may be missing.</source>
        <translation>Solange die Aufzeichnung noch eingelesen wird, können ältere Befunde wie Lecks fehlen.</translation>
    </message>
</context>
<context>
    <name>rollcall::RecorderFetch</name>
    <message>
        <source>It did not answer in time.</source>
        <translation>Der Rekorder hat nicht rechtzeitig geantwortet.</translation>
    </message>
    <message>
        <source>ssh cannot be started on this computer.</source>
        <translation>ssh lässt sich auf diesem Rechner nicht starten.</translation>
    </message>
    <message>
        <source>Fetching the history from %1: %2 %</source>
        <translation>Der Verlauf wird von %1 geholt: %2 %</translation>
    </message>
    <message>
        <source>Its answer is too large.</source>
        <translation>Die Antwort ist zu groß.</translation>
    </message>
    <message>
        <source>It uses a newer format. Upgrade Rollcall on this computer.</source>
        <translation>Der Rekorder verwendet ein neueres Format. Aktualisieren Sie Rollcall auf diesem Rechner.</translation>
    </message>
    <message>
        <source>Its answer cannot be read.</source>
        <translation>Die Antwort ist nicht lesbar.</translation>
    </message>
    <message>
        <source>“%1” is another cluster there: no node has the same name and address.</source>
        <translation>„%1“ ist dort ein anderer Cluster: Kein Knoten hat denselben Namen und dieselbe Adresse.</translation>
    </message>
    <message>
        <source>Its clock and this computer&apos;s differ by %L1 s. Correct the one that is wrong.</source>
        <translation>Die Uhren der beiden Rechner weichen um %L1 s voneinander ab. Korrigieren Sie die, die falsch geht.</translation>
    </message>
    <message>
        <source>When asked, the recorder %1 had not seen the cluster since %2. Is its service running?</source>
        <translation>Bei der Abfrage hatte der Rekorder %1 den Cluster seit %2 nicht mehr gesehen. Läuft sein Dienst?</translation>
    </message>
    <message>
        <source>The history on this computer cannot be written.</source>
        <translation>Der Verlauf auf diesem Rechner lässt sich nicht schreiben.</translation>
    </message>
    <message>
        <source>Rollcall is not installed there.</source>
        <translation>Rollcall ist dort nicht installiert.</translation>
    </message>
    <message>
        <source>Its Rollcall is too old. Upgrade it, and restart its service.</source>
        <translation>Rollcall ist dort zu alt. Aktualisieren Sie es und starten Sie den Dienst neu.</translation>
    </message>
    <message>
        <source>The transfer was cut off, and will be tried again.</source>
        <translation>Die Übertragung brach ab und wird erneut versucht.</translation>
    </message>
    <message>
        <source>ssh failed: %1</source>
        <translation>ssh ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>It answered: %1</source>
        <translation>Die Antwort war: %1</translation>
    </message>
    <message>
        <source>The history cannot be fetched from %1. %2</source>
        <translation>Der Verlauf lässt sich nicht von %1 holen. %2</translation>
    </message>
</context>
<context>
    <name>rollcall::RecordingDialog</name>
    <message>
        <source>Export Recording – %1</source>
        <translation>Aufzeichnung exportieren – %1</translation>
    </message>
    <message>
        <source>One file with the answers from this span. Rollcall can show the board from it on any machine. Secrets were hidden before they were recorded. Names, addresses and figures are included.</source>
        <translation>Eine Datei mit allen Antworten aus diesem Zeitraum, die Rollcall auf jedem Rechner wiedergeben kann. Secrets wurden schon vor dem Aufzeichnen verborgen. Namen, Adressen und Messwerte sind enthalten.</translation>
    </message>
    <message>
        <source>Last 15 minutes</source>
        <translation>Letzte 15 Minuten</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Letzte Stunde</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Letzte 24 Stunden</translation>
    </message>
    <message>
        <source>From and to below</source>
        <translation>Benutzerdefiniert</translation>
    </message>
    <message>
        <source>&amp;Span:</source>
        <translation>&amp;Zeitraum:</translation>
    </message>
    <message>
        <source>F&amp;rom:</source>
        <translation>&amp;Von:</translation>
    </message>
    <message>
        <source>&amp;To:</source>
        <translation>&amp;Bis:</translation>
    </message>
    <message>
        <source>&amp;Browse…</source>
        <translation>&amp;Durchsuchen…</translation>
    </message>
    <message>
        <source>F&amp;ile:</source>
        <translation>Da&amp;tei:</translation>
    </message>
    <message>
        <source>Progress of the export</source>
        <translation>Fortschritt des Exports</translation>
    </message>
    <message>
        <source>&amp;Export</source>
        <translation>&amp;Exportieren</translation>
    </message>
    <message>
        <source>Checking what was recorded…</source>
        <translation>Aufzeichnung wird geprüft…</translation>
    </message>
    <message>
        <source>Recorded from %1 to %2.</source>
        <translation>Aufgezeichnet von %1 bis %2.</translation>
    </message>
    <message>
        <source>Nothing is recorded in this span.</source>
        <translation>In diesem Zeitraum ist nichts aufgezeichnet.</translation>
    </message>
    <message>
        <source>Nothing is recorded yet.</source>
        <translation>Noch ist nichts aufgezeichnet.</translation>
    </message>
    <message>
        <source>The end is before the beginning.</source>
        <translation>Das Ende liegt vor dem Beginn.</translation>
    </message>
    <message>
        <source>Enter a file name.</source>
        <translation>Geben Sie einen Dateinamen ein.</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>&amp;Abbrechen</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>S&amp;chließen</translation>
    </message>
    <message>
        <source>Export the recording</source>
        <translation>Aufzeichnung exportieren</translation>
    </message>
    <message>
        <source>Writing…</source>
        <translation>Wird geschrieben…</translation>
    </message>
    <message>
        <source>Replace the file?</source>
        <translation>Datei ersetzen?</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 gibt es schon.</translation>
    </message>
    <message>
        <source>&amp;Replace</source>
        <translation>E&amp;rsetzen</translation>
    </message>
    <message>
        <source>Saved: %1, %2.</source>
        <translation>Gespeichert: %1, %2.</translation>
    </message>
    <message>
        <source>Cancelled. Nothing was written.</source>
        <translation>Abgebrochen. Es wurde nichts geschrieben.</translation>
    </message>
    <message>
        <source>The recording cannot be read: %1</source>
        <translation>Die Aufzeichnung lässt sich nicht lesen: %1</translation>
    </message>
    <message>
        <source>The file cannot be written: %1</source>
        <translation>Die Datei lässt sich nicht schreiben: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::Recordings</name>
    <message>
        <source>Cannot open the recording</source>
        <translation>Die Aufzeichnung lässt sich nicht öffnen</translation>
    </message>
    <message>
        <source>%1 cannot be opened.</source>
        <translation>%1 lässt sich nicht öffnen.</translation>
    </message>
</context>
<context>
    <name>rollcall::SecretDialog</name>
    <message>
        <source>Enter a secret</source>
        <translation>Secret eingeben</translation>
    </message>
    <message>
        <source>Paste the value for “%1”. It replaces the one in the keychain right away. Without a keychain, it stays in memory until Rollcall quits.</source>
        <translation>Fügen Sie den Wert für „%1“ ein. Er ersetzt sofort den im Schlüsselbund. Ohne Schlüsselbund bleibt er im Arbeitsspeicher, bis Rollcall beendet wird.</translation>
    </message>
    <message>
        <source>Token, password or key</source>
        <translation>Token, Passwort oder Schlüssel</translation>
    </message>
    <message>
        <source>Keep in &amp;Memory</source>
        <translation>Im Arbeits&amp;speicher halten</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>Warten auf den Schlüsselbund…</translation>
    </message>
    <message>
        <source>Not stored: %1</source>
        <translation>Nicht gespeichert: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::SecretQuestions</name>
    <message>
        <source>Cannot apply the cluster file</source>
        <translation>Die Clusterdatei lässt sich nicht übernehmen</translation>
    </message>
    <message>
        <source>The cluster keeps using the old secret until its file is corrected.</source>
        <translation>Der Cluster nutzt das alte Secret, bis seine Datei korrigiert ist.</translation>
    </message>
    <message>
        <source>%1 needs the secret “%2”, but no keychain is running. Paste it here, and it stays in memory until Rollcall quits.</source>
        <translation>%1 braucht das Secret „%2“, aber es läuft kein Schlüsselbund. Fügen Sie es hier ein; es bleibt im Arbeitsspeicher, bis Rollcall beendet wird.</translation>
    </message>
    <message>
        <source>Remove the cluster</source>
        <translation>Cluster entfernen</translation>
    </message>
    <message>
        <source>Rollcall will stop watching %1 and drop it from the recent files. Its cluster file and history stay on disk.</source>
        <translation>Rollcall überwacht %1 dann nicht mehr und streicht ihn aus den zuletzt geöffneten Dateien. Clusterdatei und Verlauf bleiben erhalten.</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Keep Watching</source>
        <translation>Weiter überwachen</translation>
    </message>
    <message>
        <source>Remove its secrets too?</source>
        <translation>Auch seine Secrets entfernen?</translation>
    </message>
    <message>
        <source>No other open or recent cluster uses these secrets. Removing them cannot be undone, and does not revoke them on the server.</source>
        <translation>Kein anderer offener oder zuletzt geöffneter Cluster nutzt diese Secrets. Das Entfernen lässt sich nicht rückgängig machen und widerruft sie nicht auf dem Server.</translation>
    </message>
    <message>
        <source>Keychain entries</source>
        <translation>Schlüsselbund-Einträge</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>Behalten</translation>
    </message>
    <message>
        <source>These secrets were not removed</source>
        <translation>Diese Secrets wurden nicht entfernt</translation>
    </message>
</context>
<context>
    <name>rollcall::SettingsPage</name>
    <message>
        <source>Appearance</source>
        <translation>Darstellung</translation>
    </message>
    <message>
        <source>theme, dark mode, light, contrast, colours, text size, font, zoom</source>
        <translation>Farbschema, dunkel, hell, Kontrast, Farben, Textgröße, Schrift, Zoom</translation>
    </message>
    <message>
        <source>Notifications</source>
        <translation>Benachrichtigungen</translation>
    </message>
    <message>
        <source>mute, silence, quiet hours, do not disturb, alerts, reminders, tray, command</source>
        <translation>stumm, Ruhezeit, nicht stören, Alarme, Erinnerungen, Systemleiste, Befehl</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>Sprache</translation>
    </message>
    <message>
        <source>language, translation, locale, English, German</source>
        <translation>Sprache, Übersetzung, language, Englisch, Deutsch</translation>
    </message>
    <message>
        <source>Retention</source>
        <translation>Aufbewahrung</translation>
    </message>
    <message>
        <source>history, keep, disk space, storage, days</source>
        <translation>Historie, behalten, Speicherplatz, Tage</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>nodes, token, interval, timeout</source>
        <translation>Knoten, Token, Intervall, Zeitlimit</translation>
    </message>
    <message>
        <source>Keyboard</source>
        <translation>Tastatur</translation>
    </message>
    <message>
        <source>keys, shortcuts</source>
        <translation>Tasten, Tastenkürzel</translation>
    </message>
    <message>
        <source>Search the settings</source>
        <translation>Einstellungen durchsuchen</translation>
    </message>
    <message>
        <source>No setting matches. Escape shows all again.</source>
        <translation>Keine Einstellung passt. Escape zeigt wieder alle.</translation>
    </message>
    <message>
        <source>Like the desktop</source>
        <translation>Systemeinstellung</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Hell</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Dunkel</translation>
    </message>
    <message>
        <source>High contrast</source>
        <translation>Hoher Kontrast</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>How long the history of %1 is kept. Saved in its cluster file.</source>
        <translation>Wie lange die Messdaten von %1 aufbewahrt werden. Steht in seiner Clusterdatei.</translation>
    </message>
    <message>
        <source>Each cluster has its own retention. Open one to change it.</source>
        <translation>Jeder Cluster hat eigene Aufbewahrungszeiten. Öffnen Sie einen, um sie zu ändern.</translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n Tag</numerusform>
            <numerusform>%n Tage</numerusform>
        </translation>
    </message>
    <message>
        <source>The retention was not changed</source>
        <translation>Die Aufbewahrung wurde nicht geändert</translation>
    </message>
    <message>
        <source>Keep less history</source>
        <translation>Weniger Historie aufbewahren</translation>
    </message>
    <message>
        <source>Data of this kind that is older than %1 will be deleted. This cannot be undone.</source>
        <translation>Daten dieser Art, die älter als %1 sind, werden gelöscht. Das lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Delete Older Data</source>
        <translation>Ältere Daten löschen</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>preferences, options, configure</source>
        <translation>Optionen, konfigurieren</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>Farbschema</translation>
    </message>
    <message>
        <source>System</source>
        <translation>System</translation>
    </message>
    <message>
        <source>Text size</source>
        <translation>Textgröße</translation>
    </message>
    <message>
        <source>Display language</source>
        <translation>Anzeigesprache</translation>
    </message>
    <message>
        <source>Every sample</source>
        <translation>Einzelwerte</translation>
    </message>
    <message>
        <source>By minute</source>
        <translation>Minutenwerte</translation>
    </message>
    <message>
        <source>By hour, and incidents</source>
        <translation>Stundenwerte und Vorfälle</translation>
    </message>
    <message>
        <source>Alert channels</source>
        <translation>Alarmkanäle</translation>
    </message>
    <message>
        <source>chat, Slack, e-mail, webhook, phone, Apprise, heartbeat</source>
        <translation>Chat, Slack, E-Mail, Webhook, Handy, Apprise, Heartbeat</translation>
    </message>
</context>
<context>
    <name>rollcall::SetupDialog</name>
    <message>
        <source>New cluster</source>
        <translation>Neuer Cluster</translation>
    </message>
    <message>
        <source>&amp;Find Nodes</source>
        <translation>&amp;Knoten suchen</translation>
    </message>
    <message>
        <source>This file is not a list of addresses.</source>
        <translation>Diese Datei ist keine Adressliste.</translation>
    </message>
    <message>
        <source>Na&amp;me</source>
        <translation>Na&amp;me</translation>
    </message>
    <message>
        <source>&amp;Environment</source>
        <translation>&amp;Umgebung</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Datei</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Produktion</translation>
    </message>
    <message>
        <source>Staging</source>
        <translation>Staging</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Test</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Use the &amp;Editor…</source>
        <translation>&amp;Editor verwenden…</translation>
    </message>
    <message>
        <source>&amp;Keep It in Memory</source>
        <translation>Im &amp;Arbeitsspeicher halten</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>&amp;Zurück</translation>
    </message>
    <message>
        <source>Find the nodes</source>
        <translation>Knoten suchen</translation>
    </message>
    <message>
        <source>Give Rollcall read access (optional)</source>
        <translation>Rollcall Lesezugriff geben (optional)</translation>
    </message>
    <message>
        <source>Name the cluster</source>
        <translation>Cluster benennen</translation>
    </message>
    <message>
        <source>&amp;Save and Watch</source>
        <translation>&amp;Speichern und überwachen</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>&amp;Weiter</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>Warten auf den Schlüsselbund…</translation>
    </message>
    <message>
        <source>To try it out, use the built-in cluster: %1</source>
        <translation>Zum Ausprobieren eignet sich der eingebaute Cluster: %1</translation>
    </message>
    <message>
        <source>Asking…</source>
        <translation>Abfrage läuft…</translation>
    </message>
    <message>
        <source>This looks like a proxy. Paste the nodes behind it, or use a token to list them.</source>
        <translation>Das sieht nach einem Proxy aus. Fügen Sie die Knoten dahinter ein oder lassen Sie sie mit einem Token auflisten.</translation>
    </message>
    <message>
        <source>This looks like a proxy. Paste the nodes behind it.</source>
        <translation>Das sieht nach einem Proxy aus. Fügen Sie die Knoten dahinter ein.</translation>
    </message>
    <message>
        <source>No product was recognised. Rollcall will only check that these addresses answer.</source>
        <translation>Es wurde kein Produkt erkannt. Rollcall prüft nur, ob diese Adressen antworten.</translation>
    </message>
    <message>
        <source>%1 with one node.</source>
        <translation>%1 mit einem Knoten.</translation>
    </message>
    <message>
        <source>%1 with %2 nodes.</source>
        <translation>%1 mit %2 Knoten.</translation>
    </message>
    <message>
        <source>Tick those that do not answer if you want to watch them too.</source>
        <translation>Haken Sie die nicht antwortenden an, um auch sie zu überwachen.</translation>
    </message>
    <message>
        <source>If one is missing, paste it too.</source>
        <translation>Fehlt einer, fügen Sie ihn ebenfalls ein.</translation>
    </message>
    <message>
        <source>No credentials are stored. You can add them later by editing the cluster.</source>
        <translation>Es werden keine Zugangsdaten gespeichert. Sie können sie später beim Bearbeiten des Clusters ergänzen.</translation>
    </message>
    <message>
        <source>The proxy is left out: it cannot be watched through a jump host or with a pin of its own.</source>
        <translation>Der Proxy wird ausgelassen: Über einen Jump-Host oder mit eigenem Pin lässt er sich nicht überwachen.</translation>
    </message>
    <message>
        <source>%1 already exists. Choose another name.</source>
        <translation>%1 gibt es schon. Wählen Sie einen anderen Namen.</translation>
    </message>
    <message>
        <source>The secret was not stored: %1</source>
        <translation>Das Secret wurde nicht gespeichert: %1</translation>
    </message>
    <message>
        <source>No node can be reached yet. The next step is shown below.</source>
        <translation>Noch ist kein Knoten erreichbar. Der nächste Schritt steht unten.</translation>
    </message>
    <message>
        <source>Tick the nodes that you want to watch.</source>
        <translation>Haken Sie die Knoten an, die Sie überwachen möchten.</translation>
    </message>
    <message>
        <source>The secret is stored in the keychain, never in the file. Without a keychain, Rollcall asks for it at each start, so keep a copy.</source>
        <translation>Das Secret wird im Schlüsselbund gespeichert, nie in der Datei. Ohne Schlüsselbund fragt Rollcall bei jedem Start danach; bewahren Sie daher eine Kopie auf.</translation>
    </message>
    <message>
        <source>Paste the address of any node or of the site. You can also paste or drop a list: a table, an Ansible inventory, a hosts file, an nginx upstream block, Prometheus targets or the output of kubectl get pods -o wide.</source>
        <translation>Fügen Sie die Adresse eines Knotens oder der Website ein. Sie können auch eine Liste einfügen oder hierher ziehen: eine Tabelle, ein Ansible-Inventar, eine hosts-Datei, einen upstream-Block von nginx, Prometheus-Ziele oder die Ausgabe von kubectl get pods -o wide.</translation>
    </message>
    <message>
        <source>Rollcall contacts at most %1 servers. Choose a group or shorten the list.</source>
        <translation>Rollcall kontaktiert höchstens %1 Server. Wählen Sie eine Gruppe oder kürzen Sie die Liste.</translation>
    </message>
    <message>
        <source>Servers that were not recognised as its members are not ticked.</source>
        <translation>Server, die nicht als Mitglieder erkannt wurden, sind nicht angehakt.</translation>
    </message>
    <message>
        <source>%1 nodes of different products: %2.</source>
        <translation>%1 Knoten verschiedener Produkte: %2.</translation>
    </message>
    <message>
        <source>K&amp;ubernetes…</source>
        <translation>K&amp;ubernetes…</translation>
    </message>
</context>
<context>
    <name>rollcall::Shell</name>
    <message>
        <source>notifications are off</source>
        <translation>Benachrichtigungen sind aus</translation>
    </message>
    <message>
        <source>quiet hours until %1</source>
        <translation>Ruhezeit bis %1</translation>
    </message>
    <message>
        <source>You are looking at the past: %1</source>
        <translation>Sie sehen einen früheren Stand: %1</translation>
    </message>
    <message>
        <source>The verdict is from the past (%1). The page below it shows the present.</source>
        <translation>Die Kopfzeile zeigt einen früheren Stand (%1), die Seite darunter den aktuellen.</translation>
    </message>
    <message>
        <source>New, right now: %1</source>
        <translation>Soeben aufgetreten: %1</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>Another cluster is critical: %1</source>
        <translation>Ein anderer Cluster ist kritisch: %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>rollcall::StackGroupsModel</name>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>Function</source>
        <translation>Funktion</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutinen</translation>
    </message>
    <message>
        <source>Peer</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>Growth</source>
        <translation>Zuwachs</translation>
    </message>
    <message>
        <source>Everything else</source>
        <translation>Alle übrigen</translation>
    </message>
</context>
<context>
    <name>rollcall::StackReadings</name>
    <message>
        <source>A node is read at most once a minute. Try again in %1.</source>
        <translation>Ein Knoten wird höchstens einmal pro Minute gelesen. Versuchen Sie es in %1 erneut.</translation>
    </message>
    <message>
        <source>Stacks can only be read while the cluster is being watched.</source>
        <translation>Stacks lassen sich nur lesen, solange der Cluster überwacht wird.</translation>
    </message>
    <message>
        <source>To read stacks, set the metrics port to the one that serves /debug/pprof.</source>
        <translation>Um Stacks zu lesen, tragen Sie als Metrik-Port den Port von /debug/pprof ein.</translation>
    </message>
    <message>
        <source>No stacks came from /debug/pprof on the metrics port (%1).</source>
        <translation>/debug/pprof am Metrik-Port hat keine Stacks geliefert (%1).</translation>
    </message>
</context>
<context>
    <name>rollcall::StacksView</name>
    <message>
        <source>The stacks were read.</source>
        <translation>Die Stacks wurden gelesen.</translation>
    </message>
    <message>
        <source>Where they are</source>
        <translation>Wo sie stehen</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Read Stacks</source>
        <translation>Stacks lesen</translation>
    </message>
    <message>
        <source>Groups of goroutines</source>
        <translation>Gruppen von Goroutinen</translation>
    </message>
    <message>
        <source>Stack</source>
        <translation>Stack</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>The stack was copied.</source>
        <translation>Der Stack wurde kopiert.</translation>
    </message>
    <message>
        <source>No node reports its goroutines.</source>
        <translation>Kein Knoten meldet seine Goroutinen.</translation>
    </message>
    <message>
        <source>No stacks of this node were read at that time.</source>
        <translation>Zu dieser Zeit wurden keine Stacks dieses Knotens gelesen.</translation>
    </message>
    <message>
        <source>Read the stacks to see what this node&apos;s goroutines are doing.</source>
        <translation>Die Stacks zeigen, was die Goroutinen dieses Knotens gerade tun.</translation>
    </message>
    <message>
        <source>peer: %1</source>
        <translation>Vergleich: %1</translation>
    </message>
    <message>
        <source>incomplete</source>
        <translation>unvollständig</translation>
    </message>
    <message>
        <source>Read Again</source>
        <translation>Erneut lesen</translation>
    </message>
    <message>
        <source>Reading the stacks…</source>
        <translation>Stacks werden gelesen…</translation>
    </message>
</context>
<context>
    <name>rollcall::StepList</name>
    <message>
        <source>On this computer:</source>
        <translation>Auf diesem Rechner:</translation>
    </message>
    <message>
        <source>On %1:</source>
        <translation>Auf %1:</translation>
    </message>
    <message>
        <source>Copy the command of step %1</source>
        <translation>Befehl von Schritt %1 kopieren</translation>
    </message>
    <message>
        <source>Documentation</source>
        <translation>Dokumentation</translation>
    </message>
    <message>
        <source>See %1</source>
        <translation>Siehe %1</translation>
    </message>
    <message>
        <source>If you see</source>
        <translation>Ausgabe</translation>
    </message>
    <message>
        <source>It means</source>
        <translation>Bedeutung</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Ausführen</translation>
    </message>
    <message>
        <source>Read this over ssh, with one of the agreed commands</source>
        <translation>Über ssh auslesen, mit einem der erlaubten Befehle</translation>
    </message>
    <message>
        <source>Asking…</source>
        <translation>Abfrage läuft…</translation>
    </message>
</context>
<context>
    <name>rollcall::StepRunner</name>
    <message>
        <source>The step or its hosts changed in the meantime. Nothing was run.</source>
        <translation>Der Schritt oder seine Hosts haben sich inzwischen geändert. Nichts wurde ausgeführt.</translation>
    </message>
    <message>
        <source>Press Enter to run this, or Ctrl+C to leave it.</source>
        <translation>Eingabetaste führt dies aus, Strg+C bricht ab.</translation>
    </message>
    <message>
        <source>No terminal was found. Set the variable TERMINAL, or copy the commands.</source>
        <translation>Kein Terminal gefunden. Setzen Sie die Variable TERMINAL, oder kopieren Sie die Befehle.</translation>
    </message>
    <message>
        <source>This step is not safe now. Nothing was run.</source>
        <translation>Dieser Schritt ist jetzt nicht sicher. Es wurde nichts ausgeführt.</translation>
    </message>
</context>
<context>
    <name>rollcall::StepsView</name>
    <message>
        <source>What to do</source>
        <translation>Was zu tun ist</translation>
    </message>
</context>
<context>
    <name>rollcall::SummaryView</name>
    <message>
        <source>The summary of the period</source>
        <translation>Die Zusammenfassung des Zeitraums</translation>
    </message>
</context>
<context>
    <name>rollcall::TextGridView</name>
    <message>
        <source>differs</source>
        <translation>weicht ab</translation>
    </message>
</context>
<context>
    <name>rollcall::TimeBar</name>
    <message>
        <source>Speed</source>
        <translation>Tempo</translation>
    </message>
    <message>
        <source>Playback speed, in recorded seconds per second</source>
        <translation>Wiedergabetempo in aufgezeichneten Sekunden pro Sekunde</translation>
    </message>
    <message>
        <source>%1 ×</source>
        <translation>%1 ×</translation>
    </message>
    <message>
        <source>&amp;Play</source>
        <translation>&amp;Abspielen</translation>
    </message>
    <message>
        <source>P&amp;revious Change</source>
        <translation>&amp;Vorige Änderung</translation>
    </message>
    <message>
        <source>&amp;Next Change</source>
        <translation>&amp;Nächste Änderung</translation>
    </message>
    <message>
        <source>To the &amp;End</source>
        <translation>Zum &amp;Ende</translation>
    </message>
    <message>
        <source>Reading up to this moment: %1 %</source>
        <translation>Bis zu diesem Zeitpunkt wird gelesen: %1 %</translation>
    </message>
    <message>
        <source>Read: %1 %</source>
        <translation>Gelesen: %1 %</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Anhalten</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>Live</translation>
    </message>
    <message>
        <source>Return to the present (End). Drag the strip to see the last 24 hours.</source>
        <translation>Zurück zur Live-Ansicht (Ende). Ziehen Sie an der Zeitleiste, um die letzten 24 Stunden zu sehen.</translation>
    </message>
    <message>
        <source>To the &amp;Start</source>
        <translation>Zum &amp;Anfang</translation>
    </message>
    <message>
        <source>Return to &amp;Live</source>
        <translation>Zurück zu &amp;Live</translation>
    </message>
</context>
<context>
    <name>rollcall::TimeSlider</name>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>not recorded</source>
        <translation>nicht aufgezeichnet</translation>
    </message>
</context>
<context>
    <name>rollcall::Tray</name>
    <message>
        <source>&amp;Show</source>
        <translation>An&amp;zeigen</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Anhalten</translation>
    </message>
    <message>
        <source>&amp;Acknowledge All</source>
        <translation>Alles &amp;bestätigen</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Beenden</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>No cluster is being watched</source>
        <translation>Kein Cluster wird überwacht</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendPanel</name>
    <message>
        <source>Trends</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>last hour</source>
        <translation>letzte Stunde</translation>
    </message>
    <message>
        <source>last %1 min</source>
        <translation>letzte %1 Min.</translation>
    </message>
    <message>
        <source>last minute</source>
        <translation>letzte Minute</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Ansicht</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>Diagramm</translation>
    </message>
    <message>
        <source>The chart appears here once figures are stored.</source>
        <translation>Das Diagramm erscheint hier, sobald Messwerte gespeichert sind.</translation>
    </message>
    <message>
        <source>What users do</source>
        <translation>Was Benutzer tun</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendsModel</name>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 h</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 d</translation>
    </message>
    <message>
        <source>%1 y</source>
        <translation>%1 J.</translation>
    </message>
    <message>
        <source>%1 (from Prometheus)</source>
        <translation>%1 (aus Prometheus)</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendsPage</name>
    <message>
        <source>Trends – %1</source>
        <translation>Verlauf – %1</translation>
    </message>
    <message>
        <source>Trends</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>Kein Cluster ist geöffnet</translation>
    </message>
    <message>
        <source>Goroutines, latency and memory of a cluster&apos;s nodes appear here over time.</source>
        <translation>Hier erscheinen Goroutinen, Latenz und Speicher der Knoten im Zeitverlauf.</translation>
    </message>
    <message>
        <source>No history is kept</source>
        <translation>Es wird kein Verlauf gespeichert</translation>
    </message>
    <message>
        <source>Nothing is stored for this cluster.</source>
        <translation>Von diesem Cluster wird nichts gespeichert.</translation>
    </message>
    <message>
        <source>Reading the history…</source>
        <translation>Der Verlauf wird gelesen…</translation>
    </message>
    <message>
        <source>Collecting history</source>
        <translation>Der Verlauf wird gesammelt</translation>
    </message>
    <message>
        <source>First samples appear within a minute.</source>
        <translation>Die ersten Werte erscheinen innerhalb einer Minute.</translation>
    </message>
    <message>
        <source>&amp;Open a cluster file…</source>
        <translation>Clusterdatei &amp;öffnen…</translation>
    </message>
    <message>
        <source>&amp;Back to the board</source>
        <translation>Zurück zur Übersich&amp;t</translation>
    </message>
    <message>
        <source>%1 is shown</source>
        <translation>%1 wird angezeigt</translation>
    </message>
    <message>
        <source>%1 is hidden</source>
        <translation>%1 ist ausgeblendet</translation>
    </message>
    <message>
        <source>The threshold was not changed</source>
        <translation>Der Schwellenwert wurde nicht geändert</translation>
    </message>
    <message>
        <source>Move the threshold</source>
        <translation>Schwellenwert ändern</translation>
    </message>
    <message>
        <source>%1 is a production cluster. A node with %2 or more goroutines will be reported.</source>
        <translation>%1 ist ein Produktionscluster. Ab %2 Goroutinen wird ein Knoten gemeldet.</translation>
    </message>
    <message>
        <source>Set to %1</source>
        <translation>Auf %1 setzen</translation>
    </message>
    <message>
        <source>Save the visible charts</source>
        <translation>Sichtbare Diagramme speichern</translation>
    </message>
    <message>
        <source>Cannot save</source>
        <translation>Speichern nicht möglich</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Saved to %1</source>
        <translation>Gespeichert in %1</translation>
    </message>
    <message>
        <source>Zoom &amp;In</source>
        <translation>&amp;Hineinzoomen</translation>
    </message>
    <message>
        <source>Zoom &amp;Back</source>
        <translation>&amp;Zurückzoomen</translation>
    </message>
    <message>
        <source>&amp;Earlier</source>
        <translation>&amp;Früher</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>&amp;Später</translation>
    </message>
    <message>
        <source>&amp;Previous Event</source>
        <translation>&amp;Voriges Ereignis</translation>
    </message>
    <message>
        <source>&amp;Next Event</source>
        <translation>&amp;Nächstes Ereignis</translation>
    </message>
    <message>
        <source>Show &amp;Alone</source>
        <translation>&amp;Einzeln anzeigen</translation>
    </message>
    <message>
        <source>&amp;Move the Threshold to %1</source>
        <translation>Sch&amp;wellenwert auf %1 setzen</translation>
    </message>
    <message>
        <source>Set the &amp;Threshold…</source>
        <translation>Schwellenwert e&amp;instellen…</translation>
    </message>
    <message>
        <source>Drag to zoom, double-click to zoom out, drag below a chart to move in time, arrow keys for the crosshair, right-click or Menu key for more.</source>
        <translation>Ziehen: hineinzoomen. Doppelklick: zurückzoomen. Unter einem Diagramm ziehen: in der Zeit bewegen. Pfeiltasten: Fadenkreuz. Rechtsklick oder Menütaste: alles Weitere.</translation>
    </message>
    <message>
        <source>Show the Board at This &amp;Time</source>
        <translation>Übersich&amp;t zu diesem Zeitpunkt anzeigen</translation>
    </message>
    <message>
        <source>goroutines, charts, graphs, metrics, latency, memory, leak, last night, threshold</source>
        <translation>Goroutinen, Diagramme, Metriken, Latenz, Speicher, Leck, letzte Nacht, Schwellenwert</translation>
    </message>
    <message>
        <source>Activities</source>
        <translation>Aktivitäten</translation>
    </message>
    <message>
        <source>Sh&amp;ow All</source>
        <translation>&amp;Alle anzeigen</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendsSide</name>
    <message>
        <source>No events</source>
        <translation>Keine Ereignisse</translation>
    </message>
    <message numerus="yes">
        <source>%n event(s)</source>
        <translation>
            <numerusform>%n Ereignis</numerusform>
            <numerusform>%n Ereignisse</numerusform>
        </translation>
    </message>
    <message>
        <source>No later event in this range</source>
        <translation>Kein späteres Ereignis in diesem Zeitraum</translation>
    </message>
    <message>
        <source>No earlier event in this range</source>
        <translation>Kein früheres Ereignis in diesem Zeitraum</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Previous event ([ or P)</source>
        <translation>Voriges Ereignis ([ oder P)</translation>
    </message>
    <message>
        <source>Next event (] or N)</source>
        <translation>Nächstes Ereignis (] oder N)</translation>
    </message>
    <message>
        <source>Events in this range</source>
        <translation>Ereignisse in diesem Zeitraum</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendsToolbar</name>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>Last %1</source>
        <translation>Letzte %1</translation>
    </message>
    <message>
        <source>&amp;Zoom back</source>
        <translation>Z&amp;urückzoomen</translation>
    </message>
    <message>
        <source>Back to the previous range (Backspace, double-click)</source>
        <translation>Zurück zum Zeitraum davor (Rücktaste, Doppelklick)</translation>
    </message>
    <message>
        <source>Follow &amp;now</source>
        <translation>&amp;Mitlaufen</translation>
    </message>
    <message>
        <source>Move to now and stay there</source>
        <translation>Immer die neuesten Werte anzeigen</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>Threshold of goroutines</source>
        <translation>Schwellenwert für Goroutinen</translation>
    </message>
    <message>
        <source>A node with more goroutines than this is reported. Press Enter to set it.</source>
        <translation>Knoten mit mehr Goroutinen werden gemeldet. Mit der Eingabetaste übernehmen.</translation>
    </message>
    <message>
        <source>Th&amp;reshold</source>
        <translation>S&amp;chwellenwert</translation>
    </message>
    <message>
        <source>Set</source>
        <translation>Setzen</translation>
    </message>
    <message>
        <source>&amp;Charts</source>
        <translation>D&amp;iagramme</translation>
    </message>
    <message>
        <source>Which metrics are shown</source>
        <translation>Angezeigte Metriken</translation>
    </message>
    <message>
        <source>E&amp;xport</source>
        <translation>E&amp;xport</translation>
    </message>
    <message>
        <source>Save the visible charts</source>
        <translation>Sichtbare Diagramme speichern</translation>
    </message>
    <message>
        <source>As &amp;PNG…</source>
        <translation>Als &amp;PNG…</translation>
    </message>
    <message>
        <source>As &amp;SVG…</source>
        <translation>Als &amp;SVG…</translation>
    </message>
    <message>
        <source>As &amp;CSV…</source>
        <translation>Als &amp;CSV…</translation>
    </message>
    <message>
        <source>Follow the &amp;moment</source>
        <translation>&amp;Mitlaufen</translation>
    </message>
    <message>
        <source>Move to the chosen moment of the recording and stay there</source>
        <translation>Dem gewählten Zeitpunkt der Aufzeichnung folgen</translation>
    </message>
    <message>
        <source>This is a recording: its threshold cannot be changed.</source>
        <translation>In einer Aufzeichnung lässt sich der Schwellenwert nicht ändern.</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Ansicht</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>Überblick</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutinen</translation>
    </message>
    <message>
        <source>Time range</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Mehr</translation>
    </message>
    <message>
        <source>Longer time ranges</source>
        <translation>Längere Zeiträume</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Benutzer</translation>
    </message>
</context>
<context>
    <name>rollcall::TrustQuestions</name>
    <message>
        <source>May “%1” send this?</source>
        <translation>Darf „%1“ das senden?</translation>
    </message>
    <message>
        <source>The cluster file %1 wants to send what is listed here. Whoever runs these servers can then use it. Agree only if you know the file and the servers. If you decline, the cluster is still watched, but some information stays unknown.</source>
        <translation>Die Clusterdatei %1 möchte die folgenden Daten senden. Wer diese Server betreibt, kann sie dann verwenden. Stimmen Sie nur zu, wenn Sie die Datei und die Server kennen. Auch ohne Zustimmung wird der Cluster überwacht, einige Informationen fehlen dann aber.</translation>
    </message>
    <message>
        <source>Your earlier consent cannot be read any more, so you are asked again.</source>
        <translation>Ihre früheren Zustimmungen sind nicht mehr lesbar, deshalb werden Sie noch einmal gefragt.</translation>
    </message>
    <message numerus="yes">
        <source>%n more question(s) will follow.</source>
        <translation>
            <numerusform>Es folgt %n weitere Frage.</numerusform>
            <numerusform>Es folgen %n weitere Fragen.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Agree</source>
        <translation>&amp;Zustimmen</translation>
    </message>
    <message>
        <source>&amp;Not Now</source>
        <translation>&amp;Nicht jetzt</translation>
    </message>
    <message>
        <source>This holds until Rollcall ends</source>
        <translation>Das gilt, bis Rollcall beendet wird</translation>
    </message>
    <message>
        <source>Your consent could not be saved, so you will be asked again.</source>
        <translation>Ihre Zustimmung konnte nicht gespeichert werden, Sie werden also wieder gefragt.</translation>
    </message>
    <message>
        <source>A read-only command over ssh, to fetch the recorder&apos;s history</source>
        <translation>Ein nur lesender Befehl über ssh, der den Verlauf des Rekorders holt</translation>
    </message>
</context>
<context>
    <name>rollcall::UsersModel</name>
    <message>
        <source>Activity</source>
        <translation>Aktivität</translation>
    </message>
    <message>
        <source>Succeeded, last hour</source>
        <translation>Erfolgreich, letzte Stunde</translation>
    </message>
    <message>
        <source>A minute</source>
        <translation>Pro Minute</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Mean time</source>
        <translation>Ø Dauer</translation>
    </message>
    <message>
        <source>Failing</source>
        <translation>Schlägt fehl</translation>
    </message>
    <message>
        <source>Slow</source>
        <translation>Langsam</translation>
    </message>
    <message>
        <source>No recent success</source>
        <translation>Zuletzt kein Erfolg</translation>
    </message>
    <message>
        <source>No recent attempts</source>
        <translation>Zuletzt keine Versuche</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message numerus="yes">
        <source>%Ln connection(s)</source>
        <translation>
            <numerusform>%Ln Verbindung</numerusform>
            <numerusform>%Ln Verbindungen</numerusform>
        </translation>
    </message>
    <message>
        <source>Only failures show</source>
        <translation>Nur Fehler sind erkennbar</translation>
    </message>
    <message>
        <source>Shows only in the logs.</source>
        <translation>Nur in den Logs erkennbar.</translation>
    </message>
    <message>
        <source>No figures</source>
        <translation>Keine Messwerte</translation>
    </message>
    <message>
        <source>The metrics of these nodes do not count what users do.</source>
        <translation>Die Metriken dieser Knoten zählen nicht, was Benutzer tun.</translation>
    </message>
    <message>
        <source>Allow reading them</source>
        <translation>Lesen erlauben</translation>
    </message>
    <message>
        <source>Succeeded, last %1 min</source>
        <translation>Erfolgreich, letzte %1 min</translation>
    </message>
</context>
<context>
    <name>rollcall::WindowActions</name>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Datei</translation>
    </message>
    <message>
        <source>&amp;New Cluster…</source>
        <translation>&amp;Neuer Cluster…</translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation>Ö&amp;ffnen…</translation>
    </message>
    <message>
        <source>Open &amp;Recent</source>
        <translation>&amp;Zuletzt geöffnet</translation>
    </message>
    <message>
        <source>&amp;Edit Cluster File…</source>
        <translation>Clusterdatei &amp;bearbeiten…</translation>
    </message>
    <message>
        <source>&amp;Close Cluster</source>
        <translation>Cluster &amp;schließen</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Beenden</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ansicht</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>&amp;Zurück</translation>
    </message>
    <message>
        <source>&amp;Find…</source>
        <translation>Su&amp;chen…</translation>
    </message>
    <message>
        <source>Fi&amp;lter</source>
        <translation>Fi&amp;lter</translation>
    </message>
    <message>
        <source>&amp;Tiles</source>
        <translation>&amp;Kacheln</translation>
    </message>
    <message>
        <source>L&amp;ist</source>
        <translation>L&amp;iste</translation>
    </message>
    <message>
        <source>&amp;Wall (Full Screen)</source>
        <translation>&amp;Wandmonitor (Vollbild)</translation>
    </message>
    <message>
        <source>T&amp;heme</source>
        <translation>&amp;Farbschema</translation>
    </message>
    <message>
        <source>Like the &amp;Desktop</source>
        <translation>&amp;Systemeinstellung</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>&amp;Hell</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>&amp;Dunkel</translation>
    </message>
    <message>
        <source>&amp;High Contrast</source>
        <translation>Hoher &amp;Kontrast</translation>
    </message>
    <message>
        <source>&amp;Larger Text</source>
        <translation>&amp;Größere Schrift</translation>
    </message>
    <message>
        <source>&amp;Smaller Text</source>
        <translation>Kleinere &amp;Schrift</translation>
    </message>
    <message>
        <source>&amp;Normal Text</source>
        <translation>&amp;Normale Schrift</translation>
    </message>
    <message>
        <source>&amp;Watch</source>
        <translation>Ü&amp;berwachung</translation>
    </message>
    <message>
        <source>&amp;Probe Now</source>
        <translation>&amp;Jetzt abfragen</translation>
    </message>
    <message>
        <source>P&amp;ause</source>
        <translation>P&amp;ausieren</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hilfe</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>&amp;Tastenkürzel</translation>
    </message>
    <message>
        <source>&amp;About Rollcall</source>
        <translation>&amp;Über Rollcall</translation>
    </message>
    <message>
        <source>No recent clusters</source>
        <translation>Keine zuletzt geöffneten Cluster</translation>
    </message>
    <message>
        <source>&amp;Gossip</source>
        <translation>&amp;Gossip</translation>
    </message>
    <message>
        <source>About Rollcall</source>
        <translation>Über Rollcall</translation>
    </message>
    <message>
        <source>Rollcall %1</source>
        <translation>Rollcall %1</translation>
    </message>
    <message>
        <source>Watches the nodes of self-hosted clusters one by one and says what is wrong.

Free software: GNU General Public License, version 3 or later. No account, no telemetry, no calls to anything but the clusters you open.</source>
        <translation>Überwacht die Knoten selbst betriebener Cluster einzeln und sagt, was nicht stimmt.

Freie Software: GNU General Public License, Version 3 oder neuer. Kein Konto, keine Telemetrie, Verbindungen nur zu den geöffneten Clustern.</translation>
    </message>
    <message>
        <source>I&amp;ncidents</source>
        <translation>&amp;Vorfälle</translation>
    </message>
    <message>
        <source>Tr&amp;ends</source>
        <translation>V&amp;erlauf</translation>
    </message>
    <message>
        <source>&amp;Notifications…</source>
        <translation>&amp;Benachrichtigungen…</translation>
    </message>
    <message>
        <source>E&amp;xport Recording…</source>
        <translation>Aufzeichnung e&amp;xportieren…</translation>
    </message>
    <message>
        <source>Open Recor&amp;ding…</source>
        <translation>Aufzeichnun&amp;g öffnen…</translation>
    </message>
    <message>
        <source>&amp;Close Recording</source>
        <translation>Aufzeichnung &amp;schließen</translation>
    </message>
    <message>
        <source>G&amp;uide</source>
        <translation>Anleit&amp;ung</translation>
    </message>
    <message>
        <source>&amp;Bundle</source>
        <translation>&amp;Bundle</translation>
    </message>
    <message>
        <source>&amp;All Clusters</source>
        <translation>&amp;Alle Cluster</translation>
    </message>
    <message>
        <source>B&amp;oard</source>
        <translation>Übersich&amp;t</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>fullscreen, kiosk, TV, big screen</source>
        <translation>Vollbild, Kiosk, Fernseher, großer Bildschirm</translation>
    </message>
    <message>
        <source>colours, theme, mode</source>
        <translation>Farben, Farbschema, Modus</translation>
    </message>
    <message>
        <source>stop, resume, mute</source>
        <translation>anhalten, fortsetzen, stumm</translation>
    </message>
    <message>
        <source>refresh, reload, check, ask</source>
        <translation>aktualisieren, neu laden, prüfen, abfragen</translation>
    </message>
    <message>
        <source>&amp;Maintenance…</source>
        <translation>&amp;Wartung…</translation>
    </message>
    <message>
        <source>mute, silence, snooze, downtime, window</source>
        <translation>stumm, Ruhe, Ausfallzeit, Wartungsfenster</translation>
    </message>
    <message>
        <source>&amp;Secrets…</source>
        <translation>Se&amp;crets…</translation>
    </message>
    <message>
        <source>Remo&amp;ve Cluster…</source>
        <translation>Cluster ent&amp;fernen…</translation>
    </message>
    <message>
        <source>&amp;Help for This Page</source>
        <translation>&amp;Hilfe zu dieser Seite</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>Open Bundle…</source>
        <translation>Bundle öffnen…</translation>
    </message>
    <message>
        <source>Audit</source>
        <translation>Audit</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleich</translation>
    </message>
</context>
</TS>
