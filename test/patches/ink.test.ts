import assert from 'node:assert/strict'
import { test } from 'node:test'
import chalk from 'chalk'
import * as fc from 'fast-check'
import * as patched from 'ink'
import * as original from 'original-ink'
import { createElement } from 'react'
import { seeded } from '../helpers/properties.ts'

// Without a terminal, both would write no colours.
chalk.level = 2

const WORDS = [
  'a',
  'node',
  ' ',
  '  ',
  '\n',
  '─│',
  '日本語',
  '👩‍👩‍👧',
  'e\u0301',
  '\u200b',
  '\t',
  '1 2',
  '\u001b[31m',
  '\u001b[1;44m',
  '\u001b[m',
  '\u001b[2J',
  '\u001b]8;;https://example.com\u0007',
]

const anyText = fc.array(fc.constantFrom(...WORDS), { minLength: 1, maxLength: 6 }).map(words => words.join(''))
const between = (min: number, max: number) => fc.integer({ min, max })
const someOf = props => fc.record(props, { requiredKeys: [], noNullPrototype: true })

const textProps = someOf({
  color: fc.constantFrom('red', 'ansi256(208)'),
  backgroundColor: fc.constant('blue'),
  bold: fc.boolean(),
  wrap: fc.constantFrom('wrap', 'truncate', 'truncate-middle'),
})

/** If boxes can't shrink enough, Yoga may make one of them millions of cells wide, and both Inks run out of memory. */
const MAX_WIDTH = 100

const boxProps = someOf({
  flexDirection: fc.constantFrom('row', 'column'),
  width: between(4, 16),
  height: between(2, 5),
  position: fc.constantFrom('relative', 'absolute'),
  left: between(-3, 8),
  top: between(-1, 2),
  paddingLeft: between(0, 2),
  borderStyle: fc.constantFrom('single', 'bold'),
  borderColor: fc.constant('cyan'),
  backgroundColor: fc.constantFrom('green', 'default'),
  overflowX: fc.constantFrom('hidden', 'visible'),
  overflowY: fc.constantFrom('hidden', 'visible'),
  contentOffsetX: between(0, 2),
  contentOffsetY: between(0, 1),
}).map(props => ({ ...props, maxWidth: MAX_WIDTH }))

/** `frame` makes the same function give another result for the same text. */
let frame = 0
const TRANSFORMS = [
  (line: string, index: number) => `${index}:${line}`,
  (line: string) => `${line}${frame}`,
  (line: string) => line.replaceAll('a', '日'),
  () => '',
]

const text = fc.record({ type: fc.constant('Text'), props: textProps, children: fc.tuple(anyText) })
const transformed = fc.record({
  type: fc.constant('Transform'),
  props: fc.record({ transform: fc.constantFrom(...TRANSFORMS) }),
  children: fc.array(text, { minLength: 1, maxLength: 2 }),
})
const boxOf = child =>
  fc.record({ type: fc.constant('Box'), props: boxProps, children: fc.array(child, { minLength: 1, maxLength: 3 }) })
const leaf = fc.oneof(text, transformed)
const anyTree = boxOf(fc.oneof(leaf, boxOf(fc.oneof(leaf, boxOf(leaf)))))

const toElement = (ink, node) =>
  typeof node === 'string'
    ? node
    : createElement(ink[node.type], node.props, ...node.children.map(child => toElement(ink, child)))

const draw = (ink, trees, columns: number): string =>
  ink.renderToString(
    toElement(ink, { type: 'Box', props: { minHeight: 6, flexDirection: 'column' }, children: trees }),
    { columns },
  )

test('the patched Ink draws random trees of boxes as the original does, whatever it has drawn before', async () => {
  const check = (one, other, props, columns: number) => {
    // Each frame repeats a part of the one before, so that the caches are used.
    const frames = [
      [[one], columns],
      [[one], columns],
      [[one], columns + 3],
      [[{ ...one, props }], columns + 3],
      [[one, other], columns + 3],
      [[other, one], columns + 3],
    ] as const
    for (const [trees, width] of frames) {
      frame += 1
      assert.equal(draw(patched, trees, width), draw(original, trees, width))
    }
  }
  await fc.assert(fc.property(anyTree, anyTree, boxProps, between(8, 30), check), seeded(80))
})

const at = (left: number, text: string) => ({
  type: 'Box',
  props: { position: 'absolute', left },
  children: [{ type: 'Text', props: {}, children: [text] }],
})

test('rows of narrow characters are the same, also if their texts overlap or leave a style open', async () => {
  const style = fc.constantFrom('', '0', '1', '2', '22', '7', '31', '39', '1;44', '49', '38;5;208', '48;2;1;2;3')
  const word = fc.oneof(
    fc.constantFrom('a', 'node', ' ', 'é', '─│', '▇●'),
    style.map(code => `\u001b[${code}m`),
  )
  const write = fc.tuple(between(-2, 18), fc.array(word)).map(([left, words]) => at(left, words.join('')))
  const check = trees => assert.equal(draw(patched, trees, 20), draw(original, trees, 20))
  await fc.assert(fc.property(fc.array(write, { minLength: 1, maxLength: 4 }), check), seeded(300))
})

test('a control character is removed from a text that is clean otherwise', () => {
  for (const control of ['\u0007', '\u001f', '\u007f', '\u0085', '\u009b2J', '\u001b[2J', '\u001b[>4m']) {
    assert.equal(draw(patched, [at(0, `a${control}b`)], 12).trim(), 'ab')
  }
})

test('rows whose texts differ only in their boundaries or columns are not confused', () => {
  const rows = [[at(0, 'a'), at(4, 'b')], [at(0, 'a 4 b')], [at(0, 'a 4 1 b')], [at(0, 'a'), at(5, 'b')], [at(9, 'b')]]
  for (const trees of rows) assert.equal(draw(patched, trees, 12), draw(original, trees, 12))
})
