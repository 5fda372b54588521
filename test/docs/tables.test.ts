import assert from 'node:assert/strict'
import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import packageJson from '../../package.json' with { type: 'json' }
import { formatMemory } from '../../source/basics/amounts.ts'
import { formatShortDuration } from '../../source/basics/durations.ts'
import { LIMITS } from '../../source/basics/limits.ts'
import { MANUAL_PAGES } from '../../source/cli/parser/commands.ts'
import { KEY_ACTIONS } from '../../source/dashboard/input/key-actions.ts'
import { CONFIGURABLE_TABLES } from '../../source/dashboard/screens/registry.ts'
import { formatKey, KEY_GROUP_TITLES } from '../../source/dashboard/state/key-groups.ts'
import { SCENARIO_NAMES } from '../../source/simulator/scenarios/names.ts'
import { findFiles, ROOT, readText } from '../helpers/project-files.ts'
import { OPTIONAL_ENDPOINTS, REQUIRED_ENDPOINTS } from '../helpers/servers/socket-proxy.ts'
import { findTable, readFirstColumn } from './find-table.ts'

/** `UPDATE=1` writes the rows into the page. */
function assertGenerated(name: string, rows: readonly (readonly string[])[]): void {
  if (process.env.UPDATE === '1') {
    const { page, pattern } = findTable(name)
    const body = rows.map(cells => `| ${cells.join(' | ')} |`).join('\n')
    writeFileSync(
      join(ROOT, page),
      readText(page).replace(pattern, () => body),
    )
  }
  assert.deepEqual(findTable(name).rows, rows)
}

const asCode = (text: string) => `\`${text}\``

test('the names of keys are those of the code', () => {
  const groups = Map.groupBy(KEY_ACTIONS, ({ group }) => group)
  const rows = Array.from(groups, ([group, actions]) => [
    KEY_GROUP_TITLES[group],
    actions.map(({ name, keys }) => `${name} ${asCode(formatKey(keys[0] ?? ''))}`).join(', '),
  ])
  assertGenerated('keys', rows)
})

test('the names of columns are those of the code', () => {
  const rows = Array.from(CONFIGURABLE_TABLES, ([table, names]) => [asCode(table), names.map(asCode).join(' ')])
  assertGenerated('columns', rows)
})

test('the index has the pages of swarmtop manual', () => {
  const rows = Object.entries(MANUAL_PAGES).map(([name, summary]) => [`[${name}](${name}.md)`, summary])
  assertGenerated('pages', rows)
})

test('the kinds of problems exist', () => {
  const code = findFiles('source/swarm/{doctor,cluster}/*.ts').map(readText).join('')
  for (const kind of readFirstColumn('kinds').flat()) assert.ok(code.includes(`'${kind}'`), kind)
})

test('the limits are those of the code', () => {
  const { largeList, list, nodeList, object } = LIMITS.answers
  const { planned, confirmed, alert } = LIMITS.programs
  const limits = [largeList, list, nodeList, object, planned, confirmed, alert]
  assert.deepEqual(
    findTable('limits').rows.map(cells => cells.slice(1)),
    limits.map(({ bytes, ms }) => [formatMemory(bytes), formatShortDuration(ms)]),
  )
})

test('the endpoints are those that the dashboard requests, with the required ones in the first row', () => {
  const [required = [], ...optional] = readFirstColumn('endpoints')
  assert.deepEqual(required.toSorted(), REQUIRED_ENDPOINTS.toSorted())
  assert.deepEqual(optional.flat().toSorted(), OPTIONAL_ENDPOINTS.toSorted())
})

for (const [table, names] of [
  ['packages', Object.keys(packageJson.devDependencies)],
  ['scripts', Object.keys(packageJson.allowScripts)],
  ['scenarios', SCENARIO_NAMES],
] as const) {
  test(`the table of ${table} is complete`, () => {
    assert.deepEqual(readFirstColumn(table).flat().toSorted(), names.toSorted())
  })
}

test('each folder of the source is listed: in the readme of its parent, or else in its row above', () => {
  const listFolders = folder =>
    readdirSync(join(ROOT, folder), { withFileTypes: true }).flatMap(entry => (entry.isDirectory() ? entry.name : []))
  const parents = ['source', ...listFolders('source').map(name => `source/${name}`), 'source/swarm/cluster']
  for (const parent of parents) {
    const page = existsSync(join(ROOT, parent, 'readme.md')) ? `${parent}/readme.md` : 'source/readme.md'
    for (const name of listFolders(parent)) assert.ok(readText(page).includes(`\`${name}/\``), `${page}: ${name}/`)
  }
})
