import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { guardOperation } from '../../../source/operations/guard-operation.ts'
import { definitionOf, OPERATIONS } from '../../../source/operations/operation.ts'
import {
  createProbes,
  findInitialText,
  parseValue,
  SWARM_TARGET,
  targetKindOf,
  type ValueOperationKind,
} from '../../../source/operations/values/value-request.ts'
import { nodeIdOf, serviceIdOf } from '../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../helpers/builders/cluster.ts'

const cluster = clusterOf(wellReading)
const TARGETS = {
  node: { id: nodeIdOf('w1'), name: 'w1' },
  service: { id: serviceIdOf('api'), name: 'api' },
  swarm: SWARM_TARGET,
}

describe('each operation with a value', () => {
  const kinds = Object.entries(OPERATIONS).flatMap(([kind, definition]) => ('value' in definition ? kind : []))
  for (const kind of kinds as ValueOperationKind[]) {
    const request = { kind, targets: [TARGETS[targetKindOf(kind)]] }

    test(`${kind} has a probe that passes its guard, with exactly the recorded fields`, () => {
      const [probe] = createProbes(request)
      assert.ok(probe !== undefined)
      assert.equal(guardOperation(probe, cluster, { isReadOnly: false }), null)
      const recorded = Object.entries(definitionOf(probe).fields).flatMap(([name, type]) =>
        type === 'unrecorded' || type === 'flag?' ? [] : name,
      )
      assert.deepEqual(Object.keys(probe).toSorted(), ['kind', ...recorded].toSorted())
    })

    test(`${kind} rejects an empty text`, () => assert.equal(parseValue(request, ' ', cluster).ok, false))
  }
})

test('a count may be 100000, but not more', () => {
  const parse = (text: string) => parseValue({ kind: 'scale', targets: [TARGETS.service] }, text, cluster).ok
  assert.deepEqual(['100000', '100001'].map(parse), [true, false])
})

test('a removed target has no initial text, and gets an operation that the guard refuses', () => {
  const request = { kind: 'change-image', targets: [{ id: 'gone', name: 'old' }] } as const
  assert.equal(findInitialText(request, cluster), null)
  const parsed = parseValue(request, 'nginx', cluster)
  assert.ok(parsed.ok)
  assert.deepEqual(
    parsed.value.map(operation => guardOperation(operation, cluster, { isReadOnly: false })),
    ['Service old no longer exists'],
  )
})
