import { CHECK_PARTS, type CheckPart, type PartResult, pairKey } from './network-check.ts'
import { identifyFault, type NetworkFault, type NetworkNode } from './network-fault.ts'

/** A fault that no later check has disproved. `since`: when it was first found, by the swarm's clock. */
export type KnownFault = { readonly part: CheckPart; readonly fault: NetworkFault; readonly since: number }

/** `network`: the only one that was checked, or `null`. */
type EndedPart = { readonly part: CheckPart; readonly result: PartResult; readonly network: string | null }

/** Adds the faults of a result. An earlier fault keeps only the nodes that were not tested again. */
export function updateKnownFaults(known: readonly KnownFault[], ended: EndedPart, now: number): readonly KnownFault[] {
  const { part, result } = ended
  const earlier = known.filter(one => one.part === part)
  const kept = earlier.flatMap(({ fault, since }) => {
    const nodes = fault.nodes.filter(node => !wasTested(node, fault, ended))
    return nodes.length === 0 ? [] : { part, fault: { ...fault, nodes }, since }
  })
  const found = result.faults
    .filter(fault => kept.every(one => identifyFault(one.fault) !== identifyFault(fault)))
    .map(fault => ({ part, fault, since: earlier.find(one => isPartOf(fault, one.fault))?.since ?? now }))
  return CHECK_PARTS.flatMap(other => (other === part ? [...kept, ...found] : known.filter(one => one.part === other)))
}

function isPartOf(fault: NetworkFault, whole: NetworkFault): boolean {
  const nodes = whole.nodes.filter(node => fault.nodes.some(({ id }) => id === node.id))
  return identifyFault({ ...whole, nodes }) === identifyFault(fault)
}

function wasTested(
  node: NetworkNode,
  fault: NetworkFault,
  { result: { gaps, pairs, ports }, network }: EndedPart,
): boolean {
  if (network === null && gaps.length === 0) return true
  if (fault.kind === 'port') {
    const answers = ports.flatMap(({ port, answers }) => (port === fault.port ? answers : []))
    const own = answers.find(answer => answer.node.id === node.id)
    const hasAllPorts = network === null && ports.length > 0
    return own === undefined ? hasAllPorts : own.answer !== 'not-tested'
  }
  if (network !== null && fault.networks.some(name => name !== network)) return false
  const others = fault.peers.length > 0 ? fault.peers : fault.nodes
  return gaps.length === 0 || others.some(other => (pairs.get(pairKey(node, other)) ?? 'unused') !== 'unused')
}
