import assert from 'node:assert/strict'
import { test } from 'node:test'
import { activeKeyGroups } from '../../../../source/dashboard/features/navigation/active-keys.ts'
import type { ScreenRef } from '../../../../source/dashboard/state/screen.ts'
import { apiService, apiTasks, nodeIdOf, serviceIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'

const reading = { ...wellReading, services: [apiService({ name: 'api' })], tasks: apiTasks('api', ['w1', 'w2']) }
const W2_SCREEN: ScreenRef = { kind: 'node', ref: { kind: 'node', id: nodeIdOf('w2') } }
const API_SCREEN: ScreenRef = { kind: 'service', ref: { kind: 'service', id: serviceIdOf('api') } }

const PLACES: Readonly<Record<string, { readonly open: (app: App) => App; readonly from: ScreenRef }>> = {
  'the list of all tasks': { open: app => app.press('4', 'down'), from: { kind: 'tasks' } },
  'the tasks of a service': { open: app => app.press(':').type('svc api').press('enter', 'down'), from: API_SCREEN },
  'the slots of a service': {
    open: app => app.press(':').type('svc api').press('enter', 'shift+tab', 'down'),
    from: API_SCREEN,
  },
  'the tasks of a node': { open: app => app.press(':').type('no w2').press('enter'), from: W2_SCREEN },
  'the slots of the overview': { open: app => app.press('tab', 'down'), from: { kind: 'overview' } },
  'a slot': {
    open: app => app.press(':').type('task api.2').press('enter'),
    from: { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('api'), slot: '2' } },
  },
}

for (const [name, { open, from }] of Object.entries(PLACES)) {
  test(`H and J open the node and the service from ${name}, and Esc returns`, () => {
    for (const [key, target] of [
      ['H', W2_SCREEN],
      ['J', API_SCREEN],
    ] as const) {
      const app = open(appWith(reading))
      assert.deepEqual(app.view.screen, from)
      assert.deepEqual(app.press(key).view.screen, target)
      if (JSON.stringify(from) !== JSON.stringify(target)) assert.deepEqual(app.press('esc').view.screen, from)
    }
  })
}

test('the keys of a node come before the keys of its tasks on its screen', () => {
  const app = PLACES['the tasks of a node']?.open(appWith(reading))
  assert.deepEqual(app && activeKeyGroups(app.state), ['node', 'task', 'time', 'everywhere'])
  assert.equal(app?.press('d').state.swarm.operations.question?.question.title, 'Drain w2?')
})
