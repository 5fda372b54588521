import type { Agent, ClientRequest, ClientRequestArgs, IncomingMessage } from 'node:http'
import { addAbortSignal, Readable, type Writable } from 'node:stream'
import type Docker from 'dockerode'
import type { EngineResult } from '../engine.ts'
import type { EngineAgent } from './engine-agent.ts'

/** A call that a method of dockerode makes. */
export type TypedCall<T> = {
  /** The path that the method requests. It selects the limits, and problems name it. */
  readonly path: string
  /** As in `EngineCall`. */
  readonly version?: string
  /** Calls one method. It runs again if the engine refuses the API version. */
  readonly run: (docker: Docker) => Promise<T>
  readonly signal: AbortSignal
}

/** An answer that dockerode has not received yet. */
export type HeldAnswer<T> = IncomingMessage & {
  /** Resolves with the result of the method. `body`: the whole body, unless the answer is a stream. */
  readonly release: (body?: Buffer) => Promise<EngineResult<T>>
}

/**
 * Creates the agent for one typed call, on the connections of `agent`. It puts `prefix` before the path, and applies
 * `signal`, which not all methods accept.
 *
 * It holds the answer back until `onAnswer` releases it. docker-modem reads and parses a body without any limit, never
 * reports an incomplete one, and throws an uncaught exception for some error bodies.
 */
export function createHoldingAgent(
  agent: EngineAgent,
  { prefix, signal }: { readonly prefix: string; readonly signal: AbortSignal },
  onAnswer: (answer: IncomingMessage, release: (body?: Buffer) => void) => void,
): Agent {
  const addRequest = (request: ClientRequest, options: ClientRequestArgs) => {
    const emit = request.emit.bind(request)
    request.emit = (event: string, ...values: unknown[]) => {
      const answer = values[0] as IncomingMessage
      if (event === 'response') {
        onAnswer(answer, body => emit(event, body === undefined ? answer : toSuccessAnswer(body)))
        return true
      }
      // An upgrade has no body to limit, and its first bytes must return to the connection before that can end.
      if (event === 'upgrade') {
        answer.socket.on('error', () => {})
        onAnswer(answer, () => {})
      }
      return emit(event, ...values)
    }
    request.path = `${prefix}${request.path}`
    addAbortSignal(signal, request as Writable)
    agent.addRequest(request, options)
  }
  return Object.assign(Object.create(agent), { addRequest })
}

/** 200 is the only status that all methods accept. */
const toSuccessAnswer = (body: Buffer) => Object.assign(Readable.from([body]), { statusCode: 200, headers: {} })

/** dockerode and the engine support these, but they are missing in dockerode's types. */
declare module 'dockerode' {
  interface ListImagesOptions {
    'shared-size'?: boolean
  }
  interface ExecStartOptions {
    ConsoleSize?: [number, number]
  }
  interface Task {
    logs(options: ContainerLogsOptions): Promise<NodeJS.ReadableStream>
  }
}
