import assert from 'node:assert/strict'
import { test } from 'node:test'
import { recordState } from '../../../../source/recording/record-state.ts'
import { RecordedSwarm } from '../../../../source/recording/recorded-swarm.ts'
import { createRecordingScrubber } from '../../../../source/recording/scrub/scrub-recording.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import type { ApiVolume } from '../../../../source/swarm/api/volume.ts'
import { explainPendingTasks } from '../../../../source/swarm/cluster/placement/pending-tasks.ts'
import { type ClusterVolume, findVolumeProblem } from '../../../../source/swarm/rules/cluster-volumes.ts'
import { lacksPlugin } from '../../../../source/swarm/rules/plugins.ts'
import { apiReading, apiService, apiTask, NOW } from '../../../helpers/builders/api.ts'
import { clusterOf } from '../../../helpers/builders/cluster.ts'
import { clusterVolume } from '../../../helpers/builders/placement.ts'
import { full } from '../../../helpers/builders/recorded.ts'

const READING = apiReading({
  services: [apiService({ name: 'proxy', mounts: [{ Type: 'cluster', Source: 'certs', Target: '/certs' }] })],
  tasks: [apiTask({ service: 'proxy', slot: 1, state: 'pending', error: 'no suitable node' })],
})
const UNMARKED: ApiVolume = { Name: 'certs', Driver: 'nas-csi', Scope: 'global' }
const PAUSED: ApiVolume = {
  ...UNMARKED,
  ClusterVolume: { ID: 'v1', Spec: { Availability: 'pause' }, Info: { VolumeID: 'x1' } },
}

function explain(reading: ApiReading): string | null {
  const cluster = clusterOf(reading)
  const [entry] = cluster.services
  return entry === undefined ? null : explainPendingTasks(entry.service, cluster.snapshot.tasks, cluster)
}

test('a cluster volume is blamed only if the volumes were read', () => {
  assert.equal(explain(READING), null)
  assert.equal(explain({ ...READING, clusterVolumes: [] }), 'the cluster volume certs does not exist')
  assert.equal(
    explain({ ...READING, clusterVolumes: [{ ...UNMARKED, ClusterVolume: { ID: 'v1' } }] }),
    'the cluster volume certs has not been created by its plugin nas-csi',
  )
})

test('a recording keeps the cause, also when it is scrubbed, and one without the fields claims none', () => {
  const record = (volume: ApiVolume) => recordState(READING, { volumes: { Volumes: [volume] } })
  assert.equal(explain(new RecordedSwarm(record(PAUSED)).toReading()), 'the cluster volume certs is paused')
  assert.equal(explain(new RecordedSwarm(record(UNMARKED)).toReading()), null)
  const scrubbed = createRecordingScrubber(() => '')(full(NOW, record(PAUSED)))
  assert.ok(scrubbed.kind === 'full')
  assert.match(
    explain(new RecordedSwarm(scrubbed.state).toReading()) ?? '',
    /^the cluster volume (?!certs)\S+ is paused$/,
  )
})

test('scope, sharing and topology decide whether a volume can be used', () => {
  const node = { id: 'w1', topologies: [{ driver: 'nas-csi', topology: { zone: 'a' } }] }
  const check = (fields: Partial<ClusterVolume>, isReadOnly = false, nodeId = 'w2', isUserReadOnly = false) => {
    const user = { service: 'db', nodeId, node: nodeId, isReadOnly: isUserReadOnly }
    return (
      findVolumeProblem(clusterVolume('certs', fields), [user], { source: 'certs', isReadOnly }, node)?.kind ?? 'usable'
    )
  }
  assert.equal(check({}), 'usable')
  assert.equal(check({ scope: 'single' }), 'in-use')
  assert.equal(check({ scope: 'single' }, false, 'w1'), 'usable')
  assert.equal(check({ sharing: 'none' }, true, 'w1'), 'in-use')
  assert.equal(check({ sharing: 'onewriter' }), 'in-use')
  assert.equal(check({ sharing: 'onewriter' }, true), 'usable')
  assert.equal(check({ sharing: 'onewriter' }, false, 'w2', true), 'usable')
  assert.equal(check({ sharing: 'readonly' }), 'read-only')
  assert.equal(check({ sharing: 'readonly' }, true), 'usable')
  assert.equal(check({ topologies: [{ zone: 'b' }] }), 'out-of-reach')
  assert.equal(check({ topologies: [{ zone: 'b' }, { zone: 'a' }] }), 'usable')
  assert.equal(check({ topologies: [{ zone: 'b' }], driver: 'other' }), 'usable')
})

test('a plugin is missing only if the node lists plugins without it', () => {
  const loki = { type: 'Log', name: 'loki' }
  const nas = { type: 'Volume', name: 'nas' }
  assert.equal(lacksPlugin([], nas), false)
  assert.equal(lacksPlugin([loki], nas), true)
  assert.equal(lacksPlugin([nas], loki), false)
  assert.equal(lacksPlugin([{ ...loki, name: 'loki:latest' }], loki), false)
  assert.equal(lacksPlugin([{ ...loki, name: 'loki:2' }], loki), true)
})
