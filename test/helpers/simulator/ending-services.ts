import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { LOCAL_IMAGE, type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../simulated-swarm.ts'

const exitAfter = (ms: number, code = 0) => ({ exit: { chance: 1, afterMs: [ms, ms] as const, code } })
const ON_FAILURE = { Condition: 'on-failure' } as const

/** One service of each kind whose tasks end by themselves, apart from jobs. */
export const ENDING_SERVICES = {
  migrate: serviceSpec('migrate', { image: 'work:1', restart: ON_FAILURE }),
  report: {
    ...serviceSpec('report', { image: 'work:1', restart: { Condition: 'none' } }),
    Labels: { 'swarm.cronjob.enable': 'true' },
  },
  backup: serviceSpec('backup', { image: 'work:1', restart: { Condition: 'any', Delay: 2 * 3600e9 } }),
} as const satisfies Record<string, ApiServiceSpec>

/**
 * The services have run once, on node4. The images `work` complete after 2 s, `work:slow` after 40 s, and `work:bad`
 * fails after 20 s.
 */
export function swarmAfterRuns(specs: readonly ApiServiceSpec[] = Object.values(ENDING_SERVICES)): SimulatedSwarm {
  const swarm = simulatedSwarm({
    images: { work: exitAfter(2_000), 'work:slow': exitAfter(40_000), 'work:bad': exitAfter(20_000, 1) },
  })
  const others = ['node1', 'node2', 'node3', 'node5']
  for (const name of others) swarm.changeNode(name, { Availability: 'pause' })
  for (const spec of specs) swarm.create(spec)
  swarm.pass(60_000)
  for (const name of others) swarm.changeNode(name, { Availability: 'active' })
  swarm.pass(1_000)
  return swarm
}

/** Changes how the later containers of an image behave. */
export function setImageBehaviour(swarm: SimulatedSwarm, image: string, behaviour: Partial<typeof LOCAL_IMAGE>): void {
  Object.assign(swarm.simulator.world.images, { [image]: { ...LOCAL_IMAGE, ...behaviour } })
}
