import assert from 'node:assert/strict'
import { test } from 'node:test'
import { judgePlan } from '../../../source/operations/commands/command-plan.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { apiService } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { serviceRef } from '../../helpers/builders/operation.ts'
import { swarmWithApi } from '../../helpers/operations/carry-out.ts'
import { planRequests, printPlan } from '../../helpers/operations/command-plans.ts'

const MODES = { replicated: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } }, global: { GlobalJob: {} } }

function ask(change, mode) {
  const cluster = clusterOf({
    services: [apiService({ name: 'migrate', mode, previous: { mode, image: 'migrate:1' } })],
  })
  const { consequences, confirmation } = createQuestion({ ...change, ...serviceRef('migrate') }, cluster)
  return [consequences.filter(({ text }) => /^Runs the job migrate again/.test(text)).length, confirmation.kind]
}

const LABEL = { kind: 'label-service', set: { tier: 'db' }, unset: [] }

for (const [name, mode] of Object.entries(MODES)) {
  for (const change of [
    LABEL,
    { kind: 'scale', replicas: 2 },
    { kind: 'force-update' },
    { kind: 'change-image', image: 'migrate:3' },
    { kind: 'resume-update' },
    { kind: 'roll-back' },
  ]) {
    test(`${change.kind} says once that a ${name} job runs again, and Enter is no`, () => {
      assert.deepEqual(ask(change, mode), [1, 'default-no'])
    })
  }
}

test('the label of another service and the removal of a job run nothing again', () => {
  assert.deepEqual(ask(LABEL, { Replicated: { Replicas: 1 } }), [0, 'enter'])
  assert.deepEqual(ask({ kind: 'remove-service' }, MODES.global), [0, 'type'])
})

test('a command that sends a job unchanged is planned as a change that runs it again', () => {
  const swarm = swarmWithApi()
  const Labels = { 'swarmtop.sim.exit-after': '2s', 'swarmtop.sim.exit-code': '0' }
  const TaskTemplate = { ContainerSpec: { Image: 'migrate:2' }, RestartPolicy: { Condition: 'none' } }
  assert.equal(
    swarm.call('POST', '/services/create', { Name: 'migrate', Labels, Mode: MODES.replicated, TaskTemplate }).status,
    201,
  )
  swarm.pass(60_000)
  const plan = planRequests(swarm, client => client.changeService('migrate', spec => spec))
  assert.match(printPlan(plan), /the job will run again from the start/)
  assert.equal(judgePlan(plan), 'changes')
  assert.equal(judgePlan(planRequests(swarm, client => client.changeService('api', spec => spec))), 'unchanged')
})
