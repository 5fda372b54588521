import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiInfo, apiManager, apiNode } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { App, appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const FOUND = {
  source: { kind: 'engine', name: 'ssh://ops@m1' },
  hosts: ['ssh://ops@m1', 'ssh://ops@10.0.0.2', 'ssh://ops@10.0.0.3'],
  namedHostCount: 1,
}
const failSsh = (target: string, stderr: string) => ({ kind: 'ssh', target, stderr, exitCode: 255 })
const LOST = { ...failSsh('ops@m1', ''), isLost: true }
const UNKNOWN_KEY = failSsh('ops@10.0.0.2', 'No ED25519 host key is known for it\nHost key verification failed.')
const FROM_M2 = { ...wellReading, info: apiInfo({ Name: 'm2', Swarm: { NodeID: wellReading.nodes[1].ID } }) }

const readHeader = (app: App) => frameOf(app.state).split('\n')[0]
/** Without the borders and line breaks of the panel with the problems. */
const readProblems = (app: App) =>
  frameOf(app.state)
    .split('\n')
    .slice(0, 12)
    .flatMap(line => /([^│]*)│$/.exec(line)?.[1].trim() ?? [])
    .join(' ')
const listSearches = (app: App) => app.effects.filter(({ kind }) => kind === 'find-hosts')

test('the header keeps its name while hosts are tried, and then names the manager, as the events do', () => {
  const app = appWith(wellReading, FOUND).pass(1000).fail(LOST)
  assert.match(readHeader(app), /ssh:\/\/ops@m1 /)
  app.answer(FROM_M2)
  assert.match(readHeader(app), / m2 \(found\)/)
  assert.match(readProblems(app), /connected to m2, another manager, instead of m1/)
  assert(app.journal().includes('connected to m2 instead of m1'))
  app.pass(1000).fail({ ...LOST, target: 'ops@10.0.0.2' })
  assert.equal(app.journal().at(-1), 'The connection to m2 was lost')
  for (const _ of FOUND.hosts) assert.match(readHeader(app.fail(LOST)), / m2 \(found\)/)
})

test('the banner names the manager that was replaced, and not one that was only tried', () => {
  const app = appWith(wellReading, { ...FOUND, usableHosts: [0, 2, 1] })
  assert.match(readProblems(app.pass(1000).fail(LOST).fail(UNKNOWN_KEY).answer(FROM_M2)), /instead of m1:/)
})

for (const [columns, rows] of [
  [80, 24],
  [120, 36],
]) {
  test(`at ${columns}x${rows}, the overview says why no other manager takes over, and what helps`, () => {
    const app = appWith(wellReading, FOUND).happen({ kind: 'resized', columns, rows })
    app.pass(1000).fail(LOST).fail(UNKNOWN_KEY).fail(UNKNOWN_KEY)
    const expected = /can't use m2, m3 \(unknown ssh host key\); .* one -H for each manager/
    assert.match(readProblems(app), expected)
    assert.match(readProblems(app.pass(1000).fail(LOST)), expected)
  })
}

test('each manager has its own reason', () => {
  const app = appWith(wellReading, FOUND).pass(1000).fail(LOST)
  app.fail(failSsh('ops@10.0.0.2', 'ssh: connect to host 10.0.0.2 port 22: No route to host'))
  app.fail(failSsh('ops@10.0.0.3', 'WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!'))
  assert.match(
    frameOf(app.type(':swarm').press('enter').state),
    /can't use m2 \(no answer\) or m3 \(the ssh\s+host key has changed\)/,
  )
})

test('a user who has named all managers gets no advice to name them', () => {
  const app = appWith(wellReading, { ...FOUND, namedHostCount: 3 }).pass(1000)
  assert.doesNotMatch(readProblems(app.fail(LOST).fail(LOST).fail(LOST)), /-H|--host/)
})

for (const [title, hasAnswered, expected] of [
  ['has answered before', true, /m1 stopped answering \(waited \d+ s\); check the machine/],
  ['has never answered', false, /ssh:\/\/ops@m1 doesn't answer/],
]) {
  test(`a silent host that ${title}`, () => {
    const app = new App({ hosts: FOUND.hosts.slice(0, 1) }).pass(0)
    if (hasAnswered) app.answer(wellReading)
    while (app.state.swarm.polling.link.kind !== 'failed') app.pass(1000)
    assert.match(hasAnswered ? app.journal().at(-1) : frameOf(app.state), expected)
  })
}

test('a hostname that another node has too, in any case, is not unique', () => {
  const nodes = [apiManager('m1', { isLeader: true }), apiManager('m2'), apiManager('m3'), apiNode({ name: 'M3' })]
  const [{ managers }] = listSearches(new App(FOUND).pass(0).answer({ nodes }))
  assert.deepEqual(
    managers.map(({ hostname, hasUniqueHostname }) => [hostname, hasUniqueHostname]),
    [
      ['m2', true],
      ['m3', false],
    ],
  )
})

for (const host of ['ssh://ops@lab/srv/sockets/m1.sock', 'tcp://lab:2375', 'unix:///tunnel.sock']) {
  test(`the addresses of a simulation at ${host} are neither tried nor suggested`, () => {
    const info = apiInfo({ Labels: ['swarmtop.simulation=shop'] })
    const app = new App({ hosts: [host] }).pass(0).answer({ ...wellReading, info })
    assert.deepEqual(listSearches(app.readNext({ ...wellReading, info })), [])
    assert.doesNotMatch(readProblems(app.pass(1000).fail(LOST)), /10\.0\.0\.2|each manager/)
  })
}
