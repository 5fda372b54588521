import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { splitQuotedWords, splitTypedWords } from '../../source/basics/typed-words.ts'

for (const line of [
  String.raw`"say \"hi\" now" b`,
  String.raw`a"b c"'d e'\ f`,
  String.raw`"a\b" "a\\b" 'a\\b' "\$a" "it's"`,
  String.raw`$'a\tb\'ü\xc3\xa4' '' ""`,
  ' a \t b\u00a0c ',
])
  test(`${line} has the same words as in bash`, () => {
    const words = execFileSync('bash', ['-c', `printf '%s\\0' ${line}`], { encoding: 'utf8' })
      .split('\0')
      .slice(0, -1)
    assert.deepEqual([splitTypedWords(line), splitQuotedWords(line)], [words, words])
  })

test('a line break separates words, except in quotes', () => {
  assert.deepEqual(splitTypedWords('a\nb "c\nd"'), ['a', 'b', 'c\nd'])
})

test('an open quote is a character or a mistake', () => {
  assert.deepEqual([splitTypedWords("it's a"), splitQuotedWords("it's a")], [["it's", 'a'], null])
})
