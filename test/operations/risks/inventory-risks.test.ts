import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import { findRisks } from '../../../source/operations/risks/find-risks.ts'
import { findInventoryRisks, listInventoryNeeds } from '../../../source/operations/risks/inventory-risks.ts'
import { listExpectedMoves, listPlannedMoves } from '../../../source/operations/risks/service-moves.ts'
import { summariseRisks } from '../../../source/operations/risks/summarise-risks.ts'
import { NO_INVENTORY } from '../../../source/swarm/cluster/data/inventory.ts'
import { apiManager, apiNode, apiService, apiTask, nodeIdOf, serviceIdOf } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { bind, readOnly, volume } from '../../helpers/builders/mounts.ts'
import { forceUpdate, onNode } from '../../helpers/builders/operation.ts'
import { withTemplate } from '../../helpers/builders/placement.ts'
import { gap, move, planOf } from '../../helpers/builders/plan.ts'

const DIGEST = `@sha256:${'ab'.repeat(32)}`

/** Each service has one task, on w1 unless `node` is another one. */
const swarmWith = (services, tasks = []) =>
  clusterOf({
    nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' }), apiNode({ name: 'w2' })],
    services: services.map(({ node, ...fields }) => apiService(fields)),
    tasks: [
      ...services.map(({ name, image, node = 'w1' }) => apiTask({ service: name, slot: 1, node, image })),
      ...tasks,
    ],
  })

const registryWith = (status, ...images) => new Map(images.map(image => [image, { status }]))
const listing = tags => ({
  images: tags.map(tag => ({ id: 'sha256:1', tags: [tag], digests: [] })),
  volumes: new Map(),
})
const nodesWith = tagsByNode =>
  new Map(Object.entries(tagsByNode).map(([name, tags]) => [nodeIdOf(name), listing(tags)]))
const drainMoves = cluster => listExpectedMoves([onNode('drain', 'w1')], cluster)
const judge = (moves, cluster, inventory) =>
  findInventoryRisks(moves, cluster, inventory).map(({ weight, kind }) => `${weight} ${kind}`)

describe('the image of a task that leaves its node', () => {
  const app = { name: 'app', image: 'app:1' }
  const cluster = swarmWith([app])
  const registry = registryWith('unpullable', 'app:1')

  for (const [what, status, tagsByNode, expected] of [
    ['the registry has it', 'pullable', { m1: [], w2: [] }, []],
    ['the registry has not answered', 'asked', { m1: [], w2: [] }, []],
    ['the answer of the registry says nothing', 'unknown', { m1: [], w2: [] }, []],
    ['no node was read', 'unpullable', {}, ['warning local-image']],
    ['one node lacks it, and one was not read', 'unpullable', { m1: [] }, ['warning local-image']],
    ['all nodes list it', 'unpullable', { m1: ['app:1'], w2: ['docker.io/library/app:1'] }, []],
    ['one node lists it', 'unpullable', { m1: [], w2: ['app:1'] }, ['warning rejected']],
    ['the nodes list other tags', 'unpullable', { m1: ['app:2'], w2: ['app:latest'] }, ['danger may-stay-down']],
  ]) {
    test(`${what}: ${expected[0] ?? 'no risk'}`, () => {
      const inventory = { registry: registryWith(status, 'app:1'), nodes: nodesWith(tagsByNode) }
      assert.deepEqual(judge(drainMoves(cluster), cluster, inventory), expected)
    })
  }

  const ran = (node, stateAgoMs, fields = {}) =>
    apiTask({
      id: `${node}-${stateAgoMs}`,
      service: 'app',
      slot: 1,
      node,
      image: 'app:1',
      state: 'shutdown',
      stateAgoMs,
      createdAgoMs: stateAgoMs + 3_000,
      ...fields,
    })
  const lacked = (node, stateAgoMs) => ran(node, stateAgoMs, { state: 'rejected', error: 'No such image: app:1' })

  for (const [what, onW2, expected] of [
    ['have just run it', [ran('w2', 9 * MINUTE_MS, { state: 'failed' })], []],
    ['have run it, one too long ago', [ran('w2', 11 * MINUTE_MS)], ['warning local-image']],
    ['have run it, one with another tag', [ran('w2', 5_000, { image: 'app:2' })], ['warning local-image']],
    ['have run it, and one has lacked it since', [ran('w2', 9_000), lacked('w2', 5_000)], ['warning local-image']],
    ['have run it, one after it had lacked it', [lacked('w2', 9_000), ran('w2', 5_000)], []],
  ])
    test(`the other nodes ${what}: ${expected[0] ?? 'no risk'}`, () => {
      const withPast = swarmWith([app], [ran('m1', 5_000), ...onW2])
      assert.deepEqual(judge(drainMoves(withPast), withPast, { ...NO_INVENTORY, registry }), expected)
    })

  test('a run counts after Swarm has deleted its task, but not against the list of its node', () => {
    const { tasksByService } = swarmWith([app], [ran('m1', 5_000), ran('w2', 9_000)])
    const later = { ...cluster, lastTasksByService: tasksByService }
    assert.deepEqual(judge(drainMoves(later), later, { ...NO_INVENTORY, registry }), [])
    assert.deepEqual(judge(drainMoves(later), later, { registry, nodes: nodesWith({ w2: [] }) }), ['warning rejected'])
  })

  for (const [what, image, origin, expected] of [
    ['with the host of a registry', 'registry.example.com/app:1', {}, 'warning needs-login'],
    ['that its node has pulled', 'team/app:1', { digests: [`team/app${DIGEST}`] }, 'warning needs-login'],
    [
      'that containerd has pulled',
      'team/app:1',
      { digests: ['team/app@sha256:1'], isPulled: true },
      'warning needs-login',
    ],
    ['that was built in containerd', 'team/app:1', { digests: ['team/app@sha256:1'] }, 'danger may-stay-down'],
    ['that was built on its node', 'team/app:1', {}, 'danger may-stay-down'],
  ]) {
    test(`a refused image ${what}: ${expected}`, () => {
      const swarm = swarmWith([
        { name: 'app', image },
        { name: 'web', image },
      ])
      const nodes = nodesWith({ m1: [], w1: [image], w2: [] })
      Object.assign(nodes.get(nodeIdOf('w1')).images[0], origin)
      const risks = judge(drainMoves(swarm), swarm, { registry: registryWith('refused', image), nodes })
      assert.deepEqual(risks, expected.includes('login') ? [expected] : [expected, expected])
    })
  }

  test('a node has the image that it runs for any service, but not one that it ran', () => {
    const other = node => ({ name: `on-${node}`, image: 'app:1', node })
    const running = swarmWith([app, other('m1'), other('w2')])
    assert.deepEqual(judge(drainMoves(running), running, { registry, nodes: new Map() }), [])
    assert.deepEqual(listInventoryNeeds(drainMoves(running), running, new Map()).images, [])
    const ended = { service: 'app', slot: 1, image: 'app:1', node: 'w2', state: 'shutdown', desired: 'shutdown' }
    const past = swarmWith([app, other('m1')], [apiTask({ ...ended, id: 'old', createdAgoMs: 9e6 })])
    assert.deepEqual(judge(drainMoves(past), past, { registry, nodes: new Map() }), ['warning local-image'])
  })

  for (const [node, expected] of [
    ['w1', /^app probably stays down/],
    ['w2', /^app probably stays below target/],
  ])
    test(`a drain of w1 leaves ${node === 'w1' ? 'no' : 'a'} task if the second replica is on ${node}`, () => {
      const two = swarmWith([{ ...app, replicas: 2 }], [apiTask({ service: 'app', slot: 2, node, image: 'app:0' })])
      const [risk] = findInventoryRisks(drainMoves(two), two, { registry, nodes: nodesWith({ m1: [], w2: [] }) })
      assert.match(risk.text, expected)
    })

  test('one line names all suspected services', () => {
    const two = swarmWith([app, { name: 'blog', image: 'blog:1' }])
    const inventory = { registry: registryWith('unpullable', 'app:1', 'blog:1'), nodes: new Map() }
    assert.deepEqual(
      findInventoryRisks(drainMoves(two), two, inventory).map(({ text }) => text),
      ["app and blog may not start on other nodes: the manager can't pull their images"],
    )
  })

  test('a plan decides which nodes count, and Swarm tries the others after a rejection', () => {
    const plan = planOf({
      operations: [onNode('drain', 'w1')],
      moves: [move('app.1', 'w1', 'w2')],
      shortages: [gap('app', 0, 1, 5000)],
    })
    const judgePlan = tags => judge(listPlannedMoves(plan, cluster), cluster, { registry, nodes: nodesWith(tags) })
    assert.deepEqual(judgePlan({ m1: [], w2: ['app:1'] }), [])
    assert.deepEqual(judgePlan({ m1: ['app:1'], w2: [] }), ['warning rejected'])
    assert.deepEqual(judgePlan({ w2: [] }), ['warning local-image'])
    assert.deepEqual(judgePlan({ m1: [], w2: [] }), ['danger may-stay-down'])
  })

  test('earlier rejections do not hide the risk, and share its line', () => {
    const rejected = node =>
      apiTask({
        service: 'app',
        id: node,
        slot: 1,
        image: 'app:1',
        node,
        state: 'rejected',
        desired: 'shutdown',
        error: 'No such image: app:1',
        createdAgoMs: 9e6,
      })
    const swarm = swarmWith([app], ['m1', 'w2'].map(rejected))
    const risks = findInventoryRisks(drainMoves(swarm), swarm, { registry, nodes: nodesWith({ m1: [], w2: [] }) })
    const known = findRisks([onNode('drain', 'w1')], swarm)
    const count = list => list.filter(({ kind }) => kind === 'may-stay-down').length
    assert.deepEqual([risks, known, summariseRisks([...risks, ...known])].map(count), [1, 1, 1])
  })

  test('in a large swarm, a sample of the nodes decides, with those that run the image', () => {
    const workers = Array.from({ length: 100 }, (_, index) => apiNode({ name: `w${index + 1}` }))
    const judgeWith = (...hosts) => {
      const swarm = clusterOf({
        nodes: workers,
        services: hosts.map(node => apiService({ name: node, image: 'app:1' })),
        tasks: hosts.map(node => apiTask({ service: node, slot: 1, node, image: 'app:1' })),
      })
      const { nodeIds } = listInventoryNeeds(drainMoves(swarm), swarm, registry)
      assert.ok(nodeIds.length < 25)
      return judge(drainMoves(swarm), swarm, { registry, nodes: new Map(nodeIds.map(id => [id, listing([])])) })
    }
    assert.deepEqual(judgeWith('w1'), ['danger may-stay-down'])
    assert.deepEqual(judgeWith('w1', 'w99'), ['warning rejected'])
  })

  test('a force update may return to its node, and a new image has a check of its own', () => {
    const inventory = { registry, nodes: nodesWith({ m1: [], w2: [] }) }
    assert.deepEqual(judge(listExpectedMoves([forceUpdate('app')], cluster), cluster, inventory), ['warning rejected'])
    const newSettings = new Map([[serviceIdOf('app'), { ...cluster.services[0].service, image: 'app:2' }]])
    const plan = planOf({ newSettings, moves: [move('app.1', 'w1', 'w2')] })
    assert.deepEqual(judge(listPlannedMoves(plan, cluster), cluster, inventory), [])
  })

  test('only an image without a digest needs the registry, and the other nodes only if it cannot be pulled', () => {
    const needs = (swarm, known) => listInventoryNeeds(drainMoves(swarm), swarm, known)
    const own = [nodeIdOf('w1')]
    assert.deepEqual(needs(swarmWith([{ ...app, image: `app:1${DIGEST}` }]), new Map()), { images: [], nodeIds: own })
    assert.deepEqual(needs(cluster, registryWith('pullable', 'app:1')), { images: ['app:1'], nodeIds: own })
    assert.deepEqual(needs(cluster, registry).nodeIds, ['w1', 'm1', 'w2'].map(nodeIdOf))
  })
})

describe('a volume that the image declares', () => {
  const at = (Target, mount = volume('db')) => ({ ...mount, Target })
  const OLD = '/var/lib/postgresql/data'
  const NEW = '/var/lib/postgresql'

  for (const [image, mounts, seen, expected] of [
    ['redis:8', [], null, ['warning image-volume']],
    [`mirror.example.com:5000/library/mongo:7${DIGEST}`, [], null, ['warning image-volume']],
    ['redis:8', [], ['/data'], ['danger tolerated-loss']],
    ['redis:8', [], [], ['warning no-volume']],
    ['valkey/valkey:9', [at('/data')], [], []],
    ['queue:1', [], [], []],
    ['redis:8', [at('/data/backups')], ['/data'], ['danger tolerated-loss']],
    ['linuxserver/mariadb:11', [at('/config')], null, []],
    ['lscr.io/linuxserver/mariadb', [], null, ['warning no-volume']],
    ['queue:1', [], null, []],
    ['queue:1', [], ['/data'], ['danger data-deleted']],
    ['bitnami/redis:8', [], null, []],
    ['redis:8', [at('/data/')], ['/data'], []],
    ['redis:8', [at('/data', { Type: 'tmpfs' })], null, []],
    ['redis:8', [at('/data/redis.conf', bind('/srv/redis.conf'))], null, ['warning image-volume']],
    ['redis:8', [at('/data', readOnly(volume('db')))], ['/data'], []],
    ['postgres:17.4', [at(OLD)], null, []],
    ['postgres:17.4', [at(`${OLD}/pgdata`)], [OLD], []],
    ['postgres:17.4', [at(NEW)], null, ['danger data-deleted']],
    ['postgres:17.4', [at(`${OLD}/backups`)], null, ['warning image-volume']],
    ['postgres:17.4', [at('/pg'), at('/etc/postgresql', readOnly(bind('/srv')))], null, ['warning image-volume']],
    [
      'postgres:17.4',
      [at('/dev/shm', { Type: 'tmpfs' }), at('/a.conf', bind('/a.conf'))],
      null,
      ['danger data-deleted'],
    ],
    [`docker.io/library/mysql:8.4.1${DIGEST}`, [], null, ['danger data-deleted']],
    ['mysql:8.4.1', [], [], ['danger data-deleted']],
    ['mysql:lts', [], null, ['warning image-volume']],
    ['shop/mysql:8', [], null, ['warning image-volume']],
    ['opensearch:2', [], null, ['warning no-volume']],
    ['mysql:8', [at('/var/lib/mysql/data')], null, ['warning image-volume']],
    ['pgvector/pgvector:pg17', [at(NEW)], null, ['warning image-volume']],
    ['timescale/timescaledb:2.23.0-pg18', [at(NEW)], null, []],
    ['postgres:18', [at(NEW)], null, []],
    ['postgres:18', [at(`${NEW}/18`)], [NEW], []],
    ['postgres:18', [at(`${NEW}/18/docker`)], [NEW], []],
    ['postgres:18', [at(`${NEW}/18/data`)], [NEW], ['danger data-deleted']],
    ['postgres:18', [at(`${NEW}/18/data`)], null, ['danger data-deleted']],
    ['postgres:18', [at(`${NEW}/18/docker/pg_wal`)], [NEW], ['danger data-deleted']],
    ['postgres:19', [at(`${NEW}/18/docker`)], [NEW], ['danger data-deleted']],
    ['postgres:18', [at(OLD)], [NEW], ['danger data-deleted']],
    [
      'postgres:18',
      [at(OLD), at('/etc/postgresql/postgresql.conf', bind('/srv/pg.conf'))],
      [NEW],
      ['warning image-volume'],
    ],
    [
      'postgres:18',
      [at(OLD), at('/docker-entrypoint-initdb.d', readOnly(bind('/srv')))],
      [NEW],
      ['danger data-deleted'],
    ],
    ['postgres:18', [at('/etc/postgresql/postgresql.conf', bind('/srv/pg.conf'))], [NEW], ['danger data-deleted']],
    ['postgres:latest', [at(OLD)], null, []],
    ['postgres:latest', [at(OLD)], [NEW], ['danger data-deleted']],
    ['postgres:latest', [at(`${NEW}/18/docker`)], [NEW], []],
    ['shop/postgres:1.4', [at(OLD)], null, []],
    ['shop/postgres:2026.10', [at(`${NEW}/18/docker`)], [NEW], []],
    ['mysql:8', [at('/docker-entrypoint-initdb.d'), at('/etc/mysql')], ['/var/lib/mysql'], ['danger data-deleted']],
    ['shop/db:3', [at(`${NEW}/16/main`)], [NEW], []],
    ['mysql:8', [at('/var/lib/mysql/data')], ['/var/lib/mysql'], ['danger data-deleted']],
    [
      'mariadb:11',
      [at('/var/lib/mysql/data'), at('/etc/mysql/conf.d', readOnly(bind('/srv')))],
      ['/var/lib/mysql'],
      ['warning image-volume'],
    ],
    ['mongo:7', [at('/srv/db'), at('/etc/mongod.conf', bind('/srv/m.conf'))], ['/data/db'], ['warning image-volume']],
    ['rabbitmq:4', [at('/var/lib/rabbitmq/mnesia')], ['/var/lib/rabbitmq'], []],
  ]) {
    const targets = mounts.map(({ Type, Target }) => `${Type} ${Target}`).join() || 'no mount'
    test(`${image} with ${targets}, ${seen === null ? 'not read' : `seen [${seen}]`}: ${expected[0] ?? 'no risk'}`, () => {
      const cluster = swarmWith([{ name: 'db', image, mounts }])
      const node = { images: [], volumes: new Map([[serviceIdOf('db'), seen]]) }
      const inventory = seen === null ? NO_INVENTORY : { ...NO_INVENTORY, nodes: new Map([[nodeIdOf('w1'), node]]) }
      assert.deepEqual(judge(drainMoves(cluster), cluster, inventory), expected)
      assert.deepEqual(judge(listExpectedMoves([forceUpdate('db')], cluster), cluster, inventory), expected)
      assert.deepEqual(judge(listExpectedMoves([onNode('drain', 'w2')], cluster), cluster, inventory), [])
    })
  }

  for (const [image, settings, target, folder, expected] of [
    ['minio/minio', 'server /export', '/export', '/data', null],
    ['minio/minio', 'server --console-address :9001 --quiet /export', '/export', '/data', null],
    ['minio/minio', 'server http://minio{1...4}/disk{1...2}', '/disk1', '/data', null],
    ['minio/minio', 'MINIO_VOLUMES=/mnt/s3/one', '/mnt/s3', '/data', null],
    ['minio/minio', 'server --certs-dir /certs /data', '/certs', '/data', '/data: its image declares'],
    ['minio/minio', 'server /export', '/backups', '/data', '/export: it has no volume there'],
    ['prom/prometheus', '--storage.tsdb.path=/data', '/data', '/prometheus', null],
    ['prom/prometheus', '--config.file=/etc/prom/a.yml', '/etc/prom', '/prometheus', '/prometheus: its image'],
    ['prom/prometheus', '--storage.tsdb.path=db', '/prometheus/db', '/prometheus', null],
    ['redis:7', 'redis-server --dir /store', '/store', '/data', null],
    ['redis:7', 'redis-server /etc/redis/redis.conf', '/etc/redis', '/data', '/data: its image declares'],
    ['mongo:7', 'mongod --dbpath "/srv/db"', '/srv', '/data/db', null],
    ['mongo:7', 'mongod --dbpath /data/db', '/data', '/data/db', '/data/db: its image declares'],
    ['mysql:8', '--datadir=/srv/mysql', '/srv/mysql', '/var/lib/mysql', null],
    ['mysql:8', '--datadir=/var/lib/mysql/data', '/var/lib/mysql/data', '/var/lib/mysql', null],
    ['postgres:18', `PGDATA=${NEW}/18/data`, `${NEW}/18/data`, NEW, null],
    ['postgres:18', `postgres -D ${NEW}/own`, `${NEW}/own`, NEW, null],
    ['cassandra:5', 'JVM_OPTS=-Dcassandra.storagedir=/db', '/db', '/var/lib/cassandra', null],
    ['mongo:7', 'mongos --configdb rs/config:27019', '/srv', '/data/db', null],
    ['postgres:17', 'sh -c pg_dump shop | gzip | aws s3 cp - s3://dumps/shop', '/srv', OLD, null],
    ['postgres:18', 'TZ=UTC', `${NEW}/18/data`, NEW, `${NEW}/18/docker: its image declares`],
    ['shop/timescale:1', 'PGDATA=/pg', '/pg', OLD, null],
    ['postgres:17', 'PGDATA=/pg', '/docker-entrypoint-initdb.d', OLD, '/pg: it has no volume there'],
  ])
    test(`${image} with ${settings} and a mount at ${target} ${expected === null ? 'keeps' : 'loses'} its data`, () => {
      const words = /^[A-Z]/.test(settings) ? { Env: [settings] } : { Args: settings.split(' ') }
      const ContainerSpec = { Image: image, ...words, Mounts: [at(target)] }
      const cluster = clusterOf({
        nodes: [apiNode({ name: 'w1' }), apiNode({ name: 'w2' })],
        services: [withTemplate(apiService({ name: 'db' }), { ContainerSpec })],
        tasks: [apiTask({ service: 'db', slot: 1, node: 'w1', image })],
      })
      const node = { images: [], volumes: new Map([[serviceIdOf('db'), [folder]]]) }
      const inventory = { ...NO_INVENTORY, nodes: new Map([[nodeIdOf('w1'), node]]) }
      const notes = findInventoryRisks(drainMoves(cluster), cluster, inventory).map(one => `${one.weight} ${one.text}`)
      assert.match(notes.join(), expected === null ? /^$/ : new RegExp(`^danger db loses its data at ${expected}`))
    })

  const [PROOF, GUESS] = [['danger data-deleted'], ['warning image-volume']]

  for (const [what, container, expected, LeftOut] of [
    ['PGDATA in a mount', { Env: ['PGDATA=/db/17'] }, []],
    ['PGDATA beside a mount', { Env: [`PGDATA=${OLD}/pgdata`] }, PROOF],
    ['a secret', { Env: ['POSTGRES_PASSWORD_FILE=/run/secrets/pg'], Secrets: [{ File: { Name: 'pg' } }] }, PROOF],
    ['a config in its options', { Args: ['-c', 'config_file=/own'], Configs: [{ File: { Name: '/own' } }] }, GUESS],
    ['an option that names the mount', { Image: 'mongo:7', Args: ['--config', '/db/options'] }, GUESS],
    ['its folder as an option', { Args: ['-D', '/db'] }, GUESS],
    ['a script', { Command: ['/start.sh'] }, GUESS],
    ['the variables of a recording', {}, GUESS, { 'ContainerSpec.Env': 1 }],
  ])
    test(`without a look at its node, a database with ${what}: ${expected[0] ?? 'no risk'}`, () => {
      const ContainerSpec = { Image: 'postgres:17', Mounts: [at('/db')], ...container }
      const cluster = clusterOf({
        nodes: [apiNode({ name: 'w1' }), apiNode({ name: 'w2' })],
        services: [withTemplate(apiService({ name: 'db' }), { ContainerSpec, LeftOut })],
        tasks: [apiTask({ service: 'db', slot: 1, node: 'w1', image: ContainerSpec.Image })],
      })
      assert.deepEqual(judge(drainMoves(cluster), cluster, NO_INVENTORY), expected)
    })
})
