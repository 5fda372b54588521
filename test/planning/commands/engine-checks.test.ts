import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { type CommandPlan, judgePlan } from '../../../source/operations/commands/command-plan.ts'
import type { InitialSwarm } from '../../../source/planning/initial-swarm.ts'
import { simulateRecordedSwarm } from '../../../source/planning/simulate-recorded-swarm.ts'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import type { ApiTaskSpec } from '../../../source/swarm/api/task.ts'
import { adaptCase, ENGINE_CASES, formatCase } from '../../helpers/docker-cli/engine-cases.ts'
import { type CopyClient, planRequests, readWholeSwarm, withContainer } from '../../helpers/operations/command-plans.ts'
import { driveSwarm, EPOCH_MS, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const createSwarm = (engine = '28.2.2') => simulatedSwarm({ managers: 1, workers: 0, engines: [engine] })
const app = (TaskTemplate: ApiTaskSpec): ApiServiceSpec =>
  withContainer({ Image: 'app:1' })({ Name: 'app', TaskTemplate })
const create =
  (template: ApiTaskSpec) =>
  ({ call }: CopyClient) =>
    call('POST', '/services/create', app(template))
const scale = ({ changeService }: CopyClient) =>
  changeService('app', spec => ({ ...spec, Mode: { Replicated: { Replicas: 2 } } }))
const replaceText = (swarm: InitialSwarm, from: string | RegExp, to: string): InitialSwarm => {
  const text = JSON.stringify(swarm)
  assert.notEqual(text.replace(from, to), text)
  return JSON.parse(text.replace(from, to))
}

/** `cause`: null for a plan with changes and without errors. */
function assertCause(plan: CommandPlan, cause: RegExp | null): void {
  const errors = plan.objects.flatMap(({ problems }) => problems.filter(({ severity }) => severity === 'error'))
  assert.match(errors.map(({ text }) => text).join('\n'), cause ?? /^$/)
  assert.equal(judgePlan(plan), cause === null ? 'changes' : 'harmful')
  if (errors.some(({ kind }) => kind === 'unplaced')) assert.ok(plan.isSettled)
}

describe("the engine's checks of a service", () => {
  const changed = ENGINE_CASES.filter(({ later }) => later).map(row => [adaptCase(row, '29.7.2'), '29.7.2'] as const)
  for (const [row, engine] of [...ENGINE_CASES.map(row => [row, undefined] as const), ...changed]) {
    test(formatCase(row), () => {
      const swarm = createSwarm(engine)
      const answer = swarm.call('POST', '/services/create', {
        ...app({ ...row.template, RestartPolicy: { Condition: 'none' } }),
        EndpointSpec: row.endpoint,
      })
      swarm.pass(60_000)
      const { State = 'refused', Err = answer.value.message ?? '' } = swarm.tasks()[0]?.Status ?? {}
      assert.equal(State, row.outcome, Err)
      assert.ok(Err.includes(row.error), Err)
    })
  }
})

describe('the plan of settings that a node checks', () => {
  const cpus = (NanoCPUs: number) => ({ Resources: { Limits: { NanoCPUs } } })
  const mount = (Target: string) => ({ ContainerSpec: { Mounts: [{ Type: 'volume', Source: 'data', Target }] } })

  test('has the error of the node', () => {
    assertCause(planRequests(createSwarm(), create(cpus(4e9))), null)
    assertCause(planRequests(createSwarm(), create(cpus(4.1e9))), /only 4 CPUs/)
    assertCause(
      planRequests(createSwarm(), create({ ...cpus(5e9), RestartPolicy: { Condition: 'none' } })),
      /only 4 CPUs/,
    )
    assertCause(planRequests(createSwarm(), create(mount('data'))), /must be an absolute path: data/)
  })

  test('has the error for an update', () => {
    const swarm = createSwarm()
    swarm.create(app({}))
    swarm.pass(60_000)
    assertCause(
      planRequests(swarm, ({ changeService }) => changeService('app', () => app(cpus(5e9)))),
      /only 4 CPUs/,
    )
  })

  test('accepts Windows paths, and any limit for an unknown number of CPUs', () => {
    const swarm = readWholeSwarm(createSwarm())
    assertCause(planRequests(replaceText(swarm, /"linux"/g, '"windows"'), create(mount('C:\\data'))), null)
    assertCause(planRequests(replaceText(swarm, /"NanoCPUs":\d+/g, '"NanoCPUs":0'), create(cpus(16e9))), null)
  })

  test('only the node with too few CPUs rejects tasks, until the scheduler avoids it', () => {
    const swarm = replaceText(
      readWholeSwarm(simulatedSwarm({ managers: 1, workers: 1 })),
      /"NanoCPUs":\d+/,
      '"NanoCPUs":16e9',
    )
    const copy = driveSwarm(simulateRecordedSwarm(swarm, { name: 'copy', seed: 1, epochMs: EPOCH_MS }))
    copy.create({ ...app(cpus(8e9)), Mode: { Replicated: { Replicas: 2 } } })
    copy.pass(120_000)
    const [large, small] = swarm.reading.nodes.map(({ ID }) => ID)
    const nodesOf = (state: string) =>
      copy.tasks().flatMap(({ Status, NodeID }) => (Status?.State === state ? NodeID : []))
    assert.deepEqual(nodesOf('running'), [large, large])
    assert.deepEqual(new Set(nodesOf('rejected')), new Set([small]))
    const plan = planRequests(swarm, ({ call }) =>
      call('POST', '/services/create', { ...app(cpus(8e9)), Mode: { Replicated: { Replicas: 2 } } }),
    )
    assert.deepEqual(
      plan.objects[0].problems.map(({ severity, text }) => [severity, /some new tasks fail.*4 CPUs/.test(text)]),
      [['warning', true]],
    )
    assertCause(planRequests(swarm, create({ ...cpus(8e9), Placement: { Constraints: [`node.id==${large}`] } })), null)
  })

  for (const [name, Replicas, container, value, cause] of [
    ['a setting with which a task runs', 1, { CapabilityAdd: ['KILL'] }, 'FUTURE', null],
    ['the same setting without a task', 0, { CapabilityAdd: ['KILL'] }, 'FUTURE', /unknown capability/],
    ['a masked setting', 0, { StopSignal: 'KILL' }, '•••', null],
    ['a masked template', 0, { Hostname: 'KILL' }, '{{if .Node.ID}}•••', null],
  ] as const) {
    test(`${cause === null ? 'accepts' : 'rejects'} ${name}`, () => {
      const swarm = createSwarm()
      swarm.create({ ...app({ ContainerSpec: container }), Mode: { Replicated: { Replicas } } })
      swarm.pass(60_000)
      assertCause(planRequests(replaceText(readWholeSwarm(swarm), /KILL/g, value), scale), cause)
    })
  }
})

describe('the options of a mount that the engine stores', () => {
  for (const [sent, stored, engine] of [
    [{ BindOptions: {} }, {}],
    [{ BindOptions: { CreateMountpoint: true } }, {}],
    [{ BindOptions: { Propagation: 'RSlave', CreateMountpoint: true } }, { BindOptions: { Propagation: 'rslave' } }],
    [{ BindOptions: { NonRecursive: true } }, { BindOptions: { Propagation: 'rprivate', NonRecursive: true } }],
    [{ VolumeOptions: { Subpath: 'a' } }, { VolumeOptions: {} }, '20.10.24'],
  ] as const) {
    test(JSON.stringify(sent), () => {
      const source = 'BindOptions' in sent ? { Type: 'bind', Source: '/srv' } : { Type: 'volume', Source: 'data' }
      const spec = (options: object) => app({ ContainerSpec: { Mounts: [{ ...source, Target: '/srv', ...options }] } })
      const swarm = createSwarm(engine)
      swarm.create(spec(stored))
      swarm.pass(60_000)
      assert.equal(
        judgePlan(planRequests(swarm, ({ changeService }) => changeService('app', () => spec(sent)))),
        'unchanged',
      )
    })
  }
})

describe('the plan of a network', () => {
  const network = (Name: string, pool: object, Driver = 'overlay') => ({ Name, Driver, IPAM: { Config: [pool] } })
  const inner = (pool: object) => network('inner', pool)
  const useInner = create({ Networks: [{ Target: 'inner' }] })
  const range = { Subnet: '10.5.0.0/16', IPRange: '10.5.1.0/24' }
  const lan = network('lan', { Subnet: '10.5.0.0/16' }, 'bridge')
  const table: readonly [string, existing: object | null, created: object | null, RegExp | null][] = [
    ['the subnet of ingress', null, inner({ Subnet: '10.0.0.0/24' }), /of inner overlaps 10\.0\.0\.0\/24 of ingress/],
    ['a subnet around it', null, inner({ Subnet: '10.0.0.0/16' }), /of ingress/],
    ['the next subnet', null, inner({ Subnet: '10.0.1.0/24' }), null],
    ['another range', network('outer', range), inner({ ...range, IPRange: '10.5.2.0/24' }), null],
    ['the same range', network('outer', range), inner(range), /of outer/],
    ['a reserved gateway', null, inner({ Subnet: '10.5.0.0/24', Gateway: '10.5.0.0' }), /gateway/],
    ['an existing network without a subnet', inner({ Subnet: '10.0.0.0/24' }), null, /inner has no subnet/],
    [
      'a bridge with swarm scope',
      null,
      { ...network('inner', { Subnet: '10.0.0.0/24' }, 'bridge'), Scope: 'swarm' },
      null,
    ],
    ['the subnet of a local network', lan, inner({ Subnet: '10.5.0.0/24' }), /Pool overlaps/],
    ['the subnet of a configuration', { ...lan, ConfigOnly: true }, inner({ Subnet: '10.5.0.0/24' }), null],
  ]
  for (const [name, existing, created, cause] of table) {
    test(name, () => {
      const swarm = createSwarm()
      if (existing !== null) swarm.call('POST', '/networks/create', existing)
      const plan = planRequests(swarm, client => {
        if (created !== null) client.call('POST', '/networks/create', created)
        assert.equal(useInner(client).status, 201)
      })
      assertCause(plan, cause)
    })
  }

  test('lists a local network that is created or removed', () => {
    const swarm = createSwarm()
    const list = (...request: Parameters<CopyClient['call']>) =>
      planRequests(swarm, ({ call }) => call(...request)).objects.map(({ name, change }) => `${name} ${change}`)
    assert.deepEqual(list('POST', '/networks/create', lan), ['lan created'])
    const { Id } = swarm.call('POST', '/networks/create', lan).value
    assert.deepEqual(list('DELETE', `/networks/${Id}`), ['lan removed'])
    assert.deepEqual(list('DELETE', '/networks/docker_gwbridge'), ['docker_gwbridge unchanged'])
    assert.deepEqual(list('POST', '/networks/create', lan), ['lan refused'])
    assert.deepEqual(list('POST', '/networks/create', { ...lan, Name: 'overlapping' }), ['overlapping refused'])
    assert.deepEqual(list('POST', '/services/create', app({ Networks: [{ Target: 'lan' }] })), ['app refused'])
  })

  test('accepts the driver of a plugin that the node has', () => {
    const swarm = replaceText(readWholeSwarm(createSwarm()), /"ipvlan"/g, '"weave:latest"')
    planRequests(swarm, client => {
      client.call('POST', '/networks/create', { Name: 'inner', Driver: 'weave' })
      assert.equal(useInner(client).status, 201)
    })
  })

  test('refuses a network driver as IPAM driver, and host bits in a subnet from Engine 25', () => {
    const send = (engine: string, body: object) => createSwarm(engine).call('POST', '/networks/create', body).status
    assert.equal(send('28.2.2', { ...inner({}), IPAM: { Driver: 'overlay' } }), 400)
    assert.equal(send('25.0.0', inner({ Subnet: '10.5.0.1/24' })), 400)
    assert.equal(send('24.0.9', inner({ Subnet: '10.5.0.1/24' })), 201)
  })
})
