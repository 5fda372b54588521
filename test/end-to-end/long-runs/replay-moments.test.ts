import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { HOUR_MS } from '../../../source/basics/time-units.ts'
import { createLineBuilder } from '../../../source/dashboard/features/history/recorder/line-builder.ts'
import { observeStep } from '../../../source/dashboard/features/history/recorder/observe-step.ts'
import type { DerivedState } from '../../../source/dashboard/features/history/replay/derived-state.ts'
import { loadTimeline } from '../../../source/dashboard/features/history/replay/load-timeline.ts'
import { createTimeline, type Timeline } from '../../../source/dashboard/features/history/replay/timeline.ts'
import type { AppEvent } from '../../../source/dashboard/state/event.ts'
import type { PastMoment } from '../../../source/dashboard/state/observations.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { recallTask } from '../../../source/dashboard/state/task-history.ts'
import { RECORDERS } from '../../../source/recording/allowed-fields.ts'
import type { HeaderLine, RecordedLine } from '../../../source/recording/line.ts'
import { recordState } from '../../../source/recording/record-state.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { MachineAction } from '../../../source/swarm/api/simulation.ts'
import { buildCluster } from '../../../source/swarm/cluster/build-cluster.ts'
import { readSnapshot, type Snapshot } from '../../../source/swarm/snapshot/snapshot.ts'
import { AppOnSwarm } from '../../helpers/dashboard/app-on-swarm.ts'
import { HAS_USUAL_CASES, listSeeds } from '../../helpers/properties.ts'
import { EPOCH_MS, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

/** A step of the dashboard, and the lines that a recording has of it. */
type Step = { readonly before: State; readonly after: State; readonly lines: readonly RecordedLine[] }

type Words = {
  /** Whether it is told by our clock, as of engines, or by its own, as of a simulation. */
  readonly isReal: boolean
  readonly seconds: number
  /** When it begins. */
  readonly from?: number
}

/** Some minutes of a dashboard on a swarm in which chance strikes machines, changes services and asks for operations. */
async function live(seed: number, { isReal, seconds, from }: Words): Promise<readonly Step[]> {
  const chance = chanceOf(seed)
  const seen: Seen[] = []
  const crashes = { exit: { chance: 0.5, afterMs: [1000, 9000], code: 3 } } as const
  const swarm = simulatedSwarm({ seed, images: { 'web:1': crashes }, ...(from === undefined ? {} : { epochMs: from }) })
  for (const [name, replicas] of SERVICES) swarm.create(serviceSpec(name, { replicas, image: `${name}:1` }))
  const app = new AppOnSwarm(swarm, {
    settings: { recording: { file: 'recording', startedAt: 0, stopReason: null, stoppedAt: null } },
    observe: (event, before, after) => seen.push({ event, before, after }),
  })
  if (isReal) app.adapt = asRealEngine
  for (let second = 0; second < seconds; second += 1) {
    if (chance(12) === 0) strike(app, chance)
    app.pass(1)
  }
  return linesOf(seen)
}

type Seen = { readonly event: AppEvent; readonly before: State; readonly after: State }

const SERVICES = [
  ['api', 3],
  ['web', 2],
  ['agent', 'global'],
] as const

const asRealEngine = (reading: ApiReading): ApiReading => ({ ...reading, info: { ...reading.info, Labels: [] } })

function strike(app: AppOnSwarm, chance: (below: number) => number): void {
  const { swarm } = app
  const attempt = (action: () => unknown) => {
    try {
      action()
    } catch {
      // There is no leader to do it, or it is so already.
    }
  }
  const machine = `node${chance(5) + 1}`
  const actions: readonly MachineAction[] = [
    'kill',
    'poweroff',
    'stop',
    'start',
    'start',
    'start',
    'cut',
    'heal',
    'heal',
  ]
  const [service = ''] = SERVICES[chance(SERVICES.length)] ?? []
  switch (chance(8)) {
    case 0:
      attempt(() => swarm.strike('node1', actions[chance(6)] ?? 'start'))
      return
    case 1:
    case 2:
      attempt(() => swarm.strike(machine, actions[chance(actions.length)] ?? 'start'))
      return
    case 3:
      attempt(() => swarm.changeService(service, spec => ({ ...spec, Mode: { Replicated: { Replicas: chance(6) } } })))
      return
    case 4:
      attempt(() =>
        swarm.changeService(service, spec => ({
          ...spec,
          TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: chance(1000) + 1 },
        })),
      )
      return
    case 5:
      attempt(() => swarm.changeNode(machine, { Availability: ['active', 'drain', 'pause'][chance(3)] ?? 'active' }))
      return
    case 6:
      app.refusal = [REFUSED, NO_LEADER, null][chance(3)] ?? null
      return
    default:
      app.press('2', 'g', ...Array.from({ length: chance(5) }, () => 'down'), 'dab'[chance(3)] ?? 'd', 'y')
  }
}

const REFUSED = { kind: 'refused', address: 'here' } as const
const NO_LEADER = { kind: 'no-leader', how: 'quorum', detail: 'The swarm does not have a leader' } as const

function chanceOf(seed: number): (below: number) => number {
  let state = seed
  return below => {
    state = (state * 1103515245 + 12345) % 2 ** 31
    return Math.floor((state / 2 ** 31) * below)
  }
}

async function linesOf(seen: readonly Seen[]): Promise<readonly Step[]> {
  const steps: Step[] = []
  let made: RecordedLine[] = []
  const maker = createLineBuilder({ tool: '0', onLines: ({ lines }) => void made.push(...lines), onError: raise })
  for (const { event, before, after } of seen) {
    made = []
    const observation = observeStep(event, before, after)
    if (observation !== null) maker.add(observation)
    await maker.whenDone()
    steps.push({ before, after, lines: made })
  }
  return steps
}

function raise(error: unknown): never {
  throw error
}

/** What both a state and a moment have of it. Of the cluster what the dashboard makes of a reading. */
function stood(state: State) {
  const { settings } = state
  const { reading, polling, statusTimes, journal, taskHistory, trends, resources } = state.swarm
  return {
    reading: reading && {
      snapshot: asRecorded(reading.cluster.snapshot),
      receivedAt: reading.receivedAt,
      roundTripMs: reading.roundTripMs,
      host: settings.hosts[reading.host],
    },
    ...{ seenStates: statusTimes, journal, history: taskHistory, trends },
    link: polling.link,
    read: readAtOf(resources),
  }
}

/** A snapshot has the swarm's object as the engine sends it, and a recording only its allowed fields. */
const asRecorded = (snapshot: Snapshot) => ({ ...snapshot, apiCluster: RECORDERS.swarm.record(snapshot.apiCluster) })

function wasKnown({
  reading,
  link,
  statusTimes,
  journal,
  taskHistory,
  trends,
  resources,
}: PastMoment): ReturnType<typeof stood> {
  return {
    reading: reading && {
      snapshot: buildCluster(readSnapshot(reading.api, undefined, task => recallTask(taskHistory, task))).snapshot,
      receivedAt: reading.receivedAt,
      roundTripMs: reading.roundTripMs,
      host: reading.host,
    },
    ...{ seenStates: statusTimes, journal, history: taskHistory, trends, link },
    read: readAtOf(resources),
  }
}

/** Without the swarm's own: for its tokens' sake the dashboard forgets it, and a recording never has them. */
const readAtOf = (resources: Readonly<Record<string, { readonly receivedAt: number | null }>>) =>
  Object.fromEntries(
    ['networks', 'volumes', 'secrets', 'configs'].map(name => [name, resources[name]?.receivedAt ?? null]),
  )

/** The last state at each time from the first reading on: of what came before that nothing is recorded. */
function statesOf(steps: readonly Step[]): readonly State[] {
  const begun = steps.slice(steps.findIndex(({ lines }) => lines.length > 0)).map(({ after }) => after)
  return begun.filter((state, index) => begun[index + 1]?.now !== state.now)
}

const observedIn = ({
  swarm: { statusTimes, journal, taskHistory, trends, nodeReports, polling },
}: State): DerivedState => ({
  ...{ statusTimes, journal, taskHistory, trends, nodeReports },
  link: polling.link,
})

function fromMemory(steps: readonly Step[]): Timeline {
  let before = steps[0]?.before
  const moments = createTimeline({ derivedState: () => observedIn(before as State), checkpointLines: 50 })
  for (const step of steps) {
    before = step.before
    for (const line of step.lines) moments.append(line)
    moments.extendTo(step.after.now)
  }
  return moments
}

function fromLines(steps: readonly Step[]): Timeline {
  const moments = createTimeline({ checkpointLines: 50 })
  for (const line of allLines(steps)) moments.append(line)
  return moments
}

async function fromFile(lines: readonly RecordedLine[]): Promise<Timeline> {
  const folder = await mkdtemp(join(tmpdir(), 'swarmtop-moments-'))
  const file = join(folder, 'recording')
  await writeFile(file, lines.map(line => `${JSON.stringify(line)}\n`).join(''))
  const loaded = await loadTimeline(file)
  await rm(folder, { recursive: true })
  assert.ok(loaded.ok, loaded.ok ? '' : loaded.text)
  return loaded.timeline
}

function isAsItWas(moments: Timeline, states: readonly State[]): void {
  for (const state of states) {
    assert.deepEqual(wasKnown(moments.momentAt(state.now)), stood(state), `${state.now}`)
  }
}

const allLines = (steps: readonly Step[]): readonly RecordedLine[] => steps.flatMap(({ lines }) => lines)

/** In order, and then some of them as chance will have it. */
function inAnyOrder(states: readonly State[], seed: number): readonly State[] {
  const chance = chanceOf(seed)
  return [...states, ...Array.from({ length: 60 }, () => states[chance(states.length)] as State)]
}

describe('every moment is as the dashboard had it', () => {
  const all: State[] = []
  for (const seed of listSeeds(6)) {
    const isReal = seed % 2 === 0
    test(`of ${isReal ? 'engines' : 'a simulation'}, chance ${seed}`, async () => {
      const steps = await live(seed, { isReal, seconds: 240 })
      const states = inAnyOrder(statesOf(steps), seed)
      isAsItWas(fromMemory(steps), states)
      isAsItWas(fromLines(steps), states)
      isAsItWas(await fromFile(allLines(steps)), states)
      all.push(...states)
    })
  }

  test('something happens in them', { skip: !HAS_USUAL_CASES }, () => {
    const entries = all.flatMap(({ swarm: { journal } }) => journal)
    const kinds = new Set<string>(
      entries.map(entry => (entry.kind === 'happening' ? entry.happening.kind : entry.kind)),
    )
    for (const kind of TO_HAPPEN) assert.ok(kinds.has(kind), `${kind} is not among ${[...kinds]}`)
    const links = new Set<string>(all.map(({ swarm: { polling } }) => polling.link.kind))
    assert.deepEqual([...links].toSorted(), ['failed', 'late', 'live', 'no-leader'])
    assert.ok(all.some(({ swarm: { taskHistory } }) => taskHistory.taskCount > 0 && taskHistory.seenStates.size > 0))
    assert.ok(all.some(({ swarm: { trends } }) => trends.some(({ failures }) => failures > 0)))
  })

  test('of two runs with a night between them', async () => {
    const first = await live(7, { isReal: true, seconds: 60, from: EPOCH_MS })
    const second = await live(7, { isReal: true, seconds: 60, from: EPOCH_MS + 8 * HOUR_MS })
    const moments = await fromFile([...allLines(first), ...allLines(second)])
    isAsItWas(moments, inAnyOrder(statesOf(first), 7))
    // In the second run, the slots also have the history of the first.
    for (const state of inAnyOrder(statesOf(second), 7)) {
      const { history, ...known } = wasKnown(moments.momentAt(state.now))
      const { history: ownHistory, ...own } = stood(state)
      assert.deepEqual(known, own)
      assert.equal(history.gaps.length, ownHistory.gaps.length + 1)
    }
    const [last] = statesOf(first).slice(-1)
    const unseen = moments.outline().periods.filter(({ kind }) => kind === 'unseen')
    assert.equal(unseen.length, 1)
    assert.ok(last && Math.abs((unseen[0]?.from ?? 0) - last.now) < 30_000)
  })

  test('of what is left when the oldest segment was dropped, but for what only that told', async () => {
    const steps = await live(8, { isReal: true, seconds: 200 })
    const lines = allLines(steps)
    const states = statesOf(steps)
    const cut = states[100] as State
    const moments = fromLines(steps)
    const { reading } = moments.momentAt(cut.now)
    const left = createTimeline()
    const rest = lines.filter(line => line.at > cut.now)
    const facts = lines.findLast(line => line.at <= cut.now && line.kind === 'difference' && line.reading !== null)
    assert.ok(reading && facts?.kind === 'difference' && facts.reading)
    left.append({ ...(lines[0] as HeaderLine), at: cut.now })
    left.append({ kind: 'full', at: cut.now, state: recordState(reading.api), reading: facts.reading })
    for (const line of rest) left.append(line)
    for (const state of states.slice(100)) {
      const moment = left.momentAt(state.now)
      const known = state.swarm.reading?.cluster.snapshot
      assert.ok(moment.reading && known)
      assert.deepEqual(withoutPast(readSnapshot(moment.reading.api)), withoutPast(asRecorded(known)))
      assert.deepEqual(moment.link, state.swarm.polling.link)
      assert.ok(moment.taskHistory.taskCount <= state.swarm.taskHistory.taskCount)
    }
    assert.deepEqual(left.momentAt(0).journal, [])
  })
})

/** The first seen states of tasks may have been in a dropped segment. */
const withoutPast = ({ tasks, reportedTasks: _, ...snapshot }: Snapshot) => ({
  ...snapshot,
  tasks: tasks.map(({ seen: _, stateAt: __, ...task }) => task),
})

const TO_HAPPEN = [
  'task-ended',
  'tasks-started',
  'node-state-changed',
  'leader-changed',
  'operation',
  'no-answer',
  'answers-again',
  'host-changed',
  'quorum-lost',
]

test('a clock that is set back leaves every reading where it can be found', async () => {
  const steps = await live(9, { isReal: true, seconds: 120 })
  const cut = (statesOf(steps)[60] as State).now
  const lines = allLines(steps).map(line => (line.at > cut ? { ...line, at: line.at - HOUR_MS } : line))
  const moments = createTimeline({ checkpointLines: 20 })
  for (const line of lines) moments.append(line)
  const read = new Set(lines.flatMap(line => ('reading' in line && line.reading !== null ? [line.at] : [])))
  const found: string[] = []
  let moment = moments.seek({ kind: 'first' })
  while (typeof moment !== 'string') {
    found.push(moment.reading?.api.info.SystemTime ?? '')
    assert.ok((moment.reading?.receivedAt ?? 0) <= moment.at)
    moment = moments.seek({ kind: 'reading', from: moment.at, direction: 1 })
  }
  assert.equal(new Set(found).size, read.size)
  assert.deepEqual(found, found.toSorted())
})
