import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import fc from 'fast-check'
import { drawTimeLine, type TimeLineMoment } from '../../../source/dashboard/components/slots/time-line.ts'
import { findSlotLives, observedTasksBySlot } from '../../../source/dashboard/state/slot-tasks.ts'
import { hasSession } from '../../../source/simulator/agent/reports.ts'
import { canCommit, findLeader } from '../../../source/simulator/raft.ts'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import type { StoredTask } from '../../../source/simulator/state/objects.ts'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { hasFailed } from '../../../source/swarm/life/outcome.ts'
import type { TaskLife } from '../../../source/swarm/life/task-life.ts'
import type { Task } from '../../../source/swarm/snapshot/task.ts'
import { AppOnSwarm } from '../../helpers/dashboard/app-on-swarm.ts'
import { HAS_USUAL_CASES, seeded } from '../../helpers/properties.ts'
import { SIGNS } from '../../helpers/rendering/slot-pictures.ts'
import { driveSwarm, EPOCH_MS, emptyScenario, serviceSpec, setHistoryLimit } from '../../helpers/simulated-swarm.ts'
import { sweepRuns } from '../../helpers/sweeps.ts'

/** Compares the slots of a dashboard with the containers that really ran in the simulator, second by second. */

/** Readings are a second apart, so are the cells, and a failure takes a cell of its own. */
const TOLERANCE_S = 3
/** Swarm notices a lost node after up to three heartbeats and their jitter. A shorter outage leaves no trace. */
const HEARTBEATS_S = 20
/** A leader that has lost its majority answers for this long, and can mark no node as down. */
const STALE_LEADER_S = 20
/** A new leader waits this long for each node, and keeps no trace of the time before it led. */
const NEW_LEADER_S = 35
/** A start whose time Swarm has overwritten is taken to be no later than this after Swarm let the task start. */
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
  clockS: fc.constantFrom(0, 0, -420, -42, 30, 7200),
  steps: fc.array(fc.record({ change: changes, pauseS: fc.constantFrom(10, 45, 70) }), { minLength: 3, maxLength: 6 }),
})

type History = typeof histories extends fc.Arbitrary<infer Value> ? Value : never

/** One second of the simulator. Slots are named `web 1`, or by the ID of the node for a global service. */
type Second = {
  readonly running: ReadonlySet<string>
  readonly runningTasks: ReadonlySet<string>
  readonly failedTasks: ReadonlySet<string>
  readonly listedTasks: ReadonlySet<string>
  readonly shownTasks: ReadonlySet<string>
  /** The IDs of the nodes that have no session with a leader. */
  readonly silent: ReadonlySet<string>
  readonly hasLeader: boolean
  readonly isAnswered: boolean
}

const slotOf = ({ serviceName, slot, nodeId }: StoredTask) => `${serviceName} ${slot || nodeId}`

/** Settings under which Swarm keeps few traces of a task. Left out: Swarm's defaults. */
const briefTraces = fc.record({
  historyLimit: fc.constantFrom(0, 1, 1, 2, 5),
  restart: fc.constantFrom({ Delay: 0 }, { Delay: 0 }, { Delay: 1e9 }, { Condition: 'on-failure' }, {}),
})

type Traces = Partial<typeof briefTraces extends fc.Arbitrary<infer Value> ? Value : never>

function play({ seed, clockS, steps }: History, { historyLimit, restart }: Traces = {}) {
  const scenario = emptyScenario({ images: IMAGES })
  const machines = scenario.machines.map(one =>
    one.name === 'node4' ? { ...one, health: { clockOffsetMs: clockS * 1000 } } : one,
  )
  const simulator = createSimulator(buildWorld({ ...scenario, machines }, seed, EPOCH_MS))
  const { world } = simulator
  const swarm = driveSwarm(simulator)
  if (historyLimit !== undefined) setHistoryLimit(swarm, historyLimit)
  for (const spec of SERVICES) swarm.create({ ...spec, TaskTemplate: { RestartPolicy: restart, ...spec.TaskTemplate } })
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
      listedTasks: new Set(Object.keys(store().tasks)),
      shownTasks: new Set(watcher.app.state.swarm.reading?.cluster.snapshot.tasks.map(({ id }) => id)),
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
    wrongClockId: clockS === 0 ? null : world.machines.node4?.membership?.nodeId,
    watcher,
    latecomer: new AppOnSwarm(swarm, { machines: MANAGERS }),
    now: Math.round(world.now / 1000),
  }
}

type Played = ReturnType<typeof play>

/** A cell of one second, and what is needed to judge it. */
type Cell = {
  readonly at: number
  readonly moment: TimeLineMoment
  readonly life: TaskLife
  readonly slot: string
  readonly tasks: readonly Task[]
}

/** The judge of one dashboard. `isWrong` has the rules, and each exception is something that Swarm can't know. */
function createJudge({ seconds, successors, wrongClockId }: Played, listed: readonly Task[], hasWatched: boolean) {
  const between = (from: number, to: number) =>
    Array.from({ length: to - from + 1 }, (_, index) => seconds.get(from + index) ?? []).flat()
  const findFirst = (matches: (second: Second) => boolean) => [...seconds].find(([, second]) => matches(second))?.[0]
  const isSilent =
    ({ life }: Cell) =>
    (second: Second) =>
      second.silent.has(life.task.nodeId)
  const near = ({ at }: Cell) => between(at - TOLERANCE_S, at + TOLERANCE_S)
  const lacksLeader = (second: Second) => !second.hasLeader

  function isWrong(cell: Cell): boolean {
    const { at, moment, life, slot, tasks } = cell
    if (!hasWatched && tasks.some(({ nodeId }) => hasUnprovenClock(nodeId))) return false
    if (moment === 'unknown' && isStoppedAtStart(cell)) return false
    if (moment === 'unknown' || moment === 'lost') {
      const around = between(at - TOLERANCE_S, at + (moment === 'lost' ? HEARTBEATS_S : TOLERANCE_S))
      return hasWatched && !around.some(second => isSilent(cell)(second) || !second.isAnswered)
    }
    if (moment === 'failed') {
      const failedAt = findFirst(second => second.failedTasks.has(life.task.id)) ?? at
      return Math.abs(failedAt - at) > TOLERANCE_S && !between(failedAt - 1, failedAt + 1).some(isSilent(cell))
    }
    if (moment === 'running' || moment === 'stopping') {
      if (near(cell).some(({ running }) => running.has(slot)) || isUnnoticedLoss(cell)) return false
      return (
        hasWatched ||
        !(isLossWithoutLeader(cell) || isUnboundedEnd(cell) || isHiddenByUpdate(cell) || isLongStart(cell))
      )
    }
    // Less than a second passes between two tasks of an update, so one task has to run in both seconds.
    const runsOn = (second: Second, index: number, all: readonly Second[]) =>
      tasks.some(({ id }) => second.runningTasks.has(id) && all[index + 1]?.runningTasks.has(id) !== false)
    return near(cell).every(runsOn) && !(hasWatched && near(cell).some(isSilent(cell)))
  }

  /** A task was started and released between two readings. The release overwrites the time of the start. */
  function isStoppedAtStart({ at, life: { start, task } }: Cell): boolean {
    const times = [start?.earliest, task.sighting.releasedAt]
    return times.every(time => time != null && Math.abs((time - EPOCH_MS) / 1000 - at) <= 1)
  }

  function isUnnoticedLoss(cell: Cell): boolean {
    const before = between(cell.at - HEARTBEATS_S - (near(cell).some(lacksLeader) ? STALE_LEADER_S : 0), cell.at)
    return before.some(second => second.runningTasks.has(cell.life.task.id)) && before.some(isSilent(cell))
  }

  const isLossWithoutLeader = (cell: Cell) =>
    near(cell).some(isSilent(cell)) && between(cell.at - NEW_LEADER_S - HEARTBEATS_S, cell.at).some(lacksLeader)

  /** Swarm deletes the tasks of a slot in any order. Without the next task, nothing bounds an end that was reported late. */
  function isUnboundedEnd(cell: Cell): boolean {
    const { task, ending } = cell.life
    const evidence = near(cell).some(isSilent(cell)) ? listed.filter(({ nodeId }) => nodeId === task.nodeId) : [task]
    return ending !== null && evidence.some(({ id }) => !listed.some(next => next.id === (successors.get(id) ?? id)))
  }

  /** The task of a global service is reported as stopped when its node returns. If an update waited, it looks like its cause. */
  const isHiddenByUpdate = (cell: Cell) => {
    const { task } = cell.life
    const next = listed.find(({ id }) => id === successors.get(task.id))
    const isUpdated = next !== undefined && next.template.version !== task.template.version
    return task.slot === 0 && task.state === 'shutdown' && isUpdated && near(cell).some(isSilent(cell))
  }

  const isLongStart = ({ at, life: { start, task } }: Cell) =>
    start !== null &&
    start.latest - start.earliest >= USUAL_START_S * 1000 &&
    at < (findFirst(second => second.runningTasks.has(task.id)) ?? Number.POSITIVE_INFINITY)

  /** Each time of the node's tasks is possible, although its clock is wrong. */
  const hasUnprovenClock = (nodeId: string) =>
    nodeId === wrongClockId &&
    listed.every(
      ({ nodeId: id, createdAt, sighting }) =>
        id !== nodeId || (sighting.at >= createdAt - 2000 && sighting.at <= sighting.storedAt + 2000),
    )

  return isWrong
}

/** Describes the first wrong second of each slot, and counts the cells by their moment. */
function compare(played: Played, who: 'watcher' | 'latecomer', counts: Record<string, number>): readonly string[] {
  const { seconds, now } = played
  const { state } = played[who].app
  const cluster = state.swarm.reading?.cluster ?? assert.fail(`the ${who} has no reading`)
  const isWrong = createJudge(played, cluster.snapshot.tasks, who === 'watcher')
  const scale = { cells: now, cellMs: 1000, endsAt: EPOCH_MS + now * 1000 }
  return cluster.services.flatMap(entry =>
    [...observedTasksBySlot(state.swarm.taskHistory)(entry)].flatMap(([key, observed]) => {
      const [slot, tasks] = [`${entry.service.name} ${key}`, observed.map(({ task }) => task)]
      const cells = drawTimeLine(findSlotLives(state, entry, observed), scale, entry.kind)
      for (const { moment } of cells) counts[moment] = (counts[moment] ?? 0) + 1
      const wrong = cells.findIndex(
        ({ moment, life }, at) => life !== null && at >= TOLERANCE_S && isWrong({ at, moment, life, slot, tasks }),
      )
      if (wrong < 0) return []
      const excerpt = (signs: readonly string[]) => signs.slice(Math.max(0, wrong - 60), wrong + 60).join('')
      const drawn = excerpt(cells.map(({ moment }) => SIGNS[moment]))
      const real = excerpt(cells.map((_, at) => (seconds.get(at)?.running.has(slot) ? '#' : ' ')))
      return `${who}, ${slot}, second ${wrong}:\ndrawn |${drawn}|\nreal  |${real}|`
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
      assert.deepEqual(findMissedTasks(played), [])
      const wrong = [...compare(played, 'watcher', counts.watcher), ...compare(played, 'latecomer', counts.latecomer)]
      assert.ok(wrong.length === 0, wrong.join('\n'))
    }),
    { ...seeded(15), endOnFailure: true },
  )
  if (!HAS_USUAL_CASES) return
  for (const { running = 0, waiting = 0, lost = 0, failed = 0, unknown = 0 } of Object.values(counts)) {
    assert.ok(waiting > 0 && lost > 0 && failed > 0 && unknown > 0, 'the histories have all kinds of trouble')
    assert.ok(unknown < running / 4, 'unknown time is the exception')
  }
})

/** The tasks that the engine listed for two intervals, and that the watcher did not show by then or has lost since. */
function findMissedTasks({ seconds, watcher }: Played): readonly string[] {
  const { reading, taskHistory } = watcher.app.state.swarm
  const slots = (reading?.cluster.services ?? []).flatMap(entry => [
    ...observedTasksBySlot(taskHistory)(entry).values(),
  ])
  const seen = new Set(slots.flat().map(({ task }) => task.id))
  const isListed = (id: string, at: number) => seconds.get(at)?.isAnswered && seconds.get(at)?.listedTasks.has(id)
  return [...seconds].flatMap(([at, { listedTasks }]) =>
    [...listedTasks].filter(
      id => isListed(id, at) && isListed(id, at + 1) && !(seen.has(id) && seconds.get(at + 1)?.shownTasks.has(id)),
    ),
  )
}

test('the slots have every task that was listed for two intervals, with a low history limit and no restart delay', async () => {
  await fc.assert(
    fc.asyncProperty(histories, briefTraces, async (history, traces) => {
      await setImmediate()
      const crash = { change: { kind: 'crash', service: 'web' }, pauseS: 10 } as const
      const played = play({ ...history, steps: [crash, ...history.steps] }, traces)
      assert.deepEqual(findMissedTasks(played), [])
      const wrong = compare(played, 'watcher', {})
      assert.ok(wrong.length === 0, wrong.join('\n'))
    }),
    { ...seeded(sweepRuns(10)), endOnFailure: true },
  )
})
