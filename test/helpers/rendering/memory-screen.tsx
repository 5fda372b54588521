import { EventEmitter } from 'node:events'
import headless from '@xterm/headless'
import { render } from 'ink'
import { Dashboard } from '../../../source/dashboard/app.tsx'
import type { State } from '../../../source/dashboard/state/state.ts'
import { delayResize } from '../../../source/dashboard/terminal/delay-resize.ts'
import { diffOutput } from '../../../source/dashboard/terminal/diff-output.ts'
import { screenLines } from '../terminal/screen.ts'
import type { FrameOptions } from './frame.tsx'
import { withTerminal } from './frame.tsx'

/** A dashboard on a terminal in memory. It receives the same bytes as a real terminal. */
export type Screen = {
  /** Resizes the terminal. The program learns the new size from the next state. */
  readonly resize: (columns: number, rows: number) => void
  /** Draws the next state and resolves with the number of bytes written. */
  readonly show: (state: State) => Promise<number>
  /** The text on the terminal, without trailing spaces. */
  readonly text: () => string
  /** The text of each cell, by row and column. The second cell of a wide character is empty. */
  readonly cells: () => readonly (readonly string[])[]
  /** All output, including escape sequences. */
  readonly output: () => string
  readonly title: () => string
  readonly modes: () => headless.IModes
  readonly close: () => void
}

export function openScreen(first: State, { isAscii = false }: FrameOptions = {}): Screen {
  const { columns: cols, rows } = first.ui.size
  const terminal = new headless.Terminal({ cols, rows, allowProposedApi: true, logLevel: 'off' })
  const stdout = new MemoryStdout(terminal, cols, rows)
  const output = delayResize(diffOutput(stdout as unknown as NodeJS.WriteStream).stream)
  const options = { depth: 256, isAscii } as const
  let title = ''
  terminal.onTitleChange(named => {
    title = named
  })
  const app = render(<Dashboard state={withTerminal(first, options)} />, {
    stdout: output.stream,
    alternateScreen: true,
    interactive: true,
    patchConsole: false,
    exitOnCtrlC: false,
    maxFps: 1000,
  })
  return {
    resize: (columns, rows) => terminal.resize(columns, rows),
    show: async state => {
      const before = stdout.bytes
      const isResized = stdout.columns !== state.ui.size.columns || stdout.rows !== state.ui.size.rows
      Object.assign(stdout, state.ui.size)
      app.rerender(<Dashboard state={withTerminal(state, options)} />)
      if (isResized) output.emitResize(app.clear)
      await app.waitUntilRenderFlush()
      await stdout.drawn()
      return stdout.bytes - before
    },
    text: () => screenLines(terminal).join('\n'),
    cells: () =>
      Array.from({ length: rows }, (_, row) => {
        const line = terminal.buffer.active.getLine(row)
        return Array.from({ length: cols }, (_, column) => {
          const cell = line?.getCell(column)
          return cell?.getWidth() === 0 ? '' : cell?.getChars() || ' '
        })
      }),
    output: () => stdout.output,
    title: () => title,
    modes: () => terminal.modes,
    close: () => app.unmount(),
  }
}

class MemoryStdout extends EventEmitter {
  readonly isTTY = true
  columns: number
  rows: number
  readonly #terminal: headless.Terminal
  bytes = 0
  output = ''

  constructor(terminal: headless.Terminal, columns: number, rows: number) {
    super()
    this.#terminal = terminal
    this.columns = columns
    this.rows = rows
  }

  /** In raw mode, the terminal driver adds a carriage return to each line feed. */
  write(text: string, ...rest: readonly unknown[]): boolean {
    this.bytes += Buffer.byteLength(text)
    this.output += text
    this.#terminal.write(text.replaceAll('\n', '\r\n'))
    const callback = rest.at(-1)
    if (typeof callback === 'function') callback()
    return true
  }

  /** Resolves when the terminal has processed all output. */
  drawn(): Promise<void> {
    return new Promise(resolve => this.#terminal.write('', resolve))
  }
}
