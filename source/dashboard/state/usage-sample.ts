import { isSameList } from '../../basics/objects.ts'
import { isLowerBound, measureUsedShare, type NodeUsage, type Usage } from '../../swarm/nodes/usage.ts'
import type { NodeReports, TrendSample, UsageSample, UsageTable } from './observations.ts'

/** `undefined` if the reading does not list the task. */
type FindServiceId = (taskId: string, nodeId: string) => string | undefined

/**
 * The use by node and by service, for a sample of the trends. Empty if no node is measured. `now`: by this machine's
 * clock. `previous` is kept until the next round is due, so the samples of one round share an object.
 */
export function sampleUsage(
  { usage }: Pick<NodeReports, 'usage'>,
  now: number,
  previous: UsageSample | undefined,
  findServiceId: FindServiceId,
): Pick<TrendSample, 'usage'> {
  const reports = [...usage].flatMap(([nodeId, all]) => {
    const last = all.at(-1)
    return last !== undefined && Math.abs(now - last.at) < MAX_REPORT_AGE_MS ? { nodeId, ...last } : []
  })
  if (reports.length === 0) return {}
  const ids = reports.map(({ nodeId }) => nodeId)
  const hasSameNodes = previous !== undefined && isSameList(previous.nodes.ids, ids)
  if (hasSameNodes && !isDue(previous, reports, now)) return { usage: previous }
  const createRound = (own: typeof reports, nodeIds: readonly string[] = own.map(one => one.nodeId)): UsageSample => {
    const listShares = (name: keyof Usage) => own.map(({ value }) => measureUsedShare(value, name)?.share ?? Number.NaN)
    const nodes = { ids: nodeIds, nanoCpus: listShares('nanoCpus'), memoryBytes: listShares('memoryBytes') }
    const lowerBoundIds = own.filter(({ value }) => isLowerBound(value)).map(({ nodeId }) => nodeId)
    return { takenAt: now, nodes, lowerBoundIds, services: keepLargest(sumByService(own, findServiceId)) }
  }
  const round = createRound(reports, hasSameNodes ? previous.nodes.ids : ids)
  const fresh = reports.filter(({ at }) => now - at < MAX_ROUND_MS)
  return { usage: fresh.length < reports.length ? { ...round, fresh: createRound(fresh) } : round }
}

/** Nodes are measured at least every 30 s. A late report leaves no gap. */
export const MAX_REPORT_AGE_MS = 45_000

/** A round waits for all nodes, but not for long. A round from the future means that the clock was set back. */
function isDue({ takenAt }: UsageSample, reports: readonly { readonly at: number }[], now: number): boolean {
  const newCount = reports.filter(({ at }) => at > takenAt).length
  return now < takenAt || newCount === reports.length || (newCount > 0 && now - takenAt >= MAX_ROUND_MS)
}

const MAX_ROUND_MS = 12_000

/** `null` if the table has no number for this node or service. */
export function readUsed(table: UsageTable, id: string, name: keyof Usage): number | null {
  const used = table[name][table.ids.indexOf(id)]
  return used === undefined || Number.isNaN(used) ? null : used
}

/** Keeps the peak of each node and service. */
export function mergeUsage(one: UsageSample | undefined, other: UsageSample | undefined): Pick<TrendSample, 'usage'> {
  if (one === undefined || other === undefined || one === other) {
    const usage = other ?? one
    return usage === undefined ? {} : { usage }
  }
  const [nodes, services] = [mergeTables(one.nodes, other.nodes), mergeTables(one.services, other.services)]
  const lowerBoundIds = nodes.ids.filter(id => one.lowerBoundIds.includes(id) || other.lowerBoundIds.includes(id))
  return { usage: { takenAt: other.takenAt, nodes, lowerBoundIds, services: keepLargest(services) } }
}

function mergeTables(one: UsageTable, other: UsageTable): UsageTable {
  const ids = isSameList(one.ids, other.ids)
    ? one.ids
    : [...new Set([...other.ids, ...one.ids])].slice(0, other.ids.length + MAX_FORMER_IDS)
  return createTable(ids, (id, name) => {
    const known = [one, other].flatMap(table => readUsed(table, id, name) ?? [])
    return known.length === 0 ? null : Math.max(...known)
  })
}

/** Of the nodes or services that only the older table has. */
const MAX_FORMER_IDS = 1_000

function sumByService(
  reports: readonly { readonly nodeId: string; readonly value: NodeUsage }[],
  findServiceId: FindServiceId,
): UsageTable {
  const sums = new Map<string, Usage>()
  for (const { nodeId, value } of reports) {
    for (const [taskId, used] of Object.entries(value.tasks)) {
      const serviceId = findServiceId(taskId, nodeId)
      if (serviceId === undefined) continue
      const known = sums.get(serviceId)
      const add = (name: keyof Usage) =>
        used[name] === null ? (known?.[name] ?? null) : used[name] + (known?.[name] ?? 0)
      sums.set(serviceId, { nanoCpus: add('nanoCpus'), memoryBytes: add('memoryBytes') })
    }
  }
  return createTable([...sums.keys()], (id, name) => sums.get(id)?.[name] ?? null)
}

function keepLargest(table: UsageTable): UsageTable {
  if (table.ids.length <= KEPT_SERVICES) return table
  const listLargest = (name: keyof Usage) =>
    table.ids
      .map((id, index) => ({ id, used: table[name][index] || 0 }))
      .sort((one, other) => other.used - one.used)
      .slice(0, KEPT_SERVICES)
      .map(({ id }) => id)
  const ids = [...new Set([...listLargest('nanoCpus'), ...listLargest('memoryBytes')])]
  return createTable(ids, (id, name) => readUsed(table, id, name))
}

/** By CPU, and as many by memory. */
export const KEPT_SERVICES = 30

const createTable = (ids: readonly string[], read: (id: string, name: keyof Usage) => number | null): UsageTable => ({
  ids,
  nanoCpus: ids.map(id => read(id, 'nanoCpus') ?? Number.NaN),
  memoryBytes: ids.map(id => read(id, 'memoryBytes') ?? Number.NaN),
})
