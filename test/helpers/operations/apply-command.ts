import assert from 'node:assert/strict'
import { splitTypedWords } from '../../../source/basics/typed-words.ts'
import { clusterOf } from '../builders/cluster.ts'
import { readingOf } from '../planning-builders.ts'
import type { SimulatedSwarm } from '../simulated-swarm.ts'
import { ADVISED_COMMANDS } from './advised-commands.ts'
import { carryOut } from './carry-out.ts'
import { readDockerCommand } from './read-docker-command.ts'

export const changesSwarm = (command: string): boolean =>
  /^docker (?:service (?:update|rollback|scale)|node (?:update|promote|demote|rm)) /.test(command)

/** Makes the API calls of a printed docker command on the simulator. No program is started. */
export function applyCommand(swarm: SimulatedSwarm, command: string): void {
  const operations = readDockerCommand(command, clusterOf(readingOf(swarm)))
  if (operations !== null) {
    for (const operation of operations) carryOut(swarm, operation)
    return
  }
  const words = splitTypedWords(command)
  assert.deepEqual(words.slice(0, 3), ['docker', 'service', 'update'])
  const answer = swarm.changeService(words.at(-1), old => {
    const spec = structuredClone(old)
    const flags = words.slice(3, -1).filter(word => !SWITCHES.includes(word))
    if (words.includes('--force')) spec.TaskTemplate.ForceUpdate = Number(spec.TaskTemplate.ForceUpdate ?? 0) + 1
    for (let index = 0; index < flags.length; index += 2) {
      assert.ok(flags[index] in FLAGS, `${command}: add ${flags[index]} to ADVISED_COMMANDS`)
      FLAGS[flags[index]](spec, flags[index + 1])
    }
    return spec
  })
  assert.equal(answer.status, 200, `${command}: ${answer.body}`)
}

const SWITCHES = ['--with-registry-auth', '--no-resolve-image', '--force']
const FLAGS = Object.assign({}, ...ADVISED_COMMANDS.map(({ flags }) => flags))
