import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { parseYaml } from '../../source/files/yaml.ts'
import { seeded } from '../helpers/properties.ts'

test('values are unchanged texts with a position', () => {
  const yaml = parseYaml('a:\n  - 1.10\n  - yes\nb: { c: "0x1" }\nd:\n')
  assert.ok('value' in yaml)
  assert.deepEqual(yaml.value, { a: ['1.10', 'yes'], b: { c: '0x1' }, d: '' })
  assert.deepEqual(yaml.locate(['a', 1]), { line: 3, column: 5 })
  assert.deepEqual(yaml.locate(['b', 'c']), { line: 4, column: 6 })
})

test('a missing part has the position of the part around it', () => {
  const yaml = parseYaml('a: 1\nb: { c: 2 }\n')
  assert.ok('value' in yaml)
  assert.deepEqual(yaml.locate(['b', 'x', 'y']), { line: 2, column: 1 })
})

const TOO_DEEP = 'Lists and maps are nested more than 16 levels deep here: use fewer levels'

/** YAML features that scenarios do not need, with their error messages. */
const REJECTED: Readonly<Record<string, readonly [yaml: string, message: string]>> = {
  'an alias bomb': [
    `a: &a [x, x]\nb: &b [*a, *a]\nc: &c [*b, *b]\nd: [*c, *c]\n`,
    'Anchors are not supported: remove &a',
  ],
  'an alias': ['a: *b', 'Aliases are not supported: replace *b with its value'],
  'a tag': ['a: !!binary x', 'Tags are not supported: if ! is part of the value, put all of it in quotes'],
  'a key twice': ['a: 1\na: 2', 'The key a is set twice in the same map: remove one'],
  'a key that is a list': ['? [x]\n: 1', 'This key is not valid: use plain text'],
  'the key __proto__': ['__proto__: { x: 1 }', 'This key is not valid: use plain text'],
  'two documents': ['a: 1\n---\nb: 1\n', 'A second document starts here: remove the --- and everything after it'],
  'a tab': ['a:\n\tb: 1', 'Indent lines with spaces, not with tabs'],
  'a character with a meaning in YAML': ['a: ?', 'Put ? in quotes: "?"'],
  'a character that starts a block of text': ['a: >\nb: x', 'Put > in quotes: ">"'],
  'a thousand nested lists': ['['.repeat(1_000), TOO_DEEP],
  'a hundred thousand nested lists': ['- '.repeat(100_000), TOO_DEEP],
  'a file that is too large': ['#'.repeat(500_001), 'The file is too long: use at most 500000 characters'],
}

for (const [name, [yaml, message]] of Object.entries(REJECTED)) {
  test(`rejects ${name}`, () => {
    const read = parseYaml(yaml)
    assert.ok('problems' in read)
    assert.equal(read.problems[0]?.text, message)
  })
}

test('too many levels are reported at the first one, whether or not they exhaust the stack', () => {
  for (const levels of [18, 1_000, 5_000]) {
    assert.deepEqual(parseYaml('['.repeat(levels)), { problems: [{ line: 1, column: 18, text: TOO_DEEP }] })
    assert.deepEqual(parseYaml('? '.repeat(levels)), { problems: [{ line: 1, column: 35, text: TOO_DEEP }] })
  }
  assert.ok('value' in parseYaml('['.repeat(17) + ']'.repeat(17)))
})

/** Changes that keyboards, word processors and web pages make to YAML, with the expected value. */
const CHANGED_BY_EDITORS: Readonly<Record<string, readonly [yaml: string, value: unknown]>> = {
  'no-break spaces as indentation': ['a:\n\u00a0\u00a0b: x\n', { a: { b: 'x' } }],
  'no-break spaces around a value': ['a:\u00a0x\u00a0\n', { a: 'x' }],
  'curly quotes': ['a: “x y”\nb: [‘1’, „2“]\n', { a: 'x y', b: ['1', '2'] }],
  'one curly quote': ['a: “x y"\n', { a: 'x y' }],
  'invisible characters': ['\u200ba: x\nb: \ufeffy\u200b\n', { a: 'x', b: 'y' }],
  'a Markdown code block': ['```yaml\na: 1\n```\n', { a: '1' }],
  'the same characters within a text': [
    'a: "“x”\u00a0y"\nb: it’s “so”\nc: 5"\nd: 👨\u200d👩\ne: |\n  “10\u00a0MB”\n  ```\n  e：\u200b1\n',
    { a: '“x”\u00a0y', b: 'it’s “so”', c: '5"', d: '👨\u200d👩', e: '“10\u00a0MB”\n```\ne：\u200b1\n' },
  ],
}

for (const [name, [text, value]] of Object.entries(CHANGED_BY_EDITORS)) {
  test(`accepts ${name}`, () => {
    const yaml = parseYaml(text)
    assert.ok('value' in yaml, JSON.stringify(yaml))
    assert.deepEqual(yaml.value, value)
  })
}

test('reports the position of a full-width colon', () => {
  for (const yaml of ['a： x\n', 'a： x\nb: y\n']) {
    assert.deepEqual(parseYaml(yaml), {
      problems: [{ line: 1, column: 2, text: 'Replace the full-width colon with a : and a space' }],
    })
  }
})

test('never throws', async () => {
  const piece = fc.constantFrom(
    'a',
    ':',
    ' ',
    '\n',
    '  ',
    '- ',
    '? ',
    '[',
    ']',
    '{',
    '}',
    '"',
    "'",
    '|',
    '&x',
    '*x',
    '#',
    ',',
  )
  const text = fc.array(piece, { maxLength: 60 }).map(pieces => pieces.join(''))
  await fc.assert(
    fc.property(text, text => void parseYaml(text)),
    seeded(),
  )
})
