import pMap from 'p-map'
import { type Clock, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import type { PullStatus } from '../../swarm/cluster/data/inventory.ts'
import type { RegistryAnswer } from '../../swarm/connection/image-lookup.ts'
import { isImageReference, normaliseImage, registryOf } from '../../swarm/rules/images.ts'
import type { Engine } from '../engine.ts'
import { readRegistryAnswer } from './look-up-image.ts'

const PARALLEL_IMAGES = 4

/** Lets an engine ask the registries for these images, without a login. Calls `onChecked` once for each image. */
export async function askRegistries(
  { askRegistry }: Pick<Engine, 'askRegistry'>,
  images: readonly string[],
  clock: Clock,
  onChecked: (image: string, status: PullStatus) => void,
): Promise<void> {
  /** Each further request to a registry that does not answer would take as long. */
  const failures = new Map<string, RegistryAnswer>()
  const ask = async (image: string): Promise<RegistryAnswer> =>
    failures.get(registryOf(image)) ??
    readRegistryAnswer(
      await withTimeout(clock, LIMITS.callsMs.imageLookup, signal => askRegistry(normaliseImage(image), '', signal)),
    )
  const check = async (image: string): Promise<void> => {
    // Any other text could make the path lead to another endpoint.
    const answer = isImageReference(image) ? await ask(image) : null
    if (answer?.kind === 'failed' && answer.isUnreachable) failures.set(registryOf(image), answer)
    onChecked(image, answer === null ? 'unknown' : toPullStatus(answer))
  }
  await pMap(images, check, { concurrency: PARALLEL_IMAGES })
}

/** Other failures, such as a rate limit or a proxy in front of the engine, say nothing about a pull. */
function toPullStatus(answer: RegistryAnswer): PullStatus {
  if (answer.kind === 'found') return 'pullable'
  if (answer.kind === 'refused') return 'refused'
  if (answer.kind === 'missing') return 'unpullable'
  return answer.kind === 'failed' && answer.isOffline ? 'unpullable' : 'unknown'
}
