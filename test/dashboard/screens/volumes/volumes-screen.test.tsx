import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiService } from '../../../helpers/builders/api.ts'
import { resourcesWith } from '../../../helpers/builders/resource.ts'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'

const value = { Volumes: ['shop_db', 'shop_uploads'].map(Name => ({ Name, Driver: 'local', Scope: 'local' })) }
const volumes = (readAgoMs: number) =>
  stateOn({ kind: 'volumes' }, { change: resourcesWith({ kind: 'volumes' }, { value, readAgoMs }) })

test('the border names the only engine whose volumes are listed', () => {
  const lines = renderScreen(volumes(1000), 5)
  assert.equal(lines[0], '┏━ Volumes 2 ━ on m1 only ━┓')
  assert.deepEqual(lines.slice(2, 4), ['┃ › shop_db local none ┃', '┃ shop_uploads local none ┃'])
})

test('the position follows the engine', () => {
  assert.equal(renderScreen(volumes(1000), 4)[0], '┏━ Volumes 2 ━ on m1 only 1-1 of 2 ━┓')
})

test('the age of an old list replaces the engine', () => {
  assert.equal(renderScreen(volumes(20_000), 5)[0], '┏━ Volumes 2 ━ data is 20 s old ━┓')
})

test('a cluster volume is used by the services that mount it or its group', () => {
  const Volumes = [{ Name: 'certs', Driver: 'nas', ClusterVolume: { ID: 'v1', Spec: { Group: 'tls' } } }]
  const services = Object.entries({ mail: 'group:tls', other: 'group:certs', proxy: 'certs' }).map(([name, Source]) =>
    apiService({ name, mounts: [{ Type: 'cluster', Source, Target: '/certs' }] }),
  )
  const change = resourcesWith({ kind: 'volumes' }, { value: { Volumes }, readAgoMs: 0 })
  const lines = renderScreen(stateOn({ kind: 'volumes' }, { reading: { services }, change }), 5)
  assert.equal(lines[2], '┃ › certs nas mail proxy ┃')
})
