import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { copyFileSync, writeFileSync } from 'node:fs'
import { totalmem } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { SYSTEM_CLOCK } from '../../../source/basics/clock.ts'
import { openEngines } from '../../../source/connections/engines.ts'
import { deriveManagerEndpoint } from '../../../source/connections/manager-endpoint.ts'
import { createNodeLinks } from '../../../source/connections/node-links.ts'
import { createNodePerformer } from '../../../source/dashboard/runtime/perform-nodes.ts'
import { NO_TERMINAL } from '../../../source/dashboard/runtime/terminal-port.ts'
import { requestText } from '../../../source/engine/http/request.ts'
import { prepareSshExec } from '../../../source/engine/nodes/exec.ts'
import { explainNodeProblem, listDockerWords } from '../../../source/swarm/nodes/node-problem.ts'
import { HeldClock } from '../../helpers/held-clock.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { startFakeEngine } from '../../helpers/servers/fake-engine.ts'
import { SSH_ENDPOINT } from '../../helpers/servers/fake-ssh.ts'
import { findSshServerObstacle, startSshServer } from '../../helpers/servers/ssh-server.ts'

const MANAGER = 'm1.localhost'
const NODE = { id: 'n1', name: 'w1', hostname: 'w1', address: '127.0.0.1', engineVersion: '28.2.2', isSelf: false }
const TARGET = { host: 0, node: NODE, isSimulated: false }

/** A manager and a node, each with an sshd. Only the manager's `Host` block names the key that both accept. */
async function start(t: TestContext, { onManager = [], onNode = [], inHostBlock = [], forAll = [], rules = [] } = {}) {
  const fake = await startFakeEngine(t)
  const folder = temporaryFolder(t)
  const manager = await startSshServer(
    t,
    onManager.map(line => line.replace('SOCKET', fake.endpoint.path)),
  )
  const { PATH } = process.env
  const node = await startSshServer(t, [
    ...onNode,
    `AuthorizedKeysFile ${manager.keyFile}.pub`,
    `SetEnv PATH=${folder}:/usr/bin:/bin`,
  ])
  // Keeps the manager's client.
  process.env.PATH = PATH
  const docker = `#!/bin/sh
    case $3 in
      version) ;;
      stats) ;;
      info) echo n1 2026-01-01T00:00:00Z;;
      system) exec '${dirname(node.keyFile)}/remote/docker' "$@";;
      *) shift 2; printf '<%s>' "$@";;
    esac`
  writeFileSync(join(folder, 'docker'), docker, { mode: 0o755 })
  copyFileSync(manager.keyFile, join(folder, `key of ${MANAGER}`))
  const lines = [
    `UserKnownHostsFile ${manager.knownHostsFile} ${node.knownHostsFile}`,
    'HostName 127.0.0.1',
    'PubkeyAuthentication yes',
    ...[`Host ${MANAGER}`, `Port ${manager.port}`, `IdentityFile "${folder}/key of %n"`, ...inHostBlock],
    ...['Host w1', `ProxyJump ${MANAGER}`, `IdentityFile ${manager.keyFile}`],
    ...['Host *', `Port ${node.port}`, ...forAll],
  ]
  manager.configureClient({ isHostKnown: true, hasKey: false, lines })
  const endpoint = { ...SSH_ENDPOINT, user: '', host: MANAGER, socketPath: fake.endpoint.path }
  const clock = new HeldClock()
  const engines = openEngines(
    { kind: 'engine', name: MANAGER, endpoints: [endpoint], close: async () => {} },
    { clock },
  )
  atEnd(t, engines.close)
  const openLinks = () => {
    const links = createNodeLinks(engines, { rules, environment: { DOCKER_CONFIG: '/nowhere' } }, clock)
    atEnd(t, links.close)
    return links
  }
  const reach = async (links = openLinks(), target = TARGET) => {
    const used = await links.use(target, link => link.identify(t.signal))
    return used.ok ? 'ok' : explainNodeProblem(target.node.name, used.problem).text
  }
  const access = { rules, environment: { DOCKER_CONFIG: '/nowhere' } }
  const performer = createNodePerformer(engines, NO_TERMINAL, access, { clock: SYSTEM_CLOCK })
  atEnd(t, performer.close)
  /** Resolves with the source of the node's numbers. */
  const measure = async ({ isSelf = false, tasks = [] }) => {
    const { promise, resolve } = Promise.withResolvers()
    const target = { ...TARGET, node: { ...NODE, isSelf } }
    await performer.perform(
      { kind: 'read-usage', target, tasks, capacity: { nanoCpus: 2e9, memoryBytes: totalmem() } },
      resolve,
    )
    return (await promise).result.value.usage.machine?.memoryBytes > 0 ? 'machine' : 'tasks'
  }
  return { fake, manager, node, endpoint, engines, openLinks, reach, measure }
}

describe('through a manager', { skip: findSshServerObstacle() }, () => {
  test("nodes get the manager's key and share its login, whatever its MaxSessions", async t => {
    const { manager, node, engines, reach } = await start(t, { onManager: ['MaxSessions 1'] })
    const [ping, ...texts] = await Promise.all([engines.at(0).ping(t.signal), reach(), reach(), reach()])
    assert.deepEqual([ping.ok, ...texts], [true, 'ok', 'ok', 'ok'])
    assert.deepEqual([manager.count().connections, node.count().logins], [1, 3])
  })

  test("a rule with the user's ProxyJump shares the login", async t => {
    const { manager, reach } = await start(t, { rules: [{ pattern: '*', url: 'ssh://{hostname}/docker.sock' }] })
    assert.deepEqual([await reach(), await reach(), manager.count().connections], ['ok', 'ok', 1])
  })

  test('a printed command has the jump host and all settings of the key, and works', async t => {
    const inHostBlock = ['CertificateFile=/nowhere/cert', 'IdentitiesOnly=yes', 'IdentityAgent=/nowhere/agent']
    const { openLinks } = await start(t, { inHostBlock })
    const [ssh, ...words] = listDockerWords((await openLinks().findRoute(TARGET)).value.commandLine)
    for (const word of ['-J', MANAGER, ...inHostBlock]) assert(words.includes(word), word)
    assert.equal(execFileSync(ssh, [...words, 'swarm', 'leave']).toString(), '<swarm><leave>')
  })

  test('no connection to a node becomes the master of another one, or runs a RemoteCommand', async t => {
    const forAll = ['ControlMaster auto', `ControlPath ${temporaryFolder(t)}/%p`, 'RemoteCommand tmux attach']
    const { node, openLinks, reach } = await start(t, { forAll })
    const [first, second] = [openLinks(), openLinks()]
    assert.deepEqual([await reach(first), await reach(second), node.count().logins], ['ok', 'ok', 2])
    first.close()
    assert.deepEqual([await reach(second), node.count().logins], ['ok', 2])
  })

  test('another manager gets the key too', async t => {
    const { endpoint, engines } = await start(t)
    const found = engines.open(deriveManagerEndpoint(endpoint, NODE, false))
    atEnd(t, found.close)
    assert((await found.ping(t.signal)).ok)
  })

  test('calls to a node have its API version', async t => {
    const { fake, openLinks } = await start(t)
    await openLinks().use(TARGET, ({ client }) =>
      requestText(client, { method: 'GET', path: '/info', signal: t.signal }),
    )
    assert.deepEqual(fake.versionedRequests, ['GET /_ping', 'GET /v1.50/info'])
  })

  test('forwarding that is switched off is named', async t => {
    const { reach } = await start(t, { onManager: ['AllowTcpForwarding no'] })
    assert.match(await reach(), /^m1\.localhost refuses to forward ssh to w1: check AllowTcpForwarding/)
  })

  test("forwarding is also named behind the user's master", async t => {
    const inHostBlock = ['ControlMaster auto', 'ControlPersist 10m', `ControlPath ${temporaryFolder(t)}/master`]
    const { reach } = await start(t, { onManager: ['AllowTcpForwarding no'], inHostBlock })
    atEnd(t, () => spawnSync('ssh', ['-O', 'exit', MANAGER]))
    assert.match(await reach(), /^m1\.localhost did not forward ssh to w1: check AllowTcpForwarding/)
  })

  for (const isShared of [true, false]) {
    test(`a manager that refuses the key is named, ${isShared ? 'with' : 'without'} a shared login`, async t => {
      const { manager, openLinks, reach } = await start(t, { onManager: ['AuthorizedKeysFile none'] })
      const { TMPDIR = '/tmp' } = process.env
      atEnd(t, () => Object.assign(process.env, { TMPDIR }))
      if (!isShared) process.env.TMPDIR = '/nowhere'
      const links = openLinks()
      assert.match(await reach(links), /^Can't reach w1: ssh to m1\.localhost failed: .*Permission denied/)
      const other = { ...TARGET, node: { ...NODE, id: 'n2', name: 'w2' } }
      assert.equal(await reach(links, other), 'w2 was not tried, because m1.localhost refused your ssh login')
      assert.equal(manager.count().connections, 1)
    })
  }

  test('a node that refuses the key is named, and the manager stays in use', async t => {
    const { engines, reach } = await start(t, { onNode: ['AuthorizedKeysFile none'] })
    assert.match(await reach(), /^w1 refuses your ssh key/)
    assert((await engines.at(0).ping(t.signal)).ok)
  })

  for (const shell of ['bash', 'dash', 'zsh', 'fish']) {
    const skip = spawnSync(shell, ['-c', 'true']).error !== undefined
    test(`the words of a command pass ${shell} unchanged, on the shared login`, { skip }, async t => {
      const { manager, openLinks, reach } = await start(t, {
        onNode: [`ForceCommand ${shell} -c "$SSH_ORIGINAL_COMMAND"`],
      })
      assert.equal(await reach(), 'ok')
      const { endpoint, sharedLogin } = (await openLinks().findRoute(TARGET)).value
      const words = ['a\\\\b', 'end\\', "it\\'s", '"$HOME" `id` (x) *', 'tab\tline\n', '%self', '=ls', '']
      const [ssh, ...rest] = (await prepareSshExec(endpoint, sharedLogin, { containerId: 'c1', words }, t.signal)).value
        .program
      assert.equal(execFileSync(ssh, rest).toString(), `<exec><-it><c1><${words.join('><')}>`)
      assert.equal(manager.count().connections, 1)
    })
  }
})

describe('the CPU and memory of a machine', { skip: findSshServerObstacle() }, () => {
  test('a node without tasks gets no login, but is measured through one that exists', async t => {
    const { node, measure } = await start(t)
    assert.deepEqual([await measure({}), node.count().logins], ['tasks', 0])
    const tasks = [{ taskId: 't1', containerId: 'c1' }]
    assert.deepEqual([await measure({ tasks }), await measure({}), node.count().logins], ['machine', 'machine', 1])
  })

  for (const [what, onManager, source] of [
    ['an ordinary login', [], 'machine'],
    ['a login without room for a second session', ['MaxSessions 1'], 'tasks'],
    ['a login that may only run docker', ['ForceCommand docker --host unix://SOCKET system dial-stdio'], 'tasks'],
  ]) {
    test(`${what} gives the numbers of the ${source} of the manager, and stays the only one`, async t => {
      const { manager, engines, measure } = await start(t, { onManager })
      const read = () => requestText(engines.at(0).client, { method: 'GET', path: '/info', signal: t.signal })
      assert((await read()).ok)
      assert.deepEqual([await measure({ isSelf: true }), await measure({ isSelf: true })], [source, source])
      assert((await read()).ok)
      assert.equal(manager.count().connections, 1)
      const isOpen = () =>
        spawnSync('sh', [
          '-c',
          `cd /proc; for id in $(cat ${process.pid}/task/*/children); do cat $id/cmdline; done`,
        ]).stdout.includes('read -r word')
      await waitFor('the end of the sessions, which other calls may need', async () => !isOpen())
    })
  }
})
