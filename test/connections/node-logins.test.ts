import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { openEngines } from '../../source/connections/engines.ts'
import { createNodeLinks } from '../../source/connections/node-links.ts'
import { explainNodeProblem } from '../../source/swarm/nodes/node-problem.ts'
import { HeldClock } from '../helpers/held-clock.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { putSshOnPath, SSH_ENDPOINT } from '../helpers/servers/fake-ssh.ts'

/** All hosts but `ok…` refuse the user ops, `off…` can't be reached, and `new…` is unknown. IDs are the names. */
const SSH = `
for word; do case $previous in -l) user=$word;; --) host=$word;; esac; previous=$word; done
case $user@$host in
  *@off*) echo "ssh: connect to host $host port 22: No route to host" >&2; exit 255;;
  *@new*) echo 'Host key verification failed.' >&2; exit 255;;
  *@ok* | admin@*) while read -r line; do [ -z "$line" ] || printf '%s 2026-01-01T00:00:00Z\\n#0#\\n' "$host"; done;;
  *) echo "$user@$host: Permission denied (publickey)." >&2; exit 255;;
esac`

function start(t: TestContext, loginPauseMs?: number) {
  const { started } = putSshOnPath(t, SSH)
  const clock = new HeldClock()
  const source = { kind: 'engine', name: 'm1', endpoints: [SSH_ENDPOINT], close: async () => {} }
  const engines = openEngines(source, { clock, loginPauseMs })
  const rules = [
    { pattern: 'db*', url: 'ssh://admin@{hostname}' },
    { pattern: '*', url: 'ssh://ops@{hostname}' },
  ]
  const links = createNodeLinks(engines, { rules, environment: { DOCKER_CONFIG: '/nowhere' } }, clock)
  atEnd(t, () => {
    links.close()
    return engines.close()
  })
  const use = async (name: string) => {
    const node = { id: name, name, hostname: name, address: '10.0.0.4', engineVersion: '28.2.2', isSelf: false }
    const used = await links.use({ host: 0, node, isSimulated: false }, async () => ({ ok: true, value: null }))
    return used.ok ? 'ok' : explainNodeProblem(name, used.problem).text
  }
  const listLogins = () => started.map(({ spawnargs }) => spawnargs[spawnargs.indexOf('--') + 1])
  return { engines, links, clock, use, listLogins }
}

test('one node is tried first, and after its refusal no node is tried with that user', async t => {
  const { use, listLogins } = start(t)
  const texts = await Promise.all(['w1', 'w2', 'w3', 'w4'].map(use))
  const [first] = listLogins()
  assert.equal(texts.filter(text => text.endsWith(`not tried, because ${first} refused your ssh login`)).length, 3)
  assert.match(await use(first), /refuses your ssh key/)
  assert.equal(await use('db1'), 'ok')
  assert.deepEqual(listLogins(), [first, 'db1'])
})

test('a refusal after a good login stops new logins, and open connections stay in use', async t => {
  const { use, listLogins } = start(t)
  for (const name of ['ok1', 'w1']) await use(name)
  assert.deepEqual([await use('ok1'), await use('ok2')], ['ok', 'ok2 was not tried, because w1 refused your ssh login'])
  assert.deepEqual(listLogins(), ['ok1', 'w1'])
})

test('when logins are allowed again, one node is tried first again', async t => {
  const { links, use, listLogins } = start(t)
  for (const name of ['ok1', 'w1']) await use(name)
  links.allowLogins()
  await Promise.all(['w1', 'w2', 'w3'].map(use))
  assert.equal(listLogins().length, 3)
})

test('a node that cannot be reached or has an unknown host key stops no other', async t => {
  const { use } = start(t)
  assert.match(await use('off1'), /^Can't reach off1/)
  assert.match(await use('new1'), /host key of new1 is not known/)
  assert.equal(await use('ok1'), 'ok')
})

test('a manager with an unknown host key gets one login', async t => {
  const { engines, listLogins } = start(t)
  const engine = engines.open({ ...SSH_ENDPOINT, host: 'new1' })
  for (const _ of [1, 2]) assert.match((await engine.ping(t.signal)).problem.stderr, /Host key/)
  assert.deepEqual(listLogins(), ['new1'])
})

test('a manager that has refused the login gets no other until that is allowed, or its pause is over', async t => {
  const { engines, clock, listLogins } = start(t, 60_000)
  const countAfterCalls = async () => {
    for (const answer of [
      await engines.at(0).readSwarm(t.signal, () => {}),
      await engines.at(0).ping(t.signal),
      await engines.openAgain(0).ping(t.signal),
    ]) {
      assert.match(answer.problem.stderr, /Permission denied/)
    }
    return listLogins().length
  }
  assert.equal(await countAfterCalls(), 1)
  clock.advance(59_999)
  assert.equal(await countAfterCalls(), 1)
  engines.allowLogins()
  assert.equal(await countAfterCalls(), 2)
  clock.advance(60_000)
  assert.equal(await countAfterCalls(), 3)
})
