import { formatList } from '../../basics/name-lists.ts'
import { isServiceBroken } from '../../swarm/cluster/stability.ts'
import { tasksOnNode } from '../consequences/tasks-on-node.ts'
import type { Operation } from '../operation.ts'
import type { ComparedReadings } from './changes-by-others.ts'
import type { HaltedServices, ResultDetail } from './result-detail.ts'

/** Adds the result of a step to the services that the earlier drains of a sequence have left without their tasks. */
export function addHaltedServices(earlier: HaltedServices | null, detail: ResultDetail): HaltedServices | null {
  if (detail.kind !== 'node-emptied') return earlier
  const merge = (key: keyof HaltedServices): readonly string[] => [
    ...new Set([...(earlier?.[key] ?? []), ...detail[key]]),
  ]
  const down = merge('down')
  return { down, short: merge('short').filter(name => !down.includes(name)), failing: merge('failing') }
}

/**
 * Why a sequence must not drain its next node, or `null`: the node has tasks of a service whose moved tasks keep failing.
 * The confirmation could not predict that, unless the service was already broken.
 */
export function explainHarmfulDrain(
  operation: Operation,
  halted: HaltedServices | null,
  { confirmed, present }: ComparedReadings,
): string | null {
  const entry = operation.kind === 'drain' ? present.nodeById.get(operation.nodeId) : undefined
  if (entry === undefined || halted === null) return null
  const isNewlyFailing = (id: string, name: string): boolean => {
    const before = confirmed.serviceById.get(id)
    return halted.failing.includes(name) && before !== undefined && !isServiceBroken(before, confirmed)
  }
  const names = tasksOnNode(entry, present).moving.flatMap(({ task, service: { service } }) =>
    task.state === 'running' && isNewlyFailing(service.id, service.name) ? service.name : [],
  )
  return names.length === 0 ? null : `${entry.name} has working tasks of ${formatList([...new Set(names)])}`
}
