import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Screen } from '../../../source/dashboard/frame/screen.tsx'
import { readCells } from '../../../source/dashboard/terminal/styled-cells.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { troubledReading } from '../../helpers/builders/readings.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

test('the panels of a screen fill the body, side by side and one below the other', () => {
  const { state } = appWith(wellReading)
  const linesAt = (width: number) => renderLines(<Screen body={{ width, height: 30 }} />, { state, columns: width })
  const titles = linesAt(160)
    .filter(line => /^[┌┏]/.test(line))
    .map(line => line.match(/(?<=[┌┏]. (← )?)\w+/g))
  assert.deepEqual(titles, [['Quorum', 'Problems'], ['Nodes', 'Services'], ['Slots'], ['Events']])
  assert.deepEqual(
    linesAt(100).map(({ length }) => length),
    Array(30).fill(100),
  )
})

test('stale data has one style, whatever its severity is, and the borders keep theirs', () => {
  const app = appWith(troubledReading)
  const listStyles = () => {
    const lines = renderLines(<Screen body={{ width: 100, height: 30 }} />, {
      state: app.state,
      columns: 100,
      depth: 256,
    })
    // The problems keep their colours, because they explain why the data is stale.
    const styles = lines
      .slice(lines.findIndex(line => line.includes('Nodes')))
      .map(readCells)
      .flatMap(({ text, styles }) => styles.filter((_, column) => text[column] !== ' '))
    return [...new Set(styles)]
  }
  assert.ok(listStyles().length > 3)
  app.pass(1000).fail({ kind: 'unreachable', address: 'm1', detail: '' })
  assert.deepEqual(listStyles(), ['38;5;240', '38;5;246', '1;38;5;117'])
})
