import assert from 'node:assert/strict'
import { suite, type TestContext, test } from 'node:test'
import { reportRecording } from '../../../source/cli/commands/run-report.ts'
import { createLineBuilder } from '../../../source/dashboard/features/history/recorder/line-builder.ts'
import { observeStep } from '../../../source/dashboard/features/history/recorder/observe-step.ts'
import { loadTimeline } from '../../../source/dashboard/features/history/replay/load-timeline.ts'
import type { Observe } from '../../../source/dashboard/runtime/program.ts'
import type { ScreenRef } from '../../../source/dashboard/state/screen.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { createVirtualClock } from '../../../source/demo/virtual-clock.ts'
import type { RecordedLine } from '../../../source/recording/line.ts'
import { createMemorySockets } from '../../../source/simulator/server/memory-sockets.ts'
import { serveWorld } from '../../../source/simulator/server/serve.ts'
import { folderWith, textOf } from '../../helpers/builders/recording.ts'
import { compareWithReplay, watchFrames } from '../../helpers/dashboard/watched-frames.ts'
import { EPOCH_MS, type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { enginesAt, type RunningDashboard, startDashboard } from '../../helpers/start-dashboard.ts'

process.env.TZ = 'UTC'

/** The dashboard on node2 and node3, which stay up when the leader dies. */
async function watchSwarm(t: TestContext, swarm: SimulatedSwarm, options: Parameters<typeof startDashboard>[2]) {
  const clock = createVirtualClock(EPOCH_MS + swarm.simulator.world.now)
  const { backend, connect, activityCount } = createMemorySockets()
  const { close } = await serveWorld(swarm.simulator, { speed: 1, directory: '/swarm', clock, sockets: backend })
  // Like real engines, these have no control socket. It would report the power of machines, which is not recorded.
  for (const machine of Object.values(swarm.simulator.world.machines)) machine.engineLabels = {}
  const source = { ...enginesAt(['/swarm/node2.sock', '/swarm/node3.sock'], 'prod-eu'), close }
  return startDashboard(t, { source, clock, connect, activityCount }, options)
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
async function happen(swarm: SimulatedSwarm, { enter, press, pass }: RunningDashboard): Promise<void> {
  swarm.create(serviceSpec('web', { replicas: 3 }))
  swarm.create(serviceSpec('agent', { replicas: 'global' }))
  await pass(5_000)
  swarm.create(serviceSpec('loop', { image: 'crash' }))
  await pass(20_000)
  swarm.strike('node1', 'kill')
  await pass(40_000)
  await enter(':scale web 5')
  await press('y')
  await pass(10_000)
  swarm.strike('node1', 'start')
  await pass(20_000)
}

/** Two of three managers die, and one of them comes back. */
async function collapse(swarm: SimulatedSwarm, { pass }: RunningDashboard): Promise<void> {
  swarm.create(serviceSpec('web', { replicas: 3 }))
  await pass(5_000)
  swarm.strike('node1', 'kill')
  swarm.strike('node3', 'kill')
  await pass(120_000)
  swarm.strike('node1', 'start')
  await pass(20_000)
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
    await story(swarm, await watchSwarm(context, swarm, { ...size, observe, afterStep: maker.whenDone }))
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
      const reported = await reportRecording(file, { from: null, to: null }, 'utc')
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
  /\*\*Verdict:\*\* no data for (1\d|20) s \(no leader\); the leader changed once; /,
  /the leader changed from `node1` to `node[23]`, after (1\d|20) s without an answer/,
  /^### `loop`: 7 failures\n\n- failed: `task: non-zero exit \(3\)`\n {2}- 7 times/m,
  /^- \d\d:\d\d:\d\d `docker service scale web=5`: `5 of 5 running` after [\d.]+ s$/m,
]
