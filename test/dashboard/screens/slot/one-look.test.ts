/* The why page in a small terminal: its verdict, the cause, and the fixes. */

import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { DAY_MS, HOUR_MS } from '../../../../source/basics/time-units.ts'
import { slotFacts } from '../../../../source/dashboard/screens/slot/why.ts'
import { GOOD } from '../../../../source/text/theme/theme.ts'
import { Onlookers } from '../../../helpers/dashboard/onlookers.ts'
import { boundSpec } from '../../../helpers/operations/panel-swarm.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

const MIB = 2 ** 20
const exits = (afterMs, code, pattern = '') => ({
  exit: { chance: 1, afterMs: [afterMs, afterMs], code },
  exitPattern: [...pattern].map(sign => sign === 'x'),
})
const IMAGES = {
  'crash:1': exits(8_000, 1),
  'broken:1': exits(200, 1),
  'pdf:1': exits(50_000, 137, 'xx....'),
  'queue:1': exits(30_000, 0),
  'locks:1': exits(2_000, 1, `.${'x'.repeat(60)}`),
  'late:1': exits(HOUR_MS, 1, '.x....'),
  'last:1': exits(2_000, 1, `...${'x'.repeat(60)}`),
  'worker:1': exits(DAY_MS, 0),
  'third:1': exits(2_000, 1, `..${'x'.repeat(60)}`),
}

function watch(context, specs, options = {}) {
  const swarm = simulatedSwarm({ managers: 1, workers: 0, images: IMAGES, ...options })
  for (const spec of specs) swarm.create(spec)
  const seen = new Onlookers(context, swarm)
  seen.app.happen({ kind: 'resized', columns: 80, rows: 24 })
  return seen.pass(20, 5)
}

function change(seen, name, edit) {
  seen.swarm.changeService(name, old => {
    const spec = structuredClone(old)
    edit(spec)
    return spec
  })
  return seen
}

const deploy = (seen, name, Image) =>
  change(seen, name, spec => Object.assign(spec.TaskTemplate.ContainerSpec, { Image }))
const scale = (seen, name, Replicas) => change(seen, name, spec => Object.assign(spec.Mode.Replicated, { Replicas }))
const withLimit = spec => ({
  ...spec,
  TaskTemplate: { ...spec.TaskTemplate, Resources: { Limits: { MemoryBytes: 24 * MIB } } },
})

test('a crash loop begins with its verdict and has nothing green, also between two crashes', context => {
  const seen = watch(context, [serviceSpec('api', { image: 'crash:1' })]).pass(60, 2)
  for (let second = 0; second < 30 && !seen.why().includes('attempt: running'); second++) seen.pass(1)
  const { state } = seen.app.press('w')
  const facts = slotFacts(state)
  assert.match(seen.why(), /^problem: ▲ Keeps crashing\n: Exit code 1, \d+ times.*New attempt: running/s)
  assert.ok(facts.every(({ parts }) => parts.every(part => part.look !== GOOD && part.state !== 'running')))
  const styleOf = text => frameOf(state, { depth: 256 }).match(new RegExp(`(38;5;\\d+)m[^m]*${text}`))[1]
  assert.equal(styleOf('1 of 1 running'), styleOf('▲ Keeps'))
})

describe('the fixes of a paused update', () => {
  function pause(context) {
    const seen = watch(context, [serviceSpec('api', { replicas: 2, update: { Parallelism: 1, Delay: 20e9 } })])
    seen.swarm.pass(DAY_MS)
    return deploy(seen.pass(1), 'api', 'broken:1').pass(60, 2)
  }

  test('begin under the cursor, below the verdict and the change, and only that one has its command', context => {
    const screen = pause(context).screen('w')
    assert.match(
      screen,
      /problem .*changed .*› fix +▸ Roll back first.*\$ docker service rollback api.*▸ Or resume the update [^\n]*✗ risky/s,
    )
    assert.doesNotMatch(screen, /docker service update|Resumes/)
  })

  test('take one key each, and the next one unfolds with the verdict still in sight', context => {
    const screen = pause(context).screen('w', 'down')
    assert.match(screen, /problem .*› +▸ Or resume the update.*✗ Resumes.*\$ docker service update api/s)
    assert.doesNotMatch(screen, /docker service rollback/)
  })

  test('repeat their warnings when they are copied', context => {
    const { app } = pause(context)
    assert.match(app.press('w', 'down', 'c').notice, /^Copied a fix with 2 warnings\. Resumes.*No rollback/)
    assert.equal(app.effects.findLast(({ kind }) => kind === 'copy').text, 'docker service update api')
  })

  test('never show a command without its warning, wherever the cursor is, on any page and in any height', context => {
    const { app } = pause(context)
    const start = app.state
    for (const page of [
      ['w'],
      ['!', '/', ...'paused', 'enter', 'tab'],
      ['3', 'enter'],
      ['3', 'enter', '/', ...'docker', 'enter'],
    ]) {
      let wasShown = false
      for (const rows of [14, 17, 24, 36]) {
        app.state = start
        app.happen({ kind: 'resized', columns: 100, rows }).press(...page)
        for (let step = 0; step < 14; step++) {
          const frame = frameOf(app.press('down').state)
          if (!frame.includes('docker service update api')) continue
          assert.match(frame, /✗ Resumes/)
          wasShown = true
        }
      }
      assert.equal(wasShown, !page.join('').includes('/docker'), page.join())
    }
  })
})

test('many unsuitable nodes leave the first fix in sight', context => {
  const holders = [1, 2, 3, 4, 5, 6, 7].map(number =>
    serviceSpec(`holder-with-a-long-name-${number}`, {
      memoryBytes: (1000 + 100 * number) * MIB,
      constraints: [`node.hostname==node${number}`],
    }),
  )
  const seen = watch(context, [...holders, serviceSpec('api', { memoryBytes: 64 * MIB })], {
    workers: 6,
    memoryBytes: 2048 * MIB,
  })
  change(seen, 'api', spec => Object.assign(spec.TaskTemplate.Resources.Reservations, { MemoryBytes: 1500 * MIB }))
  assert.match(
    seen.pass(60, 10).screen('w'),
    /problem .*cause +no node has room.*changed .*› fix .*\$ docker service rollback api.*unsuitable +node1: /s,
  )
  assert.equal(seen.why().match(/^unsuitable/gm).length, 7)
})

test('a node without room names its holders, unless a constraint excludes it', context => {
  const seen = watch(context, [serviceSpec('web', { replicas: 2, memoryBytes: 700 * MIB })], {
    workers: 1,
    memoryBytes: 2048 * MIB,
  })
  seen.swarm.create(serviceSpec('queue', { memoryBytes: 1500 * MIB, constraints: ['node.role==manager'] }))
  assert.deepEqual(
    seen
      .pass(30, 10)
      .why()
      .match(/^unsuitable.*/gm),
    [
      'unsuitable: node1: not enough memory: needs 1.5 GiB, 1.3 GiB free, 700 MiB held by web',
      'unsuitable: node2: does not meet node.role==manager',
    ],
  )
})

describe('a slot that runs again after a kill', () => {
  const kill = (context, seconds) =>
    watch(context, [withLimit(serviceSpec('pdf', { image: 'pdf:1' }))]).pass(seconds, 5)
  const CAUSE_AND_FIX = /^cause: It probably exceeded its memory limit of 24 MiB\n.*--limit-memory 48M pdf/ms

  test('has its cause and its fix from the first kill on', context => {
    const seen = kill(context, 75)
    assert.match(seen.screen(), /No problems/)
    assert.doesNotMatch(seen.screen(), /pdf\.1 failed once/)
    assert.match(seen.why(), CAUSE_AND_FIX)
  })

  test('is the first tip after the second kill, without an alert or an exit code', context => {
    const seen = kill(context, 600)
    assert.match(seen.screen(), /No problems.*\n.*pdf\.1 failed 2 times/)
    assert.deepEqual([seen.status().code, seen.alerts], [0, []])
    assert.doesNotMatch(seen.pass(600, 100).screen(), /failed 2 times/)
  })

  test('is opened from the tip while another service is selected', context => {
    const seen = watch(context, [serviceSpec('api'), withLimit(serviceSpec('pdf', { image: 'pdf:1' }))]).pass(300, 5)
    assert.match(seen.screen('w'), /Why: pdf\.1.*No problems in api\. Showing pdf\.1/s)
  })

  test('comes before the problem of another service only if the user has selected it', context => {
    const seen = kill(context, 200)
    seen.swarm.pass(8 * HOUR_MS)
    seen.swarm.create(serviceSpec('api', { image: 'crash:1' }))
    assert.match(seen.pass(60, 2).screen('w'), /Why: api\.1/)
    assert.match(seen.screen('3', 'end', 'w'), /Why: pdf\.1/)
  })

  test('keeps them for the next morning, until its settings change', context => {
    const seen = kill(context, 200)
    seen.swarm.pass(8 * HOUR_MS)
    assert.match(seen.pass(1).why(), /^state: pdf\.1 is running on node1\n: Exit code 137, .*last 8 h ago/)
    assert.match(seen.why(), CAUSE_AND_FIX)
    change(seen, 'pdf', spec => Object.assign(spec.TaskTemplate.Resources.Limits, { MemoryBytes: 48 * MIB }))
    assert.match(
      seen.pass(30, 10).why(),
      /^state: pdf\.1 is running on node1\nlog: .*\nchanged: .*\nearlier: .*last 8 h ago: [^\n]*$/,
    )
  })
})

describe('a task that has exited with 0', () => {
  const finish = (context, Condition, Labels = {}) =>
    watch(context, [{ ...serviceSpec('queue', { image: 'queue:1', restart: { Condition } }), Labels }]).pass(30, 10)

  test('under on-failure can keep running, with a red warning', context => {
    const seen = finish(context, 'on-failure')
    const warning = /✗ A migration or setup task would run again and again/
    assert.match(
      seen.why(),
      /on-failure does not restart a task after exit code 0\nlog: .*\nfix: If it should keep running/,
    )
    assert.match(seen.why(), warning)
    assert.match(seen.why(), /--restart-condition any queue/)
  })

  test('after a day of work is no migration', context => {
    const seen = watch(context, [serviceSpec('queue', { image: 'worker:1', restart: { Condition: 'on-failure' } })])
    seen.swarm.pass(DAY_MS)
    assert.match(seen.pass(60, 10).why(), /--restart-condition any queue/)
    assert.doesNotMatch(seen.why(), /migration/)
  })

  test('gets no fix if its service is meant to end', context => {
    for (const seen of [finish(context, 'none'), finish(context, 'on-failure', { 'swarmtop.keeps-running': 'false' })])
      assert.match(seen.why(), /^state: queue\.1 completed .*\nlog: .*$/)
  })
})

test('an eviction is the cause only until a later task has run', context => {
  const swarm = simulatedSwarm({ managers: 1, workers: 1 })
  const label = Labels => swarm.changeNode('node2', { Labels })
  label({ db: 'yes' })
  swarm.create(serviceSpec('db', { constraints: ['node.labels.db==yes'] }))
  const seen = new Onlookers(context, swarm).pass(30, 10)
  label({})
  assert.match(seen.pass(30, 10).why(), /^cause: .*node2 no longer met the constraints/m)
  label({ db: 'yes' })
  assert.doesNotMatch(seen.pass(60, 10).why(), /^cause/m)
  swarm.strike('node2', 'poweroff')
  assert.match(seen.pass(60, 10).why(), /^problem: ✗ .*\ncause: node2 is down, and no other node meets [^\n]*\nfix/)
})

describe('an added replica that keeps exiting', () => {
  const add = (context, options, replicas = 2) =>
    scale(watch(context, [boundSpec('pdf', { image: 'locks:1', hasVolume: true, ...options })]), 'pdf', replicas).pass(
      40,
      2,
    )

  test('uses the volume of the first, and the earlier number of replicas ends that', context => {
    const seen = add(context)
    for (const text of [seen.why(), seen.status().text])
      assert.match(
        text,
        /It uses the same volume pdf-data as pdf\.1 on node1.*Return to 1 replica.*docker service scale pdf=1/s,
      )
    assert.equal(scale(seen, 'pdf', 1).pass(60, 10).status().code, 0)
  })

  test('has no such cause without a volume, or if two replicas have shared it', context => {
    for (const seen of [add(context, { hasVolume: false }), add(context, { image: 'third:1', replicas: 2 }, 3)]) {
      assert.match(seen.why(), /^problem: . Keeps crashing/)
      assert.doesNotMatch(seen.why(), /same volume|Return to/)
    }
  })

  test('has no such cause if it has worked, or if other added replicas work', context => {
    const late = add(context, { image: 'late:1' })
    late.swarm.pass(HOUR_MS)
    for (const seen of [late.pass(1), add(context, { image: 'last:1' }, 4)]) {
      assert.match(seen.why(), /^: Exit code 1, /m)
      assert.doesNotMatch(seen.why(), /same volume|Return to/)
    }
  })

  test('is not sent back to a number that has failed too', context => {
    const seen = scale(add(context), 'pdf', 3).pass(120, 2)
    assert.match(seen.why(), /same volume/)
    assert.doesNotMatch(seen.why(), /Return to/)
  })

  test('is named in the verdict on the page of the replica that works', context => {
    assert.match(add(context).screen(...':why pdf.1', 'enter'), /problem +▲ pdf\.2: it uses the same volume/)
  })

  test('has no such cause after another change', context => {
    const seen = change(add(context), 'pdf', spec => Object.assign(spec.Labels, { team: 'shop' })).pass(30, 2)
    assert.doesNotMatch(seen.why(), /same volume/)
  })
})
