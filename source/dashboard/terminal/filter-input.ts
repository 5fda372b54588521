import type { Clock } from '../../basics/clock.ts'
import { InputSplitter } from './input-splitter.ts'

/** `column`, `row`: from 0. */
export type MouseAction = { readonly column: number; readonly row: number } & ButtonAction

/** `steps`: positive for down. */
type ButtonAction =
  { readonly kind: 'click'; readonly button: 'left' | 'right' } | { readonly kind: 'wheel'; readonly steps: number }

/**
 * Wraps standard input, so that Ink receives whole keys and pastes, and `onMouse` the reports that Ink would drop. The
 * order is kept, because each `read` returns one token, and Ink handles it before it reads again. Tokens for which
 * `intercept` returns true reach neither.
 */
export function filterInput(
  stdin: NodeJS.ReadStream,
  clock: Clock,
  onMouse: (action: MouseAction) => void,
  intercept: (token: string) => boolean = () => false,
): NodeJS.ReadStream {
  const queue: (string | MouseAction)[] = []
  let isRendered = true
  const splitter = new InputSplitter(clock, tokens => {
    tokens.forEach(enqueue)
    stdin.emit('readable')
  })
  // Ink stops reading at its end, and while another program uses the terminal.
  stdin.on('removeListener', (event: string | symbol) => {
    if (event === 'readable') splitter.reset()
  })

  function read(): string | null {
    for (let chunk: unknown = stdin.read(); chunk !== null; chunk = stdin.read()) {
      splitter.push(String(chunk)).forEach(enqueue)
    }
    for (let input = queue[0]; input !== undefined; input = queue[0]) {
      if (typeof input !== 'string' && !isRendered) {
        queueMicrotask(continueAfterRender)
        break
      }
      queue.shift()
      isRendered = false
      if (typeof input === 'string') return input
      if (input.kind === 'click' || input.steps !== 0) onMouse(input)
    }
    return null
  }

  /** The mouse points at rendered rows, and React renders the result of earlier input in a microtask. */
  function continueAfterRender(): void {
    isRendered = true
    stdin.emit('readable')
  }

  /** Wheel steps that arrive together become one action. */
  function enqueue(token: string): void {
    if (intercept(token)) return
    const input = parseMouseReport(token) ?? token
    const last = queue.at(-1)
    if (isWheel(input) && isWheel(last)) queue[queue.length - 1] = { ...input, steps: last.steps + input.steps }
    else queue.push(input)
  }

  return new Proxy(stdin, {
    get(target, name) {
      if (name === 'read') return read
      const value: unknown = Reflect.get(target, name, target)
      return typeof value === 'function' ? value.bind(target) : value
    },
  })
}

const isWheel = (input: string | MouseAction | undefined): input is MouseAction & { readonly kind: 'wheel' } =>
  typeof input === 'object' && input.kind === 'wheel'

/** `null` for other input, and for releases, movements and buttons with a modifier. */
function parseMouseReport(token: string): MouseAction | null {
  const [, button = '', column, row] = MOUSE_REPORT.exec(token) ?? []
  const action = BUTTONS[button]
  return action === undefined ? null : { ...action, column: Number(column) - 1, row: Number(row) - 1 }
}

/** A press in the SGR mode (1006). Source: https://invisible-island.net/xterm/ctlseqs/ctlseqs.html#h2-Mouse-Tracking */
const MOUSE_REPORT = /^\u001b\[<(\d+);([1-9]\d*);([1-9]\d*)M$/

const BUTTONS: Readonly<Record<string, ButtonAction>> = {
  0: { kind: 'click', button: 'left' },
  2: { kind: 'click', button: 'right' },
  64: { kind: 'wheel', steps: -1 },
  65: { kind: 'wheel', steps: 1 },
}
