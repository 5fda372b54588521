import type { Prune } from '../../../operations/prune.ts'
import type { NodeResult } from '../../../swarm/nodes/node-problem.ts'
import { listNeededImages } from '../../../swarm/nodes/unused-images.ts'
import { findShownNodeId } from '../../screens/shown-service.ts'
import type { PromptCommand } from '../../state/action.ts'
import { notifyNoEffect, warn } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { explainNoChangeNow } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { endNodeCall, showNodeProblem, startNodeCall } from '../connection/node-calls.ts'
import { activeKeyGroups } from '../navigation/active-keys.ts'
import { askForOperations } from '../operations/ask-question.ts'
import { findObstacle } from '../operations/send-operation.ts'
import { nodeTarget } from '../operations/targets.ts'

export const PRUNE_COMMAND: PromptCommand = {
  name: 'prune',
  argument: ['node'],
  description: 'list the unused images of a node, and delete them',
  run: state => {
    const nodeId = activeKeyGroups(state).includes('node') ? findShownNodeId(state) : null
    return nodeId === null ? warn(state, 'Name the node: :prune NODE') : askToPrune(state, nodeId)
  },
  runOn: (state, { id }) => askToPrune(state, id),
  whyNot: explainNoChangeNow,
}

/** Reads the images of the node for the question. */
export function askToPrune(state: State, nodeId: string): Step {
  const obstacle = findObstacle(state, { kind: 'prune', ...nodeTarget(state, nodeId), images: [], docker: [] })
  const cluster = state.swarm.reading?.cluster
  const entry = cluster?.nodeById.get(nodeId)
  if (obstacle !== null || cluster === undefined || entry === undefined) return warn(state, obstacle ?? '')
  const neededImages = listNeededImages(cluster.snapshot)
  const call = { task: '', text: `Reading the images of ${entry.name}…` }
  return startNodeCall(state, entry, call, sent => ({ kind: 'list-images', ...sent, neededImages }))
}

/** Asks whether to delete these images. */
export function onImagesListed(
  before: State,
  requestId: number,
  result: NodeResult<Pick<Prune, 'images' | 'docker'>>,
): Step {
  const call = before.ui.nodeCall
  if (call?.requestId !== requestId) return stay(before)
  const state = endNodeCall(before)
  const { nodeId, name } = call
  if (!result.ok) return stay(showNodeProblem(state, name, result.problem))
  if (result.value.images.length === 0)
    return stay(notifyNoEffect(state, `Nothing to delete: containers or service specs use all images of ${name}`))
  return askForOperations(state, [{ kind: 'prune', nodeId, name, ...result.value }])
}
