import { cutMiddle, joinRows, type Row, rowWidth, span } from '../components/text/row.ts'
import { removeNodeDomain } from '../components/text/short-names.ts'
import { visibleText } from '../components/text/visible-text.ts'
import { glyphsOf, type Looks, QUIET, STRONG } from '../components/theme/theme.ts'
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
export function layoutCrumbs(state: State, width: number, looks: Looks): readonly Crumb[] {
  const labels = listCrumbs(state).map(text => visibleText(text, looks.isAscii))
  if (labels.length < 2) return []
  const room = Math.floor(width / 2)
  const steps = labels.map((text, depth) => ({ text, depth }))
  for (let kept = steps.length; kept > 1; kept -= 1) {
    const crumbs = placeCrumbs(dropMiddle(steps, kept, looks), looks)
    if (endOf(crumbs) <= room) return crumbs
  }
  const last = steps.slice(-1).map(({ text, depth }) => {
    const [named = span(text)] = removeNodeDomain([span(text)], room, looks)
    return { text: cutMiddle(named.text, room, looks), depth }
  })
  return placeCrumbs(last, looks)
}

export function crumbsRow(crumbs: readonly Crumb[], looks: Looks): Row {
  const rows = crumbs.map(({ text }, index) => [span(text, index === crumbs.length - 1 ? STRONG : QUIET)])
  return joinRows(rows, separator(looks))
}

type Step = { readonly text: string; readonly depth: number | null }

/** The first crumb, a cut sign, and the last ones. `kept`: the number of crumbs that stay. */
function dropMiddle(steps: readonly Step[], kept: number, looks: Looks): readonly Step[] {
  if (kept === steps.length) return steps
  return [...steps.slice(0, 1), { text: glyphsOf(looks).cut, depth: null }, ...steps.slice(1 - kept)]
}

const separator = (looks: Looks) => span(` ${glyphsOf(looks).step} `, QUIET)

function placeCrumbs(steps: readonly Step[], looks: Looks): readonly Crumb[] {
  let from = 0
  return steps.map(({ text, depth }) => {
    const width = rowWidth([span(text)], looks)
    const crumb = { text, depth, from, width }
    from += width + separator(looks).text.length
    return crumb
  })
}

const endOf = (crumbs: readonly Crumb[]): number => {
  const last = crumbs.at(-1)
  return last === undefined ? 0 : last.from + last.width
}
