import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { HOUR_MS } from '../../../source/basics/time-units.ts'
import { askAboutCommand } from '../../../source/operations/commands/ask-command.ts'
import { toPlanJson } from '../../../source/operations/commands/command-plan.ts'
import { checkNode } from '../../../source/operations/maintenance/check-node.ts'
import { addPlanToQuestion } from '../../../source/operations/plan/explain-plan.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { summariseQuestion } from '../../../source/operations/questions/summary.ts'
import { findNewRisks } from '../../../source/operations/risks/find-new-risks.ts'
import { findRisks } from '../../../source/operations/risks/find-risks.ts'
import { planOperations } from '../../../source/planning/plan-operations.ts'
import { apiManager, apiNode, apiReading, apiService, apiTask, apiTasks, timeAgo } from '../../helpers/builders/api.ts'
import { clusterOf, nodeNamed, reportAdvice, serviceNamed } from '../../helpers/builders/cluster.ts'
import { bind, readOnly, volume } from '../../helpers/builders/mounts.ts'
import { forceUpdate, onNode } from '../../helpers/builders/operation.ts'
import { planRequests, printPlan, withContainer } from '../../helpers/operations/command-plans.ts'
import { readingOf, onNode as simulatedNode } from '../../helpers/planning-builders.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { createMaintenance } from '../maintenance/maintenance-builders.ts'

const nodes = [
  apiManager('m1', { isLeader: true }),
  ...[1, 2].map(n => apiNode({ name: `w${n}`, address: `10.0.1.${n}` })),
]

/** A plan takes only IDs of letters and digits. */
const withPlainIds = value =>
  JSON.parse(JSON.stringify(value).replace(/"(?:node|service|task)-[^"]*"/g, id => id.replace(/[-.]/g, '')))

/** The question before its plan has arrived, and with it. */
function ask(requested, fields) {
  const [operation, reading] = [requested, apiReading(fields)].map(withPlainIds)
  const cluster = clusterOf(reading)
  const first = createQuestion(operation, cluster)
  const plan = planOperations({ reading, operations: [operation] })
  assert.equal(plan.estimateReason, null)
  return [first, addPlanToQuestion(first, plan, cluster)]
}

const listLines = question => {
  const { risks, effects } = summariseQuestion(question)
  return [...risks, ...effects].map(({ text }) => text)
}
const listDetails = ({ consequences }) => consequences.map(({ text, fullText = text }) => fullText)

describe('the drain of a node to which seven services are tied', () => {
  const names = ['a', 'b', 'c', 'd', 'e', 'f', 'g'].map(letter => `db-${letter}`)
  const swarm = simulatedSwarm()
  for (const name of names) swarm.create(serviceSpec(name, { constraints: ['node.hostname==node5'] }))
  swarm.pass(60_000)
  const reading = readingOf(swarm)
  const drain = simulatedNode(swarm, 'drain', 'node5')
  const HEADLINE = '7 services stay down: db-a, db-b, db-c, db-d, db-e and 2 more'

  test('begins with the count, before the plan and with it, and the details name all', () => {
    for (const question of ask(drain, reading)) {
      assert.equal(listLines(question)[0], `${HEADLINE}. Only this node can run them`)
      const details = listDetails(question)
      assert.equal(details[0], '7 services stay down')
      for (const name of names) assert.ok(details.join().includes(name), name)
    }
  })

  test('has no new risk when the plan confirms it', () => {
    const [first, planned] = ask(drain, reading)
    assert.deepEqual(findNewRisks(first.risks, planned.risks), [])
  })

  test('begins with the same count as a docker command, whose JSON has no further fields', () => {
    const plan = planRequests(swarm, client => client.changeNode('node5', { Availability: 'drain' }))
    const question = askAboutCommand({ kind: 'other', words: ['docker'] }, { kind: 'plan', plan, filesDigest: '' })
    assert.deepEqual([listLines(question)[0], listDetails(question)[0]], [HEADLINE, '7 services stay down'])
    const problems = toPlanJson(plan).objects.flatMap(object => object.problems)
    assert.deepEqual([...new Set(problems.flatMap(Object.keys))], ['severity', 'kind', 'text'])
  })

  test('fails the same check of a maintenance, without a plan and with it', () => {
    const cluster = clusterOf(reading)
    const entry = nodeNamed(cluster, 'node5')
    for (const plan of [null, planOperations({ reading, operations: [drain] })]) {
      const input = { otherHostCount: 1, nodePlan: { nodeId: entry.node.id, plan } }
      const { verdict, text } = checkNode(entry, createMaintenance([]), cluster, input).find(
        ({ kind }) => kind === 'room',
      )
      assert.equal(verdict, 'bad')
      assert.equal(
        text,
        '7 services stay down: db-a, db-b, db-c, db-d, db-e, db-f and db-g. Only this node can run them',
      )
    }
  })
})

describe('a start-first update', () => {
  const nfs = volume('share', { type: 'nfs', o: 'addr=10.0.0.9', device: ':/export' })
  const CASES = [
    ['a volume', [volume('data')], ['w1'], true],
    ['a path', [bind('/srv/db')], ['w1'], true],
    ['a network share', [nfs], ['w1'], true],
    ['a volume on each of two nodes', [volume('data')], ['w1', 'w2'], true],
    ['a read-only volume', [readOnly(volume('data'))], ['w1'], false],
    ['a socket', [bind('/var/run/docker.sock')], ['w1'], false],
    ['an anonymous volume', [volume('')], ['w1'], false],
    ['a volume for each task', [volume('data-{{.Task.ID}}')], ['w1'], false],
    ['a volume that two tasks share already', [volume('data')], ['w1', 'w1'], false],
    ['a network share that two tasks share already', [nfs], ['w1', 'w2'], false],
  ] as const

  const warns = (fields, places) => {
    const services = [apiService({ name: 'db', replicas: places.length, updateOrder: 'start-first', ...fields })]
    return ask(forceUpdate('db'), { nodes, services, tasks: apiTasks('db', places) }).map(question =>
      listLines(question).some(line =>
        /^Two tasks of db may write to the same data .*--update-order stop-first$/.test(line),
      ),
    )
  }

  for (const [name, mounts, places, isWarned] of CASES) {
    test(`with ${name} ${isWarned ? 'warns' : 'does not warn'} of two writers`, () => {
      assert.deepEqual(warns({ mounts }, places), [isWarned, isWarned])
    })
  }

  test('does not warn with stop-first, or if the new task cannot get the same node', () => {
    for (const fields of [{ updateOrder: 'stop-first' }, { maxReplicasPerNode: 1 }])
      assert.deepEqual(warns({ mounts: [volume('data')], ...fields }, ['w1']), [false, false])
  })

  test('by a docker command warns too, unless the command changes the order', () => {
    const swarm = simulatedSwarm({ managers: 1, workers: 0 })
    swarm.create(withContainer({ Mounts: [volume('data')] })(serviceSpec('db', { update: { Order: 'start-first' } })))
    swarm.pass(60_000)
    const update = (Order: string) =>
      printPlan(
        planRequests(swarm, client =>
          client.changeService('db', spec => ({
            ...withContainer({ Image: 'redis:9' })(spec),
            UpdateConfig: { Order },
          })),
        ),
      )
    assert.match(update('start-first'), /two tasks may write to the same data at once \(data\)/)
    assert.doesNotMatch(update('stop-first'), /two tasks/)
  })
})

describe('a service whose image other nodes have rejected', () => {
  const readingWith = (rejecting: readonly string[], image = 'site:1') => ({
    nodes,
    services: [apiService({ name: 'site' })],
    tasks: [
      apiTask({ service: 'site', slot: 1, node: 'm1' }),
      ...rejecting.map((node, index) =>
        apiTask({
          service: 'site',
          slot: 1,
          node,
          image,
          state: 'rejected',
          error: 'No such image',
          createdAgoMs: 2 * HOUR_MS + index,
        }),
      ),
    ],
  })
  const drain = onNode('drain', 'm1')
  const isDrainAdvised = fields => reportAdvice(clusterOf(fields)).some(({ commands }) => /drain/.test(commands.join()))

  test('may stay down after a drain, which has no duration then and is not advised', () => {
    for (const question of ask(drain, readingWith(['w1', 'w2']))) {
      assert.equal(listLines(question)[0], 'w1 and w2 rejected this version: site may stay down')
      assert.doesNotMatch(listLines(question).join(), /down for|Takes/)
    }
    assert.doesNotMatch(listDetails(ask(drain, readingWith(['w1', 'w2']))[1]).join(), /down for|Takes/)
    assert.equal(isDrainAdvised(readingWith(['w1', 'w2'])), false)
  })

  test('gets a warning if one of two nodes has rejected it', () => {
    assert.ok(
      listLines(ask(drain, readingWith(['w1']))[1]).includes(
        'w1 rejected this version: new tasks of site may fail there',
      ),
    )
  })

  test('gets none if they rejected another version', () => {
    const fields = readingWith(['w1', 'w2'], 'site:0')
    assert.doesNotMatch(ask(drain, fields).flatMap(listLines).join(), /rejected/)
    assert.equal(isDrainAdvised(fields), true)
  })
})

describe('the drain of a task with max_attempts 3', () => {
  const askAfter = (restarts: number, Window = 0) => {
    const RestartPolicy = { Condition: 'any', MaxAttempts: 3, Window }
    const service = apiService({ name: 'queue' })
    const TaskTemplate = { ...service.Spec.TaskTemplate, RestartPolicy }
    const tasks = Array.from({ length: restarts + 1 }, (_, index) => ({
      ...apiTask({
        service: 'queue',
        slot: 1,
        node: 'w1',
        state: index === 0 ? 'running' : 'shutdown',
        createdAgoMs: (index + 2) * HOUR_MS,
      }),
      Spec: TaskTemplate,
    }))
    const services = [{ ...service, UpdatedAt: timeAgo(12 * HOUR_MS), Spec: { ...service.Spec, TaskTemplate } }]
    return ask(onNode('drain', 'w1'), { nodes, services, tasks }).map(question => listLines(question)[0])
  }

  test('names the limit and --restart-window after three restarts', () => {
    for (const line of askAfter(3))
      assert.match(line, /^queue stays down: .*3 restarts \(max_attempts\).*--restart-window/)
  })

  test('moves it after two restarts, or if they are older than the window', () => {
    for (const line of [...askAfter(2), ...askAfter(3, 3_600e9)]) assert.match(line, /^queue is down for /)
  })
})

test('two promotions are judged by their result, not by the step in between', () => {
  const operations = [onNode('promote', 'w1'), onNode('promote', 'w2')]
  const sequence = { kind: 'sequence', title: { action: 'promote', names: [], isUndo: false }, operations, undo: [] }
  assert.deepEqual(createQuestion(sequence, clusterOf({ nodes })).risks, [])
})

test('more tasks that leave their data, or that a removal stops, are a new risk', () => {
  const clusterWith = (replicas: number) =>
    clusterOf({
      nodes,
      services: [apiService({ name: 'db', replicas, mounts: [volume('data')] })],
      tasks: apiTasks('db', Array(replicas).fill('w1')),
    })
  const removal = { ...forceUpdate('db'), kind: 'remove-service' }
  for (const [operation, kind] of [
    [onNode('drain', 'w1'), 'data-left'],
    [removal, 'requested-stop'],
  ]) {
    const [one, three] = [1, 3].map(replicas => createQuestion(operation, clusterWith(replicas)).risks)
    assert.deepEqual(
      findNewRisks(one, three).map(risk => risk.kind),
      [kind],
    )
    assert.deepEqual(findNewRisks(three, one), [])
  }
})

test('a drain that stops the last working version begins with that, not with a short outage', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 1, images: { 'api:2': { isMissing: true } } })
  swarm.create(serviceSpec('api', { replicas: 2, image: 'api:1' }))
  swarm.pass(60_000)
  swarm.changeService('api', withContainer({ Image: 'api:2' }))
  swarm.pass(60_000)
  const cluster = clusterOf(readingOf(swarm))
  const { nodeId } = serviceNamed(cluster, 'api').slots.find(({ isRunning }) => isRunning).liveTask
  for (const question of ask({ kind: 'drain', nodeId, name: 'node' }, readingOf(swarm)))
    assert.equal(listLines(question)[0], 'api stays down: its new tasks fail')
})

test('a restart names the running servers with on-failure: all on Engine 29, else those in a network', () => {
  const restart = { Condition: 'on-failure' }
  const listTexts = (engineVersion: string) => {
    const swarm = simulatedSwarm({ managers: 1, workers: 0, engines: [engineVersion] })
    swarm.create(serviceSpec('web', { restart, replicas: 2 }))
    swarm.create(serviceSpec('agent', { restart, replicas: 'global' }))
    swarm.create(serviceSpec('idle', { restart, replicas: 0 }))
    swarm.create(serviceSpec('api'))
    swarm.create(serviceSpec('shop', { restart, ports: [80] }))
    swarm.pass(30_000)
    const cluster = clusterOf({ nodes: swarm.nodes(), services: swarm.services(), tasks: swarm.tasks() })
    const change = { kind: 'restart-engine', nodeId: cluster.nodes[0].node.id, name: 'node1' } as const
    return findRisks([change], cluster).flatMap(({ kind, text }) => (kind === 'may-stay-down' ? text : []))
  }
  assert.match(listTexts('28.5.2').join('\n'), /^Tasks of shop may stay down/)
  assert.match(listTexts('29.0.0').join('\n'), /^Tasks of shop, web, agent may stay down: .*on-failure[^\n]*$/)
})

describe('a service that runs only on w1', () => {
  const constraints = ['node.hostname==w1']
  const global = (places: readonly string[]) => ({
    nodes,
    services: [
      apiService({ name: 'proxy', mode: { Global: {} }, constraints: places.length === 1 ? constraints : [] }),
    ],
    tasks: places.map(node => apiTask({ service: 'proxy', node })),
  })
  const restart = fields => findRisks([onNode('restart-engine', 'w1')], clusterOf(fields)).map(({ text }) => text)

  test('is down until the node is back if it is global', () => {
    for (const question of ask(onNode('drain', 'w1'), global(['w1'])))
      assert.equal(listLines(question)[0], 'proxy stays down: only this node can run it')
    assert.deepEqual(restart(global(['w1'])), ['proxy is down until w1 is back'])
    assert.deepEqual(restart(global(['m1', 'w1', 'w2'])), [])
  })

  test('waits for a restarted node if it is tied to it, and may leave its data if not', () => {
    const db = fields => ({
      nodes,
      services: [apiService({ name: 'db', mounts: [volume('data')], ...fields })],
      tasks: apiTasks('db', ['w1']),
    })
    assert.deepEqual(restart(db({ constraints })), ['db is down until w1 is back'])
    assert.deepEqual(restart(db({})), [
      'db may start empty on another node: the data stays on w1 (data)',
      'db is down for a moment',
    ])
  })
})
