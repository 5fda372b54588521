import assert from 'node:assert/strict'
import { test } from 'node:test'
import { textWidth } from '../../../source/basics/cells.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { apiManager, apiService, apiTasks } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { largeReading, strangeReading } from '../../helpers/builders/readings.ts'
import { type App, appWith } from '../../helpers/dashboard/app.ts'
import { createFrameCheck } from '../../helpers/rendering/expect-frame.ts'
import type { FrameOptions } from '../../helpers/rendering/frame.tsx'
import { frameOf } from '../../helpers/rendering/frame.tsx'

process.env.TZ = 'UTC'

const SIZES = [
  [80, 24],
  [120, 36],
  [200, 50],
] as const

const PROMPTS: Readonly<Record<string, (app: App) => App>> = {
  'prompt-empty': app => app.press(':'),
  'prompt-candidates': app => app.press(':').type('svc service-1'),
  'prompt-cycling': app => app.press(':').type('svc service-1').press('tab', 'tab', 'tab', 'tab'),
  'prompt-caret': app => app.press(':').type('svc service-11 22').press('left', 'left', 'left'),
  'prompt-filter': app => app.press('3', '/').type('service-11 s'),
  'prompt-filter-unknown': app => app.press('3', '/').type('nod:w1'),
}

const expectAtSize = createFrameCheck({ both: ['prompt-candidates'] })

for (const [columns, rows] of SIZES) {
  for (const [name, openPrompt] of Object.entries(PROMPTS)) {
    test(`${name} at ${columns}x${rows}`, () => {
      const app = openPrompt(appWith(largeReading).happen({ kind: 'resized', columns, rows }))
      expectAtSize(name, app.state)
    })
  }
}

/** The last line of the event strip, and the key bar. */
function lastLines(state: State, options: FrameOptions = {}): readonly string[] {
  const lines = frameOf(state, options).split('\n')
  return [...lines, ...Array.from({ length: Math.max(0, state.ui.size.rows - lines.length) }, () => '')].slice(-2)
}

test('a prompt in ASCII mode has only ASCII characters', () => {
  const app = appWith(strangeReading).press(':').type('svc ')
  assert.match(frameOf(app.state, { isAscii: true }), /^[\n\x20-\x7e]*$/)
})

const appWithService = (name: string) =>
  appWith({
    ...wellReading,
    services: [apiService({ name, replicas: 3, image: 'registry:5000/team/api:1.8' })],
    tasks: apiTasks(name, ['w1', 'w2', 'm1']),
  })
    .happen({ kind: 'resized', columns: 80, rows: 24 })
    .press('3')

test('the prompt for a value shows the current value, and an error in the line above', () => {
  const app = appWithService('api').press('s')
  assert.equal(lastLines(app.state)[1]?.trimEnd(), ' Replicas of api: ▏   (now 3)   Enter next  Esc cancel')
  assert.equal(
    lastLines(app.press('x', 'enter').state)[0]?.trimEnd(),
    ' "x" is not a number of replicas: enter a whole number from 0 to 100000',
  )
  assert.equal(lastLines(app.state)[1]?.trimEnd(), ' Replicas of api: x▏   (now 3)   Enter next  Esc cancel')
})

test('the prompt for an image starts with the current image', () => {
  const app = appWithService('api').type(':image').press('enter')
  assert.equal(
    lastLines(app.state)[1]?.trimEnd(),
    ' Image of api: registry:5000/team/api:1.8▏   Enter next  Esc cancel  Ctrl+U cl…',
  )
  assert.match(frameOf(app.state, { isAscii: true }), /^[\n\x20-\x7e]*$/)
})

test('the prompt for labels shows the current labels', () => {
  const app = appWith({
    ...wellReading,
    nodes: [apiManager('m1', { isLeader: true, labels: { zone: 'a', note: '\u001b[31m two' } })],
  })
  app.press('2', 'L')
  assert.deepEqual(
    lastLines(app.state).map(line => line.trimEnd()),
    [
      ' zone=a  note="␛[31m two"  zone-  note-',
      ' Labels of m1: ▏   zone=a sets, zone- removes   Enter next  Esc cancel',
    ],
  )
})

test('a long name in a prompt is shortened to leave room for the input', () => {
  for (const name of ['x'.repeat(200), '日本語'.repeat(40), '\u001b[2J'.repeat(30)]) {
    const app = appWithService(name).press('s').type('7')
    const [, line = ''] = lastLines(app.state)
    assert.match(line, /^ ….*: 7▏/)
    assert.ok(textWidth(line) <= 80, line)
  }
})

test('a long command is cut at its start, so that the caret stays visible', () => {
  const app = appWith(wellReading).happen({ kind: 'resized', columns: 60, rows: 16 }).press(':')
  app.type(`filter ${'x'.repeat(100)}yz`)
  assert.match(lastLines(app.state)[1] ?? '', /^ :…x+yz▏$/)
})

test('candidates are shown with visible control characters, as many as fit', () => {
  const names = ['a\u001b[31mred', `long-${'x'.repeat(200)}`, '日本語', 'web']
  const app = appWith({
    ...wellReading,
    services: names.map(name => apiService({ name })),
    tasks: names.flatMap(name => apiTasks(name, ['w1'])),
  })
  app.press(':').type('svc ')
  assert.equal(lastLines(app.state)[0]?.trimEnd(), ' a␛[31mred  and 3 more')
  app.press('tab', 'tab', 'tab', 'tab')
  assert.equal(lastLines(app.state)[0]?.trimEnd(), ' web  [日本語]  and 2 more')
})
