/* The harms to the data of well-known stores. Each case asks the confirmation and the plan of a command, which must agree. */
import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { judgePlan, toPlanJson } from '../../../source/operations/commands/command-plan.ts'
import { addInventoryProblems } from '../../../source/operations/commands/inventory-problems.ts'
import { colourOf } from '../../../source/operations/consequences/consequence.ts'
import { createEditOperation } from '../../../source/operations/edit-service.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { judgeCluster } from '../../../source/operations/remedies/judge-cluster.ts'
import { NO_INVENTORY } from '../../../source/swarm/cluster/data/inventory.ts'
import { carryOut } from '../../helpers/operations/carry-out.ts'
import { planRequests, printPlan, withContainer, withTaskSettings } from '../../helpers/operations/command-plans.ts'
import { changeImage, forceUpdate, onNode, scale, serviceIdIn } from '../../helpers/planning-builders.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { setImageBehaviour } from '../../helpers/simulator/ending-services.ts'
import { askWithPlan, readCluster } from '../risks/play-confirmation.ts'

const [PARENT, DATA, RABBIT] = ['/var/lib/postgresql', '/var/lib/postgresql/data', '/var/lib/rabbitmq']
const at = (Target, more = {}) => ({ Mounts: [{ Type: 'volume', Source: 'data', Target, ...more }] })
const NFS = { VolumeOptions: { DriverConfig: { Options: { type: 'nfs', o: 'addr=nas', device: ':/data' } } } }
const ACCEPTED = { 'swarmtop.accept-data-loss': 'true' }
const HINT = 'label the service swarmtop.accept-data-loss=true'

const specOf = (name, container, options) => withContainer(container)(serviceSpec(name, options))

function swarmWith(container, { workers = 0, Labels = {}, ...options } = {}) {
  const swarm = simulatedSwarm({ managers: 1, workers })
  swarm.create({ ...specOf('db', container, options), Labels })
  swarm.pass(120_000)
  return swarm
}

const KINDS = /^(?:data-(?:deleted|misplaced|unreadable)|shared-writes|tolerated-loss)$/
const listNotes = risks => risks.filter(({ kind }) => KINDS.test(kind)).map(risk => `${colourOf(risk)} ${risk.text}`)
const ask = (swarm, action) => listNotes(askWithPlan(swarm, action).risks).join('\n')

function assertPlan(plan, expected) {
  const problems = plan.objects.flatMap(({ name, problems }) =>
    problems.map(({ risk, text }) => ({ kind: risk?.kind, weight: 'danger', text: `${name} ${text}` })),
  )
  assert.equal(listNotes(problems).join('\n'), expected)
  assert.equal(judgePlan(plan) === 'harmful', expected.startsWith('red'), printPlan(plan))
  assert.equal(printPlan(plan).includes(HINT), expected.startsWith('red'))
}

/** `change` gets the spec of `db`. */
function assertChange(swarm, change, expected) {
  const { ID, Spec } = swarm.services().find(service => service.Spec.Name === 'db')
  const edit = createEditOperation(
    { serviceId: ID, name: 'db' },
    Spec,
    { spec: change(Spec), flags: [] },
    { image: '' },
  )
  assert.equal(ask(swarm, edit), expected)
  assertPlan(
    planRequests(swarm, ({ changeService }) => changeService('db', change)),
    expected,
  )
}

function assertImage(swarm, image, expected) {
  assert.equal(ask(swarm, changeImage(swarm, 'db', image)), expected)
  assertPlan(
    planRequests(swarm, ({ changeService }) => changeService('db', withContainer({ Image: image }))),
    expected,
  )
}

const unreadable = (from, to) =>
  `red db can't read its data in data: the files are from version ${from}. Migrate them to ${to} first`

describe('another version of a database', () => {
  for (const [Image, container, next, expected] of [
    ['postgres:16', at(DATA), 'postgres:17', unreadable(16, 17)],
    ['postgres:16.4-alpine', at(DATA, NFS), 'postgres:15.8-bookworm', unreadable(16, 15)],
    ['postgres:9.6', at(DATA), 'postgres:10', unreadable(9.6, 10)],
    ['postgres:17', at(DATA), 'postgres:18beta1', unreadable(17, 18)],
    ['postgres:18', at(PARENT), 'postgres:19', unreadable(18, 19)],
    ['postgres:16', { ...at('/pg'), Env: ['PGDATA=/pg/db'] }, 'postgis/postgis:17-3.5', unreadable(16, 17)],
    ['pgvector/pgvector:pg16', at(DATA), 'pgvector/pgvector:0.8.0-pg17', unreadable(16, 17)],
    ['timescale/timescaledb:2.17.2-pg16', at(DATA), 'timescale/timescaledb:2.17.2-pg17', unreadable(16, 17)],
    ['timescale/timescaledb:2.17.2-pg16', at(DATA), 'timescale/timescaledb:2.18.0-pg16-oss', ''],
    ['postgres:16', at(DATA), 'pgvector/pgvector:pg16', ''],
    ['postgis/postgis:16-3.4', at(DATA), 'postgis/postgis:16-3.5', ''],
    ['postgres:16.3', at(DATA), 'postgres:16.4-alpine', ''],
    ['postgres:16', at(DATA), 'postgres:alpine3.20', ''],
    ['postgres:latest', at(DATA), 'postgres:17', ''],
    ['shop/postgres:2026.10', at(PARENT), 'shop/postgres:2126.11', ''],
    ['postgres:16', at('/backups'), 'postgres:17', ''],
    ['postgres:16', at(DATA, { ReadOnly: true }), 'postgres:17', ''],
    ['postgres:16', { ...at(DATA), Args: ['pg_dump', 'shop'] }, 'postgres:17', ''],
    ['mariadb:10', at('/var/lib/mysql'), 'mariadb:11', ''],
  ])
    test(`${Image} to ${next}, with ${JSON.stringify(container)}`, () =>
      assertImage(swarmWith({ Image, ...container }), next, expected))

  const POSTGRES = { Image: 'postgres:16', ...at(DATA) }

  test('is quiet on a new volume', () =>
    assertChange(swarmWith(POSTGRES), withContainer({ Image: 'postgres:17', ...at(DATA, { Source: 'new' }) }), ''))

  test('is quiet if the old volume stays at another path for the migration', () => {
    const Mounts = [...at(DATA, { Source: 'new' }).Mounts, ...at('/old').Mounts]
    assertChange(swarmWith(POSTGRES), withContainer({ Image: 'postgres:17', Mounts }), '')
  })

  test('is quiet for a database that has never run', () => {
    for (const options of [{ constraints: ['node.labels.db==yes'] }, { replicas: 0 }])
      assertImage(swarmWith(POSTGRES, options), 'postgres:17', '')
  })

  const crash = (swarm, image) => setImageBehaviour(swarm, image, { exit: { chance: 1, afterMs: [500, 900], code: 1 } })

  for (const [when, ms] of [
    ['while the history has its old task', 15_000],
    ['after the loop has filled the history', 600_000],
  ])
    test(`after a failed upgrade, only a third major version is a new harm, ${when}`, () => {
      const swarm = swarmWith(POSTGRES)
      crash(swarm, 'postgres:17')
      swarm.changeService('db', withContainer({ Image: 'postgres:17' }))
      swarm.pass(ms)
      assert.equal(ask(swarm, { kind: 'roll-back', name: 'db', serviceId: serviceIdIn(swarm, 'db') }), '')
      assertImage(swarm, 'postgres:16.9', '')
      assertImage(swarm, 'postgres:17.2', '')
      assertImage(swarm, 'postgres:15', unreadable(16, 15))
    })

  test('warns after a tag without a version has failed', () => {
    const swarm = swarmWith(POSTGRES)
    crash(swarm, 'postgres:latest')
    swarm.changeService('db', withContainer({ Image: 'postgres:latest' }))
    swarm.pass(60_000)
    assertImage(swarm, 'postgres:17', unreadable(16, 17))
    assertImage(swarm, 'postgres:16', '')
  })

  test('is quiet if a second deploy has overwritten the version that worked', () => {
    const swarm = swarmWith(POSTGRES)
    for (const Image of ['postgres:17', 'postgres:17.2']) {
      crash(swarm, Image)
      swarm.changeService('db', withContainer({ Image }))
      swarm.pass(300_000)
    }
    assertImage(swarm, 'postgres:16', '')
  })

  test('is quiet for the return from version 18 and its mount', () => {
    const swarm = swarmWith(POSTGRES)
    crash(swarm, 'postgres:18')
    swarm.changeService('db', withContainer({ Image: 'postgres:18', ...at(PARENT) }))
    swarm.pass(300_000)
    assertChange(swarm, withContainer(POSTGRES), '')
  })

  test('warns of the return once the new version has worked', () => {
    const swarm = swarmWith(POSTGRES)
    swarm.changeService('db', withContainer({ Image: 'postgres:17' }))
    swarm.pass(120_000)
    assertImage(swarm, 'postgres:16', unreadable(17, 16))
  })

  test('warns of a stopped database, and not of the return before its start', () => {
    const swarm = swarmWith(POSTGRES)
    carryOut(swarm, scale(swarm, 'db', 0))
    swarm.pass(60_000)
    assertImage(swarm, 'postgres:17', unreadable(16, 17))
    swarm.changeService('db', withContainer({ Image: 'postgres:17' }))
    assertImage(swarm, 'postgres:16', '')
  })

  test('is a warning with the label, before or after the change', () => {
    const expected = `${unreadable(16, 17).replace('red', 'yellow')} (accepted by swarmtop.accept-data-loss)`
    const upgrade = Labels => spec => ({ ...withContainer({ Image: 'postgres:17' })(spec), Labels })
    assertChange(swarmWith(POSTGRES), upgrade(ACCEPTED), expected)
    assertChange(swarmWith(POSTGRES, { Labels: ACCEPTED }), upgrade({}), expected)
    assertChange(swarmWith(POSTGRES), upgrade({ 'swarmtop.accept-data-loss': 'false' }), unreadable(16, 17))
  })

  test('is not accepted by the label of what-if', () =>
    assertImage(swarmWith(POSTGRES, { Labels: { 'swarmtop.accept-risk': 'true' } }), 'postgres:17', unreadable(16, 17)))
})

describe('RabbitMQ', () => {
  const BROKER = { Image: 'rabbitmq:4-management', ...at(RABBIT) }
  const force = withTaskSettings({ ForceUpdate: 1 })
  const EMPTY = 'red db will start empty: its data folder is named after the container'
  const hostnameIn = swarm => swarm.tasks('db')[0].Status.ContainerStatus.ContainerID.slice(0, 12)
  const emptyIn = swarm => `${EMPTY}. Keep that name with the hostname ${hostnameIn(swarm)}, also in the stack file`
  const moved = (to, from) =>
    `red db starts without its data: it reads ${RABBIT}/mnesia/${to}, but the data in data is then at ${RABBIT}/mnesia/${from}`

  for (const [what, container, isLost] of [
    ['no hostname', {}, true],
    ['a network share', at(RABBIT, NFS), true],
    ['a mount below its folder', at(`${RABBIT}/mnesia`), true],
    ['a node name without a host', { Env: ['RABBITMQ_NODENAME=shop'] }, true],
    ['a hostname', { Hostname: 'mq' }, false],
    ['the hostname of its slot', { Hostname: 'mq-{{.Task.Slot}}' }, false],
    ['a node name', { Env: ['RABBITMQ_NODENAME=rabbit@localhost'] }, false],
    ['a node name without the prefix', { Env: ['NODENAME=rabbit@localhost'] }, false],
    ['a fixed folder', { Env: [`RABBITMQ_MNESIA_DIR=${RABBIT}/db`] }, false],
    ['a file of variables', { Env: ['RABBITMQ_CONF_ENV_FILE=/env'] }, false],
    ['a script', { Command: ['/join-cluster.sh'] }, false],
    ['no volume, which has its own rule', { Mounts: [] }, false],
  ])
    test(`with ${what}, a new task ${isLost ? 'starts empty' : 'gets no note'}`, () => {
      const swarm = swarmWith({ ...BROKER, ...container })
      const expected = isLost ? emptyIn(swarm) : ''
      assertChange(swarm, force, expected)
      assert.equal(listNotes(createQuestion(forceUpdate(swarm, 'db'), readCluster(swarm)).risks).join(), expected)
    })

  test('gets no advice if no hostname keeps the data', () => {
    assertChange(swarmWith({ ...BROKER, Hostname: '{{.Task.Name}}' }), force, EMPTY)
    assertChange(swarmWith(BROKER, { replicas: 2 }), force, EMPTY)
  })

  test('keeps its data with the advised hostname, and with no other', () => {
    const swarm = swarmWith(BROKER)
    assertChange(swarm, withContainer({ Hostname: hostnameIn(swarm) }), '')
    assertChange(swarm, withContainer({ Hostname: 'mq' }), moved('rabbit@mq', `rabbit@${hostnameIn(swarm)}`))
  })

  test('loses its data with its hostname, unless a node name keeps the folder', () => {
    const swarm = swarmWith({ ...BROKER, Hostname: 'mq' })
    assertChange(swarm, withContainer({ Hostname: '' }), moved('rabbit@<container ID>', 'rabbit@mq'))
    assertChange(swarm, withContainer({ Hostname: '', Env: ['RABBITMQ_NODENAME=rabbit@mq'] }), '')
    assertChange(swarmWith({ ...BROKER, Hostname: '{{.Service.Name}}' }), withContainer({ Hostname: 'db' }), '')
  })

  test('loses its data in a drain and a stop, and has none to lose afterwards', () => {
    const swarm = swarmWith(BROKER)
    assert.equal(ask(swarm, onNode(swarm, 'drain', 'node1')), emptyIn(swarm))
    assert.equal(ask(swarm, scale(swarm, 'db', 0)), emptyIn(swarm))
    carryOut(swarm, scale(swarm, 'db', 0))
    swarm.pass(60_000)
    assertChange(swarm, withContainer({ Hostname: 'mq' }), '')
  })

  test('gets no note if its task stays, or if the service is removed', () => {
    const swarm = swarmWith(BROKER)
    assertChange(swarm, spec => ({ ...spec, Labels: { team: 'shop' } }), '')
    assertPlan(
      planRequests(swarm, ({ call }) => call('DELETE', '/services/db')),
      '',
    )
  })

  test('is a warning if the change adds the label', () => {
    const swarm = swarmWith(BROKER)
    const expected = `${emptyIn(swarm).replace('red', 'yellow')} (accepted by swarmtop.accept-data-loss)`
    assertChange(swarm, spec => ({ ...force(spec), Labels: ACCEPTED }), expected)
  })
})

describe('the arguments of Prometheus', () => {
  const CONFIG = '--config.file=/etc/prometheus/prometheus.yml'
  const moved = (to, from) =>
    `red db starts without its data: it reads ${to}, but the data in data is then at ${from}. Use --storage.tsdb.path=${from}`
  for (const [before, after, expected] of [
    [{}, { Args: [CONFIG] }, moved('/prometheus/data', '/prometheus')],
    [{}, { Command: ['/bin/prometheus', CONFIG] }, moved('/prometheus/data', '/prometheus')],
    [{}, { Args: [CONFIG], Dir: '/etc/prometheus' }, moved('/etc/prometheus/data', '/prometheus')],
    [{ Args: [CONFIG] }, { Args: [] }, moved('/prometheus', '/prometheus/data')],
    [{}, { Args: [CONFIG, '--storage.tsdb.path=/prometheus'] }, ''],
    [{}, { Args: [CONFIG, '--storage.tsdb.path', '.'] }, ''],
    [{}, { Args: [CONFIG], ...at('/prometheus/data') }, ''],
    [{ Args: [CONFIG] }, { Args: [CONFIG, '--web.enable-lifecycle'] }, ''],
    [{ Args: [CONFIG] }, { Args: [CONFIG, '--storage.tsdb.path=/prometheus/data'] }, ''],
    [{}, { Command: ['/start.sh'] }, ''],
    [{}, { Command: ['sh', '-c', 'prometheus --storage.tsdb.path=$DATA'] }, ''],
    [{}, { Args: [CONFIG, '--agent'] }, ''],
  ])
    test(`${JSON.stringify(before)} to ${JSON.stringify(after)}`, () => {
      const swarm = swarmWith({ Image: 'prom/prometheus:v3.5.0', ...at('/prometheus'), ...before })
      assertChange(swarm, withContainer(after), expected)
    })
})

describe('a deletion', () => {
  const anonymous = Target => ({ Type: 'volume', Target })
  for (const [container, seen, symbol, result, Labels = {}] of [
    [{ Image: 'postgres:16' }, [DATA], '✗', 'harmful'],
    [{ Image: 'shop/postgres-backup:16' }, [DATA], '✗', 'changes'],
    [{ Image: 'prom/prometheus', Args: ['--agent'] }, ['/prometheus'], '✗', 'changes'],
    [{ Image: 'minio/minio', Args: ['server', '/data'] }, ['/data'], '✗', 'harmful'],
    [{ Image: 'postgres:16', Mounts: [anonymous(DATA)] }, null, '✗', 'harmful'],
    [{ Image: 'postgres:16' }, null, '✗', 'harmful'],
    [{ Image: 'postgres:alpine' }, null, '!', 'changes'],
    [{ Image: 'postgres:16' }, null, '!', 'changes', ACCEPTED],
    [{ Image: 'postgres:16' }, null, '✗', 'harmful', { 'swarmtop.accept-risk': 'true' }],
    [{ Image: 'postgres:16' }, [DATA], '!', 'changes', ACCEPTED],
    [{ Image: 'redis:8' }, ['/data'], '!', 'changes'],
    [{ Image: 'valkey/valkey:8', Mounts: [anonymous('/data')] }, null, '!', 'changes'],
    [{ Image: 'shop/wiki:1' }, ['/data'], '✗', 'changes'],
    [{ Image: 'postgres:16', Args: ['sleep', 'infinity'] }, [DATA], '✗', 'changes'],
    [{ Image: 'postgres:16', Mounts: [...at(DATA).Mounts, anonymous('/tmp')] }, [DATA], '✗', 'changes'],
  ])
    test(`in ${JSON.stringify({ ...container, ...Labels })}, seen at ${seen}: ${symbol} ${result}`, () => {
      const swarm = swarmWith(container)
      const update = spec => ({ ...withTaskSettings({ ForceUpdate: 1 })(spec), Labels })
      const node = { images: [], volumes: new Map([[serviceIdIn(swarm, 'db'), seen]]) }
      const inventory = { ...NO_INVENTORY, nodes: new Map(seen === null ? [] : [[swarm.nodes()[0].ID, node]]) }
      const planned = planRequests(swarm, ({ changeService }) => changeService('db', update))
      const plan = addInventoryProblems(planned, readCluster(swarm), inventory)
      assert.match(printPlan(plan), new RegExp(`^${symbol} db: its data at .* deleted with the tasks`, 'm'))
      assert.equal(toPlanJson(plan).result, result)
    })
})

describe('an unknown image that becomes a well-known store', () => {
  const BITNAMI = { Image: 'bitnami/postgresql:16', ...at('/bitnami/postgresql') }
  const judge = (swarm, change) => {
    const planned = planRequests(swarm, ({ changeService }) => changeService('db', withContainer(change)))
    const plan = addInventoryProblems(planned, readCluster(swarm), NO_INVENTORY)
    return [judgePlan(plan), printPlan(plan).match(/^[✗!] db: .*its data.*/gm)]
  }

  for (const [Image, Labels, result] of [
    ['postgres:16', {}, 'harmful'],
    ['postgres:16', ACCEPTED, 'changes'],
    ['reg.example/shop/postgres:16', {}, 'changes'],
    ['opensearchproject/opensearch:2', {}, 'changes'],
    ['redis:8', {}, 'changes'],
  ])
    test(`${Image} is judged as in its next update: ${result}, with the labels ${Object.keys(Labels)}`, () => {
      const swarm = swarmWith(BITNAMI, { Labels })
      const first = judge(swarm, { Image })
      assert.deepEqual([first[0], first[1]?.length], [result, 1])
      swarm.changeService('db', withContainer({ Image }))
      swarm.pass(120_000)
      assert.deepEqual(judge(swarm, { Env: ['A=1'] }), first)
    })

  test('the confirmation of a new image warns too', () => {
    const swarm = swarmWith(BITNAMI)
    assert.equal(
      ask(swarm, changeImage(swarm, 'db', 'postgres:16')),
      `red db loses its data at ${DATA}: its image declares an anonymous volume there`,
    )
  })

  for (const [what, before, change] of [
    ['a service without a mount', { Image: BITNAMI.Image }, {}],
    ['a service that only reads its mount', { ...BITNAMI, ...at('/seed', { ReadOnly: true }) }, {}],
    ['a script', BITNAMI, { Command: ['/backup.sh'] }],
  ])
    test(`${what} has no data to lose`, () =>
      assert.deepEqual(judge(swarmWith(before), { Image: 'postgres:16', ...change }), ['changes', null]))
})

describe('two databases', () => {
  const POSTGRES = { Image: 'postgres:17', ...at(DATA) }
  const REDIS = { Image: 'redis:8', ...at('/data') }
  const on = node => ({ constraints: [`node.hostname==${node}`] })
  const path = Source => at(DATA, { Type: 'bind', Source })
  const device = (Source, Options) => at(DATA, { Source, VolumeOptions: { DriverConfig: { Options } } })
  const share = (Source, o, path = ':/db') => device(Source, { type: 'nfs', o, device: path })
  const bound = Source => device(Source, { type: 'none', o: 'bind', device: '/srv/pg' })
  const subvolume = name => device(name, { type: 'btrfs', o: `subvol=${name}`, device: '/dev/sdb' })
  const shared = (verb, source = 'data') =>
    `red new ${verb} to the same data as db: two databases in ${source} can destroy it`
  const byOtherName = source => `${shared('writes', source)}. Give it its own folder, and its volume a new name`

  for (const [what, first, second, options, expected] of [
    ['one volume', {}, {}, on('node2'), shared('writes')],
    ['one path', path('/srv/pg'), path('/srv/pg/'), on('node2'), shared('writes', '/srv/pg/')],
    ['a share on two nodes', at(DATA, NFS), at(DATA, NFS), on('node3'), shared('writes')],
    [
      'two names for a share',
      share('north', 'addr=nas'),
      share('south', 'addr=nas,rw'),
      on('node3'),
      byOtherName('/db'),
    ],
    ['a server in the device', share('north', 'addr=nas'), share('south', '', 'nas:/db/'), {}, byOtherName('/db')],
    [
      'a login in the device',
      ...['north', 'south'].map(name => share(name, '', 'https://bob:pw@dav/db')),
      {},
      byOtherName('/db'),
    ],
    ['two names for a path', bound('north'), bound('south'), on('node2'), byOtherName('/srv/pg')],
    ['a volume on the path of the other', path('/srv/pg'), bound('south'), on('node2'), byOtherName('/srv/pg')],
    ['one name, with options only once', bound('data'), {}, on('node2'), shared('writes')],
    ['two names for a path, on two nodes', bound('north'), bound('south'), on('node3'), ''],
    ['one path on two servers', share('north', 'addr=nas'), share('south', 'addr=nas2'), on('node2'), ''],
    ['one path on unknown servers', share('north', 'addr=', '/db'), share('south', 'addr=', '/db'), on('node2'), ''],
    ['one path without a server', share('north', ''), share('south', ''), on('node2'), ''],
    ['one name on an unknown server', share('data', 'addr='), share('data', 'addr='), {}, shared('writes')],
    [
      'a folder for each service',
      ...['north', 'south'].map(name => share(name, 'addr=nas', ':/{{.Service.Name}}')),
      {},
      '',
    ],
    ['a folder for each node', ...['north', 'south'].map(name => share(name, 'addr=nas', ':/{{.Node.ID}}')), {}, ''],
    ['two subvolumes of a disk', subvolume('north'), subvolume('south'), on('node2'), ''],
    ['a volume that one may move to', {}, {}, {}, shared('may write')],
    ['options of the server', {}, { Args: ['-c', 'log.x=1'] }, on('node2'), shared('writes')],
    ['an entrypoint', {}, { Command: ['docker-entrypoint.sh', 'postgres'] }, on('node2'), shared('writes')],
    ['another program', {}, { Image: 'mysql:8', ...at('/var/lib/mysql') }, on('node2'), shared('writes')],
    ['one name on two nodes', {}, {}, on('node3'), ''],
    ['two volumes', {}, at(DATA, { Source: 'other' }), on('node2'), ''],
    ['two folders of a volume', {}, { Env: [`PGDATA=${DATA}/new`] }, on('node2'), ''],
    ['a volume for each service', ...Array(2).fill(at(DATA, { Source: '{{.Service.Name}}' })), on('node2'), ''],
    ['a volume for each task', ...Array(2).fill(at(DATA, { Source: '{{.Task.ID}}', ...NFS })), on('node2'), ''],
    ['anonymous volumes', ...Array(2).fill(at(DATA, { Source: '' })), on('node2'), ''],
    ['a read-only mount', {}, at(DATA, { ReadOnly: true }), on('node2'), ''],
    ['a mount for backups', {}, at('/backups'), on('node2'), ''],
    ['a client', {}, { Args: ['pg_dump', '-U', 'postgres'] }, on('node2'), ''],
    ['a script', {}, { Args: ['sh', '-c', 'tar cf /b.tar . && sleep 1d'] }, on('node2'), ''],
    ['an unknown image', {}, { Image: 'shop/backup:1' }, on('node2'), ''],
    ['two files of Redis', REDIS, { ...REDIS, Args: ['--dbfilename', 'b.rdb'] }, on('node2'), ''],
    ['one file of Redis', REDIS, REDIS, on('node2'), shared('writes')],
    ['no replica', {}, {}, { ...on('node2'), replicas: 0 }, ''],
  ])
    test(`with ${what}`, () => {
      const swarm = swarmWith({ ...POSTGRES, ...first }, { workers: 2, ...on('node2') })
      const spec = specOf('new', { ...POSTGRES, ...second }, options)
      assertPlan(
        planRequests(swarm, ({ call }) => call('POST', '/services/create', spec)),
        expected,
      )
      swarm.create(spec)
      swarm.pass(60_000)
      assertPlan(
        planRequests(swarm, ({ changeService }) => changeService('new', same => same)),
        '',
      )
      const tips = judgeCluster(readCluster(swarm)).advice.filter(({ text }) => text.includes('the same data'))
      assert.equal(tips.length, Number(expected.includes(' writes ')))
    })

  describe('on one share', () => {
    function shareFolder(device = ':/db') {
      const swarm = swarmWith({ ...POSTGRES, ...share('north', 'addr=nas') }, { workers: 2, ...on('node2') })
      swarm.create(specOf('new', { ...POSTGRES, ...share('south', 'addr=nas', device) }, on('node3')))
      swarm.pass(60_000)
      return swarm
    }
    const change = (name, device) => withContainer(share(name, 'addr=nas', device))
    const judge = (swarm, ...to) => judgePlan(planRequests(swarm, client => client.changeService('new', change(...to))))
    function findTips(swarm, ...to) {
      swarm.changeService('new', change(...to))
      swarm.pass(60_000)
      return judgeCluster(readCluster(swarm)).advice.filter(({ kind }) => kind === 'shared-data')
    }

    test('another device alone keeps the error and the tip, which asks for a new name', () => {
      const swarm = shareFolder()
      assert.equal(judge(swarm, 'south', ':/own'), 'harmful')
      const [tip] = findTips(swarm, 'south', ':/own')
      assert.equal(tip.text, '2 databases may still write to the same data in /db')
      assert.match(tip.helps.join(), /give each its own folder, and its volume a new name/)
    })

    test('a new name ends the tip, and the plan has no word about shared data', () => {
      const swarm = shareFolder()
      const plan = planRequests(swarm, client => client.changeService('new', change('south-2', ':/own')))
      assert.doesNotMatch(printPlan(plan), /same data/)
      assert.deepEqual(findTips(swarm, 'south-2', ':/own'), [])
    })

    test('a return to the device that its node still has is no error', () => {
      const swarm = shareFolder(':/own')
      findTips(swarm, 'south', ':/db')
      assert.equal(judge(swarm, 'south', ':/own'), 'changes')
    })
  })

  test('a job, and a rename that removes the old service, get no note', () => {
    const swarm = swarmWith(POSTGRES)
    const job = { ...specOf('new', POSTGRES), Mode: { ReplicatedJob: {} } }
    assertPlan(
      planRequests(swarm, ({ call }) => call('POST', '/services/create', job)),
      '',
    )
    const rename = ({ call }) => [
      call('DELETE', '/services/db'),
      call('POST', '/services/create', specOf('new', POSTGRES)),
    ]
    assertPlan(planRequests(swarm, rename), '')
  })

  test('a start, and a constraint that makes the meeting certain, name the changed service', () => {
    const swarm = swarmWith(POSTGRES, { workers: 2, ...on('node2') })
    swarm.create(specOf('new', POSTGRES, { replicas: 0 }))
    assert.equal(ask(swarm, scale(swarm, 'new', 1)), shared('may write'))
    carryOut(swarm, scale(swarm, 'new', 1))
    swarm.pass(60_000)
    const tie = withTaskSettings({ Placement: { Constraints: on('node2').constraints } })
    assert.match(printPlan(planRequests(swarm, ({ changeService }) => changeService('new', tie))), /^✗ new: writes to/m)
  })

  test('a third database, and a new pair beside an old one, are new harms', () => {
    const swarm = swarmWith(POSTGRES)
    const other = { ...POSTGRES, ...at(DATA, { Source: 'other' }) }
    swarm.create(specOf('twin', POSTGRES))
    swarm.create(specOf('third', other))
    swarm.pass(60_000)
    const plan = command => printPlan(planRequests(swarm, command))
    assert.match(
      plan(({ changeService }) => changeService('third', withContainer(POSTGRES))),
      /^✗ third: writes to/m,
    )
    const moveBoth = ({ changeService }) =>
      ['db', 'twin'].map(name => changeService(name, withContainer(at(DATA, { Source: 'next' }))))
    assert.match(plan(moveBoth), /two databases in next/)
  })

  test('a drain that brings one to the node of the other is harmful', () => {
    const swarm = swarmWith(POSTGRES, { workers: 1 })
    swarm.create(specOf('new', POSTGRES))
    swarm.pass(60_000)
    const node = swarm.nodes().find(({ ID }) => ID === swarm.tasks('new')[0].NodeID).Description.Hostname
    const first = swarm.nodes().find(({ ID }) => ID === swarm.tasks('db')[0].NodeID).Description.Hostname
    assert.match(ask(swarm, onNode(swarm, 'drain', first)), /^red db writes to the same data as new/)
    assert.equal(ask(swarm, onNode(swarm, 'drain', node)), shared('writes'))
    assertPlan(
      planRequests(swarm, ({ changeNode }) => changeNode(node, { Availability: 'drain' })),
      shared('writes'),
    )
  })

  for (const [container, result] of [
    [POSTGRES, 'harmful'],
    [{ Image: 'redis:8', ...at('/data') }, 'changes'],
    [{ Image: 'shop/files:1', ...at('/data') }, 'changes'],
  ])
    test(`two tasks of ${container.Image} on one volume: ${result}`, () => {
      const swarm = swarmWith(container, { update: { Order: 'start-first' } })
      for (const change of [
        withTaskSettings({ ForceUpdate: 1 }),
        spec => ({ ...spec, Mode: { Replicated: { Replicas: 2 } } }),
      ]) {
        const plan = planRequests(swarm, ({ changeService }) => changeService('db', change))
        assert.match(printPlan(plan), /write to the same data/)
        assert.equal(judgePlan(plan), result)
      }
    })
})

describe('a rename with --prune', () => {
  const POSTGRES = { Image: 'postgres:16', ...at(DATA) }
  for (const [what, container, change, workers, expected] of [
    ['gets no note on the only node', POSTGRES, {}, 0, /^- db/],
    ['leaves the volume if the new service may get another node', POSTGRES, {}, 1, /^✗ db: its volume data stays/],
    [
      'leaves the volume if the new service has another one',
      POSTGRES,
      at(DATA, { Source: 'pg' }),
      0,
      /^✗ db: its volume/,
    ],
    ['has no successor in another program', POSTGRES, { Image: 'shop/backup:1' }, 0, /^✗ db: its volume/],
    ['judges the new version', POSTGRES, { Image: 'postgres:17' }, 0, /^✗ new: can't read its data.*Harmful/s],
    ['judges the new container', { Image: 'rabbitmq:4', ...at(RABBIT) }, {}, 0, /^✗ new: will start empty.*Harmful/s],
  ])
    test(what, () => {
      const plan = planRequests(swarmWith(container, { workers }), ({ call }) => {
        call('DELETE', '/services/db')
        call('POST', '/services/create', specOf('new', { ...container, ...change }))
      })
      assert.match(printPlan(plan), expected)
    })
})

test('the first deploy of an ordinary stack, and its repetition, get no note', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 0 })
  const specs = Object.entries({
    db: { Image: 'postgres:17', ...at(DATA, { Source: 'db' }) },
    backup: { Image: 'postgres:17', Args: ['/backup.sh'], ...at(DATA, { Source: 'db' }) },
    tests: { Image: 'postgres:17', ...at(DATA, { Type: 'tmpfs', Source: '' }) },
    mq: { Image: 'rabbitmq:4', Hostname: 'mq', ...at(RABBIT, { Source: 'mq' }) },
    cache: { Image: 'redis:8' },
    metrics: { Image: 'prom/prometheus', Args: ['--config.file=/p.yml'], ...at('/prometheus', { Source: 'metrics' }) },
  }).map(([name, container]) => specOf(name, container))
  const judge = command => {
    const plan = addInventoryProblems(planRequests(swarm, command), readCluster(swarm), NO_INVENTORY)
    return [judgePlan(plan), ...plan.objects.flatMap(({ problems }) => problems)]
  }
  assert.deepEqual(
    judge(({ call }) => specs.map(spec => call('POST', '/services/create', spec))),
    ['changes'],
  )
  for (const spec of specs) swarm.create(spec)
  swarm.pass(60_000)
  assert.deepEqual(
    judge(({ changeService }) => specs.map(({ Name }) => changeService(Name, same => same))),
    ['unchanged'],
  )
})
