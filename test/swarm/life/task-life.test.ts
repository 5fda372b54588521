import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { DAY_SECONDS, SECOND_MS } from '../../../source/basics/time-units.ts'
import { createScale } from '../../../source/dashboard/components/slots/time-scale.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import { diagnose } from '../../../source/swarm/doctor/diagnose.ts'
import { measureRuntime, type TaskLife } from '../../../source/swarm/life/task-life.ts'
import {
  apiInfo,
  apiManager,
  apiNode,
  apiService,
  apiTask,
  NOW,
  nodeIdOf,
  timeAgo,
} from '../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../helpers/builders/cluster.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { type App, appWith } from '../../helpers/dashboard/app.ts'
import { drawMoments, findApiLives, livesOf } from '../../helpers/rendering/slot-pictures.ts'

/** All times of this file are in seconds before now. */
type Fields = Partial<Parameters<typeof apiTask>[0]> & { created: number; at: number; stored?: number; delay?: number }

function task({ created, at, stored = at, delay, ...fields }: Fields): ApiTask {
  const times = { createdAgoMs: created * SECOND_MS, stateAgoMs: at * SECOND_MS }
  const plain = apiTask({ service: 'api', slot: 1, node: 'w1', id: `t${created}`, ...times, ...fields })
  const Spec = delay === undefined ? plain.Spec : { ...plain.Spec, RestartPolicy: { Delay: delay * 1e9 } }
  return { ...plain, Spec, UpdatedAt: timeAgo(stored * SECOND_MS) }
}

const crashed = { state: 'failed', error: 'task: non-zero exit (1)', exitCode: 1 }
const diedWithEngine = { state: 'failed', error: 'task: non-zero exit (255)', exitCode: 255 }
const datedAgain = { exitCode: -1 }

/** Draws the last 150 s in cells of 5 s. */
const draw = (lives: readonly TaskLife[]) => drawMoments(lives, 'server', createScale(30, NOW - 1, 150 * SECOND_MS))
const agoOf = (at: number | undefined) => (NOW - (at ?? 0)) / SECOND_MS
const listTimes = (lives: readonly TaskLife[]) => lives.map(({ task }) => agoOf(task.stateAt))

const reading = (ago: number, tasks: readonly ApiTask[], more: Partial<ApiReading> = {}) => ({
  ...wellReading,
  info: apiInfo({ SystemTime: timeAgo(ago * SECOND_MS) }),
  services: [apiService({ name: 'api' })],
  tasks,
  ...more,
})

describe('a dashboard that starts after the event', () => {
  const table: readonly (readonly [name: string, line: string, ...tasks: Fields[]])[] = [
    [
      'draws a healthy task as a whole line',
      '##############################',
      { created: DAY_SECONDS, at: DAY_SECONDS - 2 },
    ],
    [
      'draws the loss of a node, and the wait for its return',
      '#######???.................###',
      { ...diedWithEngine, created: DAY_SECONDS, at: 15 },
      { created: 100, at: 14 },
    ],
    [
      'draws no failure where the successor of a lost task runs',
      '#######???.###################',
      { ...diedWithEngine, created: DAY_SECONDS, at: 15 },
      { node: 'w2', created: 100, at: 95 },
    ],
    [
      'draws a program that exits with 255 as failed',
      '##########x###################',
      { ...diedWithEngine, created: DAY_SECONDS, at: 100 },
      { created: 100, at: 100, delay: 0 },
    ],
    [
      'does not know how long an engine was off',
      '~~~~~~~~~~x+##################',
      { state: 'failed', error: 'No such container: api.1.x', created: DAY_SECONDS, at: 97 },
      { created: 97, at: 90 },
    ],
    [
      'takes the time of a reconnect for no start',
      '##############################',
      { ...datedAgain, created: 200, at: 20 },
    ],
    [
      'does not know the start that a reconnect has overwritten',
      '          ~~~~################',
      { ...datedAgain, created: 100, at: 20 },
    ],
    ['keeps a slow start', '          ++++++++++++++++####', { created: 100, at: 20 }],
    [
      'draws a task without a node as waiting',
      '..........+###################',
      { state: 'shutdown', node: undefined, created: DAY_SECONDS, at: 100 },
      { created: 100, at: 95 },
    ],
    [
      'draws a task that could not start as starting',
      '          +++++++x            ',
      {
        state: 'failed',
        error: 'starting container failed: port is already allocated',
        exitCode: 128,
        created: 100,
        at: 62,
      },
    ],
    [
      'subtracts the restart delay in a crash loop',
      '##########x..~x..~x..+########',
      { ...crashed, delay: 15, created: DAY_SECONDS, at: 100 },
      { ...crashed, delay: 15, created: 100, at: 76 },
      { ...crashed, delay: 15, created: 76, at: 57 },
      { delay: 15, created: 57, at: 40 },
    ],
    [
      'ends a stopped task no earlier than its successor was created',
      '##########v###################',
      { state: 'shutdown', created: DAY_SECONDS, at: 140, stored: 98 },
      { node: 'w2', created: 100, at: 95 },
    ],
    [
      'ends a stopped task within its grace period, whenever it was reported',
      '#######~~~~~~~################',
      { state: 'shutdown', image: 'api:0', created: DAY_SECONDS, at: 10 },
      { created: 100, at: 80 },
    ],
  ]
  for (const [name, line, ...tasks] of table) test(name, () => assert.equal(draw(livesOf(tasks.map(task))), line))

  test('finds the loss of a global task from the other tasks of its node', () => {
    const services = [apiService({ name: 'api', mode: { Global: {} } }), apiService({ name: 'db' })]
    const ofNode = [
      task({ ...diedWithEngine, slot: 0, created: DAY_SECONDS, at: 15 }),
      task({ slot: 0, created: 15, at: 14 }),
    ]
    const ofDb = [
      task({ ...diedWithEngine, service: 'db', created: 2 * DAY_SECONDS, at: 15 }),
      task({ service: 'db', node: 'w2', created: 100, at: 95 }),
    ]
    const drawGlobal = (tasks: readonly ApiTask[]) =>
      draw(findApiLives(stateOf({ reading: reading(0, tasks, { services }) }), nodeIdOf('w1')))
    assert.equal(drawGlobal([...ofNode, ...ofDb]), '#######????????????????????###')
    assert.equal(drawGlobal(ofNode), '~~~~~~~~~~~~~~~~~~~~~~~~~~~x+#')
  })

  test('does not know when a global task stopped if its node reported that with an older end', () => {
    const services = [apiService({ name: 'api', mode: { Global: {} } }), apiService({ name: 'db' })]
    const drawGlobal = (replacedAgo: number) => {
      const tasks = [
        task({ state: 'shutdown', slot: 0, created: 600, at: 20 }),
        task({ state: 'shutdown', service: 'db', id: 'old', created: 600, at: 20 }),
        task({ service: 'db', node: 'w2', created: replacedAgo, at: 15 }),
      ]
      return draw(findApiLives(stateOf({ reading: reading(0, tasks, { services }) }), nodeIdOf('w1'))).trimEnd()
    }
    assert.equal(drawGlobal(100), '~~~~~~~~~~~~~~~~~~~~~~~~~~|')
    assert.equal(drawGlobal(22), '##########################|')
  })

  test('does not know the time of a crash that was dated again, if Swarm may have deleted its successor', () => {
    const drawCrash = (...created: number[]) => {
      const later = created.map((ago, index) =>
        task({ node: 'w2', created: ago, ...(index < created.length - 1 && crashed), at: created[index + 1] ?? 1 }),
      )
      return draw(livesOf([task({ ...crashed, created: DAY_SECONDS, at: 30 }), ...later])).slice(0, 11)
    }
    assert.equal(drawCrash(100, 70, 20), '##########x')
    assert.equal(drawCrash(100, 70, 40, 20), '~~~~~~~~~~x')
  })

  test('dates a crash by its restart with start-first too, if the engine has dated it again', () => {
    const services = [apiService({ name: 'api', updateOrder: 'start-first' })]
    const tasks = [
      task({ ...crashed, created: DAY_SECONDS, at: 51 }),
      task({ state: 'failed', error: 'No such container: api.1.x', created: 100, at: 50 }),
      task({ created: 50, at: 44 }),
    ]
    assert.deepEqual(listTimes(livesOf(tasks, { services })), [100, 50, 44])
  })

  test('knows that a node which missed a new leader was silent for 30 s more', () => {
    const drawDown = (message: string) => {
      const nodes = [apiNode({ name: 'w1', state: 'down', message, updatedAgoMs: 50 * SECOND_MS })]
      return draw(livesOf([task({ created: DAY_SECONDS, at: DAY_SECONDS })], { nodes }))
    }
    assert.equal(drawDown('heartbeat failure'), '#################?????????????')
    assert.equal(drawDown('heartbeat failure for node in "unknown" state'), '###########???????????????????')
  })

  test('takes equal times of tasks of different ages for a reconnect, and those of one age for a start', () => {
    const timeOf = (created: number, at: number) =>
      listTimes(livesOf([task({ created: 600, at: 20 }), task({ id: 'other', slot: 2, created, at })]))
    assert.deepEqual(timeOf(900, 20), [600])
    assert.deepEqual(timeOf(900, 21), [20])
    assert.deepEqual(timeOf(600, 20), [20])
  })

  test('keeps such a reconnect when the other task ends', () => {
    const [own, other] = [task({ created: 600, at: 20 }), { id: 'other', slot: 2, created: 900, at: 20 }]
    const app = appWith(reading(10, [own, task(other)])).readNext(
      reading(0, [own, task({ ...other, ...crashed, at: 5 })]),
    )
    assert.deepEqual(listTimes(findApiLives(app.state)), [600])
  })

  test('draws no gap in a start-first update that the versions do not show', () => {
    const services = [apiService({ name: 'api', updateOrder: 'start-first' })]
    const tasks = [
      task({ state: 'shutdown', created: DAY_SECONDS, at: 38 }),
      task({ node: 'w2', created: 100, at: 40 }),
    ]
    assert.equal(draw(livesOf(tasks, { services })), '##############################')
  })

  test('allows for the restart delay in a start-first update, because a drain may have replaced the old task', () => {
    const services = [apiService({ name: 'api', updateOrder: 'start-first' })]
    const [, life] = livesOf(
      [
        task({ state: 'shutdown', image: 'api:old', created: DAY_SECONDS, at: 97 }),
        task({ ...crashed, node: 'w2', created: 100, at: 20 }),
      ],
      { services },
    )
    assert.deepEqual([life?.start?.earliest, life?.start?.latest].map(agoOf), [100, 80])
  })

  test('ends each failed task no later than its successor was created', () => {
    const gone = { state: 'failed', error: 'No such container: api.1.x', at: 70 }
    const tasks = [
      ...[21, 14, 7].map(days => task({ ...gone, created: days * DAY_SECONDS })),
      task({ created: 70, at: 64 }),
    ]
    assert.deepEqual(listTimes(livesOf(tasks)), [14 * DAY_SECONDS, 7 * DAY_SECONDS, 70, 64])
  })

  test('does not know how long a completed task ran if a restart has dated it with others', () => {
    const [life] = livesOf([
      task({ state: 'complete', created: 900, at: 20 }),
      task({ state: 'shutdown', slot: 2, created: DAY_SECONDS, at: 20 }),
    ])
    assert.equal(measureRuntime(life)?.precision, 'at most')
    assert.equal(draw([life]).trimEnd(), '~~~~~~~~~~~~~~~~~~~~~~~~~~o')
  })
})

describe('a dashboard that watched', () => {
  const watch = (...steps: readonly (readonly [ago: number, fields: Partial<Fields>])[]) => {
    const [first, ...others] = steps.map(([ago, fields]) => reading(ago, [task({ created: 900, at: ago, ...fields })]))
    return others.reduce((app, next) => app.readNext(next), appWith(first))
  }

  test('keeps the start of a task through a reconnect', () => {
    const app = watch([890, { at: 895 }], [50, { ...datedAgain, at: 51 }])
    assert.deepEqual(listTimes(findApiLives(app.state)), [895])
  })

  test('keeps the end of a task through a prune, also after Swarm has deleted the task', () => {
    const app = watch([898, {}], [895, { state: 'complete' }], [20, { state: 'complete' }])
    for (const next of [app.state, app.readNext(reading(0, [])).state]) {
      const lives = findApiLives(next)
      assert.deepEqual([listTimes(lives), measureRuntime(lives[0])], [[895], { ms: 3000, precision: 'exact' }])
    }
  })

  test('dates a failure by its readings if the clock of the node has jumped', () => {
    const app = watch([101, { at: 895 }], [100, { ...crashed, at: 520, stored: 100 }])
    assert.deepEqual(listTimes(findApiLives(app.state)), [100])
  })
})

describe('a time without answers from the managers', () => {
  const old = { created: DAY_SECONDS, at: DAY_SECONDS }
  const running = [task(old)]
  const interrupt = (tasks = running) => appWith(reading(100, tasks)).refuse(50)
  const withWorker = (fields: Partial<Parameters<typeof apiNode>[0]>) => ({
    nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', ...fields })],
  })
  const unreported = (ago: number) =>
    withWorker({ state: 'unknown', message: 'leadership change in cluster', updatedAgoMs: ago * SECOND_MS })
  const drawApp = (app: App) => draw(findApiLives(app.state))

  test('is unknown while it lasts', () => {
    assert.equal(drawApp(interrupt()), '##########~~~~~~~~~~~~~~~~~~~~')
  })

  test('is closed for a task that still runs, also after its later end', () => {
    const app = interrupt().readNext(reading(50, running))
    assert.equal(drawApp(app), '##############################')
    app.readNext(reading(20, [task({ ...old, ...crashed, at: 21 })]))
    assert.equal(drawApp(app), '#########################x    ')
  })

  test('is closed for a task that still waits', () => {
    const pending = [task({ ...old, state: 'pending', node: undefined })]
    assert.equal(drawApp(interrupt(pending).readNext(reading(50, pending))), '..............................')
  })

  test('is closed only when the node has reported to the new leader', () => {
    const app = interrupt().readNext(reading(50, running, unreported(49)))
    assert.equal(drawApp(app), '##########~~~~~~~~~~##########')
    assert.equal(drawApp(app.readNext(reading(45, running))), '##############################')
  })

  test('stays closed in the next election', () => {
    const app = interrupt().readNext(reading(50, running))
    assert.equal(drawApp(app.readNext(reading(2, running, unreported(3)))), '##############################')
  })

  for (const cause of ['pause', 'pass'] as const) {
    test(`can be a ${cause === 'pause' ? 'pause of swarmtop' : 'slow reading'}, in which Swarm deletes a task`, () => {
      const wait = () => appWith(reading(100, running))[cause](50 * SECOND_MS)
      assert.equal(drawApp(wait().answer(reading(50, running))), '##############################')
      assert.match(drawApp(wait().answer(reading(50, [task({ created: 55, at: 50 })]))), /^#{10}~{10}#{10}$/)
    })
  }

  test('does not revive the task of a dead node with the next election', () => {
    const app = interrupt().readNext(reading(50, running, unreported(70)))
    assert.match(drawApp(app.readNext(reading(2, running, unreported(3)))), /^#{10}~+\?+$/)
  })

  test('stays unknown for a crash that its node reports long after it, to the new leader', () => {
    const app = appWith(reading(140, running))
      .refuse(99)
      .readNext(reading(40, running, unreported(40)))
    app
      .readNext(reading(35, running, unreported(40)))
      .readNext(reading(34, [task({ ...old, ...crashed, at: 130, stored: 34 })]))
    assert.match(drawApp(app), /^##~+x +$/)
  })

  test('stays unknown for a task that ended meanwhile', () => {
    const app = interrupt().readNext(reading(50, [task({ ...old, ...crashed, at: 61 })]))
    assert.equal(drawApp(app), '##########~~~~~~~x            ')
  })

  test('stays unknown for a task whose node was lost meanwhile', () => {
    const app = interrupt().readNext(reading(50, running, withWorker({ state: 'down', updatedAgoMs: 50 * SECOND_MS })))
    assert.equal(drawApp(app), '##########~~~~~~~?????????????')
  })
})

describe('a node with a wrong clock', () => {
  const loop = (offset: number) => [
    ...[170, 130, 90, 50].map(created =>
      task({ ...crashed, created, at: created - 40 - offset, stored: created - 40 }),
    ),
    task({ created: 10, at: 4 - offset, stored: 4 }),
  ]
  const listFindings = (tasks: readonly ApiTask[], ago = 0) =>
    diagnose(clusterOf(reading(ago, tasks)))
      .filter(({ kind }) => kind === 'crash-loop' || kind === 'clock-off')
      .map(({ kind, subjects: [first] }) => `${kind} ${first?.name} ${first?.detail ?? ''}`.trim())

  for (const [offset, detail] of [
    [-420, '7 min behind'],
    [7200, '2 h ahead'],
  ] as const) {
    test(`has the slots and the problems of a right one, and a tip: ${detail}`, () => {
      assert.equal(draw(livesOf(loop(offset))), draw(livesOf(loop(0))))
      assert.deepEqual(listFindings(loop(offset)), ['crash-loop api.1', `clock-off w1 ${detail}`])
    })
  }

  test('has no tip within 2 s, after a newer task with the right time, or after a day', () => {
    assert.deepEqual(listFindings(loop(2)), ['crash-loop api.1'])
    assert.deepEqual(listFindings([...loop(-420), task({ slot: 2, created: 3, at: 2 })]), ['crash-loop api.1'])
    assert.deepEqual(listFindings(loop(-420), -DAY_SECONDS), [])
  })
})
