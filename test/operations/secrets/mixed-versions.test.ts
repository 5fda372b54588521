import assert from 'node:assert/strict'
import { test } from 'node:test'
import { judgeCluster } from '../../../source/operations/remedies/judge-cluster.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { readInFull } from '../../helpers/simulator/simulated-reader.ts'

const exitWith = code => ({ exit: { chance: 1, afterMs: [1000, 1000], code } })

/** `services`: the secrets of each, as `NAME:FILE`. The service `migrate` is a finished job, and `broken` keeps crashing. */
function findTips(services) {
  const swarm = simulatedSwarm({ images: { migrate: exitWith(0), broken: exitWith(1) } })
  const ids = {}
  for (const [name, files] of Object.entries(services)) {
    const spec = serviceSpec(name, { image: name })
    spec.TaskTemplate.ContainerSpec.Secrets = files.split(' ').map(file => {
      const [SecretName, Name] = file.split(':')
      ids[SecretName] ??= swarm.call('POST', '/secrets/create', { Name: SecretName, Data: btoa('x') }).value.ID
      return { SecretID: ids[SecretName], SecretName, File: { Name, UID: '0', GID: '0', Mode: 0o400 } }
    })
    swarm.create(name === 'migrate' ? { ...spec, Mode: { ReplicatedJob: {} } } : spec)
  }
  swarm.pass(30_000)
  return judgeCluster(clusterOf(readInFull(swarm))).advice.filter(({ kind }) => kind === 'mixed-versions')
}

test('the tip names both sides, and the command that continues', () => {
  const [{ severity, text, why, helps }] = findTips({ api: 'pw_v2:pw', web: 'pw:pw' })
  assert.deepEqual([severity, text], ['advice', 'web has an older version than pw_v2'])
  assert.match(why, /^pw_v2 is in use in api,/)
  assert.deepEqual(helps, ['Continue with :rotate pw FILE, where FILE has the content of pw_v2'])
})

test('the tip has no command while a service fails with the new version', () => {
  assert.deepEqual(findTips({ broken: 'pw_v2:pw', web: 'pw:pw' })[0].helps, [
    'First find out why broken fails with pw_v2',
  ])
})

for (const [name, services, expected] of [
  ['one version', { api: 'pw_v2:pw', web: 'pw_v2:password' }, []],
  ['files with other names', { api: 'pw_v3:password', web: 'pw_v2:db', worker: 'pw:pw' }, ['web pw_v2', 'worker pw']],
  ['secrets that only look like versions', { api: 'key_v2:key_v2', web: 'key_v1:key_v1' }, []],
  ['a service with both versions', { api: 'key_v2:key key:old' }, []],
  ['a finished job', { api: 'pw_v2:pw', migrate: 'pw:pw' }, []],
])
  test(`the services with an older version: ${name}`, () => {
    const subjects = findTips(services).flatMap(tip => tip.subjects.map(({ name, note }) => `${name} ${note}`))
    assert.deepEqual(subjects, expected)
  })
