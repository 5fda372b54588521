import { formatShortDuration } from '../../basics/durations.ts'
import { memoize, memoizeLast } from '../../basics/memoize.ts'
import { formatList } from '../../basics/name-lists.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { type AddressUse, isNearlyFull } from '../cluster/placement/address-use.ts'
import { explainNetworkFault } from '../network/explain-fault.ts'
import { identifyFault } from '../network/network-fault.ts'
import { hasDeviantEncryption, isEncryptionIncompatible } from '../rules/overlay.ts'
import {
  formatSubnet,
  parseIpv4Address,
  parseSubnet,
  type Subnet,
  subnetContains,
  subnetsOverlap,
} from '../rules/subnets.ts'
import { isSwarmOverlay, type Network } from '../snapshot/network.ts'
import type { Node } from '../snapshot/node.ts'
import { type CheckResult, type DiagnosisContext, type Explanations, groupIntoFinding } from './finding.ts'
import { nodeSubject, type Subject, type Subjects } from './subject.ts'

/** Finds overlay networks with few free addresses or none. */
export function checkFreeAddresses(_: Cluster, { addressUse }: DiagnosisContext): readonly CheckResult[] {
  const scarce = [...addressUse].filter(([, use]) => isNearlyFull(use))
  const full = scarce.filter(([, { free }]) => free === 0)
  const nearlyFull = scarce.filter(([, { free }]) => free > 0)
  return [
    ...groupIntoFinding(full.map(networkSubject), {
      id: 'few-addresses none',
      kind: 'few-addresses',
      severity: 'degraded',
      isFull: true,
    }),
    ...groupIntoFinding(nearlyFull.map(networkSubject), {
      kind: 'few-addresses',
      severity: 'advice',
      isFull: false,
    }),
  ]
}

const networkSubject = ([id, { name, free, total, isEstimated, isIngress }]: readonly [
  string,
  AddressUse,
]): Subject => ({
  kind: 'network',
  id,
  name,
  isIngress,
  detail: `${free === 0 ? 'none' : `${isEstimated ? 'about ' : ''}${free}`} of ${total} addresses free`,
})

/** Finds faults of overlay networks that the manager's data alone shows. `swarm/network/` asks the nodes. */
export const checkOverlays = ({ snapshot }: Cluster, { networks }: DiagnosisContext): readonly CheckResult[] =>
  checkOverlaysOnce(networks, snapshot.nodes, snapshot.scenario !== '')

const checkOverlaysOnce = memoizeLast(
  (networks: readonly Network[], nodes: readonly Node[], isSimulated: boolean): readonly CheckResult[] => {
    const ready = nodes.filter(({ state }) => state === 'ready')
    return [...checkSubnets(networks, ready, isSimulated), ...checkEncryption(networks, ready)]
  },
)

/** The default addresses of simulated machines lie in the first subnets that Swarm chooses, without any effect. */
const DEFAULT_SUBNET = /^10\.0\.\d+\.0\/24$/

function checkSubnets(
  networks: readonly Network[],
  nodes: readonly Node[],
  isSimulated: boolean,
): readonly CheckResult[] {
  const addresses = nodes.map(({ hostname, address }) => ({ hostname, ip: parseIpv4Address(address) ?? -1 }))
  const subjects = networks.filter(isSwarmOverlay).flatMap(network => {
    const overlaps = listSubnets(network).flatMap(subnet => {
      const others = networks.filter(
        other => other !== network && listSubnets(other).some(one => subnetsOverlap(one, subnet)),
      )
      const isHarmless = isSimulated && DEFAULT_SUBNET.test(formatSubnet(subnet))
      const inside = isHarmless ? [] : addresses.filter(({ ip }) => subnetContains(subnet, ip))
      const parts = [
        ...(inside.length === 0
          ? []
          : [`contains the address of ${formatList(inside.map(node => node.hostname).toSorted(), 3)}`]),
        ...(others.length === 0
          ? []
          : [
              `overlaps ${formatList(
                others.map(({ name }) => name),
                3,
              )}`,
            ]),
      ]
      return parts.length === 0 ? [] : `${formatSubnet(subnet)} ${parts.join(', and ')}`
    })
    return overlaps.length === 0 ? [] : { ...toSubject(network), detail: overlaps.join('; ') }
  })
  return groupIntoFinding(subjects, { kind: 'subnet-overlap', severity: 'advice' })
}

const listSubnets = memoize(({ subnets }: Network): readonly Subnet[] =>
  subnets.flatMap(({ subnet }) => parseSubnet(subnet) ?? []),
)

/** All nodes count, because a task can move to any of them. */
function checkEncryption(networks: readonly Network[], nodes: readonly Node[]): readonly CheckResult[] {
  const deviant = nodes.filter(({ engineVersion }) => hasDeviantEncryption(engineVersion))
  if (!nodes.some(({ engineVersion }) => isEncryptionIncompatible(engineVersion, deviant[0]?.engineVersion ?? '')))
    return []
  return groupIntoFinding(networks.filter(network => isSwarmOverlay(network) && network.isEncrypted).map(toSubject), {
    kind: 'mixed-encryption',
    severity: 'advice',
    deviant: deviant.map(({ hostname, engineVersion }) => `${hostname} (${engineVersion})`).toSorted(),
  })
}

const toSubject = ({ id, name, isIngress }: Network): Subject => ({ kind: 'network', id, name, isIngress })

/** Two parts of a check can find the same fault. A fault ends when its nodes are removed. */
export const checkKnownFaults = ({ nodeById }: Cluster, { networkFaults }: DiagnosisContext): readonly CheckResult[] =>
  [...Map.groupBy(networkFaults, ({ fault }) => identifyFault(fault))].flatMap(([id, [known]]) => {
    if (known === undefined) return []
    const subjects = known.fault.nodes.flatMap(node => nodeById.get(node.id) ?? []).map(entry => nodeSubject(entry))
    return groupIntoFinding(subjects, { ...known, id, kind: 'network-fault', severity: 'critical' })
  })

export const NETWORK_EXPLANATIONS = {
  'network-fault': ({ fault, since }, now) => {
    const { text, cause } = explainNetworkFault(fault)
    return { text: `${text} (${formatShortDuration(Math.max(0, now - since))} ago)`, why: cause }
  },
  'few-addresses': ({ isFull, subjects }) => ({
    text: formatFewAddresses(isFull, subjects),
    why: `${isFull ? 'New tasks stay in state New until an address is free' : 'Without a free address, new tasks stay in state New'}. A start-first update needs addresses for old and new tasks at the same time. A network can't be enlarged`,
  }),
  'subnet-overlap': ({ subjects: [first, ...others] }) => ({
    text:
      others.length === 0
        ? `Network ${first.name}: ${first.detail}`
        : `${others.length + 1} networks have overlapping subnets`,
    why: 'Tasks send packets for these addresses into the overlay, and may fail to start or to reach the other network',
  }),
  'mixed-encryption': ({ deviant, subjects: [first, ...others] }) => ({
    text: `${others.length === 0 ? `Encrypted network ${first.name} is` : `${others.length + 1} encrypted networks are`} split by Engine versions`,
    why: `No encrypted traffic passes between the other nodes and ${formatList(deviant)}`,
  }),
} satisfies Partial<Explanations>

function formatFewAddresses(isFull: boolean, [first, ...others]: Subjects): string {
  if (others.length > 0) return `${others.length + 1} networks have ${isFull ? 'no' : 'few'} free addresses`
  return `Network ${first.name} has ${isFull ? 'no free addresses' : `only ${first.detail}`}`
}
