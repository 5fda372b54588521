/* Updates that give a service other storage. Each case asks the confirmation and the plan of a command, which must agree. */
import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { HOUR_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { judgePlan } from '../../../source/operations/commands/command-plan.ts'
import { addInventoryProblems } from '../../../source/operations/commands/inventory-problems.ts'
import { colourOf } from '../../../source/operations/consequences/consequence.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { findInventoryRisks } from '../../../source/operations/risks/inventory-risks.ts'
import { listExpectedMoves } from '../../../source/operations/risks/service-moves.ts'
import { mayHoldData } from '../../../source/swarm/cluster/data/data-history.ts'
import { NO_INVENTORY } from '../../../source/swarm/cluster/data/inventory.ts'
import { carryOut } from '../../helpers/operations/carry-out.ts'
import {
  planRequests,
  printPlan,
  readWholeSwarm,
  withContainer,
  withTaskSettings,
} from '../../helpers/operations/command-plans.ts'
import { onNode, scale, serviceIdIn } from '../../helpers/planning-builders.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { setImageBehaviour } from '../../helpers/simulator/ending-services.ts'
import { askWithPlan, editService, readCluster } from '../risks/play-confirmation.ts'

const [PARENT, DATA] = ['/var/lib/postgresql', '/var/lib/postgresql/data']
const volume = (Source, Target = DATA, more = {}) => ({ Type: 'volume', Source, Target, ...more })
const path = (Source, Target = DATA) => ({ Type: 'bind', Source, Target })
const withOptions = (Source, Options) => volume(Source, DATA, { VolumeOptions: { DriverConfig: { Options } } })
const share = (Source, device, o = 'addr=nas') => withOptions(Source, { type: 'nfs', o, device })
const on = (Image, ...Mounts) => ({ Image, Mounts })
const postgres = (...mounts) => on('postgres:16', ...mounts)
const wiki = (...mounts) => on('shop/wiki:1', ...mounts)

function swarmWith(container, { workers = 0, ...options } = {}) {
  const swarm = simulatedSwarm({ managers: 1, workers })
  swarm.create(withContainer(container)(serviceSpec('db', options)))
  swarm.pass(2 * MINUTE_MS)
  return swarm
}

function update(swarm, container, ms) {
  swarm.changeService('db', withContainer(container))
  swarm.pass(ms)
  return swarm
}

const listNotes = ({ risks }) =>
  risks
    .filter(({ kind }) => /^data-|^may-miss-data$|^tolerated-loss$/.test(kind))
    .map(risk => `${colourOf(risk)} ${risk.text}`)

const harm = name => `red db starts without its data: it no longer mounts ${name}`
const unmounted = (name, folder = DATA) => `${harm(name)}, and has no volume at ${folder}`
const unused = name => `red db no longer uses the data in ${name}`
const leaves = name => `yellow db leaves what it has written in ${name}`

/** Only a database that starts without its data is harmful. */
function assertChange(swarm, container, ...expected) {
  const edit = editService(swarm, 'db', task => Object.assign(task.ContainerSpec, container))
  assert.deepEqual(listNotes(askWithPlan(swarm, edit)), expected)
  assert.deepEqual(listNotes(createQuestion(edit, readCluster(swarm))), expected)
  const plan = planRequests(swarm, ({ changeService }) => changeService('db', withContainer(container)))
  const texts = plan.objects[0].problems.flatMap(({ kind, text }) => (kind === 'data' ? text : []))
  assert.deepEqual(
    texts,
    expected.map(note => note.replace(/^\w+ db /, '')),
  )
  const isHarmful = expected.some(note => note.startsWith('red db starts without'))
  assert.equal(judgePlan(plan), isHarmful ? 'harmful' : 'changes', printPlan(plan))
}

const crash = (swarm, image, afterMs) => setImageBehaviour(swarm, image, { exit: { chance: 1, afterMs, code: 1 } })

const askRollback = swarm =>
  listNotes(askWithPlan(swarm, { kind: 'roll-back', name: 'db', serviceId: serviceIdIn(swarm, 'db') }))

describe('a database', () => {
  const OLD = postgres(volume('old'))
  const mysql = (image, source) => on(image, volume(source, '/var/lib/mysql'))

  for (const [what, before, after, ...expected] of [
    ['gets another volume', OLD, postgres(volume('new')), harm('old')],
    ['gets another volume with a patch', on('postgres:16.1', volume('old')), postgres(volume('new')), harm('old')],
    ['loses its volume', OLD, postgres(), unmounted('old')],
    ['loses its volume with a new major version', OLD, on('postgres:17'), unmounted('old')],
    [
      'gets a new volume that version 18 ignores',
      OLD,
      on('postgres:18', volume('new')),
      unmounted('old', `${PARENT}/18/docker`),
    ],
    ['gets another volume with a tag without a version', OLD, on('postgres:alpine', volume('new')), harm('old')],
    ['gets another volume with a longer tag', mysql('mysql:8', 'old'), mysql('mysql:8.4.1', 'new'), harm('old')],
    ['gets an anonymous volume', OLD, postgres(volume('')), harm('old')],
    ['gets another path', postgres(path('/srv/pg')), postgres(path('/srv/new')), harm('/srv/pg')],
    ['gets another folder of a share', postgres(share('old', ':/a')), postgres(share('new', ':/b')), harm('old')],
    ['has no version in its tag', on('postgres', volume('old')), on('postgres', volume('new')), harm('old')],
    [
      'has no version, and the mount of PostgreSQL 18',
      on('postgres:alpine', volume('old', PARENT)),
      on('postgres:alpine', volume('new', PARENT)),
      harm('old'),
    ],
    [
      'keeps the old volume at another path',
      OLD,
      postgres(volume('new'), volume('old', '/old')),
      `red db starts without its data: it reads ${DATA}, but the data in old is then at /old`,
    ],
    [
      'gets other volumes for its data and its logs',
      postgres(volume('old'), volume('logs', '/logs')),
      postgres(volume('new')),
      harm('old'),
      unused('logs'),
    ],
    ['gets a new major version on a new volume', OLD, on('postgres:17', volume('new')), unused('old')],
    ['keeps the old volume for that migration', OLD, on('postgres:17', volume('new'), volume('old', '/old'))],
    [
      'is MySQL with a new major version on a new volume',
      mysql('mysql:5.7', 'old'),
      mysql('mysql:8.4', 'new'),
      unused('old'),
    ],
    ['becomes another program on a new volume', OLD, mysql('mysql:16', 'new'), unused('old')],
    ['becomes an unknown program on a new volume', OLD, on('shop/db:16', volume('new')), unused('old')],
    ['is often a cache', on('redis:8', volume('old', '/data')), on('redis:8', volume('new', '/data')), unused('old')],
    ['may be a backup script', { ...OLD, Args: ['/backup.sh'] }, { Mounts: [] }, unused('old')],
    ['renames the volume of its share', postgres(share('old', ':/a')), postgres(share('new', ':/a', 'addr=nas,soft'))],
    [
      'mounts the device of its volume',
      postgres(withOptions('old', { o: 'bind', device: '/pg' })),
      postgres(path('/pg')),
    ],
    ['mounts the folder of its volume', OLD, postgres(path('/var/lib/docker/volumes/old/_data'))],
    [
      'mounts the parent of its path',
      postgres(path('/srv/pg')),
      { Mounts: [path('/srv', '/mnt')], Env: ['PGDATA=/mnt/pg'] },
    ],
  ])
    test(what, () => assertChange(swarmWith(before), after, ...expected))

  test('that may move gets no second note about its old volume', () =>
    assertChange(swarmWith(OLD, { workers: 2 }), postgres(volume('new')), harm('old')))

  test('that drops its logs still leaves its data in a move', () => {
    const swarm = swarmWith(postgres(volume('old'), volume('logs', '/logs')), {
      workers: 1,
      constraints: ['node.role==manager'],
    })
    const move = withTaskSettings({ Placement: { Constraints: ['node.role==worker'] } })
    const plan = planRequests(swarm, ({ changeService }) => changeService('db', spec => move(withContainer(OLD)(spec))))
    assert.match(printPlan(plan), /^✗ db: starts without its data: its volume old stays on node1$.*^Harmful/ms)
  })

  test('that has never run has no data', () => {
    const swarm = swarmWith(OLD, { replicas: 0 })
    assertChange(swarm, postgres(volume('new')))
  })

  test('whose first deploy only crashes is no harm for an hour', () => {
    const swarm = simulatedSwarm({ managers: 1, workers: 0 })
    crash(swarm, 'postgres:16', [500, 900])
    swarm.create(withContainer(OLD)(serviceSpec('db')))
    swarm.pass(10 * MINUTE_MS)
    assertChange(swarm, postgres(volume('new')), unused('old'))
    swarm.pass(HOUR_MS)
    assertChange(swarm, postgres(volume('new')), harm('old'))
  })

  test('that has crashed after its first minutes has data', () => {
    const swarm = simulatedSwarm({ managers: 1, workers: 0 })
    crash(swarm, 'postgres:16', [5 * MINUTE_MS, 5 * MINUTE_MS])
    swarm.create(withContainer(OLD)(serviceSpec('db')))
    swarm.pass(6 * MINUTE_MS)
    assertChange(swarm, postgres(volume('new')), harm('old'))
  })

  test('that is stopped has data', () => {
    const swarm = swarmWith(OLD)
    carryOut(swarm, scale(swarm, 'db', 0))
    swarm.pass(MINUTE_MS)
    assertChange(swarm, postgres(volume('new')), harm('old'))
  })

  test('that is removed leaves its volume, without a harm', () => {
    const plan = planRequests(swarmWith(OLD), ({ call }) => call('DELETE', '/services/db'))
    assert.match(printPlan(plan), /^✗ db: its volume old stays on node1$.*^The swarm changes/ms)
  })

  test('with the label may lose its data', () => {
    const Labels = { 'swarmtop.accept-data-loss': 'true' }
    const change = spec => ({ ...withContainer(postgres(volume('new')))(spec), Labels })
    const plan = planRequests(swarmWith(OLD), ({ changeService }) => changeService('db', change))
    assert.match(printPlan(plan), /^! db: starts without its data.*accepted by\s+swarmtop.accept-data-loss/m)
    assert.equal(judgePlan(plan), 'changes')
  })
})

describe('another service', () => {
  for (const [what, before, after, ...expected] of [
    ['gets another volume', wiki(volume('old')), wiki(volume('new')), unused('old')],
    ['drops two mounts', wiki(volume('old'), path('/srv', '/srv')), wiki(), unused('old, /srv')],
    ['drops a share', wiki(share('old', ':/a')), wiki(), unused('old')],
    ['renames the volume of its share', wiki(share('old', ':/a')), wiki(share('new', ':/a'))],
    ['drops a read-only volume', wiki(volume('old', DATA, { ReadOnly: true })), wiki()],
  ])
    test(what, () => assertChange(swarmWith(before), after, ...expected))
})

describe('below shared-paths', () => {
  const plan = (swarm, sharedPaths, change) => {
    const whole = readWholeSwarm(swarm)
    const initial = { ...whole, reading: { ...whole.reading, sharedPaths } }
    return printPlan(planRequests(initial, ({ changeService }) => changeService('db', change)))
  }

  test('another path is a harm too', () =>
    assert.match(
      plan(swarmWith(postgres(path('/mnt/nfs/a'))), ['/mnt/nfs'], withContainer(postgres(path('/mnt/nfs/b')))),
      /^✗ db: starts without its data: it no longer mounts \/mnt\/nfs\/a$.*^Harmful/ms,
    ))

  test('a move is no risk, and the plan names the setting once until it is set', () => {
    const swarm = swarmWith(postgres(path('/mnt/nfs/pg'), path('/mnt/nfs/wal', '/wal')), { workers: 2 })
    const force = withTaskSettings({ ForceUpdate: 1 })
    assert.equal(plan(swarm, [], force).match(/shared-paths/g).length, 1)
    assert.doesNotMatch(plan(swarm, ['/mnt/nfs'], force), /shared-paths|without its data/)
    assert.doesNotMatch(plan(swarmWith(postgres(path('/srv/pg'))), [], force), /shared-paths/)
  })
})

describe('a return to the previous storage', () => {
  const [OLD, NEW] = [postgres(volume('old')), postgres(volume('new'))]

  for (const [what, ms, expected] of [
    ['is yellow within an hour', 55 * MINUTE_MS, leaves('new')],
    ['is a harm after an hour', 65 * MINUTE_MS, harm('new')],
  ])
    test(what, () => {
      const swarm = update(swarmWith(OLD), NEW, ms)
      assert.deepEqual(askRollback(swarm), [expected])
      assertChange(swarm, OLD, expected)
    })

  test('is yellow if no task has worked since', () => {
    const swarm = swarmWith(OLD)
    crash(swarm, 'postgres:16.9', [500, 900])
    assert.deepEqual(askRollback(update(swarm, on('postgres:16.9', volume('new')), 2 * HOUR_MS)), [leaves('new')])
  })

  test('is yellow if the database has been stopped since', () => {
    const swarm = swarmWith(OLD)
    carryOut(swarm, scale(swarm, 'db', 0))
    assert.deepEqual(askRollback(update(swarm, NEW, 2 * HOUR_MS)), [leaves('new')])
  })

  test('is a harm if the database has worked for hours before it failed', () => {
    const swarm = swarmWith(OLD)
    crash(swarm, 'postgres:16.9', [2 * HOUR_MS, 2 * HOUR_MS])
    update(swarm, on('postgres:16.9', volume('new')), HOUR_MS)
    crash(swarm, 'postgres:16.9', [500, 900])
    swarm.pass(HOUR_MS + 10 * MINUTE_MS)
    assert.deepEqual(askRollback(swarm), [harm('new')])
  })

  for (const [ms, colour, result] of [
    [MINUTE_MS, 'yellow', 'changes'],
    [2 * HOUR_MS, 'red', 'harmful'],
  ])
    test(`from no volume deletes the data of ${ms / MINUTE_MS} min: ${colour}`, () => {
      const swarm = update(swarmWith(OLD), postgres(), ms)
      const cluster = readCluster(swarm)
      const moves = listExpectedMoves([{ kind: 'roll-back', name: 'db', serviceId: serviceIdIn(swarm, 'db') }], cluster)
      assert.deepEqual(findInventoryRisks(moves, cluster, NO_INVENTORY).map(colourOf), [colour])
      const judge = container => {
        const plan = planRequests(swarm, ({ changeService }) => changeService('db', withContainer(container)))
        return judgePlan(addInventoryProblems(plan, cluster, NO_INVENTORY))
      }
      assert.deepEqual([judge(OLD), judge(NEW)], [result, 'harmful'])
    })

  test('is yellow for another folder of the volume', () => {
    const swarm = update(swarmWith(OLD), { Env: [`PGDATA=${DATA}/new`] }, MINUTE_MS)
    assert.deepEqual(askRollback(swarm), [leaves('old')])
  })

  test('is yellow for other services, unlike a third volume', () => {
    const swarm = update(swarmWith(wiki(volume('old'))), wiki(volume('new')), MINUTE_MS)
    assertChange(swarm, wiki(volume('old')), leaves('new'))
    assertChange(swarm, wiki(volume('third')), unused('new'))
    assertChange(swarm, wiki(volume('old'), volume('third', '/srv')), unused('new'))
  })

  test('does not excuse a third volume, or a previous spec without one', () => {
    assertChange(update(swarmWith(OLD), NEW, MINUTE_MS), postgres(volume('third')), harm('new'))
    assert.deepEqual(askRollback(update(swarmWith(postgres(volume(''))), NEW, MINUTE_MS)), [harm('new')])
  })

  test('does not excuse the same mistake after its repair', () => {
    assertChange(update(update(swarmWith(OLD), NEW, MINUTE_MS), OLD, MINUTE_MS), NEW, harm('old'))
    const moved = { Env: [`PGDATA=${DATA}/new`] }
    const swarm = update(swarmWith(OLD), moved, MINUTE_MS)
    carryOut(swarm, { kind: 'roll-back', name: 'db', serviceId: serviceIdIn(swarm, 'db') })
    swarm.pass(MINUTE_MS)
    assert.match(askRollback(swarm).join(), /^red db starts without its data/)
  })
})

describe('a mount whose path is missing', () => {
  const TYPO = '/srv/uplaods'
  const prepareError = `invalid mount config for type "bind": bind source path does not exist: ${TYPO}`

  /** Only an image can be rejected in the simulator, so the mount comes with a new one. */
  function addTypo(container, ms, options = { workers: 2 }) {
    const swarm = swarmWith(container, options)
    const Image = `${container.Image}.1`
    setImageBehaviour(swarm, Image, { prepareError })
    return update(swarm, on(Image, path(TYPO)), ms)
  }

  for (const [when, ms] of [
    ['while the history has the old task', 12_000],
    ['after its rejections have filled the history', 2 * HOUR_MS],
  ]) {
    test(`holds no data ${when}`, () => {
      const swarm = addTypo(wiki(), ms)
      assert.deepEqual(askRollback(swarm), [])
      assert.deepEqual(listNotes(askWithPlan(swarm, onNode(swarm, 'drain', 'node2'))), [])
      assertChange(swarm, wiki(path('/srv/uploads')))
    })

    test(`leaves a database its earlier data ${when}`, () => {
      const swarm = addTypo(postgres(path('/srv/pg')), ms, {})
      assert.deepEqual(askRollback(swarm), [])
      assertChange(swarm, postgres(path('/srv/pg')))
      assertChange(swarm, { Env: ['TZ=UTC'] })
      assertChange(swarm, postgres(path('/srv/other')), harm('/srv/pg'))
    })
  }

  test('does not speak for a mount that came with it', () => {
    const swarm = swarmWith(wiki())
    setImageBehaviour(swarm, 'shop/wiki:2', { prepareError })
    update(swarm, on('shop/wiki:2', path(TYPO), volume('pages', '/pages')), 10 * MINUTE_MS)
    const cluster = readCluster(swarm)
    const [entry] = cluster.services
    assert.deepEqual(
      entry.service.mounts.map(mount => mayHoldData(mount, entry, cluster)),
      [false, true],
    )
  })

  test('holds data if Swarm may have deleted a task that has worked with it', () => {
    const swarm = update(swarmWith(wiki()), wiki(path(TYPO)), 2 * HOUR_MS)
    setImageBehaviour(swarm, 'shop/wiki:1', { prepareError })
    for (const action of ['kill', 'start']) {
      swarm.strike('node1', action)
      swarm.pass(5 * MINUTE_MS)
    }
    assert.ok(swarm.tasks('db').every(({ Status }) => Status.State !== 'running' && Status.State !== 'failed'))
    assert.deepEqual(askRollback(swarm), [unused(TYPO)])
  })
})
