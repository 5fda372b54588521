import { buildStage, type StageOptions } from './build-stage.ts'
import { containers } from './containers.ts'
import { nodes } from './nodes.ts'
import { services } from './services.ts'
import { taskRows } from './task-rows.ts'

/**
 * A simulated cluster for one case of Swarm's own tests. An example:
 *
 *     test('3. Scale down', () => {
 *       const swarm = stage({ nodes: { n1: {}, n2: {} } })          // the initial cluster
 *       swarm.create('api', { replicas: 3 })
 *       swarm.pass(1)                                               // seconds
 *       swarm.update('api', { replicas: 1 })                        // the operation
 *       swarm.expect('api', ['api.1@* Running/Running', 'api.2@* Remove/Running', 'api.3@* Remove/Running'])
 *     })
 *
 * - A row is `service.slot@node Desired/State`. Without a node it is `service.slot Desired/State`, and for a global
 *   service `service@node Desired/State`. Rows have the order of `docker service ps`: by slot, newest first. `*` matches
 *   any text. A row that ends with `"an error"` must have exactly that error. `expect` requires exactly the given tasks.
 * - Machines have enough resources, and all images are present. Containers start at once, run until they are stopped,
 *   and then stop in 0.1 s. `images` gives an image another behaviour, and `swarm.setImageBehaviour` changes it for the
 *   next containers. `swarm.setOutcomes('v:2', ['fails', 'runs'])` sets the outcomes of the next containers in order.
 *   `swarm.fail('web.1')` and `swarm.finish('web.1')` end the running container of a slot.
 * - The leader is a separate manager, `m`. It is drained, so it runs no tasks, but explanations count it as a node ("2
 *   nodes not available"). Where that matters, `leader: 'n1'` makes one of the case's nodes the leader.
 * - `services` and `tasks` are written directly to the store (the cases call this "preset"). Nothing reacts to them
 *   before `swarm.startLeader()`, which does what a new leader does. `swarm.insertTask` adds a task later.
 * - A node that is `down` or `unknown` is disconnected from the network, so its containers keep running.
 *   `swarm.changeNode` changes the status at once, without waiting for heartbeats. `ready` reconnects the node.
 */
export function stage(options: StageOptions = {}) {
  const context = buildStage(options)
  return { ...context, ...nodes(context), ...services(context), ...containers(context), ...taskRows(context) }
}

export type Stage = ReturnType<typeof stage>
export type { StageNode, StageOptions } from './build-stage.ts'
export type { ContainerOutcome } from './containers.ts'
export type { PresetService, PresetTask } from './preset.ts'
export type { ServiceOptions } from './service-spec.ts'
