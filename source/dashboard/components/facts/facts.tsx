import type { ReactNode } from 'react'
import { memoizePair } from '../../../basics/memoize.ts'
import { commandStart } from '../../../text/command.ts'
import type { Passage } from '../../../text/passage.ts'
import { type Row, span } from '../../../text/row.ts'
import { PLAIN, QUIET } from '../../../text/theme/theme.ts'
import type { Typesetter } from '../../../text/typesetter.ts'
import { BORDER_COLUMNS } from '../area.ts'
import { useTypesetter, useWidth } from '../contexts.ts'
import { drawRisk } from '../level.ts'
import { List, type ListProps, ListRow, useListWidth } from '../table/list.tsx'
import { listWidth } from '../table/list-size.ts'
import { type Fact, listSections, partsRow, textOfFact } from './fact.ts'

type FactsProps = ListProps<Fact> & {
  /** Shortens the names of nodes. Not for settings, where the domain is part of a value. */
  readonly hasNodeNames?: boolean
}

/**
 * A label and a text in each line. A command that does not fit is reduced to its start: a larger part would be another
 * command. So is a command whose warnings, in the lines above it, are out of sight.
 */
export function Facts({ hasNodeNames = false, ...list }: FactsProps): ReactNode {
  const { measure, fitDomain, keepTag, glyphs } = useTypesetter()
  const width = useListWidth()
  const rowOf = useFactRows(list.rows, useWidth() + BORDER_COLUMNS)
  const visible = list.rows.slice(list.window?.first, list.window?.end)
  const lacksWarning = ({ warnings = [] }: Fact): boolean =>
    warnings.some(one => !visible.some(({ warning }) => warning === one))
  function fitFact(fact: Fact): Row {
    const whole = rowOf(fact)
    const last = whole.at(-1)
    if (fact.isImage && last)
      return whole.with(-1, span(keepTag(last.text, width - measure(whole.slice(0, -1))), last.look))
    const isCommandCut = fact.command !== undefined && (measure(whole) > width || lacksWarning(fact))
    const row = isCommandCut ? whole.with(-1, span(commandStart(fact.command, glyphs.cut))) : whole
    return hasNodeNames ? fitDomain(row, width) : row
  }
  return <List {...list}>{fact => <ListRow>{fitFact(fact)}</ListRow>}</List>
}

/** Returns whether a fact is too long for its line, in a panel with the available width. */
export function useIsCut(facts: readonly Fact[]): (fact: Fact) => boolean {
  const { measure } = useTypesetter()
  const width = useWidth()
  const rowOf = useFactRows(facts, width)
  return fact => measure(rowOf(fact)) > listWidth({ width })
}

/** A fact in full, for the footer of a panel. */
export function describeWholeFact({ parts, command, warnings = [] }: Fact): readonly Passage[] {
  const text = textOfFact({ parts })
  return [
    ...(text === '' ? [] : [{ text, maxRows: MAX_WHOLE_ROWS }]),
    ...(command === undefined ? [] : [...warnings.map(warning => drawRisk(warning)), { command, look: PLAIN }]),
  ]
}

const MAX_WHOLE_ROWS = 4

/**
 * Returns the uncut line of a fact. Labels are equally wide. A section with longer ones, such as the labels of a proxy,
 * has a width of its own, which gives way to a long value.
 */
function useFactRows(facts: readonly Fact[], panelWidth: number): (fact: Fact) => Row {
  const { measure, fit, shorten, toPrintable, glyphs } = useTypesetter()
  const { labels, widestInSection } = measureLabels(facts, measure)
  const room = listWidth({ width: panelWidth }) - LABEL_GAP.text.length
  const maxShared = Math.min(MAX_SHARED_LABEL_WIDTH, Math.floor(room / 3))
  const shared = Math.max(0, ...[...new Set(widestInSection.values())].filter(widest => widest <= maxShared))
  return fact => {
    const { label, parts, command, isHeading } = fact
    const value = [...partsRow(parts, glyphs), ...(command === undefined ? [] : [span(toPrintable(command))])]
    const own = Math.min(measure(label), room - Math.min(measure(value), MIN_VALUE_WIDTH))
    const width = Math.max(shared, Math.min(widestInSection.get(fact.id) ?? 0, Math.max(own, room - measure(value))))
    if (width === 0 || isHeading) return value
    const text = measure(label) <= width ? label : shorten(labels, width)(label)
    return [...fit([span(text, QUIET)], width), LABEL_GAP, ...value]
  }
}

const measureLabels = memoizePair((facts: readonly Fact[], measure: Typesetter['measure']) => {
  const widths = listSections(facts).flatMap(section => {
    const widest = section.reduce((most, { label }) => Math.max(most, measure(label)), 0)
    return section.map(({ id }) => [id, widest] as const)
  })
  return { labels: facts.map(({ label }) => label), widestInSection: new Map(widths) }
})

export const MAX_SHARED_LABEL_WIDTH = 24
const MIN_VALUE_WIDTH = 12
const LABEL_GAP = span('  ')
