import { memoize } from '../../basics/memoize.ts'
import { type Area, BORDER_COLUMNS, BORDER_ROWS } from '../components/area.ts'
import { cardColumns } from '../components/card-size.ts'
import type { KeyHint } from '../components/key-hints.tsx'
import { pageStep } from '../features/navigation/page-step.ts'
import { measureBody } from '../screens/place-panels.ts'
import { withNavigation } from '../state/change-state.ts'
import { formatKey } from '../state/key-groups.ts'
import type { State } from '../state/state.ts'
import type { HelpChoice, HelpEntry, HelpLine } from './help-entry.ts'
import { listHelpLines } from './help-list.ts'
import { listMenuLines } from './help-menu.ts'
import { searchHelp } from './search.ts'

/** The open page of the help. `area`: the room for its lines. */
export type HelpPage = {
  readonly isMenu: boolean
  readonly area: Area
  readonly lines: readonly HelpLine[]
  /** `null` until the user moves, and if the selected entry is no longer offered. */
  readonly selected: { readonly line: number; readonly column: number; readonly entry: HelpEntry } | null
}

export const findHelpPage = memoize((state: State): HelpPage => {
  const { helpPage, helpSearch, helpSelection, prompt } = state.ui.navigation
  const isMenu = helpPage === 'menu' && helpSearch === '' && prompt === null
  const { width, height } = measureBody(state)
  const area = { width: (isMenu ? cardColumns(width) : width) - BORDER_COLUMNS, height: height - BORDER_ROWS }
  const lines = isMenu ? listMenuLines(state, area) : listHelpLines(state)
  return { isMenu, area, lines, selected: listPlaces(lines).find(({ entry }) => entry.id === helpSelection) ?? null }
})

/** The first cell of each entry. */
const listPlaces = (lines: readonly HelpLine[]): readonly NonNullable<HelpPage['selected']>[] =>
  lines.flatMap((line, index) =>
    'cells' in line
      ? line.cells.flatMap(({ entry, keys }, column) => (keys.trim() === '' ? [] : { line: index, column, entry }))
      : [],
  )

/** Moves the selection. `null` if the key does not move. */
export function moveInHelp(state: State, key: string): State | null {
  const { area, lines, selected } = findHelpPage(state)
  const places = listPlaces(lines)
  // The last line of a page stays visible.
  const [down, right] = [pageStep(key, Math.max(1, area.height - 1)), SIDEWAYS.get(key)]
  if (down === null && right === undefined) return null
  const isToEnd = down !== null && Math.abs(down) === Number.POSITIVE_INFINITY
  const next = isToEnd
    ? places.at(down > 0 ? -1 : 0)
    : selected === null && Math.abs(down ?? 1) === 1
      ? places[0]
      : findNeighbour(places, selected ?? { line: 0, column: 0 }, down ?? 0, right ?? 0)
  return next === undefined ? state : withNavigation(state, { helpSelection: next.entry.id })
}

const SIDEWAYS: ReadonlyMap<string, number> = new Map([
  ['left', -1],
  ['right', 1],
])

type Position = { readonly line: number; readonly column: number }

/** The place in that direction that is nearest to the target. */
function findNeighbour<T extends Position>(
  places: readonly T[],
  from: Position,
  down: number,
  right: number,
): T | undefined {
  const distanceOf = ({ line, column }: T) =>
    Math.abs(line - from.line - down) + Math.abs(column - from.column - right) / 10
  return places
    .filter(({ line, column }) =>
      down === 0 ? column === from.column + right : Math.sign(line - from.line) === Math.sign(down),
    )
    .toSorted((one, other) => distanceOf(one) - distanceOf(other))[0]
}

/**
 * The entry of the menu with this key. The list only describes keys. Keys that scroll, such as `g` and Space, belong to
 * their entries while there is nothing to scroll. The arrows always move.
 */
export function findMenuChoice(state: State, key: string): HelpChoice | null {
  const { isMenu, lines, area } = findHelpPage(state)
  const isMoving = SIDEWAYS.has(key) || (pageStep(key, 1) !== null && lines.length > area.height)
  const place = listPlaces(isMenu && !isMoving ? lines : []).find(({ entry }) => entry.keys.includes(formatKey(key)))
  return place !== undefined && 'key' in place.entry.choice ? place.entry.choice : null
}

/** Between the menu and the complete list. */
export const switchHelpPage = (state: State): State =>
  withNavigation(searchHelp(state, ''), { helpPage: findHelpPage(state).isMenu ? 'list' : 'menu' })

/** For the key bar. */
export function listHelpKeys(state: State): readonly KeyHint[] {
  const { isMenu, selected, lines } = findHelpPage(state)
  const move: readonly KeyHint[] = lines.length === 0 ? [] : [[isMenu ? '↑↓←→' : '↑↓', 'choose']]
  return [...(selected === null ? move : [['Enter', 'run'] as const]), ['Tab', isMenu ? 'all keys' : 'menu']]
}
