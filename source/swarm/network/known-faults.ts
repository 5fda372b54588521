import { CHECK_PARTS, type CheckPart, type PartResult, pairKey } from './network-check.ts'
import type { NetworkFault } from './network-fault.ts'
import { identifyFault } from './network-fault.ts'

/** A fault that no later check has disproved. `since`: when it was first found, by the swarm's clock. */
export type KnownFault = { readonly part: CheckPart; readonly fault: NetworkFault; readonly since: number }

/** `network`: the only one that was checked, or `null`. */
type EndedPart = { readonly part: CheckPart; readonly result: PartResult; readonly network: string | null }

/** Adds the faults of a result, and drops the earlier ones that it has tested again. */
export function updateKnownFaults(known: readonly KnownFault[], ended: EndedPart, now: number): readonly KnownFault[] {
  const { part, result } = ended
  const kept = known.filter(one => one.part !== part || !wasTested(one.fault, ended))
  const found = result.faults.flatMap(fault => {
    const earlier = known.find(one => one.part === part && identifyFault(one.fault) === identifyFault(fault))
    return earlier !== undefined && kept.includes(earlier) ? [] : { part, fault, since: earlier?.since ?? now }
  })
  return [...kept, ...found].toSorted((one, other) => CHECK_PARTS.indexOf(one.part) - CHECK_PARTS.indexOf(other.part))
}

function wasTested(fault: NetworkFault, { result: { gaps, pairs, ports }, network }: EndedPart): boolean {
  if (network === null && gaps.length === 0) return true
  const { nodes, peers, networks } = fault
  if (fault.kind === 'port') {
    const answers = ports.flatMap(({ port, answers }) => (port === fault.port ? answers : []))
    return nodes.every(({ id }) => answers.some(({ node, answer }) => node.id === id && answer !== 'not-tested'))
  }
  if (network !== null && networks.some(name => name !== network)) return false
  const others = peers.length > 0 ? peers : nodes
  return gaps.length === 0 || nodes.every(node => others.some(other => pairs.has(pairKey(node, other))))
}
