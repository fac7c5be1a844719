<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ja" sourcelanguage="en">
<context>
    <name>AccessHelp</name>
    <message>
        <source>Ask the administrator to give this user read access.</source>
        <translation>このユーザーへの読み取り権限の付与を管理者に依頼してください。</translation>
    </message>
    <message>
        <source>Health checks need no token. With one, Rollcall also compares the nodes&apos; member lists, configuration, schema and plugins.</source>
        <translation>ヘルスチェックにトークンは不要です。トークンがあれば、各ノードのメンバーリスト、設定、スキーマ、プラグインも比較できます。</translation>
    </message>
    <message>
        <source>Health checks need no credentials. With them, Rollcall also compares the nodes&apos; versions.</source>
        <translation>ヘルスチェックに認証情報は不要です。認証情報があれば、各ノードのバージョンも比較できます。</translation>
    </message>
    <message>
        <source>As a user without projects, open Edit profile &gt; Access tokens and add a token with only the scope read_user.</source>
        <translation>プロジェクトを持たないユーザーで「プロファイルを編集 &gt; アクセストークン」を開き、スコープがread_userのみのトークンを追加します。</translation>
    </message>
    <message>
        <source>As a user in no team, create an application token in the profile. Enter it as the password.</source>
        <translation>チームに属していないユーザーのプロファイルでアプリケーショントークンを作成し、パスワードとして入力します。</translation>
    </message>
    <message>
        <source>Only the start-up check of versions before 4.3 needs a user.</source>
        <translation>ユーザーが必要なのは、4.3より前のバージョンの起動チェックだけです。</translation>
    </message>
    <message>
        <source>In the Carbon console, add a user under Users and Roles, with only the role Internal/everyone.</source>
        <translation>CarbonコンソールのUsers and Rolesで、ロールがInternal/everyoneのみのユーザーを追加します。</translation>
    </message>
    <message>
        <source>Health checks need no credentials. With them, Rollcall also lists the deployed applications.</source>
        <translation>ヘルスチェックに認証情報は不要です。認証情報があれば、デプロイ済みのアプリケーションも表示できます。</translation>
    </message>
    <message>
        <source>member list</source>
        <translation>メンバーリスト</translation>
    </message>
    <message>
        <source>schema version</source>
        <translation>スキーマバージョン</translation>
    </message>
    <message>
        <source>plugins</source>
        <translation>プラグイン</translation>
    </message>
    <message>
        <source>configuration</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>version</source>
        <translation>バージョン</translation>
    </message>
    <message>
        <source>start-up check</source>
        <translation>起動チェック</translation>
    </message>
    <message>
        <source>applications</source>
        <translation>アプリケーション</translation>
    </message>
    <message>
        <source>Add this to conf/deployment.toml and restart. A list of users replaces the built-in admin, so the first entry keeps an administrator; leave it out if the file already lists one. Older versions ignore the last setting and let every user write.</source>
        <translation>次の内容をconf/deployment.tomlに追加して再起動します。ユーザーの一覧は組み込みのadminを置き換えるため、最初の項目で管理者を残します。すでに管理者が記載されている場合は省いてください。古いバージョンでは最後の設定が無視され、全ユーザーに書き込みが許可されます。</translation>
    </message>
    <message>
        <source>1. Enable System Console &gt; Integrations &gt; Bot Accounts. If the console is read-only, set EnableBotAccountCreation in config.json on every node and reload the configuration.
2. In a team, add the bot &quot;rollcall&quot; under Integrations &gt; Bot Accounts and copy its token.
3. %1
Or, after step 1 and mmctl auth login:</source>
        <translation>1. System Console &gt; Integrations &gt; Bot Accounts を有効にします。コンソールが読み取り専用の場合は、各ノードの config.json で EnableBotAccountCreation を設定し、設定を再読み込みします。
2. チームの Integrations &gt; Bot Accounts でボット「rollcall」を追加し、トークンをコピーします。
3. %1
または、手順 1 と mmctl auth login の後に:</translation>
    </message>
    <message>
        <source>Or run this on the container&apos;s host:</source>
        <translation>または、コンテナのホストで次を実行します:</translation>
    </message>
    <message>
        <source>1. Enable System Console &gt; Integrations &gt; Bot Accounts.
2. In a team, add the bot &quot;rollcall&quot; under Integrations &gt; Bot Accounts and copy its token.
3. %1
Or, after step 1 and mmctl auth login:</source>
        <translation>1. System Console &gt; Integrations &gt; Bot Accounts を有効にします。
2. チームの Integrations &gt; Bot Accounts でボット「rollcall」を追加し、トークンをコピーします。
3. %1
または、手順 1 と mmctl auth login の後に:</translation>
    </message>
    <message>
        <source>Add the account to the Viewer role in System Console &gt; User Management &gt; Delegated Granular Administration (System Roles before version 10). This needs an Enterprise licence; without one, give it the role System Admin.</source>
        <translation>システムコンソール &gt; ユーザー管理 &gt; Delegated Granular Administration（バージョン10より前はシステムロール）で、アカウントをViewerロールに追加します。Enterpriseライセンスが必要です。ない場合はSystem Adminロールを付与します。</translation>
    </message>
    <message>
        <source>Every ten minutes, and when posting is in doubt, the token&apos;s account posts a message with a small file and deletes it. Mattermost keeps deleted ones: about 144 of each a day.
1. In a team, choose Invite People, and add that account, such as the bot &quot;rollcall&quot;.
2. Create a public channel for it. Enter both names as they appear in the channel&apos;s address.</source>
        <translation>10分ごと、および投稿の失敗が疑われるときに、トークンのアカウントが小さなファイル付きのメッセージを投稿して削除します。Mattermostは削除済みのものを保持します（それぞれ1日約144件）。
1. チームで Invite People を選び、そのアカウント（ボット「rollcall」など）を追加します。
2. 公開チャンネルを作成します。両方の名前をチャンネルのアドレスのとおりに入力します。</translation>
    </message>
    <message>
        <source>Give the account the role System Admin. Without a licence there is no read-only role, so guard its token like an administrator&apos;s password.</source>
        <translation>アカウントにSystem Adminロールを付与します。ライセンスがないと読み取り専用ロールは使えないため、トークンは管理者のパスワードと同様に保護してください。</translation>
    </message>
    <message>
        <source>Health checks need no token. With one, Rollcall also reads the settings, plugins and log. This server has no licence, so only a System Admin&apos;s token works.</source>
        <translation>ヘルスチェックにトークンは不要です。トークンがあれば、Rollcallは設定、プラグイン、ログも読み取ります。このサーバーにはライセンスがないため、System Adminのトークンのみ使えます。</translation>
    </message>
    <message>
        <source>In deployment.toml, add a [[synapse_handlers]] entry with a name and the class org.wso2.micro.integrator.observability.metric.handler.MetricHandler. Restart the server with -DenablePrometheusApi=true. Then open port 9201 to this computer.</source>
        <translation>deployment.toml に、名前とクラス org.wso2.micro.integrator.observability.metric.handler.MetricHandler を指定した [[synapse_handlers]] を追加します。-DenablePrometheusApi=true を付けてサーバーを再起動し、このコンピューターにポート 9201 を開放してください。</translation>
    </message>
    <message>
        <source>On each node, add this computer&apos;s address to gitlab_rails[&apos;monitoring_whitelist&apos;] in gitlab.rb, keep 127.0.0.0/8 in that list, and run gitlab-ctl reconfigure.</source>
        <translation>各ノードで gitlab.rb の gitlab_rails[&apos;monitoring_whitelist&apos;] にこのコンピューターのアドレスを追加し、127.0.0.0/8 は残したまま gitlab-ctl reconfigure を実行してください。</translation>
    </message>
    <message>
        <source>On each node, add this computer&apos;s address to gitlab_rails[&apos;monitoring_whitelist&apos;] in gitlab.rb, keep 127.0.0.0/8 in that list, and run gitlab-ctl reconfigure. If metrics are off, turn them on in Admin &gt; Settings &gt; Metrics and profiling, and restart GitLab.</source>
        <translation>各ノードで gitlab.rb の gitlab_rails[&apos;monitoring_whitelist&apos;] にこのコンピューターのアドレスを追加し、127.0.0.0/8 は残したまま gitlab-ctl reconfigure を実行してください。メトリクスが無効な場合は Admin &gt; Settings &gt; Metrics and profiling で有効にし、GitLab を再起動します。</translation>
    </message>
    <message>
        <source>Turn them on in System Console &gt; Environment &gt; Performance Monitoring. This needs an Entry or Enterprise licence. Then open their port on every node, but only to this computer, because it asks for no login.</source>
        <translation>System Console &gt; Environment &gt; Performance Monitoring で有効にしてください。Entry または Enterprise ライセンスが必要です。次に各ノードでポートを開放します。認証がないため、このコンピューターだけに許可してください。</translation>
    </message>
</context>
<context>
    <name>AccessLogForm</name>
    <message>
        <source>Agree and Test</source>
        <translation>同意してテスト</translation>
    </message>
    <message>
        <source>The log is on this computer</source>
        <translation>ログはこのコンピューターにある</translation>
    </message>
    <message>
        <source>Optional: Rollcall looks for it</source>
        <translation>任意: Rollcallが探します</translation>
    </message>
    <message>
        <source>Rollcall counts the requests in the log of nginx, HAProxy, Apache or Caddy. It keeps no address, name or query.</source>
        <translation>Rollcallはnginx、HAProxy、Apache、Caddyのログのリクエストを数えます。アドレス、名前、クエリは保存しません。</translation>
    </message>
    <message>
        <source>Public address</source>
        <translation>公開アドレス</translation>
    </message>
    <message>
        <source>The address that users open. If there is a token, it is sent there too.</source>
        <translation>ユーザーが開くアドレスです。トークンがある場合は、ここにも送信されます。</translation>
    </message>
    <message>
        <source>Proxy&apos;s login</source>
        <translation>プロキシのログイン</translation>
    </message>
    <message>
        <source>Log file</source>
        <translation>ログファイル</translation>
    </message>
    <message>
        <source>Container</source>
        <translation>コンテナー</translation>
    </message>
    <message>
        <source>Read-only commands, run over ssh, if need be with sudo</source>
        <translation>sshで実行する読み取り専用コマンド（必要ならsudo）</translation>
    </message>
    <message>
        <source>Enter the full path of a log that you may read. That usually takes the group adm.</source>
        <translation>読み取り可能なログのフルパスを入力してください。通常はadmグループが必要です。</translation>
    </message>
    <message>
        <source>Enter something like %1</source>
        <translation>%1 のように入力してください</translation>
    </message>
</context>
<context>
    <name>Accessibility</name>
    <message>
        <source>%1: from %2 to %3</source>
        <translation>%1: %2 から %3 まで</translation>
    </message>
    <message>
        <source>No values</source>
        <translation>値なし</translation>
    </message>
    <message>
        <source>Chosen: %1</source>
        <translation>選択中: %1</translation>
    </message>
</context>
<context>
    <name>AnswerFetch</name>
    <message>
        <source>It did not answer in time.</source>
        <translation>時間内に応答がありませんでした。</translation>
    </message>
    <message>
        <source>ssh cannot be started on this computer.</source>
        <translation>このコンピューターで ssh を起動できません。</translation>
    </message>
    <message>
        <source>You have not agreed to that command yet. The board offers to review it.</source>
        <translation>このコマンドにはまだ同意していません。ボードで確認できます。</translation>
    </message>
    <message>
        <source>Its answer is too large.</source>
        <translation>応答が大きすぎます。</translation>
    </message>
    <message>
        <source>The transfer was cut off.</source>
        <translation>転送が中断されました。</translation>
    </message>
    <message>
        <source>They cannot be saved on this computer: %1</source>
        <translation>このコンピューターに保存できません: %1</translation>
    </message>
</context>
<context>
    <name>Application</name>
    <message>
        <source>The built-in cluster cannot be started</source>
        <translation>内蔵クラスターを起動できません</translation>
    </message>
    <message>
        <source>This is a demonstration. Break something in the Faults menu, or try another product there.</source>
        <translation>これはデモです。「障害」メニューで障害を起こしたり、別の製品を試したりできます。</translation>
    </message>
    <message>
        <source>The built-in cluster is closed.</source>
        <translation>内蔵クラスターは閉じています。</translation>
    </message>
    <message>
        <source>Not reopened</source>
        <translation>再度開かなかったファイル</translation>
    </message>
    <message>
        <source>Rollcall stopped unexpectedly while it was opening these files. To try again, open them from the File menu.</source>
        <translation>これらのファイルを開いている途中でRollcallが予期せず終了しました。再試行するには「ファイル」メニューから開いてください。</translation>
    </message>
    <message>
        <source>All Products in One</source>
        <translation>全製品の混在構成</translation>
    </message>
    <message>
        <source>Restart As</source>
        <translation>切り替えて再起動</translation>
    </message>
    <message>
        <source>Restarts the built-in cluster as another product or version</source>
        <translation>内蔵クラスターを別の製品またはバージョンとして再起動します</translation>
    </message>
    <message>
        <source>Mend Everything</source>
        <translation>すべて復旧</translation>
    </message>
    <message>
        <source>Removes every fault from the built-in cluster</source>
        <translation>内蔵クラスターの障害をすべて解除します</translation>
    </message>
    <message>
        <source>F&amp;aults</source>
        <translation>障害(&amp;A)</translation>
    </message>
    <message>
        <source>The fault cannot be started</source>
        <translation>障害を発生させることができません</translation>
    </message>
    <message>
        <source>All Nodes</source>
        <translation>すべてのノード</translation>
    </message>
    <message>
        <source>This is a demonstration. Break something in the Faults menu, or rehearse an upgrade in the Guide.</source>
        <translation>これはデモです。「障害」メニューで何かを壊したり、ガイドでアップグレードを練習したりできます。</translation>
    </message>
    <message>
        <source>One Free Mattermost Server</source>
        <translation>無償版Mattermostサーバー1台</translation>
    </message>
    <message>
        <source>GitLab with Gitaly and Sidekiq</source>
        <translation>GitalyとSidekiqを含むGitLab</translation>
    </message>
</context>
<context>
    <name>BeliefMatrix</name>
    <message>
        <source>%1 itself</source>
        <translation>%1自身</translation>
    </message>
    <message>
        <source>%1 by its API</source>
        <translation>%1（API）</translation>
    </message>
    <message>
        <source>%1 by gossip</source>
        <translation>%1（ゴシップ）</translation>
    </message>
    <message>
        <source>%1, by its API, %2 ago</source>
        <translation>%1（API、%2前）</translation>
    </message>
    <message>
        <source>%1, by gossip, %2 ago</source>
        <translation>%1（ゴシップ、%2前）</translation>
    </message>
    <message>
        <source>%1 and not heard since</source>
        <translation>%1。以降は応答がありません</translation>
    </message>
    <message>
        <source>the two differ</source>
        <translation>両者は一致しません</translation>
    </message>
    <message>
        <source>Its list is %1 old. It could not be read since then.</source>
        <translation>リストは%1前のものです。以降は取得できていません。</translation>
    </message>
    <message>
        <source>Its list is not known.</source>
        <translation>リストは不明です。</translation>
    </message>
    <message>
        <source>not in the cluster file</source>
        <translation>クラスターファイルに未登録</translation>
    </message>
    <message>
        <source>itself</source>
        <translation>自身</translation>
    </message>
    <message>
        <source>API: %1, gossip: %2</source>
        <translation>API: %1、ゴシップ: %2</translation>
    </message>
    <message>
        <source>%1 (old)</source>
        <translation>%1（古い情報）</translation>
    </message>
    <message>
        <source>row sees column</source>
        <translation>行が列を認識</translation>
    </message>
</context>
<context>
    <name>BoardCaptions</name>
    <message numerus="yes">
        <source>%n cluster(s)</source>
        <translation>
            <numerusform>%n クラスター</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n healthy node(s)</source>
        <translation>
            <numerusform>正常なノード %n 台</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n ノード</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n need(s) attention</source>
        <translation>
            <numerusform>要確認 %n 件</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>BundleComparison</name>
    <message>
        <source>It has no version or configuration of any node. Choose a bundle or a support packet.</source>
        <translation>ノードのバージョンも設定も含まれていません。バンドルかサポートパケットを選択してください。</translation>
    </message>
    <message>
        <source>%1 (before)</source>
        <translation>%1（変更前）</translation>
    </message>
    <message>
        <source>%1 (after)</source>
        <translation>%1（変更後）</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>変更前</translation>
    </message>
    <message>
        <source>After</source>
        <translation>変更後</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>%1, different</source>
        <translation>%1、相違あり</translation>
    </message>
    <message>
        <source>Nothing could be compared</source>
        <translation>何も比較できませんでした</translation>
    </message>
    <message>
        <source>No differences in what could be read from %1.</source>
        <translation>%1から読み取れた範囲に差分はありません。</translation>
    </message>
    <message>
        <source>Cannot read %1</source>
        <translation>%1を読み取れません</translation>
    </message>
    <message>
        <source>Not read in %1: %2</source>
        <translation>%1内の読み取れなかったもの: %2</translation>
    </message>
</context>
<context>
    <name>CanaryForm</name>
    <message>
        <source>Team</source>
        <translation>チーム</translation>
    </message>
    <message>
        <source>Its name, or the address of the channel</source>
        <translation>名前、またはチャンネルのアドレス</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>チャンネル</translation>
    </message>
    <message>
        <source>The Same as Commands</source>
        <translation>コマンドで行う場合</translation>
    </message>
    <message>
        <source>Enter the team and the channel.</source>
        <translation>チームとチャンネルを入力してください。</translation>
    </message>
</context>
<context>
    <name>ClusterChange</name>
    <message>
        <source>The cluster file has changed meanwhile. Close this row and open it again.</source>
        <translation>クラスターファイルが変更されました。この行を閉じて開き直してください。</translation>
    </message>
</context>
<context>
    <name>ClusterFile</name>
    <message>
        <source>not saved, because it could not be read again: %1</source>
        <translation>再読み込みできない内容のため、保存しませんでした: %1</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>書き込めません: %1</translation>
    </message>
    <message>
        <source>an object with caFile, pin, clientCertificate or clientKey</source>
        <translation>caFile、pin、clientCertificate、clientKeyのいずれかを持つオブジェクト</translation>
    </message>
    <message>
        <source>&quot;sha256//&quot; and the base64 of the 32 bytes of a public key&apos;s SHA-256</source>
        <translation>&quot;sha256//&quot;に公開鍵のSHA-256（32バイト）のbase64を続けた値</translation>
    </message>
    <message>
        <source>a path that begins with /</source>
        <translation>/で始まるパス</translation>
    </message>
    <message>
        <source>an object such as { &quot;port&quot;: 8074, &quot;key&quot;: secret reference }, or false</source>
        <translation>{ &quot;port&quot;: 8074, &quot;key&quot;: シークレット参照 }のようなオブジェクトまたはfalse</translation>
    </message>
    <message>
        <source>the gossip label: text of 1 to 255 bytes</source>
        <translation>ゴシップラベル（1～255バイトの文字列）</translation>
    </message>
    <message>
        <source>an object such as { &quot;kind&quot;: &quot;tarball&quot;, &quot;service&quot;: &quot;mattermost&quot; }</source>
        <translation>{ &quot;kind&quot;: &quot;tarball&quot;, &quot;service&quot;: &quot;mattermost&quot; }のようなオブジェクト</translation>
    </message>
    <message>
        <source>an absolute path on the node</source>
        <translation>ノード上の絶対パス</translation>
    </message>
    <message>
        <source>the name of a service or a container</source>
        <translation>サービス名またはコンテナー名</translation>
    </message>
    <message>
        <source>an object with raw, minute or hour</source>
        <translation>raw、minute、hourのいずれかを持つオブジェクト</translation>
    </message>
    <message>
        <source>expected raw to be no longer than minute, and minute no longer than hour</source>
        <translation>rawはminute以下、minuteはhour以下にしてください</translation>
    </message>
    <message>
        <source>expected a code such as clock.skew</source>
        <translation>clock.skewのようなコードが必要です</translation>
    </message>
    <message>
        <source>unknown code; the nearest known one is %1</source>
        <translation>不明なコードです。最も近いコードは%1です</translation>
    </message>
    <message>
        <source>an object from code to info, warning or critical</source>
        <translation>コードにinfo、warning、criticalのいずれかを対応付けたオブジェクト</translation>
    </message>
    <message>
        <source>an object of thresholds</source>
        <translation>しきい値のオブジェクト</translation>
    </message>
    <message>
        <source>expected tlsCritical to be no longer than tlsWarning</source>
        <translation>tlsCriticalはtlsWarning以下にしてください</translation>
    </message>
    <message>
        <source>an object such as { &quot;term&quot;: TEXT, &quot;minimum&quot;: 1 }</source>
        <translation>{ &quot;term&quot;: 文字列, &quot;minimum&quot;: 1 }のようなオブジェクト</translation>
    </message>
    <message>
        <source>a text to search for</source>
        <translation>検索する文字列</translation>
    </message>
    <message>
        <source>an object { &quot;team&quot;: NAME, &quot;channel&quot;: NAME }</source>
        <translation>オブジェクト{ &quot;team&quot;: 名前, &quot;channel&quot;: 名前 }</translation>
    </message>
    <message>
        <source>the name of a team</source>
        <translation>チーム名</translation>
    </message>
    <message>
        <source>the name of a channel</source>
        <translation>チャンネル名</translation>
    </message>
    <message>
        <source>clientKey needs clientCertificate beside it</source>
        <translation>clientKeyにはclientCertificateの指定も必要です</translation>
    </message>
    <message>
        <source>an object { &quot;url&quot;: URL, &quot;token&quot;: secret reference }</source>
        <translation>オブジェクト { &quot;url&quot;: URL, &quot;token&quot;: シークレット参照 }</translation>
    </message>
    <message>
        <source>expected token or login, not both</source>
        <translation>token と login はどちらか一方だけ指定してください</translation>
    </message>
    <message>
        <source>an object with proxy or database; each node has its own ssh</source>
        <translation>proxy または database を持つオブジェクト (ノードの ssh は各ノードに指定)</translation>
    </message>
    <message>
        <source>user@host, a host of the ssh configuration, or true for the host of url</source>
        <translation>user@host、ssh設定のホスト、またはtrue（urlのホストを使用）</translation>
    </message>
    <message>
        <source>expected user@host: ssh cannot use the host of url</source>
        <translation>urlのホストはsshで使えないため、user@hostが必要です</translation>
    </message>
    <message>
        <source>a node: an object with name and url</source>
        <translation>ノード（nameとurlを持つオブジェクト）</translation>
    </message>
    <message>
        <source>host:port, with a port from 1 to 65535</source>
        <translation>host:port（ポートは1～65535）</translation>
    </message>
    <message>
        <source>the node&apos;s instance label in Prometheus</source>
        <translation>Prometheus でのノードの instance ラベル</translation>
    </message>
    <message>
        <source>a list of nodes</source>
        <translation>ノードのリスト</translation>
    </message>
    <message>
        <source>expected at least one node</source>
        <translation>ノードが1台以上必要です</translation>
    </message>
    <message>
        <source>expected a name that no other node has</source>
        <translation>他のノードと重複しない名前が必要です</translation>
    </message>
    <message>
        <source>expected another name: beside a publicUrl, &quot;proxy&quot; means the proxy</source>
        <translation>別の名前にしてください。publicUrlがある場合、&quot;proxy&quot;はプロキシを指します</translation>
    </message>
    <message>
        <source>expected another address than that of %1</source>
        <translation>%1とは異なるアドレスが必要です</translation>
    </message>
    <message>
        <source>the number %1</source>
        <translation>数値%1</translation>
    </message>
    <message>
        <source>the file has schema %1, this version reads schema %2</source>
        <translation>ファイルのスキーマは%1ですが、このバージョンが対応するスキーマは%2です</translation>
    </message>
    <message>
        <source>system, none, or an http:// or socks5h:// URL of host and port, without credentials</source>
        <translation>system、none、またはホストとポートからなるhttp://かsocks5h://のURL（認証情報なし）</translation>
    </message>
    <message>
        <source>larger than 8 MiB; this is no cluster file</source>
        <translation>8 MiBを超えています。クラスターファイルではありません</translation>
    </message>
    <message>
        <source>encoded as UTF-16; save it as UTF-8</source>
        <translation>文字コードがUTF-16です。UTF-8で保存してください</translation>
    </message>
    <message>
        <source>a NUL byte; this is no text file</source>
        <translation>NULバイトがあります。テキストファイルではありません</translation>
    </message>
    <message>
        <source>not UTF-8; save the file as UTF-8</source>
        <translation>UTF-8ではありません。UTF-8で保存してください</translation>
    </message>
    <message>
        <source>%1: at least %2 more</source>
        <translation>%1: ほか%2件以上</translation>
    </message>
    <message>
        <source>a URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>this key stands here already</source>
        <translation>キーが重複しています</translation>
    </message>
    <message>
        <source>not JSON: %1</source>
        <translation>JSONではありません: %1</translation>
    </message>
    <message>
        <source>a probe: an object with name, and node or url</source>
        <translation>プローブ（nameと、nodeまたはurlを持つオブジェクト）</translation>
    </message>
    <message>
        <source>a type such as application/json</source>
        <translation>application/jsonのようなタイプ</translation>
    </message>
    <message>
        <source>a JSON path that begins with $</source>
        <translation>$で始まるJSONパス</translation>
    </message>
    <message>
        <source>a probe of kind %1 has no such key; it belongs to %2</source>
        <translation>種類が%1のプローブでは使えません。%2用のキーです</translation>
    </message>
    <message>
        <source> and </source>
        <translation> と </translation>
    </message>
    <message>
        <source>expected node or url, not both</source>
        <translation>nodeとurlはどちらか一方だけ指定してください</translation>
    </message>
    <message>
        <source>expected node or url: what to probe</source>
        <translation>プローブの対象としてnodeまたはurlが必要です</translation>
    </message>
    <message>
        <source>the name of a node</source>
        <translation>ノード名</translation>
    </message>
    <message>
        <source>expected the name of a node of this file</source>
        <translation>このファイルにあるノードの名前が必要です</translation>
    </message>
    <message>
        <source>this node&apos;s url is tcp://…; give the probe a url, or make its kind tcp</source>
        <translation>このノードのurlはtcp://…です。プローブにurlを指定するか、kindをtcpにしてください</translation>
    </message>
    <message>
        <source>a list of paths</source>
        <translation>パスのリスト</translation>
    </message>
    <message>
        <source>an object from header name to text or secret reference</source>
        <translation>ヘッダー名に文字列またはシークレット参照を対応付けたオブジェクト</translation>
    </message>
    <message>
        <source>expected the name of an HTTP header</source>
        <translation>HTTPヘッダー名が必要です</translation>
    </message>
    <message>
        <source>this header stands here already</source>
        <translation>ヘッダーが重複しています</translation>
    </message>
    <message>
        <source>text or a secret reference</source>
        <translation>文字列またはシークレット参照</translation>
    </message>
    <message>
        <source>expected a token in the cluster or its node; none is given</source>
        <translation>クラスターまたはノードにtokenが必要ですが、指定されていません</translation>
    </message>
    <message>
        <source>expected a login in the cluster or its node; none is given</source>
        <translation>クラスターまたはノードにloginが必要ですが、指定されていません</translation>
    </message>
    <message>
        <source>expected none: credentials go to the nodes and the proxy only, and this url is neither</source>
        <translation>noneにしてください。認証情報の送信先はノードとプロキシに限られ、このurlはどちらでもありません</translation>
    </message>
    <message>
        <source>a list such as [200, &quot;300-399&quot;]</source>
        <translation>[200, &quot;300-399&quot;]のようなリスト</translation>
    </message>
    <message>
        <source>expected at least one code or range</source>
        <translation>コードまたは範囲が1つ以上必要です</translation>
    </message>
    <message>
        <source>expected a code from 100 to 599, or a range such as &quot;200-299&quot;</source>
        <translation>100～599のコード、または&quot;200-299&quot;のような範囲が必要です</translation>
    </message>
    <message>
        <source>the text that the answer contains, not empty</source>
        <translation>応答に含まれる文字列（空は不可）</translation>
    </message>
    <message>
        <source>an object such as { &quot;$.status&quot;: &quot;ok&quot; }</source>
        <translation>{ &quot;$.status&quot;: &quot;ok&quot; }のようなオブジェクト</translation>
    </message>
    <message>
        <source>expected at least one path and value</source>
        <translation>パスと値が1組以上必要です</translation>
    </message>
    <message>
        <source>expected a JSON path that begins with $</source>
        <translation>$で始まるJSONパスが必要です</translation>
    </message>
    <message>
        <source>text, a number, true, false or null</source>
        <translation>文字列、数値、true、false、nullのいずれか</translation>
    </message>
    <message>
        <source>the name of a metric</source>
        <translation>メトリクス名</translation>
    </message>
    <message>
        <source>expected a metric beside warn and critical</source>
        <translation>warnとcriticalにはmetricの指定も必要です</translation>
    </message>
    <message>
        <source>a list of probes</source>
        <translation>プローブのリスト</translation>
    </message>
    <message>
        <source>expected a name that no other probe of this node has</source>
        <translation>このノードの他のプローブと重複しない名前が必要です</translation>
    </message>
    <message>
        <source>expected %1</source>
        <translation>%1が必要です</translation>
    </message>
    <message>
        <source>an http:// or https:// URL</source>
        <translation>http://かhttps://のURL</translation>
    </message>
    <message>
        <source>an http:// or https:// URL, or tcp://host:port</source>
        <translation>http://かhttps://のURL、またはtcp://host:port</translation>
    </message>
    <message>
        <source>%1 without user or password; credentials go into token or login</source>
        <translation>ユーザーとパスワードを含まない%1（認証情報はtokenまたはloginに指定）</translation>
    </message>
    <message>
        <source>%1; tcp:// is for the product generic</source>
        <translation>%1（tcp://は製品generic専用）</translation>
    </message>
    <message>
        <source>%1 without a fragment (#)</source>
        <translation>フラグメント（#）を含まない%1</translation>
    </message>
    <message>
        <source>%1 without a query (?)</source>
        <translation>クエリ（?）を含まない%1</translation>
    </message>
    <message>
        <source>a number</source>
        <translation>数値</translation>
    </message>
    <message>
        <source>text</source>
        <translation>文字列</translation>
    </message>
    <message>
        <source>a list</source>
        <translation>リスト</translation>
    </message>
    <message>
        <source>an object</source>
        <translation>オブジェクト</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>値なし</translation>
    </message>
    <message>
        <source>expected %1, found %2</source>
        <translation>%1が必要ですが、%2になっています</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1または%2</translation>
    </message>
    <message>
        <source>expected %1, without line breaks or control characters</source>
        <translation>改行や制御文字を含まない%1が必要です</translation>
    </message>
    <message>
        <source>a whole number from %1 to %2</source>
        <translation>%1～%2の整数</translation>
    </message>
    <message>
        <source>a number from %1 to %2</source>
        <translation>%1～%2の数値</translation>
    </message>
    <message>
        <source>a duration such as &quot;15s&quot;</source>
        <translation>&quot;15s&quot;のような時間</translation>
    </message>
    <message>
        <source>expected a duration from %1 to %2</source>
        <translation>%1～%2の時間を指定してください</translation>
    </message>
    <message>
        <source>a secret reference: { &quot;keychain&quot;: NAME }, { &quot;env&quot;: VARIABLE } or { &quot;file&quot;: PATH }</source>
        <translation>シークレット参照（{ &quot;keychain&quot;: 名前 }、{ &quot;env&quot;: 変数 }、{ &quot;file&quot;: パス }のいずれか）</translation>
    </message>
    <message>
        <source>expected %1; a text here would be a secret in the file</source>
        <translation>%1が必要です。文字列を直接書くと、シークレットがファイルに残ってしまいます</translation>
    </message>
    <message>
        <source>expected exactly one of keychain, env or file</source>
        <translation>keychain、env、fileのいずれか1つだけを指定してください</translation>
    </message>
    <message>
        <source>the name of a keychain entry</source>
        <translation>キーチェーン項目の名前</translation>
    </message>
    <message>
        <source>the name of an environment variable (letters, digits and _)</source>
        <translation>環境変数名（英数字と_）</translation>
    </message>
    <message>
        <source>the path of a file</source>
        <translation>ファイルのパス</translation>
    </message>
    <message>
        <source>this key is required</source>
        <translation>このキーは必須です</translation>
    </message>
    <message>
        <source>unknown key; known here: %1</source>
        <translation>不明なキーです。使用できるキー: %1</translation>
    </message>
    <message>
        <source>unknown key; the nearest known one is %1</source>
        <translation>不明なキーです。最も近いキーは%1です</translation>
    </message>
    <message>
        <source>the file is empty; expected {</source>
        <translation>ファイルが空です。「{」が必要です</translation>
    </message>
    <message>
        <source>nothing may follow the end of the document</source>
        <translation>ドキュメントの終端より後には何も記述できません</translation>
    </message>
    <message>
        <source>expected , or }</source>
        <translation>「,」または「}」が必要です</translation>
    </message>
    <message>
        <source>expected , or ]</source>
        <translation>「,」または「]」が必要です</translation>
    </message>
    <message>
        <source>no comma may stand before the end of a list</source>
        <translation>リストの末尾にカンマは置けません</translation>
    </message>
    <message>
        <source>expected a key in double quotes</source>
        <translation>二重引用符で囲んだキーが必要です</translation>
    </message>
    <message>
        <source>expected : after the key</source>
        <translation>キーの後に「:」が必要です</translation>
    </message>
    <message>
        <source>expected a value</source>
        <translation>値が必要です</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>ネストが深すぎます</translation>
    </message>
    <message>
        <source>expected a value; text stands in double quotes</source>
        <translation>値が必要です。文字列は二重引用符で囲んでください</translation>
    </message>
    <message>
        <source>half of a character (an unpaired surrogate)</source>
        <translation>文字が不完全です（対になっていないサロゲート）</translation>
    </message>
    <message>
        <source>a line break, tab or control character inside a text; write it as \n, \t or \u…</source>
        <translation>文字列に改行、タブ、または制御文字があります。\n、\t、\u…の形式で記述してください</translation>
    </message>
    <message>
        <source>this text has no closing quote</source>
        <translation>文字列を閉じる引用符がありません</translation>
    </message>
    <message>
        <source>expected a character after \</source>
        <translation>\の後に文字が必要です</translation>
    </message>
    <message>
        <source>unknown escape; known are \&quot; \\ \/ \b \f \n \r \t \u0000</source>
        <translation>不明なエスケープです。使用可能: \&quot; \\ \/ \b \f \n \r \t \u0000</translation>
    </message>
    <message>
        <source>expected four hexadecimal digits after \u</source>
        <translation>\uの後に4桁の16進数が必要です</translation>
    </message>
    <message>
        <source>a number must not begin with 0</source>
        <translation>数値の先頭に0は付けられません</translation>
    </message>
    <message>
        <source>not a number</source>
        <translation>数値ではありません</translation>
    </message>
    <message>
        <source>the file ends too early: %1</source>
        <translation>ファイルが途中で終わっています: %1</translation>
    </message>
    <message>
        <source>%1; JSON has no comments</source>
        <translation>%1。JSONにコメントは書けません</translation>
    </message>
    <message>
        <source>%1; expected a cluster file</source>
        <translation>%1。クラスターファイルを指定してください</translation>
    </message>
    <message>
        <source>expected no canary with more than %1 nodes</source>
        <translation>ノードが%1台を超える場合、カナリアは使えません</translation>
    </message>
    <message>
        <source>expected at most %1 paths</source>
        <translation>パスは%1個までです</translation>
    </message>
    <message>
        <source>expected at most %1 headers</source>
        <translation>ヘッダーは%1個までです</translation>
    </message>
    <message>
        <source>expected at most %1 items, found %2</source>
        <translation>項目は%1個までですが、%2個あります</translation>
    </message>
    <message>
        <source>more than a million values; this is no cluster file</source>
        <translation>値が100万個を超えています。クラスターファイルではありません</translation>
    </message>
    <message>
        <source>not saved, because two nodes have the same address</source>
        <translation>2つのノードのアドレスが同じため、保存しませんでした</translation>
    </message>
    <message>
        <source>a name of 1 to 200 characters</source>
        <translation>名前（1～200文字）</translation>
    </message>
    <message>
        <source>%1; found %2</source>
        <translation>%1。%2があります</translation>
    </message>
    <message>
        <source>The unknown code %1 in rules.severity is ignored.</source>
        <translation>rules.severityの不明なコード%1は無視されます。</translation>
    </message>
    <message>
        <source>The unknown code %1 in rules.severity is ignored. The nearest known one is %2.</source>
        <translation>rules.severityの不明なコード%1は無視されます。最も近いコードは%2です。</translation>
    </message>
    <message>
        <source>%1 has the same address as %2, so only %2 is watched. Correct or remove %1 in the cluster file.</source>
        <translation>%1は%2と同じアドレスのため、%2のみを監視します。クラスターファイルで%1を修正または削除してください。</translation>
    </message>
    <message>
        <source>The probe %1 does not run, because it needs the credentials of %2.</source>
        <translation>プローブ%1は%2の認証情報が必要なため、実行されません。</translation>
    </message>
    <message>
        <source>Further warnings about the cluster file: %1.</source>
        <translation>クラスターファイルに関する警告がほかに%1件あります。</translation>
    </message>
    <message>
        <source>1 to 300 characters without a semicolon</source>
        <translation>セミコロンを含まない 1～300 文字</translation>
    </message>
    <message>
        <source>an object such as { &quot;kind&quot;: &quot;haproxy&quot; }</source>
        <translation>{ &quot;kind&quot;: &quot;haproxy&quot; } のようなオブジェクト</translation>
    </message>
    <message>
        <source>%1 has no such setting; check proxy.kind</source>
        <translation>%1 にこの設定はありません。proxy.kind を確認してください</translation>
    </message>
    <message>
        <source>an object such as { &quot;name&quot;: &quot;mattermost&quot; }</source>
        <translation>{ &quot;name&quot;: &quot;mattermost&quot; } のようなオブジェクト</translation>
    </message>
    <message>
        <source>the name of a database</source>
        <translation>データベース名</translation>
    </message>
    <message>
        <source>expected an http or https URL, with the kind haproxy and a publicUrl</source>
        <translation>http または https の URL と、種類 haproxy および publicUrl が必要です</translation>
    </message>
    <message>
        <source>an object with name and host</source>
        <translation>name と host を持つオブジェクト</translation>
    </message>
    <message>
        <source>one host name or address, without a port</source>
        <translation>ポートを含まないホスト名またはアドレス 1 つ</translation>
    </message>
    <message>
        <source>expected a name that no node, proxy or other server has</source>
        <translation>ノード、プロキシ、他のサーバーと重複しない名前が必要です</translation>
    </message>
    <message>
        <source>expected a host and port that no other server has</source>
        <translation>他のサーバーと重複しないホストとポートが必要です</translation>
    </message>
    <message>
        <source>pin does not work with PostgreSQL; give its certificate or CA as caFile</source>
        <translation>pin は PostgreSQL では使えません。証明書または CA を caFile に指定してください</translation>
    </message>
    <message>
        <source>a list of at most 32 servers</source>
        <translation>最大 32 台のサーバーのリスト</translation>
    </message>
    <message>
        <source>an object { &quot;user&quot;: NAME, &quot;password&quot;: secret reference }</source>
        <translation>オブジェクト{ &quot;user&quot;: 名前, &quot;password&quot;: シークレット参照 }</translation>
    </message>
    <message>
        <source>a user name</source>
        <translation>ユーザー名</translation>
    </message>
    <message>
        <source>an object with context, namespace and selector</source>
        <translation>context、namespace、selector を持つオブジェクト</translation>
    </message>
    <message>
        <source>a name from kubectl config get-contexts</source>
        <translation>kubectl config get-contexts に表示される名前</translation>
    </message>
    <message>
        <source>a label selector such as app=mattermost</source>
        <translation>app=mattermost のようなラベルセレクター</translation>
    </message>
    <message>
        <source>a list of absolute paths on the node</source>
        <translation>ノード上の絶対パスのリスト</translation>
    </message>
    <message>
        <source>expected the kind docker with Compose files</source>
        <translation>Compose ファイルには種類 docker が必要です</translation>
    </message>
    <message>
        <source>expected no slot: only pods have one</source>
        <translation>slot は指定できません: Pod 専用です</translation>
    </message>
    <message>
        <source>an object such as { &quot;port&quot;: 8067, &quot;path&quot;: &quot;/metrics&quot; }, or false</source>
        <translation>{ &quot;port&quot;: 8067, &quot;path&quot;: &quot;/metrics&quot; }のようなオブジェクトまたはfalse</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名前</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>グループ</translation>
    </message>
    <message>
        <source>A customer or a region, if you watch many clusters</source>
        <translation>顧客や地域 (クラスターが多い場合)</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>環境</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>製品</translation>
    </message>
    <message>
        <source>Public URL</source>
        <translation>公開URL</translation>
    </message>
    <message>
        <source>The proxy, if there is one</source>
        <translation>プロキシ（ある場合）</translation>
    </message>
    <message>
        <source>Interval</source>
        <translation>間隔</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>タイムアウト</translation>
    </message>
    <message>
        <source>Retry after</source>
        <translation>再試行までの時間</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>トークン</translation>
    </message>
    <message>
        <source>HTTP proxy</source>
        <translation>HTTPプロキシ</translation>
    </message>
    <message>
        <source>system (default), none, http://… or socks5h://…</source>
        <translation>system（既定）、none、http://…、socks5h://…</translation>
    </message>
    <message>
        <source>Jump host</source>
        <translation>踏み台ホスト</translation>
    </message>
    <message>
        <source>user@host:port, or a host from your ssh configuration</source>
        <translation>user@host:portまたはssh設定のホスト</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>メトリクス</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>ゴシップ</translation>
    </message>
    <message>
        <source>Time to start up</source>
        <translation>起動猶予時間</translation>
    </message>
    <message>
        <source>User</source>
        <translation>ユーザー</translation>
    </message>
    <message>
        <source>For WSO2 and Portus</source>
        <translation>WSO2、Portus用</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>パスワード</translation>
    </message>
    <message>
        <source>CA file</source>
        <translation>CAファイル</translation>
    </message>
    <message>
        <source>Path of a PEM file</source>
        <translation>PEMファイルのパス</translation>
    </message>
    <message>
        <source>Pinned key</source>
        <translation>ピン留めした鍵</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>クライアント証明書</translation>
    </message>
    <message>
        <source>Client key</source>
        <translation>クライアント秘密鍵</translation>
    </message>
    <message>
        <source>Metrics port</source>
        <translation>メトリクスのポート</translation>
    </message>
    <message>
        <source>Metrics path</source>
        <translation>メトリクスのパス</translation>
    </message>
    <message>
        <source>Gossip port</source>
        <translation>ゴシップポート</translation>
    </message>
    <message>
        <source>Gossip key</source>
        <translation>ゴシップ鍵</translation>
    </message>
    <message>
        <source>Gossip label</source>
        <translation>ゴシップラベル</translation>
    </message>
    <message>
        <source>Installed as</source>
        <translation>インストール形式</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>フォルダー</translation>
    </message>
    <message>
        <source>Service or container</source>
        <translation>サービスまたはコンテナー</translation>
    </message>
    <message>
        <source>Owner of the files</source>
        <translation>ファイルの所有者</translation>
    </message>
    <message>
        <source>Group of the files</source>
        <translation>ファイルのグループ</translation>
    </message>
    <message>
        <source>Architecture</source>
        <translation>アーキテクチャ</translation>
    </message>
    <message>
        <source>Configuration kept in</source>
        <translation>設定の保存先</translation>
    </message>
    <message>
        <source>Compose files</source>
        <translation>Compose ファイル</translation>
    </message>
    <message>
        <source>Name of the database</source>
        <translation>データベース名</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>ホスト</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>ポート</translation>
    </message>
    <message>
        <source>ssh access</source>
        <translation>sshアクセス</translation>
    </message>
    <message>
        <source>Context</source>
        <translation>コンテキスト</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>名前空間</translation>
    </message>
    <message>
        <source>Selector</source>
        <translation>セレクター</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>プロトコル</translation>
    </message>
    <message>
        <source>Container</source>
        <translation>コンテナー</translation>
    </message>
    <message>
        <source>Number of pods</source>
        <translation>Pod の数</translation>
    </message>
    <message>
        <source>ssh to the proxy</source>
        <translation>プロキシへの ssh</translation>
    </message>
    <message>
        <source>ssh to the database</source>
        <translation>データベースへの ssh</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Keep every sample for</source>
        <translation>全サンプルの保持期間</translation>
    </message>
    <message>
        <source>Keep minute values for</source>
        <translation>1分値の保持期間</translation>
    </message>
    <message>
        <source>Keep hourly values for</source>
        <translation>1時間値の保持期間</translation>
    </message>
    <message>
        <source>Clock skew</source>
        <translation>時刻のずれ</translation>
    </message>
    <message>
        <source>Slow answer</source>
        <translation>応答遅延</translation>
    </message>
    <message>
        <source>Goroutine threshold</source>
        <translation>goroutineしきい値</translation>
    </message>
    <message>
        <source>Goroutines, times the median</source>
        <translation>goroutine（中央値の倍率）</translation>
    </message>
    <message>
        <source>Errors, times the median</source>
        <translation>エラー（中央値の倍率）</translation>
    </message>
    <message>
        <source>Certificate expiry: warning</source>
        <translation>証明書の期限: 警告</translation>
    </message>
    <message>
        <source>Certificate expiry: critical</source>
        <translation>証明書の期限: 重大</translation>
    </message>
    <message>
        <source>Slow delivery</source>
        <translation>配信遅延</translation>
    </message>
    <message>
        <source>Upgrade time limit</source>
        <translation>アップグレードの制限時間</translation>
    </message>
    <message>
        <source>Replica lag</source>
        <translation>レプリカの遅延</translation>
    </message>
    <message>
        <source>Severities, one per line</source>
        <translation>重大度（1行に1つ）</translation>
    </message>
    <message>
        <source>Team</source>
        <translation>チーム</translation>
    </message>
    <message>
        <source>Its name as in URLs</source>
        <translation>URLで使われる名前</translation>
    </message>
    <message>
        <source>Post test messages in</source>
        <translation>テストメッセージの投稿先</translation>
    </message>
    <message>
        <source>The channel&apos;s name as in URLs</source>
        <translation>URLで使われるチャンネル名</translation>
    </message>
    <message>
        <source>Same as the cluster</source>
        <translation>クラスターと同じ</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>ポートオフセット</translation>
    </message>
    <message>
        <source>Connect to</source>
        <translation>接続先</translation>
    </message>
    <message>
        <source>host:port, if different from the URL</source>
        <translation>host:port（URLと異なる場合）</translation>
    </message>
    <message>
        <source>Health token (GitLab)</source>
        <translation>ヘルストークン（GitLab）</translation>
    </message>
    <message>
        <source>user@host, or true for the URL&apos;s host</source>
        <translation>user@host（URLのホストを使う場合はtrue）</translation>
    </message>
    <message>
        <source>Instance in Prometheus</source>
        <translation>Prometheus のインスタンス</translation>
    </message>
    <message>
        <source>Found by address or name</source>
        <translation>アドレスまたは名前で検出</translation>
    </message>
    <message>
        <source>Name in the proxy</source>
        <translation>プロキシでの名前</translation>
    </message>
    <message>
        <source>Server name in HAProxy, target id in AWS</source>
        <translation>HAProxy のサーバー名、AWS のターゲット ID</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Instead of a node</source>
        <translation>ノードの代わりに指定</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>種類</translation>
    </message>
    <message>
        <source>Method</source>
        <translation>メソッド</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>パス</translation>
    </message>
    <message>
        <source>Paths to try on 404</source>
        <translation>404時に試すパス</translation>
    </message>
    <message>
        <source>Headers, one per line</source>
        <translation>ヘッダー（1行に1つ）</translation>
    </message>
    <message>
        <source>Credentials</source>
        <translation>認証情報</translation>
    </message>
    <message>
        <source>Status codes</source>
        <translation>ステータスコード</translation>
    </message>
    <message>
        <source>Content type</source>
        <translation>コンテンツタイプ</translation>
    </message>
    <message>
        <source>Body contains</source>
        <translation>本文に含む文字列</translation>
    </message>
    <message>
        <source>JSON values, one per line</source>
        <translation>JSON値（1行に1つ）</translation>
    </message>
    <message>
        <source>Path to components</source>
        <translation>コンポーネントのパス</translation>
    </message>
    <message>
        <source>Metric</source>
        <translation>メトリクス</translation>
    </message>
    <message>
        <source>Warning threshold</source>
        <translation>警告しきい値</translation>
    </message>
    <message>
        <source>Critical threshold</source>
        <translation>重大しきい値</translation>
    </message>
    <message>
        <source>None</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>Product default</source>
        <translation>製品の既定値</translation>
    </message>
    <message>
        <source>user@host, for running steps of the guide</source>
        <translation>user@host (ガイドのステップ実行用)</translation>
    </message>
    <message>
        <source>a name of small letters, digits and hyphens</source>
        <translation>小文字、数字、ハイフンからなる名前</translation>
    </message>
    <message>
        <source>the name of a user or a group</source>
        <translation>ユーザー名またはグループ名</translation>
    </message>
    <message>
        <source>user@host:port, or a host of the ssh configuration</source>
        <translation>user@host:portまたはssh設定のホスト</translation>
    </message>
    <message>
        <source>the path of a PEM file</source>
        <translation>PEMファイルのパス</translation>
    </message>
    <message>
        <source>expected true or false</source>
        <translation>true または false が必要です</translation>
    </message>
    <message>
        <source>Look for causes (true or false)</source>
        <translation>原因を調査（true または false）</translation>
    </message>
    <message>
        <source>a list of at most 20 entries</source>
        <translation>20 件以下のリスト</translation>
    </message>
    <message>
        <source>an e-mail address such as ops@example.com</source>
        <translation>ops@example.com のようなメールアドレス</translation>
    </message>
    <message>
        <source>an smtp:// or smtps:// URL without credentials</source>
        <translation>認証情報を含まない smtp:// または smtps:// の URL</translation>
    </message>
    <message>
        <source>e-mail needs &quot;from&quot; and at least one address in &quot;to&quot;</source>
        <translation>メールには &quot;from&quot; と、&quot;to&quot; に少なくとも一つのアドレスが必要です</translation>
    </message>
    <message>
        <source>an object with kind and url</source>
        <translation>kind と url を持つオブジェクト</translation>
    </message>
    <message>
        <source>this kind of channel does not take this key</source>
        <translation>この種類のチャンネルではこのキーを使えません</translation>
    </message>
    <message>
        <source>an object with url and interval</source>
        <translation>url と interval を持つオブジェクト</translation>
    </message>
    <message>
        <source>no certificate is verified without tls; add it</source>
        <translation>tls がないと証明書は検証されません。追加してください</translation>
    </message>
    <message>
        <source>Unit of QueryTimeLag</source>
        <translation>QueryTimeLag の単位</translation>
    </message>
    <message>
        <source>From the query</source>
        <translation>クエリから判定</translation>
    </message>
    <message>
        <source>Name in the certificate</source>
        <translation>証明書内の名前</translation>
    </message>
    <message>
        <source>this kind of channel needs &quot;%1&quot;</source>
        <translation>この種類のチャンネルには &quot;%1&quot; が必要です</translation>
    </message>
    <message>
        <source>an http:// or https:// URL without credentials</source>
        <translation>認証情報を含まない http:// または https:// の URL</translation>
    </message>
    <message>
        <source>a list with the IP address or application_name of each replica</source>
        <translation>各レプリカのIPアドレスまたはapplication_nameのリスト</translation>
    </message>
    <message>
        <source>Delayed replicas</source>
        <translation>遅延レプリカ</translation>
    </message>
    <message>
        <source>Part that it tests</source>
        <translation>テスト対象のコンポーネント</translation>
    </message>
    <message>
        <source>Log interval (or off)</source>
        <translation>ログの読み取り間隔（または off）</translation>
    </message>
    <message>
        <source>a cluster file must be JSON, not YAML or TOML</source>
        <translation>クラスターファイルはYAMLやTOMLではなくJSONで記述してください</translation>
    </message>
    <message>
        <source>an object with ssh and cluster</source>
        <translation>ssh と cluster を含むオブジェクト</translation>
    </message>
    <message>
        <source>Recorder</source>
        <translation>レコーダー</translation>
    </message>
    <message>
        <source>Cluster on the recorder</source>
        <translation>レコーダー上のクラスター</translation>
    </message>
    <message>
        <source>The name of its file there, without .json</source>
        <translation>レコーダー上のファイル名（.json を除く）</translation>
    </message>
    <message>
        <source>an absolute path on the proxy, an object with file or container, or false</source>
        <translation>プロキシ上の絶対パス、fileかcontainerを持つオブジェクト、またはfalse</translation>
    </message>
    <message>
        <source>expected a log on this computer or on the proxy, not both</source>
        <translation>ログはこのコンピューターかプロキシのどちらか一方だけ指定してください</translation>
    </message>
    <message>
        <source>the path of a log file</source>
        <translation>ログファイルのパス</translation>
    </message>
    <message>
        <source>an absolute path on the proxy</source>
        <translation>プロキシ上の絶対パス</translation>
    </message>
    <message>
        <source>a log format of nginx, Apache or HAProxy</source>
        <translation>nginx、Apache、HAProxyのログ形式</translation>
    </message>
    <message>
        <source>expected no role: nodes of the product %1 have none</source>
        <translation>製品が%1のノードにはroleを指定できません</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>ロール</translation>
    </message>
</context>
<context>
    <name>ClusterForms</name>
    <message>
        <source>None</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>Search users for</source>
        <translation>ユーザーの検索語</translation>
    </message>
    <message>
        <source>Users expected</source>
        <translation>想定ユーザー数</translation>
    </message>
    <message>
        <source>Search channels for</source>
        <translation>チャンネルの検索語</translation>
    </message>
    <message>
        <source>Channels expected</source>
        <translation>想定チャンネル数</translation>
    </message>
    <message>
        <source>Same as the cluster</source>
        <translation>クラスターと同じ</translation>
    </message>
    <message>
        <source>Where this node differs from the cluster</source>
        <translation>このノード固有の設定</translation>
    </message>
    <message>
        <source>Expected answer</source>
        <translation>期待する応答</translation>
    </message>
    <message>
        <source>General</source>
        <translation>全般</translation>
    </message>
    <message>
        <source>Network and TLS</source>
        <translation>ネットワークとTLS</translation>
    </message>
    <message>
        <source>Metrics and gossip</source>
        <translation>メトリクスとゴシップ</translation>
    </message>
    <message>
        <source>Thresholds</source>
        <translation>しきい値</translation>
    </message>
    <message>
        <source>History</source>
        <translation>履歴</translation>
    </message>
    <message>
        <source>Canary</source>
        <translation>カナリア</translation>
    </message>
    <message>
        <source>Installation</source>
        <translation>インストール</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>ノード %1</translation>
    </message>
    <message>
        <source>Probe %1</source>
        <translation>プローブ %1</translation>
    </message>
    <message>
        <source>Fills the gaps in trends and bundles</source>
        <translation>推移とバンドルの欠損を補います</translation>
    </message>
    <message>
        <source>Proxy in front of the nodes</source>
        <translation>ノードの前段のプロキシ</translation>
    </message>
    <message>
        <source>Statistics page of HAProxy</source>
        <translation>HAProxy の統計ページ</translation>
    </message>
    <message>
        <source>User for that page</source>
        <translation>そのページのユーザー</translation>
    </message>
    <message>
        <source>Password for that page</source>
        <translation>そのページのパスワード</translation>
    </message>
    <message>
        <source>A role in pg_monitor</source>
        <translation>pg_monitor に属するロール</translation>
    </message>
    <message>
        <source>Add each PostgreSQL server. Its connection test shows the SQL that creates the role.</source>
        <translation>各 PostgreSQL サーバーを追加してください。接続テストにロール作成用の SQL が表示されます。</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>データベース</translation>
    </message>
    <message>
        <source>Database %1</source>
        <translation>データベース %1</translation>
    </message>
    <message>
        <source>Fetches over ssh what another machine recorded while this one was off</source>
        <translation>このコンピューターの停止中に別のマシンが記録した内容を ssh で取得します</translation>
    </message>
    <message>
        <source>Access log (path or false)</source>
        <translation>アクセスログ（パスまたは false）</translation>
    </message>
</context>
<context>
    <name>CompareWords</name>
    <message>
        <source>Version</source>
        <translation>バージョン</translation>
    </message>
    <message>
        <source>Database schema</source>
        <translation>データベーススキーマ</translation>
    </message>
    <message>
        <source>Edition</source>
        <translation>エディション</translation>
    </message>
    <message>
        <source>Licence expires</source>
        <translation>ライセンス有効期限</translation>
    </message>
    <message>
        <source>Licensed users</source>
        <translation>ライセンスユーザー数</translation>
    </message>
    <message>
        <source>Licence</source>
        <translation>ライセンス</translation>
    </message>
    <message>
        <source>Plugins</source>
        <translation>プラグイン</translation>
    </message>
    <message>
        <source>Plugin %1</source>
        <translation>プラグイン %1</translation>
    </message>
    <message>
        <source>Configuration hash</source>
        <translation>設定ハッシュ</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>not installed</source>
        <translation>未インストール</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>未設定</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>はい</translation>
    </message>
    <message>
        <source>no</source>
        <translation>いいえ</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>空</translation>
    </message>
    <message>
        <source>hidden</source>
        <translation>マスク済み</translation>
    </message>
    <message>
        <source>Nothing could be read from %1.</source>
        <translation>%1からは何も読み取れませんでした。</translation>
    </message>
    <message>
        <source>There is no node to compare with %1.</source>
        <translation>%1と比較できるノードがありません。</translation>
    </message>
    <message>
        <source>Secret or withheld, so a difference would not show: %1.</source>
        <translation>シークレットまたは非公開のため、差分があっても分かりません: %1。</translation>
    </message>
    <message>
        <source>%1: not read from %2.</source>
        <translation>%1: %2からは未取得です。</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>設定項目</translation>
    </message>
    <message>
        <source>Expected to differ</source>
        <translation>想定内の差分</translation>
    </message>
    <message>
        <source>Software</source>
        <translation>ソフトウェア</translation>
    </message>
    <message>
        <source>No differences in the settings that could be read.</source>
        <translation>読み取れた設定に差分はありません。</translation>
    </message>
</context>
<context>
    <name>ConnectionReport</name>
    <message>
        <source>Name lookup</source>
        <translation>名前解決</translation>
    </message>
    <message>
        <source>Route</source>
        <translation>経路</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>トークン</translation>
    </message>
    <message>
        <source>Rights</source>
        <translation>権限</translation>
    </message>
    <message>
        <source>Nothing was sent. Correct the setting and try again.</source>
        <translation>何も送信していません。設定を修正して再試行してください。</translation>
    </message>
    <message>
        <source>Not encrypted</source>
        <translation>暗号化なし</translation>
    </message>
    <message>
        <source>Issued by %1</source>
        <translation>発行者: %1</translation>
    </message>
    <message>
        <source>The key matches the pin</source>
        <translation>鍵はピンと一致しています</translation>
    </message>
    <message>
        <source>Check the address. If it is in a private network, use your VPN, a jump host or a proxy.</source>
        <translation>アドレスを確認してください。プライベートネットワーク内の場合は、VPN、踏み台ホスト、またはプロキシを使用してください。</translation>
    </message>
    <message>
        <source>This computer cannot resolve %1</source>
        <translation>この端末では%1の名前を解決できません</translation>
    </message>
    <message>
        <source>Not needed on this computer</source>
        <translation>この端末では不要</translation>
    </message>
    <message>
        <source>The proxy asks for a login</source>
        <translation>プロキシがログインを要求しています</translation>
    </message>
    <message>
        <source>Check the proxy or jump host.</source>
        <translation>プロキシまたは踏み台ホストを確認してください。</translation>
    </message>
    <message>
        <source>No route to %1</source>
        <translation>%1への経路がありません</translation>
    </message>
    <message>
        <source>Direct</source>
        <translation>直接</translation>
    </message>
    <message>
        <source>Through the jump host</source>
        <translation>踏み台ホスト経由</translation>
    </message>
    <message>
        <source>Through the proxy %1</source>
        <translation>プロキシ%1経由</translation>
    </message>
    <message>
        <source>Port %1 refuses the connection</source>
        <translation>ポート%1で接続が拒否されました</translation>
    </message>
    <message>
        <source>Check the port, and that the service is running.</source>
        <translation>ポートとサービスの稼働状態を確認してください。</translation>
    </message>
    <message>
        <source>No answer on port %1</source>
        <translation>ポート%1から応答がありません</translation>
    </message>
    <message>
        <source>Unknown: the answer may be the proxy&apos;s own</source>
        <translation>不明: プロキシ自身の応答の可能性があります</translation>
    </message>
    <message>
        <source>Port %1 is open</source>
        <translation>ポート%1は開いています</translation>
    </message>
    <message>
        <source>Check whether this port expects http:// or https://.</source>
        <translation>このポートがhttp://用かhttps://用かを確認してください。</translation>
    </message>
    <message>
        <source>Issued to</source>
        <translation>発行先</translation>
    </message>
    <message>
        <source>Issued by</source>
        <translation>発行者</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>有効期限</translation>
    </message>
    <message>
        <source>The server&apos;s key has changed</source>
        <translation>サーバーの鍵が変更されています</translation>
    </message>
    <message>
        <source>Nothing was sent. Someone may be intercepting the connection. Change the pin only after the server&apos;s administrator has confirmed the new key.</source>
        <translation>何も送信していません。通信が傍受されているおそれがあります。ピンは、必ずサーバー管理者に新しい鍵を確認してから変更してください。</translation>
    </message>
    <message>
        <source>The certificate is for another name</source>
        <translation>証明書の名前が一致しません</translation>
    </message>
    <message>
        <source>If that name is yours, Rollcall can connect to this address and verify the name.</source>
        <translation>自組織の名前であれば、このアドレスに接続し、その名前で検証できます。</translation>
    </message>
    <message>
        <source>This computer does not trust the certificate</source>
        <translation>この端末では証明書が信頼されていません</translation>
    </message>
    <message>
        <source>Use your CA&apos;s certificate file, or compare the fingerprint with the server&apos;s and pin its key.</source>
        <translation>CAの証明書ファイルを使用するか、フィンガープリントをサーバーのものと照合して鍵をピン留めしてください。</translation>
    </message>
    <message>
        <source>Check the certificates and this computer&apos;s clock.</source>
        <translation>証明書とこの端末の時刻を確認してください。</translation>
    </message>
    <message>
        <source>Answers with status %1</source>
        <translation>ステータス%1で応答</translation>
    </message>
    <message>
        <source>Answers in %1 ms</source>
        <translation>%1 msで応答</translation>
    </message>
    <message>
        <source>Answers, but not like the expected product</source>
        <translation>応答はありますが、想定した製品のものと異なります</translation>
    </message>
    <message>
        <source>Check the address and the product.</source>
        <translation>アドレスと製品を確認してください。</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>パスワード</translation>
    </message>
    <message>
        <source>Test post</source>
        <translation>テスト投稿</translation>
    </message>
</context>
<context>
    <name>CopyText</name>
    <message>
        <source>At</source>
        <translation>日時</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>バージョン</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>レイテンシ</translation>
    </message>
    <message>
        <source>No problems found.</source>
        <translation>問題は見つかりませんでした。</translation>
    </message>
    <message>
        <source>Probe</source>
        <translation>プローブ</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>結果</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>ステータス</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>経過時間</translation>
    </message>
    <message>
        <source>Connected to %1 in %2.</source>
        <translation>%1に%2で接続しました。</translation>
    </message>
    <message>
        <source>The answer has %1 bytes:</source>
        <translation>応答は%1バイトです:</translation>
    </message>
    <message>
        <source>It opened in %1.</source>
        <translation>%1で接続が確立しました。</translation>
    </message>
    <message>
        <source>No complete answer: %1</source>
        <translation>完全な応答がありません: %1</translation>
    </message>
    <message>
        <source>… cut here; the whole body has %1 bytes</source>
        <translation>… 以下省略（本文全体は%1バイト）</translation>
    </message>
</context>
<context>
    <name>DatabaseForm</name>
    <message>
        <source>Test and Save</source>
        <translation>テストして保存</translation>
    </message>
    <message>
        <source>You can also paste a connection string. The password goes into your keychain; without one, keep a copy.</source>
        <translation>接続文字列も貼り付けられます。パスワードはキーチェーンに保存されます。ない場合は控えを保管してください。</translation>
    </message>
    <message>
        <source>Run this on the primary to create a read-only role. It asks for a new password; an existing role keeps its own. Then admit the role in pg_hba.conf.</source>
        <translation>プライマリでこれを実行し、読み取り専用ロールを作成してください。新しいパスワードを求められますが、既存のロールのパスワードは変わりません。その後、pg_hba.conf で接続を許可します。</translation>
    </message>
    <message>
        <source>Check the password and pg_hba.conf, and that the command above has run on the primary.</source>
        <translation>パスワードと pg_hba.conf、および上のコマンドをプライマリで実行したことを確認してください。</translation>
    </message>
</context>
<context>
    <name>DialogPrompts</name>
    <message>
        <source>Details</source>
        <translation>詳細</translation>
    </message>
    <message>
        <source>Cluster files (*.json)</source>
        <translation>クラスターファイル (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>すべてのファイル (*)</translation>
    </message>
    <message>
        <source>Recordings (*.recording)</source>
        <translation>記録 (*.recording)</translation>
    </message>
    <message>
        <source>%1 files (*.%2)</source>
        <translation>%1ファイル (*.%2)</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>コピー</translation>
    </message>
    <message>
        <source>Cluster files, recordings, bundles and logs (%1)</source>
        <translation>クラスターファイル、記録、バンドル、ログ (%1)</translation>
    </message>
    <message>
        <source>Type %1 to confirm</source>
        <translation>確認のため %1 と入力してください</translation>
    </message>
    <message>
        <source>Type %1 to start</source>
        <translation>開始するには %1 と入力してください</translation>
    </message>
</context>
<context>
    <name>Duration</name>
    <message>
        <source>expected a number with ms, s, m, h, d or y, such as &quot;15s&quot;</source>
        <translation>&quot;15s&quot;のように、数値にms、s、m、h、d、yのいずれかを付けてください</translation>
    </message>
    <message>
        <source>longer than 100y</source>
        <translation>100yを超えています</translation>
    </message>
    <message>
        <source>the comma could mark thousands or decimals; leave it out or use a point</source>
        <translation>カンマが桁区切りか小数点か判別できません。省略するかピリオドを使用してください</translation>
    </message>
</context>
<context>
    <name>Faults</name>
    <message>
        <source>APIs are not deployed</source>
        <translation>APIが未デプロイ</translation>
    </message>
    <message>
        <source>The gateway&apos;s health checks answer 500 while its version answers 200.</source>
        <translation>ゲートウェイがヘルスチェックには500、バージョン照会には200を返します。</translation>
    </message>
    <message>
        <source>Health check wants a login</source>
        <translation>ヘルスチェックのログイン要求</translation>
    </message>
    <message>
        <source>The gateway&apos;s startup check answers 401, as at an older update level.</source>
        <translation>古いアップデートレベルと同様に、ゲートウェイの起動チェックが401を返します。</translation>
    </message>
    <message>
        <source>WebSocket ports are closed</source>
        <translation>WebSocketポートの閉塞</translation>
    </message>
    <message>
        <source>The gateway refuses connections to 9099 and 8099; the rest is well.</source>
        <translation>ゲートウェイが9099と8099への接続を拒否します。他は正常です。</translation>
    </message>
    <message>
        <source>Throttle data is not received</source>
        <translation>スロットリングデータの受信不可</translation>
    </message>
    <message>
        <source>The node refuses connections to 9611; its other ports are open.</source>
        <translation>ノードが9611への接続を拒否します。他のポートは開いています。</translation>
    </message>
    <message>
        <source>Message broker is down</source>
        <translation>メッセージブローカーのダウン</translation>
    </message>
    <message>
        <source>The node refuses connections to 5672; its other ports are open.</source>
        <translation>ノードが5672への接続を拒否します。他のポートは開いています。</translation>
    </message>
    <message>
        <source>Node runs another version</source>
        <translation>ノードのバージョン不一致</translation>
    </message>
    <message>
        <source>The node runs 4.5.0, the others 4.6.0.</source>
        <translation>このノードは4.5.0、他は4.6.0で稼働します。</translation>
    </message>
    <message>
        <source>Certificate has changed</source>
        <translation>証明書の変更</translation>
    </message>
    <message>
        <source>The node shows another public key than the pinned one.</source>
        <translation>ピン留めしたものと異なる公開鍵をノードが提示します。</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Gossip and Delivery</source>
        <translation>ゴシップと配信</translation>
    </message>
    <message>
        <source>Proxy and Ports</source>
        <translation>プロキシとポート</translation>
    </message>
    <message>
        <source>Versions and Settings</source>
        <translation>バージョンと設定</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>アクセス</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>応答</translation>
    </message>
    <message>
        <source>Upgrade</source>
        <translation>アップグレード</translation>
    </message>
    <message>
        <source>Status is not the expected one</source>
        <translation>想定外のステータス</translation>
    </message>
    <message>
        <source>The node&apos;s status says failing where ok is expected; it still answers 200.</source>
        <translation>ノードのステータスがokではなくfailingになります。応答は200のままです。</translation>
    </message>
    <message>
        <source>Component is down</source>
        <translation>コンポーネントのダウン</translation>
    </message>
    <message>
        <source>One component of the node&apos;s status is down, with a message.</source>
        <translation>ノードのステータスで、コンポーネントの1つがメッセージ付きでダウンになります。</translation>
    </message>
    <message>
        <source>Figure is too high</source>
        <translation>測定値の超過</translation>
    </message>
    <message>
        <source>The node&apos;s queue is far over the critical threshold.</source>
        <translation>ノードのキューが重大しきい値を大きく超えます。</translation>
    </message>
    <message>
        <source>Port is closed</source>
        <translation>ポートの閉塞</translation>
    </message>
    <message>
        <source>The node refuses connections to its second port; the first answers.</source>
        <translation>ノードが2番目のポートへの接続を拒否します。最初のポートは応答します。</translation>
    </message>
    <message>
        <source>Database unreachable from a node</source>
        <translation>ノードからデータベースに到達不能</translation>
    </message>
    <message>
        <source>The thorough readiness answers 500 with the exception; the plain one is 200.</source>
        <translation>詳細なreadinessが例外とともに500を返します。通常のreadinessは200です。</translation>
    </message>
    <message>
        <source>Redis does not answer</source>
        <translation>Redisの無応答</translation>
    </message>
    <message>
        <source>The thorough readiness answers 503: its checks of Redis time out.</source>
        <translation>Redisのチェックがタイムアウトし、詳細なreadinessが503を返します。</translation>
    </message>
    <message>
        <source>Redis refuses connections</source>
        <translation>Redisの接続拒否</translation>
    </message>
    <message>
        <source>The thorough readiness answers 500 with the exception and no list of checks.</source>
        <translation>詳細なreadinessが例外とともに500を返し、チェックの一覧を返しません。</translation>
    </message>
    <message>
        <source>One Gitaly shard is down</source>
        <translation>Gitalyシャード1つのダウン</translation>
    </message>
    <message>
        <source>One of two shards fails, and GitLab still calls itself ready with 200.</source>
        <translation>2つのシャードの一方で障害が起きますが、GitLabは200で準備完了と報告し続けます。</translation>
    </message>
    <message>
        <source>Node drains</source>
        <translation>ノードのドレイン</translation>
    </message>
    <message>
        <source>Readiness is 503 for its master check alone; health stays 200.</source>
        <translation>masterチェックだけが原因でreadinessが503になります。healthは200のままです。</translation>
    </message>
    <message>
        <source>Deploy page is up</source>
        <translation>デプロイページの表示</translation>
    </message>
    <message>
        <source>Every path answers 200 with an HTML page.</source>
        <translation>すべてのパスが200でHTMLページを返します。</translation>
    </message>
    <message>
        <source>Address is not on the allow list</source>
        <translation>許可リストにないアドレス</translation>
    </message>
    <message>
        <source>The monitoring paths answer 404, as to an address that is not allowed.</source>
        <translation>未許可のアドレスに対するのと同様に、監視用パスが404を返します。</translation>
    </message>
    <message>
        <source>Puma is down</source>
        <translation>Pumaのダウン</translation>
    </message>
    <message>
        <source>Workhorse answers 502 to everything.</source>
        <translation>Workhorseが常に502を返します。</translation>
    </message>
    <message>
        <source>Workhorse is down</source>
        <translation>Workhorseのダウン</translation>
    </message>
    <message>
        <source>The node&apos;s own nginx answers 502 to everything.</source>
        <translation>ノード自身のnginxが常に502を返します。</translation>
    </message>
    <message>
        <source>The node runs 18.2.0-ee, the others 18.1.1-ee.</source>
        <translation>このノードは18.2.0-ee、他は18.1.1-eeで稼働します。</translation>
    </message>
    <message>
        <source>Node limits the rate</source>
        <translation>ノードのレート制限</translation>
    </message>
    <message>
        <source>The node answers 429 to its API; the monitoring paths are exempt.</source>
        <translation>ノードのAPIが429を返します。監視用パスは対象外です。</translation>
    </message>
    <message>
        <source>Token is not accepted</source>
        <translation>トークンの拒否</translation>
    </message>
    <message>
        <source>The node answers 401 to the token.</source>
        <translation>ノードがトークンに対して401を返します。</translation>
    </message>
    <message>
        <source>Node crashes</source>
        <translation>ノードのクラッシュ</translation>
    </message>
    <message>
        <source>The node refuses connections and leaves its peers&apos; lists.</source>
        <translation>ノードが接続を拒否し、他のノードのリストから消えます。</translation>
    </message>
    <message>
        <source>Node hangs</source>
        <translation>ノードのハング</translation>
    </message>
    <message>
        <source>The node accepts connections and never answers.</source>
        <translation>ノードは接続を受け付けますが、応答しません。</translation>
    </message>
    <message>
        <source>The node calls its database unhealthy; its plain ping stays well.</source>
        <translation>ノードがデータベースの異常を報告します。通常のpingは正常のままです。</translation>
    </message>
    <message>
        <source>File store unreachable from a node</source>
        <translation>ノードからファイルストアに到達不能</translation>
    </message>
    <message>
        <source>The node calls its file store unhealthy when asked thoroughly, once a minute.</source>
        <translation>毎分の詳細チェックで、ノードがファイルストアの異常を報告します。</translation>
    </message>
    <message>
        <source>Goroutines leak</source>
        <translation>goroutineリーク</translation>
    </message>
    <message>
        <source>The node&apos;s goroutines jump far above its peers&apos; and go on climbing.</source>
        <translation>ノードのgoroutine数が他のノードを大きく上回り、増え続けます。</translation>
    </message>
    <message>
        <source>Goroutines over the threshold</source>
        <translation>goroutineのしきい値超過</translation>
    </message>
    <message>
        <source>The node calls itself unhealthy while database and file store are fine.</source>
        <translation>データベースとファイルストアは正常ですが、ノードが自身の異常を報告します。</translation>
    </message>
    <message>
        <source>The node runs another minor version: more failing requests and far more goroutines than its peers.</source>
        <translation>ノードが別のマイナーバージョンで稼働します。他のノードよりリクエストの失敗が増え、goroutineも大幅に増えます。</translation>
    </message>
    <message>
        <source>Configuration differs</source>
        <translation>設定の不一致</translation>
    </message>
    <message>
        <source>The node&apos;s configuration hash and three of its settings differ.</source>
        <translation>ノードの設定ハッシュと3つの設定項目が他と異なります。</translation>
    </message>
    <message>
        <source>Configuration differs in a secret</source>
        <translation>設定内のシークレットの不一致</translation>
    </message>
    <message>
        <source>The node&apos;s configuration hash differs; everything that can be read is equal.</source>
        <translation>ノードの設定ハッシュが異なりますが、読み取れる項目はすべて同じです。</translation>
    </message>
    <message>
        <source>Cluster splits</source>
        <translation>クラスターの分断</translation>
    </message>
    <message>
        <source>The nodes form two islands: each lists only its own members.</source>
        <translation>ノードが2つのグループに分かれ、それぞれ自分側のメンバーだけをリストに載せます。</translation>
    </message>
    <message>
        <source>Clock is off</source>
        <translation>時刻のずれ</translation>
    </message>
    <message>
        <source>The node&apos;s clock is 90 seconds ahead.</source>
        <translation>ノードの時計が90秒進みます。</translation>
    </message>
    <message>
        <source>Proxy answers 502</source>
        <translation>プロキシの502応答</translation>
    </message>
    <message>
        <source>The proxy reaches no node; the nodes are fine.</source>
        <translation>プロキシがどのノードにも到達できません。ノードは正常です。</translation>
    </message>
    <message>
        <source>Node is slow</source>
        <translation>ノードの応答遅延</translation>
    </message>
    <message>
        <source>The node takes 2.4 seconds for each answer.</source>
        <translation>ノードの応答に毎回2.4秒かかります。</translation>
    </message>
    <message>
        <source>Answers are cut short</source>
        <translation>応答の途切れ</translation>
    </message>
    <message>
        <source>The node&apos;s JSON ends in the middle.</source>
        <translation>ノードのJSONが途中で切れます。</translation>
    </message>
    <message>
        <source>The node answers 429 to every request.</source>
        <translation>ノードがすべてのリクエストに429を返します。</translation>
    </message>
    <message>
        <source>Token lacks a permission</source>
        <translation>トークンの権限不足</translation>
    </message>
    <message>
        <source>The node answers 403 to what needs a permission.</source>
        <translation>権限が必要なリクエストにノードが403を返します。</translation>
    </message>
    <message>
        <source>Messages do not arrive</source>
        <translation>メッセージの不達</translation>
    </message>
    <message>
        <source>Posts on other nodes do not reach this node&apos;s WebSockets. Needs the canary.</source>
        <translation>他のノードの投稿がこのノードのWebSocketに届きません。カナリアが必要です。</translation>
    </message>
    <message>
        <source>Messages arrive late</source>
        <translation>メッセージの遅延</translation>
    </message>
    <message>
        <source>Posts on other nodes reach this node&apos;s WebSockets after 2.5 seconds. Needs the canary.</source>
        <translation>他のノードの投稿がこのノードのWebSocketに2.5秒遅れて届きます。カナリアが必要です。</translation>
    </message>
    <message>
        <source>File store not shared</source>
        <translation>ファイルストアが未共有</translation>
    </message>
    <message>
        <source>The node keeps files on a disk of its own: nobody else reads them. Needs the canary.</source>
        <translation>ノードが自身のディスクにファイルを保存し、他からは読めなくなります。カナリアが必要です。</translation>
    </message>
    <message>
        <source>WebSockets refused</source>
        <translation>WebSocketの拒否</translation>
    </message>
    <message>
        <source>The node answers 400 to each WebSocket.</source>
        <translation>ノードがすべてのWebSocketに400を返します。</translation>
    </message>
    <message>
        <source>Node does not hear a peer</source>
        <translation>ノード間の片方向の通信断</translation>
    </message>
    <message>
        <source>The node holds the next one for dead and drops it; that one still lists it.</source>
        <translation>ノードが隣のノードをダウンと判定して除外します。相手のリストには残ります。</translation>
    </message>
    <message>
        <source>Node is cut off</source>
        <translation>ノードの孤立</translation>
    </message>
    <message>
        <source>The node lists only itself; the others hold it for dead and drop it.</source>
        <translation>ノードのリストは自身だけになり、他のノードからはダウンと判定されて除外されます。</translation>
    </message>
    <message>
        <source>Node is suspected</source>
        <translation>ノード障害の疑い</translation>
    </message>
    <message>
        <source>The node&apos;s peers suspect it again and again in gossip; all still list it.</source>
        <translation>ゴシップで他のノードから繰り返し障害を疑われますが、全ノードのリストに残ります。</translation>
    </message>
    <message>
        <source>Gossip port is closed</source>
        <translation>ゴシップポートの閉塞</translation>
    </message>
    <message>
        <source>The node refuses connections to its gossip port; everything else is well.</source>
        <translation>ノードがゴシップポートへの接続を拒否します。他はすべて正常です。</translation>
    </message>
    <message>
        <source>Node left the cluster</source>
        <translation>ノードのクラスター離脱</translation>
    </message>
    <message>
        <source>The node said goodbye to its peers: nobody lists it, and it still answers.</source>
        <translation>ノードが離脱を通知します。どのリストからも消えますが、応答は続けます。</translation>
    </message>
    <message>
        <source>Proxy leaves out a node</source>
        <translation>プロキシの振り分け漏れ</translation>
    </message>
    <message>
        <source>The proxy sends nothing to the node, which is fine.</source>
        <translation>ノードは正常ですが、プロキシが何も振り分けません。</translation>
    </message>
    <message>
        <source>Node does not start</source>
        <translation>ノードの起動失敗</translation>
    </message>
    <message>
        <source>The node&apos;s next start fails: it goes on refusing connections.</source>
        <translation>ノードが次回の起動に失敗し、接続を拒否し続けます。</translation>
    </message>
    <message>
        <source>Old version stays installed</source>
        <translation>旧バージョンの残存</translation>
    </message>
    <message>
        <source>After its upgrade the node starts with the version that it had before.</source>
        <translation>アップグレード後も、ノードが以前のバージョンで起動します。</translation>
    </message>
    <message>
        <source>Configuration is not copied</source>
        <translation>設定のコピー漏れ</translation>
    </message>
    <message>
        <source>The node&apos;s next start or reload reads an old configuration file: its hash and two of its settings differ.</source>
        <translation>次回の起動や再読み込みでノードが古い設定ファイルを読み、ハッシュと2つの設定項目が不一致になります。</translation>
    </message>
    <message>
        <source>Migrations take long</source>
        <translation>長時間のマイグレーション</translation>
    </message>
    <message>
        <source>As the first with a newer version, the node refuses connections for two minutes.</source>
        <translation>最初に新バージョンになったノードが、2分間接続を拒否します。</translation>
    </message>
    <message>
        <source>Proxy still uses a drained node</source>
        <translation>ドレイン済みノードへの振り分け</translation>
    </message>
    <message>
        <source>The proxy was not reloaded: it goes on sending requests to the node although it is drained.</source>
        <translation>プロキシが再読み込みされておらず、ドレイン済みのノードにリクエストを送り続けます。</translation>
    </message>
    <message>
        <source>Proxy fails some requests</source>
        <translation>プロキシで一部のリクエストが失敗</translation>
    </message>
    <message>
        <source>The proxy answers every third request with 502; the nodes are fine.</source>
        <translation>プロキシが3回に1回502を返します。ノードは正常です。</translation>
    </message>
    <message>
        <source>Proxy leads elsewhere</source>
        <translation>プロキシの転送先の誤り</translation>
    </message>
    <message>
        <source>The proxy leads to a server of another cluster.</source>
        <translation>プロキシが別のクラスターのサーバーに転送します。</translation>
    </message>
    <message>
        <source>Licence missing on a node</source>
        <translation>ノードのライセンス欠落</translation>
    </message>
    <message>
        <source>The node has no licence; the others have one.</source>
        <translation>このノードだけライセンスがありません。</translation>
    </message>
    <message>
        <source>Nodes run in containers</source>
        <translation>コンテナー内で稼働</translation>
    </message>
    <message>
        <source>All nodes list each other at inner addresses and names. Nothing is wrong.</source>
        <translation>全ノードが互いを内部のアドレスと名前でリストに載せます。異常ではありません。</translation>
    </message>
    <message>
        <source>Node answers with web pages</source>
        <translation>Webページでの応答</translation>
    </message>
    <message>
        <source>The node answers every question with the same web page.</source>
        <translation>ノードがどの問い合わせにも同じWebページを返します。</translation>
    </message>
    <message>
        <source>Log has no end</source>
        <translation>終わらないログ</translation>
    </message>
    <message>
        <source>The node&apos;s log goes on for ever when it is downloaded.</source>
        <translation>ノードのログのダウンロードがいつまでも終わりません。</translation>
    </message>
    <message>
        <source>Application is faulty</source>
        <translation>アプリケーションの異常</translation>
    </message>
    <message>
        <source>The node is not ready and names one faulty composite application.</source>
        <translation>ノードが準備完了にならず、異常な複合アプリケーションを1つ報告します。</translation>
    </message>
    <message>
        <source>Not ready without a reason</source>
        <translation>理由不明の準備未完了</translation>
    </message>
    <message>
        <source>The node&apos;s health answers 500 with nothing in it.</source>
        <translation>ノードのhealthが本文なしで500を返します。</translation>
    </message>
    <message>
        <source>Application is missing</source>
        <translation>アプリケーションの欠落</translation>
    </message>
    <message>
        <source>The node is ready and lacks an application that the others have.</source>
        <translation>ノードは準備完了ですが、他のノードにあるアプリケーションが1つ欠けています。</translation>
    </message>
    <message>
        <source>Probe port is closed</source>
        <translation>プローブポートの閉塞</translation>
    </message>
    <message>
        <source>The node refuses connections to its internal port; its traffic port is open.</source>
        <translation>ノードが内部ポートへの接続を拒否します。トラフィック用ポートは開いています。</translation>
    </message>
    <message>
        <source>No liveness path</source>
        <translation>livenessパスなし</translation>
    </message>
    <message>
        <source>The node&apos;s liveness answers 404, as in versions 4.0 and 4.1.</source>
        <translation>バージョン4.0や4.1と同様に、ノードのlivenessが404を返します。</translation>
    </message>
    <message>
        <source>Node restarts and deploys</source>
        <translation>ノードの再起動とデプロイ</translation>
    </message>
    <message>
        <source>The node restarts, and is not ready for 15 seconds after its first answer.</source>
        <translation>ノードが再起動し、最初の応答から15秒間は準備完了になりません。</translation>
    </message>
    <message>
        <source>The node runs 4.3.0, the others 4.2.0.</source>
        <translation>このノードは4.3.0、他は4.2.0で稼働します。</translation>
    </message>
    <message>
        <source>Metrics are off</source>
        <translation>メトリクス無効</translation>
    </message>
    <message>
        <source>The node&apos;s metrics answer 404, as without the flag that starts them.</source>
        <translation>有効化フラグがない場合と同様に、ノードのメトリクスが404を返します。</translation>
    </message>
    <message>
        <source>Login is not accepted</source>
        <translation>ログインの拒否</translation>
    </message>
    <message>
        <source>The node&apos;s management answers 401 to the login.</source>
        <translation>ノードの管理APIがログインに401を返します。</translation>
    </message>
    <message>
        <source>Health answers 503: the node cannot connect to its database.</source>
        <translation>ノードがデータベースに接続できず、healthが503を返します。</translation>
    </message>
    <message>
        <source>Migrations are pending</source>
        <translation>マイグレーション未適用</translation>
    </message>
    <message>
        <source>Health answers 503: the node calls its database initializing.</source>
        <translation>ノードがデータベースを初期化中と報告し、healthが503を返します。</translation>
    </message>
    <message>
        <source>Registry is down</source>
        <translation>レジストリのダウン</translation>
    </message>
    <message>
        <source>Health answers 503: the registry refuses connections.</source>
        <translation>レジストリが接続を拒否し、healthが503を返します。</translation>
    </message>
    <message>
        <source>No registry is configured</source>
        <translation>レジストリ未設定</translation>
    </message>
    <message>
        <source>Health answers 503 as on a fresh installation without a registry.</source>
        <translation>レジストリのない新規インストールと同様に、healthが503を返します。</translation>
    </message>
    <message>
        <source>Registry&apos;s TLS fails</source>
        <translation>レジストリのTLSエラー</translation>
    </message>
    <message>
        <source>Health answers 503: no TLS connection to the registry.</source>
        <translation>レジストリにTLS接続できず、healthが503を返します。</translation>
    </message>
    <message>
        <source>Clair is down</source>
        <translation>Clairのダウン</translation>
    </message>
    <message>
        <source>Health answers 503 for the scanner alone.</source>
        <translation>スキャナーだけが原因でhealthが503を返します。</translation>
    </message>
    <message>
        <source>LDAP refuses the login</source>
        <translation>LDAPのログイン拒否</translation>
    </message>
    <message>
        <source>Health answers 503: the directory does not accept the node&apos;s credentials.</source>
        <translation>ディレクトリがノードの認証情報を受け付けず、healthが503を返します。</translation>
    </message>
    <message>
        <source>Page instead of an answer</source>
        <translation>応答の代わりにページを表示</translation>
    </message>
    <message>
        <source>Every path answers 404 with an HTML page, as before version 2.3.</source>
        <translation>2.3より前のバージョンと同様に、すべてのパスが404でHTMLページを返します。</translation>
    </message>
    <message>
        <source>Health is slow</source>
        <translation>healthの遅延</translation>
    </message>
    <message>
        <source>Health takes 6.7 seconds, as on a busy machine; the ping is quick.</source>
        <translation>高負荷のマシンのように、healthに6.7秒かかります。pingはすぐに応答します。</translation>
    </message>
    <message>
        <source>The node runs 2.4.2, the others 2.4.3.</source>
        <translation>このノードは2.4.2、他は2.4.3で稼働します。</translation>
    </message>
    <message>
        <source>The node answers 401 to the application token.</source>
        <translation>ノードがアプリケーショントークンに対して401を返します。</translation>
    </message>
    <message>
        <source>Every port of the node refuses connections.</source>
        <translation>ノードの全ポートが接続を拒否します。</translation>
    </message>
    <message>
        <source>Gateway hangs</source>
        <translation>ゲートウェイのハング</translation>
    </message>
    <message>
        <source>8243 and 8280 accept connections and never answer; the other ports work.</source>
        <translation>8243と8280は接続を受け付けますが応答しません。他のポートは正常です。</translation>
    </message>
    <message>
        <source>Database hangs for a node</source>
        <translation>ノードから見てデータベースがハング</translation>
    </message>
    <message>
        <source>The node answers only what it has in memory; its plain ping stays well.</source>
        <translation>ノードはメモリにある内容にのみ応答します。通常のpingは正常なままです。</translation>
    </message>
    <message>
        <source>File store hangs for a node</source>
        <translation>ノードから見てファイルストアがハング</translation>
    </message>
    <message>
        <source>The node never finishes its thorough health check, nor an upload.</source>
        <translation>ノードの詳細チェックもアップロードも完了しません。</translation>
    </message>
    <message>
        <source>Token has the Viewer role</source>
        <translation>トークンがViewerロール</translation>
    </message>
    <message>
        <source>The node hides the job settings, which only system administrators see.</source>
        <translation>システム管理者だけが見られるジョブ設定をノードが隠します。</translation>
    </message>
    <message>
        <source>SiteURL names another host</source>
        <translation>SiteURLが別のホスト</translation>
    </message>
    <message>
        <source>All nodes expect another address than the proxy&apos;s, and refuse browsers&apos; WebSockets.</source>
        <translation>すべてのノードがプロキシとは別のアドレスを想定し、ブラウザーのWebSocketを拒否します。</translation>
    </message>
    <message>
        <source>Plugin fails</source>
        <translation>プラグインの障害</translation>
    </message>
    <message>
        <source>A plugin fails to start on the node.</source>
        <translation>ノードでプラグインの起動が失敗します。</translation>
    </message>
    <message>
        <source>Plugin missing on a node</source>
        <translation>ノードのプラグイン欠落</translation>
    </message>
    <message>
        <source>The node lacks a plugin that the others have.</source>
        <translation>他のノードにあるプラグインがこのノードにはありません。</translation>
    </message>
    <message>
        <source>Node restarts and fails</source>
        <translation>ノードが再起動に失敗</translation>
    </message>
    <message>
        <source>The node restarts now and does not come up. Its log says why.</source>
        <translation>ノードは今すぐ再起動し、起動に失敗します。理由はログに出ます。</translation>
    </message>
    <message>
        <source>Primary database is down</source>
        <translation>プライマリデータベースが停止</translation>
    </message>
    <message>
        <source>db1 refuses connections, and every node loses its database.</source>
        <translation>db1 が接続を拒否し、全ノードがデータベースを失います。</translation>
    </message>
    <message>
        <source>A session blocks the database</source>
        <translation>セッションがデータベースをブロック</translation>
    </message>
    <message>
        <source>An open transaction on db1 makes other statements wait.</source>
        <translation>db1 の未完了トランザクションが他の文を待たせます。</translation>
    </message>
    <message>
        <source>Database connections are used up</source>
        <translation>データベース接続が枯渇</translation>
    </message>
    <message>
        <source>db1 has no free connections.</source>
        <translation>db1 に空き接続がありません。</translation>
    </message>
    <message>
        <source>Replica pauses its replay</source>
        <translation>レプリカが再生を一時停止</translation>
    </message>
    <message>
        <source>db2 falls behind, while the nodes report no problem.</source>
        <translation>db2 が遅れますが、ノードは問題を報告しません。</translation>
    </message>
    <message>
        <source>Replica is down</source>
        <translation>レプリカが停止</translation>
    </message>
    <message>
        <source>db2 refuses connections; the nodes read from db1.</source>
        <translation>db2 が接続を拒否し、ノードは db1 から読み取ります。</translation>
    </message>
    <message>
        <source>A session locks the posts table</source>
        <translation>セッションが posts テーブルをロックする</translation>
    </message>
    <message>
        <source>Reading and writing posts fails on all nodes, while their pings succeed.</source>
        <translation>ping は成功しますが、すべてのノードで投稿の読み書きに失敗します。</translation>
    </message>
    <message>
        <source>Requests fail on all nodes</source>
        <translation>すべてのノードでリクエストが失敗する</translation>
    </message>
    <message>
        <source>Most user requests fail on all nodes, and nothing shows why.</source>
        <translation>すべてのノードでユーザーのリクエストの大半が失敗しますが、原因はどこにも現れません。</translation>
    </message>
    <message>
        <source>Database and Disks</source>
        <translation>データベースとディスク</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>サービス</translation>
    </message>
    <message>
        <source>S3 is down</source>
        <translation>S3 が停止</translation>
    </message>
    <message>
        <source>All nodes switch to S3, where uploads and downloads fail.</source>
        <translation>すべてのノードが S3 に切り替わり、アップロードとダウンロードが失敗します。</translation>
    </message>
    <message>
        <source>Posting fails, while reading and the health check still work.</source>
        <translation>投稿は失敗しますが、閲覧とヘルスチェックは動作します。</translation>
    </message>
    <message>
        <source>Search engine is down</source>
        <translation>検索エンジンが停止</translation>
    </message>
    <message>
        <source>Searches fall back to the database.</source>
        <translation>検索はデータベースにフォールバックします。</translation>
    </message>
    <message>
        <source>LDAP server is down</source>
        <translation>LDAP サーバーが停止</translation>
    </message>
    <message>
        <source>Every login fails as if its password were wrong.</source>
        <translation>すべてのログインが、パスワードの誤りと同じように失敗します。</translation>
    </message>
    <message>
        <source>Sign-on provider is down</source>
        <translation>SSO プロバイダーが停止</translation>
    </message>
    <message>
        <source>Logins with OpenID fail at their last step.</source>
        <translation>OpenID でのログインが最後の段階で失敗します。</translation>
    </message>
    <message>
        <source>Mail server is down</source>
        <translation>メールサーバーが停止</translation>
    </message>
    <message>
        <source>No mail goes out. Only the log shows it.</source>
        <translation>メールが送信されません。ログにのみ現れます。</translation>
    </message>
    <message>
        <source>Push proxy is down</source>
        <translation>プッシュプロキシが停止</translation>
    </message>
    <message>
        <source>No push notification goes out.</source>
        <translation>プッシュ通知が送信されません。</translation>
    </message>
    <message>
        <source>Search is slow</source>
        <translation>検索が遅い</translation>
    </message>
    <message>
        <source>The search query takes 8 seconds.</source>
        <translation>検索クエリに 8 秒かかります。</translation>
    </message>
    <message>
        <source>File store is slow</source>
        <translation>ファイルストアが遅い</translation>
    </message>
    <message>
        <source>Uploads take 9 seconds, and downloads 6.</source>
        <translation>アップロードに 9 秒、ダウンロードに 6 秒かかります。</translation>
    </message>
    <message>
        <source>Plugin is slow</source>
        <translation>プラグインが遅い</translation>
    </message>
    <message>
        <source>A plugin holds up every post for 3 seconds.</source>
        <translation>プラグインがすべての投稿を 3 秒遅らせます。</translation>
    </message>
    <message>
        <source>A bot floods the nodes</source>
        <translation>ボットがノードに大量のリクエストを送る</translation>
    </message>
    <message>
        <source>Channels are read eleven times as often, and all users wait.</source>
        <translation>チャンネルの読み込みが 11 倍になり、すべてのユーザーが待たされます。</translation>
    </message>
    <message>
        <source>Somebody guesses passwords</source>
        <translation>パスワードの総当たりを受ける</translation>
    </message>
    <message>
        <source>Most logins fail, but users log in as usual. Nothing is broken.</source>
        <translation>ログイン試行の大半は失敗しますが、ユーザーは通常どおりログインできます。障害はありません。</translation>
    </message>
    <message>
        <source>New version breaks uploads</source>
        <translation>新バージョンでアップロードが失敗</translation>
    </message>
    <message>
        <source>Once a node is upgraded, every upload fails on it.</source>
        <translation>アップグレードしたノードでは、すべてのアップロードが失敗します。</translation>
    </message>
    <message>
        <source>New version slows posting</source>
        <translation>新バージョンで投稿が遅延</translation>
    </message>
    <message>
        <source>Once a node is upgraded, posting takes five times as long on it.</source>
        <translation>アップグレードしたノードでは、投稿に5倍の時間がかかります。</translation>
    </message>
    <message>
        <source>New version leaks goroutines</source>
        <translation>新バージョンでgoroutineがリーク</translation>
    </message>
    <message>
        <source>Once a node is upgraded, its goroutines rise steadily.</source>
        <translation>アップグレードしたノードでは、goroutine数が増え続けます。</translation>
    </message>
    <message>
        <source>A background migration has failed</source>
        <translation>バックグラウンドマイグレーションが失敗済み</translation>
    </message>
    <message>
        <source>Users notice nothing, but the guide refuses to upgrade.</source>
        <translation>ユーザーへの影響はありませんが、ガイドはアップグレードを拒否します。</translation>
    </message>
    <message>
        <source>A background migration fails after the upgrade</source>
        <translation>アップグレード後にバックグラウンドマイグレーションが失敗</translation>
    </message>
    <message>
        <source>The guide stops at the last step of the stage.</source>
        <translation>ガイドはその段階の最後のステップで止まります。</translation>
    </message>
    <message>
        <source>Repositories are unavailable</source>
        <translation>リポジトリを利用できない</translation>
    </message>
    <message>
        <source>Praefect has no current copy of three repositories.</source>
        <translation>Praefectに3つのリポジトリの最新コピーがありません。</translation>
    </message>
</context>
<context>
    <name>GuideRuns</name>
    <message>
        <source>No connection to %1. That does not stop the command; Rollcall keeps trying to get its result.</source>
        <translation>%1 に接続できません。切断でコマンドは止まりません。Rollcall は結果の取得を再試行します。</translation>
    </message>
    <message>
        <source>Stopping the command on %1…</source>
        <translation>%1 のコマンドを停止しています…</translation>
    </message>
    <message>
        <source>Running command %1 of %2 on %3…</source>
        <translation>%3 でコマンド %1/%2 を実行しています…</translation>
    </message>
    <message>
        <source>Stop the command…</source>
        <translation>コマンドを停止…</translation>
    </message>
    <message>
        <source>Stop waiting…</source>
        <translation>待機をやめる…</translation>
    </message>
    <message>
        <source>Run the remaining commands…</source>
        <translation>残りのコマンドを実行…</translation>
    </message>
    <message>
        <source>Run this step again…</source>
        <translation>このステップを再実行…</translation>
    </message>
    <message>
        <source>Run this step…</source>
        <translation>このステップを実行…</translation>
    </message>
    <message>
        <source>Run in a terminal…</source>
        <translation>端末で実行…</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>再開</translation>
    </message>
    <message>
        <source>Run on %1…</source>
        <translation>%1 で実行…</translation>
    </message>
    <message>
        <source>Do it in the rehearsal</source>
        <translation>リハーサルで実行</translation>
    </message>
    <message>
        <source>Check the output</source>
        <translation>出力をチェック</translation>
    </message>
    <message>
        <source>No, or don&apos;t know: pause</source>
        <translation>いいえ、または不明: 一時停止</translation>
    </message>
    <message>
        <source>Override “%1”…</source>
        <translation>「%1」を無視して続行…</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>待機中</translation>
    </message>
    <message>
        <source>Pause the rollout…</source>
        <translation>ロールアウトを一時停止…</translation>
    </message>
    <message>
        <source>Drain %1…</source>
        <translation>%1を切り離す…</translation>
    </message>
    <message>
        <source>The dump is complete</source>
        <translation>ダンプは完全です</translation>
    </message>
    <message>
        <source>The configuration is copied</source>
        <translation>設定はコピー済みです</translation>
    </message>
    <message>
        <source>The checksum matches</source>
        <translation>チェックサムは一致しています</translation>
    </message>
    <message>
        <source>The version is %1</source>
        <translation>バージョンは%1です</translation>
    </message>
    <message>
        <source>The signature is good</source>
        <translation>署名は有効です</translation>
    </message>
    <message>
        <source>Failovers are manual</source>
        <translation>フェイルオーバーは手動です</translation>
    </message>
    <message>
        <source>Keep the database</source>
        <translation>データベースを維持</translation>
    </message>
    <message>
        <source>Yes, this is done</source>
        <translation>はい、完了しました</translation>
    </message>
    <message>
        <source>Confirm “%1”</source>
        <translation>「%1」を確認</translation>
    </message>
    <message>
        <source>Roll Back…</source>
        <translation>ロールバック…</translation>
    </message>
    <message>
        <source>The cause is fixed</source>
        <translation>原因は解消済みです</translation>
    </message>
</context>
<context>
    <name>GuideSections</name>
    <message>
        <source>See %1</source>
        <translation>参照: %1</translation>
    </message>
    <message>
        <source>%1 (newest patch)</source>
        <translation>%1（最新パッチ）</translation>
    </message>
    <message>
        <source>Plan %1 first</source>
        <translation>先に%1を計画</translation>
    </message>
    <message>
        <source>Make the first stage the wanted version</source>
        <translation>最初の段階を目標バージョンにします</translation>
    </message>
    <message numerus="yes">
        <source>Path in %n stage(s)</source>
        <translation>
            <numerusform>%n段階のアップグレードパス</numerusform>
        </translation>
    </message>
    <message>
        <source>Checks that passed (%1)</source>
        <translation>合格したチェック（%1）</translation>
    </message>
    <message>
        <source>To answer the unknown checks</source>
        <translation>結果が不明なチェックの確認方法</translation>
    </message>
    <message>
        <source>Run these commands, which change nothing, and paste what they print.</source>
        <translation>次のコマンドを実行し、出力を貼り付けてください。実行しても何も変更されません。</translation>
    </message>
    <message>
        <source>Output from %1</source>
        <translation>%1の出力</translation>
    </message>
    <message>
        <source>Use for the checks</source>
        <translation>チェックに使用</translation>
    </message>
    <message>
        <source>Steps (%1)</source>
        <translation>ステップ（%1）</translation>
    </message>
    <message>
        <source>Proven</source>
        <translation>検証済み</translation>
    </message>
    <message>
        <source>Confirmed by %1, not proven</source>
        <translation>%1が確認（未検証）</translation>
    </message>
    <message>
        <source>Confirmed, not proven</source>
        <translation>手動確認済み（未検証）</translation>
    </message>
    <message>
        <source>Not yet</source>
        <translation>未成立</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>不明</translation>
    </message>
    <message>
        <source>Overridden by %1 at %2: %3</source>
        <translation>%1が%2にスキップ: %3</translation>
    </message>
    <message>
        <source>Conditions from earlier steps that no longer hold</source>
        <translation>以前のステップの条件のうち成立しなくなったもの</translation>
    </message>
    <message>
        <source>Done when</source>
        <translation>完了条件</translation>
    </message>
    <message>
        <source>Expected: %1</source>
        <translation>期待する結果: %1</translation>
    </message>
    <message>
        <source>seen %1 ago</source>
        <translation>%1前に確認</translation>
    </message>
    <message>
        <source>Paste the output here</source>
        <translation>ここに出力を貼り付け</translation>
    </message>
    <message>
        <source>Soak time: %1 left</source>
        <translation>経過観察: 残り%1</translation>
    </message>
    <message>
        <source>Any critical finding starts it again.</source>
        <translation>重大な問題が検出されると、最初からやり直します。</translation>
    </message>
    <message>
        <source>Overridden (%1)</source>
        <translation>スキップ済み（%1）</translation>
    </message>
    <message>
        <source>By %1 at %2</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Confirmed by people, not proven (%1)</source>
        <translation>手動確認済み・未検証（%1）</translation>
    </message>
    <message>
        <source>How long each node was away</source>
        <translation>各ノードの切り離し時間</translation>
    </message>
    <message>
        <source>%1: out of the proxy for %2, stopped for %3</source>
        <translation>%1: プロキシからの切り離し%2、停止%3</translation>
    </message>
    <message>
        <source>%1: still away. Out of the proxy for %2 so far, stopped for %3</source>
        <translation>%1: 未復帰。現時点でプロキシからの切り離し%2、停止%3</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>ステップ</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1～%2</translation>
    </message>
    <message>
        <source>Not finished</source>
        <translation>未完了</translation>
    </message>
    <message>
        <source>“%1” was interrupted.</source>
        <translation>「%1」は中断されました。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>all steps are done</source>
        <translation>全ステップ完了</translation>
    </message>
    <message>
        <source>Started: %1</source>
        <translation>開始: %1</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>続行</translation>
    </message>
    <message>
        <source>Continues where it stopped; nothing that was proven is lost</source>
        <translation>中断した所から続行します。検証済みの内容は失われません</translation>
    </message>
    <message>
        <source>Set aside</source>
        <translation>見送り</translation>
    </message>
    <message>
        <source>No longer offers it; the journal is kept</source>
        <translation>今後は候補に表示しません。作業ログは残ります</translation>
    </message>
    <message>
        <source>Still to be undone, in this order</source>
        <translation>残りの切り戻し作業（実施順）</translation>
    </message>
    <message>
        <source>Nothing.</source>
        <translation>ありません。</translation>
    </message>
    <message>
        <source>Only the first %1 are listed.</source>
        <translation>最初の %1 件のみ表示しています。</translation>
    </message>
    <message>
        <source>I have read the notes; plan it anyway</source>
        <translation>注意事項を読んだうえで計画する</translation>
    </message>
    <message>
        <source>Check the hosts over ssh</source>
        <translation>ssh でホストを確認</translation>
    </message>
    <message>
        <source>Safe while</source>
        <translation>安全条件</translation>
    </message>
    <message>
        <source>This needs new output, or an override.</source>
        <translation>新しい出力を示すか、無視して続行する必要があります。</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>質問</translation>
    </message>
    <message>
        <source>What users experienced</source>
        <translation>ユーザーへの影響</translation>
    </message>
    <message>
        <source>What undoing does not bring back</source>
        <translation>切り戻しても元に戻らないもの</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n check(s) passed</source>
        <translation>
            <numerusform>%n 件中 %1 件のチェックに合格</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) to fix before you start</source>
        <translation>
            <numerusform>開始前に解決が必要な問題が %n 件あります</numerusform>
        </translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>再チェック</translation>
    </message>
    <message>
        <source>Does this apply to your cluster: %1?</source>
        <translation>このクラスターに該当しますか: %1</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>はい</translation>
    </message>
    <message>
        <source>No</source>
        <translation>いいえ</translation>
    </message>
    <message>
        <source>Answered from your cluster (%1)</source>
        <translation>クラスターの情報から回答済み (%1)</translation>
    </message>
    <message>
        <source>No plugin is running, other than those that this upgrade updates.</source>
        <translation>このアップグレードで更新されるもの以外に、実行中のプラグインはありません。</translation>
    </message>
    <message>
        <source>Plugins to check: %1</source>
        <translation>確認が必要なプラグイン: %1</translation>
    </message>
    <message>
        <source>There are no FIPS builds before 11.0.</source>
        <translation>11.0 より前に FIPS ビルドはありません。</translation>
    </message>
    <message>
        <source>Checks that failed (%1)</source>
        <translation>不合格のチェック (%1)</translation>
    </message>
    <message>
        <source>Checks with a warning (%1)</source>
        <translation>警告のあるチェック (%1)</translation>
    </message>
    <message>
        <source>Could not be checked (%1)</source>
        <translation>チェックできなかった項目 (%1)</translation>
    </message>
    <message>
        <source>How this was proven</source>
        <translation>確認の根拠</translation>
    </message>
    <message>
        <source>How to undo this step</source>
        <translation>このステップを元に戻す方法</translation>
    </message>
    <message>
        <source>Something may be worse. Finding out takes up to three minutes.</source>
        <translation>悪化の可能性があります。判定には最大3分かかります。</translation>
    </message>
    <message>
        <source>Inconclusive comparisons (%1)</source>
        <translation>結論が出なかった比較（%1）</translation>
    </message>
    <message>
        <source>Not proven</source>
        <translation>未実証</translation>
    </message>
    <message>
        <source>The cause is fixed</source>
        <translation>原因は解消済みです</translation>
    </message>
    <message>
        <source>%1, on %2</source>
        <translation>%1、%2 で実行</translation>
    </message>
    <message>
        <source>Forget…</source>
        <translation>破棄…</translation>
    </message>
    <message>
        <source>Open Result…</source>
        <translation>結果を開く…</translation>
    </message>
    <message>
        <source>Try Again…</source>
        <translation>再試行…</translation>
    </message>
    <message>
        <source>Try on a Copy…</source>
        <translation>コピーで試行…</translation>
    </message>
    <message>
        <source>The longest migrations</source>
        <translation>時間のかかるマイグレーション</translation>
    </message>
    <message>
        <source>Migration</source>
        <translation>マイグレーション</translation>
    </message>
    <message>
        <source>Took</source>
        <translation>所要時間</translation>
    </message>
    <message>
        <source>Blocks</source>
        <translation>ブロック対象</translation>
    </message>
    <message>
        <source>Steps, and changes that may concern you · %1</source>
        <translation>ステップと、影響しうる変更 · %1</translation>
    </message>
    <message>
        <source>Changes that matter only to some sites (%1)</source>
        <translation>一部の環境にのみ影響する変更 (%1)</translation>
    </message>
    <message>
        <source>It decides whether a point above applies.</source>
        <translation>上記の項目が該当するかどうかが、これで決まります。</translation>
    </message>
</context>
<context>
    <name>GuideSoak</name>
    <message>
        <source>Are the new settings as good as the old?</source>
        <translation>新しい設定は以前と同等に動作していますか？</translation>
    </message>
    <message>
        <source>Is the new version as good as the old?</source>
        <translation>新バージョンは旧バージョンと同等に動作していますか？</translation>
    </message>
    <message>
        <source>Requests of the last %1</source>
        <translation>直近%1のリクエスト</translation>
    </message>
    <message>
        <source>On hold</source>
        <translation>保留中</translation>
    </message>
</context>
<context>
    <name>GuideWords</name>
    <message>
        <source>Rolling upgrade</source>
        <translation>ローリングアップグレード</translation>
    </message>
    <message>
        <source>Upgrade with downtime</source>
        <translation>停止を伴うアップグレード</translation>
    </message>
    <message>
        <source>Configuration change</source>
        <translation>設定変更</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>再起動</translation>
    </message>
    <message>
        <source>Add a node</source>
        <translation>ノードの追加</translation>
    </message>
    <message>
        <source>Remove a node</source>
        <translation>ノードの削除</translation>
    </message>
    <message>
        <source>Capture a fault in the logs</source>
        <translation>障害時のログ採取</translation>
    </message>
    <message>
        <source>Check for high availability</source>
        <translation>高可用性チェック</translation>
    </message>
    <message>
        <source>As the settings need it</source>
        <translation>設定項目に応じて選択</translation>
    </message>
    <message>
        <source>One node at a time</source>
        <translation>1台ずつ</translation>
    </message>
    <message>
        <source>All but one together</source>
        <translation>1台を残して一括</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>再読み込み</translation>
    </message>
    <message>
        <source>Reload, configuration in the database</source>
        <translation>再読み込み（設定はデータベース内）</translation>
    </message>
    <message>
        <source>Restart, configuration in the database</source>
        <translation>再起動（設定はデータベース内）</translation>
    </message>
    <message>
        <source>Stop all nodes</source>
        <translation>全ノード停止</translation>
    </message>
    <message>
        <source>Stop all nodes, configuration in the database</source>
        <translation>全ノード停止（設定はデータベース内）</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>ステップ</translation>
    </message>
    <message>
        <source>On this computer:</source>
        <translation>この端末で実行:</translation>
    </message>
    <message>
        <source>On %1:</source>
        <translation>%1で実行:</translation>
    </message>
    <message>
        <source>Checks that did not pass</source>
        <translation>未合格のチェック</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Step %1 of %2</source>
        <translation>ステップ%1/%2</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1～%2</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>注意事項</translation>
    </message>
    <message>
        <source>Backup</source>
        <translation>バックアップ</translation>
    </message>
    <message>
        <source>Download</source>
        <translation>ダウンロード</translation>
    </message>
    <message>
        <source>Drain</source>
        <translation>切り離し</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Install</source>
        <translation>インストール</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>開始</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>復帰</translation>
    </message>
    <message>
        <source>Soak</source>
        <translation>経過観察</translation>
    </message>
    <message>
        <source>Verify</source>
        <translation>検証</translation>
    </message>
    <message>
        <source>Clean up</source>
        <translation>後片付け</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>スキーマ</translation>
    </message>
    <message>
        <source>Database failover</source>
        <translation>データベースのフェイルオーバー</translation>
    </message>
    <message>
        <source>Only one node</source>
        <translation>1 ノードのみ</translation>
    </message>
    <message>
        <source>Configuration repair</source>
        <translation>設定の修復</translation>
    </message>
    <message>
        <source>Variables</source>
        <translation>変数</translation>
    </message>
    <message>
        <source>Prepare</source>
        <translation>準備</translation>
    </message>
    <message>
        <source>Configure</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>All but one together, with downtime</source>
        <translation>1台を残して一括（停止あり）</translation>
    </message>
    <message>
        <source>Passwords</source>
        <translation>パスワード</translation>
    </message>
    <message>
        <source>Patch or reboot</source>
        <translation>パッチ適用・ホスト再起動</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>変更</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>元に戻す</translation>
    </message>
    <message>
        <source>Reboot</source>
        <translation>再起動</translation>
    </message>
    <message>
        <source>New boot</source>
        <translation>再起動の確認</translation>
    </message>
    <message>
        <source>Migrations</source>
        <translation>マイグレーション</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>バージョン</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>Secrets</source>
        <translation>シークレット</translation>
    </message>
    <message>
        <source>Other hosts</source>
        <translation>ほかのホスト</translation>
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
        <translation>%2クラスターの全%1ノードが正常です。</translation>
    </message>
    <message>
        <source>No alarms in %1 clusters.</source>
        <translation>%1クラスターのいずれにもアラームはありません。</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%nノード</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was recorded before %1.</source>
        <translation>%1より前の記録はありません。</translation>
    </message>
    <message>
        <source>Nothing was recorded from %1 to %2.</source>
        <translation>%1から%2までの記録はありません。</translation>
    </message>
    <message numerus="yes">
        <source>%n problem(s) not confirmed yet</source>
        <translation>
            <numerusform>未確定の問題%n件</numerusform>
        </translation>
    </message>
    <message>
        <source>Since %1</source>
        <translation>%1から</translation>
    </message>
    <message numerus="yes">
        <source>%n more problem(s)</source>
        <translation>
            <numerusform>ほかに%n件の問題</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 earlier</source>
        <translation>その%1前</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1前</translation>
    </message>
    <message>
        <source>%1 requests a second</source>
        <translation>毎秒 %1 リクエスト</translation>
    </message>
    <message>
        <source>Not checked: %1</source>
        <translation>未確認: %1</translation>
    </message>
    <message>
        <source>threshold reached in about %1</source>
        <translation>約 %1 でしきい値に到達</translation>
    </message>
    <message>
        <source>no failed requests seen</source>
        <translation>失敗したリクエストは見られません</translation>
    </message>
</context>
<context>
    <name>HostConsent</name>
    <message>
        <source>Read files on the nodes&apos; machines?</source>
        <translation>ノードのマシン上のファイルを読み取りますか？</translation>
    </message>
    <message>
        <source>Rollcall can log in with your own ssh keys and run the commands below. They only read. If you decline, it goes on without them.</source>
        <translation>Rollcall はあなたの ssh 鍵でログインし、以下のコマンドを実行できます。読み取りのみです。拒否した場合は実行せずに続行します。</translation>
    </message>
    <message>
        <source>&amp;Agree</source>
        <translation>同意(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Without Them</source>
        <translation>含めずに続行(&amp;W)</translation>
    </message>
    <message>
        <source>This holds until Rollcall ends</source>
        <translation>Rollcallの終了まで有効です</translation>
    </message>
    <message>
        <source>Your consent could not be saved, so you will be asked again.</source>
        <translation>同意を保存できなかったため、次回も確認します。</translation>
    </message>
    <message>
        <source>Those marked [automatic] run by themselves, some also while all is well.</source>
        <translation>[automatic] の付いたものは自動で実行されます。一部は正常時にも実行されます。</translation>
    </message>
</context>
<context>
    <name>HostKey</name>
    <message>
        <source>Compare the fingerprint with the one from the host&apos;s administrator. Accepting adds the key to %1.</source>
        <translation>フィンガープリントをホストの管理者から入手したものと照合してください。承認すると鍵が%1に追加されます。</translation>
    </message>
    <message>
        <source>Cannot write %1: %2</source>
        <translation>%1に書き込めません: %2</translation>
    </message>
</context>
<context>
    <name>HostPurpose</name>
    <message>
        <source>Read the ends of the logs, automatically</source>
        <translation>ログの末尾を読む（自動）</translation>
    </message>
    <message>
        <source>Look into a problem, automatically</source>
        <translation>問題を調べる（自動）</translation>
    </message>
    <message>
        <source>Check the host, for an audit, a guide or a bundle</source>
        <translation>ホストを確認する（監査、ガイド、バンドル用）</translation>
    </message>
    <message>
        <source>Collect logs and details, for a bundle</source>
        <translation>ログと詳細を収集する（バンドル用）</translation>
    </message>
</context>
<context>
    <name>HostsForm</name>
    <message>
        <source>Agree and Test</source>
        <translation>同意してテスト</translation>
    </message>
    <message>
        <source>As in your ssh configuration</source>
        <translation>ssh の設定どおり</translation>
    </message>
    <message>
        <source>User</source>
        <translation>ユーザー</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>ポート</translation>
    </message>
    <message>
        <source>Proxy&apos;s login</source>
        <translation>プロキシのログイン</translation>
    </message>
    <message>
        <source>Optional: user@host</source>
        <translation>省略可: user@host</translation>
    </message>
    <message>
        <source>Rollcall logs in to %1 with your own ssh keys, and runs the commands below. They only read. Where the user may not, it tries sudo without a password.</source>
        <translation>Rollcall はお使いの ssh 鍵で %1 にログインし、以下のコマンドを実行します。いずれも読み取りのみです。権限がない場合はパスワードなしの sudo を試します。</translation>
    </message>
    <message>
        <source>%1 through %2</source>
        <translation>%1（%2 経由）</translation>
    </message>
    <message>
        <source>Enter only the user&apos;s name, and a number for the port.</source>
        <translation>ユーザー名だけを入力し、ポートには数字を入力してください。</translation>
    </message>
    <message>
        <source>Container</source>
        <translation>コンテナー</translation>
    </message>
    <message>
        <source>Only with Docker: its name, or its service in Compose</source>
        <translation>Dockerのみ: 名前、またはComposeのサービス</translation>
    </message>
    <message>
        <source>Compose files</source>
        <translation>Compose ファイル</translation>
    </message>
    <message>
        <source>Only with Compose: full paths, with commas between them</source>
        <translation>Composeのみ: フルパス（カンマ区切り）</translation>
    </message>
</context>
<context>
    <name>IncidentTimeline</name>
    <message>
        <source>%1 from %2 to %3 (%4)</source>
        <translation>%1: %2～%3（%4）</translation>
    </message>
    <message>
        <source>Gone</source>
        <translation>解消</translation>
    </message>
    <message>
        <source>now</source>
        <translation>現在</translation>
    </message>
    <message>
        <source>Open the whole time: %1</source>
        <translation>全期間で継続: %1</translation>
    </message>
    <message numerus="yes">
        <source>Occurred %n time(s) since %1, gone for %2 of %3</source>
        <translation>
            <numerusform>%1以降に%n回発生、%3のうち%2は解消</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>LineLabel</name>
    <message>
        <source>Threshold</source>
        <translation>しきい値</translation>
    </message>
    <message>
        <source>+%1 more</source>
        <translation>他%1件</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>全 %1 件</translation>
    </message>
</context>
<context>
    <name>MemberLookup</name>
    <message>
        <source>The code is wrong or already used. Enter the next one.</source>
        <translation>コードが間違っているか、使用済みです。次のコードを入力してください。</translation>
    </message>
    <message>
        <source>Enter the code from your authenticator app.</source>
        <translation>認証アプリのコードを入力してください。</translation>
    </message>
    <message>
        <source>The account is locked after too many attempts.</source>
        <translation>試行回数が多すぎるため、アカウントがロックされています。</translation>
    </message>
    <message>
        <source>Wrong user or password. Accounts with single sign-on need a token instead.</source>
        <translation>ユーザーまたはパスワードが違います。シングルサインオンのアカウントではトークンを使用してください。</translation>
    </message>
    <message>
        <source>The login failed (%1).</source>
        <translation>ログインに失敗しました（%1）。</translation>
    </message>
    <message>
        <source>Nodes in the member list: %1.</source>
        <translation>メンバーリスト内のノード: %1。</translation>
    </message>
    <message>
        <source>The member list cannot be read (%1).</source>
        <translation>メンバーリストを取得できません（%1）。</translation>
    </message>
    <message>
        <source>You are logged out again.</source>
        <translation>ログアウトしました。</translation>
    </message>
    <message>
        <source>Logging out failed. End the session under Profile &gt; Security.</source>
        <translation>ログアウトに失敗しました。「プロフィール &gt; セキュリティ」でセッションを終了してください。</translation>
    </message>
</context>
<context>
    <name>MetricsForm</name>
    <message>
        <source>Save and Test</source>
        <translation>保存してテスト</translation>
    </message>
    <message>
        <source>Some nodes have their own setting. Change it in the row Nodes.</source>
        <translation>独自の設定を持つノードがあります。「ノード」の行で変更してください。</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>ポート</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>1 から 65535 のポートを入力してください。</translation>
    </message>
</context>
<context>
    <name>NamedFile</name>
    <message>
        <source>cannot be read: %1</source>
        <extracomment>Keep the colon and the space: messages about secret files quote what follows them.</extracomment>
        <translation>読み取れません: %1</translation>
    </message>
    <message>
        <source>does not exist</source>
        <translation>存在しません</translation>
    </message>
    <message>
        <source>may not be read by you</source>
        <translation>読み取り権限がありません</translation>
    </message>
    <message>
        <source>is a symbolic link; name the file itself</source>
        <translation>シンボリックリンクです。実体を指定してください</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>通常のファイルではありません</translation>
    </message>
    <message>
        <source>is a folder</source>
        <translation>フォルダーです</translation>
    </message>
    <message>
        <source>gives no answer; does it lie on a network drive that is not there any more?</source>
        <translation>応答がありません。切断されたネットワークドライブ上にありませんか？</translation>
    </message>
    <message>
        <source>is larger than %1</source>
        <translation>%1を超えています</translation>
    </message>
</context>
<context>
    <name>NodeComparison</name>
    <message>
        <source>%1, different</source>
        <translation>%1、相違あり</translation>
    </message>
    <message>
        <source>mismatch since %1</source>
        <translation>%1から不一致</translation>
    </message>
    <message>
        <source>same</source>
        <translation>一致</translation>
    </message>
    <message>
        <source>differs</source>
        <translation>相違あり</translation>
    </message>
    <message>
        <source>not fully compared</source>
        <translation>一部未比較</translation>
    </message>
    <message>
        <source>Nothing to compare yet</source>
        <translation>比較できるものはまだありません</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>結果</translation>
    </message>
    <message>
        <source>No settings were read.</source>
        <translation>設定は読み取られていません。</translation>
    </message>
</context>
<context>
    <name>NodeFigure</name>
    <message>
        <source>Latency</source>
        <translation>レイテンシ</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>goroutine数</translation>
    </message>
    <message>
        <source>Threads</source>
        <translation>スレッド数</translation>
    </message>
    <message>
        <source>WebSockets</source>
        <translation>WebSocket数</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>時刻</translation>
    </message>
    <message>
        <source>peers %1</source>
        <translation>他ノード %1</translation>
    </message>
    <message>
        <source>peers %1 to %2</source>
        <translation>他ノード %1〜%2</translation>
    </message>
    <message>
        <source>%1, last known</source>
        <translation>%1（最終値）</translation>
    </message>
</context>
<context>
    <name>NodeValueReader</name>
    <message>
        <source>Client configuration hash</source>
        <translation>クライアント設定ハッシュ</translation>
    </message>
    <message>
        <source>Build</source>
        <translation>ビルド</translation>
    </message>
    <message>
        <source>Search backend</source>
        <translation>検索バックエンド</translation>
    </message>
    <message>
        <source>This product reports few of its settings, or none.</source>
        <translation>この製品は設定をほとんど、またはまったく報告しません。</translation>
    </message>
    <message>
        <source>Reading the configuration and the plugins needs a token.</source>
        <translation>設定とプラグインの読み取りにはトークンが必要です。</translation>
    </message>
    <message>
        <source>last known: %1</source>
        <translation>最終値: %1</translation>
    </message>
    <message>
        <source>The hashes differ, but none of the settings that could be read does.</source>
        <translation>ハッシュは異なりますが、読み取れた設定に差分はありません。</translation>
    </message>
    <message>
        <source>%1, not running</source>
        <translation>%1、未稼働</translation>
    </message>
    <message>
        <source>not read</source>
        <translation>未取得</translation>
    </message>
</context>
<context>
    <name>NoticeBody</name>
    <message>
        <source>here</source>
        <translation>ローカル</translation>
    </message>
    <message>
        <source>Since %1</source>
        <translation>%1以降</translation>
    </message>
    <message numerus="yes">
        <source>%1 · %2 of %n nodes</source>
        <translation>
            <numerusform>%1 · %nノード中%2台</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Notifier</name>
    <message>
        <source>Comes and goes: %1</source>
        <translation>断続的に発生: %1</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>ほか%n件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It comes and goes: %n time(s) so far</source>
        <translation>
            <numerusform>断続的に発生しています（これまでに%n回）</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n problems are resolved</source>
        <translation>
            <numerusform>%1: %n件の問題が解消しました</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: this computer&apos;s network is back after %2</source>
        <translation>%1: この端末のネットワークが%2後に復旧しました</translation>
    </message>
    <message>
        <source>%1: %2 is back after %3</source>
        <translation>%1: %2が%3後に復旧しました</translation>
    </message>
    <message>
        <source>%1: resolved after %2</source>
        <translation>%1: %2後に解消しました</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n problems came and went during the quiet hours</source>
        <translation>
            <numerusform>%1: 通知休止時間中に%n件の問題が発生し、解消しました</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, held back during the quiet hours: %2</source>
        <translation>%1（通知休止時間中に保留）: %2</translation>
    </message>
    <message>
        <source>Over again:</source>
        <translation>解消済み:</translation>
    </message>
    <message>
        <source>Still %1</source>
        <translation>継続中: %1</translation>
    </message>
    <message>
        <source>%1: no longer checked, so this may not be over</source>
        <translation>%1: 確認できなくなったため、問題が続いている可能性があります</translation>
    </message>
</context>
<context>
    <name>OpenClusters</name>
    <message>
        <source>The file of this cluster cannot be changed here.</source>
        <translation>このクラスターのファイルは、ここでは変更できません。</translation>
    </message>
    <message>
        <source>The threshold of this cluster cannot be changed here.</source>
        <translation>このクラスターのしきい値は、ここでは変更できません。</translation>
    </message>
</context>
<context>
    <name>PartGroup</name>
    <message>
        <source>Plugins</source>
        <translation>プラグイン</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>他 %n 件</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ProblemSheet</name>
    <message>
        <source>Why</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Compare the nodes</source>
        <translation>ノードを比較</translation>
    </message>
    <message>
        <source>Show the details</source>
        <translation>詳細を表示</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>未設定</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>セッション</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>実行者</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状態</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>テーブル</translation>
    </message>
    <message>
        <source>Show who sees whom</source>
        <translation>相互の認識状況を表示</translation>
    </message>
    <message>
        <source>Each row shows whom that node sees.</source>
        <translation>各行は、そのノードが認識している相手を示します。</translation>
    </message>
    <message>
        <source>peer %1</source>
        <translation>他ノード %1</translation>
    </message>
    <message>
        <source>Everything else</source>
        <translation>その他</translation>
    </message>
    <message>
        <source>stacks read at %1</source>
        <translation>%1 時点のスタック</translation>
    </message>
    <message>
        <source>Goroutines of %1</source>
        <translation>%1 のゴルーチン</translation>
    </message>
    <message>
        <source>Show the stacks</source>
        <translation>スタックを表示</translation>
    </message>
    <message>
        <source>Show in the log</source>
        <translation>ログで表示</translation>
    </message>
    <message>
        <source>Plugin</source>
        <translation>プラグイン</translation>
    </message>
    <message>
        <source>Component</source>
        <translation>コンポーネント</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>ステータス</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>エラー</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>メッセージ</translation>
    </message>
    <message>
        <source>Changed just before</source>
        <translation>直前の変更</translation>
    </message>
    <message>
        <source>Also checked</source>
        <translation>その他の確認項目</translation>
    </message>
    <message>
        <source>The server says</source>
        <translation>サーバーのメッセージ</translation>
    </message>
    <message>
        <source>Bring All to %1…</source>
        <translation>すべてを %1 に更新…</translation>
    </message>
    <message>
        <source>Bring %1 to %2…</source>
        <translation>%1 を %2 に更新…</translation>
    </message>
    <message>
        <source>Repair %1…</source>
        <translation>%1 を修復…</translation>
    </message>
    <message>
        <source>Repair…</source>
        <translation>修復…</translation>
    </message>
    <message>
        <source>Restart %1…</source>
        <translation>%1 を再起動…</translation>
    </message>
    <message>
        <source>Restart…</source>
        <translation>再起動…</translation>
    </message>
</context>
<context>
    <name>ProxyForm</name>
    <message>
        <source>Test and Save</source>
        <translation>テストして保存</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>アドレス</translation>
    </message>
    <message>
        <source>The address that users open. If there is a token, it is sent there too.</source>
        <translation>ユーザーが開くアドレスです。トークンがある場合は、ここにも送信されます。</translation>
    </message>
    <message>
        <source>Add your CA&apos;s certificate file in the row Nodes.</source>
        <translation>「ノード」の行で CA の証明書ファイルを追加してください。</translation>
    </message>
</context>
<context>
    <name>Readings</name>
    <message>
        <source>%1 works</source>
        <translation>%1 は正常</translation>
    </message>
    <message>
        <source>%1 fails</source>
        <translation>%1 は異常</translation>
    </message>
    <message>
        <source>%1 of %2 connections</source>
        <translation>%2 接続中 %1</translation>
    </message>
    <message>
        <source>From %1: %2</source>
        <translation>%1 から: %2</translation>
    </message>
    <message>
        <source>From %3: %1 of %2 lost</source>
        <translation>%3 から: %2 件中 %1 件が消失</translation>
    </message>
    <message>
        <source>Checksum %1</source>
        <translation>チェックサム %1</translation>
    </message>
    <message>
        <source>Not installed</source>
        <translation>未インストール</translation>
    </message>
    <message>
        <source>Installed</source>
        <translation>インストール済み</translation>
    </message>
    <message>
        <source>WebSocket refused</source>
        <translation>WebSocket 拒否</translation>
    </message>
    <message>
        <source>WebSocket opened</source>
        <translation>WebSocket 接続成功</translation>
    </message>
</context>
<context>
    <name>RecorderMachine</name>
    <message>
        <source>The recorder did not answer.</source>
        <translation>レコーダーから応答がありません。</translation>
    </message>
    <message>
        <source>It failed on the recorder: %1</source>
        <translation>レコーダーで失敗しました: %1</translation>
    </message>
    <message>
        <source>A service cannot have this name. Try “%1”.</source>
        <translation>この名前はサービスに使えません。「%1」を試してください。</translation>
    </message>
    <message>
        <source>Rollcall is not installed there, or does not start.</source>
        <translation>Rollcall がインストールされていないか、起動しません。</translation>
    </message>
    <message>
        <source>Rollcall %1 is too old for this. Upgrade it there first.</source>
        <translation>Rollcall %1 は古すぎます。先にアップグレードしてください。</translation>
    </message>
    <message>
        <source>systemd runs no services for %1 there.</source>
        <translation>そのマシンの systemd は %1 のサービスを実行していません。</translation>
    </message>
    <message>
        <source>That login leads to your own cluster file. Choose “Record on this computer”.</source>
        <translation>このログイン先は自分のクラスターファイルです。「このコンピューターで記録」を選んでください。</translation>
    </message>
    <message>
        <source>The status page needs a folder that %1 may write to.</source>
        <translation>ステータスページには %1 が書き込めるフォルダーが必要です。</translation>
    </message>
    <message>
        <source>Nothing was copied, because the files there have changed meanwhile.</source>
        <translation>コピー先のファイルが変更されたため、何もコピーしていません。</translation>
    </message>
    <message>
        <source>Nothing was changed, because the recorder refuses this file and may need an upgrade: %1</source>
        <translation>レコーダーがこのファイルを拒否したため、何も変更していません。アップグレードが必要かもしれません: %1</translation>
    </message>
    <message>
        <source>The service is not running.</source>
        <translation>サービスは動作していません。</translation>
    </message>
    <message>
        <source>The service is running.</source>
        <translation>サービスは動作しています。</translation>
    </message>
    <message>
        <source>It stops whenever %1 is logged out, and Rollcall may not change that. Run this there:</source>
        <translation>%1 がログアウトすると停止します。Rollcall には変更する権限がありません。そのマシンで次を実行してください:</translation>
    </message>
    <message>
        <source>The status page is written, but %1 is closed to other users. Check that your web server can read it.</source>
        <translation>ステータスページは書き込まれていますが、他のユーザーは %1 にアクセスできません。Web サーバーが読めるか確認してください。</translation>
    </message>
    <message>
        <source>The status page is written to %1.</source>
        <translation>ステータスページは %1 に書き込まれています。</translation>
    </message>
    <message>
        <source>The status page has not been written.</source>
        <translation>ステータスページは書き込まれていません。</translation>
    </message>
    <message>
        <source>The cluster could not be checked from there.</source>
        <translation>レコーダーからクラスターを確認できませんでした。</translation>
    </message>
    <message>
        <source>Seen from there: %1</source>
        <translation>レコーダーから見た状態: %1</translation>
    </message>
    <message>
        <source>Not checked from there: %1</source>
        <translation>レコーダーから未確認: %1</translation>
    </message>
    <message>
        <source>The recorder cannot log in to %1</source>
        <translation>レコーダーからログインできません: %1</translation>
    </message>
    <message>
        <source>It alerts nobody yet. Add a channel under Alerts, then update the recorder.</source>
        <translation>まだ誰にも通知されません。「アラート」でチャネルを追加し、レコーダーを更新してください。</translation>
    </message>
    <message>
        <source>No test alert could be sent from there.</source>
        <translation>レコーダーからテストアラートを送信できませんでした。</translation>
    </message>
    <message>
        <source>Its test alert was accepted (%1): %2</source>
        <translation>テストアラートは受理されました（%1）: %2</translation>
    </message>
    <message>
        <source>Its test alert failed (%1): %2</source>
        <translation>テストアラートに失敗しました（%1）: %2</translation>
    </message>
</context>
<context>
    <name>RecorderQuestion</name>
    <message>
        <source>It uses a newer format. Upgrade Rollcall on this computer.</source>
        <translation>より新しい形式が使われています。このコンピューターの Rollcall をアップグレードしてください。</translation>
    </message>
    <message>
        <source>Its answer cannot be read.</source>
        <translation>応答を読み取れません。</translation>
    </message>
    <message>
        <source>“%1” is another cluster there: no node has the same name and address.</source>
        <translation>レコーダー上の「%1」は別のクラスターです。名前とアドレスが一致するノードがありません。</translation>
    </message>
    <message>
        <source>Its clock and this computer&apos;s differ by %L1 s. Correct the one that is wrong.</source>
        <translation>このコンピューターと時刻が %L1 秒ずれています。誤っているほうを修正してください。</translation>
    </message>
    <message>
        <source>When asked, the recorder %1 had not seen the cluster since %2. Is its service running?</source>
        <translation>問い合わせの時点で、レコーダー %1 は %2 以降クラスターを確認できていませんでした。サービスは動作していますか？</translation>
    </message>
    <message>
        <source>Rollcall is not installed there.</source>
        <translation>接続先に Rollcall がインストールされていません。</translation>
    </message>
    <message>
        <source>Its Rollcall is too old. Upgrade it, and restart its service.</source>
        <translation>接続先の Rollcall が古すぎます。アップグレードしてサービスを再起動してください。</translation>
    </message>
    <message>
        <source>The transfer was cut off, and will be tried again.</source>
        <translation>転送が中断されました。後で再試行します。</translation>
    </message>
    <message>
        <source>ssh failed: %1</source>
        <translation>ssh が失敗しました: %1</translation>
    </message>
    <message>
        <source>It answered: %1</source>
        <translation>応答: %1</translation>
    </message>
</context>
<context>
    <name>Secrets</name>
    <message>
        <source>the environment variable %1 is not set</source>
        <translation>環境変数%1が設定されていません</translation>
    </message>
    <message>
        <source>the environment variable %1 is empty</source>
        <translation>環境変数%1が空です</translation>
    </message>
    <message>
        <source>the secret file %1 does not exist</source>
        <translation>シークレットファイル%1が存在しません</translation>
    </message>
    <message>
        <source>the secret file %1 is larger than %2 KiB; this is no secret</source>
        <translation>シークレットファイル%1が%2 KiBを超えています。シークレットではありません</translation>
    </message>
    <message>
        <source>you may not read the secret file %1</source>
        <translation>シークレットファイル%1の読み取り権限がありません</translation>
    </message>
    <message>
        <source>the secret file %1 cannot be read (%2)</source>
        <translation>シークレットファイル%1を読み取れません（%2）</translation>
    </message>
    <message>
        <source>the secret file %1 is a symbolic link; name the file itself</source>
        <translation>シークレットファイル%1はシンボリックリンクです。実体を指定してください</translation>
    </message>
    <message>
        <source>the secret file %1 is not a regular file</source>
        <translation>シークレットファイル%1は通常のファイルではありません</translation>
    </message>
    <message>
        <source>the secret file %1 has mode 0%2, so that others may read it, and does not look like a secret: is it the right file?</source>
        <translation>シークレットファイル%1はモードが0%2で他のユーザーも読み取れるうえ、シークレットではないようです。正しいファイルか確認してください</translation>
    </message>
    <message>
        <source>the secret file %1 has mode 0%2, so that others may read it; keep the secret in a file of its own with mode 0600</source>
        <translation>シークレットファイル%1はモードが0%2で、他のユーザーも読み取れます。シークレットはモード0600の専用ファイルに保存してください</translation>
    </message>
    <message>
        <source>the secret file %1 has mode 0%2, so that others may read it; run: chmod 600 %1</source>
        <translation>シークレットファイル%1はモードが0%2で、他のユーザーも読み取れます。次を実行してください: chmod 600 %1</translation>
    </message>
    <message>
        <source>the secret file %1 belongs to another user; it must belong to the one who runs this program</source>
        <translation>シークレットファイル%1の所有者が別のユーザーです。このプログラムの実行ユーザーが所有している必要があります</translation>
    </message>
    <message>
        <source>the secret file %1 is empty</source>
        <translation>シークレットファイル%1が空です</translation>
    </message>
    <message>
        <source>access to the keychain entry %1 was denied</source>
        <translation>キーチェーン項目%1へのアクセスが拒否されました</translation>
    </message>
    <message>
        <source>no keychain answers, so %1 could not be read from it (%2); start one (gnome-keyring, KWallet), or name the secret by env or file</source>
        <translation>キーチェーンが応答しないため、%1を読み取れませんでした（%2）。キーチェーン（gnome-keyring、KWallet）を起動するか、envまたはfileでシークレットを指定してください</translation>
    </message>
    <message>
        <source>no keychain answers, so %1 could not be changed (%2)</source>
        <translation>キーチェーンが応答しないため、%1を変更できませんでした（%2）</translation>
    </message>
    <message>
        <source>the keychain reported an error for %1: %2</source>
        <translation>キーチェーンが%1についてエラーを返しました: %2</translation>
    </message>
    <message>
        <source>the keychain entry %1 is empty</source>
        <translation>キーチェーン項目%1が空です</translation>
    </message>
    <message>
        <source>the keychain is locked, so %1 could not be read from it; unlock it and try again</source>
        <translation>キーチェーンがロックされているため、%1を読み取れませんでした。ロックを解除して再試行してください</translation>
    </message>
    <message>
        <source>the keychain is locked, so %1 could not be changed; unlock it and try again</source>
        <translation>キーチェーンがロックされているため、%1を変更できませんでした。ロックを解除して再試行してください</translation>
    </message>
    <message>
        <source>the keychain gave no answer for %1 within %2 s; is a prompt of it waiting for a password?</source>
        <translation>%1について、キーチェーンが%2秒以内に応答しませんでした。パスワードの入力待ちになっていないか確認してください</translation>
    </message>
    <message>
        <source>the keychain has no entry %1 of the service rollcall</source>
        <translation>キーチェーンにサービスrollcallの項目%1がありません</translation>
    </message>
    <message>
        <source>there is no keychain</source>
        <translation>キーチェーンがありません</translation>
    </message>
    <message>
        <source>another secret is already named %1</source>
        <translation>%1という名前のシークレットは既に存在します</translation>
    </message>
    <message>
        <source>keychain entry &quot;%1&quot;</source>
        <translation>キーチェーン項目「%1」</translation>
    </message>
    <message>
        <source>environment variable %1</source>
        <translation>環境変数%1</translation>
    </message>
    <message>
        <source>file %1</source>
        <translation>ファイル%1</translation>
    </message>
    <message>
        <source>%1: there is nothing here that could read it</source>
        <translation>%1: この環境には読み取る手段がありません</translation>
    </message>
    <message>
        <source>%1: no answer yet; what needs it is not asked until then</source>
        <translation>%1: まだ応答がありません。これを必要とする問い合わせは応答があるまで保留します</translation>
    </message>
    <message>
        <source>%1 holds only white space or quotes</source>
        <translation>%1には空白または引用符しかありません</translation>
    </message>
    <message>
        <source>%1 has several lines; it must hold the secret alone</source>
        <translation>%1に複数の行があります。シークレットのみを保存してください</translation>
    </message>
    <message>
        <source>%1 contains a control character; copy the secret again</source>
        <translation>%1に制御文字が含まれています。シークレットをコピーし直してください</translation>
    </message>
    <message>
        <source>%1 contains %2; copy the token again</source>
        <translation>%1に%2が含まれています。トークンをコピーし直してください</translation>
    </message>
    <message>
        <source>a character outside ASCII</source>
        <translation>ASCII以外の文字</translation>
    </message>
</context>
<context>
    <name>SetupRow</name>
    <message>
        <source>Needs your consent</source>
        <translation>同意が必要です</translation>
    </message>
    <message>
        <source>The secret cannot be read</source>
        <translation>シークレットを読み取れません</translation>
    </message>
    <message>
        <source>Cannot read %1</source>
        <translation>%1を読み取れません</translation>
    </message>
    <message>
        <source>%1 of %2 answer</source>
        <translation>%2 台中 %1 台が応答</translation>
    </message>
    <message>
        <source>Not entered</source>
        <translation>未入力</translation>
    </message>
    <message>
        <source>Not confirmed yet</source>
        <translation>まだ確認できていません</translation>
    </message>
    <message>
        <source>Rejected by %1</source>
        <translation>%1 に拒否されました</translation>
    </message>
    <message>
        <source>Accepted, but a right is missing</source>
        <translation>認証されましたが、権限が足りません</translation>
    </message>
    <message>
        <source>Accepted</source>
        <translation>認証成功</translation>
    </message>
    <message>
        <source>Read from every node that answers</source>
        <translation>応答するすべてのノードから取得</translation>
    </message>
    <message>
        <source>Missing on %1 of %2 nodes</source>
        <translation>%2 台中 %1 台で取得できません</translation>
    </message>
    <message>
        <source>Turned off on the server</source>
        <translation>サーバーで無効になっています</translation>
    </message>
    <message>
        <source>Found port %1</source>
        <translation>ポート %1 を検出</translation>
    </message>
    <message>
        <source>No answer from %1</source>
        <translation>%1 から応答がありません</translation>
    </message>
    <message>
        <source>Needs the address that users open</source>
        <translation>ユーザーが開くアドレスが必要です</translation>
    </message>
    <message>
        <source>Found %1, which would also get the token</source>
        <translation>%1 を検出（トークンも送信されます）</translation>
    </message>
    <message>
        <source>Found %1</source>
        <translation>%1 を検出</translation>
    </message>
    <message>
        <source>Needs a read-only login</source>
        <translation>読み取り専用のログインが必要です</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%2 の %1</translation>
    </message>
    <message>
        <source>Needs one login for all nodes</source>
        <translation>全ノード共通のログインが必要です</translation>
    </message>
    <message>
        <source>A login on %1 of %2 nodes</source>
        <translation>%2 台中 %1 台にログインを設定済み</translation>
    </message>
    <message>
        <source>Asking…</source>
        <translation>問い合わせ中…</translation>
    </message>
    <message>
        <source>No channel yet</source>
        <translation>チャンネルはまだありません</translation>
    </message>
    <message>
        <source>Needs a machine that stays on</source>
        <translation>常時稼働のマシンが必要です</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>ログイン</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>トークン</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>メトリクス</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>プロキシ</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>データベース</translation>
    </message>
    <message>
        <source>Hosts, over ssh</source>
        <translation>ホスト（ssh）</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>アラート</translation>
    </message>
    <message>
        <source>Recorder</source>
        <translation>レコーダー</translation>
    </message>
    <message>
        <source>Up or down, version, certificate</source>
        <translation>稼働状況、バージョン、証明書</translation>
    </message>
    <message>
        <source>Members, settings, plugins and jobs</source>
        <translation>メンバー、設定、プラグイン、ジョブ</translation>
    </message>
    <message>
        <source>Whether all nodes run the same software</source>
        <translation>全ノードのソフトウェアが同じかどうか</translation>
    </message>
    <message>
        <source>What users experience, and the load</source>
        <translation>ユーザーの体感と負荷</translation>
    </message>
    <message>
        <source>Whether users reach every node</source>
        <translation>ユーザーが各ノードに届くかどうか</translation>
    </message>
    <message>
        <source>Whether users reach the cluster</source>
        <translation>ユーザーがクラスターに届くかどうか</translation>
    </message>
    <message>
        <source>Locks, slow queries and replica lag in PostgreSQL</source>
        <translation>PostgreSQL のロック、遅いクエリ、レプリカ遅延</translation>
    </message>
    <message>
        <source>Why a node is down; its log and disk</source>
        <translation>ノード停止の理由、ログ、ディスク</translation>
    </message>
    <message>
        <source>Chat, e-mail or pager</source>
        <translation>チャット、メール、オンコール通知</translation>
    </message>
    <message>
        <source>History and alerts while this window is closed</source>
        <translation>ウィンドウを閉じている間の履歴とアラート</translation>
    </message>
    <message>
        <source>Waiting for %1…</source>
        <translation>%1を待機中…</translation>
    </message>
    <message>
        <source>Needs a channel to post in</source>
        <translation>投稿先のチャンネルが必要</translation>
    </message>
    <message>
        <source>No test post has arrived</source>
        <translation>テスト投稿は届いていません</translation>
    </message>
    <message>
        <source>Posts in %1/%2</source>
        <translation>%1/%2 に投稿</translation>
    </message>
    <message>
        <source>Needs ssh to the proxy, or a local file</source>
        <translation>プロキシへのssh、またはローカルファイルが必要</translation>
    </message>
    <message>
        <source>Read and understood</source>
        <translation>読み取りと解析に成功</translation>
    </message>
    <message>
        <source>Needs a login</source>
        <translation>ログインが必要</translation>
    </message>
    <message>
        <source>Canary</source>
        <translation>カナリア</translation>
    </message>
    <message>
        <source>Access log</source>
        <translation>アクセスログ</translation>
    </message>
    <message>
        <source>Settings, plugins, jobs and the log</source>
        <translation>設定、プラグイン、ジョブ、ログ</translation>
    </message>
    <message>
        <source>Whether posting works, even when nobody posts</source>
        <translation>誰も投稿していないときでも投稿できるか</translation>
    </message>
    <message>
        <source>Which requests of users succeed or fail</source>
        <translation>ユーザーのリクエストの成否</translation>
    </message>
    <message>
        <source>Whether users reach the server</source>
        <translation>ユーザーがサーバーに到達できるか</translation>
    </message>
</context>
<context>
    <name>Silence</name>
    <message>
        <source>paused</source>
        <translation>一時停止中</translation>
    </message>
    <message>
        <source>maintenance until %1</source>
        <translation>%1までメンテナンス</translation>
    </message>
    <message>
        <source>maintenance of %1 until %2</source>
        <translation>%1は%2までメンテナンス</translation>
    </message>
    <message>
        <source>guided work on %1</source>
        <translation>%1でガイド作業中</translation>
    </message>
    <message>
        <source>guided work</source>
        <translation>ガイド作業中</translation>
    </message>
    <message>
        <source>acknowledged by %1</source>
        <translation>%1が確認済み</translation>
    </message>
    <message>
        <source>acknowledged by %1 until %2</source>
        <translation>%1が確認済み（%2まで）</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>“%1” acknowledged by %2 until %3</source>
        <translation>「%1」を %2 が %3 まで確認済み</translation>
    </message>
    <message>
        <source>“%1” acknowledged by %2</source>
        <translation>「%1」を %2 が確認済み</translation>
    </message>
</context>
<context>
    <name>Tile</name>
    <message>
        <source>%1, proxy</source>
        <translation>%1、プロキシ</translation>
    </message>
    <message>
        <source>this computer is offline</source>
        <translation>この端末はオフラインです</translation>
    </message>
    <message>
        <source>presumed leader</source>
        <translation>推定リーダー</translation>
    </message>
    <message>
        <source>latency %1</source>
        <translation>レイテンシ%1</translation>
    </message>
    <message numerus="yes">
        <source>%n restart(s) in the last 30 minutes</source>
        <translation>
            <numerusform>過去30分に%n回再起動</numerusform>
        </translation>
    </message>
    <message>
        <source>paused</source>
        <translation>一時停止中</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>プロキシ</translation>
    </message>
    <message numerus="yes">
        <source>%1, reaches %n node(s)</source>
        <translation>
            <numerusform>%1、%nノードに到達</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Reaches %n node(s)</source>
        <translation>
            <numerusform>%nノードに到達</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, cannot tell which nodes it reaches</source>
        <translation>%1、到達先ノードは判別不能</translation>
    </message>
    <message>
        <source>Not asked yet</source>
        <translation>問い合わせ前</translation>
    </message>
    <message>
        <source>No data</source>
        <translation>データなし</translation>
    </message>
    <message>
        <source>No answer, asking again</source>
        <translation>応答なし、再試行中</translation>
    </message>
    <message>
        <source>never seen</source>
        <translation>応答履歴なし</translation>
    </message>
    <message>
        <source>last seen %1</source>
        <translation>最終応答 %1</translation>
    </message>
    <message>
        <source>%1 old</source>
        <translation>%1前</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状態</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>製品</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>レイテンシ</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>負荷</translation>
    </message>
    <message>
        <source>30 min</source>
        <translation>30分</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>備考</translation>
    </message>
    <message>
        <source>This computer is offline</source>
        <translation>この端末はオフラインです</translation>
    </message>
    <message>
        <source>%1 of %2 shown</source>
        <translation>%2件中%1件を表示</translation>
    </message>
    <message>
        <source>Stopped as planned</source>
        <translation>計画どおり停止中</translation>
    </message>
    <message>
        <source>primary, %1 of %2 connections</source>
        <translation>プライマリ、接続 %1/%2</translation>
    </message>
    <message>
        <source>replica, %1 behind</source>
        <translation>レプリカ、%1 の遅れ</translation>
    </message>
    <message>
        <source>replica</source>
        <translation>レプリカ</translation>
    </message>
    <message>
        <source>role unknown</source>
        <translation>役割は不明</translation>
    </message>
    <message>
        <source>%1 of %2 pods ready</source>
        <translation>Pod %2 個中 %1 個が準備完了</translation>
    </message>
    <message>
        <source>Waiting for %1</source>
        <translation>%1 を待機中</translation>
    </message>
    <message>
        <source>Affected by %1</source>
        <translation>%1 の影響あり</translation>
    </message>
    <message>
        <source>primary</source>
        <translation>プライマリ</translation>
    </message>
    <message>
        <source>%1 % CPU</source>
        <translation>CPU %1%</translation>
    </message>
    <message>
        <source>Answers in %1</source>
        <translation>応答時間 %1</translation>
    </message>
</context>
<context>
    <name>TimeComparison</name>
    <message>
        <source>not stored</source>
        <translation>保存なし</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>変更</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>変更前</translation>
    </message>
    <message>
        <source>After</source>
        <translation>変更後</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Seen at</source>
        <translation>検出日時</translation>
    </message>
    <message>
        <source>Changes made while Rollcall was not watching are missing, as are those older than %1 days.</source>
        <translation>Rollcallが監視していない間の変更と、%1日より前の変更は含まれません。</translation>
    </message>
    <message>
        <source>This list has no values of settings. To compare them, make a bundle before and after a change.</source>
        <translation>この一覧に設定の値は含まれません。比較するには、変更の前後にバンドルを作成してください。</translation>
    </message>
    <message>
        <source>Only the latest %1 changes are listed.</source>
        <translation>最新の%1件の変更のみ表示しています。</translation>
    </message>
    <message>
        <source>No change of versions, plugins or settings was seen while Rollcall was watching. This goes back %1 days at most.</source>
        <translation>Rollcall の監視中にバージョン、プラグイン、設定の変更はありませんでした。対象は最大で過去 %1 日間です。</translation>
    </message>
</context>
<context>
    <name>TimePlot</name>
    <message>
        <source>Threshold %1, above the visible range</source>
        <translation>しきい値%1（表示範囲より上）</translation>
    </message>
    <message>
        <source>No data for this time</source>
        <translation>この期間のデータはありません</translation>
    </message>
    <message>
        <source>dotted: from Prometheus</source>
        <translation>点線: Prometheus のデータ</translation>
    </message>
    <message>
        <source>Incident</source>
        <translation>インシデント</translation>
    </message>
</context>
<context>
    <name>TokenForm</name>
    <message>
        <source>Test and Save</source>
        <translation>テストして保存</translation>
    </message>
    <message>
        <source>User</source>
        <translation>ユーザー</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>パスワード</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>トークン</translation>
    </message>
    <message>
        <source>How Do I Get One?</source>
        <translation>取得方法</translation>
    </message>
    <message>
        <source>Enter the user and the password.</source>
        <translation>ユーザーとパスワードを入力してください。</translation>
    </message>
    <message>
        <source>Paste the token.</source>
        <translation>トークンを貼り付けてください。</translation>
    </message>
    <message>
        <source>This is not a token. Copy it again, without any other text.</source>
        <translation>トークンではありません。余分な文字を含めずにコピーし直してください。</translation>
    </message>
    <message>
        <source>It goes into your keychain; without one, keep a copy. It is sent only to: %1</source>
        <translation>キーチェーンに保存されます。ない場合は控えを保管してください。送信先は次のみです: %1</translation>
    </message>
    <message>
        <source>Save and Test</source>
        <translation>保存してテスト</translation>
    </message>
</context>
<context>
    <name>Trends</name>
    <message>
        <source>Goroutines</source>
        <translation>goroutine数</translation>
    </message>
    <message>
        <source>Threads</source>
        <translation>スレッド数</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>レイテンシ</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>メモリ</translation>
    </message>
    <message>
        <source>Database connections</source>
        <translation>データベース接続数</translation>
    </message>
    <message>
        <source>WebSockets</source>
        <translation>WebSocket数</translation>
    </message>
    <message>
        <source>Gossip health score (0 is best)</source>
        <translation>ゴシップのヘルススコア（0が最良）</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1秒</translation>
    </message>
    <message>
        <source>MMM yyyy</source>
        <translation>yyyy年M月</translation>
    </message>
    <message>
        <source>d MMM</source>
        <translation>M月d日</translation>
    </message>
    <message>
        <source>The cluster</source>
        <translation>クラスター</translation>
    </message>
    <message>
        <source>The proxy</source>
        <translation>プロキシ</translation>
    </message>
    <message>
        <source>%1: %2 (began)</source>
        <translation>%1: %2（発生）</translation>
    </message>
    <message>
        <source>%1: %2 (over)</source>
        <translation>%1: %2（解消）</translation>
    </message>
    <message>
        <source>Rollcall started watching</source>
        <translation>Rollcallが監視を開始</translation>
    </message>
    <message>
        <source>The clock of this computer was set back by %1</source>
        <translation>この端末の時計が%1戻されました</translation>
    </message>
    <message>
        <source>Lag of the slowest replica</source>
        <translation>最も遅いレプリカの遅延</translation>
    </message>
    <message>
        <source>Failed requests</source>
        <translation>失敗したリクエスト</translation>
    </message>
    <message>
        <source>Message delivery</source>
        <translation>メッセージ配信</translation>
    </message>
    <message>
        <source>Clock offset</source>
        <translation>時刻のずれ</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1%</translation>
    </message>
    <message>
        <source>CPU (100 % is one core)</source>
        <translation>CPU（100% は 1 コア）</translation>
    </message>
    <message>
        <source>Requests a second</source>
        <translation>毎秒のリクエスト数</translation>
    </message>
    <message>
        <source>Requests a second, with health checks</source>
        <translation>毎秒のリクエスト数（ヘルスチェックを含む）</translation>
    </message>
    <message>
        <source>Attempts a minute</source>
        <translation>毎分の試行回数</translation>
    </message>
    <message>
        <source>Failed attempts</source>
        <translation>失敗した試行</translation>
    </message>
    <message>
        <source>Mean time</source>
        <translation>平均時間</translation>
    </message>
    <message>
        <source>%1, mean</source>
        <translation>%1（平均）</translation>
    </message>
    <message>
        <source>%1, a second</source>
        <translation>%1（毎秒）</translation>
    </message>
</context>
<context>
    <name>TypedText</name>
    <message>
        <source>a no-break space (%1)</source>
        <translation>ノーブレークスペース（%1）</translation>
    </message>
    <message>
        <source>a special space (%1)</source>
        <translation>特殊な空白（%1）</translation>
    </message>
    <message>
        <source>an invisible character (%1)</source>
        <translation>不可視文字（%1）</translation>
    </message>
    <message>
        <source>a typographic quote (%1)</source>
        <translation>ASCII以外の引用符（%1）</translation>
    </message>
    <message>
        <source>a typographic dash (%1)</source>
        <translation>ASCII以外のダッシュ（%1）</translation>
    </message>
    <message>
        <source>a full-width character (%1)</source>
        <translation>全角文字（%1）</translation>
    </message>
</context>
<context>
    <name>Wording</name>
    <message>
        <source>{nodes} ({value})</source>
        <translation>{nodes}（{value}）</translation>
    </message>
    <message>
        <source>no node answers</source>
        <translation>どのノードも応答しません</translation>
    </message>
    <message>
        <source>clustering is enabled on every node</source>
        <translation>全ノードでクラスタリングが有効です</translation>
    </message>
    <message>
        <source>it is unknown whether clustering is enabled on {nodes}</source>
        <translation>{nodes}でクラスタリングが有効かは不明です</translation>
    </message>
    <message>
        <source>clustering is disabled on {nodes} (ClusterSettings.Enable)</source>
        <translation>{nodes}でクラスタリングが無効です（ClusterSettings.Enable）</translation>
    </message>
    <message>
        <source>all nodes have the same cluster name: {name}</source>
        <translation>全ノードのクラスター名が一致しています: {name}</translation>
    </message>
    <message>
        <source>the cluster name of {nodes} is unknown</source>
        <translation>{nodes}のクラスター名は不明です</translation>
    </message>
    <message>
        <source>the nodes need the same cluster name, and it must not be empty: {nodes}</source>
        <translation>全ノードに、空でない同一のクラスター名が必要です: {nodes}</translation>
    </message>
    <message>
        <source>several nodes use the same name in the cluster: {names}; set ClusterSettings.OverrideHostname</source>
        <translation>クラスター内でノード名が重複しています: {names}。ClusterSettings.OverrideHostnameを設定してください</translation>
    </message>
    <message>
        <source>no member list could be read, so the nodes&apos; names in the cluster are unknown</source>
        <translation>メンバーリストを取得できなかったため、クラスター内のノード名は不明です</translation>
    </message>
    <message>
        <source>every node has a unique name in the cluster</source>
        <translation>クラスター内のノード名に重複はありません</translation>
    </message>
    <message>
        <source>no node lists any other, so they do not form a cluster</source>
        <translation>どのノードのリストにも他のノードがなく、クラスターが形成されていません</translation>
    </message>
    <message>
        <source>every node sees every other</source>
        <translation>全ノードが互いを認識しています</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can see every other node</source>
        <translation>{nodes}が他の全ノードを認識できるかは不明です</translation>
    </message>
    <message>
        <source>the gossip port is open on every node</source>
        <translation>全ノードでゴシップポートが開いています</translation>
    </message>
    <message>
        <source>the gossip port of {nodes} did not answer this computer; it may still be open between the nodes</source>
        <translation>{nodes}のゴシップポートはこの端末に応答しませんでした。ノード間では開いている可能性があります</translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} is closed; it is needed for TCP and UDP</source>
        <translation>
            <numerusform>{nodes}のゴシップポートが閉じています。TCPとUDPの両方で必要です</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip layer reports every node as alive</source>
        <translation>ゴシップ層は全ノードを稼働中と報告しています</translation>
    </message>
    <message>
        <source>the gossip member list of {nodes} is unknown</source>
        <translation>{nodes}のゴシップのメンバーリストは不明です</translation>
    </message>
    <message>
        <source>gossip is encrypted on every node</source>
        <translation>全ノードでゴシップが暗号化されています</translation>
    </message>
    <message>
        <source>gossip is not encrypted on any node</source>
        <translation>どのノードでもゴシップは暗号化されていません</translation>
    </message>
    <message>
        <source>it is unknown whether gossip is encrypted on {nodes}</source>
        <translation>{nodes}でゴシップが暗号化されているかは不明です</translation>
    </message>
    <message>
        <source>gossip is encrypted on some nodes only, so they cannot talk to each other: {nodes}</source>
        <translation>一部のノードだけゴシップが暗号化されているため、互いに通信できません: {nodes}</translation>
    </message>
    <message>
        <source>configuration files are read-only for the System Console</source>
        <translation>設定ファイルはシステムコンソールからは読み取り専用です</translation>
    </message>
    <message>
        <source>ClusterSettings.ReadOnlyConfig of {nodes} is unknown</source>
        <translation>{nodes}のClusterSettings.ReadOnlyConfigは不明です</translation>
    </message>
    <message>
        <source>ClusterSettings.ReadOnlyConfig is off on {nodes}: unless the configuration is stored in the database, a change in the System Console reaches only one node&apos;s file</source>
        <translation>{nodes}でClusterSettings.ReadOnlyConfigが無効です。設定をデータベースに保存していない場合、システムコンソールでの変更は1台のファイルにしか反映されません</translation>
    </message>
    <message>
        <source>the licence covers clustering</source>
        <translation>ライセンスはクラスタリングに対応しています</translation>
    </message>
    <message>
        <source>it is unknown whether the licence on {nodes} covers clustering</source>
        <translation>{nodes}のライセンスがクラスタリングに対応しているかは不明です</translation>
    </message>
    <message numerus="yes">
        <source>the nodes form a cluster, but {nodes} reports no licence for it</source>
        <translation>
            <numerusform>クラスターは形成されていますが、{nodes}は対応するライセンスがないと報告しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has no licence for clustering</source>
        <translation>
            <numerusform>{nodes}にはクラスタリングのライセンスがありません</numerusform>
        </translation>
    </message>
    <message>
        <source>{source}, {type}</source>
        <translation>{source}、{type}</translation>
    </message>
    <message>
        <source>all nodes share their file storage: {nodes}</source>
        <translation>全ノードがファイルストレージを共有しています: {nodes}</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} shares its file storage with the others</source>
        <translation>
            <numerusform>{nodes}が他のノードとファイルストレージを共有しているかは不明です</numerusform>
        </translation>
    </message>
    <message>
        <source>the nodes mount their file storage from different sources: {nodes}</source>
        <translation>ファイルストレージのマウント元がノード間で異なります: {nodes}</translation>
    </message>
    <message>
        <source>files are stored on local disks, so uploads to one node are missing on the others: {nodes}</source>
        <translation>ファイルがローカルディスクに保存されるため、アップロードを他のノードから参照できません: {nodes}</translation>
    </message>
    <message>
        <source>the database is PostgreSQL</source>
        <translation>データベースはPostgreSQLです</translation>
    </message>
    <message>
        <source>the database driver of {nodes} is unknown</source>
        <translation>{nodes}のデータベースドライバーは不明です</translation>
    </message>
    <message>
        <source>Mattermost 11 and later require PostgreSQL: {nodes}</source>
        <translation>Mattermost 11以降にはPostgreSQLが必要です: {nodes}</translation>
    </message>
    <message>
        <source>the database has read replicas</source>
        <translation>データベースにリードレプリカがあります</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} has read replicas of the database</source>
        <translation>{nodes}にリードレプリカが設定されているかは不明です</translation>
    </message>
    <message>
        <source>no read replicas are configured on {nodes}; a failover that the database handles by itself is not visible here</source>
        <translation>{nodes}にリードレプリカが設定されていません。データベース側で行うフェイルオーバーは、ここでは確認できません</translation>
    </message>
    <message>
        <source>the job scheduler is enabled on every node</source>
        <translation>全ノードでジョブスケジューラーが有効です</translation>
    </message>
    <message>
        <source>it is unknown whether the job scheduler is enabled on {nodes}</source>
        <translation>{nodes}でジョブスケジューラーが有効かは不明です</translation>
    </message>
    <message>
        <source>JobSettings.RunScheduler is off on {nodes}: no recurring jobs run while such a node is the leader</source>
        <translation>{nodes}でJobSettings.RunSchedulerが無効です。該当ノードがリーダーの間は定期ジョブが実行されません</translation>
    </message>
    <message>
        <source>jobs are enabled on every node</source>
        <translation>全ノードでジョブが有効です</translation>
    </message>
    <message>
        <source>it is unknown whether jobs are enabled on {nodes}</source>
        <translation>{nodes}でジョブが有効かは不明です</translation>
    </message>
    <message>
        <source>jobs are disabled on {nodes} (JobSettings.RunJobs), so none run while the other nodes are down</source>
        <translation>{nodes}でジョブが無効なため（JobSettings.RunJobs）、他のノードの停止中はジョブが実行されません</translation>
    </message>
    <message>
        <source>jobs are disabled on {nodes} (JobSettings.RunJobs)</source>
        <translation>{nodes}でジョブが無効です（JobSettings.RunJobs）</translation>
    </message>
    <message>
        <source>every node provides metrics</source>
        <translation>全ノードがメトリクスを提供しています</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} provides metrics</source>
        <translation>
            <numerusform>{nodes}がメトリクスを提供しているかは不明です</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} provides no metrics, so leaks and overload are noticed late</source>
        <translation>
            <numerusform>{nodes}がメトリクスを提供していないため、リークや過負荷の発見が遅れます</numerusform>
        </translation>
    </message>
    <message>
        <source>the service is running on every node and starts at boot</source>
        <translation>全ノードでサービスが稼働しており、自動起動も有効です</translation>
    </message>
    <message>
        <source>the state of the service on {nodes} is unknown</source>
        <translation>{nodes}のサービスの状態は不明です</translation>
    </message>
    <message>
        <source>the service does not start at boot: {nodes}</source>
        <translation>サービスの自動起動が無効です: {nodes}</translation>
    </message>
    <message>
        <source>the service is not running: {nodes}</source>
        <translation>サービスが稼働していません: {nodes}</translation>
    </message>
    <message>
        <source>{open} of {limit}</source>
        <translation>{open}/{limit}</translation>
    </message>
    <message>
        <source>the limit on open files is high enough on every node</source>
        <translation>全ノードでオープンファイル数の上限は十分です</translation>
    </message>
    <message>
        <source>the limit on open files on {nodes} is unknown</source>
        <translation>{nodes}のオープンファイル数の上限は不明です</translation>
    </message>
    <message>
        <source>the limit on open files is below 65536 on {nodes}; systemd uses the last LimitNOFILE line of the unit</source>
        <translation>{nodes}のオープンファイル数の上限が65536未満です。systemdはユニット内の最後のLimitNOFILE行を使用します</translation>
    </message>
    <message>
        <source>the server has nearly reached its limit on open files on {nodes}</source>
        <translation>{nodes}のオープンファイル数が上限に迫っています</translation>
    </message>
    <message>
        <source>the process limit is high enough on every node</source>
        <translation>全ノードでプロセス数の上限は十分です</translation>
    </message>
    <message>
        <source>the process limit on {nodes} is unknown</source>
        <translation>{nodes}のプロセス数の上限は不明です</translation>
    </message>
    <message>
        <source>the process limit is below 8192 on {nodes} (LimitNPROC)</source>
        <translation>{nodes}のプロセス数の上限が8192未満です（LimitNPROC）</translation>
    </message>
    <message>
        <source>{name} is {value} instead of {wanted}</source>
        <translation>{name}が{value}（推奨値は{wanted}）</translation>
    </message>
    <message>
        <source>the kernel settings match the recommendations on every node</source>
        <translation>全ノードのカーネル設定は推奨どおりです</translation>
    </message>
    <message>
        <source>the kernel settings of {nodes} are unknown</source>
        <translation>{nodes}のカーネル設定は不明です</translation>
    </message>
    <message>
        <source>kernel settings differ from the recommendations on {nodes}: {settings}</source>
        <translation>{nodes}のカーネル設定が推奨値と異なります: {settings}</translation>
    </message>
    <message>
        <source>the server&apos;s ports are reserved on every node</source>
        <translation>全ノードでサーバーのポートが予約されています</translation>
    </message>
    <message>
        <source>it is unknown whether the server&apos;s ports are reserved on {nodes}</source>
        <translation>{nodes}でサーバーのポートが予約されているかは不明です</translation>
    </message>
    <message>
        <source>an outgoing connection can take the server&apos;s port while it is stopped, and then it cannot start; add the ports to net.ipv4.ip_local_reserved_ports on {nodes}</source>
        <translation>停止中に外向きの接続にポートを使われ、サーバーが起動できなくなるおそれがあります。{nodes}のnet.ipv4.ip_local_reserved_portsにポートを追加してください</translation>
    </message>
    <message>
        <source>the clock is synchronised on every node</source>
        <translation>全ノードで時刻が同期されています</translation>
    </message>
    <message>
        <source>it is unknown whether the clock is synchronised on {nodes}</source>
        <translation>{nodes}で時刻が同期されているかは不明です</translation>
    </message>
    <message>
        <source>the clock is not synchronised with a time server on {nodes}</source>
        <translation>{nodes}の時刻がタイムサーバーと同期されていません</translation>
    </message>
    <message>
        <source>the server has the permissions for its port on every node</source>
        <translation>全ノードでサーバーにポートの使用権限があります</translation>
    </message>
    <message>
        <source>it is unknown whether the server on {nodes} has the permissions for its port</source>
        <translation>{nodes}のサーバーにポートの使用権限があるかは不明です</translation>
    </message>
    <message>
        <source>the server lacks cap_net_bind_service for its port below 1024 and will fail to start: {nodes}; every upgrade removes this capability</source>
        <translation>1024未満のポートに必要なcap_net_bind_serviceがないため、サーバーは起動に失敗します: {nodes}。このケーパビリティはアップグレードのたびに失われます</translation>
    </message>
    <message>
        <source>unlimited</source>
        <translation>無制限</translation>
    </message>
    <message>
        <source>{path}: {free} GiB free</source>
        <translation>{path}: 空き{free} GiB</translation>
    </message>
    <message>
        <source>there is enough disk space on every node</source>
        <translation>全ノードでディスクの空き容量は十分です</translation>
    </message>
    <message>
        <source>the free disk space on {nodes} is unknown</source>
        <translation>{nodes}のディスクの空き容量は不明です</translation>
    </message>
    <message>
        <source>disk space is running low on {nodes}</source>
        <translation>{nodes}のディスクの空き容量が少なくなっています</translation>
    </message>
    <message>
        <source>there is not enough disk space on {nodes}</source>
        <translation>{nodes}のディスクの空き容量が不足しています</translation>
    </message>
    <message>
        <source>nginx has every node in its upstream block</source>
        <translation>全ノードがnginxのupstreamブロックに登録されています</translation>
    </message>
    <message>
        <source>{nodes} could not be identified among the upstream servers of nginx: {strangers}</source>
        <translation>{nodes}をnginxのupstreamサーバーの中から特定できませんでした: {strangers}</translation>
    </message>
    <message>
        <source>nginx sends no requests to {nodes}</source>
        <translation>{nodes}にはnginxからリクエストが振り分けられません</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is missing from the upstream block of nginx</source>
        <translation>
            <numerusform>{nodes}がnginxのupstreamブロックにありません</numerusform>
        </translation>
    </message>
    <message>
        <source>the upstream block of nginx contains servers that are not nodes of this cluster: {strangers}</source>
        <translation>このクラスターのノードではないサーバーがnginxのupstreamブロックにあります: {strangers}</translation>
    </message>
    <message>
        <source>nginx does not forward WebSocket upgrades: location {location} needs proxy_set_header Upgrade $http_upgrade and proxy_set_header Connection &quot;upgrade&quot;</source>
        <translation>WebSocketへのアップグレードをnginxが転送しません。location {location}にproxy_set_header Upgrade $http_upgradeとproxy_set_header Connection &quot;upgrade&quot;が必要です</translation>
    </message>
    <message>
        <source>nginx forwards WebSocket upgrades</source>
        <translation>WebSocketへのアップグレードはnginxで転送されます</translation>
    </message>
    <message>
        <source>the health checks of nginx use {path}</source>
        <translation>nginxのヘルスチェックは{path}を使用しています</translation>
    </message>
    <message>
        <source>the health checks of nginx use {path} instead of /api/v4/system/ping</source>
        <translation>nginxのヘルスチェックは/api/v4/system/pingではなく{path}を使用しています</translation>
    </message>
    <message>
        <source>nginx keeps sending requests to failed nodes (max_fails=0)</source>
        <translation>障害中のノードにもnginxがリクエストを送り続けます（max_fails=0）</translation>
    </message>
    <message>
        <source>nginx skips nodes whose requests fail; no active health checks are configured</source>
        <translation>リクエストが失敗するノードはnginxが除外します。アクティブヘルスチェックは未設定です</translation>
    </message>
    <message>
        <source>{number} MiB</source>
        <translation>{number} MiB</translation>
    </message>
    <message>
        <source>nginx accepts uploads of the maximum file size</source>
        <translation>最大ファイルサイズのアップロードもnginxで受け付けられます</translation>
    </message>
    <message>
        <source>nginx rejects uploads above {limit}, but Mattermost allows {wanted} (client_max_body_size)</source>
        <translation>Mattermostは{wanted}まで許可していますが、nginxは{limit}を超えるアップロードを拒否します（client_max_body_size）</translation>
    </message>
    <message>
        <source>nginx rejects uploads above {limit}, but Mattermost allows {wanted} by default (client_max_body_size)</source>
        <translation>Mattermostは既定で{wanted}まで許可しますが、nginxは{limit}を超えるアップロードを拒否します（client_max_body_size）</translation>
    </message>
    <message>
        <source>nginx reuses its connections to the nodes</source>
        <translation>ノードへの接続はnginxで再利用されています</translation>
    </message>
    <message>
        <source>nginx opens a new connection for each request; to reuse them, set keepalive in the upstream block, proxy_http_version 1.1 and proxy_set_header Connection &quot;&quot;</source>
        <translation>リクエストごとにnginxが新しい接続を開いています。再利用するには、upstreamブロックのkeepalive、proxy_http_version 1.1、proxy_set_header Connection &quot;&quot;を設定してください</translation>
    </message>
    <message>
        <source>the nginx configuration includes files that were not provided; nginx -T prints all of them</source>
        <translation>提供されていないファイルをnginxの設定がincludeしています。nginx -Tですべて出力できます</translation>
    </message>
    <message>
        <source>the proxy&apos;s configuration is unknown; if it is nginx, it can be checked here</source>
        <translation>プロキシの設定は不明です。nginxであれば、ここでチェックできます</translation>
    </message>
    <message>
        <source>the nginx configuration does not show where it sends requests for Mattermost</source>
        <translation>Mattermost宛てのリクエストの転送先をnginxの設定から判別できません</translation>
    </message>
    <message>
        <source>the cluster file contains only one node, so nothing takes over when it stops</source>
        <translation>クラスターファイルにノードが1台しかなく、停止時の引き継ぎ先がありません</translation>
    </message>
    <message>
        <source>{count} nodes are running</source>
        <translation>{count}ノードが稼働しています</translation>
    </message>
    <message>
        <source>it is unknown whether at least two nodes are running</source>
        <translation>2台以上のノードが稼働しているかは不明です</translation>
    </message>
    <message>
        <source>fewer than two nodes are running, so nothing takes over when one stops</source>
        <translation>稼働中のノードが2台未満のため、停止時の引き継ぎ先がありません</translation>
    </message>
    <message>
        <source>every node answers</source>
        <translation>全ノードが応答しています</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can be reached</source>
        <translation>{nodes}に到達できるかは不明です</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer</source>
        <translation>
            <numerusform>{nodes}が応答しません</numerusform>
        </translation>
    </message>
    <message>
        <source>every node reports itself healthy</source>
        <translation>全ノードが正常と報告しています</translation>
    </message>
    <message>
        <source>the health of {nodes} is unknown</source>
        <translation>{nodes}が正常かは不明です</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} reports itself unhealthy</source>
        <translation>
            <numerusform>{nodes}が自身の異常を報告しています</numerusform>
        </translation>
    </message>
    <message>
        <source>every node can reach the database</source>
        <translation>全ノードがデータベースに到達できます</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can reach the database</source>
        <translation>{nodes}がデータベースに到達できるかは不明です</translation>
    </message>
    <message>
        <source>{nodes} cannot reach the database</source>
        <translation>{nodes}がデータベースに到達できません</translation>
    </message>
    <message>
        <source>every node runs on its own machine</source>
        <translation>各ノードは別々のマシンで稼働しています</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} runs on its own machine</source>
        <translation>
            <numerusform>{nodes}が他のノードと別のマシンで稼働しているかは不明です</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} run on the same machine and would fail together</source>
        <translation>{nodes}は同じマシンで稼働しており、障害時には同時に停止します</translation>
    </message>
    <message>
        <source>the number of goroutines is normal on every node</source>
        <translation>全ノードのgoroutine数は正常です</translation>
    </message>
    <message>
        <source>the number of goroutines on {nodes} is unknown</source>
        <translation>{nodes}のgoroutine数は不明です</translation>
    </message>
    <message>
        <source>every node answers quickly</source>
        <translation>全ノードが速やかに応答しています</translation>
    </message>
    <message>
        <source>the response time of {nodes} is unknown</source>
        <translation>{nodes}の応答時間は不明です</translation>
    </message>
    <message>
        <source>processors</source>
        <translation>CPU</translation>
    </message>
    <message>
        <source>database connections</source>
        <translation>データベース接続数</translation>
    </message>
    <message>
        <source>open files</source>
        <translation>オープンファイル数</translation>
    </message>
    <message>
        <source>memory</source>
        <translation>メモリ</translation>
    </message>
    <message>
        <source>no other node could take over the load</source>
        <translation>負荷を引き継げるノードがほかにありません</translation>
    </message>
    <message>
        <source>it is unknown whether another node could take over the load</source>
        <translation>他のノードが負荷を引き継げるかは不明です</translation>
    </message>
    <message>
        <source>{what} at {part}</source>
        <translation>{what} {part}</translation>
    </message>
    <message>
        <source>if one node were down now, the others would be overloaded: {what}</source>
        <translation>いま1台が停止すると、他のノードが過負荷になります: {what}</translation>
    </message>
    <message>
        <source>if one node were down now, the others would be close to their limits: {what}</source>
        <translation>いま1台が停止すると、他のノードが限界に近づきます: {what}</translation>
    </message>
    <message>
        <source>it is unknown whether the other nodes can carry the load while one is down</source>
        <translation>1台の停止中に他のノードで負荷を処理できるかは不明です</translation>
    </message>
    <message>
        <source>the other nodes can carry the current load while one is down</source>
        <translation>1台が停止しても、他のノードで現在の負荷を処理できます</translation>
    </message>
    <message>
        <source>not every target has been checked yet</source>
        <translation>まだチェックしていない監視対象があります</translation>
    </message>
    <message>
        <source>the cluster has no open problems</source>
        <translation>クラスターに未解決の問題はありません</translation>
    </message>
    <message>
        <source>there are open problems: {codes}</source>
        <translation>未解決の問題があります: {codes}</translation>
    </message>
    <message>
        <source>the proxy answers</source>
        <translation>プロキシは応答しています</translation>
    </message>
    <message>
        <source>it is unknown whether the proxy answers</source>
        <translation>プロキシが応答するかは不明です</translation>
    </message>
    <message>
        <source>the proxy sends requests to every node</source>
        <translation>プロキシは全ノードにリクエストを振り分けています</translation>
    </message>
    <message>
        <source>no connection through the proxy was seen to reach {nodes}; nginx can name the node with add_header X-Upstream $upstream_addr always</source>
        <translation>プロキシ経由で{nodes}に届く接続を確認できませんでした。nginxではadd_header X-Upstream $upstream_addr alwaysでノードを特定できます</translation>
    </message>
    <message>
        <source>WebSockets work through the proxy</source>
        <translation>WebSocketはプロキシ経由で動作しています</translation>
    </message>
    <message>
        <source>it is unknown whether WebSockets work through the proxy</source>
        <translation>WebSocketがプロキシ経由で動作するかは不明です</translation>
    </message>
    <message>
        <source>the proxy&apos;s public address does not use TLS</source>
        <translation>プロキシの公開アドレスがTLSを使用していません</translation>
    </message>
    <message>
        <source>the proxy&apos;s certificate is unknown</source>
        <translation>プロキシの証明書は不明です</translation>
    </message>
    <message>
        <source>the proxy&apos;s certificate is trusted and valid for {time}</source>
        <translation>プロキシの証明書は信頼されており、あと{time}有効です</translation>
    </message>
    <message>
        <source>the cluster file does not name a proxy (publicUrl)</source>
        <translation>クラスターファイルにプロキシ（publicUrl）が指定されていません</translation>
    </message>
    <message>
        <source>all nodes run {value}</source>
        <translation>全ノードが{value}で稼働しています</translation>
    </message>
    <message>
        <source>the version of {nodes} is unknown</source>
        <translation>{nodes}のバージョンは不明です</translation>
    </message>
    <message>
        <source>the nodes run different versions: {nodes}</source>
        <translation>ノード間でバージョンが異なります: {nodes}</translation>
    </message>
    <message>
        <source>all nodes have the same configuration</source>
        <translation>全ノードの設定が一致しています</translation>
    </message>
    <message numerus="yes">
        <source>it is unknown whether {nodes} has the same configuration as the others</source>
        <translation>
            <numerusform>{nodes}の設定が他のノードと同じかは不明です</numerusform>
        </translation>
    </message>
    <message>
        <source>the nodes have different configurations</source>
        <translation>ノード間で設定が異なります</translation>
    </message>
    <message>
        <source>all nodes send browsers the same configuration</source>
        <translation>全ノードがブラウザーに同じ設定を送っています</translation>
    </message>
    <message>
        <source>the configuration that {nodes} sends to browsers is unknown</source>
        <translation>{nodes}がブラウザーに送る設定は不明です</translation>
    </message>
    <message>
        <source>the nodes send browsers different configurations, so they keep reloading</source>
        <translation>ブラウザーに送る設定がノード間で異なるため、再読み込みが繰り返されます</translation>
    </message>
    <message>
        <source>all nodes report the same database schema: {value}</source>
        <translation>全ノードのデータベーススキーマが一致しています: {value}</translation>
    </message>
    <message>
        <source>the database schema of {nodes} is unknown</source>
        <translation>{nodes}のデータベーススキーマは不明です</translation>
    </message>
    <message>
        <source>the nodes report different database schemas: {nodes}</source>
        <translation>ノード間でデータベーススキーマが異なります: {nodes}</translation>
    </message>
    <message>
        <source>settings that must be equal on all nodes are equal</source>
        <translation>全ノードでそろえる必要のある設定項目は一致しています</translation>
    </message>
    <message>
        <source>the settings of {nodes} are unknown</source>
        <translation>{nodes}の設定は不明です</translation>
    </message>
    <message>
        <source>all nodes use the same database</source>
        <translation>全ノードが同じデータベースを使用しています</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} uses the same database as the others</source>
        <translation>{nodes}が他のノードと同じデータベースを使用しているかは不明です</translation>
    </message>
    <message>
        <source>the nodes use different databases</source>
        <translation>使用するデータベースがノード間で異なります</translation>
    </message>
    <message>
        <source>the clocks of all nodes agree</source>
        <translation>全ノードの時刻が一致しています</translation>
    </message>
    <message>
        <source>the clock of {nodes} is unknown</source>
        <translation>{nodes}の時刻は不明です</translation>
    </message>
    <message>
        <source>plugins are disabled on every node</source>
        <translation>全ノードでプラグインが無効です</translation>
    </message>
    <message>
        <source>all nodes run the same plugins</source>
        <translation>全ノードで同じプラグインが稼働しています</translation>
    </message>
    <message>
        <source>the plugins of {nodes} are unknown</source>
        <translation>{nodes}のプラグインは不明です</translation>
    </message>
    <message>
        <source>{peer} has not reported its member list since.</source>
        <translation>その後、{peer}からメンバーリストの報告がありません。</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer.</source>
        <translation>
            <numerusform>{nodes}が応答しません。</numerusform>
        </translation>
    </message>
    <message>
        <source>No other node answers.</source>
        <translation>他のノードはいずれも応答しません。</translation>
    </message>
    <message>
        <source>No other node runs that could see {nodes}.</source>
        <translation>{nodes}を認識できる稼働中のノードがほかにありません。</translation>
    </message>
    <message>
        <source>The member lists name addresses that cannot be matched with {nodes}.</source>
        <translation>メンバーリストのアドレスを{nodes}と対応付けられません。</translation>
    </message>
    <message>
        <source>{nodes} does not see {peer} yet.</source>
        <translation>{nodes}はまだ{peer}を認識していません。</translation>
    </message>
    <message>
        <source>{peer} does not see {nodes} yet.</source>
        <translation>{peer}はまだ{nodes}を認識していません。</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} sees every other node, and each of them sees it.</source>
        <translation>
            <numerusform>{nodes}と他の全ノードは互いを認識しています。</numerusform>
        </translation>
    </message>
    <message>
        <source>{peer} still lists {nodes}.</source>
        <translation>{peer}のリストに{nodes}が残っています。</translation>
    </message>
    <message numerus="yes">
        <source>No other node lists {nodes} any more.</source>
        <translation>
            <numerusform>{nodes}は他の全ノードのリストから消えました。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The configuration of {nodes} cannot be compared with the one before.</source>
        <translation>
            <numerusform>{nodes}の設定を以前のものと比較できません。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} still has the old configuration.</source>
        <translation>
            <numerusform>{nodes}は古い設定のままです。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has another configuration than before.</source>
        <translation>
            <numerusform>{nodes}の設定は以前から変わっています。</numerusform>
        </translation>
    </message>
    <message>
        <source>{one} and {other} run the same version with different configurations.</source>
        <translation>{one}と{other}はバージョンが同じですが、設定が異なります。</translation>
    </message>
    <message>
        <source>{node} has not reported its configuration yet.</source>
        <translation>{node}はまだ設定を報告していません。</translation>
    </message>
    <message>
        <source>None of the nodes answers.</source>
        <translation>どのノードも応答しません。</translation>
    </message>
    <message>
        <source>{node} has not reported its migrations yet.</source>
        <translation>{node}はまだマイグレーションを報告していません。</translation>
    </message>
    <message>
        <source>Migrations that were applied before are missing on {node}: {numbers}.</source>
        <translation>以前に適用されたマイグレーションが{node}にありません: {numbers}。</translation>
    </message>
    <message>
        <source>{one} and {other} report different migrations.</source>
        <translation>{one}と{other}でマイグレーションが異なります。</translation>
    </message>
    <message>
        <source>No node is named.</source>
        <translation>ノードが指定されていません。</translation>
    </message>
    <message>
        <source>All of the nodes report the same migrations.</source>
        <translation>全ノードのマイグレーションが一致しています。</translation>
    </message>
    <message>
        <source>All migrations from before are there. New ones: {added}.</source>
        <translation>以前のマイグレーションはすべてそろっています。新規: {added}。</translation>
    </message>
    <message>
        <source>The watch is paused.</source>
        <translation>監視は一時停止中です。</translation>
    </message>
    <message>
        <source>This computer has no connection to the cluster.</source>
        <translation>この端末はクラスターに接続できていません。</translation>
    </message>
    <message>
        <source>{person} confirmed it; it cannot be seen from outside.</source>
        <translation>{person}が確認しました。外部からは検証できません。</translation>
    </message>
    <message>
        <source>The cluster file has no entry for {nodes}.</source>
        <translation>クラスターファイルに{nodes}が登録されていません。</translation>
    </message>
    <message>
        <source>Nobody has pasted the output or confirmed it yet.</source>
        <translation>出力の貼り付けも確認も、まだ行われていません。</translation>
    </message>
    <message>
        <source>Nobody has confirmed it yet.</source>
        <translation>まだ誰も確認していません。</translation>
    </message>
    <message>
        <source>{person} confirmed it.</source>
        <translation>{person}が確認しました。</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not been asked since.</source>
        <translation>
            <numerusform>その後、{nodes}にはまだ問い合わせていません。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses connections, but another of its ports answers.</source>
        <translation>
            <numerusform>{nodes}は接続を拒否していますが、別のポートは応答しています。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses connections.</source>
        <translation>
            <numerusform>{nodes}は接続を拒否しています。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The jump host cannot connect to {nodes}.</source>
        <translation>
            <numerusform>踏み台ホストから{nodes}に接続できません。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is silent. A stopped service refuses connections: this one hangs, or its machine is off.</source>
        <translation>
            <numerusform>{nodes}が無応答です。サービスが停止していれば接続は拒否されるため、ハングしているか、マシンの電源が切れています。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It is not known whether {nodes} stopped: {detail}.</source>
        <translation>
            <numerusform>{nodes}が停止したかは不明です: {detail}。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} reports a failure: {components}.</source>
        <translation>
            <numerusform>{nodes}が障害を報告しています: {components}。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is not ready to serve yet.</source>
        <translation>
            <numerusform>{nodes}はまだ準備が完了していません。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not report itself healthy.</source>
        <translation>
            <numerusform>{nodes}は正常と報告していません。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy.</source>
        <translation>
            <numerusform>{nodes}は正常です。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy, and so are {components}.</source>
        <translation>
            <numerusform>{nodes}は正常で、{components}も正常です。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not been asked for its metrics since.</source>
        <translation>
            <numerusform>その後、{nodes}のメトリクスはまだ取得していません。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} gives no metrics.</source>
        <translation>
            <numerusform>{nodes}はメトリクスを提供していません。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} still answers.</source>
        <translation>
            <numerusform>{nodes}はまだ応答しています。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer yet.</source>
        <translation>
            <numerusform>{nodes}はまだ応答しません。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} was restarted.</source>
        <translation>
            <numerusform>{nodes}は再起動されました。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} restarted at about the time when this step began. Whether it was before or after cannot be told.</source>
        <translation>
            <numerusform>{nodes}はこのステップの開始とほぼ同時に再起動しました。開始の前か後かは判別できません。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} still runs the same process.</source>
        <translation>
            <numerusform>{nodes}では同じプロセスが動いたままです。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers, but not when asked about its database and file store: one of them hangs.</source>
        <translation>
            <numerusform>{nodes}は応答しますが、データベースとファイルストアのチェックには応答しません。どちらかがハングしています。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers. Its database and file store have not been asked since.</source>
        <translation>
            <numerusform>{nodes}は応答しています。データベースとファイルストアは、その後まだチェックしていません。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not reported its version since.</source>
        <translation>
            <numerusform>その後、{nodes}からバージョンの報告がありません。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}.</source>
        <translation>
            <numerusform>{nodes}は{version}で稼働しています。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has far more goroutines than the others, or more than allowed.</source>
        <translation>
            <numerusform>{nodes}のgoroutine数が他のノードを大きく上回っているか、上限を超えています。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has about as many goroutines as the others.</source>
        <translation>
            <numerusform>{nodes}のgoroutine数は他のノードと同程度です。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The requests to {nodes} are being counted.</source>
        <translation>
            <numerusform>{nodes}へのリクエスト数を計測しています。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} got about {requests} requests from others in {time}.</source>
        <translation>
            <numerusform>{nodes}は{time}の間に他から約{requests}件のリクエストを受信しました。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} gets no more requests. Open WebSockets: {sockets}; they stay until it stops.</source>
        <translation>
            <numerusform>{nodes}へのリクエストはなくなりました。接続中のWebSocket（{sockets}件）は停止するまで残ります。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The clock of {nodes} is off.</source>
        <translation>
            <numerusform>{nodes}の時刻がずれています。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The clock of {nodes} agrees with the others.</source>
        <translation>
            <numerusform>{nodes}の時刻は他のノードと一致しています。</numerusform>
        </translation>
    </message>
    <message>
        <source>This is not the output of pg_restore -l: its head is missing.</source>
        <translation>pg_restore -lの出力ではありません。ヘッダーがありません。</translation>
    </message>
    <message>
        <source>This is a dump of the database {name}, not of {expected}.</source>
        <translation>これは{expected}ではなく、データベース{name}のダンプです。</translation>
    </message>
    <message>
        <source>The listing does not say when the dump was made.</source>
        <translation>一覧にダンプの作成日時がありません。</translation>
    </message>
    <message>
        <source>This dump is from {date}. Make a new one before the upgrade.</source>
        <translation>このダンプは{date}のものです。アップグレードの前に取り直してください。</translation>
    </message>
    <message>
        <source>The dump does not hold the posts: the data of that table is missing.</source>
        <translation>ダンプに投稿が含まれていません。該当テーブルのデータがありません。</translation>
    </message>
    <message>
        <source>The dump of the database {name} from {date} holds the data of {tables} tables.</source>
        <translation>データベース{name}の{date}のダンプには、{tables}テーブルのデータが含まれています。</translation>
    </message>
    <message>
        <source>The checksum does not match: download the file again.</source>
        <translation>チェックサムが一致しません。ファイルを再ダウンロードしてください。</translation>
    </message>
    <message>
        <source>The checksum of the downloaded file is right.</source>
        <translation>ダウンロードしたファイルのチェックサムは一致しています。</translation>
    </message>
    <message>
        <source>This is not the output of sha256sum -c: no line ends in OK.</source>
        <translation>sha256sum -cの出力ではありません。OKで終わる行がありません。</translation>
    </message>
    <message>
        <source>No line of this output contains the version.</source>
        <translation>この出力にはバージョンを含む行がありません。</translation>
    </message>
    <message>
        <source>The installed version is {version}, not {expected}.</source>
        <translation>インストールされているバージョンは{expected}ではなく{version}です。</translation>
    </message>
    <message>
        <source>The installed version is {version}.</source>
        <translation>インストールされているバージョンは{version}です。</translation>
    </message>
    <message>
        <source>nginx refuses this configuration. Do not reload it.</source>
        <translation>この設定はnginxでエラーになります。再読み込みしないでください。</translation>
    </message>
    <message>
        <source>nginx accepts the configuration.</source>
        <translation>nginxの設定テストに成功しました。</translation>
    </message>
    <message>
        <source>This is not the output of nginx -t: it does not say how the test went.</source>
        <translation>nginx -tの出力ではありません。テスト結果が含まれていません。</translation>
    </message>
    <message>
        <source>This text is too long to be the output of the command.</source>
        <translation>コマンドの出力としては長すぎます。</translation>
    </message>
    <message>
        <source>The cluster file names no proxy (publicUrl).</source>
        <translation>クラスターファイルにプロキシ（publicUrl）が指定されていません。</translation>
    </message>
    <message>
        <source>The proxy still leads to {node}.</source>
        <translation>プロキシはまだ{node}に振り分けています。</translation>
    </message>
    <message>
        <source>None of the last {count} new connections through the proxy reached {nodes}.</source>
        <translation>プロキシ経由の直近{count}件の新規接続は、いずれも{nodes}に届いていません。</translation>
    </message>
    <message>
        <source>New connections through the proxy so far: {seen} of {count}.</source>
        <translation>これまでのプロキシ経由の新規接続: {count}件中{seen}件。</translation>
    </message>
    <message>
        <source>The proxy leads to {nodes} again.</source>
        <translation>プロキシが{nodes}への振り分けを再開しました。</translation>
    </message>
    <message>
        <source>The proxy has not been asked since.</source>
        <translation>その後、プロキシにはまだ問い合わせていません。</translation>
    </message>
    <message>
        <source>The proxy refuses connections.</source>
        <translation>プロキシは接続を拒否しています。</translation>
    </message>
    <message>
        <source>The proxy answers {status} by itself: it sends nobody to a node.</source>
        <translation>プロキシ自身が{status}を返しており、ノードには転送していません。</translation>
    </message>
    <message>
        <source>The proxy still answers.</source>
        <translation>プロキシはまだ応答しています。</translation>
    </message>
    <message>
        <source>The proxy is silent. A stopped one refuses connections.</source>
        <translation>プロキシが無応答です。停止していれば接続は拒否されるはずです。</translation>
    </message>
    <message>
        <source>A node answers through the proxy.</source>
        <translation>プロキシ経由でノードが応答しています。</translation>
    </message>
    <message>
        <source>No node answers through the proxy.</source>
        <translation>プロキシ経由で応答するノードがありません。</translation>
    </message>
    <message>
        <source>{decision}. {way}.</source>
        <translation>{decision}。{way}。</translation>
    </message>
    <message>
        <source>Good to know</source>
        <translation>参考情報</translation>
    </message>
    <message>
        <source>{release} (newest patch)</source>
        <translation>{release}（最新パッチ）</translation>
    </message>
    <message>
        <source>Path: {stages}</source>
        <translation>アップグレードパス: {stages}</translation>
    </message>
    <message>
        <source>Every node already runs {to}.</source>
        <translation>全ノードが既に{to}で稼働しています。</translation>
    </message>
    <message>
        <source>{from} is running, and {to} is older. Going back is a procedure of its own: it stops every node and undoes migrations.</source>
        <translation>{to}は稼働中の{from}より古いバージョンです。ダウングレードには、全ノードを停止してマイグレーションを戻す別の手順が必要です。</translation>
    </message>
    <message>
        <source>{release} was never released.</source>
        <translation>{release}はリリースされていません。</translation>
    </message>
    <message>
        <source>No node says which version it runs.</source>
        <translation>どのノードもバージョンを報告していません。</translation>
    </message>
    <message>
        <source>Which version runs on {nodes} is not known, so the plan may not hold there.</source>
        <translation>{nodes}はバージョンが不明なため、計画が当てはまらない可能性があります。</translation>
    </message>
    <message>
        <source>The nodes run different versions ({versions}). The plan begins at the lowest, {from}.</source>
        <translation>ノード間でバージョンが異なります（{versions}）。最も古い{from}を起点に計画します。</translation>
    </message>
    <message>
        <source>{to} was not known on {date}, when the upgrade rules were written. Check that it exists, and read its upgrade notes.</source>
        <translation>{to}は、アップグレードルールを作成した{date}時点では未確認です。実在するか確認し、アップグレードノートを読んでください。</translation>
    </message>
    <message>
        <source>Upgrade notes of versions before {release} are not included here. Read them in the vendor&apos;s documents.</source>
        <translation>{release}より前のアップグレードノートは含まれていません。ベンダーのドキュメントを参照してください。</translation>
    </message>
    <message>
        <source>Nodes running {from} and {to} must not be mixed: a rolling upgrade goes one minor release at a time. Go in stages, or upgrade with downtime.</source>
        <translation>{from}と{to}のノードは混在できません。ローリングアップグレードはマイナーリリース1つずつに限られます。段階的に進めるか、停止を伴うアップグレードを行ってください。</translation>
    </message>
    <message>
        <source>{from} and {to} belong to different major versions. The documents allow nodes one minor release apart, and do not say whether this counts as one.</source>
        <translation>{from}と{to}はメジャーバージョンが異なります。ドキュメントではマイナーリリース1つ分の差は許容されていますが、この場合が該当するかは記載がありません。</translation>
    </message>
    <message>
        <source>The documents disagree on whether {from} and {to} may run together. High availability: at most one minor release apart. Upgrade notes: one extended release can be rolled out over the previous one.</source>
        <translation>{from}と{to}を混在できるかは、ドキュメント間で記述が異なります。高可用性: 差はマイナーリリース1つまで。アップグレードノート: 延長サポートリリースから次の延長サポートリリースへはローリング可能。</translation>
    </message>
    <message>
        <source>Do not skip {extended}: a new schema stays usable for old nodes back to the previous extended release only.</source>
        <translation>{extended}は飛ばさないでください。古いノードが新しいスキーマを使えるのは、直前の延長サポートリリースまでです。</translation>
    </message>
    <message>
        <source>Gossip encryption is being changed ({settings}). Nodes with and without it cannot talk to each other, so stop every node before you change it.</source>
        <translation>ゴシップの暗号化が変更されます（{settings}）。暗号化の有無が異なるノードは通信できないため、変更前に全ノードを停止してください。</translation>
    </message>
    <message>
        <source>Check whether this applies ({condition}). {why} {remedy}</source>
        <translation>該当するか確認してください（{condition}）。{why} {remedy}</translation>
    </message>
    <message>
        <source>{why} {remedy}</source>
        <translation>{why} {remedy}</translation>
    </message>
    <message>
        <source>The documents disagree on {about}. {says}. This plan goes by: {used}.</source>
        <translation>{about}について、ドキュメント間で記述が異なります。{says}。この計画での採用: {used}。</translation>
    </message>
    <message>
        <source>Check whether this applies ({condition}). While old and new nodes run together: {summary} {before}</source>
        <translation>該当するか確認してください（{condition}）。新旧ノードの混在中: {summary} {before}</translation>
    </message>
    <message>
        <source>While old and new nodes run together: {summary} {before}</source>
        <translation>新旧ノードの混在中: {summary} {before}</translation>
    </message>
    <message>
        <source>{to} cannot be reached in one step. Stop at {stops}, and wait at each until all background migrations are finished.</source>
        <translation>{to}へは一度にアップグレードできません。{stops}を経由し、その都度バックグラウンドマイグレーションがすべて完了するまで待ってください。</translation>
    </message>
    <message>
        <source>The stop at {stop} is only needed in one case ({condition}). It does no harm otherwise.</source>
        <translation>{stop}の経由が必要なのは特定の場合だけです（{condition}）。それ以外の場合に経由しても問題はありません。</translation>
    </message>
    <message>
        <source>No supported way leads to {to}. This plan leads to {end} instead, the next extended release within reach.</source>
        <translation>{to}へのサポートされたパスがありません。この計画では代わりに、到達可能な次の延長サポートリリース{end}を目標にします。</translation>
    </message>
    <message>
        <source>No supported way from {from} to {to} was known on {date}.</source>
        <translation>{date}時点では、{from}から{to}へのサポートされたパスは確認されていません。</translation>
    </message>
    <message>
        <source>Support for {release} ended on {date}.</source>
        <translation>{release}のサポートは{date}に終了しました。</translation>
    </message>
    <message>
        <source>Upgrade of {cluster} to {to}</source>
        <translation>{cluster}の{to}へのアップグレード</translation>
    </message>
    <message>
        <source>Upgrade of {cluster} from {from} to {to}</source>
        <translation>{cluster}の{from}から{to}へのアップグレード</translation>
    </message>
    <message>
        <source>Go</source>
        <translation>実施可</translation>
    </message>
    <message>
        <source>Go, with warnings</source>
        <translation>実施可（警告あり）</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>実施不可</translation>
    </message>
    <message>
        <source>With downtime: every node stops</source>
        <translation>サービス停止あり（全ノード停止）</translation>
    </message>
    <message>
        <source>Rolling, one node at a time</source>
        <translation>ローリング（1台ずつ）</translation>
    </message>
    <message>
        <source>Rolling, all but one node together</source>
        <translation>ローリング（1台を残して一括）</translation>
    </message>
    <message>
        <source>The watch reports: {finding}</source>
        <translation>監視での検出: {finding}</translation>
    </message>
    <message>
        <source>The cluster was not watched for a while.</source>
        <translation>クラスターを監視していない期間がありました。</translation>
    </message>
    <message>
        <source>Aborted at {time}: {reason}</source>
        <translation>{time}に中止: {reason}</translation>
    </message>
    <message>
        <source>Not complete yet.</source>
        <translation>まだ完了していません。</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>クラスター</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>バージョン</translation>
    </message>
    <message>
        <source>from {from} to {to}</source>
        <translation>{from}から{to}へ</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>作業者</translation>
    </message>
    <message>
        <source>Began</source>
        <translation>開始</translation>
    </message>
    <message>
        <source>Ended</source>
        <translation>終了</translation>
    </message>
    <message>
        <source>How long each server was away</source>
        <translation>各サーバーの切り離し時間</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>サーバー</translation>
    </message>
    <message>
        <source>Out of the proxy</source>
        <translation>プロキシから切り離し</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>{begin} to {end}</source>
        <translation>{begin}～{end}</translation>
    </message>
    <message>
        <source>held</source>
        <translation>成立</translation>
    </message>
    <message>
        <source>did not hold</source>
        <translation>不成立</translation>
    </message>
    <message>
        <source>confirmed, not proven</source>
        <translation>手動確認済み（未検証）</translation>
    </message>
    <message>
        <source>overridden</source>
        <translation>スキップ済み</translation>
    </message>
    <message>
        <source>No result from {host} yet.</source>
        <translation>{host} からの結果はまだありません。</translation>
    </message>
    <message>
        <source>Finished on {host} with exit status 0.</source>
        <translation>{host} で終了ステータス 0 で完了しました。</translation>
    </message>
    <message>
        <source>Failed on {host} with exit status {status}.</source>
        <translation>{host} で終了ステータス {status} で失敗しました。</translation>
    </message>
    <message>
        <source>Cancelled on {host}. It may be partly done.</source>
        <translation>{host} でキャンセルしました。途中まで実行された可能性があります。</translation>
    </message>
    <message>
        <source>Timed out on {host} and was stopped. It may be partly done.</source>
        <translation>{host} でタイムアウトし、停止されました。途中まで実行された可能性があります。</translation>
    </message>
    <message>
        <source>Ended on {host} without an exit status. It may be partly done.</source>
        <translation>{host} で終了ステータスなしに終了しました。途中まで実行された可能性があります。</translation>
    </message>
    <message>
        <source>{host} rebooted before the command had a result. It may be partly done.</source>
        <translation>コマンドの結果が出る前に {host} が再起動しました。途中まで実行された可能性があります。</translation>
    </message>
    <message>
        <source>{host} has no record of the command. It probably never started.</source>
        <translation>{host} にコマンドの記録がありません。おそらく開始されていません。</translation>
    </message>
    <message>
        <source>{host} asks for a password. Run the command in a terminal.</source>
        <translation>{host} がパスワードを要求しています。端末でコマンドを実行してください。</translation>
    </message>
    <message>
        <source>No longer waiting for {host}. The command may still be running.</source>
        <translation>{host} の待機をやめました。コマンドはまだ実行中の可能性があります。</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not told its list yet</source>
        <translation>
            <numerusform>{nodes}のリストはまだ取得していません</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip of {nodes} has not been asked yet</source>
        <translation>{nodes}のゴシップにはまだ問い合わせていません</translation>
    </message>
    <message>
        <source>without a token the API of {nodes} tells no list</source>
        <translation>トークンがないため、{nodes}のAPIからリストを取得できません</translation>
    </message>
    <message>
        <source>the API of {nodes} rejects the credentials</source>
        <translation>{nodes}のAPIが認証情報を拒否しています</translation>
    </message>
    <message numerus="yes">
        <source>the token may not read the list of {nodes} (missing permission: {words})</source>
        <translation>
            <numerusform>このトークンでは{nodes}のリストを取得できません（不足している権限: {words}）</numerusform>
        </translation>
    </message>
    <message>
        <source>the version or edition of {nodes} tells no list</source>
        <translation>{nodes}のバージョンまたはエディションはリストを提供しません</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer: its list is unknown, or as it was last</source>
        <translation>
            <numerusform>{nodes}が応答しないため、リストは不明か、最後に取得した内容のままです</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} does not answer</source>
        <translation>
            <numerusform>{nodes}のゴシップポートが応答しません</numerusform>
        </translation>
    </message>
    <message>
        <source>the API of {nodes} gave no usable list</source>
        <translation>{nodes}のAPIから有効なリストを取得できませんでした</translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} gave no usable list</source>
        <translation>
            <numerusform>{nodes}のゴシップポートから有効なリストを取得できませんでした</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip of {nodes} is not asked: the cluster file switches it off</source>
        <translation>クラスターファイルで無効になっているため、{nodes}のゴシップには問い合わせません</translation>
    </message>
    <message>
        <source>the gossip of {nodes} is encrypted and no key is given</source>
        <translation>{nodes}のゴシップは暗号化されていますが、鍵が指定されていません</translation>
    </message>
    <message>
        <source>the gossip of {nodes} is encrypted with another key than the one given</source>
        <translation>{nodes}のゴシップは、指定とは別の鍵で暗号化されています</translation>
    </message>
    <message numerus="yes">
        <source>a gossip key is given, but {nodes} does not encrypt: its answer counts for nothing</source>
        <translation>
            <numerusform>ゴシップ鍵が指定されていますが、{nodes}は暗号化していないため、その応答は無視します</numerusform>
        </translation>
    </message>
    <message>
        <source>the gossip of {nodes} refuses to tell its list: {words}</source>
        <translation>{nodes}のゴシップがリストの提供を拒否しています: {words}</translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes</source>
        <translation>
            <numerusform>全{count}ノード</numerusform>
        </translation>
    </message>
    <message>
        <source>Blocked UDP between two members cannot be seen from here: as long as TCP gets through, they keep each other alive over it. The servers&apos; logs tell.</source>
        <translation>メンバー間のUDPの遮断は、ここからは検出できません。TCPが通る限り、生存確認がTCPで行われるためです。サーバーのログで確認できます。</translation>
    </message>
    <message>
        <source>{from} does not see {to}</source>
        <translation>{from}は{to}を認識していません</translation>
    </message>
    <message>
        <source>{from} sees {to}</source>
        <translation>{from}は{to}を認識しています</translation>
    </message>
    <message>
        <source>{from} suspects {to}</source>
        <translation>{from}は{to}の障害を疑っています</translation>
    </message>
    <message>
        <source>{from} reports {to} as dead</source>
        <translation>{from}は{to}をダウンと判定しています</translation>
    </message>
    <message>
        <source>{from} reports that {to} left</source>
        <translation>{from}は{to}の離脱を報告しています</translation>
    </message>
    <message>
        <source>whether {from} sees {to} is not known</source>
        <translation>{from}が{to}を認識しているかは不明です</translation>
    </message>
    <message>
        <source>not seen</source>
        <translation>認識なし</translation>
    </message>
    <message>
        <source>seen</source>
        <translation>認識あり</translation>
    </message>
    <message>
        <source>suspected</source>
        <translation>障害の疑い</translation>
    </message>
    <message>
        <source>dead</source>
        <translation>ダウン</translation>
    </message>
    <message>
        <source>left</source>
        <translation>離脱</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>不明</translation>
    </message>
    <message>
        <source>{node} sees nobody and nobody sees it</source>
        <translation>{node}は他のノードを認識せず、どのノードからも認識されていません</translation>
    </message>
    <message>
        <source>it elects itself leader and runs the scheduled jobs a second time</source>
        <translation>自らリーダーになって定期ジョブを二重に実行しています</translation>
    </message>
    <message numerus="yes">
        <source>{count} more</source>
        <translation>
            <numerusform>ほか{count}個</numerusform>
        </translation>
    </message>
    <message>
        <source>{count} islands: {islands}</source>
        <translation>{count}グループに分断されています: {islands}</translation>
    </message>
    <message>
        <source>each elects its own leader and runs the scheduled jobs</source>
        <translation>それぞれがリーダーを選出して定期ジョブを実行しています</translation>
    </message>
    <message>
        <source>{one} and {other} do not see each other</source>
        <translation>{one}と{other}は互いを認識していません</translation>
    </message>
    <message>
        <source>all others report {node} as dead</source>
        <translation>他の全ノードが{node}をダウンと判定しています</translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {node} as dead</source>
        <translation>
            <numerusform>{by}が{node}をダウンと判定しています</numerusform>
        </translation>
    </message>
    <message>
        <source>{node} has left, as all others report</source>
        <translation>他の全ノードが{node}の離脱を報告しています</translation>
    </message>
    <message numerus="yes">
        <source>{node} has left, as {by} reports</source>
        <translation>
            <numerusform>{by}が{node}の離脱を報告しています</numerusform>
        </translation>
    </message>
    <message>
        <source>nobody sees {node}</source>
        <translation>{node}はどのノードからも認識されていません</translation>
    </message>
    <message numerus="yes">
        <source>{by} does not see {node}</source>
        <translation>
            <numerusform>{by}は{node}を認識していません</numerusform>
        </translation>
    </message>
    <message>
        <source>{node} does not see {others} either</source>
        <translation>{node}も{others}を認識していません</translation>
    </message>
    <message>
        <source>{node} does see everyone</source>
        <translation>一方、{node}は全ノードを認識しています</translation>
    </message>
    <message>
        <source>{node} does see {others}</source>
        <translation>一方、{node}は{others}を認識しています</translation>
    </message>
    <message>
        <source>{node} sees nobody</source>
        <translation>{node}は他のノードをまったく認識していません</translation>
    </message>
    <message>
        <source>{node} does not see {others}</source>
        <translation>{node}は{others}を認識していません</translation>
    </message>
    <message>
        <source>all others do see {node}</source>
        <translation>一方、他の全ノードは{node}を認識しています</translation>
    </message>
    <message numerus="yes">
        <source>{others} does see {node}</source>
        <translation>
            <numerusform>一方、{others}は{node}を認識しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more link is missing</source>
        <translation>
            <numerusform>ほか{count}件のリンクが欠けています</numerusform>
        </translation>
    </message>
    <message>
        <source>all others suspect {node} of having failed</source>
        <translation>他の全ノードが{node}の障害を疑っています</translation>
    </message>
    <message numerus="yes">
        <source>{by} suspects {node} of having failed</source>
        <translation>
            <numerusform>{by}が{node}の障害を疑っています</numerusform>
        </translation>
    </message>
    <message>
        <source>unless it answers in time, it is declared dead</source>
        <translation>時間内に応答しなければダウンと判定されます</translation>
    </message>
    <message numerus="yes">
        <source>{count} more is suspected</source>
        <translation>
            <numerusform>ほか{count}台に障害の疑いがあります</numerusform>
        </translation>
    </message>
    <message>
        <source>{name} ({address})</source>
        <translation>{name}（{address}）</translation>
    </message>
    <message>
        <source>all list {member}, which is no node of the file</source>
        <translation>ファイルに未登録の{member}が全ノードのリストにあります</translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {member}, which is no node of the file</source>
        <translation>
            <numerusform>ファイルに未登録の{member}が{by}のリストにあります</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more member is no node of the file</source>
        <translation>
            <numerusform>ほか{count}台のメンバーがファイルに未登録です</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} is the only node: there is nobody else to see</source>
        <translation>ノードは{nodes}だけで、認識する相手がいません</translation>
    </message>
    <message>
        <source>{nodes} sees all the others; what they see is not known</source>
        <translation>{nodes}は他の全ノードを認識しています。他のノード側の認識状況は不明です</translation>
    </message>
    <message>
        <source>{nodes} see each other and all the others; what those see is not known</source>
        <translation>{nodes}は互いを認識し、他の全ノードも認識しています。他のノード側の認識状況は不明です</translation>
    </message>
    <message>
        <source>{nodes} see each other</source>
        <translation>{nodes}は互いを認識しています</translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes see each other</source>
        <translation>
            <numerusform>全{count}ノードが互いを認識しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {node} in its API, but its gossip reports it as dead</source>
        <translation>
            <numerusform>{node}は{by}のAPIのリストにありますが、ゴシップではダウンと判定されています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {node} in its API, but in its gossip it has left</source>
        <translation>
            <numerusform>{node}は{by}のAPIのリストにありますが、ゴシップでは離脱済みです</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} does not list {node} in its API, but its gossip sees it</source>
        <translation>
            <numerusform>{node}は{by}のAPIのリストにありませんが、ゴシップでは認識されています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} lists {node} in its API, but its gossip does not know it</source>
        <translation>
            <numerusform>{node}は{by}のAPIのリストにありますが、ゴシップでは認識されていません</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more difference between API and gossip</source>
        <translation>
            <numerusform>APIとゴシップの不一致がほかに{count}件あります</numerusform>
        </translation>
    </message>
    <message>
        <source>API: {clause}</source>
        <translation>API: {clause}</translation>
    </message>
    <message>
        <source>gossip: {clause}</source>
        <translation>ゴシップ: {clause}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} rejects the credentials</source>
        <translation>
            <numerusform>{nodes}が認証情報を拒否しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} requires a second factor, which the token&apos;s account has not set up</source>
        <translation>
            <numerusform>{nodes}は多要素認証を要求していますが、トークンのアカウントでは未設定です</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses these credentials a part of the answers</source>
        <translation>
            <numerusform>{nodes}は、この認証情報では一部の応答を拒否します</numerusform>
        </translation>
    </message>
    <message>
        <source>second factor missing</source>
        <translation>多要素認証が未設定</translation>
    </message>
    <message>
        <source>permission missing</source>
        <translation>権限不足</translation>
    </message>
    <message numerus="yes">
        <source>the permission {permissions} is missing</source>
        <translation>
            <numerusform>権限{permissions}がありません</numerusform>
        </translation>
    </message>
    <message>
        <source>Create a new token, preferably for a bot account: that one works even where personal ones are switched off.</source>
        <translation>新しいトークンを作成します。個人用トークンが無効な環境でも使えるBotアカウントを推奨します。</translation>
    </message>
    <message>
        <source>The same for a bot, without the console.</source>
        <translation>Botの場合は、コンソールを使わずに同じ操作を行います。</translation>
    </message>
    <message>
        <source>Use the token of a bot account: bots need no second factor. Give it the same role.</source>
        <translation>多要素認証が不要なBotアカウントのトークンを使用します。同じロールを付与してください。</translation>
    </message>
    <message>
        <source>Or sign in as the token&apos;s user once, and set up the second factor. The token stays the same.</source>
        <translation>または、トークンのユーザーで一度ログインし、多要素認証を設定します。トークンはそのまま使えます。</translation>
    </message>
    <message>
        <source>See which address GitLab thinks the requests come from.
Your address: go to the next step; the proxy&apos;s address: ask the node directly, or set real_ip in its NGINX.</source>
        <translation>GitLabが認識しているリクエストの送信元アドレスを確認します。
この端末: 次へ進みます。プロキシ: ノードに直接問い合わせるか、ノードのNGINXでreal_ipを設定します。</translation>
    </message>
    <message>
        <source>Add this line to /etc/gitlab/gitlab.rb, with the addresses that are there already; then sudo gitlab-ctl reconfigure, which may restart services: gitlab_rails[&apos;monitoring_whitelist&apos;] = [&apos;127.0.0.0/8&apos;, &apos;::1/128&apos;, &apos;{localAddress}&apos;]</source>
        <translation>既存のアドレスも含めて次の行を/etc/gitlab/gitlab.rbに追加し、sudo gitlab-ctl reconfigureを実行します（サービスが再起動する場合があります）: gitlab_rails[&apos;monitoring_whitelist&apos;] = [&apos;127.0.0.0/8&apos;, &apos;::1/128&apos;, &apos;{localAddress}&apos;]</translation>
    </message>
    <message>
        <source>See whether the container publishes the port of the health checks, 9201.
No port 9201: publish it.</source>
        <translation>コンテナーがヘルスチェック用ポート9201を公開しているか確認します。
ない: 公開します。</translation>
    </message>
    <message>
        <source>credentials rejected</source>
        <translation>認証情報の拒否</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses monitoring requests from this computer&apos;s address</source>
        <translation>
            <numerusform>{nodes}がこの端末のアドレスからの監視リクエストを拒否しています</numerusform>
        </translation>
    </message>
    <message>
        <source>this address is not allowed</source>
        <translation>未許可のアドレス</translation>
    </message>
    <message>
        <source>this computer</source>
        <translation>この端末</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} redirects {endpoints} to {redirectTo}</source>
        <translation>
            <numerusform>{nodes}が{endpoints}を{redirectTo}にリダイレクトしています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers {endpoints} with a web page: a login page or another program may stand in front</source>
        <translation>
            <numerusform>{nodes}が{endpoints}にWebページを返しています。前段にログインページや別のプログラムがある可能性があります</numerusform>
        </translation>
    </message>
    <message>
        <source>unexpected answer from {nodes} to {endpoints}: {detail}</source>
        <translation>{nodes}の{endpoints}への応答が想定と異なります: {detail}</translation>
    </message>
    <message>
        <source>unexpected answer from {nodes} to {endpoints}</source>
        <translation>{nodes}の{endpoints}への応答が想定と異なります</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer {endpoint} in time</source>
        <translation>
            <numerusform>{nodes}の{endpoint}が時間内に応答しません</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers slowly ({ms} for {endpoint})</source>
        <translation>
            <numerusform>{nodes}の応答が遅れています（{endpoint}で{ms}）</numerusform>
        </translation>
    </message>
    <message>
        <source>See what answers.
X-Version-Id: it is Mattermost, and the answer was cut off; HTML or Location: a wrong port, or a proxy or login page in front of the node.</source>
        <translation>何が応答しているか確認します。
X-Version-Id: Mattermostですが、応答が途切れています。HTMLまたはLocation: ポートが違うか、前段にプロキシやログインページがあります。</translation>
    </message>
    <message>
        <source>Put the address that it redirects to into the node&apos;s url in the cluster file: {redirectTo}. Rollcall follows no redirect, so that no secret goes astray.</source>
        <translation>クラスターファイルのノードのurlに、リダイレクト先の{redirectTo}を指定します。シークレットの漏えいを防ぐため、Rollcallはリダイレクトに従いません。</translation>
    </message>
    <message>
        <source>See what answers.
Another program: correct the node&apos;s url; a huge page of metrics: set &quot;metrics&quot;: false in the cluster file.</source>
        <translation>何が応答しているか確認します。
別のもの: ノードのurlを修正します。巨大なメトリクスのページ: クラスターファイルで&quot;metrics&quot;: falseを設定します。</translation>
    </message>
    <message>
        <source>See who limits the rate.
Lines with ratelimit: the server sets the limit; no such lines: the proxy sets it, so look for limit_req.</source>
        <translation>どこでレート制限されているか確認します。
ratelimitの行がある: サーバーです。ない: 前段のプロキシです。limit_reqを確認します。</translation>
    </message>
    <message>
        <source>Ask the nodes directly instead of through a proxy, or raise RateLimitSettings.PerSec, which needs a restart.</source>
        <translation>プロキシを経由せずノードに直接問い合わせるか、RateLimitSettings.PerSecを引き上げます（再起動が必要です）。</translation>
    </message>
    <message>
        <source>Ask the server on its own machine.
A quick answer: the network in between is slow; a slow answer: go to the next step.</source>
        <translation>サーバーのマシン上で問い合わせます。
速い: 途中のネットワークが低速です。やはり遅い: 次へ進みます。</translation>
    </message>
    <message>
        <source>If only this node is slow, see whether it is overloaded: a load far above the number of its processors.</source>
        <translation>このノードだけが遅い場合は、過負荷（ロードアベレージがCPU数を大きく超過）でないか確認します。</translation>
    </message>
    <message>
        <source>the answer of {nodes} to {endpoints} cannot be read</source>
        <translation>{nodes}の{endpoints}への応答を解析できません</translation>
    </message>
    <message>
        <source>unreadable answer</source>
        <translation>解析できない応答</translation>
    </message>
    <message>
        <source>the answer of {nodes} to {endpoints} is too large</source>
        <translation>{nodes}の{endpoints}への応答が大きすぎます</translation>
    </message>
    <message>
        <source>answer too large</source>
        <translation>応答サイズ超過</translation>
    </message>
    <message>
        <source>unexpected answer</source>
        <translation>想定外の応答</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} limits the rate of requests</source>
        <translation>
            <numerusform>{nodes}がリクエストをレート制限しています</numerusform>
        </translation>
    </message>
    <message>
        <source>rate limited</source>
        <translation>レート制限中</translation>
    </message>
    <message>
        <source>slow</source>
        <translation>応答遅延</translation>
    </message>
    <message>
        <source>the certificate of {nodes} is expired or not yet valid</source>
        <translation>{nodes}の証明書は期限切れか、まだ有効ではありません</translation>
    </message>
    <message>
        <source>the certificate of {nodes} expires within a day</source>
        <translation>{nodes}の証明書は1日以内に期限切れになります</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} expires in {daysLeft} day</source>
        <translation>
            <numerusform>{nodes}の証明書はあと{daysLeft}日で期限切れになります</numerusform>
        </translation>
    </message>
    <message>
        <source>certificate not valid now</source>
        <translation>証明書が有効期間外</translation>
    </message>
    <message numerus="yes">
        <source>certificate expires in {daysLeft} day</source>
        <translation>
            <numerusform>証明書の期限まで{daysLeft}日</numerusform>
        </translation>
    </message>
    <message>
        <source>the certificate of {nodes} is not trusted</source>
        <translation>{nodes}の証明書は信頼されていません</translation>
    </message>
    <message>
        <source>certificate not trusted</source>
        <translation>信頼されていない証明書</translation>
    </message>
    <message>
        <source>if this is the expected server, pin its key: {pin}</source>
        <translation>正しいサーバーであれば、鍵をピン留めしてください: {pin}</translation>
    </message>
    <message>
        <source>if this is the expected server, name the CA&apos;s certificate in tls.caFile, or pin the server&apos;s key: {pin}</source>
        <translation>正しいサーバーであれば、tls.caFileにCA証明書を指定するか、サーバーの鍵をピン留めしてください: {pin}</translation>
    </message>
    <message>
        <source>the certificate of {nodes} is for another name</source>
        <translation>{nodes}の証明書は名前が一致しません</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is for {names}, not for {expected}</source>
        <translation>
            <numerusform>{nodes}の証明書は{names}用で、{expected}用ではありません</numerusform>
        </translation>
    </message>
    <message>
        <source>pinned is {oldPin}, now it is {newPin}</source>
        <translation>ピン留めした鍵: {oldPin}、現在の鍵: {newPin}</translation>
    </message>
    <message>
        <source>See why the renewal does not work.
No timer: renew by hand. The trial changes nothing.</source>
        <translation>更新されない原因を確認します。
タイマーがない: 手動で更新します。テスト実行では何も変更されません。</translation>
    </message>
    <message>
        <source>See who issued the certificate.
A public authority, code 21: the server has to send its whole chain (fullchain.pem); your company&apos;s authority: set tls.caFile in the cluster file; self-signed, code 18: go to the next step.</source>
        <translation>発行者を確認します。
パブリックCA（コード21）: サーバーがチェーン全体（fullchain.pem）を送る必要があります。社内CA: クラスターファイルでtls.caFileを設定します。自己署名（コード18）: 次へ進みます。</translation>
    </message>
    <message>
        <source>If it is self-signed, compare its fingerprint on the server&apos;s console, and only then set tls.pin.</source>
        <translation>自己署名の場合は、必ずサーバーのコンソールでフィンガープリントを照合してからtls.pinを設定します。</translation>
    </message>
    <message>
        <source>Let the server send its whole chain, intermediate certificates included (fullchain.pem), and reload it.
The command shows what it sends now.</source>
        <translation>中間証明書を含むチェーン全体（fullchain.pem）を送るようサーバーを設定し、再読み込みします。
現在の送信内容はこのコマンドで確認できます。</translation>
    </message>
    <message>
        <source>Compare the clock of the server with this computer&apos;s.
One is wrong: set it by NTP; both are right: the certificate was installed too early.</source>
        <translation>サーバーとこの端末の時刻を比較します。
一方が誤り: NTPで合わせます。どちらも正しい: 証明書の導入が早すぎます。</translation>
    </message>
    <message>
        <source>See which TLS versions and ciphers the server is set to, and allow TLS 1.2 and 1.3.</source>
        <translation>サーバーのTLSバージョンと暗号スイートの設定を確認し、TLS 1.2と1.3を許可します。</translation>
    </message>
    <message>
        <source>Use http:// in the url of the cluster file, or the port that offers TLS.</source>
        <translation>クラスターファイルのurlをhttp://にするか、TLS用のポートを指定します。</translation>
    </message>
    <message>
        <source>Have a new certificate issued, with a key of at least 2048 bits (RSA) and signed with SHA-256.</source>
        <translation>鍵長2048ビット以上（RSA）、SHA-256署名の証明書を新たに発行します。</translation>
    </message>
    <message>
        <source>Name a client certificate that the server accepts, and that is still valid, in tls.clientCertificate of the cluster file.</source>
        <translation>サーバーが受け付ける有効期限内のクライアント証明書を、クラスターファイルのtls.clientCertificateに指定します。</translation>
    </message>
    <message>
        <source>The server&apos;s own certificate is still valid. Replace the CA certificate in the chain that the server sends, or in the CA file of this computer.
The command shows what it sends now.</source>
        <translation>サーバー自身の証明書はまだ有効です。サーバーが送るチェーン、またはこの端末のCAファイルにあるCA証明書を差し替えます。
現在の送信内容はこのコマンドで確認できます。</translation>
    </message>
    <message>
        <source>See which names the certificate covers.
A name of this node: put that into url, and the address into connectTo; only other names: the node needs another certificate.</source>
        <translation>証明書に含まれる名前を確認します。
ノードの名前がある: その名前をurlに、アドレスをconnectToに指定します。ない: 別の証明書が必要です。</translation>
    </message>
    <message>
        <source>Compute the pin on the server&apos;s own console.
The new pin: the key was renewed, so change tls.pin; another pin: somebody may be intercepting the connection, so stop and tell your security team.</source>
        <translation>サーバー自身のコンソールでピンを計算します。
新しい値と一致: 鍵が更新されたため、tls.pinを変更します。不一致: 中間者攻撃のおそれがあります。作業を中止してセキュリティ担当に連絡してください。</translation>
    </message>
    <message>
        <source>certificate for another name</source>
        <translation>証明書の名前不一致</translation>
    </message>
    <message>
        <source>the public key of {nodes} is not the pinned one</source>
        <translation>{nodes}の公開鍵がピン留めしたものと異なります</translation>
    </message>
    <message>
        <source>public key changed</source>
        <translation>公開鍵の変更</translation>
    </message>
    <message>
        <source>database failed</source>
        <translation>データベース障害</translation>
    </message>
    <message>
        <source>file store failed</source>
        <translation>ファイルストア障害</translation>
    </message>
    <message>
        <source>Redis failed</source>
        <translation>Redis障害</translation>
    </message>
    <message>
        <source>Gitaly failed</source>
        <translation>Gitaly障害</translation>
    </message>
    <message>
        <source>registry failed</source>
        <translation>レジストリ障害</translation>
    </message>
    <message>
        <source>Clair failed</source>
        <translation>Clair障害</translation>
    </message>
    <message>
        <source>LDAP server failed</source>
        <translation>LDAPサーバー障害</translation>
    </message>
    <message numerus="yes">
        <source>the database does not answer; {nodes} waits for it</source>
        <translation>
            <numerusform>データベースが応答せず、{nodes}が待機しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the file store does not answer; {nodes} waits for it</source>
        <translation>
            <numerusform>ファイルストアが応答せず、{nodes}が待機しています</numerusform>
        </translation>
    </message>
    <message>
        <source>CApp {component} fails on {nodes}</source>
        <translation>{nodes}でCApp {component}の障害が発生しています</translation>
    </message>
    <message>
        <source>{component} fails on {nodes}</source>
        <translation>{nodes}で{component}の障害が発生しています</translation>
    </message>
    <message>
        <source>component {component} {instance} fails on {nodes}</source>
        <translation>{nodes}でコンポーネント{component} {instance}の障害が発生しています</translation>
    </message>
    <message>
        <source>component {component} fails on {nodes}</source>
        <translation>{nodes}でコンポーネント{component}の障害が発生しています</translation>
    </message>
    <message>
        <source>{component} failed</source>
        <translation>{component}障害</translation>
    </message>
    <message>
        <source>probe {probe} fails on {nodes} ({got}; expected: {expected})</source>
        <translation>{nodes}でプローブ{probe}が失敗しています（{got}、期待値: {expected}）</translation>
    </message>
    <message>
        <source>probe {probe} fails ({got}; expected: {expected})</source>
        <translation>プローブ{probe}が失敗しています（{got}、期待値: {expected}）</translation>
    </message>
    <message>
        <source>probe {probe} fails on {nodes}</source>
        <translation>{nodes}でプローブ{probe}が失敗しています</translation>
    </message>
    <message>
        <source>probe {probe} fails</source>
        <translation>プローブ{probe}が失敗しています</translation>
    </message>
    <message>
        <source>probe {probe} failed</source>
        <translation>プローブ{probe}失敗</translation>
    </message>
    <message>
        <source>The other nodes reach the database, so check this node&apos;s connections to it.
SYN-SENT: a firewall or the network blocks them; no output: the database refuses them or uses another port; many ESTAB: the network works, but the node&apos;s connections may all be busy.</source>
        <translation>他のノードはデータベースに到達できるため、このノードからの経路を確認します。
SYN-SENT: ファイアウォールかネットワークが原因です。出力なし: 接続拒否かポート違いです。ESTABが多数: ネットワークは正常ですが、ノードの接続がすべて使用中の可能性があります。</translation>
    </message>
    <message>
        <source>Its log says why the database turned it away.</source>
        <translation>データベースに拒否された理由をログで確認します。</translation>
    </message>
    <message>
        <source>No node reaches the database. See whether it accepts connections.
no response: its service is down, or a disk is full; rejecting: it is recovering, so wait; accepting: go to the next step.</source>
        <translation>全ノードが接続できません。データベースが接続を受け付けるか確認します。
no response: サービスの異常かディスク満杯です。rejecting: リカバリ中のため待ちます。accepting: 次へ進みます。</translation>
    </message>
    <message>
        <source>See whether it can be written to.
t or on: the nodes talk to a standby, so point them to the primary.</source>
        <translation>書き込み可能か確認します。
tまたはon: ノードがスタンバイに接続しています。プライマリに切り替えます。</translation>
    </message>
    <message>
        <source>See where the files are stored, here and on {peer}.
A local disk here and nfs there: the mount is missing, so take the node out of the proxy at once, because uploads go astray; ro: the storage is read-only.</source>
        <translation>このノードと{peer}でファイルの保存先を確認します。
こちらはローカルディスクで相手はnfs: マウントされていません。アップロードが誤った場所に保存されるため、直ちにプロキシから切り離します。ro: ストレージが原因です。</translation>
    </message>
    <message>
        <source>See whether it is full.
No answer within five seconds: the NFS server hangs.</source>
        <translation>満杯でないか確認します。
5秒以内に応答がない: NFSサーバーがハングしています。</translation>
    </message>
    <message>
        <source>No node reaches the file store, so check the storage itself.
124: the NFS server hangs; 0: it is full, or the permissions are wrong; S3: check its keys, its policy, and that no clock is over 15 minutes off.</source>
        <translation>全ノードがアクセスできないため、ストレージ自体を確認します。
124: NFSサーバーがハングしています。0: 満杯か権限の誤りです。S3の場合: キー、ポリシー、または15分を超える時刻のずれが原因です。</translation>
    </message>
    <message>
        <source>Check the state of its database cluster.
No Leader: it has no quorum, so check Consul; one Leader: check PgBouncer.</source>
        <translation>データベースクラスターの状態を確認します。
Leaderがない: クォーラムを失っています。Consulを確認します。Leaderが1台: 経路上のPgBouncerが原因です。</translation>
    </message>
    <message>
        <source>See whether PgBouncer runs.</source>
        <translation>PgBouncerが稼働しているか確認します。</translation>
    </message>
    <message>
        <source>Ask Redis on its own machine.
PONG: the network or Sentinel is at fault; NOAUTH: Redis is running; refused: Redis is down.</source>
        <translation>Redisのマシン上で問い合わせます。
PONG: ネットワークかSentinelが原因です。NOAUTH: 稼働しています。refused: ダウンしています。</translation>
    </message>
    <message>
        <source>If it is down, see why: a full disk stops its writes.</source>
        <translation>ダウンしている場合は原因を調べます。ディスクが満杯になると書き込みが止まります。</translation>
    </message>
    <message>
        <source>Let GitLab check each Gitaly.
refused or unavailable: start it on its machine; permission denied: compare the clocks first, then the tokens.</source>
        <translation>GitLabから各Gitalyをチェックします。
refusedまたはunavailable: 該当マシンで起動します。permission denied: まず時刻、次にトークンを比較します。</translation>
    </message>
    <message>
        <source>See whether migrations are pending.
Lines with down: back the database up, then run db:migrate the same way, which changes the schema; a connection error: check the database&apos;s container.</source>
        <translation>未適用のマイグレーションがないか確認します。
downの行がある: データベースをバックアップし、同じ方法でdb:migrateを実行します（スキーマが変更されます）。接続エラー: データベースのコンテナーを確認します。</translation>
    </message>
    <message>
        <source>Ask the registry from inside the container, because Portus needs a name that is valid there.
200 or 401: Portus does not trust its certificate; not resolved or refused: use the name of its service, such as registry:5000.</source>
        <translation>Portusにはコンテナー内で有効な名前が必要なため、コンテナー内からレジストリに問い合わせます。
200または401: Portusが証明書を信頼していません。名前解決の失敗や接続拒否: registry:5000のようなサービス名を使用します。</translation>
    </message>
    <message>
        <source>Portus itself works without it. Its log names the address that it tried, and the answer.</source>
        <translation>これがなくてもPortus自体は動作します。接続を試みたアドレスと応答はログで確認できます。</translation>
    </message>
    <message>
        <source>Its log names the data source or the user store, and why it was refused: the network, a password, or used up connections.</source>
        <translation>該当するデータソースまたはユーザーストアと、拒否の理由（ネットワーク、パスワード、接続の枯渇）をログで確認します。</translation>
    </message>
    <message>
        <source>See whether the server listens there.
A listening socket: a firewall blocks the port; no output: that part did not start, and the log says why.</source>
        <translation>サーバーがそのポートで待ち受けているか確認します。
待ち受けあり: ファイアウォールが原因です。なし: その機能が起動していません。理由はログで確認できます。</translation>
    </message>
    <message>
        <source>The log says why it was not deployed.
Duplicate: two versions lie in carbonapps; a missing connector, class or data source: deploy that first.</source>
        <translation>デプロイされなかった理由をログで確認します。
Duplicate: carbonappsに2つのバージョンがあります。コネクター、クラス、データソースの不足: 先にそれをデプロイします。</translation>
    </message>
    <message>
        <source>Compare the archives with those on {peer}.
Other sizes: the copy failed.</source>
        <translation>アーカイブを{peer}のものと比較します。
サイズが異なる: コピーに失敗しています。</translation>
    </message>
    <message>
        <source>The node&apos;s log says what it tried and how that failed.</source>
        <translation>何を試みてどう失敗したかを、ノードのログで確認します。</translation>
    </message>
    <message>
        <source>See what it answers now.
The right answer: correct the expectation in the cluster file; a value over its limit: the problem is real; no output: the value was renamed, or the address is wrong.</source>
        <translation>現在の応答を確認します。
プローブが期待する内容がある: クラスターファイルの期待値を修正します。値が上限を超過: 実際の異常です。何もない: 名前が変わったか、アドレスが違います。</translation>
    </message>
    <message>
        <source>See whether something listens there.
No output: start the service; a listening socket: a firewall blocks the port.</source>
        <translation>そのポートで待ち受けているプロセスがあるか確認します。
ない: サービスを起動します。ある: ファイアウォールが原因です。</translation>
    </message>
    <message>
        <source>this computer cannot ask {nodes}: {reason}</source>
        <translation>この端末から{nodes}に問い合わせできません: {reason}</translation>
    </message>
    <message>
        <source>{secret} is missing</source>
        <translation>{secret}がありません</translation>
    </message>
    <message>
        <source>{secret} is empty</source>
        <translation>{secret}が空です</translation>
    </message>
    <message>
        <source>{secret} is not used, because other users can read it</source>
        <translation>{secret}は他のユーザーも読み取れるため、使用しません</translation>
    </message>
    <message>
        <source>{secret} is in a locked keychain</source>
        <translation>{secret}はロック中のキーチェーンにあります</translation>
    </message>
    <message>
        <source>{secret} holds no gossip key</source>
        <translation>{secret}にゴシップ鍵が含まれていません</translation>
    </message>
    <message>
        <source>{secret} has not been read yet</source>
        <translation>{secret}はまだ読み込まれていません</translation>
    </message>
    <message>
        <source>{secret} cannot be read</source>
        <translation>{secret}を読み取れません</translation>
    </message>
    <message>
        <source>nobody has agreed yet to send {secret} to {nodes}</source>
        <translation>{nodes}への{secret}の送信には、まだ同意がありません</translation>
    </message>
    <message>
        <source>See whether the file is there and who may read it.
No such file: correct its path in the cluster file (tls.caFile or tls.clientCertificate); no permission: give your user the right to read it.</source>
        <translation>ファイルの有無と読み取り権限を確認します。
ファイルがない: クラスターファイルのパス（tls.caFileまたはtls.clientCertificate）を修正します。権限がない: 自分のユーザーに読み取り権限を付与します。</translation>
    </message>
    <message>
        <source>See what it holds.
No CERTIFICATE: it is another file; no PRIVATE KEY: name the key in tls.clientKey; ENCRYPTED: a key with a passphrase cannot be used.</source>
        <translation>内容を確認します。
CERTIFICATEがない: 別のファイルです。PRIVATE KEYがない: tls.clientKeyに鍵を指定します。ENCRYPTED: パスフレーズ付きの鍵は使用できません。</translation>
    </message>
    <message>
        <source>Correct how the cluster file leads to the nodes: url, connectTo, httpProxy, jumpHost or tls. The reason stands in the finding.</source>
        <translation>クラスターファイルの接続設定（url、connectTo、httpProxy、jumpHost、tls）を修正します。理由は検出事項に記載されています。</translation>
    </message>
    <message>
        <source>See whether the file is there and who may read it.
No such file: correct its path in the cluster file; others may read it: take that right away with chmod 600; size 0: write the secret into it.</source>
        <translation>ファイルの有無と読み取り権限を確認します。
ファイルがない: クラスターファイルのパスを修正します。他のユーザーも読める: chmod 600で制限します。サイズが0: シークレットを書き込みます。</translation>
    </message>
    <message>
        <source>Look at what would be sent where, and agree if that is right: in the window, or with rollcall trust and the cluster file.</source>
        <translation>送信内容と送信先を確認し、問題なければウィンドウで同意するか、クラスターファイルを指定してrollcall trustを実行します。</translation>
    </message>
    <message>
        <source>Check the route to the nodes.
An unusual interface, or unreachable: reconnect the network or the VPN.</source>
        <translation>ノードへのパケットの経路を確認します。
普段と違うインターフェイスまたはunreachable: ネットワークかVPNに再接続します。</translation>
    </message>
    <message>
        <source>If the route is normal, try the public address.
0: only the nodes&apos; network is cut off; anything else: this computer has no network.</source>
        <translation>経路が普段どおりなら、公開アドレスを試します。
0: ノードのネットワークだけが不通です。それ以外: この端末がオフラインです。</translation>
    </message>
    <message>
        <source>this workstation has no network</source>
        <translation>この端末はネットワークに接続されていません</translation>
    </message>
    <message>
        <source>no network here</source>
        <translation>端末がオフライン</translation>
    </message>
    <message>
        <source>no target answers in any way</source>
        <translation>どの監視対象からもまったく応答がありません</translation>
    </message>
    <message>
        <source>cannot be asked from here</source>
        <translation>この端末から問い合わせ不可</translation>
    </message>
    <message>
        <source>a secret cannot be read</source>
        <translation>シークレット読み取り不可</translation>
    </message>
    <message>
        <source>waits for your agreement</source>
        <translation>同意待ち</translation>
    </message>
    <message>
        <source>the nodes run different versions: {versions}</source>
        <translation>ノード間でバージョンが異なります: {versions}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {others} {theirs}</source>
        <translation>
            <numerusform>{nodes}は{version}、{others}は{theirs}で稼働しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {others} {theirs}, the other {count} {common}</source>
        <translation>
            <numerusform>{nodes}は{version}、{others}は{theirs}、残り{count}台は{common}で稼働しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {others} {theirs}, {count} others {common}</source>
        <translation>
            <numerusform>{nodes}は{version}、{others}は{theirs}、他の{count}台は{common}で稼働しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, the other {count} {common}</source>
        <translation>
            <numerusform>{nodes}は{version}、残り{count}台は{common}で稼働しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, {count} others {common}</source>
        <translation>
            <numerusform>{nodes}は{version}、他の{count}台は{common}で稼働しています</numerusform>
        </translation>
    </message>
    <message>
        <source>versions differ</source>
        <translation>バージョン不一致</translation>
    </message>
    <message>
        <source>{version} instead of {common}</source>
        <translation>{version}（他は{common}）</translation>
    </message>
    <message>
        <source>the members {members} have different configurations</source>
        <translation>メンバー{members}の設定が一致しません</translation>
    </message>
    <message numerus="yes">
        <source>the member {members} has a different configuration from {count} others</source>
        <translation>
            <numerusform>メンバー{members}の設定が他の{count}台と異なります</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} have different configurations</source>
        <translation>{nodes}の設定が一致しません</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has a different configuration from the other {count}</source>
        <translation>
            <numerusform>{nodes}の設定が残り{count}台と異なります</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has a different configuration from {count} others</source>
        <translation>
            <numerusform>{nodes}の設定が他の{count}台と異なります</numerusform>
        </translation>
    </message>
    <message>
        <source>in a value that is masked or hidden from this token</source>
        <translation>マスクされた値か、このトークンでは参照できない値に差異</translation>
    </message>
    <message>
        <source>in a value that is masked, or only in each node&apos;s own addresses and folders</source>
        <translation>マスクされた値か、各ノード固有のアドレスやフォルダーのみに差異</translation>
    </message>
    <message>
        <source>in a value that is masked</source>
        <translation>マスクされた値に差異</translation>
    </message>
    <message>
        <source>the nodes have different database schemas: {versions}</source>
        <translation>ノード間でデータベーススキーマが異なります: {versions}</translation>
    </message>
    <message numerus="yes">
        <source>{without} has no licence, unlike {with}</source>
        <translation>
            <numerusform>{with}にはライセンスがありますが、{without}にはありません</numerusform>
        </translation>
    </message>
    <message>
        <source>{setting} differs: {values}</source>
        <translation>{setting}が一致しません: {values}</translation>
    </message>
    <message>
        <source>the licence differs</source>
        <translation>ライセンス不一致</translation>
    </message>
    <message>
        <source>{setting} differs</source>
        <translation>{setting}が不一致</translation>
    </message>
    <message>
        <source>not running</source>
        <translation>未稼働</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>起動中</translation>
    </message>
    <message>
        <source>running</source>
        <translation>稼働中</translation>
    </message>
    <message>
        <source>failed to start</source>
        <translation>起動失敗</translation>
    </message>
    <message>
        <source>keeps crashing</source>
        <translation>クラッシュ頻発</translation>
    </message>
    <message>
        <source>stopping</source>
        <translation>停止処理中</translation>
    </message>
    <message>
        <source>plugin {plugin} has different versions on different nodes</source>
        <translation>プラグイン{plugin}のバージョンがノード間で異なります</translation>
    </message>
    <message>
        <source>plugin {plugin} is in different states on different nodes</source>
        <translation>プラグイン{plugin}の状態がノード間で異なります</translation>
    </message>
    <message>
        <source>plugin {plugin} has different versions: {versions}</source>
        <translation>プラグイン{plugin}のバージョンが一致しません: {versions}</translation>
    </message>
    <message>
        <source>plugin {plugin} is in different states: {states}</source>
        <translation>プラグイン{plugin}の状態が一致しません: {states}</translation>
    </message>
    <message>
        <source>plugin {plugin} differs</source>
        <translation>プラグイン{plugin}が不一致</translation>
    </message>
    <message>
        <source>the clock of {nodes} stands at {date}</source>
        <translation>{nodes}の時計が{date}になっています</translation>
    </message>
    <message>
        <source>the clocks of {nodes} are {offset} apart, as with a wrong time zone</source>
        <translation>{nodes}の時刻に{offset}の差があり、タイムゾーンの誤りが疑われます</translation>
    </message>
    <message>
        <source>the clocks of {nodes} are {offset} apart</source>
        <translation>{nodes}の時刻に{offset}の差があります</translation>
    </message>
    <message numerus="yes">
        <source>the clock of {nodes} is off by {offset}, as with a wrong time zone</source>
        <translation>
            <numerusform>{nodes}の時刻が{offset}ずれており、タイムゾーンの誤りが疑われます</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the clock of {nodes} is off by {offset}</source>
        <translation>
            <numerusform>{nodes}の時刻が{offset}ずれています</numerusform>
        </translation>
    </message>
    <message>
        <source>See whether the old program still runs.
(deleted) at the end: the new files are there, so restart {node}, which cuts its users off; anything else: upgrade {node}.</source>
        <translation>古いプログラムが動いたままでないか確認します。
末尾が(deleted): 新しいファイルは配置済みのため、{node}を再起動します（ユーザーの接続は切断されます）。それ以外: {node}をアップグレードします。</translation>
    </message>
    <message>
        <source>See which version is installed.</source>
        <translation>インストールされているバージョンを確認します。</translation>
    </message>
    <message>
        <source>See which version is installed.
The new one: restart GitLab on {node}, which interrupts it; the old one: upgrade {node}.</source>
        <translation>インストールされているバージョンを確認します。
新しい: {node}のGitLabを再起動します（サービスが中断します）。古い: {node}をアップグレードします。</translation>
    </message>
    <message>
        <source>Compare the image with that on {peer}.
Different images: deploy the same one; the same image: a tag such as latest was pulled at different times.</source>
        <translation>イメージを{peer}のものと比較します。
異なる: 同じものをデプロイします。同じ: latestなどのタグを別々の時期にpullしています。</translation>
    </message>
    <message>
        <source>See which pack runs, here and on {peer}, and install the same one.</source>
        <translation>このノードと{peer}で稼働中のパックを確認し、同じものをインストールします。</translation>
    </message>
    <message>
        <source>Load it into the running server: since 5.38 a changed file is not read by itself. Or restart the node.</source>
        <translation>稼働中のサーバーに読み込ませるか、ノードを再起動します。5.38以降、変更したファイルは自動では読み込まれません。</translation>
    </message>
    <message>
        <source>If the files are equal, an environment variable of one node may say otherwise. This lists their names alone.</source>
        <translation>ファイルが同じ場合は、一方のノードの環境変数で上書きされている可能性があります。次のコマンドは変数名だけを表示します。</translation>
    </message>
    <message>
        <source>Compare the plugins in the file store with those on {peer}.
Different plugins: the nodes do not share one file store; the same plugins: go to the next step.</source>
        <translation>ファイルストア内のプラグインを{peer}のものと比較します。
異なる: ファイルストアが共有されていません。同じ: 次へ進みます。</translation>
    </message>
    <message>
        <source>Its log names the reason: a signature, no space, or the rights.</source>
        <translation>原因（署名、容量不足、権限）をログで確認します。</translation>
    </message>
    <message>
        <source>Restart {node}: it fetches its plugins when it starts, and cuts its users off.</source>
        <translation>{node}を再起動します。起動時にプラグインが取得されます。ユーザーの接続は切断されます。</translation>
    </message>
    <message>
        <source>Its log says why it does not run there.</source>
        <translation>そのノードで動作しない理由をログで確認します。</translation>
    </message>
    <message>
        <source>Switch the plugin off and on again. This affects all nodes, and interrupts what it does.</source>
        <translation>プラグインを無効にしてから再度有効にします。全ノードに影響し、プラグインの処理は中断されます。</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy now: what is uploaded there is lost to the others.</source>
        <translation>直ちに{node}をプロキシから切り離します。このノードへのアップロードは他のノードから参照できません。</translation>
    </message>
    <message>
        <source>Compare the archives with those on {peer}, and copy what is missing.</source>
        <translation>アーカイブを{peer}のものと比較し、不足分をコピーします。</translation>
    </message>
    <message>
        <source>Restart {node}: it reads the licence when it starts, and its users reconnect elsewhere.
Still none: the others have theirs from a file or an environment variable, so copy it.</source>
        <translation>{node}を再起動します。起動時にライセンスが読み込まれます。ユーザーは他のノードに再接続します。
それでもない: 他のノードはファイルか環境変数から取得しています。それをコピーします。</translation>
    </message>
    <message>
        <source>Nothing is wrong: continue the upgrade. Until it is done, requests may behave differently from node to node.</source>
        <translation>異常ではありません。アップグレードを続けてください。完了するまでは、ノードによってリクエストの動作が異なる場合があります。</translation>
    </message>
    <message>
        <source>See whether the clock is synchronised.
NTP=no: switch it on with sudo timedatectl set-ntp true, which moves the clock; both yes: compare with {peer}.</source>
        <translation>時刻が同期されているか確認します。
NTP=no: sudo timedatectl set-ntp trueで有効にします（時刻が変わります）。両方yes: {peer}と比較します。</translation>
    </message>
    <message>
        <source>If it is on and does not synchronise, see which servers it reaches.
No servers: UDP port 123 is blocked.</source>
        <translation>有効でも同期しない場合は、到達できるサーバーを確認します。
ない: UDPポート123が遮断されています。</translation>
    </message>
    <message>
        <source>another configuration</source>
        <translation>設定不一致</translation>
    </message>
    <message>
        <source>another client configuration</source>
        <translation>クライアント設定不一致</translation>
    </message>
    <message>
        <source>another schema version</source>
        <translation>スキーマバージョン不一致</translation>
    </message>
    <message>
        <source>the upgrade from {from} to {to} is in progress, and the nodes run both</source>
        <translation>{from}から{to}へのアップグレード中で、両バージョンが混在しています</translation>
    </message>
    <message>
        <source>upgrade in progress</source>
        <translation>アップグレード中</translation>
    </message>
    <message>
        <source>clock is off</source>
        <translation>時刻のずれ</translation>
    </message>
    <message>
        <source>{to} receives no posts, not even its own</source>
        <translation>{to}には、自身のものも含めて投稿が届きません</translation>
    </message>
    <message>
        <source>no post on one node reaches another</source>
        <translation>どのノードの投稿も他のノードに届きません</translation>
    </message>
    <message>
        <source>{to} receives nothing from {from}</source>
        <translation>{to}には{from}から何も届きません</translation>
    </message>
    <message>
        <source>posts on {from} do not reach {to}</source>
        <translation>{from}の投稿が{to}に届きません</translation>
    </message>
    <message>
        <source>posts are slow to reach {to} ({ms}), its own too</source>
        <translation>{to}への投稿の配信が、自身のものも含めて遅れています（{ms}）</translation>
    </message>
    <message>
        <source>posts are slow between all nodes ({ms})</source>
        <translation>全ノード間で投稿の配信が遅れています（{ms}）</translation>
    </message>
    <message>
        <source>posts on {from} are slow to reach {to} ({ms})</source>
        <translation>{from}から{to}への投稿の配信が遅れています（{ms}）</translation>
    </message>
    <message>
        <source>Not even the sender hears its own posts, so they may not be saved: see whether a table is locked.</source>
        <translation>送信元にも投稿が届いておらず、保存されていない可能性があります。テーブルがロックされていないか確認します。</translation>
    </message>
    <message>
        <source>If not, see whether the canary&apos;s user may still write to its channel, and whether that is archived.</source>
        <translation>該当しない場合は、カナリアのユーザーがチャンネルに投稿できるか、チャンネルがアーカイブされていないかを確認します。</translation>
    </message>
    <message>
        <source>posts do not arrive</source>
        <translation>投稿の不達</translation>
    </message>
    <message>
        <source>posts arrive slowly</source>
        <translation>投稿の遅延</translation>
    </message>
    <message numerus="yes">
        <source>the gossip port of {nodes} does not answer: {reason}</source>
        <translation>
            <numerusform>{nodes}のゴシップポートが応答しません（{reason}）</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} suspects {nodes} of having failed</source>
        <translation>
            <numerusform>{by}が{nodes}の障害を疑っています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {nodes} as dead</source>
        <translation>
            <numerusform>{by}が{nodes}をダウンと判定しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {nodes} as dead, though it answers</source>
        <translation>
            <numerusform>{nodes}は応答していますが、{by}からダウンと判定されています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{by} reports {nodes} as dead, though they answer</source>
        <translation>
            <numerusform>{nodes}は応答していますが、{by}からダウンと判定されています</numerusform>
        </translation>
    </message>
    <message>
        <source>Try the port from {peer}.
0: only this computer is shut out, so allow it, or set &quot;gossip&quot;: false in the cluster file; anything else: the nodes are cut off from each other, which is urgent.</source>
        <translation>{peer}からポートへの接続を試します。
0: この端末だけが遮断されています。許可するか、クラスターファイルで&quot;gossip&quot;: falseを設定します。それ以外: ノード間が不通です。至急対応してください。</translation>
    </message>
    <message>
        <source>See whether the server listens there.
No output: clustering is off, or it uses another port.</source>
        <translation>サーバーがそのポートで待ち受けているか確認します。
出力なし: クラスタリングが無効か、別のポートを使用しています。</translation>
    </message>
    <message>
        <source>Read the key into a file, and copy that here: it is a secret, and lets its holder join the cluster.
Then add &quot;gossip&quot;:{&quot;key&quot;:{&quot;file&quot;:&quot;gossip.key&quot;}} to the cluster file. All other checks work without the key.</source>
        <translation>鍵をファイルに書き出し、この端末にコピーします。この鍵があればクラスターに参加できるため、機密として扱ってください。
その後、&quot;gossip&quot;:{&quot;key&quot;:{&quot;file&quot;:&quot;gossip.key&quot;}}でファイルを指定します。鍵がなくても他のチェックは続行されます。</translation>
    </message>
    <message>
        <source>Read the key again and compare.
A different key: use that one; the same key: this node has another database, or was not restarted since the key changed.</source>
        <translation>鍵を再取得して比較します。
異なる: その鍵を使用します。同じ: このノードは別のデータベースを使っているか、鍵の変更後に再起動されていません。</translation>
    </message>
    <message>
        <source>gossip does not answer</source>
        <translation>ゴシップ応答なし</translation>
    </message>
    <message>
        <source>gossip is encrypted</source>
        <translation>ゴシップ暗号化あり</translation>
    </message>
    <message>
        <source>suspected by its peers</source>
        <translation>他ノードから障害の疑い</translation>
    </message>
    <message>
        <source>dead to its peers</source>
        <translation>他ノードがダウンと判定</translation>
    </message>
    <message>
        <source>{value} on {nodes}</source>
        <translation>{nodes}は{value}</translation>
    </message>
    <message>
        <source>{value} on the other {count}</source>
        <translation>残り{count}台は{value}</translation>
    </message>
    <message>
        <source>{value} on {count} others</source>
        <translation>他の{count}台は{value}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has {goroutines} goroutines, over the threshold of {threshold}</source>
        <translation>
            <numerusform>{nodes}のgoroutine数は{goroutines}で、しきい値{threshold}を超えています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has {goroutines} goroutines, over its own threshold</source>
        <translation>
            <numerusform>{nodes}のgoroutine数は{goroutines}で、ノード側のしきい値を超えています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is over its goroutine threshold</source>
        <translation>
            <numerusform>{nodes}のgoroutine数がしきい値を超えています</numerusform>
        </translation>
    </message>
    <message>
        <source>{goroutines} goroutines, over the threshold</source>
        <translation>goroutine数{goroutines}、しきい値超過</translation>
    </message>
    <message>
        <source>over the goroutine threshold</source>
        <translation>goroutineしきい値超過</translation>
    </message>
    <message>
        <source>{nodes} answers {ratio} of its API requests with an error (the others {median})</source>
        <translation>{nodes}がAPIリクエストの{ratio}にエラーを返しています（他は{median}）</translation>
    </message>
    <message>
        <source>the goroutines of {nodes} rise by {perMinute} a minute</source>
        <translation>{nodes}のgoroutineが毎分{perMinute}個増えています</translation>
    </message>
    <message>
        <source>the goroutines of {nodes} rise by {perMinute} a minute and reach the threshold in about {timeToThreshold} (not before {earliestSeconds})</source>
        <translation>{nodes}のgoroutineが毎分{perMinute}個増えており、約{timeToThreshold}後にしきい値に達します（早くても{earliestSeconds}後）</translation>
    </message>
    <message>
        <source>the goroutines of {nodes} rise by {perMinute} a minute and reach the threshold in about {timeToThreshold} (between {earliestSeconds} and {latestSeconds})</source>
        <translation>{nodes}のgoroutineが毎分{perMinute}個増えており、約{timeToThreshold}後にしきい値に達します（{earliestSeconds}～{latestSeconds}後）</translation>
    </message>
    <message>
        <source>Take the node out of the proxy, then restart it: its users reconnect elsewhere.</source>
        <translation>ノードをプロキシから切り離して再起動します。ユーザーは他のノードに再接続します。</translation>
    </message>
    <message>
        <source>more API errors than its peers</source>
        <translation>他ノードよりAPIエラーが多発</translation>
    </message>
    <message>
        <source>goroutines rise by {perMinute} a minute</source>
        <translation>goroutineが毎分{perMinute}個増加</translation>
    </message>
    <message>
        <source>{nodes} has {goroutines} goroutines (the others about {median})</source>
        <translation>{nodes}のgoroutine数は{goroutines}です（他は約{median}）</translation>
    </message>
    <message>
        <source>{goroutines} goroutines, peers {median}</source>
        <translation>goroutine数{goroutines}、他は{median}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} offers no metrics, so there is no trend</source>
        <translation>
            <numerusform>{nodes}がメトリクスを提供していないため、推移を表示できません</numerusform>
        </translation>
    </message>
    <message>
        <source>no metrics</source>
        <translation>メトリクスなし</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} lost its connection to the database</source>
        <translation>
            <numerusform>{nodes}のデータベース接続が切断されました</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} could not use the database</source>
        <translation>{nodes}がデータベースを使用できませんでした</translation>
    </message>
    <message>
        <source>{nodes} could not connect to the database: {reason}</source>
        <translation>{nodes}がデータベースに接続できませんでした: {reason}</translation>
    </message>
    <message>
        <source>the database refused the user or password of {nodes}</source>
        <translation>データベースが{nodes}のユーザーまたはパスワードを拒否しました</translation>
    </message>
    <message>
        <source>{nodes} asked for a database that does not exist</source>
        <translation>{nodes}が、存在しないデータベースを要求しました</translation>
    </message>
    <message>
        <source>the database does not accept connections from {nodes}</source>
        <translation>データベースが{nodes}からの接続を受け付けません</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} uses all {most} database connections that it may open</source>
        <translation>
            <numerusform>{nodes}がデータベース接続を上限の{most}件まで使い切っています</numerusform>
        </translation>
    </message>
    <message>
        <source>the database had no connection left for {nodes}</source>
        <translation>データベースに{nodes}用の接続の空きがありませんでした</translation>
    </message>
    <message>
        <source>See whether the database accepts connections.
no response: its service is down, or a disk is full; rejecting: it is recovering, so wait; accepting: check the network from the node.</source>
        <translation>データベースが接続を受け付けるか確認します。
no response: サービスの停止かディスク満杯です。rejecting: リカバリ中のため待ちます。accepting: ノードからの経路を確認します。</translation>
    </message>
    <message>
        <source>See the node&apos;s connections to the database.
SYN-SENT: a firewall or the network blocks them; no output: the database refuses them or uses another port; many ESTAB: the network works, but the node&apos;s connections may all be busy.</source>
        <translation>ノードからデータベースへの接続を確認します。
SYN-SENT: ファイアウォールかネットワークが原因です。出力なし: 接続拒否かポート違いです。ESTABが多数: ネットワークは正常ですが、ノードの接続がすべて使用中の可能性があります。</translation>
    </message>
    <message>
        <source>See whether the nodes talk to a standby.
t or on: point their address to the primary; f and off: it was a failover that is over.</source>
        <translation>ノードがスタンバイに接続していないか確認します。
tまたはon: 接続先をプライマリにします。fかつoff: フェイルオーバーが原因で、既に完了しています。</translation>
    </message>
    <message>
        <source>Compare with what the nodes may open together: MaxOpenConns, times the data sources, times the nodes. The database&apos;s max_connections has to be higher.</source>
        <translation>全ノードの最大接続数の合計（MaxOpenConns×データソース数×ノード数）と比較します。データベースのmax_connectionsはこれより大きくする必要があります。</translation>
    </message>
    <message>
        <source>See which process has port {port} now.
Another program, or an old server: stop it; no output: start the server again.</source>
        <translation>現在ポート{port}を使用しているプロセスを確認します。
別のプログラムや古いサーバー: 終了させます。ない: サーバーを再び起動します。</translation>
    </message>
    <message>
        <source>If nobody has it, an outgoing connection may have taken it while the server was down. Reserve the server&apos;s ports, so that this cannot happen again.</source>
        <translation>使用中のプロセスがない場合は、サーバーの停止中に外向きの接続に使われた可能性があります。再発防止のため、サーバーのポートを予約します。</translation>
    </message>
    <message>
        <source>See what the kernel killed, and how much memory is left.
No killed process: the server exceeded its own memory limit, such as a container&apos;s.</source>
        <translation>カーネルが終了させたプロセスと、メモリの残量を確認します。
出力なし: 制限付きのコンテナーなどで、プロセス自身が上限を超えるメモリを要求しました。</translation>
    </message>
    <message>
        <source>See how many files the server may open.
Below 65536: raise LimitNOFILE with systemctl edit, and restart it; 65536 or more: it leaks connections, so look at its goroutines.</source>
        <translation>サーバーのオープンファイル数の上限を確認します。
65536未満: systemctl editでLimitNOFILEを引き上げて再起動します。十分: 接続がリークしています。goroutineを確認します。</translation>
    </message>
    <message>
        <source>See which disk is full, and whether it is out of space or out of inodes.</source>
        <translation>どのディスクが満杯か、不足しているのが容量かinodeかを確認します。</translation>
    </message>
    <message>
        <source>Look at what the other node did at that time. If its log has a gap there, it hung or was killed; if it went on, the network between the two failed.</source>
        <translation>その時刻の相手ノードの状況を確認します。ログが途切れていればハングか強制終了、続いていればノード間のネットワーク障害です。</translation>
    </message>
    <message>
        <source>Give each node a name of its own with ClusterSettings.OverrideHostname, and restart it.</source>
        <translation>ClusterSettings.OverrideHostnameで各ノードに固有の名前を付け、再起動します。</translation>
    </message>
    <message>
        <source>See whether the node is overloaded: a load far above the number of its processors.</source>
        <translation>ノードが過負荷（ロードアベレージがCPU数を大きく超過）でないか確認します。</translation>
    </message>
    <message>
        <source>Upgrade to Mattermost 11.9 or a newer patch of 11.7 or 11.8: these send such messages over TCP. Until then other nodes miss them.</source>
        <translation>この種のメッセージをTCPで送るMattermost 11.9、または11.7か11.8の新しいパッチにアップグレードします。それまでは他のノードに届きません。</translation>
    </message>
    <message>
        <source>Restart the nodes one at a time, so that all of them use the new settings.</source>
        <translation>ノードを1台ずつ再起動し、全ノードに新しい設定を反映します。</translation>
    </message>
    <message>
        <source>database not reached</source>
        <translation>データベースに到達不能</translation>
    </message>
    <message>
        <source>rejected by the database</source>
        <translation>データベースが拒否</translation>
    </message>
    <message>
        <source>the database let {nodes} read but not write</source>
        <translation>{nodes}はデータベースを読み取れましたが、書き込めませんでした</translation>
    </message>
    <message>
        <source>no database connection left</source>
        <translation>データベース接続の枯渇</translation>
    </message>
    <message>
        <source>database queries of {nodes} took too long or blocked each other</source>
        <translation>{nodes}のデータベースクエリに時間がかかりすぎたか、クエリが互いにブロックしました</translation>
    </message>
    <message>
        <source>database queries too slow</source>
        <translation>データベースクエリの遅延</translation>
    </message>
    <message>
        <source>{nodes} could not migrate the database</source>
        <translation>{nodes}がデータベースのマイグレーションに失敗しました</translation>
    </message>
    <message>
        <source>migration failed</source>
        <translation>マイグレーション失敗</translation>
    </message>
    <message>
        <source>another process had the port that {nodes} needed</source>
        <translation>{nodes}に必要なポートを別のプロセスが使用していました</translation>
    </message>
    <message>
        <source>port in use</source>
        <translation>ポート使用中</translation>
    </message>
    <message>
        <source>{nodes} ran out of memory</source>
        <translation>{nodes}でメモリが不足しました</translation>
    </message>
    <message>
        <source>out of memory</source>
        <translation>メモリ不足</translation>
    </message>
    <message>
        <source>{nodes} could open no more files or connections</source>
        <translation>{nodes}がファイルや接続をそれ以上開けませんでした</translation>
    </message>
    <message>
        <source>too many open files</source>
        <translation>オープンファイル数超過</translation>
    </message>
    <message>
        <source>{nodes} had no space left on a disk</source>
        <translation>{nodes}のディスクの空き容量がなくなりました</translation>
    </message>
    <message>
        <source>disk full</source>
        <translation>ディスク満杯</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>クラッシュ</translation>
    </message>
    <message>
        <source>ended suddenly</source>
        <translation>突然の終了</translation>
    </message>
    <message>
        <source>started again and again</source>
        <translation>起動の繰り返し</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} could not use its file store</source>
        <translation>
            <numerusform>{nodes}がファイルストアを使用できませんでした</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} reached another node over TCP but not over UDP</source>
        <translation>
            <numerusform>{nodes}は他のノードにTCPでは到達できましたが、UDPでは到達できませんでした</numerusform>
        </translation>
    </message>
    <message>
        <source>UDP does not get through</source>
        <translation>UDP不通</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} lost contact with another node</source>
        <translation>
            <numerusform>{nodes}と他のノードとの通信が途絶えました</numerusform>
        </translation>
    </message>
    <message>
        <source>lost contact with a node</source>
        <translation>ノードとの通信断</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} could not read the gossip of another node: encryption differs</source>
        <translation>
            <numerusform>暗号化設定が異なるため、{nodes}が他のノードのゴシップを読み取れませんでした</numerusform>
        </translation>
    </message>
    <message>
        <source>gossip encryption differs</source>
        <translation>ゴシップ暗号化の不一致</translation>
    </message>
    <message>
        <source>{nodes} saw two nodes with the same name</source>
        <translation>{nodes}が同名のノードを2台検出しました</translation>
    </message>
    <message>
        <source>two nodes with one name</source>
        <translation>ノード名の重複</translation>
    </message>
    <message>
        <source>gossip messages dropped</source>
        <translation>ゴシップメッセージの破棄</translation>
    </message>
    <message>
        <source>{nodes} could not send cluster messages that are too large for UDP</source>
        <translation>{nodes}が、UDPには大きすぎるクラスターメッセージを送信できませんでした</translation>
    </message>
    <message>
        <source>cluster messages too large</source>
        <translation>クラスターメッセージのサイズ超過</translation>
    </message>
    <message>
        <source>{nodes} reported changed cluster settings that need a restart</source>
        <translation>{nodes}が、再起動を要するクラスター設定の変更を報告しました</translation>
    </message>
    <message>
        <source>settings need a restart</source>
        <translation>設定の反映に再起動が必要</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refused requests over its rate limit</source>
        <translation>
            <numerusform>{nodes}が、レート制限を超えたリクエストを拒否しました</numerusform>
        </translation>
    </message>
    <message>
        <source>rate limit reached</source>
        <translation>レート制限に到達</translation>
    </message>
    <message>
        <source>{nodes} dropped messages to clients that were too slow</source>
        <translation>{nodes}が、低速なクライアント宛てのメッセージを破棄しました</translation>
    </message>
    <message>
        <source>slow clients</source>
        <translation>低速なクライアント</translation>
    </message>
    <message>
        <source>a plugin failed on {nodes}</source>
        <translation>{nodes}でプラグインの障害が発生しました</translation>
    </message>
    <message>
        <source>plugin failed</source>
        <translation>プラグイン障害</translation>
    </message>
    <message>
        <source>{nodes} could not send e-mail</source>
        <translation>{nodes}がメールを送信できませんでした</translation>
    </message>
    <message>
        <source>e-mail failed</source>
        <translation>メール送信失敗</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is missing from the cluster: the gossip of {by} does not hold it</source>
        <translation>
            <numerusform>{nodes}がクラスターから欠落しており、{by}のゴシップに存在しません</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is missing from the cluster: {by} does not list it</source>
        <translation>
            <numerusform>{nodes}がクラスターから欠落しており、{by}のリストにありません</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} are missing from the cluster: {by} does not list them</source>
        <translation>
            <numerusform>{nodes}がクラスターから欠落しており、{by}のリストにありません</numerusform>
        </translation>
    </message>
    <message>
        <source>{by} could not ask {nodes} over the cluster</source>
        <translation>{by}はクラスター経由で{nodes}に問い合わせできませんでした</translation>
    </message>
    <message>
        <source>{by} could not ask the member {member} over the cluster</source>
        <translation>{by}はクラスター経由でメンバー{member}に問い合わせできませんでした</translation>
    </message>
    <message>
        <source>the cluster lists {member}, which is no node of the file</source>
        <translation>ファイルに未登録の{member}がクラスターのリストにあります</translation>
    </message>
    <message>
        <source>members such as {member} match no address or name in the file, so it cannot be told which node is which</source>
        <translation>{member}などのメンバーがファイル内のどのアドレスや名前とも一致せず、ノードを識別できません</translation>
    </message>
    <message>
        <source>the member lists differ: each of these has its own: {groups}</source>
        <translation>メンバーリストが次のグループごとに異なります: {groups}</translation>
    </message>
    <message>
        <source>the cluster is split into {count} parts: {parts}; each elects its own leader and runs the scheduled jobs</source>
        <translation>クラスターが{count}個に分断されています: {parts}。それぞれがリーダーを選出して定期ジョブを実行しています</translation>
    </message>
    <message numerus="yes">
        <source>{node} sees nobody, though {others} sees it</source>
        <translation>
            <numerusform>{node}は{others}から認識されていますが、どのノードも認識していません</numerusform>
        </translation>
    </message>
    <message>
        <source>{node} is seen by nobody, though it sees {others}</source>
        <translation>{node}は{others}を認識していますが、どのノードからも認識されていません</translation>
    </message>
    <message>
        <source>the member lists differ: {links}</source>
        <translation>メンバーリストが一致しません: {links}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is alone: it lists no member</source>
        <translation>
            <numerusform>{nodes}は孤立しており、メンバーリストが空です</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is alone: it lists only itself</source>
        <translation>
            <numerusform>{nodes}は孤立しており、リストに自身しかありません</numerusform>
        </translation>
    </message>
    <message>
        <source>If the port is open, see how fast the node answers itself.
Over two seconds: it is overloaded; a quick answer: its version may be too far from the others&apos;.</source>
        <translation>ポートが開いている場合は、ノード上での応答時間を確認します。
2秒超: 過負荷です。速い: 他のノードとバージョンが離れすぎている可能性があります。</translation>
    </message>
    <message>
        <source>Find out which server this is.
One of your nodes: add it to the cluster file; an old server: stop it, because it runs jobs on your database.</source>
        <translation>どのサーバーなのか確認します。
応答があり、管理下のもの: クラスターファイルに追加します。古いサーバー: データベースに対してジョブを実行してしまうため、停止します。</translation>
    </message>
    <message>
        <source>Try the gossip port between the sides, from {peer} first, then the other way.
124: a firewall or the network blocks it; 0 both ways: go to the next step.</source>
        <translation>分断された両側の間で、ゴシップポートへの接続をまず{peer}から、次に逆方向で試します。
124: ファイアウォールか回線が原因です。双方向とも0: 次へ進みます。</translation>
    </message>
    <message>
        <source>If all that is well, restart the nodes of the smaller side, one after the other: they join anew.</source>
        <translation>すべて問題なければ、少数側のノードを1台ずつ再起動して再参加させます。</translation>
    </message>
    <message>
        <source>Try the gossip port in both directions. The one that does not give 0 is the rule to mend.</source>
        <translation>ゴシップポートへの接続を双方向で試します。結果が0にならない方向のルールを修正します。</translation>
    </message>
    <message>
        <source>If both are open, watch the packets.
Only outgoing ones: UDP towards this node is dropped.</source>
        <translation>どちらも開いている場合は、パケットを観察します。
送信のみ: このノード宛てのUDPが破棄されています。</translation>
    </message>
    <message>
        <source>This is no fault: containers and address translation give the nodes inner addresses.
To have them told apart, set ClusterSettings.OverrideHostname of each node to its name in the cluster file, and restart one after the other.</source>
        <translation>障害ではありません。コンテナーやアドレス変換により、ノードに内部アドレスが割り当てられています。
識別できるようにするには、各ノードのClusterSettings.OverrideHostnameをクラスターファイル上の名前にして、1台ずつ再起動します。</translation>
    </message>
    <message>
        <source>missing from the cluster</source>
        <translation>クラスターから欠落</translation>
    </message>
    <message>
        <source>its peers could not ask it</source>
        <translation>他ノードから問い合わせ不可</translation>
    </message>
    <message>
        <source>a member that is no node of the file</source>
        <translation>ファイルに未登録のメンバー</translation>
    </message>
    <message>
        <source>the cluster is split</source>
        <translation>クラスター分断</translation>
    </message>
    <message>
        <source>alone in its cluster</source>
        <translation>クラスター内で孤立</translation>
    </message>
    <message>
        <source>its members cannot be told apart</source>
        <translation>メンバーの識別不可</translation>
    </message>
    <message>
        <source>no node lists a member: this is no cluster, as far as can be told</source>
        <translation>どのノードのリストにもメンバーがなく、クラスター構成ではないようです</translation>
    </message>
    <message>
        <source>not clustered</source>
        <translation>クラスター未構成</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}, twice</source>
        <translation>
            <numerusform>{nodes}がダウンしています（{reason}、2回）</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}, twice in {retryAfterMs}</source>
        <translation>
            <numerusform>{nodes}がダウンしています（{reason}、{retryAfterMs}の間に2回）</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}, {attempts} times in a row</source>
        <translation>
            <numerusform>{nodes}がダウンしています（{reason}、{attempts}回連続）</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is down: {reason}</source>
        <translation>
            <numerusform>{nodes}がダウンしています（{reason}）</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>it still answers {answersOn}</source>
        <translation>
            <numerusform>{answersOn}には引き続き応答しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is starting</source>
        <translation>
            <numerusform>{nodes}は起動中です</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is in maintenance</source>
        <translation>
            <numerusform>{nodes}はメンテナンス中です</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers with an error ({message})</source>
        <translation>
            <numerusform>{nodes}がエラーを返しています（{message}）</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers with an error (HTTP {status})</source>
        <translation>
            <numerusform>{nodes}がエラーを返しています（HTTP {status}）</numerusform>
        </translation>
    </message>
    <message>
        <source>HTTP {status}</source>
        <translation>HTTP {status}</translation>
    </message>
    <message>
        <source>reports itself unhealthy</source>
        <translation>自身の異常を報告</translation>
    </message>
    <message>
        <source>The machine is up, but nothing listens on port {port}. See how the service ended.
inactive: somebody stopped it; failed or auto-restart: it crashed; activating: it is still starting.</source>
        <translation>マシンは稼働していますが、ポート{port}で待ち受けていません。サービスの終了状況を確認します。
inactive: 誰かが停止しました。failedまたはauto-restart: クラッシュしています。activating: まだ起動中です。</translation>
    </message>
    <message>
        <source>See which services run.
Only nginx down: read its log, below; all down: GitLab was stopped, or did not start after a reboot.</source>
        <translation>稼働中のサービスを確認します。
nginx down: 下記の方法でログを確認します。すべてdown: GitLabが停止されたか、OSの再起動後に起動していません。</translation>
    </message>
    <message>
        <source>The last errors of GitLab&apos;s web server name the reason.</source>
        <translation>GitLabのWebサーバーの直近のエラーで原因を確認します。</translation>
    </message>
    <message>
        <source>See on which ports the server listens.
All shifted by the same number: set portOffset in the cluster file; no ports: it is still starting, or has stopped.</source>
        <translation>サーバーの待ち受けポートを確認します。
すべて同じ数だけずれている: クラスターファイルでportOffsetを設定します。ない: 起動中か、終了しています。</translation>
    </message>
    <message>
        <source>Read how its last start went.
&quot;started in&quot; comes last: it runs; ERROR or FATAL: read that line.</source>
        <translation>前回の起動の経過を確認します。
最後が&quot;started in&quot;: 稼働しています。ERRORまたはFATAL: その行を確認します。</translation>
    </message>
    <message>
        <source>Its other port answers, so it runs. See whether the container publishes the port of the health checks, 9201.
No port 9201: publish it; port 9201: start the server with -DenableReadinessProbe=true.</source>
        <translation>別のポートが応答するため、稼働はしています。コンテナーがヘルスチェック用ポート9201を公開しているか確認します。
ない: 公開します。ある: -DenableReadinessProbe=trueを付けてサーバーを起動します。</translation>
    </message>
    <message>
        <source>If packets are lost, ask the machine from {peer}.
0: a firewall blocks port {port}; 124: the machine is off or cut off, so use its hypervisor or console.</source>
        <translation>パケットが失われる場合は、{peer}からマシンに問い合わせます。
0: ファイアウォールがポート{port}を遮断しています。124: マシンが停止しているか不通です。ハイパーバイザーかコンソールから確認します。</translation>
    </message>
    <message>
        <source>If the process hangs, take the node out of the proxy, which goes on sending to it, and restart it. This cuts its users off.</source>
        <translation>プロセスがハングしていてもプロキシは振り分けを続けるため、その場合はノードを切り離して再起動します。ユーザーの接続は切断されます。</translation>
    </message>
    <message>
        <source>No node answers, so check the network first.
0: the public address answers, and only the nodes&apos; network is cut off; anything else: this computer&apos;s network or VPN is down.</source>
        <translation>全ノードの応答が途絶えました。まず経路を確認します。
0: 公開アドレスは応答しており、ノードのネットワークだけが不通です。それ以外: この端末のネットワークかVPNが原因です。</translation>
    </message>
    <message>
        <source>Check the route to the node.
An unusual interface, or unreachable: reconnect the VPN; the usual route: a router has failed, or the machine is off.</source>
        <translation>ノードへのパケットの経路を確認します。
普段と違うインターフェイスまたはunreachable: VPNに再接続します。普段どおり: 途中のルーターが原因か、マシンが停止しています。</translation>
    </message>
    <message>
        <source>Look the name up here, then on {peer}.
Unknown only here: check the VPN&apos;s name service and the search domain; unknown on both: the DNS record is gone.</source>
        <translation>この端末、次に{peer}で名前解決を試します。
この端末だけ失敗: VPNのDNSか検索ドメインが原因です。どちらも失敗: DNSレコードがなくなっています。</translation>
    </message>
    <message>
        <source>Until that is mended, give the node its address in the cluster file: &quot;connectTo&quot;: &quot;ADDRESS:{port}&quot;.</source>
        <translation>解消するまでは、クラスターファイルでノードのアドレスを指定します: &quot;connectTo&quot;: &quot;ADDRESS:{port}&quot;</translation>
    </message>
    <message>
        <source>See which scheme the port speaks.
A status for only one: use that scheme in the node&apos;s url; 000 for both: something cuts the connection.</source>
        <translation>ポートが使用するスキームを確認します。
一方だけコードが返る: そちらをノードのurlに指定します。両方000: 何かが接続を切断しています。</translation>
    </message>
    <message>
        <source>See whether it is still starting.
activating: it migrates the database before it opens its port, so wait, because a restart would begin the migration again.</source>
        <translation>まだ起動中か確認します。
activating: ポートを開く前のデータベースマイグレーション中です。最初からやり直しになるため、再起動せずに待ちます。</translation>
    </message>
    <message>
        <source>Its APIs are still being deployed, which may take ten minutes.
See which control plane it reads them from, and whether it reaches it. Without it, no API is loaded.</source>
        <translation>APIのデプロイ中です。10分ほどかかる場合があります。
取得元のコントロールプレーンと、そこに到達できるかを確認します。到達できないとAPIは読み込まれません。</translation>
    </message>
    <message>
        <source>Count the errors twice, a minute apart.
The number rises: read them.</source>
        <translation>1分あけてエラー数を2回数えます。
増える: 内容を確認します。</translation>
    </message>
    <message>
        <source>See for how long the machine&apos;s processes have run.
Under five minutes: wait; longer: read the journal.</source>
        <translation>マシン上のプロセスの稼働時間を確認します。
5分未満: 待ちます。それ以上: ジャーナルを確認します。</translation>
    </message>
    <message>
        <source>Wait a minute: it tells its proxy to send nothing, because it is being stopped or restarted.</source>
        <translation>1分ほど待ちます。停止または再起動の途中のため、ノードがプロキシに振り分けの停止を求めています。</translation>
    </message>
    <message>
        <source>If it stays so, look for workers whose parent is 1: they are left over from an earlier run. Restarting Puma ends them, and interrupts requests.</source>
        <translation>状態が変わらない場合は、親PIDが1のワーカー（以前の実行の残留プロセス）を探します。Pumaを再起動すれば終了しますが、リクエストは中断されます。</translation>
    </message>
    <message>
        <source>See whether the deploy page is up.
down: maintenance mode is on in the admin area.</source>
        <translation>デプロイページが有効か確認します。
down: 管理者エリアでメンテナンスモードが有効になっています。</translation>
    </message>
    <message>
        <source>Once the work is over, take the page away: this opens GitLab to its users.</source>
        <translation>作業が終わったらページを解除します。ユーザーがGitLabを利用できるようになります。</translation>
    </message>
    <message>
        <source>See which service is in trouble.
Only seconds of uptime for puma or gitlab-workhorse: it keeps crashing; down: it was stopped; minutes of uptime: it is still starting.</source>
        <translation>問題のあるサービスを確認します。
pumaやgitlab-workhorseの稼働時間が数秒: クラッシュを繰り返しています。down: 停止されています。数分: まだ起動中です。</translation>
    </message>
    <message>
        <source>See whether the machine ran out of memory.
No line: read /var/log/gitlab/puma/puma_stderr.log.</source>
        <translation>マシンがメモリ不足になっていないか確認します。
出力なし: /var/log/gitlab/puma/puma_stderr.logを確認します。</translation>
    </message>
    <message>
        <source>See how the service ended the last time.
oom-kill: it needs more memory; exit-code: it crashes on start; success: a person or a script restarts it.</source>
        <translation>サービスの前回の終了状況を確認します。
oom-kill: メモリ不足です。exit-code: 起動時にクラッシュしています。success: 人またはスクリプトが再起動しています。</translation>
    </message>
    <message>
        <source>See how the container ended the last time.
true: it needs more memory; false and a number other than 0: it crashes.</source>
        <translation>コンテナーの前回の終了状況を確認します。
true: メモリ不足です。falseで数値が0以外: クラッシュしています。</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is draining</source>
        <translation>
            <numerusform>{nodes}はドレイン中です</numerusform>
        </translation>
    </message>
    <message>
        <source>draining</source>
        <translation>ドレイン中</translation>
    </message>
    <message>
        <source>in maintenance</source>
        <translation>メンテナンス中</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} restarted {restarts} times in ten minutes</source>
        <translation>
            <numerusform>{nodes}が10分間に{restarts}回再起動しました</numerusform>
        </translation>
    </message>
    <message>
        <source>restarts again and again</source>
        <translation>再起動の繰り返し</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses WebSockets</source>
        <translation>
            <numerusform>{nodes}がWebSocketを拒否しています</numerusform>
        </translation>
    </message>
    <message>
        <source>WebSockets refused</source>
        <translation>WebSocketの拒否</translation>
    </message>
    <message numerus="yes">
        <source>the proxy still sends people to {hanging}, which does not answer ({failed} of {connections} requests failed)</source>
        <translation>
            <numerusform>応答しない{hanging}にプロキシが振り分けを続けています（リクエスト{connections}件中{failed}件が失敗）</numerusform>
        </translation>
    </message>
    <message>
        <source>{failed} of {connections} requests through the proxy got no answer</source>
        <translation>プロキシ経由のリクエスト{connections}件中{failed}件に応答がありませんでした</translation>
    </message>
    <message>
        <source>{part} of the requests fail</source>
        <translation>リクエストの{part}が失敗</translation>
    </message>
    <message>
        <source>the proxy sends {strange} of {connections} connections to a server on {version} that is no node of this cluster</source>
        <translation>プロキシが接続{connections}件中{strange}件を、このクラスター外のサーバー（{version}）に転送しています</translation>
    </message>
    <message>
        <source>the proxy leads to a server on {version} that is no node of this cluster</source>
        <translation>プロキシがこのクラスター外のサーバー（{version}）に転送しています</translation>
    </message>
    <message>
        <source>the proxy sends nothing to {nodes}</source>
        <translation>プロキシが{nodes}に何も振り分けていません</translation>
    </message>
    <message>
        <source>the proxy sends no HTTP requests to {nodes}</source>
        <translation>プロキシが{nodes}にHTTPリクエストを振り分けていません</translation>
    </message>
    <message>
        <source>the proxy opens no WebSockets to {nodes}</source>
        <translation>プロキシが{nodes}にWebSocketを振り分けていません</translation>
    </message>
    <message>
        <source>all that went through the proxy led to {only}, nothing to {nodes} (so it is from this workstation: a proxy that binds an address to one node looks the same)</source>
        <translation>プロキシ経由の通信はすべて{only}に届き、{nodes}には届きませんでした（この端末から見た結果です。送信元アドレスで振り分け先を固定するプロキシでも同じ結果になります）</translation>
    </message>
    <message>
        <source>all HTTP requests through the proxy led to {only}, nothing to {nodes} (so it is from this workstation: a proxy that binds an address to one node looks the same)</source>
        <translation>プロキシ経由のHTTPリクエストはすべて{only}に届き、{nodes}には届きませんでした（この端末から見た結果です。送信元アドレスで振り分け先を固定するプロキシでも同じ結果になります）</translation>
    </message>
    <message>
        <source>all WebSockets through the proxy led to {only}, nothing to {nodes} (so it is from this workstation: a proxy that binds an address to one node looks the same)</source>
        <translation>プロキシ経由のWebSocketはすべて{only}に届き、{nodes}には届きませんでした（この端末から見た結果です。送信元アドレスで振り分け先を固定するプロキシでも同じ結果になります）</translation>
    </message>
    <message>
        <source>See whether its configuration is valid and whether it runs.
A failed test: fix the line that it names; inactive: start it; active: check the firewall, its address, and the name {publicHost}.</source>
        <translation>設定が正しいか、稼働しているかを確認します。
テスト失敗: 示された行を修正します。inactive: 起動します。active: ファイアウォール、アドレス、または名前{publicHost}が原因です。</translation>
    </message>
    <message>
        <source>See where the name leads.</source>
        <translation>名前の解決先を確認します。</translation>
    </message>
    <message>
        <source>See why the proxy does not get through.
111: a node refuses; 110: a node hangs; 113: no route; 13: SELinux forbids it, see getsebool httpd_can_network_connect.</source>
        <translation>プロキシが接続できない理由を確認します。
111: ノードが拒否しています。110: ノードがハングしています。113: 経路がありません。13: SELinuxが禁止しています。getsebool httpd_can_network_connectで確認します。</translation>
    </message>
    <message>
        <source>Ask a node from the proxy.
200: the proxy&apos;s addresses or ports are wrong; 000: a firewall blocks the connection.</source>
        <translation>プロキシからノードに問い合わせます。
200: プロキシに設定したアドレスかポートが違います。000: 間のファイアウォールが原因です。</translation>
    </message>
    <message>
        <source>See which servers the proxy knows.
A server that is not one of your nodes: correct its address, then sudo nginx -t &amp;&amp; sudo systemctl reload nginx; only your nodes: go to the next step.</source>
        <translation>プロキシに登録されているサーバーを確認します。
クラスター外のものがある: アドレスを修正してsudo nginx -t &amp;&amp; sudo systemctl reload nginxを実行します。すべて正しい: 次へ進みます。</translation>
    </message>
    <message>
        <source>See where the name leads. An old address sends people to an old server.</source>
        <translation>名前の解決先を確認します。アドレスが古いと、ユーザーが古いサーバーに接続してしまいます。</translation>
    </message>
    <message>
        <source>See whether the proxy knows {node}.
Missing or down: put it back, then sudo nginx -t &amp;&amp; sudo systemctl reload nginx; listed: go to the next step.</source>
        <translation>プロキシに{node}が登録されているか確認します。
ない、またはdown: 元に戻してsudo nginx -t &amp;&amp; sudo systemctl reload nginxを実行します。ある: 次へ進みます。</translation>
    </message>
    <message>
        <source>Ask the node from the proxy.
000: a firewall blocks the connection; 200: the proxy binds each address to one node, which is no fault.</source>
        <translation>プロキシからノードに問い合わせます。
000: ファイアウォールが原因です。200: プロキシが送信元アドレスで振り分け先を固定しています。障害ではありません。</translation>
    </message>
    <message>
        <source>See which headers the proxy passes on.
No Upgrade $http_upgrade: add it to the location that ends in websocket, and reload. Another proxy in front may remove it, too.</source>
        <translation>プロキシが転送するヘッダーを確認します。
Upgrade $http_upgradeがない: websocketで終わるlocationに追加して再読み込みします。前段のプロキシが除去している場合もあります。</translation>
    </message>
    <message>
        <source>leads to another server</source>
        <translation>別のサーバーに転送</translation>
    </message>
    <message>
        <source>the proxy leaves a node out</source>
        <translation>プロキシの振り分け漏れ</translation>
    </message>
    <message>
        <source>WebSockets do not pass the proxy</source>
        <translation>WebSocketがプロキシを通過できません</translation>
    </message>
    <message>
        <source>no route to host</source>
        <translation>ホストへの経路なし</translation>
    </message>
    <message>
        <source>connection refused</source>
        <translation>接続拒否</translation>
    </message>
    <message>
        <source>no answer within {timeoutMs}</source>
        <translation>{timeoutMs}以内に応答なし</translation>
    </message>
    <message>
        <source>no answer in time</source>
        <translation>時間内に応答なし</translation>
    </message>
    <message numerus="yes">
        <source>its name does not resolve</source>
        <translation>
            <numerusform>名前解決失敗</numerusform>
        </translation>
    </message>
    <message>
        <source>connection reset</source>
        <translation>接続リセット</translation>
    </message>
    <message>
        <source>connection closed before the answer was complete</source>
        <translation>応答完了前に切断</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>応答なし</translation>
    </message>
    <message>
        <source>the set of CApps</source>
        <translation>CAppの一覧</translation>
    </message>
    <message>
        <source>whether messages arrive</source>
        <translation>メッセージの到達状況</translation>
    </message>
    <message>
        <source>the member list</source>
        <translation>メンバーリスト</translation>
    </message>
    <message>
        <source>which settings differ</source>
        <translation>不一致の設定項目</translation>
    </message>
    <message>
        <source>the client configuration</source>
        <translation>クライアント設定</translation>
    </message>
    <message>
        <source>what the gossip layer holds</source>
        <translation>ゴシップ層の情報</translation>
    </message>
    <message>
        <source>the licence</source>
        <translation>ライセンス</translation>
    </message>
    <message>
        <source>the state of the plugins</source>
        <translation>プラグインの状態</translation>
    </message>
    <message>
        <source>the schema version</source>
        <translation>スキーマバージョン</translation>
    </message>
    <message>
        <source>whether the APIs are deployed</source>
        <translation>APIのデプロイ状況</translation>
    </message>
    <message>
        <source>the version</source>
        <translation>バージョン</translation>
    </message>
    <message>
        <source>the probe {probe}</source>
        <translation>プローブ{probe}</translation>
    </message>
    <message numerus="yes">
        <source>{unknown} is unknown</source>
        <translation>
            <numerusform>{unknown}は不明です</numerusform>
        </translation>
    </message>
    <message>
        <source>{clause} ({words})</source>
        <translation>{clause}（{words}）</translation>
    </message>
    <message>
        <source>Set LogSettings.FileLevel back to INFO once the search is over: such a log costs time and disk space, and holds more about users.</source>
        <translation>調査が終わったらLogSettings.FileLevelをINFOに戻します。詳細なログは処理時間とディスクを消費し、ユーザーの情報も多く含みます。</translation>
    </message>
    <message>
        <source>Set SqlSettings.Trace to false, and restart the node: every query is written to the log.</source>
        <translation>すべてのクエリがログに出力されています。SqlSettings.Traceをfalseにして、ノードを再起動します。</translation>
    </message>
    <message>
        <source>Set ServiceSettings.EnableDeveloper to false, and restart the node.</source>
        <translation>ServiceSettings.EnableDeveloperをfalseにして、ノードを再起動します。</translation>
    </message>
    <message>
        <source>See what that folder is.
nfs or another network file system, the same on all nodes: all is well; a local disk: use shared storage or S3, and copy the files there.</source>
        <translation>そのフォルダーの実体を確認します。
全ノード共通のnfsなどのネットワークファイルシステム: 問題ありません。ローカルディスク: 共有ストレージかS3に切り替え、ファイルをコピーします。</translation>
    </message>
    <message>
        <source>the log file of {nodes} is set to {level}</source>
        <translation>{nodes}のログファイルのレベルが{level}になっています</translation>
    </message>
    <message>
        <source>log level {level}</source>
        <translation>ログレベル{level}</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} writes every database query to its log</source>
        <translation>
            <numerusform>{nodes}がすべてのデータベースクエリをログに出力しています</numerusform>
        </translation>
    </message>
    <message>
        <source>SQL tracing is on</source>
        <translation>SQLトレース有効</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs in developer mode</source>
        <translation>
            <numerusform>{nodes}が開発者モードで稼働しています</numerusform>
        </translation>
    </message>
    <message>
        <source>developer mode</source>
        <translation>開発者モード</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} stores files in a local folder ({folder}): unless it is shared, the other nodes miss them</source>
        <translation>
            <numerusform>{nodes}はファイルをローカルフォルダー（{folder}）に保存しています。共有されていなければ、他のノードから参照できません</numerusform>
        </translation>
    </message>
    <message>
        <source>files in a local folder</source>
        <translation>ローカルフォルダーに保存</translation>
    </message>
    <message>
        <source>See how the service ended.
inactive: somebody stopped it; failed or auto-restart: it crashed; activating: it is still starting.</source>
        <translation>サービスの終了状況を確認します。
inactive: 誰かが停止しました。failedまたはauto-restart: クラッシュしています。activating: まだ起動中です。</translation>
    </message>
    <message>
        <source>If it crashes, the last lines of its journal name the reason.</source>
        <translation>クラッシュする場合は、ジャーナルの末尾で原因を確認します。</translation>
    </message>
    <message>
        <source>If it is running, see what listens on port {port}.
Another process: stop that process; only 127.0.0.1: correct the listen address; no output: the server is still starting.</source>
        <translation>稼働している場合は、ポート{port}で待ち受けているプロセスを確認します。
別のプロセス: 終了させます。127.0.0.1のみ: 待ち受けアドレスを修正します。ない: まだ起動中です。</translation>
    </message>
    <message>
        <source>See what became of the container.
Exited (137): it was killed, often for memory; Restarting: it crashes; Up without a port: the port is not published.</source>
        <translation>コンテナーの状態を確認します。
Exited (137): 強制終了されました（多くはメモリ不足）。Restarting: クラッシュしています。Upでポートなし: ポートが公開されていません。</translation>
    </message>
    <message>
        <source>The last lines of its log name the reason.</source>
        <translation>ログの末尾で原因を確認します。</translation>
    </message>
    <message>
        <source>See how far a request gets: the first 0 after dns is the stage that fails.
tcp above 0: the port is open and the process hangs; tcp 0: packets are lost on the way.</source>
        <translation>リクエストがどこまで進むか確認します。dnsの後で最初に0になる段階が失敗箇所です。
tcpが0より大きい: ポートは開いており、プロセスがハングしています。tcpが0: 途中でパケットが失われています。</translation>
    </message>
    <message>
        <source>Ask the server on its own machine.
A quick 200: the network or a firewall is at fault; the same trouble as from here: the server is at fault.</source>
        <translation>サーバーのマシン上で問い合わせます。
すぐに200が返る: ネットワークかファイアウォールが原因です。この端末からと同じ症状: サーバーが原因です。</translation>
    </message>
    <message>
        <source>Try the gossip port from {peer}.
0: it is open; 1: refused or no route; 124: a firewall drops it.</source>
        <translation>{peer}からゴシップポートへの接続を試します。
0: 開いています。1: 接続拒否か経路なしです。124: ファイアウォールが破棄しています。</translation>
    </message>
    <message>
        <source>See how each node announces itself; one that is alive was seen less than two minutes ago.
No fresh row: clustering is off, or it uses another database; an address that the others cannot reach: set OverrideHostname or AdvertiseAddress.</source>
        <translation>各ノードがアドバタイズしている内容を確認します。稼働中のノードは2分以内に更新されています。
新しい行がない: クラスタリングが無効か、別のデータベースを使っています。他から到達できないアドレス: OverrideHostnameかAdvertiseAddressを設定します。</translation>
    </message>
    <message>
        <source>See whether one session blocks the others: many rows have its number in blocked_by.
No rows: no lock is involved.</source>
        <translation>他をブロックしているセッションがないか確認します。あれば、その番号が多数の行のblocked_byに表示されます。
行がない: ロックが原因ではありません。</translation>
    </message>
    <message>
        <source>See whether the connections are used up, and by whom: their sum is near max.</source>
        <translation>接続が枯渇していないか（合計がmaxに近くないか）と、その接続元を確認します。</translation>
    </message>
    <message>
        <source>See where the proxy sends requests, what is marked down, and which headers it passes on.</source>
        <translation>プロキシの振り分け先、downの指定、転送するヘッダーを確認します。</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is self-signed</source>
        <translation>
            <numerusform>{nodes}の証明書は自己署名です</numerusform>
        </translation>
    </message>
    <message>
        <source>self-signed certificate</source>
        <translation>自己署名証明書</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} comes from a CA that this computer does not know: {about}</source>
        <translation>
            <numerusform>{nodes}の証明書は、この端末に未登録のCAが発行したものです: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>unknown CA</source>
        <translation>不明なCA</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} sends an incomplete certificate chain: the intermediate certificate {about} is missing</source>
        <translation>
            <numerusform>{nodes}の証明書チェーンは不完全で、中間証明書{about}がありません</numerusform>
        </translation>
    </message>
    <message>
        <source>incomplete certificate chain</source>
        <translation>不完全な証明書チェーン</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} expired on {date}</source>
        <translation>
            <numerusform>{nodes}の証明書は{date}に期限切れになりました</numerusform>
        </translation>
    </message>
    <message>
        <source>certificate expired</source>
        <translation>証明書の期限切れ</translation>
    </message>
    <message>
        <source>the CA certificate {about} behind {nodes} expired on {date}</source>
        <translation>{nodes}のCA証明書{about}は{date}に期限切れになりました</translation>
    </message>
    <message>
        <source>CA certificate expired</source>
        <translation>CA証明書の期限切れ</translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is not valid before {date} (is a clock wrong, here or there?)</source>
        <translation>
            <numerusform>{nodes}の証明書が有効になるのは{date}からです（この端末かサーバーの時刻がずれている可能性があります）</numerusform>
        </translation>
    </message>
    <message>
        <source>certificate not valid yet</source>
        <translation>証明書が有効期間前</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} uses a certificate with a key that is too short: {about}</source>
        <translation>
            <numerusform>{nodes}の証明書は鍵長が不足しています: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>weak certificate</source>
        <translation>脆弱な証明書</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} uses a certificate with an outdated signature, MD5 or SHA-1: {about}</source>
        <translation>
            <numerusform>{nodes}の証明書は古い署名方式（MD5またはSHA-1）を使用しています: {about}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the certificate of {nodes} is not trusted: {about}</source>
        <translation>
            <numerusform>{nodes}の証明書は信頼されていません: {about}</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} offers only {about}; at least TLS 1.2 is required</source>
        <translation>
            <numerusform>{nodes}は{about}にしか対応していません。TLS 1.2以上が必要です</numerusform>
        </translation>
    </message>
    <message>
        <source>outdated TLS version</source>
        <translation>古いTLSバージョン</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers without TLS at an https address, so there is no certificate</source>
        <translation>
            <numerusform>{nodes}はhttpsのアドレスにTLSなしで応答するため、証明書がありません</numerusform>
        </translation>
    </message>
    <message>
        <source>no TLS</source>
        <translation>TLSなし</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} offers no TLS cipher that this computer accepts</source>
        <translation>
            <numerusform>{nodes}には、この端末で使えるTLS暗号スイートがありません</numerusform>
        </translation>
    </message>
    <message>
        <source>no common TLS cipher</source>
        <translation>共通のTLS暗号スイートなし</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} requires a client certificate</source>
        <translation>
            <numerusform>{nodes}がクライアント証明書を要求しています</numerusform>
        </translation>
    </message>
    <message>
        <source>client certificate required</source>
        <translation>クライアント証明書が必要</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses the client certificate: {about}</source>
        <translation>
            <numerusform>{nodes}がクライアント証明書を拒否しています: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>client certificate refused</source>
        <translation>クライアント証明書の拒否</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} refuses the client certificate, which expired on {date}</source>
        <translation>
            <numerusform>{nodes}が、{date}に期限切れになったクライアント証明書を拒否しています</numerusform>
        </translation>
    </message>
    <message>
        <source>client certificate expired</source>
        <translation>クライアント証明書の期限切れ</translation>
    </message>
    <message numerus="yes">
        <source>the TLS handshake with {nodes} failed: {about}</source>
        <translation>
            <numerusform>{nodes}とのTLSハンドシェイクに失敗しました: {about}</numerusform>
        </translation>
    </message>
    <message>
        <source>TLS handshake failed</source>
        <translation>TLSハンドシェイク失敗</translation>
    </message>
    <message>
        <source>the CA file {about} does not exist</source>
        <translation>CAファイル{about}が存在しません</translation>
    </message>
    <message>
        <source>the CA file {about} cannot be read</source>
        <translation>CAファイル{about}を読み取れません</translation>
    </message>
    <message>
        <source>the CA file {about} holds no PEM certificate</source>
        <translation>CAファイル{about}にPEM形式の証明書がありません</translation>
    </message>
    <message>
        <source>the client certificate {about} does not exist</source>
        <translation>クライアント証明書{about}が存在しません</translation>
    </message>
    <message>
        <source>the client certificate {about} cannot be read</source>
        <translation>クライアント証明書{about}を読み取れません</translation>
    </message>
    <message>
        <source>the client certificate {about} holds no PEM certificate</source>
        <translation>クライアント証明書{about}にPEM形式の証明書がありません</translation>
    </message>
    <message>
        <source>the client certificate {about} has no private key</source>
        <translation>クライアント証明書{about}に秘密鍵がありません</translation>
    </message>
    <message>
        <source>the private key of the client certificate {about} is not readable as PEM</source>
        <translation>クライアント証明書{about}の秘密鍵をPEMとして読み取れません</translation>
    </message>
    <message>
        <source>the private key of the client certificate {about} is encrypted</source>
        <translation>クライアント証明書{about}の秘密鍵が暗号化されています</translation>
    </message>
    <message>
        <source>the private key does not belong to the client certificate {about}</source>
        <translation>秘密鍵がクライアント証明書{about}と対応していません</translation>
    </message>
    <message>
        <source>OpenSSL refuses the client certificate: {about}</source>
        <translation>OpenSSLがクライアント証明書を拒否しています: {about}</translation>
    </message>
    <message>
        <source>TLS 1.0 or 1.1</source>
        <translation>TLS 1.0または1.1</translation>
    </message>
    <message>
        <source>{list}, {next}</source>
        <translation>{list}、{next}</translation>
    </message>
    <message>
        <source>{list} and {last}</source>
        <translation>{list}、{last}</translation>
    </message>
    <message numerus="yes">
        <source>{list} and {count} more</source>
        <translation>
            <numerusform>{list}ほか{count}件</numerusform>
        </translation>
    </message>
    <message>
        <source>the proxy</source>
        <translation>プロキシ</translation>
    </message>
    <message>
        <source>{number} %</source>
        <translation>{number}%</translation>
    </message>
    <message>
        <source>two</source>
        <translation>2</translation>
    </message>
    <message>
        <source>three</source>
        <translation>3</translation>
    </message>
    <message>
        <source>four</source>
        <translation>4</translation>
    </message>
    <message>
        <source>five</source>
        <translation>5</translation>
    </message>
    <message>
        <source>six</source>
        <translation>6</translation>
    </message>
    <message>
        <source>seven</source>
        <translation>7</translation>
    </message>
    <message>
        <source>eight</source>
        <translation>8</translation>
    </message>
    <message>
        <source>nine</source>
        <translation>9</translation>
    </message>
    <message>
        <source>ten</source>
        <translation>10</translation>
    </message>
    <message>
        <source>{number} ms</source>
        <translation>{number} ms</translation>
    </message>
    <message>
        <source>{number} s</source>
        <translation>{number}秒</translation>
    </message>
    <message>
        <source>{number} min</source>
        <translation>{number}分</translation>
    </message>
    <message>
        <source>{number} h</source>
        <translation>{number}時間</translation>
    </message>
    <message numerus="yes">
        <source>{number} days</source>
        <translation>
            <numerusform>{number}日</numerusform>
        </translation>
    </message>
    <message>
        <source>; </source>
        <translation>。</translation>
    </message>
    <message>
        <source>{clauses}.</source>
        <translation>{clauses}。</translation>
    </message>
    <message>
        <source>the file {name}</source>
        <translation>ファイル{name}</translation>
    </message>
    <message>
        <source>the variable {name}</source>
        <translation>変数{name}</translation>
    </message>
    <message>
        <source>the keychain entry {name}</source>
        <translation>キーチェーン項目{name}</translation>
    </message>
    <message>
        <source>the request {name}</source>
        <translation>リクエスト{name}</translation>
    </message>
    <message>
        <source>test messages for the channel {name}</source>
        <translation>チャンネル{name}宛てのテストメッセージ</translation>
    </message>
    <message>
        <source>the read-only commands</source>
        <translation>読み取り専用コマンド</translation>
    </message>
    <message>
        <source>a secret</source>
        <translation>シークレット</translation>
    </message>
    <message>
        <source>requests fail seemingly at random</source>
        <translation>リクエストが不規則に失敗します</translation>
    </message>
    <message>
        <source>all fell silent, so either the cluster or this computer&apos;s connection to it has failed</source>
        <translation>すべての応答が途絶えました。クラスターか、この端末からの接続のどちらかに障害があります</translation>
    </message>
    <message>
        <source>no node is left to serve</source>
        <translation>サービスを提供できるノードが残っていません</translation>
    </message>
    <message numerus="yes">
        <source>{count} more is critical</source>
        <translation>
            <numerusform>ほか{count}台が重大な状態です</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} more has a warning</source>
        <translation>
            <numerusform>ほか{count}台に警告があります</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} answers</source>
        <translation>
            <numerusform>{nodes}は応答しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} did not answer and is being asked again</source>
        <translation>
            <numerusform>{nodes}から応答がなく、再試行しています</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing is known yet: no target has answered</source>
        <translation>どの監視対象からも応答がなく、まだ情報がありません</translation>
    </message>
    <message>
        <source>nothing is known yet of {nodes}</source>
        <translation>{nodes}の情報はまだありません</translation>
    </message>
    <message>
        <source>both nodes are healthy on {version}</source>
        <translation>両ノードとも{version}で正常に稼働しています</translation>
    </message>
    <message>
        <source>both nodes are healthy</source>
        <translation>両ノードとも正常です</translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes are healthy on {version}</source>
        <translation>
            <numerusform>全{count}ノードが{version}で正常に稼働しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>all {count} nodes are healthy</source>
        <translation>
            <numerusform>全{count}ノードが正常です</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy on {version}</source>
        <translation>
            <numerusform>{nodes}は{version}で正常に稼働しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is healthy</source>
        <translation>
            <numerusform>{nodes}は正常です</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} other nodes are healthy on {version}</source>
        <translation>
            <numerusform>他の{count}ノードは{version}で正常に稼働しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} other nodes are healthy</source>
        <translation>
            <numerusform>他の{count}ノードは正常です</numerusform>
        </translation>
    </message>
    <message>
        <source>without a token their configurations and plugins cannot be compared</source>
        <translation>トークンがないため、設定とプラグインは比較できません</translation>
    </message>
    <message>
        <source>without a token their member lists, configurations and plugins cannot be compared</source>
        <translation>トークンがないため、メンバーリスト、設定、プラグインは比較できません</translation>
    </message>
    <message>
        <source>this workstation has no network: nothing can be said of {node}</source>
        <translation>この端末がオフラインのため、{node}の状態は不明です</translation>
    </message>
    <message numerus="yes">
        <source>this workstation has no network: nothing can be said of the {count} nodes</source>
        <translation>
            <numerusform>この端末がオフラインのため、{count}ノードの状態は不明です</numerusform>
        </translation>
    </message>
    <message>
        <source>differs, hidden</source>
        <translation>不一致（マスク済み）</translation>
    </message>
    <message>
        <source>not set on {nodes}</source>
        <translation>{nodes}は未設定</translation>
    </message>
    <message>
        <source>empty on {nodes}</source>
        <translation>{nodes}は空</translation>
    </message>
    <message>
        <source>Without a token the member list, the configuration hash, the schema version and the plugins are unknown.</source>
        <translation>トークンがないため、メンバーリスト、設定ハッシュ、スキーマバージョン、プラグインは不明です。</translation>
    </message>
    <message>
        <source>Without a token the version is unknown.</source>
        <translation>トークンがないため、バージョンは不明です。</translation>
    </message>
    <message>
        <source>Without a login the version is unknown.</source>
        <translation>ログイン情報がないため、バージョンは不明です。</translation>
    </message>
    <message>
        <source>Without a login the set of CApps is unknown.</source>
        <translation>ログイン情報がないため、CAppの一覧は不明です。</translation>
    </message>
    <message>
        <source>It does not answer: what is shown is what it said last.</source>
        <translation>応答がないため、最後に取得した内容を表示しています。</translation>
    </message>
    <message>
        <source>It has not answered yet: nothing is known of it.</source>
        <translation>まだ応答がないため、情報がありません。</translation>
    </message>
    <message>
        <source>{endpoint} is not offered by this version or edition.</source>
        <translation>このバージョンまたはエディションには{endpoint}がありません。</translation>
    </message>
    <message>
        <source>{endpoint} rejects the credentials.</source>
        <translation>{endpoint}が認証情報を拒否しています。</translation>
    </message>
    <message>
        <source>{endpoint} is forbidden to this token.</source>
        <translation>このトークンでは{endpoint}にアクセスできません。</translation>
    </message>
    <message>
        <source>{endpoint} needs the permission {permission}.</source>
        <translation>{endpoint}には権限{permission}が必要です。</translation>
    </message>
    <message>
        <source>{endpoint} gave no usable answer.</source>
        <translation>{endpoint}から有効な応答がありませんでした。</translation>
    </message>
    <message>
        <source>ok</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>critical</source>
        <translation>重大</translation>
    </message>
    <message>
        <source>as {value}</source>
        <translation>ユーザー{value}を使用</translation>
    </message>
    <message>
        <source>as the user of the ssh configuration</source>
        <translation>ssh設定のユーザーを使用</translation>
    </message>
    <message>
        <source>connecting to {value}</source>
        <translation>{value}に接続</translation>
    </message>
    <message>
        <source>connecting to its own address</source>
        <translation>本来のアドレスに接続</translation>
    </message>
    <message>
        <source>through the jump host {value}</source>
        <translation>踏み台ホスト{value}経由</translation>
    </message>
    <message>
        <source>through no jump host</source>
        <translation>踏み台ホストなし</translation>
    </message>
    <message>
        <source>through the proxy {value}</source>
        <translation>プロキシ{value}経由</translation>
    </message>
    <message>
        <source>through no proxy</source>
        <translation>プロキシなし</translation>
    </message>
    <message>
        <source>with the pinned key {value}</source>
        <translation>ピン留めした鍵{value}を使用</translation>
    </message>
    <message>
        <source>with no pinned key</source>
        <translation>鍵のピン留めなし</translation>
    </message>
    <message>
        <source>with the CA file {value}</source>
        <translation>CAファイル{value}を使用</translation>
    </message>
    <message>
        <source>with no CA file</source>
        <translation>CAファイルなし</translation>
    </message>
    <message>
        <source>through this computer&apos;s own proxy settings</source>
        <translation>この端末のプロキシ設定を使用</translation>
    </message>
    <message>
        <source>{now} (before: {before})</source>
        <translation>{now}（変更前: {before}）</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message numerus="yes">
        <source>and {count} more server like these</source>
        <translation>
            <numerusform>ほかに同様のサーバー{count}台</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and {count} more server unlike these</source>
        <translation>
            <numerusform>ほかにこれらとは異なるサーバー{count}台</numerusform>
        </translation>
    </message>
    <message>
        <source>Add a server</source>
        <translation>サーバーの追加</translation>
    </message>
    <message>
        <source>Add {nodes} to the proxy</source>
        <translation>{nodes}をプロキシに追加</translation>
    </message>
    <message>
        <source>After a reboot it would join the cluster.</source>
        <translation>そのままでは、OSの再起動後にクラスターに参加してしまいます。</translation>
    </message>
    <message>
        <source>All servers follow by themselves. These settings change: {keys}.</source>
        <translation>全サーバーに自動で反映されます。変更する設定項目: {keys}。</translation>
    </message>
    <message>
        <source>Are configuration, shared files and limits on {nodes} the same as on the other servers?</source>
        <translation>{nodes}の設定、共有ファイル、リソース上限は他のサーバーと同じですか？</translation>
    </message>
    <message>
        <source>Are the logs of all servers collected?</source>
        <translation>全サーバーのログを収集しましたか？</translation>
    </message>
    <message>
        <source>At the level DEBUG the log fills the disk and may hold what users write.</source>
        <translation>DEBUGレベルのログはディスクを圧迫し、ユーザーの投稿内容を含む場合があります。</translation>
    </message>
    <message>
        <source>Back up the database and the configuration</source>
        <translation>データベースと設定のバックアップ</translation>
    </message>
    <message>
        <source>Can you log in through the proxy?</source>
        <translation>プロキシ経由でログインできますか？</translation>
    </message>
    <message>
        <source>Capture a fault in the logs</source>
        <translation>障害時のログ採取</translation>
    </message>
    <message>
        <source>Change settings in the database that all servers have to take up at once</source>
        <translation>全サーバーへの同時反映が必要な設定の変更（データベース内）</translation>
    </message>
    <message>
        <source>Change settings in the database that are read only at startup</source>
        <translation>起動時にのみ読み込まれる設定の変更（データベース内）</translation>
    </message>
    <message>
        <source>Change settings that all servers have to take up at once</source>
        <translation>全サーバーへの同時反映が必要な設定の変更</translation>
    </message>
    <message>
        <source>Change settings that are read only at startup</source>
        <translation>起動時にのみ読み込まれる設定の変更</translation>
    </message>
    <message>
        <source>Change the configuration in the database</source>
        <translation>データベース内の設定の変更</translation>
    </message>
    <message>
        <source>Change the configuration without downtime</source>
        <translation>無停止での設定変更</translation>
    </message>
    <message>
        <source>Change the file on {nodes}, without loading it</source>
        <translation>{nodes}のファイルを変更（読み込みなし）</translation>
    </message>
    <message>
        <source>Check the whole cluster</source>
        <translation>クラスター全体のチェック</translation>
    </message>
    <message>
        <source>Collect what the servers recorded about it</source>
        <translation>サーバーの関連ログの収集</translation>
    </message>
    <message>
        <source>Copy the configuration</source>
        <translation>設定のコピー</translation>
    </message>
    <message>
        <source>Copy the file to {nodes}</source>
        <translation>{nodes}にファイルをコピー</translation>
    </message>
    <message>
        <source>Delete what was downloaded</source>
        <translation>ダウンロードしたファイルの削除</translation>
    </message>
    <message>
        <source>Delete what was downloaded.</source>
        <translation>ダウンロードしたファイルを削除します。</translation>
    </message>
    <message>
        <source>Did it happen, and did you note when?</source>
        <translation>障害が再現し、その時刻を控えましたか？</translation>
    </message>
    <message>
        <source>Do the servers log at the level DEBUG?</source>
        <translation>サーバーのログレベルはDEBUGですか？</translation>
    </message>
    <message>
        <source>Do the servers log at the level INFO again?</source>
        <translation>サーバーのログレベルはINFOに戻りましたか？</translation>
    </message>
    <message>
        <source>Do what the upgrade notes ask for beforehand</source>
        <translation>アップグレードノートの事前作業を実施</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show all servers in green?</source>
        <translation>「システムコンソール &gt; 環境 &gt; 高可用性」で、全サーバーが緑で表示されていますか？</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show the other servers in green?</source>
        <translation>「システムコンソール &gt; 環境 &gt; 高可用性」で、他のサーバーが緑で表示されていますか？</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show the same Config File MD5 for all servers of one version?</source>
        <translation>「システムコンソール &gt; 環境 &gt; 高可用性」で、同一バージョンの全サーバーの設定ファイルMD5が一致していますか？</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show the same Config File MD5 for all servers?</source>
        <translation>「システムコンソール &gt; 環境 &gt; 高可用性」で、全サーバーの設定ファイルMD5が一致していますか？</translation>
    </message>
    <message>
        <source>Does System Console &gt; Environment &gt; High Availability show {nodes} in green?</source>
        <translation>「システムコンソール &gt; 環境 &gt; 高可用性」で、{nodes}が緑で表示されていますか？</translation>
    </message>
    <message>
        <source>Does System Console show the new values?</source>
        <translation>システムコンソールに新しい値が表示されていますか？</translation>
    </message>
    <message>
        <source>Downloading and unpacking change nothing yet, and later save time while a server is away.</source>
        <translation>ダウンロードと展開だけでは何も変わりません。先に済ませると、サーバーの切り離し時間を短縮できます。</translation>
    </message>
    <message>
        <source>From here on users cannot use Mattermost until the proxy runs again.</source>
        <translation>これ以降、プロキシを再び起動するまでユーザーはMattermostを利用できません。</translation>
    </message>
    <message>
        <source>From here on users reach it.</source>
        <translation>これ以降、ユーザーのアクセスが届きます。</translation>
    </message>
    <message>
        <source>Has {nodes} disappeared from System Console &gt; Environment &gt; High Availability?</source>
        <translation>「システムコンソール &gt; 環境 &gt; 高可用性」から{nodes}が消えましたか？</translation>
    </message>
    <message>
        <source>Have the servers log as before</source>
        <translation>サーバーのログレベルの復元</translation>
    </message>
    <message>
        <source>Have the servers log as before.</source>
        <translation>サーバーのログレベルを元に戻します。</translation>
    </message>
    <message>
        <source>Have the servers log more</source>
        <translation>サーバーの詳細ログの有効化</translation>
    </message>
    <message>
        <source>Install Mattermost {from} on {nodes}</source>
        <translation>{nodes}にMattermost {from}をインストール</translation>
    </message>
    <message>
        <source>Is everything done that the upgrade notes for {to} ask for beforehand, and is PostgreSQL new enough for it?</source>
        <translation>{to}のアップグレードノートの事前作業はすべて完了し、PostgreSQLのバージョンも要件を満たしていますか？</translation>
    </message>
    <message>
        <source>Is it deleted?</source>
        <translation>削除しましたか？</translation>
    </message>
    <message>
        <source>Is the file saved?</source>
        <translation>ファイルを保存しましたか？</translation>
    </message>
    <message>
        <source>Is the proxy stopped?</source>
        <translation>プロキシは停止していますか？</translation>
    </message>
    <message>
        <source>Is there a copy of the configuration?</source>
        <translation>設定のコピーはありますか？</translation>
    </message>
    <message>
        <source>Is there a copy of the configuration? (Kept in the database, it is in the dump.)</source>
        <translation>設定のコピーはありますか？（データベースに保存している場合はダンプに含まれます）</translation>
    </message>
    <message>
        <source>It is the only server that runs; nobody else can have the old configuration.</source>
        <translation>稼働中のサーバーはこれだけなので、古い設定を使うサーバーはほかにありません。</translation>
    </message>
    <message>
        <source>It joins the cluster by itself, and gets no users yet.</source>
        <translation>クラスターには自動で参加します。ユーザーはまだ振り分けられません。</translation>
    </message>
    <message>
        <source>Keep the copies of the old version and the dump for a few days; the rest is not needed any more.</source>
        <translation>旧バージョンのコピーとダンプは数日間保管してください。それ以外はもう不要です。</translation>
    </message>
    <message>
        <source>Let Mattermost on {nodes} start with the machine again.</source>
        <translation>{nodes}のMattermostの自動起動を再び有効にします。</translation>
    </message>
    <message>
        <source>Load the new configuration on {nodes}</source>
        <translation>{nodes}で新しい設定を読み込み</translation>
    </message>
    <message>
        <source>Make the fault happen again</source>
        <translation>障害の再現</translation>
    </message>
    <message>
        <source>Mattermost reads the configuration again.</source>
        <translation>Mattermostが設定を再読み込みします。</translation>
    </message>
    <message>
        <source>New requests go to the other servers. WebSockets that are open stay until the server stops; then the clients connect to another one.</source>
        <translation>新しいリクエストは他のサーバーに送られます。接続中のWebSocketはサーバーの停止まで残り、その後クライアントは別のサーバーに接続します。</translation>
    </message>
    <message>
        <source>No output. It takes a few seconds.</source>
        <translation>出力はありません。数秒かかります。</translation>
    </message>
    <message>
        <source>No output. The server answers after a few seconds.</source>
        <translation>出力はありません。数秒後にサーバーが応答します。</translation>
    </message>
    <message>
        <source>No output. Two files are in your home folder on each server. They may hold what users write.</source>
        <translation>出力はありません。各サーバーのホームフォルダーに2つのファイルができます。ユーザーの投稿内容を含む場合があります。</translation>
    </message>
    <message>
        <source>No server may use the database or the old configuration while this changes.</source>
        <translation>変更中は、どのサーバーもデータベースや古い設定を使用していない状態にする必要があります。</translation>
    </message>
    <message>
        <source>Note the time, the user and the server: they lead to the right lines.</source>
        <translation>時刻、ユーザー、サーバーを控えてください。該当する行を探す手がかりになります。</translation>
    </message>
    <message>
        <source>Paste the output of mattermost version. Or confirm that it names {from}.</source>
        <translation>mattermost versionの出力を貼り付けるか、{from}と表示されることを確認してください。</translation>
    </message>
    <message>
        <source>Paste the output of mattermost version. Or confirm that it names {to} on {nodes}.</source>
        <translation>mattermost versionの出力を貼り付けるか、{nodes}で{to}と表示されることを確認してください。</translation>
    </message>
    <message>
        <source>Prevent Mattermost on {nodes} from starting at boot</source>
        <translation>{nodes}のMattermostの自動起動を無効化</translation>
    </message>
    <message>
        <source>Put the new version on {nodes}, without installing it</source>
        <translation>{nodes}に新バージョンを配置（インストールなし）</translation>
    </message>
    <message>
        <source>Put the old file back on {nodes} and load it.</source>
        <translation>{nodes}のファイルを元に戻して読み込みます。</translation>
    </message>
    <message>
        <source>Put the old file back on {nodes}.</source>
        <translation>{nodes}のファイルを元に戻します。</translation>
    </message>
    <message>
        <source>Put the old files back on {nodes}.</source>
        <translation>{nodes}のファイル一式を元に戻します。</translation>
    </message>
    <message>
        <source>Put {nodes} back into the proxy</source>
        <translation>{nodes}をプロキシに再組み込み</translation>
    </message>
    <message>
        <source>Put {nodes} back into the proxy.</source>
        <translation>{nodes}をプロキシに戻します。</translation>
    </message>
    <message>
        <source>Remove Mattermost from {nodes}. Unmount shared files first.</source>
        <translation>先に共有ファイルをアンマウントしてから、{nodes}のMattermostを削除します。</translation>
    </message>
    <message>
        <source>Remove a server</source>
        <translation>サーバーの削除</translation>
    </message>
    <message>
        <source>Replace the software on {nodes}</source>
        <translation>{nodes}のソフトウェアの入れ替え</translation>
    </message>
    <message>
        <source>Restart Mattermost on {nodes}</source>
        <translation>{nodes}のMattermostを再起動</translation>
    </message>
    <message>
        <source>Restart one server after the other</source>
        <translation>サーバーを1台ずつ再起動</translation>
    </message>
    <message>
        <source>Running servers do not read the file by themselves. These settings change: {keys}.</source>
        <translation>稼働中のサーバーはファイルを自動では読み込みません。変更する設定項目: {keys}。</translation>
    </message>
    <message>
        <source>Servers with different configurations have browsers reload again and again.</source>
        <translation>サーバー間で設定が異なると、ブラウザーが再読み込みを繰り返します。</translation>
    </message>
    <message>
        <source>Set the old values again. They are in config-before.txt. Settings that are read only at startup also need a restart of each server that has started since.</source>
        <translation>config-before.txtにある元の値に戻します。起動時にのみ読み込まれる設定項目では、変更後に起動した各サーバーの再起動も必要です。</translation>
    </message>
    <message>
        <source>Some faults show only under load. If anything turns critical, the waiting time starts again.</source>
        <translation>負荷がかかって初めて現れる障害もあります。重大な問題が起きると、経過観察を最初からやり直します。</translation>
    </message>
    <message>
        <source>Start Mattermost on {nodes}</source>
        <translation>{nodes}のMattermostを起動</translation>
    </message>
    <message>
        <source>Start Mattermost on {nodes} again.</source>
        <translation>{nodes}のMattermostを再び起動します。</translation>
    </message>
    <message>
        <source>Start Mattermost {to} on {nodes}</source>
        <translation>{nodes}でMattermost {to}を起動</translation>
    </message>
    <message>
        <source>Start the proxy</source>
        <translation>プロキシの起動</translation>
    </message>
    <message>
        <source>Start the proxy again.</source>
        <translation>プロキシを再び起動します。</translation>
    </message>
    <message>
        <source>Stop Mattermost on {nodes}</source>
        <translation>{nodes}のMattermostを停止</translation>
    </message>
    <message>
        <source>Stop the proxy</source>
        <translation>プロキシの停止</translation>
    </message>
    <message>
        <source>Stop the proxy.</source>
        <translation>プロキシを停止します。</translation>
    </message>
    <message>
        <source>Stop {nodes} and put the old configuration back. The old version runs on the new schema if every upgrade note says so, back to the previous extended support release.</source>
        <translation>{nodes}を停止し、設定を元に戻します。すべてのアップグレードノートにその旨の記載があれば、直前の延長サポートリリースまでの旧バージョンは新しいスキーマで動作します。</translation>
    </message>
    <message>
        <source>Stop {nodes}.</source>
        <translation>{nodes}を停止します。</translation>
    </message>
    <message>
        <source>Take {nodes} out of the proxy</source>
        <translation>{nodes}をプロキシから切り離し</translation>
    </message>
    <message>
        <source>Take {nodes} out of the proxy.</source>
        <translation>{nodes}をプロキシから切り離します。</translation>
    </message>
    <message>
        <source>The first server with the new version changes the database. Only the dump lets you undo everything.</source>
        <translation>最初に新バージョンになるサーバーがデータベースを変更します。完全に元に戻す手段はダンプだけです。</translation>
    </message>
    <message>
        <source>The first server with the new version migrates the database before it opens its port. Until then it refuses connections; that is no failure.</source>
        <translation>最初に新バージョンになるサーバーは、ポートを開く前にデータベースをマイグレーションします。その間は接続を拒否しますが、障害ではありません。</translation>
    </message>
    <message>
        <source>The last command names {to}.</source>
        <translation>最後のコマンドで{to}と表示されます。</translation>
    </message>
    <message>
        <source>The logs are overwritten with time.</source>
        <translation>ログは時間がたつと上書きされます。</translation>
    </message>
    <message>
        <source>The server does not list its migrations. Does its log say that they were applied without an error?</source>
        <translation>サーバーからマイグレーションの一覧を取得できません。ログでは、エラーなく適用されていますか？</translation>
    </message>
    <message>
        <source>The servers do not list their migrations. Do their logs say that they were applied without an error?</source>
        <translation>各サーバーからマイグレーションの一覧を取得できません。ログでは、エラーなく適用されていますか？</translation>
    </message>
    <message>
        <source>The usual log leaves out what led to an error.</source>
        <translation>通常のログには、エラーに至る経緯が記録されません。</translation>
    </message>
    <message>
        <source>The version of PostgreSQL, such as 15.8.</source>
        <translation>PostgreSQLのバージョン（例: 15.8）が表示されます。</translation>
    </message>
    <message>
        <source>There are no metrics that count goroutines. Does the load on {nodes} look like that on the others?</source>
        <translation>goroutine数のメトリクスがありません。{nodes}の負荷は他のサーバーと同程度ですか？</translation>
    </message>
    <message>
        <source>There are no metrics that count requests. Does the log of {nodes} show no more requests of users?</source>
        <translation>リクエスト数のメトリクスがありません。{nodes}のログにユーザーのリクエストが出なくなりましたか？</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen it: every server healthy, with one configuration, seen by the others, and reached by users.</source>
        <translation>全サーバーが正常で、設定が一致し、互いを認識し、ユーザーから到達できることをRollcallが検証して初めて完了となります。</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen it: every server healthy, with the new configuration, seen by the others, and reached by users.</source>
        <translation>全サーバーが新しい設定で正常に稼働し、互いを認識し、ユーザーから到達できることをRollcallが検証して初めて完了となります。</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen it: every server on {to}, healthy, seen by the others, and reached by users.</source>
        <translation>全サーバーが{to}で正常に稼働し、互いを認識し、ユーザーから到達できることをRollcallが検証して初めて完了となります。</translation>
    </message>
    <message>
        <source>To go back, restore the old file.</source>
        <translation>切り戻すには、元のファイルを復元します。</translation>
    </message>
    <message>
        <source>Upgrade to {to} while nobody uses Mattermost</source>
        <translation>Mattermostの利用を止めて{to}にアップグレード</translation>
    </message>
    <message>
        <source>Upgrade to {to}, one server after the other</source>
        <translation>1台ずつ{to}にアップグレード</translation>
    </message>
    <message>
        <source>Upgrade to {to}, with one server that goes on serving until the others are ready</source>
        <translation>他の準備が整うまで1台でサービスを継続して{to}にアップグレード</translation>
    </message>
    <message>
        <source>Users are sent there again.</source>
        <translation>ユーザーが再び振り分けられます。</translation>
    </message>
    <message>
        <source>Users reach Mattermost again.</source>
        <translation>ユーザーが再びMattermostを利用できます。</translation>
    </message>
    <message>
        <source>Value changed successfully</source>
        <translation>Value changed successfully</translation>
    </message>
    <message>
        <source>Version, configuration, limits and shared files have to be those of the other servers.</source>
        <translation>バージョン、設定、リソース上限、共有ファイルを他のサーバーとそろえる必要があります。</translation>
    </message>
    <message>
        <source>Watch {nodes} for a while</source>
        <translation>{nodes}の経過観察</translation>
    </message>
    <message>
        <source>Without local mode: System Console &gt; Environment &gt; Web Server &gt; Reload Configuration from Disk, on this server&apos;s own address.</source>
        <translation>ローカルモードを使わない場合: このサーバー自身のアドレスで「システムコンソール &gt; 環境 &gt; ウェブサーバー」を開き、ディスクから設定を再読み込みします。</translation>
    </message>
    <message>
        <source>nginx says that the test is successful.</source>
        <translation>nginxがテストの成功を表示します。</translation>
    </message>
    <message>
        <source>{from}, and the same checksum on every server.</source>
        <translation>{from}と表示され、全サーバーでチェックサムが一致します。</translation>
    </message>
    <message>
        <source>it is unknown whether the job scheduler is enabled on {nodes}: Mattermost shows JobSettings.RunScheduler only to the role System Admin</source>
        <translation>{nodes}でジョブスケジューラーが有効かは不明です。MattermostはJobSettings.RunSchedulerをSystem Adminロールにのみ表示します</translation>
    </message>
    <message>
        <source>every node can reach the file store</source>
        <translation>全ノードがファイルストアに到達できます</translation>
    </message>
    <message>
        <source>it is unknown whether {nodes} can reach the file store</source>
        <translation>{nodes}がファイルストアに到達できるかは不明です</translation>
    </message>
    <message>
        <source>{nodes} cannot use the file store</source>
        <translation>{nodes}がファイルストアを使用できません</translation>
    </message>
    <message>
        <source>{nodes} and {peer} list each other, but a request between them over the cluster failed.</source>
        <translation>{nodes}と{peer}は互いを一覧に含めていますが、クラスター経由のリクエストが失敗しました。</translation>
    </message>
    <message>
        <source>the canary cannot log in on {nodes}: its account is locked after too many wrong passwords</source>
        <translation>カナリアが{nodes}にログインできません。パスワードの誤りが多すぎたため、アカウントがロックされています</translation>
    </message>
    <message>
        <source>the canary cannot log in on {nodes}: its password was refused and is not sent again</source>
        <translation>カナリアが{nodes}にログインできません。パスワードが拒否されたため、再送しません</translation>
    </message>
    <message>
        <source>{setting} is on, so no role may read the member list of {nodes}</source>
        <translation>{setting}が有効なため、どのロールも{nodes}のメンバーリストを読めません</translation>
    </message>
    <message>
        <source>administrators are restricted</source>
        <translation>管理者が制限されています</translation>
    </message>
    <message>
        <source>Check the user and password that the cluster file names under login, and that this account is not locked and has read access.</source>
        <translation>クラスターファイルのloginに指定したユーザーとパスワードを確認し、アカウントがロックされておらず読み取り権限があることを確認します。</translation>
    </message>
    <message>
        <source>Correct the password that the cluster file refers to. If the account is locked, have it unlocked or its password reset.</source>
        <translation>クラスターファイルが参照するパスワードを修正します。アカウントがロックされている場合は、ロック解除またはパスワードのリセットを依頼します。</translation>
    </message>
    <message>
        <source>Set ExperimentalSettings.RestrictSystemAdmin to false on every node. While it is on, the member list, the logs and the support packet are denied to every role, so assigning one does not help.</source>
        <translation>全ノードでExperimentalSettings.RestrictSystemAdminをfalseにします。有効な間はメンバーリスト、ログ、サポートパケットがすべてのロールに拒否されるため、ロールを割り当てても解決しません。</translation>
    </message>
    <message>
        <source>If it has to stay on, let Rollcall read the members from the gossip port, and the logs over ssh.</source>
        <translation>有効のままにする必要がある場合は、メンバーをゴシップポートから、ログをssh経由でRollcallに読ませます。</translation>
    </message>
    <message>
        <source>See what answers.
HTML or Location: a wrong port, or a proxy or login page in front of the node.</source>
        <translation>何が応答しているか確認します。
HTMLまたはLocation: ポートが違うか、前段にプロキシやログインページがあります。</translation>
    </message>
    <message numerus="yes">
        <source>the database or the file store does not answer; {nodes} waits for it</source>
        <translation>
            <numerusform>データベースまたはファイルストアが応答せず、{nodes}が待機しています</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} serves no API traffic: port {port} accepts connections but does not answer</source>
        <translation>
            <numerusform>{nodes}がAPIトラフィックを処理していません: ポート{port}は接続を受け付けますが応答しません</numerusform>
        </translation>
    </message>
    <message>
        <source>serves no API traffic</source>
        <translation>APIトラフィック停止</translation>
    </message>
    <message>
        <source>database or file store hangs</source>
        <translation>DBまたはファイルストアが無応答</translation>
    </message>
    <message>
        <source>See whether the database answers. With a token, Rollcall tells the two apart by itself.
124 or an error: the database is at fault; 0: go to the next step.</source>
        <translation>データベースが応答するか確認します。トークンがあれば、Rollcallが両者を自動で見分けます。
124またはエラー: データベースです。0: 次へ進みます。</translation>
    </message>
    <message>
        <source>See whether the file store answers.
124: the NFS server hangs; 0: check for a lock in the database, then the network to it, and S3.</source>
        <translation>ファイルストアが応答するか確認します。
124: NFSサーバーがハングしています。0: データベースのロック、そこへのネットワーク、またはS3です。</translation>
    </message>
    <message>
        <source>this computer cannot send some requests to {nodes} ({detail})</source>
        <translation>この端末から{nodes}に一部のリクエストを送信できません（{detail}）</translation>
    </message>
    <message>
        <source>{secret} has several lines and cannot be sent</source>
        <translation>{secret}に複数の行があり、送信できません</translation>
    </message>
    <message>
        <source>{secret} contains a control character and cannot be sent</source>
        <translation>{secret}に制御文字が含まれており、送信できません</translation>
    </message>
    <message>
        <source>{secret} contains a character outside ASCII and cannot be sent</source>
        <translation>{secret}にASCII以外の文字が含まれており、送信できません</translation>
    </message>
    <message>
        <source>Copy the secret again, and save it on one line with nothing else beside it.</source>
        <translation>シークレットをコピーし直し、ほかの内容を含めず1行で保存します。</translation>
    </message>
    <message>
        <source>the nodes run different builds of {version}: {builds}</source>
        <translation>ノード間で{version}のビルドが異なります: {builds}</translation>
    </message>
    <message>
        <source>another build</source>
        <translation>ビルドが異なる</translation>
    </message>
    <message>
        <source>another configuration hash</source>
        <translation>設定ハッシュが異なる</translation>
    </message>
    <message>
        <source>plugin {plugin} is missing on some nodes</source>
        <translation>一部のノードにプラグイン{plugin}がありません</translation>
    </message>
    <message>
        <source>plugin {plugin} is installed only on {installed}</source>
        <translation>プラグイン{plugin}は{installed}にしかインストールされていません</translation>
    </message>
    <message>
        <source>plugin {plugin} is missing on {missing}</source>
        <translation>{missing}にプラグイン{plugin}がありません</translation>
    </message>
    <message>
        <source>plugin {plugin} keeps crashing on {nodes}</source>
        <translation>{nodes}でプラグイン{plugin}がクラッシュを繰り返しています</translation>
    </message>
    <message>
        <source>plugin {plugin} failed to start on {nodes}</source>
        <translation>{nodes}でプラグイン{plugin}の起動に失敗しました</translation>
    </message>
    <message>
        <source>plugin {plugin} keeps crashing</source>
        <translation>プラグイン{plugin}がクラッシュを繰り返しています</translation>
    </message>
    <message>
        <source>plugin {plugin} failed to start</source>
        <translation>プラグイン{plugin}の起動に失敗しました</translation>
    </message>
    <message>
        <source>plugin {plugin} keeps crashing on all nodes</source>
        <translation>すべてのノードでプラグイン{plugin}がクラッシュを繰り返しています</translation>
    </message>
    <message>
        <source>plugin {plugin} failed to start on all nodes</source>
        <translation>すべてのノードでプラグイン{plugin}の起動に失敗しました</translation>
    </message>
    <message>
        <source>plugin {plugin} failed</source>
        <translation>プラグイン{plugin}の障害</translation>
    </message>
    <message>
        <source>This looks like an unfinished upgrade. Finish it on the nodes that run the older version. Do not downgrade the others: the newer version may have migrated the database.</source>
        <translation>アップグレードが途中のようです。古いバージョンのノードでアップグレードを完了してください。新しいバージョンがデータベースを移行済みの可能性があるため、ほかのノードはダウングレードしないでください。</translation>
    </message>
    <message>
        <source>If nothing differs, the hash is probably left from a node&apos;s start, which does no harm. To be sure, restart the nodes one after the other: the hashes are then equal.</source>
        <translation>差異がなければ、ハッシュがノード起動時のまま残っていると考えられ、害はありません。確認するには、ノードを1台ずつ再起動します。再起動後はハッシュが一致します。</translation>
    </message>
    <message>
        <source>{nodes} has {withoutClients} goroutines besides those of its WebSockets (the others about {medianWithoutClients})</source>
        <translation>{nodes}のWebSocket分を除いたgoroutine数は{withoutClients}です（他は約{medianWithoutClients}）</translation>
    </message>
    <message>
        <source>{withoutClients} goroutines besides WebSockets, peers {medianWithoutClients}</source>
        <translation>WebSocket以外のgoroutine数{withoutClients}、他は{medianWithoutClients}</translation>
    </message>
    <message>
        <source>Switch the metrics on in the server&apos;s own configuration and let this computer reach them, or set &quot;metrics&quot;: false in the cluster file.</source>
        <translation>サーバー側の設定でメトリクスを有効にしてこの端末から到達できるようにするか、クラスターファイルで&quot;metrics&quot;: falseを設定します。</translation>
    </message>
    <message>
        <source>clustering is on and licensed, yet each is alone</source>
        <translation>クラスタリングは有効でライセンスもありますが、各ノードが孤立しています</translation>
    </message>
    <message>
        <source>they have no licence for it</source>
        <translation>必要なライセンスがありません</translation>
    </message>
    <message>
        <source>the licence for it is missing on {lacking}</source>
        <translation>{lacking}に必要なライセンスがありません</translation>
    </message>
    <message>
        <source>clustering is switched off</source>
        <translation>クラスタリングが無効です</translation>
    </message>
    <message>
        <source>clustering is switched off on {lacking}</source>
        <translation>{lacking}でクラスタリングが無効です</translation>
    </message>
    <message>
        <source>{nodes} serve one address but form no cluster</source>
        <translation>{nodes}は同じアドレスを提供していますが、クラスターを構成していません</translation>
    </message>
    <message>
        <source>new messages reach only people on the same node</source>
        <translation>新しいメッセージは同じノードのユーザーにしか届きません</translation>
    </message>
    <message>
        <source>Until they form a cluster, let the proxy send everyone to one node, and stop the others.</source>
        <translation>クラスターが構成されるまでは、プロキシで全員を1台のノードに振り分け、他のノードを停止します。</translation>
    </message>
    <message>
        <source>Try the gossip port of {node} here, then from another node; it must be open for TCP and UDP.
0: TCP is open; 1: refused or no route; 124: a firewall drops it.</source>
        <translation>このコンピューターと別のノードから{node}のゴシップポートへの接続を試します。TCPとUDPの両方が開いている必要があります。
0: TCPは開いています。1: 接続拒否か経路なしです。124: ファイアウォールが破棄しています。</translation>
    </message>
    <message>
        <source>the nodes form no cluster</source>
        <translation>クラスター未構成</translation>
    </message>
    <message>
        <source>If its start never ends, the last lines of its log say what it waits for.</source>
        <translation>起動が終わらない場合は、ログの末尾の行で何を待っているかがわかります。</translation>
    </message>
    <message>
        <source>See what the node&apos;s url answers.
404: correct its path in the cluster file; 401 or 403: choose a path that needs no login.</source>
        <translation>ノードのurlの応答を確認します。
404: クラスターファイルのパスを修正します。401または403: ログイン不要のパスを選びます。</translation>
    </message>
    <message>
        <source>browsers&apos; WebSockets are refused for their origin {origin}</source>
        <translation>オリジン{origin}が原因でブラウザーのWebSocketが拒否されます</translation>
    </message>
    <message>
        <source>If SiteURL is right or empty, see which Host header the proxy passes on.
It must be the one that the browser sent, with its port ($http_host).</source>
        <translation>SiteURLが正しいか空の場合は、プロキシが転送するHostヘッダーを確認します。
ブラウザーが送った値（ポートを含む）である必要があります ($http_host)。</translation>
    </message>
    <message>
        <source>browsers&apos; WebSockets refused</source>
        <translation>ブラウザーのWebSocketを拒否</translation>
    </message>
    <message>
        <source>Take a thread dump before any restart, because the evidence is lost with the process.
Many threads BLOCKED or waiting in the same place: that place is the cause.</source>
        <translation>手がかりはプロセスとともに失われるため、再起動の前にスレッドダンプを取得します。
多数のスレッドがBLOCKED、または同じ場所で待機: そこが原因です。</translation>
    </message>
    <message>
        <source>Ask the traffic port on the gateway&apos;s own machine.
Any status: the gateway works, so look at the network or a firewall; 000: it hangs.</source>
        <translation>ゲートウェイのマシン上でトラフィック用ポートに問い合わせます。
何らかのステータスが返る: ゲートウェイは動作しています。ネットワークかファイアウォールを確認します。000: ハングしています。</translation>
    </message>
    <message>
        <source>If it hangs, take the gateway out of the proxy and restart it.</source>
        <translation>ハングしている場合は、ゲートウェイをプロキシから外して再起動します。</translation>
    </message>
    <message>
        <source>health</source>
        <translation>ヘルス</translation>
    </message>
    <message>
        <source>version</source>
        <translation>バージョン</translation>
    </message>
    <message>
        <source>membership</source>
        <translation>メンバー</translation>
    </message>
    <message>
        <source>configuration</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>metrics</source>
        <translation>メトリクス</translation>
    </message>
    <message>
        <source>proxy</source>
        <translation>プロキシ</translation>
    </message>
    <message>
        <source>database</source>
        <translation>データベース</translation>
    </message>
    <message>
        <source>logs</source>
        <translation>ログ</translation>
    </message>
    <message>
        <source>enable them on the server and open their port</source>
        <translation>サーバーで有効にしてポートを開放</translation>
    </message>
    <message>
        <source>no token</source>
        <translation>トークンなし</translation>
    </message>
    <message>
        <source>add one to the cluster file</source>
        <translation>クラスターファイルに追加</translation>
    </message>
    <message>
        <source>no login</source>
        <translation>ログイン情報なし</translation>
    </message>
    <message>
        <source>a secret was not sent</source>
        <translation>シークレット未送信</translation>
    </message>
    <message>
        <source>see the finding</source>
        <translation>検出事項を参照</translation>
    </message>
    <message>
        <source>replace them</source>
        <translation>更新が必要</translation>
    </message>
    <message>
        <source>access denied</source>
        <translation>アクセス拒否</translation>
    </message>
    <message>
        <source>not offered by the server</source>
        <translation>サーバーが提供していません</translation>
    </message>
    <message>
        <source>switched off in the cluster file</source>
        <translation>クラスターファイルで無効</translation>
    </message>
    <message>
        <source>no usable answer</source>
        <translation>有効な応答なし</translation>
    </message>
    <message>
        <source>no other member is listed</source>
        <translation>ほかのメンバーが一覧にありません</translation>
    </message>
    <message>
        <source>no public address</source>
        <translation>公開アドレスなし</translation>
    </message>
    <message>
        <source>add publicUrl to the cluster file</source>
        <translation>クラスターファイルにpublicUrlを追加</translation>
    </message>
    <message>
        <source>not asked yet</source>
        <translation>未問い合わせ</translation>
    </message>
    <message>
        <source>{reason}: {remedy}</source>
        <translation>{reason}: {remedy}</translation>
    </message>
    <message>
        <source>{aspect} of {nodes}</source>
        <translation>{nodes}の{aspect}</translation>
    </message>
    <message>
        <source>Not checked: {gaps}.</source>
        <translation>未確認: {gaps}。</translation>
    </message>
    <message numerus="yes">
        <source>there is {count} more problem</source>
        <translation>
            <numerusform>ほかに{count}件の問題があります</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is stopped for the upgrade</source>
        <translation>
            <numerusform>{nodes}はアップグレードのため停止中です</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is stopped for planned work</source>
        <translation>
            <numerusform>{nodes}は計画作業のため停止中です</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is being upgraded</source>
        <translation>
            <numerusform>{nodes}はアップグレード中です</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>planned work on {nodes} is under way</source>
        <translation>
            <numerusform>{nodes}で計画作業中です</numerusform>
        </translation>
    </message>
    <message>
        <source>an upgrade is under way</source>
        <translation>アップグレード中です</translation>
    </message>
    <message>
        <source>checks are paused; the last one found no problem</source>
        <translation>チェックは一時停止中です。最後のチェックでは問題はありませんでした</translation>
    </message>
    <message>
        <source>checks are paused</source>
        <translation>チェックは一時停止中です</translation>
    </message>
    <message>
        <source>no node is known to be serving</source>
        <translation>稼働を確認できるノードはありません</translation>
    </message>
    <message numerus="yes">
        <source>{count} of {all} nodes is serving</source>
        <translation>
            <numerusform>{all}台中{count}台のノードが稼働中です</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing recent is known of {nodes}</source>
        <translation>{nodes}の最近の情報はありません</translation>
    </message>
    <message>
        <source>Then choose Probe Now, or start Rollcall again. It holds a refused password back, because repeating it would lock the account.</source>
        <translation>その後「今すぐチェック」を選ぶか、Rollcallを再起動します。繰り返すとアカウントがロックされるため、拒否されたパスワードの再送は控えます。</translation>
    </message>
    <message>
        <source>Set ClusterSettings.ClusterName to the same value on all nodes, and restart them.</source>
        <translation>すべてのノードで ClusterSettings.ClusterName を同じ値に設定し、再起動してください。</translation>
    </message>
    <message>
        <source>See on the node whether the server listens: sudo ss -Hltun &apos;sport = :8074&apos;.</source>
        <translation>ノード上で sudo ss -Hltun &apos;sport = :8074&apos; を実行し、サーバーが待ち受けているか確認してください。</translation>
    </message>
    <message>
        <source>Set ClusterSettings.EnableGossipEncryption to the same value everywhere: stop all nodes first, then start them.</source>
        <translation>ClusterSettings.EnableGossipEncryption をすべて同じ値に設定してください。先に全ノードを停止してから起動します。</translation>
    </message>
    <message>
        <source>Set ClusterSettings.ReadOnlyConfig to true, or store the configuration in the database.</source>
        <translation>ClusterSettings.ReadOnlyConfig を true にするか、設定をデータベースに保存してください。</translation>
    </message>
    <message>
        <source>Mount the same shared storage on all nodes or use S3, and copy the files that are on local disks.</source>
        <translation>すべてのノードに同じ共有ストレージをマウントするか S3 を使用し、ローカルディスク上のファイルをコピーしてください。</translation>
    </message>
    <message>
        <source>Migrate to PostgreSQL before the upgrade to Mattermost 11.</source>
        <translation>Mattermost 11 にアップグレードする前に PostgreSQL へ移行してください。</translation>
    </message>
    <message>
        <source>Set JobSettings.RunScheduler to true on all nodes.</source>
        <translation>すべてのノードで JobSettings.RunScheduler を true に設定してください。</translation>
    </message>
    <message>
        <source>Set JobSettings.RunJobs to true on all nodes.</source>
        <translation>すべてのノードで JobSettings.RunJobs を true に設定してください。</translation>
    </message>
    <message>
        <source>Make sure that the service runs and starts at boot (with systemd: systemctl enable --now).</source>
        <translation>サービスを実行し、起動時に自動で開始されるようにしてください（systemd では systemctl enable --now）。</translation>
    </message>
    <message>
        <source>Allow the service at least 65536 open files (with systemd: LimitNOFILE), and restart the node.</source>
        <translation>サービスのオープンファイル数の上限を 65536 以上にして（systemd では LimitNOFILE）、ノードを再起動してください。</translation>
    </message>
    <message>
        <source>Allow the service at least 8192 processes (with systemd: LimitNPROC), and restart the node.</source>
        <translation>サービスのプロセス数の上限を 8192 以上にして（systemd では LimitNPROC）、ノードを再起動してください。</translation>
    </message>
    <message>
        <source>Put the recommended values into a file in /etc/sysctl.d, and run sudo sysctl --system.</source>
        <translation>推奨値を /etc/sysctl.d 内のファイルに記述し、sudo sysctl --system を実行してください。</translation>
    </message>
    <message>
        <source>Put net.ipv4.ip_local_reserved_ports = 8065,8067,8074 into a file in /etc/sysctl.d, and run sudo sysctl --system.</source>
        <translation>net.ipv4.ip_local_reserved_ports = 8065,8067,8074 を /etc/sysctl.d 内のファイルに記述し、sudo sysctl --system を実行してください。</translation>
    </message>
    <message>
        <source>Turn time synchronisation on: sudo timedatectl set-ntp true.</source>
        <translation>sudo timedatectl set-ntp true で時刻同期を有効にしてください。</translation>
    </message>
    <message>
        <source>Free some space, or enlarge the disk; df -P shows which one it is.</source>
        <translation>空き容量を増やすか、ディスクを拡張してください。対象のディスクは df -P で確認できます。</translation>
    </message>
    <message>
        <source>Run sudo setcap cap_net_bind_service=+ep on the server&apos;s program, and again after each upgrade.</source>
        <translation>サーバーのプログラムに sudo setcap cap_net_bind_service=+ep を実行してください。アップグレードのたびに必要です。</translation>
    </message>
    <message>
        <source>Correct the server lines of the upstream block, then reload nginx.</source>
        <translation>upstream ブロックの server 行を修正し、nginx を再読み込みしてください。</translation>
    </message>
    <message>
        <source>Add the missing lines to that location, then reload nginx.</source>
        <translation>その location に不足している行を追加し、nginx を再読み込みしてください。</translation>
    </message>
    <message>
        <source>Correct max_fails or the path of the health checks, then reload nginx.</source>
        <translation>max_fails またはヘルスチェックのパスを修正し、nginx を再読み込みしてください。</translation>
    </message>
    <message>
        <source>Raise client_max_body_size to Mattermost&apos;s maximum file size, then reload nginx.</source>
        <translation>client_max_body_size を Mattermost の最大ファイルサイズまで引き上げ、nginx を再読み込みしてください。</translation>
    </message>
    <message>
        <source>Move the nodes to different machines.</source>
        <translation>ノードを別々のマシンに移してください。</translation>
    </message>
    <message>
        <source>Undo the step {step} by hand. Rollcall no longer has commands for it.</source>
        <translation>ステップ {step} は手動で元に戻してください。Rollcall にはそのためのコマンドがもうありません。</translation>
    </message>
    <message>
        <source>The steps or their commands have changed since this procedure was interrupted. Rollcall checks again that it is safe to continue. Read the commands before you run them.</source>
        <translation>この手順の中断後に、ステップまたはコマンドが変更されました。Rollcall は安全に続行できるかを再確認します。実行する前にコマンドを確認してください。</translation>
    </message>
    <message>
        <source>Docker prints the container&apos;s name.</source>
        <translation>Docker がコンテナー名を表示します。</translation>
    </message>
    <message>
        <source>location {location} lacks proxy_http_version 1.1, so nginx forwards WebSocket upgrades as HTTP/1.0, which not every server accepts</source>
        <translation>location {location} に proxy_http_version 1.1 がないため、nginx は WebSocket を HTTP/1.0 で転送しますが、受け付けないサーバーもあります</translation>
    </message>
    <message>
        <source>the proxy is not nginx, so its configuration was not checked</source>
        <translation>プロキシが nginx ではないため、設定は確認していません</translation>
    </message>
    <message>
        <source>Restarted</source>
        <translation>再起動済み</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>Version {version}</source>
        <translation>バージョン {version}</translation>
    </message>
    <message>
        <source>Same configuration</source>
        <translation>設定が一致</translation>
    </message>
    <message>
        <source>New configuration in use</source>
        <translation>新しい設定を適用済み</translation>
    </message>
    <message>
        <source>Database migrated</source>
        <translation>マイグレーション済み</translation>
    </message>
    <message>
        <source>In the cluster</source>
        <translation>クラスターに参加</translation>
    </message>
    <message>
        <source>Out of the cluster</source>
        <translation>クラスターから離脱</translation>
    </message>
    <message>
        <source>Load like the others</source>
        <translation>負荷が他と同程度</translation>
    </message>
    <message>
        <source>Reached through the proxy</source>
        <translation>プロキシ経由で到達</translation>
    </message>
    <message>
        <source>No more requests from users</source>
        <translation>ユーザーのリクエストなし</translation>
    </message>
    <message>
        <source>Clocks agree</source>
        <translation>時刻が一致</translation>
    </message>
    <message>
        <source>Proxy stopped</source>
        <translation>プロキシ停止済み</translation>
    </message>
    <message>
        <source>Proxy leads to a node</source>
        <translation>プロキシからノードに到達</translation>
    </message>
    <message>
        <source>{condition}: {nodes}</source>
        <translation>{condition}: {nodes}</translation>
    </message>
    <message>
        <source>This is no complete dump by mysqldump: its first or last line is missing.</source>
        <translation>mysqldump の完全なダンプではありません。最初または最後の行がありません。</translation>
    </message>
    <message>
        <source>Which node the proxy leads to cannot be told: its answers name none, and too few requests were counted. A header X-Upstream with the node&apos;s address would tell.</source>
        <translation>プロキシの転送先を判別できません。応答にノード名がなく、リクエスト数も不足しています。ノードのアドレスを含む X-Upstream ヘッダーがあれば判別できます。</translation>
    </message>
    <message>
        <source>HAProxy reports {nodes} as {status}.</source>
        <translation>HAProxy では {nodes} は {status} です。</translation>
    </message>
    <message>
        <source>HAProxy reports {nodes} as {status}, not {wanted}.</source>
        <translation>HAProxy では {nodes} は {wanted} ではなく {status} です。</translation>
    </message>
    <message>
        <source>Counting the requests to {nodes}.</source>
        <translation>{nodes} へのリクエストを数えています。</translation>
    </message>
    <message>
        <source>By the nodes&apos; counters, requests go to the other nodes and not to {nodes}.</source>
        <translation>カウンターによると、リクエストは {nodes} ではなく他のノードに届いています。</translation>
    </message>
    <message>
        <source>By the nodes&apos; counters, users&apos; requests reach {nodes}.</source>
        <translation>カウンターによると、ユーザーのリクエストは {nodes} に届いています。</translation>
    </message>
    <message>
        <source>The release data is {days} days old. Look for newer patches and upgrade notes on the vendor&apos;s pages.</source>
        <translation>リリース情報は {days} 日前のものです。ベンダーのページで新しいパッチと注意事項を確認してください。</translation>
    </message>
    <message>
        <source>Nothing is known about version {major}: its requirements and migrations may prevent this upgrade. Read its upgrade notes, then override this (--allow-unknown-major).</source>
        <translation>バージョン {major} の情報がありません。要件やマイグレーションによりアップグレードできない可能性があります。注意事項を読んでから続行してください (--allow-unknown-major)。</translation>
    </message>
    <message>
        <source>Nothing is known about version {major}. You chose to plan it anyway.</source>
        <translation>バージョン {major} の情報がありません。承知のうえで計画しています。</translation>
    </message>
    <message>
        <source>No checksum is known for this download of {to}. The steps check the vendor&apos;s signature instead.</source>
        <translation>{to} のこのダウンロードのチェックサムは不明です。代わりにベンダーの署名を確認します。</translation>
    </message>
    <message>
        <source>Is this done?</source>
        <translation>完了しましたか?</translation>
    </message>
    <message>
        <source>Roll back to {from}</source>
        <translation>{from} にロールバック</translation>
    </message>
    <message>
        <source>Roll back</source>
        <translation>ロールバック</translation>
    </message>
    <message>
        <source>No requests through the proxy were measured.</source>
        <translation>プロキシ経由のリクエストは測定されていません。</translation>
    </message>
    <message>
        <source>{failed} of {requests} test requests through the proxy failed.</source>
        <translation>プロキシ経由のテストリクエスト {requests} 件中 {failed} 件が失敗しました。</translation>
    </message>
    <message>
        <source>The database schema has not moved.</source>
        <translation>データベーススキーマは変更されていません。</translation>
    </message>
    <message>
        <source>The database schema has moved: the new version applied migrations.</source>
        <translation>新バージョンのマイグレーションにより、データベーススキーマは変更されています。</translation>
    </message>
    <message>
        <source>The database schema may have moved: the new version may have started, and its migrations were not seen.</source>
        <translation>データベーススキーマは変更された可能性があります。新バージョンが起動した可能性がありますが、マイグレーションは確認できていません。</translation>
    </message>
    <message>
        <source>What users experienced</source>
        <translation>ユーザーへの影響</translation>
    </message>
    <message>
        <source>Complete. Every condition held.</source>
        <translation>完了しました。すべての条件を満たしました。</translation>
    </message>
    <message>
        <source>Complete, with overridden conditions.</source>
        <translation>完了しました。無視した条件があります。</translation>
    </message>
    <message>
        <source>Overridden conditions</source>
        <translation>無視した条件</translation>
    </message>
    <message>
        <source>Longest gap without a good answer: {value}.</source>
        <translation>正常な応答がなかった最長時間: {value}。</translation>
    </message>
    <message>
        <source>No gap in service was seen.</source>
        <translation>サービスの中断は確認されませんでした。</translation>
    </message>
    <message>
        <source>Incident: {value}</source>
        <translation>インシデント: {value}</translation>
    </message>
    <message>
        <source>Interruptions of the procedure: {value}.</source>
        <translation>手順の中断回数: {value}。</translation>
    </message>
    <message>
        <source>Overridden conditions: {value}.</source>
        <translation>無視した条件: {value}。</translation>
    </message>
    <message>
        <source>The first server may still be migrating the database. Read its log, and do not stop it while a migration runs.</source>
        <translation>最初のサーバーはまだマイグレーション中かもしれません。ログを確認し、実行中は停止しないでください。</translation>
    </message>
    <message>
        <source>The service was not started, or it fails to start. Read its log, then fix the cause or roll back.</source>
        <translation>サービスが起動されていないか、起動に失敗しています。ログを確認し、原因を解消するかロールバックしてください。</translation>
    </message>
    <message>
        <source>The command was not run, it names another service, or something restarts the service. Check install.service in the cluster file.</source>
        <translation>コマンドが未実行か、別のサービスを指しているか、何かがサービスを再起動しています。クラスターファイルの install.service を確認してください。</translation>
    </message>
    <message>
        <source>The service runs from other files than those that were replaced. Check install.path in the cluster file.</source>
        <translation>サービスは置き換えたものとは別のファイルで動作しています。クラスターファイルの install.path を確認してください。</translation>
    </message>
    <message>
        <source>The nodes probably cannot reach each other&apos;s gossip port. Check the firewall, and the cluster name on each node.</source>
        <translation>ノード間でゴシップポートに到達できないようです。ファイアウォールと各ノードのクラスター名を確認してください。</translation>
    </message>
    <message>
        <source>The change has not taken effect in the proxy. Check that it names this node, and repeat it on any second proxy.</source>
        <translation>変更がプロキシに反映されていません。このノードを指しているか確認し、別のプロキシがあればそちらでも実行してください。</translation>
    </message>
    <message>
        <source>Sticky clients, a second proxy or an integration still reach the node. Find them, or override this if they may be cut off.</source>
        <translation>固定されたクライアント、別のプロキシ、または連携機能がまだノードに到達しています。特定するか、切断してよければ無視して続行してください。</translation>
    </message>
    <message>
        <source>Read the node&apos;s log and its findings, then fix the cause or roll back.</source>
        <translation>ノードのログと検出事項を確認し、原因を解消するかロールバックしてください。</translation>
    </message>
    <message>
        <source>Do not run this step until this is fixed.</source>
        <translation>解消するまでこのステップを実行しないでください。</translation>
    </message>
    <message>
        <source>Wait: it is not known whether this step is still safe.</source>
        <translation>お待ちください。このステップがまだ安全かどうか不明です。</translation>
    </message>
    <message>
        <source>The proxy leads to {nodes} again. Repeat the draining before you go on.</source>
        <translation>プロキシが再び {nodes} に転送しています。続行する前にもう一度切り離してください。</translation>
    </message>
    <message>
        <source>Do not stop {nodes}; put it back into the proxy.</source>
        <translation>{nodes} を停止せず、プロキシに戻してください。</translation>
    </message>
    <message>
        <source>Do not stop {nodes}; put them back into the proxy.</source>
        <translation>{nodes} を停止せず、プロキシに戻してください。</translation>
    </message>
    <message>
        <source>The nodes that should serve are failing. Bring them back first, or roll back to start {nodes} again.</source>
        <translation>処理を担うはずのノードに障害があります。先に復旧するか、ロールバックして {nodes} を起動してください。</translation>
    </message>
    <message>
        <source>{elapsed} so far; {nodes} took {first}.</source>
        <translation>経過時間は {elapsed}、{nodes} では {first} でした。</translation>
    </message>
    <message>
        <source>{elapsed} so far.</source>
        <translation>経過時間は {elapsed} です。</translation>
    </message>
    <message>
        <source>This step has stalled.</source>
        <translation>このステップは停滞しています。</translation>
    </message>
    <message>
        <source>A command is still running. Read its output before you stop it.</source>
        <translation>コマンドがまだ実行中です。停止する前に出力を確認してください。</translation>
    </message>
    <message>
        <source>Every command of the step succeeded on its host.</source>
        <translation>ステップのすべてのコマンドが各ホストで成功しました。</translation>
    </message>
    <message>
        <source>See whether HAProxy runs and how it rates each node.
No connection: start it; DOWN: its check of that node fails; MAINT or DRAIN: the node was taken out.</source>
        <translation>HAProxy の稼働状況と各ノードの状態を確認します。
接続できない: 起動してください。DOWN: ノードのチェックに失敗しています。MAINT または DRAIN: ノードは切り離されています。</translation>
    </message>
    <message>
        <source>Look at the proxy&apos;s own configuration and log, or pass this finding to whoever runs it.</source>
        <translation>プロキシの設定とログを確認するか、この内容を運用担当者に伝えてください。</translation>
    </message>
    <message>
        <source>HAProxy sends no new clients to {nodes}: its state there is {proxyStatus}</source>
        <translation>HAProxy は {nodes} に新しいクライアントを送りません (状態: {proxyStatus})</translation>
    </message>
    <message>
        <source>Decide whether {from} can use the database</source>
        <translation>{from} がデータベースを使えるか判断する</translation>
    </message>
    <message>
        <source>Did every command succeed?</source>
        <translation>すべてのコマンドが成功しましたか?</translation>
    </message>
    <message>
        <source>Install and start Mattermost {to} on {nodes}</source>
        <translation>{nodes} に Mattermost {to} をインストールして起動する</translation>
    </message>
    <message>
        <source>Install {from} again on {nodes}. The package started the new version, so the database may have the new schema.</source>
        <translation>{nodes} に {from} を再インストールします。パッケージが新バージョンを起動したため、スキーマが変更されている可能性があります。</translation>
    </message>
    <message>
        <source>Is everything done that the upgrade notes for {to} ask for beforehand, and is MySQL new enough for it?</source>
        <translation>{to} の注意事項にある事前作業はすべて完了し、MySQL は十分に新しいですか?</translation>
    </message>
    <message>
        <source>It cannot be seen where the proxy leads. Did it stop sending users to {nodes}?</source>
        <translation>プロキシの転送先を確認できません。{nodes} への転送は止まりましたか?</translation>
    </message>
    <message>
        <source>It cannot be seen where the proxy leads. Does it send users to {nodes}?</source>
        <translation>プロキシの転送先を確認できません。{nodes} に転送していますか?</translation>
    </message>
    <message>
        <source>It cannot be seen where the proxy leads. Does it send users to {serving}?</source>
        <translation>プロキシの転送先を確認できません。{serving} に転送していますか?</translation>
    </message>
    <message>
        <source>It gets no users until it reports that it is ready.</source>
        <translation>準備完了を報告するまでユーザーは送られません。</translation>
    </message>
    <message>
        <source>No checksum is known for this download. Does gpgv report a good signature on {nodes}?</source>
        <translation>このダウンロードのチェックサムは不明です。{nodes} で gpgv は正しい署名と報告していますか?</translation>
    </message>
    <message>
        <source>No command fails, and the last one names {to}. If it does not run, check install.arch and the version of glibc.</source>
        <translation>どのコマンドも失敗せず、最後に {to} が表示されます。実行できない場合は install.arch と glibc のバージョンを確認してください。</translation>
    </message>
    <message>
        <source>No output. Migrations take seconds, or minutes with many posts.</source>
        <translation>出力はありません。マイグレーションは数秒、投稿が多いと数分かかります。</translation>
    </message>
    <message>
        <source>Open WebSockets close, and their clients connect to another server.</source>
        <translation>開いている WebSocket は閉じられ、クライアントは別のサーバーに接続します。</translation>
    </message>
    <message>
        <source>Paste the output of grep. Or confirm that there is a dump that can be read.</source>
        <translation>grep の出力を貼り付けるか、読み取り可能なダンプがあることを確認してください。</translation>
    </message>
    <message>
        <source>Paste the output of sha256sum. Or confirm that it ends in OK on {nodes}.</source>
        <translation>sha256sum の出力を貼り付けるか、{nodes} で OK と表示されることを確認してください。</translation>
    </message>
    <message>
        <source>Please put {places} into the proxy for {cluster} now, and tell me when it is done.</source>
        <translation>{places} を {cluster} のプロキシに追加し、完了したらお知らせください。</translation>
    </message>
    <message>
        <source>Please take {places} out of the proxy for {cluster} now, for sticky clients too, and tell me when it is done.</source>
        <translation>固定されたクライアントも含め、{places} を {cluster} のプロキシから外し、完了したらお知らせください。</translation>
    </message>
    <message>
        <source>Put {from} back on {nodes}</source>
        <translation>{nodes} を {from} に戻す</translation>
    </message>
    <message>
        <source>Some releases need a setting, a plugin or a newer database before the first server is upgraded.</source>
        <translation>リリースによっては、最初のサーバーのアップグレード前に設定、プラグイン、または新しいデータベースが必要です。</translation>
    </message>
    <message>
        <source>Start the service on {nodes}</source>
        <translation>{nodes} のサービスを起動する</translation>
    </message>
    <message>
        <source>Stop the service on {nodes}</source>
        <translation>{nodes} のサービスを停止する</translation>
    </message>
    <message>
        <source>The database already has the new schema, so the port should open soon.</source>
        <translation>データベースはすでに新しいスキーマのため、ポートはまもなく開くはずです。</translation>
    </message>
    <message>
        <source>The node&apos;s new state is shown. If it is not, check proxy.backend and proxyName in the cluster file. Do not reload HAProxy while a node is out: that puts it back.</source>
        <translation>ノードの新しい状態が表示されます。表示されない場合は proxy.backend と proxyName を確認してください。切り離し中に HAProxy を再読み込みするとノードが戻るため、行わないでください。</translation>
    </message>
    <message>
        <source>The other nodes with the same role keep serving.</source>
        <translation>同じロールの他のノードが処理を続けます。</translation>
    </message>
    <message>
        <source>The package starts the server as soon as it is installed. From then on, the database may have the new schema.</source>
        <translation>パッケージはインストール直後にサーバーを起動します。それ以降、スキーマが変更されている可能性があります。</translation>
    </message>
    <message>
        <source>The version of MySQL.</source>
        <translation>MySQL のバージョン。</translation>
    </message>
    <message>
        <source>These commands are untried: they follow AWS&apos;s reference. Check the result in the target group.</source>
        <translation>これらのコマンドは AWS のリファレンスに基づくもので、未検証です。ターゲットグループで結果を確認してください。</translation>
    </message>
    <message>
        <source>This is done only when Rollcall has seen every node ready.</source>
        <translation>Rollcall がすべてのノードの準備完了を確認した時点で完了します。</translation>
    </message>
    <message>
        <source>This stops every part of GitLab on the node, including its database, Redis or Gitaly if they run there.</source>
        <translation>ノード上の GitLab をすべて停止します。データベース、Redis、Gitaly が動作していればそれらも停止します。</translation>
    </message>
    <message>
        <source>grep lists the tables of the dump, Posts among them, and ends with &quot;Dump completed&quot;.</source>
        <translation>grep は Posts を含むダンプのテーブルを表示し、「Dump completed」で終わります。</translation>
    </message>
    <message>
        <source>nginx says that the test is successful, and the node&apos;s line is shown. If no line is shown, check proxy.site and proxyName in the cluster file.</source>
        <translation>nginx がテストの成功を報告し、ノードの行が表示されます。表示されない場合は proxy.site と proxyName を確認してください。</translation>
    </message>
    <message>
        <source>The steps assume that the proxy is nginx. If it is not, set proxy.kind in the cluster file.</source>
        <translation>手順はプロキシが nginx であることを前提としています。異なる場合はクラスターファイルで proxy.kind を設定してください。</translation>
    </message>
    <message>
        <source>Leave {nodes} running and in the proxy until the other nodes serve again.</source>
        <translation>他のノードが復旧するまで、{nodes} を稼働させたままプロキシに残してください。</translation>
    </message>
    <message>
        <source>Ask whoever runs the proxy to send users to {nodes} again.</source>
        <translation>プロキシの管理者に、ユーザーを再び {nodes} へ送るよう依頼してください。</translation>
    </message>
    <message>
        <source>From the log: {cause}</source>
        <translation>ログより: {cause}</translation>
    </message>
    <message>
        <source>a start of {nodes} failed</source>
        <translation>{nodes}の起動に失敗しました</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} cannot start</source>
        <translation>
            <numerusform>{nodes}は起動できません</numerusform>
        </translation>
    </message>
    <message>
        <source>{count} requests failed with {status} on {nodes}</source>
        <translation>{nodes}で{count}件のリクエストが{status}で失敗しました</translation>
    </message>
    <message>
        <source>{nodes} logged the same error {count} times</source>
        <translation>{nodes}が同じエラーを{count}回記録しました</translation>
    </message>
    <message>
        <source>Read the lines before its first occurrence, and see what was changed at that time. If only one node logs it, compare that node with the others.</source>
        <translation>最初の発生より前の行を読み、その時点の変更を確認してください。1台だけが記録している場合は、他のノードと比較してください。</translation>
    </message>
    <message>
        <source>Fix what the error names, then start the server. Do not restart other nodes until then: they may fail in the same way.</source>
        <translation>エラーの内容を修正してからサーバーを起動してください。同様に失敗する恐れがあるため、それまで他のノードは再起動しないでください。</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} started {starts} times in {spanMs}</source>
        <translation>
            <numerusform>{nodes}が{spanMs}の間に{starts}回起動しました</numerusform>
        </translation>
    </message>
    <message>
        <source>cannot start</source>
        <translation>起動不可</translation>
    </message>
    <message>
        <source>repeated error</source>
        <translation>エラーの繰り返し</translation>
    </message>
    <message>
        <source>{nodes} logged a known problem</source>
        <translation>{nodes}が既知の問題を記録しました</translation>
    </message>
    <message>
        <source>known problem</source>
        <translation>既知の問題</translation>
    </message>
    <message>
        <source>Renew the licence and upload it in the System Console.</source>
        <translation>ライセンスを更新し、System Console でアップロードしてください。</translation>
    </message>
    <message>
        <source>the licence expired on {date}, and clustering needs one</source>
        <translation>クラスターに必要なライセンスが{date}に失効しました</translation>
    </message>
    <message>
        <source>the licence expires on {date}, and clustering needs one</source>
        <translation>クラスターに必要なライセンスが{date}に失効します</translation>
    </message>
    <message>
        <source>licence ends</source>
        <translation>ライセンス期限</translation>
    </message>
    <message>
        <source>{clause}: {why}</source>
        <translation>{clause}: {why}</translation>
    </message>
    <message>
        <source>not readable over the API</source>
        <translation>API では読み取れません</translation>
    </message>
    <message>
        <source>add an ssh login and agree to its commands</source>
        <translation>ssh ログインを追加し、コマンドに同意してください</translation>
    </message>
    <message>
        <source>only read on demand</source>
        <translation>必要なときのみ読み取り</translation>
    </message>
    <message>
        <source>Check that the service finds config.json or MM_CONFIG, and that MM_SQLSETTINGS_DATASOURCE reaches the process.</source>
        <translation>サービスが config.json または MM_CONFIG を参照でき、MM_SQLSETTINGS_DATASOURCE がプロセスに渡っているか確認してください。</translation>
    </message>
    <message>
        <source>Check the proxy&apos;s limits for body size and time.</source>
        <translation>プロキシのサイズ制限と時間制限を確認してください。</translation>
    </message>
    <message>
        <source>ClusterSettings.AdvertiseAddress of {nodes} is {1}, which other machines cannot reach</source>
        <translation>{nodes}の ClusterSettings.AdvertiseAddress は{1}で、他のマシンから到達できません</translation>
    </message>
    <message>
        <source>Correct SqlSettings.DataSource on this node. Percent-encode special characters in the user name and password.</source>
        <translation>このノードの SqlSettings.DataSource を修正してください。ユーザー名とパスワードの特殊文字はパーセントエンコードします。</translation>
    </message>
    <message>
        <source>Correct the setting on every node.</source>
        <translation>全ノードで設定を修正してください。</translation>
    </message>
    <message>
        <source>Correct the setting that the error names, in the configuration or the environment, and start the server.</source>
        <translation>エラーが示す設定を構成または環境変数で修正し、サーバーを起動してください。</translation>
    </message>
    <message>
        <source>Deactivate accounts, or license more users.</source>
        <translation>アカウントを無効化するか、ライセンス数を増やしてください。</translation>
    </message>
    <message>
        <source>ElasticsearchSettings.ConnectionURL of {nodes} points to localhost, so nodes may search different indexes</source>
        <translation>{nodes}の ElasticsearchSettings.ConnectionURL は localhost を指しており、ノードごとに別のインデックスを検索する恐れがあります</translation>
    </message>
    <message>
        <source>FileSettings.AmazonS3Bucket is empty on {nodes}</source>
        <translation>{nodes}の FileSettings.AmazonS3Bucket が空です</translation>
    </message>
    <message>
        <source>Find out whether the other nodes run and reach the gossip port.</source>
        <translation>他のノードが稼働し、ゴシップポートに到達できるか確認してください。</translation>
    </message>
    <message>
        <source>Free space on that disk, or enlarge it.</source>
        <translation>ディスクの空きを増やすか、拡張してください。</translation>
    </message>
    <message>
        <source>GOMAXPROCS of {nodes} is {1}, above the processor limit of {2}</source>
        <translation>{nodes}の GOMAXPROCS は{1}で、CPU 制限の{2}を超えています</translation>
    </message>
    <message>
        <source>GOMEMLIMIT of {nodes} is {1}, not below the memory limit of {2}</source>
        <translation>{nodes}の GOMEMLIMIT は{1}で、メモリ制限の{2}以上です</translation>
    </message>
    <message>
        <source>Give the server more memory.</source>
        <translation>サーバーのメモリを増やしてください。</translation>
    </message>
    <message>
        <source>Give the server more processor time, or add a node.</source>
        <translation>サーバーの CPU を増やすか、ノードを追加してください。</translation>
    </message>
    <message>
        <source>Let the server reach the instance metadata service; in a container, its hop limit must be at least 2.</source>
        <translation>インスタンスメタデータサービスへの到達を許可してください。コンテナではホップ制限が2以上必要です。</translation>
    </message>
    <message>
        <source>Lower it to fit the container&apos;s limit.</source>
        <translation>コンテナの制限に合わせて下げてください。</translation>
    </message>
    <message>
        <source>Plan an upgrade in the guide.</source>
        <translation>ガイドでアップグレードを計画してください。</translation>
    </message>
    <message>
        <source>PostgreSQL is too old for this version</source>
        <translation>このバージョンには PostgreSQL が古すぎます</translation>
    </message>
    <message>
        <source>Raise the service&apos;s LimitNOFILE.</source>
        <translation>サービスの LimitNOFILE を上げてください。</translation>
    </message>
    <message>
        <source>Read warning.txt in the packet.</source>
        <translation>パケット内の warning.txt を読んでください。</translation>
    </message>
    <message>
        <source>Run production servers on Linux.</source>
        <translation>本番サーバーは Linux で運用してください。</translation>
    </message>
    <message>
        <source>ServiceSettings.SiteURL is empty on {nodes}</source>
        <translation>{nodes}の ServiceSettings.SiteURL が空です</translation>
    </message>
    <message>
        <source>Set ServiceSettings.SiteURL to the address that users open, or add that address to AllowCorsFrom.</source>
        <translation>ユーザーが開くアドレスを ServiceSettings.SiteURL に設定するか、AllowCorsFrom に追加してください。</translation>
    </message>
    <message>
        <source>SqlSettings.DataSource is not a valid address</source>
        <translation>SqlSettings.DataSource が有効なアドレスではありません</translation>
    </message>
    <message>
        <source>Test the file store in the System Console, and check the store&apos;s own log.</source>
        <translation>System Console でファイルストアをテストし、ストア側のログを確認してください。</translation>
    </message>
    <message>
        <source>Turn on hot_standby_feedback on the replica, or raise max_standby_streaming_delay.</source>
        <translation>レプリカで hot_standby_feedback を有効にするか、max_standby_streaming_delay を上げてください。</translation>
    </message>
    <message>
        <source>Upgrade PostgreSQL first, or go back to the previous server version.</source>
        <translation>先に PostgreSQL をアップグレードするか、前のサーバーバージョンに戻してください。</translation>
    </message>
    <message>
        <source>Use Redis as the cache.</source>
        <translation>キャッシュに Redis を使ってください。</translation>
    </message>
    <message>
        <source>WebSockets are refused because of their origin</source>
        <translation>WebSocket がオリジンを理由に拒否されています</translation>
    </message>
    <message>
        <source>a path is on a read-only file system</source>
        <translation>パスが読み取り専用のファイルシステム上にあります</translation>
    </message>
    <message>
        <source>a process of {nodes} was killed for lack of memory</source>
        <translation>{nodes}のプロセスがメモリ不足で強制終了されました</translation>
    </message>
    <message>
        <source>a replica cancels queries to keep up with the primary</source>
        <translation>レプリカがプライマリに追従するためクエリを取り消しています</translation>
    </message>
    <message>
        <source>a setting is invalid</source>
        <translation>無効な設定があります</translation>
    </message>
    <message>
        <source>each node has its own cache, although there are {1} users</source>
        <translation>ユーザーが{1}人いるのに、キャッシュがノードごとです</translation>
    </message>
    <message>
        <source>it could not create more threads</source>
        <translation>これ以上スレッドを作成できませんでした</translation>
    </message>
    <message>
        <source>only {1} of {2} nodes are connected</source>
        <translation>{2}台中{1}台しか接続されていません</translation>
    </message>
    <message>
        <source>only {1} of {2} nodes are in the packet</source>
        <translation>パケットには{2}台中{1}台しかありません</translation>
    </message>
    <message>
        <source>only {1} of {2} of memory is available on {nodes}</source>
        <translation>{nodes}の空きメモリは{2}中{1}だけです</translation>
    </message>
    <message>
        <source>support for the version of {nodes} ended on {1}</source>
        <translation>{nodes}のバージョンのサポートは{1}に終了しました</translation>
    </message>
    <message>
        <source>support for the version of {nodes} ends on {1}</source>
        <translation>{nodes}のバージョンのサポートは{1}に終了します</translation>
    </message>
    <message>
        <source>the container of {nodes} uses {1} of {2}</source>
        <translation>{nodes}のコンテナは{2}中{1}を使用しています</translation>
    </message>
    <message>
        <source>the credentials of the S3 role cannot be fetched</source>
        <translation>S3 ロールの認証情報を取得できません</translation>
    </message>
    <message>
        <source>the file store&apos;s disk on {nodes} is nearly full: {1} of {2} is free</source>
        <translation>{nodes}のファイルストアのディスクがほぼ満杯です: 空きは{2}中{1}</translation>
    </message>
    <message>
        <source>the licence allows no more users</source>
        <translation>ライセンス上、これ以上ユーザーを追加できません</translation>
    </message>
    <message>
        <source>the licence expired on {1}, and clustering needs one</source>
        <translation>クラスターに必要なライセンスが{1}に失効しました</translation>
    </message>
    <message>
        <source>the licence expires on {1}, and clustering needs one</source>
        <translation>クラスターに必要なライセンスが{1}に失効します</translation>
    </message>
    <message>
        <source>the load of {nodes} is {1} (cores: {2})</source>
        <translation>{nodes}の負荷は{1}です (コア数: {2})</translation>
    </message>
    <message>
        <source>the migration&apos;s number is already in db_migrations</source>
        <translation>マイグレーション番号が既に db_migrations にあります</translation>
    </message>
    <message>
        <source>the processor limit held back {nodes} in {1} of {2} periods</source>
        <translation>{nodes}は{2}周期中{1}周期で CPU 制限を受けました</translation>
    </message>
    <message>
        <source>the server could not collect the whole packet: {1}</source>
        <translation>サーバーはパケットの一部を収集できませんでした: {1}</translation>
    </message>
    <message>
        <source>the server may not read or write config.json</source>
        <translation>サーバーに config.json の読み取りまたは書き込み権限がありません</translation>
    </message>
    <message>
        <source>the system of {nodes} is {1}</source>
        <translation>{nodes}の OS は{1}です</translation>
    </message>
    <message>
        <source>the version of {nodes} is neither the newest nor an extended support release</source>
        <translation>{nodes}のバージョンは最新版でも延長サポート版でもありません</translation>
    </message>
    <message>
        <source>uploads fail</source>
        <translation>アップロードに失敗しています</translation>
    </message>
    <message>
        <source>{1} of {2} file descriptors are in use on {nodes}</source>
        <translation>{nodes}でファイル記述子を{2}個中{1}個使用しています</translation>
    </message>
    <message>
        <source>{1} of {2} licensed seats are used</source>
        <translation>ライセンス{2}席中{1}席を使用しています</translation>
    </message>
    <message>
        <source>{pattern} (on {nodes}).</source>
        <translation>{pattern} ({nodes})。</translation>
    </message>
    <message>
        <source>the latest runs of the jobs are unknown</source>
        <translation>ジョブの最新の実行は不明です</translation>
    </message>
    <message>
        <source>none of these jobs has failed or is stuck: {types}</source>
        <translation>次のジョブに失敗や停滞はありません: {types}</translation>
    </message>
    <message>
        <source>the status of the primary database server is unknown</source>
        <translation>プライマリデータベースサーバーの状態は不明です</translation>
    </message>
    <message>
        <source>no problem was found on the database servers: {nodes}</source>
        <translation>データベースサーバーに問題は見つかりませんでした: {nodes}</translation>
    </message>
    <message>
        <source>the status of {nodes} is unknown without a working database.login</source>
        <translation>有効な database.login がないため {nodes} の状態は不明です</translation>
    </message>
    <message>
        <source>no replica streams from the primary</source>
        <translation>プライマリからストリーミング中のレプリカはありません</translation>
    </message>
    <message>
        <source>the slowest replica is {size} behind</source>
        <translation>最も遅いレプリカは {size} 遅れています</translation>
    </message>
    <message>
        <source>SqlSettings.MaxOpenConns of {nodes} is unknown</source>
        <translation>{nodes} の SqlSettings.MaxOpenConns は不明です</translation>
    </message>
    <message>
        <source>the nodes may open {demand} connections, and the primary accepts {available}</source>
        <translation>ノードは最大 {demand} 接続を開き、プライマリは {available} 接続を受け付けます</translation>
    </message>
    <message>
        <source>session {pid} ({session}) has had a transaction open for {time}, which can block a migration</source>
        <translation>セッション {pid} ({session}) のトランザクションが {time} 続いており、マイグレーションを妨げる恐れがあります</translation>
    </message>
    <message>
        <source>the migration lock in db_lock is taken, so a starting node will wait for it</source>
        <translation>db_lock のマイグレーションロックが取得済みのため、起動するノードは待機します</translation>
    </message>
    <message>
        <source>no dump runs, and no transaction is older than a minute</source>
        <translation>実行中のダンプも、1 分を超えるトランザクションもありません</translation>
    </message>
    <message>
        <source>ClusterDiscovery cannot be read; grant the monitoring role SELECT on it</source>
        <translation>ClusterDiscovery を読めません。監視ロールに SELECT を付与してください</translation>
    </message>
    <message>
        <source>more servers use this database than the cluster file lists: {hosts}</source>
        <translation>クラスターファイルより多くのサーバーがこのデータベースを使っています: {hosts}</translation>
    </message>
    <message>
        <source>ClusterDiscovery has no stale rows</source>
        <translation>ClusterDiscovery に古い行はありません</translation>
    </message>
    <message>
        <source>ClusterDiscovery has stale rows, which starting nodes try to join: {hosts}</source>
        <translation>ClusterDiscovery に古い行があり、起動するノードが参加を試みます: {hosts}</translation>
    </message>
    <message>
        <source>the primary is tuned as Mattermost suggests</source>
        <translation>プライマリは Mattermost の推奨どおりに設定されています</translation>
    </message>
    <message>
        <source>as a hint, these differ from what Mattermost suggests for 32 GB of memory (in brackets): {settings}</source>
        <translation>参考: 次の値はメモリ 32 GB 向けの Mattermost 推奨値 (括弧内) と異なります: {settings}</translation>
    </message>
    <message>
        <source>Lower SqlSettings.MaxOpenConns or raise max_connections, unless a pooler stands between them.</source>
        <translation>間にプーラーがなければ、SqlSettings.MaxOpenConns を下げるか max_connections を上げてください。</translation>
    </message>
    <message>
        <source>Wait until it ends before you start a new version.</source>
        <translation>終了を待ってから新しいバージョンを起動してください。</translation>
    </message>
    <message>
        <source>Stop forgotten servers, and delete the rows of those that are gone.</source>
        <translation>放置されたサーバーを停止し、廃止済みサーバーの行を削除してください。</translation>
    </message>
    <message>
        <source>The status of {server} has not been read since.</source>
        <translation>その後 {server} の状態は読み取られていません。</translation>
    </message>
    <message>
        <source>{server} is not a replica, or its replay is paused.</source>
        <translation>{server} はレプリカでないか、再生が一時停止中です。</translation>
    </message>
    <message>
        <source>{server} is not streaming.</source>
        <translation>{server} はストリーミングしていません。</translation>
    </message>
    <message>
        <source>{server} is {size} behind {primary}.</source>
        <translation>{server} は {primary} より {size} 遅れています。</translation>
    </message>
    <message>
        <source>No primary answers to compare {server} with.</source>
        <translation>{server} と比較できるプライマリが応答しません。</translation>
    </message>
    <message>
        <source>{server} is read-only.</source>
        <translation>{server} は読み取り専用です。</translation>
    </message>
    <message>
        <source>{server} answers, and may take writes.</source>
        <translation>{server} は応答しており、書き込みを受け付ける可能性があります。</translation>
    </message>
    <message>
        <source>{server} refuses connections.</source>
        <translation>{server} は接続を拒否しています。</translation>
    </message>
    <message>
        <source>{server} is silent, which does not prove that it is stopped. Override this only once its machine is switched off.</source>
        <translation>{server} は無応答ですが、停止の証明にはなりません。マシンの電源を切るまでこの条件を無視しないでください。</translation>
    </message>
    <message>
        <source>Transactions that write on {server}: {count}.</source>
        <translation>{server} で書き込み中のトランザクション: {count}。</translation>
    </message>
    <message>
        <source>{server} still streams, so its primary may be running.</source>
        <translation>{server} はまだストリーミング中のため、プライマリが稼働している可能性があります。</translation>
    </message>
    <message>
        <source>No other server answers as a primary.</source>
        <translation>他にプライマリとして応答するサーバーはありません。</translation>
    </message>
    <message>
        <source>{server} has left recovery and is on timeline {timeline}.</source>
        <translation>{server} はリカバリを終え、タイムライン {timeline} にあります。</translation>
    </message>
    <message>
        <source>This output is from a database that {server} does not replicate.</source>
        <translation>この出力は {server} の複製元ではないデータベースのものです。</translation>
    </message>
    <message>
        <source>{server} has replayed the old primary&apos;s last checkpoint, so no commit is lost.</source>
        <translation>{server} は旧プライマリの最終チェックポイントを再生済みで、コミットは失われません。</translation>
    </message>
    <message>
        <source>{server} has not replayed the old primary&apos;s last checkpoint. Promoting it now can lose commits.</source>
        <translation>{server} は旧プライマリの最終チェックポイントを再生していません。今昇格するとコミットを失う恐れがあります。</translation>
    </message>
    <message>
        <source>{server} has caught up</source>
        <translation>{server} が追いついている</translation>
    </message>
    <message>
        <source>Nobody writes to {server}</source>
        <translation>{server} への書き込みがない</translation>
    </message>
    <message>
        <source>{server} takes no writes</source>
        <translation>{server} が書き込みを受け付けない</translation>
    </message>
    <message>
        <source>No primary besides {server}</source>
        <translation>{server} 以外にプライマリがない</translation>
    </message>
    <message>
        <source>{server} is the primary</source>
        <translation>{server} がプライマリである</translation>
    </message>
    <message>
        <source>This is not the English output of pg_controldata.</source>
        <translation>これは pg_controldata の英語の出力ではありません。</translation>
    </message>
    <message>
        <source>The server was not shut down cleanly as a primary, so the replica may lack its last commits.</source>
        <translation>サーバーはプライマリとして正常終了していないため、レプリカに最後のコミットがない恐れがあります。</translation>
    </message>
    <message>
        <source>The server was shut down cleanly.</source>
        <translation>サーバーは正常に終了しました。</translation>
    </message>
    <message>
        <source>{release} needs {software} {version} or later, but the server runs {seen}. Upgrade it first.</source>
        <translation>{release} には {software} {version} 以降が必要ですが、サーバーは {seen} です。先にアップグレードしてください。</translation>
    </message>
    <message>
        <source>The migration lock cannot be read. The monitoring role needs SELECT on db_lock and db_migrations.</source>
        <translation>マイグレーションロックを読めません。監視ロールには db_lock と db_migrations の SELECT が必要です。</translation>
    </message>
    <message>
        <source>No node holds the migration lock.</source>
        <translation>マイグレーションロックを持つノードはありません。</translation>
    </message>
    <message>
        <source>The migration lock is left over: nobody renews it. Starting nodes wait until {time} UTC, unless you delete its row from db_lock once no migration runs.</source>
        <translation>マイグレーションロックが更新されないまま残っています。マイグレーションが動いていないときに db_lock の行を削除しない限り、起動するノードは {time} UTC まで待機します。</translation>
    </message>
    <message>
        <source>A migration is running: its lock is alive. Do not stop the server.</source>
        <translation>マイグレーションが実行中で、ロックは更新されています。サーバーを停止しないでください。</translation>
    </message>
    <message>
        <source>The migration lock is taken. Do not stop the server.</source>
        <translation>マイグレーションロックが取得されています。サーバーを停止しないでください。</translation>
    </message>
    <message>
        <source>Last finished migration: {migration}.</source>
        <translation>最後に完了したマイグレーション: {migration}。</translation>
    </message>
    <message>
        <source>Index build on {table}: {phase}.</source>
        <translation>{table} のインデックス作成: {phase}。</translation>
    </message>
    <message>
        <source>Statements wait for session {pid} ({session}).</source>
        <translation>文がセッション {pid} ({session}) を待っています。</translation>
    </message>
    <message>
        <source>this computer cannot reach the database server {nodes} ({reason}), but the cluster reaches its database</source>
        <translation>このコンピューターからデータベースサーバー {nodes} に届きません ({reason}) が、クラスターはデータベースに届いています</translation>
    </message>
    <message numerus="yes">
        <source>the database server {nodes} is down: {reason}</source>
        <translation>
            <numerusform>データベースサーバー {nodes} が停止しています: {reason}</numerusform>
        </translation>
    </message>
    <message>
        <source>the database replica {replica} lags by {size}</source>
        <translation>データベースレプリカ {replica} は {size} 遅れています</translation>
    </message>
    <message>
        <source>the database replica {replica} lags by {lagSeconds}</source>
        <translation>データベースレプリカ {replica} は {lagSeconds} 遅れています</translation>
    </message>
    <message>
        <source>{connections} of {most} connections of the database pool {name} are in use on {nodes}</source>
        <translation>{nodes} でデータベースプール {name} の {most} 接続中 {connections} が使用中です</translation>
    </message>
    <message>
        <source>the database server {nodes} has no free connections</source>
        <translation>データベースサーバー {nodes} に空き接続がありません</translation>
    </message>
    <message>
        <source>{connections} of {most} connections are in use on the database server {nodes}</source>
        <translation>データベースサーバー {nodes} で {most} 接続中 {connections} が使用中です</translation>
    </message>
    <message>
        <source>session {pid} ({session}) has blocked other statements on {nodes} for {waitedSeconds}</source>
        <translation>セッション {pid} ({session}) が {nodes} で他の文を {waitedSeconds} ブロックしています</translation>
    </message>
    <message>
        <source>commits on {nodes} have waited {waitedSeconds} for a synchronous replica</source>
        <translation>{nodes} のコミットが同期レプリカを {waitedSeconds} 待っています</translation>
    </message>
    <message>
        <source>the replication slot {name} on {nodes} has lost WAL that its replica needs</source>
        <translation>{nodes} のレプリケーションスロット {name} はレプリカに必要な WAL を失いました</translation>
    </message>
    <message>
        <source>the unused replication slot {name} retains {size} of WAL on {nodes}</source>
        <translation>未使用のレプリケーションスロット {name} が {nodes} で {size} の WAL を保持しています</translation>
    </message>
    <message>
        <source>the status of {nodes} cannot be read: {detail}</source>
        <translation>{nodes} の状態を読めません: {detail}</translation>
    </message>
    <message>
        <source>the status of {nodes} cannot be read: the role {user} is not a member of pg_monitor</source>
        <translation>{nodes} の状態を読めません: ロール {user} は pg_monitor に属していません</translation>
    </message>
    <message>
        <source>See whether PostgreSQL answers on its own machine.
accepting connections: a firewall or listen_addresses keeps others out; rejecting connections: it is starting or stopping; no response: it is stopped or hangs.</source>
        <translation>PostgreSQL が自身のマシンで応答するか確認します。
accepting connections: ファイアウォールか listen_addresses が遮断しています; rejecting connections: 起動中か停止中です; no response: 停止またはハングしています。</translation>
    </message>
    <message>
        <source>Read why it stopped, and check for a full disk.</source>
        <translation>停止理由を読み、ディスクが満杯でないか確認します。</translation>
    </message>
    <message>
        <source>If it was the primary and will not come back, promote a replica with the guide&apos;s database failover.</source>
        <translation>プライマリで復旧しない場合は、ガイドのフェイルオーバーでレプリカを昇格します。</translation>
    </message>
    <message>
        <source>Start the primary again. If it will not come back, promote a replica with the guide&apos;s database failover.</source>
        <translation>プライマリを再び起動します。復旧しない場合は、ガイドのフェイルオーバーでレプリカを昇格します。</translation>
    </message>
    <message>
        <source>Find out on each server who is connected. {newest} has the newest timeline, so it was promoted last.</source>
        <translation>各サーバーで接続元を確認します。{newest} のタイムラインが最新で、最後に昇格されています。</translation>
    </message>
    <message>
        <source>Point all nodes to one server and stop the other. Dump it before you rebuild it as a replica, because it may hold rows of its own.</source>
        <translation>全ノードを 1 台に向け、もう一方を停止します。独自の行がある恐れがあるため、再構築の前にダンプしてください。</translation>
    </message>
    <message>
        <source>Find where writing was switched off. Managed services do this when the disk is full.</source>
        <translation>書き込みが無効にされた場所を調べます。マネージドサービスはディスク満杯時にこうします。</translation>
    </message>
    <message>
        <source>Check whether a limit such as max_connections was raised on the primary first.
A line from this pause: raise it here too and restart, because resuming would stop the server; no such line: somebody paused the replay.</source>
        <translation>max_connections などの上限を先にプライマリで上げていないか確認します。
今回の停止の行がある: 再開すると停止するため、ここでも上げて再起動します; 行がない: 誰かが再生を一時停止しました。</translation>
    </message>
    <message>
        <source>Unless it was paused on purpose, resume the replay.</source>
        <translation>意図的な一時停止でなければ、再生を再開します。</translation>
    </message>
    <message>
        <source>On the replica, see whether the WAL arrives.
paused is t: the replay is paused; waiting is large: its disk or a long query holds up the replay; waiting is 0: the network or the primary is slow.</source>
        <translation>レプリカで WAL が届いているか確認します。
paused が t: 再生が一時停止中です; waiting が大きい: ディスクか長いクエリが再生を遅らせています; waiting が 0: ネットワークかプライマリが低速です。</translation>
    </message>
    <message>
        <source>If it does not catch up, stop the nodes from reading from it. Until then users may miss what they just wrote.</source>
        <translation>追いつかない場合は、ノードの読み取り先から外します。それまでは書いたばかりの内容が見えないことがあります。</translation>
    </message>
    <message>
        <source>Read why it cannot stream.
could not connect: check the primary, its pg_hba.conf and the password; has already been removed: rebuild the replica.</source>
        <translation>ストリーミングできない理由を読みます。
could not connect: プライマリ、pg_hba.conf、パスワードを確認します; has already been removed: レプリカを再構築します。</translation>
    </message>
    <message>
        <source>See who holds the connections.
Many idle: lower the nodes&apos; pool sizes; many active: look for slow queries or a lock.</source>
        <translation>接続の保持元を確認します。
idle が多い: ノードのプールを小さくします; active が多い: 遅いクエリやロックを探します。</translation>
    </message>
    <message>
        <source>If the database is fast and has free connections, raise SqlSettings.MaxOpenConns.</source>
        <translation>データベースが高速で接続に余裕があれば、SqlSettings.MaxOpenConns を上げます。</translation>
    </message>
    <message>
        <source>A prepared transaction holds the lock. Ask its owner to commit it or roll it back.</source>
        <translation>プリペアドトランザクションがロックを保持しています。所有者にコミットかロールバックを依頼します。</translation>
    </message>
    <message>
        <source>See which replica is required, and bring it back.</source>
        <translation>必須のレプリカを確認して復旧します。</translation>
    </message>
    <message>
        <source>If it will not come back, let commits go on without it. A failover can then lose them.</source>
        <translation>復旧しない場合は、それなしでコミットを続行させます。フェイルオーバーで失われる恐れがあります。</translation>
    </message>
    <message>
        <source>Check how much disk space is left, and start the replica that uses the slot.</source>
        <translation>ディスクの空きを確認し、スロットを使うレプリカを起動します。</translation>
    </message>
    <message>
        <source>If that replica is gone for good, drop the slot.</source>
        <translation>そのレプリカが廃止済みなら、スロットを削除します。</translation>
    </message>
    <message>
        <source>Rebuild each index. Writes go on meanwhile. Repeating a migration does not repair it.</source>
        <translation>各インデックスを再構築します。その間も書き込めます。マイグレーションの再実行では直りません。</translation>
    </message>
    <message>
        <source>Check database.login, database.name and database.tls in the cluster file, and that pg_hba.conf admits this computer.</source>
        <translation>クラスターファイルの database.login、database.name、database.tls と、pg_hba.conf がこのコンピューターを許可しているかを確認します。</translation>
    </message>
    <message>
        <source>On the primary, let the role read the statistics.</source>
        <translation>プライマリでロールに統計の読み取りを許可します。</translation>
    </message>
    <message numerus="yes">
        <source>the database has no primary: {nodes} is a read-only replica</source>
        <translation>
            <numerusform>データベースにプライマリがありません: {nodes} は読み取り専用レプリカです</numerusform>
        </translation>
    </message>
    <message>
        <source>no primary</source>
        <translation>プライマリなし</translation>
    </message>
    <message>
        <source>the database has more than one primary: {nodes} accept writes</source>
        <translation>データベースに複数のプライマリがあります: {nodes} が書き込みを受け付けています</translation>
    </message>
    <message>
        <source>more than one primary</source>
        <translation>プライマリが複数</translation>
    </message>
    <message>
        <source>the primary database server {nodes} is set to read-only</source>
        <translation>プライマリデータベースサーバー {nodes} は読み取り専用に設定されています</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>読み取り専用</translation>
    </message>
    <message>
        <source>replica lags</source>
        <translation>レプリカが遅延</translation>
    </message>
    <message numerus="yes">
        <source>the database replica {nodes} is not streaming from a primary</source>
        <translation>
            <numerusform>データベースレプリカ {nodes} はプライマリからストリーミングしていません</numerusform>
        </translation>
    </message>
    <message>
        <source>not streaming</source>
        <translation>ストリーミング停止</translation>
    </message>
    <message>
        <source>database connections run out</source>
        <translation>データベース接続が不足</translation>
    </message>
    <message>
        <source>statements are blocked</source>
        <translation>文がブロック中</translation>
    </message>
    <message>
        <source>unused replication slot</source>
        <translation>未使用のスロット</translation>
    </message>
    <message>
        <source>an interrupted build left invalid indexes on {nodes}: {indexes}</source>
        <translation>中断された作成により {nodes} に無効なインデックスが残っています: {indexes}</translation>
    </message>
    <message>
        <source>invalid index</source>
        <translation>無効なインデックス</translation>
    </message>
    <message>
        <source>transaction ids on {nodes} approach wraparound: the oldest is {value} transactions old</source>
        <translation>{nodes} のトランザクション ID が周回に近づいています: 最古のものは {value} トランザクション前です</translation>
    </message>
    <message>
        <source>wraparound approaches</source>
        <translation>周回が接近</translation>
    </message>
    <message>
        <source>status cannot be read</source>
        <translation>状態を読めません</translation>
    </message>
    <message>
        <source>the latest {name} job failed</source>
        <translation>最新の {name} ジョブが失敗しました</translation>
    </message>
    <message>
        <source>Fix the cause, then run the job again from the System Console. The log of the node that ran it has the details.</source>
        <translation>原因を直し、System Console からジョブを再実行します。詳細は実行したノードのログにあります。</translation>
    </message>
    <message>
        <source>Check that JobSettings.RunJobs is on for at least one node. If the job&apos;s node was restarted, cancel the job in the System Console and start it again.</source>
        <translation>1 台以上のノードで JobSettings.RunJobs が有効か確認します。ジョブのノードが再起動されていたら、System Console でキャンセルして再実行します。</translation>
    </message>
    <message>
        <source>Test the connection under System Console &gt; Environment &gt; Elasticsearch. If it works, restart the node, because older versions connect only at startup.</source>
        <translation>System Console &gt; Environment &gt; Elasticsearch で接続をテストします。古いバージョンは起動時にしか接続しないため、成功したらノードを再起動します。</translation>
    </message>
    <message>
        <source>job failed</source>
        <translation>ジョブが失敗</translation>
    </message>
    <message>
        <source>the latest {name} job has made no progress for {waitedSeconds}</source>
        <translation>最新の {name} ジョブが {waitedSeconds} 進んでいません</translation>
    </message>
    <message>
        <source>job is stuck</source>
        <translation>ジョブが停滞</translation>
    </message>
    <message>
        <source>search engine not in use</source>
        <translation>検索エンジン未使用</translation>
    </message>
    <message>
        <source>jobs</source>
        <translation>ジョブ</translation>
    </message>
    <message>
        <source>no login, so only reachability</source>
        <translation>ログインがないため到達性のみ</translation>
    </message>
    <message>
        <source>add database.login to the cluster file</source>
        <translation>クラスターファイルに database.login を追加してください</translation>
    </message>
    <message>
        <source>not verified, so whoever answers there can ask for the password in clear</source>
        <translation>未検証のため、応答した相手は誰でもパスワードを平文で要求できます</translation>
    </message>
    <message>
        <source>Add a search replica or a search engine.</source>
        <translation>検索レプリカか検索エンジンを追加してください。</translation>
    </message>
    <message>
        <source>Check that {newPrimary} can take over</source>
        <translation>{newPrimary} が引き継げるか確認</translation>
    </message>
    <message>
        <source>Check the replicas, and that the licence includes them.</source>
        <translation>レプリカと、ライセンスがそれを含むかを確認してください。</translation>
    </message>
    <message>
        <source>It must be a copy of {oldPrimary} that has replayed everything. Under Patroni or a managed service, use its switchover instead of this procedure.</source>
        <translation>すべてを再生済みの {oldPrimary} のコピーである必要があります。Patroni やマネージドサービスでは、その切り替え機能を使ってください。</translation>
    </message>
    <message>
        <source>Its old data stays beside the new copy, so the disk needs room for both. {newPrimary} must admit {replicationUser} for replication from there; a password goes into ~postgres/.pgpass. Point other replicas to {newPrimary} too.</source>
        <translation>古いデータは新しいコピーの隣に残るため、両方の容量が必要です。{newPrimary} は {replicationUser} のレプリケーション接続を許可する必要があり、パスワードは ~postgres/.pgpass に置きます。他のレプリカも {newPrimary} に向けてください。</translation>
    </message>
    <message>
        <source>Make {newPrimary} the primary of the database</source>
        <translation>{newPrimary} をデータベースのプライマリにする</translation>
    </message>
    <message>
        <source>Nobody may write while the primary changes. Users cannot work until the nodes start again.</source>
        <translation>プライマリの切り替え中は書き込みできません。ノードが再び起動するまで利用できません。</translation>
    </message>
    <message>
        <source>Paste the output of pg_controldata. Or confirm that {oldPrimary} is stopped and cannot start as a primary again.</source>
        <translation>pg_controldata の出力を貼り付けてください。または {oldPrimary} が停止済みで、プライマリとして再起動できないことを確認してください。</translation>
    </message>
    <message>
        <source>Point {nodes} to {newPrimary} and start Mattermost</source>
        <translation>{nodes} を {newPrimary} に向けて Mattermost を起動</translation>
    </message>
    <message>
        <source>PostgreSQL {1} is older than {2}, the minimum of this release</source>
        <translation>PostgreSQL {1} はこのリリースの最小要件 {2} より古いです</translation>
    </message>
    <message>
        <source>Promote {newPrimary}</source>
        <translation>{newPrimary} を昇格</translation>
    </message>
    <message>
        <source>Put {newHost}:{newPort} into SqlSettings.DataSource and take {oldPrimary} out of the replica lists. If MM_CONFIG, MM_SQLSETTINGS_DATASOURCE or a pooler has the address, change it there before the start.</source>
        <translation>SqlSettings.DataSource に {newHost}:{newPort} を設定し、レプリカのリストから {oldPrimary} を外します。MM_CONFIG、MM_SQLSETTINGS_DATASOURCE、プーラーにアドレスがあれば、起動前にそこを変更します。</translation>
    </message>
    <message>
        <source>Rebuild {oldPrimary} as a replica</source>
        <translation>{oldPrimary} をレプリカとして再構築</translation>
    </message>
    <message>
        <source>SqlSettings.MaxIdleConns ({1}) is above MaxOpenConns ({2})</source>
        <translation>SqlSettings.MaxIdleConns ({1}) が MaxOpenConns ({2}) を超えています</translation>
    </message>
    <message>
        <source>SqlSettings.MaxOpenConns is only {1} for {2} users</source>
        <translation>ユーザー {2} 人に対して SqlSettings.MaxOpenConns が {1} しかありません</translation>
    </message>
    <message>
        <source>SqlSettings.QueryTimeout lets a slow query hold its connection for {1} s</source>
        <translation>SqlSettings.QueryTimeout により遅いクエリが接続を {1} 秒保持できます</translation>
    </message>
    <message>
        <source>Start {oldPrimary} as the primary again.</source>
        <translation>{oldPrimary} を再びプライマリとして起動します。</translation>
    </message>
    <message>
        <source>Stop the old primary {oldPrimary}</source>
        <translation>旧プライマリ {oldPrimary} を停止</translation>
    </message>
    <message>
        <source>The answer is t.</source>
        <translation>結果は t です。</translation>
    </message>
    <message>
        <source>The cluster state is &quot;shut down&quot;.</source>
        <translation>クラスターの状態は「shut down」です。</translation>
    </message>
    <message>
        <source>The copy can take hours for a large database.</source>
        <translation>大きなデータベースではコピーに数時間かかることがあります。</translation>
    </message>
    <message>
        <source>The file standby.signal keeps it read-only if anything starts it again. The commands are for Debian and Ubuntu; elsewhere, create that file in the data directory and stop the service.</source>
        <translation>standby.signal により、再起動されても読み取り専用のままです。コマンドは Debian と Ubuntu 用です。それ以外ではデータディレクトリにこのファイルを作成し、サービスを停止します。</translation>
    </message>
    <message>
        <source>There is no way back after this step.</source>
        <translation>このステップの後は元に戻せません。</translation>
    </message>
    <message>
        <source>Upgrade PostgreSQL.</source>
        <translation>PostgreSQL をアップグレードしてください。</translation>
    </message>
    <message>
        <source>Vacuum the table, and check that autovacuum runs.</source>
        <translation>テーブルをバキュームし、autovacuum が動いているか確認してください。</translation>
    </message>
    <message>
        <source>read replicas are configured, but {nodes} had no connection to any</source>
        <translation>リードレプリカが設定されていますが、{nodes} からの接続がありませんでした</translation>
    </message>
    <message>
        <source>the nodes may open {1} connections at once, as after a failover</source>
        <translation>フェイルオーバー後などにノードが一度に {1} 接続を開く可能性があります</translation>
    </message>
    <message>
        <source>the posts table has {1} dead rows and was not vacuumed for {2} days</source>
        <translation>posts テーブルに不要行が {1} 行あり、{2} 日間バキュームされていません</translation>
    </message>
    <message>
        <source>{1} posts are searched in the database without a search replica</source>
        <translation>{1} 件の投稿を検索レプリカなしでデータベース検索しています</translation>
    </message>
    <message>
        <source>{oldPrimary} does not answer, so its last commits may be lost. Is {newPrimary} the most recent replica, and do you accept that?</source>
        <translation>{oldPrimary} が応答しないため、最後のコミットが失われる恐れがあります。{newPrimary} が最新のレプリカであり、これを受け入れますか？</translation>
    </message>
    <message>
        <source>Kubernetes has finished the change</source>
        <translation>Kubernetes が変更を完了している</translation>
    </message>
    <message>
        <source>The update job failed: {detail}</source>
        <translation>更新ジョブが失敗しました: {detail}</translation>
    </message>
    <message>
        <source>The image is {image}.</source>
        <translation>イメージは {image} です。</translation>
    </message>
    <message>
        <source>{node} fails: {detail}</source>
        <translation>{node} が失敗しています: {detail}</translation>
    </message>
    <message>
        <source>The rollout is paused, or has passed its deadline.</source>
        <translation>ロールアウトは一時停止中か、期限を過ぎています。</translation>
    </message>
    <message>
        <source>Kubernetes does not report the change as complete yet.</source>
        <translation>Kubernetes はまだ変更の完了を報告していません。</translation>
    </message>
    <message>
        <source>Pods up to date and ready: {done} of {wanted}. Other pods: {others}.</source>
        <translation>更新済みで準備完了の Pod: {wanted} 個中 {done} 個。その他の Pod: {others} 個。</translation>
    </message>
    <message>
        <source>There is no current answer from Kubernetes.</source>
        <translation>Kubernetes からの最新の応答がありません。</translation>
    </message>
    <message>
        <source>Pods left: {others}.</source>
        <translation>残りの Pod: {others} 個。</translation>
    </message>
    <message>
        <source>The update job&apos;s log ends with:</source>
        <translation>更新ジョブのログの末尾:</translation>
    </message>
    <message>
        <source>the Kubernetes API server cannot be reached</source>
        <translation>Kubernetes API サーバーに到達できません</translation>
    </message>
    <message>
        <source>the program kubectl is not installed, or not in the PATH</source>
        <translation>プログラム kubectl がインストールされていないか、PATH にありません</translation>
    </message>
    <message>
        <source>the program kubectl has ended</source>
        <translation>プログラム kubectl が終了しました</translation>
    </message>
    <message>
        <source>your kubeconfig cannot be read, or lacks this context</source>
        <translation>kubeconfig を読み取れないか、このコンテキストがありません</translation>
    </message>
    <message>
        <source>nobody has agreed yet to run kubectl for this API server</source>
        <translation>この API サーバーに対する kubectl の実行はまだ同意されていません</translation>
    </message>
    <message>
        <source>your Kubernetes login has expired or is refused</source>
        <translation>Kubernetes のログインが期限切れか、拒否されています</translation>
    </message>
    <message>
        <source>your Kubernetes login lacks a right</source>
        <translation>Kubernetes のログインに必要な権限がありません</translation>
    </message>
    <message>
        <source>Kubernetes refuses the request</source>
        <translation>Kubernetes がリクエストを拒否しています</translation>
    </message>
    <message>
        <source>the container {container} of {nodes} cannot start ({reason})</source>
        <translation>{nodes} のコンテナー {container} を起動できません ({reason})</translation>
    </message>
    <message>
        <source>the container {container} of {nodes} is in a crash loop, with exit status {exitCode}</source>
        <translation>{nodes} のコンテナー {container} が終了ステータス {exitCode} でクラッシュを繰り返しています</translation>
    </message>
    <message>
        <source>the container {container} of {nodes} was killed for lack of memory</source>
        <translation>{nodes} のコンテナー {container} がメモリ不足で強制終了されました</translation>
    </message>
    <message>
        <source>the image {image} cannot be pulled for {nodes}</source>
        <translation>{nodes} のイメージ {image} を取得できません</translation>
    </message>
    <message>
        <source>Kubernetes finds no machine for {nodes}</source>
        <translation>Kubernetes が {nodes} を配置できるマシンがありません</translation>
    </message>
    <message>
        <source>Kubernetes sends no users to {nodes} (not ready)</source>
        <translation>Kubernetes は {nodes} にユーザーを送っていません (準備未完了)</translation>
    </message>
    <message>
        <source>the workload is scaled to zero pods</source>
        <translation>ワークロードの Pod 数がゼロに設定されています</translation>
    </message>
    <message>
        <source>no pod in the namespace {namespace} matches {selector}</source>
        <translation>名前空間 {namespace} に {selector} と一致する Pod がありません</translation>
    </message>
    <message>
        <source>pods are missing: {ready} of {wanted} ready</source>
        <translation>Pod が不足しています: 準備完了は {wanted} 個中 {ready} 個です</translation>
    </message>
    <message>
        <source>the operator&apos;s update job failed</source>
        <translation>オペレーターの更新ジョブが失敗しました</translation>
    </message>
    <message>
        <source>the rollout has passed its progress deadline</source>
        <translation>ロールアウトが進行期限を過ぎました</translation>
    </message>
    <message>
        <source>Make this command work in your terminal. Rollcall uses the same kubectl and login, and tries again by itself.</source>
        <translation>このコマンドがターミナルで動くようにしてください。Rollcall は同じ kubectl とログインを使い、自動的に再試行します。</translation>
    </message>
    <message>
        <source>Agree in the window, or run rollcall trust with the cluster file.</source>
        <translation>ウィンドウで同意するか、クラスターファイルを指定して rollcall trust を実行してください。</translation>
    </message>
    <message>
        <source>Compare your rights with the Role on the Kubernetes page of the help.</source>
        <translation>ヘルプの Kubernetes ページにある Role と権限を比べてください。</translation>
    </message>
    <message>
        <source>Read why the container ended last time.</source>
        <translation>コンテナーが前回終了した理由を確認してください。</translation>
    </message>
    <message>
        <source>Look at the container&apos;s memory limit, and raise it where the workload is defined.</source>
        <translation>コンテナーのメモリ上限を確認し、ワークロードの定義で引き上げてください。</translation>
    </message>
    <message>
        <source>Compare the labels and counts with the cluster file.</source>
        <translation>ラベルと個数をクラスターファイルと比べてください。</translation>
    </message>
    <message>
        <source>Fix the cause or set the old version again. Kubernetes does not roll back by itself.</source>
        <translation>原因を修正するか、旧バージョンに戻してください。Kubernetes は自動ではロールバックしません。</translation>
    </message>
    <message>
        <source>Read the job&apos;s log. The schema may already have changed in part.</source>
        <translation>ジョブのログを確認してください。スキーマはすでに一部変更されている可能性があります。</translation>
    </message>
    <message>
        <source>After fixing the cause, delete the job so that the operator runs it again.</source>
        <translation>原因を修正したらジョブを削除し、オペレーターに再実行させてください。</translation>
    </message>
    <message>
        <source>Kubernetes cannot be read</source>
        <translation>Kubernetes を読み取れません</translation>
    </message>
    <message>
        <source>pods are missing</source>
        <translation>Pod が不足</translation>
    </message>
    <message>
        <source>rollout is stuck</source>
        <translation>ロールアウトが停滞</translation>
    </message>
    <message>
        <source>Read the pod&apos;s state and the events at the end.</source>
        <translation>Pod の状態と末尾のイベントを確認してください。</translation>
    </message>
    <message>
        <source>Read the end of the pod&apos;s log.</source>
        <translation>Pod のログの末尾を確認してください。</translation>
    </message>
    <message>
        <source>Delete the pod so that Kubernetes makes a new one. Its log is lost with it.</source>
        <translation>Pod を削除して Kubernetes に再作成させてください。ログも失われます。</translation>
    </message>
    <message>
        <source>Read the recent warnings of the namespace.</source>
        <translation>名前空間の最近の警告を確認してください。</translation>
    </message>
    <message>
        <source>your login of the kubectl context {name}</source>
        <translation>kubectl コンテキスト {name} のログイン情報</translation>
    </message>
    <message>
        <source>for the pods {value}</source>
        <translation>対象の Pod は {value}</translation>
    </message>
    <message>
        <source>Change the configuration with a short downtime</source>
        <translation>短い停止を伴う設定変更</translation>
    </message>
    <message>
        <source>Keep the old image for a few days</source>
        <translation>旧イメージを数日間保管する</translation>
    </message>
    <message>
        <source>Kubernetes follows the workload&apos;s strategy. With Recreate, users cannot work meanwhile. Logs vanish with their pods.</source>
        <translation>Kubernetes はワークロードの戦略に従います。Recreate の場合、その間ユーザーは利用できません。ログは Pod とともに消えます。</translation>
    </message>
    <message>
        <source>Pulling changes nothing yet, and later saves time while the node is away.</source>
        <translation>取得だけでは何も変わらず、ノードの停止時間を短縮できます。</translation>
    </message>
    <message>
        <source>Remove the container {service} and create it again with the tag {to} and the same volumes and options. Do not start it yet. With install.composeFiles in the cluster file, this step has commands.</source>
        <translation>コンテナー {service} を削除し、タグ {to} と同じボリューム、オプションで再作成してください。まだ起動しないでください。クラスターファイルに install.composeFiles があれば、この手順のコマンドが表示されます。</translation>
    </message>
    <message>
        <source>Replace all pods</source>
        <translation>すべての Pod を置き換える</translation>
    </message>
    <message>
        <source>Restart with a short downtime</source>
        <translation>短い停止を伴う再起動</translation>
    </message>
    <message>
        <source>Revert that commit.</source>
        <translation>そのコミットを取り消してください。</translation>
    </message>
    <message>
        <source>Set the version back to {from}. The schema stays as it is.</source>
        <translation>バージョンを {from} に戻してください。スキーマはそのままです。</translation>
    </message>
    <message>
        <source>Set the version to {to}</source>
        <translation>バージョンを {to} に設定する</translation>
    </message>
    <message>
        <source>Start the pods</source>
        <translation>Pod を起動する</translation>
    </message>
    <message>
        <source>Stop all pods</source>
        <translation>すべての Pod を停止する</translation>
    </message>
    <message>
        <source>The database schema moves as soon as the version is set, and nothing asks again. Logs vanish with their pods. If Helm manages this, set the version in its values too.</source>
        <translation>バージョンを設定すると、再確認なしにデータベーススキーマが変更されます。ログは Pod とともに消えます。Helm で管理している場合は、その値にもバージョンを設定してください。</translation>
    </message>
    <message>
        <source>The image with the tag {to}. If it is missing, make the Compose files take the tag from MATTERMOST_IMAGE_TAG in .env.</source>
        <translation>タグ {to} のイメージ。表示されない場合は、Compose ファイルが .env の MATTERMOST_IMAGE_TAG からタグを取るようにしてください。</translation>
    </message>
    <message>
        <source>The new container exists and is stopped.</source>
        <translation>新しいコンテナーが存在し、停止しています。</translation>
    </message>
    <message>
        <source>The new image can stay.</source>
        <translation>新しいイメージは残して構いません。</translation>
    </message>
    <message>
        <source>The next start makes a new container from this image. The volumes stay.</source>
        <translation>次の起動でこのイメージから新しいコンテナーが作られます。ボリュームは残ります。</translation>
    </message>
    <message>
        <source>Upgrade to {to} on Kubernetes</source>
        <translation>Kubernetes 上で {to} にアップグレードする</translation>
    </message>
    <message>
        <source>Users cannot work until it runs again.</source>
        <translation>再び起動するまでユーザーは利用できません。</translation>
    </message>
    <message>
        <source>Watch the pods for a while</source>
        <translation>しばらく Pod を監視する</translation>
    </message>
    <message>
        <source>You need it and the dump to go back.</source>
        <translation>元に戻すには、これとダンプが必要です。</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: image: {repository}:{to}</source>
        <translation>手動の変更は {manager} が元に戻します。次の行をコミットすると Rollcall が監視します: image: {repository}:{to}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: replicas: 0</source>
        <translation>手動の変更は {manager} が元に戻します。次の行をコミットすると Rollcall が監視します: replicas: 0</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: replicas: {replicas}</source>
        <translation>手動の変更は {manager} が元に戻します。次の行をコミットすると Rollcall が監視します: replicas: {replicas}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line, and Rollcall watches: version: {to}</source>
        <translation>手動の変更は {manager} が元に戻します。次の行をコミットすると Rollcall が監視します: version: {to}</translation>
    </message>
    <message>
        <source>{server} is {size} behind the replica {newest}. Fail over to {newest} instead.</source>
        <translation>{server} はレプリカ {newest} より {size} 遅れています。代わりに {newest} へフェイルオーバーしてください。</translation>
    </message>
    <message>
        <source>{server} and {primary} are both primaries. Stop {server} now: what is written to it will be lost.</source>
        <translation>{server} と {primary} の両方がプライマリです。今すぐ {server} を停止してください。そこに書き込まれた内容は失われます。</translation>
    </message>
    <message>
        <source>lag is unknown without the primary</source>
        <translation>プライマリがないため遅延は不明</translation>
    </message>
    <message>
        <source>add it to database.servers</source>
        <translation>database.servers に追加してください</translation>
    </message>
    <message>
        <source>The change is held up: {detail}</source>
        <translation>変更が進んでいません: {detail}</translation>
    </message>
    <message>
        <source>The update job, which migrates the database, has not finished.</source>
        <translation>データベースを移行する更新ジョブはまだ完了していません。</translation>
    </message>
    <message>
        <source>the change of the pods is held up</source>
        <translation>Pod の変更が進んでいません</translation>
    </message>
    <message>
        <source>nginx refused its configuration</source>
        <translation>nginx が設定を拒否しました</translation>
    </message>
    <message>
        <source>See where the service leads.
No endpoints: its selector matches no ready pod; the pods&apos; addresses: check the service and port that the ingress names.</source>
        <translation>Service の転送先を確認してください。
エンドポイントなし: セレクターに一致する準備済みの Pod がありません。Pod のアドレス: Ingress が指す Service とポートを確認してください。</translation>
    </message>
    <message>
        <source>planned work on the pods is under way</source>
        <translation>Pod で計画作業を実施中です</translation>
    </message>
    <message>
        <source>Correct what the line names, until nginx -t accepts it. A running nginx keeps its old configuration; a stopped one cannot start.</source>
        <translation>nginx -t が通るまで、その行が示す箇所を修正してください。稼働中の nginx は以前の設定を使い続け、停止中の nginx は起動できません。</translation>
    </message>
    <message>
        <source>jobs run on the job server {name}</source>
        <translation>ジョブはジョブサーバー {name} で実行されます</translation>
    </message>
    <message>
        <source>the job server {name} has no ready pod</source>
        <translation>ジョブサーバー {name} に準備完了の Pod がありません</translation>
    </message>
    <message>
        <source>the guide leaves out other workloads that run Mattermost: {names}; stop and upgrade them yourself if they use the same database</source>
        <translation>Mattermost を実行する次のワークロードはガイドの対象外です: {names}。同じデータベースを使っている場合は、手動で停止してアップグレードしてください</translation>
    </message>
    <message>
        <source>no other Deployment of this installation was found</source>
        <translation>このインストールの Deployment はほかに見つかりませんでした</translation>
    </message>
    <message>
        <source>the job server {name} runs {image}, but the pods run {wanted}</source>
        <translation>ジョブサーバー {name} は {image} で動作していますが、Pod は {wanted} です</translation>
    </message>
    <message>
        <source>the job server {name} has the same version as the pods</source>
        <translation>ジョブサーバー {name} のバージョンは Pod と同じです</translation>
    </message>
    <message>
        <source>the operator reports the installation as stable</source>
        <translation>Operator はインストールを stable と報告しています</translation>
    </message>
    <message>
        <source>the operator does not report the installation as stable, so the guide judges by the Deployment and its pods alone</source>
        <translation>Operator がインストールを stable と報告していないため、ガイドは Deployment とその Pod だけで判断します</translation>
    </message>
    <message>
        <source>If no change is under way, read the operator&apos;s log. It may not find the Ingress by its labels, or the load balancer may have no address.</source>
        <translation>変更中でなければ、Operator のログを確認してください。ラベルで Ingress を見つけられないか、ロードバランサーにアドレスがない可能性があります。</translation>
    </message>
    <message>
        <source>{server} is a primary, but its commits wait for a synchronous replica. Connect one, or run this there to do without one for now: {command}</source>
        <translation>{server} はプライマリですが、コミットが同期レプリカを待っています。レプリカを接続するか、当面は同期レプリカなしで動かすためにそのサーバーで次を実行してください: {command}</translation>
    </message>
    <message>
        <source>synchronous_standby_names is empty on {server}.</source>
        <translation>{server} の synchronous_standby_names は空です。</translation>
    </message>
    <message>
        <source>synchronous_standby_names is set on {server}, and no commit waits for a missing replica.</source>
        <translation>{server} の synchronous_standby_names は設定済みで、不在のレプリカを待つコミットはありません。</translation>
    </message>
    <message>
        <source>Users keep being served</source>
        <translation>ユーザーへのサービスが継続する</translation>
    </message>
    <message>
        <source>{server} replicates synchronously</source>
        <translation>{server} が同期レプリケーション中</translation>
    </message>
    <message>
        <source>All new connections through the proxy reached {node}, and none reached {nodes}. That is normal only if the proxy keeps each client on one node (ip_hash).</source>
        <translation>プロキシ経由の新しい接続はすべて{node}に届き、{nodes}には届きませんでした。これが正常なのは、プロキシがクライアントを1つのノードに固定している場合（ip_hash）だけです。</translation>
    </message>
    <message>
        <source>The proxy leads to {node}.</source>
        <translation>プロキシは{node}に振り分けています。</translation>
    </message>
    <message>
        <source>The proxy keeps this computer on {node}, and too few requests were counted to tell where it sends users.</source>
        <translation>プロキシはこのコンピューターを{node}に固定しています。リクエストが少ないため、ユーザーの振り分け先は判断できません。</translation>
    </message>
    <message>
        <source>The job server {name} still has the image {image}.</source>
        <translation>ジョブサーバー {name} のイメージはまだ {image} です。</translation>
    </message>
    <message>
        <source>The new pods of the job server {name} are not ready.</source>
        <translation>ジョブサーバー {name} の新しい Pod は準備ができていません。</translation>
    </message>
    <message>
        <source>The selector does not find exactly one Deployment or StatefulSet.</source>
        <translation>セレクターに一致する Deployment または StatefulSet が 1 つに定まりません。</translation>
    </message>
    <message>
        <source>The job server {name} is still running.</source>
        <translation>ジョブサーバー {name} はまだ動作しています。</translation>
    </message>
    <message>
        <source>The operator does not report the installation as stable yet.</source>
        <translation>Operator はまだインストールを stable と報告していません。</translation>
    </message>
    <message>
        <source>The operator reports the installation as stable.</source>
        <translation>Operator はインストールを stable と報告しています。</translation>
    </message>
    <message>
        <source>What blocks it</source>
        <translation>実行できない理由</translation>
    </message>
    <message>
        <source>Another procedure is running on this cluster. Finish or abort it in its window or terminal first.</source>
        <translation>このクラスターでは別の手順を実行中です。先にそのウィンドウまたはターミナルで完了または中止してください。</translation>
    </message>
    <message>
        <source>“{title}” is already running on this cluster. Finish or abort it in its window or terminal, or close that first.</source>
        <translation>このクラスターでは「{title}」をすでに実行中です。そのウィンドウまたはターミナルで完了または中止するか、先にそれを閉じてください。</translation>
    </message>
    <message>
        <source>“{title}” was interrupted and has left this cluster half changed. Finish or abort it first.</source>
        <translation>「{title}」が中断され、このクラスターは変更途中のままです。先に完了または中止してください。</translation>
    </message>
    <message>
        <source>To resume it:</source>
        <translation>再開するには:</translation>
    </message>
    <message>
        <source>To abort it:</source>
        <translation>中止するには:</translation>
    </message>
    <message>
        <source>No incident began while the guide was watching.</source>
        <translation>ガイドの監視中に発生したインシデントはありません。</translation>
    </message>
    <message>
        <source>Put another node back into the proxy before you take this one out.</source>
        <translation>このノードを外す前に、別のノードをプロキシに戻してください。</translation>
    </message>
    <message>
        <source>Requests through the proxy are failing.</source>
        <translation>プロキシ経由のリクエストが失敗しています。</translation>
    </message>
    <message>
        <source>Check the proxy and the nodes that should serve.</source>
        <translation>プロキシと、サービスを担うはずのノードを確認してください。</translation>
    </message>
    <message>
        <source>Requests through the proxy began to fail after the last change. Undo it now.</source>
        <translation>直前の変更の後、プロキシ経由のリクエストが失敗し始めました。すぐに元に戻してください。</translation>
    </message>
    <message>
        <source>Requests through the proxy are failing. If you have run this step, undo it now.</source>
        <translation>プロキシ経由のリクエストが失敗しています。このステップを実行済みの場合は、すぐに元に戻してください。</translation>
    </message>
    <message>
        <source>reads on the replica {nodes} have waited {waitedSeconds} for a lock that was taken on the primary</source>
        <translation>レプリカ {nodes} の読み取りが、プライマリで取得されたロックを {waitedSeconds} 待っています</translation>
    </message>
    <message>
        <source>a background process ({process}) has blocked statements on {nodes} for {waitedSeconds}</source>
        <translation>バックグラウンドプロセス ({process}) が {nodes} で文を {waitedSeconds} ブロックしています</translation>
    </message>
    <message>
        <source>statements on {nodes} have waited {waitedSeconds} for a lock</source>
        <translation>{nodes} の文がロックを {waitedSeconds} 待っています</translation>
    </message>
    <message>
        <source>session {pid} ({session}) has had a transaction open for {transactionSeconds} and has blocked other statements on {nodes} for at least {waitedSeconds}</source>
        <translation>セッション {pid} ({session}) のトランザクションが {transactionSeconds} 続いており、{nodes} で他の文を少なくとも {waitedSeconds} ブロックしています</translation>
    </message>
    <message>
        <source>See which table is locked. Do not end the replay process that holds the lock: that stops the replica.</source>
        <translation>どのテーブルがロックされているかを確認します。ロックを保持している再生プロセスは終了しないでください。レプリカが停止します。</translation>
    </message>
    <message>
        <source>On the primary, look in pg_locks for the session with an AccessExclusiveLock on that table. If there is none, the replica is behind and has yet to replay the end of that transaction.</source>
        <translation>プライマリの pg_locks で、そのテーブルの AccessExclusiveLock を持つセッションを探します。見つからなければ、レプリカが遅れており、そのトランザクションの終了をまだ再生していません。</translation>
    </message>
    <message>
        <source>See what the process is doing, and let it finish. If the waiting statement is a schema change, cancel that and repeat it later.</source>
        <translation>プロセスの処理内容を確認し、完了を待ちます。待機中の文がスキーマ変更であれば、それを取り消して後でやり直します。</translation>
    </message>
    <message>
        <source>Follow blocked_by to a session that has no row of its own. That one holds up the others.</source>
        <translation>blocked_by をたどり、自身の行がないセッションを探します。それが他を待たせています。</translation>
    </message>
    <message>
        <source>End it, unless it is one of PostgreSQL&apos;s own processes, such as autovacuum or a walsender. Then vacuum. At about two billion, PostgreSQL refuses writes.</source>
        <translation>autovacuum や walsender など PostgreSQL 自身のプロセスでなければ、それを終了します。その後バキュームします。約 20 億で PostgreSQL は書き込みを拒否します。</translation>
    </message>
    <message>
        <source>Continue the rollback. Until it is done, requests may behave differently from node to node.</source>
        <translation>ロールバックを続けてください。完了するまでは、ノードによってリクエストの動作が異なる場合があります。</translation>
    </message>
    <message>
        <source>the rollback from {from} to {to} is in progress, and the nodes run both</source>
        <translation>{from}から{to}へのロールバック中で、両バージョンが混在しています</translation>
    </message>
    <message>
        <source>rollback in progress</source>
        <translation>ロールバック中</translation>
    </message>
    <message>
        <source>the upgrade has stalled</source>
        <translation>アップグレードが停滞しています</translation>
    </message>
    <message>
        <source>a rollback is under way</source>
        <translation>ロールバック中です</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is stopped for the rollback</source>
        <translation>
            <numerusform>{nodes}はロールバックのため停止中です</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} is being rolled back</source>
        <translation>
            <numerusform>{nodes}はロールバック中です</numerusform>
        </translation>
    </message>
    <message>
        <source>the rollback has stalled</source>
        <translation>ロールバックが停滞しています</translation>
    </message>
    <message>
        <source>the planned work has stalled</source>
        <translation>計画作業が停滞しています</translation>
    </message>
    <message>
        <source>A variable in the container&apos;s environment overrides the configuration. If there is one for {keys}, the command names it and opens .env. Change it there, or in the Compose file if that has the value.</source>
        <translation>コンテナーの環境変数は設定より優先されます。{keys}に対応する変数があれば、コマンドがその名前を表示して .env を開きます。そこで変更するか、値が Compose ファイルにある場合はそちらで変更してください。</translation>
    </message>
    <message>
        <source>Change the variables that override these settings</source>
        <translation>これらの設定を上書きする変数を変更する</translation>
    </message>
    <message>
        <source>Does the proxy send users to {serving}?</source>
        <translation>プロキシはユーザーを{serving}に振り分けていますか？</translation>
    </message>
    <message>
        <source>If the first command fails without output, too few of the listed replicas stream from {newPrimary}. It then changes nothing, because commits would hang.</source>
        <translation>最初のコマンドが出力なしで失敗した場合、{newPrimary} からストリーミングしているリスト内のレプリカが足りません。コミットが止まってしまうため、その場合は何も変更されません。</translation>
    </message>
    <message>
        <source>Is every variable that it named changed or removed?</source>
        <translation>表示された変数をすべて変更または削除しましたか？</translation>
    </message>
    <message>
        <source>No output if no variable overrides them.</source>
        <translation>上書きする変数がなければ、何も出力されません。</translation>
    </message>
    <message>
        <source>Put the old .env back on {nodes}. Undo changes to a Compose file by hand first.</source>
        <translation>{nodes}の .env を元に戻します。Compose ファイルの変更は先に手動で戻してください。</translation>
    </message>
    <message>
        <source>Restore synchronous replication</source>
        <translation>同期レプリケーションを復元する</translation>
    </message>
    <message>
        <source>The target and its port, which are saved for putting it back. If there is none or more than one, nothing is taken out: correct proxyName, or add the port as in i-0abc,Port=8065. These commands are untried: they follow AWS&apos;s reference.</source>
        <translation>ターゲットとそのポートが表示され、戻すときのために保存されます。該当がないか複数ある場合は何も外されません。proxyName を修正するか、i-0abc,Port=8065 のようにポートを追加してください。これらのコマンドは AWS のリファレンスに基づくもので、未検証です。</translation>
    </message>
    <message>
        <source>Until now, a crash of {newPrimary} could lose commits. PostgreSQL recognises a synchronous replica by its application_name, and {oldPrimary} now streams as {oldSlot}. The setting becomes: {standbyNames}</source>
        <translation>現状では、{newPrimary} がクラッシュするとコミットが失われるおそれがあります。PostgreSQL は同期レプリカを application_name で識別し、{oldPrimary} は現在 {oldSlot} としてストリーミングしています。設定は次のようになります: {standbyNames}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit these lines, and Rollcall watches: replicas: {replicas} and, under jobServer, dedicatedJobServer: true</source>
        <translation>手動の変更は {manager} が元に戻します。次の行をコミットすると Rollcall が監視します: replicas: {replicas} と、jobServer の下の dedicatedJobServer: true</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit these lines, and Rollcall watches: replicas: {replicas} for {workload}, and replicas: {jobReplicas} for {jobServer}</source>
        <translation>手動の変更は {manager} が元に戻します。次の行をコミットすると Rollcall が監視します: {workload} は replicas: {replicas}、{jobServer} は replicas: {jobReplicas}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line for both {workload} and {jobServer}, and Rollcall watches: image: {repository}:{to}</source>
        <translation>手動の変更は {manager} が元に戻します。{workload} と {jobServer} の両方で次の行をコミットすると Rollcall が監視します: image: {repository}:{to}</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. Commit this line for both {workload} and {jobServer}, and Rollcall watches: replicas: 0</source>
        <translation>手動の変更は {manager} が元に戻します。{workload} と {jobServer} の両方で次の行をコミットすると Rollcall が監視します: replicas: 0</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. If the resource has size, remove it, because it overrides replicas. Commit these lines, and Rollcall watches: replicas: 0 and, under jobServer, dedicatedJobServer: false</source>
        <translation>手動の変更は {manager} が元に戻します。リソースに size がある場合は、replicas より優先されるため削除してください。次の行をコミットすると Rollcall が監視します: replicas: 0 と、jobServer の下の dedicatedJobServer: false</translation>
    </message>
    <message>
        <source>{manager} would revert a change by hand. If the resource has size, remove it, because it overrides replicas. Commit this line, and Rollcall watches: replicas: 0</source>
        <translation>手動の変更は {manager} が元に戻します。リソースに size がある場合は、replicas より優先されるため削除してください。次の行をコミットすると Rollcall が監視します: replicas: 0</translation>
    </message>
    <message>
        <source>{program} on {nodes}</source>
        <translation>{nodes}の{program}</translation>
    </message>
    <message>
        <source>{count} starts of {nodes} never finished</source>
        <translation>{nodes}の起動が{count}回、完了しませんでした</translation>
    </message>
    <message>
        <source>the start of {nodes} did not finish</source>
        <translation>{nodes}の起動が完了しませんでした</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} exited after an error</source>
        <translation>
            <numerusform>{nodes}はエラーの後に終了しました</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} crashed</source>
        <translation>
            <numerusform>{nodes}がクラッシュしました</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} ended without shutting down, as if killed</source>
        <translation>
            <numerusform>{nodes}は強制終了されたかのように、シャットダウン処理なしで終了しました</numerusform>
        </translation>
    </message>
    <message>
        <source>{nodes} started again and again</source>
        <translation>{nodes}が起動を繰り返しました</translation>
    </message>
    <message>
        <source>a component failed on {nodes}</source>
        <translation>{nodes}でコンポーネントに障害が発生しました</translation>
    </message>
    <message>
        <source>Update the plugin {plugin}, or disable it in the System Console.</source>
        <translation>プラグイン {plugin} を更新するか、システムコンソールで無効にしてください。</translation>
    </message>
    <message>
        <source>Find out what the last step waits for. If it is a plugin, start without that plugin. If it is a migration, let it finish: raise the start timeout or the startup probe&apos;s limit.</source>
        <translation>最後のステップが何を待っているか調べてください。プラグインであれば、そのプラグインなしで起動します。マイグレーションであれば、起動タイムアウトやスタートアッププローブの上限を延ばして完了させます。</translation>
    </message>
    <message>
        <source>If no lock is involved, the query itself is slow: run ANALYZE, above all after an upgrade or a restore, and check the query&apos;s plan for a missing index.</source>
        <translation>ロックが関係していなければ、クエリ自体が低速です。特にアップグレードや復元の後は ANALYZE を実行し、実行計画でインデックスの不足を確認してください。</translation>
    </message>
    <message>
        <source>Back up the database and fix what the error names. Start no other node of the new version until the migration has succeeded.</source>
        <translation>データベースをバックアップし、エラーの原因を解消してください。マイグレーションが成功するまで、新バージョンの他のノードは起動しないでください。</translation>
    </message>
    <message>
        <source>database refused writes</source>
        <translation>データベースが書き込みを拒否</translation>
    </message>
    <message>
        <source>the last step was: {step}</source>
        <translation>最後のステップ: {step}</translation>
    </message>
    <message>
        <source>this warning began at the same time: {warning}</source>
        <translation>同じ時期に次の警告が出始めました: {warning}</translation>
    </message>
    <message>
        <source>it began after the version changed from {versionBefore} to {versionAfter}</source>
        <translation>バージョンが{versionBefore}から{versionAfter}に変わった後に始まりました</translation>
    </message>
    <message>
        <source>earlier: {brief}</source>
        <translation>以前: {brief}</translation>
    </message>
    <message>
        <source>Add the CA of the other side&apos;s certificate to this node&apos;s trust store, and restart the server.</source>
        <translation>接続先の証明書の CA をこのノードのトラストストアに追加し、サーバーを再起動してください。</translation>
    </message>
    <message>
        <source>Allow {logClient} in pg_hba.conf and reload PostgreSQL. If a hostssl line already does, turn on TLS for the connection.</source>
        <translation>pg_hba.conf で {logClient} を許可し、PostgreSQL をリロードしてください。hostssl の行ですでに許可されている場合は、接続で TLS を有効にしてください。</translation>
    </message>
    <message>
        <source>Another version wrote this data. Run that version again, and follow its upgrade procedure.</source>
        <translation>このデータは別のバージョンで書き込まれています。そのバージョンで起動し直し、アップグレード手順に従ってください。</translation>
    </message>
    <message>
        <source>Bring that replica back, or take it out of gitlab_rails[&apos;db_load_balancing&apos;] in gitlab.rb and reconfigure.</source>
        <translation>そのレプリカを復旧するか、gitlab.rb の gitlab_rails[&apos;db_load_balancing&apos;] から外して reconfigure を実行してください。</translation>
    </message>
    <message>
        <source>Check that the database user {logUser} exists, may log in this way, and has the password that the server&apos;s configuration holds.</source>
        <translation>データベースユーザー {logUser} が存在し、この方法でログインでき、パスワードがサーバーの設定と一致していることを確認してください。</translation>
    </message>
    <message>
        <source>Check that {logPeer} sends its whole certificate chain. If its CA is private, add that CA to this node&apos;s trust store and restart the server.</source>
        <translation>{logPeer} が証明書チェーン全体を送信していることを確認してください。プライベート CA の場合は、このノードのトラストストアに追加してサーバーを再起動してください。</translation>
    </message>
    <message>
        <source>Check the owner and permissions of {logPath} and of the folders above it. The service&apos;s user needs access, also on a mounted volume.</source>
        <translation>{logPath} とその上位フォルダーの所有者と権限を確認してください。マウントしたボリューム上でも、サービスのユーザーがアクセスできる必要があります。</translation>
    </message>
    <message>
        <source>Connect by a name that the certificate lists, or issue a certificate for the name in use.</source>
        <translation>証明書に記載された名前で接続するか、使用中の名前で証明書を発行してください。</translation>
    </message>
    <message>
        <source>Create the missing extension in the product&apos;s database as a superuser.</source>
        <translation>不足している拡張機能を、スーパーユーザーで製品のデータベースに作成してください。</translation>
    </message>
    <message>
        <source>Free up space on the disk that holds {logPath}, or enlarge it.</source>
        <translation>{logPath} があるディスクの空き容量を増やすか、ディスクを拡張してください。</translation>
    </message>
    <message>
        <source>Grant the server&apos;s database user USAGE and CREATE on the schema {logSchema}, or make it the owner. Since PostgreSQL 15, privileges on the database are not enough.</source>
        <translation>サーバーのデータベースユーザーにスキーマ {logSchema} の USAGE と CREATE を付与するか、所有者にしてください。PostgreSQL 15 以降は、データベースへの権限だけでは足りません。</translation>
    </message>
    <message>
        <source>Grant the server&apos;s database user the missing privilege.</source>
        <translation>サーバーのデータベースユーザーに、不足している権限を付与してください。</translation>
    </message>
    <message>
        <source>Import the CA of the other side&apos;s certificate into repository/resources/security/client-truststore.jks, and restart the server.</source>
        <translation>接続先の証明書の CA を repository/resources/security/client-truststore.jks にインポートし、サーバーを再起動してください。</translation>
    </message>
    <message>
        <source>Install the package with the extension {logExtension} on the database server, then create the extension in the product&apos;s database as a superuser.</source>
        <translation>拡張機能 {logExtension} を含むパッケージをデータベースサーバーにインストールし、スーパーユーザーで製品のデータベースに拡張機能を作成してください。</translation>
    </message>
    <message>
        <source>Nothing accepted connections on {logAddress}. Start the service that belongs there, or correct the address in the configuration. In a container, localhost is the container itself.</source>
        <translation>{logAddress} で接続を受け付けるものがありませんでした。該当するサービスを起動するか、設定のアドレスを修正してください。コンテナ内の localhost はそのコンテナ自身を指します。</translation>
    </message>
    <message>
        <source>Nothing was listening on {logAddress}, the traffic manager&apos;s port. Start the traffic manager, or correct its address under apim.throttling in deployment.toml.</source>
        <translation>Traffic Manager のポートである {logAddress} で待ち受けているものがありませんでした。Traffic Manager を起動するか、deployment.toml の apim.throttling でアドレスを修正してください。</translation>
    </message>
    <message>
        <source>Ports below 1024 need the capability CAP_NET_BIND_SERVICE, which an upgrade removes from the program. Grant it again, or use a higher port.</source>
        <translation>1024 未満のポートには CAP_NET_BIND_SERVICE ケーパビリティが必要ですが、アップグレードするとプログラムから失われます。再度付与するか、より大きいポート番号を使ってください。</translation>
    </message>
    <message>
        <source>Put the CA of the other side&apos;s certificate into /etc/gitlab/trusted-certs, and reconfigure.</source>
        <translation>接続先の証明書の CA を /etc/gitlab/trusted-certs に置き、reconfigure を実行してください。</translation>
    </message>
    <message>
        <source>Raise the service&apos;s limit on open files. If it reaches the new limit too, it leaks files or connections.</source>
        <translation>サービスが開けるファイル数の上限を引き上げてください。新しい上限にも達する場合は、ファイルまたは接続がリークしています。</translation>
    </message>
    <message>
        <source>Renew the other side&apos;s certificate. If it is still valid, check its chain and this node&apos;s clock.</source>
        <translation>接続先の証明書を更新してください。まだ有効な場合は、証明書チェーンとこのノードの時刻を確認してください。</translation>
    </message>
    <message>
        <source>Run PostgreSQL {logOldVersion} on this data directory again. To move to {logNewVersion}, dump and restore the data, or use pg_upgrade.</source>
        <translation>このデータディレクトリは PostgreSQL {logOldVersion} で起動し直してください。{logNewVersion} へ移行するには、ダンプとリストアを行うか、pg_upgrade を使います。</translation>
    </message>
    <message>
        <source>See which process has port {logPort}. Stop it, or move one of the two to another port.</source>
        <translation>ポート {logPort} を使用しているプロセスを確認してください。そのプロセスを停止するか、どちらかのポートを変更してください。</translation>
    </message>
    <message>
        <source>See which processes are listening. An earlier instance of the server may still be running.</source>
        <translation>待ち受け中のプロセスを確認してください。以前のサーバーのインスタンスがまだ動いている可能性があります。</translation>
    </message>
    <message>
        <source>The name {logHost} did not resolve. Correct it in the configuration or in DNS. A container&apos;s name resolves only while it runs, and only in its own network.</source>
        <translation>名前 {logHost} を解決できませんでした。設定または DNS を修正してください。コンテナ名は、そのコンテナの実行中に同じネットワーク内でのみ解決されます。</translation>
    </message>
    <message>
        <source>The other side refused the login. Check the user and the password or key in the server&apos;s configuration, and whether that account is locked or has expired.</source>
        <translation>接続先がログインを拒否しました。サーバー設定のユーザーとパスワードまたはキー、およびアカウントのロックや期限切れを確認してください。</translation>
    </message>
    <message>
        <source>This is most likely a bug. Keep the stack trace, search the vendor&apos;s issues for its first function, and upgrade to a version with the fix or report it.</source>
        <translation>プログラムの不具合である可能性が高いです。スタックトレースを保存し、その最初の関数名でベンダーの課題を検索して、修正済みのバージョンに更新するか、不具合を報告してください。</translation>
    </message>
    <message>
        <source>a database replica was marked offline</source>
        <translation>データベースのレプリカがオフラインと判定されました</translation>
    </message>
    <message>
        <source>{logAddress} did not answer. Check that the address is right, that its machine is up, and that no firewall drops the packets.</source>
        <translation>{logAddress} から応答がありませんでした。アドレスが正しいこと、マシンが稼働していること、ファイアウォールがパケットを破棄していないことを確認してください。</translation>
    </message>
    <message>
        <source>{nodes} restarted</source>
        <translation>{nodes} が再起動しました</translation>
    </message>
    <message>
        <source>{nodes}: version {from} became {to}</source>
        <translation>{nodes}: バージョンが {from} から {to} に変わりました</translation>
    </message>
    <message>
        <source>{nodes}: {keys} changed</source>
        <translation>{nodes}: {keys} が変更されました</translation>
    </message>
    <message>
        <source>{nodes}: configuration changed</source>
        <translation>{nodes}: 設定が変更されました</translation>
    </message>
    <message>
        <source>{nodes}: plugin {plugin} {to} was installed</source>
        <translation>{nodes}: プラグイン {plugin} {to} がインストールされました</translation>
    </message>
    <message>
        <source>{nodes}: plugin {plugin} was removed</source>
        <translation>{nodes}: プラグイン {plugin} が削除されました</translation>
    </message>
    <message>
        <source>{nodes}: plugin {plugin} went from {from} to {to}</source>
        <translation>{nodes}: プラグイン {plugin} が {from} から {to} に変わりました</translation>
    </message>
    <message>
        <source>The guide reached the step that drains {nodes}</source>
        <translation>ガイドが {nodes} をプロキシから外すステップに進みました</translation>
    </message>
    <message>
        <source>The guide began its work on {nodes}</source>
        <translation>ガイドが {nodes} の作業を開始しました</translation>
    </message>
    <message>
        <source>Failover: {nodes} became the primary</source>
        <translation>フェイルオーバー: {nodes} がプライマリになりました</translation>
    </message>
    <message>
        <source>{nodes}: {to} replaced {from}</source>
        <translation>{nodes}: {from} が {to} に置き換わりました</translation>
    </message>
    <message>
        <source>Fix what the evidence points to. If the cause is still unclear, collect a bundle before you restart anything.</source>
        <translation>根拠が示す箇所を修正します。原因が不明な場合は、再起動の前にバンドルを収集します。</translation>
    </message>
    <message>
        <source>no statement on {node} has waited over a second for a lock</source>
        <translation>{node}に1秒を超えてロックを待つ文はありません</translation>
    </message>
    <message>
        <source>blocked statements on {node}: at least {count}</source>
        <translation>{node}でブロックされている文: {count}件以上</translation>
    </message>
    <message>
        <source>the client with the most connections to {node} is {client}, with {count}</source>
        <translation>{node}への接続が最も多いクライアントは{client}で、{count}件です</translation>
    </message>
    <message>
        <source>locks and connections were not checked: the status of {node} is unknown</source>
        <translation>ロックと接続は未確認です: {node}の状態が不明です</translation>
    </message>
    <message>
        <source>locks and connections were not checked: that needs database.servers and database.login in the cluster file</source>
        <translation>ロックと接続は未確認です: クラスターファイルにdatabase.serversとdatabase.loginが必要です</translation>
    </message>
    <message>
        <source>{peer} has {count} there</source>
        <translation>{peer}では同じ箇所に{count}個あります</translation>
    </message>
    <message>
        <source>{peer} has none there</source>
        <translation>{peer}では同じ箇所にありません</translation>
    </message>
    <message>
        <source>to see where the goroutines of {nodes} wait, set metrics.port in the cluster file to the port that serves /debug/pprof</source>
        <translation>{nodes}のgoroutineの待機箇所を見るには、クラスターファイルのmetrics.portに/debug/pprofを提供するポートを設定してください</translation>
    </message>
    <message>
        <source>no goroutine dump came from /debug/pprof on the metrics port of {nodes} ({reason})</source>
        <translation>{nodes}のメトリクスポートの/debug/pprofからgoroutineダンプを取得できませんでした（{reason}）</translation>
    </message>
    <message>
        <source>no group of goroutines stands out on {nodes}</source>
        <translation>{nodes}に目立つgoroutineのグループはありません</translation>
    </message>
    <message>
        <source>the port</source>
        <translation>ポート</translation>
    </message>
    <message>
        <source>disk space</source>
        <translation>ディスク容量</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>サービス</translation>
    </message>
    <message>
        <source>the mount</source>
        <translation>マウント</translation>
    </message>
    <message>
        <source>the folder&apos;s owner</source>
        <translation>フォルダーの所有者</translation>
    </message>
    <message>
        <source>environment variables</source>
        <translation>環境変数</translation>
    </message>
    <message>
        <source>Kubernetes events</source>
        <translation>Kubernetesのイベント</translation>
    </message>
    <message>
        <source>not checked on {node}: {subjects} ({reason})</source>
        <translation>{node}で未確認: {subjects}（{reason}）</translation>
    </message>
    <message>
        <source>no result</source>
        <translation>結果なし</translation>
    </message>
    <message>
        <source>rules.investigate is off</source>
        <translation>rules.investigateが無効です</translation>
    </message>
    <message>
        <source>run rollcall trust to allow it</source>
        <translation>rollcall trustで許可できます</translation>
    </message>
    <message>
        <source>give the node ssh in the cluster file to allow it</source>
        <translation>クラスターファイルでノードにsshを設定すると確認できます</translation>
    </message>
    <message>
        <source>no other program has port {port} on {node}</source>
        <translation>{node}のポート{port}を使用する他のプログラムはありません</translation>
    </message>
    <message>
        <source>process {pid} ({program}) listens on port {port} of {node}</source>
        <translation>プロセス{pid}（{program}）が{node}のポート{port}で待ち受けています</translation>
    </message>
    <message>
        <source>Unless {program} is meant to stand in front of the server, move it to another port and start the server.</source>
        <translation>{program}を意図して前段に置いたのでなければ、別のポートに移してサーバーを起動します。</translation>
    </message>
    <message>
        <source>the service on {node} is running (automatic restarts: {restarts})</source>
        <translation>{node}のサービスは稼働中です（自動再起動: {restarts}回）</translation>
    </message>
    <message>
        <source>the service on {node} is in the state {state} (exit status: {status}, automatic restarts: {restarts})</source>
        <translation>{node}のサービスの状態は{state}です（終了ステータス: {status}、自動再起動: {restarts}回）</translation>
    </message>
    <message>
        <source>the disk of {path} on {node} is {share} full</source>
        <translation>{node}の{path}のディスク使用率は{share}です</translation>
    </message>
    <message>
        <source>Free space or inodes on the disk of {path} on {node}, or enlarge it.</source>
        <translation>{node}の{path}のディスクで容量やinodeを空けるか、ディスクを拡張します。</translation>
    </message>
    <message>
        <source>the kernel of {node} logged no out-of-memory kill in the last 30 minutes</source>
        <translation>{node}のカーネルに、過去30分間のメモリ不足による強制終了の記録はありません</translation>
    </message>
    <message>
        <source>the kernel of {node} recently killed {program} for lack of memory</source>
        <translation>{node}のカーネルが最近、メモリ不足で{program}を強制終了しました</translation>
    </message>
    <message>
        <source>the file system of {path} on {node} is {type}</source>
        <translation>{node}の{path}のファイルシステムは{type}です</translation>
    </message>
    <message>
        <source>the folder {path} on {node} is mounted read-only</source>
        <translation>{node}のフォルダー{path}は読み取り専用でマウントされています</translation>
    </message>
    <message>
        <source>the folder {path} on {node} belongs to {owner} ({mode})</source>
        <translation>{node}のフォルダー{path}の所有者は{owner}です（{mode}）</translation>
    </message>
    <message>
        <source>the environment of {node} sets none of the differing settings</source>
        <translation>差異のある設定は{node}の環境変数では指定されていません</translation>
    </message>
    <message>
        <source>the environment of {node} sets {variables}</source>
        <translation>{node}の環境で{variables}が設定されています</translation>
    </message>
    <message>
        <source>Correct or remove {variables} in the service&apos;s environment, which overrides the configuration. Then restart {node}.</source>
        <translation>設定より優先されるサービスの環境変数{variables}を修正または削除し、{node}を再起動します。</translation>
    </message>
    <message>
        <source>Kubernetes has no warning about {node}</source>
        <translation>{node}に関するKubernetesの警告はありません</translation>
    </message>
    <message>
        <source>the latest Kubernetes warning about {node}: {warning}</source>
        <translation>{node}に関するKubernetesの最新の警告: {warning}</translation>
    </message>
    <message>
        <source>ClusterDiscovery was not checked: that needs a database.login that may read it</source>
        <translation>ClusterDiscoveryは未確認です: 読み取り権限のあるdatabase.loginが必要です</translation>
    </message>
    <message>
        <source>no row of ClusterDiscovery has a known address of {node} ({hosts})</source>
        <translation>ClusterDiscoveryに{node}の既知のアドレスを持つ行がありません（{hosts}）</translation>
    </message>
    <message>
        <source>{node} has stopped renewing its row in ClusterDiscovery</source>
        <translation>{node}はClusterDiscoveryの行を更新しなくなりました</translation>
    </message>
    <message>
        <source>{node} announces itself in ClusterDiscovery as {host}</source>
        <translation>{node}はClusterDiscoveryに{host}として登録されています</translation>
    </message>
    <message>
        <source>{node} logged: {words}</source>
        <translation>{node}のログ: {words}</translation>
    </message>
    <message>
        <source>no cause was recognised at the end of the log of {node}</source>
        <translation>{node}のログの末尾に原因は見つかりませんでした</translation>
    </message>
    <message>
        <source>the log of {node} could not be read</source>
        <translation>{node}のログを読み取れませんでした</translation>
    </message>
    <message>
        <source>the log of {node} was not read: the token or login may not read logs</source>
        <translation>{node}のログは未確認です: トークンまたはアカウントに読み取り権限がありません</translation>
    </message>
    <message>
        <source>the log of {node} was not read: that needs agreed ssh access</source>
        <translation>{node}のログは未確認です: 同意済みのsshアクセスが必要です</translation>
    </message>
    <message>
        <source>the requests that fail most on {node}: {endpoints}</source>
        <translation>{node}で失敗が多いリクエスト: {endpoints}</translation>
    </message>
    <message>
        <source>requests that take over a second on {node}: {endpoints}</source>
        <translation>{node}で1秒を超えるリクエスト: {endpoints}</translation>
    </message>
    <message>
        <source>WebSockets account for about {share} of the goroutines of {node}</source>
        <translation>{node}のgoroutineの約{share}はWebSocketによるものです</translation>
    </message>
    <message>
        <source>this computer cannot reach the gossip port of {node}</source>
        <translation>このコンピューターから{node}のゴシップポートに到達できません</translation>
    </message>
    <message>
        <source>the gossip port of {node} answers this computer over TCP</source>
        <translation>{node}のゴシップポートはこのコンピューターにTCPで応答しています</translation>
    </message>
    <message>
        <source>Some users do not see new messages: test messages are lost.</source>
        <translation>一部のユーザーに新着メッセージが届きません。テストメッセージが失われています。</translation>
    </message>
    <message>
        <source>Users get no live updates: WebSockets are refused.</source>
        <translation>WebSocket が拒否されるため、ユーザーの画面がリアルタイムに更新されません。</translation>
    </message>
    <message>
        <source>Some users get no live updates: their node refuses WebSockets.</source>
        <translation>ノードが WebSocket を拒否するため、一部のユーザーの画面がリアルタイムに更新されません。</translation>
    </message>
    <message>
        <source>New messages reach users late.</source>
        <translation>新着メッセージがユーザーに遅れて届いています。</translation>
    </message>
    <message>
        <source>Some users reach a server that is not in the cluster.</source>
        <translation>一部のユーザーがクラスター外のサーバーに接続されています。</translation>
    </message>
    <message>
        <source>The impact on users is unknown: nothing is being checked.</source>
        <translation>チェックが行われていないため、ユーザーへの影響は不明です。</translation>
    </message>
    <message>
        <source>Nobody is served: no node is running.</source>
        <translation>稼働中のノードがなく、誰も利用できません。</translation>
    </message>
    <message>
        <source>{share} of test requests to the users&apos; address fail.</source>
        <translation>公開アドレスへのテストリクエストの {share} が失敗しています。</translation>
    </message>
    <message>
        <source>The users&apos; address does not answer from this computer.</source>
        <translation>このコンピューターからは公開アドレスの応答がありません。</translation>
    </message>
    <message>
        <source>The impact on users is unknown: too few requests were seen for a rate.</source>
        <translation>リクエストが少なく失敗率を算出できないため、ユーザーへの影響は不明です。</translation>
    </message>
    <message>
        <source>The impact on users is unknown: not every node reports its requests.</source>
        <translation>リクエスト数を取得できないノードがあるため、ユーザーへの影響は不明です。</translation>
    </message>
    <message>
        <source>{failed} of the last {count} requests failed, too few to tell the impact on users.</source>
        <translation>直近 {count} 件のリクエストのうち {failed} 件が失敗しましたが、影響を判断するには少なすぎます。</translation>
    </message>
    <message>
        <source>No rise in failed requests was seen, but users may still be affected.</source>
        <translation>失敗したリクエストの増加は見られませんが、ユーザーに影響が出ている可能性はあります。</translation>
    </message>
    <message>
        <source>Users are being served: {failed} of the last {count} requests failed.</source>
        <translation>サービスは利用できています。直近 {count} 件のリクエストのうち失敗は {failed} 件です。</translation>
    </message>
    <message>
        <source>Users are being served: test messages arrive on every node.</source>
        <translation>サービスは利用できています。テストメッセージはすべてのノードに届いています。</translation>
    </message>
    <message>
        <source>The other nodes accept it. If {node} uses another database (SqlSettings.DataSource), take it out of the proxy. Otherwise restart it.</source>
        <translation>他のノードは受け付けています。{node}が別のデータベース（SqlSettings.DataSource）を使っていればプロキシから切り離し、そうでなければ再起動します。</translation>
    </message>
    <message>
        <source>Create a new token with the scope read_user, and store it where the cluster file expects it.</source>
        <translation>スコープread_userのトークンを作成し、クラスターファイルが指定する場所に保存します。</translation>
    </message>
    <message>
        <source>Give the token&apos;s user the Viewer role (system_read_only_admin) in the System Console, under Delegated Granular Administration. If it has that role, restore the role&apos;s permissions.</source>
        <translation>System ConsoleのDelegated Granular Administrationで、トークンのユーザーにViewerロール（system_read_only_admin）を付与します。付与済みならロールの権限を元に戻します。</translation>
    </message>
    <message>
        <source>Renew the certificate, and reload the server that presents it.</source>
        <translation>証明書を更新し、それを提示するサーバーをリロードします。</translation>
    </message>
    <message>
        <source>Give {node} the same configuration as the other nodes. With a token that may read it, Rollcall names the settings that differ.</source>
        <translation>{node}の設定を他のノードと揃えます。設定を読めるトークンがあれば、Rollcallが差異を示します。</translation>
    </message>
    <message>
        <source>Choose the right value of each differing setting, and set it on all nodes.</source>
        <translation>差異のある設定ごとに正しい値を選び、全ノードに設定します。</translation>
    </message>
    <message>
        <source>Make the secrets in {config} equal on all nodes: DataSource, AtRestEncryptKey, PublicLinkSalt, the S3 key and the mail password.</source>
        <translation>{config}のシークレット（DataSource、AtRestEncryptKey、PublicLinkSalt、S3キー、メールのパスワード）を全ノードで揃えます。</translation>
    </message>
    <message>
        <source>Give {node} the same configuration and licence as the other nodes.</source>
        <translation>{node}の設定とライセンスを他のノードと揃えます。</translation>
    </message>
    <message>
        <source>session {pid} on {nodes} holds a lock on {table}</source>
        <translation>{nodes}のセッション{pid}が{table}のロックを保持しています</translation>
    </message>
    <message>
        <source>Lower the clients&apos; pool sizes, or raise max_connections and restart the servers, replicas first.</source>
        <translation>クライアントのプールを小さくするか、max_connectionsを増やしてレプリカから順に再起動します。</translation>
    </message>
    <message>
        <source>End session {pid}, unless it is a migration or a dump that should finish. This rolls its transaction back.</source>
        <translation>完了させるべきマイグレーションやダンプでなければ、セッション{pid}を終了します。トランザクションはロールバックされます。</translation>
    </message>
    <message>
        <source>Find the oldest session. If none is old, look in pg_replication_slots and pg_prepared_xacts.</source>
        <translation>最も古いセッションを探します。古いものがなければpg_replication_slotsとpg_prepared_xactsを確認します。</translation>
    </message>
    <message>
        <source>If the port is open and the member lists agree, restart the node that receives nothing. Its users reconnect elsewhere.</source>
        <translation>ポートが開いていてメンバーリストも一致していれば、受信できないノードを再起動します。ユーザーは他のノードに再接続します。</translation>
    </message>
    <message>
        <source>Allow UDP as well as TCP on port {gossipPort}, between all nodes and in both directions.</source>
        <translation>全ノード間の双方向で、ポート{gossipPort}のTCPとUDPを許可します。</translation>
    </message>
    <message>
        <source>If the port is open for TCP and UDP, restart {node} so that it joins again. Its users reconnect elsewhere.</source>
        <translation>ポートがTCPとUDPで開いていれば、{node}を再起動して再参加させます。ユーザーは他のノードに再接続します。</translation>
    </message>
    <message>
        <source>{share} of requests fail, on all nodes</source>
        <translation>すべてのノードでリクエストの {share} が失敗しています</translation>
    </message>
    <message>
        <source>{share} of requests fail on {nodes}</source>
        <translation>{nodes} でリクエストの {share} が失敗しています</translation>
    </message>
    <message>
        <source>{nodes} has {goroutines} goroutines, rising by {perMinute} a minute (the others about {median})</source>
        <translation>{nodes}のgoroutineは{goroutines}個で、毎分{perMinute}個増えています（他は約{median}個）</translation>
    </message>
    <message>
        <source>{waiting} threads are stuck</source>
        <translation>{waiting}個のスレッドが滞留</translation>
    </message>
    <message>
        <source>{waiting} goroutines are stuck</source>
        <translation>{waiting}個のgoroutineが滞留</translation>
    </message>
    <message>
        <source>If the node only has more users than before, raise the goroutine threshold.</source>
        <translation>ノードのユーザーが増えただけであれば、goroutineのしきい値を上げてください。</translation>
    </message>
    <message>
        <source>Restore the service that these threads wait for. If they wait for each other, restart the server and send the dump to the vendor.</source>
        <translation>これらのスレッドが待っているサービスを復旧してください。互いを待っている場合は、サーバーを再起動し、ダンプをベンダーに送ってください。</translation>
    </message>
    <message>
        <source>Set MetricsSettings.Enable, restart the node, and let this computer reach {metrics}. Without a licence for metrics, only goroutines are counted.</source>
        <translation>MetricsSettings.Enableを有効にしてノードを再起動し、このコンピューターから{metrics}に接続できるようにします。メトリクスのライセンスがない場合はgoroutine数のみ取得します。</translation>
    </message>
    <message>
        <source>requests fail</source>
        <translation>リクエストが失敗</translation>
    </message>
    <message>
        <source>Correct SqlSettings.DataSource in {config}, or admit this node in the database&apos;s pg_hba.conf.</source>
        <translation>{config}のSqlSettings.DataSourceを修正するか、データベースのpg_hba.confでこのノードを許可します。</translation>
    </message>
    <message>
        <source>Behind a proxy, set RateLimitSettings.VaryByHeader to the header with the real address, or all users share one limit. Otherwise raise PerSec.</source>
        <translation>プロキシ配下では、全員が1つの制限を共有しないよう、RateLimitSettings.VaryByHeaderに実アドレスのヘッダーを指定します。それ以外はPerSecを増やします。</translation>
    </message>
    <message>
        <source>A few slow clients do no harm. If many users miss messages, restart the node or add another.</source>
        <translation>少数の遅いクライアントは問題ありません。多くのユーザーにメッセージが届かない場合は、ノードを再起動するか追加します。</translation>
    </message>
    <message>
        <source>Update the plugin that the log names, or disable it in the System Console.</source>
        <translation>ログに示されたプラグインを更新するか、System Consoleで無効にします。</translation>
    </message>
    <message>
        <source>Correct the mail server under System Console &gt; Environment &gt; SMTP, and test the connection there.</source>
        <translation>System Console &gt; Environment &gt; SMTP でメールサーバーを修正し、接続をテストします。</translation>
    </message>
    <message>
        <source>A single server needs no cluster. For several, install a licence that covers clustering, set ClusterSettings.Enable on each node, and restart it.</source>
        <translation>サーバーが1台ならクラスターは不要です。複数台なら対応ライセンスを導入し、各ノードでClusterSettings.Enableを有効にして再起動します。</translation>
    </message>
    <message>
        <source>Install a licence that covers clustering, and restart the nodes one after the other.</source>
        <translation>クラスター対応のライセンスを導入し、ノードを1台ずつ再起動します。</translation>
    </message>
    <message>
        <source>Make ServiceSettings.SiteURL the address that people use, and let any proxy in front of {node} pass on the Upgrade and Connection headers.</source>
        <translation>ServiceSettings.SiteURLをユーザーが使うアドレスにし、{node}の前段のプロキシでUpgradeとConnectionヘッダーを転送します。</translation>
    </message>
    <message>
        <source>If people use {origin}, set ServiceSettings.SiteURL to it, or add it to AllowCorsFrom. If it is only an internal address, put the public one into publicUrl.</source>
        <translation>ユーザーが{origin}を使うなら、ServiceSettings.SiteURLに設定するかAllowCorsFromに追加します。内部専用なら、publicUrlに公開アドレスを設定します。</translation>
    </message>
    <message>
        <source>Save its log, and open the file in Rollcall, which looks for the cause and hides secrets.</source>
        <translation>ログを保存してRollcallで開きます。シークレットを隠したうえで原因を探します。</translation>
    </message>
    <message>
        <source>Start the server, unless it was stopped on purpose.</source>
        <translation>意図的に停止したのでなければ、サーバーを起動します。</translation>
    </message>
    <message>
        <source>End {holder}, or move it to another port. Ending it loses its unsaved work and cuts off its clients.</source>
        <translation>{holder}を終了するか、別のポートに移します。終了すると未保存の作業は失われ、クライアントは切断されます。</translation>
    </message>
    <message>
        <source>Give the server more memory, or raise the limit of its service or container.</source>
        <translation>サーバーのメモリを増やすか、サービスやコンテナの上限を引き上げます。</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy until its file store is mounted, has space, and is writable for {serviceUser}.</source>
        <translation>ファイルストアがマウントされ、空きがあり、{serviceUser}が書き込めるようになるまで、{node}をプロキシから切り離します。</translation>
    </message>
    <message>
        <source>In ClusterSettings, set Enable on all nodes, with the same ClusterName, GossipPort and encryption. Then restart them; to change the encryption, stop them all first.</source>
        <translation>全ノードのClusterSettingsでEnableを有効にし、ClusterName、GossipPort、暗号化を揃えて再起動します。暗号化を変更する場合は、先に全ノードを停止します。</translation>
    </message>
    <message>
        <source>Collect a bundle before any restart: it keeps the full goroutine dump, which a restart destroys.</source>
        <translation>再起動の前にバンドルを収集してください。再起動で失われるgoroutineの完全なダンプが保存されます。</translation>
    </message>
    <message>
        <source>{nodes} cannot start: {holder} has its port</source>
        <translation>{nodes}は起動できません: {holder}がポートを使用しています</translation>
    </message>
    <message>
        <source>jobs of type {types}</source>
        <translation>種類が {types} のジョブ</translation>
    </message>
    <message>
        <source>{waiting} of {total} goroutines on {nodes} are {doing}, in {function}</source>
        <translation>{nodes}のgoroutine {total}個中{waiting}個が{function}にあります（{doing}）</translation>
    </message>
    <message>
        <source>the threads {threads} on {nodes} are in a deadlock</source>
        <translation>{nodes}のスレッド{threads}がデッドロックしています</translation>
    </message>
    <message>
        <source>{waiting} of {total} threads on {nodes} are {doing}, in {function}</source>
        <translation>{nodes}のスレッド{total}個中{waiting}個が{function}にあります（{doing}）</translation>
    </message>
    <message>
        <source>{waiting} goroutines on {nodes} are {doing}, in {function} ({before} earlier)</source>
        <translation>{nodes}のgoroutine {waiting}個が{function}にあります（{doing}、以前は{before}個）</translation>
    </message>
    <message>
        <source>A stuck hub does not recover without a restart. Send the dump to the vendor.</source>
        <translation>停止したハブは再起動しないと回復しません。ダンプをベンダーに送ってください。</translation>
    </message>
    <message>
        <source>Disable the plugins that use this hook, one at a time, until the goroutines drop. The stacks name the hook, but not the plugin.</source>
        <translation>goroutineが減るまで、このフックを使うプラグインを1つずつ無効にしてください。スタックからフックは分かりますが、プラグインは分かりません。</translation>
    </message>
    <message>
        <source>End the lock or the slow queries that hold the connections. Enlarge the pool only if the database has capacity to spare.</source>
        <translation>接続を占有しているロックや遅いクエリを終了してください。プールの拡大は、データベースに余裕がある場合に限ってください。</translation>
    </message>
    <message>
        <source>End the lock or the slow query in the database. With a database login in the cluster file, Rollcall names the PostgreSQL session.</source>
        <translation>データベースのロックや遅いクエリを終了してください。クラスターファイルにデータベースのログイン情報があれば、RollcallがPostgreSQLのセッションを特定します。</translation>
    </message>
    <message>
        <source>Find the client that leaves its connections open, or set an idle timeout on the server.</source>
        <translation>接続を開いたままにしているクライアントを探すか、サーバーにアイドルタイムアウトを設定してください。</translation>
    </message>
    <message>
        <source>Restore the file store: its mount or its S3 endpoint is slow or hangs.</source>
        <translation>ファイルストアを復旧してください。マウントまたはS3エンドポイントが遅いか、応答していません。</translation>
    </message>
    <message>
        <source>Restore the mail server, or turn off email notifications until it is back.</source>
        <translation>メールサーバーを復旧するか、復旧するまでメール通知を無効にしてください。</translation>
    </message>
    <message>
        <source>Restore the service that this function calls, or turn off the integration that uses it.</source>
        <translation>この関数が呼び出すサービスを復旧するか、それを使う連携を無効にしてください。</translation>
    </message>
    <message>
        <source>accompanying a request or a query</source>
        <translation>リクエストまたはクエリに付随</translation>
    </message>
    <message>
        <source>serving WebSockets</source>
        <translation>WebSocketを処理中</translation>
    </message>
    <message>
        <source>sleeping</source>
        <translation>スリープ中</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>待機中</translation>
    </message>
    <message>
        <source>waiting for HTTP clients to send</source>
        <translation>HTTPクライアントの送信待ち</translation>
    </message>
    <message>
        <source>waiting for a free database connection</source>
        <translation>データベース接続の空き待ち</translation>
    </message>
    <message>
        <source>waiting for a lock</source>
        <translation>ロック待ち</translation>
    </message>
    <message>
        <source>waiting for a plugin to answer</source>
        <translation>プラグインの応答待ち</translation>
    </message>
    <message>
        <source>waiting for an outgoing HTTP request</source>
        <translation>外部へのHTTPリクエスト待ち</translation>
    </message>
    <message>
        <source>waiting for input or output</source>
        <translation>入出力待ち</translation>
    </message>
    <message>
        <source>waiting for the WebSocket hub</source>
        <translation>WebSocketハブ待ち</translation>
    </message>
    <message>
        <source>waiting for the database to answer</source>
        <translation>データベースの応答待ち</translation>
    </message>
    <message>
        <source>waiting for the file store</source>
        <translation>ファイルストア待ち</translation>
    </message>
    <message>
        <source>waiting for the mail server</source>
        <translation>メールサーバー待ち</translation>
    </message>
    <message>
        <source>waiting for work</source>
        <translation>タスク待ち</translation>
    </message>
    <message>
        <source>waiting on a channel</source>
        <translation>チャネル待ち</translation>
    </message>
    <message>
        <source>waiting to connect to another server</source>
        <translation>他のサーバーへの接続待ち</translation>
    </message>
    <message>
        <source>Users get errors: {failed} of the last {count} requests failed.</source>
        <translation>ユーザーにエラーが出ています。直近 {count} 件のリクエストのうち {failed} 件が失敗しました。</translation>
    </message>
    <message>
        <source>Requests have failed; the next readings will show whether they still do.</source>
        <translation>リクエストが失敗しました。続いているかどうかは次の計測でわかります。</translation>
    </message>
    <message>
        <source>On {node}, give the plugins folder to {serviceUser}, and make sure that it is not mounted with noexec.</source>
        <translation>{node} でプラグインフォルダーの所有者を {serviceUser} にし、noexec でマウントされていないことを確認してください。</translation>
    </message>
    <message>
        <source>session {pid} blocks statements</source>
        <translation>セッション {pid} がステートメントをブロック</translation>
    </message>
    <message>
        <source>If it began with a change, undo that change. While users get errors from {node}, take it out of the proxy.</source>
        <translation>変更がきっかけなら、その変更を元に戻してください。{node} がユーザーにエラーを返す間は、プロキシから外してください。</translation>
    </message>
    <message>
        <source>If it began with a change, undo that change. Otherwise suspect what the nodes share: the database, the file store or a plugin.</source>
        <translation>変更がきっかけなら、その変更を元に戻してください。そうでなければ、ノードが共有するデータベース、ファイルストア、プラグインを疑ってください。</translation>
    </message>
    <message>
        <source>{nodes} cannot start: another program has port {logPort}</source>
        <translation>{nodes} を起動できません: 別のプログラムがポート {logPort} を使用しています</translation>
    </message>
    <message>
        <source>between two dumps of {nodes}, those in {function} rose from {before} to {waiting}</source>
        <translation>{nodes}の2回のダンプの間に、{function}で待機する数が{before}個から{waiting}個に増えました</translation>
    </message>
    <message>
        <source>two dumps of {nodes} in a row show them in {function}</source>
        <translation>{nodes}のダンプで2回続けて{function}で待機しています</translation>
    </message>
    <message>
        <source>enable them on the server and open their port, where Go&apos;s pprof also serves goroutine dumps</source>
        <translation>サーバーで有効にしてポートを開放。Goのpprofも同じポートでgoroutineダンプを提供</translation>
    </message>
    <message>
        <source>Set the variable {secret} before Rollcall starts.</source>
        <translation>Rollcallの起動前に変数{secret}を設定してください。</translation>
    </message>
    <message>
        <source>Enter the value of {secret} in the window, under File &gt; Secrets.</source>
        <translation>ウィンドウの「ファイル &gt; シークレット」で{secret}の値を入力してください。</translation>
    </message>
    <message>
        <source>Check that the keychain is running and unlocked, and that Rollcall may read it.</source>
        <translation>キーチェーンが起動してロック解除されており、Rollcallから読み取れることを確認してください。</translation>
    </message>
    <message>
        <source>Restart a single server</source>
        <translation>サーバーを 1 台だけ再起動する</translation>
    </message>
    <message>
        <source>these parts of the database&apos;s status cannot be read: {parts}</source>
        <translation>データベースの状態のうち、次の部分を読み取れません: {parts}</translation>
    </message>
    <message>
        <source>The update job is done, but sidecars keep it from ending: {detail}</source>
        <translation>更新ジョブの処理は完了しましたが、サイドカーのため終了できません: {detail}</translation>
    </message>
    <message>
        <source>{node} is waiting for its init container {name}.</source>
        <translation>{node} は Init コンテナー {name} を待っています。</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>ステップ</translation>
    </message>
    <message>
        <source>the consumer of the replication slot {name} is connected, but holds back {size} of WAL on {nodes}</source>
        <translation>レプリケーションスロット {name} のコンシューマーは接続中ですが、{nodes} で {size} の WAL を滞留させています</translation>
    </message>
    <message>
        <source>replication slot retains WAL</source>
        <translation>レプリケーションスロットが WAL を保持</translation>
    </message>
    <message>
        <source>Find the consumer and see why it confirms nothing. If its tables rarely change, turn on its heartbeat.</source>
        <translation>コンシューマーを特定し、受信確認を返さない理由を調べてください。対象テーブルの更新が少ない場合は、ハートビートを有効にしてください。</translation>
    </message>
    <message>
        <source>the pods&apos; WebSockets are not checked</source>
        <translation>Pod の WebSocket は未確認です</translation>
    </message>
    <message>
        <source>the init container {container} of {nodes} has not finished</source>
        <translation>{nodes} の Init コンテナー {container} が完了していません</translation>
    </message>
    <message>
        <source>sidecars keep the operator&apos;s update job from ending</source>
        <translation>サイドカーのため、オペレーターの更新ジョブが終了できません</translation>
    </message>
    <message>
        <source>Read what the init container is waiting for.</source>
        <translation>Init コンテナーが何を待っているか確認してください。</translation>
    </message>
    <message>
        <source>Stop the sidecars in the job&apos;s pod, or keep them out of the job. The migration itself is done.</source>
        <translation>ジョブの Pod のサイドカーを停止するか、ジョブから除外してください。マイグレーション自体は完了しています。</translation>
    </message>
    <message>
        <source>To check them, run Rollcall where kubectl reaches the API server without a proxy, with the Role from the help.</source>
        <translation>確認するには、kubectl がプロキシなしで API サーバーに接続できる場所で、ヘルプの Role を使って Rollcall を実行してください。</translation>
    </message>
    <message>
        <source>some parts cannot be read</source>
        <translation>一部を読み取れません</translation>
    </message>
    <message>
        <source>the unit of the replica lag is unknown</source>
        <translation>レプリカ遅延の単位が不明です</translation>
    </message>
    <message>
        <source>add database.lagUnit to the cluster file</source>
        <translation>クラスターファイルに database.lagUnit を追加してください</translation>
    </message>
    <message>
        <source>%1 is not a kubeconfig</source>
        <translation>%1 は kubeconfig ではありません</translation>
    </message>
    <message>
        <source>%1 is not valid YAML at line %2</source>
        <translation>%1 の %2 行目は正しい YAML ではありません</translation>
    </message>
    <message>
        <source>there is no context %1 in %2</source>
        <translation>%2 にコンテキスト %1 がありません</translation>
    </message>
    <message>
        <source>the context %1 names no cluster with a server</source>
        <translation>コンテキスト %1 にサーバーのあるクラスターが指定されていません</translation>
    </message>
    <message>
        <source>the secret address of the alert channel ({kind})</source>
        <translation>アラートチャンネル ({kind}) の非公開アドレス</translation>
    </message>
    <message>
        <source>Are failovers of this database done by hand? If Patroni, repmgr, an operator or a cloud service manages it, abort and use that system&apos;s switchover.</source>
        <translation>このデータベースのフェイルオーバーは手動で行っていますか？Patroni、repmgr、オペレーター、クラウドサービスが管理している場合は、中止してそのシステムのスイッチオーバーを使ってください。</translation>
    </message>
    <message>
        <source>Try the port from here.
0: it is open, and a busy pooler may be keeping Rollcall waiting; 1 or 124: allow this computer in the server&apos;s firewall and listen_addresses, or set a jump host.</source>
        <translation>このコンピューターからポートを試します。
0: ポートは開いています。混雑したプーラーで待たされている可能性があります。1 または 124: サーバーのファイアウォールと listen_addresses でこのコンピューターを許可するか、踏み台ホストを設定します。</translation>
    </message>
    <message>
        <source>parts that cannot be read: {parts}</source>
        <translation>読み取れない部分: {parts}</translation>
    </message>
    <message>
        <source>Failover: {nodes} now leads to a new primary</source>
        <translation>フェイルオーバー: {nodes} の接続先が新しいプライマリになりました</translation>
    </message>
    <message>
        <source>{step} Then look at {nodes} in the same way.</source>
        <translation>{step}その後、{nodes} も同じように確認してください。</translation>
    </message>
    <message>
        <source>If no primary comes back, fail over with {manager}. Do not promote a replica by hand.</source>
        <translation>プライマリが復旧しない場合は、{manager} でフェイルオーバーしてください。レプリカを手動で昇格させないでください。</translation>
    </message>
    <message>
        <source>See in {manager} whether the server is restarting, failing over or out of storage.</source>
        <translation>サーバーが再起動中、フェイルオーバー中、またはストレージ不足でないか、{manager} で確認してください。</translation>
    </message>
    <message>
        <source>{step} Use the tools of {manager} for this.</source>
        <translation>{step}これには {manager} のツールを使ってください。</translation>
    </message>
    <message>
        <source>{step} Replace ADMIN with the database&apos;s admin user.</source>
        <translation>{step}ADMIN はデータベースの管理者ユーザーに置き換えてください。</translation>
    </message>
    <message>
        <source>{step} Replace HOST and ADMIN with the database&apos;s address and admin user.</source>
        <translation>{step}HOST と ADMIN は、データベースのアドレスと管理者ユーザーに置き換えてください。</translation>
    </message>
    <message>
        <source>the check of {nodes} did not finish in time</source>
        <translation>{nodes} のチェックが時間内に完了しませんでした</translation>
    </message>
    <message>
        <source>The readable settings differ only in each node&apos;s own addresses and folders. Secrets cannot be compared.</source>
        <translation>読み取れる設定の違いは、各ノード固有のアドレスとフォルダーだけです。シークレットは比較できません。</translation>
    </message>
    <message>
        <source>The service on {node} is masked, so it could not be started again. Unmask it first: sudo systemctl unmask {service}</source>
        <translation>{node}のサービスはマスクされているため、停止すると起動できません。先にマスクを解除してください: sudo systemctl unmask {service}</translation>
    </message>
    <message>
        <source>systemd cannot load the unit {service} on {node} ({state}), so it could not be started again. Repair the unit first.</source>
        <translation>systemdが{node}のユニット{service}を読み込めないため（{state}）、停止すると起動できません。先にユニットを修復してください。</translation>
    </message>
    <message>
        <source>There will be downtime, because the nodes must not differ in {setting}. All users are cut off until the first node is back.</source>
        <translation>{setting}は全ノードで一致している必要があるため、サービスが停止します。最初のノードが復帰するまで、全ユーザーの接続が切断されます。</translation>
    </message>
    <message>
        <source>There will be downtime: for a part of this procedure, all users are cut off.</source>
        <translation>サービスが停止します。この手順の途中で、全ユーザーの接続が切断されます。</translation>
    </message>
    <message>
        <source>Clients see {settings}, so users&apos; apps may reload until all nodes have the change.</source>
        <translation>{settings}はクライアントに渡されるため、全ノードに変更が反映されるまで、ユーザーのアプリが再読み込みされることがあります。</translation>
    </message>
    <message>
        <source>{node} gets the configuration of {source}, and keeps its own name and addresses. Which settings differ cannot be seen from outside.</source>
        <translation>{node}に{source}の設定を適用します。固有の名前とアドレスは維持されます。どの設定が異なるかは外部から確認できません。</translation>
    </message>
    <message>
        <source>{node} gets the configuration of {source}, and keeps its own name and addresses. They differ in {settings}.</source>
        <translation>{node}に{source}の設定を適用します。固有の名前とアドレスは維持されます。異なる設定は{settings}です。</translation>
    </message>
    <message>
        <source>The command did not run, because the disk of {host} is full.</source>
        <translation>{host}のディスクに空きがないため、コマンドは実行されませんでした。</translation>
    </message>
    <message>
        <source>The command did not run on {host}.</source>
        <translation>{host}でコマンドは実行されませんでした。</translation>
    </message>
    <message>
        <source>Compare the nodes&apos; settings. A variable in the service&apos;s environment overrides the file; after changing one, restart the node.</source>
        <translation>ノードの設定を比較してください。サービスの環境変数はファイルより優先されます。変数を変更したら、ノードを再起動してください。</translation>
    </message>
    <message>
        <source>A variable in the environment overrides the configuration. The commands name each one with its file and line, but not its value. Correct it there on {nodes}, without restarting. After editing a unit, run sudo systemctl daemon-reload.</source>
        <translation>環境変数は設定より優先されます。コマンドは各変数の名前、ファイル、行を表示し、値は表示しません。{nodes}の該当箇所を、再起動せずに修正してください。ユニットを編集した後は、sudo systemctl daemon-reloadを実行してください。</translation>
    </message>
    <message>
        <source>Change settings that are read only at startup, one server after the other</source>
        <translation>起動時にのみ読み込まれる設定を1台ずつ変更</translation>
    </message>
    <message>
        <source>Delete the prepared file on {nodes}.</source>
        <translation>{nodes}で準備したファイルを削除します。</translation>
    </message>
    <message>
        <source>Give one server the configuration of its peers</source>
        <translation>1台のサーバーの設定を他のサーバーに合わせる</translation>
    </message>
    <message>
        <source>Look for variables that override the configuration</source>
        <translation>設定を上書きする変数を探す</translation>
    </message>
    <message>
        <source>No output if there is none. A line with /proc means that the running server has the variable.</source>
        <translation>該当する変数がなければ出力はありません。/procを含む行は、実行中のサーバーにその変数が設定されていることを示します。</translation>
    </message>
    <message>
        <source>Prepare the new file for {nodes}</source>
        <translation>{nodes}の新しいファイルを準備</translation>
    </message>
    <message>
        <source>Put the new file in place on {nodes}</source>
        <translation>{nodes}に新しいファイルを配置</translation>
    </message>
    <message>
        <source>Put the old file back on {nodes} and restart Mattermost there. Users are cut off meanwhile.</source>
        <translation>{nodes}のファイルを元に戻し、Mattermostを再起動します。その間、ユーザーの接続は切断されます。</translation>
    </message>
    <message>
        <source>The names of the settings that change. If {source} cannot log in to {nodes}, copy its file to ~/mattermost-peer.json yourself and run the rest.</source>
        <translation>変更される設定の名前が表示されます。{source}から{nodes}にログインできない場合は、ファイルを手動で~/mattermost-peer.jsonにコピーし、残りを実行してください。</translation>
    </message>
    <message>
        <source>The settings come from {source}. The node keeps its own name and addresses, and nothing takes effect yet.</source>
        <translation>設定は{source}から取得します。ノード固有の名前とアドレスは維持され、この時点では何も反映されません。</translation>
    </message>
    <message>
        <source>These settings are read only at startup: {keys}. Users are cut off until the server is back and the proxy uses it again.</source>
        <translation>次の設定項目は起動時にのみ読み込まれます: {keys}。サーバーが復帰してプロキシが転送を再開するまで、ユーザーの接続は切断されます。</translation>
    </message>
    <message>
        <source>Users are already being served by {serving}.</source>
        <translation>すでに{serving}がユーザーに応答しています。</translation>
    </message>
    <message>
        <source>Wait for {nodes}</source>
        <translation>{nodes}を待機</translation>
    </message>
    <message>
        <source>Was no variable named, or is each one now as it should be on {nodes}?</source>
        <translation>変数は表示されませんでしたか。または、{nodes}ですべて正しい値になっていますか？</translation>
    </message>
    <message>
        <source>Each node keeps its own name and addresses.</source>
        <translation>各ノードの名前とアドレスは、ノードごとに固有のままにします。</translation>
    </message>
    <message>
        <source>{peer} has changed to the configuration that {nodes} had already.</source>
        <translation>{peer} の設定が、{nodes} の既存の設定と同じになりました。</translation>
    </message>
    <message>
        <source>nginx drops idle WebSockets, because proxy_read_timeout is only {seconds} s</source>
        <translation>proxy_read_timeout が {seconds} 秒しかないため、nginx がアイドル状態の WebSocket を切断します</translation>
    </message>
    <message>
        <source>nginx keeps idle WebSockets open for {seconds} s</source>
        <translation>nginx はアイドル状態の WebSocket を {seconds} 秒間維持します</translation>
    </message>
    <message>
        <source>Set proxy_read_timeout to 600s in the location for WebSockets, then reload nginx.</source>
        <translation>WebSocket 用の location で proxy_read_timeout を 600s に設定し、nginx を再読み込みしてください。</translation>
    </message>
    <message>
        <source>locks were not checked: that needs database.name in the cluster file</source>
        <translation>ロックは未確認です: クラスターファイルにdatabase.nameが必要です</translation>
    </message>
    <message>
        <source>{connections} of the {most} connections allowed for {limitedName} are in use on {nodes}</source>
        <translation>{nodes} で {limitedName} に許可された {most} 接続のうち {connections} が使用中です</translation>
    </message>
    <message>
        <source>the proxy was not inspected, which needs ssh.proxy, rollcall trust and rules.investigate</source>
        <translation>プロキシは未調査です。調査には ssh.proxy、rollcall trust、rules.investigate が必要です</translation>
    </message>
    <message>
        <source>not everything could be read on the proxy ({reason})</source>
        <translation>プロキシで一部の情報を読み取れませんでした（{reason}）</translation>
    </message>
    <message>
        <source>the proxy&apos;s latest error: {error}</source>
        <translation>プロキシの最新のエラー：{error}</translation>
    </message>
    <message>
        <source>the proxy&apos;s error log has no recent error</source>
        <translation>プロキシのエラーログに最近のエラーはありません</translation>
    </message>
    <message>
        <source>the proxy lists every node, and none as down</source>
        <translation>プロキシには全ノードが登録されており、停止扱いのものはありません</translation>
    </message>
    <message>
        <source>Some users are refused with HTTP 429.</source>
        <translation>一部のユーザーが HTTP 429 で拒否されています。</translation>
    </message>
    <message>
        <source>Set ServiceSettings.TrustedProxyIPHeader to the header in which the proxy passes the client&apos;s address, such as X-Real-IP, and restart the nodes one by one. Without it, all users share one limit.</source>
        <translation>ServiceSettings.TrustedProxyIPHeader に、プロキシがクライアントのアドレスを渡すヘッダー（X-Real-IP など）を設定し、ノードを1台ずつ再起動してください。未設定の場合、全ユーザーが1つの制限を共有します。</translation>
    </message>
    <message>
        <source>If each client has its own limit, raise RateLimitSettings.PerSec and MaxBurst, and restart the nodes one by one.</source>
        <translation>制限がクライアントごとの場合は、RateLimitSettings.PerSec と MaxBurst を引き上げ、ノードを1台ずつ再起動してください。</translation>
    </message>
    <message>
        <source>Mattermost&apos;s rate limit refuses requests to the users&apos; address</source>
        <translation>Mattermost のレート制限がユーザー用アドレスへのリクエストを拒否しています</translation>
    </message>
    <message>
        <source>it is WSO2&apos;s stock certificate</source>
        <translation>WSO2の既定の証明書です</translation>
    </message>
    <message>
        <source>it is WSO2&apos;s stock certificate; until it is replaced, set tls.pin to {pin}</source>
        <translation>WSO2の既定の証明書です。置き換えるまではtls.pinに次の値を設定してください: {pin}</translation>
    </message>
    <message>
        <source>Replace WSO2&apos;s stock certificate, whose private key comes with every download. Put your own into a new keystore, name that in deployment.toml, and restart. Then update tls in the cluster file.</source>
        <translation>WSO2の既定の証明書は秘密鍵が配布物に含まれているため、置き換えてください。独自の証明書を新しいキーストアに入れ、deployment.tomlで指定して再起動します。その後、クラスターファイルのtlsを更新します。</translation>
    </message>
    <message>
        <source>Check which certificate the server presents.</source>
        <translation>サーバーが提示する証明書を確認します。</translation>
    </message>
    <message>
        <source>test files fail on {nodes}</source>
        <translation>{nodes}でファイルのテストに失敗しています</translation>
    </message>
    <message>
        <source>test files fail</source>
        <translation>ファイルのテスト失敗</translation>
    </message>
    <message>
        <source>logins fail, and so does the server&apos;s own test</source>
        <translation>ログインもサーバー自身のテストも失敗しています</translation>
    </message>
    <message>
        <source>the last {failed} attempts to use it failed</source>
        <translation>直近{failed}回のアクセスが失敗しました</translation>
    </message>
    <message numerus="yes">
        <source>{clause}{cut}, so {unknown} is unknown</source>
        <translation>
            <numerusform>{clause}{cut}。そのため、{unknown}は不明です</numerusform>
        </translation>
    </message>
    <message>
        <source>the configuration hash differs on {nodes}{cut}, but all readable settings are equal: either a value differs that is masked or hidden from this token, or the hash only dates from a node&apos;s start, as it can before Mattermost 12.1</source>
        <translation>{nodes}の設定ハッシュが異なります{cut}が、参照できる設定はすべて同じです。マスクされた値かこのトークンでは参照できない値が異なるか、ハッシュがノード起動時のままです（Mattermost 12.1より前で発生）</translation>
    </message>
    <message>
        <source>the configuration hash differs on {nodes}{cut}, but the readable settings differ only in each node&apos;s own addresses and folders: a masked value may differ too, or the hash only dates from a node&apos;s start, as it can before Mattermost 12.1</source>
        <translation>{nodes}の設定ハッシュが異なります{cut}が、参照できる設定の差異は各ノード固有のアドレスとフォルダーだけです。マスクされた値も異なるか、ハッシュがノード起動時のままの可能性があります（Mattermost 12.1より前で発生）</translation>
    </message>
    <message>
        <source>the configuration hash differs on {nodes}{cut}, but all readable settings are equal: either a masked value differs, or the hash only dates from a node&apos;s start, as it can before Mattermost 12.1</source>
        <translation>{nodes}の設定ハッシュが異なります{cut}が、参照できる設定はすべて同じです。マスクされた値が異なるか、ハッシュがノード起動時のままです（Mattermost 12.1より前で発生）</translation>
    </message>
    <message>
        <source>{nodes} have different client configurations{cut}, so browsers reload again and again</source>
        <translation>{nodes}のクライアント設定が一致しません{cut}。そのため、ブラウザーが再読み込みを繰り返します</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has another client configuration than the other {count}{cut}, so browsers reload again and again</source>
        <translation>
            <numerusform>{nodes}のクライアント設定が残り{count}台と異なります{cut}。そのため、ブラウザーが再読み込みを繰り返します</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has another client configuration than {count} others{cut}, so browsers reload again and again</source>
        <translation>
            <numerusform>{nodes}のクライアント設定が他の{count}台と異なります{cut}。そのため、ブラウザーが再読み込みを繰り返します</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{lacking} lacks {items}</source>
        <translation>
            <numerusform>{lacking}に{items}がありません</numerusform>
        </translation>
    </message>
    <message>
        <source>only some nodes have {items}</source>
        <translation>{items}は一部のノードにしかありません</translation>
    </message>
    <message>
        <source>the database server {nodes} is down: {reason}; {primary} is the primary now</source>
        <translation>データベースサーバー {nodes} が停止しています: {reason}。現在のプライマリは {primary} です</translation>
    </message>
    <message>
        <source>the database has no primary: {demoted} was the primary and is now a read-only replica</source>
        <translation>データベースにプライマリがありません: プライマリだった {demoted} は読み取り専用レプリカになっています</translation>
    </message>
    <message>
        <source>the database replica {replica} has paused its replay{cut}, so reads from it are outdated</source>
        <translation>データベースレプリカ {replica} は再生を一時停止しています{cut}。読み取り結果が古くなっています</translation>
    </message>
    <message>
        <source>the role {limitedName} has reached its connection limit on {nodes}</source>
        <translation>ロール {limitedName} が {nodes} で接続数の上限に達しています</translation>
    </message>
    <message>
        <source>the database {limitedName} has reached its connection limit on {nodes}</source>
        <translation>データベース {limitedName} が {nodes} で接続数の上限に達しています</translation>
    </message>
    <message>
        <source>all {most} connections of the database pool {name} are in use on {nodes}{cut}, and requests wait</source>
        <translation>{nodes} でデータベースプール {name} の全 {most} 接続が使用中です{cut}。リクエストが待機しています</translation>
    </message>
    <message>
        <source>Check Patroni and its store, such as etcd. Adjust the file&apos;s path if yours differs.
Errors and no table: repair the store, because without it Patroni demotes the primary and cannot fail over; Maintenance mode: Patroni is paused; a member is missing: start Patroni there.</source>
        <translation>Patroniとそのストア（etcdなど）を確認します。ファイルのパスは環境に合わせてください。
エラーだけで表が出ない: ストアを修復します。ストアがないとPatroniはプライマリを降格し、フェイルオーバーもできません; Maintenance mode: Patroniは一時停止中です; メンバーが足りない: そのサーバーでPatroniを起動します。</translation>
    </message>
    <message>
        <source>If the store works and no primary comes back, fail over with Patroni. Do not promote a replica by hand.</source>
        <translation>ストアが正常でもプライマリが復旧しない場合は、Patroniでフェイルオーバーしてください。レプリカを手動で昇格させないでください。</translation>
    </message>
    <message>
        <source>See whether Patroni has {primary} as its leader. Adjust the file&apos;s path if yours differs.
{node} is missing: start Patroni there, not PostgreSQL, and it rejoins as a replica; stopped or start failed: read Patroni&apos;s log there.</source>
        <translation>Patroniのリーダーが {primary} かどうかを確認します。ファイルのパスは環境に合わせてください。
{node} がない: そこでPostgreSQLではなくPatroniを起動すると、レプリカとして復帰します; stopped または start failed: そこでPatroniのログを読みます。</translation>
    </message>
    <message>
        <source>Point all nodes to {primary}. Do not start {node} before it is rebuilt as a replica, or there will be two primaries.</source>
        <translation>すべてのノードの接続先を {primary} にします。プライマリが2台になるため、{node} はレプリカとして再構築するまで起動しないでください。</translation>
    </message>
    <message>
        <source>If it is delayed on purpose, add its address or application_name to database.delayedReplicas.</source>
        <translation>意図的に遅延させている場合は、そのアドレスかapplication_nameをdatabase.delayedReplicasに追加します。</translation>
    </message>
    <message>
        <source>Lower the nodes&apos; pool sizes, or change the limit on the primary. That needs no restart; -1 removes it.</source>
        <translation>ノードのプールを小さくするか、プライマリで上限を変更します。上限の変更に再起動は不要で、-1は無制限です。</translation>
    </message>
    <message>
        <source>the search engine is not in use on {nodes}{cut}, so searches fall back to the database</source>
        <translation>{nodes} で検索エンジンが使われていません{cut}。検索はデータベースで行われます</translation>
    </message>
    <message>
        <source>Find who sends them in the proxy&apos;s access log. Stop that client, or revoke its token.</source>
        <translation>プロキシのアクセスログで送信元を特定し、そのクライアントを停止するかトークンを失効させてください。</translation>
    </message>
    <message>
        <source>If the requests are wanted, limit their rate or add capacity.</source>
        <translation>必要なリクエストであれば、レートを制限するか処理能力を増やしてください。</translation>
    </message>
    <message>
        <source>the cluster is overloaded by requests for {name}</source>
        <translation>{name}へのリクエストでクラスターが過負荷になっています</translation>
    </message>
    <message>
        <source>overloaded</source>
        <translation>過負荷</translation>
    </message>
    <message>
        <source>there are {ratio} times as many as before, and each takes {ms}</source>
        <translation>件数は以前の{ratio}倍で、1件あたり{ms}かかっています</translation>
    </message>
    <message>
        <source>{nodes} dropped gossip messages{cut}, because too many came at once</source>
        <translation>受信が集中したため、{nodes}がゴシップメッセージを破棄しました{cut}</translation>
    </message>
    <message>
        <source>the cluster is split: {one} on one side, {other} on the other{cut}, and each side elects its own leader and runs the scheduled jobs</source>
        <translation>クラスターが{one}の側と{other}の側に分断されています{cut}。それぞれがリーダーを選出して定期ジョブを実行しています</translation>
    </message>
    <message>
        <source>{node} is split off from {others}: it sees nobody, nobody sees it{cut}, and it elects itself leader and runs the scheduled jobs a second time</source>
        <translation>{node}が{others}から分断されています{cut}。互いに認識できず、自らリーダーになって定期ジョブを二重に実行しています</translation>
    </message>
    <message>
        <source>the proxy answers HTTP {status}{cut}, and no node made that answer</source>
        <translation>ノードではなくプロキシ自身がHTTP {status}を返しています{cut}</translation>
    </message>
    <message>
        <source>{failed} of {connections} requests through the proxy failed with HTTP {status}{cut}, and no node made that answer</source>
        <translation>プロキシ経由のリクエスト{connections}件中{failed}件がHTTP {status}で失敗しました{cut}。ノードが返した応答ではありません</translation>
    </message>
    <message>
        <source>browsers&apos; WebSockets are refused{cut}, because their origin {origin} is not the servers&apos; SiteURL {siteUrl}</source>
        <translation>オリジン{origin}がサーバーのSiteURL {siteUrl}と異なるため、ブラウザーのWebSocketが拒否されます{cut}</translation>
    </message>
    <message>
        <source>the proxy&apos;s setting {setting} harms users</source>
        <translation>プロキシの設定 {setting} がユーザーに影響しています</translation>
    </message>
    <message>
        <source>wrong setting</source>
        <translation>設定の誤り</translation>
    </message>
    <message>
        <source>Address: {address}</source>
        <translation>アドレス: {address}</translation>
    </message>
    <message>
        <source>It fails on {nodes}.</source>
        <translation>{nodes}で失敗しています。</translation>
    </message>
    <message>
        <source>It worked when it was last used on {nodes}.</source>
        <translation>{nodes}での直近の使用時は正常でした。</translation>
    </message>
    <message>
        <source>Its latest job or probe succeeded.</source>
        <translation>直近のジョブまたはプローブは成功しました。</translation>
    </message>
    <message>
        <source>No node has recently shown whether it works, and Rollcall does not connect to it itself.</source>
        <translation>最近の動作状況を示すノードがありません。Rollcallが直接接続することはありません。</translation>
    </message>
    <message>
        <source>Its failures show in the nodes&apos; logs.</source>
        <translation>障害はノードのログに記録されます。</translation>
    </message>
    <message>
        <source>{part} is slow on {nodes}</source>
        <translation>{nodes}で{part}の応答が遅くなっています</translation>
    </message>
    <message>
        <source>{part} failed on {nodes}</source>
        <translation>{nodes}で{part}障害が発生しました</translation>
    </message>
    <message>
        <source>{part} fails on {nodes}</source>
        <translation>{nodes}で{part}障害が発生しています</translation>
    </message>
    <message>
        <source>{part} is slow</source>
        <translation>{part}の応答が遅くなっています</translation>
    </message>
    <message>
        <source>{part} at {address}</source>
        <translation>{address}の{part}</translation>
    </message>
    <message>
        <source>this is over, because the readiness check passes on {nodes}</source>
        <translation>{nodes}の準備状態チェックが成功しているため、解消済みです</translation>
    </message>
    <message>
        <source>A provider runs {partAddress}. Check that your firewall or outgoing proxy lets the nodes reach it, then the provider&apos;s status page.</source>
        <translation>{partAddress}はプロバイダーが運用しています。ファイアウォールや送信プロキシがノードの通信を許可しているかを確認し、次にプロバイダーのステータスページを確認してください。</translation>
    </message>
    <message>
        <source>Bring back the service behind this endpoint, or correct its address. The server has suspended the endpoint, and tries it again by itself.</source>
        <translation>このエンドポイントの接続先サービスを復旧するか、アドレスを修正してください。サーバーはエンドポイントを一時停止しており、自動的に再試行します。</translation>
    </message>
    <message>
        <source>Bring the replica back, or take it out of SqlSettings.DataSourceReplicas. Until then the other database servers answer its queries.</source>
        <translation>レプリカを復旧するか、SqlSettings.DataSourceReplicasから外してください。それまでは他のデータベースサーバーがクエリを処理します。</translation>
    </message>
    <message>
        <source>Check EmailSettings.PushNotificationServer, and that the nodes reach it. If you run the push proxy yourself, read its log.</source>
        <translation>EmailSettings.PushNotificationServerの値と、ノードから到達できるかを確認してください。プッシュプロキシを自前で運用している場合は、そのログを確認してください。</translation>
    </message>
    <message>
        <source>Check that Redis runs, and read its log. Restart no node until it works: a node cannot start without it.</source>
        <translation>Redisが稼働しているかとそのログを確認してください。Redisなしではノードが起動できないため、復旧まで再起動しないでください。</translation>
    </message>
    <message>
        <source>Check that the S3 service runs and that the nodes reach it. Then check the key and the bucket under System Console &gt; Environment &gt; File Storage.</source>
        <translation>S3サービスが稼働し、ノードから到達できるかを確認してください。次にSystem Console &gt; Environment &gt; File Storageでキーとバケットを確認してください。</translation>
    </message>
    <message>
        <source>Check that the nodes reach the provider, and that the client&apos;s secret has not expired.</source>
        <translation>ノードからプロバイダーに到達できるか、クライアントシークレットが期限切れでないかを確認してください。</translation>
    </message>
    <message>
        <source>Check that the service at {partAddress} runs, and that no firewall blocks the nodes. If it has moved, correct {addressSetting}.</source>
        <translation>{partAddress}のサービスが稼働し、ファイアウォールがノードを遮断していないかを確認してください。移転した場合は{addressSetting}を修正してください。</translation>
    </message>
    <message>
        <source>Check the load on the storage, and the network between it and the nodes. Restarting a node does not help.</source>
        <translation>ストレージの負荷と、ノードとの間のネットワークを確認してください。ノードを再起動しても改善しません。</translation>
    </message>
    <message>
        <source>Check {loginSetting}. The key must be allowed to list the bucket, and to read, write and delete its objects.</source>
        <translation>{loginSetting}を確認してください。キーには、バケットの一覧取得とオブジェクトの読み取り、書き込み、削除の権限が必要です。</translation>
    </message>
    <message>
        <source>Clair</source>
        <translation>Clair</translation>
    </message>
    <message>
        <source>Collect a bundle before the restart, which destroys the evidence.</source>
        <translation>再起動すると手がかりが失われるため、先にバンドルを収集します。</translation>
    </message>
    <message>
        <source>Correct FileSettings.AmazonS3Bucket and AmazonS3Region, or restore that bucket.</source>
        <translation>FileSettings.AmazonS3BucketとAmazonS3Regionを修正するか、バケットを復元してください。</translation>
    </message>
    <message>
        <source>Correct the name in {addressSetting}, or the nodes&apos; DNS.</source>
        <translation>{addressSetting}の名前、またはノードのDNSを修正してください。</translation>
    </message>
    <message>
        <source>Correct {loginSetting}. If they are right, check whether that account is locked or has expired.</source>
        <translation>{loginSetting}を修正してください。正しい場合は、アカウントがロックされていないか、期限切れでないかを確認してください。</translation>
    </message>
    <message>
        <source>Create this user and group, or correct them in the unit.</source>
        <translation>このユーザーとグループを作成するか、ユニットの指定を修正します。</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>データベース</translation>
    </message>
    <message>
        <source>Docker could not start the container</source>
        <translation>Dockerがコンテナを起動できませんでした</translation>
    </message>
    <message>
        <source>Docker on {node} reports: {error}</source>
        <translation>{node}のDockerからの報告: {error}</translation>
    </message>
    <message>
        <source>Enable and start the service, unless it was disabled on purpose.</source>
        <translation>意図的に無効にしたのでなければ、サービスを有効にして起動します。</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>エンドポイント</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>ファイル</translation>
    </message>
    <message>
        <source>Find the server&apos;s name in this list, and correct install.service in the cluster file.</source>
        <translation>この一覧でサーバーの名前を確認し、クラスターファイルのinstall.serviceを修正します。</translation>
    </message>
    <message>
        <source>Find the unit that failed, and repair it.</source>
        <translation>失敗したユニットを特定して修復します。</translation>
    </message>
    <message>
        <source>Fix what made it fail, if anything did. Then clear the start limit and start the server.</source>
        <translation>失敗の原因があれば解消します。その後、起動回数の制限をリセットしてサーバーを起動します。</translation>
    </message>
    <message>
        <source>Free disk space on the search engine&apos;s servers, then check that its indexes can be written again.</source>
        <translation>検索エンジンのサーバーの空き容量を確保し、インデックスに再び書き込めるかを確認してください。</translation>
    </message>
    <message>
        <source>Gitaly</source>
        <translation>Gitaly</translation>
    </message>
    <message>
        <source>HAProxy has run out of connections: maxconn is {limit}</source>
        <translation>HAProxy の接続数が上限に達しました：maxconn は {limit} です</translation>
    </message>
    <message>
        <source>If it hangs, collect a bundle, and then restart it.</source>
        <translation>ハングしている場合は、バンドルを収集してから再起動します。</translation>
    </message>
    <message>
        <source>If such uploads are wanted, raise client_max_body_size, then reload nginx.</source>
        <translation>このようなアップロードを許可する場合は、client_max_body_size を引き上げ、nginx を再読み込みしてください。</translation>
    </message>
    <message>
        <source>In the proxy&apos;s server line for {instance}, change port {wrongPort} to {rightPort}. Then reload the proxy.</source>
        <translation>プロキシの {instance} の server 行でポート {wrongPort} を {rightPort} に変更し、プロキシを再読み込みしてください。</translation>
    </message>
    <message>
        <source>LDAP</source>
        <translation>LDAP</translation>
    </message>
    <message>
        <source>Mail</source>
        <translation>メール</translation>
    </message>
    <message>
        <source>Not every node reports this. Check that {partAddress} is up, then compare {addressSetting}, the firewall and the route on {node} with those on {peer}.</source>
        <translation>報告しているのは一部のノードだけです。{partAddress}の稼働を確認してから、{node}の{addressSetting}、ファイアウォール、経路を{peer}と比較してください。</translation>
    </message>
    <message>
        <source>Once the cause is fixed, start the server.</source>
        <translation>原因を解消したら、サーバーを起動します。</translation>
    </message>
    <message>
        <source>Plugin</source>
        <translation>プラグイン</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>プロキシ</translation>
    </message>
    <message>
        <source>Push</source>
        <translation>プッシュ</translation>
    </message>
    <message>
        <source>Raise its memory limit of {limit}: MemoryMax in a unit, mem_limit for a container.</source>
        <translation>メモリの上限{limit}を引き上げます（ユニットではMemoryMax、コンテナではmem_limit）。</translation>
    </message>
    <message>
        <source>Raise maxconn in haproxy.cfg, then reload HAProxy. Each WebSocket keeps a connection open.</source>
        <translation>haproxy.cfg の maxconn を引き上げ、HAProxy を再読み込みしてください。各 WebSocket は接続を開いたままにします。</translation>
    </message>
    <message>
        <source>Raise the limit to at least 65536: LimitNOFILE in a unit, ulimits for a container. If it is that high already, the server leaks connections.</source>
        <translation>上限を65536以上に引き上げます（ユニットではLimitNOFILE、コンテナではulimits）。すでにその値なら、接続がリークしています。</translation>
    </message>
    <message>
        <source>Raise worker_connections in nginx.conf, and worker_rlimit_nofile with it, then reload nginx. Each WebSocket takes two connections.</source>
        <translation>nginx.conf の worker_connections と worker_rlimit_nofile を引き上げ、nginx を再読み込みしてください。WebSocket は1つにつき2つの接続を使います。</translation>
    </message>
    <message>
        <source>Redis</source>
        <translation>Redis</translation>
    </message>
    <message>
        <source>Registry</source>
        <translation>レジストリ</translation>
    </message>
    <message>
        <source>Renew the certificate of {partAddress}, or add its CA to the nodes&apos; trust store. It must list the name in {addressSetting}.</source>
        <translation>{partAddress}の証明書を更新するか、そのCAをノードのトラストストアに追加してください。証明書には{addressSetting}の名前が必要です。</translation>
    </message>
    <message>
        <source>Replica</source>
        <translation>レプリカ</translation>
    </message>
    <message>
        <source>Restart the server. This cuts its users off.</source>
        <translation>サーバーを再起動します。接続中のユーザーは切断されます。</translation>
    </message>
    <message>
        <source>Resume the container, unless it was paused on purpose.</source>
        <translation>意図的に一時停止したのでなければ、コンテナを再開します。</translation>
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
        <translation>検索</translation>
    </message>
    <message>
        <source>Set client_max_body_size to {size}M, Mattermost&apos;s maximum file size, then reload nginx.</source>
        <translation>client_max_body_size を Mattermost の最大ファイルサイズである {size}M に設定し、nginx を再読み込みしてください。</translation>
    </message>
    <message>
        <source>Set worker_rlimit_nofile in nginx.conf to twice worker_connections, then reload nginx.</source>
        <translation>nginx.conf の worker_rlimit_nofile を worker_connections の2倍に設定し、nginx を再読み込みしてください。</translation>
    </message>
    <message>
        <source>Sign-on</source>
        <translation>SSO</translation>
    </message>
    <message>
        <source>Start the server with its script in {installPath}/bin, unless it was stopped on purpose.</source>
        <translation>意図的に停止したのでなければ、{installPath}/binのスクリプトでサーバーを起動します。</translation>
    </message>
    <message>
        <source>Start the service at {partAddress}. If it has moved, correct {addressSetting}.</source>
        <translation>{partAddress}のサービスを起動してください。移転した場合は{addressSetting}を修正してください。</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy, so that no more users are sent to it.</source>
        <translation>ユーザーが振り分けられないように、{node}をプロキシから切り離します。</translation>
    </message>
    <message>
        <source>Take {node} out of the proxy, unless only this computer cannot reach it.</source>
        <translation>このコンピューターからだけ接続できない場合を除き、{node}をプロキシから切り離します。</translation>
    </message>
    <message>
        <source>Test the connection under System Console &gt; Authentication &gt; AD/LDAP, and correct what it names.</source>
        <translation>System Console &gt; Authentication &gt; AD/LDAPで接続をテストし、示された問題を修正してください。</translation>
    </message>
    <message>
        <source>The service runs, so see where it listens.
Another port, or only 127.0.0.1: correct its settings or the node&apos;s url; nowhere: it is still starting; the right address: a firewall rejects the connection.</source>
        <translation>サービスは稼働しているため、待ち受け先を確認します。
別のポート、または127.0.0.1のみ: 設定かノードのurlを修正します。なし: まだ起動中です。正しいアドレス: ファイアウォールが接続を拒否しています。</translation>
    </message>
    <message>
        <source>To let Rollcall read the journal, add its ssh user to the group systemd-journal.</source>
        <translation>Rollcallがジャーナルを読めるように、sshユーザーをsystemd-journalグループに追加します。</translation>
    </message>
    <message>
        <source>Traffic manager</source>
        <translation>Traffic Manager</translation>
    </message>
    <message>
        <source>Unmask and start the service, unless it was masked on purpose.</source>
        <translation>意図的にマスクしたのでなければ、マスクを解除してサービスを起動します。</translation>
    </message>
    <message>
        <source>Wait until systemd ends it, or kill it now, which loses its unfinished work.</source>
        <translation>systemdが終了させるまで待つか、今すぐ強制終了します。強制終了すると処理中の作業は失われます。</translation>
    </message>
    <message>
        <source>Wait, because a restart would begin any migration again. If it takes too long, find out what its last step waits for.</source>
        <translation>再起動するとマイグレーションがやり直しになるため、待ちます。長すぎる場合は、最後の処理が何を待っているか調べます。</translation>
    </message>
    <message>
        <source>Wait: it logs little while it starts, and opens this port last.</source>
        <translation>しばらく待ちます。起動中はログがほとんど出ず、このポートは最後に開きます。</translation>
    </message>
    <message>
        <source>a request was larger than client_max_body_size</source>
        <translation>リクエストが client_max_body_size を超えました</translation>
    </message>
    <message>
        <source>a unit that the service needs has failed</source>
        <translation>サービスが依存するユニットが失敗しました</translation>
    </message>
    <message>
        <source>a web service is not running</source>
        <translation>Webサービスが停止しています</translation>
    </message>
    <message>
        <source>nginx has run out of connections</source>
        <translation>nginx の接続数が上限に達しました</translation>
    </message>
    <message>
        <source>nginx has run out of connections: worker_connections is {limit}</source>
        <translation>nginx の接続数が上限に達しました：worker_connections は {limit} です</translation>
    </message>
    <message>
        <source>nginx has run out of file descriptors</source>
        <translation>nginx のファイル記述子が不足しています</translation>
    </message>
    <message>
        <source>nginx refuses uploads, because client_max_body_size is too low</source>
        <translation>client_max_body_size が小さすぎるため、nginx がアップロードを拒否しています</translation>
    </message>
    <message>
        <source>no server runs from {path} on {node}</source>
        <translation>{node}の{path}から実行中のサーバーはありません</translation>
    </message>
    <message>
        <source>systemd gave up after too many starts</source>
        <translation>起動回数が多すぎるため、systemdが起動を中止しました</translation>
    </message>
    <message>
        <source>the LDAP server</source>
        <translation>LDAPサーバー</translation>
    </message>
    <message>
        <source>the S3 file store</source>
        <translation>S3ファイルストア</translation>
    </message>
    <message>
        <source>the SAML login</source>
        <translation>SAMLログイン</translation>
    </message>
    <message>
        <source>the container is paused</source>
        <translation>コンテナが一時停止しています</translation>
    </message>
    <message>
        <source>the database</source>
        <translation>データベース</translation>
    </message>
    <message>
        <source>the database replica</source>
        <translation>データベースレプリカ</translation>
    </message>
    <message>
        <source>the endpoint</source>
        <translation>エンドポイント</translation>
    </message>
    <message>
        <source>the file store</source>
        <translation>ファイルストア</translation>
    </message>
    <message>
        <source>the journal of {node} was not read: it is empty, or the ssh user may not read it</source>
        <translation>{node}のジャーナルは読み取れませんでした: 空であるか、sshユーザーに権限がありません</translation>
    </message>
    <message>
        <source>the kernel log of {node} shows no out-of-memory kill, but may not cover the last 30 minutes</source>
        <translation>{node}のカーネルログにメモリ不足による強制終了はありませんが、過去30分間を網羅していない可能性があります</translation>
    </message>
    <message>
        <source>the mail server</source>
        <translation>メールサーバー</translation>
    </message>
    <message>
        <source>the plugin</source>
        <translation>プラグイン</translation>
    </message>
    <message>
        <source>the process</source>
        <translation>プロセス</translation>
    </message>
    <message>
        <source>the process hangs</source>
        <translation>プロセスがハングしています</translation>
    </message>
    <message>
        <source>the process hangs, or a firewall blocks its port</source>
        <translation>プロセスがハングしているか、ファイアウォールがポートを遮断しています</translation>
    </message>
    <message>
        <source>the process has reached its limit of open files</source>
        <translation>プロセスが開けるファイル数の上限に達しました</translation>
    </message>
    <message>
        <source>the product&apos;s own services</source>
        <translation>製品内のサービス</translation>
    </message>
    <message>
        <source>the proxy has the wrong port for {instance}: {wrongPort} instead of {rightPort}</source>
        <translation>プロキシに設定された {instance} のポートが {rightPort} ではなく {wrongPort} になっています</translation>
    </message>
    <message>
        <source>the push proxy</source>
        <translation>プッシュプロキシ</translation>
    </message>
    <message>
        <source>the registry</source>
        <translation>レジストリ</translation>
    </message>
    <message>
        <source>the search engine</source>
        <translation>検索エンジン</translation>
    </message>
    <message>
        <source>the server is not running</source>
        <translation>サーバーが実行されていません</translation>
    </message>
    <message>
        <source>the server is still starting</source>
        <translation>サーバーはまだ起動処理中です</translation>
    </message>
    <message>
        <source>the server is still stopping</source>
        <translation>サーバーはまだ停止処理中です</translation>
    </message>
    <message>
        <source>the server on {node} has {open} files open, and its limit is {most}</source>
        <translation>{node}のサーバーは{open}個のファイルを開いており、上限は{most}です</translation>
    </message>
    <message>
        <source>the server ran out of memory</source>
        <translation>サーバーのメモリが不足しました</translation>
    </message>
    <message>
        <source>the server&apos;s process on {node} has been running for {age}</source>
        <translation>{node}のサーバープロセスは起動から{age}経過しています</translation>
    </message>
    <message>
        <source>the service is masked</source>
        <translation>サービスがマスクされています</translation>
    </message>
    <message>
        <source>the service is stopped, and not enabled at boot</source>
        <translation>サービスは停止しており、自動起動も無効です</translation>
    </message>
    <message>
        <source>the service on {node} has been starting since {started} (automatic restarts: {restarts})</source>
        <translation>{node}のサービスは{started}から起動処理中です（自動再起動: {restarts}回）</translation>
    </message>
    <message>
        <source>the service on {node} is in the state {state} (killed by {signal}, automatic restarts: {restarts})</source>
        <translation>{node}のサービスの状態は{state}です（{signal}で終了、自動再起動: {restarts}回）</translation>
    </message>
    <message>
        <source>the service on {node} may use at most {limit} of memory</source>
        <translation>{node}のサービスが使えるメモリは最大{limit}です</translation>
    </message>
    <message>
        <source>the sign-on provider</source>
        <translation>SSOプロバイダー</translation>
    </message>
    <message>
        <source>the traffic manager</source>
        <translation>Traffic Manager</translation>
    </message>
    <message>
        <source>the unit file is invalid</source>
        <translation>ユニットファイルが不正です</translation>
    </message>
    <message>
        <source>the unit&apos;s user or group does not exist</source>
        <translation>ユニットのユーザーまたはグループが存在しません</translation>
    </message>
    <message>
        <source>there is no container</source>
        <translation>コンテナがありません</translation>
    </message>
    <message>
        <source>these services are down on {node}: {down}</source>
        <translation>{node}で停止しているサービス: {down}</translation>
    </message>
    <message>
        <source>these services run on {node}: {up}</source>
        <translation>{node}で稼働しているサービス: {up}</translation>
    </message>
    <message>
        <source>{node} has no container named {service}</source>
        <translation>{node}に{service}というコンテナはありません</translation>
    </message>
    <message>
        <source>{node} has no unit named {service}</source>
        <translation>{node}に{service}というユニットはありません</translation>
    </message>
    <message>
        <source>{part} cannot be reached</source>
        <translation>{part}に到達できません</translation>
    </message>
    <message>
        <source>{part} denies access</source>
        <translation>{part}がアクセスを拒否しています</translation>
    </message>
    <message>
        <source>{part} does not answer</source>
        <translation>{part}が応答しません</translation>
    </message>
    <message>
        <source>{part} does not have the bucket</source>
        <translation>{part}にバケットがありません</translation>
    </message>
    <message>
        <source>{part} has a certificate that the nodes do not accept</source>
        <translation>{part}の証明書をノードが受け入れません</translation>
    </message>
    <message>
        <source>{part} has a name that does not resolve</source>
        <translation>{part}の名前を解決できません</translation>
    </message>
    <message>
        <source>{part} is full</source>
        <translation>{part}に空きがありません</translation>
    </message>
    <message>
        <source>{part} refuses connections</source>
        <translation>{part}が接続を拒否しています</translation>
    </message>
    <message>
        <source>{part} refuses the user or password</source>
        <translation>{part}がユーザーまたはパスワードを拒否しています</translation>
    </message>
    <message>
        <source>Compare {addressSetting}, the firewall and the route on {node} with those on {peer}, which does not report this.</source>
        <translation>{node}の{addressSetting}、ファイアウォール、経路を、この問題を報告していない{peer}と比較してください。</translation>
    </message>
    <message>
        <source>the server on {node} uses {share} of one CPU core</source>
        <translation>{node} のサーバーは CPU 1 コアの {share} を使用しています</translation>
    </message>
    <message>
        <source>database queries do not account for the extra time</source>
        <translation>遅延はデータベースのクエリによるものではありません</translation>
    </message>
    <message>
        <source>the usual successes are missing, although the nodes count few or no server errors for it</source>
        <translation>サーバーエラーはほとんど記録されていませんが、通常あるはずの成功が見られません</translation>
    </message>
    <message>
        <source>still working: {activities}</source>
        <translation>正常に動作中：{activities}</translation>
    </message>
    <message>
        <source>a statement on {node} ran for at least {duration} (sessions: {count}): {statement}</source>
        <translation>{node} で文が {duration} 以上実行されていました (セッション数: {count}): {statement}</translation>
    </message>
    <message>
        <source>Users get errors: the logs show failed requests.</source>
        <translation>ユーザーにエラーが出ています。ログに失敗したリクエストが記録されています。</translation>
    </message>
    <message>
        <source>Some test requests to the users&apos; address get a wrong answer.</source>
        <translation>ユーザー向けアドレスへのテストリクエストの一部に、誤った応答が返っています。</translation>
    </message>
    <message>
        <source>{loss} on {nodes}</source>
        <translation>{nodes} で{loss}</translation>
    </message>
    <message>
        <source>The impact on users is unknown: “{activity}” has not worked as usual lately.</source>
        <translation>ユーザーへの影響は不明です。「{activity}」が最近、通常どおりに動作していません。</translation>
    </message>
    <message>
        <source>The impact on users is unknown: there are no mediation errors, but a backend&apos;s errors are not counted.</source>
        <translation>ユーザーへの影響は不明です。メディエーションのエラーはありませんが、バックエンドのエラーは集計されません。</translation>
    </message>
    <message>
        <source>{timer} takes {timerMs} in the database</source>
        <translation>データベースで {timer} に {timerMs}かかっています</translation>
    </message>
    <message>
        <source>Look at that query in the database. The usual causes are a lock, a missing index and outdated statistics.</source>
        <translation>データベースでこのクエリを調べてください。よくある原因は、ロック、インデックスの欠落、古い統計情報です。</translation>
    </message>
    <message>
        <source>database queries of all kinds take longer</source>
        <translation>データベースのクエリが全般的に遅くなっています</translation>
    </message>
    <message>
        <source>Check the processors and disks of the database server, the network to it, and the load of the nodes&apos; own machines.</source>
        <translation>データベースサーバーの CPU とディスク、そこまでのネットワーク、各ノードのマシンの負荷を確認してください。</translation>
    </message>
    <message>
        <source>its query takes {timerMs} in the search engine or the database</source>
        <translation>検索エンジンまたはデータベースでクエリに {timerMs}かかっています</translation>
    </message>
    <message>
        <source>Check the health and load of the search engine. While it fails, the database answers in its place.</source>
        <translation>検索エンジンの状態と負荷を確認してください。障害中はデータベースが代わりに応答します。</translation>
    </message>
    <message>
        <source>plugin {timerOf} takes {timerMs}{cut} in {timer}</source>
        <translation>プラグイン {timerOf} に {timerMs}かかっています{cut}（{timer}）</translation>
    </message>
    <message>
        <source>Check the service that this plugin calls, or disable the plugin until it is fixed.</source>
        <translation>このプラグインが呼び出すサービスを確認するか、解決するまでプラグインを無効にしてください。</translation>
    </message>
    <message>
        <source>Redis answers slowly</source>
        <translation>Redis の応答が遅くなっています</translation>
    </message>
    <message>
        <source>Check the load of Redis, and the network to it.</source>
        <translation>Redis の負荷と、そこまでのネットワークを確認してください。</translation>
    </message>
    <message>
        <source>the file store answers slowly</source>
        <translation>ファイルストアの応答が遅くなっています</translation>
    </message>
    <message>
        <source>Check the load of the file store, and the network to it.</source>
        <translation>ファイルストアの負荷と、そこまでのネットワークを確認してください。</translation>
    </message>
    <message>
        <source>requests are slow</source>
        <translation>リクエストに時間がかかっています</translation>
    </message>
    <message>
        <source>{failed} of the last {attempts} attempts failed</source>
        <translation>直近 {attempts} 回のうち {failed} 回が失敗しました</translation>
    </message>
    <message>
        <source>it takes {ms} on average, instead of {usualMs}</source>
        <translation>通常は {usualMs}のところ、平均 {ms}かかっています</translation>
    </message>
    <message>
        <source>it takes {ms} on average</source>
        <translation>平均 {ms}かかっています</translation>
    </message>
    <message>
        <source>It works on other nodes. Take {node} out of the proxy, then compare its settings, mounts and network with theirs.</source>
        <translation>他のノードでは正常です。{node} をプロキシから外し、設定、マウント、ネットワークを他のノードと比較してください。</translation>
    </message>
    <message>
        <source>Try it as a user would, and read the message and the node&apos;s log. If it began with a change, undo that change.</source>
        <translation>ユーザーと同じ操作を試し、表示されるメッセージとノードのログを確認してください。変更がきっかけであれば、元に戻してください。</translation>
    </message>
    <message>
        <source>Users wait: their requests take over a second.</source>
        <translation>ユーザーのリクエストに 1 秒以上かかっています。</translation>
    </message>
    <message>
        <source>some lines were missed</source>
        <translation>一部の行を読み取れませんでした</translation>
    </message>
    <message>
        <source>log less, or shorten rules.logInterval</source>
        <translation>ログの量を減らすか、rules.logInterval を短くしてください</translation>
    </message>
    <message>
        <source>Download</source>
        <translation>ダウンロード</translation>
    </message>
    <message>
        <source>Find the webhook, slash command or button in the log, and check the service at its other end.</source>
        <translation>該当する Webhook、スラッシュコマンド、ボタンをログで特定し、連携先のサービスを確認してください。</translation>
    </message>
    <message>
        <source>Integrations</source>
        <translation>統合機能</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>イシュー</translation>
    </message>
    <message>
        <source>Live updates</source>
        <translation>リアルタイム更新</translation>
    </message>
    <message>
        <source>Log in</source>
        <translation>ログイン</translation>
    </message>
    <message>
        <source>Log in yourself, in the way that users do. Check the directory or sign-on provider, locked accounts, and recent changes under Authentication.</source>
        <translation>ユーザーと同じ方法でログインしてみてください。ディレクトリまたは認証プロバイダー、ロックされたアカウント、認証設定の最近の変更を確認してください。</translation>
    </message>
    <message>
        <source>Mediation</source>
        <translation>メディエーション</translation>
    </message>
    <message>
        <source>Merge requests</source>
        <translation>マージリクエスト</translation>
    </message>
    <message>
        <source>Open an old and a new file yourself. Check that all nodes use the same folder or bucket, and may read it.</source>
        <translation>古いファイルと新しいファイルを開いてみてください。すべてのノードが同じフォルダーまたはバケットを使い、読み取り権限があることを確認してください。</translation>
    </message>
    <message>
        <source>Pipelines</source>
        <translation>パイプライン</translation>
    </message>
    <message>
        <source>Post</source>
        <translation>投稿</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>閲覧</translation>
    </message>
    <message>
        <source>Repositories</source>
        <translation>リポジトリ</translation>
    </message>
    <message>
        <source>Upload</source>
        <translation>アップロード</translation>
    </message>
    <message>
        <source>Upload a small file yourself. Check the file store&apos;s space, rights and speed, and FileSettings.MaxFileSize. On S3, the health check does not try to write.</source>
        <translation>小さなファイルをアップロードしてみてください。ファイルストアの空き容量、権限、速度と FileSettings.MaxFileSize を確認してください。S3 では、ヘルスチェックは書き込みを試しません。</translation>
    </message>
    <message>
        <source>downloads are slow</source>
        <translation>ダウンロードに時間がかかっています</translation>
    </message>
    <message>
        <source>downloads fail</source>
        <translation>ダウンロードが失敗しています</translation>
    </message>
    <message>
        <source>integrations are slow</source>
        <translation>統合機能に時間がかかっています</translation>
    </message>
    <message>
        <source>integrations fail</source>
        <translation>統合機能が失敗しています</translation>
    </message>
    <message>
        <source>logging in is slow</source>
        <translation>ログインに時間がかかっています</translation>
    </message>
    <message>
        <source>mail is not sent</source>
        <translation>メールが送信されません</translation>
    </message>
    <message>
        <source>mediation fails</source>
        <translation>メディエーションが失敗しています</translation>
    </message>
    <message>
        <source>mediation fails for some requests</source>
        <translation>一部のリクエストでメディエーションが失敗しています</translation>
    </message>
    <message>
        <source>posting is slow</source>
        <translation>投稿に時間がかかっています</translation>
    </message>
    <message>
        <source>push notifications fail</source>
        <translation>プッシュ通知が失敗しています</translation>
    </message>
    <message>
        <source>reading posts is slow</source>
        <translation>投稿の読み込みに時間がかかっています</translation>
    </message>
    <message>
        <source>requests for issues fail</source>
        <translation>イシューへのアクセスが失敗しています</translation>
    </message>
    <message>
        <source>requests for merge requests fail</source>
        <translation>マージリクエストへのアクセスが失敗しています</translation>
    </message>
    <message>
        <source>requests for pipelines fail</source>
        <translation>パイプラインへのアクセスが失敗しています</translation>
    </message>
    <message>
        <source>requests for repositories fail</source>
        <translation>リポジトリへのアクセスが失敗しています</translation>
    </message>
    <message>
        <source>search is slow</source>
        <translation>検索に時間がかかっています</translation>
    </message>
    <message>
        <source>searches fail</source>
        <translation>検索が失敗しています</translation>
    </message>
    <message>
        <source>some downloads fail</source>
        <translation>一部のダウンロードが失敗しています</translation>
    </message>
    <message>
        <source>some integrations fail</source>
        <translation>一部の統合機能が失敗しています</translation>
    </message>
    <message>
        <source>some posts are not sent</source>
        <translation>一部の投稿が送信されません</translation>
    </message>
    <message>
        <source>some posts cannot be read</source>
        <translation>一部の投稿を閲覧できません</translation>
    </message>
    <message>
        <source>some push notifications fail</source>
        <translation>一部のプッシュ通知が失敗しています</translation>
    </message>
    <message>
        <source>some searches fail</source>
        <translation>一部の検索が失敗しています</translation>
    </message>
    <message>
        <source>some uploads fail</source>
        <translation>一部のアップロードが失敗しています</translation>
    </message>
    <message>
        <source>some users cannot log in</source>
        <translation>一部のユーザーがログインできません</translation>
    </message>
    <message>
        <source>uploads are slow</source>
        <translation>アップロードに時間がかかっています</translation>
    </message>
    <message>
        <source>users cannot log in</source>
        <translation>ユーザーがログインできません</translation>
    </message>
    <message>
        <source>users cannot post</source>
        <translation>ユーザーが投稿できません</translation>
    </message>
    <message>
        <source>users cannot read posts</source>
        <translation>ユーザーが投稿を閲覧できません</translation>
    </message>
    <message>
        <source>users miss new posts</source>
        <translation>ユーザーに新しい投稿が表示されません</translation>
    </message>
    <message>
        <source>{programs} on {nodes} all ended without shutting down, as in a reset of the machine or container</source>
        <translation>{nodes}の{programs}は、マシンやコンテナーがリセットされたかのように、すべてシャットダウン処理なしで終了しました</translation>
    </message>
    <message>
        <source>{count} of {attempts} WebSockets were refused on {nodes}</source>
        <translation>{nodes}でWebSocket接続{attempts}件中{count}件が拒否されました</translation>
    </message>
    <message>
        <source>{part} failed {count} times on {nodes}</source>
        <translation>{nodes}で{part}障害が{count}回発生しました</translation>
    </message>
    <message>
        <source>the job {job}</source>
        <translation>{job} ジョブ</translation>
    </message>
    <message>
        <source>See whether the kernel killed it for memory.
No output: nothing since the last boot points to memory.</source>
        <translation>メモリ不足でカーネルに強制終了されたかを確認してください。
出力なし: 前回のブート以降、メモリ不足の形跡はありません。</translation>
    </message>
    <message>
        <source>Find out whether the machine lost power or was reset, or the container was killed. Give a container enough time to stop.</source>
        <translation>マシンの電源断やリセット、コンテナーの強制終了がなかったか確認してください。コンテナーには停止までの時間を十分に与えてください。</translation>
    </message>
    <message>
        <source>this happened at each of the last {atStarts} starts</source>
        <translation>直近{atStarts}回の起動で毎回発生しました</translation>
    </message>
    <message>
        <source>It began with another version. Read that version&apos;s upgrade notes and look for a patch release, or plan the way back.</source>
        <translation>バージョンの変更後に始まりました。そのバージョンのアップグレードノートを読んでパッチリリースを探すか、切り戻しを計画してください。</translation>
    </message>
    <message>
        <source>{step} Look at these settings: {settings}.</source>
        <translation>{step}次の設定を確認してください: {settings}。</translation>
    </message>
    <message>
        <source>Check the Origin header that these clients send and the proxy passes on. It must match ServiceSettings.SiteURL, or be listed in AllowCorsFrom.</source>
        <translation>これらのクライアントが送信し、プロキシが転送する Origin ヘッダーを確認してください。ServiceSettings.SiteURL と一致するか、AllowCorsFrom に含まれている必要があります。</translation>
    </message>
    <message>
        <source>Check the database server&apos;s disk and the owner of its files. If data is damaged, copy the data folder before you reindex or restore.</source>
        <translation>データベースサーバーのディスクとファイルの所有者を確認してください。データが破損している場合は、インデックスの再構築や復元の前にデータフォルダーをコピーしてください。</translation>
    </message>
    <message>
        <source>Check the scope and the redirect address at the provider. The redirect address must begin with the address that users open.</source>
        <translation>プロバイダー側のスコープとリダイレクト先を確認してください。リダイレクト先は、ユーザーがアクセスするアドレスで始まる必要があります。</translation>
    </message>
    <message>
        <source>Compare System Console &gt; Authentication &gt; SAML 2.0 with the provider&apos;s settings, and read the provider&apos;s log.</source>
        <translation>システムコンソール &gt; 認証 &gt; SAML 2.0 をプロバイダーの設定と照合し、プロバイダーのログを確認してください。</translation>
    </message>
    <message>
        <source>Correct the name and region of the bucket, or restore it.</source>
        <translation>バケットの名前とリージョンを修正するか、バケットを復元してください。</translation>
    </message>
    <message>
        <source>Correct what the error names in gitlab.rb or GITLAB_OMNIBUS_CONFIG, and reconfigure.</source>
        <translation>gitlab.rb または GITLAB_OMNIBUS_CONFIG でエラーに示された箇所を修正し、reconfigure を実行してください。</translation>
    </message>
    <message>
        <source>Enlarge /dev/shm on the database server. For a container, raise shm_size, which is 64 MB by default.</source>
        <translation>データベースサーバーの /dev/shm を拡張してください。コンテナーの場合は shm_size (既定は 64 MB) を増やしてください。</translation>
    </message>
    <message>
        <source>Free up space on the database server, or enlarge its disk. Never delete its write-ahead log by hand.</source>
        <translation>データベースサーバーの空き容量を確保するか、ディスクを拡張してください。WAL は絶対に手動で削除しないでください。</translation>
    </message>
    <message>
        <source>Go has proved that these goroutines can never wake up. Only a restart frees them; send the dump to the vendor.</source>
        <translation>これらのgoroutineが再開できないことをGoが確認しました。解放するには再起動が必要です。ダンプをベンダーに送ってください。</translation>
    </message>
    <message>
        <source>Make every proxy on the way use HTTP/1.1, and pass on the Upgrade and Connection headers.</source>
        <translation>経路上のすべてのプロキシで HTTP/1.1 を使い、Upgrade ヘッダーと Connection ヘッダーを転送するようにしてください。</translation>
    </message>
    <message>
        <source>Mattermost does not support MariaDB</source>
        <translation>Mattermost は MariaDB に対応していません</translation>
    </message>
    <message>
        <source>One side speaks TLS and the other does not. Make the port and the kind of encryption match.</source>
        <translation>片側だけが TLS を使用しています。ポートと暗号化方式を合わせてください。</translation>
    </message>
    <message>
        <source>Point the nodes to the current Redis primary.</source>
        <translation>ノードの接続先を現在の Redis プライマリに変更してください。</translation>
    </message>
    <message>
        <source>PostgreSQL lacks shared memory</source>
        <translation>PostgreSQL の共有メモリが不足しています</translation>
    </message>
    <message>
        <source>Raise fs.inotify.max_user_watches and max_user_instances on the host.</source>
        <translation>ホストの fs.inotify.max_user_watches と max_user_instances を増やしてください。</translation>
    </message>
    <message>
        <source>Raise that limit on the database server. Its own log names the query, and often the setting.</source>
        <translation>データベースサーバーでその上限を引き上げてください。データベースのログには該当のクエリと、多くの場合は設定名も記録されています。</translation>
    </message>
    <message>
        <source>Redis does not offer this command. Check its version, its cluster mode and the user&apos;s ACL.</source>
        <translation>Redis でこのコマンドを使用できません。バージョン、クラスターモード、ユーザーの ACL を確認してください。</translation>
    </message>
    <message>
        <source>Redis refuses writes until it can save again. Check the space and permissions of its data folder, on its own machine.</source>
        <translation>Redis は再び保存できるようになるまで書き込みを拒否します。Redis のマシンで、データフォルダーの空き容量と権限を確認してください。</translation>
    </message>
    <message>
        <source>Restore the LDAP server: it is slow or does not answer.</source>
        <translation>LDAPサーバーを復旧してください。応答が遅いか、応答がありません。</translation>
    </message>
    <message>
        <source>Set ICE Host Override in the settings of Calls, or let the node reach the STUN server on UDP port 3478.</source>
        <translation>Calls の設定で ICE Host Override を指定するか、ノードから STUN サーバーの UDP ポート 3478 に到達できるようにしてください。</translation>
    </message>
    <message>
        <source>Set ServiceSettings.SiteURL to the address that users open.</source>
        <translation>ServiceSettings.SiteURL に、ユーザーがアクセスするアドレスを設定してください。</translation>
    </message>
    <message>
        <source>Take a thread dump while it happens, to see what they wait for.</source>
        <translation>発生中にスレッドダンプを取得し、スレッドが何を待っているか確認してください。</translation>
    </message>
    <message>
        <source>The address is incomplete, or another service answers there. Correct the host and the port.</source>
        <translation>アドレスが不完全か、別のサービスが応答しています。ホストとポートを修正してください。</translation>
    </message>
    <message>
        <source>The directory demands a protected login. Choose STARTTLS for port 389, or TLS for port 636.</source>
        <translation>ディレクトリが保護されたログインを要求しています。ポート 389 では STARTTLS、ポート 636 では TLS を選択してください。</translation>
    </message>
    <message>
        <source>The directory does not have that name. Correct the base DN, and check that the bind user may read it.</source>
        <translation>ディレクトリにその名前がありません。ベース DN を修正し、バインドユーザーに読み取り権限があるか確認してください。</translation>
    </message>
    <message>
        <source>The directory refuses the operation. Check that a bind user is set, and which rights it has.</source>
        <translation>ディレクトリが操作を拒否しています。バインドユーザーが設定されていることと、その権限を確認してください。</translation>
    </message>
    <message>
        <source>The directory rejects the search for groups. Check the group filter and the names of the group attributes.</source>
        <translation>ディレクトリがグループの検索を拒否しています。グループフィルターとグループの属性名を確認してください。</translation>
    </message>
    <message>
        <source>The issuer, the audience and the login address must be the same on both sides.</source>
        <translation>発行者、オーディエンス、ログインアドレスは双方で一致している必要があります。</translation>
    </message>
    <message>
        <source>The licence does not cover this. Renew or extend it, or turn the feature off.</source>
        <translation>ライセンスの対象外です。ライセンスを更新または拡張するか、この機能を無効にしてください。</translation>
    </message>
    <message>
        <source>The login needs encryption. Choose STARTTLS for port 587, or TLS for port 465. If the mail server needs no login, turn the login off.</source>
        <translation>認証には暗号化が必要です。ポート 587 では STARTTLS、ポート 465 では TLS を選択してください。メールサーバーが認証を必要としない場合は、認証を無効にしてください。</translation>
    </message>
    <message>
        <source>The mail server does not accept this way of logging in. Allow SMTP AUTH for the account, use an app password, or turn the login off for an open relay.</source>
        <translation>メールサーバーがこの認証方式を受け付けません。アカウントで SMTP AUTH を許可するか、アプリパスワードを使うか、オープンリレーの場合は認証を無効にしてください。</translation>
    </message>
    <message>
        <source>The mail server does not relay for this node. Turn the login on, or allow the node&apos;s address and name on the mail server.</source>
        <translation>メールサーバーがこのノードからのメールを中継しません。認証を有効にするか、メールサーバーでノードのアドレスと名前を許可してください。</translation>
    </message>
    <message>
        <source>The mail server refuses the sender. Set a sender address that the account may use.</source>
        <translation>メールサーバーが送信者を拒否しています。そのアカウントで使用できる送信元アドレスを設定してください。</translation>
    </message>
    <message>
        <source>The other side is full, not this node. Free up space or memory there, or raise its limit.</source>
        <translation>容量が不足しているのは、このノードではなく接続先です。接続先でディスクやメモリの空きを確保するか、上限を引き上げてください。</translation>
    </message>
    <message>
        <source>The other side is overloaded, or limits the rate. Read its log, and raise its limit or capacity.</source>
        <translation>接続先が過負荷か、レート制限をかけています。接続先のログを確認し、上限または処理能力を引き上げてください。</translation>
    </message>
    <message>
        <source>The outgoing proxy failed. Check HTTPS_PROXY and NO_PROXY in the service&apos;s environment.</source>
        <translation>送信プロキシで障害が発生しました。サービスの環境変数 HTTPS_PROXY と NO_PROXY を確認してください。</translation>
    </message>
    <message>
        <source>The provider does not send that attribute. Its name must be the same on both sides, and the user needs a value for it.</source>
        <translation>プロバイダーがその属性を送信していません。属性名が双方で一致し、ユーザーに値が設定されている必要があります。</translation>
    </message>
    <message>
        <source>The search does not suit the directory. Check the filters and the names of the attributes.</source>
        <translation>検索条件がディレクトリに合っていません。フィルターと属性名を確認してください。</translation>
    </message>
    <message>
        <source>The search exceeds a limit of the directory. Set a page size below that limit, or narrow the filter.</source>
        <translation>検索がディレクトリの上限を超えています。ページサイズを上限より小さくするか、フィルターを絞り込んでください。</translation>
    </message>
    <message>
        <source>The server blocks requests to internal addresses. If you trust that host, allow it.</source>
        <translation>サーバーが内部アドレスへのリクエストをブロックしています。信頼できるホストであれば許可してください。</translation>
    </message>
    <message>
        <source>The store cannot use its encryption key. Grant access to that key, or turn server-side encryption off.</source>
        <translation>ストアが暗号化キーを使用できません。キーへのアクセスを許可するか、サーバー側の暗号化を無効にしてください。</translation>
    </message>
    <message>
        <source>The store lacks these files. Check that all nodes use the same bucket and prefix, and that the old files were copied there.</source>
        <translation>ストアにこれらのファイルがありません。全ノードが同じバケットとプレフィックスを使っているか、以前のファイルがそこにコピー済みかを確認してください。</translation>
    </message>
    <message>
        <source>The two sides cannot agree on TLS. Compare their versions and ciphers, and check whether a client certificate is required.</source>
        <translation>TLS のネゴシエーションに失敗しています。双方のバージョンと暗号スイートを比較し、クライアント証明書が必要かどうか確認してください。</translation>
    </message>
    <message>
        <source>This is the default, so probably no mail server was set up. Enter yours, or turn e-mail notifications off.</source>
        <translation>既定値のままなので、メールサーバーが未設定と思われます。使用するメールサーバーを入力するか、メール通知を無効にしてください。</translation>
    </message>
    <message>
        <source>Turn encryption on or off on both sides alike, and give the provider the certificate that belongs to the private key.</source>
        <translation>暗号化の有効・無効を双方でそろえ、秘密鍵に対応する証明書をプロバイダーに登録してください。</translation>
    </message>
    <message>
        <source>Turn on TLS in the database, or change sslmode in the data source.</source>
        <translation>データベースで TLS を有効にするか、データソースの sslmode を変更してください。</translation>
    </message>
    <message>
        <source>Upgrade the database from {logFound} to {logNeeded} or later.</source>
        <translation>データベースを {logFound} から {logNeeded} 以降にアップグレードしてください。</translation>
    </message>
    <message>
        <source>Upgrade the database to a version that the server supports.</source>
        <translation>サーバーが対応しているバージョンにデータベースをアップグレードしてください。</translation>
    </message>
    <message>
        <source>a server that it called has run out of something</source>
        <translation>呼び出し先のサーバーで何らかのリソースが枯渇しています</translation>
    </message>
    <message>
        <source>access to LDAP</source>
        <translation>LDAPへのアクセス</translation>
    </message>
    <message>
        <source>access to the Marketplace</source>
        <translation>マーケットプレイスへのアクセス</translation>
    </message>
    <message>
        <source>access to the key manager</source>
        <translation>キーマネージャーへのアクセス</translation>
    </message>
    <message>
        <source>all worker threads were busy</source>
        <translation>すべてのワーカースレッドが使用中でした</translation>
    </message>
    <message>
        <source>calling integrations</source>
        <translation>連携機能の呼び出し</translation>
    </message>
    <message>
        <source>calling webhooks</source>
        <translation>Webhookの呼び出し</translation>
    </message>
    <message>
        <source>fetching a token for an endpoint</source>
        <translation>エンドポイント用トークンの取得</translation>
    </message>
    <message>
        <source>it may watch no more files</source>
        <translation>これ以上ファイルを監視できません</translation>
    </message>
    <message>
        <source>leaked</source>
        <translation>リーク</translation>
    </message>
    <message>
        <source>logging in</source>
        <translation>ログイン</translation>
    </message>
    <message>
        <source>reading files</source>
        <translation>ファイルの読み取り</translation>
    </message>
    <message>
        <source>running slash commands</source>
        <translation>スラッシュコマンドの実行</translation>
    </message>
    <message>
        <source>searching</source>
        <translation>検索</translation>
    </message>
    <message>
        <source>sending e-mail</source>
        <translation>メール送信</translation>
    </message>
    <message>
        <source>sending push notifications</source>
        <translation>プッシュ通知の送信</translation>
    </message>
    <message>
        <source>single sign-on</source>
        <translation>シングルサインオン</translation>
    </message>
    <message>
        <source>stored secrets cannot be decrypted</source>
        <translation>保存済みのシークレットを復号できません</translation>
    </message>
    <message>
        <source>the database server cannot use its files</source>
        <translation>データベースサーバーが自身のファイルを使用できません</translation>
    </message>
    <message>
        <source>the database server has reached a limit</source>
        <translation>データベースサーバーが上限に達しました</translation>
    </message>
    <message>
        <source>the database server&apos;s disk is full</source>
        <translation>データベースサーバーのディスクに空きがありません</translation>
    </message>
    <message>
        <source>this version does not support the database</source>
        <translation>このバージョンは使用中のデータベースに対応していません</translation>
    </message>
    <message>
        <source>uploading</source>
        <translation>アップロード</translation>
    </message>
    <message>
        <source>waiting for the LDAP server</source>
        <translation>LDAPサーバー待ち</translation>
    </message>
    <message>
        <source>{part} cannot save its data</source>
        <translation>{part}がデータを保存できません</translation>
    </message>
    <message>
        <source>{part} is a read-only replica</source>
        <translation>{part}は読み取り専用のレプリカです</translation>
    </message>
    <message>
        <source>{part} needs an encrypted connection</source>
        <translation>{part}には暗号化された接続が必要です</translation>
    </message>
    <message>
        <source>Start the service that it calls, or correct its address in the configuration.</source>
        <translation>呼び出し先のサービスを起動するか、設定のアドレスを修正してください。</translation>
    </message>
    <message>
        <source>Check that the gateway answers over HTTPS. This can follow a reload of its SSL profiles; otherwise see which process has the port.</source>
        <translation>ゲートウェイが HTTPS で応答するか確認してください。SSL プロファイルの再読み込み後に起こることがあります。それ以外の場合は、ポートを使用しているプロセスを確認してください。</translation>
    </message>
    <message>
        <source>the HTTPS listener could not open its port</source>
        <translation>HTTPS リスナーがポートを開けませんでした</translation>
    </message>
    <message>
        <source>Any users who reach {nodes} may be affected.</source>
        <translation>{nodes}に接続するユーザーに影響する可能性があります。</translation>
    </message>
    <message>
        <source>Too few requests were seen to compare any activity.</source>
        <translation>リクエストが少なく、どの操作も比較できません。</translation>
    </message>
    <message>
        <source>Estimated rows here: {value}.</source>
        <translation>この環境の推定行数: {value}。</translation>
    </message>
    <message>
        <source>Only for: {value}.</source>
        <translation>対象: {value}。</translation>
    </message>
    <message>
        <source>Without steps, it is unknown whether users are cut off.</source>
        <translation>ステップがないため、サービスが止まるかどうかは不明です。</translation>
    </message>
    <message>
        <source>No step cuts users off.</source>
        <translation>サービスが止まるステップはありません。</translation>
    </message>
    <message>
        <source>It is unknown how long it takes.</source>
        <translation>所要時間は不明です。</translation>
    </message>
    <message>
        <source>The first stage takes about {value}.</source>
        <translation>最初の段階の所要時間は約{value}です。</translation>
    </message>
    <message>
        <source>It takes about {value}.</source>
        <translation>所要時間は約{value}です。</translation>
    </message>
    <message>
        <source>A large database takes longer.</source>
        <translation>データベースが大きいとさらにかかります。</translation>
    </message>
    <message>
        <source>It is unknown whether it can be undone.</source>
        <translation>元に戻せるかどうかは不明です。</translation>
    </message>
    <message>
        <source>It cannot be undone once the replica is promoted.</source>
        <translation>レプリカの昇格後は元に戻せません。</translation>
    </message>
    <message>
        <source>A restart leaves nothing to undo.</source>
        <translation>再起動では元に戻すものはありません。</translation>
    </message>
    <message>
        <source>It can be rolled back step by step.</source>
        <translation>1ステップずつロールバックできます。</translation>
    </message>
    <message>
        <source>It can be rolled back, but undoing migrations may need the database backup.</source>
        <translation>ロールバックできますが、マイグレーションの取り消しにはデータベースのバックアップが必要な場合があります。</translation>
    </message>
    <message>
        <source>It can be rolled back, but a rollback does not undo this:</source>
        <translation>ロールバックできますが、次の変更は元に戻りません:</translation>
    </message>
    <message>
        <source>The vendor&apos;s documents disagree on whether these two versions may run together.</source>
        <translation>この2つのバージョンを混在できるかどうか、ベンダーの文書間で記述が異なります。</translation>
    </message>
    <message>
        <source>The vendor&apos;s documents disagree on {value}.</source>
        <translation>ベンダーの文書間で記述が異なります: {value}。</translation>
    </message>
    <message>
        <source>For the later stage {value}</source>
        <translation>後の段階（{value}）で行う作業</translation>
    </message>
    <message>
        <source>After the upgrade</source>
        <translation>アップグレード後</translation>
    </message>
    <message>
        <source>Before the upgrade</source>
        <translation>アップグレード前</translation>
    </message>
    <message>
        <source>At step {value}, when the new version first starts</source>
        <translation>ステップ{value}（新バージョンの初回起動時）</translation>
    </message>
    <message>
        <source>Since {value}.</source>
        <translation>{value}以降。</translation>
    </message>
    <message>
        <source>Duration: {value}.</source>
        <translation>所要時間: {value}。</translation>
    </message>
    <message>
        <source>Does not concern this cluster</source>
        <translation>このクラスターには該当しない項目</translation>
    </message>
    <message>
        <source>The changes in detail</source>
        <translation>変更の詳細</translation>
    </message>
    <message>
        <source>Background and sources</source>
        <translation>背景と出典</translation>
    </message>
    <message>
        <source>See {value}</source>
        <translation>参照: {value}</translation>
    </message>
    <message>
        <source>The upgrade rules date from {value}.</source>
        <translation>アップグレードのルールは{value}時点のものです。</translation>
    </message>
    <message>
        <source>Tasks for this step</source>
        <translation>このステップの作業</translation>
    </message>
    <message>
        <source>Newest patches</source>
        <translation>最新のパッチ</translation>
    </message>
    <message>
        <source>The running {from} is newer than the release data. A patch can bring migrations that block an upgrade, so read its upgrade notes.</source>
        <translation>稼働中の{from}はリリースデータより新しいバージョンです。パッチのマイグレーションがアップグレードを妨げることがあるため、注意事項を確認してください。</translation>
    </message>
    <message>
        <source>{release} needs {software} {version} or later. Check which version you run.</source>
        <translation>{release}には{software} {version}以降が必要です。使用中のバージョンを確認してください。</translation>
    </message>
    <message>
        <source>{version}, end of support unknown</source>
        <translation>{version}, サポート終了日不明</translation>
    </message>
    <message>
        <source>{version}, support ended {date}</source>
        <translation>{version}, {date}にサポート終了</translation>
    </message>
    <message>
        <source>{version}, extended support until {date}</source>
        <translation>{version}, {date}まで延長サポート</translation>
    </message>
    <message>
        <source>{version}, supported until {date}</source>
        <translation>{version}, {date}までサポート</translation>
    </message>
    <message>
        <source>{version} (recommended)</source>
        <translation>{version}（推奨）</translation>
    </message>
    <message>
        <source>Rollcall cannot read the database, so see in the logs whether a migration runs.</source>
        <translation>Rollcallはデータベースを読み取れません。マイグレーションが実行中かどうかはログで確認してください。</translation>
    </message>
    <message>
        <source>With the current schema, {from} has problems on {nodes}.</source>
        <translation>現在のスキーマでは、{nodes}の{from}に問題があります。</translation>
    </message>
    <message>
        <source>With the current schema, {from} is running and healthy on {nodes}.</source>
        <translation>現在のスキーマで、{nodes}の{from}は正常に稼働しています。</translation>
    </message>
    <message>
        <source>Recommended: wait for the migration to end.</source>
        <translation>推奨: マイグレーションの終了を待ってください。</translation>
    </message>
    <message>
        <source>Recommended: find the cause first. If it is the schema, restore the dump.</source>
        <translation>推奨: まず原因を調べ、スキーマが原因ならダンプを復元してください。</translation>
    </message>
    <message>
        <source>Recommended: check the upgrade notes, and keep the dump ready.</source>
        <translation>推奨: アップグレードの注意事項を確認し、ダンプを用意しておいてください。</translation>
    </message>
    <message>
        <source>Recommended: keep the database if you roll back.</source>
        <translation>推奨: ロールバックする場合も、データベースはそのままにしてください。</translation>
    </message>
    <message>
        <source>Recommended: let any migration end, and keep the database.</source>
        <translation>推奨: 実行中のマイグレーションがあれば終了を待ち、データベースはそのままにしてください。</translation>
    </message>
    <message>
        <source>No node shows whether {from} works with the current schema.</source>
        <translation>{from}が現在のスキーマで動作するかを確認できるノードがありません。</translation>
    </message>
    <message>
        <source>The procedure was abandoned at this step: {value}.</source>
        <translation>手順は次のステップで中止されました: {value}。</translation>
    </message>
    <message>
        <source>These figures cover the procedure and its rollback.</source>
        <translation>以下の数値は、手順とそのロールバックの合計です。</translation>
    </message>
    <message>
        <source>Errors logged only since the change:</source>
        <translation>変更後にのみ記録されたエラー:</translation>
    </message>
    <message>
        <source>Errors logged only by {version}:</source>
        <translation>{version}でのみ記録されたエラー:</translation>
    </message>
    <message>
        <source>Pause the rollout</source>
        <translation>ロールアウトを一時停止</translation>
    </message>
    <message>
        <source>Resume the rollout</source>
        <translation>ロールアウトを再開</translation>
    </message>
    <message>
        <source>Have you fixed the cause? If you cannot, roll back.</source>
        <translation>原因は解消しましたか？解消できない場合はロールバックしてください。</translation>
    </message>
    <message>
        <source>Nothing is clearly worse. Activities with enough requests to compare: {count}.</source>
        <translation>明らかな悪化はありません。比較に十分なリクエストがあった操作の数: {count}。</translation>
    </message>
    <message>
        <source>no requests</source>
        <translation>リクエストなし</translation>
    </message>
    <message>
        <source>{failed} of {attempts} failed</source>
        <translation>{attempts}件中{failed}件失敗</translation>
    </message>
    <message>
        <source>too few to tell</source>
        <translation>件数不足</translation>
    </message>
    <message>
        <source>not known yet</source>
        <translation>未確認</translation>
    </message>
    <message>
        <source>may be worse</source>
        <translation>悪化の可能性</translation>
    </message>
    <message>
        <source>the old nodes got worse</source>
        <translation>旧ノードが悪化</translation>
    </message>
    <message>
        <source>worse</source>
        <translation>悪化</translation>
    </message>
    <message>
        <source>{version} on {nodes}</source>
        <translation>{nodes}の{version}</translation>
    </message>
    <message>
        <source>New settings on {nodes}</source>
        <translation>{nodes}の新しい設定</translation>
    </message>
    <message>
        <source>Before the change</source>
        <translation>変更前</translation>
    </message>
    <message>
        <source>Old settings on {nodes}</source>
        <translation>{nodes}の以前の設定</translation>
    </message>
    <message>
        <source>Running plugins</source>
        <translation>実行中のプラグイン</translation>
    </message>
    <message>
        <source>These nodes still run the old version, and rolling back does not undo the migration. If the new version works, override this and upgrade them.</source>
        <translation>これらのノードは旧バージョンのままで、ロールバックしてもマイグレーションは戻りません。新バージョンが正常なら、この条件をスキップしてアップグレードしてください。</translation>
    </message>
    <message>
        <source>Pause the rollout, or Kubernetes replaces the remaining pods.</source>
        <translation>ロールアウトを一時停止しないと、Kubernetesが残りのPodを置き換えます。</translation>
    </message>
    <message>
        <source>Take {nodes} out of the proxy, so that users reach only the other nodes.</source>
        <translation>ユーザーが他のノードだけに接続するよう、{nodes}をプロキシから切り離します。</translation>
    </message>
    <message>
        <source>Fix the cause, or roll back. The guide goes on once it sees that this works again. If it is intended, override it.</source>
        <translation>原因を解消するか、ロールバックしてください。回復を確認するとガイドは先に進みます。意図した変化であれば、条件をスキップしてください。</translation>
    </message>
    <message>
        <source>worse since the change</source>
        <translation>変更後に悪化</translation>
    </message>
    <message>
        <source>plugin {plugin} does not run</source>
        <translation>プラグイン{plugin}が動作していません</translation>
    </message>
    <message>
        <source>goroutines keep rising</source>
        <translation>goroutine数が増え続けています</translation>
    </message>
    <message>
        <source>{loss} on {nodes} since the migration</source>
        <translation>マイグレーション以降、{nodes} で{loss}</translation>
    </message>
    <message>
        <source>the upgrade is on hold: {why}</source>
        <translation>アップグレードは保留中です: {why}</translation>
    </message>
    <message>
        <source>the configuration change is on hold: {why}</source>
        <translation>設定変更は保留中です: {why}</translation>
    </message>
    <message>
        <source>it ran before the change</source>
        <translation>変更前は動作していました</translation>
    </message>
    <message>
        <source>there are {count}, against {usual} without the change</source>
        <translation>変更なしの{usual}に対して{count}あります</translation>
    </message>
    <message>
        <source>it takes {ms}, against {usualMs} without the change</source>
        <translation>変更なしの{usualMs}に対して{ms}かかります</translation>
    </message>
    <message>
        <source>{failed} of {attempts} attempts failed, against {usualFailed} of {usualAttempts} without the change</source>
        <translation>{attempts}件中{failed}件が失敗しました（変更なしでは{usualAttempts}件中{usualFailed}件）</translation>
    </message>
    <message>
        <source>Go to the window or terminal in which the guide runs. It shows the comparison, and how to go on or roll back.</source>
        <translation>ガイドを実行中のウィンドウまたはターミナルを開いてください。比較結果と、続行またはロールバックの方法が表示されます。</translation>
    </message>
    <message>
        <source>Change the setting, but only if enough replicas stream.</source>
        <translation>十分な数のレプリカがストリーミング中の場合のみ、設定を変更します。</translation>
    </message>
    <message>
        <source>Check that the dump can be read.</source>
        <translation>ダンプを読み取れることを確認します。</translation>
    </message>
    <message>
        <source>Check that the new program runs on this machine.</source>
        <translation>新しいプログラムがこのマシンで動作することを確認します。</translation>
    </message>
    <message>
        <source>Copy the configuration.</source>
        <translation>設定をコピーします。</translation>
    </message>
    <message>
        <source>Copy the new primary&apos;s data beside the old data.</source>
        <translation>新しいプライマリのデータを、古いデータの隣にコピーします。</translation>
    </message>
    <message>
        <source>Download the release.</source>
        <translation>リリースをダウンロードします。</translation>
    </message>
    <message>
        <source>Dump the database.</source>
        <translation>データベースをダンプします。</translation>
    </message>
    <message>
        <source>Give the replica the same setting.</source>
        <translation>レプリカにも同じ設定を適用します。</translation>
    </message>
    <message>
        <source>Go back to {from} and leave the database as it is?</source>
        <translation>データベースはそのままで{from}に戻しますか？</translation>
    </message>
    <message>
        <source>Install the package and hold it at this version.</source>
        <translation>パッケージをインストールし、このバージョンに固定します。</translation>
    </message>
    <message>
        <source>Is everything done that the upgrade notes for {to} ask for beforehand?</source>
        <translation>{to}の注意事項にある事前作業はすべて完了しましたか？</translation>
    </message>
    <message>
        <source>Keep a copy of the old version, unless a complete one exists.</source>
        <translation>完全なコピーがまだなければ、旧バージョンをコピーして残します。</translation>
    </message>
    <message>
        <source>Make the service&apos;s user the owner of config.json and of its folder.</source>
        <translation>config.jsonとそのフォルダーの所有者をサービスのユーザーにします。</translation>
    </message>
    <message>
        <source>Mark the server as a standby and stop it.</source>
        <translation>サーバーをスタンバイに指定して停止します。</translation>
    </message>
    <message>
        <source>Merge it with the node&apos;s own settings, in a new file.</source>
        <translation>ノード固有の設定とマージし、新しいファイルに保存します。</translation>
    </message>
    <message>
        <source>Put the configuration in place.</source>
        <translation>設定を配置します。</translation>
    </message>
    <message>
        <source>Put the old files back, if they were copied.</source>
        <translation>コピーがあれば、古いファイルを戻します。</translation>
    </message>
    <message>
        <source>Replace the old files, but only if the copy and the download are there.</source>
        <translation>コピーとダウンロードがそろっている場合のみ、古いファイルを置き換えます。</translation>
    </message>
    <message>
        <source>Rows that irreversible migrations deleted. Version 10 rejects every password that was used to log in, or was set, on version 11 or later; reset those with mmctl.</source>
        <translation>不可逆なマイグレーションで削除された行。バージョン11以降でログインに使用または設定したパスワードはバージョン10では使えないため、mmctlでリセットしてください。</translation>
    </message>
    <message>
        <source>Search the running server&apos;s environment.</source>
        <translation>稼働中のサーバーの環境変数を検索します。</translation>
    </message>
    <message>
        <source>Search the service&apos;s files.</source>
        <translation>サービスのファイルを検索します。</translation>
    </message>
    <message>
        <source>Send the configuration to the node.</source>
        <translation>設定をノードに送ります。</translation>
    </message>
    <message>
        <source>Set the owner and permissions.</source>
        <translation>所有者と権限を設定します。</translation>
    </message>
    <message>
        <source>Set up the service and its user.</source>
        <translation>サービスとそのユーザーを作成します。</translation>
    </message>
    <message>
        <source>Show its state and last checkpoint.</source>
        <translation>状態と最後のチェックポイントを表示します。</translation>
    </message>
    <message>
        <source>Show the configuration&apos;s checksum.</source>
        <translation>設定のチェックサムを表示します。</translation>
    </message>
    <message>
        <source>Show the free space and the size of the installation.</source>
        <translation>空き容量とインストールのサイズを表示します。</translation>
    </message>
    <message>
        <source>Show the installed version.</source>
        <translation>インストール済みのバージョンを表示します。</translation>
    </message>
    <message>
        <source>Swap the folders and start the server.</source>
        <translation>フォルダーを入れ替えてサーバーを起動します。</translation>
    </message>
    <message>
        <source>The database runs PostgreSQL {databaseVersion}, which is new enough for {to}.</source>
        <translation>データベースはPostgreSQL {databaseVersion}で、{to}の要件を満たしています。</translation>
    </message>
    <message>
        <source>The database runs PostgreSQL {databaseVersion}.</source>
        <translation>データベースはPostgreSQL {databaseVersion}です。</translation>
    </message>
    <message>
        <source>The old files are kept for a rollback. Configuration, data, logs and plugins stay.</source>
        <translation>古いファイルはロールバック用に保管します。設定、データ、ログ、プラグインは残ります。</translation>
    </message>
    <message>
        <source>The way back leaves the database as it is. The old version runs on a newer schema if every upgrade note says so, back to the previous extended support release. Otherwise abort, stop all servers and restore the dump, which loses everything written since. Rows that irreversible migrations deleted do not come back. Version 10 rejects every password that was used to log in, or was set, on version 11 or later; reset those with mmctl.</source>
        <translation>ロールバックはデータベースを変更しません。すべての注意事項で認められていれば、直前の延長サポートリリースまでの旧バージョンは新しいスキーマで動作します。そうでない場合は中止し、全サーバーを停止してダンプを復元してください。以降の書き込みは失われます。不可逆なマイグレーションで削除された行は戻りません。バージョン11以降でログインに使用または設定したパスワードはバージョン10では使えないため、mmctlでリセットしてください。</translation>
    </message>
    <message>
        <source>Unpack it.</source>
        <translation>展開します。</translation>
    </message>
    <message>
        <source>Verify the download.</source>
        <translation>ダウンロードを検証します。</translation>
    </message>
    <message>
        <source>Not clearly worse</source>
        <translation>明らかな悪化なし</translation>
    </message>
    <message>
        <source>Something may be worse, but not clearly.</source>
        <translation>悪化の可能性がありますが、明確ではありません。</translation>
    </message>
    <message>
        <source>{count} besides WebSockets</source>
        <translation>{count}（WebSocketを除く）</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>goroutine数</translation>
    </message>
    <message>
        <source>Keep in mind for the old nodes: {note}</source>
        <translation>旧ノードについての注意: {note}</translation>
    </message>
    <message>
        <source>Checked {nodes}: the configuration does not differ within a version.</source>
        <translation>{nodes}を確認しました。同じバージョン間で設定の違いはありません。</translation>
    </message>
    <message>
        <source>If you undid the change on purpose, roll back.</source>
        <translation>意図して変更を戻した場合は、ロールバックしてください。</translation>
    </message>
    <message>
        <source>not proven</source>
        <translation>未検証</translation>
    </message>
    <message>
        <source>Rollcall stopped after command {number} of {count}.</source>
        <translation>Rollcall は {count} 件中 {number} 件目のコマンドの後で実行を止めました。</translation>
    </message>
    <message>
        <source>If any of this step&apos;s commands have run, undo them now. Otherwise the proxy&apos;s next reload may cut users off.</source>
        <translation>このステップのコマンドを1つでも実行した場合は、すぐに元に戻してください。そのままでは、次にプロキシを再読み込みしたときにユーザーが接続できなくなるおそれがあります。</translation>
    </message>
    <message>
        <source>Complete. At least one comparison was inconclusive.</source>
        <translation>完了しました。結論が出なかった比較があります。</translation>
    </message>
    <message>
        <source>Failed requests of users, in all: {value}.</source>
        <translation>失敗したユーザーリクエストの合計: {value}。</translation>
    </message>
    <message>
        <source>The incident began</source>
        <translation>インシデントが発生しました</translation>
    </message>
    <message>
        <source>at least {time}</source>
        <translation>{time}以上</translation>
    </message>
    <message>
        <source>Open for</source>
        <translation>経過時間</translation>
    </message>
    <message>
        <source>Lasted</source>
        <translation>継続時間</translation>
    </message>
    <message>
        <source>Requests failed</source>
        <translation>失敗したリクエスト</translation>
    </message>
    <message>
        <source>Worst failure rate</source>
        <translation>最大失敗率</translation>
    </message>
    <message>
        <source>Times</source>
        <translation>回数</translation>
    </message>
    <message>
        <source>Last reported as: “{finding}”</source>
        <translation>最後の報告: 「{finding}」</translation>
    </message>
    <message>
        <source>The report lists the checks of that time, in English.</source>
        <translation>当時のチェック内容はレポートに英語で記載されています。</translation>
    </message>
    <message>
        <source>“{finding}”</source>
        <translation>「{finding}」</translation>
    </message>
    <message>
        <source>First sign of what was later reported as “{finding}”</source>
        <translation>後に「{finding}」と報告された問題の最初の兆候</translation>
    </message>
    <message>
        <source>Rollcall found the cause</source>
        <translation>Rollcall が原因を特定しました</translation>
    </message>
    <message>
        <source>Further findings with this cause: {count}</source>
        <translation>同じ原因によるその他の検出結果: {count}</translation>
    </message>
    <message>
        <source>Acknowledged by {name}: “{reason}”</source>
        <translation>{name} が確認済み: 「{reason}」</translation>
    </message>
    <message>
        <source>Not watched for {time}</source>
        <translation>未監視の時間: {time}</translation>
    </message>
    <message>
        <source>The severity changed: {severity}</source>
        <translation>重大度が変わりました: {severity}</translation>
    </message>
    <message>
        <source>The problem came back</source>
        <translation>問題が再発しました</translation>
    </message>
    <message>
        <source>The problem went away</source>
        <translation>問題が解消しました</translation>
    </message>
    <message>
        <source>The problem was gone when the watch resumed</source>
        <translation>監視の再開時には問題は解消していました</translation>
    </message>
    <message>
        <source>The incident ended</source>
        <translation>インシデントが終了しました</translation>
    </message>
    <message>
        <source>{hours} h {minutes} min</source>
        <translation>{hours} 時間 {minutes} 分</translation>
    </message>
    <message>
        <source>{minutes} min {number} s</source>
        <translation>{minutes} 分 {number} 秒</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} was down</source>
        <translation>
            <numerusform>{nodes} が停止していました</numerusform>
        </translation>
    </message>
    <message>
        <source>no answer from {nodes}</source>
        <translation>{nodes} からの応答なし</translation>
    </message>
    <message>
        <source>a failed health check on {nodes}</source>
        <translation>{nodes} のヘルスチェック失敗</translation>
    </message>
    <message>
        <source>repeated restarts of {nodes}</source>
        <translation>{nodes} の度重なる再起動</translation>
    </message>
    <message>
        <source>a crash of {nodes}</source>
        <translation>{nodes} のクラッシュ</translation>
    </message>
    <message>
        <source>a failed start of {nodes}</source>
        <translation>{nodes} の起動失敗</translation>
    </message>
    <message>
        <source>lack of memory on {nodes}</source>
        <translation>{nodes} のメモリ不足</translation>
    </message>
    <message>
        <source>a full disk on {nodes}</source>
        <translation>{nodes} のディスク容量不足</translation>
    </message>
    <message>
        <source>the cluster was split</source>
        <translation>クラスターが分断されていました</translation>
    </message>
    <message>
        <source>the cluster lost contact with {nodes}</source>
        <translation>クラスターと {nodes} の通信が途絶えました</translation>
    </message>
    <message>
        <source>the nodes ran different versions</source>
        <translation>ノード間でバージョンが異なっていました</translation>
    </message>
    <message>
        <source>the nodes had different settings</source>
        <translation>ノード間で設定が異なっていました</translation>
    </message>
    <message>
        <source>the guide held a change that made things worse</source>
        <translation>状況を悪化させた変更をガイドが保留しました</translation>
    </message>
    <message>
        <source>a wrong clock on {nodes}</source>
        <translation>{nodes} の時刻のずれ</translation>
    </message>
    <message>
        <source>errors at the proxy</source>
        <translation>プロキシでのエラー</translation>
    </message>
    <message>
        <source>WebSockets were refused by {nodes}</source>
        <translation>{nodes} が WebSocket を拒否しました</translation>
    </message>
    <message>
        <source>slow answers from {nodes}</source>
        <translation>{nodes} の応答遅延</translation>
    </message>
    <message>
        <source>errors on {nodes}</source>
        <translation>{nodes} でのエラー</translation>
    </message>
    <message>
        <source>goroutines piled up on {nodes}</source>
        <translation>{nodes} で goroutine が滞留しました</translation>
    </message>
    <message>
        <source>the cluster was overloaded</source>
        <translation>クラスターが過負荷でした</translation>
    </message>
    <message>
        <source>a lock on {nodes}</source>
        <translation>{nodes} のロック</translation>
    </message>
    <message>
        <source>the database took no writes</source>
        <translation>データベースに書き込めませんでした</translation>
    </message>
    <message>
        <source>replication to {nodes} fell behind</source>
        <translation>{nodes} へのレプリケーションが遅延しました</translation>
    </message>
    <message>
        <source>a shortage of database connections</source>
        <translation>データベース接続の不足</translation>
    </message>
    <message>
        <source>a fault in “{part}”</source>
        <translation>「{part}」の障害</translation>
    </message>
    <message>
        <source>“{reason}” was reported</source>
        <translation>「{reason}」が報告されました</translation>
    </message>
    <message>
        <source>“{reason}” was reported for {nodes}</source>
        <translation>{nodes} で「{reason}」が報告されました</translation>
    </message>
    <message>
        <source>requests were slow</source>
        <translation>リクエストに時間がかかりました</translation>
    </message>
    <message>
        <source>requests failed</source>
        <translation>リクエストが失敗しました</translation>
    </message>
    <message>
        <source>an outage</source>
        <translation>サービス停止</translation>
    </message>
    <message>
        <source>degraded service</source>
        <translation>サービス品質の低下</translation>
    </message>
    <message>
        <source>failed for {time}</source>
        <translation>停止 {time}</translation>
    </message>
    <message>
        <source>degraded for {time}</source>
        <translation>品質低下 {time}</translation>
    </message>
    <message>
        <source>planned downtime of {time}</source>
        <translation>計画停止 {time}</translation>
    </message>
    <message>
        <source>impact unknown for {time}</source>
        <translation>影響不明 {time}</translation>
    </message>
    <message>
        <source>watched for {time}</source>
        <translation>監視 {time}</translation>
    </message>
    <message>
        <source>not watched</source>
        <translation>未監視</translation>
    </message>
    <message>
        <source>d MMM</source>
        <translation>M月d日</translation>
    </message>
    <message>
        <source>Overall</source>
        <translation>全体</translation>
    </message>
    <message numerus="yes">
        <source>In {count} day</source>
        <translation>
            <numerusform>あと {count} 日</numerusform>
        </translation>
    </message>
    <message>
        <source>Support for {version} has ended</source>
        <translation>{version} のサポートは終了しています</translation>
    </message>
    <message>
        <source>Support for {version} ends on {date}</source>
        <translation>{version} のサポートは {date} に終了します</translation>
    </message>
    <message>
        <source>Support for {version} ended on {date}</source>
        <translation>{version} のサポートは {date} に終了しました</translation>
    </message>
    <message>
        <source>The certificate of {host} expires on {date}</source>
        <translation>{host} の証明書は {date} に期限切れになります</translation>
    </message>
    <message>
        <source>The certificate of {host} expired on {date}</source>
        <translation>{host} の証明書は {date} に期限切れになりました</translation>
    </message>
    <message>
        <source>The licence expires on {date}</source>
        <translation>ライセンスは {date} に期限切れになります</translation>
    </message>
    <message>
        <source>The licence expired on {date}</source>
        <translation>ライセンスは {date} に期限切れになりました</translation>
    </message>
    <message>
        <source>There is no other node to take over</source>
        <translation>処理を引き継げるノードがありません</translation>
    </message>
    <message>
        <source>It is not known whether the others could carry the load</source>
        <translation>残りのノードで負荷を処理できるかは不明です</translation>
    </message>
    <message>
        <source>This needs the CPU time and the number of cores from the metrics of every node.</source>
        <translation>全ノードのメトリクスに CPU 時間とコア数が必要です。</translation>
    </message>
    <message>
        <source>Too little load has been recorded so far.</source>
        <translation>負荷の記録がまだ足りません。</translation>
    </message>
    <message>
        <source>About {share} of each {cores}-core node, estimated from {hour}. Hours with data: {hours}.</source>
        <translation>{hour} の負荷からの推定で、各ノード（{cores} コア）の約 {share}。データは {hours} 時間分です。</translation>
    </message>
    <message>
        <source>The others lack the CPU for your busiest hour</source>
        <translation>残りのノードではピーク時の CPU が足りません</translation>
    </message>
    <message>
        <source>The others barely have the CPU for your busiest hour</source>
        <translation>残りのノードではピーク時の CPU にほとんど余裕がありません</translation>
    </message>
    <message>
        <source>The others have the CPU for the load seen so far</source>
        <translation>これまでの負荷なら残りのノードの CPU で足ります</translation>
    </message>
    <message>
        <source>The others have the CPU for your busiest hour</source>
        <translation>ピーク時も残りのノードの CPU で足ります</translation>
    </message>
    <message>
        <source>No availability was recorded in this period.</source>
        <translation>この期間の可用性は記録されていません。</translation>
    </message>
    <message>
        <source>The record of availability begins on {time}.</source>
        <translation>可用性の記録は {time} からです。</translation>
    </message>
    <message>
        <source>These are the longest of {count} gaps.</source>
        <translation>全 {count} 件の空白期間のうち、長いものを示しています。</translation>
    </message>
    <message>
        <source>{first} to {last}</source>
        <translation>{first}～{last}</translation>
    </message>
    <message>
        <source>Available, of the time watched</source>
        <translation>監視時間中の可用性</translation>
    </message>
    <message>
        <source>Outage</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Degraded</source>
        <translation>品質低下</translation>
    </message>
    <message>
        <source>Watched</source>
        <translation>監視済み</translation>
    </message>
    <message>
        <source>Not watched</source>
        <translation>未監視</translation>
    </message>
    <message>
        <source>Planned downtime</source>
        <translation>計画停止</translation>
    </message>
    <message>
        <source>Requests a second, busiest hour of each day</source>
        <translation>毎秒のリクエスト数（各日のピーク時）</translation>
    </message>
    <message>
        <source>Requests a second at the busiest times</source>
        <translation>ピーク時の毎秒のリクエスト数</translation>
    </message>
    <message>
        <source>Requests a second</source>
        <translation>毎秒のリクエスト数</translation>
    </message>
    <message>
        <source>All nodes</source>
        <translation>全ノード</translation>
    </message>
    <message>
        <source>Not watched from {first} to {last} ({time})</source>
        <translation>{first}～{last} は未監視（{time}）</translation>
    </message>
    <message>
        <source>Rollback from {from} to {to}</source>
        <translation>{from} から {to} へのロールバック</translation>
    </message>
    <message>
        <source>Upgrade from {from} to {to}</source>
        <translation>{from} から {to} へのアップグレード</translation>
    </message>
    <message>
        <source>{title} (aborted)</source>
        <translation>{title}（中止）</translation>
    </message>
    <message>
        <source>{title} (not finished)</source>
        <translation>{title}（未完了）</translation>
    </message>
    <message>
        <source>The procedure was completed</source>
        <translation>手順が完了しました</translation>
    </message>
    <message>
        <source>The procedure was aborted</source>
        <translation>手順が中止されました</translation>
    </message>
    <message numerus="yes">
        <source>{count} incident</source>
        <translation>
            <numerusform>インシデント {count} 件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} upgrade</source>
        <translation>
            <numerusform>アップグレード {count} 件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{count} procedure</source>
        <translation>
            <numerusform>手順 {count} 件</numerusform>
        </translation>
    </message>
    <message>
        <source>downloads failed</source>
        <translation>ダウンロードが失敗しました</translation>
    </message>
    <message>
        <source>downloads were slow</source>
        <translation>ダウンロードに時間がかかりました</translation>
    </message>
    <message>
        <source>integrations failed</source>
        <translation>連携機能が失敗しました</translation>
    </message>
    <message>
        <source>integrations were slow</source>
        <translation>連携機能に時間がかかりました</translation>
    </message>
    <message>
        <source>logging in was slow</source>
        <translation>ログインに時間がかかりました</translation>
    </message>
    <message>
        <source>mail was not sent</source>
        <translation>メールが送信されませんでした</translation>
    </message>
    <message>
        <source>posting was slow</source>
        <translation>投稿に時間がかかりました</translation>
    </message>
    <message>
        <source>push notifications failed</source>
        <translation>プッシュ通知が失敗しました</translation>
    </message>
    <message>
        <source>reading posts was slow</source>
        <translation>投稿の読み込みに時間がかかりました</translation>
    </message>
    <message>
        <source>search was slow</source>
        <translation>検索に時間がかかりました</translation>
    </message>
    <message>
        <source>searches failed</source>
        <translation>検索が失敗しました</translation>
    </message>
    <message>
        <source>some posts could not be read</source>
        <translation>一部の投稿を読み込めませんでした</translation>
    </message>
    <message>
        <source>some posts were not sent</source>
        <translation>一部の投稿が送信されませんでした</translation>
    </message>
    <message>
        <source>some users could not log in</source>
        <translation>一部のユーザーがログインできませんでした</translation>
    </message>
    <message>
        <source>uploads failed</source>
        <translation>アップロードが失敗しました</translation>
    </message>
    <message>
        <source>uploads were slow</source>
        <translation>アップロードに時間がかかりました</translation>
    </message>
    <message>
        <source>users could not log in</source>
        <translation>ユーザーがログインできませんでした</translation>
    </message>
    <message>
        <source>users could not post</source>
        <translation>ユーザーが投稿できませんでした</translation>
    </message>
    <message>
        <source>users could not read posts</source>
        <translation>ユーザーが投稿を読めませんでした</translation>
    </message>
    <message>
        <source>a fault of the database</source>
        <translation>データベースの障害</translation>
    </message>
    <message>
        <source>a fault of the file store</source>
        <translation>ファイルストアの障害</translation>
    </message>
    <message>
        <source>not counting {nodes}, {clause}</source>
        <translation>{nodes} を除き、{clause}</translation>
    </message>
    <message>
        <source>not counting {nodes}, the cluster has no open problems</source>
        <translation>{nodes} を除き、クラスターに未解決の問題はありません</translation>
    </message>
    <message>
        <source>New messages show up live on only one side of the split.</source>
        <translation>新しいメッセージは、分断された片側にしかリアルタイムで表示されません。</translation>
    </message>
    <message>
        <source>The last health check showed no pending migration.</source>
        <translation>直近のヘルスチェックでは、未適用のマイグレーションはありませんでした。</translation>
    </message>
    <message>
        <source>It is unknown whether a migration is pending. If one is, a start empties the database.</source>
        <translation>未適用のマイグレーションがあるかどうかは不明です。ある場合、起動するとデータベースが空になります。</translation>
    </message>
    <message>
        <source>No pending migration</source>
        <translation>未適用のマイグレーションなし</translation>
    </message>
    <message>
        <source>This does not show that the dump was read to its end. Run the whole check, and make a new dump if it fails.</source>
        <translation>この出力では、ダンプを最後まで読み取れたか分かりません。チェック全体を実行し、失敗した場合はダンプを取り直してください。</translation>
    </message>
    <message>
        <source>It is unknown whether users are cut off: the release data does not cover this upgrade.</source>
        <translation>このアップグレードはリリースデータにないため、サービスが止まるかどうかは不明です。</translation>
    </message>
    <message>
        <source>After the backup</source>
        <translation>バックアップ後</translation>
    </message>
    <message>
        <source>{node} has reported a pending migration, so a restart would empty the database. Back it up and run the migration first.</source>
        <translation>{node}が未適用のマイグレーションを報告しており、再起動するとデータベースが空になります。先にバックアップを取り、マイグレーションを実行してください。</translation>
    </message>
    <message>
        <source>Users may be cut off while migrations block reads and writes of tables such as {tables}. An open transaction prolongs this.</source>
        <translation>マイグレーションが{tables}などのテーブルの読み書きをブロックする間、サービスが止まる可能性があります。未完了のトランザクションがあると長引きます。</translation>
    </message>
    <message>
        <source>It is unknown whether users are cut off: a migration may lock tables that they need.</source>
        <translation>マイグレーションが必要なテーブルをロックする可能性があり、サービスが止まるかどうかは不明です。</translation>
    </message>
    <message>
        <source>Users may be cut off: stopping a node also stops any database, Redis or Gitaly that is bundled with it.</source>
        <translation>ノードを停止すると同梱のデータベース、Redis、Gitalyも停止するため、サービスが止まる可能性があります。</translation>
    </message>
    <message>
        <source>It is unknown whether users are cut off: Rollcall cannot tell whether these nodes stand in for each other.</source>
        <translation>これらのノードが互いを代替できるかRollcallには判断できないため、サービスが止まるかどうかは不明です。</translation>
    </message>
    <message>
        <source>Expect downtime: the database {server} has the address of {node}, and a bundled database stops with its node.</source>
        <translation>ダウンタイムを見込んでください。データベース{server}は{node}と同じアドレスにあり、同梱のデータベースはノードとともに停止します。</translation>
    </message>
    <message>
        <source>{step} First make sure that no migration is pending, or the start empties the database.</source>
        <translation>{step}その前に、未適用のマイグレーションがないことを確認してください。ある場合、起動するとデータベースが空になります。</translation>
    </message>
    <message>
        <source>Anyone who entered a password on {to} cannot log in with it on {from}. If mail does not work or you are locked out yourself, use mmctl --local user change-password on a node.</source>
        <translation>{to}で入力されたパスワードでは、{from}にログインできません。メールが使えない場合や自分もログインできない場合は、ノード上でmmctl --local user change-passwordを使ってください。</translation>
    </message>
    <message>
        <source>Back up the database. Then run portusctl exec rake db:migrate in a container that is still running, or in a one-off container with another entry point.</source>
        <translation>データベースをバックアップしてください。その後、稼働中のコンテナか、エントリポイントを変えた一時コンテナでportusctl exec rake db:migrateを実行します。</translation>
    </message>
    <message>
        <source>Copy the list to this computer, then mail each account a reset link.</source>
        <translation>一覧をこのコンピューターにコピーし、各アカウントにリセット用リンクを送信します。</translation>
    </message>
    <message>
        <source>Do not start or restart Portus: it has reported a pending migration, and a start in that state empties its database.</source>
        <translation>Portusを起動または再起動しないでください。未適用のマイグレーションが報告されており、この状態で起動するとデータベースが空になります。</translation>
    </message>
    <message>
        <source>Does rake db:migrate:status list every migration as up?</source>
        <translation>rake db:migrate:statusで、すべてのマイグレーションがupになっていますか？</translation>
    </message>
    <message>
        <source>Has every listed account been given a reset link or a new password?</source>
        <translation>一覧のすべてのアカウントに、リセット用リンクか新しいパスワードを渡しましたか？</translation>
    </message>
    <message>
        <source>List the affected accounts.</source>
        <translation>影響を受けるアカウントの一覧を作成します。</translation>
    </message>
    <message>
        <source>Paste the output of the check. Or confirm that there is a dump that can be read to its end.</source>
        <translation>チェックの出力を貼り付けるか、最後まで読み取れるダンプがあることを確認してください。</translation>
    </message>
    <message>
        <source>Reset the passwords that {from} rejects</source>
        <translation>{from}で使えないパスワードをリセット</translation>
    </message>
    <message>
        <source>Start the service on {nodes}, unless a migration is pending: the start would then empty the database.</source>
        <translation>{nodes}でサービスを起動します。ただし未適用のマイグレーションがある場合は、データベースが空になるため起動しないでください。</translation>
    </message>
    <message>
        <source>The number of affected accounts. If it is 0, there is nothing to reset.</source>
        <translation>影響を受けるアカウントの数。0ならリセットは不要です。</translation>
    </message>
    <message>
        <source>pg_restore lists the tables of the dump, posts among them. The last line is &quot;The whole dump was read.&quot;</source>
        <translation>pg_restoreが、postsを含むダンプ内のテーブルを表示します。最後の行は「The whole dump was read.」です。</translation>
    </message>
    <message>
        <source>Some requests can fail while two versions run.</source>
        <translation>2つのバージョンが混在する間、一部のリクエストが失敗することがあります。</translation>
    </message>
    <message>
        <source>Some of the stored data cannot be read, so this summary may be incomplete.</source>
        <translation>保存データの一部を読み取れないため、このサマリーは不完全な可能性があります。</translation>
    </message>
    <message>
        <source>The service is down: no node can write to the database.</source>
        <translation>どのノードもデータベースに書き込めず、サービスが停止しています。</translation>
    </message>
    <message>
        <source>Nobody is served: no node answers.</source>
        <translation>応答するノードがなく、誰も利用できません。</translation>
    </message>
    <message>
        <source>Users cannot connect: the certificate of their address has expired.</source>
        <translation>公開アドレスの証明書が期限切れのため、ユーザーは接続できません。</translation>
    </message>
    <message>
        <source>The users&apos; address leads to another site.</source>
        <translation>公開アドレスが別のサイトにつながっています。</translation>
    </message>
    <message>
        <source>Users are affected, but nothing shows that this problem is why.</source>
        <translation>ユーザーに影響が出ていますが、この問題が原因だという根拠はありません。</translation>
    </message>
    <message>
        <source>wrong answers from {nodes}</source>
        <translation>{nodes} からの不正な応答</translation>
    </message>
    <message>
        <source>this computer cannot reach {nodes}, while the public address answers</source>
        <translation>公開アドレスは応答していますが、このコンピューターから {nodes} に到達できません</translation>
    </message>
    <message>
        <source>the proxy led to another server</source>
        <translation>プロキシが別のサーバーに転送していました</translation>
    </message>
    <message>
        <source>Users affected for</source>
        <translation>ユーザーへの影響時間</translation>
    </message>
    <message>
        <source>Could not be checked for {time}</source>
        <translation>確認できなかった時間: {time}</translation>
    </message>
    <message>
        <source>No longer checked, so this may not be over</source>
        <translation>確認できなくなったため、続いている可能性があります</translation>
    </message>
    <message>
        <source>an expired certificate on {nodes}</source>
        <translation>{nodes} の証明書の期限切れ</translation>
    </message>
    <message>
        <source>For {time}, nothing showed whether the service worked. That time counts neither way.</source>
        <translation>サービスが動作していたか不明な時間が {time} あります。この時間は計算に含まれません。</translation>
    </message>
    <message>
        <source>For {time}, the service was only known to be reachable: nothing saw users&apos; requests.</source>
        <translation>ユーザーのリクエストが見えず、到達できることだけを確認した時間が {time} あります。</translation>
    </message>
    <message>
        <source>Rollcall 0.4.0 recorded {time} as good. It missed some outages, so the figures may be too high.</source>
        <translation>Rollcall 0.4.0 が正常と記録した時間が {time} あります。このバージョンは一部の障害を見逃すため、数値が実際より高い可能性があります。</translation>
    </message>
    <message>
        <source>Reachable</source>
        <translation>到達可能</translation>
    </message>
    <message>
        <source>Reachable, of the time watched</source>
        <translation>監視時間中の到達可能率</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>不明</translation>
    </message>
    <message>
        <source>access log</source>
        <translation>アクセスログ</translation>
    </message>
    <message>
        <source>sampled, so some requests were not counted</source>
        <translation>一部のリクエストのみ集計</translation>
    </message>
    <message>
        <source>the proxy does not log all requests</source>
        <translation>プロキシが記録していないリクエストがあります</translation>
    </message>
    <message>
        <source>switch its access log on, or set proxy.accessLog</source>
        <translation>アクセスログを有効にするか、proxy.accessLogを設定</translation>
    </message>
    <message>
        <source>no log was found</source>
        <translation>ログが見つかりません</translation>
    </message>
    <message>
        <source>the format is not understood</source>
        <translation>形式を解釈できません</translation>
    </message>
    <message>
        <source>set proxy.accessLog.format</source>
        <translation>proxy.accessLog.formatを設定</translation>
    </message>
    <message>
        <source>add the user to the log&apos;s group, usually adm or docker</source>
        <translation>ユーザーをログのグループ（通常はadmかdocker）に追加</translation>
    </message>
    <message>
        <source>its commands are not agreed yet</source>
        <translation>コマンドへの同意がまだありません</translation>
    </message>
    <message>
        <source>agree on the Setup page, or run rollcall trust</source>
        <translation>セットアップで同意するか、rollcall trustを実行</translation>
    </message>
    <message>
        <source>Portals</source>
        <translation>ポータル</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>トークン</translation>
    </message>
    <message>
        <source>push notifications to Android fail</source>
        <translation>Androidへのプッシュ通知が失敗しています</translation>
    </message>
    <message>
        <source>push notifications to iOS fail</source>
        <translation>iOSへのプッシュ通知が失敗しています</translation>
    </message>
    <message>
        <source>requests for tokens fail</source>
        <translation>トークンの取得が失敗しています</translation>
    </message>
    <message>
        <source>requests to the portals fail</source>
        <translation>ポータルへのアクセスが失敗しています</translation>
    </message>
    <message>
        <source>the access log shows that users gave up waiting for an answer</source>
        <translation>アクセスログによると、ユーザーは応答を待ちきれずに切断しています</translation>
    </message>
    <message>
        <source>the access log shows HTTP {status} for the last failed attempt</source>
        <translation>アクセスログによると、最後に失敗したリクエストは HTTP {status} でした</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} does not answer the proxy.</source>
        <translation>
            <numerusform>{nodes}はプロキシに応答していません。</numerusform>
        </translation>
    </message>
    <message>
        <source>Since the change, at the proxy</source>
        <translation>変更後（プロキシで計測）</translation>
    </message>
    <message>
        <source>“{activity}” may not work: the last attempt failed</source>
        <translation>「{activity}」が動作していない可能性があります：直近の試行が失敗しました</translation>
    </message>
    <message>
        <source>“{activity}” may not work: its usual requests have stopped</source>
        <translation>「{activity}」が動作していない可能性があります：通常のリクエストが途絶えています</translation>
    </message>
    <message>
        <source>Make the token&apos;s account a System Admin. Without a licence, there is no read-only role.</source>
        <translation>トークンのアカウントをSystem Adminにします。ライセンスがないと読み取り専用ロールは使えません。</translation>
    </message>
    <message>
        <source>{loss} since the change on {nodes}</source>
        <translation>{nodes} の変更以降、{loss}</translation>
    </message>
    <message>
        <source>they need a licence</source>
        <translation>ライセンスが必要</translation>
    </message>
    <message>
        <source>set proxy.accessLog to its path</source>
        <translation>proxy.accessLog にそのパスを設定してください</translation>
    </message>
    <message>
        <source>The target is not the newest patch of {release}. Prefer {latest}: earlier patches can have faults that it fixes.</source>
        <translation>対象は {release} の最新パッチではありません。以前のパッチには修正済みの不具合が残る場合があるため、{latest} を推奨します。</translation>
    </message>
    <message>
        <source>{nodes} cannot start, as {program} keeps failing</source>
        <translation>{program} が失敗し続けるため、{nodes} は起動できません</translation>
    </message>
    <message>
        <source>no request succeeds on {nodes}; {count} failed with {status}</source>
        <translation>{nodes} で成功するリクエストがなく、{count} 件が {status} で失敗しました</translation>
    </message>
    <message>
        <source>{count} requests to {routes} failed with {status} on {nodes}, and none has succeeded since</source>
        <translation>{nodes} で {routes} へのリクエスト {count} 件が {status} で失敗し、その後の成功はありません</translation>
    </message>
    <message>
        <source>{count} requests to {routes} failed with {status} on {nodes}</source>
        <translation>{nodes} で {routes} へのリクエスト {count} 件が {status} で失敗しました</translation>
    </message>
    <message>
        <source>the log of {nodes} ends with an error</source>
        <translation>{nodes} のログはエラーで終わっています</translation>
    </message>
    <message>
        <source>Send such a request yourself and read the answer. Look for a ban, a limit, or changed credentials or rules. If all users share a proxy&apos;s address, one ban or limit hits them all.</source>
        <translation>同じリクエストを送信して応答を確認してください。ブロック、制限、認証情報やルールの変更がないか調べてください。全ユーザーがプロキシのアドレスを共有している場合、1 つのブロックや制限が全員に影響します。</translation>
    </message>
    <message>
        <source>the last {ofClient} all came from {client}</source>
        <translation>直近の {ofClient} 件はすべて {client} からでした</translation>
    </message>
    <message>
        <source>this also affects {others}</source>
        <translation>{others} にも影響しています</translation>
    </message>
    <message>
        <source>this is over, because it succeeded later</source>
        <translation>その後成功したため、解消済みです</translation>
    </message>
    <message>
        <source>the log goes on for {quietMs} without it</source>
        <translation>その後 {quietMs} の間、ログに記録されていません</translation>
    </message>
    <message>
        <source>Check the space in /dev/shm, which is often too small. For a container, raise shm_size, which is 64 MB by default.</source>
        <translation>不足しがちな /dev/shm の空き容量を確認してください。コンテナでは shm_size（既定は 64 MB）を増やしてください。</translation>
    </message>
    <message>
        <source>Check the free space, the mount and the owner of the path that the log names.</source>
        <translation>ログに示されたパスの空き容量、マウント、所有者を確認してください。</translation>
    </message>
    <message>
        <source>See how the container ended. Exit code 137 means that it was killed, often for memory or by a failed probe.</source>
        <translation>コンテナの終了状況を確認してください。終了コード 137 は強制終了を示し、多くはメモリ不足かプローブの失敗が原因です。</translation>
    </message>
    <message>
        <source>The server says: “{words}” ({count}×)</source>
        <translation>サーバーのメッセージ：「{words}」（{count} 回）</translation>
    </message>
    <message>
        <source>A setting of the plugin is probably missing. Check the one that the error names, then enable the plugin again.</source>
        <translation>プラグインの設定が不足している可能性があります。エラーに示された設定を確認し、再度有効にしてください。</translation>
    </message>
    <message>
        <source>Another process probably uses this file. Check whether the server already runs, and that no two nodes share this folder.</source>
        <translation>別のプロセスがこのファイルを使用している可能性があります。サーバーが起動済みでないか、複数のノードがこのフォルダーを共有していないか確認してください。</translation>
    </message>
    <message>
        <source>Another version probably used that number. Start no further node, and plan the upgrade in the guide to find a supported path.</source>
        <translation>別のバージョンがその番号を使用した可能性があります。他のノードは起動せず、ガイドでアップグレードを計画してサポートされる経路を確認してください。</translation>
    </message>
    <message>
        <source>Azure</source>
        <translation>Azure</translation>
    </message>
    <message>
        <source>Check how that path is mounted: a disk error can also make it read-only. If it is meant to be, use a writable path; for the local socket, set LocalModeSocketLocation.</source>
        <translation>パスのマウント状態を確認してください。ディスクエラーでも読み取り専用になります。意図した設定なら書き込み可能なパスを使い、ローカルソケットには LocalModeSocketLocation を設定してください。</translation>
    </message>
    <message>
        <source>Check that the nodes reach Azure Blob Storage. Then check the account, its key or role, and the container under System Console &gt; Environment &gt; File Storage.</source>
        <translation>ノードから Azure Blob Storage に到達できるか確認してください。次に System Console &gt; Environment &gt; File Storage でアカウント、キーまたはロール、コンテナを確認してください。</translation>
    </message>
    <message>
        <source>Check that the server has the provider&apos;s current certificate, which has often been replaced, and that the provider signs its responses.</source>
        <translation>証明書の更新が原因のことがよくあります。サーバーにプロバイダーの現在の証明書があるか、応答が署名されているか確認してください。</translation>
    </message>
    <message>
        <source>Check the container&apos;s pids_limit or the service&apos;s TasksMax, which is often too low.</source>
        <translation>コンテナの pids_limit かサービスの TasksMax を確認してください。低すぎることがよくあります。</translation>
    </message>
    <message>
        <source>Check the encoding of the database and of the connection. One of them is probably not UTF8, or utf8mb4 in MySQL.</source>
        <translation>データベースと接続の文字コードを確認してください。どちらかが UTF8（MySQL では utf8mb4）でない可能性があります。</translation>
    </message>
    <message>
        <source>Check the name {logDatabase} and the host in the server&apos;s configuration. Create or restore that database only if both are right.</source>
        <translation>サーバー設定の名前 {logDatabase} とホストを確認してください。両方が正しい場合にのみ、データベースを作成または復元してください。</translation>
    </message>
    <message>
        <source>Check the owner and permissions of {logPath}. It is probably on a volume: change its owner on the host to the container&apos;s user, or set a pod&apos;s fsGroup.</source>
        <translation>{logPath} の所有者と権限を確認してください。おそらくボリューム上にあります。ホストで所有者をコンテナのユーザーに変更するか、Pod の fsGroup を設定してください。</translation>
    </message>
    <message>
        <source>Check the owner of {logObject} and the privileges of the server&apos;s database user. They are often wrong after a restore by another user.</source>
        <translation>{logObject} の所有者とサーバーのデータベースユーザーの権限を確認してください。別のユーザーで復元した後は誤っていることがよくあります。</translation>
    </message>
    <message>
        <source>Check the search engine&apos;s health, and that it has the plugins that the server needs. Rebuild the index only if it is missing or damaged.</source>
        <translation>検索エンジンの状態と必要なプラグインの有無を確認してください。インデックスの再構築は、欠落または破損している場合に限ってください。</translation>
    </message>
    <message>
        <source>Check the search_path of the server&apos;s database user. It probably names no schema that exists and that this user may use.</source>
        <translation>サーバーのデータベースユーザーの search_path を確認してください。このユーザーが使える既存のスキーマが含まれていない可能性があります。</translation>
    </message>
    <message>
        <source>Check whether a pooler runs in transaction mode. If so, add binary_parameters=yes to the data source, or use session mode.</source>
        <translation>プーラーがトランザクションモードか確認してください。その場合はデータソースに binary_parameters=yes を追加するか、セッションモードを使ってください。</translation>
    </message>
    <message>
        <source>Check whether gitlab-secrets.json on each node belongs to this database; it is often lost in a move. If not, keep a copy, restore the right one, then reconfigure and restart.</source>
        <translation>各ノードの gitlab-secrets.json がこのデータベースのものか確認してください。移行時によく失われます。違う場合はコピーを残して正しいものを復元し、reconfigure と再起動を行ってください。</translation>
    </message>
    <message>
        <source>Check which program asks for {logObject}, and in which database and schema. If it is the server, a migration or setup script has probably failed or was skipped.</source>
        <translation>どのプログラムが、どのデータベースとスキーマで {logObject} を参照しているか確認してください。サーバー自身なら、マイグレーションかセットアップスクリプトが失敗または省略された可能性があります。</translation>
    </message>
    <message>
        <source>Compare the clocks on both sides. One of them is probably wrong.</source>
        <translation>両側の時計を比較してください。どちらかがずれている可能性があります。</translation>
    </message>
    <message>
        <source>Compare the collations of the tables with the database&apos;s default. If they differ, back up the database and convert them.</source>
        <translation>テーブルの照合順序をデータベースの既定値と比較してください。異なる場合は、バックアップしてから変換してください。</translation>
    </message>
    <message>
        <source>Find out why the query returns NULL in the column {logColumn}. Often old rows lack a value; look for a patch release before you change them.</source>
        <translation>クエリが列 {logColumn} で NULL を返す理由を調べてください。古い行に値がないことがよくあります。変更する前にパッチを探してください。</translation>
    </message>
    <message>
        <source>GitLab&apos;s configuration is probably invalid</source>
        <translation>GitLab の設定が無効な可能性があります</translation>
    </message>
    <message>
        <source>Look for old transactions and unused replication slots, which often hold VACUUM back. Once they are gone, run VACUUM in that database.</source>
        <translation>VACUUM を妨げがちな古いトランザクションと未使用のレプリケーションスロットを探してください。解消後、そのデータベースで VACUUM を実行してください。</translation>
    </message>
    <message>
        <source>MySQL tables probably have different collations</source>
        <translation>MySQL テーブルの照合順序が異なる可能性があります</translation>
    </message>
    <message>
        <source>On the host, check the owner of the volume that holds {logPath}. It probably has to be changed to the container&apos;s user, which is uid 2000 in the official image.</source>
        <translation>ホストで {logPath} を含むボリュームの所有者を確認してください。おそらくコンテナのユーザー（公式イメージでは uid 2000）への変更が必要です。</translation>
    </message>
    <message>
        <source>Plan a move to PostgreSQL. The error probably comes from SQL that MariaDB lacks.</source>
        <translation>PostgreSQL への移行を計画してください。MariaDB が対応していない SQL が原因の可能性があります。</translation>
    </message>
    <message>
        <source>The bucket is probably in another region, or needs another signature version. Correct the region and the endpoint.</source>
        <translation>バケットが別のリージョンにあるか、別の署名バージョンが必要な可能性があります。リージョンとエンドポイントを修正してください。</translation>
    </message>
    <message>
        <source>The mail server rejects the messages. Its reply or its log names the rule, which is often about the login, the sender, spam or SPF.</source>
        <translation>メールサーバーがメッセージを拒否しています。応答かログにルールが示されます。多くは認証、送信者、スパム、SPF に関するものです。</translation>
    </message>
    <message>
        <source>The storage under this path is probably failing. Read the kernel&apos;s log, and check the disk or mount the share again.</source>
        <translation>このパスのストレージに障害がある可能性があります。カーネルログを読み、ディスクを確認するか共有を再マウントしてください。</translation>
    </message>
    <message>
        <source>This program was probably built for another processor or system. Install the build for this machine.</source>
        <translation>このプログラムは別のプロセッサーかシステム向けの可能性があります。このマシン用のビルドをインストールしてください。</translation>
    </message>
    <message>
        <source>it uses the built-in default data source (mattermost_test), so its configuration was probably not loaded</source>
        <translation>既定のデータソース（mattermost_test）を使用しており、設定が読み込まれていない可能性があります</translation>
    </message>
    <message>
        <source>queries lose their prepared statements, as they often do behind PgBouncer in transaction mode</source>
        <translation>クエリのプリペアドステートメントが失われています（トランザクションモードの PgBouncer でよく起こります）</translation>
    </message>
    <message>
        <source>the Azure file store</source>
        <translation>Azureファイルストア</translation>
    </message>
    <message>
        <source>uploads probably arrive cut off</source>
        <translation>アップロードが途中で切れている可能性があります</translation>
    </message>
    <message>
        <source>{logPath} or a folder above it is missing. Check the path and its mount before you create it. A relative path starts at the service&apos;s working directory.</source>
        <translation>{logPath} かその上位フォルダーがありません。作成する前にパスとマウントを確認してください。相対パスの起点はサービスの作業ディレクトリです。</translation>
    </message>
    <message>
        <source>Some test requests to the users&apos; address are slow.</source>
        <translation>ユーザー向けアドレスへのテストリクエストの一部が遅くなっています。</translation>
    </message>
    <message>
        <source>{nodes} is starved of CPU</source>
        <translation>{nodes}のCPUが不足しています</translation>
    </message>
    <message>
        <source>{nodes} is starved of memory</source>
        <translation>{nodes}のメモリが不足しています</translation>
    </message>
    <message>
        <source>{nodes} answers everything slowly{cut}, and is probably starved of CPU or memory</source>
        <translation>{nodes}はすべての応答が遅くなっています{cut}（CPUまたはメモリの不足と思われます）</translation>
    </message>
    <message>
        <source>Check the CPU quota and memory limit of {node}, and what else runs on its machine.</source>
        <translation>{node}のCPUクォータとメモリ上限、および同じマシン上の他のプロセスを確認します。</translation>
    </message>
    <message>
        <source>plugin {plugin} was enabled</source>
        <translation>プラグイン{plugin}が有効化されました</translation>
    </message>
    <message>
        <source>Disable the plugin {plugin} again.</source>
        <translation>プラグイン{plugin}を無効に戻します。</translation>
    </message>
    <message>
        <source>plugin {plugin} was disabled</source>
        <translation>プラグイン{plugin}が無効化されました</translation>
    </message>
    <message>
        <source>Enable the plugin {plugin} again.</source>
        <translation>プラグイン{plugin}を有効に戻します。</translation>
    </message>
    <message>
        <source>plugin {plugin} was removed</source>
        <translation>プラグイン{plugin}が削除されました</translation>
    </message>
    <message>
        <source>Install version {from} of the plugin {plugin} again.</source>
        <translation>プラグイン{plugin}のバージョン{from}を再インストールします。</translation>
    </message>
    <message>
        <source>plugin {plugin} was updated</source>
        <translation>プラグイン{plugin}が更新されました</translation>
    </message>
    <message>
        <source>Disable the plugin {plugin}, or install its version {from} again.</source>
        <translation>プラグイン{plugin}を無効にするか、バージョン{from}を再インストールします。</translation>
    </message>
    <message>
        <source>plugin {plugin} went from {from} to {to}</source>
        <translation>プラグイン{plugin}が{from}から{to}になりました</translation>
    </message>
    <message>
        <source>the version changed to {to}</source>
        <translation>バージョンが{to}になりました</translation>
    </message>
    <message>
        <source>Plan the way back to {from}, and read the upgrade notes of {to}. Do not just start the old version: the database may have been migrated.</source>
        <translation>{from}への切り戻しを計画し、{to}のアップグレードノートを読みます。データベースが移行済みの可能性があるため、旧バージョンをそのまま起動しないでください。</translation>
    </message>
    <message>
        <source>the version changed from {from} to {to}</source>
        <translation>バージョンが{from}から{to}になりました</translation>
    </message>
    <message>
        <source>{restart} restarted</source>
        <translation>{restart}が再起動しました</translation>
    </message>
    <message>
        <source>A start puts earlier edits into effect. Look for changes to the configuration, environment and mounts of {restart}, and undo them.</source>
        <translation>起動すると以前の変更が反映されます。{restart}の設定、環境変数、マウントの変更を探して元に戻します。</translation>
    </message>
    <message>
        <source>a hidden setting changed</source>
        <translation>非表示の設定が変更されました</translation>
    </message>
    <message>
        <source>Restore the password or key that was just changed. The server does not show which one it is.</source>
        <translation>直前に変更されたパスワードまたはキーを元に戻します。どれが変更されたかはサーバーからは分かりません。</translation>
    </message>
    <message>
        <source>{setting} changed</source>
        <translation>{setting}が変更されました</translation>
    </message>
    <message>
        <source>Set {setting} back to its previous value, which Rollcall does not keep.</source>
        <translation>{setting}を以前の値に戻します。Rollcallはその値を保存していません。</translation>
    </message>
    <message>
        <source>Set {setting} back to “{from}”.</source>
        <translation>{setting}を「{from}」に戻します。</translation>
    </message>
    <message>
        <source>{setting} changed from “{from}” to “{to}”</source>
        <translation>{setting}が「{from}」から「{to}」に変更されました</translation>
    </message>
    <message>
        <source>{clause}, probably because {change}</source>
        <translation>{clause}（推定原因：{change}）</translation>
    </message>
    <message>
        <source>this is probably because {change}</source>
        <translation>推定原因：{change}</translation>
    </message>
    <message>
        <source>{step} If that does not help, undo the change to {others}.</source>
        <translation>{step}解決しない場合は、{others}の変更を元に戻します。</translation>
    </message>
    <message>
        <source>{nodes} was starved of CPU</source>
        <translation>{nodes}のCPU不足</translation>
    </message>
    <message>
        <source>{nodes} was starved of memory</source>
        <translation>{nodes}のメモリ不足</translation>
    </message>
    <message>
        <source>{nodes} was slow at everything</source>
        <translation>{nodes}の全般的な遅延</translation>
    </message>
    <message>
        <source>CPU and memory limits</source>
        <translation>CPUとメモリの上限</translation>
    </message>
    <message>
        <source>Raise the CPU quota of {node}: CPUQuota in a unit, cpus for a container.</source>
        <translation>{node}のCPUクォータを引き上げます。ユニットではCPUQuota、コンテナではcpusです。</translation>
    </message>
    <message>
        <source>Raise the memory limit of {node}: MemoryHigh and MemoryMax in a unit, mem_limit for a container.</source>
        <translation>{node}のメモリ上限を引き上げます。ユニットではMemoryHighとMemoryMax、コンテナではmem_limitです。</translation>
    </message>
    <message>
        <source>no CPU quota or memory limit was found for the server on {node}</source>
        <translation>{node}のサーバーにCPUクォータやメモリ上限は見つかりませんでした</translation>
    </message>
    <message>
        <source>the server on {node} has a quota of {cores} CPU cores</source>
        <translation>{node}のサーバーのCPUクォータは{cores}コアです</translation>
    </message>
    <message>
        <source>the server on {node} has a quota of {cores} CPU cores, and is throttled in {share} of its time slices</source>
        <translation>{node}のサーバーのCPUクォータは{cores}コアで、タイムスライスの{share}で制限されています</translation>
    </message>
    <message>
        <source>the server on {node} has no CPU quota, and a memory limit of {memory}</source>
        <translation>{node}のサーバーにCPUクォータはなく、メモリ上限は{memory}です</translation>
    </message>
    <message>
        <source>the server on {node} is at its limit of {memory}, and waits for memory</source>
        <translation>{node}のサーバーは上限の{memory}に達し、メモリを待っています</translation>
    </message>
    <message>
        <source>the server on {node} waits for memory {share} of the time</source>
        <translation>{node}のサーバーは時間の{share}をメモリ待ちに費やしています</translation>
    </message>
    <message>
        <source>requests fail with {status} on {nodes}</source>
        <translation>{nodes}でリクエストが{status}で失敗しています</translation>
    </message>
    <message>
        <source>{nodes} logged the same error repeatedly</source>
        <translation>{nodes}が同じエラーを繰り返し記録しました</translation>
    </message>
    <message>
        <source>Maintenance since {first}, running until {last}</source>
        <translation>{first} からメンテナンス中、{last} まで</translation>
    </message>
    <message>
        <source>Maintenance from {first} to {last}</source>
        <translation>{first} から {last} までメンテナンス</translation>
    </message>
    <message>
        <source>repeats daily</source>
        <translation>毎日繰り返し</translation>
    </message>
    <message>
        <source>repeats weekly</source>
        <translation>毎週繰り返し</translation>
    </message>
    <message>
        <source>Open transactions were not checked: Rollcall cannot read the database.</source>
        <translation>未完了のトランザクションは未確認です。Rollcall はデータベースを読み取れません。</translation>
    </message>
    <message>
        <source>No long transaction was open on {server} before the start.</source>
        <translation>起動前、{server} に長時間のトランザクションはありませんでした。</translation>
    </message>
    <message>
        <source>Session {pid} ({session}) has an open transaction on {server}, which can hold up a migration and the users behind it. Let it finish, or end it as postgres: {sql}</source>
        <translation>セッション {pid} ({session}) が {server} でトランザクションを開いており、マイグレーションとユーザーを待たせるおそれがあります。完了を待つか、postgres として終了してください: {sql}</translation>
    </message>
    <message>
        <source>No long transaction is open</source>
        <translation>長時間のトランザクションがない</translation>
    </message>
    <message>
        <source>Migrations took {value} on the copy. The rest is a guess: a minute a step, plus soak time.</source>
        <translation>コピーでのマイグレーションは{value}でした。残りは1ステップ1分に経過観察の時間を加えた推測です。</translation>
    </message>
    <message>
        <source>That is a guess: a minute a step, plus soak time.</source>
        <translation>1ステップ1分に経過観察の時間を加えた推測です。</translation>
    </message>
    <message>
        <source>in all.</source>
        <translation>全体の所要時間です。</translation>
    </message>
    <message>
        <source>Cannot be undone</source>
        <translation>元に戻せません</translation>
    </message>
    <message>
        <source>Nothing to undo</source>
        <translation>戻す必要なし</translation>
    </message>
    <message>
        <source>Can be undone</source>
        <translation>元に戻せます</translation>
    </message>
    <message>
        <source>About {value}</source>
        <translation>約{value}</translation>
    </message>
    <message>
        <source>Not known</source>
        <translation>不明</translation>
    </message>
    <message>
        <source>Downtime</source>
        <translation>ダウンタイム</translation>
    </message>
    <message>
        <source>There will be downtime: all users are cut off for about {value}.</source>
        <translation>ダウンタイムが発生します。全ユーザーが約{value}利用できなくなります。</translation>
    </message>
    <message>
        <source>That is {value} of measured migrations, plus a minute a step.</source>
        <translation>実測したマイグレーションの{value}に、1ステップ1分を加えた値です。</translation>
    </message>
    <message>
        <source>That is a guess, and migrations come on top.</source>
        <translation>これは推測で、さらにマイグレーションの時間が加わります。</translation>
    </message>
    <message>
        <source>of downtime for all users.</source>
        <translation>全ユーザーのダウンタイムです。</translation>
    </message>
    <message>
        <source>On the copy, no migration was seen to block reads or writes.</source>
        <translation>コピーでは、読み書きをブロックするマイグレーションは見られませんでした。</translation>
    </message>
    <message>
        <source>Nothing blocked</source>
        <translation>ブロックなし</translation>
    </message>
    <message>
        <source>For about {value}, users cannot read or write {tables}.</source>
        <translation>約{value}の間、ユーザーは{tables}を読み書きできません。</translation>
    </message>
    <message>
        <source>For about {value}, users cannot write to {tables}.</source>
        <translation>約{value}の間、ユーザーは{tables}に書き込めません。</translation>
    </message>
    <message>
        <source>in which users cannot read or write {tables}.</source>
        <translation>この間、ユーザーは{tables}を読み書きできません。</translation>
    </message>
    <message>
        <source>in which users cannot write to {tables}.</source>
        <translation>この間、ユーザーは{tables}に書き込めません。</translation>
    </message>
    <message>
        <source>May interrupt users</source>
        <translation>中断の可能性あり</translation>
    </message>
    <message>
        <source>No downtime</source>
        <translation>ダウンタイムなし</translation>
    </message>
    <message>
        <source>Only the backup brings the old schema back. Restoring it took {value} on the copy.</source>
        <translation>元のスキーマに戻すにはバックアップが必要です。コピーでの復元には{value}かかりました。</translation>
    </message>
    <message>
        <source>Undoing needs the backup</source>
        <translation>戻すにはバックアップが必要</translation>
    </message>
    <message>
        <source>The schema can be rolled back. Read the upgrade notes for changes to data that cannot.</source>
        <translation>スキーマはロールバックできます。元に戻せないデータの変更がないか、アップグレードノートで確認してください。</translation>
    </message>
    <message>
        <source>Can probably be undone</source>
        <translation>おそらく元に戻せます</translation>
    </message>
    <message>
        <source>except for this:</source>
        <translation>ただし次を除きます:</translation>
    </message>
    <message>
        <source>You are up to date</source>
        <translation>最新の状態です</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>必要な作業はありません</translation>
    </message>
    <message>
        <source>Rollcall knows no newer patch of this release.</source>
        <translation>Rollcall が把握している限り、このリリースに新しいパッチはありません。</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>今は見合わせてください</translation>
    </message>
    <message>
        <source>Tried on a copy of your database</source>
        <translation>データベースのコピーで試行済み</translation>
    </message>
    <message>
        <source>Only the first stage, {value}, was tried.</source>
        <translation>試行したのは最初の段階の {value} だけです。</translation>
    </message>
    <message>
        <source>Not tried on a copy</source>
        <translation>コピーでは未試行</translation>
    </message>
    <message>
        <source>The answers above are guesses. A trial measures the migrations on a backup, away from production.</source>
        <translation>上記は推測です。試行では、本番環境から切り離してバックアップ上でマイグレーションを計測します。</translation>
    </message>
    <message>
        <source>To avoid the risk, upgrade with downtime.</source>
        <translation>リスクを避けるには、ダウンタイムありでアップグレードしてください。</translation>
    </message>
    <message>
        <source>This plan goes by: {value}.</source>
        <translation>この計画の前提: {value}。</translation>
    </message>
    <message>
        <source>Before the upgrade, if it applies</source>
        <translation>アップグレード前（該当する場合）</translation>
    </message>
    <message>
        <source>Run {command}, then plan with {option}.</source>
        <translation>{command} を実行してから、{option} を付けて計画してください。</translation>
    </message>
    <message>
        <source>It ran on {host} at {time}.</source>
        <translation>{time} に {host} で実行しました。</translation>
    </message>
    <message>
        <source>{name}: {time}. Blocks: {what}</source>
        <translation>{name}: {time}。ブロック対象: {what}</translation>
    </message>
    <message>
        <source>There is more to do for: {conditions}.</source>
        <translation>次の場合は追加の作業があります: {conditions}。</translation>
    </message>
    <message>
        <source>The upgrade notes are {days} days old. Look for newer ones on the vendor&apos;s pages.</source>
        <translation>アップグレードの注意事項は {days} 日前のものです。ベンダーのページで最新のものを確認してください。</translation>
    </message>
    <message>
        <source>The release data is {days} days old. Run {command} to look for newer versions.</source>
        <translation>リリース情報は {days} 日前のものです。{command} で新しいバージョンを確認してください。</translation>
    </message>
    <message>
        <source>Migrations block writes to {tables}.</source>
        <translation>マイグレーションが{tables}への書き込みをブロックします。</translation>
    </message>
    <message>
        <source>The trial on a copy failed. Fix the cause, then try it again.</source>
        <translation>コピーでの試行に失敗しました。原因を解消してから再試行してください。</translation>
    </message>
    <message>
        <source>The trial on a copy ended with warnings.</source>
        <translation>コピーでの試行は警告付きで終了しました。</translation>
    </message>
    <message>
        <source>The trial is not used: it tried {tried}, but the next upgrade is to {to}.</source>
        <translation>試行結果は使用しません。試行したのは {tried} ですが、次のアップグレード先は {to} です。</translation>
    </message>
    <message>
        <source>The trial is not used: its backup has the schema {tried}, but this database has {own}. Try a new backup.</source>
        <translation>試行結果は使用しません。バックアップのスキーマは {tried} ですが、このデータベースは {own} です。新しいバックアップで試行してください。</translation>
    </message>
    <message>
        <source>The trial is not used: no node lists its migrations, so the backup&apos;s schema cannot be compared. That needs a token that may read the System Console.</source>
        <translation>試行結果は使用しません。マイグレーションの一覧を返すノードがなく、バックアップのスキーマと比較できません。システムコンソールを読み取れるトークンが必要です。</translation>
    </message>
    <message>
        <source>{problem} Fix this critical problem first, unless the upgrade is its cure.</source>
        <translation>{problem} アップグレードで解決する場合を除き、先にこの重大な問題を解消してください。</translation>
    </message>
    <message>
        <source>The last upgrade to {to} was rolled back on {date}. {cause}</source>
        <translation>前回の {to} へのアップグレードは {date} にロールバックされました。{cause}</translation>
    </message>
    <message>
        <source>An upgrade is half done: {to} runs on {ahead}. To finish it, bring {nodes} to {to}.</source>
        <translation>アップグレードが途中です。{ahead}では {to} が動作しています。完了するには{nodes}を {to} に更新してください。</translation>
    </message>
    <message>
        <source>{size} GB with about {posts} posts, in {time}.</source>
        <translation>{size} GB、投稿は約 {posts} 件、所要時間は {time} です。</translation>
    </message>
    <message>
        <source>The migrations failed.</source>
        <translation>マイグレーションに失敗しました。</translation>
    </message>
    <message>
        <source>Migration {name} failed.</source>
        <translation>マイグレーション {name} に失敗しました。</translation>
    </message>
    <message>
        <source>This release has no migrations that the backup lacks.</source>
        <translation>このリリースには、バックアップに未適用のマイグレーションはありません。</translation>
    </message>
    <message>
        <source>The migrations ran in {time}, and undoing them gave back the same schema.</source>
        <translation>マイグレーションは {time} で完了し、取り消すと元のスキーマに戻りました。</translation>
    </message>
    <message>
        <source>The migrations ran in {time}.</source>
        <translation>マイグレーションは {time} で完了しました。</translation>
    </message>
    <message>
        <source>Undoing them was not tried: releases before 8.0 have no command for it.</source>
        <translation>取り消しは試していません。8.0 より前のリリースにはそのコマンドがありません。</translation>
    </message>
    <message>
        <source>Undoing them failed.</source>
        <translation>取り消しに失敗しました。</translation>
    </message>
    <message>
        <source>Undoing them did not give back the same schema.</source>
        <translation>取り消しても元のスキーマには戻りませんでした。</translation>
    </message>
    <message>
        <source>What differs: {names}.</source>
        <translation>相違点: {names}。</translation>
    </message>
    <message>
        <source>{number} others</source>
        <translation>その他 {number} 件</translation>
    </message>
    <message>
        <source>Reading and writing {reads}; writing {writes}</source>
        <translation>{reads} の読み書き、{writes} への書き込み</translation>
    </message>
    <message>
        <source>No table lock seen</source>
        <translation>テーブルロックは検出されず</translation>
    </message>
    <message>
        <source>No table</source>
        <translation>対象テーブルなし</translation>
    </message>
    <message>
        <source>Reading and writing {reads}</source>
        <translation>{reads} の読み書き</translation>
    </message>
    <message>
        <source>Writing {writes}</source>
        <translation>{writes} への書き込み</translation>
    </message>
    <message>
        <source>The copy ran on PostgreSQL {here}, but the backup comes from {there}.</source>
        <translation>コピーは PostgreSQL {here} で実行しましたが、バックアップは {there} のものです。</translation>
    </message>
    <message>
        <source>The locale {locale} was not installed for the copy, so your server may take longer to build indexes.</source>
        <translation>コピーの環境にはロケール {locale} がなかったため、実際のサーバーではインデックスの作成にさらに時間がかかる場合があります。</translation>
    </message>
    <message>
        <source>Your database server may be faster or slower, and a migration also waits for open transactions. Plugins, database privileges and the server&apos;s start were not tried.</source>
        <translation>実際のデータベースサーバーでは速度が異なる場合があり、マイグレーションは未完了のトランザクションも待ちます。プラグイン、データベースの権限、サーバーの起動は試していません。</translation>
    </message>
    <message>
        <source>Preparing the copy</source>
        <translation>コピーを準備中</translation>
    </message>
    <message>
        <source>Restoring the backup</source>
        <translation>バックアップを復元中</translation>
    </message>
    <message>
        <source>Building indexes</source>
        <translation>インデックスを作成中</translation>
    </message>
    <message>
        <source>Running the migrations</source>
        <translation>マイグレーションを実行中</translation>
    </message>
    <message>
        <source>Undoing the migrations</source>
        <translation>マイグレーションを取り消し中</translation>
    </message>
    <message>
        <source>Removing the copy</source>
        <translation>コピーを削除中</translation>
    </message>
    <message>
        <source>The trial was stopped, and its copy was removed.</source>
        <translation>試行を中止し、コピーを削除しました。</translation>
    </message>
    <message>
        <source>A trial only runs in a sandbox. Install the package bubblewrap.</source>
        <translation>試行にはサンドボックスが必要です。bubblewrap パッケージをインストールしてください。</translation>
    </message>
    <message>
        <source>A trial only runs in a sandbox, and none could be made ({value}). Allow user namespaces for bubblewrap, or use another computer.</source>
        <translation>試行に必要なサンドボックスを作成できませんでした ({value})。bubblewrap にユーザー名前空間を許可するか、別のコンピューターを使用してください。</translation>
    </message>
    <message>
        <source>A trial needs PostgreSQL&apos;s server programs. Install the package postgresql; its service need not run.</source>
        <translation>試行には PostgreSQL のサーバープログラムが必要です。postgresql パッケージをインストールしてください。サービスの起動は不要です。</translation>
    </message>
    <message>
        <source>There is no initdb in {value}. Name the folder of PostgreSQL&apos;s server programs.</source>
        <translation>{value} に initdb がありません。PostgreSQL のサーバープログラムのフォルダーを指定してください。</translation>
    </message>
    <message>
        <source>The backup was made with PostgreSQL {value}, which is newer than the one here. Install the package postgresql-{value}.</source>
        <translation>バックアップは、この環境より新しい PostgreSQL {value} で作成されています。postgresql-{value} パッケージをインストールしてください。</translation>
    </message>
    <message>
        <source>This release needs PostgreSQL {value} or later, on your database server too. To try it, install that here and name it with rollcall trial --postgres.</source>
        <translation>このリリースには、データベースサーバーも含めて PostgreSQL {value} 以降が必要です。試すには、この環境にインストールして rollcall trial --postgres で指定してください。</translation>
    </message>
    <message>
        <source>The database needs PostgreSQL&apos;s extension {value}. Install it on this computer too.</source>
        <translation>データベースには PostgreSQL の拡張機能 {value} が必要です。このコンピューターにもインストールしてください。</translation>
    </message>
    <message>
        <source>The backup is compressed. To read it, install the package {value}.</source>
        <translation>バックアップは圧縮されています。読み込むには {value} パッケージをインストールしてください。</translation>
    </message>
    <message>
        <source>This is a MySQL dump, and a trial needs PostgreSQL. Move to PostgreSQL first, or try the upgrade on a staging server.</source>
        <translation>これは MySQL のダンプですが、試行には PostgreSQL が必要です。先に PostgreSQL へ移行するか、ステージングサーバーでアップグレードを試してください。</translation>
    </message>
    <message>
        <source>This backup holds a whole server. Dump only Mattermost&apos;s database, with pg_dump.</source>
        <translation>これはサーバー全体のバックアップです。pg_dump で Mattermost のデータベースだけをダンプしてください。</translation>
    </message>
    <message>
        <source>The backup is not a file or folder that pg_dump wrote. If it is encrypted or inside an archive, unpack it first.</source>
        <translation>バックアップは pg_dump が出力したファイルやフォルダーではありません。暗号化またはアーカイブされている場合は、先に展開してください。</translation>
    </message>
    <message>
        <source>The backup can be restored, but holds no data of Mattermost 6.4 or later. Check which database was dumped.</source>
        <translation>バックアップは復元できますが、Mattermost 6.4 以降のデータが含まれていません。ダンプしたデータベースを確認してください。</translation>
    </message>
    <message>
        <source>The sandbox may not read the backup or the release, not even for root. Run the trial as the files&apos; owner.</source>
        <translation>root であっても、サンドボックスからバックアップまたはリリースを読み取れません。ファイルの所有者として実行してください。</translation>
    </message>
    <message>
        <source>The release has no readable bin/mattermost ({value}). Give the vendor&apos;s tarball or its unpacked folder.</source>
        <translation>リリースに読み取り可能な bin/mattermost がありません ({value})。ベンダーの tarball か、展開したフォルダーを指定してください。</translation>
    </message>
    <message>
        <source>The release is built for another kind of computer. For the trial, download the one for linux-{value}.</source>
        <translation>このリリースは別のアーキテクチャ向けです。試行には linux-{value} 用をダウンロードしてください。</translation>
    </message>
    <message>
        <source>The release&apos;s program did not run as expected ({value}). A trial needs Mattermost 6.5 or later, and a folder in which programs may run.</source>
        <translation>リリースのプログラムが想定どおりに動作しませんでした ({value})。試行には Mattermost 6.5 以降と、プログラムを実行できるフォルダーが必要です。</translation>
    </message>
    <message>
        <source>The copy would leave less than 1 GB free in {value}. Choose a folder on a larger disk, or use another computer.</source>
        <translation>コピーを作成すると {value} の空き容量が 1 GB を下回ります。より大きなディスクのフォルダーを選ぶか、別のコンピューターを使用してください。</translation>
    </message>
    <message>
        <source>A program of the trial was killed, perhaps for lack of memory. Try again, or use a larger computer.</source>
        <translation>試行中のプログラムが強制終了されました。メモリ不足の可能性があります。やり直すか、より性能の高いコンピューターを使用してください。</translation>
    </message>
    <message>
        <source>PostgreSQL on this computer could not run the trial: {value}</source>
        <translation>このコンピューターの PostgreSQL では試行を実行できませんでした: {value}</translation>
    </message>
    <message>
        <source>{version} (rolled back)</source>
        <translation>{version}（ロールバック済み）</translation>
    </message>
    <message>
        <source>Have all long transactions and dumps ended?</source>
        <translation>長時間のトランザクションとダンプはすべて終了しましたか？</translation>
    </message>
    <message>
        <source>On the copy, the longest migration was {migration}, at {time}.</source>
        <translation>コピーで最も長かったマイグレーションは {migration} ({time}) でした。</translation>
    </message>
    <message>
        <source>That was the last migration in the trial.</source>
        <translation>これが試行での最後のマイグレーションでした。</translation>
    </message>
    <message>
        <source>Next in the trial: {migration} ({number} of {count}), which took {time} on the copy.</source>
        <translation>試行では次は {migration} ({number}/{count}) で、コピーでは {time} かかりました。</translation>
    </message>
    <message>
        <source>Oldest open transaction: session {pid} ({session}).</source>
        <translation>最も古い未完了のトランザクション: セッション {pid} ({session})。</translation>
    </message>
    <message>
        <source>No longer checked, because the new version may have started.</source>
        <translation>新しいバージョンが起動した可能性があるため、確認を終了しました。</translation>
    </message>
    <message>
        <source>Open transactions were not checked. List them with this step&apos;s SQL before the start.</source>
        <translation>未完了のトランザクションは未確認です。起動前にこのステップの SQL で確認してください。</translation>
    </message>
    <message>
        <source>Unknown: it failed</source>
        <translation>失敗したため不明</translation>
    </message>
    <message>
        <source>The backup {name}, last modified {date}, cannot be restored.</source>
        <translation>{date} 更新のバックアップ {name} は復元できません。</translation>
    </message>
    <message>
        <source>The backup {name}, last modified {date}, can be restored.</source>
        <translation>{date} 更新のバックアップ {name} は復元できます。</translation>
    </message>
    <message>
        <source>Some tables, for {time} in all</source>
        <translation>一部のテーブル (合計 {time})</translation>
    </message>
    <message>
        <source>The backup holds no posts. Check that it is complete.</source>
        <translation>バックアップに投稿が含まれていません。完全なバックアップか確認してください。</translation>
    </message>
    <message>
        <source>every node has a running peer of its role</source>
        <translation>どのノードにも同じロールの稼働中ノードがあります</translation>
    </message>
    <message>
        <source>it is unknown whether the data of {nodes} is replicated</source>
        <translation>{nodes}のデータが複製されているかは不明です</translation>
    </message>
    <message>
        <source>no node of the same role can take over from {nodes}</source>
        <translation>{nodes}を引き継げる同じロールのノードがありません</translation>
    </message>
    <message>
        <source>setting {clause}: {why}</source>
        <translation>設定 {clause}: {why}</translation>
    </message>
    <message>
        <source>The background migrations are being read.</source>
        <translation>バックグラウンドマイグレーションを読み取っています。</translation>
    </message>
    <message>
        <source>The background migration {name} has failed or is paused, so waiting does not help. Retry or resume it under Admin &gt; Monitoring &gt; Background migrations.</source>
        <translation>バックグラウンドマイグレーション {name} は失敗または一時停止しており、待っても完了しません。Admin &gt; Monitoring &gt; Background migrations で再試行または再開してください。</translation>
    </message>
    <message>
        <source>Background migrations still running: {count}, such as {name}. They need Sidekiq, and can take days.</source>
        <translation>実行中のバックグラウンドマイグレーションは {name} など {count} 件です。Sidekiq が必要で、数日かかることがあります。</translation>
    </message>
    <message>
        <source>The database lists no unfinished background migration.</source>
        <translation>データベースに未完了のバックグラウンドマイグレーションはありません。</translation>
    </message>
    <message>
        <source>Rollcall cannot see whether all background migrations are finished. That needs SELECT on batched_background_migrations, and no separate database for CI.</source>
        <translation>Rollcall はすべてのバックグラウンドマイグレーションの完了を確認できません。batched_background_migrations の SELECT 権限があり、CI 用のデータベースが分かれていないことが必要です。</translation>
    </message>
    <message>
        <source>Background migrations finished</source>
        <translation>バックグラウンドマイグレーション完了</translation>
    </message>
    <message numerus="yes">
        <source>{nodes} was away, and answers again.</source>
        <translation>
            <numerusform>{nodes}は一時停止した後、再び応答しています。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} has not been seen to go down.</source>
        <translation>
            <numerusform>{nodes}の停止は確認されていません。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>{nodes} runs {version}, but should run {wanted}.</source>
        <translation>
            <numerusform>{nodes}では{wanted}ではなく{version}が動作しています。</numerusform>
        </translation>
    </message>
    <message>
        <source>The output says: {line}</source>
        <translation>出力: {line}</translation>
    </message>
    <message>
        <source>The output lacks this line: {line}</source>
        <translation>出力に次の行がありません: {line}</translation>
    </message>
    <message>
        <source>Background migrations can go on for days, while users work.</source>
        <translation>バックグラウンドマイグレーションは、サービスを提供しながら数日続くことがあります。</translation>
    </message>
    <message>
        <source>Rollcall guides the way back, but you must undo your own changes.</source>
        <translation>Rollcallがロールバックを案内しますが、加えた変更はご自身で元に戻す必要があります。</translation>
    </message>
    <message>
        <source>From step {number} on, the only way back is to restore the backup, which loses all changes since.</source>
        <translation>ステップ {number} 以降はバックアップの復元でしか戻せず、その後の変更はすべて失われます。</translation>
    </message>
    <message>
        <source>Each stage is an upgrade of its own. Begin with {option}.</source>
        <translation>各段階は個別のアップグレードです。{option} から始めてください。</translation>
    </message>
    <message>
        <source>{release} needs {software} {major} ({version} unless it is the bundled one), but the server runs {seen}. Upgrade it first.</source>
        <translation>{release} には {software} {major}（同梱版以外は {version}）が必要ですが、サーバーは {seen} です。先にアップグレードしてください。</translation>
    </message>
    <message>
        <source>{release} needs {software} {major} ({version} unless it is the bundled one). Check which version you run.</source>
        <translation>{release} には {software} {major}（同梱版以外は {version}）が必要です。使用中のバージョンを確認してください。</translation>
    </message>
    <message>
        <source>Left out, because they belong to another product: {names}.</source>
        <translation>別の製品に属するため対象外です: {names}。</translation>
    </message>
    <message>
        <source>Not restarted, because no other node stands in for them: {names}. Name one to restart it with downtime.</source>
        <translation>代わりになるノードがないため再起動しません: {names}。個別に指定すると、ダウンタイムを伴って再起動できます。</translation>
    </message>
    <message>
        <source>The nodes cannot go straight to {to} one by one. Plan an upgrade to see why.</source>
        <translation>ノードを1台ずつ直接{to}に更新することはできません。理由はアップグレードの計画で確認できます。</translation>
    </message>
    <message>
        <source>Maintenance makes no backup and checks no migrations. A guided upgrade to {to} does both.</source>
        <translation>メンテナンスではバックアップもマイグレーションの確認も行いません。{to}へのガイド付きアップグレードでは両方を行います。</translation>
    </message>
    <message>
        <source>Starting a new version before its migrations would empty the database. Stop all nodes, make a backup and migrate by hand.</source>
        <translation>マイグレーションの前に新しいバージョンを起動すると、データベースが空になります。全ノードを停止し、バックアップを取ってから手動でマイグレーションしてください。</translation>
    </message>
    <message>
        <source>Expect downtime: no other node stands in for {alone}, and more than the node runs on these hosts: {shared}.</source>
        <translation>ダウンタイムが見込まれます。{alone}の代わりになるノードがなく、次のホストでは他のサービスも動作しています: {shared}。</translation>
    </message>
    <message>
        <source>Expect downtime, because more than the node runs on these hosts: {shared}.</source>
        <translation>次のホストでは他のサービスも動作しているため、ダウンタイムが見込まれます: {shared}。</translation>
    </message>
    <message>
        <source>Expect downtime: no other node stands in for {alone}.</source>
        <translation>{alone}の代わりになるノードがないため、ダウンタイムが見込まれます。</translation>
    </message>
    <message>
        <source>These steps follow the vendor&apos;s documents and have not been tried on a real {product}. Rollcall checks the results, but you run every command that changes something.</source>
        <translation>この手順はベンダーのドキュメントに基づいており、実際の {product} では試していません。Rollcall は結果を確認しますが、変更を伴うコマンドはご自身で実行してください。</translation>
    </message>
    <message>
        <source>A rolling upgrade needs two nodes that serve users. Upgrade with downtime instead.</source>
        <translation>ローリングアップグレードには、ユーザーに応答するノードが2台必要です。停止を伴うアップグレードを行ってください。</translation>
    </message>
    <message>
        <source>If it does not recover, restart only this service. That interrupts its work.</source>
        <translation>回復しない場合は、このサービスだけを再起動します。実行中の処理は中断されます。</translation>
    </message>
    <message>
        <source>{step} The command assumes the bundled PostgreSQL.</source>
        <translation>{step}このコマンドは同梱のPostgreSQL用です。</translation>
    </message>
    <message>
        <source>Its health check waits for the registry, Clair, LDAP and the database. See which of them hangs before you touch Portus.</source>
        <translation>ヘルスチェックはレジストリ、Clair、LDAP、データベースの応答を待ちます。Portusを操作する前に、どれが止まっているか確認します。</translation>
    </message>
    <message>
        <source>a database migration is pending for {nodes}</source>
        <translation>{nodes}に未実行のデータベースマイグレーションがあります</translation>
    </message>
    <message>
        <source>{nodes} cannot serve some repositories of {instance}</source>
        <translation>{nodes}で{instance}の一部のリポジトリを利用できません</translation>
    </message>
    <message>
        <source>migration pending</source>
        <translation>マイグレーション未実行</translation>
    </message>
    <message>
        <source>List the migrations that have not run.</source>
        <translation>未実行のマイグレーションを一覧表示します。</translation>
    </message>
    <message>
        <source>If an upgrade is under way, finish it. Otherwise back up the database, run them on one node, and restart Puma and Sidekiq on all.</source>
        <translation>アップグレード中であれば完了させます。そうでなければデータベースをバックアップし、1つのノードで実行してから、全ノードでPumaとSidekiqを再起動します。</translation>
    </message>
    <message>
        <source>See which Gitaly nodes hold the newest copies, and bring those back.</source>
        <translation>最新のコピーを持つGitalyノードを確認し、復旧します。</translation>
    </message>
    <message>
        <source>The registry answers, but with an error, as it does when it cannot read its storage. Check that folder or bucket. The registry&apos;s log and /debug/health on its debug port name the reason.</source>
        <translation>レジストリがエラーを返しています。ストレージを読めないときに起こるため、フォルダーまたはバケットを確認します。理由はレジストリのログとデバッグポートの/debug/healthで分かります。</translation>
    </message>
    <message>
        <source>Choose the right value of each differing setting, and set it on all nodes of this role. If the nodes have different jobs, give each its role in the cluster file.</source>
        <translation>差異のある設定ごとに正しい値を選び、このロールの全ノードに設定します。ノードの用途が異なる場合は、クラスターファイルでそれぞれのロールを指定します。</translation>
    </message>
    <message>
        <source>Apply gitlab.rb on each node where you changed it, one at a time. This may restart its services.</source>
        <translation>gitlab.rb を変更したノードに1台ずつ適用します。サービスが再起動することがあります。</translation>
    </message>
    <message>
        <source>Restart each node where you changed deployment.toml, one at a time.</source>
        <translation>deployment.toml を変更したノードを1台ずつ再起動します。</translation>
    </message>
    <message>
        <source>See whether the service runs.
down, or only seconds of uptime: read its log; run: in gitlab.rb, let port {port} listen on an address that this computer can reach.</source>
        <translation>サービスが動作しているか確認します。
down、または稼働時間が数秒: ログを読みます。run: gitlab.rbで、このコンピューターから届くアドレスでポート{port}を待ち受けるようにします。</translation>
    </message>
    <message>
        <source>{failed} of {attempts} attempts failed, and none was seen without the change</source>
        <translation>{attempts}回中{failed}回の試行が失敗しました（変更なしの試行は観測されていません）</translation>
    </message>
    <message>
        <source>reading {file} needs ssh in the cluster file, and rollcall trust</source>
        <translation>{file} を読むには、クラスターファイルの ssh 設定と rollcall trust が必要です</translation>
    </message>
    <message>
        <source>{file} is never run, so these lines were not understood: {lines}</source>
        <translation>{file} は実行しないため、次の行は解釈できませんでした: {lines}</translation>
    </message>
    <message>
        <source>reading {file} needs root; give copies to rollcall compare, or allow this without a password: {command}</source>
        <translation>{file} を読むには root 権限が必要です。コピーを rollcall compare に渡すか、次のコマンドをパスワードなしで許可してください: {command}</translation>
    </message>
    <message>
        <source>{file} was not read: {reason}</source>
        <translation>{file} を読み取れませんでした: {reason}</translation>
    </message>
    <message>
        <source>Add option httpchk to the backend, and check to each server line.</source>
        <translation>バックエンドに option httpchk を、各 server 行に check を追加してください。</translation>
    </message>
    <message>
        <source>After the restore, on every host</source>
        <translation>復元後にすべてのホストで</translation>
    </message>
    <message>
        <source>An upgrade over unfinished ones can break the database, and the package does not check. Run the query in each GitLab database; for an external server, use psql.</source>
        <translation>未完了のままアップグレードするとデータベースが壊れることがあり、パッケージはこれを確認しません。GitLab の各データベースでクエリを実行してください。外部サーバーでは psql を使います。</translation>
    </message>
    <message>
        <source>Are all background migrations finished, in every database?</source>
        <translation>すべてのデータベースで、バックグラウンドマイグレーションは完了していますか？</translation>
    </message>
    <message>
        <source>Are all schema migrations applied?</source>
        <translation>スキーマのマイグレーションはすべて適用済みですか？</translation>
    </message>
    <message>
        <source>Are the new archives in /var/opt/gitlab/backups and /etc/gitlab/config_backup copied to another machine?</source>
        <translation>/var/opt/gitlab/backups と /etc/gitlab/config_backup の新しいアーカイブを別のマシンにコピーしましたか？</translation>
    </message>
    <message>
        <source>Back up GitLab, upgrade PostgreSQL with gitlab-ctl pg-upgrade, which means downtime, and install the package again.</source>
        <translation>GitLab をバックアップし、gitlab-ctl pg-upgrade で PostgreSQL をアップグレード（停止を伴います）してから、パッケージを再度インストールしてください。</translation>
    </message>
    <message>
        <source>Back up the data and the secrets on {nodes}</source>
        <translation>{nodes} でデータとシークレットをバックアップ</translation>
    </message>
    <message>
        <source>Check that no old version runs</source>
        <translation>旧バージョンが動いていないことを確認</translation>
    </message>
    <message>
        <source>Check that the database is running and the disk has room, then install the package again.</source>
        <translation>データベースの稼働とディスクの空きを確認してから、パッケージを再度インストールしてください。</translation>
    </message>
    <message>
        <source>Check that the database runs, and read its log. Restarting Portus does not help.</source>
        <translation>データベースが動作しているか確認し、そのログを読みます。Portusを再起動しても解決しません。</translation>
    </message>
    <message>
        <source>Check that {nodes} has rebooted</source>
        <translation>{nodes}のホストの再起動を確認</translation>
    </message>
    <message>
        <source>Check the background migrations</source>
        <translation>バックグラウンドマイグレーションを確認</translation>
    </message>
    <message>
        <source>Check the disk of PostgreSQL</source>
        <translation>PostgreSQL のディスクを確認</translation>
    </message>
    <message>
        <source>Check the version of PostgreSQL</source>
        <translation>PostgreSQL のバージョンを確認</translation>
    </message>
    <message>
        <source>Check {nodes}</source>
        <translation>{nodes}を確認</translation>
    </message>
    <message>
        <source>ClusterSettings.UseIPAddress is off on {nodes}, so joining the cluster depends on host names</source>
        <translation>{nodes} で ClusterSettings.UseIPAddress が無効なため、クラスターへの参加がホスト名に依存します</translation>
    </message>
    <message>
        <source>Compare the secrets of {nodes}</source>
        <translation>{nodes} のシークレットを比較</translation>
    </message>
    <message>
        <source>Did the check run, and find nothing?</source>
        <translation>チェックは実行され、問題はありませんでしたか？</translation>
    </message>
    <message>
        <source>Did the download succeed, and is there room for a backup?</source>
        <translation>ダウンロードは成功し、バックアップ用の空き容量はありますか？</translation>
    </message>
    <message>
        <source>Did the other checks pass?</source>
        <translation>ほかのチェックは成功しましたか？</translation>
    </message>
    <message>
        <source>Does everything work?</source>
        <translation>すべて動作しますか？</translation>
    </message>
    <message>
        <source>Does it print &quot;New boot&quot;?</source>
        <translation>「New boot」と表示されますか？</translation>
    </message>
    <message>
        <source>Does {nodes} run {runs}?</source>
        <translation>{nodes}で{runs}が動作していますか？</translation>
    </message>
    <message>
        <source>Does {nodes} run {to}?</source>
        <translation>{nodes}で{to}が動作していますか？</translation>
    </message>
    <message>
        <source>Download {to}</source>
        <translation>{to} をダウンロード</translation>
    </message>
    <message>
        <source>Everything that users did since the backup is lost.</source>
        <translation>バックアップ以降のユーザーの作業はすべて失われます。</translation>
    </message>
    <message>
        <source>First set the image to gitlab/gitlab-{edition}:{to}-{edition}.0 in the Compose file. The container migrates as it starts; do not interrupt it.</source>
        <translation>先に Compose ファイルのイメージを gitlab/gitlab-{edition}:{to}-{edition}.0 に変更してください。コンテナは起動時にマイグレーションを行うため、中断しないでください。</translation>
    </message>
    <message>
        <source>First undo your changes to auto_migrate and the database address in gitlab.rb.</source>
        <translation>先に gitlab.rb の auto_migrate とデータベースのアドレスを元に戻してください。</translation>
    </message>
    <message>
        <source>First, on every host</source>
        <translation>最初にすべてのホストで</translation>
    </message>
    <message>
        <source>From outside, a restarted service looks like a rebooted host.</source>
        <translation>外部からは、サービスの再起動とホストの再起動を区別できません。</translation>
    </message>
    <message>
        <source>Give the container a readinessProbe that asks the product&apos;s health endpoint.</source>
        <translation>製品のヘルスエンドポイントを確認する readinessProbe をコンテナーに設定してください。</translation>
    </message>
    <message>
        <source>HAProxy does not check the health of {nodes} in the backend {1}</source>
        <translation>HAProxy はバックエンド {1} で {nodes} のヘルスチェックをしていません</translation>
    </message>
    <message>
        <source>Has {nodes} rebooted?</source>
        <translation>{nodes}のホストは再起動しましたか？</translation>
    </message>
    <message>
        <source>If Consul, PostgreSQL, PgBouncer, Redis, Gitaly or Praefect run from GitLab&apos;s package elsewhere, bring them to {to} now, one host at a time, as the vendor describes. Upgrade Patroni&apos;s replicas before the leader. Geo is not covered here.</source>
        <translation>Consul、PostgreSQL、PgBouncer、Redis、Gitaly、Praefect をほかのホストで GitLab のパッケージから動かしている場合は、ベンダーの手順に従い1台ずつ {to} にしてください。Patroni はレプリカが先、リーダーが後です。Geo は対象外です。</translation>
    </message>
    <message>
        <source>In gitlab.rb, set gitlab_rails[&apos;auto_migrate&apos;] to true there, and to false on all other hosts. Point this node at the primary database, bypassing any PgBouncer. Likewise, only the first Praefect node gets praefect[&apos;auto_migrate&apos;].</source>
        <translation>gitlab.rb の gitlab_rails[&apos;auto_migrate&apos;] を、このノードでは true、ほかのホストでは false にします。このノードは PgBouncer を経由せずプライマリに接続してください。同様に、praefect[&apos;auto_migrate&apos;] は最初の Praefect ノードだけで有効にします。</translation>
    </message>
    <message>
        <source>Install {from} on {nodes} again.</source>
        <translation>{nodes} に {from} を再インストールします。</translation>
    </message>
    <message>
        <source>Is it PostgreSQL {postgres} or later?</source>
        <translation>PostgreSQL {postgres} 以降ですか？</translation>
    </message>
    <message>
        <source>Is the digest the same on every node?</source>
        <translation>ダイジェストはすべてのノードで同じですか？</translation>
    </message>
    <message>
        <source>Is there room for a copy, or is the database external?</source>
        <translation>コピー用の空き容量があるか、外部のデータベースですか？</translation>
    </message>
    <message>
        <source>Is this done, or are there none?</source>
        <translation>完了済み、または該当なしですか？</translation>
    </message>
    <message>
        <source>It must not ask questions. If it installs a new version, it must also restart the service, unless a later step does that.</source>
        <translation>入力を求めるコマンドは使えません。新しいバージョンをインストールする場合、後のステップで行わない限り、サービスの再起動も含めてください。</translation>
    </message>
    <message>
        <source>Its update tool needs a stopped server.</source>
        <translation>更新ツールを使うには、サーバーを停止する必要があります。</translation>
    </message>
    <message>
        <source>Let only {nodes} migrate the database</source>
        <translation>マイグレーションを {nodes} だけに許可</translation>
    </message>
    <message>
        <source>Let their jobs finish, and tell your users. The downtime begins with the next step.</source>
        <translation>ジョブの終了を待ち、ユーザーに知らせてください。次のステップからサービスが停止します。</translation>
    </message>
    <message>
        <source>Look for removed settings on {nodes}</source>
        <translation>{nodes} で廃止された設定を確認</translation>
    </message>
    <message>
        <source>Maintain a single server</source>
        <translation>サーバー1台をメンテナンス</translation>
    </message>
    <message>
        <source>Maintain one server after the other</source>
        <translation>サーバーを1台ずつメンテナンス</translation>
    </message>
    <message>
        <source>Make your changes on {nodes}</source>
        <translation>{nodes}で変更作業を実施</translation>
    </message>
    <message>
        <source>No old code may use the database while it is migrated, so do the same on hosts that are not in the cluster file.</source>
        <translation>マイグレーション中は古いコードがデータベースを使ってはいけません。クラスターファイルにないホストでも同じ操作を行ってください。</translation>
    </message>
    <message>
        <source>No other node stands in for it, so its work stops until it is back.</source>
        <translation>代わりになるノードがないため、復帰するまで処理は止まります。</translation>
    </message>
    <message>
        <source>Old code fails on the final schema. Upgrade any Rails or Sidekiq host that is not in the cluster file now.</source>
        <translation>古いコードは最終的なスキーマでは動きません。クラスターファイルにない Rails や Sidekiq のホストを今アップグレードしてください。</translation>
    </message>
    <message>
        <source>On gateways, point the readinessProbe at /api/am/gateway/v2/server-startup-healthcheck. Try it first: it always fails on an unpatched 4.3.0.</source>
        <translation>ゲートウェイでは readinessProbe に /api/am/gateway/v2/server-startup-healthcheck を指定してください。パッチ未適用の 4.3.0 では常に失敗するため、先に試してください。</translation>
    </message>
    <message>
        <source>Once every host has the old version</source>
        <translation>すべてのホストが旧バージョンになってから</translation>
    </message>
    <message>
        <source>Only the second archive has the secrets, without which a restore cannot decrypt the database. Neither includes object storage.</source>
        <translation>復元したデータベースの復号に必要なシークレットは、2つ目のアーカイブにしかありません。オブジェクトストレージはどちらにも含まれません。</translation>
    </message>
    <message>
        <source>Pause the runners</source>
        <translation>Runner を一時停止</translation>
    </message>
    <message>
        <source>Plan the upgrade in the guide. The package names only the last required stop, and there may be earlier ones.</source>
        <translation>ガイドでアップグレードを計画してください。パッケージが示すのは最後の必須中間バージョンだけで、その前にも必要な場合があります。</translation>
    </message>
    <message>
        <source>Point the livenessProbe at an endpoint that checks only the server itself.</source>
        <translation>livenessProbe には、サーバー自体だけを確認するエンドポイントを指定してください。</translation>
    </message>
    <message>
        <source>Point the readinessProbe at /-/readiness.</source>
        <translation>readinessProbe に /-/readiness を指定してください。</translation>
    </message>
    <message>
        <source>Point the readinessProbe at /healthz, which waits for the applications.</source>
        <translation>readinessProbe に、アプリケーションの準備を待つ /healthz を指定してください。</translation>
    </message>
    <message>
        <source>Put ComplianceSettings.Directory on storage that all nodes share.</source>
        <translation>ComplianceSettings.Directory を全ノード共有のストレージに置いてください。</translation>
    </message>
    <message>
        <source>Reboot {nodes}</source>
        <translation>{nodes}のホストを再起動</translation>
    </message>
    <message>
        <source>Reconfiguring does not make up for them. Run this in tmux or screen.</source>
        <translation>reconfigure では実行されません。tmux か screen の中で実行してください。</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>リクエスト</translation>
    </message>
    <message>
        <source>Restore the settings of {nodes}</source>
        <translation>{nodes} の設定を元に戻す</translation>
    </message>
    <message>
        <source>Restore {from} from the backup</source>
        <translation>バックアップから {from} を復元</translation>
    </message>
    <message>
        <source>Resume any paused runners. Then sign in, clone and push.</source>
        <translation>一時停止した Runner を再開し、サインイン、クローン、プッシュを試してください。</translation>
    </message>
    <message>
        <source>Resume the runners.</source>
        <translation>Runner を再開します。</translation>
    </message>
    <message>
        <source>Rollcall waits until you are done, and then checks the node.</source>
        <translation>Rollcallは作業の完了を待ってからノードを確認します。</translation>
    </message>
    <message>
        <source>Run GitLab&apos;s own checks on {nodes}</source>
        <translation>{nodes} で GitLab 自身のチェックを実行</translation>
    </message>
    <message>
        <source>Run the post-deployment migrations on {nodes}</source>
        <translation>{nodes} でデプロイ後のマイグレーションを実行</translation>
    </message>
    <message>
        <source>Run this in tmux or screen, and leave the database running. If the migrations time out after an hour, run gitlab-rake db:migrate, then reconfigure and restart.</source>
        <translation>データベースは止めずに、tmux か screen の中で実行してください。マイグレーションが1時間でタイムアウトしたら、gitlab-rake db:migrate の後に reconfigure と再起動を行います。</translation>
    </message>
    <message>
        <source>Run this in tmux or screen. With the skip file, the package neither migrates nor restarts, even though it prints &quot;Upgrade complete&quot;.</source>
        <translation>tmux か screen の中で実行してください。skip ファイルがあると、パッケージは「Upgrade complete」と表示してもマイグレーションや再起動を行いません。</translation>
    </message>
    <message>
        <source>Run your command on {nodes}</source>
        <translation>{nodes}で指定のコマンドを実行</translation>
    </message>
    <message>
        <source>See whether the bundled database runs, and check for a full disk.</source>
        <translation>同梱のデータベースが動作しているか、ディスクが満杯でないか確認します。</translation>
    </message>
    <message>
        <source>Stop Puma and Sidekiq on {nodes}</source>
        <translation>{nodes} の Puma と Sidekiq を停止</translation>
    </message>
    <message>
        <source>The command notes which boot this is, and the host goes down three seconds later. The service must be enabled at boot.</source>
        <translation>コマンドがブートIDを記録し、3秒後にホストが停止します。サービスの自動起動を有効にしておく必要があります。</translation>
    </message>
    <message>
        <source>The command prints only a digest. If they differ, save each /etc/gitlab/gitlab-secrets.json, copy that of the first Rails node to the others, and reconfigure.</source>
        <translation>コマンドはダイジェストだけを表示します。異なる場合は各 /etc/gitlab/gitlab-secrets.json を保存し、最初の Rails ノードのものをほかにコピーして reconfigure してください。</translation>
    </message>
    <message>
        <source>The guide goes on only if the node is healthy and runs the version that you planned.</source>
        <translation>ノードが正常で、予定どおりのバージョンが動作している場合にのみ先へ進みます。</translation>
    </message>
    <message>
        <source>Then create the container again from gitlab/gitlab-{edition}:{to}-{edition}.0, with the same volumes and options. It migrates as it starts; do not interrupt it.</source>
        <translation>その後、同じボリュームとオプションで gitlab/gitlab-{edition}:{to}-{edition}.0 からコンテナを作り直してください。起動時にマイグレーションを行うため、中断しないでください。</translation>
    </message>
    <message>
        <source>They test the installation and its secrets, and list pending schema migrations. With advanced search, also run gitlab-rake gitlab:elastic:list_pending_migrations.</source>
        <translation>インストールとシークレットを検査し、未適用のスキーママイグレーションを表示します。高度な検索を使う場合は gitlab-rake gitlab:elastic:list_pending_migrations も実行してください。</translation>
    </message>
    <message>
        <source>They would stop the upgrade. The check reads the last reconfigure, so reconfigure after you edit gitlab.rb.</source>
        <translation>残っているとアップグレードが止まります。チェックは前回の reconfigure の結果を読むため、gitlab.rb の編集後は reconfigure してください。</translation>
    </message>
    <message>
        <source>This also takes down {carries}. The services must be enabled at boot.</source>
        <translation>{carries}も停止します。各サービスの自動起動を有効にしておく必要があります。</translation>
    </message>
    <message>
        <source>This package upgrades a bundled PostgreSQL by copying its data, without checking for space.</source>
        <translation>このパッケージは空き容量を確認せずにデータをコピーし、同梱の PostgreSQL をアップグレードします。</translation>
    </message>
    <message>
        <source>This shows that it exists for your system, before anything stops.</source>
        <translation>何かを停止する前に、お使いのシステム向けに提供されていることを確認できます。</translation>
    </message>
    <message>
        <source>Try GitLab</source>
        <translation>GitLab の動作を確認</translation>
    </message>
    <message>
        <source>Turn it on, unless every node can resolve the host names of the others.</source>
        <translation>全ノードが互いのホスト名を解決できる場合を除き、有効にしてください。</translation>
    </message>
    <message>
        <source>Undo your changes on {nodes}</source>
        <translation>{nodes}の変更を元に戻す</translation>
    </message>
    <message>
        <source>Undo your changes on {nodes}. Rollcall has no commands for that.</source>
        <translation>{nodes}の変更を元に戻してください。Rollcallにはそのためのコマンドがありません。</translation>
    </message>
    <message>
        <source>Upgrade GitLab from {from} to {to}, one node at a time</source>
        <translation>GitLab を {from} から {to} へ1台ずつアップグレード</translation>
    </message>
    <message>
        <source>Upgrade GitLab from {from} to {to}, with downtime</source>
        <translation>GitLab を停止して {from} から {to} へアップグレード</translation>
    </message>
    <message>
        <source>Upgrade the hosts that are not in the cluster file</source>
        <translation>クラスターファイルにないホストをアップグレード</translation>
    </message>
    <message>
        <source>Upgrade {nodes} to {to}</source>
        <translation>{nodes} を {to} にアップグレード</translation>
    </message>
    <message>
        <source>Upgrade {nodes} to {to}, and migrate the database</source>
        <translation>{nodes} を {to} にアップグレードし、データベースをマイグレーション</translation>
    </message>
    <message>
        <source>Users can work, but the next upgrade must wait. This can take days: you can close Rollcall, and resume later.</source>
        <translation>ユーザーは作業できますが、次のアップグレードは待つ必要があります。数日かかることがあるため、Rollcall を閉じて後で再開してもかまいません。</translation>
    </message>
    <message>
        <source>Wait for the background migrations</source>
        <translation>バックグラウンドマイグレーションの完了を待つ</translation>
    </message>
    <message>
        <source>compliance reports go to a local disk on {nodes} ({1}), where other nodes cannot read them</source>
        <translation>コンプライアンスレポートが {nodes} のローカルディスク（{1}）に保存されるため、他のノードから読めません</translation>
    </message>
    <message>
        <source>pushes and pulls (Portus only tests that its registry answers)</source>
        <translation>プッシュとプル（Portusはレジストリの応答しか確認しません）</translation>
    </message>
    <message>
        <source>some requests fail</source>
        <translation>一部のリクエストが失敗しています</translation>
    </message>
    <message>
        <source>the liveness probe ({1}) depends on the database, so an outage there restarts every pod</source>
        <translation>liveness プローブ（{1}）がデータベースに依存しているため、その障害時に全 Pod が再起動します</translation>
    </message>
    <message>
        <source>the package refused an upgrade that skips a required stop</source>
        <translation>必須の中間バージョンを飛ばすアップグレードをパッケージが拒否しました</translation>
    </message>
    <message>
        <source>the package refused the upgrade because PostgreSQL is too old</source>
        <translation>PostgreSQL が古すぎるため、パッケージがアップグレードを拒否しました</translation>
    </message>
    <message>
        <source>the package refused the upgrade because its backup failed</source>
        <translation>バックアップに失敗したため、パッケージがアップグレードを拒否しました</translation>
    </message>
    <message>
        <source>the pods have no readiness probe, so they get requests while they start</source>
        <translation>Pod に readiness プローブがないため、起動中にもリクエストが届きます</translation>
    </message>
    <message>
        <source>the readiness probe ({1}) can pass before a pod is able to serve</source>
        <translation>readiness プローブ（{1}）は、Pod が処理可能になる前に成功することがあります</translation>
    </message>
    <message>
        <source>{to} needs PostgreSQL {postgres}. Upgrade a bundled one first, with downtime: gitlab-ctl pg-upgrade -V {postgres}</source>
        <translation>{to} には PostgreSQL {postgres} が必要です。同梱版は先にアップグレードしてください（停止を伴います）: gitlab-ctl pg-upgrade -V {postgres}</translation>
    </message>
    <message>
        <source>A general update would also upgrade the product, and migrate its database. Hold its package first (apt-mark hold, or dnf versionlock).</source>
        <translation>システム全体を更新すると、製品もアップグレードされ、データベースのマイグレーションが実行されます。先にパッケージを固定してください（apt-mark holdまたはdnf versionlock）。</translation>
    </message>
    <message>
        <source>Copy the new secrets of {nodes} to the other hosts</source>
        <translation>{nodes}の新しいシークレットを他のホストにコピー</translation>
    </message>
    <message>
        <source>Install {from} on every host, put the saved /etc/gitlab back, and restore the backup on {nodes}. Replace ID with its name, without _gitlab_backup.tar. Bypass any PgBouncer. In Docker, use the image of {from}. A restore loses everything since the backup, so skip it if no migration has begun.</source>
        <translation>すべてのホストに {from} をインストールし、保存した /etc/gitlab を戻して、{nodes} でバックアップを復元します。ID は _gitlab_backup.tar を除いた名前に置き換えてください。PgBouncer は経由しないでください。Dockerでは{from}のイメージを使います。リストアするとバックアップ以降の内容がすべて失われるため、マイグレーションが始まっていなければ省略してください。</translation>
    </message>
    <message>
        <source>Otherwise each Rails and Sidekiq host makes its own keys, and cannot decrypt what the others store. Save /etc/gitlab/gitlab-secrets.json on each, then add the entries active_record_encryption_* of this node.</source>
        <translation>コピーしないと、RailsとSidekiqの各ホストが独自の鍵を生成し、他のホストが保存した内容を復号できなくなります。各ホストで/etc/gitlab/gitlab-secrets.jsonを退避してから、このノードのactive_record_encryption_*の項目を追加してください。</translation>
    </message>
    <message>
        <source>Resume any paused runners. Then sign in, clone and push. /etc/gitlab/skip-auto-reconfigure stays on each host: until you remove it, a new package neither backs up, migrates nor restarts.</source>
        <translation>一時停止した Runner を再開し、サインイン、クローン、プッシュを試してください。/etc/gitlab/skip-auto-reconfigureは各ホストに残ります。削除するまでは、新しいパッケージを入れてもバックアップ、マイグレーション、再起動は行われません。</translation>
    </message>
    <message>
        <source>The other parts of GitLab on its host keep running.</source>
        <translation>同じホスト上のGitLabの他の部分は動作を続けます。</translation>
    </message>
    <message>
        <source>Do not pull or install a new version of the product. Starting one before its migrations would empty the database.</source>
        <translation>製品の新しいバージョンを取得したりインストールしたりしないでください。マイグレーションの前に起動すると、データベースが空になります。</translation>
    </message>
    <message>
        <source>A backup through PgBouncer can take GitLab down. If you use PgBouncer, run the next step&apos;s gitlab-backup with GITLAB_BACKUP_PGHOST and GITLAB_BACKUP_PGPORT set to the primary database. The package can make backups too, so keep an empty /etc/gitlab/skip-auto-backup on each Rails host until you are done.</source>
        <translation>PgBouncer 経由でバックアップすると、GitLab が停止するおそれがあります。PgBouncer を使っている場合は、GITLAB_BACKUP_PGHOST と GITLAB_BACKUP_PGPORT にプライマリデータベースを指定して、次のステップの gitlab-backup を実行してください。パッケージもバックアップを取ることがあるため、完了するまで各 Rails ホストに空の /etc/gitlab/skip-auto-backup を置いてください。</translation>
    </message>
    <message>
        <source>Keep backups away from PgBouncer</source>
        <translation>バックアップで PgBouncer を迂回する</translation>
    </message>
    <message>
        <source>Reconfiguring reloads Gitaly or Praefect, so only the other services are restarted. Long-running Git requests may still be dropped.</source>
        <translation>reconfigure が Gitaly や Praefect を再読み込みするため、ほかのサービスだけを再起動します。それでも、時間のかかる Git リクエストは切断されることがあります。</translation>
    </message>
    <message>
        <source>Will every backup connect directly to PostgreSQL?</source>
        <translation>バックアップはすべて PostgreSQL に直接接続しますか？</translation>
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
        <translation>%1秒</translation>
    </message>
    <message>
        <source>yyyy-MM-dd</source>
        <extracomment>A date in figures. English uses the ISO form, which reads the same in every country.</extracomment>
        <translation>yyyy/MM/dd</translation>
    </message>
    <message>
        <source>Generic</source>
        <translation>汎用</translation>
    </message>
    <message>
        <source>Gateway</source>
        <translation>ゲートウェイ</translation>
    </message>
    <message>
        <source>Traffic Manager</source>
        <translation>トラフィックマネージャー</translation>
    </message>
    <message>
        <source>Key Manager</source>
        <translation>キーマネージャー</translation>
    </message>
    <message>
        <source>Control Plane</source>
        <translation>コントロールプレーン</translation>
    </message>
    <message>
        <source>All-in-one</source>
        <translation>オールインワン</translation>
    </message>
    <message>
        <source>%1 goroutines</source>
        <translation>%1 goroutine</translation>
    </message>
    <message>
        <source>%1 threads</source>
        <translation>%1スレッド</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>本番</translation>
    </message>
    <message>
        <source>Staging</source>
        <translation>ステージング</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>テスト</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>情報</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>不明</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Critical</source>
        <translation>重大</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>接続拒否</translation>
    </message>
    <message>
        <source>Timed out</source>
        <translation>タイムアウト</translation>
    </message>
    <message>
        <source>Name not found</source>
        <translation>名前解決失敗</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>接続リセット</translation>
    </message>
    <message>
        <source>Connection closed early</source>
        <translation>途中で切断</translation>
    </message>
    <message>
        <source>No route</source>
        <translation>経路なし</translation>
    </message>
    <message>
        <source>Certificate not trusted</source>
        <translation>信頼されていない証明書</translation>
    </message>
    <message>
        <source>Certificate for another name</source>
        <translation>証明書の名前不一致</translation>
    </message>
    <message>
        <source>Certificate expired</source>
        <translation>証明書の期限切れ</translation>
    </message>
    <message>
        <source>Key differs from the pinned one</source>
        <translation>ピン留めした鍵と不一致</translation>
    </message>
    <message>
        <source>TLS failed</source>
        <translation>TLSエラー</translation>
    </message>
    <message>
        <source>Too large</source>
        <translation>サイズ超過</translation>
    </message>
    <message>
        <source>Not HTTP</source>
        <translation>HTTP以外</translation>
    </message>
    <message>
        <source>Workstation&apos;s proxy failed</source>
        <translation>端末側プロキシのエラー</translation>
    </message>
    <message>
        <source>Cannot be sent</source>
        <translation>送信不可</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>キャンセル済み</translation>
    </message>
    <message>
        <source>Answered</source>
        <translation>応答あり</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失敗</translation>
    </message>
    <message>
        <source>Not readable</source>
        <translation>解析不可</translation>
    </message>
    <message>
        <source>Unexpected answer</source>
        <translation>想定外の応答</translation>
    </message>
    <message>
        <source>Rate limited</source>
        <translation>レート制限中</translation>
    </message>
    <message>
        <source>Token rejected</source>
        <translation>トークン拒否</translation>
    </message>
    <message>
        <source>Forbidden</source>
        <translation>アクセス禁止</translation>
    </message>
    <message>
        <source>Address not allowed</source>
        <translation>未許可のアドレス</translation>
    </message>
    <message>
        <source>Not offered</source>
        <translation>提供なし</translation>
    </message>
    <message>
        <source>not asked yet</source>
        <translation>問い合わせ前</translation>
    </message>
    <message>
        <source>answers</source>
        <translation>応答あり</translation>
    </message>
    <message>
        <source>the last attempt failed; retrying</source>
        <translation>前回は失敗、再試行中</translation>
    </message>
    <message numerus="yes">
        <source>does not answer (%n attempt(s))</source>
        <translation>
            <numerusform>応答なし（%n回試行）</numerusform>
        </translation>
    </message>
    <message>
        <source>stopped at TLS; nothing was sent</source>
        <translation>TLSで中断、送信なし</translation>
    </message>
    <message>
        <source>Planned</source>
        <translation>計画作業</translation>
    </message>
</context>
<context>
    <name>rollcall::AcknowledgeDialog</name>
    <message>
        <source>Acknowledge</source>
        <translation>障害確認</translation>
    </message>
    <message>
        <source>What is being done about it, and by whom</source>
        <translation>対応内容と担当者</translation>
    </message>
    <message>
        <source>&amp;Reason:</source>
        <translation>理由(&amp;R):</translation>
    </message>
    <message>
        <source>For an hour</source>
        <translation>1時間</translation>
    </message>
    <message>
        <source>For four hours</source>
        <translation>4時間</translation>
    </message>
    <message>
        <source>Until 8 a.m.</source>
        <translation>午前8時まで</translation>
    </message>
    <message>
        <source>For a week</source>
        <translation>1週間</translation>
    </message>
    <message>
        <source>Until it is resolved</source>
        <translation>解消するまで</translation>
    </message>
    <message>
        <source>&amp;Acknowledge</source>
        <translation>障害確認(&amp;A)</translation>
    </message>
    <message>
        <source>somebody</source>
        <translation>不明なユーザー</translation>
    </message>
    <message>
        <source>D&amp;uration:</source>
        <translation>期間(&amp;U):</translation>
    </message>
</context>
<context>
    <name>rollcall::AddressField</name>
    <message>
        <source>Address of a node or of the site</source>
        <translation>ノードまたはサイトのアドレス</translation>
    </message>
</context>
<context>
    <name>rollcall::Announcer</name>
    <message>
        <source>%1 is %2</source>
        <translation>%1の状態は%2です</translation>
    </message>
    <message numerus="yes">
        <source>; and %n more change(s)</source>
        <translation>
            <numerusform>。ほか%n件の変化</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::AuditPage</name>
    <message>
        <source>&amp;Export…</source>
        <translation>エクスポート(&amp;E)…</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>詳細</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>コマンドをコピーしました。</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>クラスターが開かれていません</translation>
    </message>
    <message>
        <source>Open a Cluster…</source>
        <translation>クラスターを開く…</translation>
    </message>
    <message>
        <source>This cluster is not ready for high availability.</source>
        <translation>このクラスターは高可用性の要件を満たしていません。</translation>
    </message>
    <message>
        <source>No check for high availability failed, but some need a look.</source>
        <translation>高可用性のチェックに不合格はありませんが、確認が必要な項目があります。</translation>
    </message>
    <message>
        <source>This cluster is ready for high availability.</source>
        <translation>このクラスターは高可用性の要件を満たしています。</translation>
    </message>
    <message>
        <source>Cannot write the file</source>
        <translation>ファイルに書き込めません</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Wrote %1</source>
        <translation>%1を保存しました</translation>
    </message>
    <message>
        <source>Audit</source>
        <translation>監査</translation>
    </message>
    <message>
        <source>Check for high availability</source>
        <translation>高可用性チェック</translation>
    </message>
    <message>
        <source>The general checks passed. This product&apos;s settings and storage were not checked.</source>
        <translation>一般的なチェックには合格しました。この製品の設定とストレージは確認していません。</translation>
    </message>
    <message>
        <source>Check Again</source>
        <translation>再チェック</translation>
    </message>
    <message>
        <source>This server fails some checks.</source>
        <translation>このサーバーは一部のチェックに不合格です。</translation>
    </message>
    <message>
        <source>No check for a single server failed, but some need a look.</source>
        <translation>単一サーバー向けのチェックに不合格はありませんが、一部は確認が必要です。</translation>
    </message>
    <message>
        <source>All checks for a single server passed.</source>
        <translation>単一サーバー向けのチェックにすべて合格しました。</translation>
    </message>
</context>
<context>
    <name>rollcall::BeliefLegend</name>
    <message>
        <source>Marks: %1</source>
        <translation>凡例: %1</translation>
    </message>
    <message>
        <source>API and gossip differ</source>
        <translation>APIとゴシップが不一致</translation>
    </message>
</context>
<context>
    <name>rollcall::BeliefPanel</name>
    <message>
        <source>Findings from the lists</source>
        <translation>リストからの検出事項</translation>
    </message>
    <message>
        <source>&amp;Edit the cluster…</source>
        <translation>クラスターを編集(&amp;E)…</translation>
    </message>
    <message>
        <source>The cluster file holds the token, the gossip port and the gossip key</source>
        <translation>トークン、ゴシップポート、ゴシップ鍵はクラスターファイルで設定します</translation>
    </message>
    <message>
        <source>API: the row lists the column</source>
        <translation>API: 行のリストに列を掲載</translation>
    </message>
    <message>
        <source>API and gossip: the row sees the column</source>
        <translation>APIとゴシップ: 行が列を認識</translation>
    </message>
    <message>
        <source>Gossip: what the row reports about the column</source>
        <translation>ゴシップ: 行のノードから見た列のノードの状態</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardArea</name>
    <message>
        <source>Nothing matches the filter. Escape clears it.</source>
        <translation>フィルターに一致するものはありません。Escape で解除します。</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardModel</name>
    <message>
        <source>presumed leader</source>
        <translation>推定リーダー</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardPage</name>
    <message>
        <source>Some secrets of this cluster&apos;s file need your consent before they are sent.</source>
        <translation>このクラスターファイルには、送信前に同意が必要なシークレットがあります。</translation>
    </message>
    <message>
        <source>&amp;Review…</source>
        <translation>内容を確認(&amp;R)…</translation>
    </message>
    <message numerus="yes">
        <source>%n more notice(s). Choose a cluster to see its own.</source>
        <translation>
            <numerusform>ほかに %n 件のお知らせがあります。クラスターを選ぶと表示されます。</numerusform>
        </translation>
    </message>
    <message>
        <source>Board</source>
        <translation>ボード</translation>
    </message>
    <message>
        <source>overview, home, dashboard, nodes, what to do, do this now</source>
        <translation>概要, ホーム, ダッシュボード, ノード, 対処方法, 今すぐ行う対処, board, overview</translation>
    </message>
    <message>
        <source>Sharing history and planned work with the recorder needs your consent.</source>
        <translation>履歴と計画作業をレコーダーと共有するには同意が必要です。</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardTools</name>
    <message>
        <source>View</source>
        <translation>表示</translation>
    </message>
    <message>
        <source>Tiles</source>
        <translation>タイル</translation>
    </message>
    <message>
        <source>List</source>
        <translation>リスト</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>フィルター</translation>
    </message>
    <message>
        <source>Filter ( / )</source>
        <translation>フィルター ( / )</translation>
    </message>
    <message>
        <source>Name, version, state, reason, cluster or group. !word leaves out what matches.</source>
        <translation>名前、バージョン、状態、理由、クラスター、グループ。!語句 で一致するものを除外します。</translation>
    </message>
</context>
<context>
    <name>rollcall::BoardView</name>
    <message>
        <source>Board</source>
        <translation>ボード</translation>
    </message>
    <message>
        <source>The nodes, worst first</source>
        <translation>ノード（状態の悪い順）</translation>
    </message>
    <message>
        <source>Presumed leader: it has the lowest id in the cluster. No endpoint names the leader.</source>
        <translation>クラスター内でIDが最小のため、リーダーと推定しています。リーダーを示すエンドポイントはありません。</translation>
    </message>
    <message>
        <source>Shared</source>
        <translation>共有</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleFilesModel</name>
    <message>
        <source>Incomplete</source>
        <translation>不完全</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>拒否</translation>
    </message>
    <message>
        <source>Left out</source>
        <translation>除外</translation>
    </message>
    <message>
        <source>Not available</source>
        <translation>取得不可</translation>
    </message>
    <message>
        <source>File</source>
        <translation>ファイル</translation>
    </message>
    <message>
        <source>%1 hidden</source>
        <translation>%1 か所をマスク</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleFindingsModel</name>
    <message>
        <source>What the files show</source>
        <translation>ファイルからの検出事項</translation>
    </message>
    <message>
        <source>Consequence</source>
        <translation>影響</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleForm</name>
    <message>
        <source>Time &amp;range:</source>
        <translation>期間(&amp;R):</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>過去1時間</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>過去24時間</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>過去7日間</translation>
    </message>
    <message>
        <source>Last 2 weeks</source>
        <translation>過去2週間</translation>
    </message>
    <message>
        <source>H&amp;ide:</source>
        <translation>マスク対象(&amp;I):</translation>
    </message>
    <message>
        <source>Secrets</source>
        <translation>シークレット</translation>
    </message>
    <message>
        <source>Secrets, names and addresses</source>
        <translation>シークレット、名前、アドレス</translation>
    </message>
    <message>
        <source>Names and addresses of people and hosts are replaced by others, the same ones in all files.</source>
        <translation>人やホストの名前とアドレスを、全ファイルで共通の仮の値に置き換えます。</translation>
    </message>
    <message>
        <source>At &amp;most:</source>
        <translation>上限(&amp;M):</translation>
    </message>
    <message>
        <source>Shared among the nodes. Of longer logs, the latest part is kept.</source>
        <translation>全ノードの合計です。収まらないログは最新の部分を残します。</translation>
    </message>
    <message>
        <source>&amp;Logs</source>
        <translation>ログ(&amp;L)</translation>
    </message>
    <message>
        <source>Files of the hosts, over &amp;ssh</source>
        <translation>ホストのファイルをsshで取得(&amp;S)</translation>
    </message>
    <message>
        <source>OpenPGP key; empty: not encrypted</source>
        <translation>OpenPGP鍵（空欄なら暗号化なし）</translation>
    </message>
    <message>
        <source>&amp;Encrypt to:</source>
        <translation>暗号化の宛先(&amp;E):</translation>
    </message>
    <message>
        <source>Goroutines in the chosen time range</source>
        <translation>選択した期間のgoroutine数</translation>
    </message>
    <message>
        <source>Drag to choose a time range, double-click to return</source>
        <translation>ドラッグで期間を選択し、ダブルクリックで戻します</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1～%2</translation>
    </message>
</context>
<context>
    <name>rollcall::BundleItemsModel</name>
    <message>
        <source>Cluster</source>
        <translation>クラスター</translation>
    </message>
    <message>
        <source>Collecting…</source>
        <translation>収集中…</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>完了</translation>
    </message>
    <message>
        <source>Not available</source>
        <translation>取得不可</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>キャンセル済み</translation>
    </message>
    <message>
        <source>From</source>
        <translation>取得元</translation>
    </message>
    <message>
        <source>What</source>
        <translation>項目</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>進捗</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>サイズ</translation>
    </message>
    <message>
        <source>about %1</source>
        <translation>約%1</translation>
    </message>
</context>
<context>
    <name>rollcall::BundlePage</name>
    <message>
        <source>What is collected</source>
        <translation>収集対象</translation>
    </message>
    <message>
        <source>Shows what is in a bundle, or in the vendor&apos;s support packet</source>
        <translation>バンドルやベンダーのサポートパケットの内容を表示します</translation>
    </message>
    <message>
        <source>Show Fol&amp;der</source>
        <translation>フォルダーを表示(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;New Bundle</source>
        <translation>新規バンドル(&amp;N)</translation>
    </message>
    <message>
        <source>Discards what was collected. A saved archive is kept.</source>
        <translation>収集した内容を破棄します。保存済みのアーカイブは残ります。</translation>
    </message>
    <message>
        <source>Ca&amp;ncel</source>
        <translation>キャンセル(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Collect</source>
        <translation>収集(&amp;C)</translation>
    </message>
    <message>
        <source>Nothing is saved or sent until you have seen it</source>
        <translation>内容を確認するまで、保存も送信も行いません</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <translation>保存(&amp;S)…</translation>
    </message>
    <message>
        <source>Writes the archive, and searches it for secrets</source>
        <translation>アーカイブを書き出し、シークレットが含まれていないか検査します</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>進捗</translation>
    </message>
    <message>
        <source>Cannot open the bundle</source>
        <translation>バンドルを開けません</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>バンドル</translation>
    </message>
    <message>
        <source>Nothing can be collected here, because the cluster is not being watched.</source>
        <translation>クラスターを監視していないため、ここでは収集できません。</translation>
    </message>
    <message>
        <source>No cluster is open. A bundle collects logs, figures and configurations of all nodes in one archive, without secrets.</source>
        <translation>クラスターが開かれていません。バンドルは、全ノードのログ、測定値、設定を、シークレットを除いて1つのアーカイブにまとめたものです。</translation>
    </message>
    <message>
        <source>One archive of all nodes for whoever helps you, without secrets.</source>
        <translation>サポート担当者向けに、シークレットを除いた全ノードの情報を1つのアーカイブにまとめます。</translation>
    </message>
    <message>
        <source>About %1 before compression.</source>
        <translation>圧縮前で約%1です。</translation>
    </message>
    <message numerus="yes">
        <source>Collecting: %1 of %n done, %2.</source>
        <translation>
            <numerusform>収集中: %n件中%1件完了、%2。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Collected, but not saved yet. %n place(s) were hidden.</source>
        <translation>
            <numerusform>収集しました（未保存）。%nか所をマスクしました。</numerusform>
        </translation>
    </message>
    <message>
        <source>Collected, but not saved yet. There was nothing to hide.</source>
        <translation>収集しました（未保存）。マスクが必要な箇所はありませんでした。</translation>
    </message>
    <message>
        <source>Writing the archive, and searching it for secrets…</source>
        <translation>アーカイブを書き出し、シークレットを検査しています…</translation>
    </message>
    <message>
        <source>Nothing was saved: %1</source>
        <translation>保存されませんでした: %1</translation>
    </message>
    <message>
        <source>Saved as %1 (%2). None of the secrets that Rollcall knows is in it.</source>
        <translation>%1（%2）として保存しました。Rollcallが把握しているシークレットは含まれていません。</translation>
    </message>
    <message numerus="yes">
        <source>%n part(s) are missing or incomplete.</source>
        <translation>
            <numerusform>%n件が欠けているか不完全です。</numerusform>
        </translation>
    </message>
    <message>
        <source>Save Bundle</source>
        <translation>バンドルの保存</translation>
    </message>
    <message>
        <source>support packet, logs, troubleshooting, diagnostics, zip</source>
        <translation>サポートパケット, ログ, トラブルシューティング, 診断, zip, bundle</translation>
    </message>
    <message>
        <source>Options: %1</source>
        <translation>オプション: %1</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>These lines may contain a secret that Rollcall does not know. Look at them before you pass the archive on:</source>
        <translation>次の行には、Rollcallが把握していないシークレットが含まれている可能性があります。アーカイブを渡す前に確認してください:</translation>
    </message>
    <message>
        <source>Text to look at before you pass the archive on</source>
        <translation>アーカイブを渡す前に確認が必要なテキスト</translation>
    </message>
    <message>
        <source>Collect a bundle</source>
        <translation>バンドルを収集</translation>
    </message>
    <message>
        <source>New Bundle</source>
        <translation>新しいバンドル</translation>
    </message>
    <message>
        <source>The collected bundle is not saved yet. Discard it?</source>
        <translation>収集した内容はまだ保存されていません。破棄しますか?</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>破棄(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation>開く(&amp;O)…</translation>
    </message>
    <message numerus="yes">
        <source>ssh failed on %n node(s): %1</source>
        <translation>
            <numerusform>%n 台のノードで ssh に失敗しました: %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::BundleReport</name>
    <message>
        <source>Findings</source>
        <translation>検出事項</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>ファイル</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>表示対象</translation>
    </message>
    <message>
        <source>Read the logs</source>
        <translation>ログを読む</translation>
    </message>
    <message>
        <source>These files are not enough for a verdict.</source>
        <translation>これらのファイルだけでは判定できません。</translation>
    </message>
    <message numerus="yes">
        <source>Findings: %n problem(s)</source>
        <translation>
            <numerusform>検出結果: 問題 %n 件</numerusform>
        </translation>
    </message>
    <message>
        <source>No lasting failure found in these files.</source>
        <translation>これらのファイルに継続的な障害は見つかりませんでした。</translation>
    </message>
</context>
<context>
    <name>rollcall::CanaryTrial</name>
    <message>
        <source>Nothing was posted: the token is missing, or needs your consent</source>
        <translation>投稿していません: トークンがないか、同意が必要です</translation>
    </message>
    <message>
        <source>The account lacks the permission %1</source>
        <translation>アカウントに権限 %1 がありません</translation>
    </message>
    <message>
        <source>The account is in no team of that name</source>
        <translation>アカウントはその名前のチームに所属していません</translation>
    </message>
    <message>
        <source>The team has no channel of that name</source>
        <translation>チームにその名前のチャンネルはありません</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>The message arrived</source>
        <translation>メッセージが届きました</translation>
    </message>
    <message>
        <source>The message did not arrive</source>
        <translation>メッセージが届きませんでした</translation>
    </message>
    <message>
        <source>Check the steps above, and that you can post a file in that channel yourself.</source>
        <translation>上の手順と、そのチャンネルに自分でファイルを投稿できることを確認してください。</translation>
    </message>
</context>
<context>
    <name>rollcall::CardLinesView</name>
    <message>
        <source>Log entry</source>
        <translation>ログエントリ</translation>
    </message>
</context>
<context>
    <name>rollcall::ChangesModel</name>
    <message>
        <source>What was said</source>
        <translation>判定内容</translation>
    </message>
    <message>
        <source>At</source>
        <translation>日時</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状態</translation>
    </message>
    <message>
        <source>Not well</source>
        <translation>正常以外</translation>
    </message>
    <message>
        <source>%1 (watching started)</source>
        <translation>%1（監視開始）</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1/%2</translation>
    </message>
    <message>
        <source>Still: %1</source>
        <translation>継続: %1</translation>
    </message>
    <message>
        <source>New: %1</source>
        <translation>新規: %1</translation>
    </message>
    <message>
        <source>Over: %1</source>
        <translation>解消: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::ChangesPanel</name>
    <message>
        <source>State changes</source>
        <translation>状態変化</translation>
    </message>
    <message>
        <source>The selected change</source>
        <translation>選択した状態変化</translation>
    </message>
    <message>
        <source>No history is kept for this cluster.</source>
        <translation>このクラスターの履歴は保存されません。</translation>
    </message>
    <message>
        <source>The recording was full: changes up to %1 were removed before their 90 days were over.</source>
        <translation>記録が容量の上限に達したため、%1までの状態変化は90日を待たずに削除されました。</translation>
    </message>
    <message>
        <source>The state did not change in this span. Each change is kept for 90 days.</source>
        <translation>この期間に状態変化はありません。状態変化は90日間保持されます。</translation>
    </message>
</context>
<context>
    <name>rollcall::ChannelForm</name>
    <message>
        <source>Chat</source>
        <translation>チャット</translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation>メール</translation>
    </message>
    <message>
        <source>The login is optional, and is only sent over TLS.</source>
        <translation>ログイン情報は任意で、TLS でのみ送信されます。</translation>
    </message>
    <message>
        <source>JSON webhook</source>
        <translation>JSON Webhook</translation>
    </message>
    <message>
        <source>Each problem is posted to this URL as JSON.</source>
        <translation>問題ごとに JSON をこの URL に送信します。</translation>
    </message>
    <message>
        <source>Other service (Apprise)</source>
        <translation>その他のサービス (Apprise)</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>ハートビート</translation>
    </message>
    <message>
        <source>This URL is requested every minute, so that its service can tell you when Rollcall stops.</source>
        <translation>この URL に毎分アクセスし、Rollcall の停止をそのサービスから通知できるようにします。</translation>
    </message>
    <message>
        <source>The test was accepted: %1</source>
        <translation>テストは受理されました: %1</translation>
    </message>
    <message>
        <source>The test failed: %1</source>
        <translation>テストは失敗しました: %1</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>種類</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Mail server</source>
        <translation>メールサーバー</translation>
    </message>
    <message>
        <source>Sender</source>
        <translation>差出人</translation>
    </message>
    <message>
        <source>Recipients</source>
        <translation>宛先</translation>
    </message>
    <message>
        <source>User</source>
        <translation>ユーザー</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>パスワード</translation>
    </message>
    <message>
        <source>Send for</source>
        <translation>送信対象</translation>
    </message>
    <message>
        <source>Warnings and critical problems</source>
        <translation>警告と重大な問題</translation>
    </message>
    <message>
        <source>Critical problems only</source>
        <translation>重大な問題のみ</translation>
    </message>
    <message>
        <source>Secrets go into the keychain, never into the file.</source>
        <translation>シークレットはファイルではなくキーチェーンに保存されます。</translation>
    </message>
    <message>
        <source>Enter something like %1</source>
        <translation>%1 のように入力してください</translation>
    </message>
    <message>
        <source>Enter both user and password, or neither.</source>
        <translation>ユーザー名とパスワードは両方入力するか、両方空にしてください。</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>送信中…</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>キーチェーンの応答待ち…</translation>
    </message>
    <message>
        <source>Not stored: %1</source>
        <translation>保存されませんでした: %1</translation>
    </message>
    <message>
        <source>Paste the URL of an incoming webhook of Mattermost, Slack, Rocket.Chat, Teams or Discord.</source>
        <translation>Mattermost、Slack、Rocket.Chat、Teams、Discord の受信 Webhook の URL を貼り付けてください。</translation>
    </message>
    <message>
        <source>For ntfy, Telegram and more. The apprise command must be installed.</source>
        <translation>ntfy、Telegram などに対応します。apprise コマンドのインストールが必要です。</translation>
    </message>
    <message>
        <source>Integration key</source>
        <translation>インテグレーションキー</translation>
    </message>
    <message>
        <source>Paste the integration key of a service that uses the Events API v2. A test opens a real incident.</source>
        <translation>Events API v2 を使うサービスのインテグレーションキーを貼り付けてください。テストでは実際にインシデントが作成されます。</translation>
    </message>
    <message>
        <source>Test and Add</source>
        <translation>テストして追加</translation>
    </message>
    <message>
        <source>Add Untested</source>
        <translation>テストせずに追加</translation>
    </message>
</context>
<context>
    <name>rollcall::ChannelSettings</name>
    <message>
        <source>Add Channel…</source>
        <translation>チャンネルを追加…</translation>
    </message>
    <message>
        <source>Send a Test</source>
        <translation>テストを送信</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>削除</translation>
    </message>
    <message>
        <source>Without a keychain, its secret is kept only until Rollcall quits</source>
        <translation>キーチェーンがないため、シークレットは Rollcall の終了までしか保持されません</translation>
    </message>
    <message>
        <source>Remove the channel</source>
        <translation>チャンネルを削除</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>送信中…</translation>
    </message>
    <message>
        <source>This window will send nothing more to %1. Restart any watch or recording service that is running. The secret stays where it is stored.</source>
        <translation>このウィンドウから %1 へは今後送信されません。実行中の watch や記録サービスは再起動してください。シークレットは保存されたままです。</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1（宛先 %2）</translation>
    </message>
    <message>
        <source>%1, critical problems only</source>
        <translation>%1、重大な問題のみ</translation>
    </message>
    <message>
        <source>%1, warnings too</source>
        <translation>%1、警告も含む</translation>
    </message>
    <message>
        <source>This window sends alerts for as long as it is open. Quiet hours do not apply.</source>
        <translation>このウィンドウは、開いている間アラートを送信します。通知の休止時間は適用されません。</translation>
    </message>
    <message>
        <source>While the recorder is seen to serve a channel, this window sends only what the recorder cannot see.</source>
        <translation>レコーダーがチャンネルを担当している間、このウィンドウはレコーダーが検知できないものだけを送信します。</translation>
    </message>
    <message>
        <source>Test Paging…</source>
        <translation>呼び出しをテスト…</translation>
    </message>
    <message>
        <source>Send a critical test</source>
        <translation>重大レベルのテストを送信</translation>
    </message>
    <message>
        <source>This pages whoever is on call. The incident stays open until you resolve it in PagerDuty.</source>
        <translation>オンコール担当者を呼び出します。インシデントは PagerDuty で解決するまで残ります。</translation>
    </message>
    <message>
        <source>Page Now</source>
        <translation>今すぐ呼び出す</translation>
    </message>
</context>
<context>
    <name>rollcall::ChartGrid</name>
    <message>
        <source>%1 over time</source>
        <translation>%1の推移</translation>
    </message>
</context>
<context>
    <name>rollcall::CloseQuestions</name>
    <message>
        <source>Close the cluster</source>
        <translation>クラスターを閉じる</translation>
    </message>
    <message>
        <source>%1 is a production cluster. Once it is closed, Rollcall no longer watches it, records it or notifies you.</source>
        <translation>%1は本番クラスターです。閉じると、監視、記録、通知が行われなくなります。</translation>
    </message>
    <message>
        <source>Close Cluster</source>
        <translation>クラスターを閉じる</translation>
    </message>
    <message>
        <source>Keep Watching</source>
        <translation>監視を継続</translation>
    </message>
    <message>
        <source>Quit Rollcall</source>
        <translation>Rollcall を終了</translation>
    </message>
    <message>
        <source>Alerts for %1 stop when you quit, unless a recorder or “rollcall watch” also sends them.</source>
        <translation>レコーダーや「rollcall watch」も送信している場合を除き、終了すると %1 のアラートは止まります。</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>終了</translation>
    </message>
    <message>
        <source>The disk is full, so the newest history is not stored yet and would be lost. Make room first.</source>
        <translation>ディスクがいっぱいのため、最新の履歴はまだ保存されておらず、失われます。先に空き容量を確保してください。</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterAlerts</name>
    <message>
        <source>This channel is on the cluster that it reports on, so it cannot report an outage. Add one elsewhere.</source>
        <translation>このチャンネルは監視対象のクラスター上にあるため、その停止を通知できません。別の場所のチャンネルを追加してください。</translation>
    </message>
    <message>
        <source>The alert channel %1 is failing: %2</source>
        <translation>アラートチャンネル %1 でエラーが続いています: %2</translation>
    </message>
    <message>
        <source>%1: Apprise cannot close incidents in PagerDuty. Add a PagerDuty channel instead.</source>
        <translation>%1: Apprise では PagerDuty のインシデントをクローズできません。代わりに PagerDuty チャンネルを追加してください。</translation>
    </message>
    <message>
        <source>The cluster file has changed and cannot be read. Its earlier content still applies.</source>
        <translation>クラスターファイルが変更されましたが、読み込めません。以前の内容を引き続き使用します。</translation>
    </message>
    <message>
        <source>The alert channels in the cluster file have changed. Restart Rollcall to use them.</source>
        <translation>クラスターファイルのアラートチャンネルが変更されました。反映するには Rollcall を再起動してください。</translation>
    </message>
    <message>
        <source>%1 cannot be written, so alerts may ignore acknowledgements and maintenance windows.</source>
        <translation>%1 に書き込めないため、障害確認とメンテナンス期間がアラートに反映されない可能性があります。</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterEditor</name>
    <message>
        <source>New cluster</source>
        <translation>新規クラスター</translation>
    </message>
    <message>
        <source>Edit cluster file – %1</source>
        <translation>クラスターファイルの編集 – %1</translation>
    </message>
    <message>
        <source>&amp;Form</source>
        <translation>フォーム(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;JSON</source>
        <translation>JSON(&amp;J)</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>元に戻す</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>やり直し</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>&amp;Save as…</source>
        <translation>名前を付けて保存(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>Parts of the cluster file</source>
        <translation>クラスターファイルのセクション</translation>
    </message>
    <message>
        <source>Add &amp;Node</source>
        <translation>ノードを追加(&amp;N)</translation>
    </message>
    <message>
        <source>Add &amp;Probe</source>
        <translation>プローブを追加(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>削除(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Test Connection</source>
        <translation>接続テスト(&amp;T)</translation>
    </message>
    <message>
        <source>The whole file as JSON</source>
        <translation>ファイル全体のJSON</translation>
    </message>
    <message>
        <source>No problems found</source>
        <translation>問題なし</translation>
    </message>
    <message>
        <source>Required</source>
        <translation>必須</translation>
    </message>
    <message>
        <source>Fill in “%1” under %2</source>
        <translation>%2の「%1」を入力してください</translation>
    </message>
    <message>
        <source>Correct “%1” under %2</source>
        <translation>%2の「%1」を修正してください</translation>
    </message>
    <message>
        <source>The name is saved in the file, so do not paste the secret here.</source>
        <translation>この名前はファイルに保存されます。シークレット自体は貼り付けないでください。</translation>
    </message>
    <message>
        <source>line %1, column %2: </source>
        <translation>%1行%2列: </translation>
    </message>
    <message>
        <source>Discard changes</source>
        <translation>変更の破棄</translation>
    </message>
    <message>
        <source>Your changes to the cluster file have not been saved.</source>
        <translation>クラスターファイルへの変更は保存されていません。</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>破棄</translation>
    </message>
    <message>
        <source>Keep Editing</source>
        <translation>編集を続行</translation>
    </message>
    <message>
        <source>Save cluster file</source>
        <translation>クラスターファイルの保存</translation>
    </message>
    <message>
        <source>The file has changed</source>
        <translation>ファイルが変更されています</translation>
    </message>
    <message>
        <source>Another program has changed %1 since you opened it here.</source>
        <translation>ここで開いた後に、別のプログラムが%1を変更しました。</translation>
    </message>
    <message>
        <source>Overwrite it</source>
        <translation>上書き</translation>
    </message>
    <message>
        <source>Cannot save the cluster file</source>
        <translation>クラスターファイルを保存できません</translation>
    </message>
    <message>
        <source>Add &amp;Database…</source>
        <translation>データベースを追加(&amp;D)…</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterEditorRow</name>
    <message>
        <source>Its name, not the secret</source>
        <translation>シークレットの値ではなく名前</translation>
    </message>
    <message>
        <source>Enter…</source>
        <translation>入力…</translation>
    </message>
    <message>
        <source>Default (%1)</source>
        <translation>既定（%1）</translation>
    </message>
    <message>
        <source>On</source>
        <translation>オン</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>オフ</translation>
    </message>
    <message>
        <source>%1: where it is kept</source>
        <translation>%1: 保存場所</translation>
    </message>
    <message>
        <source>Keychain entry</source>
        <translation>キーチェーン項目</translation>
    </message>
    <message>
        <source>Environment variable</source>
        <translation>環境変数</translation>
    </message>
    <message>
        <source>File (mode 0600)</source>
        <translation>ファイル（モード0600）</translation>
    </message>
</context>
<context>
    <name>rollcall::ClusterSecrets</name>
    <message>
        <source>the cluster file has changed; close it and open it again</source>
        <translation>クラスターファイルが変更されています。閉じてから開き直してください</translation>
    </message>
    <message>
        <source>another secret is already named %1</source>
        <translation>%1という名前のシークレットは既に存在します</translation>
    </message>
</context>
<context>
    <name>rollcall::CodeBlock</name>
    <message>
        <source>Copy</source>
        <translation>コピー</translation>
    </message>
</context>
<context>
    <name>rollcall::CommandBox</name>
    <message>
        <source>On this computer:</source>
        <translation>この端末で実行:</translation>
    </message>
    <message>
        <source>On %1:</source>
        <translation>%1で実行:</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>コピー</translation>
    </message>
</context>
<context>
    <name>rollcall::CommandPalette</name>
    <message>
        <source>Find</source>
        <translation>検索</translation>
    </message>
    <message>
        <source>Find a page, node, cluster, action or setting</source>
        <translation>ページ、ノード、クラスター、操作、設定を検索</translation>
    </message>
    <message>
        <source>Found</source>
        <translation>検索結果</translation>
    </message>
    <message>
        <source>Nothing matches “%1”. Try fewer words, or the name of a node.</source>
        <translation>「%1」に一致する項目はありません。語句を減らすか、ノード名で検索してください。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1, on</source>
        <translation>%1、オン</translation>
    </message>
    <message>
        <source>group of clusters</source>
        <translation>クラスターのグループ</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>クラスター</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>プロキシ</translation>
    </message>
    <message>
        <source>node of %1, %2</source>
        <translation>%1のノード、%2</translation>
    </message>
    <message>
        <source>open %1</source>
        <translation>%1を開く</translation>
    </message>
    <message>
        <source>part of %1, %2</source>
        <translation>%1の構成要素、%2</translation>
    </message>
    <message>
        <source>opened file</source>
        <translation>開いているファイル</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>ヘルプ</translation>
    </message>
</context>
<context>
    <name>rollcall::CommandTestLabel</name>
    <message>
        <source>Your command succeeded.</source>
        <translation>コマンドは成功しました。</translation>
    </message>
    <message>
        <source>Your command failed: %1</source>
        <translation>コマンドは失敗しました: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::CompareCards</name>
    <message>
        <source>Comparison</source>
        <translation>比較結果</translation>
    </message>
    <message>
        <source>Expected to differ</source>
        <translation>想定内の差分</translation>
    </message>
    <message>
        <source>Software</source>
        <translation>ソフトウェア</translation>
    </message>
    <message>
        <source>Not compared</source>
        <translation>比較していない項目</translation>
    </message>
    <message numerus="yes">
        <source>%n setting(s) differ as expected: each node&apos;s own address or name</source>
        <translation>
            <numerusform>想定内の差分%n件: 各ノード固有のアドレスや名前</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::ComparePage</name>
    <message>
        <source>Open…</source>
        <translation>開く…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>What to compare</source>
        <translation>比較対象</translation>
    </message>
    <message>
        <source>Between nodes</source>
        <translation>ノード間</translation>
    </message>
    <message>
        <source>Over time</source>
        <translation>時系列</translation>
    </message>
    <message>
        <source>Two bundles</source>
        <translation>バンドル間</translation>
    </message>
    <message>
        <source>Rows to show</source>
        <translation>表示する行</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>差分</translation>
    </message>
    <message>
        <source>All</source>
        <translation>すべて</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>製品</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>フィルター</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>エクスポート…</translation>
    </message>
    <message>
        <source>Save the rows that are shown as CSV or Markdown</source>
        <translation>表示中の行をCSVまたはMarkdownで保存します</translation>
    </message>
    <message>
        <source>Fix with the Guide…</source>
        <translation>ガイドで修正…</translation>
    </message>
    <message>
        <source>No file chosen</source>
        <translation>ファイル未選択</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>選択…</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>変更前</translation>
    </message>
    <message>
        <source>Choose the earlier bundle</source>
        <translation>変更前のバンドルを選択</translation>
    </message>
    <message>
        <source>After</source>
        <translation>変更後</translation>
    </message>
    <message>
        <source>Choose the later bundle</source>
        <translation>変更後のバンドルを選択</translation>
    </message>
    <message>
        <source>No rows here match the filter.</source>
        <translation>ここにはフィルターに一致する行がありません。</translation>
    </message>
    <message>
        <source>No difference matches the filter, but there are matches under All.</source>
        <translation>フィルターに一致する差分はありませんが、「すべて」には一致する行があります。</translation>
    </message>
    <message>
        <source>Whole configurations are never recorded, so the past has only a few settings.</source>
        <translation>設定全体は記録されないため、過去については一部の設定しか分かりません。</translation>
    </message>
    <message>
        <source>Differences %1</source>
        <translation>差分 %1</translation>
    </message>
    <message>
        <source>All %1</source>
        <translation>すべて %1</translation>
    </message>
    <message>
        <source>Exported to %1.</source>
        <translation>%1にエクスポートしました。</translation>
    </message>
    <message>
        <source>Cannot export the comparison</source>
        <translation>比較結果をエクスポートできません</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Export the comparison</source>
        <translation>比較結果をエクスポート</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比較</translation>
    </message>
    <message>
        <source>differences, configuration, versions, plugins, what changed</source>
        <translation>差分, 構成, バージョン, プラグイン, 変更点</translation>
    </message>
</context>
<context>
    <name>rollcall::CompareReader</name>
    <message>
        <source>Comparing…</source>
        <translation>比較中…</translation>
    </message>
    <message>
        <source>Choose two bundles</source>
        <translation>バンドルを2つ選択してください</translation>
    </message>
    <message>
        <source>See which settings, versions and plugins changed between them. Support packets work too.</source>
        <translation>その間に変わった設定、バージョン、プラグインを確認できます。サポートパケットも使えます。</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>クラスターが開かれていません</translation>
    </message>
    <message>
        <source>The settings and software of its nodes appear here, differences first.</source>
        <translation>ノードの設定とソフトウェアが、差分を先頭にして表示されます。</translation>
    </message>
    <message>
        <source>No history is kept</source>
        <translation>履歴は保存されません</translation>
    </message>
</context>
<context>
    <name>rollcall::ConnectionReportView</name>
    <message>
        <source>a node</source>
        <translation>いずれかのノード</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>コピー</translation>
    </message>
    <message>
        <source>Pinned key:
%1</source>
        <translation>ピン留めした鍵:
%1</translation>
    </message>
    <message>
        <source>New key:
%1</source>
        <translation>新しい鍵:
%1</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>次のステップ</translation>
    </message>
    <message>
        <source>Pin This &amp;Key</source>
        <translation>この鍵をピン留め(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Verify as %1</source>
        <translation>%1として検証(&amp;V)</translation>
    </message>
    <message>
        <source>Accept Host &amp;Key</source>
        <translation>ホスト鍵を承認(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Send and Test</source>
        <translation>送信してテスト(&amp;S)</translation>
    </message>
    <message>
        <source>Choose &amp;CA File…</source>
        <translation>CAファイルを選択(&amp;C)…</translation>
    </message>
    <message>
        <source>Add &amp;Servers…</source>
        <translation>サーバーを追加(&amp;S)…</translation>
    </message>
    <message>
        <source>Accept Host &amp;Keys</source>
        <translation>ホスト鍵を承認(&amp;K)</translation>
    </message>
</context>
<context>
    <name>rollcall::ConnectionTest</name>
    <message>
        <source>None was tested</source>
        <translation>未テスト</translation>
    </message>
    <message>
        <source>Not sent yet</source>
        <translation>未送信</translation>
    </message>
    <message>
        <source>A secret is only sent to an address that you have agreed to.</source>
        <translation>シークレットは、同意したアドレスにのみ送信されます。</translation>
    </message>
    <message>
        <source>Secret</source>
        <translation>シークレット</translation>
    </message>
    <message>
        <source>Goes to</source>
        <translation>送信先</translation>
    </message>
    <message>
        <source>The secret cannot be read</source>
        <translation>シークレットを読み取れません</translation>
    </message>
    <message>
        <source>The node rejects the credentials</source>
        <translation>ノードが認証情報を拒否しました</translation>
    </message>
    <message>
        <source>They may be mistyped, expired or revoked. Use the token itself, not its ID.</source>
        <translation>入力ミス、期限切れ、または失効の可能性があります。IDではなくトークン自体を使用してください。</translation>
    </message>
    <message>
        <source>Neither accepted nor rejected</source>
        <translation>認証の成否は不明</translation>
    </message>
    <message>
        <source>Accepted</source>
        <translation>認証成功</translation>
    </message>
    <message>
        <source>May read: %1</source>
        <translation>読み取り可能: %1</translation>
    </message>
    <message>
        <source>No usable answer for: %1</source>
        <translation>有効な応答なし: %1</translation>
    </message>
    <message>
        <source>Not allowed, and will stay unknown: %1</source>
        <translation>権限がなく不明のままになる項目: %1</translation>
    </message>
    <message>
        <source>Rollcall needs a role like this one. Create it on the primary, in the database %1.</source>
        <translation>Rollcall には次のようなロールが必要です。プライマリのデータベース %1 で作成してください。</translation>
    </message>
    <message>
        <source>Without a login, only reachability is checked</source>
        <translation>ログインがない場合は到達性のみ確認します</translation>
    </message>
    <message>
        <source>Check the user and the password, and that the account is not locked.</source>
        <translation>ユーザー名とパスワード、およびアカウントがロックされていないことを確認してください。</translation>
    </message>
    <message>
        <source>Replicates with</source>
        <translation>レプリケーション相手</translation>
    </message>
    <message>
        <source>Add these servers, unless you list them under other names. Check their ports.</source>
        <translation>別の名前で登録済みでなければ、これらのサーバーを追加してください。ポートも確認してください。</translation>
    </message>
</context>
<context>
    <name>rollcall::ConnectionTestDialog</name>
    <message>
        <source>Connection test</source>
        <translation>接続テスト</translation>
    </message>
    <message>
        <source>Try &amp;Again</source>
        <translation>再試行(&amp;A)</translation>
    </message>
    <message>
        <source>Testing %1…</source>
        <translation>%1をテスト中…</translation>
    </message>
    <message>
        <source>If that name is yours, put it in the node&apos;s URL and this address in connectTo.</source>
        <translation>自組織の名前であれば、その名前をノードのURLに、このアドレスをconnectToに指定してください。</translation>
    </message>
    <message>
        <source>The test of %1 stopped</source>
        <translation>%1のテストは途中で止まりました</translation>
    </message>
    <message>
        <source>%1 is reachable</source>
        <translation>%1に到達できます</translation>
    </message>
</context>
<context>
    <name>rollcall::CredentialForm</name>
    <message>
        <source>Log &amp;in instead, only to find the nodes</source>
        <translation>代わりにノード検出時のみログイン(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Send and Test</source>
        <translation>送信してテスト(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Token</source>
        <translation>トークン(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>ユーザー(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>パスワード(&amp;P)</translation>
    </message>
    <message>
        <source>Co&amp;de</source>
        <translation>コード(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;How Do I Get One?</source>
        <translation>取得方法(&amp;H)</translation>
    </message>
    <message>
        <source>The secret goes only to the addresses ticked below; to those with http:// it goes unencrypted.</source>
        <translation>シークレットは下でチェックを入れたアドレスにのみ送信されます。http://のアドレスには暗号化せずに送信されます。</translation>
    </message>
    <message>
        <source>The secret goes only to the addresses ticked below.</source>
        <translation>シークレットは下でチェックを入れたアドレスにのみ送信されます。</translation>
    </message>
</context>
<context>
    <name>rollcall::DatabaseDialog</name>
    <message>
        <source>Add a database</source>
        <translation>データベースの追加</translation>
    </message>
    <message>
        <source>Enter the PostgreSQL servers, or paste a connection string.</source>
        <translation>PostgreSQLサーバーを入力するか、接続文字列を貼り付けてください。</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>追加(&amp;A)</translation>
    </message>
    <message>
        <source>Keep in &amp;Memory</source>
        <translation>メモリに保持(&amp;M)</translation>
    </message>
    <message>
        <source>The password goes into the keychain, never into the file. Without a login, only reachability is checked.</source>
        <translation>パスワードはファイルではなくキーチェーンに保存されます。ログイン情報がない場合は到達性のみ確認します。</translation>
    </message>
    <message>
        <source>All servers use the login in the Database form.</source>
        <translation>すべてのサーバーで「データベース」フォームのログイン情報を使用します。</translation>
    </message>
    <message>
        <source>The login and these settings also apply to %1.</source>
        <translation>ログイン情報とこれらの設定は%1にも適用されます。</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>キーチェーンの応答待ち…</translation>
    </message>
    <message>
        <source>Not stored: %1</source>
        <translation>保存されませんでした: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::DatabaseFields</name>
    <message>
        <source>&amp;Servers</source>
        <translation>サーバー(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>ユーザー(&amp;U)</translation>
    </message>
    <message>
        <source>A role in pg_monitor</source>
        <translation>pg_monitor に属するロール</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>パスワード(&amp;P)</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>変更なし</translation>
    </message>
    <message>
        <source>&amp;Database</source>
        <translation>データベース(&amp;D)</translation>
    </message>
    <message>
        <source>Product default</source>
        <translation>製品の既定値</translation>
    </message>
    <message>
        <source>Require TLS and &amp;verify the certificate</source>
        <translation>TLSを必須にして証明書を検証(&amp;V)</translation>
    </message>
    <message>
        <source>Use host:port or postgres://user:password@host/database. If the password has special characters, enter it separately.</source>
        <translation>host:port または postgres://user:password@host/database の形式で入力してください。特殊文字を含むパスワードは別に入力してください。</translation>
    </message>
    <message>
        <source>Enter both user and password, or neither.</source>
        <translation>ユーザー名とパスワードは両方入力するか、両方空にしてください。</translation>
    </message>
</context>
<context>
    <name>rollcall::DesktopNotices</name>
    <message>
        <source>Show</source>
        <translation>表示</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <translation>障害確認</translation>
    </message>
</context>
<context>
    <name>rollcall::DesktopSession</name>
    <message>
        <source>Crash report</source>
        <translation>クラッシュレポート</translation>
    </message>
    <message>
        <source>Rollcall crashed. The report below contains no secrets and nothing about your clusters, and it was not sent anywhere. It is saved in %1.</source>
        <translation>Rollcall がクラッシュしました。以下のレポートにシークレットやクラスターの情報は含まれず、どこにも送信されていません。保存先は %1 です。</translation>
    </message>
    <message>
        <source>Settings not saved</source>
        <translation>設定を保存できません</translation>
    </message>
    <message>
        <source>%1 cannot be written. Is the disk full or read-only? Rollcall keeps trying while it runs.</source>
        <translation>%1 に書き込めません。ディスクがいっぱいか、読み取り専用の可能性があります。Rollcall は起動している間、再試行を続けます。</translation>
    </message>
</context>
<context>
    <name>rollcall::EmptyBoard</name>
    <message>
        <source>No cluster is open</source>
        <translation>クラスターが開かれていません</translation>
    </message>
    <message>
        <source>Paste the address of any node or of the site. Rollcall recognises the product and looks for the other nodes.</source>
        <translation>いずれかのノードまたはサイトのアドレスを貼り付けてください。Rollcallが製品を判別し、他のノードを探します。</translation>
    </message>
    <message>
        <source>Try the &amp;built-in cluster</source>
        <translation>内蔵クラスターを試用(&amp;B)</translation>
    </message>
    <message>
        <source>A cluster inside Rollcall, with faults to try out</source>
        <translation>障害を試せるRollcall内蔵のクラスター</translation>
    </message>
    <message>
        <source>&amp;Open a cluster file…</source>
        <translation>クラスターファイルを開く(&amp;O)…</translation>
    </message>
    <message>
        <source>A JSON file that describes a cluster</source>
        <translation>クラスターを定義したJSONファイル</translation>
    </message>
    <message>
        <source>Find &amp;nodes</source>
        <translation>ノードを検出(&amp;N)</translation>
    </message>
    <message>
        <source>Shows what it finds before anything is saved</source>
        <translation>保存する前に検出結果を表示します</translation>
    </message>
</context>
<context>
    <name>rollcall::EmptyGossip</name>
    <message>
        <source>&amp;Open a cluster file…</source>
        <translation>クラスターファイルを開く(&amp;O)…</translation>
    </message>
    <message>
        <source>&amp;Edit the cluster…</source>
        <translation>クラスターを編集(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Probe now</source>
        <translation>今すぐチェック(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Back to the board</source>
        <translation>ボードに戻る(&amp;B)</translation>
    </message>
</context>
<context>
    <name>rollcall::FactsModel</name>
    <message>
        <source>ok</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>down</source>
        <translation>ダウン</translation>
    </message>
    <message>
        <source>Component %1</source>
        <translation>コンポーネント %1</translation>
    </message>
    <message>
        <source>Gossip holds</source>
        <translation>ゴシップのメンバー</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>Gossip is</source>
        <translation>ゴシップの通信方式</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>暗号化あり</translation>
    </message>
    <message>
        <source>not encrypted</source>
        <translation>暗号化なし</translation>
    </message>
    <message>
        <source>compressed</source>
        <translation>圧縮あり</translation>
    </message>
    <message>
        <source>not compressed</source>
        <translation>圧縮なし</translation>
    </message>
    <message>
        <source>%1 of %2 lost</source>
        <translation>%2件中%1件が不達</translation>
    </message>
    <message>
        <source>%1 ms, %2</source>
        <translation>%1 ms、%2</translation>
    </message>
    <message>
        <source>Messages from %1</source>
        <translation>%1からのメッセージ</translation>
    </message>
    <message>
        <source>Messages to %1</source>
        <translation>%1へのメッセージ</translation>
    </message>
    <message>
        <source>WebSocket</source>
        <translation>WebSocket</translation>
    </message>
    <message>
        <source>refused: %1</source>
        <translation>拒否: %1</translation>
    </message>
    <message>
        <source>opens</source>
        <translation>接続可</translation>
    </message>
    <message>
        <source>cannot be told: %1</source>
        <translation>判別不能: %1</translation>
    </message>
    <message>
        <source>%1 (of %2)</source>
        <translation>%1（全%2件）</translation>
    </message>
    <message>
        <source>Fact</source>
        <translation>項目</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>値</translation>
    </message>
    <message>
        <source>Told by</source>
        <translation>取得元</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>経過時間</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>はい</translation>
    </message>
    <message>
        <source>no</source>
        <translation>いいえ</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>到達状況</translation>
    </message>
    <message>
        <source>Connected to</source>
        <translation>接続先</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>バージョン</translation>
    </message>
    <message>
        <source>Build</source>
        <translation>ビルド</translation>
    </message>
    <message>
        <source>Current version</source>
        <translation>現在のバージョン</translation>
    </message>
    <message>
        <source>Client configuration hash</source>
        <translation>クライアント設定ハッシュ</translation>
    </message>
    <message>
        <source>Licensed</source>
        <translation>ライセンス適用</translation>
    </message>
    <message>
        <source>Reports itself healthy</source>
        <translation>自己診断で正常</translation>
    </message>
    <message>
        <source>Says of itself</source>
        <translation>自己申告</translation>
    </message>
    <message>
        <source>Search backend</source>
        <translation>検索バックエンド</translation>
    </message>
    <message>
        <source>Probe %1</source>
        <translation>プローブ %1</translation>
    </message>
    <message>
        <source>as expected</source>
        <translation>期待どおり</translation>
    </message>
    <message>
        <source>%1; expected: %2</source>
        <translation>%1、期待値: %2</translation>
    </message>
    <message>
        <source>Lists</source>
        <translation>リスト内のメンバー</translation>
    </message>
    <message>
        <source>Sees</source>
        <translation>認識しているノード</translation>
    </message>
    <message>
        <source>Reaches</source>
        <translation>到達先</translation>
    </message>
    <message>
        <source>HTTP connections</source>
        <translation>HTTP接続</translation>
    </message>
    <message>
        <source>WebSockets</source>
        <translation>WebSocket数</translation>
    </message>
    <message>
        <source>Cluster id</source>
        <translation>クラスターID</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>ホスト名</translation>
    </message>
    <message>
        <source>Gossip address</source>
        <translation>ゴシップアドレス</translation>
    </message>
    <message>
        <source>Configuration hash</source>
        <translation>設定ハッシュ</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>リーダー</translation>
    </message>
    <message>
        <source>presumed: it has the lowest id of the cluster</source>
        <translation>推定（クラスター内でIDが最小）</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>goroutine数</translation>
    </message>
    <message>
        <source>Threads</source>
        <translation>スレッド数</translation>
    </message>
    <message>
        <source>API requests since start</source>
        <translation>起動後のAPIリクエスト数</translation>
    </message>
    <message>
        <source>API errors since start</source>
        <translation>起動後のAPIエラー数</translation>
    </message>
    <message>
        <source>WebSocket connections</source>
        <translation>WebSocket接続数</translation>
    </message>
    <message>
        <source>Cluster health score</source>
        <translation>クラスターのヘルススコア</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>起動日時</translation>
    </message>
    <message>
        <source>Goroutine threshold</source>
        <translation>goroutineしきい値</translation>
    </message>
    <message>
        <source>off</source>
        <translation>オフ</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>設定</translation>
    </message>
    <message numerus="yes">
        <source>%n key(s) compared</source>
        <translation>
            <numerusform>%n個のキーを比較</numerusform>
        </translation>
    </message>
    <message>
        <source>License</source>
        <translation>ライセンス</translation>
    </message>
    <message>
        <source>present</source>
        <translation>あり</translation>
    </message>
    <message>
        <source>none</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>License allows a cluster</source>
        <translation>ライセンスのクラスター対応</translation>
    </message>
    <message>
        <source>Schema version</source>
        <translation>スキーマバージョン</translation>
    </message>
    <message>
        <source>Plugins</source>
        <translation>プラグイン</translation>
    </message>
    <message numerus="yes">
        <source>%n row(s)</source>
        <translation>
            <numerusform>%n行</numerusform>
        </translation>
    </message>
    <message>
        <source>Clock against this computer</source>
        <translation>この端末との時刻差</translation>
    </message>
    <message>
        <source>%1 (exact to half a second)</source>
        <translation>%1（精度0.5秒）</translation>
    </message>
    <message>
        <source>Certificate of</source>
        <translation>証明書の発行先</translation>
    </message>
    <message>
        <source>Certificate names</source>
        <translation>証明書の名前</translation>
    </message>
    <message>
        <source>Certificate issued by</source>
        <translation>証明書の発行者</translation>
    </message>
    <message>
        <source>Certificate valid from</source>
        <translation>証明書の有効期間の開始</translation>
    </message>
    <message>
        <source>Certificate valid until</source>
        <translation>証明書の有効期限</translation>
    </message>
    <message>
        <source>Certificate chain</source>
        <translation>証明書チェーン</translation>
    </message>
    <message>
        <source>Certificate fingerprint</source>
        <translation>証明書のフィンガープリント</translation>
    </message>
    <message>
        <source>Public key pin</source>
        <translation>公開鍵のピン</translation>
    </message>
    <message>
        <source>refused for the origin %1</source>
        <translation>オリジン%1では拒否</translation>
    </message>
    <message>
        <source>%1 (not connected)</source>
        <translation>%1（未接続）</translation>
    </message>
    <message>
        <source>%1 in HAProxy</source>
        <translation>HAProxy での %1</translation>
    </message>
    <message>
        <source>not listed</source>
        <translation>記載なし</translation>
    </message>
    <message>
        <source>Primary</source>
        <translation>プライマリ</translation>
    </message>
    <message>
        <source>Replica lag</source>
        <translation>レプリカの遅延</translation>
    </message>
    <message>
        <source>Last migration</source>
        <translation>最後のマイグレーション</translation>
    </message>
</context>
<context>
    <name>rollcall::FetchedMoments</name>
    <message>
        <source>Fetching the details of this moment from %1: %2 %</source>
        <translation>%1 からこの時点の詳細を取得中: %2 %</translation>
    </message>
    <message>
        <source>This moment is too old: %1 no longer has its details.</source>
        <translation>この時点は古すぎるため、%1 に詳細が残っていません。</translation>
    </message>
    <message>
        <source>The details of this moment cannot be fetched from %1. %2</source>
        <translation>%1 からこの時点の詳細を取得できません。%2</translation>
    </message>
</context>
<context>
    <name>rollcall::FileOpener</name>
    <message>
        <source>Waiting for %1…</source>
        <translation>%1を待機中…</translation>
    </message>
    <message>
        <source>Cannot open the cluster file</source>
        <translation>クラスターファイルを開けません</translation>
    </message>
    <message>
        <source>%1 was rejected. None of its nodes is watched.</source>
        <translation>%1は受け付けられませんでした。このファイルのノードは監視されません。</translation>
    </message>
    <message>
        <source>Reading the recording %1…</source>
        <translation>記録%1を読み込み中…</translation>
    </message>
    <message>
        <source>Cannot read the cluster file</source>
        <translation>クラスターファイルを読み取れません</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Cannot apply the cluster file</source>
        <translation>クラスターファイルを適用できません</translation>
    </message>
    <message>
        <source>Open a cluster file, recording, bundle or log</source>
        <translation>クラスターファイル、記録、バンドル、ログを開く</translation>
    </message>
</context>
<context>
    <name>rollcall::FileViewer</name>
    <message>
        <source>This is not a text file.</source>
        <translation>テキストファイルではありません。</translation>
    </message>
    <message>
        <source>Only the first 16 MB are shown. The Logs page has all of a log.</source>
        <translation>先頭の 16 MB のみ表示しています。ログ全体はログページにあります。</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>検索</translation>
    </message>
    <message>
        <source>Search; Enter finds the next</source>
        <translation>検索 (Enter で次へ)</translation>
    </message>
    <message>
        <source>Not found.</source>
        <translation>見つかりません。</translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>すべて表示</translation>
    </message>
    <message>
        <source>The selected file</source>
        <translation>選択したファイル</translation>
    </message>
    <message>
        <source>This is the start of the file.</source>
        <translation>ファイルの先頭部分です。</translation>
    </message>
</context>
<context>
    <name>rollcall::FindingViewer</name>
    <message>
        <source>Show in the Log</source>
        <translation>ログで表示</translation>
    </message>
    <message>
        <source>The selected finding</source>
        <translation>選択した検出事項</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>根拠</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>対処方法</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>コマンド</translation>
    </message>
    <message>
        <source>Copy the command of step %1</source>
        <translation>ステップ%1のコマンドをコピー</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>コマンドをコピーしました。</translation>
    </message>
</context>
<context>
    <name>rollcall::FindingsModel</name>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>コード</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>発生日時</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>根拠</translation>
    </message>
</context>
<context>
    <name>rollcall::FoundServersView</name>
    <message>
        <source>This is the &amp;proxy</source>
        <translation>プロキシに指定(&amp;L)</translation>
    </message>
    <message>
        <source>Servers found</source>
        <translation>検出したサーバー</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名前</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>アドレス</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>検出元</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>応答</translation>
    </message>
    <message>
        <source>Try &amp;Again</source>
        <translation>再試行(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Jump host or proxy</source>
        <translation>踏み台ホストまたはプロキシ(&amp;J)</translation>
    </message>
    <message>
        <source>C&amp;onnect Through It</source>
        <translation>経由して接続(&amp;O)</translation>
    </message>
    <message>
        <source>Use one of these forms: %1</source>
        <translation>次のいずれかの形式で入力してください: %1</translation>
    </message>
    <message>
        <source>Choose your CA&apos;s certificate</source>
        <translation>CA証明書の選択</translation>
    </message>
    <message>
        <source>Pasted</source>
        <translation>貼り付け</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>ゴシップ</translation>
    </message>
    <message>
        <source>Member list</source>
        <translation>メンバーリスト</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>プロキシ</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>接続中…</translation>
    </message>
    <message>
        <source>Also listed under its own address</source>
        <translation>自身のアドレスでも一覧に掲載</translation>
    </message>
    <message>
        <source>Answers, but no product was recognised</source>
        <translation>応答はありますが、製品を判別できません</translation>
    </message>
    <message>
        <source>Another product: %1</source>
        <translation>別の製品: %1</translation>
    </message>
    <message>
        <source>Belongs to another cluster</source>
        <translation>別のクラスターに属しています</translation>
    </message>
    <message>
        <source>May belong to another cluster</source>
        <translation>別のクラスターに属している可能性があります</translation>
    </message>
</context>
<context>
    <name>rollcall::GossipPage</name>
    <message>
        <source>&amp;Probe now</source>
        <translation>今すぐチェック(&amp;P)</translation>
    </message>
    <message>
        <source>Both</source>
        <translation>両方</translation>
    </message>
    <message>
        <source>Show both the API&apos;s and the gossip layer&apos;s lists</source>
        <translation>APIとゴシップ層の両方のリストを表示します</translation>
    </message>
    <message>
        <source>API</source>
        <translation>API</translation>
    </message>
    <message>
        <source>Show the nodes listed by each node&apos;s API</source>
        <translation>各ノードのAPIのリストにあるノードを表示します</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>ゴシップ</translation>
    </message>
    <message>
        <source>Show the members known to each node&apos;s gossip layer, with their state</source>
        <translation>各ノードのゴシップ層が認識しているメンバーと状態を表示します</translation>
    </message>
    <message>
        <source>&amp;Copy as text</source>
        <translation>テキストでコピー(&amp;C)</translation>
    </message>
    <message>
        <source>Copy sentences and matrices (Ctrl+C)</source>
        <translation>説明文とマトリクスをコピーします（Ctrl+C）</translation>
    </message>
    <message>
        <source>Copy as &amp;Markdown</source>
        <translation>Markdownでコピー(&amp;M)</translation>
    </message>
    <message>
        <source>Copy sentences and matrices for a ticket</source>
        <translation>説明文とマトリクスをチケット用にコピーします</translation>
    </message>
    <message>
        <source>Copied the matrix as text.</source>
        <translation>マトリクスをテキストでコピーしました。</translation>
    </message>
    <message>
        <source>Copied the matrix as Markdown.</source>
        <translation>マトリクスをMarkdownでコピーしました。</translation>
    </message>
    <message>
        <source>Read every node&apos;s lists now (F5)</source>
        <translation>全ノードのリストを今すぐ取得します（F5）</translation>
    </message>
    <message>
        <source>Who sees whom</source>
        <translation>ノード間の認識状況</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>クラスターが開かれていません</translation>
    </message>
    <message>
        <source>This page shows which nodes of a cluster see each other, and names those that are cut off.</source>
        <translation>このページには、クラスター内のノード間の認識状況と、孤立しているノードが表示されます。</translation>
    </message>
    <message>
        <source>Who sees whom – %1</source>
        <translation>ノード間の認識状況 – %1</translation>
    </message>
    <message>
        <source>This page shows which nodes see each other, and names those that are cut off.</source>
        <translation>このページには、ノード間の認識状況と、孤立しているノードが表示されます。</translation>
    </message>
    <message>
        <source>Reading this moment…</source>
        <translation>この時点を読み込み中…</translation>
    </message>
    <message>
        <source>These nodes keep no member list</source>
        <translation>これらのノードにはメンバーリストがありません</translation>
    </message>
    <message>
        <source>These products do not report which node sees which. If a product uses memberlist, give its nodes a gossip port in the cluster file, and Rollcall asks there.</source>
        <translation>これらの製品はノード間の認識状況を報告しません。memberlistを使う製品であれば、クラスターファイルでノードにゴシップポートを指定すると、Rollcallがそこに問い合わせます。</translation>
    </message>
    <message>
        <source>No list is known</source>
        <translation>取得済みのリストがありません</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%nノード</numerusform>
        </translation>
    </message>
    <message>
        <source>lists known: %1 by API, %2 by gossip</source>
        <translation>取得済みのリスト: API %1件、ゴシップ%2件</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s) of products without lists</source>
        <translation>
            <numerusform>リストのない製品のノード%n台</numerusform>
        </translation>
    </message>
    <message>
        <source>paused</source>
        <translation>一時停止中</translation>
    </message>
    <message>
        <source>who sees whom, members, matrix, split brain, partition</source>
        <translation>ノード間の認識状況, メンバー, マトリクス, スプリットブレイン, 分断, gossip</translation>
    </message>
    <message>
        <source>Lists to show</source>
        <translation>表示するリスト</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideActionButton</name>
    <message>
        <source>More actions</source>
        <translation>その他の操作</translation>
    </message>
    <message>
        <source>More</source>
        <translation>その他</translation>
    </message>
    <message>
        <source>Check Now</source>
        <translation>今すぐチェック</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideBand</name>
    <message>
        <source>Procedures in progress</source>
        <translation>進行中の手順</translation>
    </message>
    <message>
        <source>%1, %2: %3</source>
        <translation>%1、%2: %3</translation>
    </message>
    <message>
        <source>Open the Guide</source>
        <translation>ガイドを開く</translation>
    </message>
    <message>
        <source>%1: “%2” was interrupted at step %3 of %4.</source>
        <translation>%1: 「%2」はステップ%3/%4で中断されました。</translation>
    </message>
    <message>
        <source>Continue…</source>
        <translation>続行…</translation>
    </message>
    <message>
        <source>%1 (paused)</source>
        <translation>%1（一時停止中）</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideDraft</name>
    <message>
        <source>There are no steps for %1 yet; the plan is for doing it by hand.</source>
        <translation>%1用のステップはまだありません。この計画は手作業で実施するためのものです。</translation>
    </message>
    <message>
        <source>Enter the settings that are to be changed.</source>
        <translation>変更する設定項目を入力してください。</translation>
    </message>
    <message>
        <source>Choose the node.</source>
        <translation>ノードを選択してください。</translation>
    </message>
    <message>
        <source>No node says which version it runs.</source>
        <translation>どのノードもバージョンを報告していません。</translation>
    </message>
    <message>
        <source>The first check of this cluster has not finished yet.</source>
        <translation>このクラスターの初回チェックがまだ完了していません。</translation>
    </message>
    <message>
        <source>Enter the wanted version, such as 10.12.0.</source>
        <translation>目標バージョンを入力してください（例: 10.12.0）。</translation>
    </message>
    <message>
        <source>The plan is refused for the reasons below.</source>
        <translation>下記の理由により、この計画は実施できません。</translation>
    </message>
    <message>
        <source>The configuration of nginx cannot be read: %1</source>
        <translation>nginxの設定を解析できません: %1</translation>
    </message>
    <message>
        <source>This is not the output of the command.</source>
        <translation>このコマンドの出力ではありません。</translation>
    </message>
    <message>
        <source>The checks now use this output.</source>
        <translation>この出力をチェックに反映しました。</translation>
    </message>
    <message>
        <source>Preparing the steps…</source>
        <translation>ステップを準備しています…</translation>
    </message>
    <message>
        <source>Bring %1 to %2…</source>
        <translation>%1 を %2 に更新…</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideForm</name>
    <message>
        <source>&amp;Procedure:</source>
        <translation>手順(&amp;P):</translation>
    </message>
    <message>
        <source>To ve&amp;rsion:</source>
        <translation>目標バージョン(&amp;R):</translation>
    </message>
    <message>
        <source>H&amp;ow:</source>
        <translation>方式(&amp;O):</translation>
    </message>
    <message>
        <source>&amp;Node:</source>
        <translation>ノード(&amp;N):</translation>
    </message>
    <message>
        <source>ServiceSettings.SiteURL, …</source>
        <translation>ServiceSettings.SiteURL, …</translation>
    </message>
    <message>
        <source>&amp;Settings:</source>
        <translation>設定項目(&amp;G):</translation>
    </message>
    <message>
        <source>Configuration in the &amp;database</source>
        <translation>設定はデータベース内(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Installed from:</source>
        <translation>インストール形式(&amp;I):</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>選択…</translation>
    </message>
    <message>
        <source>Tarball</source>
        <translation>tarアーカイブ</translation>
    </message>
    <message>
        <source>Debian package</source>
        <translation>Debianパッケージ</translation>
    </message>
    <message>
        <source>Decides the commands. Kept in the cluster file.</source>
        <translation>これに応じてコマンドが変わります。クラスターファイルに保存されます。</translation>
    </message>
    <message>
        <source>Soa&amp;k time:</source>
        <translation>経過観察(&amp;Q):</translation>
    </message>
    <message>
        <source>How long each node is watched before the next one</source>
        <translation>次のノードに進む前に各ノードを観察する時間</translation>
    </message>
    <message numerus="yes">
        <source>%n minute(s)</source>
        <translation>
            <numerusform>%n分</numerusform>
        </translation>
    </message>
    <message>
        <source>Options</source>
        <translation>オプション</translation>
    </message>
    <message>
        <source>from %1 to</source>
        <translation>%1 から</translation>
    </message>
    <message>
        <source>Optional; runs on each node</source>
        <translation>省略可。各ノードで実行します</translation>
    </message>
    <message>
        <source>Co&amp;mmand:</source>
        <translation>コマンド(&amp;M):</translation>
    </message>
    <message>
        <source>Re&amp;boot</source>
        <translation>ホストを再起動(&amp;B)</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>変更なし</translation>
    </message>
    <message>
        <source>New ve&amp;rsion:</source>
        <translation>新バージョン(&amp;R):</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideMarkView</name>
    <message>
        <source>Waiting</source>
        <translation>待機中</translation>
    </message>
</context>
<context>
    <name>rollcall::GuidePage</name>
    <message>
        <source>This did not work</source>
        <translation>失敗しました</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>コマンドをコピーしました。</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>開始</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>開始(&amp;S)</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Before the upgrade</source>
        <translation>アップグレード前</translation>
    </message>
    <message numerus="yes">
        <source>%n task(s) are not ticked as done.</source>
        <translation>
            <numerusform>完了のチェックがない作業が%n件あります。</numerusform>
        </translation>
    </message>
    <message>
        <source>Done on the built-in cluster.</source>
        <translation>内蔵クラスターで実行しました。</translation>
    </message>
    <message>
        <source>Paste the output of the command first.</source>
        <translation>先にコマンドの出力を貼り付けてください。</translation>
    </message>
    <message>
        <source>Override</source>
        <translation>条件のスキップ</translation>
    </message>
    <message>
        <source>Go on although this is not proven? The reason stays visible to the end, and in the report.</source>
        <translation>未検証のまま続行しますか？理由は最後まで表示され、レポートにも残ります。</translation>
    </message>
    <message>
        <source>&amp;Override</source>
        <translation>スキップ(&amp;O)</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>A command is still running. Wait for it or stop it before you abort.</source>
        <translation>コマンドがまだ実行中です。中止する前に、終了を待つか停止してください。</translation>
    </message>
    <message>
        <source>Nothing.</source>
        <translation>ありません。</translation>
    </message>
    <message>
        <source>Abort</source>
        <translation>手順の中止</translation>
    </message>
    <message>
        <source>End this procedure? It cannot be continued. The commands for undoing it are shown next.</source>
        <translation>この手順を中止しますか？再開はできません。続いて切り戻し用のコマンドを表示します。</translation>
    </message>
    <message>
        <source>&amp;Abort</source>
        <translation>手順を中止(&amp;A)</translation>
    </message>
    <message>
        <source>To be undone, in this order</source>
        <translation>切り戻し作業（実施順）</translation>
    </message>
    <message>
        <source>Reason (optional)</source>
        <translation>理由（任意）</translation>
    </message>
    <message>
        <source>Cannot write the file</source>
        <translation>ファイルに書き込めません</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Wrote %1</source>
        <translation>%1を保存しました</translation>
    </message>
    <message>
        <source>Export the plan</source>
        <translation>計画のエクスポート</translation>
    </message>
    <message>
        <source>Export the report</source>
        <translation>レポートのエクスポート</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>詳細</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>エクスポート(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>一時停止(&amp;P)</translation>
    </message>
    <message>
        <source>No step begins or ends until you resume</source>
        <translation>再開するまで、ステップは開始も完了もしません</translation>
    </message>
    <message>
        <source>A&amp;bort…</source>
        <translation>中止(&amp;B)…</translation>
    </message>
    <message>
        <source>End the procedure, and see what remains to be undone</source>
        <translation>手順を中止し、必要な切り戻し作業を表示します</translation>
    </message>
    <message>
        <source>&amp;Start…</source>
        <translation>開始(&amp;S)…</translation>
    </message>
    <message>
        <source>Close this report. The journal is kept.</source>
        <translation>このレポートを閉じます。作業ログは残ります。</translation>
    </message>
    <message>
        <source>Guide</source>
        <translation>ガイド</translation>
    </message>
    <message>
        <source>No cluster is open. The guide leads through upgrades, restarts and configuration changes, and proves every step.</source>
        <translation>クラスターが開かれていません。ガイドは、アップグレード、再起動、設定変更を案内し、各ステップを検証します。</translation>
    </message>
    <message>
        <source>Open a Cluster…</source>
        <translation>クラスターを開く…</translation>
    </message>
    <message>
        <source>Begin with the first step; nothing is changed by this</source>
        <translation>最初のステップを開始します。この操作では何も変更されません</translation>
    </message>
    <message>
        <source>Plan, checks and steps as Markdown, for the change ticket</source>
        <translation>変更チケット用に、計画、チェック、ステップをMarkdownで出力します</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>再開(&amp;R)</translation>
    </message>
    <message>
        <source>The report so far as HTML, or as JSON if the file&apos;s name ends in .json</source>
        <translation>ここまでのレポートをHTML（ファイル名の末尾が.jsonならJSON）で出力します</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>一時停止中</translation>
    </message>
    <message>
        <source>%1 left for the other nodes</source>
        <translation>残りのノードにあと%1</translation>
    </message>
    <message>
        <source>The report as HTML, or as JSON if the file&apos;s name ends in .json</source>
        <translation>レポートをHTML（ファイル名の末尾が.jsonならJSON）で出力します</translation>
    </message>
    <message>
        <source>Aborted at %1.</source>
        <translation>%1に中止しました。</translation>
    </message>
    <message>
        <source>Aborted at %1: %2</source>
        <translation>%1に中止: %2</translation>
    </message>
    <message>
        <source>Complete at %1. Every condition held.</source>
        <translation>%1に完了しました。すべての条件が成立しました。</translation>
    </message>
    <message numerus="yes">
        <source>Complete at %1, with %n overridden condition(s).</source>
        <translation>
            <numerusform>%1に完了しました。スキップした条件が%n件あります。</numerusform>
        </translation>
    </message>
    <message>
        <source>upgrade, update, rolling restart, add node, remove node</source>
        <translation>アップグレード, アップデート, 更新, ローリング再起動, ノードの追加, ノードの削除, guide, upgrade</translation>
    </message>
    <message>
        <source>Not included: run this yourself on this computer</source>
        <translation>対象外: このコンピューターで手動で実行してください</translation>
    </message>
    <message>
        <source>Not included: run this yourself on %1</source>
        <translation>対象外: %1 で手動で実行してください</translation>
    </message>
    <message>
        <source>On %1 (ssh %2)</source>
        <translation>%1 で実行 (ssh %2)</translation>
    </message>
    <message>
        <source>Open your terminal with these commands?</source>
        <translation>これらのコマンドを端末で開きますか?</translation>
    </message>
    <message>
        <source>Run these commands, in this order? The first failure stops the rest, and each may take up to %1. If ssh or sudo needs a password, your terminal opens instead.</source>
        <translation>これらのコマンドをこの順に実行しますか? 失敗した時点で残りは実行されません。各コマンドの制限時間は %1 です。ssh や sudo にパスワードが必要な場合は、代わりに端末が開きます。</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>実行(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Stop waiting</source>
        <translation>待機をやめる</translation>
    </message>
    <message>
        <source>Stop the command</source>
        <translation>コマンドを停止</translation>
    </message>
    <message>
        <source>The command may still be running, and its result will not be recorded. Check the host before you run it again.</source>
        <translation>コマンドはまだ実行中の可能性があり、結果は記録されません。再実行する前にホストを確認してください。</translation>
    </message>
    <message>
        <source>This kills the command, with sudo if necessary, and skips those after it. Its work may be left half done.</source>
        <translation>コマンドを強制終了し (必要なら sudo を使用)、後続のコマンドは実行しません。作業が途中のままになる可能性があります。</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>Keep Waiting</source>
        <translation>待機を続ける</translation>
    </message>
    <message>
        <source>This ends the procedure, and guides you back step by step. Nothing runs without your consent.</source>
        <translation>手順を終了し、順を追って元に戻します。同意なしには何も実行されません。</translation>
    </message>
    <message>
        <source>&amp;Roll Back</source>
        <translation>ロールバック(&amp;R)</translation>
    </message>
    <message>
        <source>Conditions</source>
        <translation>条件</translation>
    </message>
    <message>
        <source>Be guided back to where this began</source>
        <translation>開始時の状態まで案内します</translation>
    </message>
    <message>
        <source>nodes serving: %1 of %2</source>
        <translation>稼働ノード: %1/%2</translation>
    </message>
    <message>
        <source>Back to the current step</source>
        <translation>現在のステップに戻る</translation>
    </message>
    <message>
        <source>On this computer</source>
        <translation>このコンピューター上</translation>
    </message>
    <message>
        <source>Run these commands, in this order? The first failure stops the rest, and each may take up to %1.</source>
        <translation>これらのコマンドをこの順に実行しますか？失敗した時点で残りは中止されます。各コマンドの制限時間は%1です。</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>ステップ</translation>
    </message>
    <message>
        <source>Roll Back…</source>
        <translation>ロールバック…</translation>
    </message>
    <message>
        <source>&amp;New Procedure</source>
        <translation>新規手順(&amp;N)</translation>
    </message>
    <message>
        <source>That key came too soon and was ignored. Wait a moment, then press it again.</source>
        <translation>キー入力が早すぎたため無視しました。少し待ってからもう一度押してください。</translation>
    </message>
    <message>
        <source>&amp;Start Upgrade…</source>
        <translation>アップグレードを開始(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Export Plan…</source>
        <translation>計画をエクスポート(&amp;E)…</translation>
    </message>
    <message>
        <source>This is production.</source>
        <translation>これは本番環境です。</translation>
    </message>
    <message>
        <source>Complete at %1. At least one comparison was inconclusive.</source>
        <translation>%1に完了しました。結論が出なかった比較があります。</translation>
    </message>
    <message>
        <source>Enter does not confirm this. Click the button or press Space.</source>
        <translation>Enterキーでは確定できません。ボタンをクリックするか、スペースキーを押してください。</translation>
    </message>
    <message>
        <source>Forget the trial</source>
        <translation>試行結果の破棄</translation>
    </message>
    <message>
        <source>Its result is deleted, and the plan goes back to guesses.</source>
        <translation>結果は削除され、計画は推測に戻ります。</translation>
    </message>
    <message>
        <source>&amp;Forget</source>
        <translation>破棄(&amp;F)</translation>
    </message>
    <message>
        <source>Open the result of a trial</source>
        <translation>試行結果を開く</translation>
    </message>
    <message>
        <source>&amp;Start Anyway…</source>
        <translation>それでも開始(&amp;S)…</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideRowView</name>
    <message>
        <source>On this computer</source>
        <translation>このコンピューター上</translation>
    </message>
    <message>
        <source>On %1</source>
        <translation>%1 で</translation>
    </message>
    <message>
        <source>Copy command %1</source>
        <translation>コマンド%1をコピー</translation>
    </message>
    <message>
        <source>Send this to whoever runs the proxy:</source>
        <translation>プロキシの運用担当者に送ってください:</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>コピー</translation>
    </message>
    <message>
        <source>After No, the tasks and warnings that depend on this no longer count.</source>
        <translation>「いいえ」を選ぶと、関連するタスクと警告は対象外になります。</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>はい</translation>
    </message>
    <message>
        <source>No</source>
        <translation>いいえ</translation>
    </message>
    <message>
        <source>Don&apos;t know</source>
        <translation>不明</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideSession</name>
    <message>
        <source>The journal cannot be written, so the procedure does not go on: %1</source>
        <translation>作業ログに書き込めないため、手順を続行できません: %1</translation>
    </message>
    <message>
        <source>Other programs on this computer do not know of the procedure, and may report it as a fault: %1</source>
        <translation>この端末の他のプログラムは手順の実施を把握できず、障害として報告する可能性があります: %1</translation>
    </message>
    <message>
        <source>A node&apos;s goroutines cannot be saved, and a restart will lose them: %1</source>
        <translation>ノードの goroutine を保存できません。再起動すると失われます: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideSessions</name>
    <message>
        <source>The folder %1 cannot be created.</source>
        <translation>フォルダー%1を作成できません。</translation>
    </message>
    <message>
        <source>%1 cannot be renamed.</source>
        <translation>%1の名前を変更できません。</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideSheetView</name>
    <message>
        <source>Up and Down read line by line.</source>
        <translation>上下キーで 1 行ずつ読み上げます。</translation>
    </message>
</context>
<context>
    <name>rollcall::GuideStepsModel</name>
    <message>
        <source>Prepare</source>
        <translation>準備</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>仕上げ</translation>
    </message>
    <message>
        <source>Done, with an overridden condition</source>
        <translation>完了（条件のスキップあり）</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>完了</translation>
    </message>
    <message>
        <source>Current step</source>
        <translation>現在のステップ</translation>
    </message>
    <message>
        <source>To come</source>
        <translation>未着手</translation>
    </message>
</context>
<context>
    <name>rollcall::Header</name>
    <message>
        <source>Find</source>
        <translation>検索</translation>
    </message>
    <message>
        <source>Find a page, node, cluster, action or setting</source>
        <translation>ページ、ノード、クラスター、操作、設定を検索</translation>
    </message>
    <message>
        <source>Open the Guide</source>
        <translation>ガイドを開く</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>詳細</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>rollcall::HelpWindow</name>
    <message>
        <source>No page contains these words.</source>
        <translation>この語句を含むページはありません。</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>ヘルプ</translation>
    </message>
    <message>
        <source>Search the help (English)</source>
        <translation>ヘルプを検索 (英語)</translation>
    </message>
    <message>
        <source>Table of contents</source>
        <translation>目次</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>戻る</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
</context>
<context>
    <name>rollcall::HistoryPanel</name>
    <message>
        <source>What happened</source>
        <translation>事象</translation>
    </message>
    <message>
        <source>Who sees whom</source>
        <translation>ノード間の認識状況</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>過去 30 日間</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>サマリー</translation>
    </message>
    <message>
        <source>Reading the history…</source>
        <translation>履歴を読み込んでいます…</translation>
    </message>
    <message>
        <source>Availability appears here once the cluster has been watched.</source>
        <translation>クラスターを監視すると、ここに可用性が表示されます。</translation>
    </message>
    <message>
        <source>available · watched for only %1</source>
        <translation>稼働 · 監視は %1 のみ</translation>
    </message>
    <message>
        <source>available · not watched for %1</source>
        <translation>稼働 · 未監視 %1</translation>
    </message>
    <message>
        <source>If a node fails</source>
        <translation>ノードが 1 台停止した場合</translation>
    </message>
    <message>
        <source>%1 · over</source>
        <translation>%1 · 終了</translation>
    </message>
    <message>
        <source>No incident was seen.</source>
        <translation>インシデントは確認されていません。</translation>
    </message>
    <message>
        <source>Show all %1</source>
        <translation>全 %1 件を表示</translation>
    </message>
    <message>
        <source>Plan the upgrade to %1</source>
        <translation>%1 へのアップグレードを計画</translation>
    </message>
    <message>
        <source>Coming up</source>
        <translation>今後の予定</translation>
    </message>
    <message>
        <source>impact unknown for %1</source>
        <translation>影響不明 %1</translation>
    </message>
</context>
<context>
    <name>rollcall::IncidentView</name>
    <message>
        <source>The selected incident</source>
        <translation>選択したインシデント</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>対処方法</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>タイムライン</translation>
    </message>
    <message>
        <source>Also checked</source>
        <translation>その他の確認項目</translation>
    </message>
    <message>
        <source>Copy the command of step %1</source>
        <translation>ステップ%1のコマンドをコピー</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>コマンドをコピーしました。</translation>
    </message>
    <message>
        <source>Began</source>
        <translation>開始</translation>
    </message>
    <message>
        <source>Unknown: %1</source>
        <translation>不明: %1</translation>
    </message>
    <message>
        <source>Checked at the time</source>
        <translation>当時のチェック</translation>
    </message>
</context>
<context>
    <name>rollcall::IncidentsModel</name>
    <message>
        <source>What happened</source>
        <translation>事象</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>発生日時</translation>
    </message>
    <message>
        <source>Standing</source>
        <translation>状況</translation>
    </message>
    <message>
        <source>acknowledged until %1: %2</source>
        <translation>確認済み（%1まで）: %2</translation>
    </message>
    <message>
        <source>acknowledged: %1</source>
        <translation>確認済み: %1</translation>
    </message>
    <message>
        <source>in maintenance</source>
        <translation>メンテナンス中</translation>
    </message>
    <message>
        <source>comes and goes</source>
        <translation>断続的に発生</translation>
    </message>
    <message>
        <source>the whole cluster</source>
        <translation>クラスター全体</translation>
    </message>
    <message>
        <source>%1, over: %2</source>
        <translation>%1、終了: %2</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1～%2</translation>
    </message>
    <message>
        <source>every day, next %1</source>
        <translation>毎日、次回%1</translation>
    </message>
    <message>
        <source>every week, next %1</source>
        <translation>毎週、次回%1</translation>
    </message>
    <message>
        <source>%1, %2: %3</source>
        <translation>%1、%2: %3</translation>
    </message>
    <message>
        <source>Now: %1</source>
        <translation>現在: %1</translation>
    </message>
    <message>
        <source>Today %1</source>
        <translation>今日 %1</translation>
    </message>
    <message>
        <source>Yesterday %1</source>
        <translation>昨日 %1</translation>
    </message>
    <message>
        <source>still open</source>
        <translation>継続中</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>サマリー</translation>
    </message>
    <message>
        <source>no longer checked</source>
        <translation>確認不能</translation>
    </message>
</context>
<context>
    <name>rollcall::IncidentsPage</name>
    <message>
        <source>Exports the raw answers around the selection, to be opened on another machine</source>
        <translation>選択した項目の前後の生の応答を、別のマシンで開けるようにエクスポートします</translation>
    </message>
    <message>
        <source>Collects logs, figures and configurations of all nodes from this time, without secrets</source>
        <translation>この期間の全ノードのログ、測定値、設定を、シークレットを除いて収集します</translation>
    </message>
    <message>
        <source>&amp;Show That Moment</source>
        <translation>その時点を表示(&amp;S)</translation>
    </message>
    <message>
        <source>Opens the node or the board as it was then (Enter)</source>
        <translation>当時のノードまたはボードを開きます（Enter）</translation>
    </message>
    <message>
        <source>Incidents</source>
        <translation>インシデント</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>表示対象</translation>
    </message>
    <message>
        <source>State changes</source>
        <translation>状態変化</translation>
    </message>
    <message>
        <source>Which incidents</source>
        <translation>表示するインシデント</translation>
    </message>
    <message>
        <source>Open ones</source>
        <translation>未解決</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>過去24時間</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>過去7日間</translation>
    </message>
    <message>
        <source>Last 90 days</source>
        <translation>過去90日間</translation>
    </message>
    <message>
        <source>All</source>
        <translation>すべて</translation>
    </message>
    <message>
        <source>A&amp;cknowledge…</source>
        <translation>障害確認(&amp;C)…</translation>
    </message>
    <message>
        <source>Tell others that you are working on it, and pause reminders (A)</source>
        <translation>対応中であることを共有し、再通知を一時停止します（A）</translation>
    </message>
    <message>
        <source>&amp;Maintenance…</source>
        <translation>メンテナンス(&amp;M)…</translation>
    </message>
    <message>
        <source>Times when problems of nodes notify nobody</source>
        <translation>ノードの問題を通知しない期間</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>エクスポート(&amp;E)…</translation>
    </message>
    <message>
        <source>Exports the list as CSV or JSON, and incidents also as Markdown</source>
        <translation>一覧をCSVまたはJSONでエクスポートします。インシデントはMarkdownにも対応しています</translation>
    </message>
    <message>
        <source>No cluster is open. Incidents of its nodes would be listed here.</source>
        <translation>クラスターが開かれていません。ここにはノードのインシデントが表示されます。</translation>
    </message>
    <message>
        <source>No history is kept for this cluster.</source>
        <translation>このクラスターの履歴は保存されません。</translation>
    </message>
    <message>
        <source>Nothing is wrong now. Choose a longer span to see earlier incidents.</source>
        <translation>現在、問題はありません。過去のインシデントを見るには期間を広げてください。</translation>
    </message>
    <message>
        <source>Maintenance: %1</source>
        <translation>メンテナンス: %1</translation>
    </message>
    <message>
        <source>Around the chosen change</source>
        <translation>選択した変化の前後</translation>
    </message>
    <message>
        <source>Around the chosen incident</source>
        <translation>選択したインシデントの前後</translation>
    </message>
    <message>
        <source>Exported to %1.</source>
        <translation>%1にエクスポートしました。</translation>
    </message>
    <message>
        <source>Acknowledged.</source>
        <translation>確認済みにしました。</translation>
    </message>
    <message>
        <source>Export the incidents</source>
        <translation>インシデントのエクスポート</translation>
    </message>
    <message>
        <source>Export the state changes</source>
        <translation>状態変化のエクスポート</translation>
    </message>
    <message>
        <source>Cannot export the list</source>
        <translation>一覧をエクスポートできません</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>what happened, alerts, outages, history, log, acknowledge</source>
        <translation>事象, アラート, 障害, 停止, 履歴, ログ, 障害確認, incidents</translation>
    </message>
    <message>
        <source>Show in the Log</source>
        <translation>ログで表示</translation>
    </message>
    <message>
        <source>Export &amp;Recording…</source>
        <translation>記録をエクスポート(&amp;R)…</translation>
    </message>
    <message>
        <source>&amp;Bundle…</source>
        <translation>バンドル(&amp;B)…</translation>
    </message>
    <message>
        <source>No incidents</source>
        <translation>インシデントはありません</translation>
    </message>
    <message>
        <source>Re&amp;port…</source>
        <translation>レポート(&amp;P)…</translation>
    </message>
    <message>
        <source>Save the report as .html or .md</source>
        <translation>レポートを.htmlまたは.mdで保存</translation>
    </message>
    <message>
        <source>Cannot save the report</source>
        <translation>レポートを保存できません</translation>
    </message>
    <message>
        <source>Saves a report of the selection, in English</source>
        <translation>選択した項目のレポートを英語で保存します</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>過去 30 日間</translation>
    </message>
    <message>
        <source>Reading the recording…</source>
        <translation>記録を読み込んでいます…</translation>
    </message>
    <message>
        <source>Boards are kept for 24 hours, so these are the charts of that time.</source>
        <translation>ボードの保存期間は 24 時間のため、その時点のグラフを表示しています。</translation>
    </message>
</context>
<context>
    <name>rollcall::JsonView</name>
    <message>
        <source>Formatted answer</source>
        <translation>整形した応答</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>キー</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>値</translation>
    </message>
    <message>
        <source>%1 more in the raw answer</source>
        <translation>ほか%1件は生の応答を参照</translation>
    </message>
</context>
<context>
    <name>rollcall::JumpRoute</name>
    <message>
        <source>The host key of %1 has changed</source>
        <translation>%1のホスト鍵が変更されています</translation>
    </message>
    <message>
        <source>Someone may be intercepting the connection. Ask the host&apos;s administrator before you remove the old key from known_hosts.</source>
        <translation>通信が傍受されているおそれがあります。known_hostsから古い鍵を削除する前に、ホストの管理者に確認してください。</translation>
    </message>
    <message>
        <source>Check that ssh logs in to this host without a prompt. A key with a passphrase needs ssh-add.</source>
        <translation>このホストにsshで対話入力なしでログインできるか確認してください。パスフレーズ付きの鍵にはssh-addが必要です。</translation>
    </message>
    <message>
        <source>The host key of %1 is not known yet</source>
        <translation>%1のホスト鍵は未登録です</translation>
    </message>
</context>
<context>
    <name>rollcall::KeychainDialog</name>
    <message>
        <source>Secrets of this cluster</source>
        <translation>このクラスターのシークレット</translation>
    </message>
    <message>
        <source>Enter New &amp;Value…</source>
        <translation>新しい値を入力(&amp;V)…</translation>
    </message>
    <message>
        <source>Re&amp;name…</source>
        <translation>名前を変更(&amp;N)…</translation>
    </message>
    <message>
        <source>&amp;Remove…</source>
        <translation>削除(&amp;R)…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>This cluster uses no keychain entry that you have agreed to. To add one, edit the cluster file.</source>
        <translation>このクラスターには同意済みのキーチェーン項目がありません。追加するにはクラスターファイルを編集してください。</translation>
    </message>
    <message>
        <source>The cluster file refers to these keychain entries.</source>
        <translation>クラスターファイルは次のキーチェーン項目を参照しています。</translation>
    </message>
    <message>
        <source>%1 (in memory until Rollcall quits)</source>
        <translation>%1（Rollcallの終了までメモリに保持）</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>キーチェーンの応答待ち…</translation>
    </message>
    <message>
        <source>That did not work: %1</source>
        <translation>失敗しました: %1</translation>
    </message>
    <message>
        <source>Paste the value for “%1”. Another cluster uses it too, and gets the new value right away.</source>
        <translation>「%1」の値を貼り付けてください。これを使用している別のクラスターにも、新しい値がすぐに反映されます。</translation>
    </message>
    <message>
        <source>The value was replaced.</source>
        <translation>値を置き換えました。</translation>
    </message>
    <message>
        <source>Rename the secret</source>
        <translation>シークレット名の変更</translation>
    </message>
    <message>
        <source>New name, also for the cluster file:</source>
        <translation>新しい名前（クラスターファイルにも反映）:</translation>
    </message>
    <message>
        <source>The secret was copied to the new name, because another cluster uses the old one.</source>
        <translation>別のクラスターが元の名前を使用しているため、シークレットを新しい名前でコピーしました。</translation>
    </message>
    <message>
        <source>The secret was renamed.</source>
        <translation>シークレットの名前を変更しました。</translation>
    </message>
    <message>
        <source>Remove “%1”? Another cluster uses it too. This cannot be undone, and does not revoke it on the server.</source>
        <translation>「%1」を削除しますか？別のクラスターも使用しています。この操作は元に戻せません。また、サーバー側では失効しません。</translation>
    </message>
    <message>
        <source>Remove “%1”? This cannot be undone, and does not revoke it on the server.</source>
        <translation>「%1」を削除しますか？この操作は元に戻せません。また、サーバー側では失効しません。</translation>
    </message>
    <message>
        <source>Remove the secret</source>
        <translation>シークレットの削除</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>削除</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>保持</translation>
    </message>
    <message>
        <source>The secret was removed. The cluster file still refers to it.</source>
        <translation>シークレットを削除しました。クラスターファイルには参照が残っています。</translation>
    </message>
</context>
<context>
    <name>rollcall::KeysDialog</name>
    <message>
        <source>Keys</source>
        <translation>キー操作</translation>
    </message>
    <message>
        <source>Arrows</source>
        <translation>矢印キー</translation>
    </message>
    <message>
        <source>Home, End</source>
        <translation>Home, End</translation>
    </message>
    <message>
        <source>Enter</source>
        <translation>Enter</translation>
    </message>
    <message>
        <source>Shift+Enter</source>
        <translation>Shift+Enter</translation>
    </message>
    <message>
        <source>Open the node of the cell&apos;s column</source>
        <translation>セルの列のノードを表示</translation>
    </message>
    <message>
        <source>All clusters: open the node&apos;s cluster</source>
        <translation>全クラスター: ノードのクラスターを表示</translation>
    </message>
    <message>
        <source>Ctrl+C</source>
        <translation>Ctrl+C</translation>
    </message>
    <message>
        <source>Copy rows of a table, or the matrix, as text</source>
        <translation>表の行やマトリクスをテキストでコピー</translation>
    </message>
    <message>
        <source>Tab</source>
        <translation>Tab</translation>
    </message>
    <message>
        <source>To the next control</source>
        <translation>次のコントロールへ移動</translation>
    </message>
    <message>
        <source>←, →</source>
        <translation>←, →</translation>
    </message>
    <message>
        <source>Trends: move the crosshair</source>
        <translation>推移: 十字カーソルの移動</translation>
    </message>
    <message>
        <source>Shift+←, Shift+→</source>
        <translation>Shift+←, Shift+→</translation>
    </message>
    <message>
        <source>Trends: earlier, later</source>
        <translation>推移: 前／後の期間へ移動</translation>
    </message>
    <message>
        <source>+, Backspace</source>
        <translation>+, Backspace</translation>
    </message>
    <message>
        <source>Trends: zoom in, zoom back</source>
        <translation>推移: 拡大／拡大の取り消し</translation>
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
        <translation>推移: ノードの表示切り替え／単独表示</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>メニューキー</translation>
    </message>
    <message>
        <source>Move between tiles or cells</source>
        <translation>タイル間、セル間の移動</translation>
    </message>
    <message>
        <source>Go to the first or last tile</source>
        <translation>最初／最後のタイルへ移動</translation>
    </message>
    <message>
        <source>Open the node of the tile or row</source>
        <translation>ノードを表示（セルでは行のノード）</translation>
    </message>
    <message>
        <source>Trends: previous or next event</source>
        <translation>推移: 前／次のイベントへ移動</translation>
    </message>
    <message>
        <source>Trends: open the chart&apos;s menu</source>
        <translation>推移: グラフの操作メニュー</translation>
    </message>
</context>
<context>
    <name>rollcall::KubernetesDialog</name>
    <message>
        <source>&amp;Save and Watch</source>
        <translation>保存して監視(&amp;S)</translation>
    </message>
    <message>
        <source>Mattermost on Kubernetes</source>
        <translation>Kubernetes 上の Mattermost</translation>
    </message>
    <message>
        <source>&amp;Find Installations</source>
        <translation>インストールを検索(&amp;F)</translation>
    </message>
    <message>
        <source>Conte&amp;xt</source>
        <translation>コンテキスト(&amp;X)</translation>
    </message>
    <message>
        <source>&amp;Namespace</source>
        <translation>名前空間(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Installation</source>
        <translation>インストール(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Token (optional)</source>
        <translation>トークン (任意)(&amp;T)</translation>
    </message>
    <message>
        <source>all namespaces</source>
        <translation>すべての名前空間</translation>
    </message>
    <message>
        <source>a Mattermost access token, to see whether the pods form a cluster</source>
        <translation>Pod がクラスターを構成しているか確認するための Mattermost トークン</translation>
    </message>
    <message>
        <source>Asking…</source>
        <translation>問い合わせ中…</translation>
    </message>
    <message>
        <source>You may not look into all namespaces. Enter one.</source>
        <translation>すべての名前空間を参照する権限がありません。名前空間を入力してください。</translation>
    </message>
    <message>
        <source>No Deployment there has the port 8065. The help shows how to write the cluster file for any other pods.</source>
        <translation>ポート 8065 を持つ Deployment がありません。他の Pod 用のクラスターファイルの書き方はヘルプにあります。</translation>
    </message>
    <message>
        <source>Your kubeconfig has no context.</source>
        <translation>kubeconfig にコンテキストがありません。</translation>
    </message>
    <message>
        <source>Rollcall runs your kubectl with this context&apos;s login, and only reads.</source>
        <translation>Rollcall はこのコンテキストのログインで kubectl を実行し、読み取りのみ行います。</translation>
    </message>
    <message>
        <source>By saving, you agree that kubectl reads the namespace %1 at %2, and that the token goes to every pod there with the labels %3. The token is kept in the keychain.</source>
        <translation>保存すると、kubectl が %2 の名前空間 %1 を読み取り、ラベル %3 を持つすべての Pod にトークンを送ることに同意します。トークンはキーチェーンに保管されます。</translation>
    </message>
    <message>
        <source>The secret was not stored: %1</source>
        <translation>シークレットは保存されませんでした: %1</translation>
    </message>
    <message>
        <source>&amp;Keep It in Memory</source>
        <translation>メモリに保持(&amp;K)</translation>
    </message>
</context>
<context>
    <name>rollcall::LegendList</name>
    <message>
        <source>Show or hide: click or %1. Alone: double-click or Alt+%1.</source>
        <translation>表示切り替え: クリックまたは%1。単独表示: ダブルクリックまたはAlt+%1。</translation>
    </message>
    <message>
        <source>Show or hide: click. Alone: double-click.</source>
        <translation>表示切り替え: クリック。単独表示: ダブルクリック。</translation>
    </message>
    <message>
        <source>Lines in the charts</source>
        <translation>グラフの系列</translation>
    </message>
</context>
<context>
    <name>rollcall::LiveTimeline</name>
    <message>
        <source>The answers of this moment cannot be read: %1</source>
        <translation>この時点の応答を読み取れません: %1</translation>
    </message>
    <message>
        <source>You are looking at the past. Press End to return to the present.</source>
        <translation>過去を表示しています。Endキーで現在に戻ります。</translation>
    </message>
</context>
<context>
    <name>rollcall::LogBrowser</name>
    <message>
        <source>Patterns</source>
        <translation>パターン</translation>
    </message>
    <message>
        <source>Chosen time</source>
        <translation>選択した期間</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>表示対象</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>行</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>All nodes</source>
        <translation>全ノード</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>レベル</translation>
    </message>
    <message>
        <source>All levels</source>
        <translation>全レベル</translation>
    </message>
    <message>
        <source>Info and above</source>
        <translation>情報以上</translation>
    </message>
    <message>
        <source>Warnings and errors</source>
        <translation>警告とエラー</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>エラー</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>時刻</translation>
    </message>
    <message>
        <source>Any time</source>
        <translation>全期間</translation>
    </message>
    <message>
        <source>Last 10 minutes</source>
        <translation>直近10分</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>過去1時間</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>過去24時間</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>検索</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1/%2</translation>
    </message>
    <message>
        <source>Show the lines around it</source>
        <translation>前後の行を表示</translation>
    </message>
    <message>
        <source>Compare the nodes</source>
        <translation>ノードを比較</translation>
    </message>
    <message>
        <source>No entries match</source>
        <translation>一致するエントリはありません</translation>
    </message>
    <message>
        <source>Clear Filters</source>
        <translation>フィルターを解除</translation>
    </message>
</context>
<context>
    <name>rollcall::LogEntryCard</name>
    <message>
        <source>The selected entry</source>
        <translation>選択したエントリ</translation>
    </message>
    <message>
        <source>Fields</source>
        <translation>フィールド</translation>
    </message>
</context>
<context>
    <name>rollcall::LogHistogram</name>
    <message>
        <source>Warnings and errors over time. Drag to narrow.</source>
        <translation>警告とエラーの推移。ドラッグで絞り込みます。</translation>
    </message>
    <message>
        <source>%1: at most %2</source>
        <translation>%1: 最大 %2</translation>
    </message>
    <message>
        <source>Warnings and errors per second</source>
        <translation>1 秒あたりの警告とエラー</translation>
    </message>
    <message>
        <source>Errors per second</source>
        <translation>1 秒あたりのエラー</translation>
    </message>
    <message>
        <source>Warnings and errors per minute</source>
        <translation>1 分あたりの警告とエラー</translation>
    </message>
    <message>
        <source>Errors per minute</source>
        <translation>1 分あたりのエラー</translation>
    </message>
    <message>
        <source>Warnings and errors per %1</source>
        <translation>%1あたりの警告とエラー</translation>
    </message>
    <message>
        <source>Errors per %1</source>
        <translation>%1あたりのエラー</translation>
    </message>
    <message>
        <source>None among these entries</source>
        <translation>これらのエントリにはありません</translation>
    </message>
    <message>
        <source>%1 at %2. Drag to narrow.</source>
        <translation>%2 に %1 件。ドラッグで絞り込みます。</translation>
    </message>
</context>
<context>
    <name>rollcall::LogLinesModel</name>
    <message>
        <source>Time</source>
        <translation>時刻</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>レベル</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>メッセージ</translation>
    </message>
    <message>
        <source>Healthy servers log this too.</source>
        <translation>正常なサーバーでも記録されます。</translation>
    </message>
    <message>
        <source>file</source>
        <translation>ファイル</translation>
    </message>
    <message>
        <source>time</source>
        <translation>時刻</translation>
    </message>
</context>
<context>
    <name>rollcall::LogPatternsModel</name>
    <message>
        <source>Pattern</source>
        <translation>パターン</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>件数</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>First</source>
        <translation>最初</translation>
    </message>
    <message>
        <source>Last</source>
        <translation>最後</translation>
    </message>
    <message>
        <source>New: %1</source>
        <translation>新規: %1</translation>
    </message>
    <message>
        <source>%1 only</source>
        <translation>%1 のみ</translation>
    </message>
</context>
<context>
    <name>rollcall::LoginTest</name>
    <message>
        <source>the login gives no shell</source>
        <translation>ログインしてもシェルを使えません</translation>
    </message>
    <message>
        <source>the host key is not known yet</source>
        <translation>ホスト鍵が未登録です</translation>
    </message>
    <message>
        <source>Log in once by hand, and check the key. It may also be that of a jump host.</source>
        <translation>一度手動でログインして鍵を確認してください。踏み台ホストの鍵の場合もあります。</translation>
    </message>
    <message>
        <source>the host key has changed</source>
        <translation>ホスト鍵が変わっています</translation>
    </message>
    <message>
        <source>Someone may be intercepting the connection. Ask the host&apos;s administrator before you remove the old key from known_hosts.</source>
        <translation>通信が傍受されているおそれがあります。known_hostsから古い鍵を削除する前に、ホストの管理者に確認してください。</translation>
    </message>
    <message>
        <source>none of your keys is accepted</source>
        <translation>どの鍵も受け付けられません</translation>
    </message>
    <message>
        <source>Check that ssh logs in to this host without a prompt. A key with a passphrase needs ssh-add.</source>
        <translation>このホストにsshで対話入力なしでログインできるか確認してください。パスフレーズ付きの鍵にはssh-addが必要です。</translation>
    </message>
    <message>
        <source>no connection</source>
        <translation>接続できません</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>the login works</source>
        <translation>ログインできます</translation>
    </message>
</context>
<context>
    <name>rollcall::LogsPage</name>
    <message>
        <source>Follow</source>
        <translation>追跡</translation>
    </message>
    <message>
        <source>Allow ssh…</source>
        <translation>ssh を許可…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>ログ</translation>
    </message>
    <message>
        <source>Whose logs</source>
        <translation>ログの取得元</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>クラスター</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>バンドル</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>進捗</translation>
    </message>
    <message>
        <source>Open a cluster, or drop a bundle or log files on this window.</source>
        <translation>クラスターを開くか、バンドルやログファイルをこのウィンドウにドロップしてください。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>access denied</source>
        <translation>アクセス拒否</translation>
    </message>
    <message>
        <source>no usable answer</source>
        <translation>有効な応答なし</translation>
    </message>
    <message>
        <source>needs an ssh login</source>
        <translation>ssh ログインが必要</translation>
    </message>
    <message>
        <source>The end of each log, read at %1. A bundle reaches further back.</source>
        <translation>%1 に読み取った各ログの末尾です。それ以前はバンドルで確認できます。</translation>
    </message>
    <message>
        <source>Waiting for the nodes…</source>
        <translation>ノードを待っています…</translation>
    </message>
    <message>
        <source>Not read: %1</source>
        <translation>未読み取り: %1</translation>
    </message>
    <message>
        <source>errors, journal, patterns, cause, tail</source>
        <translation>エラー, ジャーナル, パターン, 原因</translation>
    </message>
    <message>
        <source>Keeps showing new entries</source>
        <translation>新しいエントリを表示し続けます</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>開く…</translation>
    </message>
    <message>
        <source>No log entries</source>
        <translation>ログエントリはありません</translation>
    </message>
    <message>
        <source>%1: a log that needs sudo or the group systemd-journal</source>
        <translation>%1: sudoまたはsystemd-journalグループが必要なログ</translation>
    </message>
</context>
<context>
    <name>rollcall::MainWindow</name>
    <message>
        <source>&amp;Time</source>
        <translation>時間(&amp;T)</translation>
    </message>
    <message>
        <source>Asking now</source>
        <translation>問い合わせ中</translation>
    </message>
    <message>
        <source>Past</source>
        <translation>過去</translation>
    </message>
    <message numerus="yes">
        <source>%1 – %n critical</source>
        <translation>
            <numerusform>%1 – 重大%n件</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>rollcall::MaintenanceDialog</name>
    <message>
        <source>Maintenance Windows</source>
        <translation>メンテナンス期間</translation>
    </message>
    <message>
        <source>During a maintenance window, problems of its nodes are recorded but notify nobody. You are notified of those that remain when the window ends.</source>
        <translation>メンテナンス期間中、対象ノードの問題は記録されますが通知されません。期間の終了時に残っている問題は通知されます。</translation>
    </message>
    <message>
        <source>Maintenance windows</source>
        <translation>メンテナンス期間</translation>
    </message>
    <message>
        <source>Re&amp;move</source>
        <translation>削除(&amp;M)</translation>
    </message>
    <message>
        <source>The whole cluster</source>
        <translation>クラスター全体</translation>
    </message>
    <message>
        <source>&amp;For:</source>
        <translation>対象(&amp;F):</translation>
    </message>
    <message>
        <source>F&amp;rom:</source>
        <translation>開始(&amp;R):</translation>
    </message>
    <message>
        <source>&amp;To:</source>
        <translation>終了(&amp;T):</translation>
    </message>
    <message>
        <source>Once</source>
        <translation>1回のみ</translation>
    </message>
    <message>
        <source>Every day at this time</source>
        <translation>毎日この時刻</translation>
    </message>
    <message>
        <source>Every week at this time</source>
        <translation>毎週この時刻</translation>
    </message>
    <message>
        <source>R&amp;epeat:</source>
        <translation>繰り返し(&amp;E):</translation>
    </message>
    <message>
        <source>What is being done</source>
        <translation>作業内容</translation>
    </message>
    <message>
        <source>Rea&amp;son:</source>
        <translation>理由(&amp;S):</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>追加(&amp;A)</translation>
    </message>
    <message>
        <source>The end is before the beginning.</source>
        <translation>終了が開始より前になっています。</translation>
    </message>
    <message>
        <source>Enter a reason.</source>
        <translation>理由を入力してください。</translation>
    </message>
    <message>
        <source>Schedule maintenance</source>
        <translation>メンテナンスの予定を追加</translation>
    </message>
    <message>
        <source>Optional; shown at the top of the status page</source>
        <translation>任意。ステータスページの先頭に表示されます</translation>
    </message>
    <message>
        <source>Notice for &amp;users:</source>
        <translation>ユーザーへのお知らせ(&amp;U):</translation>
    </message>
    <message>
        <source>The end is in the past.</source>
        <translation>終了日時が過去になっています。</translation>
    </message>
</context>
<context>
    <name>rollcall::MissingSecretsCard</name>
    <message>
        <source>Missing secrets</source>
        <translation>不足しているシークレット</translation>
    </message>
    <message>
        <source>This cluster needs secrets that are not in your keychain. Without a keychain, they stay in memory until Rollcall quits.</source>
        <translation>このクラスターには、キーチェーンにないシークレットが必要です。キーチェーンがない場合は、Rollcall の終了までメモリに保持されます。</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>The %1 token</source>
        <translation>%1 のトークン</translation>
    </message>
    <message>
        <source>The password of %1</source>
        <translation>%1 のパスワード</translation>
    </message>
    <message>
        <source>The gossip key</source>
        <translation>ゴシップの鍵</translation>
    </message>
    <message>
        <source>The database password</source>
        <translation>データベースのパスワード</translation>
    </message>
    <message>
        <source>The password for the proxy&apos;s statistics</source>
        <translation>プロキシ統計のパスワード</translation>
    </message>
    <message>
        <source>The secret for Prometheus</source>
        <translation>Prometheus のシークレット</translation>
    </message>
    <message>
        <source>The mail server&apos;s password</source>
        <translation>メールサーバーのパスワード</translation>
    </message>
    <message>
        <source>The PagerDuty key</source>
        <translation>PagerDuty のキー</translation>
    </message>
    <message>
        <source>The URL for alerts: %1</source>
        <translation>アラートの URL: %1</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>キーチェーンの応答待ち…</translation>
    </message>
    <message>
        <source>Not stored: %1</source>
        <translation>保存されませんでした: %1</translation>
    </message>
    <message>
        <source>The key of the client certificate</source>
        <translation>クライアント証明書の鍵</translation>
    </message>
    <message>
        <source>The header %1 of the probe %2</source>
        <translation>プローブ %2 のヘッダー %1</translation>
    </message>
    <message>
        <source>The token for health checks</source>
        <translation>ヘルスチェック用トークン</translation>
    </message>
</context>
<context>
    <name>rollcall::NodeCharts</name>
    <message>
        <source>No charts yet</source>
        <translation>グラフはまだありません</translation>
    </message>
    <message>
        <source>Measurements of the last hour appear here once they are stored.</source>
        <translation>直近1時間の測定値が保存されると、ここに表示されます。</translation>
    </message>
</context>
<context>
    <name>rollcall::NodePage</name>
    <message>
        <source>&amp;Probe now</source>
        <translation>今すぐチェック(&amp;P)</translation>
    </message>
    <message>
        <source>Copy as &amp;curl</source>
        <translation>curlでコピー(&amp;C)</translation>
    </message>
    <message>
        <source>Copy the selected probe as a command; the token stays a variable</source>
        <translation>選択したプローブをコマンドとしてコピーします。トークンは変数のままです</translation>
    </message>
    <message>
        <source>Copy as &amp;Markdown</source>
        <translation>Markdownでコピー(&amp;M)</translation>
    </message>
    <message>
        <source>T&amp;rends</source>
        <translation>推移(&amp;R)</translation>
    </message>
    <message>
        <source>Show the charts at the time when the problem began</source>
        <translation>問題が発生した時点のグラフを表示します</translation>
    </message>
    <message>
        <source>Copied the probe as a curl command.</source>
        <translation>プローブをcurlコマンドとしてコピーしました。</translation>
    </message>
    <message>
        <source>Raw</source>
        <translation>生データ</translation>
    </message>
    <message>
        <source>Show the answer as it came, with its headers</source>
        <translation>受信したままの応答をヘッダー付きで表示します</translation>
    </message>
    <message>
        <source>Raw answer</source>
        <translation>生の応答</translation>
    </message>
    <message>
        <source>Probes</source>
        <translation>プローブ</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>コマンドをコピーしました。</translation>
    </message>
    <message>
        <source>Facts</source>
        <translation>取得情報</translation>
    </message>
    <message>
        <source>What is unknown and why</source>
        <translation>不明な項目とその理由</translation>
    </message>
    <message>
        <source>Fact&amp;s</source>
        <translation>取得情報(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Unknown</source>
        <translation>不明(&amp;U)</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>This node is not in the cluster file at this time.</source>
        <translation>この時点では、このノードはクラスターファイルにありません。</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>プロキシ</translation>
    </message>
    <message>
        <source>presumed leader</source>
        <translation>推定リーダー</translation>
    </message>
    <message>
        <source>last seen %1</source>
        <translation>最終応答 %1</translation>
    </message>
    <message>
        <source>never seen</source>
        <translation>応答履歴なし</translation>
    </message>
    <message>
        <source>last answer %1 ago</source>
        <translation>最終応答は%1前</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>一時停止中</translation>
    </message>
    <message>
        <source>Nothing is known about it at this time.</source>
        <translation>この時点の情報はありません。</translation>
    </message>
    <message>
        <source>It has not been probed yet.</source>
        <translation>まだプローブを実行していません。</translation>
    </message>
    <message>
        <source>Nothing indicates a problem.</source>
        <translation>問題の兆候はありません。</translation>
    </message>
    <message>
        <source>C&amp;ompare</source>
        <translation>比較(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Unknown (%1)</source>
        <translation>不明 %1件(&amp;U)</translation>
    </message>
    <message>
        <source>This probe has no answer yet.</source>
        <translation>このプローブにはまだ応答がありません。</translation>
    </message>
    <message>
        <source>%1 in all: %2</source>
        <translation>合計%1: %2</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>It did not answer and is being asked again.</source>
        <translation>応答がなく、再試行しています。</translation>
    </message>
    <message>
        <source>Copy the state and reasons for a ticket</source>
        <translation>チケット用に状態と理由をコピー</translation>
    </message>
    <message>
        <source>Copied as Markdown.</source>
        <translation>Markdownとしてコピーしました。</translation>
    </message>
    <message>
        <source>Run every probe now (F5)</source>
        <translation>すべてのプローブを今すぐ実行 (F5)</translation>
    </message>
    <message>
        <source>Everything that Rollcall asks for is known.</source>
        <translation>Rollcallが問い合わせる項目はすべて判明しています。</translation>
    </message>
    <message>
        <source>Compare settings and software with the other nodes</source>
        <translation>設定とソフトウェアを他のノードと比較します</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>応答</translation>
    </message>
    <message>
        <source>Ov&amp;erview</source>
        <translation>概要(&amp;E)</translation>
    </message>
    <message>
        <source>Probes and A&amp;nswers</source>
        <translation>プローブと応答(&amp;N)</translation>
    </message>
</context>
<context>
    <name>rollcall::NodeProblemsCard</name>
    <message>
        <source>Problems</source>
        <translation>問題</translation>
    </message>
    <message>
        <source>Reasons</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Show the differences</source>
        <translation>差分を表示</translation>
    </message>
    <message>
        <source>Show the probe</source>
        <translation>プローブを表示</translation>
    </message>
    <message>
        <source>Code and evidence</source>
        <translation>コードと根拠</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>注意事項</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>%1から</translation>
    </message>
</context>
<context>
    <name>rollcall::NoticeBar</name>
    <message>
        <source>Notices</source>
        <translation>お知らせ</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>他%1件</translation>
    </message>
</context>
<context>
    <name>rollcall::NotificationLink</name>
    <message>
        <source>acknowledged in its notification</source>
        <translation>通知から確認済み</translation>
    </message>
</context>
<context>
    <name>rollcall::NotificationSettings</name>
    <message>
        <source>&amp;Notify about problems that last</source>
        <translation>継続する問題を通知(&amp;N)</translation>
    </message>
    <message>
        <source>S&amp;end a Test Notification</source>
        <translation>テスト通知を送信(&amp;E)</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>なし</translation>
    </message>
    <message numerus="yes">
        <source>After %n minutes, then at growing intervals</source>
        <translation>
            <numerusform>%n分後、以降は間隔を延長</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>After %n hours, then at growing intervals</source>
        <translation>
            <numerusform>%n時間後、以降は間隔を延長</numerusform>
        </translation>
    </message>
    <message>
        <source>Beginning of the quiet hours</source>
        <translation>通知休止時間の開始</translation>
    </message>
    <message>
        <source>to</source>
        <translation>～</translation>
    </message>
    <message>
        <source>End of the quiet hours</source>
        <translation>通知休止時間の終了</translation>
    </message>
    <message>
        <source>Hold back &amp;critical problems too</source>
        <translation>重大な問題の通知も保留(&amp;C)</translation>
    </message>
    <message>
        <source>Program and its arguments</source>
        <translation>プログラムと引数</translation>
    </message>
    <message>
        <source>Runs without a shell, with the report as JSON on standard input.</source>
        <translation>シェルを介さずに実行し、レポートをJSONで標準入力に渡します。</translation>
    </message>
    <message>
        <source>&amp;Keep watching when the window is closed</source>
        <translation>ウィンドウを閉じても監視を継続(&amp;K)</translation>
    </message>
    <message>
        <source>This desktop has no tray: closing the window stops watching.</source>
        <translation>このデスクトップにはトレイがないため、ウィンドウを閉じると監視が止まります。</translation>
    </message>
    <message>
        <source>No notification service responds on this desktop. Until one appears, problems are shown only in the window.</source>
        <translation>このデスクトップでは通知サービスが応答しません。利用可能になるまで、問題はウィンドウにのみ表示されます。</translation>
    </message>
    <message>
        <source>The desktop&apos;s notification service works and can show buttons.</source>
        <translation>デスクトップの通知サービスは動作しており、ボタンも表示できます。</translation>
    </message>
    <message>
        <source>The desktop&apos;s notification service works but cannot show buttons. Acknowledge problems in the window.</source>
        <translation>デスクトップの通知サービスは動作していますが、ボタンは表示できません。障害確認はウィンドウで行ってください。</translation>
    </message>
    <message>
        <source>Sent…</source>
        <translation>送信しました…</translation>
    </message>
    <message>
        <source>No notification service is running. The notification is shown when one starts.</source>
        <translation>通知サービスが動作していません。起動すると通知が表示されます。</translation>
    </message>
    <message>
        <source>The notification service accepted it. If you do not see it, check whether notifications are turned off on this desktop.</source>
        <translation>通知サービスが受け付けました。表示されない場合は、デスクトップの通知がオフになっていないか確認してください。</translation>
    </message>
    <message>
        <source>The notification service rejected it: %1</source>
        <translation>通知サービスに拒否されました: %1</translation>
    </message>
    <message>
        <source>It was shown and clicked. Everything works.</source>
        <translation>通知が表示され、クリックされました。正常に動作しています。</translation>
    </message>
    <message>
        <source>It was shown and closed.</source>
        <translation>通知が表示され、閉じられました。</translation>
    </message>
    <message>
        <source>It was shown and disappeared by itself.</source>
        <translation>通知が表示され、自動的に消えました。</translation>
    </message>
    <message>
        <source>&amp;Remind</source>
        <translation>再通知(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Quiet hours</source>
        <translation>通知休止時間(&amp;Q)</translation>
    </message>
    <message>
        <source>Run a command when a cluster&apos;s &amp;state changes</source>
        <translation>クラスターの状態変化時にコマンドを実行(&amp;S)</translation>
    </message>
</context>
<context>
    <name>rollcall::Notifications</name>
    <message>
        <source>Rollcall: a test</source>
        <translation>Rollcall: テスト</translation>
    </message>
    <message>
        <source>Changes look like this. Click to check that clicks arrive.</source>
        <translation>状態変化はこのように表示されます。クリックして動作を確認してください。</translation>
    </message>
</context>
<context>
    <name>rollcall::OpenedBundle</name>
    <message>
        <source>Reading %1…</source>
        <translation>%1 を読み取り中…</translation>
    </message>
    <message>
        <source>From %1, not live</source>
        <translation>%1 の内容 (ライブではありません)</translation>
    </message>
    <message>
        <source>Not read: %1</source>
        <translation>未読み取り: %1</translation>
    </message>
    <message>
        <source>Following %1</source>
        <translation>%1 を追跡中</translation>
    </message>
</context>
<context>
    <name>rollcall::OutputBox</name>
    <message>
        <source>Output of the commands</source>
        <translation>コマンドの出力</translation>
    </message>
</context>
<context>
    <name>rollcall::Page</name>
    <message>
        <source>← Back</source>
        <translation>← 戻る</translation>
    </message>
    <message>
        <source>Back to where you came from (Escape)</source>
        <translation>前の画面に戻ります（Esc）</translation>
    </message>
</context>
<context>
    <name>rollcall::PartCard</name>
    <message>
        <source>Show the problem</source>
        <translation>問題を表示</translation>
    </message>
    <message>
        <source>What is known</source>
        <translation>判明していること</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>検出事項</translation>
    </message>
</context>
<context>
    <name>rollcall::PartStrip</name>
    <message>
        <source>What the nodes need</source>
        <translation>ノードが必要とするもの</translation>
    </message>
</context>
<context>
    <name>rollcall::PastFrame</name>
    <message>
        <source>Past</source>
        <translation>過去</translation>
    </message>
</context>
<context>
    <name>rollcall::PastedListView</name>
    <message>
        <source>Servers in the pasted text</source>
        <translation>貼り付けたテキスト内のサーバー</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>アドレス</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>ポート</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名前</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>グループ</translation>
    </message>
    <message>
        <source>&amp;Group</source>
        <translation>グループ(&amp;G)</translation>
    </message>
    <message>
        <source>All groups</source>
        <translation>すべてのグループ</translation>
    </message>
    <message>
        <source>default</source>
        <translation>デフォルト</translation>
    </message>
    <message>
        <source>Read as a list of addresses.</source>
        <translation>アドレスの一覧として読み取りました。</translation>
    </message>
    <message>
        <source>Read as a table.</source>
        <translation>表として読み取りました。</translation>
    </message>
    <message>
        <source>Read as an Ansible inventory.</source>
        <translation>Ansibleのインベントリとして読み取りました。</translation>
    </message>
    <message>
        <source>Read as a hosts file.</source>
        <translation>hostsファイルとして読み取りました。</translation>
    </message>
    <message>
        <source>Read as an nginx upstream block.</source>
        <translation>nginxのupstreamブロックとして読み取りました。</translation>
    </message>
    <message>
        <source>Read as an HAProxy backend.</source>
        <translation>HAProxyのバックエンドとして読み取りました。</translation>
    </message>
    <message>
        <source>Read as Prometheus targets.</source>
        <translation>Prometheusのターゲットとして読み取りました。</translation>
    </message>
    <message>
        <source>Read as a list of pods.</source>
        <translation>Podの一覧として読み取りました。</translation>
    </message>
    <message>
        <source>Entries without a usable address: %1.</source>
        <translation>使用できるアドレスのない項目: %1件。</translation>
    </message>
    <message>
        <source>The list is too long, so its end was not read.</source>
        <translation>一覧が長すぎるため、末尾は読み取っていません。</translation>
    </message>
    <message>
        <source>Find Nodes contacts the ticked servers (%1), without credentials.</source>
        <translation>「ノードを検出」は、チェックしたサーバー（%1台）に認証情報なしで接続します。</translation>
    </message>
    <message>
        <source>This looks like an Ansible inventory, but line %1 is not valid YAML.</source>
        <translation>Ansibleのインベントリのようですが、%1行目が正しいYAMLではありません。</translation>
    </message>
    <message>
        <source>Tick the servers that you want to contact.</source>
        <translation>接続するサーバーにチェックを入れてください。</translation>
    </message>
    <message>
        <source>This table has no addresses. It needs a column such as IP, Host or URL.</source>
        <translation>この表にはアドレスがありません。IP、Host、URLなどの列が必要です。</translation>
    </message>
    <message>
        <source>There is no address in this text. For kubectl, add -o wide.</source>
        <translation>このテキストにはアドレスがありません。kubectlの場合は-o wideを付けてください。</translation>
    </message>
    <message>
        <source>There is no address in this text.</source>
        <translation>このテキストにはアドレスがありません。</translation>
    </message>
</context>
<context>
    <name>rollcall::ProbeTableModel</name>
    <message>
        <source>Probe</source>
        <translation>プローブ</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>エンドポイント</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>結果</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>ステータス</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>レイテンシ</translation>
    </message>
    <message>
        <source>Phases (ms)</source>
        <translation>内訳（ms）</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>経過時間</translation>
    </message>
    <message>
        <source>name</source>
        <translation>名前解決</translation>
    </message>
    <message>
        <source>connect</source>
        <translation>接続</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>first byte</source>
        <translation>先頭バイト</translation>
    </message>
    <message>
        <source>body</source>
        <translation>本文</translation>
    </message>
    <message>
        <source>Not asked yet</source>
        <translation>問い合わせ前</translation>
    </message>
    <message>
        <source>On demand</source>
        <translation>必要時のみ</translation>
    </message>
</context>
<context>
    <name>rollcall::ProblemCard</name>
    <message>
        <source>Why, and what to do</source>
        <translation>原因と対処方法</translation>
    </message>
    <message>
        <source>Acknowledge…</source>
        <translation>障害確認…</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>バンドル</translation>
    </message>
    <message>
        <source>Copied the command.</source>
        <translation>コマンドをコピーしました。</translation>
    </message>
    <message>
        <source>What there was to do</source>
        <translation>当時必要だった対処</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>対処方法</translation>
    </message>
    <message>
        <source>Copy Command</source>
        <translation>コマンドをコピー</translation>
    </message>
    <message>
        <source>Who sees whom</source>
        <translation>ノード間の認識状況</translation>
    </message>
</context>
<context>
    <name>rollcall::ProblemChooser</name>
    <message>
        <source>Problem</source>
        <translation>問題</translation>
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
        <translation>クラスターとページ</translation>
    </message>
    <message>
        <source>Chooses the cluster</source>
        <translation>クラスターを選択します</translation>
    </message>
    <message>
        <source>No cluster</source>
        <translation>クラスターなし</translation>
    </message>
    <message>
        <source>All clusters</source>
        <translation>全クラスター</translation>
    </message>
    <message>
        <source>%1 open</source>
        <translation>%1クラスター</translation>
    </message>
    <message>
        <source>The whole group</source>
        <translation>グループ全体</translation>
    </message>
    <message>
        <source>Opened file</source>
        <translation>開いているファイル</translation>
    </message>
    <message>
        <source>%1 (file)</source>
        <translation>%1（ファイル）</translation>
    </message>
</context>
<context>
    <name>rollcall::RecordedCluster</name>
    <message>
        <source>Recording of %1, not live. You see the board as it was at the moment chosen below.</source>
        <translation>%1の記録です（ライブではありません）。下で選択した時点のボードを表示しています。</translation>
    </message>
    <message>
        <source>Nothing was recorded from %1 to %2.</source>
        <translation>%1から%2までの記録はありません。</translation>
    </message>
    <message>
        <source>It can only be read up to %1: %2</source>
        <translation>%1までしか読み取れません: %2</translation>
    </message>
    <message>
        <source>Recording of %1, not live</source>
        <translation>%1の記録（ライブではありません）</translation>
    </message>
    <message>
        <source>This is a recording: no node can be probed.</source>
        <translation>記録の表示中は、プローブを実行できません。</translation>
    </message>
    <message>
        <source>This window shows a recording. Open clusters in the other window.</source>
        <translation>このウィンドウは記録を表示しています。クラスターはもう一方のウィンドウで開いてください。</translation>
    </message>
    <message>
        <source>Until it has been read up to here, older findings such as leaks may be missing.</source>
        <translation>ここまでの読み込みが終わるまでは、リークなど以前からの検出結果が表示されないことがあります。</translation>
    </message>
</context>
<context>
    <name>rollcall::RecorderCopy</name>
    <message>
        <source>First agree to what this cluster file sends. A recorder gets only what you have agreed to.</source>
        <translation>先にこのクラスターファイルの送信内容に同意してください。レコーダーには同意したものだけが渡されます。</translation>
    </message>
    <message>
        <source>A secret cannot be read here: %1</source>
        <translation>シークレットを読み取れません: %1</translation>
    </message>
    <message>
        <source>No certificate can be read from %1.</source>
        <translation>%1 から証明書を読み取れません。</translation>
    </message>
    <message>
        <source>%1 is an ssh key, and those are never copied.</source>
        <translation>%1 は ssh 鍵のため、コピーされません。</translation>
    </message>
    <message>
        <source>This cluster file has no channel, so the recorder will alert nobody.</source>
        <translation>このクラスターファイルにはチャネルがないため、レコーダーは誰にも通知しません。</translation>
    </message>
    <message>
        <source>The recorder will not log in to the hosts, because you have not agreed to that here.</source>
        <translation>同意がないため、レコーダーはホストにログインしません。</translation>
    </message>
    <message>
        <source>Your ssh keys are not copied. To reach the hosts, the service needs a key without a passphrase.</source>
        <translation>ssh 鍵はコピーされません。サービスがホストに接続するには、パスフレーズのない鍵が必要です。</translation>
    </message>
    <message>
        <source>Your login to Kubernetes is not copied. The recorder needs its own context “%1”.</source>
        <translation>Kubernetes の認証情報はコピーされません。レコーダーには専用のコンテキスト「%1」が必要です。</translation>
    </message>
    <message>
        <source>Until you upgrade the recorder, it reads no access log, and planned work is not shared with it.</source>
        <translation>アップグレードするまで、レコーダーはアクセスログを読まず、計画作業も共有されません。</translation>
    </message>
    <message>
        <source>The recorder cannot read the access log, which is on this computer.</source>
        <translation>アクセスログはこのコンピューターにあるため、レコーダーからは読めません。</translation>
    </message>
</context>
<context>
    <name>rollcall::RecorderFetch</name>
    <message>
        <source>It did not answer in time.</source>
        <translation>時間内に応答がありませんでした。</translation>
    </message>
    <message>
        <source>ssh cannot be started on this computer.</source>
        <translation>このコンピューターで ssh を起動できません。</translation>
    </message>
    <message>
        <source>Fetching the history from %1: %2 %</source>
        <translation>%1 から履歴を取得中: %2 %</translation>
    </message>
    <message>
        <source>Its answer is too large.</source>
        <translation>応答が大きすぎます。</translation>
    </message>
    <message>
        <source>The history on this computer cannot be written.</source>
        <translation>このコンピューターの履歴に書き込めません。</translation>
    </message>
    <message>
        <source>The history cannot be fetched from %1. %2</source>
        <translation>%1 から履歴を取得できません。%2</translation>
    </message>
</context>
<context>
    <name>rollcall::RecorderForm</name>
    <message>
        <source>Continue</source>
        <translation>続行</translation>
    </message>
    <message>
        <source>Record on this computer</source>
        <translation>このコンピューターで記録</translation>
    </message>
    <message>
        <source>Commands that this window runs there after the setup</source>
        <translation>設定後にこのウィンドウが実行するコマンド</translation>
    </message>
    <message>
        <source>Choose a machine that stays on and has Rollcall installed. You will see what is copied there before anything changes.</source>
        <translation>Rollcall がインストールされた常時稼働のマシンを選んでください。変更の前に、コピーする内容を表示します。</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>ログイン</translation>
    </message>
    <message>
        <source>Name there</source>
        <translation>接続先での名前</translation>
    </message>
    <message>
        <source>Status page</source>
        <translation>ステータスページ</translation>
    </message>
    <message>
        <source>Optional: %1</source>
        <translation>任意: %1</translation>
    </message>
    <message>
        <source>Enter something like %1</source>
        <translation>%1 のように入力してください</translation>
    </message>
    <message>
        <source>For the status page, enter a full path that ends in .html.</source>
        <translation>ステータスページには .html で終わる絶対パスを入力してください。</translation>
    </message>
    <message>
        <source>%1 already has the cluster “%2”. Connecting to it copies nothing.</source>
        <translation>%1 にはすでにクラスター「%2」があります。接続しても何もコピーされません。</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>接続</translation>
    </message>
    <message>
        <source>Replace…</source>
        <translation>置き換え…</translation>
    </message>
    <message>
        <source>The cluster “%1” has this name there. Choose another.</source>
        <translation>この名前はクラスター「%1」が使っています。別の名前を選んでください。</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>キーチェーンの応答待ち…</translation>
    </message>
    <message>
        <source>The service watches this cluster file, and shares this window&apos;s history.</source>
        <translation>サービスはこのクラスターファイルを使い、このウィンドウと履歴を共有します。</translation>
    </message>
    <message>
        <source>%1 has Rollcall %2. The cluster file goes to %3.</source>
        <translation>%1 には Rollcall %2 があります。クラスターファイルは %3 にコピーされます。</translation>
    </message>
    <message>
        <source>These go to %1, as unencrypted files that are private to %2:</source>
        <translation>次のものを、%2 専用の暗号化されないファイルとして %1 にコピーします:</translation>
    </message>
    <message>
        <source>The certificates in %1</source>
        <translation>%1 内の証明書</translation>
    </message>
    <message>
        <source>The recorder may send what you have agreed to here. Rollcall starts it, and sends a test alert through each channel.</source>
        <translation>レコーダーは、ここで同意した内容を送信できます。Rollcall はレコーダーを起動し、各チャネルにテストアラートを送ります。</translation>
    </message>
    <message>
        <source>It also turns on lingering, so that the services of %1 run without a login.</source>
        <translation>また、%1 のサービスがログインなしで動くよう linger を有効にします。</translation>
    </message>
    <message>
        <source>The recorder may also run these read-only commands on the hosts:</source>
        <translation>レコーダーは、ホストで次の読み取り専用コマンドも実行できます:</translation>
    </message>
    <message>
        <source>It already records %1. To connect to that instead, enter its name above.</source>
        <translation>すでに %1 を記録しています。接続するには、上にその名前を入力してください。</translation>
    </message>
    <message>
        <source>This replaces %1. Removing the recorder puts it back.</source>
        <translation>%1 を置き換えます。レコーダーを削除すると元に戻ります。</translation>
    </message>
    <message>
        <source>This replaces the file and the secrets that were copied there before. They are not kept.</source>
        <translation>以前コピーされたファイルとシークレットを置き換えます。元の内容は残りません。</translation>
    </message>
    <message>
        <source>The file was edited there. It is replaced, and a copy stays beside it.</source>
        <translation>ファイルはレコーダー上で編集されています。置き換えて、同じ場所にコピーを残します。</translation>
    </message>
    <message>
        <source>Your other recorder for this cluster keeps running until you remove it.</source>
        <translation>このクラスターのもう一方のレコーダーは、削除するまで動作し続けます。</translation>
    </message>
    <message>
        <source>Replace and Start</source>
        <translation>置き換えて開始</translation>
    </message>
    <message>
        <source>Copy and Start</source>
        <translation>コピーして開始</translation>
    </message>
    <message>
        <source>Update and Restart</source>
        <translation>更新して再起動</translation>
    </message>
    <message>
        <source>Copying, and starting the service…</source>
        <translation>コピーしてサービスを起動しています…</translation>
    </message>
    <message>
        <source>The recorder was started, but not saved here: %1</source>
        <translation>レコーダーは起動しましたが、設定を保存できませんでした: %1</translation>
    </message>
    <message>
        <source>Checking from there…</source>
        <translation>レコーダーから確認しています…</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>完了</translation>
    </message>
    <message>
        <source>Test Again</source>
        <translation>再テスト</translation>
    </message>
    <message>
        <source>This stops the recorder&apos;s alerts, for your colleagues too. It deletes the copied file and secrets, and puts back what they replaced. The history stays.</source>
        <translation>同僚宛ても含め、レコーダーのアラートが止まります。コピーしたファイルとシークレットを削除し、置き換えたものを元に戻します。履歴は残ります。</translation>
    </message>
    <message>
        <source>Keep It</source>
        <translation>残す</translation>
    </message>
    <message>
        <source>Remove the Recorder</source>
        <translation>レコーダーを削除</translation>
    </message>
    <message>
        <source>Remove…</source>
        <translation>削除…</translation>
    </message>
    <message>
        <source>Removing…</source>
        <translation>削除しています…</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>再試行</translation>
    </message>
</context>
<context>
    <name>rollcall::RecorderLink</name>
    <message>
        <source>ssh cannot be started on this computer.</source>
        <translation>このコンピューターで ssh を起動できません。</translation>
    </message>
    <message>
        <source>It did not answer in time.</source>
        <translation>時間内に応答がありませんでした。</translation>
    </message>
    <message>
        <source>Its answer cannot be read.</source>
        <translation>応答を読み取れません。</translation>
    </message>
    <message>
        <source>It uses a newer format. Upgrade Rollcall on this computer.</source>
        <translation>より新しい形式が使われています。このコンピューターの Rollcall をアップグレードしてください。</translation>
    </message>
</context>
<context>
    <name>rollcall::RecordingDialog</name>
    <message>
        <source>Export Recording – %1</source>
        <translation>記録のエクスポート – %1</translation>
    </message>
    <message>
        <source>One file with the answers from this span. Rollcall can show the board from it on any machine. Secrets were hidden before they were recorded. Names, addresses and figures are included.</source>
        <translation>この期間の応答を1つのファイルにまとめます。どのマシンのRollcallでもボードを再現できます。シークレットは記録前にマスク済みです。名前、アドレス、測定値は含まれます。</translation>
    </message>
    <message>
        <source>Last 15 minutes</source>
        <translation>過去15分間</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>過去1時間</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>過去24時間</translation>
    </message>
    <message>
        <source>From and to below</source>
        <translation>下で開始と終了を指定</translation>
    </message>
    <message>
        <source>&amp;Span:</source>
        <translation>期間(&amp;S):</translation>
    </message>
    <message>
        <source>F&amp;rom:</source>
        <translation>開始(&amp;R):</translation>
    </message>
    <message>
        <source>&amp;To:</source>
        <translation>終了(&amp;T):</translation>
    </message>
    <message>
        <source>&amp;Browse…</source>
        <translation>参照(&amp;B)…</translation>
    </message>
    <message>
        <source>F&amp;ile:</source>
        <translation>ファイル(&amp;I):</translation>
    </message>
    <message>
        <source>Progress of the export</source>
        <translation>エクスポートの進捗</translation>
    </message>
    <message>
        <source>&amp;Export</source>
        <translation>エクスポート(&amp;E)</translation>
    </message>
    <message>
        <source>Checking what was recorded…</source>
        <translation>記録内容を確認中…</translation>
    </message>
    <message>
        <source>Recorded from %1 to %2.</source>
        <translation>%1から%2までの記録があります。</translation>
    </message>
    <message>
        <source>Nothing is recorded in this span.</source>
        <translation>この期間の記録はありません。</translation>
    </message>
    <message>
        <source>Nothing is recorded yet.</source>
        <translation>まだ記録がありません。</translation>
    </message>
    <message>
        <source>The end is before the beginning.</source>
        <translation>終了が開始より前になっています。</translation>
    </message>
    <message>
        <source>Enter a file name.</source>
        <translation>ファイル名を入力してください。</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>キャンセル(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>閉じる(&amp;C)</translation>
    </message>
    <message>
        <source>Export the recording</source>
        <translation>記録のエクスポート</translation>
    </message>
    <message>
        <source>Writing…</source>
        <translation>書き込み中…</translation>
    </message>
    <message>
        <source>Replace the file?</source>
        <translation>ファイルを置き換えますか？</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1は既に存在します。</translation>
    </message>
    <message>
        <source>&amp;Replace</source>
        <translation>置き換え(&amp;R)</translation>
    </message>
    <message>
        <source>Saved: %1, %2.</source>
        <translation>保存しました: %1、%2。</translation>
    </message>
    <message>
        <source>Cancelled. Nothing was written.</source>
        <translation>キャンセルしました。何も書き込まれていません。</translation>
    </message>
    <message>
        <source>The recording cannot be read: %1</source>
        <translation>記録を読み取れません: %1</translation>
    </message>
    <message>
        <source>The file cannot be written: %1</source>
        <translation>ファイルに書き込めません: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::Recordings</name>
    <message>
        <source>Cannot open the recording</source>
        <translation>記録を開けません</translation>
    </message>
    <message>
        <source>%1 cannot be opened.</source>
        <translation>%1を開けません。</translation>
    </message>
</context>
<context>
    <name>rollcall::ReleasesButton</name>
    <message>
        <source>Check for New Releases</source>
        <translation>新しいリリースを確認</translation>
    </message>
    <message>
        <source>Reads versions and support dates from %1</source>
        <translation>%1 からバージョンとサポート期限を読み取ります</translation>
    </message>
    <message>
        <source>Reading the release feed…</source>
        <translation>リリースフィードを読み取り中…</translation>
    </message>
    <message>
        <source>Nothing was changed: %1</source>
        <translation>何も変更されていません: %1</translation>
    </message>
    <message>
        <source>The feed has nothing new.</source>
        <translation>フィードに新しい情報はありません。</translation>
    </message>
    <message>
        <source>Versions and support dates were updated.</source>
        <translation>バージョンとサポート期限を更新しました。</translation>
    </message>
</context>
<context>
    <name>rollcall::SecretDialog</name>
    <message>
        <source>Enter a secret</source>
        <translation>シークレットの入力</translation>
    </message>
    <message>
        <source>Paste the value for “%1”. It replaces the one in the keychain right away. Without a keychain, it stays in memory until Rollcall quits.</source>
        <translation>「%1」の値を貼り付けてください。キーチェーン内の値はすぐに置き換えられます。キーチェーンがない場合は、Rollcallの終了までメモリに保持します。</translation>
    </message>
    <message>
        <source>Token, password or key</source>
        <translation>トークン、パスワード、または鍵</translation>
    </message>
    <message>
        <source>Keep in &amp;Memory</source>
        <translation>メモリに保持(&amp;M)</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>キーチェーンの応答待ち…</translation>
    </message>
    <message>
        <source>Not stored: %1</source>
        <translation>保存されませんでした: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::SecretQuestions</name>
    <message>
        <source>Cannot apply the cluster file</source>
        <translation>クラスターファイルを適用できません</translation>
    </message>
    <message>
        <source>The cluster keeps using the old secret until its file is corrected.</source>
        <translation>ファイルを修正するまで、クラスターは古いシークレットを使い続けます。</translation>
    </message>
    <message>
        <source>Remove the cluster</source>
        <translation>クラスターの削除</translation>
    </message>
    <message>
        <source>Rollcall will stop watching %1 and drop it from the recent files. Its cluster file and history stay on disk.</source>
        <translation>%1の監視を停止し、最近使ったファイルの一覧から削除します。クラスターファイルと履歴はディスクに残ります。</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>削除</translation>
    </message>
    <message>
        <source>Keep Watching</source>
        <translation>監視を継続</translation>
    </message>
    <message>
        <source>Remove its secrets too?</source>
        <translation>シークレットも削除しますか？</translation>
    </message>
    <message>
        <source>No other open or recent cluster uses these secrets. Removing them cannot be undone, and does not revoke them on the server.</source>
        <translation>これらのシークレットは、開いている他のクラスターでも最近使ったクラスターでも使用されていません。削除は元に戻せません。また、サーバー側では失効しません。</translation>
    </message>
    <message>
        <source>Keychain entries</source>
        <translation>キーチェーン項目</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>保持</translation>
    </message>
    <message>
        <source>These secrets were not removed</source>
        <translation>次のシークレットは削除されませんでした</translation>
    </message>
</context>
<context>
    <name>rollcall::SettingsPage</name>
    <message>
        <source>Language</source>
        <translation>言語</translation>
    </message>
    <message>
        <source>Appearance</source>
        <translation>外観</translation>
    </message>
    <message>
        <source>theme, dark mode, light, contrast, colours, text size, font, zoom</source>
        <translation>テーマ, ダークモード, ライト, コントラスト, 配色, 文字サイズ, フォント, ズーム</translation>
    </message>
    <message>
        <source>Notifications</source>
        <translation>通知</translation>
    </message>
    <message>
        <source>mute, silence, quiet hours, do not disturb, alerts, reminders, tray, command</source>
        <translation>ミュート, 抑止, 通知休止時間, おやすみモード, アラート, 再通知, リマインダー, トレイ, コマンド</translation>
    </message>
    <message>
        <source>language, translation, locale, English, German</source>
        <translation>言語, 翻訳, ロケール, 日本語, 英語, ドイツ語, language, English</translation>
    </message>
    <message>
        <source>Retention</source>
        <translation>保持期間</translation>
    </message>
    <message>
        <source>history, keep, disk space, storage, days</source>
        <translation>履歴, 保持, 保存, ディスク容量, ストレージ, 日数</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>クラスター</translation>
    </message>
    <message>
        <source>nodes, token, interval, timeout</source>
        <translation>ノード, トークン, 間隔, タイムアウト</translation>
    </message>
    <message>
        <source>Keyboard</source>
        <translation>キーボード</translation>
    </message>
    <message>
        <source>keys, shortcuts</source>
        <translation>キー操作, ショートカット</translation>
    </message>
    <message>
        <source>Search the settings</source>
        <translation>設定を検索</translation>
    </message>
    <message>
        <source>No setting matches. Escape shows all again.</source>
        <translation>一致する設定がありません。Escキーですべてを再表示します。</translation>
    </message>
    <message>
        <source>Like the desktop</source>
        <translation>システム設定に従う</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>ライト</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>ダーク</translation>
    </message>
    <message>
        <source>High contrast</source>
        <translation>ハイコントラスト</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1%</translation>
    </message>
    <message>
        <source>How long the history of %1 is kept. Saved in its cluster file.</source>
        <translation>%1の履歴を保持する期間です。クラスターファイルに保存されます。</translation>
    </message>
    <message>
        <source>Each cluster has its own retention. Open one to change it.</source>
        <translation>保持期間はクラスターごとの設定です。変更するにはクラスターを開いてください。</translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n日</numerusform>
        </translation>
    </message>
    <message>
        <source>The retention was not changed</source>
        <translation>保持期間は変更されませんでした</translation>
    </message>
    <message>
        <source>Keep less history</source>
        <translation>保持期間の短縮</translation>
    </message>
    <message>
        <source>Data of this kind that is older than %1 will be deleted. This cannot be undone.</source>
        <translation>この種類のデータのうち、%1を経過したものを削除します。この操作は元に戻せません。</translation>
    </message>
    <message>
        <source>Delete Older Data</source>
        <translation>古いデータを削除</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>preferences, options, configure</source>
        <translation>環境設定, オプション, 構成, settings</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>テーマ</translation>
    </message>
    <message>
        <source>System</source>
        <translation>システム</translation>
    </message>
    <message>
        <source>Text size</source>
        <translation>文字サイズ</translation>
    </message>
    <message>
        <source>Display language</source>
        <translation>表示言語</translation>
    </message>
    <message>
        <source>Every sample</source>
        <translation>全サンプル</translation>
    </message>
    <message>
        <source>By minute</source>
        <translation>1分値</translation>
    </message>
    <message>
        <source>By hour, and incidents</source>
        <translation>1時間値とインシデント</translation>
    </message>
    <message>
        <source>Manage Cluster</source>
        <translation>クラスターを管理</translation>
    </message>
</context>
<context>
    <name>rollcall::SetupDialog</name>
    <message>
        <source>New cluster</source>
        <translation>新規クラスター</translation>
    </message>
    <message>
        <source>&amp;Find Nodes</source>
        <translation>ノードを検出(&amp;F)</translation>
    </message>
    <message>
        <source>This file is not a list of addresses.</source>
        <translation>このファイルはアドレスの一覧ではありません。</translation>
    </message>
    <message>
        <source>Na&amp;me</source>
        <translation>名前(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Environment</source>
        <translation>環境(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>ファイル(&amp;F)</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>本番</translation>
    </message>
    <message>
        <source>Staging</source>
        <translation>ステージング</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>テスト</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Use the &amp;Editor…</source>
        <translation>エディターを使用(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Keep It in Memory</source>
        <translation>メモリに保持(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>戻る(&amp;B)</translation>
    </message>
    <message>
        <source>Find the nodes</source>
        <translation>ノードの検出</translation>
    </message>
    <message>
        <source>Give Rollcall read access (optional)</source>
        <translation>Rollcallへの読み取り権限の付与（任意）</translation>
    </message>
    <message>
        <source>Name the cluster</source>
        <translation>クラスター名の設定</translation>
    </message>
    <message>
        <source>&amp;Save and Watch</source>
        <translation>保存して監視(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>次へ(&amp;N)</translation>
    </message>
    <message>
        <source>Waiting for the keychain…</source>
        <translation>キーチェーンの応答待ち…</translation>
    </message>
    <message>
        <source>To try it out, use the built-in cluster: %1</source>
        <translation>内蔵クラスターで試すこともできます: %1</translation>
    </message>
    <message>
        <source>Asking…</source>
        <translation>問い合わせ中…</translation>
    </message>
    <message>
        <source>This looks like a proxy. Paste the nodes behind it, or use a token to list them.</source>
        <translation>プロキシのようです。配下のノードを貼り付けるか、トークンで一覧を取得してください。</translation>
    </message>
    <message>
        <source>This looks like a proxy. Paste the nodes behind it.</source>
        <translation>プロキシのようです。配下のノードを貼り付けてください。</translation>
    </message>
    <message>
        <source>No node can be reached yet. The next step is shown below.</source>
        <translation>まだどのノードにも到達できません。下記の次のステップを参照してください。</translation>
    </message>
    <message>
        <source>Tick the nodes that you want to watch.</source>
        <translation>監視するノードにチェックを入れてください。</translation>
    </message>
    <message>
        <source>No product was recognised. Rollcall will only check that these addresses answer.</source>
        <translation>製品を判別できませんでした。これらのアドレスが応答するかだけをチェックします。</translation>
    </message>
    <message>
        <source>%1 with one node.</source>
        <translation>1ノード構成の%1です。</translation>
    </message>
    <message>
        <source>%1 with %2 nodes.</source>
        <translation>%2ノード構成の%1です。</translation>
    </message>
    <message>
        <source>Tick those that do not answer if you want to watch them too.</source>
        <translation>応答のないノードも監視する場合は、チェックを入れてください。</translation>
    </message>
    <message>
        <source>If one is missing, paste it too.</source>
        <translation>足りないノードがあれば、追加で貼り付けてください。</translation>
    </message>
    <message>
        <source>The secret is stored in the keychain, never in the file. Without a keychain, Rollcall asks for it at each start, so keep a copy.</source>
        <translation>シークレットはキーチェーンに保存され、ファイルには書き込まれません。キーチェーンがない場合は起動のたびに入力が必要なため、控えを保管してください。</translation>
    </message>
    <message>
        <source>The proxy is left out: it cannot be watched through a jump host or with a pin of its own.</source>
        <translation>プロキシは除外されます。踏み台ホスト経由や個別のピンでは監視できません。</translation>
    </message>
    <message>
        <source>%1 already exists. Choose another name.</source>
        <translation>%1は既に存在します。別の名前を指定してください。</translation>
    </message>
    <message>
        <source>The secret was not stored: %1</source>
        <translation>シークレットは保存されませんでした: %1</translation>
    </message>
    <message>
        <source>Paste the address of any node or of the site. You can also paste or drop a list: a table, an Ansible inventory, a hosts file, an nginx upstream block, Prometheus targets or the output of kubectl get pods -o wide.</source>
        <translation>いずれかのノードまたはサイトのアドレスを貼り付けてください。表、Ansibleのインベントリ、hostsファイル、nginxのupstreamブロック、Prometheusのターゲット、kubectl get pods -o wideの出力も、貼り付けやドロップができます。</translation>
    </message>
    <message>
        <source>Rollcall contacts at most %1 servers. Choose a group or shorten the list.</source>
        <translation>Rollcallが接続するサーバーは最大%1台です。グループを選ぶか、一覧を短くしてください。</translation>
    </message>
    <message>
        <source>Servers that were not recognised as its members are not ticked.</source>
        <translation>メンバーと判別できなかったサーバーにはチェックが入っていません。</translation>
    </message>
    <message>
        <source>%1 nodes of different products: %2.</source>
        <translation>異なる製品のノードが%1台あります（%2）。</translation>
    </message>
    <message>
        <source>K&amp;ubernetes…</source>
        <translation>Kubernetes(&amp;U)…</translation>
    </message>
    <message>
        <source>No credentials are stored. You can add them later in Setup.</source>
        <translation>認証情報は保存されません。後から「セットアップ」で追加できます。</translation>
    </message>
    <message>
        <source>One %1 server without a licence.</source>
        <translation>ライセンスのない %1 サーバーが1台です。</translation>
    </message>
</context>
<context>
    <name>rollcall::SetupForm</name>
    <message>
        <source>Save Anyway</source>
        <translation>このまま保存</translation>
    </message>
    <message>
        <source>Keep in &amp;Memory</source>
        <translation>メモリに保持(&amp;M)</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>コマンド</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>コピー</translation>
    </message>
    <message>
        <source>Testing…</source>
        <translation>テスト中…</translation>
    </message>
    <message>
        <source>The test of %1 stopped</source>
        <translation>%1のテストは途中で止まりました</translation>
    </message>
    <message>
        <source>Not saved yet</source>
        <translation>まだ保存されていません</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>保存中…</translation>
    </message>
    <message>
        <source>Not stored: %1</source>
        <translation>保存されませんでした: %1</translation>
    </message>
</context>
<context>
    <name>rollcall::SetupPage</name>
    <message>
        <source>What Rollcall can see</source>
        <translation>Rollcall が確認できるもの</translation>
    </message>
    <message>
        <source>Add Your Cluster…</source>
        <translation>クラスターを追加…</translation>
    </message>
    <message>
        <source>When you are away</source>
        <translation>不在のとき</translation>
    </message>
    <message>
        <source>Setup: %1 of %2</source>
        <translation>セットアップ: %1/%2</translation>
    </message>
    <message>
        <source>Each row is optional, and is tested when you save it.</source>
        <translation>各行は任意で、保存時にテストされます。</translation>
    </message>
    <message>
        <source>Add a cluster of your own to set it up here.</source>
        <translation>自分のクラスターを追加すると、ここで設定できます。</translation>
    </message>
    <message>
        <source>Cannot read the cluster file</source>
        <translation>クラスターファイルを読み取れません</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>保存しました: %1</translation>
    </message>
    <message>
        <source>Setup</source>
        <translation>セットアップ</translation>
    </message>
    <message>
        <source>token, canary, access log, metrics, proxy, database, PostgreSQL, ssh, alerts, channels, chat, Slack, e-mail, webhook, heartbeat, recorder, secrets, not checked</source>
        <translation>トークン, カナリア, アクセスログ, メトリクス, プロキシ, データベース, PostgreSQL, ssh, アラート, チャンネル, チャット, Slack, メール, Webhook, ハートビート, レコーダー, シークレット, 未確認</translation>
    </message>
</context>
<context>
    <name>rollcall::SetupProgress</name>
    <message>
        <source>Needs your consent</source>
        <translation>同意が必要です</translation>
    </message>
    <message>
        <source>Testing…</source>
        <translation>テスト中…</translation>
    </message>
    <message>
        <source>A channel needs a look</source>
        <translation>確認が必要なチャンネルがあります</translation>
    </message>
    <message>
        <source>Its service is enabled on this computer</source>
        <translation>このコンピューターでサービスが有効です</translation>
    </message>
    <message>
        <source>The cluster file or a secret has changed</source>
        <translation>クラスターファイルかシークレットが変更されました</translation>
    </message>
    <message>
        <source>Its service is not running</source>
        <translation>サービスが動作していません</translation>
    </message>
    <message>
        <source>It stops when its user logs out</source>
        <translation>ユーザーがログアウトすると停止します</translation>
    </message>
</context>
<context>
    <name>rollcall::SetupRowView</name>
    <message>
        <source>You do without it</source>
        <translation>使用しません</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>変更</translation>
    </message>
    <message>
        <source>Review…</source>
        <translation>確認…</translation>
    </message>
    <message>
        <source>Set Up…</source>
        <translation>設定…</translation>
    </message>
    <message>
        <source>Use It</source>
        <translation>使用する</translation>
    </message>
    <message>
        <source>Do Without</source>
        <translation>使用しない</translation>
    </message>
    <message>
        <source>Update…</source>
        <translation>更新…</translation>
    </message>
</context>
<context>
    <name>rollcall::SharedPlans</name>
    <message>
        <source>Give your consent on the board, or with rollcall trust.</source>
        <translation>ボードまたは rollcall trust で同意してください。</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>接続中…</translation>
    </message>
    <message>
        <source>It cannot store them. Is its disk full?</source>
        <translation>保存できません。ディスクに空きがあるか確認してください。</translation>
    </message>
    <message>
        <source>Its clock and this computer&apos;s differ. Correct the one that is wrong.</source>
        <translation>この端末と時計がずれています。誤っている方を修正してください。</translation>
    </message>
    <message>
        <source>The recorder %1 watches a node named %2, which is not in your cluster file. Work on that node may still cause alerts.</source>
        <translation>レコーダー %1 は、クラスターファイルにないノード %2 を監視しています。このノードでの作業はアラートの原因になることがあります。</translation>
    </message>
    <message>
        <source>The recorder %1 is not sending alerts: its service has stopped, or its channels fail.</source>
        <translation>レコーダー %1 はアラートを送信していません。サービスが停止しているか、チャンネルに障害があります。</translation>
    </message>
    <message>
        <source>%1 has begun a procedure on this cluster. Talk to them before you change anything.</source>
        <translation>%1 がこのクラスターで手順を開始しています。変更する前に連絡を取ってください。</translation>
    </message>
    <message>
        <source>%1 has begun “%2” on this cluster, and is at “%3”. Talk to them before you change anything.</source>
        <translation>%1 がこのクラスターで「%2」を開始し、現在は「%3」を実施中です。変更する前に連絡を取ってください。</translation>
    </message>
    <message>
        <source>Changes to maintenance, acknowledgements and guided steps do not reach the recorder %1. It may still send alerts, or keep holding them back. %2</source>
        <translation>メンテナンス、確認済みの情報、ガイドの手順の変更がレコーダー %1 に届きません。アラートが送信されたり、抑止されたままになったりする可能性があります。%2</translation>
    </message>
</context>
<context>
    <name>rollcall::Shell</name>
    <message>
        <source>notifications are off</source>
        <translation>通知オフ</translation>
    </message>
    <message>
        <source>quiet hours until %1</source>
        <translation>%1まで通知休止</translation>
    </message>
    <message>
        <source>You are looking at the past: %1</source>
        <translation>過去を表示中: %1</translation>
    </message>
    <message>
        <source>The verdict is from the past (%1). The page below it shows the present.</source>
        <translation>判定は過去（%1）のものです。その下のページは現在の状態です。</translation>
    </message>
    <message>
        <source>New, right now: %1</source>
        <translation>新たに発生中: %1</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>表示</translation>
    </message>
    <message>
        <source>Another cluster is critical: %1</source>
        <translation>別のクラスターが重大な状態です: %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>A live cluster is critical: %1</source>
        <translation>監視中のクラスターが重大な状態です: %1</translation>
    </message>
    <message>
        <source>Add Your Cluster…</source>
        <translation>クラスターを追加…</translation>
    </message>
</context>
<context>
    <name>rollcall::StackGroupsModel</name>
    <message>
        <source>Group</source>
        <translation>グループ</translation>
    </message>
    <message>
        <source>Function</source>
        <translation>関数</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>goroutine数</translation>
    </message>
    <message>
        <source>Peer</source>
        <translation>比較先</translation>
    </message>
    <message>
        <source>Growth</source>
        <translation>増加</translation>
    </message>
    <message>
        <source>Everything else</source>
        <translation>その他</translation>
    </message>
</context>
<context>
    <name>rollcall::StackReadings</name>
    <message>
        <source>A node is read at most once a minute. Try again in %1.</source>
        <translation>各ノードの読み取りは 1 分に 1 回までです。%1後に再試行してください。</translation>
    </message>
    <message>
        <source>Stacks can only be read while the cluster is being watched.</source>
        <translation>スタックはクラスターの監視中にのみ読み取れます。</translation>
    </message>
    <message>
        <source>To read stacks, set the metrics port to the one that serves /debug/pprof.</source>
        <translation>スタックを読み取るには、/debug/pprof を提供するポートをメトリクスのポートに設定してください。</translation>
    </message>
    <message>
        <source>No stacks came from /debug/pprof on the metrics port (%1).</source>
        <translation>メトリクスのポートの /debug/pprof からスタックを取得できませんでした (%1)。</translation>
    </message>
</context>
<context>
    <name>rollcall::StacksView</name>
    <message>
        <source>The stacks were read.</source>
        <translation>スタックを読み取りました。</translation>
    </message>
    <message>
        <source>Where they are</source>
        <translation>待機している場所</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Read Stacks</source>
        <translation>スタックを読み取る</translation>
    </message>
    <message>
        <source>Groups of goroutines</source>
        <translation>goroutine のグループ</translation>
    </message>
    <message>
        <source>Stack</source>
        <translation>スタック</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>コピー</translation>
    </message>
    <message>
        <source>The stack was copied.</source>
        <translation>スタックをコピーしました。</translation>
    </message>
    <message>
        <source>No node reports its goroutines.</source>
        <translation>goroutine を報告しているノードはありません。</translation>
    </message>
    <message>
        <source>No stacks of this node were read at that time.</source>
        <translation>その時点では、このノードのスタックは読み取られていません。</translation>
    </message>
    <message>
        <source>Read the stacks to see what this node&apos;s goroutines are doing.</source>
        <translation>スタックを読み取ると、このノードの goroutine の動作を確認できます。</translation>
    </message>
    <message>
        <source>peer: %1</source>
        <translation>比較先: %1</translation>
    </message>
    <message>
        <source>incomplete</source>
        <translation>不完全</translation>
    </message>
    <message>
        <source>Read Again</source>
        <translation>再読み取り</translation>
    </message>
    <message>
        <source>Reading the stacks…</source>
        <translation>スタックを読み取り中…</translation>
    </message>
</context>
<context>
    <name>rollcall::StepList</name>
    <message>
        <source>On this computer:</source>
        <translation>この端末で実行:</translation>
    </message>
    <message>
        <source>On %1:</source>
        <translation>%1で実行:</translation>
    </message>
    <message>
        <source>Copy the command of step %1</source>
        <translation>ステップ%1のコマンドをコピー</translation>
    </message>
    <message>
        <source>Documentation</source>
        <translation>ドキュメント</translation>
    </message>
    <message>
        <source>See %1</source>
        <translation>参照: %1</translation>
    </message>
    <message>
        <source>If you see</source>
        <translation>表示</translation>
    </message>
    <message>
        <source>It means</source>
        <translation>意味</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>実行</translation>
    </message>
    <message>
        <source>Read this over ssh, with one of the agreed commands</source>
        <translation>同意済みのコマンドを使い、sshで読み取ります</translation>
    </message>
    <message>
        <source>Asking…</source>
        <translation>問い合わせ中…</translation>
    </message>
</context>
<context>
    <name>rollcall::StepRunner</name>
    <message>
        <source>The step or its hosts changed in the meantime. Nothing was run.</source>
        <translation>確認中にステップまたはホストが変わりました。何も実行されていません。</translation>
    </message>
    <message>
        <source>Press Enter to run this, or Ctrl+C to leave it.</source>
        <translation>実行するには Enter、やめるには Ctrl+C を押してください。</translation>
    </message>
    <message>
        <source>No terminal was found. Set the variable TERMINAL, or copy the commands.</source>
        <translation>端末が見つかりません。環境変数 TERMINAL を設定するか、コマンドをコピーしてください。</translation>
    </message>
    <message>
        <source>This step is not safe now. Nothing was run.</source>
        <translation>現在このステップは安全ではありません。何も実行していません。</translation>
    </message>
</context>
<context>
    <name>rollcall::StepsView</name>
    <message>
        <source>What to do</source>
        <translation>対処方法</translation>
    </message>
</context>
<context>
    <name>rollcall::SummaryView</name>
    <message>
        <source>The summary of the period</source>
        <translation>期間のサマリー</translation>
    </message>
</context>
<context>
    <name>rollcall::TextGridView</name>
    <message>
        <source>differs</source>
        <translation>相違あり</translation>
    </message>
</context>
<context>
    <name>rollcall::TimeBar</name>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>Playback speed, in recorded seconds per second</source>
        <translation>再生速度（1秒あたりに進む記録の秒数）</translation>
    </message>
    <message>
        <source>%1 ×</source>
        <translation>%1倍</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>ライブ</translation>
    </message>
    <message>
        <source>Return to the present (End). Drag the strip to see the last 24 hours.</source>
        <translation>現在に戻ります（End）。バーをドラッグすると過去24時間を表示できます。</translation>
    </message>
    <message>
        <source>&amp;Play</source>
        <translation>再生(&amp;P)</translation>
    </message>
    <message>
        <source>P&amp;revious Change</source>
        <translation>前の変化(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Next Change</source>
        <translation>次の変化(&amp;N)</translation>
    </message>
    <message>
        <source>To the &amp;Start</source>
        <translation>先頭へ(&amp;S)</translation>
    </message>
    <message>
        <source>Return to &amp;Live</source>
        <translation>ライブに戻る(&amp;L)</translation>
    </message>
    <message>
        <source>To the &amp;End</source>
        <translation>末尾へ(&amp;E)</translation>
    </message>
    <message>
        <source>Reading up to this moment: %1 %</source>
        <translation>この時点まで読み込み中: %1%</translation>
    </message>
    <message>
        <source>Read: %1 %</source>
        <translation>読み込み済み: %1%</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>一時停止(&amp;P)</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
</context>
<context>
    <name>rollcall::TimeSlider</name>
    <message>
        <source>Time</source>
        <translation>時刻</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1、%2</translation>
    </message>
    <message>
        <source>not recorded</source>
        <translation>記録なし</translation>
    </message>
</context>
<context>
    <name>rollcall::Tray</name>
    <message>
        <source>&amp;Show</source>
        <translation>表示(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>一時停止(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Acknowledge All</source>
        <translation>一括で障害確認(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>終了(&amp;Q)</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>No cluster is being watched</source>
        <translation>監視中のクラスターはありません</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendPanel</name>
    <message>
        <source>Trends</source>
        <translation>推移</translation>
    </message>
    <message>
        <source>last hour</source>
        <translation>直近 1 時間</translation>
    </message>
    <message>
        <source>last %1 min</source>
        <translation>直近 %1 分</translation>
    </message>
    <message>
        <source>last minute</source>
        <translation>直近 1 分</translation>
    </message>
    <message>
        <source>View</source>
        <translation>表示</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>ユーザー</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>グラフ</translation>
    </message>
    <message>
        <source>The chart appears here once figures are stored.</source>
        <translation>測定値が保存されると、ここにグラフが表示されます。</translation>
    </message>
    <message>
        <source>What users do</source>
        <translation>ユーザーの操作</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendsModel</name>
    <message>
        <source>%1 min</source>
        <translation>%1分</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1時間</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1日</translation>
    </message>
    <message>
        <source>%1 y</source>
        <translation>%1年</translation>
    </message>
    <message>
        <source>%1 (from Prometheus)</source>
        <translation>%1 (Prometheus のデータ)</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendsPage</name>
    <message>
        <source>Zoom &amp;In</source>
        <translation>拡大(&amp;I)</translation>
    </message>
    <message>
        <source>Zoom &amp;Back</source>
        <translation>ズームを戻す(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Earlier</source>
        <translation>前の期間(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>後の期間(&amp;L)</translation>
    </message>
    <message>
        <source>Show the Board at This &amp;Time</source>
        <translation>この時点のボードを表示(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Previous Event</source>
        <translation>前のイベント(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Next Event</source>
        <translation>次のイベント(&amp;N)</translation>
    </message>
    <message>
        <source>Show &amp;Alone</source>
        <translation>単独表示(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Move the Threshold to %1</source>
        <translation>しきい値を%1に変更(&amp;M)</translation>
    </message>
    <message>
        <source>Set the &amp;Threshold…</source>
        <translation>しきい値を設定(&amp;H)…</translation>
    </message>
    <message>
        <source>Trends – %1</source>
        <translation>推移 – %1</translation>
    </message>
    <message>
        <source>Trends</source>
        <translation>推移</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>クラスターが開かれていません</translation>
    </message>
    <message>
        <source>Goroutines, latency and memory of a cluster&apos;s nodes appear here over time.</source>
        <translation>ここには、クラスターの各ノードのgoroutine数、レイテンシ、メモリの推移が表示されます。</translation>
    </message>
    <message>
        <source>No history is kept</source>
        <translation>履歴は保存されません</translation>
    </message>
    <message>
        <source>Nothing is stored for this cluster.</source>
        <translation>このクラスターのデータは保存されていません。</translation>
    </message>
    <message>
        <source>Reading the history…</source>
        <translation>履歴を読み込み中…</translation>
    </message>
    <message>
        <source>Collecting history</source>
        <translation>履歴を収集中</translation>
    </message>
    <message>
        <source>First samples appear within a minute.</source>
        <translation>最初のサンプルは1分以内に表示されます。</translation>
    </message>
    <message>
        <source>&amp;Open a cluster file…</source>
        <translation>クラスターファイルを開く(&amp;O)…</translation>
    </message>
    <message>
        <source>&amp;Back to the board</source>
        <translation>ボードに戻る(&amp;B)</translation>
    </message>
    <message>
        <source>%1 is shown</source>
        <translation>%1を表示しました</translation>
    </message>
    <message>
        <source>%1 is hidden</source>
        <translation>%1を非表示にしました</translation>
    </message>
    <message>
        <source>The threshold was not changed</source>
        <translation>しきい値は変更されませんでした</translation>
    </message>
    <message>
        <source>Move the threshold</source>
        <translation>しきい値の変更</translation>
    </message>
    <message>
        <source>%1 is a production cluster. A node with %2 or more goroutines will be reported.</source>
        <translation>%1は本番クラスターです。goroutine数が%2以上のノードが報告されるようになります。</translation>
    </message>
    <message>
        <source>Set to %1</source>
        <translation>%1に設定</translation>
    </message>
    <message>
        <source>goroutines, charts, graphs, metrics, latency, memory, leak, last night, threshold</source>
        <translation>goroutine, ゴルーチン, チャート, グラフ, メトリクス, レイテンシ, メモリ, リーク, 昨夜, しきい値, 閾値, トレンド, trends</translation>
    </message>
    <message>
        <source>Save the visible charts</source>
        <translation>表示中のグラフを保存します</translation>
    </message>
    <message>
        <source>Drag to zoom, double-click to zoom out, drag below a chart to move in time, arrow keys for the crosshair, right-click or Menu key for more.</source>
        <translation>ドラッグで拡大、ダブルクリックで縮小、グラフの下のドラッグで期間を移動、矢印キーで十字カーソルを移動します。その他の操作は右クリックかメニューキーで表示します。</translation>
    </message>
    <message>
        <source>Cannot save</source>
        <translation>保存できません</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Saved to %1</source>
        <translation>%1に保存しました</translation>
    </message>
    <message>
        <source>Activities</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Sh&amp;ow All</source>
        <translation>すべて表示(&amp;O)</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendsSide</name>
    <message>
        <source>No events</source>
        <translation>イベントなし</translation>
    </message>
    <message numerus="yes">
        <source>%n event(s)</source>
        <translation>
            <numerusform>イベント%n件</numerusform>
        </translation>
    </message>
    <message>
        <source>No later event in this range</source>
        <translation>この範囲にこれより後のイベントはありません</translation>
    </message>
    <message>
        <source>No earlier event in this range</source>
        <translation>この範囲にこれより前のイベントはありません</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Previous event ([ or P)</source>
        <translation>前のイベント（[ またはP）</translation>
    </message>
    <message>
        <source>Next event (] or N)</source>
        <translation>次のイベント（] またはN）</translation>
    </message>
    <message>
        <source>Events in this range</source>
        <translation>この範囲のイベント</translation>
    </message>
</context>
<context>
    <name>rollcall::TrendsToolbar</name>
    <message>
        <source>This is a recording: its threshold cannot be changed.</source>
        <translation>記録のしきい値は変更できません。</translation>
    </message>
    <message>
        <source>A node with more goroutines than this is reported. Press Enter to set it.</source>
        <translation>goroutine数がこの値を超えたノードを報告します。Enterキーで設定します。</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1～%2</translation>
    </message>
    <message>
        <source>now</source>
        <translation>現在</translation>
    </message>
    <message>
        <source>Last %1</source>
        <translation>過去%1</translation>
    </message>
    <message>
        <source>&amp;Zoom back</source>
        <translation>ズームを戻す(&amp;Z)</translation>
    </message>
    <message>
        <source>Back to the previous range (Backspace, double-click)</source>
        <translation>前の範囲に戻ります（Backspace、ダブルクリック）</translation>
    </message>
    <message>
        <source>Follow the &amp;moment</source>
        <translation>選択時点に追従(&amp;M)</translation>
    </message>
    <message>
        <source>Move to the chosen moment of the recording and stay there</source>
        <translation>記録内の選択した時点に移動して追従します</translation>
    </message>
    <message>
        <source>Follow &amp;now</source>
        <translation>現在に追従(&amp;N)</translation>
    </message>
    <message>
        <source>Move to now and stay there</source>
        <translation>現在の時刻に移動して追従します</translation>
    </message>
    <message>
        <source>none</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>Threshold of goroutines</source>
        <translation>goroutineしきい値</translation>
    </message>
    <message>
        <source>Th&amp;reshold</source>
        <translation>しきい値(&amp;R)</translation>
    </message>
    <message>
        <source>Set</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>&amp;Charts</source>
        <translation>グラフ(&amp;C)</translation>
    </message>
    <message>
        <source>Which metrics are shown</source>
        <translation>表示するメトリクス</translation>
    </message>
    <message>
        <source>E&amp;xport</source>
        <translation>エクスポート(&amp;X)</translation>
    </message>
    <message>
        <source>Save the visible charts</source>
        <translation>表示中のグラフを保存します</translation>
    </message>
    <message>
        <source>As &amp;PNG…</source>
        <translation>PNG形式(&amp;P)…</translation>
    </message>
    <message>
        <source>As &amp;SVG…</source>
        <translation>SVG形式(&amp;S)…</translation>
    </message>
    <message>
        <source>As &amp;CSV…</source>
        <translation>CSV形式(&amp;C)…</translation>
    </message>
    <message>
        <source>View</source>
        <translation>表示</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>概要</translation>
    </message>
    <message>
        <source>Goroutines</source>
        <translation>goroutine数</translation>
    </message>
    <message>
        <source>Time range</source>
        <translation>期間</translation>
    </message>
    <message>
        <source>More</source>
        <translation>その他</translation>
    </message>
    <message>
        <source>Longer time ranges</source>
        <translation>より長い期間</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>ユーザー</translation>
    </message>
</context>
<context>
    <name>rollcall::TrialDialog</name>
    <message>
        <source>Try on a Copy</source>
        <translation>コピーで試す</translation>
    </message>
    <message>
        <source>Try %1 on a copy of your database</source>
        <translation>データベースのコピーで %1 を試す</translation>
    </message>
    <message>
        <source>Rollcall restores a backup on this computer, runs the release&apos;s migrations and undoes them. The copy has no network, so it cannot reach your servers, and is removed afterwards.</source>
        <translation>Rollcall はこのコンピューターにバックアップを復元し、リリースのマイグレーションを実行してから取り消します。コピーにはネットワークがないためサーバーには接続できず、終了後に削除されます。</translation>
    </message>
    <message>
        <source>&amp;Backup:</source>
        <translation>バックアップ(&amp;B):</translation>
    </message>
    <message>
        <source>A file or folder written by pg_dump</source>
        <translation>pg_dump が出力したファイルまたはフォルダー</translation>
    </message>
    <message>
        <source>&amp;Release:</source>
        <translation>リリース(&amp;R):</translation>
    </message>
    <message>
        <source>The vendor&apos;s tarball of %1, or its folder</source>
        <translation>%1 の tarball またはそのフォルダー</translation>
    </message>
    <message>
        <source>&amp;Make the copy in:</source>
        <translation>コピーの作成先(&amp;M):</translation>
    </message>
    <message>
        <source>Progress of the trial</source>
        <translation>試行の進捗</translation>
    </message>
    <message>
        <source>&amp;Open Result…</source>
        <translation>結果を開く(&amp;O)…</translation>
    </message>
    <message>
        <source>From rollcall trial on a larger computer</source>
        <translation>別のコンピューターで実行した rollcall trial の結果</translation>
    </message>
    <message>
        <source>&amp;Start Trial</source>
        <translation>試行を開始(&amp;S)</translation>
    </message>
    <message>
        <source>Browse…</source>
        <translation>参照…</translation>
    </message>
    <message>
        <source>Stop the trial?</source>
        <translation>試行を中止しますか？</translation>
    </message>
    <message>
        <source>The copy is removed, and there is no result.</source>
        <translation>コピーは削除され、結果は残りません。</translation>
    </message>
    <message>
        <source>&amp;Stop Trial</source>
        <translation>試行を中止(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Keep Running</source>
        <translation>続行(&amp;K)</translation>
    </message>
</context>
<context>
    <name>rollcall::TrustQuestions</name>
    <message>
        <source>May “%1” send this?</source>
        <translation>「%1」による送信を許可しますか？</translation>
    </message>
    <message>
        <source>The cluster file %1 wants to send what is listed here. Whoever runs these servers can then use it. Agree only if you know the file and the servers. If you decline, the cluster is still watched, but some information stays unknown.</source>
        <translation>クラスターファイル%1が、ここに示す内容の送信を求めています。送信すると、これらのサーバーの運用者がその内容を利用できます。ファイルとサーバーを信頼できる場合にのみ同意してください。同意しなくてもクラスターは監視されますが、一部の情報は不明のままになります。</translation>
    </message>
    <message>
        <source>Your earlier consent cannot be read any more, so you are asked again.</source>
        <translation>以前の同意を読み取れなくなったため、改めて確認します。</translation>
    </message>
    <message numerus="yes">
        <source>%n more question(s) will follow.</source>
        <translation>
            <numerusform>この後、さらに%n件の確認があります。</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Agree</source>
        <translation>同意(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Not Now</source>
        <translation>後で(&amp;N)</translation>
    </message>
    <message>
        <source>This holds until Rollcall ends</source>
        <translation>Rollcallの終了まで有効です</translation>
    </message>
    <message>
        <source>Your consent could not be saved, so you will be asked again.</source>
        <translation>同意を保存できなかったため、次回も確認します。</translation>
    </message>
    <message>
        <source>A read-only command over ssh, to fetch the recorder&apos;s history</source>
        <translation>レコーダーの履歴を取得するための、ssh 経由の読み取り専用コマンド</translation>
    </message>
</context>
<context>
    <name>rollcall::UsersModel</name>
    <message>
        <source>Activity</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Succeeded, last hour</source>
        <translation>成功（直近 1 時間）</translation>
    </message>
    <message>
        <source>A minute</source>
        <translation>毎分</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失敗</translation>
    </message>
    <message>
        <source>Mean time</source>
        <translation>平均時間</translation>
    </message>
    <message>
        <source>Failing</source>
        <translation>失敗中</translation>
    </message>
    <message>
        <source>Slow</source>
        <translation>低速</translation>
    </message>
    <message>
        <source>No recent success</source>
        <translation>最近の成功なし</translation>
    </message>
    <message>
        <source>No recent attempts</source>
        <translation>最近の試行なし</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1%</translation>
    </message>
    <message numerus="yes">
        <source>%Ln connection(s)</source>
        <translation>
            <numerusform>%Ln 件の接続</numerusform>
        </translation>
    </message>
    <message>
        <source>Only failures show</source>
        <translation>失敗のみ検出できます</translation>
    </message>
    <message>
        <source>Shows only in the logs.</source>
        <translation>ログでのみ確認できます。</translation>
    </message>
    <message>
        <source>No figures</source>
        <translation>測定値なし</translation>
    </message>
    <message>
        <source>The metrics of these nodes do not count what users do.</source>
        <translation>これらのノードのメトリクスはユーザーの操作を集計していません。</translation>
    </message>
    <message>
        <source>Allow reading them</source>
        <translation>読み取りを許可</translation>
    </message>
    <message>
        <source>Succeeded, last %1 min</source>
        <translation>成功（直近 %1 分）</translation>
    </message>
    <message>
        <source>Last worked</source>
        <translation>最終成功</translation>
    </message>
    <message>
        <source>Seen in</source>
        <translation>確認元</translation>
    </message>
    <message>
        <source>access log</source>
        <translation>アクセスログ</translation>
    </message>
    <message>
        <source>metrics</source>
        <translation>メトリクス</translation>
    </message>
    <message>
        <source>test post</source>
        <translation>テスト投稿</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1前</translation>
    </message>
    <message>
        <source>The requests of users are not seen right now. Setup lists the ways to see them.</source>
        <translation>現在、ユーザーのリクエストは見えていません。確認する方法はセットアップにあります。</translation>
    </message>
    <message>
        <source>No attempt seen in the last hour: %1.</source>
        <translation>過去1時間に試行が見られないもの: %1。</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>過去1時間</translation>
    </message>
</context>
<context>
    <name>rollcall::WindowActions</name>
    <message>
        <source>&amp;File</source>
        <translation>ファイル(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;New Cluster…</source>
        <translation>新規クラスター(&amp;N)…</translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation>開く(&amp;O)…</translation>
    </message>
    <message>
        <source>Open &amp;Recent</source>
        <translation>最近使ったファイル(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Edit Cluster File…</source>
        <translation>クラスターファイルを編集(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Secrets…</source>
        <translation>シークレット(&amp;S)…</translation>
    </message>
    <message>
        <source>Remo&amp;ve Cluster…</source>
        <translation>クラスターを削除(&amp;V)…</translation>
    </message>
    <message>
        <source>E&amp;xport Recording…</source>
        <translation>記録をエクスポート(&amp;X)…</translation>
    </message>
    <message>
        <source>&amp;Close Cluster</source>
        <translation>クラスターを閉じる(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Close Recording</source>
        <translation>記録を閉じる(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>終了(&amp;Q)</translation>
    </message>
    <message>
        <source>&amp;All Clusters</source>
        <translation>全クラスター(&amp;A)</translation>
    </message>
    <message>
        <source>B&amp;oard</source>
        <translation>ボード(&amp;O)</translation>
    </message>
    <message>
        <source>I&amp;ncidents</source>
        <translation>インシデント(&amp;N)</translation>
    </message>
    <message>
        <source>Tr&amp;ends</source>
        <translation>推移(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Gossip</source>
        <translation>ゴシップ(&amp;G)</translation>
    </message>
    <message>
        <source>G&amp;uide</source>
        <translation>ガイド(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Bundle</source>
        <translation>バンドル(&amp;D)</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>表示(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>戻る(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Find…</source>
        <translation>検索(&amp;F)…</translation>
    </message>
    <message>
        <source>Fi&amp;lter</source>
        <translation>フィルター(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Tiles</source>
        <translation>タイル(&amp;T)</translation>
    </message>
    <message>
        <source>L&amp;ist</source>
        <translation>リスト(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Wall (Full Screen)</source>
        <translation>全画面ウォール表示(&amp;W)</translation>
    </message>
    <message>
        <source>fullscreen, kiosk, TV, big screen</source>
        <translation>全画面, フルスクリーン, キオスク, テレビ, 大画面</translation>
    </message>
    <message>
        <source>T&amp;heme</source>
        <translation>テーマ(&amp;H)</translation>
    </message>
    <message>
        <source>colours, theme, mode</source>
        <translation>配色, テーマ, モード</translation>
    </message>
    <message>
        <source>Like the &amp;Desktop</source>
        <translation>デスクトップと同じ(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>ライト(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>ダーク(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;High Contrast</source>
        <translation>ハイコントラスト(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Larger Text</source>
        <translation>文字を拡大(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Smaller Text</source>
        <translation>文字を縮小(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Normal Text</source>
        <translation>標準の文字サイズ(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Watch</source>
        <translation>監視(&amp;W)</translation>
    </message>
    <message>
        <source>&amp;Probe Now</source>
        <translation>今すぐチェック(&amp;P)</translation>
    </message>
    <message>
        <source>P&amp;ause</source>
        <translation>一時停止(&amp;A)</translation>
    </message>
    <message>
        <source>stop, resume, mute</source>
        <translation>停止, 再開, ミュート</translation>
    </message>
    <message>
        <source>refresh, reload, check, ask</source>
        <translation>更新, 再読み込み, チェック, 問い合わせ, プローブ</translation>
    </message>
    <message>
        <source>&amp;Maintenance…</source>
        <translation>メンテナンス(&amp;M)…</translation>
    </message>
    <message>
        <source>mute, silence, snooze, downtime, window</source>
        <translation>ミュート, 抑止, スヌーズ, ダウンタイム, メンテナンス期間</translation>
    </message>
    <message>
        <source>&amp;Notifications…</source>
        <translation>通知(&amp;N)…</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>ヘルプ(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Help for This Page</source>
        <translation>このページのヘルプ(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>キー操作(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;About Rollcall</source>
        <translation>Rollcallについて(&amp;A)</translation>
    </message>
    <message>
        <source>About Rollcall</source>
        <translation>Rollcallについて</translation>
    </message>
    <message>
        <source>Rollcall %1</source>
        <translation>Rollcall %1</translation>
    </message>
    <message>
        <source>Watches the nodes of self-hosted clusters one by one and says what is wrong.

Free software: GNU General Public License, version 3 or later. No account, no telemetry, no calls to anything but the clusters you open.</source>
        <translation>セルフホスト型クラスターのノードを1台ずつ監視し、何が問題かを知らせます。

フリーソフトウェア: GNU General Public Licenseバージョン3以降。アカウントは不要で、テレメトリもありません。開いたクラスター以外とは通信しません。</translation>
    </message>
    <message>
        <source>No recent clusters</source>
        <translation>最近使ったクラスターなし</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>ログ</translation>
    </message>
    <message>
        <source>Audit</source>
        <translation>監査</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比較</translation>
    </message>
    <message>
        <source>cluster file, recording, bundle, support packet, log</source>
        <translation>クラスターファイル, 記録, バンドル, サポートパケット, ログ</translation>
    </message>
    <message>
        <source>Setup</source>
        <translation>セットアップ</translation>
    </message>
    <message>
        <source>Back Across Clusters</source>
        <translation>クラスターをまたいで戻る</translation>
    </message>
    <message>
        <source>&amp;Close File</source>
        <translation>ファイルを閉じる(&amp;C)</translation>
    </message>
</context>
</TS>
