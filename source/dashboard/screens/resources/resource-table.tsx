import type { ReactNode } from 'react'
import type { ResourceRef } from '../../../swarm/api/references.ts'
import { Panel } from '../../components/panel.tsx'
import { Table } from '../../components/table/table.tsx'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { useTable } from '../panels/use-list.ts'
import { useResourceStatus } from './resource-status.ts'

type ResourceTableProps<T> = {
  readonly panel: PanelDefinition<T>
  readonly pane: PaneProps
  readonly resource: ResourceRef
  /** Shown while the data is fresh. */
  readonly note?: string
}

/** A table whose data is requested separately: with the age of old data, and the reason if the last request failed. */
export function ResourceTable<T>({ panel, pane, resource, note }: ResourceTableProps<T>): ReactNode {
  const { placeholder, age, footer } = useResourceStatus(resource)
  const table = useTable(placeholder === null ? panel : { ...panel, empty: placeholder }, pane, {
    below: footer.length,
  })
  return (
    <Panel {...pane} note={age.length > 0 ? age : note} position={table.position} footer={footer}>
      <Table {...table} />
    </Panel>
  )
}
