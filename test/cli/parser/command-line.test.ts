import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { addDefaultSimulation } from '../../../source/build/default-simulation.ts'
import { formatHelp, listFlags } from '../../../source/cli/commands/help/help.ts'
import { readCommandLine } from '../../../source/cli/parser/command-line.ts'
import { ACTIONS, COMMAND_NAMES, type CommandName } from '../../../source/cli/parser/commands.ts'
import { documentedFlag } from '../../../source/cli/parser/flags.ts'
import { SCENARIO_NAMES } from '../../../source/simulator/scenarios/names.ts'

const read = (line: string, environment = {}) => readCommandLine(line === '' ? [] : line.split(' '), environment)

/** The usage error of a command line, or the kind of its command. */
function usageErrorOf(line: string): string {
  const command = read(line)
  return command.kind === 'usage' ? command.text : `(${command.kind})`
}

describe('a command line', () => {
  test('without arguments opens the dashboard on the default engine', () => {
    assert.deepEqual(read(''), {
      kind: 'dashboard',
      options: {
        source: { kind: 'engine', hosts: [], context: null },
        intervalMs: null,
        isReadOnly: false,
        isAscii: false,
        hasColour: true,
        record: null,
        castFile: null,
        bytesPerSecond: null,
      },
    })
  })

  test('accepts several hosts, and keeps their order', () => {
    const command = read('--host unix:///a -H unix:///b status --json')
    assert.equal(command.kind === 'status' && command.asJson, true)
    assert.deepEqual(command.kind === 'status' && command.options.source, {
      kind: 'engine',
      hosts: ['unix:///a', 'unix:///b'],
      context: null,
    })
  })

  test('accepts an empty host for the default engine, as docker -H does', () => {
    const hosts = (...line: readonly string[]) => {
      const command = readCommandLine(line, {})
      return command.kind === 'status' && command.options.source.kind === 'engine' ? command.options.source.hosts : line
    }
    assert.deepEqual(hosts('status', '--host', ''), [''])
    for (const flag of ['--host=', '-H=']) assert.deepEqual(hosts(flag, 'status'), [''], flag)
    assert.deepEqual(hosts('-H', '', 'status', '-H', 'unix:///a'), ['', 'unix:///a'])
  })

  test('sets how long status and export wait for a leader', () => {
    const waitMs = (line: string) => {
      const command = read(line)
      return command.kind === 'status' || command.kind === 'export' ? command.waitMs : command
    }
    assert.deepEqual(['status', 'status --wait 0', 'export -o a --wait 2.5'].map(waitMs), [90_000, 0, 2500])
  })

  test('sets the names and times of wait, and refuses an empty name, as from an unset variable', () => {
    const wait = (line: string) => {
      const { names, forMs, timeoutMs } = read(line)
      return [names, forMs, timeoutMs]
    }
    assert.deepEqual(wait('wait shop'), [['shop'], null, 600_000])
    assert.deepEqual(wait('wait shop --for 0 2027 --timeout 1m30s'), [['shop', '2027'], 0, 90_000])
    assert.match(readCommandLine(['wait', 'shop', ''], {}).text, /^One name after wait is empty/)
  })

  test('sets the command of watch, and the minimum duration of a problem', () => {
    const watch = (line: string) => {
      const command = read(line)
      return command.kind === 'watch' ? [command.command, command.forMs] : command
    }
    assert.deepEqual(['watch', 'watch --on-trouble page --for 1m30s', 'watch --for 0', 'watch --for 45'].map(watch), [
      [null, 30_000],
      ['page', 90_000],
      [null, 0],
      [null, 45_000],
    ])
  })

  test('sets the retries and the heartbeat of watch', () => {
    const { retryMs, heartbeat } = read('watch --on-trouble page --retry 15m --heartbeat ping')
    assert.deepEqual([retryMs, heartbeat], [900_000, 'ping'])
    assert.deepEqual([read('watch').retryMs, read('watch').heartbeat], [86_400_000, null])
    assert.equal(read('watch --on-trouble page --retry 0').retryMs, 0)
  })

  test('sets the seed and the speed of a simulation', () => {
    const command = read('--simulate --seed 7 --speed 10')
    assert.deepEqual(command.kind === 'dashboard' && command.options.source, {
      kind: 'simulator',
      scenario: 'quiet-day',
      seed: 7,
      speed: 10,
    })
  })

  test('starts the simulator with a scenario file or the default scenario', () => {
    assert.deepEqual(read('simulate ./own.yaml --listen /s --seed 7'), {
      kind: 'simulate',
      options: { scenario: './own.yaml', seed: 7, speed: 1 },
      directory: '/s',
    })
    const usual = read('simulate --listen /s')
    assert.equal(usual.kind === 'simulate' && usual.options.scenario, 'quiet-day')
  })

  test('cuts off or lists simulated machines', () => {
    assert.deepEqual(read('machine cut node1 --listen /s'), {
      kind: 'machine',
      action: 'cut',
      name: 'node1',
      directory: '/s',
    })
    assert.deepEqual(read('machine ls --listen /s'), { kind: 'machine-list', directory: '/s' })
    assert.deepEqual(read('machine list --listen /s'), { kind: 'machine-list', directory: '/s' })
  })

  test('sets the file and the maximum size of a recording', () => {
    const record = (line: string) => {
      const command = read(line)
      return command.kind === 'dashboard' && command.options.record
    }
    assert.deepEqual(record('--record night.jsonl'), {
      file: 'night.jsonl',
      sizeBytes: 64 * 1024 * 1024,
      canRaiseSize: true,
    })
    assert.deepEqual(record('--record n --record-size 1.5'), {
      file: 'n',
      sizeBytes: 1.5 * 1024 * 1024,
      canRaiseSize: false,
    })
  })

  test('limits the bytes per second, also for a replay', () => {
    const bytesPerSecond = (line: string) => {
      const command = read(line)
      return command.kind === 'dashboard' && command.options.bytesPerSecond
    }
    assert.equal(bytesPerSecond(''), null)
    assert.equal(bytesPerSecond('--max-bytes-per-second 300'), 300)
    assert.equal(bytesPerSecond('replay night.jsonl --max-bytes-per-second=300'), 300)
  })

  test('replays, reports or exports a recording, or renders a tape', () => {
    const replay = read('replay night.jsonl --cast demo.cast --ascii')
    assert.ok(replay.kind === 'dashboard')
    assert.deepEqual(replay.options.source, { kind: 'recording', file: 'night.jsonl' })
    assert.equal(replay.options.castFile, 'demo.cast')
    assert.deepEqual(read('report a --from 12:00'), { kind: 'report', file: 'a', from: '12:00', to: null })
    assert.deepEqual(read('report --from -15m a --to=-1m'), { kind: 'report', file: 'a', from: '-15m', to: '-1m' })
    assert.deepEqual(read('export a --scrub -o b'), {
      kind: 'export',
      source: { kind: 'recording', file: 'a' },
      isScrubbed: true,
      output: 'b',
      waitMs: 90_000,
    })
    const live = read('export --host unix:///a -o b')
    assert.deepEqual(live.kind === 'export' && live.source, { kind: 'engine', hosts: ['unix:///a'], context: null })
    assert.deepEqual(read('render a.tape -o a.svg -o a.cast'), {
      kind: 'render',
      file: 'a.tape',
      outputs: ['a.svg', 'a.cast'],
      showsKeys: false,
      fontFile: null,
      fontSize: null,
      fromMs: null,
      toMs: null,
      speed: null,
      maxPauseMs: null,
    })
    assert.deepEqual(read('render a.cast --from 5 --to 1m30s --speed 2 --max-pause 500ms --show-keys --font-size 16'), {
      kind: 'render',
      file: 'a.cast',
      outputs: [],
      showsKeys: true,
      fontFile: null,
      fontSize: 16,
      fromMs: 5000,
      toMs: 90_000,
      speed: 2,
      maxPauseMs: 500,
    })
  })

  test('disables colours, as does NO_COLOR', () => {
    const hasColour = (line: string, environment = {}) => {
      const command = read(line, environment)
      return command.kind === 'dashboard' && command.options.hasColour
    }
    assert.equal(hasColour('--no-color'), false)
    assert.equal(hasColour('', { NO_COLOR: '1' }), false)
    assert.equal(hasColour('', { NO_COLOR: '' }), true)
    assert.equal(hasColour('--color=false'), false)
  })
})

test('a usage error names the problem and its solution in one sentence', () => {
  const table: readonly (readonly [string, string])[] = [
    ['--nope', 'There is no option --nope: see swarmtop --help'],
    ['--hots unix:///a', 'There is no option --hots: did you mean --host?'],
    ['--readonly', 'There is no option --readonly: did you mean --read-only?'],
    ['status --nope', 'There is no option --nope: see swarmtop help status'],
    ['-z', 'There is no option -z: see swarmtop --help'],
    ['-V', 'There is no option -V: see swarmtop --help'],
    ['-simulate', 'There is no option -simulate: did you mean --simulate?'],
    ['-color', 'There is no option -color: did you mean --no-color?'],
    ['--no-colour', 'There is no option --colour: did you mean --no-color?'],
    ['--readOnly=yes', 'There is no option --readOnly: did you mean --read-only?'],
    ['--color=never', '--color takes no value: write --no-color, or leave it out'],
    ['--read-only=yes', '--read-only takes no value: write --read-only, or leave it out'],
    ['--record a --record-size 1GiB', '--record-size must be 1 to 65536 MiB, not "1GiB"'],
    ['staus', 'There is no command "staus": did you mean status?'],
    ['help staus', 'There is no command "staus": did you mean status?'],
    ['help dashbord', 'There is no command "dashbord": did you mean dashboard?'],
    ['help tutorail', 'There is no command "tutorail": did you mean tutorial?'],
    ['help lost-leader', 'There is no command "lost-leader": did you mean swarmtop --simulate lost-leader?'],
    [
      'ps',
      'There is no command "ps": use status, watch, wait, plan, what-if, check-network, replay, report, export, render, simulate, machine, completion, manual, help, version, or no command for the dashboard',
    ],
    ['lost-leader', 'There is no command "lost-leader": did you mean swarmtop --simulate lost-leader?'],
    ['night.jsonl', 'There is no command "night.jsonl": did you mean swarmtop replay night.jsonl?'],
    ['ssh://m1', 'There is no command "ssh://m1": did you mean swarmtop --host ssh://m1?'],
    ['status extra', 'Unexpected argument "extra": see swarmtop help status'],
    ['--json', '--json only works with status, plan, what-if and check-network: swarmtop status --json'],
    ['--wait 5', '--wait only works with status, plan, what-if, check-network and export: swarmtop status --wait 30'],
    ['status --wait 91', '--wait must be a duration from 0s to 90s, like 30s or 1m30s, not "91"'],
    ['status --wait soon', '--wait must be a duration from 0s to 90s, like 30s or 1m30s, not "soon"'],
    ['export a -o b --wait 5', "--wait doesn't work with export FILE: see swarmtop help export"],
    ['--on-trouble page', '--on-trouble only works with watch: swarmtop watch --on-trouble COMMAND'],
    ['status --for 5m', '--for only works with watch and wait: swarmtop watch --for 5m'],
    ['wait', 'wait needs a stack or a service: swarmtop wait NAME'],
    ['wait shop --timeout 0', '--timeout must be a duration from 1s to 24h, like 30s or 1m30s, not "0"'],
    ['wait shop --json', '--json only works with status, plan, what-if and check-network: swarmtop status --json'],
    ['status --timeout 5', '--timeout only works with wait: swarmtop wait NAME --timeout 5m'],
    ['watch --on-trouble=', "--on-trouble needs a command, as in --on-trouble 'mail -s swarm ops@example.com'"],
    ['watch --retry 5m', '--retry only works with watch --on-trouble: swarmtop watch --on-trouble COMMAND --retry 1h'],
    ['watch --on-trouble page --retry', '--retry needs a duration, as in --retry 1h'],
    ['watch --on-trouble page --retry 2d', '--retry must be a duration from 0s to 24h, like 30s or 1m30s, not "2d"'],
    ['watch --heartbeat=', "--heartbeat needs a command, as in --heartbeat 'curl -fsS --max-time 10 URL'"],
    ['status --heartbeat ping', '--heartbeat only works with watch: swarmtop watch --heartbeat COMMAND'],
    ['watch --for soon', '--for must be a duration from 0s to 24h, like 30s or 1m30s, not "soon"'],
    ['watch --for -5s', '--for must be a duration from 0s to 24h, like 30s or 1m30s, not "-5s"'],
    ['watch --for=-5s', '--for must be a duration from 0s to 24h, like 30s or 1m30s, not "-5s"'],
    [
      'watch --wait 5',
      '--wait only works with status, plan, what-if, check-network and export: swarmtop status --wait 30',
    ],
    ['--interval 0', '--interval must be a duration from 0.1s to 1h, like 30s or 1m30s, not "0"'],
    ['--interval soon', '--interval must be a duration from 0.1s to 1h, like 30s or 1m30s, not "soon"'],
    [
      '--simulate default --host unix:///a',
      "--simulate doesn't work with --host or --context: swarmtop --simulate quiet-day",
    ],
    ['--seed 1', '--seed only works with a simulation: swarmtop --simulate --seed 7'],
    ['--speed 2', '--speed only works with a simulation, or with render CAST: swarmtop --simulate --speed 10'],
    ['--simulate default --seed 1.5', '--seed must be 0 to 4294967295 (a whole number), not "1.5"'],
    ['--simulate default --speed 0', '--speed must be 0.01 to 1000 times real time, not "0"'],
    ['--listen /s', '--listen only works with simulate and machine: swarmtop simulate --listen ./swarm'],
    ['simulate', 'simulate needs a folder for its sockets: swarmtop simulate --listen ./swarm'],
    ['simulate --listen', '--listen needs a folder, as in --listen ./swarm'],
    ['simulate a b --listen /s', 'Unexpected argument "b": see swarmtop help simulate'],
    [
      'simulate --listen /s --host unix:///a',
      '--host only works with the dashboard, status, watch, wait, plan, what-if, check-network and export',
    ],
    ['simulate --listen /s --read-only', '--read-only only works with the dashboard, replay and check-network'],
    ['simulate --listen /s --speed 5000', '--speed must be 0.01 to 1000 times real time, not "5000"'],
    [
      'machine',
      'machine needs an action (list, kill, poweroff, stop, start, cut, heal): swarmtop machine list --listen ./swarm',
    ],
    ['machine explode', 'machine has no action "explode": use list, kill, poweroff, stop, start, cut, heal'],
    ['machine kill', 'machine kill needs the name of a machine: swarmtop machine list --listen DIR shows them'],
    ['machine kill a', 'machine needs the folder of the simulation: swarmtop machine kill a --listen ./swarm'],
    ['machine kill a b --listen /s', 'Unexpected argument "b": see swarmtop help machine'],
    ['machine list a --listen /s', 'Unexpected argument "a": see swarmtop help machine'],
    ['machine kill a --listen /s --read-only', '--read-only only works with the dashboard, replay and check-network'],
    ['machine list --listen /s --seed 1', '--seed only works with a simulation: swarmtop --simulate --seed 7'],
    ['replay', 'replay needs a recording: swarmtop replay FILE'],
    ['replay a b', 'Unexpected argument "b": see swarmtop help replay'],
    [
      'replay a --host unix:///a',
      '--host only works with the dashboard, status, watch, wait, plan, what-if, check-network and export',
    ],
    ['replay a --record b', '--record only works with the dashboard and watch: swarmtop --record FILE'],
    ['report', 'report needs a recording: swarmtop report FILE'],
    ['report a --seed 1', '--seed only works with a simulation: swarmtop --simulate --seed 7'],
    ['report a --to', '--to needs a time, as in --to 12:30, or for a cast --to 40s'],
    ['report a --from --to 12:30', '--from needs a time, as in --from 12:30, or for a cast --from 10s'],
    ['--from 12:00', '--from only works with replay, report and render: swarmtop report FILE --from 12:00'],
    ['render a.cast a.gif', 'render reads one file: did you mean --output a.gif?'],
    ['render a.cast --from 12:30', '--from must be a duration from 0s to 1000h, like 30s or 1m30s, not "12:30"'],
    ['render a.cast --from 5 --to 5', '--to must be later than --from 5: both are counted from the start of the cast'],
    ['export a', 'export needs an output file: swarmtop export FILE --output COPY'],
    ['export a --host unix:///a -o b', "--host doesn't work with export FILE: see swarmtop help export"],
    ['export a -o b -o c', 'export writes only one file: remove the second --output'],
    ['status --scrub', '--scrub only works with export: swarmtop export FILE --scrub --output COPY'],
    ['render', 'render needs a tape or a cast: swarmtop render demo.tape'],
    ['render a --output', '--output needs a file, as in --output demo.gif'],
    ['status --cast a', '--cast only works with the dashboard and replay: swarmtop --cast demo.cast'],
    ['--max-bytes-per-second 0', '--max-bytes-per-second must be 10 to 1000000000 bytes, not "0"'],
    ['--max-bytes-per-second 2k', '--max-bytes-per-second must be 10 to 1000000000 bytes, not "2k"'],
    [
      'status --max-bytes-per-second 20',
      '--max-bytes-per-second only works with the dashboard and replay: swarmtop --max-bytes-per-second 2000',
    ],
    ...['plan', 'plan --', 'plan ./deploy.sh', 'plan docker stack deploy -c a.yml shop'].map(
      (line): [string, string] => [
        line,
        'plan needs a command after --: swarmtop plan -- docker stack deploy -c stack.yml shop',
      ],
    ),
    ['plan --json --markdown -- docker ps', 'Use either --json or --markdown, not both'],
    ['--record=', '--record needs a file, as in --record night.jsonl'],
    ['--record-size 5', '--record-size only works with --record: swarmtop --record night.jsonl --record-size 64'],
    ['--record a --cast ./a', "--record and --cast can't both write to ./a: use two different files"],
    ['--record a --record-size 0', '--record-size must be 1 to 65536 MiB, not "0"'],
    ['--host', '--host needs a URL, as in --host unix:///var/run/docker.sock'],
    ['--host --json status', '--host needs a URL, as in --host unix:///var/run/docker.sock'],
    ['--host= status --host', '--host needs a URL, as in --host unix:///var/run/docker.sock'],
  ]
  for (const [line, text] of table) assert.equal(usageErrorOf(line), text, line)
})

test('--help names every command and every option of the dashboard, in 45 lines', () => {
  const lines = formatHelp(null).split('\n')
  assert.ok(lines.length <= 45, `${lines.length} lines`)
  for (const name of COMMAND_NAMES)
    assert.ok(
      lines.some(line => line.startsWith(`  ${name} `)),
      name,
    )
  assert.deepEqual(
    findOptions(lines),
    listFlags('dashboard').map(([name]) => documentedFlag(name)),
  )
})

test('the helps of the commands have all options and scenarios, within 80 columns', () => {
  const lines = ([null, 'dashboard', ...COMMAND_NAMES] as const).flatMap(topic => formatHelp(topic).split('\n'))
  assert.deepEqual(new Set(findOptions(lines)), new Set(listFlags().map(([name]) => documentedFlag(name))))
  for (const name of SCENARIO_NAMES) assert.ok(formatHelp('dashboard').includes(`\n  ${name} `), name)
  for (const line of lines) assert.ok(line.length <= 80, line)
})

const findOptions = (lines: readonly string[]) =>
  lines.flatMap(line => /^ {2}(?:-\w, )?(--[\w-]+)/.exec(line)?.[1] ?? [])

test('a page of the manual is found by its name, its file or its command', () => {
  const table = [
    ['manual troubleshooting', 'troubleshooting'],
    ['manual maintenance', 'maintenance'],
    ['manual Plan.md#limits', 'plan'],
    ['manual watch', 'scripts'],
    ['help security', 'security'],
  ] as const
  for (const [line, page] of table)
    assert.deepEqual(read(line), { kind: 'manual', page, anchor: null, isAscii: false, hasColour: true }, line)
})

test('manual lists the pages, opens a section, or searches for other words', () => {
  const table = [
    ['manual', { kind: 'manual-list' }],
    [
      'manual plan/Limits --ascii --no-color',
      { kind: 'manual', page: 'plan', anchor: 'limits', isAscii: true, hasColour: false },
    ],
    ['manual drain', { kind: 'manual-search', words: ['drain'] }],
    ['manual plan drift', { kind: 'manual-search', words: ['plan', 'drift'] }],
    ['manual 4789/udp', { kind: 'manual-search', words: ['4789/udp'] }],
  ] as const
  for (const [line, command] of table) assert.deepEqual(read(line), command, line)
})

test('the help of a command has only its options and exit codes', () => {
  const help = formatHelp('status')
  assert.match(help, /swarmtop status \[--json\]/)
  assert.match(help, /\n {2}--wait SECONDS {2,}\w/)
  assert.match(help, /\n {2}1 degraded\n/)
  assert.match(help, /swarmtop manual scripts$/)
  assert.doesNotMatch(help, /--on-trouble|--listen|replay|Scenarios/)
})

test('the help of machine explains each action', () => {
  const help = formatHelp('machine')
  for (const action of ACTIONS) assert.match(help, new RegExp(`\\n  ${action} {2,}\\w+`))
  for (const line of help.split('\n')) assert.ok(line.length <= 80, line)
})

test('--read-only is accepted by all commands that change nothing, as part of an alias', () => {
  for (const line of ['status', 'watch', 'report a', 'export a -o b', 'render a.tape'])
    assert.equal(usageErrorOf(`--read-only ${line}`), usageErrorOf(line), line)
  const lists = (command: CommandName) => formatHelp(command).includes('--read-only')
  assert.deepEqual((['status', 'watch', 'export', 'replay'] as const).filter(lists), ['replay'])
})

test('help lists the exit codes that every command can have', () => {
  const listCodes = (topic: 'dashboard' | 'status') => formatHelp(topic).match(/(?<=^ {2})\d+/gm)
  const common = ['64', '66', '69', '70', '74', '130']
  assert.deepEqual(listCodes('dashboard'), common)
  assert.deepEqual(listCodes('status'), ['0', '1', '2', '3', ...common])
})

test('help and version can be requested in several ways', () => {
  const help = (command: string | null) => ({ kind: 'help', command })
  const table: readonly (readonly [string, unknown])[] = [
    ['--help', help(null)],
    ['-h', help(null)],
    ['help', help(null)],
    ['help status', help('status')],
    ['help dashboard', help('dashboard')],
    ['help plan', help('plan')],
    ['status --help', help('status')],
    ['--host unix:///a status -h', help('status')],
    ['--simulate help', help(null)],
    ...['--version', '-v', 'version', 'status -v', '--simulate version'].map(
      line => [line, { kind: 'version' }] as const,
    ),
  ]
  for (const [line, command] of table) assert.deepEqual(read(line), command, line)
})

test('completion requires the name of a supported shell', () => {
  const fish = { kind: 'completion', shell: 'fish' }
  assert.deepEqual(read('completion fish'), fish)
  // An alias may add options.
  for (const options of ['--host ssh://ops@m1', '--read-only', '--context=', '--simulate'])
    assert.deepEqual(read(`${options} completion fish`), fish, options)
  assert.equal(usageErrorOf('completion'), 'completion needs the name of your shell: bash, zsh, fish')
  assert.equal(usageErrorOf('completion tcsh'), 'There are no completions for "tcsh": use bash, zsh, fish')
})

test('times can have a unit', () => {
  const command = read('--interval 500ms --record a --record-size 1024')
  assert.ok(command.kind === 'dashboard')
  assert.deepEqual([command.options.intervalMs, command.options.record?.sizeBytes], [500, 2 ** 30])
  const status = read('status --wait 1m')
  assert.equal(status.kind === 'status' && status.waitMs, 60_000)
})

test('all durations can be written in the same ways', () => {
  for (const text of ['10', '1e1', '10s', '10000ms', '10 seconds']) {
    const [watch, status] = ['watch', 'status'].map(name =>
      readCommandLine([name, `--interval=${text}`, `--${name === 'watch' ? 'for' : 'wait'}=${text}`], {}),
    )
    assert.ok(watch?.kind === 'watch' && status?.kind === 'status', text)
    assert.deepEqual([watch.forMs, watch.options.intervalMs, status.waitMs], [10_000, 10_000, 10_000], text)
  }
})

test('npm start accepts a scenario, other options and a command', () => {
  const source = (line: string) => {
    const command = read(addDefaultSimulation(line.split(' ').filter(Boolean)).join(' '))
    return 'options' in command && 'source' in command.options ? [command.kind, command.options.source] : command
  }
  const usual = { kind: 'simulator', scenario: 'quiet-day', seed: 1, speed: 1 }
  assert.deepEqual(source(''), ['dashboard', usual])
  assert.deepEqual(source('--simulate lost-leader'), ['dashboard', { ...usual, scenario: 'lost-leader' }])
  assert.deepEqual(source('lost-leader --seed 2'), ['dashboard', { ...usual, scenario: 'lost-leader', seed: 2 }])
  assert.deepEqual(source('status --json'), ['status', usual])
  assert.deepEqual(source('status --simulate lost-leader'), ['status', { ...usual, scenario: 'lost-leader' }])
})

test('a repeated option has its last value', () => {
  const context = (line: string) => {
    const command = read(line)
    return command.kind === 'status' && command.options.source
  }
  for (const line of [
    '-c a -c b status',
    '--context a status --context=b',
    '--context=a status -cb',
    '--context a status -c=b',
  ])
    assert.deepEqual(context(line), { kind: 'engine', hosts: [], context: 'b' }, line)
})
