import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Operation } from '../../../source/operations/operation.ts'
import { explainOldApiVersion } from '../../../source/operations/questions/api-version-consequences.ts'
import { forceUpdate, onNode, serviceRef } from '../../helpers/builders/operation.ts'

const explain = (operation: Operation, asked = '1.25') =>
  explainOldApiVersion([operation], { asked, engine: '1.50' }).map(({ weight, text }) => `${weight}: ${text}`)

test('an update of a service with an older API version may delete newer settings', () => {
  assert.deepEqual(explain(forceUpdate('api')), [
    "danger: DOCKER_API_VERSION=1.25 is older than the engine's 1.50: unset it, or api may lose newer settings and restart without them",
  ])
})

test('an update of a node with an older API version is only a warning', () => {
  assert.deepEqual(explain(onNode('drain', 'w1')), [
    "warning: DOCKER_API_VERSION=1.25 is older than the engine's 1.50: unset it",
  ])
})

test('operations that replace no spec, and the version of the engine, have no consequences', () => {
  assert.deepEqual(explain({ kind: 'roll-back', ...serviceRef('api') }), [])
  assert.deepEqual(explain({ kind: 'remove-service', ...serviceRef('api') }), [])
  assert.deepEqual(explain(forceUpdate('api'), '1.50'), [])
})
