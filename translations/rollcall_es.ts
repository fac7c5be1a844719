<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="es" sourcelanguage="en">
<context>
    <name>AccessHelp</name>
    <message>
        <source>Ask the administrator to give this user read access.</source>
        <translation>Pida al administrador que dé acceso de lectura a este usuario.</translation>
    </message>
    <message>
        <source>Health checks need no token. With one, Rollcall also compares the nodes&apos; member lists, configuration, schema and plugins.</source>
        <translation>Las comprobaciones de estado no necesitan token. Con uno, Rollcall también compara las listas de miembros, la configuración, el esquema y los plugins de los nodos.</translation>
    </message>
    <message>
        <source>Add the account to the Viewer role in System Console &gt; User Management &gt; Delegated Granular Administration (System Roles before version 10). This needs an Enterprise licence.</source>
        <translation>Añada la cuenta al rol Viewer en System Console &gt; User Management &gt; Delegated Granular Administration (System Roles antes de la versión 10). Requiere una licencia Enterprise.</translation>
    </message>
    <message>
        <source>Health checks need no credentials. With them, Rollcall also compares the nodes&apos; versions.</source>
        <translation>Las comprobaciones de estado no necesitan credenciales. Con ellas, Rollcall también compara las versiones de los nodos.</translation>
    </message>
    <message>
        <source>As a user without projects, open Edit profile &gt; Access tokens and add a token with only the scope read_user.</source>
        <translation>Con un usuario sin proyectos, abra Edit profile &gt; Access tokens y añada un token solo con el ámbito read_user.</translation>
    </message>
    <message>
        <source>As a user in no team, create an application token in the profile. Enter it as the password.</source>
        <translation>Con un usuario que no esté en ningún equipo, cree un token de aplicación en el perfil. Úselo como contraseña.</translation>
    </message>
    <message>
        <source>Only the start-up check of versions before 4.3 needs a user.</source>
        <translation>Solo la comprobación de arranque de las versiones anteriores a la 4.3 necesita un usuario.</translation>
    </message>
    <message>
        <source>In the Carbon console, add a user under Users and Roles, with only the role Internal/everyone.</source>
        <translation>En la consola de Carbon, añada un usuario en Users and Roles, solo con el rol Internal/everyone.</translation>
    </message>
    <message>
        <source>Health checks need no credentials. With them, Rollcall also lists the deployed applications.</source>
        <translation>Las comprobaciones de estado no necesitan credenciales. Con ellas, Rollcall también muestra las aplicaciones desplegadas.</translation>
    </message>
    <message>
        <source>member list</source>
        <translation>lista de miembros</translation>
    </message>
    <message>
        <source>schema version</source>
        <translation>versión del esquema</translation>
    </message>
    <message>
        <source>plugins</source>
        <translation>plugins</translation>
    </message>
    <message>
        <source>configuration</source>
        <translation>configuración</translation>
    </message>
    <message>
        <source>version</source>
        <translation>versión</translation>
    </message>
    <message>
        <source>start-up check</source>
        <translation>comprobación de arranque</translation>
    </message>
    <message>
        <source>applications</source>
        <translation>aplicaciones</translation>
    </message>
    <message>
        <source>Add this to conf/deployment.toml and restart. A list of users replaces the built-in admin, so the first entry keeps an administrator; leave it out if the file already lists one. Older versions ignore the last setting and let every user write.</source>
        <translation>Añada esto a conf/deployment.toml y reinicie. Una lista de usuarios sustituye al admin integrado, por lo que la primera entrada conserva un administrador; omítala si el archivo ya incluye uno. Las versiones antiguas ignoran el último ajuste y permiten escribir a todos los usuarios.</translation>
    </message>
    <message>
        <source>Add this computer&apos;s address to gitlab_rails[&apos;monitoring_whitelist&apos;] in gitlab.rb.</source>
        <translation>Añada la dirección de este equipo a gitlab_rails[&apos;monitoring_whitelist&apos;] en gitlab.rb.</translation>
    </message>
    <message>
        <source>1. Enable System Console &gt; Integrations &gt; Bot Accounts. If the console is read-only, set EnableBotAccountCreation in config.json on every node and reload the configuration.
2. In a team, add the bot &quot;rollcall&quot; under Integrations &gt; Bot Accounts and copy its token.
3. %1
Or, after step 1 and mmctl auth login:</source>
        <translation>1. Active System Console &gt; Integrations &gt; Bot Accounts. Si la consola es de solo lectura, establezca EnableBotAccountCreation en config.json en cada nodo y recargue la configuración.
2. En un equipo, añada el bot «rollcall» en Integrations &gt; Bot Accounts y copie su token.
3. %1
O bien, tras el paso 1 y mmctl auth login:</translation>
    </message>
</context>
<context>
    <name>Accessibility</name>
    <message>
        <source>%1: from %2 to %3</source>
        <translation>%1: de %2 a %3</translation>
    </message>
    <message>
        <source>No values</source>
        <translation>Sin valores</translation>
    </message>
    <message>
        <source>Chosen: %1</source>
        <translation>Selección: %1</translation>
    </message>
</context>
<context>
    <name>Application</name>
    <message>
        <source>The built-in cluster cannot be started</source>
        <translation>No se puede iniciar el clúster integrado</translation>
    </message>
    <message>
        <source>This is a demonstration. Break something in the Faults menu, or try another product there.</source>
        <translation>Esto es una demostración. Provoque un fallo o pruebe otro producto en el menú Fallos.</translation>
    </message>
    <message>
        <source>This is a demonstration. Break something in the Faults menu, or rehearse an upgrade in the Guide. To watch your own, choose File &gt; New Cluster.</source>
        <translation>Esto es una demostración. Rompa algo en el menú Fallos o ensaye una actualización en la Guía. Para supervisar su clúster, elija Archivo &gt; Nuevo clúster.</translation>
    </message>
    <message>
        <source>The built-in cluster is closed.</source>
        <translation>El clúster integrado está cerrado.</translation>
    </message>
    <message>
        <source>Not reopened</source>
        <translation>No se volvieron a abrir</translation>
    </message>
    <message>
        <source>Rollcall stopped unexpectedly while it was opening these files. To try again, open them from the File menu.</source>
        <translation>Rollcall se cerró inesperadamente al abrir estos archivos. Para reintentarlo, ábralos desde el menú Archivo.</translation>
    </message>
    <message>
        <source>All Products in One</source>
        <translation>Todos los productos en uno</translation>
    </message>
    <message>
        <source>Restart As</source>
        <translation>Reiniciar como</translation>
    </message>
    <message>
        <source>Restarts the built-in cluster as another product or version</source>
        <translation>Reinicia el clúster integrado como otro producto u otra versión</translation>
    </message>
    <message>
        <source>Mend Everything</source>
        <translation>Reparar todo</translation>
    </message>
    <message>
        <source>Removes every fault from the built-in cluster</source>
        <translation>Elimina todos los fallos del clúster integrado</translation>
    </message>
    <message>
        <source>F&amp;aults</source>
        <translation>&amp;Fallos</translation>
    </message>
    <message>
        <source>The fault cannot be started</source>
        <translation>No se puede provocar el fallo</translation>
    </message>
    <message>
        <source>All Nodes</source>
        <translation>Todos los nodos</translation>
    </message>
</context>
<context>
    <name>BeliefMatrix</name>
    <message>
        <source>%1 itself</source>
        <translation>el propio %1</translation>
    </message>
    <message>
        <source>%1 by its API</source>
        <translation>%1 según su API</translation>
    </message>
    <message>
        <source>%1 by gossip</source>
        <translation>%1 según gossip</translation>
    </message>
    <message>
        <source>%1, by its API, %2 ago</source>
        <translation>%1, según su API, hace %2</translation>
    </message>
    <message>
        <source>%1, by gossip, %2 ago</source>
        <translation>%1, según gossip, hace %2</translation>
    </message>
    <message>
        <source>%1 and not heard since</source>
        <translation>%1 y sin noticias desde entonces</translation>
    </message>
    <message>
        <source>the two differ</source>
        <translation>no coinciden</translation>
    </message>
    <message>
        <source>Its list is %1 old. It could not be read since then.</source>
        <translation>Su lista es de hace %1. No se ha podido leer desde entonces.</translation>
    </message>
    <message>
        <source>Its list is not known.</source>
        <translation>Se desconoce su lista.</translation>
    </message>
    <message>
        <source>not in the cluster file</source>
        <translation>no está en el archivo del clúster</translation>
    </message>
    <message>
        <source>itself</source>
        <translation>él mismo</translation>
    </message>
    <message>
        <source>API: %1, gossip: %2</source>
        <translation>API: %1, gossip: %2</translation>
    </message>
    <message>
        <source>%1 (old)</source>
        <translation>%1 (antiguo)</translation>
    </message>
    <message>
        <source>row sees column</source>
        <translation>fila ve a columna</translation>
    </message>
</context>
<context>
    <name>BoardCaptions</name>
    <message numerus="yes">
        <source>%n cluster(s)</source>
        <translation>
            <numerusform>%n clúster</numerusform>
            <numerusform>%n clústeres</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n healthy node(s)</source>
        <translation>
            <numerusform>%n nodo sano</numerusform>
            <numerusform>%n nodos sanos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n nodo</numerusform>
            <numerusform>%n nodos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n need(s) attention</source>
        <translation>
            <numerusform>%n requiere atención</numerusform>
            <numerusform>%n requieren atención</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>BundleComparison</name>
    <message>
        <source>It has no version or configuration of any node. Choose a bundle or a support packet.</source>
        <translation>No contiene la versión ni la configuración de ningún nodo. Elija un paquete de Rollcall o de soporte.</translation>
    </message>
    <message>
        <source>%1 (before)</source>
        <translation>%1 (antes)</translation>
    </message>
    <message>
        <source>%1 (after)</source>
        <translation>%1 (después)</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Antes</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Después</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nodos</translation>
    </message>
    <message>
        <source>%1, different</source>
        <translation>%1, distinto</translation>
    </message>
    <message>
        <source>Nothing could be compared</source>
        <translation>No se pudo comparar nada</translation>
    </message>
    <message>
        <source>No differences in what could be read from %1.</source>
        <translation>No hay diferencias en lo que se pudo leer de %1.</translation>
    </message>
    <message>
        <source>Cannot read %1</source>
        <translation>No se puede leer %1</translation>
    </message>
    <message>
        <source>Not read in %1: %2</source>
        <translation>Sin leer en %1: %2</translation>
    </message>
</context>
<context>
    <name>ClusterFile</name>
    <message>
        <source>not saved, because it could not be read again: %1</source>
        <translation>no se guardó porque no se podría volver a leer: %1</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>no se puede escribir: %1</translation>
    </message>
    <message>
        <source>an object with caFile, pin, clientCertificate or clientKey</source>
        <translation>un objeto con caFile, pin, clientCertificate o clientKey</translation>
    </message>
    <message>
        <source>&quot;sha256//&quot; and the base64 of the 32 bytes of a public key&apos;s SHA-256</source>
        <translation>&quot;sha256//&quot; y el base64 de los 32 bytes del SHA-256 de una clave pública</translation>
    </message>
    <message>
        <source>a path that begins with /</source>
        <translation>una ruta que empiece por /</translation>
    </message>
    <message>
        <source>an object such as { &quot;port&quot;: 8074, &quot;key&quot;: secret reference }, or false</source>
        <translation>un objeto como { &quot;port&quot;: 8074, &quot;key&quot;: referencia a un secreto }, o false</translation>
    </message>
    <message>
        <source>the gossip label: text of 1 to 255 bytes</source>
        <translation>la etiqueta de gossip: texto de 1 a 255 bytes</translation>
    </message>
    <message>
        <source>an object such as { &quot;kind&quot;: &quot;tarball&quot;, &quot;service&quot;: &quot;mattermost&quot; }</source>
        <translation>un objeto como { &quot;kind&quot;: &quot;tarball&quot;, &quot;service&quot;: &quot;mattermost&quot; }</translation>
    </message>
    <message>
        <source>an absolute path on the node</source>
        <translation>una ruta absoluta en el nodo</translation>
    </message>
    <message>
        <source>the name of a service or a container</source>
        <translation>el nombre de un servicio o un contenedor</translation>
    </message>
    <message>
        <source>an object with raw, minute or hour</source>
        <translation>un objeto con raw, minute u hour</translation>
    </message>
    <message>
        <source>expected raw to be no longer than minute, and minute no longer than hour</source>
        <translation>raw no debe superar a minute, ni minute a hour</translation>
    </message>
    <message>
        <source>expected a code such as clock.skew</source>
        <translation>se esperaba un código como clock.skew</translation>
    </message>
    <message>
        <source>unknown code; the nearest known one is %1</source>
        <translation>código desconocido; el más parecido es %1</translation>
    </message>
    <message>
        <source>an object from code to info, warning or critical</source>
        <translation>un objeto que asigne info, warning o critical a cada código</translation>
    </message>
    <message>
        <source>an object of thresholds</source>
        <translation>un objeto de umbrales</translation>
    </message>
    <message>
        <source>expected tlsCritical to be no longer than tlsWarning</source>
        <translation>tlsCritical no debe superar a tlsWarning</translation>
    </message>
    <message>
        <source>an object such as { &quot;term&quot;: TEXT, &quot;minimum&quot;: 1 }</source>
        <translation>un objeto como { &quot;term&quot;: TEXTO, &quot;minimum&quot;: 1 }</translation>
    </message>
    <message>
        <source>a text to search for</source>
        <translation>un texto de búsqueda</translation>
    </message>
    <message>
        <source>an object { &quot;team&quot;: NAME, &quot;channel&quot;: NAME }</source>
        <translation>un objeto { &quot;team&quot;: NOMBRE, &quot;channel&quot;: NOMBRE }</translation>
    </message>
    <message>
        <source>the name of a team</source>
        <translation>el nombre de un equipo</translation>
    </message>
    <message>
        <source>the name of a channel</source>
        <translation>el nombre de un canal</translation>
    </message>
    <message>
        <source>clientKey needs clientCertificate beside it</source>
        <translation>clientKey debe ir con clientCertificate</translation>
    </message>
    <message>
        <source>an object { &quot;url&quot;: URL, &quot;token&quot;: secret reference }</source>
        <translation>un objeto { &quot;url&quot;: URL, &quot;token&quot;: referencia a un secreto }</translation>
    </message>
    <message>
        <source>expected token or login, not both</source>
        <translation>se esperaba token o login, no ambos</translation>
    </message>
    <message>
        <source>an object with proxy or database; each node has its own ssh</source>
        <translation>un objeto con proxy o database; cada nodo tiene su propio ssh</translation>
    </message>
    <message>
        <source>user@host, a host of the ssh configuration, or true for the host of url</source>
        <translation>usuario@host, un host de la configuración de ssh o true para el host de url</translation>
    </message>
    <message>
        <source>expected user@host: ssh cannot use the host of url</source>
        <translation>se esperaba usuario@host: ssh no puede usar el host de url</translation>
    </message>
    <message>
        <source>a node: an object with name and url</source>
        <translation>un nodo: un objeto con name y url</translation>
    </message>
    <message>
        <source>expected no role: only nodes of the product wso2-apim have one</source>
        <translation>no se esperaba un rol: solo lo tienen los nodos del producto wso2-apim</translation>
    </message>
    <message>
        <source>host:port, with a port from 1 to 65535</source>
        <translation>host:puerto, con un puerto de 1 a 65535</translation>
    </message>
    <message>
        <source>the node&apos;s instance label in Prometheus</source>
        <translation>la etiqueta instance del nodo en Prometheus</translation>
    </message>
    <message>
        <source>a list of nodes</source>
        <translation>una lista de nodos</translation>
    </message>
    <message>
        <source>expected at least one node</source>
        <translation>se esperaba al menos un nodo</translation>
    </message>
    <message>
        <source>expected a name that no other node has</source>
        <translation>se esperaba un nombre que no tenga ningún otro nodo</translation>
    </message>
    <message>
        <source>expected another name: beside a publicUrl, &quot;proxy&quot; means the proxy</source>
        <translation>se esperaba otro nombre: si hay publicUrl, &quot;proxy&quot; designa al proxy</translation>
    </message>
    <message>
        <source>expected another address than that of %1</source>
        <translation>se esperaba una dirección distinta de la de %1</translation>
    </message>
    <message>
        <source>the number %1</source>
        <translation>el número %1</translation>
    </message>
    <message>
        <source>the file has schema %1, this version reads schema %2</source>
        <translation>el archivo tiene el esquema %1 y esta versión lee el esquema %2</translation>
    </message>
    <message>
        <source>system, none, or an http:// or socks5h:// URL of host and port, without credentials</source>
        <translation>system, none o una URL http:// o socks5h:// con host y puerto, sin credenciales</translation>
    </message>
    <message>
        <source>larger than 8 MiB; this is no cluster file</source>
        <translation>supera los 8 MiB; no es un archivo de clúster</translation>
    </message>
    <message>
        <source>encoded as UTF-16; save it as UTF-8</source>
        <translation>codificado en UTF-16; guárdelo en UTF-8</translation>
    </message>
    <message>
        <source>a NUL byte; this is no text file</source>
        <translation>un byte NUL; no es un archivo de texto</translation>
    </message>
    <message>
        <source>not UTF-8; save the file as UTF-8</source>
        <translation>no es UTF-8; guarde el archivo en UTF-8</translation>
    </message>
    <message>
        <source>%1: at least %2 more</source>
        <translation>%1: al menos %2 más</translation>
    </message>
    <message>
        <source>a URL</source>
        <translation>una URL</translation>
    </message>
    <message>
        <source>this key stands here already</source>
        <translation>esta clave está repetida</translation>
    </message>
    <message>
        <source>not JSON: %1</source>
        <translation>no es JSON: %1</translation>
    </message>
    <message>
        <source>a probe: an object with name, and node or url</source>
        <translation>una sonda: un objeto con name, y con node o url</translation>
    </message>
    <message>
        <source>a type such as application/json</source>
        <translation>un tipo como application/json</translation>
    </message>
    <message>
        <source>a JSON path that begins with $</source>
        <translation>una ruta JSON que empiece por $</translation>
    </message>
    <message>
        <source>a probe of kind %1 has no such key; it belongs to %2</source>
        <translation>una sonda de tipo %1 no tiene esta clave; corresponde a %2</translation>
    </message>
    <message>
        <source> and </source>
        <translation> y </translation>
    </message>
    <message>
        <source>expected node or url, not both</source>
        <translation>se esperaba node o url, no ambos</translation>
    </message>
    <message>
        <source>expected node or url: what to probe</source>
        <translation>se esperaba node o url: lo que se va a sondear</translation>
    </message>
    <message>
        <source>the name of a node</source>
        <translation>el nombre de un nodo</translation>
    </message>
    <message>
        <source>expected the name of a node of this file</source>
        <translation>se esperaba el nombre de un nodo de este archivo</translation>
    </message>
    <message>
        <source>this node&apos;s url is tcp://…; give the probe a url, or make its kind tcp</source>
        <translation>la url de este nodo es tcp://…; asigne una url a la sonda o cambie su kind a tcp</translation>
    </message>
    <message>
        <source>a list of paths</source>
        <translation>una lista de rutas</translation>
    </message>
    <message>
        <source>an object from header name to text or secret reference</source>
        <translation>un objeto que asigne a cada encabezado un texto o una referencia a un secreto</translation>
    </message>
    <message>
        <source>expected the name of an HTTP header</source>
        <translation>se esperaba el nombre de un encabezado HTTP</translation>
    </message>
    <message>
        <source>this header stands here already</source>
        <translation>este encabezado está repetido</translation>
    </message>
    <message>
        <source>text or a secret reference</source>
        <translation>texto o una referencia a un secreto</translation>
    </message>
    <message>
        <source>expected a token in the cluster or its node; none is given</source>
        <translation>se esperaba un token en el clúster o en su nodo; no hay ninguno</translation>
    </message>
    <message>
        <source>expected a login in the cluster or its node; none is given</source>
        <translation>se esperaba un login en el clúster o en su nodo; no hay ninguno</translation>
    </message>
    <message>
        <source>expected none: credentials go to the nodes and the proxy only, and this url is neither</source>
        <translation>se esperaba none: las credenciales solo se envían a los nodos y al proxy, y esta url no es de ninguno de ellos</translation>
    </message>
    <message>
        <source>a list such as [200, &quot;300-399&quot;]</source>
        <translation>una lista como [200, &quot;300-399&quot;]</translation>
    </message>
    <message>
        <source>expected at least one code or range</source>
        <translation>se esperaba al menos un código o un rango</translation>
    </message>
    <message>
        <source>expected a code from 100 to 599, or a range such as &quot;200-299&quot;</source>
        <translation>se esperaba un código de 100 a 599 o un rango como &quot;200-299&quot;</translation>
    </message>
    <message>
        <source>the text that the answer contains, not empty</source>
        <translation>el texto que contiene la respuesta, no vacío</translation>
    </message>
    <message>
        <source>an object such as { &quot;$.status&quot;: &quot;ok&quot; }</source>
        <translation>un objeto como { &quot;$.status&quot;: &quot;ok&quot; }</translation>
    </message>
    <message>
        <source>expected at least one path and value</source>
        <translation>se esperaba al menos una ruta con su valor</translation>
    </message>
    <message>
        <source>expected a JSON path that begins with $</source>
        <translation>se esperaba una ruta JSON que empiece por $</translation>
    </message>
    <message>
        <source>text, a number, true, false or null</source>
        <translation>texto, un número, true, false o null</translation>
    </message>
    <message>
        <source>the name of a metric</source>
        <translation>el nombre de una métrica</translation>
    </message>
    <message>
        <source>expected a metric beside warn and critical</source>
        <translation>se esperaba metric junto a warn y critical</translation>
    </message>
    <message>
        <source>a list of probes</source>
        <translation>una lista de sondas</translation>
    </message>
    <message>
        <source>expected a name that no other probe of this node has</source>
        <translation>se esperaba un nombre que no tenga ninguna otra sonda de este nodo</translation>
    </message>
    <message>
        <source>expected %1</source>
        <translation>se esperaba %1</translation>
    </message>
    <message>
        <source>an http:// or https:// URL</source>
        <translation>una URL http:// o https://</translation>
    </message>
    <message>
        <source>an http:// or https:// URL, or tcp://host:port</source>
        <translation>una URL http:// o https://, o tcp://host:puerto</translation>
    </message>
    <message>
        <source>%1 without user or password; credentials go into token or login</source>
        <translation>%1 sin usuario ni contraseña; las credenciales van en token o login</translation>
    </message>
    <message>
        <source>%1; tcp:// is for the product generic</source>
        <translation>%1; tcp:// es para el producto generic</translation>
    </message>
    <message>
        <source>%1 without a fragment (#)</source>
        <translation>%1 sin fragmento (#)</translation>
    </message>
    <message>
        <source>%1 without a query (?)</source>
        <translation>%1 sin consulta (?)</translation>
    </message>
    <message>
        <source>a number</source>
        <translation>un número</translation>
    </message>
    <message>
        <source>text</source>
        <translation>texto</translation>
    </message>
    <message>
        <source>a list</source>
        <translation>una lista</translation>
    </message>
    <message>
        <source>an object</source>
        <translation>un objeto</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nada</translation>
    </message>
    <message>
        <source>expected %1, found %2</source>
        <translation>se esperaba %1; encontrado: %2</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 o %2</translation>
    </message>
    <message>
        <source>expected %1, without line breaks or control characters</source>
        <translation>se esperaba %1, sin saltos de línea ni caracteres de control</translation>
    </message>
    <message>
        <source>a whole number from %1 to %2</source>
        <translation>un número entero de %1 a %2</translation>
    </message>
    <message>
        <source>a number from %1 to %2</source>
        <translation>un número de %1 a %2</translation>
    </message>
    <message>
        <source>a duration such as &quot;15s&quot;</source>
        <translation>una duración como &quot;15s&quot;</translation>
    </message>
    <message>
        <source>expected a duration from %1 to %2</source>
        <translation>se esperaba una duración de %1 a %2</translation>
    </message>
    <message>
        <source>a secret reference: { &quot;keychain&quot;: NAME }, { &quot;env&quot;: VARIABLE } or { &quot;file&quot;: PATH }</source>
        <translation>una referencia a un secreto: { &quot;keychain&quot;: NOMBRE }, { &quot;env&quot;: VARIABLE } o { &quot;file&quot;: RUTA }</translation>
    </message>
    <message>
        <source>expected %1; a text here would be a secret in the file</source>
        <translation>se esperaba %1; un texto aquí dejaría un secreto en el archivo</translation>
    </message>
    <message>
        <source>expected exactly one of keychain, env or file</source>
        <translation>se esperaba exactamente una de las claves keychain, env o file</translation>
    </message>
    <message>
        <source>the name of a keychain entry</source>
        <translation>el nombre de una entrada del llavero</translation>
    </message>
    <message>
        <source>the name of an environment variable (letters, digits and _)</source>
        <translation>el nombre de una variable de entorno (letras, dígitos y _)</translation>
    </message>
    <message>
        <source>the path of a file</source>
        <translation>la ruta de un archivo</translation>
    </message>
    <message>
        <source>this key is required</source>
        <translation>esta clave es obligatoria</translation>
    </message>
    <message>
        <source>unknown key; known here: %1</source>
        <translation>clave desconocida; aquí se admiten: %1</translation>
    </message>
    <message>
        <source>unknown key; the nearest known one is %1</source>
        <translation>clave desconocida; la más parecida es %1</translation>
    </message>
    <message>
        <source>the file is empty; expected {</source>
        <translation>el archivo está vacío; se esperaba {</translation>
    </message>
    <message>
        <source>nothing may follow the end of the document</source>
        <translation>no puede haber nada tras el final del documento</translation>
    </message>
    <message>
        <source>expected , or }</source>
        <translation>se esperaba , o }</translation>
    </message>
    <message>
        <source>expected , or ]</source>
        <translation>se esperaba , o ]</translation>
    </message>
    <message>
        <source>no comma may stand before the end of a list</source>
        <translation>no puede haber una coma al final de una lista</translation>
    </message>
    <message>
        <source>expected a key in double quotes</source>
        <translation>se esperaba una clave entre comillas dobles</translation>
    </message>
    <message>
        <source>expected : after the key</source>
        <translation>se esperaba : tras la clave</translation>
    </message>
    <message>
        <source>expected a value</source>
        <translation>se esperaba un valor</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>demasiados niveles de anidamiento</translation>
    </message>
    <message>
        <source>expected a value; text stands in double quotes</source>
        <translation>se esperaba un valor; el texto va entre comillas dobles</translation>
    </message>
    <message>
        <source>half of a character (an unpaired surrogate)</source>
        <translation>carácter incompleto (un sustituto sin pareja)</translation>
    </message>
    <message>
        <source>a line break, tab or control character inside a text; write it as \n, \t or \u…</source>
        <translation>salto de línea, tabulación o carácter de control dentro de un texto; escríbalo como \n, \t o \u…</translation>
    </message>
    <message>
        <source>this text has no closing quote</source>
        <translation>a este texto le faltan las comillas de cierre</translation>
    </message>
    <message>
        <source>expected a character after \</source>
        <translation>se esperaba un carácter tras \</translation>
    </message>
    <message>
        <source>unknown escape; known are \&quot; \\ \/ \b \f \n \r \t \u0000</source>
        <translation>secuencia de escape desconocida; se admiten \&quot; \\ \/ \b \f \n \r \t \u0000</translation>
    </message>
    <message>
        <source>expected four hexadecimal digits after \u</source>
        <translation>se esperaban cuatro dígitos hexadecimales tras \u</translation>
    </message>
    <message>
        <source>a number must not begin with 0</source>
        <translation>un número no puede empezar por 0</translation>
    </message>
    <message>
        <source>not a number</source>
        <translation>no es un número</translation>
    </message>
    <message>
        <source>the file ends too early: %1</source>
        <translation>el archivo termina antes de tiempo: %1</translation>
    </message>
    <message>
        <source>%1; JSON has no comments</source>
        <translation>%1; JSON no admite comentarios</translation>
    </message>
    <message>
        <source>%1; expected a cluster file</source>
        <translation>%1; se esperaba un archivo de clúster</translation>
    </message>
    <message>
        <source>expected no canary with more than %1 nodes</source>
        <translation>no se admite un canary con más de %1 nodos</translation>
    </message>
    <message>
        <source>expected at most %1 paths</source>
        <translation>se esperaban como máximo %1 rutas</translation>
    </message>
    <message>
        <source>expected at most %1 headers</source>
        <translation>se esperaban como máximo %1 cabeceras</translation>
    </message>
    <message>
        <source>expected at most %1 items, found %2</source>
        <translation>se esperaban como máximo %1 elementos, pero hay %2</translation>
    </message>
    <message>
        <source>more than a million values; this is no cluster file</source>
        <translation>más de un millón de valores; no es un archivo de clúster</translation>
    </message>
    <message>
        <source>not saved, because two nodes have the same address</source>
        <translation>no se guardó porque dos nodos tienen la misma dirección</translation>
    </message>
    <message>
        <source>a name of 1 to 200 characters</source>
        <translation>un nombre de 1 a 200 caracteres</translation>
    </message>
    <message>
        <source>%1; found %2</source>
        <translation>%1; encontrado: %2</translation>
    </message>
    <message>
        <source>The unknown code %1 in rules.severity is ignored.</source>
        <translation>Se ignora el código desconocido %1 de rules.severity.</translation>
    </message>
    <message>
        <source>The unknown code %1 in rules.severity is ignored. The nearest known one is %2.</source>
        <translation>Se ignora el código desconocido %1 de rules.severity. El más parecido es %2.</translation>
    </message>
    <message>
        <source>%1 has the same address as %2, so only %2 is watched. Correct or remove %1 in the cluster file.</source>
        <translation>%1 tiene la misma dirección que %2, por lo que solo se supervisa %2. Corrija o quite %1 en el archivo del clúster.</translation>
    </message>
    <message>
        <source>The probe %1 does not run, because it needs the credentials of %2.</source>
        <translation>La sonda %1 no se ejecuta porque necesita las credenciales de %2.</translation>
    </message>
    <message>
        <source>Further warnings about the cluster file: %1.</source>
        <translation>Más advertencias sobre el archivo del clúster: %1.</translation>
    </message>
    <message>
        <source>1 to 300 characters without a semicolon</source>
        <translation>de 1 a 300 caracteres sin punto y coma</translation>
    </message>
    <message>
        <source>an object such as { &quot;kind&quot;: &quot;haproxy&quot; }</source>
        <translation>un objeto como { &quot;kind&quot;: &quot;haproxy&quot; }</translation>
    </message>
    <message>
        <source>%1 has no such setting; check proxy.kind</source>
        <translation>%1 no tiene ese ajuste; compruebe proxy.kind</translation>
    </message>
    <message>
        <source>an object such as { &quot;name&quot;: &quot;mattermost&quot; }</source>
        <translation>un objeto como { &quot;name&quot;: &quot;mattermost&quot; }</translation>
    </message>
    <message>
        <source>the name of a database</source>
        <translation>el nombre de una base de datos</translation>
    </message>
    <message>
        <source>expected an http or https URL, with the kind haproxy and a publicUrl</source>
        <translation>se esperaba una URL http o https, con el tipo haproxy y una publicUrl</translation>
    </message>
    <message>
        <source>an object with name and host</source>
        <translation>un objeto con name y host</translation>
    </message>
    <message>
        <source>one host name or address, without a port</source>
        <translation>un nombre de host o una dirección, sin puerto</translation>
    </message>
    <message>
        <source>expected a name that no node, proxy or other server has</source>
        <translation>se esperaba un nombre que no tenga ningún nodo, proxy u otro servidor</translation>
    </message>
    <message>
        <source>expected a host and port that no other server has</source>
        <translation>se esperaba un host y un puerto que no tenga otro servidor</translation>
    </message>
    <message>
        <source>pin does not work with PostgreSQL; give its certificate or CA as caFile</source>
        <translation>pin no funciona con PostgreSQL; indique su certificado o CA en caFile</translation>
    </message>
    <message>
        <source>a list of at most 32 servers</source>
        <translation>una lista de 32 servidores como máximo</translation>
    </message>
    <message>
        <source>an object { &quot;user&quot;: NAME, &quot;password&quot;: secret reference }</source>
        <translation>un objeto { &quot;user&quot;: NOMBRE, &quot;password&quot;: referencia a un secreto }</translation>
    </message>
    <message>
        <source>a user name</source>
        <translation>un nombre de usuario</translation>
    </message>
    <message>
        <source>an object with context, namespace and selector</source>
        <translation>un objeto con context, namespace y selector</translation>
    </message>
    <message>
        <source>a name from kubectl config get-contexts</source>
        <translation>un nombre de kubectl config get-contexts</translation>
    </message>
    <message>
        <source>a label selector such as app=mattermost</source>
        <translation>un selector de etiquetas como app=mattermost</translation>
    </message>
    <message>
        <source>a list of absolute paths on the node</source>
        <translation>una lista de rutas absolutas en el nodo</translation>
    </message>
    <message>
        <source>expected the kind docker with Compose files</source>
        <translation>con archivos de Compose se esperaba el tipo docker</translation>
    </message>
    <message>
        <source>expected no slot: only pods have one</source>
        <translation>no se esperaba slot: solo los pods lo tienen</translation>
    </message>
    <message>
        <source>an object such as { &quot;port&quot;: 8067, &quot;path&quot;: &quot;/metrics&quot; }, or false</source>
        <translation>un objeto como { &quot;port&quot;: 8067, &quot;path&quot;: &quot;/metrics&quot; }, o false</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nombre</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Grupo</translation>
    </message>
    <message>
        <source>A customer or a region, if you watch many clusters</source>
        <translation>Un cliente o una región, si hay muchos clústeres</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>Entorno</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Producto</translation>
    </message>
    <message>
        <source>Public URL</source>
        <translation>URL pública</translation>
    </message>
    <message>
        <source>The proxy, if there is one</source>
        <translation>El proxy, si lo hay</translation>
    </message>
    <message>
        <source>Interval</source>
        <translation>Intervalo</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>Tiempo de espera</translation>
    </message>
    <message>
        <source>Retry after</source>
        <translation>Reintentar tras</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>HTTP proxy</source>
        <translation>Proxy HTTP</translation>
    </message>
    <message>
        <source>system (default), none, http://… or socks5h://…</source>
        <translation>system (predeterminado), none, http://… o socks5h://…</translation>
    </message>
    <message>
        <source>Jump host</source>
        <translation>Host de salto</translation>
    </message>
    <message>
        <source>user@host:port, or a host from your ssh configuration</source>
        <translation>usuario@host:puerto o un host de su configuración de ssh</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>Métricas</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>Time to start up</source>
        <translation>Tiempo de arranque</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Usuario</translation>
    </message>
    <message>
        <source>For WSO2 and Portus</source>
        <translation>Para WSO2 y Portus</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Contraseña</translation>
    </message>
    <message>
        <source>CA file</source>
        <translation>Archivo de CA</translation>
    </message>
    <message>
        <source>Path of a PEM file</source>
        <translation>Ruta de un archivo PEM</translation>
    </message>
    <message>
        <source>Pinned key</source>
        <translation>Clave fijada</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>Certificado de cliente</translation>
    </message>
    <message>
        <source>Client key</source>
        <translation>Clave de cliente</translation>
    </message>
    <message>
        <source>Metrics port</source>
        <translation>Puerto de métricas</translation>
    </message>
    <message>
        <source>Metrics path</source>
        <translation>Ruta de métricas</translation>
    </message>
    <message>
        <source>Gossip port</source>
        <translation>Puerto de gossip</translation>
    </message>
    <message>
        <source>Gossip key</source>
        <translation>Clave de gossip</translation>
    </message>
    <message>
        <source>Gossip label</source>
        <translation>Etiqueta de gossip</translation>
    </message>
    <message>
        <source>Installed as</source>
        <translation>Instalado como</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>Carpeta</translation>
    </message>
    <message>
        <source>Service or container</source>
        <translation>Servicio o contenedor</translation>
    </message>
    <message>
        <source>Owner of the files</source>
        <translation>Propietario de los archivos</translation>
    </message>
    <message>
        <source>Group of the files</source>
        <translation>Grupo de los archivos</translation>
    </message>
    <message>
        <source>Architecture</source>
        <translation>Arquitectura</translation>
    </message>
    <message>
        <source>Configuration kept in</source>
        <translation>Configuración guardada en</translation>
    </message>
    <message>
        <source>Compose files</source>
        <translation>Archivos de Compose</translation>
    </message>
    <message>
        <source>Name of the database</source>
        <translation>Nombre de la base de datos</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Puerto</translation>
    </message>
    <message>
        <source>ssh access</source>
        <translation>Acceso ssh</translation>
    </message>
    <message>
        <source>Context</source>
        <translation>Contexto</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>Espacio de nombres</translation>
    </message>
    <message>
        <source>Selector</source>
        <translation>Selector</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>Protocolo</translation>
    </message>
    <message>
        <source>Container</source>
        <translation>Contenedor</translation>
    </message>
    <message>
        <source>Number of pods</source>
        <translation>Número de pods</translation>
    </message>
    <message>
        <source>ssh to the proxy</source>
        <translation>ssh al proxy</translation>
    </message>
    <message>
        <source>ssh to the database</source>
        <translation>ssh a la base de datos</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Keep every sample for</source>
        <translation>Conservar cada muestra</translation>
    </message>
    <message>
        <source>Keep minute values for</source>
        <translation>Conservar valores por minuto</translation>
    </message>
    <message>
        <source>Keep hourly values for</source>
        <translation>Conservar valores por hora</translation>
    </message>
    <message>
        <source>Clock skew</source>
        <translation>Desfase del reloj</translation>
    </message>
    <message>
        <source>Slow answer</source>
        <translation>Respuesta lenta</translation>
    </message>
    <message>
        <source>Goroutine threshold</source>
        <translation>Umbral de goroutines</translation>
    </message>
    <message>
        <source>Goroutines, times the median</source>
        <translation>Goroutines, veces la mediana</translation>
    </message>
    <message>
        <source>Errors, times the median</source>
        <translation>Errores, veces la mediana</translation>
    </message>
    <message>
        <source>Certificate expiry: warning</source>
        <translation>Caducidad del certificado: advertencia</translation>
    </message>
    <message>
        <source>Certificate expiry: critical</source>
        <translation>Caducidad del certificado: crítico</translation>
    </message>
    <message>
        <source>Slow delivery</source>
        <translation>Entrega lenta</translation>
    </message>
    <message>
        <source>Upgrade time limit</source>
        <translation>Plazo de actualización</translation>
    </message>
    <message>
        <source>Replica lag</source>
        <translation>Retraso de la réplica</translation>
    </message>
    <message>
        <source>Severities, one per line</source>
        <translation>Gravedades, una por línea</translation>
    </message>
    <message>
        <source>Team</source>
        <translation>Equipo</translation>
    </message>
    <message>
        <source>Its name as in URLs</source>
        <translation>Su nombre, como en las URL</translation>
    </message>
    <message>
        <source>Post test messages in</source>
        <translation>Publicar mensajes de prueba en</translation>
    </message>
    <message>
        <source>The channel&apos;s name as in URLs</source>
        <translation>El nombre del canal, como en las URL</translation>
    </message>
    <message>
        <source>Same as the cluster</source>
        <translation>Igual que el clúster</translation>
    </message>
    <message>
        <source>Role (WSO2)</source>
        <translation>Rol (WSO2)</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>Offset de puertos</translation>
    </message>
    <message>
        <source>Connect to</source>
        <translation>Conectar a</translation>
    </message>
    <message>
        <source>host:port, if different from the URL</source>
        <translation>host:puerto, si difiere de la URL</translation>
    </message>
    <message>
        <source>Health token (GitLab)</source>
        <translation>Token de estado (GitLab)</translation>
    </message>
    <message>
        <source>user@host, or true for the URL&apos;s host</source>
        <translation>usuario@host, o true para el host de la URL</translation>
    </message>
    <message>
        <source>Instance in Prometheus</source>
        <translation>Instancia en Prometheus</translation>
    </message>
    <message>
        <source>Found by address or name</source>
        <translation>Se busca por dirección o nombre</translation>
    </message>
    <message>
        <source>Name in the proxy</source>
        <translation>Nombre en el proxy</translation>
    </message>
    <message>
        <source>Server name in HAProxy, target id in AWS</source>
        <translation>Nombre del servidor en HAProxy, ID de destino en AWS</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>Instead of a node</source>
        <translation>En lugar de un nodo</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Tipo</translation>
    </message>
    <message>
        <source>Method</source>
        <translation>Método</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>Ruta</translation>
    </message>
    <message>
        <source>Paths to try on 404</source>
        <translation>Rutas alternativas ante un 404</translation>
    </message>
    <message>
        <source>Headers, one per line</source>
        <translation>Encabezados, uno por línea</translation>
    </message>
    <message>
        <source>Credentials</source>
        <translation>Credenciales</translation>
    </message>
    <message>
        <source>Status codes</source>
        <translation>Códigos de estado</translation>
    </message>
    <message>
        <source>Content type</source>
        <translation>Tipo de contenido</translation>
    </message>
    <message>
        <source>Body contains</source>
        <translation>El cuerpo contiene</translation>
    </message>
    <message>
        <source>JSON values, one per line</source>
        <translation>Valores JSON, uno por línea</translation>
    </message>
    <message>
        <source>Path to components</source>
        <translation>Ruta de los componentes</translation>
    </message>
    <message>
        <source>Metric</source>
        <translation>Métrica</translation>
    </message>
    <message>
        <source>Warning threshold</source>
        <translation>Umbral de advertencia</translation>
    </message>
    <message>
        <source>Critical threshold</source>
        <translation>Umbral crítico</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Ninguno</translation>
    </message>
    <message>
        <source>Product default</source>
        <translation>Según el producto</translation>
    </message>
    <message>
        <source>user@host, for running steps of the guide</source>
        <translation>user@host, para ejecutar pasos de la guía</translation>
    </message>
    <message>
        <source>a name of small letters, digits and hyphens</source>
        <translation>un nombre con minúsculas, dígitos y guiones</translation>
    </message>
    <message>
        <source>the name of a user or a group</source>
        <translation>el nombre de un usuario o de un grupo</translation>
    </message>
    <message>
        <source>user@host:port, or a host of the ssh configuration</source>
        <translation>usuario@host:puerto o un host de la configuración de ssh</translation>
    </message>
    <message>
        <source>the path of a PEM file</source>
        <translation>la ruta de un archivo PEM</translation>
    </message>
    <message>
        <source>expected true or false</source>
        <translation>se esperaba true o false</translation>
    </message>
    <message>
        <source>Look for causes (true or false)</source>
        <translation>Buscar causas (true o false)</translation>
    </message>
    <message>
        <source>a list of at most 20 entries</source>
        <translation>una lista de 20 entradas como máximo</translation>
    </message>
    <message>
        <source>an e-mail address such as ops@example.com</source>
        <translation>una dirección de correo como ops@example.com</translation>
    </message>
    <message>
        <source>an smtp:// or smtps:// URL without credentials</source>
        <translation>una URL smtp:// o smtps:// sin credenciales</translation>
    </message>
    <message>
        <source>e-mail needs &quot;from&quot; and at least one address in &quot;to&quot;</source>
        <translation>el correo necesita &quot;from&quot; y al menos una dirección en &quot;to&quot;</translation>
    </message>
    <message>
        <source>an object with kind and url</source>
        <translation>un objeto con kind y url</translation>
    </message>
    <message>
        <source>this kind of channel does not take this key</source>
        <translation>este tipo de canal no admite esta clave</translation>
    </message>
    <message>
        <source>an object with url and interval</source>
        <translation>un objeto con url e interval</translation>
    </message>
    <message>
        <source>no certificate is verified without tls; add it</source>
        <translation>sin tls no se verifica ningún certificado; añádalo</translation>
    </message>
    <message>
        <source>Unit of QueryTimeLag</source>
        <translation>Unidad de QueryTimeLag</translation>
    </message>
    <message>
        <source>From the query</source>
        <translation>Según la consulta</translation>
    </message>
    <message>
        <source>Name in the certificate</source>
        <translation>Nombre en el certificado</translation>
    </message>
    <message>
        <source>this kind of channel needs &quot;%1&quot;</source>
        <translation>este tipo de canal necesita &quot;%1&quot;</translation>
    </message>
    <message>
        <source>an http:// or https:// URL without credentials</source>
        <translation>una URL http:// o https:// sin credenciales</translation>
    </message>
    <message>
        <source>a list with the IP address or application_name of each replica</source>
        <translation>una lista con la dirección IP o el application_name de cada réplica</translation>
    </message>
    <message>
        <source>Delayed replicas</source>
        <translation>Réplicas diferidas</translation>
    </message>
    <message>
        <source>Part that it tests</source>
        <translation>Componente que prueba</translation>
    </message>
    <message>
        <source>Log interval (or off)</source>
        <translation>Intervalo de registros (u off)</translation>
    </message>
    <message>
        <source>a cluster file must be JSON, not YAML or TOML</source>
        <translation>un archivo de clúster debe ser JSON, no YAML ni TOML</translation>
    </message>
    <message>
        <source>an object with ssh and cluster</source>
        <translation>un objeto con ssh y cluster</translation>
    </message>
    <message>
        <source>Recorder</source>
        <translation>Grabador</translation>
    </message>
    <message>
        <source>Cluster on the recorder</source>
        <translation>Clúster en el grabador</translation>
    </message>
    <message>
        <source>The name of its file there, without .json</source>
        <translation>El nombre de su archivo allí, sin .json</translation>
    </message>
</context>
<context>
    <name>ClusterForms</name>
    <message>
        <source>None</source>
        <translation>Ninguno</translation>
    </message>
    <message>
        <source>Search users for</source>
        <translation>Buscar en usuarios</translation>
    </message>
    <message>
        <source>Users expected</source>
        <translation>Usuarios esperados</translation>
    </message>
    <message>
        <source>Search channels for</source>
        <translation>Buscar en canales</translation>
    </message>
    <message>
        <source>Channels expected</source>
        <translation>Canales esperados</translation>
    </message>
    <message>
        <source>Same as the cluster</source>
        <translation>Igual que el clúster</translation>
    </message>
    <message>
        <source>Where this node differs from the cluster</source>
        <translation>En qué difiere este nodo del clúster</translation>
    </message>
    <message>
        <source>Expected answer</source>
        <translation>Respuesta esperada</translation>
    </message>
    <message>
        <source>General</source>
        <translation>General</translation>
    </message>
    <message>
        <source>Network and TLS</source>
        <translation>Red y TLS</translation>
    </message>
    <message>
        <source>Metrics and gossip</source>
        <translation>Métricas y gossip</translation>
    </message>
    <message>
        <source>Thresholds</source>
        <translation>Umbrales</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Historial</translation>
    </message>
    <message>
        <source>Canary</source>
        <translation>Canary</translation>
    </message>
    <message>
        <source>Installation</source>
        <translation>Instalación</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>Nodo %1</translation>
    </message>
    <message>
        <source>Probe %1</source>
        <translation>Sonda %1</translation>
    </message>
    <message>
        <source>Fills the gaps in trends and bundles</source>
        <translation>Rellena los huecos de tendencias y paquetes</translation>
    </message>
    <message>
        <source>Proxy in front of the nodes</source>
        <translation>Proxy delante de los nodos</translation>
    </message>
    <message>
        <source>Statistics page of HAProxy</source>
        <translation>Página de estadísticas de HAProxy</translation>
    </message>
    <message>
        <source>User for that page</source>
        <translation>Usuario de esa página</translation>
    </message>
    <message>
        <source>Password for that page</source>
        <translation>Contraseña de esa página</translation>
    </message>
    <message>
        <source>A role in pg_monitor</source>
        <translation>Un rol de pg_monitor</translation>
    </message>
    <message>
        <source>Add each PostgreSQL server. Its connection test shows the SQL that creates the role.</source>
        <translation>Añada cada servidor PostgreSQL. Su prueba de conexión muestra el SQL que crea el rol.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Base de datos</translation>
    </message>
    <message>
        <source>Database %1</source>
        <translation>Base de datos %1</translation>
    </message>
    <message>
        <source>Fetches over ssh what another machine recorded while this one was off</source>
        <translation>Obtiene por ssh lo que grabó otra máquina mientras esta estaba apagada</translation>
    </message>
</context>
<context>
    <name>CompareWords</name>
    <message>
        <source>Version</source>
        <translation>Versión</translation>
    </message>
    <message>
        <source>Database schema</source>
        <translation>Esquema de la base de datos</translation>
    </message>
    <message>
        <source>Edition</source>
        <translation>Edición</translation>
    </message>
    <message>
        <source>Licence expires</source>
        <translation>Caducidad de la licencia</translation>
    </message>
    <message>
        <source>Licensed users</source>
        <translation>Usuarios con licencia</translation>
    </message>
    <message>
        <source>Licence</source>
        <translation>Licencia</translation>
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
        <translation>Hash de configuración</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Configuración</translation>
    </message>
    <message>
        <source>not installed</source>
        <translation>no instalado</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>sin definir</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>sí</translation>
    </message>
    <message>
        <source>no</source>
        <translation>no</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>vacío</translation>
    </message>
    <message>
        <source>hidden</source>
        <translation>oculto</translation>
    </message>
    <message>
        <source>Nothing could be read from %1.</source>
        <translation>No se pudo leer nada de %1.</translation>
    </message>
    <message>
        <source>There is no node to compare with %1.</source>
        <translation>No hay ningún nodo que comparar con %1.</translation>
    </message>
    <message>
        <source>Secret or withheld, so a difference would not show: %1.</source>
        <translation>Valores secretos o no facilitados, cuyas diferencias no se verían: %1.</translation>
    </message>
    <message>
        <source>%1: not read from %2.</source>
        <translation>%1: sin leer en %2.</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>Ajuste</translation>
    </message>
    <message>
        <source>Expected to differ</source>
        <translation>Diferencias esperadas</translation>
    </message>
    <message>
        <source>Software</source>
        <translation>Software</translation>
    </message>
    <message>
        <source>No differences in the settings that could be read.</source>
        <translation>No hay diferencias en los ajustes que se pudieron leer.</translation>
    </message>
</context>
<context>
    <name>ConnectionReport</name>
    <message>
        <source>Name lookup</source>
        <translation>Resolución de nombres</translation>
    </message>
    <message>
        <source>Route</source>
        <translation>Ruta</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>Rights</source>
        <translation>Permisos</translation>
    </message>
    <message>
        <source>Nothing was sent. Correct the setting and try again.</source>
        <translation>No se envió nada. Corrija el ajuste y vuelva a intentarlo.</translation>
    </message>
    <message>
        <source>Not encrypted</source>
        <translation>Sin cifrar</translation>
    </message>
    <message>
        <source>Issued by %1</source>
        <translation>Emitido por %1</translation>
    </message>
    <message>
        <source>The key matches the pin</source>
        <translation>La clave coincide con la fijada</translation>
    </message>
    <message>
        <source>Check the address. If it is in a private network, use your VPN, a jump host or a proxy.</source>
        <translation>Revise la dirección. Si está en una red privada, use su VPN, un host de salto o un proxy.</translation>
    </message>
    <message>
        <source>This computer cannot resolve %1</source>
        <translation>Este equipo no puede resolver %1</translation>
    </message>
    <message>
        <source>Not needed on this computer</source>
        <translation>No hace falta en este equipo</translation>
    </message>
    <message>
        <source>The proxy asks for a login</source>
        <translation>El proxy pide credenciales</translation>
    </message>
    <message>
        <source>Check the proxy or jump host.</source>
        <translation>Revise el proxy o el host de salto.</translation>
    </message>
    <message>
        <source>No route to %1</source>
        <translation>No hay ruta a %1</translation>
    </message>
    <message>
        <source>Direct</source>
        <translation>Directa</translation>
    </message>
    <message>
        <source>Through the jump host</source>
        <translation>A través del host de salto</translation>
    </message>
    <message>
        <source>Through the proxy %1</source>
        <translation>A través del proxy %1</translation>
    </message>
    <message>
        <source>Port %1 refuses the connection</source>
        <translation>El puerto %1 rechaza la conexión</translation>
    </message>
    <message>
        <source>Check the port, and that the service is running.</source>
        <translation>Compruebe el puerto y que el servicio esté en ejecución.</translation>
    </message>
    <message>
        <source>No answer on port %1</source>
        <translation>Sin respuesta en el puerto %1</translation>
    </message>
    <message>
        <source>Unknown: the answer may be the proxy&apos;s own</source>
        <translation>Desconocido: la respuesta puede ser del propio proxy</translation>
    </message>
    <message>
        <source>Port %1 is open</source>
        <translation>El puerto %1 está abierto</translation>
    </message>
    <message>
        <source>Check whether this port expects http:// or https://.</source>
        <translation>Compruebe si este puerto espera http:// o https://.</translation>
    </message>
    <message>
        <source>Issued to</source>
        <translation>Emitido para</translation>
    </message>
    <message>
        <source>Issued by</source>
        <translation>Emitido por</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>Válido hasta</translation>
    </message>
    <message>
        <source>The server&apos;s key has changed</source>
        <translation>La clave del servidor ha cambiado</translation>
    </message>
    <message>
        <source>Nothing was sent. Someone may be intercepting the connection. Change the pin only after the server&apos;s administrator has confirmed the new key.</source>
        <translation>No se envió nada. Alguien podría estar interceptando la conexión. No cambie la clave fijada hasta que el administrador del servidor confirme la nueva.</translation>
    </message>
    <message>
        <source>The certificate is for another name</source>
        <translation>El certificado es para otro nombre</translation>
    </message>
    <message>
        <source>If that name is yours, Rollcall can connect to this address and verify the name.</source>
        <translation>Si ese nombre es suyo, Rollcall puede conectarse a esta dirección y verificar el nombre.</translation>
    </message>
    <message>
        <source>This computer does not trust the certificate</source>
        <translation>Este equipo no confía en el certificado</translation>
    </message>
    <message>
        <source>Use your CA&apos;s certificate file, or compare the fingerprint with the server&apos;s and pin its key.</source>
        <translation>Use el archivo de certificado de su CA, o compare la huella con la del servidor y fije su clave.</translation>
    </message>
    <message>
        <source>Check the certificates and this computer&apos;s clock.</source>
        <translation>Revise los certificados y el reloj de este equipo.</translation>
    </message>
    <message>
        <source>Answers with status %1</source>
        <translation>Responde con el estado %1</translation>
    </message>
    <message>
        <source>Answers in %1 ms</source>
        <translation>Responde en %1 ms</translation>
    </message>
    <message>
        <source>Answers, but not like the expected product</source>
        <translation>Responde, pero no como el producto esperado</translation>
    </message>
    <message>
        <source>Check the address and the product.</source>
        <translation>Revise la dirección y el producto.</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Contraseña</translation>
    </message>
</context>
<context>
    <name>CopyText</name>
    <message>
        <source>At</source>
        <translation>Hora</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Versión</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latencia</translation>
    </message>
    <message>
        <source>No problems found.</source>
        <translation>No se encontraron problemas.</translation>
    </message>
    <message>
        <source>Probe</source>
        <translation>Sonda</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Resultado</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Estado</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Antigüedad</translation>
    </message>
    <message>
        <source>Connected to %1 in %2.</source>
        <translation>Conectado a %1 en %2.</translation>
    </message>
    <message>
        <source>The answer has %1 bytes:</source>
        <translation>La respuesta tiene %1 bytes:</translation>
    </message>
    <message>
        <source>It opened in %1.</source>
        <translation>Se abrió en %1.</translation>
    </message>
    <message>
        <source>No complete answer: %1</source>
        <translation>Sin respuesta completa: %1</translation>
    </message>
    <message>
        <source>… cut here; the whole body has %1 bytes</source>
        <translation>… cortado aquí; el cuerpo completo tiene %1 bytes</translation>
    </message>
</context>
<context>
    <name>DialogPrompts</name>
    <message>
        <source>Details</source>
        <translation>Detalles</translation>
    </message>
    <message>
        <source>Cluster files (*.json)</source>
        <translation>Archivos de clúster (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Todos los archivos (*)</translation>
    </message>
    <message>
        <source>Recordings (*.recording)</source>
        <translation>Grabaciones (*.recording)</translation>
    </message>
    <message>
        <source>%1 files (*.%2)</source>
        <translation>Archivos %1 (*.%2)</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copiar</translation>
    </message>
    <message>
        <source>Cluster files, recordings, bundles and logs (%1)</source>
        <translation>Archivos de clúster, grabaciones, paquetes y registros (%1)</translation>
    </message>
    <message>
        <source>Type %1 to confirm</source>
        <translation>Escriba %1 para confirmar</translation>
    </message>
    <message>
        <source>Type %1 to start</source>
        <translation>Escriba %1 para empezar</translation>
    </message>
</context>
<context>
    <name>Duration</name>
    <message>
        <source>expected a number with ms, s, m, h, d or y, such as &quot;15s&quot;</source>
        <translation>se esperaba un número con ms, s, m, h, d o y, como &quot;15s&quot;</translation>
    </message>
    <message>
        <source>longer than 100y</source>
        <translation>más de 100y</translation>
    </message>
    <message>
        <source>the comma could mark thousands or decimals; leave it out or use a point</source>
        <translation>la coma puede separar miles o decimales; omítala o use un punto</translation>
    </message>
</context>
<context>
    <name>Faults</name>
    <message>
        <source>APIs are not deployed</source>
        <translation>API sin desplegar</translation>
    </message>
    <message>
        <source>The gateway&apos;s health checks answer 500 while its version answers 200.</source>
        <translation>Las comprobaciones de estado del gateway responden 500, mientras que su versión responde 200.</translation>
    </message>
    <message>
        <source>Health check wants a login</source>
        <translation>La comprobación de estado pide credenciales</translation>
    </message>
    <message>
        <source>The gateway&apos;s startup check answers 401, as at an older update level.</source>
        <translation>La comprobación de arranque del gateway responde 401, como en un nivel de actualización anterior.</translation>
    </message>
    <message>
        <source>WebSocket ports are closed</source>
        <translation>Puertos WebSocket cerrados</translation>
    </message>
    <message>
        <source>The gateway refuses connections to 9099 and 8099; the rest is well.</source>
        <translation>El gateway rechaza las conexiones al 9099 y al 8099; el resto está bien.</translation>
    </message>
    <message>
        <source>Throttle data is not received</source>
        <translation>No se reciben datos de limitación</translation>
    </message>
    <message>
        <source>The node refuses connections to 9611; its other ports are open.</source>
        <translation>El nodo rechaza las conexiones al 9611; sus demás puertos están abiertos.</translation>
    </message>
    <message>
        <source>Message broker is down</source>
        <translation>Bróker de mensajes caído</translation>
    </message>
    <message>
        <source>The node refuses connections to 5672; its other ports are open.</source>
        <translation>El nodo rechaza las conexiones al 5672; sus demás puertos están abiertos.</translation>
    </message>
    <message>
        <source>Node runs another version</source>
        <translation>El nodo ejecuta otra versión</translation>
    </message>
    <message>
        <source>The node runs 4.5.0, the others 4.6.0.</source>
        <translation>El nodo ejecuta 4.5.0; los demás, 4.6.0.</translation>
    </message>
    <message>
        <source>Certificate has changed</source>
        <translation>El certificado ha cambiado</translation>
    </message>
    <message>
        <source>The node shows another public key than the pinned one.</source>
        <translation>El nodo presenta una clave pública distinta de la fijada.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>Gossip and Delivery</source>
        <translation>Gossip y entrega</translation>
    </message>
    <message>
        <source>Proxy and Ports</source>
        <translation>Proxy y puertos</translation>
    </message>
    <message>
        <source>Versions and Settings</source>
        <translation>Versiones y ajustes</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Acceso</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>Respuestas</translation>
    </message>
    <message>
        <source>Upgrade</source>
        <translation>Actualización</translation>
    </message>
    <message>
        <source>Status is not the expected one</source>
        <translation>El estado no es el esperado</translation>
    </message>
    <message>
        <source>The node&apos;s status says failing where ok is expected; it still answers 200.</source>
        <translation>El estado del nodo indica failing en lugar de ok; sigue respondiendo 200.</translation>
    </message>
    <message>
        <source>Component is down</source>
        <translation>Componente caído</translation>
    </message>
    <message>
        <source>One component of the node&apos;s status is down, with a message.</source>
        <translation>Un componente figura como caído en el estado del nodo, con un mensaje.</translation>
    </message>
    <message>
        <source>Figure is too high</source>
        <translation>Valor demasiado alto</translation>
    </message>
    <message>
        <source>The node&apos;s queue is far over the critical threshold.</source>
        <translation>La cola del nodo supera con mucho el umbral crítico.</translation>
    </message>
    <message>
        <source>Port is closed</source>
        <translation>Puerto cerrado</translation>
    </message>
    <message>
        <source>The node refuses connections to its second port; the first answers.</source>
        <translation>El nodo rechaza las conexiones a su segundo puerto; el primero responde.</translation>
    </message>
    <message>
        <source>Database unreachable from a node</source>
        <translation>Base de datos inaccesible desde un nodo</translation>
    </message>
    <message>
        <source>The thorough readiness answers 500 with the exception; the plain one is 200.</source>
        <translation>El readiness exhaustivo responde 500 con la excepción; el simple, 200.</translation>
    </message>
    <message>
        <source>Redis does not answer</source>
        <translation>Redis no responde</translation>
    </message>
    <message>
        <source>The thorough readiness answers 503: its checks of Redis time out.</source>
        <translation>El readiness exhaustivo responde 503: sus comprobaciones de Redis agotan el tiempo de espera.</translation>
    </message>
    <message>
        <source>Redis refuses connections</source>
        <translation>Redis rechaza las conexiones</translation>
    </message>
    <message>
        <source>The thorough readiness answers 500 with the exception and no list of checks.</source>
        <translation>El readiness exhaustivo responde 500 con la excepción y sin lista de comprobaciones.</translation>
    </message>
    <message>
        <source>One Gitaly shard is down</source>
        <translation>Un shard de Gitaly caído</translation>
    </message>
    <message>
        <source>One of two shards fails, and GitLab still calls itself ready with 200.</source>
        <translation>Falla uno de los dos shards y GitLab sigue declarándose listo con 200.</translation>
    </message>
    <message>
        <source>Node drains</source>
        <translation>Nodo en drenaje</translation>
    </message>
    <message>
        <source>Readiness is 503 for its master check alone; health stays 200.</source>
        <translation>Readiness da 503 solo por su comprobación master; health sigue en 200.</translation>
    </message>
    <message>
        <source>Deploy page is up</source>
        <translation>Página de despliegue activa</translation>
    </message>
    <message>
        <source>Every path answers 200 with an HTML page.</source>
        <translation>Todas las rutas responden 200 con una página HTML.</translation>
    </message>
    <message>
        <source>Address is not on the allow list</source>
        <translation>Dirección fuera de la lista de permitidas</translation>
    </message>
    <message>
        <source>The monitoring paths answer 404, as to an address that is not allowed.</source>
        <translation>Las rutas de supervisión responden 404, como ante una dirección no permitida.</translation>
    </message>
    <message>
        <source>Puma is down</source>
        <translation>Puma caído</translation>
    </message>
    <message>
        <source>Workhorse answers 502 to everything.</source>
        <translation>Workhorse responde 502 a todo.</translation>
    </message>
    <message>
        <source>Workhorse is down</source>
        <translation>Workhorse caído</translation>
    </message>
    <message>
        <source>The node&apos;s own nginx answers 502 to everything.</source>
        <translation>El nginx del propio nodo responde 502 a todo.</translation>
    </message>
    <message>
        <source>The node runs 18.2.0-ee, the others 18.1.1-ee.</source>
        <translation>El nodo ejecuta 18.2.0-ee; los demás, 18.1.1-ee.</translation>
    </message>
    <message>
        <source>Node limits the rate</source>
        <translation>El nodo limita las solicitudes</translation>
    </message>
    <message>
        <source>The node answers 429 to its API; the monitoring paths are exempt.</source>
        <translation>El nodo responde 429 en su API; las rutas de supervisión quedan exentas.</translation>
    </message>
    <message>
        <source>Token is not accepted</source>
        <translation>Token rechazado</translation>
    </message>
    <message>
        <source>The node answers 401 to the token.</source>
        <translation>El nodo responde 401 al token.</translation>
    </message>
    <message>
        <source>Node crashes</source>
        <translation>El nodo se cae</translation>
    </message>
    <message>
        <source>The node refuses connections and leaves its peers&apos; lists.</source>
        <translation>El nodo rechaza las conexiones y desaparece de las listas de los demás.</translation>
    </message>
    <message>
        <source>Node hangs</source>
        <translation>El nodo se cuelga</translation>
    </message>
    <message>
        <source>The node accepts connections and never answers.</source>
        <translation>El nodo acepta conexiones y nunca responde.</translation>
    </message>
    <message>
        <source>The node calls its database unhealthy; its plain ping stays well.</source>
        <translation>El nodo indica que su base de datos falla; el ping simple sigue bien.</translation>
    </message>
    <message>
        <source>File store unreachable from a node</source>
        <translation>Almacén de archivos inaccesible desde un nodo</translation>
    </message>
    <message>
        <source>The node calls its file store unhealthy when asked thoroughly, once a minute.</source>
        <translation>En la consulta exhaustiva, una vez por minuto, el nodo indica que su almacén de archivos falla.</translation>
    </message>
    <message>
        <source>Goroutines leak</source>
        <translation>Fuga de goroutines</translation>
    </message>
    <message>
        <source>The node&apos;s goroutines jump far above its peers&apos; and go on climbing.</source>
        <translation>Las goroutines del nodo se disparan muy por encima de las de los demás y siguen subiendo.</translation>
    </message>
    <message>
        <source>Goroutines over the threshold</source>
        <translation>Goroutines por encima del umbral</translation>
    </message>
    <message>
        <source>The node calls itself unhealthy while database and file store are fine.</source>
        <translation>El nodo se declara en mal estado, aunque la base de datos y el almacén de archivos están bien.</translation>
    </message>
    <message>
        <source>The node runs another minor version: more failing requests and far more goroutines than its peers.</source>
        <translation>El nodo ejecuta otra versión menor: más solicitudes fallidas y muchas más goroutines que los demás.</translation>
    </message>
    <message>
        <source>Configuration differs</source>
        <translation>La configuración difiere</translation>
    </message>
    <message>
        <source>The node&apos;s configuration hash and three of its settings differ.</source>
        <translation>Difieren el hash de configuración del nodo y tres de sus ajustes.</translation>
    </message>
    <message>
        <source>Configuration differs in a secret</source>
        <translation>La configuración difiere en un secreto</translation>
    </message>
    <message>
        <source>The node&apos;s configuration hash differs; everything that can be read is equal.</source>
        <translation>El hash de configuración del nodo difiere; todo lo que se puede leer es igual.</translation>
    </message>
    <message>
        <source>Cluster splits</source>
        <translation>El clúster se divide</translation>
    </message>
    <message>
        <source>The nodes form two islands: each lists only its own members.</source>
        <translation>Los nodos forman dos islas: cada una lista solo a sus miembros.</translation>
    </message>
    <message>
        <source>Clock is off</source>
        <translation>Reloj desfasado</translation>
    </message>
    <message>
        <source>The node&apos;s clock is 90 seconds ahead.</source>
        <translation>El reloj del nodo va 90 segundos adelantado.</translation>
    </message>
    <message>
        <source>Proxy answers 502</source>
        <translation>El proxy responde 502</translation>
    </message>
    <message>
        <source>The proxy reaches no node; the nodes are fine.</source>
        <translation>El proxy no llega a ningún nodo; los nodos están bien.</translation>
    </message>
    <message>
        <source>Node is slow</source>
        <translation>Nodo lento</translation>
    </message>
    <message>
        <source>The node takes 2.4 seconds for each answer.</source>
        <translation>El nodo tarda 2,4 segundos en cada respuesta.</translation>
    </message>
    <message>
        <source>Answers are cut short</source>
        <translation>Respuestas truncadas</translation>
    </message>
    <message>
        <source>The node&apos;s JSON ends in the middle.</source>
        <translation>El JSON del nodo se corta a la mitad.</translation>
    </message>
    <message>
        <source>The node answers 429 to every request.</source>
        <translation>El nodo responde 429 a todas las solicitudes.</translation>
    </message>
    <message>
        <source>Token lacks a permission</source>
        <translation>Al token le falta un permiso</translation>
    </message>
    <message>
        <source>The node answers 403 to what needs a permission.</source>
        <translation>El nodo responde 403 a lo que requiere un permiso.</translation>
    </message>
    <message>
        <source>Messages do not arrive</source>
        <translation>Los mensajes no llegan</translation>
    </message>
    <message>
        <source>Posts on other nodes do not reach this node&apos;s WebSockets. Needs the canary.</source>
        <translation>Los mensajes de otros nodos no llegan a los WebSockets de este. Requiere el canary.</translation>
    </message>
    <message>
        <source>Messages arrive late</source>
        <translation>Los mensajes llegan tarde</translation>
    </message>
    <message>
        <source>Posts on other nodes reach this node&apos;s WebSockets after 2.5 seconds. Needs the canary.</source>
        <translation>Los mensajes de otros nodos tardan 2,5 segundos en llegar a los WebSockets de este. Requiere el canary.</translation>
    </message>
    <message>
        <source>File store not shared</source>
        <translation>Almacén de archivos no compartido</translation>
    </message>
    <message>
        <source>The node keeps files on a disk of its own: nobody else reads them. Needs the canary.</source>
        <translation>El nodo guarda los archivos en un disco propio: nadie más los lee. Requiere el canary.</translation>
    </message>
    <message>
        <source>WebSockets refused</source>
        <translation>WebSockets rechazados</translation>
    </message>
    <message>
        <source>The node answers 400 to each WebSocket.</source>
        <translation>El nodo responde 400 a cada WebSocket.</translation>
    </message>
    <message>
        <source>Node does not hear a peer</source>
        <translation>El nodo no oye a otro</translation>
    </message>
    <message>
        <source>The node holds the next one for dead and drops it; that one still lists it.</source>
        <translation>El nodo da por muerto al siguiente y lo descarta; este aún lo tiene en su lista.</translation>
    </message>
    <message>
        <source>Node is cut off</source>
        <translation>Nodo aislado</translation>
    </message>
    <message>
        <source>The node lists only itself; the others hold it for dead and drop it.</source>
        <translation>El nodo solo se lista a sí mismo; los demás lo dan por muerto y lo descartan.</translation>
    </message>
    <message>
        <source>Node is suspected</source>
        <translation>Nodo bajo sospecha</translation>
    </message>
    <message>
        <source>The node&apos;s peers suspect it again and again in gossip; all still list it.</source>
        <translation>Los demás sospechan del nodo una y otra vez en gossip; todos lo mantienen en su lista.</translation>
    </message>
    <message>
        <source>Gossip port is closed</source>
        <translation>Puerto de gossip cerrado</translation>
    </message>
    <message>
        <source>The node refuses connections to its gossip port; everything else is well.</source>
        <translation>El nodo rechaza las conexiones a su puerto de gossip; todo lo demás está bien.</translation>
    </message>
    <message>
        <source>Node left the cluster</source>
        <translation>El nodo salió del clúster</translation>
    </message>
    <message>
        <source>The node said goodbye to its peers: nobody lists it, and it still answers.</source>
        <translation>El nodo anunció su salida a los demás: nadie lo lista, pero sigue respondiendo.</translation>
    </message>
    <message>
        <source>Proxy leaves out a node</source>
        <translation>El proxy omite un nodo</translation>
    </message>
    <message>
        <source>The proxy sends nothing to the node, which is fine.</source>
        <translation>El proxy no envía nada al nodo, aunque este funciona bien.</translation>
    </message>
    <message>
        <source>Node does not start</source>
        <translation>El nodo no arranca</translation>
    </message>
    <message>
        <source>The node&apos;s next start fails: it goes on refusing connections.</source>
        <translation>El próximo arranque del nodo falla: sigue rechazando las conexiones.</translation>
    </message>
    <message>
        <source>Old version stays installed</source>
        <translation>Sigue instalada la versión anterior</translation>
    </message>
    <message>
        <source>After its upgrade the node starts with the version that it had before.</source>
        <translation>Tras la actualización, el nodo arranca con la versión que tenía antes.</translation>
    </message>
    <message>
        <source>Configuration is not copied</source>
        <translation>La configuración no se copia</translation>
    </message>
    <message>
        <source>The node&apos;s next start or reload reads an old configuration file: its hash and two of its settings differ.</source>
        <translation>En el próximo arranque o recarga, el nodo lee un archivo de configuración antiguo: difieren su hash y dos ajustes.</translation>
    </message>
    <message>
        <source>Migrations take long</source>
        <translation>Migraciones lentas</translation>
    </message>
    <message>
        <source>As the first with a newer version, the node refuses connections for two minutes.</source>
        <translation>Al ser el primero con una versión más reciente, el nodo rechaza las conexiones durante dos minutos.</translation>
    </message>
    <message>
        <source>Proxy still uses a drained node</source>
        <translation>El proxy aún usa un nodo drenado</translation>
    </message>
    <message>
        <source>The proxy was not reloaded: it goes on sending requests to the node although it is drained.</source>
        <translation>No se recargó el proxy: sigue enviando solicitudes al nodo, aunque está drenado.</translation>
    </message>
    <message>
        <source>Proxy fails some requests</source>
        <translation>Algunas solicitudes fallan en el proxy</translation>
    </message>
    <message>
        <source>The proxy answers every third request with 502; the nodes are fine.</source>
        <translation>El proxy responde 502 a una de cada tres solicitudes; los nodos están bien.</translation>
    </message>
    <message>
        <source>Proxy leads elsewhere</source>
        <translation>El proxy dirige a otro sitio</translation>
    </message>
    <message>
        <source>The proxy leads to a server of another cluster.</source>
        <translation>El proxy dirige a un servidor de otro clúster.</translation>
    </message>
    <message>
        <source>Licence missing on a node</source>
        <translation>Falta la licencia en un nodo</translation>
    </message>
    <message>
        <source>The node has no licence; the others have one.</source>
        <translation>El nodo no tiene licencia; los demás, sí.</translation>
    </message>
    <message>
        <source>Nodes run in containers</source>
        <translation>Nodos en contenedores</translation>
    </message>
    <message>
        <source>All nodes list each other at inner addresses and names. Nothing is wrong.</source>
        <translation>Todos los nodos se listan entre sí con direcciones y nombres internos. No hay ningún problema.</translation>
    </message>
    <message>
        <source>Node answers with web pages</source>
        <translation>El nodo responde con páginas web</translation>
    </message>
    <message>
        <source>The node answers every question with the same web page.</source>
        <translation>El nodo responde a todo con la misma página web.</translation>
    </message>
    <message>
        <source>Log has no end</source>
        <translation>Log interminable</translation>
    </message>
    <message>
        <source>The node&apos;s log goes on for ever when it is downloaded.</source>
        <translation>La descarga del log del nodo no termina nunca.</translation>
    </message>
    <message>
        <source>Application is faulty</source>
        <translation>Aplicación defectuosa</translation>
    </message>
    <message>
        <source>The node is not ready and names one faulty composite application.</source>
        <translation>El nodo no está listo y señala una aplicación compuesta defectuosa.</translation>
    </message>
    <message>
        <source>Not ready without a reason</source>
        <translation>No está listo, sin motivo</translation>
    </message>
    <message>
        <source>The node&apos;s health answers 500 with nothing in it.</source>
        <translation>El health del nodo responde 500 sin contenido.</translation>
    </message>
    <message>
        <source>Application is missing</source>
        <translation>Falta una aplicación</translation>
    </message>
    <message>
        <source>The node is ready and lacks an application that the others have.</source>
        <translation>El nodo está listo, pero le falta una aplicación que los demás tienen.</translation>
    </message>
    <message>
        <source>Probe port is closed</source>
        <translation>Puerto de sondeo cerrado</translation>
    </message>
    <message>
        <source>The node refuses connections to its internal port; its traffic port is open.</source>
        <translation>El nodo rechaza las conexiones a su puerto interno; el de tráfico está abierto.</translation>
    </message>
    <message>
        <source>No liveness path</source>
        <translation>Sin ruta de liveness</translation>
    </message>
    <message>
        <source>The node&apos;s liveness answers 404, as in versions 4.0 and 4.1.</source>
        <translation>El liveness del nodo responde 404, como en las versiones 4.0 y 4.1.</translation>
    </message>
    <message>
        <source>Node restarts and deploys</source>
        <translation>El nodo se reinicia y despliega</translation>
    </message>
    <message>
        <source>The node restarts, and is not ready for 15 seconds after its first answer.</source>
        <translation>El nodo se reinicia y no está listo hasta 15 segundos después de su primera respuesta.</translation>
    </message>
    <message>
        <source>The node runs 4.3.0, the others 4.2.0.</source>
        <translation>El nodo ejecuta 4.3.0; los demás, 4.2.0.</translation>
    </message>
    <message>
        <source>Metrics are off</source>
        <translation>Métricas desactivadas</translation>
    </message>
    <message>
        <source>The node&apos;s metrics answer 404, as without the flag that starts them.</source>
        <translation>Las métricas del nodo responden 404, como cuando falta la opción que las activa.</translation>
    </message>
    <message>
        <source>Login is not accepted</source>
        <translation>Inicio de sesión rechazado</translation>
    </message>
    <message>
        <source>The node&apos;s management answers 401 to the login.</source>
        <translation>La administración del nodo responde 401 al inicio de sesión.</translation>
    </message>
    <message>
        <source>Health answers 503: the node cannot connect to its database.</source>
        <translation>Health responde 503: el nodo no puede conectarse a su base de datos.</translation>
    </message>
    <message>
        <source>Migrations are pending</source>
        <translation>Migraciones pendientes</translation>
    </message>
    <message>
        <source>Health answers 503: the node calls its database initializing.</source>
        <translation>Health responde 503: el nodo indica que su base de datos se está inicializando.</translation>
    </message>
    <message>
        <source>Registry is down</source>
        <translation>Registro caído</translation>
    </message>
    <message>
        <source>Health answers 503: the registry refuses connections.</source>
        <translation>Health responde 503: el registro rechaza las conexiones.</translation>
    </message>
    <message>
        <source>No registry is configured</source>
        <translation>Ningún registro configurado</translation>
    </message>
    <message>
        <source>Health answers 503 as on a fresh installation without a registry.</source>
        <translation>Health responde 503, como en una instalación nueva sin registro.</translation>
    </message>
    <message>
        <source>Registry&apos;s TLS fails</source>
        <translation>Falla el TLS del registro</translation>
    </message>
    <message>
        <source>Health answers 503: no TLS connection to the registry.</source>
        <translation>Health responde 503: no hay conexión TLS con el registro.</translation>
    </message>
    <message>
        <source>Clair is down</source>
        <translation>Clair caído</translation>
    </message>
    <message>
        <source>Health answers 503 for the scanner alone.</source>
        <translation>Health responde 503 solo por el escáner.</translation>
    </message>
    <message>
        <source>LDAP refuses the login</source>
        <translation>LDAP rechaza el inicio de sesión</translation>
    </message>
    <message>
        <source>Health answers 503: the directory does not accept the node&apos;s credentials.</source>
        <translation>Health responde 503: el directorio no acepta las credenciales del nodo.</translation>
    </message>
    <message>
        <source>Page instead of an answer</source>
        <translation>Página en lugar de respuesta</translation>
    </message>
    <message>
        <source>Every path answers 404 with an HTML page, as before version 2.3.</source>
        <translation>Todas las rutas responden 404 con una página HTML, como antes de la versión 2.3.</translation>
    </message>
    <message>
        <source>Health is slow</source>
        <translation>Health lento</translation>
    </message>
    <message>
        <source>Health takes 6.7 seconds, as on a busy machine; the ping is quick.</source>
        <translation>Health tarda 6,7 segundos, como en una máquina cargada; el ping es rápido.</translation>
    </message>
    <message>
        <source>The node runs 2.4.2, the others 2.4.3.</source>
        <translation>El nodo ejecuta 2.4.2; los demás, 2.4.3.</translation>
    </message>
    <message>
        <source>The node answers 401 to the application token.</source>
        <translation>El nodo responde 401 al token de aplicación.</translation>
    </message>
    <message>
        <source>Every port of the node refuses connections.</source>
        <translation>Todos los puertos del nodo rechazan las conexiones.</translation>
    </message>
    <message>
        <source>Gateway hangs</source>
        <translation>El gateway se cuelga</translation>
    </message>
    <message>
        <source>8243 and 8280 accept connections and never answer; the other ports work.</source>
        <translation>El 8243 y el 8280 aceptan conexiones y nunca responden; los demás puertos funcionan.</translation>
    </message>
    <message>
        <source>Database hangs for a node</source>
        <translation>Base de datos colgada para un nodo</translation>
    </message>
    <message>
        <source>The node answers only what it has in memory; its plain ping stays well.</source>
        <translation>El nodo solo responde con lo que tiene en memoria; su ping simple sigue bien.</translation>
    </message>
    <message>
        <source>File store hangs for a node</source>
        <translation>Almacén de archivos colgado para un nodo</translation>
    </message>
    <message>
        <source>The node never finishes its thorough health check, nor an upload.</source>
        <translation>El nodo nunca termina su comprobación exhaustiva ni una subida.</translation>
    </message>
    <message>
        <source>Token has the Viewer role</source>
        <translation>El token tiene el rol Viewer</translation>
    </message>
    <message>
        <source>The node hides the job settings, which only system administrators see.</source>
        <translation>El nodo oculta los ajustes de tareas, que solo ven los administradores del sistema.</translation>
    </message>
    <message>
        <source>SiteURL names another host</source>
        <translation>SiteURL indica otro host</translation>
    </message>
    <message>
        <source>All nodes expect another address than the proxy&apos;s, and refuse browsers&apos; WebSockets.</source>
        <translation>Todos los nodos esperan una dirección distinta de la del proxy y rechazan los WebSockets de los navegadores.</translation>
    </message>
    <message>
        <source>Plugin fails</source>
        <translation>Falla un plugin</translation>
    </message>
    <message>
        <source>A plugin fails to start on the node.</source>
        <translation>Un plugin no arranca en el nodo.</translation>
    </message>
    <message>
        <source>Plugin missing on a node</source>
        <translation>Falta un plugin en un nodo</translation>
    </message>
    <message>
        <source>The node lacks a plugin that the others have.</source>
        <translation>Al nodo le falta un plugin que los demás tienen.</translation>
    </message>
    <message>
        <source>Node restarts and fails</source>
        <translation>El nodo se reinicia y falla</translation>
    </message>
    <message>
        <source>The node restarts now and does not come up. Its log says why.</source>
        <translation>El nodo se reinicia ahora y no arranca. Su registro dice por qué.</translation>
    </message>
    <message>
        <source>Primary database is down</source>
        <translation>La base de datos primaria cae</translation>
    </message>
    <message>
        <source>db1 refuses connections, and every node loses its database.</source>
        <translation>db1 rechaza las conexiones y todos los nodos pierden su base de datos.</translation>
    </message>
    <message>
        <source>A session blocks the database</source>
        <translation>Una sesión bloquea la base de datos</translation>
    </message>
    <message>
        <source>An open transaction on db1 makes other statements wait.</source>
        <translation>Una transacción abierta en db1 hace esperar a otras sentencias.</translation>
    </message>
    <message>
        <source>Database connections are used up</source>
        <translation>Se agotan las conexiones a la base de datos</translation>
    </message>
    <message>
        <source>db1 has no free connections.</source>
        <translation>db1 no tiene conexiones libres.</translation>
    </message>
    <message>
        <source>Replica pauses its replay</source>
        <translation>La réplica pausa la reproducción</translation>
    </message>
    <message>
        <source>db2 falls behind, while the nodes report no problem.</source>
        <translation>db2 se retrasa mientras los nodos no informan de ningún problema.</translation>
    </message>
    <message>
        <source>Replica is down</source>
        <translation>La réplica cae</translation>
    </message>
    <message>
        <source>db2 refuses connections; the nodes read from db1.</source>
        <translation>db2 rechaza las conexiones; los nodos leen de db1.</translation>
    </message>
    <message>
        <source>A session locks the posts table</source>
        <translation>Una sesión bloquea la tabla posts</translation>
    </message>
    <message>
        <source>Reading and writing posts fails on all nodes, while their pings succeed.</source>
        <translation>La lectura y la escritura de mensajes fallan en todos los nodos, aunque responden al ping.</translation>
    </message>
    <message>
        <source>Requests fail on all nodes</source>
        <translation>Las solicitudes fallan en todos los nodos</translation>
    </message>
    <message>
        <source>Most user requests fail on all nodes, and nothing shows why.</source>
        <translation>La mayoría de las solicitudes de los usuarios fallan en todos los nodos, sin causa visible.</translation>
    </message>
    <message>
        <source>Database and Disks</source>
        <translation>Base de datos y discos</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Servicios</translation>
    </message>
    <message>
        <source>S3 is down</source>
        <translation>S3 cae</translation>
    </message>
    <message>
        <source>All nodes switch to S3, where uploads and downloads fail.</source>
        <translation>Todos los nodos pasan a S3, donde fallan las subidas y las descargas.</translation>
    </message>
    <message>
        <source>Posting fails, while reading and the health check still work.</source>
        <translation>Publicar falla, pero la lectura y la comprobación de estado siguen funcionando.</translation>
    </message>
    <message>
        <source>Search engine is down</source>
        <translation>El motor de búsqueda cae</translation>
    </message>
    <message>
        <source>Searches fall back to the database.</source>
        <translation>Las búsquedas recurren a la base de datos.</translation>
    </message>
    <message>
        <source>LDAP server is down</source>
        <translation>El servidor LDAP cae</translation>
    </message>
    <message>
        <source>Every login fails as if its password were wrong.</source>
        <translation>Todos los inicios de sesión fallan como si la contraseña fuera incorrecta.</translation>
    </message>
    <message>
        <source>Sign-on provider is down</source>
        <translation>El proveedor de SSO cae</translation>
    </message>
    <message>
        <source>Logins with OpenID fail at their last step.</source>
        <translation>Los inicios de sesión con OpenID fallan en el último paso.</translation>
    </message>
    <message>
        <source>Mail server is down</source>
        <translation>El servidor de correo cae</translation>
    </message>
    <message>
        <source>No mail goes out. Only the log shows it.</source>
        <translation>No sale ningún correo. Solo se ve en el registro.</translation>
    </message>
    <message>
        <source>Push proxy is down</source>
        <translation>El proxy push cae</translation>
    </message>
    <message>
        <source>No push notification goes out.</source>
        <translation>No sale ninguna notificación push.</translation>
    </message>
    <message>
        <source>Search is slow</source>
        <translation>La búsqueda es lenta</translation>
    </message>
    <message>
        <source>The search query takes 8 seconds.</source>
        <translation>La consulta de búsqueda tarda 8 segundos.</translation>
    </message>
    <message>
        <source>File store is slow</source>
        <translation>El almacén de archivos es lento</translation>
    </message>
    <message>
        <source>Uploads take 9 seconds, and downloads 6.</source>
        <translation>Las subidas tardan 9 segundos y las descargas, 6.</translation>
    </message>
    <message>
        <source>Plugin is slow</source>
        <translation>Un plugin es lento</translation>
    </message>
    <message>
        <source>A plugin holds up every post for 3 seconds.</source>
        <translation>Un plugin retrasa cada mensaje 3 segundos.</translation>
    </message>
    <message>
        <source>A bot floods the nodes</source>
        <translation>Un bot satura los nodos</translation>
    </message>
    <message>
        <source>Channels are read eleven times as often, and all users wait.</source>
        <translation>Los canales se leen once veces más y todos los usuarios esperan.</translation>
    </message>
    <message>
        <source>Somebody guesses passwords</source>
        <translation>Alguien intenta adivinar contraseñas</translation>
    </message>
    <message>
        <source>Most logins fail, but users log in as usual. Nothing is broken.</source>
        <translation>La mayoría de los intentos fallan, pero los usuarios inician sesión con normalidad. No hay ninguna avería.</translation>
    </message>
    <message>
        <source>New version breaks uploads</source>
        <translation>La nueva versión impide subir archivos</translation>
    </message>
    <message>
        <source>Once a node is upgraded, every upload fails on it.</source>
        <translation>Al actualizar un nodo, todas las subidas fallan en él.</translation>
    </message>
    <message>
        <source>New version slows posting</source>
        <translation>La nueva versión ralentiza la publicación</translation>
    </message>
    <message>
        <source>Once a node is upgraded, posting takes five times as long on it.</source>
        <translation>Al actualizar un nodo, publicar tarda en él cinco veces más.</translation>
    </message>
    <message>
        <source>New version leaks goroutines</source>
        <translation>La nueva versión tiene una fuga de goroutines</translation>
    </message>
    <message>
        <source>Once a node is upgraded, its goroutines rise steadily.</source>
        <translation>Al actualizar un nodo, sus goroutines no dejan de aumentar.</translation>
    </message>
</context>
<context>
    <name>GuideRuns</name>
    <message>
        <source>No connection to %1. That does not stop the command; Rollcall keeps trying to get its result.</source>
        <translation>Sin conexión con %1. Eso no detiene el comando; Rollcall sigue intentando obtener su resultado.</translation>
    </message>
    <message>
        <source>Stopping the command on %1…</source>
        <translation>Deteniendo el comando en %1…</translation>
    </message>
    <message>
        <source>Running command %1 of %2 on %3…</source>
        <translation>Ejecutando el comando %1 de %2 en %3…</translation>
    </message>
    <message>
        <source>Stop the command…</source>
        <translation>Detener el comando…</translation>
    </message>
    <message>
        <source>Stop waiting…</source>
        <translation>Dejar de esperar…</translation>
    </message>
    <message>
        <source>Run the remaining commands…</source>
        <translation>Ejecutar los comandos restantes…</translation>
    </message>
    <message>
        <source>Run this step again…</source>
        <translation>Volver a ejecutar este paso…</translation>
    </message>
    <message>
        <source>Run this step…</source>
        <translation>Ejecutar este paso…</translation>
    </message>
    <message>
        <source>Run in a terminal…</source>
        <translation>Ejecutar en un terminal…</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Reanudar</translation>
    </message>
    <message>
        <source>Run on %1…</source>
        <translation>Ejecutar en %1…</translation>
    </message>
    <message>
        <source>Do it in the rehearsal</source>
        <translation>Hacerlo en el ensayo</translation>
    </message>
    <message>
        <source>Yes, confirm</source>
        <translation>Sí, confirmar</translation>
    </message>
    <message>
        <source>Check the output</source>
        <translation>Comprobar la salida</translation>
    </message>
    <message>
        <source>No, or don&apos;t know: pause</source>
        <translation>No, o no lo sé: pausar</translation>
    </message>
    <message>
        <source>Override “%1”…</source>
        <translation>Omitir «%1»…</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>En espera</translation>
    </message>
    <message>
        <source>Pause the rollout…</source>
        <translation>Pausar el despliegue…</translation>
    </message>
    <message>
        <source>Drain %1…</source>
        <translation>Retirar %1…</translation>
    </message>
</context>
<context>
    <name>GuideSections</name>
    <message>
        <source>See %1</source>
        <translation>Consulte %1</translation>
    </message>
    <message>
        <source>%1 (newest patch)</source>
        <translation>%1 (último parche)</translation>
    </message>
    <message>
        <source>Plan %1 first</source>
        <translation>Planificar primero %1</translation>
    </message>
    <message>
        <source>Make the first stage the wanted version</source>
        <translation>Usar la primera etapa como versión de destino</translation>
    </message>
    <message numerus="yes">
        <source>Path in %n stage(s)</source>
        <translation>
            <numerusform>Ruta en %n etapa</numerusform>
            <numerusform>Ruta en %n etapas</numerusform>
        </translation>
    </message>
    <message>
        <source>Checks that passed (%1)</source>
        <translation>Comprobaciones superadas (%1)</translation>
    </message>
    <message>
        <source>To answer the unknown checks</source>
        <translation>Para resolver las comprobaciones sin resultado</translation>
    </message>
    <message>
        <source>Run these commands, which change nothing, and paste what they print.</source>
        <translation>Ejecute estos comandos, que no modifican nada, y pegue su salida.</translation>
    </message>
    <message>
        <source>Output from %1</source>
        <translation>Salida de %1</translation>
    </message>
    <message>
        <source>Use for the checks</source>
        <translation>Usar en las comprobaciones</translation>
    </message>
    <message>
        <source>Steps (%1)</source>
        <translation>Pasos (%1)</translation>
    </message>
    <message>
        <source>Proven</source>
        <translation>Verificado</translation>
    </message>
    <message>
        <source>Confirmed by %1, not proven</source>
        <translation>Confirmado por %1, sin verificar</translation>
    </message>
    <message>
        <source>Confirmed, not proven</source>
        <translation>Confirmado, sin verificar</translation>
    </message>
    <message>
        <source>Not yet</source>
        <translation>Aún no</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Desconocido</translation>
    </message>
    <message>
        <source>Overridden by %1 at %2: %3</source>
        <translation>Omitido por %1 (%2): %3</translation>
    </message>
    <message>
        <source>Conditions from earlier steps that no longer hold</source>
        <translation>Condiciones de pasos anteriores que ya no se cumplen</translation>
    </message>
    <message>
        <source>Done when</source>
        <translation>Termina cuando</translation>
    </message>
    <message>
        <source>Expected: %1</source>
        <translation>Se espera: %1</translation>
    </message>
    <message>
        <source>seen %1 ago</source>
        <translation>visto hace %1</translation>
    </message>
    <message>
        <source>Paste the output here</source>
        <translation>Pegue aquí la salida</translation>
    </message>
    <message>
        <source>Soak time: %1 left</source>
        <translation>Tiempo de observación restante: %1</translation>
    </message>
    <message>
        <source>Any critical finding starts it again.</source>
        <translation>Cualquier hallazgo crítico lo reinicia.</translation>
    </message>
    <message>
        <source>Overridden (%1)</source>
        <translation>Omitidas (%1)</translation>
    </message>
    <message>
        <source>By %1 at %2</source>
        <translation>Por %1 (%2)</translation>
    </message>
    <message>
        <source>Confirmed by people, not proven (%1)</source>
        <translation>Confirmadas a mano, sin verificar (%1)</translation>
    </message>
    <message>
        <source>How long each node was away</source>
        <translation>Tiempo fuera de servicio de cada nodo</translation>
    </message>
    <message>
        <source>%1: out of the proxy for %2, stopped for %3</source>
        <translation>%1: fuera del proxy durante %2, detenido durante %3</translation>
    </message>
    <message>
        <source>%1: still away. Out of the proxy for %2 so far, stopped for %3</source>
        <translation>%1: sigue fuera de servicio. Lleva %2 fuera del proxy; detenido durante %3</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Pasos</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 a %2</translation>
    </message>
    <message>
        <source>Not finished</source>
        <translation>Sin terminar</translation>
    </message>
    <message>
        <source>“%1” was interrupted.</source>
        <translation>Se interrumpió «%1».</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>all steps are done</source>
        <translation>se completaron todos los pasos</translation>
    </message>
    <message>
        <source>Started: %1</source>
        <translation>Inicio: %1</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Continuar</translation>
    </message>
    <message>
        <source>Continues where it stopped; nothing that was proven is lost</source>
        <translation>Continúa donde se detuvo; no se pierde nada de lo verificado</translation>
    </message>
    <message>
        <source>Set aside</source>
        <translation>Archivar</translation>
    </message>
    <message>
        <source>No longer offers it; the journal is kept</source>
        <translation>Deja de ofrecerlo; el diario se conserva</translation>
    </message>
    <message>
        <source>Still to be undone, in this order</source>
        <translation>Queda por deshacer, en este orden</translation>
    </message>
    <message>
        <source>Nothing.</source>
        <translation>Nada.</translation>
    </message>
    <message>
        <source>Only the first %1 are listed.</source>
        <translation>Solo se muestran los primeros %1 elementos.</translation>
    </message>
    <message>
        <source>I have read the notes; plan it anyway</source>
        <translation>He leído las notas; planificar igualmente</translation>
    </message>
    <message>
        <source>Check the hosts over ssh</source>
        <translation>Comprobar los hosts por ssh</translation>
    </message>
    <message>
        <source>Safe while</source>
        <translation>Seguro mientras</translation>
    </message>
    <message>
        <source>This needs new output, or an override.</source>
        <translation>Hace falta una salida nueva, u omitirlo.</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Pregunta</translation>
    </message>
    <message>
        <source>What users experienced</source>
        <translation>Lo que notaron los usuarios</translation>
    </message>
    <message>
        <source>What undoing does not bring back</source>
        <translation>Lo que no se recupera al deshacer</translation>
    </message>
    <message>
        <source>What will happen</source>
        <translation>Qué va a ocurrir</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n check(s) passed</source>
        <translation>
            <numerusform>%1 de %n comprobación superada</numerusform>
            <numerusform>%1 de %n comprobaciones superadas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) to fix before you start</source>
        <translation>
            <numerusform>%n problema que resolver antes de empezar</numerusform>
            <numerusform>%n problemas que resolver antes de empezar</numerusform>
        </translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>Volver a comprobar</translation>
    </message>
    <message>
        <source>Does this apply to your cluster: %1?</source>
        <translation>¿Se aplica esto a su clúster: %1?</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Sí</translation>
    </message>
    <message>
        <source>No</source>
        <translation>No</translation>
    </message>
    <message numerus="yes">
        <source>%n question(s)</source>
        <translation>
            <numerusform>%n pregunta</numerusform>
            <numerusform>%n preguntas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more answered from your cluster</source>
        <translation>
            <numerusform>Su clúster respondió %n más</numerusform>
            <numerusform>Su clúster respondió %n más</numerusform>
        </translation>
    </message>
    <message>
        <source>Answered from your cluster (%1)</source>
        <translation>Respondidas por su clúster (%1)</translation>
    </message>
    <message>
        <source>No plugin is running, other than those that this upgrade updates.</source>
        <translation>No hay plugins activos, salvo los que incluye esta actualización.</translation>
    </message>
    <message>
        <source>Plugins to check: %1</source>
        <translation>Plugins que revisar: %1</translation>
    </message>
    <message>
        <source>There are no FIPS builds before 11.0.</source>
        <translation>No hay compilaciones FIPS anteriores a la 11.0.</translation>
    </message>
    <message>
        <source>Checks that failed (%1)</source>
        <translation>Comprobaciones fallidas (%1)</translation>
    </message>
    <message>
        <source>Checks with a warning (%1)</source>
        <translation>Comprobaciones con advertencia (%1)</translation>
    </message>
    <message>
        <source>Could not be checked (%1)</source>
        <translation>No se pudo comprobar (%1)</translation>
    </message>
    <message>
        <source>How this was proven</source>
        <translation>Cómo se ha demostrado</translation>
    </message>
    <message>
        <source>How to undo this step</source>
        <translation>Cómo deshacer este paso</translation>
    </message>
    <message>
        <source>It decides what can be undone.</source>
        <translation>De ello depende qué se puede deshacer.</translation>
    </message>
    <message>
        <source>Something may be worse. Finding out takes up to three minutes.</source>
        <translation>Algo puede haber empeorado. Averiguarlo lleva hasta tres minutos.</translation>
    </message>
    <message>
        <source>Inconclusive comparisons (%1)</source>
        <translation>Comparaciones no concluyentes (%1)</translation>
    </message>
</context>
<context>
    <name>GuideSoak</name>
    <message>
        <source>Are the new settings as good as the old?</source>
        <translation>¿Funcionan los nuevos ajustes tan bien como los anteriores?</translation>
    </message>
    <message>
        <source>Is the new version as good as the old?</source>
        <translation>¿Funciona la nueva versión tan bien como la anterior?</translation>
    </message>
    <message>
        <source>Requests of the last %1</source>
        <translation>Solicitudes desde hace %1</translation>
    </message>
    <message>
        <source>On hold</source>
        <translation>En espera</translation>
    </message>
</context>
<context>
    <name>GuideWords</name>
    <message>
        <source>Rolling upgrade</source>
        <translation>Actualización gradual</translation>
    </message>
    <message>
        <source>Upgrade with downtime</source>
        <translation>Actualización con interrupción</translation>
    </message>
    <message>
        <source>Configuration change</source>
        <translation>Cambio de configuración</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Reinicio</translation>
    </message>
    <message>
        <source>Add a node</source>
        <translation>Añadir un nodo</translation>
    </message>
    <message>
        <source>Remove a node</source>
        <translation>Quitar un nodo</translation>
    </message>
    <message>
        <source>Capture a fault in the logs</source>
        <translation>Capturar un fallo en los logs</translation>
    </message>
    <message>
        <source>Check for high availability</source>
        <translation>Comprobar la alta disponibilidad</translation>
    </message>
    <message>
        <source>As the settings need it</source>
        <translation>Según requieran los ajustes</translation>
    </message>
    <message>
        <source>One node at a time</source>
        <translation>Nodo por nodo</translation>
    </message>
    <message>
        <source>All but one together</source>
        <translation>Todos a la vez, menos uno</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Recarga</translation>
    </message>
    <message>
        <source>Reload, configuration in the database</source>
        <translation>Recarga, configuración en la base de datos</translation>
    </message>
    <message>
        <source>Restart, configuration in the database</source>
        <translation>Reinicio, configuración en la base de datos</translation>
    </message>
    <message>
        <source>Stop all nodes</source>
        <translation>Detener todos los nodos</translation>
    </message>
    <message>
        <source>Stop all nodes, configuration in the database</source>
        <translation>Detener todos los nodos, configuración en la base de datos</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Pasos</translation>
    </message>
    <message>
        <source>On this computer:</source>
        <translation>En este equipo:</translation>
    </message>
    <message>
        <source>On %1:</source>
        <translation>En %1:</translation>
    </message>
    <message>
        <source>Checks that did not pass</source>
        <translation>Comprobaciones no superadas</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Step %1 of %2</source>
        <translation>Paso %1 de %2</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 a %2</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Notas</translation>
    </message>
    <message>
        <source>Backup</source>
        <translation>Copia</translation>
    </message>
    <message>
        <source>Download</source>
        <translation>Descargar</translation>
    </message>
    <message>
        <source>Drain</source>
        <translation>Retirar</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Detener</translation>
    </message>
    <message>
        <source>Install</source>
        <translation>Instalar</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Iniciar</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Reincorporar</translation>
    </message>
    <message>
        <source>Soak</source>
        <translation>Observar</translation>
    </message>
    <message>
        <source>Verify</source>
        <translation>Verificar</translation>
    </message>
    <message>
        <source>Clean up</source>
        <translation>Limpiar</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>Esquema</translation>
    </message>
    <message>
        <source>Database failover</source>
        <translation>Conmutación de la base de datos</translation>
    </message>
    <message>
        <source>Only one node</source>
        <translation>Solo un nodo</translation>
    </message>
    <message>
        <source>Configuration repair</source>
        <translation>Reparación de la configuración</translation>
    </message>
    <message>
        <source>Variables</source>
        <translation>Variables</translation>
    </message>
    <message>
        <source>Prepare</source>
        <translation>Preparar</translation>
    </message>
    <message>
        <source>Configure</source>
        <translation>Configurar</translation>
    </message>
    <message>
        <source>All but one together, with downtime</source>
        <translation>Todos a la vez, menos uno, con interrupción</translation>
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
        <translation>Los %1 nodos de los %2 clústeres están en buen estado.</translation>
    </message>
    <message>
        <source>No alarms in %1 clusters.</source>
        <translation>Sin alarmas en %1 clústeres.</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n nodo</numerusform>
            <numerusform>%n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was recorded before %1.</source>
        <translation>No se grabó nada antes de este momento: %1.</translation>
    </message>
    <message>
        <source>Nothing was recorded from %1 to %2.</source>
        <translation>No se grabó nada de %1 a %2.</translation>
    </message>
    <message numerus="yes">
        <source>%n problem(s) not confirmed yet</source>
        <translation>
            <numerusform>%n problema aún sin confirmar</numerusform>
            <numerusform>%n problemas aún sin confirmar</numerusform>
        </translation>
    </message>
    <message>
        <source>Checked %1 of %2</source>
        <translation>Comprobado: %1 de %2</translation>
    </message>
    <message>
        <source>Since %1</source>
        <translation>Desde %1</translation>
    </message>
    <message numerus="yes">
        <source>%n more problem(s)</source>
        <translation>
            <numerusform>%n problema más</numerusform>
            <numerusform>%n problemas más</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 earlier</source>
        <translation>%1 antes</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>hace %1</translation>
    </message>
    <message>
        <source>%1 requests a second</source>
        <translation>%1 solicitudes por segundo</translation>
    </message>
</context>
<context>
    <name>HostConsent</name>
    <message>
        <source>Read files on the nodes&apos; machines?</source>
        <translation>¿Leer archivos en las máquinas de los nodos?</translation>
    </message>
    <message>
        <source>Rollcall can log in with your own ssh keys and run the commands below. They only read. If you decline, it goes on without them.</source>
        <translation>Rollcall puede iniciar sesión con sus claves ssh y ejecutar los comandos siguientes. Solo leen. Si lo rechaza, continúa sin ellos.</translation>
    </message>
    <message>
        <source>&amp;Agree</source>
        <translation>&amp;Autorizar</translation>
    </message>
    <message>
        <source>&amp;Without Them</source>
        <translation>&amp;Sin ellos</translation>
    </message>
    <message>
        <source>This holds until Rollcall ends</source>
        <translation>Válido hasta que se cierre Rollcall</translation>
    </message>
    <message>
        <source>Your consent could not be saved, so you will be asked again.</source>
        <translation>No se pudo guardar su autorización, así que se le volverá a pedir.</translation>
    </message>
    <message>
        <source>Those marked [automatic] run by themselves, some also while all is well.</source>
        <translation>Los marcados con [automatic] se ejecutan solos, algunos también cuando todo va bien.</translation>
    </message>
</context>
<context>
    <name>IncidentTimeline</name>
    <message>
        <source>%1 from %2 to %3 (%4)</source>
        <translation>%1 de %2 a %3 (%4)</translation>
    </message>
    <message>
        <source>Gone</source>
        <translation>Ausente</translation>
    </message>
    <message>
        <source>now</source>
        <translation>ahora</translation>
    </message>
    <message>
        <source>Open the whole time: %1</source>
        <translation>Abierto todo el tiempo: %1</translation>
    </message>
    <message numerus="yes">
        <source>Occurred %n time(s) since %1, gone for %2 of %3</source>
        <translation>
            <numerusform>Ocurrió %n vez desde %1; ausente durante %2 de %3</numerusform>
            <numerusform>Ocurrió %n veces desde %1; ausente durante %2 de %3</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>LineLabel</name>
    <message>
        <source>Threshold</source>
        <translation>Umbral</translation>
    </message>
    <message>
        <source>+%1 more</source>
        <translation>+%1 más</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>los %1</translation>
    </message>
</context>
<context>
    <name>MemberLookup</name>
    <message>
        <source>The code is wrong or already used. Enter the next one.</source>
        <translation>El código es incorrecto o ya se usó. Introduzca el siguiente.</translation>
    </message>
    <message>
        <source>Enter the code from your authenticator app.</source>
        <translation>Introduzca el código de su aplicación de autenticación.</translation>
    </message>
    <message>
        <source>The account is locked after too many attempts.</source>
        <translation>La cuenta está bloqueada por exceso de intentos.</translation>
    </message>
    <message>
        <source>Wrong user or password. Accounts with single sign-on need a token instead.</source>
        <translation>Usuario o contraseña incorrectos. Las cuentas con inicio de sesión único necesitan un token.</translation>
    </message>
    <message>
        <source>The login failed (%1).</source>
        <translation>No se pudo iniciar sesión (%1).</translation>
    </message>
    <message>
        <source>Nodes in the member list: %1.</source>
        <translation>Nodos en la lista de miembros: %1.</translation>
    </message>
    <message>
        <source>The member list cannot be read (%1).</source>
        <translation>No se puede leer la lista de miembros (%1).</translation>
    </message>
    <message>
        <source>You are logged out again.</source>
        <translation>Su sesión ya está cerrada.</translation>
    </message>
    <message>
        <source>Logging out failed. End the session under Profile &gt; Security.</source>
        <translation>No se pudo cerrar la sesión. Ciérrela en Perfil &gt; Seguridad.</translation>
    </message>
</context>
<context>
    <name>NamedFile</name>
    <message>
        <source>cannot be read: %1</source>
        <extracomment>Keep the colon and the space: messages about secret files quote what follows them.</extracomment>
        <translation>no se puede leer: %1</translation>
    </message>
    <message>
        <source>does not exist</source>
        <translation>no existe</translation>
    </message>
    <message>
        <source>may not be read by you</source>
        <translation>no tiene permiso para leerlo</translation>
    </message>
    <message>
        <source>is a symbolic link; name the file itself</source>
        <translation>es un enlace simbólico; indique el archivo real</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>no es un archivo normal</translation>
    </message>
    <message>
        <source>is a folder</source>
        <translation>es una carpeta</translation>
    </message>
    <message>
        <source>gives no answer; does it lie on a network drive that is not there any more?</source>
        <translation>no responde; ¿está en una unidad de red que ya no está disponible?</translation>
    </message>
    <message>
        <source>is larger than %1</source>
        <translation>supera %1</translation>
    </message>
</context>
<context>
    <name>NodeComparison</name>
    <message>
        <source>%1, different</source>
        <translation>%1, distinto</translation>
    </message>
    <message>
        <source>mismatch since %1</source>
        <translation>discrepancia desde %1</translation>
    </message>
    <message>
        <source>same</source>
        <translation>igual</translation>
    </message>
    <message>
        <source>differs</source>
        <translation>difiere</translation>
    </message>
    <message>
        <source>not fully compared</source>
        <translation>comparación incompleta</translation>
    </message>
    <message>
        <source>Nothing to compare yet</source>
        <translation>Aún no hay nada que comparar</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Resultado</translation>
    </message>
    <message>
        <source>No settings were read.</source>
        <translation>No se ha leído ningún ajuste.</translation>
    </message>
</context>
<context>
    <name>NodeFigure</name>
    <message>
        <source>Latency</source>
        <translation>Latencia</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutines</translation>
    </message>
    <message>
        <source>Threads</source>
        <translation>Hilos</translation>
    </message>
    <message>
        <source>WebSockets</source>
        <translation>WebSockets</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Reloj</translation>
    </message>
    <message>
        <source>peers %1</source>
        <translation>los demás %1</translation>
    </message>
    <message>
        <source>peers %1 to %2</source>
        <translation>los demás %1 a %2</translation>
    </message>
    <message>
        <source>%1, last known</source>
        <translation>%1, último valor</translation>
    </message>
</context>
<context>
    <name>NodeValueReader</name>
    <message>
        <source>Client configuration hash</source>
        <translation>Hash de configuración de cliente</translation>
    </message>
    <message>
        <source>Build</source>
        <translation>Compilación</translation>
    </message>
    <message>
        <source>Search backend</source>
        <translation>Motor de búsqueda</translation>
    </message>
    <message>
        <source>This product reports few of its settings, or none.</source>
        <translation>Este producto informa de pocos ajustes o de ninguno.</translation>
    </message>
    <message>
        <source>Reading the configuration and the plugins needs a token.</source>
        <translation>Para leer la configuración y los plugins hace falta un token.</translation>
    </message>
    <message>
        <source>last known: %1</source>
        <translation>último valor: %1</translation>
    </message>
    <message>
        <source>The hashes differ, but none of the settings that could be read does.</source>
        <translation>Los hashes difieren, pero no los ajustes que se pudieron leer.</translation>
    </message>
    <message>
        <source>%1, not running</source>
        <translation>%1, detenido</translation>
    </message>
    <message>
        <source>not read</source>
        <translation>sin leer</translation>
    </message>
</context>
<context>
    <name>NoticeBody</name>
    <message>
        <source>here</source>
        <translation>aquí</translation>
    </message>
    <message>
        <source>Since %1</source>
        <translation>Desde %1</translation>
    </message>
    <message numerus="yes">
        <source>%1 · %2 of %n nodes</source>
        <translation>
            <numerusform>%1 · %2 de %n nodo</numerusform>
            <numerusform>%1 · %2 de %n nodos</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Notifier</name>
    <message>
        <source>Comes and goes: %1</source>
        <translation>Intermitente: %1</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>y %n más</numerusform>
            <numerusform>y %n más</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It comes and goes: %n time(s) so far</source>
        <translation>
            <numerusform>Es intermitente: %n vez hasta ahora</numerusform>
            <numerusform>Es intermitente: %n veces hasta ahora</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n problems are resolved</source>
        <translation>
            <numerusform>%1: %n problema resuelto</numerusform>
            <numerusform>%1: %n problemas resueltos</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: this computer&apos;s network is back after %2</source>
        <translation>%1: este equipo recuperó la red tras %2</translation>
    </message>
    <message>
        <source>%1: %2 is back after %3</source>
        <translation>%1: %2 se recuperó tras %3</translation>
    </message>
    <message>
        <source>%1: resolved after %2</source>
        <translation>%1: resuelto tras %2</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n problems came and went during the quiet hours</source>
        <translation>
            <numerusform>%1: %n problema surgió y se resolvió en el horario de silencio</numerusform>
            <numerusform>%1: %n problemas surgieron y se resolvieron en el horario de silencio</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, held back during the quiet hours: %2</source>
        <translation>%1, retenido en el horario de silencio: %2</translation>
    </message>
    <message>
        <source>Over again:</source>
        <translation>Ya resuelto:</translation>
    </message>
    <message>
        <source>Still %1</source>
        <translation>Persiste: %1</translation>
    </message>
    <message>
        <source>%1: no longer checked, so this may not be over</source>
        <translation>%1: ya no se comprueba, así que el problema puede continuar</translation>
    </message>
</context>
<context>
    <name>OpenClusters</name>
    <message>
        <source>The file of this cluster cannot be changed here.</source>
        <translation>Aquí no se puede modificar el archivo de este clúster.</translation>
    </message>
    <message>
        <source>The threshold of this cluster cannot be changed here.</source>
        <translation>Aquí no se puede cambiar el umbral de este clúster.</translation>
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
            <numerusform>%n más</numerusform>
            <numerusform>%n más</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ProblemSheet</name>
    <message>
        <source>Why</source>
        <translation>Por qué</translation>
    </message>
    <message>
        <source>Compare the nodes</source>
        <translation>Comparar los nodos</translation>
    </message>
    <message>
        <source>Show the details</source>
        <translation>Mostrar los detalles</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>sin definir</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>Sesión</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>Quién</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Estado</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>Tabla</translation>
    </message>
    <message>
        <source>Show who sees whom</source>
        <translation>Mostrar quién ve a quién</translation>
    </message>
    <message>
        <source>Each row shows whom that node sees.</source>
        <translation>Cada fila muestra a quién ve ese nodo.</translation>
    </message>
    <message>
        <source>peer %1</source>
        <translation>otro nodo %1</translation>
    </message>
    <message>
        <source>Everything else</source>
        <translation>Todo lo demás</translation>
    </message>
    <message>
        <source>stacks read at %1</source>
        <translation>pilas leídas a las %1</translation>
    </message>
    <message>
        <source>Goroutines of %1</source>
        <translation>Gorrutinas de %1</translation>
    </message>
    <message>
        <source>Show the stacks</source>
        <translation>Mostrar las pilas</translation>
    </message>
    <message>
        <source>Show in the log</source>
        <translation>Mostrar en el registro</translation>
    </message>
    <message>
        <source>Plugin</source>
        <translation>Plugin</translation>
    </message>
    <message>
        <source>Component</source>
        <translation>Componente</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Estado</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Error</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Mensaje</translation>
    </message>
    <message>
        <source>Changed just before</source>
        <translation>Cambios justo antes</translation>
    </message>
    <message>
        <source>Also checked</source>
        <translation>También comprobado</translation>
    </message>
</context>
<context>
    <name>Readings</name>
    <message>
        <source>%1 works</source>
        <translation>%1 funciona</translation>
    </message>
    <message>
        <source>%1 fails</source>
        <translation>%1 falla</translation>
    </message>
    <message>
        <source>%1 of %2 connections</source>
        <translation>%1 de %2 conexiones</translation>
    </message>
    <message>
        <source>From %1: %2</source>
        <translation>Desde %1: %2</translation>
    </message>
    <message>
        <source>From %3: %1 of %2 lost</source>
        <translation>Desde %3: %1 de %2 perdidos</translation>
    </message>
    <message>
        <source>Checksum %1</source>
        <translation>Suma de comprobación %1</translation>
    </message>
    <message>
        <source>Not installed</source>
        <translation>No instalado</translation>
    </message>
    <message>
        <source>Installed</source>
        <translation>Instalado</translation>
    </message>
    <message>
        <source>WebSocket refused</source>
        <translation>WebSocket rechazado</translation>
    </message>
    <message>
        <source>WebSocket opened</source>
        <translation>WebSocket abierto</translation>
    </message>
</context>
<context>
    <name>Secrets</name>
    <message>
        <source>the environment variable %1 is not set</source>
        <translation>la variable de entorno %1 no está definida</translation>
    </message>
    <message>
        <source>the environment variable %1 is empty</source>
        <translation>la variable de entorno %1 está vacía</translation>
    </message>
    <message>
        <source>the secret file %1 does not exist</source>
        <translation>el archivo de secreto %1 no existe</translation>
    </message>
    <message>
        <source>the secret file %1 is larger than %2 KiB; this is no secret</source>
        <translation>el archivo de secreto %1 supera los %2 KiB; no es un secreto</translation>
    </message>
    <message>
        <source>you may not read the secret file %1</source>
        <translation>no tiene permiso para leer el archivo de secreto %1</translation>
    </message>
    <message>
        <source>the secret file %1 cannot be read (%2)</source>
        <translation>no se puede leer el archivo de secreto %1 (%2)</translation>
    </message>
    <message>
        <source>the secret file %1 is a symbolic link; name the file itself</source>
        <translation>el archivo de secreto %1 es un enlace simbólico; indique el archivo real</translation>
    </message>
    <message>
        <source>the secret file %1 is not a regular file</source>
        <translation>el archivo de secreto %1 no es un archivo normal</translation>
    </message>
    <message>
        <source>the secret file %1 has mode 0%2, so that others may read it, and does not look like a secret: is it the right file?</source>
        <translation>el archivo de secreto %1 tiene el modo 0%2, que permite a otros leerlo, y no parece un secreto: ¿es el archivo correcto?</translation>
    </message>
    <message>
        <source>the secret file %1 has mode 0%2, so that others may read it; keep the secret in a file of its own with mode 0600</source>
        <translation>el archivo de secreto %1 tiene el modo 0%2, que permite a otros leerlo; guarde el secreto en un archivo aparte con el modo 0600</translation>
    </message>
    <message>
        <source>the secret file %1 has mode 0%2, so that others may read it; run: chmod 600 %1</source>
        <translation>el archivo de secreto %1 tiene el modo 0%2, que permite a otros leerlo; ejecute: chmod 600 %1</translation>
    </message>
    <message>
        <source>the secret file %1 belongs to another user; it must belong to the one who runs this program</source>
        <translation>el archivo de secreto %1 es de otro usuario; debe pertenecer a quien ejecuta este programa</translation>
    </message>
    <message>
        <source>the secret file %1 is empty</source>
        <translation>el archivo de secreto %1 está vacío</translation>
    </message>
    <message>
        <source>access to the keychain entry %1 was denied</source>
        <translation>se denegó el acceso a la entrada del llavero %1</translation>
    </message>
    <message>
        <source>no keychain answers, so %1 could not be read from it (%2); start one (gnome-keyring, KWallet), or name the secret by env or file</source>
        <translation>ningún llavero responde, así que no se pudo leer %1 (%2); inicie uno (gnome-keyring, KWallet) o indique el secreto con env o file</translation>
    </message>
    <message>
        <source>no keychain answers, so %1 could not be changed (%2)</source>
        <translation>ningún llavero responde, así que no se pudo cambiar %1 (%2)</translation>
    </message>
    <message>
        <source>the keychain reported an error for %1: %2</source>
        <translation>el llavero devolvió un error para %1: %2</translation>
    </message>
    <message>
        <source>the keychain entry %1 is empty</source>
        <translation>la entrada del llavero %1 está vacía</translation>
    </message>
    <message>
        <source>the keychain is locked, so %1 could not be read from it; unlock it and try again</source>
        <translation>el llavero está bloqueado, así que no se pudo leer %1; desbloquéelo y vuelva a intentarlo</translation>
    </message>
    <message>
        <source>the keychain is locked, so %1 could not be changed; unlock it and try again</source>
        <translation>el llavero está bloqueado, así que no se pudo cambiar %1; desbloquéelo y vuelva a intentarlo</translation>
    </message>
    <message>
        <source>the keychain gave no answer for %1 within %2 s; is a prompt of it waiting for a password?</source>
        <translation>el llavero no respondió a la consulta de %1 en %2 s; ¿está esperando una contraseña?</translation>
    </message>
    <message>
        <source>the keychain has no entry %1 of the service rollcall</source>
        <translation>el llavero no tiene la entrada %1 del servicio rollcall</translation>
    </message>
    <message>
        <source>there is no keychain</source>
        <translation>no hay llavero</translation>
    </message>
    <message>
        <source>another secret is already named %1</source>
        <translation>ya hay otro secreto llamado %1</translation>
    </message>
    <message>
        <source>keychain entry &quot;%1&quot;</source>
        <translation>entrada del llavero &quot;%1&quot;</translation>
    </message>
    <message>
        <source>environment variable %1</source>
        <translation>variable de entorno %1</translation>
    </message>
    <message>
        <source>file %1</source>
        <translation>archivo %1</translation>
    </message>
    <message>
        <source>%1: there is nothing here that could read it</source>
        <translation>%1: aquí no hay nada que permita su lectura</translation>
    </message>
    <message>
        <source>%1: no answer yet; what needs it is not asked until then</source>
        <translation>%1: aún sin respuesta; mientras tanto no se consulta lo que depende de este secreto</translation>
    </message>
    <message>
        <source>%1 holds only white space or quotes</source>
        <translation>%1 solo contiene espacios o comillas</translation>
    </message>
    <message>
        <source>%1 has several lines; it must hold the secret alone</source>
        <translation>%1 tiene varias líneas; debe contener solo el secreto</translation>
    </message>
    <message>
        <source>%1 contains a control character; copy the secret again</source>
        <translation>%1 contiene un carácter de control; vuelva a copiar el secreto</translation>
    </message>
    <message>
        <source>%1 contains %2; copy the token again</source>
        <translation>%1 contiene %2; vuelva a copiar el token</translation>
    </message>
    <message>
        <source>a character outside ASCII</source>
        <translation>un carácter no ASCII</translation>
    </message>
</context>
<context>
    <name>Silence</name>
    <message>
        <source>paused</source>
        <translation>en pausa</translation>
    </message>
    <message>
        <source>maintenance until %1</source>
        <translation>mantenimiento hasta %1</translation>
    </message>
    <message>
        <source>maintenance of %1 until %2</source>
        <translation>mantenimiento de %1 hasta %2</translation>
    </message>
    <message>
        <source>guided work on %1</source>
        <translation>trabajo guiado en %1</translation>
    </message>
    <message>
        <source>guided work</source>
        <translation>trabajo guiado</translation>
    </message>
    <message>
        <source>acknowledged by %1</source>
        <translation>reconocido por %1</translation>
    </message>
    <message>
        <source>acknowledged by %1 until %2</source>
        <translation>reconocido por %1 hasta %2</translation>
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
        <translation>este equipo está sin conexión</translation>
    </message>
    <message>
        <source>presumed leader</source>
        <translation>líder probable</translation>
    </message>
    <message>
        <source>latency %1</source>
        <translation>latencia %1</translation>
    </message>
    <message numerus="yes">
        <source>%n restart(s) in the last 30 minutes</source>
        <translation>
            <numerusform>%n reinicio en los últimos 30 minutos</numerusform>
            <numerusform>%n reinicios en los últimos 30 minutos</numerusform>
        </translation>
    </message>
    <message>
        <source>paused</source>
        <translation>en pausa</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message numerus="yes">
        <source>%1, reaches %n node(s)</source>
        <translation>
            <numerusform>%1, llega a %n nodo</numerusform>
            <numerusform>%1, llega a %n nodos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Reaches %n node(s)</source>
        <translation>
            <numerusform>Llega a %n nodo</numerusform>
            <numerusform>Llega a %n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, cannot tell which nodes it reaches</source>
        <translation>%1, no se sabe a qué nodos llega</translation>
    </message>
    <message>
        <source>Not asked yet</source>
        <translation>Aún sin consultar</translation>
    </message>
    <message>
        <source>No data</source>
        <translation>Sin datos</translation>
    </message>
    <message>
        <source>No answer, asking again</source>
        <translation>Sin respuesta, reintentando</translation>
    </message>
    <message>
        <source>never seen</source>
        <translation>nunca visto</translation>
    </message>
    <message>
        <source>last seen %1</source>
        <translation>última vez: %1</translation>
    </message>
    <message>
        <source>%1 old</source>
        <translation>hace %1</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Estado</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Producto</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latencia</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>Carga</translation>
    </message>
    <message>
        <source>30 min</source>
        <translation>30 min</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Motivo</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Nota</translation>
    </message>
    <message>
        <source>This computer is offline</source>
        <translation>Este equipo está sin conexión</translation>
    </message>
    <message>
        <source>%1 of %2 shown</source>
        <translation>Mostrando %1 de %2</translation>
    </message>
    <message>
        <source>Stopped as planned</source>
        <translation>Detenido según lo previsto</translation>
    </message>
    <message>
        <source>primary, %1 of %2 connections</source>
        <translation>primario, %1 de %2 conexiones</translation>
    </message>
    <message>
        <source>replica, %1 behind</source>
        <translation>réplica, %1 de retraso</translation>
    </message>
    <message>
        <source>replica</source>
        <translation>réplica</translation>
    </message>
    <message>
        <source>role unknown</source>
        <translation>rol desconocido</translation>
    </message>
    <message>
        <source>%1 of %2 pods ready</source>
        <translation>%1 de %2 pods listos</translation>
    </message>
    <message>
        <source>Waiting for %1</source>
        <translation>Espera a %1</translation>
    </message>
    <message>
        <source>Affected by %1</source>
        <translation>Afectado por %1</translation>
    </message>
    <message>
        <source>primary</source>
        <translation>primario</translation>
    </message>
    <message>
        <source>%1 % CPU</source>
        <translation>%1 % de CPU</translation>
    </message>
</context>
<context>
    <name>TimeComparison</name>
    <message>
        <source>not stored</source>
        <translation>no guardado</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Cambio</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Antes</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Después</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nodos</translation>
    </message>
    <message>
        <source>Seen at</source>
        <translation>Detectado</translation>
    </message>
    <message>
        <source>Changes made while Rollcall was not watching are missing, as are those older than %1 days.</source>
        <translation>Faltan los cambios hechos mientras Rollcall no supervisaba y los de hace más de %1 días.</translation>
    </message>
    <message>
        <source>This list has no values of settings. To compare them, make a bundle before and after a change.</source>
        <translation>Esta lista no incluye los valores de los ajustes. Para compararlos, cree un paquete antes y después de un cambio.</translation>
    </message>
    <message>
        <source>Only the latest %1 changes are listed.</source>
        <translation>Solo se muestran los últimos %1 cambios.</translation>
    </message>
    <message>
        <source>No change of versions, plugins or settings was seen while Rollcall was watching. This goes back %1 days at most.</source>
        <translation>No cambió ninguna versión, plugin ni ajuste mientras Rollcall vigilaba. El historial abarca %1 días como máximo.</translation>
    </message>
</context>
<context>
    <name>TimePlot</name>
    <message>
        <source>Threshold %1, above the visible range</source>
        <translation>Umbral %1, por encima del rango visible</translation>
    </message>
    <message>
        <source>No data for this time</source>
        <translation>Sin datos de este periodo</translation>
    </message>
    <message>
        <source>dotted: from Prometheus</source>
        <translation>punteado: de Prometheus</translation>
    </message>
    <message>
        <source>Incident</source>
        <translation>Incidente</translation>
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
        <translation>Hilos</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latencia</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Memoria</translation>
    </message>
    <message>
        <source>Database connections</source>
        <translation>Conexiones a la base de datos</translation>
    </message>
    <message>
        <source>WebSockets</source>
        <translation>WebSockets</translation>
    </message>
    <message>
        <source>Gossip health score (0 is best)</source>
        <translation>Índice de estado de gossip (0 es óptimo)</translation>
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
        <translation>El clúster</translation>
    </message>
    <message>
        <source>The proxy</source>
        <translation>El proxy</translation>
    </message>
    <message>
        <source>%1: %2 (began)</source>
        <translation>%1: %2 (inicio)</translation>
    </message>
    <message>
        <source>%1: %2 (over)</source>
        <translation>%1: %2 (fin)</translation>
    </message>
    <message>
        <source>Rollcall started watching</source>
        <translation>Rollcall empezó a supervisar</translation>
    </message>
    <message>
        <source>The clock of this computer was set back by %1</source>
        <translation>El reloj de este equipo se atrasó %1</translation>
    </message>
    <message>
        <source>Lag of the slowest replica</source>
        <translation>Retraso de la réplica más lenta</translation>
    </message>
    <message>
        <source>Failed requests</source>
        <translation>Solicitudes fallidas</translation>
    </message>
    <message>
        <source>Message delivery</source>
        <translation>Entrega de mensajes</translation>
    </message>
    <message>
        <source>Clock offset</source>
        <translation>Desfase del reloj</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>CPU (100 % is one core)</source>
        <translation>CPU (100 % es un núcleo)</translation>
    </message>
    <message>
        <source>Requests a second</source>
        <translation>Solicitudes por segundo</translation>
    </message>
    <message>
        <source>Requests a second, with health checks</source>
        <translation>Solicitudes por segundo, con comprobaciones de estado</translation>
    </message>
    <message>
        <source>Attempts a minute</source>
        <translation>Intentos por minuto</translation>
    </message>
    <message>
        <source>Failed attempts</source>
        <translation>Intentos fallidos</translation>
    </message>
    <message>
        <source>Mean time</source>
        <translation>Tiempo medio</translation>
    </message>
    <message>
        <source>%1, mean</source>
        <translation>%1, media</translation>
    </message>
    <message>
        <source>%1, a second</source>
        <translation>%1, por segundo</translation>
    </message>
</context>
<context>
    <name>TypedText</name>
    <message>
        <source>a no-break space (%1)</source>
        <translation>un espacio de no separación (%1)</translation>
    </message>
    <message>
        <source>a special space (%1)</source>
        <translation>un espacio especial (%1)</translation>
    </message>
    <message>
        <source>an invisible character (%1)</source>
        <translation>un carácter invisible (%1)</translation>
    </message>
    <message>
        <source>a typographic quote (%1)</source>
        <translation>una comilla tipográfica (%1)</translation>
    </message>
    <message>
        <source>a typographic dash (%1)</source>
        <translation>un guion tipográfico (%1)</translation>
    </message>
    <message>
        <source>a full-width character (%1)</source>
        <translation>un carácter de ancho completo (%1)</translation>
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
        <translation>ningún nodo responde</translation>
    </message>
    <message>
        <source>clustering is enabled on every node</source>
        <translation>el modo clúster está activado en todos los nodos</translation>
    </message>
    <message>
        <source>it is unknown whether clustering is enabled on {nodes}</source>
        <translation>no se sabe si el modo clúster está activado en {nodes}</translation>
    </message>
    <message>
        <source>clustering is disabled on {nodes} (ClusterSettings.Enable)</source>
        <translation>el modo clúster está desactivado en {nodes} (ClusterSettings.Enable)</translation>
    </message>
    <message>
        <source>all nodes have the same cluster name: {name}</source>
        <translation>todos los nodos tienen el mismo nombre de clúster: {name}</translation>
    </message>
    <message>
        <source>the cluster name of {nodes} is unknown</source>
        <translation>se desconoce el nombre de clúster de {nodes}</translation>
    </message>
    <message>
        <source>the nodes need the same cluster name, and it must not be empty: {nodes}</source>
        <translation>los nodos necesitan el mismo nombre de clúster, que no puede estar vacío: {nodes}</translation>
    </message>
    <message>
        <source>several nodes use the same name in the cluster: {names}; set ClusterSettings.OverrideHostname</source>
        <translation>varios nodos usan el mismo nombre en el clúster: {names}; defina ClusterSettings.OverrideHostname</translation>
    </message>
    <message>
        <source>no member list could be read, so the nodes&apos; names in the cluster are unknown</source>
        <translation>no se pudo leer ninguna lista de miembros, así que se desconocen los nombres de los nodos en el clúster</translation>
    </message>
    <message>
        <source>every node has a unique name in the cluster</source>
        <translation>cada nodo tiene un nombre único en el clúster</translation>
    </message>
    <message>
        <source>no node lists any other, so they do not form a cluster</source>
        <translation>ningún nodo lista a otro, así que no forman un clúster</translation>
    </message>
    <message>
        <source>every node sees every other</source>
        <translation>todos los nodos se ven entre sí</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can see every other node</source>
        <translation>no se sabe si desde {nodes} se ven todos los demás nodos</translation>
    </message>
    <message>
        <source>the gossip port is open on every node</source>
        <translation>el puerto de gossip está abierto en todos los nodos</translation>
    </message>
    <message>
        <source>the gossip port of {nodes} did not answer this computer; it may still be open between the nodes</source>
        <translation>el puerto de gossip de {nodes} no respondió a este equipo; aun así, puede estar abierto entre los nodos</translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} is closed; it is needed for TCP and UDP</source>
        <translation>
            <numerusform>el puerto de gossip de {nodes} está cerrado; se necesita para TCP y UDP</numerusform>
            <numerusform>los puertos de gossip de {nodes} están cerrados; se necesitan para TCP y UDP</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip layer reports every node as alive</source>
        <translation>la capa de gossip da por vivos a todos los nodos</translation>
    </message>
    <message>
        <source>the gossip member list of {nodes} is unknown</source>
        <translation>se desconoce la lista de miembros de gossip de {nodes}</translation>
    </message>
    <message>
        <source>gossip is encrypted on every node</source>
        <translation>el gossip está cifrado en todos los nodos</translation>
    </message>
    <message>
        <source>gossip is not encrypted on any node</source>
        <translation>el gossip no está cifrado en ningún nodo</translation>
    </message>
    <message>
        <source>it is unknown whether gossip is encrypted on {nodes}</source>
        <translation>no se sabe si el gossip está cifrado en {nodes}</translation>
    </message>
    <message>
        <source>gossip is encrypted on some nodes only, so they cannot talk to each other: {nodes}</source>
        <translation>el gossip solo está cifrado en algunos nodos, así que no pueden comunicarse entre sí: {nodes}</translation>
    </message>
    <message>
        <source>configuration files are read-only for the System Console</source>
        <translation>los archivos de configuración son de solo lectura para System Console</translation>
    </message>
    <message>
        <source>ClusterSettings.ReadOnlyConfig of {nodes} is unknown</source>
        <translation>se desconoce ClusterSettings.ReadOnlyConfig en {nodes}</translation>
    </message>
    <message>
        <source>ClusterSettings.ReadOnlyConfig is off on {nodes}: unless the configuration is stored in the database, a change in the System Console reaches only one node&apos;s file</source>
        <translation>ClusterSettings.ReadOnlyConfig está desactivado en {nodes}: salvo que la configuración se guarde en la base de datos, un cambio en System Console solo llega al archivo de un nodo</translation>
    </message>
    <message>
        <source>the licence covers clustering</source>
        <translation>la licencia incluye el modo clúster</translation>
    </message>
    <message>
        <source>it is unknown whether the licence on {nodes} covers clustering</source>
        <translation>no se sabe si la licencia de {nodes} incluye el modo clúster</translation>
    </message>
    <message numerus="yes">
        <source>the nodes form a cluster, but {nodes} reports no licence for it</source>
        <translation>
            <numerusform>los nodos forman un clúster, pero {nodes} no declara licencia para ello</numerusform>
            <numerusform>los nodos forman un clúster, pero {nodes} no declaran licencia para ello</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has no licence for clustering</source>
        <translation>
            <numerusform>{nodes} no tiene licencia para el modo clúster</numerusform>
            <numerusform>{nodes} no tienen licencia para el modo clúster</numerusform>
        </translation>
    </message>
    <message>
        <source>{source}, {type}</source>
        <translation>{source}, {type}</translation>
    </message>
    <message>
        <source>all nodes share their file storage: {nodes}</source>
        <translation>todos los nodos comparten el almacén de archivos: {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} shares its file storage with the others</source>
        <translation>
            <numerusform>no se sabe si {nodes} comparte el almacén de archivos con los demás</numerusform>
            <numerusform>no se sabe si {nodes} comparten el almacén de archivos con los demás</numerusform>
        </translation>
    </message>
    <message>
        <source>the nodes mount their file storage from different sources: {nodes}</source>
        <translation>los nodos montan el almacén de archivos desde orígenes distintos: {nodes}</translation>
    </message>
    <message>
        <source>files are stored on local disks, so uploads to one node are missing on the others: {nodes}</source>
        <translation>los archivos se guardan en discos locales, así que lo que se sube a un nodo falta en los demás: {nodes}</translation>
    </message>
    <message>
        <source>the database is PostgreSQL</source>
        <translation>la base de datos es PostgreSQL</translation>
    </message>
    <message>
        <source>the database driver of {nodes} is unknown</source>
        <translation>se desconoce el controlador de base de datos de {nodes}</translation>
    </message>
    <message>
        <source>Mattermost 11 and later require PostgreSQL: {nodes}</source>
        <translation>Mattermost 11 y posteriores requieren PostgreSQL: {nodes}</translation>
    </message>
    <message>
        <source>the database has read replicas</source>
        <translation>la base de datos tiene réplicas de lectura</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} has read replicas of the database</source>
        <translation>no se sabe si hay réplicas de lectura de la base de datos para {nodes}</translation>
    </message>
    <message>
        <source>no read replicas are configured on {nodes}; a failover that the database handles by itself is not visible here</source>
        <translation>no hay réplicas de lectura configuradas en {nodes}; aquí no se ve si la propia base de datos gestiona la conmutación por error</translation>
    </message>
    <message>
        <source>the job scheduler is enabled on every node</source>
        <translation>el programador de tareas está activado en todos los nodos</translation>
    </message>
    <message>
        <source>it is unknown whether the job scheduler is enabled on {nodes}</source>
        <translation>no se sabe si el programador de tareas está activado en {nodes}</translation>
    </message>
    <message>
        <source>JobSettings.RunScheduler is off on {nodes}: no recurring jobs run while such a node is the leader</source>
        <translation>JobSettings.RunScheduler está desactivado en {nodes}: no se ejecutan tareas periódicas mientras un nodo así sea el líder</translation>
    </message>
    <message>
        <source>jobs are enabled on every node</source>
        <translation>las tareas están activadas en todos los nodos</translation>
    </message>
    <message>
        <source>it is unknown whether jobs are enabled on {nodes}</source>
        <translation>no se sabe si las tareas están activadas en {nodes}</translation>
    </message>
    <message>
        <source>jobs are disabled on {nodes} (JobSettings.RunJobs), so none run while the other nodes are down</source>
        <translation>las tareas están desactivadas en {nodes} (JobSettings.RunJobs), así que no se ejecuta ninguna mientras los demás nodos estén caídos</translation>
    </message>
    <message>
        <source>jobs are disabled on {nodes} (JobSettings.RunJobs)</source>
        <translation>las tareas están desactivadas en {nodes} (JobSettings.RunJobs)</translation>
    </message>
    <message>
        <source>every node provides metrics</source>
        <translation>todos los nodos ofrecen métricas</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} provides metrics</source>
        <translation>
            <numerusform>no se sabe si {nodes} ofrece métricas</numerusform>
            <numerusform>no se sabe si {nodes} ofrecen métricas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} provides no metrics, so leaks and overload are noticed late</source>
        <translation>
            <numerusform>{nodes} no ofrece métricas, así que las fugas y la sobrecarga se detectan tarde</numerusform>
            <numerusform>{nodes} no ofrecen métricas, así que las fugas y la sobrecarga se detectan tarde</numerusform>
        </translation>
    </message>
    <message>
        <source>the service is running on every node and starts at boot</source>
        <translation>el servicio se ejecuta en todos los nodos y arranca con el sistema</translation>
    </message>
    <message>
        <source>the state of the service on {nodes} is unknown</source>
        <translation>se desconoce el estado del servicio en {nodes}</translation>
    </message>
    <message>
        <source>the service does not start at boot: {nodes}</source>
        <translation>el servicio no arranca con el sistema: {nodes}</translation>
    </message>
    <message>
        <source>the service is not running: {nodes}</source>
        <translation>el servicio no está en ejecución: {nodes}</translation>
    </message>
    <message>
        <source>{open} of {limit}</source>
        <translation>{open} de {limit}</translation>
    </message>
    <message>
        <source>the limit on open files is high enough on every node</source>
        <translation>el límite de archivos abiertos es suficiente en todos los nodos</translation>
    </message>
    <message>
        <source>the limit on open files on {nodes} is unknown</source>
        <translation>se desconoce el límite de archivos abiertos en {nodes}</translation>
    </message>
    <message>
        <source>the limit on open files is below 65536 on {nodes}; systemd uses the last LimitNOFILE line of the unit</source>
        <translation>el límite de archivos abiertos es inferior a 65536 en {nodes}; systemd usa la última línea LimitNOFILE de la unidad</translation>
    </message>
    <message>
        <source>the server has nearly reached its limit on open files on {nodes}</source>
        <translation>el servidor está cerca de su límite de archivos abiertos en {nodes}</translation>
    </message>
    <message>
        <source>the process limit is high enough on every node</source>
        <translation>el límite de procesos es suficiente en todos los nodos</translation>
    </message>
    <message>
        <source>the process limit on {nodes} is unknown</source>
        <translation>se desconoce el límite de procesos en {nodes}</translation>
    </message>
    <message>
        <source>the process limit is below 8192 on {nodes} (LimitNPROC)</source>
        <translation>el límite de procesos es inferior a 8192 en {nodes} (LimitNPROC)</translation>
    </message>
    <message>
        <source>{name} is {value} instead of {wanted}</source>
        <translation>{name} es {value} en lugar de {wanted}</translation>
    </message>
    <message>
        <source>the kernel settings match the recommendations on every node</source>
        <translation>los ajustes del kernel son los recomendados en todos los nodos</translation>
    </message>
    <message>
        <source>the kernel settings of {nodes} are unknown</source>
        <translation>se desconocen los ajustes del kernel de {nodes}</translation>
    </message>
    <message>
        <source>kernel settings differ from the recommendations on {nodes}: {settings}</source>
        <translation>los ajustes del kernel difieren de los recomendados en {nodes}: {settings}</translation>
    </message>
    <message>
        <source>the server&apos;s ports are reserved on every node</source>
        <translation>los puertos del servidor están reservados en todos los nodos</translation>
    </message>
    <message>
        <source>it is unknown whether the server&apos;s ports are reserved on {nodes}</source>
        <translation>no se sabe si los puertos del servidor están reservados en {nodes}</translation>
    </message>
    <message>
        <source>an outgoing connection can take the server&apos;s port while it is stopped, and then it cannot start; add the ports to net.ipv4.ip_local_reserved_ports on {nodes}</source>
        <translation>una conexión saliente puede ocupar el puerto del servidor mientras está detenido e impedir que arranque; añada los puertos a net.ipv4.ip_local_reserved_ports en {nodes}</translation>
    </message>
    <message>
        <source>the clock is synchronised on every node</source>
        <translation>el reloj está sincronizado en todos los nodos</translation>
    </message>
    <message>
        <source>it is unknown whether the clock is synchronised on {nodes}</source>
        <translation>no se sabe si el reloj está sincronizado en {nodes}</translation>
    </message>
    <message>
        <source>the clock is not synchronised with a time server on {nodes}</source>
        <translation>el reloj no está sincronizado con un servidor de hora en {nodes}</translation>
    </message>
    <message>
        <source>the server has the permissions for its port on every node</source>
        <translation>el servidor tiene permisos para su puerto en todos los nodos</translation>
    </message>
    <message>
        <source>it is unknown whether the server on {nodes} has the permissions for its port</source>
        <translation>no se sabe si el servidor tiene permisos para su puerto en {nodes}</translation>
    </message>
    <message>
        <source>the server lacks cap_net_bind_service for its port below 1024 and will fail to start: {nodes}; every upgrade removes this capability</source>
        <translation>al servidor le falta cap_net_bind_service para su puerto inferior a 1024 y no podrá arrancar: {nodes}; cada actualización elimina esta capacidad</translation>
    </message>
    <message>
        <source>unlimited</source>
        <translation>sin límite</translation>
    </message>
    <message>
        <source>{path}: {free} GiB free</source>
        <translation>{path}: {free} GiB libres</translation>
    </message>
    <message>
        <source>there is enough disk space on every node</source>
        <translation>hay suficiente espacio en disco en todos los nodos</translation>
    </message>
    <message>
        <source>the free disk space on {nodes} is unknown</source>
        <translation>se desconoce el espacio libre en disco de {nodes}</translation>
    </message>
    <message>
        <source>disk space is running low on {nodes}</source>
        <translation>queda poco espacio en disco en {nodes}</translation>
    </message>
    <message>
        <source>there is not enough disk space on {nodes}</source>
        <translation>no hay suficiente espacio en disco en {nodes}</translation>
    </message>
    <message>
        <source>nginx has every node in its upstream block</source>
        <translation>nginx tiene todos los nodos en su bloque upstream</translation>
    </message>
    <message>
        <source>{nodes} could not be identified among the upstream servers of nginx: {strangers}</source>
        <translation>no se pudo identificar a {nodes} entre los servidores upstream de nginx: {strangers}</translation>
    </message>
    <message>
        <source>nginx sends no requests to {nodes}</source>
        <translation>nginx no envía solicitudes a {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is missing from the upstream block of nginx</source>
        <translation>
            <numerusform>{nodes} falta en el bloque upstream de nginx</numerusform>
            <numerusform>{nodes} faltan en el bloque upstream de nginx</numerusform>
        </translation>
    </message>
    <message>
        <source>the upstream block of nginx contains servers that are not nodes of this cluster: {strangers}</source>
        <translation>el bloque upstream de nginx contiene servidores que no son nodos de este clúster: {strangers}</translation>
    </message>
    <message>
        <source>nginx does not forward WebSocket upgrades: location {location} needs proxy_set_header Upgrade $http_upgrade and proxy_set_header Connection &quot;upgrade&quot;</source>
        <translation>nginx no reenvía los upgrades a WebSocket: location {location} necesita proxy_set_header Upgrade $http_upgrade y proxy_set_header Connection &quot;upgrade&quot;</translation>
    </message>
    <message>
        <source>nginx forwards WebSocket upgrades</source>
        <translation>nginx reenvía los upgrades a WebSocket</translation>
    </message>
    <message>
        <source>the health checks of nginx use {path}</source>
        <translation>las comprobaciones de estado de nginx usan {path}</translation>
    </message>
    <message>
        <source>the health checks of nginx use {path} instead of /api/v4/system/ping</source>
        <translation>las comprobaciones de estado de nginx usan {path} en lugar de /api/v4/system/ping</translation>
    </message>
    <message>
        <source>nginx keeps sending requests to failed nodes (max_fails=0)</source>
        <translation>nginx sigue enviando solicitudes a los nodos caídos (max_fails=0)</translation>
    </message>
    <message>
        <source>nginx skips nodes whose requests fail; no active health checks are configured</source>
        <translation>nginx omite los nodos cuyas solicitudes fallan; no hay comprobaciones de estado activas configuradas</translation>
    </message>
    <message>
        <source>{number} MiB</source>
        <translation>{number} MiB</translation>
    </message>
    <message>
        <source>nginx accepts uploads of the maximum file size</source>
        <translation>nginx permite subir archivos del tamaño máximo</translation>
    </message>
    <message>
        <source>nginx rejects uploads above {limit}, but Mattermost allows {wanted} (client_max_body_size)</source>
        <translation>nginx rechaza las subidas de más de {limit}, pero Mattermost permite {wanted} (client_max_body_size)</translation>
    </message>
    <message>
        <source>nginx rejects uploads above {limit}, but Mattermost allows {wanted} by default (client_max_body_size)</source>
        <translation>nginx rechaza las subidas de más de {limit}, pero Mattermost permite {wanted} de forma predeterminada (client_max_body_size)</translation>
    </message>
    <message>
        <source>nginx reuses its connections to the nodes</source>
        <translation>nginx reutiliza sus conexiones con los nodos</translation>
    </message>
    <message>
        <source>nginx opens a new connection for each request; to reuse them, set keepalive in the upstream block, proxy_http_version 1.1 and proxy_set_header Connection &quot;&quot;</source>
        <translation>nginx abre una conexión por solicitud; para reutilizarlas, defina keepalive en el bloque upstream, proxy_http_version 1.1 y proxy_set_header Connection &quot;&quot;</translation>
    </message>
    <message>
        <source>the nginx configuration includes files that were not provided; nginx -T prints all of them</source>
        <translation>la configuración de nginx incluye archivos que no se proporcionaron; nginx -T los muestra todos</translation>
    </message>
    <message>
        <source>the proxy&apos;s configuration is unknown; if it is nginx, it can be checked here</source>
        <translation>se desconoce la configuración del proxy; si es nginx, se puede comprobar aquí</translation>
    </message>
    <message>
        <source>the nginx configuration does not show where it sends requests for Mattermost</source>
        <translation>la configuración de nginx no muestra adónde envía las solicitudes para Mattermost</translation>
    </message>
    <message>
        <source>the cluster file contains only one node, so nothing takes over when it stops</source>
        <translation>el archivo del clúster solo contiene un nodo, así que nada lo sustituye si se detiene</translation>
    </message>
    <message>
        <source>{count} nodes are running</source>
        <translation>hay {count} nodos en ejecución</translation>
    </message>
    <message>
        <source>it is unknown whether at least two nodes are running</source>
        <translation>no se sabe si hay al menos dos nodos en ejecución</translation>
    </message>
    <message>
        <source>fewer than two nodes are running, so nothing takes over when one stops</source>
        <translation>hay menos de dos nodos en ejecución, así que no hay relevo si uno se detiene</translation>
    </message>
    <message>
        <source>every node answers</source>
        <translation>todos los nodos responden</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can be reached</source>
        <translation>no se sabe si se puede conectar con {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer</source>
        <translation>
            <numerusform>{nodes} no responde</numerusform>
            <numerusform>{nodes} no responden</numerusform>
        </translation>
    </message>
    <message>
        <source>every node reports itself healthy</source>
        <translation>todos los nodos se declaran en buen estado</translation>
    </message>
    <message>
        <source>the health of {nodes} is unknown</source>
        <translation>se desconoce el estado de {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} reports itself unhealthy</source>
        <translation>
            <numerusform>{nodes} se declara en mal estado</numerusform>
            <numerusform>{nodes} se declaran en mal estado</numerusform>
        </translation>
    </message>
    <message>
        <source>every node can reach the database</source>
        <translation>todos los nodos llegan a la base de datos</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can reach the database</source>
        <translation>no se sabe si la base de datos es accesible desde {nodes}</translation>
    </message>
    <message>
        <source>{nodes} cannot reach the database</source>
        <translation>la base de datos no es accesible desde {nodes}</translation>
    </message>
    <message>
        <source>every node runs on its own machine</source>
        <translation>cada nodo se ejecuta en su propia máquina</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} runs on its own machine</source>
        <translation>
            <numerusform>no se sabe si {nodes} se ejecuta en su propia máquina</numerusform>
            <numerusform>no se sabe si {nodes} se ejecutan en sus propias máquinas</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} run on the same machine and would fail together</source>
        <translation>{nodes} se ejecutan en la misma máquina y fallarían a la vez</translation>
    </message>
    <message>
        <source>the number of goroutines is normal on every node</source>
        <translation>el número de goroutines es normal en todos los nodos</translation>
    </message>
    <message>
        <source>the number of goroutines on {nodes} is unknown</source>
        <translation>se desconoce el número de goroutines en {nodes}</translation>
    </message>
    <message>
        <source>every node answers quickly</source>
        <translation>todos los nodos responden rápido</translation>
    </message>
    <message>
        <source>the response time of {nodes} is unknown</source>
        <translation>se desconoce el tiempo de respuesta de {nodes}</translation>
    </message>
    <message>
        <source>processors</source>
        <translation>procesadores</translation>
    </message>
    <message>
        <source>database connections</source>
        <translation>conexiones a la base de datos</translation>
    </message>
    <message>
        <source>open files</source>
        <translation>archivos abiertos</translation>
    </message>
    <message>
        <source>memory</source>
        <translation>memoria</translation>
    </message>
    <message>
        <source>no other node could take over the load</source>
        <translation>ningún otro nodo podría asumir la carga</translation>
    </message>
    <message>
        <source>it is unknown whether another node could take over the load</source>
        <translation>no se sabe si otro nodo podría asumir la carga</translation>
    </message>
    <message>
        <source>{what} at {part}</source>
        <translation>{what} al {part}</translation>
    </message>
    <message>
        <source>if one node were down now, the others would be overloaded: {what}</source>
        <translation>si un nodo cayera ahora, los demás se sobrecargarían: {what}</translation>
    </message>
    <message>
        <source>if one node were down now, the others would be close to their limits: {what}</source>
        <translation>si un nodo cayera ahora, los demás quedarían cerca de su límite: {what}</translation>
    </message>
    <message>
        <source>it is unknown whether the other nodes can carry the load while one is down</source>
        <translation>no se sabe si los demás nodos soportan la carga con uno caído</translation>
    </message>
    <message>
        <source>the other nodes can carry the current load while one is down</source>
        <translation>los demás nodos soportan la carga actual con uno caído</translation>
    </message>
    <message>
        <source>not every target has been checked yet</source>
        <translation>aún no se han comprobado todos los destinos</translation>
    </message>
    <message>
        <source>the cluster has no open problems</source>
        <translation>el clúster no tiene problemas abiertos</translation>
    </message>
    <message>
        <source>there are open problems: {codes}</source>
        <translation>hay problemas abiertos: {codes}</translation>
    </message>
    <message>
        <source>the proxy answers</source>
        <translation>el proxy responde</translation>
    </message>
    <message>
        <source>it is unknown whether the proxy answers</source>
        <translation>no se sabe si el proxy responde</translation>
    </message>
    <message>
        <source>the proxy sends requests to every node</source>
        <translation>el proxy envía solicitudes a todos los nodos</translation>
    </message>
    <message>
        <source>no connection through the proxy was seen to reach {nodes}; nginx can name the node with add_header X-Upstream $upstream_addr always</source>
        <translation>no se vio llegar a {nodes} ninguna conexión por el proxy; nginx puede indicar el nodo con add_header X-Upstream $upstream_addr always</translation>
    </message>
    <message>
        <source>WebSockets work through the proxy</source>
        <translation>los WebSockets funcionan a través del proxy</translation>
    </message>
    <message>
        <source>it is unknown whether WebSockets work through the proxy</source>
        <translation>no se sabe si los WebSockets funcionan a través del proxy</translation>
    </message>
    <message>
        <source>the proxy&apos;s public address does not use TLS</source>
        <translation>la dirección pública del proxy no usa TLS</translation>
    </message>
    <message>
        <source>the proxy&apos;s certificate is unknown</source>
        <translation>se desconoce el certificado del proxy</translation>
    </message>
    <message>
        <source>the proxy&apos;s certificate is trusted and valid for {time}</source>
        <translation>el certificado del proxy es confiable y válido durante {time}</translation>
    </message>
    <message>
        <source>the cluster file does not name a proxy (publicUrl)</source>
        <translation>el archivo del clúster no indica ningún proxy (publicUrl)</translation>
    </message>
    <message>
        <source>all nodes run {value}</source>
        <translation>todos los nodos ejecutan {value}</translation>
    </message>
    <message>
        <source>the version of {nodes} is unknown</source>
        <translation>se desconoce la versión de {nodes}</translation>
    </message>
    <message>
        <source>the nodes run different versions: {nodes}</source>
        <translation>los nodos ejecutan versiones distintas: {nodes}</translation>
    </message>
    <message>
        <source>all nodes have the same configuration</source>
        <translation>todos los nodos tienen la misma configuración</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} has the same configuration as the others</source>
        <translation>
            <numerusform>no se sabe si {nodes} tiene la misma configuración que los demás</numerusform>
            <numerusform>no se sabe si {nodes} tienen la misma configuración que los demás</numerusform>
        </translation>
    </message>
    <message>
        <source>the nodes have different configurations</source>
        <translation>los nodos tienen configuraciones distintas</translation>
    </message>
    <message>
        <source>all nodes send browsers the same configuration</source>
        <translation>todos los nodos envían la misma configuración a los navegadores</translation>
    </message>
    <message>
        <source>the configuration that {nodes} sends to browsers is unknown</source>
        <translation>se desconoce la configuración que los navegadores reciben de {nodes}</translation>
    </message>
    <message>
        <source>the nodes send browsers different configurations, so they keep reloading</source>
        <translation>los nodos envían configuraciones distintas a los navegadores, por lo que estos recargan sin parar</translation>
    </message>
    <message>
        <source>all nodes report the same database schema: {value}</source>
        <translation>todos los nodos indican el mismo esquema de base de datos: {value}</translation>
    </message>
    <message>
        <source>the database schema of {nodes} is unknown</source>
        <translation>se desconoce el esquema de base de datos de {nodes}</translation>
    </message>
    <message>
        <source>the nodes report different database schemas: {nodes}</source>
        <translation>los nodos indican esquemas de base de datos distintos: {nodes}</translation>
    </message>
    <message>
        <source>settings that must be equal on all nodes are equal</source>
        <translation>coinciden los ajustes que deben ser iguales en todos los nodos</translation>
    </message>
    <message>
        <source>the settings of {nodes} are unknown</source>
        <translation>se desconocen los ajustes de {nodes}</translation>
    </message>
    <message>
        <source>all nodes use the same database</source>
        <translation>todos los nodos usan la misma base de datos</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} uses the same database as the others</source>
        <translation>no se sabe si la base de datos de {nodes} es la misma que la de los demás</translation>
    </message>
    <message>
        <source>the nodes use different databases</source>
        <translation>los nodos usan bases de datos distintas</translation>
    </message>
    <message>
        <source>the clocks of all nodes agree</source>
        <translation>los relojes de todos los nodos coinciden</translation>
    </message>
    <message>
        <source>the clock of {nodes} is unknown</source>
        <translation>se desconoce la hora de {nodes}</translation>
    </message>
    <message>
        <source>plugins are disabled on every node</source>
        <translation>los plugins están desactivados en todos los nodos</translation>
    </message>
    <message>
        <source>all nodes run the same plugins</source>
        <translation>todos los nodos ejecutan los mismos plugins</translation>
    </message>
    <message>
        <source>the plugins of {nodes} are unknown</source>
        <translation>se desconocen los plugins de {nodes}</translation>
    </message>
    <message>
        <source>{peer} has not reported its member list since.</source>
        <translation>{peer} no ha comunicado su lista de miembros desde entonces.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer.</source>
        <translation>
            <numerusform>{nodes} no responde.</numerusform>
            <numerusform>{nodes} no responden.</numerusform>
        </translation>
    </message>
    <message>
        <source>No other node answers.</source>
        <translation>Ningún otro nodo responde.</translation>
    </message>
    <message>
        <source>No other node runs that could see {nodes}.</source>
        <translation>No hay otro nodo en ejecución que pueda ver a {nodes}.</translation>
    </message>
    <message>
        <source>The member lists name addresses that cannot be matched with {nodes}.</source>
        <translation>Las listas de miembros contienen direcciones que no se pueden asociar con {nodes}.</translation>
    </message>
    <message>
        <source>{nodes} does not see {peer} yet.</source>
        <translation>{nodes} aún no ve a {peer}.</translation>
    </message>
    <message>
        <source>{peer} does not see {nodes} yet.</source>
        <translation>{peer} aún no ve a {nodes}.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} sees every other node, and each of them sees it.</source>
        <translation>
            <numerusform>{nodes} ve a todos los demás nodos y todos lo ven.</numerusform>
            <numerusform>{nodes} ven a todos los demás nodos y todos los ven.</numerusform>
        </translation>
    </message>
    <message>
        <source>{peer} still lists {nodes}.</source>
        <translation>{peer} aún tiene a {nodes} en su lista.</translation>
    </message>
    <message numerus="yes">
        <source>No other node lists {nodes} any more.</source>
        <translation>
            <numerusform>{nodes} ya no figura en la lista de ningún otro nodo.</numerusform>
            <numerusform>{nodes} ya no figuran en la lista de ningún otro nodo.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The configuration of {nodes} cannot be compared with the one before.</source>
        <translation>
            <numerusform>La configuración de {nodes} no se puede comparar con la anterior.</numerusform>
            <numerusform>Las configuraciones de {nodes} no se pueden comparar con las anteriores.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} still has the old configuration.</source>
        <translation>
            <numerusform>{nodes} aún tiene la configuración anterior.</numerusform>
            <numerusform>{nodes} aún tienen la configuración anterior.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has another configuration than before.</source>
        <translation>
            <numerusform>{nodes} tiene una configuración distinta de la anterior.</numerusform>
            <numerusform>{nodes} tienen una configuración distinta de la anterior.</numerusform>
        </translation>
    </message>
    <message>
        <source>{one} and {other} run the same version with different configurations.</source>
        <translation>{one} y {other} ejecutan la misma versión con configuraciones distintas.</translation>
    </message>
    <message>
        <source>{node} has not reported its configuration yet.</source>
        <translation>{node} aún no ha comunicado su configuración.</translation>
    </message>
    <message>
        <source>None of the nodes answers.</source>
        <translation>Ninguno de los nodos responde.</translation>
    </message>
    <message>
        <source>{node} has not reported its migrations yet.</source>
        <translation>{node} aún no ha comunicado sus migraciones.</translation>
    </message>
    <message>
        <source>Migrations that were applied before are missing on {node}: {numbers}.</source>
        <translation>En {node} faltan migraciones aplicadas antes: {numbers}.</translation>
    </message>
    <message>
        <source>{one} and {other} report different migrations.</source>
        <translation>{one} y {other} indican migraciones distintas.</translation>
    </message>
    <message>
        <source>No node is named.</source>
        <translation>No se indicó ningún nodo.</translation>
    </message>
    <message>
        <source>All of the nodes report the same migrations.</source>
        <translation>Todos los nodos indican las mismas migraciones.</translation>
    </message>
    <message>
        <source>All migrations from before are there. New ones: {added}.</source>
        <translation>Están todas las migraciones anteriores. Nuevas: {added}.</translation>
    </message>
    <message>
        <source>The watch is paused.</source>
        <translation>La supervisión está en pausa.</translation>
    </message>
    <message>
        <source>This computer has no connection to the cluster.</source>
        <translation>Este equipo no tiene conexión con el clúster.</translation>
    </message>
    <message>
        <source>{person} confirmed it; it cannot be seen from outside.</source>
        <translation>{person} lo confirmó; no se puede ver desde fuera.</translation>
    </message>
    <message>
        <source>The cluster file has no entry for {nodes}.</source>
        <translation>El archivo del clúster no tiene ninguna entrada para {nodes}.</translation>
    </message>
    <message>
        <source>Nobody has pasted the output or confirmed it yet.</source>
        <translation>Nadie ha pegado la salida ni lo ha confirmado aún.</translation>
    </message>
    <message>
        <source>Nobody has confirmed it yet.</source>
        <translation>Nadie lo ha confirmado aún.</translation>
    </message>
    <message>
        <source>{person} confirmed it.</source>
        <translation>{person} lo confirmó.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not been asked since.</source>
        <translation>
            <numerusform>{nodes} no se ha consultado desde entonces.</numerusform>
            <numerusform>{nodes} no se han consultado desde entonces.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses connections, but another of its ports answers.</source>
        <translation>
            <numerusform>{nodes} rechaza las conexiones, pero otro de sus puertos responde.</numerusform>
            <numerusform>{nodes} rechazan las conexiones, pero otro de sus puertos responde.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses connections.</source>
        <translation>
            <numerusform>{nodes} rechaza las conexiones.</numerusform>
            <numerusform>{nodes} rechazan las conexiones.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The jump host cannot connect to {nodes}.</source>
        <translation>
            <numerusform>El host de salto no puede conectar con {nodes}.</numerusform>
            <numerusform>El host de salto no puede conectar con {nodes}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is silent. A stopped service refuses connections: this one hangs, or its machine is off.</source>
        <translation>
            <numerusform>{nodes} no da señales. Un servicio detenido rechaza las conexiones: este está colgado o su máquina está apagada.</numerusform>
            <numerusform>{nodes} no dan señales. Un servicio detenido rechaza las conexiones: estos están colgados o sus máquinas están apagadas.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It is not known whether {nodes} stopped: {detail}.</source>
        <translation>
            <numerusform>No se sabe si {nodes} se detuvo: {detail}.</numerusform>
            <numerusform>No se sabe si {nodes} se detuvieron: {detail}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} reports a failure: {components}.</source>
        <translation>
            <numerusform>{nodes} indica un fallo: {components}.</numerusform>
            <numerusform>{nodes} indican un fallo: {components}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is not ready to serve yet.</source>
        <translation>
            <numerusform>{nodes} aún no está listo para dar servicio.</numerusform>
            <numerusform>{nodes} aún no están listos para dar servicio.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not report itself healthy.</source>
        <translation>
            <numerusform>{nodes} no se declara en buen estado.</numerusform>
            <numerusform>{nodes} no se declaran en buen estado.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy.</source>
        <translation>
            <numerusform>{nodes} está en buen estado.</numerusform>
            <numerusform>{nodes} están en buen estado.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy, and so are {components}.</source>
        <translation>
            <numerusform>{nodes} está en buen estado, al igual que {components}.</numerusform>
            <numerusform>{nodes} están en buen estado, al igual que {components}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not been asked for its metrics since.</source>
        <translation>
            <numerusform>Las métricas de {nodes} no se han consultado desde entonces.</numerusform>
            <numerusform>Las métricas de {nodes} no se han consultado desde entonces.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} gives no metrics.</source>
        <translation>
            <numerusform>{nodes} no ofrece métricas.</numerusform>
            <numerusform>{nodes} no ofrecen métricas.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} still answers.</source>
        <translation>
            <numerusform>{nodes} aún responde.</numerusform>
            <numerusform>{nodes} aún responden.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer yet.</source>
        <translation>
            <numerusform>{nodes} aún no responde.</numerusform>
            <numerusform>{nodes} aún no responden.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} was restarted.</source>
        <translation>
            <numerusform>{nodes} se reinició.</numerusform>
            <numerusform>{nodes} se reiniciaron.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} restarted at about the time when this step began. Whether it was before or after cannot be told.</source>
        <translation>
            <numerusform>{nodes} se reinició más o menos al empezar este paso. No se puede saber si fue antes o después.</numerusform>
            <numerusform>{nodes} se reiniciaron más o menos al empezar este paso. No se puede saber si fue antes o después.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} still runs the same process.</source>
        <translation>
            <numerusform>{nodes} aún ejecuta el mismo proceso.</numerusform>
            <numerusform>{nodes} aún ejecutan los mismos procesos.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers, but not when asked about its database and file store: one of them hangs.</source>
        <translation>
            <numerusform>{nodes} responde, salvo al consultar su base de datos y su almacén de archivos: uno de los dos está colgado.</numerusform>
            <numerusform>{nodes} responden, salvo al consultar su base de datos y su almacén de archivos: uno de los dos está colgado.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers. Its database and file store have not been asked since.</source>
        <translation>
            <numerusform>{nodes} responde. Su base de datos y su almacén de archivos no se han consultado desde entonces.</numerusform>
            <numerusform>{nodes} responden. Su base de datos y su almacén de archivos no se han consultado desde entonces.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not reported its version since.</source>
        <translation>
            <numerusform>{nodes} no ha comunicado su versión desde entonces.</numerusform>
            <numerusform>{nodes} no han comunicado su versión desde entonces.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}.</source>
        <translation>
            <numerusform>{nodes} ejecuta {version}.</numerusform>
            <numerusform>{nodes} ejecutan {version}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has far more goroutines than the others, or more than allowed.</source>
        <translation>
            <numerusform>{nodes} tiene muchas más goroutines que los demás, o más de las permitidas.</numerusform>
            <numerusform>{nodes} tienen muchas más goroutines que los demás, o más de las permitidas.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has about as many goroutines as the others.</source>
        <translation>
            <numerusform>{nodes} tiene más o menos tantas goroutines como los demás.</numerusform>
            <numerusform>{nodes} tienen más o menos tantas goroutines como los demás.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The requests to {nodes} are being counted.</source>
        <translation>
            <numerusform>Se están contando las solicitudes a {nodes}.</numerusform>
            <numerusform>Se están contando las solicitudes a {nodes}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} got about {requests} requests from others in {time}.</source>
        <translation>
            <numerusform>{nodes} recibió unas {requests} solicitudes de terceros en {time}.</numerusform>
            <numerusform>{nodes} recibieron unas {requests} solicitudes de terceros en {time}.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} gets no more requests. Open WebSockets: {sockets}; they stay until it stops.</source>
        <translation>
            <numerusform>{nodes} ya no recibe solicitudes. WebSockets abiertos: {sockets}; se mantienen hasta que se detenga.</numerusform>
            <numerusform>{nodes} ya no reciben solicitudes. WebSockets abiertos: {sockets}; se mantienen hasta que los nodos se detengan.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The clock of {nodes} is off.</source>
        <translation>
            <numerusform>El reloj de {nodes} está desfasado.</numerusform>
            <numerusform>Los relojes de {nodes} están desfasados.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The clock of {nodes} agrees with the others.</source>
        <translation>
            <numerusform>El reloj de {nodes} coincide con los demás.</numerusform>
            <numerusform>Los relojes de {nodes} coinciden con los demás.</numerusform>
        </translation>
    </message>
    <message>
        <source>This is not the output of pg_restore -l: its head is missing.</source>
        <translation>Esta no es la salida de pg_restore -l: falta el encabezado.</translation>
    </message>
    <message>
        <source>This is a dump of the database {name}, not of {expected}.</source>
        <translation>Es un volcado de la base de datos {name}, no de {expected}.</translation>
    </message>
    <message>
        <source>The listing does not say when the dump was made.</source>
        <translation>El listado no indica cuándo se hizo el volcado.</translation>
    </message>
    <message>
        <source>This dump is from {date}. Make a new one before the upgrade.</source>
        <translation>Este volcado es del {date}. Haga uno nuevo antes de actualizar.</translation>
    </message>
    <message>
        <source>The dump does not hold the posts: the data of that table is missing.</source>
        <translation>El volcado no contiene los mensajes: faltan los datos de la tabla posts.</translation>
    </message>
    <message>
        <source>The dump of the database {name} from {date} holds the data of {tables} tables.</source>
        <translation>El volcado de la base de datos {name} del {date} contiene los datos de {tables} tablas.</translation>
    </message>
    <message>
        <source>The checksum does not match: download the file again.</source>
        <translation>La suma de comprobación no coincide: vuelva a descargar el archivo.</translation>
    </message>
    <message>
        <source>The checksum of the downloaded file is right.</source>
        <translation>La suma de comprobación del archivo descargado es correcta.</translation>
    </message>
    <message>
        <source>This is not the output of sha256sum -c: no line ends in OK.</source>
        <translation>Esta no es la salida de sha256sum -c: ninguna línea termina en OK.</translation>
    </message>
    <message>
        <source>No line of this output contains the version.</source>
        <translation>Ninguna línea de esta salida contiene la versión.</translation>
    </message>
    <message>
        <source>The installed version is {version}, not {expected}.</source>
        <translation>La versión instalada es {version}, no {expected}.</translation>
    </message>
    <message>
        <source>The installed version is {version}.</source>
        <translation>La versión instalada es {version}.</translation>
    </message>
    <message>
        <source>nginx refuses this configuration. Do not reload it.</source>
        <translation>nginx rechaza esta configuración. No lo recargue.</translation>
    </message>
    <message>
        <source>nginx accepts the configuration.</source>
        <translation>nginx acepta la configuración.</translation>
    </message>
    <message>
        <source>This is not the output of nginx -t: it does not say how the test went.</source>
        <translation>Esta no es la salida de nginx -t: no indica el resultado de la prueba.</translation>
    </message>
    <message>
        <source>This text is too long to be the output of the command.</source>
        <translation>Este texto es demasiado largo para ser la salida del comando.</translation>
    </message>
    <message>
        <source>The cluster file names no proxy (publicUrl).</source>
        <translation>El archivo del clúster no indica ningún proxy (publicUrl).</translation>
    </message>
    <message>
        <source>The proxy still leads to {node}.</source>
        <translation>El proxy aún dirige a {node}.</translation>
    </message>
    <message>
        <source>None of the last {count} new connections through the proxy reached {nodes}.</source>
        <translation>Ninguna de las últimas {count} conexiones nuevas por el proxy llegó a {nodes}.</translation>
    </message>
    <message>
        <source>New connections through the proxy so far: {seen} of {count}.</source>
        <translation>Conexiones nuevas por el proxy hasta ahora: {seen} de {count}.</translation>
    </message>
    <message>
        <source>The proxy leads to {nodes} again.</source>
        <translation>El proxy vuelve a dirigir a {nodes}.</translation>
    </message>
    <message>
        <source>The proxy has not been asked since.</source>
        <translation>El proxy no se ha consultado desde entonces.</translation>
    </message>
    <message>
        <source>The proxy refuses connections.</source>
        <translation>El proxy rechaza las conexiones.</translation>
    </message>
    <message>
        <source>The proxy answers {status} by itself: it sends nobody to a node.</source>
        <translation>El propio proxy responde {status}: no envía a nadie a los nodos.</translation>
    </message>
    <message>
        <source>The proxy still answers.</source>
        <translation>El proxy aún responde.</translation>
    </message>
    <message>
        <source>The proxy is silent. A stopped one refuses connections.</source>
        <translation>El proxy no da señales. Si estuviera detenido, rechazaría las conexiones.</translation>
    </message>
    <message>
        <source>A node answers through the proxy.</source>
        <translation>Un nodo responde a través del proxy.</translation>
    </message>
    <message>
        <source>No node answers through the proxy.</source>
        <translation>Ningún nodo responde a través del proxy.</translation>
    </message>
    <message>
        <source>{decision}. {way}.</source>
        <translation>{decision}. {way}.</translation>
    </message>
    <message>
        <source>Good to know</source>
        <translation>Conviene saber</translation>
    </message>
    <message>
        <source>{release} (newest patch)</source>
        <translation>{release} (último parche)</translation>
    </message>
    <message>
        <source>Path: {stages}</source>
        <translation>Ruta: {stages}</translation>
    </message>
    <message>
        <source>Every node already runs {to}.</source>
        <translation>Todos los nodos ya ejecutan {to}.</translation>
    </message>
    <message>
        <source>{from} is running, and {to} is older. Going back is a procedure of its own: it stops every node and undoes migrations.</source>
        <translation>Se ejecuta {from}, y {to} es anterior. Volver atrás es un procedimiento aparte: detiene todos los nodos y deshace migraciones.</translation>
    </message>
    <message>
        <source>{release} was never released.</source>
        <translation>{release} nunca se publicó.</translation>
    </message>
    <message>
        <source>No node says which version it runs.</source>
        <translation>Ningún nodo indica qué versión ejecuta.</translation>
    </message>
    <message>
        <source>Which version runs on {nodes} is not known, so the plan may not hold there.</source>
        <translation>No se sabe qué versión se ejecuta en {nodes}, así que el plan podría no servir allí.</translation>
    </message>
    <message>
        <source>The nodes run different versions ({versions}). The plan begins at the lowest, {from}.</source>
        <translation>Los nodos ejecutan versiones distintas ({versions}). El plan parte de la más baja, {from}.</translation>
    </message>
    <message>
        <source>{to} was not known on {date}, when the upgrade rules were written. Check that it exists, and read its upgrade notes.</source>
        <translation>{to} no se conocía el {date}, cuando se escribieron las reglas de actualización. Compruebe que existe y lea sus notas de actualización.</translation>
    </message>
    <message>
        <source>Upgrade notes of versions before {release} are not included here. Read them in the vendor&apos;s documents.</source>
        <translation>Aquí no se incluyen las notas de actualización de las versiones anteriores a {release}. Léalas en la documentación del fabricante.</translation>
    </message>
    <message>
        <source>Nodes running {from} and {to} must not be mixed: a rolling upgrade goes one minor release at a time. Go in stages, or upgrade with downtime.</source>
        <translation>No se deben mezclar nodos con {from} y {to}: una actualización gradual avanza una sola versión menor cada vez. Actualice por etapas o con interrupción.</translation>
    </message>
    <message>
        <source>{from} and {to} belong to different major versions. The documents allow nodes one minor release apart, and do not say whether this counts as one.</source>
        <translation>{from} y {to} pertenecen a versiones mayores distintas. La documentación permite una versión menor de diferencia entre nodos, y no aclara si esto cuenta como una.</translation>
    </message>
    <message>
        <source>The documents disagree on whether {from} and {to} may run together. High availability: at most one minor release apart. Upgrade notes: one extended release can be rolled out over the previous one.</source>
        <translation>La documentación se contradice sobre si {from} y {to} pueden coexistir. Alta disponibilidad: como máximo una versión menor de diferencia. Notas de actualización: se puede pasar gradualmente de una versión de soporte extendido a la siguiente.</translation>
    </message>
    <message>
        <source>Do not skip {extended}: a new schema stays usable for old nodes back to the previous extended release only.</source>
        <translation>No se salte {extended}: un esquema nuevo solo es compatible con nodos antiguos hasta la versión de soporte extendido anterior.</translation>
    </message>
    <message>
        <source>Gossip encryption is being changed ({settings}). Nodes with and without it cannot talk to each other, so stop every node before you change it.</source>
        <translation>Va a cambiar el cifrado de gossip ({settings}). Los nodos con y sin cifrado no pueden comunicarse, así que deténgalos todos antes de cambiarlo.</translation>
    </message>
    <message>
        <source>Check whether this applies ({condition}). {why} {remedy}</source>
        <translation>Compruebe si es su caso ({condition}). {why} {remedy}</translation>
    </message>
    <message>
        <source>{why} {remedy}</source>
        <translation>{why} {remedy}</translation>
    </message>
    <message>
        <source>The documents disagree on {about}. {says}. This plan goes by: {used}.</source>
        <translation>La documentación se contradice sobre {about}. {says}. Este plan se basa en: {used}.</translation>
    </message>
    <message>
        <source>Check whether this applies ({condition}). While old and new nodes run together: {summary} {before}</source>
        <translation>Compruebe si es su caso ({condition}). Mientras coexistan nodos antiguos y nuevos: {summary} {before}</translation>
    </message>
    <message>
        <source>While old and new nodes run together: {summary} {before}</source>
        <translation>Mientras coexistan nodos antiguos y nuevos: {summary} {before}</translation>
    </message>
    <message>
        <source>{to} cannot be reached in one step. Stop at {stops}, and wait at each until all background migrations are finished.</source>
        <translation>No se puede llegar a {to} en un solo paso. Pase por {stops} y espere en cada parada a que terminen todas las migraciones en segundo plano.</translation>
    </message>
    <message>
        <source>The stop at {stop} is only needed in one case ({condition}). It does no harm otherwise.</source>
        <translation>La parada en {stop} solo es necesaria en un caso ({condition}). En los demás, no perjudica.</translation>
    </message>
    <message>
        <source>No supported way leads to {to}. This plan leads to {end} instead, the next extended release within reach.</source>
        <translation>No hay una ruta admitida hasta {to}. Este plan lleva a {end}, la siguiente versión de soporte extendido alcanzable.</translation>
    </message>
    <message>
        <source>No supported way from {from} to {to} was known on {date}.</source>
        <translation>El {date} no se conocía ninguna ruta admitida de {from} a {to}.</translation>
    </message>
    <message>
        <source>{latest} is the newest patch of {release}.</source>
        <translation>{latest} es el último parche de {release}.</translation>
    </message>
    <message>
        <source>Support for {release} ended on {date}.</source>
        <translation>El soporte de {release} terminó el {date}.</translation>
    </message>
    <message>
        <source>Upgrade of {cluster} to {to}</source>
        <translation>Actualización de {cluster} a {to}</translation>
    </message>
    <message>
        <source>Upgrade of {cluster} from {from} to {to}</source>
        <translation>Actualización de {cluster} de {from} a {to}</translation>
    </message>
    <message>
        <source>Go</source>
        <translation>Aprobado</translation>
    </message>
    <message>
        <source>Go, with warnings</source>
        <translation>Aprobado, con advertencias</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Rechazado</translation>
    </message>
    <message>
        <source>With downtime: every node stops</source>
        <translation>Con interrupción: se detienen todos los nodos</translation>
    </message>
    <message>
        <source>Rolling, one node at a time</source>
        <translation>Gradual, nodo por nodo</translation>
    </message>
    <message>
        <source>Rolling, all but one node together</source>
        <translation>Gradual, todos los nodos a la vez menos uno</translation>
    </message>
    <message>
        <source>The watch reports: {finding}</source>
        <translation>La supervisión indica: {finding}</translation>
    </message>
    <message>
        <source>The cluster was not watched for a while.</source>
        <translation>El clúster estuvo un tiempo sin supervisión.</translation>
    </message>
    <message>
        <source>Aborted at {time}: {reason}</source>
        <translation>Abortado ({time}): {reason}</translation>
    </message>
    <message>
        <source>Not complete yet.</source>
        <translation>Aún sin completar.</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Clúster</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Versión</translation>
    </message>
    <message>
        <source>from {from} to {to}</source>
        <translation>de {from} a {to}</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>Quién</translation>
    </message>
    <message>
        <source>Began</source>
        <translation>Inicio</translation>
    </message>
    <message>
        <source>Ended</source>
        <translation>Fin</translation>
    </message>
    <message>
        <source>How long each server was away</source>
        <translation>Tiempo fuera de servicio de cada servidor</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Servidor</translation>
    </message>
    <message>
        <source>Out of the proxy</source>
        <translation>Fuera del proxy</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Detenido</translation>
    </message>
    <message>
        <source>{begin} to {end}</source>
        <translation>{begin} a {end}</translation>
    </message>
    <message>
        <source>held</source>
        <translation>cumplida</translation>
    </message>
    <message>
        <source>did not hold</source>
        <translation>no cumplida</translation>
    </message>
    <message>
        <source>confirmed, not proven</source>
        <translation>confirmada, sin verificar</translation>
    </message>
    <message>
        <source>overridden</source>
        <translation>omitida</translation>
    </message>
    <message>
        <source>No result from {host} yet.</source>
        <translation>Aún no hay resultado de {host}.</translation>
    </message>
    <message>
        <source>Finished on {host} with exit status 0.</source>
        <translation>Terminó en {host} con el código de salida 0.</translation>
    </message>
    <message>
        <source>Failed on {host} with exit status {status}.</source>
        <translation>Falló en {host} con el código de salida {status}.</translation>
    </message>
    <message>
        <source>Cancelled on {host}. It may be partly done.</source>
        <translation>Cancelado en {host}. Puede haberse ejecutado en parte.</translation>
    </message>
    <message>
        <source>Timed out on {host} and was stopped. It may be partly done.</source>
        <translation>Se agotó el tiempo en {host} y se detuvo. Puede haberse ejecutado en parte.</translation>
    </message>
    <message>
        <source>Ended on {host} without an exit status. It may be partly done.</source>
        <translation>Terminó en {host} sin código de salida. Puede haberse ejecutado en parte.</translation>
    </message>
    <message>
        <source>{host} rebooted before the command had a result. It may be partly done.</source>
        <translation>{host} se reinició antes de que el comando tuviera un resultado. Puede haberse ejecutado en parte.</translation>
    </message>
    <message>
        <source>{host} has no record of the command. It probably never started.</source>
        <translation>{host} no tiene constancia del comando. Probablemente nunca se inició.</translation>
    </message>
    <message>
        <source>{host} asks for a password. Run the command in a terminal.</source>
        <translation>{host} pide una contraseña. Ejecute el comando en un terminal.</translation>
    </message>
    <message>
        <source>No longer waiting for {host}. The command may still be running.</source>
        <translation>Ya no se espera a {host}. El comando puede seguir en ejecución.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not told its list yet</source>
        <translation>
            <numerusform>{nodes} aún no ha comunicado su lista</numerusform>
            <numerusform>{nodes} aún no han comunicado sus listas</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip of {nodes} has not been asked yet</source>
        <translation>aún no se ha consultado el gossip de {nodes}</translation>
    </message>
    <message>
        <source>without a token the API of {nodes} tells no list</source>
        <translation>sin token, la API de {nodes} no da ninguna lista</translation>
    </message>
    <message>
        <source>the API of {nodes} rejects the credentials</source>
        <translation>la API de {nodes} rechaza las credenciales</translation>
    </message>
    <message numerus="yes">
        <source>the token may not read the list of {nodes} (missing permission: {words})</source>
        <translation>
            <numerusform>el token no permite leer la lista de {nodes} (falta el permiso: {words})</numerusform>
            <numerusform>el token no permite leer las listas de {nodes} (falta el permiso: {words})</numerusform>
        </translation>
    </message>
    <message>
        <source>the version or edition of {nodes} tells no list</source>
        <translation>la versión o edición de {nodes} no da ninguna lista</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer: its list is unknown, or as it was last</source>
        <translation>
            <numerusform>{nodes} no responde: su lista se desconoce o es la última conocida</numerusform>
            <numerusform>{nodes} no responden: sus listas se desconocen o son las últimas conocidas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} does not answer</source>
        <translation>
            <numerusform>el puerto de gossip de {nodes} no responde</numerusform>
            <numerusform>los puertos de gossip de {nodes} no responden</numerusform>
        </translation>
    </message>
    <message>
        <source>the API of {nodes} gave no usable list</source>
        <translation>la API de {nodes} no dio una lista válida</translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} gave no usable list</source>
        <translation>
            <numerusform>el puerto de gossip de {nodes} no dio una lista válida</numerusform>
            <numerusform>los puertos de gossip de {nodes} no dieron una lista válida</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip of {nodes} is not asked: the cluster file switches it off</source>
        <translation>no se consulta el gossip de {nodes}: está desactivado en el archivo del clúster</translation>
    </message>
    <message>
        <source>the gossip of {nodes} is encrypted and no key is given</source>
        <translation>el gossip de {nodes} está cifrado y no se indicó ninguna clave</translation>
    </message>
    <message>
        <source>the gossip of {nodes} is encrypted with another key than the one given</source>
        <translation>el gossip de {nodes} está cifrado con una clave distinta de la indicada</translation>
    </message>
    <message numerus="yes">
        <source>a gossip key is given, but {nodes} does not encrypt: its answer counts for nothing</source>
        <translation>
            <numerusform>se indicó una clave de gossip, pero {nodes} no cifra: su respuesta se descarta</numerusform>
            <numerusform>se indicó una clave de gossip, pero {nodes} no cifran: sus respuestas se descartan</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip of {nodes} refuses to tell its list: {words}</source>
        <translation>el gossip de {nodes} se niega a dar su lista: {words}</translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes</source>
        <translation>
            <numerusform>{count} nodo</numerusform>
            <numerusform>los {count} nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>Blocked UDP between two members cannot be seen from here: as long as TCP gets through, they keep each other alive over it. The servers&apos; logs tell.</source>
        <translation>Desde aquí no se ve si UDP está bloqueado entre dos miembros: mientras pase TCP, mantienen el contacto por esa vía. Los logs de los servidores sí lo indican.</translation>
    </message>
    <message>
        <source>{from} does not see {to}</source>
        <translation>{from} no ve a {to}</translation>
    </message>
    <message>
        <source>{from} sees {to}</source>
        <translation>{from} ve a {to}</translation>
    </message>
    <message>
        <source>{from} suspects {to}</source>
        <translation>{from} sospecha de {to}</translation>
    </message>
    <message>
        <source>{from} reports {to} as dead</source>
        <translation>{from} da por muerto a {to}</translation>
    </message>
    <message>
        <source>{from} reports that {to} left</source>
        <translation>{from} indica que {to} salió</translation>
    </message>
    <message>
        <source>whether {from} sees {to} is not known</source>
        <translation>no se sabe si {from} ve a {to}</translation>
    </message>
    <message>
        <source>not seen</source>
        <translation>no visto</translation>
    </message>
    <message>
        <source>seen</source>
        <translation>visto</translation>
    </message>
    <message>
        <source>suspected</source>
        <translation>sospechoso</translation>
    </message>
    <message>
        <source>dead</source>
        <translation>muerto</translation>
    </message>
    <message>
        <source>left</source>
        <translation>salió</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>desconocido</translation>
    </message>
    <message>
        <source>{node} sees nobody and nobody sees it</source>
        <translation>{node} no ve a nadie y nadie lo ve</translation>
    </message>
    <message>
        <source>it elects itself leader and runs the scheduled jobs a second time</source>
        <translation>se elige líder y ejecuta por duplicado las tareas programadas</translation>
    </message>
    <message numerus="yes">
        <source>{count} more</source>
        <translation>
            <numerusform>{count} más</numerusform>
            <numerusform>{count} más</numerusform>
        </translation>
    </message>
    <message>
        <source>{count} islands: {islands}</source>
        <translation>{count} islas: {islands}</translation>
    </message>
    <message>
        <source>each elects its own leader and runs the scheduled jobs</source>
        <translation>cada una elige su propio líder y ejecuta las tareas programadas</translation>
    </message>
    <message>
        <source>{one} and {other} do not see each other</source>
        <translation>{one} y {other} no se ven entre sí</translation>
    </message>
    <message>
        <source>all others report {node} as dead</source>
        <translation>todos los demás dan por muerto a {node}</translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {node} as dead</source>
        <translation>
            <numerusform>{by} da por muerto a {node}</numerusform>
            <numerusform>{by} dan por muerto a {node}</numerusform>
        </translation>
    </message>
    <message>
        <source>{node} has left, as all others report</source>
        <translation>{node} salió, según todos los demás</translation>
    </message>
    <message numerus="yes">
        <source>{node} has left, as {by} reports</source>
        <translation>
            <numerusform>{node} salió, según indica {by}</numerusform>
            <numerusform>{node} salió, según indican {by}</numerusform>
        </translation>
    </message>
    <message>
        <source>nobody sees {node}</source>
        <translation>nadie ve a {node}</translation>
    </message>
    <message numerus="yes">
        <source>{by} does not see {node}</source>
        <translation>
            <numerusform>{by} no ve a {node}</numerusform>
            <numerusform>{by} no ven a {node}</numerusform>
        </translation>
    </message>
    <message>
        <source>{node} does not see {others} either</source>
        <translation>{node} tampoco ve a {others}</translation>
    </message>
    <message>
        <source>{node} does see everyone</source>
        <translation>{node} sí ve a todos</translation>
    </message>
    <message>
        <source>{node} does see {others}</source>
        <translation>{node} sí ve a {others}</translation>
    </message>
    <message>
        <source>{node} sees nobody</source>
        <translation>{node} no ve a nadie</translation>
    </message>
    <message>
        <source>{node} does not see {others}</source>
        <translation>{node} no ve a {others}</translation>
    </message>
    <message>
        <source>all others do see {node}</source>
        <translation>todos los demás sí ven a {node}</translation>
    </message>
    <message numerus="yes">
        <source>{others} does see {node}</source>
        <translation>
            <numerusform>{others} sí ve a {node}</numerusform>
            <numerusform>{others} sí ven a {node}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more link is missing</source>
        <translation>
            <numerusform>falta {count} enlace más</numerusform>
            <numerusform>faltan {count} enlaces más</numerusform>
        </translation>
    </message>
    <message>
        <source>all others suspect {node} of having failed</source>
        <translation>todos los demás sospechan que {node} ha fallado</translation>
    </message>
    <message numerus="yes">
        <source>{by} suspects {node} of having failed</source>
        <translation>
            <numerusform>{by} sospecha que {node} ha fallado</numerusform>
            <numerusform>{by} sospechan que {node} ha fallado</numerusform>
        </translation>
    </message>
    <message>
        <source>unless it answers in time, it is declared dead</source>
        <translation>si no responde a tiempo, se dará por muerto</translation>
    </message>
    <message numerus="yes">
        <source>{count} more is suspected</source>
        <translation>
            <numerusform>{count} más está bajo sospecha</numerusform>
            <numerusform>{count} más están bajo sospecha</numerusform>
        </translation>
    </message>
    <message>
        <source>{name} ({address})</source>
        <translation>{name} ({address})</translation>
    </message>
    <message>
        <source>all list {member}, which is no node of the file</source>
        <translation>todos listan a {member}, que no figura en el archivo</translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {member}, which is no node of the file</source>
        <translation>
            <numerusform>{by} lista a {member}, que no figura en el archivo</numerusform>
            <numerusform>{by} listan a {member}, que no figura en el archivo</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more member is no node of the file</source>
        <translation>
            <numerusform>{count} miembro más no figura en el archivo</numerusform>
            <numerusform>{count} miembros más no figuran en el archivo</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} is the only node: there is nobody else to see</source>
        <translation>{nodes} es el único nodo: no hay nadie más a quien ver</translation>
    </message>
    <message>
        <source>{nodes} sees all the others; what they see is not known</source>
        <translation>{nodes} ve a todos los demás; no se sabe qué ven ellos</translation>
    </message>
    <message>
        <source>{nodes} see each other and all the others; what those see is not known</source>
        <translation>{nodes} se ven entre sí y ven a todos los demás; no se sabe qué ven estos</translation>
    </message>
    <message>
        <source>{nodes} see each other</source>
        <translation>{nodes} se ven entre sí</translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes see each other</source>
        <translation>
            <numerusform>{count} nodo se ve a sí mismo</numerusform>
            <numerusform>los {count} nodos se ven entre sí</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {node} in its API, but its gossip reports it as dead</source>
        <translation>
            <numerusform>{by} lista a {node} en su API, pero su gossip lo da por muerto</numerusform>
            <numerusform>{by} listan a {node} en su API, pero su gossip lo da por muerto</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {node} in its API, but in its gossip it has left</source>
        <translation>
            <numerusform>{by} lista a {node} en su API, pero su gossip indica que salió</numerusform>
            <numerusform>{by} listan a {node} en su API, pero su gossip indica que salió</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} does not list {node} in its API, but its gossip sees it</source>
        <translation>
            <numerusform>{by} no lista a {node} en su API, pero su gossip lo ve</numerusform>
            <numerusform>{by} no listan a {node} en su API, pero su gossip lo ve</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {node} in its API, but its gossip does not know it</source>
        <translation>
            <numerusform>{by} lista a {node} en su API, pero su gossip no lo conoce</numerusform>
            <numerusform>{by} listan a {node} en su API, pero su gossip no lo conoce</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more difference between API and gossip</source>
        <translation>
            <numerusform>{count} diferencia más entre API y gossip</numerusform>
            <numerusform>{count} diferencias más entre API y gossip</numerusform>
        </translation>
    </message>
    <message>
        <source>API: {clause}</source>
        <translation>API: {clause}</translation>
    </message>
    <message>
        <source>gossip: {clause}</source>
        <translation>gossip: {clause}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} rejects the credentials</source>
        <translation>
            <numerusform>{nodes} rechaza las credenciales</numerusform>
            <numerusform>{nodes} rechazan las credenciales</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} requires a second factor, which the token&apos;s account has not set up</source>
        <translation>
            <numerusform>{nodes} exige un segundo factor, que la cuenta del token no ha configurado</numerusform>
            <numerusform>{nodes} exigen un segundo factor, que la cuenta del token no ha configurado</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses these credentials a part of the answers</source>
        <translation>
            <numerusform>{nodes} deniega parte de las respuestas con estas credenciales</numerusform>
            <numerusform>{nodes} deniegan parte de las respuestas con estas credenciales</numerusform>
        </translation>
    </message>
    <message>
        <source>second factor missing</source>
        <translation>falta el segundo factor</translation>
    </message>
    <message>
        <source>permission missing</source>
        <translation>falta un permiso</translation>
    </message>
    <message numerus="yes">
        <source>the permission {permissions} is missing</source>
        <translation>
            <numerusform>falta el permiso {permissions}</numerusform>
            <numerusform>faltan los permisos {permissions}</numerusform>
        </translation>
    </message>
    <message>
        <source>Create a new token, preferably for a bot account: that one works even where personal ones are switched off.</source>
        <translation>Cree un token nuevo, preferiblemente de una cuenta de bot: funciona aunque los personales estén desactivados.</translation>
    </message>
    <message>
        <source>The same for a bot, without the console.</source>
        <translation>Lo mismo para un bot, sin la consola.</translation>
    </message>
    <message>
        <source>Use the token of a bot account: bots need no second factor. Give it the same role.</source>
        <translation>Use el token de una cuenta de bot: los bots no necesitan segundo factor. Asígnele el mismo rol.</translation>
    </message>
    <message>
        <source>Or sign in as the token&apos;s user once, and set up the second factor. The token stays the same.</source>
        <translation>O inicie sesión una vez con el usuario del token y configure el segundo factor. El token no cambia.</translation>
    </message>
    <message>
        <source>See which address GitLab thinks the requests come from.
Your address: go to the next step; the proxy&apos;s address: ask the node directly, or set real_ip in its NGINX.</source>
        <translation>Compruebe qué dirección toma GitLab como origen de las solicitudes.
La de usted: continúe; la del proxy: consulte el nodo directamente o defina real_ip en su NGINX.</translation>
    </message>
    <message>
        <source>Add this line to /etc/gitlab/gitlab.rb, with the addresses that are there already; then sudo gitlab-ctl reconfigure, which may restart services: gitlab_rails[&apos;monitoring_whitelist&apos;] = [&apos;127.0.0.0/8&apos;, &apos;::1/128&apos;, &apos;{localAddress}&apos;]</source>
        <translation>Añada esta línea a /etc/gitlab/gitlab.rb, conservando las direcciones que ya haya; luego ejecute sudo gitlab-ctl reconfigure, que puede reiniciar servicios: gitlab_rails[&apos;monitoring_whitelist&apos;] = [&apos;127.0.0.0/8&apos;, &apos;::1/128&apos;, &apos;{localAddress}&apos;]</translation>
    </message>
    <message>
        <source>See whether the container publishes the port of the health checks, 9201.
No port 9201: publish it.</source>
        <translation>Compruebe si el contenedor publica el puerto de las comprobaciones de estado, el 9201.
Falta: publíquelo.</translation>
    </message>
    <message>
        <source>credentials rejected</source>
        <translation>credenciales rechazadas</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses monitoring requests from this computer&apos;s address</source>
        <translation>
            <numerusform>{nodes} rechaza las solicitudes de supervisión desde la dirección de este equipo</numerusform>
            <numerusform>{nodes} rechazan las solicitudes de supervisión desde la dirección de este equipo</numerusform>
        </translation>
    </message>
    <message>
        <source>this address is not allowed</source>
        <translation>dirección no permitida</translation>
    </message>
    <message>
        <source>this computer</source>
        <translation>este equipo</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} redirects {endpoints} to {redirectTo}</source>
        <translation>
            <numerusform>{nodes} redirige {endpoints} a {redirectTo}</numerusform>
            <numerusform>{nodes} redirigen {endpoints} a {redirectTo}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers {endpoints} with a web page: a login page or another program may stand in front</source>
        <translation>
            <numerusform>{nodes} responde a {endpoints} con una página web: puede haber delante una página de inicio de sesión u otro programa</numerusform>
            <numerusform>{nodes} responden a {endpoints} con una página web: puede haber delante una página de inicio de sesión u otro programa</numerusform>
        </translation>
    </message>
    <message>
        <source>unexpected answer from {nodes} to {endpoints}: {detail}</source>
        <translation>respuesta inesperada a {endpoints} en {nodes}: {detail}</translation>
    </message>
    <message>
        <source>unexpected answer from {nodes} to {endpoints}</source>
        <translation>respuesta inesperada a {endpoints} en {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer {endpoint} in time</source>
        <translation>
            <numerusform>{nodes} no responde a tiempo a {endpoint}</numerusform>
            <numerusform>{nodes} no responden a tiempo a {endpoint}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers slowly ({ms} for {endpoint})</source>
        <translation>
            <numerusform>{nodes} tarda en responder ({ms} para {endpoint})</numerusform>
            <numerusform>{nodes} tardan en responder ({ms} para {endpoint})</numerusform>
        </translation>
    </message>
    <message>
        <source>See what answers.
X-Version-Id: it is Mattermost, and the answer was cut off; HTML or Location: a wrong port, or a proxy or login page in front of the node.</source>
        <translation>Compruebe qué es lo que responde.
X-Version-Id: es Mattermost y la respuesta se cortó; HTML o Location: un puerto incorrecto, o un proxy o una página de inicio de sesión delante del nodo.</translation>
    </message>
    <message>
        <source>Put the address that it redirects to into the node&apos;s url in the cluster file: {redirectTo}. Rollcall follows no redirect, so that no secret goes astray.</source>
        <translation>En el archivo del clúster, ponga como url del nodo la dirección a la que redirige: {redirectTo}. Rollcall no sigue redirecciones, para que ningún secreto acabe donde no debe.</translation>
    </message>
    <message>
        <source>See what answers.
Another program: correct the node&apos;s url; a huge page of metrics: set &quot;metrics&quot;: false in the cluster file.</source>
        <translation>Compruebe qué es lo que responde.
Otra cosa: corrija la url del nodo; una página enorme de métricas: ponga &quot;metrics&quot;: false en el archivo del clúster.</translation>
    </message>
    <message>
        <source>See who limits the rate.
Lines with ratelimit: the server sets the limit; no such lines: the proxy sets it, so look for limit_req.</source>
        <translation>Compruebe quién limita las solicitudes.
Líneas con ratelimit: el servidor; ninguna: el proxy que tiene delante, revise limit_req.</translation>
    </message>
    <message>
        <source>Ask the nodes directly instead of through a proxy, or raise RateLimitSettings.PerSec, which needs a restart.</source>
        <translation>Consulte los nodos directamente, sin proxy, o aumente RateLimitSettings.PerSec, lo que requiere reiniciar.</translation>
    </message>
    <message>
        <source>Ask the server on its own machine.
A quick answer: the network in between is slow; a slow answer: go to the next step.</source>
        <translation>Consulte el servidor desde su propia máquina.
Allí es rápido: la red intermedia es lenta; también es lento: continúe.</translation>
    </message>
    <message>
        <source>If only this node is slow, see whether it is overloaded: a load far above the number of its processors.</source>
        <translation>Si solo este nodo va lento, compruebe si está sobrecargado: una carga muy superior a su número de procesadores.</translation>
    </message>
    <message>
        <source>the answer of {nodes} to {endpoints} cannot be read</source>
        <translation>no se puede leer la respuesta a {endpoints} en {nodes}</translation>
    </message>
    <message>
        <source>unreadable answer</source>
        <translation>respuesta ilegible</translation>
    </message>
    <message>
        <source>the answer of {nodes} to {endpoints} is too large</source>
        <translation>la respuesta a {endpoints} en {nodes} es demasiado grande</translation>
    </message>
    <message>
        <source>answer too large</source>
        <translation>respuesta demasiado grande</translation>
    </message>
    <message>
        <source>unexpected answer</source>
        <translation>respuesta inesperada</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} limits the rate of requests</source>
        <translation>
            <numerusform>{nodes} limita la frecuencia de solicitudes</numerusform>
            <numerusform>{nodes} limitan la frecuencia de solicitudes</numerusform>
        </translation>
    </message>
    <message>
        <source>rate limited</source>
        <translation>solicitudes limitadas</translation>
    </message>
    <message>
        <source>slow</source>
        <translation>lento</translation>
    </message>
    <message>
        <source>the certificate of {nodes} is expired or not yet valid</source>
        <translation>en {nodes}, el certificado ha caducado o aún no es válido</translation>
    </message>
    <message>
        <source>the certificate of {nodes} expires within a day</source>
        <translation>en {nodes}, el certificado caduca en menos de un día</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} expires in {daysLeft} day</source>
        <translation>
            <numerusform>en {nodes}, el certificado caduca en {daysLeft} día</numerusform>
            <numerusform>en {nodes}, el certificado caduca en {daysLeft} días</numerusform>
        </translation>
    </message>
    <message>
        <source>certificate not valid now</source>
        <translation>certificado no vigente</translation>
    </message>
    <message numerus="yes">
        <source>certificate expires in {daysLeft} day</source>
        <translation>
            <numerusform>el certificado caduca en {daysLeft} día</numerusform>
            <numerusform>el certificado caduca en {daysLeft} días</numerusform>
        </translation>
    </message>
    <message>
        <source>the certificate of {nodes} is not trusted</source>
        <translation>en {nodes}, el certificado no es confiable</translation>
    </message>
    <message>
        <source>certificate not trusted</source>
        <translation>certificado no confiable</translation>
    </message>
    <message>
        <source>if this is the expected server, pin its key: {pin}</source>
        <translation>si es el servidor esperado, fije su clave: {pin}</translation>
    </message>
    <message>
        <source>if this is the expected server, name the CA&apos;s certificate in tls.caFile, or pin the server&apos;s key: {pin}</source>
        <translation>si es el servidor esperado, indique el certificado de la CA en tls.caFile o fije la clave del servidor: {pin}</translation>
    </message>
    <message>
        <source>the certificate of {nodes} is for another name</source>
        <translation>en {nodes}, el certificado es para otro nombre</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is for {names}, not for {expected}</source>
        <translation>
            <numerusform>{nodes} tiene un certificado para {names}, no para {expected}</numerusform>
            <numerusform>{nodes} tienen certificados para {names}, no para {expected}</numerusform>
        </translation>
    </message>
    <message>
        <source>pinned is {oldPin}, now it is {newPin}</source>
        <translation>la fijada es {oldPin} y la actual, {newPin}</translation>
    </message>
    <message>
        <source>See why the renewal does not work.
No timer: renew by hand. The trial changes nothing.</source>
        <translation>Averigüe por qué no funciona la renovación.
Sin temporizador: renueve a mano. La prueba no modifica nada.</translation>
    </message>
    <message>
        <source>See who issued the certificate.
A public authority, code 21: the server has to send its whole chain (fullchain.pem); your company&apos;s authority: set tls.caFile in the cluster file; self-signed, code 18: go to the next step.</source>
        <translation>Compruebe quién lo emitió.
Una autoridad pública, código 21: el servidor debe enviar la cadena completa (fullchain.pem); la de su empresa: defina tls.caFile en el archivo del clúster; él mismo, código 18: continúe.</translation>
    </message>
    <message>
        <source>If it is self-signed, compare its fingerprint on the server&apos;s console, and only then set tls.pin.</source>
        <translation>Si es autofirmado, compare su huella en la consola del servidor y, solo entonces, defina tls.pin.</translation>
    </message>
    <message>
        <source>Let the server send its whole chain, intermediate certificates included (fullchain.pem), and reload it.
The command shows what it sends now.</source>
        <translation>Haga que el servidor envíe la cadena completa, con los certificados intermedios (fullchain.pem), y recárguelo.
El comando muestra lo que envía ahora.</translation>
    </message>
    <message>
        <source>Compare the clock of the server with this computer&apos;s.
One is wrong: set it by NTP; both are right: the certificate was installed too early.</source>
        <translation>Compare el reloj del servidor con el de este equipo.
Uno está mal: ajústelo por NTP; ambos están bien: el certificado se instaló demasiado pronto.</translation>
    </message>
    <message>
        <source>See which TLS versions and ciphers the server is set to, and allow TLS 1.2 and 1.3.</source>
        <translation>Compruebe qué versiones de TLS y qué cifrados tiene configurados el servidor, y permita TLS 1.2 y 1.3.</translation>
    </message>
    <message>
        <source>Use http:// in the url of the cluster file, or the port that offers TLS.</source>
        <translation>En la url del archivo del clúster, use http:// o el puerto que ofrece TLS.</translation>
    </message>
    <message>
        <source>Have a new certificate issued, with a key of at least 2048 bits (RSA) and signed with SHA-256.</source>
        <translation>Solicite un certificado nuevo, con una clave de al menos 2048 bits (RSA) y firmado con SHA-256.</translation>
    </message>
    <message>
        <source>Name a client certificate that the server accepts, and that is still valid, in tls.clientCertificate of the cluster file.</source>
        <translation>Indique en tls.clientCertificate, en el archivo del clúster, un certificado de cliente vigente que el servidor acepte.</translation>
    </message>
    <message>
        <source>The server&apos;s own certificate is still valid. Replace the CA certificate in the chain that the server sends, or in the CA file of this computer.
The command shows what it sends now.</source>
        <translation>El certificado del propio servidor sigue vigente. Reemplace el certificado de la CA en la cadena que envía el servidor o en el archivo de CA de este equipo.
El comando muestra lo que envía ahora.</translation>
    </message>
    <message>
        <source>See which names the certificate covers.
A name of this node: put that into url, and the address into connectTo; only other names: the node needs another certificate.</source>
        <translation>Compruebe qué nombres incluye.
Uno es el del nodo: póngalo en url, y la dirección en connectTo; ninguno: el nodo necesita otro certificado.</translation>
    </message>
    <message>
        <source>Compute the pin on the server&apos;s own console.
The new pin: the key was renewed, so change tls.pin; another pin: somebody may be intercepting the connection, so stop and tell your security team.</source>
        <translation>Calcule el pin en la consola del propio servidor.
Coincide con el nuevo: se renovó la clave, cambie tls.pin; no coincide: puede haber un intermediario, deténgase y avise a su equipo de seguridad.</translation>
    </message>
    <message>
        <source>certificate for another name</source>
        <translation>certificado para otro nombre</translation>
    </message>
    <message>
        <source>the public key of {nodes} is not the pinned one</source>
        <translation>en {nodes}, la clave pública no es la fijada</translation>
    </message>
    <message>
        <source>public key changed</source>
        <translation>cambió la clave pública</translation>
    </message>
    <message>
        <source>database failed</source>
        <translation>falla la base de datos</translation>
    </message>
    <message>
        <source>file store failed</source>
        <translation>falla el almacén de archivos</translation>
    </message>
    <message>
        <source>Redis failed</source>
        <translation>falla Redis</translation>
    </message>
    <message>
        <source>Gitaly failed</source>
        <translation>falla Gitaly</translation>
    </message>
    <message>
        <source>registry failed</source>
        <translation>falla el registro</translation>
    </message>
    <message>
        <source>Clair failed</source>
        <translation>falla Clair</translation>
    </message>
    <message>
        <source>LDAP server failed</source>
        <translation>falla el servidor LDAP</translation>
    </message>
    <message numerus="yes">
        <source>the database does not answer; {nodes} waits for it</source>
        <translation>
            <numerusform>la base de datos no responde; {nodes} la espera</numerusform>
            <numerusform>la base de datos no responde; {nodes} la esperan</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the file store does not answer; {nodes} waits for it</source>
        <translation>
            <numerusform>el almacén de archivos no responde; {nodes} lo espera</numerusform>
            <numerusform>el almacén de archivos no responde; {nodes} lo esperan</numerusform>
        </translation>
    </message>
    <message>
        <source>CApp {component} fails on {nodes}</source>
        <translation>la CApp {component} falla en {nodes}</translation>
    </message>
    <message>
        <source>{component} fails on {nodes}</source>
        <translation>{component} falla en {nodes}</translation>
    </message>
    <message>
        <source>component {component} {instance} fails on {nodes}</source>
        <translation>el componente {component} {instance} falla en {nodes}</translation>
    </message>
    <message>
        <source>component {component} fails on {nodes}</source>
        <translation>el componente {component} falla en {nodes}</translation>
    </message>
    <message>
        <source>{component} failed</source>
        <translation>falla {component}</translation>
    </message>
    <message>
        <source>probe {probe} fails on {nodes} ({got}; expected: {expected})</source>
        <translation>la sonda {probe} falla en {nodes} ({got}; se esperaba: {expected})</translation>
    </message>
    <message>
        <source>probe {probe} fails ({got}; expected: {expected})</source>
        <translation>la sonda {probe} falla ({got}; se esperaba: {expected})</translation>
    </message>
    <message>
        <source>probe {probe} fails on {nodes}</source>
        <translation>la sonda {probe} falla en {nodes}</translation>
    </message>
    <message>
        <source>probe {probe} fails</source>
        <translation>la sonda {probe} falla</translation>
    </message>
    <message>
        <source>probe {probe} failed</source>
        <translation>falla la sonda {probe}</translation>
    </message>
    <message>
        <source>The other nodes reach the database, so check this node&apos;s connections to it.
SYN-SENT: a firewall or the network blocks them; no output: the database refuses them or uses another port; many ESTAB: the network works, but the node&apos;s connections may all be busy.</source>
        <translation>Los demás nodos llegan a la base de datos, así que revise la ruta desde este.
SYN-SENT: un firewall o la red; ninguna línea: rechazo u otro puerto; muchos ESTAB: la red funciona, pero puede que todas las conexiones del nodo estén ocupadas.</translation>
    </message>
    <message>
        <source>Its log says why the database turned it away.</source>
        <translation>Su log indica por qué lo rechazó la base de datos.</translation>
    </message>
    <message>
        <source>No node reaches the database. See whether it accepts connections.
no response: its service is down, or a disk is full; rejecting: it is recovering, so wait; accepting: go to the next step.</source>
        <translation>Falla en todos los nodos. Compruebe si la base de datos acepta conexiones.
no response: su servicio o un disco lleno; rejecting: se está recuperando, espere; accepting: continúe.</translation>
    </message>
    <message>
        <source>See whether it can be written to.
t or on: the nodes talk to a standby, so point them to the primary.</source>
        <translation>Compruebe si admite escrituras.
t u on: los nodos usan un standby, apúntelos al primario.</translation>
    </message>
    <message>
        <source>See where the files are stored, here and on {peer}.
A local disk here and nfs there: the mount is missing, so take the node out of the proxy at once, because uploads go astray; ro: the storage is read-only.</source>
        <translation>Compruebe dónde están los archivos, aquí y en {peer}.
Disco local aquí y nfs allí: falta el montaje, saque de inmediato el nodo del proxy porque los archivos subidos se extravían; ro: el almacenamiento.</translation>
    </message>
    <message>
        <source>See whether it is full.
No answer within five seconds: the NFS server hangs.</source>
        <translation>Compruebe si está lleno.
Sin respuesta en cinco segundos: el servidor NFS está colgado.</translation>
    </message>
    <message>
        <source>No node reaches the file store, so check the storage itself.
124: the NFS server hangs; 0: it is full, or the permissions are wrong; S3: check its keys, its policy, and that no clock is over 15 minutes off.</source>
        <translation>Falla en todos los nodos, así que revise el propio almacenamiento.
124: el servidor NFS está colgado; 0: está lleno o los permisos son incorrectos. Con S3: sus claves, su política o un desfase de reloj de más de 15 minutos.</translation>
    </message>
    <message>
        <source>Check the state of its database cluster.
No Leader: it has no quorum, so check Consul; one Leader: check PgBouncer.</source>
        <translation>Compruebe el estado de su clúster de base de datos.
Sin Leader: no hay cuórum, revise Consul; un Leader: el PgBouncer intermedio.</translation>
    </message>
    <message>
        <source>See whether PgBouncer runs.</source>
        <translation>Compruebe si PgBouncer está en ejecución.</translation>
    </message>
    <message>
        <source>Ask Redis on its own machine.
PONG: the network or Sentinel is at fault; NOAUTH: Redis is running; refused: Redis is down.</source>
        <translation>Consulte Redis desde su propia máquina.
PONG: la red o Sentinel; NOAUTH: está en ejecución; refused: está caído.</translation>
    </message>
    <message>
        <source>If it is down, see why: a full disk stops its writes.</source>
        <translation>Si está caído, averigüe por qué: un disco lleno le impide escribir.</translation>
    </message>
    <message>
        <source>Let GitLab check each Gitaly.
refused or unavailable: start it on its machine; permission denied: compare the clocks first, then the tokens.</source>
        <translation>Haga que GitLab compruebe cada Gitaly.
refused o unavailable: inícielo en su máquina; permission denied: compare primero los relojes y luego los tokens.</translation>
    </message>
    <message>
        <source>See whether migrations are pending.
Lines with down: back the database up, then run db:migrate the same way, which changes the schema; a connection error: check the database&apos;s container.</source>
        <translation>Compruebe si hay migraciones pendientes.
Líneas con down: haga una copia de seguridad de la base de datos y ejecute db:migrate del mismo modo, lo que modifica el esquema; un error de conexión: revise el contenedor de la base de datos.</translation>
    </message>
    <message>
        <source>Ask the registry from inside the container, because Portus needs a name that is valid there.
200 or 401: Portus does not trust its certificate; not resolved or refused: use the name of its service, such as registry:5000.</source>
        <translation>Consulte el registro desde dentro del contenedor, ya que Portus necesita un nombre válido allí.
200 o 401: Portus no confía en su certificado; no se resuelve o se rechaza: use el nombre de su servicio, como registry:5000.</translation>
    </message>
    <message>
        <source>Portus itself works without it. Its log names the address that it tried, and the answer.</source>
        <translation>Portus funciona sin él. Su log indica la dirección que probó y la respuesta.</translation>
    </message>
    <message>
        <source>Its log names the data source or the user store, and why it was refused: the network, a password, or used up connections.</source>
        <translation>Su log indica el origen de datos o el almacén de usuarios y el motivo del rechazo: la red, una contraseña o conexiones agotadas.</translation>
    </message>
    <message>
        <source>See whether the server listens there.
A listening socket: a firewall blocks the port; no output: that part did not start, and the log says why.</source>
        <translation>Compruebe si el servidor escucha ahí.
Sí: un firewall; no: esa parte no arrancó y el log indica por qué.</translation>
    </message>
    <message>
        <source>The log says why it was not deployed.
Duplicate: two versions lie in carbonapps; a missing connector, class or data source: deploy that first.</source>
        <translation>El log indica por qué no se desplegó.
Duplicate: hay dos versiones en carbonapps; falta un conector, una clase o un origen de datos: despliéguelo primero.</translation>
    </message>
    <message>
        <source>Compare the archives with those on {peer}.
Other sizes: the copy failed.</source>
        <translation>Compare los archivos con los de {peer}.
Tamaños distintos: la copia falló.</translation>
    </message>
    <message>
        <source>The node&apos;s log says what it tried and how that failed.</source>
        <translation>El log del nodo indica qué intentó y cómo falló.</translation>
    </message>
    <message>
        <source>See what it answers now.
The right answer: correct the expectation in the cluster file; a value over its limit: the problem is real; no output: the value was renamed, or the address is wrong.</source>
        <translation>Compruebe qué responde ahora.
Aparece lo que busca la sonda: corrija el valor esperado en el archivo del clúster; un valor por encima del límite: es real; nada: cambió de nombre o la dirección es incorrecta.</translation>
    </message>
    <message>
        <source>See whether something listens there.
No output: start the service; a listening socket: a firewall blocks the port.</source>
        <translation>Compruebe si algo escucha ahí.
Nada: inicie el servicio; algo: un firewall.</translation>
    </message>
    <message>
        <source>this computer cannot ask {nodes}: {reason}</source>
        <translation>este equipo no puede consultar {nodes}: {reason}</translation>
    </message>
    <message>
        <source>{secret} is missing</source>
        <translation>falta {secret}</translation>
    </message>
    <message>
        <source>{secret} is empty</source>
        <translation>{secret} no contiene nada</translation>
    </message>
    <message>
        <source>{secret} is not used, because other users can read it</source>
        <translation>{secret} no se usa porque otros usuarios pueden leer su contenido</translation>
    </message>
    <message>
        <source>{secret} is in a locked keychain</source>
        <translation>{secret} está en un llavero bloqueado</translation>
    </message>
    <message>
        <source>{secret} holds no gossip key</source>
        <translation>{secret} no contiene una clave de gossip</translation>
    </message>
    <message>
        <source>{secret} has not been read yet</source>
        <translation>aún no se ha leído {secret}</translation>
    </message>
    <message>
        <source>{secret} cannot be read</source>
        <translation>no se puede leer {secret}</translation>
    </message>
    <message>
        <source>nobody has agreed yet to send {secret} to {nodes}</source>
        <translation>nadie ha autorizado aún enviar {secret} hacia {nodes}</translation>
    </message>
    <message>
        <source>See whether the file is there and who may read it.
No such file: correct its path in the cluster file (tls.caFile or tls.clientCertificate); no permission: give your user the right to read it.</source>
        <translation>Compruebe si el archivo existe y quién puede leerlo.
No existe: corrija su ruta en el archivo del clúster (tls.caFile o tls.clientCertificate); sin permiso: dé permiso de lectura a su usuario.</translation>
    </message>
    <message>
        <source>See what it holds.
No CERTIFICATE: it is another file; no PRIVATE KEY: name the key in tls.clientKey; ENCRYPTED: a key with a passphrase cannot be used.</source>
        <translation>Compruebe qué contiene.
Sin CERTIFICATE: es otro archivo; sin PRIVATE KEY: indique la clave en tls.clientKey; ENCRYPTED: no se puede usar una clave con frase de contraseña.</translation>
    </message>
    <message>
        <source>Correct how the cluster file leads to the nodes: url, connectTo, httpProxy, jumpHost or tls. The reason stands in the finding.</source>
        <translation>Corrija en el archivo del clúster cómo se llega a los nodos: url, connectTo, httpProxy, jumpHost o tls. El motivo figura en el hallazgo.</translation>
    </message>
    <message>
        <source>See whether the file is there and who may read it.
No such file: correct its path in the cluster file; others may read it: take that right away with chmod 600; size 0: write the secret into it.</source>
        <translation>Compruebe si el archivo existe y quién puede leerlo.
No existe: corrija su ruta en el archivo del clúster; otros pueden leerlo: quite ese permiso con chmod 600; tamaño 0: escriba el secreto en él.</translation>
    </message>
    <message>
        <source>Look at what would be sent where, and agree if that is right: in the window, or with rollcall trust and the cluster file.</source>
        <translation>Revise qué se enviaría y adónde y, si es correcto, autorícelo: en la ventana, o con rollcall trust y el archivo del clúster.</translation>
    </message>
    <message>
        <source>Check the route to the nodes.
An unusual interface, or unreachable: reconnect the network or the VPN.</source>
        <translation>Compruebe qué ruta siguen los paquetes hacia los nodos.
Una interfaz distinta de la habitual, o unreachable: reconecte la red o la VPN.</translation>
    </message>
    <message>
        <source>If the route is normal, try the public address.
0: only the nodes&apos; network is cut off; anything else: this computer has no network.</source>
        <translation>Si la ruta es la habitual, pruebe la dirección pública.
0: solo está aislada la red de los nodos; otro valor: este equipo no tiene red.</translation>
    </message>
    <message>
        <source>this workstation has no network</source>
        <translation>este equipo no tiene red</translation>
    </message>
    <message>
        <source>no network here</source>
        <translation>sin red en este equipo</translation>
    </message>
    <message>
        <source>no target answers in any way</source>
        <translation>ningún destino responde de ninguna forma</translation>
    </message>
    <message>
        <source>cannot be asked from here</source>
        <translation>no se puede consultar desde aquí</translation>
    </message>
    <message>
        <source>a secret cannot be read</source>
        <translation>no se puede leer un secreto</translation>
    </message>
    <message>
        <source>waits for your agreement</source>
        <translation>espera su autorización</translation>
    </message>
    <message>
        <source>the nodes run different versions: {versions}</source>
        <translation>los nodos ejecutan versiones distintas: {versions}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {others} {theirs}</source>
        <translation>
            <numerusform>{nodes} ejecuta {version}, frente a {theirs} en {others}</numerusform>
            <numerusform>{nodes} ejecutan {version}, frente a {theirs} en {others}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {others} {theirs}, the other {count} {common}</source>
        <translation>
            <numerusform>{nodes} ejecuta {version}, frente a {theirs} en {others} y {common} en los otros {count}</numerusform>
            <numerusform>{nodes} ejecutan {version}, frente a {theirs} en {others} y {common} en los otros {count}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {others} {theirs}, {count} others {common}</source>
        <translation>
            <numerusform>{nodes} ejecuta {version}, frente a {theirs} en {others} y {common} en otros {count}</numerusform>
            <numerusform>{nodes} ejecutan {version}, frente a {theirs} en {others} y {common} en otros {count}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, the other {count} {common}</source>
        <translation>
            <numerusform>{nodes} ejecuta {version} y los otros {count}, {common}</numerusform>
            <numerusform>{nodes} ejecutan {version} y los otros {count}, {common}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {count} others {common}</source>
        <translation>
            <numerusform>{nodes} ejecuta {version} y otros {count}, {common}</numerusform>
            <numerusform>{nodes} ejecutan {version} y otros {count}, {common}</numerusform>
        </translation>
    </message>
    <message>
        <source>versions differ</source>
        <translation>las versiones difieren</translation>
    </message>
    <message>
        <source>{version} instead of {common}</source>
        <translation>{version} en lugar de {common}</translation>
    </message>
    <message>
        <source>the members {members} have different configurations</source>
        <translation>los miembros {members} tienen configuraciones distintas</translation>
    </message>
    <message numerus="yes">
        <source>the member {members} has a different configuration from {count} others</source>
        <translation>
            <numerusform>el miembro {members} no tiene la misma configuración que otros {count}</numerusform>
            <numerusform>los miembros {members} no tienen la misma configuración que otros {count}</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} have different configurations</source>
        <translation>{nodes} tienen configuraciones distintas</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has a different configuration from the other {count}</source>
        <translation>
            <numerusform>{nodes} no tiene la misma configuración que los otros {count}</numerusform>
            <numerusform>{nodes} no tienen la misma configuración que los otros {count}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has a different configuration from {count} others</source>
        <translation>
            <numerusform>{nodes} no tiene la misma configuración que otros {count}</numerusform>
            <numerusform>{nodes} no tienen la misma configuración que otros {count}</numerusform>
        </translation>
    </message>
    <message>
        <source>in a value that is masked or hidden from this token</source>
        <translation>en un valor enmascarado u oculto para este token</translation>
    </message>
    <message>
        <source>in a value that is masked, or only in each node&apos;s own addresses and folders</source>
        <translation>en un valor enmascarado, o solo en las direcciones y carpetas propias de cada nodo</translation>
    </message>
    <message>
        <source>in a value that is masked</source>
        <translation>en un valor enmascarado</translation>
    </message>
    <message>
        <source>the nodes have different database schemas: {versions}</source>
        <translation>los nodos tienen esquemas de base de datos distintos: {versions}</translation>
    </message>
    <message numerus="yes">
        <source>{without} has no licence, unlike {with}</source>
        <translation>
            <numerusform>{without} no tiene licencia, a diferencia de {with}</numerusform>
            <numerusform>{without} no tienen licencia, a diferencia de {with}</numerusform>
        </translation>
    </message>
    <message>
        <source>{setting} differs: {values}</source>
        <translation>{setting} difiere: {values}</translation>
    </message>
    <message>
        <source>the licence differs</source>
        <translation>la licencia difiere</translation>
    </message>
    <message>
        <source>{setting} differs</source>
        <translation>{setting} difiere</translation>
    </message>
    <message>
        <source>not running</source>
        <translation>detenido</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>arrancando</translation>
    </message>
    <message>
        <source>running</source>
        <translation>en ejecución</translation>
    </message>
    <message>
        <source>failed to start</source>
        <translation>no pudo arrancar</translation>
    </message>
    <message>
        <source>keeps crashing</source>
        <translation>se cae continuamente</translation>
    </message>
    <message>
        <source>stopping</source>
        <translation>deteniéndose</translation>
    </message>
    <message>
        <source>plugin {plugin} has different versions on different nodes</source>
        <translation>la versión del plugin {plugin} varía según el nodo</translation>
    </message>
    <message>
        <source>plugin {plugin} is in different states on different nodes</source>
        <translation>el estado del plugin {plugin} varía según el nodo</translation>
    </message>
    <message>
        <source>plugin {plugin} has different versions: {versions}</source>
        <translation>el plugin {plugin} tiene versiones distintas: {versions}</translation>
    </message>
    <message>
        <source>plugin {plugin} is in different states: {states}</source>
        <translation>el plugin {plugin} tiene estados distintos: {states}</translation>
    </message>
    <message>
        <source>plugin {plugin} differs</source>
        <translation>el plugin {plugin} difiere</translation>
    </message>
    <message>
        <source>the clock of {nodes} stands at {date}</source>
        <translation>en {nodes}, el reloj marca {date}</translation>
    </message>
    <message>
        <source>the clocks of {nodes} are {offset} apart, as with a wrong time zone</source>
        <translation>los relojes de {nodes} difieren en {offset}, como con una zona horaria incorrecta</translation>
    </message>
    <message>
        <source>the clocks of {nodes} are {offset} apart</source>
        <translation>los relojes de {nodes} difieren en {offset}</translation>
    </message>
    <message numerus="yes">
        <source>the clock of {nodes} is off by {offset}, as with a wrong time zone</source>
        <translation>
            <numerusform>{nodes} tiene el reloj desfasado {offset}, como con una zona horaria incorrecta</numerusform>
            <numerusform>{nodes} tienen el reloj desfasado {offset}, como con una zona horaria incorrecta</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the clock of {nodes} is off by {offset}</source>
        <translation>
            <numerusform>{nodes} tiene el reloj desfasado {offset}</numerusform>
            <numerusform>{nodes} tienen el reloj desfasado {offset}</numerusform>
        </translation>
    </message>
    <message>
        <source>See whether the old program still runs.
(deleted) at the end: the new files are there, so restart {node}, which cuts its users off; anything else: upgrade {node}.</source>
        <translation>Compruebe si aún se ejecuta el programa anterior.
Termina en (deleted): los archivos nuevos ya están, reinicie {node}, lo que desconecta a sus usuarios; si no: actualice {node}.</translation>
    </message>
    <message>
        <source>See which version is installed.</source>
        <translation>Compruebe qué versión está instalada.</translation>
    </message>
    <message>
        <source>See which version is installed.
The new one: restart GitLab on {node}, which interrupts it; the old one: upgrade {node}.</source>
        <translation>Compruebe qué versión está instalada.
La nueva: reinicie GitLab en {node}, lo que interrumpe su servicio; la anterior: actualice {node}.</translation>
    </message>
    <message>
        <source>Compare the image with that on {peer}.
Different images: deploy the same one; the same image: a tag such as latest was pulled at different times.</source>
        <translation>Compare la imagen con la de {peer}.
Difieren: despliegue la misma; iguales: una etiqueta como latest se descargó en momentos distintos.</translation>
    </message>
    <message>
        <source>See which pack runs, here and on {peer}, and install the same one.</source>
        <translation>Compruebe qué paquete se ejecuta aquí y en {peer}, e instale el mismo.</translation>
    </message>
    <message>
        <source>Load it into the running server: since 5.38 a changed file is not read by itself. Or restart the node.</source>
        <translation>Cárguelo en el servidor en ejecución: desde la 5.38, un archivo modificado no se lee automáticamente. O reinicie el nodo.</translation>
    </message>
    <message>
        <source>If the files are equal, an environment variable of one node may say otherwise. This lists their names alone.</source>
        <translation>Si los archivos son iguales, puede que en un nodo prevalezca una variable de entorno. Esto muestra solo sus nombres.</translation>
    </message>
    <message>
        <source>Compare the plugins in the file store with those on {peer}.
Different plugins: the nodes do not share one file store; the same plugins: go to the next step.</source>
        <translation>Compare los plugins del almacén de archivos con los de {peer}.
Difieren: los nodos no comparten el almacén; iguales: continúe.</translation>
    </message>
    <message>
        <source>Its log names the reason: a signature, no space, or the rights.</source>
        <translation>Su log indica el motivo: una firma, falta de espacio o los permisos.</translation>
    </message>
    <message>
        <source>Restart {node}: it fetches its plugins when it starts, and cuts its users off.</source>
        <translation>Reinicie {node}: obtiene sus plugins al arrancar. Sus usuarios se desconectarán.</translation>
    </message>
    <message>
        <source>Its log says why it does not run there.</source>
        <translation>Su log indica por qué no se ejecuta allí.</translation>
    </message>
    <message>
        <source>Switch the plugin off and on again. This affects all nodes, and interrupts what it does.</source>
        <translation>Desactive el plugin y vuelva a activarlo. Esto afecta a todos los nodos e interrumpe lo que esté haciendo.</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy now: what is uploaded there is lost to the others.</source>
        <translation>Saque ya {node} del proxy: lo que se suba allí no llega a los demás.</translation>
    </message>
    <message>
        <source>Compare the archives with those on {peer}, and copy what is missing.</source>
        <translation>Compare los archivos con los de {peer} y copie lo que falte.</translation>
    </message>
    <message>
        <source>Restart {node}: it reads the licence when it starts, and its users reconnect elsewhere.
Still none: the others have theirs from a file or an environment variable, so copy it.</source>
        <translation>Reinicie {node}: lee la licencia al arrancar, y sus usuarios se reconectarán a otro nodo.
Sigue sin ella: los demás la toman de un archivo o una variable de entorno, así que cópiela.</translation>
    </message>
    <message>
        <source>Nothing is wrong: continue the upgrade. Until it is done, requests may behave differently from node to node.</source>
        <translation>No hay ningún problema: siga con la actualización. Hasta que termine, las solicitudes pueden comportarse de forma distinta en cada nodo.</translation>
    </message>
    <message>
        <source>See whether the clock is synchronised.
NTP=no: switch it on with sudo timedatectl set-ntp true, which moves the clock; both yes: compare with {peer}.</source>
        <translation>Compruebe si el reloj está sincronizado.
NTP=no: actívelo con sudo timedatectl set-ntp true, lo que cambia la hora; ambos yes: compare con {peer}.</translation>
    </message>
    <message>
        <source>If it is on and does not synchronise, see which servers it reaches.
No servers: UDP port 123 is blocked.</source>
        <translation>Si está activado y no sincroniza, compruebe a qué servidores llega.
A ninguno: el puerto UDP 123 está bloqueado.</translation>
    </message>
    <message>
        <source>another configuration</source>
        <translation>otra configuración</translation>
    </message>
    <message>
        <source>another client configuration</source>
        <translation>otra configuración de cliente</translation>
    </message>
    <message>
        <source>another schema version</source>
        <translation>otra versión del esquema</translation>
    </message>
    <message>
        <source>the upgrade from {from} to {to} is in progress, and the nodes run both</source>
        <translation>la actualización de {from} a {to} está en curso y hay nodos con ambas versiones</translation>
    </message>
    <message>
        <source>upgrade in progress</source>
        <translation>actualización en curso</translation>
    </message>
    <message>
        <source>clock is off</source>
        <translation>reloj desfasado</translation>
    </message>
    <message>
        <source>{to} receives no posts, not even its own</source>
        <translation>a {to} no llegan mensajes, ni siquiera los propios</translation>
    </message>
    <message>
        <source>no post on one node reaches another</source>
        <translation>ningún mensaje llega de un nodo a otro</translation>
    </message>
    <message>
        <source>{to} receives nothing from {from}</source>
        <translation>a {to} no llega nada de {from}</translation>
    </message>
    <message>
        <source>posts on {from} do not reach {to}</source>
        <translation>los mensajes de {from} no llegan a {to}</translation>
    </message>
    <message>
        <source>posts are slow to reach {to} ({ms}), its own too</source>
        <translation>los mensajes tardan en llegar a {to} ({ms}), incluso los propios</translation>
    </message>
    <message>
        <source>posts are slow between all nodes ({ms})</source>
        <translation>los mensajes tardan entre todos los nodos ({ms})</translation>
    </message>
    <message>
        <source>posts on {from} are slow to reach {to} ({ms})</source>
        <translation>los mensajes de {from} tardan en llegar a {to} ({ms})</translation>
    </message>
    <message>
        <source>Not even the sender hears its own posts, so they may not be saved: see whether a table is locked.</source>
        <translation>Ni el remitente recibe sus mensajes, así que quizá no se guarden: compruebe si hay una tabla bloqueada.</translation>
    </message>
    <message>
        <source>If not, see whether the canary&apos;s user may still write to its channel, and whether that is archived.</source>
        <translation>Si no, compruebe si el usuario del canary aún puede escribir en su canal y si este está archivado.</translation>
    </message>
    <message>
        <source>posts do not arrive</source>
        <translation>los mensajes no llegan</translation>
    </message>
    <message>
        <source>posts arrive slowly</source>
        <translation>los mensajes tardan en llegar</translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} does not answer: {reason}</source>
        <translation>
            <numerusform>el puerto de gossip de {nodes} no responde: {reason}</numerusform>
            <numerusform>los puertos de gossip de {nodes} no responden: {reason}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} suspects {nodes} of having failed</source>
        <translation>
            <numerusform>{by} sospecha de un fallo en {nodes}</numerusform>
            <numerusform>{by} sospechan de un fallo en {nodes}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {nodes} as dead</source>
        <translation>
            <numerusform>{by} notifica la caída de {nodes}</numerusform>
            <numerusform>{by} notifican la caída de {nodes}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {nodes} as dead, though it answers</source>
        <translation>
            <numerusform>{by} da por muerto a {nodes}, aunque este responde</numerusform>
            <numerusform>{by} dan por muerto a {nodes}, aunque este responde</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {nodes} as dead, though they answer</source>
        <translation>
            <numerusform>{by} da por muertos a {nodes}, aunque estos responden</numerusform>
            <numerusform>{by} dan por muertos a {nodes}, aunque estos responden</numerusform>
        </translation>
    </message>
    <message>
        <source>Try the port from {peer}.
0: only this computer is shut out, so allow it, or set &quot;gossip&quot;: false in the cluster file; anything else: the nodes are cut off from each other, which is urgent.</source>
        <translation>Pruebe el puerto desde {peer}.
0: solo este equipo está bloqueado, permítalo o ponga &quot;gossip&quot;: false en el archivo del clúster; otro valor: los nodos están aislados entre sí, y es urgente.</translation>
    </message>
    <message>
        <source>See whether the server listens there.
No output: clustering is off, or it uses another port.</source>
        <translation>Compruebe si el servidor escucha ahí.
Nada: el modo clúster está desactivado o usa otro puerto.</translation>
    </message>
    <message>
        <source>Read the key into a file, and copy that here: it is a secret, and lets its holder join the cluster.
Then add &quot;gossip&quot;:{&quot;key&quot;:{&quot;file&quot;:&quot;gossip.key&quot;}} to the cluster file. All other checks work without the key.</source>
        <translation>Guarde la clave en un archivo y cópielo aquí: es un secreto y quien la tenga puede unirse al clúster.
Luego indique el archivo con &quot;gossip&quot;:{&quot;key&quot;:{&quot;file&quot;:&quot;gossip.key&quot;}}. Sin la clave, las demás comprobaciones siguen funcionando.</translation>
    </message>
    <message>
        <source>Read the key again and compare.
A different key: use that one; the same key: this node has another database, or was not restarted since the key changed.</source>
        <translation>Vuelva a leer la clave y compare.
Es otra: use esa; es la misma: este nodo tiene otra base de datos o no se ha reiniciado desde que cambió la clave.</translation>
    </message>
    <message>
        <source>gossip does not answer</source>
        <translation>gossip no responde</translation>
    </message>
    <message>
        <source>gossip is encrypted</source>
        <translation>gossip cifrado</translation>
    </message>
    <message>
        <source>suspected by its peers</source>
        <translation>sospechoso para los demás</translation>
    </message>
    <message>
        <source>dead to its peers</source>
        <translation>muerto para los demás</translation>
    </message>
    <message>
        <source>{value} on {nodes}</source>
        <translation>{value} en {nodes}</translation>
    </message>
    <message>
        <source>{value} on the other {count}</source>
        <translation>{value} en los otros {count}</translation>
    </message>
    <message>
        <source>{value} on {count} others</source>
        <translation>{value} en otros {count}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has {goroutines} goroutines, over the threshold of {threshold}</source>
        <translation>
            <numerusform>{nodes} tiene {goroutines} goroutines, por encima del umbral de {threshold}</numerusform>
            <numerusform>{nodes} tienen {goroutines} goroutines, por encima del umbral de {threshold}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has {goroutines} goroutines, over its own threshold</source>
        <translation>
            <numerusform>{nodes} tiene {goroutines} goroutines, por encima de su propio umbral</numerusform>
            <numerusform>{nodes} tienen {goroutines} goroutines, por encima de su propio umbral</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is over its goroutine threshold</source>
        <translation>
            <numerusform>{nodes} supera su umbral de goroutines</numerusform>
            <numerusform>{nodes} superan su umbral de goroutines</numerusform>
        </translation>
    </message>
    <message>
        <source>{goroutines} goroutines, over the threshold</source>
        <translation>{goroutines} goroutines, más que el umbral</translation>
    </message>
    <message>
        <source>over the goroutine threshold</source>
        <translation>supera el umbral de goroutines</translation>
    </message>
    <message>
        <source>{nodes} answers {ratio} of its API requests with an error (the others {median})</source>
        <translation>en {nodes} falla el {ratio} de las solicitudes a la API (en los demás, el {median})</translation>
    </message>
    <message>
        <source>the goroutines of {nodes} rise by {perMinute} a minute</source>
        <translation>las goroutines de {nodes} aumentan en {perMinute} por minuto</translation>
    </message>
    <message>
        <source>the goroutines of {nodes} rise by {perMinute} a minute and reach the threshold in about {timeToThreshold} (not before {earliestSeconds})</source>
        <translation>las goroutines de {nodes} aumentan en {perMinute} por minuto y alcanzarán el umbral en aprox. {timeToThreshold} (no antes de {earliestSeconds})</translation>
    </message>
    <message>
        <source>the goroutines of {nodes} rise by {perMinute} a minute and reach the threshold in about {timeToThreshold} (between {earliestSeconds} and {latestSeconds})</source>
        <translation>las goroutines de {nodes} aumentan en {perMinute} por minuto y alcanzarán el umbral en aprox. {timeToThreshold} (entre {earliestSeconds} y {latestSeconds})</translation>
    </message>
    <message>
        <source>Take the node out of the proxy, then restart it: its users reconnect elsewhere.</source>
        <translation>Saque el nodo del proxy y reinícielo: sus usuarios se reconectarán a otro.</translation>
    </message>
    <message>
        <source>more API errors than its peers</source>
        <translation>más errores de API que los demás</translation>
    </message>
    <message>
        <source>goroutines rise by {perMinute} a minute</source>
        <translation>{perMinute} goroutines más por minuto</translation>
    </message>
    <message>
        <source>{nodes} has {goroutines} goroutines (the others about {median})</source>
        <translation>hay {goroutines} goroutines en {nodes} (en los demás, unas {median})</translation>
    </message>
    <message>
        <source>{goroutines} goroutines, peers {median}</source>
        <translation>{goroutines} goroutines; los demás, {median}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} offers no metrics, so there is no trend</source>
        <translation>
            <numerusform>{nodes} no ofrece métricas, así que no hay tendencia</numerusform>
            <numerusform>{nodes} no ofrecen métricas, así que no hay tendencia</numerusform>
        </translation>
    </message>
    <message>
        <source>no metrics</source>
        <translation>sin métricas</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} lost its connection to the database</source>
        <translation>
            <numerusform>{nodes} perdió la conexión con la base de datos</numerusform>
            <numerusform>{nodes} perdieron la conexión con la base de datos</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} could not use the database</source>
        <translation>no se pudo usar la base de datos desde {nodes}</translation>
    </message>
    <message>
        <source>{nodes} could not connect to the database: {reason}</source>
        <translation>no se pudo conectar con la base de datos desde {nodes}: {reason}</translation>
    </message>
    <message>
        <source>the database refused the user or password of {nodes}</source>
        <translation>la base de datos rechazó el usuario o la contraseña de {nodes}</translation>
    </message>
    <message>
        <source>{nodes} asked for a database that does not exist</source>
        <translation>la base de datos solicitada por {nodes} no existe</translation>
    </message>
    <message>
        <source>the database does not accept connections from {nodes}</source>
        <translation>la base de datos no acepta conexiones de {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} uses all {most} database connections that it may open</source>
        <translation>
            <numerusform>{nodes} usa las {most} conexiones a la base de datos que puede abrir</numerusform>
            <numerusform>{nodes} usan las {most} conexiones a la base de datos que pueden abrir</numerusform>
        </translation>
    </message>
    <message>
        <source>the database had no connection left for {nodes}</source>
        <translation>la base de datos se quedó sin conexiones para {nodes}</translation>
    </message>
    <message>
        <source>See whether the database accepts connections.
no response: its service is down, or a disk is full; rejecting: it is recovering, so wait; accepting: check the network from the node.</source>
        <translation>Compruebe si la base de datos acepta conexiones.
no response: su servicio está caído o hay un disco lleno; rejecting: se está recuperando, espere; accepting: revise la ruta desde el nodo.</translation>
    </message>
    <message>
        <source>See the node&apos;s connections to the database.
SYN-SENT: a firewall or the network blocks them; no output: the database refuses them or uses another port; many ESTAB: the network works, but the node&apos;s connections may all be busy.</source>
        <translation>Revise las conexiones del nodo a la base de datos.
SYN-SENT: un firewall o la red; ninguna línea: rechazo u otro puerto; muchos ESTAB: la red funciona, pero puede que todas las conexiones del nodo estén ocupadas.</translation>
    </message>
    <message>
        <source>See whether the nodes talk to a standby.
t or on: point their address to the primary; f and off: it was a failover that is over.</source>
        <translation>Compruebe si los nodos usan un standby.
t u on: apunte su dirección al primario; f y off: fue una conmutación por error que ya terminó.</translation>
    </message>
    <message>
        <source>Compare with what the nodes may open together: MaxOpenConns, times the data sources, times the nodes. The database&apos;s max_connections has to be higher.</source>
        <translation>Compare con lo que pueden abrir los nodos en total: MaxOpenConns por el número de orígenes de datos y por el de nodos. El valor max_connections de la base de datos debe ser mayor.</translation>
    </message>
    <message>
        <source>See which process has port {port} now.
Another program, or an old server: stop it; no output: start the server again.</source>
        <translation>Compruebe qué proceso ocupa ahora el puerto {port}.
Otro programa o un servidor anterior: termínelo; ninguno: vuelva a iniciar el servidor.</translation>
    </message>
    <message>
        <source>If nobody has it, an outgoing connection may have taken it while the server was down. Reserve the server&apos;s ports, so that this cannot happen again.</source>
        <translation>Si está libre, quizá lo ocupó una conexión saliente mientras el servidor estaba detenido. Reserve los puertos del servidor para que no se repita.</translation>
    </message>
    <message>
        <source>See what the kernel killed, and how much memory is left.
No killed process: the server exceeded its own memory limit, such as a container&apos;s.</source>
        <translation>Compruebe qué procesos terminó el kernel y cuánta memoria queda.
Ninguna línea: el propio proceso pidió más de lo permitido, como en un contenedor con límite.</translation>
    </message>
    <message>
        <source>See how many files the server may open.
Below 65536: raise LimitNOFILE with systemctl edit, and restart it; 65536 or more: it leaks connections, so look at its goroutines.</source>
        <translation>Compruebe cuántos archivos puede abrir el servidor.
Menos de 65536: aumente LimitNOFILE con systemctl edit y reinícielo; suficientes: tiene una fuga de conexiones, revise sus goroutines.</translation>
    </message>
    <message>
        <source>See which disk is full, and whether it is out of space or out of inodes.</source>
        <translation>Compruebe qué disco está lleno y si se quedó sin espacio o sin inodos.</translation>
    </message>
    <message>
        <source>Look at what the other node did at that time. If its log has a gap there, it hung or was killed; if it went on, the network between the two failed.</source>
        <translation>Revise qué hacía el otro nodo en ese momento. Si su log tiene un hueco, se colgó o se forzó su cierre; si continúa, falló la red entre ambos.</translation>
    </message>
    <message>
        <source>Give each node a name of its own with ClusterSettings.OverrideHostname, and restart it.</source>
        <translation>Asigne a cada nodo un nombre único con ClusterSettings.OverrideHostname y reinícielo.</translation>
    </message>
    <message>
        <source>See whether the node is overloaded: a load far above the number of its processors.</source>
        <translation>Compruebe si el nodo está sobrecargado: una carga muy superior a su número de procesadores.</translation>
    </message>
    <message>
        <source>Upgrade to Mattermost 11.9 or a newer patch of 11.7 or 11.8: these send such messages over TCP. Until then other nodes miss them.</source>
        <translation>Actualice a Mattermost 11.9 o a un parche más reciente de 11.7 u 11.8, que envían esos mensajes por TCP. Hasta entonces, los demás nodos no los reciben.</translation>
    </message>
    <message>
        <source>Restart the nodes one at a time, so that all of them use the new settings.</source>
        <translation>Reinicie los nodos uno por uno para que todos usen los nuevos ajustes.</translation>
    </message>
    <message>
        <source>database not reached</source>
        <translation>base de datos inaccesible</translation>
    </message>
    <message>
        <source>rejected by the database</source>
        <translation>rechazado por la base de datos</translation>
    </message>
    <message>
        <source>the database let {nodes} read but not write</source>
        <translation>la base de datos permitió a {nodes} leer, pero no escribir</translation>
    </message>
    <message>
        <source>no database connection left</source>
        <translation>conexiones a la base de datos agotadas</translation>
    </message>
    <message>
        <source>database queries of {nodes} took too long or blocked each other</source>
        <translation>las consultas de {nodes} a la base de datos tardaron demasiado o se bloquearon entre sí</translation>
    </message>
    <message>
        <source>database queries too slow</source>
        <translation>consultas SQL demasiado lentas</translation>
    </message>
    <message>
        <source>{nodes} could not migrate the database</source>
        <translation>no se pudo migrar la base de datos desde {nodes}</translation>
    </message>
    <message>
        <source>migration failed</source>
        <translation>falló la migración</translation>
    </message>
    <message>
        <source>another process had the port that {nodes} needed</source>
        <translation>otro proceso ocupaba el puerto necesario en {nodes}</translation>
    </message>
    <message>
        <source>port in use</source>
        <translation>puerto en uso</translation>
    </message>
    <message>
        <source>{nodes} ran out of memory</source>
        <translation>se agotó la memoria en {nodes}</translation>
    </message>
    <message>
        <source>out of memory</source>
        <translation>sin memoria</translation>
    </message>
    <message>
        <source>{nodes} could open no more files or connections</source>
        <translation>no se pudieron abrir más archivos ni conexiones en {nodes}</translation>
    </message>
    <message>
        <source>too many open files</source>
        <translation>demasiados archivos abiertos</translation>
    </message>
    <message>
        <source>{nodes} had no space left on a disk</source>
        <translation>un disco se quedó sin espacio en {nodes}</translation>
    </message>
    <message>
        <source>disk full</source>
        <translation>disco lleno</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>se cayó</translation>
    </message>
    <message>
        <source>ended suddenly</source>
        <translation>terminó de repente</translation>
    </message>
    <message>
        <source>started again and again</source>
        <translation>arranques repetidos</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} could not use its file store</source>
        <translation>
            <numerusform>{nodes} no pudo usar su almacén de archivos</numerusform>
            <numerusform>{nodes} no pudieron usar su almacén de archivos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} reached another node over TCP but not over UDP</source>
        <translation>
            <numerusform>{nodes} llegó a otro nodo por TCP, pero no por UDP</numerusform>
            <numerusform>{nodes} llegaron a otro nodo por TCP, pero no por UDP</numerusform>
        </translation>
    </message>
    <message>
        <source>UDP does not get through</source>
        <translation>UDP no pasa</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} lost contact with another node</source>
        <translation>
            <numerusform>{nodes} perdió el contacto con otro nodo</numerusform>
            <numerusform>{nodes} perdieron el contacto con otro nodo</numerusform>
        </translation>
    </message>
    <message>
        <source>lost contact with a node</source>
        <translation>contacto perdido con un nodo</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} could not read the gossip of another node: encryption differs</source>
        <translation>
            <numerusform>{nodes} no pudo leer el gossip de otro nodo: el cifrado difiere</numerusform>
            <numerusform>{nodes} no pudieron leer el gossip de otro nodo: el cifrado difiere</numerusform>
        </translation>
    </message>
    <message>
        <source>gossip encryption differs</source>
        <translation>el cifrado de gossip difiere</translation>
    </message>
    <message>
        <source>{nodes} saw two nodes with the same name</source>
        <translation>desde {nodes} se vieron dos nodos con el mismo nombre</translation>
    </message>
    <message>
        <source>two nodes with one name</source>
        <translation>dos nodos con el mismo nombre</translation>
    </message>
    <message>
        <source>gossip messages dropped</source>
        <translation>mensajes de gossip descartados</translation>
    </message>
    <message>
        <source>{nodes} could not send cluster messages that are too large for UDP</source>
        <translation>desde {nodes} no se pudieron enviar mensajes del clúster demasiado grandes para UDP</translation>
    </message>
    <message>
        <source>cluster messages too large</source>
        <translation>mensajes del clúster demasiado grandes</translation>
    </message>
    <message>
        <source>{nodes} reported changed cluster settings that need a restart</source>
        <translation>en {nodes} cambiaron ajustes del clúster que requieren reiniciar</translation>
    </message>
    <message>
        <source>settings need a restart</source>
        <translation>los ajustes requieren reiniciar</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refused requests over its rate limit</source>
        <translation>
            <numerusform>{nodes} rechazó solicitudes que superaban su límite</numerusform>
            <numerusform>{nodes} rechazaron solicitudes que superaban su límite</numerusform>
        </translation>
    </message>
    <message>
        <source>rate limit reached</source>
        <translation>límite de solicitudes alcanzado</translation>
    </message>
    <message>
        <source>{nodes} dropped messages to clients that were too slow</source>
        <translation>en {nodes} se descartaron mensajes para clientes demasiado lentos</translation>
    </message>
    <message>
        <source>slow clients</source>
        <translation>clientes lentos</translation>
    </message>
    <message>
        <source>a plugin failed on {nodes}</source>
        <translation>un plugin falló en {nodes}</translation>
    </message>
    <message>
        <source>plugin failed</source>
        <translation>falló un plugin</translation>
    </message>
    <message>
        <source>{nodes} could not send e-mail</source>
        <translation>no se pudo enviar correo desde {nodes}</translation>
    </message>
    <message>
        <source>e-mail failed</source>
        <translation>falló el correo</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is missing from the cluster: the gossip of {by} does not hold it</source>
        <translation>
            <numerusform>{nodes} falta en el clúster: no figura en el gossip de {by}</numerusform>
            <numerusform>{nodes} faltan en el clúster: no figuran en el gossip de {by}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is missing from the cluster: {by} does not list it</source>
        <translation>
            <numerusform>{nodes} falta en el clúster: no figura en la lista de {by}</numerusform>
            <numerusform>{nodes} falta en el clúster: no figura en las listas de {by}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} are missing from the cluster: {by} does not list them</source>
        <translation>
            <numerusform>{nodes} faltan en el clúster: no figuran en la lista de {by}</numerusform>
            <numerusform>{nodes} faltan en el clúster: no figuran en las listas de {by}</numerusform>
        </translation>
    </message>
    <message>
        <source>{by} could not ask {nodes} over the cluster</source>
        <translation>desde {by} no se pudo consultar a {nodes} a través del clúster</translation>
    </message>
    <message>
        <source>{by} could not ask the member {member} over the cluster</source>
        <translation>desde {by} no se pudo consultar al miembro {member} a través del clúster</translation>
    </message>
    <message>
        <source>the cluster lists {member}, which is no node of the file</source>
        <translation>el clúster incluye a {member}, que no figura en el archivo</translation>
    </message>
    <message>
        <source>members such as {member} match no address or name in the file, so it cannot be told which node is which</source>
        <translation>miembros como {member} no coinciden con ninguna dirección ni nombre del archivo, así que no se sabe qué nodo es cada uno</translation>
    </message>
    <message>
        <source>the member lists differ: each of these has its own: {groups}</source>
        <translation>las listas de miembros difieren; cada uno de estos tiene la suya: {groups}</translation>
    </message>
    <message>
        <source>the cluster is split into {count} parts: {parts}; each elects its own leader and runs the scheduled jobs</source>
        <translation>el clúster está dividido en {count} partes: {parts}; cada una elige su propio líder y ejecuta las tareas programadas</translation>
    </message>
    <message numerus="yes">
        <source>{node} sees nobody, though {others} sees it</source>
        <translation>
            <numerusform>{node} no ve a nadie, aunque {others} lo ve</numerusform>
            <numerusform>{node} no ve a nadie, aunque {others} lo ven</numerusform>
        </translation>
    </message>
    <message>
        <source>{node} is seen by nobody, though it sees {others}</source>
        <translation>nadie ve a {node}, aunque este ve a {others}</translation>
    </message>
    <message>
        <source>the member lists differ: {links}</source>
        <translation>las listas de miembros difieren: {links}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is alone: it lists no member</source>
        <translation>
            <numerusform>{nodes} está solo: no lista ningún miembro</numerusform>
            <numerusform>{nodes} están solos: no listan ningún miembro</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is alone: it lists only itself</source>
        <translation>
            <numerusform>{nodes} está solo: se lista únicamente a sí mismo</numerusform>
            <numerusform>{nodes} están solos: se listan únicamente a sí mismos</numerusform>
        </translation>
    </message>
    <message>
        <source>If the port is open, see how fast the node answers itself.
Over two seconds: it is overloaded; a quick answer: its version may be too far from the others&apos;.</source>
        <translation>Si el puerto está abierto, compruebe cuánto tarda el nodo en responder localmente.
Más de dos segundos: está sobrecargado; poco: quizá su versión diste demasiado de la de los demás.</translation>
    </message>
    <message>
        <source>Find out which server this is.
One of your nodes: add it to the cluster file; an old server: stop it, because it runs jobs on your database.</source>
        <translation>Averigüe qué es.
Responde y es suyo: añádalo al archivo del clúster; es un servidor antiguo: deténgalo, porque ejecuta tareas en su base de datos.</translation>
    </message>
    <message>
        <source>Try the gossip port between the sides, from {peer} first, then the other way.
124: a firewall or the network blocks it; 0 both ways: go to the next step.</source>
        <translation>Pruebe el puerto de gossip entre los dos lados, primero desde {peer} y luego al revés.
124: un firewall o el enlace entre ellos; 0 en ambos sentidos: continúe.</translation>
    </message>
    <message>
        <source>If all that is well, restart the nodes of the smaller side, one after the other: they join anew.</source>
        <translation>Si todo eso está bien, reinicie uno por uno los nodos del lado más pequeño: volverán a unirse.</translation>
    </message>
    <message>
        <source>Try the gossip port in both directions. The one that does not give 0 is the rule to mend.</source>
        <translation>Pruebe el puerto de gossip en ambos sentidos. Corrija la regla del que no dé 0.</translation>
    </message>
    <message>
        <source>If both are open, watch the packets.
Only outgoing ones: UDP towards this node is dropped.</source>
        <translation>Si ambos están abiertos, observe los paquetes.
Solo salientes: se descarta el tráfico UDP hacia este nodo.</translation>
    </message>
    <message>
        <source>This is no fault: containers and address translation give the nodes inner addresses.
To have them told apart, set ClusterSettings.OverrideHostname of each node to its name in the cluster file, and restart one after the other.</source>
        <translation>No es un fallo: los contenedores y la NAT dan direcciones internas a los nodos.
Para distinguirlos, ponga en ClusterSettings.OverrideHostname de cada nodo su nombre del archivo del clúster y reinícielos uno por uno.</translation>
    </message>
    <message>
        <source>missing from the cluster</source>
        <translation>falta en el clúster</translation>
    </message>
    <message>
        <source>its peers could not ask it</source>
        <translation>los demás no pudieron consultarlo</translation>
    </message>
    <message>
        <source>a member that is no node of the file</source>
        <translation>un miembro que no figura en el archivo</translation>
    </message>
    <message>
        <source>the cluster is split</source>
        <translation>el clúster está dividido</translation>
    </message>
    <message>
        <source>alone in its cluster</source>
        <translation>está solo en su clúster</translation>
    </message>
    <message>
        <source>its members cannot be told apart</source>
        <translation>no se distinguen sus miembros</translation>
    </message>
    <message>
        <source>no node lists a member: this is no cluster, as far as can be told</source>
        <translation>ningún nodo lista miembros: al parecer, esto no es un clúster</translation>
    </message>
    <message>
        <source>not clustered</source>
        <translation>sin clúster</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}, twice</source>
        <translation>
            <numerusform>{nodes} está caído: {reason}, dos veces</numerusform>
            <numerusform>{nodes} están caídos: {reason}, dos veces</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}, twice in {retryAfterMs}</source>
        <translation>
            <numerusform>{nodes} está caído: {reason}, dos veces en {retryAfterMs}</numerusform>
            <numerusform>{nodes} están caídos: {reason}, dos veces en {retryAfterMs}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}, {attempts} times in a row</source>
        <translation>
            <numerusform>{nodes} está caído: {reason}, {attempts} veces seguidas</numerusform>
            <numerusform>{nodes} están caídos: {reason}, {attempts} veces seguidas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}</source>
        <translation>
            <numerusform>{nodes} está caído: {reason}</numerusform>
            <numerusform>{nodes} están caídos: {reason}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>it still answers {answersOn}</source>
        <translation>
            <numerusform>aún responde a {answersOn}</numerusform>
            <numerusform>aún responden a {answersOn}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is starting</source>
        <translation>
            <numerusform>{nodes} está arrancando</numerusform>
            <numerusform>{nodes} están arrancando</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is in maintenance</source>
        <translation>
            <numerusform>{nodes} está en mantenimiento</numerusform>
            <numerusform>{nodes} están en mantenimiento</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers with an error ({message})</source>
        <translation>
            <numerusform>{nodes} responde con un error ({message})</numerusform>
            <numerusform>{nodes} responden con un error ({message})</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers with an error (HTTP {status})</source>
        <translation>
            <numerusform>{nodes} responde con un error (HTTP {status})</numerusform>
            <numerusform>{nodes} responden con un error (HTTP {status})</numerusform>
        </translation>
    </message>
    <message>
        <source>HTTP {status}</source>
        <translation>HTTP {status}</translation>
    </message>
    <message>
        <source>reports itself unhealthy</source>
        <translation>se declara en mal estado</translation>
    </message>
    <message>
        <source>The machine is up, but nothing listens on port {port}. See how the service ended.
inactive: somebody stopped it; failed or auto-restart: it crashed; activating: it is still starting.</source>
        <translation>La máquina está encendida, pero nada escucha en el puerto {port}. Compruebe cómo terminó el servicio.
inactive: alguien lo detuvo; failed o auto-restart: se cae; activating: aún está arrancando.</translation>
    </message>
    <message>
        <source>See which services run.
Only nginx down: read its log, below; all down: GitLab was stopped, or did not start after a reboot.</source>
        <translation>Compruebe qué servicios se ejecutan.
nginx down: lea su log, más abajo; todos down: se detuvo GitLab o no arrancó tras un reinicio.</translation>
    </message>
    <message>
        <source>The last errors of GitLab&apos;s web server name the reason.</source>
        <translation>Los últimos errores del servidor web de GitLab indican el motivo.</translation>
    </message>
    <message>
        <source>See on which ports the server listens.
All shifted by the same number: set portOffset in the cluster file; no ports: it is still starting, or has stopped.</source>
        <translation>Compruebe en qué puertos escucha el servidor.
Todos desplazados por igual: defina portOffset en el archivo del clúster; ninguno: aún está arrancando o terminó.</translation>
    </message>
    <message>
        <source>Read how its last start went.
&quot;started in&quot; comes last: it runs; ERROR or FATAL: read that line.</source>
        <translation>Lea cómo fue su último arranque.
Lo último es &quot;started in&quot;: está en ejecución; ERROR o FATAL: lea esa línea.</translation>
    </message>
    <message>
        <source>Its other port answers, so it runs. See whether the container publishes the port of the health checks, 9201.
No port 9201: publish it; port 9201: start the server with -DenableReadinessProbe=true.</source>
        <translation>Su otro puerto responde, así que está en ejecución. Compruebe si el contenedor publica el puerto de las comprobaciones de estado, el 9201.
Falta: publíquelo; aparece: inicie el servidor con -DenableReadinessProbe=true.</translation>
    </message>
    <message>
        <source>If packets are lost, ask the machine from {peer}.
0: a firewall blocks port {port}; 124: the machine is off or cut off, so use its hypervisor or console.</source>
        <translation>Si se pierden paquetes, pruebe la máquina desde {peer}.
0: un firewall bloquea el puerto {port}; 124: la máquina está apagada o aislada, use su hipervisor o su consola.</translation>
    </message>
    <message>
        <source>If the process hangs, take the node out of the proxy, which goes on sending to it, and restart it. This cuts its users off.</source>
        <translation>Si el proceso está colgado, saque el nodo del proxy, que le sigue enviando tráfico, y reinicie el nodo. Sus usuarios se desconectarán.</translation>
    </message>
    <message>
        <source>No node answers, so check the network first.
0: the public address answers, and only the nodes&apos; network is cut off; anything else: this computer&apos;s network or VPN is down.</source>
        <translation>Todos los nodos dejaron de responder: revise primero la ruta hasta ellos.
0: la dirección pública responde y solo está aislada la red de los nodos; otro valor: la red o la VPN de este equipo.</translation>
    </message>
    <message>
        <source>Check the route to the node.
An unusual interface, or unreachable: reconnect the VPN; the usual route: a router has failed, or the machine is off.</source>
        <translation>Compruebe qué ruta siguen los paquetes hacia el nodo.
Una interfaz distinta de la habitual, o unreachable: reconecte la VPN; la habitual: un router intermedio, o la máquina está apagada.</translation>
    </message>
    <message>
        <source>Look the name up here, then on {peer}.
Unknown only here: check the VPN&apos;s name service and the search domain; unknown on both: the DNS record is gone.</source>
        <translation>Resuelva el nombre aquí y luego en {peer}.
Solo falla aquí: el DNS de la VPN o el dominio de búsqueda; también allí: el registro DNS ya no existe.</translation>
    </message>
    <message>
        <source>Until that is mended, give the node its address in the cluster file: &quot;connectTo&quot;: &quot;ADDRESS:{port}&quot;.</source>
        <translation>Hasta que se corrija, indique la dirección del nodo en el archivo del clúster: &quot;connectTo&quot;: &quot;DIRECCIÓN:{port}&quot;.</translation>
    </message>
    <message>
        <source>See which scheme the port speaks.
A status for only one: use that scheme in the node&apos;s url; 000 for both: something cuts the connection.</source>
        <translation>Compruebe qué protocolo usa el puerto.
Solo uno da un código: ese debe ir en la url del nodo; ambos dan 000: algo corta la conexión.</translation>
    </message>
    <message>
        <source>See whether it is still starting.
activating: it migrates the database before it opens its port, so wait, because a restart would begin the migration again.</source>
        <translation>Compruebe si aún está arrancando.
activating: migra la base de datos antes de abrir su puerto; espere y no lo reinicie, porque la migración empezaría de nuevo.</translation>
    </message>
    <message>
        <source>Its APIs are still being deployed, which may take ten minutes.
See which control plane it reads them from, and whether it reaches it. Without it, no API is loaded.</source>
        <translation>Sus API aún se están desplegando, lo que puede tardar diez minutos.
Compruebe de qué Control Plane las lee y si llega a él. Si no, nunca se cargará ninguna.</translation>
    </message>
    <message>
        <source>Count the errors twice, a minute apart.
The number rises: read them.</source>
        <translation>Cuente los errores dos veces, con un minuto de diferencia.
El número aumenta: léalos.</translation>
    </message>
    <message>
        <source>See for how long the machine&apos;s processes have run.
Under five minutes: wait; longer: read the journal.</source>
        <translation>Compruebe cuánto llevan en ejecución los procesos de la máquina.
Menos de cinco minutos: espere; más: lea el journal.</translation>
    </message>
    <message>
        <source>Wait a minute: it tells its proxy to send nothing, because it is being stopped or restarted.</source>
        <translation>Espere un minuto: pide a su proxy que no le envíe nada porque se está deteniendo o reiniciando.</translation>
    </message>
    <message>
        <source>If it stays so, look for workers whose parent is 1: they are left over from an earlier run. Restarting Puma ends them, and interrupts requests.</source>
        <translation>Si sigue así, busque workers cuyo proceso padre sea 1: son restos de una ejecución anterior. Reiniciar Puma los termina e interrumpe las solicitudes.</translation>
    </message>
    <message>
        <source>See whether the deploy page is up.
down: maintenance mode is on in the admin area.</source>
        <translation>Compruebe si la página de despliegue está activa.
down: el modo de mantenimiento está activado en el área de administración.</translation>
    </message>
    <message>
        <source>Once the work is over, take the page away: this opens GitLab to its users.</source>
        <translation>Al terminar el trabajo, retire la página: GitLab quedará abierto a los usuarios.</translation>
    </message>
    <message>
        <source>See which service is in trouble.
Only seconds of uptime for puma or gitlab-workhorse: it keeps crashing; down: it was stopped; minutes of uptime: it is still starting.</source>
        <translation>Compruebe qué servicio tiene problemas.
Solo segundos de actividad en puma o gitlab-workhorse: se cae una y otra vez; down: lo detuvieron; minutos: aún está arrancando.</translation>
    </message>
    <message>
        <source>See whether the machine ran out of memory.
No line: read /var/log/gitlab/puma/puma_stderr.log.</source>
        <translation>Compruebe si la máquina se quedó sin memoria.
Ninguna línea: lea /var/log/gitlab/puma/puma_stderr.log.</translation>
    </message>
    <message>
        <source>See how the service ended the last time.
oom-kill: it needs more memory; exit-code: it crashes on start; success: a person or a script restarts it.</source>
        <translation>Compruebe cómo terminó el servicio la última vez.
oom-kill: necesita más memoria; exit-code: se cae al arrancar; success: lo reinicia una persona o un script.</translation>
    </message>
    <message>
        <source>See how the container ended the last time.
true: it needs more memory; false and a number other than 0: it crashes.</source>
        <translation>Compruebe cómo terminó el contenedor la última vez.
true: necesita más memoria; false y un número distinto de 0: se cae.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is draining</source>
        <translation>
            <numerusform>{nodes} se está drenando</numerusform>
            <numerusform>{nodes} se están drenando</numerusform>
        </translation>
    </message>
    <message>
        <source>draining</source>
        <translation>en drenaje</translation>
    </message>
    <message>
        <source>in maintenance</source>
        <translation>en mantenimiento</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} restarted {restarts} times in ten minutes</source>
        <translation>
            <numerusform>{nodes} se reinició {restarts} veces en diez minutos</numerusform>
            <numerusform>{nodes} se reiniciaron {restarts} veces en diez minutos</numerusform>
        </translation>
    </message>
    <message>
        <source>restarts again and again</source>
        <translation>se reinicia continuamente</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses WebSockets</source>
        <translation>
            <numerusform>{nodes} rechaza los WebSockets</numerusform>
            <numerusform>{nodes} rechazan los WebSockets</numerusform>
        </translation>
    </message>
    <message>
        <source>WebSockets refused</source>
        <translation>WebSockets rechazados</translation>
    </message>
    <message numerus="yes">
        <source>the proxy still sends people to {hanging}, which does not answer ({failed} of {connections} requests failed)</source>
        <translation>
            <numerusform>el proxy aún envía usuarios a {hanging}, que no responde (solicitudes fallidas: {failed} de {connections})</numerusform>
            <numerusform>el proxy aún envía usuarios a {hanging}, que no responden (solicitudes fallidas: {failed} de {connections})</numerusform>
        </translation>
    </message>
    <message>
        <source>{failed} of {connections} requests through the proxy got no answer</source>
        <translation>no hubo respuesta a {failed} de {connections} solicitudes por el proxy</translation>
    </message>
    <message>
        <source>{part} of the requests fail</source>
        <translation>falla el {part} de las solicitudes</translation>
    </message>
    <message>
        <source>the proxy sends {strange} of {connections} connections to a server on {version} that is no node of this cluster</source>
        <translation>el proxy envía {strange} de {connections} conexiones a un servidor con {version} que no es un nodo de este clúster</translation>
    </message>
    <message>
        <source>the proxy leads to a server on {version} that is no node of this cluster</source>
        <translation>el proxy dirige a un servidor con {version} que no es un nodo de este clúster</translation>
    </message>
    <message>
        <source>the proxy sends nothing to {nodes}</source>
        <translation>el proxy no envía nada a {nodes}</translation>
    </message>
    <message>
        <source>the proxy sends no HTTP requests to {nodes}</source>
        <translation>el proxy no envía solicitudes HTTP a {nodes}</translation>
    </message>
    <message>
        <source>the proxy opens no WebSockets to {nodes}</source>
        <translation>el proxy no abre WebSockets con {nodes}</translation>
    </message>
    <message>
        <source>all that went through the proxy led to {only}, nothing to {nodes} (so it is from this workstation: a proxy that binds an address to one node looks the same)</source>
        <translation>todo lo que pasó por el proxy llegó a {only}, y nada a {nodes} (visto desde este equipo: ocurre lo mismo si el proxy asocia cada dirección a un nodo)</translation>
    </message>
    <message>
        <source>all HTTP requests through the proxy led to {only}, nothing to {nodes} (so it is from this workstation: a proxy that binds an address to one node looks the same)</source>
        <translation>todas las solicitudes HTTP por el proxy llegaron a {only}, y ninguna a {nodes} (visto desde este equipo: ocurre lo mismo si el proxy asocia cada dirección a un nodo)</translation>
    </message>
    <message>
        <source>all WebSockets through the proxy led to {only}, nothing to {nodes} (so it is from this workstation: a proxy that binds an address to one node looks the same)</source>
        <translation>todos los WebSockets por el proxy llegaron a {only}, y ninguno a {nodes} (visto desde este equipo: ocurre lo mismo si el proxy asocia cada dirección a un nodo)</translation>
    </message>
    <message>
        <source>See whether its configuration is valid and whether it runs.
A failed test: fix the line that it names; inactive: start it; active: check the firewall, its address, and the name {publicHost}.</source>
        <translation>Compruebe si su configuración es válida y si está en ejecución.
La prueba falla: corrija la línea indicada; inactive: inícielo; active: un firewall, su dirección o el nombre {publicHost}.</translation>
    </message>
    <message>
        <source>See where the name leads.</source>
        <translation>Compruebe adónde apunta el nombre.</translation>
    </message>
    <message>
        <source>See why the proxy does not get through.
111: a node refuses; 110: a node hangs; 113: no route; 13: SELinux forbids it, see getsebool httpd_can_network_connect.</source>
        <translation>Averigüe por qué el proxy no logra conectar.
111: un nodo lo rechaza; 110: un nodo está colgado; 113: no hay ruta; 13: SELinux lo impide, consulte getsebool httpd_can_network_connect.</translation>
    </message>
    <message>
        <source>Ask a node from the proxy.
200: the proxy&apos;s addresses or ports are wrong; 000: a firewall blocks the connection.</source>
        <translation>Consulte un nodo desde el proxy.
200: el proxy tiene direcciones o puertos incorrectos; 000: un firewall entre ambos.</translation>
    </message>
    <message>
        <source>See which servers the proxy knows.
A server that is not one of your nodes: correct its address, then sudo nginx -t &amp;&amp; sudo systemctl reload nginx; only your nodes: go to the next step.</source>
        <translation>Compruebe qué servidores conoce el proxy.
Uno no es un nodo suyo: corrija la dirección y ejecute sudo nginx -t &amp;&amp; sudo systemctl reload nginx; todos son suyos: continúe.</translation>
    </message>
    <message>
        <source>See where the name leads. An old address sends people to an old server.</source>
        <translation>Compruebe adónde apunta el nombre. Una dirección antigua envía a los usuarios a un servidor antiguo.</translation>
    </message>
    <message>
        <source>See whether the proxy knows {node}.
Missing or down: put it back, then sudo nginx -t &amp;&amp; sudo systemctl reload nginx; listed: go to the next step.</source>
        <translation>Compruebe si el proxy conoce a {node}.
Falta o está down: reincorpórelo y ejecute sudo nginx -t &amp;&amp; sudo systemctl reload nginx; aparece: continúe.</translation>
    </message>
    <message>
        <source>Ask the node from the proxy.
000: a firewall blocks the connection; 200: the proxy binds each address to one node, which is no fault.</source>
        <translation>Consulte el nodo desde el proxy.
000: un firewall; 200: el proxy asocia cada dirección a un nodo, lo cual no es un fallo.</translation>
    </message>
    <message>
        <source>See which headers the proxy passes on.
No Upgrade $http_upgrade: add it to the location that ends in websocket, and reload. Another proxy in front may remove it, too.</source>
        <translation>Compruebe qué encabezados reenvía el proxy.
Falta Upgrade $http_upgrade: añádalo al bloque location que termina en websocket y recargue. También puede quitarlo un proxy situado delante.</translation>
    </message>
    <message>
        <source>leads to another server</source>
        <translation>dirige a otro servidor</translation>
    </message>
    <message>
        <source>the proxy leaves a node out</source>
        <translation>el proxy omite un nodo</translation>
    </message>
    <message>
        <source>WebSockets do not pass the proxy</source>
        <translation>los WebSockets no atraviesan el proxy</translation>
    </message>
    <message>
        <source>no route to host</source>
        <translation>sin ruta al host</translation>
    </message>
    <message>
        <source>connection refused</source>
        <translation>conexión rechazada</translation>
    </message>
    <message>
        <source>no answer within {timeoutMs}</source>
        <translation>sin respuesta en {timeoutMs}</translation>
    </message>
    <message>
        <source>no answer in time</source>
        <translation>sin respuesta a tiempo</translation>
    </message>
    <message numerus="yes">
        <source>its name does not resolve</source>
        <translation>
            <numerusform>su nombre no se resuelve</numerusform>
            <numerusform>sus nombres no se resuelven</numerusform>
        </translation>
    </message>
    <message>
        <source>connection reset</source>
        <translation>conexión reiniciada</translation>
    </message>
    <message>
        <source>connection closed before the answer was complete</source>
        <translation>conexión cerrada antes de completarse la respuesta</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>sin respuesta</translation>
    </message>
    <message>
        <source>the set of CApps</source>
        <translation>el conjunto de CApps</translation>
    </message>
    <message>
        <source>whether messages arrive</source>
        <translation>si llegan los mensajes</translation>
    </message>
    <message>
        <source>the member list</source>
        <translation>la lista de miembros</translation>
    </message>
    <message>
        <source>which settings differ</source>
        <translation>qué ajustes difieren</translation>
    </message>
    <message>
        <source>the client configuration</source>
        <translation>la configuración de cliente</translation>
    </message>
    <message>
        <source>what the gossip layer holds</source>
        <translation>lo que contiene la capa de gossip</translation>
    </message>
    <message>
        <source>the licence</source>
        <translation>la licencia</translation>
    </message>
    <message>
        <source>the state of the plugins</source>
        <translation>el estado de los plugins</translation>
    </message>
    <message>
        <source>the schema version</source>
        <translation>la versión del esquema</translation>
    </message>
    <message>
        <source>whether the APIs are deployed</source>
        <translation>si las API están desplegadas</translation>
    </message>
    <message>
        <source>the version</source>
        <translation>la versión</translation>
    </message>
    <message>
        <source>the probe {probe}</source>
        <translation>la sonda {probe}</translation>
    </message>
    <message numerus="yes">
        <source>{unknown} is unknown</source>
        <translation>
            <numerusform>se desconoce {unknown}</numerusform>
            <numerusform>se desconocen {unknown}</numerusform>
        </translation>
    </message>
    <message>
        <source>{clause} ({words})</source>
        <translation>{clause} ({words})</translation>
    </message>
    <message>
        <source>Set LogSettings.FileLevel back to INFO once the search is over: such a log costs time and disk space, and holds more about users.</source>
        <translation>Vuelva a poner LogSettings.FileLevel en INFO al terminar el diagnóstico: un log así consume tiempo y disco, y contiene más datos de los usuarios.</translation>
    </message>
    <message>
        <source>Set SqlSettings.Trace to false, and restart the node: every query is written to the log.</source>
        <translation>Ponga SqlSettings.Trace en false y reinicie el nodo: ahora se escriben todas las consultas en el log.</translation>
    </message>
    <message>
        <source>Set ServiceSettings.EnableDeveloper to false, and restart the node.</source>
        <translation>Ponga ServiceSettings.EnableDeveloper en false y reinicie el nodo.</translation>
    </message>
    <message>
        <source>See what that folder is.
nfs or another network file system, the same on all nodes: all is well; a local disk: use shared storage or S3, and copy the files there.</source>
        <translation>Compruebe qué es esa carpeta.
nfs u otro sistema de archivos en red, el mismo en todos los nodos: todo está bien; un disco local: use almacenamiento compartido o S3 y copie allí los archivos.</translation>
    </message>
    <message>
        <source>the log file of {nodes} is set to {level}</source>
        <translation>el archivo de log de {nodes} tiene el nivel {level}</translation>
    </message>
    <message>
        <source>log level {level}</source>
        <translation>nivel de log {level}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} writes every database query to its log</source>
        <translation>
            <numerusform>{nodes} escribe en su log todas las consultas a la base de datos</numerusform>
            <numerusform>{nodes} escriben en su log todas las consultas a la base de datos</numerusform>
        </translation>
    </message>
    <message>
        <source>SQL tracing is on</source>
        <translation>traza SQL activada</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs in developer mode</source>
        <translation>
            <numerusform>{nodes} se ejecuta en modo de desarrollador</numerusform>
            <numerusform>{nodes} se ejecutan en modo de desarrollador</numerusform>
        </translation>
    </message>
    <message>
        <source>developer mode</source>
        <translation>modo de desarrollador</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} stores files in a local folder ({folder}): unless it is shared, the other nodes miss them</source>
        <translation>
            <numerusform>{nodes} guarda los archivos en una carpeta local ({folder}): si no es compartida, faltarán en los demás nodos</numerusform>
            <numerusform>{nodes} guardan los archivos en una carpeta local ({folder}): si no es compartida, faltarán en los demás nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>files in a local folder</source>
        <translation>archivos en una carpeta local</translation>
    </message>
    <message>
        <source>See how the service ended.
inactive: somebody stopped it; failed or auto-restart: it crashed; activating: it is still starting.</source>
        <translation>Compruebe cómo terminó el servicio.
inactive: alguien lo detuvo; failed o auto-restart: se cae; activating: aún está arrancando.</translation>
    </message>
    <message>
        <source>If it crashes, the last lines of its journal name the reason.</source>
        <translation>Si se cae, las últimas líneas de su journal indican el motivo.</translation>
    </message>
    <message>
        <source>If it is running, see what listens on port {port}.
Another process: stop that process; only 127.0.0.1: correct the listen address; no output: the server is still starting.</source>
        <translation>Si está en ejecución, compruebe quién escucha en el puerto {port}.
Otro proceso: termínelo; solo 127.0.0.1: corrija la dirección de escucha; sin salida: aún está arrancando.</translation>
    </message>
    <message>
        <source>See what became of the container.
Exited (137): it was killed, often for memory; Restarting: it crashes; Up without a port: the port is not published.</source>
        <translation>Compruebe qué pasó con el contenedor.
Exited (137): se forzó su cierre, a menudo por memoria; Restarting: se cae; Up sin puerto: el puerto no está publicado.</translation>
    </message>
    <message>
        <source>The last lines of its log name the reason.</source>
        <translation>Las últimas líneas de su log indican el motivo.</translation>
    </message>
    <message>
        <source>See how far a request gets: the first 0 after dns is the stage that fails.
tcp above 0: the port is open and the process hangs; tcp 0: packets are lost on the way.</source>
        <translation>Compruebe hasta dónde llega una solicitud: el primer 0 después de dns es la fase que falla.
tcp mayor que 0: el puerto está abierto y el proceso, colgado; tcp 0: se pierden paquetes por el camino.</translation>
    </message>
    <message>
        <source>Ask the server on its own machine.
A quick 200: the network or a firewall is at fault; the same trouble as from here: the server is at fault.</source>
        <translation>Consulte el servidor desde su propia máquina.
Un 200 rápido: la causa es la red o un firewall; el mismo problema que desde aquí: es el servidor.</translation>
    </message>
    <message>
        <source>Try the gossip port from {peer}.
0: it is open; 1: refused or no route; 124: a firewall drops it.</source>
        <translation>Pruebe el puerto de gossip desde {peer}.
0: está abierto; 1: rechazo o sin ruta; 124: un firewall descarta el tráfico.</translation>
    </message>
    <message>
        <source>See how each node announces itself; one that is alive was seen less than two minutes ago.
No fresh row: clustering is off, or it uses another database; an address that the others cannot reach: set OverrideHostname or AdvertiseAddress.</source>
        <translation>Compruebe cómo se anuncia cada nodo; uno activo se habrá visto hace menos de dos minutos.
Sin fila reciente: el modo clúster está desactivado o usa otra base de datos; una dirección inaccesible para los demás: defina OverrideHostname o AdvertiseAddress.</translation>
    </message>
    <message>
        <source>See whether one session blocks the others: many rows have its number in blocked_by.
No rows: no lock is involved.</source>
        <translation>Compruebe si una sesión bloquea a las demás: su número aparece en blocked_by en muchas filas.
Sin filas: no es un bloqueo.</translation>
    </message>
    <message>
        <source>See whether the connections are used up, and by whom: their sum is near max.</source>
        <translation>Compruebe si se agotaron las conexiones y quién las usa: su suma estará cerca de max.</translation>
    </message>
    <message>
        <source>See where the proxy sends requests, what is marked down, and which headers it passes on.</source>
        <translation>Compruebe adónde envía el proxy las solicitudes, qué está marcado como down y qué encabezados reenvía.</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is self-signed</source>
        <translation>
            <numerusform>{nodes} tiene un certificado autofirmado</numerusform>
            <numerusform>{nodes} tienen certificados autofirmados</numerusform>
        </translation>
    </message>
    <message>
        <source>self-signed certificate</source>
        <translation>certificado autofirmado</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} comes from a CA that this computer does not know: {about}</source>
        <translation>
            <numerusform>{nodes} tiene un certificado de una CA que este equipo no conoce: {about}</numerusform>
            <numerusform>{nodes} tienen certificados de una CA que este equipo no conoce: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>unknown CA</source>
        <translation>CA desconocida</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} sends an incomplete certificate chain: the intermediate certificate {about} is missing</source>
        <translation>
            <numerusform>{nodes} envía una cadena de certificados incompleta: falta el certificado intermedio {about}</numerusform>
            <numerusform>{nodes} envían una cadena de certificados incompleta: falta el certificado intermedio {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>incomplete certificate chain</source>
        <translation>cadena de certificados incompleta</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} expired on {date}</source>
        <translation>
            <numerusform>{nodes} tiene un certificado que caducó el {date}</numerusform>
            <numerusform>{nodes} tienen certificados que caducaron el {date}</numerusform>
        </translation>
    </message>
    <message>
        <source>certificate expired</source>
        <translation>certificado caducado</translation>
    </message>
    <message>
        <source>the CA certificate {about} behind {nodes} expired on {date}</source>
        <translation>el certificado de CA {about} usado por {nodes} caducó el {date}</translation>
    </message>
    <message>
        <source>CA certificate expired</source>
        <translation>certificado de CA caducado</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is not valid before {date} (is a clock wrong, here or there?)</source>
        <translation>
            <numerusform>{nodes} tiene un certificado que no es válido antes del {date} (¿hay un reloj desfasado, aquí o allí?)</numerusform>
            <numerusform>{nodes} tienen certificados que no son válidos antes del {date} (¿hay un reloj desfasado, aquí o allí?)</numerusform>
        </translation>
    </message>
    <message>
        <source>certificate not valid yet</source>
        <translation>certificado aún no válido</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} uses a certificate with a key that is too short: {about}</source>
        <translation>
            <numerusform>{nodes} usa un certificado con una clave demasiado corta: {about}</numerusform>
            <numerusform>{nodes} usan certificados con una clave demasiado corta: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>weak certificate</source>
        <translation>certificado débil</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} uses a certificate with an outdated signature, MD5 or SHA-1: {about}</source>
        <translation>
            <numerusform>{nodes} usa un certificado con una firma obsoleta, MD5 o SHA-1: {about}</numerusform>
            <numerusform>{nodes} usan certificados con una firma obsoleta, MD5 o SHA-1: {about}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is not trusted: {about}</source>
        <translation>
            <numerusform>{nodes} tiene un certificado no confiable: {about}</numerusform>
            <numerusform>{nodes} tienen certificados no confiables: {about}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} offers only {about}; at least TLS 1.2 is required</source>
        <translation>
            <numerusform>{nodes} solo ofrece {about}; se requiere al menos TLS 1.2</numerusform>
            <numerusform>{nodes} solo ofrecen {about}; se requiere al menos TLS 1.2</numerusform>
        </translation>
    </message>
    <message>
        <source>outdated TLS version</source>
        <translation>versión de TLS obsoleta</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers without TLS at an https address, so there is no certificate</source>
        <translation>
            <numerusform>{nodes} responde sin TLS en una dirección https, así que no hay certificado</numerusform>
            <numerusform>{nodes} responden sin TLS en direcciones https, así que no hay certificado</numerusform>
        </translation>
    </message>
    <message>
        <source>no TLS</source>
        <translation>sin TLS</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} offers no TLS cipher that this computer accepts</source>
        <translation>
            <numerusform>{nodes} no ofrece ningún cifrado TLS que este equipo acepte</numerusform>
            <numerusform>{nodes} no ofrecen ningún cifrado TLS que este equipo acepte</numerusform>
        </translation>
    </message>
    <message>
        <source>no common TLS cipher</source>
        <translation>sin cifrado TLS en común</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} requires a client certificate</source>
        <translation>
            <numerusform>{nodes} requiere un certificado de cliente</numerusform>
            <numerusform>{nodes} requieren un certificado de cliente</numerusform>
        </translation>
    </message>
    <message>
        <source>client certificate required</source>
        <translation>requiere certificado de cliente</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses the client certificate: {about}</source>
        <translation>
            <numerusform>{nodes} rechaza el certificado de cliente: {about}</numerusform>
            <numerusform>{nodes} rechazan el certificado de cliente: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>client certificate refused</source>
        <translation>certificado de cliente rechazado</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses the client certificate, which expired on {date}</source>
        <translation>
            <numerusform>{nodes} rechaza el certificado de cliente, que caducó el {date}</numerusform>
            <numerusform>{nodes} rechazan el certificado de cliente, que caducó el {date}</numerusform>
        </translation>
    </message>
    <message>
        <source>client certificate expired</source>
        <translation>certificado de cliente caducado</translation>
    </message>
    <message numerus="yes">
        <source>the TLS handshake with {nodes} failed: {about}</source>
        <translation>
            <numerusform>falló la negociación TLS con {nodes}: {about}</numerusform>
            <numerusform>fallaron las negociaciones TLS con {nodes}: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>TLS handshake failed</source>
        <translation>falló la negociación TLS</translation>
    </message>
    <message>
        <source>the CA file {about} does not exist</source>
        <translation>el archivo de CA {about} no existe</translation>
    </message>
    <message>
        <source>the CA file {about} cannot be read</source>
        <translation>no se puede leer el archivo de CA {about}</translation>
    </message>
    <message>
        <source>the CA file {about} holds no PEM certificate</source>
        <translation>el archivo de CA {about} no contiene ningún certificado PEM</translation>
    </message>
    <message>
        <source>the client certificate {about} does not exist</source>
        <translation>el certificado de cliente {about} no existe</translation>
    </message>
    <message>
        <source>the client certificate {about} cannot be read</source>
        <translation>no se puede leer el certificado de cliente {about}</translation>
    </message>
    <message>
        <source>the client certificate {about} holds no PEM certificate</source>
        <translation>el certificado de cliente {about} no contiene ningún certificado PEM</translation>
    </message>
    <message>
        <source>the client certificate {about} has no private key</source>
        <translation>el certificado de cliente {about} no tiene clave privada</translation>
    </message>
    <message>
        <source>the private key of the client certificate {about} is not readable as PEM</source>
        <translation>la clave privada del certificado de cliente {about} no se puede leer como PEM</translation>
    </message>
    <message>
        <source>the private key of the client certificate {about} is encrypted</source>
        <translation>la clave privada del certificado de cliente {about} está cifrada</translation>
    </message>
    <message>
        <source>the private key does not belong to the client certificate {about}</source>
        <translation>la clave privada no corresponde al certificado de cliente {about}</translation>
    </message>
    <message>
        <source>OpenSSL refuses the client certificate: {about}</source>
        <translation>OpenSSL rechaza el certificado de cliente: {about}</translation>
    </message>
    <message>
        <source>TLS 1.0 or 1.1</source>
        <translation>TLS 1.0 o 1.1</translation>
    </message>
    <message>
        <source>{list}, {next}</source>
        <translation>{list}, {next}</translation>
    </message>
    <message>
        <source>{list} and {last}</source>
        <translation>{list} y {last}</translation>
    </message>
    <message numerus="yes">
        <source>{list} and {count} more</source>
        <translation>
            <numerusform>{list} y {count} más</numerusform>
            <numerusform>{list} y {count} más</numerusform>
        </translation>
    </message>
    <message>
        <source>the proxy</source>
        <translation>el proxy</translation>
    </message>
    <message>
        <source>{number} %</source>
        <translation>{number} %</translation>
    </message>
    <message>
        <source>two</source>
        <translation>dos</translation>
    </message>
    <message>
        <source>three</source>
        <translation>tres</translation>
    </message>
    <message>
        <source>four</source>
        <translation>cuatro</translation>
    </message>
    <message>
        <source>five</source>
        <translation>cinco</translation>
    </message>
    <message>
        <source>six</source>
        <translation>seis</translation>
    </message>
    <message>
        <source>seven</source>
        <translation>siete</translation>
    </message>
    <message>
        <source>eight</source>
        <translation>ocho</translation>
    </message>
    <message>
        <source>nine</source>
        <translation>nueve</translation>
    </message>
    <message>
        <source>ten</source>
        <translation>diez</translation>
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
            <numerusform>{number} día</numerusform>
            <numerusform>{number} días</numerusform>
        </translation>
    </message>
    <message>
        <source>; </source>
        <translation>; </translation>
    </message>
    <message>
        <source>{clauses}.</source>
        <translation>{clauses}.</translation>
    </message>
    <message>
        <source>the file {name}</source>
        <translation>el archivo {name}</translation>
    </message>
    <message>
        <source>the variable {name}</source>
        <translation>la variable {name}</translation>
    </message>
    <message>
        <source>the keychain entry {name}</source>
        <translation>la entrada del llavero {name}</translation>
    </message>
    <message>
        <source>the request {name}</source>
        <translation>la solicitud {name}</translation>
    </message>
    <message>
        <source>test messages for the channel {name}</source>
        <translation>mensajes de prueba para el canal {name}</translation>
    </message>
    <message>
        <source>the read-only commands</source>
        <translation>los comandos de solo lectura</translation>
    </message>
    <message>
        <source>a secret</source>
        <translation>un secreto</translation>
    </message>
    <message>
        <source>requests fail seemingly at random</source>
        <translation>las solicitudes fallan aparentemente al azar</translation>
    </message>
    <message>
        <source>all fell silent, so either the cluster or this computer&apos;s connection to it has failed</source>
        <translation>todos dejaron de responder, así que falló el clúster o la conexión de este equipo con él</translation>
    </message>
    <message>
        <source>no node is left to serve</source>
        <translation>no queda ningún nodo que dé servicio</translation>
    </message>
    <message numerus="yes">
        <source>{count} more is critical</source>
        <translation>
            <numerusform>{count} más está en estado crítico</numerusform>
            <numerusform>{count} más están en estado crítico</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more has a warning</source>
        <translation>
            <numerusform>{count} más tiene una advertencia</numerusform>
            <numerusform>{count} más tienen advertencias</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers</source>
        <translation>
            <numerusform>{nodes} responde</numerusform>
            <numerusform>{nodes} responden</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} did not answer and is being asked again</source>
        <translation>
            <numerusform>{nodes} no respondió y se repite la consulta</numerusform>
            <numerusform>{nodes} no respondieron y se repite la consulta</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing is known yet: no target has answered</source>
        <translation>aún no se sabe nada: ningún destino ha respondido</translation>
    </message>
    <message>
        <source>nothing is known yet of {nodes}</source>
        <translation>aún no se sabe nada sobre {nodes}</translation>
    </message>
    <message>
        <source>both nodes are healthy on {version}</source>
        <translation>ambos nodos están en buen estado con {version}</translation>
    </message>
    <message>
        <source>both nodes are healthy</source>
        <translation>ambos nodos están en buen estado</translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes are healthy on {version}</source>
        <translation>
            <numerusform>{count} nodo está en buen estado con {version}</numerusform>
            <numerusform>los {count} nodos están en buen estado con {version}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes are healthy</source>
        <translation>
            <numerusform>{count} nodo está en buen estado</numerusform>
            <numerusform>los {count} nodos están en buen estado</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy on {version}</source>
        <translation>
            <numerusform>{nodes} está en buen estado con {version}</numerusform>
            <numerusform>{nodes} están en buen estado con {version}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy</source>
        <translation>
            <numerusform>{nodes} está en buen estado</numerusform>
            <numerusform>{nodes} están en buen estado</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} other nodes are healthy on {version}</source>
        <translation>
            <numerusform>{count} nodo más está en buen estado con {version}</numerusform>
            <numerusform>otros {count} nodos están en buen estado con {version}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} other nodes are healthy</source>
        <translation>
            <numerusform>{count} nodo más está en buen estado</numerusform>
            <numerusform>otros {count} nodos están en buen estado</numerusform>
        </translation>
    </message>
    <message>
        <source>without a token their configurations and plugins cannot be compared</source>
        <translation>sin token no se pueden comparar sus configuraciones ni sus plugins</translation>
    </message>
    <message>
        <source>without a token their member lists, configurations and plugins cannot be compared</source>
        <translation>sin token no se pueden comparar sus listas de miembros, configuraciones ni plugins</translation>
    </message>
    <message>
        <source>this workstation has no network: nothing can be said of {node}</source>
        <translation>este equipo no tiene red: no se puede saber nada sobre {node}</translation>
    </message>
    <message numerus="yes">
        <source>this workstation has no network: nothing can be said of the {count} nodes</source>
        <translation>
            <numerusform>este equipo no tiene red: no se puede saber nada sobre {count} nodo</numerusform>
            <numerusform>este equipo no tiene red: no se puede saber nada sobre los {count} nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>differs, hidden</source>
        <translation>difiere, oculto</translation>
    </message>
    <message>
        <source>not set on {nodes}</source>
        <translation>sin definir en {nodes}</translation>
    </message>
    <message>
        <source>empty on {nodes}</source>
        <translation>vacío en {nodes}</translation>
    </message>
    <message>
        <source>Without a token the member list, the configuration hash, the schema version and the plugins are unknown.</source>
        <translation>Sin token se desconocen la lista de miembros, el hash de configuración, la versión del esquema y los plugins.</translation>
    </message>
    <message>
        <source>Without a token the version is unknown.</source>
        <translation>Sin token se desconoce la versión.</translation>
    </message>
    <message>
        <source>Without a login the version is unknown.</source>
        <translation>Sin credenciales se desconoce la versión.</translation>
    </message>
    <message>
        <source>Without a login the set of CApps is unknown.</source>
        <translation>Sin credenciales se desconoce el conjunto de CApps.</translation>
    </message>
    <message>
        <source>It does not answer: what is shown is what it said last.</source>
        <translation>No responde: se muestra lo último que comunicó.</translation>
    </message>
    <message>
        <source>It has not answered yet: nothing is known of it.</source>
        <translation>Aún no ha respondido: no se sabe nada de él.</translation>
    </message>
    <message>
        <source>{endpoint} is not offered by this version or edition.</source>
        <translation>{endpoint} no está disponible en esta versión o edición.</translation>
    </message>
    <message>
        <source>{endpoint} rejects the credentials.</source>
        <translation>{endpoint} rechaza las credenciales.</translation>
    </message>
    <message>
        <source>{endpoint} is forbidden to this token.</source>
        <translation>{endpoint} no está permitido para este token.</translation>
    </message>
    <message>
        <source>{endpoint} needs the permission {permission}.</source>
        <translation>{endpoint} requiere el permiso {permission}.</translation>
    </message>
    <message>
        <source>{endpoint} gave no usable answer.</source>
        <translation>{endpoint} no dio una respuesta válida.</translation>
    </message>
    <message>
        <source>ok</source>
        <translation>ok</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>advertencia</translation>
    </message>
    <message>
        <source>critical</source>
        <translation>crítico</translation>
    </message>
    <message>
        <source>as {value}</source>
        <translation>como {value}</translation>
    </message>
    <message>
        <source>as the user of the ssh configuration</source>
        <translation>como el usuario de la configuración de ssh</translation>
    </message>
    <message>
        <source>connecting to {value}</source>
        <translation>conectando a {value}</translation>
    </message>
    <message>
        <source>connecting to its own address</source>
        <translation>conectando a su propia dirección</translation>
    </message>
    <message>
        <source>through the jump host {value}</source>
        <translation>a través del host de salto {value}</translation>
    </message>
    <message>
        <source>through no jump host</source>
        <translation>sin host de salto</translation>
    </message>
    <message>
        <source>through the proxy {value}</source>
        <translation>a través del proxy {value}</translation>
    </message>
    <message>
        <source>through no proxy</source>
        <translation>sin proxy</translation>
    </message>
    <message>
        <source>with the pinned key {value}</source>
        <translation>con la clave fijada {value}</translation>
    </message>
    <message>
        <source>with no pinned key</source>
        <translation>sin clave fijada</translation>
    </message>
    <message>
        <source>with the CA file {value}</source>
        <translation>con el archivo de CA {value}</translation>
    </message>
    <message>
        <source>with no CA file</source>
        <translation>sin archivo de CA</translation>
    </message>
    <message>
        <source>through this computer&apos;s own proxy settings</source>
        <translation>con los ajustes de proxy de este equipo</translation>
    </message>
    <message>
        <source>{now} (before: {before})</source>
        <translation>{now} (antes: {before})</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message numerus="yes">
        <source>and {count} more server like these</source>
        <translation>
            <numerusform>y {count} servidor más como estos</numerusform>
            <numerusform>y {count} servidores más como estos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and {count} more server unlike these</source>
        <translation>
            <numerusform>y {count} servidor más, distinto de estos</numerusform>
            <numerusform>y {count} servidores más, distintos de estos</numerusform>
        </translation>
    </message>
    <message>
        <source>Add a server</source>
        <translation>Añadir un servidor</translation>
    </message>
    <message>
        <source>Add {nodes} to the proxy</source>
        <translation>Añadir {nodes} al proxy</translation>
    </message>
    <message>
        <source>After a reboot it would join the cluster.</source>
        <translation>Tras reiniciar la máquina, se uniría al clúster.</translation>
    </message>
    <message>
        <source>All servers follow by themselves. These settings change: {keys}.</source>
        <translation>Todos los servidores lo aplican automáticamente. Cambian estos ajustes: {keys}.</translation>
    </message>
    <message>
        <source>Are configuration, shared files and limits on {nodes} the same as on the other servers?</source>
        <translation>¿La configuración, los archivos compartidos y los límites de {nodes} son iguales a los de los demás servidores?</translation>
    </message>
    <message>
        <source>Are the logs of all servers collected?</source>
        <translation>¿Se recopilaron los logs de todos los servidores?</translation>
    </message>
    <message>
        <source>At the level DEBUG the log fills the disk and may hold what users write.</source>
        <translation>En el nivel DEBUG, el log llena el disco y puede contener lo que escriben los usuarios.</translation>
    </message>
    <message>
        <source>Back up the database and the configuration</source>
        <translation>Hacer una copia de seguridad de la base de datos y la configuración</translation>
    </message>
    <message>
        <source>Can you log in through the proxy?</source>
        <translation>¿Puede iniciar sesión a través del proxy?</translation>
    </message>
    <message>
        <source>Capture a fault in the logs</source>
        <translation>Capturar un fallo en los logs</translation>
    </message>
    <message>
        <source>Change settings in the database that all servers have to take up at once</source>
        <translation>Cambiar en la base de datos ajustes que todos los servidores deben aplicar a la vez</translation>
    </message>
    <message>
        <source>Change settings in the database that are read only at startup</source>
        <translation>Cambiar en la base de datos ajustes que solo se leen al arrancar</translation>
    </message>
    <message>
        <source>Change settings that all servers have to take up at once</source>
        <translation>Cambiar ajustes que todos los servidores deben aplicar a la vez</translation>
    </message>
    <message>
        <source>Change settings that are read only at startup</source>
        <translation>Cambiar ajustes que solo se leen al arrancar</translation>
    </message>
    <message>
        <source>Change the configuration in the database</source>
        <translation>Cambiar la configuración en la base de datos</translation>
    </message>
    <message>
        <source>Change the configuration without downtime</source>
        <translation>Cambiar la configuración sin interrupción</translation>
    </message>
    <message>
        <source>Change the file on {nodes}, without loading it</source>
        <translation>Modificar el archivo en {nodes}, sin cargarlo</translation>
    </message>
    <message>
        <source>Check the whole cluster</source>
        <translation>Comprobar todo el clúster</translation>
    </message>
    <message>
        <source>Collect what the servers recorded about it</source>
        <translation>Recopilar lo que registraron los servidores</translation>
    </message>
    <message>
        <source>Copy the configuration</source>
        <translation>Copiar la configuración</translation>
    </message>
    <message>
        <source>Copy the file to {nodes}</source>
        <translation>Copiar el archivo a {nodes}</translation>
    </message>
    <message>
        <source>Delete what was downloaded</source>
        <translation>Eliminar lo descargado</translation>
    </message>
    <message>
        <source>Delete what was downloaded.</source>
        <translation>Elimine lo descargado.</translation>
    </message>
    <message>
        <source>Did it happen, and did you note when?</source>
        <translation>¿Ocurrió y anotó cuándo?</translation>
    </message>
    <message>
        <source>Do the servers log at the level DEBUG?</source>
        <translation>¿El nivel de log de los servidores es DEBUG?</translation>
    </message>
    <message>
        <source>Do the servers log at the level INFO again?</source>
        <translation>¿El nivel de log de los servidores vuelve a ser INFO?</translation>
    </message>
    <message>
        <source>Do what the upgrade notes ask for beforehand</source>
        <translation>Hacer los preparativos que piden las notas de actualización</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show all servers in green?</source>
        <translation>¿Aparecen todos los servidores en verde en System Console &gt; Environment &gt; High Availability?</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show the other servers in green?</source>
        <translation>¿Aparecen los demás servidores en verde en System Console &gt; Environment &gt; High Availability?</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show the same Config File MD5 for all servers of one version?</source>
        <translation>¿Aparece el mismo Config File MD5 para todos los servidores de una misma versión en System Console &gt; Environment &gt; High Availability?</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show the same Config File MD5 for all servers?</source>
        <translation>¿Aparece el mismo Config File MD5 para todos los servidores en System Console &gt; Environment &gt; High Availability?</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show {nodes} in green?</source>
        <translation>¿System Console &gt; Environment &gt; High Availability muestra {nodes} en verde?</translation>
    </message>
    <message>
        <source>Does System Console show the new values?</source>
        <translation>¿Aparecen los nuevos valores en System Console?</translation>
    </message>
    <message>
        <source>Downloading and unpacking change nothing yet, and later save time while a server is away.</source>
        <translation>Descargar y descomprimir no cambia nada aún, y ahorra tiempo cuando el servidor esté fuera de servicio.</translation>
    </message>
    <message>
        <source>From here on users cannot use Mattermost until the proxy runs again.</source>
        <translation>A partir de aquí, los usuarios no podrán usar Mattermost hasta que el proxy vuelva a funcionar.</translation>
    </message>
    <message>
        <source>From here on users reach it.</source>
        <translation>A partir de aquí recibe usuarios.</translation>
    </message>
    <message>
        <source>Has {nodes} disappeared from System Console &gt; Environment &gt; High Availability?</source>
        <translation>¿Ha desaparecido {nodes} de System Console &gt; Environment &gt; High Availability?</translation>
    </message>
    <message>
        <source>Have the servers log as before</source>
        <translation>Restaurar el nivel de log de los servidores</translation>
    </message>
    <message>
        <source>Have the servers log as before.</source>
        <translation>Restaure el nivel de log de los servidores.</translation>
    </message>
    <message>
        <source>Have the servers log more</source>
        <translation>Aumentar el detalle del log de los servidores</translation>
    </message>
    <message>
        <source>Install Mattermost {from} on {nodes}</source>
        <translation>Instalar Mattermost {from} en {nodes}</translation>
    </message>
    <message>
        <source>Is everything done that the upgrade notes for {to} ask for beforehand, and is PostgreSQL new enough for it?</source>
        <translation>¿Están hechos todos los preparativos que piden las notas de actualización de {to} y es PostgreSQL lo bastante reciente?</translation>
    </message>
    <message>
        <source>Is it deleted?</source>
        <translation>¿Se eliminó?</translation>
    </message>
    <message>
        <source>Is the file saved?</source>
        <translation>¿Está guardado el archivo?</translation>
    </message>
    <message>
        <source>Is the proxy stopped?</source>
        <translation>¿Está detenido el proxy?</translation>
    </message>
    <message>
        <source>Is there a copy of the configuration?</source>
        <translation>¿Hay una copia de la configuración?</translation>
    </message>
    <message>
        <source>Is there a copy of the configuration? (Kept in the database, it is in the dump.)</source>
        <translation>¿Hay una copia de la configuración? (Si se guarda en la base de datos, está en el volcado).</translation>
    </message>
    <message>
        <source>It is the only server that runs; nobody else can have the old configuration.</source>
        <translation>Es el único servidor en ejecución; ningún otro puede tener la configuración anterior.</translation>
    </message>
    <message>
        <source>It joins the cluster by itself, and gets no users yet.</source>
        <translation>Se une al clúster automáticamente y aún no recibe usuarios.</translation>
    </message>
    <message>
        <source>Keep the copies of the old version and the dump for a few days; the rest is not needed any more.</source>
        <translation>Conserve unos días las copias de la versión anterior y el volcado; el resto ya no hace falta.</translation>
    </message>
    <message>
        <source>Let Mattermost on {nodes} start with the machine again.</source>
        <translation>Haga que Mattermost vuelva a arrancar con el sistema en {nodes}.</translation>
    </message>
    <message>
        <source>Load the new configuration on {nodes}</source>
        <translation>Cargar la nueva configuración en {nodes}</translation>
    </message>
    <message>
        <source>Make the fault happen again</source>
        <translation>Reproducir el fallo</translation>
    </message>
    <message>
        <source>Mattermost reads the configuration again.</source>
        <translation>Mattermost vuelve a leer la configuración.</translation>
    </message>
    <message>
        <source>New requests go to the other servers. WebSockets that are open stay until the server stops; then the clients connect to another one.</source>
        <translation>Las solicitudes nuevas van a los demás servidores. Los WebSockets abiertos se mantienen hasta que el servidor se detiene; entonces los clientes se conectan a otro.</translation>
    </message>
    <message>
        <source>No output. It takes a few seconds.</source>
        <translation>Ninguna salida. Tarda unos segundos.</translation>
    </message>
    <message>
        <source>No output. The server answers after a few seconds.</source>
        <translation>Ninguna salida. El servidor responde tras unos segundos.</translation>
    </message>
    <message>
        <source>No output. Two files are in your home folder on each server. They may hold what users write.</source>
        <translation>Ninguna salida. Quedan dos archivos en su carpeta personal de cada servidor. Pueden contener lo que escriben los usuarios.</translation>
    </message>
    <message>
        <source>No server may use the database or the old configuration while this changes.</source>
        <translation>Ningún servidor debe usar la base de datos ni la configuración anterior durante este cambio.</translation>
    </message>
    <message>
        <source>Note the time, the user and the server: they lead to the right lines.</source>
        <translation>Anote la hora, el usuario y el servidor: ayudan a encontrar las líneas pertinentes.</translation>
    </message>
    <message>
        <source>Paste the output of mattermost version. Or confirm that it names {from}.</source>
        <translation>Pegue la salida de mattermost version o confirme que indica {from}.</translation>
    </message>
    <message>
        <source>Paste the output of mattermost version. Or confirm that it names {to} on {nodes}.</source>
        <translation>Pegue la salida de mattermost version o confirme que indica {to} en {nodes}.</translation>
    </message>
    <message>
        <source>Paste the output of pg_restore -l. Or confirm that there is a dump that can be read.</source>
        <translation>Pegue la salida de pg_restore -l o confirme que hay un volcado legible.</translation>
    </message>
    <message>
        <source>Prevent Mattermost on {nodes} from starting at boot</source>
        <translation>Impedir que Mattermost arranque con el sistema en {nodes}</translation>
    </message>
    <message>
        <source>Put the new version on {nodes}, without installing it</source>
        <translation>Preparar la nueva versión en {nodes}, sin instalarla</translation>
    </message>
    <message>
        <source>Put the old file back on {nodes} and load it.</source>
        <translation>Restaure el archivo anterior en {nodes} y cárguelo.</translation>
    </message>
    <message>
        <source>Put the old file back on {nodes}.</source>
        <translation>Restaure el archivo anterior en {nodes}.</translation>
    </message>
    <message>
        <source>Put the old files back on {nodes}.</source>
        <translation>Restaure los archivos anteriores en {nodes}.</translation>
    </message>
    <message>
        <source>Put {nodes} back into the proxy</source>
        <translation>Reincorporar {nodes} al proxy</translation>
    </message>
    <message>
        <source>Put {nodes} back into the proxy.</source>
        <translation>Reincorpore {nodes} al proxy.</translation>
    </message>
    <message>
        <source>Remove Mattermost from {nodes}. Unmount shared files first.</source>
        <translation>Elimine Mattermost de {nodes}. Desmonte antes los archivos compartidos.</translation>
    </message>
    <message>
        <source>Remove a server</source>
        <translation>Quitar un servidor</translation>
    </message>
    <message>
        <source>Replace the software on {nodes}</source>
        <translation>Reemplazar el software en {nodes}</translation>
    </message>
    <message>
        <source>Restart Mattermost on {nodes}</source>
        <translation>Reiniciar Mattermost en {nodes}</translation>
    </message>
    <message>
        <source>Restart one server after the other</source>
        <translation>Reiniciar los servidores uno por uno</translation>
    </message>
    <message>
        <source>Running servers do not read the file by themselves. These settings change: {keys}.</source>
        <translation>Los servidores en ejecución no leen el archivo automáticamente. Cambian estos ajustes: {keys}.</translation>
    </message>
    <message>
        <source>Servers with different configurations have browsers reload again and again.</source>
        <translation>Si los servidores tienen configuraciones distintas, los navegadores recargan sin parar.</translation>
    </message>
    <message>
        <source>Set the old values again. They are in config-before.txt. Settings that are read only at startup also need a restart of each server that has started since.</source>
        <translation>Restaure los valores anteriores. Están en config-before.txt. Los ajustes que solo se leen al arrancar requieren, además, reiniciar cada servidor que haya arrancado desde entonces.</translation>
    </message>
    <message>
        <source>Some faults show only under load. If anything turns critical, the waiting time starts again.</source>
        <translation>Algunos fallos solo aparecen con carga. Si algo pasa a crítico, la espera vuelve a empezar.</translation>
    </message>
    <message>
        <source>Start Mattermost on {nodes}</source>
        <translation>Iniciar Mattermost en {nodes}</translation>
    </message>
    <message>
        <source>Start Mattermost on {nodes} again.</source>
        <translation>Vuelva a iniciar Mattermost en {nodes}.</translation>
    </message>
    <message>
        <source>Start Mattermost {to} on {nodes}</source>
        <translation>Iniciar Mattermost {to} en {nodes}</translation>
    </message>
    <message>
        <source>Start the proxy</source>
        <translation>Iniciar el proxy</translation>
    </message>
    <message>
        <source>Start the proxy again.</source>
        <translation>Vuelva a iniciar el proxy.</translation>
    </message>
    <message>
        <source>Stop Mattermost on {nodes}</source>
        <translation>Detener Mattermost en {nodes}</translation>
    </message>
    <message>
        <source>Stop the proxy</source>
        <translation>Detener el proxy</translation>
    </message>
    <message>
        <source>Stop the proxy.</source>
        <translation>Detenga el proxy.</translation>
    </message>
    <message>
        <source>Stop {nodes} and put the old configuration back. The old version runs on the new schema if every upgrade note says so, back to the previous extended support release.</source>
        <translation>Detenga {nodes} y restaure la configuración anterior. La versión antigua funciona con el nuevo esquema si todas las notas de actualización lo indican, hasta la versión de soporte extendido anterior.</translation>
    </message>
    <message>
        <source>Stop {nodes}.</source>
        <translation>Detenga {nodes}.</translation>
    </message>
    <message>
        <source>Take {nodes} out of the proxy</source>
        <translation>Sacar {nodes} del proxy</translation>
    </message>
    <message>
        <source>Take {nodes} out of the proxy.</source>
        <translation>Saque {nodes} del proxy.</translation>
    </message>
    <message>
        <source>The first server with the new version changes the database. Only the dump lets you undo everything.</source>
        <translation>El primer servidor con la nueva versión modifica la base de datos. Solo el volcado permite deshacerlo todo.</translation>
    </message>
    <message>
        <source>The first server with the new version migrates the database before it opens its port. Until then it refuses connections; that is no failure.</source>
        <translation>El primer servidor con la nueva versión migra la base de datos antes de abrir su puerto. Hasta entonces rechaza las conexiones; no es un fallo.</translation>
    </message>
    <message>
        <source>The last command names {to}.</source>
        <translation>El último comando indica {to}.</translation>
    </message>
    <message>
        <source>The logs are overwritten with time.</source>
        <translation>Los logs se sobrescriben con el tiempo.</translation>
    </message>
    <message>
        <source>The server does not list its migrations. Does its log say that they were applied without an error?</source>
        <translation>El servidor no lista sus migraciones. ¿Indica su log que se aplicaron sin errores?</translation>
    </message>
    <message>
        <source>The servers do not list their migrations. Do their logs say that they were applied without an error?</source>
        <translation>Los servidores no listan sus migraciones. ¿Indican sus logs que se aplicaron sin errores?</translation>
    </message>
    <message>
        <source>The usual log leaves out what led to an error.</source>
        <translation>El log habitual omite lo que llevó a un error.</translation>
    </message>
    <message>
        <source>The version of PostgreSQL, such as 15.8.</source>
        <translation>La versión de PostgreSQL, por ejemplo 15.8.</translation>
    </message>
    <message>
        <source>There are no metrics that count goroutines. Does the load on {nodes} look like that on the others?</source>
        <translation>No hay métricas que cuenten goroutines. ¿La carga de {nodes} es similar a la de los demás?</translation>
    </message>
    <message>
        <source>There are no metrics that count requests. Does the log of {nodes} show no more requests of users?</source>
        <translation>No hay métricas que cuenten solicitudes. ¿Han dejado de aparecer solicitudes de usuarios en el log de {nodes}?</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen it: every server healthy, with one configuration, seen by the others, and reached by users.</source>
        <translation>Solo termina cuando Rollcall lo verifica: todos los servidores en buen estado, con la misma configuración, visibles entre sí y accesibles para los usuarios.</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen it: every server healthy, with the new configuration, seen by the others, and reached by users.</source>
        <translation>Solo termina cuando Rollcall lo verifica: todos los servidores en buen estado, con la nueva configuración, visibles entre sí y accesibles para los usuarios.</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen it: every server on {to}, healthy, seen by the others, and reached by users.</source>
        <translation>Solo termina cuando Rollcall lo verifica: todos los servidores con {to}, en buen estado, visibles entre sí y accesibles para los usuarios.</translation>
    </message>
    <message>
        <source>To go back, restore the old file.</source>
        <translation>Para revertir, restaure el archivo anterior.</translation>
    </message>
    <message>
        <source>Upgrade to {to} while nobody uses Mattermost</source>
        <translation>Actualizar a {to} mientras nadie usa Mattermost</translation>
    </message>
    <message>
        <source>Upgrade to {to}, one server after the other</source>
        <translation>Actualizar a {to}, servidor por servidor</translation>
    </message>
    <message>
        <source>Upgrade to {to}, with one server that goes on serving until the others are ready</source>
        <translation>Actualizar a {to}, con un servidor que sigue dando servicio hasta que los demás estén listos</translation>
    </message>
    <message>
        <source>Users are sent there again.</source>
        <translation>Se vuelven a enviar usuarios allí.</translation>
    </message>
    <message>
        <source>Users reach Mattermost again.</source>
        <translation>Los usuarios vuelven a tener acceso a Mattermost.</translation>
    </message>
    <message>
        <source>Value changed successfully</source>
        <translation>Value changed successfully</translation>
    </message>
    <message>
        <source>Version, configuration, limits and shared files have to be those of the other servers.</source>
        <translation>La versión, la configuración, los límites y los archivos compartidos deben ser los de los demás servidores.</translation>
    </message>
    <message>
        <source>Watch {nodes} for a while</source>
        <translation>Observar {nodes} durante un tiempo</translation>
    </message>
    <message>
        <source>Without local mode: System Console &gt; Environment &gt; Web Server &gt; Reload Configuration from Disk, on this server&apos;s own address.</source>
        <translation>Sin modo local: System Console &gt; Environment &gt; Web Server &gt; Reload Configuration from Disk, en la dirección propia de este servidor.</translation>
    </message>
    <message>
        <source>nginx says that the test is successful.</source>
        <translation>nginx indica que la prueba es correcta.</translation>
    </message>
    <message>
        <source>pg_restore lists the tables of the dump, posts among them. The other commands print nothing.</source>
        <translation>pg_restore lista las tablas del volcado, entre ellas posts. Los demás comandos no muestran nada.</translation>
    </message>
    <message>
        <source>{from}, and the same checksum on every server.</source>
        <translation>{from}, y la misma suma de comprobación en todos los servidores.</translation>
    </message>
    <message>
        <source>it is unknown whether the job scheduler is enabled on {nodes}: Mattermost shows JobSettings.RunScheduler only to the role System Admin</source>
        <translation>no se sabe si el programador de tareas está activado en {nodes}: Mattermost solo muestra JobSettings.RunScheduler al rol System Admin</translation>
    </message>
    <message>
        <source>every node can reach the file store</source>
        <translation>todos los nodos llegan al almacén de archivos</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can reach the file store</source>
        <translation>no se sabe si se llega al almacén de archivos desde {nodes}</translation>
    </message>
    <message>
        <source>{nodes} cannot use the file store</source>
        <translation>no se puede usar el almacén de archivos desde {nodes}</translation>
    </message>
    <message>
        <source>{nodes} and {peer} list each other, but a request between them over the cluster failed.</source>
        <translation>{nodes} y {peer} se incluyen mutuamente en sus listas, pero falló una solicitud entre ellos a través del clúster.</translation>
    </message>
    <message>
        <source>the canary cannot log in on {nodes}: its account is locked after too many wrong passwords</source>
        <translation>el canary no puede iniciar sesión en {nodes}: su cuenta está bloqueada tras demasiadas contraseñas incorrectas</translation>
    </message>
    <message>
        <source>the canary cannot log in on {nodes}: its password was refused and is not sent again</source>
        <translation>el canary no puede iniciar sesión en {nodes}: su contraseña fue rechazada y no se vuelve a enviar</translation>
    </message>
    <message>
        <source>{setting} is on, so no role may read the member list of {nodes}</source>
        <translation>{setting} está activado, por lo que ningún rol puede leer la lista de miembros de {nodes}</translation>
    </message>
    <message>
        <source>administrators are restricted</source>
        <translation>administradores restringidos</translation>
    </message>
    <message>
        <source>Check the user and password that the cluster file names under login, and that this account is not locked and has read access.</source>
        <translation>Compruebe el usuario y la contraseña indicados en login en el archivo del clúster, y que la cuenta no esté bloqueada y tenga acceso de lectura.</translation>
    </message>
    <message>
        <source>Correct the password that the cluster file refers to. If the account is locked, have it unlocked or its password reset.</source>
        <translation>Corrija la contraseña a la que remite el archivo del clúster. Si la cuenta está bloqueada, pida que la desbloqueen o restablezcan su contraseña.</translation>
    </message>
    <message>
        <source>Set ExperimentalSettings.RestrictSystemAdmin to false on every node. While it is on, the member list, the logs and the support packet are denied to every role, so assigning one does not help.</source>
        <translation>Ponga ExperimentalSettings.RestrictSystemAdmin en false en todos los nodos. Mientras esté activado, la lista de miembros, los registros y el paquete de soporte se deniegan a todos los roles, así que asignar uno no sirve.</translation>
    </message>
    <message>
        <source>If it has to stay on, let Rollcall read the members from the gossip port, and the logs over ssh.</source>
        <translation>Si debe seguir activado, deje que Rollcall lea los miembros en el puerto de gossip y los registros por ssh.</translation>
    </message>
    <message>
        <source>See what answers.
HTML or Location: a wrong port, or a proxy or login page in front of the node.</source>
        <translation>Compruebe qué es lo que responde.
HTML o Location: un puerto incorrecto, o un proxy o una página de inicio de sesión delante del nodo.</translation>
    </message>
    <message numerus="yes">
        <source>the database or the file store does not answer; {nodes} waits for it</source>
        <translation>
            <numerusform>la base de datos o el almacén de archivos no responde; {nodes} sigue esperando</numerusform>
            <numerusform>la base de datos o el almacén de archivos no responde; {nodes} siguen esperando</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} serves no API traffic: port {port} accepts connections but does not answer</source>
        <translation>
            <numerusform>{nodes} no atiende tráfico de API: el puerto {port} acepta conexiones pero no responde</numerusform>
            <numerusform>{nodes} no atienden tráfico de API: el puerto {port} acepta conexiones pero no responde</numerusform>
        </translation>
    </message>
    <message>
        <source>serves no API traffic</source>
        <translation>no atiende tráfico de API</translation>
    </message>
    <message>
        <source>database or file store hangs</source>
        <translation>base de datos o almacén colgado</translation>
    </message>
    <message>
        <source>See whether the database answers. With a token, Rollcall tells the two apart by itself.
124 or an error: the database is at fault; 0: go to the next step.</source>
        <translation>Compruebe si la base de datos responde. Con un token, Rollcall distingue ambos casos por sí solo.
124 o un error: la base de datos; 0: continúe.</translation>
    </message>
    <message>
        <source>See whether the file store answers.
124: the NFS server hangs; 0: check for a lock in the database, then the network to it, and S3.</source>
        <translation>Compruebe si el almacén de archivos responde.
124: el servidor NFS está colgado; 0: un bloqueo en la base de datos, la red hacia ella o S3.</translation>
    </message>
    <message>
        <source>this computer cannot send some requests to {nodes} ({detail})</source>
        <translation>este equipo no puede enviar algunas solicitudes a {nodes} ({detail})</translation>
    </message>
    <message>
        <source>{secret} has several lines and cannot be sent</source>
        <translation>{secret} tiene varias líneas y no se puede enviar</translation>
    </message>
    <message>
        <source>{secret} contains a control character and cannot be sent</source>
        <translation>{secret} contiene un carácter de control y no se puede enviar</translation>
    </message>
    <message>
        <source>{secret} contains a character outside ASCII and cannot be sent</source>
        <translation>{secret} contiene un carácter no ASCII y no se puede enviar</translation>
    </message>
    <message>
        <source>Copy the secret again, and save it on one line with nothing else beside it.</source>
        <translation>Vuelva a copiar el secreto y guárdelo en una sola línea, sin nada más.</translation>
    </message>
    <message>
        <source>the nodes run different builds of {version}: {builds}</source>
        <translation>los nodos ejecutan compilaciones distintas de {version}: {builds}</translation>
    </message>
    <message>
        <source>another build</source>
        <translation>otra compilación</translation>
    </message>
    <message>
        <source>another configuration hash</source>
        <translation>otro hash de configuración</translation>
    </message>
    <message>
        <source>plugin {plugin} is missing on some nodes</source>
        <translation>falta el plugin {plugin} en algunos nodos</translation>
    </message>
    <message>
        <source>plugin {plugin} is installed only on {installed}</source>
        <translation>el plugin {plugin} solo está instalado en {installed}</translation>
    </message>
    <message>
        <source>plugin {plugin} is missing on {missing}</source>
        <translation>falta el plugin {plugin} en {missing}</translation>
    </message>
    <message>
        <source>plugin {plugin} keeps crashing on {nodes}</source>
        <translation>el plugin {plugin} falla una y otra vez en {nodes}</translation>
    </message>
    <message>
        <source>plugin {plugin} failed to start on {nodes}</source>
        <translation>el plugin {plugin} no pudo arrancar en {nodes}</translation>
    </message>
    <message>
        <source>plugin {plugin} keeps crashing</source>
        <translation>el plugin {plugin} falla una y otra vez</translation>
    </message>
    <message>
        <source>plugin {plugin} failed to start</source>
        <translation>el plugin {plugin} no pudo arrancar</translation>
    </message>
    <message>
        <source>plugin {plugin} keeps crashing on all nodes</source>
        <translation>el plugin {plugin} falla una y otra vez en todos los nodos</translation>
    </message>
    <message>
        <source>plugin {plugin} failed to start on all nodes</source>
        <translation>el plugin {plugin} no pudo arrancar en ningún nodo</translation>
    </message>
    <message>
        <source>plugin {plugin} failed</source>
        <translation>falló el plugin {plugin}</translation>
    </message>
    <message>
        <source>This looks like an unfinished upgrade. Finish it on the nodes that run the older version. Do not downgrade the others: the newer version may have migrated the database.</source>
        <translation>Parece una actualización sin terminar. Termínela en los nodos con la versión anterior. No revierta los demás: la versión nueva puede haber migrado la base de datos.</translation>
    </message>
    <message>
        <source>If nothing differs, the hash is probably left from a node&apos;s start, which does no harm. To be sure, restart the nodes one after the other: the hashes are then equal.</source>
        <translation>Si nada difiere, el hash probablemente quedó del arranque de un nodo, lo cual es inofensivo. Para asegurarse, reinicie los nodos uno tras otro: los hashes serán entonces iguales.</translation>
    </message>
    <message>
        <source>{nodes} has {withoutClients} goroutines besides those of its WebSockets (the others about {medianWithoutClients})</source>
        <translation>hay {withoutClients} goroutines en {nodes} sin contar las de los WebSockets (en los demás, unas {medianWithoutClients})</translation>
    </message>
    <message>
        <source>{withoutClients} goroutines besides WebSockets, peers {medianWithoutClients}</source>
        <translation>{withoutClients} goroutines sin WebSockets; los demás, {medianWithoutClients}</translation>
    </message>
    <message>
        <source>Switch the metrics on in the server&apos;s own configuration and let this computer reach them, or set &quot;metrics&quot;: false in the cluster file.</source>
        <translation>Active las métricas en la configuración del servidor y permita que este equipo acceda a ellas, o ponga &quot;metrics&quot;: false en el archivo del clúster.</translation>
    </message>
    <message>
        <source>clustering is on and licensed, yet each is alone</source>
        <translation>el modo clúster está activado y tiene licencia, pero cada uno está solo</translation>
    </message>
    <message>
        <source>they have no licence for it</source>
        <translation>no tienen licencia para ello</translation>
    </message>
    <message>
        <source>the licence for it is missing on {lacking}</source>
        <translation>falta la licencia para ello en {lacking}</translation>
    </message>
    <message>
        <source>clustering is switched off</source>
        <translation>el modo clúster está desactivado</translation>
    </message>
    <message>
        <source>clustering is switched off on {lacking}</source>
        <translation>el modo clúster está desactivado en {lacking}</translation>
    </message>
    <message>
        <source>{nodes} serve one address but form no cluster</source>
        <translation>{nodes} atienden una misma dirección, pero no forman un clúster</translation>
    </message>
    <message>
        <source>new messages reach only people on the same node</source>
        <translation>los mensajes nuevos solo llegan a quienes están en el mismo nodo</translation>
    </message>
    <message>
        <source>Until they form a cluster, let the proxy send everyone to one node, and stop the others.</source>
        <translation>Hasta que formen un clúster, haga que el proxy envíe a todos a un solo nodo y detenga los demás.</translation>
    </message>
    <message>
        <source>Try the gossip port of {node} here, then from another node; it must be open for TCP and UDP.
0: TCP is open; 1: refused or no route; 124: a firewall drops it.</source>
        <translation>Pruebe el puerto de gossip de {node} desde aquí y luego desde otro nodo; debe estar abierto para TCP y UDP.
0: TCP está abierto; 1: rechazo o sin ruta; 124: un firewall descarta el tráfico.</translation>
    </message>
    <message>
        <source>the nodes form no cluster</source>
        <translation>los nodos no forman un clúster</translation>
    </message>
    <message>
        <source>If its start never ends, the last lines of its log say what it waits for.</source>
        <translation>Si el arranque nunca termina, las últimas líneas de su registro indican a qué espera.</translation>
    </message>
    <message>
        <source>See what the node&apos;s url answers.
404: correct its path in the cluster file; 401 or 403: choose a path that needs no login.</source>
        <translation>Compruebe qué responde la url del nodo.
404: corrija su ruta en el archivo del clúster; 401 o 403: elija una ruta que no requiera inicio de sesión.</translation>
    </message>
    <message>
        <source>browsers&apos; WebSockets are refused for their origin {origin}</source>
        <translation>se rechazan los WebSockets de los navegadores por su origen {origin}</translation>
    </message>
    <message>
        <source>If SiteURL is right or empty, see which Host header the proxy passes on.
It must be the one that the browser sent, with its port ($http_host).</source>
        <translation>Si SiteURL es correcta o está vacía, compruebe qué encabezado Host reenvía el proxy.
Debe ser el que envió el navegador, con su puerto ($http_host).</translation>
    </message>
    <message>
        <source>browsers&apos; WebSockets refused</source>
        <translation>WebSockets de navegadores rechazados</translation>
    </message>
    <message>
        <source>Take a thread dump before any restart, because the evidence is lost with the process.
Many threads BLOCKED or waiting in the same place: that place is the cause.</source>
        <translation>Genere un volcado de hilos antes de reiniciar, porque las pruebas se pierden con el proceso.
Muchos hilos BLOCKED o esperando en el mismo punto: ahí está la causa.</translation>
    </message>
    <message>
        <source>Ask the traffic port on the gateway&apos;s own machine.
Any status: the gateway works, so look at the network or a firewall; 000: it hangs.</source>
        <translation>Consulte el puerto de tráfico desde la máquina del gateway.
Cualquier estado: el gateway funciona, así que revise la red o un firewall; 000: está colgado.</translation>
    </message>
    <message>
        <source>If it hangs, take the gateway out of the proxy and restart it.</source>
        <translation>Si está colgado, saque el gateway del proxy y reinícielo.</translation>
    </message>
    <message>
        <source>health</source>
        <translation>estado</translation>
    </message>
    <message>
        <source>version</source>
        <translation>versión</translation>
    </message>
    <message>
        <source>membership</source>
        <translation>miembros</translation>
    </message>
    <message>
        <source>configuration</source>
        <translation>configuración</translation>
    </message>
    <message>
        <source>metrics</source>
        <translation>métricas</translation>
    </message>
    <message>
        <source>proxy</source>
        <translation>proxy</translation>
    </message>
    <message>
        <source>database</source>
        <translation>base de datos</translation>
    </message>
    <message>
        <source>logs</source>
        <translation>registros</translation>
    </message>
    <message>
        <source>enable them on the server and open their port</source>
        <translation>actívelas en el servidor y abra su puerto</translation>
    </message>
    <message>
        <source>no token</source>
        <translation>sin token</translation>
    </message>
    <message>
        <source>add one to the cluster file</source>
        <translation>hay que añadirlo al archivo del clúster</translation>
    </message>
    <message>
        <source>no login</source>
        <translation>sin credenciales</translation>
    </message>
    <message>
        <source>a secret was not sent</source>
        <translation>no se envió un secreto</translation>
    </message>
    <message>
        <source>see the finding</source>
        <translation>vea el hallazgo</translation>
    </message>
    <message>
        <source>replace them</source>
        <translation>sustitúyalas</translation>
    </message>
    <message>
        <source>access denied</source>
        <translation>acceso denegado</translation>
    </message>
    <message>
        <source>not offered by the server</source>
        <translation>el servidor no lo ofrece</translation>
    </message>
    <message>
        <source>switched off in the cluster file</source>
        <translation>desactivado en el archivo del clúster</translation>
    </message>
    <message>
        <source>no usable answer</source>
        <translation>sin respuesta utilizable</translation>
    </message>
    <message>
        <source>no other member is listed</source>
        <translation>no figura ningún otro miembro</translation>
    </message>
    <message>
        <source>no public address</source>
        <translation>sin dirección pública</translation>
    </message>
    <message>
        <source>add publicUrl to the cluster file</source>
        <translation>añada publicUrl al archivo del clúster</translation>
    </message>
    <message>
        <source>not asked yet</source>
        <translation>aún sin consultar</translation>
    </message>
    <message>
        <source>{reason}: {remedy}</source>
        <translation>{reason}: {remedy}</translation>
    </message>
    <message>
        <source>{aspect} of {nodes}</source>
        <translation>{aspect} de {nodes}</translation>
    </message>
    <message>
        <source>Not checked: {gaps}.</source>
        <translation>Sin comprobar: {gaps}.</translation>
    </message>
    <message numerus="yes">
        <source>there is {count} more problem</source>
        <translation>
            <numerusform>hay {count} problema más</numerusform>
            <numerusform>hay {count} problemas más</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is stopped for the upgrade</source>
        <translation>
            <numerusform>{nodes} está detenido por la actualización</numerusform>
            <numerusform>{nodes} están detenidos por la actualización</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is stopped for planned work</source>
        <translation>
            <numerusform>{nodes} está detenido por un trabajo planificado</numerusform>
            <numerusform>{nodes} están detenidos por un trabajo planificado</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is being upgraded</source>
        <translation>
            <numerusform>{nodes} se está actualizando</numerusform>
            <numerusform>{nodes} se están actualizando</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>planned work on {nodes} is under way</source>
        <translation>
            <numerusform>hay un trabajo planificado en curso en {nodes}</numerusform>
            <numerusform>hay un trabajo planificado en curso en {nodes}</numerusform>
        </translation>
    </message>
    <message>
        <source>an upgrade is under way</source>
        <translation>hay una actualización en curso</translation>
    </message>
    <message>
        <source>checks are paused; the last one found no problem</source>
        <translation>las comprobaciones están en pausa; la última no encontró ningún problema</translation>
    </message>
    <message>
        <source>checks are paused</source>
        <translation>las comprobaciones están en pausa</translation>
    </message>
    <message>
        <source>no node is known to be serving</source>
        <translation>no consta que ningún nodo esté en servicio</translation>
    </message>
    <message numerus="yes">
        <source>{count} of {all} nodes is serving</source>
        <translation>
            <numerusform>{count} de {all} nodos está en servicio</numerusform>
            <numerusform>{count} de {all} nodos están en servicio</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing recent is known of {nodes}</source>
        <translation>no hay datos recientes de {nodes}</translation>
    </message>
    <message>
        <source>Then choose Probe Now, or start Rollcall again. It holds a refused password back, because repeating it would lock the account.</source>
        <translation>Después elija «Sondear ahora» o reinicie Rollcall. Una contraseña rechazada se retiene, porque repetirla bloquearía la cuenta.</translation>
    </message>
    <message>
        <source>Set ClusterSettings.ClusterName to the same value on all nodes, and restart them.</source>
        <translation>Asigne el mismo valor a ClusterSettings.ClusterName en todos los nodos y reinícielos.</translation>
    </message>
    <message>
        <source>See on the node whether the server listens: sudo ss -Hltun &apos;sport = :8074&apos;.</source>
        <translation>Compruebe en el nodo si el servidor escucha: sudo ss -Hltun &apos;sport = :8074&apos;.</translation>
    </message>
    <message>
        <source>Set ClusterSettings.EnableGossipEncryption to the same value everywhere: stop all nodes first, then start them.</source>
        <translation>Asigne el mismo valor a ClusterSettings.EnableGossipEncryption en todas partes: detenga primero todos los nodos y luego inícielos.</translation>
    </message>
    <message>
        <source>Set ClusterSettings.ReadOnlyConfig to true, or store the configuration in the database.</source>
        <translation>Establezca ClusterSettings.ReadOnlyConfig en true o guarde la configuración en la base de datos.</translation>
    </message>
    <message>
        <source>Mount the same shared storage on all nodes or use S3, and copy the files that are on local disks.</source>
        <translation>Monte el mismo almacenamiento compartido en todos los nodos o use S3, y copie los archivos de los discos locales.</translation>
    </message>
    <message>
        <source>Migrate to PostgreSQL before the upgrade to Mattermost 11.</source>
        <translation>Migre a PostgreSQL antes de actualizar a Mattermost 11.</translation>
    </message>
    <message>
        <source>Set JobSettings.RunScheduler to true on all nodes.</source>
        <translation>Establezca JobSettings.RunScheduler en true en todos los nodos.</translation>
    </message>
    <message>
        <source>Set JobSettings.RunJobs to true on all nodes.</source>
        <translation>Establezca JobSettings.RunJobs en true en todos los nodos.</translation>
    </message>
    <message>
        <source>Make sure that the service runs and starts at boot (with systemd: systemctl enable --now).</source>
        <translation>Asegúrese de que el servicio se ejecuta y se inicia al arrancar (con systemd: systemctl enable --now).</translation>
    </message>
    <message>
        <source>Allow the service at least 65536 open files (with systemd: LimitNOFILE), and restart the node.</source>
        <translation>Permita al servicio al menos 65536 archivos abiertos (con systemd: LimitNOFILE) y reinicie el nodo.</translation>
    </message>
    <message>
        <source>Allow the service at least 8192 processes (with systemd: LimitNPROC), and restart the node.</source>
        <translation>Permita al servicio al menos 8192 procesos (con systemd: LimitNPROC) y reinicie el nodo.</translation>
    </message>
    <message>
        <source>Put the recommended values into a file in /etc/sysctl.d, and run sudo sysctl --system.</source>
        <translation>Escriba los valores recomendados en un archivo de /etc/sysctl.d y ejecute sudo sysctl --system.</translation>
    </message>
    <message>
        <source>Put net.ipv4.ip_local_reserved_ports = 8065,8067,8074 into a file in /etc/sysctl.d, and run sudo sysctl --system.</source>
        <translation>Escriba net.ipv4.ip_local_reserved_ports = 8065,8067,8074 en un archivo de /etc/sysctl.d y ejecute sudo sysctl --system.</translation>
    </message>
    <message>
        <source>Turn time synchronisation on: sudo timedatectl set-ntp true.</source>
        <translation>Active la sincronización horaria: sudo timedatectl set-ntp true.</translation>
    </message>
    <message>
        <source>Free some space, or enlarge the disk; df -P shows which one it is.</source>
        <translation>Libere espacio o amplíe el disco; df -P muestra cuál es.</translation>
    </message>
    <message>
        <source>Run sudo setcap cap_net_bind_service=+ep on the server&apos;s program, and again after each upgrade.</source>
        <translation>Ejecute sudo setcap cap_net_bind_service=+ep sobre el programa del servidor, y de nuevo tras cada actualización.</translation>
    </message>
    <message>
        <source>Correct the server lines of the upstream block, then reload nginx.</source>
        <translation>Corrija las líneas server del bloque upstream y recargue nginx.</translation>
    </message>
    <message>
        <source>Add the missing lines to that location, then reload nginx.</source>
        <translation>Añada las líneas que faltan a ese bloque location y recargue nginx.</translation>
    </message>
    <message>
        <source>Correct max_fails or the path of the health checks, then reload nginx.</source>
        <translation>Corrija max_fails o la ruta de las comprobaciones de estado y recargue nginx.</translation>
    </message>
    <message>
        <source>Raise client_max_body_size to Mattermost&apos;s maximum file size, then reload nginx.</source>
        <translation>Aumente client_max_body_size al tamaño máximo de archivo de Mattermost y recargue nginx.</translation>
    </message>
    <message>
        <source>Move the nodes to different machines.</source>
        <translation>Traslade los nodos a máquinas distintas.</translation>
    </message>
    <message>
        <source>Undo the step {step} by hand. Rollcall no longer has commands for it.</source>
        <translation>Deshaga el paso {step} a mano. Rollcall ya no tiene comandos para ello.</translation>
    </message>
    <message>
        <source>The steps or their commands have changed since this procedure was interrupted. Rollcall checks again that it is safe to continue. Read the commands before you run them.</source>
        <translation>Los pasos o sus comandos han cambiado desde que se interrumpió este procedimiento. Rollcall vuelve a comprobar que es seguro continuar. Lea los comandos antes de ejecutarlos.</translation>
    </message>
    <message>
        <source>Docker prints the container&apos;s name.</source>
        <translation>Docker muestra el nombre del contenedor.</translation>
    </message>
    <message>
        <source>location {location} lacks proxy_http_version 1.1, so nginx forwards WebSocket upgrades as HTTP/1.0, which not every server accepts</source>
        <translation>a location {location} le falta proxy_http_version 1.1, así que nginx reenvía los WebSockets como HTTP/1.0, que no todos los servidores aceptan</translation>
    </message>
    <message>
        <source>the proxy is not nginx, so its configuration was not checked</source>
        <translation>el proxy no es nginx, así que no se comprobó su configuración</translation>
    </message>
    <message>
        <source>Restarted</source>
        <translation>Reiniciado</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>En buen estado</translation>
    </message>
    <message>
        <source>Version {version}</source>
        <translation>Versión {version}</translation>
    </message>
    <message>
        <source>Same configuration</source>
        <translation>Misma configuración</translation>
    </message>
    <message>
        <source>New configuration in use</source>
        <translation>Nueva configuración en uso</translation>
    </message>
    <message>
        <source>Database migrated</source>
        <translation>Base de datos migrada</translation>
    </message>
    <message>
        <source>In the cluster</source>
        <translation>En el clúster</translation>
    </message>
    <message>
        <source>Out of the cluster</source>
        <translation>Fuera del clúster</translation>
    </message>
    <message>
        <source>Load like the others</source>
        <translation>Carga como la de los demás</translation>
    </message>
    <message>
        <source>Reached through the proxy</source>
        <translation>Accesible por el proxy</translation>
    </message>
    <message>
        <source>No more requests from users</source>
        <translation>Sin más solicitudes de usuarios</translation>
    </message>
    <message>
        <source>Clocks agree</source>
        <translation>Los relojes coinciden</translation>
    </message>
    <message>
        <source>Proxy stopped</source>
        <translation>Proxy detenido</translation>
    </message>
    <message>
        <source>Proxy leads to a node</source>
        <translation>El proxy dirige a un nodo</translation>
    </message>
    <message>
        <source>{condition}: {nodes}</source>
        <translation>{condition}: {nodes}</translation>
    </message>
    <message>
        <source>This is no complete dump by mysqldump: its first or last line is missing.</source>
        <translation>No es un volcado completo de mysqldump: falta la primera o la última línea.</translation>
    </message>
    <message>
        <source>Which node the proxy leads to cannot be told: its answers name none, and too few requests were counted. A header X-Upstream with the node&apos;s address would tell.</source>
        <translation>No se puede saber a qué nodo lleva el proxy: sus respuestas no nombran ninguno y se contaron muy pocas solicitudes. Una cabecera X-Upstream con la dirección del nodo lo indicaría.</translation>
    </message>
    <message>
        <source>HAProxy reports {nodes} as {status}.</source>
        <translation>HAProxy muestra {nodes} como {status}.</translation>
    </message>
    <message>
        <source>HAProxy reports {nodes} as {status}, not {wanted}.</source>
        <translation>HAProxy muestra {nodes} como {status}, no como {wanted}.</translation>
    </message>
    <message>
        <source>Counting the requests to {nodes}.</source>
        <translation>Contando las solicitudes a {nodes}.</translation>
    </message>
    <message>
        <source>By the nodes&apos; counters, requests go to the other nodes and not to {nodes}.</source>
        <translation>Según los contadores, las solicitudes van a los otros nodos y no a {nodes}.</translation>
    </message>
    <message>
        <source>By the nodes&apos; counters, users&apos; requests reach {nodes}.</source>
        <translation>Según los contadores, las solicitudes de los usuarios llegan a {nodes}.</translation>
    </message>
    <message>
        <source>The release data is {days} days old. Look for newer patches and upgrade notes on the vendor&apos;s pages.</source>
        <translation>Los datos de versiones tienen {days} días. Busque parches y notas más recientes en las páginas del fabricante.</translation>
    </message>
    <message>
        <source>Nothing is known about version {major}: its requirements and migrations may prevent this upgrade. Read its upgrade notes, then override this (--allow-unknown-major).</source>
        <translation>No se sabe nada de la versión {major}: sus requisitos y migraciones pueden impedir esta actualización. Lea sus notas y luego omita esto (--allow-unknown-major).</translation>
    </message>
    <message>
        <source>Nothing is known about version {major}. You chose to plan it anyway.</source>
        <translation>No se sabe nada de la versión {major}. Eligió planificarla igualmente.</translation>
    </message>
    <message>
        <source>No checksum is known for this download of {to}. The steps check the vendor&apos;s signature instead.</source>
        <translation>No se conoce la suma de comprobación de esta descarga de {to}. Los pasos comprueban la firma del fabricante.</translation>
    </message>
    <message>
        <source>Before each stage, all background migrations must be finished. Check every database under Admin &gt; Monitoring &gt; Background migrations; the API lists only the newest 20.</source>
        <translation>Antes de cada etapa deben haber terminado todas las migraciones en segundo plano. Revise cada base de datos en Admin &gt; Monitoring &gt; Background migrations; la API solo muestra las 20 últimas.</translation>
    </message>
    <message>
        <source>Is this done?</source>
        <translation>¿Está hecho?</translation>
    </message>
    <message>
        <source>Roll back to {from}</source>
        <translation>Revertir a {from}</translation>
    </message>
    <message>
        <source>Roll back</source>
        <translation>Revertir</translation>
    </message>
    <message>
        <source>No requests through the proxy were measured.</source>
        <translation>No se midieron solicitudes a través del proxy.</translation>
    </message>
    <message>
        <source>{failed} of {requests} test requests through the proxy failed.</source>
        <translation>Solicitudes de prueba fallidas a través del proxy: {failed} de {requests}.</translation>
    </message>
    <message>
        <source>The database schema has not moved.</source>
        <translation>El esquema de la base de datos no ha cambiado.</translation>
    </message>
    <message>
        <source>The database schema has moved: the new version applied migrations.</source>
        <translation>El esquema de la base de datos ha cambiado: la nueva versión aplicó migraciones.</translation>
    </message>
    <message>
        <source>The database schema may have moved: the new version may have started, and its migrations were not seen.</source>
        <translation>El esquema puede haber cambiado: la nueva versión pudo iniciarse y no se vieron sus migraciones.</translation>
    </message>
    <message>
        <source>What users experienced</source>
        <translation>Lo que notaron los usuarios</translation>
    </message>
    <message>
        <source>Complete. Every condition held.</source>
        <translation>Completado. Se cumplieron todas las condiciones.</translation>
    </message>
    <message>
        <source>Complete, with overridden conditions.</source>
        <translation>Completado, con condiciones omitidas.</translation>
    </message>
    <message>
        <source>Overridden conditions</source>
        <translation>Condiciones omitidas</translation>
    </message>
    <message>
        <source>Longest gap without a good answer: {value}.</source>
        <translation>Mayor intervalo sin respuesta correcta: {value}.</translation>
    </message>
    <message>
        <source>No gap in service was seen.</source>
        <translation>No se vio ningún corte del servicio.</translation>
    </message>
    <message>
        <source>Incident: {value}</source>
        <translation>Incidente: {value}</translation>
    </message>
    <message>
        <source>Interruptions of the procedure: {value}.</source>
        <translation>Interrupciones del procedimiento: {value}.</translation>
    </message>
    <message>
        <source>Overridden conditions: {value}.</source>
        <translation>Condiciones omitidas: {value}.</translation>
    </message>
    <message>
        <source>The first server may still be migrating the database. Read its log, and do not stop it while a migration runs.</source>
        <translation>Puede que el primer servidor siga migrando la base de datos. Lea su registro y no lo detenga durante una migración.</translation>
    </message>
    <message>
        <source>The service was not started, or it fails to start. Read its log, then fix the cause or roll back.</source>
        <translation>El servicio no se inició o no arranca. Lea su registro y corrija la causa o revierta.</translation>
    </message>
    <message>
        <source>The command was not run, it names another service, or something restarts the service. Check install.service in the cluster file.</source>
        <translation>El comando no se ejecutó, nombra otro servicio o algo lo reinicia. Revise install.service en el archivo del clúster.</translation>
    </message>
    <message>
        <source>The service runs from other files than those that were replaced. Check install.path in the cluster file.</source>
        <translation>El servicio usa archivos distintos de los reemplazados. Revise install.path en el archivo del clúster.</translation>
    </message>
    <message>
        <source>The nodes probably cannot reach each other&apos;s gossip port. Check the firewall, and the cluster name on each node.</source>
        <translation>Probablemente los nodos no alcanzan el puerto gossip de los demás. Revise el cortafuegos y el nombre del clúster en cada nodo.</translation>
    </message>
    <message>
        <source>The change has not taken effect in the proxy. Check that it names this node, and repeat it on any second proxy.</source>
        <translation>El cambio no ha surtido efecto en el proxy. Compruebe que nombra este nodo y repítalo en un segundo proxy, si lo hay.</translation>
    </message>
    <message>
        <source>Sticky clients, a second proxy or an integration still reach the node. Find them, or override this if they may be cut off.</source>
        <translation>Clientes persistentes, un segundo proxy o una integración aún llegan al nodo. Localícelos, u omita esto si pueden desconectarse.</translation>
    </message>
    <message>
        <source>Read the node&apos;s log and its findings, then fix the cause or roll back.</source>
        <translation>Lea el registro y los hallazgos del nodo y corrija la causa o revierta.</translation>
    </message>
    <message>
        <source>Do not run this step until this is fixed.</source>
        <translation>No ejecute este paso hasta corregir esto.</translation>
    </message>
    <message>
        <source>Wait: it is not known whether this step is still safe.</source>
        <translation>Espere: no se sabe si este paso sigue siendo seguro.</translation>
    </message>
    <message>
        <source>The proxy leads to {nodes} again. Repeat the draining before you go on.</source>
        <translation>El proxy vuelve a llevar a {nodes}. Repita la retirada antes de continuar.</translation>
    </message>
    <message>
        <source>Do not stop {nodes}; put it back into the proxy.</source>
        <translation>No detenga {nodes}; vuelva a ponerlo en el proxy.</translation>
    </message>
    <message>
        <source>Do not stop {nodes}; put them back into the proxy.</source>
        <translation>No detenga {nodes}; vuelva a ponerlos en el proxy.</translation>
    </message>
    <message>
        <source>The nodes that should serve are failing. Bring them back first, or roll back to start {nodes} again.</source>
        <translation>Los nodos que deberían atender están fallando. Recupérelos primero, o revierta para iniciar {nodes} de nuevo.</translation>
    </message>
    <message>
        <source>{elapsed} so far; {nodes} took {first}.</source>
        <translation>{elapsed} hasta ahora; {first} en {nodes}.</translation>
    </message>
    <message>
        <source>{elapsed} so far.</source>
        <translation>{elapsed} hasta ahora.</translation>
    </message>
    <message>
        <source>This step has stalled.</source>
        <translation>Este paso se ha atascado.</translation>
    </message>
    <message>
        <source>A command is still running. Read its output before you stop it.</source>
        <translation>Un comando sigue en ejecución. Lea su salida antes de detenerlo.</translation>
    </message>
    <message>
        <source>Every command of the step succeeded on its host.</source>
        <translation>Todos los comandos del paso terminaron bien en su host.</translation>
    </message>
    <message>
        <source>See whether HAProxy runs and how it rates each node.
No connection: start it; DOWN: its check of that node fails; MAINT or DRAIN: the node was taken out.</source>
        <translation>Vea si HAProxy funciona y cómo valora cada nodo.
Sin conexión: inícielo; DOWN: falla su comprobación del nodo; MAINT o DRAIN: el nodo fue retirado.</translation>
    </message>
    <message>
        <source>Look at the proxy&apos;s own configuration and log, or pass this finding to whoever runs it.</source>
        <translation>Revise la configuración y el registro del proxy, o pase este hallazgo a quien lo administra.</translation>
    </message>
    <message>
        <source>HAProxy sends no new clients to {nodes}: its state there is {proxyStatus}</source>
        <translation>HAProxy no envía clientes nuevos a {nodes}: su estado allí es {proxyStatus}</translation>
    </message>
    <message>
        <source>Decide whether {from} can use the database</source>
        <translation>Decidir si {from} puede usar la base de datos</translation>
    </message>
    <message>
        <source>Did every command succeed?</source>
        <translation>¿Terminaron bien todos los comandos?</translation>
    </message>
    <message>
        <source>Install and start Mattermost {to} on {nodes}</source>
        <translation>Instalar e iniciar Mattermost {to} en {nodes}</translation>
    </message>
    <message>
        <source>Install {from} again on {nodes}. The package started the new version, so the database may have the new schema.</source>
        <translation>Vuelva a instalar {from} en {nodes}. El paquete inició la nueva versión, así que la base de datos puede tener el nuevo esquema.</translation>
    </message>
    <message>
        <source>Is everything done that the upgrade notes for {to} ask for beforehand, and is MySQL new enough for it?</source>
        <translation>¿Está hecho todo lo que piden antes las notas de {to}, y es MySQL lo bastante reciente?</translation>
    </message>
    <message>
        <source>It cannot be seen where the proxy leads. Did it stop sending users to {nodes}?</source>
        <translation>No se ve adónde lleva el proxy. ¿Ha dejado de enviar usuarios a {nodes}?</translation>
    </message>
    <message>
        <source>It cannot be seen where the proxy leads. Does it send users to {nodes}?</source>
        <translation>No se ve adónde lleva el proxy. ¿Envía usuarios a {nodes}?</translation>
    </message>
    <message>
        <source>It cannot be seen where the proxy leads. Does it send users to {serving}?</source>
        <translation>No se ve adónde lleva el proxy. ¿Envía usuarios a {serving}?</translation>
    </message>
    <message>
        <source>It gets no users until it reports that it is ready.</source>
        <translation>No recibe usuarios hasta que indica que está listo.</translation>
    </message>
    <message>
        <source>No checksum is known for this download. Does gpgv report a good signature on {nodes}?</source>
        <translation>No se conoce la suma de comprobación de esta descarga. ¿Indica gpgv una firma correcta en {nodes}?</translation>
    </message>
    <message>
        <source>No command fails, and the last one names {to}. If it does not run, check install.arch and the version of glibc.</source>
        <translation>Ningún comando falla y el último indica {to}. Si no se ejecuta, revise install.arch y la versión de glibc.</translation>
    </message>
    <message>
        <source>No output. Migrations take seconds, or minutes with many posts.</source>
        <translation>Sin salida. Las migraciones tardan segundos, o minutos si hay muchos mensajes.</translation>
    </message>
    <message>
        <source>Open WebSockets close, and their clients connect to another server.</source>
        <translation>Los WebSockets abiertos se cierran y sus clientes se conectan a otro servidor.</translation>
    </message>
    <message>
        <source>Paste the output of grep. Or confirm that there is a dump that can be read.</source>
        <translation>Pegue la salida de grep. O confirme que hay un volcado legible.</translation>
    </message>
    <message>
        <source>Paste the output of sha256sum. Or confirm that it ends in OK on {nodes}.</source>
        <translation>Pegue la salida de sha256sum. O confirme que termina en OK en {nodes}.</translation>
    </message>
    <message>
        <source>Please put {places} into the proxy for {cluster} now, and tell me when it is done.</source>
        <translation>Por favor, ponga ahora {places} en el proxy de {cluster} y avíseme al terminar.</translation>
    </message>
    <message>
        <source>Please take {places} out of the proxy for {cluster} now, for sticky clients too, and tell me when it is done.</source>
        <translation>Por favor, retire ahora {places} del proxy de {cluster}, también para los clientes persistentes, y avíseme al terminar.</translation>
    </message>
    <message>
        <source>Put {from} back on {nodes}</source>
        <translation>Restaurar {from} en {nodes}</translation>
    </message>
    <message>
        <source>Some releases need a setting, a plugin or a newer database before the first server is upgraded.</source>
        <translation>Algunas versiones necesitan un ajuste, un plugin o una base de datos más reciente antes de actualizar el primer servidor.</translation>
    </message>
    <message>
        <source>Start the service on {nodes}</source>
        <translation>Iniciar el servicio en {nodes}</translation>
    </message>
    <message>
        <source>Stop the service on {nodes}</source>
        <translation>Detener el servicio en {nodes}</translation>
    </message>
    <message>
        <source>The database already has the new schema, so the port should open soon.</source>
        <translation>La base de datos ya tiene el nuevo esquema, así que el puerto debería abrirse pronto.</translation>
    </message>
    <message>
        <source>The node&apos;s new state is shown. If it is not, check proxy.backend and proxyName in the cluster file. Do not reload HAProxy while a node is out: that puts it back.</source>
        <translation>Se muestra el nuevo estado del nodo. Si no, revise proxy.backend y proxyName en el archivo del clúster. No recargue HAProxy mientras un nodo esté fuera: eso lo reincorpora.</translation>
    </message>
    <message>
        <source>The other nodes with the same role keep serving.</source>
        <translation>Los demás nodos con el mismo rol siguen atendiendo.</translation>
    </message>
    <message>
        <source>The package starts the server as soon as it is installed. From then on, the database may have the new schema.</source>
        <translation>El paquete inicia el servidor en cuanto se instala. Desde entonces, la base de datos puede tener el nuevo esquema.</translation>
    </message>
    <message>
        <source>The version of MySQL.</source>
        <translation>La versión de MySQL.</translation>
    </message>
    <message>
        <source>These commands are untried: they follow AWS&apos;s reference. Check the result in the target group.</source>
        <translation>Estos comandos no se han probado: siguen la referencia de AWS. Compruebe el resultado en el grupo de destino.</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen every node ready.</source>
        <translation>Solo termina cuando Rollcall ha visto listos todos los nodos.</translation>
    </message>
    <message>
        <source>This stops every part of GitLab on the node, including its database, Redis or Gitaly if they run there.</source>
        <translation>Esto detiene todas las partes de GitLab en el nodo, incluidos su base de datos, Redis o Gitaly si se ejecutan allí.</translation>
    </message>
    <message>
        <source>grep lists the tables of the dump, Posts among them, and ends with &quot;Dump completed&quot;.</source>
        <translation>grep enumera las tablas del volcado, entre ellas Posts, y termina con «Dump completed».</translation>
    </message>
    <message>
        <source>nginx says that the test is successful, and the node&apos;s line is shown. If no line is shown, check proxy.site and proxyName in the cluster file.</source>
        <translation>nginx indica que la prueba es correcta y se muestra la línea del nodo. Si no aparece, revise proxy.site y proxyName en el archivo del clúster.</translation>
    </message>
    <message>
        <source>The steps assume that the proxy is nginx. If it is not, set proxy.kind in the cluster file.</source>
        <translation>Los pasos suponen que el proxy es nginx. Si no lo es, defina proxy.kind en el archivo del clúster.</translation>
    </message>
    <message>
        <source>Not restarted, because no other node has the same role: {names}.</source>
        <translation>Sin reiniciar, porque ningún otro nodo tiene el mismo rol: {names}.</translation>
    </message>
    <message>
        <source>Leave {nodes} running and in the proxy until the other nodes serve again.</source>
        <translation>Deje {nodes} en marcha y en el proxy hasta que los demás nodos vuelvan a dar servicio.</translation>
    </message>
    <message>
        <source>Ask whoever runs the proxy to send users to {nodes} again.</source>
        <translation>Pida al responsable del proxy que vuelva a enviar usuarios a {nodes}.</translation>
    </message>
    <message>
        <source>From the log: {cause}</source>
        <translation>Según el registro: {cause}</translation>
    </message>
    <message>
        <source>a start of {nodes} failed</source>
        <translation>falló un arranque de {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} cannot start</source>
        <translation>
            <numerusform>{nodes} no puede arrancar</numerusform>
            <numerusform>{nodes} no pueden arrancar</numerusform>
        </translation>
    </message>
    <message>
        <source>{count} requests failed with {status} on {nodes}</source>
        <translation>{count} solicitudes fallaron con {status} en {nodes}</translation>
    </message>
    <message>
        <source>{nodes} logged the same error {count} times</source>
        <translation>el mismo error aparece {count} veces en el registro de {nodes}</translation>
    </message>
    <message>
        <source>Read the lines before its first occurrence, and see what was changed at that time. If only one node logs it, compare that node with the others.</source>
        <translation>Lea las líneas anteriores a su primera aparición y vea qué cambió entonces. Si solo un nodo lo registra, compárelo con los demás.</translation>
    </message>
    <message>
        <source>Fix what the error names, then start the server. Do not restart other nodes until then: they may fail in the same way.</source>
        <translation>Corrija lo que indica el error y arranque el servidor. Hasta entonces no reinicie otros nodos: podrían fallar igual.</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} started {starts} times in {spanMs}</source>
        <translation>
            <numerusform>{nodes} arrancó {starts} veces en {spanMs}</numerusform>
            <numerusform>{nodes} arrancaron {starts} veces en {spanMs}</numerusform>
        </translation>
    </message>
    <message>
        <source>cannot start</source>
        <translation>no arranca</translation>
    </message>
    <message>
        <source>repeated error</source>
        <translation>error repetido</translation>
    </message>
    <message>
        <source>{nodes} logged a known problem</source>
        <translation>hay un problema conocido en el registro de {nodes}</translation>
    </message>
    <message>
        <source>known problem</source>
        <translation>problema conocido</translation>
    </message>
    <message>
        <source>Renew the licence and upload it in the System Console.</source>
        <translation>Renueve la licencia y cárguela en la System Console.</translation>
    </message>
    <message>
        <source>the licence expired on {date}, and clustering needs one</source>
        <translation>la licencia caducó el {date}, y el clúster la necesita</translation>
    </message>
    <message>
        <source>the licence expires on {date}, and clustering needs one</source>
        <translation>la licencia caduca el {date}, y el clúster la necesita</translation>
    </message>
    <message>
        <source>licence ends</source>
        <translation>fin de licencia</translation>
    </message>
    <message>
        <source>{clause}: {why}</source>
        <translation>{clause}: {why}</translation>
    </message>
    <message>
        <source>not readable over the API</source>
        <translation>no se puede leer por la API</translation>
    </message>
    <message>
        <source>add an ssh login and agree to its commands</source>
        <translation>añada un acceso ssh y acepte sus comandos</translation>
    </message>
    <message>
        <source>only read on demand</source>
        <translation>solo se leen cuando hace falta</translation>
    </message>
    <message>
        <source>Add binary_parameters=yes to the data source, or run the pooler in session mode.</source>
        <translation>Añada binary_parameters=yes al origen de datos, o use el pooler en modo sesión.</translation>
    </message>
    <message>
        <source>Another version used that number. Start no further node, and plan the upgrade in the guide to find a supported path.</source>
        <translation>Otra versión usó ese número. No arranque más nodos y planifique la actualización en la guía para hallar una ruta admitida.</translation>
    </message>
    <message>
        <source>Back up the database, then convert all its tables to the database&apos;s default collation.</source>
        <translation>Haga una copia de la base de datos y convierta todas sus tablas a su intercalación predeterminada.</translation>
    </message>
    <message>
        <source>Check that the service finds config.json or MM_CONFIG, and that MM_SQLSETTINGS_DATASOURCE reaches the process.</source>
        <translation>Compruebe que el servicio encuentra config.json o MM_CONFIG y que MM_SQLSETTINGS_DATASOURCE llega al proceso.</translation>
    </message>
    <message>
        <source>Check that this server version supports the database in MM_CONFIG, including its SQL mode.</source>
        <translation>Compruebe que esta versión admite la base de datos de MM_CONFIG y su modo SQL.</translation>
    </message>
    <message>
        <source>Check the proxy&apos;s limits for body size and time.</source>
        <translation>Compruebe los límites de tamaño y tiempo del proxy.</translation>
    </message>
    <message>
        <source>ClusterSettings.AdvertiseAddress of {nodes} is {1}, which other machines cannot reach</source>
        <translation>ClusterSettings.AdvertiseAddress de {nodes} es {1}, inalcanzable desde otras máquinas</translation>
    </message>
    <message>
        <source>Correct SqlSettings.DataSource on this node. Percent-encode special characters in the user name and password.</source>
        <translation>Corrija SqlSettings.DataSource en este nodo. Codifique con porcentaje los caracteres especiales del usuario y la contraseña.</translation>
    </message>
    <message>
        <source>Correct the setting on every node.</source>
        <translation>Corrija el ajuste en cada nodo.</translation>
    </message>
    <message>
        <source>Correct the setting that the error names, in the configuration or the environment, and start the server.</source>
        <translation>Corrija el ajuste indicado, en la configuración o el entorno, y arranque el servidor.</translation>
    </message>
    <message>
        <source>Deactivate accounts, or license more users.</source>
        <translation>Desactive cuentas o amplíe la licencia.</translation>
    </message>
    <message>
        <source>ElasticsearchSettings.ConnectionURL of {nodes} points to localhost, so nodes may search different indexes</source>
        <translation>ElasticsearchSettings.ConnectionURL de {nodes} apunta a localhost, así que los nodos pueden buscar en índices distintos</translation>
    </message>
    <message>
        <source>FileSettings.AmazonS3Bucket is empty on {nodes}</source>
        <translation>FileSettings.AmazonS3Bucket está vacío en {nodes}</translation>
    </message>
    <message>
        <source>Find out whether the other nodes run and reach the gossip port.</source>
        <translation>Compruebe que los demás nodos funcionan y alcanzan el puerto gossip.</translation>
    </message>
    <message>
        <source>Free space on that disk, or enlarge it.</source>
        <translation>Libere espacio en ese disco o amplíelo.</translation>
    </message>
    <message>
        <source>GOMAXPROCS of {nodes} is {1}, above the processor limit of {2}</source>
        <translation>GOMAXPROCS de {nodes} es {1}, por encima del límite de procesador de {2}</translation>
    </message>
    <message>
        <source>GOMEMLIMIT of {nodes} is {1}, not below the memory limit of {2}</source>
        <translation>GOMEMLIMIT de {nodes} es {1}, no menos que el límite de memoria de {2}</translation>
    </message>
    <message>
        <source>Give the server more memory.</source>
        <translation>Dé más memoria al servidor.</translation>
    </message>
    <message>
        <source>Give the server more processor time, or add a node.</source>
        <translation>Dé más tiempo de procesador al servidor o añada un nodo.</translation>
    </message>
    <message>
        <source>Let the server reach the instance metadata service; in a container, its hop limit must be at least 2.</source>
        <translation>Permita al servidor llegar al servicio de metadatos de la instancia; en un contenedor, el límite de saltos debe ser al menos 2.</translation>
    </message>
    <message>
        <source>Lower it to fit the container&apos;s limit.</source>
        <translation>Redúzcalo según el límite del contenedor.</translation>
    </message>
    <message>
        <source>Mount a writable volume there, or change the path. For the local socket, that is LocalModeSocketLocation.</source>
        <translation>Monte ahí un volumen con escritura o cambie la ruta. Para el socket local es LocalModeSocketLocation.</translation>
    </message>
    <message>
        <source>MySQL tables have different collations</source>
        <translation>hay tablas MySQL con intercalaciones distintas</translation>
    </message>
    <message>
        <source>Plan an upgrade in the guide.</source>
        <translation>Planifique una actualización en la guía.</translation>
    </message>
    <message>
        <source>PostgreSQL is too old for this version</source>
        <translation>PostgreSQL es demasiado antiguo para esta versión</translation>
    </message>
    <message>
        <source>Raise the container&apos;s pids_limit or the service&apos;s TasksMax.</source>
        <translation>Aumente pids_limit del contenedor o TasksMax del servicio.</translation>
    </message>
    <message>
        <source>Raise the service&apos;s LimitNOFILE.</source>
        <translation>Aumente LimitNOFILE del servicio.</translation>
    </message>
    <message>
        <source>Read warning.txt in the packet.</source>
        <translation>Lea warning.txt en el paquete.</translation>
    </message>
    <message>
        <source>Run production servers on Linux.</source>
        <translation>Use Linux en producción.</translation>
    </message>
    <message>
        <source>ServiceSettings.SiteURL is empty on {nodes}</source>
        <translation>ServiceSettings.SiteURL está vacío en {nodes}</translation>
    </message>
    <message>
        <source>Set ServiceSettings.SiteURL to the address that users open, or add that address to AllowCorsFrom.</source>
        <translation>Ponga en ServiceSettings.SiteURL la dirección que abren los usuarios, o añádala a AllowCorsFrom.</translation>
    </message>
    <message>
        <source>SqlSettings.DataSource is not a valid address</source>
        <translation>SqlSettings.DataSource no es una dirección válida</translation>
    </message>
    <message>
        <source>Test the file store in the System Console, and check the store&apos;s own log.</source>
        <translation>Pruebe el almacén en la System Console y revise su propio registro.</translation>
    </message>
    <message>
        <source>Turn on hot_standby_feedback on the replica, or raise max_standby_streaming_delay.</source>
        <translation>Active hot_standby_feedback en la réplica o aumente max_standby_streaming_delay.</translation>
    </message>
    <message>
        <source>Upgrade PostgreSQL first, or go back to the previous server version.</source>
        <translation>Actualice primero PostgreSQL o vuelva a la versión anterior del servidor.</translation>
    </message>
    <message>
        <source>Use Redis as the cache.</source>
        <translation>Use Redis como caché.</translation>
    </message>
    <message>
        <source>WebSockets are refused because of their origin</source>
        <translation>los WebSockets se rechazan por su origen</translation>
    </message>
    <message>
        <source>a path is on a read-only file system</source>
        <translation>una ruta está en un sistema de archivos de solo lectura</translation>
    </message>
    <message>
        <source>a process of {nodes} was killed for lack of memory</source>
        <translation>un proceso de {nodes} fue terminado por falta de memoria</translation>
    </message>
    <message>
        <source>a replica cancels queries to keep up with the primary</source>
        <translation>una réplica cancela consultas para seguir al primario</translation>
    </message>
    <message>
        <source>a setting is invalid</source>
        <translation>un ajuste no es válido</translation>
    </message>
    <message>
        <source>each node has its own cache, although there are {1} users</source>
        <translation>cada nodo tiene su propia caché pese a haber {1} usuarios</translation>
    </message>
    <message>
        <source>it could not create more threads</source>
        <translation>no pudo crear más hilos</translation>
    </message>
    <message>
        <source>it uses the built-in default data source (mattermost_test), so its configuration was not loaded</source>
        <translation>usa el origen de datos predeterminado (mattermost_test), así que su configuración no se cargó</translation>
    </message>
    <message>
        <source>only {1} of {2} nodes are connected</source>
        <translation>solo {1} de {2} nodos están conectados</translation>
    </message>
    <message>
        <source>only {1} of {2} nodes are in the packet</source>
        <translation>solo {1} de {2} nodos están en el paquete</translation>
    </message>
    <message>
        <source>only {1} of {2} of memory is available on {nodes}</source>
        <translation>solo quedan {1} de {2} de memoria en {nodes}</translation>
    </message>
    <message>
        <source>queries lose their prepared statements, as behind PgBouncer in transaction mode</source>
        <translation>las consultas pierden sus sentencias preparadas, como tras PgBouncer en modo transacción</translation>
    </message>
    <message>
        <source>support for the version of {nodes} ended on {1}</source>
        <translation>el soporte de la versión de {nodes} terminó el {1}</translation>
    </message>
    <message>
        <source>support for the version of {nodes} ends on {1}</source>
        <translation>el soporte de la versión de {nodes} termina el {1}</translation>
    </message>
    <message>
        <source>the container of {nodes} uses {1} of {2}</source>
        <translation>el contenedor de {nodes} usa {1} de {2}</translation>
    </message>
    <message>
        <source>the credentials of the S3 role cannot be fetched</source>
        <translation>no se pueden obtener las credenciales del rol de S3</translation>
    </message>
    <message>
        <source>the file store&apos;s disk on {nodes} is nearly full: {1} of {2} is free</source>
        <translation>el disco del almacén en {nodes} está casi lleno: quedan {1} de {2}</translation>
    </message>
    <message>
        <source>the licence allows no more users</source>
        <translation>la licencia no admite más usuarios</translation>
    </message>
    <message>
        <source>the licence expired on {1}, and clustering needs one</source>
        <translation>la licencia caducó el {1}, y el clúster la necesita</translation>
    </message>
    <message>
        <source>the licence expires on {1}, and clustering needs one</source>
        <translation>la licencia caduca el {1}, y el clúster la necesita</translation>
    </message>
    <message>
        <source>the load of {nodes} is {1} (cores: {2})</source>
        <translation>la carga de {nodes} es {1} (núcleos: {2})</translation>
    </message>
    <message>
        <source>the migration of the configuration store failed</source>
        <translation>falló la migración del almacén de configuración</translation>
    </message>
    <message>
        <source>the migration&apos;s number is already in db_migrations</source>
        <translation>el número de la migración ya está en db_migrations</translation>
    </message>
    <message>
        <source>the processor limit held back {nodes} in {1} of {2} periods</source>
        <translation>el límite de procesador frenó a {nodes} en {1} de {2} periodos</translation>
    </message>
    <message>
        <source>the server could not collect the whole packet: {1}</source>
        <translation>el servidor no pudo reunir todo el paquete: {1}</translation>
    </message>
    <message>
        <source>the server may not read or write config.json</source>
        <translation>el servidor no puede leer o escribir config.json</translation>
    </message>
    <message>
        <source>the system of {nodes} is {1}</source>
        <translation>el sistema de {nodes} es {1}</translation>
    </message>
    <message>
        <source>the version of {nodes} is neither the newest nor an extended support release</source>
        <translation>la versión de {nodes} no es la más reciente ni de soporte extendido</translation>
    </message>
    <message>
        <source>uploads arrive cut off</source>
        <translation>las subidas llegan cortadas</translation>
    </message>
    <message>
        <source>uploads fail</source>
        <translation>las subidas fallan</translation>
    </message>
    <message>
        <source>{1} of {2} file descriptors are in use on {nodes}</source>
        <translation>hay {1} de {2} descriptores de archivo en uso en {nodes}</translation>
    </message>
    <message>
        <source>{1} of {2} licensed seats are used</source>
        <translation>se usan {1} de {2} puestos con licencia</translation>
    </message>
    <message>
        <source>{pattern} (on {nodes}).</source>
        <translation>{pattern} (en {nodes}).</translation>
    </message>
    <message>
        <source>the latest runs of the jobs are unknown</source>
        <translation>se desconocen las últimas ejecuciones de los trabajos</translation>
    </message>
    <message>
        <source>none of these jobs has failed or is stuck: {types}</source>
        <translation>ninguno de estos trabajos ha fallado ni está atascado: {types}</translation>
    </message>
    <message>
        <source>the status of the primary database server is unknown</source>
        <translation>se desconoce el estado del servidor de base de datos primario</translation>
    </message>
    <message>
        <source>no problem was found on the database servers: {nodes}</source>
        <translation>no se encontró ningún problema en los servidores de base de datos: {nodes}</translation>
    </message>
    <message>
        <source>the status of {nodes} is unknown without a working database.login</source>
        <translation>se desconoce el estado de {nodes} sin un database.login válido</translation>
    </message>
    <message>
        <source>no replica streams from the primary</source>
        <translation>ninguna réplica recibe el flujo del primario</translation>
    </message>
    <message>
        <source>the slowest replica is {size} behind</source>
        <translation>la réplica más lenta lleva {size} de retraso</translation>
    </message>
    <message>
        <source>SqlSettings.MaxOpenConns of {nodes} is unknown</source>
        <translation>se desconoce SqlSettings.MaxOpenConns de {nodes}</translation>
    </message>
    <message>
        <source>the nodes may open {demand} connections, and the primary accepts {available}</source>
        <translation>los nodos pueden abrir {demand} conexiones y el primario acepta {available}</translation>
    </message>
    <message>
        <source>session {pid} ({session}) has had a transaction open for {time}, which can block a migration</source>
        <translation>la sesión {pid} ({session}) tiene una transacción abierta desde hace {time}, lo que puede bloquear una migración</translation>
    </message>
    <message>
        <source>the migration lock in db_lock is taken, so a starting node will wait for it</source>
        <translation>el bloqueo de migración en db_lock está tomado, así que un nodo que arranque lo esperará</translation>
    </message>
    <message>
        <source>no dump runs, and no transaction is older than a minute</source>
        <translation>no hay ningún volcado en curso ni transacciones de más de un minuto</translation>
    </message>
    <message>
        <source>ClusterDiscovery cannot be read; grant the monitoring role SELECT on it</source>
        <translation>no se puede leer ClusterDiscovery; conceda SELECT al rol de supervisión</translation>
    </message>
    <message>
        <source>more servers use this database than the cluster file lists: {hosts}</source>
        <translation>usan esta base de datos más servidores de los que indica el archivo del clúster: {hosts}</translation>
    </message>
    <message>
        <source>ClusterDiscovery has no stale rows</source>
        <translation>ClusterDiscovery no tiene filas obsoletas</translation>
    </message>
    <message>
        <source>ClusterDiscovery has stale rows, which starting nodes try to join: {hosts}</source>
        <translation>ClusterDiscovery tiene filas obsoletas, a las que los nodos intentan unirse al arrancar: {hosts}</translation>
    </message>
    <message>
        <source>the primary is tuned as Mattermost suggests</source>
        <translation>el primario está ajustado como sugiere Mattermost</translation>
    </message>
    <message>
        <source>as a hint, these differ from what Mattermost suggests for 32 GB of memory (in brackets): {settings}</source>
        <translation>como orientación, estos difieren de lo que sugiere Mattermost para 32 GB de memoria (entre paréntesis): {settings}</translation>
    </message>
    <message>
        <source>Lower SqlSettings.MaxOpenConns or raise max_connections, unless a pooler stands between them.</source>
        <translation>Baje SqlSettings.MaxOpenConns o suba max_connections, salvo que haya un pooler en medio.</translation>
    </message>
    <message>
        <source>Wait until it ends before you start a new version.</source>
        <translation>Espere a que termine antes de arrancar una versión nueva.</translation>
    </message>
    <message>
        <source>Stop forgotten servers, and delete the rows of those that are gone.</source>
        <translation>Detenga los servidores olvidados y borre las filas de los que ya no existen.</translation>
    </message>
    <message>
        <source>The status of {server} has not been read since.</source>
        <translation>El estado de {server} no se ha leído desde entonces.</translation>
    </message>
    <message>
        <source>{server} is not a replica, or its replay is paused.</source>
        <translation>{server} no es una réplica, o su reproducción está en pausa.</translation>
    </message>
    <message>
        <source>{server} is not streaming.</source>
        <translation>{server} no recibe el flujo.</translation>
    </message>
    <message>
        <source>{server} is {size} behind {primary}.</source>
        <translation>{server} lleva {size} de retraso respecto a {primary}.</translation>
    </message>
    <message>
        <source>No primary answers to compare {server} with.</source>
        <translation>No responde ningún primario con el que comparar {server}.</translation>
    </message>
    <message>
        <source>{server} is read-only.</source>
        <translation>{server} es de solo lectura.</translation>
    </message>
    <message>
        <source>{server} answers, and may take writes.</source>
        <translation>{server} responde y puede aceptar escrituras.</translation>
    </message>
    <message>
        <source>{server} refuses connections.</source>
        <translation>{server} rechaza las conexiones.</translation>
    </message>
    <message>
        <source>{server} is silent, which does not prove that it is stopped. Override this only once its machine is switched off.</source>
        <translation>{server} no responde, lo que no prueba que esté detenido. Omita esto solo cuando su máquina esté apagada.</translation>
    </message>
    <message>
        <source>Transactions that write on {server}: {count}.</source>
        <translation>Transacciones que escriben en {server}: {count}.</translation>
    </message>
    <message>
        <source>{server} still streams, so its primary may be running.</source>
        <translation>{server} aún recibe el flujo, así que su primario puede estar en marcha.</translation>
    </message>
    <message>
        <source>No other server answers as a primary.</source>
        <translation>Ningún otro servidor responde como primario.</translation>
    </message>
    <message>
        <source>{server} has left recovery and is on timeline {timeline}.</source>
        <translation>{server} ha salido de la recuperación y está en la línea de tiempo {timeline}.</translation>
    </message>
    <message>
        <source>This output is from a database that {server} does not replicate.</source>
        <translation>Esta salida es de una base de datos que {server} no replica.</translation>
    </message>
    <message>
        <source>{server} has replayed the old primary&apos;s last checkpoint, so no commit is lost.</source>
        <translation>{server} ha reproducido el último checkpoint del antiguo primario, así que no se pierde ningún commit.</translation>
    </message>
    <message>
        <source>{server} has not replayed the old primary&apos;s last checkpoint. Promoting it now can lose commits.</source>
        <translation>{server} no ha reproducido el último checkpoint del antiguo primario. Promoverlo ahora puede perder commits.</translation>
    </message>
    <message>
        <source>{server} has caught up</source>
        <translation>{server} está al día</translation>
    </message>
    <message>
        <source>Nobody writes to {server}</source>
        <translation>Nadie escribe en {server}</translation>
    </message>
    <message>
        <source>{server} takes no writes</source>
        <translation>{server} no acepta escrituras</translation>
    </message>
    <message>
        <source>No primary besides {server}</source>
        <translation>Ningún primario aparte de {server}</translation>
    </message>
    <message>
        <source>{server} is the primary</source>
        <translation>{server} es el primario</translation>
    </message>
    <message>
        <source>This is not the English output of pg_controldata.</source>
        <translation>Esta no es la salida en inglés de pg_controldata.</translation>
    </message>
    <message>
        <source>The server was not shut down cleanly as a primary, so the replica may lack its last commits.</source>
        <translation>El servidor no se apagó limpiamente como primario, así que a la réplica pueden faltarle sus últimos commits.</translation>
    </message>
    <message>
        <source>The server was shut down cleanly.</source>
        <translation>El servidor se apagó limpiamente.</translation>
    </message>
    <message>
        <source>{release} needs {software} {version} or later, but the server runs {seen}. Upgrade it first.</source>
        <translation>{release} necesita {software} {version} o posterior, pero el servidor tiene {seen}. Actualícelo primero.</translation>
    </message>
    <message>
        <source>The migration lock cannot be read. The monitoring role needs SELECT on db_lock and db_migrations.</source>
        <translation>No se puede leer el bloqueo de migración. El rol de supervisión necesita SELECT en db_lock y db_migrations.</translation>
    </message>
    <message>
        <source>No node holds the migration lock.</source>
        <translation>Ningún nodo tiene el bloqueo de migración.</translation>
    </message>
    <message>
        <source>The migration lock is left over: nobody renews it. Starting nodes wait until {time} UTC, unless you delete its row from db_lock once no migration runs.</source>
        <translation>El bloqueo de migración quedó huérfano: nadie lo renueva. Los nodos esperarán hasta las {time} UTC, salvo que borre su fila de db_lock cuando no haya migración en curso.</translation>
    </message>
    <message>
        <source>A migration is running: its lock is alive. Do not stop the server.</source>
        <translation>Hay una migración en curso: su bloqueo se renueva. No detenga el servidor.</translation>
    </message>
    <message>
        <source>The migration lock is taken. Do not stop the server.</source>
        <translation>El bloqueo de migración está tomado. No detenga el servidor.</translation>
    </message>
    <message>
        <source>Last finished migration: {migration}.</source>
        <translation>Última migración terminada: {migration}.</translation>
    </message>
    <message>
        <source>Index build on {table}: {phase}.</source>
        <translation>Creación de índice en {table}: {phase}.</translation>
    </message>
    <message>
        <source>Statements wait for session {pid} ({session}).</source>
        <translation>Hay sentencias esperando a la sesión {pid} ({session}).</translation>
    </message>
    <message>
        <source>this computer cannot reach the database server {nodes} ({reason}), but the cluster reaches its database</source>
        <translation>este equipo no alcanza el servidor de base de datos {nodes} ({reason}), pero el clúster alcanza su base de datos</translation>
    </message>
    <message numerus="yes">
        <source>the database server {nodes} is down: {reason}</source>
        <translation>
            <numerusform>el servidor de base de datos {nodes} está caído: {reason}</numerusform>
            <numerusform>los servidores de base de datos {nodes} están caídos: {reason}</numerusform>
        </translation>
    </message>
    <message>
        <source>the database replica {replica} lags by {size}</source>
        <translation>la réplica {replica} lleva {size} de retraso</translation>
    </message>
    <message>
        <source>the database replica {replica} lags by {lagSeconds}</source>
        <translation>la réplica {replica} lleva {lagSeconds} de retraso</translation>
    </message>
    <message>
        <source>{connections} of {most} connections of the database pool {name} are in use on {nodes}</source>
        <translation>{connections} de {most} conexiones del pool {name} están en uso en {nodes}</translation>
    </message>
    <message>
        <source>the database server {nodes} has no free connections</source>
        <translation>el servidor de base de datos {nodes} no tiene conexiones libres</translation>
    </message>
    <message>
        <source>{connections} of {most} connections are in use on the database server {nodes}</source>
        <translation>{connections} de {most} conexiones están en uso en el servidor de base de datos {nodes}</translation>
    </message>
    <message>
        <source>session {pid} ({session}) has blocked other statements on {nodes} for {waitedSeconds}</source>
        <translation>la sesión {pid} ({session}) bloquea otras sentencias en {nodes} desde hace {waitedSeconds}</translation>
    </message>
    <message>
        <source>commits on {nodes} have waited {waitedSeconds} for a synchronous replica</source>
        <translation>los commits en {nodes} esperan a una réplica síncrona desde hace {waitedSeconds}</translation>
    </message>
    <message>
        <source>the replication slot {name} on {nodes} has lost WAL that its replica needs</source>
        <translation>el slot de replicación {name} en {nodes} ha perdido WAL que su réplica necesita</translation>
    </message>
    <message>
        <source>the unused replication slot {name} retains {size} of WAL on {nodes}</source>
        <translation>el slot de replicación sin uso {name} retiene {size} de WAL en {nodes}</translation>
    </message>
    <message>
        <source>the status of {nodes} cannot be read: {detail}</source>
        <translation>no se puede leer el estado de {nodes}: {detail}</translation>
    </message>
    <message>
        <source>the status of {nodes} cannot be read: the role {user} is not a member of pg_monitor</source>
        <translation>no se puede leer el estado de {nodes}: el rol {user} no es miembro de pg_monitor</translation>
    </message>
    <message>
        <source>See whether PostgreSQL answers on its own machine.
accepting connections: a firewall or listen_addresses keeps others out; rejecting connections: it is starting or stopping; no response: it is stopped or hangs.</source>
        <translation>Vea si PostgreSQL responde en su máquina.
accepting connections: un cortafuegos o listen_addresses bloquea a los demás; rejecting connections: está arrancando o parando; no response: está detenido o colgado.</translation>
    </message>
    <message>
        <source>Read why it stopped, and check for a full disk.</source>
        <translation>Lea por qué se detuvo y compruebe si el disco está lleno.</translation>
    </message>
    <message>
        <source>If it was the primary and will not come back, promote a replica with the guide&apos;s database failover.</source>
        <translation>Si era el primario y no vuelve, promueva una réplica con la conmutación de la guía.</translation>
    </message>
    <message>
        <source>Start the primary again. If it will not come back, promote a replica with the guide&apos;s database failover.</source>
        <translation>Arranque de nuevo el primario. Si no vuelve, promueva una réplica con la conmutación de la guía.</translation>
    </message>
    <message>
        <source>Find out on each server who is connected. {newest} has the newest timeline, so it was promoted last.</source>
        <translation>Vea en cada servidor quién está conectado. {newest} tiene la línea de tiempo más nueva, así que fue el último promovido.</translation>
    </message>
    <message>
        <source>Point all nodes to one server and stop the other. Dump it before you rebuild it as a replica, because it may hold rows of its own.</source>
        <translation>Apunte todos los nodos a un servidor y detenga el otro. Vuélquelo antes de rehacerlo como réplica, porque puede tener filas propias.</translation>
    </message>
    <message>
        <source>Find where writing was switched off. Managed services do this when the disk is full.</source>
        <translation>Busque dónde se desactivó la escritura. Los servicios gestionados lo hacen con el disco lleno.</translation>
    </message>
    <message>
        <source>Check whether a limit such as max_connections was raised on the primary first.
A line from this pause: raise it here too and restart, because resuming would stop the server; no such line: somebody paused the replay.</source>
        <translation>Compruebe si un límite como max_connections se subió primero en el primario.
Una línea de esta pausa: súbalo aquí también y reinicie, porque reanudar detendría el servidor; ninguna línea: alguien pausó la reproducción.</translation>
    </message>
    <message>
        <source>Unless it was paused on purpose, resume the replay.</source>
        <translation>Reanude la reproducción, salvo que se pausara a propósito.</translation>
    </message>
    <message>
        <source>On the replica, see whether the WAL arrives.
paused is t: the replay is paused; waiting is large: its disk or a long query holds up the replay; waiting is 0: the network or the primary is slow.</source>
        <translation>En la réplica, vea si llega el WAL.
paused es t: la reproducción está en pausa; waiting es grande: su disco o una consulta larga la retrasa; waiting es 0: la red o el primario van lentos.</translation>
    </message>
    <message>
        <source>If it does not catch up, stop the nodes from reading from it. Until then users may miss what they just wrote.</source>
        <translation>Si no se pone al día, impida que los nodos lean de ella. Hasta entonces, los usuarios pueden no ver lo que acaban de escribir.</translation>
    </message>
    <message>
        <source>Read why it cannot stream.
could not connect: check the primary, its pg_hba.conf and the password; has already been removed: rebuild the replica.</source>
        <translation>Lea por qué no recibe el flujo.
could not connect: revise el primario, su pg_hba.conf y la contraseña; has already been removed: rehaga la réplica.</translation>
    </message>
    <message>
        <source>See who holds the connections.
Many idle: lower the nodes&apos; pool sizes; many active: look for slow queries or a lock.</source>
        <translation>Vea quién tiene las conexiones.
Muchas idle: reduzca los pools de los nodos; muchas active: busque consultas lentas o un bloqueo.</translation>
    </message>
    <message>
        <source>If the database is fast and has free connections, raise SqlSettings.MaxOpenConns.</source>
        <translation>Si la base de datos es rápida y tiene conexiones libres, suba SqlSettings.MaxOpenConns.</translation>
    </message>
    <message>
        <source>A prepared transaction holds the lock. Ask its owner to commit it or roll it back.</source>
        <translation>Una transacción preparada tiene el bloqueo. Pida a su dueño que la confirme o la revierta.</translation>
    </message>
    <message>
        <source>See which replica is required, and bring it back.</source>
        <translation>Vea qué réplica se exige y recupérela.</translation>
    </message>
    <message>
        <source>If it will not come back, let commits go on without it. A failover can then lose them.</source>
        <translation>Si no vuelve, deje que los commits sigan sin ella. Una conmutación podría perderlos.</translation>
    </message>
    <message>
        <source>Check how much disk space is left, and start the replica that uses the slot.</source>
        <translation>Compruebe el espacio libre en disco y arranque la réplica que usa el slot.</translation>
    </message>
    <message>
        <source>If that replica is gone for good, drop the slot.</source>
        <translation>Si esa réplica ya no existe, elimine el slot.</translation>
    </message>
    <message>
        <source>Rebuild each index. Writes go on meanwhile. Repeating a migration does not repair it.</source>
        <translation>Reconstruya cada índice. Las escrituras continúan. Repetir una migración no lo repara.</translation>
    </message>
    <message>
        <source>Check database.login, database.name and database.tls in the cluster file, and that pg_hba.conf admits this computer.</source>
        <translation>Revise database.login, database.name y database.tls en el archivo del clúster, y que pg_hba.conf admita este equipo.</translation>
    </message>
    <message>
        <source>On the primary, let the role read the statistics.</source>
        <translation>En el primario, permita al rol leer las estadísticas.</translation>
    </message>
    <message numerus="yes">
        <source>the database has no primary: {nodes} is a read-only replica</source>
        <translation>
            <numerusform>la base de datos no tiene primario: {nodes} es una réplica de solo lectura</numerusform>
            <numerusform>la base de datos no tiene primario: {nodes} son réplicas de solo lectura</numerusform>
        </translation>
    </message>
    <message>
        <source>no primary</source>
        <translation>sin primario</translation>
    </message>
    <message>
        <source>the database has more than one primary: {nodes} accept writes</source>
        <translation>la base de datos tiene más de un primario: {nodes} aceptan escrituras</translation>
    </message>
    <message>
        <source>more than one primary</source>
        <translation>más de un primario</translation>
    </message>
    <message>
        <source>the primary database server {nodes} is set to read-only</source>
        <translation>el servidor de base de datos primario {nodes} está en solo lectura</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>solo lectura</translation>
    </message>
    <message>
        <source>replica lags</source>
        <translation>réplica retrasada</translation>
    </message>
    <message numerus="yes">
        <source>the database replica {nodes} is not streaming from a primary</source>
        <translation>
            <numerusform>la réplica {nodes} no recibe el flujo de ningún primario</numerusform>
            <numerusform>las réplicas {nodes} no reciben el flujo de ningún primario</numerusform>
        </translation>
    </message>
    <message>
        <source>not streaming</source>
        <translation>sin flujo</translation>
    </message>
    <message>
        <source>database connections run out</source>
        <translation>se agotan las conexiones</translation>
    </message>
    <message>
        <source>statements are blocked</source>
        <translation>sentencias bloqueadas</translation>
    </message>
    <message>
        <source>unused replication slot</source>
        <translation>slot de replicación sin uso</translation>
    </message>
    <message>
        <source>an interrupted build left invalid indexes on {nodes}: {indexes}</source>
        <translation>una creación interrumpida dejó índices no válidos en {nodes}: {indexes}</translation>
    </message>
    <message>
        <source>invalid index</source>
        <translation>índice no válido</translation>
    </message>
    <message>
        <source>transaction ids on {nodes} approach wraparound: the oldest is {value} transactions old</source>
        <translation>los identificadores de transacción en {nodes} se acercan al desbordamiento: el más antiguo tiene {value} transacciones</translation>
    </message>
    <message>
        <source>wraparound approaches</source>
        <translation>desbordamiento cercano</translation>
    </message>
    <message>
        <source>status cannot be read</source>
        <translation>estado ilegible</translation>
    </message>
    <message>
        <source>the latest {name} job failed</source>
        <translation>el último trabajo {name} falló</translation>
    </message>
    <message>
        <source>Fix the cause, then run the job again from the System Console. The log of the node that ran it has the details.</source>
        <translation>Corrija la causa y repita el trabajo desde la System Console. El registro de su nodo tiene los detalles.</translation>
    </message>
    <message>
        <source>Check that JobSettings.RunJobs is on for at least one node. If the job&apos;s node was restarted, cancel the job in the System Console and start it again.</source>
        <translation>Compruebe que JobSettings.RunJobs esté activo en algún nodo. Si el nodo del trabajo se reinició, cancélelo en la System Console y vuelva a iniciarlo.</translation>
    </message>
    <message>
        <source>Test the connection under System Console &gt; Environment &gt; Elasticsearch. If it works, restart the node, because older versions connect only at startup.</source>
        <translation>Pruebe la conexión en System Console &gt; Environment &gt; Elasticsearch. Si funciona, reinicie el nodo, porque las versiones antiguas solo conectan al arrancar.</translation>
    </message>
    <message>
        <source>job failed</source>
        <translation>trabajo fallido</translation>
    </message>
    <message>
        <source>the latest {name} job has made no progress for {waitedSeconds}</source>
        <translation>el último trabajo {name} no avanza desde hace {waitedSeconds}</translation>
    </message>
    <message>
        <source>job is stuck</source>
        <translation>trabajo atascado</translation>
    </message>
    <message>
        <source>search engine not in use</source>
        <translation>motor de búsqueda sin uso</translation>
    </message>
    <message>
        <source>jobs</source>
        <translation>trabajos</translation>
    </message>
    <message>
        <source>no login, so only reachability</source>
        <translation>sin credenciales, solo accesibilidad</translation>
    </message>
    <message>
        <source>add database.login to the cluster file</source>
        <translation>añada database.login al archivo del clúster</translation>
    </message>
    <message>
        <source>not verified, so whoever answers there can ask for the password in clear</source>
        <translation>sin verificar, así que quien responda allí puede pedir la contraseña en claro</translation>
    </message>
    <message>
        <source>Add a search replica or a search engine.</source>
        <translation>Añada una réplica o un motor de búsqueda.</translation>
    </message>
    <message>
        <source>Check that {newPrimary} can take over</source>
        <translation>Comprobar que {newPrimary} puede tomar el relevo</translation>
    </message>
    <message>
        <source>Check the replicas, and that the licence includes them.</source>
        <translation>Revise las réplicas y que la licencia las incluya.</translation>
    </message>
    <message>
        <source>It must be a copy of {oldPrimary} that has replayed everything. Under Patroni or a managed service, use its switchover instead of this procedure.</source>
        <translation>Debe ser una copia de {oldPrimary} que lo haya reproducido todo. Con Patroni o un servicio gestionado, use su conmutación.</translation>
    </message>
    <message>
        <source>Its old data stays beside the new copy, so the disk needs room for both. {newPrimary} must admit {replicationUser} for replication from there; a password goes into ~postgres/.pgpass. Point other replicas to {newPrimary} too.</source>
        <translation>Los datos antiguos quedan junto a la copia, así que el disco necesita sitio para ambos. {newPrimary} debe admitir a {replicationUser} para replicar desde allí; la contraseña va en ~postgres/.pgpass. Apunte también las demás réplicas a {newPrimary}.</translation>
    </message>
    <message>
        <source>Make {newPrimary} the primary of the database</source>
        <translation>Convertir {newPrimary} en el primario de la base de datos</translation>
    </message>
    <message>
        <source>Nobody may write while the primary changes. Users cannot work until the nodes start again.</source>
        <translation>Nadie debe escribir mientras cambia el primario. Los usuarios no pueden trabajar hasta que los nodos arranquen.</translation>
    </message>
    <message>
        <source>Paste the output of pg_controldata. Or confirm that {oldPrimary} is stopped and cannot start as a primary again.</source>
        <translation>Pegue la salida de pg_controldata. O confirme que {oldPrimary} está detenido y no puede volver a arrancar como primario.</translation>
    </message>
    <message>
        <source>Point {nodes} to {newPrimary} and start Mattermost</source>
        <translation>Apuntar {nodes} a {newPrimary} y arrancar Mattermost</translation>
    </message>
    <message>
        <source>PostgreSQL {1} is older than {2}, the minimum of this release</source>
        <translation>PostgreSQL {1} es anterior a {2}, el mínimo de esta versión</translation>
    </message>
    <message>
        <source>Promote {newPrimary}</source>
        <translation>Promover {newPrimary}</translation>
    </message>
    <message>
        <source>Put {newHost}:{newPort} into SqlSettings.DataSource and take {oldPrimary} out of the replica lists. If MM_CONFIG, MM_SQLSETTINGS_DATASOURCE or a pooler has the address, change it there before the start.</source>
        <translation>Ponga {newHost}:{newPort} en SqlSettings.DataSource y quite {oldPrimary} de las listas de réplicas. Si MM_CONFIG, MM_SQLSETTINGS_DATASOURCE o un pooler tiene la dirección, cámbiela allí antes de arrancar.</translation>
    </message>
    <message>
        <source>Rebuild {oldPrimary} as a replica</source>
        <translation>Rehacer {oldPrimary} como réplica</translation>
    </message>
    <message>
        <source>SqlSettings.MaxIdleConns ({1}) is above MaxOpenConns ({2})</source>
        <translation>SqlSettings.MaxIdleConns ({1}) supera MaxOpenConns ({2})</translation>
    </message>
    <message>
        <source>SqlSettings.MaxOpenConns is only {1} for {2} users</source>
        <translation>SqlSettings.MaxOpenConns es solo {1} para {2} usuarios</translation>
    </message>
    <message>
        <source>SqlSettings.QueryTimeout lets a slow query hold its connection for {1} s</source>
        <translation>SqlSettings.QueryTimeout deja que una consulta lenta retenga su conexión {1} s</translation>
    </message>
    <message>
        <source>Start {oldPrimary} as the primary again.</source>
        <translation>Arranque de nuevo {oldPrimary} como primario.</translation>
    </message>
    <message>
        <source>Stop the old primary {oldPrimary}</source>
        <translation>Detener el antiguo primario {oldPrimary}</translation>
    </message>
    <message>
        <source>The answer is t.</source>
        <translation>La respuesta es t.</translation>
    </message>
    <message>
        <source>The cluster state is &quot;shut down&quot;.</source>
        <translation>El estado del clúster es «shut down».</translation>
    </message>
    <message>
        <source>The copy can take hours for a large database.</source>
        <translation>La copia puede tardar horas en una base de datos grande.</translation>
    </message>
    <message>
        <source>The file standby.signal keeps it read-only if anything starts it again. The commands are for Debian and Ubuntu; elsewhere, create that file in the data directory and stop the service.</source>
        <translation>El archivo standby.signal lo mantiene en solo lectura si algo lo arranca. Los comandos son para Debian y Ubuntu; en otros, cree ese archivo en el directorio de datos y detenga el servicio.</translation>
    </message>
    <message>
        <source>There is no way back after this step.</source>
        <translation>No hay vuelta atrás tras este paso.</translation>
    </message>
    <message>
        <source>Upgrade PostgreSQL.</source>
        <translation>Actualice PostgreSQL.</translation>
    </message>
    <message>
        <source>Vacuum the table, and check that autovacuum runs.</source>
        <translation>Ejecute vacuum en la tabla y compruebe que autovacuum funciona.</translation>
    </message>
    <message>
        <source>read replicas are configured, but {nodes} had no connection to any</source>
        <translation>hay réplicas de lectura configuradas, pero ninguna conexión desde {nodes}</translation>
    </message>
    <message>
        <source>the nodes may open {1} connections at once, as after a failover</source>
        <translation>los nodos pueden abrir {1} conexiones a la vez, como tras una conmutación</translation>
    </message>
    <message>
        <source>the posts table has {1} dead rows and was not vacuumed for {2} days</source>
        <translation>la tabla posts tiene {1} filas muertas y lleva {2} días sin vacuum</translation>
    </message>
    <message>
        <source>{1} posts are searched in the database without a search replica</source>
        <translation>se buscan {1} mensajes en la base de datos sin réplica de búsqueda</translation>
    </message>
    <message>
        <source>{oldPrimary} does not answer, so its last commits may be lost. Is {newPrimary} the most recent replica, and do you accept that?</source>
        <translation>{oldPrimary} no responde, así que sus últimos commits pueden perderse. ¿Es {newPrimary} la réplica más reciente, y lo acepta?</translation>
    </message>
    <message>
        <source>Kubernetes has finished the change</source>
        <translation>Kubernetes ha terminado el cambio</translation>
    </message>
    <message>
        <source>The update job failed: {detail}</source>
        <translation>La tarea de actualización falló: {detail}</translation>
    </message>
    <message>
        <source>The image is {image}.</source>
        <translation>La imagen es {image}.</translation>
    </message>
    <message>
        <source>{node} fails: {detail}</source>
        <translation>{node} falla: {detail}</translation>
    </message>
    <message>
        <source>The rollout is paused, or has passed its deadline.</source>
        <translation>El despliegue está en pausa o ha superado su plazo.</translation>
    </message>
    <message>
        <source>Kubernetes does not report the change as complete yet.</source>
        <translation>Kubernetes aún no da el cambio por terminado.</translation>
    </message>
    <message>
        <source>Pods up to date and ready: {done} of {wanted}. Other pods: {others}.</source>
        <translation>Pods actualizados y listos: {done} de {wanted}. Otros pods: {others}.</translation>
    </message>
    <message>
        <source>There is no current answer from Kubernetes.</source>
        <translation>No hay una respuesta reciente de Kubernetes.</translation>
    </message>
    <message>
        <source>Pods left: {others}.</source>
        <translation>Pods restantes: {others}.</translation>
    </message>
    <message>
        <source>The update job&apos;s log ends with:</source>
        <translation>El registro de la tarea de actualización termina con:</translation>
    </message>
    <message>
        <source>the Kubernetes API server cannot be reached</source>
        <translation>no se puede acceder al servidor de la API de Kubernetes</translation>
    </message>
    <message>
        <source>the program kubectl is not installed, or not in the PATH</source>
        <translation>el programa kubectl no está instalado o no está en el PATH</translation>
    </message>
    <message>
        <source>the program kubectl has ended</source>
        <translation>el programa kubectl ha terminado</translation>
    </message>
    <message>
        <source>your kubeconfig cannot be read, or lacks this context</source>
        <translation>su kubeconfig no se puede leer o no tiene este contexto</translation>
    </message>
    <message>
        <source>nobody has agreed yet to run kubectl for this API server</source>
        <translation>nadie ha aceptado aún ejecutar kubectl para este servidor de API</translation>
    </message>
    <message>
        <source>your Kubernetes login has expired or is refused</source>
        <translation>su sesión de Kubernetes ha caducado o se rechaza</translation>
    </message>
    <message>
        <source>your Kubernetes login lacks a right</source>
        <translation>a su cuenta de Kubernetes le falta un permiso</translation>
    </message>
    <message>
        <source>Kubernetes refuses the request</source>
        <translation>Kubernetes rechaza la solicitud</translation>
    </message>
    <message>
        <source>the container {container} of {nodes} cannot start ({reason})</source>
        <translation>el contenedor {container} de {nodes} no puede iniciarse ({reason})</translation>
    </message>
    <message>
        <source>the container {container} of {nodes} is in a crash loop, with exit status {exitCode}</source>
        <translation>el contenedor {container} de {nodes} falla una y otra vez, con el código de salida {exitCode}</translation>
    </message>
    <message>
        <source>the container {container} of {nodes} was killed for lack of memory</source>
        <translation>el contenedor {container} de {nodes} se terminó por falta de memoria</translation>
    </message>
    <message>
        <source>the image {image} cannot be pulled for {nodes}</source>
        <translation>no se puede descargar la imagen {image} para {nodes}</translation>
    </message>
    <message>
        <source>Kubernetes finds no machine for {nodes}</source>
        <translation>Kubernetes no encuentra máquina para {nodes}</translation>
    </message>
    <message>
        <source>Kubernetes sends no users to {nodes} (not ready)</source>
        <translation>Kubernetes no envía usuarios a {nodes} (no listo)</translation>
    </message>
    <message>
        <source>the workload is scaled to zero pods</source>
        <translation>la carga de trabajo está reducida a cero pods</translation>
    </message>
    <message>
        <source>no pod in the namespace {namespace} matches {selector}</source>
        <translation>ningún pod del espacio de nombres {namespace} coincide con {selector}</translation>
    </message>
    <message>
        <source>pods are missing: {ready} of {wanted} ready</source>
        <translation>faltan pods: {ready} de {wanted} listos</translation>
    </message>
    <message>
        <source>the operator&apos;s update job failed</source>
        <translation>la tarea de actualización del operador falló</translation>
    </message>
    <message>
        <source>the rollout has passed its progress deadline</source>
        <translation>el despliegue ha superado su plazo de progreso</translation>
    </message>
    <message>
        <source>Make this command work in your terminal. Rollcall uses the same kubectl and login, and tries again by itself.</source>
        <translation>Haga que este comando funcione en su terminal. Rollcall usa el mismo kubectl y la misma cuenta, y reintenta por sí solo.</translation>
    </message>
    <message>
        <source>Agree in the window, or run rollcall trust with the cluster file.</source>
        <translation>Acepte en la ventana o ejecute rollcall trust con el archivo del clúster.</translation>
    </message>
    <message>
        <source>Compare your rights with the Role on the Kubernetes page of the help.</source>
        <translation>Compare sus permisos con el Role de la página de Kubernetes de la ayuda.</translation>
    </message>
    <message>
        <source>Read why the container ended last time.</source>
        <translation>Lea por qué terminó el contenedor la última vez.</translation>
    </message>
    <message>
        <source>Look at the container&apos;s memory limit, and raise it where the workload is defined.</source>
        <translation>Mire el límite de memoria del contenedor y auméntelo en la definición de la carga de trabajo.</translation>
    </message>
    <message>
        <source>Compare the labels and counts with the cluster file.</source>
        <translation>Compare las etiquetas y las cantidades con el archivo del clúster.</translation>
    </message>
    <message>
        <source>Fix the cause or set the old version again. Kubernetes does not roll back by itself.</source>
        <translation>Corrija la causa o vuelva a poner la versión anterior. Kubernetes no revierte por sí solo.</translation>
    </message>
    <message>
        <source>Read the job&apos;s log. The schema may already have changed in part.</source>
        <translation>Lea el registro de la tarea. El esquema puede haber cambiado ya en parte.</translation>
    </message>
    <message>
        <source>After fixing the cause, delete the job so that the operator runs it again.</source>
        <translation>Tras corregir la causa, elimine la tarea para que el operador la repita.</translation>
    </message>
    <message>
        <source>Kubernetes cannot be read</source>
        <translation>no se puede leer Kubernetes</translation>
    </message>
    <message>
        <source>pods are missing</source>
        <translation>faltan pods</translation>
    </message>
    <message>
        <source>rollout is stuck</source>
        <translation>despliegue atascado</translation>
    </message>
    <message>
        <source>Read the pod&apos;s state and the events at the end.</source>
        <translation>Lea el estado del pod y los eventos del final.</translation>
    </message>
    <message>
        <source>Read the end of the pod&apos;s log.</source>
        <translation>Lea el final del registro del pod.</translation>
    </message>
    <message>
        <source>Delete the pod so that Kubernetes makes a new one. Its log is lost with it.</source>
        <translation>Elimine el pod para que Kubernetes cree otro. Su registro se pierde con él.</translation>
    </message>
    <message>
        <source>Read the recent warnings of the namespace.</source>
        <translation>Lea las advertencias recientes del espacio de nombres.</translation>
    </message>
    <message>
        <source>your login of the kubectl context {name}</source>
        <translation>sus credenciales del contexto de kubectl {name}</translation>
    </message>
    <message>
        <source>for the pods {value}</source>
        <translation>para los pods {value}</translation>
    </message>
    <message>
        <source>Change the configuration with a short downtime</source>
        <translation>Cambiar la configuración con una breve interrupción</translation>
    </message>
    <message>
        <source>Keep the old image for a few days</source>
        <translation>Conservar la imagen anterior unos días</translation>
    </message>
    <message>
        <source>Kubernetes follows the workload&apos;s strategy. With Recreate, users cannot work meanwhile. Logs vanish with their pods.</source>
        <translation>Kubernetes sigue la estrategia de la carga de trabajo. Con Recreate, los usuarios no pueden trabajar mientras tanto. Los registros desaparecen con sus pods.</translation>
    </message>
    <message>
        <source>Pulling changes nothing yet, and later saves time while the node is away.</source>
        <translation>La descarga aún no cambia nada y ahorra tiempo mientras el nodo está fuera.</translation>
    </message>
    <message>
        <source>Remove the container {service} and create it again with the tag {to} and the same volumes and options. Do not start it yet. With install.composeFiles in the cluster file, this step has commands.</source>
        <translation>Elimine el contenedor {service} y créelo de nuevo con la etiqueta {to} y los mismos volúmenes y opciones. No lo inicie todavía. Con install.composeFiles en el archivo del clúster, este paso tiene comandos.</translation>
    </message>
    <message>
        <source>Replace all pods</source>
        <translation>Sustituir todos los pods</translation>
    </message>
    <message>
        <source>Restart with a short downtime</source>
        <translation>Reiniciar con una breve interrupción</translation>
    </message>
    <message>
        <source>Revert that commit.</source>
        <translation>Revierta ese commit.</translation>
    </message>
    <message>
        <source>Set the version back to {from}. The schema stays as it is.</source>
        <translation>Vuelva a poner la versión {from}. El esquema se queda como está.</translation>
    </message>
    <message>
        <source>Set the version to {to}</source>
        <translation>Poner la versión {to}</translation>
    </message>
    <message>
        <source>Start the pods</source>
        <translation>Iniciar los pods</translation>
    </message>
    <message>
        <source>Stop all pods</source>
        <translation>Detener todos los pods</translation>
    </message>
    <message>
        <source>The database schema moves as soon as the version is set, and nothing asks again. Logs vanish with their pods. If Helm manages this, set the version in its values too.</source>
        <translation>El esquema de la base de datos cambia en cuanto se fija la versión, sin más confirmación. Los registros desaparecen con sus pods. Si lo gestiona Helm, ponga la versión también en sus valores.</translation>
    </message>
    <message>
        <source>The image with the tag {to}. If it is missing, make the Compose files take the tag from MATTERMOST_IMAGE_TAG in .env.</source>
        <translation>La imagen con la etiqueta {to}. Si falta, haga que los archivos de Compose tomen la etiqueta de MATTERMOST_IMAGE_TAG en .env.</translation>
    </message>
    <message>
        <source>The new container exists and is stopped.</source>
        <translation>El nuevo contenedor existe y está detenido.</translation>
    </message>
    <message>
        <source>The new image can stay.</source>
        <translation>La nueva imagen puede quedarse.</translation>
    </message>
    <message>
        <source>The next start makes a new container from this image. The volumes stay.</source>
        <translation>El próximo inicio crea un contenedor a partir de esta imagen. Los volúmenes se conservan.</translation>
    </message>
    <message>
        <source>Upgrade to {to} on Kubernetes</source>
        <translation>Actualizar a {to} en Kubernetes</translation>
    </message>
    <message>
        <source>Users cannot work until it runs again.</source>
        <translation>Los usuarios no pueden trabajar hasta que vuelva a funcionar.</translation>
    </message>
    <message>
        <source>Watch the pods for a while</source>
        <translation>Observar los pods un rato</translation>
    </message>
    <message>
        <source>You need it and the dump to go back.</source>
        <translation>La necesita, junto con el volcado, para volver atrás.</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: image: {repository}:{to}</source>
        <translation>{manager} revertiría un cambio manual. Haga commit de esta línea y Rollcall observa: image: {repository}:{to}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: replicas: 0</source>
        <translation>{manager} revertiría un cambio manual. Haga commit de esta línea y Rollcall observa: replicas: 0</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: replicas: {replicas}</source>
        <translation>{manager} revertiría un cambio manual. Haga commit de esta línea y Rollcall observa: replicas: {replicas}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: version: {to}</source>
        <translation>{manager} revertiría un cambio manual. Haga commit de esta línea y Rollcall observa: version: {to}</translation>
    </message>
    <message>
        <source>{server} is {size} behind the replica {newest}. Fail over to {newest} instead.</source>
        <translation>{server} va {size} por detrás de la réplica {newest}. Conmute a {newest} en su lugar.</translation>
    </message>
    <message>
        <source>{server} and {primary} are both primaries. Stop {server} now: what is written to it will be lost.</source>
        <translation>{server} y {primary} son ambos primarios. Detenga {server} ahora: lo que se escriba en él se perderá.</translation>
    </message>
    <message>
        <source>lag is unknown without the primary</source>
        <translation>el retraso se desconoce sin el primario</translation>
    </message>
    <message>
        <source>add it to database.servers</source>
        <translation>añádalo a database.servers</translation>
    </message>
    <message>
        <source>The change is held up: {detail}</source>
        <translation>El cambio está detenido: {detail}</translation>
    </message>
    <message>
        <source>The update job, which migrates the database, has not finished.</source>
        <translation>La tarea de actualización, que migra la base de datos, no ha terminado.</translation>
    </message>
    <message>
        <source>the change of the pods is held up</source>
        <translation>el cambio de los pods está detenido</translation>
    </message>
    <message>
        <source>nginx refused its configuration</source>
        <translation>nginx rechazó su configuración</translation>
    </message>
    <message>
        <source>See where the service leads.
No endpoints: its selector matches no ready pod; the pods&apos; addresses: check the service and port that the ingress names.</source>
        <translation>Vea adónde lleva el servicio.
Sin endpoints: su selector no coincide con ningún pod listo; las direcciones de los pods: compruebe el servicio y el puerto que indica el ingress.</translation>
    </message>
    <message>
        <source>planned work on the pods is under way</source>
        <translation>hay trabajos planificados en curso en los pods</translation>
    </message>
    <message>
        <source>Correct what the line names, until nginx -t accepts it. A running nginx keeps its old configuration; a stopped one cannot start.</source>
        <translation>Corrija lo que indica la línea hasta que nginx -t lo acepte. Un nginx en marcha conserva su configuración anterior; uno detenido no puede arrancar.</translation>
    </message>
    <message>
        <source>jobs run on the job server {name}</source>
        <translation>las tareas se ejecutan en el servidor de tareas {name}</translation>
    </message>
    <message>
        <source>the job server {name} has no ready pod</source>
        <translation>el servidor de tareas {name} no tiene ningún pod listo</translation>
    </message>
    <message>
        <source>the guide leaves out other workloads that run Mattermost: {names}; stop and upgrade them yourself if they use the same database</source>
        <translation>la guía omite otras cargas de trabajo que ejecutan Mattermost: {names}; deténgalas y actualícelas usted si usan la misma base de datos</translation>
    </message>
    <message>
        <source>no other Deployment of this installation was found</source>
        <translation>no se encontró ningún otro Deployment de esta instalación</translation>
    </message>
    <message>
        <source>the job server {name} runs {image}, but the pods run {wanted}</source>
        <translation>el servidor de tareas {name} ejecuta {image}, pero los pods ejecutan {wanted}</translation>
    </message>
    <message>
        <source>the job server {name} has the same version as the pods</source>
        <translation>el servidor de tareas {name} tiene la misma versión que los pods</translation>
    </message>
    <message>
        <source>the operator reports the installation as stable</source>
        <translation>el operador indica que la instalación está estable</translation>
    </message>
    <message>
        <source>the operator does not report the installation as stable, so the guide judges by the Deployment and its pods alone</source>
        <translation>el operador no indica que la instalación esté estable, así que la guía solo se basa en el Deployment y sus pods</translation>
    </message>
    <message>
        <source>If no change is under way, read the operator&apos;s log. It may not find the Ingress by its labels, or the load balancer may have no address.</source>
        <translation>Si no hay ningún cambio en curso, lea el registro del operador. Puede que no encuentre el Ingress por sus etiquetas o que el balanceador de carga no tenga dirección.</translation>
    </message>
    <message>
        <source>{server} is a primary, but its commits wait for a synchronous replica. Connect one, or run this there to do without one for now: {command}</source>
        <translation>{server} es primario, pero sus commits esperan a una réplica síncrona. Conecte una, o ejecute esto allí para prescindir de ella por ahora: {command}</translation>
    </message>
    <message>
        <source>synchronous_standby_names is empty on {server}.</source>
        <translation>synchronous_standby_names está vacío en {server}.</translation>
    </message>
    <message>
        <source>synchronous_standby_names is set on {server}, and no commit waits for a missing replica.</source>
        <translation>synchronous_standby_names está definido en {server} y ningún commit espera a una réplica ausente.</translation>
    </message>
    <message>
        <source>Users keep being served</source>
        <translation>Los usuarios siguen teniendo servicio</translation>
    </message>
    <message>
        <source>{server} replicates synchronously</source>
        <translation>{server} replica de forma síncrona</translation>
    </message>
    <message>
        <source>All new connections through the proxy reached {node}, and none reached {nodes}. That is normal only if the proxy keeps each client on one node (ip_hash).</source>
        <translation>Todas las conexiones nuevas a través del proxy llegaron a {node} y ninguna a {nodes}. Solo es normal si el proxy mantiene a cada cliente en un mismo nodo (ip_hash).</translation>
    </message>
    <message>
        <source>The proxy leads to {node}.</source>
        <translation>El proxy dirige a {node}.</translation>
    </message>
    <message>
        <source>The proxy keeps this computer on {node}, and too few requests were counted to tell where it sends users.</source>
        <translation>El proxy mantiene este equipo en {node}, y se han contado muy pocas solicitudes para saber adónde envía a los usuarios.</translation>
    </message>
    <message>
        <source>The job server {name} still has the image {image}.</source>
        <translation>El servidor de tareas {name} aún tiene la imagen {image}.</translation>
    </message>
    <message>
        <source>The new pods of the job server {name} are not ready.</source>
        <translation>Los pods nuevos del servidor de tareas {name} no están listos.</translation>
    </message>
    <message>
        <source>The selector does not find exactly one Deployment or StatefulSet.</source>
        <translation>El selector no encuentra exactamente un Deployment o StatefulSet.</translation>
    </message>
    <message>
        <source>The job server {name} is still running.</source>
        <translation>El servidor de tareas {name} sigue en ejecución.</translation>
    </message>
    <message>
        <source>The operator does not report the installation as stable yet.</source>
        <translation>El operador aún no indica que la instalación esté estable.</translation>
    </message>
    <message>
        <source>The operator reports the installation as stable.</source>
        <translation>El operador indica que la instalación está estable.</translation>
    </message>
    <message>
        <source>What blocks it</source>
        <translation>Qué lo impide</translation>
    </message>
    <message>
        <source>Another procedure is running on this cluster. Finish or abort it in its window or terminal first.</source>
        <translation>Ya hay otro procedimiento en curso en este clúster. Termínelo o cancélelo primero en su ventana o terminal.</translation>
    </message>
    <message>
        <source>“{title}” is already running on this cluster. Finish or abort it in its window or terminal, or close that first.</source>
        <translation>«{title}» ya está en curso en este clúster. Termínelo o cancélelo en su ventana o terminal, o cierre antes esa ventana o terminal.</translation>
    </message>
    <message>
        <source>“{title}” was interrupted and has left this cluster half changed. Finish or abort it first.</source>
        <translation>«{title}» se interrumpió y dejó este clúster a medio cambiar. Termínelo o cancélelo primero.</translation>
    </message>
    <message>
        <source>To resume it:</source>
        <translation>Para reanudarlo:</translation>
    </message>
    <message>
        <source>To abort it:</source>
        <translation>Para cancelarlo:</translation>
    </message>
    <message>
        <source>No incident began while the guide was watching.</source>
        <translation>No comenzó ningún incidente mientras la guía vigilaba.</translation>
    </message>
    <message>
        <source>Put another node back into the proxy before you take this one out.</source>
        <translation>Vuelva a poner otro nodo en el proxy antes de sacar este.</translation>
    </message>
    <message>
        <source>Requests through the proxy are failing.</source>
        <translation>Las solicitudes a través del proxy están fallando.</translation>
    </message>
    <message>
        <source>Check the proxy and the nodes that should serve.</source>
        <translation>Revise el proxy y los nodos que deberían dar servicio.</translation>
    </message>
    <message>
        <source>Requests through the proxy began to fail after the last change. Undo it now.</source>
        <translation>Las solicitudes a través del proxy empezaron a fallar tras el último cambio. Deshágalo ahora.</translation>
    </message>
    <message>
        <source>Requests through the proxy are failing. If you have run this step, undo it now.</source>
        <translation>Las solicitudes a través del proxy están fallando. Si ya ejecutó este paso, deshágalo ahora.</translation>
    </message>
    <message>
        <source>reads on the replica {nodes} have waited {waitedSeconds} for a lock that was taken on the primary</source>
        <translation>las lecturas en la réplica {nodes} esperan desde hace {waitedSeconds} por un bloqueo tomado en el primario</translation>
    </message>
    <message>
        <source>a background process ({process}) has blocked statements on {nodes} for {waitedSeconds}</source>
        <translation>un proceso en segundo plano ({process}) bloquea sentencias en {nodes} desde hace {waitedSeconds}</translation>
    </message>
    <message>
        <source>statements on {nodes} have waited {waitedSeconds} for a lock</source>
        <translation>hay sentencias en {nodes} que esperan por un bloqueo desde hace {waitedSeconds}</translation>
    </message>
    <message>
        <source>session {pid} ({session}) has had a transaction open for {transactionSeconds} and has blocked other statements on {nodes} for at least {waitedSeconds}</source>
        <translation>la sesión {pid} ({session}) tiene una transacción abierta desde hace {transactionSeconds} y bloquea otras sentencias en {nodes} desde hace al menos {waitedSeconds}</translation>
    </message>
    <message>
        <source>See which table is locked. Do not end the replay process that holds the lock: that stops the replica.</source>
        <translation>Vea qué tabla está bloqueada. No termine el proceso de reproducción que tiene el bloqueo: eso detiene la réplica.</translation>
    </message>
    <message>
        <source>On the primary, look in pg_locks for the session with an AccessExclusiveLock on that table. If there is none, the replica is behind and has yet to replay the end of that transaction.</source>
        <translation>En el primario, busque en pg_locks la sesión con un AccessExclusiveLock sobre esa tabla. Si no hay ninguna, la réplica va atrasada y aún no ha reproducido el final de esa transacción.</translation>
    </message>
    <message>
        <source>See what the process is doing, and let it finish. If the waiting statement is a schema change, cancel that and repeat it later.</source>
        <translation>Vea qué hace el proceso y deje que termine. Si la sentencia en espera es un cambio de esquema, cancélela y repítala más tarde.</translation>
    </message>
    <message>
        <source>Follow blocked_by to a session that has no row of its own. That one holds up the others.</source>
        <translation>Siga blocked_by hasta una sesión sin fila propia. Esa es la que retiene a las demás.</translation>
    </message>
    <message>
        <source>End it, unless it is one of PostgreSQL&apos;s own processes, such as autovacuum or a walsender. Then vacuum. At about two billion, PostgreSQL refuses writes.</source>
        <translation>Termínelo, salvo que sea un proceso propio de PostgreSQL, como autovacuum o un walsender. Después ejecute vacuum. Hacia los dos mil millones, PostgreSQL rechaza las escrituras.</translation>
    </message>
    <message>
        <source>Continue the rollback. Until it is done, requests may behave differently from node to node.</source>
        <translation>Siga con la reversión. Hasta que termine, las solicitudes pueden comportarse de forma distinta en cada nodo.</translation>
    </message>
    <message>
        <source>the rollback from {from} to {to} is in progress, and the nodes run both</source>
        <translation>la reversión de {from} a {to} está en curso y hay nodos con ambas versiones</translation>
    </message>
    <message>
        <source>rollback in progress</source>
        <translation>reversión en curso</translation>
    </message>
    <message>
        <source>the upgrade has stalled</source>
        <translation>la actualización se ha atascado</translation>
    </message>
    <message>
        <source>a rollback is under way</source>
        <translation>hay una reversión en curso</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is stopped for the rollback</source>
        <translation>
            <numerusform>{nodes} está detenido por la reversión</numerusform>
            <numerusform>{nodes} están detenidos por la reversión</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is being rolled back</source>
        <translation>
            <numerusform>{nodes} se está revirtiendo</numerusform>
            <numerusform>{nodes} se están revirtiendo</numerusform>
        </translation>
    </message>
    <message>
        <source>the rollback has stalled</source>
        <translation>la reversión se ha atascado</translation>
    </message>
    <message>
        <source>the planned work has stalled</source>
        <translation>los trabajos planificados se han atascado</translation>
    </message>
    <message>
        <source>A variable in the container&apos;s environment overrides the configuration. If there is one for {keys}, the command names it and opens .env. Change it there, or in the Compose file if that has the value.</source>
        <translation>Una variable de entorno del contenedor prevalece sobre la configuración. Si hay una para {keys}, el comando la muestra y abre .env. Cámbiela allí, o en el archivo de Compose si el valor está en él.</translation>
    </message>
    <message>
        <source>Change the variables that override these settings</source>
        <translation>Cambiar las variables que prevalecen sobre estos ajustes</translation>
    </message>
    <message>
        <source>Does the proxy send users to {serving}?</source>
        <translation>¿Envía el proxy usuarios a {serving}?</translation>
    </message>
    <message>
        <source>If the first command fails without output, too few of the listed replicas stream from {newPrimary}. It then changes nothing, because commits would hang.</source>
        <translation>Si el primer comando falla sin mostrar nada, no hay suficientes réplicas de la lista replicando desde {newPrimary}. En ese caso no cambia nada, porque los commits se bloquearían.</translation>
    </message>
    <message>
        <source>Is every variable that it named changed or removed?</source>
        <translation>¿Se han cambiado o eliminado todas las variables mostradas?</translation>
    </message>
    <message>
        <source>No output if no variable overrides them.</source>
        <translation>No hay salida si ninguna variable prevalece sobre ellos.</translation>
    </message>
    <message>
        <source>Put the old .env back on {nodes}. Undo changes to a Compose file by hand first.</source>
        <translation>Restaure el .env anterior en {nodes}. Deshaga antes a mano los cambios en un archivo de Compose.</translation>
    </message>
    <message>
        <source>Restore synchronous replication</source>
        <translation>Restablecer la replicación síncrona</translation>
    </message>
    <message>
        <source>The target and its port, which are saved for putting it back. If there is none or more than one, nothing is taken out: correct proxyName, or add the port as in i-0abc,Port=8065. These commands are untried: they follow AWS&apos;s reference.</source>
        <translation>El destino y su puerto, que se guardan para volver a añadirlo. Si no hay ninguno o hay varios, no se retira nada: corrija proxyName o añada el puerto, como en i-0abc,Port=8065. Estos comandos no se han probado: siguen la referencia de AWS.</translation>
    </message>
    <message>
        <source>Until now, a crash of {newPrimary} could lose commits. PostgreSQL recognises a synchronous replica by its application_name, and {oldPrimary} now streams as {oldSlot}. The setting becomes: {standbyNames}</source>
        <translation>Hasta ahora, una caída de {newPrimary} podía perder commits. PostgreSQL reconoce una réplica síncrona por su application_name, y {oldPrimary} replica ahora como {oldSlot}. El ajuste pasa a ser: {standbyNames}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit these lines, and Rollcall watches: replicas: {replicas} and, under jobServer, dedicatedJobServer: true</source>
        <translation>{manager} revertiría un cambio manual. Haga commit de estas líneas y Rollcall observa: replicas: {replicas} y, en jobServer, dedicatedJobServer: true</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit these lines, and Rollcall watches: replicas: {replicas} for {workload}, and replicas: {jobReplicas} for {jobServer}</source>
        <translation>{manager} revertiría un cambio manual. Haga commit de estas líneas y Rollcall observa: replicas: {replicas} para {workload} y replicas: {jobReplicas} para {jobServer}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line for both {workload} and {jobServer}, and Rollcall watches: image: {repository}:{to}</source>
        <translation>{manager} revertiría un cambio manual. Haga commit de esta línea para {workload} y {jobServer}, y Rollcall observa: image: {repository}:{to}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line for both {workload} and {jobServer}, and Rollcall watches: replicas: 0</source>
        <translation>{manager} revertiría un cambio manual. Haga commit de esta línea para {workload} y {jobServer}, y Rollcall observa: replicas: 0</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. If the resource has size, remove it, because it overrides replicas. Commit these lines, and Rollcall watches: replicas: 0 and, under jobServer, dedicatedJobServer: false</source>
        <translation>{manager} revertiría un cambio manual. Si el recurso tiene size, quítelo, porque prevalece sobre replicas. Haga commit de estas líneas y Rollcall observa: replicas: 0 y, en jobServer, dedicatedJobServer: false</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. If the resource has size, remove it, because it overrides replicas. Commit this line, and Rollcall watches: replicas: 0</source>
        <translation>{manager} revertiría un cambio manual. Si el recurso tiene size, quítelo, porque prevalece sobre replicas. Haga commit de esta línea y Rollcall observa: replicas: 0</translation>
    </message>
    <message>
        <source>{program} on {nodes}</source>
        <translation>{program} en {nodes}</translation>
    </message>
    <message>
        <source>{count} starts of {nodes} never finished</source>
        <translation>{count} arranques de {nodes} no llegaron a completarse</translation>
    </message>
    <message>
        <source>the start of {nodes} did not finish</source>
        <translation>el arranque de {nodes} no se completó</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} exited after an error</source>
        <translation>
            <numerusform>{nodes} terminó tras un error</numerusform>
            <numerusform>{nodes} terminaron tras un error</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} crashed</source>
        <translation>
            <numerusform>{nodes} se cayó</numerusform>
            <numerusform>{nodes} se cayeron</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} ended without shutting down, as if killed</source>
        <translation>
            <numerusform>{nodes} terminó sin un cierre ordenado, como con un kill</numerusform>
            <numerusform>{nodes} terminaron sin un cierre ordenado, como con un kill</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} started again and again</source>
        <translation>{nodes} se reinició una y otra vez</translation>
    </message>
    <message>
        <source>a component failed on {nodes}</source>
        <translation>un componente falló en {nodes}</translation>
    </message>
    <message>
        <source>Update the plugin {plugin}, or disable it in the System Console.</source>
        <translation>Actualice el plugin {plugin} o desactívelo en la consola del sistema.</translation>
    </message>
    <message>
        <source>Find out what the last step waits for. If it is a plugin, start without that plugin. If it is a migration, let it finish: raise the start timeout or the startup probe&apos;s limit.</source>
        <translation>Averigüe a qué espera el último paso. Si es un plugin, arranque sin él. Si es una migración, deje que termine: aumente el tiempo límite de arranque o el de la sonda de inicio.</translation>
    </message>
    <message>
        <source>If no lock is involved, the query itself is slow: run ANALYZE, above all after an upgrade or a restore, and check the query&apos;s plan for a missing index.</source>
        <translation>Si no interviene ningún bloqueo, la consulta en sí es lenta: ejecute ANALYZE, sobre todo tras una actualización o una restauración, y compruebe en su plan si falta un índice.</translation>
    </message>
    <message>
        <source>Back up the database and fix what the error names. Start no other node of the new version until the migration has succeeded.</source>
        <translation>Haga una copia de la base de datos y corrija el error indicado. No inicie ningún otro nodo con la nueva versión hasta que la migración termine bien.</translation>
    </message>
    <message>
        <source>database refused writes</source>
        <translation>la base de datos rechazó escrituras</translation>
    </message>
    <message>
        <source>the last step was: {step}</source>
        <translation>el último paso fue: {step}</translation>
    </message>
    <message>
        <source>this warning began at the same time: {warning}</source>
        <translation>esta advertencia empezó al mismo tiempo: {warning}</translation>
    </message>
    <message>
        <source>it began after the version changed from {versionBefore} to {versionAfter}</source>
        <translation>empezó tras el cambio de la versión {versionBefore} a la {versionAfter}</translation>
    </message>
    <message>
        <source>earlier: {brief}</source>
        <translation>antes: {brief}</translation>
    </message>
    <message>
        <source>Add the CA of the other side&apos;s certificate to this node&apos;s trust store, and restart the server.</source>
        <translation>Añada la CA del certificado del otro extremo al almacén de confianza de este nodo y reinicie el servidor.</translation>
    </message>
    <message>
        <source>Allow {logClient} in pg_hba.conf and reload PostgreSQL. If a hostssl line already does, turn on TLS for the connection.</source>
        <translation>Permita {logClient} en pg_hba.conf y recargue PostgreSQL. Si ya lo hace una línea hostssl, active TLS en la conexión.</translation>
    </message>
    <message>
        <source>Another version wrote this data. Run that version again, and follow its upgrade procedure.</source>
        <translation>Estos datos los escribió otra versión. Vuelva a ejecutarla y siga su procedimiento de actualización.</translation>
    </message>
    <message>
        <source>Bring that replica back, or take it out of gitlab_rails[&apos;db_load_balancing&apos;] in gitlab.rb and reconfigure.</source>
        <translation>Recupere esa réplica, o quítela de gitlab_rails[&apos;db_load_balancing&apos;] en gitlab.rb y ejecute reconfigure.</translation>
    </message>
    <message>
        <source>Check that the database user {logUser} exists, may log in this way, and has the password that the server&apos;s configuration holds.</source>
        <translation>Compruebe que el usuario {logUser} existe en la base de datos, que puede iniciar sesión de esta forma y que su contraseña es la de la configuración del servidor.</translation>
    </message>
    <message>
        <source>Check that {logPeer} sends its whole certificate chain. If its CA is private, add that CA to this node&apos;s trust store and restart the server.</source>
        <translation>Compruebe que {logPeer} envía toda su cadena de certificados. Si su CA es privada, añádala al almacén de confianza de este nodo y reinicie el servidor.</translation>
    </message>
    <message>
        <source>Check the owner and permissions of {logPath} and of the folders above it. The service&apos;s user needs access, also on a mounted volume.</source>
        <translation>Revise el propietario y los permisos de {logPath} y de las carpetas superiores. El usuario del servicio necesita acceso, también en un volumen montado.</translation>
    </message>
    <message>
        <source>Connect by a name that the certificate lists, or issue a certificate for the name in use.</source>
        <translation>Use un nombre que figure en el certificado, o emita un certificado para el nombre que se usa.</translation>
    </message>
    <message>
        <source>Correct the name {logDatabase} in the server&apos;s configuration, or create or restore that database.</source>
        <translation>Corrija el nombre {logDatabase} en la configuración del servidor, o cree o restaure esa base de datos.</translation>
    </message>
    <message>
        <source>Create the missing extension in the product&apos;s database as a superuser.</source>
        <translation>Cree como superusuario la extensión que falta en la base de datos del producto.</translation>
    </message>
    <message>
        <source>Free up space on the disk that holds {logPath}, or enlarge it.</source>
        <translation>Libere espacio en el disco que contiene {logPath} o amplíelo.</translation>
    </message>
    <message>
        <source>Grant the server&apos;s database user USAGE and CREATE on the schema {logSchema}, or make it the owner. Since PostgreSQL 15, privileges on the database are not enough.</source>
        <translation>Conceda USAGE y CREATE sobre el esquema {logSchema} al usuario de base de datos del servidor, o hágalo propietario. Desde PostgreSQL 15 no bastan los privilegios sobre la base de datos.</translation>
    </message>
    <message>
        <source>Grant the server&apos;s database user the missing privilege.</source>
        <translation>Conceda el privilegio que falta al usuario de base de datos del servidor.</translation>
    </message>
    <message>
        <source>Import the CA of the other side&apos;s certificate into repository/resources/security/client-truststore.jks, and restart the server.</source>
        <translation>Importe la CA del certificado del otro extremo en repository/resources/security/client-truststore.jks y reinicie el servidor.</translation>
    </message>
    <message>
        <source>Install the package with the extension {logExtension} on the database server, then create the extension in the product&apos;s database as a superuser.</source>
        <translation>Instale el paquete de la extensión {logExtension} en el servidor de base de datos y créela como superusuario en la base de datos del producto.</translation>
    </message>
    <message>
        <source>Make the server&apos;s database user the owner of {logObject}, or grant it the missing privilege. After a restore by another user, check the other tables too.</source>
        <translation>Haga propietario de {logObject} al usuario de base de datos del servidor, o concédale el privilegio que falta. Si otro usuario restauró los datos, revise también las demás tablas.</translation>
    </message>
    <message>
        <source>Nothing accepted connections on {logAddress}. Start the service that belongs there, or correct the address in the configuration. In a container, localhost is the container itself.</source>
        <translation>Nada aceptaba conexiones en {logAddress}. Inicie el servicio correspondiente o corrija la dirección en la configuración. En un contenedor, localhost es el propio contenedor.</translation>
    </message>
    <message>
        <source>Nothing was listening on {logAddress}, the traffic manager&apos;s port. Start the traffic manager, or correct its address under apim.throttling in deployment.toml.</source>
        <translation>Nada escuchaba en {logAddress}, el puerto del Traffic Manager. Inícielo o corrija su dirección en apim.throttling de deployment.toml.</translation>
    </message>
    <message>
        <source>Ports below 1024 need the capability CAP_NET_BIND_SERVICE, which an upgrade removes from the program. Grant it again, or use a higher port.</source>
        <translation>Los puertos inferiores a 1024 requieren la capacidad CAP_NET_BIND_SERVICE, que el programa pierde al actualizarse. Concédala de nuevo o use un puerto más alto.</translation>
    </message>
    <message>
        <source>Put the CA of the other side&apos;s certificate into /etc/gitlab/trusted-certs, and reconfigure.</source>
        <translation>Coloque la CA del certificado del otro extremo en /etc/gitlab/trusted-certs y ejecute reconfigure.</translation>
    </message>
    <message>
        <source>Raise the service&apos;s limit on open files. If it reaches the new limit too, it leaks files or connections.</source>
        <translation>Aumente el límite de archivos abiertos del servicio. Si también alcanza el nuevo límite, tiene una fuga de archivos o conexiones.</translation>
    </message>
    <message>
        <source>Renew the other side&apos;s certificate. If it is still valid, check its chain and this node&apos;s clock.</source>
        <translation>Renueve el certificado del otro extremo. Si aún es válido, revise su cadena y el reloj de este nodo.</translation>
    </message>
    <message>
        <source>Run PostgreSQL {logOldVersion} on this data directory again. To move to {logNewVersion}, dump and restore the data, or use pg_upgrade.</source>
        <translation>Vuelva a usar PostgreSQL {logOldVersion} con este directorio de datos. Para pasar a {logNewVersion}, vuelque y restaure los datos o use pg_upgrade.</translation>
    </message>
    <message>
        <source>See which process has port {logPort}. Stop it, or move one of the two to another port.</source>
        <translation>Compruebe qué proceso ocupa el puerto {logPort}. Deténgalo o cambie el puerto de uno de los dos.</translation>
    </message>
    <message>
        <source>See which processes are listening. An earlier instance of the server may still be running.</source>
        <translation>Compruebe qué procesos están escuchando. Puede que siga en marcha una instancia anterior del servidor.</translation>
    </message>
    <message>
        <source>The database lacks {logObject}, so its schema does not match this version. Look for a migration or setup script that failed or was skipped, and run it after a backup.</source>
        <translation>Falta {logObject} en la base de datos, así que su esquema no corresponde a esta versión. Busque una migración o un script de instalación que fallara o se omitiera, y ejecútelo tras hacer una copia de seguridad.</translation>
    </message>
    <message>
        <source>The name {logHost} did not resolve. Correct it in the configuration or in DNS. A container&apos;s name resolves only while it runs, and only in its own network.</source>
        <translation>No se pudo resolver el nombre {logHost}. Corríjalo en la configuración o en el DNS. El nombre de un contenedor solo se resuelve mientras está en marcha, y solo en su red.</translation>
    </message>
    <message>
        <source>The other side refused the login. Check the user and the password or key in the server&apos;s configuration, and whether that account is locked or has expired.</source>
        <translation>El otro extremo rechazó el inicio de sesión. Revise el usuario y la contraseña o clave en la configuración del servidor, y si la cuenta está bloqueada o ha caducado.</translation>
    </message>
    <message>
        <source>This is most likely a bug. Keep the stack trace, search the vendor&apos;s issues for its first function, and upgrade to a version with the fix or report it.</source>
        <translation>Lo más probable es que sea un fallo del programa. Guarde la traza de pila, busque su primera función en las incidencias del fabricante y actualice a una versión corregida o notifíquelo.</translation>
    </message>
    <message>
        <source>a database replica was marked offline</source>
        <translation>una réplica de la base de datos se marcó como fuera de línea</translation>
    </message>
    <message>
        <source>{logAddress} did not answer. Check that the address is right, that its machine is up, and that no firewall drops the packets.</source>
        <translation>{logAddress} no respondió. Compruebe que la dirección es correcta, que la máquina está encendida y que ningún cortafuegos descarta los paquetes.</translation>
    </message>
    <message>
        <source>{nodes} restarted</source>
        <translation>Reinicio de {nodes}</translation>
    </message>
    <message>
        <source>{nodes}: version {from} became {to}</source>
        <translation>{nodes}: cambio de la versión {from} a la {to}</translation>
    </message>
    <message>
        <source>{nodes}: {keys} changed</source>
        <translation>{nodes}: cambio en {keys}</translation>
    </message>
    <message>
        <source>{nodes}: configuration changed</source>
        <translation>{nodes}: cambió la configuración</translation>
    </message>
    <message>
        <source>{nodes}: plugin {plugin} {to} was installed</source>
        <translation>{nodes}: se instaló el plugin {plugin} {to}</translation>
    </message>
    <message>
        <source>{nodes}: plugin {plugin} was removed</source>
        <translation>{nodes}: se eliminó el plugin {plugin}</translation>
    </message>
    <message>
        <source>{nodes}: plugin {plugin} went from {from} to {to}</source>
        <translation>{nodes}: el plugin {plugin} pasó de {from} a {to}</translation>
    </message>
    <message>
        <source>The guide reached the step that drains {nodes}</source>
        <translation>La guía llegó al paso que retira {nodes} del proxy</translation>
    </message>
    <message>
        <source>The guide began its work on {nodes}</source>
        <translation>La guía empezó el trabajo en {nodes}</translation>
    </message>
    <message>
        <source>Failover: {nodes} became the primary</source>
        <translation>Conmutación por error: {nodes} pasó a ser el primario</translation>
    </message>
    <message>
        <source>{nodes}: {to} replaced {from}</source>
        <translation>{nodes}: {to} sustituyó a {from}</translation>
    </message>
    <message>
        <source>Fix what the evidence points to. If the cause is still unclear, collect a bundle before you restart anything.</source>
        <translation>Corrija lo que señalan los indicios. Si la causa sigue sin estar clara, recopile un paquete de diagnóstico antes de reiniciar nada.</translation>
    </message>
    <message>
        <source>no statement on {node} has waited over a second for a lock</source>
        <translation>ninguna sentencia en {node} lleva más de un segundo esperando un bloqueo</translation>
    </message>
    <message>
        <source>blocked statements on {node}: at least {count}</source>
        <translation>sentencias bloqueadas en {node}: al menos {count}</translation>
    </message>
    <message>
        <source>the client with the most connections to {node} is {client}, with {count}</source>
        <translation>el cliente con más conexiones a {node} es {client}, con {count}</translation>
    </message>
    <message>
        <source>locks and connections were not checked: the status of {node} is unknown</source>
        <translation>no se comprobaron los bloqueos ni las conexiones: se desconoce el estado de {node}</translation>
    </message>
    <message>
        <source>locks and connections were not checked: that needs database.servers and database.login in the cluster file</source>
        <translation>no se comprobaron los bloqueos ni las conexiones: hacen falta database.servers y database.login en el archivo del clúster</translation>
    </message>
    <message>
        <source>{peer} has {count} there</source>
        <translation>{peer} tiene {count} ahí</translation>
    </message>
    <message>
        <source>{peer} has none there</source>
        <translation>{peer} no tiene ninguna ahí</translation>
    </message>
    <message>
        <source>to see where the goroutines of {nodes} wait, set metrics.port in the cluster file to the port that serves /debug/pprof</source>
        <translation>para ver dónde esperan las goroutines de {nodes}, indique en metrics.port del archivo del clúster el puerto que sirve /debug/pprof</translation>
    </message>
    <message>
        <source>no goroutine dump came from /debug/pprof on the metrics port of {nodes} ({reason})</source>
        <translation>no llegó ningún volcado de goroutines de /debug/pprof en el puerto de métricas de {nodes} ({reason})</translation>
    </message>
    <message>
        <source>no group of goroutines stands out on {nodes}</source>
        <translation>ningún grupo de goroutines destaca en {nodes}</translation>
    </message>
    <message>
        <source>the port</source>
        <translation>el puerto</translation>
    </message>
    <message>
        <source>disk space</source>
        <translation>el espacio en disco</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>el servicio</translation>
    </message>
    <message>
        <source>the mount</source>
        <translation>el montaje</translation>
    </message>
    <message>
        <source>the folder&apos;s owner</source>
        <translation>el propietario de la carpeta</translation>
    </message>
    <message>
        <source>environment variables</source>
        <translation>las variables de entorno</translation>
    </message>
    <message>
        <source>Kubernetes events</source>
        <translation>los eventos de Kubernetes</translation>
    </message>
    <message>
        <source>not checked on {node}: {subjects} ({reason})</source>
        <translation>sin comprobar en {node}: {subjects} ({reason})</translation>
    </message>
    <message>
        <source>no result</source>
        <translation>sin resultado</translation>
    </message>
    <message>
        <source>rules.investigate is off</source>
        <translation>rules.investigate está desactivado</translation>
    </message>
    <message>
        <source>run rollcall trust to allow it</source>
        <translation>ejecute rollcall trust para permitirlo</translation>
    </message>
    <message>
        <source>give the node ssh in the cluster file to allow it</source>
        <translation>añada ssh al nodo en el archivo del clúster para permitirlo</translation>
    </message>
    <message>
        <source>no other program has port {port} on {node}</source>
        <translation>ningún otro programa ocupa el puerto {port} en {node}</translation>
    </message>
    <message>
        <source>process {pid} ({program}) listens on port {port} of {node}</source>
        <translation>el proceso {pid} ({program}) escucha en el puerto {port} de {node}</translation>
    </message>
    <message>
        <source>Unless {program} is meant to stand in front of the server, move it to another port and start the server.</source>
        <translation>Salvo que {program} deba estar delante del servidor, muévalo a otro puerto e inicie el servidor.</translation>
    </message>
    <message>
        <source>the service on {node} is running (automatic restarts: {restarts})</source>
        <translation>el servicio de {node} está en marcha (reinicios automáticos: {restarts})</translation>
    </message>
    <message>
        <source>the service on {node} is in the state {state} (exit status: {status}, automatic restarts: {restarts})</source>
        <translation>el servicio de {node} está en estado {state} (código de salida: {status}, reinicios automáticos: {restarts})</translation>
    </message>
    <message>
        <source>the disk of {path} on {node} is {share} full</source>
        <translation>el disco de {path} en {node} está lleno al {share}</translation>
    </message>
    <message>
        <source>Free space or inodes on the disk of {path} on {node}, or enlarge it.</source>
        <translation>Libere espacio o inodos en el disco de {path} en {node}, o amplíelo.</translation>
    </message>
    <message>
        <source>the kernel of {node} logged no out-of-memory kill in the last 30 minutes</source>
        <translation>el kernel de {node} no registró procesos terminados por falta de memoria en los últimos 30 minutos</translation>
    </message>
    <message>
        <source>the kernel of {node} recently killed {program} for lack of memory</source>
        <translation>el kernel de {node} terminó {program} hace poco por falta de memoria</translation>
    </message>
    <message>
        <source>the file system of {path} on {node} is {type}</source>
        <translation>el sistema de archivos de {path} en {node} es {type}</translation>
    </message>
    <message>
        <source>the folder {path} on {node} is mounted read-only</source>
        <translation>la carpeta {path} de {node} está montada como solo lectura</translation>
    </message>
    <message>
        <source>the folder {path} on {node} belongs to {owner} ({mode})</source>
        <translation>la carpeta {path} de {node} pertenece a {owner} ({mode})</translation>
    </message>
    <message>
        <source>the environment of {node} sets none of the differing settings</source>
        <translation>el entorno de {node} no define ninguno de los ajustes que difieren</translation>
    </message>
    <message>
        <source>the environment of {node} sets {variables}</source>
        <translation>el entorno de {node} define {variables}</translation>
    </message>
    <message>
        <source>Correct or remove {variables} in the service&apos;s environment, which overrides the configuration. Then restart {node}.</source>
        <translation>Corrija o elimine {variables} en el entorno del servicio, que prevalece sobre la configuración. Después reinicie {node}.</translation>
    </message>
    <message>
        <source>Kubernetes has no warning about {node}</source>
        <translation>Kubernetes no tiene advertencias sobre {node}</translation>
    </message>
    <message>
        <source>the latest Kubernetes warning about {node}: {warning}</source>
        <translation>última advertencia de Kubernetes sobre {node}: {warning}</translation>
    </message>
    <message>
        <source>ClusterDiscovery was not checked: that needs a database.login that may read it</source>
        <translation>no se comprobó ClusterDiscovery: hace falta un database.login que pueda leerla</translation>
    </message>
    <message>
        <source>no row of ClusterDiscovery has a known address of {node} ({hosts})</source>
        <translation>ninguna fila de ClusterDiscovery tiene una dirección conocida de {node} ({hosts})</translation>
    </message>
    <message>
        <source>{node} has stopped renewing its row in ClusterDiscovery</source>
        <translation>{node} ha dejado de renovar su fila en ClusterDiscovery</translation>
    </message>
    <message>
        <source>{node} announces itself in ClusterDiscovery as {host}</source>
        <translation>{node} se anuncia en ClusterDiscovery como {host}</translation>
    </message>
    <message>
        <source>{node} logged: {words}</source>
        <translation>{node} registró: {words}</translation>
    </message>
    <message>
        <source>no cause was recognised at the end of the log of {node}</source>
        <translation>no se reconoció ninguna causa al final del log de {node}</translation>
    </message>
    <message>
        <source>the log of {node} could not be read</source>
        <translation>no se pudo leer el log de {node}</translation>
    </message>
    <message>
        <source>the log of {node} was not read: the token or login may not read logs</source>
        <translation>no se leyó el log de {node}: el token o la cuenta no puede leer logs</translation>
    </message>
    <message>
        <source>the log of {node} was not read: that needs agreed ssh access</source>
        <translation>no se leyó el log de {node}: hace falta un acceso ssh autorizado</translation>
    </message>
    <message>
        <source>the requests that fail most on {node}: {endpoints}</source>
        <translation>solicitudes que más fallan en {node}: {endpoints}</translation>
    </message>
    <message>
        <source>requests that take over a second on {node}: {endpoints}</source>
        <translation>solicitudes que tardan más de un segundo en {node}: {endpoints}</translation>
    </message>
    <message>
        <source>WebSockets account for about {share} of the goroutines of {node}</source>
        <translation>los WebSockets suponen cerca del {share} de las goroutines de {node}</translation>
    </message>
    <message>
        <source>this computer cannot reach the gossip port of {node}</source>
        <translation>este equipo no llega al puerto de gossip de {node}</translation>
    </message>
    <message>
        <source>the gossip port of {node} answers this computer over TCP</source>
        <translation>el puerto de gossip de {node} responde a este equipo por TCP</translation>
    </message>
    <message>
        <source>Some users do not see new messages: test messages are lost.</source>
        <translation>Algunos usuarios no ven los mensajes nuevos: se pierden mensajes de prueba.</translation>
    </message>
    <message>
        <source>Users get no live updates: WebSockets are refused.</source>
        <translation>Los usuarios no reciben nada en tiempo real: se rechazan los WebSockets.</translation>
    </message>
    <message>
        <source>Some users get no live updates: their node refuses WebSockets.</source>
        <translation>Algunos usuarios no reciben nada en tiempo real: su nodo rechaza los WebSockets.</translation>
    </message>
    <message>
        <source>New messages reach users late.</source>
        <translation>Los mensajes nuevos llegan con retraso a los usuarios.</translation>
    </message>
    <message>
        <source>Some users reach a server that is not in the cluster.</source>
        <translation>Algunos usuarios llegan a un servidor ajeno al clúster.</translation>
    </message>
    <message>
        <source>The impact on users is unknown: nothing is being checked.</source>
        <translation>Se desconoce el impacto en los usuarios: no se está comprobando nada.</translation>
    </message>
    <message>
        <source>Nobody is served: no node is running.</source>
        <translation>Nadie tiene servicio: no hay ningún nodo en marcha.</translation>
    </message>
    <message>
        <source>{share} of test requests to the users&apos; address fail.</source>
        <translation>Falla el {share} de las solicitudes de prueba a la dirección pública.</translation>
    </message>
    <message>
        <source>The users&apos; address does not answer from this computer.</source>
        <translation>La dirección pública no responde desde este equipo.</translation>
    </message>
    <message>
        <source>The impact on users is unknown: too few requests were seen for a rate.</source>
        <translation>Se desconoce el impacto en los usuarios: hubo muy pocas solicitudes para calcular una tasa.</translation>
    </message>
    <message>
        <source>The impact on users is unknown: not every node reports its requests.</source>
        <translation>Se desconoce el impacto en los usuarios: faltan los contadores de solicitudes de algunos nodos.</translation>
    </message>
    <message>
        <source>{failed} of the last {count} requests failed, too few to tell the impact on users.</source>
        <translation>Fallaron {failed} de las últimas {count} solicitudes, muy pocas para valorar el impacto.</translation>
    </message>
    <message>
        <source>No rise in failed requests was seen, but users may still be affected.</source>
        <translation>No se ha visto un aumento de solicitudes fallidas, pero puede haber usuarios afectados.</translation>
    </message>
    <message>
        <source>Users are being served: {failed} of the last {count} requests failed.</source>
        <translation>Los usuarios tienen servicio; solicitudes fallidas: {failed} de las últimas {count}.</translation>
    </message>
    <message>
        <source>Users are being served: test messages arrive on every node.</source>
        <translation>Los usuarios tienen servicio: los mensajes de prueba llegan a todos los nodos.</translation>
    </message>
    <message>
        <source>The other nodes accept it. If {node} uses another database (SqlSettings.DataSource), take it out of the proxy. Otherwise restart it.</source>
        <translation>Los demás nodos lo aceptan. Si {node} usa otra base de datos (SqlSettings.DataSource), sáquelo del proxy. Si no, reinícielo.</translation>
    </message>
    <message>
        <source>Create a new token with the scope read_user, and store it where the cluster file expects it.</source>
        <translation>Cree un token con el ámbito read_user y guárdelo donde lo espera el archivo del clúster.</translation>
    </message>
    <message>
        <source>Give the token&apos;s user the Viewer role (system_read_only_admin) in the System Console, under Delegated Granular Administration. If it has that role, restore the role&apos;s permissions.</source>
        <translation>Asigne el rol Viewer (system_read_only_admin) al usuario del token en la System Console, en Delegated Granular Administration. Si ya lo tiene, restaure los permisos del rol.</translation>
    </message>
    <message>
        <source>Renew the certificate, and reload the server that presents it.</source>
        <translation>Renueve el certificado y recargue el servidor que lo presenta.</translation>
    </message>
    <message>
        <source>Give {node} the same configuration as the other nodes. With a token that may read it, Rollcall names the settings that differ.</source>
        <translation>Dé a {node} la misma configuración que a los demás nodos. Con un token que pueda leerla, Rollcall indica los ajustes que difieren.</translation>
    </message>
    <message>
        <source>Choose the right value of each differing setting, and set it on all nodes.</source>
        <translation>Elija el valor correcto de cada ajuste que difiere y aplíquelo en todos los nodos.</translation>
    </message>
    <message>
        <source>Make the secrets in {config} equal on all nodes: DataSource, AtRestEncryptKey, PublicLinkSalt, the S3 key and the mail password.</source>
        <translation>Iguale los secretos de {config} en todos los nodos: DataSource, AtRestEncryptKey, PublicLinkSalt, la clave de S3 y la contraseña del correo.</translation>
    </message>
    <message>
        <source>Give {node} the same configuration and licence as the other nodes.</source>
        <translation>Dé a {node} la misma configuración y licencia que a los demás nodos.</translation>
    </message>
    <message>
        <source>session {pid} on {nodes} holds a lock on {table}</source>
        <translation>la sesión {pid} de {nodes} mantiene un bloqueo sobre {table}</translation>
    </message>
    <message>
        <source>Lower the clients&apos; pool sizes, or raise max_connections and restart the servers, replicas first.</source>
        <translation>Reduzca los pools de los clientes, o aumente max_connections y reinicie los servidores, primero las réplicas.</translation>
    </message>
    <message>
        <source>End session {pid}, unless it is a migration or a dump that should finish. This rolls its transaction back.</source>
        <translation>Termine la sesión {pid}, salvo que sea una migración o un volcado que deba acabar. Su transacción se revertirá.</translation>
    </message>
    <message>
        <source>Find the oldest session. If none is old, look in pg_replication_slots and pg_prepared_xacts.</source>
        <translation>Busque la sesión más antigua. Si ninguna es antigua, consulte pg_replication_slots y pg_prepared_xacts.</translation>
    </message>
    <message>
        <source>If the port is open and the member lists agree, restart the node that receives nothing. Its users reconnect elsewhere.</source>
        <translation>Si el puerto está abierto y las listas de miembros coinciden, reinicie el nodo que no recibe nada. Sus usuarios se reconectarán a otro.</translation>
    </message>
    <message>
        <source>Allow UDP as well as TCP on port {gossipPort}, between all nodes and in both directions.</source>
        <translation>Permita UDP además de TCP en el puerto {gossipPort}, entre todos los nodos y en ambos sentidos.</translation>
    </message>
    <message>
        <source>If the port is open for TCP and UDP, restart {node} so that it joins again. Its users reconnect elsewhere.</source>
        <translation>Si el puerto está abierto para TCP y UDP, reinicie {node} para que vuelva a unirse. Sus usuarios se reconectarán a otro.</translation>
    </message>
    <message>
        <source>{share} of requests fail, on all nodes</source>
        <translation>falla el {share} de las solicitudes, en todos los nodos</translation>
    </message>
    <message>
        <source>{share} of requests fail on {nodes}</source>
        <translation>falla el {share} de las solicitudes en {nodes}</translation>
    </message>
    <message>
        <source>{nodes} has {goroutines} goroutines, rising by {perMinute} a minute (the others about {median})</source>
        <translation>{nodes} tiene {goroutines} goroutines, {perMinute} más cada minuto (los demás, unas {median})</translation>
    </message>
    <message>
        <source>{waiting} threads are stuck</source>
        <translation>{waiting} hilos atascados</translation>
    </message>
    <message>
        <source>{waiting} goroutines are stuck</source>
        <translation>{waiting} goroutines atascadas</translation>
    </message>
    <message>
        <source>If the node only has more users than before, raise the goroutine threshold.</source>
        <translation>Si el nodo solo tiene más usuarios que antes, suba el umbral de goroutines.</translation>
    </message>
    <message>
        <source>Restore the service that these threads wait for. If they wait for each other, restart the server and send the dump to the vendor.</source>
        <translation>Restablezca el servicio al que esperan estos hilos. Si se esperan entre sí, reinicie el servidor y envíe el volcado al fabricante.</translation>
    </message>
    <message>
        <source>Set MetricsSettings.Enable, restart the node, and let this computer reach {metrics}. Without a licence for metrics, only goroutines are counted.</source>
        <translation>Active MetricsSettings.Enable, reinicie el nodo y permita que este equipo llegue a {metrics}. Sin licencia para métricas solo se cuentan las goroutines.</translation>
    </message>
    <message>
        <source>requests fail</source>
        <translation>fallan solicitudes</translation>
    </message>
    <message>
        <source>Correct SqlSettings.DataSource in {config}, or admit this node in the database&apos;s pg_hba.conf.</source>
        <translation>Corrija SqlSettings.DataSource en {config} o admita este nodo en el pg_hba.conf de la base de datos.</translation>
    </message>
    <message>
        <source>Behind a proxy, set RateLimitSettings.VaryByHeader to the header with the real address, or all users share one limit. Otherwise raise PerSec.</source>
        <translation>Tras un proxy, ponga en RateLimitSettings.VaryByHeader la cabecera con la dirección real, o todos compartirán un límite. En otro caso, aumente PerSec.</translation>
    </message>
    <message>
        <source>A few slow clients do no harm. If many users miss messages, restart the node or add another.</source>
        <translation>Unos pocos clientes lentos no hacen daño. Si muchos usuarios pierden mensajes, reinicie el nodo o añada otro.</translation>
    </message>
    <message>
        <source>Update the plugin that the log names, or disable it in the System Console.</source>
        <translation>Actualice el plugin que indica el log o desactívelo en la System Console.</translation>
    </message>
    <message>
        <source>Correct the mail server under System Console &gt; Environment &gt; SMTP, and test the connection there.</source>
        <translation>Corrija el servidor de correo en System Console &gt; Environment &gt; SMTP y pruebe allí la conexión.</translation>
    </message>
    <message>
        <source>A single server needs no cluster. For several, install a licence that covers clustering, set ClusterSettings.Enable on each node, and restart it.</source>
        <translation>Un solo servidor no necesita clúster. Con varios, instale una licencia que lo cubra, active ClusterSettings.Enable en cada nodo y reinícielo.</translation>
    </message>
    <message>
        <source>Install a licence that covers clustering, and restart the nodes one after the other.</source>
        <translation>Instale una licencia que cubra el clúster y reinicie los nodos uno tras otro.</translation>
    </message>
    <message>
        <source>Make ServiceSettings.SiteURL the address that people use, and let any proxy in front of {node} pass on the Upgrade and Connection headers.</source>
        <translation>Ponga en ServiceSettings.SiteURL la dirección que usa la gente y haga que todo proxy delante de {node} reenvíe las cabeceras Upgrade y Connection.</translation>
    </message>
    <message>
        <source>If people use {origin}, set ServiceSettings.SiteURL to it, or add it to AllowCorsFrom. If it is only an internal address, put the public one into publicUrl.</source>
        <translation>Si la gente usa {origin}, póngala en ServiceSettings.SiteURL o añádala a AllowCorsFrom. Si solo es una dirección interna, ponga la pública en publicUrl.</translation>
    </message>
    <message>
        <source>Save its log, and open the file in Rollcall, which looks for the cause and hides secrets.</source>
        <translation>Guarde su log y abra el archivo en Rollcall, que busca la causa y oculta los secretos.</translation>
    </message>
    <message>
        <source>Start the server, unless it was stopped on purpose.</source>
        <translation>Inicie el servidor, salvo que se haya detenido a propósito.</translation>
    </message>
    <message>
        <source>End {holder}, or move it to another port. Ending it loses its unsaved work and cuts off its clients.</source>
        <translation>Termine {holder} o muévalo a otro puerto. Al terminarlo se pierde su trabajo sin guardar y se desconectan sus clientes.</translation>
    </message>
    <message>
        <source>Give the server more memory, or raise the limit of its service or container.</source>
        <translation>Dé más memoria al servidor o aumente el límite de su servicio o contenedor.</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy until its file store is mounted, has space, and is writable for {serviceUser}.</source>
        <translation>Saque {node} del proxy hasta que su almacén de archivos esté montado, tenga espacio y {serviceUser} pueda escribir en él.</translation>
    </message>
    <message>
        <source>In ClusterSettings, set Enable on all nodes, with the same ClusterName, GossipPort and encryption. Then restart them; to change the encryption, stop them all first.</source>
        <translation>En ClusterSettings, active Enable en todos los nodos, con los mismos ClusterName, GossipPort y cifrado. Después reinícielos; para cambiar el cifrado, deténgalos todos antes.</translation>
    </message>
    <message>
        <source>Collect a bundle before any restart: it keeps the full goroutine dump, which a restart destroys.</source>
        <translation>Recopile un paquete de diagnóstico antes de reiniciar: conserva el volcado completo de goroutines, que de otro modo se perdería.</translation>
    </message>
    <message>
        <source>{nodes} cannot start: {holder} has its port</source>
        <translation>{nodes} no puede iniciarse: {holder} ocupa su puerto</translation>
    </message>
    <message>
        <source>jobs of type {types}</source>
        <translation>trabajos de tipo {types}</translation>
    </message>
    <message>
        <source>{waiting} of {total} goroutines on {nodes} are {doing}, in {function}</source>
        <translation>{waiting} de las {total} goroutines de {nodes} están {doing}, en {function}</translation>
    </message>
    <message>
        <source>the threads {threads} on {nodes} are in a deadlock</source>
        <translation>los hilos {threads} de {nodes} están en un interbloqueo</translation>
    </message>
    <message>
        <source>{waiting} of {total} threads on {nodes} are {doing}, in {function}</source>
        <translation>{waiting} de los {total} hilos de {nodes} están {doing}, en {function}</translation>
    </message>
    <message>
        <source>{waiting} goroutines on {nodes} are {doing}, in {function} ({before} earlier)</source>
        <translation>{waiting} goroutines de {nodes} están {doing}, en {function} (antes, {before})</translation>
    </message>
    <message>
        <source>A stuck hub does not recover without a restart. Send the dump to the vendor.</source>
        <translation>Un hub atascado no se recupera sin reiniciar. Envíe el volcado al fabricante.</translation>
    </message>
    <message>
        <source>Disable the plugins that use this hook, one at a time, until the goroutines drop. The stacks name the hook, but not the plugin.</source>
        <translation>Desactive uno a uno los plugins que usan este hook hasta que bajen las goroutines. Las pilas indican el hook, pero no el plugin.</translation>
    </message>
    <message>
        <source>End the lock or the slow queries that hold the connections. Enlarge the pool only if the database has capacity to spare.</source>
        <translation>Termine el bloqueo o las consultas lentas que ocupan las conexiones. Amplíe el pool solo si a la base de datos le sobra capacidad.</translation>
    </message>
    <message>
        <source>End the lock or the slow query in the database. With a database login in the cluster file, Rollcall names the PostgreSQL session.</source>
        <translation>Termine el bloqueo o la consulta lenta en la base de datos. Con credenciales de la base de datos en el archivo del clúster, Rollcall indica la sesión de PostgreSQL.</translation>
    </message>
    <message>
        <source>Find the client that leaves its connections open, or set an idle timeout on the server.</source>
        <translation>Busque el cliente que deja abiertas sus conexiones o fije un límite de inactividad en el servidor.</translation>
    </message>
    <message>
        <source>Restore the file store: its mount or its S3 endpoint is slow or hangs.</source>
        <translation>Restablezca el almacén de archivos: su montaje o su endpoint de S3 va lento o no responde.</translation>
    </message>
    <message>
        <source>Restore the mail server, or turn off email notifications until it is back.</source>
        <translation>Restablezca el servidor de correo o desactive las notificaciones por correo hasta que vuelva.</translation>
    </message>
    <message>
        <source>Restore the service that this function calls, or turn off the integration that uses it.</source>
        <translation>Restablezca el servicio al que llama esta función o desactive la integración que lo usa.</translation>
    </message>
    <message>
        <source>accompanying a request or a query</source>
        <translation>acompañando a una solicitud o consulta</translation>
    </message>
    <message>
        <source>serving WebSockets</source>
        <translation>atendiendo WebSockets</translation>
    </message>
    <message>
        <source>sleeping</source>
        <translation>en pausa</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>esperando</translation>
    </message>
    <message>
        <source>waiting for HTTP clients to send</source>
        <translation>esperando datos de clientes HTTP</translation>
    </message>
    <message>
        <source>waiting for a free database connection</source>
        <translation>esperando una conexión libre a la base de datos</translation>
    </message>
    <message>
        <source>waiting for a lock</source>
        <translation>esperando un bloqueo</translation>
    </message>
    <message>
        <source>waiting for a plugin to answer</source>
        <translation>esperando la respuesta de un plugin</translation>
    </message>
    <message>
        <source>waiting for an outgoing HTTP request</source>
        <translation>esperando una solicitud HTTP saliente</translation>
    </message>
    <message>
        <source>waiting for input or output</source>
        <translation>esperando entrada o salida</translation>
    </message>
    <message>
        <source>waiting for the WebSocket hub</source>
        <translation>esperando al hub de WebSocket</translation>
    </message>
    <message>
        <source>waiting for the database to answer</source>
        <translation>esperando la respuesta de la base de datos</translation>
    </message>
    <message>
        <source>waiting for the file store</source>
        <translation>esperando al almacén de archivos</translation>
    </message>
    <message>
        <source>waiting for the mail server</source>
        <translation>esperando al servidor de correo</translation>
    </message>
    <message>
        <source>waiting for work</source>
        <translation>esperando trabajo</translation>
    </message>
    <message>
        <source>waiting on a channel</source>
        <translation>esperando en un canal</translation>
    </message>
    <message>
        <source>waiting to connect to another server</source>
        <translation>esperando conectar con otro servidor</translation>
    </message>
    <message>
        <source>Users get errors: {failed} of the last {count} requests failed.</source>
        <translation>Los usuarios reciben errores: fallaron {failed} de las últimas {count} solicitudes.</translation>
    </message>
    <message>
        <source>Requests have failed; the next readings will show whether they still do.</source>
        <translation>Han fallado solicitudes; las próximas lecturas dirán si siguen fallando.</translation>
    </message>
    <message>
        <source>On {node}, give the plugins folder to {serviceUser}, and make sure that it is not mounted with noexec.</source>
        <translation>En {node}, asigne la carpeta de plugins a {serviceUser} y compruebe que no esté montada con noexec.</translation>
    </message>
    <message>
        <source>session {pid} blocks statements</source>
        <translation>la sesión {pid} bloquea sentencias</translation>
    </message>
    <message>
        <source>If it began with a change, undo that change. While users get errors from {node}, take it out of the proxy.</source>
        <translation>Si empezó con un cambio, deshágalo. Retire {node} del proxy mientras dé errores a los usuarios.</translation>
    </message>
    <message>
        <source>If it began with a change, undo that change. Otherwise suspect what the nodes share: the database, the file store or a plugin.</source>
        <translation>Si empezó con un cambio, deshágalo. Si no, sospeche de lo que comparten los nodos: la base de datos, el almacén de archivos o un plugin.</translation>
    </message>
    <message>
        <source>{nodes} cannot start: another program has port {logPort}</source>
        <translation>{nodes} no puede arrancar: otro programa ocupa el puerto {logPort}</translation>
    </message>
    <message>
        <source>between two dumps of {nodes}, those in {function} rose from {before} to {waiting}</source>
        <translation>entre dos volcados de {nodes}, su número en {function} subió de {before} a {waiting}</translation>
    </message>
    <message>
        <source>two dumps of {nodes} in a row show them in {function}</source>
        <translation>dos volcados seguidos de {nodes} las muestran en {function}</translation>
    </message>
    <message>
        <source>enable them on the server and open their port, where Go&apos;s pprof also serves goroutine dumps</source>
        <translation>actívelas en el servidor y abra su puerto, donde pprof de Go también ofrece volcados de goroutines</translation>
    </message>
    <message>
        <source>Set the variable {secret} before Rollcall starts.</source>
        <translation>Defina la variable {secret} antes de iniciar Rollcall.</translation>
    </message>
    <message>
        <source>Enter the value of {secret} in the window, under File &gt; Secrets.</source>
        <translation>Introduzca el valor de {secret} en la ventana, en Archivo &gt; Secretos.</translation>
    </message>
    <message>
        <source>Check that the keychain is running and unlocked, and that Rollcall may read it.</source>
        <translation>Compruebe que el llavero está activo y desbloqueado, y que Rollcall puede leerlo.</translation>
    </message>
    <message>
        <source>Restart a single server</source>
        <translation>Reiniciar un solo servidor</translation>
    </message>
    <message>
        <source>these parts of the database&apos;s status cannot be read: {parts}</source>
        <translation>estas partes del estado de la base de datos no se pueden leer: {parts}</translation>
    </message>
    <message>
        <source>The update job is done, but sidecars keep it from ending: {detail}</source>
        <translation>La tarea de actualización ha acabado, pero hay sidecars que le impiden finalizar: {detail}</translation>
    </message>
    <message>
        <source>{node} is waiting for its init container {name}.</source>
        <translation>{node} espera a su contenedor de inicialización {name}.</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Pasos</translation>
    </message>
    <message>
        <source>the consumer of the replication slot {name} is connected, but holds back {size} of WAL on {nodes}</source>
        <translation>el consumidor del slot de replicación {name} está conectado, pero retiene {size} de WAL en {nodes}</translation>
    </message>
    <message>
        <source>replication slot retains WAL</source>
        <translation>un slot de replicación retiene WAL</translation>
    </message>
    <message>
        <source>Find the consumer and see why it confirms nothing. If its tables rarely change, turn on its heartbeat.</source>
        <translation>Busque el consumidor y averigüe por qué no confirma nada. Si sus tablas cambian poco, active su heartbeat.</translation>
    </message>
    <message>
        <source>the pods&apos; WebSockets are not checked</source>
        <translation>no se comprueban los WebSockets de los pods</translation>
    </message>
    <message>
        <source>the init container {container} of {nodes} has not finished</source>
        <translation>el contenedor de inicialización {container} de {nodes} no ha terminado</translation>
    </message>
    <message>
        <source>sidecars keep the operator&apos;s update job from ending</source>
        <translation>hay sidecars que impiden finalizar la tarea de actualización del operador</translation>
    </message>
    <message>
        <source>Read what the init container is waiting for.</source>
        <translation>Lea a qué espera el contenedor de inicialización.</translation>
    </message>
    <message>
        <source>Stop the sidecars in the job&apos;s pod, or keep them out of the job. The migration itself is done.</source>
        <translation>Detenga los sidecars del pod de la tarea o exclúyalos de ella. La migración ya ha terminado.</translation>
    </message>
    <message>
        <source>To check them, run Rollcall where kubectl reaches the API server without a proxy, with the Role from the help.</source>
        <translation>Para comprobarlos, ejecute Rollcall donde kubectl llegue al servidor de API sin proxy, con el Role de la ayuda.</translation>
    </message>
    <message>
        <source>some parts cannot be read</source>
        <translation>algunas partes no se pueden leer</translation>
    </message>
    <message>
        <source>the unit of the replica lag is unknown</source>
        <translation>se desconoce la unidad del retraso de la réplica</translation>
    </message>
    <message>
        <source>add database.lagUnit to the cluster file</source>
        <translation>añada database.lagUnit al archivo del clúster</translation>
    </message>
    <message>
        <source>%1 is not a kubeconfig</source>
        <translation>%1 no es un kubeconfig</translation>
    </message>
    <message>
        <source>%1 is not valid YAML at line %2</source>
        <translation>%1 contiene YAML no válido en la línea %2</translation>
    </message>
    <message>
        <source>there is no context %1 in %2</source>
        <translation>no hay ningún contexto %1 en %2</translation>
    </message>
    <message>
        <source>the context %1 names no cluster with a server</source>
        <translation>el contexto %1 no indica ningún clúster con servidor</translation>
    </message>
    <message>
        <source>the secret address of the alert channel ({kind})</source>
        <translation>la dirección secreta del canal de alertas ({kind})</translation>
    </message>
    <message>
        <source>Are failovers of this database done by hand? If Patroni, repmgr, an operator or a cloud service manages it, abort and use that system&apos;s switchover.</source>
        <translation>¿La conmutación de esta base de datos se hace a mano? Si la gestiona Patroni, repmgr, un operador o un servicio en la nube, cancele y use la conmutación de ese sistema.</translation>
    </message>
    <message>
        <source>Try the port from here.
0: it is open, and a busy pooler may be keeping Rollcall waiting; 1 or 124: allow this computer in the server&apos;s firewall and listen_addresses, or set a jump host.</source>
        <translation>Pruebe el puerto desde aquí.
0: está abierto, y puede que un pooler saturado haga esperar a Rollcall; 1 o 124: permita este equipo en el cortafuegos del servidor y en listen_addresses, o indique un host de salto.</translation>
    </message>
    <message>
        <source>parts that cannot be read: {parts}</source>
        <translation>partes que no se pueden leer: {parts}</translation>
    </message>
    <message>
        <source>Failover: {nodes} now leads to a new primary</source>
        <translation>Conmutación por error: {nodes} apunta ahora a un nuevo primario</translation>
    </message>
    <message>
        <source>{step} Then look at {nodes} in the same way.</source>
        <translation>{step} Después, revise {nodes} de la misma forma.</translation>
    </message>
    <message>
        <source>If no primary comes back, fail over with {manager}. Do not promote a replica by hand.</source>
        <translation>Si no vuelve ningún primario, haga la conmutación con {manager}. No promueva una réplica a mano.</translation>
    </message>
    <message>
        <source>See in {manager} whether the server is restarting, failing over or out of storage.</source>
        <translation>Compruebe en {manager} si el servidor se está reiniciando, está conmutando o se ha quedado sin almacenamiento.</translation>
    </message>
    <message>
        <source>{step} Use the tools of {manager} for this.</source>
        <translation>{step} Use para ello las herramientas de {manager}.</translation>
    </message>
    <message>
        <source>{step} Replace ADMIN with the database&apos;s admin user.</source>
        <translation>{step} Sustituya ADMIN por el usuario administrador de la base de datos.</translation>
    </message>
    <message>
        <source>{step} Replace HOST and ADMIN with the database&apos;s address and admin user.</source>
        <translation>{step} Sustituya HOST y ADMIN por la dirección y el usuario administrador de la base de datos.</translation>
    </message>
    <message>
        <source>the check of {nodes} did not finish in time</source>
        <translation>la comprobación de {nodes} no terminó a tiempo</translation>
    </message>
    <message>
        <source>The readable settings differ only in each node&apos;s own addresses and folders. Secrets cannot be compared.</source>
        <translation>Los ajustes legibles solo difieren en las direcciones y carpetas propias de cada nodo. Los secretos no se pueden comparar.</translation>
    </message>
    <message>
        <source>The service on {node} is masked, so it could not be started again. Unmask it first: sudo systemctl unmask {service}</source>
        <translation>El servicio de {node} está enmascarado y no podría volver a iniciarse. Desenmascárelo primero: sudo systemctl unmask {service}</translation>
    </message>
    <message>
        <source>systemd cannot load the unit {service} on {node} ({state}), so it could not be started again. Repair the unit first.</source>
        <translation>systemd no puede cargar la unidad {service} en {node} ({state}) y no podría volver a iniciarla. Repare primero la unidad.</translation>
    </message>
    <message>
        <source>There will be downtime, because the nodes must not differ in {setting}. All users are cut off until the first node is back.</source>
        <translation>Habrá una interrupción, porque {setting} debe ser igual en todos los nodos. Todos los usuarios quedan desconectados hasta que vuelva el primer nodo.</translation>
    </message>
    <message>
        <source>There will be downtime: for a part of this procedure, all users are cut off.</source>
        <translation>Habrá una interrupción: todos los usuarios quedan desconectados durante parte de este procedimiento.</translation>
    </message>
    <message>
        <source>Clients see {settings}, so users&apos; apps may reload until all nodes have the change.</source>
        <translation>Los clientes ven {settings}, así que las aplicaciones de los usuarios pueden recargarse hasta que todos los nodos tengan el cambio.</translation>
    </message>
    <message>
        <source>{node} gets the configuration of {source}, and keeps its own name and addresses. Which settings differ cannot be seen from outside.</source>
        <translation>{node} recibe la configuración de {source} y conserva su nombre y sus direcciones. Desde fuera no se ve qué ajustes difieren.</translation>
    </message>
    <message>
        <source>{node} gets the configuration of {source}, and keeps its own name and addresses. They differ in {settings}.</source>
        <translation>{node} recibe la configuración de {source} y conserva su nombre y sus direcciones. Difieren en {settings}.</translation>
    </message>
    <message>
        <source>The command did not run, because the disk of {host} is full.</source>
        <translation>El comando no se ejecutó porque el disco de {host} está lleno.</translation>
    </message>
    <message>
        <source>The command did not run on {host}.</source>
        <translation>El comando no se ejecutó en {host}.</translation>
    </message>
    <message>
        <source>Compare the nodes&apos; settings. A variable in the service&apos;s environment overrides the file; after changing one, restart the node.</source>
        <translation>Compare los ajustes de los nodos. Una variable de entorno del servicio prevalece sobre el archivo; si cambia una, reinicie el nodo.</translation>
    </message>
    <message>
        <source>A variable in the environment overrides the configuration. The commands name each one with its file and line, but not its value. Correct it there on {nodes}, without restarting. After editing a unit, run sudo systemctl daemon-reload.</source>
        <translation>Una variable de entorno prevalece sobre la configuración. Los comandos indican cada una con su archivo y línea, pero sin su valor. Corríjala allí en {nodes}, sin reiniciar. Tras editar una unidad, ejecute sudo systemctl daemon-reload.</translation>
    </message>
    <message>
        <source>Change settings that are read only at startup, one server after the other</source>
        <translation>Cambiar ajustes que solo se leen al arrancar, servidor por servidor</translation>
    </message>
    <message>
        <source>Delete the prepared file on {nodes}.</source>
        <translation>Elimine el archivo preparado en {nodes}.</translation>
    </message>
    <message>
        <source>Give one server the configuration of its peers</source>
        <translation>Dar a un servidor la configuración de los demás</translation>
    </message>
    <message>
        <source>Look for variables that override the configuration</source>
        <translation>Buscar variables que prevalecen sobre la configuración</translation>
    </message>
    <message>
        <source>No output if there is none. A line with /proc means that the running server has the variable.</source>
        <translation>Sin salida si no hay ninguna. Una línea con /proc significa que el servidor en ejecución tiene la variable.</translation>
    </message>
    <message>
        <source>Prepare the new file for {nodes}</source>
        <translation>Preparar el nuevo archivo para {nodes}</translation>
    </message>
    <message>
        <source>Put the new file in place on {nodes}</source>
        <translation>Colocar el nuevo archivo en {nodes}</translation>
    </message>
    <message>
        <source>Put the old file back on {nodes} and restart Mattermost there. Users are cut off meanwhile.</source>
        <translation>Restaure el archivo anterior en {nodes} y reinicie allí Mattermost. Mientras tanto, los usuarios quedan desconectados.</translation>
    </message>
    <message>
        <source>The names of the settings that change. If {source} cannot log in to {nodes}, copy its file to ~/mattermost-peer.json yourself and run the rest.</source>
        <translation>Los nombres de los ajustes que cambian. Si {source} no puede iniciar sesión en {nodes}, copie usted su archivo a ~/mattermost-peer.json y ejecute el resto.</translation>
    </message>
    <message>
        <source>The settings come from {source}. The node keeps its own name and addresses, and nothing takes effect yet.</source>
        <translation>Los ajustes vienen de {source}. El nodo conserva su nombre y sus direcciones, y todavía no se aplica nada.</translation>
    </message>
    <message>
        <source>These settings are read only at startup: {keys}. Users are cut off until the server is back and the proxy uses it again.</source>
        <translation>Estos ajustes solo se leen al arrancar: {keys}. Los usuarios quedan desconectados hasta que el servidor vuelva y el proxy lo use de nuevo.</translation>
    </message>
    <message>
        <source>Users are already being served by {serving}.</source>
        <translation>Los usuarios ya son atendidos por {serving}.</translation>
    </message>
    <message>
        <source>Wait for {nodes}</source>
        <translation>Esperar a {nodes}</translation>
    </message>
    <message>
        <source>Was no variable named, or is each one now as it should be on {nodes}?</source>
        <translation>¿No se indicó ninguna variable, o ya son todas correctas en {nodes}?</translation>
    </message>
    <message>
        <source>Each node keeps its own name and addresses.</source>
        <translation>Cada nodo conserva su nombre y sus direcciones.</translation>
    </message>
    <message>
        <source>{peer} has changed to the configuration that {nodes} had already.</source>
        <translation>{peer} tiene ahora la configuración que ya había en {nodes}.</translation>
    </message>
    <message>
        <source>nginx drops idle WebSockets, because proxy_read_timeout is only {seconds} s</source>
        <translation>nginx corta los WebSockets inactivos porque proxy_read_timeout es de solo {seconds} s</translation>
    </message>
    <message>
        <source>nginx keeps idle WebSockets open for {seconds} s</source>
        <translation>nginx mantiene abiertos los WebSockets inactivos durante {seconds} s</translation>
    </message>
    <message>
        <source>Set proxy_read_timeout to 600s in the location for WebSockets, then reload nginx.</source>
        <translation>Ponga proxy_read_timeout en 600s en el bloque location de los WebSockets y recargue nginx.</translation>
    </message>
    <message>
        <source>locks were not checked: that needs database.name in the cluster file</source>
        <translation>no se comprobaron los bloqueos: hace falta database.name en el archivo del clúster</translation>
    </message>
    <message>
        <source>{connections} of the {most} connections allowed for {limitedName} are in use on {nodes}</source>
        <translation>{connections} de las {most} conexiones permitidas para {limitedName} están en uso en {nodes}</translation>
    </message>
    <message>
        <source>the proxy was not inspected, which needs ssh.proxy, rollcall trust and rules.investigate</source>
        <translation>no se inspeccionó el proxy, lo que requiere ssh.proxy, rollcall trust y rules.investigate</translation>
    </message>
    <message>
        <source>not everything could be read on the proxy ({reason})</source>
        <translation>no se pudo leer todo en el proxy ({reason})</translation>
    </message>
    <message>
        <source>the proxy&apos;s latest error: {error}</source>
        <translation>último error del proxy: {error}</translation>
    </message>
    <message>
        <source>the proxy&apos;s error log has no recent error</source>
        <translation>el registro de errores del proxy no tiene errores recientes</translation>
    </message>
    <message>
        <source>the proxy lists every node, and none as down</source>
        <translation>el proxy incluye todos los nodos y ninguno figura como caído</translation>
    </message>
    <message>
        <source>Some users are refused with HTTP 429.</source>
        <translation>Algunos usuarios son rechazados con HTTP 429.</translation>
    </message>
    <message>
        <source>Set ServiceSettings.TrustedProxyIPHeader to the header in which the proxy passes the client&apos;s address, such as X-Real-IP, and restart the nodes one by one. Without it, all users share one limit.</source>
        <translation>Indique en ServiceSettings.TrustedProxyIPHeader la cabecera en la que el proxy pasa la dirección del cliente, como X-Real-IP, y reinicie los nodos uno a uno. Si no, todos los usuarios comparten un límite.</translation>
    </message>
    <message>
        <source>If each client has its own limit, raise RateLimitSettings.PerSec and MaxBurst, and restart the nodes one by one.</source>
        <translation>Si cada cliente tiene su propio límite, aumente RateLimitSettings.PerSec y MaxBurst y reinicie los nodos uno a uno.</translation>
    </message>
    <message>
        <source>Mattermost&apos;s rate limit refuses requests to the users&apos; address</source>
        <translation>el límite de solicitudes de Mattermost rechaza accesos a la dirección de los usuarios</translation>
    </message>
    <message>
        <source>it is WSO2&apos;s stock certificate</source>
        <translation>es el certificado predeterminado de WSO2</translation>
    </message>
    <message>
        <source>it is WSO2&apos;s stock certificate; until it is replaced, set tls.pin to {pin}</source>
        <translation>es el certificado predeterminado de WSO2; hasta que lo sustituya, ponga en tls.pin {pin}</translation>
    </message>
    <message>
        <source>Replace WSO2&apos;s stock certificate, whose private key comes with every download. Put your own into a new keystore, name that in deployment.toml, and restart. Then update tls in the cluster file.</source>
        <translation>Sustituya el certificado predeterminado de WSO2, cuya clave privada viene en cada descarga. Ponga el suyo en un almacén de claves nuevo, indíquelo en deployment.toml y reinicie. Después actualice tls en el archivo del clúster.</translation>
    </message>
    <message>
        <source>Check which certificate the server presents.</source>
        <translation>Compruebe qué certificado presenta el servidor.</translation>
    </message>
    <message>
        <source>test files fail on {nodes}</source>
        <translation>la prueba de archivos falla en {nodes}</translation>
    </message>
    <message>
        <source>test files fail</source>
        <translation>falla la prueba de archivos</translation>
    </message>
    <message>
        <source>the last {failed} logins failed, and so did the server&apos;s own test</source>
        <translation>fallaron los últimos {failed} inicios de sesión, y también la prueba del propio servidor</translation>
    </message>
    <message>
        <source>the last {failed} attempts to use it failed</source>
        <translation>fallaron los últimos {failed} intentos de acceso</translation>
    </message>
    <message numerus="yes">
        <source>{clause}{cut}, so {unknown} is unknown</source>
        <translation>
            <numerusform>{clause}{cut}, por lo que se desconoce {unknown}</numerusform>
            <numerusform>{clause}{cut}, por lo que se desconocen {unknown}</numerusform>
        </translation>
    </message>
    <message>
        <source>the configuration hash differs on {nodes}{cut}, but all readable settings are equal: either a value differs that is masked or hidden from this token, or the hash only dates from a node&apos;s start, as it can before Mattermost 12.1</source>
        <translation>el hash de configuración difiere en {nodes}{cut}, pero todos los ajustes legibles son iguales: o difiere un valor enmascarado u oculto para este token, o el hash solo data del arranque de un nodo, como puede ocurrir antes de Mattermost 12.1</translation>
    </message>
    <message>
        <source>the configuration hash differs on {nodes}{cut}, but the readable settings differ only in each node&apos;s own addresses and folders: a masked value may differ too, or the hash only dates from a node&apos;s start, as it can before Mattermost 12.1</source>
        <translation>el hash de configuración difiere en {nodes}{cut}, pero los ajustes legibles solo difieren en las direcciones y carpetas propias de cada nodo: también puede diferir un valor enmascarado, o el hash solo data del arranque de un nodo, como puede ocurrir antes de Mattermost 12.1</translation>
    </message>
    <message>
        <source>the configuration hash differs on {nodes}{cut}, but all readable settings are equal: either a masked value differs, or the hash only dates from a node&apos;s start, as it can before Mattermost 12.1</source>
        <translation>el hash de configuración difiere en {nodes}{cut}, pero todos los ajustes legibles son iguales: o difiere un valor enmascarado, o el hash solo data del arranque de un nodo, como puede ocurrir antes de Mattermost 12.1</translation>
    </message>
    <message>
        <source>{nodes} have different client configurations{cut}, so browsers reload again and again</source>
        <translation>{nodes} tienen configuraciones de cliente distintas{cut}, por lo que los navegadores recargan sin parar</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has another client configuration than the other {count}{cut}, so browsers reload again and again</source>
        <translation>
            <numerusform>{nodes} no tiene la misma configuración de cliente que los otros {count}{cut}, por lo que los navegadores recargan sin parar</numerusform>
            <numerusform>{nodes} no tienen la misma configuración de cliente que los otros {count}{cut}, por lo que los navegadores recargan sin parar</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has another client configuration than {count} others{cut}, so browsers reload again and again</source>
        <translation>
            <numerusform>{nodes} no tiene la misma configuración de cliente que otros {count}{cut}, por lo que los navegadores recargan sin parar</numerusform>
            <numerusform>{nodes} no tienen la misma configuración de cliente que otros {count}{cut}, por lo que los navegadores recargan sin parar</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{lacking} lacks {items}</source>
        <translation>
            <numerusform>{lacking} no tiene {items}</numerusform>
            <numerusform>{lacking} no tienen {items}</numerusform>
        </translation>
    </message>
    <message>
        <source>only some nodes have {items}</source>
        <translation>solo algunos nodos tienen {items}</translation>
    </message>
    <message>
        <source>the database server {nodes} is down: {reason}; {primary} is the primary now</source>
        <translation>el servidor de base de datos {nodes} está caído: {reason}; ahora el primario es {primary}</translation>
    </message>
    <message>
        <source>the database has no primary: {demoted} was the primary and is now a read-only replica</source>
        <translation>la base de datos no tiene primario: {demoted} lo era y ahora es una réplica de solo lectura</translation>
    </message>
    <message>
        <source>the database replica {replica} has paused its replay{cut}, so reads from it are outdated</source>
        <translation>la réplica {replica} ha pausado su reproducción{cut}, así que sus lecturas están desfasadas</translation>
    </message>
    <message>
        <source>the role {limitedName} has reached its connection limit on {nodes}</source>
        <translation>el rol {limitedName} ha alcanzado su límite de conexiones en {nodes}</translation>
    </message>
    <message>
        <source>the database {limitedName} has reached its connection limit on {nodes}</source>
        <translation>la base de datos {limitedName} ha alcanzado su límite de conexiones en {nodes}</translation>
    </message>
    <message>
        <source>all {most} connections of the database pool {name} are in use on {nodes}{cut}, and requests wait</source>
        <translation>las {most} conexiones del pool {name} están en uso en {nodes}{cut} y hay solicitudes esperando</translation>
    </message>
    <message>
        <source>Check Patroni and its store, such as etcd. Adjust the file&apos;s path if yours differs.
Errors and no table: repair the store, because without it Patroni demotes the primary and cannot fail over; Maintenance mode: Patroni is paused; a member is missing: start Patroni there.</source>
        <translation>Revise Patroni y su almacén de configuración, como etcd. Ajuste la ruta del archivo si hace falta.
Errores y ninguna tabla: repare el almacén, porque sin él Patroni degrada el primario y no puede conmutar; Maintenance mode: Patroni está en pausa; falta un miembro: inicie Patroni allí.</translation>
    </message>
    <message>
        <source>If the store works and no primary comes back, fail over with Patroni. Do not promote a replica by hand.</source>
        <translation>Si el almacén funciona y no vuelve ningún primario, haga la conmutación con Patroni. No promueva una réplica a mano.</translation>
    </message>
    <message>
        <source>See whether Patroni has {primary} as its leader. Adjust the file&apos;s path if yours differs.
{node} is missing: start Patroni there, not PostgreSQL, and it rejoins as a replica; stopped or start failed: read Patroni&apos;s log there.</source>
        <translation>Compruebe si {primary} es el líder en Patroni. Ajuste la ruta del archivo si hace falta.
Falta {node}: inicie allí Patroni, no PostgreSQL, y volverá como réplica; stopped o start failed: lea allí el registro de Patroni.</translation>
    </message>
    <message>
        <source>Point all nodes to {primary}. Do not start {node} before it is rebuilt as a replica, or there will be two primaries.</source>
        <translation>Apunte todos los nodos a {primary}. No inicie {node} antes de rehacerlo como réplica, o habrá dos primarios.</translation>
    </message>
    <message>
        <source>If it is delayed on purpose, add its address or application_name to database.delayedReplicas.</source>
        <translation>Si el retraso es intencionado, añada su dirección o su application_name a database.delayedReplicas.</translation>
    </message>
    <message>
        <source>Lower the nodes&apos; pool sizes, or change the limit on the primary. That needs no restart; -1 removes it.</source>
        <translation>Reduzca los pools de los nodos, o cambie el límite en el primario. Esto no requiere reiniciar; -1 lo elimina.</translation>
    </message>
    <message>
        <source>the search engine is not in use on {nodes}{cut}, so searches fall back to the database</source>
        <translation>el motor de búsqueda no se usa en {nodes}{cut}, así que las búsquedas recurren a la base de datos</translation>
    </message>
    <message>
        <source>Find who sends them in the proxy&apos;s access log. Stop that client, or revoke its token.</source>
        <translation>Busque quién las envía en el registro de acceso del proxy. Detenga ese cliente o revoque su token.</translation>
    </message>
    <message>
        <source>If the requests are wanted, limit their rate or add capacity.</source>
        <translation>Si las solicitudes son legítimas, limite su frecuencia o amplíe la capacidad.</translation>
    </message>
    <message>
        <source>the cluster is overloaded by requests for {name}</source>
        <translation>el clúster está sobrecargado por solicitudes de {name}</translation>
    </message>
    <message>
        <source>overloaded</source>
        <translation>sobrecargado</translation>
    </message>
    <message>
        <source>there are {ratio} times as many as before, and each takes {ms}</source>
        <translation>se han multiplicado por {ratio}, y cada una tarda {ms}</translation>
    </message>
    <message>
        <source>{nodes} dropped gossip messages{cut}, because too many came at once</source>
        <translation>se descartaron mensajes de gossip en {nodes}{cut} porque llegaron demasiados a la vez</translation>
    </message>
    <message>
        <source>the cluster is split: {one} on one side, {other} on the other{cut}, and each side elects its own leader and runs the scheduled jobs</source>
        <translation>el clúster está dividido: {one} por un lado y {other} por otro{cut}; cada lado elige su propio líder y ejecuta las tareas programadas</translation>
    </message>
    <message>
        <source>{node} is split off from {others}: it sees nobody, nobody sees it{cut}, and it elects itself leader and runs the scheduled jobs a second time</source>
        <translation>{node} está aislado de {others}: no ve a nadie, nadie lo ve{cut}, se elige líder y ejecuta por duplicado las tareas programadas</translation>
    </message>
    <message>
        <source>the proxy answers HTTP {status}{cut}, and no node made that answer</source>
        <translation>el proxy responde HTTP {status}{cut}, y esa respuesta no procede de ningún nodo</translation>
    </message>
    <message>
        <source>{failed} of {connections} requests through the proxy failed with HTTP {status}{cut}, and no node made that answer</source>
        <translation>hubo un error HTTP {status} en {failed} de {connections} solicitudes por el proxy{cut}, y esa respuesta no procede de ningún nodo</translation>
    </message>
    <message>
        <source>browsers&apos; WebSockets are refused{cut}, because their origin {origin} is not the servers&apos; SiteURL {siteUrl}</source>
        <translation>se rechazan los WebSockets de los navegadores{cut} porque su origen {origin} no es la SiteURL {siteUrl} de los servidores</translation>
    </message>
    <message>
        <source>the proxy&apos;s setting {setting} harms users</source>
        <translation>el ajuste {setting} del proxy perjudica a los usuarios</translation>
    </message>
    <message>
        <source>wrong setting</source>
        <translation>ajuste incorrecto</translation>
    </message>
    <message>
        <source>Address: {address}</source>
        <translation>Dirección: {address}</translation>
    </message>
    <message>
        <source>It fails on {nodes}.</source>
        <translation>Falla en {nodes}.</translation>
    </message>
    <message>
        <source>It worked when it was last used on {nodes}.</source>
        <translation>Funcionó la última vez que se usó en {nodes}.</translation>
    </message>
    <message>
        <source>Its latest job or probe succeeded.</source>
        <translation>Su última tarea o sonda terminó bien.</translation>
    </message>
    <message>
        <source>No node has recently shown whether it works, and Rollcall does not connect to it itself.</source>
        <translation>Ningún nodo ha mostrado últimamente si funciona, y Rollcall no se conecta directamente.</translation>
    </message>
    <message>
        <source>Its failures show in the nodes&apos; logs.</source>
        <translation>Sus fallos aparecen en los registros de los nodos.</translation>
    </message>
    <message>
        <source>{part} is slow on {nodes}</source>
        <translation>{part} responde con lentitud en {nodes}</translation>
    </message>
    <message>
        <source>{part} failed on {nodes}</source>
        <translation>{part} falló en {nodes}</translation>
    </message>
    <message>
        <source>{part} fails on {nodes}</source>
        <translation>{part} falla en {nodes}</translation>
    </message>
    <message>
        <source>{part} is slow</source>
        <translation>{part} responde con lentitud</translation>
    </message>
    <message>
        <source>{part} at {address}</source>
        <translation>{part} en {address}</translation>
    </message>
    <message>
        <source>this is over, because the readiness check passes on {nodes}</source>
        <translation>ya no ocurre, porque la comprobación de disponibilidad es correcta en {nodes}</translation>
    </message>
    <message>
        <source>A provider runs {partAddress}. Check that your firewall or outgoing proxy lets the nodes reach it, then the provider&apos;s status page.</source>
        <translation>Un proveedor gestiona {partAddress}. Compruebe que su cortafuegos o proxy de salida deja pasar a los nodos y consulte la página de estado del proveedor.</translation>
    </message>
    <message>
        <source>Bring back the service behind this endpoint, or correct its address. The server has suspended the endpoint, and tries it again by itself.</source>
        <translation>Restablezca el servicio de este endpoint o corrija su dirección. El servidor lo ha suspendido y volverá a intentarlo por sí solo.</translation>
    </message>
    <message>
        <source>Bring the replica back, or take it out of SqlSettings.DataSourceReplicas. Until then the other database servers answer its queries.</source>
        <translation>Restablezca la réplica o quítela de SqlSettings.DataSourceReplicas. Mientras tanto, los demás servidores de base de datos atienden sus consultas.</translation>
    </message>
    <message>
        <source>Check EmailSettings.PushNotificationServer, and that the nodes reach it. If you run the push proxy yourself, read its log.</source>
        <translation>Compruebe EmailSettings.PushNotificationServer y que los nodos llegan a él. Si gestiona usted el proxy push, lea su registro.</translation>
    </message>
    <message>
        <source>Check that Redis runs, and read its log. Restart no node until it works: a node cannot start without it.</source>
        <translation>Compruebe que Redis está en marcha y lea su registro. No reinicie ningún nodo hasta que funcione: no puede arrancar sin Redis.</translation>
    </message>
    <message>
        <source>Check that the S3 service runs and that the nodes reach it. Then check the key and the bucket under System Console &gt; Environment &gt; File Storage.</source>
        <translation>Compruebe que el servicio S3 funciona y que los nodos llegan a él. Después revise la clave y el bucket en System Console &gt; Environment &gt; File Storage.</translation>
    </message>
    <message>
        <source>Check that the nodes reach the provider, and that the client&apos;s secret has not expired.</source>
        <translation>Compruebe que los nodos llegan al proveedor y que el secreto del cliente no ha caducado.</translation>
    </message>
    <message>
        <source>Check that the service at {partAddress} runs, and that no firewall blocks the nodes. If it has moved, correct {addressSetting}.</source>
        <translation>Compruebe que el servicio en {partAddress} funciona y que ningún cortafuegos bloquea los nodos. Si ha cambiado de dirección, corrija {addressSetting}.</translation>
    </message>
    <message>
        <source>Check the load on the storage, and the network between it and the nodes. Restarting a node does not help.</source>
        <translation>Revise la carga del almacenamiento y la red que lo une a los nodos. Reiniciar un nodo no ayuda.</translation>
    </message>
    <message>
        <source>Check {loginSetting}. The key must be allowed to list the bucket, and to read, write and delete its objects.</source>
        <translation>Revise {loginSetting}. La clave debe poder listar el bucket y leer, escribir y borrar sus objetos.</translation>
    </message>
    <message>
        <source>Clair</source>
        <translation>Clair</translation>
    </message>
    <message>
        <source>Collect a bundle before the restart, which destroys the evidence.</source>
        <translation>Recopile un paquete de diagnóstico antes del reinicio, que borra las pruebas.</translation>
    </message>
    <message>
        <source>Correct FileSettings.AmazonS3Bucket and AmazonS3Region, or restore that bucket.</source>
        <translation>Corrija FileSettings.AmazonS3Bucket y AmazonS3Region, o restaure ese bucket.</translation>
    </message>
    <message>
        <source>Correct the name in {addressSetting}, or the nodes&apos; DNS.</source>
        <translation>Corrija el nombre en {addressSetting} o el DNS de los nodos.</translation>
    </message>
    <message>
        <source>Correct {loginSetting}. If they are right, check whether that account is locked or has expired.</source>
        <translation>Corrija {loginSetting}. Si los datos son correctos, compruebe si la cuenta está bloqueada o ha caducado.</translation>
    </message>
    <message>
        <source>Create this user and group, or correct them in the unit.</source>
        <translation>Cree este usuario y este grupo, o corríjalos en la unidad.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Base de datos</translation>
    </message>
    <message>
        <source>Docker could not start the container</source>
        <translation>Docker no pudo iniciar el contenedor</translation>
    </message>
    <message>
        <source>Docker on {node} reports: {error}</source>
        <translation>Docker informa en {node}: {error}</translation>
    </message>
    <message>
        <source>Enable and start the service, unless it was disabled on purpose.</source>
        <translation>Habilite e inicie el servicio, salvo que se haya deshabilitado a propósito.</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>Endpoint</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Archivos</translation>
    </message>
    <message>
        <source>Find the server&apos;s name in this list, and correct install.service in the cluster file.</source>
        <translation>Busque el nombre del servidor en esta lista y corrija install.service en el archivo del clúster.</translation>
    </message>
    <message>
        <source>Find the unit that failed, and repair it.</source>
        <translation>Busque la unidad que falló y repárela.</translation>
    </message>
    <message>
        <source>Fix what made it fail, if anything did. Then clear the start limit and start the server.</source>
        <translation>Corrija la causa del fallo, si la hay. Después restablezca el límite de inicios e inicie el servidor.</translation>
    </message>
    <message>
        <source>Free disk space on the search engine&apos;s servers, then check that its indexes can be written again.</source>
        <translation>Libere espacio en los servidores del motor de búsqueda y compruebe que se puede volver a escribir en sus índices.</translation>
    </message>
    <message>
        <source>Gitaly</source>
        <translation>Gitaly</translation>
    </message>
    <message>
        <source>HAProxy has run out of connections: maxconn is {limit}</source>
        <translation>HAProxy se ha quedado sin conexiones: maxconn es {limit}</translation>
    </message>
    <message>
        <source>If it hangs, collect a bundle, and then restart it.</source>
        <translation>Si está colgado, recopile un paquete de diagnóstico y reinícielo.</translation>
    </message>
    <message>
        <source>If such uploads are wanted, raise client_max_body_size, then reload nginx.</source>
        <translation>Si desea permitir esas subidas, aumente client_max_body_size y recargue nginx.</translation>
    </message>
    <message>
        <source>In the proxy&apos;s server line for {instance}, change port {wrongPort} to {rightPort}. Then reload the proxy.</source>
        <translation>En la línea server del proxy para {instance}, cambie el puerto {wrongPort} por {rightPort}. Después recargue el proxy.</translation>
    </message>
    <message>
        <source>LDAP</source>
        <translation>LDAP</translation>
    </message>
    <message>
        <source>Mail</source>
        <translation>Correo</translation>
    </message>
    <message>
        <source>Not every node reports this. Check that {partAddress} is up, then compare {addressSetting}, the firewall and the route on {node} with those on {peer}.</source>
        <translation>No todos los nodos lo notifican. Compruebe que {partAddress} funciona y compare {addressSetting}, el cortafuegos y la ruta de {node} con los de {peer}.</translation>
    </message>
    <message>
        <source>Once the cause is fixed, start the server.</source>
        <translation>Una vez corregida la causa, inicie el servidor.</translation>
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
        <translation>Suba su límite de memoria de {limit}: MemoryMax en una unidad, mem_limit en un contenedor.</translation>
    </message>
    <message>
        <source>Raise maxconn in haproxy.cfg, then reload HAProxy. Each WebSocket keeps a connection open.</source>
        <translation>Aumente maxconn en haproxy.cfg y recargue HAProxy. Cada WebSocket mantiene una conexión abierta.</translation>
    </message>
    <message>
        <source>Raise the limit to at least 65536: LimitNOFILE in a unit, ulimits for a container. If it is that high already, the server leaks connections.</source>
        <translation>Suba el límite al menos a 65536: LimitNOFILE en una unidad, ulimits en un contenedor. Si ya es tan alto, el servidor tiene una fuga de conexiones.</translation>
    </message>
    <message>
        <source>Raise worker_connections in nginx.conf, and worker_rlimit_nofile with it, then reload nginx. Each WebSocket takes two connections.</source>
        <translation>Aumente worker_connections junto con worker_rlimit_nofile en nginx.conf y recargue nginx. Cada WebSocket ocupa dos conexiones.</translation>
    </message>
    <message>
        <source>Redis</source>
        <translation>Redis</translation>
    </message>
    <message>
        <source>Registry</source>
        <translation>Registro</translation>
    </message>
    <message>
        <source>Renew the certificate of {partAddress}, or add its CA to the nodes&apos; trust store. It must list the name in {addressSetting}.</source>
        <translation>Renueve el certificado de {partAddress} o añada su CA al almacén de confianza de los nodos. Debe incluir el nombre de {addressSetting}.</translation>
    </message>
    <message>
        <source>Replica</source>
        <translation>Réplica</translation>
    </message>
    <message>
        <source>Restart the server. This cuts its users off.</source>
        <translation>Reinicie el servidor. Esto desconecta a sus usuarios.</translation>
    </message>
    <message>
        <source>Resume the container, unless it was paused on purpose.</source>
        <translation>Reanude el contenedor, salvo que se haya pausado a propósito.</translation>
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
        <translation>Búsqueda</translation>
    </message>
    <message>
        <source>Set client_max_body_size to {size}M, Mattermost&apos;s maximum file size, then reload nginx.</source>
        <translation>Ponga client_max_body_size en {size}M, el tamaño máximo de archivo de Mattermost, y recargue nginx.</translation>
    </message>
    <message>
        <source>Set worker_rlimit_nofile in nginx.conf to twice worker_connections, then reload nginx.</source>
        <translation>Ponga worker_rlimit_nofile al doble de worker_connections en nginx.conf y recargue nginx.</translation>
    </message>
    <message>
        <source>Sign-on</source>
        <translation>SSO</translation>
    </message>
    <message>
        <source>Start the server with its script in {installPath}/bin, unless it was stopped on purpose.</source>
        <translation>Inicie el servidor con su script de {installPath}/bin, salvo que se haya detenido a propósito.</translation>
    </message>
    <message>
        <source>Start the service at {partAddress}. If it has moved, correct {addressSetting}.</source>
        <translation>Inicie el servicio en {partAddress}. Si ha cambiado de dirección, corrija {addressSetting}.</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy, so that no more users are sent to it.</source>
        <translation>Saque {node} del proxy para que no reciba más usuarios.</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy, unless only this computer cannot reach it.</source>
        <translation>Saque {node} del proxy, salvo que solo este equipo no pueda acceder a él.</translation>
    </message>
    <message>
        <source>Test the connection under System Console &gt; Authentication &gt; AD/LDAP, and correct what it names.</source>
        <translation>Pruebe la conexión en System Console &gt; Authentication &gt; AD/LDAP y corrija el error indicado.</translation>
    </message>
    <message>
        <source>The service runs, so see where it listens.
Another port, or only 127.0.0.1: correct its settings or the node&apos;s url; nowhere: it is still starting; the right address: a firewall rejects the connection.</source>
        <translation>El servicio se ejecuta, así que compruebe dónde escucha.
Otro puerto, o solo 127.0.0.1: corrija sus ajustes o la url del nodo; en ninguna parte: aún se está iniciando; la dirección correcta: un cortafuegos rechaza la conexión.</translation>
    </message>
    <message>
        <source>To let Rollcall read the journal, add its ssh user to the group systemd-journal.</source>
        <translation>Para que Rollcall pueda leer el journal, añada su usuario de ssh al grupo systemd-journal.</translation>
    </message>
    <message>
        <source>Traffic manager</source>
        <translation>Traffic Manager</translation>
    </message>
    <message>
        <source>Unmask and start the service, unless it was masked on purpose.</source>
        <translation>Desenmascare e inicie el servicio, salvo que se haya enmascarado a propósito.</translation>
    </message>
    <message>
        <source>Wait until systemd ends it, or kill it now, which loses its unfinished work.</source>
        <translation>Espere a que systemd lo termine, o termínelo ahora y perderá su trabajo en curso.</translation>
    </message>
    <message>
        <source>Wait, because a restart would begin any migration again. If it takes too long, find out what its last step waits for.</source>
        <translation>Espere, porque un reinicio repetiría cualquier migración. Si tarda demasiado, averigüe a qué espera su último paso.</translation>
    </message>
    <message>
        <source>Wait: it logs little while it starts, and opens this port last.</source>
        <translation>Espere: registra poco durante el inicio y abre este puerto al final.</translation>
    </message>
    <message>
        <source>a request was larger than client_max_body_size</source>
        <translation>una solicitud superó client_max_body_size</translation>
    </message>
    <message>
        <source>a unit that the service needs has failed</source>
        <translation>falló una unidad que el servicio necesita</translation>
    </message>
    <message>
        <source>a web service is not running</source>
        <translation>un servicio web no está en ejecución</translation>
    </message>
    <message>
        <source>nginx has run out of connections</source>
        <translation>nginx se ha quedado sin conexiones</translation>
    </message>
    <message>
        <source>nginx has run out of connections: worker_connections is {limit}</source>
        <translation>nginx se ha quedado sin conexiones: worker_connections es {limit}</translation>
    </message>
    <message>
        <source>nginx has run out of file descriptors</source>
        <translation>nginx se ha quedado sin descriptores de archivo</translation>
    </message>
    <message>
        <source>nginx refuses uploads, because client_max_body_size is too low</source>
        <translation>nginx rechaza subidas porque client_max_body_size es demasiado bajo</translation>
    </message>
    <message>
        <source>no server runs from {path} on {node}</source>
        <translation>ningún servidor se ejecuta desde {path} en {node}</translation>
    </message>
    <message>
        <source>systemd gave up after too many starts</source>
        <translation>systemd desistió tras demasiados inicios</translation>
    </message>
    <message>
        <source>the LDAP server</source>
        <translation>el servidor LDAP</translation>
    </message>
    <message>
        <source>the S3 file store</source>
        <translation>el almacén S3</translation>
    </message>
    <message>
        <source>the SAML login</source>
        <translation>el inicio de sesión SAML</translation>
    </message>
    <message>
        <source>the container is paused</source>
        <translation>el contenedor está en pausa</translation>
    </message>
    <message>
        <source>the database</source>
        <translation>la base de datos</translation>
    </message>
    <message>
        <source>the database replica</source>
        <translation>la réplica</translation>
    </message>
    <message>
        <source>the endpoint</source>
        <translation>el endpoint</translation>
    </message>
    <message>
        <source>the file store</source>
        <translation>el almacén de archivos</translation>
    </message>
    <message>
        <source>the journal of {node} was not read: it is empty, or the ssh user may not read it</source>
        <translation>no se leyó el journal de {node}: está vacío o el usuario de ssh no puede leerlo</translation>
    </message>
    <message>
        <source>the kernel log of {node} shows no out-of-memory kill, but may not cover the last 30 minutes</source>
        <translation>el registro del kernel de {node} no muestra procesos terminados por falta de memoria, pero quizá no abarque los últimos 30 minutos</translation>
    </message>
    <message>
        <source>the mail server</source>
        <translation>el servidor de correo</translation>
    </message>
    <message>
        <source>the plugin</source>
        <translation>el plugin</translation>
    </message>
    <message>
        <source>the process</source>
        <translation>el proceso</translation>
    </message>
    <message>
        <source>the process hangs</source>
        <translation>el proceso está colgado</translation>
    </message>
    <message>
        <source>the process hangs, or a firewall blocks its port</source>
        <translation>el proceso está colgado o un cortafuegos bloquea su puerto</translation>
    </message>
    <message>
        <source>the process has reached its limit of open files</source>
        <translation>el proceso alcanzó su límite de archivos abiertos</translation>
    </message>
    <message>
        <source>the product&apos;s own services</source>
        <translation>los servicios del producto</translation>
    </message>
    <message>
        <source>the proxy has the wrong port for {instance}: {wrongPort} instead of {rightPort}</source>
        <translation>el proxy tiene un puerto incorrecto para {instance}: {wrongPort} en lugar de {rightPort}</translation>
    </message>
    <message>
        <source>the push proxy</source>
        <translation>el proxy push</translation>
    </message>
    <message>
        <source>the registry</source>
        <translation>el registro</translation>
    </message>
    <message>
        <source>the search engine</source>
        <translation>el motor de búsqueda</translation>
    </message>
    <message>
        <source>the server is not running</source>
        <translation>el servidor no está en ejecución</translation>
    </message>
    <message>
        <source>the server is still starting</source>
        <translation>el servidor aún se está iniciando</translation>
    </message>
    <message>
        <source>the server is still stopping</source>
        <translation>el servidor aún se está deteniendo</translation>
    </message>
    <message>
        <source>the server on {node} has {open} files open, and its limit is {most}</source>
        <translation>el servidor de {node} tiene {open} archivos abiertos y su límite es {most}</translation>
    </message>
    <message>
        <source>the server ran out of memory</source>
        <translation>el servidor se quedó sin memoria</translation>
    </message>
    <message>
        <source>the server&apos;s process on {node} has been running for {age}</source>
        <translation>el proceso del servidor de {node} lleva {age} en ejecución</translation>
    </message>
    <message>
        <source>the service is masked</source>
        <translation>el servicio está enmascarado</translation>
    </message>
    <message>
        <source>the service is stopped, and not enabled at boot</source>
        <translation>el servicio está detenido y no está habilitado en el arranque</translation>
    </message>
    <message>
        <source>the service on {node} has been starting since {started} (automatic restarts: {restarts})</source>
        <translation>el servicio de {node} se está iniciando desde {started} (reinicios automáticos: {restarts})</translation>
    </message>
    <message>
        <source>the service on {node} is in the state {state} (killed by {signal}, automatic restarts: {restarts})</source>
        <translation>el servicio de {node} está en estado {state} (terminado por {signal}, reinicios automáticos: {restarts})</translation>
    </message>
    <message>
        <source>the service on {node} may use at most {limit} of memory</source>
        <translation>el servicio de {node} puede usar como máximo {limit} de memoria</translation>
    </message>
    <message>
        <source>the sign-on provider</source>
        <translation>el proveedor de identidad</translation>
    </message>
    <message>
        <source>the traffic manager</source>
        <translation>el Traffic Manager</translation>
    </message>
    <message>
        <source>the unit file is invalid</source>
        <translation>el archivo de unidad no es válido</translation>
    </message>
    <message>
        <source>the unit&apos;s user or group does not exist</source>
        <translation>el usuario o el grupo de la unidad no existe</translation>
    </message>
    <message>
        <source>there is no container</source>
        <translation>no hay ningún contenedor</translation>
    </message>
    <message>
        <source>these services are down on {node}: {down}</source>
        <translation>estos servicios están detenidos en {node}: {down}</translation>
    </message>
    <message>
        <source>these services run on {node}: {up}</source>
        <translation>estos servicios se ejecutan en {node}: {up}</translation>
    </message>
    <message>
        <source>{node} has no container named {service}</source>
        <translation>{node} no tiene ningún contenedor llamado {service}</translation>
    </message>
    <message>
        <source>{node} has no unit named {service}</source>
        <translation>{node} no tiene ninguna unidad llamada {service}</translation>
    </message>
    <message>
        <source>{part} cannot be reached</source>
        <translation>{part} no está accesible</translation>
    </message>
    <message>
        <source>{part} denies access</source>
        <translation>{part} deniega el acceso</translation>
    </message>
    <message>
        <source>{part} does not answer</source>
        <translation>{part} no responde</translation>
    </message>
    <message>
        <source>{part} does not have the bucket</source>
        <translation>{part} no tiene el bucket</translation>
    </message>
    <message>
        <source>{part} has a certificate that the nodes do not accept</source>
        <translation>{part} tiene un certificado que los nodos rechazan</translation>
    </message>
    <message>
        <source>{part} has a name that does not resolve</source>
        <translation>{part} tiene un nombre que no se resuelve</translation>
    </message>
    <message>
        <source>{part} is full</source>
        <translation>{part} no tiene espacio</translation>
    </message>
    <message>
        <source>{part} refuses connections</source>
        <translation>{part} rechaza las conexiones</translation>
    </message>
    <message>
        <source>{part} refuses the user or password</source>
        <translation>{part} rechaza el usuario o la contraseña</translation>
    </message>
    <message>
        <source>Compare {addressSetting}, the firewall and the route on {node} with those on {peer}, which does not report this.</source>
        <translation>Compare {addressSetting}, el cortafuegos y la ruta de {node} con los de {peer}, que no notifica este problema.</translation>
    </message>
    <message>
        <source>the server on {node} uses {share} of one CPU core</source>
        <translation>el servidor de {node} usa el {share} de un núcleo de CPU</translation>
    </message>
    <message>
        <source>database queries do not account for the extra time</source>
        <translation>las consultas a la base de datos no explican la demora</translation>
    </message>
    <message>
        <source>the usual successes are missing, although the nodes count few or no server errors for it</source>
        <translation>faltan los intentos correctos habituales, aunque los nodos apenas cuentan errores de servidor</translation>
    </message>
    <message>
        <source>still working: {activities}</source>
        <translation>sigue funcionando: {activities}</translation>
    </message>
    <message>
        <source>a statement on {node} ran for at least {duration} (sessions: {count}): {statement}</source>
        <translation>una sentencia en {node} se ejecutó durante al menos {duration} (sesiones: {count}): {statement}</translation>
    </message>
    <message>
        <source>Users get errors: the logs show failed requests.</source>
        <translation>Los usuarios reciben errores: los registros muestran solicitudes fallidas.</translation>
    </message>
    <message>
        <source>Some test requests to the users&apos; address get a wrong answer.</source>
        <translation>Algunas solicitudes de prueba a la dirección de los usuarios reciben una respuesta incorrecta.</translation>
    </message>
    <message>
        <source>{loss} on {nodes}</source>
        <translation>{loss} en {nodes}</translation>
    </message>
    <message>
        <source>The impact on users is unknown: “{activity}” has not worked as usual lately.</source>
        <translation>Se desconoce el impacto en los usuarios: «{activity}» no ha funcionado como de costumbre últimamente.</translation>
    </message>
    <message>
        <source>The impact on users is unknown: there are no mediation errors, but a backend&apos;s errors are not counted.</source>
        <translation>Se desconoce el impacto en los usuarios: no hay errores de mediación, pero los de un backend no se cuentan.</translation>
    </message>
    <message>
        <source>{timer} takes {timerMs} in the database</source>
        <translation>{timer} tarda {timerMs} en la base de datos</translation>
    </message>
    <message>
        <source>Look at that query in the database. The usual causes are a lock, a missing index and outdated statistics.</source>
        <translation>Examine esa consulta en la base de datos. Las causas habituales son un bloqueo, la falta de un índice o estadísticas desactualizadas.</translation>
    </message>
    <message>
        <source>database queries of all kinds take longer</source>
        <translation>las consultas de todo tipo tardan más</translation>
    </message>
    <message>
        <source>Check the processors and disks of the database server, the network to it, and the load of the nodes&apos; own machines.</source>
        <translation>Revise los procesadores y discos del servidor de base de datos, la red hasta él y la carga de las máquinas de los nodos.</translation>
    </message>
    <message>
        <source>its query takes {timerMs} in the search engine or the database</source>
        <translation>su consulta tarda {timerMs} en el motor de búsqueda o la base de datos</translation>
    </message>
    <message>
        <source>Check the health and load of the search engine. While it fails, the database answers in its place.</source>
        <translation>Revise el estado y la carga del motor de búsqueda. Mientras falla, la base de datos responde en su lugar.</translation>
    </message>
    <message>
        <source>plugin {timerOf} takes {timerMs}{cut} in {timer}</source>
        <translation>el plugin {timerOf} tarda {timerMs}{cut} en {timer}</translation>
    </message>
    <message>
        <source>Check the service that this plugin calls, or disable the plugin until it is fixed.</source>
        <translation>Revise el servicio al que llama este plugin, o desactive el plugin hasta que se corrija.</translation>
    </message>
    <message>
        <source>Redis answers slowly</source>
        <translation>Redis responde con lentitud</translation>
    </message>
    <message>
        <source>Check the load of Redis, and the network to it.</source>
        <translation>Revise la carga de Redis y la red hasta él.</translation>
    </message>
    <message>
        <source>the file store answers slowly</source>
        <translation>el almacén de archivos responde con lentitud</translation>
    </message>
    <message>
        <source>Check the load of the file store, and the network to it.</source>
        <translation>Revise la carga del almacén de archivos y la red hasta él.</translation>
    </message>
    <message>
        <source>requests are slow</source>
        <translation>las solicitudes son lentas</translation>
    </message>
    <message>
        <source>{failed} of the last {attempts} attempts failed</source>
        <translation>fallaron {failed} de los últimos {attempts} intentos</translation>
    </message>
    <message>
        <source>it takes {ms} on average, instead of {usualMs}</source>
        <translation>se tarda {ms} de media, en lugar de {usualMs}</translation>
    </message>
    <message>
        <source>it takes {ms} on average</source>
        <translation>se tarda {ms} de media</translation>
    </message>
    <message>
        <source>It works on other nodes. Take {node} out of the proxy, then compare its settings, mounts and network with theirs.</source>
        <translation>En otros nodos funciona. Saque {node} del proxy y compare sus ajustes, montajes y red con los de ellos.</translation>
    </message>
    <message>
        <source>Try it as a user would, and read the message and the node&apos;s log. If it began with a change, undo that change.</source>
        <translation>Pruébelo como un usuario y lea el mensaje y el registro del nodo. Si empezó con un cambio, deshágalo.</translation>
    </message>
    <message>
        <source>Users wait: their requests take over a second.</source>
        <translation>Los usuarios esperan: sus solicitudes tardan más de un segundo.</translation>
    </message>
    <message>
        <source>some lines were missed</source>
        <translation>algunas líneas no se leyeron</translation>
    </message>
    <message>
        <source>log less, or shorten rules.logInterval</source>
        <translation>registre menos o acorte rules.logInterval</translation>
    </message>
    <message>
        <source>Download</source>
        <translation>Descargar</translation>
    </message>
    <message>
        <source>Find the webhook, slash command or button in the log, and check the service at its other end.</source>
        <translation>Busque el webhook, el comando de barra o el botón en el registro y revise el servicio asociado.</translation>
    </message>
    <message>
        <source>Integrations</source>
        <translation>Integraciones</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Incidencias</translation>
    </message>
    <message>
        <source>Live updates</source>
        <translation>Actualizaciones en vivo</translation>
    </message>
    <message>
        <source>Log in</source>
        <translation>Iniciar sesión</translation>
    </message>
    <message>
        <source>Log in yourself, in the way that users do. Check the directory or sign-on provider, locked accounts, and recent changes under Authentication.</source>
        <translation>Inicie sesión como lo hacen los usuarios. Revise el directorio o el proveedor de identidad, las cuentas bloqueadas y los últimos cambios en Autenticación.</translation>
    </message>
    <message>
        <source>Mediation</source>
        <translation>Mediación</translation>
    </message>
    <message>
        <source>Merge requests</source>
        <translation>Solicitudes de fusión</translation>
    </message>
    <message>
        <source>Open an old and a new file yourself. Check that all nodes use the same folder or bucket, and may read it.</source>
        <translation>Abra un archivo antiguo y uno nuevo. Compruebe que todos los nodos usan la misma carpeta o bucket y tienen permiso de lectura.</translation>
    </message>
    <message>
        <source>Pipelines</source>
        <translation>Pipelines</translation>
    </message>
    <message>
        <source>Post</source>
        <translation>Publicar</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>Leer</translation>
    </message>
    <message>
        <source>Repositories</source>
        <translation>Repositorios</translation>
    </message>
    <message>
        <source>Upload</source>
        <translation>Subir</translation>
    </message>
    <message>
        <source>Upload a small file yourself. Check the file store&apos;s space, rights and speed, and FileSettings.MaxFileSize. On S3, the health check does not try to write.</source>
        <translation>Suba un archivo pequeño. Revise el espacio, los permisos y la velocidad del almacén de archivos, y FileSettings.MaxFileSize. En S3, la comprobación de estado no prueba la escritura.</translation>
    </message>
    <message>
        <source>downloads are slow</source>
        <translation>las descargas son lentas</translation>
    </message>
    <message>
        <source>downloads fail</source>
        <translation>las descargas fallan</translation>
    </message>
    <message>
        <source>integrations are slow</source>
        <translation>las integraciones son lentas</translation>
    </message>
    <message>
        <source>integrations fail</source>
        <translation>las integraciones fallan</translation>
    </message>
    <message>
        <source>logging in is slow</source>
        <translation>el inicio de sesión es lento</translation>
    </message>
    <message>
        <source>mail is not sent</source>
        <translation>el correo no se envía</translation>
    </message>
    <message>
        <source>mediation fails</source>
        <translation>la mediación falla</translation>
    </message>
    <message>
        <source>mediation fails for some requests</source>
        <translation>la mediación falla en algunas solicitudes</translation>
    </message>
    <message>
        <source>posting is slow</source>
        <translation>los mensajes tardan en publicarse</translation>
    </message>
    <message>
        <source>push notifications fail</source>
        <translation>las notificaciones push fallan</translation>
    </message>
    <message>
        <source>reading posts is slow</source>
        <translation>los mensajes tardan en cargar</translation>
    </message>
    <message>
        <source>requests for issues fail</source>
        <translation>falla el acceso a las incidencias</translation>
    </message>
    <message>
        <source>requests for merge requests fail</source>
        <translation>falla el acceso a las solicitudes de fusión</translation>
    </message>
    <message>
        <source>requests for pipelines fail</source>
        <translation>falla el acceso a los pipelines</translation>
    </message>
    <message>
        <source>requests for repositories fail</source>
        <translation>falla el acceso a los repositorios</translation>
    </message>
    <message>
        <source>search is slow</source>
        <translation>la búsqueda es lenta</translation>
    </message>
    <message>
        <source>searches fail</source>
        <translation>las búsquedas fallan</translation>
    </message>
    <message>
        <source>some downloads fail</source>
        <translation>algunas descargas fallan</translation>
    </message>
    <message>
        <source>some integrations fail</source>
        <translation>algunas integraciones fallan</translation>
    </message>
    <message>
        <source>some posts are not sent</source>
        <translation>algunos mensajes no se envían</translation>
    </message>
    <message>
        <source>some posts cannot be read</source>
        <translation>algunos mensajes no se pueden leer</translation>
    </message>
    <message>
        <source>some push notifications fail</source>
        <translation>algunas notificaciones push fallan</translation>
    </message>
    <message>
        <source>some searches fail</source>
        <translation>algunas búsquedas fallan</translation>
    </message>
    <message>
        <source>some uploads fail</source>
        <translation>algunas subidas fallan</translation>
    </message>
    <message>
        <source>some users cannot log in</source>
        <translation>algunos usuarios no pueden iniciar sesión</translation>
    </message>
    <message>
        <source>uploads are slow</source>
        <translation>las subidas son lentas</translation>
    </message>
    <message>
        <source>users cannot log in</source>
        <translation>los usuarios no pueden iniciar sesión</translation>
    </message>
    <message>
        <source>users cannot post</source>
        <translation>los usuarios no pueden publicar</translation>
    </message>
    <message>
        <source>users cannot read posts</source>
        <translation>los usuarios no pueden leer mensajes</translation>
    </message>
    <message>
        <source>users miss new posts</source>
        <translation>los usuarios no ven los mensajes nuevos</translation>
    </message>
    <message>
        <source>{programs} on {nodes} all ended without shutting down, as in a reset of the machine or container</source>
        <translation>{programs} terminaron en {nodes} sin un cierre ordenado, como en un reinicio forzado de la máquina o del contenedor</translation>
    </message>
    <message>
        <source>{count} of {attempts} WebSockets were refused on {nodes}</source>
        <translation>se rechazaron {count} de {attempts} WebSockets en {nodes}</translation>
    </message>
    <message>
        <source>{part} failed {count} times on {nodes}</source>
        <translation>{part} falló {count} veces en {nodes}</translation>
    </message>
    <message>
        <source>the job {job}</source>
        <translation>el trabajo {job}</translation>
    </message>
    <message>
        <source>See whether the kernel killed it for memory.
No output: nothing since the last boot points to memory.</source>
        <translation>Compruebe si el kernel lo terminó por falta de memoria.
Ninguna salida: nada apunta a la memoria desde el último arranque.</translation>
    </message>
    <message>
        <source>Find out whether the machine lost power or was reset, or the container was killed. Give a container enough time to stop.</source>
        <translation>Averigüe si la máquina sufrió un corte de corriente o un reinicio forzado, o si se forzó el cierre del contenedor. Dé a los contenedores tiempo suficiente para detenerse.</translation>
    </message>
    <message>
        <source>this happened at each of the last {atStarts} starts</source>
        <translation>ocurrió en cada uno de los últimos {atStarts} arranques</translation>
    </message>
    <message>
        <source>this seems over, as the log goes on for {quietMs} without it</source>
        <translation>parece haber cesado, ya que el registro continúa durante {quietMs} sin que se repita</translation>
    </message>
    <message>
        <source>It began with another version. Read that version&apos;s upgrade notes and look for a patch release, or plan the way back.</source>
        <translation>Empezó con un cambio de versión. Lea sus notas de actualización y busque un parche, o planifique la vuelta atrás.</translation>
    </message>
    <message>
        <source>{step} Look at these settings: {settings}.</source>
        <translation>{step} Revise estos ajustes: {settings}.</translation>
    </message>
    <message>
        <source>A file cannot be moved across a mount, or replaced while it is mounted. Mount the folder above it instead.</source>
        <translation>Un archivo no se puede mover entre puntos de montaje ni sustituir mientras está montado. Monte en su lugar la carpeta que lo contiene.</translation>
    </message>
    <message>
        <source>Another process uses this file. Check whether the server already runs, and that no two nodes share this folder.</source>
        <translation>Otro proceso usa este archivo. Compruebe que el servidor no esté ya en ejecución y que no haya dos nodos que compartan esta carpeta.</translation>
    </message>
    <message>
        <source>Check the Origin header that these clients send and the proxy passes on. It must match ServiceSettings.SiteURL, or be listed in AllowCorsFrom.</source>
        <translation>Revise la cabecera Origin que envían estos clientes y reenvía el proxy. Debe coincidir con ServiceSettings.SiteURL o figurar en AllowCorsFrom.</translation>
    </message>
    <message>
        <source>Check the database server&apos;s disk and the owner of its files. If data is damaged, copy the data folder before you reindex or restore.</source>
        <translation>Revise el disco del servidor de base de datos y el propietario de sus archivos. Si hay datos dañados, copie la carpeta de datos antes de reindexar o restaurar.</translation>
    </message>
    <message>
        <source>Check the scope and the redirect address at the provider. The redirect address must begin with the address that users open.</source>
        <translation>Revise el ámbito y la dirección de redirección en el proveedor. Esta debe empezar por la dirección que abren los usuarios.</translation>
    </message>
    <message>
        <source>Check the search engine&apos;s health, and that it has the plugins that the server needs. Then rebuild the index.</source>
        <translation>Compruebe el estado del motor de búsqueda y que tenga los plugins que necesita el servidor. Después, reconstruya el índice.</translation>
    </message>
    <message>
        <source>Compare System Console &gt; Authentication &gt; SAML 2.0 with the provider&apos;s settings, and read the provider&apos;s log.</source>
        <translation>Compare System Console &gt; Autenticación &gt; SAML 2.0 con los ajustes del proveedor y lea el registro de este.</translation>
    </message>
    <message>
        <source>Complete the setting that the error names, then enable the plugin again.</source>
        <translation>Complete el ajuste que indica el error y vuelva a activar el plugin.</translation>
    </message>
    <message>
        <source>Correct the clocks on both sides, for example with NTP.</source>
        <translation>Ponga en hora los relojes de ambos extremos, por ejemplo con NTP.</translation>
    </message>
    <message>
        <source>Correct the name and region of the bucket, or restore it.</source>
        <translation>Corrija el nombre y la región del bucket, o restáurelo.</translation>
    </message>
    <message>
        <source>Correct what the error names in gitlab.rb or GITLAB_OMNIBUS_CONFIG, and reconfigure.</source>
        <translation>Corrija en gitlab.rb o GITLAB_OMNIBUS_CONFIG lo que indica el error y ejecute reconfigure.</translation>
    </message>
    <message>
        <source>End old transactions, drop unused replication slots, and run VACUUM in that database.</source>
        <translation>Finalice las transacciones antiguas, elimine los slots de replicación sin uso y ejecute VACUUM en esa base de datos.</translation>
    </message>
    <message>
        <source>Enlarge /dev/shm on the database server. For a container, raise shm_size, which is 64 MB by default.</source>
        <translation>Amplíe /dev/shm en el servidor de base de datos. En un contenedor, aumente shm_size, cuyo valor predeterminado es 64 MB.</translation>
    </message>
    <message>
        <source>Free up space on the database server, or enlarge its disk. Never delete its write-ahead log by hand.</source>
        <translation>Libere espacio en el servidor de base de datos o amplíe su disco. Nunca borre su WAL a mano.</translation>
    </message>
    <message>
        <source>GitLab&apos;s configuration is invalid</source>
        <translation>la configuración de GitLab no es válida</translation>
    </message>
    <message>
        <source>Go has proved that these goroutines can never wake up. Only a restart frees them; send the dump to the vendor.</source>
        <translation>Go ha demostrado que estas goroutines nunca podrán reanudarse. Solo un reinicio las libera; envíe el volcado al fabricante.</translation>
    </message>
    <message>
        <source>Make every proxy on the way use HTTP/1.1, and pass on the Upgrade and Connection headers.</source>
        <translation>Haga que todos los proxies intermedios usen HTTP/1.1 y reenvíen las cabeceras Upgrade y Connection.</translation>
    </message>
    <message>
        <source>Mattermost does not support MariaDB</source>
        <translation>Mattermost no admite MariaDB</translation>
    </message>
    <message>
        <source>Move the database to PostgreSQL.</source>
        <translation>Migre la base de datos a PostgreSQL.</translation>
    </message>
    <message>
        <source>One side speaks TLS and the other does not. Make the port and the kind of encryption match.</source>
        <translation>Un extremo usa TLS y el otro no. Haga que el puerto y el tipo de cifrado se correspondan.</translation>
    </message>
    <message>
        <source>Point the nodes to the current Redis primary.</source>
        <translation>Apunte los nodos al primario actual de Redis.</translation>
    </message>
    <message>
        <source>PostgreSQL lacks shared memory</source>
        <translation>a PostgreSQL le falta memoria compartida</translation>
    </message>
    <message>
        <source>Raise fs.inotify.max_user_watches and max_user_instances on the host.</source>
        <translation>Aumente fs.inotify.max_user_watches y max_user_instances en el host.</translation>
    </message>
    <message>
        <source>Raise that limit on the database server. Its own log names the query, and often the setting.</source>
        <translation>Aumente ese límite en el servidor de base de datos. Su registro indica la consulta y, a menudo, el ajuste.</translation>
    </message>
    <message>
        <source>Redis does not offer this command. Check its version, its cluster mode and the user&apos;s ACL.</source>
        <translation>Redis no ofrece este comando. Revise su versión, su modo de clúster y la ACL del usuario.</translation>
    </message>
    <message>
        <source>Redis refuses writes until it can save again. Check the space and permissions of its data folder, on its own machine.</source>
        <translation>Redis rechaza las escrituras hasta que pueda volver a guardar. Revise el espacio y los permisos de la carpeta de datos en la máquina de Redis.</translation>
    </message>
    <message>
        <source>Restore the LDAP server: it is slow or does not answer.</source>
        <translation>Restablezca el servidor LDAP: va lento o no responde.</translation>
    </message>
    <message>
        <source>Restore the gitlab-secrets.json that belongs to this database on every node, then reconfigure and restart.</source>
        <translation>Restaure en todos los nodos el gitlab-secrets.json que corresponde a esta base de datos; después, ejecute reconfigure y reinicie.</translation>
    </message>
    <message>
        <source>Rows have NULL in the column {logColumn}, which this version cannot read. Look for a patch release, or back up the database and fill in the default value.</source>
        <translation>Hay filas con NULL en la columna {logColumn}, y esta versión no puede leerlas. Busque un parche, o haga una copia de seguridad de la base de datos y rellénelas con el valor predeterminado.</translation>
    </message>
    <message>
        <source>Set ICE Host Override in the settings of Calls, or let the node reach the STUN server on UDP port 3478.</source>
        <translation>Defina ICE Host Override en los ajustes de Calls, o permita que el nodo acceda al servidor STUN por el puerto UDP 3478.</translation>
    </message>
    <message>
        <source>Set ServiceSettings.SiteURL to the address that users open.</source>
        <translation>Indique en ServiceSettings.SiteURL la dirección que abren los usuarios.</translation>
    </message>
    <message>
        <source>Take a thread dump while it happens, to see what they wait for.</source>
        <translation>Haga un volcado de hilos mientras ocurre para ver qué están esperando.</translation>
    </message>
    <message>
        <source>The address is incomplete, or another service answers there. Correct the host and the port.</source>
        <translation>La dirección está incompleta o en ella responde otro servicio. Corrija el host y el puerto.</translation>
    </message>
    <message>
        <source>The bucket is in another region, or needs another signature version. Correct the region and the endpoint.</source>
        <translation>El bucket está en otra región o necesita otra versión de firma. Corrija la región y el endpoint.</translation>
    </message>
    <message>
        <source>The database cannot store these characters. Back it up, and convert it to UTF8, or utf8mb4 in MySQL.</source>
        <translation>La base de datos no puede almacenar estos caracteres. Haga una copia de seguridad y convierta la base a UTF8, o a utf8mb4 en MySQL.</translation>
    </message>
    <message>
        <source>The directory demands a protected login. Choose STARTTLS for port 389, or TLS for port 636.</source>
        <translation>El directorio exige un inicio de sesión protegido. Elija STARTTLS para el puerto 389 o TLS para el 636.</translation>
    </message>
    <message>
        <source>The directory does not have that name. Correct the base DN, and check that the bind user may read it.</source>
        <translation>Ese nombre no existe en el directorio. Corrija el DN base y compruebe que el usuario de enlace pueda leerlo.</translation>
    </message>
    <message>
        <source>The directory refuses the operation. Check that a bind user is set, and which rights it has.</source>
        <translation>El directorio rechaza la operación. Compruebe si hay un usuario de enlace definido y qué permisos tiene.</translation>
    </message>
    <message>
        <source>The directory rejects the search for groups. Check the group filter and the names of the group attributes.</source>
        <translation>El directorio rechaza la búsqueda de grupos. Revise el filtro de grupos y los nombres de los atributos de grupo.</translation>
    </message>
    <message>
        <source>The issuer, the audience and the login address must be the same on both sides.</source>
        <translation>El emisor, la audiencia y la dirección de inicio de sesión deben coincidir en ambos extremos.</translation>
    </message>
    <message>
        <source>The licence does not cover this. Renew or extend it, or turn the feature off.</source>
        <translation>La licencia no cubre este uso. Renuévela o amplíela, o desactive la función.</translation>
    </message>
    <message>
        <source>The login needs encryption. Choose STARTTLS for port 587, or TLS for port 465. If the mail server needs no login, turn the login off.</source>
        <translation>La autenticación requiere cifrado. Elija STARTTLS para el puerto 587 o TLS para el 465. Si el servidor de correo no exige autenticación, desactívela.</translation>
    </message>
    <message>
        <source>The mail server does not accept this way of logging in. Allow SMTP AUTH for the account, use an app password, or turn the login off for an open relay.</source>
        <translation>El servidor de correo no acepta este método de autenticación. Permita SMTP AUTH para la cuenta, use una contraseña de aplicación o desactive la autenticación si es un relay abierto.</translation>
    </message>
    <message>
        <source>The mail server does not relay for this node. Turn the login on, or allow the node&apos;s address and name on the mail server.</source>
        <translation>El servidor de correo no retransmite los mensajes de este nodo. Active la autenticación, o autorice la dirección y el nombre del nodo en ese servidor.</translation>
    </message>
    <message>
        <source>The mail server refuses the sender. Set a sender address that the account may use.</source>
        <translation>El servidor de correo rechaza el remitente. Indique una dirección de remitente que la cuenta pueda usar.</translation>
    </message>
    <message>
        <source>The mail server rejects the messages. Its log names the rule, such as size, spam or SPF.</source>
        <translation>El servidor de correo rechaza los mensajes. Su registro indica la regla, como tamaño, spam o SPF.</translation>
    </message>
    <message>
        <source>The other side is full, not this node. Free up space or memory there, or raise its limit.</source>
        <translation>El que está lleno es el otro extremo, no este nodo. Libere allí espacio o memoria, o aumente su límite.</translation>
    </message>
    <message>
        <source>The other side is overloaded, or limits the rate. Read its log, and raise its limit or capacity.</source>
        <translation>El otro extremo está sobrecargado o limita las solicitudes. Lea su registro y aumente su límite o su capacidad.</translation>
    </message>
    <message>
        <source>The outgoing proxy failed. Check HTTPS_PROXY and NO_PROXY in the service&apos;s environment.</source>
        <translation>El proxy de salida falló. Revise HTTPS_PROXY y NO_PROXY en el entorno del servicio.</translation>
    </message>
    <message>
        <source>The provider does not send that attribute. Its name must be the same on both sides, and the user needs a value for it.</source>
        <translation>El proveedor no envía ese atributo. Debe llamarse igual en ambos extremos y tener un valor para el usuario.</translation>
    </message>
    <message>
        <source>The search does not suit the directory. Check the filters and the names of the attributes.</source>
        <translation>La búsqueda no se ajusta al directorio. Revise los filtros y los nombres de los atributos.</translation>
    </message>
    <message>
        <source>The search exceeds a limit of the directory. Set a page size below that limit, or narrow the filter.</source>
        <translation>La búsqueda supera un límite del directorio. Defina un tamaño de página inferior a ese límite o acote el filtro.</translation>
    </message>
    <message>
        <source>The server blocks requests to internal addresses. If you trust that host, allow it.</source>
        <translation>El servidor bloquea las solicitudes a direcciones internas. Si confía en ese host, autorícelo.</translation>
    </message>
    <message>
        <source>The storage under this path fails. Read the kernel&apos;s log, and check the disk or mount the share again.</source>
        <translation>El almacenamiento de esta ruta falla. Lea el registro del kernel y revise el disco o vuelva a montar el recurso compartido.</translation>
    </message>
    <message>
        <source>The store cannot use its encryption key. Grant access to that key, or turn server-side encryption off.</source>
        <translation>El almacén no puede usar su clave de cifrado. Conceda acceso a esa clave o desactive el cifrado del lado del servidor.</translation>
    </message>
    <message>
        <source>The store lacks these files. Check that all nodes use the same bucket and prefix, and that the old files were copied there.</source>
        <translation>Estos archivos faltan en el almacén. Compruebe que todos los nodos usen el mismo bucket y prefijo, y que los archivos antiguos se hayan copiado allí.</translation>
    </message>
    <message>
        <source>The two sides cannot agree on TLS. Compare their versions and ciphers, and check whether a client certificate is required.</source>
        <translation>La negociación TLS falla. Compare las versiones y los cifrados de ambos extremos, y compruebe si se exige un certificado de cliente.</translation>
    </message>
    <message>
        <source>This is the default, so probably no mail server was set up. Enter yours, or turn e-mail notifications off.</source>
        <translation>Es el valor predeterminado, así que probablemente no se configuró ningún servidor de correo. Indique el suyo o desactive las notificaciones por correo.</translation>
    </message>
    <message>
        <source>This machine does not have that address, or has no free port left. Check the address; in a container, localhost is the container itself.</source>
        <translation>Esta máquina no tiene esa dirección o no le quedan puertos libres. Revise la dirección; en un contenedor, localhost es el propio contenedor.</translation>
    </message>
    <message>
        <source>This program was built for another processor or system. Install the build for this machine.</source>
        <translation>Este programa se compiló para otro procesador o sistema. Instale la compilación que corresponde a esta máquina.</translation>
    </message>
    <message>
        <source>Turn encryption on or off on both sides alike, and give the provider the certificate that belongs to the private key.</source>
        <translation>Active o desactive el cifrado por igual en ambos extremos y entregue al proveedor el certificado que corresponde a la clave privada.</translation>
    </message>
    <message>
        <source>Turn on TLS in the database, or change sslmode in the data source.</source>
        <translation>Active TLS en la base de datos o cambie sslmode en el origen de datos.</translation>
    </message>
    <message>
        <source>Upgrade the database from {logFound} to {logNeeded} or later.</source>
        <translation>Actualice la base de datos de {logFound} a {logNeeded} o posterior.</translation>
    </message>
    <message>
        <source>Upgrade the database to a version that the server supports.</source>
        <translation>Actualice la base de datos a una versión que el servidor admita.</translation>
    </message>
    <message>
        <source>Upload the provider&apos;s current certificate, and check that it signs its responses.</source>
        <translation>Cargue el certificado actual del proveedor y compruebe que este firme sus respuestas.</translation>
    </message>
    <message>
        <source>a server that it called has run out of something</source>
        <translation>un servidor al que llamó ha agotado algún recurso</translation>
    </message>
    <message>
        <source>access to LDAP</source>
        <translation>el acceso a LDAP</translation>
    </message>
    <message>
        <source>access to the Marketplace</source>
        <translation>el acceso al Marketplace</translation>
    </message>
    <message>
        <source>access to the key manager</source>
        <translation>el acceso al gestor de claves</translation>
    </message>
    <message>
        <source>all worker threads were busy</source>
        <translation>todos los hilos de trabajo estaban ocupados</translation>
    </message>
    <message>
        <source>calling integrations</source>
        <translation>la llamada a integraciones</translation>
    </message>
    <message>
        <source>calling webhooks</source>
        <translation>la llamada a webhooks</translation>
    </message>
    <message>
        <source>fetching a token for an endpoint</source>
        <translation>la obtención de un token para un endpoint</translation>
    </message>
    <message>
        <source>it may watch no more files</source>
        <translation>no puede vigilar más archivos</translation>
    </message>
    <message>
        <source>leaked</source>
        <translation>bloqueadas para siempre (fuga)</translation>
    </message>
    <message>
        <source>logging in</source>
        <translation>el inicio de sesión</translation>
    </message>
    <message>
        <source>reading files</source>
        <translation>la lectura de archivos</translation>
    </message>
    <message>
        <source>running slash commands</source>
        <translation>la ejecución de comandos de barra</translation>
    </message>
    <message>
        <source>searching</source>
        <translation>la búsqueda</translation>
    </message>
    <message>
        <source>sending e-mail</source>
        <translation>el envío de correo</translation>
    </message>
    <message>
        <source>sending push notifications</source>
        <translation>el envío de notificaciones push</translation>
    </message>
    <message>
        <source>single sign-on</source>
        <translation>el inicio de sesión único</translation>
    </message>
    <message>
        <source>stored secrets cannot be decrypted</source>
        <translation>los secretos guardados no se pueden descifrar</translation>
    </message>
    <message>
        <source>the database server cannot use its files</source>
        <translation>el servidor de base de datos no puede usar sus archivos</translation>
    </message>
    <message>
        <source>the database server has reached a limit</source>
        <translation>el servidor de base de datos ha alcanzado un límite</translation>
    </message>
    <message>
        <source>the database server&apos;s disk is full</source>
        <translation>el disco del servidor de base de datos está lleno</translation>
    </message>
    <message>
        <source>this version does not support the database</source>
        <translation>esta versión no admite la base de datos</translation>
    </message>
    <message>
        <source>uploading</source>
        <translation>la subida de archivos</translation>
    </message>
    <message>
        <source>waiting for the LDAP server</source>
        <translation>esperando al servidor LDAP</translation>
    </message>
    <message>
        <source>{logPath} or a folder above it is missing. Create or mount it, or correct the path. A relative path starts at the service&apos;s working directory.</source>
        <translation>Falta {logPath} o una carpeta superior. Cree o monte lo que falta, o corrija la ruta. Las rutas relativas parten del directorio de trabajo del servicio.</translation>
    </message>
    <message>
        <source>{part} cannot save its data</source>
        <translation>{part} no puede guardar sus datos</translation>
    </message>
    <message>
        <source>{part} is a read-only replica</source>
        <translation>{part} es una réplica de solo lectura</translation>
    </message>
    <message>
        <source>{part} needs an encrypted connection</source>
        <translation>{part} requiere una conexión cifrada</translation>
    </message>
    <message>
        <source>Start the service that it calls, or correct its address in the configuration.</source>
        <translation>Inicie el servicio al que llama o corrija su dirección en la configuración.</translation>
    </message>
    <message>
        <source>Check that the gateway answers over HTTPS. This can follow a reload of its SSL profiles; otherwise see which process has the port.</source>
        <translation>Compruebe que la pasarela responde por HTTPS. Puede ocurrir tras recargar sus perfiles SSL; si no, mire qué proceso ocupa el puerto.</translation>
    </message>
    <message>
        <source>the HTTPS listener could not open its port</source>
        <translation>el receptor HTTPS no pudo abrir su puerto</translation>
    </message>
    <message>
        <source>Any users who reach {nodes} may be affected.</source>
        <translation>Los usuarios que lleguen a {nodes} pueden verse afectados.</translation>
    </message>
    <message>
        <source>Too few requests were seen to compare any activity.</source>
        <translation>No se vieron suficientes solicitudes para comparar ninguna actividad.</translation>
    </message>
    <message>
        <source>Estimated rows here: {value}.</source>
        <translation>Filas estimadas aquí: {value}.</translation>
    </message>
    <message>
        <source>Only for: {value}.</source>
        <translation>Solo para: {value}.</translation>
    </message>
    <message>
        <source>Without steps, it is unknown whether users are cut off.</source>
        <translation>Al no haber pasos, no se sabe si se interrumpirá el servicio.</translation>
    </message>
    <message>
        <source>No step cuts users off.</source>
        <translation>Ningún paso interrumpe el servicio.</translation>
    </message>
    <message>
        <source>It is unknown how long it takes.</source>
        <translation>No se sabe cuánto tardará.</translation>
    </message>
    <message>
        <source>The first stage takes about {value}.</source>
        <translation>La primera etapa tarda aproximadamente {value}.</translation>
    </message>
    <message>
        <source>It takes about {value}.</source>
        <translation>Tarda aproximadamente {value}.</translation>
    </message>
    <message>
        <source>That is a minute a step, plus soak time.</source>
        <translation>Se calcula un minuto por paso, más el tiempo de observación.</translation>
    </message>
    <message>
        <source>A large database takes longer.</source>
        <translation>Una base de datos grande tarda más.</translation>
    </message>
    <message>
        <source>It is unknown whether it can be undone.</source>
        <translation>No se sabe si se puede deshacer.</translation>
    </message>
    <message>
        <source>It cannot be undone once the replica is promoted.</source>
        <translation>Una vez promovida la réplica, no se puede deshacer.</translation>
    </message>
    <message>
        <source>A restart leaves nothing to undo.</source>
        <translation>Un reinicio no deja nada que deshacer.</translation>
    </message>
    <message>
        <source>It can be rolled back step by step.</source>
        <translation>Se puede revertir paso a paso.</translation>
    </message>
    <message>
        <source>It can be rolled back, but undoing migrations may need the database backup.</source>
        <translation>Se puede revertir, pero deshacer las migraciones puede requerir la copia de la base de datos.</translation>
    </message>
    <message>
        <source>It can be rolled back, but a rollback does not undo this:</source>
        <translation>Se puede revertir, pero esto no se deshace:</translation>
    </message>
    <message>
        <source>The vendor&apos;s documents disagree on whether these two versions may run together.</source>
        <translation>Los documentos del fabricante discrepan sobre si estas dos versiones pueden convivir.</translation>
    </message>
    <message>
        <source>The vendor&apos;s documents disagree on {value}.</source>
        <translation>Los documentos del fabricante discrepan en esto: {value}.</translation>
    </message>
    <message>
        <source>For the later stage {value}</source>
        <translation>Para la etapa posterior {value}</translation>
    </message>
    <message>
        <source>After the upgrade</source>
        <translation>Después de actualizar</translation>
    </message>
    <message>
        <source>Before the upgrade</source>
        <translation>Antes de actualizar</translation>
    </message>
    <message>
        <source>At step {value}, when the new version first starts</source>
        <translation>En el paso {value}, con el primer arranque de la nueva versión</translation>
    </message>
    <message>
        <source>Since {value}.</source>
        <translation>Desde {value}.</translation>
    </message>
    <message>
        <source>Duration: {value}.</source>
        <translation>Duración: {value}.</translation>
    </message>
    <message>
        <source>Does not concern this cluster</source>
        <translation>No afecta a este clúster</translation>
    </message>
    <message>
        <source>The changes in detail</source>
        <translation>Los cambios en detalle</translation>
    </message>
    <message>
        <source>Background and sources</source>
        <translation>Contexto y fuentes</translation>
    </message>
    <message>
        <source>See {value}</source>
        <translation>Consulte {value}</translation>
    </message>
    <message>
        <source>The upgrade rules date from {value}.</source>
        <translation>Las reglas de actualización son del {value}.</translation>
    </message>
    <message>
        <source>Tasks for this step</source>
        <translation>Tareas de este paso</translation>
    </message>
    <message>
        <source>Newest patches</source>
        <translation>Últimos parches</translation>
    </message>
    <message>
        <source>The running {from} is newer than the release data. A patch can bring migrations that block an upgrade, so read its upgrade notes.</source>
        <translation>La versión {from} en uso es más reciente que los datos de versiones. Un parche puede traer migraciones que impidan actualizar, así que lea sus notas.</translation>
    </message>
    <message>
        <source>{release} needs {software} {version} or later. Check which version you run.</source>
        <translation>{release} necesita {software} {version} o posterior. Compruebe qué versión usa.</translation>
    </message>
    <message>
        <source>{version}, end of support unknown</source>
        <translation>{version}, fin del soporte desconocido</translation>
    </message>
    <message>
        <source>{version}, support ended {date}</source>
        <translation>{version}, sin soporte desde el {date}</translation>
    </message>
    <message>
        <source>{version}, extended support until {date}</source>
        <translation>{version}, soporte extendido hasta el {date}</translation>
    </message>
    <message>
        <source>{version}, supported until {date}</source>
        <translation>{version}, soporte hasta el {date}</translation>
    </message>
    <message>
        <source>{version} (recommended)</source>
        <translation>{version} (recomendada)</translation>
    </message>
    <message>
        <source>Rollcall cannot read the database, so see in the logs whether a migration runs.</source>
        <translation>Rollcall no puede leer la base de datos; mire en los logs si hay una migración en curso.</translation>
    </message>
    <message>
        <source>With the current schema, {from} has problems on {nodes}.</source>
        <translation>Con el esquema actual, {from} tiene problemas en {nodes}.</translation>
    </message>
    <message>
        <source>With the current schema, {from} is running and healthy on {nodes}.</source>
        <translation>Con el esquema actual, {from} funciona con normalidad en {nodes}.</translation>
    </message>
    <message>
        <source>Recommended: wait for the migration to end.</source>
        <translation>Recomendación: espere a que termine la migración.</translation>
    </message>
    <message>
        <source>Recommended: find the cause first. If it is the schema, restore the dump.</source>
        <translation>Recomendación: busque primero la causa. Si es el esquema, restaure el volcado.</translation>
    </message>
    <message>
        <source>Recommended: check the upgrade notes, and keep the dump ready.</source>
        <translation>Recomendación: lea las notas de actualización y tenga el volcado a mano.</translation>
    </message>
    <message>
        <source>Recommended: keep the database if you roll back.</source>
        <translation>Recomendación: conserve la base de datos si revierte.</translation>
    </message>
    <message>
        <source>Recommended: let any migration end, and keep the database.</source>
        <translation>Recomendación: deje terminar cualquier migración y conserve la base de datos.</translation>
    </message>
    <message>
        <source>No node shows whether {from} works with the current schema.</source>
        <translation>Ningún nodo permite saber si {from} funciona con el esquema actual.</translation>
    </message>
    <message>
        <source>The procedure was abandoned at this step: {value}.</source>
        <translation>El procedimiento se abandonó en este paso: {value}.</translation>
    </message>
    <message>
        <source>These figures cover the procedure and its rollback.</source>
        <translation>Estas cifras abarcan el procedimiento y su reversión.</translation>
    </message>
    <message>
        <source>Errors logged only since the change:</source>
        <translation>Errores registrados solo desde el cambio:</translation>
    </message>
    <message>
        <source>Errors logged only by {version}:</source>
        <translation>Errores que solo registra {version}:</translation>
    </message>
    <message>
        <source>Pause the rollout</source>
        <translation>Pausar el despliegue</translation>
    </message>
    <message>
        <source>Resume the rollout</source>
        <translation>Reanudar el despliegue</translation>
    </message>
    <message>
        <source>Have you fixed the cause? If you cannot, roll back.</source>
        <translation>¿Ha corregido la causa? Si no puede, revierta.</translation>
    </message>
    <message>
        <source>Nothing is clearly worse. Activities with enough requests to compare: {count}.</source>
        <translation>Nada ha empeorado claramente. Actividades con suficientes solicitudes para comparar: {count}.</translation>
    </message>
    <message>
        <source>no requests</source>
        <translation>sin solicitudes</translation>
    </message>
    <message>
        <source>{failed} of {attempts} failed</source>
        <translation>{failed} de {attempts} con error</translation>
    </message>
    <message>
        <source>too few to tell</source>
        <translation>muy pocas para juzgar</translation>
    </message>
    <message>
        <source>not known yet</source>
        <translation>aún no se sabe</translation>
    </message>
    <message>
        <source>may be worse</source>
        <translation>quizá peor</translation>
    </message>
    <message>
        <source>the old nodes got worse</source>
        <translation>los nodos antiguos empeoraron</translation>
    </message>
    <message>
        <source>worse</source>
        <translation>peor</translation>
    </message>
    <message>
        <source>{version} on {nodes}</source>
        <translation>{version} en {nodes}</translation>
    </message>
    <message>
        <source>New settings on {nodes}</source>
        <translation>Ajustes nuevos en {nodes}</translation>
    </message>
    <message>
        <source>Before the change</source>
        <translation>Antes del cambio</translation>
    </message>
    <message>
        <source>Old settings on {nodes}</source>
        <translation>Ajustes anteriores en {nodes}</translation>
    </message>
    <message>
        <source>Running plugins</source>
        <translation>Plugins en ejecución</translation>
    </message>
    <message>
        <source>These nodes still run the old version, and rolling back does not undo the migration. If the new version works, override this and upgrade them.</source>
        <translation>Estos nodos aún ejecutan la versión anterior, y revertir no deshace la migración. Si la nueva versión funciona, omita la condición y actualícelos.</translation>
    </message>
    <message>
        <source>Pause the rollout, or Kubernetes replaces the remaining pods.</source>
        <translation>Pause el despliegue, o Kubernetes reemplazará los pods restantes.</translation>
    </message>
    <message>
        <source>Take {nodes} out of the proxy, so that users reach only the other nodes.</source>
        <translation>Saque {nodes} del proxy para que los usuarios solo lleguen a los demás nodos.</translation>
    </message>
    <message>
        <source>Fix the cause, or roll back. The guide goes on once it sees that this works again. If it is intended, override it.</source>
        <translation>Corrija la causa o revierta. La guía continúa en cuanto ve que vuelve a funcionar. Si es intencionado, omita la condición.</translation>
    </message>
    <message>
        <source>worse since the change</source>
        <translation>peor desde el cambio</translation>
    </message>
    <message>
        <source>plugin {plugin} does not run</source>
        <translation>el plugin {plugin} no se ejecuta</translation>
    </message>
    <message>
        <source>goroutines keep rising</source>
        <translation>las goroutines no dejan de aumentar</translation>
    </message>
    <message>
        <source>{loss} on {nodes} since the migration</source>
        <translation>{loss} en {nodes} desde la migración</translation>
    </message>
    <message>
        <source>the upgrade is on hold: {why}</source>
        <translation>la actualización está en espera: {why}</translation>
    </message>
    <message>
        <source>the configuration change is on hold: {why}</source>
        <translation>el cambio de configuración está en espera: {why}</translation>
    </message>
    <message>
        <source>it ran before the change</source>
        <translation>se ejecutaba antes del cambio</translation>
    </message>
    <message>
        <source>there are {count}, against {usual} without the change</source>
        <translation>hay {count}, frente a {usual} sin el cambio</translation>
    </message>
    <message>
        <source>it takes {ms}, against {usualMs} without the change</source>
        <translation>tarda {ms}, frente a {usualMs} sin el cambio</translation>
    </message>
    <message>
        <source>{failed} of {attempts} attempts failed, against {usualFailed} of {usualAttempts} without the change</source>
        <translation>fallaron {failed} de {attempts} intentos, frente a {usualFailed} de {usualAttempts} sin el cambio</translation>
    </message>
    <message>
        <source>Go to the window or terminal in which the guide runs. It shows the comparison, and how to go on or roll back.</source>
        <translation>Vaya a la ventana o al terminal donde se ejecuta la guía. Allí verá la comparación y cómo continuar o revertir.</translation>
    </message>
    <message>
        <source>Change the setting, but only if enough replicas stream.</source>
        <translation>Cambiar el ajuste, solo si hay suficientes réplicas en streaming.</translation>
    </message>
    <message>
        <source>Check that the dump can be read.</source>
        <translation>Comprobar que el volcado se puede leer.</translation>
    </message>
    <message>
        <source>Check that the new program runs on this machine.</source>
        <translation>Comprobar que el nuevo programa funciona en esta máquina.</translation>
    </message>
    <message>
        <source>Copy the configuration.</source>
        <translation>Copiar la configuración.</translation>
    </message>
    <message>
        <source>Copy the new primary&apos;s data beside the old data.</source>
        <translation>Copiar los datos del nuevo primario junto a los anteriores.</translation>
    </message>
    <message>
        <source>Download the release.</source>
        <translation>Descargar la versión.</translation>
    </message>
    <message>
        <source>Dump the database.</source>
        <translation>Volcar la base de datos.</translation>
    </message>
    <message>
        <source>Give the replica the same setting.</source>
        <translation>Aplicar el mismo ajuste a la réplica.</translation>
    </message>
    <message>
        <source>Go back to {from} and leave the database as it is?</source>
        <translation>¿Volver a {from} y dejar la base de datos como está?</translation>
    </message>
    <message>
        <source>Install the package and hold it at this version.</source>
        <translation>Instalar el paquete y fijarlo en esta versión.</translation>
    </message>
    <message>
        <source>Is everything done that the upgrade notes for {to} ask for beforehand?</source>
        <translation>¿Está hecho todo lo que las notas de {to} piden antes de actualizar?</translation>
    </message>
    <message>
        <source>Keep a copy of the old version, unless a complete one exists.</source>
        <translation>Guardar una copia de la versión anterior, salvo que ya haya una completa.</translation>
    </message>
    <message>
        <source>Make the service&apos;s user the owner of config.json and of its folder.</source>
        <translation>Haga al usuario del servicio propietario de config.json y de su carpeta.</translation>
    </message>
    <message>
        <source>Mark the server as a standby and stop it.</source>
        <translation>Marcar el servidor como standby y detenerlo.</translation>
    </message>
    <message>
        <source>Merge it with the node&apos;s own settings, in a new file.</source>
        <translation>Combinarla con los ajustes propios del nodo en un archivo nuevo.</translation>
    </message>
    <message>
        <source>Put the configuration in place.</source>
        <translation>Instalar la configuración.</translation>
    </message>
    <message>
        <source>Put the old files back, if they were copied.</source>
        <translation>Restaurar los archivos antiguos, si se copiaron.</translation>
    </message>
    <message>
        <source>Replace the old files, but only if the copy and the download are there.</source>
        <translation>Reemplazar los archivos antiguos, solo si existen la copia y la descarga.</translation>
    </message>
    <message>
        <source>Rows that irreversible migrations deleted. Version 10 rejects every password that was used to log in, or was set, on version 11 or later; reset those with mmctl.</source>
        <translation>Las filas eliminadas por migraciones irreversibles. La versión 10 rechaza las contraseñas usadas para iniciar sesión o definidas en la versión 11 o posterior; restablézcalas con mmctl.</translation>
    </message>
    <message>
        <source>Search the running server&apos;s environment.</source>
        <translation>Buscar en el entorno del servidor en ejecución.</translation>
    </message>
    <message>
        <source>Search the service&apos;s files.</source>
        <translation>Buscar en los archivos del servicio.</translation>
    </message>
    <message>
        <source>Send the configuration to the node.</source>
        <translation>Enviar la configuración al nodo.</translation>
    </message>
    <message>
        <source>Set the owner and permissions.</source>
        <translation>Establecer el propietario y los permisos.</translation>
    </message>
    <message>
        <source>Set up the service and its user.</source>
        <translation>Crear el servicio y su usuario.</translation>
    </message>
    <message>
        <source>Show its state and last checkpoint.</source>
        <translation>Mostrar su estado y su último checkpoint.</translation>
    </message>
    <message>
        <source>Show the configuration&apos;s checksum.</source>
        <translation>Mostrar la suma de comprobación de la configuración.</translation>
    </message>
    <message>
        <source>Show the free space and the size of the installation.</source>
        <translation>Mostrar el espacio libre y el tamaño de la instalación.</translation>
    </message>
    <message>
        <source>Show the installed version.</source>
        <translation>Mostrar la versión instalada.</translation>
    </message>
    <message>
        <source>Swap the folders and start the server.</source>
        <translation>Intercambiar las carpetas e iniciar el servidor.</translation>
    </message>
    <message>
        <source>The database runs PostgreSQL {databaseVersion}, which is new enough for {to}.</source>
        <translation>La base de datos usa PostgreSQL {databaseVersion}, que basta para {to}.</translation>
    </message>
    <message>
        <source>The database runs PostgreSQL {databaseVersion}.</source>
        <translation>La base de datos usa PostgreSQL {databaseVersion}.</translation>
    </message>
    <message>
        <source>The old files are kept for a rollback. Configuration, data, logs and plugins stay.</source>
        <translation>Los archivos antiguos se guardan para poder revertir. Se conservan la configuración, los datos, los logs y los plugins.</translation>
    </message>
    <message>
        <source>The way back leaves the database as it is. The old version runs on a newer schema if every upgrade note says so, back to the previous extended support release. Otherwise abort, stop all servers and restore the dump, which loses everything written since. Rows that irreversible migrations deleted do not come back. Version 10 rejects every password that was used to log in, or was set, on version 11 or later; reset those with mmctl.</source>
        <translation>La reversión no toca la base de datos. La versión anterior funciona con un esquema más nuevo si todas las notas lo indican, hasta la anterior versión de soporte extendido. Si no, cancele, detenga todos los servidores y restaure el volcado, con lo que se pierde todo lo escrito desde entonces. Las filas borradas por migraciones irreversibles no vuelven. La versión 10 rechaza las contraseñas usadas para iniciar sesión o definidas en la versión 11 o posterior; restablézcalas con mmctl.</translation>
    </message>
    <message>
        <source>Unpack it.</source>
        <translation>Descomprimirla.</translation>
    </message>
    <message>
        <source>Verify the download.</source>
        <translation>Verificar la descarga.</translation>
    </message>
    <message>
        <source>Not clearly worse</source>
        <translation>Sin empeoramiento claro</translation>
    </message>
    <message>
        <source>No step cuts users off, but some requests can fail while two versions run.</source>
        <translation>Ningún paso interrumpe el servicio, pero algunas solicitudes pueden fallar mientras convivan dos versiones.</translation>
    </message>
    <message>
        <source>Something may be worse, but not clearly.</source>
        <translation>Algo puede haber empeorado, pero no está claro.</translation>
    </message>
    <message>
        <source>{count} besides WebSockets</source>
        <translation>{count} sin contar WebSockets</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutines</translation>
    </message>
    <message>
        <source>Keep in mind for the old nodes: {note}</source>
        <translation>Tenga en cuenta para los nodos antiguos: {note}</translation>
    </message>
    <message>
        <source>Checked {nodes}: the configuration does not differ within a version.</source>
        <translation>Comprobación de {nodes}: la configuración no difiere dentro de una misma versión.</translation>
    </message>
    <message>
        <source>If you undid the change on purpose, roll back.</source>
        <translation>Si deshizo el cambio a propósito, revierta el procedimiento.</translation>
    </message>
    <message>
        <source>not proven</source>
        <translation>sin verificar</translation>
    </message>
    <message>
        <source>Rollcall stopped after command {number} of {count}.</source>
        <translation>Rollcall se detuvo tras el comando {number} de {count}.</translation>
    </message>
    <message>
        <source>If any of this step&apos;s commands have run, undo them now. Otherwise the proxy&apos;s next reload may cut users off.</source>
        <translation>Si ya se ejecutó algún comando de este paso, deshágalo ahora. De lo contrario, la próxima recarga del proxy puede dejar sin servicio a los usuarios.</translation>
    </message>
    <message>
        <source>Complete. At least one comparison was inconclusive.</source>
        <translation>Completado. Al menos una comparación no fue concluyente.</translation>
    </message>
    <message>
        <source>Failed requests of users, in all: {value}.</source>
        <translation>Total de solicitudes fallidas de usuarios: {value}.</translation>
    </message>
    <message>
        <source>The incident began</source>
        <translation>Comenzó el incidente</translation>
    </message>
    <message>
        <source>at least {time}</source>
        <translation>al menos {time}</translation>
    </message>
    <message>
        <source>Open for</source>
        <translation>Abierto desde hace</translation>
    </message>
    <message>
        <source>Lasted</source>
        <translation>Duración</translation>
    </message>
    <message>
        <source>Requests failed</source>
        <translation>Solicitudes fallidas</translation>
    </message>
    <message>
        <source>Worst failure rate</source>
        <translation>Tasa máxima de fallos</translation>
    </message>
    <message>
        <source>Times</source>
        <translation>Veces</translation>
    </message>
    <message>
        <source>Last reported as: “{finding}”</source>
        <translation>Último aviso: «{finding}»</translation>
    </message>
    <message>
        <source>The report lists the checks of that time, in English.</source>
        <translation>El informe recoge, en inglés, las comprobaciones de entonces.</translation>
    </message>
    <message>
        <source>“{finding}”</source>
        <translation>«{finding}»</translation>
    </message>
    <message>
        <source>First sign of what was later reported as “{finding}”</source>
        <translation>Primer indicio de lo que luego se notificó como «{finding}»</translation>
    </message>
    <message>
        <source>Rollcall found the cause</source>
        <translation>Rollcall encontró la causa</translation>
    </message>
    <message>
        <source>Further findings with this cause: {count}</source>
        <translation>Otros hallazgos con esta causa: {count}</translation>
    </message>
    <message>
        <source>Acknowledged by {name}: “{reason}”</source>
        <translation>Reconocido por {name}: «{reason}»</translation>
    </message>
    <message>
        <source>Not watched for {time}</source>
        <translation>Sin supervisar durante {time}</translation>
    </message>
    <message>
        <source>The severity changed: {severity}</source>
        <translation>La gravedad cambió: {severity}</translation>
    </message>
    <message>
        <source>The problem came back</source>
        <translation>El problema reapareció</translation>
    </message>
    <message>
        <source>The problem went away</source>
        <translation>El problema desapareció</translation>
    </message>
    <message>
        <source>The problem was gone when the watch resumed</source>
        <translation>El problema había desaparecido al reanudarse la supervisión</translation>
    </message>
    <message>
        <source>The incident ended</source>
        <translation>Terminó el incidente</translation>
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
            <numerusform>{nodes} estuvo caído</numerusform>
            <numerusform>{nodes} estuvieron caídos</numerusform>
        </translation>
    </message>
    <message>
        <source>no answer from {nodes}</source>
        <translation>sin respuesta: {nodes}</translation>
    </message>
    <message>
        <source>a failed health check on {nodes}</source>
        <translation>una comprobación de estado fallida en {nodes}</translation>
    </message>
    <message>
        <source>repeated restarts of {nodes}</source>
        <translation>reinicios repetidos de {nodes}</translation>
    </message>
    <message>
        <source>a crash of {nodes}</source>
        <translation>un cierre inesperado de {nodes}</translation>
    </message>
    <message>
        <source>a failed start of {nodes}</source>
        <translation>un arranque fallido de {nodes}</translation>
    </message>
    <message>
        <source>lack of memory on {nodes}</source>
        <translation>falta de memoria en {nodes}</translation>
    </message>
    <message>
        <source>a full disk on {nodes}</source>
        <translation>un disco lleno en {nodes}</translation>
    </message>
    <message>
        <source>the cluster was split</source>
        <translation>el clúster estuvo dividido</translation>
    </message>
    <message>
        <source>the cluster lost contact with {nodes}</source>
        <translation>el clúster perdió el contacto con {nodes}</translation>
    </message>
    <message>
        <source>the nodes ran different versions</source>
        <translation>los nodos ejecutaban versiones distintas</translation>
    </message>
    <message>
        <source>the nodes had different settings</source>
        <translation>los nodos tenían ajustes distintos</translation>
    </message>
    <message>
        <source>the guide held a change that made things worse</source>
        <translation>la guía detuvo un cambio que empeoraba el servicio</translation>
    </message>
    <message>
        <source>a wrong clock on {nodes}</source>
        <translation>un reloj desajustado en {nodes}</translation>
    </message>
    <message>
        <source>errors at the proxy</source>
        <translation>errores en el proxy</translation>
    </message>
    <message>
        <source>WebSockets were refused by {nodes}</source>
        <translation>se rechazaron WebSockets en {nodes}</translation>
    </message>
    <message>
        <source>slow answers from {nodes}</source>
        <translation>respuestas lentas en {nodes}</translation>
    </message>
    <message>
        <source>errors on {nodes}</source>
        <translation>errores en {nodes}</translation>
    </message>
    <message>
        <source>goroutines piled up on {nodes}</source>
        <translation>se acumularon goroutines en {nodes}</translation>
    </message>
    <message>
        <source>the cluster was overloaded</source>
        <translation>el clúster estuvo sobrecargado</translation>
    </message>
    <message>
        <source>a lock on {nodes}</source>
        <translation>un bloqueo en {nodes}</translation>
    </message>
    <message>
        <source>the database took no writes</source>
        <translation>la base de datos no aceptaba escrituras</translation>
    </message>
    <message>
        <source>replication to {nodes} fell behind</source>
        <translation>la replicación hacia {nodes} se retrasó</translation>
    </message>
    <message>
        <source>a shortage of database connections</source>
        <translation>falta de conexiones a la base de datos</translation>
    </message>
    <message>
        <source>a fault in “{part}”</source>
        <translation>un fallo en «{part}»</translation>
    </message>
    <message>
        <source>“{reason}” was reported</source>
        <translation>se notificó «{reason}»</translation>
    </message>
    <message>
        <source>“{reason}” was reported for {nodes}</source>
        <translation>se notificó «{reason}» en {nodes}</translation>
    </message>
    <message>
        <source>requests were slow</source>
        <translation>las solicitudes fueron lentas</translation>
    </message>
    <message>
        <source>requests failed</source>
        <translation>fallaron solicitudes</translation>
    </message>
    <message>
        <source>an outage</source>
        <translation>una interrupción</translation>
    </message>
    <message>
        <source>degraded service</source>
        <translation>servicio degradado</translation>
    </message>
    <message>
        <source>failed for {time}</source>
        <translation>falló durante {time}</translation>
    </message>
    <message>
        <source>degraded for {time}</source>
        <translation>degradado durante {time}</translation>
    </message>
    <message>
        <source>planned downtime of {time}</source>
        <translation>parada planificada de {time}</translation>
    </message>
    <message>
        <source>impact unknown for {time}</source>
        <translation>impacto desconocido durante {time}</translation>
    </message>
    <message>
        <source>watched for {time}</source>
        <translation>supervisado durante {time}</translation>
    </message>
    <message>
        <source>not watched</source>
        <translation>sin supervisar</translation>
    </message>
    <message>
        <source>d MMM</source>
        <translation>d MMM</translation>
    </message>
    <message>
        <source>Overall</source>
        <translation>General</translation>
    </message>
    <message numerus="yes">
        <source>In {count} day</source>
        <translation>
            <numerusform>Dentro de {count} día</numerusform>
            <numerusform>Dentro de {count} días</numerusform>
        </translation>
    </message>
    <message>
        <source>Support for {version} has ended</source>
        <translation>El soporte de {version} ha terminado</translation>
    </message>
    <message>
        <source>Support for {version} ends on {date}</source>
        <translation>El soporte de {version} termina el {date}</translation>
    </message>
    <message>
        <source>Support for {version} ended on {date}</source>
        <translation>El soporte de {version} terminó el {date}</translation>
    </message>
    <message>
        <source>The certificate of {host} expires on {date}</source>
        <translation>El certificado de {host} caduca el {date}</translation>
    </message>
    <message>
        <source>The certificate of {host} expired on {date}</source>
        <translation>El certificado de {host} caducó el {date}</translation>
    </message>
    <message>
        <source>The licence expires on {date}</source>
        <translation>La licencia caduca el {date}</translation>
    </message>
    <message>
        <source>The licence expired on {date}</source>
        <translation>La licencia caducó el {date}</translation>
    </message>
    <message>
        <source>There is no other node to take over</source>
        <translation>No hay otro nodo que tome el relevo</translation>
    </message>
    <message>
        <source>It is not known whether the others could carry the load</source>
        <translation>No se sabe si los demás soportarían la carga</translation>
    </message>
    <message>
        <source>This needs the CPU time and the number of cores from the metrics of every node.</source>
        <translation>Hacen falta el tiempo de CPU y el número de núcleos en las métricas de cada nodo.</translation>
    </message>
    <message>
        <source>Too little load has been recorded so far.</source>
        <translation>Aún no hay suficientes datos de carga.</translation>
    </message>
    <message>
        <source>About {share} of each {cores}-core node, estimated from {hour}. Hours with data: {hours}.</source>
        <translation>Alrededor del {share} por nodo (núcleos: {cores}), según la carga del {hour}. Horas con datos: {hours}.</translation>
    </message>
    <message>
        <source>The others lack the CPU for your busiest hour</source>
        <translation>A los demás les falta CPU para la hora punta</translation>
    </message>
    <message>
        <source>The others barely have the CPU for your busiest hour</source>
        <translation>Los demás tienen la CPU justa para la hora punta</translation>
    </message>
    <message>
        <source>The others have the CPU for the load seen so far</source>
        <translation>Los demás tienen CPU suficiente para la carga vista hasta ahora</translation>
    </message>
    <message>
        <source>The others have the CPU for your busiest hour</source>
        <translation>Los demás tienen CPU suficiente para la hora punta</translation>
    </message>
    <message>
        <source>No availability was recorded in this period.</source>
        <translation>No se registró la disponibilidad en este periodo.</translation>
    </message>
    <message>
        <source>The record of availability begins on {time}.</source>
        <translation>El registro de disponibilidad empieza el {time}.</translation>
    </message>
    <message>
        <source>For {time} there was a critical problem whose impact on users is unknown. That time does not count as an outage.</source>
        <translation>Durante {time} hubo un problema crítico cuyo impacto en los usuarios se desconoce. Ese tiempo no cuenta como interrupción.</translation>
    </message>
    <message>
        <source>These are the longest of {count} gaps.</source>
        <translation>Son los más largos de {count} huecos.</translation>
    </message>
    <message>
        <source>{first} to {last}</source>
        <translation>Del {first} al {last}</translation>
    </message>
    <message>
        <source>Available, of the time watched</source>
        <translation>Disponible, del tiempo supervisado</translation>
    </message>
    <message>
        <source>Outage</source>
        <translation>Interrupción</translation>
    </message>
    <message>
        <source>Degraded</source>
        <translation>Degradado</translation>
    </message>
    <message>
        <source>Watched</source>
        <translation>Supervisado</translation>
    </message>
    <message>
        <source>Not watched</source>
        <translation>Sin supervisar</translation>
    </message>
    <message>
        <source>Planned downtime</source>
        <translation>Parada planificada</translation>
    </message>
    <message>
        <source>Requests a second, busiest hour of each day</source>
        <translation>Solicitudes por segundo, hora punta de cada día</translation>
    </message>
    <message>
        <source>Requests a second at the busiest times</source>
        <translation>Solicitudes por segundo en horas punta</translation>
    </message>
    <message>
        <source>Requests a second</source>
        <translation>Solicitudes por segundo</translation>
    </message>
    <message>
        <source>All nodes</source>
        <translation>Todos los nodos</translation>
    </message>
    <message>
        <source>Not watched from {first} to {last} ({time})</source>
        <translation>Sin supervisar: {first} – {last} ({time})</translation>
    </message>
    <message>
        <source>Rollback from {from} to {to}</source>
        <translation>Reversión de {from} a {to}</translation>
    </message>
    <message>
        <source>Upgrade from {from} to {to}</source>
        <translation>Actualización de {from} a {to}</translation>
    </message>
    <message>
        <source>{title} (aborted)</source>
        <translation>{title} (se canceló)</translation>
    </message>
    <message>
        <source>{title} (not finished)</source>
        <translation>{title} (sin terminar)</translation>
    </message>
    <message>
        <source>The procedure was completed</source>
        <translation>Se completó el procedimiento</translation>
    </message>
    <message>
        <source>The procedure was aborted</source>
        <translation>Se canceló el procedimiento</translation>
    </message>
    <message numerus="yes">
        <source>{count} incident</source>
        <translation>
            <numerusform>{count} incidente</numerusform>
            <numerusform>{count} incidentes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} upgrade</source>
        <translation>
            <numerusform>{count} actualización</numerusform>
            <numerusform>{count} actualizaciones</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} procedure</source>
        <translation>
            <numerusform>{count} procedimiento</numerusform>
            <numerusform>{count} procedimientos</numerusform>
        </translation>
    </message>
    <message>
        <source>downloads failed</source>
        <translation>las descargas fallaron</translation>
    </message>
    <message>
        <source>downloads were slow</source>
        <translation>las descargas fueron lentas</translation>
    </message>
    <message>
        <source>integrations failed</source>
        <translation>las integraciones fallaron</translation>
    </message>
    <message>
        <source>integrations were slow</source>
        <translation>las integraciones fueron lentas</translation>
    </message>
    <message>
        <source>logging in was slow</source>
        <translation>el inicio de sesión fue lento</translation>
    </message>
    <message>
        <source>mail was not sent</source>
        <translation>no se envió el correo</translation>
    </message>
    <message>
        <source>posting was slow</source>
        <translation>publicar fue lento</translation>
    </message>
    <message>
        <source>push notifications failed</source>
        <translation>las notificaciones push fallaron</translation>
    </message>
    <message>
        <source>reading posts was slow</source>
        <translation>los mensajes tardaron en cargar</translation>
    </message>
    <message>
        <source>search was slow</source>
        <translation>la búsqueda fue lenta</translation>
    </message>
    <message>
        <source>searches failed</source>
        <translation>las búsquedas fallaron</translation>
    </message>
    <message>
        <source>some posts could not be read</source>
        <translation>algunos mensajes no se pudieron leer</translation>
    </message>
    <message>
        <source>some posts were not sent</source>
        <translation>algunos mensajes no se enviaron</translation>
    </message>
    <message>
        <source>some users could not log in</source>
        <translation>algunos usuarios no pudieron iniciar sesión</translation>
    </message>
    <message>
        <source>uploads failed</source>
        <translation>las subidas fallaron</translation>
    </message>
    <message>
        <source>uploads were slow</source>
        <translation>las subidas fueron lentas</translation>
    </message>
    <message>
        <source>users could not log in</source>
        <translation>los usuarios no pudieron iniciar sesión</translation>
    </message>
    <message>
        <source>users could not post</source>
        <translation>los usuarios no pudieron publicar</translation>
    </message>
    <message>
        <source>users could not read posts</source>
        <translation>los usuarios no pudieron leer mensajes</translation>
    </message>
    <message>
        <source>a fault of the database</source>
        <translation>un fallo de la base de datos</translation>
    </message>
    <message>
        <source>a fault of the file store</source>
        <translation>un fallo del almacén de archivos</translation>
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
        <source>yyyy-MM-dd</source>
        <extracomment>A date in figures. English uses the ISO form, which reads the same in every country.</extracomment>
        <translation>dd/MM/yyyy</translation>
    </message>
    <message>
        <source>Generic</source>
        <translation>Genérico</translation>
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
        <translation>Todo en uno</translation>
    </message>
    <message>
        <source>%1 goroutines</source>
        <translation>%1 goroutines</translation>
    </message>
    <message>
        <source>%1 threads</source>
        <translation>%1 hilos</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Producción</translation>
    </message>
    <message>
        <source>Staging</source>
        <translation>Preproducción</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Pruebas</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Nota</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Desconocido</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Advertencia</translation>
    </message>
    <message>
        <source>Critical</source>
        <translation>Crítico</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Rechazado</translation>
    </message>
    <message>
        <source>Timed out</source>
        <translation>Tiempo agotado</translation>
    </message>
    <message>
        <source>Name not found</source>
        <translation>Nombre no encontrado</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>Conexión reiniciada</translation>
    </message>
    <message>
        <source>Connection closed early</source>
        <translation>Conexión cerrada antes de tiempo</translation>
    </message>
    <message>
        <source>No route</source>
        <translation>Sin ruta</translation>
    </message>
    <message>
        <source>Certificate not trusted</source>
        <translation>Certificado no confiable</translation>
    </message>
    <message>
        <source>Certificate for another name</source>
        <translation>Certificado para otro nombre</translation>
    </message>
    <message>
        <source>Certificate expired</source>
        <translation>Certificado caducado</translation>
    </message>
    <message>
        <source>Key differs from the pinned one</source>
        <translation>Clave distinta de la fijada</translation>
    </message>
    <message>
        <source>TLS failed</source>
        <translation>Error de TLS</translation>
    </message>
    <message>
        <source>Too large</source>
        <translation>Demasiado grande</translation>
    </message>
    <message>
        <source>Not HTTP</source>
        <translation>No es HTTP</translation>
    </message>
    <message>
        <source>Workstation&apos;s proxy failed</source>
        <translation>Falló el proxy de este equipo</translation>
    </message>
    <message>
        <source>Cannot be sent</source>
        <translation>No se puede enviar</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Cancelado</translation>
    </message>
    <message>
        <source>Answered</source>
        <translation>Respondió</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Falló</translation>
    </message>
    <message>
        <source>Not readable</source>
        <translation>Ilegible</translation>
    </message>
    <message>
        <source>Unexpected answer</source>
        <translation>Respuesta inesperada</translation>
    </message>
    <message>
        <source>Rate limited</source>
        <translation>Solicitudes limitadas</translation>
    </message>
    <message>
        <source>Token rejected</source>
        <translation>Token rechazado</translation>
    </message>
    <message>
        <source>Forbidden</source>
        <translation>Prohibido</translation>
    </message>
    <message>
        <source>Address not allowed</source>
        <translation>Dirección no permitida</translation>
    </message>
    <message>
        <source>Not offered</source>
        <translation>No disponible</translation>
    </message>
    <message>
        <source>not asked yet</source>
        <translation>aún sin consultar</translation>
    </message>
    <message>
        <source>answers</source>
        <translation>responde</translation>
    </message>
    <message>
        <source>the last attempt failed; retrying</source>
        <translation>el último intento falló; reintentando</translation>
    </message>
    <message numerus="yes">
        <source>does not answer (%n attempt(s))</source>
        <translation>
            <numerusform>no responde (%n intento)</numerusform>
            <numerusform>no responde (%n intentos)</numerusform>
        </translation>
    </message>
    <message>
        <source>stopped at TLS; nothing was sent</source>
        <translation>detenido en TLS; no se envió nada</translation>
    </message>
    <message>
        <source>Planned</source>
        <translation>Planificado</translation>
    </message>
</context>
<context>
    <name>rollcall::AcknowledgeDialog</name>
    <message>
        <source>Acknowledge</source>
        <translation>Reconocer</translation>
    </message>
    <message>
        <source>What is being done about it, and by whom</source>
        <translation>Qué se está haciendo y quién se encarga</translation>
    </message>
    <message>
        <source>&amp;Reason:</source>
        <translation>&amp;Motivo:</translation>
    </message>
    <message>
        <source>For an hour</source>
        <translation>Una hora</translation>
    </message>
    <message>
        <source>For four hours</source>
        <translation>Cuatro horas</translation>
    </message>
    <message>
        <source>Until 8 a.m.</source>
        <translation>Hasta las 8:00</translation>
    </message>
    <message>
        <source>For a week</source>
        <translation>Una semana</translation>
    </message>
    <message>
        <source>Until it is resolved</source>
        <translation>Hasta que se resuelva</translation>
    </message>
    <message>
        <source>&amp;Acknowledge</source>
        <translation>&amp;Reconocer</translation>
    </message>
    <message>
        <source>somebody</source>
        <translation>alguien</translation>
    </message>
    <message>
        <source>D&amp;uration:</source>
        <translation>&amp;Duración:</translation>
    </message>
</context>
<context>
    <name>rollcall::AddressField</name>
    <message>
        <source>Address of a node or of the site</source>
        <translation>Dirección de un nodo o del sitio</translation>
    </message>
</context>
<context>
    <name>rollcall::Announcer</name>
    <message>
        <source>%1 is %2</source>
        <translation>%1, estado %2</translation>
    </message>
    <message numerus="yes">
        <source>; and %n more change(s)</source>
        <translation>
            <numerusform>; y %n cambio más</numerusform>
            <numerusform>; y %n cambios más</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::AuditPage</name>
    <message>
        <source>&amp;Export…</source>
        <translation>&amp;Exportar…</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Detalles</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Comando copiado.</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>No hay ningún clúster abierto</translation>
    </message>
    <message>
        <source>Open a Cluster…</source>
        <translation>Abrir un clúster…</translation>
    </message>
    <message>
        <source>This cluster is not ready for high availability.</source>
        <translation>Este clúster no está listo para la alta disponibilidad.</translation>
    </message>
    <message>
        <source>No check for high availability failed, but some need a look.</source>
        <translation>No falló ninguna comprobación de alta disponibilidad, pero conviene revisar algunas.</translation>
    </message>
    <message>
        <source>This cluster is ready for high availability.</source>
        <translation>Este clúster está listo para la alta disponibilidad.</translation>
    </message>
    <message>
        <source>Cannot write the file</source>
        <translation>No se puede escribir el archivo</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Wrote %1</source>
        <translation>Se guardó %1</translation>
    </message>
    <message>
        <source>Audit</source>
        <translation>Auditoría</translation>
    </message>
    <message>
        <source>Check for high availability</source>
        <translation>Comprobar la alta disponibilidad</translation>
    </message>
    <message>
        <source>The general checks passed. This product&apos;s settings and storage were not checked.</source>
        <translation>Las comprobaciones generales se superaron. No se comprobaron los ajustes ni el almacenamiento de este producto.</translation>
    </message>
    <message>
        <source>Check Again</source>
        <translation>Volver a comprobar</translation>
    </message>
</context>
<context>
    <name>rollcall::BeliefLegend</name>
    <message>
        <source>Marks: %1</source>
        <translation>Símbolos: %1</translation>
    </message>
    <message>
        <source>API and gossip differ</source>
        <translation>API y gossip difieren</translation>
    </message>
</context>
<context>
    <name>rollcall::BeliefPanel</name>
    <message>
        <source>Findings from the lists</source>
        <translation>Hallazgos de las listas</translation>
    </message>
    <message>
        <source>&amp;Edit the cluster…</source>
        <translation>&amp;Editar el clúster…</translation>
    </message>
    <message>
        <source>The cluster file holds the token, the gossip port and the gossip key</source>
        <translation>El token, el puerto de gossip y la clave de gossip se indican en el archivo del clúster</translation>
    </message>
    <message>
        <source>API: the row lists the column</source>
        <translation>API: la fila lista a la columna</translation>
    </message>
    <message>
        <source>Gossip: how the row holds the column</source>
        <translation>Gossip: cómo ve la fila a la columna</translation>
    </message>
    <message>
        <source>API and gossip: the row sees the column</source>
        <translation>API y gossip: la fila ve a la columna</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardArea</name>
    <message>
        <source>Nothing matches the filter. Escape clears it.</source>
        <translation>Nada coincide con el filtro. Escape lo borra.</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardModel</name>
    <message>
        <source>presumed leader</source>
        <translation>líder probable</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardPage</name>
    <message>
        <source>Some secrets of this cluster&apos;s file need your consent before they are sent.</source>
        <translation>Algunos secretos del archivo de este clúster necesitan su autorización antes de enviarse.</translation>
    </message>
    <message>
        <source>&amp;Review…</source>
        <translation>&amp;Revisar…</translation>
    </message>
    <message numerus="yes">
        <source>%n more notice(s). Choose a cluster to see its own.</source>
        <translation>
            <numerusform>%n aviso más. Elija un clúster para ver los suyos.</numerusform>
            <numerusform>%n avisos más. Elija un clúster para ver los suyos.</numerusform>
        </translation>
    </message>
    <message>
        <source>Board</source>
        <translation>Panel</translation>
    </message>
    <message>
        <source>overview, home, dashboard, nodes, what to do, do this now</source>
        <translation>resumen, inicio, tablero, dashboard, nodos, qué hacer ahora</translation>
    </message>
    <message>
        <source>Fetching the history from the recorder needs your consent.</source>
        <translation>Hace falta su consentimiento para obtener el historial del grabador.</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardTools</name>
    <message>
        <source>View</source>
        <translation>Vista</translation>
    </message>
    <message>
        <source>Tiles</source>
        <translation>Mosaicos</translation>
    </message>
    <message>
        <source>List</source>
        <translation>Lista</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filtro</translation>
    </message>
    <message>
        <source>Filter ( / )</source>
        <translation>Filtro ( / )</translation>
    </message>
    <message>
        <source>Name, version, state, reason, cluster or group. !word leaves out what matches.</source>
        <translation>Nombre, versión, estado, motivo, clúster o grupo. !palabra excluye las coincidencias.</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardView</name>
    <message>
        <source>Board</source>
        <translation>Panel</translation>
    </message>
    <message>
        <source>The nodes, worst first</source>
        <translation>Los nodos, de peor a mejor</translation>
    </message>
    <message>
        <source>Presumed leader: it has the lowest id in the cluster. No endpoint names the leader.</source>
        <translation>Líder probable: tiene el ID más bajo del clúster. Ningún endpoint indica el líder.</translation>
    </message>
    <message>
        <source>Shared</source>
        <translation>Compartido</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleFilesModel</name>
    <message>
        <source>Incomplete</source>
        <translation>Incompleto</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Rechazado</translation>
    </message>
    <message>
        <source>Left out</source>
        <translation>Omitido</translation>
    </message>
    <message>
        <source>Not available</source>
        <translation>No disponible</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Archivo</translation>
    </message>
    <message>
        <source>%1 hidden</source>
        <translation>ocultos: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleFindingsModel</name>
    <message>
        <source>What the files show</source>
        <translation>Qué muestran los archivos</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleForm</name>
    <message>
        <source>Time &amp;range:</source>
        <translation>&amp;Periodo:</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Última hora</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Últimas 24 horas</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Últimos 7 días</translation>
    </message>
    <message>
        <source>Last 2 weeks</source>
        <translation>Últimas 2 semanas</translation>
    </message>
    <message>
        <source>H&amp;ide:</source>
        <translation>&amp;Ocultar:</translation>
    </message>
    <message>
        <source>Secrets</source>
        <translation>Secretos</translation>
    </message>
    <message>
        <source>Secrets, names and addresses</source>
        <translation>Secretos, nombres y direcciones</translation>
    </message>
    <message>
        <source>Names and addresses of people and hosts are replaced by others, the same ones in all files.</source>
        <translation>Los nombres y direcciones de personas y hosts se reemplazan por otros, los mismos en todos los archivos.</translation>
    </message>
    <message>
        <source>At &amp;most:</source>
        <translation>&amp;Máximo:</translation>
    </message>
    <message>
        <source>Shared among the nodes. Of longer logs, the latest part is kept.</source>
        <translation>Se reparte entre los nodos. De los logs más largos se conserva la parte más reciente.</translation>
    </message>
    <message>
        <source>&amp;Logs</source>
        <translation>&amp;Logs</translation>
    </message>
    <message>
        <source>Files of the hosts, over &amp;ssh</source>
        <translation>Archivos de los &amp;hosts, por ssh</translation>
    </message>
    <message>
        <source>OpenPGP key; empty: not encrypted</source>
        <translation>Clave OpenPGP; vacío: sin cifrar</translation>
    </message>
    <message>
        <source>&amp;Encrypt to:</source>
        <translation>C&amp;ifrar para:</translation>
    </message>
    <message>
        <source>Goroutines in the chosen time range</source>
        <translation>Goroutines en el periodo elegido</translation>
    </message>
    <message>
        <source>Drag to choose a time range, double-click to return</source>
        <translation>Arrastre para elegir un periodo; doble clic para volver</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 a %2</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleItemsModel</name>
    <message>
        <source>Cluster</source>
        <translation>Clúster</translation>
    </message>
    <message>
        <source>Collecting…</source>
        <translation>Recopilando…</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Hecho</translation>
    </message>
    <message>
        <source>Not available</source>
        <translation>No disponible</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Cancelado</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Origen</translation>
    </message>
    <message>
        <source>What</source>
        <translation>Elemento</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Progreso</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Tamaño</translation>
    </message>
    <message>
        <source>about %1</source>
        <translation>aprox. %1</translation>
    </message>
</context>
<context>
    <name>rollcall::BundlePage</name>
    <message>
        <source>What is collected</source>
        <translation>Qué se recopila</translation>
    </message>
    <message>
        <source>&amp;Open Bundle…</source>
        <translation>A&amp;brir paquete…</translation>
    </message>
    <message>
        <source>Shows what is in a bundle, or in the vendor&apos;s support packet</source>
        <translation>Muestra el contenido de un paquete de Rollcall o del paquete de soporte del fabricante</translation>
    </message>
    <message>
        <source>Open Bundle</source>
        <translation>Abrir paquete</translation>
    </message>
    <message>
        <source>Show Fol&amp;der</source>
        <translation>Mostrar carp&amp;eta</translation>
    </message>
    <message>
        <source>&amp;New Bundle</source>
        <translation>&amp;Nuevo paquete</translation>
    </message>
    <message>
        <source>Discards what was collected. A saved archive is kept.</source>
        <translation>Descarta lo recopilado. Si se guardó un paquete, se conserva.</translation>
    </message>
    <message>
        <source>Ca&amp;ncel</source>
        <translation>&amp;Cancelar</translation>
    </message>
    <message>
        <source>&amp;Collect</source>
        <translation>&amp;Recopilar</translation>
    </message>
    <message>
        <source>Nothing is saved or sent until you have seen it</source>
        <translation>No se guarda ni se envía nada hasta que usted lo vea</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <translation>&amp;Guardar…</translation>
    </message>
    <message>
        <source>Writes the archive, and searches it for secrets</source>
        <translation>Escribe el paquete y busca secretos en él</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Progreso</translation>
    </message>
    <message>
        <source>Cannot open the bundle</source>
        <translation>No se puede abrir el paquete</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>Paquete</translation>
    </message>
    <message>
        <source>Nothing can be collected here, because the cluster is not being watched.</source>
        <translation>Aquí no se puede recopilar nada porque no se está supervisando el clúster.</translation>
    </message>
    <message>
        <source>No cluster is open. A bundle collects logs, figures and configurations of all nodes in one archive, without secrets.</source>
        <translation>No hay ningún clúster abierto. Un paquete reúne logs, métricas y configuraciones de todos los nodos en un archivo, sin secretos.</translation>
    </message>
    <message>
        <source>One archive of all nodes for whoever helps you, without secrets.</source>
        <translation>Un solo archivo de todos los nodos para quien le dé soporte, sin secretos.</translation>
    </message>
    <message>
        <source>About %1 before compression.</source>
        <translation>Aprox. %1 sin comprimir.</translation>
    </message>
    <message numerus="yes">
        <source>Collecting: %1 of %n done, %2.</source>
        <translation>
            <numerusform>Recopilando: %1 de %n, %2.</numerusform>
            <numerusform>Recopilando: %1 de %n, %2.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Collected, but not saved yet. %n place(s) were hidden.</source>
        <translation>
            <numerusform>Recopilado, pero aún sin guardar. Se ocultó %n fragmento.</numerusform>
            <numerusform>Recopilado, pero aún sin guardar. Se ocultaron %n fragmentos.</numerusform>
        </translation>
    </message>
    <message>
        <source>Collected, but not saved yet. There was nothing to hide.</source>
        <translation>Recopilado, pero aún sin guardar. No había nada que ocultar.</translation>
    </message>
    <message>
        <source>Writing the archive, and searching it for secrets…</source>
        <translation>Escribiendo el paquete y buscando secretos en él…</translation>
    </message>
    <message>
        <source>Nothing was saved: %1</source>
        <translation>No se guardó nada: %1</translation>
    </message>
    <message>
        <source>Saved as %1 (%2). None of the secrets that Rollcall knows is in it.</source>
        <translation>Guardado como %1 (%2). No contiene ninguno de los secretos que Rollcall conoce.</translation>
    </message>
    <message numerus="yes">
        <source>%n part(s) are missing or incomplete.</source>
        <translation>
            <numerusform>%n parte falta o está incompleta.</numerusform>
            <numerusform>%n partes faltan o están incompletas.</numerusform>
        </translation>
    </message>
    <message>
        <source>Save Bundle</source>
        <translation>Guardar paquete</translation>
    </message>
    <message>
        <source>support packet, logs, troubleshooting, diagnostics, zip</source>
        <translation>paquete de soporte, logs, registros, solución de problemas, diagnóstico, zip</translation>
    </message>
    <message>
        <source>Options: %1</source>
        <translation>Opciones: %1</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>These lines may contain a secret that Rollcall does not know. Look at them before you pass the archive on:</source>
        <translation>Estas líneas pueden contener un secreto que Rollcall no conoce. Revíselas antes de compartir el paquete:</translation>
    </message>
    <message>
        <source>Text to look at before you pass the archive on</source>
        <translation>Texto que revisar antes de compartir el paquete</translation>
    </message>
    <message>
        <source>Collect a bundle</source>
        <translation>Crear un paquete de diagnóstico</translation>
    </message>
    <message>
        <source>New Bundle</source>
        <translation>Nuevo paquete</translation>
    </message>
    <message>
        <source>The collected bundle is not saved yet. Discard it?</source>
        <translation>Los datos recopilados aún no se han guardado. ¿Descartarlos?</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>&amp;Descartar</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleReport</name>
    <message>
        <source>Findings</source>
        <translation>Hallazgos</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Archivos</translation>
    </message>
    <message>
        <source>No problems found in these files.</source>
        <translation>No se encontraron problemas en estos archivos.</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>Qué se muestra</translation>
    </message>
    <message>
        <source>Read the logs</source>
        <translation>Leer los registros</translation>
    </message>
    <message>
        <source>These files are not enough for a verdict.</source>
        <translation>Estos archivos no bastan para un diagnóstico.</translation>
    </message>
</context>
<context>
    <name>rollcall::CardLinesView</name>
    <message>
        <source>Log entry</source>
        <translation>Entrada del registro</translation>
    </message>
</context>
<context>
    <name>rollcall::ChangesModel</name>
    <message>
        <source>What was said</source>
        <translation>Diagnóstico</translation>
    </message>
    <message>
        <source>At</source>
        <translation>Hora</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Estado</translation>
    </message>
    <message>
        <source>Not well</source>
        <translation>Afectados</translation>
    </message>
    <message>
        <source>%1 (watching started)</source>
        <translation>%1 (inicio de la supervisión)</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>Still: %1</source>
        <translation>Persiste: %1</translation>
    </message>
    <message>
        <source>New: %1</source>
        <translation>Nuevo: %1</translation>
    </message>
    <message>
        <source>Over: %1</source>
        <translation>Resuelto: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::ChangesPanel</name>
    <message>
        <source>State changes</source>
        <translation>Cambios de estado</translation>
    </message>
    <message>
        <source>The selected change</source>
        <translation>El cambio seleccionado</translation>
    </message>
    <message>
        <source>No history is kept for this cluster.</source>
        <translation>No se guarda historial de este clúster.</translation>
    </message>
    <message>
        <source>The recording was full: changes up to %1 were removed before their 90 days were over.</source>
        <translation>La grabación se llenó: los cambios hasta %1 se eliminaron antes de cumplir 90 días.</translation>
    </message>
    <message>
        <source>The state did not change in this span. Each change is kept for 90 days.</source>
        <translation>El estado no cambió en este periodo. Cada cambio se conserva 90 días.</translation>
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
        <translation>Correo electrónico</translation>
    </message>
    <message>
        <source>The login is optional, and is only sent over TLS.</source>
        <translation>Las credenciales son opcionales y solo se envían por TLS.</translation>
    </message>
    <message>
        <source>JSON webhook</source>
        <translation>Webhook JSON</translation>
    </message>
    <message>
        <source>Each problem is posted to this URL as JSON.</source>
        <translation>Cada problema se envía a esta URL como JSON.</translation>
    </message>
    <message>
        <source>Other service (Apprise)</source>
        <translation>Otro servicio (Apprise)</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>Señal de vida</translation>
    </message>
    <message>
        <source>This URL is requested every minute, so that its service can tell you when Rollcall stops.</source>
        <translation>Esta URL se solicita cada minuto, para que su servicio le avise si Rollcall se detiene.</translation>
    </message>
    <message>
        <source>Add an alert channel</source>
        <translation>Añadir un canal de alertas</translation>
    </message>
    <message>
        <source>The test was accepted: %1</source>
        <translation>La prueba fue aceptada: %1</translation>
    </message>
    <message>
        <source>The test failed: %1</source>
        <translation>La prueba falló: %1</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Tipo</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Mail server</source>
        <translation>Servidor de correo</translation>
    </message>
    <message>
        <source>Sender</source>
        <translation>Remitente</translation>
    </message>
    <message>
        <source>Recipients</source>
        <translation>Destinatarios</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Usuario</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Contraseña</translation>
    </message>
    <message>
        <source>Send for</source>
        <translation>Enviar para</translation>
    </message>
    <message>
        <source>Warnings and critical problems</source>
        <translation>Advertencias y problemas críticos</translation>
    </message>
    <message>
        <source>Critical problems only</source>
        <translation>Solo problemas críticos</translation>
    </message>
    <message>
        <source>Send a Test</source>
        <translation>Enviar una prueba</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>&amp;Añadir</translation>
    </message>
    <message>
        <source>Secrets go into the keychain, never into the file.</source>
        <translation>Los secretos se guardan en el llavero, nunca en el archivo.</translation>
    </message>
    <message>
        <source>Enter something like %1</source>
        <translation>Introduzca algo como %1</translation>
    </message>
    <message>
        <source>Enter both user and password, or neither.</source>
        <translation>Introduzca usuario y contraseña, o deje ambos vacíos.</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Enviando…</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>Esperando al llavero…</translation>
    </message>
    <message>
        <source>Not stored: %1</source>
        <translation>No se guardó: %1</translation>
    </message>
    <message>
        <source>Paste the URL of an incoming webhook of Mattermost, Slack, Rocket.Chat, Teams or Discord.</source>
        <translation>Pegue la URL de un webhook entrante de Mattermost, Slack, Rocket.Chat, Teams o Discord.</translation>
    </message>
    <message>
        <source>For ntfy, Telegram and more. The apprise command must be installed.</source>
        <translation>Para ntfy, Telegram y otros. El comando apprise debe estar instalado.</translation>
    </message>
    <message>
        <source>Integration key</source>
        <translation>Clave de integración</translation>
    </message>
    <message>
        <source>Paste the integration key of a service that uses the Events API v2. A test opens a real incident.</source>
        <translation>Pegue la clave de integración de un servicio que use Events API v2. La prueba abre un incidente real.</translation>
    </message>
</context>
<context>
    <name>rollcall::ChannelSettings</name>
    <message>
        <source>Add Channel…</source>
        <translation>Añadir canal…</translation>
    </message>
    <message>
        <source>Send a Test</source>
        <translation>Enviar una prueba</translation>
    </message>
    <message>
        <source>Get a message in chat, by e-mail or on your phone when %1 has a problem. Quiet hours do not apply.</source>
        <translation>Reciba un mensaje por chat, por correo o en su teléfono cuando %1 tenga un problema. Las horas de silencio no se aplican.</translation>
    </message>
    <message>
        <source>Channels are saved in a cluster file. Choose one of your own clusters to add one.</source>
        <translation>Los canales se guardan en el archivo del clúster. Elija uno de sus clústeres para añadir uno.</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Quitar</translation>
    </message>
    <message>
        <source>Critical problems only</source>
        <translation>Solo problemas críticos</translation>
    </message>
    <message>
        <source>Without a keychain, its secret is kept only until Rollcall quits</source>
        <translation>Sin llavero, su secreto solo se conserva hasta que se cierre Rollcall</translation>
    </message>
    <message>
        <source>Remove the channel</source>
        <translation>Quitar el canal</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Enviando…</translation>
    </message>
    <message>
        <source>This window will send nothing more to %1. Restart any watch or recording service that is running. The secret stays where it is stored.</source>
        <translation>Esta ventana no enviará nada más a %1. Reinicie watch o el servicio de grabación si están en marcha. El secreto seguirá guardado.</translation>
    </message>
</context>
<context>
    <name>rollcall::ChartGrid</name>
    <message>
        <source>%1 over time</source>
        <translation>%1 a lo largo del tiempo</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterAlerts</name>
    <message>
        <source>This channel is on the cluster that it reports on, so it cannot report an outage. Add one elsewhere.</source>
        <translation>Este canal está en el clúster supervisado, así que no puede avisar de su caída. Añada uno en otro lugar.</translation>
    </message>
    <message>
        <source>The alert channel %1 is failing: %2</source>
        <translation>El canal de alertas %1 está fallando: %2</translation>
    </message>
    <message>
        <source>%1: Apprise cannot close incidents in PagerDuty. Add a PagerDuty channel instead.</source>
        <translation>%1: Apprise no puede cerrar incidentes en PagerDuty. Añada en su lugar un canal de PagerDuty.</translation>
    </message>
    <message>
        <source>The cluster file has changed and cannot be read. Its earlier content still applies.</source>
        <translation>El archivo del clúster ha cambiado y no se puede leer. Se sigue usando su contenido anterior.</translation>
    </message>
    <message>
        <source>The alert channels in the cluster file have changed. Restart Rollcall to use them.</source>
        <translation>Los canales de alertas del archivo del clúster han cambiado. Reinicie Rollcall para usarlos.</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterEditor</name>
    <message>
        <source>New cluster</source>
        <translation>Nuevo clúster</translation>
    </message>
    <message>
        <source>Edit cluster file – %1</source>
        <translation>Editar archivo del clúster – %1</translation>
    </message>
    <message>
        <source>&amp;Form</source>
        <translation>&amp;Formulario</translation>
    </message>
    <message>
        <source>&amp;JSON</source>
        <translation>&amp;JSON</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Deshacer</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Rehacer</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>&amp;Save as…</source>
        <translation>&amp;Guardar como…</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Guardar</translation>
    </message>
    <message>
        <source>Parts of the cluster file</source>
        <translation>Partes del archivo del clúster</translation>
    </message>
    <message>
        <source>Add &amp;Node</source>
        <translation>Añadir &amp;nodo</translation>
    </message>
    <message>
        <source>Add &amp;Probe</source>
        <translation>Añadir &amp;sonda</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Quitar</translation>
    </message>
    <message>
        <source>&amp;Test Connection</source>
        <translation>&amp;Probar conexión</translation>
    </message>
    <message>
        <source>The whole file as JSON</source>
        <translation>Todo el archivo en JSON</translation>
    </message>
    <message>
        <source>No problems found</source>
        <translation>No se encontraron problemas</translation>
    </message>
    <message>
        <source>Required</source>
        <translation>Obligatorio</translation>
    </message>
    <message>
        <source>Fill in “%1” under %2</source>
        <translation>Complete «%1» en %2</translation>
    </message>
    <message>
        <source>Correct “%1” under %2</source>
        <translation>Corrija «%1» en %2</translation>
    </message>
    <message>
        <source>The name is saved in the file, so do not paste the secret here.</source>
        <translation>El nombre se guarda en el archivo, así que no pegue aquí el secreto.</translation>
    </message>
    <message>
        <source>line %1, column %2: </source>
        <translation>línea %1, columna %2: </translation>
    </message>
    <message>
        <source>Discard changes</source>
        <translation>Descartar cambios</translation>
    </message>
    <message>
        <source>Your changes to the cluster file have not been saved.</source>
        <translation>Los cambios en el archivo del clúster no se han guardado.</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Descartar</translation>
    </message>
    <message>
        <source>Keep Editing</source>
        <translation>Seguir editando</translation>
    </message>
    <message>
        <source>Save cluster file</source>
        <translation>Guardar archivo del clúster</translation>
    </message>
    <message>
        <source>The file has changed</source>
        <translation>El archivo ha cambiado</translation>
    </message>
    <message>
        <source>Another program has changed %1 since you opened it here.</source>
        <translation>Otro programa ha modificado %1 desde que usted lo abrió aquí.</translation>
    </message>
    <message>
        <source>Overwrite it</source>
        <translation>Sobrescribir</translation>
    </message>
    <message>
        <source>Cannot save the cluster file</source>
        <translation>No se puede guardar el archivo del clúster</translation>
    </message>
    <message>
        <source>Add &amp;Database…</source>
        <translation>Añadir &amp;base de datos…</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterEditorRow</name>
    <message>
        <source>Its name, not the secret</source>
        <translation>Su nombre, no el secreto</translation>
    </message>
    <message>
        <source>Enter…</source>
        <translation>Introducir…</translation>
    </message>
    <message>
        <source>Default (%1)</source>
        <translation>Predet. (%1)</translation>
    </message>
    <message>
        <source>On</source>
        <translation>Activado</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>Desactivado</translation>
    </message>
    <message>
        <source>%1: where it is kept</source>
        <translation>%1: dónde se guarda</translation>
    </message>
    <message>
        <source>Keychain entry</source>
        <translation>Entrada del llavero</translation>
    </message>
    <message>
        <source>Environment variable</source>
        <translation>Variable de entorno</translation>
    </message>
    <message>
        <source>File (mode 0600)</source>
        <translation>Archivo (modo 0600)</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterSecrets</name>
    <message>
        <source>the cluster file has changed; close it and open it again</source>
        <translation>el archivo del clúster ha cambiado; ciérrelo y vuelva a abrirlo</translation>
    </message>
    <message>
        <source>another secret is already named %1</source>
        <translation>ya hay otro secreto llamado %1</translation>
    </message>
</context>
<context>
    <name>rollcall::CodeBlock</name>
    <message>
        <source>Copy</source>
        <translation>Copiar</translation>
    </message>
</context>
<context>
    <name>rollcall::CommandBox</name>
    <message>
        <source>On this computer:</source>
        <translation>En este equipo:</translation>
    </message>
    <message>
        <source>On %1:</source>
        <translation>En %1:</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copiar</translation>
    </message>
</context>
<context>
    <name>rollcall::CommandPalette</name>
    <message>
        <source>Find</source>
        <translation>Buscar</translation>
    </message>
    <message>
        <source>Find a page, node, cluster, action or setting</source>
        <translation>Buscar página, nodo, clúster, acción o ajuste</translation>
    </message>
    <message>
        <source>Found</source>
        <translation>Resultados</translation>
    </message>
    <message>
        <source>Nothing matches “%1”. Try fewer words, or the name of a node.</source>
        <translation>Nada coincide con «%1». Pruebe con menos palabras o con el nombre de un nodo.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1, on</source>
        <translation>%1, activado</translation>
    </message>
    <message>
        <source>group of clusters</source>
        <translation>grupo de clústeres</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>clúster</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>node of %1, %2</source>
        <translation>nodo de %1, %2</translation>
    </message>
    <message>
        <source>open %1</source>
        <translation>abrir %1</translation>
    </message>
    <message>
        <source>part of %1, %2</source>
        <translation>parte de %1, %2</translation>
    </message>
</context>
<context>
    <name>rollcall::CommandTestLabel</name>
    <message>
        <source>Your command succeeded.</source>
        <translation>Su comando se ejecutó correctamente.</translation>
    </message>
    <message>
        <source>Your command failed: %1</source>
        <translation>Su comando falló: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::CompareCards</name>
    <message>
        <source>Comparison</source>
        <translation>Comparación</translation>
    </message>
    <message>
        <source>Expected to differ</source>
        <translation>Diferencias esperadas</translation>
    </message>
    <message>
        <source>Software</source>
        <translation>Software</translation>
    </message>
    <message>
        <source>Not compared</source>
        <translation>Sin comparar</translation>
    </message>
    <message numerus="yes">
        <source>%n setting(s) differ as expected: each node&apos;s own address or name</source>
        <translation>
            <numerusform>%n diferencia esperada: dirección o nombre del nodo</numerusform>
            <numerusform>%n diferencias esperadas: dirección o nombre del nodo</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::ComparePage</name>
    <message>
        <source>Open…</source>
        <translation>Abrir…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>What to compare</source>
        <translation>Qué comparar</translation>
    </message>
    <message>
        <source>Between nodes</source>
        <translation>Entre nodos</translation>
    </message>
    <message>
        <source>Over time</source>
        <translation>En el tiempo</translation>
    </message>
    <message>
        <source>Two bundles</source>
        <translation>Dos paquetes</translation>
    </message>
    <message>
        <source>Rows to show</source>
        <translation>Filas que se muestran</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>Diferencias</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Todos</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Producto</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filtro</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportar…</translation>
    </message>
    <message>
        <source>Save the rows that are shown as CSV or Markdown</source>
        <translation>Guardar las filas mostradas como CSV o Markdown</translation>
    </message>
    <message>
        <source>Fix with the Guide…</source>
        <translation>Corregir con la guía…</translation>
    </message>
    <message>
        <source>No file chosen</source>
        <translation>Ningún archivo elegido</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>Elegir…</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Antes</translation>
    </message>
    <message>
        <source>Choose the earlier bundle</source>
        <translation>Elegir el paquete anterior</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Después</translation>
    </message>
    <message>
        <source>Choose the later bundle</source>
        <translation>Elegir el paquete posterior</translation>
    </message>
    <message>
        <source>No rows here match the filter.</source>
        <translation>Aquí ninguna fila coincide con el filtro.</translation>
    </message>
    <message>
        <source>No difference matches the filter, but there are matches under All.</source>
        <translation>Ninguna diferencia coincide con el filtro, pero hay resultados en Todos.</translation>
    </message>
    <message>
        <source>Whole configurations are never recorded, so the past has only a few settings.</source>
        <translation>La configuración completa nunca se graba, así que del pasado solo se conocen unos pocos ajustes.</translation>
    </message>
    <message>
        <source>Differences %1</source>
        <translation>Diferencias %1</translation>
    </message>
    <message>
        <source>All %1</source>
        <translation>Todos %1</translation>
    </message>
    <message>
        <source>Exported to %1.</source>
        <translation>Exportado a %1.</translation>
    </message>
    <message>
        <source>Cannot export the comparison</source>
        <translation>No se puede exportar la comparación</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Export the comparison</source>
        <translation>Exportar la comparación</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Comparar</translation>
    </message>
    <message>
        <source>differences, configuration, versions, plugins, what changed</source>
        <translation>diferencias, configuración, versiones, plugins, cambios</translation>
    </message>
</context>
<context>
    <name>rollcall::CompareReader</name>
    <message>
        <source>Comparing…</source>
        <translation>Comparando…</translation>
    </message>
    <message>
        <source>Choose two bundles</source>
        <translation>Elija dos paquetes</translation>
    </message>
    <message>
        <source>See which settings, versions and plugins changed between them. Support packets work too.</source>
        <translation>Vea qué ajustes, versiones y plugins cambiaron entre ambos. También sirven los paquetes de soporte.</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>No hay ningún clúster abierto</translation>
    </message>
    <message>
        <source>The settings and software of its nodes appear here, differences first.</source>
        <translation>Aquí aparecen los ajustes y el software de los nodos, con las diferencias primero.</translation>
    </message>
    <message>
        <source>No history is kept</source>
        <translation>No se guarda historial</translation>
    </message>
</context>
<context>
    <name>rollcall::ConnectionReportView</name>
    <message>
        <source>a node</source>
        <translation>un nodo</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copiar</translation>
    </message>
    <message>
        <source>Pinned key:
%1</source>
        <translation>Clave fijada:
%1</translation>
    </message>
    <message>
        <source>New key:
%1</source>
        <translation>Clave nueva:
%1</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Siguiente paso</translation>
    </message>
    <message>
        <source>Pin This &amp;Key</source>
        <translation>&amp;Fijar esta clave</translation>
    </message>
    <message>
        <source>&amp;Verify as %1</source>
        <translation>&amp;Verificar como %1</translation>
    </message>
    <message>
        <source>Accept Host &amp;Key</source>
        <translation>&amp;Aceptar clave del host</translation>
    </message>
    <message>
        <source>&amp;Send and Test</source>
        <translation>Enviar y &amp;probar</translation>
    </message>
    <message>
        <source>Choose &amp;CA File…</source>
        <translation>Ele&amp;gir archivo de CA…</translation>
    </message>
    <message>
        <source>Add &amp;Servers…</source>
        <translation>Añadir &amp;servidores…</translation>
    </message>
</context>
<context>
    <name>rollcall::ConnectionTest</name>
    <message>
        <source>None was tested</source>
        <translation>No se probó ninguno</translation>
    </message>
    <message>
        <source>Not sent yet</source>
        <translation>Aún sin enviar</translation>
    </message>
    <message>
        <source>A secret is only sent to an address that you have agreed to.</source>
        <translation>Un secreto solo se envía a una dirección que usted haya autorizado.</translation>
    </message>
    <message>
        <source>Secret</source>
        <translation>Secreto</translation>
    </message>
    <message>
        <source>Goes to</source>
        <translation>Destino</translation>
    </message>
    <message>
        <source>The secret cannot be read</source>
        <translation>No se puede leer el secreto</translation>
    </message>
    <message>
        <source>The node rejects the credentials</source>
        <translation>El nodo rechaza las credenciales</translation>
    </message>
    <message>
        <source>They may be mistyped, expired or revoked. Use the token itself, not its ID.</source>
        <translation>Pueden estar mal escritas, caducadas o revocadas. Use el propio token, no su ID.</translation>
    </message>
    <message>
        <source>Neither accepted nor rejected</source>
        <translation>Ni aceptado ni rechazado</translation>
    </message>
    <message>
        <source>Accepted</source>
        <translation>Aceptado</translation>
    </message>
    <message>
        <source>May read: %1</source>
        <translation>Puede leer: %1</translation>
    </message>
    <message>
        <source>No usable answer for: %1</source>
        <translation>Sin respuesta válida para: %1</translation>
    </message>
    <message>
        <source>Not allowed, and will stay unknown: %1</source>
        <translation>Sin permiso, y seguirá sin conocerse: %1</translation>
    </message>
    <message>
        <source>Rollcall needs a role like this one. Create it on the primary, in the database %1.</source>
        <translation>Rollcall necesita un rol como este. Créelo en el primario, en la base de datos %1.</translation>
    </message>
    <message>
        <source>Without a login, only reachability is checked</source>
        <translation>Sin credenciales solo se comprueba la accesibilidad</translation>
    </message>
    <message>
        <source>Check the user and the password, and that the account is not locked.</source>
        <translation>Compruebe el usuario y la contraseña, y que la cuenta no esté bloqueada.</translation>
    </message>
    <message>
        <source>Replicates with</source>
        <translation>Replica con</translation>
    </message>
    <message>
        <source>Add these servers, unless you list them under other names. Check their ports.</source>
        <translation>Añada estos servidores, salvo que ya figuren con otros nombres. Compruebe sus puertos.</translation>
    </message>
</context>
<context>
    <name>rollcall::ConnectionTestDialog</name>
    <message>
        <source>Connection test</source>
        <translation>Prueba de conexión</translation>
    </message>
    <message>
        <source>Try &amp;Again</source>
        <translation>&amp;Reintentar</translation>
    </message>
    <message>
        <source>Testing %1…</source>
        <translation>Probando %1…</translation>
    </message>
    <message>
        <source>If that name is yours, put it in the node&apos;s URL and this address in connectTo.</source>
        <translation>Si ese nombre es suyo, póngalo en la URL del nodo, y esta dirección en connectTo.</translation>
    </message>
    <message>
        <source>The test of %1 stopped</source>
        <translation>La prueba de %1 se detuvo</translation>
    </message>
    <message>
        <source>%1 is reachable</source>
        <translation>%1 es accesible</translation>
    </message>
</context>
<context>
    <name>rollcall::CredentialForm</name>
    <message>
        <source>Log &amp;in instead, only to find the nodes</source>
        <translation>O &amp;iniciar sesión, solo para buscar los nodos</translation>
    </message>
    <message>
        <source>&amp;Send and Test</source>
        <translation>Enviar y &amp;probar</translation>
    </message>
    <message>
        <source>&amp;Token</source>
        <translation>To&amp;ken</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Usuario</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>&amp;Contraseña</translation>
    </message>
    <message>
        <source>Co&amp;de</source>
        <translation>Có&amp;digo</translation>
    </message>
    <message>
        <source>&amp;How Do I Get One?</source>
        <translation>¿Có&amp;mo lo obtengo?</translation>
    </message>
    <message>
        <source>The secret goes only to the addresses ticked below; to those with http:// it goes unencrypted.</source>
        <translation>El secreto solo se envía a las direcciones marcadas abajo; a las que usan http://, sin cifrar.</translation>
    </message>
    <message>
        <source>The secret goes only to the addresses ticked below.</source>
        <translation>El secreto solo se envía a las direcciones marcadas abajo.</translation>
    </message>
</context>
<context>
    <name>rollcall::DatabaseDialog</name>
    <message>
        <source>Add a database</source>
        <translation>Añadir una base de datos</translation>
    </message>
    <message>
        <source>Enter the PostgreSQL servers, or paste a connection string.</source>
        <translation>Introduzca los servidores PostgreSQL o pegue una cadena de conexión.</translation>
    </message>
    <message>
        <source>&amp;Servers</source>
        <translation>&amp;Servidores</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Usuario</translation>
    </message>
    <message>
        <source>A role in pg_monitor</source>
        <translation>Un rol de pg_monitor</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>&amp;Contraseña</translation>
    </message>
    <message>
        <source>&amp;Database</source>
        <translation>&amp;Base de datos</translation>
    </message>
    <message>
        <source>Product default</source>
        <translation>Según el producto</translation>
    </message>
    <message>
        <source>Require TLS and &amp;verify the certificate</source>
        <translation>Exigir TLS y &amp;verificar el certificado</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>&amp;Añadir</translation>
    </message>
    <message>
        <source>Keep in &amp;Memory</source>
        <translation>Mantener en &amp;memoria</translation>
    </message>
    <message>
        <source>The password goes into the keychain, never into the file. Without a login, only reachability is checked.</source>
        <translation>La contraseña se guarda en el llavero, nunca en el archivo. Sin credenciales solo se comprueba la conectividad.</translation>
    </message>
    <message>
        <source>All servers use the login in the Database form.</source>
        <translation>Todos los servidores usan las credenciales del formulario Base de datos.</translation>
    </message>
    <message>
        <source>The login and these settings also apply to %1.</source>
        <translation>Las credenciales y estos ajustes también se aplican a %1.</translation>
    </message>
    <message>
        <source>Use host:port or postgres://user:password@host/database. If the password has special characters, enter it separately.</source>
        <translation>Use host:puerto o postgres://usuario:contraseña@host/base. Si la contraseña tiene caracteres especiales, introdúzcala aparte.</translation>
    </message>
    <message>
        <source>Enter both user and password, or neither.</source>
        <translation>Introduzca usuario y contraseña, o deje ambos vacíos.</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>Esperando al llavero…</translation>
    </message>
    <message>
        <source>Not stored: %1</source>
        <translation>No se guardó: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::DesktopNotices</name>
    <message>
        <source>Show</source>
        <translation>Mostrar</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <translation>Reconocer</translation>
    </message>
</context>
<context>
    <name>rollcall::DesktopSession</name>
    <message>
        <source>Crash report</source>
        <translation>Informe de fallo</translation>
    </message>
    <message>
        <source>Rollcall crashed. The report below contains no secrets and nothing about your clusters, and it was not sent anywhere. It is saved in %1.</source>
        <translation>Rollcall se cerró por un fallo. El informe siguiente no contiene secretos ni datos de sus clústeres, y no se envió a ningún sitio. Está guardado en %1.</translation>
    </message>
</context>
<context>
    <name>rollcall::EmptyBoard</name>
    <message>
        <source>No cluster is open</source>
        <translation>No hay ningún clúster abierto</translation>
    </message>
    <message>
        <source>Paste the address of any node or of the site. Rollcall recognises the product and looks for the other nodes.</source>
        <translation>Pegue la dirección de cualquier nodo o del sitio. Rollcall reconoce el producto y busca los demás nodos.</translation>
    </message>
    <message>
        <source>Try the &amp;built-in cluster</source>
        <translation>&amp;Probar el clúster integrado</translation>
    </message>
    <message>
        <source>A cluster inside Rollcall, with faults to try out</source>
        <translation>Un clúster dentro de Rollcall, con fallos para probar</translation>
    </message>
    <message>
        <source>&amp;Open a cluster file…</source>
        <translation>A&amp;brir archivo de clúster…</translation>
    </message>
    <message>
        <source>A JSON file that describes a cluster</source>
        <translation>Un archivo JSON que describe un clúster</translation>
    </message>
    <message>
        <source>Find &amp;nodes</source>
        <translation>Buscar &amp;nodos</translation>
    </message>
    <message>
        <source>Shows what it finds before anything is saved</source>
        <translation>Muestra lo que encuentra antes de guardar nada</translation>
    </message>
</context>
<context>
    <name>rollcall::EmptyGossip</name>
    <message>
        <source>&amp;Open a cluster file…</source>
        <translation>A&amp;brir archivo de clúster…</translation>
    </message>
    <message>
        <source>&amp;Edit the cluster…</source>
        <translation>&amp;Editar el clúster…</translation>
    </message>
    <message>
        <source>&amp;Probe now</source>
        <translation>Sondear a&amp;hora</translation>
    </message>
    <message>
        <source>&amp;Back to the board</source>
        <translation>Volver al &amp;panel</translation>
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
        <translation>caído</translation>
    </message>
    <message>
        <source>Component %1</source>
        <translation>Componente %1</translation>
    </message>
    <message>
        <source>Gossip holds</source>
        <translation>Miembros de gossip</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>nadie</translation>
    </message>
    <message>
        <source>Gossip is</source>
        <translation>Modo de gossip</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>cifrado</translation>
    </message>
    <message>
        <source>not encrypted</source>
        <translation>sin cifrar</translation>
    </message>
    <message>
        <source>compressed</source>
        <translation>comprimido</translation>
    </message>
    <message>
        <source>not compressed</source>
        <translation>sin comprimir</translation>
    </message>
    <message>
        <source>%1 of %2 lost</source>
        <translation>perdidos: %1 de %2</translation>
    </message>
    <message>
        <source>%1 ms, %2</source>
        <translation>%1 ms, %2</translation>
    </message>
    <message>
        <source>Messages from %1</source>
        <translation>Mensajes de %1</translation>
    </message>
    <message>
        <source>Messages to %1</source>
        <translation>Mensajes a %1</translation>
    </message>
    <message>
        <source>WebSocket</source>
        <translation>WebSocket</translation>
    </message>
    <message>
        <source>refused: %1</source>
        <translation>rechazado: %1</translation>
    </message>
    <message>
        <source>opens</source>
        <translation>se abre</translation>
    </message>
    <message>
        <source>cannot be told: %1</source>
        <translation>sin determinar: %1</translation>
    </message>
    <message>
        <source>%1 (of %2)</source>
        <translation>%1 (de %2)</translation>
    </message>
    <message>
        <source>Fact</source>
        <translation>Dato</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valor</translation>
    </message>
    <message>
        <source>Told by</source>
        <translation>Fuente</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Antigüedad</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>sí</translation>
    </message>
    <message>
        <source>no</source>
        <translation>no</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>Conectividad</translation>
    </message>
    <message>
        <source>Connected to</source>
        <translation>Conectado a</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Versión</translation>
    </message>
    <message>
        <source>Build</source>
        <translation>Compilación</translation>
    </message>
    <message>
        <source>Current version</source>
        <translation>Versión actual</translation>
    </message>
    <message>
        <source>Client configuration hash</source>
        <translation>Hash de configuración de cliente</translation>
    </message>
    <message>
        <source>Licensed</source>
        <translation>Con licencia</translation>
    </message>
    <message>
        <source>Reports itself healthy</source>
        <translation>Se declara en buen estado</translation>
    </message>
    <message>
        <source>Says of itself</source>
        <translation>Estado declarado</translation>
    </message>
    <message>
        <source>Search backend</source>
        <translation>Motor de búsqueda</translation>
    </message>
    <message>
        <source>Probe %1</source>
        <translation>Sonda %1</translation>
    </message>
    <message>
        <source>as expected</source>
        <translation>según lo esperado</translation>
    </message>
    <message>
        <source>%1; expected: %2</source>
        <translation>%1; se esperaba: %2</translation>
    </message>
    <message>
        <source>Lists</source>
        <translation>Lista de miembros</translation>
    </message>
    <message>
        <source>Sees</source>
        <translation>Ve a</translation>
    </message>
    <message>
        <source>Reaches</source>
        <translation>Llega a</translation>
    </message>
    <message>
        <source>HTTP connections</source>
        <translation>Conexiones HTTP</translation>
    </message>
    <message>
        <source>WebSockets</source>
        <translation>WebSockets</translation>
    </message>
    <message>
        <source>Cluster id</source>
        <translation>ID de clúster</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>Nombre de host</translation>
    </message>
    <message>
        <source>Gossip address</source>
        <translation>Dirección de gossip</translation>
    </message>
    <message>
        <source>Configuration hash</source>
        <translation>Hash de configuración</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Líder</translation>
    </message>
    <message>
        <source>presumed: it has the lowest id of the cluster</source>
        <translation>probable: tiene el ID más bajo del clúster</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutines</translation>
    </message>
    <message>
        <source>Threads</source>
        <translation>Hilos</translation>
    </message>
    <message>
        <source>API requests since start</source>
        <translation>Solicitudes de API desde el arranque</translation>
    </message>
    <message>
        <source>API errors since start</source>
        <translation>Errores de API desde el arranque</translation>
    </message>
    <message>
        <source>WebSocket connections</source>
        <translation>Conexiones WebSocket</translation>
    </message>
    <message>
        <source>Cluster health score</source>
        <translation>Índice de estado del clúster</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Arranque</translation>
    </message>
    <message>
        <source>Goroutine threshold</source>
        <translation>Umbral de goroutines</translation>
    </message>
    <message>
        <source>off</source>
        <translation>desactivado</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Configuración</translation>
    </message>
    <message numerus="yes">
        <source>%n key(s) compared</source>
        <translation>
            <numerusform>%n clave comparada</numerusform>
            <numerusform>%n claves comparadas</numerusform>
        </translation>
    </message>
    <message>
        <source>License</source>
        <translation>Licencia</translation>
    </message>
    <message>
        <source>present</source>
        <translation>presente</translation>
    </message>
    <message>
        <source>none</source>
        <translation>ninguna</translation>
    </message>
    <message>
        <source>License allows a cluster</source>
        <translation>La licencia permite un clúster</translation>
    </message>
    <message>
        <source>Schema version</source>
        <translation>Versión del esquema</translation>
    </message>
    <message>
        <source>Plugins</source>
        <translation>Plugins</translation>
    </message>
    <message numerus="yes">
        <source>%n row(s)</source>
        <translation>
            <numerusform>%n fila</numerusform>
            <numerusform>%n filas</numerusform>
        </translation>
    </message>
    <message>
        <source>Clock against this computer</source>
        <translation>Desfase con este equipo</translation>
    </message>
    <message>
        <source>%1 (exact to half a second)</source>
        <translation>%1 (precisión de medio segundo)</translation>
    </message>
    <message>
        <source>Certificate of</source>
        <translation>Certificado de</translation>
    </message>
    <message>
        <source>Certificate names</source>
        <translation>Nombres del certificado</translation>
    </message>
    <message>
        <source>Certificate issued by</source>
        <translation>Certificado emitido por</translation>
    </message>
    <message>
        <source>Certificate valid from</source>
        <translation>Certificado válido desde</translation>
    </message>
    <message>
        <source>Certificate valid until</source>
        <translation>Certificado válido hasta</translation>
    </message>
    <message>
        <source>Certificate chain</source>
        <translation>Cadena de certificados</translation>
    </message>
    <message>
        <source>Certificate fingerprint</source>
        <translation>Huella del certificado</translation>
    </message>
    <message>
        <source>Public key pin</source>
        <translation>Pin de la clave pública</translation>
    </message>
    <message>
        <source>refused for the origin %1</source>
        <translation>rechazado para el origen %1</translation>
    </message>
    <message>
        <source>%1 (not connected)</source>
        <translation>%1 (no conectado)</translation>
    </message>
    <message>
        <source>%1 in HAProxy</source>
        <translation>%1 en HAProxy</translation>
    </message>
    <message>
        <source>not listed</source>
        <translation>no aparece</translation>
    </message>
    <message>
        <source>Primary</source>
        <translation>Primario</translation>
    </message>
    <message>
        <source>Replica lag</source>
        <translation>Retraso de la réplica</translation>
    </message>
    <message>
        <source>Last migration</source>
        <translation>Última migración</translation>
    </message>
</context>
<context>
    <name>rollcall::FileOpener</name>
    <message>
        <source>Waiting for %1…</source>
        <translation>En espera: %1…</translation>
    </message>
    <message>
        <source>Cannot open the cluster file</source>
        <translation>No se puede abrir el archivo del clúster</translation>
    </message>
    <message>
        <source>%1 was rejected. None of its nodes is watched.</source>
        <translation>Se rechazó %1. No se supervisa ninguno de sus nodos.</translation>
    </message>
    <message>
        <source>Reading the recording %1…</source>
        <translation>Leyendo la grabación %1…</translation>
    </message>
    <message>
        <source>Open a recording</source>
        <translation>Abrir una grabación</translation>
    </message>
    <message>
        <source>Cannot read the cluster file</source>
        <translation>No se puede leer el archivo del clúster</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Cannot apply the cluster file</source>
        <translation>No se puede aplicar el archivo del clúster</translation>
    </message>
    <message>
        <source>Open a cluster file, recording, bundle or log</source>
        <translation>Abrir un archivo de clúster, una grabación, un paquete o un registro</translation>
    </message>
</context>
<context>
    <name>rollcall::FileViewer</name>
    <message>
        <source>This is not a text file.</source>
        <translation>No es un archivo de texto.</translation>
    </message>
    <message>
        <source>Only the first 16 MB are shown. The Logs page has all of a log.</source>
        <translation>Solo se muestran los primeros 16 MB. La página Registros muestra un registro entero.</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Buscar</translation>
    </message>
    <message>
        <source>Search; Enter finds the next</source>
        <translation>Buscar; Intro pasa al siguiente</translation>
    </message>
    <message>
        <source>Not found.</source>
        <translation>No encontrado.</translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>Mostrar todo</translation>
    </message>
    <message>
        <source>The selected file</source>
        <translation>El archivo seleccionado</translation>
    </message>
    <message>
        <source>This is the start of the file.</source>
        <translation>Este es el principio del archivo.</translation>
    </message>
</context>
<context>
    <name>rollcall::FindingViewer</name>
    <message>
        <source>Show in the Log</source>
        <translation>Ver en el registro</translation>
    </message>
    <message>
        <source>The selected finding</source>
        <translation>El hallazgo seleccionado</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>Evidencia</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>Qué hacer</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>Comando</translation>
    </message>
    <message>
        <source>Copy the command of step %1</source>
        <translation>Copiar el comando del paso %1</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Comando copiado.</translation>
    </message>
</context>
<context>
    <name>rollcall::FindingsModel</name>
    <message>
        <source>Reason</source>
        <translation>Motivo</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>Código</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Desde</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>Evidencia</translation>
    </message>
</context>
<context>
    <name>rollcall::FoundServersView</name>
    <message>
        <source>This is the &amp;proxy</source>
        <translation>Este es el &amp;proxy</translation>
    </message>
    <message>
        <source>Servers found</source>
        <translation>Servidores encontrados</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nombre</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Dirección</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Origen</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>Respuesta</translation>
    </message>
    <message>
        <source>Try &amp;Again</source>
        <translation>&amp;Reintentar</translation>
    </message>
    <message>
        <source>&amp;Jump host or proxy</source>
        <translation>&amp;Host de salto o proxy</translation>
    </message>
    <message>
        <source>C&amp;onnect Through It</source>
        <translation>C&amp;onectar por esta vía</translation>
    </message>
    <message>
        <source>Use one of these forms: %1</source>
        <translation>Use uno de estos formatos: %1</translation>
    </message>
    <message>
        <source>Choose your CA&apos;s certificate</source>
        <translation>Elija el certificado de su CA</translation>
    </message>
    <message>
        <source>Pasted</source>
        <translation>Pegado</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>Member list</source>
        <translation>Lista de miembros</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>Conectando…</translation>
    </message>
    <message>
        <source>Also listed under its own address</source>
        <translation>También figura con su propia dirección</translation>
    </message>
    <message>
        <source>Answers, but no product was recognised</source>
        <translation>Responde, pero no se reconoció ningún producto</translation>
    </message>
    <message>
        <source>Another product: %1</source>
        <translation>Otro producto: %1</translation>
    </message>
    <message>
        <source>Belongs to another cluster</source>
        <translation>Pertenece a otro clúster</translation>
    </message>
    <message>
        <source>May belong to another cluster</source>
        <translation>Puede pertenecer a otro clúster</translation>
    </message>
</context>
<context>
    <name>rollcall::GossipPage</name>
    <message>
        <source>&amp;Probe now</source>
        <translation>Sondear a&amp;hora</translation>
    </message>
    <message>
        <source>Both</source>
        <translation>Ambos</translation>
    </message>
    <message>
        <source>Show both the API&apos;s and the gossip layer&apos;s lists</source>
        <translation>Mostrar las listas de la API y de la capa de gossip</translation>
    </message>
    <message>
        <source>API</source>
        <translation>API</translation>
    </message>
    <message>
        <source>Show the nodes listed by each node&apos;s API</source>
        <translation>Mostrar los nodos que lista la API de cada nodo</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>Show the members known to each node&apos;s gossip layer, with their state</source>
        <translation>Mostrar los miembros que conoce la capa de gossip de cada nodo, con su estado</translation>
    </message>
    <message>
        <source>&amp;Copy as text</source>
        <translation>Copiar como te&amp;xto</translation>
    </message>
    <message>
        <source>Copy sentences and matrices (Ctrl+C)</source>
        <translation>Copiar frases y matrices (Ctrl+C)</translation>
    </message>
    <message>
        <source>Copy as &amp;Markdown</source>
        <translation>Copiar como &amp;Markdown</translation>
    </message>
    <message>
        <source>Copy sentences and matrices for a ticket</source>
        <translation>Copiar frases y matrices para un ticket</translation>
    </message>
    <message>
        <source>Copied the matrix as text.</source>
        <translation>Matriz copiada como texto.</translation>
    </message>
    <message>
        <source>Copied the matrix as Markdown.</source>
        <translation>Matriz copiada como Markdown.</translation>
    </message>
    <message>
        <source>Read every node&apos;s lists now (F5)</source>
        <translation>Leer ahora las listas de todos los nodos (F5)</translation>
    </message>
    <message>
        <source>Who sees whom</source>
        <translation>Quién ve a quién</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>No hay ningún clúster abierto</translation>
    </message>
    <message>
        <source>This page shows which nodes of a cluster see each other, and names those that are cut off.</source>
        <translation>Esta página muestra qué nodos de un clúster se ven entre sí y cuáles están aislados.</translation>
    </message>
    <message>
        <source>Who sees whom – %1</source>
        <translation>Quién ve a quién – %1</translation>
    </message>
    <message>
        <source>This page shows which nodes see each other, and names those that are cut off.</source>
        <translation>Esta página muestra qué nodos se ven entre sí y cuáles están aislados.</translation>
    </message>
    <message>
        <source>Reading this moment…</source>
        <translation>Leyendo este momento…</translation>
    </message>
    <message>
        <source>These nodes keep no member list</source>
        <translation>Estos nodos no tienen lista de miembros</translation>
    </message>
    <message>
        <source>These products do not report which node sees which. If a product uses memberlist, give its nodes a gossip port in the cluster file, and Rollcall asks there.</source>
        <translation>Estos productos no indican qué nodo ve a cuál. Si un producto usa memberlist, asigne a sus nodos un puerto de gossip en el archivo del clúster y Rollcall lo consultará.</translation>
    </message>
    <message>
        <source>No list is known</source>
        <translation>No se conoce ninguna lista</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n nodo</numerusform>
            <numerusform>%n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>lists known: %1 by API, %2 by gossip</source>
        <translation>listas conocidas: %1 por API, %2 por gossip</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s) of products without lists</source>
        <translation>
            <numerusform>%n nodo de un producto sin listas</numerusform>
            <numerusform>%n nodos de productos sin listas</numerusform>
        </translation>
    </message>
    <message>
        <source>paused</source>
        <translation>en pausa</translation>
    </message>
    <message>
        <source>who sees whom, members, matrix, split brain, partition</source>
        <translation>quién ve a quién, miembros, matriz, split brain, partición</translation>
    </message>
    <message>
        <source>Lists to show</source>
        <translation>Listas que se muestran</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideActionButton</name>
    <message>
        <source>More actions</source>
        <translation>Más acciones</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Más</translation>
    </message>
    <message>
        <source>Check Now</source>
        <translation>Comprobar ahora</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideBand</name>
    <message>
        <source>Procedures in progress</source>
        <translation>Procedimientos en curso</translation>
    </message>
    <message>
        <source>%1, %2: %3</source>
        <translation>%1, %2: %3</translation>
    </message>
    <message>
        <source>Open the Guide</source>
        <translation>Abrir la Guía</translation>
    </message>
    <message>
        <source>%1: “%2” was interrupted at step %3 of %4.</source>
        <translation>%1: «%2» se interrumpió en el paso %3 de %4.</translation>
    </message>
    <message>
        <source>Continue…</source>
        <translation>Continuar…</translation>
    </message>
    <message>
        <source>%1 (paused)</source>
        <translation>%1 (en pausa)</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideDraft</name>
    <message>
        <source>There are no steps for %1 yet; the plan is for doing it by hand.</source>
        <translation>Aún no hay pasos para %1; el plan sirve para hacerlo a mano.</translation>
    </message>
    <message>
        <source>Enter the settings that are to be changed.</source>
        <translation>Introduzca los ajustes que va a cambiar.</translation>
    </message>
    <message>
        <source>Choose the node.</source>
        <translation>Elija el nodo.</translation>
    </message>
    <message>
        <source>No node says which version it runs.</source>
        <translation>Ningún nodo indica qué versión ejecuta.</translation>
    </message>
    <message>
        <source>The first check of this cluster has not finished yet.</source>
        <translation>Aún no ha terminado la primera comprobación de este clúster.</translation>
    </message>
    <message>
        <source>Enter the wanted version, such as 10.12.0.</source>
        <translation>Introduzca la versión de destino, por ejemplo 10.12.0.</translation>
    </message>
    <message>
        <source>The plan is refused for the reasons below.</source>
        <translation>El plan se rechaza por los motivos siguientes.</translation>
    </message>
    <message>
        <source>The configuration of nginx cannot be read: %1</source>
        <translation>No se puede leer la configuración de nginx: %1</translation>
    </message>
    <message>
        <source>This is not the output of the command.</source>
        <translation>Esta no es la salida del comando.</translation>
    </message>
    <message>
        <source>The checks now use this output.</source>
        <translation>Las comprobaciones usan ahora esta salida.</translation>
    </message>
    <message>
        <source>Preparing the steps…</source>
        <translation>Preparando los pasos…</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideForm</name>
    <message>
        <source>&amp;Procedure:</source>
        <translation>&amp;Procedimiento:</translation>
    </message>
    <message>
        <source>To ve&amp;rsion:</source>
        <translation>A &amp;la versión:</translation>
    </message>
    <message>
        <source>H&amp;ow:</source>
        <translation>&amp;Método:</translation>
    </message>
    <message>
        <source>&amp;Node:</source>
        <translation>&amp;Nodo:</translation>
    </message>
    <message>
        <source>ServiceSettings.SiteURL, …</source>
        <translation>ServiceSettings.SiteURL, …</translation>
    </message>
    <message>
        <source>&amp;Settings:</source>
        <translation>A&amp;justes:</translation>
    </message>
    <message>
        <source>Configuration in the &amp;database</source>
        <translation>&amp;Configuración en la base de datos</translation>
    </message>
    <message>
        <source>&amp;Installed from:</source>
        <translation>Instalado &amp;desde:</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>Elegir…</translation>
    </message>
    <message>
        <source>Tarball</source>
        <translation>Archivo tar</translation>
    </message>
    <message>
        <source>Debian package</source>
        <translation>Paquete Debian</translation>
    </message>
    <message>
        <source>Decides the commands. Kept in the cluster file.</source>
        <translation>Determina los comandos. Se guarda en el archivo del clúster.</translation>
    </message>
    <message>
        <source>Soa&amp;k time:</source>
        <translation>&amp;Observación:</translation>
    </message>
    <message>
        <source>How long each node is watched before the next one</source>
        <translation>Cuánto se observa cada nodo antes de pasar al siguiente</translation>
    </message>
    <message numerus="yes">
        <source>%n minute(s)</source>
        <translation>
            <numerusform>%n minuto</numerusform>
            <numerusform>%n minutos</numerusform>
        </translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Opciones</translation>
    </message>
    <message>
        <source>from %1 to</source>
        <translation>de %1 a</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideMarkView</name>
    <message>
        <source>Waiting</source>
        <translation>En espera</translation>
    </message>
</context>
<context>
    <name>rollcall::GuidePage</name>
    <message>
        <source>This did not work</source>
        <translation>No funcionó</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Comando copiado.</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Iniciar</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>&amp;Iniciar</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Advertencias</translation>
    </message>
    <message>
        <source>Before the upgrade</source>
        <translation>Antes de actualizar</translation>
    </message>
    <message numerus="yes">
        <source>%n task(s) are not ticked as done.</source>
        <translation>
            <numerusform>%n tarea no está marcada como hecha.</numerusform>
            <numerusform>%n tareas no están marcadas como hechas.</numerusform>
        </translation>
    </message>
    <message>
        <source>Done on the built-in cluster.</source>
        <translation>Hecho en el clúster integrado.</translation>
    </message>
    <message>
        <source>Paste the output of the command first.</source>
        <translation>Pegue primero la salida del comando.</translation>
    </message>
    <message>
        <source>Override</source>
        <translation>Omitir</translation>
    </message>
    <message>
        <source>Go on although this is not proven? The reason stays visible to the end, and in the report.</source>
        <translation>¿Continuar aunque no esté verificado? El motivo seguirá visible hasta el final y constará en el informe.</translation>
    </message>
    <message>
        <source>&amp;Override</source>
        <translation>&amp;Omitir</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Motivo</translation>
    </message>
    <message>
        <source>A command is still running. Wait for it or stop it before you abort.</source>
        <translation>Aún hay un comando en ejecución. Espere a que termine o deténgalo antes de abortar.</translation>
    </message>
    <message>
        <source>Nothing.</source>
        <translation>Nada.</translation>
    </message>
    <message>
        <source>Abort</source>
        <translation>Abortar</translation>
    </message>
    <message>
        <source>End this procedure? It cannot be continued. The commands for undoing it are shown next.</source>
        <translation>¿Terminar este procedimiento? No se podrá reanudar. A continuación se mostrarán los comandos para deshacerlo.</translation>
    </message>
    <message>
        <source>&amp;Abort</source>
        <translation>A&amp;bortar</translation>
    </message>
    <message>
        <source>To be undone, in this order</source>
        <translation>Por deshacer, en este orden</translation>
    </message>
    <message>
        <source>Reason (optional)</source>
        <translation>Motivo (opcional)</translation>
    </message>
    <message>
        <source>Cannot write the file</source>
        <translation>No se puede escribir el archivo</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Wrote %1</source>
        <translation>Se guardó %1</translation>
    </message>
    <message>
        <source>Export the plan</source>
        <translation>Exportar el plan</translation>
    </message>
    <message>
        <source>Export the report</source>
        <translation>Exportar el informe</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Detalles</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>&amp;Exportar…</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pausar</translation>
    </message>
    <message>
        <source>No step begins or ends until you resume</source>
        <translation>Ningún paso empieza ni termina hasta que reanude</translation>
    </message>
    <message>
        <source>A&amp;bort…</source>
        <translation>A&amp;bortar…</translation>
    </message>
    <message>
        <source>End the procedure, and see what remains to be undone</source>
        <translation>Terminar el procedimiento y ver qué queda por deshacer</translation>
    </message>
    <message>
        <source>&amp;Start…</source>
        <translation>&amp;Iniciar…</translation>
    </message>
    <message>
        <source>Close this report. The journal is kept.</source>
        <translation>Cerrar este informe. El diario se conserva.</translation>
    </message>
    <message>
        <source>Guide</source>
        <translation>Guía</translation>
    </message>
    <message>
        <source>No cluster is open. The guide leads through upgrades, restarts and configuration changes, and proves every step.</source>
        <translation>No hay ningún clúster abierto. La guía le ayuda con actualizaciones, reinicios y cambios de configuración, y verifica cada paso.</translation>
    </message>
    <message>
        <source>Open a Cluster…</source>
        <translation>Abrir un clúster…</translation>
    </message>
    <message>
        <source>Begin with the first step; nothing is changed by this</source>
        <translation>Empezar por el primer paso; esto no modifica nada</translation>
    </message>
    <message>
        <source>Plan, checks and steps as Markdown, for the change ticket</source>
        <translation>Plan, comprobaciones y pasos en Markdown, para el ticket de cambio</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>&amp;Reanudar</translation>
    </message>
    <message>
        <source>The report so far as HTML, or as JSON if the file&apos;s name ends in .json</source>
        <translation>El informe hasta ahora en HTML, o en JSON si el nombre del archivo termina en .json</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>en pausa</translation>
    </message>
    <message>
        <source>%1 left for the other nodes</source>
        <translation>tiempo restante para los demás nodos: %1</translation>
    </message>
    <message>
        <source>The report as HTML, or as JSON if the file&apos;s name ends in .json</source>
        <translation>El informe en HTML, o en JSON si el nombre del archivo termina en .json</translation>
    </message>
    <message>
        <source>Aborted at %1.</source>
        <translation>Abortado (%1).</translation>
    </message>
    <message>
        <source>Aborted at %1: %2</source>
        <translation>Abortado (%1): %2</translation>
    </message>
    <message>
        <source>Complete at %1. Every condition held.</source>
        <translation>Completado (%1). Se cumplieron todas las condiciones.</translation>
    </message>
    <message numerus="yes">
        <source>Complete at %1, with %n overridden condition(s).</source>
        <translation>
            <numerusform>Completado (%1), con %n condición omitida.</numerusform>
            <numerusform>Completado (%1), con %n condiciones omitidas.</numerusform>
        </translation>
    </message>
    <message>
        <source>upgrade, update, rolling restart, add node, remove node</source>
        <translation>actualización, actualizar, reinicio gradual, añadir nodo, quitar nodo</translation>
    </message>
    <message>
        <source>Not included: run this yourself on this computer</source>
        <translation>No incluido: ejecútelo usted en este equipo</translation>
    </message>
    <message>
        <source>Not included: run this yourself on %1</source>
        <translation>No incluido: ejecútelo usted en %1</translation>
    </message>
    <message>
        <source>On %1 (ssh %2)</source>
        <translation>En %1 (ssh %2)</translation>
    </message>
    <message>
        <source>Open your terminal with these commands?</source>
        <translation>¿Abrir su terminal con estos comandos?</translation>
    </message>
    <message>
        <source>Run these commands, in this order? The first failure stops the rest, and each may take up to %1. If ssh or sudo needs a password, your terminal opens instead.</source>
        <translation>¿Ejecutar estos comandos en este orden? El primer fallo detiene el resto, y cada uno puede tardar hasta %1. Si ssh o sudo piden una contraseña, se abrirá su terminal.</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>&amp;Ejecutar</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Stop waiting</source>
        <translation>Dejar de esperar</translation>
    </message>
    <message>
        <source>Stop the command</source>
        <translation>Detener el comando</translation>
    </message>
    <message>
        <source>The command may still be running, and its result will not be recorded. Check the host before you run it again.</source>
        <translation>El comando puede seguir en ejecución y su resultado no se registrará. Revise el host antes de volver a ejecutarlo.</translation>
    </message>
    <message>
        <source>This kills the command, with sudo if necessary, and skips those after it. Its work may be left half done.</source>
        <translation>Esto termina el comando, con sudo si hace falta, y omite los siguientes. Su trabajo puede quedar a medias.</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>&amp;Detener</translation>
    </message>
    <message>
        <source>Keep Waiting</source>
        <translation>Seguir esperando</translation>
    </message>
    <message>
        <source>This ends the procedure, and guides you back step by step. Nothing runs without your consent.</source>
        <translation>Esto termina el procedimiento y le guía de vuelta paso a paso. Nada se ejecuta sin su consentimiento.</translation>
    </message>
    <message>
        <source>&amp;Roll Back</source>
        <translation>&amp;Revertir</translation>
    </message>
    <message>
        <source>Conditions</source>
        <translation>Condiciones</translation>
    </message>
    <message>
        <source>Be guided back to where this began</source>
        <translation>Volver con guía al estado inicial</translation>
    </message>
    <message>
        <source>nodes serving: %1 of %2</source>
        <translation>nodos en servicio: %1 de %2</translation>
    </message>
    <message>
        <source>Back to the current step</source>
        <translation>Volver al paso actual</translation>
    </message>
    <message>
        <source>On this computer</source>
        <translation>En este equipo</translation>
    </message>
    <message>
        <source>Run these commands, in this order? The first failure stops the rest, and each may take up to %1.</source>
        <translation>¿Ejecutar estos comandos en este orden? El primer fallo detiene el resto, y cada uno puede tardar hasta %1.</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Pasos</translation>
    </message>
    <message>
        <source>Roll Back…</source>
        <translation>Revertir…</translation>
    </message>
    <message>
        <source>&amp;New Procedure</source>
        <translation>&amp;Nuevo procedimiento</translation>
    </message>
    <message>
        <source>That key came too soon and was ignored. Wait a moment, then press it again.</source>
        <translation>La tecla se pulsó demasiado pronto y se ignoró. Espere un momento y vuelva a pulsarla.</translation>
    </message>
    <message>
        <source>&amp;Start Upgrade…</source>
        <translation>&amp;Iniciar actualización…</translation>
    </message>
    <message>
        <source>&amp;Export Plan…</source>
        <translation>&amp;Exportar plan…</translation>
    </message>
    <message>
        <source>This is production.</source>
        <translation>Este es el entorno de producción.</translation>
    </message>
    <message>
        <source>Complete at %1. At least one comparison was inconclusive.</source>
        <translation>Completado (%1). Al menos una comparación no fue concluyente.</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideRowView</name>
    <message>
        <source>On this computer</source>
        <translation>En este equipo</translation>
    </message>
    <message>
        <source>On %1</source>
        <translation>En %1</translation>
    </message>
    <message>
        <source>Copy command %1</source>
        <translation>Copiar el comando %1</translation>
    </message>
    <message>
        <source>Send this to whoever runs the proxy:</source>
        <translation>Envíe esto a quien administra el proxy:</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copiar</translation>
    </message>
    <message>
        <source>After No, the tasks and warnings that depend on this no longer count.</source>
        <translation>Si responde No, las tareas y advertencias asociadas dejan de contar.</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Sí</translation>
    </message>
    <message>
        <source>No</source>
        <translation>No</translation>
    </message>
    <message>
        <source>Don&apos;t know</source>
        <translation>No lo sé</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideSession</name>
    <message>
        <source>The journal cannot be written, so the procedure does not go on: %1</source>
        <translation>No se puede escribir el diario, así que el procedimiento no continúa: %1</translation>
    </message>
    <message>
        <source>Other programs on this computer do not know of the procedure, and may report it as a fault: %1</source>
        <translation>Otros programas de este equipo desconocen el procedimiento y pueden notificarlo como un fallo: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideSessions</name>
    <message>
        <source>The folder %1 cannot be created.</source>
        <translation>No se puede crear la carpeta %1.</translation>
    </message>
    <message>
        <source>%1 cannot be renamed.</source>
        <translation>No se puede renombrar %1.</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideSheetView</name>
    <message>
        <source>Up and Down read line by line.</source>
        <translation>Las flechas arriba y abajo leen línea por línea.</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideStepsModel</name>
    <message>
        <source>Prepare</source>
        <translation>Preparación</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>Final</translation>
    </message>
    <message>
        <source>Done, with an overridden condition</source>
        <translation>Hecho, con una condición omitida</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Hecho</translation>
    </message>
    <message>
        <source>Current step</source>
        <translation>Paso actual</translation>
    </message>
    <message>
        <source>To come</source>
        <translation>Pendiente</translation>
    </message>
</context>
<context>
    <name>rollcall::Header</name>
    <message>
        <source>Find</source>
        <translation>Buscar</translation>
    </message>
    <message>
        <source>Find a page, node, cluster, action or setting</source>
        <translation>Buscar página, nodo, clúster, acción o ajuste</translation>
    </message>
    <message>
        <source>Open the Guide</source>
        <translation>Abrir la Guía</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Detalles</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>No check was left out.</source>
        <translation>No se omitió ninguna comprobación.</translation>
    </message>
</context>
<context>
    <name>rollcall::HelpWindow</name>
    <message>
        <source>No page contains these words.</source>
        <translation>Ninguna página contiene estas palabras.</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Ayuda</translation>
    </message>
    <message>
        <source>Search the help (English)</source>
        <translation>Buscar en la ayuda (en inglés)</translation>
    </message>
    <message>
        <source>Table of contents</source>
        <translation>Índice</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Atrás</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
</context>
<context>
    <name>rollcall::HistoryPanel</name>
    <message>
        <source>What happened</source>
        <translation>Últimos eventos</translation>
    </message>
    <message>
        <source>Who sees whom</source>
        <translation>Quién ve a quién</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>Últimos 30 días</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Resumen</translation>
    </message>
    <message>
        <source>Reading the history…</source>
        <translation>Leyendo el historial…</translation>
    </message>
    <message>
        <source>Availability appears here once the cluster has been watched.</source>
        <translation>La disponibilidad aparece aquí cuando se ha supervisado el clúster.</translation>
    </message>
    <message>
        <source>available · watched for only %1</source>
        <translation>disponible · supervisado solo %1</translation>
    </message>
    <message>
        <source>available · not watched for %1</source>
        <translation>disponible · %1 sin supervisar</translation>
    </message>
    <message>
        <source>If a node fails</source>
        <translation>Si falla un nodo</translation>
    </message>
    <message>
        <source>%1 · over</source>
        <translation>%1 · terminado</translation>
    </message>
    <message>
        <source>No incident was seen.</source>
        <translation>No se observó ningún incidente.</translation>
    </message>
    <message>
        <source>Show all %1</source>
        <translation>Mostrar los %1</translation>
    </message>
    <message>
        <source>Plan the upgrade to %1</source>
        <translation>Planear la actualización a %1</translation>
    </message>
    <message>
        <source>Coming up</source>
        <translation>Próximamente</translation>
    </message>
</context>
<context>
    <name>rollcall::IncidentView</name>
    <message>
        <source>The selected incident</source>
        <translation>El incidente seleccionado</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>Causa</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>Qué hacer</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Cronología</translation>
    </message>
    <message>
        <source>Also checked</source>
        <translation>También comprobado</translation>
    </message>
    <message>
        <source>Copy the command of step %1</source>
        <translation>Copiar el comando del paso %1</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>Se ha copiado el comando.</translation>
    </message>
    <message>
        <source>Began</source>
        <translation>Inicio</translation>
    </message>
    <message>
        <source>Unknown: %1</source>
        <translation>Desconocido: %1</translation>
    </message>
    <message>
        <source>Checked at the time</source>
        <translation>Comprobado entonces</translation>
    </message>
</context>
<context>
    <name>rollcall::IncidentsModel</name>
    <message>
        <source>What happened</source>
        <translation>Últimos eventos</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Desde</translation>
    </message>
    <message>
        <source>Standing</source>
        <translation>Situación</translation>
    </message>
    <message>
        <source>acknowledged until %1: %2</source>
        <translation>reconocido hasta %1: %2</translation>
    </message>
    <message>
        <source>acknowledged: %1</source>
        <translation>reconocido: %1</translation>
    </message>
    <message>
        <source>in maintenance</source>
        <translation>en mantenimiento</translation>
    </message>
    <message>
        <source>comes and goes</source>
        <translation>intermitente</translation>
    </message>
    <message>
        <source>the whole cluster</source>
        <translation>todo el clúster</translation>
    </message>
    <message>
        <source>%1, over: %2</source>
        <translation>%1, finalizado: %2</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 a %2</translation>
    </message>
    <message>
        <source>every day, next %1</source>
        <translation>cada día; próxima vez: %1</translation>
    </message>
    <message>
        <source>every week, next %1</source>
        <translation>cada semana; próxima vez: %1</translation>
    </message>
    <message>
        <source>%1, %2: %3</source>
        <translation>%1, %2: %3</translation>
    </message>
    <message>
        <source>Now: %1</source>
        <translation>Ahora: %1</translation>
    </message>
    <message>
        <source>Today %1</source>
        <translation>Hoy %1</translation>
    </message>
    <message>
        <source>Yesterday %1</source>
        <translation>Ayer %1</translation>
    </message>
    <message>
        <source>still open</source>
        <translation>sigue abierto</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Resumen</translation>
    </message>
</context>
<context>
    <name>rollcall::IncidentsPage</name>
    <message>
        <source>Exports the raw answers around the selection, to be opened on another machine</source>
        <translation>Exporta las respuestas originales en torno a la selección, para abrirlas en otra máquina</translation>
    </message>
    <message>
        <source>Collects logs, figures and configurations of all nodes from this time, without secrets</source>
        <translation>Recopila logs, métricas y configuraciones de todos los nodos en este periodo, sin secretos</translation>
    </message>
    <message>
        <source>&amp;Show That Moment</source>
        <translation>Ver ese m&amp;omento</translation>
    </message>
    <message>
        <source>Opens the node or the board as it was then (Enter)</source>
        <translation>Abre el nodo o el panel tal como estaba entonces (Intro)</translation>
    </message>
    <message>
        <source>Incidents</source>
        <translation>Incidentes</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>Qué se muestra</translation>
    </message>
    <message>
        <source>State changes</source>
        <translation>Cambios de estado</translation>
    </message>
    <message>
        <source>Which incidents</source>
        <translation>Qué incidentes</translation>
    </message>
    <message>
        <source>Open ones</source>
        <translation>Abiertos</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Últimas 24 horas</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Últimos 7 días</translation>
    </message>
    <message>
        <source>Last 90 days</source>
        <translation>Últimos 90 días</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Todos</translation>
    </message>
    <message>
        <source>A&amp;cknowledge…</source>
        <translation>&amp;Reconocer…</translation>
    </message>
    <message>
        <source>Tell others that you are working on it, and pause reminders (A)</source>
        <translation>Avisar a los demás de que usted se encarga y pausar los recordatorios (A)</translation>
    </message>
    <message>
        <source>&amp;Maintenance…</source>
        <translation>&amp;Mantenimiento…</translation>
    </message>
    <message>
        <source>Times when problems of nodes notify nobody</source>
        <translation>Periodos en los que no se notifican los problemas de los nodos</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>&amp;Exportar…</translation>
    </message>
    <message>
        <source>Exports the list as CSV or JSON, and incidents also as Markdown</source>
        <translation>Exporta la lista en CSV o JSON, y los incidentes también en Markdown</translation>
    </message>
    <message>
        <source>No cluster is open. Incidents of its nodes would be listed here.</source>
        <translation>No hay ningún clúster abierto. Aquí aparecerían los incidentes de sus nodos.</translation>
    </message>
    <message>
        <source>No history is kept for this cluster.</source>
        <translation>No se guarda historial de este clúster.</translation>
    </message>
    <message>
        <source>Nothing is wrong now. Choose a longer span to see earlier incidents.</source>
        <translation>Ahora no hay problemas. Elija un periodo más largo para ver incidentes anteriores.</translation>
    </message>
    <message>
        <source>Maintenance: %1</source>
        <translation>Mantenimiento: %1</translation>
    </message>
    <message>
        <source>Around the chosen change</source>
        <translation>En torno al cambio elegido</translation>
    </message>
    <message>
        <source>Around the chosen incident</source>
        <translation>En torno al incidente elegido</translation>
    </message>
    <message>
        <source>Exported to %1.</source>
        <translation>Exportado a %1.</translation>
    </message>
    <message>
        <source>Acknowledged.</source>
        <translation>Reconocido.</translation>
    </message>
    <message>
        <source>Export the incidents</source>
        <translation>Exportar los incidentes</translation>
    </message>
    <message>
        <source>Export the state changes</source>
        <translation>Exportar los cambios de estado</translation>
    </message>
    <message>
        <source>Cannot export the list</source>
        <translation>No se puede exportar la lista</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>what happened, alerts, outages, history, log, acknowledge</source>
        <translation>qué ocurrió, alertas, caídas, incidencias, historial, log, reconocer</translation>
    </message>
    <message>
        <source>Show in the Log</source>
        <translation>Ver en el registro</translation>
    </message>
    <message>
        <source>Export &amp;Recording…</source>
        <translation>Exportar la g&amp;rabación…</translation>
    </message>
    <message>
        <source>&amp;Bundle…</source>
        <translation>&amp;Paquete…</translation>
    </message>
    <message>
        <source>No incidents</source>
        <translation>No hay incidentes</translation>
    </message>
    <message>
        <source>Re&amp;port…</source>
        <translation>&amp;Informe…</translation>
    </message>
    <message>
        <source>Save the report as .html or .md</source>
        <translation>Guardar el informe como .html o .md</translation>
    </message>
    <message>
        <source>Cannot save the report</source>
        <translation>No se puede guardar el informe</translation>
    </message>
    <message>
        <source>Saves a report of the selection, in English</source>
        <translation>Guarda un informe de la selección, en inglés</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>Últimos 30 días</translation>
    </message>
    <message>
        <source>Reading the recording…</source>
        <translation>Leyendo la grabación…</translation>
    </message>
</context>
<context>
    <name>rollcall::JsonView</name>
    <message>
        <source>Formatted answer</source>
        <translation>Respuesta con formato</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Clave</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valor</translation>
    </message>
    <message>
        <source>%1 more in the raw answer</source>
        <translation>%1 más en la respuesta original</translation>
    </message>
</context>
<context>
    <name>rollcall::JumpRoute</name>
    <message>
        <source>The host key of %1 has changed</source>
        <translation>La clave de host de %1 ha cambiado</translation>
    </message>
    <message>
        <source>Someone may be intercepting the connection. Ask the host&apos;s administrator before you remove the old key from known_hosts.</source>
        <translation>Alguien podría estar interceptando la conexión. Consulte al administrador del host antes de quitar la clave anterior de known_hosts.</translation>
    </message>
    <message>
        <source>Check that ssh logs in to this host without a prompt. A key with a passphrase needs ssh-add.</source>
        <translation>Compruebe que ssh accede a este host sin pedir nada. Una clave con frase de contraseña requiere ssh-add.</translation>
    </message>
    <message>
        <source>The host key of %1 is not known yet</source>
        <translation>Aún no se conoce la clave de host de %1</translation>
    </message>
    <message>
        <source>Compare the fingerprint with the one from the host&apos;s administrator. Accepting adds the key to %1.</source>
        <translation>Compare la huella con la que le dé el administrador del host. Al aceptar, la clave se añade a %1.</translation>
    </message>
    <message>
        <source>Cannot write %1: %2</source>
        <translation>No se puede escribir %1: %2</translation>
    </message>
</context>
<context>
    <name>rollcall::KeychainDialog</name>
    <message>
        <source>Secrets of this cluster</source>
        <translation>Secretos de este clúster</translation>
    </message>
    <message>
        <source>Enter New &amp;Value…</source>
        <translation>Nuevo &amp;valor…</translation>
    </message>
    <message>
        <source>Re&amp;name…</source>
        <translation>&amp;Renombrar…</translation>
    </message>
    <message>
        <source>&amp;Remove…</source>
        <translation>&amp;Quitar…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>This cluster uses no keychain entry that you have agreed to. To add one, edit the cluster file.</source>
        <translation>Este clúster no usa ninguna entrada del llavero que usted haya autorizado. Para añadir una, edite el archivo del clúster.</translation>
    </message>
    <message>
        <source>The cluster file refers to these keychain entries.</source>
        <translation>El archivo del clúster hace referencia a estas entradas del llavero.</translation>
    </message>
    <message>
        <source>%1 (in memory until Rollcall quits)</source>
        <translation>%1 (en memoria hasta que se cierre Rollcall)</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>Esperando al llavero…</translation>
    </message>
    <message>
        <source>That did not work: %1</source>
        <translation>No funcionó: %1</translation>
    </message>
    <message>
        <source>Paste the value for “%1”. Another cluster uses it too, and gets the new value right away.</source>
        <translation>Pegue el valor de «%1». Otro clúster también lo usa y recibirá el nuevo valor de inmediato.</translation>
    </message>
    <message>
        <source>The value was replaced.</source>
        <translation>Se reemplazó el valor.</translation>
    </message>
    <message>
        <source>Rename the secret</source>
        <translation>Renombrar el secreto</translation>
    </message>
    <message>
        <source>New name, also for the cluster file:</source>
        <translation>Nuevo nombre, también para el archivo del clúster:</translation>
    </message>
    <message>
        <source>The secret was copied to the new name, because another cluster uses the old one.</source>
        <translation>El secreto se copió con el nuevo nombre porque otro clúster usa el anterior.</translation>
    </message>
    <message>
        <source>The secret was renamed.</source>
        <translation>Se renombró el secreto.</translation>
    </message>
    <message>
        <source>Remove “%1”? Another cluster uses it too. This cannot be undone, and does not revoke it on the server.</source>
        <translation>¿Quitar «%1»? Otro clúster también lo usa. Esto no se puede deshacer y no lo revoca en el servidor.</translation>
    </message>
    <message>
        <source>Remove “%1”? This cannot be undone, and does not revoke it on the server.</source>
        <translation>¿Quitar «%1»? Esto no se puede deshacer y no lo revoca en el servidor.</translation>
    </message>
    <message>
        <source>Remove the secret</source>
        <translation>Quitar el secreto</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Quitar</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>Conservar</translation>
    </message>
    <message>
        <source>The secret was removed. The cluster file still refers to it.</source>
        <translation>Se quitó el secreto. El archivo del clúster aún hace referencia a él.</translation>
    </message>
</context>
<context>
    <name>rollcall::KeysDialog</name>
    <message>
        <source>Keys</source>
        <translation>Atajos de teclado</translation>
    </message>
    <message>
        <source>Arrows</source>
        <translation>Flechas</translation>
    </message>
    <message>
        <source>Home, End</source>
        <translation>Inicio, Fin</translation>
    </message>
    <message>
        <source>Enter</source>
        <translation>Intro</translation>
    </message>
    <message>
        <source>Shift+Enter</source>
        <translation>Mayús+Intro</translation>
    </message>
    <message>
        <source>Open the node of the cell&apos;s column</source>
        <translation>Abrir el nodo de la columna de la celda</translation>
    </message>
    <message>
        <source>All clusters: open the node&apos;s cluster</source>
        <translation>Todos los clústeres: abrir el clúster del nodo</translation>
    </message>
    <message>
        <source>Ctrl+C</source>
        <translation>Ctrl+C</translation>
    </message>
    <message>
        <source>Copy rows of a table, or the matrix, as text</source>
        <translation>Copiar como texto filas de una tabla o la matriz</translation>
    </message>
    <message>
        <source>Tab</source>
        <translation>Tab</translation>
    </message>
    <message>
        <source>To the next control</source>
        <translation>Ir al siguiente control</translation>
    </message>
    <message>
        <source>←, →</source>
        <translation>←, →</translation>
    </message>
    <message>
        <source>Trends: move the crosshair</source>
        <translation>Tendencias: mover el cursor</translation>
    </message>
    <message>
        <source>Shift+←, Shift+→</source>
        <translation>Mayús+←, Mayús+→</translation>
    </message>
    <message>
        <source>Trends: earlier, later</source>
        <translation>Tendencias: antes, después</translation>
    </message>
    <message>
        <source>+, Backspace</source>
        <translation>+, Retroceso</translation>
    </message>
    <message>
        <source>Trends: zoom in, zoom back</source>
        <translation>Tendencias: acercar, zoom anterior</translation>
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
        <translation>Tendencias: mostrar u ocultar un nodo, mostrar solo ese</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>Menú</translation>
    </message>
    <message>
        <source>Move between tiles or cells</source>
        <translation>Moverse entre mosaicos o celdas</translation>
    </message>
    <message>
        <source>Go to the first or last tile</source>
        <translation>Ir al primer o al último mosaico</translation>
    </message>
    <message>
        <source>Open the node of the tile or row</source>
        <translation>Abrir el nodo; en una celda, el de su fila</translation>
    </message>
    <message>
        <source>Trends: previous or next event</source>
        <translation>Tendencias: evento anterior, siguiente</translation>
    </message>
    <message>
        <source>Trends: open the chart&apos;s menu</source>
        <translation>Tendencias: todas las acciones de un gráfico</translation>
    </message>
</context>
<context>
    <name>rollcall::KubernetesDialog</name>
    <message>
        <source>&amp;Save and Watch</source>
        <translation>Guardar y &amp;supervisar</translation>
    </message>
    <message>
        <source>Mattermost on Kubernetes</source>
        <translation>Mattermost en Kubernetes</translation>
    </message>
    <message>
        <source>&amp;Find Installations</source>
        <translation>&amp;Buscar instalaciones</translation>
    </message>
    <message>
        <source>Conte&amp;xt</source>
        <translation>Conte&amp;xto</translation>
    </message>
    <message>
        <source>&amp;Namespace</source>
        <translation>Espacio de &amp;nombres</translation>
    </message>
    <message>
        <source>&amp;Installation</source>
        <translation>&amp;Instalación</translation>
    </message>
    <message>
        <source>&amp;Token (optional)</source>
        <translation>&amp;Token (opcional)</translation>
    </message>
    <message>
        <source>all namespaces</source>
        <translation>todos los espacios de nombres</translation>
    </message>
    <message>
        <source>a Mattermost access token, to see whether the pods form a cluster</source>
        <translation>un token de Mattermost, para ver si los pods forman un clúster</translation>
    </message>
    <message>
        <source>Asking…</source>
        <translation>Consultando…</translation>
    </message>
    <message>
        <source>You may not look into all namespaces. Enter one.</source>
        <translation>No puede leer todos los espacios de nombres. Indique uno.</translation>
    </message>
    <message>
        <source>No Deployment there has the port 8065. The help shows how to write the cluster file for any other pods.</source>
        <translation>Ningún Deployment tiene allí el puerto 8065. La ayuda muestra cómo escribir el archivo del clúster para otros pods.</translation>
    </message>
    <message>
        <source>Your kubeconfig has no context.</source>
        <translation>Su kubeconfig no tiene ningún contexto.</translation>
    </message>
    <message>
        <source>Rollcall runs your kubectl with this context&apos;s login, and only reads.</source>
        <translation>Rollcall ejecuta su kubectl con las credenciales de este contexto y solo lee.</translation>
    </message>
    <message>
        <source>By saving, you agree that kubectl reads the namespace %1 at %2, and that the token goes to every pod there with the labels %3. The token is kept in the keychain.</source>
        <translation>Al guardar, acepta que kubectl lea el espacio de nombres %1 en %2 y que el token se envíe a cada pod de allí con las etiquetas %3. El token se guarda en el llavero.</translation>
    </message>
    <message>
        <source>The secret was not stored: %1</source>
        <translation>No se guardó el secreto: %1</translation>
    </message>
    <message>
        <source>&amp;Keep It in Memory</source>
        <translation>Mantener en &amp;memoria</translation>
    </message>
</context>
<context>
    <name>rollcall::LegendList</name>
    <message>
        <source>Show or hide: click or %1. Alone: double-click or Alt+%1.</source>
        <translation>Mostrar u ocultar: clic o %1. Solo este: doble clic o Alt+%1.</translation>
    </message>
    <message>
        <source>Show or hide: click. Alone: double-click.</source>
        <translation>Mostrar u ocultar: clic. Solo este: doble clic.</translation>
    </message>
    <message>
        <source>Lines in the charts</source>
        <translation>Líneas de los gráficos</translation>
    </message>
</context>
<context>
    <name>rollcall::LiveTimeline</name>
    <message>
        <source>The answers of this moment cannot be read: %1</source>
        <translation>No se pueden leer las respuestas de este momento: %1</translation>
    </message>
    <message>
        <source>You are looking at the past. Press End to return to the present.</source>
        <translation>Está viendo el pasado. Pulse Fin para volver al presente.</translation>
    </message>
</context>
<context>
    <name>rollcall::LogBrowser</name>
    <message>
        <source>Patterns</source>
        <translation>Patrones</translation>
    </message>
    <message>
        <source>Chosen time</source>
        <translation>Periodo elegido</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>Qué se muestra</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>Líneas</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>All nodes</source>
        <translation>Todos los nodos</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>Nivel</translation>
    </message>
    <message>
        <source>All levels</source>
        <translation>Todos los niveles</translation>
    </message>
    <message>
        <source>Info and above</source>
        <translation>Info y superiores</translation>
    </message>
    <message>
        <source>Warnings and errors</source>
        <translation>Avisos y errores</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>Errores</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Tiempo</translation>
    </message>
    <message>
        <source>Any time</source>
        <translation>Cualquier momento</translation>
    </message>
    <message>
        <source>Last 10 minutes</source>
        <translation>Últimos 10 minutos</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Última hora</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Últimas 24 horas</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Buscar</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>Show the lines around it</source>
        <translation>Mostrar las líneas cercanas</translation>
    </message>
    <message>
        <source>Compare the nodes</source>
        <translation>Comparar los nodos</translation>
    </message>
    <message>
        <source>No entries match</source>
        <translation>Ninguna entrada coincide</translation>
    </message>
    <message>
        <source>Clear Filters</source>
        <translation>Borrar filtros</translation>
    </message>
</context>
<context>
    <name>rollcall::LogEntryCard</name>
    <message>
        <source>The selected entry</source>
        <translation>La entrada seleccionada</translation>
    </message>
    <message>
        <source>Fields</source>
        <translation>Campos</translation>
    </message>
</context>
<context>
    <name>rollcall::LogHistogram</name>
    <message>
        <source>Warnings and errors over time. Drag to narrow.</source>
        <translation>Avisos y errores en el tiempo. Arrastre para acotar.</translation>
    </message>
    <message>
        <source>%1: at most %2</source>
        <translation>%1: %2 como máximo</translation>
    </message>
    <message>
        <source>Warnings and errors per second</source>
        <translation>Avisos y errores por segundo</translation>
    </message>
    <message>
        <source>Errors per second</source>
        <translation>Errores por segundo</translation>
    </message>
    <message>
        <source>Warnings and errors per minute</source>
        <translation>Avisos y errores por minuto</translation>
    </message>
    <message>
        <source>Errors per minute</source>
        <translation>Errores por minuto</translation>
    </message>
    <message>
        <source>Warnings and errors per %1</source>
        <translation>Avisos y errores cada %1</translation>
    </message>
    <message>
        <source>Errors per %1</source>
        <translation>Errores cada %1</translation>
    </message>
    <message>
        <source>None among these entries</source>
        <translation>Ninguno en estas entradas</translation>
    </message>
    <message>
        <source>%1 at %2. Drag to narrow.</source>
        <translation>%2: %1. Arrastre para acotar.</translation>
    </message>
</context>
<context>
    <name>rollcall::LogLinesModel</name>
    <message>
        <source>Time</source>
        <translation>Tiempo</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>Nivel</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Mensaje</translation>
    </message>
    <message>
        <source>Healthy servers log this too.</source>
        <translation>Los servidores sanos también lo registran.</translation>
    </message>
    <message>
        <source>file</source>
        <translation>archivo</translation>
    </message>
    <message>
        <source>time</source>
        <translation>hora</translation>
    </message>
</context>
<context>
    <name>rollcall::LogPatternsModel</name>
    <message>
        <source>Pattern</source>
        <translation>Patrón</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>Veces</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nodos</translation>
    </message>
    <message>
        <source>First</source>
        <translation>Primera</translation>
    </message>
    <message>
        <source>Last</source>
        <translation>Última</translation>
    </message>
    <message>
        <source>New: %1</source>
        <translation>Nuevo: %1</translation>
    </message>
    <message>
        <source>%1 only</source>
        <translation>solo %1</translation>
    </message>
</context>
<context>
    <name>rollcall::LogsPage</name>
    <message>
        <source>Follow</source>
        <translation>Seguir</translation>
    </message>
    <message>
        <source>Allow ssh…</source>
        <translation>Permitir ssh…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Registros</translation>
    </message>
    <message>
        <source>Whose logs</source>
        <translation>Origen de los registros</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Clúster</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>Paquete</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Progreso</translation>
    </message>
    <message>
        <source>Open a cluster, or drop a bundle or log files on this window.</source>
        <translation>Abra un clúster, o suelte un paquete o registros en esta ventana.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>access denied</source>
        <translation>acceso denegado</translation>
    </message>
    <message>
        <source>no usable answer</source>
        <translation>sin respuesta utilizable</translation>
    </message>
    <message>
        <source>needs an ssh login</source>
        <translation>necesita un acceso ssh</translation>
    </message>
    <message>
        <source>The end of each log, read at %1. A bundle reaches further back.</source>
        <translation>El final de cada registro, leído a las %1. Un paquete llega más atrás.</translation>
    </message>
    <message>
        <source>Waiting for the nodes…</source>
        <translation>Esperando a los nodos…</translation>
    </message>
    <message>
        <source>Not read: %1</source>
        <translation>Sin leer: %1</translation>
    </message>
    <message>
        <source>errors, journal, patterns, cause, tail</source>
        <translation>errores, logs, patrones, causa</translation>
    </message>
    <message>
        <source>Keeps showing new entries</source>
        <translation>Muestra las entradas nuevas a medida que llegan</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>Abrir…</translation>
    </message>
    <message>
        <source>No log entries</source>
        <translation>No hay entradas de registro</translation>
    </message>
    <message>
        <source>%1: a log that needs sudo or the group systemd-journal</source>
        <translation>%1: un registro que requiere sudo o el grupo systemd-journal</translation>
    </message>
</context>
<context>
    <name>rollcall::MainWindow</name>
    <message>
        <source>&amp;Time</source>
        <translation>&amp;Tiempo</translation>
    </message>
    <message>
        <source>Close the cluster</source>
        <translation>Cerrar el clúster</translation>
    </message>
    <message>
        <source>%1 is a production cluster. Once it is closed, Rollcall no longer watches it, records it or notifies you.</source>
        <translation>%1 es un clúster de producción. Si lo cierra, Rollcall dejará de supervisarlo, de grabarlo y de enviarle notificaciones.</translation>
    </message>
    <message>
        <source>Close Cluster</source>
        <translation>Cerrar clúster</translation>
    </message>
    <message>
        <source>Keep Watching</source>
        <translation>Seguir supervisando</translation>
    </message>
    <message>
        <source>Asking now</source>
        <translation>Consultando</translation>
    </message>
    <message>
        <source>Past</source>
        <translation>Pasado</translation>
    </message>
    <message numerus="yes">
        <source>%1 – %n critical</source>
        <translation>
            <numerusform>%1 – %n crítico</numerusform>
            <numerusform>%1 – %n críticos</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::MaintenanceDialog</name>
    <message>
        <source>Maintenance Windows</source>
        <translation>Ventanas de mantenimiento</translation>
    </message>
    <message>
        <source>During a maintenance window, problems of its nodes are recorded but notify nobody. You are notified of those that remain when the window ends.</source>
        <translation>Durante una ventana de mantenimiento, los problemas de sus nodos se registran, pero no se notifican. Al terminar, se le notifican los que persistan.</translation>
    </message>
    <message>
        <source>Maintenance windows</source>
        <translation>Ventanas de mantenimiento</translation>
    </message>
    <message>
        <source>Re&amp;move</source>
        <translation>&amp;Quitar</translation>
    </message>
    <message>
        <source>The whole cluster</source>
        <translation>Todo el clúster</translation>
    </message>
    <message>
        <source>&amp;For:</source>
        <translation>&amp;Para:</translation>
    </message>
    <message>
        <source>F&amp;rom:</source>
        <translation>&amp;Desde:</translation>
    </message>
    <message>
        <source>&amp;To:</source>
        <translation>&amp;Hasta:</translation>
    </message>
    <message>
        <source>Once</source>
        <translation>Una vez</translation>
    </message>
    <message>
        <source>Every day at this time</source>
        <translation>Cada día a esta hora</translation>
    </message>
    <message>
        <source>Every week at this time</source>
        <translation>Cada semana a esta hora</translation>
    </message>
    <message>
        <source>R&amp;epeat:</source>
        <translation>&amp;Repetir:</translation>
    </message>
    <message>
        <source>What is being done</source>
        <translation>Qué se va a hacer</translation>
    </message>
    <message>
        <source>Rea&amp;son:</source>
        <translation>&amp;Motivo:</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>&amp;Añadir</translation>
    </message>
    <message>
        <source>The end is before the beginning.</source>
        <translation>El fin es anterior al inicio.</translation>
    </message>
    <message>
        <source>Enter a reason.</source>
        <translation>Introduzca un motivo.</translation>
    </message>
    <message>
        <source>Schedule maintenance</source>
        <translation>Programar un mantenimiento</translation>
    </message>
</context>
<context>
    <name>rollcall::NodeCharts</name>
    <message>
        <source>No charts yet</source>
        <translation>Aún no hay gráficos</translation>
    </message>
    <message>
        <source>Measurements of the last hour appear here once they are stored.</source>
        <translation>Las mediciones de la última hora aparecen aquí una vez guardadas.</translation>
    </message>
</context>
<context>
    <name>rollcall::NodePage</name>
    <message>
        <source>&amp;Probe now</source>
        <translation>Sondear a&amp;hora</translation>
    </message>
    <message>
        <source>Copy as &amp;curl</source>
        <translation>Copiar como &amp;curl</translation>
    </message>
    <message>
        <source>Copy the selected probe as a command; the token stays a variable</source>
        <translation>Copiar la sonda seleccionada como comando; el token queda como variable</translation>
    </message>
    <message>
        <source>Copy as &amp;Markdown</source>
        <translation>Copiar como &amp;Markdown</translation>
    </message>
    <message>
        <source>T&amp;rends</source>
        <translation>T&amp;endencias</translation>
    </message>
    <message>
        <source>Show the charts at the time when the problem began</source>
        <translation>Mostrar los gráficos del momento en que empezó el problema</translation>
    </message>
    <message>
        <source>Copied the probe as a curl command.</source>
        <translation>Sonda copiada como comando curl.</translation>
    </message>
    <message>
        <source>Raw</source>
        <translation>Original</translation>
    </message>
    <message>
        <source>Show the answer as it came, with its headers</source>
        <translation>Mostrar la respuesta tal como llegó, con sus encabezados</translation>
    </message>
    <message>
        <source>Raw answer</source>
        <translation>Respuesta original</translation>
    </message>
    <message>
        <source>Probes</source>
        <translation>Sondas</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Comando copiado.</translation>
    </message>
    <message>
        <source>Facts</source>
        <translation>Datos</translation>
    </message>
    <message>
        <source>What is unknown and why</source>
        <translation>Qué se desconoce y por qué</translation>
    </message>
    <message>
        <source>Fact&amp;s</source>
        <translation>&amp;Datos</translation>
    </message>
    <message>
        <source>&amp;Unknown</source>
        <translation>Desco&amp;nocido</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>This node is not in the cluster file at this time.</source>
        <translation>Este nodo no está en el archivo del clúster en este momento.</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>presumed leader</source>
        <translation>líder probable</translation>
    </message>
    <message>
        <source>last seen %1</source>
        <translation>última vez: %1</translation>
    </message>
    <message>
        <source>never seen</source>
        <translation>nunca visto</translation>
    </message>
    <message>
        <source>last answer %1 ago</source>
        <translation>última respuesta hace %1</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>en pausa</translation>
    </message>
    <message>
        <source>Nothing is known about it at this time.</source>
        <translation>No se sabe nada de él en este momento.</translation>
    </message>
    <message>
        <source>It has not been probed yet.</source>
        <translation>Aún no se ha sondeado.</translation>
    </message>
    <message>
        <source>Nothing indicates a problem.</source>
        <translation>Nada indica que haya un problema.</translation>
    </message>
    <message>
        <source>C&amp;ompare</source>
        <translation>C&amp;omparar</translation>
    </message>
    <message>
        <source>&amp;Unknown (%1)</source>
        <translation>Desco&amp;nocido (%1)</translation>
    </message>
    <message>
        <source>This probe has no answer yet.</source>
        <translation>Esta sonda aún no tiene respuesta.</translation>
    </message>
    <message>
        <source>%1 in all: %2</source>
        <translation>%1 en total: %2</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>It did not answer and is being asked again.</source>
        <translation>No respondió y se repite la consulta.</translation>
    </message>
    <message>
        <source>Copy the state and reasons for a ticket</source>
        <translation>Copiar el estado y los motivos para un ticket</translation>
    </message>
    <message>
        <source>Copied as Markdown.</source>
        <translation>Copiado como Markdown.</translation>
    </message>
    <message>
        <source>Run every probe now (F5)</source>
        <translation>Ejecutar ahora todas las sondas (F5)</translation>
    </message>
    <message>
        <source>Everything that Rollcall asks for is known.</source>
        <translation>Se conoce todo lo que Rollcall consulta.</translation>
    </message>
    <message>
        <source>Compare settings and software with the other nodes</source>
        <translation>Comparar los ajustes y el software con los demás nodos</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>Respuesta</translation>
    </message>
    <message>
        <source>Ov&amp;erview</source>
        <translation>Res&amp;umen</translation>
    </message>
    <message>
        <source>Probes and A&amp;nswers</source>
        <translation>Sondas y &amp;respuestas</translation>
    </message>
</context>
<context>
    <name>rollcall::NodeProblemsCard</name>
    <message>
        <source>Problems</source>
        <translation>Problemas</translation>
    </message>
    <message>
        <source>Reasons</source>
        <translation>Motivos</translation>
    </message>
    <message>
        <source>Show the differences</source>
        <translation>Mostrar las diferencias</translation>
    </message>
    <message>
        <source>Show the probe</source>
        <translation>Mostrar la sonda</translation>
    </message>
    <message>
        <source>Code and evidence</source>
        <translation>Código y pruebas</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Notas</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>desde %1</translation>
    </message>
</context>
<context>
    <name>rollcall::NoticeBar</name>
    <message>
        <source>Notices</source>
        <translation>Avisos</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 más</translation>
    </message>
</context>
<context>
    <name>rollcall::NotificationLink</name>
    <message>
        <source>acknowledged in its notification</source>
        <translation>reconocido desde la notificación</translation>
    </message>
</context>
<context>
    <name>rollcall::NotificationSettings</name>
    <message>
        <source>&amp;Notify about problems that last</source>
        <translation>&amp;Notificar los problemas persistentes</translation>
    </message>
    <message>
        <source>S&amp;end a Test Notification</source>
        <translation>Enviar notificación de &amp;prueba</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>Nunca</translation>
    </message>
    <message numerus="yes">
        <source>After %n minutes, then at growing intervals</source>
        <translation>
            <numerusform>Tras %n minuto, luego a intervalos crecientes</numerusform>
            <numerusform>Tras %n minutos, luego a intervalos crecientes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>After %n hours, then at growing intervals</source>
        <translation>
            <numerusform>Tras %n hora, luego a intervalos crecientes</numerusform>
            <numerusform>Tras %n horas, luego a intervalos crecientes</numerusform>
        </translation>
    </message>
    <message>
        <source>Beginning of the quiet hours</source>
        <translation>Inicio del horario de silencio</translation>
    </message>
    <message>
        <source>to</source>
        <translation>a</translation>
    </message>
    <message>
        <source>End of the quiet hours</source>
        <translation>Fin del horario de silencio</translation>
    </message>
    <message>
        <source>Hold back &amp;critical problems too</source>
        <translation>Retener también los problemas &amp;críticos</translation>
    </message>
    <message>
        <source>Program and its arguments</source>
        <translation>Programa y sus argumentos</translation>
    </message>
    <message>
        <source>Runs without a shell, with the report as JSON on standard input.</source>
        <translation>Se ejecuta sin shell, con el informe en JSON en la entrada estándar.</translation>
    </message>
    <message>
        <source>&amp;Keep watching when the window is closed</source>
        <translation>Se&amp;guir supervisando al cerrar la ventana</translation>
    </message>
    <message>
        <source>This desktop has no tray: closing the window stops watching.</source>
        <translation>Este escritorio no tiene bandeja: al cerrar la ventana se detiene la supervisión.</translation>
    </message>
    <message>
        <source>No notification service responds on this desktop. Until one appears, problems are shown only in the window.</source>
        <translation>Ningún servicio de notificaciones responde en este escritorio. Hasta que haya uno, los problemas solo se muestran en la ventana.</translation>
    </message>
    <message>
        <source>The desktop&apos;s notification service works and can show buttons.</source>
        <translation>El servicio de notificaciones del escritorio funciona y admite botones.</translation>
    </message>
    <message>
        <source>The desktop&apos;s notification service works but cannot show buttons. Acknowledge problems in the window.</source>
        <translation>El servicio de notificaciones del escritorio funciona, pero no admite botones. Reconozca los problemas en la ventana.</translation>
    </message>
    <message>
        <source>Sent…</source>
        <translation>Enviada…</translation>
    </message>
    <message>
        <source>No notification service is running. The notification is shown when one starts.</source>
        <translation>No hay ningún servicio de notificaciones en ejecución. La notificación se mostrará cuando se inicie uno.</translation>
    </message>
    <message>
        <source>The notification service accepted it. If you do not see it, check whether notifications are turned off on this desktop.</source>
        <translation>El servicio de notificaciones la aceptó. Si no la ve, compruebe si las notificaciones están desactivadas en este escritorio.</translation>
    </message>
    <message>
        <source>The notification service rejected it: %1</source>
        <translation>El servicio de notificaciones la rechazó: %1</translation>
    </message>
    <message>
        <source>It was shown and clicked. Everything works.</source>
        <translation>Se mostró y se recibió el clic. Todo funciona.</translation>
    </message>
    <message>
        <source>It was shown and closed.</source>
        <translation>Se mostró y se cerró.</translation>
    </message>
    <message>
        <source>It was shown and disappeared by itself.</source>
        <translation>Se mostró y desapareció sola.</translation>
    </message>
    <message>
        <source>&amp;Remind</source>
        <translation>&amp;Recordar</translation>
    </message>
    <message>
        <source>&amp;Quiet hours</source>
        <translation>Horario de si&amp;lencio</translation>
    </message>
    <message>
        <source>Run a command when a cluster&apos;s &amp;state changes</source>
        <translation>&amp;Ejecutar un comando si cambia el estado de un clúster</translation>
    </message>
</context>
<context>
    <name>rollcall::Notifications</name>
    <message>
        <source>Rollcall: a test</source>
        <translation>Rollcall: prueba</translation>
    </message>
    <message>
        <source>Changes look like this. Click to check that clicks arrive.</source>
        <translation>Así se ven los cambios. Haga clic para comprobar que se reciben los clics.</translation>
    </message>
</context>
<context>
    <name>rollcall::OpenedBundle</name>
    <message>
        <source>Reading %1…</source>
        <translation>Leyendo %1…</translation>
    </message>
    <message>
        <source>From %1, not live</source>
        <translation>De %1, no en directo</translation>
    </message>
    <message>
        <source>Not read: %1</source>
        <translation>Sin leer: %1</translation>
    </message>
    <message>
        <source>Following %1</source>
        <translation>Siguiendo %1</translation>
    </message>
</context>
<context>
    <name>rollcall::OutputBox</name>
    <message>
        <source>Output of the commands</source>
        <translation>Salida de los comandos</translation>
    </message>
</context>
<context>
    <name>rollcall::Page</name>
    <message>
        <source>← Back</source>
        <translation>← Atrás</translation>
    </message>
    <message>
        <source>Back to where you came from (Escape)</source>
        <translation>Volver a la página anterior (Esc)</translation>
    </message>
</context>
<context>
    <name>rollcall::PartCard</name>
    <message>
        <source>Show the problem</source>
        <translation>Mostrar el problema</translation>
    </message>
    <message>
        <source>What is known</source>
        <translation>Lo que se sabe</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>Hallazgos</translation>
    </message>
</context>
<context>
    <name>rollcall::PartStrip</name>
    <message>
        <source>What the nodes need</source>
        <translation>Lo que necesitan los nodos</translation>
    </message>
</context>
<context>
    <name>rollcall::PastFrame</name>
    <message>
        <source>Past</source>
        <translation>Pasado</translation>
    </message>
</context>
<context>
    <name>rollcall::PastedListView</name>
    <message>
        <source>Servers in the pasted text</source>
        <translation>Servidores del texto pegado</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Dirección</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Puerto</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nombre</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Grupo</translation>
    </message>
    <message>
        <source>&amp;Group</source>
        <translation>&amp;Grupo</translation>
    </message>
    <message>
        <source>All groups</source>
        <translation>Todos los grupos</translation>
    </message>
    <message>
        <source>default</source>
        <translation>predeterminado</translation>
    </message>
    <message>
        <source>Read as a list of addresses.</source>
        <translation>Leído como una lista de direcciones.</translation>
    </message>
    <message>
        <source>Read as a table.</source>
        <translation>Leído como una tabla.</translation>
    </message>
    <message>
        <source>Read as an Ansible inventory.</source>
        <translation>Leído como un inventario de Ansible.</translation>
    </message>
    <message>
        <source>Read as a hosts file.</source>
        <translation>Leído como un archivo hosts.</translation>
    </message>
    <message>
        <source>Read as an nginx upstream block.</source>
        <translation>Leído como un bloque upstream de nginx.</translation>
    </message>
    <message>
        <source>Read as an HAProxy backend.</source>
        <translation>Leído como un backend de HAProxy.</translation>
    </message>
    <message>
        <source>Read as Prometheus targets.</source>
        <translation>Leído como targets de Prometheus.</translation>
    </message>
    <message>
        <source>Read as a list of pods.</source>
        <translation>Leído como una lista de pods.</translation>
    </message>
    <message>
        <source>Entries without a usable address: %1.</source>
        <translation>Entradas sin una dirección utilizable: %1.</translation>
    </message>
    <message>
        <source>The list is too long, so its end was not read.</source>
        <translation>La lista es demasiado larga, por lo que no se leyó el final.</translation>
    </message>
    <message>
        <source>Find Nodes contacts the ticked servers (%1), without credentials.</source>
        <translation>«Buscar nodos» contacta con los servidores marcados (%1), sin credenciales.</translation>
    </message>
    <message>
        <source>This looks like an Ansible inventory, but line %1 is not valid YAML.</source>
        <translation>Parece un inventario de Ansible, pero la línea %1 no es YAML válido.</translation>
    </message>
    <message>
        <source>Tick the servers that you want to contact.</source>
        <translation>Marque los servidores con los que desea contactar.</translation>
    </message>
    <message>
        <source>This table has no addresses. It needs a column such as IP, Host or URL.</source>
        <translation>Esta tabla no contiene direcciones. Necesita una columna como IP, Host o URL.</translation>
    </message>
    <message>
        <source>There is no address in this text. For kubectl, add -o wide.</source>
        <translation>Este texto no contiene ninguna dirección. Con kubectl, añada -o wide.</translation>
    </message>
    <message>
        <source>There is no address in this text.</source>
        <translation>Este texto no contiene ninguna dirección.</translation>
    </message>
</context>
<context>
    <name>rollcall::ProbeTableModel</name>
    <message>
        <source>Probe</source>
        <translation>Sonda</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>Endpoint</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Resultado</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Estado</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latencia</translation>
    </message>
    <message>
        <source>Phases (ms)</source>
        <translation>Fases (ms)</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Antigüedad</translation>
    </message>
    <message>
        <source>name</source>
        <translation>nombre</translation>
    </message>
    <message>
        <source>connect</source>
        <translation>conexión</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>first byte</source>
        <translation>primer byte</translation>
    </message>
    <message>
        <source>body</source>
        <translation>cuerpo</translation>
    </message>
    <message>
        <source>Not asked yet</source>
        <translation>Aún sin consultar</translation>
    </message>
    <message>
        <source>On demand</source>
        <translation>Bajo demanda</translation>
    </message>
</context>
<context>
    <name>rollcall::ProblemCard</name>
    <message>
        <source>Why, and what to do</source>
        <translation>Por qué y qué hacer</translation>
    </message>
    <message>
        <source>Acknowledge…</source>
        <translation>Reconocer…</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>Paquete</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>Comando copiado.</translation>
    </message>
    <message>
        <source>What there was to do</source>
        <translation>Qué había que hacer</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>Qué hacer</translation>
    </message>
    <message>
        <source>Restart…</source>
        <translation>Reiniciar…</translation>
    </message>
    <message>
        <source>Restart %1…</source>
        <translation>Reiniciar %1…</translation>
    </message>
    <message>
        <source>Copy Command</source>
        <translation>Copiar comando</translation>
    </message>
    <message>
        <source>Who sees whom</source>
        <translation>Quién ve a quién</translation>
    </message>
</context>
<context>
    <name>rollcall::ProblemChooser</name>
    <message>
        <source>Problem</source>
        <translation>Problema</translation>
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
        <translation>Clústeres y páginas</translation>
    </message>
    <message>
        <source>Chooses the cluster</source>
        <translation>Elige el clúster</translation>
    </message>
    <message>
        <source>No cluster</source>
        <translation>Ningún clúster</translation>
    </message>
    <message>
        <source>All clusters</source>
        <translation>Todos los clústeres</translation>
    </message>
    <message>
        <source>%1 open</source>
        <translation>Abiertos: %1</translation>
    </message>
    <message>
        <source>The whole group</source>
        <translation>Todo el grupo</translation>
    </message>
</context>
<context>
    <name>rollcall::RecordedCluster</name>
    <message>
        <source>Recording of %1, not live. You see the board as it was at the moment chosen below.</source>
        <translation>Grabación de %1, no en vivo. El panel se muestra como estaba en el momento elegido abajo.</translation>
    </message>
    <message>
        <source>Nothing was recorded from %1 to %2.</source>
        <translation>No se grabó nada de %1 a %2.</translation>
    </message>
    <message>
        <source>It can only be read up to %1: %2</source>
        <translation>Solo se puede leer hasta %1: %2</translation>
    </message>
    <message>
        <source>Recording of %1, not live</source>
        <translation>Grabación de %1, no en vivo</translation>
    </message>
    <message>
        <source>This is a recording: no node can be probed.</source>
        <translation>Es una grabación: no se puede sondear ningún nodo.</translation>
    </message>
    <message>
        <source>This window shows a recording. Open clusters in the other window.</source>
        <translation>Esta ventana muestra una grabación. Abra los clústeres en la otra ventana.</translation>
    </message>
    <message>
        <source>Until it has been read up to here, older findings such as leaks may be missing.</source>
        <translation>Hasta que se haya leído hasta aquí, pueden faltar hallazgos anteriores, como las fugas.</translation>
    </message>
</context>
<context>
    <name>rollcall::RecorderFetch</name>
    <message>
        <source>It did not answer in time.</source>
        <translation>El grabador no respondió a tiempo.</translation>
    </message>
    <message>
        <source>ssh cannot be started on this computer.</source>
        <translation>No se puede iniciar ssh en este equipo.</translation>
    </message>
    <message>
        <source>Fetching the history from %1: %2 %</source>
        <translation>Obteniendo el historial de %1: %2 %</translation>
    </message>
    <message>
        <source>Its answer is too large.</source>
        <translation>La respuesta es demasiado grande.</translation>
    </message>
    <message>
        <source>It uses a newer format. Upgrade Rollcall on this computer.</source>
        <translation>El grabador usa un formato más reciente. Actualice Rollcall en este equipo.</translation>
    </message>
    <message>
        <source>Its answer cannot be read.</source>
        <translation>No se puede leer la respuesta.</translation>
    </message>
    <message>
        <source>“%1” is another cluster there: no node has the same name and address.</source>
        <translation>«%1» es allí otro clúster: ningún nodo tiene el mismo nombre y la misma dirección.</translation>
    </message>
    <message>
        <source>Its clock and this computer&apos;s differ by %L1 s. Correct the one that is wrong.</source>
        <translation>Los relojes de las dos máquinas difieren en %L1 s. Corrija el que esté mal.</translation>
    </message>
    <message>
        <source>When asked, the recorder %1 had not seen the cluster since %2. Is its service running?</source>
        <translation>Al consultarlo, el grabador %1 no veía el clúster desde el %2. ¿Está en marcha su servicio?</translation>
    </message>
    <message>
        <source>The history on this computer cannot be written.</source>
        <translation>No se puede escribir el historial en este equipo.</translation>
    </message>
    <message>
        <source>Rollcall is not installed there.</source>
        <translation>Rollcall no está instalado allí.</translation>
    </message>
    <message>
        <source>Its Rollcall is too old. Upgrade it, and restart its service.</source>
        <translation>Su versión de Rollcall es demasiado antigua. Actualícela y reinicie el servicio.</translation>
    </message>
    <message>
        <source>The transfer was cut off, and will be tried again.</source>
        <translation>La transferencia se cortó y se volverá a intentar.</translation>
    </message>
    <message>
        <source>ssh failed: %1</source>
        <translation>ssh falló: %1</translation>
    </message>
    <message>
        <source>It answered: %1</source>
        <translation>Respondió: %1</translation>
    </message>
    <message>
        <source>The history cannot be fetched from %1. %2</source>
        <translation>No se puede obtener el historial de %1. %2</translation>
    </message>
</context>
<context>
    <name>rollcall::RecordingDialog</name>
    <message>
        <source>Export Recording – %1</source>
        <translation>Exportar grabación – %1</translation>
    </message>
    <message>
        <source>One file with the answers from this span. Rollcall can show the board from it on any machine. Secrets were hidden before they were recorded. Names, addresses and figures are included.</source>
        <translation>Un archivo con las respuestas de este periodo. Con él, Rollcall puede mostrar el panel en cualquier máquina. Los secretos se ocultaron antes de grabar. Incluye nombres, direcciones y métricas.</translation>
    </message>
    <message>
        <source>Last 15 minutes</source>
        <translation>Últimos 15 minutos</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Última hora</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Últimas 24 horas</translation>
    </message>
    <message>
        <source>From and to below</source>
        <translation>Personalizado</translation>
    </message>
    <message>
        <source>&amp;Span:</source>
        <translation>&amp;Periodo:</translation>
    </message>
    <message>
        <source>F&amp;rom:</source>
        <translation>&amp;Desde:</translation>
    </message>
    <message>
        <source>&amp;To:</source>
        <translation>&amp;Hasta:</translation>
    </message>
    <message>
        <source>&amp;Browse…</source>
        <translation>E&amp;xaminar…</translation>
    </message>
    <message>
        <source>F&amp;ile:</source>
        <translation>&amp;Archivo:</translation>
    </message>
    <message>
        <source>Progress of the export</source>
        <translation>Progreso de la exportación</translation>
    </message>
    <message>
        <source>&amp;Export</source>
        <translation>&amp;Exportar</translation>
    </message>
    <message>
        <source>Checking what was recorded…</source>
        <translation>Comprobando lo grabado…</translation>
    </message>
    <message>
        <source>Recorded from %1 to %2.</source>
        <translation>Grabado de %1 a %2.</translation>
    </message>
    <message>
        <source>Nothing is recorded in this span.</source>
        <translation>No hay nada grabado en este periodo.</translation>
    </message>
    <message>
        <source>Nothing is recorded yet.</source>
        <translation>Aún no hay nada grabado.</translation>
    </message>
    <message>
        <source>The end is before the beginning.</source>
        <translation>El fin es anterior al inicio.</translation>
    </message>
    <message>
        <source>Enter a file name.</source>
        <translation>Introduzca un nombre de archivo.</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>&amp;Cancelar</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Cerrar</translation>
    </message>
    <message>
        <source>Export the recording</source>
        <translation>Exportar la grabación</translation>
    </message>
    <message>
        <source>Writing…</source>
        <translation>Escribiendo…</translation>
    </message>
    <message>
        <source>Replace the file?</source>
        <translation>¿Reemplazar el archivo?</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 ya existe.</translation>
    </message>
    <message>
        <source>&amp;Replace</source>
        <translation>&amp;Reemplazar</translation>
    </message>
    <message>
        <source>Saved: %1, %2.</source>
        <translation>Guardado: %1, %2.</translation>
    </message>
    <message>
        <source>Cancelled. Nothing was written.</source>
        <translation>Cancelado. No se escribió nada.</translation>
    </message>
    <message>
        <source>The recording cannot be read: %1</source>
        <translation>No se puede leer la grabación: %1</translation>
    </message>
    <message>
        <source>The file cannot be written: %1</source>
        <translation>No se puede escribir el archivo: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::Recordings</name>
    <message>
        <source>Cannot open the recording</source>
        <translation>No se puede abrir la grabación</translation>
    </message>
    <message>
        <source>%1 cannot be opened.</source>
        <translation>No se puede abrir %1.</translation>
    </message>
</context>
<context>
    <name>rollcall::SecretDialog</name>
    <message>
        <source>Enter a secret</source>
        <translation>Introducir un secreto</translation>
    </message>
    <message>
        <source>Paste the value for “%1”. It replaces the one in the keychain right away. Without a keychain, it stays in memory until Rollcall quits.</source>
        <translation>Pegue el valor de «%1». Reemplaza de inmediato al del llavero. Si no hay llavero, queda en memoria hasta que se cierre Rollcall.</translation>
    </message>
    <message>
        <source>Token, password or key</source>
        <translation>Token, contraseña o clave</translation>
    </message>
    <message>
        <source>Keep in &amp;Memory</source>
        <translation>Mantener en &amp;memoria</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>Esperando al llavero…</translation>
    </message>
    <message>
        <source>Not stored: %1</source>
        <translation>No se guardó: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::SecretQuestions</name>
    <message>
        <source>Cannot apply the cluster file</source>
        <translation>No se puede aplicar el archivo del clúster</translation>
    </message>
    <message>
        <source>The cluster keeps using the old secret until its file is corrected.</source>
        <translation>El clúster seguirá usando el secreto anterior hasta que se corrija su archivo.</translation>
    </message>
    <message>
        <source>%1 needs the secret “%2”, but no keychain is running. Paste it here, and it stays in memory until Rollcall quits.</source>
        <translation>%1 necesita el secreto «%2», pero no hay ningún llavero en ejecución. Péguelo aquí y quedará en memoria hasta que se cierre Rollcall.</translation>
    </message>
    <message>
        <source>Remove the cluster</source>
        <translation>Quitar el clúster</translation>
    </message>
    <message>
        <source>Rollcall will stop watching %1 and drop it from the recent files. Its cluster file and history stay on disk.</source>
        <translation>Rollcall dejará de supervisar %1 y lo quitará de los archivos recientes. Su archivo de clúster y su historial permanecen en el disco.</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Quitar</translation>
    </message>
    <message>
        <source>Keep Watching</source>
        <translation>Seguir supervisando</translation>
    </message>
    <message>
        <source>Remove its secrets too?</source>
        <translation>¿Quitar también sus secretos?</translation>
    </message>
    <message>
        <source>No other open or recent cluster uses these secrets. Removing them cannot be undone, and does not revoke them on the server.</source>
        <translation>Ningún otro clúster abierto o reciente usa estos secretos. Quitarlos no se puede deshacer y no los revoca en el servidor.</translation>
    </message>
    <message>
        <source>Keychain entries</source>
        <translation>Entradas del llavero</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>Conservar</translation>
    </message>
    <message>
        <source>These secrets were not removed</source>
        <translation>Estos secretos no se quitaron</translation>
    </message>
</context>
<context>
    <name>rollcall::SettingsPage</name>
    <message>
        <source>Language</source>
        <translation>Idioma</translation>
    </message>
    <message>
        <source>Appearance</source>
        <translation>Apariencia</translation>
    </message>
    <message>
        <source>theme, dark mode, light, contrast, colours, text size, font, zoom</source>
        <translation>tema, modo oscuro, claro, contraste, colores, tamaño del texto, fuente, zoom</translation>
    </message>
    <message>
        <source>Notifications</source>
        <translation>Notificaciones</translation>
    </message>
    <message>
        <source>mute, silence, quiet hours, do not disturb, alerts, reminders, tray, command</source>
        <translation>silenciar, horario de silencio, no molestar, alertas, recordatorios, bandeja, comando</translation>
    </message>
    <message>
        <source>language, translation, locale, English, German</source>
        <translation>idioma, language, traducción, configuración regional, español, inglés, alemán</translation>
    </message>
    <message>
        <source>Retention</source>
        <translation>Retención</translation>
    </message>
    <message>
        <source>history, keep, disk space, storage, days</source>
        <translation>historial, conservar, espacio en disco, almacenamiento, días</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Clúster</translation>
    </message>
    <message>
        <source>nodes, token, interval, timeout</source>
        <translation>nodos, token, intervalo, tiempo de espera</translation>
    </message>
    <message>
        <source>Keyboard</source>
        <translation>Teclado</translation>
    </message>
    <message>
        <source>keys, shortcuts</source>
        <translation>teclas, atajos</translation>
    </message>
    <message>
        <source>Search the settings</source>
        <translation>Buscar en los ajustes</translation>
    </message>
    <message>
        <source>No setting matches. Escape shows all again.</source>
        <translation>Ningún ajuste coincide. Esc vuelve a mostrarlos todos.</translation>
    </message>
    <message>
        <source>Like the desktop</source>
        <translation>Como el sistema</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Claro</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Oscuro</translation>
    </message>
    <message>
        <source>High contrast</source>
        <translation>Alto contraste</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>How long the history of %1 is kept. Saved in its cluster file.</source>
        <translation>Cuánto tiempo se conserva el historial de %1. Se guarda en su archivo de clúster.</translation>
    </message>
    <message>
        <source>Each cluster has its own retention. Open one to change it.</source>
        <translation>Cada clúster tiene su propia retención. Abra uno para cambiarla.</translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n día</numerusform>
            <numerusform>%n días</numerusform>
        </translation>
    </message>
    <message>
        <source>The retention was not changed</source>
        <translation>No se cambió la retención</translation>
    </message>
    <message>
        <source>Keep less history</source>
        <translation>Conservar menos historial</translation>
    </message>
    <message>
        <source>Data of this kind that is older than %1 will be deleted. This cannot be undone.</source>
        <translation>Se eliminarán los datos de este tipo con más de %1 de antigüedad. Esto no se puede deshacer.</translation>
    </message>
    <message>
        <source>Delete Older Data</source>
        <translation>Eliminar datos antiguos</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Ajustes</translation>
    </message>
    <message>
        <source>preferences, options, configure</source>
        <translation>preferencias, opciones, configurar, configuración</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>Tema</translation>
    </message>
    <message>
        <source>System</source>
        <translation>Sistema</translation>
    </message>
    <message>
        <source>Text size</source>
        <translation>Tamaño del texto</translation>
    </message>
    <message>
        <source>Display language</source>
        <translation>Idioma de la interfaz</translation>
    </message>
    <message>
        <source>Every sample</source>
        <translation>Cada muestra</translation>
    </message>
    <message>
        <source>By minute</source>
        <translation>Por minuto</translation>
    </message>
    <message>
        <source>By hour, and incidents</source>
        <translation>Por hora, e incidentes</translation>
    </message>
    <message>
        <source>Alert channels</source>
        <translation>Canales de alertas</translation>
    </message>
    <message>
        <source>chat, Slack, e-mail, webhook, phone, Apprise, heartbeat</source>
        <translation>chat, Slack, correo, webhook, teléfono, Apprise, señal de vida</translation>
    </message>
</context>
<context>
    <name>rollcall::SetupDialog</name>
    <message>
        <source>New cluster</source>
        <translation>Nuevo clúster</translation>
    </message>
    <message>
        <source>&amp;Find Nodes</source>
        <translation>&amp;Buscar nodos</translation>
    </message>
    <message>
        <source>This file is not a list of addresses.</source>
        <translation>Este archivo no es una lista de direcciones.</translation>
    </message>
    <message>
        <source>Na&amp;me</source>
        <translation>&amp;Nombre</translation>
    </message>
    <message>
        <source>&amp;Environment</source>
        <translation>Ent&amp;orno</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Archivo</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Producción</translation>
    </message>
    <message>
        <source>Staging</source>
        <translation>Preproducción</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Pruebas</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Use the &amp;Editor…</source>
        <translation>Usar el &amp;editor…</translation>
    </message>
    <message>
        <source>&amp;Keep It in Memory</source>
        <translation>Mantener en &amp;memoria</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>A&amp;trás</translation>
    </message>
    <message>
        <source>Find the nodes</source>
        <translation>Buscar los nodos</translation>
    </message>
    <message>
        <source>Give Rollcall read access (optional)</source>
        <translation>Dar acceso de lectura a Rollcall (opcional)</translation>
    </message>
    <message>
        <source>Name the cluster</source>
        <translation>Dar nombre al clúster</translation>
    </message>
    <message>
        <source>&amp;Save and Watch</source>
        <translation>Guardar y &amp;supervisar</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>&amp;Siguiente</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>Esperando al llavero…</translation>
    </message>
    <message>
        <source>To try it out, use the built-in cluster: %1</source>
        <translation>Para probar, use el clúster integrado: %1</translation>
    </message>
    <message>
        <source>Asking…</source>
        <translation>Consultando…</translation>
    </message>
    <message>
        <source>This looks like a proxy. Paste the nodes behind it, or use a token to list them.</source>
        <translation>Parece un proxy. Pegue los nodos que hay detrás o use un token para listarlos.</translation>
    </message>
    <message>
        <source>This looks like a proxy. Paste the nodes behind it.</source>
        <translation>Parece un proxy. Pegue los nodos que hay detrás.</translation>
    </message>
    <message>
        <source>No node can be reached yet. The next step is shown below.</source>
        <translation>Aún no hay ningún nodo accesible. El siguiente paso se muestra abajo.</translation>
    </message>
    <message>
        <source>Tick the nodes that you want to watch.</source>
        <translation>Marque los nodos que desea supervisar.</translation>
    </message>
    <message>
        <source>No product was recognised. Rollcall will only check that these addresses answer.</source>
        <translation>No se reconoció ningún producto. Rollcall solo comprobará que estas direcciones respondan.</translation>
    </message>
    <message>
        <source>%1 with one node.</source>
        <translation>%1 con un nodo.</translation>
    </message>
    <message>
        <source>%1 with %2 nodes.</source>
        <translation>%1 con %2 nodos.</translation>
    </message>
    <message>
        <source>Tick those that do not answer if you want to watch them too.</source>
        <translation>Marque los que no responden si también desea supervisarlos.</translation>
    </message>
    <message>
        <source>If one is missing, paste it too.</source>
        <translation>Si falta alguno, péguelo también.</translation>
    </message>
    <message>
        <source>The secret is stored in the keychain, never in the file. Without a keychain, Rollcall asks for it at each start, so keep a copy.</source>
        <translation>El secreto se guarda en el llavero, nunca en el archivo. Si no hay llavero, Rollcall lo pide en cada inicio, así que conserve una copia.</translation>
    </message>
    <message>
        <source>No credentials are stored. You can add them later by editing the cluster.</source>
        <translation>No se guardan credenciales. Puede añadirlas más tarde editando el clúster.</translation>
    </message>
    <message>
        <source>The proxy is left out: it cannot be watched through a jump host or with a pin of its own.</source>
        <translation>Se omite el proxy: no se puede supervisar a través de un host de salto ni con una clave fijada propia.</translation>
    </message>
    <message>
        <source>%1 already exists. Choose another name.</source>
        <translation>%1 ya existe. Elija otro nombre.</translation>
    </message>
    <message>
        <source>The secret was not stored: %1</source>
        <translation>No se guardó el secreto: %1</translation>
    </message>
    <message>
        <source>Paste the address of any node or of the site. You can also paste or drop a list: a table, an Ansible inventory, a hosts file, an nginx upstream block, Prometheus targets or the output of kubectl get pods -o wide.</source>
        <translation>Pegue la dirección de cualquier nodo o del sitio. También puede pegar o arrastrar una lista: una tabla, un inventario de Ansible, un archivo hosts, un bloque upstream de nginx, targets de Prometheus o la salida de kubectl get pods -o wide.</translation>
    </message>
    <message>
        <source>Rollcall contacts at most %1 servers. Choose a group or shorten the list.</source>
        <translation>Rollcall contacta como máximo con %1 servidores. Elija un grupo o acorte la lista.</translation>
    </message>
    <message>
        <source>Servers that were not recognised as its members are not ticked.</source>
        <translation>Los servidores no reconocidos como miembros no están marcados.</translation>
    </message>
    <message>
        <source>%1 nodes of different products: %2.</source>
        <translation>%1 nodos de distintos productos: %2.</translation>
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
        <translation>notificaciones desactivadas</translation>
    </message>
    <message>
        <source>quiet hours until %1</source>
        <translation>horario de silencio hasta %1</translation>
    </message>
    <message>
        <source>You are looking at the past: %1</source>
        <translation>Está viendo el pasado: %1</translation>
    </message>
    <message>
        <source>The verdict is from the past (%1). The page below it shows the present.</source>
        <translation>El diagnóstico es del pasado (%1). La página de abajo muestra el presente.</translation>
    </message>
    <message>
        <source>New, right now: %1</source>
        <translation>Nuevo, ahora mismo: %1</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Mostrar</translation>
    </message>
    <message>
        <source>Another cluster is critical: %1</source>
        <translation>Otro clúster está en estado crítico: %1</translation>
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
        <translation>Grupo</translation>
    </message>
    <message>
        <source>Function</source>
        <translation>Función</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutines</translation>
    </message>
    <message>
        <source>Peer</source>
        <translation>Par</translation>
    </message>
    <message>
        <source>Growth</source>
        <translation>Aumento</translation>
    </message>
    <message>
        <source>Everything else</source>
        <translation>Todo lo demás</translation>
    </message>
</context>
<context>
    <name>rollcall::StackReadings</name>
    <message>
        <source>A node is read at most once a minute. Try again in %1.</source>
        <translation>Cada nodo se lee como máximo una vez por minuto. Vuelva a intentarlo en %1.</translation>
    </message>
    <message>
        <source>Stacks can only be read while the cluster is being watched.</source>
        <translation>Las pilas solo se pueden leer mientras se supervisa el clúster.</translation>
    </message>
    <message>
        <source>To read stacks, set the metrics port to the one that serves /debug/pprof.</source>
        <translation>Para leer las pilas, indique como puerto de métricas el que sirve /debug/pprof.</translation>
    </message>
    <message>
        <source>No stacks came from /debug/pprof on the metrics port (%1).</source>
        <translation>/debug/pprof no devolvió ninguna pila en el puerto de métricas (%1).</translation>
    </message>
</context>
<context>
    <name>rollcall::StacksView</name>
    <message>
        <source>The stacks were read.</source>
        <translation>Se han leído las pilas.</translation>
    </message>
    <message>
        <source>Where they are</source>
        <translation>Dónde están</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>Read Stacks</source>
        <translation>Leer las pilas</translation>
    </message>
    <message>
        <source>Groups of goroutines</source>
        <translation>Grupos de goroutines</translation>
    </message>
    <message>
        <source>Stack</source>
        <translation>Pila</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copiar</translation>
    </message>
    <message>
        <source>The stack was copied.</source>
        <translation>Se ha copiado la pila.</translation>
    </message>
    <message>
        <source>No node reports its goroutines.</source>
        <translation>Ningún nodo informa de sus goroutines.</translation>
    </message>
    <message>
        <source>No stacks of this node were read at that time.</source>
        <translation>En ese momento no se leyó ninguna pila de este nodo.</translation>
    </message>
    <message>
        <source>Read the stacks to see what this node&apos;s goroutines are doing.</source>
        <translation>Lea las pilas para ver qué hacen las goroutines de este nodo.</translation>
    </message>
    <message>
        <source>peer: %1</source>
        <translation>par: %1</translation>
    </message>
    <message>
        <source>incomplete</source>
        <translation>incompleto</translation>
    </message>
    <message>
        <source>Read Again</source>
        <translation>Volver a leer</translation>
    </message>
    <message>
        <source>Reading the stacks…</source>
        <translation>Leyendo las pilas…</translation>
    </message>
</context>
<context>
    <name>rollcall::StepList</name>
    <message>
        <source>On this computer:</source>
        <translation>En este equipo:</translation>
    </message>
    <message>
        <source>On %1:</source>
        <translation>En %1:</translation>
    </message>
    <message>
        <source>Copy the command of step %1</source>
        <translation>Copiar el comando del paso %1</translation>
    </message>
    <message>
        <source>Documentation</source>
        <translation>Documentación</translation>
    </message>
    <message>
        <source>See %1</source>
        <translation>Consulte %1</translation>
    </message>
    <message>
        <source>If you see</source>
        <translation>Si ve</translation>
    </message>
    <message>
        <source>It means</source>
        <translation>Significa</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Ejecutar</translation>
    </message>
    <message>
        <source>Read this over ssh, with one of the agreed commands</source>
        <translation>Leer por ssh, con uno de los comandos autorizados</translation>
    </message>
    <message>
        <source>Asking…</source>
        <translation>Consultando…</translation>
    </message>
</context>
<context>
    <name>rollcall::StepRunner</name>
    <message>
        <source>The step or its hosts changed in the meantime. Nothing was run.</source>
        <translation>El paso o sus hosts cambiaron entretanto. No se ejecutó nada.</translation>
    </message>
    <message>
        <source>Press Enter to run this, or Ctrl+C to leave it.</source>
        <translation>Pulse Intro para ejecutar, o Ctrl+C para cancelar.</translation>
    </message>
    <message>
        <source>No terminal was found. Set the variable TERMINAL, or copy the commands.</source>
        <translation>No se encontró ningún terminal. Defina la variable TERMINAL o copie los comandos.</translation>
    </message>
    <message>
        <source>This step is not safe now. Nothing was run.</source>
        <translation>Este paso no es seguro ahora. No se ejecutó nada.</translation>
    </message>
</context>
<context>
    <name>rollcall::StepsView</name>
    <message>
        <source>What to do</source>
        <translation>Qué hacer</translation>
    </message>
</context>
<context>
    <name>rollcall::SummaryView</name>
    <message>
        <source>The summary of the period</source>
        <translation>El resumen del periodo</translation>
    </message>
</context>
<context>
    <name>rollcall::TextGridView</name>
    <message>
        <source>differs</source>
        <translation>difiere</translation>
    </message>
</context>
<context>
    <name>rollcall::TimeBar</name>
    <message>
        <source>Speed</source>
        <translation>Velocidad</translation>
    </message>
    <message>
        <source>Playback speed, in recorded seconds per second</source>
        <translation>Velocidad de reproducción, en segundos grabados por segundo</translation>
    </message>
    <message>
        <source>%1 ×</source>
        <translation>%1 ×</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>En vivo</translation>
    </message>
    <message>
        <source>Return to the present (End). Drag the strip to see the last 24 hours.</source>
        <translation>Volver al presente (Fin). Arrastre la barra para ver las últimas 24 horas.</translation>
    </message>
    <message>
        <source>&amp;Play</source>
        <translation>Re&amp;producir</translation>
    </message>
    <message>
        <source>P&amp;revious Change</source>
        <translation>Cambio ante&amp;rior</translation>
    </message>
    <message>
        <source>&amp;Next Change</source>
        <translation>Cambio si&amp;guiente</translation>
    </message>
    <message>
        <source>To the &amp;Start</source>
        <translation>Ir al &amp;inicio</translation>
    </message>
    <message>
        <source>Return to &amp;Live</source>
        <translation>Vo&amp;lver al presente</translation>
    </message>
    <message>
        <source>To the &amp;End</source>
        <translation>Ir al fina&amp;l</translation>
    </message>
    <message>
        <source>Reading up to this moment: %1 %</source>
        <translation>Leyendo hasta este momento: %1 %</translation>
    </message>
    <message>
        <source>Read: %1 %</source>
        <translation>Leído: %1 %</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pausar</translation>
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
        <translation>Tiempo</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>not recorded</source>
        <translation>sin grabar</translation>
    </message>
</context>
<context>
    <name>rollcall::Tray</name>
    <message>
        <source>&amp;Show</source>
        <translation>&amp;Mostrar</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pausar</translation>
    </message>
    <message>
        <source>&amp;Acknowledge All</source>
        <translation>Reconocer &amp;todo</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Salir</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>No cluster is being watched</source>
        <translation>No se supervisa ningún clúster</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendPanel</name>
    <message>
        <source>Trends</source>
        <translation>Tendencias</translation>
    </message>
    <message>
        <source>last hour</source>
        <translation>última hora</translation>
    </message>
    <message>
        <source>last %1 min</source>
        <translation>últimos %1 min</translation>
    </message>
    <message>
        <source>last minute</source>
        <translation>último minuto</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Vista</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Usuarios</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>Gráfico</translation>
    </message>
    <message>
        <source>The chart appears here once figures are stored.</source>
        <translation>El gráfico aparece aquí en cuanto hay medidas guardadas.</translation>
    </message>
    <message>
        <source>What users do</source>
        <translation>Qué hacen los usuarios</translation>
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
        <translation>%1 a</translation>
    </message>
    <message>
        <source>%1 (from Prometheus)</source>
        <translation>%1 (de Prometheus)</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendsPage</name>
    <message>
        <source>Zoom &amp;In</source>
        <translation>A&amp;cercar</translation>
    </message>
    <message>
        <source>Zoom &amp;Back</source>
        <translation>&amp;Zoom anterior</translation>
    </message>
    <message>
        <source>&amp;Earlier</source>
        <translation>&amp;Antes</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>&amp;Después</translation>
    </message>
    <message>
        <source>Show the Board at This &amp;Time</source>
        <translation>Mostrar el &amp;panel en este momento</translation>
    </message>
    <message>
        <source>&amp;Previous Event</source>
        <translation>&amp;Evento anterior</translation>
    </message>
    <message>
        <source>&amp;Next Event</source>
        <translation>Evento &amp;siguiente</translation>
    </message>
    <message>
        <source>Show &amp;Alone</source>
        <translation>Mostrar s&amp;olo</translation>
    </message>
    <message>
        <source>&amp;Move the Threshold to %1</source>
        <translation>&amp;Mover el umbral a %1</translation>
    </message>
    <message>
        <source>Set the &amp;Threshold…</source>
        <translation>Establecer el &amp;umbral…</translation>
    </message>
    <message>
        <source>Trends – %1</source>
        <translation>Tendencias – %1</translation>
    </message>
    <message>
        <source>Trends</source>
        <translation>Tendencias</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>No hay ningún clúster abierto</translation>
    </message>
    <message>
        <source>Goroutines, latency and memory of a cluster&apos;s nodes appear here over time.</source>
        <translation>Aquí aparece la evolución de las goroutines, la latencia y la memoria de los nodos de un clúster.</translation>
    </message>
    <message>
        <source>No history is kept</source>
        <translation>No se guarda historial</translation>
    </message>
    <message>
        <source>Nothing is stored for this cluster.</source>
        <translation>No se guarda nada de este clúster.</translation>
    </message>
    <message>
        <source>Reading the history…</source>
        <translation>Leyendo el historial…</translation>
    </message>
    <message>
        <source>Collecting history</source>
        <translation>Recopilando el historial</translation>
    </message>
    <message>
        <source>First samples appear within a minute.</source>
        <translation>Las primeras muestras aparecen en menos de un minuto.</translation>
    </message>
    <message>
        <source>&amp;Open a cluster file…</source>
        <translation>A&amp;brir archivo de clúster…</translation>
    </message>
    <message>
        <source>&amp;Back to the board</source>
        <translation>Volver al &amp;panel</translation>
    </message>
    <message>
        <source>%1 is shown</source>
        <translation>Se muestra %1</translation>
    </message>
    <message>
        <source>%1 is hidden</source>
        <translation>Se oculta %1</translation>
    </message>
    <message>
        <source>The threshold was not changed</source>
        <translation>No se cambió el umbral</translation>
    </message>
    <message>
        <source>Move the threshold</source>
        <translation>Mover el umbral</translation>
    </message>
    <message>
        <source>%1 is a production cluster. A node with %2 or more goroutines will be reported.</source>
        <translation>%1 es un clúster de producción. Se avisará cuando un nodo tenga %2 goroutines o más.</translation>
    </message>
    <message>
        <source>Set to %1</source>
        <translation>Establecer en %1</translation>
    </message>
    <message>
        <source>goroutines, charts, graphs, metrics, latency, memory, leak, last night, threshold</source>
        <translation>goroutines, gráficos, gráficas, métricas, latencia, memoria, fuga, anoche, umbral</translation>
    </message>
    <message>
        <source>Save the visible charts</source>
        <translation>Guardar los gráficos visibles</translation>
    </message>
    <message>
        <source>Drag to zoom, double-click to zoom out, drag below a chart to move in time, arrow keys for the crosshair, right-click or Menu key for more.</source>
        <translation>Arrastre para acercar y haga doble clic para alejar. Arrastre bajo un gráfico para moverse en el tiempo. Flechas: cursor. Clic derecho o tecla Menú: más opciones.</translation>
    </message>
    <message>
        <source>Cannot save</source>
        <translation>No se puede guardar</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Saved to %1</source>
        <translation>Guardado en %1</translation>
    </message>
    <message>
        <source>Activities</source>
        <translation>Actividades</translation>
    </message>
    <message>
        <source>Sh&amp;ow All</source>
        <translation>Mostrar &amp;todo</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendsSide</name>
    <message>
        <source>No events</source>
        <translation>Sin eventos</translation>
    </message>
    <message numerus="yes">
        <source>%n event(s)</source>
        <translation>
            <numerusform>%n evento</numerusform>
            <numerusform>%n eventos</numerusform>
        </translation>
    </message>
    <message>
        <source>No later event in this range</source>
        <translation>No hay eventos posteriores en este periodo</translation>
    </message>
    <message>
        <source>No earlier event in this range</source>
        <translation>No hay eventos anteriores en este periodo</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nodos</translation>
    </message>
    <message>
        <source>Previous event ([ or P)</source>
        <translation>Evento anterior ([ o P)</translation>
    </message>
    <message>
        <source>Next event (] or N)</source>
        <translation>Evento siguiente (] o N)</translation>
    </message>
    <message>
        <source>Events in this range</source>
        <translation>Eventos de este periodo</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendsToolbar</name>
    <message>
        <source>This is a recording: its threshold cannot be changed.</source>
        <translation>Es una grabación: no se puede cambiar su umbral.</translation>
    </message>
    <message>
        <source>A node with more goroutines than this is reported. Press Enter to set it.</source>
        <translation>Se avisa cuando un nodo supera este número de goroutines. Pulse Intro para aplicarlo.</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 a %2</translation>
    </message>
    <message>
        <source>now</source>
        <translation>ahora</translation>
    </message>
    <message>
        <source>Last %1</source>
        <translation>Desde hace %1</translation>
    </message>
    <message>
        <source>&amp;Zoom back</source>
        <translation>&amp;Zoom anterior</translation>
    </message>
    <message>
        <source>Back to the previous range (Backspace, double-click)</source>
        <translation>Volver al periodo anterior (Retroceso, doble clic)</translation>
    </message>
    <message>
        <source>Follow the &amp;moment</source>
        <translation>Segu&amp;ir el momento</translation>
    </message>
    <message>
        <source>Move to the chosen moment of the recording and stay there</source>
        <translation>Ir al momento elegido de la grabación y permanecer en él</translation>
    </message>
    <message>
        <source>Follow &amp;now</source>
        <translation>Segu&amp;ir en vivo</translation>
    </message>
    <message>
        <source>Move to now and stay there</source>
        <translation>Mostrar siempre los últimos valores</translation>
    </message>
    <message>
        <source>none</source>
        <translation>ninguno</translation>
    </message>
    <message>
        <source>Threshold of goroutines</source>
        <translation>Umbral de goroutines</translation>
    </message>
    <message>
        <source>Th&amp;reshold</source>
        <translation>&amp;Umbral</translation>
    </message>
    <message>
        <source>Set</source>
        <translation>Aplicar</translation>
    </message>
    <message>
        <source>&amp;Charts</source>
        <translation>&amp;Gráficos</translation>
    </message>
    <message>
        <source>Which metrics are shown</source>
        <translation>Qué métricas se muestran</translation>
    </message>
    <message>
        <source>E&amp;xport</source>
        <translation>E&amp;xportar</translation>
    </message>
    <message>
        <source>Save the visible charts</source>
        <translation>Guardar los gráficos visibles</translation>
    </message>
    <message>
        <source>As &amp;PNG…</source>
        <translation>Como &amp;PNG…</translation>
    </message>
    <message>
        <source>As &amp;SVG…</source>
        <translation>Como &amp;SVG…</translation>
    </message>
    <message>
        <source>As &amp;CSV…</source>
        <translation>Como &amp;CSV…</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Vista</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>Resumen</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>Goroutines</translation>
    </message>
    <message>
        <source>Time range</source>
        <translation>Periodo</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Más</translation>
    </message>
    <message>
        <source>Longer time ranges</source>
        <translation>Periodos más largos</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Usuarios</translation>
    </message>
</context>
<context>
    <name>rollcall::TrustQuestions</name>
    <message>
        <source>May “%1” send this?</source>
        <translation>¿Permitir que «%1» envíe esto?</translation>
    </message>
    <message>
        <source>The cluster file %1 wants to send what is listed here. Whoever runs these servers can then use it. Agree only if you know the file and the servers. If you decline, the cluster is still watched, but some information stays unknown.</source>
        <translation>El archivo de clúster %1 quiere enviar lo que se indica aquí. Quien administre estos servidores podrá usarlo. Autorícelo solo si conoce el archivo y los servidores. Si no lo autoriza, el clúster se supervisa igualmente, pero faltarán algunos datos.</translation>
    </message>
    <message>
        <source>Your earlier consent cannot be read any more, so you are asked again.</source>
        <translation>Su autorización anterior ya no se puede leer, por eso se le vuelve a pedir.</translation>
    </message>
    <message numerus="yes">
        <source>%n more question(s) will follow.</source>
        <translation>
            <numerusform>Queda %n pregunta más.</numerusform>
            <numerusform>Quedan %n preguntas más.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Agree</source>
        <translation>&amp;Autorizar</translation>
    </message>
    <message>
        <source>&amp;Not Now</source>
        <translation>Ahora &amp;no</translation>
    </message>
    <message>
        <source>This holds until Rollcall ends</source>
        <translation>Válido hasta que se cierre Rollcall</translation>
    </message>
    <message>
        <source>Your consent could not be saved, so you will be asked again.</source>
        <translation>No se pudo guardar su autorización, así que se le volverá a pedir.</translation>
    </message>
    <message>
        <source>A read-only command over ssh, to fetch the recorder&apos;s history</source>
        <translation>Un comando de solo lectura por ssh, para obtener el historial del grabador</translation>
    </message>
</context>
<context>
    <name>rollcall::UsersModel</name>
    <message>
        <source>Activity</source>
        <translation>Actividad</translation>
    </message>
    <message>
        <source>Succeeded, last hour</source>
        <translation>Con éxito, última hora</translation>
    </message>
    <message>
        <source>A minute</source>
        <translation>Por minuto</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fallos</translation>
    </message>
    <message>
        <source>Mean time</source>
        <translation>Tiempo medio</translation>
    </message>
    <message>
        <source>Failing</source>
        <translation>Falla</translation>
    </message>
    <message>
        <source>Slow</source>
        <translation>Lento</translation>
    </message>
    <message>
        <source>No recent success</source>
        <translation>Sin éxitos recientes</translation>
    </message>
    <message>
        <source>No recent attempts</source>
        <translation>Sin intentos recientes</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message numerus="yes">
        <source>%Ln connection(s)</source>
        <translation>
            <numerusform>%Ln conexión</numerusform>
            <numerusform>%Ln conexiones</numerusform>
        </translation>
    </message>
    <message>
        <source>Only failures show</source>
        <translation>Solo se ven los fallos</translation>
    </message>
    <message>
        <source>Shows only in the logs.</source>
        <translation>Solo se ve en los registros.</translation>
    </message>
    <message>
        <source>No figures</source>
        <translation>Sin medidas</translation>
    </message>
    <message>
        <source>The metrics of these nodes do not count what users do.</source>
        <translation>Las métricas de estos nodos no cuentan lo que hacen los usuarios.</translation>
    </message>
    <message>
        <source>Allow reading them</source>
        <translation>Permitir leerlos</translation>
    </message>
    <message>
        <source>Succeeded, last %1 min</source>
        <translation>Con éxito, últimos %1 min</translation>
    </message>
</context>
<context>
    <name>rollcall::WindowActions</name>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Archivo</translation>
    </message>
    <message>
        <source>&amp;New Cluster…</source>
        <translation>&amp;Nuevo clúster…</translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation>&amp;Abrir…</translation>
    </message>
    <message>
        <source>Open Recor&amp;ding…</source>
        <translation>Abrir &amp;grabación…</translation>
    </message>
    <message>
        <source>Open &amp;Recent</source>
        <translation>Abrir &amp;reciente</translation>
    </message>
    <message>
        <source>&amp;Edit Cluster File…</source>
        <translation>&amp;Editar archivo del clúster…</translation>
    </message>
    <message>
        <source>&amp;Secrets…</source>
        <translation>Secre&amp;tos…</translation>
    </message>
    <message>
        <source>Remo&amp;ve Cluster…</source>
        <translation>&amp;Quitar clúster…</translation>
    </message>
    <message>
        <source>E&amp;xport Recording…</source>
        <translation>E&amp;xportar grabación…</translation>
    </message>
    <message>
        <source>&amp;Close Cluster</source>
        <translation>&amp;Cerrar clúster</translation>
    </message>
    <message>
        <source>&amp;Close Recording</source>
        <translation>&amp;Cerrar grabación</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Salir</translation>
    </message>
    <message>
        <source>&amp;All Clusters</source>
        <translation>Todos los &amp;clústeres</translation>
    </message>
    <message>
        <source>B&amp;oard</source>
        <translation>&amp;Panel</translation>
    </message>
    <message>
        <source>I&amp;ncidents</source>
        <translation>&amp;Incidentes</translation>
    </message>
    <message>
        <source>Tr&amp;ends</source>
        <translation>T&amp;endencias</translation>
    </message>
    <message>
        <source>&amp;Gossip</source>
        <translation>&amp;Gossip</translation>
    </message>
    <message>
        <source>G&amp;uide</source>
        <translation>G&amp;uía</translation>
    </message>
    <message>
        <source>&amp;Bundle</source>
        <translation>Pa&amp;quete</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Ajustes</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ver</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>A&amp;trás</translation>
    </message>
    <message>
        <source>&amp;Find…</source>
        <translation>&amp;Buscar…</translation>
    </message>
    <message>
        <source>Fi&amp;lter</source>
        <translation>&amp;Filtrar</translation>
    </message>
    <message>
        <source>&amp;Tiles</source>
        <translation>&amp;Mosaicos</translation>
    </message>
    <message>
        <source>L&amp;ist</source>
        <translation>&amp;Lista</translation>
    </message>
    <message>
        <source>&amp;Wall (Full Screen)</source>
        <translation>Mu&amp;ral (pantalla completa)</translation>
    </message>
    <message>
        <source>fullscreen, kiosk, TV, big screen</source>
        <translation>pantalla completa, quiosco, TV, pantalla grande</translation>
    </message>
    <message>
        <source>T&amp;heme</source>
        <translation>Tem&amp;a</translation>
    </message>
    <message>
        <source>colours, theme, mode</source>
        <translation>colores, tema, modo</translation>
    </message>
    <message>
        <source>Like the &amp;Desktop</source>
        <translation>Como el &amp;escritorio</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>&amp;Claro</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>&amp;Oscuro</translation>
    </message>
    <message>
        <source>&amp;High Contrast</source>
        <translation>&amp;Alto contraste</translation>
    </message>
    <message>
        <source>&amp;Larger Text</source>
        <translation>Texto más gran&amp;de</translation>
    </message>
    <message>
        <source>&amp;Smaller Text</source>
        <translation>Te&amp;xto más pequeño</translation>
    </message>
    <message>
        <source>&amp;Normal Text</source>
        <translation>Texto &amp;normal</translation>
    </message>
    <message>
        <source>&amp;Watch</source>
        <translation>&amp;Supervisar</translation>
    </message>
    <message>
        <source>&amp;Probe Now</source>
        <translation>&amp;Sondear ahora</translation>
    </message>
    <message>
        <source>P&amp;ause</source>
        <translation>&amp;Pausar</translation>
    </message>
    <message>
        <source>stop, resume, mute</source>
        <translation>detener, reanudar, silenciar</translation>
    </message>
    <message>
        <source>refresh, reload, check, ask</source>
        <translation>actualizar, recargar, comprobar, consultar</translation>
    </message>
    <message>
        <source>&amp;Maintenance…</source>
        <translation>&amp;Mantenimiento…</translation>
    </message>
    <message>
        <source>mute, silence, snooze, downtime, window</source>
        <translation>silenciar, silencio, posponer, interrupción, ventana</translation>
    </message>
    <message>
        <source>&amp;Notifications…</source>
        <translation>&amp;Notificaciones…</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>A&amp;yuda</translation>
    </message>
    <message>
        <source>&amp;Help for This Page</source>
        <translation>A&amp;yuda sobre esta página</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>&amp;Teclas</translation>
    </message>
    <message>
        <source>&amp;About Rollcall</source>
        <translation>&amp;Acerca de Rollcall</translation>
    </message>
    <message>
        <source>About Rollcall</source>
        <translation>Acerca de Rollcall</translation>
    </message>
    <message>
        <source>Rollcall %1</source>
        <translation>Rollcall %1</translation>
    </message>
    <message>
        <source>Watches the nodes of self-hosted clusters one by one and says what is wrong.

Free software: GNU General Public License, version 3 or later. No account, no telemetry, no calls to anything but the clusters you open.</source>
        <translation>Supervisa uno por uno los nodos de clústeres autoalojados e indica qué falla.

Software libre: Licencia Pública General de GNU, versión 3 o posterior. Sin cuenta, sin telemetría y sin más conexiones que a los clústeres que usted abra.</translation>
    </message>
    <message>
        <source>No recent clusters</source>
        <translation>No hay clústeres recientes</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Registros</translation>
    </message>
    <message>
        <source>Open Bundle…</source>
        <translation>Abrir paquete…</translation>
    </message>
    <message>
        <source>Audit</source>
        <translation>Auditoría</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Comparar</translation>
    </message>
</context>
</TS>
