import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { listFlags } from '../../../source/cli/commands/help/help.ts'
import { ACTIONS, COMMANDS, MANUAL_PAGE_NAMES } from '../../../source/cli/parser/commands.ts'
import { documentedFlag } from '../../../source/cli/parser/flags.ts'
import { SCENARIO_NAMES } from '../../../source/simulator/scenarios/names.ts'
import { needsLinux } from '../../helpers/process/needs-linux.ts'
import { findCommand } from '../../real-engines/lab/commands.ts'

const PAGE = fileURLToPath(new URL('../../../dist/swarmtop.1', import.meta.url))

const lacksMan = findCommand('man') === null && process.env.SWARMTOP_LAB !== 'required'
const skip = lacksMan ? 'there is no man here' : needsLinux('a man with --warnings and -l').skip

test('man shows every command, action, option, scenario and page, without a warning', { skip }, () => {
  const lines = readPage()
  const terms = [
    ...Object.keys(COMMANDS),
    ...ACTIONS,
    ...SCENARIO_NAMES,
    ...MANUAL_PAGE_NAMES,
    ...listFlags().map(([name]) => documentedFlag(name)),
  ]
  for (const term of terms)
    assert.ok(
      lines.some(line => new RegExp(`^ {7}(?:-\\w, )?${term}(?: |$)`).test(line)),
      term,
    )
  for (const line of lines) assert.ok(line.length <= 80, line)
})

test('the man page names every variable of docker that swarmtop reads', { skip }, () => {
  const source = join(import.meta.dirname, '../../../source/engine')
  const code = globSync('**/*.ts', { cwd: source }).map(file => readFileSync(join(source, file), 'utf8'))
  const names = new Set(code.join('\n').match(/\bDOCKER_\w+/g))
  assert.ok(names.has('DOCKER_HOST'))
  const words = readPage().join(' ').split(/[ ,]+/)
  assert.deepEqual(
    [...names].filter(name => !words.includes(name)),
    [],
  )
})

function readPage(): readonly string[] {
  const env = { PATH: process.env.PATH, LANG: 'C.UTF-8', MANWIDTH: '80' }
  const { status, stdout, stderr } = spawnSync('man', ['--warnings=w', '-l', PAGE], { env, encoding: 'utf8' })
  assert.deepEqual([status, stderr], [0, ''])
  return stdout.split('\n')
}
