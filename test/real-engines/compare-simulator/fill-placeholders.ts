import { docker } from './docker.ts'
import { findMachine, type Target, type TargetMachine } from './target.ts'

/**
 * The words of a command with what only its own swarm knows: `<node1>` for an address, `<worker token>` or
 * `<manager token>` for what a machine joins with, `<container of web>` for the ID of the newest container that the
 * first manager runs for a service. No registry can be reached, so none is to be asked for an image.
 */
export async function fillIn(
  words: readonly string[],
  target: Target,
  managers: readonly TargetMachine[],
): Promise<readonly string[]> {
  const filled = await Promise.all(words.map(word => fillInOne(word, target, managers)))
  const [object = '', verb = '', ...rest] = filled
  const namesImage = object === 'service' && (verb === 'create' || (verb === 'update' && rest.includes('--image')))
  return namesImage ? [object, verb, '--no-resolve-image', ...rest] : filled
}

async function fillInOne(word: string, target: Target, [manager]: readonly TargetMachine[]): Promise<string> {
  const [container, service] = /<container of ([\w-]+)>/.exec(word) ?? []
  if (container !== undefined && manager !== undefined) {
    const filter = `label=com.docker.swarm.service.name=${service}`
    return word.replace(container, await docker(manager, 'ps', '--latest', '--quiet', '--no-trunc', '--filter', filter))
  }
  const [, subject, role] = /^<(?:(\w+)|(\w+) token)>$/.exec(word) ?? []
  if (subject !== undefined) return findMachine(target, subject).address
  if (role === undefined || manager === undefined) return word
  return docker(manager, 'swarm', 'join-token', '--quiet', role)
}
