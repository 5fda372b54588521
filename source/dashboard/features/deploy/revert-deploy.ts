import { formatList } from '../../../basics/name-lists.ts'
import { findCommandServices } from '../../../operations/commands/follow-services.ts'
import type { Consequence } from '../../../operations/consequences/consequence.ts'
import { CATCH_UP_MS } from '../../../operations/progress/review-failure.ts'
import { SWARM, warning } from '../../../operations/risks/risk.ts'
import type { RollBack } from '../../../operations/roll-back.ts'
import { type EndedRotation, type PreparedWayBack, prepareWayBack } from '../../../operations/secrets/way-back.ts'
import { createSequence } from '../../../operations/sequence.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { STEADY_MS } from '../../../swarm/cluster/slots/stability.ts'
import { isSameSpec } from '../../../swarm/rules/same-spec.ts'
import type { Action } from '../../state/action.ts'
import { withOperations } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { FailedCommand } from '../../state/operations.ts'
import { canChangeSwarm, explainNoChangeNow } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { askForSequence } from '../operations/ask-question.ts'

export const REVERT_DEPLOY: Action = {
  name: 'revert-deploy',
  keys: ['Z'],
  group: 'everywhere',
  description: 'roll back a failed deploy, or undo a rotation',
  barLabel: 'roll back deploy',
  formatBarLabel: state => (findRotationUndo(state) === null ? 'roll back deploy' : 'undo rotation'),
  isUseful: state => canChangeSwarm(state) && !isRotationSettled(state),
  isUrgent: () => true,
  yieldsKeys: true,
  run: state => {
    const undo = findRotationUndo(state)
    return undo === null ? askForRollbacks(state) : askForSequence(state, undo.sequence, undo.consequences)
  },
  whyNot: state =>
    explainNoChangeNow(state) ?? (findRotationUndo(state) === null ? explainNothingToRevert(state) : null),
  command: { name: 'revert', description: 'roll back a failed deploy, or undo a rotation' },
}

/**
 * Drops a failed deploy that has nothing left to roll back. A later, good deploy starts from the same specs, and would
 * look like the failed one. Runs after every reading.
 */
export function dropRevertedDeploy(state: State): State {
  const { operations, reading } = state.swarm
  const { failedCommand } = operations
  if (failedCommand === null || reading === null || state.now - failedCommand.failedAt < CATCH_UP_MS) return state
  const isReverted = listRollbacks(failedCommand, reading.cluster).length === 0
  return isReverted ? withOperations(state, { failedCommand: null }) : state
}

/** The same for rotations: a later deploy may give their versions to the services on purpose. */
export function dropUndoneRotations(state: State): State {
  const { operations, reading } = state.swarm
  if (reading === null) return state
  const rotations = operations.rotations.filter(
    ({ wayBack, endedAt }) => state.now - endedAt < CATCH_UP_MS || prepareWayBack(wayBack, reading.cluster) !== null,
  )
  return rotations.length === operations.rotations.length ? state : withOperations(state, { rotations })
}

/** The last rotation. `undefined` while it is being undone, and if a deploy has failed after it. */
function findLastRotation({ swarm: { operations } }: State): EndedRotation | undefined {
  const { rotations, failedCommand, sequences } = operations
  const last = rotations.at(-1)
  if (last === undefined || last.endedAt < (failedCommand?.failedAt ?? 0)) return undefined
  return sequences.some(({ sequence }) => sequence.title === last.wayBack.title) ? undefined : last
}

function findRotationUndo(state: State): PreparedWayBack | null {
  const [last, cluster] = [findLastRotation(state), state.swarm.reading?.cluster]
  return last === undefined || cluster === undefined ? null : prepareWayBack(last.wayBack, cluster)
}

/** The key still undoes such a rotation, but leaves the bar to other keys. */
function isRotationSettled(state: State): boolean {
  const last = findLastRotation(state)
  return last !== undefined && !last.isStopped && state.now - last.endedAt > STEADY_MS.sequence
}

function explainNothingToRevert({ swarm: { operations, reading } }: State): string | null {
  const { failedCommand } = operations
  if (failedCommand === null || reading === null)
    return 'There is no failed deploy to roll back, and no rotation to undo'
  return listRollbacks(failedCommand, reading.cluster).length > 0
    ? null
    : `Nothing to roll back: no service has the settings of the failed ${failedCommand.operation.name}`
}

/**
 * Swarm can only return to the previous spec. That must be the one from before the deploy: Swarm may have rolled the
 * service back already, or someone may have changed it again. Services with too few tasks come first.
 */
function listRollbacks({ operation, clusterBefore }: FailedCommand, cluster: Cluster): readonly RollBack[] {
  return findCommandServices(operation, clusterBefore, cluster)
    .filter(({ service: { id, specs } }) => {
      const old = clusterBefore.serviceById.get(id)?.service.specs.present
      return old !== undefined && isSameSpec(specs.previous, old) && !isSameSpec(specs.present, old)
    })
    .toSorted((one, other) => Number(other.isBelowTarget) - Number(one.isBelowTarget))
    .map(({ service }) => ({ kind: 'roll-back', serviceId: service.id, name: service.name }))
}

function askForRollbacks(state: State): Step {
  const { failedCommand } = state.swarm.operations
  const cluster = state.swarm.reading?.cluster
  if (failedCommand === null || cluster === undefined) return stay(state)
  const [first, ...others] = listRollbacks(failedCommand, cluster)
  if (first === undefined) return stay(state)
  return askForSequence(state, createSequence([first, ...others]), explainWhatStays(failedCommand, cluster))
}

function explainWhatStays({ operation, clusterBefore }: FailedCommand, cluster: Cluster): readonly Consequence[] {
  const findOnlyIn = (one: Cluster, other: Cluster) =>
    one.services
      .filter(({ service }) => operation.services.includes(service.name) && !other.serviceById.has(service.id))
      .map(({ service }) => service.name)
  const [created, removed] = [findOnlyIn(cluster, clusterBefore), findOnlyIn(clusterBefore, cluster)]
  return [
    ...(created.length === 0
      ? []
      : [warning('not-reverted', SWARM, max => `Created by the deploy, and not removed: ${formatList(created, max)}`)]),
    ...(removed.length === 0
      ? []
      : [
          warning('not-reverted', SWARM, max => `Removed by the deploy, and not restored: ${formatList(removed, max)}`),
        ]),
  ]
}
