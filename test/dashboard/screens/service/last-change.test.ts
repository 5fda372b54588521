import assert from 'node:assert/strict'
import { test } from 'node:test'
import { lastChangeFacts } from '../../../../source/dashboard/screens/service/last-change.ts'
import type { ResourceRef } from '../../../../source/swarm/api/references.ts'
import type { ApiService, ApiServiceSpec } from '../../../../source/swarm/api/service.ts'
import { apiService, serviceIdOf, timeAgo } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { answered, linesOf } from '../../../helpers/rendering/fact-lines.ts'

const REF: ResourceRef = { kind: 'service', id: serviceIdOf('api') }

const linesWith = (service: ApiService, resources = {}) =>
  linesOf(
    lastChangeFacts(
      stateOf({
        reading: { ...wellReading, services: [{ ...apiService({ name: 'api' }), ...service }] },
        view: { screen: { kind: 'service', ref: { kind: 'service', id: serviceIdOf('api') } }, focus: 'spec-diff' },
        change: { resources },
      }),
    ),
  )

const specWith = (image: string, env: readonly string[], networks: readonly string[] = []): ApiServiceSpec => ({
  Name: 'api',
  TaskTemplate: { ContainerSpec: { Image: image, Env: env }, Networks: networks.map(Target => ({ Target })) },
})

test('the defaults that an engine adds to an inspected service are no changes', () => {
  const specs = { Spec: specWith('api:2', []), PreviousSpec: specWith('api:1', []) }
  const inspected = { ...specs, Spec: { ...specs.Spec, UpdateConfig: { Parallelism: 1, Order: 'stop-first' } } }
  assert.equal(linesWith(specs, answered(REF, inspected))[0], '# 1 setting changed')
})

test('a service that never changed or was rolled back has nothing to compare', () => {
  const Spec = specWith('api:1', [])
  assert.deepEqual(linesWith({ Spec }), ['never changed since it was created'])
  const update = { State: 'rollback_completed', StartedAt: timeAgo(1000), CompletedAt: timeAgo(500) }
  assert.deepEqual(linesWith(apiService({ name: 'api', update })), [
    'rolled back: Swarm keeps no earlier settings to compare with',
  ])
})

test('changed settings are listed, unchanged ones are counted, and values of variables are masked', () => {
  const PreviousSpec = specWith('api:1.8', ['LEVEL=hush', 'GONE=hush', 'SAME=hush'], ['n1'])
  const Spec = specWith('api:1.9', ['SAME=hush', 'LEVEL=hush-hush', 'NEW=hush'], ['n1', 'n2'])
  const networks = answered({ kind: 'networks' }, [{ Id: 'n2', Name: 'back' }])
  const lines = linesWith({ Spec, PreviousSpec }, networks)
  assert.deepEqual(lines, [
    '# 5 settings changed  v shows the values',
    '  1 setting unchanged',
    '- image: api:1.8',
    '+ image: api:1.9',
    '~ environment LEVEL=••• → •••',
    '- environment GONE=•••',
    '  1 setting unchanged',
    '+ environment NEW=•••',
    '  3 settings unchanged',
    '+ network back',
    '  19 settings unchanged',
  ])
  assert.doesNotMatch(lines.join('\n'), /hush/)
})

test('equal specs have no changed settings, and an invalid answer has no changes', () => {
  const Spec = specWith('api:1', ['A=1', 'B=2'])
  const PreviousSpec = specWith('api:1', ['A=1', 'B=2'])
  assert.deepEqual(linesWith({ Spec, PreviousSpec }), ['# No settings changed', '  25 settings unchanged'])
  assert.deepEqual(linesWith({ PreviousSpec: 'nonsense' }), ['never changed since it was created'])
})
