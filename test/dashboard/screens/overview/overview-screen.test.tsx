import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { withUi } from '../../../../source/dashboard/state/change-state.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import {
  apiManager,
  apiNode,
  apiService,
  apiTask,
  apiTasks,
  NOW,
  nodeIdOf,
  serviceIdOf,
} from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { troubledReading } from '../../../helpers/builders/readings.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { readPanel, readPanels, readRows } from '../../../helpers/rendering/read-panels.ts'

const SIZES = [
  [80, 24],
  [120, 36],
  [200, 50],
] as const

const draw = (fields: Parameters<typeof stateOf>[0]) => frameOf(stateOf(fields))
const drawAt = (state: State, columns: number, rows: number, isAscii = false) =>
  frameOf(withUi(state, { size: { columns, rows } }), { isAscii })

test('problems are above all other panels, and a healthy swarm says that it has none', () => {
  const troubled = draw({ columns: 100, rows: 40, reading: troubledReading })
  assert.match(readPanels(troubled)[0].heading, /^Problems 5 /)
  assert.ok(readRows(troubled, 'Problems').includes('▲ m3 60 min+ manager is down'), troubled)
  assert.equal(readRows(draw({}), 'Problems')[0], '√ No problems')
})

test('the problems have one, two or three rows, by the height of the terminal', () => {
  const countRows = (rows: number) => readPanel(draw({ rows }), 'Problems').rows.length
  assert.deepEqual([20, 21, 42, 43].map(countRows), [1, 2, 2, 3])
})

test('the slots of the selected service come first', () => {
  for (const name of ['api', 'web']) {
    const frame = draw({ reading: troubledReading, view: { selection: { services: serviceIdOf(name) } } })
    assert.match(
      readPanel(frame, 'Slots').heading,
      new RegExp(`^Slots of ${name} and 2 other services replica history, last `),
    )
    assert.match(readRows(frame, 'Slots')[0], new RegExp(`^${name} \\d `))
  }
})

test('a narrow slot has its state in whole words', () => {
  const task = { service: 'api', node: 'w1' }
  const reading = {
    ...wellReading,
    nodes: [...(wellReading.nodes ?? []), apiNode({ name: 'w3', state: 'down' })],
    services: [apiService({ name: 'api', replicas: 4, restartCondition: 'none' })],
    tasks: [
      apiTask({ ...task, slot: 1, state: 'preparing' }),
      apiTask({ ...task, slot: 2, state: 'preparing', createdAgoMs: 5000 }),
      apiTask({ ...task, slot: 3, state: 'failed', error: 'oops' }),
      apiTask({ ...task, slot: 4, node: 'w3' }),
      apiTask({ ...task, slot: 5, desired: 'remove' }),
    ],
  }
  const states = readPanel(draw({ columns: 80, reading }), 'Slots').rows.map(row => row.slice(-15).trim())
  assert.deepEqual(states, ['Preparing', 'Preparing 5 s', 'Failed', 'Node down', 'Stopping 60 min'])
})

test('the name of a node takes 12 cells of a slot, or a sixth of a wider row', () => {
  const readName = (name: string, columns: number) => {
    const reading = {
      nodes: [apiManager(name, { isLeader: true })],
      services: [apiService({ name: 'api' })],
      tasks: apiTasks('api', [name]),
    }
    return readRows(draw({ columns, reading }), 'Slots')[0].match(/(\S+) Running/)[1]
  }
  assert.equal(readName('worker-paris', 60), 'worker-paris')
  assert.equal(readName('worker-paris1', 83), 'worker…aris1')
  assert.equal(readName('worker-paris1', 84), 'worker-paris1')
})

describe('the quorum', () => {
  const managers = (count: number, unreachable = 0) => ({
    nodes: Array.from({ length: count }, (_, index) =>
      apiManager(`m${index + 1}`, {
        isLeader: index === 0,
        reachability: index < count - unreachable ? 'reachable' : 'unreachable',
      }),
    ),
  })
  const readQuorum = (frame: string) => [readPanel(frame, 'Quorum').heading, ...readRows(frame, 'Quorum')]

  test('has its own panel from 110 columns on, and is in the border of the problems otherwise', () => {
    assert.equal(readPanels(draw({ columns: 110 }))[0].heading, 'Quorum 3 of 3 managers · can lose 1')
    assert.equal(
      readPanels(draw({ columns: 109 }))[0].heading,
      'Problems 0 Quorum ★ m1 leader ● m2 ● m3 3 of 3 managers · can lose 1',
    )
  })

  const table = [
    [1, 0, '1 of 1 manager · can lose 0', ['★ m1 leader'], '1 of 1'],
    [3, 0, '3 of 3 managers · can lose 1', ['★ m1 leader ─ ● m2 ─ ● m3'], '2 of 3'],
    [3, 1, '2 of 3 managers · can lose 0', ['★ m1 leader ─ ● m2 · ✗ m3 unreachable'], '2 of 3'],
    [3, 2, 'no majority: 1 of 3, need 2', ['★ m1 leader · ✗ m2 unreachable', '✗ m3 unreachable'], '2 of 3'],
    [
      7,
      1,
      '6 of 7 managers · can lose 2',
      ['★ m1 leader ─ ● m2 ─ ● m3 ─ ● m4 ─ ● m5', '● m6 · ✗ m7 unreachable'],
      '4 of 7',
    ],
  ] as const
  for (const [count, unreachable, note, picture, majority] of table) {
    test(`is a picture with ${note}`, () => {
      assert.deepEqual(readQuorum(draw({ rows: 50, reading: managers(count, unreachable) })), [
        `Quorum ${note}`,
        ...picture,
        `${majority} must be up`,
      ])
    })
  }

  test('has its advice below the problems, whichever panel has the focus', () => {
    for (const focus of ['nodes', 'services']) {
      const rows = readRows(draw({ columns: 80, rows: 24, reading: managers(3, 1), view: { focus } }), 'Problems')
      assert.equal(rows[1], "▲ If one more manager fails, you can't change the swarm")
    }
  })

  test('shows no manager as reachable or as the leader while there is no leader', () => {
    const { state } = appWith(wellReading).refuse(3)
    const frame = frameOf(state)
    assert.deepEqual(readQuorum(frame), [
      'Quorum electing a leader',
      '○ m1 was leader · ○ m2 · ○ m3',
      '2 of 3 must be up',
    ])
    assert.match(readRows(frame, 'Problems')[0], /^▲ managers \d s no leader: the last one was m1$/)
    assert.doesNotMatch(frame + drawAt(state, 80, 24), /★/)
  })
})

describe('the meters', () => {
  const reserving = (reservations: { NanoCPUs?: number; MemoryBytes?: number }) => ({
    nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' }), apiNode({ name: 'w2', state: 'down' })],
    services: [apiService({ name: 'api', replicas: 2, reservations })],
    tasks: ['m1', 'w1'].map((node, index) => apiTask({ service: 'api', slot: index + 1, node, reservations })),
  })
  const quarter = reserving({ NanoCPUs: 0.5e9, MemoryBytes: 2 ** 30 })
  const usage = { capacity: { nanoCpus: 100, memoryBytes: 100 }, tasks: { task: { nanoCpus: 60, memoryBytes: 10 } } }

  /** The note, the headings and the numbers of the meters, and the caption. */
  function readMeters(reading: Partial<ApiReading>, measured: readonly string[], isMeasuring: boolean, columns = 160) {
    const nodeReports = {
      health: new Map(),
      usage: new Map(measured.map(name => [nodeIdOf(name), [{ at: NOW, value: usage }]])),
    }
    const state = stateOf({ columns, reading, change: { nodeReports } })
    const { heading, rows, caption } = readPanel(
      frameOf(withUi(state, { preferences: { ...state.ui.preferences, isMeasuring } })),
      'Nodes',
    )
    const cells = rows.map(row => row.match(/(CPU|MEM\w*)( [a-z]+)?|\(?\d+%\)?|\?/g)?.join(' ') ?? '')
    return [heading, ...cells, caption].filter(Boolean)
  }
  const HINT = '% measure CPU and memory'

  test('show the use if all nodes that are up are measured', () => {
    assert.deepEqual(readMeters(quarter, ['m1', 'w1'], true), [
      'Nodes 3',
      'CPU used MEM used',
      '60% 10%',
      '60% 10%',
      '? ?',
    ])
  })

  test('show reservations while measuring is off, and name its key', () => {
    assert.deepEqual(readMeters(quarter, ['m1', 'w1'], false), [
      'Nodes 3',
      'CPU reserved MEM reserved',
      '25% 25%',
      '25% 25%',
      '? ?',
      HINT,
    ])
  })

  test('have reservations in parentheses if only some nodes are measured', () => {
    const numbers = ['60% 10%', '(25%) (25%)', '? ?']
    assert.deepEqual(readMeters(quarter, ['m1'], true), ['Nodes 3 used (reserved)', 'CPU used MEM used', ...numbers])
    assert.deepEqual(readMeters(quarter, ['m1'], true, 80), [
      'Nodes 3 used (reserved)',
      'CPU MEM',
      ...numbers,
      '★ leader * connected',
    ])
  })

  test('leave room for the roles, also beside names of two letters', () => {
    for (const columns of [110, 116, 120, 121, 130])
      assert.match(readRows(draw({ columns, reading: quarter }), 'Nodes')[0], /^HOSTNAME STATUS ROLE CPU .*TASKS/)
  })

  test('are left out if nothing is reserved or measured', () => {
    assert.deepEqual(readMeters(reserving({}), [], false), ['Nodes 3', HINT])
  })
})

describe('the problems', () => {
  function focusProblems(app: App): App {
    for (let tabs = 0; tabs < 5 && app.view.focus !== 'problems'; tabs++) app.press('tab')
    return app
  }
  /** The key bar names the node and the service. */
  const readSelected = ({ state }: App) =>
    [/› [▲✗] (\S+)/, /(\S+): d drain/, /(\S+): f force/].map(pattern => pattern.exec(frameOf(state))?.[1])

  test('are skipped by Tab if there are none', () => {
    assert.notEqual(focusProblems(appWith(wellReading)).view.focus, 'problems')
  })

  test('have a selection only with the focus, which selects the node or the service too', () => {
    const app = appWith(troubledReading)
    assert.deepEqual(readSelected(app), [undefined, 'm1', 'web'])
    assert.deepEqual(readSelected(focusProblems(app)), ['m3', 'm3', 'web'])
    assert.deepEqual(readSelected(app.press('down')), ['web', 'm3', 'web'])
    assert.deepEqual(readSelected(app.press('down')), ['api', 'm3', 'api'])
    assert.deepEqual(readSelected(app.press('tab')), [undefined, 'm3', 'api'])
  })

  test('do not change the selected node or service when they end', () => {
    const app = focusProblems(appWith(troubledReading))
    app.press('R').answer({ ...troubledReading, nodes: wellReading.nodes })
    assert.deepEqual(readSelected(app).slice(1), ['m3', 'web'])
  })

  test('Enter on a slot that runs again explains its failure', () => {
    const crash = { state: 'failed', error: 'task: non-zero exit (7)', exitCode: 7, stateAgoMs: 9_000 }
    const tasks = [{ createdAgoMs: 8_000 }, crash].map(fields =>
      apiTask({ service: 'api', slot: 1, node: 'w1', ...fields }),
    )
    const app = focusProblems(appWith({ ...wellReading, services: [apiService({ name: 'api' })], tasks }))
    assert.match(frameOf(app.state), /api.* runs again after a failure: exit code 7/)
    app.press('enter')
    assert.match(frameOf(app.state), /Crashed.*\n.*api\.1 is running on w1.*\n.*Exit code 7, once on w1, 9 s ago/)
  })

  test('Enter explains a service by its broken slot', () => {
    const frame = frameOf(focusProblems(appWith(troubledReading)).press('down', 'enter').state)
    assert.match(readRows(frame, 'Why: web.2').join(' '), /Can't pull web:1/)
  })

  test('Enter explains a node by its finding', () => {
    const frame = frameOf(focusProblems(appWith(troubledReading)).press('enter').state)
    assert.match(readRows(frame, '[Doctor').find(row => row.startsWith('›')) ?? '', /m3/)
  })

  test('Enter explains an election, and opens the card for a lost quorum again', () => {
    const app = focusProblems(appWith(wellReading).refuse(3))
    assert.equal(readSelected(app)[0], 'managers')
    assert.match(frameOf(app.press('enter').state), /No leader for .*An election can take 90 s/s)
    const card = /force-new-cluster/
    assert.doesNotMatch(frameOf(app.state), card)
    assert.doesNotMatch(frameOf(app.refuse(120).press('esc').state), card)
    assert.match(frameOf(focusProblems(app).press('enter').state), card)
  })
})

test('a node that was found with the filter stays selected when the focus leaves', () => {
  const app = appWith(wellReading).press('shift+tab', '/', 'w', '2', 'enter', 'tab', 'd')
  assert.match(frameOf(app.state), /Drain w2\?/)
})

test('marks are hidden while keys ignore them', () => {
  const app = appWith(wellReading).press('shift+tab', 'space')
  assert.match(readRows(frameOf(app.state), 'Nodes')[1], /^\+m1/)
  assert.match(readRows(frameOf(app.press('tab').state), 'Nodes')[1], /^m1/)
})

test('the slots are unknown from the last data on while the swarm has no leader', () => {
  assert.match(frameOf(appWith(wellReading).refuse(30).state), /━{20}~{20,} \w+ +Was running/)
})

describe('other swarms', () => {
  const stacks = ['monitoring', 'customer-portal-production', 'customer-portal-staging', 'data-platform']
  const parts = [
    'api-gateway',
    'background-worker-high-priority',
    'background-worker-low-priority',
    'db',
    'frontend',
    'mailer',
    'node-exporter',
    'redis-sentinel',
    'scheduler',
    'search',
  ]
  const names = stacks.flatMap(stack => parts.map(part => `${stack}_${part}`))
  const workers = Array.from({ length: 997 }, (_, index) => `worker-${String(index + 1).padStart(4, '0')}`)
  const swarms = {
    'one node': stateOf({ reading: { services: [apiService({ name: 'api' })], tasks: apiTasks('api', ['m1']) } }),
    '40 services': stateOf({
      reading: {
        ...wellReading,
        services: names.map(name => apiService({ name, replicas: 2 })),
        tasks: names.flatMap(name => apiTasks(name, ['w1', 'w2'])),
      },
    }),
    '1,000 nodes': stateOf({
      reading: {
        nodes: [
          ...(wellReading.nodes ?? []).slice(0, 3),
          ...workers.map(name => apiNode({ name, state: name === 'worker-0900' ? 'down' : 'ready' })),
        ],
        services: [apiService({ name: 'api', replicas: 800 })],
        tasks: apiTasks('api', workers.slice(0, 800)),
      },
    }),
    'no leader': appWith(wellReading).refuse(3).state,
    'many problems': stateOf({ reading: troubledReading }),
  }

  for (const [name, state] of Object.entries(swarms)) {
    test(`${name}: the overview fills each size with all its parts, also in ASCII`, () => {
      for (const [columns, rows] of SIZES) {
        const frame = drawAt(state, columns, rows)
        assert.equal(frame.split('\n').length, rows)
        assert.match(readPanels(frame)[0].heading, /Quorum .*(can lose \d|electing a leader)/)
        for (const title of ['Problems', 'Nodes', 'Services', 'Slots']) assert.notDeepEqual(readRows(frame, title), [])
        assert.ok(readRows(frame, 'Nodes').length > 1)
        assert.match(readRows(frame, 'Services').join(), /›/)
      }
      assert.match(drawAt(state, 120, 36, true), /^[\x20-\x7e\n]*$/)
    })
  }

  test('one node: a single manager is no warning', () => {
    const frame = frameOf(swarms['one node'])
    assert.doesNotMatch(frame, /[▲✗]/)
    assert.match(readRows(frame, 'Nodes')[1], /^· m1 \* Ready ★ Leader ●/)
  })

  test('40 services: long names stay different, and keep their replicas', () => {
    for (const [columns, rows] of SIZES) {
      const [, ...lines] = readRows(drawAt(swarms['40 services'], columns, rows), 'Services')
      const shown = lines.map(line => /(\S+) 2\/2/.exec(line)?.[1])
      assert.ok(shown.length >= 6 && !shown.includes(undefined), lines.join('\n'))
      assert.deepEqual([...new Set(shown)], shown)
    }
  })

  test('1,000 nodes: the node that is down comes first, and the tasks are counted', () => {
    const frame = frameOf(swarms['1,000 nodes'])
    assert.match(readPanel(frame, 'Nodes').heading, /1-\d+ of 1000$/)
    assert.match(readRows(frame, 'Nodes')[1], /worker-0900 Down/)
    assert.match(readRows(frame, 'Services')[1], /api 800\/800 800●/)
  })
})

test('tasks on a node that does not report make the total a range', () => {
  const nodes = [
    apiManager('m1', { isLeader: true }),
    apiNode({ name: 'w1', state: 'unknown' }),
    apiNode({ name: 'w2' }),
  ]
  assert.match(frameOf(appWith({ ...wellReading, nodes }).state), / 2-3\/3 tasks /)
})
