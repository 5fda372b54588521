import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import type { ResultDetail } from '../../../source/operations/progress/result-detail.ts'
import type { SequenceStop } from '../../../source/operations/sequence.ts'
import type { RecordedEntry, RecordedLine, RecordedState } from '../../../source/recording/line.ts'
import { parseLine } from '../../../source/recording/parse-line.ts'
import { createRecordingScrubber } from '../../../source/recording/scrub/scrub-recording.ts'
import type { EngineProblem } from '../../../source/swarm/connection/engine-problem.ts'
import { facts, full, header, recordedSwarm } from '../../helpers/builders/recorded.ts'
import { seeded } from '../../helpers/properties.ts'
import { EPOCH_MS, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

/** A copy must not contain parts of a private word with this length. */
const PART_LENGTH = 5
const LETTERS = 'qyzjkvwQYZJKVW'

/** Has every field that can be recorded, and some that must not be. */
const STATE: RecordedState = createCompleteState()

function createCompleteState(): RecordedState {
  const swarm = simulatedSwarm({ images: { redis: {}, missing: { isMissing: true } } })
  swarm.call('POST', '/networks/create', { Name: 'shop_back', Driver: 'overlay', Labels: { owner: 'x' } })
  swarm.call('POST', '/secrets/create', { Name: 'key', Data: 'c2VjcmV0', Labels: { owner: 'x' } })
  swarm.call('POST', '/configs/create', { Name: 'conf', Data: 'c2VjcmV0', Labels: { owner: 'x' } })
  swarm.changeNode('node4', {
    Labels: { zone: 'a', disk: 'ssd', 'swarmtop.maintenance': 'ops@bastion 2026-11-21T12:00:00Z' },
  })
  for (const [index, name] of ['shop_api', 'agent'].entries()) {
    const spec = serviceSpec(name, { replicas: 2, ports: [80 + index], constraints: ['node.labels.disk==ssd'] })
    swarm.create({
      ...spec,
      Labels: { 'com.docker.stack.namespace': 'shop', 'com.docker.stack.image': 'redis:8', owner: 'x' },
    })
  }
  swarm.create(serviceSpec('broken', { image: 'missing:1' }))
  swarm.pass(60_000)
  const state = recordedSwarm(swarm)
  const [key = ''] = Object.keys(state.specs)
  return {
    ...state,
    specs: {
      ...state.specs,
      [key]: {
        ...state.specs[key],
        ContainerSpec: {
          ...state.specs[key]?.ContainerSpec,
          Env: ['A=b'],
          Args: ['x'],
          Command: ['y'],
          Hostname: 'h',
          Dir: '/d',
          User: 'u',
          Labels: { owner: 'x' },
          StopSignal: 'SIGINT',
          Hosts: ['1.2.3.4 db'],
          DNSConfig: { Nameservers: ['10.9.8.7'] },
          Healthcheck: { Test: ['CMD', 'curl'], Interval: 1e9 },
          Mounts: [
            { Type: 'bind', Source: '/data', Target: '/data' },
            {
              Type: 'volume',
              Source: 'shop_data',
              Target: '/x',
              VolumeOptions: { DriverConfig: { Name: 'rexray', Options: { type: 'nfs', o: 'password=x' } } },
            },
            { Type: 'cluster', Source: 'group:fast', Target: '/y' },
          ],
          Secrets: [{ SecretID: 'a', SecretName: 'key', File: { Name: 'f', UID: '0', GID: '0', Mode: 292 } }],
          Configs: [{ ConfigID: 'b', ConfigName: 'conf', File: { Name: 'f', UID: '0', GID: '0', Mode: 292 } }],
          Privileges: { CredentialSpec: { File: 'f' }, SELinuxContext: { User: 'u' } },
          Sysctls: { 'net.x': '1' },
        },
        Resources: {
          Reservations: { GenericResources: [{ NamedResourceSpec: { Kind: 'gpu', Value: 'GPU-1' } }] },
        },
        Placement: {
          Constraints: ['node.labels.disk==ssd', 'node.hostname!=node1', 'node.ip==10.0.0.0/24', 'nonsense'],
          Preferences: [{ Spread: { SpreadDescriptor: 'node.labels.zone' } }],
          Platforms: [{ Architecture: 'x86_64', OS: 'linux' }],
        },
        Networks: [{ Target: 'shop_back', Aliases: ['db'] }],
        LogDriver: { Name: 'gelf', Options: { 'gelf-address': 'udp://x' } },
      },
    },
    volumes: {
      shop_data: {
        Name: 'shop_data',
        Driver: 'local',
        Mountpoint: '/v',
        Scope: 'local',
        Labels: { owner: 'x' },
        Options: { o: 'x' },
      },
    },
  } as unknown as RecordedState
}

const problem = (words: EngineProblem): EngineProblem => words

/** A result for each word that says what a field contains. */
const DETAILS: readonly ResultDetail[] = [
  { kind: 'removed', name: 'agent' },
  { kind: 'node-drained', moved: 1, places: [{ name: 'node1', count: 1 }], stopped: 0, jobs: 0 },
  { kind: 'joined-in-doubt', members: 3, reachable: 2, node: 'node1', waitsFor: ['node2'] },
  { kind: 'availability-changed', node: 'node1', availability: 'pause' },
  { kind: 'service-removed', service: 'agent' },
  { kind: 'image-changed', image: 'registry/x:1' },
  { kind: 'rolled-back', stop: { kind: 'task', task: 'agent.1', state: 'failed', node: 'node1', error: 'x' } },
  { kind: 'update-paused', stop: { kind: 'message', message: 'x' } },
  {
    kind: 'tasks-lost',
    node: 'node1',
    slot: {
      slot: 'agent.1',
      reason: { kind: 'ended', state: 'failed', error: 'x', exitCode: 1, nodeId: 'x', since: 1 },
      node: 'node1',
      at: 2,
    },
  },
  { kind: 'refused', text: 'node node1 not found' },
  {
    kind: 'refused-after-demotion',
    node: 'node1',
    reason: { kind: 'forbidden', problem: { kind: 'forbidden', path: '/nodes/x' } },
  },
  { kind: 'stack-not-found', stack: 'shop' },
  {
    kind: 'stack-in-use',
    removed: 1,
    total: 2,
    refusals: [{ kind: 'secret', name: 'x', reason: { kind: 'refused', text: 'x' } }],
  },
  { kind: 'no-answer', problem: { kind: 'refused', address: '10.0.0.1:2376' } },
]

const STOPS: readonly SequenceStop[] = [
  ...DETAILS.map((detail): SequenceStop => ({ kind: 'failed', name: 'node1', detail })),
  { kind: 'untracked', name: 'agent' },
  { kind: 'impossible', operation: { kind: 'drain', nodeId: 'x', name: 'node1' }, text: 'x' },
]

const ENTRIES: readonly RecordedEntry[] = [
  { kind: 'happening', at: 1, happening: { at: 1, kind: 'leader-changed', from: 'node1', to: 'node2' } },
  { kind: 'happening', at: 1, happening: { at: 1, kind: 'node-joined', node: 'node1' } },
  {
    kind: 'happening',
    at: 1,
    happening: {
      at: 1,
      kind: 'node-state-changed',
      node: 'node1',
      from: 'ready',
      to: 'down',
      message: 'heartbeat failure',
    },
  },
  {
    kind: 'happening',
    at: 1,
    happening: { at: 1, kind: 'service-image-changed', service: 'agent', from: 'a:1', to: 'a:2' },
  },
  {
    kind: 'happening',
    at: 1,
    happening: {
      at: 1,
      kind: 'update-changed',
      service: 'agent',
      from: null,
      to: 'paused',
      message: 'update in progress',
    },
  },
  {
    kind: 'happening',
    at: 1,
    happening: {
      at: 1,
      kind: 'task-ended',
      task: 'agent.1',
      node: 'node1',
      state: 'failed',
      error: 'task: non-zero exit (1)',
      exitCode: 1,
    },
  },
  {
    kind: 'happening',
    at: 1,
    happening: { at: 1, kind: 'task-pending', task: 'agent.1', error: 'no suitable node (x)' },
  },
  {
    kind: 'happening',
    at: 1,
    happening: { at: 1, kind: 'tasks-started', service: 'agent', count: 2, nodes: ['node1', 'node2'] },
  },
  {
    kind: 'happening',
    at: 1,
    happening: {
      at: 1,
      kind: 'data-left',
      task: 'agent.1',
      from: 'node1',
      to: 'node2',
      what: 'volume',
      isBack: false,
    },
  },
  {
    kind: 'operation',
    at: 1,
    operation: { kind: 'label-node', nodeId: 'x', name: 'node1', set: { zone: 'a', owner: 'b' }, unset: ['disk'] },
    result: { kind: 'failed', detail: { kind: 'text', text: 'rpc error: code = Unknown desc = x' } },
    command: 'docker node update --label-add zone=a node1',
  },
  {
    kind: 'operation',
    at: 1,
    operation: { kind: 'change-image', serviceId: 'x', name: 'agent', image: 'registry/x:1' },
    result: {
      kind: 'converged',
      detail: { kind: 'text', text: '3 tasks replaced' },
      afterMs: 3,
      portPlaces: [{ service: 'agent', ports: [443], node: 'w1', hasMoved: true }],
    },
    command: 'docker service update --image registry/x:1 agent',
  },
  {
    kind: 'operation',
    at: 1,
    operation: { kind: 'remove-stack', stack: 'shop', name: 'shop' },
    result: { kind: 'asked' },
    command: 'docker stack rm shop',
  },
  {
    kind: 'sequence',
    at: 1,
    title: { action: 'drain', names: ['node1', 'node2'], isUndo: false },
    result: { kind: 'broken-off', stop: { kind: 'text', text: 'x' }, done: 1, of: 2 },
  },
  ...STOPS.map(
    (stop): RecordedEntry => ({
      kind: 'sequence',
      at: 1,
      title: { action: 'text', names: ['x'], isUndo: true },
      result: { kind: 'broken-off', stop, done: 1, of: 2 },
    }),
  ),
  { kind: 'maintenance', at: 1, what: 'held', nodes: ['node1', 'node2'], skipped: [], reason: 'node1 is not Ready' },
  { kind: 'fault', at: 1, fault: { kind: 'fault', action: 'kill', nodeId: 'x', machine: 'node1' } },
  { kind: 'new-cluster', at: 1, name: 'node1', result: { kind: 'failed', text: 'x' } },
  { kind: 'host-changed', at: 1, from: 'ssh://ops@m1', to: 'tcp://10.0.0.1:2376', nodes: { from: 'm1', to: 'm2' } },
]

const PROBLEMS: readonly EngineProblem[] = [
  problem({ kind: 'no-socket', path: '/tmp/x.sock' }),
  problem({ kind: 'permission-denied', path: '/tmp/x.sock', group: 'ops' }),
  problem({ kind: 'refused', address: '10.0.0.1:2376' }),
  problem({ kind: 'unreachable', address: 'm1:2376', detail: 'no route' }),
  problem({ kind: 'host-not-found', host: 'm1' }),
  problem({ kind: 'proxy', proxy: 'proxy:3128', address: 'm1:2376', reason: 'connection refused' }),
  problem({ kind: 'tls', side: 'we-refused', address: 'm1:2376', detail: 'self-signed' }),
  problem({ kind: 'ssh', target: 'ops@m1', stderr: 'denied', exitCode: 255 }),
  problem({ kind: 'worker', node: 'node4', managers: ['10.0.1.1'] }),
  problem({ kind: 'not-ready', node: 'node4', detail: 'x' }),
  problem({ kind: 'api-too-old', found: '1.20', needed: '1.24' }),
  problem({ kind: 'api-version-refused', detail: 'x', isNegotiated: true }),
  problem({ kind: 'no-leader', how: 'timeout', detail: 'context deadline exceeded', managers: ['10.0.1.1'] }),
  problem({ kind: 'bad-answer', path: '/nodes', detail: 'x' }),
  problem({ kind: 'forbidden', path: '/services/x/logs' }),
  problem({ kind: 'over-limit', path: '/services/x', limit: 'size', amount: 1 }),
  problem({ kind: 'list-too-large', path: '/tasks', sizeBytes: 2, maxBytes: 1, version: '18.06.1', historyLimit: 5 }),
  problem({ kind: 'http', status: 500, message: 'x' }),
  problem({ kind: 'configuration', text: 'x' }),
]

const LINES: readonly RecordedLine[] = [
  header(EPOCH_MS),
  full(EPOCH_MS, STATE),
  { kind: 'told', at: EPOCH_MS, entries: ENTRIES },
  { kind: 'difference', at: EPOCH_MS, reading: facts, patch: { set: { info: { set: { Name: { is: 'other' } } } } } },
  ...PROBLEMS.flatMap((cause): readonly RecordedLine[] => [
    {
      kind: 'link',
      at: EPOCH_MS,
      host: 'ssh://ops@m1',
      link: { kind: 'failed', problem: cause, since: 1, retryAt: 2 },
    },
    {
      kind: 'told',
      at: EPOCH_MS,
      entries: [{ kind: 'no-answer', at: 1, host: 'ssh://ops@m1', node: 'm1', problem: cause, isSimulated: true }],
    },
  ]),
]

/** Words of the file format. A line with another word there would be invalid. */
const FORMAT_FIELDS: ReadonlySet<string> = new Set([
  'kind',
  'what',
  'side',
  'how',
  'limit',
  'phase',
  'action',
  'availability',
  'role',
  'state',
])
const FORMAT_WORDS: ReadonlySet<string> = new Set(['ready', 'down', 'failed', 'paused'])

/**
 * Replaces texts and the keys of collections by random words, or inserts words into them. Also adds unknown fields.
 * `words` receives the words.
 */
function plant(value: unknown, random: () => number, words: string[], path: readonly string[] = []): unknown {
  if (typeof value === 'string') return isFormatWord(path, value) ? value : plantIn(value, random, words)
  if (Array.isArray(value)) return value.map(element => plant(element, random, words, path))
  if (typeof value !== 'object' || value === null) return value
  const unknownFields =
    path[0] === 'state' && path.length > 2 && random() < 0.1 ? [[newWord(random, words), newWord(random, words)]] : []
  return Object.fromEntries([
    ...unknownFields,
    ...Object.entries(value).map(([key, inner]) => {
      const name = hasFreeKeys(path) && random() < 0.5 ? plantIn(key, random, words) : key
      return [name, plant(inner, random, words, [...path, key])]
    }),
  ])
}

/** A state contains only texts of the swarm. Other parts of a line contain words of the file format, too. */
const isFormatWord = (path: readonly string[], text: string): boolean =>
  path[0] !== 'state' && (FORMAT_FIELDS.has(path.at(-1) ?? '') || FORMAT_WORDS.has(text))

const hasFreeKeys = (path: readonly string[]): boolean =>
  ['Labels', 'Options', 'Sysctls', 'set'].includes(path.at(-1) ?? '') ||
  (path.length === 2 && path[0] === 'state' && path[1] !== 'info' && path[1] !== 'version' && path[1] !== 'swarm')

function plantIn(text: string, random: () => number, words: string[]): string {
  const chance = random()
  if (chance < 0.35) return text
  const word = newWord(random, words)
  if (chance < 0.6) return word
  const at = Math.floor(random() * (text.length + 1))
  return `${text.slice(0, at)}${word}${text.slice(at)}`
}

function newWord(random: () => number, words: string[]): string {
  const word = Array.from({ length: 9 }, () => LETTERS[Math.floor(random() * LETTERS.length)]).join('')
  words.push(word)
  return word
}

/** Returns the parts of a word, and its base64 forms for the three possible offsets. */
function findTraces(word: string): readonly string[] {
  const open = Array.from({ length: word.length - PART_LENGTH + 1 }, (_, at) => word.slice(at, at + PART_LENGTH))
  const encoded = [0, 1, 2].map(before =>
    Buffer.from(`${' '.repeat(before)}${word}`)
      .toString('base64')
      .slice(before === 0 ? 0 : 4, -4),
  )
  return [...open, ...encoded]
}

function createRandom(seed: number): () => number {
  let state = seed + 1
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return state / 2 ** 32
  }
}

test('a scrubbed copy contains no private word of the recording', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 2 ** 30 }), seed => {
      const random = createRandom(seed)
      const words: string[] = []
      const lines = LINES.map(line => plant(line, random, words) as RecordedLine)
      const scrub = createRecordingScrubber(at => `root until ${at}\n`)
      const copy = lines.map(line => JSON.stringify(scrub(line)))
      assert.ok(words.length > 200, 'too few words were planted')
      const text = copy.join('\n')
      const folded = text.toLowerCase()
      for (const word of words) {
        for (const trace of findTraces(word)) {
          assert.ok(
            !text.includes(trace),
            `${word} shows in …${text.slice(Math.max(0, text.indexOf(trace) - 80), text.indexOf(trace) + 40)}`,
          )
        }
        assert.ok(!folded.includes(word.toLowerCase().slice(0, PART_LENGTH)), word)
      }
      for (const line of copy) assert.equal(parseLine(line).kind, 'line', line.slice(0, 300))
    }),
    seeded(20),
  )
})
