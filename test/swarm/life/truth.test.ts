import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import fc from 'fast-check'
import { drawTimeLine } from '../../../source/dashboard/components/slots/time-line.ts'
import { findSlotLives, observedTasksBySlot } from '../../../source/dashboard/state/slot-tasks.ts'
import { hasSession } from '../../../source/simulator/agent/reports.ts'
import { canCommit, findLeader } from '../../../source/simulator/raft.ts'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import type { Task } from '../../../source/simulator/state/objects.ts'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { hasFailed } from '../../../source/swarm/life/outcome.ts'
import { AppOnSwarm } from '../../helpers/app-on-swarm.ts'
import { driveSwarm, EPOCH_MS, emptyScenario, serviceSpec } from '../../helpers/simulated-swarm.ts'
import { SIGNS } from '../../helpers/slot-pictures.ts'

/** Compares the slots of a dashboard with the containers that really ran in the simulator, second by second. */

/** Readings are a second apart, so are the cells, and a failure takes a cell of its own. */
const TOLERANCE_S = 3
/** Swarm notices a lost node after up to three heartbeats and their jitter. A shorter outage leaves no trace. */
const HEARTBEATS_S = 20
/** A leader that has lost its majority answers for this long, and can mark no node as down. */
const STALE_LEADER_S = 20
/** A new leader waits this long for each node, and keeps no trace of the time before it led. */
const NEW_LEADER_S = 35
/** A start whose time Swarm has overwritten is taken to be no later than this after the task's turn. */
const USUAL_START_S = 15

const IMAGES = {
  'good:1': {},
  'good:2': { stopMs: [500, 6000] as const },
  'slow:1': { pullMs: [8000, 40_000] as const },
  'crash:1': { exit: { chance: 1, afterMs: [1000, 8000] as const, code: 1 } },
  'shaky:1': { exit: { chance: 0.7, afterMs: [5000, 60_000] as const, code: 137 } },
  'broken:1': { startError: 'no such file or directory' },
  'missing:1': { isMissing: true },
}

const SERVICES = [
  serviceSpec('web', {
    image: 'good:1',
    replicas: 3,
    ports: [80],
    update: { FailureAction: 'rollback', Parallelism: 1 },
  }),
  serviceSpec('api', { image: 'good:1', replicas: 2, ports: [81], update: { Parallelism: 1, Order: 'start-first' } }),
  serviceSpec('db', { image: 'good:1', ports: [5432], constraints: ['node.hostname == node4'] }),
  serviceSpec('worker', { image: 'good:2', replicas: 2, restart: { Delay: 15e9 } }),
  serviceSpec('agent', { image: 'good:1', replicas: 'global' }),
]

const MANAGERS = ['node1', 'node2', 'node3']
const service = fc.constantFrom(...SERVICES.map(({ Name }) => Name ?? ''))
const machine = fc.constantFrom(...MANAGERS, 'node4', 'node4', 'node5')

const changes = fc.oneof(
  fc.record({ kind: fc.constant('crash' as const), service }),
  fc.record({ kind: fc.constant('update' as const), service, image: fc.constantFrom(...Object.keys(IMAGES)) }),
  fc.record({ kind: fc.constant('scale' as const), replicas: fc.integer({ min: 1, max: 4 }) }),
  fc.record({ kind: fc.constant('prune' as const), machine }),
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constantFrom(
        'poweroff' as const,
        'poweroff' as const,
        'stop' as const,
        'cut' as const,
        'drain' as const,
      ),
      machine,
      seconds: fc.constantFrom(5, 40, 75, 120),
    }),
  },
)

const histories = fc.record({
  seed: fc.nat(1000),
  clockS: fc.constantFrom(0, 0, -420, 7200),
  steps: fc.array(fc.record({ change: changes, pauseS: fc.constantFrom(10, 45, 70) }), { minLength: 3, maxLength: 6 }),
})

type History = typeof histories extends fc.Arbitrary<infer Value> ? Value : never

/** One second of the simulator. Slots are named `web 1`, or by the ID of the node for a global service. */
type Second = {
  readonly running: ReadonlySet<string>
  readonly runningTasks: ReadonlySet<string>
  readonly failedTasks: ReadonlySet<string>
  /** The IDs of the nodes that have no session with a leader. */
  readonly silent: ReadonlySet<string>
  readonly hasLeader: boolean
  readonly isAnswered: boolean
}

const slotOf = ({ serviceName, slot, nodeId }: Task) => `${serviceName} ${slot || nodeId}`

function play({ seed, clockS, steps }: History) {
  const scenario = emptyScenario({ images: IMAGES })
  const machines = scenario.machines.map(one => (one.name === 'node4' ? { ...one, clockOffsetMs: clockS * 1000 } : one))
  const simulator = createSimulator(buildWorld({ ...scenario, machines }, seed, EPOCH_MS))
  const { world } = simulator
  const swarm = driveSwarm(simulator)
  for (const spec of SERVICES) swarm.create(spec)
  const watcher = new AppOnSwarm(swarm, { machines: MANAGERS })
  const store = () => Object.values(world.swarms)[0] ?? assert.fail('no swarm')
  const seconds = new Map<number, Second>()
  /** The ID of the next task in the slot, by task ID. */
  const successors = new Map<string, string>()
  const undo = new Map<string, { readonly at: number; readonly run: () => unknown }>()

  /** Returns false while the swarm has no leader that answers. */
  const asLeader = (act: (client: typeof swarm) => void) => {
    const leader = findLeader(world, store())
    try {
      if (leader !== undefined) act(driveSwarm(simulator, leader.name))
      return leader !== undefined
    } catch {
      return false
    }
  }
  const changeSpec = (name: string, change: (spec: ApiServiceSpec) => ApiServiceSpec) =>
    asLeader(client => client.changeService(name, change))

  function look() {
    const onMachines = Object.values(world.machines)
    const silent = new Set(
      onMachines.flatMap(one =>
        hasSession(world, store(), one) && canCommit(world, store()) ? [] : (one.membership?.nodeId ?? ''),
      ),
    )
    const running = onMachines
      .flatMap(one => Object.values(one.tasks).filter(task => one.containers[task.containerId]?.state === 'running'))
      .filter(({ status }) => status.state === 'running')
    const followed = running
      // Swarm no longer follows a task that it has deleted, or that it has given up with its node.
      .filter(({ taskId, assigned }) => {
        const stored = store().tasks[taskId]
        return (
          stored !== undefined &&
          !(stored.desiredState !== 'running' && wasGivenUp(taskId, silent.has(assigned.nodeId)))
        )
      })
    seconds.set(Math.round(world.now / 1000), {
      running: new Set(running.map(({ assigned }) => slotOf(assigned))),
      runningTasks: new Set(followed.map(({ taskId }) => taskId)),
      failedTasks: new Set(
        onMachines.flatMap(one =>
          Object.values(one.tasks).flatMap(task => (hasFailed(task.status) ? task.taskId : [])),
        ),
      ),
      silent,
      hasLeader: findLeader(world, store()) !== undefined && canCommit(world, store()),
      isAnswered: watcher.app.state.swarm.polling.link.kind === 'live',
    })
    for (const tasks of Map.groupBy(Object.values(store().tasks), slotOf).values()) {
      for (const [index, { id }] of tasks.slice(1).entries()) {
        const before = tasks[index]?.id ?? ''
        if (!successors.has(before)) successors.set(before, id)
      }
    }
    for (const [name, { at, run }] of undo) if (world.now >= at && run() !== false) undo.delete(name)
  }
  const givenUp = new Set<string>()
  const wasGivenUp = (id: string, isSilent: boolean) => (isSilent ? givenUp.add(id) : givenUp).has(id)

  function apply(change: History['steps'][number]['change']) {
    if (change.kind === 'crash') {
      const task = Object.values(store().tasks).find(
        one => one.serviceName === change.service && one.status.state === 'running',
      )
      if (task !== undefined) simulator.inject({ kind: 'kill-container', taskId: task.id, exitCode: 1 })
    } else if (change.kind === 'update') {
      changeSpec(change.service, spec => ({
        ...spec,
        TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { Image: change.image, Env: [`AT=${world.now}`] } },
      }))
    } else if (change.kind === 'scale') {
      changeSpec('web', spec => ({ ...spec, Mode: { Replicated: { Replicas: change.replicas } } }))
    } else if (undo.has(change.machine)) {
      // The machine has a fault already.
    } else if (change.kind === 'prune') {
      swarm.begin('POST', '/containers/prune', undefined, change.machine)
    } else {
      const { kind, machine: name } = change
      const setAvailability = (Availability: 'drain' | 'active') =>
        asLeader(client => client.changeNode(name, { Availability }))
      if (kind === 'drain') setAvailability('drain')
      else swarm.strike(name, kind)
      const run = () =>
        kind === 'drain' ? setAvailability('active') : swarm.strike(name, kind === 'cut' ? 'heal' : 'start')
      undo.set(name, { at: world.now + change.seconds * 1000, run })
    }
  }

  watcher.pass(60, look)
  for (const { change, pauseS } of steps) {
    apply(change)
    watcher.pass(pauseS, look)
  }
  const isCalm = () =>
    [...seconds.values()].slice(-10).every(({ silent, isAnswered }) => silent.size === 0 && isAnswered)
  watcher.passUntil('all machines are back', () => undo.size === 0 && isCalm(), look)
  return {
    seconds,
    successors,
    watcher,
    latecomer: new AppOnSwarm(swarm, { machines: MANAGERS }),
    now: Math.round(world.now / 1000),
  }
}

/** Returns the first wrong second of each slot, and counts the cells. */
function compare(
  { seconds, successors, now }: ReturnType<typeof play>,
  { app: { state } }: AppOnSwarm,
  hasWatched: boolean,
  counts: Record<string, number>,
) {
  const between = (from: number, to: number) =>
    Array.from({ length: to - from + 1 }, (_, index) => seconds.get(from + index) ?? []).flat()
  // Swarm deletes the tasks of a slot in any order. Without the next task, nothing bounds an end that was reported late.
  const listed = state.swarm.reading?.cluster.snapshot.tasks ?? []
  const nodesWithoutSuccessor = new Set(
    listed.flatMap(({ id, nodeId, state }) => {
      const next = successors.get(id)
      const isGone = next !== undefined && !listed.some(other => other.id === next)
      return isGone && state !== 'running' && [...seconds.values()].some(one => one.silent.has(nodeId) && one.hasLeader)
        ? nodeId
        : []
    }),
  )
  const scale = { cells: now, cellMs: 1000, endsAt: EPOCH_MS + now * 1000 }
  return (state.swarm.reading?.cluster.services ?? []).flatMap(entry =>
    [...observedTasksBySlot(state.swarm.taskHistory)(entry)].flatMap(([key, tasks]) => {
      const slot = `${entry.service.name} ${key}`
      const lives = findSlotLives(state, entry, tasks)
      const cells = drawTimeLine(lives, scale, entry.kind)
      const wrong = cells.findIndex(({ moment, life }, at) => {
        if (life === null || at < TOLERANCE_S) return false
        counts[moment] = (counts[moment] ?? 0) + 1
        const near = between(at - TOLERANCE_S, at + TOLERANCE_S)
        const isSilent = ({ silent }: Second) => silent.has(life.task.nodeId)
        if (moment === 'unknown' || moment === 'lost') {
          const around = between(at - TOLERANCE_S, at + (moment === 'lost' ? HEARTBEATS_S : TOLERANCE_S))
          return hasWatched && !around.some(one => isSilent(one) || !one.isAnswered)
        }
        if (moment === 'failed') {
          const failedAt = [...seconds].find(([, one]) => one.failedTasks.has(life.task.id))?.[0] ?? at
          return Math.abs(failedAt - at) > TOLERANCE_S && !between(failedAt - 1, failedAt + 1).some(isSilent)
        }
        if (moment !== 'running') {
          // Less than a second passes between two tasks of an update, so one task has to run in both seconds.
          const runsOn = (one: Second, index: number) =>
            tasks.some(
              ({ task }) => one.runningTasks.has(task.id) && near[index + 1]?.runningTasks.has(task.id) !== false,
            )
          return near.every(runsOn) && !(hasWatched && near.some(isSilent))
        }
        if (near.some(({ running }) => running.has(slot))) return false
        const isLeaderStale = near.some(({ hasLeader }) => !hasLeader)
        const before = between(at - HEARTBEATS_S - (isLeaderStale ? STALE_LEADER_S : 0), at)
        if (before.some(one => one.runningTasks.has(life.task.id)) && before.some(isSilent)) return false
        if (hasWatched) return true
        if (life.ending !== null && nodesWithoutSuccessor.has(life.task.nodeId)) return false
        const lately = between(at - NEW_LEADER_S - HEARTBEATS_S, at)
        if (near.some(isSilent) && lately.some(({ hasLeader }) => !hasLeader)) return false
        const startedAt = [...seconds].find(([, one]) => one.runningTasks.has(life.task.id))?.[0] ?? now
        const isStartUnknown = life.start !== null && life.start.latest - life.start.earliest >= USUAL_START_S * 1000
        return !(isStartUnknown && at < startedAt)
      })
      if (wrong < 0) return []
      const drawn = cells.map(({ moment }) => SIGNS[moment]).join('')
      const real = cells.map((_, at) => (seconds.get(at)?.running.has(slot) ? '#' : ' ')).join('')
      const excerpt = (line: string) => line.slice(Math.max(0, wrong - 60), wrong + 80)
      const who = hasWatched ? 'watcher' : 'latecomer'
      return `${who}, ${slot}, second ${wrong}:\ndrawn |${excerpt(drawn)}|\nreal  |${excerpt(real)}|`
    }),
  )
}

test('the slots show what really ran, for a dashboard that watched and for one that starts afterwards', async () => {
  const counts = { watcher: {}, latecomer: {} } as Record<'watcher' | 'latecomer', Record<string, number>>
  await fc.assert(
    fc.asyncProperty(histories, async history => {
      // Caches hold their weak references until the event loop turns.
      await setImmediate()
      const played = play(history)
      const wrong = [
        ...compare(played, played.watcher, true, counts.watcher),
        ...compare(played, played.latecomer, false, counts.latecomer),
      ]
      assert.ok(wrong.length === 0, wrong.join('\n'))
    }),
    { seed: Number(process.env.SEED ?? 88), numRuns: Number(process.env.RUNS ?? 15), endOnFailure: true },
  )
  for (const { running = 0, waiting = 0, lost = 0, failed = 0, unknown = 0 } of Object.values(counts)) {
    assert.ok(waiting > 0 && lost > 0 && failed > 0 && unknown > 0, 'the histories have all kinds of trouble')
    assert.ok(unknown < running / 4, 'unknown time is the exception')
  }
})
