import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { IncrementalCluster } from '../../source/report/incremental-cluster.ts'
import type { ApiReading } from '../../source/swarm/api/info.ts'
import { buildCluster } from '../../source/swarm/cluster/build-cluster.ts'
import type { Cluster, ClusterService } from '../../source/swarm/cluster/cluster.ts'
import { findSwarmEvents } from '../../source/swarm/cluster/events.ts'
import { readSnapshot } from '../../source/swarm/snapshot/snapshot.ts'
import { apiInfo, apiReading } from '../helpers/builders/api.ts'
import { recordingOf } from '../helpers/builders/timed-recording.ts'
import { startScenario } from '../helpers/simulator/scenario-run.ts'

/** Reads a built-in scenario every three seconds. While the swarm has no leader, there are no readings. */
function readingsOf(scenario: string): readonly ApiReading[] {
  const run = startScenario(scenario)
  const readings: ApiReading[] = []
  for (let second = 0; second < 240; second += 3) {
    run.goTo(second)
    const [info, nodes, services, tasks] = ['/info', '/nodes', '/services?status=true', '/tasks'].map(run.ask)
    if (nodes?.problem !== '' || tasks?.problem !== '') continue
    readings.push({ ...apiReading(), ...read(info, nodes, services, tasks) })
  }
  return readings
}

function read(...[info, nodes, services, tasks]: readonly ({ readonly value: unknown } | undefined)[]) {
  return {
    info: info?.value as ApiReading['info'],
    nodes: nodes?.value as ApiReading['nodes'],
    services: services?.value as ApiReading['services'],
    tasks: tasks?.value as ApiReading['tasks'],
  }
}

suite('an incremental cluster', () => {
  for (const scenario of ['crash-loop', 'stuck-update', 'lost-leader', 'two-zones', 'quiet-day']) {
    test(`equals the complete cluster in ${scenario}`, () => {
      const incremental = new IncrementalCluster()
      const services = new Map<string, ClusterService>()
      let before: Cluster | null = null
      const { lines, begin, read: record } = recordingOf()
      begin(0)
      for (const [index, reading] of readingsOf(scenario).entries()) {
        record(index, reading)
        const line = lines.at(-1)
        if (line?.kind === 'full') incremental.replace(line.state)
        if (line?.kind === 'difference') incremental.patch(line.patch)
        const diff = incremental.takeDiff()
        for (const { service } of diff?.before.services ?? []) services.delete(service.id)
        for (const entry of diff?.after.services ?? []) services.set(entry.service.id, entry)
        const systemTime = line?.kind === 'full' || line?.kind === 'difference' ? new Date(line.at).toISOString() : ''
        const api = { ...reading, info: { ...reading.info, SystemTime: systemTime } }
        const after: Cluster = buildCluster(readSnapshot(api, before?.snapshot))
        const complete = after.services.map(withoutPrevious)
        assert.deepEqual(complete.toSorted(byId), [...services.values()].map(withoutPrevious).toSorted(byId))
        if (before !== null && diff !== null) {
          assert.deepEqual(findSwarmEvents(diff.before, diff.after), findSwarmEvents(before, after))
        }
        assert.deepEqual(incremental.size, { nodes: after.nodes.length, services: after.services.length })
        before = after
      }
      assert.ok(before)
    })
  }

  test('has no changes if only the clock has changed', () => {
    const { lines, begin, read: record } = recordingOf()
    begin(0)
    record(0, { info: apiInfo() })
    record(1)
    const incremental = new IncrementalCluster()
    const [, full, difference] = lines
    assert.ok(full?.kind === 'full' && difference?.kind === 'difference')
    incremental.replace(full.state)
    assert.ok(incremental.takeDiff())
    incremental.patch(difference.patch)
    assert.equal(incremental.takeDiff(), null)
  })
})

/** The recordings of these tests have no previous specs. */
function withoutPrevious(entry: ClusterService): ClusterService {
  const { specs, hasPreviousSpec: _, ...service } = entry.service
  return { ...entry, service: { ...service, specs: { ...specs, previous: null }, hasPreviousSpec: false } }
}

const byId = (one: ClusterService, other: ClusterService) => (one.service.id < other.service.id ? -1 : 1)
