import { hasLoginTerminal } from '../../connections/log-in.ts'
import type { TerminalPort } from '../runtime/terminal-port.ts'
import { createClipboard } from './clipboard.ts'
import type { ExternalPrograms } from './external-program.ts'

/** The terminal on standard output. */
export const createTerminalPort = ({ open, edit, openShell, logIn, close }: ExternalPrograms): TerminalPort => ({
  copy: createClipboard(sequence => process.stdout.write(sequence)),
  ring: () => void process.stdout.write('\u0007'),
  open,
  edit,
  openShell,
  ...(hasLoginTerminal() && { logIn }),
  close,
})
