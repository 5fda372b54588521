import type { ReactNode } from 'react'
import { memoize } from '../../../source/basics/memoize.ts'
import { Panel } from '../../../source/dashboard/components/panel.tsx'
import { Table } from '../../../source/dashboard/components/table/table.tsx'
import type { PanelDefinition, PaneProps } from '../../../source/dashboard/screens/panels/panel.ts'
import { useTable } from '../../../source/dashboard/screens/panels/use-list.ts'
import { screenOf } from '../../../source/dashboard/state/screen.ts'
import type { ClusterService } from '../../../source/swarm/cluster/cluster.ts'
import { formatPorts } from '../../../source/swarm/cluster/docker-format.ts'
import { span } from '../../../source/text/row.ts'
import { STRONG } from '../../../source/text/theme/theme.ts'

export const PORTS: PanelDefinition<ClusterService, 'ports'> = {
  name: 'ports',
  title: 'Ports',
  command: { aliases: [], argument: null, description: 'services with ports' },
  rows: ({ swarm: { reading } }) => (reading === null ? [] : withPorts(reading.cluster.services)),
  idOf: ({ service }) => service.id,
  fieldsOf: ({ service }) => ({ name: service.name }),
  columns: [
    { name: 'name', title: 'NAME', sortBy: row => row.service.name, cell: row => span(row.service.name, STRONG) },
    { name: 'ports', title: 'PORTS', minWidth: 14, cell: row => span(formatPorts(row.service)) },
  ],
  opens: ({ service }) => screenOf({ kind: 'service', id: service.id }),
  empty: 'No service publishes a port',
  Component: Ports,
}

const withPorts = memoize((all: readonly ClusterService[]) => all.filter(({ service }) => service.ports.length > 0))

function Ports(pane: PaneProps): ReactNode {
  const table = useTable(PORTS, pane)
  return (
    <Panel {...pane} position={table.position}>
      <Table {...table} />
    </Panel>
  )
}
