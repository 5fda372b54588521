import { homedir, hostname, userInfo } from 'node:os'
import { join } from 'node:path'
import { SYSTEM_CLOCK } from '../../basics/clock.ts'
import { type Engines, openEngines } from '../../connections/engines.ts'
import type { Source } from '../../connections/find-source.ts'
import { UNATTENDED_LOGINS } from '../../connections/log-in.ts'
import { type StartPlanWorker, startWorker } from '../../planning/worker-calls.ts'
import { printMessage } from '../../process/messages.ts'
import { HEADLESS_LOGIC } from '../headless.ts'
import type { Options } from '../options.ts'
import { createPerform, type PerformDependencies } from '../runtime/perform.ts'
import { type Connection, type Observe, startProgram } from '../runtime/program.ts'
import { createSessionHistory, NO_SESSION_HISTORY } from '../runtime/session-history.ts'
import { switchPrograms } from '../runtime/switch-programs.ts'
import { NO_TERMINAL, type TerminalPort } from '../runtime/terminal-port.ts'
import { notify } from '../state/change-state.ts'
import type { Logic } from '../state/effect.ts'
import { createInitialState } from '../state/initial-state.ts'
import type { KeyBinding } from '../state/key-bindings.ts'
import type { View } from '../state/screen.ts'
import type { TerminalSize } from '../state/terminal-size.ts'
import type { StepRecorder } from './open-recorder.ts'

export type EngineConnection = Connection & { readonly engines: Engines }

/** The caller passes the parts that depend on the screens, so that other commands do not load them. */
type UserInterface = TerminalSize & {
  readonly logic: Logic
  /** The first view. Null: the overview. */
  readonly view: View | null
  readonly bindings: readonly KeyBinding[]
  readonly terminal: TerminalPort
}

const NO_USER_INTERFACE: UserInterface = {
  logic: HEADLESS_LOGIC,
  view: null,
  bindings: [],
  terminal: NO_TERMINAL,
  columns: 80,
  rows: 24,
}

/** Opens the source's engines and starts the program, which requests the first reading at once. */
export function connect(options: {
  readonly options: Options
  readonly source: Source
  /** Omitted for programs that draw nothing. */
  readonly ui?: UserInterface
  readonly observe?: Observe
  /** Records the session to a file. Closed with the connection. */
  readonly recorder?: StepRecorder | null
  /** Whether the user can look at earlier readings and deleted tasks. Left out: yes. */
  readonly hasHistory?: boolean
  /** Whether a reading needs the volumes of the connected engine. Left out: as for the dashboard. */
  readonly needsVolumes?: PerformDependencies['needsVolumes']
  readonly startPlanWorker?: StartPlanWorker
}): EngineConnection {
  const {
    source,
    ui = NO_USER_INTERFACE,
    observe,
    recorder = null,
    hasHistory = true,
    startPlanWorker = startWorker,
  } = options
  const { intervalMs, isReadOnly, preferences, record, nodeRules, work, frameLimits } = options.options
  const { logic, view, bindings, terminal, columns, rows } = ui
  const engines = openEngines(
    source,
    terminal === NO_TERMINAL ? UNATTENDED_LOGINS : { hasTerminal: 'logIn' in terminal },
  )
  const settings = {
    ...engines.connectionSettings(),
    intervalMs,
    isReadOnly,
    hasHistory,
    showsEarlyReading: terminal !== NO_TERMINAL,
    isOutputLimited: frameLimits.bytesPerSecond !== null,
    stateFolder: join(process.env.XDG_STATE_HOME || join(homedir(), '.local', 'state'), 'swarmtop'),
    homeFolder: homedir(),
    operator: getOperatorName(process.env),
    ...(recorder === null || record === null
      ? {}
      : { recording: { file: record.file, startedAt: null, stopReason: null, stoppedAt: null } }),
    bindings,
    ...(work && { work }),
  }
  const initialState = createInitialState({
    settings,
    preferences,
    view,
    now: SYSTEM_CLOCK.now(),
    columns,
    rows,
  })
  const warning = source.warning || options.options.configurationWarning
  const state = warning ? notify(initialState, 'warning', warning) : initialState
  const { promise: whenQuit, resolve: quit } = Promise.withResolvers<void>()
  const history = hasHistory ? createSessionHistory() : NO_SESSION_HISTORY
  const lastWarnings = new Set<string>()
  const printWarnings = (): void => {
    for (const text of lastWarnings) printMessage(text)
    lastWarnings.clear()
  }
  const perform = createPerform(
    engines,
    { ...terminal, quit },
    {
      timeline: history,
      nodeRules,
      needsVolumes: options.needsVolumes,
      startPlanWorker,
      playOutage: async (outage, reading) => {
        const { playOutage } = await import('../runtime/play-outage.ts')
        await playOutage(outage, reading, { program, terminal, clock: SYSTEM_CLOCK, startPlanWorker })
      },
      warnAtExit: text => void lastWarnings.add(text),
    },
  )
  const main = startProgram({
    logic,
    state,
    clock: SYSTEM_CLOCK,
    perform,
    observe: (event, before, after) => {
      history.observe(event, before, after)
      recorder?.observe(event, before, after)
      observe?.(event, before, after)
    },
  })
  const program = switchPrograms(main)
  const close = async () => {
    program.stop()
    // After a crash, `quit` was never performed. Without it, open streams keep the process alive.
    void perform({ kind: 'quit' }, () => {})
    terminal.close()
    printWarnings()
    await Promise.all([engines.close(), recorder?.close()])
    printWarnings()
  }
  const onMemoryShort = () => program.dispatch({ kind: 'memory-short', outline: history.outline() })
  return {
    program,
    whenQuit,
    engines,
    onFirstFrame: history.start,
    onMemoryShort,
    close,
  }
}

/**
 * The operator's name for other people to read: `ops@bastion`. The account of a container is root or has no name;
 * `docker run --env USER` passes the operator's own.
 */
export function getOperatorName({ USER }: NodeJS.ProcessEnv): string {
  return `${USER || getUserName()}@${hostname()}`
}

function getUserName(): string {
  try {
    return userInfo().username
  } catch {
    return `user-${process.getuid?.() ?? 0}`
  }
}
