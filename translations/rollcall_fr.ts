<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="fr" sourcelanguage="en">
<context>
    <name>AccessHelp</name>
    <message>
        <source>Ask the administrator to give this user read access.</source>
        <translation>Demandez à l’administrateur un accès en lecture pour cet utilisateur.</translation>
    </message>
    <message>
        <source>Health checks need no token. With one, Rollcall also compares the nodes&apos; member lists, configuration, schema and plugins.</source>
        <translation>Les contrôles de santé n’exigent pas de jeton. Avec un jeton, Rollcall compare aussi les listes de membres, la configuration, le schéma et les plugins des nœuds.</translation>
    </message>
    <message>
        <source>Add the account to the Viewer role in System Console &gt; User Management &gt; Delegated Granular Administration (System Roles before version 10). This needs an Enterprise licence.</source>
        <translation>Attribuez au compte le rôle Viewer dans System Console &gt; User Management &gt; Delegated Granular Administration (System Roles avant la version 10). Une licence Enterprise est requise.</translation>
    </message>
    <message>
        <source>Health checks need no credentials. With them, Rollcall also compares the nodes&apos; versions.</source>
        <translation>Les contrôles de santé n’exigent pas d’identifiants. S’il en a, Rollcall compare aussi les versions des nœuds.</translation>
    </message>
    <message>
        <source>As a user without projects, open Edit profile &gt; Access tokens and add a token with only the scope read_user.</source>
        <translation>Avec un utilisateur sans projet, ouvrez Edit profile &gt; Access tokens et ajoutez un jeton limité à la portée read_user.</translation>
    </message>
    <message>
        <source>As a user in no team, create an application token in the profile. Enter it as the password.</source>
        <translation>Avec un utilisateur sans équipe, créez un jeton d’application dans le profil. Saisissez-le comme mot de passe.</translation>
    </message>
    <message>
        <source>Only the start-up check of versions before 4.3 needs a user.</source>
        <translation>Seul le contrôle de démarrage des versions antérieures à 4.3 exige un utilisateur.</translation>
    </message>
    <message>
        <source>In the Carbon console, add a user under Users and Roles, with only the role Internal/everyone.</source>
        <translation>Dans la console Carbon, ajoutez un utilisateur sous Users and Roles, avec le seul rôle Internal/everyone.</translation>
    </message>
    <message>
        <source>Health checks need no credentials. With them, Rollcall also lists the deployed applications.</source>
        <translation>Les contrôles de santé n’exigent pas d’identifiants. S’il en a, Rollcall liste aussi les applications déployées.</translation>
    </message>
    <message>
        <source>member list</source>
        <translation>liste des membres</translation>
    </message>
    <message>
        <source>schema version</source>
        <translation>version du schéma</translation>
    </message>
    <message>
        <source>plugins</source>
        <translation>plugins</translation>
    </message>
    <message>
        <source>configuration</source>
        <translation>configuration</translation>
    </message>
    <message>
        <source>version</source>
        <translation>version</translation>
    </message>
    <message>
        <source>start-up check</source>
        <translation>contrôle de démarrage</translation>
    </message>
    <message>
        <source>applications</source>
        <translation>applications</translation>
    </message>
    <message>
        <source>Add this to conf/deployment.toml and restart. A list of users replaces the built-in admin, so the first entry keeps an administrator; leave it out if the file already lists one. Older versions ignore the last setting and let every user write.</source>
        <translation>Ajoutez ceci à conf/deployment.toml et redémarrez. Une liste d’utilisateurs remplace le compte admin intégré&#xa0;; la première entrée conserve donc un administrateur. Omettez-la si le fichier en contient déjà un. Les anciennes versions ignorent le dernier paramètre et laissent tout utilisateur écrire.</translation>
    </message>
    <message>
        <source>Add this computer&apos;s address to gitlab_rails[&apos;monitoring_whitelist&apos;] in gitlab.rb.</source>
        <translation>Ajoutez l’adresse de cet ordinateur à gitlab_rails[&apos;monitoring_whitelist&apos;] dans gitlab.rb.</translation>
    </message>
    <message>
        <source>1. Enable System Console &gt; Integrations &gt; Bot Accounts. If the console is read-only, set EnableBotAccountCreation in config.json on every node and reload the configuration.
2. In a team, add the bot &quot;rollcall&quot; under Integrations &gt; Bot Accounts and copy its token.
3. %1
Or, after step 1 and mmctl auth login:</source>
        <translation>1. Activez System Console &gt; Integrations &gt; Bot Accounts. Si la console est en lecture seule, définissez EnableBotAccountCreation dans config.json sur chaque nœud et rechargez la configuration.
2. Dans une équipe, ajoutez le bot « rollcall » sous Integrations &gt; Bot Accounts et copiez son jeton.
3. %1
Ou, après l’étape 1 et mmctl auth login :</translation>
    </message>
</context>
<context>
    <name>Accessibility</name>
    <message>
        <source>%1: from %2 to %3</source>
        <translation>%1&#xa0;: de %2 à %3</translation>
    </message>
    <message>
        <source>No values</source>
        <translation>Aucune valeur</translation>
    </message>
    <message>
        <source>Chosen: %1</source>
        <translation>Sélection&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>Application</name>
    <message>
        <source>The built-in cluster cannot be started</source>
        <translation>Impossible de démarrer le cluster intégré</translation>
    </message>
    <message>
        <source>This is a demonstration. Break something in the Faults menu, or try another product there.</source>
        <translation>Ceci est une démonstration. Le menu Pannes permet de provoquer une panne ou d’essayer un autre produit.</translation>
    </message>
    <message>
        <source>This is a demonstration. Break something in the Faults menu, or rehearse an upgrade in the Guide. To watch your own, choose File &gt; New Cluster.</source>
        <translation>Ceci est une démonstration. Provoquez une panne (menu Pannes) ou simulez une mise à niveau dans le Guide. Pour surveiller votre cluster&#xa0;: Fichier &gt; Nouveau cluster.</translation>
    </message>
    <message>
        <source>The built-in cluster is closed.</source>
        <translation>Le cluster intégré est fermé.</translation>
    </message>
    <message>
        <source>Not reopened</source>
        <translation>Fichiers non rouverts</translation>
    </message>
    <message>
        <source>Rollcall stopped unexpectedly while it was opening these files. To try again, open them from the File menu.</source>
        <translation>Rollcall s’est arrêté inopinément en ouvrant ces fichiers. Pour réessayer, ouvrez-les depuis le menu Fichier.</translation>
    </message>
    <message>
        <source>All Products in One</source>
        <translation>Tous les produits réunis</translation>
    </message>
    <message>
        <source>Restart As</source>
        <translation>Redémarrer en tant que</translation>
    </message>
    <message>
        <source>Restarts the built-in cluster as another product or version</source>
        <translation>Redémarre le cluster intégré avec un autre produit ou une autre version</translation>
    </message>
    <message>
        <source>Mend Everything</source>
        <translation>Tout réparer</translation>
    </message>
    <message>
        <source>Removes every fault from the built-in cluster</source>
        <translation>Supprime toutes les pannes du cluster intégré</translation>
    </message>
    <message>
        <source>F&amp;aults</source>
        <translation>&amp;Pannes</translation>
    </message>
    <message>
        <source>The fault cannot be started</source>
        <translation>Impossible de déclencher la panne</translation>
    </message>
    <message>
        <source>All Nodes</source>
        <translation>Tous les nœuds</translation>
    </message>
</context>
<context>
    <name>BeliefMatrix</name>
    <message>
        <source>%1 itself</source>
        <translation>%1 lui-même</translation>
    </message>
    <message>
        <source>%1 by its API</source>
        <translation>%1 selon son API</translation>
    </message>
    <message>
        <source>%1 by gossip</source>
        <translation>%1 selon le gossip</translation>
    </message>
    <message>
        <source>%1, by its API, %2 ago</source>
        <translation>%1, selon son API, il y a %2</translation>
    </message>
    <message>
        <source>%1, by gossip, %2 ago</source>
        <translation>%1, selon le gossip, il y a %2</translation>
    </message>
    <message>
        <source>%1 and not heard since</source>
        <translation>%1, sans nouvelles depuis</translation>
    </message>
    <message>
        <source>the two differ</source>
        <translation>les deux divergent</translation>
    </message>
    <message>
        <source>Its list is %1 old. It could not be read since then.</source>
        <translation>Sa liste date de %1. Elle n’a pas pu être lue depuis.</translation>
    </message>
    <message>
        <source>Its list is not known.</source>
        <translation>Sa liste est inconnue.</translation>
    </message>
    <message>
        <source>not in the cluster file</source>
        <translation>absent du fichier de cluster</translation>
    </message>
    <message>
        <source>itself</source>
        <translation>lui-même</translation>
    </message>
    <message>
        <source>API: %1, gossip: %2</source>
        <translation>API&#xa0;: %1, gossip&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 (old)</source>
        <translation>%1 (ancien)</translation>
    </message>
    <message>
        <source>row sees column</source>
        <translation>la ligne voit la colonne</translation>
    </message>
</context>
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
            <numerusform>%n nœud sain</numerusform>
            <numerusform>%n nœuds sains</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n nœud</numerusform>
            <numerusform>%n nœuds</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n need(s) attention</source>
        <translation>
            <numerusform>%n à examiner</numerusform>
            <numerusform>%n à examiner</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>BundleComparison</name>
    <message>
        <source>It has no version or configuration of any node. Choose a bundle or a support packet.</source>
        <translation>Le fichier ne contient la version ou la configuration d’aucun nœud. Choisissez une archive de diagnostic ou un paquet de support.</translation>
    </message>
    <message>
        <source>%1 (before)</source>
        <translation>%1 (avant)</translation>
    </message>
    <message>
        <source>%1 (after)</source>
        <translation>%1 (après)</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Avant</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Après</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nœuds</translation>
    </message>
    <message>
        <source>%1, different</source>
        <translation>%1, différent</translation>
    </message>
    <message>
        <source>Nothing could be compared</source>
        <translation>Rien n’a pu être comparé</translation>
    </message>
    <message>
        <source>No differences in what could be read from %1.</source>
        <translation>Aucune différence dans ce qui a pu être lu sur %1.</translation>
    </message>
    <message>
        <source>Cannot read %1</source>
        <translation>Impossible de lire %1</translation>
    </message>
    <message>
        <source>Not read in %1: %2</source>
        <translation>Non lu dans %1 : %2</translation>
    </message>
</context>
<context>
    <name>ClusterFile</name>
    <message>
        <source>not saved, because it could not be read again: %1</source>
        <translation>non enregistré, car impossible à relire&#xa0;: %1</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>écriture impossible&#xa0;: %1</translation>
    </message>
    <message>
        <source>an object with caFile, pin, clientCertificate or clientKey</source>
        <translation>un objet avec caFile, pin, clientCertificate ou clientKey</translation>
    </message>
    <message>
        <source>&quot;sha256//&quot; and the base64 of the 32 bytes of a public key&apos;s SHA-256</source>
        <translation>&quot;sha256//&quot; suivi des 32 octets du SHA-256 d’une clé publique, en base64</translation>
    </message>
    <message>
        <source>a path that begins with /</source>
        <translation>un chemin commençant par /</translation>
    </message>
    <message>
        <source>an object such as { &quot;port&quot;: 8074, &quot;key&quot;: secret reference }, or false</source>
        <translation>un objet tel que { &quot;port&quot;: 8074, &quot;key&quot;: référence de secret }, ou false</translation>
    </message>
    <message>
        <source>the gossip label: text of 1 to 255 bytes</source>
        <translation>l’étiquette gossip&#xa0;: un texte de 1 à 255 octets</translation>
    </message>
    <message>
        <source>an object such as { &quot;kind&quot;: &quot;tarball&quot;, &quot;service&quot;: &quot;mattermost&quot; }</source>
        <translation>un objet tel que { &quot;kind&quot;: &quot;tarball&quot;, &quot;service&quot;: &quot;mattermost&quot; }</translation>
    </message>
    <message>
        <source>an absolute path on the node</source>
        <translation>un chemin absolu sur le nœud</translation>
    </message>
    <message>
        <source>the name of a service or a container</source>
        <translation>le nom d’un service ou d’un conteneur</translation>
    </message>
    <message>
        <source>an object with raw, minute or hour</source>
        <translation>un objet avec raw, minute ou hour</translation>
    </message>
    <message>
        <source>expected raw to be no longer than minute, and minute no longer than hour</source>
        <translation>raw ne doit pas dépasser minute, ni minute dépasser hour</translation>
    </message>
    <message>
        <source>expected a code such as clock.skew</source>
        <translation>attendu&#xa0;: un code tel que clock.skew</translation>
    </message>
    <message>
        <source>unknown code; the nearest known one is %1</source>
        <translation>code inconnu&#xa0;; le plus proche est %1</translation>
    </message>
    <message>
        <source>an object from code to info, warning or critical</source>
        <translation>un objet associant des codes à info, warning ou critical</translation>
    </message>
    <message>
        <source>an object of thresholds</source>
        <translation>un objet contenant des seuils</translation>
    </message>
    <message>
        <source>expected tlsCritical to be no longer than tlsWarning</source>
        <translation>tlsCritical ne doit pas dépasser tlsWarning</translation>
    </message>
    <message>
        <source>an object such as { &quot;term&quot;: TEXT, &quot;minimum&quot;: 1 }</source>
        <translation>un objet tel que { &quot;term&quot;: TEXTE, &quot;minimum&quot;: 1 }</translation>
    </message>
    <message>
        <source>a text to search for</source>
        <translation>un texte à rechercher</translation>
    </message>
    <message>
        <source>an object { &quot;team&quot;: NAME, &quot;channel&quot;: NAME }</source>
        <translation>un objet { &quot;team&quot;: NOM, &quot;channel&quot;: NOM }</translation>
    </message>
    <message>
        <source>the name of a team</source>
        <translation>le nom d’une équipe</translation>
    </message>
    <message>
        <source>the name of a channel</source>
        <translation>le nom d’un canal</translation>
    </message>
    <message>
        <source>clientKey needs clientCertificate beside it</source>
        <translation>clientKey doit être accompagné de clientCertificate</translation>
    </message>
    <message>
        <source>an object { &quot;url&quot;: URL, &quot;token&quot;: secret reference }</source>
        <translation>un objet { &quot;url&quot;: URL, &quot;token&quot;: référence de secret }</translation>
    </message>
    <message>
        <source>expected token or login, not both</source>
        <translation>attendu&#xa0;: token ou login, pas les deux</translation>
    </message>
    <message>
        <source>an object with proxy or database; each node has its own ssh</source>
        <translation>un objet avec proxy ou database&#xa0;; chaque nœud a son propre ssh</translation>
    </message>
    <message>
        <source>user@host, a host of the ssh configuration, or true for the host of url</source>
        <translation>utilisateur@hôte, un hôte de la configuration ssh, ou true pour l’hôte de l’url</translation>
    </message>
    <message>
        <source>expected user@host: ssh cannot use the host of url</source>
        <translation>attendu&#xa0;: utilisateur@hôte&#xa0;; ssh ne peut pas utiliser l’hôte de l’url</translation>
    </message>
    <message>
        <source>a node: an object with name and url</source>
        <translation>un nœud&#xa0;: un objet avec name et url</translation>
    </message>
    <message>
        <source>expected no role: only nodes of the product wso2-apim have one</source>
        <translation>rôle inattendu&#xa0;: seuls les nœuds du produit wso2-apim en ont un</translation>
    </message>
    <message>
        <source>host:port, with a port from 1 to 65535</source>
        <translation>hôte:port, avec un port de 1 à 65535</translation>
    </message>
    <message>
        <source>the node&apos;s instance label in Prometheus</source>
        <translation>le label instance du nœud dans Prometheus</translation>
    </message>
    <message>
        <source>a list of nodes</source>
        <translation>une liste de nœuds</translation>
    </message>
    <message>
        <source>expected at least one node</source>
        <translation>attendu&#xa0;: au moins un nœud</translation>
    </message>
    <message>
        <source>expected a name that no other node has</source>
        <translation>attendu&#xa0;: un nom qu’aucun autre nœud ne porte</translation>
    </message>
    <message>
        <source>expected another name: beside a publicUrl, &quot;proxy&quot; means the proxy</source>
        <translation>attendu&#xa0;: un autre nom&#xa0;; en présence de publicUrl, &quot;proxy&quot; désigne le proxy</translation>
    </message>
    <message>
        <source>expected another address than that of %1</source>
        <translation>attendu&#xa0;: une autre adresse que celle de %1</translation>
    </message>
    <message>
        <source>the number %1</source>
        <translation>le nombre %1</translation>
    </message>
    <message>
        <source>the file has schema %1, this version reads schema %2</source>
        <translation>le fichier suit le schéma %1, cette version lit le schéma %2</translation>
    </message>
    <message>
        <source>system, none, or an http:// or socks5h:// URL of host and port, without credentials</source>
        <translation>system, none, ou une URL http:// ou socks5h:// avec hôte et port, sans identifiants</translation>
    </message>
    <message>
        <source>larger than 8 MiB; this is no cluster file</source>
        <translation>plus de 8 Mio&#xa0;; ce n’est pas un fichier de cluster</translation>
    </message>
    <message>
        <source>encoded as UTF-16; save it as UTF-8</source>
        <translation>encodé en UTF-16&#xa0;; enregistrez-le en UTF-8</translation>
    </message>
    <message>
        <source>a NUL byte; this is no text file</source>
        <translation>un octet NUL&#xa0;; ce n’est pas un fichier texte</translation>
    </message>
    <message>
        <source>not UTF-8; save the file as UTF-8</source>
        <translation>ce n’est pas de l’UTF-8&#xa0;; enregistrez le fichier en UTF-8</translation>
    </message>
    <message>
        <source>%1: at least %2 more</source>
        <translation>%1&#xa0;: au moins %2 de plus</translation>
    </message>
    <message>
        <source>a URL</source>
        <translation>une URL</translation>
    </message>
    <message>
        <source>this key stands here already</source>
        <translation>cette clé figure déjà ici</translation>
    </message>
    <message>
        <source>not JSON: %1</source>
        <translation>JSON non valide&#xa0;: %1</translation>
    </message>
    <message>
        <source>a probe: an object with name, and node or url</source>
        <translation>une sonde&#xa0;: un objet avec name, et node ou url</translation>
    </message>
    <message>
        <source>a type such as application/json</source>
        <translation>un type tel que application/json</translation>
    </message>
    <message>
        <source>a JSON path that begins with $</source>
        <translation>un chemin JSON commençant par $</translation>
    </message>
    <message>
        <source>a probe of kind %1 has no such key; it belongs to %2</source>
        <translation>une sonde de type %1 n’a pas cette clé, réservée à %2</translation>
    </message>
    <message>
        <source> and </source>
        <translation> et </translation>
    </message>
    <message>
        <source>expected node or url, not both</source>
        <translation>attendu&#xa0;: node ou url, pas les deux</translation>
    </message>
    <message>
        <source>expected node or url: what to probe</source>
        <translation>attendu&#xa0;: node ou url, la cible à sonder</translation>
    </message>
    <message>
        <source>the name of a node</source>
        <translation>le nom d’un nœud</translation>
    </message>
    <message>
        <source>expected the name of a node of this file</source>
        <translation>attendu&#xa0;: le nom d’un nœud de ce fichier</translation>
    </message>
    <message>
        <source>this node&apos;s url is tcp://…; give the probe a url, or make its kind tcp</source>
        <translation>l’url de ce nœud est en tcp://…&#xa0;; donnez une url à la sonde, ou réglez kind sur tcp</translation>
    </message>
    <message>
        <source>a list of paths</source>
        <translation>une liste de chemins</translation>
    </message>
    <message>
        <source>an object from header name to text or secret reference</source>
        <translation>un objet associant des noms d’en-tête à un texte ou à une référence de secret</translation>
    </message>
    <message>
        <source>expected the name of an HTTP header</source>
        <translation>attendu&#xa0;: le nom d’un en-tête HTTP</translation>
    </message>
    <message>
        <source>this header stands here already</source>
        <translation>cet en-tête figure déjà ici</translation>
    </message>
    <message>
        <source>text or a secret reference</source>
        <translation>un texte ou une référence de secret</translation>
    </message>
    <message>
        <source>expected a token in the cluster or its node; none is given</source>
        <translation>attendu&#xa0;: token dans le cluster ou son nœud&#xa0;; aucun n’est indiqué</translation>
    </message>
    <message>
        <source>expected a login in the cluster or its node; none is given</source>
        <translation>attendu&#xa0;: login dans le cluster ou son nœud&#xa0;; aucun n’est indiqué</translation>
    </message>
    <message>
        <source>expected none: credentials go to the nodes and the proxy only, and this url is neither</source>
        <translation>attendu&#xa0;: none&#xa0;; les identifiants ne vont qu’aux nœuds et au proxy, et cette url n’en fait pas partie</translation>
    </message>
    <message>
        <source>a list such as [200, &quot;300-399&quot;]</source>
        <translation>une liste telle que [200, &quot;300-399&quot;]</translation>
    </message>
    <message>
        <source>expected at least one code or range</source>
        <translation>attendu&#xa0;: au moins un code ou une plage</translation>
    </message>
    <message>
        <source>expected a code from 100 to 599, or a range such as &quot;200-299&quot;</source>
        <translation>attendu&#xa0;: un code de 100 à 599, ou une plage telle que &quot;200-299&quot;</translation>
    </message>
    <message>
        <source>the text that the answer contains, not empty</source>
        <translation>le texte, non vide, que contient la réponse</translation>
    </message>
    <message>
        <source>an object such as { &quot;$.status&quot;: &quot;ok&quot; }</source>
        <translation>un objet tel que { &quot;$.status&quot;: &quot;ok&quot; }</translation>
    </message>
    <message>
        <source>expected at least one path and value</source>
        <translation>attendu&#xa0;: au moins un chemin et sa valeur</translation>
    </message>
    <message>
        <source>expected a JSON path that begins with $</source>
        <translation>attendu&#xa0;: un chemin JSON commençant par $</translation>
    </message>
    <message>
        <source>text, a number, true, false or null</source>
        <translation>un texte, un nombre, true, false ou null</translation>
    </message>
    <message>
        <source>the name of a metric</source>
        <translation>le nom d’une métrique</translation>
    </message>
    <message>
        <source>expected a metric beside warn and critical</source>
        <translation>attendu&#xa0;: metric en plus de warn et critical</translation>
    </message>
    <message>
        <source>a list of probes</source>
        <translation>une liste de sondes</translation>
    </message>
    <message>
        <source>expected a name that no other probe of this node has</source>
        <translation>attendu&#xa0;: un nom qu’aucune autre sonde de ce nœud ne porte</translation>
    </message>
    <message>
        <source>expected %1</source>
        <translation>attendu&#xa0;: %1</translation>
    </message>
    <message>
        <source>an http:// or https:// URL</source>
        <translation>une URL http:// ou https://</translation>
    </message>
    <message>
        <source>an http:// or https:// URL, or tcp://host:port</source>
        <translation>une URL http:// ou https://, ou tcp://hôte:port</translation>
    </message>
    <message>
        <source>%1 without user or password; credentials go into token or login</source>
        <translation>%1 sans utilisateur ni mot de passe&#xa0;; les identifiants vont dans token ou login</translation>
    </message>
    <message>
        <source>%1; tcp:// is for the product generic</source>
        <translation>%1&#xa0;; tcp:// est réservé au produit generic</translation>
    </message>
    <message>
        <source>%1 without a fragment (#)</source>
        <translation>%1 sans fragment (#)</translation>
    </message>
    <message>
        <source>%1 without a query (?)</source>
        <translation>%1 sans chaîne de requête (?)</translation>
    </message>
    <message>
        <source>a number</source>
        <translation>un nombre</translation>
    </message>
    <message>
        <source>text</source>
        <translation>un texte</translation>
    </message>
    <message>
        <source>a list</source>
        <translation>une liste</translation>
    </message>
    <message>
        <source>an object</source>
        <translation>un objet</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>rien</translation>
    </message>
    <message>
        <source>expected %1, found %2</source>
        <translation>attendu&#xa0;: %1&#xa0;; trouvé&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 ou %2</translation>
    </message>
    <message>
        <source>expected %1, without line breaks or control characters</source>
        <translation>attendu&#xa0;: %1, sans saut de ligne ni caractère de contrôle</translation>
    </message>
    <message>
        <source>a whole number from %1 to %2</source>
        <translation>un entier de %1 à %2</translation>
    </message>
    <message>
        <source>a number from %1 to %2</source>
        <translation>un nombre de %1 à %2</translation>
    </message>
    <message>
        <source>a duration such as &quot;15s&quot;</source>
        <translation>une durée telle que &quot;15s&quot;</translation>
    </message>
    <message>
        <source>expected a duration from %1 to %2</source>
        <translation>attendu&#xa0;: une durée de %1 à %2</translation>
    </message>
    <message>
        <source>a secret reference: { &quot;keychain&quot;: NAME }, { &quot;env&quot;: VARIABLE } or { &quot;file&quot;: PATH }</source>
        <translation>une référence de secret&#xa0;: { &quot;keychain&quot;: NOM }, { &quot;env&quot;: VARIABLE } ou { &quot;file&quot;: CHEMIN }</translation>
    </message>
    <message>
        <source>expected %1; a text here would be a secret in the file</source>
        <translation>attendu&#xa0;: %1&#xa0;; un texte ici laisserait un secret dans le fichier</translation>
    </message>
    <message>
        <source>expected exactly one of keychain, env or file</source>
        <translation>attendu&#xa0;: exactement une clé parmi keychain, env et file</translation>
    </message>
    <message>
        <source>the name of a keychain entry</source>
        <translation>le nom d’une entrée du trousseau</translation>
    </message>
    <message>
        <source>the name of an environment variable (letters, digits and _)</source>
        <translation>le nom d’une variable d’environnement (lettres, chiffres et _)</translation>
    </message>
    <message>
        <source>the path of a file</source>
        <translation>le chemin d’un fichier</translation>
    </message>
    <message>
        <source>this key is required</source>
        <translation>cette clé est obligatoire</translation>
    </message>
    <message>
        <source>unknown key; known here: %1</source>
        <translation>clé inconnue&#xa0;; clés admises ici&#xa0;: %1</translation>
    </message>
    <message>
        <source>unknown key; the nearest known one is %1</source>
        <translation>clé inconnue&#xa0;; la plus proche est %1</translation>
    </message>
    <message>
        <source>the file is empty; expected {</source>
        <translation>le fichier est vide&#xa0;; attendu&#xa0;: {</translation>
    </message>
    <message>
        <source>nothing may follow the end of the document</source>
        <translation>rien ne doit suivre la fin du document</translation>
    </message>
    <message>
        <source>expected , or }</source>
        <translation>attendu&#xa0;: , ou }</translation>
    </message>
    <message>
        <source>expected , or ]</source>
        <translation>attendu&#xa0;: , ou ]</translation>
    </message>
    <message>
        <source>no comma may stand before the end of a list</source>
        <translation>virgule interdite en fin de liste</translation>
    </message>
    <message>
        <source>expected a key in double quotes</source>
        <translation>attendu&#xa0;: une clé entre guillemets doubles</translation>
    </message>
    <message>
        <source>expected : after the key</source>
        <translation>«&#xa0;:&#xa0;» attendu après la clé</translation>
    </message>
    <message>
        <source>expected a value</source>
        <translation>attendu&#xa0;: une valeur</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>imbrication trop profonde</translation>
    </message>
    <message>
        <source>expected a value; text stands in double quotes</source>
        <translation>attendu&#xa0;: une valeur&#xa0;; un texte s’écrit entre guillemets doubles</translation>
    </message>
    <message>
        <source>half of a character (an unpaired surrogate)</source>
        <translation>caractère incomplet (demi-paire de substitution)</translation>
    </message>
    <message>
        <source>a line break, tab or control character inside a text; write it as \n, \t or \u…</source>
        <translation>saut de ligne, tabulation ou caractère de contrôle dans un texte&#xa0;; écrivez \n, \t ou \u…</translation>
    </message>
    <message>
        <source>this text has no closing quote</source>
        <translation>ce texte n’a pas de guillemet fermant</translation>
    </message>
    <message>
        <source>expected a character after \</source>
        <translation>attendu&#xa0;: un caractère après \</translation>
    </message>
    <message>
        <source>unknown escape; known are \&quot; \\ \/ \b \f \n \r \t \u0000</source>
        <translation>échappement inconnu&#xa0;; sont admis \&quot; \\ \/ \b \f \n \r \t \u0000</translation>
    </message>
    <message>
        <source>expected four hexadecimal digits after \u</source>
        <translation>attendu&#xa0;: quatre chiffres hexadécimaux après \u</translation>
    </message>
    <message>
        <source>a number must not begin with 0</source>
        <translation>un nombre ne doit pas commencer par 0</translation>
    </message>
    <message>
        <source>not a number</source>
        <translation>ce n’est pas un nombre</translation>
    </message>
    <message>
        <source>the file ends too early: %1</source>
        <translation>fin de fichier prématurée&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1; JSON has no comments</source>
        <translation>%1&#xa0;; JSON n’admet pas de commentaires</translation>
    </message>
    <message>
        <source>%1; expected a cluster file</source>
        <translation>%1&#xa0;; attendu&#xa0;: un fichier de cluster</translation>
    </message>
    <message>
        <source>expected no canary with more than %1 nodes</source>
        <translation>attendu&#xa0;: pas de canari avec plus de %1 nœuds</translation>
    </message>
    <message>
        <source>expected at most %1 paths</source>
        <translation>attendu&#xa0;: au plus %1 chemins</translation>
    </message>
    <message>
        <source>expected at most %1 headers</source>
        <translation>attendu&#xa0;: au plus %1 en-têtes</translation>
    </message>
    <message>
        <source>expected at most %1 items, found %2</source>
        <translation>attendu&#xa0;: au plus %1 éléments, trouvé&#xa0;: %2</translation>
    </message>
    <message>
        <source>more than a million values; this is no cluster file</source>
        <translation>plus d’un million de valeurs&#xa0;; ce n’est pas un fichier de cluster</translation>
    </message>
    <message>
        <source>not saved, because two nodes have the same address</source>
        <translation>non enregistré, car deux nœuds ont la même adresse</translation>
    </message>
    <message>
        <source>a name of 1 to 200 characters</source>
        <translation>un nom de 1 à 200 caractères</translation>
    </message>
    <message>
        <source>%1; found %2</source>
        <translation>%1&#xa0;; trouvé&#xa0;: %2</translation>
    </message>
    <message>
        <source>The unknown code %1 in rules.severity is ignored.</source>
        <translation>Le code inconnu %1 dans rules.severity est ignoré.</translation>
    </message>
    <message>
        <source>The unknown code %1 in rules.severity is ignored. The nearest known one is %2.</source>
        <translation>Le code inconnu %1 dans rules.severity est ignoré. Le plus proche est %2.</translation>
    </message>
    <message>
        <source>%1 has the same address as %2, so only %2 is watched. Correct or remove %1 in the cluster file.</source>
        <translation>%1 a la même adresse que %2&#xa0;; seul %2 est donc surveillé. Corrigez ou supprimez %1 dans le fichier de cluster.</translation>
    </message>
    <message>
        <source>The probe %1 does not run, because it needs the credentials of %2.</source>
        <translation>La sonde %1 n’est pas exécutée, car elle a besoin des identifiants de %2.</translation>
    </message>
    <message>
        <source>Further warnings about the cluster file: %1.</source>
        <translation>Autres avertissements sur le fichier de cluster&#xa0;: %1.</translation>
    </message>
    <message>
        <source>1 to 300 characters without a semicolon</source>
        <translation>1 à 300 caractères sans point-virgule</translation>
    </message>
    <message>
        <source>an object such as { &quot;kind&quot;: &quot;haproxy&quot; }</source>
        <translation>un objet tel que { &quot;kind&quot;: &quot;haproxy&quot; }</translation>
    </message>
    <message>
        <source>%1 has no such setting; check proxy.kind</source>
        <translation>%1 n’a pas ce paramètre ; vérifiez proxy.kind</translation>
    </message>
    <message>
        <source>an object such as { &quot;name&quot;: &quot;mattermost&quot; }</source>
        <translation>un objet tel que { &quot;name&quot;: &quot;mattermost&quot; }</translation>
    </message>
    <message>
        <source>the name of a database</source>
        <translation>le nom d’une base de données</translation>
    </message>
    <message>
        <source>expected an http or https URL, with the kind haproxy and a publicUrl</source>
        <translation>attendu : une URL http ou https, avec le type haproxy et une publicUrl</translation>
    </message>
    <message>
        <source>an object with name and host</source>
        <translation>un objet avec name et host</translation>
    </message>
    <message>
        <source>one host name or address, without a port</source>
        <translation>un nom d’hôte ou une adresse, sans port</translation>
    </message>
    <message>
        <source>expected a name that no node, proxy or other server has</source>
        <translation>nom attendu qu’aucun nœud, proxy ou autre serveur ne porte</translation>
    </message>
    <message>
        <source>expected a host and port that no other server has</source>
        <translation>hôte et port attendus qu’aucun autre serveur n’utilise</translation>
    </message>
    <message>
        <source>pin does not work with PostgreSQL; give its certificate or CA as caFile</source>
        <translation>pin ne fonctionne pas avec PostgreSQL ; indiquez son certificat ou son AC dans caFile</translation>
    </message>
    <message>
        <source>a list of at most 32 servers</source>
        <translation>une liste de 32 serveurs au plus</translation>
    </message>
    <message>
        <source>an object { &quot;user&quot;: NAME, &quot;password&quot;: secret reference }</source>
        <translation>un objet { &quot;user&quot;: NOM, &quot;password&quot;: référence de secret }</translation>
    </message>
    <message>
        <source>a user name</source>
        <translation>un nom d’utilisateur</translation>
    </message>
    <message>
        <source>an object with context, namespace and selector</source>
        <translation>un objet avec context, namespace et selector</translation>
    </message>
    <message>
        <source>a name from kubectl config get-contexts</source>
        <translation>un nom donné par kubectl config get-contexts</translation>
    </message>
    <message>
        <source>a label selector such as app=mattermost</source>
        <translation>un sélecteur de labels tel que app=mattermost</translation>
    </message>
    <message>
        <source>a list of absolute paths on the node</source>
        <translation>une liste de chemins absolus sur le nœud</translation>
    </message>
    <message>
        <source>expected the kind docker with Compose files</source>
        <translation>le type docker est attendu avec des fichiers Compose</translation>
    </message>
    <message>
        <source>expected no slot: only pods have one</source>
        <translation>aucun slot attendu : seuls les pods en ont</translation>
    </message>
    <message>
        <source>an object such as { &quot;port&quot;: 8067, &quot;path&quot;: &quot;/metrics&quot; }, or false</source>
        <translation>un objet tel que { &quot;port&quot;: 8067, &quot;path&quot;: &quot;/metrics&quot; }, ou false</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nom</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Groupe</translation>
    </message>
    <message>
        <source>A customer or a region, if you watch many clusters</source>
        <translation>Un client ou une région, si les clusters sont nombreux</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>Environnement</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produit</translation>
    </message>
    <message>
        <source>Public URL</source>
        <translation>URL publique</translation>
    </message>
    <message>
        <source>The proxy, if there is one</source>
        <translation>Le proxy, le cas échéant</translation>
    </message>
    <message>
        <source>Interval</source>
        <translation>Intervalle</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>Délai d’attente</translation>
    </message>
    <message>
        <source>Retry after</source>
        <translation>Réessayer après</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Jeton</translation>
    </message>
    <message>
        <source>HTTP proxy</source>
        <translation>Proxy HTTP</translation>
    </message>
    <message>
        <source>system (default), none, http://… or socks5h://…</source>
        <translation>system (par défaut), none, http://… ou socks5h://…</translation>
    </message>
    <message>
        <source>Jump host</source>
        <translation>Bastion</translation>
    </message>
    <message>
        <source>user@host:port, or a host from your ssh configuration</source>
        <translation>utilisateur@hôte:port, ou un hôte de votre configuration ssh</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>Métriques</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>Time to start up</source>
        <translation>Délai de démarrage</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Utilisateur</translation>
    </message>
    <message>
        <source>For WSO2 and Portus</source>
        <translation>Pour WSO2 et Portus</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Mot de passe</translation>
    </message>
    <message>
        <source>CA file</source>
        <translation>Fichier d’AC</translation>
    </message>
    <message>
        <source>Path of a PEM file</source>
        <translation>Chemin d’un fichier PEM</translation>
    </message>
    <message>
        <source>Pinned key</source>
        <translation>Clé épinglée</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>Certificat client</translation>
    </message>
    <message>
        <source>Client key</source>
        <translation>Clé client</translation>
    </message>
    <message>
        <source>Metrics port</source>
        <translation>Port des métriques</translation>
    </message>
    <message>
        <source>Metrics path</source>
        <translation>Chemin des métriques</translation>
    </message>
    <message>
        <source>Gossip port</source>
        <translation>Port gossip</translation>
    </message>
    <message>
        <source>Gossip key</source>
        <translation>Clé gossip</translation>
    </message>
    <message>
        <source>Gossip label</source>
        <translation>Étiquette gossip</translation>
    </message>
    <message>
        <source>Installed as</source>
        <translation>Type d’installation</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>Dossier</translation>
    </message>
    <message>
        <source>Service or container</source>
        <translation>Service ou conteneur</translation>
    </message>
    <message>
        <source>Owner of the files</source>
        <translation>Propriétaire des fichiers</translation>
    </message>
    <message>
        <source>Group of the files</source>
        <translation>Groupe des fichiers</translation>
    </message>
    <message>
        <source>Architecture</source>
        <translation>Architecture</translation>
    </message>
    <message>
        <source>Configuration kept in</source>
        <translation>Configuration stockée dans</translation>
    </message>
    <message>
        <source>Compose files</source>
        <translation>Fichiers Compose</translation>
    </message>
    <message>
        <source>Name of the database</source>
        <translation>Nom de la base de données</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>Hôte</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>ssh access</source>
        <translation>Accès ssh</translation>
    </message>
    <message>
        <source>Context</source>
        <translation>Contexte</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>Espace de noms</translation>
    </message>
    <message>
        <source>Selector</source>
        <translation>Sélecteur</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>Protocole</translation>
    </message>
    <message>
        <source>Container</source>
        <translation>Conteneur</translation>
    </message>
    <message>
        <source>Number of pods</source>
        <translation>Nombre de pods</translation>
    </message>
    <message>
        <source>ssh to the proxy</source>
        <translation>ssh vers le proxy</translation>
    </message>
    <message>
        <source>ssh to the database</source>
        <translation>ssh vers la base de données</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Keep every sample for</source>
        <translation>Conserver chaque mesure</translation>
    </message>
    <message>
        <source>Keep minute values for</source>
        <translation>Conserver les valeurs par minute</translation>
    </message>
    <message>
        <source>Keep hourly values for</source>
        <translation>Conserver les valeurs par heure</translation>
    </message>
    <message>
        <source>Clock skew</source>
        <translation>Décalage d’horloge</translation>
    </message>
    <message>
        <source>Slow answer</source>
        <translation>Réponse lente</translation>
    </message>
    <message>
        <source>Goroutine threshold</source>
        <translation>Seuil de goroutines</translation>
    </message>
    <message>
        <source>Goroutines, times the median</source>
        <translation>Goroutines, multiple de la médiane</translation>
    </message>
    <message>
        <source>Errors, times the median</source>
        <translation>Erreurs, multiple de la médiane</translation>
    </message>
    <message>
        <source>Certificate expiry: warning</source>
        <translation>Expiration du certificat&#xa0;: alerte</translation>
    </message>
    <message>
        <source>Certificate expiry: critical</source>
        <translation>Expiration du certificat&#xa0;: critique</translation>
    </message>
    <message>
        <source>Slow delivery</source>
        <translation>Distribution lente</translation>
    </message>
    <message>
        <source>Upgrade time limit</source>
        <translation>Durée max. de mise à niveau</translation>
    </message>
    <message>
        <source>Replica lag</source>
        <translation>Retard du réplica</translation>
    </message>
    <message>
        <source>Severities, one per line</source>
        <translation>Gravités, une par ligne</translation>
    </message>
    <message>
        <source>Team</source>
        <translation>Équipe</translation>
    </message>
    <message>
        <source>Its name as in URLs</source>
        <translation>Son nom dans les URL</translation>
    </message>
    <message>
        <source>Post test messages in</source>
        <translation>Canal des messages de test</translation>
    </message>
    <message>
        <source>The channel&apos;s name as in URLs</source>
        <translation>Le nom du canal dans les URL</translation>
    </message>
    <message>
        <source>Same as the cluster</source>
        <translation>Comme le cluster</translation>
    </message>
    <message>
        <source>Role (WSO2)</source>
        <translation>Rôle (WSO2)</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>Décalage des ports</translation>
    </message>
    <message>
        <source>Connect to</source>
        <translation>Se connecter à</translation>
    </message>
    <message>
        <source>host:port, if different from the URL</source>
        <translation>hôte:port, si différent de l’URL</translation>
    </message>
    <message>
        <source>Health token (GitLab)</source>
        <translation>Jeton de santé (GitLab)</translation>
    </message>
    <message>
        <source>user@host, or true for the URL&apos;s host</source>
        <translation>utilisateur@hôte, ou true pour l’hôte de l’URL</translation>
    </message>
    <message>
        <source>Instance in Prometheus</source>
        <translation>Instance dans Prometheus</translation>
    </message>
    <message>
        <source>Found by address or name</source>
        <translation>Trouvée par adresse ou par nom</translation>
    </message>
    <message>
        <source>Name in the proxy</source>
        <translation>Nom dans le proxy</translation>
    </message>
    <message>
        <source>Server name in HAProxy, target id in AWS</source>
        <translation>Nom du serveur dans HAProxy, ID de cible dans AWS</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
    <message>
        <source>Instead of a node</source>
        <translation>À la place d’un nœud</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Type</translation>
    </message>
    <message>
        <source>Method</source>
        <translation>Méthode</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>Chemin</translation>
    </message>
    <message>
        <source>Paths to try on 404</source>
        <translation>Chemins à essayer si 404</translation>
    </message>
    <message>
        <source>Headers, one per line</source>
        <translation>En-têtes, un par ligne</translation>
    </message>
    <message>
        <source>Credentials</source>
        <translation>Identifiants</translation>
    </message>
    <message>
        <source>Status codes</source>
        <translation>Codes de statut</translation>
    </message>
    <message>
        <source>Content type</source>
        <translation>Type de contenu</translation>
    </message>
    <message>
        <source>Body contains</source>
        <translation>Le corps contient</translation>
    </message>
    <message>
        <source>JSON values, one per line</source>
        <translation>Valeurs JSON, une par ligne</translation>
    </message>
    <message>
        <source>Path to components</source>
        <translation>Chemin des composants</translation>
    </message>
    <message>
        <source>Metric</source>
        <translation>Métrique</translation>
    </message>
    <message>
        <source>Warning threshold</source>
        <translation>Seuil d’alerte</translation>
    </message>
    <message>
        <source>Critical threshold</source>
        <translation>Seuil critique</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Aucun</translation>
    </message>
    <message>
        <source>Product default</source>
        <translation>Selon le produit</translation>
    </message>
    <message>
        <source>user@host, for running steps of the guide</source>
        <translation>user@host, pour exécuter les étapes du guide</translation>
    </message>
    <message>
        <source>a name of small letters, digits and hyphens</source>
        <translation>un nom fait de minuscules, de chiffres et de tirets</translation>
    </message>
    <message>
        <source>the name of a user or a group</source>
        <translation>le nom d’un utilisateur ou d’un groupe</translation>
    </message>
    <message>
        <source>user@host:port, or a host of the ssh configuration</source>
        <translation>utilisateur@hôte:port, ou un hôte de la configuration ssh</translation>
    </message>
    <message>
        <source>the path of a PEM file</source>
        <translation>le chemin d’un fichier PEM</translation>
    </message>
    <message>
        <source>expected true or false</source>
        <translation>true ou false attendu</translation>
    </message>
    <message>
        <source>Look for causes (true or false)</source>
        <translation>Chercher les causes (true ou false)</translation>
    </message>
    <message>
        <source>a list of at most 20 entries</source>
        <translation>une liste de 20 entrées au plus</translation>
    </message>
    <message>
        <source>an e-mail address such as ops@example.com</source>
        <translation>une adresse e-mail comme ops@example.com</translation>
    </message>
    <message>
        <source>an smtp:// or smtps:// URL without credentials</source>
        <translation>une URL smtp:// ou smtps:// sans identifiants</translation>
    </message>
    <message>
        <source>e-mail needs &quot;from&quot; and at least one address in &quot;to&quot;</source>
        <translation>un e-mail exige &quot;from&quot; et au moins une adresse dans &quot;to&quot;</translation>
    </message>
    <message>
        <source>an object with kind and url</source>
        <translation>un objet avec kind et url</translation>
    </message>
    <message>
        <source>this kind of channel does not take this key</source>
        <translation>ce type de canal n’accepte pas cette clé</translation>
    </message>
    <message>
        <source>an object with url and interval</source>
        <translation>un objet avec url et interval</translation>
    </message>
    <message>
        <source>no certificate is verified without tls; add it</source>
        <translation>aucun certificat n’est vérifié sans tls ; ajoutez-le</translation>
    </message>
    <message>
        <source>Unit of QueryTimeLag</source>
        <translation>Unité de QueryTimeLag</translation>
    </message>
    <message>
        <source>From the query</source>
        <translation>D’après la requête</translation>
    </message>
    <message>
        <source>Name in the certificate</source>
        <translation>Nom dans le certificat</translation>
    </message>
    <message>
        <source>this kind of channel needs &quot;%1&quot;</source>
        <translation>ce type de canal nécessite &quot;%1&quot;</translation>
    </message>
    <message>
        <source>an http:// or https:// URL without credentials</source>
        <translation>une URL http:// ou https:// sans identifiants</translation>
    </message>
    <message>
        <source>a list with the IP address or application_name of each replica</source>
        <translation>une liste avec l’adresse IP ou l’application_name de chaque réplica</translation>
    </message>
    <message>
        <source>Delayed replicas</source>
        <translation>Réplicas différés</translation>
    </message>
    <message>
        <source>Part that it tests</source>
        <translation>Composant testé</translation>
    </message>
    <message>
        <source>Log interval (or off)</source>
        <translation>Intervalle des journaux (ou off)</translation>
    </message>
    <message>
        <source>a cluster file must be JSON, not YAML or TOML</source>
        <translation>un fichier de cluster doit être en JSON, et non en YAML ou TOML</translation>
    </message>
    <message>
        <source>an object with ssh and cluster</source>
        <translation>un objet avec ssh et cluster</translation>
    </message>
    <message>
        <source>Recorder</source>
        <translation>Enregistreur</translation>
    </message>
    <message>
        <source>Cluster on the recorder</source>
        <translation>Cluster sur l’enregistreur</translation>
    </message>
    <message>
        <source>The name of its file there, without .json</source>
        <translation>Le nom de son fichier sur cette machine, sans .json</translation>
    </message>
</context>
<context>
    <name>ClusterForms</name>
    <message>
        <source>None</source>
        <translation>Aucun</translation>
    </message>
    <message>
        <source>Search users for</source>
        <translation>Recherche d’utilisateurs</translation>
    </message>
    <message>
        <source>Users expected</source>
        <translation>Utilisateurs attendus</translation>
    </message>
    <message>
        <source>Search channels for</source>
        <translation>Recherche de canaux</translation>
    </message>
    <message>
        <source>Channels expected</source>
        <translation>Canaux attendus</translation>
    </message>
    <message>
        <source>Same as the cluster</source>
        <translation>Comme le cluster</translation>
    </message>
    <message>
        <source>Where this node differs from the cluster</source>
        <translation>Paramètres propres à ce nœud</translation>
    </message>
    <message>
        <source>Expected answer</source>
        <translation>Réponse attendue</translation>
    </message>
    <message>
        <source>General</source>
        <translation>Général</translation>
    </message>
    <message>
        <source>Network and TLS</source>
        <translation>Réseau et TLS</translation>
    </message>
    <message>
        <source>Metrics and gossip</source>
        <translation>Métriques et gossip</translation>
    </message>
    <message>
        <source>Thresholds</source>
        <translation>Seuils</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Historique</translation>
    </message>
    <message>
        <source>Canary</source>
        <translation>Canari</translation>
    </message>
    <message>
        <source>Installation</source>
        <translation>Installation</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>Nœud %1</translation>
    </message>
    <message>
        <source>Probe %1</source>
        <translation>Sonde %1</translation>
    </message>
    <message>
        <source>Fills the gaps in trends and bundles</source>
        <translation>Comble les lacunes des tendances et des archives</translation>
    </message>
    <message>
        <source>Proxy in front of the nodes</source>
        <translation>Proxy devant les nœuds</translation>
    </message>
    <message>
        <source>Statistics page of HAProxy</source>
        <translation>Page de statistiques de HAProxy</translation>
    </message>
    <message>
        <source>User for that page</source>
        <translation>Utilisateur de cette page</translation>
    </message>
    <message>
        <source>Password for that page</source>
        <translation>Mot de passe de cette page</translation>
    </message>
    <message>
        <source>A role in pg_monitor</source>
        <translation>Un rôle membre de pg_monitor</translation>
    </message>
    <message>
        <source>Add each PostgreSQL server. Its connection test shows the SQL that creates the role.</source>
        <translation>Ajoutez chaque serveur PostgreSQL. Son test de connexion affiche le SQL qui crée le rôle.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Base de données</translation>
    </message>
    <message>
        <source>Database %1</source>
        <translation>Base %1</translation>
    </message>
    <message>
        <source>Fetches over ssh what another machine recorded while this one was off</source>
        <translation>Récupère par ssh ce qu’une autre machine a enregistré pendant que celle-ci était éteinte</translation>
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
        <translation>Schéma de la base</translation>
    </message>
    <message>
        <source>Edition</source>
        <translation>Édition</translation>
    </message>
    <message>
        <source>Licence expires</source>
        <translation>Expiration de la licence</translation>
    </message>
    <message>
        <source>Licensed users</source>
        <translation>Utilisateurs sous licence</translation>
    </message>
    <message>
        <source>Licence</source>
        <translation>Licence</translation>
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
        <translation>Hash de configuration</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Configuration</translation>
    </message>
    <message>
        <source>not installed</source>
        <translation>non installé</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>non défini</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>oui</translation>
    </message>
    <message>
        <source>no</source>
        <translation>non</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>vide</translation>
    </message>
    <message>
        <source>hidden</source>
        <translation>masqué</translation>
    </message>
    <message>
        <source>Nothing could be read from %1.</source>
        <translation>Rien n’a pu être lu sur %1.</translation>
    </message>
    <message>
        <source>There is no node to compare with %1.</source>
        <translation>Il n’y a aucun nœud à comparer avec %1.</translation>
    </message>
    <message>
        <source>Secret or withheld, so a difference would not show: %1.</source>
        <translation>Valeurs secrètes ou non communiquées, dont les différences resteraient invisibles : %1.</translation>
    </message>
    <message>
        <source>%1: not read from %2.</source>
        <translation>%1 : aucune lecture sur %2.</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>Paramètre</translation>
    </message>
    <message>
        <source>Expected to differ</source>
        <translation>Différences attendues</translation>
    </message>
    <message>
        <source>Software</source>
        <translation>Logiciel</translation>
    </message>
    <message>
        <source>No differences in the settings that could be read.</source>
        <translation>Aucune différence dans les paramètres qui ont pu être lus.</translation>
    </message>
</context>
<context>
    <name>ConnectionReport</name>
    <message>
        <source>Name lookup</source>
        <translation>Résolution du nom</translation>
    </message>
    <message>
        <source>Route</source>
        <translation>Route</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Jeton</translation>
    </message>
    <message>
        <source>Rights</source>
        <translation>Droits</translation>
    </message>
    <message>
        <source>Nothing was sent. Correct the setting and try again.</source>
        <translation>Rien n’a été envoyé. Corrigez le paramètre et réessayez.</translation>
    </message>
    <message>
        <source>Not encrypted</source>
        <translation>Non chiffré</translation>
    </message>
    <message>
        <source>Issued by %1</source>
        <translation>Émis par %1</translation>
    </message>
    <message>
        <source>The key matches the pin</source>
        <translation>La clé est bien la clé épinglée</translation>
    </message>
    <message>
        <source>Check the address. If it is in a private network, use your VPN, a jump host or a proxy.</source>
        <translation>Vérifiez l’adresse. Si elle est sur un réseau privé, passez par votre VPN, un bastion ou un proxy.</translation>
    </message>
    <message>
        <source>This computer cannot resolve %1</source>
        <translation>Cet ordinateur ne peut pas résoudre %1</translation>
    </message>
    <message>
        <source>Not needed on this computer</source>
        <translation>Inutile sur cet ordinateur</translation>
    </message>
    <message>
        <source>The proxy asks for a login</source>
        <translation>Le proxy demande une authentification</translation>
    </message>
    <message>
        <source>Check the proxy or jump host.</source>
        <translation>Vérifiez le proxy ou le bastion.</translation>
    </message>
    <message>
        <source>No route to %1</source>
        <translation>Aucune route vers %1</translation>
    </message>
    <message>
        <source>Direct</source>
        <translation>Directe</translation>
    </message>
    <message>
        <source>Through the jump host</source>
        <translation>Via le bastion</translation>
    </message>
    <message>
        <source>Through the proxy %1</source>
        <translation>Via le proxy %1</translation>
    </message>
    <message>
        <source>Port %1 refuses the connection</source>
        <translation>Le port %1 refuse la connexion</translation>
    </message>
    <message>
        <source>Check the port, and that the service is running.</source>
        <translation>Vérifiez le port et assurez-vous que le service tourne.</translation>
    </message>
    <message>
        <source>No answer on port %1</source>
        <translation>Pas de réponse sur le port %1</translation>
    </message>
    <message>
        <source>Unknown: the answer may be the proxy&apos;s own</source>
        <translation>Inconnu&#xa0;: la réponse peut venir du proxy lui-même</translation>
    </message>
    <message>
        <source>Port %1 is open</source>
        <translation>Le port %1 est ouvert</translation>
    </message>
    <message>
        <source>Check whether this port expects http:// or https://.</source>
        <translation>Vérifiez si ce port attend http:// ou https://.</translation>
    </message>
    <message>
        <source>Issued to</source>
        <translation>Émis pour</translation>
    </message>
    <message>
        <source>Issued by</source>
        <translation>Émis par</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>Valide jusqu’au</translation>
    </message>
    <message>
        <source>The server&apos;s key has changed</source>
        <translation>La clé du serveur a changé</translation>
    </message>
    <message>
        <source>Nothing was sent. Someone may be intercepting the connection. Change the pin only after the server&apos;s administrator has confirmed the new key.</source>
        <translation>Rien n’a été envoyé. Quelqu’un intercepte peut-être la connexion. N’épinglez la nouvelle clé qu’après confirmation de l’administrateur du serveur.</translation>
    </message>
    <message>
        <source>The certificate is for another name</source>
        <translation>Le certificat est émis pour un autre nom</translation>
    </message>
    <message>
        <source>If that name is yours, Rollcall can connect to this address and verify the name.</source>
        <translation>Si ce nom vous appartient, Rollcall peut se connecter à cette adresse et vérifier ce nom.</translation>
    </message>
    <message>
        <source>This computer does not trust the certificate</source>
        <translation>Cet ordinateur ne fait pas confiance au certificat</translation>
    </message>
    <message>
        <source>Use your CA&apos;s certificate file, or compare the fingerprint with the server&apos;s and pin its key.</source>
        <translation>Utilisez le certificat de votre AC, ou comparez l’empreinte à celle du serveur et épinglez sa clé.</translation>
    </message>
    <message>
        <source>Check the certificates and this computer&apos;s clock.</source>
        <translation>Vérifiez les certificats et l’horloge de cet ordinateur.</translation>
    </message>
    <message>
        <source>Answers with status %1</source>
        <translation>Répond avec le statut %1</translation>
    </message>
    <message>
        <source>Answers in %1 ms</source>
        <translation>Répond en %1 ms</translation>
    </message>
    <message>
        <source>Answers, but not like the expected product</source>
        <translation>Répond, mais pas comme le produit attendu</translation>
    </message>
    <message>
        <source>Check the address and the product.</source>
        <translation>Vérifiez l’adresse et le produit.</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Mot de passe</translation>
    </message>
</context>
<context>
    <name>CopyText</name>
    <message>
        <source>At</source>
        <translation>Heure</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latence</translation>
    </message>
    <message>
        <source>No problems found.</source>
        <translation>Aucun problème détecté.</translation>
    </message>
    <message>
        <source>Probe</source>
        <translation>Sonde</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Résultat</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Statut</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Âge</translation>
    </message>
    <message>
        <source>Connected to %1 in %2.</source>
        <translation>Connecté à %1 en %2.</translation>
    </message>
    <message>
        <source>The answer has %1 bytes:</source>
        <translation>La réponse fait %1 octets&#xa0;:</translation>
    </message>
    <message>
        <source>It opened in %1.</source>
        <translation>Ouverture en %1.</translation>
    </message>
    <message>
        <source>No complete answer: %1</source>
        <translation>Pas de réponse complète&#xa0;: %1</translation>
    </message>
    <message>
        <source>… cut here; the whole body has %1 bytes</source>
        <translation>… tronqué ici&#xa0;; le corps entier fait %1 octets</translation>
    </message>
</context>
<context>
    <name>DialogPrompts</name>
    <message>
        <source>Details</source>
        <translation>Détails</translation>
    </message>
    <message>
        <source>Cluster files (*.json)</source>
        <translation>Fichiers de cluster (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Tous les fichiers (*)</translation>
    </message>
    <message>
        <source>Recordings (*.recording)</source>
        <translation>Enregistrements (*.recording)</translation>
    </message>
    <message>
        <source>%1 files (*.%2)</source>
        <translation>Fichiers %1 (*.%2)</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>Cluster files, recordings, bundles and logs (%1)</source>
        <translation>Fichiers de cluster, enregistrements, diagnostics et journaux (%1)</translation>
    </message>
    <message>
        <source>Type %1 to confirm</source>
        <translation>Saisissez %1 pour confirmer</translation>
    </message>
    <message>
        <source>Type %1 to start</source>
        <translation>Saisissez %1 pour démarrer</translation>
    </message>
</context>
<context>
    <name>Duration</name>
    <message>
        <source>expected a number with ms, s, m, h, d or y, such as &quot;15s&quot;</source>
        <translation>attendu&#xa0;: un nombre suivi de ms, s, m, h, d ou y, tel que &quot;15s&quot;</translation>
    </message>
    <message>
        <source>longer than 100y</source>
        <translation>plus de 100y</translation>
    </message>
    <message>
        <source>the comma could mark thousands or decimals; leave it out or use a point</source>
        <translation>la virgule peut séparer les milliers ou les décimales&#xa0;; supprimez-la ou utilisez un point</translation>
    </message>
</context>
<context>
    <name>Faults</name>
    <message>
        <source>APIs are not deployed</source>
        <translation>API non déployées</translation>
    </message>
    <message>
        <source>The gateway&apos;s health checks answer 500 while its version answers 200.</source>
        <translation>Les contrôles de santé de la passerelle répondent 500, alors que sa version répond 200.</translation>
    </message>
    <message>
        <source>Health check wants a login</source>
        <translation>Le contrôle de santé exige des identifiants</translation>
    </message>
    <message>
        <source>The gateway&apos;s startup check answers 401, as at an older update level.</source>
        <translation>Le contrôle de démarrage de la passerelle répond 401, comme à un ancien niveau de mise à jour.</translation>
    </message>
    <message>
        <source>WebSocket ports are closed</source>
        <translation>Ports WebSocket fermés</translation>
    </message>
    <message>
        <source>The gateway refuses connections to 9099 and 8099; the rest is well.</source>
        <translation>La passerelle refuse les connexions sur 9099 et 8099&#xa0;; le reste fonctionne.</translation>
    </message>
    <message>
        <source>Throttle data is not received</source>
        <translation>Données de limitation non reçues</translation>
    </message>
    <message>
        <source>The node refuses connections to 9611; its other ports are open.</source>
        <translation>Le nœud refuse les connexions sur 9611&#xa0;; ses autres ports sont ouverts.</translation>
    </message>
    <message>
        <source>Message broker is down</source>
        <translation>Broker de messages en panne</translation>
    </message>
    <message>
        <source>The node refuses connections to 5672; its other ports are open.</source>
        <translation>Le nœud refuse les connexions sur 5672&#xa0;; ses autres ports sont ouverts.</translation>
    </message>
    <message>
        <source>Node runs another version</source>
        <translation>Nœud dans une autre version</translation>
    </message>
    <message>
        <source>The node runs 4.5.0, the others 4.6.0.</source>
        <translation>Le nœud est en 4.5.0, les autres en 4.6.0.</translation>
    </message>
    <message>
        <source>Certificate has changed</source>
        <translation>Le certificat a changé</translation>
    </message>
    <message>
        <source>The node shows another public key than the pinned one.</source>
        <translation>Le nœud présente une clé publique différente de la clé épinglée.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
    <message>
        <source>Gossip and Delivery</source>
        <translation>Gossip et distribution</translation>
    </message>
    <message>
        <source>Proxy and Ports</source>
        <translation>Proxy et ports</translation>
    </message>
    <message>
        <source>Versions and Settings</source>
        <translation>Versions et paramètres</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Accès</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>Réponses</translation>
    </message>
    <message>
        <source>Upgrade</source>
        <translation>Mise à niveau</translation>
    </message>
    <message>
        <source>Status is not the expected one</source>
        <translation>Statut inattendu</translation>
    </message>
    <message>
        <source>The node&apos;s status says failing where ok is expected; it still answers 200.</source>
        <translation>Le statut du nœud indique failing au lieu de ok&#xa0;; il répond toujours 200.</translation>
    </message>
    <message>
        <source>Component is down</source>
        <translation>Composant en panne</translation>
    </message>
    <message>
        <source>One component of the node&apos;s status is down, with a message.</source>
        <translation>Le statut du nœud signale un composant en panne, avec un message.</translation>
    </message>
    <message>
        <source>Figure is too high</source>
        <translation>Valeur trop élevée</translation>
    </message>
    <message>
        <source>The node&apos;s queue is far over the critical threshold.</source>
        <translation>La file d’attente du nœud dépasse largement le seuil critique.</translation>
    </message>
    <message>
        <source>Port is closed</source>
        <translation>Port fermé</translation>
    </message>
    <message>
        <source>The node refuses connections to its second port; the first answers.</source>
        <translation>Le nœud refuse les connexions sur son second port&#xa0;; le premier répond.</translation>
    </message>
    <message>
        <source>Database unreachable from a node</source>
        <translation>Base de données injoignable depuis un nœud</translation>
    </message>
    <message>
        <source>The thorough readiness answers 500 with the exception; the plain one is 200.</source>
        <translation>Le contrôle readiness approfondi répond 500 avec l’exception&#xa0;; le simple répond 200.</translation>
    </message>
    <message>
        <source>Redis does not answer</source>
        <translation>Redis ne répond pas</translation>
    </message>
    <message>
        <source>The thorough readiness answers 503: its checks of Redis time out.</source>
        <translation>Le contrôle readiness approfondi répond 503&#xa0;: ses tests de Redis dépassent le délai.</translation>
    </message>
    <message>
        <source>Redis refuses connections</source>
        <translation>Redis refuse les connexions</translation>
    </message>
    <message>
        <source>The thorough readiness answers 500 with the exception and no list of checks.</source>
        <translation>Le contrôle readiness approfondi répond 500 avec l’exception, sans liste de tests.</translation>
    </message>
    <message>
        <source>One Gitaly shard is down</source>
        <translation>Un shard Gitaly en panne</translation>
    </message>
    <message>
        <source>One of two shards fails, and GitLab still calls itself ready with 200.</source>
        <translation>Un des deux shards est en panne, mais GitLab se déclare toujours prêt avec 200.</translation>
    </message>
    <message>
        <source>Node drains</source>
        <translation>Nœud en drainage</translation>
    </message>
    <message>
        <source>Readiness is 503 for its master check alone; health stays 200.</source>
        <translation>Le contrôle readiness répond 503 pour son seul test master&#xa0;; health reste à 200.</translation>
    </message>
    <message>
        <source>Deploy page is up</source>
        <translation>Page de déploiement active</translation>
    </message>
    <message>
        <source>Every path answers 200 with an HTML page.</source>
        <translation>Tous les chemins répondent 200 avec une page HTML.</translation>
    </message>
    <message>
        <source>Address is not on the allow list</source>
        <translation>Adresse hors de la liste autorisée</translation>
    </message>
    <message>
        <source>The monitoring paths answer 404, as to an address that is not allowed.</source>
        <translation>Les chemins de supervision répondent 404, comme à une adresse non autorisée.</translation>
    </message>
    <message>
        <source>Puma is down</source>
        <translation>Puma en panne</translation>
    </message>
    <message>
        <source>Workhorse answers 502 to everything.</source>
        <translation>Workhorse répond 502 à tout.</translation>
    </message>
    <message>
        <source>Workhorse is down</source>
        <translation>Workhorse en panne</translation>
    </message>
    <message>
        <source>The node&apos;s own nginx answers 502 to everything.</source>
        <translation>Le nginx du nœud répond 502 à tout.</translation>
    </message>
    <message>
        <source>The node runs 18.2.0-ee, the others 18.1.1-ee.</source>
        <translation>Le nœud est en 18.2.0-ee, les autres en 18.1.1-ee.</translation>
    </message>
    <message>
        <source>Node limits the rate</source>
        <translation>Le nœud limite le débit</translation>
    </message>
    <message>
        <source>The node answers 429 to its API; the monitoring paths are exempt.</source>
        <translation>L’API du nœud répond 429&#xa0;; les chemins de supervision sont épargnés.</translation>
    </message>
    <message>
        <source>Token is not accepted</source>
        <translation>Jeton refusé</translation>
    </message>
    <message>
        <source>The node answers 401 to the token.</source>
        <translation>Le nœud répond 401 au jeton.</translation>
    </message>
    <message>
        <source>Node crashes</source>
        <translation>Plantage d’un nœud</translation>
    </message>
    <message>
        <source>The node refuses connections and leaves its peers&apos; lists.</source>
        <translation>Le nœud refuse les connexions et disparaît des listes de ses pairs.</translation>
    </message>
    <message>
        <source>Node hangs</source>
        <translation>Nœud bloqué</translation>
    </message>
    <message>
        <source>The node accepts connections and never answers.</source>
        <translation>Le nœud accepte les connexions et ne répond jamais.</translation>
    </message>
    <message>
        <source>The node calls its database unhealthy; its plain ping stays well.</source>
        <translation>Le nœud déclare sa base de données défaillante&#xa0;; son ping simple reste bon.</translation>
    </message>
    <message>
        <source>File store unreachable from a node</source>
        <translation>Stockage de fichiers injoignable depuis un nœud</translation>
    </message>
    <message>
        <source>The node calls its file store unhealthy when asked thoroughly, once a minute.</source>
        <translation>Le nœud déclare son stockage de fichiers défaillant lors du contrôle approfondi, une fois par minute.</translation>
    </message>
    <message>
        <source>Goroutines leak</source>
        <translation>Fuite de goroutines</translation>
    </message>
    <message>
        <source>The node&apos;s goroutines jump far above its peers&apos; and go on climbing.</source>
        <translation>Les goroutines du nœud bondissent bien au-delà de celles de ses pairs et continuent d’augmenter.</translation>
    </message>
    <message>
        <source>Goroutines over the threshold</source>
        <translation>Goroutines au-dessus du seuil</translation>
    </message>
    <message>
        <source>The node calls itself unhealthy while database and file store are fine.</source>
        <translation>Le nœud se déclare défaillant alors que la base de données et le stockage de fichiers fonctionnent.</translation>
    </message>
    <message>
        <source>The node runs another minor version: more failing requests and far more goroutines than its peers.</source>
        <translation>Le nœud exécute une autre version mineure&#xa0;: plus de requêtes en échec et bien plus de goroutines que ses pairs.</translation>
    </message>
    <message>
        <source>Configuration differs</source>
        <translation>Configuration différente</translation>
    </message>
    <message>
        <source>The node&apos;s configuration hash and three of its settings differ.</source>
        <translation>Le hash de configuration du nœud et trois de ses paramètres diffèrent.</translation>
    </message>
    <message>
        <source>Configuration differs in a secret</source>
        <translation>Secret différent dans la configuration</translation>
    </message>
    <message>
        <source>The node&apos;s configuration hash differs; everything that can be read is equal.</source>
        <translation>Le hash de configuration du nœud diffère&#xa0;; tout ce qui est lisible est identique.</translation>
    </message>
    <message>
        <source>Cluster splits</source>
        <translation>Cluster scindé</translation>
    </message>
    <message>
        <source>The nodes form two islands: each lists only its own members.</source>
        <translation>Les nœuds forment deux îlots&#xa0;: chacun ne liste que ses propres membres.</translation>
    </message>
    <message>
        <source>Clock is off</source>
        <translation>Horloge décalée</translation>
    </message>
    <message>
        <source>The node&apos;s clock is 90 seconds ahead.</source>
        <translation>L’horloge du nœud avance de 90 secondes.</translation>
    </message>
    <message>
        <source>Proxy answers 502</source>
        <translation>Le proxy répond 502</translation>
    </message>
    <message>
        <source>The proxy reaches no node; the nodes are fine.</source>
        <translation>Le proxy ne joint aucun nœud&#xa0;; les nœuds fonctionnent.</translation>
    </message>
    <message>
        <source>Node is slow</source>
        <translation>Nœud lent</translation>
    </message>
    <message>
        <source>The node takes 2.4 seconds for each answer.</source>
        <translation>Le nœud met 2,4 secondes pour chaque réponse.</translation>
    </message>
    <message>
        <source>Answers are cut short</source>
        <translation>Réponses tronquées</translation>
    </message>
    <message>
        <source>The node&apos;s JSON ends in the middle.</source>
        <translation>Le JSON du nœud s’arrête en plein milieu.</translation>
    </message>
    <message>
        <source>The node answers 429 to every request.</source>
        <translation>Le nœud répond 429 à toutes les requêtes.</translation>
    </message>
    <message>
        <source>Token lacks a permission</source>
        <translation>Permission manquante pour le jeton</translation>
    </message>
    <message>
        <source>The node answers 403 to what needs a permission.</source>
        <translation>Le nœud répond 403 à tout ce qui exige une permission.</translation>
    </message>
    <message>
        <source>Messages do not arrive</source>
        <translation>Les messages n’arrivent pas</translation>
    </message>
    <message>
        <source>Posts on other nodes do not reach this node&apos;s WebSockets. Needs the canary.</source>
        <translation>Les messages publiés sur les autres nœuds n’atteignent pas les WebSockets de celui-ci. Nécessite le canari.</translation>
    </message>
    <message>
        <source>Messages arrive late</source>
        <translation>Les messages arrivent en retard</translation>
    </message>
    <message>
        <source>Posts on other nodes reach this node&apos;s WebSockets after 2.5 seconds. Needs the canary.</source>
        <translation>Les messages publiés sur les autres nœuds atteignent les WebSockets de celui-ci après 2,5 secondes. Nécessite le canari.</translation>
    </message>
    <message>
        <source>File store not shared</source>
        <translation>Stockage de fichiers non partagé</translation>
    </message>
    <message>
        <source>The node keeps files on a disk of its own: nobody else reads them. Needs the canary.</source>
        <translation>Le nœud garde les fichiers sur son propre disque&#xa0;: aucun autre ne les lit. Nécessite le canari.</translation>
    </message>
    <message>
        <source>WebSockets refused</source>
        <translation>WebSockets refusés</translation>
    </message>
    <message>
        <source>The node answers 400 to each WebSocket.</source>
        <translation>Le nœud répond 400 à chaque WebSocket.</translation>
    </message>
    <message>
        <source>Node does not hear a peer</source>
        <translation>Le nœud n’entend pas un pair</translation>
    </message>
    <message>
        <source>The node holds the next one for dead and drops it; that one still lists it.</source>
        <translation>Le nœud tient le suivant pour mort et l’écarte&#xa0;; ce dernier le liste toujours.</translation>
    </message>
    <message>
        <source>Node is cut off</source>
        <translation>Nœud isolé</translation>
    </message>
    <message>
        <source>The node lists only itself; the others hold it for dead and drop it.</source>
        <translation>Le nœud ne liste que lui-même&#xa0;; les autres le tiennent pour mort et l’écartent.</translation>
    </message>
    <message>
        <source>Node is suspected</source>
        <translation>Nœud suspecté</translation>
    </message>
    <message>
        <source>The node&apos;s peers suspect it again and again in gossip; all still list it.</source>
        <translation>Ses pairs suspectent sans cesse le nœud dans le gossip&#xa0;; tous le listent encore.</translation>
    </message>
    <message>
        <source>Gossip port is closed</source>
        <translation>Port gossip fermé</translation>
    </message>
    <message>
        <source>The node refuses connections to its gossip port; everything else is well.</source>
        <translation>Le nœud refuse les connexions sur son port gossip&#xa0;; tout le reste fonctionne.</translation>
    </message>
    <message>
        <source>Node left the cluster</source>
        <translation>Le nœud a quitté le cluster</translation>
    </message>
    <message>
        <source>The node said goodbye to its peers: nobody lists it, and it still answers.</source>
        <translation>Le nœud a annoncé son départ à ses pairs&#xa0;: aucun ne le liste, mais il répond encore.</translation>
    </message>
    <message>
        <source>Proxy leaves out a node</source>
        <translation>Le proxy ignore un nœud</translation>
    </message>
    <message>
        <source>The proxy sends nothing to the node, which is fine.</source>
        <translation>Le proxy n’envoie rien au nœud, qui fonctionne pourtant.</translation>
    </message>
    <message>
        <source>Node does not start</source>
        <translation>Le nœud ne démarre pas</translation>
    </message>
    <message>
        <source>The node&apos;s next start fails: it goes on refusing connections.</source>
        <translation>Le prochain démarrage du nœud échoue&#xa0;: il continue de refuser les connexions.</translation>
    </message>
    <message>
        <source>Old version stays installed</source>
        <translation>L’ancienne version reste installée</translation>
    </message>
    <message>
        <source>After its upgrade the node starts with the version that it had before.</source>
        <translation>Après sa mise à niveau, le nœud démarre dans sa version précédente.</translation>
    </message>
    <message>
        <source>Configuration is not copied</source>
        <translation>Configuration non copiée</translation>
    </message>
    <message>
        <source>The node&apos;s next start or reload reads an old configuration file: its hash and two of its settings differ.</source>
        <translation>Au prochain démarrage ou rechargement, le nœud lit un ancien fichier de configuration&#xa0;: son hash et deux paramètres diffèrent.</translation>
    </message>
    <message>
        <source>Migrations take long</source>
        <translation>Migrations longues</translation>
    </message>
    <message>
        <source>As the first with a newer version, the node refuses connections for two minutes.</source>
        <translation>Premier à passer à une version plus récente, le nœud refuse les connexions pendant deux minutes.</translation>
    </message>
    <message>
        <source>Proxy still uses a drained node</source>
        <translation>Le proxy utilise encore un nœud drainé</translation>
    </message>
    <message>
        <source>The proxy was not reloaded: it goes on sending requests to the node although it is drained.</source>
        <translation>Le proxy n’a pas été rechargé&#xa0;: il continue d’envoyer des requêtes au nœud, pourtant drainé.</translation>
    </message>
    <message>
        <source>Proxy fails some requests</source>
        <translation>Échecs intermittents du proxy</translation>
    </message>
    <message>
        <source>The proxy answers every third request with 502; the nodes are fine.</source>
        <translation>Le proxy répond 502 à une requête sur trois&#xa0;; les nœuds fonctionnent.</translation>
    </message>
    <message>
        <source>Proxy leads elsewhere</source>
        <translation>Le proxy mène ailleurs</translation>
    </message>
    <message>
        <source>The proxy leads to a server of another cluster.</source>
        <translation>Le proxy mène à un serveur d’un autre cluster.</translation>
    </message>
    <message>
        <source>Licence missing on a node</source>
        <translation>Licence absente sur un nœud</translation>
    </message>
    <message>
        <source>The node has no licence; the others have one.</source>
        <translation>Le nœud n’a pas de licence&#xa0;; les autres en ont une.</translation>
    </message>
    <message>
        <source>Nodes run in containers</source>
        <translation>Nœuds en conteneurs</translation>
    </message>
    <message>
        <source>All nodes list each other at inner addresses and names. Nothing is wrong.</source>
        <translation>Tous les nœuds se listent sous des adresses et des noms internes. Rien d’anormal.</translation>
    </message>
    <message>
        <source>Node answers with web pages</source>
        <translation>Le nœud répond par des pages web</translation>
    </message>
    <message>
        <source>The node answers every question with the same web page.</source>
        <translation>Le nœud répond à toutes les requêtes par la même page web.</translation>
    </message>
    <message>
        <source>Log has no end</source>
        <translation>Log sans fin</translation>
    </message>
    <message>
        <source>The node&apos;s log goes on for ever when it is downloaded.</source>
        <translation>Le téléchargement du log du nœud ne se termine jamais.</translation>
    </message>
    <message>
        <source>Application is faulty</source>
        <translation>Application défectueuse</translation>
    </message>
    <message>
        <source>The node is not ready and names one faulty composite application.</source>
        <translation>Le nœud n’est pas prêt et signale une application composite défectueuse.</translation>
    </message>
    <message>
        <source>Not ready without a reason</source>
        <translation>Pas prêt, sans motif</translation>
    </message>
    <message>
        <source>The node&apos;s health answers 500 with nothing in it.</source>
        <translation>Le contrôle de santé du nœud répond 500, sans contenu.</translation>
    </message>
    <message>
        <source>Application is missing</source>
        <translation>Application manquante</translation>
    </message>
    <message>
        <source>The node is ready and lacks an application that the others have.</source>
        <translation>Le nœud est prêt, mais il lui manque une application présente sur les autres.</translation>
    </message>
    <message>
        <source>Probe port is closed</source>
        <translation>Port de sonde fermé</translation>
    </message>
    <message>
        <source>The node refuses connections to its internal port; its traffic port is open.</source>
        <translation>Le nœud refuse les connexions sur son port interne&#xa0;; son port de trafic est ouvert.</translation>
    </message>
    <message>
        <source>No liveness path</source>
        <translation>Pas de chemin liveness</translation>
    </message>
    <message>
        <source>The node&apos;s liveness answers 404, as in versions 4.0 and 4.1.</source>
        <translation>Le contrôle liveness du nœud répond 404, comme dans les versions 4.0 et 4.1.</translation>
    </message>
    <message>
        <source>Node restarts and deploys</source>
        <translation>Le nœud redémarre et déploie</translation>
    </message>
    <message>
        <source>The node restarts, and is not ready for 15 seconds after its first answer.</source>
        <translation>Le nœud redémarre et n’est prêt que 15 secondes après sa première réponse.</translation>
    </message>
    <message>
        <source>The node runs 4.3.0, the others 4.2.0.</source>
        <translation>Le nœud est en 4.3.0, les autres en 4.2.0.</translation>
    </message>
    <message>
        <source>Metrics are off</source>
        <translation>Métriques désactivées</translation>
    </message>
    <message>
        <source>The node&apos;s metrics answer 404, as without the flag that starts them.</source>
        <translation>Les métriques du nœud répondent 404, comme sans l’option qui les active.</translation>
    </message>
    <message>
        <source>Login is not accepted</source>
        <translation>Identifiants refusés</translation>
    </message>
    <message>
        <source>The node&apos;s management answers 401 to the login.</source>
        <translation>L’interface de gestion du nœud répond 401 aux identifiants.</translation>
    </message>
    <message>
        <source>Health answers 503: the node cannot connect to its database.</source>
        <translation>Le contrôle de santé répond 503&#xa0;: le nœud ne peut pas se connecter à sa base de données.</translation>
    </message>
    <message>
        <source>Migrations are pending</source>
        <translation>Migrations en attente</translation>
    </message>
    <message>
        <source>Health answers 503: the node calls its database initializing.</source>
        <translation>Le contrôle de santé répond 503&#xa0;: le nœud déclare sa base en cours d’initialisation.</translation>
    </message>
    <message>
        <source>Registry is down</source>
        <translation>Registre en panne</translation>
    </message>
    <message>
        <source>Health answers 503: the registry refuses connections.</source>
        <translation>Le contrôle de santé répond 503&#xa0;: le registre refuse les connexions.</translation>
    </message>
    <message>
        <source>No registry is configured</source>
        <translation>Aucun registre configuré</translation>
    </message>
    <message>
        <source>Health answers 503 as on a fresh installation without a registry.</source>
        <translation>Le contrôle de santé répond 503, comme sur une installation neuve sans registre.</translation>
    </message>
    <message>
        <source>Registry&apos;s TLS fails</source>
        <translation>Échec TLS du registre</translation>
    </message>
    <message>
        <source>Health answers 503: no TLS connection to the registry.</source>
        <translation>Le contrôle de santé répond 503&#xa0;: pas de connexion TLS au registre.</translation>
    </message>
    <message>
        <source>Clair is down</source>
        <translation>Clair en panne</translation>
    </message>
    <message>
        <source>Health answers 503 for the scanner alone.</source>
        <translation>Le contrôle de santé répond 503 pour le seul scanner.</translation>
    </message>
    <message>
        <source>LDAP refuses the login</source>
        <translation>LDAP refuse les identifiants</translation>
    </message>
    <message>
        <source>Health answers 503: the directory does not accept the node&apos;s credentials.</source>
        <translation>Le contrôle de santé répond 503&#xa0;: l’annuaire refuse les identifiants du nœud.</translation>
    </message>
    <message>
        <source>Page instead of an answer</source>
        <translation>Une page au lieu d’une réponse</translation>
    </message>
    <message>
        <source>Every path answers 404 with an HTML page, as before version 2.3.</source>
        <translation>Tous les chemins répondent 404 avec une page HTML, comme avant la version 2.3.</translation>
    </message>
    <message>
        <source>Health is slow</source>
        <translation>Contrôle de santé lent</translation>
    </message>
    <message>
        <source>Health takes 6.7 seconds, as on a busy machine; the ping is quick.</source>
        <translation>Le contrôle de santé prend 6,7 secondes, comme sur une machine chargée&#xa0;; le ping est rapide.</translation>
    </message>
    <message>
        <source>The node runs 2.4.2, the others 2.4.3.</source>
        <translation>Le nœud est en 2.4.2, les autres en 2.4.3.</translation>
    </message>
    <message>
        <source>The node answers 401 to the application token.</source>
        <translation>Le nœud répond 401 au jeton d’application.</translation>
    </message>
    <message>
        <source>Every port of the node refuses connections.</source>
        <translation>Tous les ports du nœud refusent les connexions.</translation>
    </message>
    <message>
        <source>Gateway hangs</source>
        <translation>Passerelle bloquée</translation>
    </message>
    <message>
        <source>8243 and 8280 accept connections and never answer; the other ports work.</source>
        <translation>8243 et 8280 acceptent les connexions sans jamais répondre&#xa0;; les autres ports fonctionnent.</translation>
    </message>
    <message>
        <source>Database hangs for a node</source>
        <translation>Base de données bloquée pour un nœud</translation>
    </message>
    <message>
        <source>The node answers only what it has in memory; its plain ping stays well.</source>
        <translation>Le nœud ne répond qu’avec ce qu’il a en mémoire ; son ping simple reste bon.</translation>
    </message>
    <message>
        <source>File store hangs for a node</source>
        <translation>Stockage de fichiers bloqué pour un nœud</translation>
    </message>
    <message>
        <source>The node never finishes its thorough health check, nor an upload.</source>
        <translation>Le nœud ne termine ni son contrôle approfondi ni un envoi de fichier.</translation>
    </message>
    <message>
        <source>Token has the Viewer role</source>
        <translation>Le jeton a le rôle Viewer</translation>
    </message>
    <message>
        <source>The node hides the job settings, which only system administrators see.</source>
        <translation>Le nœud masque les paramètres des tâches, que seuls les administrateurs système voient.</translation>
    </message>
    <message>
        <source>SiteURL names another host</source>
        <translation>SiteURL désigne un autre hôte</translation>
    </message>
    <message>
        <source>All nodes expect another address than the proxy&apos;s, and refuse browsers&apos; WebSockets.</source>
        <translation>Tous les nœuds attendent une autre adresse que celle du proxy et refusent les WebSockets des navigateurs.</translation>
    </message>
    <message>
        <source>Plugin fails</source>
        <translation>Échec d’un plugin</translation>
    </message>
    <message>
        <source>A plugin fails to start on the node.</source>
        <translation>Un plugin ne démarre pas sur le nœud.</translation>
    </message>
    <message>
        <source>Plugin missing on a node</source>
        <translation>Plugin absent sur un nœud</translation>
    </message>
    <message>
        <source>The node lacks a plugin that the others have.</source>
        <translation>Il manque au nœud un plugin que les autres ont.</translation>
    </message>
    <message>
        <source>Node restarts and fails</source>
        <translation>Le nœud redémarre et échoue</translation>
    </message>
    <message>
        <source>The node restarts now and does not come up. Its log says why.</source>
        <translation>Le nœud redémarre maintenant sans y parvenir. Son journal dit pourquoi.</translation>
    </message>
    <message>
        <source>Primary database is down</source>
        <translation>La base primaire est en panne</translation>
    </message>
    <message>
        <source>db1 refuses connections, and every node loses its database.</source>
        <translation>db1 refuse les connexions et chaque nœud perd sa base.</translation>
    </message>
    <message>
        <source>A session blocks the database</source>
        <translation>Une session bloque la base</translation>
    </message>
    <message>
        <source>An open transaction on db1 makes other statements wait.</source>
        <translation>Une transaction ouverte sur db1 fait attendre d’autres requêtes.</translation>
    </message>
    <message>
        <source>Database connections are used up</source>
        <translation>Les connexions à la base sont épuisées</translation>
    </message>
    <message>
        <source>db1 has no free connections.</source>
        <translation>db1 n’a plus de connexion libre.</translation>
    </message>
    <message>
        <source>Replica pauses its replay</source>
        <translation>Le réplica suspend le rejeu</translation>
    </message>
    <message>
        <source>db2 falls behind, while the nodes report no problem.</source>
        <translation>db2 prend du retard alors que les nœuds ne signalent rien.</translation>
    </message>
    <message>
        <source>Replica is down</source>
        <translation>Le réplica est en panne</translation>
    </message>
    <message>
        <source>db2 refuses connections; the nodes read from db1.</source>
        <translation>db2 refuse les connexions ; les nœuds lisent sur db1.</translation>
    </message>
    <message>
        <source>A session locks the posts table</source>
        <translation>Une session verrouille la table posts</translation>
    </message>
    <message>
        <source>Reading and writing posts fails on all nodes, while their pings succeed.</source>
        <translation>La lecture et l’écriture des messages échouent sur tous les nœuds, alors que leurs pings réussissent.</translation>
    </message>
    <message>
        <source>Requests fail on all nodes</source>
        <translation>Les requêtes échouent sur tous les nœuds</translation>
    </message>
    <message>
        <source>Most user requests fail on all nodes, and nothing shows why.</source>
        <translation>La plupart des requêtes des utilisateurs échouent sur tous les nœuds, sans cause visible.</translation>
    </message>
    <message>
        <source>Database and Disks</source>
        <translation>Base de données et disques</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Services</translation>
    </message>
    <message>
        <source>S3 is down</source>
        <translation>S3 est en panne</translation>
    </message>
    <message>
        <source>All nodes switch to S3, where uploads and downloads fail.</source>
        <translation>Tous les nœuds passent à S3, où les envois et les téléchargements échouent.</translation>
    </message>
    <message>
        <source>Posting fails, while reading and the health check still work.</source>
        <translation>La publication échoue, mais la lecture et le contrôle de santé fonctionnent.</translation>
    </message>
    <message>
        <source>Search engine is down</source>
        <translation>Le moteur de recherche est en panne</translation>
    </message>
    <message>
        <source>Searches fall back to the database.</source>
        <translation>Les recherches se rabattent sur la base de données.</translation>
    </message>
    <message>
        <source>LDAP server is down</source>
        <translation>Le serveur LDAP est en panne</translation>
    </message>
    <message>
        <source>Every login fails as if its password were wrong.</source>
        <translation>Chaque connexion échoue comme si le mot de passe était incorrect.</translation>
    </message>
    <message>
        <source>Sign-on provider is down</source>
        <translation>Le fournisseur SSO est en panne</translation>
    </message>
    <message>
        <source>Logins with OpenID fail at their last step.</source>
        <translation>Les connexions par OpenID échouent à la dernière étape.</translation>
    </message>
    <message>
        <source>Mail server is down</source>
        <translation>Le serveur de messagerie est en panne</translation>
    </message>
    <message>
        <source>No mail goes out. Only the log shows it.</source>
        <translation>Aucun e-mail ne part. Seul le journal le montre.</translation>
    </message>
    <message>
        <source>Push proxy is down</source>
        <translation>Le proxy push est en panne</translation>
    </message>
    <message>
        <source>No push notification goes out.</source>
        <translation>Aucune notification push ne part.</translation>
    </message>
    <message>
        <source>Search is slow</source>
        <translation>La recherche est lente</translation>
    </message>
    <message>
        <source>The search query takes 8 seconds.</source>
        <translation>La requête de recherche prend 8 secondes.</translation>
    </message>
    <message>
        <source>File store is slow</source>
        <translation>Le stockage de fichiers est lent</translation>
    </message>
    <message>
        <source>Uploads take 9 seconds, and downloads 6.</source>
        <translation>Les envois prennent 9 secondes, et les téléchargements 6.</translation>
    </message>
    <message>
        <source>Plugin is slow</source>
        <translation>Un plugin est lent</translation>
    </message>
    <message>
        <source>A plugin holds up every post for 3 seconds.</source>
        <translation>Un plugin retarde chaque message de 3 secondes.</translation>
    </message>
    <message>
        <source>A bot floods the nodes</source>
        <translation>Un bot submerge les nœuds</translation>
    </message>
    <message>
        <source>Channels are read eleven times as often, and all users wait.</source>
        <translation>Les canaux sont lus onze fois plus souvent, et tous les utilisateurs attendent.</translation>
    </message>
    <message>
        <source>Somebody guesses passwords</source>
        <translation>Quelqu’un tente de deviner des mots de passe</translation>
    </message>
    <message>
        <source>Most logins fail, but users log in as usual. Nothing is broken.</source>
        <translation>La plupart des tentatives échouent, mais les utilisateurs se connectent normalement. Rien n’est en panne.</translation>
    </message>
    <message>
        <source>New version breaks uploads</source>
        <translation>La nouvelle version fait échouer les envois de fichiers</translation>
    </message>
    <message>
        <source>Once a node is upgraded, every upload fails on it.</source>
        <translation>Dès qu’un nœud est mis à niveau, tout envoi de fichier y échoue.</translation>
    </message>
    <message>
        <source>New version slows posting</source>
        <translation>La nouvelle version ralentit la publication</translation>
    </message>
    <message>
        <source>Once a node is upgraded, posting takes five times as long on it.</source>
        <translation>Dès qu’un nœud est mis à niveau, publier y prend cinq fois plus de temps.</translation>
    </message>
    <message>
        <source>New version leaks goroutines</source>
        <translation>La nouvelle version a une fuite de goroutines</translation>
    </message>
    <message>
        <source>Once a node is upgraded, its goroutines rise steadily.</source>
        <translation>Dès qu’un nœud est mis à niveau, ses goroutines augmentent sans cesse.</translation>
    </message>
</context>
<context>
    <name>GuideRuns</name>
    <message>
        <source>No connection to %1. That does not stop the command; Rollcall keeps trying to get its result.</source>
        <translation>Pas de connexion à %1. Cela n’arrête pas la commande&#xa0;; Rollcall tente toujours d’obtenir son résultat.</translation>
    </message>
    <message>
        <source>Stopping the command on %1…</source>
        <translation>Arrêt de la commande sur %1…</translation>
    </message>
    <message>
        <source>Running command %1 of %2 on %3…</source>
        <translation>Exécution de la commande %1 sur %2 (%3)…</translation>
    </message>
    <message>
        <source>Stop the command…</source>
        <translation>Arrêter la commande…</translation>
    </message>
    <message>
        <source>Stop waiting…</source>
        <translation>Ne plus attendre…</translation>
    </message>
    <message>
        <source>Run the remaining commands…</source>
        <translation>Exécuter les commandes restantes…</translation>
    </message>
    <message>
        <source>Run this step again…</source>
        <translation>Réexécuter cette étape…</translation>
    </message>
    <message>
        <source>Run this step…</source>
        <translation>Exécuter cette étape…</translation>
    </message>
    <message>
        <source>Run in a terminal…</source>
        <translation>Exécuter dans un terminal…</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Reprendre</translation>
    </message>
    <message>
        <source>Run on %1…</source>
        <translation>Exécuter sur %1…</translation>
    </message>
    <message>
        <source>Do it in the rehearsal</source>
        <translation>Exécuter dans la simulation</translation>
    </message>
    <message>
        <source>Yes, confirm</source>
        <translation>Oui, confirmer</translation>
    </message>
    <message>
        <source>Check the output</source>
        <translation>Vérifier la sortie</translation>
    </message>
    <message>
        <source>No, or don&apos;t know: pause</source>
        <translation>Non, ou je ne sais pas : pause</translation>
    </message>
    <message>
        <source>Override “%1”…</source>
        <translation>Passer outre « %1 »…</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>En attente</translation>
    </message>
    <message>
        <source>Pause the rollout…</source>
        <translation>Suspendre le déploiement…</translation>
    </message>
    <message>
        <source>Drain %1…</source>
        <translation>Retirer %1…</translation>
    </message>
</context>
<context>
    <name>GuideSections</name>
    <message>
        <source>See %1</source>
        <translation>Voir %1</translation>
    </message>
    <message>
        <source>%1 (newest patch)</source>
        <translation>%1 (dernier correctif)</translation>
    </message>
    <message>
        <source>Plan %1 first</source>
        <translation>Planifier d’abord %1</translation>
    </message>
    <message>
        <source>Make the first stage the wanted version</source>
        <translation>Prendre le premier palier comme version cible</translation>
    </message>
    <message numerus="yes">
        <source>Path in %n stage(s)</source>
        <translation>
            <numerusform>Parcours en %n palier</numerusform>
            <numerusform>Parcours en %n paliers</numerusform>
        </translation>
    </message>
    <message>
        <source>Checks that passed (%1)</source>
        <translation>Contrôles réussis (%1)</translation>
    </message>
    <message>
        <source>To answer the unknown checks</source>
        <translation>Pour compléter les contrôles sans résultat</translation>
    </message>
    <message>
        <source>Run these commands, which change nothing, and paste what they print.</source>
        <translation>Exécutez ces commandes, qui ne modifient rien, et collez leur sortie.</translation>
    </message>
    <message>
        <source>Output from %1</source>
        <translation>Sortie obtenue sur %1</translation>
    </message>
    <message>
        <source>Use for the checks</source>
        <translation>Utiliser pour les contrôles</translation>
    </message>
    <message>
        <source>Steps (%1)</source>
        <translation>Étapes (%1)</translation>
    </message>
    <message>
        <source>Proven</source>
        <translation>Prouvé</translation>
    </message>
    <message>
        <source>Confirmed by %1, not proven</source>
        <translation>Confirmé par %1, non prouvé</translation>
    </message>
    <message>
        <source>Confirmed, not proven</source>
        <translation>Confirmé, non prouvé</translation>
    </message>
    <message>
        <source>Not yet</source>
        <translation>Pas encore</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Inconnu</translation>
    </message>
    <message>
        <source>Overridden by %1 at %2: %3</source>
        <translation>Forcé par %1 (%2)&#xa0;: %3</translation>
    </message>
    <message>
        <source>Conditions from earlier steps that no longer hold</source>
        <translation>Conditions d’étapes précédentes qui ne sont plus remplies</translation>
    </message>
    <message>
        <source>Done when</source>
        <translation>Conditions de fin</translation>
    </message>
    <message>
        <source>Expected: %1</source>
        <translation>Attendu&#xa0;: %1</translation>
    </message>
    <message>
        <source>seen %1 ago</source>
        <translation>vu il y a %1</translation>
    </message>
    <message>
        <source>Paste the output here</source>
        <translation>Collez la sortie ici</translation>
    </message>
    <message>
        <source>Soak time: %1 left</source>
        <translation>Observation&#xa0;: encore %1</translation>
    </message>
    <message>
        <source>Any critical finding starts it again.</source>
        <translation>Tout constat critique relance le décompte.</translation>
    </message>
    <message>
        <source>Overridden (%1)</source>
        <translation>Conditions forcées (%1)</translation>
    </message>
    <message>
        <source>By %1 at %2</source>
        <translation>Par %1 (%2)</translation>
    </message>
    <message>
        <source>Confirmed by people, not proven (%1)</source>
        <translation>Confirmé manuellement, non prouvé (%1)</translation>
    </message>
    <message>
        <source>How long each node was away</source>
        <translation>Indisponibilité de chaque nœud</translation>
    </message>
    <message>
        <source>%1: out of the proxy for %2, stopped for %3</source>
        <translation>%1&#xa0;: hors du proxy pendant %2, arrêté pendant %3</translation>
    </message>
    <message>
        <source>%1: still away. Out of the proxy for %2 so far, stopped for %3</source>
        <translation>%1&#xa0;: toujours indisponible. Hors du proxy depuis %2, arrêté pendant %3</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Étapes</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 – %2</translation>
    </message>
    <message>
        <source>Not finished</source>
        <translation>Non terminée</translation>
    </message>
    <message>
        <source>“%1” was interrupted.</source>
        <translation>La procédure «&#xa0;%1&#xa0;» a été interrompue.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>all steps are done</source>
        <translation>toutes les étapes sont terminées</translation>
    </message>
    <message>
        <source>Started: %1</source>
        <translation>Début&#xa0;: %1</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Continuer</translation>
    </message>
    <message>
        <source>Continues where it stopped; nothing that was proven is lost</source>
        <translation>Reprend au point d’arrêt&#xa0;; rien de ce qui a été prouvé n’est perdu</translation>
    </message>
    <message>
        <source>Set aside</source>
        <translation>Mettre de côté</translation>
    </message>
    <message>
        <source>No longer offers it; the journal is kept</source>
        <translation>Ne la propose plus&#xa0;; le journal est conservé</translation>
    </message>
    <message>
        <source>Still to be undone, in this order</source>
        <translation>Reste à annuler, dans cet ordre</translation>
    </message>
    <message>
        <source>Nothing.</source>
        <translation>Rien.</translation>
    </message>
    <message>
        <source>Only the first %1 are listed.</source>
        <translation>La liste est limitée aux %1 premiers éléments.</translation>
    </message>
    <message>
        <source>I have read the notes; plan it anyway</source>
        <translation>J’ai lu les notes ; planifier quand même</translation>
    </message>
    <message>
        <source>Check the hosts over ssh</source>
        <translation>Vérifier les hôtes par ssh</translation>
    </message>
    <message>
        <source>Safe while</source>
        <translation>Sûr tant que</translation>
    </message>
    <message>
        <source>This needs new output, or an override.</source>
        <translation>Il faut une nouvelle sortie, ou passer outre.</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Question</translation>
    </message>
    <message>
        <source>What users experienced</source>
        <translation>Ce que les utilisateurs ont vécu</translation>
    </message>
    <message>
        <source>What undoing does not bring back</source>
        <translation>Ce que le retour arrière ne restaure pas</translation>
    </message>
    <message>
        <source>What will happen</source>
        <translation>Ce qui va se passer</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n check(s) passed</source>
        <translation>
            <numerusform>Vérification réussie : %1 sur %n</numerusform>
            <numerusform>Vérifications réussies : %1 sur %n</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) to fix before you start</source>
        <translation>
            <numerusform>%n point à corriger avant de commencer</numerusform>
            <numerusform>%n points à corriger avant de commencer</numerusform>
        </translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>Vérifier à nouveau</translation>
    </message>
    <message>
        <source>Does this apply to your cluster: %1?</source>
        <translation>Votre cluster est-il concerné : %1 ?</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Oui</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Non</translation>
    </message>
    <message numerus="yes">
        <source>%n question(s)</source>
        <translation>
            <numerusform>%n question</numerusform>
            <numerusform>%n questions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more answered from your cluster</source>
        <translation>
            <numerusform>Votre cluster a répondu à %n autre</numerusform>
            <numerusform>Votre cluster a répondu à %n autres</numerusform>
        </translation>
    </message>
    <message>
        <source>Answered from your cluster (%1)</source>
        <translation>Réponses fournies par votre cluster (%1)</translation>
    </message>
    <message>
        <source>No plugin is running, other than those that this upgrade updates.</source>
        <translation>Aucun plugin n&apos;est actif, hormis ceux que cette mise à niveau actualise.</translation>
    </message>
    <message>
        <source>Plugins to check: %1</source>
        <translation>Plugins à vérifier : %1</translation>
    </message>
    <message>
        <source>There are no FIPS builds before 11.0.</source>
        <translation>Il n&apos;existe pas de version FIPS avant la 11.0.</translation>
    </message>
    <message>
        <source>Checks that failed (%1)</source>
        <translation>Vérifications en échec (%1)</translation>
    </message>
    <message>
        <source>Checks with a warning (%1)</source>
        <translation>Vérifications avec avertissement (%1)</translation>
    </message>
    <message>
        <source>Could not be checked (%1)</source>
        <translation>Impossible à vérifier (%1)</translation>
    </message>
    <message>
        <source>How this was proven</source>
        <translation>Comment cela a été prouvé</translation>
    </message>
    <message>
        <source>How to undo this step</source>
        <translation>Comment annuler cette étape</translation>
    </message>
    <message>
        <source>It decides what can be undone.</source>
        <translation>La réponse détermine ce qui peut être annulé.</translation>
    </message>
    <message>
        <source>Something may be worse. Finding out takes up to three minutes.</source>
        <translation>Une dégradation est possible. Il faut jusqu’à trois minutes pour le savoir.</translation>
    </message>
    <message>
        <source>Inconclusive comparisons (%1)</source>
        <translation>Comparaisons non concluantes (%1)</translation>
    </message>
</context>
<context>
    <name>GuideSoak</name>
    <message>
        <source>Are the new settings as good as the old?</source>
        <translation>Les nouveaux paramètres valent-ils les anciens&#xa0;?</translation>
    </message>
    <message>
        <source>Is the new version as good as the old?</source>
        <translation>La nouvelle version vaut-elle l’ancienne&#xa0;?</translation>
    </message>
    <message>
        <source>Requests of the last %1</source>
        <translation>Requêtes depuis %1</translation>
    </message>
    <message>
        <source>On hold</source>
        <translation>En suspens</translation>
    </message>
</context>
<context>
    <name>GuideWords</name>
    <message>
        <source>Rolling upgrade</source>
        <translation>Mise à niveau progressive</translation>
    </message>
    <message>
        <source>Upgrade with downtime</source>
        <translation>Mise à niveau avec interruption</translation>
    </message>
    <message>
        <source>Configuration change</source>
        <translation>Changement de configuration</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Redémarrage</translation>
    </message>
    <message>
        <source>Add a node</source>
        <translation>Ajouter un nœud</translation>
    </message>
    <message>
        <source>Remove a node</source>
        <translation>Retirer un nœud</translation>
    </message>
    <message>
        <source>Capture a fault in the logs</source>
        <translation>Capturer une panne dans les logs</translation>
    </message>
    <message>
        <source>Check for high availability</source>
        <translation>Contrôler la haute disponibilité</translation>
    </message>
    <message>
        <source>As the settings need it</source>
        <translation>Selon les paramètres</translation>
    </message>
    <message>
        <source>One node at a time</source>
        <translation>Un nœud à la fois</translation>
    </message>
    <message>
        <source>All but one together</source>
        <translation>Tous ensemble, sauf un</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Rechargement</translation>
    </message>
    <message>
        <source>Reload, configuration in the database</source>
        <translation>Rechargement, configuration en base</translation>
    </message>
    <message>
        <source>Restart, configuration in the database</source>
        <translation>Redémarrage, configuration en base</translation>
    </message>
    <message>
        <source>Stop all nodes</source>
        <translation>Arrêt de tous les nœuds</translation>
    </message>
    <message>
        <source>Stop all nodes, configuration in the database</source>
        <translation>Arrêt de tous les nœuds, configuration en base</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Étapes</translation>
    </message>
    <message>
        <source>On this computer:</source>
        <translation>Sur cet ordinateur&#xa0;:</translation>
    </message>
    <message>
        <source>On %1:</source>
        <translation>Sur %1&#xa0;:</translation>
    </message>
    <message>
        <source>Checks that did not pass</source>
        <translation>Contrôles non réussis</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Step %1 of %2</source>
        <translation>Étape %1 sur %2</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 à %2</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Notes</translation>
    </message>
    <message>
        <source>Backup</source>
        <translation>Sauvegarder</translation>
    </message>
    <message>
        <source>Download</source>
        <translation>Télécharger</translation>
    </message>
    <message>
        <source>Drain</source>
        <translation>Retirer</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Arrêter</translation>
    </message>
    <message>
        <source>Install</source>
        <translation>Installer</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Démarrer</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Réintégrer</translation>
    </message>
    <message>
        <source>Soak</source>
        <translation>Observer</translation>
    </message>
    <message>
        <source>Verify</source>
        <translation>Vérifier</translation>
    </message>
    <message>
        <source>Clean up</source>
        <translation>Nettoyer</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>Schéma</translation>
    </message>
    <message>
        <source>Database failover</source>
        <translation>Bascule de la base</translation>
    </message>
    <message>
        <source>Only one node</source>
        <translation>Un seul nœud</translation>
    </message>
    <message>
        <source>Configuration repair</source>
        <translation>Réparation de la configuration</translation>
    </message>
    <message>
        <source>Variables</source>
        <translation>Variables</translation>
    </message>
    <message>
        <source>Prepare</source>
        <translation>Préparation</translation>
    </message>
    <message>
        <source>Configure</source>
        <translation>Configuration</translation>
    </message>
    <message>
        <source>All but one together, with downtime</source>
        <translation>Tous ensemble, sauf un, avec interruption</translation>
    </message>
</context>
<context>
    <name>Headline</name>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>All %1 nodes in %2 clusters are healthy.</source>
        <translation>Les %1 nœuds des %2 clusters sont sains.</translation>
    </message>
    <message>
        <source>No alarms in %1 clusters.</source>
        <translation>Aucune alarme dans les %1 clusters.</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n nœud</numerusform>
            <numerusform>%n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was recorded before %1.</source>
        <translation>Rien n’a été enregistré avant %1.</translation>
    </message>
    <message>
        <source>Nothing was recorded from %1 to %2.</source>
        <translation>Rien n’a été enregistré entre %1 et %2.</translation>
    </message>
    <message numerus="yes">
        <source>%n problem(s) not confirmed yet</source>
        <translation>
            <numerusform>%n problème à confirmer</numerusform>
            <numerusform>%n problèmes à confirmer</numerusform>
        </translation>
    </message>
    <message>
        <source>Checked %1 of %2</source>
        <translation>Vérifié : %1 sur %2</translation>
    </message>
    <message>
        <source>Since %1</source>
        <translation>Depuis %1</translation>
    </message>
    <message numerus="yes">
        <source>%n more problem(s)</source>
        <translation>
            <numerusform>%n autre problème</numerusform>
            <numerusform>%n autres problèmes</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 earlier</source>
        <translation>%1 plus tôt</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>il y a %1</translation>
    </message>
    <message>
        <source>%1 requests a second</source>
        <translation>%1 requêtes par seconde</translation>
    </message>
</context>
<context>
    <name>HostConsent</name>
    <message>
        <source>Read files on the nodes&apos; machines?</source>
        <translation>Lire des fichiers sur les machines des nœuds&#xa0;?</translation>
    </message>
    <message>
        <source>Rollcall can log in with your own ssh keys and run the commands below. They only read. If you decline, it goes on without them.</source>
        <translation>Rollcall peut se connecter avec vos clés ssh et exécuter les commandes ci-dessous. Elles ne font que lire. Si vous refusez, il continue sans elles.</translation>
    </message>
    <message>
        <source>&amp;Agree</source>
        <translation>&amp;Accepter</translation>
    </message>
    <message>
        <source>&amp;Without Them</source>
        <translation>&amp;Continuer sans</translation>
    </message>
    <message>
        <source>This holds until Rollcall ends</source>
        <translation>Valable jusqu’à la fermeture de Rollcall</translation>
    </message>
    <message>
        <source>Your consent could not be saved, so you will be asked again.</source>
        <translation>Votre accord n’a pas pu être enregistré&#xa0;; il vous sera redemandé.</translation>
    </message>
    <message>
        <source>Those marked [automatic] run by themselves, some also while all is well.</source>
        <translation>Celles marquées [automatic] s’exécutent d’elles-mêmes, certaines même quand tout va bien.</translation>
    </message>
</context>
<context>
    <name>IncidentTimeline</name>
    <message>
        <source>%1 from %2 to %3 (%4)</source>
        <translation>%1 entre %2 et %3 (%4)</translation>
    </message>
    <message>
        <source>Gone</source>
        <translation>Absent</translation>
    </message>
    <message>
        <source>now</source>
        <translation>maintenant</translation>
    </message>
    <message>
        <source>Open the whole time: %1</source>
        <translation>En cours sans interruption&#xa0;: %1</translation>
    </message>
    <message numerus="yes">
        <source>Occurred %n time(s) since %1, gone for %2 of %3</source>
        <translation>
            <numerusform>Survenu %n fois depuis %1, absent pendant %2 sur %3</numerusform>
            <numerusform>Survenu %n fois depuis %1, absent pendant %2 sur %3</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>LineLabel</name>
    <message>
        <source>Threshold</source>
        <translation>Seuil</translation>
    </message>
    <message>
        <source>+%1 more</source>
        <translation>+%1 de plus</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>les %1</translation>
    </message>
</context>
<context>
    <name>MemberLookup</name>
    <message>
        <source>The code is wrong or already used. Enter the next one.</source>
        <translation>Le code est erroné ou déjà utilisé. Saisissez le suivant.</translation>
    </message>
    <message>
        <source>Enter the code from your authenticator app.</source>
        <translation>Saisissez le code de votre application d’authentification.</translation>
    </message>
    <message>
        <source>The account is locked after too many attempts.</source>
        <translation>Le compte est verrouillé après trop de tentatives.</translation>
    </message>
    <message>
        <source>Wrong user or password. Accounts with single sign-on need a token instead.</source>
        <translation>Utilisateur ou mot de passe incorrect. Les comptes à authentification unique nécessitent un jeton.</translation>
    </message>
    <message>
        <source>The login failed (%1).</source>
        <translation>L’authentification a échoué (%1).</translation>
    </message>
    <message>
        <source>Nodes in the member list: %1.</source>
        <translation>Nœuds dans la liste des membres&#xa0;: %1.</translation>
    </message>
    <message>
        <source>The member list cannot be read (%1).</source>
        <translation>Impossible de lire la liste des membres (%1).</translation>
    </message>
    <message>
        <source>You are logged out again.</source>
        <translation>Votre session a été refermée.</translation>
    </message>
    <message>
        <source>Logging out failed. End the session under Profile &gt; Security.</source>
        <translation>La déconnexion a échoué. Fermez la session sous Profil &gt; Sécurité.</translation>
    </message>
</context>
<context>
    <name>NamedFile</name>
    <message>
        <source>cannot be read: %1</source>
        <extracomment>Keep the colon and the space: messages about secret files quote what follows them.</extracomment>
        <translation>est illisible&#xa0;: %1</translation>
    </message>
    <message>
        <source>does not exist</source>
        <translation>n’existe pas</translation>
    </message>
    <message>
        <source>may not be read by you</source>
        <translation>ne vous est pas accessible en lecture</translation>
    </message>
    <message>
        <source>is a symbolic link; name the file itself</source>
        <translation>est un lien symbolique&#xa0;; indiquez le fichier lui-même</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>n’est pas un fichier ordinaire</translation>
    </message>
    <message>
        <source>is a folder</source>
        <translation>est un dossier</translation>
    </message>
    <message>
        <source>gives no answer; does it lie on a network drive that is not there any more?</source>
        <translation>ne répond pas&#xa0;; se trouve-t-il sur un lecteur réseau devenu inaccessible&#xa0;?</translation>
    </message>
    <message>
        <source>is larger than %1</source>
        <translation>dépasse %1</translation>
    </message>
</context>
<context>
    <name>NodeComparison</name>
    <message>
        <source>%1, different</source>
        <translation>%1, différent</translation>
    </message>
    <message>
        <source>mismatch since %1</source>
        <translation>écart depuis %1</translation>
    </message>
    <message>
        <source>same</source>
        <translation>identique</translation>
    </message>
    <message>
        <source>differs</source>
        <translation>diffère</translation>
    </message>
    <message>
        <source>not fully compared</source>
        <translation>comparaison incomplète</translation>
    </message>
    <message>
        <source>Nothing to compare yet</source>
        <translation>Rien à comparer pour l’instant</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Résultat</translation>
    </message>
    <message>
        <source>No settings were read.</source>
        <translation>Aucun paramètre n’a été lu.</translation>
    </message>
</context>
<context>
    <name>NodeFigure</name>
    <message>
        <source>Latency</source>
        <translation>Latence</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutines</translation>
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
        <translation>Horloge</translation>
    </message>
    <message>
        <source>peers %1</source>
        <translation>autres %1</translation>
    </message>
    <message>
        <source>peers %1 to %2</source>
        <translation>autres %1 à %2</translation>
    </message>
    <message>
        <source>%1, last known</source>
        <translation>%1, dernière valeur</translation>
    </message>
</context>
<context>
    <name>NodeValueReader</name>
    <message>
        <source>Client configuration hash</source>
        <translation>Hash de configuration client</translation>
    </message>
    <message>
        <source>Build</source>
        <translation>Build</translation>
    </message>
    <message>
        <source>Search backend</source>
        <translation>Moteur de recherche</translation>
    </message>
    <message>
        <source>This product reports few of its settings, or none.</source>
        <translation>Ce produit communique peu de paramètres, voire aucun.</translation>
    </message>
    <message>
        <source>Reading the configuration and the plugins needs a token.</source>
        <translation>Il faut un jeton pour lire la configuration et les plugins.</translation>
    </message>
    <message>
        <source>last known: %1</source>
        <translation>dernière valeur : %1</translation>
    </message>
    <message>
        <source>The hashes differ, but none of the settings that could be read does.</source>
        <translation>Les hashs diffèrent, mais pas les paramètres qui ont pu être lus.</translation>
    </message>
    <message>
        <source>%1, not running</source>
        <translation>%1, arrêté</translation>
    </message>
    <message>
        <source>not read</source>
        <translation>non lu</translation>
    </message>
</context>
<context>
    <name>NoticeBody</name>
    <message>
        <source>here</source>
        <translation>ici</translation>
    </message>
    <message>
        <source>Since %1</source>
        <translation>Depuis %1</translation>
    </message>
    <message numerus="yes">
        <source>%1 · %2 of %n nodes</source>
        <translation>
            <numerusform>%1 · %2 sur %n nœud</numerusform>
            <numerusform>%1 · %2 sur %n nœuds</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Notifier</name>
    <message>
        <source>Comes and goes: %1</source>
        <translation>Intermittent&#xa0;: %1</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>et %n autre</numerusform>
            <numerusform>et %n autres</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It comes and goes: %n time(s) so far</source>
        <translation>
            <numerusform>Problème intermittent&#xa0;: %n fois jusqu’ici</numerusform>
            <numerusform>Problème intermittent&#xa0;: %n fois jusqu’ici</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n problems are resolved</source>
        <translation>
            <numerusform>%1&#xa0;: %n problème résolu</numerusform>
            <numerusform>%1&#xa0;: %n problèmes résolus</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: this computer&apos;s network is back after %2</source>
        <translation>%1&#xa0;: le réseau de cet ordinateur est rétabli après %2</translation>
    </message>
    <message>
        <source>%1: %2 is back after %3</source>
        <translation>%1&#xa0;: %2 est de retour après %3</translation>
    </message>
    <message>
        <source>%1: resolved after %2</source>
        <translation>%1&#xa0;: résolu après %2</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n problems came and went during the quiet hours</source>
        <translation>
            <numerusform>%1&#xa0;: %n problème apparu puis résolu pendant les heures calmes</numerusform>
            <numerusform>%1&#xa0;: %n problèmes apparus puis résolus pendant les heures calmes</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, held back during the quiet hours: %2</source>
        <translation>%1, différé pendant les heures calmes&#xa0;: %2</translation>
    </message>
    <message>
        <source>Over again:</source>
        <translation>Déjà terminé&#xa0;:</translation>
    </message>
    <message>
        <source>Still %1</source>
        <translation>Toujours en cours – %1</translation>
    </message>
    <message>
        <source>%1: no longer checked, so this may not be over</source>
        <translation>%1&#xa0;: vérification impossible, le problème persiste peut-être</translation>
    </message>
</context>
<context>
    <name>OpenClusters</name>
    <message>
        <source>The file of this cluster cannot be changed here.</source>
        <translation>Le fichier de ce cluster n’est pas modifiable ici.</translation>
    </message>
    <message>
        <source>The threshold of this cluster cannot be changed here.</source>
        <translation>Le seuil de ce cluster n’est pas modifiable ici.</translation>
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
            <numerusform>%n autre</numerusform>
            <numerusform>%n autres</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ProblemSheet</name>
    <message>
        <source>Why</source>
        <translation>Pourquoi</translation>
    </message>
    <message>
        <source>Compare the nodes</source>
        <translation>Comparer les nœuds</translation>
    </message>
    <message>
        <source>Show the details</source>
        <translation>Afficher les détails</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>non défini</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>Session</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>Qui</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>Table</translation>
    </message>
    <message>
        <source>Show who sees whom</source>
        <translation>Afficher qui voit qui</translation>
    </message>
    <message>
        <source>Each row shows whom that node sees.</source>
        <translation>Chaque ligne indique qui ce nœud voit.</translation>
    </message>
    <message>
        <source>peer %1</source>
        <translation>pair %1</translation>
    </message>
    <message>
        <source>Everything else</source>
        <translation>Tout le reste</translation>
    </message>
    <message>
        <source>stacks read at %1</source>
        <translation>piles lues à %1</translation>
    </message>
    <message>
        <source>Goroutines of %1</source>
        <translation>Goroutines de %1</translation>
    </message>
    <message>
        <source>Show the stacks</source>
        <translation>Afficher les piles</translation>
    </message>
    <message>
        <source>Show in the log</source>
        <translation>Afficher dans le journal</translation>
    </message>
    <message>
        <source>Plugin</source>
        <translation>Plugin</translation>
    </message>
    <message>
        <source>Component</source>
        <translation>Composant</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Statut</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Erreur</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Message</translation>
    </message>
    <message>
        <source>Changed just before</source>
        <translation>Modifié juste avant</translation>
    </message>
    <message>
        <source>Also checked</source>
        <translation>Également vérifié</translation>
    </message>
</context>
<context>
    <name>Readings</name>
    <message>
        <source>%1 works</source>
        <translation>%1 fonctionne</translation>
    </message>
    <message>
        <source>%1 fails</source>
        <translation>%1 échoue</translation>
    </message>
    <message>
        <source>%1 of %2 connections</source>
        <translation>%1 connexions sur %2</translation>
    </message>
    <message>
        <source>From %1: %2</source>
        <translation>Depuis %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>From %3: %1 of %2 lost</source>
        <translation>Depuis %3&#xa0;: %1 perdus sur %2</translation>
    </message>
    <message>
        <source>Checksum %1</source>
        <translation>Somme de contrôle %1</translation>
    </message>
    <message>
        <source>Not installed</source>
        <translation>Non installé</translation>
    </message>
    <message>
        <source>Installed</source>
        <translation>Installé</translation>
    </message>
    <message>
        <source>WebSocket refused</source>
        <translation>WebSocket refusé</translation>
    </message>
    <message>
        <source>WebSocket opened</source>
        <translation>WebSocket ouvert</translation>
    </message>
</context>
<context>
    <name>Secrets</name>
    <message>
        <source>the environment variable %1 is not set</source>
        <translation>la variable d’environnement %1 n’est pas définie</translation>
    </message>
    <message>
        <source>the environment variable %1 is empty</source>
        <translation>la variable d’environnement %1 est vide</translation>
    </message>
    <message>
        <source>the secret file %1 does not exist</source>
        <translation>le fichier de secret %1 n’existe pas</translation>
    </message>
    <message>
        <source>the secret file %1 is larger than %2 KiB; this is no secret</source>
        <translation>le fichier de secret %1 dépasse %2 Kio&#xa0;; ce n’est pas un secret</translation>
    </message>
    <message>
        <source>you may not read the secret file %1</source>
        <translation>vous n’avez pas le droit de lire le fichier de secret %1</translation>
    </message>
    <message>
        <source>the secret file %1 cannot be read (%2)</source>
        <translation>le fichier de secret %1 est illisible (%2)</translation>
    </message>
    <message>
        <source>the secret file %1 is a symbolic link; name the file itself</source>
        <translation>le fichier de secret %1 est un lien symbolique&#xa0;; indiquez le fichier lui-même</translation>
    </message>
    <message>
        <source>the secret file %1 is not a regular file</source>
        <translation>le fichier de secret %1 n’est pas un fichier ordinaire</translation>
    </message>
    <message>
        <source>the secret file %1 has mode 0%2, so that others may read it, and does not look like a secret: is it the right file?</source>
        <translation>le fichier de secret %1 est en mode 0%2, donc lisible par d’autres, et ne ressemble pas à un secret&#xa0;: est-ce le bon fichier&#xa0;?</translation>
    </message>
    <message>
        <source>the secret file %1 has mode 0%2, so that others may read it; keep the secret in a file of its own with mode 0600</source>
        <translation>le fichier de secret %1 est en mode 0%2, donc lisible par d’autres&#xa0;; placez le secret dans un fichier dédié en mode 0600</translation>
    </message>
    <message>
        <source>the secret file %1 has mode 0%2, so that others may read it; run: chmod 600 %1</source>
        <translation>le fichier de secret %1 est en mode 0%2, donc lisible par d’autres&#xa0;; exécutez&#xa0;: chmod 600 %1</translation>
    </message>
    <message>
        <source>the secret file %1 belongs to another user; it must belong to the one who runs this program</source>
        <translation>le fichier de secret %1 appartient à un autre utilisateur&#xa0;; il doit appartenir à celui qui exécute ce programme</translation>
    </message>
    <message>
        <source>the secret file %1 is empty</source>
        <translation>le fichier de secret %1 est vide</translation>
    </message>
    <message>
        <source>access to the keychain entry %1 was denied</source>
        <translation>l’accès à l’entrée %1 du trousseau a été refusé</translation>
    </message>
    <message>
        <source>no keychain answers, so %1 could not be read from it (%2); start one (gnome-keyring, KWallet), or name the secret by env or file</source>
        <translation>aucun trousseau ne répond, impossible d’y lire %1 (%2)&#xa0;; démarrez-en un (gnome-keyring, KWallet) ou désignez le secret par env ou file</translation>
    </message>
    <message>
        <source>no keychain answers, so %1 could not be changed (%2)</source>
        <translation>aucun trousseau ne répond, impossible de modifier %1 (%2)</translation>
    </message>
    <message>
        <source>the keychain reported an error for %1: %2</source>
        <translation>le trousseau a signalé une erreur pour %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>the keychain entry %1 is empty</source>
        <translation>l’entrée %1 du trousseau est vide</translation>
    </message>
    <message>
        <source>the keychain is locked, so %1 could not be read from it; unlock it and try again</source>
        <translation>le trousseau est verrouillé, impossible d’y lire %1&#xa0;; déverrouillez-le et réessayez</translation>
    </message>
    <message>
        <source>the keychain is locked, so %1 could not be changed; unlock it and try again</source>
        <translation>le trousseau est verrouillé, impossible de modifier %1&#xa0;; déverrouillez-le et réessayez</translation>
    </message>
    <message>
        <source>the keychain gave no answer for %1 within %2 s; is a prompt of it waiting for a password?</source>
        <translation>le trousseau n’a pas répondu pour %1 en %2 s&#xa0;; attend-il la saisie d’un mot de passe&#xa0;?</translation>
    </message>
    <message>
        <source>the keychain has no entry %1 of the service rollcall</source>
        <translation>le trousseau n’a pas d’entrée %1 pour le service rollcall</translation>
    </message>
    <message>
        <source>there is no keychain</source>
        <translation>il n’y a pas de trousseau</translation>
    </message>
    <message>
        <source>another secret is already named %1</source>
        <translation>un autre secret s’appelle déjà %1</translation>
    </message>
    <message>
        <source>keychain entry &quot;%1&quot;</source>
        <translation>entrée «&#xa0;%1&#xa0;» du trousseau</translation>
    </message>
    <message>
        <source>environment variable %1</source>
        <translation>variable d’environnement %1</translation>
    </message>
    <message>
        <source>file %1</source>
        <translation>fichier %1</translation>
    </message>
    <message>
        <source>%1: there is nothing here that could read it</source>
        <translation>%1&#xa0;: rien ici n’en permet la lecture</translation>
    </message>
    <message>
        <source>%1: no answer yet; what needs it is not asked until then</source>
        <translation>%1&#xa0;: pas encore de réponse&#xa0;; les requêtes qui en dépendent attendent</translation>
    </message>
    <message>
        <source>%1 holds only white space or quotes</source>
        <translation>%1 ne contient que des espaces ou des guillemets</translation>
    </message>
    <message>
        <source>%1 has several lines; it must hold the secret alone</source>
        <translation>%1 contient plusieurs lignes&#xa0;; seul le secret doit y figurer</translation>
    </message>
    <message>
        <source>%1 contains a control character; copy the secret again</source>
        <translation>%1 contient un caractère de contrôle&#xa0;; copiez à nouveau le secret</translation>
    </message>
    <message>
        <source>%1 contains %2; copy the token again</source>
        <translation>%1 contient %2&#xa0;; copiez à nouveau le jeton</translation>
    </message>
    <message>
        <source>a character outside ASCII</source>
        <translation>un caractère non ASCII</translation>
    </message>
</context>
<context>
    <name>Silence</name>
    <message>
        <source>paused</source>
        <translation>en pause</translation>
    </message>
    <message>
        <source>maintenance until %1</source>
        <translation>maintenance jusqu’à %1</translation>
    </message>
    <message>
        <source>maintenance of %1 until %2</source>
        <translation>maintenance sur %1 jusqu’à %2</translation>
    </message>
    <message>
        <source>guided work on %1</source>
        <translation>intervention guidée sur %1</translation>
    </message>
    <message>
        <source>guided work</source>
        <translation>intervention guidée</translation>
    </message>
    <message>
        <source>acknowledged by %1</source>
        <translation>acquitté par %1</translation>
    </message>
    <message>
        <source>acknowledged by %1 until %2</source>
        <translation>acquitté par %1 jusqu’à %2</translation>
    </message>
</context>
<context>
    <name>Tile</name>
    <message>
        <source>%1, proxy</source>
        <translation>%1, proxy</translation>
    </message>
    <message>
        <source>this computer is offline</source>
        <translation>cet ordinateur est hors ligne</translation>
    </message>
    <message>
        <source>presumed leader</source>
        <translation>leader présumé</translation>
    </message>
    <message>
        <source>latency %1</source>
        <translation>latence %1</translation>
    </message>
    <message numerus="yes">
        <source>%n restart(s) in the last 30 minutes</source>
        <translation>
            <numerusform>%n redémarrage ces 30 dernières minutes</numerusform>
            <numerusform>%n redémarrages ces 30 dernières minutes</numerusform>
        </translation>
    </message>
    <message>
        <source>paused</source>
        <translation>en pause</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message numerus="yes">
        <source>%1, reaches %n node(s)</source>
        <translation>
            <numerusform>%1, dessert %n nœud</numerusform>
            <numerusform>%1, dessert %n nœuds</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Reaches %n node(s)</source>
        <translation>
            <numerusform>Dessert %n nœud</numerusform>
            <numerusform>Dessert %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, cannot tell which nodes it reaches</source>
        <translation>%1, nœuds desservis indéterminés</translation>
    </message>
    <message>
        <source>Not asked yet</source>
        <translation>Pas encore interrogé</translation>
    </message>
    <message>
        <source>No data</source>
        <translation>Aucune donnée</translation>
    </message>
    <message>
        <source>No answer, asking again</source>
        <translation>Pas de réponse, nouvel essai</translation>
    </message>
    <message>
        <source>never seen</source>
        <translation>jamais vu</translation>
    </message>
    <message>
        <source>last seen %1</source>
        <translation>dernier contact %1</translation>
    </message>
    <message>
        <source>%1 old</source>
        <translation>il y a %1</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produit</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latence</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>Charge</translation>
    </message>
    <message>
        <source>30 min</source>
        <translation>30 min</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Motif</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Remarque</translation>
    </message>
    <message>
        <source>This computer is offline</source>
        <translation>Cet ordinateur est hors ligne</translation>
    </message>
    <message>
        <source>%1 of %2 shown</source>
        <translation>affichés&#xa0;: %1 sur %2</translation>
    </message>
    <message>
        <source>Stopped as planned</source>
        <translation>Arrêté comme prévu</translation>
    </message>
    <message>
        <source>primary, %1 of %2 connections</source>
        <translation>primaire, %1 connexions sur %2</translation>
    </message>
    <message>
        <source>replica, %1 behind</source>
        <translation>réplica, %1 de retard</translation>
    </message>
    <message>
        <source>replica</source>
        <translation>réplica</translation>
    </message>
    <message>
        <source>role unknown</source>
        <translation>rôle inconnu</translation>
    </message>
    <message>
        <source>%1 of %2 pods ready</source>
        <translation>%1 pods prêts sur %2</translation>
    </message>
    <message>
        <source>Waiting for %1</source>
        <translation>Attend %1</translation>
    </message>
    <message>
        <source>Affected by %1</source>
        <translation>Affecté par %1</translation>
    </message>
    <message>
        <source>primary</source>
        <translation>primaire</translation>
    </message>
    <message>
        <source>%1 % CPU</source>
        <translation>%1&#xa0;% CPU</translation>
    </message>
</context>
<context>
    <name>TimeComparison</name>
    <message>
        <source>not stored</source>
        <translation>non conservé</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Changement</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Avant</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Après</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nœuds</translation>
    </message>
    <message>
        <source>Seen at</source>
        <translation>Constaté</translation>
    </message>
    <message>
        <source>Changes made while Rollcall was not watching are missing, as are those older than %1 days.</source>
        <translation>Il manque les changements faits quand Rollcall ne surveillait pas, et ceux de plus de %1 jours.</translation>
    </message>
    <message>
        <source>This list has no values of settings. To compare them, make a bundle before and after a change.</source>
        <translation>Cette liste ne contient pas les valeurs des paramètres. Pour les comparer, créez une archive de diagnostic avant et après un changement.</translation>
    </message>
    <message>
        <source>Only the latest %1 changes are listed.</source>
        <translation>Seuls les %1 derniers changements sont listés.</translation>
    </message>
    <message>
        <source>No change of versions, plugins or settings was seen while Rollcall was watching. This goes back %1 days at most.</source>
        <translation>Aucune version, aucun plugin ni aucun paramètre n’a changé pendant que Rollcall surveillait. L’historique remonte à %1 jours au plus.</translation>
    </message>
</context>
<context>
    <name>TimePlot</name>
    <message>
        <source>Threshold %1, above the visible range</source>
        <translation>Seuil %1, au-dessus de la plage visible</translation>
    </message>
    <message>
        <source>No data for this time</source>
        <translation>Aucune donnée pour cette période</translation>
    </message>
    <message>
        <source>dotted: from Prometheus</source>
        <translation>pointillés&#xa0;: issu de Prometheus</translation>
    </message>
    <message>
        <source>Incident</source>
        <translation>Incident</translation>
    </message>
</context>
<context>
    <name>Trends</name>
    <message>
        <source>Goroutines</source>
        <translation>Goroutines</translation>
    </message>
    <message>
        <source>Threads</source>
        <translation>Threads</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latence</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Mémoire</translation>
    </message>
    <message>
        <source>Database connections</source>
        <translation>Connexions à la base</translation>
    </message>
    <message>
        <source>WebSockets</source>
        <translation>WebSockets</translation>
    </message>
    <message>
        <source>Gossip health score (0 is best)</source>
        <translation>Score de santé gossip (0 = optimal)</translation>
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
        <source>MMM yyyy</source>
        <translation>MMM yyyy</translation>
    </message>
    <message>
        <source>d MMM</source>
        <translation>d MMM</translation>
    </message>
    <message>
        <source>The cluster</source>
        <translation>Le cluster</translation>
    </message>
    <message>
        <source>The proxy</source>
        <translation>Le proxy</translation>
    </message>
    <message>
        <source>%1: %2 (began)</source>
        <translation>%1&#xa0;: %2 (début)</translation>
    </message>
    <message>
        <source>%1: %2 (over)</source>
        <translation>%1&#xa0;: %2 (fin)</translation>
    </message>
    <message>
        <source>Rollcall started watching</source>
        <translation>Rollcall a commencé la surveillance</translation>
    </message>
    <message>
        <source>The clock of this computer was set back by %1</source>
        <translation>L’horloge de cet ordinateur a été reculée de %1</translation>
    </message>
    <message>
        <source>Lag of the slowest replica</source>
        <translation>Retard du réplica le plus lent</translation>
    </message>
    <message>
        <source>Failed requests</source>
        <translation>Requêtes en échec</translation>
    </message>
    <message>
        <source>Message delivery</source>
        <translation>Remise des messages</translation>
    </message>
    <message>
        <source>Clock offset</source>
        <translation>Décalage d’horloge</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1&#xa0;%</translation>
    </message>
    <message>
        <source>CPU (100 % is one core)</source>
        <translation>CPU (100&#xa0;% = un cœur)</translation>
    </message>
    <message>
        <source>Requests a second</source>
        <translation>Requêtes par seconde</translation>
    </message>
    <message>
        <source>Requests a second, with health checks</source>
        <translation>Requêtes par seconde, contrôles de santé compris</translation>
    </message>
    <message>
        <source>Attempts a minute</source>
        <translation>Tentatives par minute</translation>
    </message>
    <message>
        <source>Failed attempts</source>
        <translation>Tentatives en échec</translation>
    </message>
    <message>
        <source>Mean time</source>
        <translation>Durée moy.</translation>
    </message>
    <message>
        <source>%1, mean</source>
        <translation>%1, moyenne</translation>
    </message>
    <message>
        <source>%1, a second</source>
        <translation>%1, par seconde</translation>
    </message>
</context>
<context>
    <name>TypedText</name>
    <message>
        <source>a no-break space (%1)</source>
        <translation>une espace insécable (%1)</translation>
    </message>
    <message>
        <source>a special space (%1)</source>
        <translation>une espace spéciale (%1)</translation>
    </message>
    <message>
        <source>an invisible character (%1)</source>
        <translation>un caractère invisible (%1)</translation>
    </message>
    <message>
        <source>a typographic quote (%1)</source>
        <translation>un guillemet typographique (%1)</translation>
    </message>
    <message>
        <source>a typographic dash (%1)</source>
        <translation>un tiret typographique (%1)</translation>
    </message>
    <message>
        <source>a full-width character (%1)</source>
        <translation>un caractère pleine chasse (%1)</translation>
    </message>
</context>
<context>
    <name>Wording</name>
    <message>
        <source>{nodes} ({value})</source>
        <translation>{nodes} ({value})</translation>
    </message>
    <message>
        <source>no node answers</source>
        <translation>aucun nœud ne répond</translation>
    </message>
    <message>
        <source>clustering is enabled on every node</source>
        <translation>le mode cluster est activé sur tous les nœuds</translation>
    </message>
    <message>
        <source>it is unknown whether clustering is enabled on {nodes}</source>
        <translation>on ignore si le mode cluster est activé sur {nodes}</translation>
    </message>
    <message>
        <source>clustering is disabled on {nodes} (ClusterSettings.Enable)</source>
        <translation>le mode cluster est désactivé sur {nodes} (ClusterSettings.Enable)</translation>
    </message>
    <message>
        <source>all nodes have the same cluster name: {name}</source>
        <translation>tous les nœuds ont le même nom de cluster&#xa0;: {name}</translation>
    </message>
    <message>
        <source>the cluster name of {nodes} is unknown</source>
        <translation>le nom de cluster est inconnu pour {nodes}</translation>
    </message>
    <message>
        <source>the nodes need the same cluster name, and it must not be empty: {nodes}</source>
        <translation>les nœuds doivent avoir le même nom de cluster, non vide&#xa0;: {nodes}</translation>
    </message>
    <message>
        <source>several nodes use the same name in the cluster: {names}; set ClusterSettings.OverrideHostname</source>
        <translation>plusieurs nœuds portent le même nom dans le cluster&#xa0;: {names}&#xa0;; définissez ClusterSettings.OverrideHostname</translation>
    </message>
    <message>
        <source>no member list could be read, so the nodes&apos; names in the cluster are unknown</source>
        <translation>aucune liste de membres n’a pu être lue, les noms des nœuds dans le cluster sont donc inconnus</translation>
    </message>
    <message>
        <source>every node has a unique name in the cluster</source>
        <translation>chaque nœud a un nom unique dans le cluster</translation>
    </message>
    <message>
        <source>no node lists any other, so they do not form a cluster</source>
        <translation>aucun nœud n’en liste un autre, ils ne forment donc pas un cluster</translation>
    </message>
    <message>
        <source>every node sees every other</source>
        <translation>chaque nœud voit tous les autres</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can see every other node</source>
        <translation>on ignore si tous les autres nœuds sont visibles depuis {nodes}</translation>
    </message>
    <message>
        <source>the gossip port is open on every node</source>
        <translation>le port gossip est ouvert sur tous les nœuds</translation>
    </message>
    <message>
        <source>the gossip port of {nodes} did not answer this computer; it may still be open between the nodes</source>
        <translation>le port gossip de {nodes} n’a pas répondu à cet ordinateur&#xa0;; il peut néanmoins être ouvert entre les nœuds</translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} is closed; it is needed for TCP and UDP</source>
        <translation>
            <numerusform>le port gossip est fermé sur {nodes}&#xa0;; il est requis en TCP et en UDP</numerusform>
            <numerusform>le port gossip est fermé sur {nodes}&#xa0;; il est requis en TCP et en UDP</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip layer reports every node as alive</source>
        <translation>la couche gossip déclare tous les nœuds vivants</translation>
    </message>
    <message>
        <source>the gossip member list of {nodes} is unknown</source>
        <translation>la liste des membres gossip est inconnue pour {nodes}</translation>
    </message>
    <message>
        <source>gossip is encrypted on every node</source>
        <translation>le gossip est chiffré sur tous les nœuds</translation>
    </message>
    <message>
        <source>gossip is not encrypted on any node</source>
        <translation>le gossip n’est chiffré sur aucun nœud</translation>
    </message>
    <message>
        <source>it is unknown whether gossip is encrypted on {nodes}</source>
        <translation>on ignore si le gossip est chiffré sur {nodes}</translation>
    </message>
    <message>
        <source>gossip is encrypted on some nodes only, so they cannot talk to each other: {nodes}</source>
        <translation>le gossip n’est chiffré que sur certains nœuds, ce qui les empêche de communiquer avec les autres&#xa0;: {nodes}</translation>
    </message>
    <message>
        <source>configuration files are read-only for the System Console</source>
        <translation>les fichiers de configuration sont en lecture seule pour la console système</translation>
    </message>
    <message>
        <source>ClusterSettings.ReadOnlyConfig of {nodes} is unknown</source>
        <translation>la valeur de ClusterSettings.ReadOnlyConfig est inconnue pour {nodes}</translation>
    </message>
    <message>
        <source>ClusterSettings.ReadOnlyConfig is off on {nodes}: unless the configuration is stored in the database, a change in the System Console reaches only one node&apos;s file</source>
        <translation>ClusterSettings.ReadOnlyConfig est désactivé sur {nodes}&#xa0;: sauf si la configuration est en base, une modification dans la console système ne touche que le fichier d’un seul nœud</translation>
    </message>
    <message>
        <source>the licence covers clustering</source>
        <translation>la licence couvre le mode cluster</translation>
    </message>
    <message>
        <source>it is unknown whether the licence on {nodes} covers clustering</source>
        <translation>on ignore si la licence couvre le mode cluster sur {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>the nodes form a cluster, but {nodes} reports no licence for it</source>
        <translation>
            <numerusform>les nœuds forment un cluster, mais {nodes} ne déclare pas de licence pour cela</numerusform>
            <numerusform>les nœuds forment un cluster, mais {nodes} ne déclarent pas de licence pour cela</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has no licence for clustering</source>
        <translation>
            <numerusform>{nodes} n’a pas de licence pour le mode cluster</numerusform>
            <numerusform>{nodes} n’ont pas de licence pour le mode cluster</numerusform>
        </translation>
    </message>
    <message>
        <source>{source}, {type}</source>
        <translation>{source}, {type}</translation>
    </message>
    <message>
        <source>all nodes share their file storage: {nodes}</source>
        <translation>tous les nœuds partagent leur stockage de fichiers&#xa0;: {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} shares its file storage with the others</source>
        <translation>
            <numerusform>on ignore si {nodes} partage son stockage de fichiers avec les autres</numerusform>
            <numerusform>on ignore si {nodes} partagent leur stockage de fichiers avec les autres</numerusform>
        </translation>
    </message>
    <message>
        <source>the nodes mount their file storage from different sources: {nodes}</source>
        <translation>les nœuds montent leur stockage de fichiers depuis des sources différentes&#xa0;: {nodes}</translation>
    </message>
    <message>
        <source>files are stored on local disks, so uploads to one node are missing on the others: {nodes}</source>
        <translation>les fichiers sont sur des disques locaux, ceux envoyés à un nœud manquent donc sur les autres&#xa0;: {nodes}</translation>
    </message>
    <message>
        <source>the database is PostgreSQL</source>
        <translation>la base de données est PostgreSQL</translation>
    </message>
    <message>
        <source>the database driver of {nodes} is unknown</source>
        <translation>le pilote de base de données est inconnu pour {nodes}</translation>
    </message>
    <message>
        <source>Mattermost 11 and later require PostgreSQL: {nodes}</source>
        <translation>Mattermost exige PostgreSQL à partir de la version 11&#xa0;: {nodes}</translation>
    </message>
    <message>
        <source>the database has read replicas</source>
        <translation>la base de données a des réplicas en lecture</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} has read replicas of the database</source>
        <translation>on ignore si des réplicas en lecture de la base sont configurés sur {nodes}</translation>
    </message>
    <message>
        <source>no read replicas are configured on {nodes}; a failover that the database handles by itself is not visible here</source>
        <translation>aucun réplica en lecture n’est configuré sur {nodes}&#xa0;; une bascule gérée par la base elle-même n’est pas visible ici</translation>
    </message>
    <message>
        <source>the job scheduler is enabled on every node</source>
        <translation>le planificateur de tâches est activé sur tous les nœuds</translation>
    </message>
    <message>
        <source>it is unknown whether the job scheduler is enabled on {nodes}</source>
        <translation>on ignore si le planificateur de tâches est activé sur {nodes}</translation>
    </message>
    <message>
        <source>JobSettings.RunScheduler is off on {nodes}: no recurring jobs run while such a node is the leader</source>
        <translation>JobSettings.RunScheduler est désactivé sur {nodes}&#xa0;: aucune tâche récurrente ne s’exécute tant qu’un tel nœud est leader</translation>
    </message>
    <message>
        <source>jobs are enabled on every node</source>
        <translation>les tâches sont activées sur tous les nœuds</translation>
    </message>
    <message>
        <source>it is unknown whether jobs are enabled on {nodes}</source>
        <translation>on ignore si les tâches sont activées sur {nodes}</translation>
    </message>
    <message>
        <source>jobs are disabled on {nodes} (JobSettings.RunJobs), so none run while the other nodes are down</source>
        <translation>les tâches sont désactivées sur {nodes} (JobSettings.RunJobs), aucune ne s’exécute donc quand les autres nœuds sont arrêtés</translation>
    </message>
    <message>
        <source>jobs are disabled on {nodes} (JobSettings.RunJobs)</source>
        <translation>les tâches sont désactivées sur {nodes} (JobSettings.RunJobs)</translation>
    </message>
    <message>
        <source>every node provides metrics</source>
        <translation>tous les nœuds exposent des métriques</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} provides metrics</source>
        <translation>
            <numerusform>on ignore si {nodes} expose des métriques</numerusform>
            <numerusform>on ignore si {nodes} exposent des métriques</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} provides no metrics, so leaks and overload are noticed late</source>
        <translation>
            <numerusform>{nodes} n’expose pas de métriques, les fuites et surcharges sont donc détectées tard</numerusform>
            <numerusform>{nodes} n’exposent pas de métriques, les fuites et surcharges sont donc détectées tard</numerusform>
        </translation>
    </message>
    <message>
        <source>the service is running on every node and starts at boot</source>
        <translation>le service tourne sur tous les nœuds et se lance au démarrage</translation>
    </message>
    <message>
        <source>the state of the service on {nodes} is unknown</source>
        <translation>l’état du service sur {nodes} est inconnu</translation>
    </message>
    <message>
        <source>the service does not start at boot: {nodes}</source>
        <translation>le service ne se lance pas au démarrage&#xa0;: {nodes}</translation>
    </message>
    <message>
        <source>the service is not running: {nodes}</source>
        <translation>le service ne tourne pas&#xa0;: {nodes}</translation>
    </message>
    <message>
        <source>{open} of {limit}</source>
        <translation>{open} sur {limit}</translation>
    </message>
    <message>
        <source>the limit on open files is high enough on every node</source>
        <translation>la limite de fichiers ouverts est suffisante sur tous les nœuds</translation>
    </message>
    <message>
        <source>the limit on open files on {nodes} is unknown</source>
        <translation>la limite de fichiers ouverts sur {nodes} est inconnue</translation>
    </message>
    <message>
        <source>the limit on open files is below 65536 on {nodes}; systemd uses the last LimitNOFILE line of the unit</source>
        <translation>la limite de fichiers ouverts est inférieure à 65536 sur {nodes}&#xa0;; systemd retient la dernière ligne LimitNOFILE de l’unité</translation>
    </message>
    <message>
        <source>the server has nearly reached its limit on open files on {nodes}</source>
        <translation>le serveur approche de sa limite de fichiers ouverts sur {nodes}</translation>
    </message>
    <message>
        <source>the process limit is high enough on every node</source>
        <translation>la limite de processus est suffisante sur tous les nœuds</translation>
    </message>
    <message>
        <source>the process limit on {nodes} is unknown</source>
        <translation>la limite de processus sur {nodes} est inconnue</translation>
    </message>
    <message>
        <source>the process limit is below 8192 on {nodes} (LimitNPROC)</source>
        <translation>la limite de processus est inférieure à 8192 sur {nodes} (LimitNPROC)</translation>
    </message>
    <message>
        <source>{name} is {value} instead of {wanted}</source>
        <translation>{name} vaut {value} au lieu de {wanted}</translation>
    </message>
    <message>
        <source>the kernel settings match the recommendations on every node</source>
        <translation>les paramètres du noyau suivent les recommandations sur tous les nœuds</translation>
    </message>
    <message>
        <source>the kernel settings of {nodes} are unknown</source>
        <translation>les paramètres du noyau sont inconnus pour {nodes}</translation>
    </message>
    <message>
        <source>kernel settings differ from the recommendations on {nodes}: {settings}</source>
        <translation>les paramètres du noyau s’écartent des recommandations sur {nodes}&#xa0;: {settings}</translation>
    </message>
    <message>
        <source>the server&apos;s ports are reserved on every node</source>
        <translation>les ports du serveur sont réservés sur tous les nœuds</translation>
    </message>
    <message>
        <source>it is unknown whether the server&apos;s ports are reserved on {nodes}</source>
        <translation>on ignore si les ports du serveur sont réservés sur {nodes}</translation>
    </message>
    <message>
        <source>an outgoing connection can take the server&apos;s port while it is stopped, and then it cannot start; add the ports to net.ipv4.ip_local_reserved_ports on {nodes}</source>
        <translation>une connexion sortante peut prendre le port du serveur pendant son arrêt et l’empêcher de démarrer&#xa0;; ajoutez les ports à net.ipv4.ip_local_reserved_ports sur {nodes}</translation>
    </message>
    <message>
        <source>the clock is synchronised on every node</source>
        <translation>l’horloge est synchronisée sur tous les nœuds</translation>
    </message>
    <message>
        <source>it is unknown whether the clock is synchronised on {nodes}</source>
        <translation>on ignore si l’horloge est synchronisée sur {nodes}</translation>
    </message>
    <message>
        <source>the clock is not synchronised with a time server on {nodes}</source>
        <translation>l’horloge n’est pas synchronisée avec un serveur de temps sur {nodes}</translation>
    </message>
    <message>
        <source>the server has the permissions for its port on every node</source>
        <translation>le serveur a les droits requis pour son port sur tous les nœuds</translation>
    </message>
    <message>
        <source>it is unknown whether the server on {nodes} has the permissions for its port</source>
        <translation>on ignore si le serveur a les droits requis pour son port sur {nodes}</translation>
    </message>
    <message>
        <source>the server lacks cap_net_bind_service for its port below 1024 and will fail to start: {nodes}; every upgrade removes this capability</source>
        <translation>sans cap_net_bind_service pour son port inférieur à 1024, le serveur ne démarrera pas&#xa0;: {nodes}&#xa0;; chaque mise à niveau retire cette capacité</translation>
    </message>
    <message>
        <source>unlimited</source>
        <translation>illimité</translation>
    </message>
    <message>
        <source>{path}: {free} GiB free</source>
        <translation>{path}&#xa0;: {free} Gio libres</translation>
    </message>
    <message>
        <source>there is enough disk space on every node</source>
        <translation>l’espace disque est suffisant sur tous les nœuds</translation>
    </message>
    <message>
        <source>the free disk space on {nodes} is unknown</source>
        <translation>l’espace disque libre sur {nodes} est inconnu</translation>
    </message>
    <message>
        <source>disk space is running low on {nodes}</source>
        <translation>l’espace disque commence à manquer sur {nodes}</translation>
    </message>
    <message>
        <source>there is not enough disk space on {nodes}</source>
        <translation>l’espace disque est insuffisant sur {nodes}</translation>
    </message>
    <message>
        <source>nginx has every node in its upstream block</source>
        <translation>tous les nœuds figurent dans le bloc upstream de nginx</translation>
    </message>
    <message>
        <source>{nodes} could not be identified among the upstream servers of nginx: {strangers}</source>
        <translation>impossible d’identifier {nodes} parmi les serveurs upstream de nginx&#xa0;: {strangers}</translation>
    </message>
    <message>
        <source>nginx sends no requests to {nodes}</source>
        <translation>nginx n’envoie aucune requête à {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is missing from the upstream block of nginx</source>
        <translation>
            <numerusform>{nodes} manque dans le bloc upstream de nginx</numerusform>
            <numerusform>{nodes} manquent dans le bloc upstream de nginx</numerusform>
        </translation>
    </message>
    <message>
        <source>the upstream block of nginx contains servers that are not nodes of this cluster: {strangers}</source>
        <translation>le bloc upstream de nginx contient des serveurs étrangers à ce cluster&#xa0;: {strangers}</translation>
    </message>
    <message>
        <source>nginx does not forward WebSocket upgrades: location {location} needs proxy_set_header Upgrade $http_upgrade and proxy_set_header Connection &quot;upgrade&quot;</source>
        <translation>nginx ne relaie pas le passage en WebSocket&#xa0;: location {location} nécessite proxy_set_header Upgrade $http_upgrade et proxy_set_header Connection &quot;upgrade&quot;</translation>
    </message>
    <message>
        <source>nginx forwards WebSocket upgrades</source>
        <translation>nginx relaie le passage en WebSocket</translation>
    </message>
    <message>
        <source>the health checks of nginx use {path}</source>
        <translation>les contrôles de santé de nginx utilisent {path}</translation>
    </message>
    <message>
        <source>the health checks of nginx use {path} instead of /api/v4/system/ping</source>
        <translation>les contrôles de santé de nginx utilisent {path} au lieu de /api/v4/system/ping</translation>
    </message>
    <message>
        <source>nginx keeps sending requests to failed nodes (max_fails=0)</source>
        <translation>nginx continue d’envoyer des requêtes aux nœuds en panne (max_fails=0)</translation>
    </message>
    <message>
        <source>nginx skips nodes whose requests fail; no active health checks are configured</source>
        <translation>nginx écarte les nœuds dont les requêtes échouent&#xa0;; aucun contrôle de santé actif n’est configuré</translation>
    </message>
    <message>
        <source>{number} MiB</source>
        <translation>{number} Mio</translation>
    </message>
    <message>
        <source>nginx accepts uploads of the maximum file size</source>
        <translation>nginx accepte l’envoi de fichiers de la taille maximale</translation>
    </message>
    <message>
        <source>nginx rejects uploads above {limit}, but Mattermost allows {wanted} (client_max_body_size)</source>
        <translation>nginx refuse les envois de plus de {limit}, alors que Mattermost autorise {wanted} (client_max_body_size)</translation>
    </message>
    <message>
        <source>nginx rejects uploads above {limit}, but Mattermost allows {wanted} by default (client_max_body_size)</source>
        <translation>nginx refuse les envois de plus de {limit}, alors que Mattermost autorise {wanted} par défaut (client_max_body_size)</translation>
    </message>
    <message>
        <source>nginx reuses its connections to the nodes</source>
        <translation>nginx réutilise ses connexions aux nœuds</translation>
    </message>
    <message>
        <source>nginx opens a new connection for each request; to reuse them, set keepalive in the upstream block, proxy_http_version 1.1 and proxy_set_header Connection &quot;&quot;</source>
        <translation>nginx ouvre une connexion par requête&#xa0;; pour les réutiliser, définissez keepalive dans le bloc upstream, proxy_http_version 1.1 et proxy_set_header Connection &quot;&quot;</translation>
    </message>
    <message>
        <source>the nginx configuration includes files that were not provided; nginx -T prints all of them</source>
        <translation>la configuration de nginx inclut des fichiers non fournis&#xa0;; nginx -T les affiche tous</translation>
    </message>
    <message>
        <source>the proxy&apos;s configuration is unknown; if it is nginx, it can be checked here</source>
        <translation>la configuration du proxy est inconnue&#xa0;; s’il s’agit de nginx, elle peut être contrôlée ici</translation>
    </message>
    <message>
        <source>the nginx configuration does not show where it sends requests for Mattermost</source>
        <translation>la configuration de nginx n’indique pas où vont les requêtes destinées à Mattermost</translation>
    </message>
    <message>
        <source>the cluster file contains only one node, so nothing takes over when it stops</source>
        <translation>le fichier de cluster ne contient qu’un nœud, rien ne prend donc le relais s’il s’arrête</translation>
    </message>
    <message>
        <source>{count} nodes are running</source>
        <translation>{count} nœuds sont en marche</translation>
    </message>
    <message>
        <source>it is unknown whether at least two nodes are running</source>
        <translation>on ignore si au moins deux nœuds sont en marche</translation>
    </message>
    <message>
        <source>fewer than two nodes are running, so nothing takes over when one stops</source>
        <translation>moins de deux nœuds sont en marche, rien ne prend donc le relais en cas d’arrêt</translation>
    </message>
    <message>
        <source>every node answers</source>
        <translation>tous les nœuds répondent</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can be reached</source>
        <translation>on ignore s’il est possible de joindre {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer</source>
        <translation>
            <numerusform>{nodes} ne répond pas</numerusform>
            <numerusform>{nodes} ne répondent pas</numerusform>
        </translation>
    </message>
    <message>
        <source>every node reports itself healthy</source>
        <translation>tous les nœuds se déclarent sains</translation>
    </message>
    <message>
        <source>the health of {nodes} is unknown</source>
        <translation>l’état de santé est inconnu pour {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} reports itself unhealthy</source>
        <translation>
            <numerusform>{nodes} se déclare défaillant</numerusform>
            <numerusform>{nodes} se déclarent défaillants</numerusform>
        </translation>
    </message>
    <message>
        <source>every node can reach the database</source>
        <translation>tous les nœuds joignent la base de données</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can reach the database</source>
        <translation>on ignore si la base de données est joignable depuis {nodes}</translation>
    </message>
    <message>
        <source>{nodes} cannot reach the database</source>
        <translation>la base de données est injoignable depuis {nodes}</translation>
    </message>
    <message>
        <source>every node runs on its own machine</source>
        <translation>chaque nœud tourne sur sa propre machine</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} runs on its own machine</source>
        <translation>
            <numerusform>on ignore si {nodes} tourne sur sa propre machine</numerusform>
            <numerusform>on ignore si {nodes} tournent sur leur propre machine</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} run on the same machine and would fail together</source>
        <translation>{nodes} tournent sur la même machine et tomberaient ensemble</translation>
    </message>
    <message>
        <source>the number of goroutines is normal on every node</source>
        <translation>le nombre de goroutines est normal sur tous les nœuds</translation>
    </message>
    <message>
        <source>the number of goroutines on {nodes} is unknown</source>
        <translation>le nombre de goroutines sur {nodes} est inconnu</translation>
    </message>
    <message>
        <source>every node answers quickly</source>
        <translation>tous les nœuds répondent rapidement</translation>
    </message>
    <message>
        <source>the response time of {nodes} is unknown</source>
        <translation>le temps de réponse est inconnu pour {nodes}</translation>
    </message>
    <message>
        <source>processors</source>
        <translation>processeurs</translation>
    </message>
    <message>
        <source>database connections</source>
        <translation>connexions à la base</translation>
    </message>
    <message>
        <source>open files</source>
        <translation>fichiers ouverts</translation>
    </message>
    <message>
        <source>memory</source>
        <translation>mémoire</translation>
    </message>
    <message>
        <source>no other node could take over the load</source>
        <translation>aucun autre nœud ne pourrait reprendre la charge</translation>
    </message>
    <message>
        <source>it is unknown whether another node could take over the load</source>
        <translation>on ignore si un autre nœud pourrait reprendre la charge</translation>
    </message>
    <message>
        <source>{what} at {part}</source>
        <translation>{what} à {part}</translation>
    </message>
    <message>
        <source>if one node were down now, the others would be overloaded: {what}</source>
        <translation>si un nœud tombait maintenant, les autres seraient surchargés&#xa0;: {what}</translation>
    </message>
    <message>
        <source>if one node were down now, the others would be close to their limits: {what}</source>
        <translation>si un nœud tombait maintenant, les autres approcheraient de leurs limites&#xa0;: {what}</translation>
    </message>
    <message>
        <source>it is unknown whether the other nodes can carry the load while one is down</source>
        <translation>on ignore si les autres nœuds peuvent tenir la charge pendant l’arrêt d’un nœud</translation>
    </message>
    <message>
        <source>the other nodes can carry the current load while one is down</source>
        <translation>les autres nœuds peuvent tenir la charge actuelle pendant l’arrêt d’un nœud</translation>
    </message>
    <message>
        <source>not every target has been checked yet</source>
        <translation>certaines cibles n’ont pas encore été contrôlées</translation>
    </message>
    <message>
        <source>the cluster has no open problems</source>
        <translation>le cluster n’a aucun problème en cours</translation>
    </message>
    <message>
        <source>there are open problems: {codes}</source>
        <translation>des problèmes sont en cours&#xa0;: {codes}</translation>
    </message>
    <message>
        <source>the proxy answers</source>
        <translation>le proxy répond</translation>
    </message>
    <message>
        <source>it is unknown whether the proxy answers</source>
        <translation>on ignore si le proxy répond</translation>
    </message>
    <message>
        <source>the proxy sends requests to every node</source>
        <translation>le proxy envoie des requêtes à tous les nœuds</translation>
    </message>
    <message>
        <source>no connection through the proxy was seen to reach {nodes}; nginx can name the node with add_header X-Upstream $upstream_addr always</source>
        <translation>aucune connexion observée via le proxy n’a atteint {nodes}&#xa0;; nginx peut indiquer le nœud avec add_header X-Upstream $upstream_addr always</translation>
    </message>
    <message>
        <source>WebSockets work through the proxy</source>
        <translation>les WebSockets fonctionnent via le proxy</translation>
    </message>
    <message>
        <source>it is unknown whether WebSockets work through the proxy</source>
        <translation>on ignore si les WebSockets fonctionnent via le proxy</translation>
    </message>
    <message>
        <source>the proxy&apos;s public address does not use TLS</source>
        <translation>l’adresse publique du proxy n’utilise pas TLS</translation>
    </message>
    <message>
        <source>the proxy&apos;s certificate is unknown</source>
        <translation>le certificat du proxy est inconnu</translation>
    </message>
    <message>
        <source>the proxy&apos;s certificate is trusted and valid for {time}</source>
        <translation>le certificat du proxy est approuvé et valide encore {time}</translation>
    </message>
    <message>
        <source>the cluster file does not name a proxy (publicUrl)</source>
        <translation>le fichier de cluster n’indique pas de proxy (publicUrl)</translation>
    </message>
    <message>
        <source>all nodes run {value}</source>
        <translation>tous les nœuds sont en {value}</translation>
    </message>
    <message>
        <source>the version of {nodes} is unknown</source>
        <translation>la version est inconnue pour {nodes}</translation>
    </message>
    <message>
        <source>the nodes run different versions: {nodes}</source>
        <translation>les nœuds exécutent des versions différentes&#xa0;: {nodes}</translation>
    </message>
    <message>
        <source>all nodes have the same configuration</source>
        <translation>tous les nœuds ont la même configuration</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} has the same configuration as the others</source>
        <translation>
            <numerusform>on ignore si {nodes} a la même configuration que les autres</numerusform>
            <numerusform>on ignore si {nodes} ont la même configuration que les autres</numerusform>
        </translation>
    </message>
    <message>
        <source>the nodes have different configurations</source>
        <translation>les nœuds ont des configurations différentes</translation>
    </message>
    <message>
        <source>all nodes send browsers the same configuration</source>
        <translation>tous les nœuds envoient la même configuration aux navigateurs</translation>
    </message>
    <message>
        <source>the configuration that {nodes} sends to browsers is unknown</source>
        <translation>la configuration envoyée aux navigateurs par {nodes} est inconnue</translation>
    </message>
    <message>
        <source>the nodes send browsers different configurations, so they keep reloading</source>
        <translation>les nœuds envoient des configurations différentes aux navigateurs, qui rechargent donc sans cesse la page</translation>
    </message>
    <message>
        <source>all nodes report the same database schema: {value}</source>
        <translation>tous les nœuds déclarent le même schéma de base de données&#xa0;: {value}</translation>
    </message>
    <message>
        <source>the database schema of {nodes} is unknown</source>
        <translation>le schéma de base de données est inconnu pour {nodes}</translation>
    </message>
    <message>
        <source>the nodes report different database schemas: {nodes}</source>
        <translation>les nœuds déclarent des schémas de base de données différents&#xa0;: {nodes}</translation>
    </message>
    <message>
        <source>settings that must be equal on all nodes are equal</source>
        <translation>les paramètres qui doivent être identiques sur tous les nœuds le sont</translation>
    </message>
    <message>
        <source>the settings of {nodes} are unknown</source>
        <translation>les paramètres sont inconnus pour {nodes}</translation>
    </message>
    <message>
        <source>all nodes use the same database</source>
        <translation>tous les nœuds utilisent la même base de données</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} uses the same database as the others</source>
        <translation>on ignore si la base de données utilisée par {nodes} est celle des autres</translation>
    </message>
    <message>
        <source>the nodes use different databases</source>
        <translation>les nœuds utilisent des bases de données différentes</translation>
    </message>
    <message>
        <source>the clocks of all nodes agree</source>
        <translation>les horloges de tous les nœuds concordent</translation>
    </message>
    <message>
        <source>the clock of {nodes} is unknown</source>
        <translation>l’heure système est inconnue pour {nodes}</translation>
    </message>
    <message>
        <source>plugins are disabled on every node</source>
        <translation>les plugins sont désactivés sur tous les nœuds</translation>
    </message>
    <message>
        <source>all nodes run the same plugins</source>
        <translation>tous les nœuds exécutent les mêmes plugins</translation>
    </message>
    <message>
        <source>the plugins of {nodes} are unknown</source>
        <translation>les plugins sont inconnus pour {nodes}</translation>
    </message>
    <message>
        <source>{peer} has not reported its member list since.</source>
        <translation>{peer} n’a pas communiqué sa liste de membres depuis.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer.</source>
        <translation>
            <numerusform>{nodes} ne répond pas.</numerusform>
            <numerusform>{nodes} ne répondent pas.</numerusform>
        </translation>
    </message>
    <message>
        <source>No other node answers.</source>
        <translation>Aucun autre nœud ne répond.</translation>
    </message>
    <message>
        <source>No other node runs that could see {nodes}.</source>
        <translation>Aucun autre nœud n’est en marche pour voir {nodes}.</translation>
    </message>
    <message>
        <source>The member lists name addresses that cannot be matched with {nodes}.</source>
        <translation>Les listes de membres contiennent des adresses impossibles à associer à {nodes}.</translation>
    </message>
    <message>
        <source>{nodes} does not see {peer} yet.</source>
        <translation>{peer} n’est pas encore vu par {nodes}.</translation>
    </message>
    <message>
        <source>{peer} does not see {nodes} yet.</source>
        <translation>{peer} ne voit pas encore {nodes}.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} sees every other node, and each of them sees it.</source>
        <translation>
            <numerusform>{nodes} voit tous les autres nœuds, et réciproquement.</numerusform>
            <numerusform>{nodes} voient tous les autres nœuds, et réciproquement.</numerusform>
        </translation>
    </message>
    <message>
        <source>{peer} still lists {nodes}.</source>
        <translation>{peer} liste encore {nodes}.</translation>
    </message>
    <message numerus="yes">
        <source>No other node lists {nodes} any more.</source>
        <translation>
            <numerusform>Plus aucun autre nœud ne liste {nodes}.</numerusform>
            <numerusform>Plus aucun autre nœud ne liste {nodes}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The configuration of {nodes} cannot be compared with the one before.</source>
        <translation>
            <numerusform>La configuration de {nodes} ne peut pas être comparée à la précédente.</numerusform>
            <numerusform>La configuration de {nodes} ne peut pas être comparée à la précédente.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} still has the old configuration.</source>
        <translation>
            <numerusform>{nodes} a encore l’ancienne configuration.</numerusform>
            <numerusform>{nodes} ont encore l’ancienne configuration.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has another configuration than before.</source>
        <translation>
            <numerusform>{nodes} a changé de configuration.</numerusform>
            <numerusform>{nodes} ont changé de configuration.</numerusform>
        </translation>
    </message>
    <message>
        <source>{one} and {other} run the same version with different configurations.</source>
        <translation>{one} et {other} exécutent la même version avec des configurations différentes.</translation>
    </message>
    <message>
        <source>{node} has not reported its configuration yet.</source>
        <translation>{node} n’a pas encore communiqué sa configuration.</translation>
    </message>
    <message>
        <source>None of the nodes answers.</source>
        <translation>Aucun des nœuds ne répond.</translation>
    </message>
    <message>
        <source>{node} has not reported its migrations yet.</source>
        <translation>{node} n’a pas encore communiqué ses migrations.</translation>
    </message>
    <message>
        <source>Migrations that were applied before are missing on {node}: {numbers}.</source>
        <translation>Des migrations appliquées auparavant manquent sur {node}&#xa0;: {numbers}.</translation>
    </message>
    <message>
        <source>{one} and {other} report different migrations.</source>
        <translation>{one} et {other} déclarent des migrations différentes.</translation>
    </message>
    <message>
        <source>No node is named.</source>
        <translation>Aucun nœud n’est indiqué.</translation>
    </message>
    <message>
        <source>All of the nodes report the same migrations.</source>
        <translation>Tous les nœuds déclarent les mêmes migrations.</translation>
    </message>
    <message>
        <source>All migrations from before are there. New ones: {added}.</source>
        <translation>Toutes les migrations antérieures sont présentes. Nouvelles&#xa0;: {added}.</translation>
    </message>
    <message>
        <source>The watch is paused.</source>
        <translation>La surveillance est en pause.</translation>
    </message>
    <message>
        <source>This computer has no connection to the cluster.</source>
        <translation>Cet ordinateur n’a pas de connexion au cluster.</translation>
    </message>
    <message>
        <source>{person} confirmed it; it cannot be seen from outside.</source>
        <translation>{person} l’a confirmé&#xa0;; ce n’est pas visible de l’extérieur.</translation>
    </message>
    <message>
        <source>The cluster file has no entry for {nodes}.</source>
        <translation>Le fichier de cluster n’a pas d’entrée pour {nodes}.</translation>
    </message>
    <message>
        <source>Nobody has pasted the output or confirmed it yet.</source>
        <translation>Personne n’a encore collé la sortie ni confirmé.</translation>
    </message>
    <message>
        <source>Nobody has confirmed it yet.</source>
        <translation>Personne ne l’a encore confirmé.</translation>
    </message>
    <message>
        <source>{person} confirmed it.</source>
        <translation>{person} l’a confirmé.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not been asked since.</source>
        <translation>
            <numerusform>{nodes} n’a pas été interrogé depuis.</numerusform>
            <numerusform>{nodes} n’ont pas été interrogés depuis.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses connections, but another of its ports answers.</source>
        <translation>
            <numerusform>{nodes} refuse les connexions, mais un autre de ses ports répond.</numerusform>
            <numerusform>{nodes} refusent les connexions, mais un autre de leurs ports répond.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses connections.</source>
        <translation>
            <numerusform>{nodes} refuse les connexions.</numerusform>
            <numerusform>{nodes} refusent les connexions.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The jump host cannot connect to {nodes}.</source>
        <translation>
            <numerusform>Le bastion ne peut pas joindre {nodes}.</numerusform>
            <numerusform>Le bastion ne peut pas joindre {nodes}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is silent. A stopped service refuses connections: this one hangs, or its machine is off.</source>
        <translation>
            <numerusform>{nodes} reste muet. Un service arrêté refuse les connexions&#xa0;: ici, il est bloqué ou sa machine est éteinte.</numerusform>
            <numerusform>{nodes} restent muets. Un service arrêté refuse les connexions&#xa0;: ici, il est bloqué ou sa machine est éteinte.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It is not known whether {nodes} stopped: {detail}.</source>
        <translation>
            <numerusform>On ignore si {nodes} est arrêté&#xa0;: {detail}.</numerusform>
            <numerusform>On ignore si {nodes} sont arrêtés&#xa0;: {detail}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} reports a failure: {components}.</source>
        <translation>
            <numerusform>{nodes} signale une défaillance&#xa0;: {components}.</numerusform>
            <numerusform>{nodes} signalent une défaillance&#xa0;: {components}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is not ready to serve yet.</source>
        <translation>
            <numerusform>{nodes} n’est pas encore prêt.</numerusform>
            <numerusform>{nodes} ne sont pas encore prêts.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not report itself healthy.</source>
        <translation>
            <numerusform>{nodes} ne se déclare pas sain.</numerusform>
            <numerusform>{nodes} ne se déclarent pas sains.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy.</source>
        <translation>
            <numerusform>{nodes} est sain.</numerusform>
            <numerusform>{nodes} sont sains.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy, and so are {components}.</source>
        <translation>
            <numerusform>{nodes} est sain, tout comme ces composants&#xa0;: {components}.</numerusform>
            <numerusform>{nodes} sont sains, tout comme ces composants&#xa0;: {components}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not been asked for its metrics since.</source>
        <translation>
            <numerusform>Les métriques de {nodes} n’ont pas été relevées depuis.</numerusform>
            <numerusform>Les métriques de {nodes} n’ont pas été relevées depuis.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} gives no metrics.</source>
        <translation>
            <numerusform>{nodes} n’expose pas de métriques.</numerusform>
            <numerusform>{nodes} n’exposent pas de métriques.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} still answers.</source>
        <translation>
            <numerusform>{nodes} répond encore.</numerusform>
            <numerusform>{nodes} répondent encore.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer yet.</source>
        <translation>
            <numerusform>{nodes} ne répond pas encore.</numerusform>
            <numerusform>{nodes} ne répondent pas encore.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} was restarted.</source>
        <translation>
            <numerusform>{nodes} a été redémarré.</numerusform>
            <numerusform>{nodes} ont été redémarrés.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} restarted at about the time when this step began. Whether it was before or after cannot be told.</source>
        <translation>
            <numerusform>{nodes} a redémarré vers le début de cette étape. Impossible de dire si c’était avant ou après.</numerusform>
            <numerusform>{nodes} ont redémarré vers le début de cette étape. Impossible de dire si c’était avant ou après.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} still runs the same process.</source>
        <translation>
            <numerusform>{nodes} exécute toujours le même processus.</numerusform>
            <numerusform>{nodes} exécutent toujours le même processus.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers, but not when asked about its database and file store: one of them hangs.</source>
        <translation>
            <numerusform>{nodes} répond, sauf au sujet de la base de données et du stockage de fichiers&#xa0;: l’un des deux est bloqué.</numerusform>
            <numerusform>{nodes} répondent, sauf au sujet de la base de données et du stockage de fichiers&#xa0;: l’un des deux est bloqué.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers. Its database and file store have not been asked since.</source>
        <translation>
            <numerusform>{nodes} répond. La base de données et le stockage de fichiers n’ont pas été interrogés depuis.</numerusform>
            <numerusform>{nodes} répondent. La base de données et le stockage de fichiers n’ont pas été interrogés depuis.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not reported its version since.</source>
        <translation>
            <numerusform>{nodes} n’a pas communiqué sa version depuis.</numerusform>
            <numerusform>{nodes} n’ont pas communiqué leur version depuis.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}.</source>
        <translation>
            <numerusform>{nodes} est en {version}.</numerusform>
            <numerusform>{nodes} sont en {version}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has far more goroutines than the others, or more than allowed.</source>
        <translation>
            <numerusform>{nodes} a bien plus de goroutines que les autres, ou plus que la limite.</numerusform>
            <numerusform>{nodes} ont bien plus de goroutines que les autres, ou plus que la limite.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has about as many goroutines as the others.</source>
        <translation>
            <numerusform>{nodes} a à peu près autant de goroutines que les autres.</numerusform>
            <numerusform>{nodes} ont à peu près autant de goroutines que les autres.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The requests to {nodes} are being counted.</source>
        <translation>
            <numerusform>Le comptage des requêtes vers {nodes} est en cours.</numerusform>
            <numerusform>Le comptage des requêtes vers {nodes} est en cours.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} got about {requests} requests from others in {time}.</source>
        <translation>
            <numerusform>{nodes} a reçu environ {requests} requêtes de tiers en {time}.</numerusform>
            <numerusform>{nodes} ont reçu environ {requests} requêtes de tiers en {time}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} gets no more requests. Open WebSockets: {sockets}; they stay until it stops.</source>
        <translation>
            <numerusform>{nodes} ne reçoit plus de requêtes. WebSockets ouverts&#xa0;: {sockets}&#xa0;; ils le resteront jusqu’à l’arrêt.</numerusform>
            <numerusform>{nodes} ne reçoivent plus de requêtes. WebSockets ouverts&#xa0;: {sockets}&#xa0;; ils le resteront jusqu’à l’arrêt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The clock of {nodes} is off.</source>
        <translation>
            <numerusform>L’horloge est décalée sur {nodes}.</numerusform>
            <numerusform>L’horloge est décalée sur {nodes}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The clock of {nodes} agrees with the others.</source>
        <translation>
            <numerusform>{nodes} est à la même heure que les autres.</numerusform>
            <numerusform>{nodes} sont à la même heure que les autres.</numerusform>
        </translation>
    </message>
    <message>
        <source>This is not the output of pg_restore -l: its head is missing.</source>
        <translation>Ce n’est pas la sortie de pg_restore -l&#xa0;: l’en-tête manque.</translation>
    </message>
    <message>
        <source>This is a dump of the database {name}, not of {expected}.</source>
        <translation>C’est un dump de la base {name}, et non de {expected}.</translation>
    </message>
    <message>
        <source>The listing does not say when the dump was made.</source>
        <translation>La liste n’indique pas la date du dump.</translation>
    </message>
    <message>
        <source>This dump is from {date}. Make a new one before the upgrade.</source>
        <translation>Ce dump date du {date}. Refaites-en un avant la mise à niveau.</translation>
    </message>
    <message>
        <source>The dump does not hold the posts: the data of that table is missing.</source>
        <translation>Le dump ne contient pas les messages&#xa0;: les données de la table posts manquent.</translation>
    </message>
    <message>
        <source>The dump of the database {name} from {date} holds the data of {tables} tables.</source>
        <translation>Le dump de la base {name} du {date} contient les données de {tables} tables.</translation>
    </message>
    <message>
        <source>The checksum does not match: download the file again.</source>
        <translation>La somme de contrôle ne correspond pas&#xa0;: téléchargez à nouveau le fichier.</translation>
    </message>
    <message>
        <source>The checksum of the downloaded file is right.</source>
        <translation>La somme de contrôle du fichier téléchargé est correcte.</translation>
    </message>
    <message>
        <source>This is not the output of sha256sum -c: no line ends in OK.</source>
        <translation>Ce n’est pas la sortie de sha256sum -c&#xa0;: aucune ligne ne finit par OK.</translation>
    </message>
    <message>
        <source>No line of this output contains the version.</source>
        <translation>Aucune ligne de cette sortie ne contient la version.</translation>
    </message>
    <message>
        <source>The installed version is {version}, not {expected}.</source>
        <translation>La version installée est la {version}, et non la {expected}.</translation>
    </message>
    <message>
        <source>The installed version is {version}.</source>
        <translation>La version installée est la {version}.</translation>
    </message>
    <message>
        <source>nginx refuses this configuration. Do not reload it.</source>
        <translation>nginx refuse cette configuration. Ne le rechargez pas.</translation>
    </message>
    <message>
        <source>nginx accepts the configuration.</source>
        <translation>nginx accepte la configuration.</translation>
    </message>
    <message>
        <source>This is not the output of nginx -t: it does not say how the test went.</source>
        <translation>Ce n’est pas la sortie de nginx -t&#xa0;: le résultat du test n’y figure pas.</translation>
    </message>
    <message>
        <source>This text is too long to be the output of the command.</source>
        <translation>Ce texte est trop long pour être la sortie de la commande.</translation>
    </message>
    <message>
        <source>The cluster file names no proxy (publicUrl).</source>
        <translation>Le fichier de cluster n’indique pas de proxy (publicUrl).</translation>
    </message>
    <message>
        <source>The proxy still leads to {node}.</source>
        <translation>Le proxy mène encore à {node}.</translation>
    </message>
    <message>
        <source>None of the last {count} new connections through the proxy reached {nodes}.</source>
        <translation>Aucune des {count} dernières connexions ouvertes via le proxy n’a atteint {nodes}.</translation>
    </message>
    <message>
        <source>New connections through the proxy so far: {seen} of {count}.</source>
        <translation>Nouvelles connexions via le proxy jusqu’ici&#xa0;: {seen} sur {count}.</translation>
    </message>
    <message>
        <source>The proxy leads to {nodes} again.</source>
        <translation>Le proxy mène de nouveau à {nodes}.</translation>
    </message>
    <message>
        <source>The proxy has not been asked since.</source>
        <translation>Le proxy n’a pas été interrogé depuis.</translation>
    </message>
    <message>
        <source>The proxy refuses connections.</source>
        <translation>Le proxy refuse les connexions.</translation>
    </message>
    <message>
        <source>The proxy answers {status} by itself: it sends nobody to a node.</source>
        <translation>Le proxy répond lui-même {status}&#xa0;: il n’envoie personne vers un nœud.</translation>
    </message>
    <message>
        <source>The proxy still answers.</source>
        <translation>Le proxy répond encore.</translation>
    </message>
    <message>
        <source>The proxy is silent. A stopped one refuses connections.</source>
        <translation>Le proxy reste muet. Arrêté, il refuserait les connexions.</translation>
    </message>
    <message>
        <source>A node answers through the proxy.</source>
        <translation>Un nœud répond via le proxy.</translation>
    </message>
    <message>
        <source>No node answers through the proxy.</source>
        <translation>Aucun nœud ne répond via le proxy.</translation>
    </message>
    <message>
        <source>{decision}. {way}.</source>
        <translation>{decision}. {way}.</translation>
    </message>
    <message>
        <source>Good to know</source>
        <translation>Bon à savoir</translation>
    </message>
    <message>
        <source>{release} (newest patch)</source>
        <translation>{release} (dernier correctif)</translation>
    </message>
    <message>
        <source>Path: {stages}</source>
        <translation>Parcours&#xa0;: {stages}</translation>
    </message>
    <message>
        <source>Every node already runs {to}.</source>
        <translation>Tous les nœuds sont déjà en {to}.</translation>
    </message>
    <message>
        <source>{from} is running, and {to} is older. Going back is a procedure of its own: it stops every node and undoes migrations.</source>
        <translation>La version {from} est en service, et la {to} est plus ancienne. Le retour arrière est une procédure à part&#xa0;: il arrête tous les nœuds et annule des migrations.</translation>
    </message>
    <message>
        <source>{release} was never released.</source>
        <translation>La version {release} n’a jamais été publiée.</translation>
    </message>
    <message>
        <source>No node says which version it runs.</source>
        <translation>Aucun nœud n’indique sa version.</translation>
    </message>
    <message>
        <source>Which version runs on {nodes} is not known, so the plan may not hold there.</source>
        <translation>La version exécutée sur {nodes} est inconnue&#xa0;; le plan pourrait ne pas s’y appliquer.</translation>
    </message>
    <message>
        <source>The nodes run different versions ({versions}). The plan begins at the lowest, {from}.</source>
        <translation>Les nœuds exécutent des versions différentes ({versions}). Le plan part de la plus ancienne, la {from}.</translation>
    </message>
    <message>
        <source>{to} was not known on {date}, when the upgrade rules were written. Check that it exists, and read its upgrade notes.</source>
        <translation>La version {to} était inconnue le {date}, lors de la rédaction des règles. Vérifiez qu’elle existe et lisez ses notes de mise à niveau.</translation>
    </message>
    <message>
        <source>Upgrade notes of versions before {release} are not included here. Read them in the vendor&apos;s documents.</source>
        <translation>Les notes de mise à niveau antérieures à la version {release} ne figurent pas ici. Lisez-les dans la documentation de l’éditeur.</translation>
    </message>
    <message>
        <source>Nodes running {from} and {to} must not be mixed: a rolling upgrade goes one minor release at a time. Go in stages, or upgrade with downtime.</source>
        <translation>Des nœuds en {from} et en {to} ne doivent pas coexister&#xa0;: une mise à niveau progressive avance d’une version mineure à la fois. Procédez par paliers, ou avec interruption.</translation>
    </message>
    <message>
        <source>{from} and {to} belong to different major versions. The documents allow nodes one minor release apart, and do not say whether this counts as one.</source>
        <translation>{from} et {to} relèvent de versions majeures différentes. La documentation tolère une version mineure d’écart entre nœuds, sans préciser si ce cas en fait partie.</translation>
    </message>
    <message>
        <source>The documents disagree on whether {from} and {to} may run together. High availability: at most one minor release apart. Upgrade notes: one extended release can be rolled out over the previous one.</source>
        <translation>La documentation se contredit sur la coexistence de {from} et {to}. Haute disponibilité&#xa0;: une version mineure d’écart au plus. Notes de mise à niveau&#xa0;: une version à support étendu peut remplacer progressivement la précédente.</translation>
    </message>
    <message>
        <source>Do not skip {extended}: a new schema stays usable for old nodes back to the previous extended release only.</source>
        <translation>Ne sautez pas la {extended}&#xa0;: un nouveau schéma ne reste compatible avec les anciens nœuds que jusqu’à la précédente version à support étendu.</translation>
    </message>
    <message>
        <source>Gossip encryption is being changed ({settings}). Nodes with and without it cannot talk to each other, so stop every node before you change it.</source>
        <translation>Le chiffrement du gossip change ({settings}). Les nœuds avec et sans chiffrement ne peuvent pas communiquer&#xa0;: arrêtez-les tous avant de le modifier.</translation>
    </message>
    <message>
        <source>Check whether this applies ({condition}). {why} {remedy}</source>
        <translation>Vérifiez si c’est votre cas ({condition}). {why} {remedy}</translation>
    </message>
    <message>
        <source>{why} {remedy}</source>
        <translation>{why} {remedy}</translation>
    </message>
    <message>
        <source>The documents disagree on {about}. {says}. This plan goes by: {used}.</source>
        <translation>La documentation se contredit sur ce point&#xa0;: {about}. {says}. Ce plan retient&#xa0;: {used}.</translation>
    </message>
    <message>
        <source>Check whether this applies ({condition}). While old and new nodes run together: {summary} {before}</source>
        <translation>Vérifiez si c’est votre cas ({condition}). Tant qu’anciens et nouveaux nœuds coexistent&#xa0;: {summary} {before}</translation>
    </message>
    <message>
        <source>While old and new nodes run together: {summary} {before}</source>
        <translation>Tant qu’anciens et nouveaux nœuds coexistent&#xa0;: {summary} {before}</translation>
    </message>
    <message>
        <source>{to} cannot be reached in one step. Stop at {stops}, and wait at each until all background migrations are finished.</source>
        <translation>Impossible de passer directement en {to}. Passez par {stops} et attendez à chaque palier la fin de toutes les migrations d’arrière-plan.</translation>
    </message>
    <message>
        <source>The stop at {stop} is only needed in one case ({condition}). It does no harm otherwise.</source>
        <translation>Le palier {stop} n’est requis que dans un cas ({condition}). Il est sans risque dans les autres.</translation>
    </message>
    <message>
        <source>No supported way leads to {to}. This plan leads to {end} instead, the next extended release within reach.</source>
        <translation>Aucun parcours pris en charge ne mène à la {to}. Ce plan mène donc à la {end}, prochaine version à support étendu accessible.</translation>
    </message>
    <message>
        <source>No supported way from {from} to {to} was known on {date}.</source>
        <translation>Aucun parcours pris en charge de {from} vers {to} n’était connu au {date}.</translation>
    </message>
    <message>
        <source>{latest} is the newest patch of {release}.</source>
        <translation>{latest} est le dernier correctif de la version {release}.</translation>
    </message>
    <message>
        <source>Support for {release} ended on {date}.</source>
        <translation>Le support de la version {release} a pris fin le {date}.</translation>
    </message>
    <message>
        <source>Upgrade of {cluster} to {to}</source>
        <translation>Mise à niveau du cluster {cluster} vers {to}</translation>
    </message>
    <message>
        <source>Upgrade of {cluster} from {from} to {to}</source>
        <translation>Mise à niveau du cluster {cluster} de {from} vers {to}</translation>
    </message>
    <message>
        <source>Go</source>
        <translation>Feu vert</translation>
    </message>
    <message>
        <source>Go, with warnings</source>
        <translation>Feu vert, avec avertissements</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Refusé</translation>
    </message>
    <message>
        <source>With downtime: every node stops</source>
        <translation>Avec interruption&#xa0;: tous les nœuds s’arrêtent</translation>
    </message>
    <message>
        <source>Rolling, one node at a time</source>
        <translation>Progressivement, un nœud à la fois</translation>
    </message>
    <message>
        <source>Rolling, all but one node together</source>
        <translation>Progressivement, tous les nœuds ensemble sauf un</translation>
    </message>
    <message>
        <source>The watch reports: {finding}</source>
        <translation>La surveillance signale&#xa0;: {finding}</translation>
    </message>
    <message>
        <source>The cluster was not watched for a while.</source>
        <translation>Le cluster est resté un moment sans surveillance.</translation>
    </message>
    <message>
        <source>Aborted at {time}: {reason}</source>
        <translation>Procédure abandonnée ({time})&#xa0;: {reason}</translation>
    </message>
    <message>
        <source>Not complete yet.</source>
        <translation>Procédure inachevée.</translation>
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
        <translation>de {from} à {to}</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>Intervenant</translation>
    </message>
    <message>
        <source>Began</source>
        <translation>Début</translation>
    </message>
    <message>
        <source>Ended</source>
        <translation>Fin</translation>
    </message>
    <message>
        <source>How long each server was away</source>
        <translation>Indisponibilité de chaque serveur</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Serveur</translation>
    </message>
    <message>
        <source>Out of the proxy</source>
        <translation>Hors du proxy</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Arrêté</translation>
    </message>
    <message>
        <source>{begin} to {end}</source>
        <translation>{begin} – {end}</translation>
    </message>
    <message>
        <source>held</source>
        <translation>remplie</translation>
    </message>
    <message>
        <source>did not hold</source>
        <translation>non remplie</translation>
    </message>
    <message>
        <source>confirmed, not proven</source>
        <translation>confirmée, non prouvée</translation>
    </message>
    <message>
        <source>overridden</source>
        <translation>forcée</translation>
    </message>
    <message>
        <source>No result from {host} yet.</source>
        <translation>Pas encore de résultat sur {host}.</translation>
    </message>
    <message>
        <source>Finished on {host} with exit status 0.</source>
        <translation>Terminée sur {host} avec le code de sortie 0.</translation>
    </message>
    <message>
        <source>Failed on {host} with exit status {status}.</source>
        <translation>Échec sur {host} avec le code de sortie {status}.</translation>
    </message>
    <message>
        <source>Cancelled on {host}. It may be partly done.</source>
        <translation>Annulée sur {host}. Elle a pu s’exécuter en partie.</translation>
    </message>
    <message>
        <source>Timed out on {host} and was stopped. It may be partly done.</source>
        <translation>Arrêtée sur {host} à l’expiration du délai. Elle a pu s’exécuter en partie.</translation>
    </message>
    <message>
        <source>Ended on {host} without an exit status. It may be partly done.</source>
        <translation>Terminée sur {host} sans code de sortie. Elle a pu s’exécuter en partie.</translation>
    </message>
    <message>
        <source>{host} rebooted before the command had a result. It may be partly done.</source>
        <translation>{host} a redémarré avant que la commande ait un résultat. Elle a pu s’exécuter en partie.</translation>
    </message>
    <message>
        <source>{host} has no record of the command. It probably never started.</source>
        <translation>{host} n’a aucune trace de la commande. Elle n’a sans doute jamais démarré.</translation>
    </message>
    <message>
        <source>{host} asks for a password. Run the command in a terminal.</source>
        <translation>{host} demande un mot de passe. Exécutez la commande dans un terminal.</translation>
    </message>
    <message>
        <source>No longer waiting for {host}. The command may still be running.</source>
        <translation>Rollcall n’attend plus {host}. La commande est peut-être encore en cours.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not told its list yet</source>
        <translation>
            <numerusform>{nodes} n’a pas encore communiqué sa liste</numerusform>
            <numerusform>{nodes} n’ont pas encore communiqué leur liste</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip of {nodes} has not been asked yet</source>
        <translation>le gossip n’a pas encore été interrogé sur {nodes}</translation>
    </message>
    <message>
        <source>without a token the API of {nodes} tells no list</source>
        <translation>sans jeton, l’API ne fournit pas de liste sur {nodes}</translation>
    </message>
    <message>
        <source>the API of {nodes} rejects the credentials</source>
        <translation>l’API refuse les identifiants sur {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>the token may not read the list of {nodes} (missing permission: {words})</source>
        <translation>
            <numerusform>le jeton ne permet pas de lire la liste sur {nodes} (permission manquante&#xa0;: {words})</numerusform>
            <numerusform>le jeton ne permet pas de lire les listes sur {nodes} (permission manquante&#xa0;: {words})</numerusform>
        </translation>
    </message>
    <message>
        <source>the version or edition of {nodes} tells no list</source>
        <translation>la version ou l’édition installée sur {nodes} ne fournit pas de liste</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer: its list is unknown, or as it was last</source>
        <translation>
            <numerusform>{nodes} ne répond pas&#xa0;: sa liste est inconnue ou date du dernier contact</numerusform>
            <numerusform>{nodes} ne répondent pas&#xa0;: leurs listes sont inconnues ou datent du dernier contact</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} does not answer</source>
        <translation>
            <numerusform>le port gossip ne répond pas sur {nodes}</numerusform>
            <numerusform>le port gossip ne répond pas sur {nodes}</numerusform>
        </translation>
    </message>
    <message>
        <source>the API of {nodes} gave no usable list</source>
        <translation>l’API n’a pas fourni de liste exploitable sur {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} gave no usable list</source>
        <translation>
            <numerusform>le port gossip n’a pas fourni de liste exploitable sur {nodes}</numerusform>
            <numerusform>le port gossip n’a pas fourni de liste exploitable sur {nodes}</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip of {nodes} is not asked: the cluster file switches it off</source>
        <translation>le gossip n’est pas interrogé sur {nodes}&#xa0;: le fichier de cluster le désactive</translation>
    </message>
    <message>
        <source>the gossip of {nodes} is encrypted and no key is given</source>
        <translation>le gossip est chiffré sur {nodes} et aucune clé n’est fournie</translation>
    </message>
    <message>
        <source>the gossip of {nodes} is encrypted with another key than the one given</source>
        <translation>le gossip est chiffré sur {nodes} avec une autre clé que celle fournie</translation>
    </message>
    <message numerus="yes">
        <source>a gossip key is given, but {nodes} does not encrypt: its answer counts for nothing</source>
        <translation>
            <numerusform>une clé gossip est fournie, mais {nodes} ne chiffre pas&#xa0;: sa réponse est ignorée</numerusform>
            <numerusform>une clé gossip est fournie, mais {nodes} ne chiffrent pas&#xa0;: leur réponse est ignorée</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip of {nodes} refuses to tell its list: {words}</source>
        <translation>le gossip refuse de fournir sa liste sur {nodes}&#xa0;: {words}</translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes</source>
        <translation>
            <numerusform>{count} nœud</numerusform>
            <numerusform>les {count} nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>Blocked UDP between two members cannot be seen from here: as long as TCP gets through, they keep each other alive over it. The servers&apos; logs tell.</source>
        <translation>Un blocage UDP entre deux membres est invisible d’ici&#xa0;: tant que TCP passe, ils gardent le contact par ce biais. Les logs des serveurs le révèlent.</translation>
    </message>
    <message>
        <source>{from} does not see {to}</source>
        <translation>{from} ne voit pas {to}</translation>
    </message>
    <message>
        <source>{from} sees {to}</source>
        <translation>{from} voit {to}</translation>
    </message>
    <message>
        <source>{from} suspects {to}</source>
        <translation>{from} suspecte {to}</translation>
    </message>
    <message>
        <source>{from} reports {to} as dead</source>
        <translation>{from} déclare {to} mort</translation>
    </message>
    <message>
        <source>{from} reports that {to} left</source>
        <translation>{from} déclare {to} parti</translation>
    </message>
    <message>
        <source>whether {from} sees {to} is not known</source>
        <translation>on ignore si {from} voit {to}</translation>
    </message>
    <message>
        <source>not seen</source>
        <translation>non vu</translation>
    </message>
    <message>
        <source>seen</source>
        <translation>vu</translation>
    </message>
    <message>
        <source>suspected</source>
        <translation>suspecté</translation>
    </message>
    <message>
        <source>dead</source>
        <translation>mort</translation>
    </message>
    <message>
        <source>left</source>
        <translation>parti</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
    <message>
        <source>{node} sees nobody and nobody sees it</source>
        <translation>{node} ne voit personne et personne ne le voit</translation>
    </message>
    <message>
        <source>it elects itself leader and runs the scheduled jobs a second time</source>
        <translation>il s’élit leader et exécute les tâches planifiées en double</translation>
    </message>
    <message numerus="yes">
        <source>{count} more</source>
        <translation>
            <numerusform>{count} autre</numerusform>
            <numerusform>{count} autres</numerusform>
        </translation>
    </message>
    <message>
        <source>{count} islands: {islands}</source>
        <translation>{count} îlots&#xa0;: {islands}</translation>
    </message>
    <message>
        <source>each elects its own leader and runs the scheduled jobs</source>
        <translation>chacun élit son leader et exécute les tâches planifiées</translation>
    </message>
    <message>
        <source>{one} and {other} do not see each other</source>
        <translation>{one} et {other} ne se voient pas</translation>
    </message>
    <message>
        <source>all others report {node} as dead</source>
        <translation>tous les autres déclarent {node} mort</translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {node} as dead</source>
        <translation>
            <numerusform>{by} déclare {node} mort</numerusform>
            <numerusform>{by} déclarent {node} mort</numerusform>
        </translation>
    </message>
    <message>
        <source>{node} has left, as all others report</source>
        <translation>{node} est parti, selon tous les autres</translation>
    </message>
    <message numerus="yes">
        <source>{node} has left, as {by} reports</source>
        <translation>
            <numerusform>{node} est parti, selon {by}</numerusform>
            <numerusform>{node} est parti, selon {by}</numerusform>
        </translation>
    </message>
    <message>
        <source>nobody sees {node}</source>
        <translation>personne ne voit {node}</translation>
    </message>
    <message numerus="yes">
        <source>{by} does not see {node}</source>
        <translation>
            <numerusform>{by} ne voit pas {node}</numerusform>
            <numerusform>{by} ne voient pas {node}</numerusform>
        </translation>
    </message>
    <message>
        <source>{node} does not see {others} either</source>
        <translation>{node} ne voit pas non plus {others}</translation>
    </message>
    <message>
        <source>{node} does see everyone</source>
        <translation>{node}, lui, voit tout le monde</translation>
    </message>
    <message>
        <source>{node} does see {others}</source>
        <translation>{node}, lui, voit {others}</translation>
    </message>
    <message>
        <source>{node} sees nobody</source>
        <translation>{node} ne voit personne</translation>
    </message>
    <message>
        <source>{node} does not see {others}</source>
        <translation>{node} ne voit pas {others}</translation>
    </message>
    <message>
        <source>all others do see {node}</source>
        <translation>tous les autres voient pourtant {node}</translation>
    </message>
    <message numerus="yes">
        <source>{others} does see {node}</source>
        <translation>
            <numerusform>{others} voit pourtant {node}</numerusform>
            <numerusform>{others} voient pourtant {node}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more link is missing</source>
        <translation>
            <numerusform>il manque {count} autre liaison</numerusform>
            <numerusform>il manque {count} autres liaisons</numerusform>
        </translation>
    </message>
    <message>
        <source>all others suspect {node} of having failed</source>
        <translation>tous les autres suspectent {node} d’être en panne</translation>
    </message>
    <message numerus="yes">
        <source>{by} suspects {node} of having failed</source>
        <translation>
            <numerusform>{by} suspecte {node} d’être en panne</numerusform>
            <numerusform>{by} suspectent {node} d’être en panne</numerusform>
        </translation>
    </message>
    <message>
        <source>unless it answers in time, it is declared dead</source>
        <translation>s’il ne répond pas à temps, il sera déclaré mort</translation>
    </message>
    <message numerus="yes">
        <source>{count} more is suspected</source>
        <translation>
            <numerusform>{count} autre est suspecté</numerusform>
            <numerusform>{count} autres sont suspectés</numerusform>
        </translation>
    </message>
    <message>
        <source>{name} ({address})</source>
        <translation>{name} ({address})</translation>
    </message>
    <message>
        <source>all list {member}, which is no node of the file</source>
        <translation>tous listent {member}, qui n’est pas un nœud du fichier</translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {member}, which is no node of the file</source>
        <translation>
            <numerusform>{by} liste {member}, qui n’est pas un nœud du fichier</numerusform>
            <numerusform>{by} listent {member}, qui n’est pas un nœud du fichier</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more member is no node of the file</source>
        <translation>
            <numerusform>{count} autre membre ne figure pas dans le fichier</numerusform>
            <numerusform>{count} autres membres ne figurent pas dans le fichier</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} is the only node: there is nobody else to see</source>
        <translation>{nodes} est le seul nœud&#xa0;: il n’y en a pas d’autre à voir</translation>
    </message>
    <message>
        <source>{nodes} sees all the others; what they see is not known</source>
        <translation>{nodes} voit tous les autres&#xa0;; on ignore ce qu’ils voient</translation>
    </message>
    <message>
        <source>{nodes} see each other and all the others; what those see is not known</source>
        <translation>{nodes} se voient et voient tous les autres&#xa0;; on ignore ce que voient ces derniers</translation>
    </message>
    <message>
        <source>{nodes} see each other</source>
        <translation>{nodes} se voient</translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes see each other</source>
        <translation>
            <numerusform>{count} nœud se voit</numerusform>
            <numerusform>les {count} nœuds se voient</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {node} in its API, but its gossip reports it as dead</source>
        <translation>
            <numerusform>{by} liste {node} dans son API, mais son gossip le déclare mort</numerusform>
            <numerusform>{by} listent {node} dans leur API, mais leur gossip le déclare mort</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {node} in its API, but in its gossip it has left</source>
        <translation>
            <numerusform>{by} liste {node} dans son API, mais son gossip le déclare parti</numerusform>
            <numerusform>{by} listent {node} dans leur API, mais leur gossip le déclare parti</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} does not list {node} in its API, but its gossip sees it</source>
        <translation>
            <numerusform>{by} ne liste pas {node} dans son API, mais son gossip le voit</numerusform>
            <numerusform>{by} ne listent pas {node} dans leur API, mais leur gossip le voit</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {node} in its API, but its gossip does not know it</source>
        <translation>
            <numerusform>{by} liste {node} dans son API, mais son gossip ne le connaît pas</numerusform>
            <numerusform>{by} listent {node} dans leur API, mais leur gossip ne le connaît pas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more difference between API and gossip</source>
        <translation>
            <numerusform>{count} autre écart entre API et gossip</numerusform>
            <numerusform>{count} autres écarts entre API et gossip</numerusform>
        </translation>
    </message>
    <message>
        <source>API: {clause}</source>
        <translation>API&#xa0;: {clause}</translation>
    </message>
    <message>
        <source>gossip: {clause}</source>
        <translation>gossip&#xa0;: {clause}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} rejects the credentials</source>
        <translation>
            <numerusform>{nodes} refuse les identifiants</numerusform>
            <numerusform>{nodes} refusent les identifiants</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} requires a second factor, which the token&apos;s account has not set up</source>
        <translation>
            <numerusform>{nodes} exige un second facteur, non configuré pour le compte du jeton</numerusform>
            <numerusform>{nodes} exigent un second facteur, non configuré pour le compte du jeton</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses these credentials a part of the answers</source>
        <translation>
            <numerusform>{nodes} refuse une partie des réponses à ces identifiants</numerusform>
            <numerusform>{nodes} refusent une partie des réponses à ces identifiants</numerusform>
        </translation>
    </message>
    <message>
        <source>second factor missing</source>
        <translation>second facteur manquant</translation>
    </message>
    <message>
        <source>permission missing</source>
        <translation>permission manquante</translation>
    </message>
    <message numerus="yes">
        <source>the permission {permissions} is missing</source>
        <translation>
            <numerusform>il manque la permission {permissions}</numerusform>
            <numerusform>il manque les permissions {permissions}</numerusform>
        </translation>
    </message>
    <message>
        <source>Create a new token, preferably for a bot account: that one works even where personal ones are switched off.</source>
        <translation>Créez un nouveau jeton, de préférence pour un compte de bot&#xa0;: il fonctionne même si les jetons personnels sont désactivés.</translation>
    </message>
    <message>
        <source>The same for a bot, without the console.</source>
        <translation>La même chose pour un bot, sans la console.</translation>
    </message>
    <message>
        <source>Use the token of a bot account: bots need no second factor. Give it the same role.</source>
        <translation>Utilisez le jeton d’un compte de bot&#xa0;: les bots sont dispensés de second facteur. Donnez-lui le même rôle.</translation>
    </message>
    <message>
        <source>Or sign in as the token&apos;s user once, and set up the second factor. The token stays the same.</source>
        <translation>Ou connectez-vous une fois avec le compte du jeton et configurez le second facteur. Le jeton reste le même.</translation>
    </message>
    <message>
        <source>See which address GitLab thinks the requests come from.
Your address: go to the next step; the proxy&apos;s address: ask the node directly, or set real_ip in its NGINX.</source>
        <translation>Vérifiez de quelle adresse GitLab voit venir les requêtes.
La vôtre&#xa0;: continuez&#xa0;; celle du proxy&#xa0;: interrogez le nœud directement, ou définissez real_ip dans son NGINX.</translation>
    </message>
    <message>
        <source>Add this line to /etc/gitlab/gitlab.rb, with the addresses that are there already; then sudo gitlab-ctl reconfigure, which may restart services: gitlab_rails[&apos;monitoring_whitelist&apos;] = [&apos;127.0.0.0/8&apos;, &apos;::1/128&apos;, &apos;{localAddress}&apos;]</source>
        <translation>Ajoutez cette ligne à /etc/gitlab/gitlab.rb en gardant les adresses déjà présentes, puis lancez sudo gitlab-ctl reconfigure, qui peut redémarrer des services&#xa0;: gitlab_rails[&apos;monitoring_whitelist&apos;] = [&apos;127.0.0.0/8&apos;, &apos;::1/128&apos;, &apos;{localAddress}&apos;]</translation>
    </message>
    <message>
        <source>See whether the container publishes the port of the health checks, 9201.
No port 9201: publish it.</source>
        <translation>Vérifiez si le conteneur publie le port des contrôles de santé, 9201.
Absent&#xa0;: publiez-le.</translation>
    </message>
    <message>
        <source>credentials rejected</source>
        <translation>identifiants refusés</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses monitoring requests from this computer&apos;s address</source>
        <translation>
            <numerusform>{nodes} refuse les requêtes de supervision venant de l’adresse de cet ordinateur</numerusform>
            <numerusform>{nodes} refusent les requêtes de supervision venant de l’adresse de cet ordinateur</numerusform>
        </translation>
    </message>
    <message>
        <source>this address is not allowed</source>
        <translation>adresse non autorisée</translation>
    </message>
    <message>
        <source>this computer</source>
        <translation>cet ordinateur</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} redirects {endpoints} to {redirectTo}</source>
        <translation>
            <numerusform>{nodes} redirige {endpoints} vers {redirectTo}</numerusform>
            <numerusform>{nodes} redirigent {endpoints} vers {redirectTo}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers {endpoints} with a web page: a login page or another program may stand in front</source>
        <translation>
            <numerusform>{nodes} répond à {endpoints} par une page web&#xa0;: une page de connexion ou un autre programme s’interpose peut-être</numerusform>
            <numerusform>{nodes} répondent à {endpoints} par une page web&#xa0;: une page de connexion ou un autre programme s’interpose peut-être</numerusform>
        </translation>
    </message>
    <message>
        <source>unexpected answer from {nodes} to {endpoints}: {detail}</source>
        <translation>réponse inattendue à {endpoints} sur {nodes}&#xa0;: {detail}</translation>
    </message>
    <message>
        <source>unexpected answer from {nodes} to {endpoints}</source>
        <translation>réponse inattendue à {endpoints} sur {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer {endpoint} in time</source>
        <translation>
            <numerusform>{nodes} ne répond pas à temps sur {endpoint}</numerusform>
            <numerusform>{nodes} ne répondent pas à temps sur {endpoint}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers slowly ({ms} for {endpoint})</source>
        <translation>
            <numerusform>{nodes} répond lentement ({ms} pour {endpoint})</numerusform>
            <numerusform>{nodes} répondent lentement ({ms} pour {endpoint})</numerusform>
        </translation>
    </message>
    <message>
        <source>See what answers.
X-Version-Id: it is Mattermost, and the answer was cut off; HTML or Location: a wrong port, or a proxy or login page in front of the node.</source>
        <translation>Regardez ce qui répond.
X-Version-Id&#xa0;: c’est Mattermost, et la réponse a été tronquée&#xa0;; HTML ou Location&#xa0;: mauvais port, ou proxy ou page de connexion devant le nœud.</translation>
    </message>
    <message>
        <source>Put the address that it redirects to into the node&apos;s url in the cluster file: {redirectTo}. Rollcall follows no redirect, so that no secret goes astray.</source>
        <translation>Dans le fichier de cluster, mettez l’adresse de redirection dans l’url du nœud&#xa0;: {redirectTo}. Rollcall ne suit aucune redirection, pour qu’aucun secret ne s’égare.</translation>
    </message>
    <message>
        <source>See what answers.
Another program: correct the node&apos;s url; a huge page of metrics: set &quot;metrics&quot;: false in the cluster file.</source>
        <translation>Regardez ce qui répond.
Autre chose&#xa0;: corrigez l’url du nœud&#xa0;; une énorme page de métriques&#xa0;: mettez &quot;metrics&quot;: false dans le fichier de cluster.</translation>
    </message>
    <message>
        <source>See who limits the rate.
Lines with ratelimit: the server sets the limit; no such lines: the proxy sets it, so look for limit_req.</source>
        <translation>Cherchez qui limite le débit.
Des lignes avec ratelimit&#xa0;: le serveur&#xa0;; aucune&#xa0;: le proxy frontal, voir limit_req.</translation>
    </message>
    <message>
        <source>Ask the nodes directly instead of through a proxy, or raise RateLimitSettings.PerSec, which needs a restart.</source>
        <translation>Interrogez les nœuds directement plutôt que via un proxy, ou augmentez RateLimitSettings.PerSec, ce qui exige un redémarrage.</translation>
    </message>
    <message>
        <source>Ask the server on its own machine.
A quick answer: the network in between is slow; a slow answer: go to the next step.</source>
        <translation>Interrogez le serveur depuis sa propre machine.
Rapide&#xa0;: c’est le réseau qui est lent&#xa0;; lent là aussi&#xa0;: continuez.</translation>
    </message>
    <message>
        <source>If only this node is slow, see whether it is overloaded: a load far above the number of its processors.</source>
        <translation>Si seul ce nœud est lent, vérifiez s’il est surchargé&#xa0;: une charge bien supérieure à son nombre de processeurs.</translation>
    </message>
    <message>
        <source>the answer of {nodes} to {endpoints} cannot be read</source>
        <translation>la réponse à {endpoints} est illisible sur {nodes}</translation>
    </message>
    <message>
        <source>unreadable answer</source>
        <translation>réponse illisible</translation>
    </message>
    <message>
        <source>the answer of {nodes} to {endpoints} is too large</source>
        <translation>la réponse à {endpoints} est trop volumineuse sur {nodes}</translation>
    </message>
    <message>
        <source>answer too large</source>
        <translation>réponse trop volumineuse</translation>
    </message>
    <message>
        <source>unexpected answer</source>
        <translation>réponse inattendue</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} limits the rate of requests</source>
        <translation>
            <numerusform>{nodes} limite le débit des requêtes</numerusform>
            <numerusform>{nodes} limitent le débit des requêtes</numerusform>
        </translation>
    </message>
    <message>
        <source>rate limited</source>
        <translation>débit limité</translation>
    </message>
    <message>
        <source>slow</source>
        <translation>lent</translation>
    </message>
    <message>
        <source>the certificate of {nodes} is expired or not yet valid</source>
        <translation>le certificat présenté par {nodes} est expiré ou pas encore valide</translation>
    </message>
    <message>
        <source>the certificate of {nodes} expires within a day</source>
        <translation>le certificat présenté par {nodes} expire dans moins d’un jour</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} expires in {daysLeft} day</source>
        <translation>
            <numerusform>le certificat présenté par {nodes} expire dans {daysLeft} jour</numerusform>
            <numerusform>le certificat présenté par {nodes} expire dans {daysLeft} jours</numerusform>
        </translation>
    </message>
    <message>
        <source>certificate not valid now</source>
        <translation>certificat hors validité</translation>
    </message>
    <message numerus="yes">
        <source>certificate expires in {daysLeft} day</source>
        <translation>
            <numerusform>le certificat expire dans {daysLeft} jour</numerusform>
            <numerusform>le certificat expire dans {daysLeft} jours</numerusform>
        </translation>
    </message>
    <message>
        <source>the certificate of {nodes} is not trusted</source>
        <translation>le certificat présenté par {nodes} n’est pas approuvé</translation>
    </message>
    <message>
        <source>certificate not trusted</source>
        <translation>certificat non approuvé</translation>
    </message>
    <message>
        <source>if this is the expected server, pin its key: {pin}</source>
        <translation>si c’est bien le serveur attendu, épinglez sa clé&#xa0;: {pin}</translation>
    </message>
    <message>
        <source>if this is the expected server, name the CA&apos;s certificate in tls.caFile, or pin the server&apos;s key: {pin}</source>
        <translation>si c’est bien le serveur attendu, indiquez le certificat de l’AC dans tls.caFile ou épinglez la clé du serveur&#xa0;: {pin}</translation>
    </message>
    <message>
        <source>the certificate of {nodes} is for another name</source>
        <translation>le certificat présenté par {nodes} est émis pour un autre nom</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is for {names}, not for {expected}</source>
        <translation>
            <numerusform>{nodes} présente un certificat émis pour {names}, et non pour {expected}</numerusform>
            <numerusform>{nodes} présentent un certificat émis pour {names}, et non pour {expected}</numerusform>
        </translation>
    </message>
    <message>
        <source>pinned is {oldPin}, now it is {newPin}</source>
        <translation>la clé épinglée est {oldPin}, l’actuelle {newPin}</translation>
    </message>
    <message>
        <source>See why the renewal does not work.
No timer: renew by hand. The trial changes nothing.</source>
        <translation>Cherchez pourquoi le renouvellement échoue.
Pas de timer&#xa0;: renouvelez à la main. L’essai ne modifie rien.</translation>
    </message>
    <message>
        <source>See who issued the certificate.
A public authority, code 21: the server has to send its whole chain (fullchain.pem); your company&apos;s authority: set tls.caFile in the cluster file; self-signed, code 18: go to the next step.</source>
        <translation>Vérifiez qui l’a émis.
Une autorité publique, code 21&#xa0;: le serveur doit envoyer toute sa chaîne (fullchain.pem)&#xa0;; celle de votre entreprise&#xa0;: définissez tls.caFile dans le fichier de cluster&#xa0;; lui-même, code 18&#xa0;: continuez.</translation>
    </message>
    <message>
        <source>If it is self-signed, compare its fingerprint on the server&apos;s console, and only then set tls.pin.</source>
        <translation>S’il est autosigné, comparez son empreinte sur la console du serveur, et ne définissez tls.pin qu’ensuite.</translation>
    </message>
    <message>
        <source>Let the server send its whole chain, intermediate certificates included (fullchain.pem), and reload it.
The command shows what it sends now.</source>
        <translation>Faites envoyer au serveur toute sa chaîne, certificats intermédiaires compris (fullchain.pem), et rechargez-le.
La commande montre ce qu’il envoie actuellement.</translation>
    </message>
    <message>
        <source>Compare the clock of the server with this computer&apos;s.
One is wrong: set it by NTP; both are right: the certificate was installed too early.</source>
        <translation>Comparez l’horloge du serveur à celle de cet ordinateur.
L’une est fausse&#xa0;: réglez-la par NTP&#xa0;; les deux sont justes&#xa0;: le certificat a été installé trop tôt.</translation>
    </message>
    <message>
        <source>See which TLS versions and ciphers the server is set to, and allow TLS 1.2 and 1.3.</source>
        <translation>Vérifiez les versions TLS et les suites de chiffrement du serveur, et autorisez TLS 1.2 et 1.3.</translation>
    </message>
    <message>
        <source>Use http:// in the url of the cluster file, or the port that offers TLS.</source>
        <translation>Utilisez http:// dans l’url du fichier de cluster, ou le port qui propose TLS.</translation>
    </message>
    <message>
        <source>Have a new certificate issued, with a key of at least 2048 bits (RSA) and signed with SHA-256.</source>
        <translation>Faites émettre un nouveau certificat, avec une clé d’au moins 2048 bits (RSA) et une signature SHA-256.</translation>
    </message>
    <message>
        <source>Name a client certificate that the server accepts, and that is still valid, in tls.clientCertificate of the cluster file.</source>
        <translation>Dans tls.clientCertificate du fichier de cluster, indiquez un certificat client encore valide et accepté par le serveur.</translation>
    </message>
    <message>
        <source>The server&apos;s own certificate is still valid. Replace the CA certificate in the chain that the server sends, or in the CA file of this computer.
The command shows what it sends now.</source>
        <translation>Le certificat du serveur lui-même est encore valide. Remplacez le certificat d’AC dans la chaîne envoyée par le serveur, ou dans le fichier d’AC de cet ordinateur.
La commande montre ce que le serveur envoie actuellement.</translation>
    </message>
    <message>
        <source>See which names the certificate covers.
A name of this node: put that into url, and the address into connectTo; only other names: the node needs another certificate.</source>
        <translation>Vérifiez les noms qu’il couvre.
L’un est celui du nœud&#xa0;: mettez-le dans url, et l’adresse dans connectTo&#xa0;; aucun&#xa0;: il faut un autre certificat au nœud.</translation>
    </message>
    <message>
        <source>Compute the pin on the server&apos;s own console.
The new pin: the key was renewed, so change tls.pin; another pin: somebody may be intercepting the connection, so stop and tell your security team.</source>
        <translation>Calculez l’empreinte de la clé sur la console du serveur.
Égale à la nouvelle&#xa0;: la clé a été renouvelée, modifiez tls.pin&#xa0;; différente&#xa0;: quelqu’un s’interpose peut-être, arrêtez-vous et prévenez votre équipe de sécurité.</translation>
    </message>
    <message>
        <source>certificate for another name</source>
        <translation>certificat pour un autre nom</translation>
    </message>
    <message>
        <source>the public key of {nodes} is not the pinned one</source>
        <translation>la clé publique présentée par {nodes} n’est pas la clé épinglée</translation>
    </message>
    <message>
        <source>public key changed</source>
        <translation>clé publique modifiée</translation>
    </message>
    <message>
        <source>database failed</source>
        <translation>base de données en échec</translation>
    </message>
    <message>
        <source>file store failed</source>
        <translation>stockage de fichiers en échec</translation>
    </message>
    <message>
        <source>Redis failed</source>
        <translation>Redis en échec</translation>
    </message>
    <message>
        <source>Gitaly failed</source>
        <translation>Gitaly en échec</translation>
    </message>
    <message>
        <source>registry failed</source>
        <translation>registre en échec</translation>
    </message>
    <message>
        <source>Clair failed</source>
        <translation>Clair en échec</translation>
    </message>
    <message>
        <source>LDAP server failed</source>
        <translation>serveur LDAP en échec</translation>
    </message>
    <message numerus="yes">
        <source>the database does not answer; {nodes} waits for it</source>
        <translation>
            <numerusform>la base de données ne répond pas&#xa0;; {nodes} l’attend</numerusform>
            <numerusform>la base de données ne répond pas&#xa0;; {nodes} l’attendent</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the file store does not answer; {nodes} waits for it</source>
        <translation>
            <numerusform>le stockage de fichiers ne répond pas&#xa0;; {nodes} l’attend</numerusform>
            <numerusform>le stockage de fichiers ne répond pas&#xa0;; {nodes} l’attendent</numerusform>
        </translation>
    </message>
    <message>
        <source>CApp {component} fails on {nodes}</source>
        <translation>la CApp {component} est en échec sur {nodes}</translation>
    </message>
    <message>
        <source>{component} fails on {nodes}</source>
        <translation>{component} est en échec sur {nodes}</translation>
    </message>
    <message>
        <source>component {component} {instance} fails on {nodes}</source>
        <translation>le composant {component} {instance} est en échec sur {nodes}</translation>
    </message>
    <message>
        <source>component {component} fails on {nodes}</source>
        <translation>le composant {component} est en échec sur {nodes}</translation>
    </message>
    <message>
        <source>{component} failed</source>
        <translation>{component} en échec</translation>
    </message>
    <message>
        <source>probe {probe} fails on {nodes} ({got}; expected: {expected})</source>
        <translation>la sonde {probe} échoue sur {nodes} ({got}&#xa0;; attendu&#xa0;: {expected})</translation>
    </message>
    <message>
        <source>probe {probe} fails ({got}; expected: {expected})</source>
        <translation>la sonde {probe} échoue ({got}&#xa0;; attendu&#xa0;: {expected})</translation>
    </message>
    <message>
        <source>probe {probe} fails on {nodes}</source>
        <translation>la sonde {probe} échoue sur {nodes}</translation>
    </message>
    <message>
        <source>probe {probe} fails</source>
        <translation>la sonde {probe} échoue</translation>
    </message>
    <message>
        <source>probe {probe} failed</source>
        <translation>sonde {probe} en échec</translation>
    </message>
    <message>
        <source>The other nodes reach the database, so check this node&apos;s connections to it.
SYN-SENT: a firewall or the network blocks them; no output: the database refuses them or uses another port; many ESTAB: the network works, but the node&apos;s connections may all be busy.</source>
        <translation>Les autres nœuds joignent la base&#xa0;: examinez le chemin depuis celui-ci.
SYN-SENT&#xa0;: un pare-feu ou le réseau&#xa0;; aucune ligne&#xa0;: refus, ou autre port&#xa0;; beaucoup d’ESTAB&#xa0;: le réseau fonctionne, mais les connexions du nœud sont peut-être toutes occupées.</translation>
    </message>
    <message>
        <source>Its log says why the database turned it away.</source>
        <translation>Son log indique pourquoi la base de données l’a refusé.</translation>
    </message>
    <message>
        <source>No node reaches the database. See whether it accepts connections.
no response: its service is down, or a disk is full; rejecting: it is recovering, so wait; accepting: go to the next step.</source>
        <translation>Aucun nœud n’y accède. Vérifiez si la base accepte les connexions.
no response&#xa0;: son service, ou un disque plein&#xa0;; rejecting&#xa0;: récupération en cours, patientez&#xa0;; accepting&#xa0;: continuez.</translation>
    </message>
    <message>
        <source>See whether it can be written to.
t or on: the nodes talk to a standby, so point them to the primary.</source>
        <translation>Vérifiez si elle est accessible en écriture.
t ou on&#xa0;: les nœuds utilisent un standby, pointez-les vers le primaire.</translation>
    </message>
    <message>
        <source>See where the files are stored, here and on {peer}.
A local disk here and nfs there: the mount is missing, so take the node out of the proxy at once, because uploads go astray; ro: the storage is read-only.</source>
        <translation>Vérifiez où sont les fichiers, ici et sur {peer}.
Disque local ici, nfs là-bas&#xa0;: le montage manque, retirez aussitôt le nœud du proxy, car les fichiers envoyés s’égarent&#xa0;; ro&#xa0;: le stockage.</translation>
    </message>
    <message>
        <source>See whether it is full.
No answer within five seconds: the NFS server hangs.</source>
        <translation>Vérifiez s’il est plein.
Pas de réponse en cinq secondes&#xa0;: le serveur NFS est bloqué.</translation>
    </message>
    <message>
        <source>No node reaches the file store, so check the storage itself.
124: the NFS server hangs; 0: it is full, or the permissions are wrong; S3: check its keys, its policy, and that no clock is over 15 minutes off.</source>
        <translation>Aucun nœud n’y accède&#xa0;: examinez le stockage lui-même.
124&#xa0;: le serveur NFS est bloqué&#xa0;; 0&#xa0;: il est plein, ou les droits sont incorrects. Avec S3&#xa0;: ses clés, sa politique, ou des horloges décalées de plus de 15 minutes.</translation>
    </message>
    <message>
        <source>Check the state of its database cluster.
No Leader: it has no quorum, so check Consul; one Leader: check PgBouncer.</source>
        <translation>Vérifiez l’état de son cluster de base de données.
Pas de Leader&#xa0;: pas de quorum, examinez Consul&#xa0;; un Leader&#xa0;: PgBouncer, sur le chemin.</translation>
    </message>
    <message>
        <source>See whether PgBouncer runs.</source>
        <translation>Vérifiez si PgBouncer tourne.</translation>
    </message>
    <message>
        <source>Ask Redis on its own machine.
PONG: the network or Sentinel is at fault; NOAUTH: Redis is running; refused: Redis is down.</source>
        <translation>Interrogez Redis depuis sa propre machine.
PONG&#xa0;: le réseau ou Sentinel&#xa0;; NOAUTH&#xa0;: il tourne&#xa0;; refused&#xa0;: il est en panne.</translation>
    </message>
    <message>
        <source>If it is down, see why: a full disk stops its writes.</source>
        <translation>S’il est en panne, cherchez pourquoi&#xa0;: un disque plein bloque ses écritures.</translation>
    </message>
    <message>
        <source>Let GitLab check each Gitaly.
refused or unavailable: start it on its machine; permission denied: compare the clocks first, then the tokens.</source>
        <translation>Faites contrôler chaque Gitaly par GitLab.
refused ou unavailable&#xa0;: démarrez-le sur sa machine&#xa0;; permission denied&#xa0;: comparez d’abord les horloges, puis les jetons.</translation>
    </message>
    <message>
        <source>See whether migrations are pending.
Lines with down: back the database up, then run db:migrate the same way, which changes the schema; a connection error: check the database&apos;s container.</source>
        <translation>Vérifiez si des migrations sont en attente.
Des lignes avec down&#xa0;: sauvegardez la base, puis lancez db:migrate de la même façon, ce qui modifie le schéma&#xa0;; une erreur de connexion&#xa0;: examinez le conteneur de la base.</translation>
    </message>
    <message>
        <source>Ask the registry from inside the container, because Portus needs a name that is valid there.
200 or 401: Portus does not trust its certificate; not resolved or refused: use the name of its service, such as registry:5000.</source>
        <translation>Interrogez le registre depuis le conteneur, car Portus a besoin d’un nom qui y soit valide.
200 ou 401&#xa0;: Portus ne fait pas confiance à son certificat&#xa0;; non résolu ou refusé&#xa0;: utilisez le nom de son service, par exemple registry:5000.</translation>
    </message>
    <message>
        <source>Portus itself works without it. Its log names the address that it tried, and the answer.</source>
        <translation>Portus lui-même peut s’en passer. Son log indique l’adresse essayée et la réponse.</translation>
    </message>
    <message>
        <source>Its log names the data source or the user store, and why it was refused: the network, a password, or used up connections.</source>
        <translation>Son log indique la source de données ou le magasin d’utilisateurs, et la cause du refus&#xa0;: réseau, mot de passe ou connexions épuisées.</translation>
    </message>
    <message>
        <source>See whether the server listens there.
A listening socket: a firewall blocks the port; no output: that part did not start, and the log says why.</source>
        <translation>Vérifiez si le serveur écoute sur ce port.
Oui&#xa0;: un pare-feu&#xa0;; non&#xa0;: ce composant n’a pas démarré, et le log dit pourquoi.</translation>
    </message>
    <message>
        <source>The log says why it was not deployed.
Duplicate: two versions lie in carbonapps; a missing connector, class or data source: deploy that first.</source>
        <translation>Le log indique pourquoi le déploiement a échoué.
Duplicate&#xa0;: carbonapps contient deux versions&#xa0;; connecteur, classe ou source de données manquants&#xa0;: déployez-les d’abord.</translation>
    </message>
    <message>
        <source>Compare the archives with those on {peer}.
Other sizes: the copy failed.</source>
        <translation>Comparez les archives à celles de {peer}.
Tailles différentes&#xa0;: la copie a échoué.</translation>
    </message>
    <message>
        <source>The node&apos;s log says what it tried and how that failed.</source>
        <translation>Le log du nœud indique ce qu’il a tenté et l’erreur obtenue.</translation>
    </message>
    <message>
        <source>See what it answers now.
The right answer: correct the expectation in the cluster file; a value over its limit: the problem is real; no output: the value was renamed, or the address is wrong.</source>
        <translation>Regardez sa réponse actuelle.
Ce qu’attend la sonde y figure&#xa0;: corrigez la réponse attendue dans le fichier de cluster&#xa0;; une valeur hors limite&#xa0;: le problème est réel&#xa0;; rien&#xa0;: l’élément a été renommé, ou l’adresse est fausse.</translation>
    </message>
    <message>
        <source>See whether something listens there.
No output: start the service; a listening socket: a firewall blocks the port.</source>
        <translation>Vérifiez si un processus écoute sur ce port.
Non&#xa0;: démarrez le service&#xa0;; oui&#xa0;: un pare-feu.</translation>
    </message>
    <message>
        <source>this computer cannot ask {nodes}: {reason}</source>
        <translation>cet ordinateur ne peut pas interroger {nodes}&#xa0;: {reason}</translation>
    </message>
    <message>
        <source>{secret} is missing</source>
        <translation>{secret} est introuvable</translation>
    </message>
    <message>
        <source>{secret} is empty</source>
        <translation>{secret} est vide</translation>
    </message>
    <message>
        <source>{secret} is not used, because other users can read it</source>
        <translation>{secret} est inutilisable, car lisible par d’autres utilisateurs</translation>
    </message>
    <message>
        <source>{secret} is in a locked keychain</source>
        <translation>{secret} est dans un trousseau verrouillé</translation>
    </message>
    <message>
        <source>{secret} holds no gossip key</source>
        <translation>{secret} ne contient pas de clé gossip</translation>
    </message>
    <message>
        <source>{secret} has not been read yet</source>
        <translation>{secret} est en attente de lecture</translation>
    </message>
    <message>
        <source>{secret} cannot be read</source>
        <translation>{secret} est illisible</translation>
    </message>
    <message>
        <source>nobody has agreed yet to send {secret} to {nodes}</source>
        <translation>personne n’a encore accepté d’envoyer {secret} vers {nodes}</translation>
    </message>
    <message>
        <source>See whether the file is there and who may read it.
No such file: correct its path in the cluster file (tls.caFile or tls.clientCertificate); no permission: give your user the right to read it.</source>
        <translation>Vérifiez si le fichier existe et qui peut le lire.
Introuvable&#xa0;: corrigez son chemin dans le fichier de cluster (tls.caFile ou tls.clientCertificate)&#xa0;; permission refusée&#xa0;: donnez le droit de lecture à votre utilisateur.</translation>
    </message>
    <message>
        <source>See what it holds.
No CERTIFICATE: it is another file; no PRIVATE KEY: name the key in tls.clientKey; ENCRYPTED: a key with a passphrase cannot be used.</source>
        <translation>Vérifiez son contenu.
Pas de CERTIFICATE&#xa0;: ce n’est pas le bon fichier&#xa0;; pas de PRIVATE KEY&#xa0;: indiquez la clé dans tls.clientKey&#xa0;; ENCRYPTED&#xa0;: une clé avec phrase secrète est inutilisable.</translation>
    </message>
    <message>
        <source>Correct how the cluster file leads to the nodes: url, connectTo, httpProxy, jumpHost or tls. The reason stands in the finding.</source>
        <translation>Corrigez l’accès aux nœuds dans le fichier de cluster&#xa0;: url, connectTo, httpProxy, jumpHost ou tls. La cause figure dans le constat.</translation>
    </message>
    <message>
        <source>See whether the file is there and who may read it.
No such file: correct its path in the cluster file; others may read it: take that right away with chmod 600; size 0: write the secret into it.</source>
        <translation>Vérifiez si le fichier existe et qui peut le lire.
Introuvable&#xa0;: corrigez son chemin dans le fichier de cluster&#xa0;; lisible par d’autres&#xa0;: retirez ce droit avec chmod 600&#xa0;; taille 0&#xa0;: écrivez-y le secret.</translation>
    </message>
    <message>
        <source>Look at what would be sent where, and agree if that is right: in the window, or with rollcall trust and the cluster file.</source>
        <translation>Examinez ce qui serait envoyé et à qui, puis acceptez si c’est correct&#xa0;: dans la fenêtre, ou avec rollcall trust suivi du fichier de cluster.</translation>
    </message>
    <message>
        <source>Check the route to the nodes.
An unusual interface, or unreachable: reconnect the network or the VPN.</source>
        <translation>Vérifiez la route des paquets vers les nœuds.
Interface inhabituelle, ou unreachable&#xa0;: reconnectez le réseau ou le VPN.</translation>
    </message>
    <message>
        <source>If the route is normal, try the public address.
0: only the nodes&apos; network is cut off; anything else: this computer has no network.</source>
        <translation>Si la route est normale, testez l’adresse publique.
0&#xa0;: seul le réseau des nœuds est coupé&#xa0;; sinon&#xa0;: cet ordinateur n’a pas de réseau.</translation>
    </message>
    <message>
        <source>this workstation has no network</source>
        <translation>ce poste n’a pas de réseau</translation>
    </message>
    <message>
        <source>no network here</source>
        <translation>pas de réseau ici</translation>
    </message>
    <message>
        <source>no target answers in any way</source>
        <translation>aucune cible ne donne signe de vie</translation>
    </message>
    <message>
        <source>cannot be asked from here</source>
        <translation>impossible à interroger d’ici</translation>
    </message>
    <message>
        <source>a secret cannot be read</source>
        <translation>un secret est illisible</translation>
    </message>
    <message>
        <source>waits for your agreement</source>
        <translation>attend votre accord</translation>
    </message>
    <message>
        <source>the nodes run different versions: {versions}</source>
        <translation>les nœuds exécutent des versions différentes&#xa0;: {versions}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {others} {theirs}</source>
        <translation>
            <numerusform>{nodes} est en {version}, {others} en {theirs}</numerusform>
            <numerusform>{nodes} sont en {version}, {others} en {theirs}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {others} {theirs}, the other {count} {common}</source>
        <translation>
            <numerusform>{nodes} est en {version}, {others} en {theirs}, les {count} autres en {common}</numerusform>
            <numerusform>{nodes} sont en {version}, {others} en {theirs}, les {count} autres en {common}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {others} {theirs}, {count} others {common}</source>
        <translation>
            <numerusform>{nodes} est en {version}, {others} en {theirs}, {count} autres en {common}</numerusform>
            <numerusform>{nodes} sont en {version}, {others} en {theirs}, {count} autres en {common}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, the other {count} {common}</source>
        <translation>
            <numerusform>{nodes} est en {version}, les {count} autres en {common}</numerusform>
            <numerusform>{nodes} sont en {version}, les {count} autres en {common}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {count} others {common}</source>
        <translation>
            <numerusform>{nodes} est en {version}, {count} autres en {common}</numerusform>
            <numerusform>{nodes} sont en {version}, {count} autres en {common}</numerusform>
        </translation>
    </message>
    <message>
        <source>versions differ</source>
        <translation>versions différentes</translation>
    </message>
    <message>
        <source>{version} instead of {common}</source>
        <translation>{version} au lieu de {common}</translation>
    </message>
    <message>
        <source>the members {members} have different configurations</source>
        <translation>les membres {members} ont des configurations différentes</translation>
    </message>
    <message numerus="yes">
        <source>the member {members} has a different configuration from {count} others</source>
        <translation>
            <numerusform>le membre {members} n’a pas la même configuration que {count} autres</numerusform>
            <numerusform>les membres {members} n’ont pas la même configuration que {count} autres</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} have different configurations</source>
        <translation>{nodes} ont des configurations différentes</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has a different configuration from the other {count}</source>
        <translation>
            <numerusform>{nodes} n’a pas la même configuration que les {count} autres</numerusform>
            <numerusform>{nodes} n’ont pas la même configuration que les {count} autres</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has a different configuration from {count} others</source>
        <translation>
            <numerusform>{nodes} n’a pas la même configuration que {count} autres</numerusform>
            <numerusform>{nodes} n’ont pas la même configuration que {count} autres</numerusform>
        </translation>
    </message>
    <message>
        <source>in a value that is masked or hidden from this token</source>
        <translation>l’écart porte sur une valeur masquée ou inaccessible à ce jeton</translation>
    </message>
    <message>
        <source>in a value that is masked, or only in each node&apos;s own addresses and folders</source>
        <translation>l’écart porte sur une valeur masquée, ou seulement sur les adresses et dossiers propres à chaque nœud</translation>
    </message>
    <message>
        <source>in a value that is masked</source>
        <translation>l’écart porte sur une valeur masquée</translation>
    </message>
    <message>
        <source>the nodes have different database schemas: {versions}</source>
        <translation>les nœuds ont des schémas de base de données différents&#xa0;: {versions}</translation>
    </message>
    <message numerus="yes">
        <source>{without} has no licence, unlike {with}</source>
        <translation>
            <numerusform>{without} n’a pas de licence, contrairement à {with}</numerusform>
            <numerusform>{without} n’ont pas de licence, contrairement à {with}</numerusform>
        </translation>
    </message>
    <message>
        <source>{setting} differs: {values}</source>
        <translation>{setting} diffère&#xa0;: {values}</translation>
    </message>
    <message>
        <source>the licence differs</source>
        <translation>la licence diffère</translation>
    </message>
    <message>
        <source>{setting} differs</source>
        <translation>{setting} diffère</translation>
    </message>
    <message>
        <source>not running</source>
        <translation>arrêté</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>en démarrage</translation>
    </message>
    <message>
        <source>running</source>
        <translation>actif</translation>
    </message>
    <message>
        <source>failed to start</source>
        <translation>échec du démarrage</translation>
    </message>
    <message>
        <source>keeps crashing</source>
        <translation>plante en boucle</translation>
    </message>
    <message>
        <source>stopping</source>
        <translation>en cours d’arrêt</translation>
    </message>
    <message>
        <source>plugin {plugin} has different versions on different nodes</source>
        <translation>la version du plugin {plugin} diffère selon les nœuds</translation>
    </message>
    <message>
        <source>plugin {plugin} is in different states on different nodes</source>
        <translation>l’état du plugin {plugin} diffère selon les nœuds</translation>
    </message>
    <message>
        <source>plugin {plugin} has different versions: {versions}</source>
        <translation>la version du plugin {plugin} diffère&#xa0;: {versions}</translation>
    </message>
    <message>
        <source>plugin {plugin} is in different states: {states}</source>
        <translation>l’état du plugin {plugin} diffère&#xa0;: {states}</translation>
    </message>
    <message>
        <source>plugin {plugin} differs</source>
        <translation>le plugin {plugin} diffère</translation>
    </message>
    <message>
        <source>the clock of {nodes} stands at {date}</source>
        <translation>l’horloge indique {date} sur {nodes}</translation>
    </message>
    <message>
        <source>the clocks of {nodes} are {offset} apart, as with a wrong time zone</source>
        <translation>les horloges ont {offset} d’écart entre {nodes}, comme avec un mauvais fuseau horaire</translation>
    </message>
    <message>
        <source>the clocks of {nodes} are {offset} apart</source>
        <translation>les horloges ont {offset} d’écart entre {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>the clock of {nodes} is off by {offset}, as with a wrong time zone</source>
        <translation>
            <numerusform>l’horloge est décalée de {offset} sur {nodes}, comme avec un mauvais fuseau horaire</numerusform>
            <numerusform>l’horloge est décalée de {offset} sur {nodes}, comme avec un mauvais fuseau horaire</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the clock of {nodes} is off by {offset}</source>
        <translation>
            <numerusform>l’horloge est décalée de {offset} sur {nodes}</numerusform>
            <numerusform>l’horloge est décalée de {offset} sur {nodes}</numerusform>
        </translation>
    </message>
    <message>
        <source>See whether the old program still runs.
(deleted) at the end: the new files are there, so restart {node}, which cuts its users off; anything else: upgrade {node}.</source>
        <translation>Vérifiez si l’ancien programme tourne encore.
La ligne finit par (deleted)&#xa0;: les nouveaux fichiers sont là, redémarrez {node}, ce qui déconnecte ses utilisateurs&#xa0;; sinon&#xa0;: mettez {node} à niveau.</translation>
    </message>
    <message>
        <source>See which version is installed.</source>
        <translation>Vérifiez la version installée.</translation>
    </message>
    <message>
        <source>See which version is installed.
The new one: restart GitLab on {node}, which interrupts it; the old one: upgrade {node}.</source>
        <translation>Vérifiez la version installée.
La nouvelle&#xa0;: redémarrez GitLab sur {node}, ce qui l’interrompt&#xa0;; l’ancienne&#xa0;: mettez {node} à niveau.</translation>
    </message>
    <message>
        <source>Compare the image with that on {peer}.
Different images: deploy the same one; the same image: a tag such as latest was pulled at different times.</source>
        <translation>Comparez l’image à celle de {peer}.
Différentes&#xa0;: déployez la même&#xa0;; identiques&#xa0;: un tag tel que latest a été récupéré à des moments différents.</translation>
    </message>
    <message>
        <source>See which pack runs, here and on {peer}, and install the same one.</source>
        <translation>Vérifiez quel pack tourne, ici et sur {peer}, et installez le même.</translation>
    </message>
    <message>
        <source>Load it into the running server: since 5.38 a changed file is not read by itself. Or restart the node.</source>
        <translation>Chargez-le dans le serveur en marche&#xa0;: depuis la 5.38, un fichier modifié n’est plus relu automatiquement. Ou redémarrez le nœud.</translation>
    </message>
    <message>
        <source>If the files are equal, an environment variable of one node may say otherwise. This lists their names alone.</source>
        <translation>Si les fichiers sont identiques, une variable d’environnement prend peut-être le dessus sur un nœud. Ceci n’en liste que les noms.</translation>
    </message>
    <message>
        <source>Compare the plugins in the file store with those on {peer}.
Different plugins: the nodes do not share one file store; the same plugins: go to the next step.</source>
        <translation>Comparez les plugins du stockage de fichiers à ceux de {peer}.
Différents&#xa0;: les nœuds ne partagent pas le même stockage&#xa0;; identiques&#xa0;: continuez.</translation>
    </message>
    <message>
        <source>Its log names the reason: a signature, no space, or the rights.</source>
        <translation>Son log indique la cause&#xa0;: signature, manque d’espace ou droits.</translation>
    </message>
    <message>
        <source>Restart {node}: it fetches its plugins when it starts, and cuts its users off.</source>
        <translation>Redémarrez {node}&#xa0;: il récupère ses plugins au démarrage. Ses utilisateurs seront déconnectés.</translation>
    </message>
    <message>
        <source>Its log says why it does not run there.</source>
        <translation>Son log indique pourquoi il n’y tourne pas.</translation>
    </message>
    <message>
        <source>Switch the plugin off and on again. This affects all nodes, and interrupts what it does.</source>
        <translation>Désactivez puis réactivez le plugin. Cela touche tous les nœuds et interrompt son activité.</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy now: what is uploaded there is lost to the others.</source>
        <translation>Retirez {node} du proxy sans attendre&#xa0;: les fichiers qui y sont envoyés sont perdus pour les autres.</translation>
    </message>
    <message>
        <source>Compare the archives with those on {peer}, and copy what is missing.</source>
        <translation>Comparez les archives à celles de {peer} et copiez ce qui manque.</translation>
    </message>
    <message>
        <source>Restart {node}: it reads the licence when it starts, and its users reconnect elsewhere.
Still none: the others have theirs from a file or an environment variable, so copy it.</source>
        <translation>Redémarrez {node}&#xa0;: il lit la licence au démarrage, et ses utilisateurs se reconnecteront ailleurs.
Toujours rien&#xa0;: les autres tiennent la leur d’un fichier ou d’une variable d’environnement, copiez-la.</translation>
    </message>
    <message>
        <source>Nothing is wrong: continue the upgrade. Until it is done, requests may behave differently from node to node.</source>
        <translation>Rien d’anormal&#xa0;: poursuivez la mise à niveau. D’ici la fin, les requêtes peuvent se comporter différemment selon le nœud.</translation>
    </message>
    <message>
        <source>See whether the clock is synchronised.
NTP=no: switch it on with sudo timedatectl set-ntp true, which moves the clock; both yes: compare with {peer}.</source>
        <translation>Vérifiez si l’horloge est synchronisée.
NTP=no&#xa0;: activez-le avec sudo timedatectl set-ntp true, ce qui recale l’horloge&#xa0;; deux fois yes&#xa0;: comparez avec {peer}.</translation>
    </message>
    <message>
        <source>If it is on and does not synchronise, see which servers it reaches.
No servers: UDP port 123 is blocked.</source>
        <translation>S’il est activé sans se synchroniser, vérifiez quels serveurs il joint.
Aucun&#xa0;: le port UDP 123 est bloqué.</translation>
    </message>
    <message>
        <source>another configuration</source>
        <translation>configuration différente</translation>
    </message>
    <message>
        <source>another client configuration</source>
        <translation>configuration client différente</translation>
    </message>
    <message>
        <source>another schema version</source>
        <translation>version de schéma différente</translation>
    </message>
    <message>
        <source>the upgrade from {from} to {to} is in progress, and the nodes run both</source>
        <translation>la mise à niveau de {from} vers {to} est en cours, et les deux versions coexistent</translation>
    </message>
    <message>
        <source>upgrade in progress</source>
        <translation>mise à niveau en cours</translation>
    </message>
    <message>
        <source>clock is off</source>
        <translation>horloge décalée</translation>
    </message>
    <message>
        <source>{to} receives no posts, not even its own</source>
        <translation>{to} ne reçoit aucun message, pas même les siens</translation>
    </message>
    <message>
        <source>no post on one node reaches another</source>
        <translation>aucun message ne passe d’un nœud à l’autre</translation>
    </message>
    <message>
        <source>{to} receives nothing from {from}</source>
        <translation>{to} ne reçoit rien depuis {from}</translation>
    </message>
    <message>
        <source>posts on {from} do not reach {to}</source>
        <translation>les messages publiés sur {from} n’atteignent pas {to}</translation>
    </message>
    <message>
        <source>posts are slow to reach {to} ({ms}), its own too</source>
        <translation>les messages tardent à atteindre {to} ({ms}), y compris les siens</translation>
    </message>
    <message>
        <source>posts are slow between all nodes ({ms})</source>
        <translation>les messages circulent lentement entre tous les nœuds ({ms})</translation>
    </message>
    <message>
        <source>posts on {from} are slow to reach {to} ({ms})</source>
        <translation>les messages publiés sur {from} tardent à atteindre {to} ({ms})</translation>
    </message>
    <message>
        <source>Not even the sender hears its own posts, so they may not be saved: see whether a table is locked.</source>
        <translation>Même l’expéditeur ne reçoit pas ses messages, qui ne sont donc peut-être pas enregistrés&#xa0;: vérifiez si une table est verrouillée.</translation>
    </message>
    <message>
        <source>If not, see whether the canary&apos;s user may still write to its channel, and whether that is archived.</source>
        <translation>Sinon, vérifiez si l’utilisateur du canari peut encore écrire dans son canal, et si celui-ci est archivé.</translation>
    </message>
    <message>
        <source>posts do not arrive</source>
        <translation>les messages n’arrivent pas</translation>
    </message>
    <message>
        <source>posts arrive slowly</source>
        <translation>les messages tardent</translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} does not answer: {reason}</source>
        <translation>
            <numerusform>le port gossip ne répond pas sur {nodes}&#xa0;: {reason}</numerusform>
            <numerusform>le port gossip ne répond pas sur {nodes}&#xa0;: {reason}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} suspects {nodes} of having failed</source>
        <translation>
            <numerusform>{by} suspecte {nodes} d’être en panne</numerusform>
            <numerusform>{by} suspectent {nodes} d’être en panne</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {nodes} as dead</source>
        <translation>
            <numerusform>{by} signale la mort de {nodes}</numerusform>
            <numerusform>{by} signalent la mort de {nodes}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {nodes} as dead, though it answers</source>
        <translation>
            <numerusform>{by} signale la mort de {nodes}, qui répond pourtant</numerusform>
            <numerusform>{by} signalent la mort de {nodes}, qui répond pourtant</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {nodes} as dead, though they answer</source>
        <translation>
            <numerusform>{by} signale la mort de {nodes}, qui répondent pourtant</numerusform>
            <numerusform>{by} signalent la mort de {nodes}, qui répondent pourtant</numerusform>
        </translation>
    </message>
    <message>
        <source>Try the port from {peer}.
0: only this computer is shut out, so allow it, or set &quot;gossip&quot;: false in the cluster file; anything else: the nodes are cut off from each other, which is urgent.</source>
        <translation>Testez le port depuis {peer}.
0&#xa0;: seul cet ordinateur est bloqué, autorisez-le ou mettez &quot;gossip&quot;: false dans le fichier de cluster&#xa0;; sinon&#xa0;: les nœuds sont coupés les uns des autres, c’est urgent.</translation>
    </message>
    <message>
        <source>See whether the server listens there.
No output: clustering is off, or it uses another port.</source>
        <translation>Vérifiez si le serveur écoute sur ce port.
Rien&#xa0;: le mode cluster est désactivé ou utilise un autre port.</translation>
    </message>
    <message>
        <source>Read the key into a file, and copy that here: it is a secret, and lets its holder join the cluster.
Then add &quot;gossip&quot;:{&quot;key&quot;:{&quot;file&quot;:&quot;gossip.key&quot;}} to the cluster file. All other checks work without the key.</source>
        <translation>Extrayez la clé dans un fichier et copiez-le ici&#xa0;: c’est un secret, qui permet à son détenteur de rejoindre le cluster.
Indiquez ensuite le fichier avec &quot;gossip&quot;:{&quot;key&quot;:{&quot;file&quot;:&quot;gossip.key&quot;}}. Sans la clé, tous les autres contrôles continuent.</translation>
    </message>
    <message>
        <source>Read the key again and compare.
A different key: use that one; the same key: this node has another database, or was not restarted since the key changed.</source>
        <translation>Relisez la clé et comparez.
Différente&#xa0;: utilisez celle-là&#xa0;; identique&#xa0;: ce nœud a une autre base de données, ou n’a pas redémarré depuis le changement de clé.</translation>
    </message>
    <message>
        <source>gossip does not answer</source>
        <translation>le gossip ne répond pas</translation>
    </message>
    <message>
        <source>gossip is encrypted</source>
        <translation>gossip chiffré</translation>
    </message>
    <message>
        <source>suspected by its peers</source>
        <translation>suspecté par ses pairs</translation>
    </message>
    <message>
        <source>dead to its peers</source>
        <translation>mort selon ses pairs</translation>
    </message>
    <message>
        <source>{value} on {nodes}</source>
        <translation>{value} sur {nodes}</translation>
    </message>
    <message>
        <source>{value} on the other {count}</source>
        <translation>{value} sur les {count} autres</translation>
    </message>
    <message>
        <source>{value} on {count} others</source>
        <translation>{value} sur {count} autres</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has {goroutines} goroutines, over the threshold of {threshold}</source>
        <translation>
            <numerusform>{nodes} a {goroutines} goroutines, au-delà du seuil de {threshold}</numerusform>
            <numerusform>{nodes} ont {goroutines} goroutines, au-delà du seuil de {threshold}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has {goroutines} goroutines, over its own threshold</source>
        <translation>
            <numerusform>{nodes} a {goroutines} goroutines, au-delà de son propre seuil</numerusform>
            <numerusform>{nodes} ont {goroutines} goroutines, au-delà de leur propre seuil</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is over its goroutine threshold</source>
        <translation>
            <numerusform>{nodes} dépasse son seuil de goroutines</numerusform>
            <numerusform>{nodes} dépassent leur seuil de goroutines</numerusform>
        </translation>
    </message>
    <message>
        <source>{goroutines} goroutines, over the threshold</source>
        <translation>{goroutines} goroutines, seuil dépassé</translation>
    </message>
    <message>
        <source>over the goroutine threshold</source>
        <translation>seuil de goroutines dépassé</translation>
    </message>
    <message>
        <source>{nodes} answers {ratio} of its API requests with an error (the others {median})</source>
        <translation>le taux d’erreur de l’API atteint {ratio} sur {nodes} (contre {median} sur les autres)</translation>
    </message>
    <message>
        <source>the goroutines of {nodes} rise by {perMinute} a minute</source>
        <translation>les goroutines augmentent de {perMinute} par minute sur {nodes}</translation>
    </message>
    <message>
        <source>the goroutines of {nodes} rise by {perMinute} a minute and reach the threshold in about {timeToThreshold} (not before {earliestSeconds})</source>
        <translation>les goroutines augmentent de {perMinute} par minute sur {nodes} et atteindront le seuil dans environ {timeToThreshold} (pas avant {earliestSeconds})</translation>
    </message>
    <message>
        <source>the goroutines of {nodes} rise by {perMinute} a minute and reach the threshold in about {timeToThreshold} (between {earliestSeconds} and {latestSeconds})</source>
        <translation>les goroutines augmentent de {perMinute} par minute sur {nodes} et atteindront le seuil dans environ {timeToThreshold} (entre {earliestSeconds} et {latestSeconds})</translation>
    </message>
    <message>
        <source>Take the node out of the proxy, then restart it: its users reconnect elsewhere.</source>
        <translation>Retirez le nœud du proxy, puis redémarrez-le&#xa0;: ses utilisateurs se reconnecteront ailleurs.</translation>
    </message>
    <message>
        <source>more API errors than its peers</source>
        <translation>plus d’erreurs d’API que ses pairs</translation>
    </message>
    <message>
        <source>goroutines rise by {perMinute} a minute</source>
        <translation>goroutines en hausse de {perMinute} par minute</translation>
    </message>
    <message>
        <source>{nodes} has {goroutines} goroutines (the others about {median})</source>
        <translation>il y a {goroutines} goroutines sur {nodes} (environ {median} sur les autres)</translation>
    </message>
    <message>
        <source>{goroutines} goroutines, peers {median}</source>
        <translation>{goroutines} goroutines, pairs&#xa0;: {median}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} offers no metrics, so there is no trend</source>
        <translation>
            <numerusform>{nodes} n’expose pas de métriques, il n’y a donc pas de tendance</numerusform>
            <numerusform>{nodes} n’exposent pas de métriques, il n’y a donc pas de tendance</numerusform>
        </translation>
    </message>
    <message>
        <source>no metrics</source>
        <translation>pas de métriques</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} lost its connection to the database</source>
        <translation>
            <numerusform>{nodes} a perdu la connexion à la base de données</numerusform>
            <numerusform>{nodes} ont perdu la connexion à la base de données</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} could not use the database</source>
        <translation>la base de données était inutilisable depuis {nodes}</translation>
    </message>
    <message>
        <source>{nodes} could not connect to the database: {reason}</source>
        <translation>la connexion à la base de données a échoué depuis {nodes}&#xa0;: {reason}</translation>
    </message>
    <message>
        <source>the database refused the user or password of {nodes}</source>
        <translation>la base de données a refusé l’utilisateur ou le mot de passe de {nodes}</translation>
    </message>
    <message>
        <source>{nodes} asked for a database that does not exist</source>
        <translation>la base de données demandée par {nodes} n’existe pas</translation>
    </message>
    <message>
        <source>the database does not accept connections from {nodes}</source>
        <translation>la base de données n’accepte pas les connexions depuis {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} uses all {most} database connections that it may open</source>
        <translation>
            <numerusform>{nodes} a atteint sa limite de {most} connexions à la base</numerusform>
            <numerusform>{nodes} ont atteint leur limite de {most} connexions à la base</numerusform>
        </translation>
    </message>
    <message>
        <source>the database had no connection left for {nodes}</source>
        <translation>la base de données n’avait plus de connexion libre pour {nodes}</translation>
    </message>
    <message>
        <source>See whether the database accepts connections.
no response: its service is down, or a disk is full; rejecting: it is recovering, so wait; accepting: check the network from the node.</source>
        <translation>Vérifiez si la base accepte les connexions.
no response&#xa0;: son service est arrêté ou un disque est plein&#xa0;; rejecting&#xa0;: récupération en cours, patientez&#xa0;; accepting&#xa0;: examinez le chemin depuis le nœud.</translation>
    </message>
    <message>
        <source>See the node&apos;s connections to the database.
SYN-SENT: a firewall or the network blocks them; no output: the database refuses them or uses another port; many ESTAB: the network works, but the node&apos;s connections may all be busy.</source>
        <translation>Examinez les connexions du nœud à la base.
SYN-SENT&#xa0;: un pare-feu ou le réseau&#xa0;; aucune ligne&#xa0;: refus, ou autre port&#xa0;; beaucoup d’ESTAB&#xa0;: le réseau fonctionne, mais les connexions du nœud sont peut-être toutes occupées.</translation>
    </message>
    <message>
        <source>See whether the nodes talk to a standby.
t or on: point their address to the primary; f and off: it was a failover that is over.</source>
        <translation>Vérifiez si les nœuds utilisent un standby.
t ou on&#xa0;: pointez-les vers le primaire&#xa0;; f et off&#xa0;: c’était une bascule, désormais terminée.</translation>
    </message>
    <message>
        <source>Compare with what the nodes may open together: MaxOpenConns, times the data sources, times the nodes. The database&apos;s max_connections has to be higher.</source>
        <translation>Comparez au total que les nœuds peuvent ouvrir&#xa0;: MaxOpenConns × sources de données × nœuds. Le max_connections de la base doit être supérieur.</translation>
    </message>
    <message>
        <source>See which process has port {port} now.
Another program, or an old server: stop it; no output: start the server again.</source>
        <translation>Vérifiez quel processus occupe le port {port}.
Un autre programme ou un ancien serveur&#xa0;: arrêtez-le&#xa0;; aucun&#xa0;: relancez le serveur.</translation>
    </message>
    <message>
        <source>If nobody has it, an outgoing connection may have taken it while the server was down. Reserve the server&apos;s ports, so that this cannot happen again.</source>
        <translation>S’il est libre, une connexion sortante l’a peut-être pris pendant l’arrêt du serveur. Réservez les ports du serveur pour que cela ne se reproduise pas.</translation>
    </message>
    <message>
        <source>See what the kernel killed, and how much memory is left.
No killed process: the server exceeded its own memory limit, such as a container&apos;s.</source>
        <translation>Vérifiez ce que le noyau a tué et combien il reste de mémoire.
Aucune ligne&#xa0;: le processus a demandé plus que son quota, par exemple dans un conteneur limité.</translation>
    </message>
    <message>
        <source>See how many files the server may open.
Below 65536: raise LimitNOFILE with systemctl edit, and restart it; 65536 or more: it leaks connections, so look at its goroutines.</source>
        <translation>Vérifiez combien de fichiers le serveur peut ouvrir.
Moins de 65536&#xa0;: augmentez LimitNOFILE avec systemctl edit et redémarrez-le&#xa0;; assez&#xa0;: fuite de connexions, examinez ses goroutines.</translation>
    </message>
    <message>
        <source>See which disk is full, and whether it is out of space or out of inodes.</source>
        <translation>Vérifiez quel disque est plein, et s’il manque d’espace ou d’inodes.</translation>
    </message>
    <message>
        <source>Look at what the other node did at that time. If its log has a gap there, it hung or was killed; if it went on, the network between the two failed.</source>
        <translation>Regardez ce que faisait l’autre nœud à ce moment-là. Si son log présente un trou, il était bloqué ou a été tué&#xa0;; sinon, le réseau entre les deux est tombé.</translation>
    </message>
    <message>
        <source>Give each node a name of its own with ClusterSettings.OverrideHostname, and restart it.</source>
        <translation>Donnez à chaque nœud un nom distinct avec ClusterSettings.OverrideHostname, puis redémarrez-le.</translation>
    </message>
    <message>
        <source>See whether the node is overloaded: a load far above the number of its processors.</source>
        <translation>Vérifiez si le nœud est surchargé&#xa0;: une charge bien supérieure à son nombre de processeurs.</translation>
    </message>
    <message>
        <source>Upgrade to Mattermost 11.9 or a newer patch of 11.7 or 11.8: these send such messages over TCP. Until then other nodes miss them.</source>
        <translation>Passez à Mattermost 11.9 ou à un correctif plus récent de 11.7 ou 11.8, qui envoient ces messages en TCP. D’ici là, les autres nœuds ne les reçoivent pas.</translation>
    </message>
    <message>
        <source>Restart the nodes one at a time, so that all of them use the new settings.</source>
        <translation>Redémarrez les nœuds un à un pour que tous appliquent les nouveaux paramètres.</translation>
    </message>
    <message>
        <source>database not reached</source>
        <translation>base injoignable</translation>
    </message>
    <message>
        <source>rejected by the database</source>
        <translation>refusé par la base</translation>
    </message>
    <message>
        <source>the database let {nodes} read but not write</source>
        <translation>la base de données a laissé {nodes} lire, mais pas écrire</translation>
    </message>
    <message>
        <source>no database connection left</source>
        <translation>connexions à la base épuisées</translation>
    </message>
    <message>
        <source>database queries of {nodes} took too long or blocked each other</source>
        <translation>des requêtes SQL de {nodes} ont trop duré ou se sont bloquées mutuellement</translation>
    </message>
    <message>
        <source>database queries too slow</source>
        <translation>requêtes SQL trop lentes</translation>
    </message>
    <message>
        <source>{nodes} could not migrate the database</source>
        <translation>la migration de la base a échoué sur {nodes}</translation>
    </message>
    <message>
        <source>migration failed</source>
        <translation>échec de la migration</translation>
    </message>
    <message>
        <source>another process had the port that {nodes} needed</source>
        <translation>un autre processus occupait le port requis par {nodes}</translation>
    </message>
    <message>
        <source>port in use</source>
        <translation>port occupé</translation>
    </message>
    <message>
        <source>{nodes} ran out of memory</source>
        <translation>la mémoire a manqué sur {nodes}</translation>
    </message>
    <message>
        <source>out of memory</source>
        <translation>mémoire épuisée</translation>
    </message>
    <message>
        <source>{nodes} could open no more files or connections</source>
        <translation>il n’était plus possible d’ouvrir de fichiers ni de connexions sur {nodes}</translation>
    </message>
    <message>
        <source>too many open files</source>
        <translation>trop de fichiers ouverts</translation>
    </message>
    <message>
        <source>{nodes} had no space left on a disk</source>
        <translation>un disque était plein sur {nodes}</translation>
    </message>
    <message>
        <source>disk full</source>
        <translation>disque plein</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>a planté</translation>
    </message>
    <message>
        <source>ended suddenly</source>
        <translation>arrêt brutal</translation>
    </message>
    <message>
        <source>started again and again</source>
        <translation>démarrages en boucle</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} could not use its file store</source>
        <translation>
            <numerusform>{nodes} n’a pas pu utiliser son stockage de fichiers</numerusform>
            <numerusform>{nodes} n’ont pas pu utiliser leur stockage de fichiers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} reached another node over TCP but not over UDP</source>
        <translation>
            <numerusform>{nodes} a joint un autre nœud en TCP, mais pas en UDP</numerusform>
            <numerusform>{nodes} ont joint un autre nœud en TCP, mais pas en UDP</numerusform>
        </translation>
    </message>
    <message>
        <source>UDP does not get through</source>
        <translation>UDP ne passe pas</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} lost contact with another node</source>
        <translation>
            <numerusform>{nodes} a perdu le contact avec un autre nœud</numerusform>
            <numerusform>{nodes} ont perdu le contact avec un autre nœud</numerusform>
        </translation>
    </message>
    <message>
        <source>lost contact with a node</source>
        <translation>contact perdu avec un nœud</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} could not read the gossip of another node: encryption differs</source>
        <translation>
            <numerusform>{nodes} n’a pas pu lire le gossip d’un autre nœud&#xa0;: le chiffrement diffère</numerusform>
            <numerusform>{nodes} n’ont pas pu lire le gossip d’un autre nœud&#xa0;: le chiffrement diffère</numerusform>
        </translation>
    </message>
    <message>
        <source>gossip encryption differs</source>
        <translation>chiffrement gossip différent</translation>
    </message>
    <message>
        <source>{nodes} saw two nodes with the same name</source>
        <translation>deux nœuds de même nom ont été vus par {nodes}</translation>
    </message>
    <message>
        <source>two nodes with one name</source>
        <translation>deux nœuds de même nom</translation>
    </message>
    <message>
        <source>gossip messages dropped</source>
        <translation>messages gossip abandonnés</translation>
    </message>
    <message>
        <source>{nodes} could not send cluster messages that are too large for UDP</source>
        <translation>des messages de cluster trop gros pour UDP n’ont pas pu être envoyés par {nodes}</translation>
    </message>
    <message>
        <source>cluster messages too large</source>
        <translation>messages de cluster trop gros</translation>
    </message>
    <message>
        <source>{nodes} reported changed cluster settings that need a restart</source>
        <translation>des paramètres de cluster modifiés exigent un redémarrage, selon {nodes}</translation>
    </message>
    <message>
        <source>settings need a restart</source>
        <translation>paramètres&#xa0;: redémarrage requis</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refused requests over its rate limit</source>
        <translation>
            <numerusform>{nodes} a refusé des requêtes dépassant sa limite de débit</numerusform>
            <numerusform>{nodes} ont refusé des requêtes dépassant leur limite de débit</numerusform>
        </translation>
    </message>
    <message>
        <source>rate limit reached</source>
        <translation>limite de débit atteinte</translation>
    </message>
    <message>
        <source>{nodes} dropped messages to clients that were too slow</source>
        <translation>des messages destinés à des clients trop lents ont été abandonnés sur {nodes}</translation>
    </message>
    <message>
        <source>slow clients</source>
        <translation>clients lents</translation>
    </message>
    <message>
        <source>a plugin failed on {nodes}</source>
        <translation>un plugin a échoué sur {nodes}</translation>
    </message>
    <message>
        <source>plugin failed</source>
        <translation>plugin en échec</translation>
    </message>
    <message>
        <source>{nodes} could not send e-mail</source>
        <translation>l’envoi d’e-mails a échoué sur {nodes}</translation>
    </message>
    <message>
        <source>e-mail failed</source>
        <translation>échec d’envoi d’e-mail</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is missing from the cluster: the gossip of {by} does not hold it</source>
        <translation>
            <numerusform>{nodes} est absent du cluster&#xa0;: le gossip de {by} ne le connaît pas</numerusform>
            <numerusform>{nodes} sont absents du cluster&#xa0;: le gossip de {by} ne les connaît pas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is missing from the cluster: {by} does not list it</source>
        <translation>
            <numerusform>{nodes} est absent du cluster&#xa0;: {by} ne le liste pas</numerusform>
            <numerusform>{nodes} est absent du cluster&#xa0;: {by} ne le listent pas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} are missing from the cluster: {by} does not list them</source>
        <translation>
            <numerusform>{nodes} sont absents du cluster&#xa0;: {by} ne les liste pas</numerusform>
            <numerusform>{nodes} sont absents du cluster&#xa0;: {by} ne les listent pas</numerusform>
        </translation>
    </message>
    <message>
        <source>{by} could not ask {nodes} over the cluster</source>
        <translation>impossible pour {by} d’interroger {nodes} via le cluster</translation>
    </message>
    <message>
        <source>{by} could not ask the member {member} over the cluster</source>
        <translation>impossible pour {by} d’interroger le membre {member} via le cluster</translation>
    </message>
    <message>
        <source>the cluster lists {member}, which is no node of the file</source>
        <translation>le cluster liste {member}, qui n’est pas un nœud du fichier</translation>
    </message>
    <message>
        <source>members such as {member} match no address or name in the file, so it cannot be told which node is which</source>
        <translation>des membres tels que {member} ne correspondent à aucune adresse ni à aucun nom du fichier, ce qui empêche d’identifier les nœuds</translation>
    </message>
    <message>
        <source>the member lists differ: each of these has its own: {groups}</source>
        <translation>les listes de membres diffèrent, chaque groupe a la sienne&#xa0;: {groups}</translation>
    </message>
    <message>
        <source>the cluster is split into {count} parts: {parts}; each elects its own leader and runs the scheduled jobs</source>
        <translation>le cluster est scindé en {count} parties&#xa0;: {parts}&#xa0;; chacune élit son leader et exécute les tâches planifiées</translation>
    </message>
    <message numerus="yes">
        <source>{node} sees nobody, though {others} sees it</source>
        <translation>
            <numerusform>{node} ne voit personne, alors que {others} le voit</numerusform>
            <numerusform>{node} ne voit personne, alors que {others} le voient</numerusform>
        </translation>
    </message>
    <message>
        <source>{node} is seen by nobody, though it sees {others}</source>
        <translation>personne ne voit {node}, alors qu’il voit {others}</translation>
    </message>
    <message>
        <source>the member lists differ: {links}</source>
        <translation>les listes de membres diffèrent&#xa0;: {links}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is alone: it lists no member</source>
        <translation>
            <numerusform>{nodes} est seul&#xa0;: il ne liste aucun membre</numerusform>
            <numerusform>{nodes} sont seuls&#xa0;: ils ne listent aucun membre</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is alone: it lists only itself</source>
        <translation>
            <numerusform>{nodes} est seul&#xa0;: il ne liste que lui-même</numerusform>
            <numerusform>{nodes} sont seuls&#xa0;: chacun ne liste que lui-même</numerusform>
        </translation>
    </message>
    <message>
        <source>If the port is open, see how fast the node answers itself.
Over two seconds: it is overloaded; a quick answer: its version may be too far from the others&apos;.</source>
        <translation>Si le port est ouvert, mesurez le temps de réponse du nœud en local.
Plus de deux secondes&#xa0;: il est surchargé&#xa0;; rapide&#xa0;: sa version est peut-être trop éloignée de celle des autres.</translation>
    </message>
    <message>
        <source>Find out which server this is.
One of your nodes: add it to the cluster file; an old server: stop it, because it runs jobs on your database.</source>
        <translation>Identifiez-le.
Il répond et vous appartient&#xa0;: ajoutez-le au fichier de cluster&#xa0;; c’est un ancien serveur&#xa0;: arrêtez-le, car il exécute des tâches sur votre base.</translation>
    </message>
    <message>
        <source>Try the gossip port between the sides, from {peer} first, then the other way.
124: a firewall or the network blocks it; 0 both ways: go to the next step.</source>
        <translation>Testez le port gossip entre les deux côtés, d’abord depuis {peer}, puis en sens inverse.
124&#xa0;: un pare-feu ou la liaison entre eux&#xa0;; 0 dans les deux sens&#xa0;: continuez.</translation>
    </message>
    <message>
        <source>If all that is well, restart the nodes of the smaller side, one after the other: they join anew.</source>
        <translation>Si tout cela est correct, redémarrez un à un les nœuds du côté minoritaire&#xa0;: ils rejoindront le cluster.</translation>
    </message>
    <message>
        <source>Try the gossip port in both directions. The one that does not give 0 is the rule to mend.</source>
        <translation>Testez le port gossip dans les deux sens. Celui qui ne donne pas 0 désigne la règle à corriger.</translation>
    </message>
    <message>
        <source>If both are open, watch the packets.
Only outgoing ones: UDP towards this node is dropped.</source>
        <translation>Si les deux sont ouverts, observez les paquets.
Sortants uniquement&#xa0;: le trafic UDP vers ce nœud est bloqué.</translation>
    </message>
    <message>
        <source>This is no fault: containers and address translation give the nodes inner addresses.
To have them told apart, set ClusterSettings.OverrideHostname of each node to its name in the cluster file, and restart one after the other.</source>
        <translation>Ce n’est pas une panne&#xa0;: les conteneurs et le NAT donnent aux nœuds des adresses internes.
Pour les distinguer, réglez ClusterSettings.OverrideHostname de chaque nœud sur son nom dans le fichier de cluster, puis redémarrez-les un à un.</translation>
    </message>
    <message>
        <source>missing from the cluster</source>
        <translation>absent du cluster</translation>
    </message>
    <message>
        <source>its peers could not ask it</source>
        <translation>ses pairs n’ont pas pu l’interroger</translation>
    </message>
    <message>
        <source>a member that is no node of the file</source>
        <translation>un membre absent du fichier</translation>
    </message>
    <message>
        <source>the cluster is split</source>
        <translation>le cluster est scindé</translation>
    </message>
    <message>
        <source>alone in its cluster</source>
        <translation>seul dans son cluster</translation>
    </message>
    <message>
        <source>its members cannot be told apart</source>
        <translation>membres impossibles à distinguer</translation>
    </message>
    <message>
        <source>no node lists a member: this is no cluster, as far as can be told</source>
        <translation>aucun nœud ne liste de membre&#xa0;: ce n’est apparemment pas un cluster</translation>
    </message>
    <message>
        <source>not clustered</source>
        <translation>pas en cluster</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}, twice</source>
        <translation>
            <numerusform>{nodes} est en panne&#xa0;: {reason}, deux fois</numerusform>
            <numerusform>{nodes} sont en panne&#xa0;: {reason}, deux fois</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}, twice in {retryAfterMs}</source>
        <translation>
            <numerusform>{nodes} est en panne&#xa0;: {reason}, deux fois en {retryAfterMs}</numerusform>
            <numerusform>{nodes} sont en panne&#xa0;: {reason}, deux fois en {retryAfterMs}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}, {attempts} times in a row</source>
        <translation>
            <numerusform>{nodes} est en panne&#xa0;: {reason}, {attempts} fois de suite</numerusform>
            <numerusform>{nodes} sont en panne&#xa0;: {reason}, {attempts} fois de suite</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}</source>
        <translation>
            <numerusform>{nodes} est en panne&#xa0;: {reason}</numerusform>
            <numerusform>{nodes} sont en panne&#xa0;: {reason}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>it still answers {answersOn}</source>
        <translation>
            <numerusform>il répond encore sur {answersOn}</numerusform>
            <numerusform>ils répondent encore sur {answersOn}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is starting</source>
        <translation>
            <numerusform>{nodes} démarre</numerusform>
            <numerusform>{nodes} démarrent</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is in maintenance</source>
        <translation>
            <numerusform>{nodes} est en maintenance</numerusform>
            <numerusform>{nodes} sont en maintenance</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers with an error ({message})</source>
        <translation>
            <numerusform>{nodes} renvoie une erreur ({message})</numerusform>
            <numerusform>{nodes} renvoient une erreur ({message})</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers with an error (HTTP {status})</source>
        <translation>
            <numerusform>{nodes} renvoie une erreur (HTTP {status})</numerusform>
            <numerusform>{nodes} renvoient une erreur (HTTP {status})</numerusform>
        </translation>
    </message>
    <message>
        <source>HTTP {status}</source>
        <translation>HTTP {status}</translation>
    </message>
    <message>
        <source>reports itself unhealthy</source>
        <translation>se déclare défaillant</translation>
    </message>
    <message>
        <source>The machine is up, but nothing listens on port {port}. See how the service ended.
inactive: somebody stopped it; failed or auto-restart: it crashed; activating: it is still starting.</source>
        <translation>La machine tourne, mais rien n’écoute sur le port {port}. Vérifiez comment le service s’est arrêté.
inactive&#xa0;: quelqu’un l’a arrêté&#xa0;; failed ou auto-restart&#xa0;: il plante&#xa0;; activating&#xa0;: il est en cours de démarrage.</translation>
    </message>
    <message>
        <source>See which services run.
Only nginx down: read its log, below; all down: GitLab was stopped, or did not start after a reboot.</source>
        <translation>Vérifiez quels services tournent.
nginx down&#xa0;: lisez son log, ci-dessous&#xa0;; tous down&#xa0;: GitLab a été arrêté, ou ne s’est pas relancé au redémarrage de la machine.</translation>
    </message>
    <message>
        <source>The last errors of GitLab&apos;s web server name the reason.</source>
        <translation>Les dernières erreurs du serveur web de GitLab indiquent la cause.</translation>
    </message>
    <message>
        <source>See on which ports the server listens.
All shifted by the same number: set portOffset in the cluster file; no ports: it is still starting, or has stopped.</source>
        <translation>Vérifiez sur quels ports le serveur écoute.
Tous décalés du même nombre&#xa0;: définissez portOffset dans le fichier de cluster&#xa0;; aucun&#xa0;: il est en cours de démarrage, ou arrêté.</translation>
    </message>
    <message>
        <source>Read how its last start went.
&quot;started in&quot; comes last: it runs; ERROR or FATAL: read that line.</source>
        <translation>Regardez comment s’est passé son dernier démarrage.
«&#xa0;started in&#xa0;» en dernier&#xa0;: il tourne&#xa0;; ERROR ou FATAL&#xa0;: lisez cette ligne.</translation>
    </message>
    <message>
        <source>Its other port answers, so it runs. See whether the container publishes the port of the health checks, 9201.
No port 9201: publish it; port 9201: start the server with -DenableReadinessProbe=true.</source>
        <translation>Son autre port répond, il tourne donc. Vérifiez si le conteneur publie le port des contrôles de santé, 9201.
Absent&#xa0;: publiez-le&#xa0;; présent&#xa0;: démarrez le serveur avec -DenableReadinessProbe=true.</translation>
    </message>
    <message>
        <source>If packets are lost, ask the machine from {peer}.
0: a firewall blocks port {port}; 124: the machine is off or cut off, so use its hypervisor or console.</source>
        <translation>Si des paquets se perdent, testez la machine depuis {peer}.
0&#xa0;: un pare-feu bloque le port {port}&#xa0;; 124&#xa0;: la machine est éteinte ou isolée, passez par son hyperviseur ou sa console.</translation>
    </message>
    <message>
        <source>If the process hangs, take the node out of the proxy, which goes on sending to it, and restart it. This cuts its users off.</source>
        <translation>Si le processus est bloqué, retirez le nœud du proxy, qui continue de le solliciter, puis redémarrez le nœud. Ses utilisateurs seront déconnectés.</translation>
    </message>
    <message>
        <source>No node answers, so check the network first.
0: the public address answers, and only the nodes&apos; network is cut off; anything else: this computer&apos;s network or VPN is down.</source>
        <translation>Plus aucun nœud ne répond&#xa0;: examinez d’abord le chemin réseau.
0&#xa0;: l’adresse publique répond, seul le réseau des nœuds est coupé&#xa0;; sinon&#xa0;: le réseau ou le VPN de cet ordinateur.</translation>
    </message>
    <message>
        <source>Check the route to the node.
An unusual interface, or unreachable: reconnect the VPN; the usual route: a router has failed, or the machine is off.</source>
        <translation>Vérifiez la route des paquets vers le nœud.
Interface inhabituelle, ou unreachable&#xa0;: reconnectez le VPN&#xa0;; route normale&#xa0;: un routeur sur le chemin, ou la machine est éteinte.</translation>
    </message>
    <message>
        <source>Look the name up here, then on {peer}.
Unknown only here: check the VPN&apos;s name service and the search domain; unknown on both: the DNS record is gone.</source>
        <translation>Résolvez le nom ici, puis sur {peer}.
Inconnu ici seulement&#xa0;: le DNS du VPN ou le domaine de recherche&#xa0;; inconnu là-bas aussi&#xa0;: l’enregistrement DNS a disparu.</translation>
    </message>
    <message>
        <source>Until that is mended, give the node its address in the cluster file: &quot;connectTo&quot;: &quot;ADDRESS:{port}&quot;.</source>
        <translation>En attendant, indiquez l’adresse du nœud dans le fichier de cluster&#xa0;: &quot;connectTo&quot;: &quot;ADRESSE:{port}&quot;.</translation>
    </message>
    <message>
        <source>See which scheme the port speaks.
A status for only one: use that scheme in the node&apos;s url; 000 for both: something cuts the connection.</source>
        <translation>Vérifiez quel protocole le port utilise.
Un seul donne un code&#xa0;: mettez-le dans l’url du nœud&#xa0;; les deux donnent 000&#xa0;: quelque chose coupe la connexion.</translation>
    </message>
    <message>
        <source>See whether it is still starting.
activating: it migrates the database before it opens its port, so wait, because a restart would begin the migration again.</source>
        <translation>Vérifiez s’il est encore en train de démarrer.
activating&#xa0;: il migre la base avant d’ouvrir son port&#xa0;; patientez sans le redémarrer, sinon la migration repartirait de zéro.</translation>
    </message>
    <message>
        <source>Its APIs are still being deployed, which may take ten minutes.
See which control plane it reads them from, and whether it reaches it. Without it, no API is loaded.</source>
        <translation>Ses API sont en cours de déploiement, ce qui peut prendre dix minutes.
Vérifiez sur quel Control Plane il les lit et s’il y accède. Sans lui, aucune ne sera chargée.</translation>
    </message>
    <message>
        <source>Count the errors twice, a minute apart.
The number rises: read them.</source>
        <translation>Comptez les erreurs deux fois, à une minute d’intervalle.
Leur nombre augmente&#xa0;: lisez-les.</translation>
    </message>
    <message>
        <source>See for how long the machine&apos;s processes have run.
Under five minutes: wait; longer: read the journal.</source>
        <translation>Vérifiez depuis quand tournent les processus de la machine.
Moins de cinq minutes&#xa0;: patientez&#xa0;; davantage&#xa0;: lisez le journal.</translation>
    </message>
    <message>
        <source>Wait a minute: it tells its proxy to send nothing, because it is being stopped or restarted.</source>
        <translation>Patientez une minute&#xa0;: il demande à son proxy de ne rien lui envoyer, car il s’arrête ou redémarre.</translation>
    </message>
    <message>
        <source>If it stays so, look for workers whose parent is 1: they are left over from an earlier run. Restarting Puma ends them, and interrupts requests.</source>
        <translation>Si cela persiste, cherchez les workers dont le parent est 1&#xa0;: ce sont les restes d’une exécution précédente. Redémarrer Puma les arrête, mais interrompt des requêtes.</translation>
    </message>
    <message>
        <source>See whether the deploy page is up.
down: maintenance mode is on in the admin area.</source>
        <translation>Vérifiez si la page de déploiement est active.
down&#xa0;: le mode maintenance est activé dans l’espace d’administration.</translation>
    </message>
    <message>
        <source>Once the work is over, take the page away: this opens GitLab to its users.</source>
        <translation>Une fois l’intervention terminée, retirez la page&#xa0;: cela rouvre GitLab aux utilisateurs.</translation>
    </message>
    <message>
        <source>See which service is in trouble.
Only seconds of uptime for puma or gitlab-workhorse: it keeps crashing; down: it was stopped; minutes of uptime: it is still starting.</source>
        <translation>Cherchez le service en difficulté.
Quelques secondes d’uptime pour puma ou gitlab-workhorse&#xa0;: il plante en boucle&#xa0;; down&#xa0;: il a été arrêté&#xa0;; quelques minutes&#xa0;: il est en cours de démarrage.</translation>
    </message>
    <message>
        <source>See whether the machine ran out of memory.
No line: read /var/log/gitlab/puma/puma_stderr.log.</source>
        <translation>Vérifiez si la machine a manqué de mémoire.
Aucune ligne&#xa0;: lisez /var/log/gitlab/puma/puma_stderr.log.</translation>
    </message>
    <message>
        <source>See how the service ended the last time.
oom-kill: it needs more memory; exit-code: it crashes on start; success: a person or a script restarts it.</source>
        <translation>Vérifiez comment le service s’est arrêté la dernière fois.
oom-kill&#xa0;: il manque de mémoire&#xa0;; exit-code&#xa0;: il plante au démarrage&#xa0;; success&#xa0;: une personne ou un script le redémarre.</translation>
    </message>
    <message>
        <source>See how the container ended the last time.
true: it needs more memory; false and a number other than 0: it crashes.</source>
        <translation>Vérifiez comment le conteneur s’est arrêté la dernière fois.
true&#xa0;: il manque de mémoire&#xa0;; false et un nombre autre que 0&#xa0;: il plante.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is draining</source>
        <translation>
            <numerusform>{nodes} est en cours de drainage</numerusform>
            <numerusform>{nodes} sont en cours de drainage</numerusform>
        </translation>
    </message>
    <message>
        <source>draining</source>
        <translation>en drainage</translation>
    </message>
    <message>
        <source>in maintenance</source>
        <translation>en maintenance</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} restarted {restarts} times in ten minutes</source>
        <translation>
            <numerusform>{nodes} a redémarré {restarts} fois en dix minutes</numerusform>
            <numerusform>{nodes} ont redémarré {restarts} fois en dix minutes</numerusform>
        </translation>
    </message>
    <message>
        <source>restarts again and again</source>
        <translation>redémarre en boucle</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses WebSockets</source>
        <translation>
            <numerusform>{nodes} refuse les WebSockets</numerusform>
            <numerusform>{nodes} refusent les WebSockets</numerusform>
        </translation>
    </message>
    <message>
        <source>WebSockets refused</source>
        <translation>WebSockets refusés</translation>
    </message>
    <message numerus="yes">
        <source>the proxy still sends people to {hanging}, which does not answer ({failed} of {connections} requests failed)</source>
        <translation>
            <numerusform>le proxy dirige encore des utilisateurs vers {hanging}, qui ne répond pas (requêtes en échec&#xa0;: {failed} sur {connections})</numerusform>
            <numerusform>le proxy dirige encore des utilisateurs vers {hanging}, qui ne répondent pas (requêtes en échec&#xa0;: {failed} sur {connections})</numerusform>
        </translation>
    </message>
    <message>
        <source>{failed} of {connections} requests through the proxy got no answer</source>
        <translation>des requêtes via le proxy ({failed} sur {connections}) sont restées sans réponse</translation>
    </message>
    <message>
        <source>{part} of the requests fail</source>
        <translation>{part} des requêtes échouent</translation>
    </message>
    <message>
        <source>the proxy sends {strange} of {connections} connections to a server on {version} that is no node of this cluster</source>
        <translation>le proxy envoie des connexions ({strange} sur {connections}) à un serveur en {version} étranger à ce cluster</translation>
    </message>
    <message>
        <source>the proxy leads to a server on {version} that is no node of this cluster</source>
        <translation>le proxy mène à un serveur en {version} étranger à ce cluster</translation>
    </message>
    <message>
        <source>the proxy sends nothing to {nodes}</source>
        <translation>le proxy n’envoie rien à {nodes}</translation>
    </message>
    <message>
        <source>the proxy sends no HTTP requests to {nodes}</source>
        <translation>le proxy n’envoie aucune requête HTTP à {nodes}</translation>
    </message>
    <message>
        <source>the proxy opens no WebSockets to {nodes}</source>
        <translation>le proxy n’ouvre aucun WebSocket vers {nodes}</translation>
    </message>
    <message>
        <source>all that went through the proxy led to {only}, nothing to {nodes} (so it is from this workstation: a proxy that binds an address to one node looks the same)</source>
        <translation>tout le trafic passé par le proxy a abouti à {only}, rien à {nodes} (vu de ce poste&#xa0;: un proxy qui lie chaque adresse à un nœud donne le même résultat)</translation>
    </message>
    <message>
        <source>all HTTP requests through the proxy led to {only}, nothing to {nodes} (so it is from this workstation: a proxy that binds an address to one node looks the same)</source>
        <translation>toutes les requêtes HTTP passées par le proxy ont abouti à {only}, aucune à {nodes} (vu de ce poste&#xa0;: un proxy qui lie chaque adresse à un nœud donne le même résultat)</translation>
    </message>
    <message>
        <source>all WebSockets through the proxy led to {only}, nothing to {nodes} (so it is from this workstation: a proxy that binds an address to one node looks the same)</source>
        <translation>tous les WebSockets passés par le proxy ont abouti à {only}, aucun à {nodes} (vu de ce poste&#xa0;: un proxy qui lie chaque adresse à un nœud donne le même résultat)</translation>
    </message>
    <message>
        <source>See whether its configuration is valid and whether it runs.
A failed test: fix the line that it names; inactive: start it; active: check the firewall, its address, and the name {publicHost}.</source>
        <translation>Vérifiez si sa configuration est valide et s’il tourne.
Le test échoue&#xa0;: corrigez la ligne indiquée&#xa0;; inactive&#xa0;: démarrez-le&#xa0;; active&#xa0;: un pare-feu, son adresse ou le nom {publicHost}.</translation>
    </message>
    <message>
        <source>See where the name leads.</source>
        <translation>Vérifiez vers quoi pointe le nom.</translation>
    </message>
    <message>
        <source>See why the proxy does not get through.
111: a node refuses; 110: a node hangs; 113: no route; 13: SELinux forbids it, see getsebool httpd_can_network_connect.</source>
        <translation>Cherchez pourquoi le proxy ne joint pas les nœuds.
111&#xa0;: un nœud refuse&#xa0;; 110&#xa0;: un nœud est bloqué&#xa0;; 113&#xa0;: aucune route&#xa0;; 13&#xa0;: SELinux l’interdit, voir getsebool httpd_can_network_connect.</translation>
    </message>
    <message>
        <source>Ask a node from the proxy.
200: the proxy&apos;s addresses or ports are wrong; 000: a firewall blocks the connection.</source>
        <translation>Interrogez un nœud depuis le proxy.
200&#xa0;: les adresses ou les ports sont faux dans le proxy&#xa0;; 000&#xa0;: un pare-feu entre les deux.</translation>
    </message>
    <message>
        <source>See which servers the proxy knows.
A server that is not one of your nodes: correct its address, then sudo nginx -t &amp;&amp; sudo systemctl reload nginx; only your nodes: go to the next step.</source>
        <translation>Vérifiez quels serveurs le proxy connaît.
L’un n’est pas un de vos nœuds&#xa0;: corrigez son adresse, puis sudo nginx -t &amp;&amp; sudo systemctl reload nginx&#xa0;; tous sont à vous&#xa0;: continuez.</translation>
    </message>
    <message>
        <source>See where the name leads. An old address sends people to an old server.</source>
        <translation>Vérifiez vers quoi pointe le nom. Une ancienne adresse dirige les utilisateurs vers un ancien serveur.</translation>
    </message>
    <message>
        <source>See whether the proxy knows {node}.
Missing or down: put it back, then sudo nginx -t &amp;&amp; sudo systemctl reload nginx; listed: go to the next step.</source>
        <translation>Vérifiez si le proxy connaît {node}.
Absent ou down&#xa0;: remettez-le, puis sudo nginx -t &amp;&amp; sudo systemctl reload nginx&#xa0;; listé&#xa0;: continuez.</translation>
    </message>
    <message>
        <source>Ask the node from the proxy.
000: a firewall blocks the connection; 200: the proxy binds each address to one node, which is no fault.</source>
        <translation>Interrogez le nœud depuis le proxy.
000&#xa0;: un pare-feu&#xa0;; 200&#xa0;: le proxy lie chaque adresse à un nœud, ce qui n’est pas une panne.</translation>
    </message>
    <message>
        <source>See which headers the proxy passes on.
No Upgrade $http_upgrade: add it to the location that ends in websocket, and reload. Another proxy in front may remove it, too.</source>
        <translation>Vérifiez quels en-têtes le proxy transmet.
Pas d’Upgrade $http_upgrade&#xa0;: ajoutez-le au bloc location finissant par websocket, puis rechargez. Un proxy frontal peut aussi le supprimer.</translation>
    </message>
    <message>
        <source>leads to another server</source>
        <translation>mène à un autre serveur</translation>
    </message>
    <message>
        <source>the proxy leaves a node out</source>
        <translation>le proxy ignore un nœud</translation>
    </message>
    <message>
        <source>WebSockets do not pass the proxy</source>
        <translation>les WebSockets ne traversent pas le proxy</translation>
    </message>
    <message>
        <source>no route to host</source>
        <translation>aucune route vers l’hôte</translation>
    </message>
    <message>
        <source>connection refused</source>
        <translation>connexion refusée</translation>
    </message>
    <message>
        <source>no answer within {timeoutMs}</source>
        <translation>pas de réponse en {timeoutMs}</translation>
    </message>
    <message>
        <source>no answer in time</source>
        <translation>pas de réponse à temps</translation>
    </message>
    <message numerus="yes">
        <source>its name does not resolve</source>
        <translation>
            <numerusform>nom non résolu</numerusform>
            <numerusform>noms non résolus</numerusform>
        </translation>
    </message>
    <message>
        <source>connection reset</source>
        <translation>connexion réinitialisée</translation>
    </message>
    <message>
        <source>connection closed before the answer was complete</source>
        <translation>connexion fermée avant la fin de la réponse</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>pas de réponse</translation>
    </message>
    <message>
        <source>the set of CApps</source>
        <translation>la liste des CApps</translation>
    </message>
    <message>
        <source>whether messages arrive</source>
        <translation>si les messages arrivent</translation>
    </message>
    <message>
        <source>the member list</source>
        <translation>la liste des membres</translation>
    </message>
    <message>
        <source>which settings differ</source>
        <translation>quels paramètres diffèrent</translation>
    </message>
    <message>
        <source>the client configuration</source>
        <translation>la configuration client</translation>
    </message>
    <message>
        <source>what the gossip layer holds</source>
        <translation>ce que sait la couche gossip</translation>
    </message>
    <message>
        <source>the licence</source>
        <translation>la licence</translation>
    </message>
    <message>
        <source>the state of the plugins</source>
        <translation>l’état des plugins</translation>
    </message>
    <message>
        <source>the schema version</source>
        <translation>la version du schéma</translation>
    </message>
    <message>
        <source>whether the APIs are deployed</source>
        <translation>si les API sont déployées</translation>
    </message>
    <message>
        <source>the version</source>
        <translation>la version</translation>
    </message>
    <message>
        <source>the probe {probe}</source>
        <translation>le résultat de la sonde {probe}</translation>
    </message>
    <message numerus="yes">
        <source>{unknown} is unknown</source>
        <translation>
            <numerusform>impossible de déterminer {unknown}</numerusform>
            <numerusform>impossible de déterminer {unknown}</numerusform>
        </translation>
    </message>
    <message>
        <source>{clause} ({words})</source>
        <translation>{clause} ({words})</translation>
    </message>
    <message>
        <source>Set LogSettings.FileLevel back to INFO once the search is over: such a log costs time and disk space, and holds more about users.</source>
        <translation>Remettez LogSettings.FileLevel à INFO une fois l’analyse terminée&#xa0;: un tel log coûte du temps et de l’espace disque, et en révèle plus sur les utilisateurs.</translation>
    </message>
    <message>
        <source>Set SqlSettings.Trace to false, and restart the node: every query is written to the log.</source>
        <translation>Mettez SqlSettings.Trace à false et redémarrez le nœud&#xa0;: chaque requête est écrite dans le log.</translation>
    </message>
    <message>
        <source>Set ServiceSettings.EnableDeveloper to false, and restart the node.</source>
        <translation>Mettez ServiceSettings.EnableDeveloper à false et redémarrez le nœud.</translation>
    </message>
    <message>
        <source>See what that folder is.
nfs or another network file system, the same on all nodes: all is well; a local disk: use shared storage or S3, and copy the files there.</source>
        <translation>Vérifiez la nature de ce dossier.
nfs ou un autre système de fichiers réseau, le même sur tous les nœuds&#xa0;: tout va bien&#xa0;; un disque local&#xa0;: utilisez un stockage partagé ou S3, et copiez-y les fichiers.</translation>
    </message>
    <message>
        <source>the log file of {nodes} is set to {level}</source>
        <translation>le fichier de log est au niveau {level} sur {nodes}</translation>
    </message>
    <message>
        <source>log level {level}</source>
        <translation>niveau de log {level}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} writes every database query to its log</source>
        <translation>
            <numerusform>{nodes} consigne chaque requête SQL dans son log</numerusform>
            <numerusform>{nodes} consignent chaque requête SQL dans leur log</numerusform>
        </translation>
    </message>
    <message>
        <source>SQL tracing is on</source>
        <translation>traçage SQL activé</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs in developer mode</source>
        <translation>
            <numerusform>{nodes} tourne en mode développeur</numerusform>
            <numerusform>{nodes} tournent en mode développeur</numerusform>
        </translation>
    </message>
    <message>
        <source>developer mode</source>
        <translation>mode développeur</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} stores files in a local folder ({folder}): unless it is shared, the other nodes miss them</source>
        <translation>
            <numerusform>{nodes} stocke les fichiers dans un dossier local ({folder})&#xa0;: s’il n’est pas partagé, ils manquent aux autres nœuds</numerusform>
            <numerusform>{nodes} stockent les fichiers dans un dossier local ({folder})&#xa0;: s’il n’est pas partagé, ils manquent aux autres nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>files in a local folder</source>
        <translation>fichiers dans un dossier local</translation>
    </message>
    <message>
        <source>See how the service ended.
inactive: somebody stopped it; failed or auto-restart: it crashed; activating: it is still starting.</source>
        <translation>Vérifiez comment le service s’est arrêté.
inactive&#xa0;: quelqu’un l’a arrêté&#xa0;; failed ou auto-restart&#xa0;: il plante&#xa0;; activating&#xa0;: il est en cours de démarrage.</translation>
    </message>
    <message>
        <source>If it crashes, the last lines of its journal name the reason.</source>
        <translation>S’il plante, les dernières lignes de son journal indiquent la cause.</translation>
    </message>
    <message>
        <source>If it is running, see what listens on port {port}.
Another process: stop that process; only 127.0.0.1: correct the listen address; no output: the server is still starting.</source>
        <translation>S’il tourne, vérifiez qui écoute sur le port {port}.
Un autre processus&#xa0;: arrêtez-le&#xa0;; 127.0.0.1 seulement&#xa0;: corrigez l’adresse d’écoute&#xa0;; aucune sortie&#xa0;: il est en cours de démarrage.</translation>
    </message>
    <message>
        <source>See what became of the container.
Exited (137): it was killed, often for memory; Restarting: it crashes; Up without a port: the port is not published.</source>
        <translation>Vérifiez ce qu’est devenu le conteneur.
Exited (137)&#xa0;: il a été tué, souvent faute de mémoire&#xa0;; Restarting&#xa0;: il plante&#xa0;; Up sans port&#xa0;: le port n’est pas publié.</translation>
    </message>
    <message>
        <source>The last lines of its log name the reason.</source>
        <translation>Les dernières lignes de son log indiquent la cause.</translation>
    </message>
    <message>
        <source>See how far a request gets: the first 0 after dns is the stage that fails.
tcp above 0: the port is open and the process hangs; tcp 0: packets are lost on the way.</source>
        <translation>Vérifiez jusqu’où va une requête&#xa0;: le premier 0 après dns désigne la phase en échec.
tcp supérieur à 0&#xa0;: le port est ouvert et le processus bloqué&#xa0;; tcp à 0&#xa0;: les paquets se perdent en route.</translation>
    </message>
    <message>
        <source>Ask the server on its own machine.
A quick 200: the network or a firewall is at fault; the same trouble as from here: the server is at fault.</source>
        <translation>Interrogez le serveur depuis sa propre machine.
Un 200 rapide&#xa0;: le réseau ou un pare-feu est en cause&#xa0;; même problème que d’ici&#xa0;: c’est le serveur.</translation>
    </message>
    <message>
        <source>Try the gossip port from {peer}.
0: it is open; 1: refused or no route; 124: a firewall drops it.</source>
        <translation>Testez le port gossip depuis {peer}.
0&#xa0;: ouvert&#xa0;; 1&#xa0;: refus ou aucune route&#xa0;; 124&#xa0;: un pare-feu le bloque.</translation>
    </message>
    <message>
        <source>See how each node announces itself; one that is alive was seen less than two minutes ago.
No fresh row: clustering is off, or it uses another database; an address that the others cannot reach: set OverrideHostname or AdvertiseAddress.</source>
        <translation>Vérifiez comment chaque nœud s’annonce&#xa0;; un nœud vivant a été vu il y a moins de deux minutes.
Pas de ligne récente&#xa0;: le mode cluster est désactivé, ou le nœud utilise une autre base&#xa0;; une adresse injoignable pour les autres&#xa0;: définissez OverrideHostname ou AdvertiseAddress.</translation>
    </message>
    <message>
        <source>See whether one session blocks the others: many rows have its number in blocked_by.
No rows: no lock is involved.</source>
        <translation>Vérifiez si une session bloque les autres&#xa0;: son numéro figure alors dans blocked_by sur de nombreuses lignes.
Aucune ligne&#xa0;: ce n’est pas un verrou.</translation>
    </message>
    <message>
        <source>See whether the connections are used up, and by whom: their sum is near max.</source>
        <translation>Vérifiez si les connexions sont épuisées, et par qui&#xa0;: leur total approche alors max.</translation>
    </message>
    <message>
        <source>See where the proxy sends requests, what is marked down, and which headers it passes on.</source>
        <translation>Vérifiez où le proxy envoie les requêtes, ce qui est marqué down et quels en-têtes il transmet.</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is self-signed</source>
        <translation>
            <numerusform>{nodes} présente un certificat autosigné</numerusform>
            <numerusform>{nodes} présentent un certificat autosigné</numerusform>
        </translation>
    </message>
    <message>
        <source>self-signed certificate</source>
        <translation>certificat autosigné</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} comes from a CA that this computer does not know: {about}</source>
        <translation>
            <numerusform>{nodes} présente un certificat émis par une AC inconnue de cet ordinateur&#xa0;: {about}</numerusform>
            <numerusform>{nodes} présentent un certificat émis par une AC inconnue de cet ordinateur&#xa0;: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>unknown CA</source>
        <translation>AC inconnue</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} sends an incomplete certificate chain: the intermediate certificate {about} is missing</source>
        <translation>
            <numerusform>{nodes} envoie une chaîne de certificats incomplète&#xa0;: il manque le certificat intermédiaire {about}</numerusform>
            <numerusform>{nodes} envoient une chaîne de certificats incomplète&#xa0;: il manque le certificat intermédiaire {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>incomplete certificate chain</source>
        <translation>chaîne de certificats incomplète</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} expired on {date}</source>
        <translation>
            <numerusform>{nodes} présente un certificat expiré depuis le {date}</numerusform>
            <numerusform>{nodes} présentent un certificat expiré depuis le {date}</numerusform>
        </translation>
    </message>
    <message>
        <source>certificate expired</source>
        <translation>certificat expiré</translation>
    </message>
    <message>
        <source>the CA certificate {about} behind {nodes} expired on {date}</source>
        <translation>le certificat d’AC {about} utilisé pour {nodes} a expiré le {date}</translation>
    </message>
    <message>
        <source>CA certificate expired</source>
        <translation>certificat d’AC expiré</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is not valid before {date} (is a clock wrong, here or there?)</source>
        <translation>
            <numerusform>{nodes} présente un certificat qui ne sera valide que le {date} (une horloge est-elle déréglée, ici ou là-bas&#xa0;?)</numerusform>
            <numerusform>{nodes} présentent un certificat qui ne sera valide que le {date} (une horloge est-elle déréglée, ici ou là-bas&#xa0;?)</numerusform>
        </translation>
    </message>
    <message>
        <source>certificate not valid yet</source>
        <translation>certificat pas encore valide</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} uses a certificate with a key that is too short: {about}</source>
        <translation>
            <numerusform>{nodes} utilise un certificat dont la clé est trop courte&#xa0;: {about}</numerusform>
            <numerusform>{nodes} utilisent un certificat dont la clé est trop courte&#xa0;: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>weak certificate</source>
        <translation>certificat faible</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} uses a certificate with an outdated signature, MD5 or SHA-1: {about}</source>
        <translation>
            <numerusform>{nodes} utilise un certificat à signature obsolète, MD5 ou SHA-1&#xa0;: {about}</numerusform>
            <numerusform>{nodes} utilisent un certificat à signature obsolète, MD5 ou SHA-1&#xa0;: {about}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is not trusted: {about}</source>
        <translation>
            <numerusform>{nodes} présente un certificat non approuvé&#xa0;: {about}</numerusform>
            <numerusform>{nodes} présentent un certificat non approuvé&#xa0;: {about}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} offers only {about}; at least TLS 1.2 is required</source>
        <translation>
            <numerusform>{nodes} propose seulement {about}&#xa0;; il faut au moins TLS 1.2</numerusform>
            <numerusform>{nodes} proposent seulement {about}&#xa0;; il faut au moins TLS 1.2</numerusform>
        </translation>
    </message>
    <message>
        <source>outdated TLS version</source>
        <translation>version TLS obsolète</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers without TLS at an https address, so there is no certificate</source>
        <translation>
            <numerusform>{nodes} répond sans TLS à une adresse https, il n’y a donc pas de certificat</numerusform>
            <numerusform>{nodes} répondent sans TLS à une adresse https, il n’y a donc pas de certificat</numerusform>
        </translation>
    </message>
    <message>
        <source>no TLS</source>
        <translation>pas de TLS</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} offers no TLS cipher that this computer accepts</source>
        <translation>
            <numerusform>{nodes} ne propose aucune suite de chiffrement TLS acceptée par cet ordinateur</numerusform>
            <numerusform>{nodes} ne proposent aucune suite de chiffrement TLS acceptée par cet ordinateur</numerusform>
        </translation>
    </message>
    <message>
        <source>no common TLS cipher</source>
        <translation>aucune suite TLS commune</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} requires a client certificate</source>
        <translation>
            <numerusform>{nodes} exige un certificat client</numerusform>
            <numerusform>{nodes} exigent un certificat client</numerusform>
        </translation>
    </message>
    <message>
        <source>client certificate required</source>
        <translation>certificat client requis</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses the client certificate: {about}</source>
        <translation>
            <numerusform>{nodes} refuse le certificat client&#xa0;: {about}</numerusform>
            <numerusform>{nodes} refusent le certificat client&#xa0;: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>client certificate refused</source>
        <translation>certificat client refusé</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses the client certificate, which expired on {date}</source>
        <translation>
            <numerusform>{nodes} refuse le certificat client, expiré le {date}</numerusform>
            <numerusform>{nodes} refusent le certificat client, expiré le {date}</numerusform>
        </translation>
    </message>
    <message>
        <source>client certificate expired</source>
        <translation>certificat client expiré</translation>
    </message>
    <message numerus="yes">
        <source>the TLS handshake with {nodes} failed: {about}</source>
        <translation>
            <numerusform>la négociation TLS avec {nodes} a échoué&#xa0;: {about}</numerusform>
            <numerusform>la négociation TLS avec {nodes} a échoué&#xa0;: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>TLS handshake failed</source>
        <translation>échec de la négociation TLS</translation>
    </message>
    <message>
        <source>the CA file {about} does not exist</source>
        <translation>le fichier d’AC {about} n’existe pas</translation>
    </message>
    <message>
        <source>the CA file {about} cannot be read</source>
        <translation>le fichier d’AC {about} est illisible</translation>
    </message>
    <message>
        <source>the CA file {about} holds no PEM certificate</source>
        <translation>le fichier d’AC {about} ne contient aucun certificat PEM</translation>
    </message>
    <message>
        <source>the client certificate {about} does not exist</source>
        <translation>le certificat client {about} n’existe pas</translation>
    </message>
    <message>
        <source>the client certificate {about} cannot be read</source>
        <translation>le certificat client {about} est illisible</translation>
    </message>
    <message>
        <source>the client certificate {about} holds no PEM certificate</source>
        <translation>le fichier de certificat client {about} ne contient aucun certificat PEM</translation>
    </message>
    <message>
        <source>the client certificate {about} has no private key</source>
        <translation>le certificat client {about} n’a pas de clé privée</translation>
    </message>
    <message>
        <source>the private key of the client certificate {about} is not readable as PEM</source>
        <translation>la clé privée du certificat client {about} n’est pas lisible au format PEM</translation>
    </message>
    <message>
        <source>the private key of the client certificate {about} is encrypted</source>
        <translation>la clé privée du certificat client {about} est chiffrée</translation>
    </message>
    <message>
        <source>the private key does not belong to the client certificate {about}</source>
        <translation>la clé privée ne correspond pas au certificat client {about}</translation>
    </message>
    <message>
        <source>OpenSSL refuses the client certificate: {about}</source>
        <translation>OpenSSL refuse le certificat client&#xa0;: {about}</translation>
    </message>
    <message>
        <source>TLS 1.0 or 1.1</source>
        <translation>TLS 1.0 ou 1.1</translation>
    </message>
    <message>
        <source>{list}, {next}</source>
        <translation>{list}, {next}</translation>
    </message>
    <message>
        <source>{list} and {last}</source>
        <translation>{list} et {last}</translation>
    </message>
    <message numerus="yes">
        <source>{list} and {count} more</source>
        <translation>
            <numerusform>{list} et {count} autre</numerusform>
            <numerusform>{list} et {count} autres</numerusform>
        </translation>
    </message>
    <message>
        <source>the proxy</source>
        <translation>le proxy</translation>
    </message>
    <message>
        <source>{number} %</source>
        <translation>{number}&#xa0;%</translation>
    </message>
    <message>
        <source>two</source>
        <translation>deux</translation>
    </message>
    <message>
        <source>three</source>
        <translation>trois</translation>
    </message>
    <message>
        <source>four</source>
        <translation>quatre</translation>
    </message>
    <message>
        <source>five</source>
        <translation>cinq</translation>
    </message>
    <message>
        <source>six</source>
        <translation>six</translation>
    </message>
    <message>
        <source>seven</source>
        <translation>sept</translation>
    </message>
    <message>
        <source>eight</source>
        <translation>huit</translation>
    </message>
    <message>
        <source>nine</source>
        <translation>neuf</translation>
    </message>
    <message>
        <source>ten</source>
        <translation>dix</translation>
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
            <numerusform>{number} jour</numerusform>
            <numerusform>{number} jours</numerusform>
        </translation>
    </message>
    <message>
        <source>; </source>
        <translation>&#xa0;; </translation>
    </message>
    <message>
        <source>{clauses}.</source>
        <translation>{clauses}.</translation>
    </message>
    <message>
        <source>the file {name}</source>
        <translation>le fichier {name}</translation>
    </message>
    <message>
        <source>the variable {name}</source>
        <translation>la variable {name}</translation>
    </message>
    <message>
        <source>the keychain entry {name}</source>
        <translation>l’entrée de trousseau {name}</translation>
    </message>
    <message>
        <source>the request {name}</source>
        <translation>la requête {name}</translation>
    </message>
    <message>
        <source>test messages for the channel {name}</source>
        <translation>des messages de test pour le canal {name}</translation>
    </message>
    <message>
        <source>the read-only commands</source>
        <translation>les commandes en lecture seule</translation>
    </message>
    <message>
        <source>a secret</source>
        <translation>un secret</translation>
    </message>
    <message>
        <source>requests fail seemingly at random</source>
        <translation>des requêtes échouent de façon apparemment aléatoire</translation>
    </message>
    <message>
        <source>all fell silent, so either the cluster or this computer&apos;s connection to it has failed</source>
        <translation>plus aucun ne répond, la panne vient donc du cluster ou de sa liaison avec cet ordinateur</translation>
    </message>
    <message>
        <source>no node is left to serve</source>
        <translation>plus aucun nœud n’assure le service</translation>
    </message>
    <message numerus="yes">
        <source>{count} more is critical</source>
        <translation>
            <numerusform>{count} autre est critique</numerusform>
            <numerusform>{count} autres sont critiques</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more has a warning</source>
        <translation>
            <numerusform>{count} autre est en alerte</numerusform>
            <numerusform>{count} autres sont en alerte</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers</source>
        <translation>
            <numerusform>{nodes} répond</numerusform>
            <numerusform>{nodes} répondent</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} did not answer and is being asked again</source>
        <translation>
            <numerusform>{nodes} n’a pas répondu, nouvel essai en cours</numerusform>
            <numerusform>{nodes} n’ont pas répondu, nouvel essai en cours</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing is known yet: no target has answered</source>
        <translation>aucune information pour l’instant&#xa0;: aucune cible n’a répondu</translation>
    </message>
    <message>
        <source>nothing is known yet of {nodes}</source>
        <translation>aucune information pour l’instant sur {nodes}</translation>
    </message>
    <message>
        <source>both nodes are healthy on {version}</source>
        <translation>les deux nœuds sont sains, en {version}</translation>
    </message>
    <message>
        <source>both nodes are healthy</source>
        <translation>les deux nœuds sont sains</translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes are healthy on {version}</source>
        <translation>
            <numerusform>{count} nœud est sain, en {version}</numerusform>
            <numerusform>les {count} nœuds sont sains, en {version}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes are healthy</source>
        <translation>
            <numerusform>{count} nœud est sain</numerusform>
            <numerusform>les {count} nœuds sont sains</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy on {version}</source>
        <translation>
            <numerusform>{nodes} est sain, en {version}</numerusform>
            <numerusform>{nodes} sont sains, en {version}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy</source>
        <translation>
            <numerusform>{nodes} est sain</numerusform>
            <numerusform>{nodes} sont sains</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} other nodes are healthy on {version}</source>
        <translation>
            <numerusform>{count} autre nœud est sain, en {version}</numerusform>
            <numerusform>{count} autres nœuds sont sains, en {version}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} other nodes are healthy</source>
        <translation>
            <numerusform>{count} autre nœud est sain</numerusform>
            <numerusform>{count} autres nœuds sont sains</numerusform>
        </translation>
    </message>
    <message>
        <source>without a token their configurations and plugins cannot be compared</source>
        <translation>sans jeton, impossible de comparer leurs configurations et leurs plugins</translation>
    </message>
    <message>
        <source>without a token their member lists, configurations and plugins cannot be compared</source>
        <translation>sans jeton, impossible de comparer leurs listes de membres, leurs configurations et leurs plugins</translation>
    </message>
    <message>
        <source>this workstation has no network: nothing can be said of {node}</source>
        <translation>ce poste n’a pas de réseau&#xa0;: impossible de se prononcer sur {node}</translation>
    </message>
    <message numerus="yes">
        <source>this workstation has no network: nothing can be said of the {count} nodes</source>
        <translation>
            <numerusform>ce poste n’a pas de réseau&#xa0;: impossible de se prononcer sur {count} nœud</numerusform>
            <numerusform>ce poste n’a pas de réseau&#xa0;: impossible de se prononcer sur les {count} nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>differs, hidden</source>
        <translation>différent, masqué</translation>
    </message>
    <message>
        <source>not set on {nodes}</source>
        <translation>non défini sur {nodes}</translation>
    </message>
    <message>
        <source>empty on {nodes}</source>
        <translation>vide sur {nodes}</translation>
    </message>
    <message>
        <source>Without a token the member list, the configuration hash, the schema version and the plugins are unknown.</source>
        <translation>Sans jeton, la liste des membres, le hash de configuration, la version du schéma et les plugins sont inconnus.</translation>
    </message>
    <message>
        <source>Without a token the version is unknown.</source>
        <translation>Sans jeton, la version est inconnue.</translation>
    </message>
    <message>
        <source>Without a login the version is unknown.</source>
        <translation>Sans identifiants, la version est inconnue.</translation>
    </message>
    <message>
        <source>Without a login the set of CApps is unknown.</source>
        <translation>Sans identifiants, la liste des CApps est inconnue.</translation>
    </message>
    <message>
        <source>It does not answer: what is shown is what it said last.</source>
        <translation>Il ne répond pas&#xa0;: ses dernières données connues sont affichées.</translation>
    </message>
    <message>
        <source>It has not answered yet: nothing is known of it.</source>
        <translation>Il n’a pas encore répondu&#xa0;: aucune information à son sujet.</translation>
    </message>
    <message>
        <source>{endpoint} is not offered by this version or edition.</source>
        <translation>{endpoint} n’existe pas dans cette version ou édition.</translation>
    </message>
    <message>
        <source>{endpoint} rejects the credentials.</source>
        <translation>{endpoint} refuse les identifiants.</translation>
    </message>
    <message>
        <source>{endpoint} is forbidden to this token.</source>
        <translation>{endpoint} est interdit à ce jeton.</translation>
    </message>
    <message>
        <source>{endpoint} needs the permission {permission}.</source>
        <translation>{endpoint} exige la permission {permission}.</translation>
    </message>
    <message>
        <source>{endpoint} gave no usable answer.</source>
        <translation>{endpoint} n’a pas donné de réponse exploitable.</translation>
    </message>
    <message>
        <source>ok</source>
        <translation>ok</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>alerte</translation>
    </message>
    <message>
        <source>critical</source>
        <translation>critique</translation>
    </message>
    <message>
        <source>as {value}</source>
        <translation>sous le compte {value}</translation>
    </message>
    <message>
        <source>as the user of the ssh configuration</source>
        <translation>sous le compte défini dans la configuration ssh</translation>
    </message>
    <message>
        <source>connecting to {value}</source>
        <translation>en se connectant à {value}</translation>
    </message>
    <message>
        <source>connecting to its own address</source>
        <translation>en se connectant à sa propre adresse</translation>
    </message>
    <message>
        <source>through the jump host {value}</source>
        <translation>via le bastion {value}</translation>
    </message>
    <message>
        <source>through no jump host</source>
        <translation>sans bastion</translation>
    </message>
    <message>
        <source>through the proxy {value}</source>
        <translation>via le proxy {value}</translation>
    </message>
    <message>
        <source>through no proxy</source>
        <translation>sans proxy</translation>
    </message>
    <message>
        <source>with the pinned key {value}</source>
        <translation>avec la clé épinglée {value}</translation>
    </message>
    <message>
        <source>with no pinned key</source>
        <translation>sans clé épinglée</translation>
    </message>
    <message>
        <source>with the CA file {value}</source>
        <translation>avec le fichier d’AC {value}</translation>
    </message>
    <message>
        <source>with no CA file</source>
        <translation>sans fichier d’AC</translation>
    </message>
    <message>
        <source>through this computer&apos;s own proxy settings</source>
        <translation>via les paramètres de proxy de cet ordinateur</translation>
    </message>
    <message>
        <source>{now} (before: {before})</source>
        <translation>{now} (avant&#xa0;: {before})</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message numerus="yes">
        <source>and {count} more server like these</source>
        <translation>
            <numerusform>et {count} autre serveur semblable</numerusform>
            <numerusform>et {count} autres serveurs semblables</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and {count} more server unlike these</source>
        <translation>
            <numerusform>et {count} autre serveur différent de ceux-ci</numerusform>
            <numerusform>et {count} autres serveurs différents de ceux-ci</numerusform>
        </translation>
    </message>
    <message>
        <source>Add a server</source>
        <translation>Ajouter un serveur</translation>
    </message>
    <message>
        <source>Add {nodes} to the proxy</source>
        <translation>Ajouter {nodes} au proxy</translation>
    </message>
    <message>
        <source>After a reboot it would join the cluster.</source>
        <translation>Après un redémarrage de la machine, il rejoindrait le cluster.</translation>
    </message>
    <message>
        <source>All servers follow by themselves. These settings change: {keys}.</source>
        <translation>Tous les serveurs suivent automatiquement. Paramètres modifiés&#xa0;: {keys}.</translation>
    </message>
    <message>
        <source>Are configuration, shared files and limits on {nodes} the same as on the other servers?</source>
        <translation>La configuration, les fichiers partagés et les limites sont-ils les mêmes sur {nodes} que sur les autres serveurs&#xa0;?</translation>
    </message>
    <message>
        <source>Are the logs of all servers collected?</source>
        <translation>Les logs de tous les serveurs ont-ils été collectés&#xa0;?</translation>
    </message>
    <message>
        <source>At the level DEBUG the log fills the disk and may hold what users write.</source>
        <translation>Au niveau DEBUG, le log remplit le disque et peut contenir ce qu’écrivent les utilisateurs.</translation>
    </message>
    <message>
        <source>Back up the database and the configuration</source>
        <translation>Sauvegarder la base de données et la configuration</translation>
    </message>
    <message>
        <source>Can you log in through the proxy?</source>
        <translation>Pouvez-vous vous connecter via le proxy&#xa0;?</translation>
    </message>
    <message>
        <source>Capture a fault in the logs</source>
        <translation>Capturer une panne dans les logs</translation>
    </message>
    <message>
        <source>Change settings in the database that all servers have to take up at once</source>
        <translation>Modifier en base des paramètres à appliquer sur tous les serveurs à la fois</translation>
    </message>
    <message>
        <source>Change settings in the database that are read only at startup</source>
        <translation>Modifier en base des paramètres lus seulement au démarrage</translation>
    </message>
    <message>
        <source>Change settings that all servers have to take up at once</source>
        <translation>Modifier des paramètres à appliquer sur tous les serveurs à la fois</translation>
    </message>
    <message>
        <source>Change settings that are read only at startup</source>
        <translation>Modifier des paramètres lus seulement au démarrage</translation>
    </message>
    <message>
        <source>Change the configuration in the database</source>
        <translation>Modifier la configuration en base</translation>
    </message>
    <message>
        <source>Change the configuration without downtime</source>
        <translation>Modifier la configuration sans interruption</translation>
    </message>
    <message>
        <source>Change the file on {nodes}, without loading it</source>
        <translation>Modifier le fichier sur {nodes}, sans le charger</translation>
    </message>
    <message>
        <source>Check the whole cluster</source>
        <translation>Contrôler tout le cluster</translation>
    </message>
    <message>
        <source>Collect what the servers recorded about it</source>
        <translation>Collecter ce que les serveurs ont consigné</translation>
    </message>
    <message>
        <source>Copy the configuration</source>
        <translation>Copier la configuration</translation>
    </message>
    <message>
        <source>Copy the file to {nodes}</source>
        <translation>Copier le fichier sur {nodes}</translation>
    </message>
    <message>
        <source>Delete what was downloaded</source>
        <translation>Supprimer les téléchargements</translation>
    </message>
    <message>
        <source>Delete what was downloaded.</source>
        <translation>Supprimez ce qui a été téléchargé.</translation>
    </message>
    <message>
        <source>Did it happen, and did you note when?</source>
        <translation>La panne s’est-elle produite, et avez-vous noté l’heure&#xa0;?</translation>
    </message>
    <message>
        <source>Do the servers log at the level DEBUG?</source>
        <translation>Les logs des serveurs sont-ils au niveau DEBUG&#xa0;?</translation>
    </message>
    <message>
        <source>Do the servers log at the level INFO again?</source>
        <translation>Les logs des serveurs sont-ils revenus au niveau INFO&#xa0;?</translation>
    </message>
    <message>
        <source>Do what the upgrade notes ask for beforehand</source>
        <translation>Remplir les prérequis des notes de mise à niveau</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show all servers in green?</source>
        <translation>Tous les serveurs sont-ils en vert dans System Console &gt; Environment &gt; High Availability&#xa0;?</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show the other servers in green?</source>
        <translation>Les autres serveurs sont-ils en vert dans System Console &gt; Environment &gt; High Availability&#xa0;?</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show the same Config File MD5 for all servers of one version?</source>
        <translation>Tous les serveurs d’une même version ont-ils le même Config File MD5 dans System Console &gt; Environment &gt; High Availability&#xa0;?</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show the same Config File MD5 for all servers?</source>
        <translation>Tous les serveurs ont-ils le même Config File MD5 dans System Console &gt; Environment &gt; High Availability&#xa0;?</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show {nodes} in green?</source>
        <translation>Voyez-vous {nodes} en vert dans System Console &gt; Environment &gt; High Availability&#xa0;?</translation>
    </message>
    <message>
        <source>Does System Console show the new values?</source>
        <translation>La console système affiche-t-elle les nouvelles valeurs&#xa0;?</translation>
    </message>
    <message>
        <source>Downloading and unpacking change nothing yet, and later save time while a server is away.</source>
        <translation>Télécharger et décompresser ne modifie encore rien, et abrège ensuite l’indisponibilité du serveur.</translation>
    </message>
    <message>
        <source>From here on users cannot use Mattermost until the proxy runs again.</source>
        <translation>À partir d’ici, Mattermost est inaccessible aux utilisateurs jusqu’à la relance du proxy.</translation>
    </message>
    <message>
        <source>From here on users reach it.</source>
        <translation>À partir d’ici, les utilisateurs y accèdent.</translation>
    </message>
    <message>
        <source>Has {nodes} disappeared from System Console &gt; Environment &gt; High Availability?</source>
        <translation>{nodes} a-t-il disparu de System Console &gt; Environment &gt; High Availability&#xa0;?</translation>
    </message>
    <message>
        <source>Have the servers log as before</source>
        <translation>Rétablir le niveau de log des serveurs</translation>
    </message>
    <message>
        <source>Have the servers log as before.</source>
        <translation>Rétablissez le niveau de log des serveurs.</translation>
    </message>
    <message>
        <source>Have the servers log more</source>
        <translation>Rendre les logs des serveurs plus détaillés</translation>
    </message>
    <message>
        <source>Install Mattermost {from} on {nodes}</source>
        <translation>Installer Mattermost {from} sur {nodes}</translation>
    </message>
    <message>
        <source>Is everything done that the upgrade notes for {to} ask for beforehand, and is PostgreSQL new enough for it?</source>
        <translation>Tous les prérequis des notes de mise à niveau de la {to} sont-ils remplis, et PostgreSQL est-il assez récent&#xa0;?</translation>
    </message>
    <message>
        <source>Is it deleted?</source>
        <translation>Est-ce supprimé&#xa0;?</translation>
    </message>
    <message>
        <source>Is the file saved?</source>
        <translation>Le fichier est-il enregistré&#xa0;?</translation>
    </message>
    <message>
        <source>Is the proxy stopped?</source>
        <translation>Le proxy est-il arrêté&#xa0;?</translation>
    </message>
    <message>
        <source>Is there a copy of the configuration?</source>
        <translation>Existe-t-il une copie de la configuration&#xa0;?</translation>
    </message>
    <message>
        <source>Is there a copy of the configuration? (Kept in the database, it is in the dump.)</source>
        <translation>Existe-t-il une copie de la configuration&#xa0;? (Si elle est en base, le dump la contient.)</translation>
    </message>
    <message>
        <source>It is the only server that runs; nobody else can have the old configuration.</source>
        <translation>C’est le seul serveur en marche&#xa0;; aucun autre ne peut avoir l’ancienne configuration.</translation>
    </message>
    <message>
        <source>It joins the cluster by itself, and gets no users yet.</source>
        <translation>Il rejoint le cluster de lui-même et ne reçoit pas encore d’utilisateurs.</translation>
    </message>
    <message>
        <source>Keep the copies of the old version and the dump for a few days; the rest is not needed any more.</source>
        <translation>Conservez quelques jours les copies de l’ancienne version et le dump&#xa0;; le reste ne sert plus.</translation>
    </message>
    <message>
        <source>Let Mattermost on {nodes} start with the machine again.</source>
        <translation>Réactivez le lancement de Mattermost au démarrage sur {nodes}.</translation>
    </message>
    <message>
        <source>Load the new configuration on {nodes}</source>
        <translation>Charger la nouvelle configuration sur {nodes}</translation>
    </message>
    <message>
        <source>Make the fault happen again</source>
        <translation>Reproduire la panne</translation>
    </message>
    <message>
        <source>Mattermost reads the configuration again.</source>
        <translation>Mattermost relit la configuration.</translation>
    </message>
    <message>
        <source>New requests go to the other servers. WebSockets that are open stay until the server stops; then the clients connect to another one.</source>
        <translation>Les nouvelles requêtes vont aux autres serveurs. Les WebSockets ouverts le restent jusqu’à l’arrêt du serveur&#xa0;; les clients se connectent alors à un autre.</translation>
    </message>
    <message>
        <source>No output. It takes a few seconds.</source>
        <translation>Aucune sortie. Cela prend quelques secondes.</translation>
    </message>
    <message>
        <source>No output. The server answers after a few seconds.</source>
        <translation>Aucune sortie. Le serveur répond après quelques secondes.</translation>
    </message>
    <message>
        <source>No output. Two files are in your home folder on each server. They may hold what users write.</source>
        <translation>Aucune sortie. Deux fichiers se trouvent dans votre dossier personnel sur chaque serveur. Ils peuvent contenir ce qu’écrivent les utilisateurs.</translation>
    </message>
    <message>
        <source>No server may use the database or the old configuration while this changes.</source>
        <translation>Aucun serveur ne doit utiliser la base ni l’ancienne configuration pendant ce changement.</translation>
    </message>
    <message>
        <source>Note the time, the user and the server: they lead to the right lines.</source>
        <translation>Notez l’heure, l’utilisateur et le serveur pour retrouver les bonnes lignes.</translation>
    </message>
    <message>
        <source>Paste the output of mattermost version. Or confirm that it names {from}.</source>
        <translation>Collez la sortie de mattermost version, ou confirmez qu’elle indique {from}.</translation>
    </message>
    <message>
        <source>Paste the output of mattermost version. Or confirm that it names {to} on {nodes}.</source>
        <translation>Collez la sortie de mattermost version, ou confirmez qu’elle indique {to} sur {nodes}.</translation>
    </message>
    <message>
        <source>Paste the output of pg_restore -l. Or confirm that there is a dump that can be read.</source>
        <translation>Collez la sortie de pg_restore -l, ou confirmez qu’il existe un dump lisible.</translation>
    </message>
    <message>
        <source>Prevent Mattermost on {nodes} from starting at boot</source>
        <translation>Désactiver le lancement de Mattermost au démarrage sur {nodes}</translation>
    </message>
    <message>
        <source>Put the new version on {nodes}, without installing it</source>
        <translation>Déposer la nouvelle version sur {nodes}, sans l’installer</translation>
    </message>
    <message>
        <source>Put the old file back on {nodes} and load it.</source>
        <translation>Restaurez l’ancien fichier sur {nodes} et chargez-le.</translation>
    </message>
    <message>
        <source>Put the old file back on {nodes}.</source>
        <translation>Restaurez l’ancien fichier sur {nodes}.</translation>
    </message>
    <message>
        <source>Put the old files back on {nodes}.</source>
        <translation>Restaurez les anciens fichiers sur {nodes}.</translation>
    </message>
    <message>
        <source>Put {nodes} back into the proxy</source>
        <translation>Remettre {nodes} dans le proxy</translation>
    </message>
    <message>
        <source>Put {nodes} back into the proxy.</source>
        <translation>Remettez {nodes} dans le proxy.</translation>
    </message>
    <message>
        <source>Remove Mattermost from {nodes}. Unmount shared files first.</source>
        <translation>Désinstallez Mattermost sur {nodes}. Démontez d’abord les partages de fichiers.</translation>
    </message>
    <message>
        <source>Remove a server</source>
        <translation>Retirer un serveur</translation>
    </message>
    <message>
        <source>Replace the software on {nodes}</source>
        <translation>Remplacer le logiciel sur {nodes}</translation>
    </message>
    <message>
        <source>Restart Mattermost on {nodes}</source>
        <translation>Redémarrer Mattermost sur {nodes}</translation>
    </message>
    <message>
        <source>Restart one server after the other</source>
        <translation>Redémarrer les serveurs un à un</translation>
    </message>
    <message>
        <source>Running servers do not read the file by themselves. These settings change: {keys}.</source>
        <translation>Les serveurs en marche ne relisent pas le fichier d’eux-mêmes. Paramètres modifiés&#xa0;: {keys}.</translation>
    </message>
    <message>
        <source>Servers with different configurations have browsers reload again and again.</source>
        <translation>Si les configurations des serveurs diffèrent, les navigateurs rechargent sans cesse la page.</translation>
    </message>
    <message>
        <source>Set the old values again. They are in config-before.txt. Settings that are read only at startup also need a restart of each server that has started since.</source>
        <translation>Rétablissez les anciennes valeurs, notées dans config-before.txt. Pour les paramètres lus seulement au démarrage, redémarrez aussi chaque serveur lancé entre-temps.</translation>
    </message>
    <message>
        <source>Some faults show only under load. If anything turns critical, the waiting time starts again.</source>
        <translation>Certaines pannes n’apparaissent qu’en charge. Tout passage à l’état critique relance le décompte.</translation>
    </message>
    <message>
        <source>Start Mattermost on {nodes}</source>
        <translation>Démarrer Mattermost sur {nodes}</translation>
    </message>
    <message>
        <source>Start Mattermost on {nodes} again.</source>
        <translation>Relancez Mattermost sur {nodes}.</translation>
    </message>
    <message>
        <source>Start Mattermost {to} on {nodes}</source>
        <translation>Démarrer Mattermost {to} sur {nodes}</translation>
    </message>
    <message>
        <source>Start the proxy</source>
        <translation>Démarrer le proxy</translation>
    </message>
    <message>
        <source>Start the proxy again.</source>
        <translation>Relancez le proxy.</translation>
    </message>
    <message>
        <source>Stop Mattermost on {nodes}</source>
        <translation>Arrêter Mattermost sur {nodes}</translation>
    </message>
    <message>
        <source>Stop the proxy</source>
        <translation>Arrêter le proxy</translation>
    </message>
    <message>
        <source>Stop the proxy.</source>
        <translation>Arrêtez le proxy.</translation>
    </message>
    <message>
        <source>Stop {nodes} and put the old configuration back. The old version runs on the new schema if every upgrade note says so, back to the previous extended support release.</source>
        <translation>Arrêtez {nodes} et restaurez l’ancienne configuration. L’ancienne version fonctionne avec le nouveau schéma si toutes les notes de mise à niveau l’indiquent, jusqu’à la précédente version à support étendu.</translation>
    </message>
    <message>
        <source>Stop {nodes}.</source>
        <translation>Arrêtez {nodes}.</translation>
    </message>
    <message>
        <source>Take {nodes} out of the proxy</source>
        <translation>Retirer {nodes} du proxy</translation>
    </message>
    <message>
        <source>Take {nodes} out of the proxy.</source>
        <translation>Retirez {nodes} du proxy.</translation>
    </message>
    <message>
        <source>The first server with the new version changes the database. Only the dump lets you undo everything.</source>
        <translation>Le premier serveur mis à niveau modifie la base de données. Seul le dump permet de tout annuler.</translation>
    </message>
    <message>
        <source>The first server with the new version migrates the database before it opens its port. Until then it refuses connections; that is no failure.</source>
        <translation>Le premier serveur mis à niveau migre la base avant d’ouvrir son port. D’ici là, il refuse les connexions&#xa0;; ce n’est pas une panne.</translation>
    </message>
    <message>
        <source>The last command names {to}.</source>
        <translation>La dernière commande indique {to}.</translation>
    </message>
    <message>
        <source>The logs are overwritten with time.</source>
        <translation>Les logs finissent par être écrasés.</translation>
    </message>
    <message>
        <source>The server does not list its migrations. Does its log say that they were applied without an error?</source>
        <translation>Le serveur ne liste pas ses migrations. Son log indique-t-il qu’elles ont été appliquées sans erreur&#xa0;?</translation>
    </message>
    <message>
        <source>The servers do not list their migrations. Do their logs say that they were applied without an error?</source>
        <translation>Les serveurs ne listent pas leurs migrations. Leurs logs indiquent-ils qu’elles ont été appliquées sans erreur&#xa0;?</translation>
    </message>
    <message>
        <source>The usual log leaves out what led to an error.</source>
        <translation>Le log habituel omet ce qui a conduit à une erreur.</translation>
    </message>
    <message>
        <source>The version of PostgreSQL, such as 15.8.</source>
        <translation>La version de PostgreSQL, par exemple 15.8.</translation>
    </message>
    <message>
        <source>There are no metrics that count goroutines. Does the load on {nodes} look like that on the others?</source>
        <translation>Aucune métrique ne compte les goroutines. La charge sur {nodes} est-elle comparable à celle des autres&#xa0;?</translation>
    </message>
    <message>
        <source>There are no metrics that count requests. Does the log of {nodes} show no more requests of users?</source>
        <translation>Aucune métrique ne compte les requêtes. Les requêtes d’utilisateurs ont-elles cessé dans le log de {nodes}&#xa0;?</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen it: every server healthy, with one configuration, seen by the others, and reached by users.</source>
        <translation>Ce n’est terminé qu’une fois constaté par Rollcall&#xa0;: chaque serveur est sain, a la même configuration, est vu des autres et reçoit des utilisateurs.</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen it: every server healthy, with the new configuration, seen by the others, and reached by users.</source>
        <translation>Ce n’est terminé qu’une fois constaté par Rollcall&#xa0;: chaque serveur est sain, a la nouvelle configuration, est vu des autres et reçoit des utilisateurs.</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen it: every server on {to}, healthy, seen by the others, and reached by users.</source>
        <translation>Ce n’est terminé qu’une fois constaté par Rollcall&#xa0;: chaque serveur est en {to}, sain, vu des autres, et reçoit des utilisateurs.</translation>
    </message>
    <message>
        <source>To go back, restore the old file.</source>
        <translation>Pour revenir en arrière, restaurez l’ancien fichier.</translation>
    </message>
    <message>
        <source>Upgrade to {to} while nobody uses Mattermost</source>
        <translation>Mettre à niveau vers {to} pendant que personne n’utilise Mattermost</translation>
    </message>
    <message>
        <source>Upgrade to {to}, one server after the other</source>
        <translation>Mettre à niveau vers {to}, un serveur à la fois</translation>
    </message>
    <message>
        <source>Upgrade to {to}, with one server that goes on serving until the others are ready</source>
        <translation>Mettre à niveau vers {to}, en gardant un serveur en service jusqu’à ce que les autres soient prêts</translation>
    </message>
    <message>
        <source>Users are sent there again.</source>
        <translation>Les utilisateurs y sont de nouveau dirigés.</translation>
    </message>
    <message>
        <source>Users reach Mattermost again.</source>
        <translation>Les utilisateurs accèdent de nouveau à Mattermost.</translation>
    </message>
    <message>
        <source>Value changed successfully</source>
        <translation>Value changed successfully</translation>
    </message>
    <message>
        <source>Version, configuration, limits and shared files have to be those of the other servers.</source>
        <translation>La version, la configuration, les limites et les fichiers partagés doivent être ceux des autres serveurs.</translation>
    </message>
    <message>
        <source>Watch {nodes} for a while</source>
        <translation>Observer {nodes} un moment</translation>
    </message>
    <message>
        <source>Without local mode: System Console &gt; Environment &gt; Web Server &gt; Reload Configuration from Disk, on this server&apos;s own address.</source>
        <translation>Sans le mode local&#xa0;: System Console &gt; Environment &gt; Web Server &gt; Reload Configuration from Disk, à l’adresse propre de ce serveur.</translation>
    </message>
    <message>
        <source>nginx says that the test is successful.</source>
        <translation>nginx indique que le test a réussi.</translation>
    </message>
    <message>
        <source>pg_restore lists the tables of the dump, posts among them. The other commands print nothing.</source>
        <translation>pg_restore liste les tables du dump, dont posts. Les autres commandes n’affichent rien.</translation>
    </message>
    <message>
        <source>{from}, and the same checksum on every server.</source>
        <translation>{from}, et la même somme de contrôle sur tous les serveurs.</translation>
    </message>
    <message>
        <source>it is unknown whether the job scheduler is enabled on {nodes}: Mattermost shows JobSettings.RunScheduler only to the role System Admin</source>
        <translation>on ignore si le planificateur de tâches est activé sur {nodes} : Mattermost ne montre JobSettings.RunScheduler qu’au rôle System Admin</translation>
    </message>
    <message>
        <source>every node can reach the file store</source>
        <translation>tous les nœuds joignent le stockage de fichiers</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can reach the file store</source>
        <translation>on ignore si le stockage de fichiers est joignable depuis {nodes}</translation>
    </message>
    <message>
        <source>{nodes} cannot use the file store</source>
        <translation>le stockage de fichiers est inutilisable depuis {nodes}</translation>
    </message>
    <message>
        <source>{nodes} and {peer} list each other, but a request between them over the cluster failed.</source>
        <translation>{nodes} et {peer} se listent mutuellement, mais une requête entre eux via le cluster a échoué.</translation>
    </message>
    <message>
        <source>the canary cannot log in on {nodes}: its account is locked after too many wrong passwords</source>
        <translation>le canari ne peut pas se connecter sur {nodes} : son compte est verrouillé après trop de mots de passe erronés</translation>
    </message>
    <message>
        <source>the canary cannot log in on {nodes}: its password was refused and is not sent again</source>
        <translation>le canari ne peut pas se connecter sur {nodes} : son mot de passe a été refusé et n’est plus envoyé</translation>
    </message>
    <message>
        <source>{setting} is on, so no role may read the member list of {nodes}</source>
        <translation>{setting} est activé : aucun rôle ne peut donc lire la liste des membres de {nodes}</translation>
    </message>
    <message>
        <source>administrators are restricted</source>
        <translation>administrateurs restreints</translation>
    </message>
    <message>
        <source>Check the user and password that the cluster file names under login, and that this account is not locked and has read access.</source>
        <translation>Vérifiez l’utilisateur et le mot de passe indiqués sous login dans le fichier de cluster, et que ce compte n’est pas verrouillé et a un accès en lecture.</translation>
    </message>
    <message>
        <source>Correct the password that the cluster file refers to. If the account is locked, have it unlocked or its password reset.</source>
        <translation>Corrigez le mot de passe auquel renvoie le fichier de cluster. Si le compte est verrouillé, faites-le déverrouiller ou réinitialiser son mot de passe.</translation>
    </message>
    <message>
        <source>Set ExperimentalSettings.RestrictSystemAdmin to false on every node. While it is on, the member list, the logs and the support packet are denied to every role, so assigning one does not help.</source>
        <translation>Mettez ExperimentalSettings.RestrictSystemAdmin à false sur chaque nœud. Tant qu’il est activé, la liste des membres, les journaux et le paquet de support sont refusés à tous les rôles : en attribuer un ne sert à rien.</translation>
    </message>
    <message>
        <source>If it has to stay on, let Rollcall read the members from the gossip port, and the logs over ssh.</source>
        <translation>S’il doit rester activé, laissez Rollcall lire les membres sur le port gossip et les journaux par ssh.</translation>
    </message>
    <message>
        <source>See what answers.
HTML or Location: a wrong port, or a proxy or login page in front of the node.</source>
        <translation>Regardez ce qui répond.
HTML ou Location&#xa0;: mauvais port, ou proxy ou page de connexion devant le nœud.</translation>
    </message>
    <message numerus="yes">
        <source>the database or the file store does not answer; {nodes} waits for it</source>
        <translation>
            <numerusform>la base de données ou le stockage de fichiers ne répond pas ; {nodes} l’attend</numerusform>
            <numerusform>la base de données ou le stockage de fichiers ne répond pas ; {nodes} l’attendent</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} serves no API traffic: port {port} accepts connections but does not answer</source>
        <translation>
            <numerusform>{nodes} ne sert aucun trafic d’API&#xa0;: le port {port} accepte les connexions mais ne répond pas</numerusform>
            <numerusform>{nodes} ne servent aucun trafic d’API&#xa0;: le port {port} accepte les connexions mais ne répond pas</numerusform>
        </translation>
    </message>
    <message>
        <source>serves no API traffic</source>
        <translation>ne sert aucun trafic d’API</translation>
    </message>
    <message>
        <source>database or file store hangs</source>
        <translation>base ou stockage bloqué</translation>
    </message>
    <message>
        <source>See whether the database answers. With a token, Rollcall tells the two apart by itself.
124 or an error: the database is at fault; 0: go to the next step.</source>
        <translation>Vérifiez que la base de données répond. Avec un jeton, Rollcall distingue les deux tout seul.
124 ou une erreur : la base de données ; 0 : continuez.</translation>
    </message>
    <message>
        <source>See whether the file store answers.
124: the NFS server hangs; 0: check for a lock in the database, then the network to it, and S3.</source>
        <translation>Vérifiez que le stockage de fichiers répond.
124 : le serveur NFS est bloqué ; 0 : un verrou dans la base de données, le réseau vers celle-ci, ou S3.</translation>
    </message>
    <message>
        <source>this computer cannot send some requests to {nodes} ({detail})</source>
        <translation>cet ordinateur ne peut pas envoyer certaines requêtes à {nodes} ({detail})</translation>
    </message>
    <message>
        <source>{secret} has several lines and cannot be sent</source>
        <translation>{secret} contient plusieurs lignes, ce qui empêche son envoi</translation>
    </message>
    <message>
        <source>{secret} contains a control character and cannot be sent</source>
        <translation>{secret} contient un caractère de contrôle, ce qui empêche son envoi</translation>
    </message>
    <message>
        <source>{secret} contains a character outside ASCII and cannot be sent</source>
        <translation>{secret} contient un caractère non ASCII, ce qui empêche son envoi</translation>
    </message>
    <message>
        <source>Copy the secret again, and save it on one line with nothing else beside it.</source>
        <translation>Copiez à nouveau le secret et enregistrez-le seul, sur une ligne.</translation>
    </message>
    <message>
        <source>the nodes run different builds of {version}: {builds}</source>
        <translation>les nœuds exécutent des builds différents de {version}&#xa0;: {builds}</translation>
    </message>
    <message>
        <source>another build</source>
        <translation>autre build</translation>
    </message>
    <message>
        <source>another configuration hash</source>
        <translation>autre hachage de configuration</translation>
    </message>
    <message>
        <source>plugin {plugin} is missing on some nodes</source>
        <translation>le plugin {plugin} manque sur certains nœuds</translation>
    </message>
    <message>
        <source>plugin {plugin} is installed only on {installed}</source>
        <translation>le plugin {plugin} n’est installé que sur {installed}</translation>
    </message>
    <message>
        <source>plugin {plugin} is missing on {missing}</source>
        <translation>le plugin {plugin} manque sur {missing}</translation>
    </message>
    <message>
        <source>plugin {plugin} keeps crashing on {nodes}</source>
        <translation>le plugin {plugin} plante sans cesse sur {nodes}</translation>
    </message>
    <message>
        <source>plugin {plugin} failed to start on {nodes}</source>
        <translation>le plugin {plugin} n’a pas pu démarrer sur {nodes}</translation>
    </message>
    <message>
        <source>plugin {plugin} keeps crashing</source>
        <translation>le plugin {plugin} plante sans cesse</translation>
    </message>
    <message>
        <source>plugin {plugin} failed to start</source>
        <translation>le plugin {plugin} n’a pas pu démarrer</translation>
    </message>
    <message>
        <source>plugin {plugin} keeps crashing on all nodes</source>
        <translation>le plugin {plugin} plante sans cesse sur tous les nœuds</translation>
    </message>
    <message>
        <source>plugin {plugin} failed to start on all nodes</source>
        <translation>le plugin {plugin} n’a pu démarrer sur aucun nœud</translation>
    </message>
    <message>
        <source>plugin {plugin} failed</source>
        <translation>plugin {plugin} en échec</translation>
    </message>
    <message>
        <source>This looks like an unfinished upgrade. Finish it on the nodes that run the older version. Do not downgrade the others: the newer version may have migrated the database.</source>
        <translation>Cela ressemble à une mise à niveau inachevée. Terminez-la sur les nœuds qui ont l’ancienne version. Ne rétrogradez pas les autres : la nouvelle version a peut-être migré la base de données.</translation>
    </message>
    <message>
        <source>If nothing differs, the hash is probably left from a node&apos;s start, which does no harm. To be sure, restart the nodes one after the other: the hashes are then equal.</source>
        <translation>Si rien ne diffère, le hachage date sans doute du démarrage d’un nœud, ce qui est sans conséquence. Pour en être sûr, redémarrez les nœuds un par un&#xa0;: les hachages seront alors identiques.</translation>
    </message>
    <message>
        <source>{nodes} has {withoutClients} goroutines besides those of its WebSockets (the others about {medianWithoutClients})</source>
        <translation>il y a {withoutClients} goroutines sur {nodes} hors celles des WebSockets (environ {medianWithoutClients} sur les autres)</translation>
    </message>
    <message>
        <source>{withoutClients} goroutines besides WebSockets, peers {medianWithoutClients}</source>
        <translation>{withoutClients} goroutines hors WebSockets, pairs : {medianWithoutClients}</translation>
    </message>
    <message>
        <source>Switch the metrics on in the server&apos;s own configuration and let this computer reach them, or set &quot;metrics&quot;: false in the cluster file.</source>
        <translation>Activez les métriques dans la configuration du serveur et rendez-les accessibles à cet ordinateur, ou mettez &quot;metrics&quot;: false dans le fichier de cluster.</translation>
    </message>
    <message>
        <source>clustering is on and licensed, yet each is alone</source>
        <translation>le mode cluster est activé et sous licence, mais chacun est seul</translation>
    </message>
    <message>
        <source>they have no licence for it</source>
        <translation>ils n’ont pas la licence nécessaire</translation>
    </message>
    <message>
        <source>the licence for it is missing on {lacking}</source>
        <translation>la licence nécessaire manque sur {lacking}</translation>
    </message>
    <message>
        <source>clustering is switched off</source>
        <translation>le mode cluster est désactivé</translation>
    </message>
    <message>
        <source>clustering is switched off on {lacking}</source>
        <translation>le mode cluster est désactivé sur {lacking}</translation>
    </message>
    <message>
        <source>{nodes} serve one address but form no cluster</source>
        <translation>{nodes} servent la même adresse sans former de cluster</translation>
    </message>
    <message>
        <source>new messages reach only people on the same node</source>
        <translation>les nouveaux messages n’atteignent que les personnes du même nœud</translation>
    </message>
    <message>
        <source>Until they form a cluster, let the proxy send everyone to one node, and stop the others.</source>
        <translation>Tant qu’ils ne forment pas un cluster, dirigez tout le monde vers un seul nœud dans le proxy et arrêtez les autres.</translation>
    </message>
    <message>
        <source>Try the gossip port of {node} here, then from another node; it must be open for TCP and UDP.
0: TCP is open; 1: refused or no route; 124: a firewall drops it.</source>
        <translation>Testez le port gossip de {node} d’ici, puis depuis un autre nœud&#xa0;; il doit être ouvert en TCP et en UDP.
0&#xa0;: TCP est ouvert&#xa0;; 1&#xa0;: refus ou aucune route&#xa0;; 124&#xa0;: un pare-feu le bloque.</translation>
    </message>
    <message>
        <source>the nodes form no cluster</source>
        <translation>les nœuds ne forment pas de cluster</translation>
    </message>
    <message>
        <source>If its start never ends, the last lines of its log say what it waits for.</source>
        <translation>Si son démarrage ne finit jamais, les dernières lignes de son journal indiquent ce qu’il attend.</translation>
    </message>
    <message>
        <source>See what the node&apos;s url answers.
404: correct its path in the cluster file; 401 or 403: choose a path that needs no login.</source>
        <translation>Regardez ce que répond l’url du nœud.
404&#xa0;: corrigez son chemin dans le fichier de cluster&#xa0;; 401 ou 403&#xa0;: choisissez un chemin sans authentification.</translation>
    </message>
    <message>
        <source>browsers&apos; WebSockets are refused for their origin {origin}</source>
        <translation>les WebSockets des navigateurs sont refusés à cause de leur origine {origin}</translation>
    </message>
    <message>
        <source>If SiteURL is right or empty, see which Host header the proxy passes on.
It must be the one that the browser sent, with its port ($http_host).</source>
        <translation>Si SiteURL est correcte ou vide, vérifiez quel en-tête Host le proxy transmet.
Ce doit être celui du navigateur, avec son port ($http_host).</translation>
    </message>
    <message>
        <source>browsers&apos; WebSockets refused</source>
        <translation>WebSockets des navigateurs refusés</translation>
    </message>
    <message>
        <source>Take a thread dump before any restart, because the evidence is lost with the process.
Many threads BLOCKED or waiting in the same place: that place is the cause.</source>
        <translation>Prenez un thread dump avant tout redémarrage, car les indices disparaissent avec le processus.
Beaucoup de threads BLOCKED ou en attente au même endroit&#xa0;: la cause est là.</translation>
    </message>
    <message>
        <source>Ask the traffic port on the gateway&apos;s own machine.
Any status: the gateway works, so look at the network or a firewall; 000: it hangs.</source>
        <translation>Interrogez le port du trafic depuis la machine de la passerelle.
Un statut quelconque&#xa0;: la passerelle fonctionne, examinez le réseau ou un pare-feu&#xa0;; 000&#xa0;: elle est bloquée.</translation>
    </message>
    <message>
        <source>If it hangs, take the gateway out of the proxy and restart it.</source>
        <translation>Si elle est bloquée, retirez la passerelle du proxy et redémarrez-la.</translation>
    </message>
    <message>
        <source>health</source>
        <translation>santé</translation>
    </message>
    <message>
        <source>version</source>
        <translation>version</translation>
    </message>
    <message>
        <source>membership</source>
        <translation>membres</translation>
    </message>
    <message>
        <source>configuration</source>
        <translation>configuration</translation>
    </message>
    <message>
        <source>metrics</source>
        <translation>métriques</translation>
    </message>
    <message>
        <source>proxy</source>
        <translation>proxy</translation>
    </message>
    <message>
        <source>database</source>
        <translation>base de données</translation>
    </message>
    <message>
        <source>logs</source>
        <translation>journaux</translation>
    </message>
    <message>
        <source>enable them on the server and open their port</source>
        <translation>activez-les sur le serveur et ouvrez leur port</translation>
    </message>
    <message>
        <source>no token</source>
        <translation>pas de jeton</translation>
    </message>
    <message>
        <source>add one to the cluster file</source>
        <translation>à ajouter au fichier de cluster</translation>
    </message>
    <message>
        <source>no login</source>
        <translation>pas d’identifiants</translation>
    </message>
    <message>
        <source>a secret was not sent</source>
        <translation>un secret n’a pas été envoyé</translation>
    </message>
    <message>
        <source>see the finding</source>
        <translation>voir le constat</translation>
    </message>
    <message>
        <source>replace them</source>
        <translation>remplacez-les</translation>
    </message>
    <message>
        <source>access denied</source>
        <translation>accès refusé</translation>
    </message>
    <message>
        <source>not offered by the server</source>
        <translation>le serveur ne le propose pas</translation>
    </message>
    <message>
        <source>switched off in the cluster file</source>
        <translation>désactivation dans le fichier de cluster</translation>
    </message>
    <message>
        <source>no usable answer</source>
        <translation>pas de réponse exploitable</translation>
    </message>
    <message>
        <source>no other member is listed</source>
        <translation>aucun autre membre n’est listé</translation>
    </message>
    <message>
        <source>no public address</source>
        <translation>pas d’adresse publique</translation>
    </message>
    <message>
        <source>add publicUrl to the cluster file</source>
        <translation>ajoutez publicUrl au fichier de cluster</translation>
    </message>
    <message>
        <source>not asked yet</source>
        <translation>pas encore demandé</translation>
    </message>
    <message>
        <source>{reason}: {remedy}</source>
        <translation>{reason} : {remedy}</translation>
    </message>
    <message>
        <source>{aspect} of {nodes}</source>
        <translation>{aspect} de {nodes}</translation>
    </message>
    <message>
        <source>Not checked: {gaps}.</source>
        <translation>Non vérifié : {gaps}.</translation>
    </message>
    <message numerus="yes">
        <source>there is {count} more problem</source>
        <translation>
            <numerusform>il y a {count} autre problème</numerusform>
            <numerusform>il y a {count} autres problèmes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is stopped for the upgrade</source>
        <translation>
            <numerusform>{nodes} est arrêté pour la mise à niveau</numerusform>
            <numerusform>{nodes} sont arrêtés pour la mise à niveau</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is stopped for planned work</source>
        <translation>
            <numerusform>{nodes} est arrêté pour une intervention planifiée</numerusform>
            <numerusform>{nodes} sont arrêtés pour une intervention planifiée</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is being upgraded</source>
        <translation>
            <numerusform>{nodes} est en cours de mise à niveau</numerusform>
            <numerusform>{nodes} sont en cours de mise à niveau</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>planned work on {nodes} is under way</source>
        <translation>
            <numerusform>une intervention planifiée est en cours sur {nodes}</numerusform>
            <numerusform>une intervention planifiée est en cours sur {nodes}</numerusform>
        </translation>
    </message>
    <message>
        <source>an upgrade is under way</source>
        <translation>une mise à niveau est en cours</translation>
    </message>
    <message>
        <source>checks are paused; the last one found no problem</source>
        <translation>les vérifications sont en pause ; la dernière n’a trouvé aucun problème</translation>
    </message>
    <message>
        <source>checks are paused</source>
        <translation>les vérifications sont en pause</translation>
    </message>
    <message>
        <source>no node is known to be serving</source>
        <translation>aucun nœud n’est connu comme étant en service</translation>
    </message>
    <message numerus="yes">
        <source>{count} of {all} nodes is serving</source>
        <translation>
            <numerusform>{count} nœud sur {all} est en service</numerusform>
            <numerusform>{count} nœuds sur {all} sont en service</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing recent is known of {nodes}</source>
        <translation>aucune information récente sur {nodes}</translation>
    </message>
    <message>
        <source>Then choose Probe Now, or start Rollcall again. It holds a refused password back, because repeating it would lock the account.</source>
        <translation>Choisissez ensuite « Sonder maintenant » ou relancez Rollcall. Un mot de passe refusé est retenu, car le répéter verrouillerait le compte.</translation>
    </message>
    <message>
        <source>Set ClusterSettings.ClusterName to the same value on all nodes, and restart them.</source>
        <translation>Donnez la même valeur à ClusterSettings.ClusterName sur tous les nœuds, puis redémarrez-les.</translation>
    </message>
    <message>
        <source>See on the node whether the server listens: sudo ss -Hltun &apos;sport = :8074&apos;.</source>
        <translation>Vérifiez sur le nœud que le serveur écoute&#xa0;: sudo ss -Hltun &apos;sport = :8074&apos;.</translation>
    </message>
    <message>
        <source>Set ClusterSettings.EnableGossipEncryption to the same value everywhere: stop all nodes first, then start them.</source>
        <translation>Donnez partout la même valeur à ClusterSettings.EnableGossipEncryption&#xa0;: arrêtez d’abord tous les nœuds, puis démarrez-les.</translation>
    </message>
    <message>
        <source>Set ClusterSettings.ReadOnlyConfig to true, or store the configuration in the database.</source>
        <translation>Réglez ClusterSettings.ReadOnlyConfig sur true, ou stockez la configuration dans la base de données.</translation>
    </message>
    <message>
        <source>Mount the same shared storage on all nodes or use S3, and copy the files that are on local disks.</source>
        <translation>Montez le même stockage partagé sur tous les nœuds ou utilisez S3, puis copiez les fichiers des disques locaux.</translation>
    </message>
    <message>
        <source>Migrate to PostgreSQL before the upgrade to Mattermost 11.</source>
        <translation>Migrez vers PostgreSQL avant la mise à niveau vers Mattermost 11.</translation>
    </message>
    <message>
        <source>Set JobSettings.RunScheduler to true on all nodes.</source>
        <translation>Réglez JobSettings.RunScheduler sur true sur tous les nœuds.</translation>
    </message>
    <message>
        <source>Set JobSettings.RunJobs to true on all nodes.</source>
        <translation>Réglez JobSettings.RunJobs sur true sur tous les nœuds.</translation>
    </message>
    <message>
        <source>Make sure that the service runs and starts at boot (with systemd: systemctl enable --now).</source>
        <translation>Assurez-vous que le service fonctionne et se lance au démarrage (avec systemd&#xa0;: systemctl enable --now).</translation>
    </message>
    <message>
        <source>Allow the service at least 65536 open files (with systemd: LimitNOFILE), and restart the node.</source>
        <translation>Autorisez au moins 65536 fichiers ouverts pour le service (avec systemd&#xa0;: LimitNOFILE), puis redémarrez le nœud.</translation>
    </message>
    <message>
        <source>Allow the service at least 8192 processes (with systemd: LimitNPROC), and restart the node.</source>
        <translation>Autorisez au moins 8192 processus pour le service (avec systemd&#xa0;: LimitNPROC), puis redémarrez le nœud.</translation>
    </message>
    <message>
        <source>Put the recommended values into a file in /etc/sysctl.d, and run sudo sysctl --system.</source>
        <translation>Placez les valeurs recommandées dans un fichier de /etc/sysctl.d, puis exécutez sudo sysctl --system.</translation>
    </message>
    <message>
        <source>Put net.ipv4.ip_local_reserved_ports = 8065,8067,8074 into a file in /etc/sysctl.d, and run sudo sysctl --system.</source>
        <translation>Placez net.ipv4.ip_local_reserved_ports = 8065,8067,8074 dans un fichier de /etc/sysctl.d, puis exécutez sudo sysctl --system.</translation>
    </message>
    <message>
        <source>Turn time synchronisation on: sudo timedatectl set-ntp true.</source>
        <translation>Activez la synchronisation de l’heure&#xa0;: sudo timedatectl set-ntp true.</translation>
    </message>
    <message>
        <source>Free some space, or enlarge the disk; df -P shows which one it is.</source>
        <translation>Libérez de l’espace ou agrandissez le disque&#xa0;; df -P indique lequel.</translation>
    </message>
    <message>
        <source>Run sudo setcap cap_net_bind_service=+ep on the server&apos;s program, and again after each upgrade.</source>
        <translation>Exécutez sudo setcap cap_net_bind_service=+ep sur le programme du serveur, et de nouveau après chaque mise à niveau.</translation>
    </message>
    <message>
        <source>Correct the server lines of the upstream block, then reload nginx.</source>
        <translation>Corrigez les lignes server du bloc upstream, puis rechargez nginx.</translation>
    </message>
    <message>
        <source>Add the missing lines to that location, then reload nginx.</source>
        <translation>Ajoutez les lignes manquantes à ce bloc location, puis rechargez nginx.</translation>
    </message>
    <message>
        <source>Correct max_fails or the path of the health checks, then reload nginx.</source>
        <translation>Corrigez max_fails ou le chemin des contrôles de santé, puis rechargez nginx.</translation>
    </message>
    <message>
        <source>Raise client_max_body_size to Mattermost&apos;s maximum file size, then reload nginx.</source>
        <translation>Portez client_max_body_size à la taille de fichier maximale de Mattermost, puis rechargez nginx.</translation>
    </message>
    <message>
        <source>Move the nodes to different machines.</source>
        <translation>Placez les nœuds sur des machines différentes.</translation>
    </message>
    <message>
        <source>Undo the step {step} by hand. Rollcall no longer has commands for it.</source>
        <translation>Annulez l’étape {step} à la main. Rollcall n’a plus de commandes pour cela.</translation>
    </message>
    <message>
        <source>The steps or their commands have changed since this procedure was interrupted. Rollcall checks again that it is safe to continue. Read the commands before you run them.</source>
        <translation>Les étapes ou leurs commandes ont changé depuis l’interruption de cette procédure. Rollcall vérifie de nouveau que l’on peut continuer sans risque. Lisez les commandes avant de les exécuter.</translation>
    </message>
    <message>
        <source>Docker prints the container&apos;s name.</source>
        <translation>Docker affiche le nom du conteneur.</translation>
    </message>
    <message>
        <source>location {location} lacks proxy_http_version 1.1, so nginx forwards WebSocket upgrades as HTTP/1.0, which not every server accepts</source>
        <translation>location {location} n’a pas proxy_http_version 1.1, donc nginx transmet les WebSockets en HTTP/1.0, ce que certains serveurs refusent</translation>
    </message>
    <message>
        <source>the proxy is not nginx, so its configuration was not checked</source>
        <translation>le proxy n’est pas nginx, sa configuration n’a donc pas été vérifiée</translation>
    </message>
    <message>
        <source>Restarted</source>
        <translation>Redémarré</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>Sain</translation>
    </message>
    <message>
        <source>Version {version}</source>
        <translation>Version {version}</translation>
    </message>
    <message>
        <source>Same configuration</source>
        <translation>Même configuration</translation>
    </message>
    <message>
        <source>New configuration in use</source>
        <translation>Nouvelle configuration appliquée</translation>
    </message>
    <message>
        <source>Database migrated</source>
        <translation>Base de données migrée</translation>
    </message>
    <message>
        <source>In the cluster</source>
        <translation>Dans le cluster</translation>
    </message>
    <message>
        <source>Out of the cluster</source>
        <translation>Hors du cluster</translation>
    </message>
    <message>
        <source>Load like the others</source>
        <translation>Charge comparable aux autres</translation>
    </message>
    <message>
        <source>Reached through the proxy</source>
        <translation>Joignable via le proxy</translation>
    </message>
    <message>
        <source>No more requests from users</source>
        <translation>Plus aucune requête d’utilisateur</translation>
    </message>
    <message>
        <source>Clocks agree</source>
        <translation>Horloges concordantes</translation>
    </message>
    <message>
        <source>Proxy stopped</source>
        <translation>Proxy arrêté</translation>
    </message>
    <message>
        <source>Proxy leads to a node</source>
        <translation>Le proxy mène à un nœud</translation>
    </message>
    <message>
        <source>{condition}: {nodes}</source>
        <translation>{condition} : {nodes}</translation>
    </message>
    <message>
        <source>This is no complete dump by mysqldump: its first or last line is missing.</source>
        <translation>Ce n’est pas un dump complet de mysqldump : la première ou la dernière ligne manque.</translation>
    </message>
    <message>
        <source>Which node the proxy leads to cannot be told: its answers name none, and too few requests were counted. A header X-Upstream with the node&apos;s address would tell.</source>
        <translation>Impossible de savoir vers quel nœud mène le proxy : ses réponses n’en nomment aucun et trop peu de requêtes ont été comptées. Un en-tête X-Upstream avec l’adresse du nœud l’indiquerait.</translation>
    </message>
    <message>
        <source>HAProxy reports {nodes} as {status}.</source>
        <translation>HAProxy signale {nodes} comme {status}.</translation>
    </message>
    <message>
        <source>HAProxy reports {nodes} as {status}, not {wanted}.</source>
        <translation>HAProxy signale {nodes} comme {status}, et non {wanted}.</translation>
    </message>
    <message>
        <source>Counting the requests to {nodes}.</source>
        <translation>Comptage des requêtes vers {nodes}.</translation>
    </message>
    <message>
        <source>By the nodes&apos; counters, requests go to the other nodes and not to {nodes}.</source>
        <translation>D’après les compteurs, les requêtes vont aux autres nœuds et non à {nodes}.</translation>
    </message>
    <message>
        <source>By the nodes&apos; counters, users&apos; requests reach {nodes}.</source>
        <translation>D’après les compteurs, les requêtes des utilisateurs atteignent {nodes}.</translation>
    </message>
    <message>
        <source>The release data is {days} days old. Look for newer patches and upgrade notes on the vendor&apos;s pages.</source>
        <translation>Les données de version datent de {days} jours. Cherchez des correctifs et des notes plus récents chez l’éditeur.</translation>
    </message>
    <message>
        <source>Nothing is known about version {major}: its requirements and migrations may prevent this upgrade. Read its upgrade notes, then override this (--allow-unknown-major).</source>
        <translation>La version {major} est inconnue : ses exigences et migrations peuvent empêcher cette mise à niveau. Lisez ses notes, puis passez outre (--allow-unknown-major).</translation>
    </message>
    <message>
        <source>Nothing is known about version {major}. You chose to plan it anyway.</source>
        <translation>La version {major} est inconnue. Vous avez choisi de la planifier quand même.</translation>
    </message>
    <message>
        <source>No checksum is known for this download of {to}. The steps check the vendor&apos;s signature instead.</source>
        <translation>Aucune somme de contrôle n’est connue pour ce téléchargement de {to}. Les étapes vérifient la signature de l’éditeur.</translation>
    </message>
    <message>
        <source>Before each stage, all background migrations must be finished. Check every database under Admin &gt; Monitoring &gt; Background migrations; the API lists only the newest 20.</source>
        <translation>Avant chaque palier, toutes les migrations en arrière-plan doivent être terminées. Vérifiez chaque base sous Admin &gt; Monitoring &gt; Background migrations ; l’API ne liste que les 20 dernières.</translation>
    </message>
    <message>
        <source>Is this done?</source>
        <translation>Est-ce fait ?</translation>
    </message>
    <message>
        <source>Roll back to {from}</source>
        <translation>Revenir à {from}</translation>
    </message>
    <message>
        <source>Roll back</source>
        <translation>Revenir en arrière</translation>
    </message>
    <message>
        <source>No requests through the proxy were measured.</source>
        <translation>Aucune requête via le proxy n’a été mesurée.</translation>
    </message>
    <message>
        <source>{failed} of {requests} test requests through the proxy failed.</source>
        <translation>Requêtes de test via le proxy en échec : {failed} sur {requests}.</translation>
    </message>
    <message>
        <source>The database schema has not moved.</source>
        <translation>Le schéma de la base n’a pas changé.</translation>
    </message>
    <message>
        <source>The database schema has moved: the new version applied migrations.</source>
        <translation>Le schéma de la base a changé : la nouvelle version a appliqué des migrations.</translation>
    </message>
    <message>
        <source>The database schema may have moved: the new version may have started, and its migrations were not seen.</source>
        <translation>Le schéma de la base a peut-être changé : la nouvelle version a pu démarrer et ses migrations n’ont pas été vues.</translation>
    </message>
    <message>
        <source>What users experienced</source>
        <translation>Ce que les utilisateurs ont vécu</translation>
    </message>
    <message>
        <source>Complete. Every condition held.</source>
        <translation>Terminé. Toutes les conditions étaient remplies.</translation>
    </message>
    <message>
        <source>Complete, with overridden conditions.</source>
        <translation>Terminé, avec des conditions ignorées.</translation>
    </message>
    <message>
        <source>Overridden conditions</source>
        <translation>Conditions ignorées</translation>
    </message>
    <message>
        <source>Longest gap without a good answer: {value}.</source>
        <translation>Plus longue période sans bonne réponse : {value}.</translation>
    </message>
    <message>
        <source>No gap in service was seen.</source>
        <translation>Aucune coupure de service n’a été vue.</translation>
    </message>
    <message>
        <source>Incident: {value}</source>
        <translation>Incident : {value}</translation>
    </message>
    <message>
        <source>Interruptions of the procedure: {value}.</source>
        <translation>Interruptions de la procédure : {value}.</translation>
    </message>
    <message>
        <source>Overridden conditions: {value}.</source>
        <translation>Conditions ignorées : {value}.</translation>
    </message>
    <message>
        <source>The first server may still be migrating the database. Read its log, and do not stop it while a migration runs.</source>
        <translation>Le premier serveur migre peut-être encore la base. Lisez son journal et ne l’arrêtez pas pendant une migration.</translation>
    </message>
    <message>
        <source>The service was not started, or it fails to start. Read its log, then fix the cause or roll back.</source>
        <translation>Le service n’a pas été lancé ou ne démarre pas. Lisez son journal, puis corrigez la cause ou revenez en arrière.</translation>
    </message>
    <message>
        <source>The command was not run, it names another service, or something restarts the service. Check install.service in the cluster file.</source>
        <translation>La commande n’a pas été exécutée, elle vise un autre service, ou quelque chose le redémarre. Vérifiez install.service dans le fichier de cluster.</translation>
    </message>
    <message>
        <source>The service runs from other files than those that were replaced. Check install.path in the cluster file.</source>
        <translation>Le service utilise d’autres fichiers que ceux remplacés. Vérifiez install.path dans le fichier de cluster.</translation>
    </message>
    <message>
        <source>The nodes probably cannot reach each other&apos;s gossip port. Check the firewall, and the cluster name on each node.</source>
        <translation>Les nœuds n’atteignent sans doute pas le port gossip des autres. Vérifiez le pare-feu et le nom du cluster sur chaque nœud.</translation>
    </message>
    <message>
        <source>The change has not taken effect in the proxy. Check that it names this node, and repeat it on any second proxy.</source>
        <translation>La modification n’a pas pris effet dans le proxy. Vérifiez qu’elle vise ce nœud et répétez-la sur un éventuel second proxy.</translation>
    </message>
    <message>
        <source>Sticky clients, a second proxy or an integration still reach the node. Find them, or override this if they may be cut off.</source>
        <translation>Des clients persistants, un second proxy ou une intégration atteignent encore le nœud. Trouvez-les, ou passez outre s’ils peuvent être coupés.</translation>
    </message>
    <message>
        <source>Read the node&apos;s log and its findings, then fix the cause or roll back.</source>
        <translation>Lisez le journal et les constats du nœud, puis corrigez la cause ou revenez en arrière.</translation>
    </message>
    <message>
        <source>Do not run this step until this is fixed.</source>
        <translation>N’exécutez pas cette étape avant d’avoir corrigé ceci.</translation>
    </message>
    <message>
        <source>Wait: it is not known whether this step is still safe.</source>
        <translation>Attendez : on ne sait pas si cette étape est encore sûre.</translation>
    </message>
    <message>
        <source>The proxy leads to {nodes} again. Repeat the draining before you go on.</source>
        <translation>Le proxy mène de nouveau à {nodes}. Refaites le retrait avant de continuer.</translation>
    </message>
    <message>
        <source>Do not stop {nodes}; put it back into the proxy.</source>
        <translation>N’arrêtez pas {nodes} ; remettez-le dans le proxy.</translation>
    </message>
    <message>
        <source>Do not stop {nodes}; put them back into the proxy.</source>
        <translation>N’arrêtez pas {nodes} ; remettez-les dans le proxy.</translation>
    </message>
    <message>
        <source>The nodes that should serve are failing. Bring them back first, or roll back to start {nodes} again.</source>
        <translation>Les nœuds censés servir sont en panne. Rétablissez-les d’abord, ou revenez en arrière pour redémarrer {nodes}.</translation>
    </message>
    <message>
        <source>{elapsed} so far; {nodes} took {first}.</source>
        <translation>{elapsed} jusqu’ici ; {first} pour {nodes}.</translation>
    </message>
    <message>
        <source>{elapsed} so far.</source>
        <translation>{elapsed} jusqu’ici.</translation>
    </message>
    <message>
        <source>This step has stalled.</source>
        <translation>Cette étape n’avance plus.</translation>
    </message>
    <message>
        <source>A command is still running. Read its output before you stop it.</source>
        <translation>Une commande est encore en cours. Lisez sa sortie avant de l’arrêter.</translation>
    </message>
    <message>
        <source>Every command of the step succeeded on its host.</source>
        <translation>Chaque commande de l’étape a réussi sur son hôte.</translation>
    </message>
    <message>
        <source>See whether HAProxy runs and how it rates each node.
No connection: start it; DOWN: its check of that node fails; MAINT or DRAIN: the node was taken out.</source>
        <translation>Vérifiez que HAProxy tourne et comment il évalue chaque nœud.
Pas de connexion : démarrez-le ; DOWN : son test du nœud échoue ; MAINT ou DRAIN : le nœud a été retiré.</translation>
    </message>
    <message>
        <source>Look at the proxy&apos;s own configuration and log, or pass this finding to whoever runs it.</source>
        <translation>Consultez la configuration et le journal du proxy, ou transmettez ce constat à son responsable.</translation>
    </message>
    <message>
        <source>HAProxy sends no new clients to {nodes}: its state there is {proxyStatus}</source>
        <translation>HAProxy n’envoie aucun nouveau client à {nodes} : son état y est {proxyStatus}</translation>
    </message>
    <message>
        <source>Decide whether {from} can use the database</source>
        <translation>Décider si {from} peut utiliser la base</translation>
    </message>
    <message>
        <source>Did every command succeed?</source>
        <translation>Chaque commande a-t-elle réussi ?</translation>
    </message>
    <message>
        <source>Install and start Mattermost {to} on {nodes}</source>
        <translation>Installer et démarrer Mattermost {to} sur {nodes}</translation>
    </message>
    <message>
        <source>Install {from} again on {nodes}. The package started the new version, so the database may have the new schema.</source>
        <translation>Réinstallez {from} sur {nodes}. Le paquet a démarré la nouvelle version, la base peut donc avoir le nouveau schéma.</translation>
    </message>
    <message>
        <source>Is everything done that the upgrade notes for {to} ask for beforehand, and is MySQL new enough for it?</source>
        <translation>Tout ce que les notes de {to} demandent au préalable est-il fait, et MySQL est-il assez récent ?</translation>
    </message>
    <message>
        <source>It cannot be seen where the proxy leads. Did it stop sending users to {nodes}?</source>
        <translation>On ne voit pas où mène le proxy. A-t-il cessé d’envoyer des utilisateurs à {nodes} ?</translation>
    </message>
    <message>
        <source>It cannot be seen where the proxy leads. Does it send users to {nodes}?</source>
        <translation>On ne voit pas où mène le proxy. Envoie-t-il des utilisateurs à {nodes} ?</translation>
    </message>
    <message>
        <source>It cannot be seen where the proxy leads. Does it send users to {serving}?</source>
        <translation>On ne voit pas où mène le proxy. Envoie-t-il des utilisateurs à {serving} ?</translation>
    </message>
    <message>
        <source>It gets no users until it reports that it is ready.</source>
        <translation>Il ne reçoit aucun utilisateur avant de se déclarer prêt.</translation>
    </message>
    <message>
        <source>No checksum is known for this download. Does gpgv report a good signature on {nodes}?</source>
        <translation>Aucune somme de contrôle n’est connue pour ce téléchargement. gpgv signale-t-il une bonne signature sur {nodes} ?</translation>
    </message>
    <message>
        <source>No command fails, and the last one names {to}. If it does not run, check install.arch and the version of glibc.</source>
        <translation>Aucune commande n’échoue et la dernière indique {to}. Si elle ne s’exécute pas, vérifiez install.arch et la version de glibc.</translation>
    </message>
    <message>
        <source>No output. Migrations take seconds, or minutes with many posts.</source>
        <translation>Aucune sortie. Les migrations prennent des secondes, ou des minutes avec beaucoup de messages.</translation>
    </message>
    <message>
        <source>Open WebSockets close, and their clients connect to another server.</source>
        <translation>Les WebSockets ouverts se ferment et leurs clients se connectent à un autre serveur.</translation>
    </message>
    <message>
        <source>Paste the output of grep. Or confirm that there is a dump that can be read.</source>
        <translation>Collez la sortie de grep. Ou confirmez qu’il existe un dump lisible.</translation>
    </message>
    <message>
        <source>Paste the output of sha256sum. Or confirm that it ends in OK on {nodes}.</source>
        <translation>Collez la sortie de sha256sum. Ou confirmez qu’elle se termine par OK sur {nodes}.</translation>
    </message>
    <message>
        <source>Please put {places} into the proxy for {cluster} now, and tell me when it is done.</source>
        <translation>Merci d’ajouter maintenant {places} au proxy de {cluster} et de me prévenir ensuite.</translation>
    </message>
    <message>
        <source>Please take {places} out of the proxy for {cluster} now, for sticky clients too, and tell me when it is done.</source>
        <translation>Merci de retirer maintenant {places} du proxy de {cluster}, clients persistants compris, et de me prévenir ensuite.</translation>
    </message>
    <message>
        <source>Put {from} back on {nodes}</source>
        <translation>Remettre {from} sur {nodes}</translation>
    </message>
    <message>
        <source>Some releases need a setting, a plugin or a newer database before the first server is upgraded.</source>
        <translation>Certaines versions exigent un réglage, un plugin ou une base plus récente avant la mise à niveau du premier serveur.</translation>
    </message>
    <message>
        <source>Start the service on {nodes}</source>
        <translation>Démarrer le service sur {nodes}</translation>
    </message>
    <message>
        <source>Stop the service on {nodes}</source>
        <translation>Arrêter le service sur {nodes}</translation>
    </message>
    <message>
        <source>The database already has the new schema, so the port should open soon.</source>
        <translation>La base a déjà le nouveau schéma, le port devrait donc s’ouvrir rapidement.</translation>
    </message>
    <message>
        <source>The node&apos;s new state is shown. If it is not, check proxy.backend and proxyName in the cluster file. Do not reload HAProxy while a node is out: that puts it back.</source>
        <translation>Le nouvel état du nœud s’affiche. Sinon, vérifiez proxy.backend et proxyName dans le fichier de cluster. Ne rechargez pas HAProxy tant qu’un nœud est retiré : cela le réintègre.</translation>
    </message>
    <message>
        <source>The other nodes with the same role keep serving.</source>
        <translation>Les autres nœuds du même rôle continuent de servir.</translation>
    </message>
    <message>
        <source>The package starts the server as soon as it is installed. From then on, the database may have the new schema.</source>
        <translation>Le paquet démarre le serveur dès son installation. La base peut dès lors avoir le nouveau schéma.</translation>
    </message>
    <message>
        <source>The version of MySQL.</source>
        <translation>La version de MySQL.</translation>
    </message>
    <message>
        <source>These commands are untried: they follow AWS&apos;s reference. Check the result in the target group.</source>
        <translation>Ces commandes n’ont pas été essayées : elles suivent la référence d’AWS. Vérifiez le résultat dans le groupe cible.</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen every node ready.</source>
        <translation>Ce n’est terminé que lorsque Rollcall a vu chaque nœud prêt.</translation>
    </message>
    <message>
        <source>This stops every part of GitLab on the node, including its database, Redis or Gitaly if they run there.</source>
        <translation>Cela arrête tous les composants de GitLab sur le nœud, y compris sa base, Redis ou Gitaly s’ils y tournent.</translation>
    </message>
    <message>
        <source>grep lists the tables of the dump, Posts among them, and ends with &quot;Dump completed&quot;.</source>
        <translation>grep liste les tables du dump, dont Posts, et se termine par « Dump completed ».</translation>
    </message>
    <message>
        <source>nginx says that the test is successful, and the node&apos;s line is shown. If no line is shown, check proxy.site and proxyName in the cluster file.</source>
        <translation>nginx indique que le test a réussi et la ligne du nœud s’affiche. Sinon, vérifiez proxy.site et proxyName dans le fichier de cluster.</translation>
    </message>
    <message>
        <source>The steps assume that the proxy is nginx. If it is not, set proxy.kind in the cluster file.</source>
        <translation>Les étapes supposent que le proxy est nginx. Sinon, définissez proxy.kind dans le fichier du cluster.</translation>
    </message>
    <message>
        <source>Not restarted, because no other node has the same role: {names}.</source>
        <translation>Sans redémarrage, car aucun autre nœud n&apos;a le même rôle : {names}.</translation>
    </message>
    <message>
        <source>Leave {nodes} running and in the proxy until the other nodes serve again.</source>
        <translation>Laissez {nodes} en marche et dans le proxy jusqu&apos;au retour des autres nœuds.</translation>
    </message>
    <message>
        <source>Ask whoever runs the proxy to send users to {nodes} again.</source>
        <translation>Demandez au responsable du proxy de renvoyer les utilisateurs vers {nodes}.</translation>
    </message>
    <message>
        <source>From the log: {cause}</source>
        <translation>D&apos;après le journal : {cause}</translation>
    </message>
    <message>
        <source>a start of {nodes} failed</source>
        <translation>un démarrage de {nodes} a échoué</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} cannot start</source>
        <translation>
            <numerusform>{nodes} ne peut pas démarrer</numerusform>
            <numerusform>{nodes} ne peuvent pas démarrer</numerusform>
        </translation>
    </message>
    <message>
        <source>{count} requests failed with {status} on {nodes}</source>
        <translation>{count} requêtes ont échoué avec {status} sur {nodes}</translation>
    </message>
    <message>
        <source>{nodes} logged the same error {count} times</source>
        <translation>la même erreur figure {count} fois dans le journal de {nodes}</translation>
    </message>
    <message>
        <source>Read the lines before its first occurrence, and see what was changed at that time. If only one node logs it, compare that node with the others.</source>
        <translation>Lisez les lignes avant sa première apparition et voyez ce qui a changé alors. Si un seul nœud la signale, comparez-le aux autres.</translation>
    </message>
    <message>
        <source>Fix what the error names, then start the server. Do not restart other nodes until then: they may fail in the same way.</source>
        <translation>Corrigez ce que l&apos;erreur indique, puis démarrez le serveur. D&apos;ici là, ne redémarrez pas d&apos;autres nœuds : ils pourraient échouer de même.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} started {starts} times in {spanMs}</source>
        <translation>
            <numerusform>{nodes} a démarré {starts} fois en {spanMs}</numerusform>
            <numerusform>{nodes} ont démarré {starts} fois en {spanMs}</numerusform>
        </translation>
    </message>
    <message>
        <source>cannot start</source>
        <translation>ne démarre pas</translation>
    </message>
    <message>
        <source>repeated error</source>
        <translation>erreur répétée</translation>
    </message>
    <message>
        <source>{nodes} logged a known problem</source>
        <translation>un problème connu figure dans le journal de {nodes}</translation>
    </message>
    <message>
        <source>known problem</source>
        <translation>problème connu</translation>
    </message>
    <message>
        <source>Renew the licence and upload it in the System Console.</source>
        <translation>Renouvelez la licence et chargez-la dans la System Console.</translation>
    </message>
    <message>
        <source>the licence expired on {date}, and clustering needs one</source>
        <translation>la licence a expiré le {date}, et le cluster en a besoin</translation>
    </message>
    <message>
        <source>the licence expires on {date}, and clustering needs one</source>
        <translation>la licence expire le {date}, et le cluster en a besoin</translation>
    </message>
    <message>
        <source>licence ends</source>
        <translation>fin de licence</translation>
    </message>
    <message>
        <source>{clause}: {why}</source>
        <translation>{clause} : {why}</translation>
    </message>
    <message>
        <source>not readable over the API</source>
        <translation>illisible par l&apos;API</translation>
    </message>
    <message>
        <source>add an ssh login and agree to its commands</source>
        <translation>ajoutez un accès ssh et acceptez ses commandes</translation>
    </message>
    <message>
        <source>only read on demand</source>
        <translation>lus seulement au besoin</translation>
    </message>
    <message>
        <source>Add binary_parameters=yes to the data source, or run the pooler in session mode.</source>
        <translation>Ajoutez binary_parameters=yes à la source de données, ou passez le pooler en mode session.</translation>
    </message>
    <message>
        <source>Another version used that number. Start no further node, and plan the upgrade in the guide to find a supported path.</source>
        <translation>Une autre version a pris ce numéro. Ne démarrez plus de nœud et planifiez la mise à niveau dans le guide pour trouver un chemin pris en charge.</translation>
    </message>
    <message>
        <source>Back up the database, then convert all its tables to the database&apos;s default collation.</source>
        <translation>Sauvegardez la base, puis convertissez toutes ses tables à sa collation par défaut.</translation>
    </message>
    <message>
        <source>Check that the service finds config.json or MM_CONFIG, and that MM_SQLSETTINGS_DATASOURCE reaches the process.</source>
        <translation>Vérifiez que le service trouve config.json ou MM_CONFIG, et que MM_SQLSETTINGS_DATASOURCE parvient au processus.</translation>
    </message>
    <message>
        <source>Check that this server version supports the database in MM_CONFIG, including its SQL mode.</source>
        <translation>Vérifiez que cette version prend en charge la base de MM_CONFIG et son mode SQL.</translation>
    </message>
    <message>
        <source>Check the proxy&apos;s limits for body size and time.</source>
        <translation>Vérifiez les limites de taille et de durée du proxy.</translation>
    </message>
    <message>
        <source>ClusterSettings.AdvertiseAddress of {nodes} is {1}, which other machines cannot reach</source>
        <translation>ClusterSettings.AdvertiseAddress de {nodes} vaut {1}, injoignable depuis d&apos;autres machines</translation>
    </message>
    <message>
        <source>Correct SqlSettings.DataSource on this node. Percent-encode special characters in the user name and password.</source>
        <translation>Corrigez SqlSettings.DataSource sur ce nœud. Encodez en pourcentage les caractères spéciaux du nom et du mot de passe.</translation>
    </message>
    <message>
        <source>Correct the setting on every node.</source>
        <translation>Corrigez le paramètre sur chaque nœud.</translation>
    </message>
    <message>
        <source>Correct the setting that the error names, in the configuration or the environment, and start the server.</source>
        <translation>Corrigez le paramètre indiqué, dans la configuration ou l&apos;environnement, et démarrez le serveur.</translation>
    </message>
    <message>
        <source>Deactivate accounts, or license more users.</source>
        <translation>Désactivez des comptes ou étendez la licence.</translation>
    </message>
    <message>
        <source>ElasticsearchSettings.ConnectionURL of {nodes} points to localhost, so nodes may search different indexes</source>
        <translation>ElasticsearchSettings.ConnectionURL de {nodes} désigne localhost : les nœuds risquent d&apos;interroger des index différents</translation>
    </message>
    <message>
        <source>FileSettings.AmazonS3Bucket is empty on {nodes}</source>
        <translation>FileSettings.AmazonS3Bucket est vide sur {nodes}</translation>
    </message>
    <message>
        <source>Find out whether the other nodes run and reach the gossip port.</source>
        <translation>Vérifiez que les autres nœuds tournent et atteignent le port gossip.</translation>
    </message>
    <message>
        <source>Free space on that disk, or enlarge it.</source>
        <translation>Libérez de l&apos;espace sur ce disque ou agrandissez-le.</translation>
    </message>
    <message>
        <source>GOMAXPROCS of {nodes} is {1}, above the processor limit of {2}</source>
        <translation>GOMAXPROCS de {nodes} vaut {1}, au-dessus de la limite processeur de {2}</translation>
    </message>
    <message>
        <source>GOMEMLIMIT of {nodes} is {1}, not below the memory limit of {2}</source>
        <translation>GOMEMLIMIT de {nodes} vaut {1}, pas moins que la limite mémoire de {2}</translation>
    </message>
    <message>
        <source>Give the server more memory.</source>
        <translation>Donnez plus de mémoire au serveur.</translation>
    </message>
    <message>
        <source>Give the server more processor time, or add a node.</source>
        <translation>Donnez plus de temps processeur au serveur, ou ajoutez un nœud.</translation>
    </message>
    <message>
        <source>Let the server reach the instance metadata service; in a container, its hop limit must be at least 2.</source>
        <translation>Laissez le serveur joindre le service de métadonnées de l&apos;instance ; en conteneur, la limite de sauts doit valoir au moins 2.</translation>
    </message>
    <message>
        <source>Lower it to fit the container&apos;s limit.</source>
        <translation>Abaissez-le selon la limite du conteneur.</translation>
    </message>
    <message>
        <source>Mount a writable volume there, or change the path. For the local socket, that is LocalModeSocketLocation.</source>
        <translation>Montez-y un volume inscriptible ou changez le chemin. Pour le socket local, c&apos;est LocalModeSocketLocation.</translation>
    </message>
    <message>
        <source>MySQL tables have different collations</source>
        <translation>des tables MySQL ont des collations différentes</translation>
    </message>
    <message>
        <source>Plan an upgrade in the guide.</source>
        <translation>Planifiez une mise à niveau dans le guide.</translation>
    </message>
    <message>
        <source>PostgreSQL is too old for this version</source>
        <translation>PostgreSQL est trop ancien pour cette version</translation>
    </message>
    <message>
        <source>Raise the container&apos;s pids_limit or the service&apos;s TasksMax.</source>
        <translation>Augmentez pids_limit du conteneur ou TasksMax du service.</translation>
    </message>
    <message>
        <source>Raise the service&apos;s LimitNOFILE.</source>
        <translation>Augmentez LimitNOFILE du service.</translation>
    </message>
    <message>
        <source>Read warning.txt in the packet.</source>
        <translation>Lisez warning.txt dans le paquet.</translation>
    </message>
    <message>
        <source>Run production servers on Linux.</source>
        <translation>Utilisez Linux en production.</translation>
    </message>
    <message>
        <source>ServiceSettings.SiteURL is empty on {nodes}</source>
        <translation>ServiceSettings.SiteURL est vide sur {nodes}</translation>
    </message>
    <message>
        <source>Set ServiceSettings.SiteURL to the address that users open, or add that address to AllowCorsFrom.</source>
        <translation>Réglez ServiceSettings.SiteURL sur l&apos;adresse des utilisateurs, ou ajoutez-la à AllowCorsFrom.</translation>
    </message>
    <message>
        <source>SqlSettings.DataSource is not a valid address</source>
        <translation>SqlSettings.DataSource n&apos;est pas une adresse valide</translation>
    </message>
    <message>
        <source>Test the file store in the System Console, and check the store&apos;s own log.</source>
        <translation>Testez le stockage dans la System Console et consultez son propre journal.</translation>
    </message>
    <message>
        <source>Turn on hot_standby_feedback on the replica, or raise max_standby_streaming_delay.</source>
        <translation>Activez hot_standby_feedback sur le réplica, ou augmentez max_standby_streaming_delay.</translation>
    </message>
    <message>
        <source>Upgrade PostgreSQL first, or go back to the previous server version.</source>
        <translation>Mettez d&apos;abord PostgreSQL à niveau, ou revenez à la version précédente du serveur.</translation>
    </message>
    <message>
        <source>Use Redis as the cache.</source>
        <translation>Utilisez Redis comme cache.</translation>
    </message>
    <message>
        <source>WebSockets are refused because of their origin</source>
        <translation>les WebSockets sont refusés en raison de leur origine</translation>
    </message>
    <message>
        <source>a path is on a read-only file system</source>
        <translation>un chemin est sur un système de fichiers en lecture seule</translation>
    </message>
    <message>
        <source>a process of {nodes} was killed for lack of memory</source>
        <translation>un processus de {nodes} a été tué faute de mémoire</translation>
    </message>
    <message>
        <source>a replica cancels queries to keep up with the primary</source>
        <translation>un réplica annule des requêtes pour suivre le primaire</translation>
    </message>
    <message>
        <source>a setting is invalid</source>
        <translation>un paramètre est invalide</translation>
    </message>
    <message>
        <source>each node has its own cache, although there are {1} users</source>
        <translation>chaque nœud a son propre cache malgré {1} utilisateurs</translation>
    </message>
    <message>
        <source>it could not create more threads</source>
        <translation>impossible de créer d&apos;autres threads</translation>
    </message>
    <message>
        <source>it uses the built-in default data source (mattermost_test), so its configuration was not loaded</source>
        <translation>la source de données par défaut (mattermost_test) est utilisée, la configuration n&apos;a donc pas été chargée</translation>
    </message>
    <message>
        <source>only {1} of {2} nodes are connected</source>
        <translation>seuls {1} nœuds sur {2} sont connectés</translation>
    </message>
    <message>
        <source>only {1} of {2} nodes are in the packet</source>
        <translation>seuls {1} nœuds sur {2} sont dans le paquet</translation>
    </message>
    <message>
        <source>only {1} of {2} of memory is available on {nodes}</source>
        <translation>seuls {1} sur {2} de mémoire sont disponibles sur {nodes}</translation>
    </message>
    <message>
        <source>queries lose their prepared statements, as behind PgBouncer in transaction mode</source>
        <translation>les requêtes perdent leurs instructions préparées, comme derrière PgBouncer en mode transaction</translation>
    </message>
    <message>
        <source>support for the version of {nodes} ended on {1}</source>
        <translation>le support de la version de {nodes} a pris fin le {1}</translation>
    </message>
    <message>
        <source>support for the version of {nodes} ends on {1}</source>
        <translation>le support de la version de {nodes} prend fin le {1}</translation>
    </message>
    <message>
        <source>the container of {nodes} uses {1} of {2}</source>
        <translation>le conteneur de {nodes} utilise {1} sur {2}</translation>
    </message>
    <message>
        <source>the credentials of the S3 role cannot be fetched</source>
        <translation>les identifiants du rôle S3 sont impossibles à obtenir</translation>
    </message>
    <message>
        <source>the file store&apos;s disk on {nodes} is nearly full: {1} of {2} is free</source>
        <translation>le disque du stockage sur {nodes} est presque plein : {1} libres sur {2}</translation>
    </message>
    <message>
        <source>the licence allows no more users</source>
        <translation>la licence n&apos;autorise plus d&apos;utilisateurs</translation>
    </message>
    <message>
        <source>the licence expired on {1}, and clustering needs one</source>
        <translation>la licence a expiré le {1}, et le cluster en a besoin</translation>
    </message>
    <message>
        <source>the licence expires on {1}, and clustering needs one</source>
        <translation>la licence expire le {1}, et le cluster en a besoin</translation>
    </message>
    <message>
        <source>the load of {nodes} is {1} (cores: {2})</source>
        <translation>la charge de {nodes} est de {1} (cœurs : {2})</translation>
    </message>
    <message>
        <source>the migration of the configuration store failed</source>
        <translation>la migration du stockage de configuration a échoué</translation>
    </message>
    <message>
        <source>the migration&apos;s number is already in db_migrations</source>
        <translation>le numéro de la migration figure déjà dans db_migrations</translation>
    </message>
    <message>
        <source>the processor limit held back {nodes} in {1} of {2} periods</source>
        <translation>la limite processeur a freiné {nodes} dans {1} périodes sur {2}</translation>
    </message>
    <message>
        <source>the server could not collect the whole packet: {1}</source>
        <translation>le serveur n&apos;a pas pu collecter tout le paquet : {1}</translation>
    </message>
    <message>
        <source>the server may not read or write config.json</source>
        <translation>le serveur n&apos;a pas le droit de lire ou d&apos;écrire config.json</translation>
    </message>
    <message>
        <source>the system of {nodes} is {1}</source>
        <translation>le système de {nodes} est {1}</translation>
    </message>
    <message>
        <source>the version of {nodes} is neither the newest nor an extended support release</source>
        <translation>la version de {nodes} n&apos;est ni la plus récente ni à support étendu</translation>
    </message>
    <message>
        <source>uploads arrive cut off</source>
        <translation>les envois arrivent tronqués</translation>
    </message>
    <message>
        <source>uploads fail</source>
        <translation>les envois échouent</translation>
    </message>
    <message>
        <source>{1} of {2} file descriptors are in use on {nodes}</source>
        <translation>{1} descripteurs de fichier sur {2} sont utilisés sur {nodes}</translation>
    </message>
    <message>
        <source>{1} of {2} licensed seats are used</source>
        <translation>{1} places sous licence sur {2} sont utilisées</translation>
    </message>
    <message>
        <source>{pattern} (on {nodes}).</source>
        <translation>{pattern} (sur {nodes}).</translation>
    </message>
    <message>
        <source>the latest runs of the jobs are unknown</source>
        <translation>les dernières exécutions des tâches sont inconnues</translation>
    </message>
    <message>
        <source>none of these jobs has failed or is stuck: {types}</source>
        <translation>aucune de ces tâches n’a échoué ni n’est bloquée : {types}</translation>
    </message>
    <message>
        <source>the status of the primary database server is unknown</source>
        <translation>l’état du serveur de base primaire est inconnu</translation>
    </message>
    <message>
        <source>no problem was found on the database servers: {nodes}</source>
        <translation>aucun problème n’a été trouvé sur les serveurs de base : {nodes}</translation>
    </message>
    <message>
        <source>the status of {nodes} is unknown without a working database.login</source>
        <translation>l’état de {nodes} est inconnu sans database.login valide</translation>
    </message>
    <message>
        <source>no replica streams from the primary</source>
        <translation>aucun réplica ne reçoit le flux du primaire</translation>
    </message>
    <message>
        <source>the slowest replica is {size} behind</source>
        <translation>le réplica le plus lent a {size} de retard</translation>
    </message>
    <message>
        <source>SqlSettings.MaxOpenConns of {nodes} is unknown</source>
        <translation>SqlSettings.MaxOpenConns de {nodes} est inconnu</translation>
    </message>
    <message>
        <source>the nodes may open {demand} connections, and the primary accepts {available}</source>
        <translation>les nœuds peuvent ouvrir {demand} connexions et le primaire en accepte {available}</translation>
    </message>
    <message>
        <source>session {pid} ({session}) has had a transaction open for {time}, which can block a migration</source>
        <translation>la session {pid} ({session}) a une transaction ouverte depuis {time}, ce qui peut bloquer une migration</translation>
    </message>
    <message>
        <source>the migration lock in db_lock is taken, so a starting node will wait for it</source>
        <translation>le verrou de migration dans db_lock est pris, un nœud qui démarre l’attendra</translation>
    </message>
    <message>
        <source>no dump runs, and no transaction is older than a minute</source>
        <translation>aucune sauvegarde ne tourne et aucune transaction n’a plus d’une minute</translation>
    </message>
    <message>
        <source>ClusterDiscovery cannot be read; grant the monitoring role SELECT on it</source>
        <translation>ClusterDiscovery est illisible ; accordez SELECT au rôle de supervision</translation>
    </message>
    <message>
        <source>more servers use this database than the cluster file lists: {hosts}</source>
        <translation>plus de serveurs utilisent cette base que le fichier de cluster n’en liste : {hosts}</translation>
    </message>
    <message>
        <source>ClusterDiscovery has no stale rows</source>
        <translation>ClusterDiscovery n’a aucune ligne périmée</translation>
    </message>
    <message>
        <source>ClusterDiscovery has stale rows, which starting nodes try to join: {hosts}</source>
        <translation>ClusterDiscovery a des lignes périmées, que les nœuds tentent de joindre au démarrage : {hosts}</translation>
    </message>
    <message>
        <source>the primary is tuned as Mattermost suggests</source>
        <translation>le primaire est réglé comme Mattermost le suggère</translation>
    </message>
    <message>
        <source>as a hint, these differ from what Mattermost suggests for 32 GB of memory (in brackets): {settings}</source>
        <translation>à titre indicatif, ceux-ci diffèrent des valeurs suggérées par Mattermost pour 32 Go de mémoire (entre parenthèses) : {settings}</translation>
    </message>
    <message>
        <source>Lower SqlSettings.MaxOpenConns or raise max_connections, unless a pooler stands between them.</source>
        <translation>Baissez SqlSettings.MaxOpenConns ou augmentez max_connections, sauf si un pooler s’intercale.</translation>
    </message>
    <message>
        <source>Wait until it ends before you start a new version.</source>
        <translation>Attendez la fin avant de démarrer une nouvelle version.</translation>
    </message>
    <message>
        <source>Stop forgotten servers, and delete the rows of those that are gone.</source>
        <translation>Arrêtez les serveurs oubliés et supprimez les lignes de ceux qui ont disparu.</translation>
    </message>
    <message>
        <source>The status of {server} has not been read since.</source>
        <translation>L’état de {server} n’a pas été lu depuis.</translation>
    </message>
    <message>
        <source>{server} is not a replica, or its replay is paused.</source>
        <translation>{server} n’est pas un réplica, ou son rejeu est suspendu.</translation>
    </message>
    <message>
        <source>{server} is not streaming.</source>
        <translation>{server} ne reçoit pas le flux.</translation>
    </message>
    <message>
        <source>{server} is {size} behind {primary}.</source>
        <translation>{server} a {size} de retard sur {primary}.</translation>
    </message>
    <message>
        <source>No primary answers to compare {server} with.</source>
        <translation>Aucun primaire ne répond auquel comparer {server}.</translation>
    </message>
    <message>
        <source>{server} is read-only.</source>
        <translation>{server} est en lecture seule.</translation>
    </message>
    <message>
        <source>{server} answers, and may take writes.</source>
        <translation>{server} répond et peut accepter des écritures.</translation>
    </message>
    <message>
        <source>{server} refuses connections.</source>
        <translation>{server} refuse les connexions.</translation>
    </message>
    <message>
        <source>{server} is silent, which does not prove that it is stopped. Override this only once its machine is switched off.</source>
        <translation>{server} est muet, ce qui ne prouve pas son arrêt. Ne passez outre qu’une fois sa machine éteinte.</translation>
    </message>
    <message>
        <source>Transactions that write on {server}: {count}.</source>
        <translation>Transactions qui écrivent sur {server} : {count}.</translation>
    </message>
    <message>
        <source>{server} still streams, so its primary may be running.</source>
        <translation>{server} reçoit encore le flux, son primaire tourne donc peut-être.</translation>
    </message>
    <message>
        <source>No other server answers as a primary.</source>
        <translation>Aucun autre serveur ne répond comme primaire.</translation>
    </message>
    <message>
        <source>{server} has left recovery and is on timeline {timeline}.</source>
        <translation>{server} a quitté la restauration et est sur la timeline {timeline}.</translation>
    </message>
    <message>
        <source>This output is from a database that {server} does not replicate.</source>
        <translation>Cette sortie vient d’une base que {server} ne réplique pas.</translation>
    </message>
    <message>
        <source>{server} has replayed the old primary&apos;s last checkpoint, so no commit is lost.</source>
        <translation>{server} a rejoué le dernier checkpoint de l’ancien primaire, aucun commit n’est perdu.</translation>
    </message>
    <message>
        <source>{server} has not replayed the old primary&apos;s last checkpoint. Promoting it now can lose commits.</source>
        <translation>{server} n’a pas rejoué le dernier checkpoint de l’ancien primaire. Le promouvoir maintenant peut perdre des commits.</translation>
    </message>
    <message>
        <source>{server} has caught up</source>
        <translation>{server} a rattrapé son retard</translation>
    </message>
    <message>
        <source>Nobody writes to {server}</source>
        <translation>Personne n’écrit sur {server}</translation>
    </message>
    <message>
        <source>{server} takes no writes</source>
        <translation>{server} n’accepte aucune écriture</translation>
    </message>
    <message>
        <source>No primary besides {server}</source>
        <translation>Aucun primaire hormis {server}</translation>
    </message>
    <message>
        <source>{server} is the primary</source>
        <translation>{server} est le primaire</translation>
    </message>
    <message>
        <source>This is not the English output of pg_controldata.</source>
        <translation>Ce n’est pas la sortie anglaise de pg_controldata.</translation>
    </message>
    <message>
        <source>The server was not shut down cleanly as a primary, so the replica may lack its last commits.</source>
        <translation>Le serveur n’a pas été arrêté proprement comme primaire, ses derniers commits peuvent manquer au réplica.</translation>
    </message>
    <message>
        <source>The server was shut down cleanly.</source>
        <translation>Le serveur a été arrêté proprement.</translation>
    </message>
    <message>
        <source>{release} needs {software} {version} or later, but the server runs {seen}. Upgrade it first.</source>
        <translation>{release} exige {software} {version} ou plus, mais le serveur est en {seen}. Mettez-le d’abord à niveau.</translation>
    </message>
    <message>
        <source>The migration lock cannot be read. The monitoring role needs SELECT on db_lock and db_migrations.</source>
        <translation>Le verrou de migration est illisible. Le rôle de supervision a besoin de SELECT sur db_lock et db_migrations.</translation>
    </message>
    <message>
        <source>No node holds the migration lock.</source>
        <translation>Aucun nœud ne tient le verrou de migration.</translation>
    </message>
    <message>
        <source>The migration lock is left over: nobody renews it. Starting nodes wait until {time} UTC, unless you delete its row from db_lock once no migration runs.</source>
        <translation>Le verrou de migration est orphelin : personne ne le renouvelle. Les nœuds attendront jusqu’à {time} UTC, sauf si vous supprimez sa ligne de db_lock quand aucune migration ne tourne.</translation>
    </message>
    <message>
        <source>A migration is running: its lock is alive. Do not stop the server.</source>
        <translation>Une migration est en cours : son verrou est renouvelé. N’arrêtez pas le serveur.</translation>
    </message>
    <message>
        <source>The migration lock is taken. Do not stop the server.</source>
        <translation>Le verrou de migration est pris. N’arrêtez pas le serveur.</translation>
    </message>
    <message>
        <source>Last finished migration: {migration}.</source>
        <translation>Dernière migration terminée : {migration}.</translation>
    </message>
    <message>
        <source>Index build on {table}: {phase}.</source>
        <translation>Construction d’index sur {table} : {phase}.</translation>
    </message>
    <message>
        <source>Statements wait for session {pid} ({session}).</source>
        <translation>Des requêtes attendent la session {pid} ({session}).</translation>
    </message>
    <message>
        <source>this computer cannot reach the database server {nodes} ({reason}), but the cluster reaches its database</source>
        <translation>cet ordinateur n’atteint pas le serveur de base {nodes} ({reason}), mais le cluster atteint sa base</translation>
    </message>
    <message numerus="yes">
        <source>the database server {nodes} is down: {reason}</source>
        <translation>
            <numerusform>le serveur de base {nodes} est en panne : {reason}</numerusform>
            <numerusform>les serveurs de base {nodes} sont en panne : {reason}</numerusform>
        </translation>
    </message>
    <message>
        <source>the database replica {replica} lags by {size}</source>
        <translation>le réplica {replica} a {size} de retard</translation>
    </message>
    <message>
        <source>the database replica {replica} lags by {lagSeconds}</source>
        <translation>le réplica {replica} a {lagSeconds} de retard</translation>
    </message>
    <message>
        <source>{connections} of {most} connections of the database pool {name} are in use on {nodes}</source>
        <translation>{connections} connexions sur {most} du pool {name} sont utilisées sur {nodes}</translation>
    </message>
    <message>
        <source>the database server {nodes} has no free connections</source>
        <translation>le serveur de base {nodes} n’a plus de connexion libre</translation>
    </message>
    <message>
        <source>{connections} of {most} connections are in use on the database server {nodes}</source>
        <translation>{connections} connexions sur {most} sont utilisées sur le serveur de base {nodes}</translation>
    </message>
    <message>
        <source>session {pid} ({session}) has blocked other statements on {nodes} for {waitedSeconds}</source>
        <translation>la session {pid} ({session}) bloque d’autres requêtes sur {nodes} depuis {waitedSeconds}</translation>
    </message>
    <message>
        <source>commits on {nodes} have waited {waitedSeconds} for a synchronous replica</source>
        <translation>les commits sur {nodes} attendent un réplica synchrone depuis {waitedSeconds}</translation>
    </message>
    <message>
        <source>the replication slot {name} on {nodes} has lost WAL that its replica needs</source>
        <translation>le slot de réplication {name} sur {nodes} a perdu des WAL dont son réplica a besoin</translation>
    </message>
    <message>
        <source>the unused replication slot {name} retains {size} of WAL on {nodes}</source>
        <translation>le slot de réplication inutilisé {name} retient {size} de WAL sur {nodes}</translation>
    </message>
    <message>
        <source>the status of {nodes} cannot be read: {detail}</source>
        <translation>l’état de {nodes} est illisible : {detail}</translation>
    </message>
    <message>
        <source>the status of {nodes} cannot be read: the role {user} is not a member of pg_monitor</source>
        <translation>l’état de {nodes} est illisible : le rôle {user} n’est pas membre de pg_monitor</translation>
    </message>
    <message>
        <source>See whether PostgreSQL answers on its own machine.
accepting connections: a firewall or listen_addresses keeps others out; rejecting connections: it is starting or stopping; no response: it is stopped or hangs.</source>
        <translation>Voyez si PostgreSQL répond sur sa machine.
accepting connections : un pare-feu ou listen_addresses bloque les autres ; rejecting connections : il démarre ou s’arrête ; no response : il est arrêté ou figé.</translation>
    </message>
    <message>
        <source>Read why it stopped, and check for a full disk.</source>
        <translation>Lisez pourquoi il s’est arrêté et vérifiez si le disque est plein.</translation>
    </message>
    <message>
        <source>If it was the primary and will not come back, promote a replica with the guide&apos;s database failover.</source>
        <translation>Si c’était le primaire et qu’il ne revient pas, promouvez un réplica avec la bascule du guide.</translation>
    </message>
    <message>
        <source>Start the primary again. If it will not come back, promote a replica with the guide&apos;s database failover.</source>
        <translation>Redémarrez le primaire. S’il ne revient pas, promouvez un réplica avec la bascule du guide.</translation>
    </message>
    <message>
        <source>Find out on each server who is connected. {newest} has the newest timeline, so it was promoted last.</source>
        <translation>Voyez sur chaque serveur qui est connecté. {newest} a la timeline la plus récente et a donc été promu en dernier.</translation>
    </message>
    <message>
        <source>Point all nodes to one server and stop the other. Dump it before you rebuild it as a replica, because it may hold rows of its own.</source>
        <translation>Dirigez tous les nœuds vers un serveur et arrêtez l’autre. Sauvegardez-le avant d’en faire un réplica, car il peut avoir ses propres lignes.</translation>
    </message>
    <message>
        <source>Find where writing was switched off. Managed services do this when the disk is full.</source>
        <translation>Cherchez où l’écriture a été désactivée. Les services gérés le font quand le disque est plein.</translation>
    </message>
    <message>
        <source>Check whether a limit such as max_connections was raised on the primary first.
A line from this pause: raise it here too and restart, because resuming would stop the server; no such line: somebody paused the replay.</source>
        <translation>Vérifiez si une limite comme max_connections a d’abord été relevée sur le primaire.
Une ligne de cette pause : relevez-la ici aussi et redémarrez, car reprendre arrêterait le serveur ; aucune ligne : quelqu’un a suspendu le rejeu.</translation>
    </message>
    <message>
        <source>Unless it was paused on purpose, resume the replay.</source>
        <translation>Reprenez le rejeu, sauf s’il a été suspendu exprès.</translation>
    </message>
    <message>
        <source>On the replica, see whether the WAL arrives.
paused is t: the replay is paused; waiting is large: its disk or a long query holds up the replay; waiting is 0: the network or the primary is slow.</source>
        <translation>Sur le réplica, voyez si les WAL arrivent.
paused vaut t : le rejeu est suspendu ; waiting est grand : son disque ou une longue requête le retarde ; waiting vaut 0 : le réseau ou le primaire est lent.</translation>
    </message>
    <message>
        <source>If it does not catch up, stop the nodes from reading from it. Until then users may miss what they just wrote.</source>
        <translation>S’il ne rattrape pas, empêchez les nœuds d’y lire. D’ici là, les utilisateurs peuvent ne pas voir ce qu’ils viennent d’écrire.</translation>
    </message>
    <message>
        <source>Read why it cannot stream.
could not connect: check the primary, its pg_hba.conf and the password; has already been removed: rebuild the replica.</source>
        <translation>Lisez pourquoi il ne reçoit pas le flux.
could not connect : vérifiez le primaire, son pg_hba.conf et le mot de passe ; has already been removed : reconstruisez le réplica.</translation>
    </message>
    <message>
        <source>See who holds the connections.
Many idle: lower the nodes&apos; pool sizes; many active: look for slow queries or a lock.</source>
        <translation>Voyez qui tient les connexions.
Beaucoup de idle : réduisez les pools des nœuds ; beaucoup de active : cherchez des requêtes lentes ou un verrou.</translation>
    </message>
    <message>
        <source>If the database is fast and has free connections, raise SqlSettings.MaxOpenConns.</source>
        <translation>Si la base est rapide et a des connexions libres, augmentez SqlSettings.MaxOpenConns.</translation>
    </message>
    <message>
        <source>A prepared transaction holds the lock. Ask its owner to commit it or roll it back.</source>
        <translation>Une transaction préparée tient le verrou. Demandez à son propriétaire de la valider ou de l’annuler.</translation>
    </message>
    <message>
        <source>See which replica is required, and bring it back.</source>
        <translation>Voyez quel réplica est exigé et rétablissez-le.</translation>
    </message>
    <message>
        <source>If it will not come back, let commits go on without it. A failover can then lose them.</source>
        <translation>S’il ne revient pas, laissez les commits continuer sans lui. Une bascule peut alors les perdre.</translation>
    </message>
    <message>
        <source>Check how much disk space is left, and start the replica that uses the slot.</source>
        <translation>Vérifiez l’espace disque restant et démarrez le réplica qui utilise le slot.</translation>
    </message>
    <message>
        <source>If that replica is gone for good, drop the slot.</source>
        <translation>Si ce réplica a disparu pour de bon, supprimez le slot.</translation>
    </message>
    <message>
        <source>Rebuild each index. Writes go on meanwhile. Repeating a migration does not repair it.</source>
        <translation>Reconstruisez chaque index. Les écritures continuent. Répéter une migration ne le répare pas.</translation>
    </message>
    <message>
        <source>Check database.login, database.name and database.tls in the cluster file, and that pg_hba.conf admits this computer.</source>
        <translation>Vérifiez database.login, database.name et database.tls dans le fichier de cluster, et que pg_hba.conf admet cet ordinateur.</translation>
    </message>
    <message>
        <source>On the primary, let the role read the statistics.</source>
        <translation>Sur le primaire, autorisez le rôle à lire les statistiques.</translation>
    </message>
    <message numerus="yes">
        <source>the database has no primary: {nodes} is a read-only replica</source>
        <translation>
            <numerusform>la base n’a pas de primaire : {nodes} est un réplica en lecture seule</numerusform>
            <numerusform>la base n’a pas de primaire : {nodes} sont des réplicas en lecture seule</numerusform>
        </translation>
    </message>
    <message>
        <source>no primary</source>
        <translation>aucun primaire</translation>
    </message>
    <message>
        <source>the database has more than one primary: {nodes} accept writes</source>
        <translation>la base a plusieurs primaires : {nodes} acceptent des écritures</translation>
    </message>
    <message>
        <source>more than one primary</source>
        <translation>plusieurs primaires</translation>
    </message>
    <message>
        <source>the primary database server {nodes} is set to read-only</source>
        <translation>le serveur de base primaire {nodes} est réglé en lecture seule</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>lecture seule</translation>
    </message>
    <message>
        <source>replica lags</source>
        <translation>réplica en retard</translation>
    </message>
    <message numerus="yes">
        <source>the database replica {nodes} is not streaming from a primary</source>
        <translation>
            <numerusform>le réplica {nodes} ne reçoit le flux d’aucun primaire</numerusform>
            <numerusform>les réplicas {nodes} ne reçoivent le flux d’aucun primaire</numerusform>
        </translation>
    </message>
    <message>
        <source>not streaming</source>
        <translation>pas de flux</translation>
    </message>
    <message>
        <source>database connections run out</source>
        <translation>connexions épuisées</translation>
    </message>
    <message>
        <source>statements are blocked</source>
        <translation>requêtes bloquées</translation>
    </message>
    <message>
        <source>unused replication slot</source>
        <translation>slot de réplication inutilisé</translation>
    </message>
    <message>
        <source>an interrupted build left invalid indexes on {nodes}: {indexes}</source>
        <translation>une construction interrompue a laissé des index invalides sur {nodes} : {indexes}</translation>
    </message>
    <message>
        <source>invalid index</source>
        <translation>index invalide</translation>
    </message>
    <message>
        <source>transaction ids on {nodes} approach wraparound: the oldest is {value} transactions old</source>
        <translation>les identifiants de transaction sur {nodes} approchent du rebouclage : le plus ancien date de {value} transactions</translation>
    </message>
    <message>
        <source>wraparound approaches</source>
        <translation>rebouclage proche</translation>
    </message>
    <message>
        <source>status cannot be read</source>
        <translation>état illisible</translation>
    </message>
    <message>
        <source>the latest {name} job failed</source>
        <translation>la dernière tâche {name} a échoué</translation>
    </message>
    <message>
        <source>Fix the cause, then run the job again from the System Console. The log of the node that ran it has the details.</source>
        <translation>Corrigez la cause, puis relancez la tâche depuis la System Console. Le journal de son nœud donne les détails.</translation>
    </message>
    <message>
        <source>Check that JobSettings.RunJobs is on for at least one node. If the job&apos;s node was restarted, cancel the job in the System Console and start it again.</source>
        <translation>Vérifiez que JobSettings.RunJobs est actif sur au moins un nœud. Si le nœud de la tâche a redémarré, annulez-la dans la System Console et relancez-la.</translation>
    </message>
    <message>
        <source>Test the connection under System Console &gt; Environment &gt; Elasticsearch. If it works, restart the node, because older versions connect only at startup.</source>
        <translation>Testez la connexion dans System Console &gt; Environment &gt; Elasticsearch. Si elle marche, redémarrez le nœud, car les anciennes versions ne se connectent qu’au démarrage.</translation>
    </message>
    <message>
        <source>job failed</source>
        <translation>tâche échouée</translation>
    </message>
    <message>
        <source>the latest {name} job has made no progress for {waitedSeconds}</source>
        <translation>la dernière tâche {name} n’avance plus depuis {waitedSeconds}</translation>
    </message>
    <message>
        <source>job is stuck</source>
        <translation>tâche bloquée</translation>
    </message>
    <message>
        <source>search engine not in use</source>
        <translation>moteur de recherche inutilisé</translation>
    </message>
    <message>
        <source>jobs</source>
        <translation>tâches</translation>
    </message>
    <message>
        <source>no login, so only reachability</source>
        <translation>pas d’identifiants, donc joignabilité seule</translation>
    </message>
    <message>
        <source>add database.login to the cluster file</source>
        <translation>ajoutez database.login au fichier de cluster</translation>
    </message>
    <message>
        <source>not verified, so whoever answers there can ask for the password in clear</source>
        <translation>non vérifié, quiconque y répond peut donc demander le mot de passe en clair</translation>
    </message>
    <message>
        <source>Add a search replica or a search engine.</source>
        <translation>Ajoutez un réplica ou un moteur de recherche.</translation>
    </message>
    <message>
        <source>Check that {newPrimary} can take over</source>
        <translation>Vérifier que {newPrimary} peut prendre le relais</translation>
    </message>
    <message>
        <source>Check the replicas, and that the licence includes them.</source>
        <translation>Vérifiez les réplicas, et que la licence les inclut.</translation>
    </message>
    <message>
        <source>It must be a copy of {oldPrimary} that has replayed everything. Under Patroni or a managed service, use its switchover instead of this procedure.</source>
        <translation>Ce doit être une copie de {oldPrimary} qui a tout rejoué. Sous Patroni ou un service géré, utilisez plutôt sa bascule.</translation>
    </message>
    <message>
        <source>Its old data stays beside the new copy, so the disk needs room for both. {newPrimary} must admit {replicationUser} for replication from there; a password goes into ~postgres/.pgpass. Point other replicas to {newPrimary} too.</source>
        <translation>Les anciennes données restent à côté de la copie, le disque doit contenir les deux. {newPrimary} doit admettre {replicationUser} pour la réplication depuis cette machine ; le mot de passe va dans ~postgres/.pgpass. Dirigez aussi les autres réplicas vers {newPrimary}.</translation>
    </message>
    <message>
        <source>Make {newPrimary} the primary of the database</source>
        <translation>Faire de {newPrimary} le primaire de la base</translation>
    </message>
    <message>
        <source>Nobody may write while the primary changes. Users cannot work until the nodes start again.</source>
        <translation>Personne ne doit écrire pendant le changement de primaire. Les utilisateurs sont bloqués jusqu’au redémarrage des nœuds.</translation>
    </message>
    <message>
        <source>Paste the output of pg_controldata. Or confirm that {oldPrimary} is stopped and cannot start as a primary again.</source>
        <translation>Collez la sortie de pg_controldata. Ou confirmez que {oldPrimary} est arrêté et ne peut pas redémarrer comme primaire.</translation>
    </message>
    <message>
        <source>Point {nodes} to {newPrimary} and start Mattermost</source>
        <translation>Diriger {nodes} vers {newPrimary} et démarrer Mattermost</translation>
    </message>
    <message>
        <source>PostgreSQL {1} is older than {2}, the minimum of this release</source>
        <translation>PostgreSQL {1} est antérieur à {2}, le minimum de cette version</translation>
    </message>
    <message>
        <source>Promote {newPrimary}</source>
        <translation>Promouvoir {newPrimary}</translation>
    </message>
    <message>
        <source>Put {newHost}:{newPort} into SqlSettings.DataSource and take {oldPrimary} out of the replica lists. If MM_CONFIG, MM_SQLSETTINGS_DATASOURCE or a pooler has the address, change it there before the start.</source>
        <translation>Mettez {newHost}:{newPort} dans SqlSettings.DataSource et retirez {oldPrimary} des listes de réplicas. Si MM_CONFIG, MM_SQLSETTINGS_DATASOURCE ou un pooler a l’adresse, changez-la là avant le démarrage.</translation>
    </message>
    <message>
        <source>Rebuild {oldPrimary} as a replica</source>
        <translation>Reconstruire {oldPrimary} comme réplica</translation>
    </message>
    <message>
        <source>SqlSettings.MaxIdleConns ({1}) is above MaxOpenConns ({2})</source>
        <translation>SqlSettings.MaxIdleConns ({1}) dépasse MaxOpenConns ({2})</translation>
    </message>
    <message>
        <source>SqlSettings.MaxOpenConns is only {1} for {2} users</source>
        <translation>SqlSettings.MaxOpenConns n’est que de {1} pour {2} utilisateurs</translation>
    </message>
    <message>
        <source>SqlSettings.QueryTimeout lets a slow query hold its connection for {1} s</source>
        <translation>SqlSettings.QueryTimeout laisse une requête lente tenir sa connexion {1} s</translation>
    </message>
    <message>
        <source>Start {oldPrimary} as the primary again.</source>
        <translation>Redémarrez {oldPrimary} comme primaire.</translation>
    </message>
    <message>
        <source>Stop the old primary {oldPrimary}</source>
        <translation>Arrêter l’ancien primaire {oldPrimary}</translation>
    </message>
    <message>
        <source>The answer is t.</source>
        <translation>La réponse est t.</translation>
    </message>
    <message>
        <source>The cluster state is &quot;shut down&quot;.</source>
        <translation>L’état du cluster est « shut down ».</translation>
    </message>
    <message>
        <source>The copy can take hours for a large database.</source>
        <translation>La copie peut prendre des heures pour une grande base.</translation>
    </message>
    <message>
        <source>The file standby.signal keeps it read-only if anything starts it again. The commands are for Debian and Ubuntu; elsewhere, create that file in the data directory and stop the service.</source>
        <translation>Le fichier standby.signal le garde en lecture seule s’il est redémarré. Les commandes valent pour Debian et Ubuntu ; ailleurs, créez ce fichier dans le répertoire de données et arrêtez le service.</translation>
    </message>
    <message>
        <source>There is no way back after this step.</source>
        <translation>Aucun retour n’est possible après cette étape.</translation>
    </message>
    <message>
        <source>Upgrade PostgreSQL.</source>
        <translation>Mettez PostgreSQL à niveau.</translation>
    </message>
    <message>
        <source>Vacuum the table, and check that autovacuum runs.</source>
        <translation>Lancez vacuum sur la table et vérifiez qu’autovacuum tourne.</translation>
    </message>
    <message>
        <source>read replicas are configured, but {nodes} had no connection to any</source>
        <translation>des réplicas de lecture sont configurés, mais sans aucune connexion depuis {nodes}</translation>
    </message>
    <message>
        <source>the nodes may open {1} connections at once, as after a failover</source>
        <translation>les nœuds peuvent ouvrir {1} connexions d’un coup, comme après une bascule</translation>
    </message>
    <message>
        <source>the posts table has {1} dead rows and was not vacuumed for {2} days</source>
        <translation>la table posts a {1} lignes mortes et aucun vacuum depuis {2} jours</translation>
    </message>
    <message>
        <source>{1} posts are searched in the database without a search replica</source>
        <translation>{1} messages sont cherchés dans la base sans réplica de recherche</translation>
    </message>
    <message>
        <source>{oldPrimary} does not answer, so its last commits may be lost. Is {newPrimary} the most recent replica, and do you accept that?</source>
        <translation>{oldPrimary} ne répond pas, ses derniers commits peuvent être perdus. {newPrimary} est-il le réplica le plus récent, et l’acceptez-vous ?</translation>
    </message>
    <message>
        <source>Kubernetes has finished the change</source>
        <translation>Kubernetes a terminé la modification</translation>
    </message>
    <message>
        <source>The update job failed: {detail}</source>
        <translation>La tâche de mise à jour a échoué : {detail}</translation>
    </message>
    <message>
        <source>The image is {image}.</source>
        <translation>L’image est {image}.</translation>
    </message>
    <message>
        <source>{node} fails: {detail}</source>
        <translation>{node} échoue : {detail}</translation>
    </message>
    <message>
        <source>The rollout is paused, or has passed its deadline.</source>
        <translation>Le déploiement est suspendu ou a dépassé son délai.</translation>
    </message>
    <message>
        <source>Kubernetes does not report the change as complete yet.</source>
        <translation>Kubernetes n’indique pas encore que la modification est terminée.</translation>
    </message>
    <message>
        <source>Pods up to date and ready: {done} of {wanted}. Other pods: {others}.</source>
        <translation>Pods à jour et prêts : {done} sur {wanted}. Autres pods : {others}.</translation>
    </message>
    <message>
        <source>There is no current answer from Kubernetes.</source>
        <translation>Il n’y a pas de réponse récente de Kubernetes.</translation>
    </message>
    <message>
        <source>Pods left: {others}.</source>
        <translation>Pods restants : {others}.</translation>
    </message>
    <message>
        <source>The update job&apos;s log ends with:</source>
        <translation>Le journal de la tâche de mise à jour se termine par :</translation>
    </message>
    <message>
        <source>the Kubernetes API server cannot be reached</source>
        <translation>le serveur d’API Kubernetes est injoignable</translation>
    </message>
    <message>
        <source>the program kubectl is not installed, or not in the PATH</source>
        <translation>le programme kubectl n’est pas installé ou pas dans le PATH</translation>
    </message>
    <message>
        <source>the program kubectl has ended</source>
        <translation>le programme kubectl s’est arrêté</translation>
    </message>
    <message>
        <source>your kubeconfig cannot be read, or lacks this context</source>
        <translation>votre kubeconfig est illisible ou ne contient pas ce contexte</translation>
    </message>
    <message>
        <source>nobody has agreed yet to run kubectl for this API server</source>
        <translation>personne n’a encore accepté d’exécuter kubectl pour ce serveur d’API</translation>
    </message>
    <message>
        <source>your Kubernetes login has expired or is refused</source>
        <translation>votre connexion à Kubernetes a expiré ou est refusée</translation>
    </message>
    <message>
        <source>your Kubernetes login lacks a right</source>
        <translation>il manque un droit à votre compte Kubernetes</translation>
    </message>
    <message>
        <source>Kubernetes refuses the request</source>
        <translation>Kubernetes refuse la requête</translation>
    </message>
    <message>
        <source>the container {container} of {nodes} cannot start ({reason})</source>
        <translation>le conteneur {container} de {nodes} ne peut pas démarrer ({reason})</translation>
    </message>
    <message>
        <source>the container {container} of {nodes} is in a crash loop, with exit status {exitCode}</source>
        <translation>le conteneur {container} de {nodes} plante en boucle, avec le code de sortie {exitCode}</translation>
    </message>
    <message>
        <source>the container {container} of {nodes} was killed for lack of memory</source>
        <translation>le conteneur {container} de {nodes} a été tué par manque de mémoire</translation>
    </message>
    <message>
        <source>the image {image} cannot be pulled for {nodes}</source>
        <translation>l’image {image} ne peut pas être téléchargée pour {nodes}</translation>
    </message>
    <message>
        <source>Kubernetes finds no machine for {nodes}</source>
        <translation>Kubernetes ne trouve aucune machine pour {nodes}</translation>
    </message>
    <message>
        <source>Kubernetes sends no users to {nodes} (not ready)</source>
        <translation>Kubernetes n’envoie aucun utilisateur vers {nodes} (pas prêt)</translation>
    </message>
    <message>
        <source>the workload is scaled to zero pods</source>
        <translation>la charge de travail est réduite à zéro pod</translation>
    </message>
    <message>
        <source>no pod in the namespace {namespace} matches {selector}</source>
        <translation>aucun pod de l’espace de noms {namespace} ne correspond à {selector}</translation>
    </message>
    <message>
        <source>pods are missing: {ready} of {wanted} ready</source>
        <translation>il manque des pods : {ready} sur {wanted} prêts</translation>
    </message>
    <message>
        <source>the operator&apos;s update job failed</source>
        <translation>la tâche de mise à jour de l’opérateur a échoué</translation>
    </message>
    <message>
        <source>the rollout has passed its progress deadline</source>
        <translation>le déploiement a dépassé son délai de progression</translation>
    </message>
    <message>
        <source>Make this command work in your terminal. Rollcall uses the same kubectl and login, and tries again by itself.</source>
        <translation>Faites fonctionner cette commande dans votre terminal. Rollcall utilise le même kubectl et le même compte, et réessaie tout seul.</translation>
    </message>
    <message>
        <source>Agree in the window, or run rollcall trust with the cluster file.</source>
        <translation>Acceptez dans la fenêtre, ou exécutez rollcall trust avec le fichier du cluster.</translation>
    </message>
    <message>
        <source>Compare your rights with the Role on the Kubernetes page of the help.</source>
        <translation>Comparez vos droits au Role de la page Kubernetes de l’aide.</translation>
    </message>
    <message>
        <source>Read why the container ended last time.</source>
        <translation>Lisez pourquoi le conteneur s’est arrêté la dernière fois.</translation>
    </message>
    <message>
        <source>Look at the container&apos;s memory limit, and raise it where the workload is defined.</source>
        <translation>Consultez la limite de mémoire du conteneur et augmentez-la dans la définition de la charge de travail.</translation>
    </message>
    <message>
        <source>Compare the labels and counts with the cluster file.</source>
        <translation>Comparez les labels et les nombres au fichier du cluster.</translation>
    </message>
    <message>
        <source>Fix the cause or set the old version again. Kubernetes does not roll back by itself.</source>
        <translation>Corrigez la cause ou remettez l’ancienne version. Kubernetes ne revient pas en arrière tout seul.</translation>
    </message>
    <message>
        <source>Read the job&apos;s log. The schema may already have changed in part.</source>
        <translation>Lisez le journal de la tâche. Le schéma a peut-être déjà changé en partie.</translation>
    </message>
    <message>
        <source>After fixing the cause, delete the job so that the operator runs it again.</source>
        <translation>Après avoir corrigé la cause, supprimez la tâche pour que l’opérateur la relance.</translation>
    </message>
    <message>
        <source>Kubernetes cannot be read</source>
        <translation>Kubernetes illisible</translation>
    </message>
    <message>
        <source>pods are missing</source>
        <translation>pods manquants</translation>
    </message>
    <message>
        <source>rollout is stuck</source>
        <translation>déploiement bloqué</translation>
    </message>
    <message>
        <source>Read the pod&apos;s state and the events at the end.</source>
        <translation>Lisez l’état du pod et les événements à la fin.</translation>
    </message>
    <message>
        <source>Read the end of the pod&apos;s log.</source>
        <translation>Lisez la fin du journal du pod.</translation>
    </message>
    <message>
        <source>Delete the pod so that Kubernetes makes a new one. Its log is lost with it.</source>
        <translation>Supprimez le pod pour que Kubernetes en crée un nouveau. Son journal disparaît avec lui.</translation>
    </message>
    <message>
        <source>Read the recent warnings of the namespace.</source>
        <translation>Lisez les avertissements récents de l’espace de noms.</translation>
    </message>
    <message>
        <source>your login of the kubectl context {name}</source>
        <translation>vos identifiants du contexte kubectl {name}</translation>
    </message>
    <message>
        <source>for the pods {value}</source>
        <translation>pour les pods {value}</translation>
    </message>
    <message>
        <source>Change the configuration with a short downtime</source>
        <translation>Modifier la configuration avec une courte interruption</translation>
    </message>
    <message>
        <source>Keep the old image for a few days</source>
        <translation>Garder l’ancienne image quelques jours</translation>
    </message>
    <message>
        <source>Kubernetes follows the workload&apos;s strategy. With Recreate, users cannot work meanwhile. Logs vanish with their pods.</source>
        <translation>Kubernetes suit la stratégie de la charge de travail. Avec Recreate, les utilisateurs ne peuvent pas travailler entre-temps. Les journaux disparaissent avec leurs pods.</translation>
    </message>
    <message>
        <source>Pulling changes nothing yet, and later saves time while the node is away.</source>
        <translation>Le téléchargement ne change encore rien et fait gagner du temps pendant l’absence du nœud.</translation>
    </message>
    <message>
        <source>Remove the container {service} and create it again with the tag {to} and the same volumes and options. Do not start it yet. With install.composeFiles in the cluster file, this step has commands.</source>
        <translation>Supprimez le conteneur {service} et recréez-le avec le tag {to} et les mêmes volumes et options. Ne le démarrez pas encore. Avec install.composeFiles dans le fichier du cluster, cette étape a des commandes.</translation>
    </message>
    <message>
        <source>Replace all pods</source>
        <translation>Remplacer tous les pods</translation>
    </message>
    <message>
        <source>Restart with a short downtime</source>
        <translation>Redémarrer avec une courte interruption</translation>
    </message>
    <message>
        <source>Revert that commit.</source>
        <translation>Annulez ce commit.</translation>
    </message>
    <message>
        <source>Set the version back to {from}. The schema stays as it is.</source>
        <translation>Remettez la version à {from}. Le schéma reste tel quel.</translation>
    </message>
    <message>
        <source>Set the version to {to}</source>
        <translation>Passer la version à {to}</translation>
    </message>
    <message>
        <source>Start the pods</source>
        <translation>Démarrer les pods</translation>
    </message>
    <message>
        <source>Stop all pods</source>
        <translation>Arrêter tous les pods</translation>
    </message>
    <message>
        <source>The database schema moves as soon as the version is set, and nothing asks again. Logs vanish with their pods. If Helm manages this, set the version in its values too.</source>
        <translation>Le schéma de la base change dès que la version est définie, sans autre confirmation. Les journaux disparaissent avec leurs pods. Si Helm gère l’installation, définissez aussi la version dans ses valeurs.</translation>
    </message>
    <message>
        <source>The image with the tag {to}. If it is missing, make the Compose files take the tag from MATTERMOST_IMAGE_TAG in .env.</source>
        <translation>L’image avec le tag {to}. Si elle manque, faites lire le tag aux fichiers Compose depuis MATTERMOST_IMAGE_TAG dans .env.</translation>
    </message>
    <message>
        <source>The new container exists and is stopped.</source>
        <translation>Le nouveau conteneur existe et est arrêté.</translation>
    </message>
    <message>
        <source>The new image can stay.</source>
        <translation>La nouvelle image peut rester.</translation>
    </message>
    <message>
        <source>The next start makes a new container from this image. The volumes stay.</source>
        <translation>Le prochain démarrage crée un conteneur à partir de cette image. Les volumes restent.</translation>
    </message>
    <message>
        <source>Upgrade to {to} on Kubernetes</source>
        <translation>Mettre à niveau vers {to} sur Kubernetes</translation>
    </message>
    <message>
        <source>Users cannot work until it runs again.</source>
        <translation>Les utilisateurs ne peuvent pas travailler avant le redémarrage.</translation>
    </message>
    <message>
        <source>Watch the pods for a while</source>
        <translation>Surveiller les pods un moment</translation>
    </message>
    <message>
        <source>You need it and the dump to go back.</source>
        <translation>Elle est nécessaire, avec la sauvegarde, pour revenir en arrière.</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: image: {repository}:{to}</source>
        <translation>{manager} annulerait une modification manuelle. Validez cette ligne, et Rollcall surveille : image: {repository}:{to}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: replicas: 0</source>
        <translation>{manager} annulerait une modification manuelle. Validez cette ligne, et Rollcall surveille : replicas: 0</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: replicas: {replicas}</source>
        <translation>{manager} annulerait une modification manuelle. Validez cette ligne, et Rollcall surveille : replicas: {replicas}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: version: {to}</source>
        <translation>{manager} annulerait une modification manuelle. Validez cette ligne, et Rollcall surveille : version: {to}</translation>
    </message>
    <message>
        <source>{server} is {size} behind the replica {newest}. Fail over to {newest} instead.</source>
        <translation>{server} a {size} de retard sur le réplica {newest}. Basculez plutôt vers {newest}.</translation>
    </message>
    <message>
        <source>{server} and {primary} are both primaries. Stop {server} now: what is written to it will be lost.</source>
        <translation>{server} et {primary} sont tous deux primaires. Arrêtez {server} maintenant : ce qui y est écrit sera perdu.</translation>
    </message>
    <message>
        <source>lag is unknown without the primary</source>
        <translation>le retard est inconnu sans le primaire</translation>
    </message>
    <message>
        <source>add it to database.servers</source>
        <translation>ajoutez-le à database.servers</translation>
    </message>
    <message>
        <source>The change is held up: {detail}</source>
        <translation>La modification est bloquée : {detail}</translation>
    </message>
    <message>
        <source>The update job, which migrates the database, has not finished.</source>
        <translation>La tâche de mise à jour, qui migre la base de données, n’est pas terminée.</translation>
    </message>
    <message>
        <source>the change of the pods is held up</source>
        <translation>la modification des pods est bloquée</translation>
    </message>
    <message>
        <source>nginx refused its configuration</source>
        <translation>nginx a refusé sa configuration</translation>
    </message>
    <message>
        <source>See where the service leads.
No endpoints: its selector matches no ready pod; the pods&apos; addresses: check the service and port that the ingress names.</source>
        <translation>Regardez où mène le service.
Aucun endpoint&#xa0;: son sélecteur ne correspond à aucun pod prêt&#xa0;; les adresses des pods&#xa0;: vérifiez le service et le port indiqués dans l’ingress.</translation>
    </message>
    <message>
        <source>planned work on the pods is under way</source>
        <translation>une intervention planifiée est en cours sur les pods</translation>
    </message>
    <message>
        <source>Correct what the line names, until nginx -t accepts it. A running nginx keeps its old configuration; a stopped one cannot start.</source>
        <translation>Corrigez ce que cite la ligne jusqu’à ce que nginx -t l’accepte. Un nginx en marche garde son ancienne configuration ; arrêté, il ne peut pas démarrer.</translation>
    </message>
    <message>
        <source>jobs run on the job server {name}</source>
        <translation>les tâches s’exécutent sur le serveur de tâches {name}</translation>
    </message>
    <message>
        <source>the job server {name} has no ready pod</source>
        <translation>le serveur de tâches {name} n’a aucun pod prêt</translation>
    </message>
    <message>
        <source>the guide leaves out other workloads that run Mattermost: {names}; stop and upgrade them yourself if they use the same database</source>
        <translation>le guide ignore d’autres charges de travail qui exécutent Mattermost : {names} ; arrêtez-les et mettez-les à niveau vous-même si elles utilisent la même base de données</translation>
    </message>
    <message>
        <source>no other Deployment of this installation was found</source>
        <translation>aucun autre Deployment de cette installation n’a été trouvé</translation>
    </message>
    <message>
        <source>the job server {name} runs {image}, but the pods run {wanted}</source>
        <translation>le serveur de tâches {name} exécute {image}, mais les pods exécutent {wanted}</translation>
    </message>
    <message>
        <source>the job server {name} has the same version as the pods</source>
        <translation>le serveur de tâches {name} a la même version que les pods</translation>
    </message>
    <message>
        <source>the operator reports the installation as stable</source>
        <translation>l’opérateur signale l’installation comme stable</translation>
    </message>
    <message>
        <source>the operator does not report the installation as stable, so the guide judges by the Deployment and its pods alone</source>
        <translation>l’opérateur ne signale pas l’installation comme stable, le guide se fonde donc uniquement sur le Deployment et ses pods</translation>
    </message>
    <message>
        <source>If no change is under way, read the operator&apos;s log. It may not find the Ingress by its labels, or the load balancer may have no address.</source>
        <translation>Si aucune modification n’est en cours, lisez le journal de l’opérateur. Il ne trouve peut-être pas l’Ingress par ses labels, ou le répartiteur de charge n’a pas d’adresse.</translation>
    </message>
    <message>
        <source>{server} is a primary, but its commits wait for a synchronous replica. Connect one, or run this there to do without one for now: {command}</source>
        <translation>{server} est primaire, mais ses commits attendent un réplica synchrone. Connectez-en un, ou exécutez-y ceci pour vous en passer pour l’instant : {command}</translation>
    </message>
    <message>
        <source>synchronous_standby_names is empty on {server}.</source>
        <translation>synchronous_standby_names est vide sur {server}.</translation>
    </message>
    <message>
        <source>synchronous_standby_names is set on {server}, and no commit waits for a missing replica.</source>
        <translation>synchronous_standby_names est défini sur {server}, et aucun commit n’attend un réplica manquant.</translation>
    </message>
    <message>
        <source>Users keep being served</source>
        <translation>Le service reste assuré</translation>
    </message>
    <message>
        <source>{server} replicates synchronously</source>
        <translation>{server} réplique de façon synchrone</translation>
    </message>
    <message>
        <source>All new connections through the proxy reached {node}, and none reached {nodes}. That is normal only if the proxy keeps each client on one node (ip_hash).</source>
        <translation>Toutes les nouvelles connexions via le proxy ont atteint {node}, et aucune n’a atteint {nodes}. Ce n’est normal que si le proxy lie chaque client à un nœud (ip_hash).</translation>
    </message>
    <message>
        <source>The proxy leads to {node}.</source>
        <translation>Le proxy mène à {node}.</translation>
    </message>
    <message>
        <source>The proxy keeps this computer on {node}, and too few requests were counted to tell where it sends users.</source>
        <translation>Le proxy lie cet ordinateur à {node}, et trop peu de requêtes ont été comptées pour savoir où il envoie les utilisateurs.</translation>
    </message>
    <message>
        <source>The job server {name} still has the image {image}.</source>
        <translation>Le serveur de tâches {name} a encore l’image {image}.</translation>
    </message>
    <message>
        <source>The new pods of the job server {name} are not ready.</source>
        <translation>Les nouveaux pods du serveur de tâches {name} ne sont pas prêts.</translation>
    </message>
    <message>
        <source>The selector does not find exactly one Deployment or StatefulSet.</source>
        <translation>Le sélecteur ne trouve pas exactement un Deployment ou StatefulSet.</translation>
    </message>
    <message>
        <source>The job server {name} is still running.</source>
        <translation>Le serveur de tâches {name} tourne encore.</translation>
    </message>
    <message>
        <source>The operator does not report the installation as stable yet.</source>
        <translation>L’opérateur ne signale pas encore l’installation comme stable.</translation>
    </message>
    <message>
        <source>The operator reports the installation as stable.</source>
        <translation>L’opérateur signale l’installation comme stable.</translation>
    </message>
    <message>
        <source>What blocks it</source>
        <translation>Ce qui bloque</translation>
    </message>
    <message>
        <source>Another procedure is running on this cluster. Finish or abort it in its window or terminal first.</source>
        <translation>Une autre procédure est en cours sur ce cluster. Terminez-la ou abandonnez-la d’abord dans sa fenêtre ou son terminal.</translation>
    </message>
    <message>
        <source>“{title}” is already running on this cluster. Finish or abort it in its window or terminal, or close that first.</source>
        <translation>La procédure «&#xa0;{title}&#xa0;» est déjà en cours sur ce cluster. Terminez-la ou abandonnez-la dans sa fenêtre ou son terminal, ou fermez d’abord celui-ci.</translation>
    </message>
    <message>
        <source>“{title}” was interrupted and has left this cluster half changed. Finish or abort it first.</source>
        <translation>La procédure «&#xa0;{title}&#xa0;» a été interrompue et a laissé ce cluster à moitié modifié. Terminez-la ou abandonnez-la d’abord.</translation>
    </message>
    <message>
        <source>To resume it:</source>
        <translation>Pour la reprendre&#xa0;:</translation>
    </message>
    <message>
        <source>To abort it:</source>
        <translation>Pour l’abandonner&#xa0;:</translation>
    </message>
    <message>
        <source>No incident began while the guide was watching.</source>
        <translation>Aucun incident n’a débuté pendant que le guide surveillait.</translation>
    </message>
    <message>
        <source>Put another node back into the proxy before you take this one out.</source>
        <translation>Remettez un autre nœud dans le proxy avant de retirer celui-ci.</translation>
    </message>
    <message>
        <source>Requests through the proxy are failing.</source>
        <translation>Les requêtes via le proxy échouent.</translation>
    </message>
    <message>
        <source>Check the proxy and the nodes that should serve.</source>
        <translation>Vérifiez le proxy et les nœuds censés assurer le service.</translation>
    </message>
    <message>
        <source>Requests through the proxy began to fail after the last change. Undo it now.</source>
        <translation>Les requêtes via le proxy échouent depuis la dernière modification. Annulez-la maintenant.</translation>
    </message>
    <message>
        <source>Requests through the proxy are failing. If you have run this step, undo it now.</source>
        <translation>Les requêtes via le proxy échouent. Si vous avez exécuté cette étape, annulez-la maintenant.</translation>
    </message>
    <message>
        <source>reads on the replica {nodes} have waited {waitedSeconds} for a lock that was taken on the primary</source>
        <translation>les lectures sur le réplica {nodes} attendent depuis {waitedSeconds} un verrou pris sur le primaire</translation>
    </message>
    <message>
        <source>a background process ({process}) has blocked statements on {nodes} for {waitedSeconds}</source>
        <translation>un processus d’arrière-plan ({process}) bloque des requêtes sur {nodes} depuis {waitedSeconds}</translation>
    </message>
    <message>
        <source>statements on {nodes} have waited {waitedSeconds} for a lock</source>
        <translation>des requêtes sur {nodes} attendent un verrou depuis {waitedSeconds}</translation>
    </message>
    <message>
        <source>session {pid} ({session}) has had a transaction open for {transactionSeconds} and has blocked other statements on {nodes} for at least {waitedSeconds}</source>
        <translation>la session {pid} ({session}) a une transaction ouverte depuis {transactionSeconds} et bloque d’autres requêtes sur {nodes} depuis au moins {waitedSeconds}</translation>
    </message>
    <message>
        <source>See which table is locked. Do not end the replay process that holds the lock: that stops the replica.</source>
        <translation>Voyez quelle table est verrouillée. Ne mettez pas fin au processus de rejeu qui détient le verrou : cela arrête le réplica.</translation>
    </message>
    <message>
        <source>On the primary, look in pg_locks for the session with an AccessExclusiveLock on that table. If there is none, the replica is behind and has yet to replay the end of that transaction.</source>
        <translation>Sur le primaire, cherchez dans pg_locks la session qui détient un AccessExclusiveLock sur cette table. S’il n’y en a pas, le réplica est en retard et n’a pas encore rejoué la fin de cette transaction.</translation>
    </message>
    <message>
        <source>See what the process is doing, and let it finish. If the waiting statement is a schema change, cancel that and repeat it later.</source>
        <translation>Voyez ce que fait le processus et laissez-le terminer. Si la requête en attente modifie le schéma, annulez-la et relancez-la plus tard.</translation>
    </message>
    <message>
        <source>Follow blocked_by to a session that has no row of its own. That one holds up the others.</source>
        <translation>Suivez blocked_by jusqu’à une session qui n’a pas sa propre ligne. C’est elle qui retient les autres.</translation>
    </message>
    <message>
        <source>End it, unless it is one of PostgreSQL&apos;s own processes, such as autovacuum or a walsender. Then vacuum. At about two billion, PostgreSQL refuses writes.</source>
        <translation>Mettez-y fin, sauf s’il s’agit d’un processus de PostgreSQL, comme autovacuum ou un walsender. Lancez ensuite vacuum. Vers deux milliards, PostgreSQL refuse les écritures.</translation>
    </message>
    <message>
        <source>Continue the rollback. Until it is done, requests may behave differently from node to node.</source>
        <translation>Poursuivez le retour arrière. D’ici la fin, les requêtes peuvent se comporter différemment selon le nœud.</translation>
    </message>
    <message>
        <source>the rollback from {from} to {to} is in progress, and the nodes run both</source>
        <translation>le retour arrière de {from} vers {to} est en cours, et les deux versions coexistent</translation>
    </message>
    <message>
        <source>rollback in progress</source>
        <translation>retour arrière en cours</translation>
    </message>
    <message>
        <source>the upgrade has stalled</source>
        <translation>la mise à niveau n’avance plus</translation>
    </message>
    <message>
        <source>a rollback is under way</source>
        <translation>un retour arrière est en cours</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is stopped for the rollback</source>
        <translation>
            <numerusform>{nodes} est arrêté pour le retour arrière</numerusform>
            <numerusform>{nodes} sont arrêtés pour le retour arrière</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is being rolled back</source>
        <translation>
            <numerusform>{nodes} est en cours de retour arrière</numerusform>
            <numerusform>{nodes} sont en cours de retour arrière</numerusform>
        </translation>
    </message>
    <message>
        <source>the rollback has stalled</source>
        <translation>le retour arrière n’avance plus</translation>
    </message>
    <message>
        <source>the planned work has stalled</source>
        <translation>l’intervention planifiée n’avance plus</translation>
    </message>
    <message>
        <source>A variable in the container&apos;s environment overrides the configuration. If there is one for {keys}, the command names it and opens .env. Change it there, or in the Compose file if that has the value.</source>
        <translation>Une variable d’environnement du conteneur prime sur la configuration. S’il en existe une pour {keys}, la commande la nomme et ouvre .env. Modifiez-la à cet endroit, ou dans le fichier Compose si la valeur s’y trouve.</translation>
    </message>
    <message>
        <source>Change the variables that override these settings</source>
        <translation>Modifier les variables qui priment sur ces paramètres</translation>
    </message>
    <message>
        <source>Does the proxy send users to {serving}?</source>
        <translation>Le proxy envoie-t-il des utilisateurs à {serving}&#xa0;?</translation>
    </message>
    <message>
        <source>If the first command fails without output, too few of the listed replicas stream from {newPrimary}. It then changes nothing, because commits would hang.</source>
        <translation>Si la première commande échoue sans rien afficher, trop peu des réplicas listés répliquent depuis {newPrimary}. Elle ne change alors rien, car les commits resteraient bloqués.</translation>
    </message>
    <message>
        <source>Is every variable that it named changed or removed?</source>
        <translation>Toutes les variables nommées sont-elles modifiées ou supprimées ?</translation>
    </message>
    <message>
        <source>No output if no variable overrides them.</source>
        <translation>Aucune sortie si aucune variable ne prime sur eux.</translation>
    </message>
    <message>
        <source>Put the old .env back on {nodes}. Undo changes to a Compose file by hand first.</source>
        <translation>Restaurez l’ancien .env sur {nodes}. Annulez d’abord à la main les modifications d’un fichier Compose.</translation>
    </message>
    <message>
        <source>Restore synchronous replication</source>
        <translation>Rétablir la réplication synchrone</translation>
    </message>
    <message>
        <source>The target and its port, which are saved for putting it back. If there is none or more than one, nothing is taken out: correct proxyName, or add the port as in i-0abc,Port=8065. These commands are untried: they follow AWS&apos;s reference.</source>
        <translation>La cible et son port, enregistrés pour la remettre ensuite. S’il n’y en a aucune ou plusieurs, rien n’est retiré : corrigez proxyName, ou ajoutez le port comme dans i-0abc,Port=8065. Ces commandes n’ont pas été essayées : elles suivent la référence d’AWS.</translation>
    </message>
    <message>
        <source>Until now, a crash of {newPrimary} could lose commits. PostgreSQL recognises a synchronous replica by its application_name, and {oldPrimary} now streams as {oldSlot}. The setting becomes: {standbyNames}</source>
        <translation>Jusqu’ici, un plantage de {newPrimary} pouvait faire perdre des commits. PostgreSQL reconnaît un réplica synchrone à son application_name, et {oldPrimary} réplique désormais sous le nom {oldSlot}. Le paramètre devient : {standbyNames}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit these lines, and Rollcall watches: replicas: {replicas} and, under jobServer, dedicatedJobServer: true</source>
        <translation>{manager} annulerait une modification manuelle. Validez ces lignes, et Rollcall surveille : replicas: {replicas} et, sous jobServer, dedicatedJobServer: true</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit these lines, and Rollcall watches: replicas: {replicas} for {workload}, and replicas: {jobReplicas} for {jobServer}</source>
        <translation>{manager} annulerait une modification manuelle. Validez ces lignes, et Rollcall surveille : replicas: {replicas} pour {workload}, et replicas: {jobReplicas} pour {jobServer}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line for both {workload} and {jobServer}, and Rollcall watches: image: {repository}:{to}</source>
        <translation>{manager} annulerait une modification manuelle. Validez cette ligne pour {workload} et {jobServer}, et Rollcall surveille : image: {repository}:{to}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line for both {workload} and {jobServer}, and Rollcall watches: replicas: 0</source>
        <translation>{manager} annulerait une modification manuelle. Validez cette ligne pour {workload} et {jobServer}, et Rollcall surveille : replicas: 0</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. If the resource has size, remove it, because it overrides replicas. Commit these lines, and Rollcall watches: replicas: 0 and, under jobServer, dedicatedJobServer: false</source>
        <translation>{manager} annulerait une modification manuelle. Si la ressource contient size, retirez-le, car il prime sur replicas. Validez ces lignes, et Rollcall surveille : replicas: 0 et, sous jobServer, dedicatedJobServer: false</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. If the resource has size, remove it, because it overrides replicas. Commit this line, and Rollcall watches: replicas: 0</source>
        <translation>{manager} annulerait une modification manuelle. Si la ressource contient size, retirez-le, car il prime sur replicas. Validez cette ligne, et Rollcall surveille : replicas: 0</translation>
    </message>
    <message>
        <source>{program} on {nodes}</source>
        <translation>{program} sur {nodes}</translation>
    </message>
    <message>
        <source>{count} starts of {nodes} never finished</source>
        <translation>{count} démarrages de {nodes} n’ont jamais abouti</translation>
    </message>
    <message>
        <source>the start of {nodes} did not finish</source>
        <translation>le démarrage de {nodes} n’a pas abouti</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} exited after an error</source>
        <translation>
            <numerusform>{nodes} s’est arrêté après une erreur</numerusform>
            <numerusform>{nodes} se sont arrêtés après une erreur</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} crashed</source>
        <translation>
            <numerusform>{nodes} a planté</numerusform>
            <numerusform>{nodes} ont planté</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} ended without shutting down, as if killed</source>
        <translation>
            <numerusform>{nodes} s’est arrêté brutalement, comme s’il avait été tué</numerusform>
            <numerusform>{nodes} se sont arrêtés brutalement, comme s’ils avaient été tués</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} started again and again</source>
        <translation>{nodes} a redémarré à répétition</translation>
    </message>
    <message>
        <source>a component failed on {nodes}</source>
        <translation>un composant a échoué sur {nodes}</translation>
    </message>
    <message>
        <source>Update the plugin {plugin}, or disable it in the System Console.</source>
        <translation>Mettez à jour le plugin {plugin}, ou désactivez-le dans la console système.</translation>
    </message>
    <message>
        <source>Find out what the last step waits for. If it is a plugin, start without that plugin. If it is a migration, let it finish: raise the start timeout or the startup probe&apos;s limit.</source>
        <translation>Cherchez ce qu’attend la dernière étape. Si c’est un plugin, démarrez sans lui. Si c’est une migration, laissez-la se terminer : augmentez le délai de démarrage ou la limite de la sonde de démarrage.</translation>
    </message>
    <message>
        <source>If no lock is involved, the query itself is slow: run ANALYZE, above all after an upgrade or a restore, and check the query&apos;s plan for a missing index.</source>
        <translation>Si aucun verrou n’est en cause, c’est la requête qui est lente : lancez ANALYZE, surtout après une mise à niveau ou une restauration, et cherchez un index manquant dans son plan.</translation>
    </message>
    <message>
        <source>Back up the database and fix what the error names. Start no other node of the new version until the migration has succeeded.</source>
        <translation>Sauvegardez la base et corrigez l’erreur indiquée. Ne démarrez aucun autre nœud dans la nouvelle version tant que la migration n’a pas réussi.</translation>
    </message>
    <message>
        <source>database refused writes</source>
        <translation>écritures refusées par la base</translation>
    </message>
    <message>
        <source>the last step was: {step}</source>
        <translation>la dernière étape était : {step}</translation>
    </message>
    <message>
        <source>this warning began at the same time: {warning}</source>
        <translation>cet avertissement est apparu au même moment : {warning}</translation>
    </message>
    <message>
        <source>it began after the version changed from {versionBefore} to {versionAfter}</source>
        <translation>cela a commencé après le passage de la version {versionBefore} à {versionAfter}</translation>
    </message>
    <message>
        <source>earlier: {brief}</source>
        <translation>auparavant : {brief}</translation>
    </message>
    <message>
        <source>Add the CA of the other side&apos;s certificate to this node&apos;s trust store, and restart the server.</source>
        <translation>Ajoutez l’autorité du certificat distant au magasin de confiance de ce nœud, puis redémarrez le serveur.</translation>
    </message>
    <message>
        <source>Allow {logClient} in pg_hba.conf and reload PostgreSQL. If a hostssl line already does, turn on TLS for the connection.</source>
        <translation>Autorisez {logClient} dans pg_hba.conf et rechargez PostgreSQL. Si une ligne hostssl le fait déjà, activez TLS pour la connexion.</translation>
    </message>
    <message>
        <source>Another version wrote this data. Run that version again, and follow its upgrade procedure.</source>
        <translation>Ces données ont été écrites par une autre version. Relancez cette version-là et suivez sa procédure de mise à niveau.</translation>
    </message>
    <message>
        <source>Bring that replica back, or take it out of gitlab_rails[&apos;db_load_balancing&apos;] in gitlab.rb and reconfigure.</source>
        <translation>Remettez ce réplica en service, ou retirez-le de gitlab_rails[&apos;db_load_balancing&apos;] dans gitlab.rb et lancez reconfigure.</translation>
    </message>
    <message>
        <source>Check that the database user {logUser} exists, may log in this way, and has the password that the server&apos;s configuration holds.</source>
        <translation>Vérifiez que l’utilisateur {logUser} existe dans la base, qu’il peut se connecter de cette façon et que son mot de passe est celui de la configuration du serveur.</translation>
    </message>
    <message>
        <source>Check that {logPeer} sends its whole certificate chain. If its CA is private, add that CA to this node&apos;s trust store and restart the server.</source>
        <translation>Vérifiez que {logPeer} envoie toute sa chaîne de certificats. Si son autorité est privée, ajoutez-la au magasin de confiance de ce nœud et redémarrez le serveur.</translation>
    </message>
    <message>
        <source>Check the owner and permissions of {logPath} and of the folders above it. The service&apos;s user needs access, also on a mounted volume.</source>
        <translation>Vérifiez le propriétaire et les droits de {logPath} et de ses dossiers parents. L’utilisateur du service doit y avoir accès, y compris sur un volume monté.</translation>
    </message>
    <message>
        <source>Connect by a name that the certificate lists, or issue a certificate for the name in use.</source>
        <translation>Utilisez un nom qui figure dans le certificat, ou émettez un certificat pour le nom utilisé.</translation>
    </message>
    <message>
        <source>Correct the name {logDatabase} in the server&apos;s configuration, or create or restore that database.</source>
        <translation>Corrigez le nom {logDatabase} dans la configuration du serveur, ou créez ou restaurez cette base.</translation>
    </message>
    <message>
        <source>Create the missing extension in the product&apos;s database as a superuser.</source>
        <translation>Créez l’extension manquante dans la base du produit en tant que superutilisateur.</translation>
    </message>
    <message>
        <source>Free up space on the disk that holds {logPath}, or enlarge it.</source>
        <translation>Libérez de l’espace sur le disque qui contient {logPath}, ou agrandissez-le.</translation>
    </message>
    <message>
        <source>Grant the server&apos;s database user USAGE and CREATE on the schema {logSchema}, or make it the owner. Since PostgreSQL 15, privileges on the database are not enough.</source>
        <translation>Accordez USAGE et CREATE sur le schéma {logSchema} à l’utilisateur de base du serveur, ou rendez-le propriétaire. Depuis PostgreSQL 15, les droits sur la base ne suffisent plus.</translation>
    </message>
    <message>
        <source>Grant the server&apos;s database user the missing privilege.</source>
        <translation>Accordez le droit manquant à l’utilisateur de base du serveur.</translation>
    </message>
    <message>
        <source>Import the CA of the other side&apos;s certificate into repository/resources/security/client-truststore.jks, and restart the server.</source>
        <translation>Importez l’autorité du certificat distant dans repository/resources/security/client-truststore.jks, puis redémarrez le serveur.</translation>
    </message>
    <message>
        <source>Install the package with the extension {logExtension} on the database server, then create the extension in the product&apos;s database as a superuser.</source>
        <translation>Installez le paquet de l’extension {logExtension} sur le serveur de base de données, puis créez l’extension dans la base du produit en tant que superutilisateur.</translation>
    </message>
    <message>
        <source>Make the server&apos;s database user the owner of {logObject}, or grant it the missing privilege. After a restore by another user, check the other tables too.</source>
        <translation>Rendez l’utilisateur de base du serveur propriétaire de {logObject}, ou accordez-lui le droit manquant. Après une restauration par un autre utilisateur, vérifiez aussi les autres tables.</translation>
    </message>
    <message>
        <source>Nothing accepted connections on {logAddress}. Start the service that belongs there, or correct the address in the configuration. In a container, localhost is the container itself.</source>
        <translation>Rien n’acceptait de connexions sur {logAddress}. Démarrez le service attendu, ou corrigez l’adresse dans la configuration. Dans un conteneur, localhost désigne le conteneur lui-même.</translation>
    </message>
    <message>
        <source>Nothing was listening on {logAddress}, the traffic manager&apos;s port. Start the traffic manager, or correct its address under apim.throttling in deployment.toml.</source>
        <translation>Rien n’écoutait sur {logAddress}, le port du Traffic Manager. Démarrez-le, ou corrigez son adresse sous apim.throttling dans deployment.toml.</translation>
    </message>
    <message>
        <source>Ports below 1024 need the capability CAP_NET_BIND_SERVICE, which an upgrade removes from the program. Grant it again, or use a higher port.</source>
        <translation>Les ports inférieurs à 1024 exigent la capacité CAP_NET_BIND_SERVICE, que le programme perd à chaque mise à niveau. Accordez-la de nouveau, ou utilisez un port plus élevé.</translation>
    </message>
    <message>
        <source>Put the CA of the other side&apos;s certificate into /etc/gitlab/trusted-certs, and reconfigure.</source>
        <translation>Placez l’autorité du certificat distant dans /etc/gitlab/trusted-certs, puis lancez reconfigure.</translation>
    </message>
    <message>
        <source>Raise the service&apos;s limit on open files. If it reaches the new limit too, it leaks files or connections.</source>
        <translation>Augmentez la limite de fichiers ouverts du service. S’il atteint aussi la nouvelle limite, il a une fuite de fichiers ou de connexions.</translation>
    </message>
    <message>
        <source>Renew the other side&apos;s certificate. If it is still valid, check its chain and this node&apos;s clock.</source>
        <translation>Renouvelez le certificat du serveur distant. S’il est encore valide, vérifiez sa chaîne et l’horloge de ce nœud.</translation>
    </message>
    <message>
        <source>Run PostgreSQL {logOldVersion} on this data directory again. To move to {logNewVersion}, dump and restore the data, or use pg_upgrade.</source>
        <translation>Relancez PostgreSQL {logOldVersion} sur ce répertoire de données. Pour passer à {logNewVersion}, exportez puis restaurez les données, ou utilisez pg_upgrade.</translation>
    </message>
    <message>
        <source>See which process has port {logPort}. Stop it, or move one of the two to another port.</source>
        <translation>Cherchez le processus qui occupe le port {logPort}. Arrêtez-le, ou changez le port de l’un des deux.</translation>
    </message>
    <message>
        <source>See which processes are listening. An earlier instance of the server may still be running.</source>
        <translation>Regardez quels processus sont à l’écoute. Une ancienne instance du serveur tourne peut-être encore.</translation>
    </message>
    <message>
        <source>The database lacks {logObject}, so its schema does not match this version. Look for a migration or setup script that failed or was skipped, and run it after a backup.</source>
        <translation>Il manque {logObject} dans la base : son schéma ne correspond pas à cette version. Cherchez une migration ou un script d’installation qui a échoué ou a été omis, et exécutez-le après une sauvegarde.</translation>
    </message>
    <message>
        <source>The name {logHost} did not resolve. Correct it in the configuration or in DNS. A container&apos;s name resolves only while it runs, and only in its own network.</source>
        <translation>Le nom {logHost} n’a pas été résolu. Corrigez-le dans la configuration ou dans le DNS. Le nom d’un conteneur n’est résolu que s’il tourne, et seulement dans son réseau.</translation>
    </message>
    <message>
        <source>The other side refused the login. Check the user and the password or key in the server&apos;s configuration, and whether that account is locked or has expired.</source>
        <translation>Le serveur distant a refusé l’authentification. Vérifiez l’utilisateur et le mot de passe ou la clé dans la configuration du serveur, et que le compte n’est ni verrouillé ni expiré.</translation>
    </message>
    <message>
        <source>This is most likely a bug. Keep the stack trace, search the vendor&apos;s issues for its first function, and upgrade to a version with the fix or report it.</source>
        <translation>C’est très probablement un bogue. Conservez la trace d’appels, cherchez sa première fonction dans les tickets de l’éditeur, puis passez à une version corrigée ou signalez-le.</translation>
    </message>
    <message>
        <source>a database replica was marked offline</source>
        <translation>un réplica de la base a été marqué hors ligne</translation>
    </message>
    <message>
        <source>{logAddress} did not answer. Check that the address is right, that its machine is up, and that no firewall drops the packets.</source>
        <translation>{logAddress} n’a pas répondu. Vérifiez que l’adresse est correcte, que la machine tourne et qu’aucun pare-feu ne bloque les paquets.</translation>
    </message>
    <message>
        <source>{nodes} restarted</source>
        <translation>Redémarrage de {nodes}</translation>
    </message>
    <message>
        <source>{nodes}: version {from} became {to}</source>
        <translation>{nodes} : passage de la version {from} à {to}</translation>
    </message>
    <message>
        <source>{nodes}: {keys} changed</source>
        <translation>{nodes} : modification de {keys}</translation>
    </message>
    <message>
        <source>{nodes}: configuration changed</source>
        <translation>{nodes} : configuration modifiée</translation>
    </message>
    <message>
        <source>{nodes}: plugin {plugin} {to} was installed</source>
        <translation>{nodes} : le plugin {plugin} {to} a été installé</translation>
    </message>
    <message>
        <source>{nodes}: plugin {plugin} was removed</source>
        <translation>{nodes} : le plugin {plugin} a été supprimé</translation>
    </message>
    <message>
        <source>{nodes}: plugin {plugin} went from {from} to {to}</source>
        <translation>{nodes} : le plugin {plugin} est passé de {from} à {to}</translation>
    </message>
    <message>
        <source>The guide reached the step that drains {nodes}</source>
        <translation>Le guide a atteint l’étape qui retire {nodes} du proxy</translation>
    </message>
    <message>
        <source>The guide began its work on {nodes}</source>
        <translation>Le guide a commencé l’intervention sur {nodes}</translation>
    </message>
    <message>
        <source>Failover: {nodes} became the primary</source>
        <translation>Basculement : {nodes} est devenu le primaire</translation>
    </message>
    <message>
        <source>{nodes}: {to} replaced {from}</source>
        <translation>{nodes} : {to} a remplacé {from}</translation>
    </message>
    <message>
        <source>Fix what the evidence points to. If the cause is still unclear, collect a bundle before you restart anything.</source>
        <translation>Corrigez ce que les indices désignent. Si la cause reste incertaine, collectez une archive de diagnostic avant tout redémarrage.</translation>
    </message>
    <message>
        <source>no statement on {node} has waited over a second for a lock</source>
        <translation>aucune requête sur {node} n’attend un verrou depuis plus d’une seconde</translation>
    </message>
    <message>
        <source>blocked statements on {node}: at least {count}</source>
        <translation>requêtes bloquées sur {node}&#xa0;: au moins {count}</translation>
    </message>
    <message>
        <source>the client with the most connections to {node} is {client}, with {count}</source>
        <translation>le client qui a le plus de connexions à {node} est {client}, avec {count}</translation>
    </message>
    <message>
        <source>locks and connections were not checked: the status of {node} is unknown</source>
        <translation>les verrous et les connexions n’ont pas été vérifiés&#xa0;: l’état de {node} est inconnu</translation>
    </message>
    <message>
        <source>locks and connections were not checked: that needs database.servers and database.login in the cluster file</source>
        <translation>les verrous et les connexions n’ont pas été vérifiés&#xa0;: il faut database.servers et database.login dans le fichier de cluster</translation>
    </message>
    <message>
        <source>{peer} has {count} there</source>
        <translation>{peer} en a {count} à cet endroit</translation>
    </message>
    <message>
        <source>{peer} has none there</source>
        <translation>{peer} n’en a aucune à cet endroit</translation>
    </message>
    <message>
        <source>to see where the goroutines of {nodes} wait, set metrics.port in the cluster file to the port that serves /debug/pprof</source>
        <translation>pour voir où attendent les goroutines de {nodes}, réglez metrics.port dans le fichier de cluster sur le port qui sert /debug/pprof</translation>
    </message>
    <message>
        <source>no goroutine dump came from /debug/pprof on the metrics port of {nodes} ({reason})</source>
        <translation>aucun dump de goroutines n’a été reçu de /debug/pprof sur le port de métriques de {nodes} ({reason})</translation>
    </message>
    <message>
        <source>no group of goroutines stands out on {nodes}</source>
        <translation>aucun groupe de goroutines ne se démarque sur {nodes}</translation>
    </message>
    <message>
        <source>the port</source>
        <translation>le port</translation>
    </message>
    <message>
        <source>disk space</source>
        <translation>l’espace disque</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>le service</translation>
    </message>
    <message>
        <source>the mount</source>
        <translation>le montage</translation>
    </message>
    <message>
        <source>the folder&apos;s owner</source>
        <translation>le propriétaire du dossier</translation>
    </message>
    <message>
        <source>environment variables</source>
        <translation>les variables d’environnement</translation>
    </message>
    <message>
        <source>Kubernetes events</source>
        <translation>les événements Kubernetes</translation>
    </message>
    <message>
        <source>not checked on {node}: {subjects} ({reason})</source>
        <translation>non vérifié sur {node}&#xa0;: {subjects} ({reason})</translation>
    </message>
    <message>
        <source>no result</source>
        <translation>aucun résultat</translation>
    </message>
    <message>
        <source>rules.investigate is off</source>
        <translation>rules.investigate est désactivé</translation>
    </message>
    <message>
        <source>run rollcall trust to allow it</source>
        <translation>lancez rollcall trust pour l’autoriser</translation>
    </message>
    <message>
        <source>give the node ssh in the cluster file to allow it</source>
        <translation>ajoutez ssh au nœud dans le fichier de cluster pour l’autoriser</translation>
    </message>
    <message>
        <source>no other program has port {port} on {node}</source>
        <translation>aucun autre programme n’occupe le port {port} sur {node}</translation>
    </message>
    <message>
        <source>process {pid} ({program}) listens on port {port} of {node}</source>
        <translation>le processus {pid} ({program}) écoute sur le port {port} de {node}</translation>
    </message>
    <message>
        <source>Unless {program} is meant to stand in front of the server, move it to another port and start the server.</source>
        <translation>Sauf si {program} doit servir de frontal, déplacez-le sur un autre port et démarrez le serveur.</translation>
    </message>
    <message>
        <source>the service on {node} is running (automatic restarts: {restarts})</source>
        <translation>le service tourne sur {node} (redémarrages automatiques&#xa0;: {restarts})</translation>
    </message>
    <message>
        <source>the service on {node} is in the state {state} (exit status: {status}, automatic restarts: {restarts})</source>
        <translation>le service sur {node} est dans l’état {state} (code de sortie&#xa0;: {status}, redémarrages automatiques&#xa0;: {restarts})</translation>
    </message>
    <message>
        <source>the disk of {path} on {node} is {share} full</source>
        <translation>le disque de {path} sur {node} est plein à {share}</translation>
    </message>
    <message>
        <source>Free space or inodes on the disk of {path} on {node}, or enlarge it.</source>
        <translation>Libérez de l’espace ou des inodes sur le disque de {path} sur {node}, ou agrandissez-le.</translation>
    </message>
    <message>
        <source>the kernel of {node} logged no out-of-memory kill in the last 30 minutes</source>
        <translation>le noyau de {node} n’a signalé aucun processus tué faute de mémoire depuis 30 minutes</translation>
    </message>
    <message>
        <source>the kernel of {node} recently killed {program} for lack of memory</source>
        <translation>le noyau de {node} a récemment tué {program} faute de mémoire</translation>
    </message>
    <message>
        <source>the file system of {path} on {node} is {type}</source>
        <translation>le système de fichiers de {path} sur {node} est {type}</translation>
    </message>
    <message>
        <source>the folder {path} on {node} is mounted read-only</source>
        <translation>le dossier {path} sur {node} est monté en lecture seule</translation>
    </message>
    <message>
        <source>the folder {path} on {node} belongs to {owner} ({mode})</source>
        <translation>le dossier {path} sur {node} appartient à {owner} ({mode})</translation>
    </message>
    <message>
        <source>the environment of {node} sets none of the differing settings</source>
        <translation>l’environnement de {node} ne définit aucun des paramètres qui diffèrent</translation>
    </message>
    <message>
        <source>the environment of {node} sets {variables}</source>
        <translation>l’environnement de {node} définit {variables}</translation>
    </message>
    <message>
        <source>Correct or remove {variables} in the service&apos;s environment, which overrides the configuration. Then restart {node}.</source>
        <translation>Corrigez ou supprimez {variables} dans l’environnement du service, qui prime sur la configuration. Redémarrez ensuite {node}.</translation>
    </message>
    <message>
        <source>Kubernetes has no warning about {node}</source>
        <translation>Kubernetes n’a aucun avertissement sur {node}</translation>
    </message>
    <message>
        <source>the latest Kubernetes warning about {node}: {warning}</source>
        <translation>dernier avertissement de Kubernetes sur {node}&#xa0;: {warning}</translation>
    </message>
    <message>
        <source>ClusterDiscovery was not checked: that needs a database.login that may read it</source>
        <translation>ClusterDiscovery n’a pas été vérifiée&#xa0;: il faut un database.login autorisé à la lire</translation>
    </message>
    <message>
        <source>no row of ClusterDiscovery has a known address of {node} ({hosts})</source>
        <translation>aucune ligne de ClusterDiscovery ne contient une adresse connue de {node} ({hosts})</translation>
    </message>
    <message>
        <source>{node} has stopped renewing its row in ClusterDiscovery</source>
        <translation>{node} ne renouvelle plus sa ligne dans ClusterDiscovery</translation>
    </message>
    <message>
        <source>{node} announces itself in ClusterDiscovery as {host}</source>
        <translation>{node} s’annonce dans ClusterDiscovery comme {host}</translation>
    </message>
    <message>
        <source>{node} logged: {words}</source>
        <translation>le log de {node} indique&#xa0;: {words}</translation>
    </message>
    <message>
        <source>no cause was recognised at the end of the log of {node}</source>
        <translation>aucune cause n’a été reconnue à la fin du log de {node}</translation>
    </message>
    <message>
        <source>the log of {node} could not be read</source>
        <translation>le log de {node} n’a pas pu être lu</translation>
    </message>
    <message>
        <source>the log of {node} was not read: the token or login may not read logs</source>
        <translation>le log de {node} n’a pas été lu&#xa0;: le jeton ou le compte n’a pas le droit de lire les logs</translation>
    </message>
    <message>
        <source>the log of {node} was not read: that needs agreed ssh access</source>
        <translation>le log de {node} n’a pas été lu&#xa0;: il faut un accès ssh autorisé</translation>
    </message>
    <message>
        <source>the requests that fail most on {node}: {endpoints}</source>
        <translation>requêtes qui échouent le plus sur {node}&#xa0;: {endpoints}</translation>
    </message>
    <message>
        <source>requests that take over a second on {node}: {endpoints}</source>
        <translation>requêtes qui prennent plus d’une seconde sur {node}&#xa0;: {endpoints}</translation>
    </message>
    <message>
        <source>WebSockets account for about {share} of the goroutines of {node}</source>
        <translation>les WebSockets représentent environ {share} des goroutines de {node}</translation>
    </message>
    <message>
        <source>this computer cannot reach the gossip port of {node}</source>
        <translation>cet ordinateur ne peut pas joindre le port gossip de {node}</translation>
    </message>
    <message>
        <source>the gossip port of {node} answers this computer over TCP</source>
        <translation>le port gossip de {node} répond à cet ordinateur en TCP</translation>
    </message>
    <message>
        <source>Some users do not see new messages: test messages are lost.</source>
        <translation>Certains utilisateurs ne voient pas les nouveaux messages : des messages de test se perdent.</translation>
    </message>
    <message>
        <source>Users get no live updates: WebSockets are refused.</source>
        <translation>Les utilisateurs ne reçoivent rien en temps réel : les WebSockets sont refusés.</translation>
    </message>
    <message>
        <source>Some users get no live updates: their node refuses WebSockets.</source>
        <translation>Certains utilisateurs ne reçoivent rien en temps réel : leur nœud refuse les WebSockets.</translation>
    </message>
    <message>
        <source>New messages reach users late.</source>
        <translation>Les nouveaux messages arrivent en retard.</translation>
    </message>
    <message>
        <source>Some users reach a server that is not in the cluster.</source>
        <translation>Certains utilisateurs arrivent sur un serveur étranger au cluster.</translation>
    </message>
    <message>
        <source>The impact on users is unknown: nothing is being checked.</source>
        <translation>L’impact sur les utilisateurs est inconnu : aucune vérification n’est en cours.</translation>
    </message>
    <message>
        <source>Nobody is served: no node is running.</source>
        <translation>Le service est interrompu pour tous : aucun nœud ne tourne.</translation>
    </message>
    <message>
        <source>{share} of test requests to the users&apos; address fail.</source>
        <translation>{share} des requêtes de test vers l’adresse publique échouent.</translation>
    </message>
    <message>
        <source>The users&apos; address does not answer from this computer.</source>
        <translation>L’adresse publique ne répond pas depuis cet ordinateur.</translation>
    </message>
    <message>
        <source>The impact on users is unknown: too few requests were seen for a rate.</source>
        <translation>L’impact sur les utilisateurs est inconnu : trop peu de requêtes pour calculer un taux.</translation>
    </message>
    <message>
        <source>The impact on users is unknown: not every node reports its requests.</source>
        <translation>L’impact sur les utilisateurs est inconnu : il manque les compteurs de requêtes de certains nœuds.</translation>
    </message>
    <message>
        <source>{failed} of the last {count} requests failed, too few to tell the impact on users.</source>
        <translation>{failed} des {count} dernières requêtes ont échoué, trop peu pour juger de l’impact.</translation>
    </message>
    <message>
        <source>No rise in failed requests was seen, but users may still be affected.</source>
        <translation>Aucune hausse des échecs n’a été constatée, mais des utilisateurs peuvent être touchés.</translation>
    </message>
    <message>
        <source>Users are being served: {failed} of the last {count} requests failed.</source>
        <translation>Le service est assuré. Échecs sur les {count} dernières requêtes : {failed}.</translation>
    </message>
    <message>
        <source>Users are being served: test messages arrive on every node.</source>
        <translation>Le service est assuré : les messages de test arrivent sur tous les nœuds.</translation>
    </message>
    <message>
        <source>The other nodes accept it. If {node} uses another database (SqlSettings.DataSource), take it out of the proxy. Otherwise restart it.</source>
        <translation>Les autres nœuds l’acceptent. Si {node} utilise une autre base (SqlSettings.DataSource), retirez-le du proxy. Sinon, redémarrez-le.</translation>
    </message>
    <message>
        <source>Create a new token with the scope read_user, and store it where the cluster file expects it.</source>
        <translation>Créez un jeton avec la portée read_user et enregistrez-le là où le fichier de cluster l’attend.</translation>
    </message>
    <message>
        <source>Give the token&apos;s user the Viewer role (system_read_only_admin) in the System Console, under Delegated Granular Administration. If it has that role, restore the role&apos;s permissions.</source>
        <translation>Donnez le rôle Viewer (system_read_only_admin) à l’utilisateur du jeton dans la System Console, sous Delegated Granular Administration. S’il l’a déjà, rétablissez les permissions du rôle.</translation>
    </message>
    <message>
        <source>Renew the certificate, and reload the server that presents it.</source>
        <translation>Renouvelez le certificat et rechargez le serveur qui le présente.</translation>
    </message>
    <message>
        <source>Give {node} the same configuration as the other nodes. With a token that may read it, Rollcall names the settings that differ.</source>
        <translation>Donnez à {node} la même configuration qu’aux autres nœuds. Avec un jeton autorisé à la lire, Rollcall indique les paramètres qui diffèrent.</translation>
    </message>
    <message>
        <source>Choose the right value of each differing setting, and set it on all nodes.</source>
        <translation>Choisissez la bonne valeur de chaque paramètre qui diffère et appliquez-la à tous les nœuds.</translation>
    </message>
    <message>
        <source>Make the secrets in {config} equal on all nodes: DataSource, AtRestEncryptKey, PublicLinkSalt, the S3 key and the mail password.</source>
        <translation>Alignez les secrets de {config} sur tous les nœuds&#xa0;: DataSource, AtRestEncryptKey, PublicLinkSalt, la clé S3 et le mot de passe de messagerie.</translation>
    </message>
    <message>
        <source>Give {node} the same configuration and licence as the other nodes.</source>
        <translation>Donnez à {node} la même configuration et la même licence qu’aux autres nœuds.</translation>
    </message>
    <message>
        <source>session {pid} on {nodes} holds a lock on {table}</source>
        <translation>la session {pid} sur {nodes} détient un verrou sur {table}</translation>
    </message>
    <message>
        <source>Lower the clients&apos; pool sizes, or raise max_connections and restart the servers, replicas first.</source>
        <translation>Réduisez les pools des clients, ou augmentez max_connections et redémarrez les serveurs, les réplicas d’abord.</translation>
    </message>
    <message>
        <source>End session {pid}, unless it is a migration or a dump that should finish. This rolls its transaction back.</source>
        <translation>Terminez la session {pid}, sauf s’il s’agit d’une migration ou d’un dump qui doit aboutir. Sa transaction sera annulée.</translation>
    </message>
    <message>
        <source>Find the oldest session. If none is old, look in pg_replication_slots and pg_prepared_xacts.</source>
        <translation>Cherchez la session la plus ancienne. Si aucune n’est ancienne, consultez pg_replication_slots et pg_prepared_xacts.</translation>
    </message>
    <message>
        <source>If the port is open and the member lists agree, restart the node that receives nothing. Its users reconnect elsewhere.</source>
        <translation>Si le port est ouvert et que les listes de membres concordent, redémarrez le nœud qui ne reçoit rien. Ses utilisateurs se reconnecteront ailleurs.</translation>
    </message>
    <message>
        <source>Allow UDP as well as TCP on port {gossipPort}, between all nodes and in both directions.</source>
        <translation>Autorisez UDP et TCP sur le port {gossipPort}, entre tous les nœuds et dans les deux sens.</translation>
    </message>
    <message>
        <source>If the port is open for TCP and UDP, restart {node} so that it joins again. Its users reconnect elsewhere.</source>
        <translation>Si le port est ouvert en TCP et UDP, redémarrez {node} pour qu’il rejoigne le cluster. Ses utilisateurs se reconnecteront ailleurs.</translation>
    </message>
    <message>
        <source>{share} of requests fail, on all nodes</source>
        <translation>{share} des requêtes échouent, sur tous les nœuds</translation>
    </message>
    <message>
        <source>{share} of requests fail on {nodes}</source>
        <translation>{share} des requêtes échouent sur {nodes}</translation>
    </message>
    <message>
        <source>{nodes} has {goroutines} goroutines, rising by {perMinute} a minute (the others about {median})</source>
        <translation>{nodes} a {goroutines} goroutines, en hausse de {perMinute} par minute (les autres environ {median})</translation>
    </message>
    <message>
        <source>{waiting} threads are stuck</source>
        <translation>{waiting} threads bloqués</translation>
    </message>
    <message>
        <source>{waiting} goroutines are stuck</source>
        <translation>{waiting} goroutines bloquées</translation>
    </message>
    <message>
        <source>If the node only has more users than before, raise the goroutine threshold.</source>
        <translation>Si le nœud a seulement plus d’utilisateurs qu’avant, relevez le seuil de goroutines.</translation>
    </message>
    <message>
        <source>Restore the service that these threads wait for. If they wait for each other, restart the server and send the dump to the vendor.</source>
        <translation>Rétablissez le service que ces threads attendent. S’ils s’attendent mutuellement, redémarrez le serveur et envoyez le dump à l’éditeur.</translation>
    </message>
    <message>
        <source>Set MetricsSettings.Enable, restart the node, and let this computer reach {metrics}. Without a licence for metrics, only goroutines are counted.</source>
        <translation>Activez MetricsSettings.Enable, redémarrez le nœud et laissez cet ordinateur joindre {metrics}. Sans licence pour les métriques, seules les goroutines sont comptées.</translation>
    </message>
    <message>
        <source>requests fail</source>
        <translation>des requêtes échouent</translation>
    </message>
    <message>
        <source>Correct SqlSettings.DataSource in {config}, or admit this node in the database&apos;s pg_hba.conf.</source>
        <translation>Corrigez SqlSettings.DataSource dans {config}, ou autorisez ce nœud dans le pg_hba.conf de la base.</translation>
    </message>
    <message>
        <source>Behind a proxy, set RateLimitSettings.VaryByHeader to the header with the real address, or all users share one limit. Otherwise raise PerSec.</source>
        <translation>Derrière un proxy, réglez RateLimitSettings.VaryByHeader sur l’en-tête de l’adresse réelle, faute de quoi tous partagent une même limite. Sinon, augmentez PerSec.</translation>
    </message>
    <message>
        <source>A few slow clients do no harm. If many users miss messages, restart the node or add another.</source>
        <translation>Quelques clients lents sont sans gravité. Si beaucoup d’utilisateurs manquent des messages, redémarrez le nœud ou ajoutez-en un.</translation>
    </message>
    <message>
        <source>Update the plugin that the log names, or disable it in the System Console.</source>
        <translation>Mettez à jour le plugin cité dans le log, ou désactivez-le dans la System Console.</translation>
    </message>
    <message>
        <source>Correct the mail server under System Console &gt; Environment &gt; SMTP, and test the connection there.</source>
        <translation>Corrigez le serveur de messagerie dans System Console &gt; Environment &gt; SMTP et testez-y la connexion.</translation>
    </message>
    <message>
        <source>A single server needs no cluster. For several, install a licence that covers clustering, set ClusterSettings.Enable on each node, and restart it.</source>
        <translation>Un serveur seul n’a pas besoin de cluster. Pour plusieurs, installez une licence couvrant le clustering, activez ClusterSettings.Enable sur chaque nœud et redémarrez-le.</translation>
    </message>
    <message>
        <source>Install a licence that covers clustering, and restart the nodes one after the other.</source>
        <translation>Installez une licence couvrant le clustering et redémarrez les nœuds l’un après l’autre.</translation>
    </message>
    <message>
        <source>Make ServiceSettings.SiteURL the address that people use, and let any proxy in front of {node} pass on the Upgrade and Connection headers.</source>
        <translation>Réglez ServiceSettings.SiteURL sur l’adresse réellement utilisée, et faites transmettre les en-têtes Upgrade et Connection par tout proxy devant {node}.</translation>
    </message>
    <message>
        <source>If people use {origin}, set ServiceSettings.SiteURL to it, or add it to AllowCorsFrom. If it is only an internal address, put the public one into publicUrl.</source>
        <translation>Si les utilisateurs passent par {origin}, mettez cette adresse dans ServiceSettings.SiteURL ou AllowCorsFrom. Si elle n’est qu’interne, mettez l’adresse publique dans publicUrl.</translation>
    </message>
    <message>
        <source>Save its log, and open the file in Rollcall, which looks for the cause and hides secrets.</source>
        <translation>Enregistrez son log et ouvrez le fichier dans Rollcall, qui cherche la cause et masque les secrets.</translation>
    </message>
    <message>
        <source>Start the server, unless it was stopped on purpose.</source>
        <translation>Démarrez le serveur, sauf s’il a été arrêté volontairement.</translation>
    </message>
    <message>
        <source>End {holder}, or move it to another port. Ending it loses its unsaved work and cuts off its clients.</source>
        <translation>Arrêtez {holder} ou déplacez-le sur un autre port. L’arrêter fait perdre son travail non enregistré et coupe ses clients.</translation>
    </message>
    <message>
        <source>Give the server more memory, or raise the limit of its service or container.</source>
        <translation>Donnez plus de mémoire au serveur, ou relevez la limite de son service ou de son conteneur.</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy until its file store is mounted, has space, and is writable for {serviceUser}.</source>
        <translation>Retirez {node} du proxy jusqu’à ce que son stockage de fichiers soit monté, ait de la place et soit accessible en écriture à {serviceUser}.</translation>
    </message>
    <message>
        <source>In ClusterSettings, set Enable on all nodes, with the same ClusterName, GossipPort and encryption. Then restart them; to change the encryption, stop them all first.</source>
        <translation>Dans ClusterSettings, activez Enable sur tous les nœuds, avec les mêmes ClusterName, GossipPort et chiffrement. Redémarrez-les ensuite&#xa0;; pour changer le chiffrement, arrêtez-les tous d’abord.</translation>
    </message>
    <message>
        <source>Collect a bundle before any restart: it keeps the full goroutine dump, which a restart destroys.</source>
        <translation>Créez une archive de diagnostic avant tout redémarrage : elle conserve le dump complet des goroutines, qui serait sinon perdu.</translation>
    </message>
    <message>
        <source>{nodes} cannot start: {holder} has its port</source>
        <translation>{nodes} ne peut pas démarrer&#xa0;: {holder} occupe son port</translation>
    </message>
    <message>
        <source>jobs of type {types}</source>
        <translation>tâches de type {types}</translation>
    </message>
    <message>
        <source>{waiting} of {total} goroutines on {nodes} are {doing}, in {function}</source>
        <translation>{waiting} des {total} goroutines de {nodes} sont dans {function} ({doing})</translation>
    </message>
    <message>
        <source>the threads {threads} on {nodes} are in a deadlock</source>
        <translation>les threads {threads} de {nodes} sont en interblocage</translation>
    </message>
    <message>
        <source>{waiting} of {total} threads on {nodes} are {doing}, in {function}</source>
        <translation>{waiting} des {total} threads de {nodes} sont dans {function} ({doing})</translation>
    </message>
    <message>
        <source>{waiting} goroutines on {nodes} are {doing}, in {function} ({before} earlier)</source>
        <translation>{waiting} goroutines de {nodes} sont dans {function} ({doing}), contre {before} auparavant</translation>
    </message>
    <message>
        <source>A stuck hub does not recover without a restart. Send the dump to the vendor.</source>
        <translation>Un hub bloqué ne se rétablit pas sans redémarrage. Envoyez le dump à l’éditeur.</translation>
    </message>
    <message>
        <source>Disable the plugins that use this hook, one at a time, until the goroutines drop. The stacks name the hook, but not the plugin.</source>
        <translation>Désactivez un à un les plugins qui utilisent ce hook, jusqu’à ce que le nombre de goroutines baisse. Les piles indiquent le hook, mais pas le plugin.</translation>
    </message>
    <message>
        <source>End the lock or the slow queries that hold the connections. Enlarge the pool only if the database has capacity to spare.</source>
        <translation>Mettez fin au verrou ou aux requêtes lentes qui occupent les connexions. N’agrandissez le pool que si la base de données a de la marge.</translation>
    </message>
    <message>
        <source>End the lock or the slow query in the database. With a database login in the cluster file, Rollcall names the PostgreSQL session.</source>
        <translation>Mettez fin au verrou ou à la requête lente dans la base de données. Avec un identifiant de base de données dans le fichier de cluster, Rollcall indique la session PostgreSQL.</translation>
    </message>
    <message>
        <source>Find the client that leaves its connections open, or set an idle timeout on the server.</source>
        <translation>Trouvez le client qui laisse ses connexions ouvertes, ou définissez un délai d’inactivité sur le serveur.</translation>
    </message>
    <message>
        <source>Restore the file store: its mount or its S3 endpoint is slow or hangs.</source>
        <translation>Rétablissez le stockage de fichiers : son montage ou son point d’accès S3 est lent ou bloqué.</translation>
    </message>
    <message>
        <source>Restore the mail server, or turn off email notifications until it is back.</source>
        <translation>Rétablissez le serveur de messagerie, ou désactivez les notifications par e-mail en attendant.</translation>
    </message>
    <message>
        <source>Restore the service that this function calls, or turn off the integration that uses it.</source>
        <translation>Rétablissez le service que cette fonction appelle, ou désactivez l’intégration qui l’utilise.</translation>
    </message>
    <message>
        <source>accompanying a request or a query</source>
        <translation>accompagnement d’une requête</translation>
    </message>
    <message>
        <source>serving WebSockets</source>
        <translation>gestion de WebSockets</translation>
    </message>
    <message>
        <source>sleeping</source>
        <translation>en sommeil</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>en attente</translation>
    </message>
    <message>
        <source>waiting for HTTP clients to send</source>
        <translation>en attente de données des clients HTTP</translation>
    </message>
    <message>
        <source>waiting for a free database connection</source>
        <translation>en attente d’une connexion libre à la base de données</translation>
    </message>
    <message>
        <source>waiting for a lock</source>
        <translation>en attente d’un verrou</translation>
    </message>
    <message>
        <source>waiting for a plugin to answer</source>
        <translation>en attente de la réponse d’un plugin</translation>
    </message>
    <message>
        <source>waiting for an outgoing HTTP request</source>
        <translation>en attente d’une requête HTTP sortante</translation>
    </message>
    <message>
        <source>waiting for input or output</source>
        <translation>en attente d’entrée-sortie</translation>
    </message>
    <message>
        <source>waiting for the WebSocket hub</source>
        <translation>en attente du hub WebSocket</translation>
    </message>
    <message>
        <source>waiting for the database to answer</source>
        <translation>en attente de la réponse de la base de données</translation>
    </message>
    <message>
        <source>waiting for the file store</source>
        <translation>en attente du stockage de fichiers</translation>
    </message>
    <message>
        <source>waiting for the mail server</source>
        <translation>en attente du serveur de messagerie</translation>
    </message>
    <message>
        <source>waiting for work</source>
        <translation>en attente de travail</translation>
    </message>
    <message>
        <source>waiting on a channel</source>
        <translation>en attente sur un canal</translation>
    </message>
    <message>
        <source>waiting to connect to another server</source>
        <translation>en attente de connexion à un autre serveur</translation>
    </message>
    <message>
        <source>Users get errors: {failed} of the last {count} requests failed.</source>
        <translation>Les utilisateurs subissent des erreurs : {failed} des {count} dernières requêtes ont échoué.</translation>
    </message>
    <message>
        <source>Requests have failed; the next readings will show whether they still do.</source>
        <translation>Des requêtes ont échoué ; les prochains relevés diront si cela continue.</translation>
    </message>
    <message>
        <source>On {node}, give the plugins folder to {serviceUser}, and make sure that it is not mounted with noexec.</source>
        <translation>Sur {node}, attribuez le dossier des plugins à {serviceUser} et vérifiez qu’il n’est pas monté avec noexec.</translation>
    </message>
    <message>
        <source>session {pid} blocks statements</source>
        <translation>la session {pid} bloque des requêtes</translation>
    </message>
    <message>
        <source>If it began with a change, undo that change. While users get errors from {node}, take it out of the proxy.</source>
        <translation>Si cela a commencé avec un changement, annulez-le. Retirez {node} du proxy tant qu’il renvoie des erreurs aux utilisateurs.</translation>
    </message>
    <message>
        <source>If it began with a change, undo that change. Otherwise suspect what the nodes share: the database, the file store or a plugin.</source>
        <translation>Si cela a commencé avec un changement, annulez-le. Sinon, cherchez du côté de ce que les nœuds partagent : la base de données, le stockage de fichiers ou un plugin.</translation>
    </message>
    <message>
        <source>{nodes} cannot start: another program has port {logPort}</source>
        <translation>{nodes} ne peut pas démarrer : un autre programme occupe le port {logPort}</translation>
    </message>
    <message>
        <source>between two dumps of {nodes}, those in {function} rose from {before} to {waiting}</source>
        <translation>entre deux dumps de {nodes}, leur nombre dans {function} est passé de {before} à {waiting}</translation>
    </message>
    <message>
        <source>two dumps of {nodes} in a row show them in {function}</source>
        <translation>deux dumps consécutifs de {nodes} les montrent dans {function}</translation>
    </message>
    <message>
        <source>enable them on the server and open their port, where Go&apos;s pprof also serves goroutine dumps</source>
        <translation>activez-les sur le serveur et ouvrez leur port, où le pprof de Go fournit aussi les dumps de goroutines</translation>
    </message>
    <message>
        <source>Set the variable {secret} before Rollcall starts.</source>
        <translation>Définissez la variable {secret} avant de lancer Rollcall.</translation>
    </message>
    <message>
        <source>Enter the value of {secret} in the window, under File &gt; Secrets.</source>
        <translation>Saisissez la valeur de {secret} dans la fenêtre, sous Fichier &gt; Secrets.</translation>
    </message>
    <message>
        <source>Check that the keychain is running and unlocked, and that Rollcall may read it.</source>
        <translation>Vérifiez que le trousseau est lancé et déverrouillé, et que Rollcall peut le lire.</translation>
    </message>
    <message>
        <source>Restart a single server</source>
        <translation>Redémarrer un seul serveur</translation>
    </message>
    <message>
        <source>these parts of the database&apos;s status cannot be read: {parts}</source>
        <translation>ces parties de l’état de la base de données sont illisibles : {parts}</translation>
    </message>
    <message>
        <source>The update job is done, but sidecars keep it from ending: {detail}</source>
        <translation>La tâche de mise à jour a fini son travail, mais des sidecars l’empêchent de se terminer&#xa0;: {detail}</translation>
    </message>
    <message>
        <source>{node} is waiting for its init container {name}.</source>
        <translation>{node} attend son conteneur d’initialisation {name}.</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Étapes</translation>
    </message>
    <message>
        <source>the consumer of the replication slot {name} is connected, but holds back {size} of WAL on {nodes}</source>
        <translation>le consommateur du slot de réplication {name} est connecté, mais retient {size} de WAL sur {nodes}</translation>
    </message>
    <message>
        <source>replication slot retains WAL</source>
        <translation>un slot de réplication retient du WAL</translation>
    </message>
    <message>
        <source>Find the consumer and see why it confirms nothing. If its tables rarely change, turn on its heartbeat.</source>
        <translation>Trouvez le consommateur et cherchez pourquoi il ne confirme rien. Si ses tables changent rarement, activez son heartbeat.</translation>
    </message>
    <message>
        <source>the pods&apos; WebSockets are not checked</source>
        <translation>les WebSockets des pods ne sont pas vérifiés</translation>
    </message>
    <message>
        <source>the init container {container} of {nodes} has not finished</source>
        <translation>le conteneur d’initialisation {container} de {nodes} n’a pas terminé</translation>
    </message>
    <message>
        <source>sidecars keep the operator&apos;s update job from ending</source>
        <translation>des sidecars empêchent la tâche de mise à jour de l’opérateur de se terminer</translation>
    </message>
    <message>
        <source>Read what the init container is waiting for.</source>
        <translation>Lisez ce qu’attend le conteneur d’initialisation.</translation>
    </message>
    <message>
        <source>Stop the sidecars in the job&apos;s pod, or keep them out of the job. The migration itself is done.</source>
        <translation>Arrêtez les sidecars dans le pod de la tâche, ou excluez-les de celle-ci. La migration elle-même est terminée.</translation>
    </message>
    <message>
        <source>To check them, run Rollcall where kubectl reaches the API server without a proxy, with the Role from the help.</source>
        <translation>Pour les vérifier, lancez Rollcall là où kubectl atteint le serveur d’API sans proxy, avec le Role indiqué dans l’aide.</translation>
    </message>
    <message>
        <source>some parts cannot be read</source>
        <translation>certaines parties sont illisibles</translation>
    </message>
    <message>
        <source>the unit of the replica lag is unknown</source>
        <translation>l’unité du retard du réplica est inconnue</translation>
    </message>
    <message>
        <source>add database.lagUnit to the cluster file</source>
        <translation>ajoutez database.lagUnit au fichier de cluster</translation>
    </message>
    <message>
        <source>%1 is not a kubeconfig</source>
        <translation>%1 n’est pas un kubeconfig</translation>
    </message>
    <message>
        <source>%1 is not valid YAML at line %2</source>
        <translation>%1 contient du YAML non valide à la ligne %2</translation>
    </message>
    <message>
        <source>there is no context %1 in %2</source>
        <translation>il n’y a pas de contexte %1 dans %2</translation>
    </message>
    <message>
        <source>the context %1 names no cluster with a server</source>
        <translation>le contexte %1 ne désigne aucun cluster doté d’un serveur</translation>
    </message>
    <message>
        <source>the secret address of the alert channel ({kind})</source>
        <translation>l’adresse secrète du canal d’alerte ({kind})</translation>
    </message>
    <message>
        <source>Are failovers of this database done by hand? If Patroni, repmgr, an operator or a cloud service manages it, abort and use that system&apos;s switchover.</source>
        <translation>Les basculements de cette base de données se font-ils à la main ? Si Patroni, repmgr, un opérateur ou un service cloud la gère, abandonnez et utilisez le basculement de ce système.</translation>
    </message>
    <message>
        <source>Try the port from here.
0: it is open, and a busy pooler may be keeping Rollcall waiting; 1 or 124: allow this computer in the server&apos;s firewall and listen_addresses, or set a jump host.</source>
        <translation>Testez le port depuis cet ordinateur.
0 : il est ouvert, et un pooler saturé fait peut-être attendre Rollcall ; 1 ou 124 : autorisez cet ordinateur dans le pare-feu du serveur et dans listen_addresses, ou indiquez un hôte de rebond.</translation>
    </message>
    <message>
        <source>parts that cannot be read: {parts}</source>
        <translation>parties illisibles : {parts}</translation>
    </message>
    <message>
        <source>Failover: {nodes} now leads to a new primary</source>
        <translation>Basculement : {nodes} mène désormais à un nouveau serveur primaire</translation>
    </message>
    <message>
        <source>{step} Then look at {nodes} in the same way.</source>
        <translation>{step} Examinez ensuite {nodes} de la même façon.</translation>
    </message>
    <message>
        <source>If no primary comes back, fail over with {manager}. Do not promote a replica by hand.</source>
        <translation>Si aucun serveur primaire ne revient, basculez avec {manager}. Ne promouvez pas de réplica à la main.</translation>
    </message>
    <message>
        <source>See in {manager} whether the server is restarting, failing over or out of storage.</source>
        <translation>Vérifiez dans {manager} si le serveur redémarre, bascule ou manque d’espace de stockage.</translation>
    </message>
    <message>
        <source>{step} Use the tools of {manager} for this.</source>
        <translation>{step} Utilisez pour cela les outils fournis par {manager}.</translation>
    </message>
    <message>
        <source>{step} Replace ADMIN with the database&apos;s admin user.</source>
        <translation>{step} Remplacez ADMIN par le compte administrateur de la base de données.</translation>
    </message>
    <message>
        <source>{step} Replace HOST and ADMIN with the database&apos;s address and admin user.</source>
        <translation>{step} Remplacez HOST et ADMIN par l’adresse et le compte administrateur de la base de données.</translation>
    </message>
    <message>
        <source>the check of {nodes} did not finish in time</source>
        <translation>la vérification de {nodes} ne s’est pas terminée à temps</translation>
    </message>
    <message>
        <source>The readable settings differ only in each node&apos;s own addresses and folders. Secrets cannot be compared.</source>
        <translation>Les paramètres lisibles ne diffèrent que par les adresses et dossiers propres à chaque nœud. Les secrets ne peuvent pas être comparés.</translation>
    </message>
    <message>
        <source>The service on {node} is masked, so it could not be started again. Unmask it first: sudo systemctl unmask {service}</source>
        <translation>Le service sur {node} est masqué et ne pourrait pas être redémarré. Démasquez-le d’abord&#xa0;: sudo systemctl unmask {service}</translation>
    </message>
    <message>
        <source>systemd cannot load the unit {service} on {node} ({state}), so it could not be started again. Repair the unit first.</source>
        <translation>systemd ne peut pas charger l’unité {service} sur {node} ({state}) et ne pourrait pas la redémarrer. Réparez d’abord l’unité.</translation>
    </message>
    <message>
        <source>There will be downtime, because the nodes must not differ in {setting}. All users are cut off until the first node is back.</source>
        <translation>Il y aura une interruption, car {setting} doit être identique sur tous les nœuds. Tous les utilisateurs sont déconnectés jusqu’au retour du premier nœud.</translation>
    </message>
    <message>
        <source>There will be downtime: for a part of this procedure, all users are cut off.</source>
        <translation>Il y aura une interruption&#xa0;: tous les utilisateurs sont déconnectés pendant une partie de cette procédure.</translation>
    </message>
    <message>
        <source>Clients see {settings}, so users&apos; apps may reload until all nodes have the change.</source>
        <translation>Les clients voient {settings}. Les applications des utilisateurs peuvent donc se recharger jusqu’à ce que tous les nœuds soient modifiés.</translation>
    </message>
    <message>
        <source>{node} gets the configuration of {source}, and keeps its own name and addresses. Which settings differ cannot be seen from outside.</source>
        <translation>{node} reçoit la configuration de {source} et garde son nom et ses adresses. Les paramètres qui diffèrent ne sont pas visibles de l’extérieur.</translation>
    </message>
    <message>
        <source>{node} gets the configuration of {source}, and keeps its own name and addresses. They differ in {settings}.</source>
        <translation>{node} reçoit la configuration de {source} et garde son nom et ses adresses. Ils diffèrent par {settings}.</translation>
    </message>
    <message>
        <source>The command did not run, because the disk of {host} is full.</source>
        <translation>La commande n’a pas été exécutée, car le disque de {host} est plein.</translation>
    </message>
    <message>
        <source>The command did not run on {host}.</source>
        <translation>La commande n’a pas été exécutée sur {host}.</translation>
    </message>
    <message>
        <source>Compare the nodes&apos; settings. A variable in the service&apos;s environment overrides the file; after changing one, restart the node.</source>
        <translation>Comparez les paramètres des nœuds. Une variable d’environnement du service prime sur le fichier. Après en avoir modifié une, redémarrez le nœud.</translation>
    </message>
    <message>
        <source>A variable in the environment overrides the configuration. The commands name each one with its file and line, but not its value. Correct it there on {nodes}, without restarting. After editing a unit, run sudo systemctl daemon-reload.</source>
        <translation>Une variable d’environnement prime sur la configuration. Les commandes indiquent chacune avec son fichier et sa ligne, sans sa valeur. Corrigez-la à cet endroit sur {nodes}, sans redémarrer. Après avoir modifié une unité, exécutez sudo systemctl daemon-reload.</translation>
    </message>
    <message>
        <source>Change settings that are read only at startup, one server after the other</source>
        <translation>Modifier des paramètres lus seulement au démarrage, serveur par serveur</translation>
    </message>
    <message>
        <source>Delete the prepared file on {nodes}.</source>
        <translation>Supprimez le fichier préparé sur {nodes}.</translation>
    </message>
    <message>
        <source>Give one server the configuration of its peers</source>
        <translation>Donner à un serveur la configuration des autres</translation>
    </message>
    <message>
        <source>Look for variables that override the configuration</source>
        <translation>Chercher les variables qui priment sur la configuration</translation>
    </message>
    <message>
        <source>No output if there is none. A line with /proc means that the running server has the variable.</source>
        <translation>Aucune sortie s’il n’y en a pas. Une ligne avec /proc signifie que le serveur en cours d’exécution a cette variable.</translation>
    </message>
    <message>
        <source>Prepare the new file for {nodes}</source>
        <translation>Préparer le nouveau fichier pour {nodes}</translation>
    </message>
    <message>
        <source>Put the new file in place on {nodes}</source>
        <translation>Mettre en place le nouveau fichier sur {nodes}</translation>
    </message>
    <message>
        <source>Put the old file back on {nodes} and restart Mattermost there. Users are cut off meanwhile.</source>
        <translation>Restaurez l’ancien fichier sur {nodes} et redémarrez-y Mattermost. Les utilisateurs sont déconnectés pendant ce temps.</translation>
    </message>
    <message>
        <source>The names of the settings that change. If {source} cannot log in to {nodes}, copy its file to ~/mattermost-peer.json yourself and run the rest.</source>
        <translation>Les noms des paramètres qui changent. Si {source} ne peut pas se connecter à {nodes}, copiez vous-même son fichier vers ~/mattermost-peer.json et exécutez la suite.</translation>
    </message>
    <message>
        <source>The settings come from {source}. The node keeps its own name and addresses, and nothing takes effect yet.</source>
        <translation>Les paramètres viennent de {source}. Le nœud garde son nom et ses adresses, et rien ne prend encore effet.</translation>
    </message>
    <message>
        <source>These settings are read only at startup: {keys}. Users are cut off until the server is back and the proxy uses it again.</source>
        <translation>Ces paramètres ne sont lus qu’au démarrage&#xa0;: {keys}. Les utilisateurs sont déconnectés jusqu’à ce que le serveur soit revenu et que le proxy l’utilise à nouveau.</translation>
    </message>
    <message>
        <source>Users are already being served by {serving}.</source>
        <translation>Les utilisateurs sont déjà servis par {serving}.</translation>
    </message>
    <message>
        <source>Wait for {nodes}</source>
        <translation>Attendre {nodes}</translation>
    </message>
    <message>
        <source>Was no variable named, or is each one now as it should be on {nodes}?</source>
        <translation>Aucune variable n’a été indiquée, ou chacune est-elle maintenant correcte sur {nodes}&#xa0;?</translation>
    </message>
    <message>
        <source>Each node keeps its own name and addresses.</source>
        <translation>Chaque nœud conserve son nom et ses adresses.</translation>
    </message>
    <message>
        <source>{peer} has changed to the configuration that {nodes} had already.</source>
        <translation>{peer} a désormais la configuration déjà en place sur {nodes}.</translation>
    </message>
    <message>
        <source>nginx drops idle WebSockets, because proxy_read_timeout is only {seconds} s</source>
        <translation>nginx coupe les WebSockets inactifs, car proxy_read_timeout n’est que de {seconds} s</translation>
    </message>
    <message>
        <source>nginx keeps idle WebSockets open for {seconds} s</source>
        <translation>nginx garde les WebSockets inactifs ouverts pendant {seconds} s</translation>
    </message>
    <message>
        <source>Set proxy_read_timeout to 600s in the location for WebSockets, then reload nginx.</source>
        <translation>Réglez proxy_read_timeout sur 600s dans le bloc location des WebSockets, puis rechargez nginx.</translation>
    </message>
    <message>
        <source>locks were not checked: that needs database.name in the cluster file</source>
        <translation>les verrous n’ont pas été vérifiés&#xa0;: il faut database.name dans le fichier de cluster</translation>
    </message>
    <message>
        <source>{connections} of the {most} connections allowed for {limitedName} are in use on {nodes}</source>
        <translation>{connections} des {most} connexions autorisées pour {limitedName} sont utilisées sur {nodes}</translation>
    </message>
    <message>
        <source>the proxy was not inspected, which needs ssh.proxy, rollcall trust and rules.investigate</source>
        <translation>le proxy n’a pas été inspecté, ce qui demande ssh.proxy, rollcall trust et rules.investigate</translation>
    </message>
    <message>
        <source>not everything could be read on the proxy ({reason})</source>
        <translation>tout n’a pas pu être lu sur le proxy ({reason})</translation>
    </message>
    <message>
        <source>the proxy&apos;s latest error: {error}</source>
        <translation>dernière erreur du proxy : {error}</translation>
    </message>
    <message>
        <source>the proxy&apos;s error log has no recent error</source>
        <translation>le journal d’erreurs du proxy ne contient aucune erreur récente</translation>
    </message>
    <message>
        <source>the proxy lists every node, and none as down</source>
        <translation>le proxy connaît tous les nœuds, et aucun n’est marqué hors service</translation>
    </message>
    <message>
        <source>Some users are refused with HTTP 429.</source>
        <translation>Certains utilisateurs sont refusés avec HTTP 429.</translation>
    </message>
    <message>
        <source>Set ServiceSettings.TrustedProxyIPHeader to the header in which the proxy passes the client&apos;s address, such as X-Real-IP, and restart the nodes one by one. Without it, all users share one limit.</source>
        <translation>Indiquez dans ServiceSettings.TrustedProxyIPHeader l’en-tête où le proxy transmet l’adresse du client, par exemple X-Real-IP, puis redémarrez les nœuds un par un. Sinon, tous les utilisateurs partagent la même limite.</translation>
    </message>
    <message>
        <source>If each client has its own limit, raise RateLimitSettings.PerSec and MaxBurst, and restart the nodes one by one.</source>
        <translation>Si chaque client a sa propre limite, augmentez RateLimitSettings.PerSec et MaxBurst, puis redémarrez les nœuds un par un.</translation>
    </message>
    <message>
        <source>Mattermost&apos;s rate limit refuses requests to the users&apos; address</source>
        <translation>la limite de débit de Mattermost refuse des requêtes à l’adresse des utilisateurs</translation>
    </message>
    <message>
        <source>it is WSO2&apos;s stock certificate</source>
        <translation>c’est le certificat par défaut de WSO2</translation>
    </message>
    <message>
        <source>it is WSO2&apos;s stock certificate; until it is replaced, set tls.pin to {pin}</source>
        <translation>c’est le certificat par défaut de WSO2&#xa0;; en attendant de le remplacer, réglez tls.pin sur {pin}</translation>
    </message>
    <message>
        <source>Replace WSO2&apos;s stock certificate, whose private key comes with every download. Put your own into a new keystore, name that in deployment.toml, and restart. Then update tls in the cluster file.</source>
        <translation>Remplacez le certificat par défaut de WSO2, dont la clé privée figure dans chaque téléchargement. Placez le vôtre dans un nouveau keystore, indiquez celui-ci dans deployment.toml et redémarrez. Mettez ensuite tls à jour dans le fichier de cluster.</translation>
    </message>
    <message>
        <source>Check which certificate the server presents.</source>
        <translation>Vérifiez quel certificat le serveur présente.</translation>
    </message>
    <message>
        <source>test files fail on {nodes}</source>
        <translation>le test de fichiers échoue sur {nodes}</translation>
    </message>
    <message>
        <source>test files fail</source>
        <translation>test de fichiers en échec</translation>
    </message>
    <message>
        <source>the last {failed} logins failed, and so did the server&apos;s own test</source>
        <translation>les {failed} dernières connexions ont échoué, tout comme le test du serveur</translation>
    </message>
    <message>
        <source>the last {failed} attempts to use it failed</source>
        <translation>les {failed} dernières tentatives d’accès ont échoué</translation>
    </message>
    <message numerus="yes">
        <source>{clause}{cut}, so {unknown} is unknown</source>
        <translation>
            <numerusform>{clause}{cut}, ce qui empêche de déterminer {unknown}</numerusform>
            <numerusform>{clause}{cut}, ce qui empêche de déterminer {unknown}</numerusform>
        </translation>
    </message>
    <message>
        <source>the configuration hash differs on {nodes}{cut}, but all readable settings are equal: either a value differs that is masked or hidden from this token, or the hash only dates from a node&apos;s start, as it can before Mattermost 12.1</source>
        <translation>le hachage de configuration diffère sur {nodes}{cut}, mais tous les paramètres lisibles sont identiques&#xa0;: soit une valeur masquée ou inaccessible à ce jeton diffère, soit le hachage date du démarrage d’un nœud, comme cela arrive avant Mattermost 12.1</translation>
    </message>
    <message>
        <source>the configuration hash differs on {nodes}{cut}, but the readable settings differ only in each node&apos;s own addresses and folders: a masked value may differ too, or the hash only dates from a node&apos;s start, as it can before Mattermost 12.1</source>
        <translation>le hachage de configuration diffère sur {nodes}{cut}, mais les paramètres lisibles ne diffèrent que par les adresses et dossiers propres à chaque nœud&#xa0;: une valeur masquée peut aussi différer, ou le hachage date du démarrage d’un nœud, comme cela arrive avant Mattermost 12.1</translation>
    </message>
    <message>
        <source>the configuration hash differs on {nodes}{cut}, but all readable settings are equal: either a masked value differs, or the hash only dates from a node&apos;s start, as it can before Mattermost 12.1</source>
        <translation>le hachage de configuration diffère sur {nodes}{cut}, mais tous les paramètres lisibles sont identiques&#xa0;: soit une valeur masquée diffère, soit le hachage date du démarrage d’un nœud, comme cela arrive avant Mattermost 12.1</translation>
    </message>
    <message>
        <source>{nodes} have different client configurations{cut}, so browsers reload again and again</source>
        <translation>{nodes} ont des configurations client différentes{cut}, si bien que les navigateurs rechargent sans cesse la page</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has another client configuration than the other {count}{cut}, so browsers reload again and again</source>
        <translation>
            <numerusform>{nodes} n’a pas la même configuration client que les {count} autres{cut}, si bien que les navigateurs rechargent sans cesse la page</numerusform>
            <numerusform>{nodes} n’ont pas la même configuration client que les {count} autres{cut}, si bien que les navigateurs rechargent sans cesse la page</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has another client configuration than {count} others{cut}, so browsers reload again and again</source>
        <translation>
            <numerusform>{nodes} n’a pas la même configuration client que {count} autres{cut}, si bien que les navigateurs rechargent sans cesse la page</numerusform>
            <numerusform>{nodes} n’ont pas la même configuration client que {count} autres{cut}, si bien que les navigateurs rechargent sans cesse la page</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{lacking} lacks {items}</source>
        <translation>
            <numerusform>{lacking} n’a pas {items}</numerusform>
            <numerusform>{lacking} n’ont pas {items}</numerusform>
        </translation>
    </message>
    <message>
        <source>only some nodes have {items}</source>
        <translation>seuls certains nœuds ont {items}</translation>
    </message>
    <message>
        <source>the database server {nodes} is down: {reason}; {primary} is the primary now</source>
        <translation>le serveur de base {nodes} est en panne&#xa0;: {reason}&#xa0;; {primary} est maintenant le primaire</translation>
    </message>
    <message>
        <source>the database has no primary: {demoted} was the primary and is now a read-only replica</source>
        <translation>la base n’a pas de primaire&#xa0;: {demoted} l’était et n’est plus qu’un réplica en lecture seule</translation>
    </message>
    <message>
        <source>the database replica {replica} has paused its replay{cut}, so reads from it are outdated</source>
        <translation>le réplica {replica} a suspendu son rejeu{cut}, les lectures y sont donc périmées</translation>
    </message>
    <message>
        <source>the role {limitedName} has reached its connection limit on {nodes}</source>
        <translation>le rôle {limitedName} a atteint sa limite de connexions sur {nodes}</translation>
    </message>
    <message>
        <source>the database {limitedName} has reached its connection limit on {nodes}</source>
        <translation>la base {limitedName} a atteint sa limite de connexions sur {nodes}</translation>
    </message>
    <message>
        <source>all {most} connections of the database pool {name} are in use on {nodes}{cut}, and requests wait</source>
        <translation>les {most} connexions du pool {name} sont toutes utilisées sur {nodes}{cut} et des requêtes attendent</translation>
    </message>
    <message>
        <source>Check Patroni and its store, such as etcd. Adjust the file&apos;s path if yours differs.
Errors and no table: repair the store, because without it Patroni demotes the primary and cannot fail over; Maintenance mode: Patroni is paused; a member is missing: start Patroni there.</source>
        <translation>Vérifiez Patroni et son magasin de configuration, etcd par exemple. Adaptez le chemin du fichier si besoin.
Des erreurs et aucun tableau&#xa0;: réparez le magasin, car sans lui Patroni rétrograde le primaire et ne peut pas basculer&#xa0;; Maintenance mode&#xa0;: Patroni est en pause&#xa0;; un membre manque&#xa0;: démarrez-y Patroni.</translation>
    </message>
    <message>
        <source>If the store works and no primary comes back, fail over with Patroni. Do not promote a replica by hand.</source>
        <translation>Si le magasin fonctionne et qu’aucun primaire ne revient, basculez avec Patroni. Ne promouvez pas de réplica à la main.</translation>
    </message>
    <message>
        <source>See whether Patroni has {primary} as its leader. Adjust the file&apos;s path if yours differs.
{node} is missing: start Patroni there, not PostgreSQL, and it rejoins as a replica; stopped or start failed: read Patroni&apos;s log there.</source>
        <translation>Vérifiez que {primary} est le leader de Patroni. Adaptez le chemin du fichier si besoin.
{node} manque&#xa0;: démarrez-y Patroni, et non PostgreSQL, et il reviendra comme réplica&#xa0;; stopped ou start failed&#xa0;: lisez-y le journal de Patroni.</translation>
    </message>
    <message>
        <source>Point all nodes to {primary}. Do not start {node} before it is rebuilt as a replica, or there will be two primaries.</source>
        <translation>Faites pointer tous les nœuds vers {primary}. Ne démarrez pas {node} avant de l’avoir reconstruit en réplica, sinon il y aura deux primaires.</translation>
    </message>
    <message>
        <source>If it is delayed on purpose, add its address or application_name to database.delayedReplicas.</source>
        <translation>Si son retard est voulu, ajoutez son adresse ou son application_name à database.delayedReplicas.</translation>
    </message>
    <message>
        <source>Lower the nodes&apos; pool sizes, or change the limit on the primary. That needs no restart; -1 removes it.</source>
        <translation>Réduisez les pools des nœuds, ou modifiez la limite sur le primaire. Cela ne demande aucun redémarrage&#xa0;; -1 la supprime.</translation>
    </message>
    <message>
        <source>the search engine is not in use on {nodes}{cut}, so searches fall back to the database</source>
        <translation>le moteur de recherche n’est pas utilisé sur {nodes}{cut}, les recherches se rabattent sur la base</translation>
    </message>
    <message>
        <source>Find who sends them in the proxy&apos;s access log. Stop that client, or revoke its token.</source>
        <translation>Cherchez leur émetteur dans le journal d’accès du proxy. Arrêtez ce client ou révoquez son jeton.</translation>
    </message>
    <message>
        <source>If the requests are wanted, limit their rate or add capacity.</source>
        <translation>Si ces requêtes sont légitimes, limitez leur débit ou augmentez la capacité.</translation>
    </message>
    <message>
        <source>the cluster is overloaded by requests for {name}</source>
        <translation>le cluster est surchargé par des requêtes {name}</translation>
    </message>
    <message>
        <source>overloaded</source>
        <translation>surchargé</translation>
    </message>
    <message>
        <source>there are {ratio} times as many as before, and each takes {ms}</source>
        <translation>elles sont {ratio} fois plus nombreuses qu’avant, et chacune prend {ms}</translation>
    </message>
    <message>
        <source>{nodes} dropped gossip messages{cut}, because too many came at once</source>
        <translation>des messages gossip ont été abandonnés sur {nodes}{cut}, car il en arrivait trop à la fois</translation>
    </message>
    <message>
        <source>the cluster is split: {one} on one side, {other} on the other{cut}, and each side elects its own leader and runs the scheduled jobs</source>
        <translation>le cluster est scindé&#xa0;: {one} d’un côté, {other} de l’autre{cut}, et chaque côté élit son leader et exécute les tâches planifiées</translation>
    </message>
    <message>
        <source>{node} is split off from {others}: it sees nobody, nobody sees it{cut}, and it elects itself leader and runs the scheduled jobs a second time</source>
        <translation>{node} est coupé de {others}&#xa0;: il ne voit personne, personne ne le voit{cut}, il s’élit leader et exécute les tâches planifiées en double</translation>
    </message>
    <message>
        <source>the proxy answers HTTP {status}{cut}, and no node made that answer</source>
        <translation>le proxy répond HTTP {status}{cut}, et cette réponse ne vient d’aucun nœud</translation>
    </message>
    <message>
        <source>{failed} of {connections} requests through the proxy failed with HTTP {status}{cut}, and no node made that answer</source>
        <translation>des requêtes via le proxy ({failed} sur {connections}) ont échoué avec HTTP {status}{cut}, et cette réponse ne vient d’aucun nœud</translation>
    </message>
    <message>
        <source>browsers&apos; WebSockets are refused{cut}, because their origin {origin} is not the servers&apos; SiteURL {siteUrl}</source>
        <translation>les WebSockets des navigateurs sont refusés{cut}, car leur origine {origin} n’est pas la SiteURL {siteUrl} des serveurs</translation>
    </message>
    <message>
        <source>the proxy&apos;s setting {setting} harms users</source>
        <translation>le paramètre {setting} du proxy gêne les utilisateurs</translation>
    </message>
    <message>
        <source>wrong setting</source>
        <translation>paramètre incorrect</translation>
    </message>
    <message>
        <source>Address: {address}</source>
        <translation>Adresse&#xa0;: {address}</translation>
    </message>
    <message>
        <source>It fails on {nodes}.</source>
        <translation>L’accès échoue sur {nodes}.</translation>
    </message>
    <message>
        <source>It worked when it was last used on {nodes}.</source>
        <translation>Le dernier accès a réussi sur {nodes}.</translation>
    </message>
    <message>
        <source>Its latest job or probe succeeded.</source>
        <translation>Sa dernière tâche ou sonde a réussi.</translation>
    </message>
    <message>
        <source>No node has recently shown whether it works, and Rollcall does not connect to it itself.</source>
        <translation>Aucun nœud n’a montré récemment si ce composant fonctionne, et Rollcall ne s’y connecte pas lui-même.</translation>
    </message>
    <message>
        <source>Its failures show in the nodes&apos; logs.</source>
        <translation>Ses pannes apparaissent dans les journaux des nœuds.</translation>
    </message>
    <message>
        <source>{part} is slow on {nodes}</source>
        <translation>{part} répond lentement sur {nodes}</translation>
    </message>
    <message>
        <source>{part} failed on {nodes}</source>
        <translation>{part} a échoué sur {nodes}</translation>
    </message>
    <message>
        <source>{part} fails on {nodes}</source>
        <translation>{part} est en échec sur {nodes}</translation>
    </message>
    <message>
        <source>{part} is slow</source>
        <translation>{part} répond lentement</translation>
    </message>
    <message>
        <source>{part} at {address}</source>
        <translation>{part} à l’adresse {address}</translation>
    </message>
    <message>
        <source>this is over, because the readiness check passes on {nodes}</source>
        <translation>c’est terminé, car le contrôle de disponibilité réussit sur {nodes}</translation>
    </message>
    <message>
        <source>A provider runs {partAddress}. Check that your firewall or outgoing proxy lets the nodes reach it, then the provider&apos;s status page.</source>
        <translation>{partAddress} est exploité par un fournisseur. Vérifiez que votre pare-feu ou proxy sortant laisse passer les nœuds, puis consultez la page d’état du fournisseur.</translation>
    </message>
    <message>
        <source>Bring back the service behind this endpoint, or correct its address. The server has suspended the endpoint, and tries it again by itself.</source>
        <translation>Rétablissez le service derrière ce point de terminaison ou corrigez son adresse. Le serveur l’a suspendu et réessaiera de lui-même.</translation>
    </message>
    <message>
        <source>Bring the replica back, or take it out of SqlSettings.DataSourceReplicas. Until then the other database servers answer its queries.</source>
        <translation>Rétablissez le réplica ou retirez-le de SqlSettings.DataSourceReplicas. D’ici là, les autres serveurs de base de données traitent ses requêtes.</translation>
    </message>
    <message>
        <source>Check EmailSettings.PushNotificationServer, and that the nodes reach it. If you run the push proxy yourself, read its log.</source>
        <translation>Vérifiez EmailSettings.PushNotificationServer et que les nœuds y accèdent. Si vous hébergez le proxy push, lisez son journal.</translation>
    </message>
    <message>
        <source>Check that Redis runs, and read its log. Restart no node until it works: a node cannot start without it.</source>
        <translation>Vérifiez que Redis tourne et lisez son journal. Ne redémarrez aucun nœud d’ici là&#xa0;: il ne peut pas démarrer sans Redis.</translation>
    </message>
    <message>
        <source>Check that the S3 service runs and that the nodes reach it. Then check the key and the bucket under System Console &gt; Environment &gt; File Storage.</source>
        <translation>Vérifiez que le service S3 tourne et que les nœuds y accèdent. Vérifiez ensuite la clé et le bucket dans System Console &gt; Environment &gt; File Storage.</translation>
    </message>
    <message>
        <source>Check that the nodes reach the provider, and that the client&apos;s secret has not expired.</source>
        <translation>Vérifiez que les nœuds accèdent au fournisseur et que le secret du client n’a pas expiré.</translation>
    </message>
    <message>
        <source>Check that the service at {partAddress} runs, and that no firewall blocks the nodes. If it has moved, correct {addressSetting}.</source>
        <translation>Vérifiez que le service tourne sur {partAddress} et qu’aucun pare-feu ne bloque les nœuds. S’il a changé d’adresse, corrigez {addressSetting}.</translation>
    </message>
    <message>
        <source>Check the load on the storage, and the network between it and the nodes. Restarting a node does not help.</source>
        <translation>Vérifiez la charge du stockage et le réseau qui le relie aux nœuds. Redémarrer un nœud ne sert à rien.</translation>
    </message>
    <message>
        <source>Check {loginSetting}. The key must be allowed to list the bucket, and to read, write and delete its objects.</source>
        <translation>Vérifiez {loginSetting}. La clé doit pouvoir lister le bucket, et lire, écrire et supprimer ses objets.</translation>
    </message>
    <message>
        <source>Clair</source>
        <translation>Clair</translation>
    </message>
    <message>
        <source>Collect a bundle before the restart, which destroys the evidence.</source>
        <translation>Créez une archive de diagnostic avant le redémarrage, qui efface les indices.</translation>
    </message>
    <message>
        <source>Correct FileSettings.AmazonS3Bucket and AmazonS3Region, or restore that bucket.</source>
        <translation>Corrigez FileSettings.AmazonS3Bucket et AmazonS3Region, ou restaurez ce bucket.</translation>
    </message>
    <message>
        <source>Correct the name in {addressSetting}, or the nodes&apos; DNS.</source>
        <translation>Corrigez le nom dans {addressSetting}, ou le DNS des nœuds.</translation>
    </message>
    <message>
        <source>Correct {loginSetting}. If they are right, check whether that account is locked or has expired.</source>
        <translation>Corrigez {loginSetting}. Si tout est juste, vérifiez si ce compte est verrouillé ou a expiré.</translation>
    </message>
    <message>
        <source>Create this user and group, or correct them in the unit.</source>
        <translation>Créez cet utilisateur et ce groupe, ou corrigez-les dans l’unité.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Base de données</translation>
    </message>
    <message>
        <source>Docker could not start the container</source>
        <translation>Docker n’a pas pu démarrer le conteneur</translation>
    </message>
    <message>
        <source>Docker on {node} reports: {error}</source>
        <translation>Docker sur {node} signale : {error}</translation>
    </message>
    <message>
        <source>Enable and start the service, unless it was disabled on purpose.</source>
        <translation>Activez et démarrez le service, sauf s’il a été désactivé volontairement.</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>Point de terminaison</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Fichiers</translation>
    </message>
    <message>
        <source>Find the server&apos;s name in this list, and correct install.service in the cluster file.</source>
        <translation>Cherchez le nom du serveur dans cette liste et corrigez install.service dans le fichier de cluster.</translation>
    </message>
    <message>
        <source>Find the unit that failed, and repair it.</source>
        <translation>Trouvez l’unité en échec et réparez-la.</translation>
    </message>
    <message>
        <source>Fix what made it fail, if anything did. Then clear the start limit and start the server.</source>
        <translation>Corrigez la cause de l’échec, s’il y en a une. Réinitialisez ensuite la limite de démarrages et démarrez le serveur.</translation>
    </message>
    <message>
        <source>Free disk space on the search engine&apos;s servers, then check that its indexes can be written again.</source>
        <translation>Libérez de l’espace sur les serveurs du moteur de recherche, puis vérifiez que ses index acceptent de nouveau les écritures.</translation>
    </message>
    <message>
        <source>Gitaly</source>
        <translation>Gitaly</translation>
    </message>
    <message>
        <source>HAProxy has run out of connections: maxconn is {limit}</source>
        <translation>HAProxy n’a plus de connexions libres : maxconn vaut {limit}</translation>
    </message>
    <message>
        <source>If it hangs, collect a bundle, and then restart it.</source>
        <translation>S’il est bloqué, créez une archive de diagnostic, puis redémarrez-le.</translation>
    </message>
    <message>
        <source>If such uploads are wanted, raise client_max_body_size, then reload nginx.</source>
        <translation>Si ces envois sont souhaités, augmentez client_max_body_size, puis rechargez nginx.</translation>
    </message>
    <message>
        <source>In the proxy&apos;s server line for {instance}, change port {wrongPort} to {rightPort}. Then reload the proxy.</source>
        <translation>Dans la ligne server du proxy pour {instance}, remplacez le port {wrongPort} par {rightPort}. Rechargez ensuite le proxy.</translation>
    </message>
    <message>
        <source>LDAP</source>
        <translation>LDAP</translation>
    </message>
    <message>
        <source>Mail</source>
        <translation>E-mail</translation>
    </message>
    <message>
        <source>Not every node reports this. Check that {partAddress} is up, then compare {addressSetting}, the firewall and the route on {node} with those on {peer}.</source>
        <translation>Tous les nœuds ne le signalent pas. Vérifiez que {partAddress} fonctionne, puis comparez {addressSetting}, le pare-feu et la route de {node} à ceux de {peer}.</translation>
    </message>
    <message>
        <source>Once the cause is fixed, start the server.</source>
        <translation>Une fois la cause corrigée, démarrez le serveur.</translation>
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
        <translation>Relevez sa limite de mémoire, actuellement de {limit} : MemoryMax dans une unité, mem_limit pour un conteneur.</translation>
    </message>
    <message>
        <source>Raise maxconn in haproxy.cfg, then reload HAProxy. Each WebSocket keeps a connection open.</source>
        <translation>Augmentez maxconn dans haproxy.cfg, puis rechargez HAProxy. Chaque WebSocket garde une connexion ouverte.</translation>
    </message>
    <message>
        <source>Raise the limit to at least 65536: LimitNOFILE in a unit, ulimits for a container. If it is that high already, the server leaks connections.</source>
        <translation>Portez la limite à au moins 65536 : LimitNOFILE dans une unité, ulimits pour un conteneur. Si elle est déjà aussi haute, le serveur a une fuite de connexions.</translation>
    </message>
    <message>
        <source>Raise worker_connections in nginx.conf, and worker_rlimit_nofile with it, then reload nginx. Each WebSocket takes two connections.</source>
        <translation>Augmentez worker_connections ainsi que worker_rlimit_nofile dans nginx.conf, puis rechargez nginx. Chaque WebSocket occupe deux connexions.</translation>
    </message>
    <message>
        <source>Redis</source>
        <translation>Redis</translation>
    </message>
    <message>
        <source>Registry</source>
        <translation>Registre</translation>
    </message>
    <message>
        <source>Renew the certificate of {partAddress}, or add its CA to the nodes&apos; trust store. It must list the name in {addressSetting}.</source>
        <translation>Renouvelez le certificat de {partAddress} ou ajoutez son AC au magasin de confiance des nœuds. Il doit contenir le nom indiqué dans {addressSetting}.</translation>
    </message>
    <message>
        <source>Replica</source>
        <translation>Réplica</translation>
    </message>
    <message>
        <source>Restart the server. This cuts its users off.</source>
        <translation>Redémarrez le serveur. Cela déconnecte ses utilisateurs.</translation>
    </message>
    <message>
        <source>Resume the container, unless it was paused on purpose.</source>
        <translation>Relancez le conteneur, sauf s’il a été mis en pause volontairement.</translation>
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
        <translation>Recherche</translation>
    </message>
    <message>
        <source>Set client_max_body_size to {size}M, Mattermost&apos;s maximum file size, then reload nginx.</source>
        <translation>Réglez client_max_body_size sur {size}M, la taille de fichier maximale de Mattermost, puis rechargez nginx.</translation>
    </message>
    <message>
        <source>Set worker_rlimit_nofile in nginx.conf to twice worker_connections, then reload nginx.</source>
        <translation>Réglez worker_rlimit_nofile sur le double de worker_connections dans nginx.conf, puis rechargez nginx.</translation>
    </message>
    <message>
        <source>Sign-on</source>
        <translation>SSO</translation>
    </message>
    <message>
        <source>Start the server with its script in {installPath}/bin, unless it was stopped on purpose.</source>
        <translation>Démarrez le serveur avec son script dans {installPath}/bin, sauf s’il a été arrêté volontairement.</translation>
    </message>
    <message>
        <source>Start the service at {partAddress}. If it has moved, correct {addressSetting}.</source>
        <translation>Démarrez le service sur {partAddress}. S’il a changé d’adresse, corrigez {addressSetting}.</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy, so that no more users are sent to it.</source>
        <translation>Retirez {node} du proxy pour qu’il ne reçoive plus d’utilisateurs.</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy, unless only this computer cannot reach it.</source>
        <translation>Retirez {node} du proxy, sauf si seul cet ordinateur ne peut pas le joindre.</translation>
    </message>
    <message>
        <source>Test the connection under System Console &gt; Authentication &gt; AD/LDAP, and correct what it names.</source>
        <translation>Testez la connexion dans System Console &gt; Authentication &gt; AD/LDAP et corrigez l’erreur indiquée.</translation>
    </message>
    <message>
        <source>The service runs, so see where it listens.
Another port, or only 127.0.0.1: correct its settings or the node&apos;s url; nowhere: it is still starting; the right address: a firewall rejects the connection.</source>
        <translation>Le service tourne : regardez où il écoute.
Un autre port, ou seulement 127.0.0.1 : corrigez ses paramètres ou l’url du nœud ; nulle part : il démarre encore ; la bonne adresse : un pare-feu rejette la connexion.</translation>
    </message>
    <message>
        <source>To let Rollcall read the journal, add its ssh user to the group systemd-journal.</source>
        <translation>Pour que Rollcall puisse lire le journal, ajoutez son utilisateur ssh au groupe systemd-journal.</translation>
    </message>
    <message>
        <source>Traffic manager</source>
        <translation>Traffic Manager</translation>
    </message>
    <message>
        <source>Unmask and start the service, unless it was masked on purpose.</source>
        <translation>Démasquez et démarrez le service, sauf s’il a été masqué volontairement.</translation>
    </message>
    <message>
        <source>Wait until systemd ends it, or kill it now, which loses its unfinished work.</source>
        <translation>Attendez que systemd l’arrête, ou tuez-le maintenant, au prix de son travail en cours.</translation>
    </message>
    <message>
        <source>Wait, because a restart would begin any migration again. If it takes too long, find out what its last step waits for.</source>
        <translation>Patientez, car un redémarrage relancerait toute migration. Si c’est trop long, cherchez ce qu’attend sa dernière étape.</translation>
    </message>
    <message>
        <source>Wait: it logs little while it starts, and opens this port last.</source>
        <translation>Patientez : il journalise peu pendant son démarrage et ouvre ce port en dernier.</translation>
    </message>
    <message>
        <source>a request was larger than client_max_body_size</source>
        <translation>une requête dépassait client_max_body_size</translation>
    </message>
    <message>
        <source>a unit that the service needs has failed</source>
        <translation>une unité dont le service dépend a échoué</translation>
    </message>
    <message>
        <source>a web service is not running</source>
        <translation>un service web ne tourne pas</translation>
    </message>
    <message>
        <source>nginx has run out of connections</source>
        <translation>nginx n’a plus de connexions libres</translation>
    </message>
    <message>
        <source>nginx has run out of connections: worker_connections is {limit}</source>
        <translation>nginx n’a plus de connexions libres : worker_connections vaut {limit}</translation>
    </message>
    <message>
        <source>nginx has run out of file descriptors</source>
        <translation>nginx n’a plus de descripteurs de fichier</translation>
    </message>
    <message>
        <source>nginx refuses uploads, because client_max_body_size is too low</source>
        <translation>nginx refuse des envois de fichiers, car client_max_body_size est trop bas</translation>
    </message>
    <message>
        <source>no server runs from {path} on {node}</source>
        <translation>aucun serveur ne tourne depuis {path} sur {node}</translation>
    </message>
    <message>
        <source>systemd gave up after too many starts</source>
        <translation>systemd a abandonné après trop de démarrages</translation>
    </message>
    <message>
        <source>the LDAP server</source>
        <translation>le serveur LDAP</translation>
    </message>
    <message>
        <source>the S3 file store</source>
        <translation>le stockage S3</translation>
    </message>
    <message>
        <source>the SAML login</source>
        <translation>la connexion SAML</translation>
    </message>
    <message>
        <source>the container is paused</source>
        <translation>le conteneur est en pause</translation>
    </message>
    <message>
        <source>the database</source>
        <translation>la base de données</translation>
    </message>
    <message>
        <source>the database replica</source>
        <translation>le réplica</translation>
    </message>
    <message>
        <source>the endpoint</source>
        <translation>le point de terminaison</translation>
    </message>
    <message>
        <source>the file store</source>
        <translation>le stockage de fichiers</translation>
    </message>
    <message>
        <source>the journal of {node} was not read: it is empty, or the ssh user may not read it</source>
        <translation>le journal de {node} n’a pas été lu : il est vide, ou l’utilisateur ssh n’a pas le droit de le lire</translation>
    </message>
    <message>
        <source>the kernel log of {node} shows no out-of-memory kill, but may not cover the last 30 minutes</source>
        <translation>le journal du noyau de {node} ne montre aucun processus tué faute de mémoire, mais ne couvre peut-être pas les 30 dernières minutes</translation>
    </message>
    <message>
        <source>the mail server</source>
        <translation>le serveur de messagerie</translation>
    </message>
    <message>
        <source>the plugin</source>
        <translation>le plugin</translation>
    </message>
    <message>
        <source>the process</source>
        <translation>le processus</translation>
    </message>
    <message>
        <source>the process hangs</source>
        <translation>le processus est bloqué</translation>
    </message>
    <message>
        <source>the process hangs, or a firewall blocks its port</source>
        <translation>le processus est bloqué, ou un pare-feu filtre son port</translation>
    </message>
    <message>
        <source>the process has reached its limit of open files</source>
        <translation>le processus a atteint sa limite de fichiers ouverts</translation>
    </message>
    <message>
        <source>the product&apos;s own services</source>
        <translation>les services du produit</translation>
    </message>
    <message>
        <source>the proxy has the wrong port for {instance}: {wrongPort} instead of {rightPort}</source>
        <translation>le proxy a le mauvais port pour {instance} : {wrongPort} au lieu de {rightPort}</translation>
    </message>
    <message>
        <source>the push proxy</source>
        <translation>le proxy push</translation>
    </message>
    <message>
        <source>the registry</source>
        <translation>le registre</translation>
    </message>
    <message>
        <source>the search engine</source>
        <translation>le moteur de recherche</translation>
    </message>
    <message>
        <source>the server is not running</source>
        <translation>le serveur ne tourne pas</translation>
    </message>
    <message>
        <source>the server is still starting</source>
        <translation>le serveur est encore en cours de démarrage</translation>
    </message>
    <message>
        <source>the server is still stopping</source>
        <translation>le serveur est encore en cours d’arrêt</translation>
    </message>
    <message>
        <source>the server on {node} has {open} files open, and its limit is {most}</source>
        <translation>le serveur sur {node} a {open} fichiers ouverts, pour une limite de {most}</translation>
    </message>
    <message>
        <source>the server ran out of memory</source>
        <translation>le serveur a manqué de mémoire</translation>
    </message>
    <message>
        <source>the server&apos;s process on {node} has been running for {age}</source>
        <translation>le processus du serveur sur {node} tourne depuis {age}</translation>
    </message>
    <message>
        <source>the service is masked</source>
        <translation>le service est masqué</translation>
    </message>
    <message>
        <source>the service is stopped, and not enabled at boot</source>
        <translation>le service est arrêté et n’est pas activé au démarrage</translation>
    </message>
    <message>
        <source>the service on {node} has been starting since {started} (automatic restarts: {restarts})</source>
        <translation>le service sur {node} démarre depuis {started} (redémarrages automatiques : {restarts})</translation>
    </message>
    <message>
        <source>the service on {node} is in the state {state} (killed by {signal}, automatic restarts: {restarts})</source>
        <translation>le service sur {node} est dans l’état {state} (tué par {signal}, redémarrages automatiques : {restarts})</translation>
    </message>
    <message>
        <source>the service on {node} may use at most {limit} of memory</source>
        <translation>le service sur {node} peut utiliser au plus {limit} de mémoire</translation>
    </message>
    <message>
        <source>the sign-on provider</source>
        <translation>le fournisseur d’identité</translation>
    </message>
    <message>
        <source>the traffic manager</source>
        <translation>le Traffic Manager</translation>
    </message>
    <message>
        <source>the unit file is invalid</source>
        <translation>le fichier d’unité est invalide</translation>
    </message>
    <message>
        <source>the unit&apos;s user or group does not exist</source>
        <translation>l’utilisateur ou le groupe de l’unité n’existe pas</translation>
    </message>
    <message>
        <source>there is no container</source>
        <translation>il n’y a pas de conteneur</translation>
    </message>
    <message>
        <source>these services are down on {node}: {down}</source>
        <translation>ces services sont arrêtés sur {node} : {down}</translation>
    </message>
    <message>
        <source>these services run on {node}: {up}</source>
        <translation>ces services tournent sur {node} : {up}</translation>
    </message>
    <message>
        <source>{node} has no container named {service}</source>
        <translation>{node} n’a pas de conteneur nommé {service}</translation>
    </message>
    <message>
        <source>{node} has no unit named {service}</source>
        <translation>{node} n’a pas d’unité nommée {service}</translation>
    </message>
    <message>
        <source>{part} cannot be reached</source>
        <translation>{part} est injoignable</translation>
    </message>
    <message>
        <source>{part} denies access</source>
        <translation>{part} refuse l’accès</translation>
    </message>
    <message>
        <source>{part} does not answer</source>
        <translation>{part} ne répond pas</translation>
    </message>
    <message>
        <source>{part} does not have the bucket</source>
        <translation>{part} ne contient pas le bucket</translation>
    </message>
    <message>
        <source>{part} has a certificate that the nodes do not accept</source>
        <translation>{part} a un certificat que les nœuds refusent</translation>
    </message>
    <message>
        <source>{part} has a name that does not resolve</source>
        <translation>{part} a un nom impossible à résoudre</translation>
    </message>
    <message>
        <source>{part} is full</source>
        <translation>{part} n’a plus d’espace</translation>
    </message>
    <message>
        <source>{part} refuses connections</source>
        <translation>{part} refuse les connexions</translation>
    </message>
    <message>
        <source>{part} refuses the user or password</source>
        <translation>{part} refuse l’utilisateur ou le mot de passe</translation>
    </message>
    <message>
        <source>Compare {addressSetting}, the firewall and the route on {node} with those on {peer}, which does not report this.</source>
        <translation>Comparez {addressSetting}, le pare-feu et la route de {node} à ceux de {peer}, qui ne signale pas ce problème.</translation>
    </message>
    <message>
        <source>the server on {node} uses {share} of one CPU core</source>
        <translation>le serveur sur {node} utilise {share} d’un cœur de processeur</translation>
    </message>
    <message>
        <source>database queries do not account for the extra time</source>
        <translation>les requêtes SQL n’expliquent pas ce délai</translation>
    </message>
    <message>
        <source>the usual successes are missing, although the nodes count few or no server errors for it</source>
        <translation>les réussites habituelles manquent, alors que les nœuds ne comptent guère d’erreurs serveur</translation>
    </message>
    <message>
        <source>still working: {activities}</source>
        <translation>fonctionne toujours : {activities}</translation>
    </message>
    <message>
        <source>a statement on {node} ran for at least {duration} (sessions: {count}): {statement}</source>
        <translation>une requête sur {node} a duré au moins {duration} (sessions&#xa0;: {count})&#xa0;: {statement}</translation>
    </message>
    <message>
        <source>Users get errors: the logs show failed requests.</source>
        <translation>Les utilisateurs subissent des erreurs&#xa0;: les journaux montrent des requêtes en échec.</translation>
    </message>
    <message>
        <source>Some test requests to the users&apos; address get a wrong answer.</source>
        <translation>Certaines requêtes de test vers l’adresse des utilisateurs reçoivent une réponse erronée.</translation>
    </message>
    <message>
        <source>{loss} on {nodes}</source>
        <translation>{loss} sur {nodes}</translation>
    </message>
    <message>
        <source>The impact on users is unknown: “{activity}” has not worked as usual lately.</source>
        <translation>L’impact sur les utilisateurs est inconnu : « {activity} » n’a pas fonctionné comme d’habitude récemment.</translation>
    </message>
    <message>
        <source>The impact on users is unknown: there are no mediation errors, but a backend&apos;s errors are not counted.</source>
        <translation>L’impact sur les utilisateurs est inconnu : aucune erreur de médiation, mais celles des backends ne sont pas comptées.</translation>
    </message>
    <message>
        <source>{timer} takes {timerMs} in the database</source>
        <translation>{timer} prend {timerMs} dans la base de données</translation>
    </message>
    <message>
        <source>Look at that query in the database. The usual causes are a lock, a missing index and outdated statistics.</source>
        <translation>Examinez cette requête dans la base de données. Les causes habituelles sont un verrou, un index manquant ou des statistiques périmées.</translation>
    </message>
    <message>
        <source>database queries of all kinds take longer</source>
        <translation>les requêtes SQL de tout type sont ralenties</translation>
    </message>
    <message>
        <source>Check the processors and disks of the database server, the network to it, and the load of the nodes&apos; own machines.</source>
        <translation>Vérifiez les processeurs et les disques du serveur de base de données, le réseau qui y mène et la charge des machines des nœuds.</translation>
    </message>
    <message>
        <source>its query takes {timerMs} in the search engine or the database</source>
        <translation>sa requête prend {timerMs} dans le moteur de recherche ou la base de données</translation>
    </message>
    <message>
        <source>Check the health and load of the search engine. While it fails, the database answers in its place.</source>
        <translation>Vérifiez l’état et la charge du moteur de recherche. Tant qu’il est en panne, la base de données répond à sa place.</translation>
    </message>
    <message>
        <source>plugin {timerOf} takes {timerMs}{cut} in {timer}</source>
        <translation>le plugin {timerOf} prend {timerMs}{cut} dans {timer}</translation>
    </message>
    <message>
        <source>Check the service that this plugin calls, or disable the plugin until it is fixed.</source>
        <translation>Vérifiez le service qu’appelle ce plugin, ou désactivez le plugin en attendant un correctif.</translation>
    </message>
    <message>
        <source>Redis answers slowly</source>
        <translation>Redis répond lentement</translation>
    </message>
    <message>
        <source>Check the load of Redis, and the network to it.</source>
        <translation>Vérifiez la charge de Redis et le réseau qui y mène.</translation>
    </message>
    <message>
        <source>the file store answers slowly</source>
        <translation>le stockage de fichiers répond lentement</translation>
    </message>
    <message>
        <source>Check the load of the file store, and the network to it.</source>
        <translation>Vérifiez la charge du stockage de fichiers et le réseau qui y mène.</translation>
    </message>
    <message>
        <source>requests are slow</source>
        <translation>les requêtes sont lentes</translation>
    </message>
    <message>
        <source>{failed} of the last {attempts} attempts failed</source>
        <translation>{failed} des {attempts} dernières tentatives ont échoué</translation>
    </message>
    <message>
        <source>it takes {ms} on average, instead of {usualMs}</source>
        <translation>cela prend {ms} en moyenne, au lieu de {usualMs}</translation>
    </message>
    <message>
        <source>it takes {ms} on average</source>
        <translation>cela prend {ms} en moyenne</translation>
    </message>
    <message>
        <source>It works on other nodes. Take {node} out of the proxy, then compare its settings, mounts and network with theirs.</source>
        <translation>Cela fonctionne sur d’autres nœuds. Retirez {node} du proxy, puis comparez ses paramètres, ses montages et son réseau aux leurs.</translation>
    </message>
    <message>
        <source>Try it as a user would, and read the message and the node&apos;s log. If it began with a change, undo that change.</source>
        <translation>Essayez comme un utilisateur, puis lisez le message et le journal du nœud. Si tout a commencé par une modification, annulez-la.</translation>
    </message>
    <message>
        <source>Users wait: their requests take over a second.</source>
        <translation>Les utilisateurs attendent : leurs requêtes prennent plus d’une seconde.</translation>
    </message>
    <message>
        <source>some lines were missed</source>
        <translation>certaines lignes n’ont pas été lues</translation>
    </message>
    <message>
        <source>log less, or shorten rules.logInterval</source>
        <translation>journalisez moins ou réduisez rules.logInterval</translation>
    </message>
    <message>
        <source>Download</source>
        <translation>Téléchargement</translation>
    </message>
    <message>
        <source>Find the webhook, slash command or button in the log, and check the service at its other end.</source>
        <translation>Repérez le webhook, la commande slash ou le bouton dans le journal, puis vérifiez le service associé.</translation>
    </message>
    <message>
        <source>Integrations</source>
        <translation>Intégrations</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Tickets</translation>
    </message>
    <message>
        <source>Live updates</source>
        <translation>Mises à jour en direct</translation>
    </message>
    <message>
        <source>Log in</source>
        <translation>Connexion</translation>
    </message>
    <message>
        <source>Log in yourself, in the way that users do. Check the directory or sign-on provider, locked accounts, and recent changes under Authentication.</source>
        <translation>Connectez-vous comme le font les utilisateurs. Vérifiez l’annuaire ou le fournisseur d’identité, les comptes verrouillés et les dernières modifications sous Authentification.</translation>
    </message>
    <message>
        <source>Mediation</source>
        <translation>Médiation</translation>
    </message>
    <message>
        <source>Merge requests</source>
        <translation>Requêtes de fusion</translation>
    </message>
    <message>
        <source>Open an old and a new file yourself. Check that all nodes use the same folder or bucket, and may read it.</source>
        <translation>Ouvrez un ancien fichier et un récent. Vérifiez que tous les nœuds utilisent le même dossier ou bucket et peuvent le lire.</translation>
    </message>
    <message>
        <source>Pipelines</source>
        <translation>Pipelines</translation>
    </message>
    <message>
        <source>Post</source>
        <translation>Publication</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>Lecture</translation>
    </message>
    <message>
        <source>Repositories</source>
        <translation>Dépôts</translation>
    </message>
    <message>
        <source>Upload</source>
        <translation>Envoi de fichiers</translation>
    </message>
    <message>
        <source>Upload a small file yourself. Check the file store&apos;s space, rights and speed, and FileSettings.MaxFileSize. On S3, the health check does not try to write.</source>
        <translation>Envoyez vous-même un petit fichier. Vérifiez l’espace, les droits et la vitesse du stockage, ainsi que FileSettings.MaxFileSize. Sur S3, le contrôle de santé ne teste pas l’écriture.</translation>
    </message>
    <message>
        <source>downloads are slow</source>
        <translation>les téléchargements sont lents</translation>
    </message>
    <message>
        <source>downloads fail</source>
        <translation>les téléchargements échouent</translation>
    </message>
    <message>
        <source>integrations are slow</source>
        <translation>les intégrations sont lentes</translation>
    </message>
    <message>
        <source>integrations fail</source>
        <translation>les intégrations échouent</translation>
    </message>
    <message>
        <source>logging in is slow</source>
        <translation>la connexion est lente</translation>
    </message>
    <message>
        <source>mail is not sent</source>
        <translation>les e-mails ne partent pas</translation>
    </message>
    <message>
        <source>mediation fails</source>
        <translation>la médiation échoue</translation>
    </message>
    <message>
        <source>mediation fails for some requests</source>
        <translation>la médiation échoue pour certaines requêtes</translation>
    </message>
    <message>
        <source>posting is slow</source>
        <translation>la publication est lente</translation>
    </message>
    <message>
        <source>push notifications fail</source>
        <translation>les notifications push échouent</translation>
    </message>
    <message>
        <source>reading posts is slow</source>
        <translation>les messages se chargent lentement</translation>
    </message>
    <message>
        <source>requests for issues fail</source>
        <translation>l’accès aux tickets échoue</translation>
    </message>
    <message>
        <source>requests for merge requests fail</source>
        <translation>l’accès aux requêtes de fusion échoue</translation>
    </message>
    <message>
        <source>requests for pipelines fail</source>
        <translation>l’accès aux pipelines échoue</translation>
    </message>
    <message>
        <source>requests for repositories fail</source>
        <translation>l’accès aux dépôts échoue</translation>
    </message>
    <message>
        <source>search is slow</source>
        <translation>la recherche est lente</translation>
    </message>
    <message>
        <source>searches fail</source>
        <translation>les recherches échouent</translation>
    </message>
    <message>
        <source>some downloads fail</source>
        <translation>certains téléchargements échouent</translation>
    </message>
    <message>
        <source>some integrations fail</source>
        <translation>certaines intégrations échouent</translation>
    </message>
    <message>
        <source>some posts are not sent</source>
        <translation>certains messages ne partent pas</translation>
    </message>
    <message>
        <source>some posts cannot be read</source>
        <translation>certains messages ne se chargent pas</translation>
    </message>
    <message>
        <source>some push notifications fail</source>
        <translation>certaines notifications push échouent</translation>
    </message>
    <message>
        <source>some searches fail</source>
        <translation>certaines recherches échouent</translation>
    </message>
    <message>
        <source>some uploads fail</source>
        <translation>certains envois de fichiers échouent</translation>
    </message>
    <message>
        <source>some users cannot log in</source>
        <translation>certains utilisateurs ne peuvent pas se connecter</translation>
    </message>
    <message>
        <source>uploads are slow</source>
        <translation>les envois de fichiers sont lents</translation>
    </message>
    <message>
        <source>users cannot log in</source>
        <translation>les utilisateurs ne peuvent pas se connecter</translation>
    </message>
    <message>
        <source>users cannot post</source>
        <translation>les utilisateurs ne peuvent pas publier</translation>
    </message>
    <message>
        <source>users cannot read posts</source>
        <translation>les utilisateurs ne peuvent pas lire les messages</translation>
    </message>
    <message>
        <source>users miss new posts</source>
        <translation>les utilisateurs ne voient pas les nouveaux messages</translation>
    </message>
    <message>
        <source>{programs} on {nodes} all ended without shutting down, as in a reset of the machine or container</source>
        <translation>{programs} sur {nodes} se sont tous arrêtés brutalement, comme lors d’un redémarrage forcé de la machine ou du conteneur</translation>
    </message>
    <message>
        <source>{count} of {attempts} WebSockets were refused on {nodes}</source>
        <translation>{count} WebSockets sur {attempts} ont été refusés sur {nodes}</translation>
    </message>
    <message>
        <source>{part} failed {count} times on {nodes}</source>
        <translation>{part} a échoué {count} fois sur {nodes}</translation>
    </message>
    <message>
        <source>the job {job}</source>
        <translation>la tâche {job}</translation>
    </message>
    <message>
        <source>See whether the kernel killed it for memory.
No output: nothing since the last boot points to memory.</source>
        <translation>Vérifiez si le noyau l’a tué par manque de mémoire.
Aucune sortie&#xa0;: rien n’indique un manque de mémoire depuis le dernier démarrage.</translation>
    </message>
    <message>
        <source>Find out whether the machine lost power or was reset, or the container was killed. Give a container enough time to stop.</source>
        <translation>Vérifiez si la machine a subi une coupure de courant ou un redémarrage forcé, ou si le conteneur a été tué. Laissez aux conteneurs le temps de s’arrêter.</translation>
    </message>
    <message>
        <source>this happened at each of the last {atStarts} starts</source>
        <translation>cela s’est produit à chacun des {atStarts} derniers démarrages</translation>
    </message>
    <message>
        <source>this seems over, as the log goes on for {quietMs} without it</source>
        <translation>cela semble terminé, car le journal se poursuit pendant {quietMs} sans que cela se reproduise</translation>
    </message>
    <message>
        <source>It began with another version. Read that version&apos;s upgrade notes and look for a patch release, or plan the way back.</source>
        <translation>Cela a commencé avec un changement de version. Lisez ses notes de mise à niveau et cherchez un correctif, ou préparez le retour arrière.</translation>
    </message>
    <message>
        <source>{step} Look at these settings: {settings}.</source>
        <translation>{step} Vérifiez ces paramètres&#xa0;: {settings}.</translation>
    </message>
    <message>
        <source>A file cannot be moved across a mount, or replaced while it is mounted. Mount the folder above it instead.</source>
        <translation>Un fichier ne peut être ni déplacé d’un montage à un autre, ni remplacé tant qu’il est monté. Montez plutôt le dossier parent.</translation>
    </message>
    <message>
        <source>Another process uses this file. Check whether the server already runs, and that no two nodes share this folder.</source>
        <translation>Un autre processus utilise ce fichier. Vérifiez que le serveur ne tourne pas déjà et que ce dossier n’est pas partagé entre deux nœuds.</translation>
    </message>
    <message>
        <source>Check the Origin header that these clients send and the proxy passes on. It must match ServiceSettings.SiteURL, or be listed in AllowCorsFrom.</source>
        <translation>Vérifiez l’en-tête Origin envoyé par ces clients et transmis par le proxy. Il doit correspondre à ServiceSettings.SiteURL ou figurer dans AllowCorsFrom.</translation>
    </message>
    <message>
        <source>Check the database server&apos;s disk and the owner of its files. If data is damaged, copy the data folder before you reindex or restore.</source>
        <translation>Vérifiez le disque du serveur de base de données et le propriétaire de ses fichiers. Si des données sont endommagées, copiez le dossier de données avant de réindexer ou de restaurer.</translation>
    </message>
    <message>
        <source>Check the scope and the redirect address at the provider. The redirect address must begin with the address that users open.</source>
        <translation>Vérifiez le scope et l’adresse de redirection chez le fournisseur. Celle-ci doit commencer par l’adresse qu’ouvrent les utilisateurs.</translation>
    </message>
    <message>
        <source>Check the search engine&apos;s health, and that it has the plugins that the server needs. Then rebuild the index.</source>
        <translation>Vérifiez l’état du moteur de recherche et la présence des plugins requis par le serveur. Reconstruisez ensuite l’index.</translation>
    </message>
    <message>
        <source>Compare System Console &gt; Authentication &gt; SAML 2.0 with the provider&apos;s settings, and read the provider&apos;s log.</source>
        <translation>Comparez System Console &gt; Authentification &gt; SAML 2.0 aux paramètres du fournisseur, et consultez le journal de celui-ci.</translation>
    </message>
    <message>
        <source>Complete the setting that the error names, then enable the plugin again.</source>
        <translation>Renseignez le paramètre indiqué dans l’erreur, puis réactivez le plugin.</translation>
    </message>
    <message>
        <source>Correct the clocks on both sides, for example with NTP.</source>
        <translation>Mettez les horloges à l’heure des deux côtés, par exemple avec NTP.</translation>
    </message>
    <message>
        <source>Correct the name and region of the bucket, or restore it.</source>
        <translation>Corrigez le nom et la région du bucket, ou restaurez-le.</translation>
    </message>
    <message>
        <source>Correct what the error names in gitlab.rb or GITLAB_OMNIBUS_CONFIG, and reconfigure.</source>
        <translation>Corrigez dans gitlab.rb ou GITLAB_OMNIBUS_CONFIG ce qu’indique l’erreur, puis lancez reconfigure.</translation>
    </message>
    <message>
        <source>End old transactions, drop unused replication slots, and run VACUUM in that database.</source>
        <translation>Terminez les anciennes transactions, supprimez les slots de réplication inutilisés et lancez VACUUM dans cette base.</translation>
    </message>
    <message>
        <source>Enlarge /dev/shm on the database server. For a container, raise shm_size, which is 64 MB by default.</source>
        <translation>Agrandissez /dev/shm sur le serveur de base de données. Pour un conteneur, augmentez shm_size, qui vaut 64 Mo par défaut.</translation>
    </message>
    <message>
        <source>Free up space on the database server, or enlarge its disk. Never delete its write-ahead log by hand.</source>
        <translation>Libérez de l’espace sur le serveur de base de données, ou agrandissez son disque. Ne supprimez jamais son WAL à la main.</translation>
    </message>
    <message>
        <source>GitLab&apos;s configuration is invalid</source>
        <translation>la configuration de GitLab n’est pas valide</translation>
    </message>
    <message>
        <source>Go has proved that these goroutines can never wake up. Only a restart frees them; send the dump to the vendor.</source>
        <translation>Go a prouvé que ces goroutines ne pourront jamais reprendre. Seul un redémarrage les libère ; envoyez le dump à l’éditeur.</translation>
    </message>
    <message>
        <source>Make every proxy on the way use HTTP/1.1, and pass on the Upgrade and Connection headers.</source>
        <translation>Configurez chaque proxy intermédiaire pour qu’il utilise HTTP/1.1 et transmette les en-têtes Upgrade et Connection.</translation>
    </message>
    <message>
        <source>Mattermost does not support MariaDB</source>
        <translation>Mattermost ne prend pas en charge MariaDB</translation>
    </message>
    <message>
        <source>Move the database to PostgreSQL.</source>
        <translation>Migrez la base de données vers PostgreSQL.</translation>
    </message>
    <message>
        <source>One side speaks TLS and the other does not. Make the port and the kind of encryption match.</source>
        <translation>Un côté utilise TLS, l’autre non. Faites correspondre le port et le type de chiffrement.</translation>
    </message>
    <message>
        <source>Point the nodes to the current Redis primary.</source>
        <translation>Faites pointer les nœuds vers le primaire Redis actuel.</translation>
    </message>
    <message>
        <source>PostgreSQL lacks shared memory</source>
        <translation>PostgreSQL manque de mémoire partagée</translation>
    </message>
    <message>
        <source>Raise fs.inotify.max_user_watches and max_user_instances on the host.</source>
        <translation>Augmentez fs.inotify.max_user_watches et max_user_instances sur l’hôte.</translation>
    </message>
    <message>
        <source>Raise that limit on the database server. Its own log names the query, and often the setting.</source>
        <translation>Relevez cette limite sur le serveur de base de données. Son journal indique la requête, et souvent le paramètre.</translation>
    </message>
    <message>
        <source>Redis does not offer this command. Check its version, its cluster mode and the user&apos;s ACL.</source>
        <translation>Redis ne propose pas cette commande. Vérifiez sa version, son mode cluster et l’ACL de l’utilisateur.</translation>
    </message>
    <message>
        <source>Redis refuses writes until it can save again. Check the space and permissions of its data folder, on its own machine.</source>
        <translation>Redis refuse les écritures tant qu’il ne peut pas enregistrer ses données. Vérifiez, sur sa machine, l’espace libre et les droits de son dossier de données.</translation>
    </message>
    <message>
        <source>Restore the LDAP server: it is slow or does not answer.</source>
        <translation>Rétablissez le serveur LDAP : il est lent ou ne répond pas.</translation>
    </message>
    <message>
        <source>Restore the gitlab-secrets.json that belongs to this database on every node, then reconfigure and restart.</source>
        <translation>Restaurez sur chaque nœud le fichier gitlab-secrets.json associé à cette base de données, puis lancez reconfigure et redémarrez.</translation>
    </message>
    <message>
        <source>Rows have NULL in the column {logColumn}, which this version cannot read. Look for a patch release, or back up the database and fill in the default value.</source>
        <translation>Des lignes contiennent NULL dans la colonne {logColumn}, ce que cette version ne sait pas lire. Cherchez un correctif, ou sauvegardez la base et renseignez la valeur par défaut.</translation>
    </message>
    <message>
        <source>Set ICE Host Override in the settings of Calls, or let the node reach the STUN server on UDP port 3478.</source>
        <translation>Définissez ICE Host Override dans les paramètres de Calls, ou autorisez le nœud à joindre le serveur STUN sur le port UDP 3478.</translation>
    </message>
    <message>
        <source>Set ServiceSettings.SiteURL to the address that users open.</source>
        <translation>Indiquez dans ServiceSettings.SiteURL l’adresse qu’ouvrent les utilisateurs.</translation>
    </message>
    <message>
        <source>Take a thread dump while it happens, to see what they wait for.</source>
        <translation>Prenez un thread dump pendant le problème pour voir ce qu’attendent les threads.</translation>
    </message>
    <message>
        <source>The address is incomplete, or another service answers there. Correct the host and the port.</source>
        <translation>L’adresse est incomplète, ou un autre service y répond. Corrigez l’hôte et le port.</translation>
    </message>
    <message>
        <source>The bucket is in another region, or needs another signature version. Correct the region and the endpoint.</source>
        <translation>Le bucket se trouve dans une autre région ou exige une autre version de signature. Corrigez la région et le point de terminaison.</translation>
    </message>
    <message>
        <source>The database cannot store these characters. Back it up, and convert it to UTF8, or utf8mb4 in MySQL.</source>
        <translation>La base de données ne peut pas stocker ces caractères. Sauvegardez-la, puis convertissez-la en UTF8, ou en utf8mb4 sous MySQL.</translation>
    </message>
    <message>
        <source>The directory demands a protected login. Choose STARTTLS for port 389, or TLS for port 636.</source>
        <translation>L’annuaire exige une connexion sécurisée. Choisissez STARTTLS pour le port 389, ou TLS pour le port 636.</translation>
    </message>
    <message>
        <source>The directory does not have that name. Correct the base DN, and check that the bind user may read it.</source>
        <translation>Ce nom n’existe pas dans l’annuaire. Corrigez le DN de base et vérifiez que le compte de liaison peut le lire.</translation>
    </message>
    <message>
        <source>The directory refuses the operation. Check that a bind user is set, and which rights it has.</source>
        <translation>L’annuaire refuse l’opération. Vérifiez qu’un compte de liaison est défini, et contrôlez ses droits.</translation>
    </message>
    <message>
        <source>The directory rejects the search for groups. Check the group filter and the names of the group attributes.</source>
        <translation>L’annuaire rejette la recherche de groupes. Vérifiez le filtre de groupes et les noms des attributs de groupe.</translation>
    </message>
    <message>
        <source>The issuer, the audience and the login address must be the same on both sides.</source>
        <translation>L’émetteur, l’audience et l’adresse de connexion doivent être identiques des deux côtés.</translation>
    </message>
    <message>
        <source>The licence does not cover this. Renew or extend it, or turn the feature off.</source>
        <translation>La licence ne couvre pas cet usage. Renouvelez-la ou étendez-la, ou désactivez la fonctionnalité.</translation>
    </message>
    <message>
        <source>The login needs encryption. Choose STARTTLS for port 587, or TLS for port 465. If the mail server needs no login, turn the login off.</source>
        <translation>L’authentification exige un chiffrement. Choisissez STARTTLS pour le port 587, ou TLS pour le port 465. Si le serveur de messagerie ne demande pas d’authentification, désactivez-la.</translation>
    </message>
    <message>
        <source>The mail server does not accept this way of logging in. Allow SMTP AUTH for the account, use an app password, or turn the login off for an open relay.</source>
        <translation>Le serveur de messagerie n’accepte pas ce mode d’authentification. Autorisez SMTP AUTH pour le compte, utilisez un mot de passe d’application, ou désactivez l’authentification pour un relais ouvert.</translation>
    </message>
    <message>
        <source>The mail server does not relay for this node. Turn the login on, or allow the node&apos;s address and name on the mail server.</source>
        <translation>Le serveur de messagerie ne relaie pas les messages de ce nœud. Activez l’authentification, ou autorisez l’adresse et le nom du nœud sur ce serveur.</translation>
    </message>
    <message>
        <source>The mail server refuses the sender. Set a sender address that the account may use.</source>
        <translation>Le serveur de messagerie refuse l’expéditeur. Indiquez une adresse d’expéditeur que le compte est autorisé à utiliser.</translation>
    </message>
    <message>
        <source>The mail server rejects the messages. Its log names the rule, such as size, spam or SPF.</source>
        <translation>Le serveur de messagerie rejette les messages. Son journal indique la règle en cause, par exemple taille, spam ou SPF.</translation>
    </message>
    <message>
        <source>The other side is full, not this node. Free up space or memory there, or raise its limit.</source>
        <translation>C’est le serveur distant qui est saturé, pas ce nœud. Libérez-y de l’espace ou de la mémoire, ou relevez sa limite.</translation>
    </message>
    <message>
        <source>The other side is overloaded, or limits the rate. Read its log, and raise its limit or capacity.</source>
        <translation>Le serveur distant est surchargé ou limite le débit. Consultez son journal, et augmentez sa limite ou sa capacité.</translation>
    </message>
    <message>
        <source>The outgoing proxy failed. Check HTTPS_PROXY and NO_PROXY in the service&apos;s environment.</source>
        <translation>Le proxy sortant a échoué. Vérifiez HTTPS_PROXY et NO_PROXY dans l’environnement du service.</translation>
    </message>
    <message>
        <source>The provider does not send that attribute. Its name must be the same on both sides, and the user needs a value for it.</source>
        <translation>Le fournisseur n’envoie pas cet attribut. Celui-ci doit porter le même nom des deux côtés et être renseigné pour l’utilisateur.</translation>
    </message>
    <message>
        <source>The search does not suit the directory. Check the filters and the names of the attributes.</source>
        <translation>La recherche n’est pas adaptée à l’annuaire. Vérifiez les filtres et les noms des attributs.</translation>
    </message>
    <message>
        <source>The search exceeds a limit of the directory. Set a page size below that limit, or narrow the filter.</source>
        <translation>La recherche dépasse une limite de l’annuaire. Définissez une taille de page inférieure à cette limite, ou affinez le filtre.</translation>
    </message>
    <message>
        <source>The server blocks requests to internal addresses. If you trust that host, allow it.</source>
        <translation>Le serveur bloque les requêtes vers les adresses internes. Si vous faites confiance à cet hôte, autorisez-le.</translation>
    </message>
    <message>
        <source>The storage under this path fails. Read the kernel&apos;s log, and check the disk or mount the share again.</source>
        <translation>Le stockage correspondant à ce chemin est défaillant. Consultez le journal du noyau, puis vérifiez le disque ou remontez le partage.</translation>
    </message>
    <message>
        <source>The store cannot use its encryption key. Grant access to that key, or turn server-side encryption off.</source>
        <translation>Le stockage ne peut pas utiliser sa clé de chiffrement. Accordez l’accès à cette clé, ou désactivez le chiffrement côté serveur.</translation>
    </message>
    <message>
        <source>The store lacks these files. Check that all nodes use the same bucket and prefix, and that the old files were copied there.</source>
        <translation>Ces fichiers sont absents du stockage. Vérifiez que tous les nœuds utilisent le même bucket et le même préfixe, et que les anciens fichiers y ont été copiés.</translation>
    </message>
    <message>
        <source>The two sides cannot agree on TLS. Compare their versions and ciphers, and check whether a client certificate is required.</source>
        <translation>La négociation TLS échoue. Comparez les versions et les suites de chiffrement des deux côtés, et vérifiez si un certificat client est exigé.</translation>
    </message>
    <message>
        <source>This is the default, so probably no mail server was set up. Enter yours, or turn e-mail notifications off.</source>
        <translation>C’est la valeur par défaut&#xa0;: aucun serveur de messagerie n’a sans doute été configuré. Indiquez le vôtre, ou désactivez les notifications par e-mail.</translation>
    </message>
    <message>
        <source>This machine does not have that address, or has no free port left. Check the address; in a container, localhost is the container itself.</source>
        <translation>Cette machine n’a pas cette adresse, ou n’a plus de port libre. Vérifiez l’adresse&#xa0;; dans un conteneur, localhost désigne le conteneur lui-même.</translation>
    </message>
    <message>
        <source>This program was built for another processor or system. Install the build for this machine.</source>
        <translation>Ce programme a été compilé pour un autre processeur ou un autre système. Installez la version adaptée à cette machine.</translation>
    </message>
    <message>
        <source>Turn encryption on or off on both sides alike, and give the provider the certificate that belongs to the private key.</source>
        <translation>Activez ou désactivez le chiffrement des deux côtés à l’identique, et transmettez au fournisseur le certificat correspondant à la clé privée.</translation>
    </message>
    <message>
        <source>Turn on TLS in the database, or change sslmode in the data source.</source>
        <translation>Activez TLS dans la base de données, ou modifiez sslmode dans la source de données.</translation>
    </message>
    <message>
        <source>Upgrade the database from {logFound} to {logNeeded} or later.</source>
        <translation>Mettez à niveau la base de données de {logFound} vers {logNeeded} ou une version ultérieure.</translation>
    </message>
    <message>
        <source>Upgrade the database to a version that the server supports.</source>
        <translation>Mettez à niveau la base de données vers une version prise en charge par le serveur.</translation>
    </message>
    <message>
        <source>Upload the provider&apos;s current certificate, and check that it signs its responses.</source>
        <translation>Chargez le certificat actuel du fournisseur, et vérifiez que ce dernier signe ses réponses.</translation>
    </message>
    <message>
        <source>a server that it called has run out of something</source>
        <translation>un serveur appelé a épuisé une de ses ressources</translation>
    </message>
    <message>
        <source>access to LDAP</source>
        <translation>l’accès à LDAP</translation>
    </message>
    <message>
        <source>access to the Marketplace</source>
        <translation>l’accès à la Marketplace</translation>
    </message>
    <message>
        <source>access to the key manager</source>
        <translation>l’accès au gestionnaire de clés</translation>
    </message>
    <message>
        <source>all worker threads were busy</source>
        <translation>tous les threads de travail étaient occupés</translation>
    </message>
    <message>
        <source>calling integrations</source>
        <translation>l’appel des intégrations</translation>
    </message>
    <message>
        <source>calling webhooks</source>
        <translation>l’appel des webhooks</translation>
    </message>
    <message>
        <source>fetching a token for an endpoint</source>
        <translation>l’obtention d’un jeton pour un point de terminaison</translation>
    </message>
    <message>
        <source>it may watch no more files</source>
        <translation>impossible de surveiller davantage de fichiers</translation>
    </message>
    <message>
        <source>leaked</source>
        <translation>fuite</translation>
    </message>
    <message>
        <source>logging in</source>
        <translation>la connexion des utilisateurs</translation>
    </message>
    <message>
        <source>reading files</source>
        <translation>la lecture de fichiers</translation>
    </message>
    <message>
        <source>running slash commands</source>
        <translation>l’exécution des commandes slash</translation>
    </message>
    <message>
        <source>searching</source>
        <translation>la recherche</translation>
    </message>
    <message>
        <source>sending e-mail</source>
        <translation>l’envoi d’e-mails</translation>
    </message>
    <message>
        <source>sending push notifications</source>
        <translation>l’envoi de notifications push</translation>
    </message>
    <message>
        <source>single sign-on</source>
        <translation>l’authentification unique</translation>
    </message>
    <message>
        <source>stored secrets cannot be decrypted</source>
        <translation>les secrets enregistrés ne peuvent pas être déchiffrés</translation>
    </message>
    <message>
        <source>the database server cannot use its files</source>
        <translation>le serveur de base de données ne peut pas utiliser ses fichiers</translation>
    </message>
    <message>
        <source>the database server has reached a limit</source>
        <translation>le serveur de base de données a atteint une limite</translation>
    </message>
    <message>
        <source>the database server&apos;s disk is full</source>
        <translation>le disque du serveur de base de données est plein</translation>
    </message>
    <message>
        <source>this version does not support the database</source>
        <translation>cette version ne prend pas en charge la base de données</translation>
    </message>
    <message>
        <source>uploading</source>
        <translation>l’envoi de fichiers</translation>
    </message>
    <message>
        <source>waiting for the LDAP server</source>
        <translation>en attente du serveur LDAP</translation>
    </message>
    <message>
        <source>{logPath} or a folder above it is missing. Create or mount it, or correct the path. A relative path starts at the service&apos;s working directory.</source>
        <translation>{logPath} ou un dossier parent est introuvable. Créez-le ou montez-le, ou corrigez le chemin. Un chemin relatif part du répertoire de travail du service.</translation>
    </message>
    <message>
        <source>{part} cannot save its data</source>
        <translation>{part} ne peut pas enregistrer ses données</translation>
    </message>
    <message>
        <source>{part} is a read-only replica</source>
        <translation>{part} est un réplica en lecture seule</translation>
    </message>
    <message>
        <source>{part} needs an encrypted connection</source>
        <translation>{part} exige une connexion chiffrée</translation>
    </message>
    <message>
        <source>Start the service that it calls, or correct its address in the configuration.</source>
        <translation>Démarrez le service appelé, ou corrigez son adresse dans la configuration.</translation>
    </message>
    <message>
        <source>Check that the gateway answers over HTTPS. This can follow a reload of its SSL profiles; otherwise see which process has the port.</source>
        <translation>Vérifiez que la passerelle répond en HTTPS. Cela peut suivre un rechargement de ses profils SSL. Sinon, cherchez quel processus occupe le port.</translation>
    </message>
    <message>
        <source>the HTTPS listener could not open its port</source>
        <translation>l’écouteur HTTPS n’a pas pu ouvrir son port</translation>
    </message>
    <message>
        <source>Any users who reach {nodes} may be affected.</source>
        <translation>Les utilisateurs dirigés vers {nodes} peuvent être touchés.</translation>
    </message>
    <message>
        <source>Too few requests were seen to compare any activity.</source>
        <translation>Trop peu de requêtes ont été vues pour comparer une activité.</translation>
    </message>
    <message>
        <source>Estimated rows here: {value}.</source>
        <translation>Nombre de lignes estimé ici&#xa0;: {value}.</translation>
    </message>
    <message>
        <source>Only for: {value}.</source>
        <translation>Seulement pour&#xa0;: {value}.</translation>
    </message>
    <message>
        <source>Without steps, it is unknown whether users are cut off.</source>
        <translation>Faute d’étapes, on ne sait pas si le service sera interrompu.</translation>
    </message>
    <message>
        <source>No step cuts users off.</source>
        <translation>Aucune étape n’interrompt le service.</translation>
    </message>
    <message>
        <source>It is unknown how long it takes.</source>
        <translation>La durée est inconnue.</translation>
    </message>
    <message>
        <source>The first stage takes about {value}.</source>
        <translation>Le premier palier prend environ {value}.</translation>
    </message>
    <message>
        <source>It takes about {value}.</source>
        <translation>Comptez environ {value}.</translation>
    </message>
    <message>
        <source>That is a minute a step, plus soak time.</source>
        <translation>Soit une minute par étape, plus le temps d’observation.</translation>
    </message>
    <message>
        <source>A large database takes longer.</source>
        <translation>Une grande base demande plus de temps.</translation>
    </message>
    <message>
        <source>It is unknown whether it can be undone.</source>
        <translation>On ne sait pas si un retour en arrière est possible.</translation>
    </message>
    <message>
        <source>It cannot be undone once the replica is promoted.</source>
        <translation>Une fois la réplique promue, aucun retour n’est possible.</translation>
    </message>
    <message>
        <source>A restart leaves nothing to undo.</source>
        <translation>Un redémarrage ne laisse rien à annuler.</translation>
    </message>
    <message>
        <source>It can be rolled back step by step.</source>
        <translation>Un retour en arrière est possible, étape par étape.</translation>
    </message>
    <message>
        <source>It can be rolled back, but undoing migrations may need the database backup.</source>
        <translation>Un retour en arrière est possible, mais annuler les migrations peut exiger la sauvegarde de la base.</translation>
    </message>
    <message>
        <source>It can be rolled back, but a rollback does not undo this:</source>
        <translation>Un retour en arrière est possible, mais il n’annule pas ceci&#xa0;:</translation>
    </message>
    <message>
        <source>The vendor&apos;s documents disagree on whether these two versions may run together.</source>
        <translation>Les documents de l’éditeur se contredisent sur la cohabitation de ces deux versions.</translation>
    </message>
    <message>
        <source>The vendor&apos;s documents disagree on {value}.</source>
        <translation>Les documents de l’éditeur se contredisent sur ce point&#xa0;: {value}.</translation>
    </message>
    <message>
        <source>For the later stage {value}</source>
        <translation>Pour le palier ultérieur {value}</translation>
    </message>
    <message>
        <source>After the upgrade</source>
        <translation>Après la mise à niveau</translation>
    </message>
    <message>
        <source>Before the upgrade</source>
        <translation>Avant la mise à niveau</translation>
    </message>
    <message>
        <source>At step {value}, when the new version first starts</source>
        <translation>À l’étape {value}, au premier démarrage de la nouvelle version</translation>
    </message>
    <message>
        <source>Since {value}.</source>
        <translation>Depuis {value}.</translation>
    </message>
    <message>
        <source>Duration: {value}.</source>
        <translation>Durée&#xa0;: {value}.</translation>
    </message>
    <message>
        <source>Does not concern this cluster</source>
        <translation>Ne concerne pas ce cluster</translation>
    </message>
    <message>
        <source>The changes in detail</source>
        <translation>Les changements en détail</translation>
    </message>
    <message>
        <source>Background and sources</source>
        <translation>Contexte et sources</translation>
    </message>
    <message>
        <source>See {value}</source>
        <translation>Voir {value}</translation>
    </message>
    <message>
        <source>The upgrade rules date from {value}.</source>
        <translation>Les règles de mise à niveau datent du {value}.</translation>
    </message>
    <message>
        <source>Tasks for this step</source>
        <translation>Tâches de cette étape</translation>
    </message>
    <message>
        <source>Newest patches</source>
        <translation>Derniers correctifs</translation>
    </message>
    <message>
        <source>The running {from} is newer than the release data. A patch can bring migrations that block an upgrade, so read its upgrade notes.</source>
        <translation>La version {from} en service est plus récente que les données de versions. Un correctif peut apporter des migrations qui bloquent une mise à niveau&#xa0;: lisez ses notes.</translation>
    </message>
    <message>
        <source>{release} needs {software} {version} or later. Check which version you run.</source>
        <translation>{release} exige {software} {version} ou plus récent. Vérifiez votre version.</translation>
    </message>
    <message>
        <source>{version}, end of support unknown</source>
        <translation>{version}, fin du support inconnue</translation>
    </message>
    <message>
        <source>{version}, support ended {date}</source>
        <translation>{version}, support terminé le {date}</translation>
    </message>
    <message>
        <source>{version}, extended support until {date}</source>
        <translation>{version}, support étendu jusqu’au {date}</translation>
    </message>
    <message>
        <source>{version}, supported until {date}</source>
        <translation>{version}, support jusqu’au {date}</translation>
    </message>
    <message>
        <source>{version} (recommended)</source>
        <translation>{version} (recommandée)</translation>
    </message>
    <message>
        <source>Rollcall cannot read the database, so see in the logs whether a migration runs.</source>
        <translation>Rollcall ne peut pas lire la base&#xa0;: vérifiez dans les logs si une migration est en cours.</translation>
    </message>
    <message>
        <source>With the current schema, {from} has problems on {nodes}.</source>
        <translation>Avec le schéma actuel, {from} a des problèmes sur {nodes}.</translation>
    </message>
    <message>
        <source>With the current schema, {from} is running and healthy on {nodes}.</source>
        <translation>Avec le schéma actuel, {from} fonctionne normalement sur {nodes}.</translation>
    </message>
    <message>
        <source>Recommended: wait for the migration to end.</source>
        <translation>Conseil&#xa0;: attendez la fin de la migration.</translation>
    </message>
    <message>
        <source>Recommended: find the cause first. If it is the schema, restore the dump.</source>
        <translation>Conseil&#xa0;: cherchez d’abord la cause. Si c’est le schéma, restaurez le dump.</translation>
    </message>
    <message>
        <source>Recommended: check the upgrade notes, and keep the dump ready.</source>
        <translation>Conseil&#xa0;: lisez les notes de mise à niveau et gardez le dump à portée de main.</translation>
    </message>
    <message>
        <source>Recommended: keep the database if you roll back.</source>
        <translation>Conseil&#xa0;: gardez la base telle quelle si vous revenez en arrière.</translation>
    </message>
    <message>
        <source>Recommended: let any migration end, and keep the database.</source>
        <translation>Conseil&#xa0;: laissez finir toute migration et gardez la base telle quelle.</translation>
    </message>
    <message>
        <source>No node shows whether {from} works with the current schema.</source>
        <translation>Aucun nœud ne permet de savoir si {from} fonctionne avec le schéma actuel.</translation>
    </message>
    <message>
        <source>The procedure was abandoned at this step: {value}.</source>
        <translation>La procédure a été abandonnée à cette étape&#xa0;: {value}.</translation>
    </message>
    <message>
        <source>These figures cover the procedure and its rollback.</source>
        <translation>Ces chiffres couvrent la procédure et le retour en arrière.</translation>
    </message>
    <message>
        <source>Errors logged only since the change:</source>
        <translation>Erreurs apparues dans les logs depuis le changement&#xa0;:</translation>
    </message>
    <message>
        <source>Errors logged only by {version}:</source>
        <translation>Erreurs journalisées uniquement par {version}&#xa0;:</translation>
    </message>
    <message>
        <source>Pause the rollout</source>
        <translation>Suspendre le déploiement</translation>
    </message>
    <message>
        <source>Resume the rollout</source>
        <translation>Reprendre le déploiement</translation>
    </message>
    <message>
        <source>Have you fixed the cause? If you cannot, roll back.</source>
        <translation>Avez-vous corrigé la cause&#xa0;? Si c’est impossible, revenez en arrière.</translation>
    </message>
    <message>
        <source>Nothing is clearly worse. Activities with enough requests to compare: {count}.</source>
        <translation>Aucune dégradation nette. Activités ayant assez de requêtes pour comparer&#xa0;: {count}.</translation>
    </message>
    <message>
        <source>no requests</source>
        <translation>aucune requête</translation>
    </message>
    <message>
        <source>{failed} of {attempts} failed</source>
        <translation>{failed} sur {attempts} en échec</translation>
    </message>
    <message>
        <source>too few to tell</source>
        <translation>trop peu pour juger</translation>
    </message>
    <message>
        <source>not known yet</source>
        <translation>pas encore connu</translation>
    </message>
    <message>
        <source>may be worse</source>
        <translation>peut-être dégradé</translation>
    </message>
    <message>
        <source>the old nodes got worse</source>
        <translation>les anciens nœuds se sont dégradés</translation>
    </message>
    <message>
        <source>worse</source>
        <translation>dégradé</translation>
    </message>
    <message>
        <source>{version} on {nodes}</source>
        <translation>{version} sur {nodes}</translation>
    </message>
    <message>
        <source>New settings on {nodes}</source>
        <translation>Nouveaux paramètres sur {nodes}</translation>
    </message>
    <message>
        <source>Before the change</source>
        <translation>Avant le changement</translation>
    </message>
    <message>
        <source>Old settings on {nodes}</source>
        <translation>Anciens paramètres sur {nodes}</translation>
    </message>
    <message>
        <source>Running plugins</source>
        <translation>Plugins actifs</translation>
    </message>
    <message>
        <source>These nodes still run the old version, and rolling back does not undo the migration. If the new version works, override this and upgrade them.</source>
        <translation>Ces nœuds exécutent encore l’ancienne version, et revenir en arrière n’annule pas la migration. Si la nouvelle version fonctionne, passez outre et mettez-les à niveau.</translation>
    </message>
    <message>
        <source>Pause the rollout, or Kubernetes replaces the remaining pods.</source>
        <translation>Suspendez le déploiement, sinon Kubernetes remplacera les pods restants.</translation>
    </message>
    <message>
        <source>Take {nodes} out of the proxy, so that users reach only the other nodes.</source>
        <translation>Retirez {nodes} du proxy pour que les utilisateurs n’atteignent que les autres nœuds.</translation>
    </message>
    <message>
        <source>Fix the cause, or roll back. The guide goes on once it sees that this works again. If it is intended, override it.</source>
        <translation>Corrigez la cause ou revenez en arrière. Le guide reprend dès qu’il constate le retour à la normale. Si c’est voulu, passez outre.</translation>
    </message>
    <message>
        <source>worse since the change</source>
        <translation>dégradé depuis le changement</translation>
    </message>
    <message>
        <source>plugin {plugin} does not run</source>
        <translation>le plugin {plugin} ne tourne pas</translation>
    </message>
    <message>
        <source>goroutines keep rising</source>
        <translation>les goroutines ne cessent d’augmenter</translation>
    </message>
    <message>
        <source>{loss} on {nodes} since the migration</source>
        <translation>{loss} sur {nodes} depuis la migration</translation>
    </message>
    <message>
        <source>the upgrade is on hold: {why}</source>
        <translation>la mise à niveau est en suspens&#xa0;: {why}</translation>
    </message>
    <message>
        <source>the configuration change is on hold: {why}</source>
        <translation>le changement de configuration est en suspens&#xa0;: {why}</translation>
    </message>
    <message>
        <source>it ran before the change</source>
        <translation>il tournait avant le changement</translation>
    </message>
    <message>
        <source>there are {count}, against {usual} without the change</source>
        <translation>il y en a {count}, contre {usual} sans le changement</translation>
    </message>
    <message>
        <source>it takes {ms}, against {usualMs} without the change</source>
        <translation>cela prend {ms}, contre {usualMs} sans le changement</translation>
    </message>
    <message>
        <source>{failed} of {attempts} attempts failed, against {usualFailed} of {usualAttempts} without the change</source>
        <translation>{failed} tentatives sur {attempts} ont échoué, contre {usualFailed} sur {usualAttempts} sans le changement</translation>
    </message>
    <message>
        <source>Go to the window or terminal in which the guide runs. It shows the comparison, and how to go on or roll back.</source>
        <translation>Allez dans la fenêtre ou le terminal où tourne le guide. Il montre la comparaison, et comment continuer ou revenir en arrière.</translation>
    </message>
    <message>
        <source>Change the setting, but only if enough replicas stream.</source>
        <translation>Modifier le paramètre, si assez de répliques reçoivent le flux.</translation>
    </message>
    <message>
        <source>Check that the dump can be read.</source>
        <translation>Vérifier que le dump est lisible.</translation>
    </message>
    <message>
        <source>Check that the new program runs on this machine.</source>
        <translation>Vérifier que le nouveau programme tourne sur cette machine.</translation>
    </message>
    <message>
        <source>Copy the configuration.</source>
        <translation>Copier la configuration.</translation>
    </message>
    <message>
        <source>Copy the new primary&apos;s data beside the old data.</source>
        <translation>Copier les données du nouveau primaire à côté des anciennes.</translation>
    </message>
    <message>
        <source>Download the release.</source>
        <translation>Télécharger la version.</translation>
    </message>
    <message>
        <source>Dump the database.</source>
        <translation>Faire un dump de la base.</translation>
    </message>
    <message>
        <source>Give the replica the same setting.</source>
        <translation>Donner le même paramètre à la réplique.</translation>
    </message>
    <message>
        <source>Go back to {from} and leave the database as it is?</source>
        <translation>Revenir à {from} en laissant la base telle quelle&#xa0;?</translation>
    </message>
    <message>
        <source>Install the package and hold it at this version.</source>
        <translation>Installer le paquet et le figer à cette version.</translation>
    </message>
    <message>
        <source>Is everything done that the upgrade notes for {to} ask for beforehand?</source>
        <translation>Tous les préalables des notes de mise à niveau de {to} sont-ils remplis&#xa0;?</translation>
    </message>
    <message>
        <source>Keep a copy of the old version, unless a complete one exists.</source>
        <translation>Garder une copie de l’ancienne version, sauf s’il en existe une complète.</translation>
    </message>
    <message>
        <source>Make the service&apos;s user the owner of config.json and of its folder.</source>
        <translation>Rendez l’utilisateur du service propriétaire de config.json et de son dossier.</translation>
    </message>
    <message>
        <source>Mark the server as a standby and stop it.</source>
        <translation>Marquer le serveur comme standby et l’arrêter.</translation>
    </message>
    <message>
        <source>Merge it with the node&apos;s own settings, in a new file.</source>
        <translation>La fusionner avec les paramètres propres au nœud, dans un nouveau fichier.</translation>
    </message>
    <message>
        <source>Put the configuration in place.</source>
        <translation>Mettre la configuration en place.</translation>
    </message>
    <message>
        <source>Put the old files back, if they were copied.</source>
        <translation>Remettre les anciens fichiers, s’ils ont été copiés.</translation>
    </message>
    <message>
        <source>Replace the old files, but only if the copy and the download are there.</source>
        <translation>Remplacer les anciens fichiers, si la copie et le téléchargement sont là.</translation>
    </message>
    <message>
        <source>Rows that irreversible migrations deleted. Version 10 rejects every password that was used to log in, or was set, on version 11 or later; reset those with mmctl.</source>
        <translation>Les lignes supprimées par des migrations irréversibles. La version 10 refuse tout mot de passe utilisé pour se connecter ou défini en version 11 ou ultérieure&#xa0;; réinitialisez-les avec mmctl.</translation>
    </message>
    <message>
        <source>Search the running server&apos;s environment.</source>
        <translation>Chercher dans l’environnement du serveur en marche.</translation>
    </message>
    <message>
        <source>Search the service&apos;s files.</source>
        <translation>Chercher dans les fichiers du service.</translation>
    </message>
    <message>
        <source>Send the configuration to the node.</source>
        <translation>Envoyer la configuration au nœud.</translation>
    </message>
    <message>
        <source>Set the owner and permissions.</source>
        <translation>Définir le propriétaire et les droits.</translation>
    </message>
    <message>
        <source>Set up the service and its user.</source>
        <translation>Créer le service et son utilisateur.</translation>
    </message>
    <message>
        <source>Show its state and last checkpoint.</source>
        <translation>Afficher son état et son dernier checkpoint.</translation>
    </message>
    <message>
        <source>Show the configuration&apos;s checksum.</source>
        <translation>Afficher la somme de contrôle de la configuration.</translation>
    </message>
    <message>
        <source>Show the free space and the size of the installation.</source>
        <translation>Afficher l’espace libre et la taille de l’installation.</translation>
    </message>
    <message>
        <source>Show the installed version.</source>
        <translation>Afficher la version installée.</translation>
    </message>
    <message>
        <source>Swap the folders and start the server.</source>
        <translation>Échanger les dossiers et démarrer le serveur.</translation>
    </message>
    <message>
        <source>The database runs PostgreSQL {databaseVersion}, which is new enough for {to}.</source>
        <translation>La base utilise PostgreSQL {databaseVersion}, ce qui suffit pour {to}.</translation>
    </message>
    <message>
        <source>The database runs PostgreSQL {databaseVersion}.</source>
        <translation>La base utilise PostgreSQL {databaseVersion}.</translation>
    </message>
    <message>
        <source>The old files are kept for a rollback. Configuration, data, logs and plugins stay.</source>
        <translation>Les anciens fichiers sont gardés pour un retour en arrière. Configuration, données, logs et plugins sont conservés.</translation>
    </message>
    <message>
        <source>The way back leaves the database as it is. The old version runs on a newer schema if every upgrade note says so, back to the previous extended support release. Otherwise abort, stop all servers and restore the dump, which loses everything written since. Rows that irreversible migrations deleted do not come back. Version 10 rejects every password that was used to log in, or was set, on version 11 or later; reset those with mmctl.</source>
        <translation>Le retour en arrière ne touche pas à la base. L’ancienne version fonctionne sur un schéma plus récent si chaque note l’indique, jusqu’à la précédente version à support étendu. Sinon, abandonnez, arrêtez tous les serveurs et restaurez le dump, ce qui perd tout ce qui a été écrit depuis. Les lignes supprimées par des migrations irréversibles ne reviennent pas. La version 10 refuse tout mot de passe utilisé pour se connecter ou défini en version 11 ou ultérieure&#xa0;; réinitialisez-les avec mmctl.</translation>
    </message>
    <message>
        <source>Unpack it.</source>
        <translation>La décompresser.</translation>
    </message>
    <message>
        <source>Verify the download.</source>
        <translation>Vérifier le téléchargement.</translation>
    </message>
    <message>
        <source>Not clearly worse</source>
        <translation>Pas de dégradation nette</translation>
    </message>
    <message>
        <source>No step cuts users off, but some requests can fail while two versions run.</source>
        <translation>Aucune étape n’interrompt le service, mais des requêtes peuvent échouer tant que deux versions cohabitent.</translation>
    </message>
    <message>
        <source>Something may be worse, but not clearly.</source>
        <translation>Une dégradation est possible, mais elle n’est pas nette.</translation>
    </message>
    <message>
        <source>{count} besides WebSockets</source>
        <translation>{count} hors WebSockets</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutines</translation>
    </message>
    <message>
        <source>Keep in mind for the old nodes: {note}</source>
        <translation>À garder en tête pour les anciens nœuds&#xa0;: {note}</translation>
    </message>
    <message>
        <source>Checked {nodes}: the configuration does not differ within a version.</source>
        <translation>Vérification de {nodes}&#xa0;: aucune différence de configuration à version égale.</translation>
    </message>
    <message>
        <source>If you undid the change on purpose, roll back.</source>
        <translation>Si vous avez annulé le changement volontairement, revenez en arrière.</translation>
    </message>
    <message>
        <source>not proven</source>
        <translation>non prouvée</translation>
    </message>
    <message>
        <source>Rollcall stopped after command {number} of {count}.</source>
        <translation>Rollcall s’est arrêté après la commande {number} sur {count}.</translation>
    </message>
    <message>
        <source>If any of this step&apos;s commands have run, undo them now. Otherwise the proxy&apos;s next reload may cut users off.</source>
        <translation>Si des commandes de cette étape ont été exécutées, annulez-les maintenant. Sinon, le prochain rechargement du proxy risque de couper l’accès aux utilisateurs.</translation>
    </message>
    <message>
        <source>Complete. At least one comparison was inconclusive.</source>
        <translation>Terminé. Au moins une comparaison n’a pas été concluante.</translation>
    </message>
    <message>
        <source>Failed requests of users, in all: {value}.</source>
        <translation>Total des requêtes d’utilisateurs en échec&#xa0;: {value}.</translation>
    </message>
    <message>
        <source>The incident began</source>
        <translation>L’incident a commencé</translation>
    </message>
    <message>
        <source>at least {time}</source>
        <translation>au moins {time}</translation>
    </message>
    <message>
        <source>Open for</source>
        <translation>Ouvert depuis</translation>
    </message>
    <message>
        <source>Lasted</source>
        <translation>Durée</translation>
    </message>
    <message>
        <source>Requests failed</source>
        <translation>Requêtes en échec</translation>
    </message>
    <message>
        <source>Worst failure rate</source>
        <translation>Taux d’échec maximal</translation>
    </message>
    <message>
        <source>Times</source>
        <translation>Occurrences</translation>
    </message>
    <message>
        <source>Last reported as: “{finding}”</source>
        <translation>Dernier signalement&#xa0;: «&#xa0;{finding}&#xa0;»</translation>
    </message>
    <message>
        <source>The report lists the checks of that time, in English.</source>
        <translation>Le rapport liste, en anglais, les vérifications faites à ce moment-là.</translation>
    </message>
    <message>
        <source>“{finding}”</source>
        <translation>«&#xa0;{finding}&#xa0;»</translation>
    </message>
    <message>
        <source>First sign of what was later reported as “{finding}”</source>
        <translation>Premier signe de ce qui a ensuite été signalé ainsi&#xa0;: «&#xa0;{finding}&#xa0;»</translation>
    </message>
    <message>
        <source>Rollcall found the cause</source>
        <translation>Rollcall a trouvé la cause</translation>
    </message>
    <message>
        <source>Further findings with this cause: {count}</source>
        <translation>Autres constats ayant cette cause&#xa0;: {count}</translation>
    </message>
    <message>
        <source>Acknowledged by {name}: “{reason}”</source>
        <translation>Acquitté par {name}&#xa0;: «&#xa0;{reason}&#xa0;»</translation>
    </message>
    <message>
        <source>Not watched for {time}</source>
        <translation>Non surveillé pendant {time}</translation>
    </message>
    <message>
        <source>The severity changed: {severity}</source>
        <translation>La gravité a changé&#xa0;: {severity}</translation>
    </message>
    <message>
        <source>The problem came back</source>
        <translation>Le problème est réapparu</translation>
    </message>
    <message>
        <source>The problem went away</source>
        <translation>Le problème a disparu</translation>
    </message>
    <message>
        <source>The problem was gone when the watch resumed</source>
        <translation>Le problème avait disparu à la reprise de la surveillance</translation>
    </message>
    <message>
        <source>The incident ended</source>
        <translation>L’incident a pris fin</translation>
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
            <numerusform>{nodes} était en panne</numerusform>
            <numerusform>{nodes} étaient en panne</numerusform>
        </translation>
    </message>
    <message>
        <source>no answer from {nodes}</source>
        <translation>aucune réponse&#xa0;: {nodes}</translation>
    </message>
    <message>
        <source>a failed health check on {nodes}</source>
        <translation>un contrôle de santé en échec sur {nodes}</translation>
    </message>
    <message>
        <source>repeated restarts of {nodes}</source>
        <translation>des redémarrages répétés de {nodes}</translation>
    </message>
    <message>
        <source>a crash of {nodes}</source>
        <translation>un plantage de {nodes}</translation>
    </message>
    <message>
        <source>a failed start of {nodes}</source>
        <translation>un échec du démarrage de {nodes}</translation>
    </message>
    <message>
        <source>lack of memory on {nodes}</source>
        <translation>un manque de mémoire sur {nodes}</translation>
    </message>
    <message>
        <source>a full disk on {nodes}</source>
        <translation>un disque plein sur {nodes}</translation>
    </message>
    <message>
        <source>the cluster was split</source>
        <translation>le cluster était scindé</translation>
    </message>
    <message>
        <source>the cluster lost contact with {nodes}</source>
        <translation>le cluster a perdu le contact avec {nodes}</translation>
    </message>
    <message>
        <source>the nodes ran different versions</source>
        <translation>les nœuds exécutaient des versions différentes</translation>
    </message>
    <message>
        <source>the nodes had different settings</source>
        <translation>les nœuds avaient des paramètres différents</translation>
    </message>
    <message>
        <source>the guide held a change that made things worse</source>
        <translation>le guide a suspendu un changement qui dégradait le service</translation>
    </message>
    <message>
        <source>a wrong clock on {nodes}</source>
        <translation>une horloge déréglée sur {nodes}</translation>
    </message>
    <message>
        <source>errors at the proxy</source>
        <translation>des erreurs au niveau du proxy</translation>
    </message>
    <message>
        <source>WebSockets were refused by {nodes}</source>
        <translation>les WebSockets ont été refusés par {nodes}</translation>
    </message>
    <message>
        <source>slow answers from {nodes}</source>
        <translation>des réponses lentes ({nodes})</translation>
    </message>
    <message>
        <source>errors on {nodes}</source>
        <translation>des erreurs sur {nodes}</translation>
    </message>
    <message>
        <source>goroutines piled up on {nodes}</source>
        <translation>des goroutines se sont accumulées sur {nodes}</translation>
    </message>
    <message>
        <source>the cluster was overloaded</source>
        <translation>le cluster était surchargé</translation>
    </message>
    <message>
        <source>a lock on {nodes}</source>
        <translation>un verrou sur {nodes}</translation>
    </message>
    <message>
        <source>the database took no writes</source>
        <translation>la base de données refusait les écritures</translation>
    </message>
    <message>
        <source>replication to {nodes} fell behind</source>
        <translation>la réplication vers {nodes} a pris du retard</translation>
    </message>
    <message>
        <source>a shortage of database connections</source>
        <translation>un manque de connexions à la base de données</translation>
    </message>
    <message>
        <source>a fault in “{part}”</source>
        <translation>une panne de «&#xa0;{part}&#xa0;»</translation>
    </message>
    <message>
        <source>“{reason}” was reported</source>
        <translation>«&#xa0;{reason}&#xa0;» a été signalé</translation>
    </message>
    <message>
        <source>“{reason}” was reported for {nodes}</source>
        <translation>«&#xa0;{reason}&#xa0;» a été signalé pour {nodes}</translation>
    </message>
    <message>
        <source>requests were slow</source>
        <translation>les requêtes étaient lentes</translation>
    </message>
    <message>
        <source>requests failed</source>
        <translation>des requêtes ont échoué</translation>
    </message>
    <message>
        <source>an outage</source>
        <translation>une panne</translation>
    </message>
    <message>
        <source>degraded service</source>
        <translation>service dégradé</translation>
    </message>
    <message>
        <source>failed for {time}</source>
        <translation>en panne pendant {time}</translation>
    </message>
    <message>
        <source>degraded for {time}</source>
        <translation>dégradé pendant {time}</translation>
    </message>
    <message>
        <source>planned downtime of {time}</source>
        <translation>interruption planifiée de {time}</translation>
    </message>
    <message>
        <source>impact unknown for {time}</source>
        <translation>impact inconnu pendant {time}</translation>
    </message>
    <message>
        <source>watched for {time}</source>
        <translation>surveillé pendant {time}</translation>
    </message>
    <message>
        <source>not watched</source>
        <translation>non surveillé</translation>
    </message>
    <message>
        <source>d MMM</source>
        <translation>d MMM</translation>
    </message>
    <message>
        <source>Overall</source>
        <translation>Ensemble</translation>
    </message>
    <message numerus="yes">
        <source>In {count} day</source>
        <translation>
            <numerusform>Dans {count} jour</numerusform>
            <numerusform>Dans {count} jours</numerusform>
        </translation>
    </message>
    <message>
        <source>Support for {version} has ended</source>
        <translation>Le support de la version {version} a pris fin</translation>
    </message>
    <message>
        <source>Support for {version} ends on {date}</source>
        <translation>Le support de la version {version} prend fin le {date}</translation>
    </message>
    <message>
        <source>Support for {version} ended on {date}</source>
        <translation>Le support de la version {version} a pris fin le {date}</translation>
    </message>
    <message>
        <source>The certificate of {host} expires on {date}</source>
        <translation>Le certificat de {host} expire le {date}</translation>
    </message>
    <message>
        <source>The certificate of {host} expired on {date}</source>
        <translation>Le certificat de {host} a expiré le {date}</translation>
    </message>
    <message>
        <source>The licence expires on {date}</source>
        <translation>La licence expire le {date}</translation>
    </message>
    <message>
        <source>The licence expired on {date}</source>
        <translation>La licence a expiré le {date}</translation>
    </message>
    <message>
        <source>There is no other node to take over</source>
        <translation>Aucun autre nœud ne peut prendre le relais</translation>
    </message>
    <message>
        <source>It is not known whether the others could carry the load</source>
        <translation>On ne sait pas si les autres tiendraient la charge</translation>
    </message>
    <message>
        <source>This needs the CPU time and the number of cores from the metrics of every node.</source>
        <translation>Il faut pour cela le temps CPU et le nombre de cœurs dans les métriques de chaque nœud.</translation>
    </message>
    <message>
        <source>Too little load has been recorded so far.</source>
        <translation>La charge n’a pas encore été enregistrée assez longtemps.</translation>
    </message>
    <message>
        <source>About {share} of each {cores}-core node, estimated from {hour}. Hours with data: {hours}.</source>
        <translation>Environ {share} par nœud (cœurs&#xa0;: {cores}), d’après la charge du {hour}. Heures avec données&#xa0;: {hours}.</translation>
    </message>
    <message>
        <source>The others lack the CPU for your busiest hour</source>
        <translation>Les autres manquent de CPU pour votre heure de pointe</translation>
    </message>
    <message>
        <source>The others barely have the CPU for your busiest hour</source>
        <translation>Les autres ont tout juste assez de CPU pour votre heure de pointe</translation>
    </message>
    <message>
        <source>The others have the CPU for the load seen so far</source>
        <translation>Les autres ont assez de CPU pour la charge observée jusqu’ici</translation>
    </message>
    <message>
        <source>The others have the CPU for your busiest hour</source>
        <translation>Les autres ont assez de CPU pour votre heure de pointe</translation>
    </message>
    <message>
        <source>No availability was recorded in this period.</source>
        <translation>La disponibilité n’a pas été enregistrée sur cette période.</translation>
    </message>
    <message>
        <source>The record of availability begins on {time}.</source>
        <translation>Le relevé de disponibilité commence le {time}.</translation>
    </message>
    <message>
        <source>For {time} there was a critical problem whose impact on users is unknown. That time does not count as an outage.</source>
        <translation>Un problème critique dont l’impact sur les utilisateurs est inconnu a duré {time}. Ce temps ne compte pas comme une panne.</translation>
    </message>
    <message>
        <source>These are the longest of {count} gaps.</source>
        <translation>Ce sont les plus longues des {count} lacunes.</translation>
    </message>
    <message>
        <source>{first} to {last}</source>
        <translation>Du {first} au {last}</translation>
    </message>
    <message>
        <source>Available, of the time watched</source>
        <translation>Disponible, sur le temps surveillé</translation>
    </message>
    <message>
        <source>Outage</source>
        <translation>Panne</translation>
    </message>
    <message>
        <source>Degraded</source>
        <translation>Dégradé</translation>
    </message>
    <message>
        <source>Watched</source>
        <translation>Surveillé</translation>
    </message>
    <message>
        <source>Not watched</source>
        <translation>Non surveillé</translation>
    </message>
    <message>
        <source>Planned downtime</source>
        <translation>Interruption planifiée</translation>
    </message>
    <message>
        <source>Requests a second, busiest hour of each day</source>
        <translation>Requêtes par seconde, heure de pointe de chaque jour</translation>
    </message>
    <message>
        <source>Requests a second at the busiest times</source>
        <translation>Requêtes par seconde aux heures de pointe</translation>
    </message>
    <message>
        <source>Requests a second</source>
        <translation>Requêtes par seconde</translation>
    </message>
    <message>
        <source>All nodes</source>
        <translation>Tous les nœuds</translation>
    </message>
    <message>
        <source>Not watched from {first} to {last} ({time})</source>
        <translation>Non surveillé&#xa0;: {first} – {last} ({time})</translation>
    </message>
    <message>
        <source>Rollback from {from} to {to}</source>
        <translation>Retour de {from} à {to}</translation>
    </message>
    <message>
        <source>Upgrade from {from} to {to}</source>
        <translation>Mise à niveau de {from} vers {to}</translation>
    </message>
    <message>
        <source>{title} (aborted)</source>
        <translation>{title} (abandon)</translation>
    </message>
    <message>
        <source>{title} (not finished)</source>
        <translation>{title} (procédure inachevée)</translation>
    </message>
    <message>
        <source>The procedure was completed</source>
        <translation>La procédure s’est terminée</translation>
    </message>
    <message>
        <source>The procedure was aborted</source>
        <translation>La procédure a été abandonnée</translation>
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
            <numerusform>{count} mise à niveau</numerusform>
            <numerusform>{count} mises à niveau</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} procedure</source>
        <translation>
            <numerusform>{count} procédure</numerusform>
            <numerusform>{count} procédures</numerusform>
        </translation>
    </message>
    <message>
        <source>downloads failed</source>
        <translation>les téléchargements échouaient</translation>
    </message>
    <message>
        <source>downloads were slow</source>
        <translation>les téléchargements étaient lents</translation>
    </message>
    <message>
        <source>integrations failed</source>
        <translation>les intégrations échouaient</translation>
    </message>
    <message>
        <source>integrations were slow</source>
        <translation>les intégrations étaient lentes</translation>
    </message>
    <message>
        <source>logging in was slow</source>
        <translation>la connexion était lente</translation>
    </message>
    <message>
        <source>mail was not sent</source>
        <translation>les e-mails ne partaient pas</translation>
    </message>
    <message>
        <source>posting was slow</source>
        <translation>la publication était lente</translation>
    </message>
    <message>
        <source>push notifications failed</source>
        <translation>les notifications push échouaient</translation>
    </message>
    <message>
        <source>reading posts was slow</source>
        <translation>les messages se chargeaient lentement</translation>
    </message>
    <message>
        <source>search was slow</source>
        <translation>la recherche était lente</translation>
    </message>
    <message>
        <source>searches failed</source>
        <translation>les recherches échouaient</translation>
    </message>
    <message>
        <source>some posts could not be read</source>
        <translation>certains messages ne se chargeaient pas</translation>
    </message>
    <message>
        <source>some posts were not sent</source>
        <translation>certains messages ne partaient pas</translation>
    </message>
    <message>
        <source>some users could not log in</source>
        <translation>certains utilisateurs ne pouvaient pas se connecter</translation>
    </message>
    <message>
        <source>uploads failed</source>
        <translation>les envois de fichiers échouaient</translation>
    </message>
    <message>
        <source>uploads were slow</source>
        <translation>les envois de fichiers étaient lents</translation>
    </message>
    <message>
        <source>users could not log in</source>
        <translation>les utilisateurs ne pouvaient pas se connecter</translation>
    </message>
    <message>
        <source>users could not post</source>
        <translation>les utilisateurs ne pouvaient pas publier</translation>
    </message>
    <message>
        <source>users could not read posts</source>
        <translation>les utilisateurs ne pouvaient pas lire les messages</translation>
    </message>
    <message>
        <source>a fault of the database</source>
        <translation>une panne de la base de données</translation>
    </message>
    <message>
        <source>a fault of the file store</source>
        <translation>une panne du stockage de fichiers</translation>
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
        <translation>%1 j</translation>
    </message>
    <message>
        <source>yyyy-MM-dd</source>
        <extracomment>A date in figures. English uses the ISO form, which reads the same in every country.</extracomment>
        <translation>dd/MM/yyyy</translation>
    </message>
    <message>
        <source>Generic</source>
        <translation>Générique</translation>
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
        <translation>Tout-en-un</translation>
    </message>
    <message>
        <source>%1 goroutines</source>
        <translation>%1 goroutines</translation>
    </message>
    <message>
        <source>%1 threads</source>
        <translation>%1 threads</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Production</translation>
    </message>
    <message>
        <source>Staging</source>
        <translation>Préproduction</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Test</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Remarque</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Inconnu</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Alerte</translation>
    </message>
    <message>
        <source>Critical</source>
        <translation>Critique</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Refusé</translation>
    </message>
    <message>
        <source>Timed out</source>
        <translation>Délai dépassé</translation>
    </message>
    <message>
        <source>Name not found</source>
        <translation>Nom introuvable</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>Connexion réinitialisée</translation>
    </message>
    <message>
        <source>Connection closed early</source>
        <translation>Connexion fermée trop tôt</translation>
    </message>
    <message>
        <source>No route</source>
        <translation>Aucune route</translation>
    </message>
    <message>
        <source>Certificate not trusted</source>
        <translation>Certificat non approuvé</translation>
    </message>
    <message>
        <source>Certificate for another name</source>
        <translation>Certificat pour un autre nom</translation>
    </message>
    <message>
        <source>Certificate expired</source>
        <translation>Certificat expiré</translation>
    </message>
    <message>
        <source>Key differs from the pinned one</source>
        <translation>Clé différente de la clé épinglée</translation>
    </message>
    <message>
        <source>TLS failed</source>
        <translation>Échec TLS</translation>
    </message>
    <message>
        <source>Too large</source>
        <translation>Trop volumineux</translation>
    </message>
    <message>
        <source>Not HTTP</source>
        <translation>Pas du HTTP</translation>
    </message>
    <message>
        <source>Workstation&apos;s proxy failed</source>
        <translation>Échec du proxy du poste</translation>
    </message>
    <message>
        <source>Cannot be sent</source>
        <translation>Envoi impossible</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Annulé</translation>
    </message>
    <message>
        <source>Answered</source>
        <translation>Réponse reçue</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Échec</translation>
    </message>
    <message>
        <source>Not readable</source>
        <translation>Illisible</translation>
    </message>
    <message>
        <source>Unexpected answer</source>
        <translation>Réponse inattendue</translation>
    </message>
    <message>
        <source>Rate limited</source>
        <translation>Débit limité</translation>
    </message>
    <message>
        <source>Token rejected</source>
        <translation>Jeton refusé</translation>
    </message>
    <message>
        <source>Forbidden</source>
        <translation>Interdit</translation>
    </message>
    <message>
        <source>Address not allowed</source>
        <translation>Adresse non autorisée</translation>
    </message>
    <message>
        <source>Not offered</source>
        <translation>Non proposé</translation>
    </message>
    <message>
        <source>not asked yet</source>
        <translation>pas encore interrogé</translation>
    </message>
    <message>
        <source>answers</source>
        <translation>répond</translation>
    </message>
    <message>
        <source>the last attempt failed; retrying</source>
        <translation>la dernière tentative a échoué&#xa0;; nouvel essai</translation>
    </message>
    <message numerus="yes">
        <source>does not answer (%n attempt(s))</source>
        <translation>
            <numerusform>ne répond pas (%n tentative)</numerusform>
            <numerusform>ne répond pas (%n tentatives)</numerusform>
        </translation>
    </message>
    <message>
        <source>stopped at TLS; nothing was sent</source>
        <translation>arrêt à l’étape TLS&#xa0;; rien n’a été envoyé</translation>
    </message>
    <message>
        <source>Planned</source>
        <translation>Planifié</translation>
    </message>
</context>
<context>
    <name>rollcall::AcknowledgeDialog</name>
    <message>
        <source>Acknowledge</source>
        <translation>Acquitter</translation>
    </message>
    <message>
        <source>What is being done about it, and by whom</source>
        <translation>Action en cours et personne qui s’en charge</translation>
    </message>
    <message>
        <source>&amp;Reason:</source>
        <translation>&amp;Motif&#xa0;:</translation>
    </message>
    <message>
        <source>For an hour</source>
        <translation>Une heure</translation>
    </message>
    <message>
        <source>For four hours</source>
        <translation>Quatre heures</translation>
    </message>
    <message>
        <source>Until 8 a.m.</source>
        <translation>Jusqu’à 8 h</translation>
    </message>
    <message>
        <source>For a week</source>
        <translation>Une semaine</translation>
    </message>
    <message>
        <source>Until it is resolved</source>
        <translation>Jusqu’à résolution</translation>
    </message>
    <message>
        <source>&amp;Acknowledge</source>
        <translation>Ac&amp;quitter</translation>
    </message>
    <message>
        <source>somebody</source>
        <translation>quelqu’un</translation>
    </message>
    <message>
        <source>D&amp;uration:</source>
        <translation>&amp;Durée :</translation>
    </message>
</context>
<context>
    <name>rollcall::AddressField</name>
    <message>
        <source>Address of a node or of the site</source>
        <translation>Adresse d’un nœud ou du site</translation>
    </message>
</context>
<context>
    <name>rollcall::Announcer</name>
    <message>
        <source>%1 is %2</source>
        <translation>%1 passe à l’état %2</translation>
    </message>
    <message numerus="yes">
        <source>; and %n more change(s)</source>
        <translation>
            <numerusform>&#xa0;; et %n autre changement</numerusform>
            <numerusform>&#xa0;; et %n autres changements</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::AuditPage</name>
    <message>
        <source>&amp;Export…</source>
        <translation>E&amp;xporter…</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Détails</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Commande copiée.</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>Aucun cluster ouvert</translation>
    </message>
    <message>
        <source>Open a Cluster…</source>
        <translation>Ouvrir un cluster…</translation>
    </message>
    <message>
        <source>This cluster is not ready for high availability.</source>
        <translation>Ce cluster n’est pas prêt pour la haute disponibilité.</translation>
    </message>
    <message>
        <source>No check for high availability failed, but some need a look.</source>
        <translation>Aucun contrôle de haute disponibilité n’a échoué, mais certains sont à examiner.</translation>
    </message>
    <message>
        <source>This cluster is ready for high availability.</source>
        <translation>Ce cluster est prêt pour la haute disponibilité.</translation>
    </message>
    <message>
        <source>Cannot write the file</source>
        <translation>Impossible d’écrire le fichier</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Wrote %1</source>
        <translation>Enregistré&#xa0;: %1</translation>
    </message>
    <message>
        <source>Audit</source>
        <translation>Audit</translation>
    </message>
    <message>
        <source>Check for high availability</source>
        <translation>Contrôler la haute disponibilité</translation>
    </message>
    <message>
        <source>The general checks passed. This product&apos;s settings and storage were not checked.</source>
        <translation>Les vérifications générales ont réussi. Les réglages et le stockage de ce produit n’ont pas été vérifiés.</translation>
    </message>
    <message>
        <source>Check Again</source>
        <translation>Vérifier à nouveau</translation>
    </message>
</context>
<context>
    <name>rollcall::BeliefLegend</name>
    <message>
        <source>Marks: %1</source>
        <translation>Symboles&#xa0;: %1</translation>
    </message>
    <message>
        <source>API and gossip differ</source>
        <translation>API et gossip divergent</translation>
    </message>
</context>
<context>
    <name>rollcall::BeliefPanel</name>
    <message>
        <source>Findings from the lists</source>
        <translation>Constats tirés des listes</translation>
    </message>
    <message>
        <source>&amp;Edit the cluster…</source>
        <translation>Mo&amp;difier le cluster…</translation>
    </message>
    <message>
        <source>The cluster file holds the token, the gossip port and the gossip key</source>
        <translation>Le fichier de cluster définit le jeton, le port gossip et la clé gossip</translation>
    </message>
    <message>
        <source>API: the row lists the column</source>
        <translation>API&#xa0;: la ligne liste la colonne</translation>
    </message>
    <message>
        <source>Gossip: how the row holds the column</source>
        <translation>Gossip&#xa0;: état de la colonne selon la ligne</translation>
    </message>
    <message>
        <source>API and gossip: the row sees the column</source>
        <translation>API et gossip&#xa0;: la ligne voit la colonne</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardArea</name>
    <message>
        <source>Nothing matches the filter. Escape clears it.</source>
        <translation>Rien ne correspond au filtre. Échap l’efface.</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardModel</name>
    <message>
        <source>presumed leader</source>
        <translation>leader présumé</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardPage</name>
    <message>
        <source>Some secrets of this cluster&apos;s file need your consent before they are sent.</source>
        <translation>L’envoi de certains secrets de ce fichier de cluster nécessite votre accord.</translation>
    </message>
    <message>
        <source>&amp;Review…</source>
        <translation>E&amp;xaminer…</translation>
    </message>
    <message numerus="yes">
        <source>%n more notice(s). Choose a cluster to see its own.</source>
        <translation>
            <numerusform>%n autre avis. Choisissez un cluster pour voir les siens.</numerusform>
            <numerusform>%n autres avis. Choisissez un cluster pour voir les siens.</numerusform>
        </translation>
    </message>
    <message>
        <source>Board</source>
        <translation>Tableau de bord</translation>
    </message>
    <message>
        <source>overview, home, dashboard, nodes, what to do, do this now</source>
        <translation>vue d’ensemble, accueil, tableau de bord, nœuds, noeuds, que faire, à faire maintenant</translation>
    </message>
    <message>
        <source>Fetching the history from the recorder needs your consent.</source>
        <translation>Votre accord est nécessaire pour récupérer l’historique de l’enregistreur.</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardTools</name>
    <message>
        <source>View</source>
        <translation>Vue</translation>
    </message>
    <message>
        <source>Tiles</source>
        <translation>Tuiles</translation>
    </message>
    <message>
        <source>List</source>
        <translation>Liste</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filtre</translation>
    </message>
    <message>
        <source>Filter ( / )</source>
        <translation>Filtre ( / )</translation>
    </message>
    <message>
        <source>Name, version, state, reason, cluster or group. !word leaves out what matches.</source>
        <translation>Nom, version, état, motif, cluster ou groupe. !mot exclut les correspondances.</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardView</name>
    <message>
        <source>Board</source>
        <translation>Tableau de bord</translation>
    </message>
    <message>
        <source>The nodes, worst first</source>
        <translation>Les nœuds, par gravité décroissante</translation>
    </message>
    <message>
        <source>Presumed leader: it has the lowest id in the cluster. No endpoint names the leader.</source>
        <translation>Leader présumé&#xa0;: il a le plus petit ID du cluster. Aucun endpoint n’indique le leader.</translation>
    </message>
    <message>
        <source>Shared</source>
        <translation>Partagé</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleFilesModel</name>
    <message>
        <source>Incomplete</source>
        <translation>Incomplet</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Refusé</translation>
    </message>
    <message>
        <source>Left out</source>
        <translation>Omis</translation>
    </message>
    <message>
        <source>Not available</source>
        <translation>Indisponible</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Fichier</translation>
    </message>
    <message>
        <source>%1 hidden</source>
        <translation>masqués : %1</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleFindingsModel</name>
    <message>
        <source>What the files show</source>
        <translation>Ce que révèlent les fichiers</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleForm</name>
    <message>
        <source>Time &amp;range:</source>
        <translation>Pé&amp;riode&#xa0;:</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Dernière heure</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Dernières 24 heures</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>7 derniers jours</translation>
    </message>
    <message>
        <source>Last 2 weeks</source>
        <translation>2 dernières semaines</translation>
    </message>
    <message>
        <source>H&amp;ide:</source>
        <translation>&amp;Masquer&#xa0;:</translation>
    </message>
    <message>
        <source>Secrets</source>
        <translation>Secrets</translation>
    </message>
    <message>
        <source>Secrets, names and addresses</source>
        <translation>Secrets, noms et adresses</translation>
    </message>
    <message>
        <source>Names and addresses of people and hosts are replaced by others, the same ones in all files.</source>
        <translation>Les noms et adresses des personnes et des hôtes sont remplacés par d’autres, les mêmes dans tous les fichiers.</translation>
    </message>
    <message>
        <source>At &amp;most:</source>
        <translation>Ma&amp;ximum&#xa0;:</translation>
    </message>
    <message>
        <source>Shared among the nodes. Of longer logs, the latest part is kept.</source>
        <translation>Réparti entre les nœuds. Seule la fin des logs trop longs est conservée.</translation>
    </message>
    <message>
        <source>&amp;Logs</source>
        <translation>&amp;Logs</translation>
    </message>
    <message>
        <source>Files of the hosts, over &amp;ssh</source>
        <translation>Fichiers des &amp;hôtes, par ssh</translation>
    </message>
    <message>
        <source>OpenPGP key; empty: not encrypted</source>
        <translation>Clé OpenPGP&#xa0;; vide&#xa0;: non chiffré</translation>
    </message>
    <message>
        <source>&amp;Encrypt to:</source>
        <translation>Ch&amp;iffrer pour&#xa0;:</translation>
    </message>
    <message>
        <source>Goroutines in the chosen time range</source>
        <translation>Goroutines sur la période choisie</translation>
    </message>
    <message>
        <source>Drag to choose a time range, double-click to return</source>
        <translation>Faites glisser pour choisir une période, double-cliquez pour revenir</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 – %2</translation>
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
        <translation>Collecte…</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Terminé</translation>
    </message>
    <message>
        <source>Not available</source>
        <translation>Indisponible</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Annulé</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Origine</translation>
    </message>
    <message>
        <source>What</source>
        <translation>Élément</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Progression</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Taille</translation>
    </message>
    <message>
        <source>about %1</source>
        <translation>environ %1</translation>
    </message>
</context>
<context>
    <name>rollcall::BundlePage</name>
    <message>
        <source>What is collected</source>
        <translation>Éléments collectés</translation>
    </message>
    <message>
        <source>&amp;Open Bundle…</source>
        <translation>&amp;Ouvrir un diagnostic…</translation>
    </message>
    <message>
        <source>Shows what is in a bundle, or in the vendor&apos;s support packet</source>
        <translation>Affiche le contenu d’une archive de diagnostic ou du paquet de support de l’éditeur</translation>
    </message>
    <message>
        <source>Open Bundle</source>
        <translation>Ouvrir un diagnostic</translation>
    </message>
    <message>
        <source>Show Fol&amp;der</source>
        <translation>Voir le &amp;dossier</translation>
    </message>
    <message>
        <source>&amp;New Bundle</source>
        <translation>&amp;Nouveau diagnostic</translation>
    </message>
    <message>
        <source>Discards what was collected. A saved archive is kept.</source>
        <translation>Abandonne la collecte. Une archive enregistrée est conservée.</translation>
    </message>
    <message>
        <source>Ca&amp;ncel</source>
        <translation>Ann&amp;uler</translation>
    </message>
    <message>
        <source>&amp;Collect</source>
        <translation>&amp;Collecter</translation>
    </message>
    <message>
        <source>Nothing is saved or sent until you have seen it</source>
        <translation>Rien n’est enregistré ni envoyé avant que vous l’ayez vu</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <translation>Enre&amp;gistrer…</translation>
    </message>
    <message>
        <source>Writes the archive, and searches it for secrets</source>
        <translation>Écrit l’archive et y recherche des secrets</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Progression</translation>
    </message>
    <message>
        <source>Cannot open the bundle</source>
        <translation>Impossible d’ouvrir le diagnostic</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>Diagnostic</translation>
    </message>
    <message>
        <source>Nothing can be collected here, because the cluster is not being watched.</source>
        <translation>Collecte impossible ici, car le cluster n’est pas surveillé.</translation>
    </message>
    <message>
        <source>No cluster is open. A bundle collects logs, figures and configurations of all nodes in one archive, without secrets.</source>
        <translation>Aucun cluster n’est ouvert. Un diagnostic réunit les logs, mesures et configurations de tous les nœuds dans une archive, sans secrets.</translation>
    </message>
    <message>
        <source>One archive of all nodes for whoever helps you, without secrets.</source>
        <translation>Une archive de tous les nœuds, sans secrets, pour la personne qui vous aide.</translation>
    </message>
    <message>
        <source>About %1 before compression.</source>
        <translation>Environ %1 avant compression.</translation>
    </message>
    <message numerus="yes">
        <source>Collecting: %1 of %n done, %2.</source>
        <translation>
            <numerusform>Collecte&#xa0;: %1 sur %n, %2.</numerusform>
            <numerusform>Collecte&#xa0;: %1 sur %n, %2.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Collected, but not saved yet. %n place(s) were hidden.</source>
        <translation>
            <numerusform>Collecte terminée, pas encore enregistrée. %n passage masqué.</numerusform>
            <numerusform>Collecte terminée, pas encore enregistrée. %n passages masqués.</numerusform>
        </translation>
    </message>
    <message>
        <source>Collected, but not saved yet. There was nothing to hide.</source>
        <translation>Collecte terminée, pas encore enregistrée. Il n’y avait rien à masquer.</translation>
    </message>
    <message>
        <source>Writing the archive, and searching it for secrets…</source>
        <translation>Écriture de l’archive et recherche de secrets…</translation>
    </message>
    <message>
        <source>Nothing was saved: %1</source>
        <translation>Rien n’a été enregistré&#xa0;: %1</translation>
    </message>
    <message>
        <source>Saved as %1 (%2). None of the secrets that Rollcall knows is in it.</source>
        <translation>Enregistré sous %1 (%2). Aucun des secrets connus de Rollcall n’y figure.</translation>
    </message>
    <message numerus="yes">
        <source>%n part(s) are missing or incomplete.</source>
        <translation>
            <numerusform>%n élément est manquant ou incomplet.</numerusform>
            <numerusform>%n éléments sont manquants ou incomplets.</numerusform>
        </translation>
    </message>
    <message>
        <source>Save Bundle</source>
        <translation>Enregistrer le diagnostic</translation>
    </message>
    <message>
        <source>support packet, logs, troubleshooting, diagnostics, zip</source>
        <translation>paquet de support, logs, journaux, dépannage, archive, bundle, zip</translation>
    </message>
    <message>
        <source>Options: %1</source>
        <translation>Options : %1</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>These lines may contain a secret that Rollcall does not know. Look at them before you pass the archive on:</source>
        <translation>Ces lignes contiennent peut-être un secret inconnu de Rollcall. Relisez-les avant de transmettre l’archive&#xa0;:</translation>
    </message>
    <message>
        <source>Text to look at before you pass the archive on</source>
        <translation>Texte à relire avant de transmettre l’archive</translation>
    </message>
    <message>
        <source>Collect a bundle</source>
        <translation>Créer un diagnostic</translation>
    </message>
    <message>
        <source>New Bundle</source>
        <translation>Nouveau diagnostic</translation>
    </message>
    <message>
        <source>The collected bundle is not saved yet. Discard it?</source>
        <translation>Les données collectées ne sont pas encore enregistrées. Les abandonner ?</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>A&amp;bandonner</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleReport</name>
    <message>
        <source>Findings</source>
        <translation>Constats</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Fichiers</translation>
    </message>
    <message>
        <source>No problems found in these files.</source>
        <translation>Aucun problème détecté dans ces fichiers.</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>Contenu de la liste</translation>
    </message>
    <message>
        <source>Read the logs</source>
        <translation>Lire les journaux</translation>
    </message>
    <message>
        <source>These files are not enough for a verdict.</source>
        <translation>Ces fichiers ne suffisent pas pour conclure.</translation>
    </message>
</context>
<context>
    <name>rollcall::CardLinesView</name>
    <message>
        <source>Log entry</source>
        <translation>Entrée du journal</translation>
    </message>
</context>
<context>
    <name>rollcall::ChangesModel</name>
    <message>
        <source>What was said</source>
        <translation>Verdict</translation>
    </message>
    <message>
        <source>At</source>
        <translation>Heure</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Not well</source>
        <translation>Touchés</translation>
    </message>
    <message>
        <source>%1 (watching started)</source>
        <translation>%1 (début de la surveillance)</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>Still: %1</source>
        <translation>Toujours en cours&#xa0;: %1</translation>
    </message>
    <message>
        <source>New: %1</source>
        <translation>Nouveau&#xa0;: %1</translation>
    </message>
    <message>
        <source>Over: %1</source>
        <translation>Terminé&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::ChangesPanel</name>
    <message>
        <source>State changes</source>
        <translation>Changements d’état</translation>
    </message>
    <message>
        <source>The selected change</source>
        <translation>Changement sélectionné</translation>
    </message>
    <message>
        <source>No history is kept for this cluster.</source>
        <translation>Aucun historique n’est conservé pour ce cluster.</translation>
    </message>
    <message>
        <source>The recording was full: changes up to %1 were removed before their 90 days were over.</source>
        <translation>L’enregistrement était plein&#xa0;: les changements antérieurs à %1 ont été supprimés avant la fin de leurs 90 jours.</translation>
    </message>
    <message>
        <source>The state did not change in this span. Each change is kept for 90 days.</source>
        <translation>L’état n’a pas changé sur cette période. Chaque changement est conservé 90 jours.</translation>
    </message>
</context>
<context>
    <name>rollcall::ChannelForm</name>
    <message>
        <source>Chat</source>
        <translation>Messagerie instantanée</translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation>E-mail</translation>
    </message>
    <message>
        <source>The login is optional, and is only sent over TLS.</source>
        <translation>Les identifiants sont facultatifs et ne sont envoyés que par TLS.</translation>
    </message>
    <message>
        <source>JSON webhook</source>
        <translation>Webhook JSON</translation>
    </message>
    <message>
        <source>Each problem is posted to this URL as JSON.</source>
        <translation>Chaque problème est envoyé à cette URL en JSON.</translation>
    </message>
    <message>
        <source>Other service (Apprise)</source>
        <translation>Autre service (Apprise)</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>Signal de vie</translation>
    </message>
    <message>
        <source>This URL is requested every minute, so that its service can tell you when Rollcall stops.</source>
        <translation>Cette URL est appelée chaque minute, afin que son service vous prévienne si Rollcall s’arrête.</translation>
    </message>
    <message>
        <source>Add an alert channel</source>
        <translation>Ajouter un canal d’alerte</translation>
    </message>
    <message>
        <source>The test was accepted: %1</source>
        <translation>Le test a été accepté : %1</translation>
    </message>
    <message>
        <source>The test failed: %1</source>
        <translation>Le test a échoué : %1</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Type</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Mail server</source>
        <translation>Serveur de messagerie</translation>
    </message>
    <message>
        <source>Sender</source>
        <translation>Expéditeur</translation>
    </message>
    <message>
        <source>Recipients</source>
        <translation>Destinataires</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Utilisateur</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Mot de passe</translation>
    </message>
    <message>
        <source>Send for</source>
        <translation>Envoyer pour</translation>
    </message>
    <message>
        <source>Warnings and critical problems</source>
        <translation>Avertissements et problèmes critiques</translation>
    </message>
    <message>
        <source>Critical problems only</source>
        <translation>Problèmes critiques uniquement</translation>
    </message>
    <message>
        <source>Send a Test</source>
        <translation>Envoyer un test</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>&amp;Ajouter</translation>
    </message>
    <message>
        <source>Secrets go into the keychain, never into the file.</source>
        <translation>Les secrets vont dans le trousseau, jamais dans le fichier.</translation>
    </message>
    <message>
        <source>Enter something like %1</source>
        <translation>Saisissez par exemple %1</translation>
    </message>
    <message>
        <source>Enter both user and password, or neither.</source>
        <translation>Saisissez l’utilisateur et le mot de passe, ou aucun des deux.</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Envoi…</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>En attente du trousseau…</translation>
    </message>
    <message>
        <source>Not stored: %1</source>
        <translation>Non enregistré&#xa0;: %1</translation>
    </message>
    <message>
        <source>Paste the URL of an incoming webhook of Mattermost, Slack, Rocket.Chat, Teams or Discord.</source>
        <translation>Collez l’URL d’un webhook entrant de Mattermost, Slack, Rocket.Chat, Teams ou Discord.</translation>
    </message>
    <message>
        <source>For ntfy, Telegram and more. The apprise command must be installed.</source>
        <translation>Pour ntfy, Telegram et d’autres. La commande apprise doit être installée.</translation>
    </message>
    <message>
        <source>Integration key</source>
        <translation>Clé d’intégration</translation>
    </message>
    <message>
        <source>Paste the integration key of a service that uses the Events API v2. A test opens a real incident.</source>
        <translation>Collez la clé d’intégration d’un service qui utilise l’API Events v2. Un test déclenche un véritable incident.</translation>
    </message>
</context>
<context>
    <name>rollcall::ChannelSettings</name>
    <message>
        <source>Add Channel…</source>
        <translation>Ajouter un canal…</translation>
    </message>
    <message>
        <source>Send a Test</source>
        <translation>Envoyer un test</translation>
    </message>
    <message>
        <source>Get a message in chat, by e-mail or on your phone when %1 has a problem. Quiet hours do not apply.</source>
        <translation>Recevez un message par chat, par e-mail ou sur votre téléphone quand %1 a un problème. Les heures calmes ne s’appliquent pas.</translation>
    </message>
    <message>
        <source>Channels are saved in a cluster file. Choose one of your own clusters to add one.</source>
        <translation>Les canaux sont enregistrés dans le fichier de cluster. Choisissez l’un de vos clusters pour en ajouter un.</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Retirer</translation>
    </message>
    <message>
        <source>Critical problems only</source>
        <translation>Problèmes critiques uniquement</translation>
    </message>
    <message>
        <source>Without a keychain, its secret is kept only until Rollcall quits</source>
        <translation>Sans trousseau, son secret n’est conservé que jusqu’à la fermeture de Rollcall</translation>
    </message>
    <message>
        <source>Remove the channel</source>
        <translation>Retirer le canal</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Envoi…</translation>
    </message>
    <message>
        <source>This window will send nothing more to %1. Restart any watch or recording service that is running. The secret stays where it is stored.</source>
        <translation>Cette fenêtre n’enverra plus rien à %1. Redémarrez watch ou le service d’enregistrement s’ils sont en cours. Le secret reste enregistré.</translation>
    </message>
</context>
<context>
    <name>rollcall::ChartGrid</name>
    <message>
        <source>%1 over time</source>
        <translation>%1 au fil du temps</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterAlerts</name>
    <message>
        <source>This channel is on the cluster that it reports on, so it cannot report an outage. Add one elsewhere.</source>
        <translation>Ce canal se trouve sur le cluster surveillé et ne peut donc pas en signaler la panne. Ajoutez-en un ailleurs.</translation>
    </message>
    <message>
        <source>The alert channel %1 is failing: %2</source>
        <translation>Le canal d’alerte %1 ne fonctionne pas : %2</translation>
    </message>
    <message>
        <source>%1: Apprise cannot close incidents in PagerDuty. Add a PagerDuty channel instead.</source>
        <translation>%1&#xa0;: Apprise ne peut pas clore d’incident dans PagerDuty. Ajoutez plutôt un canal PagerDuty.</translation>
    </message>
    <message>
        <source>The cluster file has changed and cannot be read. Its earlier content still applies.</source>
        <translation>Le fichier de cluster a changé et n’est pas lisible. Son ancien contenu reste en vigueur.</translation>
    </message>
    <message>
        <source>The alert channels in the cluster file have changed. Restart Rollcall to use them.</source>
        <translation>Les canaux d’alerte du fichier de cluster ont changé. Redémarrez Rollcall pour les utiliser.</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterEditor</name>
    <message>
        <source>New cluster</source>
        <translation>Nouveau cluster</translation>
    </message>
    <message>
        <source>Edit cluster file – %1</source>
        <translation>Modifier le fichier de cluster – %1</translation>
    </message>
    <message>
        <source>&amp;Form</source>
        <translation>&amp;Formulaire</translation>
    </message>
    <message>
        <source>&amp;JSON</source>
        <translation>&amp;JSON</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Défaire</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Refaire</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>&amp;Save as…</source>
        <translation>&amp;Enregistrer sous…</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Enregistrer</translation>
    </message>
    <message>
        <source>Parts of the cluster file</source>
        <translation>Sections du fichier de cluster</translation>
    </message>
    <message>
        <source>Add &amp;Node</source>
        <translation>Ajouter un &amp;nœud</translation>
    </message>
    <message>
        <source>Add &amp;Probe</source>
        <translation>Ajouter une &amp;sonde</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>Su&amp;pprimer</translation>
    </message>
    <message>
        <source>&amp;Test Connection</source>
        <translation>&amp;Tester la connexion</translation>
    </message>
    <message>
        <source>The whole file as JSON</source>
        <translation>Le fichier entier en JSON</translation>
    </message>
    <message>
        <source>No problems found</source>
        <translation>Aucun problème détecté</translation>
    </message>
    <message>
        <source>Required</source>
        <translation>Obligatoire</translation>
    </message>
    <message>
        <source>Fill in “%1” under %2</source>
        <translation>Renseignez «&#xa0;%1&#xa0;» sous %2</translation>
    </message>
    <message>
        <source>Correct “%1” under %2</source>
        <translation>Corrigez «&#xa0;%1&#xa0;» sous %2</translation>
    </message>
    <message>
        <source>The name is saved in the file, so do not paste the secret here.</source>
        <translation>Le nom est enregistré dans le fichier&#xa0;: ne collez pas le secret ici.</translation>
    </message>
    <message>
        <source>line %1, column %2: </source>
        <translation>ligne %1, colonne %2&#xa0;: </translation>
    </message>
    <message>
        <source>Discard changes</source>
        <translation>Abandonner les modifications</translation>
    </message>
    <message>
        <source>Your changes to the cluster file have not been saved.</source>
        <translation>Vos modifications du fichier de cluster ne sont pas enregistrées.</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Abandonner</translation>
    </message>
    <message>
        <source>Keep Editing</source>
        <translation>Continuer à modifier</translation>
    </message>
    <message>
        <source>Save cluster file</source>
        <translation>Enregistrer le fichier de cluster</translation>
    </message>
    <message>
        <source>The file has changed</source>
        <translation>Le fichier a changé</translation>
    </message>
    <message>
        <source>Another program has changed %1 since you opened it here.</source>
        <translation>Un autre programme a modifié %1 depuis que vous l’avez ouvert ici.</translation>
    </message>
    <message>
        <source>Overwrite it</source>
        <translation>Écraser</translation>
    </message>
    <message>
        <source>Cannot save the cluster file</source>
        <translation>Impossible d’enregistrer le fichier de cluster</translation>
    </message>
    <message>
        <source>Add &amp;Database…</source>
        <translation>Ajouter une &amp;base…</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterEditorRow</name>
    <message>
        <source>Its name, not the secret</source>
        <translation>Son nom, pas le secret</translation>
    </message>
    <message>
        <source>Enter…</source>
        <translation>Saisir…</translation>
    </message>
    <message>
        <source>Default (%1)</source>
        <translation>Par défaut (%1)</translation>
    </message>
    <message>
        <source>On</source>
        <translation>Activé</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>Désactivé</translation>
    </message>
    <message>
        <source>%1: where it is kept</source>
        <translation>%1&#xa0;: emplacement</translation>
    </message>
    <message>
        <source>Keychain entry</source>
        <translation>Entrée du trousseau</translation>
    </message>
    <message>
        <source>Environment variable</source>
        <translation>Variable d’environnement</translation>
    </message>
    <message>
        <source>File (mode 0600)</source>
        <translation>Fichier (mode 0600)</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterSecrets</name>
    <message>
        <source>the cluster file has changed; close it and open it again</source>
        <translation>le fichier de cluster a changé&#xa0;; fermez-le et rouvrez-le</translation>
    </message>
    <message>
        <source>another secret is already named %1</source>
        <translation>un autre secret s’appelle déjà %1</translation>
    </message>
</context>
<context>
    <name>rollcall::CodeBlock</name>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
</context>
<context>
    <name>rollcall::CommandBox</name>
    <message>
        <source>On this computer:</source>
        <translation>Sur cet ordinateur&#xa0;:</translation>
    </message>
    <message>
        <source>On %1:</source>
        <translation>Sur %1&#xa0;:</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
</context>
<context>
    <name>rollcall::CommandPalette</name>
    <message>
        <source>Find</source>
        <translation>Rechercher</translation>
    </message>
    <message>
        <source>Find a page, node, cluster, action or setting</source>
        <translation>Rechercher&#xa0;: page, nœud, cluster, action ou paramètre</translation>
    </message>
    <message>
        <source>Found</source>
        <translation>Résultats</translation>
    </message>
    <message>
        <source>Nothing matches “%1”. Try fewer words, or the name of a node.</source>
        <translation>Aucun résultat pour «&#xa0;%1&#xa0;». Essayez avec moins de mots ou un nom de nœud.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1, on</source>
        <translation>%1, activé</translation>
    </message>
    <message>
        <source>group of clusters</source>
        <translation>groupe de clusters</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>cluster</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>node of %1, %2</source>
        <translation>nœud de %1, %2</translation>
    </message>
    <message>
        <source>open %1</source>
        <translation>ouvrir %1</translation>
    </message>
    <message>
        <source>part of %1, %2</source>
        <translation>élément de %1, %2</translation>
    </message>
</context>
<context>
    <name>rollcall::CommandTestLabel</name>
    <message>
        <source>Your command succeeded.</source>
        <translation>Votre commande a réussi.</translation>
    </message>
    <message>
        <source>Your command failed: %1</source>
        <translation>Votre commande a échoué : %1</translation>
    </message>
</context>
<context>
    <name>rollcall::CompareCards</name>
    <message>
        <source>Comparison</source>
        <translation>Comparaison</translation>
    </message>
    <message>
        <source>Expected to differ</source>
        <translation>Différences attendues</translation>
    </message>
    <message>
        <source>Software</source>
        <translation>Logiciel</translation>
    </message>
    <message>
        <source>Not compared</source>
        <translation>Non comparé</translation>
    </message>
    <message numerus="yes">
        <source>%n setting(s) differ as expected: each node&apos;s own address or name</source>
        <translation>
            <numerusform>%n différence attendue : adresse ou nom du nœud</numerusform>
            <numerusform>%n différences attendues : adresse ou nom du nœud</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::ComparePage</name>
    <message>
        <source>Open…</source>
        <translation>Ouvrir…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>What to compare</source>
        <translation>Type de comparaison</translation>
    </message>
    <message>
        <source>Between nodes</source>
        <translation>Entre nœuds</translation>
    </message>
    <message>
        <source>Over time</source>
        <translation>Dans le temps</translation>
    </message>
    <message>
        <source>Two bundles</source>
        <translation>Deux archives</translation>
    </message>
    <message>
        <source>Rows to show</source>
        <translation>Lignes à afficher</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>Différences</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Tous</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produit</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filtre</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exporter…</translation>
    </message>
    <message>
        <source>Save the rows that are shown as CSV or Markdown</source>
        <translation>Enregistrer les lignes affichées en CSV ou en Markdown</translation>
    </message>
    <message>
        <source>Fix with the Guide…</source>
        <translation>Corriger avec le guide…</translation>
    </message>
    <message>
        <source>No file chosen</source>
        <translation>Aucun fichier choisi</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>Choisir…</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Avant</translation>
    </message>
    <message>
        <source>Choose the earlier bundle</source>
        <translation>Choisir l’archive la plus ancienne</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Après</translation>
    </message>
    <message>
        <source>Choose the later bundle</source>
        <translation>Choisir l’archive la plus récente</translation>
    </message>
    <message>
        <source>No rows here match the filter.</source>
        <translation>Aucune ligne ici ne correspond au filtre.</translation>
    </message>
    <message>
        <source>No difference matches the filter, but there are matches under All.</source>
        <translation>Aucune différence ne correspond au filtre, mais il y a des résultats sous Tous.</translation>
    </message>
    <message>
        <source>Whole configurations are never recorded, so the past has only a few settings.</source>
        <translation>La configuration complète n’est jamais enregistrée : seuls quelques paramètres sont connus pour le passé.</translation>
    </message>
    <message>
        <source>Differences %1</source>
        <translation>Différences %1</translation>
    </message>
    <message>
        <source>All %1</source>
        <translation>Tous %1</translation>
    </message>
    <message>
        <source>Exported to %1.</source>
        <translation>Exporté vers %1.</translation>
    </message>
    <message>
        <source>Cannot export the comparison</source>
        <translation>Impossible d’exporter la comparaison</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1 : %2</translation>
    </message>
    <message>
        <source>Export the comparison</source>
        <translation>Exporter la comparaison</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Comparaison</translation>
    </message>
    <message>
        <source>differences, configuration, versions, plugins, what changed</source>
        <translation>différences, configuration, versions, plugins, changements</translation>
    </message>
</context>
<context>
    <name>rollcall::CompareReader</name>
    <message>
        <source>Comparing…</source>
        <translation>Comparaison en cours…</translation>
    </message>
    <message>
        <source>Choose two bundles</source>
        <translation>Choisissez deux archives de diagnostic</translation>
    </message>
    <message>
        <source>See which settings, versions and plugins changed between them. Support packets work too.</source>
        <translation>Voyez quels paramètres, versions et plugins ont changé entre les deux. Les paquets de support conviennent aussi.</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>Aucun cluster ouvert</translation>
    </message>
    <message>
        <source>The settings and software of its nodes appear here, differences first.</source>
        <translation>Les paramètres et logiciels des nœuds apparaissent ici, différences en tête.</translation>
    </message>
    <message>
        <source>No history is kept</source>
        <translation>Aucun historique conservé</translation>
    </message>
</context>
<context>
    <name>rollcall::ConnectionReportView</name>
    <message>
        <source>a node</source>
        <translation>un nœud</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>Pinned key:
%1</source>
        <translation>Clé épinglée&#xa0;:
%1</translation>
    </message>
    <message>
        <source>New key:
%1</source>
        <translation>Nouvelle clé&#xa0;:
%1</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Étape suivante</translation>
    </message>
    <message>
        <source>Pin This &amp;Key</source>
        <translation>Épin&amp;gler cette clé</translation>
    </message>
    <message>
        <source>&amp;Verify as %1</source>
        <translation>&amp;Vérifier sous le nom %1</translation>
    </message>
    <message>
        <source>Accept Host &amp;Key</source>
        <translation>&amp;Accepter la clé d’hôte</translation>
    </message>
    <message>
        <source>&amp;Send and Test</source>
        <translation>Envo&amp;yer et tester</translation>
    </message>
    <message>
        <source>Choose &amp;CA File…</source>
        <translation>C&amp;hoisir le fichier d’AC…</translation>
    </message>
    <message>
        <source>Add &amp;Servers…</source>
        <translation>Ajouter les &amp;serveurs…</translation>
    </message>
</context>
<context>
    <name>rollcall::ConnectionTest</name>
    <message>
        <source>None was tested</source>
        <translation>Aucun n’a été testé</translation>
    </message>
    <message>
        <source>Not sent yet</source>
        <translation>Pas encore envoyé</translation>
    </message>
    <message>
        <source>A secret is only sent to an address that you have agreed to.</source>
        <translation>Un secret n’est envoyé qu’à une adresse que vous avez acceptée.</translation>
    </message>
    <message>
        <source>Secret</source>
        <translation>Secret</translation>
    </message>
    <message>
        <source>Goes to</source>
        <translation>Destination</translation>
    </message>
    <message>
        <source>The secret cannot be read</source>
        <translation>Le secret est illisible</translation>
    </message>
    <message>
        <source>The node rejects the credentials</source>
        <translation>Le nœud refuse les identifiants</translation>
    </message>
    <message>
        <source>They may be mistyped, expired or revoked. Use the token itself, not its ID.</source>
        <translation>Ils sont peut-être mal saisis, expirés ou révoqués. Utilisez le jeton lui-même, pas son ID.</translation>
    </message>
    <message>
        <source>Neither accepted nor rejected</source>
        <translation>Ni accepté ni refusé</translation>
    </message>
    <message>
        <source>Accepted</source>
        <translation>Accepté</translation>
    </message>
    <message>
        <source>May read: %1</source>
        <translation>Peut lire&#xa0;: %1</translation>
    </message>
    <message>
        <source>No usable answer for: %1</source>
        <translation>Pas de réponse exploitable pour&#xa0;: %1</translation>
    </message>
    <message>
        <source>Not allowed, and will stay unknown: %1</source>
        <translation>Non autorisé, restera inconnu&#xa0;: %1</translation>
    </message>
    <message>
        <source>Rollcall needs a role like this one. Create it on the primary, in the database %1.</source>
        <translation>Rollcall a besoin d’un rôle comme celui-ci. Créez-le sur le primaire, dans la base %1.</translation>
    </message>
    <message>
        <source>Without a login, only reachability is checked</source>
        <translation>Sans identifiants, seule la joignabilité est vérifiée</translation>
    </message>
    <message>
        <source>Check the user and the password, and that the account is not locked.</source>
        <translation>Vérifiez l’utilisateur et le mot de passe, et que le compte n’est pas verrouillé.</translation>
    </message>
    <message>
        <source>Replicates with</source>
        <translation>Réplication avec</translation>
    </message>
    <message>
        <source>Add these servers, unless you list them under other names. Check their ports.</source>
        <translation>Ajoutez ces serveurs, sauf s’ils figurent déjà sous d’autres noms. Vérifiez leurs ports.</translation>
    </message>
</context>
<context>
    <name>rollcall::ConnectionTestDialog</name>
    <message>
        <source>Connection test</source>
        <translation>Test de connexion</translation>
    </message>
    <message>
        <source>Try &amp;Again</source>
        <translation>Ré&amp;essayer</translation>
    </message>
    <message>
        <source>Testing %1…</source>
        <translation>Test de %1…</translation>
    </message>
    <message>
        <source>If that name is yours, put it in the node&apos;s URL and this address in connectTo.</source>
        <translation>Si ce nom vous appartient, mettez-le dans l’URL du nœud, et cette adresse dans connectTo.</translation>
    </message>
    <message>
        <source>The test of %1 stopped</source>
        <translation>Le test de %1 s’est interrompu</translation>
    </message>
    <message>
        <source>%1 is reachable</source>
        <translation>%1 est joignable</translation>
    </message>
</context>
<context>
    <name>rollcall::CredentialForm</name>
    <message>
        <source>Log &amp;in instead, only to find the nodes</source>
        <translation>S’&amp;identifier plutôt, juste pour trouver les nœuds</translation>
    </message>
    <message>
        <source>&amp;Send and Test</source>
        <translation>Envo&amp;yer et tester</translation>
    </message>
    <message>
        <source>&amp;Token</source>
        <translation>&amp;Jeton</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Utilisateur</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>&amp;Mot de passe</translation>
    </message>
    <message>
        <source>Co&amp;de</source>
        <translation>Co&amp;de</translation>
    </message>
    <message>
        <source>&amp;How Do I Get One?</source>
        <translation>Comment l’&amp;obtenir&#xa0;?</translation>
    </message>
    <message>
        <source>The secret goes only to the addresses ticked below; to those with http:// it goes unencrypted.</source>
        <translation>Le secret n’est envoyé qu’aux adresses cochées ci-dessous, et en clair à celles en http://.</translation>
    </message>
    <message>
        <source>The secret goes only to the addresses ticked below.</source>
        <translation>Le secret n’est envoyé qu’aux adresses cochées ci-dessous.</translation>
    </message>
</context>
<context>
    <name>rollcall::DatabaseDialog</name>
    <message>
        <source>Add a database</source>
        <translation>Ajouter une base de données</translation>
    </message>
    <message>
        <source>Enter the PostgreSQL servers, or paste a connection string.</source>
        <translation>Saisissez les serveurs PostgreSQL ou collez une chaîne de connexion.</translation>
    </message>
    <message>
        <source>&amp;Servers</source>
        <translation>&amp;Serveurs</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Utilisateur</translation>
    </message>
    <message>
        <source>A role in pg_monitor</source>
        <translation>Un rôle membre de pg_monitor</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>&amp;Mot de passe</translation>
    </message>
    <message>
        <source>&amp;Database</source>
        <translation>&amp;Base de données</translation>
    </message>
    <message>
        <source>Product default</source>
        <translation>Selon le produit</translation>
    </message>
    <message>
        <source>Require TLS and &amp;verify the certificate</source>
        <translation>Exiger TLS et &amp;vérifier le certificat</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>&amp;Ajouter</translation>
    </message>
    <message>
        <source>Keep in &amp;Memory</source>
        <translation>Garder en &amp;mémoire</translation>
    </message>
    <message>
        <source>The password goes into the keychain, never into the file. Without a login, only reachability is checked.</source>
        <translation>Le mot de passe est enregistré dans le trousseau, jamais dans le fichier. Sans identifiants, seule l’accessibilité est vérifiée.</translation>
    </message>
    <message>
        <source>All servers use the login in the Database form.</source>
        <translation>Tous les serveurs utilisent les identifiants du formulaire Base de données.</translation>
    </message>
    <message>
        <source>The login and these settings also apply to %1.</source>
        <translation>Les identifiants et ces paramètres s’appliquent aussi à %1.</translation>
    </message>
    <message>
        <source>Use host:port or postgres://user:password@host/database. If the password has special characters, enter it separately.</source>
        <translation>Utilisez hôte:port ou postgres://utilisateur:motdepasse@hôte/base. Si le mot de passe contient des caractères spéciaux, saisissez-le à part.</translation>
    </message>
    <message>
        <source>Enter both user and password, or neither.</source>
        <translation>Saisissez l’utilisateur et le mot de passe, ou aucun des deux.</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>En attente du trousseau…</translation>
    </message>
    <message>
        <source>Not stored: %1</source>
        <translation>Non enregistré&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::DesktopNotices</name>
    <message>
        <source>Show</source>
        <translation>Afficher</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <translation>Acquitter</translation>
    </message>
</context>
<context>
    <name>rollcall::DesktopSession</name>
    <message>
        <source>Crash report</source>
        <translation>Rapport de plantage</translation>
    </message>
    <message>
        <source>Rollcall crashed. The report below contains no secrets and nothing about your clusters, and it was not sent anywhere. It is saved in %1.</source>
        <translation>Rollcall a planté. Le rapport ci-dessous ne contient aucun secret ni rien sur vos clusters, et n’a été envoyé nulle part. Il est enregistré dans %1.</translation>
    </message>
</context>
<context>
    <name>rollcall::EmptyBoard</name>
    <message>
        <source>No cluster is open</source>
        <translation>Aucun cluster ouvert</translation>
    </message>
    <message>
        <source>Paste the address of any node or of the site. Rollcall recognises the product and looks for the other nodes.</source>
        <translation>Collez l’adresse d’un nœud ou du site. Rollcall reconnaît le produit et cherche les autres nœuds.</translation>
    </message>
    <message>
        <source>Try the &amp;built-in cluster</source>
        <translation>Essayer le cluster &amp;intégré</translation>
    </message>
    <message>
        <source>A cluster inside Rollcall, with faults to try out</source>
        <translation>Un cluster interne à Rollcall, avec des pannes à essayer</translation>
    </message>
    <message>
        <source>&amp;Open a cluster file…</source>
        <translation>&amp;Ouvrir un fichier de cluster…</translation>
    </message>
    <message>
        <source>A JSON file that describes a cluster</source>
        <translation>Un fichier JSON décrivant un cluster</translation>
    </message>
    <message>
        <source>Find &amp;nodes</source>
        <translation>Trouver les &amp;nœuds</translation>
    </message>
    <message>
        <source>Shows what it finds before anything is saved</source>
        <translation>Affiche le résultat avant tout enregistrement</translation>
    </message>
</context>
<context>
    <name>rollcall::EmptyGossip</name>
    <message>
        <source>&amp;Open a cluster file…</source>
        <translation>&amp;Ouvrir un fichier de cluster…</translation>
    </message>
    <message>
        <source>&amp;Edit the cluster…</source>
        <translation>Mo&amp;difier le cluster…</translation>
    </message>
    <message>
        <source>&amp;Probe now</source>
        <translation>So&amp;nder</translation>
    </message>
    <message>
        <source>&amp;Back to the board</source>
        <translation>&amp;Retour au tableau de bord</translation>
    </message>
</context>
<context>
    <name>rollcall::FactsModel</name>
    <message>
        <source>ok</source>
        <translation>ok</translation>
    </message>
    <message>
        <source>down</source>
        <translation>en panne</translation>
    </message>
    <message>
        <source>Component %1</source>
        <translation>Composant %1</translation>
    </message>
    <message>
        <source>Gossip holds</source>
        <translation>Membres gossip</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>personne</translation>
    </message>
    <message>
        <source>Gossip is</source>
        <translation>Mode gossip</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>chiffré</translation>
    </message>
    <message>
        <source>not encrypted</source>
        <translation>non chiffré</translation>
    </message>
    <message>
        <source>compressed</source>
        <translation>compressé</translation>
    </message>
    <message>
        <source>not compressed</source>
        <translation>non compressé</translation>
    </message>
    <message>
        <source>%1 of %2 lost</source>
        <translation>pertes&#xa0;: %1 sur %2</translation>
    </message>
    <message>
        <source>%1 ms, %2</source>
        <translation>%1 ms, %2</translation>
    </message>
    <message>
        <source>Messages from %1</source>
        <translation>Messages depuis %1</translation>
    </message>
    <message>
        <source>Messages to %1</source>
        <translation>Messages vers %1</translation>
    </message>
    <message>
        <source>WebSocket</source>
        <translation>WebSocket</translation>
    </message>
    <message>
        <source>refused: %1</source>
        <translation>refusé&#xa0;: %1</translation>
    </message>
    <message>
        <source>opens</source>
        <translation>s’ouvre</translation>
    </message>
    <message>
        <source>cannot be told: %1</source>
        <translation>indéterminé&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 (of %2)</source>
        <translation>%1 (sur %2)</translation>
    </message>
    <message>
        <source>Fact</source>
        <translation>Donnée</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valeur</translation>
    </message>
    <message>
        <source>Told by</source>
        <translation>Source</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Âge</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>oui</translation>
    </message>
    <message>
        <source>no</source>
        <translation>non</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>Joignabilité</translation>
    </message>
    <message>
        <source>Connected to</source>
        <translation>Connecté à</translation>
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
        <translation>Version actuelle</translation>
    </message>
    <message>
        <source>Client configuration hash</source>
        <translation>Hash de configuration client</translation>
    </message>
    <message>
        <source>Licensed</source>
        <translation>Sous licence</translation>
    </message>
    <message>
        <source>Reports itself healthy</source>
        <translation>Se déclare sain</translation>
    </message>
    <message>
        <source>Says of itself</source>
        <translation>État déclaré</translation>
    </message>
    <message>
        <source>Search backend</source>
        <translation>Moteur de recherche</translation>
    </message>
    <message>
        <source>Probe %1</source>
        <translation>Sonde %1</translation>
    </message>
    <message>
        <source>as expected</source>
        <translation>conforme</translation>
    </message>
    <message>
        <source>%1; expected: %2</source>
        <translation>%1&#xa0;; attendu&#xa0;: %2</translation>
    </message>
    <message>
        <source>Lists</source>
        <translation>Membres listés</translation>
    </message>
    <message>
        <source>Sees</source>
        <translation>Voit</translation>
    </message>
    <message>
        <source>Reaches</source>
        <translation>Dessert</translation>
    </message>
    <message>
        <source>HTTP connections</source>
        <translation>Connexions HTTP</translation>
    </message>
    <message>
        <source>WebSockets</source>
        <translation>WebSockets</translation>
    </message>
    <message>
        <source>Cluster id</source>
        <translation>ID de cluster</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>Nom d’hôte</translation>
    </message>
    <message>
        <source>Gossip address</source>
        <translation>Adresse gossip</translation>
    </message>
    <message>
        <source>Configuration hash</source>
        <translation>Hash de configuration</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>presumed: it has the lowest id of the cluster</source>
        <translation>présumé&#xa0;: il a le plus petit ID du cluster</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutines</translation>
    </message>
    <message>
        <source>Threads</source>
        <translation>Threads</translation>
    </message>
    <message>
        <source>API requests since start</source>
        <translation>Requêtes API depuis le démarrage</translation>
    </message>
    <message>
        <source>API errors since start</source>
        <translation>Erreurs API depuis le démarrage</translation>
    </message>
    <message>
        <source>WebSocket connections</source>
        <translation>Connexions WebSocket</translation>
    </message>
    <message>
        <source>Cluster health score</source>
        <translation>Score de santé du cluster</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Démarrage</translation>
    </message>
    <message>
        <source>Goroutine threshold</source>
        <translation>Seuil de goroutines</translation>
    </message>
    <message>
        <source>off</source>
        <translation>désactivé</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Configuration</translation>
    </message>
    <message numerus="yes">
        <source>%n key(s) compared</source>
        <translation>
            <numerusform>%n clé comparée</numerusform>
            <numerusform>%n clés comparées</numerusform>
        </translation>
    </message>
    <message>
        <source>License</source>
        <translation>Licence</translation>
    </message>
    <message>
        <source>present</source>
        <translation>présente</translation>
    </message>
    <message>
        <source>none</source>
        <translation>néant</translation>
    </message>
    <message>
        <source>License allows a cluster</source>
        <translation>Cluster autorisé par la licence</translation>
    </message>
    <message>
        <source>Schema version</source>
        <translation>Version du schéma</translation>
    </message>
    <message>
        <source>Plugins</source>
        <translation>Plugins</translation>
    </message>
    <message numerus="yes">
        <source>%n row(s)</source>
        <translation>
            <numerusform>%n ligne</numerusform>
            <numerusform>%n lignes</numerusform>
        </translation>
    </message>
    <message>
        <source>Clock against this computer</source>
        <translation>Écart d’horloge avec cet ordinateur</translation>
    </message>
    <message>
        <source>%1 (exact to half a second)</source>
        <translation>%1 (à une demi-seconde près)</translation>
    </message>
    <message>
        <source>Certificate of</source>
        <translation>Sujet du certificat</translation>
    </message>
    <message>
        <source>Certificate names</source>
        <translation>Noms du certificat</translation>
    </message>
    <message>
        <source>Certificate issued by</source>
        <translation>Certificat émis par</translation>
    </message>
    <message>
        <source>Certificate valid from</source>
        <translation>Certificat valide à partir du</translation>
    </message>
    <message>
        <source>Certificate valid until</source>
        <translation>Certificat valide jusqu’au</translation>
    </message>
    <message>
        <source>Certificate chain</source>
        <translation>Chaîne de certificats</translation>
    </message>
    <message>
        <source>Certificate fingerprint</source>
        <translation>Empreinte du certificat</translation>
    </message>
    <message>
        <source>Public key pin</source>
        <translation>Empreinte de la clé publique</translation>
    </message>
    <message>
        <source>refused for the origin %1</source>
        <translation>refusé pour l’origine %1</translation>
    </message>
    <message>
        <source>%1 (not connected)</source>
        <translation>%1 (non connecté)</translation>
    </message>
    <message>
        <source>%1 in HAProxy</source>
        <translation>%1 dans HAProxy</translation>
    </message>
    <message>
        <source>not listed</source>
        <translation>non listé</translation>
    </message>
    <message>
        <source>Primary</source>
        <translation>Primaire</translation>
    </message>
    <message>
        <source>Replica lag</source>
        <translation>Retard du réplica</translation>
    </message>
    <message>
        <source>Last migration</source>
        <translation>Dernière migration</translation>
    </message>
</context>
<context>
    <name>rollcall::FileOpener</name>
    <message>
        <source>Waiting for %1…</source>
        <translation>En attente&#xa0;: %1…</translation>
    </message>
    <message>
        <source>Cannot open the cluster file</source>
        <translation>Impossible d’ouvrir le fichier de cluster</translation>
    </message>
    <message>
        <source>%1 was rejected. None of its nodes is watched.</source>
        <translation>%1 a été rejeté. Aucun de ses nœuds n’est surveillé.</translation>
    </message>
    <message>
        <source>Reading the recording %1…</source>
        <translation>Lecture de l’enregistrement %1…</translation>
    </message>
    <message>
        <source>Open a recording</source>
        <translation>Ouvrir un enregistrement</translation>
    </message>
    <message>
        <source>Cannot read the cluster file</source>
        <translation>Impossible de lire le fichier de cluster</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Cannot apply the cluster file</source>
        <translation>Impossible d’appliquer le fichier de cluster</translation>
    </message>
    <message>
        <source>Open a cluster file, recording, bundle or log</source>
        <translation>Ouvrir un fichier de cluster, un enregistrement, un diagnostic ou un journal</translation>
    </message>
</context>
<context>
    <name>rollcall::FileViewer</name>
    <message>
        <source>This is not a text file.</source>
        <translation>Ce n&apos;est pas un fichier texte.</translation>
    </message>
    <message>
        <source>Only the first 16 MB are shown. The Logs page has all of a log.</source>
        <translation>Seuls les 16 premiers Mo sont affichés. La page Journaux montre un journal en entier.</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Rechercher</translation>
    </message>
    <message>
        <source>Search; Enter finds the next</source>
        <translation>Rechercher ; Entrée passe au suivant</translation>
    </message>
    <message>
        <source>Not found.</source>
        <translation>Introuvable.</translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>Tout afficher</translation>
    </message>
    <message>
        <source>The selected file</source>
        <translation>Le fichier sélectionné</translation>
    </message>
    <message>
        <source>This is the start of the file.</source>
        <translation>Ceci est le début du fichier.</translation>
    </message>
</context>
<context>
    <name>rollcall::FindingViewer</name>
    <message>
        <source>Show in the Log</source>
        <translation>Voir le journal</translation>
    </message>
    <message>
        <source>The selected finding</source>
        <translation>Constat sélectionné</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>Preuves</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>Que faire</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>Commande</translation>
    </message>
    <message>
        <source>Copy the command of step %1</source>
        <translation>Copier la commande de l’étape %1</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Commande copiée.</translation>
    </message>
</context>
<context>
    <name>rollcall::FindingsModel</name>
    <message>
        <source>Reason</source>
        <translation>Motif</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>Code</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Depuis</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>Preuves</translation>
    </message>
</context>
<context>
    <name>rollcall::FoundServersView</name>
    <message>
        <source>This is the &amp;proxy</source>
        <translation>C’est le &amp;proxy</translation>
    </message>
    <message>
        <source>Servers found</source>
        <translation>Serveurs trouvés</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nom</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Source</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>Réponse</translation>
    </message>
    <message>
        <source>Try &amp;Again</source>
        <translation>Ré&amp;essayer</translation>
    </message>
    <message>
        <source>&amp;Jump host or proxy</source>
        <translation>&amp;Bastion ou proxy</translation>
    </message>
    <message>
        <source>C&amp;onnect Through It</source>
        <translation>Se &amp;connecter ainsi</translation>
    </message>
    <message>
        <source>Use one of these forms: %1</source>
        <translation>Utilisez l’une de ces formes&#xa0;: %1</translation>
    </message>
    <message>
        <source>Choose your CA&apos;s certificate</source>
        <translation>Choisir le certificat de votre AC</translation>
    </message>
    <message>
        <source>Pasted</source>
        <translation>Collé</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>Member list</source>
        <translation>Liste des membres</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>Connexion…</translation>
    </message>
    <message>
        <source>Also listed under its own address</source>
        <translation>Listé aussi sous sa propre adresse</translation>
    </message>
    <message>
        <source>Answers, but no product was recognised</source>
        <translation>Répond, mais aucun produit reconnu</translation>
    </message>
    <message>
        <source>Another product: %1</source>
        <translation>Autre produit&#xa0;: %1</translation>
    </message>
    <message>
        <source>Belongs to another cluster</source>
        <translation>Appartient à un autre cluster</translation>
    </message>
    <message>
        <source>May belong to another cluster</source>
        <translation>Appartient peut-être à un autre cluster</translation>
    </message>
</context>
<context>
    <name>rollcall::GossipPage</name>
    <message>
        <source>&amp;Probe now</source>
        <translation>So&amp;nder</translation>
    </message>
    <message>
        <source>Both</source>
        <translation>Les deux</translation>
    </message>
    <message>
        <source>Show both the API&apos;s and the gossip layer&apos;s lists</source>
        <translation>Afficher les listes de l’API et de la couche gossip</translation>
    </message>
    <message>
        <source>API</source>
        <translation>API</translation>
    </message>
    <message>
        <source>Show the nodes listed by each node&apos;s API</source>
        <translation>Afficher les nœuds listés par l’API de chaque nœud</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>Show the members known to each node&apos;s gossip layer, with their state</source>
        <translation>Afficher les membres connus de la couche gossip de chaque nœud, avec leur état</translation>
    </message>
    <message>
        <source>&amp;Copy as text</source>
        <translation>Copier en te&amp;xte</translation>
    </message>
    <message>
        <source>Copy sentences and matrices (Ctrl+C)</source>
        <translation>Copier les phrases et les matrices (Ctrl+C)</translation>
    </message>
    <message>
        <source>Copy as &amp;Markdown</source>
        <translation>Copier en &amp;Markdown</translation>
    </message>
    <message>
        <source>Copy sentences and matrices for a ticket</source>
        <translation>Copier les phrases et les matrices pour un ticket</translation>
    </message>
    <message>
        <source>Copied the matrix as text.</source>
        <translation>Matrice copiée en texte.</translation>
    </message>
    <message>
        <source>Copied the matrix as Markdown.</source>
        <translation>Matrice copiée en Markdown.</translation>
    </message>
    <message>
        <source>Read every node&apos;s lists now (F5)</source>
        <translation>Lire maintenant les listes de tous les nœuds (F5)</translation>
    </message>
    <message>
        <source>Who sees whom</source>
        <translation>Qui voit qui</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>Aucun cluster ouvert</translation>
    </message>
    <message>
        <source>This page shows which nodes of a cluster see each other, and names those that are cut off.</source>
        <translation>Cette page montre quels nœuds d’un cluster se voient et lesquels sont isolés.</translation>
    </message>
    <message>
        <source>Who sees whom – %1</source>
        <translation>Qui voit qui – %1</translation>
    </message>
    <message>
        <source>This page shows which nodes see each other, and names those that are cut off.</source>
        <translation>Cette page montre quels nœuds se voient et lesquels sont isolés.</translation>
    </message>
    <message>
        <source>Reading this moment…</source>
        <translation>Lecture de cet instant…</translation>
    </message>
    <message>
        <source>These nodes keep no member list</source>
        <translation>Ces nœuds ne tiennent pas de liste de membres</translation>
    </message>
    <message>
        <source>These products do not report which node sees which. If a product uses memberlist, give its nodes a gossip port in the cluster file, and Rollcall asks there.</source>
        <translation>Ces produits n’indiquent pas quels nœuds se voient. Si un produit utilise memberlist, donnez un port gossip à ses nœuds dans le fichier de cluster&#xa0;: Rollcall l’interrogera.</translation>
    </message>
    <message>
        <source>No list is known</source>
        <translation>Aucune liste connue</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n nœud</numerusform>
            <numerusform>%n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>lists known: %1 by API, %2 by gossip</source>
        <translation>listes connues&#xa0;: %1 par API, %2 par gossip</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s) of products without lists</source>
        <translation>
            <numerusform>%n nœud d’un produit sans liste</numerusform>
            <numerusform>%n nœuds de produits sans liste</numerusform>
        </translation>
    </message>
    <message>
        <source>paused</source>
        <translation>en pause</translation>
    </message>
    <message>
        <source>who sees whom, members, matrix, split brain, partition</source>
        <translation>qui voit qui, membres, matrice, split brain, partition</translation>
    </message>
    <message>
        <source>Lists to show</source>
        <translation>Listes à afficher</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideActionButton</name>
    <message>
        <source>More actions</source>
        <translation>Autres actions</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Plus</translation>
    </message>
    <message>
        <source>Check Now</source>
        <translation>Vérifier maintenant</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideBand</name>
    <message>
        <source>Procedures in progress</source>
        <translation>Procédures en cours</translation>
    </message>
    <message>
        <source>%1, %2: %3</source>
        <translation>%1, %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>Open the Guide</source>
        <translation>Ouvrir le Guide</translation>
    </message>
    <message>
        <source>%1: “%2” was interrupted at step %3 of %4.</source>
        <translation>%1&#xa0;: la procédure «&#xa0;%2&#xa0;» a été interrompue à l’étape %3 sur %4.</translation>
    </message>
    <message>
        <source>Continue…</source>
        <translation>Continuer…</translation>
    </message>
    <message>
        <source>%1 (paused)</source>
        <translation>%1 (en pause)</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideDraft</name>
    <message>
        <source>There are no steps for %1 yet; the plan is for doing it by hand.</source>
        <translation>Il n’y a pas encore d’étapes pour %1&#xa0;; le plan est à suivre à la main.</translation>
    </message>
    <message>
        <source>Enter the settings that are to be changed.</source>
        <translation>Saisissez les paramètres à modifier.</translation>
    </message>
    <message>
        <source>Choose the node.</source>
        <translation>Choisissez le nœud.</translation>
    </message>
    <message>
        <source>No node says which version it runs.</source>
        <translation>Aucun nœud n’indique sa version.</translation>
    </message>
    <message>
        <source>The first check of this cluster has not finished yet.</source>
        <translation>Le premier contrôle de ce cluster n’est pas encore terminé.</translation>
    </message>
    <message>
        <source>Enter the wanted version, such as 10.12.0.</source>
        <translation>Saisissez la version cible, par exemple 10.12.0.</translation>
    </message>
    <message>
        <source>The plan is refused for the reasons below.</source>
        <translation>Le plan est refusé pour les motifs ci-dessous.</translation>
    </message>
    <message>
        <source>The configuration of nginx cannot be read: %1</source>
        <translation>Impossible de lire la configuration de nginx&#xa0;: %1</translation>
    </message>
    <message>
        <source>This is not the output of the command.</source>
        <translation>Ce n’est pas la sortie de la commande.</translation>
    </message>
    <message>
        <source>The checks now use this output.</source>
        <translation>Les contrôles utilisent désormais cette sortie.</translation>
    </message>
    <message>
        <source>Preparing the steps…</source>
        <translation>Préparation des étapes…</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideForm</name>
    <message>
        <source>&amp;Procedure:</source>
        <translation>Pro&amp;cédure&#xa0;:</translation>
    </message>
    <message>
        <source>To ve&amp;rsion:</source>
        <translation>&amp;Version cible&#xa0;:</translation>
    </message>
    <message>
        <source>H&amp;ow:</source>
        <translation>&amp;Méthode&#xa0;:</translation>
    </message>
    <message>
        <source>&amp;Node:</source>
        <translation>&amp;Nœud&#xa0;:</translation>
    </message>
    <message>
        <source>ServiceSettings.SiteURL, …</source>
        <translation>ServiceSettings.SiteURL, …</translation>
    </message>
    <message>
        <source>&amp;Settings:</source>
        <translation>Pa&amp;ramètres&#xa0;:</translation>
    </message>
    <message>
        <source>Configuration in the &amp;database</source>
        <translation>Configuration en &amp;base</translation>
    </message>
    <message>
        <source>&amp;Installed from:</source>
        <translation>&amp;Installation&#xa0;:</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>Choisir…</translation>
    </message>
    <message>
        <source>Tarball</source>
        <translation>Archive tar</translation>
    </message>
    <message>
        <source>Debian package</source>
        <translation>Paquet Debian</translation>
    </message>
    <message>
        <source>Decides the commands. Kept in the cluster file.</source>
        <translation>Détermine les commandes. Enregistré dans le fichier de cluster.</translation>
    </message>
    <message>
        <source>Soa&amp;k time:</source>
        <translation>&amp;Observation&#xa0;:</translation>
    </message>
    <message>
        <source>How long each node is watched before the next one</source>
        <translation>Durée d’observation de chaque nœud avant de passer au suivant</translation>
    </message>
    <message numerus="yes">
        <source>%n minute(s)</source>
        <translation>
            <numerusform>%n minute</numerusform>
            <numerusform>%n minutes</numerusform>
        </translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Options</translation>
    </message>
    <message>
        <source>from %1 to</source>
        <translation>de %1 vers</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideMarkView</name>
    <message>
        <source>Waiting</source>
        <translation>En attente</translation>
    </message>
</context>
<context>
    <name>rollcall::GuidePage</name>
    <message>
        <source>This did not work</source>
        <translation>L’opération a échoué</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Commande copiée.</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Démarrer</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>&amp;Démarrer</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Avertissements</translation>
    </message>
    <message>
        <source>Before the upgrade</source>
        <translation>Avant la mise à niveau</translation>
    </message>
    <message numerus="yes">
        <source>%n task(s) are not ticked as done.</source>
        <translation>
            <numerusform>%n tâche n’est pas cochée comme faite.</numerusform>
            <numerusform>%n tâches ne sont pas cochées comme faites.</numerusform>
        </translation>
    </message>
    <message>
        <source>Done on the built-in cluster.</source>
        <translation>Effectué sur le cluster intégré.</translation>
    </message>
    <message>
        <source>Paste the output of the command first.</source>
        <translation>Collez d’abord la sortie de la commande.</translation>
    </message>
    <message>
        <source>Override</source>
        <translation>Forcer</translation>
    </message>
    <message>
        <source>Go on although this is not proven? The reason stays visible to the end, and in the report.</source>
        <translation>Continuer sans que ce soit prouvé&#xa0;? Le motif restera visible jusqu’à la fin, ainsi que dans le rapport.</translation>
    </message>
    <message>
        <source>&amp;Override</source>
        <translation>&amp;Forcer</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Motif</translation>
    </message>
    <message>
        <source>A command is still running. Wait for it or stop it before you abort.</source>
        <translation>Une commande est encore en cours. Attendez sa fin ou arrêtez-la avant d’abandonner.</translation>
    </message>
    <message>
        <source>Nothing.</source>
        <translation>Rien.</translation>
    </message>
    <message>
        <source>Abort</source>
        <translation>Abandonner</translation>
    </message>
    <message>
        <source>End this procedure? It cannot be continued. The commands for undoing it are shown next.</source>
        <translation>Mettre fin à cette procédure&#xa0;? Elle ne pourra pas être reprise. Les commandes de retour arrière s’afficheront ensuite.</translation>
    </message>
    <message>
        <source>&amp;Abort</source>
        <translation>A&amp;bandonner</translation>
    </message>
    <message>
        <source>To be undone, in this order</source>
        <translation>À annuler, dans cet ordre</translation>
    </message>
    <message>
        <source>Reason (optional)</source>
        <translation>Motif (facultatif)</translation>
    </message>
    <message>
        <source>Cannot write the file</source>
        <translation>Impossible d’écrire le fichier</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Wrote %1</source>
        <translation>Enregistré&#xa0;: %1</translation>
    </message>
    <message>
        <source>Export the plan</source>
        <translation>Exporter le plan</translation>
    </message>
    <message>
        <source>Export the report</source>
        <translation>Exporter le rapport</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Détails</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>E&amp;xporter…</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>Pa&amp;use</translation>
    </message>
    <message>
        <source>No step begins or ends until you resume</source>
        <translation>Aucune étape ne commence ni ne se termine avant la reprise</translation>
    </message>
    <message>
        <source>A&amp;bort…</source>
        <translation>A&amp;bandonner…</translation>
    </message>
    <message>
        <source>End the procedure, and see what remains to be undone</source>
        <translation>Mettre fin à la procédure et voir ce qu’il reste à annuler</translation>
    </message>
    <message>
        <source>&amp;Start…</source>
        <translation>&amp;Démarrer…</translation>
    </message>
    <message>
        <source>Close this report. The journal is kept.</source>
        <translation>Fermer ce rapport. Le journal est conservé.</translation>
    </message>
    <message>
        <source>Guide</source>
        <translation>Guide</translation>
    </message>
    <message>
        <source>No cluster is open. The guide leads through upgrades, restarts and configuration changes, and proves every step.</source>
        <translation>Aucun cluster n’est ouvert. Le guide vous accompagne dans les mises à niveau, redémarrages et changements de configuration, et vérifie chaque étape.</translation>
    </message>
    <message>
        <source>Open a Cluster…</source>
        <translation>Ouvrir un cluster…</translation>
    </message>
    <message>
        <source>Begin with the first step; nothing is changed by this</source>
        <translation>Passer à la première étape&#xa0;; cela ne modifie rien</translation>
    </message>
    <message>
        <source>Plan, checks and steps as Markdown, for the change ticket</source>
        <translation>Plan, contrôles et étapes en Markdown, pour le ticket de changement</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>&amp;Reprendre</translation>
    </message>
    <message>
        <source>The report so far as HTML, or as JSON if the file&apos;s name ends in .json</source>
        <translation>Le rapport provisoire en HTML, ou en JSON si le nom du fichier finit par .json</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>en pause</translation>
    </message>
    <message>
        <source>%1 left for the other nodes</source>
        <translation>encore %1 pour les autres nœuds</translation>
    </message>
    <message>
        <source>The report as HTML, or as JSON if the file&apos;s name ends in .json</source>
        <translation>Le rapport en HTML, ou en JSON si le nom du fichier finit par .json</translation>
    </message>
    <message>
        <source>Aborted at %1.</source>
        <translation>Procédure abandonnée (%1).</translation>
    </message>
    <message>
        <source>Aborted at %1: %2</source>
        <translation>Procédure abandonnée (%1)&#xa0;: %2</translation>
    </message>
    <message>
        <source>Complete at %1. Every condition held.</source>
        <translation>Procédure terminée (%1). Toutes les conditions ont été remplies.</translation>
    </message>
    <message numerus="yes">
        <source>Complete at %1, with %n overridden condition(s).</source>
        <translation>
            <numerusform>Procédure terminée (%1), avec %n condition forcée.</numerusform>
            <numerusform>Procédure terminée (%1), avec %n conditions forcées.</numerusform>
        </translation>
    </message>
    <message>
        <source>upgrade, update, rolling restart, add node, remove node</source>
        <translation>mise à niveau, mise à jour, montée de version, redémarrage progressif, ajouter un nœud, retirer un nœud</translation>
    </message>
    <message>
        <source>Not included: run this yourself on this computer</source>
        <translation>Non inclus&#xa0;: à exécuter vous-même sur cet ordinateur</translation>
    </message>
    <message>
        <source>Not included: run this yourself on %1</source>
        <translation>Non inclus&#xa0;: à exécuter vous-même sur %1</translation>
    </message>
    <message>
        <source>On %1 (ssh %2)</source>
        <translation>Sur %1 (ssh %2)</translation>
    </message>
    <message>
        <source>Open your terminal with these commands?</source>
        <translation>Ouvrir votre terminal avec ces commandes&#xa0;?</translation>
    </message>
    <message>
        <source>Run these commands, in this order? The first failure stops the rest, and each may take up to %1. If ssh or sudo needs a password, your terminal opens instead.</source>
        <translation>Exécuter ces commandes dans cet ordre&#xa0;? Le premier échec arrête la suite, et chacune peut durer jusqu’à %1. Si ssh ou sudo demande un mot de passe, votre terminal s’ouvre à la place.</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>&amp;Exécuter</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Stop waiting</source>
        <translation>Ne plus attendre</translation>
    </message>
    <message>
        <source>Stop the command</source>
        <translation>Arrêter la commande</translation>
    </message>
    <message>
        <source>The command may still be running, and its result will not be recorded. Check the host before you run it again.</source>
        <translation>La commande est peut-être encore en cours et son résultat ne sera pas consigné. Vérifiez l’hôte avant de la relancer.</translation>
    </message>
    <message>
        <source>This kills the command, with sudo if necessary, and skips those after it. Its work may be left half done.</source>
        <translation>Cela tue la commande, avec sudo si nécessaire, et ignore les suivantes. Son travail peut rester à moitié fait.</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>&amp;Arrêter</translation>
    </message>
    <message>
        <source>Keep Waiting</source>
        <translation>Continuer d’attendre</translation>
    </message>
    <message>
        <source>This ends the procedure, and guides you back step by step. Nothing runs without your consent.</source>
        <translation>Cela met fin à la procédure et vous ramène en arrière pas à pas. Rien ne s’exécute sans votre accord.</translation>
    </message>
    <message>
        <source>&amp;Roll Back</source>
        <translation>&amp;Revenir en arrière</translation>
    </message>
    <message>
        <source>Conditions</source>
        <translation>Conditions</translation>
    </message>
    <message>
        <source>Be guided back to where this began</source>
        <translation>Être guidé jusqu’à l’état initial</translation>
    </message>
    <message>
        <source>nodes serving: %1 of %2</source>
        <translation>nœuds en service : %1 sur %2</translation>
    </message>
    <message>
        <source>Back to the current step</source>
        <translation>Retour à l’étape en cours</translation>
    </message>
    <message>
        <source>On this computer</source>
        <translation>Sur cet ordinateur</translation>
    </message>
    <message>
        <source>Run these commands, in this order? The first failure stops the rest, and each may take up to %1.</source>
        <translation>Exécuter ces commandes dans cet ordre&#xa0;? Le premier échec arrête les suivantes, et chacune peut durer jusqu’à %1.</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Étapes</translation>
    </message>
    <message>
        <source>Roll Back…</source>
        <translation>Revenir en arrière…</translation>
    </message>
    <message>
        <source>&amp;New Procedure</source>
        <translation>&amp;Nouvelle procédure</translation>
    </message>
    <message>
        <source>That key came too soon and was ignored. Wait a moment, then press it again.</source>
        <translation>La touche a été pressée trop tôt et a été ignorée. Patientez un instant, puis réessayez.</translation>
    </message>
    <message>
        <source>&amp;Start Upgrade…</source>
        <translation>&amp;Démarrer la mise à niveau…</translation>
    </message>
    <message>
        <source>&amp;Export Plan…</source>
        <translation>E&amp;xporter le plan…</translation>
    </message>
    <message>
        <source>This is production.</source>
        <translation>Il s’agit de la production.</translation>
    </message>
    <message>
        <source>Complete at %1. At least one comparison was inconclusive.</source>
        <translation>Procédure terminée (%1). Au moins une comparaison n’a pas été concluante.</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideRowView</name>
    <message>
        <source>On this computer</source>
        <translation>Sur cet ordinateur</translation>
    </message>
    <message>
        <source>On %1</source>
        <translation>Sur %1</translation>
    </message>
    <message>
        <source>Copy command %1</source>
        <translation>Copier la commande %1</translation>
    </message>
    <message>
        <source>Send this to whoever runs the proxy:</source>
        <translation>Envoyez ceci au responsable du proxy :</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>After No, the tasks and warnings that depend on this no longer count.</source>
        <translation>Si vous répondez Non, les tâches et avertissements associés ne comptent plus.</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Oui</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Non</translation>
    </message>
    <message>
        <source>Don&apos;t know</source>
        <translation>Je ne sais pas</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideSession</name>
    <message>
        <source>The journal cannot be written, so the procedure does not go on: %1</source>
        <translation>Impossible d’écrire le journal, la procédure ne peut donc pas continuer&#xa0;: %1</translation>
    </message>
    <message>
        <source>Other programs on this computer do not know of the procedure, and may report it as a fault: %1</source>
        <translation>Les autres programmes de cet ordinateur ne sont pas informés de la procédure et risquent d’y voir une panne&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideSessions</name>
    <message>
        <source>The folder %1 cannot be created.</source>
        <translation>Impossible de créer le dossier %1.</translation>
    </message>
    <message>
        <source>%1 cannot be renamed.</source>
        <translation>Impossible de renommer %1.</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideSheetView</name>
    <message>
        <source>Up and Down read line by line.</source>
        <translation>Les flèches Haut et Bas lisent ligne par ligne.</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideStepsModel</name>
    <message>
        <source>Prepare</source>
        <translation>Préparation</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>Fin</translation>
    </message>
    <message>
        <source>Done, with an overridden condition</source>
        <translation>Terminé, avec une condition forcée</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Terminé</translation>
    </message>
    <message>
        <source>Current step</source>
        <translation>Étape en cours</translation>
    </message>
    <message>
        <source>To come</source>
        <translation>À venir</translation>
    </message>
</context>
<context>
    <name>rollcall::Header</name>
    <message>
        <source>Find</source>
        <translation>Rechercher</translation>
    </message>
    <message>
        <source>Find a page, node, cluster, action or setting</source>
        <translation>Rechercher&#xa0;: page, nœud, cluster, action ou paramètre</translation>
    </message>
    <message>
        <source>Open the Guide</source>
        <translation>Ouvrir le Guide</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Détails</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1 : %2</translation>
    </message>
    <message>
        <source>No check was left out.</source>
        <translation>Aucune vérification n’a été omise.</translation>
    </message>
</context>
<context>
    <name>rollcall::HelpWindow</name>
    <message>
        <source>No page contains these words.</source>
        <translation>Aucune page ne contient ces mots.</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Aide</translation>
    </message>
    <message>
        <source>Search the help (English)</source>
        <translation>Chercher dans l’aide (en anglais)</translation>
    </message>
    <message>
        <source>Table of contents</source>
        <translation>Sommaire</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Retour</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
</context>
<context>
    <name>rollcall::HistoryPanel</name>
    <message>
        <source>What happened</source>
        <translation>Derniers événements</translation>
    </message>
    <message>
        <source>Who sees whom</source>
        <translation>Qui voit qui</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>30 derniers jours</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Résumé</translation>
    </message>
    <message>
        <source>Reading the history…</source>
        <translation>Lecture de l’historique…</translation>
    </message>
    <message>
        <source>Availability appears here once the cluster has been watched.</source>
        <translation>La disponibilité apparaît ici dès que le cluster a été surveillé.</translation>
    </message>
    <message>
        <source>available · watched for only %1</source>
        <translation>disponible · surveillé seulement %1</translation>
    </message>
    <message>
        <source>available · not watched for %1</source>
        <translation>disponible · non surveillé pendant %1</translation>
    </message>
    <message>
        <source>If a node fails</source>
        <translation>Si un nœud tombe en panne</translation>
    </message>
    <message>
        <source>%1 · over</source>
        <translation>%1 · terminé</translation>
    </message>
    <message>
        <source>No incident was seen.</source>
        <translation>Aucun incident n’a été observé.</translation>
    </message>
    <message>
        <source>Show all %1</source>
        <translation>Afficher les %1</translation>
    </message>
    <message>
        <source>Plan the upgrade to %1</source>
        <translation>Planifier le passage à %1</translation>
    </message>
    <message>
        <source>Coming up</source>
        <translation>À venir</translation>
    </message>
</context>
<context>
    <name>rollcall::IncidentView</name>
    <message>
        <source>The selected incident</source>
        <translation>Incident sélectionné</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>Cause</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>Que faire</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Chronologie</translation>
    </message>
    <message>
        <source>Also checked</source>
        <translation>Également vérifié</translation>
    </message>
    <message>
        <source>Copy the command of step %1</source>
        <translation>Copier la commande de l’étape %1</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>La commande a été copiée.</translation>
    </message>
    <message>
        <source>Began</source>
        <translation>Début</translation>
    </message>
    <message>
        <source>Unknown: %1</source>
        <translation>Inconnu&#xa0;: %1</translation>
    </message>
    <message>
        <source>Checked at the time</source>
        <translation>Vérifié à ce moment-là</translation>
    </message>
</context>
<context>
    <name>rollcall::IncidentsModel</name>
    <message>
        <source>What happened</source>
        <translation>Derniers événements</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Depuis</translation>
    </message>
    <message>
        <source>Standing</source>
        <translation>Statut</translation>
    </message>
    <message>
        <source>acknowledged until %1: %2</source>
        <translation>acquitté jusqu’à %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>acknowledged: %1</source>
        <translation>acquitté&#xa0;: %1</translation>
    </message>
    <message>
        <source>in maintenance</source>
        <translation>en maintenance</translation>
    </message>
    <message>
        <source>comes and goes</source>
        <translation>intermittent</translation>
    </message>
    <message>
        <source>the whole cluster</source>
        <translation>tout le cluster</translation>
    </message>
    <message>
        <source>%1, over: %2</source>
        <translation>%1, terminé&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 – %2</translation>
    </message>
    <message>
        <source>every day, next %1</source>
        <translation>chaque jour, prochaine&#xa0;: %1</translation>
    </message>
    <message>
        <source>every week, next %1</source>
        <translation>chaque semaine, prochaine&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1, %2: %3</source>
        <translation>%1, %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>Now: %1</source>
        <translation>En cours&#xa0;: %1</translation>
    </message>
    <message>
        <source>Today %1</source>
        <translation>Aujourd’hui %1</translation>
    </message>
    <message>
        <source>Yesterday %1</source>
        <translation>Hier %1</translation>
    </message>
    <message>
        <source>still open</source>
        <translation>en cours</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Résumé</translation>
    </message>
</context>
<context>
    <name>rollcall::IncidentsPage</name>
    <message>
        <source>Exports the raw answers around the selection, to be opened on another machine</source>
        <translation>Exporte les réponses brutes autour de la sélection, pour les ouvrir sur une autre machine</translation>
    </message>
    <message>
        <source>Collects logs, figures and configurations of all nodes from this time, without secrets</source>
        <translation>Collecte les logs, mesures et configurations de tous les nœuds pour cette période, sans secrets</translation>
    </message>
    <message>
        <source>&amp;Show That Moment</source>
        <translation>&amp;Voir cet instant</translation>
    </message>
    <message>
        <source>Opens the node or the board as it was then (Enter)</source>
        <translation>Ouvre le nœud ou le tableau de bord tel qu’il était alors (Entrée)</translation>
    </message>
    <message>
        <source>Incidents</source>
        <translation>Incidents</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>Contenu de la liste</translation>
    </message>
    <message>
        <source>State changes</source>
        <translation>Changements d’état</translation>
    </message>
    <message>
        <source>Which incidents</source>
        <translation>Incidents à afficher</translation>
    </message>
    <message>
        <source>Open ones</source>
        <translation>En cours</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Dernières 24 heures</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>7 derniers jours</translation>
    </message>
    <message>
        <source>Last 90 days</source>
        <translation>90 derniers jours</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Tous</translation>
    </message>
    <message>
        <source>A&amp;cknowledge…</source>
        <translation>Ac&amp;quitter…</translation>
    </message>
    <message>
        <source>Tell others that you are working on it, and pause reminders (A)</source>
        <translation>Signaler que vous vous en occupez et suspendre les rappels (A)</translation>
    </message>
    <message>
        <source>&amp;Maintenance…</source>
        <translation>&amp;Maintenance…</translation>
    </message>
    <message>
        <source>Times when problems of nodes notify nobody</source>
        <translation>Périodes où les problèmes des nœuds ne sont pas notifiés</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>E&amp;xporter…</translation>
    </message>
    <message>
        <source>Exports the list as CSV or JSON, and incidents also as Markdown</source>
        <translation>Exporte la liste en CSV ou JSON, et les incidents aussi en Markdown</translation>
    </message>
    <message>
        <source>No cluster is open. Incidents of its nodes would be listed here.</source>
        <translation>Aucun cluster n’est ouvert. Les incidents de ses nœuds s’afficheraient ici.</translation>
    </message>
    <message>
        <source>No history is kept for this cluster.</source>
        <translation>Aucun historique n’est conservé pour ce cluster.</translation>
    </message>
    <message>
        <source>Nothing is wrong now. Choose a longer span to see earlier incidents.</source>
        <translation>Rien à signaler pour l’instant. Élargissez la période pour voir les incidents passés.</translation>
    </message>
    <message>
        <source>Maintenance: %1</source>
        <translation>Maintenance&#xa0;: %1</translation>
    </message>
    <message>
        <source>Around the chosen change</source>
        <translation>Autour du changement choisi</translation>
    </message>
    <message>
        <source>Around the chosen incident</source>
        <translation>Autour de l’incident choisi</translation>
    </message>
    <message>
        <source>Exported to %1.</source>
        <translation>Exporté vers %1.</translation>
    </message>
    <message>
        <source>Acknowledged.</source>
        <translation>Acquitté.</translation>
    </message>
    <message>
        <source>Export the incidents</source>
        <translation>Exporter les incidents</translation>
    </message>
    <message>
        <source>Export the state changes</source>
        <translation>Exporter les changements d’état</translation>
    </message>
    <message>
        <source>Cannot export the list</source>
        <translation>Impossible d’exporter la liste</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>what happened, alerts, outages, history, log, acknowledge</source>
        <translation>ce qui s’est passé, alertes, pannes, historique, journal, acquitter</translation>
    </message>
    <message>
        <source>Show in the Log</source>
        <translation>Voir le journal</translation>
    </message>
    <message>
        <source>Export &amp;Recording…</source>
        <translation>Exporter l’en&amp;registrement…</translation>
    </message>
    <message>
        <source>&amp;Bundle…</source>
        <translation>&amp;Diagnostic…</translation>
    </message>
    <message>
        <source>No incidents</source>
        <translation>Aucun incident</translation>
    </message>
    <message>
        <source>Re&amp;port…</source>
        <translation>Rapp&amp;ort…</translation>
    </message>
    <message>
        <source>Save the report as .html or .md</source>
        <translation>Enregistrer le rapport en .html ou .md</translation>
    </message>
    <message>
        <source>Cannot save the report</source>
        <translation>Impossible d’enregistrer le rapport</translation>
    </message>
    <message>
        <source>Saves a report of the selection, in English</source>
        <translation>Enregistre un rapport sur la sélection, en anglais</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>30 derniers jours</translation>
    </message>
    <message>
        <source>Reading the recording…</source>
        <translation>Lecture de l’enregistrement…</translation>
    </message>
</context>
<context>
    <name>rollcall::JsonView</name>
    <message>
        <source>Formatted answer</source>
        <translation>Réponse mise en forme</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Clé</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valeur</translation>
    </message>
    <message>
        <source>%1 more in the raw answer</source>
        <translation>%1 de plus dans la réponse brute</translation>
    </message>
</context>
<context>
    <name>rollcall::JumpRoute</name>
    <message>
        <source>The host key of %1 has changed</source>
        <translation>La clé d’hôte de %1 a changé</translation>
    </message>
    <message>
        <source>Someone may be intercepting the connection. Ask the host&apos;s administrator before you remove the old key from known_hosts.</source>
        <translation>Quelqu’un intercepte peut-être la connexion. Consultez l’administrateur de l’hôte avant de retirer l’ancienne clé de known_hosts.</translation>
    </message>
    <message>
        <source>Check that ssh logs in to this host without a prompt. A key with a passphrase needs ssh-add.</source>
        <translation>Vérifiez que ssh se connecte à cet hôte sans rien demander. Une clé avec phrase secrète nécessite ssh-add.</translation>
    </message>
    <message>
        <source>The host key of %1 is not known yet</source>
        <translation>La clé d’hôte de %1 n’est pas encore connue</translation>
    </message>
    <message>
        <source>Compare the fingerprint with the one from the host&apos;s administrator. Accepting adds the key to %1.</source>
        <translation>Comparez l’empreinte à celle fournie par l’administrateur de l’hôte. Si vous acceptez, la clé est ajoutée à %1.</translation>
    </message>
    <message>
        <source>Cannot write %1: %2</source>
        <translation>Impossible d’écrire %1&#xa0;: %2</translation>
    </message>
</context>
<context>
    <name>rollcall::KeychainDialog</name>
    <message>
        <source>Secrets of this cluster</source>
        <translation>Secrets de ce cluster</translation>
    </message>
    <message>
        <source>Enter New &amp;Value…</source>
        <translation>Nouvelle &amp;valeur…</translation>
    </message>
    <message>
        <source>Re&amp;name…</source>
        <translation>&amp;Renommer…</translation>
    </message>
    <message>
        <source>&amp;Remove…</source>
        <translation>&amp;Supprimer…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>This cluster uses no keychain entry that you have agreed to. To add one, edit the cluster file.</source>
        <translation>Ce cluster n’utilise aucune entrée du trousseau que vous ayez autorisée. Pour en ajouter une, modifiez le fichier de cluster.</translation>
    </message>
    <message>
        <source>The cluster file refers to these keychain entries.</source>
        <translation>Le fichier de cluster fait référence à ces entrées du trousseau.</translation>
    </message>
    <message>
        <source>%1 (in memory until Rollcall quits)</source>
        <translation>%1 (en mémoire jusqu’à la fermeture de Rollcall)</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>En attente du trousseau…</translation>
    </message>
    <message>
        <source>That did not work: %1</source>
        <translation>L’opération a échoué&#xa0;: %1</translation>
    </message>
    <message>
        <source>Paste the value for “%1”. Another cluster uses it too, and gets the new value right away.</source>
        <translation>Collez la valeur de «&#xa0;%1&#xa0;». Un autre cluster l’utilise aussi et recevra aussitôt la nouvelle valeur.</translation>
    </message>
    <message>
        <source>The value was replaced.</source>
        <translation>La valeur a été remplacée.</translation>
    </message>
    <message>
        <source>Rename the secret</source>
        <translation>Renommer le secret</translation>
    </message>
    <message>
        <source>New name, also for the cluster file:</source>
        <translation>Nouveau nom, repris dans le fichier de cluster&#xa0;:</translation>
    </message>
    <message>
        <source>The secret was copied to the new name, because another cluster uses the old one.</source>
        <translation>Le secret a été copié sous le nouveau nom, car un autre cluster utilise l’ancien.</translation>
    </message>
    <message>
        <source>The secret was renamed.</source>
        <translation>Le secret a été renommé.</translation>
    </message>
    <message>
        <source>Remove “%1”? Another cluster uses it too. This cannot be undone, and does not revoke it on the server.</source>
        <translation>Supprimer «&#xa0;%1&#xa0;»&#xa0;? Un autre cluster l’utilise aussi. Cette action est irréversible et ne le révoque pas sur le serveur.</translation>
    </message>
    <message>
        <source>Remove “%1”? This cannot be undone, and does not revoke it on the server.</source>
        <translation>Supprimer «&#xa0;%1&#xa0;»&#xa0;? Cette action est irréversible et ne le révoque pas sur le serveur.</translation>
    </message>
    <message>
        <source>Remove the secret</source>
        <translation>Supprimer le secret</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Supprimer</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>Conserver</translation>
    </message>
    <message>
        <source>The secret was removed. The cluster file still refers to it.</source>
        <translation>Le secret a été supprimé. Le fichier de cluster y fait toujours référence.</translation>
    </message>
</context>
<context>
    <name>rollcall::KeysDialog</name>
    <message>
        <source>Keys</source>
        <translation>Raccourcis clavier</translation>
    </message>
    <message>
        <source>Arrows</source>
        <translation>Flèches</translation>
    </message>
    <message>
        <source>Home, End</source>
        <translation>Début, Fin</translation>
    </message>
    <message>
        <source>Enter</source>
        <translation>Entrée</translation>
    </message>
    <message>
        <source>Shift+Enter</source>
        <translation>Maj+Entrée</translation>
    </message>
    <message>
        <source>Open the node of the cell&apos;s column</source>
        <translation>Ouvrir le nœud de la colonne de la cellule</translation>
    </message>
    <message>
        <source>All clusters: open the node&apos;s cluster</source>
        <translation>Tous les clusters&#xa0;: ouvrir le cluster du nœud</translation>
    </message>
    <message>
        <source>Ctrl+C</source>
        <translation>Ctrl+C</translation>
    </message>
    <message>
        <source>Copy rows of a table, or the matrix, as text</source>
        <translation>Copier en texte les lignes d’un tableau ou la matrice</translation>
    </message>
    <message>
        <source>Tab</source>
        <translation>Tab</translation>
    </message>
    <message>
        <source>To the next control</source>
        <translation>Élément suivant</translation>
    </message>
    <message>
        <source>←, →</source>
        <translation>←, →</translation>
    </message>
    <message>
        <source>Trends: move the crosshair</source>
        <translation>Tendances&#xa0;: déplacer le réticule</translation>
    </message>
    <message>
        <source>Shift+←, Shift+→</source>
        <translation>Maj+←, Maj+→</translation>
    </message>
    <message>
        <source>Trends: earlier, later</source>
        <translation>Tendances&#xa0;: plus tôt, plus tard</translation>
    </message>
    <message>
        <source>+, Backspace</source>
        <translation>+, Retour arrière</translation>
    </message>
    <message>
        <source>Trends: zoom in, zoom back</source>
        <translation>Tendances&#xa0;: zoom avant, zoom précédent</translation>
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
        <translation>Tendances&#xa0;: afficher ou masquer un nœud, l’afficher seul</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>Menu</translation>
    </message>
    <message>
        <source>Move between tiles or cells</source>
        <translation>Parcourir les tuiles, les cellules</translation>
    </message>
    <message>
        <source>Go to the first or last tile</source>
        <translation>Première, dernière tuile</translation>
    </message>
    <message>
        <source>Open the node of the tile or row</source>
        <translation>Ouvrir le nœud&#xa0;; pour une cellule, celui de sa ligne</translation>
    </message>
    <message>
        <source>Trends: previous or next event</source>
        <translation>Tendances&#xa0;: événement précédent, suivant</translation>
    </message>
    <message>
        <source>Trends: open the chart&apos;s menu</source>
        <translation>Tendances&#xa0;: toutes les actions d’un graphique</translation>
    </message>
</context>
<context>
    <name>rollcall::KubernetesDialog</name>
    <message>
        <source>&amp;Save and Watch</source>
        <translation>Enregistrer et &amp;surveiller</translation>
    </message>
    <message>
        <source>Mattermost on Kubernetes</source>
        <translation>Mattermost sur Kubernetes</translation>
    </message>
    <message>
        <source>&amp;Find Installations</source>
        <translation>&amp;Chercher les installations</translation>
    </message>
    <message>
        <source>Conte&amp;xt</source>
        <translation>Conte&amp;xte</translation>
    </message>
    <message>
        <source>&amp;Namespace</source>
        <translation>Espace de &amp;noms</translation>
    </message>
    <message>
        <source>&amp;Installation</source>
        <translation>&amp;Installation</translation>
    </message>
    <message>
        <source>&amp;Token (optional)</source>
        <translation>&amp;Jeton (facultatif)</translation>
    </message>
    <message>
        <source>all namespaces</source>
        <translation>tous les espaces de noms</translation>
    </message>
    <message>
        <source>a Mattermost access token, to see whether the pods form a cluster</source>
        <translation>un jeton Mattermost, pour voir si les pods forment un cluster</translation>
    </message>
    <message>
        <source>Asking…</source>
        <translation>Interrogation…</translation>
    </message>
    <message>
        <source>You may not look into all namespaces. Enter one.</source>
        <translation>Vous ne pouvez pas lire tous les espaces de noms. Indiquez-en un.</translation>
    </message>
    <message>
        <source>No Deployment there has the port 8065. The help shows how to write the cluster file for any other pods.</source>
        <translation>Aucun Deployment n’y a le port 8065. L’aide montre comment écrire le fichier du cluster pour d’autres pods.</translation>
    </message>
    <message>
        <source>Your kubeconfig has no context.</source>
        <translation>Votre kubeconfig n’a aucun contexte.</translation>
    </message>
    <message>
        <source>Rollcall runs your kubectl with this context&apos;s login, and only reads.</source>
        <translation>Rollcall exécute votre kubectl avec les identifiants de ce contexte, en lecture seule.</translation>
    </message>
    <message>
        <source>By saving, you agree that kubectl reads the namespace %1 at %2, and that the token goes to every pod there with the labels %3. The token is kept in the keychain.</source>
        <translation>En enregistrant, vous acceptez que kubectl lise l’espace de noms %1 sur %2 et que le jeton soit envoyé à chaque pod y portant les labels %3. Le jeton est conservé dans le trousseau.</translation>
    </message>
    <message>
        <source>The secret was not stored: %1</source>
        <translation>Le secret n’a pas été enregistré&#xa0;: %1</translation>
    </message>
    <message>
        <source>&amp;Keep It in Memory</source>
        <translation>Garder en &amp;mémoire</translation>
    </message>
</context>
<context>
    <name>rollcall::LegendList</name>
    <message>
        <source>Show or hide: click or %1. Alone: double-click or Alt+%1.</source>
        <translation>Afficher ou masquer&#xa0;: clic ou %1. Seul&#xa0;: double-clic ou Alt+%1.</translation>
    </message>
    <message>
        <source>Show or hide: click. Alone: double-click.</source>
        <translation>Afficher ou masquer&#xa0;: clic. Seul&#xa0;: double-clic.</translation>
    </message>
    <message>
        <source>Lines in the charts</source>
        <translation>Courbes des graphiques</translation>
    </message>
</context>
<context>
    <name>rollcall::LiveTimeline</name>
    <message>
        <source>The answers of this moment cannot be read: %1</source>
        <translation>Impossible de lire les réponses de cet instant&#xa0;: %1</translation>
    </message>
    <message>
        <source>You are looking at the past. Press End to return to the present.</source>
        <translation>Vous consultez le passé. Appuyez sur Fin pour revenir au présent.</translation>
    </message>
</context>
<context>
    <name>rollcall::LogBrowser</name>
    <message>
        <source>Patterns</source>
        <translation>Motifs</translation>
    </message>
    <message>
        <source>Chosen time</source>
        <translation>Période choisie</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>Contenu de la liste</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>Lignes</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
    <message>
        <source>All nodes</source>
        <translation>Tous les nœuds</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>Niveau</translation>
    </message>
    <message>
        <source>All levels</source>
        <translation>Tous les niveaux</translation>
    </message>
    <message>
        <source>Info and above</source>
        <translation>Info et plus</translation>
    </message>
    <message>
        <source>Warnings and errors</source>
        <translation>Avertissements et erreurs</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>Erreurs</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Temps</translation>
    </message>
    <message>
        <source>Any time</source>
        <translation>Toute période</translation>
    </message>
    <message>
        <source>Last 10 minutes</source>
        <translation>10 dernières minutes</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Dernière heure</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Dernières 24 heures</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Rechercher</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>Show the lines around it</source>
        <translation>Afficher les lignes voisines</translation>
    </message>
    <message>
        <source>Compare the nodes</source>
        <translation>Comparer les nœuds</translation>
    </message>
    <message>
        <source>No entries match</source>
        <translation>Aucune entrée ne correspond</translation>
    </message>
    <message>
        <source>Clear Filters</source>
        <translation>Effacer les filtres</translation>
    </message>
</context>
<context>
    <name>rollcall::LogEntryCard</name>
    <message>
        <source>The selected entry</source>
        <translation>L&apos;entrée sélectionnée</translation>
    </message>
    <message>
        <source>Fields</source>
        <translation>Champs</translation>
    </message>
</context>
<context>
    <name>rollcall::LogHistogram</name>
    <message>
        <source>Warnings and errors over time. Drag to narrow.</source>
        <translation>Avertissements et erreurs dans le temps. Faites glisser pour restreindre.</translation>
    </message>
    <message>
        <source>%1: at most %2</source>
        <translation>%1 : %2 au plus</translation>
    </message>
    <message>
        <source>Warnings and errors per second</source>
        <translation>Avertissements et erreurs par seconde</translation>
    </message>
    <message>
        <source>Errors per second</source>
        <translation>Erreurs par seconde</translation>
    </message>
    <message>
        <source>Warnings and errors per minute</source>
        <translation>Avertissements et erreurs par minute</translation>
    </message>
    <message>
        <source>Errors per minute</source>
        <translation>Erreurs par minute</translation>
    </message>
    <message>
        <source>Warnings and errors per %1</source>
        <translation>Avertissements et erreurs par tranche de %1</translation>
    </message>
    <message>
        <source>Errors per %1</source>
        <translation>Erreurs par tranche de %1</translation>
    </message>
    <message>
        <source>None among these entries</source>
        <translation>Rien dans ces entrées</translation>
    </message>
    <message>
        <source>%1 at %2. Drag to narrow.</source>
        <translation>%2 : %1. Faites glisser pour restreindre.</translation>
    </message>
</context>
<context>
    <name>rollcall::LogLinesModel</name>
    <message>
        <source>Time</source>
        <translation>Temps</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>Niveau</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Message</translation>
    </message>
    <message>
        <source>Healthy servers log this too.</source>
        <translation>Les serveurs sains le signalent aussi.</translation>
    </message>
    <message>
        <source>file</source>
        <translation>fichier</translation>
    </message>
    <message>
        <source>time</source>
        <translation>heure</translation>
    </message>
</context>
<context>
    <name>rollcall::LogPatternsModel</name>
    <message>
        <source>Pattern</source>
        <translation>Motif</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>Nombre</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nœuds</translation>
    </message>
    <message>
        <source>First</source>
        <translation>Première</translation>
    </message>
    <message>
        <source>Last</source>
        <translation>Dernière</translation>
    </message>
    <message>
        <source>New: %1</source>
        <translation>Nouveau&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 only</source>
        <translation>%1 seulement</translation>
    </message>
</context>
<context>
    <name>rollcall::LogsPage</name>
    <message>
        <source>Follow</source>
        <translation>Suivre</translation>
    </message>
    <message>
        <source>Allow ssh…</source>
        <translation>Autoriser ssh…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Journaux</translation>
    </message>
    <message>
        <source>Whose logs</source>
        <translation>Origine des journaux</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>Diagnostic</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Progression</translation>
    </message>
    <message>
        <source>Open a cluster, or drop a bundle or log files on this window.</source>
        <translation>Ouvrez un cluster, ou déposez un diagnostic ou des journaux sur cette fenêtre.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>access denied</source>
        <translation>accès refusé</translation>
    </message>
    <message>
        <source>no usable answer</source>
        <translation>pas de réponse exploitable</translation>
    </message>
    <message>
        <source>needs an ssh login</source>
        <translation>nécessite un accès ssh</translation>
    </message>
    <message>
        <source>The end of each log, read at %1. A bundle reaches further back.</source>
        <translation>La fin de chaque journal, lue à %1. Un diagnostic remonte plus loin.</translation>
    </message>
    <message>
        <source>Waiting for the nodes…</source>
        <translation>En attente des nœuds…</translation>
    </message>
    <message>
        <source>Not read: %1</source>
        <translation>Non lu : %1</translation>
    </message>
    <message>
        <source>errors, journal, patterns, cause, tail</source>
        <translation>erreurs, logs, motifs, cause</translation>
    </message>
    <message>
        <source>Keeps showing new entries</source>
        <translation>Affiche les nouvelles entrées en continu</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>Ouvrir…</translation>
    </message>
    <message>
        <source>No log entries</source>
        <translation>Aucune entrée de journal</translation>
    </message>
    <message>
        <source>%1: a log that needs sudo or the group systemd-journal</source>
        <translation>%1&#xa0;: un journal qui nécessite sudo ou le groupe systemd-journal</translation>
    </message>
</context>
<context>
    <name>rollcall::MainWindow</name>
    <message>
        <source>&amp;Time</source>
        <translation>&amp;Temps</translation>
    </message>
    <message>
        <source>Close the cluster</source>
        <translation>Fermer le cluster</translation>
    </message>
    <message>
        <source>%1 is a production cluster. Once it is closed, Rollcall no longer watches it, records it or notifies you.</source>
        <translation>%1 est un cluster de production. Si vous le fermez, Rollcall cessera de le surveiller, de l’enregistrer et de vous avertir.</translation>
    </message>
    <message>
        <source>Close Cluster</source>
        <translation>Fermer le cluster</translation>
    </message>
    <message>
        <source>Keep Watching</source>
        <translation>Continuer à surveiller</translation>
    </message>
    <message>
        <source>Asking now</source>
        <translation>Interrogation en cours</translation>
    </message>
    <message>
        <source>Past</source>
        <translation>Passé</translation>
    </message>
    <message numerus="yes">
        <source>%1 – %n critical</source>
        <translation>
            <numerusform>%1 – %n critique</numerusform>
            <numerusform>%1 – %n critiques</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::MaintenanceDialog</name>
    <message>
        <source>Maintenance Windows</source>
        <translation>Plages de maintenance</translation>
    </message>
    <message>
        <source>During a maintenance window, problems of its nodes are recorded but notify nobody. You are notified of those that remain when the window ends.</source>
        <translation>Pendant une plage de maintenance, les problèmes des nœuds concernés sont enregistrés sans être notifiés. Ceux qui subsistent à la fin vous sont signalés.</translation>
    </message>
    <message>
        <source>Maintenance windows</source>
        <translation>Plages de maintenance</translation>
    </message>
    <message>
        <source>Re&amp;move</source>
        <translation>&amp;Supprimer</translation>
    </message>
    <message>
        <source>The whole cluster</source>
        <translation>Tout le cluster</translation>
    </message>
    <message>
        <source>&amp;For:</source>
        <translation>&amp;Pour&#xa0;:</translation>
    </message>
    <message>
        <source>F&amp;rom:</source>
        <translation>&amp;Début&#xa0;:</translation>
    </message>
    <message>
        <source>&amp;To:</source>
        <translation>Fi&amp;n&#xa0;:</translation>
    </message>
    <message>
        <source>Once</source>
        <translation>Une fois</translation>
    </message>
    <message>
        <source>Every day at this time</source>
        <translation>Chaque jour à cette heure</translation>
    </message>
    <message>
        <source>Every week at this time</source>
        <translation>Chaque semaine à cette heure</translation>
    </message>
    <message>
        <source>R&amp;epeat:</source>
        <translation>&amp;Répétition&#xa0;:</translation>
    </message>
    <message>
        <source>What is being done</source>
        <translation>Nature de l’intervention</translation>
    </message>
    <message>
        <source>Rea&amp;son:</source>
        <translation>&amp;Motif&#xa0;:</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>&amp;Ajouter</translation>
    </message>
    <message>
        <source>The end is before the beginning.</source>
        <translation>La fin précède le début.</translation>
    </message>
    <message>
        <source>Enter a reason.</source>
        <translation>Saisissez un motif.</translation>
    </message>
    <message>
        <source>Schedule maintenance</source>
        <translation>Planifier une maintenance</translation>
    </message>
</context>
<context>
    <name>rollcall::NodeCharts</name>
    <message>
        <source>No charts yet</source>
        <translation>Pas encore de graphiques</translation>
    </message>
    <message>
        <source>Measurements of the last hour appear here once they are stored.</source>
        <translation>Les mesures de la dernière heure apparaissent ici une fois enregistrées.</translation>
    </message>
</context>
<context>
    <name>rollcall::NodePage</name>
    <message>
        <source>&amp;Probe now</source>
        <translation>So&amp;nder</translation>
    </message>
    <message>
        <source>Copy as &amp;curl</source>
        <translation>Copier en &amp;curl</translation>
    </message>
    <message>
        <source>Copy the selected probe as a command; the token stays a variable</source>
        <translation>Copier la sonde sélectionnée sous forme de commande&#xa0;; le jeton reste une variable</translation>
    </message>
    <message>
        <source>Copy as &amp;Markdown</source>
        <translation>Copier en &amp;Markdown</translation>
    </message>
    <message>
        <source>T&amp;rends</source>
        <translation>Ten&amp;dances</translation>
    </message>
    <message>
        <source>Show the charts at the time when the problem began</source>
        <translation>Afficher les graphiques au moment où le problème a commencé</translation>
    </message>
    <message>
        <source>Copied the probe as a curl command.</source>
        <translation>Sonde copiée sous forme de commande curl.</translation>
    </message>
    <message>
        <source>Raw</source>
        <translation>Brut</translation>
    </message>
    <message>
        <source>Show the answer as it came, with its headers</source>
        <translation>Afficher la réponse telle que reçue, avec ses en-têtes</translation>
    </message>
    <message>
        <source>Raw answer</source>
        <translation>Réponse brute</translation>
    </message>
    <message>
        <source>Probes</source>
        <translation>Sondes</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Commande copiée.</translation>
    </message>
    <message>
        <source>Facts</source>
        <translation>Données</translation>
    </message>
    <message>
        <source>What is unknown and why</source>
        <translation>Ce qui est inconnu et pourquoi</translation>
    </message>
    <message>
        <source>Fact&amp;s</source>
        <translation>D&amp;onnées</translation>
    </message>
    <message>
        <source>&amp;Unknown</source>
        <translation>Inconn&amp;u</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
    <message>
        <source>This node is not in the cluster file at this time.</source>
        <translation>Ce nœud ne figure pas dans le fichier de cluster à cet instant.</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>presumed leader</source>
        <translation>leader présumé</translation>
    </message>
    <message>
        <source>last seen %1</source>
        <translation>dernier contact %1</translation>
    </message>
    <message>
        <source>never seen</source>
        <translation>jamais vu</translation>
    </message>
    <message>
        <source>last answer %1 ago</source>
        <translation>dernière réponse il y a %1</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>en pause</translation>
    </message>
    <message>
        <source>Nothing is known about it at this time.</source>
        <translation>Aucune information à son sujet à cet instant.</translation>
    </message>
    <message>
        <source>It has not been probed yet.</source>
        <translation>Il n’a pas encore été sondé.</translation>
    </message>
    <message>
        <source>Nothing indicates a problem.</source>
        <translation>Rien n’indique un problème.</translation>
    </message>
    <message>
        <source>C&amp;ompare</source>
        <translation>Compara&amp;ison</translation>
    </message>
    <message>
        <source>&amp;Unknown (%1)</source>
        <translation>Inconn&amp;u (%1)</translation>
    </message>
    <message>
        <source>This probe has no answer yet.</source>
        <translation>Cette sonde n’a pas encore de réponse.</translation>
    </message>
    <message>
        <source>%1 in all: %2</source>
        <translation>%1 au total&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>It did not answer and is being asked again.</source>
        <translation>Il n’a pas répondu, nouvel essai en cours.</translation>
    </message>
    <message>
        <source>Copy the state and reasons for a ticket</source>
        <translation>Copier l’état et les raisons pour un ticket</translation>
    </message>
    <message>
        <source>Copied as Markdown.</source>
        <translation>Copié en Markdown.</translation>
    </message>
    <message>
        <source>Run every probe now (F5)</source>
        <translation>Lancer toutes les sondes maintenant (F5)</translation>
    </message>
    <message>
        <source>Everything that Rollcall asks for is known.</source>
        <translation>Tout ce que Rollcall demande est connu.</translation>
    </message>
    <message>
        <source>Compare settings and software with the other nodes</source>
        <translation>Comparer paramètres et logiciels avec les autres nœuds</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>Réponse</translation>
    </message>
    <message>
        <source>Ov&amp;erview</source>
        <translation>&amp;Vue d’ensemble</translation>
    </message>
    <message>
        <source>Probes and A&amp;nswers</source>
        <translation>Sondes et &amp;réponses</translation>
    </message>
</context>
<context>
    <name>rollcall::NodeProblemsCard</name>
    <message>
        <source>Problems</source>
        <translation>Problèmes</translation>
    </message>
    <message>
        <source>Reasons</source>
        <translation>Motifs</translation>
    </message>
    <message>
        <source>Show the differences</source>
        <translation>Afficher les différences</translation>
    </message>
    <message>
        <source>Show the probe</source>
        <translation>Afficher la sonde</translation>
    </message>
    <message>
        <source>Code and evidence</source>
        <translation>Code et preuves</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Notes</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>depuis %1</translation>
    </message>
</context>
<context>
    <name>rollcall::NoticeBar</name>
    <message>
        <source>Notices</source>
        <translation>Messages</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 de plus</translation>
    </message>
</context>
<context>
    <name>rollcall::NotificationLink</name>
    <message>
        <source>acknowledged in its notification</source>
        <translation>acquitté depuis sa notification</translation>
    </message>
</context>
<context>
    <name>rollcall::NotificationSettings</name>
    <message>
        <source>&amp;Notify about problems that last</source>
        <translation>&amp;Notifier les problèmes persistants</translation>
    </message>
    <message>
        <source>S&amp;end a Test Notification</source>
        <translation>Envo&amp;yer une notification de test</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>Jamais</translation>
    </message>
    <message numerus="yes">
        <source>After %n minutes, then at growing intervals</source>
        <translation>
            <numerusform>Après %n minute, puis à intervalles croissants</numerusform>
            <numerusform>Après %n minutes, puis à intervalles croissants</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>After %n hours, then at growing intervals</source>
        <translation>
            <numerusform>Après %n heure, puis à intervalles croissants</numerusform>
            <numerusform>Après %n heures, puis à intervalles croissants</numerusform>
        </translation>
    </message>
    <message>
        <source>Beginning of the quiet hours</source>
        <translation>Début des heures calmes</translation>
    </message>
    <message>
        <source>to</source>
        <translation>à</translation>
    </message>
    <message>
        <source>End of the quiet hours</source>
        <translation>Fin des heures calmes</translation>
    </message>
    <message>
        <source>Hold back &amp;critical problems too</source>
        <translation>Différer aussi les problèmes &amp;critiques</translation>
    </message>
    <message>
        <source>Program and its arguments</source>
        <translation>Programme et arguments</translation>
    </message>
    <message>
        <source>Runs without a shell, with the report as JSON on standard input.</source>
        <translation>S’exécute sans shell, avec le rapport en JSON sur l’entrée standard.</translation>
    </message>
    <message>
        <source>&amp;Keep watching when the window is closed</source>
        <translation>Continuer à sur&amp;veiller une fois la fenêtre fermée</translation>
    </message>
    <message>
        <source>This desktop has no tray: closing the window stops watching.</source>
        <translation>Ce bureau n’a pas de zone de notification&#xa0;: fermer la fenêtre arrête la surveillance.</translation>
    </message>
    <message>
        <source>No notification service responds on this desktop. Until one appears, problems are shown only in the window.</source>
        <translation>Aucun service de notification ne répond sur ce bureau. En attendant, les problèmes ne s’affichent que dans la fenêtre.</translation>
    </message>
    <message>
        <source>The desktop&apos;s notification service works and can show buttons.</source>
        <translation>Le service de notification du bureau fonctionne et peut afficher des boutons.</translation>
    </message>
    <message>
        <source>The desktop&apos;s notification service works but cannot show buttons. Acknowledge problems in the window.</source>
        <translation>Le service de notification du bureau fonctionne, mais sans boutons. Acquittez les problèmes dans la fenêtre.</translation>
    </message>
    <message>
        <source>Sent…</source>
        <translation>Envoyée…</translation>
    </message>
    <message>
        <source>No notification service is running. The notification is shown when one starts.</source>
        <translation>Aucun service de notification n’est actif. La notification s’affichera dès qu’un service démarrera.</translation>
    </message>
    <message>
        <source>The notification service accepted it. If you do not see it, check whether notifications are turned off on this desktop.</source>
        <translation>Le service de notification l’a acceptée. Si vous ne la voyez pas, vérifiez que les notifications sont activées sur ce bureau.</translation>
    </message>
    <message>
        <source>The notification service rejected it: %1</source>
        <translation>Le service de notification l’a refusée&#xa0;: %1</translation>
    </message>
    <message>
        <source>It was shown and clicked. Everything works.</source>
        <translation>Elle s’est affichée et le clic a été reçu. Tout fonctionne.</translation>
    </message>
    <message>
        <source>It was shown and closed.</source>
        <translation>Elle s’est affichée et a été fermée.</translation>
    </message>
    <message>
        <source>It was shown and disappeared by itself.</source>
        <translation>Elle s’est affichée et a disparu d’elle-même.</translation>
    </message>
    <message>
        <source>&amp;Remind</source>
        <translation>&amp;Rappel</translation>
    </message>
    <message>
        <source>&amp;Quiet hours</source>
        <translation>Heures ca&amp;lmes</translation>
    </message>
    <message>
        <source>Run a command when a cluster&apos;s &amp;state changes</source>
        <translation>E&amp;xécuter une commande si l’état d’un cluster change</translation>
    </message>
</context>
<context>
    <name>rollcall::Notifications</name>
    <message>
        <source>Rollcall: a test</source>
        <translation>Rollcall&#xa0;: test</translation>
    </message>
    <message>
        <source>Changes look like this. Click to check that clicks arrive.</source>
        <translation>Les changements s’affichent ainsi. Cliquez pour vérifier que les clics sont reçus.</translation>
    </message>
</context>
<context>
    <name>rollcall::OpenedBundle</name>
    <message>
        <source>Reading %1…</source>
        <translation>Lecture de %1…</translation>
    </message>
    <message>
        <source>From %1, not live</source>
        <translation>D&apos;après %1, pas en direct</translation>
    </message>
    <message>
        <source>Not read: %1</source>
        <translation>Non lu : %1</translation>
    </message>
    <message>
        <source>Following %1</source>
        <translation>Suivi de %1</translation>
    </message>
</context>
<context>
    <name>rollcall::OutputBox</name>
    <message>
        <source>Output of the commands</source>
        <translation>Sortie des commandes</translation>
    </message>
</context>
<context>
    <name>rollcall::Page</name>
    <message>
        <source>← Back</source>
        <translation>← Retour</translation>
    </message>
    <message>
        <source>Back to where you came from (Escape)</source>
        <translation>Revenir à la page précédente (Échap)</translation>
    </message>
</context>
<context>
    <name>rollcall::PartCard</name>
    <message>
        <source>Show the problem</source>
        <translation>Afficher le problème</translation>
    </message>
    <message>
        <source>What is known</source>
        <translation>Ce que l’on sait</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>Constats</translation>
    </message>
</context>
<context>
    <name>rollcall::PartStrip</name>
    <message>
        <source>What the nodes need</source>
        <translation>Ce dont les nœuds ont besoin</translation>
    </message>
</context>
<context>
    <name>rollcall::PastFrame</name>
    <message>
        <source>Past</source>
        <translation>Passé</translation>
    </message>
</context>
<context>
    <name>rollcall::PastedListView</name>
    <message>
        <source>Servers in the pasted text</source>
        <translation>Serveurs du texte collé</translation>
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
        <translation>Nom</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Groupe</translation>
    </message>
    <message>
        <source>&amp;Group</source>
        <translation>&amp;Groupe</translation>
    </message>
    <message>
        <source>All groups</source>
        <translation>Tous les groupes</translation>
    </message>
    <message>
        <source>default</source>
        <translation>par défaut</translation>
    </message>
    <message>
        <source>Read as a list of addresses.</source>
        <translation>Lu comme une liste d’adresses.</translation>
    </message>
    <message>
        <source>Read as a table.</source>
        <translation>Lu comme un tableau.</translation>
    </message>
    <message>
        <source>Read as an Ansible inventory.</source>
        <translation>Lu comme un inventaire Ansible.</translation>
    </message>
    <message>
        <source>Read as a hosts file.</source>
        <translation>Lu comme un fichier hosts.</translation>
    </message>
    <message>
        <source>Read as an nginx upstream block.</source>
        <translation>Lu comme un bloc upstream nginx.</translation>
    </message>
    <message>
        <source>Read as an HAProxy backend.</source>
        <translation>Lu comme un backend HAProxy.</translation>
    </message>
    <message>
        <source>Read as Prometheus targets.</source>
        <translation>Lu comme des cibles Prometheus.</translation>
    </message>
    <message>
        <source>Read as a list of pods.</source>
        <translation>Lu comme une liste de pods.</translation>
    </message>
    <message>
        <source>Entries without a usable address: %1.</source>
        <translation>Entrées sans adresse utilisable&#xa0;: %1.</translation>
    </message>
    <message>
        <source>The list is too long, so its end was not read.</source>
        <translation>La liste est trop longue&#xa0;; sa fin n’a pas été lue.</translation>
    </message>
    <message>
        <source>Find Nodes contacts the ticked servers (%1), without credentials.</source>
        <translation>«&#xa0;Trouver les nœuds&#xa0;» contacte les serveurs cochés (%1), sans identifiants.</translation>
    </message>
    <message>
        <source>This looks like an Ansible inventory, but line %1 is not valid YAML.</source>
        <translation>Cela ressemble à un inventaire Ansible, mais la ligne %1 n’est pas du YAML valide.</translation>
    </message>
    <message>
        <source>Tick the servers that you want to contact.</source>
        <translation>Cochez les serveurs à contacter.</translation>
    </message>
    <message>
        <source>This table has no addresses. It needs a column such as IP, Host or URL.</source>
        <translation>Ce tableau ne contient aucune adresse. Il lui faut une colonne comme IP, Host ou URL.</translation>
    </message>
    <message>
        <source>There is no address in this text. For kubectl, add -o wide.</source>
        <translation>Ce texte ne contient aucune adresse. Pour kubectl, ajoutez -o wide.</translation>
    </message>
    <message>
        <source>There is no address in this text.</source>
        <translation>Ce texte ne contient aucune adresse.</translation>
    </message>
</context>
<context>
    <name>rollcall::ProbeTableModel</name>
    <message>
        <source>Probe</source>
        <translation>Sonde</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>Endpoint</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Résultat</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Statut</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latence</translation>
    </message>
    <message>
        <source>Phases (ms)</source>
        <translation>Phases (ms)</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Âge</translation>
    </message>
    <message>
        <source>name</source>
        <translation>nom</translation>
    </message>
    <message>
        <source>connect</source>
        <translation>connexion</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>first byte</source>
        <translation>premier octet</translation>
    </message>
    <message>
        <source>body</source>
        <translation>corps</translation>
    </message>
    <message>
        <source>Not asked yet</source>
        <translation>Pas encore interrogé</translation>
    </message>
    <message>
        <source>On demand</source>
        <translation>À la demande</translation>
    </message>
</context>
<context>
    <name>rollcall::ProblemCard</name>
    <message>
        <source>Why, and what to do</source>
        <translation>Pourquoi, et que faire</translation>
    </message>
    <message>
        <source>Acknowledge…</source>
        <translation>Acquitter…</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>Diagnostic</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Commande copiée.</translation>
    </message>
    <message>
        <source>What there was to do</source>
        <translation>Ce qu’il fallait faire</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>Que faire</translation>
    </message>
    <message>
        <source>Restart…</source>
        <translation>Redémarrer…</translation>
    </message>
    <message>
        <source>Restart %1…</source>
        <translation>Redémarrer %1…</translation>
    </message>
    <message>
        <source>Copy Command</source>
        <translation>Copier la commande</translation>
    </message>
    <message>
        <source>Who sees whom</source>
        <translation>Qui voit qui</translation>
    </message>
</context>
<context>
    <name>rollcall::ProblemChooser</name>
    <message>
        <source>Problem</source>
        <translation>Problème</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1 : %2</translation>
    </message>
</context>
<context>
    <name>rollcall::Rail</name>
    <message>
        <source>Clusters and pages</source>
        <translation>Clusters et pages</translation>
    </message>
    <message>
        <source>Chooses the cluster</source>
        <translation>Permet de choisir le cluster</translation>
    </message>
    <message>
        <source>No cluster</source>
        <translation>Aucun cluster</translation>
    </message>
    <message>
        <source>All clusters</source>
        <translation>Tous les clusters</translation>
    </message>
    <message>
        <source>%1 open</source>
        <translation>Ouverts&#xa0;: %1</translation>
    </message>
    <message>
        <source>The whole group</source>
        <translation>Tout le groupe</translation>
    </message>
</context>
<context>
    <name>rollcall::RecordedCluster</name>
    <message>
        <source>Recording of %1, not live. You see the board as it was at the moment chosen below.</source>
        <translation>Enregistrement de %1, en différé. Vous voyez le tableau de bord tel qu’il était à l’instant choisi ci-dessous.</translation>
    </message>
    <message>
        <source>Nothing was recorded from %1 to %2.</source>
        <translation>Rien n’a été enregistré entre %1 et %2.</translation>
    </message>
    <message>
        <source>It can only be read up to %1: %2</source>
        <translation>Il n’est lisible que jusqu’à %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Recording of %1, not live</source>
        <translation>Enregistrement de %1, en différé</translation>
    </message>
    <message>
        <source>This is a recording: no node can be probed.</source>
        <translation>Ceci est un enregistrement&#xa0;: aucun nœud ne peut être sondé.</translation>
    </message>
    <message>
        <source>This window shows a recording. Open clusters in the other window.</source>
        <translation>Cette fenêtre affiche un enregistrement. Ouvrez les clusters dans l’autre fenêtre.</translation>
    </message>
    <message>
        <source>Until it has been read up to here, older findings such as leaks may be missing.</source>
        <translation>Tant qu’il n’a pas été lu jusqu’ici, des constats plus anciens, comme les fuites, peuvent manquer.</translation>
    </message>
</context>
<context>
    <name>rollcall::RecorderFetch</name>
    <message>
        <source>It did not answer in time.</source>
        <translation>L’enregistreur n’a pas répondu à temps.</translation>
    </message>
    <message>
        <source>ssh cannot be started on this computer.</source>
        <translation>Impossible de lancer ssh sur cet ordinateur.</translation>
    </message>
    <message>
        <source>Fetching the history from %1: %2 %</source>
        <translation>Récupération de l’historique depuis %1&#xa0;: %2 %</translation>
    </message>
    <message>
        <source>Its answer is too large.</source>
        <translation>La réponse est trop volumineuse.</translation>
    </message>
    <message>
        <source>It uses a newer format. Upgrade Rollcall on this computer.</source>
        <translation>L’enregistreur utilise un format plus récent. Mettez Rollcall à niveau sur cet ordinateur.</translation>
    </message>
    <message>
        <source>Its answer cannot be read.</source>
        <translation>La réponse est illisible.</translation>
    </message>
    <message>
        <source>“%1” is another cluster there: no node has the same name and address.</source>
        <translation>«&#xa0;%1&#xa0;» y désigne un autre cluster&#xa0;: aucun nœud n’a le même nom et la même adresse.</translation>
    </message>
    <message>
        <source>Its clock and this computer&apos;s differ by %L1 s. Correct the one that is wrong.</source>
        <translation>Les horloges des deux machines diffèrent de %L1 s. Corrigez celle qui est déréglée.</translation>
    </message>
    <message>
        <source>When asked, the recorder %1 had not seen the cluster since %2. Is its service running?</source>
        <translation>Lors de la requête, l’enregistreur %1 n’avait pas vu le cluster depuis le %2. Son service tourne-t-il&#xa0;?</translation>
    </message>
    <message>
        <source>The history on this computer cannot be written.</source>
        <translation>Impossible d’écrire l’historique sur cet ordinateur.</translation>
    </message>
    <message>
        <source>Rollcall is not installed there.</source>
        <translation>Rollcall n’y est pas installé.</translation>
    </message>
    <message>
        <source>Its Rollcall is too old. Upgrade it, and restart its service.</source>
        <translation>Sa version de Rollcall est trop ancienne. Mettez-la à niveau, puis redémarrez le service.</translation>
    </message>
    <message>
        <source>The transfer was cut off, and will be tried again.</source>
        <translation>Le transfert a été interrompu et sera retenté.</translation>
    </message>
    <message>
        <source>ssh failed: %1</source>
        <translation>Échec de ssh&#xa0;: %1</translation>
    </message>
    <message>
        <source>It answered: %1</source>
        <translation>Réponse reçue&#xa0;: %1</translation>
    </message>
    <message>
        <source>The history cannot be fetched from %1. %2</source>
        <translation>Impossible de récupérer l’historique depuis %1. %2</translation>
    </message>
</context>
<context>
    <name>rollcall::RecordingDialog</name>
    <message>
        <source>Export Recording – %1</source>
        <translation>Exporter l’enregistrement – %1</translation>
    </message>
    <message>
        <source>One file with the answers from this span. Rollcall can show the board from it on any machine. Secrets were hidden before they were recorded. Names, addresses and figures are included.</source>
        <translation>Un fichier contenant les réponses de cette période, à partir duquel Rollcall peut afficher le tableau de bord sur toute machine. Les secrets ont été masqués avant l’enregistrement. Les noms, adresses et mesures sont inclus.</translation>
    </message>
    <message>
        <source>Last 15 minutes</source>
        <translation>15 dernières minutes</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Dernière heure</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Dernières 24 heures</translation>
    </message>
    <message>
        <source>From and to below</source>
        <translation>Personnalisée</translation>
    </message>
    <message>
        <source>&amp;Span:</source>
        <translation>&amp;Période&#xa0;:</translation>
    </message>
    <message>
        <source>F&amp;rom:</source>
        <translation>&amp;Début&#xa0;:</translation>
    </message>
    <message>
        <source>&amp;To:</source>
        <translation>Fi&amp;n&#xa0;:</translation>
    </message>
    <message>
        <source>&amp;Browse…</source>
        <translation>Par&amp;courir…</translation>
    </message>
    <message>
        <source>F&amp;ile:</source>
        <translation>F&amp;ichier&#xa0;:</translation>
    </message>
    <message>
        <source>Progress of the export</source>
        <translation>Progression de l’export</translation>
    </message>
    <message>
        <source>&amp;Export</source>
        <translation>&amp;Exporter</translation>
    </message>
    <message>
        <source>Checking what was recorded…</source>
        <translation>Vérification des données enregistrées…</translation>
    </message>
    <message>
        <source>Recorded from %1 to %2.</source>
        <translation>Enregistré entre %1 et %2.</translation>
    </message>
    <message>
        <source>Nothing is recorded in this span.</source>
        <translation>Rien n’est enregistré sur cette période.</translation>
    </message>
    <message>
        <source>Nothing is recorded yet.</source>
        <translation>Rien n’est encore enregistré.</translation>
    </message>
    <message>
        <source>The end is before the beginning.</source>
        <translation>La fin précède le début.</translation>
    </message>
    <message>
        <source>Enter a file name.</source>
        <translation>Saisissez un nom de fichier.</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>&amp;Annuler</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Fermer</translation>
    </message>
    <message>
        <source>Export the recording</source>
        <translation>Exporter l’enregistrement</translation>
    </message>
    <message>
        <source>Writing…</source>
        <translation>Écriture…</translation>
    </message>
    <message>
        <source>Replace the file?</source>
        <translation>Remplacer le fichier&#xa0;?</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 existe déjà.</translation>
    </message>
    <message>
        <source>&amp;Replace</source>
        <translation>&amp;Remplacer</translation>
    </message>
    <message>
        <source>Saved: %1, %2.</source>
        <translation>Enregistré&#xa0;: %1, %2.</translation>
    </message>
    <message>
        <source>Cancelled. Nothing was written.</source>
        <translation>Annulé. Rien n’a été écrit.</translation>
    </message>
    <message>
        <source>The recording cannot be read: %1</source>
        <translation>Impossible de lire l’enregistrement&#xa0;: %1</translation>
    </message>
    <message>
        <source>The file cannot be written: %1</source>
        <translation>Impossible d’écrire le fichier&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::Recordings</name>
    <message>
        <source>Cannot open the recording</source>
        <translation>Impossible d’ouvrir l’enregistrement</translation>
    </message>
    <message>
        <source>%1 cannot be opened.</source>
        <translation>Impossible d’ouvrir %1.</translation>
    </message>
</context>
<context>
    <name>rollcall::SecretDialog</name>
    <message>
        <source>Enter a secret</source>
        <translation>Saisir un secret</translation>
    </message>
    <message>
        <source>Paste the value for “%1”. It replaces the one in the keychain right away. Without a keychain, it stays in memory until Rollcall quits.</source>
        <translation>Collez la valeur de «&#xa0;%1&#xa0;». Elle remplace aussitôt celle du trousseau. Sans trousseau, elle reste en mémoire jusqu’à la fermeture de Rollcall.</translation>
    </message>
    <message>
        <source>Token, password or key</source>
        <translation>Jeton, mot de passe ou clé</translation>
    </message>
    <message>
        <source>Keep in &amp;Memory</source>
        <translation>Garder en &amp;mémoire</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>En attente du trousseau…</translation>
    </message>
    <message>
        <source>Not stored: %1</source>
        <translation>Non enregistré&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::SecretQuestions</name>
    <message>
        <source>Cannot apply the cluster file</source>
        <translation>Impossible d’appliquer le fichier de cluster</translation>
    </message>
    <message>
        <source>The cluster keeps using the old secret until its file is corrected.</source>
        <translation>Le cluster utilise l’ancien secret tant que son fichier n’est pas corrigé.</translation>
    </message>
    <message>
        <source>%1 needs the secret “%2”, but no keychain is running. Paste it here, and it stays in memory until Rollcall quits.</source>
        <translation>%1 a besoin du secret «&#xa0;%2&#xa0;», mais aucun trousseau n’est actif. Collez-le ici&#xa0;: il restera en mémoire jusqu’à la fermeture de Rollcall.</translation>
    </message>
    <message>
        <source>Remove the cluster</source>
        <translation>Supprimer le cluster</translation>
    </message>
    <message>
        <source>Rollcall will stop watching %1 and drop it from the recent files. Its cluster file and history stay on disk.</source>
        <translation>Rollcall cessera de surveiller %1 et le retirera des fichiers récents. Son fichier de cluster et son historique restent sur le disque.</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Supprimer</translation>
    </message>
    <message>
        <source>Keep Watching</source>
        <translation>Continuer à surveiller</translation>
    </message>
    <message>
        <source>Remove its secrets too?</source>
        <translation>Supprimer aussi ses secrets&#xa0;?</translation>
    </message>
    <message>
        <source>No other open or recent cluster uses these secrets. Removing them cannot be undone, and does not revoke them on the server.</source>
        <translation>Aucun autre cluster ouvert ou récent n’utilise ces secrets. Leur suppression est irréversible et ne les révoque pas sur le serveur.</translation>
    </message>
    <message>
        <source>Keychain entries</source>
        <translation>Entrées du trousseau</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>Conserver</translation>
    </message>
    <message>
        <source>These secrets were not removed</source>
        <translation>Ces secrets n’ont pas été supprimés</translation>
    </message>
</context>
<context>
    <name>rollcall::SettingsPage</name>
    <message>
        <source>Language</source>
        <translation>Langue</translation>
    </message>
    <message>
        <source>Appearance</source>
        <translation>Apparence</translation>
    </message>
    <message>
        <source>theme, dark mode, light, contrast, colours, text size, font, zoom</source>
        <translation>thème, mode sombre, clair, contraste, couleurs, taille du texte, police, zoom</translation>
    </message>
    <message>
        <source>Notifications</source>
        <translation>Notifications</translation>
    </message>
    <message>
        <source>mute, silence, quiet hours, do not disturb, alerts, reminders, tray, command</source>
        <translation>sourdine, silence, heures calmes, ne pas déranger, alertes, rappels, zone de notification, commande</translation>
    </message>
    <message>
        <source>language, translation, locale, English, German</source>
        <translation>langue, language, traduction, locale, français, anglais, allemand</translation>
    </message>
    <message>
        <source>Retention</source>
        <translation>Rétention</translation>
    </message>
    <message>
        <source>history, keep, disk space, storage, days</source>
        <translation>historique, conserver, espace disque, stockage, jours</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>nodes, token, interval, timeout</source>
        <translation>nœuds, noeuds, jeton, intervalle, délai d’attente</translation>
    </message>
    <message>
        <source>Keyboard</source>
        <translation>Clavier</translation>
    </message>
    <message>
        <source>keys, shortcuts</source>
        <translation>touches, raccourcis</translation>
    </message>
    <message>
        <source>Search the settings</source>
        <translation>Rechercher un paramètre</translation>
    </message>
    <message>
        <source>No setting matches. Escape shows all again.</source>
        <translation>Aucun paramètre ne correspond. Échap les réaffiche tous.</translation>
    </message>
    <message>
        <source>Like the desktop</source>
        <translation>Réglage du système</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Clair</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Sombre</translation>
    </message>
    <message>
        <source>High contrast</source>
        <translation>Contraste élevé</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1&#xa0;%</translation>
    </message>
    <message>
        <source>How long the history of %1 is kept. Saved in its cluster file.</source>
        <translation>Durée de conservation de l’historique de %1. Enregistrée dans son fichier de cluster.</translation>
    </message>
    <message>
        <source>Each cluster has its own retention. Open one to change it.</source>
        <translation>Chaque cluster a sa propre rétention. Ouvrez-en un pour la modifier.</translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n jour</numerusform>
            <numerusform>%n jours</numerusform>
        </translation>
    </message>
    <message>
        <source>The retention was not changed</source>
        <translation>La rétention n’a pas été modifiée</translation>
    </message>
    <message>
        <source>Keep less history</source>
        <translation>Réduire l’historique</translation>
    </message>
    <message>
        <source>Data of this kind that is older than %1 will be deleted. This cannot be undone.</source>
        <translation>Les données de ce type datant de plus de %1 seront supprimées. Cette action est irréversible.</translation>
    </message>
    <message>
        <source>Delete Older Data</source>
        <translation>Supprimer les anciennes données</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Paramètres</translation>
    </message>
    <message>
        <source>preferences, options, configure</source>
        <translation>préférences, options, réglages, configurer</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>Thème</translation>
    </message>
    <message>
        <source>System</source>
        <translation>Système</translation>
    </message>
    <message>
        <source>Text size</source>
        <translation>Taille du texte</translation>
    </message>
    <message>
        <source>Display language</source>
        <translation>Langue d’affichage</translation>
    </message>
    <message>
        <source>Every sample</source>
        <translation>Chaque mesure</translation>
    </message>
    <message>
        <source>By minute</source>
        <translation>Par minute</translation>
    </message>
    <message>
        <source>By hour, and incidents</source>
        <translation>Par heure, et incidents</translation>
    </message>
    <message>
        <source>Alert channels</source>
        <translation>Canaux d’alerte</translation>
    </message>
    <message>
        <source>chat, Slack, e-mail, webhook, phone, Apprise, heartbeat</source>
        <translation>chat, Slack, e-mail, webhook, téléphone, Apprise, signal de vie</translation>
    </message>
</context>
<context>
    <name>rollcall::SetupDialog</name>
    <message>
        <source>New cluster</source>
        <translation>Nouveau cluster</translation>
    </message>
    <message>
        <source>&amp;Find Nodes</source>
        <translation>&amp;Trouver les nœuds</translation>
    </message>
    <message>
        <source>This file is not a list of addresses.</source>
        <translation>Ce fichier n’est pas une liste d’adresses.</translation>
    </message>
    <message>
        <source>Na&amp;me</source>
        <translation>&amp;Nom</translation>
    </message>
    <message>
        <source>&amp;Environment</source>
        <translation>En&amp;vironnement</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Fichier</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Production</translation>
    </message>
    <message>
        <source>Staging</source>
        <translation>Préproduction</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Test</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Use the &amp;Editor…</source>
        <translation>Utiliser &amp;l’éditeur…</translation>
    </message>
    <message>
        <source>&amp;Keep It in Memory</source>
        <translation>Garder en &amp;mémoire</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>&amp;Retour</translation>
    </message>
    <message>
        <source>Find the nodes</source>
        <translation>Trouver les nœuds</translation>
    </message>
    <message>
        <source>Give Rollcall read access (optional)</source>
        <translation>Donner à Rollcall un accès en lecture (facultatif)</translation>
    </message>
    <message>
        <source>Name the cluster</source>
        <translation>Nommer le cluster</translation>
    </message>
    <message>
        <source>&amp;Save and Watch</source>
        <translation>Enregistrer et &amp;surveiller</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>&amp;Suivant</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>En attente du trousseau…</translation>
    </message>
    <message>
        <source>To try it out, use the built-in cluster: %1</source>
        <translation>Pour essayer, utilisez le cluster intégré&#xa0;: %1</translation>
    </message>
    <message>
        <source>Asking…</source>
        <translation>Interrogation…</translation>
    </message>
    <message>
        <source>This looks like a proxy. Paste the nodes behind it, or use a token to list them.</source>
        <translation>Cela ressemble à un proxy. Collez les nœuds qu’il dessert, ou utilisez un jeton pour les lister.</translation>
    </message>
    <message>
        <source>This looks like a proxy. Paste the nodes behind it.</source>
        <translation>Cela ressemble à un proxy. Collez les nœuds qu’il dessert.</translation>
    </message>
    <message>
        <source>No node can be reached yet. The next step is shown below.</source>
        <translation>Aucun nœud n’est encore joignable. L’étape suivante figure ci-dessous.</translation>
    </message>
    <message>
        <source>Tick the nodes that you want to watch.</source>
        <translation>Cochez les nœuds à surveiller.</translation>
    </message>
    <message>
        <source>No product was recognised. Rollcall will only check that these addresses answer.</source>
        <translation>Aucun produit reconnu. Rollcall vérifiera seulement que ces adresses répondent.</translation>
    </message>
    <message>
        <source>%1 with one node.</source>
        <translation>%1 avec un nœud.</translation>
    </message>
    <message>
        <source>%1 with %2 nodes.</source>
        <translation>%1 avec %2 nœuds.</translation>
    </message>
    <message>
        <source>Tick those that do not answer if you want to watch them too.</source>
        <translation>Cochez ceux qui ne répondent pas pour les surveiller aussi.</translation>
    </message>
    <message>
        <source>If one is missing, paste it too.</source>
        <translation>S’il en manque un, collez-le aussi.</translation>
    </message>
    <message>
        <source>The secret is stored in the keychain, never in the file. Without a keychain, Rollcall asks for it at each start, so keep a copy.</source>
        <translation>Le secret est conservé dans le trousseau, jamais dans le fichier. Sans trousseau, Rollcall le demande à chaque lancement&#xa0;: gardez-en une copie.</translation>
    </message>
    <message>
        <source>No credentials are stored. You can add them later by editing the cluster.</source>
        <translation>Aucun identifiant n’est enregistré. Vous pourrez en ajouter en modifiant le cluster.</translation>
    </message>
    <message>
        <source>The proxy is left out: it cannot be watched through a jump host or with a pin of its own.</source>
        <translation>Le proxy est omis&#xa0;: il ne peut pas être surveillé via un bastion ni avec sa propre clé épinglée.</translation>
    </message>
    <message>
        <source>%1 already exists. Choose another name.</source>
        <translation>%1 existe déjà. Choisissez un autre nom.</translation>
    </message>
    <message>
        <source>The secret was not stored: %1</source>
        <translation>Le secret n’a pas été enregistré&#xa0;: %1</translation>
    </message>
    <message>
        <source>Paste the address of any node or of the site. You can also paste or drop a list: a table, an Ansible inventory, a hosts file, an nginx upstream block, Prometheus targets or the output of kubectl get pods -o wide.</source>
        <translation>Collez l’adresse d’un nœud ou du site. Vous pouvez aussi coller ou déposer une liste&#xa0;: un tableau, un inventaire Ansible, un fichier hosts, un bloc upstream nginx, des cibles Prometheus ou la sortie de kubectl get pods -o wide.</translation>
    </message>
    <message>
        <source>Rollcall contacts at most %1 servers. Choose a group or shorten the list.</source>
        <translation>Rollcall contacte au plus %1 serveurs. Choisissez un groupe ou raccourcissez la liste.</translation>
    </message>
    <message>
        <source>Servers that were not recognised as its members are not ticked.</source>
        <translation>Les serveurs non reconnus comme membres ne sont pas cochés.</translation>
    </message>
    <message>
        <source>%1 nodes of different products: %2.</source>
        <translation>%1 nœuds de produits différents&#xa0;: %2.</translation>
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
        <translation>notifications désactivées</translation>
    </message>
    <message>
        <source>quiet hours until %1</source>
        <translation>heures calmes jusqu’à %1</translation>
    </message>
    <message>
        <source>You are looking at the past: %1</source>
        <translation>Vous consultez le passé&#xa0;: %1</translation>
    </message>
    <message>
        <source>The verdict is from the past (%1). The page below it shows the present.</source>
        <translation>Le verdict porte sur le passé (%1). La page en dessous montre le présent.</translation>
    </message>
    <message>
        <source>New, right now: %1</source>
        <translation>Nouveau, en ce moment&#xa0;: %1</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Afficher</translation>
    </message>
    <message>
        <source>Another cluster is critical: %1</source>
        <translation>Un autre cluster est en état critique&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1 : %2</translation>
    </message>
</context>
<context>
    <name>rollcall::StackGroupsModel</name>
    <message>
        <source>Group</source>
        <translation>Groupe</translation>
    </message>
    <message>
        <source>Function</source>
        <translation>Fonction</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutines</translation>
    </message>
    <message>
        <source>Peer</source>
        <translation>Pair</translation>
    </message>
    <message>
        <source>Growth</source>
        <translation>Hausse</translation>
    </message>
    <message>
        <source>Everything else</source>
        <translation>Tout le reste</translation>
    </message>
</context>
<context>
    <name>rollcall::StackReadings</name>
    <message>
        <source>A node is read at most once a minute. Try again in %1.</source>
        <translation>Un nœud est lu au plus une fois par minute. Réessayez dans %1.</translation>
    </message>
    <message>
        <source>Stacks can only be read while the cluster is being watched.</source>
        <translation>Les piles ne peuvent être lues que pendant la surveillance du cluster.</translation>
    </message>
    <message>
        <source>To read stacks, set the metrics port to the one that serves /debug/pprof.</source>
        <translation>Pour lire les piles, indiquez comme port des métriques celui qui sert /debug/pprof.</translation>
    </message>
    <message>
        <source>No stacks came from /debug/pprof on the metrics port (%1).</source>
        <translation>/debug/pprof n’a renvoyé aucune pile sur le port des métriques (%1).</translation>
    </message>
</context>
<context>
    <name>rollcall::StacksView</name>
    <message>
        <source>The stacks were read.</source>
        <translation>Les piles ont été lues.</translation>
    </message>
    <message>
        <source>Where they are</source>
        <translation>Où elles sont</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
    <message>
        <source>Read Stacks</source>
        <translation>Lire les piles</translation>
    </message>
    <message>
        <source>Groups of goroutines</source>
        <translation>Groupes de goroutines</translation>
    </message>
    <message>
        <source>Stack</source>
        <translation>Pile</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>The stack was copied.</source>
        <translation>La pile a été copiée.</translation>
    </message>
    <message>
        <source>No node reports its goroutines.</source>
        <translation>Aucun nœud n’indique ses goroutines.</translation>
    </message>
    <message>
        <source>No stacks of this node were read at that time.</source>
        <translation>Aucune pile de ce nœud n’a été lue à ce moment-là.</translation>
    </message>
    <message>
        <source>Read the stacks to see what this node&apos;s goroutines are doing.</source>
        <translation>Lisez les piles pour voir ce que font les goroutines de ce nœud.</translation>
    </message>
    <message>
        <source>peer: %1</source>
        <translation>pair : %1</translation>
    </message>
    <message>
        <source>incomplete</source>
        <translation>incomplet</translation>
    </message>
    <message>
        <source>Read Again</source>
        <translation>Relire</translation>
    </message>
    <message>
        <source>Reading the stacks…</source>
        <translation>Lecture des piles…</translation>
    </message>
</context>
<context>
    <name>rollcall::StepList</name>
    <message>
        <source>On this computer:</source>
        <translation>Sur cet ordinateur&#xa0;:</translation>
    </message>
    <message>
        <source>On %1:</source>
        <translation>Sur %1&#xa0;:</translation>
    </message>
    <message>
        <source>Copy the command of step %1</source>
        <translation>Copier la commande de l’étape %1</translation>
    </message>
    <message>
        <source>Documentation</source>
        <translation>Documentation</translation>
    </message>
    <message>
        <source>See %1</source>
        <translation>Voir %1</translation>
    </message>
    <message>
        <source>If you see</source>
        <translation>Si vous voyez</translation>
    </message>
    <message>
        <source>It means</source>
        <translation>Cela signifie</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Exécuter</translation>
    </message>
    <message>
        <source>Read this over ssh, with one of the agreed commands</source>
        <translation>Lire par ssh, avec l’une des commandes autorisées</translation>
    </message>
    <message>
        <source>Asking…</source>
        <translation>Interrogation…</translation>
    </message>
</context>
<context>
    <name>rollcall::StepRunner</name>
    <message>
        <source>The step or its hosts changed in the meantime. Nothing was run.</source>
        <translation>L’étape ou ses hôtes ont changé entre-temps. Rien n’a été exécuté.</translation>
    </message>
    <message>
        <source>Press Enter to run this, or Ctrl+C to leave it.</source>
        <translation>Appuyez sur Entrée pour exécuter, ou sur Ctrl+C pour annuler.</translation>
    </message>
    <message>
        <source>No terminal was found. Set the variable TERMINAL, or copy the commands.</source>
        <translation>Aucun terminal trouvé. Définissez la variable TERMINAL ou copiez les commandes.</translation>
    </message>
    <message>
        <source>This step is not safe now. Nothing was run.</source>
        <translation>Cette étape n’est pas sûre pour l’instant. Rien n’a été exécuté.</translation>
    </message>
</context>
<context>
    <name>rollcall::StepsView</name>
    <message>
        <source>What to do</source>
        <translation>Que faire</translation>
    </message>
</context>
<context>
    <name>rollcall::SummaryView</name>
    <message>
        <source>The summary of the period</source>
        <translation>Le résumé de la période</translation>
    </message>
</context>
<context>
    <name>rollcall::TextGridView</name>
    <message>
        <source>differs</source>
        <translation>diffère</translation>
    </message>
</context>
<context>
    <name>rollcall::TimeBar</name>
    <message>
        <source>Speed</source>
        <translation>Vitesse</translation>
    </message>
    <message>
        <source>Playback speed, in recorded seconds per second</source>
        <translation>Vitesse de lecture, en secondes enregistrées par seconde</translation>
    </message>
    <message>
        <source>%1 ×</source>
        <translation>%1 ×</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>Direct</translation>
    </message>
    <message>
        <source>Return to the present (End). Drag the strip to see the last 24 hours.</source>
        <translation>Revenir au présent (Fin). Faites glisser la frise pour voir les dernières 24 heures.</translation>
    </message>
    <message>
        <source>&amp;Play</source>
        <translation>&amp;Lecture</translation>
    </message>
    <message>
        <source>P&amp;revious Change</source>
        <translation>Changement &amp;précédent</translation>
    </message>
    <message>
        <source>&amp;Next Change</source>
        <translation>Changement &amp;suivant</translation>
    </message>
    <message>
        <source>To the &amp;Start</source>
        <translation>Aller au &amp;début</translation>
    </message>
    <message>
        <source>Return to &amp;Live</source>
        <translation>&amp;Revenir au direct</translation>
    </message>
    <message>
        <source>To the &amp;End</source>
        <translation>Aller à la &amp;fin</translation>
    </message>
    <message>
        <source>Reading up to this moment: %1 %</source>
        <translation>Chargement jusqu’à cet instant&#xa0;: %1&#xa0;%</translation>
    </message>
    <message>
        <source>Read: %1 %</source>
        <translation>Chargé&#xa0;: %1&#xa0;%</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>Pa&amp;use</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
</context>
<context>
    <name>rollcall::TimeSlider</name>
    <message>
        <source>Time</source>
        <translation>Temps</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>not recorded</source>
        <translation>non enregistré</translation>
    </message>
</context>
<context>
    <name>rollcall::Tray</name>
    <message>
        <source>&amp;Show</source>
        <translation>&amp;Afficher</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>Pa&amp;use</translation>
    </message>
    <message>
        <source>&amp;Acknowledge All</source>
        <translation>&amp;Tout acquitter</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Quitter</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>No cluster is being watched</source>
        <translation>Aucun cluster surveillé</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendPanel</name>
    <message>
        <source>Trends</source>
        <translation>Tendances</translation>
    </message>
    <message>
        <source>last hour</source>
        <translation>dernière heure</translation>
    </message>
    <message>
        <source>last %1 min</source>
        <translation>%1 dernières min</translation>
    </message>
    <message>
        <source>last minute</source>
        <translation>dernière minute</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Vue</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Utilisateurs</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>Graphique</translation>
    </message>
    <message>
        <source>The chart appears here once figures are stored.</source>
        <translation>Le graphique apparaît ici dès que des mesures sont enregistrées.</translation>
    </message>
    <message>
        <source>What users do</source>
        <translation>Ce que font les utilisateurs</translation>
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
        <translation>%1 j</translation>
    </message>
    <message>
        <source>%1 y</source>
        <translation>%1 a</translation>
    </message>
    <message>
        <source>%1 (from Prometheus)</source>
        <translation>%1 (issu de Prometheus)</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendsPage</name>
    <message>
        <source>Zoom &amp;In</source>
        <translation>Zoom &amp;avant</translation>
    </message>
    <message>
        <source>Zoom &amp;Back</source>
        <translation>&amp;Zoom précédent</translation>
    </message>
    <message>
        <source>&amp;Earlier</source>
        <translation>Plus &amp;tôt</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>Plus ta&amp;rd</translation>
    </message>
    <message>
        <source>Show the Board at This &amp;Time</source>
        <translation>Voir le ta&amp;bleau à cet instant</translation>
    </message>
    <message>
        <source>&amp;Previous Event</source>
        <translation>Événement &amp;précédent</translation>
    </message>
    <message>
        <source>&amp;Next Event</source>
        <translation>Événement &amp;suivant</translation>
    </message>
    <message>
        <source>Show &amp;Alone</source>
        <translation>Afficher se&amp;ul</translation>
    </message>
    <message>
        <source>&amp;Move the Threshold to %1</source>
        <translation>&amp;Déplacer le seuil à %1</translation>
    </message>
    <message>
        <source>Set the &amp;Threshold…</source>
        <translation>Dé&amp;finir le seuil…</translation>
    </message>
    <message>
        <source>Trends – %1</source>
        <translation>Tendances – %1</translation>
    </message>
    <message>
        <source>Trends</source>
        <translation>Tendances</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>Aucun cluster ouvert</translation>
    </message>
    <message>
        <source>Goroutines, latency and memory of a cluster&apos;s nodes appear here over time.</source>
        <translation>L’évolution des goroutines, de la latence et de la mémoire des nœuds d’un cluster s’affiche ici.</translation>
    </message>
    <message>
        <source>No history is kept</source>
        <translation>Aucun historique conservé</translation>
    </message>
    <message>
        <source>Nothing is stored for this cluster.</source>
        <translation>Rien n’est stocké pour ce cluster.</translation>
    </message>
    <message>
        <source>Reading the history…</source>
        <translation>Lecture de l’historique…</translation>
    </message>
    <message>
        <source>Collecting history</source>
        <translation>Collecte de l’historique</translation>
    </message>
    <message>
        <source>First samples appear within a minute.</source>
        <translation>Les premières mesures apparaîtront d’ici une minute.</translation>
    </message>
    <message>
        <source>&amp;Open a cluster file…</source>
        <translation>&amp;Ouvrir un fichier de cluster…</translation>
    </message>
    <message>
        <source>&amp;Back to the board</source>
        <translation>&amp;Retour au tableau de bord</translation>
    </message>
    <message>
        <source>%1 is shown</source>
        <translation>%1 est affiché</translation>
    </message>
    <message>
        <source>%1 is hidden</source>
        <translation>%1 est masqué</translation>
    </message>
    <message>
        <source>The threshold was not changed</source>
        <translation>Le seuil n’a pas été modifié</translation>
    </message>
    <message>
        <source>Move the threshold</source>
        <translation>Déplacer le seuil</translation>
    </message>
    <message>
        <source>%1 is a production cluster. A node with %2 or more goroutines will be reported.</source>
        <translation>%1 est un cluster de production. Tout nœud ayant %2 goroutines ou plus sera signalé.</translation>
    </message>
    <message>
        <source>Set to %1</source>
        <translation>Fixer à %1</translation>
    </message>
    <message>
        <source>goroutines, charts, graphs, metrics, latency, memory, leak, last night, threshold</source>
        <translation>goroutines, graphiques, courbes, métriques, latence, mémoire, fuite, cette nuit, seuil</translation>
    </message>
    <message>
        <source>Save the visible charts</source>
        <translation>Enregistrer les graphiques visibles</translation>
    </message>
    <message>
        <source>Drag to zoom, double-click to zoom out, drag below a chart to move in time, arrow keys for the crosshair, right-click or Menu key for more.</source>
        <translation>Glisser pour zoomer, double-clic pour dézoomer, glisser sous un graphique pour parcourir le temps, flèches pour le réticule, clic droit ou touche Menu pour plus d’options.</translation>
    </message>
    <message>
        <source>Cannot save</source>
        <translation>Impossible d’enregistrer</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Saved to %1</source>
        <translation>Enregistré dans %1</translation>
    </message>
    <message>
        <source>Activities</source>
        <translation>Activités</translation>
    </message>
    <message>
        <source>Sh&amp;ow All</source>
        <translation>Afficher toutes les lig&amp;nes</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendsSide</name>
    <message>
        <source>No events</source>
        <translation>Aucun événement</translation>
    </message>
    <message numerus="yes">
        <source>%n event(s)</source>
        <translation>
            <numerusform>%n événement</numerusform>
            <numerusform>%n événements</numerusform>
        </translation>
    </message>
    <message>
        <source>No later event in this range</source>
        <translation>Aucun événement ultérieur sur cette période</translation>
    </message>
    <message>
        <source>No earlier event in this range</source>
        <translation>Aucun événement antérieur sur cette période</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nœuds</translation>
    </message>
    <message>
        <source>Previous event ([ or P)</source>
        <translation>Événement précédent ([ ou P)</translation>
    </message>
    <message>
        <source>Next event (] or N)</source>
        <translation>Événement suivant (] ou N)</translation>
    </message>
    <message>
        <source>Events in this range</source>
        <translation>Événements de cette période</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendsToolbar</name>
    <message>
        <source>This is a recording: its threshold cannot be changed.</source>
        <translation>Ceci est un enregistrement&#xa0;: son seuil n’est pas modifiable.</translation>
    </message>
    <message>
        <source>A node with more goroutines than this is reported. Press Enter to set it.</source>
        <translation>Tout nœud dépassant ce nombre de goroutines est signalé. Appuyez sur Entrée pour valider.</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 – %2</translation>
    </message>
    <message>
        <source>now</source>
        <translation>maintenant</translation>
    </message>
    <message>
        <source>Last %1</source>
        <translation>Depuis %1</translation>
    </message>
    <message>
        <source>&amp;Zoom back</source>
        <translation>&amp;Zoom précédent</translation>
    </message>
    <message>
        <source>Back to the previous range (Backspace, double-click)</source>
        <translation>Revenir à la période précédente (Retour arrière, double-clic)</translation>
    </message>
    <message>
        <source>Follow the &amp;moment</source>
        <translation>Sui&amp;vre l’instant</translation>
    </message>
    <message>
        <source>Move to the chosen moment of the recording and stay there</source>
        <translation>Aller à l’instant choisi de l’enregistrement et y rester</translation>
    </message>
    <message>
        <source>Follow &amp;now</source>
        <translation>Sui&amp;vre le direct</translation>
    </message>
    <message>
        <source>Move to now and stay there</source>
        <translation>Toujours afficher les dernières valeurs</translation>
    </message>
    <message>
        <source>none</source>
        <translation>aucun</translation>
    </message>
    <message>
        <source>Threshold of goroutines</source>
        <translation>Seuil de goroutines</translation>
    </message>
    <message>
        <source>Th&amp;reshold</source>
        <translation>Seu&amp;il</translation>
    </message>
    <message>
        <source>Set</source>
        <translation>Définir</translation>
    </message>
    <message>
        <source>&amp;Charts</source>
        <translation>&amp;Graphiques</translation>
    </message>
    <message>
        <source>Which metrics are shown</source>
        <translation>Métriques affichées</translation>
    </message>
    <message>
        <source>E&amp;xport</source>
        <translation>E&amp;xporter</translation>
    </message>
    <message>
        <source>Save the visible charts</source>
        <translation>Enregistrer les graphiques visibles</translation>
    </message>
    <message>
        <source>As &amp;PNG…</source>
        <translation>En &amp;PNG…</translation>
    </message>
    <message>
        <source>As &amp;SVG…</source>
        <translation>En &amp;SVG…</translation>
    </message>
    <message>
        <source>As &amp;CSV…</source>
        <translation>En &amp;CSV…</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Vue</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>Vue d’ensemble</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutines</translation>
    </message>
    <message>
        <source>Time range</source>
        <translation>Période</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Plus</translation>
    </message>
    <message>
        <source>Longer time ranges</source>
        <translation>Périodes plus longues</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Utilisateurs</translation>
    </message>
</context>
<context>
    <name>rollcall::TrustQuestions</name>
    <message>
        <source>May “%1” send this?</source>
        <translation>Autoriser «&#xa0;%1&#xa0;» à envoyer ceci&#xa0;?</translation>
    </message>
    <message>
        <source>The cluster file %1 wants to send what is listed here. Whoever runs these servers can then use it. Agree only if you know the file and the servers. If you decline, the cluster is still watched, but some information stays unknown.</source>
        <translation>Le fichier de cluster %1 demande l’envoi des éléments listés ici. Quiconque exploite ces serveurs pourra les utiliser. N’acceptez que si vous connaissez le fichier et les serveurs. Si vous refusez, le cluster reste surveillé, mais certaines informations resteront inconnues.</translation>
    </message>
    <message>
        <source>Your earlier consent cannot be read any more, so you are asked again.</source>
        <translation>Votre accord précédent n’est plus lisible&#xa0;; il vous est donc redemandé.</translation>
    </message>
    <message numerus="yes">
        <source>%n more question(s) will follow.</source>
        <translation>
            <numerusform>%n autre question suivra.</numerusform>
            <numerusform>%n autres questions suivront.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Agree</source>
        <translation>&amp;Accepter</translation>
    </message>
    <message>
        <source>&amp;Not Now</source>
        <translation>&amp;Pas maintenant</translation>
    </message>
    <message>
        <source>This holds until Rollcall ends</source>
        <translation>Valable jusqu’à la fermeture de Rollcall</translation>
    </message>
    <message>
        <source>Your consent could not be saved, so you will be asked again.</source>
        <translation>Votre accord n’a pas pu être enregistré&#xa0;; il vous sera redemandé.</translation>
    </message>
    <message>
        <source>A read-only command over ssh, to fetch the recorder&apos;s history</source>
        <translation>Une commande en lecture seule par ssh, pour récupérer l’historique de l’enregistreur</translation>
    </message>
</context>
<context>
    <name>rollcall::UsersModel</name>
    <message>
        <source>Activity</source>
        <translation>Activité</translation>
    </message>
    <message>
        <source>Succeeded, last hour</source>
        <translation>Réussites, dernière heure</translation>
    </message>
    <message>
        <source>A minute</source>
        <translation>Par minute</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Échecs</translation>
    </message>
    <message>
        <source>Mean time</source>
        <translation>Durée moy.</translation>
    </message>
    <message>
        <source>Failing</source>
        <translation>En échec</translation>
    </message>
    <message>
        <source>Slow</source>
        <translation>Lent</translation>
    </message>
    <message>
        <source>No recent success</source>
        <translation>Aucune réussite récente</translation>
    </message>
    <message>
        <source>No recent attempts</source>
        <translation>Aucune tentative récente</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1&#xa0;%</translation>
    </message>
    <message numerus="yes">
        <source>%Ln connection(s)</source>
        <translation>
            <numerusform>%Ln connexion</numerusform>
            <numerusform>%Ln connexions</numerusform>
        </translation>
    </message>
    <message>
        <source>Only failures show</source>
        <translation>Seuls les échecs sont visibles</translation>
    </message>
    <message>
        <source>Shows only in the logs.</source>
        <translation>Visible seulement dans les journaux.</translation>
    </message>
    <message>
        <source>No figures</source>
        <translation>Aucune mesure</translation>
    </message>
    <message>
        <source>The metrics of these nodes do not count what users do.</source>
        <translation>Les métriques de ces nœuds ne comptent pas ce que font les utilisateurs.</translation>
    </message>
    <message>
        <source>Allow reading them</source>
        <translation>Autoriser leur lecture</translation>
    </message>
    <message>
        <source>Succeeded, last %1 min</source>
        <translation>Réussites, sur %1 min</translation>
    </message>
</context>
<context>
    <name>rollcall::WindowActions</name>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Fichier</translation>
    </message>
    <message>
        <source>&amp;New Cluster…</source>
        <translation>&amp;Nouveau cluster…</translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation>&amp;Ouvrir…</translation>
    </message>
    <message>
        <source>Open Recor&amp;ding…</source>
        <translation>Ouvrir un &amp;enregistrement…</translation>
    </message>
    <message>
        <source>Open &amp;Recent</source>
        <translation>Fichiers &amp;récents</translation>
    </message>
    <message>
        <source>&amp;Edit Cluster File…</source>
        <translation>&amp;Modifier le fichier de cluster…</translation>
    </message>
    <message>
        <source>&amp;Secrets…</source>
        <translation>&amp;Secrets…</translation>
    </message>
    <message>
        <source>Remo&amp;ve Cluster…</source>
        <translation>Su&amp;pprimer le cluster…</translation>
    </message>
    <message>
        <source>E&amp;xport Recording…</source>
        <translation>E&amp;xporter l’enregistrement…</translation>
    </message>
    <message>
        <source>&amp;Close Cluster</source>
        <translation>&amp;Fermer le cluster</translation>
    </message>
    <message>
        <source>&amp;Close Recording</source>
        <translation>&amp;Fermer l’enregistrement</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Quitter</translation>
    </message>
    <message>
        <source>&amp;All Clusters</source>
        <translation>Tous les &amp;clusters</translation>
    </message>
    <message>
        <source>B&amp;oard</source>
        <translation>Ta&amp;bleau de bord</translation>
    </message>
    <message>
        <source>I&amp;ncidents</source>
        <translation>&amp;Incidents</translation>
    </message>
    <message>
        <source>Tr&amp;ends</source>
        <translation>T&amp;endances</translation>
    </message>
    <message>
        <source>&amp;Gossip</source>
        <translation>&amp;Gossip</translation>
    </message>
    <message>
        <source>G&amp;uide</source>
        <translation>G&amp;uide</translation>
    </message>
    <message>
        <source>&amp;Bundle</source>
        <translation>&amp;Diagnostic</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Paramètres</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Affichage</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>&amp;Retour</translation>
    </message>
    <message>
        <source>&amp;Find…</source>
        <translation>Rec&amp;hercher…</translation>
    </message>
    <message>
        <source>Fi&amp;lter</source>
        <translation>&amp;Filtrer</translation>
    </message>
    <message>
        <source>&amp;Tiles</source>
        <translation>Tuile&amp;s</translation>
    </message>
    <message>
        <source>L&amp;ist</source>
        <translation>&amp;Liste</translation>
    </message>
    <message>
        <source>&amp;Wall (Full Screen)</source>
        <translation>Affichage &amp;mural (plein écran)</translation>
    </message>
    <message>
        <source>fullscreen, kiosk, TV, big screen</source>
        <translation>plein écran, kiosque, TV, grand écran</translation>
    </message>
    <message>
        <source>T&amp;heme</source>
        <translation>&amp;Thème</translation>
    </message>
    <message>
        <source>colours, theme, mode</source>
        <translation>couleurs, thème, mode</translation>
    </message>
    <message>
        <source>Like the &amp;Desktop</source>
        <translation>Comme le &amp;bureau</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>&amp;Clair</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>&amp;Sombre</translation>
    </message>
    <message>
        <source>&amp;High Contrast</source>
        <translation>C&amp;ontraste élevé</translation>
    </message>
    <message>
        <source>&amp;Larger Text</source>
        <translation>&amp;Agrandir le texte</translation>
    </message>
    <message>
        <source>&amp;Smaller Text</source>
        <translation>Réduire le te&amp;xte</translation>
    </message>
    <message>
        <source>&amp;Normal Text</source>
        <translation>Taille &amp;normale</translation>
    </message>
    <message>
        <source>&amp;Watch</source>
        <translation>&amp;Surveillance</translation>
    </message>
    <message>
        <source>&amp;Probe Now</source>
        <translation>&amp;Sonder maintenant</translation>
    </message>
    <message>
        <source>P&amp;ause</source>
        <translation>&amp;Pause</translation>
    </message>
    <message>
        <source>stop, resume, mute</source>
        <translation>arrêter, reprendre, sourdine</translation>
    </message>
    <message>
        <source>refresh, reload, check, ask</source>
        <translation>actualiser, recharger, vérifier, interroger</translation>
    </message>
    <message>
        <source>&amp;Maintenance…</source>
        <translation>&amp;Maintenance…</translation>
    </message>
    <message>
        <source>mute, silence, snooze, downtime, window</source>
        <translation>sourdine, silence, reporter, interruption, plage, fenêtre</translation>
    </message>
    <message>
        <source>&amp;Notifications…</source>
        <translation>&amp;Notifications…</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>Aid&amp;e</translation>
    </message>
    <message>
        <source>&amp;Help for This Page</source>
        <translation>Ai&amp;de sur cette page</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>&amp;Raccourcis clavier</translation>
    </message>
    <message>
        <source>&amp;About Rollcall</source>
        <translation>À &amp;propos de Rollcall</translation>
    </message>
    <message>
        <source>About Rollcall</source>
        <translation>À propos de Rollcall</translation>
    </message>
    <message>
        <source>Rollcall %1</source>
        <translation>Rollcall %1</translation>
    </message>
    <message>
        <source>Watches the nodes of self-hosted clusters one by one and says what is wrong.

Free software: GNU General Public License, version 3 or later. No account, no telemetry, no calls to anything but the clusters you open.</source>
        <translation>Surveille un à un les nœuds de clusters auto-hébergés et dit ce qui ne va pas.

Logiciel libre&#xa0;: GNU General Public License, version 3 ou ultérieure. Ni compte, ni télémétrie, ni connexion ailleurs qu’aux clusters que vous ouvrez.</translation>
    </message>
    <message>
        <source>No recent clusters</source>
        <translation>Aucun cluster récent</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Journaux</translation>
    </message>
    <message>
        <source>Open Bundle…</source>
        <translation>Ouvrir un diagnostic…</translation>
    </message>
    <message>
        <source>Audit</source>
        <translation>Audit</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Comparaison</translation>
    </message>
</context>
</TS>
