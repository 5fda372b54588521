import { joinRows, type Row, type Span, span } from '../../../text/row.ts'
import { dropDomain } from '../../../text/short-names.ts'
import { DANGER, GOOD, PLAIN, QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import type { Area } from '../../components/area.ts'
import {
  isQuorumOutdated,
  type KnownManager,
  listKnownManagers,
  type ManagerCondition,
  mayVote,
} from '../../state/manager-states.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'

/**
 * Names all managers: `★ m1 leader ─ ● m2 · ✗ m3 unreachable`. If they do not fit, the names get shorter, and then only
 * the leader keeps its word. `null` if that is not enough.
 */
export function fitManagerChain(state: State, { width, height }: Area): readonly Row[] | null {
  const { shorten, measure, domain } = typesetterOf(state)
  const names = listKnownManagers(state).map(({ name }) => name)
  const longest = Math.min(width, Math.max(0, ...names.map(name => measure(dropDomain(name, domain)))))
  for (const [hasWords, minWidth] of [
    [true, READABLE_NAME_WIDTH],
    [false, MIN_NAME_WIDTH],
  ] as const) {
    for (let nameWidth = longest; nameWidth >= Math.min(longest, minWidth); nameWidth--) {
      const rows = drawManagerChain(state, { width, hasWords, nameOf: shorten(names, nameWidth) })
      if (rows.length <= height && rows.every(row => measure(row) <= width)) return rows
    }
  }
  return null
}

const READABLE_NAME_WIDTH = 11
const MIN_NAME_WIDTH = 6

type ChainOptions = { readonly width?: number; readonly hasWords: boolean; readonly nameOf?: (name: string) => string }

/** Without a width, the chain has one row. */
export function drawManagerChain(state: State, options: ChainOptions): readonly Row[] {
  const { measure, glyphs, domain } = typesetterOf(state)
  const { width = Number.POSITIVE_INFINITY, hasWords, nameOf = name => dropDomain(name, domain) } = options
  const managers = listKnownManagers(state)
  const rows: Span[][] = []
  for (const [index, manager] of managers.entries()) {
    const word = hasWords || manager.isLeader ? describeManager(state, manager) : []
    const name = span(` ${nameOf(manager.name)}`, manager.isLeader ? STRONG : PLAIN)
    const item = [drawManagerSign(state, manager), name, ...word]
    const isLinked = manager.condition === 'voting' && managers[index - 1]?.condition === 'voting'
    const link = isLinked ? span(` ${glyphs.line} `, GOOD) : span(` ${glyphs.dotted} `, QUIET)
    const last = rows.at(-1)
    if (last !== undefined && measure([...last, link, ...item]) <= width) last.push(link, ...item)
    else rows.push(item)
  }
  return rows
}

/** `★●✗` */
export const drawManagerSigns = (state: State): Row =>
  listKnownManagers(state).map(manager => drawManagerSign(state, manager))

export function drawManagerSign(state: State, manager: KnownManager): Span {
  const { star, dot, circle, cross } = typesetterOf(state).glyphs
  if (manager.condition === 'voting') return span(manager.isLeader ? star : dot, GOOD)
  return mayVote(manager) ? span(circle, QUIET) : span(cross, DANGER)
}

/** `m1 leader, m4 unreachable` */
export function nameNotableManagers(state: State): Row {
  const rows = listKnownManagers(state)
    .toSorted((one, other) => Number(other.isLeader) - Number(one.isLeader))
    .map(manager => [span(dropDomain(manager.name, typesetterOf(state).domain)), ...describeManager(state, manager)])
  return joinRows(
    rows.filter(({ length }) => length > 1),
    span(', ', QUIET),
  )
}

/** The word after the name. Empty if the sign says enough. */
function describeManager(state: State, manager: KnownManager): Row {
  const { isLeader, isDown, condition } = manager
  if (isLeader) return [isQuorumOutdated(state) ? span(' was leader', QUIET) : span(' leader', GOOD)]
  if (condition === 'voting' && isDown) return [span(' node Down', WARNING)]
  return mayVote(manager) ? [] : [span(` ${CONDITION_WORDS[condition] ?? condition}`, DANGER)]
}

const CONDITION_WORDS: Readonly<Partial<Record<ManagerCondition, string>>> = { 'old-entry': 'no vote', cut: 'cut off' }
