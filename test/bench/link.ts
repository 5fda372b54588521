import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { atEnd, type TestScope } from '../helpers/process/at-end.ts'
import { pause } from './processes.ts'

/** `bitsPerSecond`: in each direction, for all connections together. */
export type LinkSpeed = { readonly bitsPerSecond: number; readonly roundTripMs: number }

/** `countBytes`: the TCP payload so far, in both directions. */
export type Link = { readonly port: number; readonly countBytes: () => number }

const UNLIMITED: LinkSpeed = { bitsPerSecond: Number.POSITIVE_INFINITY, roundTripMs: 0 }
const PACKET_BYTES = 1400

/** Starts a proxy to a port of this machine, which counts and delays all data. */
export async function startLink(scope: TestScope, port: number, speed = UNLIMITED): Promise<Link> {
  let bytes = 0
  const [up, down] = [createWire(speed), createWire(speed)]
  const forward = (from: Socket, to: Socket, send: Wire) => {
    from.on('data', (data: Buffer) => {
      bytes += data.length
      for (let at = 0; at < data.length; at += PACKET_BYTES) {
        const packet = data.subarray(at, at + PACKET_BYTES)
        send(packet.length, () => to.write(packet))
      }
    })
    from.on('error', () => {}).on('close', () => send(0, () => to.end()))
    atEnd(scope, () => from.destroy())
  }
  const proxy = createServer({ noDelay: true }, async client => {
    // The handshake of TCP.
    await pause(speed.roundTripMs)
    const server = connect({ host: '127.0.0.1', port, noDelay: true })
    forward(client, server, up)
    forward(server, client, down)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  atEnd(scope, () => void proxy.close())
  return { port: (proxy.address() as AddressInfo).port, countBytes: () => bytes }
}

type Wire = (bytes: number, deliver: () => void) => void

/** One direction of a link. Packets arrive in order. */
function createWire({ bitsPerSecond, roundTripMs }: LinkSpeed): Wire {
  let freeAt = 0
  let delivered = Promise.resolve()
  return (bytes, deliver) => {
    freeAt = Math.max(freeAt, performance.now()) + (bytes * 8000) / bitsPerSecond
    const arrivesAt = freeAt + roundTripMs / 2
    delivered = delivered.then(async () => {
      const leftMs = arrivesAt - performance.now()
      if (leftMs > 0) await pause(leftMs)
      deliver()
    })
  }
}
