import type { ReactNode } from 'react'
import { useMemo } from 'react'
import { memoize } from '../../../basics/memoize.ts'
import { BORDER_COLUMNS } from '../area.ts'
import { useTypesetter, useWidth } from '../contexts.ts'
import type { ListProps } from '../table/list.tsx'
import { List, ListRow, useListWidth } from '../table/list.tsx'
import { listWidth } from '../table/list-size.ts'
import { commandStart } from '../text/command.ts'
import type { Passage } from '../text/passage.ts'
import type { Row } from '../text/row.ts'
import { span } from '../text/row.ts'
import { PLAIN, QUIET } from '../theme/theme.ts'
import type { Fact } from './fact.ts'
import { partsRow, textOfFact } from './fact.ts'

type FactsProps = ListProps<Fact> & {
  /** Shortens the names of nodes. Not for settings, where the domain is part of a value. */
  readonly hasNodeNames?: boolean
}

/**
 * A label and a text in each line. A command that does not fit is reduced to its start: a larger part would be another
 * command.
 */
export function Facts({ hasNodeNames = false, ...list }: FactsProps): ReactNode {
  const { measure, fitDomain, glyphs } = useTypesetter()
  const width = useListWidth()
  const rowOf = useFactRows(list.rows, useWidth() + BORDER_COLUMNS)
  function fitFact(fact: Fact): Row {
    const whole = rowOf(fact)
    const isCommandCut = fact.command !== undefined && measure(whole) > width
    const row = isCommandCut ? whole.with(-1, span(commandStart(fact.command, glyphs.cut))) : whole
    return hasNodeNames ? fitDomain(row, width) : row
  }
  return <List {...list}>{fact => <ListRow>{fitFact(fact)}</ListRow>}</List>
}

/** The selected fact in full, if it does not fit into its line. For the footer of a panel with the available width. */
export function useWholeFact(facts: readonly Fact[], selected: Fact | null): readonly Passage[] {
  const { measure } = useTypesetter()
  const width = useWidth()
  const rowOf = useFactRows(facts, width)
  if (selected === null || measure(rowOf(selected)) <= listWidth({ width })) return []
  const text = textOfFact({ parts: selected.parts })
  return [
    ...(text === '' ? [] : [{ text, maxRows: MAX_WHOLE_ROWS }]),
    ...(selected.command === undefined ? [] : [{ command: selected.command, look: PLAIN }]),
  ]
}

const MAX_WHOLE_ROWS = 4

/** Returns the uncut line of a fact, with labels that are equally wide. */
function useFactRows(facts: readonly Fact[], panelWidth: number): (fact: Fact) => Row {
  const { measure, fit, shorten, toPrintable, glyphs } = useTypesetter()
  const labels = labelsOf(facts)
  const widest = useMemo(() => labels.reduce((most, label) => Math.max(most, measure(label)), 0), [labels, measure])
  const labelWidth = Math.min(MAX_LABEL_WIDTH, Math.floor(panelWidth / 4), widest)
  const shortLabel = shorten(labels, labelWidth)
  return ({ label, parts, command, isHeading }) => [
    ...(labelWidth === 0 || isHeading ? [] : [...fit([span(shortLabel(label), QUIET)], labelWidth), span('  ')]),
    ...partsRow(parts, glyphs),
    ...(command === undefined ? [] : [span(toPrintable(command))]),
  ]
}

const labelsOf = memoize((facts: readonly Fact[]) => facts.map(({ label }) => label))
const MAX_LABEL_WIDTH = 24
