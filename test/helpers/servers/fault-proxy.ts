import { type IncomingMessage, request, type ServerResponse, STATUS_CODES } from 'node:http'
import type { Duplex } from 'node:stream'
import { buffer, text } from 'node:stream/consumers'
import { assertNever } from '../../../source/basics/assert-never.ts'
import type { Clock } from '../../../source/basics/clock.ts'
import { listenOnSocket, type SocketListener } from '../../../source/simulator/server/unix-sockets.ts'
import { withoutVersion } from '../texts/without-version.ts'

/** The points at which an answer can be interrupted. */
export const PHASES = [
  'before its headers',
  'in its headers',
  'after its headers',
  'in its body',
  'before its last chunk',
] as const
export type Phase = (typeof PHASES)[number]

/** A fault that changes an answer in transit. */
export type Fault =
  | { readonly kind: 'late'; readonly ms: number }
  /** The connection closes at this point. */
  | { readonly kind: 'cut'; readonly phase: Phase }
  /** No more bytes follow, and the connection stays open. */
  | { readonly kind: 'stuck'; readonly phase: Phase }
  /** The answer arrives one byte at a time, including its headers. */
  | { readonly kind: 'dripping'; readonly everyMs: number }
  /** The client receives another answer. */
  | { readonly kind: 'replaced'; readonly answer: Answer }
  /** The body is changed. */
  | { readonly kind: 'rewritten'; readonly rewrite: (body: string) => string }

type Answer = { readonly status: number; readonly type: string; readonly body: string }

/** Returns the fault for a request such as `GET /nodes`, without the API version. `null`: no fault. */
export type ChooseFault = (request: string) => Fault | null

/** A proxy on a unix socket between a client and an engine, which adds faults to the answers. */
export type FaultProxy = {
  readonly path: string
  /** Sets the faults for all later requests. */
  readonly meet: (choose: ChooseFault) => void
  /** All requests except GET, in order: `POST /nodes/abc/update?version=7`. */
  readonly changes: readonly string[]
  /** Returns the number of answers that had a fault. */
  readonly spoiled: () => number
  /** Returns a number that grows with each chunk of data and each closed response. */
  readonly activity: () => number
  /** Closes all connections and removes the socket, as a daemon does when it stops. */
  readonly close: () => Promise<void>
  readonly open: () => Promise<void>
}

/** `connect` opens a connection to the engine. `clock` measures the delays of faults. */
export async function startFaultProxy(path: string, connect: () => Duplex, clock: Clock): Promise<FaultProxy> {
  const changes: string[] = []
  let choose: ChooseFault = () => null
  let spoiled = 0
  let activity = 0
  let listener: SocketListener | null = null

  const stir = () => {
    activity += 1
  }
  const serve = (incoming: IncomingMessage, response: ServerResponse) => {
    const { method = '', url = '' } = incoming
    const asked = `${method} ${withoutVersion(url)}`
    if (method !== 'GET') changes.push(asked)
    const fault = choose(asked.replace(/\?.*/s, ''))
    const headers = { ...incoming.headers, connection: 'close' }
    const forwarded = request({ method, path: url, headers, createConnection: connect })
    forwarded.on('error', () => response.destroy())
    forwarded.on('response', async answer => {
      answer.on('data', stir)
      if (fault === null) answer.pipe(response.writeHead(answer.statusCode ?? 500, answer.headers))
      else {
        spoil(await readAnswer(answer), fault, response, clock)
        spoiled += 1
      }
    })
    response.on('close', () => {
      stir()
      forwarded.destroy()
    })
    // An engine may answer and close as soon as it has the body. A separate write for the end would fail with EPIPE.
    buffer(incoming).then(
      body => forwarded.end(body),
      () => response.destroy(),
    )
  }
  const open = async () => {
    listener = await listenOnSocket(path, serve)
  }
  await open()
  return {
    path,
    meet: next => {
      choose = next
    },
    changes,
    spoiled: () => spoiled,
    activity: () => activity,
    close: async () => listener?.close(),
    open,
  }
}

/** Reads an answer. A stream has no length, and its body is left out. */
async function readAnswer(answer: IncomingMessage): Promise<Answer> {
  const { statusCode: status = 500, headers } = answer
  const isStream = status === 200 && headers['content-length'] === undefined
  return { status, type: headers['content-type'] ?? '', body: isStream ? '' : await text(answer) }
}

function spoil(answer: Answer, fault: Fault, response: ServerResponse, clock: Clock): void {
  const { socket } = response
  if (socket === null || socket.destroyed) return
  switch (fault.kind) {
    case 'late':
      clock.after(fault.ms, () => send(answer, response))
      return
    case 'cut':
      socket.end(bytesUntil(fault.phase, answer))
      return
    case 'stuck':
      socket.write(bytesUntil(fault.phase, answer))
      return
    case 'dripping':
      drip(bytesUntil('its end', answer), fault.everyMs, socket, clock)
      return
    case 'replaced':
      send(fault.answer, response)
      return
    case 'rewritten':
      send({ ...answer, body: fault.rewrite(answer.body) }, response)
      return
    default:
      assertNever(fault)
  }
}

function send({ status, type, body }: Answer, response: ServerResponse): void {
  response.writeHead(status, { 'Content-Type': type }).end(body)
}

function drip(bytes: Buffer, everyMs: number, socket: Duplex, clock: Clock): void {
  if (socket.destroyed) return
  socket.write(bytes.subarray(0, 1))
  if (bytes.length > 1) clock.after(everyMs, () => drip(bytes.subarray(1), everyMs, socket, clock))
  else socket.end()
}

/** Formats the answer with chunked encoding, as an engine does if the length is unknown, up to the given point. */
function bytesUntil(phase: Phase | 'its end', { status, type, body }: Answer): Buffer {
  const headers = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nContent-Type: ${type}\r\nTransfer-Encoding: chunked\r\n\r\n`
  const chunk = `${Buffer.byteLength(body).toString(16)}\r\n${body}\r\n`
  const whole = Buffer.from(`${headers}${body === '' ? '' : chunk}0\r\n\r\n`)
  const ends = {
    'before its headers': 0,
    'in its headers': headers.length / 2,
    'after its headers': headers.length,
    'in its body': headers.length + chunk.length / 2,
    'before its last chunk': whole.length - '0\r\n\r\n'.length,
    'its end': whole.length,
  } as const satisfies Readonly<Record<Phase | 'its end', number>>
  return whole.subarray(0, ends[phase])
}
