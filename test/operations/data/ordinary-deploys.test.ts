/* A false "harmful" stops a pipeline. These deploys are not harmful, whether or not the nodes are read. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { judgePlan } from '../../../source/operations/commands/command-plan.ts'
import { addInventoryProblems } from '../../../source/operations/commands/inventory-problems.ts'
import { judgeCluster } from '../../../source/operations/remedies/judge-cluster.ts'
import { readDeployedServices } from '../../../source/planning/sandbox/read-deploys.ts'
import { NO_INVENTORY } from '../../../source/swarm/cluster/data/inventory.ts'
import { planRequests, printPlan, withContainer, withTaskSettings } from '../../helpers/operations/command-plans.ts'
import { serviceIdIn } from '../../helpers/planning-builders.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { readCluster } from '../risks/play-confirmation.ts'

const [PARENT, DATA, MYSQL] = ['/var/lib/postgresql', '/var/lib/postgresql/data', '/var/lib/mysql']
const volume = (Source, Target, more = {}) => ({ Type: 'volume', Source, Target, ...more })
const on = (Image, ...Mounts) => ({ Image, Mounts })
const patch = (from, to, folder, more = {}) => [
  `${from} to ${to}`,
  { ...on(from, volume('data', folder)), ...more },
  { Image: to },
]
const POSTGRES = on('postgres:16.3', volume('data', DATA))
const DUMP = ['sh', '-c', 'while true; do pg_dump -h db shop | gzip | aws s3 cp - s3://dumps/shop; sleep 1d; done']
const PATCH = { Image: 'postgres:16.4' }

/** The data folders at which the container of `app` has a volume. */
function readNodes(swarm) {
  const [task] = swarm.tasks()
  if (task === undefined) return NO_INVENTORY
  const { Mounts } = swarm.call(
    'GET',
    `/containers/${task.Status.ContainerStatus.ContainerID}/json`,
    null,
    'node2',
  ).value
  const volumes = new Map([[serviceIdIn(swarm, 'app'), Mounts.map(({ Destination }) => Destination)]])
  return { ...NO_INVENTORY, nodes: new Map([[task.NodeID, { images: [], volumes }]]) }
}

for (const [what, before, after] of [
  patch('postgres:16.3', 'postgres:16.4', DATA),
  patch('postgres:18.0', 'postgres:18.1', PARENT),
  patch('mysql:8.4.1', 'mysql:8.4.2', MYSQL),
  patch('mariadb:11.4.2', 'mariadb:11.4.3', MYSQL),
  patch('mongo:7.0.11', 'mongo:7.0.12', '/data/db'),
  patch('rabbitmq:4.0.1', 'rabbitmq:4.0.2', '/var/lib/rabbitmq', { Hostname: 'mq' }),
  patch('elasticsearch:8.17.0', 'elasticsearch:8.17.1', '/usr/share/elasticsearch/data'),
  ['a first deploy', null, POSTGRES],
  ['a first deploy without a volume', null, on('mysql:8.4.1')],
  ['a new major version on a new volume', POSTGRES, on('postgres:17.1', volume('data-17', DATA))],
  ['PostgreSQL 18 on a new volume', POSTGRES, on('postgres:18.1', volume('data-18', PARENT))],
  ['a backup sidecar without the volume', { ...on('postgres:16.3'), Args: DUMP }, PATCH],
  ['a backup script without the volume', { ...on('postgres:16.3'), Command: ['/backup.sh'] }, PATCH],
  ['a backup sidecar with the volume', { ...POSTGRES, Args: DUMP }, PATCH],
  ['a backup script with the volume', { ...POSTGRES, Command: ['/backup.sh'] }, PATCH],
  ['a backup script that drops the volume', { ...POSTGRES, Command: ['/backup.sh'] }, { Mounts: [] }],
  [
    'a base backup that gets another major version',
    { ...on('postgres:16.3', volume('backups', '/backups')), Args: ['pg_basebackup', '-D', '/backups/base'] },
    { Image: 'postgres:17.1' },
  ],
  ['an archive command', POSTGRES, { Args: ['-c', 'archive_command=install -D /dev/stdin /wal/%f < %p'] }],
  [
    'a config server of MongoDB',
    { ...on('mongo:7.0.11', volume('data', '/data/configdb')), Args: ['mongod', '--configsvr'] },
    { Image: 'mongo:7.0.12' },
  ],
  ['MySQL 8.4 on a new volume', on('mysql:8.0', volume('old', MYSQL)), on('mysql:8.4', volume('new', MYSQL))],
  [
    'a look at the data',
    POSTGRES,
    { ...on('postgres:16.3', volume('data', DATA, { ReadOnly: true })), Args: ['sleep', 'infinity'] },
  ],
  ['a new volume for logs', POSTGRES, { Mounts: [...POSTGRES.Mounts, volume('logs', '/var/log/postgresql')] }],
  ['a new volume for backups', POSTGRES, { Mounts: [volume('backups', `${DATA}/backups`), ...POSTGRES.Mounts] }],
  [
    'another volume for backups',
    { ...POSTGRES, Mounts: [...POSTGRES.Mounts, volume('old', '/backups')] },
    { Mounts: [...POSTGRES.Mounts, volume('new', '/backups')] },
  ],
  ['a move from Bitnami with its mount', on('bitnami/postgresql:16', volume('data', '/bitnami/postgresql')), POSTGRES],
  patch('reg.example/shop/postgres:14ab3f2', 'reg.example/shop/postgres:27c90de', DATA),
  ['Redis as a cache', on('redis:7.4.0'), { Image: 'redis:7.4.1' }],
  ['Redis as a cache that drops its volume', on('redis:7.4.0', volume('cache', '/data')), { Mounts: [] }],
  ['Valkey on a new volume', on('valkey/valkey:8', volume('old', '/data')), { Mounts: [volume('new', '/data')] }],
])
  test(what, () => {
    const swarm = simulatedSwarm({ managers: 1, workers: 1 })
    const spec = serviceSpec('app', { constraints: ['node.role==worker'] })
    if (before !== null) swarm.create(withContainer(before)(spec))
    swarm.pass(120_000)
    const planned = planRequests(swarm, ({ call, changeService }) =>
      before === null
        ? call('POST', '/services/create', withContainer(after)(spec))
        : changeService('app', withContainer(after)),
    )
    for (const inventory of [NO_INVENTORY, readNodes(swarm)]) {
      const plan = addInventoryProblems(planned, readCluster(swarm), inventory)
      assert.equal(judgePlan(plan), 'changes', printPlan(plan))
    }
  })

const onShare = (Source, device) =>
  on('postgres:16.3', volume(Source, DATA, { VolumeOptions: { DriverConfig: { Options: { o: 'addr=nas', device } } } }))
const OWN = '{{.Service.Name}}'
const ELASTIC = on('elasticsearch:8.17.0', volume(OWN, '/usr/share/elasticsearch/data'))
const OWN_MYSQL = on('mysql:8.4.1', volume(OWN, MYSQL))

/* Each row lists services: name, container, network, alias and replicas. The last one is deployed beside the others. */
for (const [what, ...services] of [
  [
    'two databases in different folders of one share',
    ['north_db', onShare('north_db', ':/data/north'), 'north', 'db'],
    ['south_db', onShare('south_db', ':/data/south'), 'south', 'db'],
  ],
  [
    'two stacks with db on their own networks',
    ['prod_db', OWN_MYSQL, 'prod', 'db'],
    ['staging_db', OWN_MYSQL, 'staging', 'db'],
  ],
  ['three Elasticsearch services with one alias', ...[1, 2, 3].map(n => [`logs_es${n}`, ELASTIC, 'public', 'es'])],
  [
    'two stacks with web on one network',
    ['prod_web', on('nginx:1.27'), 'public', 'web'],
    ['staging_web', on('nginx:1.27'), 'public', 'web'],
  ],
  [
    'a stopped database with the same name',
    ['prod_db', OWN_MYSQL, 'public', 'db', 0],
    ['staging_db', OWN_MYSQL, 'public', 'db'],
  ],
])
  test(`${what}: no warning and no tip`, () => {
    const swarm = simulatedSwarm({ managers: 1, workers: 0 })
    for (const Name of new Set(services.map(([, , network]) => network)))
      swarm.call('POST', '/networks/create', { Name, Driver: 'overlay' })
    const specs = services.map(([name, container, Target, alias, replicas = 1]) => ({
      ...withTaskSettings({ Networks: [{ Target, Aliases: [alias] }] })(
        withContainer(container)(serviceSpec(name, { replicas })),
      ),
      Labels: { 'com.docker.stack.namespace': name.split('_')[0] },
    }))
    for (const spec of specs.slice(0, -1)) swarm.create(spec)
    swarm.pass(120_000)
    assertNoWarning(planRequests(swarm, ({ call }) => call('POST', '/services/create', specs.at(-1))))
    swarm.create(specs.at(-1))
    swarm.pass(120_000)
    const tips = judgeCluster(readCluster(swarm)).advice.filter(({ text }) => text.includes('databases'))
    assert.deepEqual(tips, [])
  })

function assertNoWarning(plan) {
  assert.equal(judgePlan(plan), 'changes')
  assert.doesNotMatch(printPlan(plan), /^[!✗]/m)
}

const planService = (spec, end) =>
  planRequests(simulatedSwarm({ managers: 1, workers: 0 }), ({ call }) => call('POST', '/services/create', spec), end)

test('a port that is meant for every address: the docker CLI has no warning for 0.0.0.0', () => {
  const spec = { ...serviceSpec('shop_web'), EndpointSpec: { Ports: [{ PublishedPort: 80, TargetPort: 80 }] } }
  assertNoWarning(planService(spec, { output: 'Creating service shop_web\n' }))
})

test('variables of a volume that have a value or a default, and those of an unused volume', async t => {
  const file = join(temporaryFolder(t), 'stack.yml')
  writeFileSync(
    file,
    `services: { web: { volumes: ["files:/files"] } }
volumes:
  files: { driver_opts: { o: "addr=\${NAS:-nas},password=a$$b", device: ":/$CUSTOMER/files" } }
  unused: { driver_opts: { device: ":/\${OTHER}" } }`,
  )
  const stackServices = await readDeployedServices(['stack', 'deploy', '-c', file, 'shop'], { CUSTOMER: 'north' })
  assert.equal(stackServices.length, 1)
  assertNoWarning(planService(serviceSpec('shop_web'), { stackServices }))
})
