import assert from 'node:assert/strict'
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { loadConfiguration } from '../../../source/cli/configuration/load-configuration.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'

/** Creates a folder for configuration files. `load` removes its path from the result. */
async function newHome(context: TestContext) {
  const home = temporaryFolder(context)
  const folder = join(home, 'swarmtop')
  mkdirSync(folder)
  const load = async () => {
    const loaded = await loadConfiguration({ XDG_CONFIG_HOME: home })
    return JSON.parse(JSON.stringify(loaded).replaceAll(`${folder}/`, ''))
  }
  return { folder, load }
}

test('the configuration is read from config.yaml, config.yml or config.yaml.txt, in this order', async context => {
  const { folder, load } = await newHome(context)
  assert.deepEqual(await load(), { ok: true, file: null, configuration: {} })
  writeFileSync(join(folder, 'config.yaml.txt'), 'bell: yes')
  assert.deepEqual(await load(), { ok: true, file: 'config.yaml.txt', configuration: { hasBell: true } })
  rmSync(join(folder, 'config.yaml.txt'))
  writeFileSync(join(folder, 'config.yml'), 'theme: light')
  assert.deepEqual(await load(), { ok: true, file: 'config.yml', configuration: { theme: 'light' } })
  writeFileSync(join(folder, 'config.yaml'), 'theme: dark')
  assert.deepEqual(await load(), {
    ok: true,
    file: 'config.yaml',
    configuration: { theme: 'dark' },
    warnings: ['config.yml is ignored, because config.yaml exists: remove one of them'],
  })
})

test('a broken link is reported, and a working one is followed', async context => {
  const { folder, load } = await newHome(context)
  symlinkSync('dotfiles.yaml', join(folder, 'config.yaml'))
  assert.deepEqual(await load(), {
    ok: false,
    text: 'config.yaml is a link to dotfiles.yaml, which does not exist: correct the link or remove it',
  })
  writeFileSync(join(folder, 'dotfiles.yaml'), 'bell: yes')
  assert.deepEqual(await load(), { ok: true, file: 'config.yaml', configuration: { hasBell: true } })
})
