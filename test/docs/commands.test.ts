import assert from 'node:assert/strict'
import { test } from 'node:test'
import packageJson from '../../package.json' with { type: 'json' }
import { listCommands } from '../../source/cli/commands/help/help.ts'
import { readCommandLine } from '../../source/cli/parser/command-line.ts'
import type { ParsedCommand } from '../../source/cli/parser/parsed-command.ts'
import { isScenarioFile } from '../../source/connections/load-scenario.ts'
import { REMOVE_VARIABLE_KEY } from '../../source/dashboard/features/edit/variable-keys.ts'
import { READ_NODES_KEY } from '../../source/dashboard/features/operations/question-inventory.ts'
import { findCommands, splitCommandLine } from '../../source/dashboard/input/commands.ts'
import { KEY_ACTIONS } from '../../source/dashboard/input/key-actions.ts'
import { REVEAL_KEY } from '../../source/dashboard/state/form.ts'
import { formatKey } from '../../source/dashboard/state/key-groups.ts'
import { SWITCH_KEYS } from '../../source/operations/commands/ask-command.ts'
import { DELAY_SWITCH_KEY } from '../../source/operations/questions/offer-delay.ts'
import { SCENARIO_NAMES } from '../../source/simulator/scenarios/names.ts'
import { readText, requireSome } from '../helpers/project-files.ts'
import { findAll, readInlineCode } from './markdown.ts'
import { DEVELOPER_PAGES, USER_PAGES } from './pages.ts'
import { readCommands } from './read-commands.ts'

/** Pairs of a page and a thing that `read` finds on it. */
const collect = <T>(what: string, read: (text: string) => readonly T[], pages: readonly string[] = USER_PAGES) =>
  requireSome(
    what,
    pages.flatMap(page => read(readText(page)).map(found => [page, found] as const)),
  )

test('every swarmtop command has valid arguments, and names a scenario that exists', () => {
  for (const [page, words] of collect('swarmtop commands', readCommands)) {
    const place = `${page}: swarmtop ${words.join(' ')}`
    const command = readCommandLine(words, {})
    if (command.kind === 'usage') assert.fail(`${place}: ${command.text}`)
    const scenario = findScenario(command)
    if (scenario !== null && !isScenarioFile(scenario))
      assert.ok(
        SCENARIO_NAMES.some(name => name === scenario),
        place,
      )
  }
})

function findScenario(command: ParsedCommand) {
  if (command.kind === 'simulate') return command.options.scenario
  const source = command.kind === 'export' ? command.source : 'options' in command ? command.options.source : null
  return source?.kind === 'simulator' ? source.scenario : null
}

test('the help of a command points to a page that shows the command', () => {
  const commands = listCommands().filter(([, { page }]) => page !== undefined)
  for (const [name, { page }] of requireSome('commands with a page', commands))
    assert.ok(
      readCommands(readText(`media/docs/${page}.md`)).some(([word]) => word === name),
      name,
    )
})

test('every npm script exists', () => {
  const read = (text: string) => findAll(text, /npm run (?:-s )?([\w:-]*\w)/g)
  for (const [page, script] of collect('npm scripts', read, [...USER_PAGES, ...DEVELOPER_PAGES]))
    assert.ok(Object.hasOwn(packageJson.scripts, script), `${page}: npm run ${script}`)
})

test('users install a file, because anyone can register the name at npm', () => {
  const read = (text: string) => findAll(text, /(?:npx|npm install -g) ([^\s`]+)/g)
  for (const [page, name] of collect('installations', read)) assert.match(name, /^(?:"\.\/|git\+)/, page)
})

test('no page names a file by the version', () => {
  for (const page of USER_PAGES) assert.doesNotMatch(readText(page), /swarmtop[ @-]v?\d+\.\d/, page)
})

const readCodeLike = (pattern: RegExp) => (text: string) => readInlineCode(text).filter(code => pattern.test(code))

test('every command of the dashboard exists', () => {
  for (const [page, line] of collect(': commands', readCodeLike(/^:[a-z]/)))
    assert.equal(findCommands(splitCommandLine(line.slice(1)).word).length, 1, `${page}: ${line}`)
})

test('every key exists', () => {
  const keys = [
    ...KEY_ACTIONS.flatMap(({ keys }) => keys),
    ...Object.values(SWITCH_KEYS),
    DELAY_SWITCH_KEY,
    READ_NODES_KEY,
    REVEAL_KEY,
    REMOVE_VARIABLE_KEY,
  ].map(formatKey)
  for (const [page, key] of collect('keys', readCodeLike(/^(?:\w|(?:Ctrl|Shift)\+\S+)$/)))
    assert.ok(keys.includes(key), `${page}: ${key}`)
})
