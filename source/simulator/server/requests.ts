import type { IncomingMessage, ServerResponse } from 'node:http'
import { assertNever } from '../../basics/assert-never.ts'
import type { Simulator } from '../simulator.ts'
import type { Headers, Request } from '../state/call.ts'
import type { Delivery } from '../state/world.ts'

/** The connection of a client that leaves more unread data than this is closed. */
export const LARGEST_BACKLOG_BYTES = 1024 * 1024

type RequestHandler = {
  readonly serve: (machine: string, incoming: IncomingMessage, response: ServerResponse) => void
  readonly deliver: (deliveries: readonly Delivery[]) => void
  /** Closes all open streams and pending calls. */
  readonly closeAll: () => void
}

/** Passes HTTP requests to the simulator, and its answers and later deliveries to the clients. */
export function createRequestHandler(simulator: Simulator, catchUp: () => void): RequestHandler {
  const openResponses = new Map<string, ServerResponse>()

  return {
    serve: (machine, incoming, response) => {
      readRequestBody(incoming)
        .then(body => (body === null ? sendTooLarge(response) : handle(toRequest(machine, incoming, body), response)))
        .catch(error => sendFailure(response, error))
    },
    deliver: deliveries => {
      for (const delivery of deliveries) {
        const response = openResponses.get(delivery.stream)
        if (response !== undefined) writeDelivery(delivery, response)
      }
    },
    closeAll: () => {
      for (const response of openResponses.values()) response.destroy()
    },
  }

  function handle(request: Request, response: ServerResponse): void {
    catchUp()
    const reply = simulator.handle(request)
    switch (reply.kind) {
      case 'answer':
        response.writeHead(reply.status, completeHeaders(reply.status, reply.headers, reply.body)).end(reply.body)
        break
      case 'stream':
        keepOpen(reply.stream, response)
        response.writeHead(reply.status, reply.headers).flushHeaders()
        if (reply.body !== '') response.write(reply.body)
        break
      case 'pending':
        keepOpen(reply.stream, response)
        break
      case 'closed':
        response.destroy()
        break
      default:
        assertNever(reply)
    }
    catchUp()
  }

  function keepOpen(stream: string, response: ServerResponse): void {
    openResponses.set(stream, response)
    response.on('close', () => {
      openResponses.delete(stream)
      simulator.inject({ kind: 'hang-up', stream })
    })
  }
}

function writeDelivery({ head, text, encoding, isLast }: Delivery, response: ServerResponse): void {
  if (head !== undefined) {
    response.writeHead(head.status, isLast ? completeHeaders(head.status, head.headers, text) : head.headers)
  }
  if (text !== '') response.write(Buffer.from(text, encoding))
  if (isLast) response.end()
  else if (response.writableLength > LARGEST_BACKLOG_BYTES) response.destroy()
}

/** Complete answers get a Content-Length, as from an engine. A 204 has no body. */
function completeHeaders(status: number, headers: Headers, body: string): Headers {
  return status === 204 ? headers : { ...headers, 'Content-Length': `${Buffer.byteLength(body)}` }
}

export function toRequest(machine: string, incoming: IncomingMessage, body: string): Request {
  const headers = Object.fromEntries(
    Object.entries(incoming.headers).map(([name, value]) => [name, Array.isArray(value) ? value.join(', ') : value]),
  )
  return { machine, method: incoming.method ?? 'GET', path: incoming.url ?? '/', headers, body }
}

/** Swarm accepts objects of up to 1.5 MB. Base64 makes the data of a config a third larger. */
const LARGEST_BODY_BYTES = 4 * 1024 * 1024

/**
 * Reads the body of a request as text. Resolves to null if the body is too large. Rejects if the client disconnects.
 */
export function readRequestBody(incoming: IncomingMessage): Promise<string | null> {
  const chunks: Buffer[] = []
  let size = 0
  return new Promise((resolve, reject) => {
    const refuse = () => {
      incoming.pause()
      resolve(null)
    }
    if (Number(incoming.headers['content-length']) > LARGEST_BODY_BYTES) return refuse()
    incoming.on('data', (chunk: Buffer) => {
      size += chunk.length
      if (size > LARGEST_BODY_BYTES) refuse()
      else chunks.push(chunk)
    })
    incoming.on('end', () => resolve(Buffer.concat(chunks).toString('utf8')))
    incoming.on('error', reject)
    incoming.on('close', () => reject(new Error('the client went away')))
  })
}

/** The message is that of Go's HTTP server for a body above its limit. */
export function sendTooLarge(response: ServerResponse): void {
  response.setHeader('Connection', 'close')
  sendJson(response, 413, { message: 'http: request body too large' })
}

/**
 * Reports an error of the simulator. Only closes the connection if the answer has begun or the client has disconnected.
 */
export function sendFailure(response: ServerResponse, error: unknown): void {
  if (response.destroyed || response.headersSent) {
    response.destroy()
    return
  }
  sendJson(response, 500, { message: `the simulator failed: ${error instanceof Error ? error.message : error}` })
}

export function sendJson(response: ServerResponse, status: number, value: unknown): void {
  response.writeHead(status, { 'Content-Type': 'application/json' }).end(`${JSON.stringify(value)}\n`)
}
