import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { guess } from '../consequences/consequence.ts'
import { definitionOf, findSubject, type Operation } from '../operation.ts'
import type { Risk } from '../risks/risk.ts'
import { type DataEffect, explainJoinedVolumes } from './data-effect.ts'
import { explainAnonymousVolumes, explainTaskFolder, explainTasksLeavingData } from './explain-data-loss.ts'
import { guessMovedBindings } from './moved-bindings.ts'
import { explainUncheckedVolumes } from './shared-volumes.ts'

/** Explains which tasks lose access to their data, by the last reading. `explainPlannedData` replaces the guesses. */
export function explainDataEffects(operations: readonly Operation[], cluster: Cluster): readonly Risk[] {
  const closed = new Set(
    operations.flatMap(operation =>
      'nodeId' in operation && definitionOf(operation).closesNode === true ? [operation.nodeId] : [],
    ),
  )
  const effects = operations.map(operation => {
    const subject = findSubject(operation, cluster)
    return subject === undefined ? {} : (definitionOf(operation).data?.(operation, subject, { closed, cluster }) ?? {})
  })
  return explainDataEffect(effects, cluster)
}

export function explainDataEffect(effects: readonly DataEffect[], cluster: Cluster): readonly Risk[] {
  const tasksLeaving = effects.flatMap(effect => effect.tasksLeaving ?? [])
  const updatedServices = new Set(effects.flatMap(effect => effect.updatedServices ?? []))
  const moved = new Map(tasksLeaving.map(({ data }) => [data.id, data]))
  return [
    ...explainTasksLeavingData(tasksLeaving).map(guess),
    ...[...moved.values()].flatMap(explainUncheckedVolumes).map(guess),
    ...explainJoinedVolumes(tasksLeaving).map(guess),
    ...guessMovedBindings(tasksLeaving, cluster),
    ...explainAnonymousVolumes([...updatedServices]).map(guess),
    ...[...updatedServices].flatMap(explainTaskFolder).map(guess),
    ...effects.flatMap(effect => effect.otherRisks ?? []),
  ]
}
