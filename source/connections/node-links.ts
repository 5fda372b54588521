import { type Clock, withTimeout } from '../basics/clock.ts'
import { LIMITS } from '../basics/limits.ts'
import { compareNaturally } from '../basics/text.ts'
import { MINUTE_MS } from '../basics/time-units.ts'
import type { Endpoint, SshEndpoint } from '../engine/endpoints/endpoint.ts'
import type { EngineResult } from '../engine/engine.ts'
import { createApiLink, type NodeEngineInfo, type NodeLink, openSshLink } from '../engine/nodes/node-link.ts'
import { findNodeRule, OFF } from '../engine/nodes/node-rules.ts'
import { completeFoundHost } from '../engine/ssh/found-host.ts'
import type { SharedLogin } from '../engine/ssh/shared-login.ts'
import { MIN_NODE_VERSION, type NodeCommandLine, type NodeResult } from '../swarm/nodes/node-problem.ts'
import type { NodeTarget } from '../swarm/nodes/node-target.ts'
import type { Engines } from './engines.ts'
import { describeCommandLine, findNodeEndpoint, type NodeAccess } from './node-endpoint.ts'
import { NodeLogins } from './node-logins.ts'

/** `sharedLogin`: that of the connected manager, if the route ends there or leads through it. */
export type NodeRoute = {
  readonly endpoint: Endpoint
  readonly sharedLogin: SharedLogin | null
  readonly commandLine: NodeCommandLine
}

type SshRoute = NodeRoute & { readonly endpoint: SshEndpoint }

/** The connections to the engines of nodes: at most one for each node, opened on first use. */
export type NodeLinks = {
  readonly findRoute: (target: NodeTarget) => Promise<NodeResult<NodeRoute>>
  /** The way to the node's shell. The connected manager needs a rule too, unless its connection is ssh. */
  readonly findSshRoute: (target: NodeTarget) => Promise<NodeResult<SshRoute>>
  readonly loginsOf: (endpoint: SshEndpoint) => NodeLogins
  /** Calls `work` after the engine has confirmed that it is this node. The link stays open until `work` ends. */
  readonly use: <T>(
    target: NodeTarget,
    work: (link: NodeLink, route: NodeRoute) => Promise<EngineResult<T>>,
  ) => Promise<NodeResult<T>>
  /** Whether `use` may have to log in to the node. */
  readonly needsLogin: (target: NodeTarget) => boolean
  /** Allows logins again after a refusal. */
  readonly allowLogins: () => void
  readonly close: () => void
}

/** A link closes after this time without use. It outlasts the 2 minutes between two checks of a node's health. */
const IDLE_MS = 3 * MINUTE_MS
const MAX_LINKS = 64

const CLOSED: NodeResult<never> = { ok: false, problem: { kind: 'off' } }

type OpenLink = {
  readonly link: NodeLink
  readonly route: NodeRoute
  readonly whenVerified: Promise<NodeResult<null>>
  userCount: number
  idleTimer: { readonly cancel: () => void } | null
}

export function createNodeLinks(engines: Engines, access: NodeAccess, clock: Clock): NodeLinks {
  /** The least recently used link comes first. */
  const links = new Map<string, OpenLink>()
  const loginsByUser = new Map<string, NodeLogins>()
  let isClosed = false

  function loginsOf({ user }: SshEndpoint): NodeLogins {
    return loginsByUser.getOrInsertComputed(user, () => new NodeLogins())
  }

  async function findRoute({ host, node, isSimulated }: NodeTarget): Promise<NodeResult<NodeRoute>> {
    const connected = engines.endpointAt(host)
    const { logins } = engines.at(host)
    const found = node.isSelf
      ? ({ ok: true, value: connected.kind === 'ssh' ? await completeFoundHost(connected) : connected } as const)
      : await findNodeEndpoint(connected, node, isSimulated, access)
    if (!found.ok) return found
    const isNamed = node.isSelf && host < engines.connectionSettings().namedHostCount
    const endpoint = found.value
    const sharedLogin = endpoint.kind === 'ssh' && (node.isSelf || endpoint.jump !== undefined) ? logins : null
    return { ok: true, value: { endpoint, sharedLogin, commandLine: describeCommandLine(endpoint, isNamed) } }
  }

  async function findSshRoute(target: NodeTarget): Promise<NodeResult<SshRoute>> {
    const { host, node } = target
    if (findNodeRule(access.rules, node)?.url === OFF) return { ok: false, problem: { kind: 'off' } }
    const isSelf = node.isSelf && engines.endpointAt(host).kind === 'ssh'
    const route = await findRoute({ ...target, node: { ...node, isSelf } })
    if (!route.ok) return route
    const { endpoint } = route.value
    return endpoint.kind === 'ssh'
      ? { ok: true, value: { ...route.value, endpoint } }
      : { ok: false, problem: { kind: 'no-ssh' } }
  }

  function openLink({ host, node }: NodeTarget, { endpoint, sharedLogin }: NodeRoute): NodeLink {
    if (node.isSelf) return createApiLink(endpoint, engines.at(host), clock, () => {})
    if (endpoint.kind === 'ssh')
      return openSshLink(endpoint, loginsOf(endpoint).guard, sharedLogin, engines.connectionSettings().apiVersion)
    const engine = engines.open(endpoint)
    return createApiLink(endpoint, engine, clock, engine.close)
  }

  async function verify(link: NodeLink, { node }: NodeTarget, route: NodeRoute): Promise<NodeResult<null>> {
    if (node.isSelf) return { ok: true, value: null }
    const identify = async (): Promise<NodeResult<NodeEngineInfo>> =>
      isClosed ? CLOSED : toNodeResult(await withTimeout(clock, LIMITS.callsMs.nodeLogin, link.identify), route)
    const identity = await (route.endpoint.kind === 'ssh'
      ? loginsOf(route.endpoint).attempt(node, identify)
      : identify())
    if (!identity.ok) return identity
    if (identity.value.nodeId === node.id) return { ok: true, value: null }
    return { ok: false, problem: { kind: 'other-node', url: route.endpoint.name } }
  }

  async function acquire(key: string, target: NodeTarget): Promise<NodeResult<OpenLink>> {
    const known = links.get(key)
    const route = known === undefined ? await findRoute(target) : ({ ok: true, value: known.route } as const)
    if (!route.ok) return route
    if (isClosed) return CLOSED
    const open = links.get(key) ?? createOpenLink(target, route.value)
    open.idleTimer?.cancel()
    open.userCount += 1
    links.delete(key)
    links.set(key, open)
    const [oldest] = links
    if (oldest !== undefined && links.size > MAX_LINKS) drop(...oldest)
    return { ok: true, value: open }
  }

  function createOpenLink(target: NodeTarget, route: NodeRoute): OpenLink {
    const link = openLink(target, route)
    return { link, route, whenVerified: verify(link, target, route), userCount: 0, idleTimer: null }
  }

  /** The last user closes a link that is dropped while it is in use. */
  function drop(key: string, open: OpenLink): void {
    if (links.get(key) === open) links.delete(key)
    open.idleTimer?.cancel()
    if (open.userCount === 0) open.link.close()
  }

  return {
    findRoute,
    findSshRoute,
    loginsOf,
    use: async (target, work) => {
      const { engineVersion: version } = target.node
      if (isTooOld(version)) return { ok: false, problem: { kind: 'too-old', version } }
      const key = keyOf(target)
      const acquired = await acquire(key, target)
      if (!acquired.ok) return acquired
      const open = acquired.value
      const verified = await open.whenVerified
      const result = verified.ok ? toNodeResult(await work(open.link, open.route), open.route) : verified
      const { endpoint } = open.route
      if (!result.ok && !target.node.isSelf && endpoint.kind === 'ssh')
        loginsOf(endpoint).report(target.node, result.problem)
      open.userCount -= 1
      if (!result.ok || links.get(key) !== open) drop(key, open)
      else if (open.userCount === 0) open.idleTimer = clock.after(IDLE_MS, () => drop(key, open))
      return result
    },
    needsLogin: target =>
      !target.node.isSelf && !target.isSimulated && (links.get(keyOf(target))?.link.needsLogin() ?? true),
    allowLogins: () => {
      for (const logins of loginsByUser.values()) logins.allow()
    },
    close: () => {
      isClosed = true
      for (const { link, idleTimer } of links.values()) {
        idleTimer?.cancel()
        link.close()
      }
      links.clear()
    },
  }
}

const keyOf = ({ host, node }: NodeTarget): string => `${host} ${node.id}`

/** Builds from source have versions such as `dev` and `0.0.0`. */
const isTooOld = (version: string): boolean =>
  /^[1-9]\d*\.\d/.test(version) && compareNaturally(version, MIN_NODE_VERSION) < 0

const toNodeResult = <T>(result: EngineResult<T>, { commandLine }: NodeRoute): NodeResult<T> =>
  result.ok ? result : { ok: false, problem: { kind: 'engine', problem: result.problem, commandLine } }
