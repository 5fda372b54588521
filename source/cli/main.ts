import packageJson from '../../package.json' with { type: 'json' }
import { EXIT_OK, EXIT_OUTPUT, EXIT_USAGE } from '../basics/exit-codes.ts'
import { explainFileError } from '../files/file-error.ts'
import { exitAfterResult, exitOnSignals } from '../process/exit-process.ts'
import { failCommand } from '../process/messages.ts'
import { exitOnCrash } from '../process/report-crash.ts'
import type { Start } from './loader/bundle.ts'
import { readCommandLine } from './parser/command-line.ts'
import type { ParsedCommand } from './parser/parsed-command.ts'

/** Runs the command and sets the exit code. Modules that only some commands need are loaded by these commands. */
export async function main(arguments_: readonly string[], start: Start): Promise<void> {
  process.on('uncaughtException', exitOnCrash)
  process.stdout.on('error', onOutputError)
  const command = readCommandLine(arguments_, process.env)
  process.exitCode = await runCommand(command, start)
  if (command.kind !== 'watch') exitAfterResult()
}

async function runCommand(command: ParsedCommand, start: Start): Promise<number> {
  if (command.kind === 'export' && command.source.kind === 'recording') {
    exitOnSignals()
    return (await import('./commands/export/run-export.ts')).exportRecording(command.source.file, command)
  }
  switch (command.kind) {
    case 'help': {
      const { formatHelp } = await import('./commands/help/help.ts')
      return printResult(`${formatHelp(command.command)}\n`)
    }
    case 'manual':
    case 'manual-list':
    case 'manual-search':
      return (await import('./commands/manual/run-manual.ts')).runManual(command)
    case 'version':
      return printResult(`${packageJson.version}\n`)
    case 'completion':
    case 'context-names': {
      const { printCompletion, printContextNames } = await import('./commands/help/print-completion.ts')
      await (command.kind === 'completion' ? printCompletion(command.shell) : printContextNames())
      return EXIT_OK
    }
    case 'usage':
      return failCommand(command.text.split('\n'), EXIT_USAGE)
    case 'simulate':
      return (await import('./commands/simulate/run-simulation.ts')).runSimulation(command)
    case 'machine':
    case 'machine-list':
      return (await import('./commands/simulate/run-machine.ts')).runMachine(command)
    case 'render':
      return (await import('./commands/render/run-render.ts')).runRender(command, start.saveCompileCache)
    default:
      return (await import('./run-configured-command.ts')).runConfiguredCommand(command, start)
  }
}

function printResult(text: string): number {
  process.stdout.write(text)
  return EXIT_OK
}

/**
 * Ends the program if its output is lost, as on a full disk. `swarmtop status | head` closes the pipe early, which is
 * not an error. The dashboard handles errors of a terminal itself.
 */
function onOutputError(error: NodeJS.ErrnoException): void {
  if (error.code === 'EPIPE' || process.stdout.isTTY) return
  process.exit(failCommand(`Can't write the output: ${explainFileError(error)}`, EXIT_OUTPUT))
}
