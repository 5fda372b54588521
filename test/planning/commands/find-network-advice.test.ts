import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { formatPlanAsMarkdown } from '../../../source/cli/commands/plan/format-plan.ts'
import { judgePlan } from '../../../source/operations/commands/command-plan.ts'
import { listCommandRisks } from '../../../source/operations/commands/summarise-command-plan.ts'
import { judgeCluster } from '../../../source/operations/remedies/judge-cluster.ts'
import { planRequests, printPlan, withContainer, withTaskSettings } from '../../helpers/operations/command-plans.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { readCluster } from '../../operations/risks/play-confirmation.ts'

const listWarnings = plan => printPlan(plan).match(/^!.*/gm) ?? []
const createAll =
  specs =>
  ({ call }) =>
    specs.map(spec => call('POST', '/services/create', spec))

describe('a port with an address', () => {
  const publishing = (name, ...ports) => ({
    ...serviceSpec(name),
    EndpointSpec: {
      Ports: ports.map(([PublishedPort, TargetPort, Protocol = 'tcp']) => ({ PublishedPort, TargetPort, Protocol })),
    },
  })
  const SPECS = [
    publishing('db', [5432, 5432]),
    publishing('replica', [5433, 5432]),
    publishing('dns', [5432, 5432, 'udp']),
    publishing('admin', [5434, 80], [0, 9000], [7000, 81], [7001, 81]),
  ]
  const toWarning = port =>
    `time="2027-01-09T20:06:31Z" level=warning msg="ignoring IP-address (${port}) service will listen on '0.0.0.0'"\n`
  const planPorts = (...ports) =>
    planRequests(simulatedSwarm(), createAll(SPECS), { output: ports.map(toWarning).join('') })

  test('is a warning in each form of the plan, and keeps its result', () => {
    const plan = planPorts('127.0.0.1:5432:5432/tcp')
    const text = 'port 5432 opens on every address: Swarm ignores 127.0.0.1'
    assert.deepEqual(plan.advice, [{ kind: 'ignored-address', services: ['db'], details: ['5432'], text }])
    assert.equal(judgePlan(plan), 'changes')
    assert.ok(printPlan(plan).startsWith(`! db: ${text}\n`))
    assert.match(formatPlanAsMarkdown(plan).split('<details>')[0], /port 5432 opens on every address/)
    assert.deepEqual(
      listCommandRisks(plan).map(risk => [risk.weight, risk.text]),
      [['warning', `db: ${text}`]],
    )
  })

  for (const [ports, expected] of [
    [['[::1]:5433:5432/tcp'], 'replica: port 5433 opens on every address: Swarm ignores ::1'],
    [['::1:5433:5432/tcp'], 'replica: port 5433 opens on every address: Swarm ignores ::1'],
    [['10.0.0.1::9000/tcp'], 'admin: port 9000 opens on every address: Swarm ignores 10.0.0.1'],
    [['10.0.0.1:7000-7001:81/tcp'], 'admin: port 7000-7001 opens on every address: Swarm ignores 10.0.0.1'],
    [
      ['127.0.0.1:5432:5432/udp', '127.0.0.1:5434:80/tcp'],
      'ports 5432 and 5434 open on every address: Swarm ignores 127.0.0.1 · admin, dns',
    ],
  ])
    test(ports.join(' and '), () => assert.deepEqual(listWarnings(planPorts(...ports)), [`! ${expected}`]))

  test('that means every address gets no advice', () => assert.deepEqual(planPorts(':::5432:5432/tcp').advice, []))

  test('that no sent service has stays in the output', () => {
    const plan = planPorts('127.0.0.1:5432:80/tcp')
    assert.deepEqual(plan.advice, [])
    assert.match(printPlan(plan), /ignoring IP-address/)
  })
})

describe('two databases with one name on a network', () => {
  const database = (name, Aliases, stack = name.split('_')[0]) => ({
    ...withTaskSettings({ Networks: [{ Target: 'public', Aliases }] })(
      withContainer({
        Image: 'postgres:17',
        Mounts: [{ Type: 'volume', Source: name, Target: '/var/lib/postgresql/data' }],
      })(serviceSpec(name)),
    ),
    Labels: { 'com.docker.stack.namespace': stack },
  })

  function swarmWith(...specs) {
    const swarm = simulatedSwarm({ managers: 1, workers: 0 })
    swarm.call('POST', '/networks/create', { Name: 'public', Driver: 'overlay' })
    for (const spec of specs) swarm.create(spec)
    swarm.pass(30_000)
    return swarm
  }

  for (const [what, first] of [
    ['in another stack', database('prod_db', ['db'])],
    ['with capitals', database('prod_db', ['DB'])],
    ['without a stack', database('db', [], '')],
  ])
    test(`${what} get advice and a tip`, () => {
      const second = database('staging_db', ['db'])
      const plan = planRequests(swarmWith(first), createAll([second]))
      assert.deepEqual(listWarnings(plan), [
        `! staging_db: shares the name db with ${first.Name} on public: clients may reach the wrong database`,
      ])
      assert.deepEqual([judgePlan(plan), plan.advice[0].kind], ['changes', 'shared-name'])
      const tips = judgeCluster(readCluster(swarmWith(first, second))).advice.map(({ text }) => text)
      assert.ok(tips.includes('2 databases answer to the name db on one network'), tips.join('\n'))
    })

  test('are no advice for the deploy of another service', () => {
    const swarm = swarmWith(database('prod_db', ['db']), database('staging_db', ['db']))
    assert.deepEqual(planRequests(swarm, createAll([database('blog_sql', ['sql'])])).advice, [])
  })
})
