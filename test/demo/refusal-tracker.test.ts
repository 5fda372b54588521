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
])
  test(`a failed Wait ends with ${name}`, async t => {
    const { errorKind, text: message } = await play(t, [...lines, WAIT])
    assert.equal(errorKind, 'failed')
    assert.match(message, new RegExp(`a\\.tape:${line}:\\d+: Last refusal: .*${text.source}.*$`))
  })

test('a failed Wait names no refusal after accepted commands', async t => {
  const { text } = await play(t, ['Type ":mouse off" Enter Type ":drain node4" Enter Sleep 3s Type "y"', WAIT])
  assert.doesNotMatch(text, /refusal/)
})

test('a refusal alone is no error', async t => {
  assert.deepEqual((await play(t, ['Type ":frob" Enter', 'Wait /no command/'])).notices, [])
})
