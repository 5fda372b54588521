import { type IncomingMessage, STATUS_CODES } from 'node:http'
import type { Duplex } from 'node:stream'
import { StringDecoder } from 'node:string_decoder'
import type { Simulator } from '../simulator.ts'
import type { Headers } from '../state/call.ts'
import type { Delivery } from '../state/world.ts'
import { LARGEST_BACKLOG_BYTES, toRequest } from './requests.ts'

type UpgradeHandler = {
  /** `head`: the data that has arrived after the request. */
  readonly serve: (machine: string, incoming: IncomingMessage, socket: Duplex, head: Buffer) => void
  readonly deliver: (deliveries: readonly Delivery[]) => void
}

/** Serves requests after which the connection carries raw data in both directions, as for `docker exec`. */
export function createUpgradeHandler(simulator: Simulator, catchUp: () => void): UpgradeHandler {
  const sockets = new Map<string, Duplex>()

  function passInput(stream: string, socket: Duplex, head: Buffer): void {
    const decoder = new StringDecoder()
    const send = (text: string | null) => {
      simulator.inject({ kind: 'input', stream, text })
      catchUp()
    }
    const receive = (chunk: Buffer) => send(decoder.write(chunk))
    sockets.set(stream, socket)
    socket.on('data', receive).on('end', () => send(null))
    socket.on('close', () => {
      sockets.delete(stream)
      simulator.inject({ kind: 'hang-up', stream })
    })
    receive(head)
  }

  return {
    serve: (machine, incoming, socket, head) => {
      socket.on('error', () => {})
      // The raw data follows the body, which no upgraded request needs.
      incoming.resume()
      catchUp()
      const reply = simulator.handle(toRequest(machine, incoming, ''))
      if (reply.kind === 'stream') {
        socket.write(formatHead(reply.status, reply.headers))
        passInput(reply.stream, socket, head)
      } else if (reply.kind === 'answer') {
        const headers = { ...reply.headers, 'Content-Length': `${Buffer.byteLength(reply.body)}`, Connection: 'close' }
        socket.resume().end(formatHead(reply.status, headers) + reply.body)
      } else {
        if (reply.kind === 'pending') simulator.inject({ kind: 'hang-up', stream: reply.stream })
        socket.destroy()
      }
    },
    deliver: deliveries => {
      for (const { stream, text, encoding, isLast } of deliveries) {
        const socket = sockets.get(stream)
        if (socket === undefined) continue
        socket.write(Buffer.from(text, encoding))
        if (isLast) socket.end()
        else if (socket.writableLength > LARGEST_BACKLOG_BYTES) socket.destroy()
      }
    },
  }
}

function formatHead(status: number, headers: Headers): string {
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`)
  return `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n${lines.join('')}\r\n`
}
