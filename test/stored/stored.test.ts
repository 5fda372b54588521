import assert from 'node:assert/strict'
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, describe, test } from 'node:test'
import { constants, gunzipSync } from 'node:zlib'
import { exportRecording } from '../../source/cli/commands/export/run-export.ts'
import { reportRecording } from '../../source/cli/commands/run-report.ts'
import { formatConfig } from '../../source/cli/configuration/format-config.ts'
import { loadConfiguration } from '../../source/cli/configuration/load-configuration.ts'
import { resolveOptions } from '../../source/cli/configuration/resolve-options.ts'
import { loadSimulationStart } from '../../source/connections/load-scenario.ts'
import { openReplay } from '../../source/dashboard/entry-points/open-replay.ts'
import type { Timeline } from '../../source/dashboard/features/history/replay/timeline.ts'
import { loadMaintenance } from '../../source/dashboard/runtime/maintenance-files.ts'
import { DEFAULT_PREFERENCES } from '../../source/dashboard/state/initial-state.ts'
import { describeEntry } from '../../source/dashboard/state/journal-text.ts'
import { screenOf } from '../../source/dashboard/state/screen.ts'
import { parseTape } from '../../source/demo/tape/parse-tape.ts'
import type { RecordedEntry, RecordedLine } from '../../source/recording/line.ts'
import { readRecording } from '../../source/recording/read-recording.ts'
import { upgradeEntry } from '../../source/recording/upgrade-entry.ts'
import type { ApiReading } from '../../source/swarm/api/info.ts'
import { readSnapshot } from '../../source/swarm/snapshot/snapshot.ts'
import { AppOnSwarm } from '../helpers/dashboard/app-on-swarm.ts'
import { drawLastMoment } from '../helpers/dashboard/watched-frames.ts'
import { readingOf } from '../helpers/planning-builders.ts'
import { frameOf } from '../helpers/rendering/frame.tsx'
import { driveSwarm } from '../helpers/simulated-swarm.ts'

/*
 * Opens the files that released versions have saved; `readme.md` lists them. The tests compare facts, because the
 * wording may change.
 */

const STORED = 'test/stored'
const stored = (name: string): string => join(STORED, name)
const read = (name: string): string => readFileSync(stored(name), 'utf8')
const readJson = (name: string): unknown => JSON.parse(read(name))

const folder = mkdtempSync(join(tmpdir(), 'swarmtop-stored-'))
after(() => rmSync(folder, { recursive: true, force: true }))
const temporary = (name: string): string => join(folder, name.replaceAll('/', '-'))

/** All that is expected is there as it was; a later version may know more besides. */
function assertKept(actual: unknown, expected: unknown, place: string): void {
  if (typeof expected !== 'object' || expected === null) {
    assert.equal(actual, expected, place)
    return
  }
  assert.ok(typeof actual === 'object' && actual !== null, `${place} is missing`)
  if (Array.isArray(expected))
    assert.equal((actual as readonly unknown[]).length, expected.length, `length of ${place}`)
  for (const [name, value] of Object.entries(expected)) {
    assertKept((actual as Readonly<Record<string, unknown>>)[name], value, `${place}.${name}`)
  }
}

type Recording = {
  readonly file: string
  /** The oldest first, if the recording has several. */
  readonly segments?: readonly string[]
  /** At how many moments one can stop. */
  readonly moments: number
  /** At its end. */
  readonly nodes: readonly string[]
  readonly services: readonly string[]
}

const RECORDINGS: readonly Recording[] = [
  {
    file: 'recordings-v1/operations.jsonl',
    moments: 391,
    nodes: [
      'm1 manager ready active 8 tasks zone=a',
      'm2 manager ready active 7 tasks zone=b',
      'm3 manager ready active 5 tasks zone=c',
      'w1 worker ready active 7 tasks disk=ssd zone=a',
      'w2 worker ready active 7 tasks zone=b',
      'w3 worker ready active 11 tasks zone=c',
    ],
    services: [
      'api shop/api:4.8 4 of 9 tasks run',
      'edge traefik:3.4 6 of 11 tasks run',
      'orders postgres:17 1 of 2 tasks run',
      'search opensearch:3 2 of 5 tasks run',
      'web shop/web:3.2 6 of 18 tasks run',
    ],
  },
  {
    file: 'recordings-v1/segments.jsonl.gz',
    segments: ['recordings-v1/segments.jsonl.gz.1', 'recordings-v1/segments.jsonl.gz'],
    moments: 198,
    nodes: [
      'full worker ready pause 0 tasks',
      'm1 manager ready active 8 tasks zone=a',
      'm2 manager ready active 7 tasks zone=a',
      'm3 manager ready active 5 tasks zone=a',
      'old worker ready drain 0 tasks',
      'w1 worker ready active 5 tasks zone=b disk=ssd',
      'w2 worker ready active 6 tasks zone=b disk=ssd',
    ],
    services: [
      'agent shop/agent:1 5 of 5 tasks run',
      'api shop/api:1.9 4 of 4 tasks run',
      'broken shop/broken:1 0 of 1 tasks run',
      'cache shop/cache:7 1 of 2 tasks run',
      'import shop/import:5 2 of 2 tasks run',
      'late shop/late:1 1 of 3 tasks run',
      'lost shop/lost:1 0 of 5 tasks run',
      'search shop/search:3 1 of 1 tasks run',
      'sweep shop/sweep:1 5 of 5 tasks run',
      'web shop/web:3.1 2 of 3 tasks run',
    ],
  },
  {
    file: 'exports-v1/one-moment.jsonl',
    moments: 1,
    nodes: [
      'full worker ready pause 0 tasks',
      'm1 manager ready active 10 tasks zone=a',
      'm2 manager ready active 7 tasks zone=a',
      'm3 manager ready active 5 tasks zone=a',
      'old worker ready drain 0 tasks',
      'w1 worker ready active 6 tasks zone=b disk=ssd',
      'w2 worker ready active 8 tasks zone=b disk=ssd',
    ],
    services: [
      'agent shop/agent:1 5 of 5 tasks run',
      'api shop/api:2.0 4 of 6 tasks run',
      'broken shop/broken:1 0 of 1 tasks run',
      'cache shop/cache:7 1 of 2 tasks run',
      'import shop/import:5 2 of 2 tasks run',
      'late shop/late:1 3 of 3 tasks run',
      'lost shop/lost:1 0 of 5 tasks run',
      'search shop/search:3 1 of 1 tasks run',
      'sweep shop/sweep:1 5 of 5 tasks run',
      'web shop/web:3.1 2 of 6 tasks run',
    ],
  },
  {
    file: 'exports-v1/scrubbed.jsonl',
    moments: 391,
    nodes: [
      'node-1 manager ready active 8 tasks zone=zone-2',
      'node-2 manager ready active 7 tasks zone=zone-3',
      'node-3 manager ready active 5 tasks zone=zone-1',
      'node-4 worker ready active 7 tasks label-1=value-1 zone=zone-2',
      'node-5 worker ready active 7 tasks zone=zone-3',
      'node-6 worker ready active 11 tasks zone=zone-1',
    ],
    services: [
      'service-1 image-4:tag-1 4 of 9 tasks run',
      'service-2 image-1:tag-1 6 of 11 tasks run',
      'service-4 image-2:tag-1 1 of 2 tasks run',
      'service-5 image-6:tag-1 2 of 5 tasks run',
      'service-6 image-3:tag-1 6 of 18 tasks run',
    ],
  },
  {
    file: 'recordings-v1/measurements.jsonl',
    moments: 224,
    nodes: [
      'm1 manager ready active 2 tasks zone=a',
      'm2 manager ready active 3 tasks zone=a',
      'm3 manager ready active 2 tasks zone=a',
      'spare worker down active 0 tasks',
      'w1 worker ready active 2 tasks zone=b',
      'w2 worker ready active 2 tasks zone=b',
    ],
    services: [
      'api shop/api:1.9 4 of 5 tasks run',
      'cache redis:8 1 of 1 tasks run',
      'edge shop/edge:1 2 of 2 tasks run',
      'shop_web shop/web:3.1 2 of 3 tasks run',
    ],
  },
  {
    file: 'recordings-v1/edits.jsonl',
    moments: 196,
    nodes: [
      'm1 manager ready active 4 tasks zone=a',
      'm2 manager ready active 3 tasks zone=a',
      'm3 manager ready active 3 tasks zone=a',
      'w1 worker ready active 3 tasks zone=b',
      'w2 worker ready active 2 tasks zone=b',
    ],
    services: ['api shop/api:1.9 3 of 9 tasks run', 'mailer shop/mailer:2 2 of 6 tasks run'],
  },
  {
    file: 'recordings-v1/stopped-stack.jsonl',
    moments: 128,
    nodes: [
      'm1 manager ready active 3 tasks zone=a',
      'm2 manager ready active 2 tasks zone=a',
      'm3 manager ready active 2 tasks zone=a',
      'w1 worker ready active 3 tasks zone=b',
      'w2 worker ready active 2 tasks zone=b',
    ],
    services: [
      'api shop/api:1.9@sha256:884407ec9cc05d77e36e0b00b413e3e72c8a99aa91480153902666b25058f996 3 of 7 tasks run',
      'db postgres:17@sha256:9dbb4664125bb18cc08edd4ff224909eca8e6fe074119a2c2b1451d5e19e7dbc 1 of 1 tasks run',
      'edge traefik:3.4@sha256:859b9259a6e4d6d95548328d52fb85602cbe44f22058f178e9dbd857bd1278e9 2 of 4 tasks run',
    ],
  },
  {
    file: 'exports-v1/stack-labels.jsonl',
    moments: 1,
    nodes: [
      'm1 manager ready active 2 tasks zone=a',
      'm2 manager ready active 1 tasks zone=a',
      'm3 manager ready active 1 tasks zone=a',
      'w1 worker ready active 1 tasks zone=b',
      'w2 worker ready active 2 tasks zone=b',
    ],
    services: [
      'api shop/api:1.9@sha256:884407ec9cc05d77e36e0b00b413e3e72c8a99aa91480153902666b25058f996 0 of 3 tasks run',
      'db postgres:17@sha256:9dbb4664125bb18cc08edd4ff224909eca8e6fe074119a2c2b1451d5e19e7dbc 0 of 0 tasks run',
      'edge traefik:3.4@sha256:859b9259a6e4d6d95548328d52fb85602cbe44f22058f178e9dbd857bd1278e9 2 of 4 tasks run',
    ],
  },
  {
    file: 'recordings-v1/moved-port.jsonl',
    moments: 194,
    nodes: [
      'm1 manager ready active 3 tasks zone=a',
      'm2 manager ready active 2 tasks zone=a',
      'm3 manager ready active 1 tasks zone=a',
      'w1 worker ready active 4 tasks zone=b',
      'w2 worker ready active 5 tasks zone=b',
    ],
    services: [
      'api shop/api:1.9@sha256:884407ec9cc05d77e36e0b00b413e3e72c8a99aa91480153902666b25058f996 3 of 9 tasks run',
      'db postgres:17@sha256:9dbb4664125bb18cc08edd4ff224909eca8e6fe074119a2c2b1451d5e19e7dbc 1 of 3 tasks run',
      'edge traefik:3.4@sha256:859b9259a6e4d6d95548328d52fb85602cbe44f22058f178e9dbd857bd1278e9 1 of 3 tasks run',
    ],
  },
  {
    file: 'recordings-v1/lost-connection.jsonl',
    moments: 25,
    nodes: [
      'm1 manager ready active 3 tasks zone=a',
      'm2 manager ready active 2 tasks zone=a',
      'm3 manager ready active 1 tasks zone=a',
      'w1 worker ready active 4 tasks zone=b',
      'w2 worker ready active 5 tasks zone=b',
    ],
    services: [
      'api shop/api:1.9@sha256:884407ec9cc05d77e36e0b00b413e3e72c8a99aa91480153902666b25058f996 3 of 9 tasks run',
      'db postgres:17@sha256:9dbb4664125bb18cc08edd4ff224909eca8e6fe074119a2c2b1451d5e19e7dbc 1 of 3 tasks run',
      'edge traefik:3.4@sha256:859b9259a6e4d6d95548328d52fb85602cbe44f22058f178e9dbd857bd1278e9 1 of 3 tasks run',
    ],
  },
  {
    file: 'recordings-v1/lost-rollback.jsonl',
    moments: 258,
    nodes: [
      'm1 manager ready active 3 tasks zone=a',
      'm2 manager ready drain 2 tasks zone=a swarmtop.maintenance=ops@bastion 2027-01-03T15:47:57Z swarmtop.availability=active@2027-01-03T15:47:57Z',
      'm3 manager ready active 4 tasks zone=a',
      'w1 worker ready active 5 tasks zone=b',
      'w2 worker ready active 6 tasks zone=b',
    ],
    services: [
      'api shop/api:1.9@sha256:884407ec9cc05d77e36e0b00b413e3e72c8a99aa91480153902666b25058f996 3 of 9 tasks run',
      'db postgres:17@sha256:9dbb4664125bb18cc08edd4ff224909eca8e6fe074119a2c2b1451d5e19e7dbc 1 of 2 tasks run',
      'queue shop/queue:2@sha256:d99b252f678922e959cd9f3dcd9bee5f3da24a317bb45d93c8a280bf437cde60 2 of 3 tasks run',
      'web shop/web:3.2 2 of 6 tasks run',
    ],
  },
  {
    file: 'recordings-v1/left-out-service.jsonl',
    moments: 128,
    nodes: [
      'm1 manager ready active 3 tasks zone=a',
      'm2 manager ready active 3 tasks zone=a',
      'm3 manager ready active 3 tasks zone=a',
      'w1 worker ready drain 3 tasks zone=b swarmtop.maintenance=ops@bastion 2027-01-04T16:40:03Z swarmtop.availability=active@2027-01-04T16:40:03Z',
    ],
    services: [
      'api shop/api:1.9@sha256:884407ec9cc05d77e36e0b00b413e3e72c8a99aa91480153902666b25058f996 3 of 9 tasks run',
      'web shop/web:3.2@sha256:c8b4b503d23435b1e532957272c6e0b7686aec4aad4da3c59fa8a4fc20837f05 1 of 3 tasks run',
    ],
  },
  {
    file: 'recordings-v1/stuck-pull.jsonl',
    moments: 160,
    nodes: ['m1 manager ready active 3 tasks', 'w1 worker ready drain 3 tasks', 'w2 worker ready active 3 tasks'],
    services: [
      'feed shop/feed:1@sha256:ca4f9fc257432cccf06b62bde79664a22cdd69a2e5cfd4c0b53f752c50024bcd 0 of 2 tasks run',
      'web shop/web:3.1@sha256:2700a6f13286557f4f07372719f61145d2b85c6a7bd4e0274c205fe994d652e4 3 of 7 tasks run',
    ],
  },
]

for (const { file, segments = [file], moments: count, nodes, services } of RECORDINGS) {
  describe(file, () => {
    const written = segments
      .flatMap(linesOf)
      .map(
        (line): RecordedLine =>
          line.kind === 'told'
            ? { ...line, entries: line.entries.map(entry => upgradeEntry(entry) as RecordedEntry) }
            : line,
      )

    test('gives every line, with every field', async () => {
      const lines: RecordedLine[] = []
      const found = await readRecording(stored(file), line => void lines.push(line))
      assert.ok(found.ok)
      assertKept(lines, written, file)
    })

    test('is replayed from its beginning to its end', async () => {
      const opened = await openReplay(stored(file))
      assert.ok(opened.ok)
      const { timeline } = opened.replay
      assert.equal(countMoments(timeline), count)
      const last = timeline.seek({ kind: 'last' })
      assert.ok(typeof last !== 'string' && last.reading !== null)
      assert.deepEqual(standingOf(last.reading.api), { nodes, services })
    })

    test('names in words what something has happened to', () => {
      const entries = written.flatMap(line => (line.kind === 'told' ? line.entries : []))
      const nameless = entries.filter(entry => {
        const { text } = describeEntry({ ...entry, number: 1 })
        return text === '' || !text.includes(nameIn(entry))
      })
      assert.deepEqual(nameless, [])
    })

    test('is where a simulation can begin', async () => {
      const loaded = await loadSimulationStart(stored(file))
      assert.ok(loaded.ok)
      const swarm = driveSwarm(
        loaded.start.createSimulator(1, Date.UTC(2027, 0, 1)),
        firstWord(nodes.find(isManager) ?? ''),
      )
      const begun = standingOf(readingOf(swarm))
      assert.deepEqual(begun.nodes.map(firstWord), nodes.map(firstWord))
      assert.deepEqual(begun.services.map(firstWord), services.map(firstWord))
    })

    test('is copied whole, and without its names', async () => {
      const [copy, scrubbed] = [temporary(`copy-of-${file}.jsonl`), temporary(`scrubbed-${file}.jsonl`)]
      assert.equal(await exportRecording(stored(file), { isScrubbed: false, output: copy }), 0)
      assertKept(linesIn(readFileSync(copy)), written, file)
      assert.equal(await exportRecording(stored(file), { isScrubbed: true, output: scrubbed }), 0)
      const bytes = readFileSync(scrubbed)
      assert.deepEqual(linesIn(bytes).map(shapeOf), written.map(shapeOf))
      assert.doesNotMatch(bytes.toString('utf8'), /bastion|shop\b|traefik|every-word|\/srv/)
    })
  })
}

function linesOf(segment: string): readonly RecordedLine[] {
  const bytes = readFileSync(stored(segment))
  // One whose run was killed has no end.
  return linesIn(segment.includes('.gz') ? gunzipSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH }) : bytes)
}

function linesIn(bytes: Buffer): readonly RecordedLine[] {
  return bytes
    .toString('utf8')
    .trimEnd()
    .split('\n')
    .map(line => JSON.parse(line))
}

function countMoments(moments: Timeline): number {
  let count = 0
  for (let from = 0; ; count += 1) {
    const moment = moments.seek({ kind: 'reading', from, direction: 1 })
    if (typeof moment === 'string') return count
    from = moment.at
  }
}

function standingOf(reading: ApiReading) {
  const { nodes, services, tasks } = readSnapshot(reading)
  return {
    nodes: nodes
      .map(({ id, hostname, role, state, availability, labels }) => {
        const own = tasks.filter(({ nodeId }) => nodeId === id)
        const labelled = Object.entries(labels).map(([name, value]) => `${name}=${value}`)
        return [hostname, role, state, availability, `${own.length} tasks`, ...labelled].join(' ')
      })
      .toSorted(),
    services: services
      .map(({ id, name, image }) => {
        const own = tasks.filter(({ serviceId }) => serviceId === id)
        return `${name} ${image} ${own.filter(({ state }) => state === 'running').length} of ${own.length} tasks run`
      })
      .toSorted(),
  }
}

const firstWord = (text: string): string => text.split(' ', 1)[0] ?? ''
const isManager = (node: string): boolean => node.includes(' manager ready ')

/** `''` for what happens to the swarm as a whole. */
function nameIn(entry: RecordedEntry): string {
  if (entry.kind === 'fault') return entry.fault.machine
  if (entry.kind === 'operation' && entry.operation.kind === 'set-history-limit') return ''
  // A request is shown as its command, which may name other objects than the operation does.
  if (entry.kind === 'operation' && entry.result.kind === 'asked') {
    const { operation } = entry
    if (operation.kind === 'prune') return 'image'
    if (operation.kind === 'restart-task') return operation.containerId.slice(0, 12)
    if (operation.kind === 'stop-stack' || operation.kind === 'start-stack') return operation.scaled[0].name
  }
  const named: { readonly [field: string]: unknown } =
    entry.kind === 'happening' ? entry.happening : entry.kind === 'operation' ? entry.operation : entry
  const [node] = entry.kind === 'maintenance' ? entry.nodes : entry.kind === 'sequence' ? entry.title.names : []
  return String(node ?? named.task ?? named.service ?? named.node ?? named.name ?? '')
}

/** What of a line tells no names. */
function shapeOf(line: RecordedLine): readonly unknown[] {
  const told = line.kind === 'told' ? line.entries.map(({ at, kind }) => [at, kind]) : []
  return [line.at, line.kind, ...told]
}

/** A lost task has the time of its loss, not that of its report. The worst shortage is the longest, not the first. */
const CORRECTED_TIMES =
  /^[\d:]{8}(?= .* failed: .*(?:exit \(255\)|No such container))|(?<=of \d+ at )[\d:]{8}(?= \|$)/gm

for (const page of globSync('*/*.md', { cwd: STORED }).toSorted()) {
  const { file } = RECORDINGS.find(({ file }) => file.startsWith(page.replace(/md$/, 'jsonl')))
  test(`the report of ${file} names at each time what it named then`, async () => {
    const reported = await reportRecording(stored(file), { from: null, to: null }, 'utc')
    assert.ok(reported.ok)
    const before = read(page).replaceAll(CORRECTED_TIMES, '')
    const names = new Set(Array.from(before.matchAll(/`([^\s`]+)`/g), ([, name = '']) => name))
    const facts = factsOf(reported.markdown, names)
    assert.deepEqual(
      [...factsOf(before, names)].filter(fact => !facts.has(fact)),
      [],
    )
  })
}

/** The names that stand in it, and `04:57:15 w2`: a time of day with a name in the same line. */
function factsOf(markdown: string, names: ReadonlySet<string>): ReadonlySet<string> {
  const facts = markdown.split('\n').flatMap(line => {
    const times = line.match(/\b\d\d:\d\d:\d\d\b/g) ?? []
    const named = line.split(/[\s`,()]+/).filter(word => names.has(word))
    return [...named, ...times.flatMap(time => named.map(name => `${time} ${name}`))]
  })
  return new Set(facts)
}

for (const name of globSync('maintenance-notes-*/*.json', { cwd: STORED }).toSorted()) {
  test(`${name} can be continued`, async () => {
    // What cannot be read is put aside under another name.
    const file = temporary(name)
    cpSync(stored(name), file)
    const { found, error } = await loadMaintenance(file)
    assert.equal(error, null)
    assertKept({ maintenance: found?.maintenance }, withoutSession(readJson(name)), name)
  })
}

function withoutSession(notes: unknown): unknown {
  const { maintenance } = notes as { readonly maintenance: unknown }
  return { maintenance }
}

for (const name of ['inputs/all-settings', 'inputs/node-rules']) {
  test(`${name} chooses what it chose`, async () => {
    const loaded = await loadConfiguration({ XDG_CONFIG_HOME: join(process.cwd(), stored(name)) })
    assert.ok(loaded.ok, loaded.ok ? '' : loaded.text)
    const given = {
      source: { kind: 'engine', hosts: [], context: null },
      intervalMs: null,
      isReadOnly: false,
      isAscii: false,
      hasColour: true,
      record: null,
      castFile: null,
      bytesPerSecond: null,
    } as const
    const options = resolveOptions(given, loaded, DEFAULT_PREFERENCES, {})
    const source = { kind: 'engine', name: '', endpoints: [], close: async () => {} } as const
    assertKept(JSON.parse(formatConfig(options, source)), readJson(`${name}.json`), name)
  })
}

test('a scenario has its machines, images, services and what happens', async () => {
  const loaded = await loadSimulationStart(stored('inputs/scenario.yaml'))
  assert.ok(loaded.ok, loaded.ok ? '' : loaded.text)
  // Names that the program uses for `log-first`, `log-last`, the actions on machines and the timeline.
  const expected = read('inputs/scenario.json')
    .replaceAll('"firstWords"', '"firstLines"')
    .replaceAll('"lastWords"', '"lastLines"')
    .replaceAll('"strike-machine"', '"change-machine"')
    .replaceAll('"script":', '"timeline":')
  assertKept(loaded.start.scenario, JSON.parse(expected), 'scenario')
})

test('a tape has its settings and its keys', () => {
  const parsed = parseTape(read('inputs/demo.tape'), 'demo.tape', file => ({
    ok: true,
    text: readFileSync(file, 'utf8'),
  }))
  assert.ok(parsed.ok, parsed.ok ? '' : parsed.text)
  const { settings, outputs, commands } = parsed.tape
  const found = { settings, outputs: outputs.map(({ file }) => file), commands, notices: parsed.notices.length }
  const plain = JSON.stringify(found, (_, value) => (value instanceof RegExp ? String(value) : value))
  // The names that the program uses for `Set Still` and `Alt+x`.
  const expected = read('inputs/demo.json')
    .replace('"stillPart"', '"stillFraction"')
    .replace(/"esc",\s*"x"/, '"alt+x"')
    // All ignored settings share one notice.
    .replace('"notices": 15', '"notices": 1')
  assertKept(JSON.parse(plain), JSON.parse(expected), 'tape')
})

test('recordings-v1/measurements.jsonl has its measurements, its shells and its deploy in a replay', async () => {
  const opened = await openReplay(stored('recordings-v1/measurements.jsonl'))
  assert.ok(opened.ok)
  const last = opened.replay.timeline.seek({ kind: 'last' })
  assert.ok(typeof last !== 'string')
  const { usage, health } = last.nodeReports
  assert.deepEqual([usage.size, health.size], [5, 6])
  assert.ok([...health.values()].some(({ value }) => Math.round((value.clock?.offsetMs ?? 0) / 1000) === 42))
  const events = last.journal.map(entry => describeEntry(entry).text).join('\n')
  for (const event of [/shell in api\.1/, /command in api\.2/, /stack deploy .*shop/, /spare left/]) {
    assert.match(events, event)
  }
})

test('recordings-v1/measurements.jsonl has only the use of tasks, so that of a node is a lower bound', async () => {
  const { timeline } = (await openReplay(stored('recordings-v1/measurements.jsonl'))).replay
  for (const size of [[80, 24], [120, 36]]) {
    for (const kind of ['overview', 'nodes', 'trends']) {
      assert.match(drawLastMoment(timeline, { kind }, ...size), /w1 [^│┃]* ≥ \d+% [^│┃]*≥ \d+%/)
    }
  }
  const page = drawLastMoment(timeline, screenOf({ kind: 'node', id: '8cfyqv2q1ozo4mdxc45tzn1h6' }), 200, 60)
  assert.match(page, /memory used .* ≥ \d+% +≥ \d+ MiB of 4 GiB +only tasks/)
})

test('recordings-v1/edits.jsonl has its edit, its rotation and each step of its maintenance in a replay', async () => {
  const opened = await openReplay(stored('recordings-v1/edits.jsonl'))
  assert.ok(opened.ok)
  const { journal } = opened.replay.timeline.seek({ kind: 'last' })
  const events = journal.map(entry => describeEntry(entry).text).join('\n')
  for (const event of [
    /--limit-memory 1G/,
    /update mailer: 2 of 2 running/,
    /rotate db-password: done/,
    /--availability drain --label-add 'swarmtop.maintenance=ops@bastion .*' w1/,
    /reboot of w1/,
    /--availability active --label-rm swarmtop.maintenance w2/,
  ]) {
    assert.match(events, event)
  }
})

test('the report of recordings-v1/edits.jsonl masks none of its own words', async () => {
  const { markdown } = await reportRecording(stored('recordings-v1/edits.jsonl'), { from: null, to: null }, 'utc')
  assert.equal(markdown.match(/rotate db-password: done in 29 s/g).length, 2)
})

test('recordings-v1/stopped-stack.jsonl has its rotation, its stop, its start and its restarted task in a replay', async () => {
  const opened = await openReplay(stored('recordings-v1/stopped-stack.jsonl'))
  assert.ok(opened.ok)
  const { journal } = opened.replay.timeline.seek({ kind: 'last' })
  const events = journal.map(entry => describeEntry(entry).text).join('\n')
  for (const event of [
    /--secret-add source=cert_v2,.*--secret-add source=key_v2,.* edge/,
    /rotate cert and key: done/,
    /--replicas 0 --label-add swarmtop.replicas=1 --label-add swarmtop.data-nodes=w1 db/,
    /stop stack shop: 2 services stopped/,
    /--replicas 3 --label-rm swarmtop.replicas api/,
    /db starts on m1, but its data is on w1/,
    /restart api\.2: runs on w1/,
  ]) {
    assert.match(events, event)
  }
})

test('a stack that an earlier version has stopped starts with its replicas, and names the node with its data', async () => {
  const loaded = await loadSimulationStart(stored('exports-v1/stack-labels.jsonl'))
  const swarm = driveSwarm(loaded.start.createSimulator(1, Date.UTC(2027, 0, 2)), 'm1')
  const session = new AppOnSwarm(swarm, { machines: ['m1'] })
  session.type(':start shop').press('enter')
  const screen = frameOf(session.app.state)
  assert.match(screen, /api 3 and db 1/)
  assert.match(screen, /data (?:of db )?is on w1/)
})

for (const [file, expected] of [
  [
    'recordings-v1/moved-port.jsonl',
    [
      /port 443 of edge is now on w2/,
      /db .*w2.* w1/,
      /connected to m3 instead of m1/,
      /all machines killed/,
      /m2 stopped responding/,
    ],
  ],
  ['recordings-v1/lost-connection.jsonl', [/23750 stopped responding/, /connected again after/]],
  [
    'recordings-v1/lost-rollback.jsonl',
    [
      /web lost the rollback/,
      /drain m3 and w1: .*db stays down/,
      /w1 is empty; db stays down/,
      /queue\.2 .*of another replica/,
    ],
  ],
  [
    'recordings-v1/left-out-service.jsonl',
    [/quorum lost/, /force update api and web failed .*api\.2/, /w1 is ready for your work/],
  ],
  [
    'recordings-v1/stuck-pull.jsonl',
    [/the drain of w1 stopped web\.3/, /feed\.1 preparing .*w2 can't resolve docker\.io/],
  ],
]) {
  test(`${file} has its events with their details in a replay`, async () => {
    const opened = await openReplay(stored(file))
    assert.ok(opened.ok)
    const { journal } = opened.replay.timeline.seek({ kind: 'last' })
    const events = journal.map(entry => describeEntry(entry).text).join('\n')
    for (const event of expected) assert.match(events, event)
  })
}

test('recordings-v1/left-out-service.jsonl names the service that its force update has left out in a replay', async () => {
  const opened = await openReplay(stored('recordings-v1/left-out-service.jsonl'))
  assert.ok(opened.ok)
  // A later failure replaces this result in the journal.
  const moment = opened.replay.timeline.seek({ kind: 'reading', from: Date.UTC(2027, 0, 4, 16, 38, 30), direction: 1 })
  assert.ok(typeof moment !== 'string')
  assert.match(moment.journal.map(entry => describeEntry(entry).text).join('\n'), /web is left out: .*deploy/)
})
