import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import {
  serviceSpec as anyServiceSpec,
  type SimulatedSwarm,
  type SwarmOptions,
  setHistoryLimit,
  simulatedSwarm,
} from '../../helpers/simulated-swarm.ts'
import { followAdvice, listAdvice, skipWithoutCli } from './follow-advice.ts'

/** The doctor proposes no replacement of tasks for the image of a database. */
const serviceSpec: typeof anyServiceSpec = (name, options) => anyServiceSpec(name, { image: 'app:8', ...options })

/** Each problem is made on the simulator. The docker CLI runs the command that `status` proposes, and the problem ends. */

const exits = (code: number, afterMs: number, exitPattern: boolean[] = []) => ({
  exit: { chance: 1, afterMs: [afterMs, afterMs] as const, code },
  exitPattern,
})

const IMAGES = {
  'typo:1': { isMissing: true },
  'hungry:1': { memoryBytes: 400 * 2 ** 20 },
  'slow:1': { healthyAfterMs: [30_000, 30_000], stopCode: 143 },
  'crash:late': exits(1, 20_000),
  'crash:once': exits(1, 2000, [true, false, false, false]),
  'done:1': exits(0, 2000),
  'done:once': exits(0, 2000, [true, false]),
}

const withTemplate = (spec: ApiServiceSpec, template: object): ApiServiceSpec => ({
  ...spec,
  TaskTemplate: { ...spec.TaskTemplate, ...template },
})

function createAndUpdate(swarm: SimulatedSwarm, spec: ApiServiceSpec, ContainerSpec: object): void {
  swarm.create(spec)
  swarm.pass(30_000)
  swarm.changeService('api', old => withTemplate(old, { ContainerSpec }))
}

type Problem = {
  readonly kind: string
  readonly command: RegExp
  readonly swarm?: SwarmOptions
  readonly make?: (swarm: SimulatedSwarm) => unknown
  /** The part of the remedy that its instruction describes and that is not in the command. */
  readonly prepare?: (swarm: SimulatedSwarm) => unknown
}

const startFirst = (replicas: number, more = {}) =>
  serviceSpec('api', { replicas, update: { Parallelism: 1, Order: 'start-first' }, ...more })
const createSecret = (swarm: SimulatedSwarm, Name: string) =>
  swarm.call('POST', '/secrets/create', { Name, Data: 'eA==' }).value.ID
const DIGESTS = ['1', '2'].map(digit => `app:8@sha256:${digit.repeat(64)}`)

const PROBLEMS: Record<string, Problem> = {
  'a memory limit that is too low': {
    kind: 'crash-loop',
    command: /--limit-memory/,
    make: swarm =>
      swarm.create(
        withTemplate(serviceSpec('api', { image: 'hungry:1' }), { Resources: { Limits: { MemoryBytes: 2 ** 28 } } }),
      ),
  },
  'a start that is too slow for the health check': {
    kind: 'crash-loop',
    command: /--health-start-period/,
    make: swarm => {
      const Healthcheck = { Test: ['CMD', 'check'], Interval: 5e9, Retries: 3 }
      swarm.create(withTemplate(serviceSpec('api'), { ContainerSpec: { Image: 'slow:1', Healthcheck } }))
    },
  },
  'an update to a missing image': {
    kind: 'update-paused',
    command: /rollback/,
    make: swarm => createAndUpdate(swarm, serviceSpec('api', { replicas: 2 }), { Image: 'typo:1' }),
  },
  'an update that a single failure has paused': {
    kind: 'update-paused',
    command: /update api$/,
    make: swarm =>
      createAndUpdate(swarm, serviceSpec('api', { replicas: 3, update: { Parallelism: 1, Monitor: 5e9 } }), {
        Image: 'crash:once',
      }),
  },
  'a completed update whose tasks fail later': {
    kind: 'crash-loop',
    command: /rollback/,
    make: swarm => createAndUpdate(swarm, serviceSpec('api', { update: { Monitor: 1e9 } }), { Image: 'crash:late' }),
  },
  'a crashing image that is deployed twice': {
    kind: 'crash-loop',
    command: /--image app:8 api$/,
    make: swarm => {
      setHistoryLimit(swarm, 50)
      swarm.create(serviceSpec('api'))
      for (const ContainerSpec of [{ Image: 'crash:late' }, { Image: 'crash:late', Env: ['LOG=debug'] }]) {
        swarm.pass(120_000)
        swarm.changeService('api', old => withTemplate(old, { ContainerSpec }))
      }
    },
  },
  'a rollback to a removed secret': {
    kind: 'crash-loop',
    command: /--secret-add/,
    make: swarm => {
      const SecretID = createSecret(swarm, 'key')
      const Secrets = [{ SecretID, SecretName: 'key', File: { Name: 'key', UID: '0', GID: '0', Mode: 0o444 } }]
      createAndUpdate(swarm, withTemplate(serviceSpec('api'), { ContainerSpec: { Image: 'app:8', Secrets } }), {
        Image: 'app:9',
      })
      swarm.pass(30_000)
      swarm.call('DELETE', `/secrets/${SecretID}`)
      const [{ Version, Spec }] = swarm.services()
      swarm.call('POST', `/services/api/update?version=${Version.Index}&rollback=previous`, Spec)
    },
    prepare: swarm => createSecret(swarm, 'key'),
  },
  'a failed task that is not restarted': {
    kind: 'short',
    command: /--force/,
    make: swarm =>
      swarm.create(serviceSpec('api', { image: 'crash:once', restart: { Condition: 'none' }, ports: [80] })),
  },
  'a history limit that hides crash loops': {
    kind: 'short-history',
    command: /--task-history-limit/,
    make: swarm => setHistoryLimit(swarm, 1),
  },
  'a server that has exited with 0': {
    kind: 'short',
    command: /--restart-condition/,
    make: swarm =>
      swarm.create(serviceSpec('api', { image: 'done:once', restart: { Condition: 'on-failure' }, ports: [80] })),
  },
  'a timer that has used its restarts': {
    kind: 'short',
    command: /--restart-max-attempts/,
    make: swarm => {
      swarm.create(serviceSpec('api', { image: 'done:1', restart: { Delay: 60e9, MaxAttempts: 1 } }))
      swarm.pass(90_000)
    },
  },
  'a task that has used its restarts': {
    kind: 'short',
    command: /--restart-window/,
    make: swarm => {
      swarm.create(serviceSpec('api', { restart: { Condition: 'any', MaxAttempts: 1 } }))
      for (const _ of ['restarted', 'not restarted']) {
        swarm.pass(30_000)
        const { NodeID } = swarm.tasks().find(({ DesiredState }) => DesiredState === 'running')
        swarm.changeNode(NodeID, { Availability: 'drain' })
      }
    },
  },
  'a pending task that the scheduler has dropped': {
    kind: 'pending',
    command: /--force/,
    make: swarm => {
      swarm.changeNode('node2', { Availability: 'drain' })
      for (const change of [
        () => swarm.create(serviceSpec('api', { constraints: ['node.hostname==node2'] })),
        () => swarm.changeService('api', spec => spec),
        () => swarm.create(serviceSpec('other')),
        () => swarm.changeNode('node2', { Availability: 'active' }),
      ]) {
        change()
        swarm.pass(10_000)
      }
    },
  },
  'a start-first update at the limit per node': {
    kind: 'update-blocked',
    command: /--replicas-max-per-node/,
    make: swarm => createAndUpdate(swarm, startFirst(3, { maxReplicasPerNode: 1 }), { Image: 'app:9' }),
  },
  'a start-first update without memory for both tasks': {
    kind: 'update-blocked',
    command: /--update-order/,
    swarm: { workers: 0 },
    make: swarm => createAndUpdate(swarm, startFirst(1, { memoryBytes: 5e9 }), { Image: 'app:9' }),
  },
  'a limit per node without a spare place': {
    kind: 'no-spare-node',
    command: /--replicas-max-per-node/,
    make: swarm => swarm.create(serviceSpec('api', { replicas: 3, maxReplicasPerNode: 1 })),
  },
  'a limit per node that one more would not lift': {
    kind: 'no-spare-node',
    command: /--replicas-max-per-node/,
    swarm: { workers: 1 },
    make: swarm => swarm.create(serviceSpec('api', { replicas: 6, maxReplicasPerNode: 3 })),
  },
  'a host port without a spare node': {
    kind: 'no-spare-node',
    command: /scale/,
    make: swarm =>
      swarm.create({
        ...serviceSpec('api', { replicas: 3 }),
        EndpointSpec: { Ports: [{ TargetPort: 80, PublishedPort: 80, PublishMode: 'host' }] },
      }),
  },
  'a single replica': { kind: 'single-replica', command: /scale/, make: swarm => swarm.create(serviceSpec('api')) },
  'all replicas on one node': {
    kind: 'all-on-one-node',
    command: /--force/,
    swarm: { workers: 1 },
    make: swarm => {
      swarm.changeNode('node2', { Availability: 'pause' })
      swarm.create(serviceSpec('api', { replicas: 2 }))
      swarm.pass(10_000)
      swarm.changeNode('node2', { Availability: 'active' })
    },
  },
  'two builds of one tag': {
    kind: 'moved-tag',
    command: /--image/,
    make: swarm => DIGESTS.map((image, index) => swarm.create(serviceSpec(`api${index}`, { image }))),
  },
  'data that stayed on another node': {
    kind: 'data-left',
    command: /--constraint-add/,
    make: swarm => {
      const Mounts = [{ Type: 'volume', Source: 'data', Target: '/data' }]
      swarm.create(withTemplate(serviceSpec('api'), { ContainerSpec: { Image: 'app:8', Mounts } }))
      swarm.pass(3_600_000)
      const [{ NodeID }] = swarm.tasks()
      swarm.changeNode(NodeID, { Availability: 'drain' })
      swarm.pass(30_000)
      swarm.changeNode(NodeID, { Availability: 'active' })
    },
  },
  'a drained node': {
    kind: 'node-drained',
    command: /active/,
    make: swarm => swarm.changeNode('node2', { Availability: 'drain' }),
  },
  'a paused node': {
    kind: 'node-paused',
    command: /active/,
    make: swarm => swarm.changeNode('node2', { Availability: 'pause' }),
  },
  'a worker that is down': { kind: 'node-down', command: /node rm/, make: swarm => swarm.strike('node3', 'poweroff') },
  'a manager that is down': {
    kind: 'manager-down',
    command: /demote/,
    swarm: { managers: 3 },
    make: swarm => swarm.strike('node3', 'poweroff'),
  },
  'a single manager': { kind: 'single-manager', command: /promote/ },
  'two managers': { kind: 'no-tolerance', command: /promote/, swarm: { managers: 2 } },
  'four managers': { kind: 'even-managers', command: /mote/, swarm: { managers: 4 } },
  'nine managers': { kind: 'too-many-managers', command: /demote/, swarm: { managers: 9, workers: 0 } },
  'tasks without a reservation on a manager': {
    kind: 'unreserved-on-manager',
    command: /drain/,
    make: swarm => swarm.create(serviceSpec('api', { replicas: 3 })),
  },
}

describe('the proposed command ends', { concurrency: 4, skip: skipWithoutCli }, () => {
  for (const [name, { kind, command, swarm: options, make, prepare }] of Object.entries(PROBLEMS)) {
    test(name, async context => {
      const swarm = simulatedSwarm({ managers: 1, workers: 2, images: IMAGES, ...options })
      make?.(swarm)
      swarm.pass(120_000)
      prepare?.(swarm)
      await followAdvice(context, swarm, kind, command)
      swarm.pass(180_000)
      const remaining = listAdvice(swarm).filter(
        one => one.kind === kind || (one.severity !== 'advice' && one.subjects[0].kind !== 'node'),
      )
      assert.deepEqual(
        remaining.map(({ text }) => text),
        [],
      )
    })
  }
})
