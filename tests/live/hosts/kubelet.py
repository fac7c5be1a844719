# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stand-ins for the kubelet, whose pods are nodes of the built-in cluster, and for the Mattermost operator."""
import base64
import contextlib
import hashlib
import http.client
import http.server
import itertools
import json
import select
import socket
import ssl
import struct
import threading
import time

from live.hosts.control_plane import OPERATOR

IMAGE = 'mattermost/mattermost-enterprise-edition'
INIT = 'init-check-database'
JOB = 'mattermost-update-check'
JOB_SERVER = 'chat-jobserver'
PASSWORD = 'violet-anchor-meadow'
LOOP = {'restartCount': 4, 'state': {'waiting': {'reason': 'CrashLoopBackOff'}}}
# By the image's tag.
FAULTS = {'missing': {'state': {'waiting': {'reason': 'ErrImagePull', 'message': 'manifest unknown'}}},
          'crashes': LOOP | {'lastState': {'terminated': {'reason': 'Error', 'exitCode': 1}}},
          'greedy': LOOP | {'lastState': {'terminated': {'reason': 'OOMKilled', 'exitCode': 137}}}}
NUMBERS = itertools.count(250)


def spawn(function, *arguments):
    def run():
        with contextlib.suppress(OSError, ValueError):
            function(*arguments)
    threading.Thread(target=run, daemon=True).start()


def copy(source, sink):
    while data := source.recv(65536):
        sink.sendall(data)
    sink.shutdown(socket.SHUT_WR)


def relay(listener, address):
    while near := listener.accept()[0]:
        with contextlib.suppress(OSError):
            far = socket.create_connection(address)
            spawn(copy, near, far)
            spawn(copy, far, near)
        near = far = None


def bastion(listener):
    """An HTTP proxy that leads to the API server, whatever it is asked for."""
    while near := listener.accept()[0]:
        with contextlib.suppress(OSError):
            near.recv(65536)
            far = socket.create_connection(('127.0.0.1', 6443))
            near.sendall(b'HTTP/1.1 200 OK\r\n\r\n')
            spawn(copy, near, far)
            spawn(copy, far, near)


def now():
    return time.strftime('%Y-%m-%dT%H:%M:%SZ', time.gmtime())


class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def do_GET(self):
        path, _, query = self.path.partition('?')
        _, service, _, pod, *_ = path.split('/')
        if service == 'portForward':
            with contextlib.suppress(OSError, ValueError, KeyError):
                self.forward(f'127.0.0.{self.server.kubelet.running[pod][0] + 1}', int(query.partition('=')[2]))
            return
        if pod.startswith(JOB):
            lines = ['migrating 000142_create_access_table', 'Error: permission denied for schema public']
        elif path.endswith(INIT):
            lines = ['db:5432 - no response']
        elif 'previous=true' in query:
            lines = [json.dumps({'timestamp': now(), 'level': 'info', 'msg': 'Server is initializing...'}),
                     'Error: failed to load configuration: pq: password authentication failed for user "mmuser"']
        else:
            lines = []
            if pod in self.server.kubelet.running:
                lines = [json.dumps({'timestamp': now(), 'level': 'info', 'msg': f'Server is listening in {pod}'})]
        self.send_response(200)
        self.end_headers()
        self.wfile.write(''.join(f'{now()} ' * ('timestamps' in query) + f'{line}\n' for line in lines).encode())

    def forward(self, host, port):
        key = self.headers['Sec-WebSocket-Key'] + '258EAFA5-E914-47DA-95CA-C5AB0DC85B11'
        self.wfile.write(b'HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n'
                         b'Sec-WebSocket-Protocol: v4.channel.k8s.io\r\nSec-WebSocket-Accept: %s\r\n\r\n'
                         % base64.b64encode(hashlib.sha1(key.encode()).digest()))
        for channel in (0, 1):
            self.send(channel, struct.pack('<H', port))
        try:
            far = socket.create_connection((host, port))
        except ConnectionRefusedError:
            return self.send(1, b'error forwarding port: connect: connection refused')
        # One thread for both directions, because a TLS socket cannot be shared.
        while True:
            if not self.connection.pending() and far in select.select([far, self.connection], [], [])[0]:
                if not (data := far.recv(60000)):
                    return None
                self.send(0, data)
                continue
            size = self.take(2)[1] & 127
            size = size if size < 126 else int.from_bytes(self.take(2 if size == 126 else 8), 'big')
            mask = itertools.cycle(self.take(4))
            far.sendall(bytes(byte ^ next(mask) for byte in self.take(size))[1:])

    def take(self, size):
        data = b''
        while len(data) < size:
            if not (more := self.connection.recv(size - len(data))):
                raise ConnectionResetError
            data += more
        return data

    def send(self, channel, data):
        size = len(data) + 1
        self.wfile.write(b'\x82' + (bytes([size]) if size < 126 else struct.pack('>BH', 126, size)) +
                         bytes([channel]) + data)


class Kubelet(contextlib.ExitStack):
    """Serves one namespace with a workload `chat`."""

    def __init__(self, plane, demo, nodes):
        super().__init__()
        self.call, self.demo, self.space = plane.call, demo, f'space{next(NUMBERS)}'
        self.pods = f'api/v1/namespaces/{self.space}/pods'
        self.jobs = f'apis/batch/v1/namespaces/{self.space}/jobs'
        self.deployments = f'apis/apps/v1/namespaces/{self.space}/deployments'
        self.resources = f'apis/{OPERATOR}/v1beta1/namespaces/{self.space}/mattermosts'
        self.free, self.running, self.job_phase, self.has_operator = list(range(1, nodes + 1)), {}, 'Succeeded', False
        self.finds_ingress = True
        spawn(demo.stdout.read)
        self.tell(*(f'stop node{number}' for number in self.free))
        self.call('POST', 'api/v1/namespaces', {'metadata': {'name': self.space}})
        server = self.enter_context(http.server.ThreadingHTTPServer(('127.0.0.1', 10250), Handler))
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(plane.folder / 'crt', plane.folder / 'key')
        server.socket, server.kubelet = tls.wrap_socket(server.socket, server_side=True), self
        server.socket.listen(1024)
        spawn(server.serve_forever)
        self.callback(server.shutdown)
        self.ended = threading.Event()
        self.callback(self.ended.set)
        spawn(self.reconcile)

    def tell(self, *lines):
        print(*lines, sep='\n', file=self.demo.stdin, flush=True)

    def template(self, tag, labels, **spec):
        return {'metadata': {'labels': labels}, 'spec': spec | {'nodeName': 'machine', 'containers': [
            {'name': 'mattermost', 'image': f'{IMAGE}:{tag}', 'ports': [{'containerPort': 8065}],
             'env': [{'name': 'PLAIN', 'value': PASSWORD}]}]}}

    def deploy(self, tag, replicas, has_operator=False, is_stateful=False):
        owners, labels = [], {'app': 'mattermost'}
        if is_stateful:
            sets = self.deployments.replace('deployments', 'statefulsets')
            self.call('POST', sets, {'metadata': {'name': 'chat'}, 'spec': {
                'replicas': replicas, 'selector': {'matchLabels': labels}, 'template': self.template(tag, labels)}})
            self.callback(self.call, 'DELETE', f'{sets}/chat')
            return
        if has_operator:
            kind = {'apiVersion': f'{OPERATOR}/v1beta1', 'kind': 'Mattermost'}
            made = self.call('POST', self.resources,
                             kind | {'metadata': {'name': 'chat'}, 'spec': {'version': tag, 'replicas': replicas}})
            owners = [kind | {'name': 'chat', 'uid': made['metadata']['uid']}]
        self.call('POST', self.deployments, {'metadata': {'name': 'chat', 'ownerReferences': owners}, 'spec': {
            'replicas': replicas, 'selector': {'matchLabels': labels}, 'template': self.template(tag, labels),
            'strategy': {'rollingUpdate': {'maxSurge': 1, 'maxUnavailable': 0}}}})
        self.callback(self.call, 'DELETE', f'{self.deployments}/chat')
        self.has_operator = has_operator

    def deploy_job_server(self, tag):
        """Like the chart's, or the operator's if there is one."""
        labels = {'app': JOB_SERVER}
        template = self.template(tag, labels)
        template['spec']['containers'][0].update(name='jobs', command=['mattermost', 'jobserver'], ports=[])
        owners = self.call('GET', f'{self.deployments}/chat')['metadata'].get('ownerReferences', [])
        self.call('POST', self.deployments, {'metadata': {'name': JOB_SERVER, 'ownerReferences': owners},
                                             'spec': {'selector': {'matchLabels': labels}, 'template': template}})
        if self.has_operator:
            self.call('PATCH', f'{self.resources}/chat', {'spec': {'jobServer': {'dedicatedJobServer': True}}})

    def job_server_tags(self):
        pods = self.call('GET', f'{self.pods}?labelSelector=app%3D{JOB_SERVER}')['items']
        return [pod['spec']['containers'][0]['image'].partition(':')[2] for pod in pods]

    def change(self, tag, **spec):
        self.call('PATCH', f'{self.deployments}/chat', {'spec': spec | {'template': self.template(tag, {})}})

    def reconcile(self):
        while not self.ended.wait(0.4):
            with contextlib.suppress(OSError, http.client.HTTPException):
                for pod in self.call('GET', self.pods)['items']:
                    self.advance(pod)
                if self.has_operator:
                    self.operate()

    def advance(self, pod):
        name, image = pod['metadata']['name'], pod['spec']['containers'][0]['image']
        tag, status = image.partition(':')[2], None
        if 'deletionTimestamp' in pod['metadata']:
            if name in self.running:
                self.stop(name)
            else:
                self.call('DELETE', f'{self.pods}/{name}?gracePeriodSeconds=0')
        elif name.startswith(JOB_SERVER):
            status = {'phase': 'Running', 'conditions': [{'type': 'Ready', 'status': 'True'}]}
        elif name.startswith(JOB):
            status = {'phase': self.job_phase}
        elif tag in FAULTS:
            status = {'containerStatuses': [{'name': 'mattermost', 'image': image} | FAULTS[tag]]}
        elif name not in self.running and self.free:
            number, address = self.free.pop(0), '10.244.%d.%d' % divmod(next(NUMBERS), 250)
            self.running[name] = [number]
            self.tell(f'upgrade node{number} {tag}', f'start node{number}')
            status = {'phase': 'Running', 'podIP': address, 'podIPs': [{'ip': address}]}
        elif len(self.running.get(name, [])) == 1:
            host = f'127.0.0.{self.running[name][0] + 1}'
            with contextlib.suppress(ConnectionRefusedError), socket.create_connection((host, 8065)):
                for port in (8065, 8067):
                    self.running[name].append(socket.create_server((pod['status']['podIP'], port)))
                    spawn(relay, self.running[name][-1], (host, port))
                # A Service uses a ready pod at once. The built-in proxy would avoid it if it had asked too early.
                self.tell(f'undrain node{self.running[name][0]}')
                status = {'conditions': [{'type': 'Ready', 'status': 'True', 'lastTransitionTime': now()}]}
        if status:
            self.call('PATCH', f'{self.pods}/{name}/status', {'status': status})

    def reject_api_server(self):
        """Like a network policy that admits only the pod's own machine."""
        for name, (number, *listeners) in self.running.items():
            self.running[name] = [number, None]
            for listener in listeners:
                listener.shutdown(socket.SHUT_RDWR)

    def stop(self, name):
        number, *listeners = self.running.pop(name)
        for listener in filter(None, listeners):
            listener.shutdown(socket.SHUT_RDWR)
        self.tell(f'stop node{number}')
        self.free.append(number)

    def operate(self):
        resource, deployment = self.call('GET', f'{self.resources}/chat'), self.call('GET', f'{self.deployments}/chat')
        tag, replicas = resource['spec']['version'], resource['spec']['replicas']
        is_set = deployment['spec']['template']['spec']['containers'][0]['image'].endswith(tag)
        jobs = self.call('GET', self.jobs)['items']
        if is_set or (jobs and jobs[0]['status'].get('succeeded')):
            self.change(tag, replicas=replicas)
            if not is_set:
                self.call('DELETE', f'{self.jobs}?propagationPolicy=Background')
        elif not jobs:
            self.call('POST', self.jobs, {'metadata': {'name': JOB}, 'spec': {
                'backoffLimit': 0, 'template': self.template(tag, {'app': JOB}, restartPolicy='Never')}})
        if is_set and 'jobServer' in resource['spec']:
            self.call('PATCH', f'{self.deployments}/{JOB_SERVER}', {'spec': {
                'replicas': int(resource['spec']['jobServer']['dedicatedJobServer']),
                'template': {'spec': {'containers': [
                    {'name': 'jobs', 'image': f'{IMAGE}:{tag}', 'command': ['mattermost', 'jobserver']}]}}}})
        is_stable = self.finds_ingress and is_set and deployment['status'].get('updatedReplicas', 0) == replicas
        self.call('PATCH', f'{self.resources}/chat/status', {'status': {
            'state': 'stable' if is_stable else 'reconciling',
            'observedGeneration': resource['metadata']['generation']}})
