import assert from 'node:assert/strict'
import { test } from 'node:test'
import { renderToString } from 'ink'
import stringWidth from 'string-width'
import { Dashboard } from '../../source/dashboard/app.tsx'
import { loadCharts } from '../../source/dashboard/components/chart/load-charts.ts'
import { withUi } from '../../source/dashboard/state/change-state.ts'
import { removeFillers } from '../../source/text/ambiguous-width.ts'
import { everyPlace } from '../helpers/dashboard/every-screen.ts'
import { stateWithText } from '../helpers/texts/state-with-text.ts'

await loadCharts()

const terminal = { depth: 1, charset: 'wide' }

for (const [columns, rows] of [
  [80, 24],
  [120, 36],
]) {
  test(`where ambiguous characters are wide, each screen keeps its right border at ${columns}x${rows}`, () => {
    for (const view of everyPlace()) {
      const state = withUi(stateWithText('서울 café ① Привет ─●', { columns, rows, view }), { terminal })
      const lines = removeFillers(renderToString(<Dashboard state={state} />, { columns })).split('\n')
      assert.equal(lines.length, rows)
      for (const line of lines) {
        const width = stringWidth(line, { ambiguousIsNarrow: false })
        const hasBorder = /^[|+]/.test(line)
        assert.ok(hasBorder ? width === columns : width <= columns, `${view.screen.kind}, ${width} cells: ${line}`)
      }
    }
  })
}
