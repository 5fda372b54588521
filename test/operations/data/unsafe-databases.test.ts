/* A new database whose own settings endanger its data. The plan that creates it and the doctor must agree. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { judgePlan } from '../../../source/operations/commands/command-plan.ts'
import { colourOf } from '../../../source/operations/consequences/consequence.ts'
import { judgeCluster } from '../../../source/operations/remedies/judge-cluster.ts'
import { applyCommand } from '../../helpers/operations/apply-command.ts'
import { planRequests, printPlan, withContainer } from '../../helpers/operations/command-plans.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { askWithPlan, readCluster } from '../risks/play-confirmation.ts'

const at = (Target, more = {}) => ({ Mounts: [{ Type: 'volume', Source: 'data', Target, ...more }] })
const MYSQL = { Image: 'mysql:8.4' }
const RABBIT = { Image: 'rabbitmq:4', ...at('/var/lib/rabbitmq') }
const POSTGRES = { Image: 'postgres:17', ...at('/var/lib/postgresql/data') }
const START_FIRST = { update: { Order: 'start-first' } }

const DELETED = 'the data is deleted with each task: give it a named volume at /var/lib/mysql'
const EMPTY = 'each new task starts empty: set a hostname, which names its data folder'
const SHARED = 'two tasks may write to the same data in each update: use the order stop-first'

const specOf = (name, container, { labels = {}, ...options } = {}) => ({
  ...withContainer(container)(serviceSpec(name, options)),
  Labels: labels,
})

const findTips = swarm => judgeCluster(readCluster(swarm)).advice.filter(({ kind }) => kind === 'unsafe-database')

for (const [what, container, options, expected] of [
  ['MySQL without a volume', MYSQL, {}, DELETED],
  ['MySQL with an anonymous volume', { ...MYSQL, ...at('/var/lib/mysql', { Source: '' }) }, {}, DELETED],
  ['RabbitMQ without a hostname', RABBIT, {}, EMPTY],
  ['PostgreSQL with start-first', POSTGRES, START_FIRST, SHARED],
  ['PostgreSQL with start-first, and one task per node', POSTGRES, { ...START_FIRST, maxReplicasPerNode: 1 }, null],
  ['PostgreSQL with stop-first', POSTGRES, {}, null],
  ['RabbitMQ with a hostname', { ...RABBIT, Hostname: 'mq' }, {}, null],
  ['an image that is only named like MySQL', { Image: 'shop/mysql:1' }, {}, null],
  ['Redis', { Image: 'redis:8' }, {}, null],
  ['Valkey with start-first', { Image: 'valkey/valkey:8', ...at('/data') }, START_FIRST, null],
  ['MySQL in a tmpfs', { ...MYSQL, ...at('/var/lib/mysql', { Type: 'tmpfs', Source: '' }) }, START_FIRST, null],
  ['MySQL at 0', MYSQL, { replicas: 0 }, null],
  ['MySQL with accept-risk', MYSQL, { labels: { 'swarmtop.accept-risk': 'true' } }, null],
  ['MySQL with accept-data-loss', MYSQL, { labels: { 'swarmtop.accept-data-loss': 'true' } }, null],
])
  test(`${what} gets ${expected ? 'a warning and a tip' : 'neither'} on a single node`, () => {
    const swarm = simulatedSwarm({ managers: 1, workers: 0 })
    const spec = specOf('db', container, options)
    const plan = planRequests(swarm, ({ call }) => call('POST', '/services/create', spec))
    assert.deepEqual(
      plan.objects[0].problems.map(({ severity, text }) => `${severity}: ${text}`),
      expected ? [`warning: ${expected}`] : [],
    )
    assert.equal(judgePlan(plan), 'changes', printPlan(plan))
    swarm.create(spec)
    swarm.pass(60_000)
    const notes = findTips(swarm).flatMap(({ subjects }) => subjects.map(({ note }) => note))
    assert.deepEqual(notes, expected ? [expected.split(':')[0]] : [])
  })

test('the confirmation of a new service has the warning in yellow', () => {
  const operation = { kind: 'create-service', name: 'db', image: 'mysql:8.4', options: [], args: [] }
  const { risks } = askWithPlan(simulatedSwarm({ managers: 1, workers: 0 }), operation)
  assert.deepEqual(
    risks.map(risk => `${colourOf(risk)} ${risk.text}`),
    [`yellow db: ${DELETED}`],
  )
})

test('several databases share one tip, with a fix for each; the command ends its part and replaces no task', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 0 })
  for (const spec of [specOf('a', MYSQL), specOf('b', RABBIT), specOf('c', POSTGRES, START_FIRST)]) swarm.create(spec)
  swarm.pass(60_000)
  const [tip, other] = findTips(swarm)
  const hostname = swarm.tasks('b')[0].Status.ContainerStatus.ContainerID.slice(0, 12)
  assert.deepEqual([tip.text, other], ['3 databases can lose their data', undefined])
  assert.match(tip.why, /^For a, the data is deleted with each task\. For b, each new task starts empty\. For c, two/)
  assert.deepEqual(tip.helps, [
    'For a, save its data from the running task, then give it a named volume at /var/lib/mysql',
    `For b, give it the hostname ${hostname}, which names its data folder now, also in the stack file or deploy tool`,
    'For c, stop the old task first, also in the stack file or deploy tool',
  ])
  applyCommand(swarm, tip.commands[0])
  swarm.pass(60_000)
  assert.deepEqual([findTips(swarm)[0].subjects.length, swarm.tasks('c').length], [2, 1])
})
