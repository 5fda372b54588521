import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Line } from '../../../source/dashboard/components/line.tsx'
import { Panel, useFooter } from '../../../source/dashboard/components/panel.tsx'
import { span } from '../../../source/text/row.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

test('the footer is below the border and counts towards the height', () => {
  const lines = renderLines(
    <Panel width={16} height={5} title="Tasks" footer={[[span('api.3: failed')], [span('exit code 137')]]}>
      <Line>api.3</Line>
      <Line>api.4</Line>
    </Panel>,
  )
  assert.deepEqual(lines, [
    '┌─ Tasks ──────┐',
    '│ api.3        │',
    '└──────────────┘',
    ' api.3: failed',
    ' exit code 137',
  ])
})

function PanelWithError({ maxRows }: { readonly maxRows?: number }) {
  return <Panel width={18} title="Tasks" footer={useFooter([{ text: 'no suitable node' }], maxRows)} />
}

test('a footer wraps between its margins, up to a number of rows', () => {
  const footerOf = (columns: number, maxRows?: number) =>
    renderLines(<PanelWithError maxRows={maxRows} />, { columns }).slice(2)
  assert.deepEqual(footerOf(18), [' no suitable node'])
  assert.deepEqual(footerOf(17), [' no suitable', ' node'])
  assert.deepEqual(footerOf(17, 1), [' no suitable'])
})

const borderOf = (width: number, note = 'on m1 only') =>
  renderLines(<Panel width={width} title="Volumes" note={note} position="1-2 of 9" />)[0]

test('the position follows the note if both fit, and is left out first', () => {
  assert.equal(borderOf(36), '┌─ Volumes ─ on m1 only  1-2 of 9 ─┐')
  assert.equal(borderOf(35), '┌─ Volumes ────────── on m1 only ─┐')
})

test('the position replaces a note that does not fit', () => {
  assert.equal(borderOf(26), '┌─ Volumes ─ on m1 only ─┐')
  assert.equal(borderOf(25), '┌─ Volumes ── 1-2 of 9 ─┐')
})

test('a position without a note is shown if it fits', () => {
  assert.equal(borderOf(24, ''), '┌─ Volumes ─ 1-2 of 9 ─┐')
  assert.equal(borderOf(23, ''), '┌─ Volumes ───────────┐')
})
