import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../source/basics/time-units.ts'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { formatDockerCommand, isAlreadyDone } from '../../source/operations/operation.ts'
import { createQuestion } from '../../source/operations/questions/create-question.ts'
import type { ApiNode } from '../../source/swarm/api/node.ts'
import { apiManager, apiNode, apiService, apiTasks } from '../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../helpers/builders/cluster.ts'
import { onNode } from '../helpers/builders/operation.ts'
import { changeSpec } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'

const promote = onNode('promote', 'w1')
const leader = apiManager('m1', { isLeader: true })
const workers = [apiNode({ name: 'w1' }), apiNode({ name: 'w2' })]
const unreachable = apiManager('m3', { reachability: 'unreachable', state: 'down' })

const withEngine = (node: ApiNode, EngineVersion: string): ApiNode => ({
  ...node,
  Description: { ...node.Description, Engine: { EngineVersion } },
})

describe('only a worker can be promoted', () => {
  const guard = (name: string, nodes = wellReading.nodes ?? []) =>
    guardOperation(onNode('promote', name), clusterOf({ nodes }), { isReadOnly: false })

  test('a worker', () => {
    assert.equal(guard('w1'), null)
    assert.equal(isAlreadyDone(promote, clusterOf(wellReading)), false)
  })

  test('a manager', () => {
    assert.equal(guard('m2'), 'm2 is already a manager')
    assert.equal(isAlreadyDone(onNode('promote', 'm1'), clusterOf(wellReading)), true)
  })

  test('a promoted node that has not joined the managers', () => {
    assert.equal(
      guard('m2', [leader, apiManager('m2', { reachability: null, state: 'down' })]),
      'm2 is already promoted: it joins the managers when it is back',
    )
  })
})

describe('the question', () => {
  const control = 'w1 gets full control of the swarm, including its secrets'

  test('notes that four managers are no safer than three', () => {
    assert.deepEqual(readQuestion(promote), [
      'Promote w1 to manager?',
      'Managers 3 → 4, majority 2 → 3, can lose 1 → 1',
      control,
      '4 managers are no safer than 3. Use an odd number.',
      'Enter: yes',
    ])
  })

  test('warns that two managers are no safer than one', () => {
    assert.deepEqual(readQuestion(promote, { nodes: [leader, ...workers] }), [
      'Promote w1 to manager?',
      "! Managers 1 → 2, majority 1 → 2, can lose 0 → 0: if one fails, you can't change the swarm",
      control,
      '2 managers are no safer than 1. Use an odd number.',
      'Enter: no',
    ])
  })

  test('has no warning for a third manager', () => {
    assert.deepEqual(readQuestion(promote, { nodes: [leader, apiManager('m2'), ...workers] }), [
      'Promote w1 to manager?',
      'Managers 2 → 3, majority 2 → 2, can lose 0 → 1',
      control,
      'Enter: yes',
    ])
  })

  test('warns of an eighth manager', () => {
    const managers = Array.from({ length: 7 }, (_, index) => apiManager(`m${index + 1}`, { isLeader: index === 0 }))
    assert.match(
      readQuestion(promote, { nodes: [...managers, apiNode({ name: 'w1' })] }).join('\n'),
      /More than 7 managers slow down every change. Use 3, 5 or 7./,
    )
  })

  test('says that a node that is Down joins when it is back', () => {
    const lines = readQuestion(promote, {
      nodes: [leader, apiManager('m2'), apiNode({ name: 'w1', state: 'down' })],
    })
    assert.equal(lines[1], '! w1 is Down: it becomes a manager when it is back')
    assert.equal(lines[2], 'After that: managers 2 → 3, majority 2 → 2, can lose 0 → 1')
  })

  test('warns of tasks with constraints that only a worker meets', () => {
    const lines = readQuestion(promote, {
      ...wellReading,
      services: [apiService({ name: 'api', replicas: 3, constraints: ['node.role == Worker'] })],
    })
    assert.ok(lines.includes('! Stops tasks of api on w1: it no longer meets their constraints'))
  })

  test('warns of a second manager if the other nodes cannot reach the first one', () => {
    const nodes = [apiManager('m1', { isLeader: true, state: 'down' }), ...workers]
    assert.equal(
      readQuestion(promote, { nodes })[1],
      "!! The other nodes can't reach m1, the only manager: with a second one you lose the quorum",
    )
  })
})

describe('the question while a manager is unreachable', () => {
  const readingOf = (version: string) => ({
    nodes: [leader, apiManager('m2'), unreachable, ...workers.map(node => withEngine(node, version))],
    services: [],
    tasks: apiTasks('web', ['w1', 'w1']),
  })
  const ask = (version: string) => readQuestion(promote, readingOf(version)).join('\n')

  test('warns that a node with an engine before 23 may go Down', () => {
    assert.match(
      ask('20.10.24+dfsg1'),
      /If w1 joined through m3, which is unreachable, it goes Down after a few seconds, and its 2 tasks are replaced elsewhere\n.*First bring m3 back\. If it is lost for good, select and demote it/s,
    )
  })

  test('warns that the promotion of a node with a later engine may fail without notice', () => {
    assert.match(
      ask('28.2.2'),
      /This can fail without notice if w1 joined through m3, which is unreachable\n.*First bring m3 back/s,
    )
  })

  test('preselects No, even if the node has no tasks', () => {
    for (const version of ['20.10.24', '28.2.2']) {
      const { confirmation, consequences } = createQuestion(promote, clusterOf({ ...readingOf(version), tasks: [] }))
      assert.deepEqual([confirmation.kind, consequences[0]?.weight], ['default-no', 'danger'], version)
      assert.match(
        consequences[0]?.text ?? '',
        /w1 joined through m3, which is unreachable(, it goes Down after a few seconds)?$/,
      )
    }
  })
})

test('the docker command and the call set the role', () => {
  assert.equal(formatDockerCommand(promote, clusterOf(wellReading)), 'docker node promote w1')
  const spec = { Name: '', Labels: { zone: 'a' }, Role: 'worker', Availability: 'active' }
  assert.deepEqual(changeSpec(promote, spec), { ...spec, Role: 'manager' })
})

describe('the operation has converged when the raft has a reachable member', () => {
  const hint = ': check port 2377 between it and the managers'
  const manager = (fields: Parameters<typeof apiManager>[1] = {}) => apiManager('w1', fields)
  const cases: readonly (readonly [node: ApiNode, elapsedMs: number, kind: string, text: string])[] = [
    [manager({ reachability: null }), SECOND_MS, 'running', 'w1 has not joined the managers yet'],
    [manager({ reachability: null }), 60 * SECOND_MS, 'running', `w1 has not joined the managers yet${hint}`],
    [manager({ reachability: 'unreachable' }), SECOND_MS, 'running', "w1 has joined, but the leader can't reach it"],
    [
      manager({ reachability: null, state: 'down' }),
      60 * SECOND_MS,
      'running',
      'w1 is Down and joins the managers when it is back',
    ],
    [manager(), SECOND_MS, 'converged', '3 of 3 managers reachable, majority 2, can lose 1'],
    [apiNode({ name: 'w1' }), SECOND_MS, 'failed', 'w1 was made a worker by someone else'],
  ]
  for (const [node, elapsedMs, kind, text] of cases) {
    test(`${text} (${elapsedMs / SECOND_MS} s)`, () => {
      const progress = followAsText(promote, { nodes: [leader, apiManager('m2'), node] }, { elapsedMs })
      assert.equal(progress.kind, kind)
      assert.equal(progress.text, text)
    })
  }
})

describe('the progress while another manager is unreachable', () => {
  const follow = (node: ApiNode, elapsedMs: number) =>
    followAsText(promote, { nodes: [leader, apiManager('m2'), unreachable, node] }, { elapsedMs })
  const promoted = (fields: Parameters<typeof apiManager>[1]) => withEngine(apiManager('w1', fields), '20.10.24')

  test('names the manager that a node that went Down waits for', () => {
    assert.equal(
      follow(promoted({ reachability: null, state: 'down' }), 20_000).text,
      'w1 is Down. If its engine runs, it waits for m3: bring m3 back',
    )
  })

  test('names the manager that the node probably waits for', () => {
    assert.equal(
      follow(promoted({ reachability: null }), 11_000).text,
      'w1 has not joined the managers yet: it probably waits for m3, which is unreachable',
    )
  })

  test('names no manager once the node has joined', () => {
    assert.equal(
      follow(promoted({ reachability: 'unreachable' }), 11_000).text,
      "w1 has joined, but the leader can't reach it: check port 2377 between it and the managers",
    )
  })

  test('says how to check a node with a later engine, which is listed as Reachable in any case', () => {
    const { kind, text } = follow(apiManager('w1'), 1_000)
    assert.equal(kind, 'converged')
    assert.match(text, /; if docker info on w1 says Swarm: error, restart its engine when m3 is back or demoted$/)
  })
})
