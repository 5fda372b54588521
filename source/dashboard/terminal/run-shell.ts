import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { convertProcessSignalToExitCode } from 'node:util'
import { EXIT_OK, EXIT_SSH_FAILED } from '../../basics/exit-codes.ts'
import { visibleText } from '../../basics/visible-text.ts'
import type { Exec } from '../../engine/nodes/exec.ts'
import { stopProcess, TOOL_OPTIONS } from '../../engine/stop-process.ts'
import { killOnExit } from '../../engine/watchdog.ts'
import { findEndPrompt, type Shell } from '../runtime/terminal-port.ts'

/**
 * Gives this terminal to a process in a container until it exits. Resolves with the exit code, or with `null` if the
 * connection ended first. `signal` ends the connection.
 */
export async function runShell(
  { heading, isCommand, process: shell }: Shell,
  signal: AbortSignal,
): Promise<number | null> {
  process.stdout.write(`\r\n${visibleText(heading)}\r\n`)
  await new Promise(resolve => process.stdout.write('', resolve))
  const exitCode = await ('program' in shell ? runSsh(shell.program, signal) : attach(shell, signal))
  process.stdout.write(RESET_MODES)
  if (exitCode === 'left') return EXIT_OK
  const prompt = findEndPrompt(isCommand, exitCode)
  if (prompt !== null && !signal.aborted) {
    process.stdout.write(`\r\n${prompt.text}`)
    const pressed = Promise.withResolvers<void>()
    signal.addEventListener('abort', () => pressed.resolve())
    await readKeysDuring(pressed.promise, keys => prompt.isAnswer(keys) && pressed.resolve())
    process.stdout.write('\r\n')
  }
  return exitCode
}

/** A program that was killed leaves its colours, character set, scroll region, cursor keys and mouse reports behind. */
const RESET_MODES = '\u001b[0m\u001b(B\u001b7\u001b[r\u001b8\u001b[?1l\u001b[?1000l\u001b[?1002l\u001b[?1003l\u001b[?7h'

async function runSsh([program = '', ...words]: readonly string[], signal: AbortSignal): Promise<number | null> {
  const ssh = spawn(program, words, { stdio: 'inherit' })
  killOnExit(ssh)
  signal.addEventListener('abort', () => stopProcess(ssh))
  const [code, name] = (await once(ssh, 'exit')) as [number | null, NodeJS.Signals | null]
  if (name !== null) return convertProcessSignalToExitCode(name)
  return code === EXIT_SSH_FAILED ? null : code
}

/** Ctrl+], as in telnet. It works even if the engine no longer answers. */
const LEAVE_KEY = '\u001d'

async function attach({ stream, resize, readExitCode }: Exec, signal: AbortSignal): Promise<number | 'left' | null> {
  const { stdout } = process
  const sendSize = () => void resize({ columns: stdout.columns || 80, rows: stdout.rows || 24 })
  const ended = new Promise<void>(resolve => stream.once('end', resolve).once('close', resolve))
  let hasLeft = false
  const leave = () => {
    hasLeft = true
    stream.destroy()
  }
  signal.addEventListener('abort', leave)
  stdout.on('resize', sendSize)
  sendSize()
  await readKeysDuring(
    ended,
    keys => (keys.includes(LEAVE_KEY) ? leave() : stream.write(keys)),
    () => {
      // Node's raw mode still adds a carriage return to each line feed, which moves the cursor of editors.
      spawnSync('stty', ['-opost'], { ...TOOL_OPTIONS, stdio: ['inherit', 'ignore', 'ignore'] })
      stream.pipe(stdout, { end: false })
    },
  )
  stream.unpipe(stdout)
  stdout.off('resize', sendSize)
  return hasLeft ? 'left' : readExitCode()
}

/** In raw mode, Ctrl+C and Ctrl+Z are keys like all others. */
async function readKeysDuring(work: Promise<void>, onKeys: (keys: string) => void, onStart = () => {}): Promise<void> {
  const { stdin } = process
  stdin.setRawMode(true)
  onStart()
  stdin.on('data', onKeys).resume().ref()
  await work
  stdin.off('data', onKeys).pause()
  // The terminal may be gone.
  stdin.once('error', () => {})
  stdin.setRawMode(false)
}
