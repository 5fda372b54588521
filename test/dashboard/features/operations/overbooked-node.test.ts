/* Swarm counts unused reservations when a node changes. The task IDs decide what it rejects, so each case has several seeds. */
import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { judgePlan } from '../../../../source/operations/commands/command-plan.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { planRequests } from '../../../helpers/operations/command-plans.ts'
import { onNode, rehearseOn, serviceIdIn } from '../../../helpers/planning-builders.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8]
const LABELS = { Labels: { disk: 'ssd' } }

/** The node has 8 GB, and db reserves 4 of them. */
function createSwarm(cause, { seed = 1, engine = '28.2.2', memoryBytes = 3e9 } = {}) {
  const images = { backup: { exit: { chance: 1, afterMs: [1000, 1000], code: 0 } }, redis: {} }
  const swarm = simulatedSwarm({ managers: 1, workers: 0, seed, engines: [engine], images })
  swarm.create(serviceSpec('db', { memoryBytes: 4e9 }))
  swarm.pass(30_000)
  if (cause === 'agent') swarm.create(serviceSpec('agent', { replicas: 'global', memoryBytes: 5e9 }))
  else {
    const Mode = { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 2 } }
    swarm.create({ ...serviceSpec('backup', { image: 'backup', memoryBytes }), Mode })
  }
  swarm.pass(60_000)
  return swarm
}

function isStoppedByLabel(swarm) {
  swarm.changeNode('node1', LABELS)
  swarm.pass(20_000)
  return swarm.tasks('db').some(({ Status }) => Status.State === 'rejected')
}

const readScreen = (swarm, command) =>
  frameOf(new AppOnSwarm(swarm).type(`:${command}`).press('enter').pass(1).app.state).replace(/[\s│┃┌┐└┘]+/g, ' ')

for (const [cause, words, effect] of [
  ['agent', 'the pending task of agent', 'stop tasks of db'],
  ['job', 'the completed tasks of the job backup', 'stop tasks of db, and run completed tasks again'],
])
  describe(`a node that is overbooked by ${words}`, () => {
    test('loses its database at some changes, as their plans say', () => {
      const results = SEEDS.map(seed => {
        const swarm = createSwarm(cause, { seed })
        const { moves, pendingTasks } = rehearseOn(swarm, [
          { ...onNode(swarm, 'label-node', 'node1'), set: LABELS.Labels, unset: [] },
        ])
        const isStopped = isStoppedByLabel(swarm)
        assert.equal(
          [...moves, ...pendingTasks].some(({ serviceId }) => serviceId === serviceIdIn(swarm, 'db')),
          isStopped,
          `seed ${seed}`,
        )
        return isStopped
      })
      assert.deepEqual(new Set(results), new Set([true, false]))
    })

    test('has a warning in the confirmation, and in the plan of a command', () => {
      const warning = `May ${effect}: with ${words}, node1 has more reservations than it can hold`
      assert.ok(readScreen(createSwarm(cause), 'label node1 disk=ssd').includes(warning))
      const plan = planRequests(createSwarm(cause), ({ changeNode }) => changeNode('node1', LABELS))
      assert.deepEqual(
        plan.objects[0].problems.map(({ text }) => text),
        [warning],
      )
      assert.notEqual(judgePlan(plan), 'failed')
    })

    test('is named as the cause of the rejection', () => {
      const swarm = SEEDS.map(seed => createSwarm(cause, { seed })).find(isStoppedByLabel)
      assert.match(readScreen(swarm, 'why db'), RegExp(`too many reservations there: it also counts ${words}`))
    })
  })

test('a completed task that Swarm rejects runs again', () => {
  const listStates = seed => {
    const swarm = createSwarm('job', { seed })
    isStoppedByLabel(swarm)
    return swarm
      .tasks('backup')
      .map(({ Status }) => Status.State)
      .toSorted()
      .join(' ')
  }
  assert.deepEqual(new Set(SEEDS.map(listStates)), new Set(['complete complete', 'complete complete rejected']))
})

test('the plan names the node of a pending global task that gets room', () => {
  const swarm = createSwarm('agent')
  const { objects } = planRequests(swarm, ({ call }) => call('DELETE', '/services/db'))
  assert.deepEqual(objects.find(({ name }) => name === 'agent').tasks.slots[0].to, ['node1'])
})

for (const [name, options] of [
  ['on Docker 29.6', { engine: '29.6.0' }],
  ['if they fit', { memoryBytes: 2e9 }],
])
  test(`completed jobs do no harm ${name}`, () => {
    assert.doesNotMatch(readScreen(createSwarm('job', options), 'label node1 disk=ssd'), /May stop/)
    assert.ok(!SEEDS.some(seed => isStoppedByLabel(createSwarm('job', { ...options, seed }))))
  })
