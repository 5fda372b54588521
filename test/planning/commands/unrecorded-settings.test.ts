import assert from 'node:assert/strict'
import { test } from 'node:test'
import { toInitialSwarm } from '../../../source/connections/initial-swarm.ts'
import { judgePlan } from '../../../source/operations/commands/command-plan.ts'
import { simulateRecordedSwarm } from '../../../source/planning/simulate-recorded-swarm.ts'
import { RECORDERS } from '../../../source/recording/allowed-fields.ts'
import { NO_TEMPLATES, TemplateRecorder } from '../../../source/recording/record-templates.ts'
import { planRequests, printPlan, readWholeSwarm, withContainer } from '../../helpers/operations/command-plans.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { driveSwarm, EPOCH_MS, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

/** As a stack file has it. */
const API = withContainer({
  Env: ['TOKEN=swordfish'],
  Args: ['--verbose'],
  Healthcheck: { Test: ['CMD', 'true'], Interval: 1e9 },
})({ ...serviceSpec('api', { image: 'api:1', replicas: 2 }), Labels: { 'db.password': 'letmein2' } })

/** The simulation of an export of a swarm with `API`. */
function simulateExport() {
  const real = simulatedSwarm()
  real.create(API)
  real.pass(60_000)
  const reading = readingOf(real)
  const [service] = reading.services
  const recorder = new TemplateRecorder(NO_TEMPLATES)
  const key = recorder.record(service.Spec.TaskTemplate, service.ID)
  const template = recorder.finish(() => true).templates.specs[key]
  const recorded = {
    ...reading,
    services: [{ ...service, Spec: { ...RECORDERS.serviceSpec.record(service.Spec), TaskTemplate: template } }],
    tasks: reading.tasks.map(task => ({ ...task, Spec: template })),
  }
  const otherResources = { swarm: null, networks: null, secrets: null, configs: null }
  const initial = toInitialSwarm({ reading: recorded, otherResources, link: { kind: 'live' } })
  return driveSwarm(simulateRecordedSwarm(initial, { name: 'export', seed: 1, epochMs: EPOCH_MS }))
}

const listUncompared = plan => plan.unknowns.flatMap(text => /recording lacks: (.*)\. .*: api$/.exec(text)?.[1] ?? [])

test('the docker CLI gets no number in place of a setting', () => {
  planRequests(simulateExport(), ({ call }) => {
    const { Env, Args, Healthcheck } = call('GET', '/services/api').value.Spec.TaskTemplate.ContainerSpec
    assert.deepEqual([Env, Args, Array.isArray(Healthcheck.Test)], [undefined, undefined, true])
  })
})

test('a deploy of the same file changes nothing, and the plan names the settings that it cannot compare', () => {
  const plan = planRequests(simulateExport(), ({ changeService }) => changeService('api', () => API))
  assert.equal(judgePlan(plan), 'unchanged', printPlan(plan))
  assert.deepEqual(listUncompared(plan), ['arguments', 'environment', 'health check test', 'masked labels'])
})

test('a deploy shows its other changes, and its values stay masked', () => {
  const changed = withContainer({ Image: 'api:2', Command: ['serve'] })({ ...API, Labels: { ...API.Labels, a: 'b' } })
  const plan = planRequests(simulateExport(), ({ changeService }) => changeService('api', () => changed), {
    exitCode: 1,
    output: 'invalid value swordfish',
  })
  assert.deepEqual(plan.objects[0].fields.map(({ name }) => name).toSorted(), ['command', 'image', 'label a'])
  assert.doesNotMatch(JSON.stringify(plan), /swordfish|letmein2/)
})

test('an update changes only the settings that it names, also those that the export lacks', () => {
  const update = change => planRequests(simulateExport(), ({ changeService }) => changeService('api', change))
  const same = update(spec => spec)
  assert.deepEqual([judgePlan(same), same.unknowns], ['unchanged', []])
  assert.match(printPlan(update(withContainer({ Env: ['LEVEL=debug'] }))), /LEVEL.*all 2 tasks replaced/s)
})

test('the plan names a config whose content it cannot compare', () => {
  const real = simulatedSwarm()
  const config = { Name: 'settings', Data: btoa('a=1') }
  real.call('POST', '/configs/create', config)
  const whole = readWholeSwarm(real)
  const [{ Version }] = whole.configs
  const update = ({ call }) => call('POST', `/configs/settings/update?version=${Version.Index}`, config)
  assert.deepEqual(planRequests(whole, update).unknowns, [])
  const recorded = { ...whole, configs: whole.configs.map(RECORDERS.config.record) }
  assert.match(planRequests(recorded, update).unknowns.join(), /^A config's content.*: settings$/)
  assert.match(printPlan(planRequests(recorded, update)), /\nNothing changes, as far as the plan can predict\n$/)
})

test('a plan for a real swarm compares all settings', () => {
  const real = simulatedSwarm()
  real.create(API)
  const same = planRequests(real, ({ changeService }) => changeService('api', () => API))
  assert.deepEqual([judgePlan(same), same.unknowns], ['unchanged', []])
  const changed = withContainer({ Env: ['TOKEN=other'] })(API)
  assert.equal(judgePlan(planRequests(real, ({ changeService }) => changeService('api', () => changed))), 'changes')
})
