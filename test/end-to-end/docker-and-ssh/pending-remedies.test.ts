import assert from 'node:assert/strict'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { remediesForPendingSlot } from '../../../source/operations/remedies/remedies-for-pending.ts'
import type { NodeDescription } from '../../../source/simulator/state/objects.ts'
import { type Transaction, transact } from '../../../source/simulator/state/store.ts'
import type { ApiTaskSpec } from '../../../source/swarm/api/task.ts'
import type { ApiVolumes } from '../../../source/swarm/api/volume.ts'
import { formatPlacementObstacle } from '../../../source/swarm/cluster/placement/format-obstacle.ts'
import { findPlacementObstacles } from '../../../source/swarm/cluster/placement/placement.ts'
import { clusterOf, serviceNamed } from '../../helpers/builders/cluster.ts'
import { clusterVolume } from '../../helpers/builders/placement.ts'
import { dockerClis, looksUpUpdates, runDocker } from '../../helpers/docker-cli/docker-clis.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { servedWorld } from '../../helpers/servers/served-world.ts'
import { startSocketProxy } from '../../helpers/servers/socket-proxy.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const [cli] = dockerClis()

/** A service `web` that stays pending in a swarm of one node. `remedy`: the command that must end this. */
type Problem = {
  readonly lack: string
  readonly remedy: RegExp
  /** The first version of docker that has the command. */
  readonly since?: number
  readonly replicas?: number
  readonly template?: ApiTaskSpec
  readonly node?: Partial<NodeDescription>
  readonly prepare?: (swarm: SimulatedSwarm) => void
  /** After the service has started. */
  readonly disturb?: (swarm: SimulatedSwarm) => void
}

function changeStore({ simulator: { world }, nodes }: SimulatedSwarm, change: (store: Transaction) => void): void {
  for (const swarm of Object.values(world.swarms)) transact(world, swarm, change)
  nodes()
}

const GPU = { Resources: { Reservations: { GenericResources: [{ DiscreteResourceSpec: { Kind: 'GPU', Value: 1 } }] } } }
const CERTS = { ContainerSpec: { Image: 'web:1', Mounts: [{ Type: 'cluster', Source: 'certs', Target: '/certs' }] } }
const addCerts = (fields: Parameters<typeof clusterVolume>[1]) => (swarm: SimulatedSwarm) =>
  changeStore(swarm, store => store.create('volume', clusterVolume('certs', fields)))

const PROBLEMS: readonly Problem[] = [
  {
    lack: 'not enough memory: needs 4.7 GiB, 2.8 GiB free',
    remedy: /--reserve-memory/,
    replicas: 3,
    template: { Resources: { Reservations: { MemoryBytes: 5e9 } } },
  },
  {
    lack: 'not enough CPU: needs 3, 1 free',
    remedy: /--reserve-cpu/,
    replicas: 3,
    template: { Resources: { Reservations: { NanoCPUs: 3e9 } } },
  },
  { lack: 'has no GPU', remedy: /--generic-resource-rm/, template: GPU },
  {
    lack: 'not enough GPU: needs 1, 0 free, 1 held by web',
    remedy: /scale/,
    replicas: 2,
    template: GPU,
    node: { genericResources: [{ NamedResourceSpec: { Kind: 'GPU', Value: 'a' } }] },
  },
  { lack: 'lacks the log plugin loki', remedy: /--log-driver/, template: { LogDriver: { Name: 'loki' } } },
  {
    lack: 'does not meet node.role==worker',
    remedy: /--constraint-rm/,
    template: { Placement: { Constraints: ['node.role==worker'] } },
  },
  {
    lack: 'does not meet rack==a',
    remedy: /--constraint-add/,
    template: { Placement: { Constraints: ['rack==a'] } },
    prepare: swarm => swarm.changeNode('node1', { Labels: { rack: 'a' } }),
  },
  {
    lack: 'does not meet node.labels.rack==a',
    remedy: /--label-add/,
    template: { Placement: { Constraints: ['node.labels.rack==a'] } },
    prepare: swarm => swarm.changeNode('node1', { Labels: { rack: 'a' } }),
    disturb: swarm => swarm.changeNode('node1', { Labels: {} }),
  },
  {
    lack: 'is linux/armv7l, but the image is for linux/arm',
    remedy: /--image/,
    node: { architecture: 'armv7l' },
    template: { Placement: { Platforms: [{ OS: 'linux', Architecture: 'arm' }] } },
  },
  {
    lack: 'already has 1 replica, the limit per node',
    remedy: /--replicas-max-per-node/,
    replicas: 3,
    template: { Placement: { MaxReplicas: 1 } },
  },
  { lack: 'drained', remedy: /node update/, prepare: swarm => swarm.changeNode('node1', { Availability: 'drain' }) },
  {
    lack: 'the cluster volume certs is paused',
    remedy: /volume update/,
    since: 23,
    template: CERTS,
    prepare: addCerts({ availability: 'pause' }),
  },
  {
    lack: 'the cluster volume certs allows one task and is used by web on node1',
    remedy: /scale/,
    replicas: 2,
    template: CERTS,
    prepare: addCerts({ sharing: 'none' }),
  },
]

/** The simulator has no registry. */
const MANIFEST = {
  Descriptor: { digest: `sha256:${'a'.repeat(64)}` },
  Platforms: [{ os: 'linux', architecture: 'arm' }],
}

function createProblem({ replicas = 1, template, node, prepare, disturb }: Problem): SimulatedSwarm {
  const swarm = simulatedSwarm({ managers: 1, workers: 0 })
  for (const { id, description } of Object.values(swarm.simulator.world.swarms).flatMap(({ nodes }) =>
    Object.values(nodes),
  )) {
    changeStore(swarm, store => store.updateNode(id, { description: { ...description, ...node } }))
  }
  prepare?.(swarm)
  const spec = serviceSpec('web', { replicas })
  swarm.create({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ...template } })
  swarm.pass(30_000)
  disturb?.(swarm)
  swarm.pass(30_000)
  return swarm
}

function readWeb(swarm: SimulatedSwarm) {
  const clusterVolumes = (swarm.call('GET', '/volumes').value as ApiVolumes).Volumes ?? []
  const cluster = clusterOf({ ...readingOf(swarm), clusterVolumes })
  return { cluster, web: serviceNamed(cluster, 'web') }
}

describe('the proposed command starts a pending task', { concurrency: 4 }, () => {
  for (const problem of PROBLEMS) {
    test(problem.lack, { skip: cli === undefined && 'there is no docker CLI here' }, async context => {
      if (Number.parseInt(cli.version, 10) < (problem.since ?? 0)) return context.skip('this CLI has no such command')
      const swarm = createProblem(problem)
      const { cluster, web } = readWeb(swarm)
      const slot = web.slots.find(({ downReason }) => downReason?.kind === 'pending')
      assert.ok(slot !== undefined && cli !== undefined)
      const found = findPlacementObstacles(web.service, slot.liveTask, cluster)
      assert.deepEqual(
        found.map(({ obstacle }) => obstacle && formatPlacementObstacle(obstacle)),
        [problem.lack],
      )

      const remedy = remediesForPendingSlot(slot, web, cluster).find(({ command }) => problem.remedy.test(command))
      const [, ...words] = (remedy?.command ?? '').split(' ').map(word => word.replaceAll("'", ''))
      const { pathOf } = await servedWorld(context, swarm.simulator)
      const proxy = await startSocketProxy(
        context,
        [pathOf('node1')],
        ({ path }) => !path.includes('/distribution/') || MANIFEST,
      )
      const detached = words[0] === 'service' ? words.toSpliced(2, 0, '--detach') : words
      const { code, err } = await runDocker(cli, join(proxy.directory, 'node1.sock'), detached)
      assert.equal(code, 0, err)

      swarm.pass(120_000)
      const after = readWeb(swarm).web
      const excludesCli = remedy.instruction.includes('not with docker CLI 29') && !looksUpUpdates(cli.path)
      assert.equal(after.running > 0 && after.running === after.desired, !excludesCli, remedy.command)
    })
  }
})
