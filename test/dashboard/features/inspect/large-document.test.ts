import assert from 'node:assert/strict'
import { test } from 'node:test'
import { documentLines, unfoldedLines } from '../../../../source/dashboard/screens/inspect/document-lines.ts'
import type { DocumentView } from '../../../../source/dashboard/screens/inspect/mask-document.ts'

const YAML: DocumentView = { kind: 'service', format: 'yaml', isRevealed: false }

test('the lines of a document are computed once per answer and list of folds', () => {
  const object = { Env: Array.from({ length: 20_000 }, (_, index) => `NAME_${index}=${index}`) }
  const folds = ['/Env']
  assert.equal(unfoldedLines(object, YAML).length, 20_002)
  assert.equal(unfoldedLines(object, YAML), unfoldedLines(object, { ...YAML }))
  assert.equal(documentLines(object, folds, YAML), documentLines(object, folds, YAML))
  assert.equal(documentLines(object, folds, YAML).length, 2)
  assert.notEqual(unfoldedLines({ ...object }, YAML), unfoldedLines(object, YAML))
})
