import assert from 'node:assert/strict'
import { test } from 'node:test'
import { slotFacts } from '../../../../source/dashboard/screens/slot/why.ts'
import { DANGER } from '../../../../source/text/theme/theme.ts'
import { Onlookers } from '../../../helpers/dashboard/onlookers.ts'
import { withContainer } from '../../../helpers/operations/command-plans.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

const startError =
  'OCI runtime create failed: runc create failed: unable to start container process: exec: "/app/start.sh": permission denied: unknown'

function watchFailedUpdate(context) {
  const swarm = simulatedSwarm({ images: { 'mailer:2': { startError } } })
  swarm.create(serviceSpec('mailer', { replicas: 2 }))
  const seen = new Onlookers(context, swarm).pass(30, 10)
  swarm.changeService('mailer', withContainer({ Image: 'mailer:2' }))
  return seen.pass(20)
}

test('below the verdict, w prints an error once, after its cause, and only the cause is red', context => {
  const seen = watchFailedUpdate(context)
  const screen = seen.screen('w')
  const outsideTasks = screen.replace(/ Tasks \d+ ─.*┘/s, '').replace(/ problem .*/, '')
  assert.equal(outsideTasks.match(/starting container failed|can't start:/g).length, 1, screen)
  assert.match(screen, /paused: mailer\.\d failed on node\d; 1 old task/)
  const facts = slotFacts(seen.app.press('w').state)
  const red = facts.filter(({ label, parts }) => label !== '' && parts.some(({ look }) => look === DANGER))
  assert.deepEqual([facts[2].label, red.map(({ label }) => label)], ['cause', ['cause']])
})

test('other screens have the telling part of the error in their last event', context => {
  const strip = watchFailedUpdate(context).screen('2').split('\n').at(-2)
  assert.match(strip, /failed on [^:]*: can't start: exec: "\/app\/start.sh": permission denied/)
})
