import { MAX_LISTED_NODES } from '../../operations/commands/command-plan.ts'
import { matchesConstraints } from '../../simulator/scheduler/filters.ts'
import { isLiveTask, isTerminalTask, type StoredNode, type StoredTask } from '../../simulator/state/objects.ts'
import type { Swarm } from '../../simulator/state/swarm.ts'
import type { NodeChoice } from '../../simulator/state/world.ts'
import type { ApiTaskSpec } from '../../swarm/api/task.ts'
import { compareSlots } from '../compare-slots.ts'
import type { CommandRun } from './command-trial.ts'

/**
 * Adds the nodes that tasks may get if the services of a command advance at another pace. Between otherwise equal nodes,
 * Swarm takes the one with the fewest tasks. That number depends on how far the other services have come, and so on pulls
 * and health checks. No sample of runs covers all such timings.
 */
export function addRacedNodes(run: CommandRun): CommandRun {
  const choices = run.copy.world.chanceLog?.choices ?? []
  if (run.changedServiceIds.size < 2) return run
  const bounds = boundLoads(run, choices)
  // Swarm spreads the tasks of a service, so another node for one of them changes the choice for the later ones.
  const racedByService = new Map<string, readonly string[]>()
  const possibleNodeIds = new Map(run.possibleNodeIds)
  for (const { serviceId, taskIds, nodeIds, runnerUpIds } of choices.filter(
    ({ nodeIds }) => nodeIds.length < MAX_LISTED_NODES,
  )) {
    const onChosen = Math.max(...nodeIds.map(nodeId => bounds.most.sumOthers(serviceId, nodeId).tasks))
    const raced = runnerUpIds.filter(nodeId => bounds.least.sumOthers(serviceId, nodeId).tasks <= onChosen)
    const isCertain = nodeIds.length + raced.length === 1
    const added = isCertain ? findRaceForRoom(run.copy.swarm, serviceId, nodeIds, bounds) : raced
    const earlier = racedByService.get(serviceId) ?? []
    const all = [...new Set([...nodeIds, ...added, ...earlier])]
    if (added.length > 0 && earlier.length < MAX_LISTED_NODES) racedByService.set(serviceId, all)
    for (const id of taskIds) possibleNodeIds.set(id, all)
  }
  return { ...run, possibleNodeIds }
}

/** The nodes that have room at some times only. If the chosen node is one of them, any node with room may get the task. */
function findRaceForRoom(
  swarm: Swarm,
  serviceId: string,
  chosenIds: readonly string[],
  { least, most }: LoadBounds,
): readonly string[] {
  const template = swarm.services[serviceId]?.spec.TaskTemplate
  const wanted = loadOf(template)
  if (wanted.nanoCpus + wanted.memoryBytes === 0) return []
  const hasRoom = ({ id, description }: StoredNode, loads: NodeLoads): boolean => {
    const { nanoCpus, memoryBytes } = addLoads(loads.sumOthers(serviceId, id), wanted)
    return nanoCpus <= description.nanoCpus && memoryBytes <= description.memoryBytes
  }
  const open = Object.values(swarm.nodes).filter(
    node =>
      node.status.state === 'ready' &&
      node.spec.availability === 'active' &&
      hasRoom(node, least) &&
      matchesConstraints(template, node),
  )
  const contested = open.filter(node => !hasRoom(node, most))
  return (contested.some(({ id }) => chosenIds.includes(id)) ? open : contested).map(({ id }) => id)
}

/** `least`: all old tasks leave before a new one comes. `most`: all new tasks come first, to each of their possible nodes. */
type LoadBounds = { readonly least: NodeLoads; readonly most: NodeLoads }

function boundLoads({ copy }: CommandRun, choices: readonly NodeChoice[]): LoadBounds {
  const choiceByTask = new Map(choices.flatMap(choice => choice.taskIds.map(id => [id, choice] as const)))
  const [least, most] = [createNodeLoads(), createNodeLoads()]
  for (const task of Object.values(copy.initial.tasks).filter(isActive)) {
    most.add(task, [task.nodeId])
    if (isActive(copy.swarm.tasks[task.id])) least.add(task, [task.nodeId])
  }
  for (const task of compareSlots(copy, null).flatMap(({ after }) => after)) {
    const { nodeIds = [task.nodeId], runnerUpIds = [] } = choiceByTask.get(task.id) ?? {}
    most.add(task, [...nodeIds, ...runnerUpIds])
  }
  return { least, most }
}

const isActive = (task: StoredTask | undefined): boolean =>
  task !== undefined && isLiveTask(task) && !isTerminalTask(task)

type Load = { readonly tasks: number; readonly nanoCpus: number; readonly memoryBytes: number }

const NO_LOAD: Load = { tasks: 0, nanoCpus: 0, memoryBytes: 0 }

function loadOf(template: ApiTaskSpec | undefined): Load {
  const { NanoCPUs = 0, MemoryBytes = 0 } = template?.Resources?.Reservations ?? {}
  return { tasks: 1, nanoCpus: Number(NanoCPUs), memoryBytes: Number(MemoryBytes) }
}

const addLoads = (one: Load, other: Load): Load => ({
  tasks: one.tasks + other.tasks,
  nanoCpus: one.nanoCpus + other.nanoCpus,
  memoryBytes: one.memoryBytes + other.memoryBytes,
})

type NodeLoads = {
  readonly add: (task: StoredTask, nodeIds: readonly string[]) => void
  /** The load of all other services on the node. */
  readonly sumOthers: (serviceId: string, nodeId: string) => Load
}

function createNodeLoads(): NodeLoads {
  const loadsByNode = new Map<string, Map<string, Load>>()
  return {
    add: ({ serviceId, spec }, nodeIds) => {
      const load = loadOf(spec)
      for (const nodeId of nodeIds) {
        const byService = loadsByNode.getOrInsert(nodeId, new Map())
        byService.set(serviceId, addLoads(byService.get(serviceId) ?? NO_LOAD, load))
      }
    },
    sumOthers: (serviceId, nodeId) =>
      [...(loadsByNode.get(nodeId) ?? [])].reduce(
        (sum, [id, load]) => (id === serviceId ? sum : addLoads(sum, load)),
        NO_LOAD,
      ),
  }
}
