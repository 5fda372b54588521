import { type IPty, spawn } from '@lydell/node-pty'
import xterm, { type Terminal as Screen } from '@xterm/headless'
import stringWidth from 'string-width'
import { WAIT_LIMIT_MS } from '../process/wait-for.ts'
import { bytesOfKey } from './keys.ts'
import { type CellStyle, type Place, placeOf, screenLines, styleAt } from './screen.ts'

/** A program in a pseudo-terminal, and its screen. */
export type Terminal = {
  /** Presses keys that are separated by spaces: `down down d`, `ctrl+c`. */
  readonly press: (keys: string) => void
  /** Types a text. */
  readonly type: (text: string) => void
  /** Pastes a text, with bracketed paste if the program has enabled it. */
  readonly paste: (text: string) => void
  /** Shows the output of another program, such as `wall`. */
  readonly print: (text: string) => Promise<void>
  /** The visible lines, without trailing spaces. */
  readonly lines: () => readonly string[]
  /** The visible lines as one text, without empty lines at its end. */
  readonly screen: () => string
  /** Finds a text on the screen. Rows and columns are counted from 0. `null` if it is not there. */
  readonly find: (text: string) => Place | null
  /** The style of a cell, or of the first cell of a text. Throws if the text is not on the screen. */
  readonly style: (where: string | Place) => CellStyle
  /**
   * Waits until the screen matches, and returns it. Rejects with the last screen after `limitMs`, or if the program
   * has ended.
   */
  readonly waitForScreen: (wanted: Wanted, options?: { readonly limitMs?: number }) => Promise<string>
  /** Stops reading the output of the program until the returned function is called, as when a connection hangs. */
  readonly stall: () => () => void
  readonly resize: (columns: number, rows: number) => void
  readonly isAlternateScreen: () => boolean
  /** The title of the window; `''` if the program has not set one. */
  readonly title: () => string
  readonly isBracketedPaste: () => boolean
  readonly isCursorVisible: () => boolean
  readonly mouseTracking: () => 'none' | 'x10' | 'vt200' | 'drag' | 'any'
  readonly bytesWritten: () => number
  /** All output since the last `forgetOutput`, including escape sequences. */
  readonly rawOutput: () => string
  /** Frees the memory of the output, for programs that run for hours. */
  readonly forgetOutput: () => void
  /** Resolves when the program has ended and the screen shows all its output. `signal`: 0 if no signal ended it. */
  readonly exited: Promise<{ readonly exitCode: number; readonly signal: number }>
  readonly pid: number
  readonly kill: (signal: NodeJS.Signals) => void
  /** Closes the terminal, as when the user closes its window. */
  readonly hangUp: () => void
  /** Ends the program if it still runs. */
  readonly close: () => Promise<void>
}

type Wanted = string | RegExp | ((screen: string) => boolean)

export type TerminalOptions = {
  readonly command: readonly string[]
  readonly columns?: number
  readonly rows?: number
  /** Additional environment variables. Variables of this process, such as CI, are not passed on. */
  readonly env?: Readonly<Record<string, string>>
  readonly cwd?: string
  /** False: the terminal does not report its black background, like PuTTY. */
  readonly reportsBackground?: boolean
  /** Like `xterm -cjk_width`. */
  readonly isAmbiguousWide?: boolean
}

/** Starts a program in a terminal that is compatible with xterm. */
export function openTerminal(options: TerminalOptions): Terminal {
  const { command, columns = 80, rows = 24, env = {}, cwd, reportsBackground = true } = options
  const [file, ...args] = command
  if (file === undefined) throw new Error('openTerminal needs a command')
  const screen = new xterm.Terminal({ cols: columns, rows, scrollback: 1000, allowProposedApi: true, logLevel: 'off' })
  const pty = spawn(file, args, {
    name: env.TERM ?? 'xterm-256color',
    cols: columns,
    rows,
    cwd: cwd ?? process.cwd(),
    env: { ...plainEnvironment(), ...env },
    encoding: null,
  })
  if (options.isAmbiguousWide) widenAmbiguous(screen)
  screen.parser.registerOscHandler(11, () => {
    if (reportsBackground) pty.write('\u001b]11;rgb:0000/0000/0000\u001b\\')
    return true
  })
  let title = ''
  screen.onTitleChange(named => {
    title = named
  })
  const isCursorVisible = followCursor(screen)
  const output = followOutput(pty, screen)
  const exit = followExit(pty, screen, output.changed)

  const text = (): string => screenLines(screen).join('\n').trimEnd()
  const write = (bytes: string): void => {
    if (exit.hasHappened())
      throw new Error(`the program has ended and receives no input. Its last screen:\n${frame(text())}`)
    pty.write(bytes)
  }
  return {
    press: keys => keys.split(' ').filter(Boolean).map(bytesOfKey).forEach(write),
    type: write,
    print: printed => new Promise(resolve => screen.write(printed, resolve)),
    paste: pasted => write(screen.modes.bracketedPasteMode ? `\u001b[200~${pasted}\u001b[201~` : pasted),
    lines: () => screenLines(screen),
    screen: text,
    find: wanted => placeOf(screen, wanted),
    style: where => styleAt(screen, typeof where === 'string' ? placeOrFail(screen, where) : where),
    waitForScreen: (wanted, { limitMs = WAIT_LIMIT_MS } = {}) =>
      waitForScreen({
        wanted,
        limitMs,
        text,
        changed: output.changed,
        isDrawing: () => screen.modes.synchronizedOutputMode,
        hasExited: exit.hasHappened,
      }),
    stall: () => {
      pty.pause()
      return () => pty.resume()
    },
    resize: (newColumns, newRows) => {
      screen.resize(newColumns, newRows)
      pty.resize(newColumns, newRows)
    },
    title: () => title,
    isAlternateScreen: () => screen.buffer.active.type === 'alternate',
    isBracketedPaste: () => screen.modes.bracketedPasteMode,
    isCursorVisible,
    mouseTracking: () => screen.modes.mouseTrackingMode,
    bytesWritten: output.written,
    rawOutput: output.raw,
    forgetOutput: output.forget,
    exited: exit.happened,
    pid: pty.pid,
    kill: signal => pty.kill(signal),
    hangUp: () => closeMaster(pty),
    close: async () => {
      if (!exit.hasHappened()) pty.kill('SIGKILL')
      await exit.happened
      screen.dispose()
    },
  }
}

function widenAmbiguous({ unicode }: Screen): void {
  const wcwidth = (code: number) => stringWidth(String.fromCodePoint(code), { ambiguousIsNarrow: false }) as 0 | 1 | 2
  // The lowest bit of the properties joins a character to the one before it. The width follows.
  unicode.register({ version: 'wide', wcwidth, charProperties: code => wcwidth(code) << 1 })
  unicode.activeVersion = 'wide'
}

/** The method `destroy` exists on Unix, but is missing in the types of node-pty. */
function closeMaster(pty: IPty): void {
  ;(pty as IPty & { readonly destroy: () => void }).destroy()
}

/**
 * The variables of a login shell and the compile cache of the tests. The user's own settings would change the results.
 */
export function plainEnvironment(): Record<string, string> {
  const { PATH = '', HOME = '/', SWARMTOP_COMPILE_CACHE } = process.env
  const cache = SWARMTOP_COMPILE_CACHE === undefined ? {} : { SWARMTOP_COMPILE_CACHE }
  return { PATH, HOME, LANG: 'C.UTF-8', ...cache }
}

/** Functions that wait for a change of the screen. They are called after each chunk that the terminal has processed. */
type Changed = Set<() => void>

type Output = {
  readonly changed: Changed
  /** The number of bytes. */
  readonly written: () => number
  readonly raw: () => string
  readonly forget: () => void
}

function followOutput(pty: IPty, screen: Screen): Output {
  let chunks: Buffer[] = []
  let written = 0
  const changed: Changed = new Set()
  // The types promise strings; without an encoding they are bytes, which xterm joins over the chunks' borders.
  pty.onData(data => {
    const chunk = Buffer.from(data)
    chunks.push(chunk)
    written += chunk.length
    screen.write(chunk, () => tell(changed))
  })
  // A terminal answers the questions that programs ask it.
  screen.onData(answer => pty.write(answer))
  const forget = (): void => {
    chunks = []
  }
  return { changed, written: () => written, raw: () => Buffer.concat(chunks).toString('utf8'), forget }
}

/** Tracks the visibility of the cursor, the only mode that xterm does not report. */
function followCursor({ parser }: Screen): () => boolean {
  let isVisible = true
  const follow = (final: 'h' | 'l') =>
    parser.registerCsiHandler({ prefix: '?', final }, modes => {
      if (modes.includes(25)) isVisible = final === 'h'
      return false
    })
  follow('h')
  follow('l')
  return () => isVisible
}

type Exit = { readonly happened: Terminal['exited']; readonly hasHappened: () => boolean }

function followExit(pty: IPty, screen: Screen, changed: Changed): Exit {
  let hasHappened = false
  const happened: Terminal['exited'] = new Promise(resolve => {
    pty.onExit(({ exitCode, signal = 0 }) => {
      screen.write('', () => {
        hasHappened = true
        resolve({ exitCode, signal })
        tell(changed)
      })
    })
  })
  return { happened, hasHappened: () => hasHappened }
}

function tell(changed: Changed): void {
  for (const listener of [...changed]) listener()
}

type Wait = {
  readonly wanted: Wanted
  readonly limitMs: number
  readonly text: () => string
  readonly changed: Changed
  /** True during a synchronized update (mode 2026). The screen is then incomplete. */
  readonly isDrawing: () => boolean
  readonly hasExited: () => boolean
}

function waitForScreen({ wanted, limitMs, text, changed, isDrawing, hasExited }: Wait): Promise<string> {
  const failure = new Error()
  return new Promise((resolve, reject) => {
    const settle = (finish: () => void): void => {
      clearTimeout(timer)
      changed.delete(look)
      finish()
    }
    const fail = (why: string): void => {
      failure.message = `${why} the screen showed ${describe(wanted)}; it shows:\n${frame(text())}`
      settle(() => reject(failure))
    }
    const look = (): void => {
      const screen = text()
      if (!isDrawing() && isAsWanted(screen, wanted)) settle(() => resolve(screen))
      else if (hasExited()) fail('the program ended before')
    }
    const timer = setTimeout(() => fail(`${limitMs / 1000} s went by before`), limitMs)
    changed.add(look)
    look()
  })
}

function isAsWanted(screen: string, wanted: Wanted): boolean {
  if (typeof wanted === 'string') return screen.includes(wanted)
  return typeof wanted === 'function' ? wanted(screen) : wanted.test(screen)
}

function describe(wanted: Wanted): string {
  if (typeof wanted === 'string') return JSON.stringify(wanted)
  return typeof wanted === 'function' ? `what ${wanted} wants` : String(wanted)
}

function frame(screen: string): string {
  return screen
    .split('\n')
    .map(line => `  │ ${line}`)
    .join('\n')
}

function placeOrFail(screen: Screen, text: string): Place {
  const place = placeOf(screen, text)
  if (place === null) {
    throw new Error(`${JSON.stringify(text)} is not on the screen:\n${frame(screenLines(screen).join('\n'))}`)
  }
  return place
}
