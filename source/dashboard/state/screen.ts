import type { RebalanceChoice } from '../../operations/rebalance/suggest-rebalance.ts'
import type { LogSource, ObjectKind, Ref, RefKind } from '../../swarm/api/references.ts'
import { type Filter, NO_FILTER } from './filter.ts'

/** A screen and the object that it shows. */
export type ScreenRef =
  /** A list, or another screen without a single object. `kind`: the name of the screen in screens/registry.ts. */
  | { readonly kind: string; readonly ref?: undefined }
  | { readonly kind: 'node'; readonly ref: Ref<'node'> }
  | { readonly kind: 'service'; readonly ref: Ref<'service'> }
  | { readonly kind: 'stack'; readonly ref: Ref<'stack'> }
  /** One slot: why it is in its state, and all tasks that were ever observed in it. */
  | { readonly kind: 'slot'; readonly ref: Ref<'slot'> }
  /** The slots of a service over time. */
  | { readonly kind: 'lanes'; readonly ref: Ref<'service'> }
  | { readonly kind: 'logs'; readonly ref: LogSubject }
  | { readonly kind: 'inspect'; readonly ref: Ref<ObjectKind> }
  /** Any other page about an object. The end of its name keeps the types of the screens above exact. */
  | { readonly kind: `${string}-details`; readonly ref: Ref<ObjectKind> }

/** The source of a log. `several`: marked rows, or the tasks of a node. */
export type LogSubject =
  | Ref<'service' | 'task' | 'stack'>
  | { readonly kind: 'several'; readonly name: string; readonly refs: readonly LogSource[] }

/** A screen with its selection, filter, order and marks. It is stored when the user leaves the screen. */
export type View = {
  readonly screen: ScreenRef
  /** The name of a panel. */
  readonly focus: string
  /** The detail below that panel which the arrows scroll. All other keys still act on the panel. */
  readonly detailFocus?: { readonly name: string; readonly offset: number } | undefined
  /** Identities, never row numbers: the ID of a node, the key of a slot, the number of a journal entry. */
  readonly selection: Readonly<Partial<Record<string, string>>>
  /**
   * The selected part of the selected row, for rows with parts. In a lane, the ID of a task. In the matrix, the node of
   * the first visible column.
   */
  readonly selectedParts: Readonly<Partial<Record<string, string>>>
  /** A secret or config that the user has created. It is selected as soon as its list has it. */
  readonly createdName?: string | undefined
  readonly filter: Filter
  readonly sorts: Readonly<Partial<Record<string, Sort>>>
  /** For logs. Omitted until the user changes an option. */
  readonly logOptions?: LogOptions
  /** Rows marked with Space, by identity, in the order of marking. */
  readonly marks: Readonly<Partial<Record<string, readonly string[]>>>
  /** The user's changes to the suggested rebalance. Omitted if there are none. */
  readonly rebalanceChoice?: RebalanceChoice
  /** The user has asked the doctor to read the nodes. */
  readonly mayLogIn?: boolean
  /** The view is not on the screen, because the user looks at the past. */
  readonly isHidden?: true
  /** For inspected objects. Omitted until the user changes an option. */
  readonly documentOptions?: DocumentOptions
}

/** `since`: the `choice` of the key intent `log-since`. `search`: `''` if there is none. */
export type LogOptions = {
  readonly since: number
  readonly isWrapped: boolean
  readonly showsTimes: boolean
  readonly isFullScreen: boolean
  readonly search: string
  readonly showsOnlyHits: boolean
}

/** `column`: the name of a column of the panel. */
export type Sort = { readonly column: string; readonly isDescending: boolean }

/** The screen of an object. Objects without a screen of their own are inspected. */
export function screenOf(ref: Ref<Exclude<RefKind, 'context'>>): ScreenRef {
  switch (ref.kind) {
    case 'node':
      return { kind: 'node', ref }
    case 'service':
      return { kind: 'service', ref }
    case 'stack':
      return { kind: 'stack', ref }
    case 'slot':
      return { kind: 'slot', ref }
    case 'swarm':
      return { kind: 'swarm' }
    default:
      return { kind: 'inspect', ref }
  }
}

/** The service that a screen is about: its page, its history and its slots. */
export function serviceIdOfScreen(screen: ScreenRef): string | null {
  if (screen.kind === 'slot') return screen.ref?.serviceId ?? null
  return screen.kind === 'service' || screen.kind === 'lanes' ? (screen.ref?.id ?? null) : null
}

/** The key of a screen's stored view. Equal screens have equal keys. */
export const screenKey = (screen: ScreenRef): string => JSON.stringify(screen)

export const isSameScreen = (one: ScreenRef, other: ScreenRef): boolean => screenKey(one) === screenKey(other)

/** How an inspected object is shown. */
export type DocumentOptions = {
  readonly format: DocumentFormat
  /** The paths of the folded parts. The list stays the same object while nothing is folded or unfolded. */
  readonly foldedPaths: readonly string[]
  /** `''` if there is none. */
  readonly search: string
  /** How many cells at the left of each line are scrolled out of sight. */
  readonly hiddenColumns: number
}

export type DocumentFormat = 'yaml' | 'json'

/** The screen as on its first visit. `focus`: the panel that has the focus first. */
export const createView = (screen: ScreenRef, focus: string): View => ({
  screen,
  focus,
  selection: {},
  selectedParts: {},
  filter: NO_FILTER,
  sorts: {},
  marks: {},
})

export const OVERVIEW: View = createView({ kind: 'overview' }, 'services')

/** `State`, which depends on this file. */
type StateWithViews = { readonly ui: { readonly navigation: { readonly stack: readonly View[] } } }

export function currentView({ ui: { navigation } }: StateWithViews): View {
  const view = navigation.stack.at(-1)
  if (view === undefined) throw new Error('The stack of views is never empty')
  return view
}

/** The screens that the header always lists. */
export const TAB_SCREENS = ['overview', 'nodes', 'services', 'tasks', 'stacks', 'swarm', 'events', 'matrix', 'trends']
