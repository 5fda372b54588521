import { EXIT_NOT_FOUND } from '../../basics/exit-codes.ts'
import { getField } from '../../basics/objects.ts'
import { splitTypedWords } from '../../basics/typed-words.ts'
import type { Container } from '../state/container.ts'
import type { SimulatedExec } from '../state/exec.ts'
import { findDefaultShell, IMAGE_SHELLS } from '../state/images.ts'
import type { Machine } from '../state/machine.ts'
import type { World } from '../state/world.ts'

export type ExecContext = {
  readonly world: World
  readonly machine: Machine
  readonly container: Container
  readonly exec: SimulatedExec
}

/** `isExit`: the shell ends. */
type CommandResult = { readonly output: string; readonly exitCode: number; readonly isExit?: true }
type Program = (words: readonly string[], context: ExecContext) => CommandResult

/** Runs commands that `;` or line breaks separate. Leaves out: pipes, redirections, variables and all other syntax of a shell. */
export function runLine(context: ExecContext, line: string): CommandResult {
  let result: CommandResult = { output: '', exitCode: context.exec.exitCode }
  for (const command of line.match(/(?:'[^']*'|"[^"]*"|[^;\n])+/g) ?? []) {
    if (result.isExit || command.trim() === '') continue
    const next = runWords(context, splitTypedWords(command))
    result = { ...next, output: result.output + next.output }
  }
  return result
}

export function runWords(context: ExecContext, [name = '', ...words]: readonly string[]): CommandResult {
  const program = findContainerProgram(context, name) ?? getField(BUILT_INS, name)
  return (
    program?.(words, context) ?? fail(`sh: ${name}: not found; this container is simulated, try help`, EXIT_NOT_FOUND)
  )
}

/** An image without a shell has no other program either. */
export function findContainerProgram({ machine, container }: ExecContext, path: string): Program | null {
  const shell =
    (container.plain ?? machine.tasks[container.taskId])?.behaviour.shell ?? findDefaultShell(container.image)
  if (shell === 'none') return null
  const name = removeFolder(path)
  if (name === 'cmd' && machine.os === 'windows') return runCmd
  return name === shell || name === 'sh' ? runShell : (getField(PROGRAMS, name) ?? null)
}

export const isShell = (path: string): boolean => [...IMAGE_SHELLS, 'cmd'].includes(removeFolder(path))

const removeFolder = (path: string): string => path.replace(/^(?:\/usr)?\/bin\//, '')

const runShell: Program = ([option, script = ''], context) => {
  const { output, exitCode } = runLine(context, option === '-c' ? script : '')
  return { output, exitCode }
}

/** Leaves out: the syntax and the commands of Windows. */
const runCmd: Program = ([option, ...words], context) =>
  option === '/c' ? runWords(context, words) : runShell([], context)

const print = (...lines: readonly string[]): CommandResult => ({ output: `${lines.join('\n')}\n`, exitCode: 0 })
const fail = (text: string, exitCode = 1): CommandResult => ({ ...print(text), exitCode })

const PROGRAMS: Readonly<Record<string, Program>> = {
  date: (_, { world, machine }) =>
    print(new Date(world.epochMs + world.now + (machine.clockOffsetMs ?? 0)).toUTCString()),
  echo: words => print(words.join(' ')),
  false: () => ({ output: '', exitCode: 1 }),
  hostname: (_, { container }) => print(container.id.slice(0, 12)),
  ls: () => print('bin  dev  etc  home  lib  proc  root  run  srv  sys  tmp  usr  var'),
  ps: (_, { container, exec }) =>
    print('PID   USER     COMMAND', `    1 root     ${container.command}`, `    7 root     ${exec.command[0]}`),
  pwd: () => print('/'),
  stty: ([word], { exec }) =>
    word === 'size' && exec.isTty ? print(`${exec.rows} ${exec.columns}`) : fail('stty: only stty size on a terminal'),
  true: () => ({ output: '', exitCode: 0 }),
  uname: () => print('Linux'),
  whoami: () => print('root'),
}

const BUILT_INS: Readonly<Record<string, Program>> = {
  ':': () => ({ output: '', exitCode: 0 }),
  exit: ([code], { exec }) => ({
    output: '',
    exitCode: code === undefined ? exec.exitCode : Number.parseInt(code, 10) & 255,
    isExit: true,
  }),
  help: () =>
    print('This container is simulated. It has these commands:', [...Object.keys(PROGRAMS), 'exit'].join(' ')),
}
