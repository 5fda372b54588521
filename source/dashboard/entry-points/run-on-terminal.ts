import type { Source } from '../../connections/find-source.ts'
import type { StartPlanWorker } from '../../planning/worker-calls.ts'
import type { FlightRecorder } from '../features/history/recorder/flight-recorder.ts'
import { KEY_ACTIONS } from '../input/key-actions.ts'
import type { Options } from '../options.ts'
import { firstView } from '../screens/registry.ts'
import { createExternalPrograms } from '../terminal/external-program.ts'
import { type DashboardHooks, runDashboard } from '../terminal/run-dashboard.ts'
import { createTerminalPort } from '../terminal/terminal-port.ts'
import { DASHBOARD_LOGIC } from '../update.ts'
import { connect } from './connect.ts'
import type { Replay } from './open-replay.ts'

export type { DashboardHooks }

type SwarmSession = {
  readonly options: Options
  readonly source: Source
  readonly recorder: FlightRecorder | null
  readonly startPlanWorker: StartPlanWorker
  /** Reports when an upgrade replaces the program's files. */
  readonly watchInstallation: ((onChange: (isReplaced: boolean) => void) => void) | undefined
}

/** Shows a swarm on this terminal until the user quits, and resolves with the exit code. */
export function runOnSwarm({ watchInstallation, ...session }: SwarmSession, hooks: DashboardHooks): Promise<number> {
  const { options, recorder } = session
  const externalPrograms = createExternalPrograms()
  const ui = {
    ...terminalSize(),
    logic: DASHBOARD_LOGIC,
    view: firstView(options.screen),
    bindings: options.bindings ?? KEY_ACTIONS,
    terminal: createTerminalPort(externalPrograms),
  }
  const connection = connect({ ...session, ui })
  const { program } = connection
  void recorder?.whenFirstWritten.then(() => program.dispatch({ kind: 'recording-started' }))
  void recorder?.whenStopped.then(({ text }) =>
    program.dispatch({ kind: 'recording-stopped', recorder: 'record', text }),
  )
  watchInstallation?.(isReplaced => program.dispatch({ kind: 'installation-changed', isReplaced }))
  const countDeletedBytes = () => recorder?.deletedBytes ?? 0
  return runDashboard(options, { ...connection, countDeletedBytes }, externalPrograms, hooks)
}

/** Like `runOnSwarm`, for a recording. */
export async function runOnReplay(options: Options, replay: Replay, hooks: DashboardHooks): Promise<number> {
  const { connectReplay } = await import('./open-replay.ts')
  const externalPrograms = createExternalPrograms()
  const connection = connectReplay(options, replay, terminalSize(), createTerminalPort(externalPrograms))
  return runDashboard(options, connection, externalPrograms, hooks)
}

function terminalSize(): { readonly columns: number; readonly rows: number } {
  const { columns = 80, rows = 24 } = process.stdout
  return { columns, rows }
}
