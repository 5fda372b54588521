import type { LogOrigin } from '../../../source/swarm/logs/line.ts'

type Fields = {
  readonly text: string
  readonly time?: string
  readonly origin?: LogOrigin
  /** 1: stdout, 2: stderr, 3: a message of the engine. */
  readonly stream?: number
  /** `''` for a part of a line that continues in the next frame. */
  readonly ending?: string
}

/** A line of a log with the header that the engine sends before it. */
export function logFrame(fields: Fields): Buffer {
  const payload = Buffer.from(logPayload(fields))
  const header = Buffer.alloc(8)
  header.writeUInt8(fields.stream ?? 1, 0)
  header.writeUInt32BE(payload.length, 4)
  return Buffer.concat([header, payload])
}

/** The line without a header, as for a service with a TTY. */
export function logPayload({ text, time, origin, ending = '\n' }: Fields): string {
  return [
    ...(time === undefined ? [] : [time]),
    ...(origin === undefined ? [] : [detailsOf(origin)]),
    text + ending,
  ].join(' ')
}

const detailsOf = ({ nodeId, serviceId, taskId }: LogOrigin): string =>
  [
    `com.docker.swarm.node.id=${encodeURIComponent(nodeId)}`,
    `com.docker.swarm.service.id=${encodeURIComponent(serviceId)}`,
    `com.docker.swarm.task.id=${encodeURIComponent(taskId)}`,
  ].join(',')
