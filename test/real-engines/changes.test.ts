import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ApiReading } from '../../source/swarm/api/info.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { openForTest } from '../helpers/servers/fake-engine.ts'
import { startLab } from './lab/lab.ts'

/** The options of each service, and the state of its only task after the first one has exited with code 0. */
const SERVICES = [
  ['usual', [], 'running'],
  ['no-delay', ['--restart-delay', '0s'], 'running'],
  ['never', ['--restart-condition', 'none'], 'complete'],
  ['on-failure', ['--restart-condition', 'on-failure'], 'complete'],
  ['global', ['--mode', 'global', '--restart-condition', 'none'], 'complete'],
  ['job', ['--mode', 'replicated-job'], 'complete'],
] as const

/** Only after this time does a service count as settled, so that a check has to find its next change. */
const STILL_MS = 2500

test('readings of changes find each kind of end on a real engine that keeps no history', async context => {
  const lab = await startLab({ engines: 1 })
  atEnd(context, lab.down)
  const docker = (...words: string[]) => lab.docker('node1', ...words)
  await lab.loadImages()
  await lab.formSwarm({ managers: 1 })
  await docker('swarm', 'update', '--task-history-limit', '1')
  const engine = openForTest(context, { kind: 'unix', name: 'node1', context: '', path: lab.socket('node1') })
  engine.watchEvents(
    context.signal,
    () => {},
    () => {},
  )
  await engine.readSwarm(context.signal, () => {})
  let fullReadings = 0
  const read = async (): Promise<ApiReading> => {
    const answer = await engine.readSwarm(context.signal, () => {}, { kind: 'changes', intervalMs: 1000 })
    assert.ok(answer.ok)
    if (answer.tasksAgeMs === undefined) fullReadings += 1
    return answer.value
  }

  for (const [name, options, state] of SERVICES) {
    await docker('service', 'create', '--detach', '--no-resolve-image', '--name', name, ...options, 'swarmtop-lab:1')
    const {
      tasks: [first],
    } = await waitFor(`${name} to settle`, read, {
      until: ({ tasks: [task] }) =>
        task?.Status?.State === 'running' && Date.now() - Date.parse(task.UpdatedAt ?? '') > STILL_MS,
    })
    await docker('kill', '--signal', 'TERM', first?.Status?.ContainerStatus?.ContainerID ?? '')
    await waitFor(`the end in ${name}`, read, {
      until: ({ tasks }) =>
        tasks[0]?.UpdatedAt !== first?.UpdatedAt && tasks.map(({ Status }) => Status?.State).join() === state,
    })
    // Docker 20.10 keeps the tasks of a removed job.
    if (name === 'job') break
    await docker('service', 'rm', name)
    await waitFor(`${name} to be gone`, read, { until: ({ services, tasks }) => services.length + tasks.length === 0 })
  }
  assert.equal(fullReadings, 0)
})
