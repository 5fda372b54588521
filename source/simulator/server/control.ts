import type { IncomingMessage, ServerResponse } from 'node:http'
import { isJsonObject, parseJsonOrNull } from '../../basics/objects.ts'
import { decodeUrlPart } from '../../basics/text.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import {
  type ApiClockChange,
  type ApiMachine,
  type ApiPortTarget,
  type ApiSimulation,
  isMachineAction,
  isValidSpeed,
  LEADER_MACHINE,
  MAX_SPEED,
  type MachineAction,
  MIN_SPEED,
} from '../../swarm/api/simulation.ts'
import { readLoad } from '../load.ts'
import { resolveMachines } from '../machines.ts'
import { connectToPort } from '../overlay.ts'
import type { Simulator } from '../simulator.ts'
import type { Machine } from '../state/machine.ts'
import { formatTime } from '../state/time.ts'
import type { World } from '../state/world.ts'
import { swarmOf } from '../state/world.ts'
import type { MachineSockets } from './machine-sockets.ts'
import type { Pace } from './pace.ts'
import { readRequestBody, sendFailure, sendJson, sendTooLarge } from './requests.ts'

type ControlledSimulation = {
  readonly simulator: Simulator
  readonly pace: Pace
  readonly machines: MachineSockets
  readonly seed: number
}

type ControlReply = { readonly status: number; readonly value: unknown }

/** Handles requests on `control.sock`: the state of the simulation, its clock, its ports, and switching or cutting machines. */
export function createControlHandler(
  simulation: ControlledSimulation,
): (incoming: IncomingMessage, response: ServerResponse) => void {
  return (incoming, response) => {
    readRequestBody(incoming)
      .then(async body => {
        if (body === null) return sendTooLarge(response)
        const { status, value } = await handleControlRequest(simulation, `${incoming.method} ${incoming.url}`, body)
        sendJson(response, status, value)
      })
      .catch(error => sendFailure(response, error))
  }
}

const MACHINE_PATH = /^POST \/machines\/([^/]+)\/([a-z]+)$/

async function handleControlRequest(
  simulation: ControlledSimulation,
  route: string,
  body: string,
): Promise<ControlReply> {
  if (route === 'GET /simulation') return { status: 200, value: describeSimulation(simulation) }
  if (route === 'POST /clock') return changeClock(simulation, body)
  if (route === 'POST /ports') return tryPorts(simulation, body)
  const [, name = '', action = ''] = MACHINE_PATH.exec(route) ?? []
  return isMachineAction(action)
    ? changeMachine(simulation, decodeUrlPart(name), action)
    : errorAnswer(404, 'page not found')
}

function changeClock(simulation: ControlledSimulation, body: string): ControlReply {
  const change = parseClockChange(body)
  if (!change.ok) return errorAnswer(400, change.text)
  simulation.pace.change(change.value)
  return { status: 200, value: describeSimulation(simulation) }
}

function tryPorts({ simulator, pace }: ControlledSimulation, body: string): ControlReply {
  const targets = parseJsonOrNull(body)
  if (!Array.isArray(targets) || !targets.every(isPortTarget))
    return errorAnswer(400, 'The body is not a list of objects with address and port')
  pace.catchUp()
  return { status: 200, value: targets.map(target => connectToPort(simulator.world, target)) }
}

const isPortTarget = (value: unknown): value is ApiPortTarget =>
  isJsonObject(value) && typeof value.address === 'string' && typeof value.port === 'number'

/**
 * Answers with the machines that have changed. Waits until their sockets are open or closed, so that the next call finds
 * the change.
 */
async function changeMachine(
  { simulator, pace, machines }: ControlledSimulation,
  name: string,
  action: MachineAction,
): Promise<ControlReply> {
  pace.catchUp()
  const names = resolveMachines(simulator.world, name)
  if (names.length === 0) return errorAnswer(404, explainUnknownMachine(simulator, name))
  const problems = names.map(machine => simulator.inject({ kind: 'machine', machine, action }))
  pace.catchUp()
  await machines.update()
  const changed = names.filter((_, index) => problems[index] === null)
  if (changed.length > 0) return { status: 200, value: { changed } }
  return errorAnswer(409, `${problems[0]}${names.length > 1 ? ', like all other machines' : ''}`)
}

function explainUnknownMachine(simulator: Simulator, machine: string): string {
  if (machine === LEADER_MACHINE) return 'The swarm has no leader: name a machine'
  const names = Object.keys(simulator.world.machines)
  const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : ''
  return `Unknown machine ${machine}: use one of ${names.slice(0, MAX_NAMES).join(', ')}${more}`
}

const MAX_NAMES = 10

function describeSimulation({ simulator, pace, seed }: ControlledSimulation): ApiSimulation {
  pace.catchUp()
  const { world } = simulator
  return {
    scenario: world.scenario,
    seed,
    now: formatTime(world, world.now),
    ...pace.settings(),
    machines: Object.values(world.machines).map(machine => renderMachine(world, machine)),
    load: readLoad(world),
  }
}

function renderMachine(world: World, machine: Machine): ApiMachine {
  const { name, address, power, isNetworkCut, membership } = machine
  const raftMembers = Object.keys(swarmOf(world, machine)?.raft.members ?? {}).length
  const role = membership === null ? '' : membership.manager === null ? 'worker' : 'manager'
  return { name, address, power, isCut: isNetworkCut, swarm: membership?.state ?? 'inactive', role, raftMembers }
}

function errorAnswer(status: number, message: string): ControlReply {
  return { status, value: { message } }
}

/** The simulation answers no requests during a step. */
const MAX_STEP_MS = MINUTE_MS

type ParsedBody = { readonly ok: true; readonly value: ApiClockChange } | { readonly ok: false; readonly text: string }

/** Parses the body of `POST /clock`. `text` explains an invalid body in one sentence. */
function parseClockChange(body: string): ParsedBody {
  const fields = parseJsonOrNull(body)
  if (!isJsonObject(fields)) return { ok: false, text: 'The body is not a JSON object' }
  const names = Object.keys(fields)
  if (names.length === 0) return { ok: false, text: `Nothing to change: send ${FIELD_NAMES}` }
  for (const name of names) {
    const setting = SETTINGS[name]
    if (setting === undefined) return { ok: false, text: `Unknown field ${name}: use ${FIELD_NAMES}` }
    if (!setting.isValid(fields[name])) return { ok: false, text: `${name} needs ${setting.expected}` }
  }
  return { ok: true, value: fields }
}

type Setting = { readonly isValid: (value: unknown) => boolean; readonly expected: string }

const SETTINGS: Readonly<Record<string, Setting>> = Object.assign(Object.create(null), {
  speed: {
    isValid: value => typeof value === 'number' && isValidSpeed(value),
    expected: `a number from ${MIN_SPEED} to ${MAX_SPEED}`,
  },
  isPaused: { isValid: value => typeof value === 'boolean', expected: 'true or false' },
  stepMs: {
    isValid: value => Number.isInteger(value) && (value as number) >= 1 && (value as number) <= MAX_STEP_MS,
    expected: `whole milliseconds from 1 to ${MAX_STEP_MS}`,
  },
} satisfies Record<keyof ApiClockChange, Setting>)

const FIELD_NAMES = Object.keys(SETTINGS).join(', ')
