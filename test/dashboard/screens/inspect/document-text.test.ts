import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { parse } from 'yaml'
import { textOfLine } from '../../../../source/dashboard/screens/inspect/document.ts'
import { findDocumentChanges } from '../../../../source/dashboard/screens/inspect/document-changes.ts'
import { documentLines, unfoldedLines } from '../../../../source/dashboard/screens/inspect/document-lines.ts'
import { documentText } from '../../../../source/dashboard/screens/inspect/document-text.ts'
import type { DocumentView } from '../../../../source/dashboard/screens/inspect/mask-document.ts'
import { seeded } from '../../../helpers/properties.ts'
import { anyCharacter } from '../../../helpers/texts/hostile-text.ts'

const YAML: DocumentView = { kind: 'service', format: 'yaml', isRevealed: false }
const JSON_TEXT: DocumentView = { ...YAML, format: 'json' }

const service = {
  ID: 'abc123',
  Spec: {
    Name: 'api',
    Labels: {},
    TaskTemplate: {
      ContainerSpec: { Image: 'api:1.9', Args: ['--port', '80'], TTY: true },
      Mounts: [
        { Type: 'bind', Source: '/a b', ReadOnly: true },
        { Type: 'tmpfs', Options: { Size: 64 } },
      ],
      Networks: [],
      Runtime: null,
    },
  },
  Note: 'one\ntwo: 2\n',
}

test('an object is written as conventional YAML', () => {
  assert.equal(
    documentText(service, YAML),
    `# service api
ID: abc123
Spec:
  Name: api
  Labels: {}
  TaskTemplate:
    ContainerSpec:
      Image: api:1.9
      Args:
        - --port
        - '80'
      TTY: true
    Mounts:
      - Type: bind
        Source: /a b
        ReadOnly: true
      - Type: tmpfs
        Options:
          Size: 64
    Networks: []
    Runtime: null
Note: |
  one
  two: 2
`,
  )
})

test('a folded value shows its size', () => {
  const folds = ['/Spec/TaskTemplate/ContainerSpec', '/Spec/TaskTemplate/Mounts', '/Note']
  const lines = documentLines(service, folds, YAML).map(textOfLine)
  assert.deepEqual(lines.slice(6), [
    '    ContainerSpec: {…} 3 keys',
    '    Mounts: […] 2 items',
    '    Networks: []',
    '    Runtime: null',
    'Note: | … 2 lines',
  ])
  const json = documentLines(service, ['/Spec'], JSON_TEXT).map(textOfLine)
  assert.deepEqual(json, ['{', '  "ID": "abc123",', '  "Spec": {…} 3 keys,', '  "Note": "one\\ntwo: 2\\n"', '}'])
})

test('a removed field marks the first line of its object, but not the closing bracket', () => {
  const { Note: _, ...now } = service
  const { changedPaths } = findDocumentChanges(service, now)
  const marked = documentLines(now, [], JSON_TEXT).filter(({ valuePath }) => changedPaths.has(valuePath))
  assert.deepEqual(marked.map(textOfLine), ['{'])
})

test('a part of an object can be written alone, and a string has no quotes', () => {
  const part = (path: string, view = YAML) => documentText(service, view, path)
  assert.equal(part('/ID'), 'abc123')
  assert.equal(part('/Spec/TaskTemplate/ContainerSpec/Args/1'), '80')
  assert.equal(part('/Note#1'), 'one\ntwo: 2\n')
  assert.equal(part('/Spec/TaskTemplate/Mounts/1'), 'Type: tmpfs\nOptions:\n  Size: 64\n')
  assert.equal(part('/Spec/TaskTemplate/ContainerSpec/Args', JSON_TEXT), '[\n  "--port",\n  "80"\n]\n')
  assert.equal(part('/Spec$', JSON_TEXT), part('/Spec', JSON_TEXT))
  assert.equal(part('/nowhere'), '')
})

const text = fc.oneof(
  fc.string({ unit: anyCharacter }),
  fc.string({ unit: 'grapheme' }),
  fc.constantFrom(
    '',
    ' ',
    'yes',
    '0x1f',
    '1e3',
    '-1',
    '12:30',
    '2026-11-21',
    '~',
    '- a',
    '--- a',
    'a: b',
    'a #b',
    'a:',
    '#',
    '\n',
    '\n\n',
    'a\n',
    'a\n\n',
    '\na',
    '  a\nb',
    '\ta\nb',
    'a\n b \n',
    "it's",
    '"',
    '\u001b[31m\nred',
    'a\u202eb\nc',
    '0o17',
    '.5',
    '1_000',
    '=',
    '<<',
    '__proto__',
  ),
)
const value = fc.letrec(tie => ({
  any: fc.oneof({ maxDepth: 4 }, text, fc.integer(), fc.boolean(), fc.constant(null), tie('list'), tie('map')),
  list: fc.array(tie('any'), { maxLength: 4 }),
  map: fc.dictionary(text, tie('any'), { maxKeys: 5 }),
})).any
const object = fc.record({ Kind: value, Other: value, 'a/b~c#d$': value })

test('the YAML and the JSON of any object parse to the same value', async () => {
  await fc.assert(
    fc.property(object, anyObject => {
      const revealed = { ...YAML, isRevealed: true }
      const expected = JSON.parse(
        JSON.stringify(anyObject, (_name, item) => (typeof item === 'string' ? item.toWellFormed() : item)),
      )
      assert.deepEqual(parse(documentText(anyObject, revealed)), expected)
      assert.deepEqual(
        JSON.parse(documentText(anyObject, { ...revealed, format: 'json' })),
        JSON.parse(JSON.stringify(anyObject)),
      )
    }),
    seeded(300),
  )
})

test('the text of any object has no control characters, and each line has a unique path', async () => {
  await fc.assert(
    fc.property(object, anyObject => {
      for (const format of ['yaml', 'json'] as const) {
        assert.doesNotMatch(documentText(anyObject, { ...YAML, format }), /[^\P{Cc}\n\t]|[\u202a-\u202e\u2066-\u2069]/u)
        const paths = unfoldedLines(anyObject, { ...YAML, format }).map(({ path }) => path)
        assert.equal(new Set(paths).size, paths.length)
      }
    }),
    seeded(200),
  )
})
