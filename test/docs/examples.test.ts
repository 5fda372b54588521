import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { extname } from 'node:path'
import { test } from 'node:test'
import { parse as parseYaml } from 'yaml'
import { configurationSchema } from '../../source/cli/configuration/configuration-schema.ts'
import { parseConfiguration } from '../../source/cli/configuration/parse-configuration.ts'
import { FIRST_SCREENS } from '../../source/dashboard/screens/registry.ts'
import { parseTape } from '../../source/demo/tape/parse-tape.ts'
import { parseScenario } from '../../source/simulator/scenarios/parse.ts'
import { THEME_NAMES } from '../../source/text/theme/themes.ts'
import { findFiles, readText, requireSome } from '../helpers/project-files.ts'
import { type Block, readBlocks } from './markdown.ts'
import { USER_PAGES } from './pages.ts'

const EXAMPLES = USER_PAGES.flatMap(page => readBlocks(readText(page)).map(block => ({ page, ...block })))

for (const [page, blocks] of Map.groupBy(requireSome('examples', EXAMPLES), ({ page }) => page)) {
  test(`the examples in ${page} are valid`, () => {
    for (const block of blocks) checkExample(block)
  })
}

test('the tapes, scenarios and stack files of the demos are valid', () => {
  for (const file of findFiles('media/demos/*.{tape,yaml,yml}'))
    checkExample({ language: extname(file).slice(1), file, text: readText(file) })
})

function checkExample({ language, file, text }: Block): void {
  switch (language) {
    case 'sh':
    case 'bash':
      execFileSync('bash', ['-n', '-c', text], { stdio: ['ignore', 'ignore', 'pipe'] })
      break
    case 'ini':
      for (const line of text.split('\n')) assert.match(line, /^(?:\[\w+\]|\w+=.+|)$/)
      break
    case 'yaml':
      assertParsed(file === 'config.yaml' ? parseConfiguration(text, file) : parseScenario(text, file))
      break
    case 'yml':
      assert.ok(parseYaml(text).services, `${file} is no stack file`)
      break
    case 'tape':
      assertParsed(parseTape(text, file, () => ({ ok: false, text: 'an example includes no other tape' })))
      break
    default:
      assert.match(language, /^(?:text|keys|screen)$/, `Give this block a language of test/readme.md:\n${text}`)
  }
}

const assertParsed = (parsed: { readonly ok: boolean }) => assert.ok(parsed.ok, JSON.stringify(parsed))

test('the examples of the configuration show every setting, theme and first screen', () => {
  const text = EXAMPLES.flatMap(({ file, text }) => (file === 'config.yaml' ? text : [])).join('')
  for (const key of Object.keys(configurationSchema.shape)) assert.match(text, new RegExp(`^${key}:`, 'm'))
  for (const name of [...THEME_NAMES, ...FIRST_SCREENS]) assert.ok(text.includes(name), name)
})

test('source/recipes.md shows the tested example of a screen, without its imports', () => {
  const shown = readBlocks(readText('source/recipes.md')).find(({ language }) => language === 'tsx')
  assert.equal(shown?.text, readText('test/dashboard/screens/readme-example.tsx').replace(/^import .*\n+/gm, ''))
})
