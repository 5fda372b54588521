import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { judgePlan } from '../../source/operations/commands/command-plan.ts'
import { explainPlan } from '../../source/operations/plan/explain-plan.ts'
import type { Plan } from '../../source/operations/plan/plan.ts'
import type { ApiService, ApiServiceSpec } from '../../source/swarm/api/service.ts'
import { type CopyClient, planRequests, printPlan, withContainer } from '../helpers/operations/command-plans.ts'
import { changeImage, forceUpdate, formatMoves, onNode, rehearseOn } from '../helpers/planning-builders.ts'
import { serviceSpec } from '../helpers/simulated-swarm.ts'
import { ENDING_SERVICES, swarmAfterRuns } from '../helpers/simulator/ending-services.ts'

const listRisks = (plan: Plan) => explainPlan(plan).flatMap(({ weight, text }) => (weight === 'info' ? [] : text))
const QUICK = withContainer({ Image: 'alpine', Command: ['sleep', '1'] })

for (const [name, spec] of Object.entries(ENDING_SERVICES)) {
  describe(`the plan for ${name}, which is not meant to keep running`, () => {
    test('shows one run and no risk for a force update and for another image', () => {
      const swarm = swarmAfterRuns()
      for (const operation of [forceUpdate(swarm, name), changeImage(swarm, name, 'work:2')]) {
        const plan = rehearseOn(swarm, [operation])
        assert.deepEqual(listRisks(plan), [])
        assert.match(formatMoves(plan).join('\n'), new RegExp(`^${name}\\.1 .*→ node\\d[^\\n]*$`))
        assert.ok(plan.end.afterMs < 60_000)
      }
    })

    const commands: readonly [string, (client: CopyClient) => unknown, string][] = [
      ['the same spec', ({ changeService }) => changeService(name, same => same), 'unchanged'],
      [
        'a label',
        ({ changeService }) => changeService(name, old => ({ ...old, Labels: { ...old.Labels, a: 'b' } })),
        'changes',
      ],
      ['a command that completes', ({ changeService }) => changeService(name, QUICK), 'changes'],
      ['a new one', ({ call }) => call('POST', '/services/create', QUICK({ ...spec, Name: 'new' })), 'changes'],
      ['a drain of its node', ({ changeNode }) => changeNode('node4', { Availability: 'drain' }), 'changes'],
    ]
    for (const [title, command, result] of commands) {
      test(`has no problem with ${title}`, () => {
        const plan = planRequests(swarmAfterRuns(), command)
        assert.deepEqual(
          plan.objects.flatMap(({ problems }) => problems),
          [],
        )
        assert.equal(judgePlan(plan), result)
        assert.ok(plan.durationMs < 60_000)
      })
    }

    test('ends badly if the new task fails', () => {
      const failing = withContainer({ Image: 'alpine', Command: ['false'] })
      assert.equal(
        judgePlan(planRequests(swarmAfterRuns(), ({ changeService }) => changeService(name, failing))),
        'harmful',
      )
    })
  })
}

test('a drain does not wait for the next run of a timer', () => {
  const swarm = swarmAfterRuns()
  const plan = rehearseOn(swarm, [onNode(swarm, 'drain', 'node4')])
  assert.deepEqual([plan.moves, listRisks(plan)], [[], []])
  assert.ok(plan.end.afterMs < 60_000)
})

test('a timer with a short delay lets the swarm settle', () => {
  const spec = { ...serviceSpec('poll', { restart: { Delay: 1e9 } }), Labels: { 'swarmtop.keeps-running': 'false' } }
  const plan = planRequests(swarmAfterRuns([]), ({ call }) => call('POST', '/services/create', QUICK(spec)))
  assert.equal(judgePlan(plan), 'changes')
})

test('a migration that has completed after failures does not count as failing', () => {
  const swarm = swarmAfterRuns([withContainer({ Image: 'work:slow' })(ENDING_SERVICES.migrate)])
  swarm.changeService('migrate', withContainer({ User: 'app' }))
  for (const _ of [1, 2]) {
    swarm.pass(10_000)
    const taskId = swarm.tasks('migrate').find(({ Status }) => Status?.State === 'running')?.ID ?? ''
    assert.equal(swarm.simulator.inject({ kind: 'kill-container', taskId, exitCode: 1 }), null)
  }
  swarm.pass(60_000)
  const plan = planRequests(swarm, ({ changeService }) => changeService('migrate', spec => spec))
  assert.deepEqual(
    plan.objects.flatMap(({ problems }) => problems),
    [],
  )
  assert.deepEqual(listRisks(rehearseOn(swarm, [forceUpdate(swarm, 'migrate')])), [])
})

test('a docker CLI that waits for a migration can go on, and the plan advises --detach', () => {
  const plan = planRequests(swarmAfterRuns(), ({ changeService, call }) => {
    changeService('migrate', QUICK)
    assert.equal((call('GET', '/services/migrate').value as ApiService).UpdateStatus?.State, 'completed')
  })
  assert.equal(judgePlan(plan), 'changes')
  assert.match(printPlan(plan), /add --detach.*1 task started on .*Assumed to complete: migrate/s)
})

test('the restart condition any is a warning for a migration, and changes no exit code', () => {
  const plan = planRequests(swarmAfterRuns(), ({ changeService }) =>
    changeService('migrate', spec => ({
      ...spec,
      TaskTemplate: { ...spec.TaskTemplate, RestartPolicy: { Condition: 'any' } },
    })),
  )
  assert.match(printPlan(plan), /✗ .*a migration or setup task would run again and again/)
  assert.equal(judgePlan(plan), 'changes')
})

describe('the failure action rollback', () => {
  const spec: ApiServiceSpec = { ...ENDING_SERVICES.migrate, UpdateConfig: { FailureAction: 'rollback', Monitor: 5e9 } }
  const planChange = (change: (spec: ApiServiceSpec) => ApiServiceSpec) =>
    planRequests(swarmAfterRuns([spec]), ({ changeService }) => changeService('migrate', change))

  test('undoes the update of a migration that completes within the monitor time', () => {
    assert.match(printPlan(planChange(QUICK)), /the update fails, and Swarm rolls it back/)
  })

  test('is a warning if the time of the run is unknown', () => {
    const plan = planChange(withContainer({ Image: 'work:2' }))
    assert.equal(judgePlan(plan), 'changes')
    assert.match(printPlan(plan), /Swarm rolls the update back if the task completes within 5 s/)
  })
})

describe('a server that exits with 0', () => {
  for (const Condition of ['any', 'on-failure', 'none'] as const) {
    test(`ends badly with the restart condition ${Condition}`, () => {
      const spec = QUICK(serviceSpec('web', { ports: [8080], restart: { Condition } }))
      assert.equal(
        judgePlan(planRequests(swarmAfterRuns([]), ({ call }) => call('POST', '/services/create', spec))),
        'harmful',
      )
    })
  }

  test('is not said to end by itself if its health check stops it', () => {
    const Healthcheck = { Test: ['CMD-SHELL', 'exit 1'], Interval: 2e9, Retries: 2 }
    const spec = withContainer({ Image: 'shop/web:1', Healthcheck })(serviceSpec('web'))
    const plan = planRequests(swarmAfterRuns([]), ({ call }) => call('POST', '/services/create', spec))
    assert.match(printPlan(plan), /new tasks keep failing: probably stopped by their health check/)
  })

  test('is named when the same spec is deployed again', () => {
    const swarm = swarmAfterRuns([
      serviceSpec('web', { image: 'work:1', ports: [8080], restart: { Condition: 'none' } }),
    ])
    const plan = planRequests(swarm, ({ changeService }) => changeService('web', spec => spec))
    assert.match(printPlan(plan), /web: already failing: the command ends/)
  })
})
