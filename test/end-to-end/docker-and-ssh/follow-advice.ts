import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import { splitTypedWords } from '../../../source/basics/typed-words.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { clusterOf, reportAdvice } from '../../helpers/builders/cluster.ts'
import { dockerClis, runDocker } from '../../helpers/docker-cli/docker-clis.ts'
import { servedWorld } from '../../helpers/servers/served-world.ts'
import type { SimulatedSwarm } from '../../helpers/simulated-swarm.ts'

const [cli] = dockerClis()

export const skipWithoutCli =
  cli === undefined && process.env.SWARMTOP_LAB !== 'required' && 'there is no docker CLI here'

/** The problems and tips of `status`. */
export function listAdvice(swarm: SimulatedSwarm) {
  const info = swarm.call('GET', '/info').value as ApiReading['info']
  return reportAdvice(clusterOf({ info, nodes: swarm.nodes(), services: swarm.services(), tasks: swarm.tasks() }))
}

/** Runs the commands that `status` proposes for a kind of finding and that match the pattern, with the docker CLI. */
export async function followAdvice(context: TestContext, swarm: SimulatedSwarm, kind: string, pattern: RegExp) {
  const advice = listAdvice(swarm)
  const commands = advice.flatMap(one => (one.kind === kind ? one.commands : [])).filter(one => pattern.test(one))
  assert.ok(commands.length > 0, JSON.stringify(advice.map(one => [one.kind, one.commands])))
  const { pathOf } = await servedWorld(context, swarm.simulator)
  for (const command of commands) {
    const [, ...words] = splitTypedWords(command)
    // The simulated time stands still, so the CLI must not wait for the tasks.
    const { code, err } = await runDocker(
      cli,
      pathOf('node1'),
      words[0] === 'service' ? words.toSpliced(2, 0, '--detach') : words,
    )
    assert.equal(code, 0, `${command}: ${err}`)
  }
}
