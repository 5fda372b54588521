import assert from 'node:assert/strict'
import { test } from 'node:test'
import { copyReferencedObjects } from '../../source/planning/copy-resources.ts'
import type { StoredService } from '../../source/simulator/state/objects.ts'
import type { ApiServiceSpec } from '../../source/swarm/api/service.ts'
import type { UpdateState } from '../../source/swarm/rules/update-states.ts'

const withSecret = (SecretID: string): ApiServiceSpec =>
  ({ TaskTemplate: { ContainerSpec: { Secrets: [{ SecretID, SecretName: SecretID }] } } }) as ApiServiceSpec

const service = (current: string, previous: string, state: UpdateState = 'completed') =>
  ({
    spec: withSecret(current),
    previous: { spec: withSecret(previous), specVersion: 1 },
    updateStatus: { state, startedAt: 0, completedAt: 0, message: '' },
  }) as StoredService

const secretsOf = (services: Readonly<Record<string, StoredService>>, secrets: readonly string[]): readonly string[] =>
  Object.keys(copyReferencedObjects(services, [], { networks: null, secrets, configs: null }).secrets).toSorted()

test('only a previous spec, or the spec of a service that was rolled back, can name a removed secret', () => {
  const api = service('new', 'old')
  assert.deepEqual(secretsOf({ api }, ['new', 'old']), ['new', 'old'])
  assert.deepEqual(secretsOf({ api }, []), ['new'], 'the list was read before the secret was created')
  assert.deepEqual(secretsOf({ api: service('old', 'new', 'rollback_completed') }, ['new']), ['new'])
})

test('a secret that another service uses is not removed', () => {
  const services = {
    api: service('new', 'old'),
    db: service('old', 'older'),
    web: service('old', 'new', 'rollback_paused'),
  }
  assert.deepEqual(secretsOf(services, []), ['new', 'old'])
})
