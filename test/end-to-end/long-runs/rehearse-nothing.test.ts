import assert from 'node:assert/strict'
import { test } from 'node:test'
import { compareSlots } from '../../../source/planning/compare-slots.ts'
import { copySwarm, type SwarmCopy } from '../../../source/planning/copy-swarm.ts'
import { planOperations } from '../../../source/planning/plan-operations.ts'
import { isServiceSettled } from '../../../source/planning/track-services.ts'
import { canCommit } from '../../../source/simulator/raft.ts'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { SCENARIO_NAMES } from '../../../source/simulator/scenarios/names.ts'
import { findBuiltInScenario } from '../../../source/simulator/scenarios/parse.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import { tasksOfNode } from '../../../source/simulator/state/store.ts'
import { machineOfNode } from '../../../source/simulator/state/world.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { driveSwarm, EPOCH_MS } from '../../helpers/simulated-swarm.ts'

const MOMENTS_MS = [0, 45_000, 300_000]
const MEANWHILE_MS = 5 * 60_000
/** What holds for small swarms holds for it, and it takes as long as all of them. */
const LARGE = 'thousand-nodes'

for (const name of SCENARIO_NAMES.filter(name => name !== LARGE)) {
  test(`${name}: a copy of the swarm stays as it is where that was at rest, and nothing done moves nothing`, () => {
    for (const at of MOMENTS_MS) {
      const scenario = findBuiltInScenario(name)
      assert.ok(scenario !== null)
      const world = buildWorld(scenario, 1, EPOCH_MS)
      const simulator = createSimulator(world)
      simulator.advance(at)
      const asked = Object.values(world.machines).find(({ membership, power }) => {
        const swarm = world.swarms[membership?.swarm ?? '']
        return power === 'on' && membership?.manager?.isReady && swarm !== undefined && canCommit(world, swarm)
      })
      if (asked === undefined) continue
      const reading = readingOf(driveSwarm(simulator, asked.name))

      const plan = planOperations({ reading, operations: [] })
      assert.deepEqual(
        [plan.moves, plan.pendingTasks, plan.shortages, plan.updates, plan.end.afterMs],
        [[], [], [], [], 0],
      )

      const copy = copySwarm(reading, {}, 1)
      const restless = restlessServices(copy)
      createSimulator(copy.world).advance(MEANWHILE_MS)
      const changed = compareSlots(copy, null)
      assert.deepEqual(
        changed
          .filter(({ serviceId }) => !restless.has(serviceId))
          .map(({ sample }) => `${at}: ${sample.serviceName}.${sample.isBound ? sample.nodeId : sample.slot}`),
        [],
      )
    }
  })
}

/** Those that are on their way somewhere, end by themselves, or are on a machine that is gone and not yet missed. */
function restlessServices({ world, swarm }: SwarmCopy): ReadonlySet<string> {
  const onItsWay = Object.keys(swarm.services).filter(id => !isServiceSettled(swarm, id, new Map()))
  const ending = Object.entries(world.estimatedBehaviours ?? {}).flatMap(([key, { exit }]) =>
    exit === null ? [] : [key.split(' ')[0] ?? ''],
  )
  const gone = Object.values(swarm.nodes).filter(node => {
    return node.status.state === 'ready' && machineOfNode(world, swarm, node.id)?.power === 'off'
  })
  const missed = gone.flatMap(({ id }) => tasksOfNode(swarm, id).map(({ serviceId }) => serviceId))
  return new Set([...onItsWay, ...ending, ...missed])
}
