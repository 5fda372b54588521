import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { HOUR_MS, MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { versionsOf } from '../../../../source/dashboard/screens/slots/versions.ts'
import type { ApiService } from '../../../../source/swarm/api/service.ts'
import type { ApiTaskSpec } from '../../../../source/swarm/api/task.ts'
import { apiService, apiTask, timeAgo } from '../../../helpers/builders/api.ts'
import { clusterOf, serviceNamed } from '../../../helpers/builders/cluster.ts'
import { observeTasks } from '../../../helpers/rendering/slot-pictures.ts'

type TaskFields = Partial<Parameters<typeof apiTask>[0]>

/** The name and the age of each task's version. By default each task is an hour older than the one before. */
function listVersions(service: Partial<Parameters<typeof apiService>[0]>, ...tasks: readonly TaskFields[]) {
  const entry = serviceNamed(clusterOf({ services: [apiService({ name: 'api', ...service })] }), 'api')
  const observed = tasks.flatMap((fields, index) =>
    observeTasks([apiTask({ service: 'api', slot: index + 1, createdAgoMs: (index + 1) * HOUR_MS, ...fields })]),
  )
  const { versionOf } = versionsOf(entry.service, new Map([['1', observed]]))
  return observed.map(({ task }) => `${versionOf(task).name} (${versionOf(task).age})`)
}

describe('the name of a version', () => {
  const [one, other] = ['0a1b', '9f8e'].map(start => `@sha256:${start.repeat(16)}`)
  const table = [
    ['is its tag', [`shop/api:1.9${one}`, `shop/api:1.8${other}`], ['1.9 (0)', '1.8 (1)']],
    ['is not the port of its registry', ['registry.example.com:5000/shop/api'], ['latest (0)']],
    ['has the repository if that has changed', ['valkey/valkey:8', 'redis:8'], ['valkey:8 (0)', 'redis:8 (1)']],
    [
      'has the digest if the tag has moved',
      [`api:main${one}`, `api:main${other}`],
      ['main@0a1b0a (0)', 'main@9f8e9f (1)'],
    ],
  ] as const
  for (const [name, images, names] of table)
    test(name, () => assert.deepEqual(listVersions({ image: images[0] }, ...images.map(image => ({ image }))), names))
})

test('the version in the spec is the current one, also after a rollback', () => {
  const tasks = ['api:3', 'api:2', 'api:1'].map(image => ({ image }))
  assert.deepEqual(listVersions({ image: 'api:2' }, ...tasks), ['3 (1)', '2 (0)', '1 (2)'])
})

test('a force update is a new version with the same name', () => {
  assert.deepEqual(listVersions({ forceUpdate: 1 }, { forceUpdate: 1 }, {}), ['1 (0)', '1 (1)'])
})

describe('the versions come from the specs', () => {
  const withSpec = (spec: ApiTaskSpec | undefined, Env: readonly string[], more: ApiTaskSpec = {}): ApiTaskSpec => ({
    ...spec,
    ContainerSpec: { ...spec?.ContainerSpec, Env },
    ...more,
  })

  /** The ages of the versions of tasks with these specs, each an hour older than the one before. */
  function listAges(
    service: (plain: ApiService) => ApiService,
    ...specs: readonly (readonly [readonly string[], ApiTaskSpec?])[]
  ) {
    const entry = serviceNamed(clusterOf({ services: [service(apiService({ name: 'api' }))] }), 'api')
    const observed = specs.flatMap(([Env, more], index) => {
      const task = apiTask({ service: 'api', slot: index + 1, createdAgoMs: (index + 1) * HOUR_MS })
      return observeTasks([{ ...task, Spec: withSpec(task.Spec, Env, more) }])
    })
    const { versionOf } = versionsOf(entry.service, new Map([['1', observed]]))
    return observed.map(({ task }) => versionOf(task).age)
  }
  const wanting =
    (Env: readonly string[], more: Partial<ApiService> = {}) =>
    (plain: ApiService): ApiService => ({
      ...plain,
      Spec: { ...plain.Spec, TaskTemplate: withSpec(plain.Spec?.TaskTemplate, Env, { Runtime: 'container' }) },
      ...more,
    })

  test('after a scale has removed the status of the update', () => {
    assert.deepEqual(listAges(wanting(['A=2']), [['A=2']], [['A=1']]), [0, 1])
  })

  test('after an automatic rollback, whose failed tasks are the newer ones', () => {
    const UpdateStatus = { State: 'rollback_completed', StartedAt: timeAgo(HOUR_MS), CompletedAt: timeAgo(MINUTE_MS) }
    assert.deepEqual(listAges(wanting(['A=1'], { UpdateStatus }), [['A=bad']], [['A=1']]), [1, 0])
  })

  test('without their placement, their empty fields and the order of fields', () => {
    const more = { Placement: { Constraints: ['node.role==worker'] }, Networks: [], LogDriver: {} }
    assert.deepEqual(listAges(wanting(['A=1']), [['A=1']], [['A=1'], more]), [0, 0])
  })

  test('and the newest task stands for a service that has a field which tasks never have', () => {
    assert.deepEqual(listAges(wanting(['ONLY_HERE=1']), [['A=2']], [['A=1']]), [0, 1])
  })

  test('or from the start of an update that has changed only ports', () => {
    const withPorts = (plain: ApiService): ApiService => ({
      ...plain,
      Spec: { ...plain.Spec, EndpointSpec: { Ports: [{ TargetPort: 80 }] } },
      PreviousSpec: plain.Spec ?? {},
      UpdateStatus: { State: 'completed', StartedAt: timeAgo(90 * MINUTE_MS) },
    })
    assert.deepEqual(listAges(withPorts, [[]], [[]]), [0, 1])
  })
})
