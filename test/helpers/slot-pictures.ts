import { drawTimeLine, type TaskOwner, type TimeLineMoment } from '../../source/dashboard/components/slots/time-line.ts'
import { createScale } from '../../source/dashboard/components/slots/time-scale.ts'
import type { ApiTask } from '../../source/swarm/api/task.ts'
import { type ObservedTask, toObservedTask } from '../../source/swarm/cluster/task-life.ts'
import { MINUTE, NOW } from './api-builders.ts'
import { clusterOf, wellReading } from './cluster-builders.ts'

/** Tasks as they are known after the first reading. */
export const observeTasks = (tasks: readonly ApiTask[]): readonly ObservedTask[] =>
  clusterOf({ ...wellReading, tasks }).snapshot.tasks.map(toObservedTask)

/** Draws 15 cells of one minute each. The last one has just begun. */
export const drawMoments = (
  tasks: readonly ObservedTask[],
  owner: TaskOwner = { kind: 'job', runDelayMs: 0 },
): string =>
  drawTimeLine(tasks, createScale(15, NOW, 15 * MINUTE), owner)
    .map(({ moment }) => SIGNS[moment])
    .join('')

const SIGNS: Readonly<Record<TimeLineMoment, string>> = {
  nothing: ' ',
  waiting: '.',
  starting: '+',
  running: '#',
  lost: '?',
  failed: 'x',
  done: 'o',
  stopped: '|',
}
