import assert from 'node:assert/strict'
import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import headless from '@xterm/headless'
import { withNavigation, withSwarm, withUi } from '../../source/dashboard/state/change-state.ts'
import type { State } from '../../source/dashboard/state/state.ts'
import { createHeadlessScreen } from '../../source/demo/cast/headless-screen.ts'
import { openCast } from '../../source/demo/cast-recorder.ts'
import { wellReading } from '../helpers/builders/cluster.ts'
import { stateOf } from '../helpers/builders/state.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { renderOrFail } from '../helpers/render-in-memory.ts'
import { frameOf } from '../helpers/rendering/frame.tsx'
import { readingWithText } from '../helpers/texts/state-with-text.ts'

async function record(t: TestContext, initialState: State, file = join(temporaryFolder(t), 'a.cast')) {
  const stopMessages: string[] = []
  const opened = await openCast({ file, initialState, onStop: text => stopMessages.push(text) })
  assert.ok(opened.ok, opened.ok ? '' : opened.text)
  const read = () => {
    const lines = readFileSync(file, 'utf8').split('\n').slice(0, -1)
    const [header, ...events] = lines.map(line => JSON.parse(line))
    return { header, events: events as readonly (readonly [number, string, string])[] }
  }
  return { ...opened.recorder, file, stopMessages, read }
}

/** The recorder draws its frame shortly after the terminal shows one. */
const waitUntil = async (isDone: () => boolean): Promise<void> => {
  while (!isDone()) await new Promise(setImmediate)
}

test('a terminal that plays the cast shows the same screen', async t => {
  const first = stateOf()
  const cast = await record(t, first)
  await waitUntil(() => cast.read().events.length === 1)
  const next = { ...first, now: first.now + 5000 }
  cast.recordFrame(next)
  await cast.close()
  const { header, events } = cast.read()
  assert.deepEqual([header.version, header.width, header.height], [2, 120, 36])
  assert.equal(Math.abs(header.timestamp - Date.now() / 1000) < 600, true)
  const screen = createHeadlessScreen(120, 36)
  for (const [, , data] of events.slice(0, -1)) await screen.write(data)
  assert.equal(
    screen.text(),
    frameOf(next)
      .replace(/\u001b\[[\d;]*m/g, '')
      .split('\n')
      .map(line => line.trimEnd())
      .join('\n')
      .trimEnd(),
  )
  assert.ok(events.length === 3 && (events[1]?.[2].length ?? 0) < (events[0]?.[2].length ?? 0) / 2)
})

test('a name with emoji does not shift the columns in any terminal', async t => {
  const cast = await record(t, stateOf({ columns: 80, rows: 24, reading: readingWithText('🐳🐳') }))
  await cast.close()
  const terminal = new headless.Terminal({ cols: 80, rows: 24, allowProposedApi: true })
  const output = cast.read().events.map(([, , data]) => data)
  await new Promise<void>(resolve => terminal.write(output.join(''), resolve))
  const cells = Array.from({ length: 24 }, (_, row) =>
    [0, 79].map(column => terminal.buffer.active.getLine(row)?.getCell(column)?.getChars()),
  )
  const inPanels = cells.filter(([first]) => first === '┃' || first === '│')
  assert.ok(inPanels.length > 3)
  for (const [, last] of inPanels) assert.match(last ?? '', /^[┃│]$/)
})

test('frames in quick succession are skipped, except for the last one', async t => {
  const first = stateOf()
  const cast = await record(t, first)
  for (let second = 1; second < 50; second += 1) cast.recordFrame({ ...first, now: first.now + second * 1000 })
  await cast.close()
  assert.equal(cast.read().events.length, 2)
  assert.match(cast.read().events[0]?.[2] ?? '', /49 s/)
})

test('the end of the cast shows the cursor again, below the last frame', async t => {
  const cast = await record(t, stateOf({ columns: 80, rows: 24 }))
  await cast.close()
  assert.deepEqual(cast.read().events.at(-1)?.slice(1), ['o', '\u001b[0m\u001b[24;1H\r\n\u001b[?25h'])
})

test('a new terminal size is recorded, followed by a complete frame', async t => {
  const first = stateOf()
  const cast = await record(t, first)
  await waitUntil(() => cast.read().events.length === 1)
  cast.recordFrame(withUi(first, { size: { columns: 80, rows: 24 } }))
  await cast.close()
  const [, resized, drawn] = cast.read().events
  assert.deepEqual(resized?.slice(1), ['r', '80x24'])
  assert.match(drawn?.[2] ?? '', /^\u001b\[H\u001b\[2J/)
})

test('events of the swarm are recorded as markers', async t => {
  const first = stateOf()
  const cast = await record(t, first)
  await waitUntil(() => cast.read().events.length === 1)
  const happened = { at: first.now, number: 1, kind: 'quorum-lost' } as const
  cast.recordFrame(withSwarm(first, { journal: [happened] }))
  await cast.close()
  assert.deepEqual(
    cast.read().events.map(([, kind, data]) => (kind === 'm' ? data : kind)),
    ['o', 'quorum lost', 'o', 'o'],
  )
})

test('only the owner can read the file, and an existing file is not overwritten', async t => {
  const cast = await record(t, stateOf({ reading: wellReading }))
  await cast.close()
  assert.equal(statSync(cast.file).mode & 0o777, 0o600)
  const before = readFileSync(cast.file, 'utf8')
  const again = await openCast({ file: cast.file, initialState: stateOf(), onStop: () => {} })
  assert.deepEqual(again, {
    ok: false,
    text: `${cast.file} already exists: choose another file for --cast`,
  })
  assert.equal(readFileSync(cast.file, 'utf8'), before)
})

test('a file that cannot be created is an error', async t => {
  const folder = temporaryFolder(t)
  const file = join(folder, 'none', 'a.cast')
  const opened = await openCast({ file, initialState: stateOf(), onStop: () => {} })
  assert.deepEqual(opened, { ok: false, text: `Can't write ${file}: no such folder` })
  writeFileSync(join(folder, 'plain'), '')
  const below = await openCast({
    file: join(folder, 'plain', 'a'),
    initialState: stateOf(),
    onStop: () => {},
  })
  assert.equal(below.ok, false)
})

test('a key after the last frame is not written before that frame', async t => {
  const state = stateOf()
  const cast = await record(t, state)
  const recordedAt = performance.now()
  t.mock.method(performance, 'now', () => recordedAt + 10_000)
  cast.recordEvent(state, { kind: 'key-pressed', key: 'd' })
  await cast.close()
  const times = cast.read().events.map(([seconds]) => seconds)
  assert.deepEqual(
    times,
    times.toSorted((one, other) => one - other),
  )
})

test('keys are recorded before their frame, but not text in a field, pasted text or text for a shell that opens', async t => {
  const plain = stateOf()
  const typing = withNavigation(plain, { prompt: { kind: 'command', text: '' } })
  const cast = await record(t, plain)
  const presses = [
    [':', typing],
    ['p', typing],
    ['space', typing],
    ['backspace', typing],
    ['enter', plain],
    ['x', plain, true],
    ['d', withUi(plain, { nodeCall: {} })],
    ['s', plain],
  ]
  for (const [key, after, isBatched] of presses) cast.recordEvent(after, { kind: 'key-pressed', key, isBatched })
  cast.recordFrame(plain)
  await cast.close()
  const { events } = cast.read()
  assert.deepEqual(
    events.map(([, code, data]) => (code === 'k' ? data : code)),
    [':', 'enter', 'd', 'o', 'o'],
  )
})

const CONNECTING = stateOf({ reading: null, link: { kind: 'connecting', since: 0 } })
const FAILED = stateOf({
  reading: null,
  link: { kind: 'failed', since: 0, retryAt: 0, problem: { kind: 'not-a-swarm' } },
})
const STARTS: readonly (readonly [what: string, state: State, isRecorded: boolean])[] = [
  ['a wait for the connection', CONNECTING, false],
  ['a late first answer', stateOf({ reading: null, link: { kind: 'late', since: 0 } }), false],
  ['nodes without tasks', withSwarm(CONNECTING, { reading: { ...stateOf().swarm.reading, isEarly: true } }), false],
  ['a wait for the next host', withSwarm(FAILED, { polling: { ...FAILED.swarm.polling, inFlight: {} } }), false],
  ['an engine without a swarm', FAILED, true],
  ['no quorum', stateOf({ reading: null, link: { kind: 'no-leader', phase: 'no-quorum', since: 0 } }), true],
  ['old data', stateOf({ link: { kind: 'late', since: 0 } }), true],
]
for (const [what, state, isRecorded] of STARTS) {
  test(`a cast begins ${isRecorded ? 'with' : 'after'} ${what}`, async t => {
    let now = 1000
    t.mock.method(performance, 'now', () => now)
    const cast = await record(t, state)
    if (isRecorded) await waitUntil(() => cast.read().events.length === 1)
    now += 3000
    cast.recordEvent(state, { kind: 'key-pressed', key: 'R' })
    cast.recordFrame(stateOf())
    now += 2000
    await cast.close()
    assert.deepEqual(
      cast.read().events.map(([seconds, code]) => `${seconds} ${code}`),
      isRecorded ? ['0 o', '3 k', '3 o', '5 o'] : ['0 o', '2 o'],
    )
  })
}

test('a cast that never gets data has the last screen', async t => {
  const cast = await record(t, CONNECTING)
  await cast.close()
  assert.match((await renderOrFail(cast.file, ['a.txt'])).files[0].content, /Connecting to/)
})

for (const [first, last, paper] of [
  ['light', 'light', '#ffffff'],
  ['safe', 'light', '#ffffff'],
  ['light', 'dark', '#151a22'],
]) {
  test(`a cast that begins ${first} and ends ${last} gets a ${last} window`, async t => {
    const inTheme = theme => withUi(stateOf(), { preferences: { ...stateOf().ui.preferences, theme } })
    const cast = await record(t, inTheme(first))
    cast.recordFrame(inTheme(last))
    await cast.close()
    assert.equal(/<rect [^>]*fill:(#\w+)/.exec((await renderOrFail(cast.file, ['a.svg'])).files[0].content)[1], paper)
  })
}

test('the header has the theme that the terminal reports right after the start', async t => {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const cast = await record(t, stateOf())
  cast.recordFrame(withUi(stateOf(), { preferences: { ...stateOf().ui.preferences, theme: 'light' } }))
  await cast.close()
  assert.equal(JSON.parse(readFileSync(cast.file, 'utf8').split('\n')[0]).theme.bg, '#ffffff')
})
