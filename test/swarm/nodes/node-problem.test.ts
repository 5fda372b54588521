import assert from 'node:assert/strict'
import { test } from 'node:test'
import { explainNodeProblem } from '../../../source/swarm/nodes/node-problem.ts'

const commandLine = { login: ['-J', 'ops@m1', 'ops@10.0.0.4'], docker: [] }

const explainSsh = (stderr: string) =>
  explainNodeProblem('w1', {
    kind: 'engine',
    commandLine,
    problem: { kind: 'ssh', target: 'ops@10.0.0.4', exitCode: 255, stderr },
  })

test('each failure of ssh has its reason, and a command that helps', () => {
  const changedKey = [
    '@    WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!     @',
    'Offending ED25519 key in /home/ops/.ssh/known_hosts:4',
    'Host key for 10.0.0.4 has changed and you have requested strict checking.',
    'Host key verification failed.',
  ].join('\r\n')
  const table = [
    [changedKey, /^The host key of w1 has changed/, 'ssh-keygen -f /home/ops/.ssh/known_hosts -R 10.0.0.4'],
    ['Host key verification failed.', /^The host key of w1 is not known/, 'ssh -J ops@m1 ops@10.0.0.4'],
    [
      'ops@10.0.0.4: Permission denied (publickey).',
      /^w1 refuses your ssh key/,
      'ssh-copy-id -o ProxyJump=ops@m1 ops@10.0.0.4',
    ],
    [
      'channel 0: open failed: connect failed: Connection refused',
      /^w1 refuses ssh connections: start sshd there, or set its port under "nodes:"/,
      'ssh -J ops@m1 ops@10.0.0.4',
    ],
    ['channel 0: open failed: connect failed: No route to host', /\(No route to host\)/, 'ssh -J ops@m1 ops@10.0.0.4'],
    [
      'Cannot connect to the Docker daemon at unix:///var/run/docker.sock.',
      /^Docker does not run on w1/,
      'ssh -t -J ops@m1 ops@10.0.0.4 sudo systemctl start docker',
    ],
    [
      'permission denied while trying to connect to the Docker daemon socket',
      /^Your user can't use Docker on w1/,
      "ssh -t -J ops@m1 ops@10.0.0.4 sudo usermod -aG docker '$USER'",
    ],
    ['something else', /^Can't read w1: .*something else/, 'ssh -J ops@m1 ops@10.0.0.4 docker version'],
  ] as const
  for (const [stderr, text, command] of table) {
    assert.match(explainSsh(stderr).text, text)
    assert.equal(explainSsh(stderr).command, command)
  }
})
