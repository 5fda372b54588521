import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readCommandLine } from '../../source/cli/parser/command-line.ts'
import { KEY_ACTIONS } from '../../source/dashboard/input/key-actions.ts'
import { formatKey } from '../../source/dashboard/state/key-groups.ts'
import { openKeyboard } from '../end-to-end/walkthroughs/by-keys/keyboard.ts'
import { requireSome } from '../helpers/project-files.ts'
import { sweepCases } from '../helpers/sweeps.ts'
import { readBlocks } from './markdown.ts'
import { readCommands } from './read-commands.ts'

/** `pauseMs`: the time for reading before each block of keys. */
const READERS = [
  { size: { columns: 80, rows: 24 }, pauseMs: 0 },
  { size: { columns: 120, rows: 36 }, pauseMs: 40_000 },
]

/** Starts the simulation of a page, presses its `keys` blocks, and waits for its `screen` blocks. */
export function testSteps(title: string, page: string): void {
  const steps = readBlocks(page).filter(({ language }) => language === 'keys' || language === 'screen')
  for (const { size, pauseMs } of sweepCases(READERS)) {
    test(`${title} works at ${size.columns}x${size.rows}, with pauses of ${pauseMs / 1000} s`, async t => {
      const { press, enter, pass, until, screen } = await openKeyboard(t, readScenario(page), size)
      for (const [index, { language, text }] of requireSome('steps', steps).entries()) {
        if (language === 'screen') {
          await until(() => showsLines(screen(), text), 2000, text)
          continue
        }
        await pass(pauseMs)
        const result = steps[index + 1]?.text ?? ''
        assert.ok(!showsLines(screen(), result), `The screen shows the result before the keys ${text}${screen()}`)
        for (const line of text.trim().split('\n')) {
          if (line.startsWith(':')) await enter(line)
          else for (const key of readKeys(line)) await press(key)
        }
      }
    })
  }
}

function readScenario(page: string): string {
  const command = readCommandLine(readCommands(page)[0] ?? [], {})
  assert.ok(command.kind === 'dashboard' && command.options.source.kind === 'simulator')
  return command.options.source.scenario
}

const KEY_BY_NAME = new Map(KEY_ACTIONS.flatMap(({ keys }) => keys).map(key => [formatKey(key), key]))

/** A word that is not the name of a key is typed. */
const readKeys = (line: string) => line.split(/ +/).flatMap(word => KEY_BY_NAME.get(word) ?? [...word])

/** The space between two words can have any width. */
function showsLines(screen: string, lines: string): boolean {
  const squeeze = (text: string) => text.replace(/ +/g, ' ')
  return lines.split('\n').every(line => squeeze(screen).includes(squeeze(line)))
}
