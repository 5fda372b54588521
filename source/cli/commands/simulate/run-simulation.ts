import { EXIT_INPUT, EXIT_OK } from '../../../basics/exit-codes.ts'
import { visibleText } from '../../../basics/visible-text.ts'
import type { SimulationOptions } from '../../../connections/find-source.ts'
import type { SimulationStart } from '../../../connections/load-scenario.ts'

/**
 * Serves a simulation until a signal ends it, and resolves with the exit code. On standard output: a line `MACHINE
 * unix:///PATH` for each machine, then `ready`.
 */
export async function runSimulation(
  { createSimulator }: SimulationStart,
  { seed, speed }: SimulationOptions,
  directory: string,
): Promise<number> {
  const [{ serveWorld }, { ListenError }] = await Promise.all([
    import('../../../simulator/server/serve.ts'),
    import('../../../simulator/server/unix-sockets.ts'),
  ])
  const ended = waitForSignal()
  try {
    const simulation = await serveWorld(createSimulator(seed, Date.now()), { seed, speed, directory })
    const lines = simulation.sockets.map(({ machine, path }) => `${machine} unix://${path}`)
    process.stdout.write(`${[...lines, 'ready'].join('\n')}\n`)
    await ended
    await simulation.close()
    return EXIT_OK
  } catch (error) {
    if (!(error instanceof ListenError)) throw error
    process.stderr.write(`swarmtop: ${visibleText(error.message)}\n`)
    return EXIT_INPUT
  }
}

/** Resolves with the first signal. A second one ends the process at once. */
function waitForSignal(): Promise<void> {
  return new Promise(resolve => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => resolve())
  })
}
