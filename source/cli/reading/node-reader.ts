import { SYSTEM_CLOCK, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { formatCount } from '../../basics/text.ts'
import type { Engines } from '../../connections/engines.ts'
import { createNodeLinks } from '../../connections/node-links.ts'
import type { Options } from '../../dashboard/options.ts'
import { createNodeTarget } from '../../dashboard/state/hosts.ts'
import { type EngineResult, okResult } from '../../engine/engine.ts'
import { NodeVolumeReader } from '../../engine/node-volume-reader.ts'
import type { NodeLink } from '../../engine/nodes/node-link.ts'
import { readInventory } from '../../engine/nodes/read-inventory.ts'
import { askRegistries } from '../../engine/registry/ask-registries.ts'
import { listInventoryNeeds } from '../../operations/risks/inventory-risks.ts'
import type { ServiceMove } from '../../operations/risks/service-moves.ts'
import type { ShowProgress } from '../../process/progress-line.ts'
import type { NodeVolumes } from '../../swarm/api/volume.ts'
import type { ClusterNode } from '../../swarm/cluster/cluster.ts'
import type { Inventory, PullStatus } from '../../swarm/cluster/data/inventory.ts'
import { listServiceContainers, listTaskContainers } from '../../swarm/cluster/data/inventory.ts'
import { explainNodeProblem } from '../../swarm/nodes/node-problem.ts'
import type { FirstReading } from './read-once.ts'

/** Reads the engines of the nodes for a command. Each node needs one login. */
export type NodeReader = {
  /** The bytes in use, by task ID. */
  readonly measureMemory: () => Promise<ReadonlyMap<string, number>>
  /** Asks the registries too, which needs no login. */
  readonly readInventory: (moves: readonly ServiceMove[]) => Promise<Inventory>
  /** Asks the connected engine, and the nodes that were read before. It needs no further login. */
  readonly readVolumes: () => Promise<NodeVolumes | undefined>
  /** Ends the logins. Returns a sentence about the first node that could not be read, or `null`. */
  readonly close: () => string | null
}

/** `mayLogIn`: otherwise only the connected engine is asked, and only for its images and volumes. */
type ReaderOptions = {
  readonly engines: Engines
  readonly options: Options
  readonly mayLogIn: boolean
  readonly showProgress: ShowProgress
}

const PARALLEL_NODES = 16

export function openNodeReader(
  { state, shown: { cluster, host } }: FirstReading,
  { engines, options, mayLogIn, showProgress }: ReaderOptions,
): NodeReader {
  const links = createNodeLinks(engines, { rules: options.nodeRules, environment: process.env }, SYSTEM_CLOCK)
  const problems = new Map<ClusterNode, string>()
  const visited = new Set<ClusterNode>()

  /** By node ID. A node that has failed is not tried again. A simulated copy would invent its answers. */
  async function readEach<T>(
    activity: string,
    wanted: readonly ClusterNode[],
    read: (link: NodeLink, entry: ClusterNode, signal: AbortSignal) => Promise<EngineResult<T>>,
  ): Promise<ReadonlyMap<string, T>> {
    const nodes = cluster.snapshot.isSimulatedCopy ? [] : wanted.filter(entry => !problems.has(entry))
    const remaining = nodes.entries()
    const answers = new Map<string, T>()
    const readRemaining = async (): Promise<void> => {
      for (const [index, entry] of remaining) {
        showProgress(`${activity}: node ${index + 1} of ${nodes.length}`)
        const limitMs = entry.isSelf ? LIMITS.callsMs.sharedNodeRead : LIMITS.callsMs.nodeRead
        const answer = await links.use(createNodeTarget(state, entry), link =>
          withTimeout(SYSTEM_CLOCK, limitMs, signal => read(link, entry, signal)),
        )
        visited.add(entry)
        if (answer.ok) answers.set(entry.node.id, answer.value)
        else {
          const { text, command } = explainNodeProblem(entry.name, answer.problem)
          problems.set(entry, [text, command].filter(Boolean).join(' '))
        }
      }
    }
    await Promise.all(Array.from({ length: PARALLEL_NODES }, readRemaining))
    return answers
  }

  return {
    measureMemory: async () => {
      const busy = cluster.nodes.filter(({ running }) => mayLogIn && running > 0)
      const usage = await readEach('Measuring memory', busy, (link, entry, signal) =>
        link.readUsage(listTaskContainers(entry), signal),
      )
      const ofTasks = [...usage.values()].flatMap(byTask => [...byTask])
      return new Map(ofTasks.flatMap(([id, { memoryBytes }]) => (memoryBytes === null ? [] : [[id, memoryBytes]])))
    },
    readInventory: async moves => {
      const registry = new Map<string, { readonly status: PullStatus }>()
      const listNeeds = () => listInventoryNeeds(moves, cluster, registry)
      const { images } = listNeeds()
      if (images.length > 0) showProgress(`Asking the registries for ${formatCount(images.length, 'image')}`)
      await askRegistries(engines.at(host), images, SYSTEM_CLOCK, (image, status) => registry.set(image, { status }))
      const needed = listNeeds()
        .nodeIds.flatMap(id => cluster.nodeById.get(id) ?? [])
        .filter(({ isSelf }) => isSelf || mayLogIn)
      const nodes = await readEach('Reading images and volumes', needed, ({ client }, entry, signal) =>
        readInventory(client, listServiceContainers(entry), signal),
      )
      return { registry, nodes }
    },
    readVolumes: async () => {
      const { self, isSimulatedCopy } = cluster.snapshot
      if (isSimulatedCopy) return undefined
      const volumes = new NodeVolumeReader(SYSTEM_CLOCK)
      const others = [...visited].filter(entry => !entry.isSelf)
      await Promise.all([
        volumes.readConnected(self.nodeId, engines.at(host)),
        readEach('Reading volumes', others, ({ client }, { node }) => volumes.readNode(node.id, client).then(okResult)),
      ])
      return volumes.known
    },
    close: () => {
      links.close()
      showProgress(null)
      const [first] = problems.values()
      return first === undefined ? null : `Can't measure ${formatCount(problems.size, 'node')}. ${first}`
    },
  }
}
