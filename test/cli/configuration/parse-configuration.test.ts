import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { parseConfiguration } from '../../../source/cli/configuration/parse-configuration.ts'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { formatKey } from '../../../source/dashboard/state/key-groups.ts'

function parse(text: string) {
  const parsed = parseConfiguration(text, 'config.yaml')
  assert.ok(parsed.ok, parsed.ok ? '' : parsed.text)
  return parsed.configuration
}

function errorsOf(text: string): readonly string[] {
  const parsed = parseConfiguration(text, 'config.yaml')
  return parsed.ok ? [] : parsed.text.split('\n')
}

/** The keys that a configuration assigns to an action. */
const keysOf = (text: string, name: string) => parse(text).bindings?.find(binding => binding.name === name)?.keys

describe('a configuration', () => {
  test('contains only the settings in its file', () => {
    assert.deepEqual(parse('theme: light\nbell: true'), { theme: 'light', hasBell: true })
  })

  test('can be empty or contain only comments', () => {
    assert.deepEqual(parse('# theme: light\n'), {})
    assert.deepEqual(parse(''), {})
  })

  test('can contain all settings', () => {
    const text = `
interval: 2s
theme: high-contrast
screen: tasks
time: utc
zone-label: example.com/hall
shared-paths: /mnt/nfs
bell: true
mouse: false
measure: true
columns: { nodes: [hostname, status], services: [name], tasks: [Name, image] }
read-only: true
ascii: false
color: false
`
    assert.deepEqual(parse(text), {
      intervalMs: 2000,
      theme: 'high-contrast',
      screen: 'tasks',
      timeZone: 'utc',
      zoneLabel: 'example.com/hall',
      sharedPaths: ['/mnt/nfs'],
      hasBell: true,
      hasMouse: false,
      isMeasuring: true,
      columns: { nodes: ['hostname', 'status'], services: ['name'], tasks: ['name', 'image'] },
      isReadOnly: true,
      isAscii: false,
      hasColour: false,
    })
  })

  test('has one rule for all nodes, or rules in their order', () => {
    assert.deepEqual(parse('nodes: ssh://{address}').nodeRules, [{ pattern: '*', url: 'ssh://{address}' }])
    assert.deepEqual(parse('nodes:\n  w*: No\n  db1: tcp://db1:2376').nodeRules, [
      { pattern: 'w*', url: 'off' },
      { pattern: 'db1', url: 'tcp://db1:2376' },
    ])
  })

  test('accepts an interval with a unit, or in seconds', () => {
    const table = [
      ['2s', 2000],
      ['0.5', 500],
      ['3', 3000],
      ['250ms', 250],
      ['1m30s', 90_000],
    ] as const
    for (const [text, intervalMs] of table) assert.equal(parse(`interval: ${text}`).intervalMs, intervalMs, text)
  })

  test('accepts every boolean of YAML', () => {
    for (const word of ['true', 'True', 'YES', 'yes', 'on', 'On', 'y'])
      assert.equal(parse(`bell: ${word}`).hasBell, true)
    for (const word of ['false', 'FALSE', 'no', 'No', 'off', 'n']) assert.equal(parse(`bell: ${word}`).hasBell, false)
  })

  test('accepts words in any letter case', () => {
    const text = 'theme: High-Contrast\nscreen: Nodes\ntime: UTC\ncolumns: { nodes: [HOSTNAME, Status] }'
    assert.deepEqual(parse(text), {
      theme: 'high-contrast',
      screen: 'nodes',
      timeZone: 'utc',
      columns: { nodes: ['hostname', 'status'] },
    })
  })
})

describe('keys', () => {
  test('can be changed for single actions, and take x from the shell', () => {
    const { bindings = [] } = parse('keys: { drain: x, page-down: [ctrl+v, PgDn] }')
    const changed = bindings.filter((binding, index) => binding !== KEY_ACTIONS[index])
    assert.deepEqual(
      changed.map(({ name, keys }) => [name, keys]),
      [
        ['page-down', ['ctrl+v', 'pagedown']],
        ['drain', ['x']],
        ['shell', []],
      ],
    )
  })

  test('take % from measure without a clash', () => {
    const { bindings = [] } = parse('keys: { why: "%" }')
    assert.deepEqual(bindings.find(({ name }) => name === 'measure')?.keys, [])
  })

  test('take Z from revert-deploy without a clash', () => {
    const { bindings = [] } = parse('keys: { drain: Z }')
    assert.deepEqual(
      bindings.filter(({ keys }) => keys.includes('Z')).map(({ name }) => name),
      ['drain'],
    )
  })

  test('can be written as the help shows them, in any case', () => {
    const table = [
      ['Ctrl+V', 'ctrl+v'],
      ['Space', 'space'],
      ['F5', 'f5'],
      ['↑', 'up'],
      ['Z', 'Z'],
      ['#', '#'],
      ['é', 'é'],
      ['Enter', 'enter'],
      ['ESC', 'esc'],
      ['PgDn', 'pagedown'],
      ['pageup', 'pageup'],
      ['Shift+Tab', 'shift+tab'],
    ] as const
    const taken = KEY_ACTIONS.filter(({ group, name }) => group === 'everywhere' && name !== 'drain')
    const freed = taken.map(({ name }) => `${name}: []`).join(', ')
    for (const [written, key] of table) {
      assert.deepEqual(keysOf(`keys: { ${freed}, drain: "${written}" }`, 'drain'), [key], written)
    }
  })

  test('are removed by an empty list', () => {
    assert.deepEqual(keysOf('keys: { drain: [] }', 'drain'), [])
  })

  test('can be swapped between two actions', () => {
    const text = 'keys: { drain: a, activate: d }'
    assert.deepEqual([keysOf(text, 'drain'), keysOf(text, 'activate')], [['a'], ['d']])
  })

  test('can be set to their defaults, for one action or for all', () => {
    const own = KEY_ACTIONS.map(({ name, keys }) => `{ ${name}: ${JSON.stringify(keys)} }`)
    for (const keys of own) assert.deepEqual(parse(`keys: ${keys}`).bindings, KEY_ACTIONS, keys)
    const all = KEY_ACTIONS.map(({ name, keys }) => `  ${name}: ${JSON.stringify(keys.map(formatKey))}`)
    assert.deepEqual(parse(`keys:\n${all.join('\n')}`).bindings, KEY_ACTIONS)
  })

  test('can be added to the defaults, for one action or for all', () => {
    const free = Array.from({ length: KEY_ACTIONS.length }, (_, index) => String.fromCodePoint(0x4e00 + index))
    const own = KEY_ACTIONS.map(({ name, keys }, index) => `${name}: ${JSON.stringify([...keys, free[index]])}`)
    for (const [index, keys] of own.entries()) {
      const { name = '' } = KEY_ACTIONS[index] ?? {}
      assert.equal(keysOf(`keys: { ${keys} }`, name)?.at(-1), free[index], keys)
    }
    const { bindings = [] } = parse(`keys:\n  ${own.join('\n  ')}`)
    assert.deepEqual(
      bindings.map(({ keys }) => keys.at(-1)),
      free,
    )
  })

  test('of a global action can include a key that one screen uses for another action', () => {
    assert.deepEqual(keysOf('keys: { why: [w, W] }', 'why'), ['w', 'W'])
  })

  test('can have different actions on a node and on a service', () => {
    assert.deepEqual(keysOf('keys: { drain: f }', 'drain'), ['f'])
  })
})

const WRONG: Readonly<Record<string, readonly [text: string, ...errors: string[]]>> = {
  'a list instead of a map': ['- theme', 'config.yaml:1:1: The file should be a map of keys and values, not a list'],
  'invalid YAML': [
    'theme: [',
    'config.yaml:1:9: Flow sequence in block collection must be sufficiently indented and end with a ]',
  ],
  'an unknown setting': ['themes: light', 'config.yaml:1:1: Unknown key "themes": did you mean theme?'],
  'an unknown theme': [
    'theme: solarised',
    'config.yaml:1:1: theme should be one of safe, dark, light, high-contrast, not "solarised"',
  ],
  'a short interval': [
    'interval: 10ms',
    'config.yaml:1:1: interval should be a time from 100ms to 1h, like 2s, or a number of seconds, not "10ms"',
  ],
  'an invalid boolean': ['bell: loud', 'config.yaml:1:1: bell should be true or false, not "loud"'],
  'an unknown panel': [
    'columns: { node: [hostname] }',
    'config.yaml:1:12: Unknown key "node" in columns: did you mean nodes?',
  ],
  'an unknown column': [
    'columns:\n  nodes: [hostname, stauts]',
    'config.yaml:2:21: nodes has no column "stauts": did you mean status?',
  ],
  'a duplicate column': [
    'columns:\n  nodes: [status, status]',
    'config.yaml:2:19: The column status is listed twice: remove one',
  ],
  'an empty list of columns': ['columns: { nodes: [] }', 'config.yaml:1:12: columns.nodes needs at least one entry'],
  'an unknown action': ['keys: { drian: x }', 'config.yaml:1:9: There is no action "drian": did you mean drain?'],
  'a key that terminals cannot send': [
    'keys: { drain: ctrl+i }',
    'config.yaml:1:9: keys.drain should be a key, like x, ctrl+d, f5, pagedown or space, not "ctrl+i"',
  ],
  'a key in another notation': [
    'keys: { drain: Shift+x }',
    'config.yaml:1:9: keys.drain should be a key, like x, ctrl+d, f5, pagedown or space, not "Shift+x"',
  ],
  'columns without brackets': [
    "columns: { nodes: 'hostname, status' }",
    'config.yaml:1:12: columns.nodes should be a list, not a single value',
  ],
  'an action without a key': ['keys: { drain: }', 'config.yaml:1:9: keys.drain should be a list, not nothing'],
  'one key for two actions on a node': [
    'keys: { drain: p }',
    'config.yaml:1:9: p is the key of both drain and promote on a node: give one of them another key',
  ],
  'the key of a global action': [
    'keys: { drain: q }',
    'config.yaml:1:9: q is the key of both drain and leave on a node: give one of them another key',
  ],
  'a key for the selected task of a node': [
    'keys: { drain: J }',
    'config.yaml:1:9: J is the key of both drain and to-service on a node: give one of them another key',
  ],
  'a key for the selected task of a service': [
    'keys: { to-node: r }',
    'config.yaml:1:9: r is the key of both to-node and force-update on a task: give one of them another key',
  ],
  'one key for two global actions': [
    'keys: { filter: z, command: z }',
    'config.yaml:1:9: z is the key of both filter and command everywhere: give one of them another key',
  ],
  'an unknown placeholder': [
    'nodes: ssh://ops@{host}',
    'config.yaml:1:1: There is no placeholder {host} in nodes: use {hostname} or {address}',
  ],
  'a misspelled placeholder': [
    'nodes:\n  w1: ssh://ops@{adress}',
    'config.yaml:2:3: There is no placeholder {adress} in nodes: did you mean {address}?',
  ],
  'a template of Swarm as a placeholder': [
    'nodes: ssh://ops@{{.Node.Hostname}}',
    'config.yaml:1:1: There is no placeholder {{.Node.Hostname}} in nodes: use {hostname} or {address}',
  ],
  'a pattern without quotes': ['nodes:\n  *.prod: off', 'config.yaml:2:11: Put *.prod in quotes: "*.prod"'],
  'a node without a URL': [
    'nodes: { w1: ops@w1 }',
    'config.yaml:1:10: A URL in nodes needs ssh://, tcp:// or unix:// at its start, as in ssh://ops@{hostname}',
  ],
  'several problems': [
    'bell: loud\nmouse: grey',
    'config.yaml:1:1: bell should be true or false, not "loud"',
    'config.yaml:2:1: mouse should be true or false, not "grey"',
  ],
  'a duplicate setting': [
    'bell: true\nbell: false',
    'config.yaml:2:1: The key bell is set twice in the same map: remove one',
  ],
}

describe('an error names the place of', () => {
  for (const [what, [text, ...errors]] of Object.entries(WRONG)) {
    test(what, () => assert.deepEqual(errorsOf(text), errors))
  }
})

describe('the error advises quotes for the command', () => {
  for (const line of [
    'due: ! needs-restarting -r',
    'due: ! [ -f /due ]',
    'due: [ -f /due ]',
    'due: [ -f /due ] && echo due',
    'up: { a; b; }',
    'up: "$HOME/a" && b',
    'up: a | grep "Error: b"',
    'up: @upgrade',
    '@upgrade: apk upgrade',
  ]) {
    test(line, () => {
      const errors = errorsOf(`maintenance:\n  commands:\n    ${line}\n  timeout: 5m\n`)
      assert.match(errors.join('\n'), /^config.yaml:3:\d+: .* in quotes.*$/)
    })
  }
})

for (const [value, warning] of [
  ['/mnt/nfs, /srv/share', /^config.yaml:2:\d+: .* one path: write \[\/mnt\/nfs, \/srv\/share\]$/],
  ['/mnt/nfs /srv/share', /write \[\/mnt\/nfs, \/srv\/share\]$/],
  ['/mnt/nfs:/srv/share/*', /write \[\/mnt\/nfs, \/srv\/share\]$/],
  [
    '\n  - /srv\n  - /mnt/nfs/*',
    /^config.yaml:4:\d+: .* no wildcards: write \/mnt\/nfs, which includes its subfolders$/,
  ],
  ['/mnt/nfs*', /no wildcards: list each folder/],
  ['/*', /no wildcards: list each folder/],
  ['[/mnt/nfs/, /srv/my share]', /^$/],
]) {
  test(`shared-paths: ${JSON.stringify(value)} loads, and its warning matches ${warning}`, () => {
    const { configuration, warnings } = parseConfiguration(`bell: true\nshared-paths: ${value}`, 'config.yaml')
    assert.equal(configuration.hasBell, true)
    assert.match(warnings.join('\n'), warning)
  })
}
