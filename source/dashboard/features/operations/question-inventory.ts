import { memoizePair } from '../../../basics/memoize.ts'
import { formatList } from '../../../basics/name-lists.ts'
import { listOperations } from '../../../operations/plan/explain-plan.ts'
import type { Question } from '../../../operations/questions/question.ts'
import {
  findInventoryRisks,
  type InventoryNeeds,
  listInventoryNeeds,
  NO_INVENTORY_NEEDS,
} from '../../../operations/risks/inventory-risks.ts'
import type { Risk } from '../../../operations/risks/risk.ts'
import { listExpectedMoves, listPlannedMoves, type ServiceMove } from '../../../operations/risks/service-moves.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { explainNodeProblem } from '../../../swarm/nodes/node-problem.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import { lacksRegistryAnswer } from '../../state/inventory.ts'
import { formatKey } from '../../state/key-groups.ts'
import { findNodeProblem, mayReadNode } from '../../state/node-reports.ts'
import { MAX_READ_NODES } from '../../state/node-requests.ts'
import type { OpenQuestion } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'

/** Allows logins to the nodes. It needs Ctrl, because a letter may be part of a name that the user has to type. */
export const READ_NODES_KEY = 'ctrl+n'

type QuestionParts = Pick<OpenQuestion, 'request' | 'baseQuestion' | 'planRequest'>

/** The risks that the images and volumes on the nodes add to a question. The plan of a command has them already. */
export function findRisksOnNodes({ swarm: { reading, inventory } }: State, open: QuestionParts): readonly Risk[] {
  if (reading === null || open.request.kind === 'command') return []
  return findInventoryRisks(listMoves(open, reading.cluster), reading.cluster, inventory)
}

function listMoves({ request, baseQuestion, planRequest }: QuestionParts, cluster: Cluster): readonly ServiceMove[] {
  if (request.kind === 'command') return (request.result?.kind === 'plan' && request.result.plan.moves) || []
  return planRequest?.result?.kind === 'plan'
    ? listMovesOfPlan(planRequest.result.plan, cluster)
    : listMovesOfAction(baseQuestion.action, cluster)
}

const listMovesOfPlan = memoizePair(listPlannedMoves)
const listMovesOfAction = memoizePair((action: Question['action'], cluster: Cluster) =>
  listExpectedMoves(listOperations(action), cluster),
)

function listAllNeeds({ swarm: { operations, reading, inventory } }: State): InventoryNeeds {
  if (operations.question === null || reading === null) return NO_INVENTORY_NEEDS
  const { images, nodeIds } = listInventoryNeeds(
    listMoves(operations.question, reading.cluster),
    reading.cluster,
    inventory.registry,
  )
  return { images, nodeIds: nodeIds.slice(0, MAX_READ_NODES) }
}

/** The needs of the open question, without the nodes that it may not log in to. */
export function listQuestionNeeds(state: State): InventoryNeeds {
  const { images, nodeIds } = listAllNeeds(state)
  const mayLogIn = state.swarm.operations.question?.mayLogIn === true
  return { images, nodeIds: nodeIds.filter(id => mayLogIn || mayReadNode(state, id)) }
}

/** A yes waits this long after the question opened for the registry, but never for a node. */
const MAX_REGISTRY_WAIT_MS = 2000

/** The end of that wait, in milliseconds since 1970; `null` if a yes does not wait. */
export function findEndOfRegistryWait(state: State, { openedAt }: OpenQuestion): number | null {
  const until = openedAt + MAX_REGISTRY_WAIT_MS
  const { now, swarm } = state
  return now < until && lacksRegistryAnswer(swarm.inventory, listAllNeeds(state).images) ? until : null
}

/** Says why nodes are not read yet, and how to read them. `''` if the question needs no further node. */
export function explainUnreadNodes(state: State): string {
  const { reading, inventory } = state.swarm
  const unread = listAllNeeds(state).nodeIds.filter(id => !inventory.nodes.has(id))
  if (reading === null || unread.length === 0) return ''
  const format = (ids: readonly string[]): string => formatList(ids.map(id => formatNodeName(id, reading.cluster)))
  const allowed = listQuestionNeeds(state).nodeIds
  const forbidden = unread.filter(id => !allowed.includes(id))
  if (forbidden.length > 0) return `${formatKey(READ_NODES_KEY)} checks the images and volumes on ${format(forbidden)}`
  const [failure] = unread.flatMap(id => {
    const problem = findNodeProblem(state, id, 'inventory')
    return problem === null ? [] : explainNodeProblem(format([id]), problem).text.replace(/:$/, '')
  })
  return failure ?? `Checking the images and volumes on ${format(unread)}…`
}
