import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import * as fc from 'fast-check'
import { getField } from '../../../source/basics/objects.ts'
import { parseTape } from '../../../source/demo/tape/parse-tape.ts'
import {
  DEFAULT_TAPE_SETTINGS,
  formatTapeMessage,
  type TapeCommand,
  type TapeSettings,
} from '../../../source/demo/tape/tape.ts'
import { seeded } from '../../helpers/properties.ts'
import { assertClearSentence, assertPlainData, damagedText } from '../../helpers/texts/damaged-input.ts'
import { anyCharacter } from '../../helpers/texts/hostile-text.ts'

const OTHER_TAPES: Readonly<Record<string, string>> = {
  'opening.tape': 'Output other.cast\nType "2"\nSleep 1',
  'broken.tape': '\nTpye "2"',
  'deep.tape': 'Source opening.tape',
}

function parse(text: string) {
  return parseTape(text, 'demo.tape', file => {
    const found = getField(OTHER_TAPES, file)
    return found === undefined ? { ok: false, text: `${file} cannot be read` } : { ok: true, text: found }
  })
}

function tapeOf(text: string) {
  const parsed = parse(text)
  assert.ok(parsed.ok, parsed.ok ? '' : parsed.text)
  return parsed
}

/** Returns the command without its place, and with the pattern as text. */
function simplify({ place: _, ...command }: TapeCommand): object {
  return JSON.parse(JSON.stringify(command, (_, value) => (value instanceof RegExp ? String(value) : value)))
}

function errorsOf(text: string): string {
  const parsed = parse(text)
  assert.ok(!parsed.ok, 'the tape has no errors')
  return parsed.text
}

describe('the commands of a tape', () => {
  const COMMANDS: readonly (readonly [string, ...object[]])[] = [
    ['Type "ab c"', { kind: 'press', keys: ['a', 'b', 'space', 'c'], delayMs: 50 }],
    [
      'Type@10ms \'say "no"\' `!`',
      { kind: 'press', keys: [...'say'].concat('space', ...'"no"', 'space', '!'), delayMs: 10 },
    ],
    ['\u200bType\u00a0“a”', { kind: 'press', keys: ['a'], delayMs: 50 }],
    ['Enter', { kind: 'press', keys: ['enter'], delayMs: 50 }],
    ['Down@100ms 3', { kind: 'press', keys: ['down', 'down', 'down'], delayMs: 100 }],
    ['PageUp Escape', { kind: 'press', keys: ['pageup'], delayMs: 50 }, { kind: 'press', keys: ['esc'], delayMs: 50 }],
    ['Ctrl+D 2', { kind: 'press', keys: ['ctrl+d', 'ctrl+d'], delayMs: 50 }],
    ['Alt+x', { kind: 'press', keys: ['alt+x'], delayMs: 50 }],
    ['Ctrl+Alt+b', { kind: 'press', keys: ['esc', 'ctrl+b'], delayMs: 50 }],
    ['Shift+Tab', { kind: 'press', keys: ['shift+tab'], delayMs: 50 }],
    ['Shift+g', { kind: 'press', keys: ['G'], delayMs: 50 }],
    ['Ctrl+M', { kind: 'press', keys: ['enter'], delayMs: 50 }],
    ['Sleep 500ms', { kind: 'sleep', ms: 500 }],
    ['Sleep 2s', { kind: 'sleep', ms: 2000 }],
    ['Sleep .5 # half a second', { kind: 'sleep', ms: 500 }],
    ['Sleep 1m', { kind: 'sleep', ms: 60_000 }],
    ['Sleep 1m30s', { kind: 'sleep', ms: 90_000 }],
    ['Sleep 2 s', { kind: 'sleep', ms: 2000 }],
    ['sleep 2S', { kind: 'sleep', ms: 2000 }],
    ['type q enter', { kind: 'press', keys: ['q'], delayMs: 50 }, { kind: 'press', keys: ['enter'], delayMs: 50 }],
    ['ctrl+alt+b', { kind: 'press', keys: ['esc', 'ctrl+b'], delayMs: 50 }],
    ['Ctrl+[', { kind: 'press', keys: ['esc'], delayMs: 50 }],
    ['wait+screen /(?i)quorum/', { kind: 'wait', where: 'screen', pattern: '/quorum/im', limitMs: 15_000 }],
    ['Wait+Screen /no quorum/', { kind: 'wait', where: 'screen', pattern: '/no quorum/m', limitMs: 15_000 }],
    ['Wait+Line@30s /a\\/b/', { kind: 'wait', where: 'line', pattern: '/a\\/b/m', limitMs: 30_000 }],
    ['Wait /x/', { kind: 'wait', where: 'line', pattern: '/x/m', limitMs: 15_000 }],
    ['Hide', { kind: 'hide' }],
    ['Show', { kind: 'show' }],
    ['Copy "node1"', { kind: 'copy', text: 'node1' }],
    ['Caption "A drain"', { kind: 'caption', text: 'A drain' }],
    ['Caption ""', { kind: 'caption', text: '' }],
    ['Paste', { kind: 'paste' }],
    [
      'Sleep 1 Enter Sleep 2',
      { kind: 'sleep', ms: 1000 },
      { kind: 'press', keys: ['enter'], delayMs: 50 },
      { kind: 'sleep', ms: 2000 },
    ],
  ]
  for (const [text, ...commands] of COMMANDS) {
    test(`include ${JSON.stringify(text)}`, () => assert.deepEqual(tapeOf(text).tape.commands.map(simplify), commands))
  }

  test('a screenshot is saved in the file that the command names', () => {
    const [command] = tapeOf('\n  Screenshot "a b.svg"').tape.commands
    assert.deepEqual(command, {
      kind: 'screenshot',
      place: { file: 'demo.tape', line: 2, column: 3 },
      output: { kind: 'svg', file: 'a b.svg', place: { file: 'demo.tape', line: 2, column: 14 } },
    })
  })

  test('`Source` adds the commands of another tape, but not its outputs', () => {
    const { commands, outputs } = tapeOf('Output demo.cast\nSource opening.tape\nEnter').tape
    assert.deepEqual(
      commands.map(({ kind, place }) => `${kind} ${place.file}:${place.line}`),
      ['press opening.tape:2', 'sleep opening.tape:3', 'press demo.tape:3'],
    )
    assert.deepEqual(
      outputs.map(({ file }) => file),
      ['demo.cast'],
    )
  })
})

describe('the settings of a tape', () => {
  test('have defaults', () => {
    assert.deepEqual(tapeOf('').tape.settings, DEFAULT_TAPE_SETTINGS)
  })

  test('can apply to the whole demo', () => {
    const { settings } = tapeOf(
      [
        'Set Scenario "./lost.yaml"',
        'Set Seed 7',
        'Set Speed 10',
        'Set Columns 80',
        'Set Rows 24',
        'Set StartTime 2026-02-03T04:05:06Z',
        'Set Theme light',
        'Set PlaybackSpeed 2',
        'Set LoopOffset 50%',
        'Set WindowBar None',
        'Set ShowKeys true',
        'Set Width 1200',
        'Set Height "600"',
        'Set FontSize 14.2',
        'Set Padding 0px',
      ].join('\n'),
    ).tape
    assert.deepEqual(settings, {
      scenario: './lost.yaml',
      scenarioPlace: { file: 'demo.tape', line: 1, column: 14 },
      recording: null,
      recordingPlace: null,
      seed: 7,
      speed: 10,
      columns: 80,
      rows: 24,
      startAt: Date.UTC(2026, 1, 3, 4, 5, 6),
      theme: 'light',
      playbackSpeed: 2,
      stillFraction: 0.5,
      hasTitleBar: false,
      showsKeys: true,
      width: 1200,
      height: 600,
      fontSize: 14,
      padding: 0,
    } satisfies TapeSettings)
  })

  test('are read in any letter case', () => {
    const { settings } = tapeOf('set columns 80\nSET THEME Light\nSet windowbar none').tape
    assert.deepEqual([settings.columns, settings.theme, settings.hasTitleBar], [80, 'light', false])
  })

  test('can choose a recording instead of a scenario', () => {
    const { recording, recordingPlace, scenarioPlace } = tapeOf('Set Recording "night of it.jsonl.gz"').tape.settings
    assert.deepEqual([recording, scenarioPlace], ['night of it.jsonl.gz', null])
    assert.deepEqual(recordingPlace, { file: 'demo.tape', line: 1, column: 15 })
  })

  test('can apply to the commands after them', () => {
    const { commands } = tapeOf(
      'Type "a"\nSet TypingSpeed 0.1\nType "b"\nSet WaitTimeout 5s\nSet WaitPattern /x/\nWait',
    ).tape
    assert.deepEqual(commands.map(simplify), [
      { kind: 'press', keys: ['a'], delayMs: 50 },
      { kind: 'press', keys: ['b'], delayMs: 100 },
      { kind: 'wait', where: 'line', pattern: '/x/m', limitMs: 5000 },
    ])
  })

  test('can be followed by a comment or a command', () => {
    const { tape, notices } = tapeOf('Set Theme light # for the readme\nSet Framerate 22 Type "a" # and no more')
    assert.equal(tape.settings.theme, 'light')
    assert.deepEqual(tape.commands.map(simplify), [{ kind: 'press', keys: ['a'], delayMs: 50 }])
    assert.equal(notices.length, 1)
  })

  test('of VHS that have no effect share one notice', () => {
    const { notices } = tapeOf(
      [
        'Set FontSize 22',
        'Set FontFamily "JetBrains Mono"',
        'Set Width 1200',
        'Set Theme { "name": "Whimsy", "black": "#535178" }',
        'Set Shell bash',
        'Require git',
        'Require swarmtop',
        'Env HOME "/root"',
      ].join('\n'),
    )
    assert.deepEqual(notices.map(formatTapeMessage), [
      'demo.tape:2:5: Ignored these settings: FontFamily (render --font FILE adds missing letters), Theme (use one of safe, dark, light, high-contrast), Shell, Require git, Env HOME',
    ])
  })
})

describe('commands that only VHS supports', () => {
  const SKIPPED: readonly (readonly [string, string])[] = [
    ['Screenshot "my demo.MP4"', '1:12: Skipped my demo.MP4, which can\'t be written: use Screenshot "my demo.png"'],
    ['Output frames/', "1:8: Skipped frames/, which can't be written: use Output frames.gif"],
    ['Output golden.ascii', "1:8: Skipped golden.ascii, which can't be written: use Output golden.txt"],
    ['Wait', '1:1: Skipped Wait, which waits for a shell: write what to wait for, as in Wait+Screen /live/'],
    ['Insert@1 3', '1:1: Skipped Insert: the dashboard does not use it'],
    ['ScrollUp 10', '1:1: Skipped ScrollUp: use Up or PageUp'],
    ['ScrollDown@100ms 12', '1:1: Skipped ScrollDown: use Down or PageDown'],
    ['Ctrl+Up', '1:1: Skipped a key with Ctrl: the dashboard does not use it'],
    ['Set MarginFill #674EFF', '1:5: Ignored these settings: MarginFill'],
    ['Set Width wide', '1:11: Ignored these settings: Width (use 1 to 8000 pixels)'],
    ['Set Height 8001', '1:12: Ignored these settings: Height (use 1 to 8000 pixels)'],
    ['Set Padding 2em', '1:13: Ignored these settings: Padding (use 0 to 1000 pixels)'],
    [
      'Set Theme "Catppuccin Frappe"',
      '1:11: Ignored these settings: Theme (use one of safe, dark, light, high-contrast)',
    ],
    ['Set Theme lihgt', '1:11: Ignored these settings: Theme (did you mean light?)'],
    [
      'Set Theme {\n  "name": "Whimsy",\n  "black": "#535178"\n}',
      '1:11: Ignored these settings: Theme (use one of safe, dark, light, high-contrast)',
    ],
  ]
  for (const [text, notice] of SKIPPED) {
    test(`${text} is skipped with a notice`, () => {
      const { tape, notices } = tapeOf(`${text}\nType "a"`)
      assert.deepEqual(notices.map(formatTapeMessage), [`demo.tape:${notice}`])
      assert.deepEqual(tape.commands.map(simplify), [{ kind: 'press', keys: ['a'], delayMs: 50 }])
      assert.deepEqual(tape.outputs, [])
    })
  }

  test('a setting of the whole demo is ignored after the first key', () => {
    const { tape, notices } = tapeOf('Enter\nSet Theme light')
    assert.equal(tape.settings.theme, 'safe')
    assert.deepEqual(notices.map(formatTapeMessage), [
      'demo.tape:2:5: Ignored these settings: Theme (set it before the first key)',
    ])
  })
})

describe('the errors of a tape', () => {
  const ERRORS: readonly (readonly [string, string])[] = [
    ['Tpye "a"', '1:1: Unknown command "Tpye": did you mean Type?'],
    ['  "a"', '1:3: Expected a command, but found "\\"a\\""'],
    [
      'constructor',
      '1:1: Unknown command "constructor": use one of Type, Sleep, Wait, Hide, Show, Copy, Caption, Paste, Screenshot, Set, Output, Source, Require, Env, Enter, Tab, Space, Backspace, Delete, Escape, Up, Down, Left, Right, PageUp, PageDown, Home, End, Ctrl, Alt, Shift',
    ],
    ['Type', '1:5: Type needs a text in quotes, as in Type "web", but found nothing'],
    ['Type "a', '1:6: The text that starts here has no end: close it with "'],
    ['Wait+Screen /a', '1:13: The text that starts here has no end: close it with /'],
    ['Wait+Screen /(/', '1:13: Invalid pattern: Unterminated group'],
    ['Wait+Screen //', '1:13: The pattern is empty: write the text to wait for'],
    ['Wait+Scren /a/', '1:6: Wait needs Screen or Line, as in Wait+Screen /live/'],
    ['Wait@0s /a/', '1:6: The time to wait is 0: use a time like 15s'],
    ['Sleep', '1:6: Sleep needs a time, as in Sleep 500ms, but found nothing'],
    ['Sleep 3h', '1:7: The time is too long: use one hour at most'],
    ['Sleep 3x', '1:7: "3x" is not a time: use ms, s or m, as in 500ms'],
    ['Sleep 90m', '1:7: The time is too long: use one hour at most'],
    ['Down 0', '1:6: A key can be pressed 1 to 1000 times, not 0 times'],
    ['Ctrl', '1:5: Ctrl needs another key, as in Ctrl+D'],
    ['Ctrl+', '1:6: Expected a key, but found nothing'],
    ['Ctrl+Entre', '1:6: Unknown key "Entre": did you mean Enter?'],
    ['Ctrl+5', "1:5: Terminals can't send Ctrl+5: use Ctrl with a letter or Space"],
    ['Set Colums 80', '1:5: Unknown setting "Colums": did you mean Columns?'],
    ['Set Columns eighty', '1:13: Columns needs a whole number from 20 to 400, but found "eighty"'],
    ['Set Columns 8000', '1:13: Columns needs a whole number from 20 to 400, not 8000'],
    ['Set TypingSpeed 50', '1:17: 50 s per key is too slow: use a time like 50ms'],
    [
      'Set StartTime 2026-02-31T12:00Z',
      '1:15: StartTime needs a time in UTC, as in Set StartTime 2026-01-05T12:00:00Z, not "2026-02-31T12:00Z"',
    ],
    ['Set StartTime noon', '1:15: StartTime needs a time in UTC, as in Set StartTime 2026-01-05T12:00:00Z, not "noon"'],
    ['Set ShowKeys maybe', '1:14: ShowKeys needs true or false, as in Set ShowKeys true'],
    ['Set Recording', '1:14: Recording needs a file, as in Set Recording incident.jsonl'],
    [
      'Set Recording a.jsonl\nSet Scenario quiet-day',
      '2:14: A demo shows a scenario or a recording, not both: remove one of them',
    ],
    [
      'Set Scenario quiet-day\nSet Recording a.jsonl',
      '2:15: A demo shows a scenario or a recording, not both: remove one of them',
    ],
    ['Enter\nSet Seed 2', '2:5: Seed applies to the whole demo: set it before the first key'],
    ['Output demo.svgz', "1:8: Output can't write demo.svgz: use .gif, .png, .svg, .cast or .txt"],
    ['Set Theme { "name":\nEnter', '1:11: The theme that starts here has no end: close it with }'],
    ['Source missing.tape', '1:1: missing.tape cannot be read'],
  ]
  for (const [text, error] of ERRORS) {
    test(`include ${JSON.stringify(text)}`, () => assert.equal(errorsOf(text), `demo.tape:${error}`))
  }

  test('are reported for all lines at once, included tapes too', () => {
    assert.deepEqual(errorsOf('Slep 1\nSource broken.tape\nSource deep.tape\nEnter x').split('\n'), [
      'demo.tape:1:1: Unknown command "Slep": did you mean Sleep?',
      'broken.tape:2:1: Unknown command "Tpye": did you mean Type?',
      "deep.tape:1:1: A tape that is included with Source can't include another one",
      'demo.tape:4:7: Unknown command "x": use one of Type, Sleep, Wait, Hide, Show, Copy, Caption, Paste, Screenshot, Set, Output, Source, Require, Env, Enter, Tab, Space, Backspace, Delete, Escape, Up, Down, Left, Right, PageUp, PageDown, Home, End, Ctrl, Alt, Shift',
    ])
  })

  test('are listed up to the tenth', () => {
    const lines = errorsOf('x\n'.repeat(25)).split('\n')
    assert.equal(lines.length, 11)
    assert.equal(lines.at(-1), 'demo.tape: and 15 more')
  })
})

describe('the parser accepts or reports', () => {
  const ERROR_LINE = /^(demo|opening|broken|deep)\.tape(:\d+:\d+: .+|: and \d+ more)$/s

  const assertParsedOrReported = (text: string): void => {
    const parsed = parse(text)
    if (parsed.ok) assertPlainData(parsed.tape)
    for (const line of parsed.ok ? parsed.notices.map(formatTapeMessage) : parsed.text.split('\n')) {
      assert.match(line, ERROR_LINE)
      assertClearSentence(line)
    }
  }

  test('a tape that is cut off anywhere', () => {
    const whole =
      'Set Theme { "a": 1 }\nOutput "x.cast"\nType@5ms "a" \'b\'\nWait+Screen@3s /a\\/[b]/\nCtrl+Alt+X 3\nSource opening.tape'
    for (let length = 0; length <= whole.length; length += 1) assertParsedOrReported(whole.slice(0, length))
  })

  test('parts of commands in any order', async () => {
    const pieces = [
      'Set',
      'Type',
      'Wait',
      '+',
      '@',
      'Screen',
      '/',
      '"',
      '5',
      'ms',
      ' ',
      '\n',
      'Ctrl',
      'Seed',
      'Output',
      '.cast',
      '#',
      '\\',
      '{',
      '[',
      '%',
      '-1',
      'Source',
      'opening.tape',
      '蜂',
      '\u001b',
      '\0',
      '\r',
    ]
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...pieces), { maxLength: 30 }), words =>
        assertParsedOrReported(words.join('')),
      ),
      seeded(),
    )
  })

  test('a damaged tape', async () => {
    const samples = [
      'Output demo.gif\nSet Seed 7\nSet Speed 2.5\nSet Scenario lost-leader\nSet Width 1200\nSet Height 600\nSet FontSize 14',
      'Set TypingSpeed 20ms\nSet WaitTimeout 1m\nSet Framerate 30\nSet PlaybackSpeed 2\nSet Padding 10\nSet LoopOffset 20%',
      'Set Theme {\n"background": "#ffffff"\n}\nSet Shell bash\nSet WindowBar Colorful\nSource opening.tape',
      'Hide\nType@5ms "a" \'b\'\nShow\nSleep 1.5s\nWait+Screen@3s /a\\/[b]/\nCtrl+Alt+X 3\nDown@1s 2\nScreenshot a.png',
    ]
    for (const sample of samples) tapeOf(sample)
    await fc.assert(fc.property(damagedText(samples), assertParsedOrReported), seeded(300))
  })

  test('any characters', async () => {
    await fc.assert(fc.property(fc.string({ unit: anyCharacter }), assertParsedOrReported), seeded())
  })
})

test('a tape can last 48 hours without its waits, and the first command beyond that is an error', () => {
  const longest = `${'Sleep 1h\n'.repeat(46)}Down@1h 2\nWait@1h /a/\n`
  const text = 'The tape is longer than 48 h at this command: shorten it, or use Set Speed for a faster swarm'
  assert.ok(parse(longest).ok)
  assert.deepEqual(parse(`${longest}Sleep 1ms\nSleep 1s`), { ok: false, text: `demo.tape:49:1: ${text}` })
  assert.deepEqual(parse(`${longest}Source opening.tape`), { ok: false, text: `opening.tape:2:1: ${text}` })
})

test('a number that is too large to be exact is an error at its column', () => {
  assert.equal(errorsOf(`Set Speed ${'9'.repeat(400)}`), 'demo.tape:1:11: This number is too large')
  assert.equal(errorsOf(`Down ${'9'.repeat(25)}`), 'demo.tape:1:6: This number is too large')
})
