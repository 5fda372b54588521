import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { test } from 'node:test'

const FOUNDATION = ['operations', 'files', 'swarm', 'basics']
const BELOW_DASHBOARD = [
  'connections',
  'planning',
  'engine',
  'recording',
  'simulator',
  'process',
  'text',
  ...FOUNDATION,
]

/** The folders of `source/`, lowest first, and what each may import besides itself. All of that stands above it in this table. */
const MAY_IMPORT: Readonly<Record<string, readonly string[]>> = {
  basics: [],
  swarm: ['basics'],
  text: ['swarm', 'basics'],
  process: ['text', 'swarm/masking', 'basics'],
  files: ['basics'],
  simulator: ['files', 'swarm/api', 'swarm/rules', 'basics'],
  operations: ['swarm', 'basics'],
  recording: FOUNDATION,
  engine: FOUNDATION,
  planning: ['engine', 'simulator', ...FOUNDATION],
  connections: ['planning', 'engine', 'recording', 'simulator', 'process', ...FOUNDATION],
  dashboard: BELOW_DASHBOARD,
  report: [
    'dashboard/state',
    'dashboard/features/history/replay',
    'recording',
    'operations',
    'text',
    'swarm',
    'basics',
  ],
  demo: ['dashboard', ...BELOW_DASHBOARD],
  cli: ['demo', 'report', 'dashboard/entry-points', 'dashboard/options', 'dashboard/state', ...BELOW_DASHBOARD],
  'cli.ts': ['cli', 'basics'],
  build: ['cli', 'demo/pixels', 'simulator/scenarios', 'basics'],
}

/** The configuration checks the names of keys, screens and columns. One file reads them from the dashboard's tables. */
const FILE_MAY_IMPORT: Readonly<Record<string, readonly string[]>> = {
  'cli/configuration/dashboard-names.ts': ['dashboard/input/key-actions.ts', 'dashboard/screens/registry.ts'],
}

/** The parts of a folder, lowest first. A part imports only from itself and from lower parts. */
const PARTS: Readonly<Record<string, readonly string[]>> = {
  swarm: [
    'api',
    'rules',
    'masking',
    'connection',
    'snapshot',
    'nodes',
    'logs',
    'life',
    'cluster',
    'errors',
    'network',
    'doctor',
    'process-reading',
    'status-report',
  ],
  simulator: [
    'state',
    'raft',
    'events',
    'logs',
    'load',
    'overlay',
    'agent',
    'scheduler',
    'orchestrator',
    'allocator',
    'dispatcher',
    'leadership',
    'membership',
    'machines',
    'control-api',
    'engine-api',
    'scenarios',
    'simulator',
    'server',
  ],
  dashboard: [
    'state',
    'components',
    'screens',
    'features',
    'input',
    'frame',
    'headless',
    'update',
    'app',
    'options',
    'runtime',
    'terminal',
    'entry-points',
  ],
  cli: ['loader', 'parser', 'configuration', 'printer', 'reading', 'commands', 'run-configured-command', 'main'],
  'dashboard/features': [
    'navigation',
    'connection',
    'history',
    'logs',
    'inspect',
    'forms',
    // A confirmation starts the probes, and the network command opens that confirmation.
    'network/run-network-check',
    'operations',
    'network',
    'membership',
    'what-if',
    'nodes',
    'maintenance',
    'rebalance',
    'deploy',
    'secrets',
    'new-service',
    'edit',
    'recovery',
    'readings',
    'time',
  ],
}

/** Parts of the dashboard that open files and connections. The other parts import only these places. */
const CONNECTED = /^dashboard\/(features\/history\/(recorder|replay)|options|runtime|terminal|entry-points)[/.]/
const FOR_PURE_PARTS = [
  'dashboard',
  'recording',
  'operations',
  'files/yaml',
  'files/yaml-problems',
  'text',
  'swarm',
  'basics',
]

/** The only folders that use a package or a Node module. */
const BELONGS_TO: Readonly<Record<string, string>> = {
  dockerode: 'engine',
  'node:http': 'engine simulator/server planning/sandbox',
  'node:fs':
    'engine files simulator/server simulator/scenarios/built-in recording planning/sandbox connections dashboard/features/history dashboard/runtime dashboard/terminal report demo cli build',
  'node:child_process': 'engine connections cli dashboard/terminal',
  yaml: 'files',
  marked: 'cli/commands/manual',
  '@xterm/headless': 'demo',
}

type Import = { readonly from: string; readonly to: string }

test('folders import one way, types included', () => {
  const wrong = importsOfSource()
    .filter(({ to }) => to.startsWith('.') && !to.endsWith('/package.json'))
    .map(({ from, to }) => ({ from, to: join(dirname(from), to) }))
    .filter(({ from, to }) => !mayImport(from, to))
  assert.deepEqual(wrong.map(explain), [])
})

test('cli takes from the dashboard only its entry points with their options, its state and the names for the configuration', () => {
  const files = [
    'entry-points/connect.ts',
    'options.ts',
    'state/hosts.ts',
    'input/key-actions.ts',
    'runtime/perform.ts',
    'terminal/run-dashboard.ts',
    'features/connection/polling.ts',
    'components/line.tsx',
    'update.ts',
  ]
  const listAllowed = from => files.filter(file => mayImport(from, `dashboard/${file}`))
  assert.deepEqual(listAllowed('cli/main.ts'), files.slice(0, 3))
  assert.deepEqual(listAllowed('cli/configuration/dashboard-names.ts'), files.slice(0, 4))
  assert.deepEqual(listAllowed('connections/engines.ts'), [])
})

function mayImport(from: string, to: string): boolean {
  if (FILE_MAY_IMPORT[from]?.includes(to)) return true
  const folder = folderOf(from)
  if (folder === 'dashboard' && !CONNECTED.test(from) && !FOR_PURE_PARTS.some(place => isIn(place, to))) return false
  if (folder !== folderOf(to)) return MAY_IMPORT[folder]?.some(place => isIn(place, to)) === true
  return Object.entries(PARTS)
    .filter(([place]) => isIn(place, from) && isIn(place, to))
    .every(([place, parts]) => rankOf(place, parts, to) <= rankOf(place, parts, from))
}

/** `place`: a folder, or a file below one, without its extension. */
const isIn = (place: string, file: string): boolean =>
  file.startsWith(`${place}/`) || (place.includes('/') && file.replace(/\.tsx?$/, '') === place)

const rankOf = (place: string, parts: readonly string[], file: string): number =>
  parts.findIndex(part => isIn(`${place}/${part}`, file))

test('each folder imports only from folders above it in the table', () => {
  const order = Object.keys(MAY_IMPORT)
  const wrong = Object.entries(MAY_IMPORT).flatMap(([folder, allowed]) =>
    allowed
      .filter(place => order.findIndex(other => isIn(other, `${place}/`)) >= order.indexOf(folder))
      .map(place => `${folder} is above ${place}`),
  )
  assert.deepEqual(wrong, [])
})

test('every folder has its rule, every part its place', () => {
  const files = importsOfSource().map(({ from }) => from)
  const missing = files.filter(file => {
    const hasNoPlace = Object.entries(PARTS).some(
      ([place, parts]) => isIn(place, file) && rankOf(place, parts, file) < 0,
    )
    return hasNoPlace || MAY_IMPORT[folderOf(file)] === undefined
  })
  assert.deepEqual([...new Set(missing)], [])
})

test('packages and Node modules are used only in their folders', () => {
  const wrong = importsOfSource().filter(({ from, to }) => {
    const places = BELONGS_TO[to.replace(/\/promises$/, '')]?.split(' ')
    return places !== undefined && !places.some(place => from.startsWith(`${place}/`))
  })
  assert.deepEqual(wrong.map(explain), [])
})

test('only <Line> creates a <Text>, so all text passes through visibleText', () => {
  const root = join(import.meta.dirname, '..', 'source')
  const files = globSync('**/*.{ts,tsx}', { cwd: root }).filter(file =>
    USES_TEXT.test(readFileSync(join(root, file), 'utf8')),
  )
  assert.deepEqual(files, ['dashboard/components/line.tsx'])
})

/** Ink's components that print their children, by name or with the whole module, and the element behind them. */
const USES_TEXT = /\b(Text|Transform)\b[^}]*\} from 'ink'|\*( as \w+)? from 'ink'|import\('ink'\)|\bink-text\b/

test('no files import each other in a circle, types included', () => {
  assert.deepEqual(findCircle(graphOf(importsOfSource())), [])
})

function graphOf(imports: readonly Import[]): ReadonlyMap<string, readonly string[]> {
  const inside = imports.filter(({ to }) => to.startsWith('.'))
  const byFile = Map.groupBy(inside, ({ from }) => from)
  return new Map(Array.from(byFile, ([from, all]) => [from, all.map(({ to }) => join(dirname(from), to))]))
}

const STATUS_FILES = [
  'cli.ts',
  'cli/main.ts',
  'cli/commands/help/help.ts',
  'cli/run-configured-command.ts',
  'cli/commands/status/run-status.ts',
]

function listLoaded(files: readonly string[]): readonly string[] {
  const imports = importsOfSource('start')
  const loaded = new Set(files)
  for (const file of loaded) {
    for (const { to } of imports.filter(({ from }) => from === file)) {
      loaded.add(to.startsWith('.') ? join(dirname(file), to) : to)
    }
  }
  return [...loaded]
}

test('nothing heavy is loaded before a command needs it', () => {
  const loaded = listLoaded([...STATUS_FILES, 'cli/commands/start-dashboard.ts'])
  assert.ok(loaded.includes('dashboard/update.ts'), 'the dashboard is not found by its imports')
  assert.deepEqual(
    loaded.filter(file => HEAVY.test(file) && !LIGHT.has(file)),
    [],
  )
})

test('--version, --help and status load no screen', () => {
  const loaded = listLoaded(STATUS_FILES)
  assert.ok(loaded.includes('dashboard/headless.ts'), 'the polling is not found by its imports')
  assert.deepEqual(
    loaded.filter(file => /^(ink|react)$|^dashboard\/(screens|frame|input)\/|\.tsx$/.test(file)),
    [],
  )
})

/** Modules that are loaded only when they are needed. */
const HEAVY =
  /^(yaml|zod|diff|marked|blessed|blessed-contrib|@xterm\/headless)(\/|$)|^(simulator|planning|recording|report|demo|dashboard\/features\/history\/(recorder|replay))\/|^dashboard\/components\/chart\/blessed/

/** The names of the scenarios, for the help, and the code that starts the workers of plans. */
const LIGHT: ReadonlySet<string> = new Set([
  'simulator/scenarios/names.ts',
  'planning/worker-pool.ts',
  'planning/worker-calls.ts',
])

/** `start`: without types and dynamic imports. */
function importsOfSource(which: 'all' | 'start' = 'all'): readonly Import[] {
  const root = join(import.meta.dirname, '..', 'source')
  return globSync('**/*.{ts,tsx}', { cwd: root }).flatMap(file => {
    const whole = readFileSync(join(root, file), 'utf8')
    const text = which === 'all' ? whole : whole.replace(/^(import|export) type [^']*'[^']*'/gm, '')
    const found = text.matchAll(
      which === 'start' ? /(?:from|import)\s*'([^']+)'/g : /(?:from|import)\s*\(?\s*'([^']+)'/g,
    )
    return Array.from(found, ([, to = '']) => ({ from: file, to }))
  })
}

/** `swarm`, or `cli.ts`, the only file directly in `source/`. */
const folderOf = (file: string): string => file.split('/')[0] ?? ''

function explain({ from, to }: Import): string {
  return `${from} must not import ${to}`
}

function findCircle(graph: ReadonlyMap<string, readonly string[]>): readonly string[] {
  const done = new Set<string>()
  const visit = (file: string, path: readonly string[]): readonly string[] => {
    if (path.includes(file)) return [...path.slice(path.indexOf(file)), file]
    if (done.has(file)) return []
    for (const next of graph.get(file) ?? []) {
      const circle = visit(next, [...path, file])
      if (circle.length > 0) return circle
    }
    done.add(file)
    return []
  }
  for (const file of graph.keys()) {
    const circle = visit(file, [])
    if (circle.length > 0) return circle
  }
  return []
}

/** Benchmarks also start other builds and other programs. */
function findTestCode(pattern: RegExp): readonly string[] {
  const cwd = import.meta.dirname
  return globSync('*/**/*.{ts,tsx}', { cwd, exclude: ['bench/**'] })
    .filter(file => pattern.test(readFileSync(join(cwd, file), 'utf8')))
    .toSorted()
}

test('tests start the dashboard with startDashboard, apart from the unit tests of the loop and its frames', () => {
  assert.deepEqual(findTestCode(/\bstart(Program|ProgramOnSimulator|VirtualTimeProgram)\(/), [
    'dashboard/runtime/program.test.ts',
    'dashboard/terminal/frames.test.ts',
    'helpers/start-dashboard.ts',
  ])
})

test('tests start the built program with swarmtop', () => {
  assert.deepEqual(findTestCode(/^(?=.*process\.execPath)(?=.*\bcli\.js)/s), ['helpers/built-program.ts'])
})

test('a test that renders a component is a .tsx file, so that it gets the warnings of React', () => {
  const files = findTestCode(/'ink-testing-library'|\/render-(component|screen|live)\.tsx'/)
  assert.ok(files.length > 0)
  assert.deepEqual(
    files.filter(file => !file.endsWith('.tsx')),
    [],
  )
})
