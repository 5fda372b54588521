import { sortUnique } from '../../basics/text.ts'
import { type Measurement, PACKET_KINDS } from '../rules/network-probe.ts'
import { countOverheadBytes, isEncryptionIncompatible, readTransport, type Transport } from '../rules/overlay.ts'
import { findWorstState, PAIR_STATES, type PairState, type PartResult, pairKey } from './network-check.ts'
import { type FaultDetail, identifyFault, locateFaults, type NetworkFault, type NodePair } from './network-fault.ts'
import { listServicesBetween, type NetworkTopology, type Overlay } from './topology.ts'

/** Networks with the same MTU and encryption share one test. */
export type TrafficTest = Transport & { readonly overlays: readonly Overlay[] }

export type MeasuredPair = NodePair & { readonly test: TrafficTest; readonly measurement: Measurement }

/** A swarm without overlay networks is tested with the defaults. */
export function listTrafficTests({ overlays }: NetworkTopology): readonly TrafficTest[] {
  const groups = Map.groupBy(overlays, ({ network }) => formatTransport(network))
  return (groups.size === 0 ? [[]] : [...groups.values()]).map(group => {
    const { mtu, isEncrypted } = group[0]?.network ?? readTransport({})
    return { mtu, isEncrypted, overlays: group }
  })
}

export const formatTransport = ({ mtu, isEncrypted }: Transport): string =>
  `MTU ${mtu}${isEncrypted ? ', encrypted' : ''}`

/** A pair is fine only if it has passed each of the tests. */
export function judgeTraffic(
  topology: NetworkTopology,
  measured: readonly MeasuredPair[],
): Pick<PartResult, 'pairs' | 'faults'> {
  const testCount = listTrafficTests(topology).length
  const pairs = [...Map.groupBy(measured, ({ from, to }) => pairKey(from, to))].flatMap(([key, group]) => {
    const state = findWorstState(group.map(({ measurement }) => classify(measurement)))
    return state === undefined || (state === 'fine' && group.length < testCount) ? [] : [[key, state] as const]
  })
  const faults = [...Map.groupBy(measured, ({ test }) => test)]
    .toSorted(([one], [other]) => Number(one.isEncrypted) - Number(other.isEncrypted))
    .flatMap(([test, group]) => findFaults(test, group, topology))
  return { pairs: new Map(pairs), faults: mergeFaults(faults) }
}

/** Joins faults of one kind at the same nodes. The first one keeps its details. */
export function mergeFaults(faults: readonly NetworkFault[]): readonly NetworkFault[] {
  const merged = new Map<string, NetworkFault>()
  for (const fault of faults) {
    const key = identifyFault(fault)
    const first = merged.get(key) ?? fault
    merged.set(key, {
      ...first,
      networks: sortUnique([...first.networks, ...fault.networks]),
      services: sortUnique([...first.services, ...fault.services]),
    })
  }
  return [...merged.values()]
}

const FAULT_KINDS = ['missing-peer', 'blocked', 'only-ping', 'mtu'] as const

function classify(measurement: Measurement): PairState {
  if (measurement.kind !== 'answered') return measurement.kind === 'unknown' ? 'missing-peer' : 'blocked'
  const { lost, largestBytes, fullBytes } = measurement
  if (lost.includes('small-tcp') || lost.includes('small-udp')) return 'only-ping'
  if (largestBytes < fullBytes) return 'mtu'
  return lost.length > 0 ? 'only-ping' : 'fine'
}

/** A reply needs the other direction, so the worse direction names the cause for both. */
function findFaults(
  test: TrafficTest,
  measured: readonly MeasuredPair[],
  topology: NetworkTopology,
): readonly NetworkFault[] {
  const states = new Map(measured.map(({ from, to, measurement }) => [pairKey(from, to), classify(measurement)]))
  const rankOf = ({ from, to }: NodePair): number =>
    PAIR_STATES.indexOf(findWorstState([states.get(pairKey(from, to)), states.get(pairKey(to, from))]) ?? 'fine')
  return FAULT_KINDS.flatMap(kind => {
    const failed = measured.filter(pair => rankOf(pair) === PAIR_STATES.indexOf(kind))
    const passed = measured.filter(pair => rankOf(pair) > PAIR_STATES.indexOf(kind))
    return locateFaults(failed, passed).map(({ nodes, peers, pairs }) => ({
      ...describeFault(kind, test, pairs, topology),
      nodes,
      peers,
      networks: test.overlays.map(({ network }) => network.name),
      services: listServicesBetween(test.overlays, pairs),
    }))
  })
}

function describeFault(
  kind: (typeof FAULT_KINDS)[number],
  test: TrafficTest,
  pairs: readonly MeasuredPair[],
  { dataPathPort: port }: NetworkTopology,
): FaultDetail {
  const answers = pairs.flatMap(({ measurement }) => (measurement.kind === 'answered' ? measurement : []))
  switch (kind) {
    case 'missing-peer':
      return { kind }
    case 'blocked': {
      const isMixed = pairs.every(({ from, to }) => isEncryptionIncompatible(from.engineVersion, to.engineVersion))
      return { kind, port, suspect: test.isEncrypted ? (isMixed ? 'versions' : 'encryption') : 'port' }
    }
    case 'only-ping':
      return { kind, lost: PACKET_KINDS.filter(packet => answers.some(({ lost }) => lost.includes(packet))) }
    case 'mtu': {
      const largestBytes = Math.min(...new Set(answers.map(answer => answer.largestBytes)))
      return { kind, mtu: test.mtu, workingMtu: largestBytes + countOverheadBytes(test) }
    }
  }
}
