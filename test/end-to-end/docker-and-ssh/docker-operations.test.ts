import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { delimiter, dirname } from 'node:path'
import { describe, test } from 'node:test'
import { promisify } from 'node:util'
import { listCreateWords } from '../../../source/operations/create-service.ts'
import { parseCreateArguments } from '../../../source/operations/new-service/parse-arguments.ts'
import { formatDockerCommand, type Operation } from '../../../source/operations/operation.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiService } from '../../../source/swarm/api/service.ts'
import { buildCluster } from '../../../source/swarm/cluster/build-cluster.ts'
import { readSnapshot } from '../../../source/swarm/snapshot/snapshot.ts'
import { dockerClis, runDocker } from '../../helpers/docker-cli/docker-clis.ts'
import { carryOut } from '../../helpers/operations/carry-out.ts'
import { WAIT_LIMIT_MS } from '../../helpers/process/wait-for.ts'
import { servedWorld } from '../../helpers/servers/served-world.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

/** The command that a question shows does what the operation does: it is run by a shell on a twin of the swarm. */

const clis = dockerClis()
const skip = clis.length === 0 && process.env.SWARMTOP_LAB !== 'required' && 'there is no docker CLI here'

/** A swarm with a service of a stack that was changed once; any two of them are alike. */
function changedSwarm(epochMs = Date.now()): SimulatedSwarm {
  const swarm = simulatedSwarm({ epochMs })
  const labels = { 'com.docker.stack.namespace': 'shop', owner: 'team a' }
  swarm.create({ ...serviceSpec('api', { image: 'api:1', replicas: 2 }), Labels: labels })
  swarm.changeNode('node5', { Labels: { old: 'x' } })
  swarm.pass(30_000)
  swarm.changeService('api', spec => ({ ...spec, Mode: { Replicated: { Replicas: 3 } } }))
  swarm.pass(30_000)
  return swarm
}

const serviceOf = (swarm: SimulatedSwarm) => ({ serviceId: swarm.services()[0]?.ID ?? '', name: 'api' })
const nodeOf = (swarm: SimulatedSwarm, name: string) => ({
  nodeId: swarm.nodes().find(({ Description }) => Description?.Hostname === name)?.ID ?? '',
  name,
})

const OPERATIONS: readonly ((swarm: SimulatedSwarm) => Operation)[] = [
  swarm => ({ kind: 'drain', ...nodeOf(swarm, 'node5') }),
  swarm => ({ kind: 'promote', ...nodeOf(swarm, 'node5') }),
  swarm => ({ kind: 'demote', ...nodeOf(swarm, 'node3') }),
  swarm => ({ kind: 'label-node', ...nodeOf(swarm, 'node5'), set: { zone: 'a', note: `it's two` }, unset: ['old'] }),
  swarm => ({ kind: 'remove-node', ...nodeOf(swarm, 'node5'), isForced: true }),
  swarm => ({ kind: 'force-update', ...serviceOf(swarm) }),
  swarm => ({ kind: 'scale', ...serviceOf(swarm), replicas: 5 }),
  swarm => ({ kind: 'change-image', ...serviceOf(swarm), image: 'registry:5000/api:2' }),
  swarm => ({ kind: 'roll-back', ...serviceOf(swarm) }),
  swarm => ({ kind: 'resume-update', ...serviceOf(swarm) }),
  swarm => ({ kind: 'label-service', ...serviceOf(swarm), set: { tier: 'web' }, unset: ['owner'] }),
  swarm => ({ kind: 'remove-service', ...serviceOf(swarm) }),
  () => ({ kind: 'remove-stack', stack: 'shop', name: 'shop' }),
  () => ({ kind: 'set-history-limit', limit: 2, name: 'the swarm' }),
]

/** The docker CLI watches a service for five seconds after a change. */
describe('the command of an operation', { concurrency: 6 }, () => {
  for (const cli of clis) {
    for (const make of OPERATIONS) {
      const { kind } = make(changedSwarm())
      test(`docker ${cli.version} does the same: ${kind}`, { skip }, async context => {
        // The root CA, and with it the join tokens, depend on the start time.
        const epochMs = Date.now()
        const ours = changedSwarm(epochMs)
        const theirs = changedSwarm(epochMs)
        assert.deepEqual(specsOf(ours), specsOf(theirs))
        const operation = make(ours)
        const command = formatDockerCommand(operation, clusterOf(theirs))
        const { pathOf } = await servedWorld(context, theirs.simulator, 20)
        const PATH = [dirname(cli.path), process.env.PATH].join(delimiter)
        const env = { PATH, HOME: '/nonexistent', DOCKER_HOST: `unix://${pathOf('node1')}` }
        await promisify(execFile)('sh', ['-c', command], { env, timeout: WAIT_LIMIT_MS })

        const before = specsOf(ours)
        assert.equal(carryOut(ours, operation).outcome.kind, 'accepted')
        assert.deepEqual(specsOf(ours), specsOf(theirs), command)
        if (kind !== 'resume-update') assert.notDeepEqual(specsOf(ours), before)
      })
    }
  }
})

const ALL_OPTIONS = `--replicas 2 -p 8080:80 -p published=53,target=53,protocol=udp,mode=host -l a=b --container-label c
  -e A=1 --hostname h -u 1 -w /w --stop-grace-period 3s --constraint node.role==worker --replicas-max-per-node 1
  --limit-cpu 0.5 --limit-memory 64M --reserve-cpu 0.1 --reserve-memory 8M --restart-condition on-failure
  --restart-delay 2s --restart-max-attempts 3 --update-delay 1m30s --update-monitor 1s --update-parallelism 2
  --update-order start-first --update-failure-action rollback --health-cmd true --health-interval 5s
  --health-timeout 1s --health-start-period 9s --health-retries 2`.replace(/\s+/g, ' ')

for (const cli of clis) {
  test(`docker ${cli.version} creates the same service from the same arguments`, { skip }, async context => {
    const [ours, theirs] = [changedSwarm(), changedSwarm()]
    const { pathOf } = await servedWorld(context, theirs.simulator, 20)
    for (const typed of [
      `--name all ${ALL_OPTIONS} alpine ping x`,
      '--name few --mode global --update-delay 1s nginx:1',
    ]) {
      const parsed = parseCreateArguments(typed)
      assert.ok(parsed.kind === 'valid')
      const words = listCreateWords(parsed.operation).slice(1).toSpliced(2, 0, '--detach', '--no-resolve-image')
      assert.equal((await runDocker(cli, pathOf('node1'), words)).err, '')
      assert.equal(carryOut(ours, parsed.operation).outcome.kind, 'accepted')
      const [our, their] = [ours, theirs].map(swarm => {
        const { value } = swarm.call('GET', `/services/${parsed.operation.name}?insertDefaults=true`)
        return withoutEmptyFields((value as ApiService).Spec)
      })
      assert.deepEqual(our, their)
    }
  })
}

/** The docker CLI sends empty objects, which mean the same as none. */
const withoutEmptyFields = (spec: unknown): unknown =>
  JSON.parse(JSON.stringify(spec), (name, value) =>
    JSON.stringify(value) === '{}' && name !== 'Global' ? undefined : value,
  )

/** All that a person can change. */
function specsOf(swarm: SimulatedSwarm): unknown {
  const { Spec, JoinTokens } = swarm.call('GET', '/swarm').value as {
    readonly Spec: object
    readonly JoinTokens: object
  }
  return {
    swarm: { Spec, JoinTokens },
    nodes: swarm.nodes().map(({ ID, Spec }) => ({ ID, Spec })),
    services: swarm.services().map(({ ID, Spec, PreviousSpec }) => ({ ID, Spec, PreviousSpec })),
  }
}

function clusterOf(swarm: SimulatedSwarm) {
  const read = (path: string) => swarm.call('GET', path).value
  return buildCluster(
    readSnapshot({
      info: read('/info'),
      version: read('/version'),
      nodes: read('/nodes'),
      services: read('/services?status=true'),
      tasks: read('/tasks'),
    } as ApiReading),
  )
}
