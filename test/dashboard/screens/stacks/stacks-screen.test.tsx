import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiService, apiTasks } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'

/** `shop_api` wants two tasks and has one on each of these nodes. */
function stacksWith(apiNodes: readonly string[]) {
  const services = [
    apiService({ name: 'mon_grafana', labels: { 'com.docker.stack.namespace': 'mon' } }),
    apiService({ name: 'shop_api', replicas: 2, labels: { 'com.docker.stack.namespace': 'shop' } }),
  ]
  const tasks = [...apiTasks('mon_grafana', ['w2']), ...apiTasks('shop_api', apiNodes)]
  return stateOn({ kind: 'stacks' }, { reading: { ...wellReading, services, tasks } })
}

test('the border counts the stacks that are below their target', () => {
  const lines = renderScreen(stacksWith(['w1']), 5)
  assert.equal(lines[0], '┏━ Stacks 2 ━ ▲ 1 below target ━┓')
  assert.deepEqual(lines.slice(2, 4), ['┃ › mon 1 1/1 1 … ┃', '┃ shop 1 ▲ 1/2 1 … api 1/2 ┃'])
  assert.equal(renderScreen(stacksWith(['w1', 'w2']), 5)[0], '┏━ Stacks 2 ━┓')
})

test('the position follows the count', () => {
  assert.equal(renderScreen(stacksWith(['w1']), 4)[0], '┏━ Stacks 2 ━ ▲ 1 below target 1-1 of 2 ━┓')
})

test('an empty list names the command that creates a stack', () => {
  const lines = renderScreen(stateOn({ kind: 'stacks' }, { reading: {} }), 4)
  assert.equal(lines[2], '┃ No stacks yet: docker stack deploy makes one ┃')
})
