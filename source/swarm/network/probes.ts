import { parseTime } from '../../basics/durations.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { MINUTE_MS, SECOND_MS, SECOND_NS } from '../../basics/time-units.ts'
import type { ApiServiceSpec } from '../api/service.ts'
import { KEEPS_RUNNING_LABEL } from '../cluster/service-kind.ts'
import { PROBE_COMMAND } from '../rules/network-probe.ts'
import { MTU_OPTION, type Transport } from '../rules/overlay.ts'
import { countAddressesIn, formatSubnet, parseSubnet, type Subnet, subnetsOverlap } from '../rules/subnets.ts'
import type { Network } from '../snapshot/network.ts'
import type { Node } from '../snapshot/node.ts'
import type { Service } from '../snapshot/service.ts'

export const PROBE_LIFETIME_MS = 5 * MINUTE_MS

export const PROBE_NAME_PREFIX = 'swarmtop-probe-'

/** Marks the services and networks of probes. The value is their time limit, by the manager's clock. */
export const PROBE_LABEL = 'swarmtop.probe.until'

/** A temporary service or network. `id` may be its name. */
export type ProbeObject = { readonly kind: 'service' | 'network'; readonly id: string; readonly name: string }

/** One temporary network with its probes. `name`: of the network. `startedAt`: by the manager's clock. */
export type ProbeSetup = {
  readonly name: string
  readonly image: string
  readonly startedAt: number
  readonly lifetimeMs: number
}

/** `subnet`: `null` lets Swarm choose. An internal network gives the probes no way to anything else. */
export function describeProbeNetwork(
  setup: ProbeSetup,
  { mtu, isEncrypted }: Transport,
  subnet: string | null,
): object {
  return {
    Name: setup.name,
    Driver: 'overlay',
    Internal: true,
    Labels: createLabels(setup),
    Options: { [MTU_OPTION]: String(mtu), ...(isEncrypted && { encrypted: '' }) },
    ...(subnet !== null && { IPAM: { Driver: 'default', Config: [{ Subnet: subnet }] } }),
  }
}

/** The log driver is set because the results are read from the log. A virtual IP would only add a source of errors. */
export function describeProbeService(setup: ProbeSetup, name: string, addresses: readonly string[]): ApiServiceSpec {
  return {
    Name: name,
    Labels: { ...createLabels(setup), [KEEPS_RUNNING_LABEL]: 'false' },
    Mode: { Global: {} },
    EndpointSpec: { Mode: 'dnsrr' },
    TaskTemplate: {
      ContainerSpec: {
        Image: setup.image,
        Command: PROBE_COMMAND,
        Args: [String(Math.ceil(setup.lifetimeMs / SECOND_MS)), ...addresses],
        ReadOnly: true,
        CapabilityDrop: ['ALL'],
        CapabilityAdd: ['CAP_NET_RAW'],
        Healthcheck: { Test: ['NONE'] },
        StopGracePeriod: SECOND_NS,
      },
      Networks: [{ Target: setup.name }],
      Placement: { Constraints: ['node.platform.os == linux'] },
      RestartPolicy: { Condition: 'none' },
      LogDriver: { Name: 'json-file' },
    },
  }
}

const createLabels = ({ startedAt, lifetimeMs }: ProbeSetup): Readonly<Record<string, string>> => ({
  [PROBE_LABEL]: new Date(startedAt + lifetimeMs).toISOString(),
})

/** 198.18.0.0/15, which RFC 2544 reserves for tests. */
const TEST_RANGE: Subnet = { base: 0xc6_12_00_00, bits: 15 }

/**
 * Nodes keep a removed network for some seconds, and reject tasks of a new one with the same subnet. So probes stay out
 * of the swarm's own pool, and each `serial` begins its search at another subnet. `null` if the range is full.
 * A node takes three addresses: for two probes, and for its load balancer.
 */
export function chooseProbeSubnet(nodeCount: number, networks: readonly Network[], serial: number): string | null {
  const bits = Math.min(24, 32 - Math.ceil(Math.log2(3 * (nodeCount + 1))))
  const size = countAddressesIn({ bits })
  const count = countAddressesIn(TEST_RANGE) / size
  const taken = networks.flatMap(({ subnets }) => subnets.flatMap(({ subnet }) => parseSubnet(subnet) ?? []))
  const free = Array.from({ length: count }, (_, index) => ({
    base: TEST_RANGE.base + ((serial + index) % count) * size,
    bits,
  })).find(subnet => !taken.some(other => subnetsOverlap(subnet, other)))
  return free === undefined ? null : formatSubnet(free)
}

/** `null` if Swarm starts a probe on this node. */
export function explainNoProbe({ state, availability, platform }: Node): string | null {
  if (state !== 'ready') return state
  if (availability !== 'active') return `${availability === 'drain' ? 'drained' : 'paused'}, so no probe can start`
  return platform.os === 'linux' ? null : 'probes need Linux'
}

/** In the order of removal. Probes within their time limit may belong to a check that still runs. */
export function findExpiredProbes(
  services: readonly Service[],
  networks: readonly Network[],
  now: number,
): readonly ProbeObject[] {
  const isExpired = ({ name, labels }: Service | Network): boolean => {
    const until = parseTime(labels[PROBE_LABEL])
    return name.startsWith(PROBE_NAME_PREFIX) && until > 0 && until < now
  }
  return [
    ...services.filter(isExpired).map(({ id, name }) => ({ kind: 'service', id, name }) as const),
    ...networks.filter(isExpired).map(({ id, name }) => ({ kind: 'network', id, name }) as const),
  ]
}

export const listRemovalCommands = (objects: readonly ProbeObject[]): readonly string[] =>
  Array.from(
    Map.groupBy(objects, ({ kind }) => kind),
    ([kind, group]) =>
      formatShellCommand(
        ['docker', kind, 'rm'],
        group.map(({ name }) => name),
      ),
  )

export const explainLeftProbes = (objects: readonly ProbeObject[]): string =>
  `The probes could not be removed. Run: ${listRemovalCommands(objects).join('; ')}`
