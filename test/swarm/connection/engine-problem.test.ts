import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type EngineProblem, explainEngineProblem } from '../../../source/swarm/connection/engine-problem.ts'
import { hasLostMaster } from '../../../source/swarm/connection/explain-ssh.ts'

const sentences: readonly (readonly [EngineProblem, string])[] = [
  [
    { kind: 'hanging', node: 'm1', paths: ['/nodes', '/services', '/tasks'], forMs: 30_000 },
    'm1 has not answered /nodes, /services and /tasks for 30 seconds, although the swarm has a leader; restart that engine, or use another manager with --host',
  ],
  [
    { kind: 'no-socket', path: '/var/run/docker.sock' },
    'There is no Docker socket at /var/run/docker.sock; start Docker, or choose another engine with --host or --context',
  ],
  [
    { kind: 'permission-denied', path: '/var/run/docker.sock', group: 'docker' },
    'Permission denied: /var/run/docker.sock; use sudo, or run sudo usermod -aG docker $USER and log in again (members of "docker" control this whole machine)',
  ],
  [
    { kind: 'permission-denied', path: '/x.sock', group: 'root' },
    'Permission denied: /x.sock; use sudo, or ask its owner for access',
  ],
  [
    { kind: 'permission-denied', path: '/x.sock', group: '' },
    'Permission denied: /x.sock; use sudo, or ask its owner for access',
  ],
  [
    { kind: 'refused', address: '10.0.0.1:2375' },
    'Connection refused: 10.0.0.1:2375; start the engine there, or choose another one with --host',
  ],
  [
    { kind: 'unreachable', address: '10.0.0.1:2375', detail: 'connect EHOSTUNREACH' },
    "Can't reach 10.0.0.1:2375 (connect EHOSTUNREACH); check the address, the network and the firewall",
  ],
  [
    { kind: 'unreachable', address: 'unix:///a.sock', detail: 'waited 4 s' },
    "The engine at unix:///a.sock doesn't answer (waited 4 s); check if it hangs or if this machine is overloaded",
  ],
  [{ kind: 'host-not-found', host: 'm1' }, "Can't find the host m1; check the spelling, or use its IP address"],
  [
    { kind: 'proxy', proxy: 'proxy:3128', address: 'm1:2376', reason: 'connection refused' },
    "Can't reach m1:2376 through the proxy proxy:3128 (connection refused); correct HTTP_PROXY or HTTPS_PROXY, or add this host to NO_PROXY",
  ],
  [
    { kind: 'tls', side: 'we-refused', address: 'm1:2376', detail: 'certificate has expired' },
    'The certificate of m1:2376 has expired (certificate has expired); renew it there',
  ],
  [
    { kind: 'tls', side: 'we-refused', address: 'm1:2376', detail: 'self-signed certificate' },
    'The certificate of m1:2376 is not trusted (self-signed certificate); if this is the right engine, use its CA as ca.pem',
  ],
  [
    { kind: 'tls', side: 'they-refused', address: 'm1:2376', detail: 'alert bad certificate' },
    'm1:2376 rejected your client certificate (alert bad certificate); use a cert.pem and key.pem signed by its CA',
  ],
  [
    { kind: 'tls', side: 'not-tls', address: 'm1:2375', detail: '' },
    "m1:2375 doesn't use TLS, but you asked for it; connect to its TLS port, often 2376",
  ],
  [
    { kind: 'tls', side: 'tls-wanted', address: 'm1:2376', detail: '' },
    'm1:2376 only accepts TLS; set DOCKER_TLS_VERIFY=1 and DOCKER_CERT_PATH, or use a context with certificates',
  ],
  [
    { kind: 'unreachable', address: 'ssh://m1', detail: 'waited 90 s' },
    "ssh://m1 doesn't answer (waited 90 s); connect with ssh in a shell to see what it waits for",
  ],
  [
    {
      kind: 'shell-output',
      target: 'root@m1',
      text: 'Please login as the user "ubuntu" rather than the user "root".',
    },
    'root@m1 refuses this user; log in as ubuntu, as in ssh://ubuntu@HOST',
  ],
  [
    { kind: 'shell-output', target: 'ops@m1', text: 'Agent pid 4711' },
    'The login shell of ops@m1 prints text before the engine\'s answer: "Agent pid 4711"; print it only in interactive shells, see .bashrc and .profile there',
  ],
  [
    { kind: 'shell-output', target: 'm1', text: `Welcome to m1!\n\n${'Please read the rules. '.repeat(9)}` },
    'The login shell of m1 prints text before the engine\'s answer: "Welcome to m1! Please read the rules. Please read the rules.…"; print it only in interactive shells, see .bashrc and .profile there',
  ],
  [
    { kind: 'not-a-swarm', node: 'm1' },
    'm1 is not in a swarm; if it was a manager, first copy /var/lib/docker/swarm and restart its engine; otherwise run docker swarm init there, or connect to a manager with --host',
  ],
  [
    { kind: 'worker', node: 'w1', managers: ['10.0.0.1', '10.0.0.2'] },
    'w1 is a worker; connect to a manager: one of 10.0.0.1, 10.0.0.2',
  ],
  [{ kind: 'worker', node: 'w1', managers: ['10.0.0.1'] }, 'w1 is a worker; connect to a manager: 10.0.0.1'],
  [{ kind: 'worker', node: '', managers: [] }, 'This engine is a worker; connect to a manager with --host'],
  [{ kind: 'locked', node: 'm1' }, 'The swarm on m1 is locked; run docker swarm unlock there'],
  [
    { kind: 'not-ready', node: 'm1', detail: 'disk full.' },
    'Swarm is not ready on m1 (disk full); try again soon, or use another manager',
  ],
  [
    { kind: 'api-version-refused', detail: 'client version 1.99 is too new. Maximum supported API version is 1.50' },
    'The engine refuses DOCKER_API_VERSION (client version 1.99 is too new. Maximum supported API version is 1.50); unset it, or set a version that the engine supports',
  ],
  [
    { kind: 'swarm-failed', node: 'm1', detail: 'disk full.' },
    'Swarm keeps failing on m1 (disk full); fix the cause, then restart that engine, or use another manager with --host',
  ],
  [
    { kind: 'swarm-failed', node: 'm1', detail: 'certificate not valid before Sat, 01 Jan 2028' },
    'Swarm keeps failing on m1 (certificate not valid before Sat, 01 Jan 2028); correct the clock of that machine',
  ],
  [
    {
      kind: 'swarm-failed',
      node: 'm1',
      detail: "can't initialize raft node: irreparable WAL error: walpb: crc mismatch",
    },
    "The raft log of m1 is damaged, usually by a full disk; if docker node ls works on another manager, demote m1 there and join again; if not, don't leave: copy /var/lib/docker/swarm, and see swarmtop manual troubleshooting",
  ],
  [
    { kind: 'certificate-expired', node: 'nas', detail: 'x509: certificate has expired or is not yet valid' },
    "The swarm certificate of nas has expired and is not renewed automatically; if another manager answers, run docker swarm leave on nas and join again; if none does, don't leave: see swarmtop manual troubleshooting",
  ],
  [
    { kind: 'joining', node: 'srv5', isMember: false, managers: ['10.0.0.1:2377'] },
    "srv5 can't join a swarm until it reaches 10.0.0.1:2377; open port 2377/tcp there, or run docker swarm leave and join again",
  ],
  [
    { kind: 'joining', node: 'm1', isMember: true, managers: ['10.0.0.1:2377', '10.0.0.2:2377'] },
    "m1 can't return to its swarm until it reaches 10.0.0.1:2377 or 10.0.0.2:2377; start that manager, or open its port 2377/tcp",
  ],
  [
    { kind: 'api-too-old', found: '1.22', needed: '1.24' },
    'The engine is too old: it has API 1.22, and swarmtop needs 1.24 or later; update the engine',
  ],
  [
    { kind: 'api-version-refused', detail: 'client version 1.52 is too new.', isNegotiated: true },
    'The engine refuses the API version of this call (client version 1.52 is too new); check if a proxy in front of it removes the header Api-Version',
  ],
  [
    { kind: 'no-leader', how: 'quorum', detail: 'The swarm does not have a leader. …' },
    'The swarm has no leader; elections take up to 90 s; if it fails, start or unlock managers until more than half are up',
  ],
  [
    { kind: 'no-leader', how: 'timeout', detail: 'context deadline exceeded' },
    'The swarm had no leader in time (context deadline exceeded); elections take up to 90 s, so try again',
  ],
  [
    { kind: 'other-swarm', address: 'unix:///b.sock' },
    'unix:///b.sock belongs to another swarm; remove it from the hosts',
  ],
  [
    { kind: 'bad-answer', path: '/nodes', detail: 'a web page' },
    'The answer to /nodes is not from a Docker engine: a web page; check the address',
  ],
  [
    { kind: 'over-limit', path: '/tasks', limit: 'size', amount: 2 ** 28 },
    'The answer to /tasks is larger than 256 MiB; lower the task history limit with docker swarm update --task-history-limit 3, or check the engine, and any proxy before it',
  ],
  [
    { kind: 'over-limit', path: '/tasks', limit: 'time', amount: 600_000 },
    'The answer to /tasks did not end within 10 min; check the engine and the connection to it',
  ],
  [
    { kind: 'over-limit', path: '/info', limit: 'budget', amount: 2 ** 28 },
    'The answer to /info was dropped, because all answers together exceed 256 MiB; check the engine',
  ],
  [
    { kind: 'forbidden', path: '/secrets' },
    'A proxy in front of the engine blocks /secrets; allow it there, or do without it',
  ],
  [
    { kind: 'closed', path: '/nodes', detail: 'socket hang up' },
    'The connection closed during /nodes (socket hang up); check if the engine is still running',
  ],
  [
    { kind: 'http', status: 500, message: 'something\nnew.' },
    'The engine returned error 500: something new; check its log',
  ],
  [{ kind: 'http', status: 500, message: '' }, 'The engine returned error 500: no message; check its log'],
  [{ kind: 'configuration', text: 'As it was found' }, 'As it was found'],
]

for (const [problem, sentence] of sentences) {
  const side = 'side' in problem ? ` ${problem.side}` : ''
  test(`${problem.kind}${side}: ${sentence}`, () => assert.equal(explainEngineProblem(problem), sentence))
}

test('Each message is one line without a full stop', () => {
  for (const [, sentence] of sentences) assert.doesNotMatch(sentence, /\n|\.$/)
})

/** Output of OpenSSH and docker, and the reason with which the message must begin. */
const sshErrors: readonly {
  readonly title: string
  readonly stderr: string
  readonly exitCode?: number
  readonly reason: string
  readonly advice: RegExp
}[] = [
  {
    title: 'a key that the host rejects',
    stderr: 'Authorized access only!\r\nops@m1: Permission denied (publickey).\r\n',
    reason: 'ops@m1: Permission denied (publickey)',
    advice: /load your key with ssh-add, .* to type its passphrase, or log in first with ssh -fNM/,
  },
  {
    title: 'an identity that does not exist',
    stderr:
      'no such identity: /home/o/.ssh/prod: No such file or directory\r\nops@m1: Permission denied (publickey).\r\n',
    reason: 'no such identity: /home/o/.ssh/prod: No such file or directory',
    advice: /correct this key/,
  },
  {
    title: 'a key that others can read',
    stderr: `@@@@@@\n@         WARNING: UNPROTECTED PRIVATE KEY FILE!          @\n@@@@@@
Permissions 0644 for '/home/o/.ssh/id' are too open.\nIt is required that your private key files are NOT accessible by others.
This private key will be ignored.\nLoad key "/home/o/.ssh/id": bad permissions\nops@m1: Permission denied (publickey).\n`,
    reason: "Permissions 0644 for '/home/o/.ssh/id' are too open",
    advice: /correct this key/,
  },
  {
    title: 'more keys than the host accepts',
    stderr: `Received disconnect from 10.0.0.1 port 22:2: Too many authentication failures\r
Disconnected from 10.0.0.1 port 22\r\n`,
    reason: 'Too many authentication failures',
    advice: /IdentitiesOnly/,
  },
  {
    title: 'an unknown host key',
    stderr: `No ED25519 host key is known for m1 and you have requested strict checking.\r
Host key verification failed.\r\n`,
    reason: 'No ED25519 host key is known for m1 and you have requested strict checking',
    advice: /compare the host key/,
  },
  {
    title: 'an unknown host key, after a warning',
    stderr: 'Warning: new key.\nHost key verification failed.',
    reason: 'Host key verification failed',
    advice: /compare the host key/,
  },
  {
    title: 'a name without an address',
    stderr: 'ssh: Could not resolve hostname m1: Name or service not known\r\n',
    reason: 'ssh: Could not resolve hostname m1: Name or service not known',
    advice: /correct the name/,
  },
  {
    title: 'a port without a server',
    stderr: `Warning: Identity file /x not accessible: No such file or directory.
ssh: connect to host m1 port 22: Connection refused\r\n`,
    reason: 'ssh: connect to host m1 port 22: Connection refused',
    advice: /start the ssh server/,
  },
  {
    title: 'a machine that is off',
    stderr: 'ssh: connect to host m1 port 22: Connection timed out\r\n',
    reason: 'ssh: connect to host m1 port 22: Connection timed out',
    advice: /the machine is on/,
  },
  {
    title: 'a server that accepts the connection and then hangs',
    stderr: 'Connection timed out during banner exchange\r\nConnection to UNKNOWN port 65535 timed out\r\n',
    reason: 'Connection timed out during banner exchange',
    advice: /the machine is on/,
  },
  {
    title: 'a jump host without an address',
    stderr: `ssh: Could not resolve hostname bastion: Name or service not known\r
kex_exchange_identification: Connection closed by remote host\r\nConnection closed by UNKNOWN port 65535\r\n`,
    reason: 'ssh: Could not resolve hostname bastion: Name or service not known',
    advice: /ProxyJump/,
  },
  {
    title: 'a machine that the jump host cannot reach',
    stderr: `channel 0: open failed: connect failed: No route to host\r\nstdio forwarding failed\r
kex_exchange_identification: Connection closed by remote host\r\nConnection closed by UNKNOWN port 65535\r\n`,
    reason: 'channel 0: open failed: connect failed: No route to host',
    advice: /jump host/,
  },
  {
    title: 'a host without docker',
    stderr: 'Last login: yesterday\nbash: line 1: docker: command not found\n',
    exitCode: 127,
    reason: 'bash: line 1: docker: command not found',
    advice: /install Docker there/,
  },
  {
    title: 'a host without docker, by zsh',
    stderr: 'zsh:1: command not found: docker\n',
    exitCode: 127,
    reason: 'zsh:1: command not found: docker',
    advice: /install Docker there/,
  },
  {
    title: 'a socket that the remote user has no permission to open',
    stderr: `failed to open the raw stream connection: dial unix /var/run/docker.sock: connect: permission denied\n`,
    exitCode: 1,
    reason: 'failed to open the raw stream connection: dial unix /var/run/docker.sock: connect: permission denied',
    advice: /group "docker"/,
  },
  {
    title: 'a host where Docker is stopped',
    stderr: `failed to open the raw stream connection: dial unix /var/run/docker.sock: connect: no such file or directory\n`,
    exitCode: 1,
    reason:
      'failed to open the raw stream connection: dial unix /var/run/docker.sock: connect: no such file or directory',
    advice: /start Docker there/,
  },
  {
    title: 'an unknown error of ssh',
    stderr: 'one\ntwo.\r\nConnection closed by 10.0.0.1 port 22\r\n',
    reason: 'two',
    advice: /connects in a shell$/,
  },
  {
    title: 'an unknown error of the host',
    stderr: 'out of memory',
    exitCode: 1,
    reason: 'out of memory',
    advice: /can run docker there$/,
  },
]

const explain = (stderr: string, exitCode: number | null = 255) =>
  explainEngineProblem({ kind: 'ssh', target: 'ops@m1', stderr, exitCode })

for (const { title, stderr, exitCode, reason, advice } of sshErrors) {
  test(`ssh: ${title}`, () => {
    for (const noisy of [stderr, `debug1: Reading configuration data\n${stderr}\ndebug1: Exit status 255\n`]) {
      const sentence = explain(noisy, exitCode)
      assert.ok(sentence.startsWith(`ssh to ops@m1 failed: ${reason}; `), sentence)
      assert.match(sentence, advice)
      assert.doesNotMatch(sentence, /\n|\.$/)
    }
  })
}

for (const [methods, needs, advice] of [
  ['publickey,password', undefined, /^load your key with ssh-add, run .* to type a password, or .* ControlPath/],
  ['keyboard-interactive', undefined, /^run .* to type a password or code, or .* ControlPath/],
  ['gssapi-with-mic', undefined, /^check that ssh connects/],
  ['publickey,password', 'terminal', /^the server asks for a password$/],
  ['publickey,password', 'key', /^other managers need a key/],
]) {
  test(`ssh: a server that offers ${methods}, for a login that needs ${needs ?? 'nothing'}`, () => {
    const stderr = `ops@m1: Permission denied (${methods}).`
    assert.match(
      explainEngineProblem({ kind: 'ssh', target: 'ops@m1', stderr, exitCode: 255, needs }).split('; ')[1],
      advice,
    )
  })
}

test('ssh: a changed host key, without advice that would accept it', () => {
  const changed = `@@@@\n@    WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!     @\n@@@@\nIT IS POSSIBLE THAT SOMEONE IS DOING SOMETHING NASTY!
Host key for m1 has changed and you have requested strict checking.\nHost key verification failed.\n`
  assert.equal(
    explain(changed),
    'The ssh host key of ops@m1 has changed: the machine was reinstalled, or someone intercepts the connection; find out which before you connect',
  )
  assert.equal(
    explain('@       WARNING: REVOKED HOST KEY DETECTED!               @\nHost key verification failed.\n'),
    'The ssh host key of ops@m1 is revoked, so another machine may pretend to be this one; ask who revoked it before you connect',
  )
})

test('ssh: an exit code without output', () => {
  assert.equal(explain('', 1), 'ssh to ops@m1 failed with exit code 1; check that this user can run docker there')
  assert.equal(explain('', 143), 'ssh to ops@m1 failed with exit code 143; check that this user can run docker there')
})

test('ssh: ssh is not installed', () => {
  assert.equal(
    explain('spawn ssh ENOENT', null),
    "Can't run ssh to connect to ops@m1 (spawn ssh ENOENT); check that ssh is installed and in your PATH",
  )
})

const OLD_SERVER_WARNING = [
  '** WARNING: connection is not using a post-quantum key exchange algorithm.',
  '** This session may be vulnerable to "store now, decrypt later" attacks.',
  '** The server may need to be upgraded. See https://openssh.com/pq.html',
]

for (const [title, lines] of [
  ['the warning about an older server', OLD_SERVER_WARNING],
  ['a session without its master', ['mux_client_request_session: read from master failed: Broken pipe']],
  ['a master that does not greet', ['muxclient: master hello exchange failed']],
  ['a stale socket', ['Control socket connect(/tmp/swarmtop-x/ssh): Connection refused']],
]) {
  test(`${title} is never the reason of an ssh error`, () => {
    for (const [stderr, more] of [
      [[], { isLost: true }],
      [['Connection reset by 10.0.0.1 port 22'], { isLost: true }],
      [['Connection closed by 10.0.0.1 port 22'], {}],
      [[], { exitCode: 1 }],
    ]) {
      const explain = all =>
        explainEngineProblem({ kind: 'ssh', target: 'm1', exitCode: 255, ...more, stderr: all.join('\r\n') })
      assert.equal(explain([...stderr, ...lines]), explain(stderr))
    }
  })
}

for (const closed of [
  'kex_exchange_identification: Connection closed by remote host\r\nConnection closed by UNKNOWN port 65535',
  'banner exchange: Connection to UNKNOWN port 65535: Broken pipe',
]) {
  test(`a lost master is recognised from ${closed.split(':')[0]}, unless ssh has another reason`, () => {
    for (const [before, mayLogIn, expected] of [
      ['', false, true],
      ['', true, false],
      ['muxclient: master hello exchange failed', true, true],
      ['mux_client_request_session: session request failed: Session open refused by peer', false, false],
    ])
      assert.equal(hasLostMaster(`${before}\r\n${closed}`, mayLogIn), expected, before)
  })
}

const LISTEN = 'manager stopped: failed to listen on remote API address: listen tcp'

for (const [detail, step] of [
  [`${LISTEN} 192.0.2.1:2377: bind: cannot assign requested address`, /lacks the address 192.0.2.1: .*VPN.*ip address/],
  [`${LISTEN} [2001:db8::1]:2377: bind: cannot assign requested address`, /lacks the address 2001:db8::1: /],
  [`${LISTEN} 0.0.0.0:2378: bind: address already in use`, /stop the program .*ss -ltnp sport = :2378/],
  [`${LISTEN} :443: bind: permission denied`, /allow dockerd the port 443/],
  ['could not find local IP address: dial udp 192.0.2.2:2377: connect: network is unreachable', /ip route/],
  ['failed to listen on control API address: listen unix control.sock: bind: no space left on device', /df -h/],
  ['failed to listen on control API address: listen unix control.sock: bind: invalid argument', /create that socket/],
])
  test(`a manager that can't listen has a next step: ${detail}`, () => {
    const text = explainEngineProblem({ kind: 'swarm-failed', node: 'm1', detail })
    assert.match(text, step)
    assert.match(text, /, then restart that engine/)
  })
