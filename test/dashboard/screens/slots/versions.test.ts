import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { versionsOf } from '../../../../source/dashboard/screens/slots/versions.ts'
import { apiService, apiTask, HOUR, MINUTE, timeAgo } from '../../../helpers/api-builders.ts'
import { clusterOf, serviceNamed } from '../../../helpers/cluster-builders.ts'
import { observeTasks } from '../../../helpers/slot-pictures.ts'

type TaskFields = Partial<Parameters<typeof apiTask>[0]>

/** The name and the age of each task's version. By default each task is an hour older than the one before. */
function listVersions(service: Partial<Parameters<typeof apiService>[0]>, ...tasks: readonly TaskFields[]) {
  const entry = serviceNamed(clusterOf({ services: [apiService({ name: 'api', ...service })] }), 'api')
  const observed = tasks.flatMap((fields, index) =>
    observeTasks([apiTask({ service: 'api', slot: index + 1, createdAgoMs: (index + 1) * HOUR, ...fields })]),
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

describe('in an update of other settings', () => {
  const StartedAt = timeAgo(5 * MINUTE)
  const completed = { update: { State: 'completed', StartedAt, CompletedAt: timeAgo(4 * MINUTE) } }

  test('the tasks from before its start are old', () => {
    const tasks = [{ createdAgoMs: 5 * MINUTE }, { createdAgoMs: 5 * MINUTE + 1 }]
    assert.deepEqual(listVersions({ update: { State: 'updating', StartedAt } }, ...tasks), ['1 (0)', '1 (1)'])
  })

  test('a task that outlives the update is current', () => {
    const tasks = [{}, { state: 'failed', stateAgoMs: MINUTE }, { state: 'shutdown', stateAgoMs: 4 * MINUTE }]
    assert.deepEqual(listVersions(completed, ...tasks), ['1 (0)', '1 (0)', '1 (1)'])
  })

  test('the tasks that a paused update has not replaced are old', () => {
    const tasks = [{ createdAgoMs: 4 * MINUTE }, {}]
    assert.deepEqual(listVersions({ update: { State: 'paused', StartedAt } }, ...tasks), ['1 (0)', '1 (1)'])
  })
})
