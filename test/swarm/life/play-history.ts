import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type Alert, describeChange } from '../../../source/cli/commands/watch/alert.ts'
import { createProblemFinder } from '../../../source/cli/commands/watch/find-open-problems.ts'
import { followProblems } from '../../../source/cli/commands/watch/follow-problems.ts'
import { createLineBuilder } from '../../../source/dashboard/features/history/recorder/line-builder.ts'
import { observeStep, type StepObservation } from '../../../source/dashboard/features/history/recorder/observe-step.ts'
import { HEADLESS_LOGIC } from '../../../source/dashboard/headless.ts'
import { drawNoProblems } from '../../../source/dashboard/screens/overview/problems-panel.tsx'
import { listProblems } from '../../../source/dashboard/screens/problems/problem-list.ts'
import { problemsOf } from '../../../source/dashboard/screens/problems/problems.ts'
import { findSlotContext } from '../../../source/dashboard/screens/slot/slot-context.ts'
import { findOwnUpdateFailure, findTroubledTask } from '../../../source/dashboard/screens/slot/troubled-task.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import type { RecordedLine } from '../../../source/recording/line.ts'
import { hasSession } from '../../../source/simulator/agent/reports.ts'
import { canCommit, findLeader } from '../../../source/simulator/raft.ts'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import type { StoredTask } from '../../../source/simulator/state/objects.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { hasFailed } from '../../../source/swarm/life/outcome.ts'
import { textOfRow } from '../../../source/text/row.ts'
import {
  driveSwarm,
  EPOCH_MS,
  emptyScenario,
  serviceSpec,
  setHeartbeat,
  setHistoryLimit,
} from '../../helpers/simulated-swarm.ts'
import { RemoteApp, type WatcherFault } from './remote-app.ts'

/** Plays random histories in the simulator, and keeps what really happened beside what a dashboard and `watch` saw. */

const IMAGES = {
  'good:1': {},
  'good:2': { stopMs: [500, 6000] as const },
  'slow:1': { pullMs: [8000, 40_000] as const },
  'crash:1': { exit: { chance: 1, afterMs: [1000, 8000] as const, code: 1 } },
  'shaky:1': { exit: { chance: 0.7, afterMs: [5000, 60_000] as const, code: 137 } },
  'broken:1': { startError: 'no such file or directory' },
  'missing:1': { isMissing: true },
}

/** Only the healthy histories use them. */
const SLOW_IMAGES = {
  'warm:1': { healthyAfterMs: [70_000, 100_000] as const },
  'large:1': { pullMs: [70_000, 100_000] as const },
  'recycled:1': { exit: { chance: 1, afterMs: [70_000, 100_000] as const, code: 0 } },
}

const SLOW_CHECK = { Test: ['CMD', 'true'], Interval: 5e9, StartPeriod: 120e9 }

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
  fc.record({
    kind: fc.constant('scale to 0' as const),
    service: fc.constantFrom('web', 'db', 'db'),
    seconds: fc.constantFrom(5, 40),
  }),
  fc.record({ kind: fc.constant('all off' as const), seconds: fc.constantFrom(20, 120, 300) }),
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

/** A fault of the watcher that begins together with a change. */
const hits = (...faults: readonly WatcherFault[]) =>
  fc.oneof(
    { weight: 2, arbitrary: fc.constant(undefined) },
    fc.record({ fault: fc.constantFrom(...faults), seconds: fc.constantFrom(8, 25, 50, 100) }),
  )

/** Over ssh, a silent manager is given up after 17 s. So a change to another one takes up to 45 s. */
const loginS = fc.constantFrom(null, null, 1, 10, 28)

/** Updates to images that work, some of them before the last one has ended. */
const healthyUpdate = fc.record({
  kind: fc.constant('update' as const),
  service,
  image: fc.constantFrom('good:1', 'good:2'),
})

/** The watcher may sleep. */
export const healthyUpdates = fc.record({
  seed: fc.nat(1000),
  clockS: fc.constant(0),
  steps: fc.array(fc.record({ change: healthyUpdate, hit: hits('sleep'), pauseS: fc.constantFrom(10, 45) }), {
    minLength: 3,
    maxLength: 5,
  }),
})

const NEW_SERVICES = { shop: 'warm:1', search: 'large:1', consumer: 'recycled:1' }

const creations = Object.entries(NEW_SERVICES).map(([name, image]) =>
  fc.record({
    kind: fc.constant('create' as const),
    service: fc.constant(name),
    image: fc.constant(image),
    replicas: fc.constantFrom(1, 2, 3, 3),
  }),
)

const routineChange = fc.oneof(
  fc.record({
    kind: fc.constant('scale' as const),
    service: fc.constantFrom(...Object.keys(NEW_SERVICES)),
    replicas: fc.integer({ min: 0, max: 5 }),
  }),
  fc.record({ kind: fc.constant('drain' as const), machine, seconds: fc.constantFrom(40, 120) }),
)

/** An update gets the time to finish, because Swarm pauses it if a drain stops one of its new tasks. */
const routineStep = fc.oneof(
  { weight: 3, arbitrary: fc.record({ change: routineChange, pauseS: fc.constantFrom(10, 80, 80) }) },
  fc.record({ change: healthyUpdate, pauseS: fc.constant(80) }),
)

/**
 * New services that start slowly or exit with 0, and then updates, scales and drains. Nothing fails. The watcher stays
 * awake: after a sleep, it can't tell whether a replaced task had run.
 */
export const healthyHistories = fc.record({
  seed: fc.nat(1000),
  clockS: fc.constant(0),
  steps: fc
    .tuple(
      fc.tuple(...creations.map(creation => fc.record({ change: creation, pauseS: fc.constantFrom(10, 45) }))),
      fc.array(routineStep, {
        minLength: 4,
        maxLength: 6,
      }),
    )
    .map(parts => parts.flat()),
})

/** A service that starts slowly crashes, runs again, and is scaled to 0 and back. Quick starts show no cause. */
export const slowRestarts = fc.record({
  seed: fc.nat(1000),
  clockS: fc.constantFrom(0, -420, 7200),
  steps: fc.tuple(fc.constantFrom(1, 3), fc.constantFrom(10, 80)).map(([replicas, pauseS]) => [
    { change: { kind: 'create', service: 'shop', image: 'warm:1', replicas }, pauseS: 110 },
    { change: { kind: 'crash', service: 'shop' }, pauseS: 120 },
    { change: { kind: 'scale', service: 'shop', replicas: 0 }, pauseS },
    { change: { kind: 'scale', service: 'shop', replicas }, pauseS: 45 },
  ]),
})

export const histories = fc.record({
  seed: fc.nat(1000),
  clockS: fc.constantFrom(0, 0, -420, -42, 30, 7200),
  loginS,
  heartbeatS: fc.constantFrom(5, 5, 5, 20),
  /** The restart policy of db, whose only task has no other node. */
  dbRestart: fc.constantFrom(undefined, undefined, { MaxAttempts: 1 }, { MaxAttempts: 2 }, { Condition: 'none' }),
  steps: fc.array(
    fc.record({
      change: changes,
      hit: hits('sleep', 'sleep', 'cut', 'offline', 'silence'),
      pauseS: fc.constantFrom(10, 45, 70),
    }),
    { minLength: 3, maxLength: 6 },
  ),
})

type ValueOf<Arbitrary> = Arbitrary extends fc.Arbitrary<infer Value> ? Value : never

export type History = ValueOf<typeof histories> | ValueOf<typeof healthyHistories>

/** One second of the simulator. Slots are named `web 1`, or by the ID of the node for a global service. */
export type Second = {
  readonly running: ReadonlySet<string>
  /** The services with a running container or scaled to 0, and those with one that Swarm wants and can reach. */
  readonly up: ReadonlySet<string>
  readonly serving: ReadonlySet<string>
  /** The IDs of the tasks with a running container, and of those among them that Swarm follows. */
  readonly runningContainers: ReadonlySet<string>
  readonly runningTasks: ReadonlySet<string>
  readonly failedTasks: ReadonlySet<string>
  readonly listedTasks: ReadonlySet<string>
  readonly shownTasks: ReadonlySet<string>
  /** The IDs of the nodes that have no session with a leader. */
  readonly silent: ReadonlySet<string>
  readonly hasLeader: boolean
  readonly isAnswered: boolean
  readonly isAsleep: boolean
  /** The manager in use is cut off. As the leader, it answers from its own store until it steps down. */
  readonly isManagerCut: boolean
  /** The dashboard shows that all is well. */
  readonly isAllClear: boolean
  /** What its problems say about the slots that are down. */
  readonly blames: readonly Blame[]
}

/** `since`: when a slot that Swarm does not restart went down, in seconds. */
type Blame = { readonly slot: string; readonly taskId: string | undefined; readonly since: number | undefined }

/** A stopped update has a cause of its own, which may be older than the outage. */
function listBlames(state: State): readonly Blame[] {
  const cluster = state.swarm.reading?.cluster
  return [...problemsOf(state)].flatMap(([id, { slots }]) => {
    const entry = cluster?.serviceById.get(id)
    if (entry === undefined) return []
    return slots.flatMap(slot => {
      const { downReason, key } = slot
      const context = findSlotContext(state, slot, entry, cluster)
      const task = findTroubledTask(context)
      if (downReason === null || (task !== null && task === findOwnUpdateFailure(context))) return []
      const since = downReason.kind === 'ended' ? (downReason.since - EPOCH_MS) / 1000 : undefined
      return { slot: `${entry.service.name} ${key}`, taskId: task?.id, since }
    })
  })
}

export const slotOf = ({ serviceName, slot, nodeId }: StoredTask) => `${serviceName} ${slot || nodeId}`

/** Settings under which Swarm keeps few traces of a task. Left out: Swarm's defaults. */
export const briefTraces = fc.record({
  historyLimit: fc.constantFrom(0, 1, 1, 2, 5),
  restart: fc.constantFrom({ Delay: 0 }, { Delay: 0 }, { Delay: 1e9 }, { Condition: 'on-failure' }, {}),
})

/** With a short history, Swarm deletes the only task that shows a reboot which it has not noticed. */
export const dropUnnoticedReboots = (history: History, { historyLimit }: Traces): History =>
  historyLimit > 2
    ? history
    : { ...history, heartbeatS: 5, steps: history.steps.filter(({ change }) => change.kind !== 'all off') }

type Traces = Partial<ValueOf<typeof briefTraces>>

export const FOR_S = 30
/** A node that keeps failing stays a problem for half an hour. */
const MAX_SECONDS = 3000

/** One second of `watch`. */
type WatchedSecond = { at: number; isAsleep: boolean; reading: ApiReading | null; alerts: readonly Alert[] }

/** Turns the program into `watch`. Its alerts are added to the returned list. */
function collectAlerts({ app }: RemoteApp): Alert[] {
  const [findProblems, follow] = [createProblemFinder('here', FOR_S * 1000), followProblems(FOR_S * 1000)]
  const alerts: Alert[] = []
  let pausedMs = 0
  app.logic = HEADLESS_LOGIC
  app.observe = (event, _before, state) => {
    if (event.kind === 'resumed') pausedMs += event.pausedMs
    const observation = findProblems(state, state.now - pausedMs)
    for (const change of observation === null ? [] : follow(observation))
      alerts.push(describeChange(change, state, 'here').alert)
  }
  return alerts
}

export function play(history: History, { historyLimit, restart }: Traces = {}) {
  const { seed, clockS, loginS = null, heartbeatS = 5, dbRestart, steps } = history
  const scenario = emptyScenario({ images: { ...IMAGES, ...SLOW_IMAGES } })
  const machines = scenario.machines.map(one =>
    one.name === 'node4' ? { ...one, health: { clockOffsetMs: clockS * 1000 } } : one,
  )
  /** Each version of each task in the managers' store, oldest first, by task ID. */
  const versions = new Map<string, readonly StoredTask[]>()
  const simulator = createSimulator(buildWorld({ ...scenario, machines }, seed, EPOCH_MS), (_swarm, committed) => {
    for (const { kind, after } of committed)
      if (kind === 'task' && after !== null) versions.set(after.id, [...(versions.get(after.id) ?? []), after])
  })
  const { world } = simulator
  const swarm = driveSwarm(simulator)
  if (historyLimit !== undefined) setHistoryLimit(swarm, historyLimit)
  if (heartbeatS !== 5) setHeartbeat(swarm, heartbeatS)
  for (const spec of SERVICES) {
    const RestartPolicy = spec.Name === 'db' && dbRestart ? { ...restart, ...dbRestart } : restart
    swarm.create({ ...spec, TaskTemplate: { RestartPolicy, ...spec.TaskTemplate } })
  }
  const observations: StepObservation[] = []
  const route = { machines: MANAGERS, loginS }
  const watcher = new RemoteApp(swarm, route)
  watcher.app.observe = (event, before, after) => {
    const observation = observeStep(event, before, after)
    if (observation !== null) observations.push(observation)
  }
  const watch = new RemoteApp(swarm, route, { intervalMs: 5000, hasHistory: false })
  const newAlerts = collectAlerts(watch)
  const watched: WatchedSecond[] = []
  const store = () => Object.values(world.swarms)[0] ?? assert.fail('no swarm')
  const seconds = new Map<number, Second>()
  /** The ID of the next task in the slot, by task ID. */
  const successors = new Map<string, string>()
  /** When the container of a task started, in milliseconds of the world, by task ID. */
  const starts = new Map<string, number>()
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
    const { state } = watcher.app
    const onMachines = Object.values(world.machines)
    const silent = new Set(
      onMachines.flatMap(one =>
        hasSession(world, store(), one) && canCommit(world, store()) ? [] : (one.membership?.nodeId ?? ''),
      ),
    )
    for (const { taskId, startedAt } of onMachines.flatMap(one => Object.values(one.containers)))
      if (startedAt !== null) starts.set(taskId, startedAt)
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
    const up = new Set(running.map(({ assigned }) => assigned.serviceName))
    for (const name of scaledAway.keys())
      if (
        !undo.has(name) &&
        followed.some(({ assigned }) => assigned.serviceName === name && assigned.createdAt > scaledAway.get(name))
      )
        scaledAway.delete(name)
    seconds.set(Math.round(world.now / 1000), {
      running: new Set(running.map(({ assigned }) => slotOf(assigned))),
      up: up.union(scaledAway),
      serving: new Set(
        running.flatMap(({ taskId, assigned }) =>
          store().tasks[taskId]?.desiredState === 'running' && !silent.has(assigned.nodeId) ? assigned.serviceName : [],
        ),
      ),
      isAllClear:
        !watcher.isAsleep &&
        listProblems(state).length === 0 &&
        textOfRow(drawNoProblems(state)).includes('No problems'),
      blames: watcher.reading === null ? [] : listBlames(state),
      runningContainers: new Set(running.map(({ taskId }) => taskId)),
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
      isAnswered: watcher.reading !== null,
      isAsleep: watcher.isAsleep,
      isManagerCut: world.machines[MANAGERS[state.swarm.polling.host]].isNetworkCut,
    })
    for (const tasks of Map.groupBy(Object.values(store().tasks), slotOf).values()) {
      for (const [index, { id }] of tasks.slice(1).entries()) {
        const before = tasks[index]?.id ?? ''
        if (!successors.has(before)) successors.set(before, id)
      }
    }
    for (const [name, { at, run }] of undo) if (world.now >= at && run() !== false) undo.delete(name)
  }
  /** The services that have not run since their scale to 0, and its time. */
  const scaledAway = new Map<string, number>()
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
      changeSpec(change.service ?? 'web', spec => ({ ...spec, Mode: { Replicated: { Replicas: change.replicas } } }))
    } else if (change.kind === 'create') {
      const spec = serviceSpec(change.service, change)
      const ContainerSpec = { Image: change.image, ...(change.image === 'warm:1' && { Healthcheck: SLOW_CHECK }) }
      swarm.create({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ContainerSpec } })
    } else if (change.kind === 'scale to 0') {
      // Once the attempts are used up, Swarm starts no task after such a scale, and the older failure stays the cause.
      if (change.service === 'db' && dbRestart?.MaxAttempts !== undefined) return
      const scale = (Mode: ApiServiceSpec['Mode']) => changeSpec(change.service, spec => ({ ...spec, Mode }))
      const run = () => scale(SERVICES.find(({ Name }) => Name === change.service)?.Mode)
      if (scale({ Replicated: { Replicas: 0 } })) {
        undo.set(change.service, { at: world.now + change.seconds * 1000, run })
        scaledAway.set(change.service, world.now)
      }
    } else if (change.kind === 'all off') {
      // During another fault, it would hit only some machines.
      for (const { name } of undo.size === 0 ? machines : []) apply({ ...change, kind: 'poweroff', machine: name })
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

  function passForWatch() {
    swarm.pass(1000)
    const { isAsleep, reading } = watch.catchUp()
    watched.push({ at: Math.round(world.now / 1000), isAsleep, reading, alerts: newAlerts.splice(0) })
  }
  function pass(count: number) {
    for (let second = 0; second < count; second++) {
      passForWatch()
      watcher.catchUp()
      look()
    }
  }

  for (const one of [watcher, watch]) one.catchUp()
  pass(60)
  for (const { change, hit, pauseS } of steps) {
    if (hit !== undefined) for (const one of [watcher, watch]) one.hit(hit.fault, hit.seconds)
    apply(change)
    pass(pauseS)
  }
  const isCalm = () =>
    [...seconds.values()].slice(-10).every(({ silent, isAnswered }) => silent.size === 0 && isAnswered)
  while (undo.size > 0 || watcher.hasFault || !isCalm()) {
    assert.ok(seconds.size < MAX_SECONDS, 'all machines come back')
    pass(1)
  }
  const [latecomer, now] = [new RemoteApp(swarm, route).catchUp(), Math.round(world.now / 1000)]

  // Each alert has to end after a repair.
  const count = (event: string) => watched.flatMap(({ alerts }) => alerts).filter(one => one.event === event).length
  if (count('begin') > count('end'))
    for (const { Name = '' } of SERVICES) apply({ kind: 'update', service: Name, image: 'good:1' })
  while (count('begin') > count('end') && watched.length < MAX_SECONDS) passForWatch()
  return {
    seconds,
    successors,
    versions,
    starts,
    watched,
    observations,
    wrongClockId: clockS === 0 ? null : world.machines.node4?.membership?.nodeId,
    clockS,
    heartbeatS,
    nodeNames: new Map(Object.values(world.machines).map(one => [one.membership?.nodeId, one.name])),
    watcher,
    latecomer,
    now,
  }
}

export type Played = ReturnType<typeof play>

/** The recording of the dashboard that watched. A recorder drops readings that arrive while it is busy. */
export async function record({ observations }: Played): Promise<readonly RecordedLine[]> {
  const lines: RecordedLine[] = []
  const recorder = createLineBuilder({
    tool: '0',
    onLines: made => void lines.push(...made.lines),
    onError: assert.ifError,
  })
  for (const observation of observations) {
    recorder.add(observation)
    await recorder.whenDone()
  }
  return lines
}
