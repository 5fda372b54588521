import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiService, apiTasks } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { renderScreen, stateOn, upperBorders } from '../../../helpers/rendering/render-screen.tsx'

const labels = { 'com.docker.stack.namespace': 'shop' }

/** `shop_api` wants two tasks and has one on each of `apiNodes`. */
function stack(id: string, apiNodes: readonly string[] = ['w1', 'w2']) {
  const services = [
    apiService({ name: 'shop_api', replicas: 2, labels }),
    apiService({ name: 'shop_db', labels }),
    apiService({ name: 'registry' }),
  ]
  const tasks = [...apiTasks('shop_api', apiNodes), ...apiTasks('shop_db', ['w1']), ...apiTasks('registry', ['m1'])]
  return stateOn({ kind: 'stack', ref: { kind: 'stack', id } }, { reading: { ...wellReading, services, tasks } })
}

test('the summary has the counts, the services below their target and the images', () => {
  assert.deepEqual(renderScreen(stack('shop', ['w1']), 16).slice(0, 4), [
    '┌─ Stack shop ─┐',
    '│ 2 services · 2 of 3 running · 2 tasks │',
    '│ below target: shop_api 1/2 │',
    '│ images shop_api:1, shop_db:1 │',
  ])
  assert.equal(renderScreen(stack('shop'), 16)[2], '│ nothing below target │')
})

test('the panels count only the services and tasks of the stack', () => {
  assert.deepEqual(upperBorders(renderScreen(stack('shop'), 19)).slice(1), [
    '┏━ Services 2 ━┓',
    '┌─ [Tasks 3] Networks 0 ─┐',
  ])
})

test('services without a stack have a page of their own', () => {
  assert.deepEqual(renderScreen(stack(''), 8).slice(0, 2), [
    '┌─ Services without a stack ─┐',
    '│ 1 service · 1 of 1 running · 1 task │',
  ])
})

test('a stack without services is reported as not found', () => {
  assert.equal(renderScreen(stack('mon'), 3)[0], '┌─ This stack was not found ─┐')
})
