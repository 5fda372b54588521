import packageJson from '../../package.json' with { type: 'json' }
import { EXIT_INPUT, EXIT_USAGE } from '../basics/exit-codes.ts'
import { exitAfterResult, failCommand } from '../process/exit-process.ts'
import { exitOnCrash } from '../process/report-crash.ts'
import type { Start } from './loader/bundle.ts'
import { readCommandLine } from './parser/command-line.ts'
import type { ParsedCommand } from './parser/parsed-command.ts'

/** Runs the command and sets the exit code. Modules that only some commands need are loaded by these commands. */
export async function main(arguments_: readonly string[], start: Start): Promise<void> {
  process.on('uncaughtException', exitOnCrash)
  process.stdout.on('error', ignoreBrokenPipe)
  const command = readCommandLine(arguments_, process.env)
  await runCommand(command, start)
  if (command.kind !== 'watch') exitAfterResult()
}

async function runCommand(command: ParsedCommand, start: Start): Promise<void> {
  switch (command.kind) {
    case 'help': {
      const { formatHelp } = await import('./commands/help/help.ts')
      process.stdout.write(`${formatHelp(command.command)}\n`)
      return
    }
    case 'manual': {
      const { readManual } = await import('./commands/help/manual.ts')
      const { ok, text } = await readManual(command.page)
      if (!ok) return failCommand(text, EXIT_INPUT)
      process.stdout.write(text)
      return
    }
    case 'version':
      process.stdout.write(`${packageJson.version}\n`)
      return
    case 'completion':
    case 'context-names': {
      const { printCompletion, printContextNames } = await import('./commands/help/print-completion.ts')
      await (command.kind === 'completion' ? printCompletion(command.shell) : printContextNames())
      return
    }
    case 'usage':
      return failCommand(command.text, EXIT_USAGE)
    case 'simulate':
      return simulate(command)
    case 'machine':
    case 'machine-list': {
      const { runMachine } = await import('./commands/simulate/run-machine.ts')
      process.exitCode = await runMachine(command)
      return
    }
    case 'render': {
      const { runRender } = await import('./commands/render/run-render.ts')
      process.exitCode = await runRender(command, start.saveCompileCache)
      return
    }
    default: {
      const { runConfiguredCommand } = await import('./run-configured-command.ts')
      return runConfiguredCommand(command, start)
    }
  }
}

async function simulate({ options, directory }: ParsedCommand & { kind: 'simulate' }): Promise<void> {
  const { loadSimulationStart } = await import('../connections/load-scenario.ts')
  const loaded = await loadSimulationStart(options.scenario)
  if (!loaded.ok) return failCommand(loaded.text, loaded.isUsage ? EXIT_USAGE : EXIT_INPUT)
  const { runSimulation } = await import('./commands/simulate/run-simulation.ts')
  process.exitCode = await runSimulation(loaded.start, options, directory)
}

/**
 * `swarmtop status | head` closes the pipe early, which is not an error. The dashboard handles errors of a terminal
 * itself.
 */
function ignoreBrokenPipe(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE' && !process.stdout.isTTY) throw error
}
