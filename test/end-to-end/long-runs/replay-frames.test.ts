import assert from 'node:assert/strict'
import { suite, type TestContext, test } from 'node:test'
import { runReport } from '../../../source/cli/run-report.ts'
import { createLineBuilder } from '../../../source/dashboard/features/history/recorder/line-builder.ts'
import { observeStep } from '../../../source/dashboard/features/history/recorder/observe-step.ts'
import { loadTimeline } from '../../../source/dashboard/features/history/replay/load-timeline.ts'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { type Observe, type Perform, startProgram } from '../../../source/dashboard/runtime/program.ts'
import { createInitialState } from '../../../source/dashboard/state/initial-state.ts'
import type { ScreenRef } from '../../../source/dashboard/state/screen.ts'
import type { Settings, State } from '../../../source/dashboard/state/state.ts'
import { DASHBOARD_LOGIC } from '../../../source/dashboard/update.ts'
import type { RecordedLine } from '../../../source/recording/line.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { EngineProblem } from '../../../source/swarm/connection/engine-problem.ts'
import { folderWith, textOf } from '../../helpers/builders/recording.ts'
import { compareWithReplay, watchFrames } from '../../helpers/dashboard/watched-frames.ts'
import { HeldClock } from '../../helpers/held-clock.ts'
import { carryOut } from '../../helpers/operations/carry-out.ts'
import {
  driveSwarm,
  EPOCH_MS,
  type SimulatedSwarm,
  serviceSpec,
  simulatedSwarm,
} from '../../helpers/simulated-swarm.ts'

process.env.TZ = 'UTC'

const SETTINGS: Settings = {
  source: { kind: 'engine', name: 'prod-eu' },
  hosts: ['unix:///node2.sock', 'unix:///node3.sock'],
  bindings: KEY_ACTIONS,
  intervalMs: 1000,
  isReadOnly: false,
}
const MACHINES = ['node2', 'node3']

/** A swarm and a program that looks at it, both in a time that goes by when it is told to. */
function watched(
  swarm: SimulatedSwarm,
  observe: Observe,
  size: { readonly columns: number; readonly rows: number },
  settle: () => Promise<void>,
) {
  const clock = new HeldClock(EPOCH_MS + swarm.simulator.world.now)
  const program = startProgram({
    logic: DASHBOARD_LOGIC,
    state: createInitialState({ settings: SETTINGS, now: clock.now(), ...size }),
    clock,
    perform: performOn(swarm),
    observe,
  })
  const pass = async (seconds: number) => {
    for (let step = 0; step < seconds * 4; step++) {
      swarm.pass(250)
      clock.advance(250)
      await settle()
    }
  }
  return { program, pass }
}

/** What is asked of a swarm without a leader hangs or fails, but its engines answer a ping; a machine that is off does not. */
function performOn(swarm: SimulatedSwarm): Perform {
  const hosts = MACHINES.map(machine => driveSwarm(swarm.simulator, machine))
  return async (effect, dispatch) => {
    if (!('host' in effect)) return
    const { host } = effect
    const machine = MACHINES[host] ?? ''
    const isOn = swarm.simulator.world.machines[machine]?.power === 'on'
    const asked = hosts[host]
    if (asked === undefined) return
    switch (effect.kind) {
      case 'read': {
        const { requestId } = effect
        const fail = (problem: EngineProblem) => dispatch({ kind: 'reading-failed', requestId, host, problem })
        if (!isOn) return fail({ kind: 'refused', address: machine })
        const read = readingOf(asked)
        if (read === null) return
        if (typeof read === 'string') return fail({ kind: 'no-leader', how: 'quorum', detail: read })
        return dispatch({ kind: 'reading-received', requestId, host, reading: read, roundTripMs: 7 })
      }
      case 'ping':
        if (isOn) dispatch({ kind: 'ping-answered', requestId: effect.requestId })
        return
      case 'operate': {
        const { requestId, operation } = effect
        dispatch({ kind: 'operation-answered', requestId, operation, outcome: carryOut(asked, operation).outcome })
        return
      }
      default:
    }
  }
}

/** Null where the call hangs; where it fails, what it says. */
function readingOf(swarm: SimulatedSwarm): ApiReading | string | null {
  const read = (path: string) => swarm.begin('GET', path)()
  const [info, version, nodes, services, tasks] = [
    '/info',
    '/version',
    '/nodes',
    '/services?status=true',
    '/tasks',
  ].map(read)
  if (nodes == null || services == null || tasks == null) return null
  if (nodes.status !== 200) return nodes.body
  return {
    info: info?.value as ApiReading['info'],
    version: version?.value as ApiReading['version'],
    nodes: nodes.value as ApiReading['nodes'],
    services: services.value as ApiReading['services'],
    tasks: tasks.value as ApiReading['tasks'],
  }
}

const LISTS: readonly ScreenRef[] = ['overview', 'nodes', 'services', 'events', 'matrix', 'trends'].map(
  kind => ({ kind }) as ScreenRef,
)

/** The service that crashes comes in as soon as it is there. */
function screensOf({ swarm: { reading } }: State): readonly ScreenRef[] {
  const loop = reading?.cluster.services.find(({ service }) => service.name === 'loop')
  if (loop === undefined) return LISTS
  const serviceId = loop.service.id
  return [
    ...LISTS,
    { kind: 'service', ref: { kind: 'service', id: serviceId } },
    { kind: 'lanes', ref: { kind: 'service', id: serviceId } },
  ]
}

const IMAGES = { crash: { exit: { chance: 1, afterMs: [4000, 6000], code: 3 } } } as const

/** Services come, one of them crashes again and again, the leader dies and comes back, and a person scales. */
async function happen(swarm: SimulatedSwarm, { program, pass }: ReturnType<typeof watched>): Promise<void> {
  const type = (text: string) => {
    for (const key of text) program.dispatch({ kind: 'key-pressed', key: key === ' ' ? 'space' : key })
  }
  swarm.create(serviceSpec('web', { replicas: 3 }))
  swarm.create(serviceSpec('agent', { replicas: 'global' }))
  await pass(5)
  swarm.create(serviceSpec('loop', { image: 'crash' }))
  await pass(20)
  swarm.strike('node1', 'kill')
  await pass(40)
  type(':scale web 5')
  program.dispatch({ kind: 'key-pressed', key: 'enter' })
  await pass(2)
  program.dispatch({ kind: 'key-pressed', key: 'enter' })
  await pass(10)
  swarm.strike('node1', 'start')
  await pass(20)
}

/** Two of three managers die, and one of them comes back. */
async function collapse(swarm: SimulatedSwarm, { pass }: ReturnType<typeof watched>): Promise<void> {
  swarm.create(serviceSpec('web', { replicas: 3 }))
  await pass(5)
  swarm.strike('node1', 'kill')
  swarm.strike('node3', 'kill')
  await pass(120)
  swarm.strike('node1', 'start')
  await pass(20)
}

suite('a recording replays to the frames that were drawn', () => {
  const record = async (
    context: TestContext,
    size: { readonly columns: number; readonly rows: number },
    story: typeof happen = happen,
  ) => {
    const watch = watchFrames(screensOf)
    const swarm = simulatedSwarm({ images: IMAGES })
    const lines: RecordedLine[] = []
    const maker = createLineBuilder({
      tool: '0',
      onLines: made => void lines.push(...made.lines),
      onError: assert.ifError,
    })
    const observe: Observe = (event, was, is) => {
      watch.observe(event, was, is)
      const observation = observeStep(event, was, is)
      if (observation !== null) maker.add(observation)
    }
    await story(swarm, watched(swarm, observe, size, maker.whenDone))
    const file = folderWith(context, { story: textOf(lines) })('story')
    return { file, frames: watch.frames() }
  }

  for (const [columns, rows] of [
    [80, 24],
    [120, 36],
  ] as const) {
    test(`at ${columns}×${rows}, on every screen that is about what happens, and its report tells that`, async context => {
      const { file, frames } = await record(context, { columns, rows })
      assert.ok(frames.length > 100)
      const loaded = await loadTimeline(file)
      assert.ok(loaded.ok)
      compareWithReplay(frames, loaded.timeline)
      const reported = await runReport(file, { from: null, to: null }, 'utc')
      assert.ok(reported.ok)
      for (const line of TOLD) assert.match(reported.markdown, line)
    })
  }

  test('while the quorum is lost, and what helps is shown', async context => {
    const { file, frames } = await record(context, { columns: 120, rows: 36 }, collapse)
    assert.ok(frames.some(({ rows }) => rows.some(row => row.includes('Start or reconnect node1 or '))))
    const loaded = await loadTimeline(file)
    assert.ok(loaded.ok)
    compareWithReplay(frames, loaded.timeline)
  })
})

/** The leader, the failures, the time without a leader, and what was done. */
const TOLD = [
  /\*\*Verdict:\*\* the swarm had no leader for (1\d|20) s; the leader changed once; /,
  /the leader changed from `node1` to `node[23]`, after (1\d|20) s without an answer/,
  /^### `loop`: 7 failures\n\n- failed: `task: non-zero exit \(3\)`\n {2}- 7 times/m,
  /^- \d\d:\d\d:\d\d `docker service scale web=5`: `5 of 5 running` after [\d.]+ s$/m,
]
