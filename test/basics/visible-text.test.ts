import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import * as fc from 'fast-check'
import stringWidth from 'original-string-width'
import { splitGraphemes, textWidth } from '../../source/basics/cells.ts'
import { NARROW, PRINTABLE, visibleJson, visibleText } from '../../source/basics/visible-text.ts'
import { GLYPHS } from '../../source/text/theme/glyphs.ts'
import { seeded } from '../helpers/properties.ts'
import { anyCharacter, hostileText } from '../helpers/texts/hostile-text.ts'

const CASES: readonly (readonly [title: string, text: string, shown: string, inAscii: string])[] = [
  ['plain text', 'web.1 ready', 'web.1 ready', 'web.1 ready'],
  ['a Korean syllable in parts', '\u1112\u1161\u11ab', '\u1112\u1161\u11ab', '\\u1112\\u1161\\u11ab'],
  ['Korean parts after a whole syllable', '국\u1161\u11ab', '국\\u1161\\u11ab', '\\uad6d\\u1161\\u11ab'],
  ['an escape sequence', '\u001b[31mred', '␛[31mred', '\\x1b[31mred'],
  ['a window title that ends with a bell', '\u001b]0;x\u0007', '␛]0;x␇', '\\x1b]0;x\\x07'],
  ['a line break and a tab', 'a\r\n\tb', 'a␍␊␉b', 'a\\x0d\\x0a\\x09b'],
  ['DEL', 'a\u007f', 'a␡', 'a\\x7f'],
  ['a C1 control character', '\u009b2J', '\\x9b2J', '\\x9b2J'],
  ['a change of text direction', 'a\u202eb', 'a\\u202eb', 'a\\u202eb'],
  ['characters without a width', 'a\u200bb\u2060', 'a\\u200bb\\u2060', 'a\\u200bb\\u2060'],
  ['a Unicode line separator', 'a\u2028b', 'a\\u2028b', 'a\\u2028b'],
  ['half a surrogate pair', 'a\ud83d', 'a\ufffd', 'a\\ufffd'],
  ['wide characters', '节点', '节点', '\\u8282\\u70b9'],
  ['an emoji with a variation selector', '🐳 ❤️', '🐳 ❤', '\\u{1f433} \\u2764'],
  ['a family emoji as its members', '👨‍👩‍👧', '👨👩👧', '\\u{1f468}\\u{1f469}\\u{1f467}'],
  ['a combining mark without a letter', '\u0301a', '◌\u0301a', '\\u0301a'],
  ['a combining mark with its letter', 'cafe\u0301', 'cafe\u0301', 'cafe\\u0301'],
  [
    'too many combining marks',
    `a${'\u0301'.repeat(6)}`,
    'a\u0301\u0301\u0301\u0301\\u0301\\u0301',
    `a${'\\u0301'.repeat(6)}`,
  ],
  ['a combining mark after a space', 'a \u0301b', 'a ◌\u0301b', 'a \\u0301b'],
  ['an emoji without its skin tone', '👍🏽', '👍', '\\u{1f44d}'],
  ['a skin tone without an emoji', 'a🏽', 'a\\u{1f3fd}', 'a\\u{1f3fd}'],
  ['a letter that joins the next character', '\u0d4e│', '\\u0d4e│', '\\u0d4e\\u2502'],
  ['two letters of one syllable', 'क्ष', 'क्\u200cष', '\\u0915\\u094d\\u0937'],
  ['a syllable that was cut after its first letter', 'क्\u200c…', 'क्…', '\\u0915\\u094d\\u200c...'],
  ['a vowel that combines a mark and a letter', 'นำ', 'น\u0e4d\u0e32', '\\u0e19\\u0e33'],
  ['a Korean vowel without a consonant', 'a\u1161', 'a\\u1161', 'a\\u1161'],
  ['signs of the dashboard', 'm1 → m2 ≥ 2 …', 'm1 → m2 ≥ 2 …', 'm1 -> m2 >= 2 ...'],
]

for (const [title, text, shown, inAscii] of CASES) {
  test(`shows ${title}`, () => {
    assert.equal(visibleText(text), shown)
    assert.equal(visibleText(text, true), inAscii)
  })
}

test('no control character is left, and a second call changes nothing', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: anyCharacter }), fc.boolean(), (text, isAscii) => {
      const shown = visibleText(text, isAscii)
      assert.doesNotMatch(shown, /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/u)
      assert.equal(visibleText(shown, isAscii), shown)
    }),
    seeded(),
  )
})

test('no character joins its neighbours, and each has a width', async () => {
  await fc.assert(
    fc.property(hostileText, text => {
      const shown = visibleText(text)
      const width = Array.from(splitGraphemes(shown)).reduce((sum, { segment }) => {
        assert.ok(textWidth(segment) > 0, shown)
        return sum + textWidth(segment)
      }, 0)
      assert.equal(textWidth(`│${shown}│`), width + 2)
    }),
    seeded(),
  )
})

test('control and invisible characters are escaped in JSON', () => {
  const json = JSON.stringify({
    name: 'a\u001b[31m\u009b2J\u007f',
    'b\u202e\u2028': ['\\\u200b', '\u{e0041}', '节点 🐳'],
  })
  assert.equal(
    visibleJson(json),
    String.raw`{"name":"a\u001b[31m\u009b2J\u007f","b\u202e\u2028":["\\\u200b","\udb40\udc41","节点 🐳"]}`,
  )
})

test('any JSON keeps its value and has no control characters', async () => {
  const text = fc.oneof(
    fc.string({ unit: anyCharacter }),
    fc.constantFrom('\u009b2J', 'a\u202eb', '\\\u2028', '\u{e0041}'),
  )
  const value = fc.oneof(fc.jsonValue(), fc.dictionary(text, fc.array(text)))
  await fc.assert(
    fc.property(value, fc.constantFrom(0, 2), (before, indent) => {
      const json = JSON.stringify(before, null, indent)
      assert.deepEqual(JSON.parse(visibleJson(json)), JSON.parse(json))
      assert.doesNotMatch(visibleJson(json).replaceAll('\n', ''), /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u)
    }),
    seeded(),
  )
})

const NARROW_CHARACTERS = Array.from({ length: 0x10000 }, (_, code) => String.fromCharCode(code)).filter(character =>
  PRINTABLE.test(character),
)

test('a character that is measured by its length is one cell wide, and drawn as it is', () => {
  const unseen = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}\p{Mark}\p{Surrogate}]/u
  const wrong = NARROW_CHARACTERS.filter(character => stringWidth(character) !== 1 || unseen.test(character))
  assert.deepEqual(wrong, [])
})

test('all glyphs take the fast way, here and in the patch of string-width', () => {
  assert.deepEqual(JSON.stringify(GLYPHS).match(new RegExp(`[^ -~${NARROW}]`, 'g')), null)
  assert.ok(readFileSync('source/patches/string-width+8.3.0.patch', 'utf8').includes(NARROW))
})
