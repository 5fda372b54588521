import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { loadConfiguration } from '../../source/cli/configuration/load-configuration.ts'
import { readStackFile } from '../../source/files/stack-files.ts'
import { loadScenario } from '../helpers/load-scenario.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'

// `render-tape.test.ts` renders a tape in UTF-16 with CRLF.

const VARIANTS = {
  'a byte-order mark': text => Buffer.from(`\ufeff${text}`),
  CRLF: text => Buffer.from(text.replaceAll('\n', '\r\n')),
  'UTF-16': text => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'big-endian UTF-16': text => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
}

for (const [kind, sample, read] of [
  ['a scenario', 'test/stored/inputs/scenario.yaml', loadScenario],
  ['a stack file', 'media/demos/stack.yml', async file => (await readStackFile(file))('services')[0]],
  [
    'a configuration',
    'test/stored/inputs/all-settings/swarmtop/config.yaml',
    async file => (await loadConfiguration({ XDG_CONFIG_HOME: join(file, '../..') })).configuration,
  ],
]) {
  test(`${kind} gives the same result when it is saved in another way`, async t => {
    const file = join(temporaryFolder(t), 'swarmtop', 'config.yaml')
    mkdirSync(join(file, '..'))
    const text = `# Région\n${readFileSync(sample, 'utf8')}`
    writeFileSync(file, text)
    const expected = await read(file)
    assert.ok(Object.keys(expected).length > 1)
    for (const [name, save] of Object.entries(VARIANTS)) {
      writeFileSync(file, save(text))
      assert.deepEqual(await read(file), expected, name)
    }
  })
}
