import { isJsonObject, parseJsonOrNull } from '../../basics/objects.ts'
import type { ApiInfo } from '../../swarm/api/info.ts'
import { type EngineProblem, removeRpcPrefix } from '../../swarm/connection/engine-problem.ts'
import { maskMessage } from '../../swarm/masking/mask-message.ts'
import { asMessage, asText } from '../../swarm/snapshot/read-field.ts'
import { readScenarioLabel } from '../../swarm/snapshot/snapshot.ts'
import type { EngineClient } from './client.ts'

type EngineAddress = Pick<EngineClient, 'address' | 'isNegotiated'>
type ErrorAnswer = { readonly status: number; readonly path: string; readonly body: string }

/**
 * Explains an answer whose status is not 2xx. Names that the answer does not contain are `''`.
 * Source: moby/moby daemon/cluster/errors.go, moby/swarmkit manager/state/raft/raft.go (ErrLostLeadership)
 */
export function diagnoseErrorAnswer({ status, path, body }: ErrorAnswer, engine: EngineAddress): EngineProblem {
  if (status < 400) return { kind: 'bad-answer', path, detail: `HTTP status ${status}` }
  if (status === 403 && parseMessage(body) === null) return { kind: 'forbidden', path }
  const text = findErrorMessage(body)
  if (text === null) return { kind: 'bad-answer', path, detail: `a web page with HTTP status ${status}` }
  return (
    diagnoseErrorMessage(text, engine) ??
    diagnoseLargeList(text, path) ?? { kind: 'http', status, message: removeRpcPrefix(text) }
  )
}

/** Only a list counts: for other calls, the same error is about a spec that is too large. */
function diagnoseLargeList(text: string, path: string): EngineProblem | null {
  const [, size, max] = /received message larger than max \((\d{1,15}) vs\. (\d{1,15})\)/.exec(text) ?? []
  if (size === undefined || !/^\/(?:tasks|services|nodes|networks|secrets|configs)$/.test(path)) return null
  return {
    kind: 'list-too-large',
    path,
    sizeBytes: Number(size),
    maxBytes: Number(max),
    version: '',
    historyLimit: null,
  }
}

/**
 * Explains an error message of the daemon. Returns `null` if the message is about the call itself, not about the state
 * of the engine.
 */
function diagnoseErrorMessage(text: string, engine: EngineAddress = { address: '' }): EngineProblem | null {
  const knownError = KNOWN_ERRORS.find(({ pattern }) => pattern.test(text))
  return knownError?.createProblem(removeRpcPrefix(text), engine) ?? null
}

/** Errors of the daemon, recognised by their text: the status is 500 or 503 for nearly all of them. */
const KNOWN_ERRORS: readonly {
  readonly pattern: RegExp
  readonly createProblem: (detail: string, engine: EngineAddress) => EngineProblem
}[] = [
  {
    pattern: /The swarm does not have a leader/,
    createProblem: detail => ({ kind: 'no-leader', how: 'quorum', detail }),
  },
  {
    // A manager forwards calls to the leader, and this connection broke. Its own manager is behind a unix socket.
    pattern: /code = Unavailable desc = error reading from server: (?!read unix)/,
    createProblem: detail => ({ kind: 'no-leader', how: 'quorum', detail }),
  },
  {
    pattern: /code = DeadlineExceeded|context deadline exceeded|node lost leader status/,
    createProblem: detail => ({ kind: 'no-leader', how: 'timeout', detail }),
  },
  {
    pattern: /Use "docker swarm init" or "docker swarm join"/,
    createProblem: () => ({ kind: 'not-a-swarm', node: '' }),
  },
  {
    pattern: /Worker nodes can't be used to view or modify cluster state/,
    createProblem: () => ({ kind: 'worker', node: '', managers: [] }),
  },
  {
    pattern: /Swarm is encrypted and needs to be unlocked/,
    createProblem: () => ({ kind: 'locked', node: '' }),
  },
  {
    pattern: /certificates have expired|certificate .* not valid after/,
    createProblem: detail => ({ kind: 'certificate-expired', node: '', detail }),
  },
  {
    pattern: /Manager is being prepared|code = Unavailable|client connection is closing/,
    createProblem: detail => ({ kind: 'not-ready', node: '', detail }),
  },
  {
    pattern: /client version \S+ is too (?:new|old)/,
    createProblem: (detail, { isNegotiated }) => ({
      kind: 'api-version-refused',
      detail,
      ...(isNegotiated ? { isNegotiated } : {}),
    }),
  },
  {
    pattern: /Client sent an HTTP request to an HTTPS server|plain HTTP request was sent to HTTPS port/,
    createProblem: (detail, { address }) => ({ kind: 'tls', side: 'tls-wanted', address, detail }),
  },
]

/**
 * Returns the daemon's `{"message"}` or plain text, which the daemon sends for an API version that it does not support.
 * Returns `null` for a web page.
 */
function findErrorMessage(body: string): string | null {
  const mask = (text: string): string => maskMessage(text.slice(0, MAX_MASKED_LENGTH))
  const message = parseMessage(body)
  if (message !== null) return mask(message)
  return body.trimStart().startsWith('<') ? null : mask(body.trim()).slice(0, MAX_MESSAGE_LENGTH)
}

function parseMessage(body: string): string | null {
  const error = parseJsonOrNull(body)
  return isJsonObject(error) && typeof error.message === 'string' ? error.message : null
}

const MAX_MESSAGE_LENGTH = 300
/** Limits the time that masking takes. */
const MAX_MASKED_LENGTH = 65_536

/**
 * Explains from `/info` why an engine can't serve the swarm's data. Returns `null` if it can.
 * Source: moby/moby daemon/cluster/noderunner.go and swarm.go (Info)
 */
export function diagnoseSwarmState(info: ApiInfo): EngineProblem | null {
  const { LocalNodeState: state, ControlAvailable: isManager, Error: rawError } = info.Swarm ?? {}
  const error = asMessage(rawError)
  const node = asText(info.Name)
  switch (state) {
    case 'active':
      if (!isManager) return { kind: 'worker', node, managers: listManagerHosts(info) }
      return error !== '' && !info.Swarm?.Cluster?.ID ? addNodeDetails(diagnoseSwarmError(error), info) : null
    case 'locked':
      return { kind: 'locked', node }
    case 'pending':
      return isManager || error !== '' ? addNodeDetails(diagnoseSwarmError(error), info) : describeJoining(info)
    case 'error':
      return addNodeDetails(
        diagnoseErrorMessage(error) ?? { kind: 'swarm-failed', node, detail: removeRpcPrefix(error) },
        info,
      )
    case undefined: // A proxy may have removed the field. The errors of the other calls explain the problem.
      return null
    default:
      return { kind: 'not-a-swarm', node }
  }
}

/**
 * Adds the node name, the managers and other details from `/info` to a problem whose error answer lacks them.
 */
export function addNodeDetails(problem: EngineProblem, info: ApiInfo): EngineProblem {
  if (problem.kind === 'no-leader') {
    const ownAddress = asText(info.Swarm?.NodeAddr)
    return {
      ...problem,
      ...(ownAddress === '' ? {} : { ownAddress }),
      ...(info.Swarm?.RemoteManagers ? { managers: listManagerHosts(info) } : {}),
      ...(readScenarioLabel(info.Labels) === '' ? {} : { isSimulated: true }),
    }
  }
  if (problem.kind === 'list-too-large') {
    const limit = info.Swarm?.Cluster?.Spec?.Orchestration?.TaskHistoryRetentionLimit
    return {
      ...problem,
      version: asText(info.ServerVersion),
      historyLimit: Number.isSafeInteger(limit) ? Number(limit) : null,
    }
  }
  if (!('node' in problem) || problem.node !== '') return problem
  const node = asText(info.Name)
  if (problem.kind === 'not-ready' && isManagerStopped(info)) return { ...problem, node, isStopped: true }
  return problem.kind === 'worker' ? { ...problem, node, managers: listManagerHosts(info) } : { ...problem, node }
}

/** `--force-new-cluster` stops the manager before it checks its arguments. Source: moby/moby daemon/cluster/swarm.go (Init) */
const isManagerStopped = ({ Swarm: swarm }: ApiInfo): boolean =>
  asText(swarm?.NodeID) === '' && asText(swarm?.Error).includes('client connection is closing')

/** A node gets its ID when a manager accepts it, so a node with an ID is a member. */
function describeJoining(info: ApiInfo): EngineProblem {
  const { NodeID: nodeId, RemoteManagers: managers } = info.Swarm ?? {}
  return {
    kind: 'joining',
    node: asText(info.Name),
    isMember: asText(nodeId) !== '',
    managers: readAddresses(managers),
  }
}

/**
 * Explains `Swarm.Error`. It has the same texts as the errors of calls. Any other text says what the starting manager
 * is doing.
 */
function diagnoseSwarmError(error: string): EngineProblem {
  return diagnoseErrorMessage(error) ?? { kind: 'not-ready', node: '', detail: removeRpcPrefix(error) }
}

/** Removes the raft port, which a client can't use. */
function listManagerHosts(info: ApiInfo): readonly string[] {
  return readAddresses(info.Swarm?.RemoteManagers).map(address => address.replace(/:\d+$/, ''))
}

function readAddresses(managers: unknown): readonly string[] {
  if (!Array.isArray(managers)) return []
  return managers.map(manager => asText(manager?.Addr)).filter(address => address !== '')
}
