import { formatMemory } from '../basics/amounts.ts'
import { formatShellCommand } from '../basics/shell-command.ts'
import { formatCount } from '../basics/text.ts'
import type { Cluster } from '../swarm/cluster/cluster.ts'
import { formatUnusedImages } from '../swarm/nodes/health.ts'
import {
  createImageMatcher,
  formatImageName,
  listNeededImages,
  mayBeLocal,
  type NodeImage,
  summarizeImages,
} from '../swarm/nodes/unused-images.ts'
import { acceptedOutcome, type Calls, type RefusedCall, readRefusal, refusedOutcome } from './changes/calls.ts'
import type { OnNode } from './changes/node-operation.ts'
import { type Consequence, info } from './consequences/consequence.ts'
import type { OperationDefinition } from './definition.ts'
import { converged } from './progress/progress.ts'
import { warning } from './risks/risk.ts'

/** Deletes these images from a node. `docker`: the words that start a docker command there. */
export type Prune = OnNode & {
  readonly kind: 'prune'
  readonly images: readonly NodeImage[]
  readonly docker: readonly string[]
}

export const prune: OperationDefinition<Prune> = {
  fields: { nodeId: 'node-id', name: 'node', images: 'images', docker: 'arguments' },
  title: ({ name, images }) => `Delete ${formatCount(images.length, 'image')} on ${name}?`,
  guard: (operation, _, cluster) => explainNeededImage(operation, cluster),
  consequences: explainDeletion,
  mayStopTasks: () => false,
  command: ({ docker, images }) =>
    formatShellCommand([...(docker.length === 0 ? ['docker'] : docker), 'image', 'rm'], images.flatMap(listReferences)),
  calls,
  follow: ({ images }) => converged({ kind: 'images-deleted', images: images.length }),
  isRemoval: true,
}

function explainNeededImage({ name, images }: Prune, { snapshot }: Cluster): string | null {
  const needed = images.find(createImageMatcher(listNeededImages(snapshot)))
  return needed === undefined ? null : `A service now needs ${formatImageName(needed)}: run :prune ${name} again`
}

export function explainDeletion({ nodeId, name, images }: Prune): readonly Consequence[] {
  const localCount = images.filter(mayBeLocal).length
  const which = localCount === images.length ? 'These images' : 'Images marked "local"'
  return [
    ...(localCount === 0
      ? []
      : [
          warning(
            'images-deleted',
            { id: nodeId, name },
            `${which} may be in no registry, so you may not get them back`,
          ),
        ]),
    info(`Deletes ${formatUnusedImages(summarizeImages(images))}`),
    info('Keeps the images of all containers, and of all current and previous service specs'),
    ...images.map(image => ({
      ...info(`${formatImageName(image)}${mayBeLocal(image) && localCount < images.length ? '  local' : ''}`),
      label: `${formatMemory(image.bytes).padStart(10)}  `,
    })),
  ]
}

/** An image with several tags can be deleted by its ID only with force, which would also ignore stopped containers. */
const listReferences = ({ id, tags, digests }: NodeImage): readonly string[] =>
  [tags, digests.length > 1 ? digests : []].find(names => names.length > 0) ?? [id]

/** Continues after refusals, as `docker image rm` does. */
function* calls({ images }: Prune): Calls {
  const refusals: RefusedCall[] = []
  for (const image of images) {
    const refusal = yield* deleteImage(image)
    if (refusal !== null) refusals.push(refusal)
  }
  const [first] = refusals
  if (first === undefined) return acceptedOutcome()
  const counts = { deleted: images.length - refusals.length, total: images.length }
  return refusedOutcome({ kind: 'images-kept', ...counts, reason: readRefusal(first) })
}

/** A tag may have moved to another image since the question. That image was not listed, so it stays. */
function* deleteImage(image: NodeImage): Calls<RefusedCall | null> {
  for (const reference of listReferences(image)) {
    const path = `/images/${reference}`
    const found = yield { kind: 'call', method: 'GET', path: `${path}/json`, query: {} }
    if (found.ok && (found.value as { readonly Id?: string } | null)?.Id !== image.id)
      return { ok: false, status: 409, text: `${reference} is another image now` }
    const deleted = found.ok ? yield { kind: 'call', method: 'DELETE', path, query: {} } : found
    if (!deleted.ok && deleted.status !== 404) return deleted
  }
  return null
}
