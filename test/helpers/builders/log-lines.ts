import type { LogLine } from '../../../source/swarm/logs/line.ts'
import { NOW, nodeIdOf, serviceIdOf } from './api.ts'

type Fields = {
  readonly task?: string
  readonly node?: string
  readonly service?: string
  readonly isError?: boolean
  /** Milliseconds after `NOW`. Fractions become nanoseconds. */
  readonly atMs?: number
}

/** By default a line that the task `task-api.1` on `w1` wrote at `NOW`. */
export function logLine(text: string, fields: Fields = {}): LogLine {
  const { task = 'task-api.1', node = 'w1', service = 'api', isError = false, atMs = 0 } = fields
  const nanoseconds = String(Math.round((atMs - Math.floor(atMs)) * 1e6)).padStart(6, '0')
  const time = `${new Date(NOW + Math.floor(atMs)).toISOString().slice(0, -1)}${nanoseconds}Z`
  return { time, isError, origin: { taskId: task, nodeId: nodeIdOf(node), serviceId: serviceIdOf(service) }, text }
}

/** Returns `count` lines, one per millisecond: `line 0`, `line 1`, … */
export const logLines = (count: number, from = 0): readonly LogLine[] =>
  Array.from({ length: count }, (_, index) => logLine(`line ${from + index}`, { atMs: from + index }))
