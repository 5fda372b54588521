import type { ReactNode } from 'react'
import { memoize } from '../../../basics/memoize.ts'
import { Columns } from '../columns.tsx'
import { useWidth } from '../contexts.ts'
import { type Fact, listSections, listSpacedHeadings } from './fact.ts'
import { Facts, MAX_SHARED_LABEL_WIDTH } from './facts.tsx'

/** Facts in as many columns as fit. Sections with long labels follow in full width. The rest is cut off. */
export function FactColumns({
  facts,
  height,
}: {
  readonly facts: readonly Fact[]
  readonly height: number
}): ReactNode {
  const width = useWidth()
  const { narrow, wide } = splitSections(facts)
  const count = countColumns(width)
  const columnHeight = Math.min(height, measureColumnHeight(narrow, count))
  const whole = fillColumns(narrow, columnHeight, true)
  const columns = (whole.length <= count ? whole : fillColumns(narrow, columnHeight, false)).slice(0, count)
  const below = wide.slice(0, Math.max(0, height - columnHeight))
  const gaps = whole.length <= count ? listSpacedHeadings(columns, height - wide.length) : []
  return (
    <>
      <Columns widths={columns.map(() => Math.floor(width / columns.length))}>
        {columns.map((rows, index) => (
          <Facts key={index} rows={rows} idOf={idOfFact} gaps={gaps} hasNodeNames />
        ))}
      </Columns>
      {below.length > 1 && <Facts rows={below} idOf={idOfFact} />}
    </>
  )
}

/** The height that shows all facts. */
export function measureFactColumns(facts: readonly Fact[], width: number): number {
  const { narrow, wide } = splitSections(facts)
  return measureColumnHeight(narrow, countColumns(width)) + wide.length
}

const idOfFact = ({ id }: Fact): string => id

const countColumns = (width: number): number => Math.max(1, Math.floor(width / MIN_COLUMN_WIDTH))

const MIN_COLUMN_WIDTH = 56

type Sections = readonly (readonly Fact[])[]

const splitSections = memoize(
  (facts: readonly Fact[]): { readonly narrow: Sections; readonly wide: readonly Fact[] } => {
    const sections = listSections(facts)
    const isWide = (section: readonly Fact[]) => section.some(({ label }) => label.length > MAX_SHARED_LABEL_WIDTH)
    return { narrow: sections.filter(section => !isWide(section)), wide: sections.filter(isWide).flat() }
  },
)

function measureColumnHeight(sections: Sections, count: number): number {
  let height = Math.ceil(sections.flat().length / count)
  while (fillColumns(sections, height, true).length > count) height++
  return height
}

/** A heading never ends a column. `keepsSections`: a section that fits into a column is not split. */
function fillColumns(sections: Sections, height: number, keepsSections: boolean): Sections {
  const columns: Fact[][] = []
  if (height <= 0) return columns
  for (const section of sections) {
    for (const [index, fact] of section.entries()) {
      const together = index > 0 ? 1 : keepsSections && section.length <= height ? section.length : 2
      const column = columns.at(-1)
      if (column === undefined || column.length + together > height) columns.push([fact])
      else column.push(fact)
    }
  }
  return columns
}
