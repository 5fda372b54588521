import { MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import type { JournalEntry, TrendSample } from '../../../source/dashboard/state/observations.ts'
import { sampleUsage } from '../../../source/dashboard/state/usage-sample.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { SwarmEvent } from '../../../source/swarm/cluster/cluster.ts'
import { sumUsage } from '../../../source/swarm/nodes/usage.ts'
import { apiManager, apiNode, apiService, apiTasks, NOW, nodeIdOf } from './api.ts'
import { clusterOf } from './cluster.ts'

/** By default a sample from now, with 48 of 48 tasks running. */
export function trendSample(fields: Partial<TrendSample> & { readonly agoMs?: number } = {}): TrendSample {
  const { agoMs = 0, ...rest } = fields
  const at = fields.at ?? NOW - agoMs
  return { from: at - SECOND_MS, at, running: 48, desired: 48, failures: 0, roundTripMs: 12, ...rest }
}

/**
 * Fifteen minutes with a reading every five seconds. Eight tasks fail after five minutes and return one by one. Then
 * one minute has no readings, and finally two tasks are added for which there is no room.
 */
export const eventfulTrends: readonly TrendSample[] = Array.from({ length: 181 }, (_, index) => index)
  .filter(index => index <= 100 || index >= 112)
  .map(index => {
    const at = NOW - (180 - index) * 5 * SECOND_MS
    const back = Math.max(0, Math.floor((index - 60) / 4))
    return {
      from: index === 0 || index === 112 ? at : at - 5 * SECOND_MS,
      at,
      running: index >= 60 && index < 92 ? 40 + back : 48,
      desired: index < 140 ? 48 : 50,
      failures: index === 60 ? 8 : index > 150 && index % 9 === 0 ? 1 : 0,
      roundTripMs: 10 + (index % 7) + (index === 112 ? 60 : 0),
    }
  })

/** The eventful trends with measurements of the first `nodeCount` nodes that are up, an update, a rollback and a new leader. */
export function measure(reading: Partial<ApiReading>, nodeCount = 48) {
  const { nodes, services, snapshot } = clusterOf(reading)
  const serviceIds = new Map(snapshot.tasks.map(({ id, serviceId }) => [id, serviceId]))
  const sizeOf = (serviceId: string) => 1 + (services.findIndex(({ service }) => service.id === serviceId) % 7)
  const measured = nodes.filter(({ node }) => node.state !== 'down').slice(0, nodeCount)
  const trends = eventfulTrends.map(sample => {
    const { at } = sample
    const reports = measured.map(({ node, tasks }) => {
      const used = tasks.map(({ id, serviceId }) => {
        const size = sizeOf(serviceId)
        const wave = Math.sin((at - NOW) / (2 * MINUTE_MS) + size)
        return [id, { nanoCpus: size * 1e8 * (1 + wave / 2), memoryBytes: size * 2 ** 27 * (1 + wave / 8) }]
      })
      const value = { capacity: node.capacity, tasks: Object.fromEntries(used) }
      return [node.id, [{ at, value: { ...value, machine: sumUsage(value) } }]] as const
    })
    return {
      ...sample,
      ...sampleUsage({ usage: new Map(reports), health: new Map() }, at, undefined, id => serviceIds.get(id)),
    }
  })
  const update = { kind: 'update-changed', service: services[0]?.service.name ?? '', from: null, message: '' } as const
  const journal = journalOf([
    { ...update, at: NOW - 14 * MINUTE_MS, to: 'updating' },
    { kind: 'leader-changed', at: NOW - 5.6 * MINUTE_MS, from: 'm2', to: 'm1' },
    { ...update, at: NOW - MINUTE_MS, to: 'rollback_started' },
  ])
  return { reading, change: { trends, journal } }
}

/** A reading each second, in which m1 uses each of these shares of its CPU for 30 s, and always a tenth of its memory. */
export const trendsWithCpu = (shares: readonly number[]): readonly TrendSample[] =>
  shares.flatMap((share, index) => {
    const takenAt = NOW - (shares.length - index) * 30 * SECOND_MS
    const nodes = { ids: [nodeIdOf('m1')], nanoCpus: [share], memoryBytes: [0.1] }
    const usage = { takenAt, nodes, lowerBoundIds: [], services: { ids: [], nanoCpus: [], memoryBytes: [] } }
    return Array.from({ length: 30 }, (_, second) => trendSample({ at: takenAt + (second + 1) * SECOND_MS, usage }))
  })

export const journalOf = (events: readonly SwarmEvent[]): readonly JournalEntry[] =>
  events.map((happening, index) => ({ kind: 'happening', at: happening.at, happening, number: index + 1 }))

const SHOP = {
  shop_cart: ['m1', 'w1'],
  shop_catalog: ['w1', 'w2'],
  shop_checkout: ['m1'],
  shop_postgres: ['w2'],
  shop_search: ['w1'],
  shop_storefront: ['m1', 'w1', 'w2'],
}

/** Six services on three nodes. A fourth node is down. */
export const shopReading: Partial<ApiReading> = {
  nodes: [
    apiManager('m1', { isLeader: true }),
    apiNode({ name: 'w1' }),
    apiNode({ name: 'w2' }),
    apiNode({ name: 'w3', state: 'down' }),
  ],
  services: Object.entries(SHOP).map(([name, { length }]) =>
    apiService({ name, replicas: length, status: [length, length] }),
  ),
  tasks: Object.entries(SHOP).flatMap(([name, nodes]) => apiTasks(name, nodes)),
}

export const measuredShop = measure(shopReading)
