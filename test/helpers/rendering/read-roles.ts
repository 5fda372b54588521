import assert from 'node:assert/strict'
import type { State } from '../../../source/dashboard/state/state.ts'
import { readCells } from '../../../source/dashboard/terminal/styled-cells.ts'
import { paintRow } from '../../../source/text/paint.ts'
import { span } from '../../../source/text/row.ts'
import { THEMES } from '../../../source/text/theme/themes.ts'
import { frameOf } from './frame.tsx'

const ROLE_BY_STYLE = new Map(
  Object.keys(THEMES.safe)
    .toReversed()
    .map(role => [readCells(paintRow([span('x', { role })], { theme: 'safe', depth: 256 })).styles[0], role]),
)

/** The roles of the groups of a pattern, in the first line that matches it. A selected row has the role `selected`. */
export function readRoles({ state }: { readonly state: () => State }, pattern: RegExp): readonly string[] {
  const lines = frameOf(state(), { depth: 256 }).split('\n').map(readCells)
  const line = lines.find(({ text }) => pattern.test(text))
  assert.ok(line, `No line matches ${pattern}:\n${lines.map(({ text }) => text).join('\n')}`)
  const [, ...groups] = new RegExp(pattern, 'd').exec(line.text).indices
  return groups
    .map(([column]) => line.styles[column])
    .map(style => (/48;5/.test(style) ? 'selected' : ROLE_BY_STYLE.get(style)))
}
