import assert from 'node:assert/strict'
import { test } from 'node:test'
import { startDashboard } from '../../helpers/start-dashboard.ts'

test('M says how to run a command, also on all nodes', async t => {
  const { press, screen } = await startDashboard(t, 'real-stacks', { columns: 80, rows: 24 })
  await press('M')
  assert.match(screen(), /run a command on one or all nodes.*:maintenance all --reboot -- @upgrade/)
})
