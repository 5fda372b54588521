import { readFile } from 'node:fs/promises'
import { hostname, networkInterfaces } from 'node:os'
import { type Clock, elapsedNow, withTimeout } from '../basics/clock.ts'
import { EXIT_FAILED, EXIT_OK } from '../basics/exit-codes.ts'
import { LIMITS } from '../basics/limits.ts'
import type { Endpoint } from '../engine/endpoints/endpoint.ts'
import { diagnoseConnectionError } from '../engine/http/connection-problem.ts'
import {
  hashBootId,
  type RemoteMachine,
  type RemoteStatus,
  readRemoteStatus,
  runRemoteCommand,
  type StatusRequest,
  unlockRemoteEngine,
} from '../engine/nodes/remote-command.ts'
import { SshError } from '../engine/ssh/ssh-connection.ts'
import type { MachineStatus } from '../operations/maintenance/check-access.ts'
import { BOOT_ID_FILE, findBuiltInName, type NodeWork, needsSudo } from '../operations/maintenance/node-work.ts'
import { findLastError } from '../swarm/masking/docker-output.ts'
import { MASK } from '../swarm/masking/masking.ts'
import {
  explainNodeProblem,
  findFailedJumpHost,
  type NodeCommandLine,
  type NodeProblem,
  type NodeResult,
  needsManualRetry,
} from '../swarm/nodes/node-problem.ts'
import type { NodeAddress, NodeTarget } from '../swarm/nodes/node-target.ts'
import type { Engines } from './engines.ts'
import type { Machines } from './machines.ts'
import type { NodeLinks } from './node-links.ts'

type MachineRoute = RemoteMachine & { readonly commandLine: NodeCommandLine }

type MachineQuery = StatusRequest & { readonly isAccessCheck: boolean }

/** Runs commands over ssh, and only where the engine has confirmed that it is the node. */
export function createSshMachines(links: NodeLinks, engines: Engines, clock: Clock, closed: AbortSignal): Machines {
  /** A route outlasts a change of the connected manager: the others may be unable to lead to that manager. */
  const confirmedRoutes = new Map<string, MachineRoute>()

  const within = <T>(limitMs: number, call: (signal: AbortSignal) => Promise<T>): Promise<T> =>
    withTimeout(clock, limitMs, limit => call(AbortSignal.any([limit, closed])))

  async function findRoute(target: NodeTarget): Promise<NodeResult<MachineRoute>> {
    const route = await links.findSshRoute(target)
    if (!route.ok) return route
    const { guard } = links.loginsOf(route.value.endpoint)
    return { ok: true, value: { ...route.value, guard, nodeId: target.node.id } }
  }

  async function readStatus(target: NodeTarget, request: MachineQuery): Promise<NodeResult<RemoteStatus>> {
    const { node } = target
    const known = confirmedRoutes.get(node.id)
    const first = known === undefined ? null : await readAt(known, node, request)
    if (first !== null && (first.ok || !needsOtherRoute(first.problem))) return first
    const route = await findRoute(target)
    if (!route.ok) return route
    const isSame = String(route.value.commandLine.login) === String(known?.commandLine.login)
    return first !== null && isSame ? first : readAt(route.value, node, request)
  }

  const readAt = (route: MachineRoute, node: NodeAddress, request: MachineQuery): Promise<NodeResult<RemoteStatus>> =>
    links.loginsOf(route.endpoint).attempt(node, async () => {
      const status = await within(LIMITS.callsMs.machineStatus, signal => readRemoteStatus(route, request, signal))
      if (status instanceof Error) return { ok: false, problem: await diagnose(status, route) }
      const problem = await checkIdentity(route, status, request)
      if (problem !== null) return { ok: false, problem }
      confirmedRoutes.set(node.id, route)
      return { ok: true, value: status }
    })

  /** A stopped or locked engine reports no node ID. A new session must still be able to unlock a drained manager. */
  async function checkIdentity(
    route: MachineRoute,
    status: RemoteStatus,
    { isAccessCheck }: MachineQuery,
  ): Promise<NodeProblem | null> {
    const { nodeId, swarmState, dockerError, hasTimeout, isBusy } = status
    if (!hasTimeout) return { kind: 'no-timeout' }
    // The processes of a command have the ID of their node.
    const isTrusted =
      isBusy || confirmedRoutes.get(route.nodeId) === route || (swarmState === 'locked' && !isAccessCheck)
    if (nodeId === route.nodeId || (nodeId === '' && isTrusted)) return null
    if (swarmState === 'locked') return { kind: 'locked' }
    return swarmState === ''
      ? diagnose(new SshError(dockerError || 'docker does not answer', EXIT_FAILED), route)
      : { kind: 'other-node', url: route.endpoint.name }
  }

  return {
    read: async ({ target, work, isAccessCheck }) => {
      const { node, host } = target
      if (isThisMachine(node, engines.endpointAt(host))) return { kind: 'local' }
      const read = await readStatus(target, {
        bootIdCommand: work?.reboot?.bootIdCommand ?? '',
        testsSudo: work !== null && isAccessCheck ? chooseSudoTest(work) : 'never',
        testsReboot: work !== null && !isAccessCheck,
        isAccessCheck,
      })
      if (!read.ok) return describeProblem(node, read.problem)
      const { isRoot, isBusy, sessionId, packageManager, system, sudo, bootId, swarmState } = read.value
      if (work?.reboot != null && bootId === null) return describeProblem(node, { kind: 'no-boot-id' })
      if (bootId !== null && bootId === (await readOwnBootId())) return { kind: 'local' }
      const command = work === null ? undefined : findBuiltInName(work)
      if (command !== undefined && packageManager === null)
        return describeProblem(node, { kind: 'no-package-manager', command })
      const engine = swarmState === 'active' || swarmState === 'locked' ? swarmState : 'absent'
      return { kind: 'reached', isRoot, isBusy, sessionId, packageManager, system, sudo, bootId, engine }
    },
    run: async ({ target: { node }, command }, onOutput) => {
      const route = confirmedRoutes.get(node.id)
      if (route === undefined) return { attempt: { kind: 'unreached' }, output: '' }
      const limitAt = elapsedNow(clock) + command.limitMs
      const end = await within(command.limitMs + LIMITS.callsMs.nodeLogin, signal =>
        runRemoteCommand(route, command, { signal, onOutput }),
      )
      const { kind, output } = end
      if (kind === 'unreached') return { attempt: { kind }, output: await explainError(end.error, route, node) }
      if (kind !== 'exited') return { attempt: { kind }, output }
      // The exit code after the limit depends on the maker of `timeout`.
      const isLate = end.exitCode !== EXIT_OK && elapsedNow(clock) >= limitAt
      return { attempt: isLate ? { kind: 'timed-out' } : { kind, exitCode: end.exitCode }, output }
    },
    unlock: async ({ target: { node }, key }) => {
      const route = confirmedRoutes.get(node.id)
      if (route === undefined) return `There is no connection to ${node.name}`
      const end = await within(LIMITS.callsMs.membership, signal => unlockRemoteEngine(route, key, signal))
      if (end.kind !== 'exited') return explainError(end.error, route, node)
      return end.exitCode === EXIT_OK ? null : findLastError(end.output.replaceAll(key, MASK))
    },
  }
}

/** An address that floats between managers leads to another node after a reboot. */
const needsOtherRoute = (problem: NodeProblem): boolean =>
  problem.kind === 'other-node' || findFailedJumpHost(problem) !== null

const chooseSudoTest = (work: NodeWork): StatusRequest['testsSudo'] =>
  needsSudo(work, true) ? 'always' : needsSudo(work, false) ? 'unless-root' : 'never'

const diagnose = async (error: Error, { endpoint, commandLine }: MachineRoute): Promise<NodeProblem> => ({
  kind: 'engine',
  problem: await diagnoseConnectionError(error, endpoint, 'sh'),
  commandLine,
})

const explainError = async (error: Error, route: MachineRoute, { name }: NodeAddress): Promise<string> =>
  explainNodeProblem(name, await diagnose(error, route)).text

const describeProblem = ({ name }: NodeAddress, problem: NodeProblem): MachineStatus => ({
  kind: 'unusable',
  advice: explainNodeProblem(name, problem),
  needsManualRetry: needsManualRetry(problem),
})

/** A container has its own name and addresses, but the socket of its host. Sockets at other paths may be tunnels. */
function isThisMachine(node: NodeAddress, connected: Endpoint): boolean {
  const addresses = Object.values(networkInterfaces()).flatMap(list => list ?? [])
  return (
    node.hostname === hostname() ||
    addresses.some(({ address, internal }) => !internal && address === node.address) ||
    (node.isSelf && connected.kind === 'unix' && /^(?:\/var)?\/run\/docker\.sock$/.test(connected.path))
  )
}

/** A node with the same boot ID shares this kernel. */
const readOwnBootId = (): Promise<string | null> => readFile(BOOT_ID_FILE, 'utf8').then(hashBootId, () => null)
