import { EXIT_INPUT, EXIT_OK, EXIT_USAGE } from '../../../basics/exit-codes.ts'
import { loadSimulationStart } from '../../../connections/load-scenario.ts'
import { failCommand } from '../../../process/messages.ts'
import type { ParsedCommand } from '../../parser/parsed-command.ts'

/**
 * Serves a simulation until a signal ends it, and resolves with the exit code. On standard output: a line `MACHINE
 * unix:///PATH` for each machine, then `ready`.
 */
export async function runSimulation({ options, directory }: ParsedCommand & { kind: 'simulate' }): Promise<number> {
  const { scenario, seed, speed } = options
  const loaded = await loadSimulationStart(scenario)
  if (!loaded.ok) return failCommand(loaded.text.split('\n'), loaded.isUsage ? EXIT_USAGE : EXIT_INPUT)
  const [{ serveWorld }, { ListenError }] = await Promise.all([
    import('../../../simulator/server/serve.ts'),
    import('../../../simulator/server/unix-sockets.ts'),
  ])
  const ended = waitForSignal()
  try {
    const simulation = await serveWorld(loaded.start.createSimulator(seed, Date.now()), { seed, speed, directory })
    const lines = simulation.sockets.map(({ machine, path }) => `${machine} unix://${path}`)
    process.stdout.write(`${[...lines, 'ready'].join('\n')}\n`)
    await ended
    await simulation.close()
    return EXIT_OK
  } catch (error) {
    if (!(error instanceof ListenError)) throw error
    return failCommand(error.message, EXIT_INPUT)
  }
}

/** Resolves with the first signal. A second one ends the process at once. */
function waitForSignal(): Promise<void> {
  return new Promise(resolve => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => resolve())
  })
}
