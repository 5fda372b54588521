import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { readTapeStart } from '../../../../source/cli/commands/render/typed-command.ts'
import { parseTape } from '../../../../source/demo/tape/parse-tape.ts'
import { formatTapeMessage } from '../../../../source/demo/tape/tape.ts'

function readStart(text: string) {
  const parsed = parseTape(text, 'demo.tape', () => ({ ok: false, text: '' }))
  assert.ok(parsed.ok, parsed.ok ? '' : parsed.text)
  return readTapeStart(parsed.tape)
}

function readValidStart(text: string) {
  const start = readStart(text)
  assert.ok(start.ok, start.ok ? '' : formatTapeMessage(start.error))
  return start
}

describe('a typed shell command', () => {
  test('chooses the scenario, and the dashboard receives the keys after it', () => {
    const { tape, notices } = readValidStart(
      'Set Speed 5\nType "swarmtop --simulate lost-leader --seed 7"\nSleep 1s\nEnter\nSleep 3s\nType "2"',
    )
    const { scenario, scenarioPlace, seed, speed } = tape.settings
    assert.deepEqual([scenario, scenarioPlace?.line, seed, speed], ['lost-leader', 2, 7, 5])
    assert.deepEqual(
      tape.commands.map(command => (command.kind === 'press' ? command.keys : command.kind)),
      ['sleep', ['2']],
    )
    assert.deepEqual(notices, [])
  })

  test('chooses a recording and the appearance', () => {
    const { tape, typedCommand } = readValidStart('Type \'swarmtop replay "my night.jsonl" --ascii --no-color\' Enter')
    assert.equal(tape.settings.recording, 'my night.jsonl')
    assert.deepEqual([typedCommand?.options.isAscii, typedCommand?.options.hasColour], [true, false])
  })

  test('is found after other commands and in other spellings', () => {
    const lines = [
      'swarmtop --simulate lost-leader',
      'clear && NO_COLOR=1 ./swarmtop --simulate lost-leader',
      'npx swarmtop --simulate=lost-leader',
      'swarmtop --simulate lost-leader 2>/dev/null # the leader fails',
      'npm start -- --simulate lost-leader',
      'npm run -s swarmtop -- --simulate lost-leader',
    ]
    for (const line of lines)
      assert.equal(readValidStart(`Type "${line}" Enter`).tape.settings.scenario, 'lost-leader', line)
    const corrected = readValidStart('Type "swarmtop --simulate lost-leadre" Backspace 2 Type "er" Enter')
    assert.equal(corrected.tape.settings.scenario, 'lost-leader')
    assert.equal(
      readValidStart('Set Scenario lost-leader\nType "swarmtop" Enter').tape.settings.scenario,
      'lost-leader',
    )
  })

  test('is shown while it is typed, unless it is hidden', () => {
    const { typedCommand } = readValidStart('Type@10ms "swarmtop --simulate" Sleep 1s Enter')
    assert.deepEqual(typedCommand?.steps.slice(-2), [
      { text: 'swarmtop --simulate', ms: 10 },
      { text: 'swarmtop --simulate', ms: 1000 },
    ])
    const hidden = readValidStart('Hide\nType "swarmtop --simulate" Enter\nSleep 1s\nShow')
    assert.deepEqual(hidden.typedCommand?.steps, [])
    assert.deepEqual(
      hidden.tape.commands.map(({ kind }) => kind),
      ['hide', 'sleep', 'show'],
    )
  })

  test('can follow other commands, which are skipped with a notice', () => {
    const { tape, notices } = readValidStart(
      'Type "clear" Enter\nType "cd demo" Enter\nType "swarmtop --simulate" Enter',
    )
    assert.equal(tape.settings.scenario, 'quiet-day')
    assert.deepEqual(notices.map(formatTapeMessage), ['demo.tape:2:1: Skipped "cd demo": a demo runs no other program'])
  })

  const ERRORS: readonly (readonly [line: string, text: string])[] = [
    [
      '"docker node ls" Enter',
      'A demo can\'t run "docker node ls": write Set Scenario lost-leader to show the dashboard',
    ],
    [
      '"swarmtop status" Enter',
      'A demo can\'t run "swarmtop status": write Set Scenario lost-leader to show the dashboard',
    ],
    ['"swarmtop" Enter', "A demo can't show a real swarm: write swarmtop --simulate lost-leader"],
    ['"swarmtop --simulat" Enter', 'There is no option --simulat: did you mean --simulate?'],
    ['"swarmtop --simulate" Sleep 1', '"swarmtop --simulate" is never started: add Enter after it'],
  ]
  for (const [line, text] of ERRORS) {
    test(`${line} is an error`, () => {
      const start = readStart(`Type ${line}`)
      assert.equal(start.ok ? '' : formatTapeMessage(start.error), `demo.tape:1:1: ${text}`)
    })
  }
})

test('keys for the dashboard are not taken for a shell command', () => {
  for (const text of [
    'Type ":nodes" Enter',
    'Type "2" Down Enter',
    'Type "/web" Enter',
    'Type "/swarmtop" Enter',
    'Type "ls" Enter',
    'Enter',
    '',
  ]) {
    const { tape, typedCommand } = readValidStart(text)
    assert.equal(typedCommand, null, text)
    assert.equal(tape.commands.length, text.split(' ').filter(word => /^[TDE]/.test(word)).length, text)
  }
})
