import assert from 'node:assert/strict'
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { SYSTEM_CLOCK } from '../../source/basics/clock.ts'
import { MINUTE_MS, SECOND_MS } from '../../source/basics/time-units.ts'
import { openEngines } from '../../source/connections/engines.ts'
import { createNodePerformer } from '../../source/dashboard/runtime/perform-nodes.ts'
import { NO_TERMINAL } from '../../source/dashboard/runtime/terminal-port.ts'
import { findProgram } from '../../source/engine/run-program.ts'
import { BOOT_ID_FILE } from '../../source/operations/maintenance/node-work.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { needsLinux } from '../helpers/process/needs-linux.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { putSshOnPath, SSH_ENDPOINT } from '../helpers/servers/fake-ssh.ts'
import { enginesAt } from '../helpers/start-dashboard.ts'

const ID = `node${process.pid}`
const options = needsLinux('setsid and /proc, which commands on nodes use')

/** An ssh that runs its command in a folder of this machine, with its own `docker` and `sudo`. */
function openMachine(t, { hosts = [SSH_ENDPOINT], rules = [], node = {} } = {}) {
  const folder = temporaryFolder(t)
  const write = (name, script) => writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  write('docker', `echo ${ID}:active`)
  write('sudo', 'exit 1')
  write('login', 'echo Welcome')
  const ssh = putSshOnPath(t, `cd ${folder}; . ./login; for last; do :; done; PATH=${folder}:$PATH exec sh -c "$last"`)
  const engines = openEngines(enginesAt(hosts))
  const performer = createNodePerformer(engines, NO_TERMINAL, { rules, environment: {} }, { clock: SYSTEM_CLOCK })
  atEnd(t, engines.close)
  atEnd(t, performer.close)
  const address = { id: ID, name: 'w1', hostname: 'w1.test', address: '192.0.2.77', isSelf: false, ...node }
  const events = []
  const perform = async (effect, host = 0) => {
    const target = { host, node: address, isSimulated: false, controlSocket: null }
    await performer.perform({ ...effect, requestId: 1, target }, event => events.push(event))
    return events.at(-1)
  }
  return {
    folder,
    write,
    ssh,
    events,
    perform,
    read: async (work = {}, host = 0) =>
      (
        await perform(
          { kind: 'read-machine', isAccessCheck: true, work: { condition: '', command: 'a', reboot: null, ...work } },
          host,
        )
      ).status,
    run: (text, limitMs = MINUTE_MS) =>
      perform({ kind: 'run-on-machine', command: { stage: 'command', text, limitMs } }),
  }
}

const withBootId = bootIdCommand => ({ reboot: { command: 'true', bootIdCommand } })

test('a command reaches the shell as typed, and reports both streams and its exit code', options, async t => {
  const { read, run } = openMachine(t)
  await read()
  const { lines, attempt } = await run(
    `cat; echo "it's" $SWARMTOP_NODE_ID\nprintf '5%%\\r90%%\\ra\\r\\r\\nb' >&2; exit 255`,
  )
  assert.deepEqual([lines, attempt], [[`it's ${ID}`, 'a', 'b'], { kind: 'exited', exitCode: 255 }])
  assert.equal((await run('echo "')).attempt.exitCode, 126)
  const long = (await run('seq 200000')).lines
  assert.deepEqual([long.length, long.at(-1)], [1000, '200000'])
})

for (const maker of ['GNU', 'BusyBox']) {
  const skip = options.skip || (maker === 'BusyBox' && findProgram('busybox', process.env) === null)
  test(`the time limit stops all processes of a command, with the timeout of ${maker}`, { skip }, async t => {
    const { read, run, write, folder } = openMachine(t)
    if (maker === 'BusyBox') write('timeout', 'exec busybox timeout "$@"')
    write('upgrade', "trap ': > stopped; exit' TERM; : > begun; sleep 600 & wait")
    await read()
    assert.deepEqual((await run('upgrade && true', 2 * SECOND_MS)).attempt, { kind: 'timed-out' })
    // On a stalled machine, the limit can come before the script has set its trap.
    assert.ok(existsSync(join(folder, 'stopped')) || !existsSync(join(folder, 'begun')))
  })
}

test('a daemon that keeps the output open does not keep the command running', options, async t => {
  const { read, run, folder } = openMachine(t)
  await read()
  assert.equal((await run(`setsid sh -c 'while [ -d ${folder} ]; do sleep 0.1; done' &`)).attempt.exitCode, 0)
  await waitFor('a free node', async () => !(await read()).isBusy)
})

test('a node is busy while a process in the session of its command lives', options, async t => {
  const { read, run, write, folder } = openMachine(t)
  // Like a child of sudo, the loop has another process group and no variable of swarmtop.
  write('upgrade', `env -i timeout 600 sh -c 'while [ -d ${folder} -a ! -e release ]; do sleep 0.1; done' &`)
  await read()
  assert.equal((await run('upgrade')).attempt.exitCode, 0)
  await waitFor('the session', async () => /^\d+$/.test((await read()).sessionId))
  assert.equal((await read()).isBusy, true)
  write('release', '')
  await waitFor('a free node', async () => !(await read()).isBusy)
})

/** Leaves only the programs that a status needs on the PATH. The tests with it run no command. */
function hidePackageManagers({ folder, write }) {
  mkdirSync(join(folder, 'bin'))
  for (const name of 'sh id setsid timeout true grep cat tr sed sort tail'.split(' '))
    symlinkSync(findProgram(name, process.env), join(folder, 'bin', name))
  write('login', `PATH=${folder}/bin`)
}

test('a built-in command is refused on a system with neither apt nor dnf', options, async t => {
  const machine = openMachine(t)
  const { read, write } = machine
  hidePackageManagers(machine)
  assert.match((await read({ command: '@upgrade' })).advice.text, /^w1 has neither apt nor dnf: replace @upgrade/)
  assert.match((await read({ condition: '@reboot-due' })).advice.text, /replace @reboot-due/)
  assert.equal((await read()).kind, 'reached')
  for (const [program, packageManager] of [
    ['dnf', 'dnf'],
    ['apt-get', 'apt'],
  ]) {
    write(program, 'exit 1')
    assert.equal((await read({ command: '@upgrade' })).packageManager, packageManager)
  }
})

test('the status has the versions, and says if a reboot is known to be due', {
  skip: options.skip || existsSync('/var/run/reboot-required'),
}, async t => {
  const machine = openMachine(t)
  const { write, perform } = machine
  const readSystem = async () =>
    (await perform({ kind: 'read-machine', isAccessCheck: false, work: { reboot: null } })).status.system
  hidePackageManagers(machine)
  write('docker', `echo ${ID}:active:28.5.2`)
  write('uname', 'echo 6.1.0-9-amd64')
  assert.deepEqual(await readSystem(), { kernel: '6.1.0-9-amd64', engine: '28.5.2', isRebootDue: false })
  for (const [program, output, isRebootDue] of [
    ['ls', '/boot/vmlinuz-6.1.0-10-amd64', true],
    ['ls', '/boot/vmlinuz-6.1.0-8-amd64', false],
    ['ls', '/boot/vmlinuz-6.1.0-9-cloud-amd64', false],
    ['dnf', 'No such command: needs-restarting', false],
    ['dnf', 'Reboot is required to fully utilize these updates.', true],
  ]) {
    write(program, `echo ${output}`)
    assert.equal((await readSystem()).isRebootDue, isRebootDue, output)
  }
})

test('a command survives the loss of its connection, and is found while it runs', options, async t => {
  const { read, run, write, folder, events, ssh } = openMachine(t)
  await read()
  const running = run('echo begun; until [ -e release ]; do sleep 0.05; done; seq 100000 && touch ended')
  await waitFor('output', () => events.at(-1).lines?.[0] === 'begun')
  ssh.started.at(-1).kill('SIGKILL')
  assert.deepEqual((await running).attempt, { kind: 'lost' })
  assert.equal((await read()).isBusy, true)
  const later = openMachine(t)
  later.write('docker', 'echo Cannot connect to the Docker daemon >&2; exit 1')
  assert.equal((await later.read()).isBusy, true)
  write('release', '')
  await waitFor('the end', async () => !(await read()).isBusy)
  assert.ok(existsSync(join(folder, 'ended')))
})

test('nothing runs until the engine has confirmed the node, which may then lose its engine', options, async t => {
  const { read, run, write } = openMachine(t)
  const stopped = 'echo Cannot connect to the Docker daemon >&2; exit 1'
  for (const [docker, text] of [
    ['echo other:active', /is not the engine of w1/],
    ['echo :locked', /is locked/],
    [stopped, /Docker does not run on w1/],
  ]) {
    write('docker', docker)
    assert.match((await read()).advice.text, text)
    assert.equal((await run('true')).attempt.kind, 'unreached')
  }
  write('docker', `echo ${ID}:active`)
  assert.equal((await read()).engine, 'active')
  write('docker', stopped)
  assert.equal((await read()).engine, 'absent')
  assert.deepEqual((await run('echo ran')).lines, ['ran'])
  write('docker', 'echo other:active')
  assert.deepEqual((await run('echo ran')).lines, ['Not run: this is another node'])
})

test('sudo and the boot ID are tried if the work needs them', options, async t => {
  const { read, write } = openMachine(t)
  assert.equal((await read()).sudo, 'untested')
  assert.equal((await read({ command: 'sudo a' })).sudo, 'fails')
  write('sudo', '[ "$*" = "-n true" ]')
  assert.equal((await read({ command: 'sudo a' })).sudo, 'works')
  assert.notEqual((await read(withBootId('echo 1'))).bootId, (await read(withBootId('echo 2'))).bootId)
  assert.match((await read(withBootId('echo 1; false'))).advice.text, /Can't read the boot ID of w1/)
})

test('a refused login is not repeated', options, async t => {
  const { read, write, ssh } = openMachine(t)
  write('login', 'echo "Permission denied (publickey)." >&2; exit 255')
  assert.deepEqual([(await read()).needsManualRetry, (await read()).needsManualRetry], [true, true])
  assert.equal(ssh.started.length, 1)
})

test('the route changes to another manager only if its jump host fails', options, async t => {
  const { read, write, ssh } = openMachine(t, { hosts: [SSH_ENDPOINT, { ...SSH_ENDPOINT, host: 'm2' }] })
  const findJumpHost = () => /-- (m\d)/.exec(ssh.started.at(-1).spawnargs.join(' '))[1]
  await read()
  await read({}, 1)
  assert.equal(findJumpHost(), 'm1')
  const error = 'ssh: connect to host m1 port 22: No route to host\nConnection closed by UNKNOWN'
  write('login', `case "$*" in *"-- m1"*) echo "${error}" >&2; exit 255;; esac`)
  assert.equal((await read({}, 1)).kind, 'reached')
  assert.equal(findJumpHost(), 'm2')
})

test('the unlock key is input, and no argument', options, async t => {
  const { write, perform, folder, ssh } = openMachine(t)
  write('docker', '[ "$*" = "swarm unlock" ] && cat > received; echo :locked')
  assert.equal(
    (await perform({ kind: 'read-machine', isAccessCheck: false, work: { reboot: null } })).status.engine,
    'locked',
  )
  assert.equal((await perform({ kind: 'unlock-machine', key: 'SWMKEY-1-abc' })).error, null)
  assert.equal(readFileSync(join(folder, 'received'), 'utf8'), 'SWMKEY-1-abc\n')
  assert.doesNotMatch(ssh.started.at(-1).spawnargs.join(), /SWMKEY/)
})

const self = { isSelf: true }
const rulesOf = url => [{ pattern: '*', url }]

for (const [name, machine, work, expected] of [
  ['our hostname', { node: { hostname: hostname() } }, {}, /^local$/],
  ['our kernel', {}, withBootId(`cat ${BOOT_ID_FILE}`), /^local$/],
  ['our socket', { node: self, hosts: ['/var/run/docker.sock'] }, {}, /^local$/],
  ['a tunnel and a rule', { node: self, hosts: ['/tunnel.sock'], rules: rulesOf('ssh://{address}') }, {}, /^reached$/],
  ['a rule without ssh', { rules: rulesOf('unix:///w1.sock') }, {}, /Commands need ssh/],
  ['the connection, but no access', { node: self, rules: rulesOf('off') }, {}, /Access to w1 is off/],
]) {
  test(`a node with ${name}`, options, async t => {
    const status = await openMachine(t, machine).read(work)
    assert.match(status.advice?.text ?? status.kind, expected)
  })
}
