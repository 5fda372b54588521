import pMap from 'p-map'
import { sleep } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { formatCount } from '../../basics/text.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import type { ApiInfo } from '../../swarm/api/info.ts'
import {
  type ApiNetworkTable,
  compareTable,
  findLastingDifferences,
  readNetworkTable,
  type TableDifference,
} from '../../swarm/network/compare-tables.ts'
import { judgeTables } from '../../swarm/network/judge-tables.ts'
import { notTested, type PartResult } from '../../swarm/network/network-check.ts'
import type { NetworkNode } from '../../swarm/network/network-fault.ts'
import type { NetworkTopology, Overlay } from '../../swarm/network/topology.ts'
import type { NodeResult } from '../../swarm/nodes/node-problem.ts'
import { SYNC_SECONDS } from '../../swarm/rules/network-probe.ts'
import { asObject, asText } from '../../swarm/snapshot/read-field.ts'
import { type EngineResult, okResult } from '../engine.ts'
import type { EngineClient } from '../http/client.ts'
import { requestObject } from '../http/request.ts'
import { callWithin, hasHttpStatus, managerFailed, type PartContext, readTopology } from './part-context.ts'

/** Calls `work` with the client of the node's own engine. */
export type AskNode = <T>(
  node: NetworkNode,
  work: (client: EngineClient) => Promise<EngineResult<T>>,
) => Promise<NodeResult<T>>

const PARALLEL_NODES = 6
const REREAD_MS = 5 * SECOND_MS

/**
 * Compares the tables of the nodes with the manager's tasks. Tables that differ are read again, until they agree or Swarm
 * has had time to synchronise them. Only differences that were in every reading count. Sends only GET.
 */
export async function checkTables(first: NetworkTopology, context: PartContext, askNode: AskNode): Promise<PartResult> {
  const { clock, signal, speed, scope, onProgress } = context
  const members = first.nodes.filter(node => first.overlays.some(overlay => overlay.members.has(node)))
  if (members.length === 0) return notTested(`No task runs in ${scope.network ?? 'an overlay network'}`)
  onProgress(`reading ${formatCount(members.length, 'node')}`)
  const reader = new TableReader(context, askNode)
  await forEachNode(members, signal, node => reader.readAddress(node))
  await forEachNode(members, signal, node => reader.compare(node, first))

  let startedAt: number | null = null
  for (let leftMs = SYNC_SECONDS * SECOND_MS; leftMs > 0 && reader.listDiffering(first).length > 0;) {
    if (startedAt !== null) await sleep(clock, Math.min(leftMs, REREAD_MS) / Math.max(1, speed ?? 1), signal)
    const read = await readTopology(context)
    if (!read.ok) return managerFailed(read.problem)
    const now = speed === null ? clock.monotonicNow() : read.value.takenAt
    startedAt ??= now
    leftMs = startedAt + SYNC_SECONDS * SECOND_MS - now
    const differing = reader.listDiffering(read.value)
    const seconds = Math.max(0, Math.round(leftMs / SECOND_MS))
    onProgress(`differ on ${formatCount(differing.length, 'node')}; waiting ${seconds} s for Swarm to synchronise`)
    await forEachNode(differing, signal, node => reader.compare(node, read.value))
    reader.dropLostNodes(read.value)
  }
  return judgeTables(first, scope, reader.readings)
}

class TableReader {
  readonly readings = new Map<string, NodeResult<readonly TableDifference[]>>()
  readonly #advertised = new Map<string, string>()
  readonly #context: PartContext
  readonly #askNode: AskNode

  constructor(context: PartContext, askNode: AskNode) {
    this.#context = context
    this.#askNode = askNode
  }

  async readAddress(node: NetworkNode): Promise<void> {
    const info = await this.#askNode(node, client => this.#get<ApiInfo>(client, '/info', {}))
    if (!info.ok) this.readings.set(node.id, info)
    const address = info.ok ? asText(asObject(info.value.Swarm).NodeAddr) : ''
    if (address !== '') this.#advertised.set(node.id, address)
  }

  /** A node that has failed once is not asked again. */
  async compare(node: NetworkNode, topology: NetworkTopology): Promise<void> {
    const last = this.readings.get(node.id)
    if (last?.ok === false) return
    const overlays = topology.overlays.filter(
      ({ members, network }) => members.has(node) && (last?.value.some(one => one.networkId === network.id) ?? true),
    )
    const read = await this.#askNode(node, client => this.#compareAll(client, node, overlays, topology))
    this.readings.set(
      node.id,
      read.ok && last ? { ok: true, value: findLastingDifferences(last.value, read.value) } : read,
    )
  }

  listDiffering({ nodes }: NetworkTopology): readonly NetworkNode[] {
    return nodes.filter(({ id }) => {
      const reading = this.readings.get(id)
      return reading?.ok && reading.value.some(({ kind }) => kind !== 'unidentified')
    })
  }

  /** A node that goes down or is removed during the check counts as not tested. */
  dropLostNodes({ nodes }: NetworkTopology): void {
    const readyIds = new Set(nodes.filter(({ state }) => state === 'ready').map(({ id }) => id))
    for (const id of this.readings.keys()) if (!readyIds.has(id)) this.readings.delete(id)
  }

  /** Only the whole ID gives the engine's own table. */
  async #compareAll(
    client: EngineClient,
    node: NetworkNode,
    overlays: readonly Overlay[],
    { allNodes: nodes }: NetworkTopology,
  ): Promise<EngineResult<readonly TableDifference[]>> {
    const differences: (readonly TableDifference[])[] = []
    for (const overlay of overlays) {
      const path = `/networks/${encodeURIComponent(overlay.network.id)}`
      const answer = await this.#get<ApiNetworkTable>(client, path, { verbose: true })
      if (!answer.ok && !hasHttpStatus(answer.problem, 404)) return answer
      const table = answer.ok ? readNetworkTable(answer.value) : null
      differences.push(compareTable(node, overlay, table, { nodes, advertised: this.#advertised }))
    }
    return okResult(differences.flat())
  }

  #get<T extends object>(
    client: EngineClient,
    path: string,
    query: Readonly<Record<string, boolean>>,
  ): Promise<EngineResult<T>> {
    return callWithin(this.#context, LIMITS.callsMs.nodeRead, signal =>
      requestObject<T>(client, { method: 'GET', path, query, signal }),
    )
  }
}

async function forEachNode(
  nodes: readonly NetworkNode[],
  signal: AbortSignal,
  work: (node: NetworkNode) => Promise<void>,
): Promise<void> {
  await pMap(nodes, node => (signal.aborted ? undefined : work(node)), { concurrency: PARALLEL_NODES })
}
