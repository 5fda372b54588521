import { request } from 'node:http'
import { connect } from 'node:net'
import { dirname } from 'node:path'
import type { Duplex } from 'node:stream'
import { isJsonObject, type JsonObject, parseJsonOrNull } from '../basics/objects.ts'
import { formatShellCommand } from '../basics/shell-command.ts'
import { type ApiLoad, type ApiMachine, type ApiSimulation, PORT_ANSWERS } from '../swarm/api/simulation.ts'
import { asNumber, asOneOf, asText, asTexts } from '../swarm/snapshot/read-field.ts'
import { readAnswerBody } from './http/request.ts'
import type { ControlResult, SimulationControl } from './simulation-control.ts'

/** Creates a client of the control socket at `path`. `open` opens a new connection for each call. */
export function openControl(path: string, open: OpenConnection = connect): SimulationControl {
  return {
    readState: async signal =>
      readSimulationAnswer(await makeCall({ path, open, method: 'GET', url: '/simulation', signal }), path),
    changeClock: async (change, signal) =>
      readSimulationAnswer(await makeCall({ path, open, method: 'POST', url: '/clock', body: change, signal }), path),
    changeMachine: async (machine, action, signal) => {
      const url = `/machines/${encodeURIComponent(machine)}/${action}`
      const answer = await makeCall({ path, open, method: 'POST', url, body: {}, signal })
      if (!answer.ok) return answer
      const changed = isJsonObject(answer.value) && answer.value.changed
      return Array.isArray(changed) ? { ok: true, value: asTexts(changed) } : reportWrongSocket(path)
    },
    tryPorts: async (targets, signal) => {
      const answer = await makeCall({ path, open, method: 'POST', url: '/ports', body: targets, signal })
      if (!answer.ok) return answer
      if (!Array.isArray(answer.value)) return reportWrongSocket(path)
      return { ok: true, value: answer.value.map(word => asOneOf(word, PORT_ANSWERS)) }
    },
  }
}

type OpenConnection = (path: string) => Duplex

type Call = {
  readonly path: string
  readonly open: OpenConnection
  readonly method: 'GET' | 'POST'
  readonly url: string
  readonly body?: object
  readonly signal: AbortSignal
}

async function makeCall({ path, body, ...rest }: Call): Promise<ControlResult<unknown>> {
  try {
    const { status, text } = await sendRequest({ path, ...rest, ...(body && { body }) })
    const value = parseJsonOrNull(text)
    if (status >= 200 && status < 300 && value !== null) return { ok: true, value }
    const message = readErrorMessage(value)
    return message === null ? reportWrongSocket(path) : { ok: false, kind: 'refused', text: message }
  } catch (error) {
    return explainConnectionError(path, error)
  }
}

function sendRequest({ path, open, method, url, body, signal }: Call): Promise<{ status: number; text: string }> {
  return new Promise((resolve, reject) => {
    const requestText = body === undefined ? '' : JSON.stringify(body)
    const headers = { 'Content-Type': 'application/json', 'Content-Length': Buffer.byteLength(requestText) }
    const createConnection = () => open(path)
    const outgoing = request({ createConnection, method, path: url, headers, signal }, async answer => {
      const read = await readAnswerBody(answer, { path: url, signal })
      if (read.ok) resolve({ status: answer.statusCode ?? 0, text: read.value.toString() })
      else reject(new Error(read.problem.kind === 'over-limit' ? 'the answer does not end' : 'the connection closed'))
    })
    outgoing.on('error', reject)
    outgoing.end(requestText)
  })
}

const readErrorMessage = (value: unknown): string | null =>
  isJsonObject(value) && typeof value.message === 'string' ? value.message : null

function readSimulationAnswer(answer: ControlResult<unknown>, path: string): ControlResult<ApiSimulation> {
  if (!answer.ok) return answer
  const simulation = readSimulation(answer.value)
  return simulation === null ? reportWrongSocket(path) : { ok: true, value: simulation }
}

function reportWrongSocket(path: string): ControlResult<never> {
  return { ok: false, kind: 'absent', text: `${path} is not the socket of a simulation` }
}

function explainConnectionError(path: string, error: unknown): ControlResult<never> {
  const { code, message } = error as NodeJS.ErrnoException
  return { ok: false, kind: 'absent', text: REASONS[code ?? '']?.(path) ?? `${path} doesn't answer: ${message}` }
}

const formatStartCommand = (path: string): string =>
  `start one with ${formatShellCommand(['swarmtop', 'simulate', '--listen', dirname(path)])}`

const explainEnded = (path: string): string => `The simulation at ${path} has ended; ${formatStartCommand(path)}`

const REASONS: Readonly<Record<string, (path: string) => string>> = {
  ENOENT: path => `No simulation is running: there is no ${path}; ${formatStartCommand(path)}`,
  ENOTDIR: path => `No simulation is running: there is no ${path}`,
  ECONNREFUSED: explainEnded,
  ENOTSOCK: explainEnded,
  EACCES: path => `Permission denied: ${path} belongs to the user who started the simulation`,
  ABORT_ERR: path => `${path} didn't answer in time`,
}

/**
 * Reads the state of a simulation. Returns `null` if the value is something else. Fields of a wrong type get a default
 * value, because another program may listen on the socket.
 */
function readSimulation(value: unknown): ApiSimulation | null {
  if (!isJsonObject(value) || !Array.isArray(value.machines)) return null
  return {
    scenario: asText(value.scenario),
    seed: asNumber(value.seed),
    now: asText(value.now),
    speed: asNumber(value.speed),
    isPaused: value.isPaused === true,
    machines: value.machines.filter(isJsonObject).map(readMachine),
    load: Array.isArray(value.load) ? value.load.filter(isJsonObject).map(readLoad) : [],
  }
}

function readMachine(machine: JsonObject): ApiMachine {
  return {
    name: asText(machine.name),
    address: asText(machine.address),
    power: asOneOf(machine.power, ['on', 'booting', 'off']),
    isCut: machine.isCut === true,
    swarm: asOneOf(machine.swarm, ['inactive', 'pending', 'active', 'locked', 'error']),
    role: asOneOf(machine.role, ['', 'manager', 'worker']),
    raftMembers: asNumber(machine.raftMembers),
  }
}

function readLoad(load: JsonObject): ApiLoad {
  return {
    service: asText(load.service),
    requestsPerSecond: asNumber(load.requestsPerSecond),
    backends: asNumber(load.backends),
    answeringBackends: asNumber(load.answeringBackends),
    requests: asNumber(load.requests),
    failures: asNumber(load.failures),
  }
}
