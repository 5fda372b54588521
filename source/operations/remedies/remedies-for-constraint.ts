import { formatAlternatives, formatList } from '../../basics/name-lists.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findNodeLocalMounts, hasRun, listStaysOfSlot } from '../../swarm/cluster/data/local-data.ts'
import { findHomeToKeep } from '../../swarm/cluster/data/slot-home.ts'
import { findBindings } from '../../swarm/cluster/placement/node-bindings.ts'
import { canTakeTasks, evaluatePlacement, nodeMeetsConstraints } from '../../swarm/cluster/placement/placement.ts'
import { hasServiceRun } from '../../swarm/cluster/placement/replacement.ts'
import { listKnownTasks } from '../../swarm/cluster/updates/task-version.ts'
import { isEvictedByNode } from '../../swarm/life/outcome.ts'
import { type Constraint, hasKnownKey, parseConstraints } from '../../swarm/rules/constraints.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { formatNodeConstraint } from '../changes/docker-command.ts'
import { ALSO_AT_SOURCE } from '../data/new-placement.ts'
import { mayHaveData } from './other-services.ts'
import { manualRemedy, newNodeRemedy, operationRemedy, type Proposal, updateRemedy } from './remedy.ts'

/**
 * For pending tasks if no node meets all constraints. The advice is about one of them, if possible one that no node meets
 * at all, and otherwise about `missed`.
 */
export function remediesForConstraint(
  missed: string,
  entry: ClusterService,
  tasks: readonly Task[],
  cluster: Cluster,
): readonly Proposal[] {
  const { service } = entry
  const text = evaluatePlacement(service, cluster.nodes).constraints.find(({ met }) => met.length === 0)?.text ?? missed
  const constraint = readConstraints(service).find(one => one.text === text)
  const removal = constraintRemedy('Remove the constraint, if it is wrong', ['--constraint-rm', text], service, cluster)
  if (constraint === undefined) return [removal]
  if (!hasKnownKey(constraint)) return [...correctUnknownKey(service, cluster), removal]
  const namesNode = constraint.operator === '==' && /^node\.(?:id|hostname)$/i.test(constraint.key)
  if (namesNode && cluster.nodes.some(({ node }) => nodeMeetsConstraints(node, [constraint])))
    return [manualRemedy('run-elsewhere', `Remove ${text}, or the constraints that exclude that node`)]
  // A constraint that names a removed node no longer keeps the service with its data.
  const keepsWithData = mayHaveData(entry) && !namesNode
  const keepsOnManager = constraint.key.toLowerCase() === 'node.role' && findBindings(entry, cluster).needsManager
  const addNode = newNodeRemedy(adviseMatchingNode(constraint, entry, tasks, cluster), [text])
  return keepsWithData || keepsOnManager ? [addNode] : [addNode, removal]
}

/** If only constraints change, Swarm keeps the tasks that meet the new ones. */
export const constraintRemedy = (
  instruction: string,
  flags: readonly string[],
  service: Service,
  cluster: Cluster,
): Proposal => updateRemedy('run-elsewhere', instruction, service, { flags, tasks: 'kept' }, cluster)

/** `text`: as the spec has it. */
type WrittenConstraint = Constraint & { readonly text: string }

/** Leaves out malformed ones. */
const readConstraints = ({ constraints }: Service): readonly WrittenConstraint[] =>
  constraints.flatMap(text => {
    const parsed = parseConstraints([text])
    return parsed.ok ? parsed.constraints.map(constraint => ({ ...constraint, text })) : []
  })

/** Empty if Swarm knows the keys of all constraints. Has a command if a node has a label with the name of the key. */
export function correctUnknownKey(service: Service, cluster: Cluster): readonly Proposal[] {
  const unknown = readConstraints(service).find(constraint => !hasKnownKey(constraint))
  if (unknown === undefined) return []
  const { key, operator, value, text } = unknown
  const words = `Swarm doesn't know the key ${key}`
  if (!cluster.nodes.some(({ node }) => Object.hasOwn(node.labels, key)))
    return [manualRemedy('run-elsewhere', `${words}: use one such as node.role, node.hostname or node.labels.NAME`)]
  const flags = ['--constraint-rm', text, '--constraint-add', `node.labels.${key}${operator}${value}`]
  return [constraintRemedy(`${words}: write node.labels.${key}`, flags, service, cluster)]
}

function adviseMatchingNode(
  constraint: WrittenConstraint,
  entry: ClusterService,
  tasks: readonly Task[],
  cluster: Cluster,
): string {
  const { key, operator, value, text } = constraint
  const label = readLabel(constraint)
  if (label !== null) return adviseLabel(`${label}=${value}`, entry, tasks, cluster)
  if (operator === '==' && key.toLowerCase() === 'node.id')
    return 'Replace the ID in its constraint: a new node never gets an old ID'
  if (operator === '==' && key.toLowerCase() === 'node.hostname')
    return `No node is named ${value}: let that machine join the swarm, or correct the name`
  return `Add a node that meets ${text}`
}

/** The name of the node's label that a constraint asks for. */
const readLabel = ({ key, operator }: Constraint): string | null =>
  (operator === '==' && /^node\.labels\.(.+)$/i.exec(key)?.[1]) || null

/**
 * Names the nodes that these waiting tasks have had to leave, because a label was removed; `null` if the history shows none.
 * With local data, only the known home gets a command.
 */
export function restoreLabel(entry: ClusterService, tasks: readonly Task[], cluster: Cluster): Proposal | null {
  const slots = entry.slots.filter(({ liveTask }) => liveTask !== null && tasks.includes(liveTask))
  const evicted = slots
    .flatMap(slot => slot.tasks.find(hasRun) ?? [])
    .filter(task => isEvictedByNode(task) && task.template.placement === tasks[0]?.template.placement)
  const nodes = [...new Set(evicted.flatMap(({ nodeId }) => cluster.nodeById.get(nodeId) ?? []))]
  const [first, second] = nodes
  const missed = first && readConstraints(entry.service).find(one => !nodeMeetsConstraints(first.node, [one]))
  const label = missed === undefined ? null : readLabel(missed)
  if (first === undefined || missed === undefined || label === null) return null
  const words = `Give ${formatList(nodes.map(({ name }) => name))} the label ${label}=${missed.value} again`
  const isHome = slots.every(slot => findHomeToKeep(listStaysOfSlot(slot, entry, cluster)) === first.node.id)
  const isCertain = second === undefined && (isHome || findNodeLocalMounts(entry.service).length === 0)
  if (!isCertain) return newNodeRemedy(words, [missed.text])
  const change = { set: { [label]: missed.value }, unset: [] }
  const operation = { kind: 'label-node', nodeId: first.node.id, name: first.name, ...change } as const
  // The key acts on the selected node, and here a slot is selected.
  return { ...operationRemedy('bring-back', words, operation, cluster), keyAction: null }
}

/**
 * Replaces the hostname in a constraint if the node on which the last task has met it has another name now. `null` otherwise,
 * also after a change of the constraints.
 */
export function followRenamedNode(entry: ClusterService, cluster: Cluster): Proposal | null {
  const { service } = entry
  const tie = readConstraints(service).find(
    ({ key, operator }) => operator === '==' && key.toLowerCase() === 'node.hostname',
  )
  if (tie === undefined || cluster.nodes.some(({ node }) => nodeMeetsConstraints(node, [tie]))) return null
  const [last] = listKnownTasks(entry, cluster)
    .filter(hasRun)
    .toSorted((one, other) => other.createdAt - one.createdAt)
  const renamed =
    last?.template.placement === service.template.placement ? cluster.nodeById.get(last.nodeId) : undefined
  if (renamed === undefined) return null
  const flags = ['--constraint-rm', tie.text, '--constraint-add', formatNodeConstraint(renamed.node.id, cluster)]
  const words = `Correct the constraint, ${ALSO_AT_SOURCE}: ${tie.value} is now named ${renamed.node.hostname}`
  return updateRemedy('other', words, service, { flags, tasks: 'moved-to-data' }, cluster)
}

/** Suggests the nodes that have joined since the task waits: `docker node rm` deletes labels and tasks, so no other hint is left. */
function adviseLabel(label: string, entry: ClusterService, tasks: readonly Task[], cluster: Cluster): string {
  // Swarm needs a while to notice that a node has left.
  const leftAt = Math.max(entry.service.createdAt, (tasks[0]?.createdAt ?? 0) - MINUTE_MS)
  const joined = cluster.nodes.flatMap(({ node, name }) => (node.createdAt > leftAt && canTakeTasks(node) ? name : []))
  return joined.length === 0 || !hasServiceRun(entry)
    ? `Give a node the label ${label}`
    : `If its old node has joined again as ${formatAlternatives(joined)}, give that node the label ${label}`
}
