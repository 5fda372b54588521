import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { formatPlanAsMarkdown, formatPlanAsText } from '../../../../source/cli/commands/plan/format-plan.ts'
import {
  type CommandPlan,
  type PlannedProblem,
  toPlanJson,
} from '../../../../source/operations/commands/command-plan.ts'
import { planRequests, printPlan, withContainer, withTaskSettings } from '../../../helpers/operations/command-plans.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

function planWith(label: string, output: string) {
  const swarm = simulatedSwarm()
  swarm.create(serviceSpec('shop_api', { replicas: 3 }))
  swarm.pass(60_000)
  return planRequests(
    swarm,
    ({ changeService }) =>
      changeService('shop_api', spec => ({ ...withContainer({ Image: 'redis:9' })(spec), Labels: { note: label } })),
    { output },
  )
}

test('the text fits the terminal, and shows the output without repeated lines', () => {
  const plan = planWith('é', 'progress\nprogress\ndone\n')
  const text = formatPlanAsText(plan, { isAscii: true, palette: { theme: 'safe', depth: 1 }, columns: 60 })
  assert.match(text, /^progress\ndone\n\n~ shop_api\n {4}image redis:8 -> redis:9/)
  for (const line of text.split('\n')) assert.match(line, /^[ -~]{0,60}$/)
})

test('control characters of the swarm and of the command do not reach the terminal', () => {
  const plan = planWith('\u001b]0;title\u0007', '\u001b[2J\u009b31m\u0007')
  const text = formatPlanAsText(plan, { isAscii: false, palette: { theme: 'safe', depth: 1 }, columns: 200 })
  for (const printed of [text, formatPlanAsMarkdown(plan)]) assert.doesNotMatch(printed.replaceAll('\n', ''), /\p{Cc}/u)
})

test('texts can neither add Markdown nor mention people', () => {
  const markdown = formatPlanAsMarkdown(planWith('<b>x</b> | [a](b) @all', '```\n# title'))
  assert.match(markdown, /^### Plan: the swarm changes \(1 changed\)\n/)
  assert.ok(
    markdown.includes(
      '| `~` | shop\\_api | image redis:8 → redis:9<br>label note → \\<b\\>x\\</b\\> \\| \\[a\\](b) `@all`<br>',
    ),
  )
  assert.ok(markdown.includes('````\n```\n# title\n````'))
})

test('a label of 1 MB is shortened, and stays whole in JSON', () => {
  const plan = planWith('long '.repeat(200_000), '')
  for (const printed of [printPlan(plan), formatPlanAsMarkdown(plan)])
    assert.ok(printed.length < 1_000, printed.slice(0, 1_000))
  assert.equal(toPlanJson(plan).objects[0].fields.at(-1).to.length, 1_000_000)
})

describe('a plan of 18 services', () => {
  const swarm = simulatedSwarm()
  const names = Array.from({ length: 17 }, (_, index) => `shop_order-confirmation-${index + 1}`)
  const route = host => ({ rule: `Host(shop.example.com) || Host(${host}.example.com) || Host(shop.example.org)` })
  for (const name of names) swarm.create({ ...serviceSpec(name, { replicas: 2 }), Labels: route('old') })
  swarm.pass(60_000)
  const plan = planRequests(
    swarm,
    ({ call, changeService }) => {
      const mounts = withContainer({
        Image: 'shop/files:1',
        Mounts: [{ Type: 'volume', Source: 'data', Target: '/data' }],
      })
      call('POST', '/services/create', mounts(serviceSpec('shop_db', { ports: [8080, 8443] })))
      call('DELETE', `/services/${names[16]}`)
      changeService(names[15], withTaskSettings({ Placement: { Constraints: ['node.labels.gpu==yes'] } }))
      changeService(names[0], spec => ({ ...mounts(spec), Labels: route('new') }))
      for (const name of names.slice(1, 5)) changeService(name, withContainer({ Image: 'redis:9' }))
      for (const name of names.slice(5, 15)) changeService(name, spec => spec)
    },
    { output: names.map(name => `Updating service ${name} (id: abc)`).join('\n') },
  )
  const text = formatPlanAsText(plan, { isAscii: false, columns: 80, rows: 24 })
  const changes = '1 new, 6 changed, 1 removed'

  test('begins with the trouble and ends with the verdict in a terminal', () => {
    assert.equal(text.match(/^[✗!~+=-]/gm).join(''), '!!-+~~~~~~=', text)
    assert.match(text, /^! shop_order-confirmation-16: 1 of 2 tasks running afterwards: no node meets/)
    assert.ok(
      text.endsWith(`Errors above: shop_order-confirmation-16\nHarmful: 1 error, 1 warning; ${changes}\n`),
      text,
    )
    assert.doesNotMatch(text, /.{81}|Updating/)
  })

  test('has one change in each line, and the ports and mounts of a new service', () => {
    assert.match(
      text,
      /^ {4}label rule ….*Host\(old\.example\.com… → ….*Host\(new\.example\.com…\n {4}mount data at \/data added$/m,
    )
    assert.match(text, /^\+ shop_db\n {4}image shop\/files:1, 1 replica on any of 5 nodes$/m)
    assert.match(text, /^ {4}ports 8080:80, 8443:80\n {4}mount data at \/data$/m)
  })

  test('begins with the verdict and the trouble in Markdown', () => {
    assert.ok(
      formatPlanAsMarkdown(plan).startsWith(`### Plan: harmful (1 error, 2 warnings; ${changes})\n\n- \`!\` **shop`),
    )
  })

  test('has only the documented fields in JSON', () => {
    const json = toPlanJson(plan)
    const listKeys = objects => [...new Set(objects.flatMap(Object.keys))].join(' ')
    assert.equal(
      listKeys([json]),
      'result command exitCode exceededLimit output requestCount unansweredRequests objects quorum isSettled durationMs unknowns advice',
    )
    assert.equal(listKeys(json.objects), 'kind name change fields tasks problems')
    assert.equal(listKeys(json.objects.flatMap(({ problems }) => problems)), 'severity kind text')
    assert.equal(listKeys(json.advice), 'kind services details text')
  })
})

for (const [output, cause] of [
  [
    "unknown flag: --x\n\nUsage:  docker service update\n\nRun 'docker service update --help' for more",
    'unknown flag: --x',
  ],
  [
    'yaml: unmarshal errors:\n  line 3: key "a" already defined',
    'yaml: unmarshal errors: line 3: key "a" already defined',
  ],
  ['yaml: invalid trailing UTF-8 octet', 'yaml: invalid trailing UTF-8 octet; save the stack file as UTF-8'],
  [
    'yaml: control characters are not allowed',
    'yaml: control characters are not allowed; save the stack file as UTF-8',
  ],
  ['service update paused\noverall progress: 1 out of 2 tasks\n1/2: running\n2/2:', 'service update paused'],
]) {
  test(`a failed command has the cause "${cause}"`, () => {
    const plan = planRequests(simulatedSwarm(), () => {}, { exitCode: 1, output })
    assert.ok(printPlan(plan).endsWith(`✗ ${cause} (exit code 1)\n\nThe command failed: 1 error\n`), printPlan(plan))
  })
}

describe('each harm once', () => {
  function planDrain(names: readonly string[]): CommandPlan {
    const swarm = simulatedSwarm()
    const pin = withTaskSettings({ Placement: { Constraints: ['node.hostname==node4'] } })
    for (const name of names) swarm.create(pin(serviceSpec(name, { replicas: 1 })))
    swarm.pass(60_000)
    return planRequests(swarm, ({ changeNode }) => changeNode('node4', { Availability: 'drain' }))
  }
  const drain = planDrain(['shop_db'])

  test('a terminal shows a service that stays down in one line, with the cause', () => {
    const text = formatPlanAsText(drain, { columns: 80, rows: 24 })
    assert.deepEqual(text.match(/.*shop_db.*/g), ['✗ shop_db: 0 of 1 task running afterwards: node4 is drained'])
    assert.ok(text.endsWith('\nHarmful: 1 error; 2 changed\n'), text)
  })

  test('a pipe gets a line for each problem', () => {
    assert.deepEqual(printPlan(drain).match(/.*shop_db.*/g), [
      '✗ shop_db: 0 of 1 task running afterwards',
      "! shop_db: 1 task can't be scheduled: node4 is drained",
      "~ shop_db     1 task can't be scheduled",
      'Errors above: shop_db',
    ])
  })

  test('every service that stays down is named', () => {
    const names = Array.from({ length: 25 }, (_, index) => `shop_db-${index + 10}`)
    assert.deepEqual(formatPlanAsText(planDrain(names), { columns: 80, rows: 50 }).match(/shop_db-\d+/g), names)
  })

  test('the errors are repeated only if the prompt would push the first of them out of sight', () => {
    for (const columns of [40, 80]) {
      const { length } = formatPlanAsText(drain, { columns }).trimEnd().split('\n')
      assert.doesNotMatch(formatPlanAsText(drain, { columns, rows: length + 1 }), /Errors above/)
      assert.match(formatPlanAsText(drain, { columns, rows: length }), /^Errors above: shop_db$/m)
    }
  })

  const showProblems = (...problems: readonly PlannedProblem[]): readonly string[] | null => {
    const objects = drain.objects.map(object => (object.name === 'shop_db' ? { ...object, problems } : object))
    return formatPlanAsText({ ...drain, objects }, { columns: 120 }).match(/.*shop_db.*/g)
  }
  const short: PlannedProblem = {
    severity: 'warning',
    kind: 'downtime',
    text: '1 of 3 tasks running afterwards',
    risk: { kind: 'stays-short' },
  }
  const failing: PlannedProblem = { severity: 'error', kind: 'failing', text: 'new tasks fail: exit code 1' }
  const unplaced: PlannedProblem = {
    severity: 'error',
    kind: 'unplaced',
    text: "1 task can't be scheduled: node4 is drained",
    risk: { kind: 'pending' },
  }

  test('a shortage has the symbol of its cause, if that is worse', () => {
    assert.equal(
      showProblems(failing, short)?.[0],
      '✗ shop_db: 1 of 3 tasks running afterwards: new tasks fail: exit code 1',
    )
    assert.deepEqual(showProblems(unplaced, short), ['! shop_db: 1 of 3 tasks running afterwards: node4 is drained'])
  })

  test('two causes keep their lines', () => {
    assert.deepEqual(showProblems(unplaced, failing, short), [
      `✗ shop_db: ${failing.text}`,
      `! shop_db: ${unplaced.text}`,
      `! shop_db: ${short.text}`,
    ])
  })

  test('tasks that wait stay among the changes if no error names them', () => {
    assert.deepEqual(showProblems(), ["~ shop_db     1 task can't be scheduled"])
  })
})
