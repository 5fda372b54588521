import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { rowIds } from '../../../source/dashboard/screens/registry.ts'
import { apiService, apiTasks, nodeIdOf, serviceIdOf } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'

const labels = { 'com.docker.stack.namespace': 'shop' }
const services = [
  apiService({ name: 'alone' }),
  apiService({ name: 'shop_api', labels, constraints: ['node.hostname==w1'] }),
  apiService({ name: 'shop_web', labels }),
]
const reading = { ...wellReading, services, tasks: services.flatMap(({ Spec }) => apiTasks(Spec?.Name ?? '', ['w1'])) }

describe('navigation between pages', () => {
  test('Enter opens the services of a stack and then one of them, and Esc goes back', () => {
    const app = appWith(reading).press('5', 'enter')
    assert.deepEqual(app.view.screen, { kind: 'stack', ref: { kind: 'stack', id: 'shop' } })
    assert.deepEqual(rowIds(app.state, 'services'), [serviceIdOf('shop_api'), serviceIdOf('shop_web')])
    app.press('down', 'enter')
    assert.deepEqual(app.view.screen, { kind: 'service', ref: { kind: 'service', id: serviceIdOf('shop_web') } })
    app.press('esc')
    assert.deepEqual(app.view.screen, { kind: 'stack', ref: { kind: 'stack', id: 'shop' } })
    assert.deepEqual(app.press('esc').view.screen, { kind: 'stacks' })
  })

  test('Tab goes through the panels of a service, which keeps its focus and selection after Esc', () => {
    const app = appWith(reading).press('3', 'enter')
    const panels = Array.from({ length: 5 }, () => app.press('tab').view.focus)
    assert.deepEqual(panels, ['progress', 'service-facts', 'spec-diff', 'slots', 'tasks'])
    app.press('tab', 'tab', 'down', 'down', 'esc', 'enter')
    assert.equal(app.view.focus, 'service-facts')
    assert.equal(app.view.selection['service-facts'], 'created')
  })

  test('the panels of a service request only the networks', () => {
    const app = appWith(reading).press('3', 'enter')
    const fetched = () => app.effects.flatMap(effect => (effect.kind === 'fetch' ? [effect.ref.kind] : []))
    app.pass(100)
    assert.deepEqual(fetched(), ['networks'])
    app.press('tab', 'tab', 'tab').pass(100)
    assert.deepEqual(fetched(), ['networks'])
  })

  test('Enter opens a service that is listed on the page of its node', () => {
    const app = appWith(reading).press('2', 'down', 'down', 'down', 'enter', 'tab')
    assert.deepEqual(app.view.screen, { kind: 'node', ref: { kind: 'node', id: nodeIdOf('w1') } })
    const ids = rowIds(app.state, 'node-facts')
    const pinned = ids.findIndex(id => id.startsWith(`pinned here ${serviceIdOf('shop_api')}`))
    assert.ok(pinned > 0)
    app.press(...Array.from({ length: pinned }, () => 'down'), 'enter')
    assert.deepEqual(app.view.screen, { kind: 'service', ref: { kind: 'service', id: serviceIdOf('shop_api') } })
  })
})
