import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { addNodeDetails, diagnoseErrorAnswer } from '../../../source/engine/http/answer-problem.ts'
import type { ApiCluster, ApiInfo } from '../../../source/swarm/api/info.ts'
import { explainEngineProblem } from '../../../source/swarm/connection/engine-problem.ts'
import { apiInfo, apiManager, apiService, apiTask } from '../../helpers/builders/api.ts'
import { clusterOf, reportAdvice, wellReading } from '../../helpers/builders/cluster.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { carryOut } from '../../helpers/operations/carry-out.ts'
import { readDockerCommand } from '../../helpers/operations/read-docker-command.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { openLog } from '../../helpers/simulator/task-log.ts'

function rotateWithoutNode5(context: TestContext): Onlookers {
  const swarm = simulatedSwarm()
  swarm.strike('node5', 'kill')
  swarm.pass(30_000)
  const { Version, Spec } = swarm.call('GET', '/swarm').value as ApiCluster
  swarm.call('POST', `/swarm/update?version=${Version?.Index}`, { ...Spec, CAConfig: { ForceRotate: 1 } })
  return new Onlookers(context, swarm).pass(2)
}

const findRotation = ({ reading }: Onlookers) =>
  reportAdvice(clusterOf(reading)).find(({ kind }) => kind === 'rotation-waits')

const isRotating = ({ reading }: Onlookers) => reading.info?.Swarm?.Cluster?.RootRotationInProgress

test('a rotation of the root CA names only the node for which it waits, and ends with the proposed command', context => {
  const seen = rotateWithoutNode5(context)
  seen.swarm.strike('node4', 'kill')
  const advice = findRotation(seen.pass(30, 10))
  assert.equal(advice?.text, 'The rotation of the root CA waits for node5, which is down')
  assert.deepEqual([advice.severity, isRotating(seen)], ['advice', true])
  for (const operation of readDockerCommand(advice.commands.join(), clusterOf(seen.reading)) ?? [])
    carryOut(seen.swarm, operation)
  assert.deepEqual([findRotation(seen.pass(2)), isRotating(seen)], [undefined, false])
})

test('a rotation of the root CA ends when the node is back', context => {
  const seen = rotateWithoutNode5(context)
  assert.match(seen.status().text, /Start node5's machine: the rotation then continues/)
  seen.swarm.strike('node5', 'start')
  assert.deepEqual([findRotation(seen.pass(90, 30)), isRotating(seen)], [undefined, false])
})

test('the command that is proposed for the log driver none brings lines', context => {
  const swarm = simulatedSwarm({ images: { 'api:1': { firstLines: ['api started'] } } })
  const spec = serviceSpec('api', { image: 'api:1' })
  const withDriver = (Name: string) => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, LogDriver: { Name } } })
  const readLog = () => openLog(swarm.simulator, '/services/api/logs?stdout=1').read().raw
  swarm.create(withDriver('none'))
  const seen = new Onlookers(context, swarm).pass(10, 5)
  assert.equal(readLog(), '')
  const [, driver = ''] = /docker service update --log-driver (\S+) api/.exec(frameOfLog(seen)) ?? []
  assert.equal(driver, 'local')
  swarm.changeService('api', () => withDriver(driver))
  seen.pass(30, 10)
  assert.match(readLog(), /api started/)
  assert.doesNotMatch(frameOfLog(seen), /log driver/)
})

function frameOfLog(seen: Onlookers): string {
  seen.app.press('3', 'l').pass(0)
  const frame = seen.screen()
  seen.app.press('escape').pass(0)
  return frame
}

test('memory cgroups that are off are a tip, but only on Linux', () => {
  const findTip = (info: ApiInfo) =>
    reportAdvice(clusterOf({ ...wellReading, info: apiInfo(info) })).find(({ kind }) => kind === 'no-memory-cgroup')
  const tip = findTip({ MemoryLimit: false })
  assert.deepEqual([tip?.text, tip?.severity], ['m1 has memory cgroups turned off', 'advice'])
  assert.match(tip?.helps.join() ?? '', /cgroup_enable=memory/)
  for (const info of [{}, { MemoryLimit: true }, { MemoryLimit: false, OSType: 'windows' }])
    assert.equal(findTip(info), undefined)
})

test('a list that is too large names only the remedies that can help', () => {
  const body = JSON.stringify({ message: 'grpc: received message larger than max (5300000 vs. 4194304)' })
  const explain = (path: string, info: ApiInfo = {}) =>
    explainEngineProblem(
      addNodeDetails(diagnoseErrorAnswer({ status: 429, path, body }, { address: '' }), apiInfo(info)),
    )
  assert.match(explain('/tasks'), /^The list \/tasks has 5\.1 MiB, .* only 4 MiB .*--task-history-limit 3 \(it is 5;/)
  assert.doesNotMatch(explain('/tasks', { ServerVersion: '18.09.7' }), /update the managers/)
  assert.match(explain('/tasks', { ServerVersion: '18.06.1-ce' }), /update the managers/)
  const Cluster = { Spec: { Orchestration: { TaskHistoryRetentionLimit: 3 } } }
  assert.doesNotMatch(explain('/tasks', { Swarm: { Cluster } }), /history/)
  assert.match(explain('/configs'), /manager; remove configs that you don't need$/)
  assert.match(explain('/services/api/update'), /^The engine returned error 429/)
})

test('remedies that differ only in names are one list', () => {
  const places = [
    ['api', 'm1'],
    ['db', 'm2'],
    ['api', 'm3'],
    ['web', 'm3'],
  ] as const
  const cluster = clusterOf({
    nodes: [apiManager('m1', { isLeader: true }), apiManager('m2'), apiManager('m3')],
    services: ['api', 'db', 'web'].map(name => apiService({ name })),
    tasks: places.map(([service, node], index) => apiTask({ service, node, slot: index + 1 })),
  })
  const advice = reportAdvice(cluster).find(({ kind }) => kind === 'unreserved-on-manager')
  assert.deepEqual(advice?.helps, [
    'Reserve and limit memory for api, db, web. Read :plan first: the tasks restart, and may leave their data',
  ])
})
