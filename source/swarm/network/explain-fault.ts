import { assertNever } from '../../basics/assert-never.ts'
import { formatList } from '../../basics/name-lists.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { formatCount, sortUnique } from '../../basics/text.ts'
import type { PacketKind } from '../rules/network-probe.ts'
import { GOSSIP_PORT, MTU_OPTION, needsAllIngressPorts } from '../rules/overlay.ts'
import { formatNodeList } from './network-check.ts'
import type { NetworkFault } from './network-fault.ts'

/** All texts are untrusted. */
export type FaultExplanation = {
  readonly text: string
  readonly cause: string
  readonly fix: string
  /** The cause is confirmed if `command` gives the `expected` result on the machine `runOn`. It changes nothing. */
  readonly confirm: { readonly runOn: string; readonly command: string; readonly expected: string }
}

export function explainNetworkFault(fault: NetworkFault): FaultExplanation {
  const names = formatNodeList(fault.nodes)
  const { name = '', address = '' } = fault.nodes[0] ?? {}
  const peer = (fault.peers[0] ?? fault.nodes.at(-1))?.name ?? ''
  const connectTo = (port: number): string => formatShellCommand(['nc', '-zv', '-w', '3'], [address, String(port)])
  const inspect = formatShellCommand(['docker', 'network', 'inspect', '--verbose'], fault.networks)
  switch (fault.kind) {
    case 'missing-peer':
      return {
        text: `No network tables are exchanged ${formatPlace(fault)}`,
        cause: `port ${GOSSIP_PORT} is probably closed`,
        fix: `open ${GOSSIP_PORT}/tcp and ${GOSSIP_PORT}/udp between the nodes`,
        confirm: { runOn: peer, command: connectTo(GOSSIP_PORT), expected: 'fails if TCP is closed' },
      }
    case 'missing-task':
      return {
        text: `Missing in the tables of ${names}: ${formatList(fault.entries, 2)}`,
        cause: LOST_UPDATE,
        fix: `check ${GOSSIP_PORT}/tcp and ${GOSSIP_PORT}/udp, then force an update of the services`,
        confirm: { runOn: name, command: inspect, expected: 'lacks the task under "Services"' },
      }
    case 'stale-address':
      return {
        text: `Stale in the tables of ${names}: ${formatList(fault.entries, 2)}`,
        cause: LOST_UPDATE,
        fix: `restart Docker on ${names} in a maintenance`,
        confirm: { runOn: name, command: inspect, expected: 'lists the address under "Services"' },
      }
    case 'blocked':
      return explainBlockedTraffic(fault, name)
    case 'only-ping':
      return {
        text: `Ping passes ${formatPlace(fault)}, but not ${formatPackets(fault.lost)}`,
        cause: 'probably the checksum offload of a virtual network card',
        fix: 'turn tx-checksum-ip-generic off with ethtool -K',
        confirm: { runOn: name, command: 'ethtool -k INTERFACE', expected: 'shows "tx-checksum-ip-generic: on"' },
      }
    case 'mtu':
      return {
        text: `Large packets are lost ${formatPlace(fault)}`,
        cause: `MTU ${fault.mtu} is too large for the path; MTU ${fault.workingMtu} works`,
        fix: `recreate the networks with ${MTU_OPTION}=${fault.workingMtu}`,
        confirm: {
          runOn: peer,
          command: formatShellCommand(
            ['ping', '-c', '3', '-M', 'do', '-s', String(fault.mtu - PING_HEADER_BYTES)],
            [address],
          ),
          expected: 'gets no reply',
        },
      }
    case 'port':
      return {
        text: `Port ${fault.port} does not answer on ${names}`,
        ...explainPort(fault),
        confirm: { runOn: fault.origin, command: connectTo(fault.port), expected: 'fails' },
      }
    default:
      return assertNever(fault)
  }
}

const LOST_UPDATE = `an update over port ${GOSSIP_PORT} was probably lost`
const PING_HEADER_BYTES = 28

function explainPort(fault: NetworkFault & { readonly kind: 'port' }): Pick<FaultExplanation, 'cause' | 'fix'> {
  const { port, dataPathPort, isRefused, nodes } = fault
  const fix = `check the firewall for ${port}/tcp, and the target port of the service`
  const mayBeUnpublished = dataPathPort !== null && nodes.some(node => needsAllIngressPorts(node.engineVersion))
  if (isRefused && mayBeUnpublished)
    return {
      cause: 'refused: no task listens, a firewall rejects it, or another program holds a port of the service',
      fix: `${fix}. If Docker logs "failed to program ingress ports", free the port that it names`,
    }
  if (isRefused) return { cause: 'refused: no task listens, or a firewall rejects it', fix }
  if (dataPathPort === null) return { cause: 'no reply: a firewall probably drops it', fix }
  return {
    cause: `no reply: ${dataPathPort}/udp between the nodes is closed, or ${port}/tcp is`,
    fix: `check ${dataPathPort}/udp with --traffic, then the firewall for ${port}/tcp`,
  }
}

function explainBlockedTraffic(fault: NetworkFault & { readonly kind: 'blocked' }, runOn: string): FaultExplanation {
  const { port, suspect, nodes, peers } = fault
  const text = `No ${suspect === 'port' ? '' : 'encrypted '}traffic passes ${formatPlace(fault)}`
  if (suspect === 'versions') {
    const versions = sortUnique([...nodes, ...peers].map(({ engineVersion }) => engineVersion))
    return {
      text,
      cause: `Docker ${formatList(versions)} do not encrypt alike`,
      fix: 'update all nodes to Docker 29.2.1 or later, one after another',
      confirm: { runOn: 'a manager', command: 'docker node ls', expected: 'shows the versions' },
    }
  }
  const [way, filter] =
    suspect === 'port' ? [`port ${port}/udp`, `udp port ${port}`] : [`ESP (IP protocol 50) or port ${port}/udp`, 'esp']
  return {
    text,
    cause: `${way} is probably closed`,
    fix: `open ${suspect === 'port' ? `${port}/udp` : 'both'} between the nodes, in both directions`,
    confirm: {
      runOn,
      command: `sudo tcpdump -ni any ${filter}`,
      expected: 'shows requests without replies during a check',
    },
  }
}

function formatPlace({ nodes, peers }: NetworkFault): string {
  const names = formatNodeList(nodes)
  if (peers.length === 0) return `${nodes.length === 1 ? 'within' : 'between'} ${names}`
  const others = peers.length === 1 ? formatNodeList(peers) : formatCount(peers.length, 'other node')
  return nodes.length === 1 ? `between ${names} and ${others}` : `between the group ${names}, and ${others}`
}

/** `TCP and full-size UDP` */
const formatPackets = (lost: readonly PacketKind[]): string =>
  formatList(
    (['tcp', 'udp'] as const).flatMap(protocol => {
      if (lost.includes(`small-${protocol}`)) return protocol.toUpperCase()
      return lost.includes(`full-${protocol}`) ? `full-size ${protocol.toUpperCase()}` : []
    }),
  )

/** A line below the text of a fault. It has a text or a command. */
export type FaultLine = { readonly label: string; readonly text: string; readonly isCommand?: true }

export function listFaultLines(fault: NetworkFault): readonly FaultLine[] {
  const { cause, confirm, fix } = explainNetworkFault(fault)
  return [
    { label: 'cause', text: cause },
    { label: 'services', text: formatList(fault.services, MAX_LISTED) || 'none at present' },
    ...(fault.networks.length === 0 ? [] : [{ label: 'networks', text: formatList(fault.networks, MAX_LISTED) }]),
    { label: 'confirm', text: `on ${confirm.runOn}, this ${confirm.expected}:` },
    { label: '', text: confirm.command, isCommand: true },
    { label: 'fix', text: fix },
  ]
}

const MAX_LISTED = 20
