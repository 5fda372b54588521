import { assertNever } from '../../basics/assert-never.ts'
import { decodeUrlPart } from '../../basics/text.ts'
import { refusedBySwarm } from '../state/answer.ts'
import type { Headers, PendingCall, Reply, Request, RouteResult, WaitCondition } from '../state/call.ts'
import type { Machine } from '../state/machine.ts'
import { setTimer } from '../state/timers.ts'
import { type Delivery, machineOfNode, swarmOf, type World } from '../state/world.ts'
import { type Call, findVersionError } from './request.ts'
import { toResult } from './result.ts'
import { ROUTES } from './routes.ts'

/** How long an engine waits for the swarm, over all attempts of a call. */
const SWARM_TIMEOUT_MS = 20_000

/**
 * Sends a request to a machine's engine. Returns the answer, or `pending` if the call must wait. A later delivery then
 * answers it.
 *
 * Source: moby/moby daemon/cluster/cluster.go (swarmRequestTimeout)
 */
export function handleRequest(world: World, request: Request): Reply {
  const machine = getMachine(world, request)
  if (machine.power === 'off') return { kind: 'closed' }
  const reply = machine.bootsUntil === null ? callRoute(world, request) : BOOTING
  if (!isPending(reply)) return reply
  const id = `call-${world.callSerial++}`
  const call: PendingCall = { id, request, deadline: null, waitsFor: { kind: 'boot' } }
  if (reply === BOOTING) world.pendingCalls[id] = call
  else keepPending(world, call, reply)
  return { kind: 'pending', stream: id }
}

function getMachine(world: World, request: Request): Machine {
  const machine = world.machines[request.machine]
  if (machine === undefined) throw new Error(`There is no machine ${request.machine}`)
  return machine
}

const BOOTING: PendingResult = { kind: 'wait', waitsFor: { kind: 'boot' } }

/** Tries the pending calls again, because an engine may have booted or a leader may have been elected. */
export function retryPendingCalls(world: World): void {
  for (const call of Object.values(world.pendingCalls)) {
    const machine = world.machines[call.request.machine]
    switch (call.waitsFor.kind) {
      case 'boot':
        if (machine?.bootsUntil === null) retryCall(world, call, 'fresh')
        break
      case 'leader':
        retryCall(world, call, 'waiting')
        break
      case 'commit':
        if (hasSteppedDown(world, call, call.waitsFor.leaderId)) refuseAfterStepDown(world, call)
        else retryCall(world, call, 'waiting')
        break
      case 'timeout':
      case 'delayed':
        break
      default:
        assertNever(call.waitsFor)
    }
  }
}

/** Answers a pending call at its deadline: with the result that was decided for it, or without the swarm. */
export function onCallDeadline(world: World, id: string): void {
  const call = world.pendingCalls[id]
  if (call?.deadline == null || world.now < Math.floor(call.deadline)) return
  if (call.waitsFor.kind === 'delayed') deliverResult(world, call, call.waitsFor.result)
  else retryCall(world, call, 'over')
}

/** Removes and returns the deliveries for open calls. Streams that answer a pending call get the ID of the call. */
export function takeDeliveries(world: World): readonly Delivery[] {
  return world.deliveries.splice(0).map(delivery => {
    const call = world.callIdByStream[delivery.stream]
    if (call === undefined) return delivery
    if (delivery.isLast) delete world.callIdByStream[delivery.stream]
    return { ...delivery, stream: call }
  })
}

function retryCall(world: World, call: PendingCall, waitPhase: Call['waitPhase']): void {
  const reply = callRoute(world, call.request, waitPhase)
  if (isPending(reply)) keepPending(world, call, reply)
  else deliverReply(world, call, reply)
}

/** Keeps a call pending. The limit of 20 s starts when the engine first handles the call, and is never extended. */
function keepPending(world: World, call: PendingCall, result: PendingResult): void {
  const isWaiting = result.kind === 'wait'
  const waitsFor: WaitCondition = isWaiting ? result.waitsFor : { kind: 'delayed', result: result.result }
  const deadline = isWaiting ? (call.deadline ?? world.now + SWARM_TIMEOUT_MS) : world.now + result.delayMs
  if (deadline !== call.deadline) setTimer(world, deadline - world.now, { kind: 'call-deadline', call: call.id })
  world.pendingCalls[call.id] = { ...call, waitsFor, deadline }
}

/**
 * Answers a pending call. If the answer is a stream, the status and headers are delivered before the stream's first
 * data. The client has only the ID of the call, so `takeDeliveries` replaces the stream's ID with it.
 */
function deliverReply(world: World, call: PendingCall, reply: Reply | PendingResult): void {
  if (reply.kind !== 'answer' && reply.kind !== 'stream') return
  delete world.pendingCalls[call.id]
  const { status, headers, body, kind } = reply
  const head: Delivery = { stream: call.id, head: { status, headers }, text: body, isLast: kind === 'answer' }
  if (kind === 'stream') world.callIdByStream[reply.stream] = call.id
  const firstDelivery = kind === 'stream' ? world.deliveries.findIndex(({ stream }) => stream === reply.stream) : -1
  world.deliveries.splice(firstDelivery < 0 ? world.deliveries.length : firstDelivery, 0, head)
}

function deliverResult(world: World, call: PendingCall, result: RouteResult): void {
  deliverReply(world, call, renderReply(getMachine(world, call.request), result))
}

function hasSteppedDown(world: World, call: PendingCall, leader: string): boolean {
  const calledMachine = world.machines[call.request.machine]
  const swarm = calledMachine && swarmOf(world, calledMachine)
  const leaderMachine = swarm && machineOfNode(world, swarm, leader)
  return leaderMachine?.power === 'on' && leaderMachine.membership?.manager?.leaderId !== leader
}

function refuseAfterStepDown(world: World, call: PendingCall): void {
  const text = 'raft: failed to process the request: node lost leader status'
  deliverResult(world, call, toResult(refusedBySwarm('Unknown', text)))
}

function isPending(reply: Reply | PendingResult): reply is PendingResult {
  return reply.kind === 'wait' || reply.kind === 'delayed'
}

const VERSIONED_PATH = /^\/v([0-9.]+)(\/.*)$/

type PendingResult = Extract<RouteResult, { readonly kind: 'wait' | 'delayed' }>

/** Finds the route of a request and calls it. Source: moby/moby api/server/server.go */
function callRoute(world: World, request: Request, waitPhase: Call['waitPhase'] = 'fresh'): Reply | PendingResult {
  const machine = getMachine(world, request)
  const queryAt = request.path.indexOf('?')
  const fullPath = queryAt < 0 ? request.path : request.path.slice(0, queryAt)
  const [, version = machine.engine.apiVersion, path = fullPath] = VERSIONED_PATH.exec(fullPath) ?? []

  for (const route of ROUTES) {
    if (route.method !== request.method || !path.startsWith(route.prefix)) continue
    const match = route.path.exec(path)
    if (match === null) continue
    const refusal = findVersionError(version, machine.engine)
    if (refusal !== null) return renderReply(machine, refusal)
    const query = new URLSearchParams(queryAt < 0 ? '' : request.path.slice(queryAt + 1))
    const result = route.answer({
      world,
      machine,
      request,
      id: decodeUrlPart(match[1] ?? ''),
      query,
      version,
      waitPhase,
    })
    return renderReply(machine, result, { 'Docker-Experimental': 'false' })
  }
  return NOT_FOUND
}

const NOT_FOUND: Reply = {
  kind: 'answer',
  status: 404,
  headers: { 'Content-Type': 'application/json' },
  body: '{"message":"page not found"}\n',
}

function renderReply({ engine }: Machine, result: RouteResult, extraHeaders: Headers = {}): Reply | PendingResult {
  const headers = {
    'Api-Version': engine.apiVersion,
    Server: `Docker/${engine.version} (linux)`,
    Ostype: 'linux',
    ...extraHeaders,
  }
  switch (result.kind) {
    case 'json': {
      const body = `${JSON.stringify(result.value)}\n`
      return {
        kind: 'answer',
        status: result.status,
        headers: { ...headers, 'Content-Type': 'application/json' },
        body,
      }
    }
    case 'text':
      return { kind: 'answer', status: result.status, headers: { ...headers, ...result.headers }, body: result.text }
    case 'empty':
      return { kind: 'answer', status: result.status, headers, body: '' }
    case 'reply':
      return 'headers' in result.reply
        ? { ...result.reply, headers: { ...headers, ...result.reply.headers } }
        : result.reply
    case 'wait':
    case 'delayed':
      return result
    default:
      return assertNever(result)
  }
}
