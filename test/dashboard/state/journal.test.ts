import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { sendOperation } from '../../../source/dashboard/features/operations/send-operation.ts'
import { appendEntries } from '../../../source/dashboard/state/journal.ts'
import { describeEntry } from '../../../source/dashboard/state/journal-text.ts'
import type { JournalEntry } from '../../../source/dashboard/state/observations.ts'
import type { RecordedEntry } from '../../../source/recording/entry.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { SwarmEvent } from '../../../source/swarm/cluster/cluster.ts'
import { apiService, apiTask, apiTasks, NOW, serviceIdOf, timeAgo } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'

const crash = (count: number) =>
  Array.from({ length: count }, (_, index) =>
    apiTask({
      id: `crash-${index}`,
      service: 'crash',
      slot: 1,
      node: 'w1',
      state: 'failed',
      error: 'task: non-zero exit (1)',
      exitCode: 1,
      createdAgoMs: 1000 * (count - index),
    }),
  )

describe('the journal', () => {
  const reading = { ...wellReading, services: [apiService({ name: 'crash' })] }

  test('has one entry for a crash loop', () => {
    const app = appWith({ ...reading, tasks: [] })
    for (let count = 1; count <= 20; count += 1) app.readNext({ ...reading, tasks: crash(count) })
    assert.deepEqual(app.journal(), ['crash.1 failed on w1: task: non-zero exit (1) (20 times)'])
    assert.equal(app.state.swarm.journal[0]?.at, NOW + 20_000)
  })

  test('has one entry for equal failures of a service, with all their slots and nodes', () => {
    const services = [apiService({ name: 'web', replicas: 3 })]
    const app = appWith({ ...wellReading, services, tasks: [] })
    const failed = (slot: number, node: string, id: string, error = `exec /app-${'0123456789ab'}: not found`) =>
      apiTask({
        id,
        service: 'web',
        slot,
        node,
        state: 'rejected',
        error: error.replace('0123456789ab', `${id}23456789ab`),
      })
    const first = [failed(1, 'w2', 'aa'), failed(2, 'w1', 'bb')]
    app.readNext({ ...wellReading, services, tasks: first })
    assert.deepEqual(app.journal(), ['web (2 slots) rejected on w1, w2: exec /app-bb23456789ab: not found'])
    app.readNext({
      ...wellReading,
      services,
      tasks: [...first, failed(1, 'w2', 'cc'), failed(3, 'w1', 'dd', 'disk full')],
    })
    assert.deepEqual(app.journal(), [
      'web (2 slots) rejected on w1, w2: exec /app-cc23456789ab: not found (3 times)',
      'web.3 rejected on w1: disk full',
    ])
  })

  test('counts the tasks of each operation separately', () => {
    const at = (replicas: number, image: string): Partial<ApiReading> => ({
      ...wellReading,
      services: [apiService({ name: 'web', replicas, image })],
      tasks: Array.from({ length: replicas }, (_, index) =>
        apiTask({ id: `${image} ${index}`, service: 'web', slot: index + 1, node: 'w1', image }),
      ),
    })
    const app = appWith(at(0, 'web:1')).readNext(at(2, 'web:1')).readNext(at(2, 'web:2'))
    assert.deepEqual(
      app.journal().filter(text => text.includes('started')),
      ['web: 2 tasks started on w1', 'web: 2 tasks started on w1'],
    )
  })

  test('shows how many replicas run when Swarm completes an update although its tasks fail', () => {
    const at = (State: string, state: string) => ({
      ...wellReading,
      services: [apiService({ name: 'web', update: { State, StartedAt: timeAgo(0), Message: 'update completed' } })],
      tasks: [apiTask({ id: 'new', service: 'web', slot: 1, node: 'w1', state, createdAgoMs: 0 })],
    })
    const app = appWith(at('updating', 'running')).readNext(at('completed', 'failed'))
    assert.equal(app.journal()[0], 'web update completed, but 0 of 1 running')
  })

  test('replaces the end of an update by the result of the operation that started it', () => {
    const services = (state: string, version: number) => [
      apiService({
        name: 'web',
        version,
        image: 'web:2',
        update: {
          State: state,
          StartedAt: timeAgo(0),
          Message: 'update paused due to failure or early termination of task bad',
        },
      }),
    ]
    const app = appWith({ ...wellReading, services: [apiService({ name: 'web' })], tasks: apiTasks('web', ['w1']) })
    const operation = { kind: 'change-image', serviceId: serviceIdOf('web'), name: 'web', image: 'web:2' } as const
    app.state = sendOperation(app.state, operation).state
    app.happen({
      kind: 'operation-answered',
      requestId: 1,
      operation,
      outcome: { kind: 'accepted', version: 20, forceUpdate: null, warnings: [] },
    })
    const bad = apiTask({
      id: 'bad',
      service: 'web',
      slot: 1,
      node: 'w1',
      image: 'web:2',
      state: 'failed',
      error: 'exit 1',
    })
    app.readNext({ ...wellReading, services: services('updating', 21), tasks: [bad] })
    app.readNext({ ...wellReading, services: services('paused', 22), tasks: [bad] })
    assert.equal(app.journal().at(-1), 'change image web failed: paused: web.1 failed on w1: exit 1')
    assert.deepEqual(
      app.journal().filter(text => text.includes('paused')),
      app.journal().slice(-1),
    )
  })

  test('rounds the time without an answer to seconds', () => {
    const after = (afterMs: number) => describeEntry({ number: 1, at: NOW, kind: 'answers-again', afterMs }).text
    assert.equal(after(300), 'connected again after 1 s')
    assert.equal(after(27_800), 'connected again after 28 s')
    assert.equal(after(2_412_000), 'connected again after 40 min 12 s')
  })

  test('is limited, and drops the oldest entries first', () => {
    const app = appWith({ ...reading, tasks: [] })
    for (let count = 0; count < 600; count += 1) {
      app.readNext({ ...reading, services: [] }).readNext(reading)
    }
    assert.equal(app.state.swarm.journal.length, 1000)
    assert.equal(new Set(app.state.swarm.journal.map(({ number }) => number)).size, 1000)
  })

  test('counts 20,000 tasks that fail at the same time', () => {
    const entries = Array.from({ length: 20_000 }, (_, slot): RecordedEntry => {
      const failed = { kind: 'task-ended', task: `web.${slot}`, state: 'failed', node: 'w1', error: '', exitCode: 1 }
      return { at: 1, kind: 'happening', happening: { at: 1, ...failed } as SwarmEvent }
    })
    const [line] = appendEntries([], entries)
    assert.ok(line)
    assert.equal(describeEntry(line).text, 'web (20000 slots) failed on w1 (exit code 1)')
  })

  test('is the same whether thousands of entries are added together or one by one', () => {
    const entries = Array.from({ length: 3000 }, (_, at): RecordedEntry => {
      const happening = { at, kind: 'node-joined', node: `w${at}` } as const
      return { at, kind: 'happening', happening }
    })
    const oneByOne = entries.reduce<readonly JournalEntry[]>((journal, entry) => appendEntries(journal, [entry]), [])
    assert.deepEqual(appendEntries([], entries), oneByOne)
    assert.equal(oneByOne.length, 1000)
  })
})
