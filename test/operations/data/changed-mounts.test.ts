import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { judgePlan } from '../../../source/operations/commands/command-plan.ts'
import { colourOf } from '../../../source/operations/consequences/consequence.ts'
import { mayKeepDataInTasks } from '../../../source/swarm/cluster/data/store-data.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { carryOut } from '../../helpers/operations/carry-out.ts'
import { planRequests, printPlan, withContainer } from '../../helpers/operations/command-plans.ts'
import { readingOf, scale, serviceIdIn } from '../../helpers/planning-builders.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { askWithPlan, editService } from '../risks/play-confirmation.ts'

const [PARENT, DATA] = ['/var/lib/postgresql', '/var/lib/postgresql/data']
const at = (Target, more = {}) => ({ Mounts: [{ Type: 'volume', Source: 'db', Target, ...more }] })
const NFS = { VolumeOptions: { DriverConfig: { Name: 'local', Options: { type: 'nfs', device: ':/db' } } } }

function swarmWith(container) {
  const swarm = simulatedSwarm({ managers: 1, workers: 0 })
  swarm.create(withContainer({ Image: 'postgres:15', ...container })(serviceSpec('db')))
  swarm.pass(60_000)
  return swarm
}

const edit = (swarm, change) => editService(swarm, 'db', task => Object.assign(task.ContainerSpec, change))
const ask = (swarm, action) =>
  askWithPlan(swarm, action)
    .risks.filter(({ kind }) => /^data-|^may-miss-data$/.test(kind))
    .map(risk => `${colourOf(risk)} ${risk.text}`)
    .join('\n')

const MISPLACED = `red db starts without its data: it reads ${DATA}, but the data in db is then at ${PARENT}`

describe('an update that keeps a volume', () => {
  for (const [what, before, after, expected] of [
    ['moves it above the data of a database', at(DATA), at(PARENT), MISPLACED],
    ['does so with a network share', at(DATA, NFS), at(PARENT, NFS), MISPLACED],
    [
      'changes only PGDATA',
      at(DATA),
      { Env: [`PGDATA=${DATA}/pgdata`] },
      `red db starts without its data: it reads ${DATA}/pgdata, but the data in db is then at ${DATA}`,
    ],
    [
      'mounts a subpath',
      at(DATA),
      at(DATA, { VolumeOptions: { Subpath: 'pg' } }),
      `red db starts without its data: ${DATA} then no longer has the data in db`,
    ],
    [
      'moves it for PostgreSQL 18',
      at(DATA),
      { ...at(PARENT), Image: 'postgres:18' },
      "red db can't read its data in db: the files are from version 15. Migrate them to 18 first",
    ],
    ['moves PGDATA with it', at(DATA), { ...at('/pg'), Env: ['PGDATA=/pg'] }, ''],
    ['adds a slash to its path', at(DATA), at(`${DATA}/`), ''],
    ['changes only the tag', at(DATA), { Image: 'postgres:15.9-alpine' }, ''],
    ...[
      ['14ab3f2', '27c90de'],
      ['14AB3F2', '27C90DE'],
      ['14ab', '17c9-dirty'],
      ['1403572', '2790413'],
    ].map(([from, to]) => [
      `goes from the commit ${from} to ${to}`,
      { ...at(DATA), Image: `shop/postgres:${from}` },
      { Image: `shop/postgres:${to}` },
      '',
    ]),
    ...[
      ['17beta1', 17],
      ['18rc1', 18],
      ['16-alpine', 16],
      ['16-27c90de', 16],
      ['27c90de-pg16', 16],
    ].map(([tag, major]) => [
      `gets the version ${tag}`,
      at(DATA),
      { Image: `postgres:${tag}` },
      `red db can't read its data in db: the files are from version 15. Migrate them to ${major} first`,
    ]),
    ['pins the version', { ...at(PARENT), Image: 'postgres:latest' }, { Image: 'postgres:18' }, ''],
    [
      'has a tag without a version',
      at(DATA),
      { Image: 'postgres:alpine' },
      'yellow db may not read its data in db: the files are from version 15, and the new tag has no version',
    ],
    [
      'does so from PostgreSQL 18',
      { ...at(PARENT), Image: 'postgres:18' },
      { Image: 'postgres:latest' },
      'yellow db may not read its data in db: the files are from version 18, and the new tag has no version',
    ],
    ['does so for MariaDB', { ...at('/var/lib/mysql'), Image: 'mariadb:11' }, { Image: 'mariadb:lts' }, ''],
    [
      'removes the PGDATA that named it',
      { ...at(`${DATA}/pgdata`), Env: [`PGDATA=${DATA}/pgdata`] },
      { Env: [] },
      `red db starts without its data: it reads ${DATA}, but the data in db is then at ${DATA}/pgdata`,
    ],
    [
      'moves it for a PostgreSQL without a version',
      { ...at(DATA), Image: 'postgres:latest' },
      at(PARENT),
      MISPLACED.replace(DATA, `${PARENT}/<version>/docker`),
    ],
    ['moves it to the folder of PostgreSQL 18', { ...at(DATA), Image: 'postgres:18' }, at(PARENT), ''],
    ['moves it to the data of a database', at(PARENT), at(DATA), ''],
    [
      'moves it in another program',
      { ...at('/srv'), Image: 'shop/wiki:1' },
      at('/data'),
      'yellow db may not find its data: db moves from /srv to /data',
    ],
    ['moves a read-only one', { ...at('/srv', { ReadOnly: true }), Image: 'shop/wiki:1' }, at('/data'), ''],
  ])
    test(what, () => {
      const swarm = swarmWith(before)
      assert.equal(ask(swarm, edit(swarm, after)), expected)
      const plan = planRequests(swarm, ({ changeService }) => changeService('db', withContainer(after)))
      assert.equal(judgePlan(plan), expected.startsWith('red') ? 'harmful' : 'changes')
      const symbol = expected.startsWith('red') ? '✗' : '!'
      assert.equal(printPlan(plan).includes(expected.replace(/^\w+ db/, `${symbol} db:`)), true, printPlan(plan))
    })
})

test('a store loses no data with its tasks if its command stores none', () => {
  const isWarned = Args => {
    const [{ service }] = clusterOf(readingOf(swarmWith({ Image: 'redis:7', Args }))).services
    return mayKeepDataInTasks(service)
  }
  assert.deepEqual([['redis-server'], ['redis-server', '--save', ''], ['redis-cli']].map(isWarned), [
    true,
    false,
    false,
  ])
})

test('a service without a task is warned too', () => {
  const swarm = swarmWith(at(DATA))
  carryOut(swarm, scale(swarm, 'db', 0))
  assert.equal(ask(swarm, edit(swarm, at(PARENT))), MISPLACED)
})

for (const [what, first, second, expected] of [
  ['is quiet if it returns the volume to the data', DATA, PARENT, ''],
  ['warns if it takes the volume away', PARENT, DATA, MISPLACED],
])
  test(`a rollback ${what}`, () => {
    const swarm = swarmWith(at(first))
    carryOut(swarm, edit(swarm, at(second)))
    swarm.pass(60_000)
    assert.equal(ask(swarm, { kind: 'roll-back', name: 'db', serviceId: serviceIdIn(swarm, 'db') }), expected)
  })

for (const [source, expected] of [
  ['db-1', ''],
  ['db', 'red db starts without its data: it no longer mounts db-1'],
])
  test(`db-{{.Task.Slot}} becomes ${source}`, () => {
    const swarm = swarmWith(at(DATA, { Source: 'db-{{.Task.Slot}}' }))
    assert.equal(ask(swarm, edit(swarm, at(DATA, { Source: source }))), expected)
  })
