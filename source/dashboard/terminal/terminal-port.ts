import { visibleText } from '../../basics/visible-text.ts'
import type { TerminalPort } from '../runtime/terminal-port.ts'
import type { ExternalPrograms } from './external-program.ts'

/** The terminal on standard output. */
export const createTerminalPort = ({ open, edit, openShell, close }: ExternalPrograms): TerminalPort => ({
  copy: text => void process.stdout.write(clipboardSequence(text)),
  ring: () => void process.stdout.write('\u0007'),
  open,
  edit,
  openShell,
  close,
})

/**
 * The escape sequence that copies a text to the clipboard of the terminal (OSC 52). It also works over SSH. tmux
 * handles the plain sequence with `set-clipboard on` and passes the wrapped one through with `allow-passthrough on`, so
 * it gets both. screen passes wrapped sequences through if they are short. Over SSH, TERM is the only sign of them, and
 * `screen` can mean either.
 */
export function clipboardSequence(text: string, { TMUX, STY, TERM = '' }: NodeJS.ProcessEnv = process.env): string {
  const data = Buffer.from(text.replace(CONTROL_CHARACTERS, control => visibleText(control))).toString('base64')
  const plain = `${ESC}]52;c;${data}${BEL}`
  if (TMUX) return `${plain}${ESC}Ptmux;${plain.replaceAll(ESC, ESC + ESC)}${END}`
  if (STY) return wrapForScreen(plain)
  return TERM.startsWith('screen') ? plain + wrapForScreen(plain) : plain
}

/** Text from the cluster may be pasted into a shell: it must not end the paste or run a command. */
const CONTROL_CHARACTERS = /(?![\n\t])\p{Cc}/gu

const wrapForScreen = (sequence: string): string =>
  (sequence.match(/.{1,200}/gs) ?? []).map(piece => `${ESC}P${piece}${END}`).join('')

const ESC = '\u001b'
const BEL = '\u0007'
const END = `${ESC}\\`
