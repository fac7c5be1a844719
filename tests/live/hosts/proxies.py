# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real proxies in front of a site, and a user behind them."""
import http.client
import threading

from live.hosts.machines import shell
from support.desktop import wait_for

PORT = 8480


def launch(site, command, **settings):
    """The proxy has its host's files and processes, but the network of the nodes."""
    for name in site.nodes:
        site.tell(f'drain {name}')  # ends the simulated users, so that only real requests are counted
    shell(f'{command} >/run/launch.log 2>&1 || ! cat /run/launch.log >&2',
          'nsenter', '--target', site.hosts['proxy'].pid, '--mount', '--pid')
    site.configure(publicUrl=f'http://127.0.0.1:{PORT}', **settings)


def places(site):
    return [(node['name'], node['url'].removeprefix('http://')) for node in site.cluster['nodes']]


def start_nginx(site, upstream='', location=''):
    """As on the vendor's page, nothing names the node that answers. The two texts add to those blocks."""
    servers = ''.join(f'server {place};\n' for _, place in places(site))
    site.hosts['proxy'].run(f"""echo 'upstream backend {{\n{upstream}{servers}keepalive 256;\n}}
        server {{ listen {PORT}; location / {{ proxy_pass http://backend; {location} }} }}' \\
        >/etc/nginx/sites-available/mattermost""")
    launch(site, 'nginx')


def start_haproxy(site):
    servers = ''.join(f'server {name} {place} check cookie {name}\n' for name, place in places(site))
    site.hosts['proxy'].run(f"""mkdir -p /run/haproxy /var/lib/haproxy; echo '
        frontend chat\n bind 127.0.0.1:{PORT}\n default_backend mattermost
        listen stats\n bind 127.0.0.1:8404\n stats uri /stats\n stats auth ann:of-the-statistics
        backend mattermost\n option httpchk GET /api/v4/system/ping\n option redispatch 1\n timeout tunnel 1h
        balance roundrobin\n cookie NODE insert indirect\n{servers}' >>/etc/haproxy/haproxy.cfg""")
    site.desktop.environment['STATISTICS'] = 'of-the-statistics'
    launch(site, 'haproxy -W -f /etc/haproxy/haproxy.cfg -p /run/haproxy.pid', proxy={
        'kind': 'haproxy', 'statsUrl': 'http://127.0.0.1:8404/stats',
        'login': {'user': 'ann', 'password': {'env': 'STATISTICS'}}})


def report_mysql(site):
    """The built-in cluster knows only PostgreSQL, so nginx rewrites each node's answers."""
    for node, (_, place) in zip(site.cluster['nodes'], places(site)):
        node['url'] = f'http://{place.split(":")[0]}:8466'
        site.hosts['proxy'].run(f"""echo 'server {{ listen {node['url'][7:]}; location / {{ proxy_pass http://{place};
            sub_filter postgres mysql; sub_filter_types *; sub_filter_once off; }} }}' \\
            >>/etc/nginx/sites-available/mattermost; nginx -s reload""")
    wait_for(lambda: shell('ss -Hltn sport = :8466').count('LISTEN') == len(site.nodes), 'the reload')
    site.configure(ssh={'database': site.hosts['database'].login})


class User(threading.Thread):
    """Sends requests through the proxy, every other one with the cookie that sticks to node1."""

    def __init__(self, site):
        super().__init__()
        self.token, self.results, self.stopped = site.token, [], threading.Event()
        self.start()
        site.callback(self.failures)
        wait_for(lambda: self.results, 'the first request')

    def run(self):
        while not self.stopped.wait(0.03):
            connection = http.client.HTTPConnection('127.0.0.1', PORT, timeout=30)
            try:
                self.ask(connection)
                self.results.append(connection.getresponse().status)
            except (OSError, http.client.HTTPException) as error:
                self.results.append(error)
            connection.close()

    def ask(self, connection):
        connection.request('GET', '/api/v4/users/me', headers={
            'Authorization': f'Bearer {self.token}', 'Cookie': 'NODE=node1' * (len(self.results) % 2)})

    def failures(self):
        self.stopped.set()
        self.join()
        return [result for result in self.results if result not in (200, 201)]
