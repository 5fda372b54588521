import type { ReactNode } from 'react'
import { memoize } from '../../../basics/memoize.ts'
import { compareNaturally } from '../../../basics/text.ts'
import { formatAge } from '../../../swarm/cluster/docker-format.ts'
import { type AddressUse, findAddressUse, isNearlyFull } from '../../../swarm/cluster/placement/address-use.ts'
import { type Network, readNetworkList } from '../../../swarm/snapshot/network.ts'
import { readStackLabel } from '../../../swarm/snapshot/service.ts'
import { type Span, span } from '../../../text/row.ts'
import { DANGER, PLAIN, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { type Fact, fact } from '../../components/facts/fact.ts'
import { swarmNow } from '../../state/clock.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { nameColumn } from '../panels/column.ts'
import { createLabelsColumn, labelFacts, labelField } from '../panels/labels.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { createResourceRows } from '../resources/resource-rows.ts'
import { measureWithStatus } from '../resources/resource-status.ts'
import { ResourceTable } from '../resources/resource-table.tsx'
import { usersOfNetwork } from '../resources/used-by.ts'
import { USED_BY_COLUMN } from '../resources/used-by-column.ts'

/** `addresses`: `null` for networks of one engine. */
export type NetworkRow = {
  readonly network: Network
  readonly addresses: AddressUse | null
  readonly usedBy: readonly string[]
}

/** The networks that the connected engine lists, by name. On the screen of a stack, only those of the stack. */
export const NETWORKS: PanelDefinition<NetworkRow, 'networks'> = {
  name: 'networks',
  title: 'Networks',
  isCounted: true,
  command: { aliases: ['network', 'net'], argument: ['network'], description: 'networks, or one by name' },
  needs: [{ kind: 'networks' }],
  rows: listNetworks,
  idOf: ({ network }) => network.id,
  fieldsOf: ({ network, usedBy }) => ({
    name: network.name,
    id: network.id,
    driver: network.driver,
    scope: network.scope,
    subnet: subnetsOf(network),
    flags: networkFlags(network).join(' '),
    stack: readStackLabel(network.labels),
    used: usedBy.join(' '),
    label: labelField(network.labels),
  }),
  columns: [
    nameColumn('name', 12, ({ network }) => network.name),
    {
      name: 'driver',
      title: 'DRIVER',
      rank: 3,
      minWidth: 8,
      yieldsToNames: true,
      sortBy: ({ network }) => network.driver,
      cell: ({ network }) => span(network.driver),
    },
    {
      name: 'scope',
      title: 'SCOPE',
      rank: 4,
      isMinor: true,
      sortBy: ({ network }) => network.scope,
      cell: ({ network }) => span(network.scope, network.scope === 'swarm' ? PLAIN : QUIET),
    },
    {
      name: 'subnets',
      title: 'SUBNETS',
      rank: 2,
      minWidth: 18,
      sortBy: ({ network }) => subnetsOf(network),
      cell: ({ network }) => span(subnetsOf(network)),
    },
    {
      name: 'free',
      title: 'FREE IPS',
      rank: 2,
      isRight: true,
      isOptional: true,
      sortBy: ({ addresses }) => addresses?.free ?? Number.POSITIVE_INFINITY,
      cell: drawFreeAddresses,
    },
    {
      name: 'flags',
      title: 'FLAGS',
      rank: 5,
      isMinor: true,
      minWidth: 10,
      isOptional: true,
      sortBy: ({ network }) => networkFlags(network).join(' '),
      cell: ({ network }) => span(networkFlags(network).join(' ')),
    },
    USED_BY_COLUMN,
    {
      name: 'id',
      title: 'ID',
      rank: 6,
      isMinor: true,
      minWidth: 12,
      sortBy: ({ network }) => network.id,
      cell: ({ network }) => span(network.id.slice(0, 12), QUIET),
    },
    createLabelsColumn(7, ({ network }) => network.labels),
  ],
  opens: ({ network }) => ({ kind: 'inspect', ref: { kind: 'network', id: network.id } }),
  inspects: ({ network }) => ({ kind: 'network', id: network.id }),
  empty: 'No networks yet: docker network create --driver overlay makes one',
  measure: ({ state, area }) => measureWithStatus(state, NETWORKS, { kind: 'networks' }, area),
  Component: Networks,
}

function Networks(pane: PaneProps): ReactNode {
  return <ResourceTable panel={NETWORKS} pane={pane} resource={{ kind: 'networks' }} />
}

export function networkRowFacts(state: State, row: NetworkRow): readonly Fact[] {
  const { network, addresses } = row
  const flags = networkFlags(network).join(', ')
  return [
    fact(
      'driver',
      span(network.driver),
      span(network.scope === 'swarm' ? '  between the nodes' : '  on one engine', QUIET),
    ),
    fact('subnets', span(subnetsOf(network) || 'none')),
    ...(addresses === null ? [] : [fact('free IPs', drawFreeAddresses(row))]),
    ...(flags === '' ? [] : [fact('flags', span(flags))]),
    fact('created', span(formatAge(network.createdAt, swarmNow(state)) || 'unknown')),
    fact('ID', span(network.id)),
    ...labelFacts('Labels', network.labels),
  ]
}

function drawFreeAddresses({ addresses }: NetworkRow): Span {
  if (addresses === null) return span('')
  const { free, isEstimated } = addresses
  if (free === Number.POSITIVE_INFINITY) return span('many', QUIET)
  return span(`${isEstimated ? '~' : ''}${free}`, free === 0 ? DANGER : isNearlyFull(addresses) ? WARNING : PLAIN)
}

const subnetsOf = ({ subnets }: Network): string => subnets.map(({ subnet }) => subnet).join(' ')

const networkFlags = ({ isIngress, isAttachable, isInternal, isEncrypted }: Network): readonly string[] => [
  ...(isIngress ? ['ingress'] : []),
  ...(isAttachable ? ['attachable'] : []),
  ...(isInternal ? ['internal'] : []),
  ...(isEncrypted ? ['encrypted'] : []),
]

const allNetworks = createResourceRows({ kind: 'networks' }, (answer, cluster) => {
  const networks = readNetworkList(answer)
  const use = findAddressUse(networks, cluster)
  return networks
    .map(network => ({
      network,
      addresses: use.get(network.id) ?? null,
      usedBy: usersOfNetwork(network, cluster),
    }))
    .toSorted((one, other) => compareNaturally(one.network.name, other.network.name))
})

function listNetworks(state: State): readonly NetworkRow[] {
  const all = allNetworks(state)
  const { screen } = currentView(state)
  return screen.ref?.kind === 'stack' ? (byStack(all).get(screen.ref.id) ?? NONE) : all
}

const NONE: readonly NetworkRow[] = []

const byStack = memoize(
  (rows: readonly NetworkRow[]): ReadonlyMap<string, readonly NetworkRow[]> =>
    Map.groupBy(rows, ({ network }) => readStackLabel(network.labels)),
)
