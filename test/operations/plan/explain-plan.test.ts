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
  test('a plan without changes affects no tasks', () => {
    assert.deepEqual(explain({}), ['No tasks are affected'])
  })

  test('one task has a line with its name and its nodes', () => {
    assert.deepEqual(explain({ moves: [move('api.3', 'w1', 'w2')] }), ['Moves api.3 from w1 to w2'])
    assert.deepEqual(explain({ moves: [move('api.3', 'w1', 'w2', 'w3')] }), ['Moves api.3 from w1 to one of w2 and w3'])
    assert.deepEqual(explain({ moves: [move('api.3', 'w1', 'w1')] }), ['Replaces api.3 on w1'])
    assert.deepEqual(explain({ moves: [move('api.3', 'w1', 'w1', 'w2')] }), ['Replaces api.3 on one of w1 and w2'])
    assert.deepEqual(explain({ moves: [start('api.3', 'w1', 'w2')] }), ['Starts api.3 on one of w1 and w2'])
    assert.deepEqual(explain({ moves: [stop('ends', 'agent.w1', 'w1')] }), ['Stops agent.w1 on w1'])
    assert.deepEqual(explain({ moves: [stop('lost', 'once.1', 'w1')] }), [
      '!! Stops once.1 on w1 without a replacement',
    ])
  })

  test('the possible tasks are listed if only one of them stops', () => {
    const ends: PlannedMove = { ...stop('ends', 'api.3', 'w1'), possibleTasks: ['api.2', 'api.3'] }
    assert.deepEqual(explain({ moves: [ends] }), ['Stops one of api.2 and api.3 on w1'])
    const possibleTasks = ['api.1', 'api.2', 'api.3', 'api.4', 'api.5', 'api.6'] as const
    assert.deepEqual(explain({ moves: [{ ...ends, possibleTasks }] }), ['Stops one of 6 tasks of api on w1'])
  })

  test('the old node is left out if the possible tasks run on different nodes', () => {
    const chance: Pick<PlannedMove, 'possibleTasks' | 'from'> = {
      possibleTasks: ['api.1', 'api.2'],
      from: [node('w1'), node('w2')],
    }
    const task = 'one of api.1 and api.2'
    assert.deepEqual(explain({ moves: [{ ...stop('ends', 'api.1', 'w1'), ...chance }] }), [`Stops ${task}`])
    assert.deepEqual(explain({ moves: [{ ...move('api.1', 'w1', 'w3'), ...chance }] }), [`Moves ${task} to w3`])
    assert.deepEqual(explain({ moves: [{ ...move('api.1', 'w1', 'w1', 'w2'), ...chance }] }), [
      `Replaces ${task} on one of w1 and w2`,
    ])
  })

  test('an uncertain number of tasks is shown as a range', () => {
    const of = (least: number, most: number) => [{ ...move('api.1', 'w1', 'w1', 'w2'), count: { least, most } }]
    assert.deepEqual(explain({ moves: of(1, 2) }), ['api: replaces 1 or 2 tasks, each on one of w1 and w2'])
    assert.deepEqual(explain({ moves: of(1, 4) }), ['api: replaces 1 to 4 tasks, each on one of w1 and w2'])
    assert.deepEqual(explain({ moves: of(0, 1) }), ['api: replaces at most 1 task on one of w1 and w2'])
    const count = { least: 1, most: 3 }
    const moves = [move('api.1', 'w1', 'w2'), move('api.2', 'w2', 'w2')].map(one => ({ ...one, count }))
    assert.deepEqual(explain({ moves }), ['api: replaces 1 to 3 tasks on w2'])
    const others = [move('api.1', 'w1', 'w2'), move('api.2', 'w1', 'w3')].map(one => ({ ...one, count }))
    assert.deepEqual(explain({ moves: others }), ['api: moves 1 to 3 tasks from w1 to w2 and w3'])
  })

  test('several tasks of one service share a line', () => {
    const moves = [move('api.1', 'w1', 'w2', 'w3'), move('api.2', 'w1', 'w2', 'w3'), move('api.3', 'w1', 'm1')]
    assert.deepEqual(explain({ moves }), ['api: moves 3 tasks from w1: 2 (each to one of w2 and w3), 1 to m1'])
    const many = Array.from({ length: 8 }, (_, index) => `n${index}`)
    assert.deepEqual(
      explain({ moves: [move('api.1', 'w1', ...many), move('api.2', 'w1', ...many), ...moves.slice(2)] }),
      ['api: moves 3 tasks from w1: 2 (each to one of 8 nodes), 1 to m1'],
    )
    assert.deepEqual(explain({ moves: moves.slice(0, 2) }), ['api: moves 2 tasks from w1, each to one of w2 and w3'])
  })

  test('all nodes that tasks leave are named, and long lists of possible nodes are cut', () => {
    const moves = Array.from({ length: 8 }, (_, index) => move(`api.${index}`, `w${index}`, `n${index}`))
    assert.deepEqual(explain({ moves }), [
      'api: moves 8 tasks from w0, w1, w2, w3, w4, w5, w6 and w7 to n0, n1, n2, n3, n4, n5, n6 and n7',
    ])
    const any = Array.from({ length: 18 }, (_, index) => `n${index}`)
    assert.deepEqual(explain({ moves: [move('api.1', 'w1', ...any)] }), [
      'Moves api.1 from w1 to one of 18 nodes (n0, n1, n2 …)',
    ])
    const many = Array.from({ length: 900 }, (_, index) => `n${index}`)
    assert.deepEqual(explain({ moves: [move('api.1', 'w1', ...many)] }), ['Moves api.1 from w1 to one of 900 nodes'])
    const each = Array.from({ length: 6 }, (_, index) => move(`api.${index}`, 'w1', ...many.slice(index)))
    assert.deepEqual(explain({ moves: each }), ['api: moves 6 tasks from w1 to many nodes'])
  })

  test('different changes of one service share a line', () => {
    const moves = [
      move('api.1', 'w1', 'w1'),
      move('api.2', 'w1', 'w2'),
      start('api.4', 'w2'),
      stop('ends', 'api.3', 'm1'),
    ]
    assert.deepEqual(explain({ moves }), [
      'api: moves 1 task from w1 to w2; replaces 1 task on w1; starts 1 task on w2; stops 1 task on m1',
    ])
  })

  test('equal changes of several services share a line', () => {
    const moves = ['api.3', 'db.1', 'web.2'].map(task => move(task, 'w1', 'w2'))
    assert.deepEqual(explain({ moves }), ['Moves api.3, db.1 and web.2 from w1 to w2'])
    const starts = ['api.3', 'db.1'].map(task => start(task, 'w1', 'w2'))
    assert.deepEqual(explain({ moves: starts }), ['Starts api.3 and db.1, each on one of w1 and w2'])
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
    assert.deepEqual(explain({ moves, shortages: [gap('api', 2, 3, 6_000)] }), [
      'Moves api.1 from w1 to w2; 2 of 3 running for 6 s',
    ])
  })

  test('most tasks missing for seconds, or one missing for minutes, is a warning', () => {
    assert.deepEqual(explain({ moves, shortages: [gap('api', 1, 3, 6_000)] }), [
      '! Moves api.1 from w1 to w2; 1 of 3 running for 6 s',
    ])
    assert.deepEqual(explain({ moves, shortages: [gap('api', 2, 3, 90_000)] }), [
      '! Moves api.1 from w1 to w2; 2 of 3 running for 1 min 30 s',
    ])
  })

  test('no running task is a danger, even for a moment', () => {
    assert.deepEqual(explain({ moves, shortages: [gap('api', 0, 1, 6_400)] }), [
      '!! Moves api.1 from w1 to w2; down for 6 s',
    ])
    assert.deepEqual(explain({ moves, shortages: [gap('api', 0, 3, 900)] }), [
      '!! Moves api.1 from w1 to w2; 0 of 3 running for a moment',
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
    assert.deepEqual(explain(words), [`!! web: 2 tasks stay pending: ${reason}; 1 of 3 running afterwards`])
    assert.deepEqual(explain({ pendingTasks: [wait('web.1', reason)] }), [`!! web.1 stays pending: ${reason}`])
  })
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
      'api: moves 1 task from w1 to w2; 1 task stays pending: no suitable node; its update waits for a suitable node',
    ])
  })

  test('cannot finish without a removed network', () => {
    const operations = [{ kind: 'roll-back', serviceId: serviceIdOf('api'), name: 'api' }] as const
    assert.deepEqual(say({ operations, moves: [move('api.1', 'w1', 'w2')] }), [
      "Moves api.1 from w1 to w2; the rollback can't finish",
    ])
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
