import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findSecretVersions, VERSION_LABEL } from '../../../source/operations/secrets/secret-versions.ts'

const list = (...names) => names.map(name => ({ id: `id ${name}`, name, labels: {} }))

test('the next version has a free name of at most 64 characters', () => {
  for (const [names, next] of [
    [['cert'], 'cert_v2'],
    [['cert-v9'], 'cert-v10'],
    [['cert.v1'], 'cert.v2'],
    [['cert_2026'], 'cert_2026_v2'],
    [['cert', 'cert_v7'], 'cert_v8'],
    [['cert', 'CERT_v2'], 'cert_v3'],
    [['a'.repeat(64)], `${'a'.repeat(61)}_v2`],
  ])
    assert.equal(findSecretVersions('secret', names[0], list(...names)).nextName, next)
})

test('only the label makes a secret the version of another', () => {
  const labelled = list('api_v9', 'api_v10').map(secret => ({ ...secret, labels: { [VERSION_LABEL]: 'api_v1' } }))
  const { all, lookalikes } = findSecretVersions('secret', 'api_v9', [...list('api_v1', 'api_v2'), ...labelled])
  assert.deepEqual(
    all.map(({ name }) => name),
    ['api_v10', 'api_v9', 'api_v1'],
  )
  assert.deepEqual(lookalikes, ['api_v2'])
})
