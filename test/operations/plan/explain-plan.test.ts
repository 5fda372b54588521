import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { toleranceOf } from '../../../source/operations/consequences/tolerance.ts'
import { addPlanToQuestion, explainPlan } from '../../../source/operations/plan/explain-plan.ts'
import type { Plan, PlannedMove } from '../../../source/operations/plan/plan.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { apiService, serviceIdOf } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { onNode } from '../../helpers/builders/operation.ts'
import { gap, move, node, planOf, start, stop, update, wait } from '../../helpers/builders/plan.ts'

const MARKS = { info: '', warning: '! ', danger: '!! ' }

/** Returns the lines that explain a plan, without the duration. */
function explain(words: Partial<Plan>): readonly string[] {
  const lines = explainPlan(planOf(words)).map(({ weight, text }) => `${MARKS[weight]}${text}`)
  return lines.filter(line => !line.startsWith('Takes '))
}

test('a promotion while a manager is unreachable may affect tasks', () => {
  const explainWith = (reachable: number) => {
    const before = toleranceOf(3, reachable)
    const quorum = { before, during: before, after: toleranceOf(4, reachable + 1) }
    return explain({ operations: [onNode('promote', 'w1')], quorum })
  }
  assert.equal(explainWith(3).includes('No tasks are affected'), true)
  assert.equal(explainWith(2).includes('No tasks are affected'), false)
})

test('a rollback that the user has requested is not a failed update', () => {
  const operations = [{ kind: 'roll-back', serviceId: serviceIdOf('api'), name: 'api' }] as const
  const updates = [update('api', 'rollback_completed')]
  assert.deepEqual(explain({ operations, updates }), ['No tasks are affected'])
  assert.deepEqual(explain({ updates }), ['!! api: its update fails and is rolled back'])
  const paused = [update('api', 'rollback_paused', 'update paused due to failure or early termination of task api.1')]
  assert.deepEqual(explain({ operations, updates: paused }), [
    '!! api: the rollback is paused because task api.1 fails',
  ])
  assert.deepEqual(explain({ updates: paused }), [
    '!! api: its update fails, and its rollback is paused because task api.1 fails',
  ])
})

describe('changes of tasks', () => {
  const listCells = (moves: readonly PlannedMove[], operations: Plan['operations'] = []) =>
    explainPlan(planOf({ moves, operations })).flatMap(({ cells }) => (cells ? [Object.values(cells).join(' | ')] : []))
  const drain = [onNode('drain', 'w1')]
  const listNodes = (length: number) => Array.from({ length }, (_, index) => `n${index}`)

  test('a plan without changes affects no tasks', () => {
    assert.deepEqual(explain({}), ['No tasks are affected'])
  })

  test('a task has a row with its name, its effect and its target', () => {
    assert.deepEqual(listCells([move('api.3', 'w1', 'w2')], drain), ['api.3 | moves | w2'])
    assert.deepEqual(listCells([move('api.3', 'w1', 'w1')]), ['api.3 | is replaced | w1'])
    assert.deepEqual(listCells([start('api.3', 'w1', 'w2')]), ['api.3 | starts | w1, w2'])
    assert.deepEqual(listCells([stop('ends', 'api.3', 'w1')]), ['api.3 | stops on w1 | '])
    assert.deepEqual(explain({ moves: [stop('lost', 'once.1', 'w1')] }), [
      '!! once.1: is not replaced after it stops on w1',
    ])
  })

  test('the drained node is not repeated', () => {
    assert.deepEqual(listCells([stop('ends', 'agent.w1', 'w1')], drain), ['agent | stops | '])
  })

  test('more than two targets are counted', () => {
    for (const [length, target] of [
      [2, 'n0, n1'],
      [3, 'any of 3 nodes'],
      [900, 'any of 900 nodes'],
    ] as const)
      assert.deepEqual(listCells([move('api.1', 'w1', ...listNodes(length))], drain), [`api.1 | moves | ${target}`])
    const fixed = listNodes(3).map((name, index) => move(`api.${index}`, 'w1', name))
    assert.deepEqual(listCells(fixed, drain), ['api (3 tasks) | moves | 3 nodes'])
  })

  test('the possible tasks are listed if only one of them stops', () => {
    const ends: PlannedMove = { ...stop('ends', 'api.3', 'w1'), possibleTasks: ['api.2', 'api.3'] }
    assert.deepEqual(listCells([ends]), ['one of api.2 and api.3 | stops on w1 | '])
    assert.deepEqual(listCells([{ ...ends, from: [node('w1'), node('w2')] }]), ['one of api.2 and api.3 | stops | '])
    const possibleTasks = ['api.1', 'api.2', 'api.3', 'api.4', 'api.5', 'api.6'] as const
    assert.deepEqual(listCells([{ ...ends, possibleTasks }]), ['one of 6 tasks of api | stops on w1 | '])
  })

  test('an uncertain number of tasks is shown as a range', () => {
    const of = (least: number, most: number) => [{ ...move('api.1', 'w1', 'w2'), count: { least, most } }]
    assert.deepEqual(listCells(of(1, 2)), ['api (1 or 2 tasks) | is replaced | w2'])
    assert.deepEqual(listCells(of(1, 4)), ['api (1 to 4 tasks) | is replaced | w2'])
    assert.deepEqual(listCells(of(0, 1)), ['api (at most 1 task) | is replaced | w2'])
  })

  test('each change of a service has a row, and rows without a target come last', () => {
    const moves = [
      stop('ends', 'agent.1', 'm1'),
      move('api.1', 'w1', 'w1'),
      move('api.2', 'w1', 'w2'),
      start('api.4', 'w2'),
    ]
    assert.deepEqual(listCells(moves), [
      'api (2 tasks) | is replaced | w1, w2',
      'api.4 | starts | w2',
      'agent.1 | stops on m1 | ',
    ])
  })

  test('the changes of hundreds of services are all listed', () => {
    const moves = Array.from({ length: 300 }, (_, index) => move(`s${index}.1`, 'w1', `n${index}`))
    const lines = explain({ moves })
    assert.equal(lines.length, 300)
  })
})

describe('shortages', () => {
  const moves = [move('api.1', 'w1', 'w2')]

  test('one missing task for a short time is normal', () => {
    assert.deepEqual(explain({ moves, shortages: [gap('api', 2, 3, 6_000)] }), ['api.1: 2 of 3 running for 6 s → w2'])
  })

  test('most tasks missing for seconds, or one missing for minutes, is a warning', () => {
    assert.deepEqual(explain({ moves, shortages: [gap('api', 1, 3, 6_000)] }), ['! api.1: 1 of 3 running for 6 s → w2'])
    assert.deepEqual(explain({ moves, shortages: [gap('api', 2, 3, 90_000)] }), [
      '! api.1: 2 of 3 running for 1 min 30 s → w2',
    ])
  })

  test('no running task is a danger, even for a moment', () => {
    assert.deepEqual(explain({ moves, shortages: [gap('api', 0, 1, 6_400)] }), ['!! api.1: down for 6 s → w2'])
    assert.deepEqual(explain({ moves, shortages: [gap('api', 0, 3, 900)] }), [
      '!! api.1: 0 of 3 running for a moment → w2',
    ])
  })

  test('a permanent shortage is a danger', () => {
    assert.deepEqual(explain({ moves: [], shortages: [gap('api', 2, 3, null)] }), ['!! api: 2 of 3 running afterwards'])
  })

  test('no task is missing if the desired number runs', () => {
    assert.deepEqual(explain({ shortages: [gap('api', 3, 3, 6_000)] }), ['No tasks are affected'])
  })
})

describe('pending tasks', () => {
  const reason = 'no suitable node (insufficient resources on 2 nodes)'

  test("are explained once, with the scheduler's message", () => {
    const lost = [stop('lost', 'web.1', 'w1'), stop('lost', 'web.2', 'w1')]
    const words: Partial<Plan> = {
      moves: lost,
      pendingTasks: [wait('web.1', reason), wait('web.2', reason)],
      shortages: [gap('web', 1, 3, null)],
    }
    assert.deepEqual(explain(words), [`!! web (2 tasks): 1 of 3 running afterwards; stays pending: ${reason}`])
    assert.deepEqual(explain({ pendingTasks: [wait('web.1', reason)] }), [`!! web.1: stays pending: ${reason}`])
  })
})

test('services that stay down for one cause share a row', () => {
  const pendingTasks = [wait('api.1', 'no room'), wait('db.1', 'no room'), wait('web.1', 'no port')]
  assert.deepEqual(explain({ pendingTasks }), [
    '!! api.1, db.1: stays pending: no room',
    '!! web.1: stays pending: no port',
  ])
})

describe('results of updates', () => {
  test('are mentioned only if the update fails', () => {
    assert.deepEqual(explain({ updates: [update('api', 'completed')] }), ['No tasks are affected'])
    const message = 'update paused due to failure or early termination of a task'
    assert.deepEqual(explain({ updates: [update('api', 'paused', message)] }), [
      '!! api: its update is paused because a task fails',
    ])
    assert.deepEqual(explain({ updates: [update('api', 'rollback_completed', 'rollback completed')] }), [
      '!! api: its update fails and is rolled back',
    ])
  })
})

describe('an update that does not finish', () => {
  const say = (words: Partial<Plan>) =>
    explainPlan(planOf({ updates: [update('api', 'unfinished')], ...words })).map(({ text }) => text)

  test('waits for a node, without a duration', () => {
    const words: Partial<Plan> = {
      moves: [move('api.1', 'w1', 'w2')],
      pendingTasks: [wait('api.2', 'no suitable node')],
    }
    assert.deepEqual(say(words), [
      'api.2: its update waits for a suitable node; stays pending: no suitable node',
      'api.1: is replaced → w2',
    ])
  })

  test('cannot finish without a removed network', () => {
    const operations = [{ kind: 'roll-back', serviceId: serviceIdOf('api'), name: 'api' }] as const
    assert.deepEqual(say({ operations, moves: [move('api.1', 'w1', 'w2')] }), ["api.1: the rollback can't finish → w2"])
  })

  test('takes longer than the plan', () => {
    assert.deepEqual(say({ end: { kind: 'limit', afterMs: 30 * 60_000 } }), [
      'api: its update takes longer than this plan covers',
      'Not finished after 30 min, the limit of this plan',
    ])
  })
})

describe('the managers', () => {
  const of = (members: number, reachable = members) => toleranceOf(members, reachable)

  test('lose fault tolerance', () => {
    const quorum = { before: of(3), during: of(2), after: of(2) }
    assert.equal(
      explain({ quorum })[0],
      "!! Managers 3 → 2, majority 2 → 2, can lose 1 → 0: if one fails, you can't change the swarm",
    )
  })

  test('gain fault tolerance', () => {
    assert.equal(
      explain({ quorum: { before: of(2), during: of(2), after: of(3) } })[0],
      'Managers 2 → 3, majority 2 → 2, can lose 0 → 1',
    )
  })

  test('are fewer for a while', () => {
    assert.equal(
      explain({ quorum: { before: of(5), during: of(5, 4), after: of(5) } })[0],
      'Managers 5 → 5, majority 3 → 3, can lose 2 → 2, 1 in between',
    )
  })

  test('are not mentioned if only drained managers are off for a while', () => {
    const operations = [onNode('drain', 'm1')] as const
    assert.deepEqual(explain({ operations, quorum: { before: of(3), during: of(3, 2), after: of(3) } }), [
      'No tasks are affected',
    ])
  })

  test('lose the quorum', () => {
    assert.match(
      explain({ quorum: { before: of(3), during: of(3, 1), after: of(3, 1) } })[0] ?? '',
      /^!! Loses the quorum/,
    )
  })

  test('get another leader', () => {
    const leaderChange = { from: node('m1'), to: [node('m2'), node('m3')] as const }
    assert.equal(
      explain({ leaderChange })[0],
      '! m1 is the leader: one of m2 and m3 takes over. The swarm may not answer for a few seconds.',
    )
    assert.equal(
      explain({ leaderChange: { ...leaderChange, to: null } })[0],
      '!! m1 is the leader, and no other manager can take over',
    )
  })
})

test('a rollback to removed objects says whether the service can be changed afterwards', () => {
  const operations = [{ kind: 'roll-back', serviceId: 'api', name: 'api' }] as const
  const explainWithout = (kind: 'secret' | 'network') =>
    explain({ operations, missingObjects: [{ service: 'api', kind, name: 'x1' }] })[1]
  assert.equal(
    explainWithout('secret'),
    "!! After this, you can't change api until you create the secret x1 again and replace it",
  )
  assert.equal(explainWithout('network'), "!! After this, you can't change api, only remove it and create it again")
})

test('a rollback can be undone only if no object is missing', () => {
  const operation = { kind: 'roll-back', serviceId: serviceIdOf('api'), name: 'api' } as const
  const cluster = clusterOf({ services: [apiService({ name: 'api', previous: {} })] })
  const question = createQuestion(operation, cluster)
  const canReturn = (missingObjects: Plan['missingObjects']) =>
    addPlanToQuestion(question, planOf({ operations: [operation], missingObjects }), cluster).consequences.some(
      ({ text }) => text.startsWith('Roll back again'),
    )
  assert.equal(canReturn([]), true)
  assert.equal(canReturn([{ service: 'api', kind: 'network', name: 'x1' }]), false)
})

describe('the end of a plan', () => {
  test('has a duration if tasks change', () => {
    const lines = explainPlan(planOf({ moves: [move('api.1', 'w1', 'w2')] })).map(({ text }) => text)
    assert.equal(lines.at(-1), 'Takes about 12 s')
  })

  test('may not be reached', () => {
    const end = { kind: 'limit', afterMs: 30 * 60_000 } as const
    assert.equal(explain({ end }).at(-1), '! Not finished after 30 min, the limit of this plan')
  })

  test('may be estimated', () => {
    assert.equal(
      explain({ estimateReason: 'more than 20000 tasks' }).at(-1),
      '! This is only an estimate: more than 20000 tasks',
    )
  })

  test('comes earlier if the swarm refuses an operation', () => {
    const operations = [onNode('demote', 'm1'), onNode('demote', 'm2'), onNode('demote', 'm3')] as const
    assert.deepEqual(
      explain({ operations, refusals: [{ operation: operations[1], detail: { kind: 'refused', text: 'no' } }] }),
      ['!! The swarm will refuse this for m2: no; 1 later operation will not start'],
    )
  })
})
