/* Examples in which the doctor, the key bar and a fix's confirmation must agree. */

import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { DAY_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { colourOf } from '../../../source/operations/consequences/consequence.ts'
import { guardRemedies } from '../../../source/operations/remedies/guard-remedies.ts'
import { judgeCluster } from '../../../source/operations/remedies/judge-cluster.ts'
import { formatRemedy, operationRemedy } from '../../../source/operations/remedies/remedy.ts'
import { dropImpliedRisks } from '../../../source/operations/risks/find-new-risks.ts'
import { findRisks } from '../../../source/operations/risks/find-risks.ts'
import { explainTaskState } from '../../../source/swarm/cluster/slots/explain-state.ts'
import { findBrokenObjects } from '../../../source/swarm/doctor/broken-objects.ts'
import { diagnose } from '../../../source/swarm/doctor/diagnose.ts'
import { clusterOf, reportAdvice, serviceNamed } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { applyCommand, changesSwarm } from '../../helpers/operations/apply-command.ts'
import { serviceOn } from '../../helpers/operations/carry-out.ts'
import { boundSpec } from '../../helpers/operations/panel-swarm.ts'
import { readingOf, rehearseOn } from '../../helpers/planning-builders.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { setHistoryLimit, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { watchWorld } from './play-past.ts'

const crash = { exit: { chance: 1, afterMs: [1_000, 1_000], code: 1 } }
const IMAGES = {
  'crash:1': crash,
  'crash:2': crash,
  'exit:2': { exit: { ...crash.exit, code: 2 } },
  'old:1': { ...crash, exitPattern: [false, ...Array(500).fill(true)] },
  'hungry:1': { memoryBytes: 200 * 2 ** 20 },
}
const ON_LABEL = ['node.labels.db==true']
const ROLLBACK = 'docker service rollback app'

/** node1 only manages. The services start on node2, which has the label. */
function swarmWith(specs, ageMs = 2 * DAY_MS) {
  const swarm = watchWorld(simulatedSwarm({ managers: 1, images: IMAGES }).simulator.world)
  swarm.changeNode('node1', { Availability: 'drain' })
  swarm.changeNode('node2', { Labels: { db: 'true' } })
  swarm.changeNode('node3', { Availability: 'pause' })
  for (const spec of [specs].flat()) swarm.create(spec)
  swarm.pass(10_000)
  swarm.changeNode('node3', { Availability: 'active' })
  swarm.pass(ageMs)
  return swarm
}

const createDb = (options = {}, ageMs = undefined) =>
  swarmWith(boundSpec('app', { hasVolume: true, ...options }), ageMs)
const read = swarm => clusterOf(readingOf(swarm))
const findAdvice = (swarm, kind) => reportAdvice(read(swarm)).find(advice => advice.kind === kind)
const listCommands = swarm => reportAdvice(read(swarm)).flatMap(({ commands }) => commands)
const listFixes = (swarm, kind) => findAdvice(swarm, kind).helps.filter(text => !/^(?:Check wh|Read its)/.test(text))
const listBroken = cluster => judgeCluster(cluster).problems.flatMap(({ object }) => object.name ?? [])
const drawPage = swarm => frameOf(appWith(readingOf(swarm)).type(':svc app').press('enter').state)

function run(swarm, command, waitMs = MINUTE_MS) {
  applyCommand(swarm, command)
  swarm.pass(waitMs)
}

const deploy = (swarm, image, waitMs) => run(swarm, `docker service update --image ${image} app`, waitMs)

/** The coloured notes of a confirmation. */
const listNotes = (swarm, operation) =>
  dropImpliedRisks(findRisks([operation], read(swarm), rehearseOn(swarm, [operation]))).flatMap(risk =>
    colourOf(risk) === 'plain' ? [] : `${colourOf(risk)}: ${risk.text}`,
  )

const label = (swarm, name) => ({ kind: 'label-node', nodeId: swarm.idOf(name), name, set: { db: 'true' }, unset: [] })

function loseNode(swarm, name = 'node2') {
  swarm.switchOff(name)
  swarm.pass(MINUTE_MS)
}

function reboot(swarm, downMs) {
  swarm.switchOff('node2')
  swarm.pass(downMs)
  swarm.strike('node2', 'start')
  swarm.pass(2 * MINUTE_MS)
}

describe('a service that waits for its node after an update', () => {
  test('is not blamed on the update, and a rollback that frees it has a red note', () => {
    const swarm = createDb()
    reboot(swarm, MINUTE_MS)
    run(swarm, findAdvice(swarm, 'data-left').commands[0])
    reboot(swarm, MINUTE_MS)
    loseNode(swarm)
    assert.deepEqual(listFixes(swarm, 'pending'), ['Bring node2 back'])
    assert.doesNotMatch(drawPage(swarm), /roll back|failing after/)
    assert.deepEqual(listNotes(swarm, { kind: 'roll-back', ...serviceOn(swarm, 'app') }), [
      'red: app.1 starts without its data on node3: the data of app is on node2 (app-data)',
    ])
  })

  test('has that red note too if it was tied to a node that is down', () => {
    const swarm = createDb()
    loseNode(swarm)
    run(swarm, 'docker service update --constraint-add node.hostname==node2 app')
    assert.doesNotMatch(drawPage(swarm), /roll back/i)
    assert.match(
      listNotes(swarm, { kind: 'roll-back', ...serviceOn(swarm, 'app') })[0],
      /^red: .* without its data on node3/,
    )
  })

  for (const replicas of [1, 'global']) {
    test(`is rolled back first if the update has mistyped a constraint, with the mode ${replicas}`, () => {
      const swarm = createDb({ constraints: ON_LABEL, replicas })
      run(swarm, 'docker service update --constraint-rm node.labels.db==true --constraint-add node.labels.bd==true app')
      assert.equal(listCommands(swarm).find(changesSwarm), ROLLBACK)
      assert.match(drawPage(swarm), /u roll back/)
      run(swarm, ROLLBACK, 2 * MINUTE_MS)
      assert.deepEqual(listBroken(read(swarm)), [])
    })
  }

  test('keeps its rollback if only another slot waits, and the new version crashes', () => {
    for (const seed of [4, 6, 8]) {
      const swarm = watchWorld(simulatedSwarm({ seed, managers: 1, images: IMAGES }).simulator.world)
      swarm.create(boundSpec('app', { replicas: 3, maxReplicasPerNode: 1 }))
      swarm.pass(DAY_MS)
      loseNode(swarm, 'node3')
      deploy(swarm, 'crash:1')
      assert.ok(listCommands(swarm).includes(ROLLBACK), `seed ${seed}`)
    }
  })

  test('is blamed on it if the new version crashes', () => {
    const swarm = createDb({ constraints: ON_LABEL })
    deploy(swarm, 'crash:1')
    assert.equal(listCommands(swarm)[0], ROLLBACK)
    assert.match(drawPage(swarm), /\(u roll back, U resume\).*\n w why +u roll back /s)
  })
})

describe('deploys that wait for the old task', () => {
  const START_FIRST = { update: { Parallelism: 1, Order: 'start-first' } }
  const listImages = swarm =>
    read(swarm).snapshot.tasks.flatMap(({ state, image }) => (state === 'running' ? image : []))

  for (const versions of [[2], [2, 3, 4]]) {
    test(`are finished by the first command, with ${versions.length} of them`, () => {
      const swarm = swarmWith(boundSpec('app', { port: 443, constraints: ON_LABEL, ...START_FIRST }))
      for (const version of versions) deploy(swarm, `shop/app:${version}`)
      const { commands } = findAdvice(swarm, 'update-blocked')
      assert.equal(commands.includes(ROLLBACK), versions.length === 1)
      assert.equal(commands[0], 'docker service update --update-order stop-first --force app')
      run(swarm, commands[0])
      assert.deepEqual(listImages(swarm), [`shop/app:${versions.at(-1)}`])
    })
  }

  test('get both commands of the way through a rollback', () => {
    const swarm = swarmWith(boundSpec('app', { port: 443, replicas: 2, ...START_FIRST }))
    swarm.changeNode('node1', { Availability: 'pause' })
    deploy(swarm, 'shop/app:2')
    const commands = findAdvice(swarm, 'update-blocked').commands.slice(0, 2)
    assert.deepEqual(commands, [ROLLBACK, 'docker service update --update-order stop-first --image shop/app:2 app'])
    for (const command of commands) run(swarm, command)
    assert.deepEqual(listImages(swarm), ['shop/app:2', 'shop/app:2'])
  })
})

describe('a rollback to a version that fails in the same way', () => {
  test('is not advised after a higher limit, although Swarm has deleted its tasks', () => {
    const swarm = swarmWith(boundSpec('app', { image: 'hungry:1' }))
    run(swarm, 'docker service update --limit-memory 12M app')
    assert.equal(listCommands(swarm)[0], ROLLBACK)
    run(swarm, 'docker service update --limit-memory 24M app')
    assert.ok(!listCommands(swarm).includes(ROLLBACK))
    assert.equal(listFixes(swarm, 'crash-loop')[0], 'Raise the limit. Warning: Resumes the paused update of app')
    assert.doesNotMatch(drawPage(swarm), /roll back/i)
  })

  for (const [image, isAdvised] of [
    ['crash:2', false],
    ['exit:2', true],
  ]) {
    test(`${isAdvised ? 'differs from one with another error' : 'is not advised if its tasks show that'}`, () => {
      const swarm = swarmWith(boundSpec('app', { image: 'crash:1' }), 0)
      setHistoryLimit(swarm, 50)
      deploy(swarm, image)
      assert.equal(listCommands(swarm).includes(ROLLBACK), isAdvised)
    })
  }
})

describe('a rollback whose tasks crash', () => {
  function failRollback(image, historyLimit) {
    const swarm = createDb({ image: 'old:1', constraints: ON_LABEL })
    setHistoryLimit(swarm, historyLimit)
    deploy(swarm, image)
    run(swarm, ROLLBACK)
    return swarm
  }

  test('is repaired by a second one if the newer version has worked', () => {
    const swarm = failRollback('new:1', 50)
    assert.equal(listFixes(swarm, 'update-paused')[0], 'Roll back again: the newer version has worked')
    assert.match(drawPage(swarm), /\n w why +u roll back /)
    run(swarm, listCommands(swarm)[0])
    assert.deepEqual(listBroken(read(swarm)), [])
  })

  test('gets no command if Swarm has deleted the tasks of that version', () => {
    const swarm = failRollback('new:1', 5)
    assert.equal(listFixes(swarm, 'update-paused')[0], 'If the newer version has worked, roll back again')
    assert.ok(!listCommands(swarm).includes(ROLLBACK))
    assert.doesNotMatch(drawPage(swarm), /u roll back/)
  })

  test('gets no second one if that version has failed too', () => {
    const swarm = failRollback('exit:2', 50)
    assert.doesNotMatch(`${listFixes(swarm, 'update-paused')} ${drawPage(swarm)}`, /roll back/i)
  })
})

describe('a volume that stays behind', () => {
  function moveAway(Source, Target, image = 'nginx:1') {
    const spec = boundSpec('app', { image })
    spec.TaskTemplate.ContainerSpec.Mounts = [{ Type: 'volume', Source, Target }]
    const swarm = swarmWith(spec)
    reboot(swarm, MINUTE_MS)
    return findAdvice(swarm, 'data-left')
  }

  test('is a tip if it is a cache by its name and its path', () => {
    const { severity, helps } = moveAway('nginx-cache', '/var/cache/nginx')
    assert.equal(severity, 'advice')
    assert.match(helps.join('\n'), /^Limit app to node2 if this data matters;.*$/)
  })

  for (const words of [
    ['cache', '/data'],
    ['data', '/cache'],
    ['cache', '/cache', 'redis:8'],
  ]) {
    test(`is a problem as ${words.join(' ')}, and names the label that accepts it`, () => {
      const { severity, helps } = moveAway(...words)
      assert.equal(severity, 'degraded')
      assert.match(helps.at(-1), /swarmtop\.accept-risk=true$/)
    })
  }
})

test('a machine that joins again may have its data, and is not compared with itself', () => {
  const swarm = createDb({ constraints: ON_LABEL, port: 5432 })
  swarm.rejoin('node2')
  const warning = 'app starts empty unless that node has its data (app-data)'
  assert.ok(listFixes(swarm, 'pending')[0].endsWith(`Warning: ${warning}`))
  assert.deepEqual(listNotes(swarm, label(swarm, 'node2')), [`red: ${warning}`])
  swarm.changeNode('node2', { Labels: { db: 'true' } })
  swarm.pass(5 * MINUTE_MS)
  assert.equal(findAdvice(swarm, 'data-left'), undefined)
})

describe('a label that is removed', () => {
  function removeLabel(swarm, name = 'node2') {
    swarm.changeNode(name, { Labels: {} })
    swarm.pass(MINUTE_MS)
    return swarm
  }

  for (const ageMs of [30_000, 2 * DAY_MS]) {
    test(`after ${ageMs} ms is given to its node again, and another node gets a red note without a tie`, () => {
      const swarm = removeLabel(createDb({ constraints: ON_LABEL }, ageMs))
      assert.deepEqual(listFixes(swarm, 'pending'), ['Give node2 the label db=true again'])
      assert.equal(findAdvice(swarm, 'pending').commands[1], 'docker node update --label-add db=true node2')
      assert.deepEqual(listNotes(swarm, label(swarm, 'node2')), [])
      const other = label(swarm, 'node3')
      assert.deepEqual(listNotes(swarm, other), [
        'red: app.1 starts empty on node3: the data of app is on node2 (app-data)',
      ])
      assert.doesNotMatch(JSON.stringify(findRisks([other], read(swarm), rehearseOn(swarm, [other]))), /constraint-add/)
    })
  }

  test('comes before another node that has it, and is not confused with a new one', () => {
    const swarm = createDb({ constraints: ON_LABEL })
    swarm.changeNode('node3', { Availability: 'drain', Labels: { db: 'true' } })
    assert.equal(listFixes(removeLabel(swarm), 'pending')[0], 'Give node2 the label db=true again')
    run(swarm, 'docker service update --constraint-rm node.labels.db==true --constraint-add node.labels.typo==x app')
    assert.doesNotMatch(listFixes(swarm, 'pending').join(), /again/)
  })

  test('gets no command for a node that is not the home', () => {
    const swarm = createDb({ constraints: ON_LABEL })
    swarm.changeNode('node3', { Labels: { db: 'true' } })
    removeLabel(swarm).pass(5 * MINUTE_MS)
    removeLabel(swarm, 'node3')
    assert.match(
      listFixes(swarm, 'pending').join(),
      /^Give node3 the label db=true again\. Warning: app starts empty unless/,
    )
    assert.doesNotMatch(listCommands(swarm).join(), /label-add/)
  })

  test('warns of a database that needs a second label, if a node has that one', () => {
    const listWarned = zone => {
      const db = boundSpec('db', { hasVolume: true, constraints: [...ON_LABEL, 'node.labels.zone==b'] })
      const swarm = swarmWith([boundSpec('app', { constraints: ON_LABEL }), db], 0)
      swarm.changeNode('node2', { Labels: { db: 'true', zone: 'b' } })
      swarm.changeNode('node3', { Labels: { zone } })
      swarm.pass(DAY_MS)
      loseNode(swarm)
      run(swarm, 'docker node rm node2')
      return listFixes(swarm, 'pending').find(text => text.includes('label'))
    }
    assert.match(listWarned('b'), /^Give a node the label db=true\. Warning: db starts empty/)
    assert.equal(listWarned('a'), 'Give a node the label db=true')
  })
})

describe('a constraint that no node meets', () => {
  test('may be removed if it names a removed node, and no new node is advised before', () => {
    const swarm = createDb({ constraints: ['node.hostname==node2'], port: 80, memoryBytes: 6e9 })
    loseNode(swarm)
    assert.deepEqual(listFixes(swarm, 'pending'), ['Bring node2 back'])
    run(swarm, 'docker node rm node2')
    const [first, second] = listFixes(swarm, 'pending')
    assert.match(first, /^No node is named node2: /)
    assert.match(second, /^Or remove the constraint, if it is wrong\. Warning: app starts empty unless/)
  })

  test('is corrected if its key is the name of a label', () => {
    const swarm = createDb({ constraints: ['db==true'] })
    const { text, commands } = findAdvice(swarm, 'pending')
    assert.equal(text, 'app.1 is pending: a constraint has the unknown key db')
    run(swarm, commands[1])
    assert.deepEqual(listBroken(read(swarm)), [])
  })

  test('has its unknown key named for a global service too', () => {
    const swarm = createDb({ constraints: ['rack==a'], replicas: 'global' })
    assert.match(listFixes(swarm, 'no-node')[0], /^Swarm doesn't know the key rack: /)
  })

  test('stands before the crash loop of its client', () => {
    const cluster = read(
      swarmWith(
        [boundSpec('app', { image: 'crash:1' }), boundSpec('db', { constraints: ['node.labels.a==b'] })],
        MINUTE_MS,
      ),
    )
    const findings = diagnose(cluster)
    const lists = [
      findings.slice(0, 2).map(({ service }) => service),
      listBroken(cluster),
      [...findBrokenObjects(cluster, findings).values()].map(({ name }) => name),
    ]
    for (const names of lists) assert.deepEqual(names, ['db', 'app'])
  })
})

test('the warning for one service does not hide that for another', () => {
  const cluster = read(swarmWith(['app', 'mail'].map(name => boundSpec(name, { hasVolume: true }))))
  const { node } = cluster.nodes.find(({ name }) => name === 'node2')
  const drain = operationRemedy('run-elsewhere', 'Drain', { kind: 'drain', nodeId: node.id, name: 'node2' }, cluster)
  const [text] = guardRemedies([drain], cluster, { service: serviceNamed(cluster, 'app') }).map(formatRemedy)
  assert.match(text, /app starts empty.*mail starts empty/)
})

test('no new machine is advised while a database could start empty on it', () => {
  const swarm = createDb()
  swarm.changeNode('node3', { Availability: 'drain' })
  loseNode(swarm)
  assert.deepEqual(findAdvice(swarm, 'single-manager').helps, [
    "Don't add or label a node while app could start empty there",
  ])
})

describe('sentences', () => {
  test('leave out a fix that is not safe, and versions that do not run', () => {
    const swarm = swarmWith(boundSpec('app', { update: { Parallelism: 1, Order: 'start-first' } }))
    deploy(swarm, 'crash:1')
    assert.deepEqual(findAdvice(swarm, 'single-replica').helps, [])
    assert.equal(findAdvice(swarm, 'update-paused').why, 'Swarm does not continue the update by itself')
  })

  test('name no usual cause under the error of a task', () => {
    const [task] = read(swarmWith(boundSpec('app', { constraints: ['node.labels.a==b'] }), MINUTE_MS)).snapshot.tasks
    const explain = one => explainTaskState(one, { service: null, node: '' }).causes
    assert.equal(explain(task), '')
    assert.match(explain({ ...task, error: '' }), /overloaded/)
  })
})
