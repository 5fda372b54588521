import packageJson from '../../../package.json' with { type: 'json' }
import { EXIT_INPUT } from '../../basics/exit-codes.ts'
import { connect } from '../../dashboard/entry-points/connect.ts'
import type { OpenedRecorder } from '../../dashboard/features/history/recorder/flight-recorder.ts'
import { KEY_ACTIONS } from '../../dashboard/input/key-actions.ts'
import type { Options } from '../../dashboard/options.ts'
import { firstView } from '../../dashboard/screens/registry.ts'
import { createExternalPrograms } from '../../dashboard/terminal/external-program.ts'
import { type DashboardHooks, runDashboard } from '../../dashboard/terminal/run-dashboard.ts'
import { createTerminalPort } from '../../dashboard/terminal/terminal-port.ts'
import { DASHBOARD_LOGIC } from '../../dashboard/update.ts'
import type { openCast } from '../../demo/cast-recorder.ts'
import { startWorker } from '../../planning/worker-calls.ts'
import { failCommand } from '../../process/exit-process.ts'
import type { Bundle, Start } from '../loader/bundle.ts'
import { openSource } from '../reading/open-source.ts'

/** Runs the dashboard on a swarm or a recording, and sets the exit code. `onListening`: called once it handles signals. */
export function startDashboard(
  options: Options,
  { bundle, saveCompileCache }: Start,
  onListening: () => void,
): Promise<void> {
  const hooks = { openCast: loadAndOpenCast, onListening, onStarted: saveCompileCache }
  const { source } = options
  return source.kind === 'recording' ? showRecording(options, source.file, hooks) : showSwarm(options, bundle, hooks)
}

async function showSwarm(options: Options, bundle: Bundle, hooks: DashboardHooks): Promise<void> {
  const recording = await openRecorder(options)
  if (!recording.ok) return failCommand(recording.text, EXIT_INPUT)
  const { recorder } = recording
  const source = await openSource(options.source, { loginPauseMs: Number.POSITIVE_INFINITY })
  if (source === null) return recorder?.close()
  const externalPrograms = createExternalPrograms()
  const ui = {
    ...terminalSize(),
    logic: DASHBOARD_LOGIC,
    view: firstView(options.screen),
    bindings: options.bindings ?? KEY_ACTIONS,
    terminal: createTerminalPort(externalPrograms),
  }
  const startPlanWorker = () => startWorker(bundle.readCode)
  const connection = connect({ options, source, ui, recorder, startPlanWorker })
  bundle.watch(isReplaced => connection.program.dispatch({ kind: 'installation-changed', isReplaced }))
  process.exitCode = await runDashboard(options, connection, externalPrograms, hooks)
}

async function showRecording(options: Options, file: string, hooks: DashboardHooks): Promise<void> {
  const { connectReplay, openReplay } = await import('../../dashboard/entry-points/open-replay.ts')
  const opened = await openReplay(file)
  if (!opened.ok) return failCommand(opened.text, EXIT_INPUT)
  const externalPrograms = createExternalPrograms()
  const connection = connectReplay(options, opened.replay, terminalSize(), createTerminalPort(externalPrograms))
  process.exitCode = await runDashboard(options, connection, externalPrograms, hooks)
}

async function loadAndOpenCast(options: Parameters<typeof openCast>[0]): ReturnType<typeof openCast> {
  const { openCast: create } = await import('../../demo/cast-recorder.ts')
  return create(options)
}

function terminalSize(): { readonly columns: number; readonly rows: number } {
  const { columns = 80, rows = 24 } = process.stdout
  return { columns, rows }
}

/** Called before the dashboard starts, so that an error about the file is printed without a full screen. */
async function openRecorder({
  record,
}: Options): Promise<OpenedRecorder | { readonly ok: true; readonly recorder: null }> {
  if (record === null) return { ok: true, recorder: null }
  const { openFlightRecorder } = await import('../../dashboard/features/history/recorder/flight-recorder.ts')
  return openFlightRecorder({ ...record, tool: packageJson.version })
}
