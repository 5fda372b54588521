import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { HOUR_MS } from '../../../source/basics/time-units.ts'
import { parseConfiguration } from '../../../source/cli/configuration/parse-configuration.ts'
import { DEFAULT_WORK_SETTINGS, needsSudo } from '../../../source/operations/maintenance/node-work.ts'
import { parseMaintenanceArguments } from '../../../source/operations/maintenance/parse-arguments.ts'
import { listWorkWarnings, mayReboot } from '../../../source/operations/maintenance/work-warnings.ts'
import { seeded } from '../../helpers/properties.ts'
import { assertClearSentence, assertPlainData, damagedText } from '../../helpers/texts/damaged-input.ts'

const SETTINGS = { ...DEFAULT_WORK_SETTINGS, commands: { upgrade: 'sudo apt upgrade', due: 'test -f /due' } }
const parse = text => parseMaintenanceArguments(text, SETTINGS)

const LINES = [
  ['all -- a  "b c" | d -- e', ['all'], '', 'a  "b c" | d -- e', false],
  ['w1 w2 --reboot', ['w1', 'w2'], '', '', true],
  ['--reboot w1 --timeout 1h w2', ['w1', 'w2'], '', '', true],
  ['all --if test -f /due --reboot -- a', ['all'], 'test -f /due', 'a', true],
  [`all --if 'grep -- --reboot x' -- "a \\"b\\" --reboot"`, ['all'], 'grep -- --reboot x', 'a "b" --reboot', false],
  ['"zone=a b" --if=due -- upgrade', ['zone=a b'], 'test -f /due', 'sudo apt upgrade', false],
  [`-- 'a' && 'b'`, [], '', `'a' && 'b'`, false],
  ['-- a --timeout 5', [], '', 'a --timeout 5', false],
  ['all --if @reboot-due --reboot -- @upgrade', ['all'], '@reboot-due', '@upgrade', true],
  ['all\n--reboot\n-- a\nb', ['all'], '', 'a\nb', true],
  ['all -- npm i @scope/a', ['all'], '', 'npm i @scope/a', false],
  ['all -- constructor', ['all'], '', 'constructor', false],
]

for (const [line, ...expected] of LINES) {
  test(`:maintenance ${line}`, () => {
    const { nodes, work } = parse(line)
    assert.deepEqual([nodes, work.condition, work.command, work.reboot !== null], expected)
  })
}

for (const [line, message] of [
  ['all --', /nothing to run/],
  ['all --if due', /nothing to run/],
  ['all --if -- a', /--if needs a command/],
  ['all --rebot', /no option --rebot: did you mean .?--reboot/],
  ['all apt -y upgrade', /put " -- " before the command/],
  ['all --timeout 0 -- a', /--timeout needs a time/],
  ['all --if a --if b -- c', /--if is given twice/],
  ["all --if 'a -- b", /quote ' is not closed/],
  ['all -- upgrade --timeout 1h', /put it before --/],
  ['all -- @upgrade --timeout 1h', /put it before --/],
  ['all -- @upgrad', /no command @upgrad: did you mean @upgrade/],
  ['all --if @upgrade --reboot', /--if runs before the drain/],
  ['all --if @due --reboot', /no command @due/],
  ['all -- a && @upgrade; b', /@upgrade must be the whole command/],
  ['all -- upgrade --reboot', /put it before --/],
]) {
  test(`:maintenance ${line} is refused`, () => assert.match(parse(line), message))
}

test('a damaged line gives arguments or a sentence', async () => {
  const property = fc.property(damagedText(LINES.map(([line]) => line)), line => {
    const result = parse(line)
    return typeof result === 'string' ? assertClearSentence(result, line) : assertPlainData(result)
  })
  await fc.assert(property, seeded(300))
})

test('the configuration replaces single defaults, and --timeout replaces the configuration', () => {
  const text =
    'maintenance:\n  timeout: 2h\n  boot-id: cat /id\n  reboot: ./restart\n  commands:\n    up: |\n      a\n      b\n'
  const settings = parseConfiguration(text, 'f').configuration.work
  const { command, limitMs, reboot } = parseMaintenanceArguments('--reboot -- up', settings).work
  assert.deepEqual([command, limitMs], ['a\nb', 2 * HOUR_MS])
  assert.deepEqual(reboot, { ...DEFAULT_WORK_SETTINGS.reboot, command: './restart', bootIdCommand: 'cat /id' })
  assert.equal(parseMaintenanceArguments('--timeout=1h -- up', settings).work.limitMs, HOUR_MS)
  assert.match(parseConfiguration('maintenance:\n  timeout: soon', 'f').text, /^f:2:\d+: .*a time from 1s to 24h/)
})

test('sudo is needed where a command has it, and for the default reboot of other users than root', () => {
  const needs = line => [true, false].map(isRoot => needsSudo(parse(line).work, isRoot))
  assert.deepEqual(needs('-- a&&/bin/sudo b'), [true, true])
  assert.deepEqual(needs('--if sudo a -- b'), [true, true])
  assert.deepEqual(needs('-- visudo -c'), [false, false])
  assert.deepEqual(needs('--reboot'), [false, true])
  assert.deepEqual(needs('-- @upgrade'), [false, true])
})

test('a reboot inside a command is recognised', () => {
  assert.deepEqual(['a && sudo -n reboot', '/sbin/shutdown -r', 'rm /run/reboot-required'].map(mayReboot), [
    true,
    true,
    false,
  ])
})

const parseWith = (yaml, line) => {
  const settings = parseConfiguration(`maintenance:\n  ${yaml}`, 'f').configuration.work
  return { ...parseMaintenanceArguments(line, settings).work, settings }
}

test('the configuration replaces a built-in name', () => {
  for (const line of ['-- @upgrade', '-- "@upgrade"'])
    assert.equal(parseWith('commands: { "@upgrade": apk upgrade }', line).command, 'apk upgrade')
})

for (const [yaml, line, warning] of [
  ['timeout: 30', '-- a', /^"timeout: 30" means seconds[^\n]*$/],
  ['timeout: 30s', '-- a', /^$/],
  ['timeout: 30', '--timeout 1h -- a', /^$/],
  ['timeout: 1h', '--timeout 45 -- a', /^"--timeout 45" means seconds/],
  ['reboot-timeout: 15', '--reboot', /^"reboot-timeout: 15" means seconds/],
  ['reboot-timeout: 15', '-- a', /^$/],
  ['reboot: yes', '--reboot', /^"reboot: yes" is a command, not a switch/],
  ['reboot: sudo shutdown -r now', '--reboot', /^$/],
  ['commands:\n    up: |\n      a\n      b', '-- up', /^Only the last line/],
  ['commands:\n    due: |\n      a\n      b', '--if due -- c', /^Only the last line/],
  ['commands:\n    up: |\n      set -eu\n      a\n      b', '-- up', /^$/],
  [
    'commands:\n    up: |\n      # it\'s one command\n      a &&\n      b \\\n      "c\n      d" |\n      e',
    '-- up',
    /^$/,
  ],
])
  test(`the warnings of ${JSON.stringify(yaml)} with ${line}`, () => {
    const { settings, ...work } = parseWith(yaml, line)
    assert.match(listWorkWarnings(work, settings.reboot.command).join('\n'), warning)
  })
