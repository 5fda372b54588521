import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import * as fc from 'fast-check'
import { textWidth } from '../../../../source/basics/cells.ts'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import { slotBarRow, taskCaptionsRow } from '../../../../source/dashboard/components/slots/slot-bar.ts'
import { drawTimeLine } from '../../../../source/dashboard/components/slots/time-line.ts'
import { createScale } from '../../../../source/dashboard/components/slots/time-scale.ts'
import { versionsOf } from '../../../../source/dashboard/screens/slots/versions.ts'
import type { ApiTask } from '../../../../source/swarm/api/task.ts'
import { TASK_STATES } from '../../../../source/swarm/rules/task-states.ts'
import { textOfRow } from '../../../../source/text/row.ts'
import { GLYPHS } from '../../../../source/text/theme/glyphs.ts'
import { apiNode, apiService, apiTask, NOW, timeAgo } from '../../../helpers/builders/api.ts'
import { clusterOf, serviceNamed } from '../../../helpers/builders/cluster.ts'
import { seeded } from '../../../helpers/properties.ts'
import { livesOf } from '../../../helpers/rendering/slot-pictures.ts'

type TaskFields = Partial<Parameters<typeof apiTask>[0]>
type Options = {
  readonly service?: Partial<Parameters<typeof apiService>[0]>
  readonly hasNodes?: boolean
  readonly nodeName?: (id: string) => string
  readonly isAscii?: boolean
  readonly cellMs?: number
}

/** Draws 30 cells of a minute each. The last one has just begun. */
function draw(tasks: readonly ApiTask[], options: Options = {}) {
  const { hasNodes = true, nodeName = id => id.replace('node-', '') } = options
  const services = [apiService({ name: 'api', image: 'api:1.9', ...options.service })]
  const observed = livesOf(tasks, { services })
  const { versionOf } = versionsOf(serviceNamed(clusterOf({ services }), 'api').service, new Map([['1', observed]]))
  const names = { versionOf, versionName: (name: string) => name, nodeName }
  const cells = drawTimeLine(observed, createScale(30, NOW, 30 * (options.cellMs ?? MINUTE_MS)), 'job')
  const glyphs = options.isAscii ? GLYPHS.ascii : GLYPHS.unicode
  const row = slotBarRow(cells, names, glyphs, hasNodes)
  const captions = (selectedId: string | null) => textOfRow(taskCaptionsRow(cells, names, selectedId, glyphs)).trimEnd()
  return { row, bar: textOfRow(row), captions }
}

const task = (id: string, fields: TaskFields = {}) =>
  apiTask({ service: 'api', slot: 1, node: 'w1', image: 'api:1.9', id, ...fields })
const withVariable = (one: ApiTask): ApiTask => ({
  ...one,
  Spec: { ...one.Spec, ContainerSpec: { ...one.Spec?.ContainerSpec, Env: ['MODE=old'] } },
})
const failed = (id: string, agoMs: number) =>
  task(id, { state: 'failed', createdAgoMs: agoMs + 5 * SECOND_MS, stateAgoMs: agoMs })

/** The task `new` replaces the task `old` without a pause, this many cells before the end. */
const replaced = (cells: number, old: TaskFields = {}, next: TaskFields = {}) => [
  task('old', { state: 'shutdown', stateAgoMs: (cells - 1) * MINUTE_MS, ...old }),
  task('new', { createdAgoMs: (cells - 1) * MINUTE_MS, ...next }),
]

describe('a bar shows', () => {
  const forced = { service: { forceUpdate: 1 } }
  const digest = (start: string) => `api:1@sha256:${start.repeat(16)}`
  const stopped = task('a', { state: 'shutdown', createdAgoMs: 20 * MINUTE_MS, stateAgoMs: 10 * MINUTE_MS })
  const table: readonly (readonly [name: string, bar: string, tasks: readonly ApiTask[], options?: Options])[] = [
    ['the version of a task', '━ 1.9 ━━━━━━━━━━━━━━━━━━━━━━━━', [task('a')]],
    ['blanks before and after a task', '         ● 1.9 ━━━━■          ', [stopped]],
    ['a new task of the same version', '━ 1.9 ━━━━●━━━━━━━━━━━━━━━━━━━', replaced(20)],
    ['an old version as a thin line', '─ 1.8 ────● 1.9 ━━━━━━━━━━━━━━', replaced(20, { image: 'api:1.8' })],
    ['a version that just fits', '─ 1.8 ──────────────────● 1.9 ', replaced(6, { image: 'api:1.8' })],
    ['no version that does not fit', '─ 1.8 ───────────────────●━━━━', replaced(5, { image: 'api:1.8' })],
    [
      'the digests of one tag',
      '─ 1@0a1b0a ────● 1@9f8e9f ━━━━',
      replaced(15, { image: digest('0a1b') }, { image: digest('9f8e') }),
      { service: { image: digest('9f8e') } },
    ],
    ['a force update', '─ 1.9 ────● forced ━━━━━━━━━━━', replaced(20, {}, { forceUpdate: 1 }), forced],
    ['the rollback of a force update', '─ 1.9 ────● rolled back ━━━━━━', replaced(20, { forceUpdate: 1 })],
    [
      'no node for a force update that moves',
      '─ 1.9 ─────────◆ forced ━━━━━━',
      replaced(15, { node: 'w2' }, { forceUpdate: 1 }),
      forced,
    ],
    [
      'a version that fails too fast for a label',
      '─ 1.8 ─────────────── 1.9: ┄✗ ',
      [task('old', { image: 'api:1.8', state: 'shutdown', stateAgoMs: 80 * SECOND_MS }), failed('new', 50 * SECOND_MS)],
    ],
    [
      'an update of other settings',
      '─ 1.9 ────● updated ━━━━━━━━━━',
      replaced(20).map((one, index) => (index === 0 ? withVariable(one) : one)),
    ],
    [
      'a failed start-first update beside the old task',
      '━ 1.9 ━━━━━━━━━━ 2.0: ✗━━━━━━━',
      [
        task('old'),
        task('new', {
          image: 'api:2.0',
          state: 'failed',
          message: 'starting',
          createdAgoMs: 7 * MINUTE_MS,
          stateAgoMs: 6.5 * MINUTE_MS,
        }),
      ],
    ],
    ['the former node of a move', '━ 1.9 on w2 ━━━◆━━━━━━━━━━━━━━', replaced(15, { node: 'w2' })],
    ['that node before the version in little room', '━ on w2 ━━◆ 1.9 ━━━━━━━━━━━━━━', replaced(20, { node: 'w2' })],
    ['that node after a line without room', '━ 1.9 ━◆ was on w2 ━━━━━━━━━━━', replaced(23, { node: 'w2' })],
    ['no node above captions', '━ 1.9 ━━━━━━━━━◆━━━━━━━━━━━━━━', replaced(15, { node: 'w2' }), { hasNodes: false }],
    ['no node of a move before the time span', '━ 1.9 ━━━━━━━━━━━━━━━━━━━━━━━━', replaced(40, { node: 'w2' })],
    [
      'the former node of a task that waits for another one',
      '━ 1.9 on w2 ━━━···············',
      replaced(15, { node: 'w2' }, { state: 'pending', node: undefined }),
    ],
    [
      'the present node in the past, if the slot has come back to it',
      '━ 1.9 on w1 ━◆ on w2 ━◆━━━━━━━',
      [
        task('a', { state: 'shutdown', stateAgoMs: 16 * MINUTE_MS }),
        ...replaced(8, { node: 'w2', createdAgoMs: 16 * MINUTE_MS }),
      ],
    ],
    [
      'no node for a move in an update',
      '─ 1.8 ─────────◆ 1.9 ━━━━━━━━━',
      replaced(15, { node: 'w2', image: 'api:1.8' }),
    ],
    [
      'a pause of two seconds',
      '━ 1.9 ━━━━┄●━━━━━━━━━━━━━━━━━━',
      replaced(20, {}, { createdAgoMs: 19 * MINUTE_MS - 2 * SECOND_MS }),
    ],
    [
      'the version of a task that has never run',
      '·· 1.9 ·······················',
      [task('a', { state: 'pending', node: undefined })],
    ],
    [
      'no name with wide characters',
      '━ 1.9 ━━━━━━━━━◆━━━━━━━━━━━━━━',
      replaced(15, { node: 'w2' }),
      { nodeName: () => '节点一号' },
    ],
    ['an update in ASCII', '- 1.8 ----* 1.9 ==============', replaced(20, { image: 'api:1.8' }), { isAscii: true }],
    [
      'a failure and a move in ASCII',
      '= 1.9 on w2 ===x>=============',
      replaced(15, { node: 'w2', state: 'failed' }),
      { isAscii: true },
    ],
  ]
  for (const [name, bar, tasks, options] of table) test(name, () => assert.equal(draw(tasks, options).bar, bar))
})

test('the time on a lost node is hatched, and has the only name of that node', () => {
  const nodes = [apiNode({ name: 'w1', state: 'down', updatedAgoMs: 4.5 * MINUTE_MS }), apiNode({ name: 'w2' })]
  const tasks = [
    task('old', { desired: 'shutdown', createdAgoMs: HOUR_MS }),
    task('new', { node: 'w2', createdAgoMs: 2 * MINUTE_MS }),
  ]
  const lives = livesOf(
    tasks.map(one => ({ ...one, UpdatedAt: timeAgo(2 * MINUTE_MS) })),
    { nodes },
  )
  const cells = drawTimeLine(lives, createScale(12, NOW, 12 * MINUTE_MS), 'job')
  const version = { name: '1.9', age: 0 }
  const names = { versionOf: () => version, versionName: String, nodeName: String }
  assert.equal(textOfRow(slotBarRow(cells, names, GLYPHS.unicode, true)), '━ 1.9 ░░░◆━━')
  assert.equal(textOfRow(slotBarRow(cells, names, GLYPHS.ascii, true)), '= 1.9 ???>==')

  const wide = drawTimeLine(lives, createScale(60, NOW, 10 * MINUTE_MS), 'job')
  const bar = textOfRow(slotBarRow(wide, { ...names, nodeName: id => id.replace('node-', '') }, GLYPHS.unicode, true))
  assert.match(bar, /^━ 1\.9 ━+░░ w1 lost ░+◆━+$/)
})

test('neighbouring versions have different colours', () => {
  const oldest = task('oldest', {
    image: 'api:1.7',
    state: 'shutdown',
    createdAgoMs: 2 * HOUR_MS,
    stateAgoMs: 20 * MINUTE_MS,
  })
  const { row } = draw([oldest, ...replaced(10, { image: 'api:1.8', createdAgoMs: 20 * MINUTE_MS })])
  assert.deepEqual(
    row.map(({ text, look }) => `${/[\d.]+/.exec(text)} ${look.role}`),
    ['1.7 older', '1.8 old', '1.9 good'],
  )
})

test('only a line of the current version without an event is calm, and its label is quiet', () => {
  const rolesOf = (tasks: readonly ApiTask[]) => [...new Set(draw(tasks).row.map(({ look }) => look.role))]
  assert.deepEqual(rolesOf([task('a')]), ['calm', 'quiet'])
  assert.deepEqual(rolesOf(replaced(40)), ['calm', 'quiet'])
  assert.deepEqual(rolesOf(replaced(20)), ['good'])
  assert.deepEqual(rolesOf([task('a', { image: 'api:1.8' })]), ['old'])
  assert.deepEqual(rolesOf([task('a', { createdAgoMs: 10 * MINUTE_MS })]), [undefined, 'good'])
})

test('the captions name a node once while the slot stays on it', () => {
  const first = task('first', { node: 'w2', state: 'failed', createdAgoMs: 2 * HOUR_MS, stateAgoMs: 20 * MINUTE_MS })
  const { captions } = draw([first, ...replaced(10, { node: 'w2', createdAgoMs: 20 * MINUTE_MS })])
  assert.equal(captions(null), '  w2                  w1')
})

test('a cell has the number of its failures, or ! from ten on', () => {
  const signOf = (length: number) =>
    draw(Array.from({ length }, (_, index) => failed(`t${index}`, 61 * SECOND_MS + index * 5 * SECOND_MS)))
      .bar.trim()
      .at(-1)
  assert.deepEqual([1, 2, 9, 10].map(signOf), ['✗', '2', '9', '!'])
})

test('the captions name the node of each task where it fits, and point to the selected task', () => {
  const { captions } = draw(replaced(5, { node: 'w2' }))
  assert.equal(captions(null), '  w2                       w1')
  assert.equal(captions('old'), '↑ w2                       w1')
  assert.equal(captions('new'), '  w2                     ↑ w1')
  assert.equal(draw(replaced(4, { node: 'w2' })).captions(null), '  w2')
  assert.equal(draw([task('a')], { nodeName: () => '节点一号' }).captions(null), '')
})

test('a bar has its full width and shows recent failures, whatever its tasks are', async () => {
  const taskFields = fc.record({
    state: fc.constantFrom(...TASK_STATES),
    desired: fc.constantFrom('ready', 'running', 'shutdown', 'remove', 'complete'),
    node: fc.constantFrom('w1', 'w2'),
    image: fc.constantFrom('api:1.8', 'api:1.9'),
    createdAgoMs: fc.integer({ min: -HOUR_MS, max: 2 * HOUR_MS }),
    stateAgoMs: fc.integer({ min: -HOUR_MS, max: 2 * HOUR_MS }),
  })
  await fc.assert(
    fc.property(fc.array(taskFields, { maxLength: 12 }), cases => {
      const { row, bar } = draw(cases.map((fields, index) => task(`t${index}`, fields)))
      assert.equal(textWidth(bar), 30)
      const visibleFailures = cases.filter(
        ({ state, createdAgoMs, stateAgoMs }) =>
          ['failed', 'rejected'].includes(state) && createdAgoMs < 29 * MINUTE_MS && stateAgoMs < 29 * MINUTE_MS,
      )
      if (visibleFailures.length > 0)
        assert.match(textOfRow(row.filter(({ look }) => look.role === 'danger')), /[✗2-9!]/)
    }),
    seeded(),
  )
})

test('on a span of a day, a slot with an update every half hour has a line, and keeps its failure', () => {
  const tasks = Array.from({ length: 20 }, (_, index) => {
    const stateAgoMs = (3.1 + index / 2) * HOUR_MS
    const state = index === 10 ? 'failed' : 'shutdown'
    return task(`t${index}`, {
      state,
      stateAgoMs,
      image: `api:0.${20 - index}`,
      createdAgoMs: stateAgoMs + 30 * MINUTE_MS - 3 * SECOND_MS,
    })
  })
  const { bar } = draw([...tasks, task('new', { createdAgoMs: 3.1 * HOUR_MS })], { cellMs: HOUR_MS })
  assert.match(bar, /✗────●━━━━$/)
})

test('a version that keeps failing is named before its failures, also while its task runs', () => {
  const old = task('old', { image: 'api:1.8', state: 'shutdown', stateAgoMs: 12.2 * MINUTE_MS })
  const running = task('new', { createdAgoMs: 9 * MINUTE_MS })
  assert.match(draw([old, failed('a', 12 * MINUTE_MS), failed('b', 10 * MINUTE_MS), running]).bar, / 1\.9: ┄✗.*●━+$/)
  assert.match(draw([old, failed('a', 12 * MINUTE_MS), running]).bar, /✗.*● 1\.9 ━+$/)
})

test('the name of a version does not cover its only failure', () => {
  assert.equal(draw([failed('a', 26.5 * MINUTE_MS)]).bar.trim(), '✗')
})
