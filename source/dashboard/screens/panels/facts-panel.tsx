import type { ReactNode } from 'react'
import type { Row } from '../../../text/row.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { type Fact, listSpacedHeadings, textOfFact } from '../../components/facts/fact.ts'
import { describeWholeFact, Facts, useIsCut } from '../../components/facts/facts.tsx'
import { Panel, useFooter } from '../../components/panel.tsx'
import type { State } from '../../state/state.ts'
import type { PanelDefinition, PaneProps } from './panel.ts'
import { findSelectedRow, listRows, measureList } from './rows.ts'
import { useList } from './use-list.ts'

export type PageOptions<Name extends string> = Pick<PanelDefinition<Fact, Name>, 'name' | 'title' | 'empty'> &
  Partial<PanelDefinition<Fact, Name>> & {
    readonly facts: (state: State) => readonly Fact[]
    /** Shortens the names of nodes. Not for settings, where the domain is part of a value. */
    readonly hasNodeNames?: boolean
  }

/** Defines a page of facts, each a label and a text. */
export function factsPanel<Name extends string>(options: PageOptions<Name>): PanelDefinition<Fact, Name> {
  const { facts, hasNodeNames = false, ...rest } = options
  const panel: PanelDefinition<Fact, Name> = {
    rows: facts,
    idOf: ({ id }) => id,
    fieldsOf: fact => ({ name: `${fact.label} ${textOfFact(fact)}` }),
    opens: ({ opens }) => opens ?? null,
    actionOf: ({ action }) => action,
    copies: fact => fact.copies ?? fact.command ?? textOfFact(fact),
    warningsOf: ({ warnings = [] }) => warnings,
    measure: ({ state }) => measureList(state, panel) + WHOLE_FACT_ROWS,
    Component: pane => <FactsPage panel={panel} pane={pane} hasNodeNames={hasNodeNames} />,
    ...rest,
  }
  return panel
}

type FactsPageProps = {
  readonly panel: PanelDefinition<Fact>
  readonly pane: PaneProps
  readonly hasNodeNames?: boolean
  readonly note?: Row
  /** Follows the selected fact, which is shown in full below the border. */
  readonly footer?: readonly Row[]
}

export function FactsPage({ panel, pane, hasNodeNames = false, note = [], footer = [] }: FactsPageProps): ReactNode {
  const state = useDashboardState()
  const height = pane.height - footer.length
  const selected = pane.isFocused && height >= MIN_HEIGHT_WITH_WHOLE ? findSelectedRow(state, panel) : null
  const facts = listRows(state, panel)
  const isCut = useIsCut(facts)
  const whole = useFooter(
    selected !== null && isCut(selected) ? describeWholeFact(selected) : [],
    Math.floor(height / 2),
  )
  // The blank rows leave room for a whole fact, so that the page does not jump when one is selected.
  const reserved = facts.length < height && facts.some(isCut) ? Math.max(WHOLE_FACT_ROWS, whole.length) : 0
  const gaps = listSpacedHeadings([facts], height - BORDER_ROWS - reserved)
  const list = useList(panel, pane, { below: whole.length + footer.length, gaps })
  return (
    <Panel {...pane} note={note} position={list.position} footer={[...whole, ...footer]}>
      <Facts {...list} marks={[]} hasNodeNames={hasNodeNames} />
    </Panel>
  )
}

const MIN_HEIGHT_WITH_WHOLE = 9
/** Room for a selected fact that is longer than its line. */
export const WHOLE_FACT_ROWS = 2
