import type { ReactNode } from 'react'
import { useTypesetter } from '../contexts.ts'
import { layOutCells } from './lay-out-cells.ts'
import { List, type ListProps, ListRow, useListWidth } from './list.tsx'
import type { TableColumn } from './place-columns.ts'

export type TableProps<T> = ListProps<T> & {
  readonly columns: readonly TableColumn<T>[]
  /** The rows without a filter. A name is shortened so that it differs from all of them. */
  readonly allRows?: readonly T[]
}

/** A list with headings. Columns are shortened and left out by their rank until the others fit. */
export function Table<T>({ columns, allRows, ...list }: TableProps<T>): ReactNode {
  const { heading, rowOf } = layOutCells(
    useTypesetter(),
    { columns, rows: list.rows, window: list.window, allRows },
    useListWidth(),
  )
  return (
    <>
      <ListRow>{heading}</ListRow>
      <List {...list}>{row => <ListRow>{rowOf(row)}</ListRow>}</List>
    </>
  )
}
