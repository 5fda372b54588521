import assert from 'node:assert/strict'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { configurationSchema } from '../source/cli/configuration/configuration-schema.ts'
import { parseConfiguration } from '../source/cli/configuration/parse-configuration.ts'
import { KEY_ACTIONS } from '../source/dashboard/input/key-actions.ts'
import { CONFIGURABLE_TABLES, FIRST_SCREENS } from '../source/dashboard/screens/registry.ts'
import { formatKey, KEY_GROUP_TITLES } from '../source/dashboard/state/key-groups.ts'
import { THEME_NAMES } from '../source/dashboard/state/state.ts'
import { SCENARIO_NAMES } from '../source/simulator/scenarios/names.ts'
import { parseScenario } from '../source/simulator/scenarios/parse.ts'

const ROOT = join(import.meta.dirname, '..')
const readPage = (page: string): string => readFileSync(join(ROOT, page), 'utf8')

const KEYS = /(<!-- keys: [^>]*-->\n)([\s\S]*?)(<!-- \/keys -->)/
const COLUMNS = /(<!-- columns: [^>]*-->\n)([\s\S]*?)(<!-- \/columns -->)/

for (const [page, part, made] of [
  ['media/keys.md', KEYS, keyTable],
  ['media/configuration.md', COLUMNS, columnTable],
] as const) {
  test(`the table in ${page} is the one in the code`, () => {
    const text = readPage(page)
    if (process.env.UPDATE === '1') {
      writeFileSync(
        join(ROOT, page),
        text.replace(part, (_, begin: string, _table, end: string) => begin + made() + end),
      )
    } else {
      assert.equal(text.match(part)?.[2], made())
    }
  })
}

test('the scenario in media/simulator.md can be read, and every scenario that comes along is named there', () => {
  const page = readPage('media/simulator.md')
  const [, text = ''] = /```yaml\n(machines:[\s\S]*?)```/.exec(page) ?? []
  const parsed = parseScenario(text, 'simulator.md')
  assert.ok(parsed.ok, parsed.ok ? '' : parsed.error)
  for (const name of SCENARIO_NAMES) assert.ok(page.includes(`\`${name}\``), name)
})

test('the configuration in media/configuration.md can be read, and says something of all that can be said', () => {
  const [, text = ''] = /```yaml\n(# ~\/\.config\/swarmtop[\s\S]*?)```/.exec(readPage('media/configuration.md')) ?? []
  const parsed = parseConfiguration(text, 'configuration.md')
  assert.ok(parsed.ok, parsed.ok ? '' : parsed.text)
  for (const key of Object.keys(configurationSchema.shape)) assert.match(text, new RegExp(`^${key}:`, 'm'))
  for (const name of [...THEME_NAMES, ...FIRST_SCREENS]) assert.ok(text.includes(name), name)
})

test('the rules in media/nodes.md can be read', () => {
  const examples = Array.from(readPage('media/nodes.md').matchAll(/```yaml\n([\s\S]*?)```/g), ([, text = '']) => text)
  assert.deepEqual(
    examples.map(text => parseConfiguration(text, 'nodes.md').ok),
    [true, true],
  )
})

test('source/readme.md draws every folder of the source', () => {
  const [, drawing = ''] = /```\n(source\/\n[\s\S]*?)```/.exec(readPage('source/readme.md')) ?? []
  const source = join(ROOT, 'source')
  const folders = readdirSync(source, { withFileTypes: true }).filter(entry => entry.isDirectory())
  const drawn = Array.from(drawing.matchAll(/^ {2}(\w+)\/ /gm), ([, name = '']) => name)
  assert.deepEqual(drawn.toSorted(), folders.map(({ name }) => name).toSorted())
})

test('a name is that of one binding', () => {
  const names = KEY_ACTIONS.map(({ name }) => name)
  assert.deepEqual(
    names.filter((name, index) => names.indexOf(name) !== index),
    [],
  )
})

test('no key means two things in one place', () => {
  for (const heard of [
    ['node', 'machine', 'time', 'everywhere'],
    ['service', 'time', 'everywhere'],
    ['past', 'time'],
  ]) {
    const keys = KEY_ACTIONS.filter(({ group }) => heard.includes(group)).flatMap(({ keys }) => keys)
    assert.deepEqual(
      keys.filter((key, index) => keys.indexOf(key) !== index),
      [],
    )
  }
})

test('the past takes from what is heard everywhere the keys that are named here, and no others', () => {
  const keysOf = (group: string) =>
    KEY_ACTIONS.filter(({ group: where }) => where === group).flatMap(({ keys }) => keys)
  const others = [...new Set(KEY_ACTIONS.map(({ group }) => group))].filter(group => group !== 'past')
  assert.deepEqual(
    keysOf('past').filter(key => others.some(group => keysOf(group).includes(key))),
    ['left', 'right', 'end'],
  )
})

function keyTable(): string {
  const rows = KEY_ACTIONS.map(({ group, name, keys, description }) => {
    const names = keys.map(key => `\`${formatKey(key)}\``).join(' ')
    return `| ${KEY_GROUP_TITLES[group]} | ${names} | \`${name}\` | ${description} |`
  })
  return ['| where | keys | name | meaning |', '| --- | --- | --- | --- |', ...rows, ''].join('\n')
}

function columnTable(): string {
  const rows = Array.from(CONFIGURABLE_TABLES, ([panel, names]) => {
    return `| \`${panel}\` | ${names.map(name => `\`${name}\``).join(' ')} |`
  })
  return ['| table | columns |', '| --- | --- |', ...rows, ''].join('\n')
}

test('the first screen of the readme has the two commands, Ink, and the keys of the three operations', () => {
  const firstScreen = readPage('readme.md').split('\n').slice(0, 20).join('\n')
  for (const text of [
    'npm install && npm start',
    'npm install && npm test',
    'Ink',
    '`d` drain',
    '`p` promote',
    '`f` force',
  ]) {
    assert.ok(firstScreen.includes(text), text)
  }
})

test('the readme and the page about installation need no published package, and name the file of this version', () => {
  const pages = readPage('readme.md') + readPage('media/install.md')
  assert.doesNotMatch(pages, /(?:npx|npm install -g) swarmtop/)
  const { version } = JSON.parse(readPage('package.json'))
  assert.deepEqual([...new Set(pages.match(/swarmtop-\S+\.tgz/g))], [`swarmtop-${version}.tgz`])
})
