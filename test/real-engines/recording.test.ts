import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { reportRecording } from '../../source/cli/commands/run-report.ts'
import { loadTimeline } from '../../source/dashboard/features/history/replay/load-timeline.ts'
import type { Observe, Program } from '../../source/dashboard/runtime/program.ts'
import type { ScreenRef } from '../../source/dashboard/state/screen.ts'
import type { State } from '../../source/dashboard/state/state.ts'
import { hasFailedOrWasLost } from '../../source/swarm/life/outcome.ts'
import { openRecorder } from '../helpers/dashboard/open-recorder.ts'
import { compareWithReplay, type WatchedFrame, watchFrames } from '../helpers/dashboard/watched-frames.ts'
import { atEnd, withScope } from '../helpers/process/at-end.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { enginesAt, startDashboard } from '../helpers/start-dashboard.ts'
import type { Lab } from './lab/lab.ts'
import { newSwarm } from './lab/process-lab.ts'

/** One run on three managers, recorded: a service fails, the leader is killed, another one leads. What is made of it below. */
let lab: Lab
let recording: { readonly file: string; readonly frames: readonly WatchedFrame[] }

const PLANTED = {
  environment: 'planted-environment',
  argument: 'planted-argument',
  secret: 'planted-secret',
  config: 'planted-config',
}
let tokens: readonly string[]
const folder = mkdtempSync(join(tmpdir(), 'swarmtop-lab-recording-'))

before(async () => {
  lab = await newSwarm({ nodes: 3 })
  await plant()
  recording = await record(join(folder, 'lab.jsonl'))
})

after(async () => {
  rmSync(folder, { recursive: true })
})

test('every frame that was drawn is drawn again in the replay', async () => {
  const loaded = await loadTimeline(recording.file)
  assert.ok(loaded.ok)
  assert.deepEqual(loaded.notices, [])
  assert.ok(recording.frames.length > 30, `${recording.frames.length} frames`)
  compareWithReplay(recording.frames, loaded.timeline)
})

test('no secret, no token, no environment and no argument is in the recording', () => {
  const text = readFileSync(recording.file, 'utf8')
  for (const name of ['web', 'fails', 'key-of-web', 'file-of-web']) assert.ok(text.includes(name), name)
  for (const planted of [...Object.values(PLANTED), ...tokens]) {
    assert.ok(!text.includes(planted), planted)
    assert.ok(!text.includes(Buffer.from(planted).toString('base64').replace(/=+$/, '')), `${planted} in base64`)
  }
})

test('the report tells the change of the leader, the time without one, and what failed', async () => {
  const reported = await reportRecording(recording.file, { from: null, to: null }, 'utc')
  assert.ok(reported.ok)
  const { markdown } = reported
  // On a busy machine the verdict also has the time in which no engine answered.
  assert.match(markdown, /\*\*Verdict:\*\* .*no data for [\d.]+ s \(no leader\).*; the leader changed once; /)
  assert.match(markdown, /the leader changed from `node1` to `node[23]`, after [\d.]+ s without an answer/)
  assert.match(markdown, /### `fails`: \d+ failures?\n\n- failed: `task: non-zero exit \(1\)`/)
  assert.match(markdown, /manager `node1` became unreachable/)
  assert.match(markdown, /`fails` was created/)
})

async function plant(): Promise<void> {
  const fileOf = (name: string, content: string) => {
    const file = join(folder, name)
    writeFileSync(file, content)
    return file
  }
  await lab.docker('node1', 'secret', 'create', 'key-of-web', fileOf('secret', PLANTED.secret))
  await lab.docker('node1', 'config', 'create', 'file-of-web', fileOf('config', PLANTED.config))
  const create = ['service', 'create', '--no-resolve-image', '--detach', '--name', 'web', '--replicas', '3']
  const files = ['--secret', 'key-of-web', '--config', 'file-of-web', '--env', `PASSWORD=${PLANTED.environment}`]
  await lab.docker('node1', ...create, ...files, 'swarmtop-lab:1', '/bin/sh', '-c', 'sleep 3600', PLANTED.argument)
  tokens = await Promise.all(
    ['worker', 'manager'].map(role => lab.docker('node1', 'swarm', 'join-token', '--quiet', role)),
  )
}

/** Records the dashboard on node2, while node1 leads, and keeps its frames. */
async function record(file: string): Promise<typeof recording> {
  const source = enginesAt([lab.socket('node2')])
  const recorder = await openRecorder(file)
  const steps: Parameters<Observe>[] = []
  const observe: Observe = (...step) => {
    steps.push(step)
    recorder.observe(...step)
  }
  await withScope(async scope => {
    atEnd(scope, () => recorder.close())
    await happen((await startDashboard(scope, { source }, { observe })).loop)
  })
  // Drawing all screens takes seconds on a busy machine. During the run it would delay the ping that shows a missing leader.
  const watch = watchFrames(screensOf)
  for (const step of steps) watch.observe(...step)
  return { file, frames: watch.frames() }
}

async function happen(program: Program): Promise<void> {
  await shows(program, 'web to run', state => runningOf(state, 'web') === 3)
  for (const screen of ['swarm', 'secrets', 'configs']) {
    for (const key of [':', ...screen, 'enter']) program.dispatch({ kind: 'key-pressed', key })
    await shows(program, `${screen} to be read`, ({ swarm: { resources } }) => resources[screen]?.receivedAt != null)
  }
  const create = ['service', 'create', '--no-resolve-image', '--detach', '--name', 'fails', '--restart-delay', '2s']
  await lab.docker('node1', ...create, 'swarmtop-lab:bad')
  await shows(program, 'fails to fail twice', state => failuresIn(state) > 1)
  await lab.kill('node1')
  await shows(program, 'the leader to be missed', ({ swarm: { polling } }) => polling.link.kind === 'no-leader')
  await shows(program, 'another leader', ({ swarm: { polling, reading } }) => {
    const leader = reading?.cluster.quorum.leader?.name ?? 'node1'
    return polling.link.kind === 'live' && leader !== 'node1'
  })
  await shows(program, 'node1 to be missed', ({ swarm: { reading } }) => reading?.cluster.quorum.reachable === 2)
}

const shows = (program: Program, what: string, isSo: (state: State) => boolean) =>
  waitFor(what, () => isSo(program.state()))

const runningOf = ({ swarm: { reading } }: State, name: string) =>
  reading?.cluster.services.find(({ service }) => service.name === name)?.running

const failuresIn = ({ swarm: { reading } }: State) =>
  reading?.cluster.snapshot.tasks.filter(hasFailedOrWasLost).length ?? 0

const LISTS: readonly ScreenRef[] = ['overview', 'nodes', 'services', 'events', 'matrix'].map(
  kind => ({ kind }) as ScreenRef,
)

/** And the service that fails, as soon as it is there. */
function screensOf({ swarm: { reading } }: State): readonly ScreenRef[] {
  const fails = reading?.cluster.services.find(({ service }) => service.name === 'fails')
  if (fails === undefined) return LISTS
  const serviceId = fails.service.id
  return [
    ...LISTS,
    { kind: 'service', ref: { kind: 'service', id: serviceId } },
    { kind: 'lanes', ref: { kind: 'service', id: serviceId } },
  ]
}
