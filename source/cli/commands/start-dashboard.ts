import { EXIT_INPUT } from '../../basics/exit-codes.ts'
import type { RecordingSource } from '../../connections/find-source.ts'
import { openRecorder } from '../../dashboard/entry-points/open-recorder.ts'
import { type DashboardHooks, runOnReplay, runOnSwarm } from '../../dashboard/entry-points/run-on-terminal.ts'
import type { Options } from '../../dashboard/options.ts'
import type { openCast } from '../../demo/cast-recorder.ts'
import { startWorker } from '../../planning/worker-calls.ts'
import { failCommand } from '../../process/messages.ts'
import type { Bundle, Start } from '../loader/bundle.ts'
import { openSource } from '../reading/open-source.ts'

/** Runs the dashboard on a swarm or a recording, and resolves with the exit code. `onListening`: called once it handles signals. */
export function startDashboard(
  options: Options,
  { bundle, saveCompileCache }: Start,
  onListening: () => void,
): Promise<number> {
  const hooks = { openCast: loadAndOpenCast, onListening, onStarted: saveCompileCache }
  const { source } = options
  return source.kind === 'recording' ? showRecording(options, source, hooks) : showSwarm(options, bundle, hooks)
}

async function showSwarm(options: Options, bundle: Bundle | null, hooks: DashboardHooks): Promise<number> {
  // An error about the file is printed before the dashboard takes the screen.
  const recording = options.record && (await openRecorder(options.record))
  if (recording?.ok === false) return failCommand(recording.text, EXIT_INPUT)
  const recorder = recording?.recorder ?? null
  const source = await openSource(options.source, { loginPauseMs: Number.POSITIVE_INFINITY })
  if (typeof source === 'number') {
    await recorder?.close()
    return source
  }
  const startPlanWorker = () => startWorker(bundle?.readCode)
  return runOnSwarm({ options, source, recorder, startPlanWorker, watchInstallation: bundle?.watch }, hooks)
}

async function showRecording(options: Options, source: RecordingSource, hooks: DashboardHooks): Promise<number> {
  const { openRequestedReplay } = await import('../../dashboard/entry-points/open-replay.ts')
  const opened = await openRequestedReplay(options, source)
  if (!opened.ok) return failCommand(opened.text, opened.exitCode)
  return runOnReplay(options, opened.replay, hooks)
}

async function loadAndOpenCast(options: Parameters<typeof openCast>[0]): ReturnType<typeof openCast> {
  const { openCast: create } = await import('../../demo/cast-recorder.ts')
  return create(options)
}
