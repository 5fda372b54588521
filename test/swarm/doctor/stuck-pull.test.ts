import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

/** From Docker 29.7, a task stays Preparing for good after a failed name lookup. */

const [OLD, NEW] = ['registry.example:5000/shop/api:1', 'registry.example:5000/shop/api:2']
const CAUSE = "can't pull: lookup registry.example on"

type Options = Parameters<typeof serviceSpec>[1]

function setDns({ swarm }: Onlookers, isBroken: boolean): void {
  for (const machine of Object.values(swarm.simulator.world.machines)) machine.isDnsBroken = isBroken
}

function start(context: TestContext, images = {}, workers = 0): Onlookers {
  const swarm = simulatedSwarm({ managers: 1, workers, engines: ['29.7.2'], images: { [OLD]: {}, [NEW]: images } })
  return new Onlookers(context, swarm)
}

/** api has run for a minute. Then the name servers fail, and a deploy begins. */
function deploy(context: TestContext, options: Options = {}): Onlookers {
  const seen = start(context)
  seen.swarm.create(serviceSpec('api', { ...options, image: OLD }))
  setDns(seen.pass(60, 20), true)
  seen.swarm.changeService('api', () => serviceSpec('api', { ...options, image: NEW }))
  return seen
}

function create(context: TestContext, change = spec => spec): Onlookers {
  const seen = start(context)
  setDns(seen, true)
  seen.swarm.create(change(serviceSpec('api', { image: NEW })))
  return seen
}

const listJsonTexts = (seen: Onlookers) =>
  seen.json().problems.flatMap(({ object, text }) => (object === 'service api' ? text : []))

describe('the JSON of status, and the text and the line of an alert', () => {
  test('have the cause of a stuck server', context => {
    const seen = deploy(context).pass(70, 5)
    const [text] = listJsonTexts(seen)
    assert.ok(text.startsWith(`api: 0 of 1 running; ${STUCK}`), text)
    assert.equal(seen.notices[0].alert.text, text)
    assert.ok(seen.notices[0].line.endsWith(` begin critical: ${text}`))
  })

  test('have the cause of a stuck job', context => {
    const seen = create(context, spec => ({ ...spec, Mode: { ReplicatedJob: {} } })).pass(700, 100)
    assert.ok(listJsonTexts(seen)[0].startsWith(`Job api is stuck: api.0 is still Preparing on node1: ${CAUSE}`))
  })

  test('have the short error of a rejected pull', context => {
    const seen = start(context, { isMissing: true })
    seen.swarm.create(serviceSpec('api', { image: NEW }))
    const text = `api: 0 of 1 running; can't pull: not found: ${NEW}`
    assert.deepEqual(listJsonTexts(seen.pass(40, 5)), [text])
    assert.equal(seen.notices[0].alert.text, text)
  })
})

const START_FIRST = { update: { Parallelism: 1, Order: 'start-first' } }
const STUCK = `api.1 is still Preparing on node1: ${CAUSE}`

const listSummaries = ({ notices }: Onlookers) => notices.map(({ alert }) => alert.summary)

const readWhy = (seen: Onlookers): string => seen.why().replaceAll('\n', ' ')

for (const [name, begin, kind, alertSeconds] of [
  ['a deploy of one replica', context => deploy(context), 'stuck-task', 35],
  ['a deploy of three replicas', context => deploy(context, { replicas: 3 }), 'stuck-task', 35],
  ['a start-first deploy', context => deploy(context, START_FIRST), 'update-blocked', 65],
  ['a new service', context => create(context), 'stuck-task', 35],
] as const) {
  describe(name, () => {
    const isStuck = (text: string) => text.replace(/api\.\d/g, 'api.1').includes(STUCK)

    test('is a problem with its cause after 30 s, everywhere', async context => {
      const seen = begin(context).pass(25, 5)
      assert.doesNotMatch(seen.screen(), /Problems 1/)
      assert.ok(seen.json().problems.every(({ kinds }) => !kinds.includes(kind)))
      seen.pass(10, 5)
      assert.ok(seen.json().problems.some(({ kinds }) => kinds.includes(kind)))
      assert.match(seen.screen(), /can't pull registry\.example:5000\/shop\/api:2: node1 can't resolve/)
      for (const text of [seen.status().text, await seen.pass(60, 10).report()]) assert.ok(isStuck(text), text)
      for (const text of [readWhy(seen), seen.status().text])
        assert.match(
          text,
          /node1 can't resolve registry\.example.*check the name and the DNS.*does not pull again.*--force api/s,
        )
      assert.match(seen.screen('w'), /failed to resolve reference "registry\.example:5000\/shop\/api:2": failed to do/)
    })

    test('has one alert, which names the error and does not read like a start', context => {
      const seen = begin(context)
      const summaries = listSummaries(seen.pass(alertSeconds, 5))
      assert.deepEqual(summaries.map(isStuck), [true], summaries.join())
      assert.doesNotMatch(summaries[0], /replacing|starting/)
      assert.equal(seen.pass(300, 50).notices.length, 1)
    })

    test('outlasts the repair of the name server, and ends with the force update', context => {
      const seen = begin(context).pass(70, 10)
      setDns(seen, false)
      assert.ok(isStuck(seen.pass(300, 100).status().text))
      seen.swarm.changeService('api', spec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: 1 } }))
      assert.equal(seen.pass(90, 10).status().code, 0)
      assert.match(seen.alerts.at(-1), /^end /)
    })
  })
}

for (const [name, options] of Object.entries({ 'stop-first': {}, 'start-first': START_FIRST })) {
  test(`the force update after a ${name} deploy warns of the rollback, which is the other way out`, context => {
    const seen = deploy(context, options).pass(40, 10)
    for (const text of [readWhy(seen), seen.status().text]) {
      assert.match(text, /force an update.*No rollback afterwards: api can't return to \S*api:1.*Or roll back/s)
      assert.equal(text.match(/roll back/gi).length, 1)
      assert.doesNotMatch(text, /stop-first|no node accepts/)
    }
    const { Version, Spec } = seen.swarm.services()[0]
    seen.swarm.call('POST', `/services/api/update?version=${Version.Index}&rollback=previous`, Spec)
    assert.equal(seen.pass(60, 10).status().code, 0)
  })
}

test('an error that comes after the alert gets a second one', context => {
  const seen = start(context, { pullMs: [100_000, 100_000] })
  seen.swarm.create(serviceSpec('api', { image: OLD }))
  setDns(seen.pass(60, 20), true)
  seen.swarm.changeService('api', () => serviceSpec('api', { image: NEW }))
  assert.deepEqual(seen.pass(300, 10).alerts, ['begin critical service api', 'worse critical service api'])
  const [first, second] = listSummaries(seen)
  assert.match(first, /an update is replacing its task$/)
  assert.ok(second.includes(STUCK), second)
})

test('the cause of a stuck task replaces that of the crash before it', context => {
  const seen = start(context)
  seen.swarm.create(serviceSpec('api', { image: OLD }))
  const { simulator } = seen.pass(60, 20).swarm
  setDns(seen, true)
  delete simulator.world.machines.node1.images[OLD]
  simulator.inject({ kind: 'kill-container', taskId: seen.swarm.tasks()[0].ID, exitCode: 1 })
  assert.match(seen.pass(40, 5).screen(), /can't pull \S+ node1 can't resolve/)
  assert.ok(listSummaries(seen)[0].includes(STUCK), listSummaries(seen)[0])
  assert.match(readWhy(seen), /does not pull again/)
})

test('a new service has no rollback to advise', context => {
  assert.doesNotMatch(create(context).pass(40, 10).status().text, /roll ?back/i)
})

test('a slow pull without an error stays silent', context => {
  for (const options of [{ replicas: 3 }, START_FIRST]) {
    const seen = start(context, { pullMs: [400_000, 400_000] })
    seen.swarm.create(serviceSpec('api', { ...options, image: OLD }))
    seen.pass(60, 20).swarm.changeService('api', () => serviceSpec('api', { ...options, image: NEW }))
    assert.deepEqual(seen.pass(300, 20).alerts, [])
    assert.match(seen.screen(), /No problems/)
  }
})

test('one-line texts about a rejected pull begin with the reason, and w has the whole error', async context => {
  const seen = start(context, { isPrivate: true })
  seen.swarm.create(serviceSpec('api', { image: OLD }))
  seen.pass(30, 10).swarm.changeService('api', () => serviceSpec('api', { image: NEW }))
  seen.pass(40, 5)
  const events = /```text(.*?)```/s.exec(await seen.report())[1]
  for (const text of [
    seen.screen(),
    seen.screen('3'),
    seen.screen('7'),
    seen.status().text,
    ...listSummaries(seen),
    events,
  ]) {
    assert.match(text, /can't pull: pull access denied/)
    assert.doesNotMatch(text, /failed to resolve/)
  }
  assert.match(seen.screen('w'), /failed to resolve reference "\S+": pull access denied/)
})
