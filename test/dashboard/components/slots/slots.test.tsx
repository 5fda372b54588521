import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Slots } from '../../../../source/dashboard/components/slots/slots.tsx'
import type { TimeLineMoment } from '../../../../source/dashboard/components/slots/time-line.ts'
import { span } from '../../../../source/dashboard/components/text/row.ts'
import { renderLines } from '../../../helpers/render-component.tsx'

type ShownSlot = { readonly label: string; readonly node: string; readonly moments?: readonly TimeLineMoment[] }

const linesOf = (rows: readonly ShownSlot[], columns = 60, isAscii = false) =>
  renderLines(
    <Slots
      rows={rows}
      idOf={({ node }) => node}
      labelOf={({ label }) => label}
      nodeOf={({ node }) => node}
      nodeNames={rows.map(({ node }) => node)}
      cellsOf={({ moments = [] }) => moments.map(moment => ({ moment, taskId: 'task', failures: 0 }))}
      statusOf={() => [span('Running')]}
    />,
    { columns, isAscii },
  )

test('numbers are aligned right, and nodes left', () => {
  const slots = [
    { label: '9', node: 'w1' },
    { label: '10', node: 'edge-2' },
  ]
  assert.deepEqual(linesOf(slots), ['   9  w1     Running', '  10  edge-2 Running'])
})

test('a slot without a number starts with its node', () => {
  assert.deepEqual(linesOf([{ label: '', node: 'w1' }]), ['  w1 Running'])
})

test('a running task is a thin line, and times without a task are blank', () => {
  const moments = ['nothing', 'unknown', 'waiting', 'starting', 'running', 'failed', 'lost', 'over'] as const
  assert.deepEqual(linesOf([{ label: '1', node: 'w1', moments }]), ['  1  w1 ▕  ·▒─x? ▏ Running'])
  assert.deepEqual(linesOf([{ label: '1', node: 'w1', moments }], 60, true), ['  1  w1 [  .+-x? ] Running'])
})

test('the name of a node takes 16 cells, or a quarter of a wider row', () => {
  const slots = [{ label: '1', node: 'worker-frankfurt1' }]
  assert.deepEqual(linesOf([{ label: '1', node: 'worker-frankfurt' }], 40), ['  1  worker-frankfurt Running'])
  assert.deepEqual(linesOf(slots, 69), ['  1  worker-f…nkfurt1 Running'])
  assert.deepEqual(linesOf(slots, 70), ['  1  worker-frankfurt1 Running'])
})
