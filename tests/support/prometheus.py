# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Debian's Prometheus with a known past and basic authentication, and an nginx in front that wants a token instead."""
import base64
import json
import math
import socket
import subprocess
import time
from urllib.parse import urlencode, urlsplit
from urllib.request import ProxyHandler, Request, build_opener

from support.desktop import wait_for

DAY = 86400
TOKEN = 'bearer-of-the-past-7f3a91c2'
PASSWORD = 'pass:word of Prometheus'
PASSWORD_HASH = '$2b$04$H35uqTAWqnhl5lXxs5zsJOO51aGF5lLFrsl35iU9bhZltFAg3hzvK'
BASIC = base64.b64encode(f'reader:{PASSWORD}'.encode()).decode()


def get(url, **headers):
    """The body, or None while nothing answers with 200."""
    try:
        with build_opener(ProxyHandler({})).open(Request(url, headers=headers), timeout=20) as answer:
            return answer.read().decode()
    except OSError:
        return None


def free_port():
    with socket.create_server(('127.0.0.1', 0)) as server:
        return server.getsockname()[1]


def promtool(*arguments, text=None):
    result = subprocess.run(['promtool', *arguments], input=text, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr


class Prometheus:
    def __init__(self, desktop, nodes, rules):
        self.desktop, self.home, self.now = desktop, desktop.home, int(time.time())
        self.instances = {node['name']: f'{urlsplit(node["url"]).hostname}:{node["metrics"]["port"]}' for node in nodes}
        self.watch_address = f'127.0.0.1:{free_port()}'
        self.backfill()
        jobs = {'mattermost': list(self.instances.values()), 'rollcall': [self.watch_address]}
        (self.home / 'prometheus.yml').write_text(json.dumps({
            'global': {'scrape_interval': '1s', 'evaluation_interval': '1s'}, 'rule_files': [str(rules)],
            'scrape_configs': [{'job_name': job, 'static_configs': [{'targets': jobs[job]}]} for job in jobs]}))
        (self.home / 'web.yml').write_text(json.dumps({'basic_auth_users': {'reader': PASSWORD_HASH}}))
        self.url = f'http://127.0.0.1:{free_port()}'
        desktop.start('prometheus', f'--config.file={self.home}/prometheus.yml', f'--web.config.file={self.home}/web.yml',
                      f'--storage.tsdb.path={self.home}/tsdb', f'--web.listen-address={urlsplit(self.url).netloc}')
        wait_for(lambda: self.query('vector(1)'), 'Prometheus')
        self.start_nginx()

    def goroutines(self, node, at):
        """Differs by node, day and hour, so that a value in the wrong place is noticed."""
        age = (self.now - at) / DAY
        return 200 + 100 * list(self.instances).index(node) + 20 * age + 60 * math.sin(2 * math.pi * age)

    def backfill(self):
        lines = []
        for node, instance in self.instances.items():
            server = f'instance="{instance}",job="mattermost"'
            series = {f'go_goroutines{{{server}}}': None,
                      f'mattermost_http_websockets_total{{{server},origin_client="web"}}': 30,
                      f'mattermost_http_websockets_total{{{server},origin_client="mobile"}}': 12,
                      # Decoys: a plugin on the same port, and an exporter on the same host.
                      f'go_goroutines{{instance="{instance}",job="calls"}}': 7000,
                      f'go_goroutines{{instance="{instance.split(":")[0]}:9100",job="node"}}': 9000}
            for name, value in series.items():
                lines += [f'{name} {value or round(self.goroutines(node, at))} {at}\n'
                          for at in range(self.now - 29 * DAY // 2, self.now, 600 if value else 120)]
        (self.home / 'past').write_text(''.join(lines) + '# EOF\n')
        promtool('tsdb', 'create-blocks-from', 'openmetrics', '--max-block-duration=1000h', self.home / 'past',
                 self.home / 'tsdb')

    def start_nginx(self):
        """Its TLS port serves as a node that has a certificate."""
        port, self.tls_port = free_port(), free_port()
        self.guarded_url = f'http://127.0.0.1:{port}/sub/path'
        self.log, self.queries, self.certificate = (self.home / name for name in ('log', 'queries', 'certificate'))
        self.desktop.output('openssl', 'req', '-x509', '-newkey', 'ed25519', '-nodes', '-days', '100', '-subj', '/CN=test',
                            '-addext', 'subjectAltName=IP:127.0.0.1', '-keyout', self.home / 'key', '-out', self.certificate)
        temporary = ''.join(f'{kind}_temp_path nginx;' for kind in ('client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'))
        (self.home / 'nginx.conf').write_text(f'''daemon off; master_process off; pid nginx.pid; events {{}}
            http {{
              {temporary}
              log_format credentials '$request_method $http_authorization';
              access_log off;
              server {{
                listen 127.0.0.1:{port};
                listen 127.0.0.1:{self.tls_port} ssl;
                ssl_certificate certificate;
                ssl_certificate_key key;
                location / {{ return 200 "<html>Log in, $http_authorization"; }}
                location /moved/ {{ return 302 {self.guarded_url}/api/v1/series; }}
                location /echo/ {{ return 200 '{{"status":"success","data":[{{"instance":"$http_authorization"}}]}}'; }}
                location /sub/path/ {{
                  access_log {self.log} credentials;
                  access_log {self.queries};
                  if ($http_authorization != "Bearer {TOKEN}") {{ return 401; }}
                  proxy_set_header Authorization "Basic {BASIC}";
                  proxy_pass {self.url}/;
                }}
              }}
            }}''')
        self.desktop.start('/usr/sbin/nginx', '-p', self.home, '-c', 'nginx.conf', '-e', 'stderr', stderr=None)
        wait_for(lambda: get(f'http://127.0.0.1:{port}/'), 'nginx')

    def query(self, expression):
        body = get(f'{self.url}/api/v1/query?{urlencode({"query": expression})}', Authorization='Basic ' + BASIC)
        return body and json.loads(body)['data']['result']
