import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { describeEntry } from '../../../source/dashboard/state/journal-text.ts'
import type { Operation } from '../../../source/operations/operation.ts'
import type { ResultDetail } from '../../../source/operations/progress/result-detail.ts'
import type { SequenceStop, SequenceTitle } from '../../../source/operations/sequence.ts'
import type { RecordedEntry } from '../../../source/recording/line.ts'
import { recordState } from '../../../source/recording/record-state.ts'
import { createRecordingScrubber } from '../../../source/recording/scrub/scrub-recording.ts'
import type { SwarmEvent } from '../../../source/swarm/cluster/cluster.ts'
import { full, header } from '../../helpers/builders/recorded.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { EPOCH_MS, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const swarm = simulatedSwarm()
swarm.create(serviceSpec('api', { replicas: 2 }))
swarm.pass(30_000)
const nodeId = swarm.nodes().find(({ Description }) => Description?.Hostname === 'node1')?.ID ?? ''
const demotion: Operation = { kind: 'demote', nodeId, name: 'node1' }

/** The sentence that the dashboard shows for an entry of a scrubbed copy. */
function textInCopy(entry: RecordedEntry): string {
  const scrub = createRecordingScrubber(() => '')
  for (const line of [header(EPOCH_MS), full(EPOCH_MS, recordState(readingOf(swarm)))]) scrub(line)
  const copy = scrub({ kind: 'told', at: EPOCH_MS, entries: [entry] })
  assert.ok(copy.kind === 'told' && copy.entries[0])
  return describeEntry({ ...copy.entries[0], number: 1 }).text
}

const failed = (detail: ResultDetail): RecordedEntry => ({
  kind: 'operation',
  at: 1,
  operation: demotion,
  result: { kind: 'failed', detail },
  command: 'docker node demote node1',
})

describe('a scrubbed copy says why an operation failed', () => {
  const cases: readonly (readonly [ResultDetail, RegExp])[] = [
    [
      { kind: 'refused', text: 'attempting to demote the last manager of the swarm' },
      /: attempting to demote the last manager of the swarm; promote another node first$/,
    ],
    [
      { kind: 'refused', text: "can't remove member from the raft: this would result in a loss of quorum" },
      /loss of quorum; bring back an unreachable manager, or demote it$/,
    ],
    [{ kind: 'refused', text: `node ${nodeId} not found` }, /: node node\w+ not found; it was removed$/],
    [{ kind: 'refused', text: 'update out of sequence' }, /: update out of sequence; someone else changed it/],
    [
      { kind: 'availability-changed', node: 'node1', availability: 'pause' },
      /: node-\d was set to pause by someone else$/,
    ],
    [{ kind: 'service-removed', service: 'api' }, /: service service-\d was removed$/],
    [
      { kind: 'rolled-back', stop: { kind: 'task', task: 'api.2', state: 'failed', node: 'node1', error: 'started' } },
      /: rolled back: service-\d\.2 failed on node-\d: started$/,
    ],
    [
      { kind: 'no-answer', problem: { kind: 'refused', address: '10.0.0.7:2376' } },
      /: no answer; check whether it was done/,
    ],
  ]
  for (const [detail, text] of cases) {
    test(String(text), () => {
      const copy = textInCopy(failed(detail))
      assert.match(copy, text)
      assert.doesNotMatch(copy, /node1\b|api|10\.0\.0\.7|left out/)
    })
  }
})

test('a scrubbed copy says why Swarm stopped an update', () => {
  const event = { at: 1, kind: 'update-changed', service: 'api', from: 'updating', to: 'paused' } as const
  const message = 'update paused due to failure or early termination of a task'
  const stop = { kind: 'task', task: 'api.2', state: 'failed', node: 'node1', error: 'started' } as const
  const textOf = (happening: SwarmEvent) => textInCopy({ kind: 'happening', at: 1, happening })
  assert.match(
    textOf({ ...event, message, stop }),
    /^service-\d update paused: service-\d\.2 failed on node-\d: started$/,
  )
  assert.match(textOf({ ...event, message }), /^service-\d update paused: update paused due to failure .* of a task$/)
})

test('a scrubbed copy says why a sequence stopped', () => {
  const stopped = (stop: SequenceStop): RecordedEntry => ({
    kind: 'sequence',
    at: 1,
    title: { action: 'drain', names: ['node1', 'node2'], isUndo: false },
    result: { kind: 'broken-off', stop, done: 1, of: 2 },
  })
  const drained: Operation = { kind: 'activate', nodeId, name: 'node1' }
  assert.match(
    textInCopy(stopped({ kind: 'impossible', operation: drained, text: 'node1 is already active' })),
    /^drain node-\d and node-\d stopped after 1 of 2: node-\d is already active$/,
  )
  assert.match(
    textInCopy(stopped({ kind: 'failed', name: 'node2', detail: { kind: 'refused', text: 'update out of sequence' } })),
    /: node-\d: update out of sequence; someone else changed it/,
  )
})

describe('a scrubbed copy says why a maintenance is on hold', () => {
  const held = (fields: Partial<RecordedEntry & { kind: 'maintenance' }>): RecordedEntry => ({
    kind: 'maintenance',
    at: 1,
    what: 'held',
    nodes: ['node1'],
    skipped: [],
    reason: 'text about node1',
    ...fields,
  })

  test('a failed operation', () => {
    const detail: ResultDetail = { kind: 'refused', text: 'update out of sequence' }
    assert.match(
      textInCopy(held({ cause: { name: 'node1', detail } })),
      /^maintenance of node-\d on hold: node-\d: update out of sequence; someone else changed it/,
    )
  })

  test('a change by another user', () => {
    const detail: ResultDetail = { kind: 'availability-changed', node: 'node1', availability: 'active' }
    assert.match(
      textInCopy(held({ cause: { name: null, detail } })),
      /^maintenance of node-\d on hold: node-\d was set to active by someone else$/,
    )
  })

  test('any other reason is left out', () => {
    assert.match(textInCopy(held({})), /^maintenance of node-\d on hold: \(text left out\)$/)
  })
})

test('a service keeps its own replacement if a node has the same name', () => {
  swarm.create(serviceSpec('node1', { replicas: 1 }))
  const happened = (happening: SwarmEvent): string => textInCopy({ kind: 'happening', at: 1, happening })
  const scaled = happened({ kind: 'service-scaled', at: 1, service: 'node1', from: 1, to: 2 })
  assert.match(scaled, /^service-\d scaled/)
  const pending = happened({
    kind: 'task-pending',
    at: 1,
    task: 'node1',
    error: 'service node1 not found',
    cause: 'node1 is drained',
  })
  assert.match(pending, /^service-\d .*service service-\d not found$/)
  assert.match(happened({ kind: 'node-removed', at: 1, node: 'node1' }), /node-\d/)
})

test('a scrubbed copy does not reveal the time zone of its user', () => {
  const text = 'Low on memory: deleted the history before 17:45'
  assert.equal(textInCopy({ kind: 'memory-short', at: 1, text }), 'Low on memory: deleted older history')
})

test('a sequence of services keeps their replacements if a node has the same name', () => {
  swarm.create(serviceSpec('node2', { replicas: 1 }))
  const rebalanced = (action: SequenceTitle['action']): string =>
    textInCopy({
      kind: 'sequence',
      at: 1,
      title: { action, names: ['node2'], isUndo: false },
      result: { kind: 'broken-off', stop: { kind: 'untracked', name: 'node2' }, done: 1, of: 2 },
    })
  assert.match(rebalanced('rebalance'), /^rebalance service-\d stopped .*: service-\d is no longer tracked$/)
  assert.match(rebalanced('force-update'), /^force update service-\d stopped .*: service-\d is no longer tracked$/)
  assert.match(rebalanced('drain'), /^drain node-\d stopped .*: node-\d is no longer tracked$/)
  assert.match(rebalanced('drain-gracefully'), /^drain node-\d gracefully stopped .*: node-\d is no longer tracked$/)
})
