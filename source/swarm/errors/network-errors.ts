import { findAddressUse } from '../cluster/placement/address-use.ts'
import { parseSubnet, subnetsOverlap } from '../rules/subnets.ts'
import type { Network } from '../snapshot/network.ts'
import {
  advise,
  adviseRestart,
  type ErrorStep,
  type Failure,
  PLUGIN_MISSING,
  restartEngine,
  runOnNode,
} from './known-error.ts'

/**
 * The managers assign subnets and addresses, and each node enters them into its own tables. Most errors are conflicts
 * with an entry that the node already has.
 * Source: moby/moby daemon/cluster/executor/container/adapter.go, daemon/libnetwork (ipamapi, portallocator, drivers)
 */
export const NETWORK: ErrorStep = {
  name: 'network',
  marker:
    /failed to set up container networking|sandbox join failed|on GW Network failed|external connectivity|failed to create endpoint|failed to allocate gateway/,
  errors: [
    {
      sentence: /cannot create a swarm scoped network when swarm is not active/,
      cause: ({ node }) => `The swarm part of the engine on ${node} has probably stopped working`,
      fixes: ({ node }) => [restartEngine(node)],
    },
    {
      sentence: /^node is missing network attachments/,
      isRuledOut: hasFreeAddresses,
      cause: ({ node }) => `${node} got no address in a network of the service`,
      guess: () => 'Usually the network is full: each node needs an address too',
      fixes: () => [advise('other', 'If a network is full, scale down services that are not needed')],
    },
    {
      sentence: /external connectivity network: .*Pool overlaps with other one/,
      cause: ({ node }) => `The subnet of docker_gwbridge overlaps another network on ${node}`,
      fixes: ({ node }) => [advise('other', `On ${node}, remove the other local network if nothing uses it`)],
    },
    {
      sentence: /Pool overlaps with other one on this address space/,
      cause: explainOverlap,
      fixes: ({ node }) => [
        runOnNode('look', node, 'find the other network', 'docker network ls'),
        advise('other', `On ${node}, remove the other local network if nothing uses it`),
        adviseRestart(`If no network there has that subnet, restart the engine on ${node}`),
      ],
    },
    {
      sentence: /failed to allocate gateway \(([^\s)]*)\): Address already in use/,
      cause: ({ node }, address) =>
        `${node} already uses the gateway address ${address}, usually for a network that it has not cleaned up`,
      fixes: ({ node }) => [
        runOnNode('look', node, 'look for the old network', 'docker network ls'),
        restartEngine(node),
      ],
    },
    {
      // The kernel's error for a port is in lower case.
      sentence: /(?:^|failed: |networking: )Address already in use$/,
      cause: ({ node }) => `${node} still holds the IP address that the managers gave to the task`,
      fixes: ({ node }) => [adviseRestart(`If the next tasks fail too, restart the engine on ${node}`)],
    },
    {
      sentence: /error creating vxlan interface: file exists/,
      cause: ({ node }) => `${node} already has a VXLAN interface for this network, usually left by an earlier one`,
      fixes: ({ node }) => [adviseRestart(`Reboot ${node}`)],
    },
    {
      sentence: /(?:creating (vxlan) interface|\((veth)\w+\) pair interfaces): operation not supported/,
      cause: ({ node }, vxlan, veth) => `The kernel of ${node} can't create ${vxlan || veth} interfaces`,
      fixes: ({ node }, vxlan, veth) => [
        runOnNode('other', node, 'load the module', 'sudo modprobe', vxlan || veth),
        adviseRestart(`If the kernel was upgraded, reboot ${node}`),
      ],
    },
    {
      sentence: /Bind for \S*:(\d+) failed: port is already allocated/,
      cause: ({ node }, port) => `Another container on ${node} publishes port ${port}`,
      fixes: ({ node }, port) => [
        runOnNode('look', node, 'find the container', `docker ps --filter publish=${port}`),
        advise('other', 'Publish another port, or stop that container if nothing needs it'),
      ],
    },
    {
      sentence: /no available IPv\d addresses on this network's address pools: (\S+)/,
      cause: ({ node }, network) => `The network ${network} has no free address on ${node}`,
      fixes: ({ node }, network) => [
        runOnNode('look', node, 'see what holds the addresses', 'docker network inspect', network),
        advise('other', 'Remove containers that are not needed, or create the network with a larger subnet'),
      ],
    },
    {
      sentence:
        /non-overlapping IPv4 address pool among the defaults|predefined address pools have been fully subnetted/,
      cause: ({ node }) => `${node} has no free subnet for another local network`,
      fixes: ({ node }) => [
        advise('other', `On ${node}, remove unused networks, or set default-address-pools in daemon.json`),
      ],
    },
    {
      sentence: /\(([^\s()]+)\): conflicts with network \w+ \(([^\s()]+)\): networks have overlapping IPv/,
      cause: ({ node }, one, other) => `The subnets of the bridges ${one} and ${other} on ${node} overlap`,
      fixes: ({ node }) => [advise('other', `On ${node}, remove the other local network if nothing uses it`)],
    },
    {
      sentence: /configuration network "([^"]+)" does not exist/,
      cause: ({ node }, network) => `The config-only network ${network} is missing on ${node}`,
      fixes: () => [
        advise(
          'run-elsewhere',
          'Create it with docker network create --config-only on each node that may run the service',
        ),
      ],
    },
    {
      sentence: /network (\S+) is already using parent interface (\S+)/,
      cause: ({ node }, network, parent) => `The network ${network} on ${node} already uses the interface ${parent}`,
      fixes: () => [advise('other', 'Use a VLAN interface as the parent, or remove that network if nothing uses it')],
    },
    {
      sentence: /endpoint with name (\S+) already exists in network (\S+)/,
      cause: ({ node }, _, network) => `${node} still has an endpoint of this task in the network ${network}`,
      fixes: ({ node }, name, network) => [
        runOnNode('other', node, 'remove the endpoint', 'docker network disconnect --force', network, name),
      ],
    },
    {
      sentence: /cannot join secure network: encryption keys not present/,
      cause: ({ node }) => `${node} has no keys for the encrypted network`,
      fixes: ({ node }) => [restartEngine(node)],
    },
    {
      sentence: /ingress sandbox already present/,
      cause: ({ node }) => `${node} still has the sandbox of an earlier ingress network`,
      fixes: ({ node }) => [restartEngine(node)],
    },
    {
      // Managers do not remove a network that a task uses, so only the node's copy can be missing.
      sentence: /(?:^|: )network (\S+) not found$/,
      cause: (failure, id) =>
        `${failure.node} did not have the network ${nameNetwork(failure, id)} when the task joined it`,
      fixes: ({ node }) => [adviseRestart(`If the next tasks fail too, restart the engine on ${node}`)],
    },
    {
      // The bridge driver stores its networks by ID, and loads them again at each start: moby/moby issue 37087.
      sentence: /^network (\S+) exists$/,
      cause: (failure, id) =>
        `${failure.node} has an old copy of the network ${nameNetwork(failure, id)}, usually left by an engine that was killed`,
      fixes: () => [
        advise(
          'other',
          'The node keeps the copy on its disk, so create an overlay network with a new name, and move the services to it',
        ),
      ],
    },
    // Errors about the plugins of volumes and logs name their step.
    PLUGIN_MISSING,
  ],
  details: [
    {
      sentence: /:(\d+)(?:\/\w+|: bind|:[\d.]+:\d+\/\w+)(?:: failed to listen on \w+ socket)?: address already in use/,
      cause: ({ node }, port) => `A program on ${node} listens on port ${port}`,
      fixes: ({ node }, port) => [
        runOnNode('look', node, 'find the program', `sudo ss -lntup src :${port}`),
        advise('other', 'Publish another port, or stop that program if nothing needs it'),
      ],
    },
    {
      sentence: /No chain\/target\/match by that name/,
      cause: ({ node }) => `iptables on ${node} refused a rule`,
      guess: () => "Usually a firewall has deleted Docker's chains, or a module is missing",
      fixes: ({ node }) => [restartEngine(node)],
    },
  ],
}

const nameNetwork = ({ networks }: Failure, id: string): string => networks?.find(one => one.id === id)?.name ?? id

/** An estimate does not count: it can't see addresses that the managers have leaked. */
function hasFreeAddresses(failure: Failure): boolean {
  const { networks, cluster } = failure
  const own = listTaskNetworks(failure)
  if (networks === null || own.length === 0) return false
  const uses = findAddressUse(networks, cluster)
  return own.map(({ id }) => uses.get(id)).every(use => use !== undefined && !use.isEstimated && use.free > 0)
}

function listTaskNetworks({ task, service, networks }: Failure): readonly Network[] {
  const targets = [...task.networkIds, ...(service?.networks ?? [])]
  return (networks ?? []).filter(({ id, name }) => targets.includes(id) || targets.includes(name))
}

/** The list has only the local networks of the engine that answered. */
function explainOverlap(failure: Failure): string {
  const { task, node, networks, cluster } = failure
  const isOwnNode = task.nodeId === cluster.snapshot.self.nodeId
  const locals = isOwnNode ? (networks ?? []).filter(({ scope }) => scope === 'local') : []
  const wanted = listTaskNetworks(failure).flatMap(({ name, subnets }) =>
    subnets.map(({ subnet }) => ({ name, subnet })),
  )
  for (const { name, subnet } of wanted) {
    const local = locals.find(({ subnets }) => subnets.some(other => doOverlap(subnet, other.subnet)))
    if (local !== undefined)
      return `The subnet ${subnet} of ${name} overlaps the local network ${local.name} on ${node}`
  }
  const [only, ...others] = wanted
  const subject =
    only !== undefined && others.length === 0 ? `The subnet ${only.subnet} of ${only.name}` : 'A subnet of the service'
  return `${subject} overlaps another network on ${node}`
}

function doOverlap(oneText: string, otherText: string): boolean {
  const [one, other] = [parseSubnet(oneText), parseSubnet(otherText)]
  return one !== null && other !== null && subnetsOverlap(one, other)
}
