import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../source/basics/time-units.ts'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { formatDockerCommand } from '../../source/operations/operation.ts'
import { createQuestion } from '../../source/operations/questions/create-question.ts'
import type { RollBack } from '../../source/operations/roll-back.ts'
import type { ApiService } from '../../source/swarm/api/service.ts'
import type { ApiTask } from '../../source/swarm/api/task.ts'
import { apiManager, apiNode, apiService, apiTask } from '../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../helpers/builders/cluster.ts'
import { serviceRef } from '../helpers/builders/operation.ts'
import { carryOut, findService, serviceOn, swarmWithApi } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'

type ServiceFields = Partial<Parameters<typeof apiService>[0]>

const rollBack: RollBack = { kind: 'roll-back', ...serviceRef('api') }

test('only a service with a previous spec can be rolled back', () => {
  const guard = (fields: ServiceFields) =>
    guardOperation(rollBack, clusterOf({ services: [apiService({ ...fields, name: 'api' })] }), { isReadOnly: false })
  assert.equal(guard({ previous: {} }), null)
  assert.equal(guard({}), 'api has no previous version to roll back to')
})

describe('the question', () => {
  const ask = (fields: ServiceFields) =>
    readQuestion(rollBack, {
      ...wellReading,
      services: [apiService({ replicas: 3, image: 'api:1.8', ...fields, name: 'api' })],
    })
  const previous = { replicas: 3, image: 'api:1.7' }

  test('shows how the settings change', () => {
    assert.deepEqual(ask({ previous: { replicas: 2, image: 'api:1.7', labels: { tier: 'web' } } }), [
      'Roll api back?',
      'label tier: added (web)',
      'image: api 1.8 → 1.7',
      'replicas: 3 → 2',
      'Roll back again to return to this version',
      'Enter: no',
    ])
  })

  test('has one line for an added or removed secret, and one for each changed setting of its file', () => {
    const secret = (SecretName: string, Mode: number) => ({
      SecretName,
      SecretID: `id-of-${SecretName}`,
      File: { Name: 'key', UID: '0', GID: '0', Mode },
    })
    const withSecrets = (...Secrets: readonly object[]) =>
      ({ Name: 'api', TaskTemplate: { ContainerSpec: { Image: 'api:1', Secrets } } }) as ApiService['Spec']
    const changed = {
      ...apiService({ name: 'api' }),
      Spec: withSecrets(secret('key-2', 292), secret('cert', 292)),
      PreviousSpec: withSecrets(secret('key-1', 292), secret('cert', 256)),
    } as ApiService
    assert.deepEqual(
      readQuestion(rollBack, { services: [changed] }).filter(line => line.startsWith('secret')),
      ['secret key-2: removed', 'secret cert file mode: 0444 → 0400', 'secret key-1: added'],
    )
  })

  test('masks the values of variables and of secret labels', () => {
    const service = apiService({ name: 'api', labels: { 'api-key': 'hunter1' } })
    const withEnv = (spec: ApiService['Spec'], value: string): ApiService['Spec'] => ({
      ...spec,
      Labels: { 'api-key': value },
      TaskTemplate: {
        ...spec?.TaskTemplate,
        ContainerSpec: { Image: 'api:1', Env: [`PASSWORD=${value}`, `ONLY_${value}=x`] },
      },
    })
    const changed = {
      ...service,
      Spec: withEnv(service.Spec, 'hunter2'),
      PreviousSpec: withEnv(service.Spec, 'hunter3'),
    } as ApiService
    const lines = readQuestion(rollBack, { services: [changed] }).join('\n')
    assert.match(lines, /PASSWORD: changes \(•••\)/)
    assert.doesNotMatch(lines, /=hunter|: hunter|→ hunter/)
  })

  test('says that the running or paused update is cancelled', () => {
    const previous = { replicas: 3, image: 'api:1' }
    assert.equal(ask({ previous, update: { State: 'updating' } })[1], '! Cancels the running update and undoes it')
    assert.equal(ask({ previous, update: { State: 'rollback_started' } })[1], '! Cancels the running rollback')
    assert.ok(
      ask({ previous, update: { State: 'paused', Message: 'why' } }).includes('Cancels the paused update (why)'),
    )
  })

  test('warns if the previous version is not the one that still runs, or fits no node', () => {
    const update = { State: 'paused', Message: 'why' }
    assert.match(ask({ previous, update })[1], /^! The previous version may fail too/)
    assert.match(
      ask({ previous: { ...previous, constraints: ['node.labels.a==b'] } })[1],
      /^!! No available node can run/,
    )
  })

  test('says that the settings are the same', () => {
    assert.equal(ask({ previous: { replicas: 3, image: 'api:1.8' } })[1], 'The previous settings are the same as now')
  })

  test('names each of many settings', () => {
    const labels = Object.fromEntries(Array.from({ length: 20 }, (_, index) => [`label${index}`, 'x']))
    const lines = ask({ previous: { replicas: 3, image: 'api:1.8', labels } })
    assert.equal(lines.filter(line => line.includes('added (x)')).length, 20)
  })

  test('warns that a job runs again', () => {
    const mode = { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 2 } }
    assert.equal(ask({ mode, previous: { mode, image: 'api:1.7' } })[1], '!! Runs the job api again from the start')
  })
})

test('the docker command is docker service rollback api', () => {
  assert.equal(formatDockerCommand(rollBack, clusterOf(wellReading)), 'docker service rollback api')
})

describe('the call', () => {
  test('makes the engine restore the previous spec', () => {
    const swarm = swarmWithApi()
    carryOut(swarm, { kind: 'change-image', ...serviceOn(swarm), image: 'api:2' })
    swarm.pass(60_000)
    const { calls } = carryOut(swarm, { kind: 'roll-back', ...serviceOn(swarm) })
    assert.match(calls[1] ?? '', /^POST \/services\/\w+\/update\?version=\d+&rollback=previous$/)
    assert.equal(findService(swarm).Spec?.TaskTemplate?.ContainerSpec?.Image, 'api:1')
    swarm.pass(60_000)
    assert.equal(findService(swarm).UpdateStatus?.State, 'rollback_completed')
  })

  test('is refused by the engine without a previous spec', () => {
    const swarm = swarmWithApi()
    const { refusal } = carryOut(swarm, { kind: 'roll-back', ...serviceOn(swarm) })
    assert.match(refusal, /service \w+ does not have a previous spec/)
  })
})

describe('the progress', () => {
  const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })]
  const task = (slot: number, fields: Partial<Parameters<typeof apiTask>[0]> = {}) =>
    apiTask({ service: 'api', slot, node: 'w1', ...fields })
  const follow = (
    State: string | null,
    tasks: readonly ApiTask[],
    { replicas = 2, ...more }: Parameters<typeof followAsText>[2] & { readonly replicas?: number } = {},
  ) => {
    const service = { name: 'api', replicas, ...(State !== null && { update: { State, Message: 'why' } }) }
    return followAsText(rollBack, { nodes, services: [apiService(service)], tasks }, more)
  }

  test('has converged when Swarm reports the rollback as completed', () => {
    assert.equal(follow('rollback_started', [task(1), task(2, { image: 'api:2' })]).text, '1 of 2 tasks replaced')
    assert.equal(follow('rollback_completed', [task(1), task(2)]).kind, 'converged')
  })

  test('counts only the tasks that the rollback replaces', () => {
    const bad = task(3, { image: 'api:2', id: 'bad' })
    const tasks = [task(1), task(2), bad]
    const more = {
      replicas: 3,
      before: { nodes, services: [apiService({ name: 'api', replicas: 3, image: 'api:2' })], tasks },
    }
    assert.deepEqual(follow('rollback_started', tasks, more), {
      kind: 'running',
      text: '0 of 1 task replaced',
      done: 0,
      total: 1,
    })
    const replaced = [task(1), task(2), task(3, { id: 'again' })]
    assert.equal(follow('rollback_completed', replaced, more).text, '1 task replaced')
  })

  test('does not converge before Swarm has had time to begin', () => {
    assert.equal(follow(null, [task(1), task(2)], { elapsedMs: SECOND_MS }).kind, 'running')
    assert.equal(follow(null, [task(1), task(2)], { elapsedMs: 3 * SECOND_MS }).kind, 'converged')
  })

  test('fails if the rollback is paused, or replaced by an update', () => {
    assert.deepEqual(follow('rollback_paused', []), { kind: 'failed', text: 'why' })
    assert.deepEqual(follow('updating', []), { kind: 'failed', text: 'replaced by another update' })
  })
})

test('a mount that a rollback removes or brings back has one line', () => {
  const mounts = [{ Type: 'volume', Source: 'db', Target: '/data', ReadOnly: true }]
  const listChanges = (present, previous) => {
    const service = apiService({ name: 'api', mounts: present, previous: { mounts: previous } })
    const operation = { kind: 'roll-back', serviceId: service.ID, name: 'api' }
    const { consequences } = createQuestion(operation, clusterOf({ ...wellReading, services: [service] }))
    return consequences.map(({ text }) => text).filter(text => text.startsWith('mount '))
  }
  assert.deepEqual(listChanges(mounts, []), ['mount /data: removed (was volume db)'])
  assert.deepEqual(listChanges([], mounts), ['mount /data: added (volume db)', 'mount /data read only: added (yes)'])
  assert.deepEqual(listChanges(mounts, [{ ...mounts[0], Source: 'old' }]), ['mount /data source: db → old'])
})
