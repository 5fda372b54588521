import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ApiService } from '../../../../source/swarm/api/service.ts'
import {
  explainReferenceReplacement,
  findRemovedReference,
} from '../../../../source/swarm/cluster/updates/removed-references.ts'
import { apiService, apiTask } from '../../../helpers/builders/api.ts'
import { clusterOf } from '../../../helpers/builders/cluster.ts'

const ERROR = 'starting container failed: unable to get secret from secret store: secret old1 not found'

function entryOf({ state = 'rollback_paused', id = 'old1', error = ERROR, file = {} }) {
  const api = apiService({ name: 'api', update: { State: state } as ApiService['UpdateStatus'] })
  const File = { Name: 'key', UID: '0', GID: '0', Mode: 0o444, ...file }
  const ContainerSpec = { Image: 'api:1', Secrets: [{ SecretID: id, SecretName: 'key', File }] }
  const services = [{ ...api, Spec: { ...api.Spec, TaskTemplate: { ContainerSpec } } }]
  const [entry] = clusterOf({
    services,
    tasks: [apiTask({ service: 'api', slot: 1, state: 'failed', error })],
  }).services
  return entry ?? assert.fail()
}

const commandFor = (file: object): string => {
  const entry = entryOf({ file })
  return explainReferenceReplacement(findRemovedReference(entry) ?? assert.fail(), entry.service).command
}

test('a removed secret is found in the errors of tasks after a rollback', () => {
  assert.deepEqual(findRemovedReference(entryOf({})), { kind: 'secret', id: 'old1', name: 'key' })
  assert.equal(findRemovedReference(entryOf({ state: 'paused' })), null)
  assert.equal(findRemovedReference(entryOf({ id: 'new1' })), null, 'it was replaced')
  assert.equal(findRemovedReference(entryOf({ error: 'task: non-zero exit (1)' })), null)
})

test('the command that replaces a secret keeps the options of its file', () => {
  assert.equal(commandFor({}), 'docker service update --secret-rm key --secret-add key api')
  assert.equal(
    commandFor({ Name: '/run/tls.key', UID: '999', Mode: 0o400 }),
    'docker service update --secret-rm key --secret-add source=key,target=/run/tls.key,uid=999,mode=0400 api',
  )
})
