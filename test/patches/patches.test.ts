import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import packageJson from '../../package.json' with { type: 'json' }
import { findFiles } from '../helpers/project-files.ts'

const read = (file: string): string => readFileSync(file, 'utf8')

for (const file of findFiles('source/patches/*.patch')) {
  test(`${file} begins with its reason and its gain, and tests run with it`, () => {
    const [header = '', diff = ''] = read(file).split(/^diff --git .*\n/m)
    assert.match(header, /^Reason: \S[\s\S]*\nGain: [\s\S]*\d/)
    const [, library = ''] = /^\+\+\+ b\/(.*)/m.exec(diff) ?? []
    for (const hunk of diff.split(/^@@.*\n/m).slice(1)) {
      const patchedText = hunk.replace(/^[-\\].*\n/gm, '').replace(/^[ +]/gm, '')
      assert.ok(read(library).includes(patchedText.trimEnd()), `${library} lacks:\n${patchedText}`)
    }
  })
}

test('the patched libraries are compared with originals of the same version', () => {
  const versions = packageJson.devDependencies
  for (const name of ['ink', 'string-width'])
    assert.equal(versions[`original-${name}`], `npm:${name}@${versions[name]}`)
})
