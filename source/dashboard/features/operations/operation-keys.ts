import type { OnNode } from '../../../operations/changes/node-operation.ts'
import type { OnService } from '../../../operations/changes/service-operation.ts'
import type { Operation } from '../../../operations/operation.ts'
import { targetKindOf, type ValueOperationKind } from '../../../operations/values/value-request.ts'
import { judgePreviousVersion } from '../../../swarm/cluster/updates/earlier-versions.ts'
import { isServiceFailing } from '../../../swarm/cluster/updates/update-condition.ts'
import { hasVersionToReturnTo } from '../../../swarm/cluster/updates/versions.ts'
import { hasRollbackFix } from '../../screens/doctor/diagnosis.ts'
import { problemsOf } from '../../screens/problems/problems.ts'
import { findSelectedTask } from '../../screens/selection.ts'
import { findAdvisedNodeIds, findShownNodeId } from '../../screens/shown-service.ts'
import { findShownContext } from '../../screens/slot/shown-slot.ts'
import { explainNoService } from '../../screens/tasks/tasks.tsx'
import type { Action, CommandObjectKind, PromptCommand } from '../../state/action.ts'
import { warn } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { KeyGroup } from '../../state/key-groups.ts'
import { keyHint } from '../../state/key-hints.ts'
import { explainNoChangeNow } from '../../state/read-only-reason.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { toggleMasks } from '../inspect/reveal-values.ts'
import { activeKeyGroups } from '../navigation/active-keys.ts'
import { listNamed } from '../navigation/find-by-name.ts'
import { askForOperations, preselectNo, requestChange } from './ask-question.ts'
import { askForValueOfTargets } from './ask-value.ts'
import { findObstacle } from './send-operation.ts'
import { extendToStacks } from './stack-commands.ts'
import { nodeTarget, serviceTarget, targetNodes, targetServices, targetStacks } from './targets.ts'
import { type CommandTexts, namedValueCommand, valueCommand } from './value-commands.ts'

/** An operation that needs nothing but its targets: the marked, selected or shown objects. */
type OperationKey = Omit<Action, 'group' | 'run' | 'whyNot' | 'command'> & {
  /** Omitted: the name of the key. */
  readonly command?: Omit<PromptCommand, 'name'> & { readonly name?: string }
}

type ValueKey = Omit<OperationKey, 'command'> & { readonly command?: CommandTexts }

export const NODE_STATE_KEYS: readonly Action[] = [
  nodeKey(target => ({ kind: 'drain', ...target }), {
    name: 'drain',
    keys: ['d'],
    overviewKeys: ['d'],
    isPinned: state => !isOnInactiveNodes(state),
    description: 'drain: move its tasks to other nodes',
    barLabel: 'drain',
    effect: 'drains a node',
    command: { description: 'drain a node' },
  }),
  nodeKey(target => ({ kind: 'activate', ...target }), {
    name: 'activate',
    keys: ['a'],
    overviewKeys: ['a'],
    isPinned: isOnInactiveNodes,
    description: 'activate: accept new tasks again',
    barLabel: 'activate',
    effect: 'activates a node',
    command: { aliases: ['uncordon'], description: 'activate a node' },
  }),
  nodeKey(target => ({ kind: 'pause', ...target }), {
    name: 'pause',
    keys: ['b'],
    description: 'pause: no new tasks, running tasks stay',
    barLabel: 'pause',
    effect: 'pauses a node',
    command: { aliases: ['cordon'], description: 'pause a node' },
  }),
]

export const PROMOTE_NODE: Action = roleKey('promote', {
  keys: ['p'],
  overviewKeys: ['p'],
  isPinned: () => true,
  description: 'promote to manager',
  barLabel: 'promote',
  effect: 'promotes a node',
  command: { aliases: ['pr'], description: 'promote nodes to managers' },
})

export const DEMOTE_NODE: Action = roleKey('demote', {
  keys: ['m'],
  overviewKeys: ['m'],
  description: 'demote to worker',
  barLabel: 'demote',
  effect: 'demotes a manager',
  command: { description: 'demote nodes to workers' },
})

export const NODE_EDIT_KEYS: readonly Action[] = [
  valueKey('label-node', {
    name: 'label-node',
    menuLabel: 'change labels',
    keys: ['L'],
    description: 'change labels: zone=a sets one, zone- removes it',
    effect: 'changes the labels of a node',
  }),
  nodeKey(removeNode, {
    name: 'remove-node',
    keys: ['ctrl+d'],
    description: 'remove from the swarm',
    effect: 'removes a node',
    barLabel: 'remove',
    isUrgent: isOnDownWorker,
  }),
]

const FORCE_UPDATE: Action = serviceKey(target => ({ kind: 'force-update', ...target }), {
  name: 'force-update',
  keys: ['f', 'r'],
  overviewKeys: ['f', 'r'],
  isPinned: () => true,
  description: 'force update: replace all tasks',
  barLabel: 'force update',
  effect: 'force-updates a service',
  command: {
    name: 'force',
    aliases: ['force-update', 'restart'],
    description: 'force update a service or a stack',
    whyNot: (state, name) =>
      explainNoChangeNow(state) ??
      (listNamed(state, 'task').some(task => task.name === name) ? `For one task, use :restart-task ${name}` : null),
  },
})

const SCALE: Action = valueKey('scale', {
  name: 'scale',
  keys: ['s'],
  description: 'scale: set the number of replicas',
  barLabel: 'scale',
  effect: 'scales a service',
  command: { name: 'scale', description: 'scale a service: scale api 5' },
})

export const SERVICE_TASK_KEYS: readonly Action[] = [extendToStacks(extendToTasks(FORCE_UPDATE)), extendToTasks(SCALE)]

const SERVICE_CHANGE_KEYS: readonly Action[] = [
  serviceKey(target => ({ kind: 'roll-back', ...target }), {
    name: 'roll-back',
    keys: ['u'],
    description: 'roll back to the previous version',
    barLabel: 'roll back',
    effect: 'rolls back a service',
    isUrgent: state => isRollbackAdvised(state) || showsUndoableChange(state),
    isMisleading: failsWithoutWayBack,
    command: {
      name: 'rollback',
      aliases: ['roll-back', 'undo'],
      description: 'roll back a service',
    },
  }),
  serviceKey(target => ({ kind: 'resume-update', ...target }), {
    name: 'resume-update',
    keys: ['U'],
    description: 'resume a paused update',
    barLabel: 'resume',
    effect: 'resumes a paused update',
    isUrgent: () => true,
    command: { name: 'resume', aliases: ['continue'], description: 'resume a paused update' },
  }),
  valueKey('label-service', {
    name: 'label-service',
    menuLabel: 'change labels',
    keys: ['L'],
    description: 'change labels: tier=web sets one, tier- removes it',
  }),
]

const REMOVE_SERVICE: Action = {
  ...serviceKey(target => ({ kind: 'remove-service', ...target }), {
    name: 'remove-service',
    menuLabel: 'remove',
    keys: ['ctrl+d'],
    description: 'remove the service',
  }),
  whyNot: state => explainNoChangeNow(state) ?? explainTaskRemoval(state),
}

export const SERVICE_SPEC_KEYS: readonly Action[] = [...SERVICE_CHANGE_KEYS, REMOVE_SERVICE].map(extendToTasks)

export const STACK_KEYS: readonly Action[] = [
  operationKey('stack', 'stack', targetStacks, removeStack, {
    name: 'remove-stack',
    keys: ['ctrl+d'],
    description: 'remove the stack: services, secrets, configs and networks',
    barLabel: 'remove',
  }),
]

export const SWARM_KEYS: readonly Action[] = [
  {
    name: 'reveal-tokens',
    keys: ['v'],
    group: 'swarm',
    description: 'show the join tokens',
    barLabel: 'tokens',
    run: state => stay(toggleMasks(state)),
    isUseful: state => state.swarm.reading !== null,
  },
  valueKey('set-history-limit', {
    name: 'history-limit',
    keys: ['H'],
    description: 'history limit: tasks to keep per slot',
    barLabel: 'history limit',
    command: { name: 'history-limit', description: 'tasks to keep per slot: history-limit 5' },
  }),
]

/** Commands for operations that have no key of their own. */
export const OPERATION_COMMANDS: readonly PromptCommand[] = [
  {
    name: 'drain-gracefully',
    aliases: ['graceful'],
    argument: ['node'],
    description: 'drain a node by updating its services',
    run: state => drainGracefully(state, findShownNodeId(state)),
    runOn: (state, { id }) => drainGracefully(state, id),
    whyNot: explainNoChangeNow,
  },
  namedValueCommand(
    { node: 'label-node', service: 'label-service' },
    { name: 'label', aliases: ['labels'], description: 'change labels: label w1 zone=a disk-' },
  ),
  {
    name: 'remove',
    aliases: ['rm', 'delete'],
    argument: ['node', 'service', 'stack'],
    description: 'remove a node, service or stack',
    run: removeTargets,
    runOn: (state, { kind, id }) => askForOperations(state, [removalOf(state, kind, id)]),
    whyNot: explainNoChangeNow,
  },
]

function nodeKey(create: (target: OnNode, state: State) => Operation, key: OperationKey): Action {
  return operationKey('node', 'node', targetNodes, (state, id) => create(nodeTarget(state, id), state), key)
}

/** On a tip about the managers, the key acts on the nodes that the tip names. */
function roleKey(
  kind: 'promote' | 'demote',
  key: Omit<OperationKey, 'name'> & Required<Pick<OperationKey, 'command'>>,
): Action {
  const create = (state: State, id: string): Operation => ({ kind, ...nodeTarget(state, id) })
  const findTargets = (state: State): readonly string[] => findAdvisedNodeIds(state, kind) ?? targetNodes(state)
  return operationKey('node', 'node', findTargets, create, {
    ...key,
    name: kind,
    command: { ...key.command, runOnAll: (state, ids) => askForAll(state, ids, id => create(state, id)) },
  })
}

function serviceKey(create: (target: OnService) => Operation, key: OperationKey): Action {
  return operationKey('service', 'service', targetServices, (state, id) => create(serviceTarget(state, id)), key)
}

/** On a task, a service key acts on the service of the task. */
export function extendToTasks(action: Action): Action {
  const run = (state: State): Step => {
    const task = targetServices(state).length === 0 ? findSelectedTask(state) : null
    const reason = task === null ? null : explainNoService(state, task)
    return reason === null ? action.run(state) : warn(state, reason)
  }
  return { ...action, alsoIn: ['task'], run }
}

/** In k9s, the same key deletes one pod, which is then replaced. Its users must not be asked to remove a service. */
function explainTaskRemoval(state: State): string | null {
  const groups = activeKeyGroups(state)
  if (groups.includes('service') || !groups.includes('task')) return null
  const task = findSelectedTask(state)
  if (task === null) return 'Nothing is selected here'
  if (explainNoService(state, task) !== null) return "Swarm can't remove one task."
  const force = keyHint(state, 'force-update', key => `, ${key} all of its service`)
  return `Swarm can't remove one task. :restart-task replaces it${force}.`
}

function isRollbackAdvised(state: State): boolean {
  const [id] = targetServices(state)
  return id !== undefined && hasRollbackFix(id, state)
}

/** Whether the why page is open, and nothing speaks against the version before the change that it shows. */
function showsUndoableChange(state: State): boolean {
  const context = findShownContext(state)
  if (context === null || !hasVersionToReturnTo(context.service.service)) return false
  return ['worked', 'unknown'].includes(judgePreviousVersion(context.service, context.cluster))
}

function failsWithoutWayBack(state: State): boolean {
  const cluster = state.swarm.reading?.cluster
  const entry = cluster?.serviceById.get(targetServices(state)[0] ?? '')
  if (cluster === undefined || entry === undefined) return false
  const hasTrouble = entry.isBelowTarget || isServiceFailing(entry, cluster) || problemsOf(state).has(entry.service.id)
  return hasTrouble && !isRollbackAdvised(state)
}

/** An operation that asks for a value first. It is possible if its prompt would open. */
function valueKey(kind: ValueOperationKind, { command, ...key }: ValueKey): Action {
  return {
    ...key,
    group: targetKindOf(kind),
    run: state => stay(askForValueOfTargets(state, kind)),
    whyNot: explainNoChangeNow,
    isUseful: state => askForValueOfTargets(state, kind).ui.navigation.prompt !== null,
    ...(command !== undefined && { command: valueCommand(kind, command) }),
  }
}

/** The action that opens the question for its targets. `create` makes the operation for one of them. */
function operationKey(
  group: KeyGroup,
  kind: CommandObjectKind,
  findTargets: (state: State) => readonly string[],
  create: (state: State, id: string) => Operation,
  { command, ...key }: OperationKey,
): Action {
  return {
    ...key,
    group,
    run: state => {
      const step = askForAll(state, findTargets(state), id => create(state, id))
      // Enter must not confirm if another panel has the focus, because the user may have meant its row.
      const isElsewhere = currentView(state).screen.kind === 'overview' && currentView(state).focus !== `${kind}s`
      return isElsewhere ? { ...step, state: preselectNo(step.state) } : step
    },
    whyNot: explainNoChangeNow,
    isUseful: state => findTargets(state).some(id => findObstacle(state, create(state, id)) === null),
    ...(command !== undefined && {
      command: {
        name: key.name,
        argument: [kind],
        runOn: (state, { id }) => askForOperations(state, [create(state, id)]),
        ...command,
      },
    }),
  }
}

/** Asks about one operation on each of these objects. */
function askForAll(state: State, ids: readonly string[], create: (id: string) => Operation): Step {
  return ids.length === 0 ? warn(state, 'Nothing is selected here') : askForOperations(state, ids.map(create))
}

function isOnInactiveNodes(state: State): boolean {
  const nodes = targetNodes(state).flatMap(id => state.swarm.reading?.cluster.nodeById.get(id)?.node ?? [])
  return nodes.length > 0 && nodes.every(({ availability }) => availability !== 'active')
}

/** A manager is demoted first. */
function isOnDownWorker(state: State): boolean {
  const [id = ''] = targetNodes(state)
  const node = state.swarm.reading?.cluster.nodeById.get(id)?.node
  return node?.state === 'down' && node.manager === null
}

/** Removing a Ready node needs `--force`; the question says so. */
function removeNode(target: OnNode, { swarm: { reading } }: State): Operation {
  const isForced = reading?.cluster.nodeById.get(target.nodeId)?.node.state === 'ready'
  return { kind: 'remove-node', ...target, isForced }
}

function removeStack(_: State, stack: string): Operation {
  return { kind: 'remove-stack', stack, name: stack }
}

/** Asks to remove the marked, selected or shown nodes, services or stacks. */
function removeTargets(state: State): Step {
  const groups = activeKeyGroups(state)
  if (groups.includes('node')) return askForAll(state, targetNodes(state), id => removalOf(state, 'node', id))
  if (groups.includes('service')) return askForAll(state, targetServices(state), id => removalOf(state, 'service', id))
  return askForAll(state, groups.includes('stack') ? targetStacks(state) : [], id => removeStack(state, id))
}

export function removalOf(state: State, kind: CommandObjectKind, id: string): Operation {
  if (kind === 'node') return removeNode(nodeTarget(state, id), state)
  return kind === 'stack' ? removeStack(state, id) : { kind: 'remove-service', ...serviceTarget(state, id) }
}

function drainGracefully(state: State, nodeId: string | null): Step {
  if (nodeId === null) {
    return warn(state, 'Select a node, or name one: :drain-gracefully w1')
  }
  return requestChange(state, { kind: 'graceful-drain', ...nodeTarget(state, nodeId) })
}
