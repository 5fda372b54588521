import { span } from '../../../text/row.ts'
import { PLAIN, QUIET } from '../../../text/theme/theme.ts'
import type { Column } from '../panels/column.ts'

/** The services that use an object. If there are more than three, their number comes first. `null`: unknown. */
export const USED_BY_COLUMN: Column<{ readonly usedBy: readonly string[] | null }> = {
  name: 'used',
  title: 'USED BY',
  rank: 1,
  minWidth: 14,
  separator: ' ',
  sortBy: ({ usedBy }) => usedBy?.length ?? 0.5,
  cell: ({ usedBy }) => {
    if (usedBy === null || usedBy.length === 0) return span(usedBy === null ? 'unknown' : 'none', QUIET)
    const names = usedBy.join(' ')
    return span(usedBy.length > 3 ? `${usedBy.length}: ${names}` : names, PLAIN)
  },
}
