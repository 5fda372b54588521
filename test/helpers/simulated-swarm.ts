import assert from 'node:assert/strict'
import { parseExactJson } from '../../source/basics/exact-json.ts'
import { buildWorld } from '../../source/simulator/scenarios/build-world.ts'
import { createSimulator, type Simulator } from '../../source/simulator/simulator.ts'
import type { Headers, Request } from '../../source/simulator/state/call.ts'
import { DEFAULT_BEHAVIOUR, type ImageBehaviour } from '../../source/simulator/state/images.ts'
import type { Scenario } from '../../source/simulator/state/scenario.ts'
import type { Delivery } from '../../source/simulator/state/world.ts'
import type { ApiEvent, ApiSwarm } from '../../source/swarm/api/info.ts'
import type { ApiNode, ApiNodeSpec } from '../../source/swarm/api/node.ts'
import type { ApiService, ApiServiceSpec } from '../../source/swarm/api/service.ts'
import type { MachineAction } from '../../source/swarm/api/simulation.ts'
import type { ApiTask } from '../../source/swarm/api/task.ts'

/** The start of the simulated time in tests: 2026-11-21T12:00:00Z. */
export const EPOCH_MS = Date.UTC(2026, 10, 21, 12)

export type SwarmOptions = {
  readonly managers?: number
  readonly workers?: number
  /** The number of machines that are not in a swarm. Their names follow those of the workers. */
  readonly strangers?: number
  /** The engine versions of the machines. The last one is for all remaining machines. */
  readonly engines?: readonly string[]
  readonly seed?: number
  /** The start of the simulated time. Clients that compare it with their own clock need the current time. */
  readonly epochMs?: number
  readonly memoryBytes?: number
  readonly images?: Readonly<Record<string, Partial<ImageBehaviour>>>
}

/**
 * Creates an idle swarm without services. By default it has three managers, of which node1 is the leader, and two
 * workers.
 */
export function simulatedSwarm(options: SwarmOptions = {}): SimulatedSwarm {
  return driveSwarm(createSimulator(buildWorld(emptyScenario(options), options.seed ?? 1, options.epochMs ?? EPOCH_MS)))
}

export function emptyScenario({
  managers = 3,
  workers = 2,
  strangers = 0,
  engines = [],
  memoryBytes = 8e9,
  images = {},
}: SwarmOptions): Scenario {
  return {
    name: 'test',
    historyMs: 0,
    machines: Array.from({ length: managers + workers + strangers }, (_, index) => ({
      name: `node${index + 1}`,
      address: `10.0.1.${index + 1}`,
      role: index < managers ? ('manager' as const) : index < managers + workers ? ('worker' as const) : null,
      availability: 'active' as const,
      nanoCpus: 4e9,
      memoryBytes,
      os: 'linux',
      architecture: 'x86_64',
      labels: {},
      engineLabels: {},
      engineVersion: engines[index] ?? engines.at(-1),
    })),
    images: Object.fromEntries(Object.entries(images).map(([name, image]) => [name, { ...LOCAL_IMAGE, ...image }])),
    services: [],
    timeline: [],
  }
}

/** An image that is pulled at once, so that tests need not wait. */
export const LOCAL_IMAGE: ImageBehaviour = { ...DEFAULT_BEHAVIOUR, pullMs: [0, 0] }

/** A client for a simulator. It uses only the Engine API. */
export type SimulatedSwarm = {
  readonly simulator: Simulator
  readonly call: (method: string, path: string, body?: unknown, machine?: string) => Answer
  readonly nodes: () => readonly ApiNode[]
  readonly services: () => readonly ApiService[]
  /** The tasks of one service, or all tasks. */
  readonly tasks: (service?: string) => readonly ApiTask[]
  readonly create: (spec: ApiServiceSpec) => void
  readonly changeService: (name: string, change: (spec: ApiServiceSpec) => ApiServiceSpec) => Answer
  readonly changeNode: (name: string, change: Partial<ApiNodeSpec>) => Answer
  readonly pass: (ms: number) => void
  readonly strike: (machine: string, action: MachineAction) => void
  /** Makes a call that may hang. The returned function returns the answer, or `null` if there is none yet. */
  readonly begin: (method: string, path: string, body?: unknown, machine?: string) => () => Answer | null
  /** Opens an event stream. The returned function returns the events so far, and whether the stream has ended. */
  readonly listen: (
    path: string,
    machine?: string,
  ) => () => { readonly events: readonly ApiEvent[]; readonly hasEnded: boolean }
}

export type Answer = { readonly status: number; readonly value: unknown; readonly body: string }

/** `asked`: the machine that receives calls by default. */
export function driveSwarm(simulator: Simulator, asked = 'node1'): SimulatedSwarm {
  const call = (method: string, path: string, body?: unknown, machine = asked): Answer => {
    const reply = simulator.handle(requestOf(machine, method, path, body))
    assert.ok(reply.kind === 'answer' || reply.kind === 'stream', `${method} ${path} is ${reply.kind}`)
    if (reply.kind === 'stream') return { status: reply.status, value: null, body: reply.body }
    return answerOf(reply.status, reply.headers, reply.body)
  }
  const read = <T>(path: string): T => {
    const answer = call('GET', path)
    assert.equal(answer.status, 200, answer.body)
    return answer.value as T
  }
  const deliveries: Delivery[] = []
  const pass = (ms: number) => {
    deliveries.push(...simulator.advance(simulator.world.now + ms))
  }
  const filter = (filters: Readonly<Record<string, readonly string[]>>) =>
    `filters=${encodeURIComponent(JSON.stringify(filters))}`

  return {
    simulator,
    call,
    nodes: () => read<readonly ApiNode[]>('/nodes'),
    services: () => read<readonly ApiService[]>('/services?status=true'),
    tasks: service =>
      read<readonly ApiTask[]>(service === undefined ? '/tasks' : `/tasks?${filter({ service: [service] })}`),
    create: spec => {
      const answer = call('POST', '/services/create', spec)
      assert.equal(answer.status, 201, answer.body)
    },
    changeService: (name, change) => {
      const service = read<ApiService>(`/services/${name}`)
      return call('POST', `/services/${name}/update?version=${service.Version?.Index}`, change(service.Spec ?? {}))
    },
    changeNode: (name, change) => {
      const node = read<ApiNode>(`/nodes/${name}`)
      return call('POST', `/nodes/${name}/update?version=${node.Version?.Index}`, { ...node.Spec, ...change })
    },
    pass,
    strike: (machine, action) => assert.equal(simulator.inject({ kind: 'machine', machine, action }), null),
    begin: (method, path, body, machine = asked) => {
      const reply = simulator.handle(requestOf(machine, method, path, body))
      if (reply.kind === 'answer') return () => answerOf(reply.status, reply.headers, reply.body)
      assert.equal(reply.kind, 'pending')
      const { stream: id } = reply
      return () => {
        pass(0)
        const delivery = deliveries.find(({ stream }) => stream === id)
        return delivery?.head === undefined
          ? null
          : answerOf(delivery.head.status, delivery.head.headers, delivery.text)
      }
    },
    listen: (path, machine = asked) => {
      const reply = simulator.handle({ machine, method: 'GET', path, headers: {}, body: '' })
      assert.ok(reply.kind === 'stream')
      return () => {
        pass(0)
        const own = deliveries.filter(({ stream }) => stream === reply.stream)
        const lines = [reply.body, ...own.map(({ text }) => text)].join('').split('\n')
        return {
          events: lines.filter(line => line !== '').map(line => JSON.parse(line) as ApiEvent),
          hasEnded: own.some(({ isLast }) => isLast),
        }
      }
    },
  }
}

export const setHistoryLimit = (swarm: SimulatedSwarm, TaskHistoryRetentionLimit: number): void =>
  changeSwarm(swarm, { Orchestration: { TaskHistoryRetentionLimit } })

export const setHeartbeat = (swarm: SimulatedSwarm, seconds: number): void =>
  changeSwarm(swarm, { Dispatcher: { HeartbeatPeriod: seconds * 1e9 } })

function changeSwarm(swarm: SimulatedSwarm, settings: object): void {
  const { Version, Spec } = swarm.call('GET', '/swarm').value as ApiSwarm
  assert.equal(swarm.call('POST', `/swarm/update?version=${Version?.Index}`, { ...Spec, ...settings }).status, 200)
}

function requestOf(machine: string, method: string, path: string, body: unknown): Request {
  const headers = { 'content-type': body === undefined ? undefined : 'application/json' }
  return { machine, method, path, headers, body: body === undefined ? '' : JSON.stringify(body) }
}

function answerOf(status: number, headers: Headers, body: string): Answer {
  const isJson = headers['Content-Type'] === 'application/json'
  return { status, value: isJson ? parseExactJson(body) : null, body }
}

/** The spec of a service as `docker service create` sends it. */
export function serviceSpec(
  name: string,
  options: {
    readonly image?: string
    readonly replicas?: number | 'global'
    readonly memoryBytes?: number
    readonly constraints?: readonly string[]
    readonly maxReplicasPerNode?: number
    readonly restart?: NonNullable<ApiServiceSpec['TaskTemplate']>['RestartPolicy']
    readonly update?: ApiServiceSpec['UpdateConfig']
    readonly ports?: readonly number[]
  } = {},
): ApiServiceSpec {
  const {
    image = 'redis:8',
    replicas = 1,
    memoryBytes,
    constraints,
    maxReplicasPerNode,
    restart,
    update,
    ports,
  } = options
  return {
    Name: name,
    Labels: {},
    TaskTemplate: {
      ContainerSpec: { Image: image, Init: false, DNSConfig: {} },
      Resources: { Limits: {}, Reservations: memoryBytes === undefined ? {} : { MemoryBytes: memoryBytes } },
      ...(restart && { RestartPolicy: restart }),
      Placement: {
        ...(constraints && { Constraints: constraints }),
        ...(maxReplicasPerNode !== undefined && { MaxReplicas: maxReplicasPerNode }),
      },
      ForceUpdate: 0,
    },
    Mode: replicas === 'global' ? { Global: {} } : { Replicated: { Replicas: replicas } },
    ...(update && { UpdateConfig: update }),
    EndpointSpec: {
      Mode: 'vip',
      ...(ports && {
        Ports: ports.map(port => ({ Protocol: 'tcp', TargetPort: 80, PublishedPort: port, PublishMode: 'ingress' })),
      }),
    },
  }
}
