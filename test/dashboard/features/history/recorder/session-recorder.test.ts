import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createSessionRecorder } from '../../../../../source/dashboard/features/history/recorder/session-recorder.ts'
import { readSnapshot } from '../../../../../source/swarm/snapshot/snapshot.ts'
import { AppOnSwarm } from '../../../../helpers/dashboard/app-on-swarm.ts'
import { serviceSpec, simulatedSwarm } from '../../../../helpers/simulated-swarm.ts'

test('in the past, deleted tasks with a secret variable have the version of the listed ones', async () => {
  const recorder = createSessionRecorder({ bytes: 1e9, ms: 1e9 })
  const swarm = simulatedSwarm({
    managers: 2,
    workers: 0,
    images: { 'web:1': { exit: { chance: 1, afterMs: [3000, 4000], code: 3 } } },
  })
  const spec = serviceSpec('web')
  swarm.create({ ...spec, TaskTemplate: { ContainerSpec: { Image: 'web:1', Env: ['PASSWORD=secret'] } } })
  const session = new AppOnSwarm(swarm, {
    observe: (event, before, after) => event.kind === 'reading-received' && recorder.observe(event, before, after),
  })
  // The second checkpoint is the first that takes deleted tasks from the live dashboard.
  for (let second = 0; second < 600; second++) {
    session.pass(1)
    await recorder.whenDone()
  }
  const { reading, taskHistory } = recorder.timeline.momentAt(session.app.state.now - 2000)
  assert.ok(reading)
  const deleted = [...taskHistory.services.values()].flatMap(({ slots }) => slots.get('1') ?? [])
  assert.ok(deleted.length > 50)
  const tasks = [...deleted.map(({ task }) => task), ...readSnapshot(reading.api).tasks]
  assert.equal(new Set(tasks.map(({ template }) => template.version)).size, 1)
})
