import assert from 'node:assert/strict'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import { drawTimeLine, type TimeLineMoment } from '../../../source/dashboard/components/slots/time-line.ts'
import { createScale } from '../../../source/dashboard/components/slots/time-scale.ts'
import { findObservedTasks, findSlotLives } from '../../../source/dashboard/state/slot-tasks.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import type { ServiceKind } from '../../../source/swarm/cluster/service-kind.ts'
import type { ObservedTask, TaskLife } from '../../../source/swarm/life/task-life.ts'
import { apiService, NOW } from '../builders/api.ts'
import { clusterOf, serviceNamed, wellReading } from '../builders/cluster.ts'
import { stateOf } from '../builders/state.ts'

/** Tasks as they are known after the first reading. */
export const observeTasks = (tasks: readonly ApiTask[]): readonly ObservedTask[] =>
  clusterOf({ ...wellReading, tasks }).snapshot.tasks.map(task => ({ task, removedAt: null, nodeLostAt: null }))

/** The lives of the tasks in the first slot of `api`, as a dashboard sees them after its first reading. */
export function livesOf(tasks: readonly ApiTask[], more: Partial<ApiReading> = {}): readonly TaskLife[] {
  return findApiLives(stateOf({ reading: { ...wellReading, services: [apiService({ name: 'api' })], tasks, ...more } }))
}

export function findApiLives(state: State, slot = '1'): readonly TaskLife[] {
  assert.ok(state.swarm.reading)
  const service = serviceNamed(state.swarm.reading.cluster, 'api')
  return findSlotLives(state, service, findObservedTasks(state, service, slot), 0)
}

/** By default draws 15 cells of one minute each. The last one has just begun. */
export const drawMoments = (
  lives: readonly TaskLife[],
  kind: ServiceKind = 'job',
  scale = createScale(15, NOW, 15 * MINUTE_MS),
): string =>
  drawTimeLine(lives, scale, kind)
    .map(({ moment }) => SIGNS[moment])
    .join('')

export const SIGNS: Readonly<Record<TimeLineMoment, string>> = {
  nothing: ' ',
  waiting: '.',
  starting: '+',
  stopping: 'v',
  running: '#',
  lost: '?',
  unknown: '~',
  failed: 'x',
  done: 'o',
  stopped: '|',
}
