import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runToEnd } from '../../source/basics/steps.ts'
import { openEngine } from '../../source/engine/open-engine.ts'
import { judgePlan } from '../../source/operations/commands/command-plan.ts'
import { formatMaintenanceFile } from '../../source/operations/maintenance/maintenance-file.ts'
import { parseMaintenanceFile } from '../../source/operations/maintenance/parse-maintenance-file.ts'
import { parseLine } from '../../source/recording/parse-line.ts'
import { EMPTY_RECORDER_STATE, recordReading, toRecordedState } from '../../source/recording/record-state.ts'
import { fullLine } from '../helpers/builders/recording.ts'
import { AppOnSwarm } from '../helpers/dashboard/app-on-swarm.ts'
import { findService, swarmWithApi } from '../helpers/operations/carry-out.ts'
import { planRequests, printPlan } from '../helpers/operations/command-plans.ts'
import { forceUpdate, formatMoves, readingOf, rehearseOn } from '../helpers/planning-builders.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { frameOf } from '../helpers/rendering/frame.tsx'
import { startFakeEngine } from '../helpers/servers/fake-engine.ts'
import stored from '../stored/maintenance-notes-v1/held.json' with { type: 'json' }

/** As Ansible writes it. A number would make it 17667615201234568, which is also the next value. */
const COUNTER = 17667615201234567n
const MAX = 2n ** 63n - 1n

function swarmFromAnsible() {
  const swarm = swarmWithApi()
  const { status } = swarm.changeService('api', spec => ({
    ...spec,
    TaskTemplate: {
      ...spec.TaskTemplate,
      ForceUpdate: COUNTER,
      ContainerSpec: { ...spec.TaskTemplate.ContainerSpec, Ulimits: [{ Name: 'memlock', Hard: MAX, Soft: MAX }] },
      Resources: { Limits: { MemoryBytes: MAX, Pids: MAX } },
      RestartPolicy: { Condition: 'any', MaxAttempts: MAX, Window: MAX },
    },
  }))
  assert.equal(status, 200)
  swarm.pass(60_000)
  return swarm
}

test('a force update raises a counter above 2^53 by one, keeps other numbers, and ends when all tasks are new', () => {
  const session = new AppOnSwarm(swarmFromAnsible()).press('3', 'f', 'y')
  session.pass(1)
  assert.equal(session.app.state.swarm.operations.running.length, 1)
  session.passUntil('the end', () => session.app.state.swarm.operations.running.length === 0)
  assert.match(session.app.journal().join('\n'), /force update api: 2 .*replaced/)
  const { TaskTemplate } = findService(session.swarm).Spec
  assert.deepEqual([TaskTemplate.ForceUpdate, TaskTemplate.ContainerSpec.Ulimits[0].Hard], [COUNTER + 1n, MAX])
  assert.match(frameOf(session.press('enter').app.state), /api/)
})

test('plans of a force update replace the tasks', () => {
  const swarm = swarmFromAnsible()
  assert.equal(formatMoves(rehearseOn(swarm, [forceUpdate(swarm, 'api')])).length, 2)
  const planWith = (ForceUpdate: bigint) =>
    planRequests(swarm, client =>
      client.changeService('api', spec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate } })),
    )
  assert.match(printPlan(planWith(COUNTER + 1n)), /17667615201234567 → 17667615201234568.*2 tasks replaced/s)
  assert.equal(judgePlan(planWith(COUNTER)), 'unchanged')
})

test('readings and inspected objects are exact', async t => {
  const service = `{"ID":"s1","Spec":{"TaskTemplate":{"ForceUpdate":${COUNTER}}}}`
  const { endpoint } = await startFakeEngine(t, {
    '/services': (_, response) => response.end(`[${service}]`),
    '/services/s1': (_, response) => response.end(service),
  })
  const engine = openEngine(endpoint)
  atEnd(t, engine.close)
  const reading = await engine.readSwarm(t.signal, () => {})
  const inspected = await engine.fetchResource({ kind: 'service', id: 's1' }, t.signal)
  assert.deepEqual([JSON.stringify(reading.value.services[0]), JSON.stringify(inspected.value)], [service, service])
})

test('recordings and maintenance notes are exact', () => {
  const { state } = runToEnd(recordReading(EMPTY_RECORDER_STATE, readingOf(swarmFromAnsible())))
  const { line } = parseLine(JSON.stringify(fullLine(runToEnd(toRecordedState(state)))))
  assert.ok(Object.values(line.state.specs).some(({ ForceUpdate }) => ForceUpdate === COUNTER))

  const [node] = stored.maintenance.nodes
  const nodes = [{ ...node, renewing: { ...node.renewing, forceUpdate: COUNTER } }]
  const note = parseMaintenanceFile(formatMaintenanceFile({ ...stored.maintenance, nodes }, stored.session))
  assert.equal(note.maintenance.nodes[0].renewing.forceUpdate, COUNTER)
})

test('the simulator keeps a certificate expiry of a year, which is above 2^53 nanoseconds', () => {
  const swarm = swarmWithApi()
  const { Version, Spec } = swarm.call('GET', '/swarm').value
  swarm.call('POST', `/swarm/update?version=${Version.Index}`, { ...Spec, CAConfig: { NodeCertExpiry: 31_536_000e9 } })
  swarm.pass(60_000)
  assert.equal(swarm.call('GET', '/swarm').value.Spec.CAConfig.NodeCertExpiry, 31_536_000_000_000_000n)
})
