import { assertNever } from '../../basics/assert-never.ts'
import { type Clock, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import type { Engines } from '../../connections/engines.ts'
import type { NodeAccess } from '../../connections/node-endpoint.ts'
import { createNodeLinks } from '../../connections/node-links.ts'
import { createSimulatedMachines } from '../../connections/simulated-machines.ts'
import { createSshMachines } from '../../connections/ssh-machines.ts'
import { explainMembershipProblem, requestLeave } from '../../engine/change-membership.ts'
import { type EngineResult, okResult } from '../../engine/engine.ts'
import type { ConnectUnixSocket } from '../../engine/http/open-socket.ts'
import type { NodeVolumeReader } from '../../engine/node-volume-reader.ts'
import type { NodeLink } from '../../engine/nodes/node-link.ts'
import { readContainerEnds } from '../../engine/nodes/read-container-ends.ts'
import { listUnusedImages, markPulledImages, readHealth } from '../../engine/nodes/read-health.ts'
import { readInventory } from '../../engine/nodes/read-inventory.ts'
import { createMachineReader, readSimulatedMachine } from '../../engine/nodes/read-machine.ts'
import { performOperation } from '../../engine/perform-operation.ts'
import { refusedOutcome } from '../../operations/changes/calls.ts'
import type { NodeReport } from '../../recording/line.ts'
import { explainNodeProblem, listDockerWords, type NodeResult } from '../../swarm/nodes/node-problem.ts'
import { NOT_REPORTED, type NodeUsage, type Usage } from '../../swarm/nodes/usage.ts'
import type { NodeEffect } from '../state/effect.ts'
import type { NodeAnswer } from '../state/node-requests.ts'
import { openShell } from './open-shell.ts'
import { createNetworkPerformer } from './perform-network.ts'
import { performWork } from './perform-work.ts'
import type { Event } from './program.ts'
import type { ProgramTerminal } from './terminal-port.ts'

export type NodePerformer = {
  readonly perform: (effect: NodeEffect, dispatch: (event: Event) => void) => Promise<void>
  readonly allowLogins: () => void
  readonly close: () => Promise<void>
}

type EffectOf<Kind extends NodeEffect['kind']> = Extract<NodeEffect, { readonly kind: Kind }>

type Dependencies = {
  readonly clock: Clock
  readonly connect: ConnectUnixSocket | undefined
  readonly volumes: NodeVolumeReader
  readonly warnAtExit: (text: string) => void
}

/** Performs the effects that need the engine of a node. */
export function createNodePerformer(
  engines: Engines,
  terminal: ProgramTerminal,
  access: NodeAccess,
  { clock, connect, volumes, warnAtExit }: Dependencies,
): NodePerformer {
  const links = createNodeLinks(engines, access, clock)
  const closed = new AbortController()
  const sshMachines = createSshMachines(links, engines, clock, closed.signal)
  const simulatedMachines = createSimulatedMachines(links, engines, clock, closed.signal, connect)
  const network = createNetworkPerformer({ engines, links, clock, connect }, warnAtExit)
  const readMachine = createMachineReader(clock)
  let awaitedCall = new AbortController()

  const within = <T>(limitMs: number, call: (signal: AbortSignal) => Promise<T>): Promise<T> =>
    withTimeout(clock, limitMs, limit => call(AbortSignal.any([limit, closed.signal])))

  /** A node without running tasks is not worth a login or a warning. Its numbers are then a lower bound of zero. */
  async function readUsage(effect: EffectOf<'read-usage'>): Promise<NodeResult<NodeReport>> {
    const { target, tasks, capacity } = effect
    const { id: nodeId, isSelf } = target.node
    const unmeasured = { ok: true, value: { nodeId, usage: { capacity, tasks: {} } } } as const
    if (tasks.length === 0 && links.needsLogin(target)) return unmeasured
    const limitMs = isSelf ? LIMITS.callsMs.sharedNodeRead : LIMITS.callsMs.nodeRead
    const read = await links.use(target, link => within(limitMs, signal => measureNode(link, effect, signal)))
    if (read.ok) return { ok: true, value: { nodeId, usage: read.value } }
    return tasks.length === 0 ? unmeasured : read
  }

  async function measureNode(
    link: NodeLink,
    { target, tasks, capacity }: EffectOf<'read-usage'>,
    signal: AbortSignal,
  ): Promise<EngineResult<NodeUsage>> {
    const read = tasks.length === 0 ? okResult(new Map<string, Usage>()) : await link.readUsage(tasks, signal)
    if (!read.ok) return read
    const byTask = tasks.map(({ taskId }) => [taskId, read.value.get(taskId) ?? NOT_REPORTED])
    const machine = await (target.isSimulated ? readSimulatedMachine : readMachine)(link, capacity, signal)
    return okResult({ capacity, tasks: Object.fromEntries(byTask), ...(machine !== null && { machine }) })
  }

  async function readNodeHealth({ target, ...context }: EffectOf<'read-health'>): Promise<NodeResult<NodeReport>> {
    const { host, node } = target
    const manager = node.isSelf ? null : engines.at(host).client
    const read = await links.use(target, link =>
      within(LIMITS.callsMs.nodeRead, signal => readHealth(link, manager, context, signal)),
    )
    return read.ok ? { ok: true, value: { nodeId: node.id, health: read.value } } : read
  }

  async function readNodeInventory({
    target,
    containers,
  }: EffectOf<'read-inventory'>): Promise<NodeResult<NodeAnswer>> {
    const nodeId = target.node.id
    const read = await links.use(target, async ({ client }) => {
      const inventory = await within(LIMITS.callsMs.nodeRead, signal => readInventory(client, containers, signal))
      if (inventory.ok && volumes.isInUse) await volumes.readNode(nodeId, client)
      return inventory
    })
    return read.ok ? { ok: true, value: { nodeId, inventory: read.value, nodeVolumes: volumes.known } } : read
  }

  async function readContainers({ target, tasks }: EffectOf<'read-containers'>): Promise<NodeResult<NodeAnswer>> {
    const read = await links.use(target, ({ client }) =>
      within(LIMITS.callsMs.nodeRead, signal => readContainerEnds(client, tasks, signal)),
    )
    return read.ok ? { ok: true, value: { nodeId: target.node.id, containerEnds: read.value } } : read
  }

  const listImages = ({ target, neededImages }: EffectOf<'list-images'>) =>
    links.use(target, async ({ client }, { commandLine }) => {
      const unused = await within(LIMITS.callsMs.nodeRead, signal => listUnusedImages(client, neededImages, signal))
      if (!unused.ok) return unused
      const images = await within(LIMITS.callsMs.imageOrigins, signal => markPulledImages(client, unused.value, signal))
      return okResult({ images, docker: listDockerWords(commandLine) })
    })

  const reachTask = ({ target, operation }: EffectOf<'reach-task'>) =>
    links.use(target, async (_, { commandLine }) => okResult({ ...operation, docker: listDockerWords(commandLine) }))

  async function operateOnNode({ requestId, target, operation }: EffectOf<'operate-on-node'>): Promise<Event> {
    const graceMs = operation.kind === 'restart-task' ? operation.graceSeconds * SECOND_MS : 0
    const used = await links.use(target, async ({ client }) =>
      okResult(
        await within(LIMITS.callsMs.nodeOperation + graceMs, signal =>
          performOperation(client, operation, signal, clock),
        ),
      ),
    )
    if (!used.ok) {
      const { text } = explainNodeProblem(target.node.name, used.problem)
      return { kind: 'operation-answered', requestId, operation, outcome: refusedOutcome({ kind: 'not-run', text }) }
    }
    const answer = used.value
    return answer.ok
      ? { kind: 'operation-answered', requestId, operation, outcome: answer.value }
      : { kind: 'operation-failed', requestId, operation, problem: answer.problem }
  }

  async function findLeaveRoute({ requestId, target, change }: EffectOf<'find-leave-route'>): Promise<Event> {
    const route = await links.findRoute(target)
    const docker = route.ok ? listDockerWords(route.value.commandLine) : []
    return { kind: 'leave-route-found', requestId, change: { ...change, docker } }
  }

  async function leave({ target, change }: EffectOf<'leave-swarm'>): Promise<string | null> {
    const used = await links.use(target, async ({ client }) =>
      okResult(await within(LIMITS.callsMs.membership, signal => requestLeave(client, change.isForced, signal))),
    )
    if (!used.ok) return explainNodeProblem(target.node.name, used.problem).text
    return used.value.ok ? null : explainMembershipProblem(used.value.problem)
  }

  /** Without a way to the node, the command has to run on the node itself. */
  async function copyShellCommand({ target, containerId, shell }: EffectOf<'copy-shell-command'>): Promise<Event> {
    const route = await links.findRoute(target)
    const docker = route.ok ? listDockerWords(route.value.commandLine, ['-t']) : ['docker']
    const command = formatShellCommand([...docker, 'exec', '-it', containerId.slice(0, 12), shell])
    const text = ` the command for a shell${route.ok ? '' : `; run it on ${target.node.name}`}`
    return { kind: 'copied', isConfirmed: await terminal.copy(command), notice: { weight: 'info', text, command } }
  }

  return {
    perform: async (effect, dispatch) => {
      switch (effect.kind) {
        case 'read-usage':
        case 'read-health': {
          const result = await (effect.kind === 'read-usage' ? readUsage(effect) : readNodeHealth(effect))
          return dispatch({ kind: 'node-answered', requestId: effect.requestId, nodeId: effect.target.node.id, result })
        }
        case 'read-inventory':
        case 'read-containers': {
          const result = await (effect.kind === 'read-inventory' ? readNodeInventory(effect) : readContainers(effect))
          return dispatch({ kind: 'node-answered', requestId: effect.requestId, nodeId: effect.target.node.id, result })
        }
        case 'reach-task':
          return dispatch({ kind: 'task-reached', requestId: effect.requestId, result: await reachTask(effect) })
        case 'list-images':
          return dispatch({ kind: 'images-listed', requestId: effect.requestId, result: await listImages(effect) })
        case 'operate-on-node':
          return dispatch(await operateOnNode(effect))
        case 'find-leave-route':
          return dispatch(await findLeaveRoute(effect))
        case 'leave-swarm':
          return dispatch({ kind: 'membership-answered', change: effect.change, error: await leave(effect) })
        case 'open-shell': {
          awaitedCall = new AbortController()
          const cancelled = AbortSignal.any([awaitedCall.signal, closed.signal])
          const end = await openShell(effect, { links, terminal, clock, cancelled, dispatch })
          return dispatch({ kind: 'shell-ended', requestId: effect.requestId, end })
        }
        case 'cancel-node-call':
          return awaitedCall.abort()
        case 'copy-shell-command':
          return dispatch(await copyShellCommand(effect))
        case 'read-machine':
        case 'run-on-machine':
        case 'unlock-machine':
          return performWork(effect, effect.target.isSimulated ? simulatedMachines : sshMachines, clock, dispatch)
        case 'check-network':
        case 'stop-network-check':
          return network.perform(effect, dispatch)
        default:
          return assertNever(effect)
      }
    },
    allowLogins: links.allowLogins,
    close: () => {
      closed.abort()
      links.close()
      return network.close()
    },
  }
}
