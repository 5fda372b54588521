import { once } from 'node:events'
import { visibleText } from '../basics/visible-text.ts'
import type { Event } from '../dashboard/runtime/program.ts'
import { findEndPrompt, type Shell } from '../dashboard/runtime/terminal-port.ts'
import type { TerminalSize } from '../dashboard/state/terminal-size.ts'
import { maskTextStrictly } from '../swarm/masking/mask-text.ts'

/** The terminal of a demo while a simulated container has it. Such a container prints only lines of text. */
export type DemoShell = {
  readonly open: (shell: Shell) => Promise<number | null>
  /** Passes on keys and pasted text. Returns false if the event is for the dashboard. */
  readonly receive: (event: Event) => boolean
  /** The screen, with masked passwords; `null` while the dashboard has the terminal. */
  readonly drawFrame: (size: TerminalSize) => string | null
}

export function createDemoShell(): DemoShell {
  let output = ''
  let onKeys: ((keys: string) => void) | null = null
  return {
    open: async ({ heading, isCommand, process: shell }) => {
      if ('program' in shell) throw new Error("a demo can't open other programs")
      output = `${heading}\n`
      onKeys = keys => shell.stream.write(keys)
      shell.stream.on('data', chunk => {
        output += String(chunk)
      })
      await once(shell.stream, 'end').catch(() => {})
      const exitCode = await shell.readExitCode()
      const prompt = findEndPrompt(isCommand, exitCode)
      if (prompt !== null) {
        output += `\n${prompt.text}`
        await new Promise<void>(resolve => {
          onKeys = keys => prompt.isAnswer(keys) && resolve()
        })
      }
      onKeys = null
      return exitCode
    },
    receive: event => {
      const keys = event.kind === 'key-pressed' ? encodeKey(event.key) : event.kind === 'pasted' ? event.text : null
      if (onKeys === null || keys === null) return false
      onKeys(keys)
      return true
    },
    drawFrame: ({ columns, rows }) => {
      if (onKeys === null) return null
      const lines = output.split(/\r?\n/).map(line => visibleText(maskTextStrictly(applyBackspaces(line)), true))
      const wrapped = lines.flatMap(line => line.match(new RegExp(`.{1,${columns}}`, 'g')) ?? '')
      return wrapped.slice(-rows).join('\n')
    },
  }
}

const KEY_BYTES: Readonly<Record<string, string>> = {
  enter: '\r',
  space: ' ',
  backspace: '\u007f',
  'ctrl+c': '\u0003',
  'ctrl+d': '\u0004',
}

/** Other keys with a name have no effect in a simulated shell. */
const encodeKey = (key: string): string => KEY_BYTES[key] ?? ([...key].length === 1 ? key : '')

const applyBackspaces = (line: string): string =>
  line.split('\b \b').reduce((before, after) => before.replace(/.$/u, '') + after)
