import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import type { View } from '../../../source/dashboard/state/screen.ts'
import { apiManager, apiNode, apiService, apiTask, nodeIdOf, serviceIdOf } from '../../helpers/builders/api.ts'
import { REPORTED_SWARMS } from '../../helpers/builders/reported-swarms.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'

const { reading } = REPORTED_SWARMS['global-on-absent-nodes']

const linesOf = (view: Partial<View>, word: string) =>
  frameOf(stateOf({ reading, view }))
    .split('\n')
    .filter(line => line.includes(word))
    .map(line => line.replace(/\s+/g, ' '))

test('the bar and the text of a slot both show that its node is absent', () => {
  const screen = { kind: 'service', ref: { kind: 'service', id: serviceIdOf('agent') } } as const
  const slots = linesOf({ screen, focus: 'slots' }, '┃').filter(line => /[━░]/.test(line))
  const expected = [
    /━ 1 ━+ m1 Running 3 h/,
    /░░ w1 lost ░+ w1 Node w1 is down \(60 min\)/,
    /━ 1 ━+░░ w2 lost ░+ w2 Node w2 does not report \(5 min\)/,
    /━ 1 ━+░░ w3 lost ░+ w3 Node w3 is disconnected \(5 min\)/,
    /░░ node-r lost ░+ no… Node node-removed was removed/,
  ]
  assert.equal(slots.length, expected.length)
  for (const [index, pattern] of expected.entries()) assert.match(slots[index] ?? '', pattern)
})

test('the history shows the last known state of a task on an absent node', () => {
  const view: Partial<View> = {
    screen: { kind: 'lanes', ref: { kind: 'service', id: serviceIdOf('agent') } },
    focus: 'lanes',
  }
  const lines = linesOf({ ...view, selection: { lanes: nodeIdOf('w1') } }, 'last known state')
  assert.match(lines.join(), /Node w1 is down \(60 min\) · last known state: running/)
})

test('a node that does not report to a new leader counts as absent after minutes, but not after seconds', () => {
  const message = 'Node moved to "unknown" state due to leadership change in cluster'
  const frameAfter = (updatedAgoMs: number) =>
    frameOf(
      stateOf({
        reading: {
          nodes: [
            apiManager('m1', { isLeader: true }),
            apiNode({ name: 'w1', state: 'unknown', message, updatedAgoMs }),
          ],
          services: [apiService({ name: 'web' })],
          tasks: [apiTask({ service: 'web', slot: 1, node: 'w1', createdAgoMs: 3 * HOUR_MS })],
        },
        view: { screen: { kind: 'tasks' }, focus: 'tasks' },
      }),
    )
  assert.match(frameAfter(5 * SECOND_MS), /Running 3 h/)
  assert.match(frameAfter(5 * MINUTE_MS), /Node unknown/)
})

test('the list of tasks shows the state of an absent node instead of "running"', () => {
  const states = linesOf({ screen: { kind: 'tasks' }, focus: 'tasks' }, 'agent.').map(
    line => /Running \d h|Node \w+/.exec(line)?.[0],
  )
  assert.deepEqual(states.slice(0, 5).toSorted(), [
    'Node disconnected',
    'Node down',
    'Node removed',
    'Node unknown',
    'Running 3 h',
  ])
})
