import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { createMaintenanceRun } from '../../../../source/dashboard/features/maintenance/maintenance-run.ts'
import { goTo } from '../../../../source/dashboard/features/navigation/views.ts'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import { type MaintenanceRun, NO_MAINTENANCE } from '../../../../source/dashboard/state/maintenance.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import { formatLockLabel, LOCK_LABEL } from '../../../../source/operations/maintenance/lock.ts'
import {
  changeMaintainedNode,
  type MaintainedNode,
  type Maintenance,
  proposeMaintenance,
} from '../../../../source/operations/maintenance/maintenance.ts'
import type { ApiNode } from '../../../../source/swarm/api/node.ts'
import { apiManager, apiNode, apiService, apiTasks, NOW, nodeIdOf, serviceIdOf } from '../../../helpers/builders/api.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { createFrameCheck, expectFrame } from '../../../helpers/rendering/expect-frame.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const STARTED = { by: 'ops@bastion', startedAt: NOW - 30 * MINUTE_MS } as const
const OUR_LOCK = { [LOCK_LABEL]: formatLockLabel(STARTED) }

const nodesWith = (w1: Partial<Parameters<typeof apiNode>[0]> = {}): readonly ApiNode[] => [
  apiManager('m1', { isLeader: true, address: '10.0.0.1' }),
  apiManager('m2', { address: '10.0.0.2' }),
  apiManager('m3', { address: '10.0.0.3' }),
  apiNode({ name: 'w1', ...w1 }),
  apiNode({ name: 'w2' }),
]

const services = [
  apiService({ name: 'api', replicas: 3, updateOrder: 'start-first', maxReplicasPerNode: 1 }),
  apiService({ name: 'web', replicas: 2, update: { State: 'updating' } }),
]
const tasks = [...apiTasks('api', ['m1', 'w1', 'w2']), ...apiTasks('web', ['w1', 'w2'])]

type MaintenanceFields = {
  readonly size: readonly [number, number]
  readonly nodes?: readonly ApiNode[]
  /** The name of an additional service on w1, which has a volume. */
  readonly withData?: string
  readonly names?: readonly string[]
  readonly manner?: Maintenance['manner']
  /** The progress of w1. */
  readonly first?: Partial<MaintainedNode>
  readonly held?: Maintenance['held']
  readonly run?: Partial<MaintenanceRun>
}

function openMaintenance(fields: MaintenanceFields): State {
  const { size, nodes = nodesWith(), names = ['m1', 'm2', 'w1', 'w2'], manner = 'plain', first = {} } = fields
  const data = fields.withData === undefined ? [] : [fields.withData]
  const mounts = [{ Type: 'volume', Source: 'dbdata', Target: '/data' }]
  const reading = {
    nodes,
    services: [...services, ...data.map(name => apiService({ name, mounts }))],
    tasks: [...tasks, ...data.flatMap(name => apiTasks(name, ['w1']))],
  }
  const state = stateOf({ columns: size[0], rows: size[1], reading })
  const cluster = state.swarm.reading?.cluster
  const chosen = names.flatMap(name => cluster?.nodeById.get(nodeIdOf(name)) ?? [])
  const proposed = proposeMaintenance(chosen, { clusterId: 'cluster', manner, ...STARTED })
  const maintenance = { ...changeMaintainedNode(proposed, nodeIdOf('w1'), first), held: fields.held ?? null }
  const maintenanceRun = { ...createMaintenanceRun(maintenance, 'going', NOW - 10_000), ...fields.run }
  return goTo(withSwarm(state, { maintenance: { ...NO_MAINTENANCE, run: maintenanceRun } }), { kind: 'maintenance' })
}

const SIZES = [
  [80, 24],
  [120, 36],
  [200, 50],
] as const

const expectAtSize = createFrameCheck({ both: ['maintenance-in-hand'] })

describe('the maintenance screen', () => {
  for (const size of SIZES) {
    const at = size.join('x')
    const handedOver = {
      at: NOW - 9 * MINUTE_MS,
      version: 10,
      sawDownAt: NOW - 4 * MINUTE_MS,
      sawBackAt: NOW - MINUTE_MS,
    }
    const inHand = { step: 'in-hand', before: 'active', handedOver } as const

    test(`shows a proposed maintenance at ${at}`, () =>
      expectAtSize('maintenance-proposed', openMaintenance({ size, manner: 'graceful', run: { phase: 'proposed' } })))

    test(`shows that it is the turn of the user, at ${at}`, () =>
      expectAtSize(
        'maintenance-in-hand',
        openMaintenance({ size, nodes: nodesWith({ availability: 'drain', labels: OUR_LOCK }), first: inHand }),
      ))
  }

  test('shows that the node is down while it is the turn of the user', () => {
    const handedOver = { at: NOW - 9 * MINUTE_MS, version: 10, sawDownAt: NOW - 4 * MINUTE_MS, sawBackAt: null }
    const frame = frameOf(
      openMaintenance({
        size: [120, 36],
        nodes: nodesWith({ availability: 'drain', labels: OUR_LOCK, state: 'down' }),
        first: { step: 'in-hand', before: 'active', handedOver },
      }),
    )
    assert.match(frame, /w1 .* Down .* your turn *┃/)
  })

  const size = [80, 24] as const
  const cases: readonly (readonly [title: string, frame: string, Omit<MaintenanceFields, 'size'>])[] = [
    [
      'shows which service is moving',
      'moving-a-service',
      {
        manner: 'graceful',
        first: {
          step: 'moving',
          before: 'active',
          renewing: { serviceId: serviceIdOf('api'), name: 'api', forceUpdate: 3 },
        },
        run: { waitReason: 'api: 1 of 3 tasks replaced, api.2 preparing' },
      },
    ],
    [
      'shows which check holds the maintenance',
      'held-by-a-check',
      {
        first: { step: 'checks' },
        held: {
          by: 'check',
          reason: "Other nodes don't have room for all tasks of api. Below target: web 1/2",
          accepts: ['room'],
        },
      },
    ],
    [
      'explains how to keep the data of a volume on the node',
      'with-data-on-the-node',
      { first: { step: 'checks' }, withData: 'accounting_ledger-database-of-the-northern-branches' },
    ],
    [
      'shows which user has locked the node',
      'locked-by-somebody-else',
      {
        nodes: nodesWith({ labels: { [LOCK_LABEL]: 'eve\u001b[31m@laptop 2026-11-21T11:00:00Z' } }),
        first: { step: 'checks' },
        held: { by: 'check', reason: 'w1 is in maintenance by eve\u001b[31m@laptop', accepts: [] },
      },
    ],
    [
      'offers to continue an interrupted maintenance',
      'left-off',
      {
        first: { step: 'in-hand', before: 'active' },
        run: { phase: 'found' },
      },
    ],
    [
      'shows that another session runs the maintenance',
      'of-another-session',
      { run: { phase: 'elsewhere', otherSession: 'Another session here (process 4711)' } },
    ],
    [
      'asks for confirmation before an abort',
      'being-given-up',
      { first: { step: 'in-hand', before: 'active' }, run: { isConfirmingAbort: true } },
    ],
    [
      'shows why the progress could not be saved',
      'not-written-down',
      {
        first: { step: 'checks' },
        run: {
          failedSave: {
            maintenance: proposeMaintenance([], { clusterId: '', manner: 'plain', ...STARTED }),
            error: 'the disk is full',
          },
        },
      },
    ],
    ['leaves out a removed node', 'with-a-node-gone', { nodes: nodesWith().filter(({ ID }) => ID !== nodeIdOf('w2')) }],
    [
      'shows the result of a finished maintenance',
      'over',
      { names: ['w1'], first: { step: 'over', outcome: 'done' }, run: { phase: 'over' } },
    ],
  ]
  for (const [title, frame, fields] of cases) {
    test(title, () => expectFrame(`maintenance-${frame}.80x24`, openMaintenance({ size, ...fields })))
  }

  test('shows a node that another user maintains, as does the list of nodes', () => {
    const state = stateOf({
      columns: 80,
      rows: 24,
      settings: { isReadOnly: true },
      reading: {
        nodes: nodesWith({ availability: 'drain', labels: { [LOCK_LABEL]: 'eve 2026-11-21T11:00:00Z' } }),
      },
    })
    expectFrame('maintenance-of-others.80x24', goTo(state, { kind: 'maintenance' }))
    expectFrame('maintenance-in-nodes.80x24', goTo(state, { kind: 'nodes' }))
  })

  test('shows 300 nodes and unusual names', () => {
    const names = [
      '服务器-一号',
      `w-${'x'.repeat(200)}`,
      'red\u001b[31m',
      '🦊',
      ...Array.from({ length: 300 }, (_, at) => `w${at}`),
    ]
    expectFrame(
      'maintenance-of-many.80x24',
      openMaintenance({
        size,
        nodes: [apiManager('m1', { isLeader: true }), ...names.map(name => apiNode({ name }))],
        names,
      }),
    )
  })
})
