import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import { type CommandResult, type DockerCli, runDocker } from '../../helpers/docker-cli/docker-clis.ts'
import { callSocket, servedWorld } from '../../helpers/servers/served-world.ts'
import { type SimulatedSwarm, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

type Terminal = {
  readonly swarm: SimulatedSwarm
  /** The working directory of the CLI. It contains the sockets. */
  readonly directory: string
  /** Runs docker on node1. */
  readonly docker: (...words: readonly string[]) => Promise<CommandResult>
  readonly dockerOn: (machine: string, ...words: readonly string[]) => Promise<CommandResult>
}

/** Enough simulated time for a role to change, and for tasks to start or stop. */
const SETTLE_MS = 30_000

/**
 * Serves a swarm on sockets and runs a docker CLI on it. The swarm settles after each command, so the next result does
 * not depend on how fast the CLI starts. Its clock also runs during a command, because joins and updates wait for it.
 */
export async function dockerTerminal(
  context: TestContext,
  cli: DockerCli,
  swarm: SimulatedSwarm = simulatedSwarm({ epochMs: Date.now() }),
): Promise<Terminal> {
  const { directory, control, pathOf } = await servedWorld(context, swarm.simulator, 20)
  const dockerOn = async (machine: string, ...words: readonly string[]) => {
    const result = await runDocker(cli, pathOf(machine), words)
    const { status, body } = await callSocket(control, 'POST', '/clock', JSON.stringify({ stepMs: SETTLE_MS }))
    assert.equal(status, 200, body)
    return result
  }
  return { swarm, directory, dockerOn, docker: (...words) => dockerOn('node1', ...words) }
}
