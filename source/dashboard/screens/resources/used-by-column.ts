import { span } from '../../components/text/row.ts'
import { PLAIN, QUIET } from '../../components/theme/theme.ts'
import type { Column } from '../panels/column.ts'

/** The services that use an object. If there are more than three, their number comes first. */
export const usedByColumn = (rank: number): Column<{ readonly usedBy: readonly string[] }> => ({
  name: 'used',
  title: 'USED BY',
  rank,
  minWidth: 14,
  separator: ' ',
  sortBy: ({ usedBy }) => usedBy.length,
  cell: ({ usedBy }) => {
    if (usedBy.length === 0) return span('none', QUIET)
    const names = usedBy.join(' ')
    return span(usedBy.length > 3 ? `${usedBy.length}: ${names}` : names, PLAIN)
  },
})
