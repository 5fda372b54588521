import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { refusal } from '../servers/fake-engine.ts'
import { apiInfo, apiManager, apiNode, apiService, apiTask, apiTasks, nodeIdOf, timeAgo } from './api.ts'
import { NO_ANSWER, type ReportedSwarm } from './reported-swarm.ts'

const leader = apiManager('m1', { isLeader: true })
const threeManagers = [leader, apiManager('m2', { address: '10.0.0.3' }), apiManager('m3', { address: '10.0.0.4' })]
const worker = apiNode({ name: 'w1', address: '10.0.0.2' })
const DATA = [{ Type: 'volume', Source: 'dbdata', Target: '/var/lib/db' }]

/** An engine outside of a swarm, or one whose manager part does not run, refuses these calls. */
const NOT_A_MANAGER = refusal(503, 'This node is not a swarm manager. Worker nodes can not be used to view a swarm.')
const WITHOUT_CLUSTER_CALLS = Object.fromEntries(
  ['/nodes', '/services', '/tasks', '/swarm', '/networks'].map(path => [path, NOT_A_MANAGER]),
)

/** What an engine reports of itself that is no working manager. */
const infoWithout = (swarm: NonNullable<ApiReading['info']['Swarm']>): ApiReading['info'] => {
  const { Cluster: _, ...present } = apiInfo({ Swarm: { ControlAvailable: false, RemoteManagers: null, ...swarm } })
    .Swarm as Record<string, unknown>
  return { ...apiInfo(), Swarm: present }
}

/** Each by what is wrong in it. */
export const REPORTED_SWARMS = {
  /** The machines were moved to another network; the only manager still advertises its old address. */
  'moved-network': {
    reading: {
      info: apiInfo({ Swarm: { NodeAddr: '192.168.1.46', NodeID: nodeIdOf('office') } }),
      nodes: [
        apiManager('office', {
          isLeader: true,
          state: 'down',
          message: 'heartbeat failure',
          address: '192.168.0.46',
        }),
        apiNode({ name: 'closet', state: 'down', message: 'heartbeat failure', address: '192.168.0.47' }),
      ],
      services: [apiService({ name: 'web', replicas: 2, status: [2, 2] })],
      tasks: [
        ...['office', 'closet'].map((node, index) =>
          apiTask({ service: 'web', slot: index + 1, node, desired: 'shutdown', createdAgoMs: 3 * DAY_MS }),
        ),
        ...[1, 2].map(slot =>
          apiTask({
            service: 'web',
            slot,
            state: 'pending',
            message: 'pending task scheduling',
            error: 'no suitable node (2 nodes not available for new tasks)',
            createdAgoMs: 2 * HOUR_MS,
          }),
        ),
      ],
    },
  },

  /** Twelve managers, all drained, and no worker. */
  'twelve-managers': {
    reading: {
      nodes: Array.from({ length: 12 }, (_, index) =>
        apiManager(`m${index + 1}`, {
          isLeader: index === 0,
          availability: 'drain',
          address: `10.0.0.${index + 1}`,
        }),
      ),
    },
  },

  /** Tasks that have been New, Assigned and Preparing for hours; the network has two addresses. */
  'stuck-tasks': {
    reading: {
      nodes: [leader, worker],
      services: [
        apiService({ name: 'tiny_echo', status: [0, 1], networks: ['tiny'] }),
        apiService({ name: 'queue', image: 'registry.lan:5000/queue:2', status: [0, 1] }),
        apiService({ name: 'agent', mode: { Global: {} }, status: [1, 2] }),
      ],
      tasks: [
        apiTask({ service: 'tiny_echo', slot: 1, state: 'new', message: 'created', createdAgoMs: 2 * HOUR_MS }),
        apiTask({ service: 'queue', slot: 1, node: 'w1', state: 'preparing', createdAgoMs: 39 * MINUTE_MS }),
        apiTask({ service: 'agent', node: 'w1', state: 'assigned', createdAgoMs: 3 * HOUR_MS }),
        apiTask({ service: 'agent', node: 'm1', createdAgoMs: 3 * HOUR_MS }),
      ],
    },
    replies: {
      '/networks': [
        {
          Id: 'tiny',
          Name: 'tiny_default',
          Driver: 'overlay',
          Scope: 'swarm',
          IPAM: { Driver: 'default', Options: null, Config: [{ Subnet: '10.135.0.0/30' }] },
        },
      ],
    },
  },

  /** The node's certificate ended while its machine was off for months. */
  'expired-certificate': {
    reading: {
      info: infoWithout({
        NodeID: '',
        LocalNodeState: 'error',
        Error:
          'error while loading TLS certificate in /var/lib/docker/swarm/certificates/swarm-node.crt: certificate (1 - m1) not valid after Fri, 02 Oct 2026 01:41:00 UTC, and it is currently Sat, 21 Nov 2026 12:00:00 UTC: x509: certificate has expired or is not yet valid',
      }),
      nodes: [],
    },
    replies: WITHOUT_CLUSTER_CALLS,
  },

  /** A join that gets no answer from the manager it was given. */
  'pending-join': {
    reading: {
      info: infoWithout({
        NodeID: '',
        LocalNodeState: 'pending',
        RemoteManagers: [{ NodeID: '', Addr: '10.0.0.1:2377' }],
      }),
      nodes: [],
    },
    replies: WITHOUT_CLUSTER_CALLS,
  },

  /** Nodes without a description or an address, another system, and tasks that belong to no service. */
  'odd-nodes': {
    reading: {
      nodes: [
        apiManager('first'),
        {
          ...apiManager('second', { isLeader: true, address: '0.0.0.0' }),
          ManagerStatus: { Leader: true, Reachability: 'reachable', Addr: '10.0.0.2:2377' },
        },
        {
          ...apiManager('third', { reachability: 'unreachable', address: '127.0.0.1' }),
          ManagerStatus: { Reachability: 'unreachable', Addr: '192.168.0.46:2377' },
        },
        {
          ...apiManager('fourth', { state: 'unknown' }),
          Description: { Platform: {}, Resources: {}, Engine: {} },
        },
        { ...apiNode({ name: 'fifth', state: 'unknown' }), Description: null } as never,
        apiNode({ name: 'win', state: 'disconnected' }),
      ],
      services: [
        apiService({ name: 'web', mode: { Replicated: {} }, status: [1, 1] }),
        apiService({ name: 'asleep', replicas: 0, status: [0, 0] }),
        apiService({ name: 'nfs_plugin', mode: { Global: {} } }),
      ],
      tasks: [
        apiTask({ service: 'web', slot: 1, node: 'first' }),
        apiTask({ service: '', node: 'first' }),
        apiTask({ service: 'nfs_plugin', node: 'first' }),
      ],
    },
  },

  /** Tasks of removed services and removed nodes, and more tasks running than replicas. */
  'ghost-tasks': {
    reading: {
      nodes: [leader, worker],
      services: [
        apiService({ name: 'web', status: [2, 1] }),
        apiService({
          name: 'tidy',
          mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } },
          jobIteration: 0,
          status: [0, 0, 1],
        }),
        apiService({ name: 'scan', mode: { GlobalJob: {} }, jobIteration: 2, status: [1, 1, 1] }),
      ],
      tasks: [
        apiTask({ service: 'web', slot: 1, node: 'm1' }),
        apiTask({ service: 'web', slot: 1, node: 'removed', desired: 'shutdown', createdAgoMs: 30 * DAY_MS }),
        apiTask({ service: 'gone', slot: 1, node: 'removed', desired: 'remove', createdAgoMs: 30 * DAY_MS }),
        apiTask({
          service: 'gone',
          slot: 2,
          state: 'pending',
          desired: 'remove',
          error: 'no suitable node (scheduling constraints not satisfied on 2 nodes)',
          createdAgoMs: 32 * MINUTE_MS,
        }),
        apiTask({ service: 'tidy', slot: 1, node: 'w1', state: 'complete', desired: 'complete', jobIteration: 0 }),
        apiTask({ service: 'scan', node: 'w1', state: 'complete', desired: 'complete', jobIteration: 2 }),
        apiTask({ service: 'scan', node: 'm1', desired: 'complete', jobIteration: 2, createdAgoMs: 4 * MINUTE_MS }),
      ],
    },
  },

  /** An update that waits for its second task for days, an image that no node can get, and clocks that differ. */
  'slow-and-old': {
    reading: {
      nodes: [leader, worker],
      services: [
        apiService({
          name: 'shop',
          image: 'reg.lan:5000/shop:2',
          replicas: 4,
          parallelism: 1,
          update: { State: 'updating', StartedAt: timeAgo(3 * DAY_MS), Message: 'update in progress' },
          status: [4, 4],
        }),
        apiService({ name: 'auth', image: 'reg.lan:5000/auth:7', status: [0, 1] }),
        apiService({ name: 'skew', status: [1, 1] }),
        apiService({ name: 'epoch', status: [1, 1] }),
      ],
      tasks: [
        ...['m1', 'm1', 'w1', 'w1'].map((node, index) =>
          apiTask({
            service: 'shop',
            slot: index + 1,
            node,
            image: `reg.lan:5000/shop:${index === 0 ? 2 : 1}`,
            createdAgoMs: index === 0 ? 3 * DAY_MS : 20 * DAY_MS,
          }),
        ),
        ...[20, 30].map(seconds =>
          apiTask({
            service: 'auth',
            slot: 1,
            node: 'w1',
            image: 'reg.lan:5000/auth:7',
            state: 'rejected',
            message: 'preparing',
            error: 'No such image: reg.lan:5000/auth:7',
            createdAgoMs: seconds * SECOND_MS,
            stateAgoMs: (seconds - 5) * SECOND_MS,
          }),
        ),
        apiTask({ service: 'skew', slot: 1, node: 'w1', createdAgoMs: MINUTE_MS, stateAgoMs: -4 * HOUR_MS }),
        apiTask({ service: 'epoch', slot: 1, node: 'w1', createdAgoMs: MINUTE_MS, stateAgoMs: 20_000 * DAY_MS }),
      ],
    },
  },

  /** An update that has replaced one task of four, three days ago. */
  'still-update': {
    reading: {
      nodes: [leader],
      services: [
        apiService({
          name: 'shop',
          image: 'shop:2',
          replicas: 4,
          update: { State: 'updating', StartedAt: timeAgo(3 * DAY_MS), Message: 'update in progress' },
          status: [4, 4],
        }),
      ],
      tasks: [1, 2, 3, 4].map(slot =>
        apiTask({
          service: 'shop',
          slot,
          node: 'm1',
          image: slot === 1 ? 'shop:2' : 'shop:1',
          createdAgoMs: slot === 1 ? 3 * DAY_MS : 20 * DAY_MS,
        }),
      ),
    },
  },

  /** The engine reports a leader, and no call about the swarm gets an answer. */
  'hanging-swarm': {
    reading: { nodes: [leader] },
    replies: { '/nodes': NO_ANSWER, '/services': NO_ANSWER, '/tasks': NO_ANSWER },
  },

  /** Only the list of tasks gets no answer. */
  'hanging-tasks': { reading: { nodes: [leader] }, replies: { '/tasks': NO_ANSWER } },

  /** A global service with a task on a node that is down. */
  'global-on-dead-node': {
    reading: {
      nodes: [leader, apiNode({ name: 'dead', state: 'down', message: 'heartbeat failure' })],
      services: [apiService({ name: 'agent', mode: { Global: {} }, status: [2, 1] })],
      tasks: [
        apiTask({ service: 'agent', node: 'm1', createdAgoMs: 3 * HOUR_MS }),
        apiTask({ service: 'agent', node: 'dead', desired: 'shutdown', createdAgoMs: 3 * HOUR_MS }),
      ],
    },
  },

  /** Long host names that differ in their middle; one of the nodes is down. */
  'cloud-names': {
    reading: {
      nodes: [
        apiManager('ip-10-20-130-11.eu-central-1.compute.internal', { isLeader: true }),
        apiNode({ name: 'ip-10-20-130-12.eu-central-1.compute.internal', state: 'down' }),
        apiNode({ name: 'ip-10-20-130-13.eu-central-1.compute.internal' }),
      ],
      services: [apiService({ name: 'web', replicas: 2, status: [2, 2] })],
      tasks: apiTasks('web', [
        'ip-10-20-130-11.eu-central-1.compute.internal',
        'ip-10-20-130-13.eu-central-1.compute.internal',
      ]),
    },
  },

  /** One of three managers has a new address, and the others look for it at the old one. */
  'manager-at-new-address': {
    reading: {
      nodes: [
        leader,
        apiManager('m2', { address: '10.0.0.2' }),
        {
          ...apiManager('m3', { reachability: 'unreachable', address: '10.0.0.53' }),
          ManagerStatus: { Reachability: 'unreachable', Addr: '10.0.0.3:2377' },
        },
        worker,
      ],
    },
  },

  /** w1 reads Ready, and its engine rejects every task on an overlay network. */
  'swarm-error-on-worker': {
    reading: {
      nodes: [...threeManagers, worker, apiNode({ name: 'w2' })],
      services: [apiService({ name: 'agent', mode: { Global: {} }, status: [4, 5] })],
      tasks: [
        ...['m1', 'm2', 'm3', 'w2'].map(node => apiTask({ service: 'agent', node })),
        ...[5, 15, 30].map(seconds =>
          apiTask({
            service: 'agent',
            node: 'w1',
            state: 'rejected',
            message: 'preparing',
            error: 'cannot create a swarm scoped network when swarm is not active',
            createdAgoMs: seconds * SECOND_MS,
          }),
        ),
      ],
    },
  },

  /** w1 was promoted while m3, through which it had joined the swarm, was off. */
  'stuck-promotion': {
    reading: {
      nodes: [
        leader,
        apiManager('m2', { address: '10.0.0.3' }),
        apiManager('m3', { address: '10.0.0.4', reachability: 'unreachable', state: 'down' }),
        apiManager('w1', { reachability: null, state: 'down', message: 'heartbeat failure' }),
        apiNode({ name: 'w2' }),
      ],
    },
  },

  /** Services that keep data on their nodes, in every situation in which others are told to move or to grow. */
  'data-on-nodes': {
    reading: {
      nodes: [...threeManagers, worker, apiNode({ name: 'w2' })],
      services: [
        apiService({ name: 'one', mounts: DATA }),
        apiService({ name: 'pair', replicas: 2, mounts: DATA }),
        apiService({ name: 'pinned', constraints: ['node.hostname==w1'], mounts: DATA }),
        apiService({ name: 'mixed', replicas: 2, image: 'db:1@sha256:22', mounts: DATA }),
        apiService({ name: 'moved', replicas: 2, image: 'db:1@sha256:11', mounts: DATA }),
        apiService({
          name: 'paused',
          replicas: 2,
          mounts: DATA,
          previous: { mounts: DATA },
          update: { State: 'paused', Message: 'update paused due to failure' },
        }),
      ],
      tasks: [
        ...apiTasks('one', ['m1']),
        ...apiTasks('pair', ['w1', 'w1']),
        ...apiTasks('pinned', ['w1']),
        apiTask({ service: 'mixed', slot: 1, node: 'w1', image: 'db:1@sha256:11' }),
        apiTask({ service: 'mixed', slot: 2, node: 'w2', image: 'db:1@sha256:22' }),
        ...apiTasks('moved', ['w1', 'w2']),
        ...apiTasks('paused', ['w1', 'w2']),
      ],
    },
  },

  /** One of four tasks was replaced three days ago, and nothing has changed since. */
  'stalled-update': {
    reading: {
      nodes: [...threeManagers, worker],
      services: [
        {
          ...apiService({
            name: 'shop',
            image: 'shop:2',
            replicas: 4,
            previous: { image: 'shop:1' },
            update: { State: 'updating', StartedAt: timeAgo(3 * DAY_MS), Message: 'update in progress' },
          }),
          UpdatedAt: timeAgo(3 * DAY_MS),
        },
      ],
      tasks: [
        apiTask({ service: 'shop', slot: 1, node: 'w1', image: 'shop:2', createdAgoMs: 3 * DAY_MS - MINUTE_MS }),
        ...[2, 3, 4].map(slot =>
          apiTask({ service: 'shop', slot, node: 'w1', image: 'shop:1', createdAgoMs: 20 * DAY_MS }),
        ),
      ],
    },
  },

  /** A global service on nodes that Swarm does not reach: it keeps the last state of each task. */
  'global-on-absent-nodes': {
    reading: {
      nodes: [
        leader,
        apiNode({ name: 'w1', state: 'down', message: 'heartbeat failure', updatedAgoMs: HOUR_MS }),
        apiNode({ name: 'w2', state: 'unknown', updatedAgoMs: 5 * MINUTE_MS }),
        apiNode({ name: 'w3', state: 'disconnected', updatedAgoMs: 5 * MINUTE_MS }),
      ],
      services: [apiService({ name: 'agent', mode: { Global: {} }, status: [5, 3] })],
      tasks: [
        apiTask({ service: 'agent', node: 'm1', createdAgoMs: 3 * HOUR_MS }),
        apiTask({ service: 'agent', node: 'w1', createdAgoMs: 3 * HOUR_MS, desired: 'shutdown' }),
        apiTask({ service: 'agent', node: 'w2', createdAgoMs: 3 * HOUR_MS }),
        apiTask({ service: 'agent', node: 'w3', createdAgoMs: 3 * HOUR_MS }),
        apiTask({ service: 'agent', node: 'removed', createdAgoMs: 3 * HOUR_MS, desired: 'shutdown' }),
      ],
    },
  },

  /** Two of three managers are off: nothing can be changed, whatever else is wrong. */
  'two-managers-off': {
    reading: {
      nodes: [
        leader,
        apiManager('m2', { reachability: 'unreachable', state: 'down' }),
        apiManager('m3', { reachability: 'unreachable', state: 'down' }),
        apiNode({ name: 'w1', availability: 'drain' }),
        apiNode({ name: 'w2', availability: 'pause' }),
      ],
      services: [apiService({ name: 'web', update: { State: 'paused', Message: 'update paused due to failure' } })],
      tasks: apiTasks('web', ['w2']),
    },
  },
} as const satisfies Readonly<Record<string, ReportedSwarm>>
