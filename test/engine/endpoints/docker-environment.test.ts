import assert from 'node:assert/strict'
import { test } from 'node:test'
import { withEndpoint } from '../../../source/engine/endpoints/docker-environment.ts'
import type { Endpoint } from '../../../source/engine/endpoints/endpoint.ts'

const USER = { HOME: '/home/ops', DOCKER_HOST: 'tcp://other:2376', DOCKER_CONTEXT: 'other', DOCKER_TLS_VERIFY: '1' }
const TLS = { HOME: '/home/ops', DOCKER_TLS_VERIFY: '1' }

test('the docker CLI gets the engine that the dashboard shows, and never the default of the user', () => {
  const socket = { kind: 'unix', name: 'unix:///m1.sock', context: '' }
  const secure = { kind: 'tcp', name: 'tcp://m1:2376', context: '', tls: {} }
  const table = [
    [socket, true, { HOME: '/home/ops', DOCKER_HOST: 'unix:///m1.sock' }],
    [secure, true, { ...TLS, DOCKER_HOST: 'tcp://m1:2376' }],
    [{ ...secure, context: 'prod' }, true, { ...TLS, DOCKER_CONTEXT: 'prod' }],
    [{ ...secure, context: 'prod' }, false, null],
    [{ kind: 'ssh', name: 'ssh://m2', context: 'prod' }, false, { HOME: '/home/ops', DOCKER_HOST: 'ssh://m2' }],
  ] as const
  for (const [endpoint, isNamed, expected] of table)
    assert.deepEqual(withEndpoint(USER, endpoint as Endpoint, isNamed), expected)
})
