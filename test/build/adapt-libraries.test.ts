import assert from 'node:assert/strict'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { build } from 'rolldown'
import { refuseUnpatchedCopies } from '../../source/build/adapt-libraries.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'

const PROJECT = {
  'main.js': `import 'screen'; import 'width'`,
  'source/patches/width+2.0.0.patch': '',
  'node_modules/width/index.js': 'console.log(2)',
  'node_modules/screen/index.js': `import 'width'`,
}

function bundle(t, files) {
  const root = temporaryFolder(t)
  for (const [name, code] of Object.entries({ ...PROJECT, ...files })) {
    mkdirSync(dirname(join(root, name)), { recursive: true })
    writeFileSync(join(root, name), code)
  }
  return build({ input: join(root, 'main.js'), plugins: [refuseUnpatchedCopies(root)], write: false })
}

test('the build fails if a bundled library has its own copy of a patched package', t =>
  assert.rejects(
    bundle(t, { 'node_modules/screen/node_modules/width/index.js': 'console.log(1)' }),
    /screen\/node_modules\/width\/index\.js is an unpatched copy of width: see source\/patches\/readme\.md/,
  ))

test('a copy in a library that is not bundled does not matter', t =>
  assert.doesNotReject(bundle(t, { 'node_modules/unused/node_modules/width/index.js': 'console.log(1)' })))
