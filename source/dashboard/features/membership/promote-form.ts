import { formatDockerCommand } from '../../../operations/operation.ts'
import type { Promote } from '../../../operations/promote.ts'
import type { ClusterNode } from '../../../swarm/cluster/cluster.ts'
import type { Action } from '../../state/action.ts'
import { notify } from '../../state/change-state.ts'
import { stay } from '../../state/effect.ts'
import { keyHint } from '../../state/key-hints.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { type FormDefinition, showForm } from '../forms/form.ts'
import { askForOperations, preselectNo } from '../operations/ask-question.ts'
import { PROMOTE_NODE } from '../operations/operation-keys.ts'
import { findObstacle } from '../operations/send-operation.ts'
import { targetNodes } from '../operations/targets.ts'

/** Promotes the selected node. On a manager, or on the dead node that a demotion has left, it offers the workers instead. */
export const PROMOTE_OR_CHOOSE: Action = {
  ...PROMOTE_NODE,
  run: state => {
    if (!isOnManagers(state) && !isOnDeadNode(state)) return PROMOTE_NODE.run(state)
    const refusal = explainNoChoice(state)
    return stay(
      refusal === null
        ? showForm(state, { kind: 'promote', focus: 'worker', values: {} })
        : notify(state, 'warning', refusal),
    )
  },
  // Other screens need the room in their key bar for the keys of the manager itself.
  isUseful: state =>
    currentView(state).screen.kind === 'overview' && isOnManagers(state)
      ? explainNoChoice(state) === null
      : PROMOTE_NODE.isUseful?.(state) === true,
  isRefusedBySelection: isOnManagers,
}

export const PROMOTE_FORM: FormDefinition = {
  title: 'Promote a worker to manager',
  listFields: state => [{ name: 'worker', label: 'Worker', choices: listWorkers(state).map(({ name }) => name) }],
  preview: (state, { worker }) => {
    const chosen = listWorkers(state).find(({ name }) => name === worker)
    const { reading } = state.swarm
    return chosen === undefined || reading === null
      ? NO_WORKER
      : { command: formatDockerCommand(toPromotion(chosen), reading.cluster) }
  },
  explain: state =>
    `The selected node is ${isOnManagers(state) ? 'already a manager' : 'Down'}. Enter shows the effects first.`,
  submit: (state, { worker }) => {
    const chosen = listWorkers(state).find(({ name }) => name === worker)
    if (chosen === undefined) return { error: NO_WORKER }
    const asked = askForOperations(state, [toPromotion(chosen)])
    // A second Enter must not promote the worker that happens to be the first.
    return { ...asked, state: preselectNo(asked.state) }
  },
}

const NO_WORKER = 'No worker is Ready to be promoted'

function isOnManagers(state: State): boolean {
  const nodes = targetNodes(state).map(id => state.swarm.reading?.cluster.nodeById.get(id)?.node)
  return nodes.length > 0 && nodes.every(node => node?.role === 'manager' && node.manager !== null)
}

/** A reading does not show that a node was a manager, but an even number of managers suggests it. */
function isOnDeadNode(state: State): boolean {
  const cluster = state.swarm.reading?.cluster
  const [id = '', other] = targetNodes(state)
  const node = cluster?.nodeById.get(id)?.node
  const isDownWorker = other === undefined && node?.state === 'down' && node.role === 'worker'
  return isDownWorker && (cluster?.quorum.members.length ?? 1) % 2 === 0 && listWorkers(state).length > 0
}

/** `null` if a worker can be promoted now. */
function explainNoChoice(state: State): string | null {
  const [first] = listWorkers(state)
  return first === undefined
    ? `${NO_WORKER}${keyHint(state, 'join', key => `. ${key} adds a node.`)}`
    : findObstacle(state, toPromotion(first))
}

const listWorkers = ({ swarm: { reading } }: State): readonly ClusterNode[] =>
  reading?.cluster.nodes.filter(({ node }) => node.role === 'worker' && node.state === 'ready') ?? []

const toPromotion = ({ node, name }: ClusterNode): Promote => ({ kind: 'promote', nodeId: node.id, name })
