import { EXIT_SIGINT, EXIT_SSH_FAILED } from '../../basics/exit-codes.ts'
import { findSshRefusals, type SshRefusal } from './ssh-refusal.ts'

export type SshFailure = {
  readonly target: string
  readonly stderr: string
  /** `null` if ssh could not be started. */
  readonly exitCode: number | null
  /** The connection had worked. */
  readonly isLost?: boolean
  /**
   * `terminal`: the next login waits for the user, whom ssh may ask. `key`: ssh never asks for this host. `restart`: the
   * lost login needed an answer, and this command asks only at its start.
   */
  readonly needs?: 'terminal' | 'key' | 'restart'
}

/**
 * Puts the reason at the start of the sentence. A changed host key can be an attack, so the sentence must not say how
 * to accept the new key.
 */
export function explainSsh({ target, stderr, exitCode, isLost, needs }: SshFailure): string {
  const lines = listMessageLines(stderr)
  const last = lines.findLast(line => !NOISE.test(line)) ?? lines.at(-1) ?? ''
  if (exitCode === null)
    return `Can't run ssh to connect to ${target}${last === '' ? '' : ` (${last})`}; check that ssh is installed and in your PATH`
  if (isLost && needs !== 'restart') {
    const lost = `The connection to ${target} was lost${last === '' ? '' : ` (${last})`}`
    return needs === 'terminal' ? `${lost}; log in again` : lost
  }
  if (exitCode === EXIT_SIGINT) return `The login at ${target} was cancelled`
  const refusals = findSshRefusals(stderr)
  if (refusals.has('changed-host-key'))
    return `The ssh host key of ${target} has changed: the machine was reinstalled, or someone intercepts the connection; find out which before you connect`
  if (refusals.has('revoked-host-key'))
    return `The ssh host key of ${target} is revoked, so another machine may pretend to be this one; ask who revoked it before you connect`
  if (needs === 'restart')
    return `The connection to ${target} was lost, and swarmtop can't log in again without a prompt; load your key with ssh-add, or restart swarmtop`
  const relevantLines = lines.filter(line => refusals.has('refused-login') || !KEY_ERROR.test(line))
  for (const { line: wanted, advice } of SSH_CAUSES) {
    const reason = relevantLines.find(line =>
      wanted instanceof RegExp ? wanted.test(line) : findSshRefusals(line).has(wanted),
    )
    if (reason !== undefined)
      return `ssh to ${target} failed: ${reason}; ${typeof advice === 'string' ? advice : advice(needs, reason)}`
  }
  const failure =
    last === '' ? `ssh to ${target} failed with exit code ${exitCode}` : `ssh to ${target} failed: ${last}`
  return `${failure}; check that ${exitCode === EXIT_SSH_FAILED ? 'ssh connects in a shell' : 'this user can run docker there'}`
}

/**
 * Whether ssh has failed only because its master had ended. ssh does not mention a master whose socket is already gone.
 * `mayLogIn`: ssh was allowed to log in by itself, so the server may have closed the connection instead.
 */
export function hasLostMaster(stderr: string, mayLogIn: boolean): boolean {
  const hasTriedMaster = !mayLogIn || stderr.split('\n').some(isMultiplexingLine)
  return hasTriedMaster && listMessageLines(stderr).every(line => NOISE.test(line))
}

/** Whether a line is about the socket between ssh and its master, which means nothing to the user. */
export const isMultiplexingLine = (line: string): boolean =>
  /^(?:mux_\w+|muxclient|mm_\w+_fd|process_mux_\w+): |^control ?socket |^failed to connect to new control master/i.test(
    line,
  )

/** The lines of ssh's output that may be shown. */
const listMessageLines = (stderr: string): readonly string[] =>
  stderr
    .split(/[\r\n]+/)
    .map(line => line.trim().replaceAll(/\s+/g, ' ').replace(/\.+$/, '').replace(BEFORE_REASON, ''))
    .filter(line => line !== '' && !IGNORED.test(line) && !isMultiplexingLine(line))

/** `line` matches the line of ssh's output that contains the reason. Banners, warnings and later errors surround it. */
type SshCause = {
  readonly line: RegExp | SshRefusal
  readonly advice: string | ((needs: SshFailure['needs'], line: string) => string)
}

/**
 * The first match in this order counts: errors of the remote host, then errors of the login, then errors of the
 * connection.
 */
const SSH_CAUSES: readonly SshCause[] = [
  {
    line: /docker.*(?:command )?not found|(?:not found|unknown command):? docker/i,
    advice: 'install Docker there, or add its folder to the PATH of non-interactive shells',
  },
  {
    line: 'refused-socket',
    advice:
      'add this user to the group "docker" there (its members control the whole machine), or log in as another user',
  },
  {
    line: /dial unix .*(?:no such file|connection refused)|cannot connect to the docker daemon/i,
    advice: 'start Docker there',
  },
  {
    line: 'too-many-keys',
    advice: 'the agent offers too many keys; set IdentityFile and IdentitiesOnly yes for this host in ~/.ssh/config',
  },
  {
    line: /no such identity|identity file .* not accessible|load key .*:|permissions .* are too open/i,
    advice: 'correct this key, or load another one with ssh-add',
  },
  { line: 'refused-login', advice: adviseAfterRefusal },
  { line: 'unknown-host-key', advice: adviseOnHostKey },
  { line: 'unverified-host-key', advice: adviseOnHostKey },
  { line: /could not resolve hostname/i, advice: 'correct the name, or HostName and ProxyJump in ~/.ssh/config' },
  {
    line: /open failed: administratively prohibited/i,
    advice: 'the jump host refuses to forward; check AllowTcpForwarding and PermitOpen in its sshd_config',
  },
  {
    line: /open failed: connect failed/i,
    advice: "the jump host can't reach it; check the address and the firewall from there",
  },
  { line: /connect to host .*refused/i, advice: 'start the ssh server there, or correct the port' },
  {
    line: /connect to host|timed out/i,
    advice: 'check that the machine is on, the address, the network and the firewall',
  },
  { line: /session open refused/i, advice: 'the login has too many sessions; raise MaxSessions in sshd_config there' },
]

function adviseOnHostKey(needs: SshFailure['needs']): string {
  return `${needs === 'terminal' ? 'log in again' : 'connect once with ssh in a shell'}, compare the host key and accept it`
}

/** `line` lists the methods that the server offers: `Permission denied (publickey,password)`. */
function adviseAfterRefusal(needs: SshFailure['needs'], line: string): string {
  if (needs === 'key') return 'other managers need a key: copy yours there, and load it with ssh-add'
  const methods = /\((.*)\)/.exec(line)?.[1]?.split(',') ?? []
  const answer = methods.includes('password')
    ? 'a password'
    : methods.includes('keyboard-interactive')
      ? 'a password or code'
      : null
  const hasKeys = methods.includes('publickey')
  if (answer === null && !hasKeys) return 'check that ssh connects in a shell'
  if (needs === 'terminal')
    return answer === null
      ? 'the server needs a key that it accepts, with its passphrase'
      : `the server asks for ${answer}`
  const terminal = `run swarmtop in a terminal to type ${answer ?? 'its passphrase'}`
  return `${hasKeys ? 'load your key with ssh-add, ' : ''}${terminal}, or log in first with ssh -fNM and a ControlPath in ~/.ssh/config`
}

/** Errors about one key. They matter only if the login failed: otherwise ssh continued with the next key. */
const KEY_ERROR = /identity|load key|too open/i

/** The text before the server's reason. */
const BEFORE_REASON =
  /^(?:Received disconnect from \S+ port \d+:\d+|mux_client_request_session: session request failed): /

/** Debug output, and the warning about older servers that OpenSSH prints since 10.1. */
const IGNORED = /^(?:debug\d:|\*\* )/

/** Lines without a reason. Some only report that the connection was closed. */
const NOISE =
  /^(?:warning:|@|jumphost |(?:kex|ssh)_exchange_identification|banner exchange: .*broken pipe|connection (?:to .* )?closed|disconnected from|stdio forwarding failed)/i
