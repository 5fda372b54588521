import type { Engine } from '../../../source/engine/engine.ts'
import type { Operation } from '../../../source/operations/operation.ts'
import type { Plan } from '../../../source/operations/plan/plan.ts'
import type { BehaviourDefaults } from '../../../source/planning/initial-swarm.ts'
import { planOperations } from '../../../source/planning/plan-operations.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { MachineAction } from '../../../source/swarm/api/simulation.ts'
import type { Lab } from '../lab/lab.ts'
import { MISSING_IMAGE } from '../lab/registry.ts'
import { isAtRest } from './at-rest.ts'
import { type Comparison, comparePlan } from './compare.ts'
import { type Outcome, outcomeOf } from './outcome.ts'
import { engineOf, type Watch, watchSwarm } from './watch-swarm.ts'

export type Performance = {
  readonly name: string
  readonly plan: Plan
  readonly planMs: number
  readonly outcome: Outcome
  /** From the start of the operation until the swarm was at rest. */
  readonly tookMs: number
  readonly comparison: Comparison
}

export type Piece = {
  readonly name: string
  readonly operations?: readonly Operation[]
  /** What befalls a machine instead. */
  readonly fault?: { readonly machine: string; readonly action: MachineAction }
  /** When to compare; at rest, unless told. */
  readonly until?: (reading: ApiReading) => boolean
  /** So long it has to stay so, since nobody tells whether something is still to come. */
  readonly durationMs?: number
}

/** What nobody can know of an image before it has run, and here is known. */
const SEEN: BehaviourDefaults = {
  images: {
    'swarmtop-lab:bad': { exit: { chance: 1, afterMs: [50, 200], code: 1 } },
    [MISSING_IMAGE]: { isMissing: true, pullMs: [50, 200] },
  },
}

/** Reads the real swarm, plans, does what was planned, looks on until the end, and compares. `through`: the manager asked. */
export async function rehearseAndDo(lab: Lab, through: string, piece: Piece): Promise<Performance> {
  const { name, operations = [], fault, until: isOver = isAtRest } = piece
  const engine = engineOf(lab, through)
  const watch = watchSwarm(engine)
  const beganAt = new Date()
  try {
    await watch.until(`rest before ${name}`, isAtRest)
    const since = watch.sights().length - 1
    const reading = watch.sights()[since]?.reading
    if (reading === undefined) throw new Error('nothing was seen')
    const startedAt = performance.now()
    const faults = fault === undefined ? [] : [{ kind: 'machine', ...fault } as const]
    const plan = planOperations({ reading, operations, faults, defaults: SEEN })
    const planMs = performance.now() - startedAt
    const begunAt = Date.now()
    if (fault !== undefined) {
      await lab[fault.action](fault.machine)
      await untilEnd(watch, piece)
    }
    for (const operation of operations) {
      await perform(engine, operation)
      await untilEnd(watch, piece)
    }
    const outcome = outcomeOf(watch.sights().slice(since))
    const lost = (await nodesGoneDown(lab, through, beganAt)).filter(node => node !== fault?.machine)
    const planned = new Set(plan.moves.map(({ task }) => task))
    const moves = outcome.moves.filter(({ task, from }) => planned.has(task) || !lost.includes(from?.name ?? ''))
    const lastUnrest = watch.sights().findLastIndex(sight => !isOver(sight.reading))
    const tookMs = Math.max(0, (watch.sights()[lastUnrest + 1]?.atMs ?? begunAt) - begunAt)
    return { name, plan, planMs, outcome, tookMs, comparison: comparePlan(plan, { ...outcome, moves }) }
  } finally {
    await watch.stop()
    engine.close()
  }
}

async function perform(engine: Engine, operation: Operation): Promise<void> {
  const answer = await engine.performOperation(operation, AbortSignal.timeout(45_000))
  if (!answer.ok || answer.value.kind === 'refused') {
    throw new Error(`${operation.kind} was not done: ${JSON.stringify(answer)}`)
  }
}

function untilEnd(watch: Watch, { name, fault, until = isAtRest, durationMs = 1_500 }: Piece): Promise<void> {
  const isOver = (reading: ApiReading): boolean => until(reading) && (fault !== undefined || !hasDownNode(reading))
  return watch.until(`${name} to be over`, isOver, durationMs)
}

const hasDownNode = ({ nodes }: ApiReading): boolean => nodes.some(({ Status }) => Status?.State === 'down')

/**
 * A node that was demoted or promoted sometimes loses its session with the managers 15 s later. It is then down, often for
 * less than a second, and Swarm replaces all its tasks. The events show this also when no reading did.
 */
async function nodesGoneDown(lab: Lab, through: string, since: Date): Promise<readonly string[]> {
  const period = ['--since', since.toISOString(), '--until', new Date().toISOString()]
  const attributes = '{{index .Actor.Attributes "name"}} {{index .Actor.Attributes "state.new"}}'
  const printed = await lab.docker(through, 'events', ...period, '--filter', 'type=node', '--format', attributes)
  return printed.split('\n').flatMap(line => /^(\S+) down$/.exec(line.trim())?.[1] ?? [])
}
