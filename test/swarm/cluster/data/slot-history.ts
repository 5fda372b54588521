/* Builds the history of the slot db.1, which has a volume, on node1, node4 and node5. */
import { apiManager, apiNode, apiService, apiTask } from '../../../helpers/builders/api.ts'
import { volume } from '../../../helpers/builders/mounts.ts'

export type Situation = {
  readonly service?: Partial<Parameters<typeof apiService>[0]>
  readonly node5?: Partial<Parameters<typeof apiNode>[0]>
  /** The tasks of each slot, from `history`. */
  readonly tasks: readonly object[]
}

/**
 * The tasks of a slot, each created when the one before it ends. The last one runs. `[null, …]` is a task that Swarm has
 * deleted.
 */
export function history(...runs: readonly (readonly [node: string | null, lifeMs: number, fields?: object])[]) {
  return runs.map(([node, lifeMs, fields], index) => {
    const createdAgoMs = runs.slice(index).reduce((total, [, ms]) => total + ms, 0)
    const end = index < runs.length - 1 && { state: 'shutdown', stateAgoMs: createdAgoMs - lifeMs }
    return { node, createdAgoMs, ...end, ...fields }
  })
}

export function readingOf({ service = {}, node5 = {}, tasks }: Situation) {
  const createdAgoMs = Math.max(...tasks.map(task => task.createdAgoMs))
  const age = { createdAgoMs, updatedAgoMs: createdAgoMs }
  return {
    nodes: [
      apiManager('node1', { isLeader: true, ...age }),
      apiNode({ name: 'node4', ...age }),
      apiNode({ name: 'node5', ...age, ...node5 }),
    ],
    services: [apiService({ name: 'db', mounts: [volume('dbdata')], ...age, ...service })],
    tasks: tasks
      .filter(({ node }) => node !== null)
      .map((fields, index) => apiTask({ service: 'db', slot: 1, id: `task${index}`, ...fields })),
  }
}
