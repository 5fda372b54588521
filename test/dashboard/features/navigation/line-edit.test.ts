import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type EditLine, editLine, insertText } from '../../../../source/dashboard/features/navigation/line-edit.ts'

/** `|` marks the caret. */
const parseLine = (drawn: string): EditLine => ({ text: drawn.replace('|', ''), caret: drawn.indexOf('|') })
const formatLine = ({ text, caret }: EditLine): string => `${text.slice(0, caret)}|${text.slice(caret)}`

const CASES: readonly (readonly [before: string, keys: string, after: string])[] = [
  ['|', 'a b space c', 'ab c|'],
  ['ac|', 'left b', 'ab|c'],
  ['abc|', 'left left backspace', '|bc'],
  ['a|bc', 'delete', 'a|c'],
  ['a|bc', 'ctrl+d', 'a|c'],
  ['|abc', 'left backspace', '|abc'],
  ['abc|', 'right delete', 'abc|'],
  ['abc|', 'home x end y', 'xabcy|'],
  ['abc|', 'ctrl+a x ctrl+e y', 'xabcy|'],
  ['svc ping  |x', 'ctrl+w', 'svc |x'],
  ['svc|', 'ctrl+w ctrl+w', '|'],
  ['svc pi|ng', 'ctrl+u', '|ng'],
  ['svc pi|ng', 'ctrl+k', 'svc pi|'],
  ['日本|', 'left x', '日x|本'],
  ['日本|', 'backspace backspace', '|'],
  ['a👩‍👩‍👧b|', 'left backspace', 'a|b'],
  ['e\u0301|', 'backspace', '|'],
  ['|', '日 👍', '日👍|'],
]

for (const [before, keys, after] of CASES) {
  test(`${keys} changes ${before} to ${after}`, () => {
    const typed = keys.split(' ').reduce((line, key) => editLine(line, key) ?? line, parseLine(before))
    assert.equal(formatLine(typed), after)
  })
}

test('other keys do not edit the line', () => {
  for (const key of ['f5', 'pageup', 'ctrl+x', 'tab', 'esc']) assert.equal(editLine(parseLine('a|'), key), null)
})

test('text is inserted before the caret', () => {
  assert.equal(formatLine(insertText(parseLine('a|d'), 'bc')), 'abc|d')
})
