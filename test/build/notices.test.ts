import assert from 'node:assert/strict'
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { formatPackageNotice } from '../../source/build/notices.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'

const ROOT = join(import.meta.dirname, '../..')
const read = file => readFileSync(join(ROOT, file), 'utf8')

function noticeOf(t, name, license, files = {}) {
  const folder = temporaryFolder(t)
  const all = { ...files, 'package.json': JSON.stringify({ name, version: '1.0.0', license }) }
  for (const [file, text] of Object.entries(all)) writeFileSync(join(folder, file), text)
  return formatPackageNotice(folder)
}

test('a notice has the whole licence and NOTICE of its package', t => {
  const notice = noticeOf(t, 'pad', 'MIT', { 'Licence.md': read('license'), NOTICE: 'Thanks' })
  assert.equal(notice, `# pad 1.0.0\n\n${read('license')}\nThanks\n`)
})

test('a listed package without a licence file gets its copyright and the terms', t => {
  assert.match(noticeOf(t, 'yoga-layout', 'MIT'), /Copyright \(c\) Meta .*Permission is hereby granted.*SOFTWARE\.\n$/s)
})

for (const [name, part, holder, terms] of [
  ['opentype.js', 'tiny-inflate', '2015-present Devon Govett', 'Permission is hereby granted'],
  ['yoga-layout', 'Emscripten', '2010-2014 Emscripten authors', 'Permission is hereby granted'],
  ['re2js', 'RE2J', '2010 The Go Authors', 'Redistribution and use'],
  ['re2js', 'Unicode data', '2001-2023 Unicode, Inc.', 'NOTICE TO USER'],
]) {
  test(`the notice of ${name} is followed by the copyright and terms of ${part}`, () => {
    const [own, ...embedded] = formatPackageNotice(join(ROOT, 'node_modules', name)).split('\n## ')
    assert.match(own, /Copyright.*WARRANTY/s)
    assert.match(embedded.join(), new RegExp(`${part}: Copyright \\(c\\) ${holder}.*\n(.+\n)*\n${terms}`))
  })
}

for (const [what, name, license, files] of [
  ['has no licence file', 'pad', 'MIT', {}],
  ['has no terms', 'pad', 'MIT', { LICENSE: 'MIT, copyright the authors' }],
  ['has no copyright', 'pad', 'MIT', { LICENSE: 'No warranty' }],
  ['is listed with another licence', 'yoga-layout', 'ISC', {}],
  ['has a notice only for its embedded code', 'opentype.js', 'MIT', {}],
]) {
  test(`the build fails for a package that ${what}`, t => {
    assert.throws(() => noticeOf(t, name, license, files), new RegExp(`${name} 1.0.0 has no whole licence notice`))
  })
}

test('each repository that a comment cites as its source has a credit', () => {
  const code = globSync('source/**/*.{ts,tsx}', { cwd: ROOT }).map(read).join('\n')
  const cited = new Set(code.match(/(?<=Sources?: )[\w-]+\/[\w-]+(?=\s)/g))
  assert.ok(cited.has('moby/swarmkit'))
  const credits = read('source/build/licences/credits.txt')
  assert.deepEqual(
    [...cited].filter(name => !credits.includes(`github.com/${name}\n`)),
    [],
  )
})
