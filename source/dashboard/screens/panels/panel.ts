import type { ComponentType, ReactNode } from 'react'
import type { Consequence } from '../../../operations/consequences/consequence.ts'
import type { RemedyAction } from '../../../operations/remedies/remedy.ts'
import type { ObjectKind, Ref, ResourceRef } from '../../../swarm/api/references.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import type { Row } from '../../../text/row.ts'
import type { Area } from '../../components/area.ts'
import type { TimeScale } from '../../components/slots/time-scale.ts'
import type { CommandObjectKind } from '../../state/action.ts'
import type { SearchableFields } from '../../state/filter.ts'
import type { KeyGroup } from '../../state/key-groups.ts'
import type { NodeNeeds } from '../../state/node-requests.ts'
import type { ScreenRef, View } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import type { Column } from './column.ts'

/** `area`: with the border. */
export type PanelPlace = { readonly state: State; readonly area: Area }

/** The props of a panel's component, which it passes on to its `<Panel>`. `hasDetails`: they replace its footer. */
export type PaneProps = Area & { readonly title: Row; readonly isFocused: boolean; readonly hasDetails?: boolean }

/**
 * A part of a screen, with everything that belongs to it. `T`: one of its rows.
 * Functions of rows are methods, so that a panel of services can be used where the type of the rows is unknown.
 */
export type PanelDefinition<T = unknown, Name extends string = string> = {
  /** Unique. For tables, this is also the name in the user's configuration. */
  readonly name: Name
  readonly title: string | ((state: State) => string)
  /** Instead of `title` and the number of rows, if no other panel takes turns in the same place. */
  readonly longTitle?: (state: State) => string
  /** The title shows the number of rows: `Services 12`. Omitted for pages, whose rows are lines of text. */
  readonly isCounted?: boolean
  /** In the default order. Returns the same array for the same data, because caches use it as their key. */
  readonly rows: (state: State) => readonly T[]
  idOf(row: T): string
  /** The texts that a filter searches, by the names that it accepts: `node:w1`. */
  fieldsOf(row: T, state: State): SearchableFields
  readonly columns?: readonly Column<T>[]
  /** The configuration cannot choose the columns. */
  readonly hasFixedColumns?: boolean
  /** The row that is selected until the user selects another one. Omitted: the first. */
  readonly preselected?: (state: State) => string | null
  /** While this is true, a selection that the user has not made is not stored, so it can still change. */
  readonly isUnsettled?: (state: State) => boolean
  /** The panel explains the selected row of the list with this name. Its selection ends when that list gets the focus. */
  readonly detailsOf?: string
  /** Tab passes over the panel while it has no rows. */
  readonly isSkippedIfEmpty?: true
  /** The remedy that Enter starts. */
  actionOf?(row: T): RemedyAction | undefined
  /** The screen that Enter opens. */
  opens?(row: T, state: State): ScreenRef | null
  /** The object that `i` shows as YAML. Omitted: the task of the row, or the object of the screen. */
  inspects?(row: T, state: State): Ref<ObjectKind> | null
  /** The task of this row, for its log and for inspect. */
  taskOf?(row: T, state: State): Task | null
  /** The text that `c` copies. Omitted: the name. */
  copies?(row: T, state: State): string
  /** The warnings that the notice of `c` repeats. */
  warningsOf?(row: T): readonly Consequence[]
  /** The keys that work here in addition to those that work everywhere. */
  readonly keys?: readonly KeyGroup[] | ((state: State) => readonly KeyGroup[])
  /** Names of the screen with only this panel, for `:`. Omitted if there is no such screen. */
  readonly command?: ScreenCommand
  /** Requested while that screen is open, in addition to readings. */
  readonly needs?: readonly ResourceRef[]
  /** The nodes whose own engines are read while the panel is visible. */
  readonly nodeNeeds?: (place: PanelPlace) => Partial<NodeNeeds>
  /** The height that shows everything, with the border. Omitted: a line for each row. */
  readonly measure?: (place: PanelPlace) => number
  /** The scale of the time lines in the panel. */
  readonly timeScale?: (place: PanelPlace) => TimeScale
  /** The panel is shown while the tasks of a large swarm are still being read. Others only say that. */
  readonly worksWithoutTasks?: true
  /** Shown if there are no rows. */
  readonly empty: string | ((state: State) => string)
  readonly Component: ComponentType<PaneProps>
}

/** The part of a panel that draws something other than a list. */
export const WITHOUT_ROWS: Pick<PanelDefinition<never>, 'rows' | 'idOf' | 'fieldsOf' | 'empty'> = {
  rows: () => NO_ROWS,
  idOf: () => '',
  fieldsOf: () => ({}),
  empty: '',
}

const NO_ROWS: readonly never[] = []

/** `argument`: the kind of object that the command can open instead: `:services api`. */
export type ScreenCommand = {
  readonly aliases: readonly string[]
  readonly argument: readonly CommandObjectKind[] | null
  readonly description: string
}

/** A panel with its size. `tabs`: the panels that take turns here, as the border shows. */
export type PlacedPanel = {
  readonly panel: PanelDefinition
  readonly area: Area
  readonly tabs: readonly PanelDefinition[]
  /** The keys that give the panel the focus. They stand before its title. */
  readonly focusKeys?: string
  /** In the rows that the panel does not need, below its area. */
  readonly details?: readonly PlacedDetail[]
  /** Other panels in those rows. */
  readonly below?: readonly Band[]
}

/** A panel about the selected row. It scrolls, but has no selection. `measure`: the height that shows everything. */
export type Detail = {
  readonly name: string
  readonly measure: (width: number) => number
  readonly draw: (pane: DetailPane) => ReactNode
  /** A chart is left out unless all details have the rows that they need. */
  readonly isChart?: true
}

/** `offset`: the rows that are scrolled out of sight at the top. */
export type DetailPane = Area & { readonly isFocused: boolean; readonly offset: number }

export type PlacedDetail = Omit<DetailPane, 'width'> & { readonly detail: Detail; readonly hiddenRows: number }

/** Panels side by side, all of one height. Bands follow each other from top to bottom. */
export type Band = readonly PlacedPanel[]

/** Drawing, clicks and the requests to nodes use the same layout. `top`: the rows above the panels, for a summary. */
export type ScreenLayout = { readonly top: number; readonly bands: readonly Band[] }

/** `shown`: the names of the visible panels. */
export type SummaryPane = { readonly height: number; readonly shown: readonly string[] }

export type ScreenDefinition = {
  readonly name: string
  readonly command?: ScreenCommand
  /** The panels that can have the focus, in the order of Tab. */
  readonly panels: readonly [PanelDefinition, ...PanelDefinition[]]
  /** The keys for the object of the screen. They work in all panels. */
  readonly keys?: readonly KeyGroup[]
  /** The name of the panel that has the focus first. Omitted: the first one. */
  readonly firstFocus?: string
  readonly firstSorts?: View['sorts']
  /** Changes the view with which the screen opens. `view`: the saved one, or a new one. */
  readonly adjustView?: (view: View, state: State) => View
  readonly needs?: (view: View, state: State) => readonly ResourceRef[]
  /** Whether the object of the screen is in this reading. If not, a message replaces the screen. */
  readonly exists?: (screen: ScreenRef, cluster: Cluster) => boolean
  /** Omitted: the first panel fills the body. */
  readonly layout?: (state: State, body: Area) => ScreenLayout
  /** Whether the screen shows a chart at present. The first chart loads blessed. */
  readonly hasCharts?: (state: State, body: Area) => boolean
  /** Fills the `top` rows of the layout. */
  readonly Summary?: ComponentType<SummaryPane>
  /** The nodes whose engines the summary needs, whichever panels are shown. */
  readonly nodeNeeds?: (state: State) => Partial<NodeNeeds>
  /** Stand below the last panel if that is short, the most important first. */
  readonly details?: (state: State, shown: readonly string[]) => readonly Detail[]
}

/** The screen that shows one panel. */
export function screenWith<P extends PanelDefinition>(panel: P) {
  const { name, command, needs = [] } = panel
  return { name, ...(command === undefined ? {} : { command }), panels: [panel], needs: () => needs } as const
}

/** Whether the rows have visible columns. The other panels only sort by theirs. */
export const isTable = ({ columns = [] }: PanelDefinition): boolean => columns.some(({ cell }) => cell !== undefined)
