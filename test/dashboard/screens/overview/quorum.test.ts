import assert from 'node:assert/strict'
import { test } from 'node:test'
import { withUi } from '../../../../source/dashboard/state/change-state.ts'
import { diagnoseErrorAnswer } from '../../../../source/engine/http/answer-problem.ts'
import { apiManager } from '../../../helpers/builders/api.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { readPanel, readRows } from '../../../helpers/rendering/read-panels.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const managers = (count, unreachable = 0, prefix = 'm') => ({
  nodes: Array.from({ length: count }, (_, index) =>
    apiManager(`${prefix}${index + 1}`, {
      isLeader: index === 0,
      reachability: index < count - unreachable ? 'reachable' : 'unreachable',
    }),
  ),
})

const drawAt = (state, columns, options = {}) => frameOf(withUi(state, { size: { columns, rows: 36 } }), options)
const readQuorum = ({ state }) => {
  const frame = drawAt(state, 120)
  return [readPanel(frame, 'Quorum').heading, ...readRows(frame, 'Quorum')].join(' / ')
}

test('a lost quorum is inverse on the faded screen, and its hint is whole', async context => {
  const { pass, press, state } = await startDashboard(context, 'lost-quorum')
  await pass(70_000)
  await press('esc')
  for (const columns of [60, 80, 110, 120]) {
    const [, border] = drawAt(state(), columns, { depth: 256 }).split('\n')
    const beforeVotes = border.slice(0, border.indexOf('1 of 3, need 2') + 1)
    assert.ok(beforeVotes.lastIndexOf('[7m') > beforeVotes.lastIndexOf('[27m'), border)
    assert.match(readRows(drawAt(state(), columns), 'Problems').join(' '), /:recovery shows what to do/)
  }
})

test('"no majority" follows from the last reading at once, and the last resort waits 90 s', () => {
  const app = appWith(managers(3, 2)).refuse(3)
  assert.match(readQuorum(app), /^Quorum no majority: 1 of 3, need 2 \/ ○ m1 was leader/)
  assert.match(frameOf(app.state), /○ no majority \d+ s/)
  assert.doesNotMatch(frameOf(app.refuse(70).state), /electing|force-new-cluster/)
  assert.doesNotMatch(frameOf(app.type(':recovery').press('enter').state), /force-new-cluster/)
  assert.match(frameOf(app.refuse(20).state), /force-new-cluster/)
})

const ssh = stderr => ({ kind: 'ssh', target: 'm1', stderr, exitCode: 255 })
const failuresOfLeader = [
  ['is locked', { kind: 'locked', node: 'm1' }, 'no majority: 1 of 3, need 2'],
  ['refuses connections', { kind: 'refused', address: 'm1' }, 'no majority: 1 of 3, need 2'],
  ['has no route', ssh('ssh: connect to host m1 port 22: No route to host'), 'no majority: 1 of 3, need 2'],
  ['rejects the login', ssh('Permission denied (publickey).'), 'electing a leader'],
]

for (const [name, problem, summary] of failuresOfLeader) {
  test(`m3 is unreachable and the leader ${name}: ${summary}`, () => {
    const failOver = reading =>
      appWith(reading, { hosts: ['ssh://m1', 'ssh://m2'] })
        .pass(1000)
        .fail(problem)
        .refuse(1)
    assert.ok(readQuorum(failOver(managers(3, 1))).startsWith(`Quorum ${summary} /`))
    assert.match(readQuorum(failOver(managers(3))), /^Quorum electing a leader/)
  })
}

test('if it is unknown which managers are lost, their number is an upper limit', () => {
  assert.match(readQuorum(appWith(managers(5)).refuse(95).press('esc')), /at most 2 of 5, need 3/)
})

test('without an answer, the leader is marked as the last known one, and no loss is promised', () => {
  const app = appWith(managers(3)).pass(1000).fail({ kind: 'not-ready', node: 'm1', detail: '' })
  assert.match(readQuorum(app), /^Quorum last known \/ ○ m1 was leader/)
  assert.doesNotMatch(frameOf(app.state), /★|Leader|can lose|3 of 3/)
  assert.match(frameOf(app.press('2').state), /m1 .* Was leader/)
})

test('a broken connection to the leader is a missing leader, and one to the own manager is not', () => {
  const diagnose = cause => {
    const body = JSON.stringify({ message: `rpc error: code = Unavailable desc = error reading from server: ${cause}` })
    return diagnoseErrorAnswer({ status: 503, path: '/nodes', body }, { address: '' }).kind
  }
  assert.equal(diagnose('read tcp 10.0.0.2:40312->10.0.0.1:2377: read: connection reset by peer'), 'no-leader')
  assert.equal(diagnose('read unix @->/var/run/docker/swarm/control.sock: read: connection reset by peer'), 'not-ready')
})

test('long names: the managers are marked at every width, and the panel names all of them', () => {
  const state = stateOf({ reading: managers(3, 0, 'production-manager-falkenstein-0') })
  for (const columns of [60, 80, 99, 100, 120, 140]) {
    const rows = readRows(drawAt(state, columns), 'Nodes').join('\n')
    assert.match(
      rows,
      columns < 100 ? /★.*\n.* (mgr|manager)\b.*\n.* (mgr|manager)\b/ : /★ Leader.*\n.*manager.*\n.*manager/,
    )
  }
  assert.match(readQuorum({ state }), /★ \S+01 leader .* ● \S+02 .* ● \S+03/)
})

test('too many managers for their names are drawn as signs', () => {
  assert.match(readQuorum({ state: stateOf({ reading: managers(15, 1) }) }), /★●{13}✗ \/ m1 leader, m15 unreachable$/)
})

test('"no majority" ends when a missing manager answers again', () => {
  const app = appWith(managers(3, 2), { hosts: ['ssh://m1', 'ssh://m2'] }).refuse(12)
  assert.match(readQuorum(app), /no majority/)
  const { requestId } = app.state.swarm.polling.probe
  app.happen({ kind: 'probe-failed', requestId, problem: { kind: 'no-leader', how: 'quorum', detail: '' } })
  assert.match(readQuorum(app), /electing a leader .* ○ m2/)
})

test('without a leader, w opens the harmless steps, and the last resort still comes by itself after 90 s', () => {
  const app = appWith(managers(3, 0)).refuse(30).press('3', 'w')
  assert.match(frameOf(app.state), /No leader for 2\d s.*Run docker node ls on m2 \(10\.0\.0\.\d\)/s)
  assert.doesNotMatch(frameOf(app.press('c').state), /force-new-cluster/)
  assert.doesNotMatch(frameOf(app.press('esc').state), /docker node ls/)
  assert.doesNotMatch(frameOf(app.press('w', ':', 'esc').state), /docker node ls/)
  assert.match(frameOf(app.refuse(70).state), /force-new-cluster/)
})

test('those steps close when the swarm has a leader again, and stay closed in the next election', () => {
  const app = appWith(managers(3, 0)).refuse(30).press('w').readNext(managers(3, 0))
  assert.doesNotMatch(frameOf(app.state), /docker node ls/)
  assert.doesNotMatch(frameOf(app.refuse(30).state), /docker node ls/)
})

test('without a leader, the page of the swarm has the managers of the last reading', () => {
  assert.match(
    frameOf(appWith(managers(3, 0)).refuse(30).press('6').state),
    /last known: 3 of 3.*m2 +10\.0\.0\.\d:2377/s,
  )
})
