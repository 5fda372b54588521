import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { rebindKeys } from '../../../../source/cli/configuration/rebind-keys.ts'
import { KEY_ACTIONS } from '../../../../source/dashboard/input/key-actions.ts'
import { pressKey } from '../../../../source/dashboard/input/key-press.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

/** The names in the question or the prompt that a key opens. */
function listTargets(before: State, key: string): readonly string[] {
  const { ui, swarm } = pressKey(before, key).state
  const { form } = ui.navigation.prompt ?? {}
  if (form?.kind === 'edit') return [form.service.name]
  const request = swarm.operations.question?.request
  const targets = request?.kind === 'operations' ? request.operations : ui.navigation.prompt?.valueRequest?.targets
  return targets?.map(({ name }) => name) ?? []
}

describe('on a task', () => {
  for (const [where, lines, keys] of [
    ['all tasks', [':tasks', '/service:web'], 'frseuUL'],
    ['the tasks of a node', [':node node2', '/service:web'], 'frseuU'],
    ['the page of a slot', [':task web.2'], 'frseuUL'],
    ['why', [':why web'], 'frseuUL'],
    ['the history', [':time web'], 'frseuUL'],
  ] as const) {
    test(`service keys act on its service in ${where}`, async t => {
      const program = await startDashboard(t, 'stuck-update')
      await program.pass(20_000)
      for (const line of lines) await program.enter(line)
      for (const key of keys) assert.deepEqual(listTargets(program.state(), key), ['web'], key)
    })
  }

  test('service keys act once on each service of the marked tasks', async t => {
    const program = await startDashboard(t, 'stuck-update')
    await program.press(`4${' space'.repeat(9)}`)
    assert.deepEqual(listTargets(program.state(), 'r').toSorted(), ['api', 'web'])
  })

  test('service keys do nothing if the filter hides all tasks', () => {
    const app = appWith(wellReading).press('4', '/', '~', 'enter')
    for (const key of 'rs') assert.equal(app.press(key).notice, 'Nothing is selected here')
  })

  test('Ctrl+D does not ask to remove the service', () => {
    const app = appWith(wellReading).press('4', 'ctrl+d')
    assert.equal(app.state.swarm.operations.question, null)
    assert.match(app.notice, /^Swarm can't remove one task/)
  })

  test('a key that the user gave to another action keeps that meaning', () => {
    const bindings = rebindKeys(KEY_ACTIONS, { trends: ['9', 'e'] })
    assert.equal(appWith(wellReading, { bindings }).press('4', 'e').view.screen.kind, 'trends')
  })
})
