import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findSshRefusals, isCountedLogin, isRefusedLogin } from '../../../source/swarm/connection/ssh-refusal.ts'

const CHANGED = '@    WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!     @'
const REVOKED = '@       WARNING: REVOKED HOST KEY DETECTED!               @'
const UNKNOWN = 'No ED25519 host key is known for m1 and you have requested strict checking.'
const UNVERIFIED = 'Host key verification failed.'
const DENIED = 'ops@m1: Permission denied (publickey).'

/** `login`: a refused login is also counted. */
const CASES = [
  { lines: [CHANGED, UNVERIFIED], found: ['changed-host-key', 'unverified-host-key'], login: 'counted' },
  { lines: [REVOKED, UNVERIFIED], found: ['revoked-host-key', 'unverified-host-key'], login: 'counted' },
  { lines: [UNKNOWN, UNVERIFIED], found: ['unknown-host-key', 'unverified-host-key'], login: 'counted' },
  { lines: [CHANGED, DENIED], found: ['changed-host-key', 'refused-login'], login: 'refused' },
  { lines: [CHANGED, 'sh: docker: not found'], exitCode: 127, found: ['changed-host-key'] },
  { lines: ['Received disconnect: Too many authentication failures'], found: ['too-many-keys'], login: 'refused' },
  { lines: ['Authentication failed.'], found: ['aborted-login'], login: 'refused' },
  { lines: [DENIED], exitCode: 1, found: ['refused-login'] },
  { lines: ['dial unix /var/run/docker.sock: connect: permission denied'], exitCode: 1, found: ['refused-socket'] },
  { lines: ['permission denied while trying to connect to the docker API'], exitCode: 1, found: ['refused-socket'] },
  { lines: ['ssh: connect to host m1 port 22: Connection refused'], found: [] },
]

for (const { lines, exitCode = 255, found, login } of CASES) {
  test(`${lines.join(' ')} (exit code ${exitCode})`, () => {
    const failure = { stderr: lines.join('\r\n'), exitCode }
    assert.deepEqual([...findSshRefusals(failure.stderr)], found)
    assert.equal(isRefusedLogin(failure), login === 'refused')
    assert.equal(isCountedLogin(failure), login !== undefined)
  })
}
