import assert from 'node:assert/strict'
import { test } from 'node:test'
import { slotFacts } from '../../../../source/dashboard/screens/slot/why.ts'
import { DANGER, WARNING } from '../../../../source/text/theme/theme.ts'
import { Onlookers } from '../../../helpers/dashboard/onlookers.ts'
import { withContainer } from '../../../helpers/operations/command-plans.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

const NOT_EXECUTABLE =
  'OCI runtime create failed: runc create failed: unable to start container process: exec: "/app/start.sh": permission denied: unknown'

function watchFailedUpdate(context, startError = NOT_EXECUTABLE) {
  const swarm = simulatedSwarm({ images: { 'mailer:2': { startError } } })
  swarm.create(serviceSpec('mailer', { replicas: 2 }))
  const seen = new Onlookers(context, swarm).pass(30, 10)
  swarm.changeService('mailer', withContainer({ Image: 'mailer:2' }))
  return seen.pass(20)
}

test('w prints the whole error once, below the selected task, and only the problem is coloured', context => {
  const seen = watchFailedUpdate(context)
  const screen = seen.screen('w')
  assert.equal(screen.match(/OCI runtime/g).length, 1, screen)
  assert.match(screen, /Tasks \d.*mailer\.\d: starting container failed: OCI runtime/s)
  assert.match(screen, /Can't start, and the update is paused.*1 old task still runs/s)
  const facts = slotFacts(seen.app.press('w').state)
  const loud = facts.filter(({ parts }) => parts.some(({ look }) => look === DANGER || look === WARNING))
  assert.deepEqual(
    loud.map(({ label }) => label),
    ['problem'],
  )
})

test('an error that nothing explains is in place of the cause, and not below the task', context => {
  const screen = watchFailedUpdate(context, 'the kettle is empty').screen('w')
  assert.equal(screen.match(/the kettle is empty/g).length, 1, screen)
  assert.match(screen, /error +starting container failed: the kettle is empty.*› fix/s)
})

test('other screens have the telling part of the error in their last event', context => {
  const strip = watchFailedUpdate(context).screen('2').split('\n').at(-2)
  assert.match(strip, /failed on [^:]*: can't start: exec: "\/app\/start.sh": permission denied/)
})
