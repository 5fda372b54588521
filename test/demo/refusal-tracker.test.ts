import assert from 'node:assert/strict'
import { test } from 'node:test'
import { folderWith } from '../helpers/builders/recording.ts'
import { renderInMemory } from '../helpers/render-in-memory.ts'

/** The lines begin at line 2. */
function play(t, lines: readonly string[]) {
  const tape = ['Set Columns 80 Set Rows 24 Set TypingSpeed 0ms Sleep 1s', ...lines].join('\n')
  return renderInMemory(folderWith(t, { 'a.tape': tape })('a.tape'), ['a.txt'])
}

const WAIT = 'Wait+Screen@2s /never/'

for (const [name, lines, line, text] of [
  ['an unknown command that has left the screen', ['Type ":frob"', 'Enter', 'Type "2"'], 2, /no command "frob"/],
  ['the later of two refusals', ['Type ":frob" Enter', 'Type ":theme pink" Enter'], 3, /no theme "pink"/],
  ['a pasted command', ['Type ":" Copy "frob"', 'Paste', 'Enter'], 3, /no command "frob"/],
  ['an invalid value', ['Type "3s"', 'Type "many" Enter', 'Escape'], 3, /number/],
  ['a key that a guard refuses', ['Type "2"', 'Type "a"', 'Type "1"'], 3, /already/],
  ['an Enter that cancels', ['Type ":image storefront :missing" Enter Sleep 3s', 'Enter'], 3, /type y to confirm/],
  ['an early answer', ['Type ":drain node4" Enter', 'Type "y"'], 3, /ignored the key y: add a Sleep/],
  [
    'a change that the engine refuses',
    ['Type ":update storefront --env-add A={{.Nope}}" Enter', 'Sleep 3s', 'Type "y"', 'Sleep 2s Type "2"'],
    2,
    /edit storefront failed: expanding env/,
  ],
  ['a password masked', ['Type ":theme https://me:hunter2@host" Enter'], 2, /me:(?!hunter2)/],
  ['a paste without a field', ['Copy ":scale api 9"', 'Paste'], 3, /ignored here/],
  ['a key for another panel', ['Type "3"', 'Type "K"'], 3, /K/],
  ['a fault that the simulation refuses', ['Type ":machine start node1" Enter'], 2, /already on/],
]) {
  test(`a notice has the line of ${name}`, async t => {
    assert.match((await play(t, lines)).notices.at(-1), new RegExp(`a\\.tape:${line}:\\d+: Refused: .*${text.source}`))
  })

  test(`a failed Wait ends with ${name}`, async t => {
    const { errorKind, text: message } = await play(t, [...lines, WAIT])
    assert.equal(errorKind, 'failed')
    assert.match(message, new RegExp(`a\\.tape:${line}:\\d+: Last refusal: .*${text.source}.*$`))
  })
}

test('a failed Wait names no refusal after accepted commands', async t => {
  const { text } = await play(t, ['Type ":mouse off" Enter Type ":drain node4" Enter Sleep 3s Type "y"', WAIT])
  assert.doesNotMatch(text, /refusal/)
})

async function listNotices(t, lines) {
  const { ok, notices } = await play(t, lines)
  assert.ok(ok)
  return notices.map(notice => notice.replace(/^.*a\.tape:(\d+):\d+/, '$1'))
}

test('each refused command has one notice, and is no error', async t => {
  const notices = await listNotices(t, ['Type ":frob" Enter', 'Type ":frob" Enter Type "2"', 'Type "aaa"'])
  assert.deepEqual(
    notices.map(notice => notice.slice(0, 10)),
    ['2: Refused', '3: Refused', '4: Refused'],
  )
})

for (const [command, advice] of [
  ['drain node4', 'type y'],
  ['remove storefront', 'type "storefront" and Enter'],
]) {
  const ask = `Type ":${command}" Enter Sleep 3s`

  test(`a tape may end on the confirmation of ${command}, or close it`, async t => {
    assert.deepEqual(await listNotices(t, [ask, 'Escape', ask, 'Type "?" Down Caption "The end" Sleep 1s']), [])
  })

  test(`each command that is typed into the confirmation of ${command} has one notice`, async t => {
    const notices = await listNotices(t, [ask, 'Type ":force api"', 'Enter Sleep 1s', 'Type ":events" Enter'])
    const text = `Refused: The confirmation of line 2 is still open: ${advice} first, or press Escape`
    assert.deepEqual(notices, [`3: ${text}`, `5: ${text}`])
  })
}

test('the bad result of a network check is no refusal', async t => {
  const lines = [
    'Type ":machine cut node5" Enter',
    'Type ":check-network --traffic" Enter Sleep 2s',
    'Type "y" Type "1"',
  ]
  assert.deepEqual(await listNotices(t, [...lines, 'Wait+Screen@300s /Network check: not/']), [])
})
