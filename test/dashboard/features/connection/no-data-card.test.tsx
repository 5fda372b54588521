import assert from 'node:assert/strict'
import { test } from 'node:test'
import { NoDataCard } from '../../../../source/dashboard/features/connection/no-data-card.tsx'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { App, appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { renderCard } from '../../../helpers/rendering/render-component.tsx'

const cardOf = ({ state }: App) => renderCard(<NoDataCard body={{ width: 70, height: 12 }} />, 12, { state })

test('the card without data names the host while it connects', () => {
  assert.deepEqual(cardOf(new App().pass(0)), ['test', 'Connecting to unix:///m1.sock', '', '  R retry now  q quit'])
})

test('the card offers to create a swarm, unless swarmtop is read-only', () => {
  const fail = (app: App) => app.pass(0).fail({ kind: 'not-a-swarm', address: 'm1', detail: '' })
  assert.deepEqual(cardOf(fail(new App())).slice(1), [
    'This engine is not in a swarm; if it was a manager, first copy',
    '/var/lib/docker/swarm and restart its engine; otherwise run docker',
    'swarm init there, or connect to a manager with --host',
    'Retry in 1 s',
    '',
    '  I create a swarm  R retry now  q quit',
  ])
  assert.equal(cardOf(fail(new App({ isReadOnly: true }))).at(-1), '  R retry now  q quit')
})

/** The screen of a dashboard that has started without a leader, after so many seconds. */
function showWithoutLeader(seconds: number, managers = ['10.0.1.1', '10.0.1.2', '10.0.1.3']) {
  const app = new App().happen({ kind: 'resized', columns: 80, rows: 24 }).pass(0)
  const problem = { kind: 'no-leader', how: 'quorum', detail: '', managers, ownAddress: '10.0.1.1' }
  app.fail(problem)
  for (let second = 0; second < seconds; second += 1) app.pass(1000).fail(problem)
  return frameOf(app.state)
}

test('a missing leader is an election for 20 s, then gets the harmless steps, and the last resort after 90 s', () => {
  assert.match(showWithoutLeader(19), /electing a leader 19 s.*Its swarm is electing a leader/s)
  for (const screen of [20, 89].map(seconds => showWithoutLeader(seconds))) {
    assert.match(
      screen,
      /○ no leader.*has no leader.*1\. Run docker node ls on 10.0.1.2 and 10.0.1.3.*2\. Start, reconnect/s,
    )
    assert.doesNotMatch(screen, /electing|Last resort|force-new-cluster/)
  }
  assert.match(showWithoutLeader(91), /Last resort/)
})

test('the only manager gets no advice to restart it while it may be starting', () => {
  const screen = showWithoutLeader(30, ['10.0.1.1'])
  assert.match(screen, /has no leader/)
  assert.doesNotMatch(screen, /Restart/)
})

test('with earlier data too, a long election is called no leader', () => {
  const app = appWith(wellReading).refuse(25)
  assert.match(frameOf(app.state), /○ no leader.*Quorum ─+ no leader/s)
  assert.match(frameOf(app.type(':recovery').press('enter').state), /No leader for 2\d s.*Start or reconnect m2 or m3/s)
})
