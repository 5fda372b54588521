import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { test } from 'node:test'
import { build } from 'rolldown'
import { exportConstants, OUTPUT } from '../../source/build/output.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'

const FILES = {
  'counter.js': 'export const steps = []; export let count = 0; export function add() { count = steps.push(1) }',
  'main.js': `import { add, count, steps } from './counter.js'; export const run = () => (add(), [count, steps.length])`,
}

test('a file of the bundle exports constants without a getter, and other files see the changes of its variables', async context => {
  const folder = temporaryFolder(context)
  for (const [name, code] of Object.entries(FILES)) writeFileSync(join(folder, name), code)
  await build({
    input: join(folder, 'main.js'),
    plugins: [exportConstants],
    output: {
      ...OUTPUT,
      dir: join(folder, 'dist'),
      chunkFileNames: '[name].js',
      minifyInternalExports: false,
      codeSplitting: { groups: [{ name: 'counter', test: /counter\.js$/ }] },
    },
  })
  const load = createRequire(join(folder, 'dist/'))
  assert.deepEqual(load('./main.js').run(), [1, 1])
  const hasGetter = name => 'get' in Object.getOwnPropertyDescriptor(load('./counter.js'), name)
  assert.deepEqual(['add', 'count', 'steps'].filter(hasGetter), ['count'])
})
