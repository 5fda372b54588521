import assert from 'node:assert/strict'
import fc from 'fast-check'
import { findOpenProblems } from '../../../source/cli/commands/watch/find-open-problems.ts'
import { followProblems } from '../../../source/cli/commands/watch/follow-problems.ts'
import { createLineBuilder } from '../../../source/dashboard/features/history/recorder/line-builder.ts'
import { observeStep, type StepObservation } from '../../../source/dashboard/features/history/recorder/observe-step.ts'
import { drawNoProblems } from '../../../source/dashboard/screens/overview/problems-panel.tsx'
import { listProblems } from '../../../source/dashboard/screens/problems/problem-list.ts'
import type { RecordedLine } from '../../../source/recording/line.ts'
import { hasSession } from '../../../source/simulator/agent/reports.ts'
import { canCommit, findLeader } from '../../../source/simulator/raft.ts'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import type { StoredTask } from '../../../source/simulator/state/objects.ts'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { hasFailed } from '../../../source/swarm/life/outcome.ts'
import { textOfRow } from '../../../source/text/row.ts'
import { driveSwarm, EPOCH_MS, emptyScenario, serviceSpec, setHistoryLimit } from '../simulated-swarm.ts'
import { AppOnSwarm } from './app-on-swarm.ts'

/** Plays random histories in the simulator, and keeps what really happened beside what a dashboard saw. */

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

/** Updates to images that work, some of them before the last one has ended. */
export const healthyUpdates = fc.record({
  seed: fc.nat(1000),
  clockS: fc.constant(0),
  steps: fc.array(
    fc.record({
      change: fc.record({ kind: fc.constant('update' as const), service, image: fc.constantFrom('good:1', 'good:2') }),
      pauseS: fc.constantFrom(10, 45),
    }),
    { minLength: 3, maxLength: 5 },
  ),
})

export const histories = fc.record({
  seed: fc.nat(1000),
  clockS: fc.constantFrom(0, 0, -420, -42, 30, 7200),
  steps: fc.array(fc.record({ change: changes, pauseS: fc.constantFrom(10, 45, 70) }), { minLength: 3, maxLength: 6 }),
})

export type History = typeof histories extends fc.Arbitrary<infer Value> ? Value : never

/** One second of the simulator. Slots are named `web 1`, or by the ID of the node for a global service. */
export type Second = {
  readonly running: ReadonlySet<string>
  /** The services with a running container, and those with one that Swarm wants and can reach. */
  readonly up: ReadonlySet<string>
  readonly serving: ReadonlySet<string>
  readonly runningTasks: ReadonlySet<string>
  readonly failedTasks: ReadonlySet<string>
  readonly listedTasks: ReadonlySet<string>
  readonly shownTasks: ReadonlySet<string>
  /** The IDs of the nodes that have no session with a leader. */
  readonly silent: ReadonlySet<string>
  readonly hasLeader: boolean
  readonly isAnswered: boolean
  /** The dashboard shows that all is well. */
  readonly isAllClear: boolean
}

const slotOf = ({ serviceName, slot, nodeId }: StoredTask) => `${serviceName} ${slot || nodeId}`

/** Settings under which Swarm keeps few traces of a task. Left out: Swarm's defaults. */
export const briefTraces = fc.record({
  historyLimit: fc.constantFrom(0, 1, 1, 2, 5),
  restart: fc.constantFrom({ Delay: 0 }, { Delay: 0 }, { Delay: 1e9 }, { Condition: 'on-failure' }, {}),
})

type Traces = Partial<typeof briefTraces extends fc.Arbitrary<infer Value> ? Value : never>

export function play({ seed, clockS, steps }: History, { historyLimit, restart }: Traces = {}) {
  const scenario = emptyScenario({ images: IMAGES })
  const machines = scenario.machines.map(one =>
    one.name === 'node4' ? { ...one, health: { clockOffsetMs: clockS * 1000 } } : one,
  )
  const simulator = createSimulator(buildWorld({ ...scenario, machines }, seed, EPOCH_MS))
  const { world } = simulator
  const swarm = driveSwarm(simulator)
  if (historyLimit !== undefined) setHistoryLimit(swarm, historyLimit)
  for (const spec of SERVICES) swarm.create({ ...spec, TaskTemplate: { RestartPolicy: restart, ...spec.TaskTemplate } })
  const observations: StepObservation[] = []
  const watcher = new AppOnSwarm(swarm, {
    machines: MANAGERS,
    observe: (event, before, after) => {
      const observation = observeStep(event, before, after)
      if (observation !== null) observations.push(observation)
    },
  })
  const [findProblems, follow] = [findOpenProblems('here', 30_000), followProblems(30_000)]
  const alerts: string[] = []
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
    const { state } = watcher.app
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
      up: new Set(running.map(({ assigned }) => assigned.serviceName)),
      serving: new Set(
        running.flatMap(({ taskId, assigned }) =>
          store().tasks[taskId]?.desiredState === 'running' && !silent.has(assigned.nodeId) ? assigned.serviceName : [],
        ),
      ),
      isAllClear: listProblems(state).length === 0 && textOfRow(drawNoProblems(state)).includes('No problems'),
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
    const observation = findProblems(watcher.app.state, watcher.app.now)
    for (const { problem } of observation === null ? [] : follow(observation)) alerts.push(problem.text)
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
    alerts,
    observations,
    wrongClockId: clockS === 0 ? null : world.machines.node4?.membership?.nodeId,
    watcher,
    latecomer: new AppOnSwarm(swarm, { machines: MANAGERS }),
    now: Math.round(world.now / 1000),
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
