import { request } from 'node:http'
import { connect } from 'node:net'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { type Simulation, serveWorld } from '../../../source/simulator/server/serve.ts'
import type { Simulator } from '../../../source/simulator/simulator.ts'
import { atEnd } from '../process/at-end.ts'
import { temporaryFolder } from '../process/temporary-folder.ts'
import { simulatedSwarm } from '../simulated-swarm.ts'

export type ServedWorld = Simulation & {
  readonly directory: string
  readonly pathOf: (machine: string) => string
}

/**
 * Serves a simulated swarm on sockets in a temporary folder until the test ends. By default its time almost stands
 * still.
 */
export async function servedWorld(
  context: TestContext,
  simulator: Simulator = simulatedSwarm().simulator,
  speed = 0.01,
): Promise<ServedWorld> {
  const directory = temporaryFolder(context)
  const simulation = await serveWorld(simulator, { speed, directory, seed: 7 })
  atEnd(context, simulation.close)
  return { ...simulation, directory, pathOf: machine => join(directory, `${machine}.sock`) }
}

/**
 * Makes one call on a new connection and returns the whole answer. A body is always sent as JSON, even if it is not
 * valid.
 */
export function callSocket(
  socketPath: string,
  method: string,
  path: string,
  body = '',
): Promise<{ readonly status: number; readonly body: string }> {
  const headers = body === '' ? {} : { 'Content-Type': 'application/json', 'Content-Length': Buffer.byteLength(body) }
  return new Promise((resolve, reject) => {
    const asked = request({ socketPath, method, path, headers, agent: false }, answer => {
      const chunks: Buffer[] = []
      answer.on('data', chunk => chunks.push(chunk))
      answer.on('end', () => resolve({ status: answer.statusCode ?? 0, body: Buffer.concat(chunks).toString() }))
      answer.on('error', reject)
    })
    asked.on('error', reject)
    asked.end(body)
  })
}

/**
 * Writes these bytes, and returns everything that the server sends until it closes the connection. Write little more than
 * the server reads: a failed write can close the socket before the answer is read.
 */
export function writeRaw(socketPath: string, bytes: string | Buffer): Promise<string> {
  return new Promise(resolve => {
    const socket = connect(socketPath, () => socket.write(bytes))
    let received = ''
    socket.on('data', chunk => {
      received += chunk
    })
    socket.on('error', () => {})
    socket.on('close', () => resolve(received))
  })
}
