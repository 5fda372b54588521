import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import { textOfFact } from '../../../../source/dashboard/components/facts/fact.ts'
import { slotFacts } from '../../../../source/dashboard/screens/slot/why.ts'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import {
  apiInfo,
  apiManager,
  apiNode,
  apiService,
  apiTask,
  serviceIdOf,
  timeAgo,
} from '../../../helpers/builders/api.ts'
import { resourcesWith } from '../../../helpers/builders/resource.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { listFactLines } from '../../../helpers/rendering/fact-lines.ts'

type TaskFields = Omit<Parameters<typeof apiTask>[0], 'service'>

const nodes = [
  apiManager('m1', { isLeader: true }),
  apiNode({ name: 'w1', labels: { disk: 'ssd' } }),
  apiNode({ name: 'w2', availability: 'drain' }),
  apiNode({ name: 'w3', state: 'down', message: 'heartbeat failure' }),
]

type SlotFields = {
  readonly service?: Partial<Parameters<typeof apiService>[0]>
  readonly tasks?: readonly TaskFields[]
  readonly slot?: string
  readonly more?: Partial<ApiReading>
}

/** Explains a slot of `api`, in lines of the form `label: text`, without the log. */
function explainSlot({ service = {}, tasks = [], slot = '1', more = {} }: SlotFields): readonly string[] {
  const reading = {
    nodes,
    services: [apiService({ name: 'api', ...service })],
    tasks: tasks.map(fields => apiTask({ service: 'api', slot: 1, ...fields })),
    ...more,
  }
  const view = {
    screen: { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('api'), slot } },
    focus: 'story',
  } as const
  return listFactLines(slotFacts(stateOf({ reading, view })).filter(({ label }) => label !== 'log'))
}

const pending = (error: string, fields: Partial<TaskFields> = {}): TaskFields => ({
  state: 'pending',
  error,
  createdAgoMs: 40 * SECOND_MS,
  ...fields,
})

const crash = (index: number, fields: Partial<TaskFields> = {}): TaskFields => ({
  id: `crash-${index}`,
  node: index % 2 === 0 ? 'w1' : 'm1',
  state: 'failed',
  error: 'task: non-zero exit (137)',
  exitCode: 137,
  createdAgoMs: (index + 1) * 12 * SECOND_MS,
  stateAgoMs: (index + 1) * 12 * SECOND_MS - 7 * SECOND_MS,
  ...fields,
})

describe('a slot that runs', () => {
  test('is reported as running', () => {
    assert.deepEqual(explainSlot({ tasks: [{ node: 'w1' }] }), ['state: api.1 is running on w1'])
  })

  test('has the cause of its last failure, but lists no other from hours ago', () => {
    const [problem, state, failure, cause] = explainSlot({ tasks: [{ node: 'w1', createdAgoMs: SECOND_MS }, crash(0)] })
    assert.deepEqual(
      [problem, failure, state],
      ['problem: ▲ Crashed', ': Exit code 137, once on w1, 5 s ago', ': api.1 is running on w1'],
    )
    assert.match(cause ?? '', /^cause: It has no memory limit/)
    const old = crash(0, { createdAgoMs: 3 * HOUR_MS, stateAgoMs: 2 * HOUR_MS })
    const older = crash(2, { createdAgoMs: 5 * HOUR_MS, stateAgoMs: 4 * HOUR_MS, error: 'other', exitCode: 1 })
    const lines = explainSlot({ tasks: [{ node: 'w1' }, old, older] })
    assert.deepEqual(lines.slice(0, 2), ['state: api.1 is running on w1', ': Exit code 137, once on w1, 2 h ago'])
    assert.doesNotMatch(lines.join('\n'), /other|4 h/)
  })
})

describe('a slot whose tasks keep exiting without an error', () => {
  const ended = (index: number) => crash(index, { state: 'complete', error: '', exitCode: 0 })
  const slot: SlotFields = {
    tasks: [{ node: 'w1', state: 'starting', createdAgoMs: 2 * SECOND_MS }, ended(0), ended(1), ended(2)],
  }

  test('shows how often they exited, and that the next one is starting', () => {
    assert.deepEqual(explainSlot(slot), [
      'problem: ✗ Keeps exiting',
      ': Exit code 0, 3+ times in 24 s on m1, w1',
      'fix: Fix the cause, then deploy again if needed',
      'next: New attempt: starting for 2 s',
      'timing: Last failed 5 s ago, about every 12 s',
    ])
  })

  test('shows the health check', () => {
    const template = { ContainerSpec: { Image: 'api:1', Healthcheck: { Test: ['CMD-SHELL', 'exit 1'] } } }
    const tasks = slot.tasks.map(fields => ({ ...apiTask({ service: 'api', slot: 1, ...fields }), Spec: template }))
    assert.ok(explainSlot({ more: { tasks } }).includes('health check: exit 1'))
  })

  test('is finished if the service is a job', () => {
    const job = { mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } } }
    const done = { node: 'w1', state: 'complete', desired: 'complete' } as const
    assert.deepEqual(explainSlot({ service: job, tasks: [done] }), ['state: api.1 completed 60 min ago on w1'])
  })
})

describe('a slot without a suitable node', () => {
  const all = { m1: 'm1', w1: 'w1' }
  const unavailable = ['unsuitable: w2: drained', 'unsuitable: w3: down']
  const listNodeChecks = (slot: SlotFields) => explainSlot(slot).filter(line => /^(unsuitable|may fit): /.test(line))

  test('shows the message of the scheduler, the unavailable nodes and those that may fit', () => {
    const lines = explainSlot({ tasks: [pending('no suitable node (2 nodes not available for new tasks)')] })
    assert.deepEqual(lines, [
      'problem: ✗ Pending 40 s: no suitable node',
      'cause: no suitable node (2 nodes not available for new tasks)',
      `may fit: ${all.m1}, ${all.w1}: passes all of the scheduler's filters now`,
      ...unavailable,
      'next: Starts once a node fits',
    ])
  })

  test('shows how much memory or CPU each node has free', () => {
    const memory = pending('no suitable node (…)', { reservations: { MemoryBytes: 5 * 2 ** 30 } })
    assert.deepEqual(listNodeChecks({ tasks: [memory] }), [
      'unsuitable: m1, w1: not enough memory: needs 5.0 GiB, 4.0 GiB free',
      ...unavailable,
    ])
    const cpu = pending('no suitable node (…)', { reservations: { NanoCPUs: 1.5e9 } })
    const taken = { id: 'other', slot: 2, node: 'w1', reservations: { NanoCPUs: 1e9 } }
    assert.deepEqual(listNodeChecks({ tasks: [cpu, taken] }), [
      "may fit: m1: passes all of the scheduler's filters now",
      'unsuitable: w1: not enough CPU: needs 1.5, 1 free, 1 held by api',
      ...unavailable,
    ])
  })

  test('shows the constraint that the nodes do not meet', () => {
    const constraints = ['node.platform.os == linux', 'node.labels.disk == nvme']
    assert.deepEqual(listNodeChecks({ service: { constraints }, tasks: [pending('no suitable node (…)')] }), [
      'unsuitable: m1, w1, w2, w3: does not meet node.labels.disk == nvme',
    ])
  })

  test('shows that the nodes have reached the limit of replicas', () => {
    const there = ['m1', 'w1'].map((node, index) => ({ id: node, node, slot: index + 2 }))
    assert.deepEqual(
      listNodeChecks({ service: { maxReplicasPerNode: 1 }, tasks: [pending('no suitable node (…)'), ...there] }),
      ['unsuitable: m1, w1: already has 1 replica, the limit per node', ...unavailable],
    )
  })

  test('shows which service uses the host port', () => {
    const ports = [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8080, PublishMode: 'host' }]
    const services = [apiService({ name: 'api', ports }), apiService({ name: 'proxy', ports })]
    const tasks = [
      apiTask({ service: 'api', slot: 1, ...pending('no suitable node (…)') }),
      apiTask({ service: 'proxy', slot: 1, node: 'w1' }),
    ]
    assert.deepEqual(listNodeChecks({ more: { services, tasks } }), [
      "may fit: m1: passes all of the scheduler's filters now",
      'unsuitable: w1: port 8080/tcp is used by proxy',
      ...unavailable,
    ])
  })

  test('shows the platform that the image does not support', () => {
    const service = apiService({ name: 'api' })
    const spec = service.Spec ?? {}
    const arm = { ...spec.TaskTemplate, Placement: { Platforms: [{ OS: 'linux', Architecture: 'aarch64' }] } }
    const tasks = [apiTask({ service: 'api', slot: 1, ...pending('no suitable node (…)') })]
    const services = [{ ...service, Spec: { ...spec, TaskTemplate: arm } }]
    assert.deepEqual(listNodeChecks({ more: { services, tasks } }), [
      'unsuitable: m1, w1: is linux/x86_64, but the image is for linux/aarch64',
      ...unavailable,
    ])
  })

  test('lists only its own node if the service is global', () => {
    const tasks = [
      apiTask({
        service: 'api',
        node: 'w1',
        ...pending('insufficient resources on 1 node'),
        reservations: { NanoCPUs: 3e9 },
      }),
    ]
    const services = [apiService({ name: 'api', mode: { Global: {} } })]
    assert.deepEqual(listNodeChecks({ slot: 'node-w1', more: { services, tasks } }), [
      'unsuitable: w1: not enough CPU: needs 3, 2 free',
    ])
  })
})

describe('a slot that fails', () => {
  test('shows how often and where it failed, and when the next attempt starts', () => {
    const waits = { id: 'waits', node: 'w1', state: 'ready', desired: 'ready', createdAgoMs: 2 * SECOND_MS }
    assert.deepEqual(explainSlot({ tasks: [waits, ...[0, 1, 2, 3].map(index => crash(index))] }), [
      'problem: ✗ Keeps crashing',
      ': Exit code 137, 4+ times in 36 s on m1, w1',
      'cause: It has no memory limit, so w1 ran out of memory, or a program killed it',
      "fix: On w1, check that it ran out of memory: docker inspect --format '{{.State.OOMKilled}}' 0a81c0c9021b",
      'next: Swarm tries again in 3 s',
      'timing: Last failed 5 s ago, about every 12 s',
    ])
  })

  test('shows the missing image and the image of the running tasks', () => {
    const rejected = {
      ...crash(0),
      state: 'rejected',
      error: 'No such image: api:2',
      exitCode: undefined,
      image: 'api:2',
    }
    const { exitCode: _, ...fields } = rejected
    const lines = explainSlot({ service: { replicas: 2 }, tasks: [fields, { id: 'other', slot: 2, node: 'm1' }] })
    assert.match(
      lines.join('\n'),
      /^problem: ▲ Can't pull api:2\n: Once on w1, 5 s ago\n.*\nimage: Running tasks use api:1 on m1$/s,
    )
  })

  test('shows why the restart condition prevents a restart', () => {
    const last = (slot: SlotFields) => explainSlot(slot).find(line => line.startsWith('next'))
    const failed = [0, 1].map(index => crash(index))
    assert.equal(
      last({ service: { restartCondition: 'none' }, tasks: failed }),
      'next: Not restarted: the restart condition is none',
    )
    const done = { node: 'w1', state: 'complete', desired: 'shutdown', exitCode: 0 }
    assert.equal(
      last({ service: { restartCondition: 'on-failure', ports: [{ PublishedPort: 80 }] }, tasks: [done] }),
      'next: Not restarted: it exited with code 0, and the restart condition is on-failure',
    )
  })
})

describe('a slot on a node that is down', () => {
  const onW3 = { node: 'w3', createdAgoMs: HOUR_MS }

  test('may still be running there while Swarm starts a replacement', () => {
    assert.deepEqual(explainSlot({ tasks: [onW3] }), [
      'problem: ✗ Node w3 is down (60 min)',
      'next: The container may still be running on w3',
      ': Swarm starts a new task on another node 5 s after w3 went down. The old one is stopped when w3 is back.',
      'replicas: docker counts 1/1: 1 task on w3, which is down',
    ])
  })

  test('is not replaced if the restart condition is none, and after 24 hours if the service is a job', () => {
    const second = (slot: SlotFields) => explainSlot(slot)[2]
    assert.match(second({ service: { restartCondition: 'none' }, tasks: [onW3] }) ?? '', /Not replaced/)
    const job = { mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } } }
    assert.match(second({ service: job, tasks: [{ ...onW3, desired: 'complete' }] }) ?? '', /24 hours/)
  })
})

test('a paused update names the task that has paused it, unless this slot has failed alike', () => {
  const id = 'abcdefghijklmnopqrstuvwx1'
  const update = { State: 'paused', Message: `update paused due to failure or early termination of task ${id}` }
  const other = crash(0, { id, slot: 2, error: 'oops' })
  assert.match(
    explainSlot({ service: { update, replicas: 2 }, tasks: [crash(1), other] })[2],
    /^: Paused when api\.2 failed on w1: oops$/,
  )
  const lines = explainSlot({ service: { update }, tasks: [crash(0, { id })] })
  assert.deepEqual(lines.slice(0, 2), [
    'problem: ✗ Crashed, and the update is paused',
    ': Exit code 137, once on w1, 5 s ago',
  ])
  assert.match(lines[2], /^cause: /)
  assert.deepEqual(lines.slice(lines.indexOf(': Or resume the update once the cause is fixed')).slice(1, 3), [
    ': ▲ Resumes the paused update of api',
    ': docker service update api',
  ])
})

test('a slot that takes minutes to start shows the usual causes', () => {
  const explain = (stateAgoMs: number) => explainSlot({ tasks: [{ node: 'w1', state: 'preparing', stateAgoMs }] })
  assert.deepEqual(explain(10 * SECOND_MS), ['state: api.1 is not running. Preparing 10 s on w1'])
  assert.match(
    explain(2 * MINUTE_MS).join('\n'),
    /^problem: ✗ Preparing 2 min on w1\ncause: Usually a large image, a slow/,
  )
})

test('a network that is not in the list may be the host network, so other causes are shown too', () => {
  const service = apiService({ name: 'api' })
  const reading = {
    nodes,
    services: [{ ...service, Spec: { ...service.Spec, Networks: [{ Target: 'predefined' }] } }],
    tasks: [apiTask({ service: 'api', slot: 1, state: 'new', stateAgoMs: MINUTE_MS })],
  }
  const view = {
    screen: { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('api'), slot: '1' } },
    focus: 'story',
  } as const
  const state = stateOf({ reading, view, change: resourcesWith({ kind: 'networks' }, { value: [] }) })
  const lines = slotFacts(state).map(fact => `${fact.label}: ${textOfFact(fact)}`)
  assert.ok(lines.includes('networks: predefined was removed, or is the network host'))
  assert.ok(lines.some(line => line.startsWith('cause: Usually a network without free addresses')))
})

test('a slot whose task was rejected and not restarted says both', () => {
  const task = { node: 'w1', state: 'rejected', desired: 'shutdown', error: 'oops' }
  assert.match(
    explainSlot({ service: { restartCondition: 'none' }, tasks: [task] }).join('\n'),
    /^problem: ✗ Can't start\n: Once on w1, 60 min ago\nerror: oops\n.*next: Not restarted/s,
  )
})

test('the explanation follows a new reading even if the time has not changed', () => {
  const reading = {
    nodes,
    services: [apiService({ name: 'api' })],
    tasks: [apiTask({ service: 'api', slot: 1, node: 'w1' })],
  }
  const view = {
    screen: { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('api'), slot: '1' } },
    focus: 'story',
  } as const
  const state = stateOf({ reading, view })
  const first = (shown: typeof state) => textOfFact(slotFacts(shown)[0] ?? assert.fail('There is no story'))
  assert.equal(first(state), 'api.1 is running on w1')
  const { reading: read } = state.swarm
  assert.ok(read)
  const cluster = { ...read.cluster, nodeById: new Map() }
  assert.notEqual(first(withSwarm(state, { reading: { ...read, cluster } })), 'api.1 is running on w1')
})

test('a slot without tasks, a slot that is not needed and a missing slot have different explanations', () => {
  assert.equal(explainSlot({})[0], 'problem: ✗ No task has been created yet')
  const removed = { id: 'old', slot: 2, node: 'w1', state: 'shutdown', desired: 'remove' }
  assert.match(explainSlot({ tasks: [{ node: 'w1' }, removed], slot: '2' })[0] ?? '', /^state: api\.2 is not needed/)
  assert.equal(
    explainSlot({ service: { replicas: 0 }, tasks: [removed], slot: '2' })[0],
    'state: api.2 is not needed: api was scaled to 0 replicas 60 min ago',
  )
  assert.equal(explainSlot({ slot: '9' })[0], "state: api doesn't have this slot")
})

test('a new task without a suitable node is explained while the old one still runs', () => {
  const held = { ...pending('no suitable node (max replicas per node limit exceed)'), image: 'api:2' }
  const lines = explainSlot({ service: { maxReplicasPerNode: 1 }, tasks: [held, { node: 'w1', image: 'api:1' }] })
  assert.deepEqual(lines.slice(0, 2), [
    'problem: ▲ Its new task waits. Pending 40 s: no suitable node',
    ': api.1 is running on w1',
  ])
  assert.match(lines.join('\n'), /^may fit: m1.*\nunsuitable: w1: already has 1 replica, the limit per node/m)
})

describe('the time until Swarm marks a silent node as down', () => {
  function explainNext(heartbeatSeconds, silentSeconds) {
    const Cluster = { ID: 'cluster', Spec: { Dispatcher: { HeartbeatPeriod: heartbeatSeconds * 1e9 } } }
    const silent = { ...apiNode({ name: 'w1', state: 'unknown' }), UpdatedAt: timeAgo(silentSeconds * SECOND_MS) }
    const more = { info: apiInfo({ Swarm: { Cluster } }), nodes: [nodes[0], silent] }
    return explainSlot({ tasks: [{ node: 'w1' }], more }).find(line => line.startsWith('next:'))
  }

  test('follows the heartbeat', () => {
    assert.match(explainNext(5, 10), /as down, usually within 30 s$/)
    assert.match(explainNext(20, 108), /as down, usually within 2 min$/)
  })

  test('is left out if it is unknown or over', () => {
    assert.match(explainNext(0, 0), /as down$/)
    assert.match(explainNext(5, 40), /as down$/)
  })
})
