import { spawnSync } from 'node:child_process'
import { basename } from 'node:path'
import { EXIT_NOT_EXECUTABLE, EXIT_NOT_FOUND } from '../../../basics/exit-codes.ts'
import { printMessage } from '../../../process/messages.ts'

/** `command`: for a shell, because PAGER may contain options. */
type Pager = { readonly command: string; readonly hasColour: boolean }

const FIRST_INSTALLED_PAGER = '"$(command -v less || command -v more || echo cat)"'

/** Null if the text goes directly to standard output. As with git, an empty PAGER turns the pager off. */
export function choosePager(): Pager | null {
  const { PAGER, TERM } = process.env
  const [program = ''] = (PAGER ?? 'less').trim().split(' ')
  if (!process.stdout.isTTY || !TERM || TERM === 'dumb' || program === '' || PAGER === 'cat') return null
  return { command: PAGER ?? FIRST_INSTALLED_PAGER, hasColour: isOriginalLess(program) }
}

/** Other pagers may drop colours or print their codes. This includes the less of BusyBox, which has no `-V`. */
const isOriginalLess = (program: string): boolean =>
  basename(program) === 'less' && spawnSync(program, ['-V']).status === 0

/** Returns when the pager has ended. If it can't run, the text is printed without it. */
export function printWithPager(text: string, pager: Pager | null): void {
  if (pager !== null && runPager(pager.command, text)) return
  process.stdout.write(text)
  if (pager !== null) printMessage(`Can't run ${pager.command}: set $PAGER to an installed program`)
}

/** Returns whether the pager could be started. */
function runPager(command: string, input: string): boolean {
  // less survives Ctrl+C. This process and the shell must too, or the prompt would return while less reads keys.
  for (const signal of ['SIGINT', 'SIGQUIT']) process.on(signal, () => {})
  const { pid, status } = spawnSync('/bin/sh', ['-c', `trap : INT QUIT; ${command}`], {
    input,
    stdio: ['pipe', 'inherit', 'inherit'],
    // -R shows colours, -F quits if the text fits on the screen, and -X leaves it there.
    env: { LESSCHARSET: 'utf-8', ...process.env, LESS: `-R ${process.env.LESS ?? '-FX'}` },
  })
  return pid > 0 && status !== EXIT_NOT_FOUND && status !== EXIT_NOT_EXECUTABLE
}
