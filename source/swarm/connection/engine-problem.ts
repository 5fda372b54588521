import { formatMemory } from '../../basics/amounts.ts'
import { assertNever } from '../../basics/assert-never.ts'
import { formatDockerDuration, formatShortDuration } from '../../basics/durations.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { compareNaturally } from '../../basics/text.ts'
import { MIN_USEFUL_HISTORY_LIMIT } from '../rules/history-limit.ts'
import { explainSsh, type SshFailure } from './explain-ssh.ts'

/**
 * An expected failure of a connection or a call to an engine. `explainEngineProblem` formats it as one sentence. Its
 * texts are untrusted. Recordings store these objects, so their kinds and fields never change.
 */
export type EngineProblem =
  | { readonly kind: 'no-socket'; readonly path: string }
  /** `group`: the group that owns the socket, or `''` if it is unknown. */
  | { readonly kind: 'permission-denied'; readonly path: string; readonly group: string }
  | { readonly kind: 'refused'; readonly address: string }
  /** The connection was neither accepted nor refused. `isLost`: this host has answered before. */
  | { readonly kind: 'unreachable'; readonly address: string; readonly detail: string; readonly isLost?: boolean }
  | { readonly kind: 'host-not-found'; readonly host: string }
  /** The proxy did not connect to the engine at `address`. `reason`: `connection refused`, `it answered 407 …`. */
  | { readonly kind: 'proxy'; readonly proxy: string; readonly address: string; readonly reason: string }
  /** `side`: the side that rejected the other's certificate, or the side that does not use TLS. */
  | {
      readonly kind: 'tls'
      readonly side: 'we-refused' | 'they-refused' | 'not-tls' | 'tls-wanted'
      readonly address: string
      readonly detail: string
    }
  | ({ readonly kind: 'ssh' } & SshFailure)
  /** The login shell of `target` printed `text` before the engine's answer. */
  | { readonly kind: 'shell-output'; readonly target: string; readonly text: string }
  | { readonly kind: 'not-a-swarm'; readonly node: string }
  /** `managers`: addresses without the raft port. */
  | { readonly kind: 'worker'; readonly node: string; readonly managers: readonly string[] }
  | { readonly kind: 'locked'; readonly node: string }
  /** The manager is starting or stopping. `detail`: the engine's message. */
  | {
      readonly kind: 'not-ready'
      readonly node: string
      readonly detail: string
      /** Docker has stopped the manager and does not start it again, as after a failed `--force-new-cluster`. */
      readonly isStopped?: boolean
    }
  /** The swarm component of the engine failed, and Docker keeps restarting it. */
  | { readonly kind: 'swarm-failed'; readonly node: string; readonly detail: string }
  /** The node was off or disconnected when its certificate had to be renewed. Managers no longer accept it. */
  | { readonly kind: 'certificate-expired'; readonly node: string; readonly detail: string }
  /**
   * The engine has not reached a manager yet. `isMember`: the node was already in this swarm. Otherwise it is joining.
   * `managers`: addresses with the raft port.
   */
  | {
      readonly kind: 'joining'
      readonly node: string
      readonly isMember: boolean
      readonly managers: readonly string[]
    }
  | { readonly kind: 'api-too-old'; readonly found: string; readonly needed: string }
  /**
   * The engine does not support the API version of a call. `detail`: the engine's message. `isNegotiated`: the engine
   * proposed the version, not the user.
   */
  | { readonly kind: 'api-version-refused'; readonly detail: string; readonly isNegotiated?: boolean }
  /** The call failed because the swarm has no leader: at once (`quorum`), or after the engine's 20 s (`timeout`). */
  | {
      readonly kind: 'no-leader'
      readonly how: 'quorum' | 'timeout'
      readonly detail: string
      /**
       * The managers that the engine last knew: addresses without the raft port. Missing if the engine reports none.
       */
      readonly managers?: readonly string[]
      /** The engine's own address in the swarm. */
      readonly ownAddress?: string
      /** The engine belongs to a simulation, whose control socket lists the machines. */
      readonly isSimulated?: boolean
    }
  /**
   * Calls such as `/tasks` get no answer, although `/info` reports a leader. `paths`: these calls. `forMs`: the time
   * since they were sent.
   */
  | { readonly kind: 'hanging'; readonly node: string; readonly paths: readonly string[]; readonly forMs: number }
  /** The engine belongs to another swarm than the one on the screen. */
  | { readonly kind: 'other-swarm'; readonly address: string }
  /** The answer is not valid for the Engine API: HTML, or incomplete JSON. */
  | { readonly kind: 'bad-answer'; readonly path: string; readonly detail: string }
  /** swarmtop has stopped reading the answer. */
  | ({ readonly kind: 'over-limit'; readonly path: string } & ExceededLimit)
  /**
   * A list is larger than the gRPC messages between the engine and its manager may be. `version`: of the engine, or
   * `''`. `historyLimit`: the swarm's task history limit, or `null` if it is unknown.
   */
  | {
      readonly kind: 'list-too-large'
      readonly path: string
      readonly sizeBytes: number
      readonly maxBytes: number
      readonly version: string
      readonly historyLimit: number | null
    }
  /** A proxy in front of the engine blocked the call. The engine did not receive it. */
  | { readonly kind: 'forbidden'; readonly path: string }
  | { readonly kind: 'closed'; readonly path: string; readonly detail: string }
  | { readonly kind: 'http'; readonly status: number; readonly message: string }
  /** The settings do not lead to an engine: the context does not exist, or the URL is malformed. */
  | { readonly kind: 'configuration'; readonly text: string }

/** `budget`: the memory for all answers together. `amount`: the limit in bytes, or in milliseconds. */
export type ExceededLimit = { readonly limit: 'size' | 'time' | 'budget'; readonly amount: number }

/**
 * Formats a problem as one sentence without a full stop: what is wrong, where, and what to do. The result contains
 * untrusted texts, in which the view makes control characters visible.
 */
export function explainEngineProblem(problem: EngineProblem): string {
  switch (problem.kind) {
    case 'no-socket':
      return `There is no Docker socket at ${problem.path}; start Docker, or choose another engine with --host or --context`
    case 'permission-denied':
      return `Permission denied: ${problem.path}; ${advisePermission(problem.group)}`
    case 'refused':
      return `Connection refused: ${problem.address}; start the engine there, or choose another one with --host`
    case 'unreachable':
      if (problem.isLost)
        return `${problem.address} stopped answering (${problem.detail}); check the machine and the network`
      if (problem.address.startsWith('ssh:'))
        return `${problem.address} doesn't answer (${problem.detail}); connect with ssh in a shell to see what it waits for`
      return problem.address.startsWith('unix:')
        ? `The engine at ${problem.address} doesn't answer (${problem.detail}); check if it hangs or if this machine is overloaded`
        : `Can't reach ${problem.address} (${problem.detail}); check the address, the network and the firewall`
    case 'host-not-found':
      return `Can't find the host ${problem.host}; check the spelling, or use its IP address`
    case 'proxy':
      return `Can't reach ${problem.address} through the proxy ${problem.proxy} (${problem.reason}); correct HTTP_PROXY or HTTPS_PROXY, or add this host to NO_PROXY`
    case 'tls':
      return explainTls(problem)
    case 'ssh':
      return explainSsh(problem)
    case 'shell-output': {
      const [, user] = /log ?in as the user "([\w-]+)"/i.exec(problem.text) ?? []
      if (user !== undefined) return `${problem.target} refuses this user; log in as ${user}, as in ssh://${user}@HOST`
      return `The login shell of ${problem.target} prints text before the engine's answer: "${shorten(problem.text)}"; print it only in interactive shells, see .bashrc and .profile there`
    }
    case 'not-a-swarm':
      return `${formatEngineAtStart(problem)} is not in a swarm; if it was a manager, first ${RESCUE_MANAGER}; otherwise run docker swarm init there, or connect to a manager with --host`
    case 'worker':
      return `${formatEngineAtStart(problem)} is a worker; connect to a manager${formatManagers(problem.managers)}`
    case 'locked':
      return `The swarm on ${formatEngineInSentence(problem)} is locked; run docker swarm unlock there`
    case 'not-ready':
      if (problem.isStopped)
        return `The manager on ${formatEngineInSentence(problem)} has stopped; if that lasts, restart its engine: its containers then stop, and autolock asks for the key`
      return `Swarm is not ready on ${formatEngineInSentence(problem)}${formatDetail(problem.detail)}; try again soon, or use another manager`
    case 'swarm-failed':
      return explainSwarmFailure(problem)
    case 'certificate-expired':
      return explainExpiry(problem)
    case 'joining':
      return explainJoining(problem)
    case 'api-too-old':
      return `The engine is too old: it has API ${problem.found}, and swarmtop needs ${problem.needed} or later; update the engine`
    case 'api-version-refused':
      return problem.isNegotiated
        ? `The engine refuses the API version of this call (${toClause(problem.detail)}); check if a proxy in front of it removes the header Api-Version`
        : `The engine refuses DOCKER_API_VERSION (${toClause(problem.detail)}); unset it, or set a version that the engine supports`
    case 'no-leader':
      return explainNoLeader(problem)
    case 'hanging':
      return explainHanging(problem)
    case 'other-swarm':
      return `${problem.address} belongs to another swarm; remove it from the hosts`
    case 'bad-answer':
      return `The answer to ${problem.path} is not from a Docker engine: ${problem.detail}; check the address`
    case 'over-limit':
      return explainOverLimit(problem)
    case 'list-too-large':
      return explainLargeList(problem)
    case 'forbidden':
      return `A proxy in front of the engine blocks ${problem.path}; allow it there, or do without it`
    case 'closed':
      return `The connection closed during ${problem.path} (${problem.detail}); check if the engine is still running`
    case 'http':
      return `The engine returned error ${problem.status}: ${toClause(problem.message || 'no message')}; check its log`
    case 'configuration':
      return problem.text
    default:
      return assertNever(problem)
  }
}

/**
 * A manager whose swarm node has failed to start reports no swarm, although its files are there. An init or a join then
 * deletes them. Source: moby/moby daemon/cluster/swarm.go (Init, Join)
 */
export const RESCUE_MANAGER = 'copy /var/lib/docker/swarm and restart its engine'

export const needsTerminalLogin = (problem: EngineProblem): boolean =>
  problem.kind === 'ssh' && problem.needs === 'terminal'

/** Whether the login at a named host keeps failing until the user acts. */
export const needsUserLogin = (problem: EngineProblem): boolean =>
  problem.kind === 'ssh' && (problem.needs === 'terminal' || problem.needs === 'restart')

type ProblemOf<Kind extends EngineProblem['kind']> = Extract<EngineProblem, { readonly kind: Kind }>

function advisePermission(group: string): string {
  return group === '' || group === 'root'
    ? 'use sudo, or ask its owner for access'
    : `use sudo, or run ${formatShellCommand(['sudo', 'usermod', '-aG', group])} $USER and log in again (members of "${group}" control this whole machine)`
}

function explainTls({ side, address, detail }: ProblemOf<'tls'>): string {
  switch (side) {
    case 'we-refused':
      return /expired/.test(detail)
        ? `The certificate of ${address} has expired (${detail}); renew it there`
        : `The certificate of ${address} is not trusted (${detail}); if this is the right engine, use its CA as ca.pem`
    case 'they-refused':
      return `${address} rejected your client certificate (${detail}); use a cert.pem and key.pem signed by its CA`
    case 'not-tls':
      return `${address} doesn't use TLS, but you asked for it; connect to its TLS port, often 2376`
    case 'tls-wanted':
      return `${address} only accepts TLS; set DOCKER_TLS_VERIFY=1 and DOCKER_CERT_PATH, or use a context with certificates`
    default:
      return assertNever(side)
  }
}

/** Whether no engine answers at the address. A rejected login or an unknown host name does not show that. */
export const isEngineSilent = (problem: EngineProblem): boolean =>
  problem.kind === 'ssh'
    ? /connect to host .* (?:No route to host|timed out)|Is the docker daemon running/.test(problem.stderr)
    : ['refused', 'unreachable', 'closed', 'no-socket'].includes(problem.kind)

/** During an election the engine gives the same answer as without a quorum, so the sentence covers both cases. */
function explainNoLeader({ how, detail }: ProblemOf<'no-leader'>): string {
  return how === 'quorum'
    ? 'The swarm has no leader; elections take up to 90 s; if it fails, start or unlock managers until more than half are up'
    : `The swarm had no leader in time${formatDetail(detail)}; elections take up to 90 s, so try again`
}

/**
 * Docker restarts the swarm component after up to 30 s. That solves none of these causes, so the advice is not to wait.
 */
function explainSwarmFailure({ node, detail }: ProblemOf<'swarm-failed'>): string {
  if (DAMAGED_RAFT_LOG.test(detail)) return explainDamagedRaftLog(formatEngineInSentence({ node }))
  const failure = `Swarm keeps failing on ${formatEngineInSentence({ node })}${formatDetail(detail)}`
  if (/not valid before/.test(detail)) return `${failure}; correct the clock of that machine`
  return `${failure}; ${adviseOnSwarmFailure(detail)}, then restart that engine, or use another manager with --host`
}

/** Source: moby/swarmkit manager/manager.go (BindRemote, BindControl), moby/moby daemon/cluster/cluster.go (newNodeRunner) */
function adviseOnSwarmFailure(detail: string): string {
  const [, address = '', port = '', reason = ''] = TCP_LISTEN_ERROR.exec(detail) ?? []
  if (reason === 'cannot assign requested address')
    return `that machine lacks the address ${address}: bring up its VPN or interface (see ip address)`
  if (reason === 'address already in use')
    return `stop the program that has the port (see sudo ss -ltnp sport = :${port})`
  if (reason === 'permission denied') return `allow dockerd the port ${port} in SELinux or AppArmor`
  if (/could not find local IP address/.test(detail))
    return 'that machine had no route to the other managers: bring up its network (see ip route)'
  if (/no space left on device/.test(detail)) return 'make room on the disk of that machine (see df -h)'
  if (/failed to listen on control API address/.test(detail))
    return 'make sure that dockerd can create that socket, and that no second dockerd uses the folder'
  return 'fix the cause'
}

const TCP_LISTEN_ERROR = /listen tcp[46]? \[?([\w.:%-]*?)\]?:(\d+): bind: ([a-z ]+)/

/** Source: moby/swarmkit manager/state/raft/storage/walwrap.go (ReadRepairWAL) */
const DAMAGED_RAFT_LOG = /irreparable WAL error|WAL error cannot be repaired/

/** The machine may have the only copy of the swarm's state, and `docker swarm leave` deletes it. */
const explainDamagedRaftLog = (here: string): string =>
  `The raft log of ${here} is damaged, usually by a full disk; if docker node ls works on another manager, demote ${here} there and join again; if not, don't leave: copy /var/lib/docker/swarm, and see swarmtop manual troubleshooting`

/**
 * `docker swarm leave` on the last manager deletes the swarm. With an expired certificate, Docker does not ask for
 * `--force`.
 */
function explainExpiry({ node }: ProblemOf<'certificate-expired'>): string {
  const here = formatEngineInSentence({ node })
  return `The swarm certificate of ${here} has expired and is not renewed automatically; if another manager answers, run docker swarm leave on ${here} and join again; if none does, don't leave: see swarmtop manual troubleshooting`
}

function explainJoining({ node, isMember, managers }: ProblemOf<'joining'>): string {
  const managerNames = managers.length === 0 ? 'a manager' : managers.join(' or ')
  return isMember
    ? `${formatEngineAtStart({ node })} can't return to its swarm until it reaches ${managerNames}; start that manager, or open its port 2377/tcp`
    : `${formatEngineAtStart({ node })} can't join a swarm until it reaches ${managerNames}; open port 2377/tcp there, or run docker swarm leave and join again`
}

/** The engine still answers other calls, so waiting does not help. */
function explainHanging({ node, paths, forMs }: ProblemOf<'hanging'>): string {
  const calls = paths.length > 1 ? `${paths.slice(0, -1).join(', ')} and ${paths.at(-1)}` : paths.join()
  // Only `/info` reports the leader.
  const although = paths.includes('/info') ? 'although it answers pings' : 'although the swarm has a leader'
  return `${formatEngineAtStart({ node })} has not answered ${calls} for ${formatDockerDuration(forMs)}, ${although}; restart that engine, or use another manager with --host`
}

/** The path of a container has an ID of 64 digits. */
function explainOverLimit({ path, limit, amount }: ProblemOf<'over-limit'>): string {
  const answer = `The answer to ${path.replace(/(?<=\/[\da-f]{12})[\da-f]{52}\b/, '')}`
  switch (limit) {
    case 'size':
      return `${answer} is larger than ${formatMemory(amount)}; ${path === '/tasks' ? `${LOWER_HISTORY_LIMIT}, or check` : 'check'} the engine, and any proxy before it`
    case 'time':
      return `${answer} did not end within ${formatShortDuration(amount)}; check the engine and the connection to it`
    case 'budget':
      return `${answer} was dropped, because all answers together exceed ${formatMemory(amount)}; check the engine`
    default:
      return assertNever(limit)
  }
}

/**
 * Engines raised the limit of 4 MiB to 2 GiB: for tasks and services in 18.06.2 and 18.09.0, and for the other lists by
 * 18.09.7. A lower history limit deletes the old tasks of a slot only when the slot gets its next task.
 * Source: moby/moby daemon/cluster/tasks.go (GetTasks), moby/swarmkit manager/orchestrator/taskreaper/task_reaper.go
 */
function explainLargeList({ path, sizeBytes, maxBytes, version, historyLimit }: ProblemOf<'list-too-large'>): string {
  const isOld = /^\d/.test(version) && compareNaturally(version, '18.09.7') < 0
  const canLower =
    path === '/tasks' && (historyLimit === null || historyLimit < 0 || historyLimit > MIN_USEFUL_HISTORY_LIMIT)
  const present = historyLimit === null ? '' : ` (it is ${historyLimit}; a slot drops old tasks when it gets a new one)`
  const remedies = [
    ...(isOld ? [`update the managers from Engine ${version} to 18.09.7 or later`] : []),
    ...(canLower ? [`${LOWER_HISTORY_LIMIT}${present}`] : []),
    `remove ${path === '/tasks' ? 'jobs and services' : path.slice(1)} that you don't need`,
  ]
  return `The list ${path} has ${formatMemory(sizeBytes)}, and the engine accepts only ${formatMemory(maxBytes)} from its manager; ${remedies.join(', or ')}`
}

const LOWER_HISTORY_LIMIT = `lower the task history limit with docker swarm update --task-history-limit ${MIN_USEFUL_HISTORY_LIMIT}`

function formatEngineAtStart({ node }: { readonly node: string }): string {
  return node || 'This engine'
}

function formatEngineInSentence({ node }: { readonly node: string }): string {
  return node || 'this engine'
}

function formatManagers(managers: readonly string[]): string {
  if (managers.length === 0) return ' with --host'
  return managers.length === 1 ? `: ${managers[0]}` : `: one of ${managers.join(', ')}`
}

function formatDetail(detail: string): string {
  return detail === '' ? '' : ` (${toClause(detail)})`
}

/** Prepares a text for use inside a sentence: one line, without a full stop. */
function toClause(text: string): string {
  return text.trim().replaceAll(/\s+/g, ' ').replace(/\.+$/, '')
}

function shorten(text: string): string {
  const characters = [...toClause(text)]
  return characters.length <= MAX_SHELL_TEXT_LENGTH
    ? characters.join('')
    : `${characters.slice(0, MAX_SHELL_TEXT_LENGTH).join('').trimEnd()}…`
}

const MAX_SHELL_TEXT_LENGTH = 60

/** Removes the prefix that calls between managers add to an error of SwarmKit: `rpc error: code = X desc = `. */
export const removeRpcPrefix = (message: string): string => message.replace(/^(?:rpc error: code = \w+ desc = )+/, '')
