# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program against a real Kubernetes API server, through the real kubectl."""
import http.server
import json
import re
import shutil
import signal
import socket
import ssl
import statistics
import subprocess
import time
import zipfile
from pathlib import Path

from live.hosts.control_plane import ControlPlane
from live.hosts.guided import Guide
from live.hosts.kubelet import INIT, JOB, PASSWORD, Kubelet, bastion, now, spawn
from live.hosts.machines import NEW, OLD
from live.hosts.window import Window
from support.desktop import wait_for

HELP = Path(__file__).parents[3] / 'resources/help/add-cluster.md'
LONG_AGO = '2020-01-01T00:00:00Z'


class Stage:
    desktop = programs = None

    @classmethod
    def setUpClass(cls):
        cls.desktop.environment['PATH'] = f'{cls.programs}:{cls.desktop.environment["PATH"]}'
        cls.plane = ControlPlane(cls.desktop)

    def open(self, replicas=3, has_operator=False, is_stateful=False, options=(), **settings):
        for folder in ('.local', '.config'):
            shutil.rmtree(self.desktop.home / folder, ignore_errors=True)
        self.callback = self.addCleanup
        self.plane.log_in('admin')
        demo, self.file = self.desktop.start_cluster('--nodes', str(replicas + 3), '--release', OLD, *options)
        self.addCleanup(demo.wait)
        self.addCleanup(demo.terminate)
        self.kubelet = self.enterContext(Kubelet(self.plane, demo, replicas + 3))
        self.kubelet.deploy(OLD, replicas, has_operator, is_stateful)
        self.where = {'context': 'test', 'namespace': self.kubelet.space, 'selector': 'app=mattermost'}
        self.cluster = json.loads(self.file.read_text()) | settings
        del self.cluster['nodes']
        self.token = Path(self.cluster['token']['file']).read_text().strip()
        self.configure()
        self.rollcall('trust', '--json')
        self.expect(f'{replicas if replicas > 2 else "Both"} nodes.* healthy', 'ok')

    def configure(self, **where):
        self.file.write_text(json.dumps(self.cluster | {'kubernetes': self.where | where}))

    def admin(self, words, text=None):
        return self.shell(f'kubectl --token admin -n {self.kubelet.space} {words}', text)

    def use_role(self, without='^$'):
        """Logs in as a user who has only the Role of the help."""
        role = re.sub(without, '', HELP.read_text().split('```yaml')[1].split('```')[0])
        binding = self.admin('create rolebinding rollcall --role rollcall --user viewer --dry-run=client -o yaml')
        self.admin('apply -f -', f'{role}---\n{binding}')
        self.plane.log_in('viewer')

    def set_status(self, pod, **status):
        self.plane.call('PATCH', f'{self.kubelet.pods}/{pod}/status', {'status': status})

    def rollcall(self, command, *words, **environment):
        return subprocess.run([self.desktop.program, command, self.file, *words], text=True, check=False,
                              env=self.desktop.environment | environment, stdout=subprocess.PIPE).stdout

    def shell(self, command, text=None):
        return subprocess.run(command, shell=True, input=text, env=self.desktop.environment, check=True, text=True,
                              stdout=subprocess.PIPE).stdout

    def expect(self, pattern, state, *words, **environment):
        def is_so():
            self.report = json.loads(self.rollcall('check', '--json', *words, **environment))
            self.said = '\n'.join([self.report['verdict'], *(each['message'] for each in self.report['findings'])])
            return self.report['state'] == state and re.search(pattern, self.said, re.I)
        try:
            wait_for(is_so, pattern)
        except AssertionError:
            self.fail(f'not {state} and "{pattern}", but {self.report["state"]}: {self.said}')

    def follow(self, code):
        advice = next(each['advice'] for each in self.report['findings'] if each['code'] == code)
        start = f'cd {self.desktop.home}; rollcall() {{ {self.desktop.program} "$@"; }}; '
        text = ''.join(self.shell(start + step['command']) for step in advice if step['command'])
        self.assertNotIn('forbidden', text)
        return text

    def watch(self, *words, until='nodes.* healthy'):
        self.watcher = self.desktop.start(self.desktop.program, 'watch', self.file, '--json', *words,
                                          stdout=subprocess.PIPE, stderr=None)
        self.addCleanup(self.watcher.kill)
        self.lines = []
        spawn(lambda: [self.lines.append(json.loads(line)) for line in self.watcher.stdout])
        self.see(until)

    def shown(self):
        return set(re.findall(r'node="(chat-[^"]*)"', self.shell('curl -s 127.0.0.1:9914/metrics')))

    def see(self, pattern):
        try:
            wait_for(lambda: self.lines and re.search(pattern, self.lines[-1]['verdict'], re.I), pattern)
        except AssertionError:
            self.fail(f'no "{pattern}" at the end of {[line["verdict"] for line in self.lines]}')

    def assert_only(self, *states):
        self.assertEqual([line['verdict'] for line in self.lines if line['state'] not in states], [])


class Scenes(Stage):
    def guide(self, *words):
        self.journal = self.desktop.home / f'{self.kubelet.space}-{words[0]}.journal'
        return Guide(self, *words, '--soak', '1s', '--journal', self.journal)

    def upgrade_with_job_server(self):
        guide = self.guide('upgrade-with-downtime', '--to', NEW)
        guide.walk(r'\] Set the version')
        self.assertEqual(self.kubelet.job_server_tags(), [])
        guide.walk()
        self.assertEqual((guide.process.wait(), self.kubelet.job_server_tags()), (0, [NEW]))
        return ' '.join(guide.text.split())

    def test_from_a_context_to_the_board(self):
        self.open()
        shutil.rmtree(self.desktop.home / '.config', ignore_errors=True)
        begun = time.monotonic()
        window = Window(self.desktop, '--demo')
        self.addCleanup(window.kill)
        window.see('nodes')
        window.press('ctrl+n', 'Board')
        window.press('alt+u', 'New cluster')
        window.press('alt+f', 'on Kubernetes')
        window.see(f'reads the namespace {self.kubelet.space} at https://127.0.0.1:6443', within='dialog')
        self.desktop.press('alt+t')
        window.type(window.see('', 'password-text', 'dialog'), self.token)
        self.desktop.press('alt+s')
        window.see('^chat, Production')
        window.see('3 nodes.* healthy')
        print(f'{time.monotonic() - begun:.0f} s', end=' ', flush=True)
        self.kubelet.change('missing')
        window.see('cannot be pulled')

    def test_a_refused_password_is_not_sent_again_when_a_pod_is_replaced(self):
        self.open()
        asked, pem = [], self.desktop.home / 'integrator.pem'

        class Integrator(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                self.send_error(401 if 'Authorization' in self.headers else 404)

            def log_message(self, *_):
                pass

            def log_request(self, *_):
                asked.append(self.path)
        self.shell(f'openssl req -x509 -newkey ed25519 -nodes -subj /CN=mi -addext subjectAltName=IP:127.0.0.1 '
                   f'-keyout {pem}.key -out {pem} 2>&1')
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(pem, f'{pem}.key')
        server = self.enterContext(http.server.ThreadingHTTPServer(('127.0.0.1', 9164), Integrator))
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        spawn(server.serve_forever)
        self.addCleanup(server.shutdown)
        self.cluster['nodes'] = [{'name': 'mi', 'product': 'wso2-mi', 'url': 'https://127.0.0.1:9164',
                                  'tls': {'caFile': str(pem)},
                                  'login': {'user': 'admin', 'password': self.cluster['token']}}]
        self.configure()
        self.rollcall('trust', '--json')
        self.watch('--metrics', '127.0.0.1:9914', until='mi')

        def logins_once_settled():
            wait_for(lambda: len(self.kubelet.running) == 3 and self.shown() == set(self.kubelet.running), 'the pods')
            enough = len(asked) + 5
            wait_for(lambda: len(asked) >= enough and '/management/login' in asked, 'more rounds')
            return asked.count('/management/login')
        before, gone = logins_once_settled(), next(iter(self.kubelet.running))
        self.plane.call('DELETE', f'{self.kubelet.pods}/{gone}')
        wait_for(lambda: gone not in self.shown(), 'the pod to go')
        self.assertEqual(logins_once_settled(), before)

    def test_an_upgrade_under_the_operator_is_no_incident(self):
        self.open(has_operator=True)
        recording = self.desktop.home / 'pods.recording'
        self.watch('--record', recording)
        old, self.kubelet.job_phase = set(self.kubelet.running), 'Running'
        guide = self.guide('upgrade', '--to', NEW)
        guide.walk('schema moves as soon as the version is set')
        guide.walk('migrating 000142')
        self.kubelet.job_phase = 'Succeeded'
        guide.walk()
        self.assertIn('The operator reports the installation as stable', guide.text)
        self.assertEqual((guide.process.wait(), old & set(self.kubelet.running)), (0, set()))
        self.see(f'3 nodes.* healthy.*{NEW}')
        self.assert_only('ok')
        self.watcher.terminate()
        self.watcher.wait()
        replayed = self.desktop.output(self.desktop.program, 'replay', recording, '--json')
        self.assertIn(self.lines[-1]['verdict'], replayed)
        self.assertNotRegex(replayed, '"state": ?"(critical|warning)"')
        self.kubelet.job_phase = 'Failed'
        Guide(self, 'rollback', self.journal).walk('The update job failed')
        self.expect('update job failed.*permission denied', 'critical')
        self.assertIn('deleted', self.follow('rollout.stuck'))
        self.plane.call('PATCH', f'{self.kubelet.resources}/chat', {'spec': {'version': NEW}})
        self.expect('3 nodes.* healthy', 'ok')

    def test_a_deployment_is_restarted_upgraded_with_downtime_and_rolled_back(self):
        self.open(2)
        self.kubelet.deploy_job_server(OLD)
        self.configure(selector='app in (chat, mattermost),!canary')
        self.rollcall('trust', '--json')
        self.watch()
        old = set(self.kubelet.running)
        restart = self.guide('restart')
        restart.walk()
        self.assertIn('Type run to run this on this computer', restart.text)
        self.assertNotIn('ssh', restart.text[restart.text.index('[1/'):])
        self.assertFalse(old & set(self.kubelet.running))
        self.upgrade_with_job_server()
        self.see(f'Both nodes.* healthy.*{NEW}')
        Guide(self, 'rollback', self.journal).walk()
        self.see(f'Both nodes.* healthy.*{OLD}')
        self.assertEqual(self.kubelet.job_server_tags(), [OLD])
        self.assert_only('ok')
        verdicts = ' '.join(line['verdict'] for line in self.lines).lower()
        self.assertIn('an upgrade is under way', verdicts)
        self.assertNotIn('kubernetes', verdicts)
        self.shell(f'kubectl -n {self.kubelet.space} label deployment chat kustomize.toolkit.fluxcd.io/name=apps')
        guide = self.guide('upgrade', '--to', NEW)
        guide.walk(f'Flux would revert.*\\s+.*edition:{NEW}')
        self.assertNotIn('set image', guide.text)

    def test_a_bad_version_is_held_paused_and_rolled_back(self):
        self.open(2, options=('--fault', 'new-version-breaks-uploads'))
        self.kubelet.change(OLD, minReadySeconds=500)
        guide = self.guide('upgrade', '--to', NEW)
        guide.walk('On hold. Uploads fail on chat-')
        self.expect('upgrade is on hold', 'warning')
        guide.type('halt')
        guide.walk('Have you fixed the cause')
        self.assertTrue(self.plane.call('GET', f'{self.kubelet.deployments}/chat')['spec']['paused'])
        self.kubelet.change(NEW, minReadySeconds=0)
        guide.type('rollback')
        guide.see('aborted')
        guide.walk()
        self.expect(f'Both nodes.* healthy.*{OLD}', 'ok')

    def test_an_operator_with_a_job_server_that_never_reports_stable(self):
        self.open(2, has_operator=True)
        self.kubelet.finds_ingress = False
        self.kubelet.deploy_job_server(OLD)
        wait_for(lambda: self.kubelet.job_server_tags() and 'reconciling' in str(
            self.plane.call('GET', f'{self.kubelet.resources}/chat')['status']), 'the operator')
        self.assertIn('judges by the Deployment and its pods alone', self.upgrade_with_job_server())

    def test_a_stateful_set_is_found_again_without_pods(self):
        self.open(2, is_stateful=True)
        dumps = json.loads(self.rollcall('goroutines', '--json'))['nodes']
        self.assertEqual([(dump['partial'], 'commands.runServer' in str(dump)) for dump in dumps], [(False, True)] * 2)
        guide = self.guide('upgrade-with-downtime', '--to', NEW)
        guide.walk(r'\] Set the version')
        guide.process.kill()
        guide.process.wait()
        Guide(self, '--resume', self.journal).walk()
        self.expect(f'Both nodes.* healthy.*{NEW}', 'ok')

    def test_faults_are_named_with_their_reasons(self):
        self.open()
        self.use_role()
        self.kubelet.tell('fault database-unhealthy:node1')
        self.expect('database', 'critical')
        self.assertNotRegex(json.dumps(self.report), 'systemctl|journalctl')
        self.follow('component.failed')
        self.kubelet.tell('mend')
        self.admin('expose deployment chat --port 8065')
        self.admin('create ingress chat --rule /=chat:8065')
        self.plane.call('POST', f'apis/discovery.k8s.io/v1/namespaces/{self.kubelet.space}/endpointslices', {
            'metadata': {'name': 'chat', 'labels': {'kubernetes.io/service-name': 'chat'}}, 'addressType': 'IPv4',
            'endpoints': [{'addresses': ['10.244.0.9']}], 'ports': [{'port': 8065}]})
        self.kubelet.tell('fault proxy-flaky')
        self.expect('proxy.*50[23]', 'critical')
        self.assertRegex(self.follow('proxy.error'), '(?s)Selector: +app=mattermost.*Endpoints: +10.244.0.9.*Rules:')
        self.kubelet.tell('mend')
        killed = {'name': 'mattermost', 'ready': True, 'restartCount': 1,
                  'lastState': {'terminated': {'reason': 'OOMKilled', 'exitCode': 137, 'finishedAt': now()}}}
        self.plane.call('PATCH', f'{self.kubelet.pods}/{min(self.kubelet.running)}/status',
                        {'status': {'containerStatuses': [killed]}})
        self.expect('lack of memory', 'warning')
        killed['lastState']['terminated']['finishedAt'] = LONG_AGO
        self.set_status(min(self.kubelet.running), conditions=[{'type': 'Ready', 'status': 'False'}],
                        containerStatuses=[killed | {'ready': False, 'restartCount': 3, 'state': {'running': {}}}])
        self.expect('sends no users', 'critical')
        self.assertNotRegex(self.said, 'memory|crash')
        self.admin(f'delete pod {min(self.kubelet.running)}')
        self.kubelet.change('missing', progressDeadlineSeconds=2)
        self.expect('(?s)edition:missing cannot be pulled.*manifest unknown.*progress deadline', 'critical')
        self.assertIn('ErrImagePull', self.follow('pod.failing') + self.follow('rollout.stuck'))
        self.assertRegex(str(self.report['problems']), 'Kubernetes (has no )?warning about')
        self.kubelet.change('greedy')
        self.expect('lack of memory', 'critical')
        self.assertIn('LIMIT', self.follow('pod.failing'))
        self.kubelet.change('crashes')
        self.expect('crash loop, with exit status 1.*password', 'critical', '--logs')
        self.assertIn('password authentication failed', self.follow('pod.failing'))

        self.rollcall('bundle', '-o', path := self.desktop.home / 'pods.zip')
        with zipfile.ZipFile(path) as bundle:
            files = {name: bundle.read(name).decode(errors='replace') for name in bundle.namelist()}
        for end, text in {'pod-previous.log': 'authentication failed', 'pod.log': 'is listening in',
                          'kubernetes/events.json': 'Scaled up', 'kubernetes/status.json': 'PLAIN'}.items():
            self.assertIn(text, ''.join(files[name] for name in files if name.endswith(end)), list(files))
        self.assertEqual([name for name, text in files.items() if PASSWORD in text or self.token in text], [])

    def test_the_way_in_is_never_taken_for_the_nodes(self):
        self.open(options=['--canary'])
        self.expect('kubectl is not installed', 'unknown', PATH='/nowhere')
        self.configure(context='other')
        self.expect('there is no context other in .*plane/config', 'unknown')
        self.assertIn('no context other', self.shell(f'{self.desktop.program} trust --json {self.file} 2>&1'))
        self.assertIn('no pod was found', self.shell(f'! {self.desktop.program} logs {self.file} 2>&1'))
        self.configure(selector='app=typo')
        self.expect('nobody has agreed', 'unknown')
        self.expect('no pod in the namespace .* matches app=typo', 'critical', '--trust')
        self.assertIn('app=mattermost', self.follow('pod.missing'))
        self.configure()
        self.plane.log_in('admin', 'https://127.0.0.1:6444')
        self.expect('nobody has agreed', 'unknown')
        self.plane.log_in('expired')
        self.expect('login has expired', 'unknown')
        self.plane.log_in('viewer')
        self.expect('lacks a right.*cannot list resource', 'unknown')
        self.follow('kubernetes.access')
        for without, pattern, state in (('^$', '3 nodes.* healthy', 'ok'), (', pods/proxy', '3 nodes.* healthy', 'ok'),
                                        ('pods/p', 'lacks the right', 'unknown')):
            self.use_role(without)
            self.expect(pattern, state)

    def test_a_bastion_and_a_network_policy_are_no_fault_of_the_pods(self):
        self.open(2, options=['--canary'], timeout='5s')
        proxy = self.enterContext(socket.create_server(('127.0.0.1', 0)))
        spawn(bastion, proxy)
        self.plane.log_in('admin', 'https://127.0.0.1:6444', f'http://127.0.0.1:{proxy.getsockname()[1]}')
        self.expect('ignores proxy-url', 'unknown', '--trust')
        del self.cluster['canary']
        self.configure()
        self.expect('WebSockets are not checked.*proxy-url', 'ok', '--trust')
        with socket.create_server(('127.0.0.1', 6444)):  # silent, like a firewall
            self.expect('WebSockets are not checked.*proxy-url', 'ok', '--trust')
        self.kubelet.reject_api_server()
        self.use_role()
        self.expect('Both nodes.* healthy', 'ok')
        self.use_role('portf')
        self.expect('cannot connect to a ready pod.*pods/portforward', 'unknown')
        self.use_role()
        self.kubelet.tell('stop node1')
        self.expect('down: connection refused', 'critical')

    def test_a_missing_right_costs_one_part_and_other_containers_are_named(self):
        self.open(2, has_operator=True, interval='1s')
        self.use_role(', mattermosts')
        self.expect('(?s)Both nodes.* healthy.*lacks a right.*mattermosts', 'ok')

        def denials():
            return re.findall('authorization_attempts_total{.*no-opinion.*', self.admin('get --raw /metrics'))
        self.watch()
        before, self.kubelet.job_phase = denials(), 'Running'
        template = self.kubelet.template(OLD, {'app': JOB}, restartPolicy='Never')
        template['spec']['containers'].append({'name': 'sql-proxy', 'image': 'proxy'})
        self.plane.call('POST', self.kubelet.jobs, {'metadata': {'name': JOB}, 'spec': {'template': template}})
        pods = wait_for(lambda: self.plane.call('GET', f'{self.kubelet.pods}?labelSelector=job-name')['items'], 'a pod')

        def end_job(status):
            self.set_status(pods[0]['metadata']['name'], containerStatuses=[
                {'name': 'mattermost', 'state': {'terminated': {'exitCode': status}}},
                {'name': 'sql-proxy', 'state': {'running': {}}}])
        end_job(0)
        self.see('sidecars keep')
        self.assertEqual(denials(), [before[0]])
        self.watcher.kill()
        self.use_role()
        self.expect('sidecars keep.*sql-proxy', 'critical')
        self.assertIn('sql-proxy', self.follow('rollout.stuck'))
        end_job(1)
        self.expect('update job failed.*permission denied', 'critical')
        self.assertIn('migrating', self.shell(self.report['problems'][0]['advice'][0]['command'].partition('>')[0]))

        self.kubelet.free.clear()
        pod = self.kubelet.template(OLD, {'app': 'mattermost'}, initContainers=[{'name': INIT, 'image': 'postgres'}])
        pod['metadata']['name'] = 'waiting'
        self.plane.call('POST', self.kubelet.pods, pod)
        # As after a restart of its machine, so that it does not get the five minutes of a new pod.
        self.set_status('waiting', initContainerStatuses=[{'name': INIT, 'state': {'running': {}}}],
                        containerStatuses=[{'name': 'mattermost', 'restartCount': 1}])
        self.expect(f'init container {INIT} of waiting has not finished', 'critical')
        self.assertIn('no response', self.follow('pod.failing'))
        self.assertIn('no response', self.rollcall('logs', '--node', 'waiting'))

    def test_new_pods_are_followed_and_hide_no_split(self):
        self.open(is_stateful=True)
        logs = self.desktop.start(self.desktop.program, 'logs', self.file, '--follow', stdout=subprocess.PIPE)
        self.addCleanup(logs.kill)
        entries = []
        spawn(lambda: [entries.append(line) for line in logs.stdout])
        wait_for(lambda: entries, 'the first entries')
        for name in list(self.kubelet.running):
            self.set_status(name, conditions=[{'type': 'Ready', 'status': 'True', 'lastTransitionTime': LONG_AGO}])
        del self.kubelet.free[1:]  # the fifth pod keeps starting, so there is no sixth
        self.admin('scale statefulset chat --replicas 6')
        self.expect('chat-4', 'ok')
        self.watch(until='chat-4')
        self.kubelet.tell('fault gossip-alone:node1')

        def is_told_despite_churn():
            self.admin('delete pod chat-4 --ignore-not-found')
            return any(each['code'] == 'cluster.split' for each in self.lines[-1]['problems'])
        wait_for(is_told_despite_churn, 'the split')
        wait_for(lambda: 'listening in chat-3' in ''.join(entries), 'the log of the new pod')

    def test_z_the_api_server_and_kubectl_end_and_return(self):
        self.desktop.environment.update(ROLLCALL_OTHER='1', CHAT_PASSWORD=PASSWORD, AWS_PROFILE='mine')
        self.open(gossip={'key': {'env': 'CHAT_PASSWORD'}}, timeout='5s')
        self.watch()
        kubectl = Path('/proc', self.shell(f'pgrep -x -P {self.watcher.pid} kubectl').strip())
        self.assertEqual(re.findall('ROLLCALL_|CHAT_|AWS_', (kubectl / 'environ').read_text()), ['AWS_'])
        path = re.search('--unix-socket=([^\0]*)', (kubectl / 'cmdline').read_text())[1]
        for method, place in (('GET', f'{self.kubelet.space}/secrets'), ('GET', 'default/pods'),
                              ('DELETE', f'{self.kubelet.space}/pods')):
            answer = self.shell(f'curl -s -X {method} --unix-socket {path} http://localhost/api/v1/namespaces/{place}')
            self.assertEqual(answer, 'Forbidden\n')
        self.shell(f'kill {kubectl.name}')
        for stop, start in ((signal.SIGSTOP, lambda: self.plane.api.send_signal(signal.SIGCONT)),
                            (signal.SIGKILL, self.plane.start_api)):
            self.plane.api.send_signal(stop)
            self.see('API server cannot be reached')
            start()
            self.see('3 nodes.* healthy')
        self.assert_only('ok', 'unknown')


class Figures(Stage):
    def test_fifty_pods_and_five_hundred_replacements(self):
        self.open(50, interval='15s', timeout='30s')
        self.watch('--metrics', '127.0.0.1:9914', '--record', self.desktop.home / 'figures.recording')
        delays = []
        for _ in range(50):
            gone = list(self.kubelet.running)[:10]
            for name in gone:
                self.plane.call('DELETE', f'{self.kubelet.pods}/{name}')

            def replaced():
                names = {pod['metadata']['name'] for pod in self.plane.call('GET', self.kubelet.pods)['items']}
                return len(names) == 50 and names.isdisjoint(gone) and names
            names = wait_for(replaced, 'new pods')
            begun = time.monotonic()
            wait_for(lambda: self.shown() == names, 'them to show')
            delays.append(time.monotonic() - begun)
        self.see('50 nodes.* healthy')
        peak = int(re.search(r'VmHWM:\s*(\d+)', Path(f'/proc/{self.watcher.pid}/status').read_text())[1]) * 1024e-6
        print(f'shown after {statistics.median(delays):.2f} s, at most {max(delays):.2f} s; {peak:.0f} MB', flush=True)
        self.assertLess(max(delays), 2)
        self.assertLess(peak, 150)
