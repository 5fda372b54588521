import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import type { RecordedLine } from '../../../source/recording/line.ts'
import { parseLine } from '../../../source/recording/parse-line.ts'
import { recordState } from '../../../source/recording/record-state.ts'
import { createRecordingScrubber } from '../../../source/recording/scrub/scrub-recording.ts'
import { facts, full, header } from '../../helpers/builders/recorded.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { seeded } from '../../helpers/properties.ts'
import { EPOCH_MS, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const anything = fc.jsonValue({ maxDepth: 3 })
const name = fc.oneof(
  fc.constantFrom('__proto__', 'constructor', 'Spec', 'Status', 'Labels', 'ID', ''),
  fc.string({ maxLength: 5 }),
)
const item = fc.dictionary(name, anything, { maxKeys: 5 })
const items = fc.dictionary(name, item, { maxKeys: 3 })
const state = fc.record({
  info: item,
  version: item,
  nodes: items,
  services: items,
  tasks: items,
  specs: items,
  swarm: fc.option(item),
  networks: fc.option(items),
  volumes: fc.option(items),
  secrets: fc.option(items),
  configs: fc.option(items),
})
const part = fc.constantFrom('nodes', 'services', 'tasks', 'specs', 'networks', 'volumes', 'secrets', 'configs')
const change = fc.oneof(
  fc.record({
    set: fc.dictionary(
      name,
      item.map(is => ({ is })),
      { maxKeys: 3 },
    ),
  }),
  fc.record({ gone: fc.array(name, { maxLength: 3 }) }),
  items.map(is => ({ is })),
)
const patch = fc.record({ set: fc.dictionary(part, change, { maxKeys: 3 }) })

test('the copy of any valid recording is a valid recording', async () => {
  await fc.assert(
    fc.property(state, fc.array(patch, { maxLength: 5 }), (first, patches) => {
      const lines = [
        header(EPOCH_MS),
        { kind: 'full', at: EPOCH_MS, state: first, reading: facts },
        ...patches.map(made => ({ kind: 'difference', at: EPOCH_MS, patch: made, reading: facts })),
        { kind: 'told', at: EPOCH_MS, entries: [] },
      ].map(line => parseLine(JSON.stringify(line)))
      const scrub = createRecordingScrubber(() => '')
      for (const read of lines) {
        assert.ok(read.kind === 'line')
        assert.equal(parseLine(JSON.stringify(scrub(read.line))).kind, 'line')
      }
    }),
    seeded(200),
  )
})

test('a patch and journal entries before the first state cause no error', () => {
  const scrub = createRecordingScrubber(() => '')
  const early: readonly RecordedLine[] = [
    { kind: 'difference', at: EPOCH_MS, patch: { set: { nodes: { gone: ['a'] } } }, reading: facts },
    {
      kind: 'told',
      at: EPOCH_MS,
      entries: [
        {
          kind: 'operation',
          at: EPOCH_MS,
          operation: { kind: 'drain', nodeId: 'mcnb1cqhgx1sqt7omuoydqcm4', name: 'alpha' },
          result: { kind: 'asked' },
          command: 'docker node update --availability drain alpha',
        },
      ],
    },
  ]
  const [, told] = early.map(scrub)
  assert.ok(told?.kind === 'told')
  const [entry] = told.entries
  assert.ok(entry?.kind === 'operation')
  assert.equal(entry.operation.name, 'node-1')
  assert.equal(entry.command, 'docker node update --availability drain node00000001xxxxxxxx00001')
})

test('a name that appears again has the same replacement as before', () => {
  const swarm = simulatedSwarm({ images: { redis: {} } })
  const scrub = createRecordingScrubber(() => '')
  const nameAt = (line: RecordedLine): readonly (string | undefined)[] => {
    assert.ok(line.kind === 'full')
    return Object.values(line.state.services).map(({ Spec }) => Spec?.Name)
  }
  swarm.create(serviceSpec('beta'))
  const first = nameAt(scrub(full(EPOCH_MS, recordState(readingOf(swarm)))))
  swarm.call('DELETE', '/services/beta')
  swarm.create(serviceSpec('alpha'))
  assert.deepEqual(nameAt(scrub(full(EPOCH_MS, recordState(readingOf(swarm))))), ['service-2'])
  swarm.create(serviceSpec('beta'))
  const again = nameAt(scrub(full(EPOCH_MS, recordState(readingOf(swarm)))))
  assert.deepEqual([first, again.toSorted()], [['service-1'], ['service-1', 'service-2']])
})

test('fields that only a later version knows are left out of a link', () => {
  const problem = { kind: 'no-leader', how: 'quorum', detail: '', site: 'alpha' }
  const link = { kind: 'no-leader', phase: 'election', since: EPOCH_MS, problem }
  const read = parseLine(JSON.stringify({ kind: 'link', at: EPOCH_MS, link, host: '' }))
  assert.ok(read.kind === 'line')
  assert.doesNotMatch(JSON.stringify(createRecordingScrubber(() => '')(read.line)), /alpha/)
})
