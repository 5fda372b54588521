import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { JournalEntry } from '../../source/dashboard/state/observations.ts'
import type { State } from '../../source/dashboard/state/state.ts'
import { createMarkerTracker } from '../../source/demo/cast-markers.ts'
import { NOW } from '../helpers/builders/api.ts'
import { stateOf } from '../helpers/builders/state.ts'

const lost = (number: number): JournalEntry => ({ at: NOW, number, kind: 'quorum-lost' })
const moved = (number: number): JournalEntry => ({
  at: NOW,
  number,
  kind: 'host-changed',
  from: 'm1',
  to: 'm2\u001b[2J',
})
const started = (number: number): JournalEntry => ({
  at: NOW,
  number,
  kind: 'happening',
  happening: { at: NOW, kind: 'tasks-started', service: 'web', count: 1, nodes: ['w1'] },
})

const after = (...journal: readonly JournalEntry[]): State => stateOf({ change: { journal } })

test('each new event gets one marker, with the text of the event strip', () => {
  const markersOf = createMarkerTracker()
  assert.deepEqual(markersOf(after(lost(1))), [])
  assert.deepEqual(markersOf(after(lost(1), lost(2))), ['quorum lost'])
  assert.deepEqual(markersOf(after(lost(1), lost(2))), [])
})

test('a marker masks the passwords in its data, and none of its own words', () => {
  const markersOf = createMarkerTracker()
  markersOf(after())
  const title = { action: 'rotate-secret', names: ['shop_dbpw', 'shop_dbpw_v2'], isUndo: false }
  const stop = { kind: 'failed', name: 'db', detail: { kind: 'refused', text: 'bad password=hunter2' } }
  const results = [
    { kind: 'converged', afterMs: 36_000 },
    { kind: 'broken-off', stop, done: 1, of: 2 },
  ]
  assert.deepEqual(
    markersOf(
      after(...results.map((result, index) => ({ at: NOW, number: index + 1, kind: 'sequence', title, result }))),
    ),
    ['rotate shop_dbpw: done in 36 s', 'rotate shop_dbpw stopped after 1 of 2: db: bad password=•••'],
  )
})

test('started tasks get no marker, and control characters are made visible', () => {
  const markersOf = createMarkerTracker()
  markersOf(after())
  const [label, ...others] = markersOf(after(started(1), moved(2)))
  assert.match(label ?? '', /^connected to m2.+ instead of m1$/)
  assert.ok(!label?.includes('\u001b'))
  assert.deepEqual(others, [])
})

test('a replay that goes back gets no markers, and one that skips many events gets only the last ones', () => {
  const markersOf = createMarkerTracker()
  markersOf(after(lost(1), lost(2), lost(3)))
  assert.deepEqual(markersOf(after(lost(1))), [])
  assert.deepEqual(markersOf(after(lost(1), moved(2))).length, 1)
  const many = Array.from({ length: 500 }, (_, index) => lost(index + 1))
  assert.equal(markersOf(after(...many)).length, 20)
})

test('events up to the first reading get no marker', () => {
  const markersOf = createMarkerTracker()
  assert.deepEqual(markersOf(stateOf({ reading: null })), [])
  assert.deepEqual(markersOf(after(lost(1))), [])
})
