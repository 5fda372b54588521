import { textWidth } from '../components/text/cells.ts'
import { joinRows, type Row, span } from '../components/text/row.ts'
import { typesetterOf } from '../components/text/typesetter.ts'
import type { Glyphs } from '../components/theme/glyphs.ts'
import { QUIET, STRONG } from '../components/theme/theme.ts'
import { listCrumbs } from '../features/navigation/crumbs.ts'
import type { State } from '../state/state.ts'

/** A screen in the stack. `depth`: its index there; null for the sign that replaces hidden crumbs. */
export type Crumb = {
  readonly text: string
  readonly depth: number | null
  readonly from: number
  readonly width: number
}

/**
 * The crumbs that fit into half of the width, with their positions. Crumbs in the middle are hidden first. The first
 * screen has no crumbs.
 */
export function layoutCrumbs(state: State, width: number): readonly Crumb[] {
  const { toVisible, fitDomain, keepEnds, glyphs } = typesetterOf(state)
  const labels = listCrumbs(state).map(toVisible)
  if (labels.length < 2) return []
  const room = Math.floor(width / 2)
  const steps = labels.map((text, depth) => ({ text, depth }))
  for (let kept = steps.length; kept > 1; kept -= 1) {
    const crumbs = placeCrumbs(dropMiddle(steps, kept, glyphs.cut))
    if (endOf(crumbs) <= room) return crumbs
  }
  const last = steps.slice(-1).map(({ text, depth }) => {
    const [named = span(text)] = fitDomain([span(text)], room)
    return { text: keepEnds(named.text, room), depth }
  })
  return placeCrumbs(last)
}

export function crumbsRow(crumbs: readonly Crumb[], { step }: Glyphs): Row {
  const rows = crumbs.map(({ text }, index) => [span(text, index === crumbs.length - 1 ? STRONG : QUIET)])
  return joinRows(rows, span(` ${step} `, QUIET))
}

type Step = { readonly text: string; readonly depth: number | null }

/** The first crumb, a cut sign, and the last ones. `kept`: the number of crumbs that stay. */
function dropMiddle(steps: readonly Step[], kept: number, cutSign: string): readonly Step[] {
  if (kept === steps.length) return steps
  return [...steps.slice(0, 1), { text: cutSign, depth: null }, ...steps.slice(1 - kept)]
}

/** A sign with a blank at each side. */
const SEPARATOR_WIDTH = 3

function placeCrumbs(steps: readonly Step[]): readonly Crumb[] {
  let from = 0
  return steps.map(({ text, depth }) => {
    const width = textWidth(text)
    const crumb = { text, depth, from, width }
    from += width + SEPARATOR_WIDTH
    return crumb
  })
}

const endOf = (crumbs: readonly Crumb[]): number => {
  const last = crumbs.at(-1)
  return last === undefined ? 0 : last.from + last.width
}
