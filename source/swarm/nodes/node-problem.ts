import { assertNever } from '../../basics/assert-never.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { type EngineProblem, explainEngineProblem } from '../connection/engine-problem.ts'
import { findSshRefusals, isCountedLogin, isRefusedLogin } from '../connection/ssh-refusal.ts'

/** A node chooses its own hostname. ssh reads `-o…` as an option, and resolvers read `0xa9fea9fe` as an address. */
export const isPlainHostname = (hostname: string): boolean =>
  /^\w[\w.-]*$/.test(hostname) && !hostname.split('.').every(part => /^(?:0x[\da-f]*|\d*)$/i.test(part))

/** The way to a node in a shell. `login`: the arguments of ssh; empty without ssh. `docker`: the options of docker. */
export type NodeCommandLine = { readonly login: readonly string[]; readonly docker: readonly string[] }

/** Why the engine of a node cannot be used. */
export type NodeProblem =
  | { readonly kind: 'no-rule' }
  /** The configuration forbids connections to this node. */
  | { readonly kind: 'off' }
  /** The hostname or address of the node is not safe to use in a URL. */
  | { readonly kind: 'bad-name'; readonly field: 'hostname' | 'address' }
  | { readonly kind: 'too-old'; readonly version: string }
  | { readonly kind: 'other-node'; readonly url: string }
  /** A maintenance can't run its commands on this node. */
  | { readonly kind: 'no-ssh' | 'no-timeout' | 'no-boot-id' | 'locked' }
  /** `command`: a built-in name. */
  | { readonly kind: 'no-package-manager'; readonly command: string }
  /** Another node has refused the same ssh user, with `problem`. */
  | { readonly kind: 'not-tried'; readonly refusedBy: string; readonly problem: NodeProblem }
  | { readonly kind: 'engine'; readonly problem: EngineProblem; readonly commandLine: NodeCommandLine }

/** Whether the configuration has no way to the node. Nothing has failed then. */
export const lacksAccess = ({ kind }: NodeProblem): boolean => kind === 'no-rule' || kind === 'off'

export type NodeResult<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problem: NodeProblem }

/** `docker system dial-stdio` exists since this version. */
export const MIN_NODE_VERSION = '18.09'

/** `text`: one sentence, with untrusted parts. `command`: fixes the problem or shows its cause; `''` if none does. */
export type NodeAdvice = { readonly text: string; readonly command: string }

export function explainNodeProblem(name: string, problem: NodeProblem): NodeAdvice {
  const advise = (text: string): NodeAdvice => ({ text, command: '' })
  switch (problem.kind) {
    case 'no-rule':
      return advise(`Access to ${name} is not set up: add "nodes: ssh://USER@{address}" to the configuration`)
    case 'off':
      return advise(`Access to ${name} is off: see "nodes:" in the configuration`)
    case 'bad-name':
      return advise(`The ${problem.field} of ${name} is not usable: give it a URL under "nodes:" in the configuration`)
    case 'too-old':
      return advise(
        `The engine of ${name} is too old: update it from ${problem.version} to ${MIN_NODE_VERSION} or later`,
      )
    case 'other-node':
      return advise(`${problem.url} is not the engine of ${name}: correct "nodes:" in the configuration`)
    case 'no-ssh':
      return advise(`Commands need ssh: give ${name} an ssh:// URL under "nodes:" in the configuration`)
    case 'no-timeout':
      return advise(`"setsid timeout -k" does not work on ${name}: install util-linux and coreutils there`)
    case 'locked':
      return advise(`The engine at the address of ${name} is locked: run docker swarm unlock there`)
    case 'no-boot-id':
      return advise(`Can't read the boot ID of ${name}: set "boot-id:" under "maintenance:" in the configuration`)
    case 'no-package-manager':
      return advise(`${name} has neither apt nor dnf: replace ${problem.command} with a command of your own`)
    case 'not-tried':
      return {
        text: `${name} was not tried, because ${findFailedJumpHost(problem.problem) ?? problem.refusedBy} refused your ssh login`,
        command: explainNodeProblem(problem.refusedBy, problem.problem).command,
      }
    case 'engine':
      return explainJumpFailure(name, problem) ?? explainEngineFailure(name, problem.problem, problem.commandLine)
    default:
      return assertNever(problem)
  }
}

/** True if the next attempt needs a new ssh login. Servers block addresses that repeat this often. */
export const isSshFailure = (problem: NodeProblem): boolean =>
  problem.kind === 'engine' && problem.problem.kind === 'ssh'

export const hasNodeRefusedLogin = (problem: NodeProblem): boolean =>
  problem.kind === 'engine' && problem.problem.kind === 'ssh' && isRefusedLogin(problem.problem)

/** True if only the user may repeat the attempt. */
export const needsManualRetry = (problem: NodeProblem): boolean =>
  problem.kind === 'not-tried' ||
  (problem.kind === 'engine' && problem.problem.kind === 'ssh' && isCountedLogin(problem.problem))

/** The words of a docker command on a node. With ssh, the node's shell reads them again, so they must be plain. */
export const listDockerWords = (
  { login, docker }: NodeCommandLine,
  sshOptions: readonly string[] = [],
): readonly string[] => [...(login.length === 0 ? [] : ['ssh', ...sshOptions, ...login]), 'docker', ...docker]

const findJumpHost = ({ login: [option, host] }: NodeCommandLine): string | null =>
  option === '-J' ? (host ?? null) : null

/** Returns the jump host if the login there has failed, so that the node was never contacted. */
export function findFailedJumpHost(failure: NodeProblem): string | null {
  if (failure.kind !== 'engine' || failure.problem.kind !== 'ssh') return null
  const { problem, commandLine } = failure
  // Without a shared login, the ssh for the jump host prints its error, and the one for the node adds this line.
  const hasProxyFailed =
    /connection closed by UNKNOWN/i.test(problem.stderr) &&
    (isCountedLogin(problem) || /connect to host|could not resolve/i.test(problem.stderr))
  return hasProxyFailed || problem.target !== commandLine.login.at(-1) ? findJumpHost(commandLine) : null
}

function explainJumpFailure(
  name: string,
  failure: Extract<NodeProblem, { readonly kind: 'engine' }>,
): NodeAdvice | null {
  const { problem, commandLine } = failure
  const jump = findJumpHost(commandLine)
  if (jump === null || problem.kind !== 'ssh') return null
  const advise = (text: string): NodeAdvice => ({ text, command: formatShellCommand(['ssh', ...commandLine.login]) })
  if (findFailedJumpHost(failure) !== null)
    return advise(`Can't reach ${name}: ${explainEngineProblem({ ...problem, target: jump })}`)
  if (/administratively prohibited/.test(problem.stderr))
    return advise(
      `${jump} refuses to forward ssh to ${name}: check AllowTcpForwarding and PermitOpen in its sshd_config`,
    )
  // The user's own master does not pass on the server's reason.
  if (/stdio forwarding request failed/i.test(problem.stderr) && !/connect failed/.test(problem.stderr))
    return advise(`${jump} did not forward ssh to ${name}: check AllowTcpForwarding there, and sshd on ${name}`)
  return null
}

function explainEngineFailure(name: string, problem: EngineProblem, commandLine: NodeCommandLine): NodeAdvice {
  const known = problem.kind === 'ssh' ? explainSshFailure(name, problem, commandLine.login) : null
  if (known !== null) return known
  const command = formatShellCommand([...listDockerWords(commandLine), 'version'])
  if (['no-socket', 'refused', 'unreachable'].includes(problem.kind))
    return { text: `The engine of ${name} does not answer: start it, or check the way to it`, command }
  return { text: `Can't read ${name}: ${explainEngineProblem(problem)}`, command }
}

function explainSshFailure(
  name: string,
  { stderr, target }: EngineProblem & { readonly kind: 'ssh' },
  login: readonly string[],
): NodeAdvice | null {
  const advise = (text: string, ...words: readonly string[]) => ({ text, command: formatShellCommand(words) })
  const asRoot = ['ssh', '-t', ...login, 'sudo']
  const refusals = findSshRefusals(stderr)
  if (refusals.has('changed-host-key')) {
    const host = /host key for (\S+) has changed/i.exec(stderr)?.[1] ?? target.replace(/^.*@/, '')
    const file = /^Offending \S+ key in (.+):\d+/m.exec(stderr)?.[1]
    const text = `The host key of ${name} has changed; if you are sure that this is no attack:`
    return advise(text, 'ssh-keygen', ...(file === undefined ? [] : ['-f', file]), '-R', host)
  }
  if (refusals.has('revoked-host-key')) return null
  if (refusals.has('unverified-host-key'))
    return advise(`The host key of ${name} is not known: connect once, and compare it`, 'ssh', ...login)
  if (refusals.has('refused-login')) {
    const options = login.map((word, index) =>
      word === '-J' ? '-o' : login[index - 1] === '-J' ? `ProxyJump=${word}` : word,
    )
    return advise(`${name} refuses your ssh key: load it with ssh-add, or copy it there`, 'ssh-copy-id', ...options)
  }
  if (refusals.has('refused-socket')) {
    const text = `Your user can't use Docker on ${name}; the group docker controls the machine:`
    return advise(text, ...asRoot, 'usermod', '-aG', 'docker', '$USER')
  }
  if (/cannot connect to the docker daemon|failed to connect to the docker api/i.test(stderr))
    return advise(`Docker does not run on ${name}: start it`, ...asRoot, 'systemctl', 'start', 'docker')
  const [, reason] = /(?:connect failed|connect to host \S+ port \d+): (.+)/.exec(stderr) ?? []
  if (reason === undefined) return null
  return /refused/i.test(reason)
    ? advise(`${name} refuses ssh connections: start sshd there, ${SET_PORT}; then check with`, 'ssh', ...login)
    : advise(`Can't reach ${name} with ssh (${reason.trim()}): check the network, ${SET_PORT}; then`, 'ssh', ...login)
}

/** Nodes are reached by address, so a rule for a hostname in `~/.ssh/config` does not apply. */
const SET_PORT = 'or set its port under "nodes:" in the configuration'
