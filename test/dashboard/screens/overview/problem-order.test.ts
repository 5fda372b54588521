import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import { listProblems } from '../../../../source/dashboard/screens/problems/problem-list.ts'
import { withSwarm, withUi } from '../../../../source/dashboard/state/change-state.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import { THEMES } from '../../../../source/text/theme/themes.ts'
import { apiManager, apiNode, apiService, apiTask } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { readPanel, readRows } from '../../../helpers/rendering/read-panels.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const SIZES = [
  { columns: 80, rows: 24 },
  { columns: 120, rows: 36 },
] as const

const draw = (state: State, size: State['ui']['size'] = SIZES[0]) => frameOf(withUi(state, { size }))

test('real-stacks: a dead node stands above the services that it broke', async t => {
  const program = await startDashboard(t, 'real-stacks')
  program.simulator?.inject({ kind: 'machine', machine: 'prod-app-fsn1-01', action: 'kill' })
  await program.pass(25 * SECOND_MS)
  for (const size of SIZES) {
    const names = readRows(draw(program.state(), size), 'Problems').map(row => row.split(' ')[1])
    assert.deepEqual(names, ['prod-app-fsn1-01', 'shop_elasticsearch', 'invoiceninja_app'])
  }
})

const m1 = apiManager('m1', { isLeader: true })
const workers = ['w1', 'w2'].map(name => apiNode({ name, state: 'down' }))
const db = { service: 'db', slot: 1 }
const pending = apiTask({ ...db, state: 'pending', error: 'no suitable node' })
const failed = apiTask({ ...db, node: 'm1', state: 'failed', error: 'oops', stateAgoMs: MINUTE_MS })
const lost = apiTask({ ...db, node: 'w2', desired: 'shutdown' })
const deadManager = [m1, apiManager('m2'), apiManager('m3', { state: 'down', reachability: 'unreachable' })]

for (const [name, nodes, fields, tasks, expected] of [
  ['a node that has lost its task', [m1, ...workers], {}, [pending, lost], 'w2 db w1'],
  ['the only nodes that it may use', [m1, ...workers], { constraints: ['node.role == worker'] }, [pending], 'w1 w2 db'],
  [
    'the only node of a global service',
    [m1, ...workers],
    { mode: { Global: {} }, constraints: ['node.hostname == w2'] },
    [],
    'w2 db w1',
  ],
  ['a dead manager', deadManager, {}, [failed], 'm3 db'],
  ['no node that has nothing to do with its failure', [m1, ...workers], {}, [failed], 'db w1 w2'],
  ['no node that has nothing to do with its lack of room', [m1, ...workers], {}, [pending], 'db w1 w2'],
] as const) {
  test(`above a broken service: ${name}`, () => {
    const problems = listProblems(
      stateOf({ reading: { nodes, services: [apiService({ name: 'db', ...fields })], tasks } }),
    )
    assert.equal(problems.map(problem => problem.name).join(' '), expected)
  })
}

function afterFailover(fields: Parameters<typeof stateOf>[0]): State {
  const hosts = ['ssh://ops@prod-mgr-fsn1-03.example.com', 'ssh://ops@prod-mgr-fsn1-01.example.com']
  const state = stateOf({ ...fields, settings: { source: { kind: 'engine', name: 'prod' }, hosts } })
  const failedHost = { host: 0, problem: { kind: 'unreachable', address: hosts[0], detail: 'timed out' } } as const
  return withSwarm(state, { polling: { ...state.swarm.polling, host: 1, failedHost } })
}

for (const size of SIZES) {
  test(`at ${size.columns} columns, the connection has one line below the problems`, () => {
    const rows = readRows(draw(afterFailover({ reading: { nodes: deadManager } }), size), 'Problems')
    assert.match(rows[0], /^▲ m3 /)
    assert.match(rows[1], /^▲ connected to ssh:.*… more in :swarm$/)
  })

  test(`at ${size.columns} columns, the connection is in the border if the problems need all rows`, () => {
    const reading = { nodes: deadManager, services: [apiService({ name: 'db' })], tasks: [failed] }
    const frame = draw(afterFailover({ reading }), size)
    assert.match(readRows(frame, 'Problems').join('\n'), /^▲ m3 .*\n✗ db .*$/)
    assert.match(readPanel(frame, 'Problems').caption, /^▲ connected to ssh:/)
  })

  test(`at ${size.columns} columns, the whole advice follows a missing leader`, () => {
    const nodes = [m1, ...['02', '03'].map(end => apiManager(`prod-mgr-fsn1-${end}`, { reachability: 'unreachable' }))]
    const text = readRows(draw(appWith({ ...wellReading, nodes }).refuse(3).state, size), 'Problems').join(' ')
    assert.match(text, /^✗ managers .*didn't answer: check their engines and the network/)
  })
}

test('the border names hidden problems beside the connection', () => {
  const reading = {
    nodes: [m1, ...Array.from({ length: 9 }, (_, index) => apiNode({ name: `w${index}`, state: 'down' }))],
  }
  assert.match(readPanel(draw(afterFailover({ reading })), 'Problems').caption, /^▲ connected to .* · and 5 more: w4/)
})

test('the screen of the swarm has the whole text about the connection', () => {
  const lines = draw(afterFailover({ view: { screen: { kind: 'swarm' } } })).split('\n')
  assert.equal(lines.length, 24)
  assert.match(lines.join(' ').replace(/ +/g, ' '), /connected to ssh:.* in a shell to see what it waits for [┌┏]/)
})

test('the title has the colour of the worst problem, although its cause comes first', () => {
  const reading = { nodes: deadManager, services: [apiService({ name: 'db' })], tasks: [failed] }
  const colour = `38;5;${THEMES.safe.danger[256].colour}m`
  assert.match(frameOf(stateOf({ reading }), { depth: 256 }), new RegExp(`${colour}(.\\[1m)? ?Problems`))
})
