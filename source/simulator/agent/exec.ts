import { EXIT_NOT_EXECUTABLE, EXIT_SIGINT, EXIT_SIGKILL } from '../../basics/exit-codes.ts'
import type { Container } from '../state/container.ts'
import type { SimulatedExec } from '../state/exec.ts'
import type { World } from '../state/world.ts'
import { type ExecContext, findContainerProgram, isShell, runLine, runWords } from './exec-commands.ts'

/** Starts the process. If the image lacks its program, the error is both returned and written as its output. */
export function startSimulatedExec(context: ExecContext): string | null {
  const { world, exec } = context
  const [program = '', ...words] = exec.command
  exec.state = 'running'
  if (findContainerProgram(context, program) === null) {
    const cause = `exec: ${JSON.stringify(program)}: executable file not found in $PATH`
    const error = `OCI runtime exec failed: exec failed: unable to start container process: ${cause}: unknown`
    write(world, exec, `${error}\n`)
    endExec(world, exec, EXIT_NOT_EXECUTABLE)
    return error
  }
  if (!isShell(program) || words[0] === '-c' || words[0] === '/c') {
    const { output, exitCode } = runWords(context, exec.command)
    write(world, exec, output)
    endExec(world, exec, exitCode)
  } else if (exec.hasInput) prompt(context)
  else endExec(world, exec, 0)
  return null
}

/** Passes input to a shell. `text`: null at the end of the input. */
export function receiveInput(world: World, id: string, text: string | null): void {
  const exec = world.execs?.[id]
  const machine = world.machines[exec?.machine ?? '']
  const container = machine?.containers[exec?.containerId ?? '']
  if (exec === undefined || machine === undefined || container === undefined) return
  const context = { world, machine, container, exec }
  const characters = text?.replace(CURSOR_KEYS, '') ?? (exec.line === '' ? CTRL_D : `\n${CTRL_D}`)
  for (const character of characters) if (exec.state === 'running') receiveCharacter(context, character)
}

const CURSOR_KEYS = /\u001b(?:\[[\d;]*[A-Za-z~]|O[A-Z])/g
const CTRL_C = '\u0003'
const CTRL_D = '\u0004'
const MAX_LINE_LENGTH = 4096

function receiveCharacter(context: ExecContext, character: string): void {
  const { world, exec } = context
  const echo = (text: string) => write(world, exec, exec.isTty ? text : '')
  if (character === '\r' || character === '\n') {
    echo('\n')
    const { output, exitCode, isExit } = runLine(context, exec.line)
    Object.assign(exec, { line: '', exitCode })
    write(world, exec, output)
    if (isExit) endExec(world, exec, exitCode)
    else prompt(context)
  } else if (character === CTRL_C) {
    Object.assign(exec, { line: '', exitCode: EXIT_SIGINT })
    echo('^C\n')
    prompt(context)
  } else if (character === CTRL_D && exec.line === '') {
    echo('\n')
    endExec(world, exec, exec.exitCode)
  } else if ((character === '\u007f' || character === '\b') && exec.line !== '') {
    exec.line = exec.line.replace(/.$/u, '')
    echo('\b \b')
  } else if (!/\p{Cc}/u.test(character) && exec.line.length < MAX_LINE_LENGTH) {
    exec.line += character
    echo(character)
  }
}

const prompt = ({ world, exec }: ExecContext): void => write(world, exec, exec.isTty ? '/ # ' : '')

/** The kernel kills all other processes of a container when its first one exits. */
export function killExecs(world: World, { id }: Container): void {
  for (const exec of Object.values(world.execs ?? {})) if (exec.containerId === id) endExec(world, exec, EXIT_SIGKILL)
}

export function endExec(world: World, exec: SimulatedExec, exitCode: number): void {
  if (exec.state !== 'running') return
  Object.assign(exec, { state: 'ended', exitCode })
  world.deliveries.push({ stream: exec.id, text: '', isLast: true })
}

/**
 * Output without a terminal is sent in frames. All of it is standard output.
 * Source: moby/moby pkg/stdcopy/stdcopy.go
 */
function write(world: World, { id, isTty }: SimulatedExec, text: string): void {
  if (text === '') return
  const payload = Buffer.from(isTty ? text.replaceAll('\n', '\r\n') : text)
  const header = Buffer.from([1, 0, 0, 0, 0, 0, 0, 0])
  header.writeUInt32BE(payload.length, 4)
  const bytes = isTty ? payload : Buffer.concat([header, payload])
  world.deliveries.push({ stream: id, text: bytes.toString('base64'), encoding: 'base64', isLast: false })
}
