import { EXIT_SSH_FAILED } from '../../basics/exit-codes.ts'

/** `exitCode`: `null` if ssh could not be started. */
type SshFailure = { readonly target: string; readonly stderr: string; readonly exitCode: number | null }

/**
 * Puts the reason at the start of the sentence. A changed host key can be an attack, so the sentence must not say how
 * to accept the new key.
 */
export function explainSsh({ target, stderr, exitCode }: SshFailure): string {
  const lines = stderr
    .split(/[\r\n]+/)
    .map(line => line.trim().replaceAll(/\s+/g, ' ').replace(/\.+$/, '').replace(DISCONNECT, ''))
    .filter(line => line !== '' && !/^debug\d:/.test(line))
  const last = lines.findLast(line => !NOISE.test(line)) ?? lines.at(-1) ?? ''
  if (exitCode === null)
    return `Can't run ssh to connect to ${target}${last === '' ? '' : ` (${last})`}; check that ssh is installed and in your PATH`
  if (/remote host identification has changed/i.test(stderr))
    return `The ssh host key of ${target} has changed: the machine was reinstalled, or someone intercepts the connection; find out which before you connect`
  if (/revoked host key detected/i.test(stderr))
    return `The ssh host key of ${target} is revoked, so another machine may pretend to be this one; ask who revoked it before you connect`
  const isLoginRefused = lines.some(line => /permission denied \(/i.test(line))
  const relevantLines = lines.filter(line => isLoginRefused || !KEY_ERROR.test(line))
  for (const { line: pattern, advice } of SSH_CAUSES) {
    const reason = relevantLines.find(line => pattern.test(line))
    if (reason !== undefined) return `ssh to ${target} failed: ${reason}; ${advice}`
  }
  const failure =
    last === '' ? `ssh to ${target} failed with exit code ${exitCode}` : `ssh to ${target} failed: ${last}`
  return `${failure}; check that ${exitCode === EXIT_SSH_FAILED ? 'ssh connects without asking anything' : 'this user can run docker there'}`
}

/** `line` matches the line of ssh's output that contains the reason. Banners, warnings and later errors surround it. */
type SshCause = {
  readonly line: RegExp
  readonly advice: string
}

/**
 * The first match in this order counts: errors of the remote host, then errors of the login, then errors of the
 * connection. ssh can't ask the user anything, because swarmtop draws on the terminal.
 */
const SSH_CAUSES: readonly SshCause[] = [
  {
    line: /docker.*(?:command )?not found|(?:not found|unknown command):? docker/i,
    advice: 'install Docker there, or add its folder to the PATH of non-interactive shells',
  },
  {
    line: /dial unix .*permission denied|permission denied.* docker (?:daemon|api)/i,
    advice:
      'add this user to the group "docker" there (its members control the whole machine), or log in as another user',
  },
  {
    line: /dial unix .*(?:no such file|connection refused)|cannot connect to the docker daemon/i,
    advice: 'start Docker there',
  },
  {
    line: /too many authentication failures/i,
    advice: 'the agent offers too many keys; set IdentityFile and IdentitiesOnly yes for this host in ~/.ssh/config',
  },
  {
    line: /no such identity|identity file .* not accessible|load key .*:|permissions .* are too open/i,
    advice: 'correct this key, or load another one with ssh-add',
  },
  { line: /permission denied \(/i, advice: "swarmtop can't ask for a passphrase, so load your key with ssh-add" },
  {
    line: /no .* host key is known|host key verification failed/i,
    advice: 'connect once with ssh in a shell, compare the host key and accept it',
  },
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
]

/** Errors about one key. They matter only if the login failed: otherwise ssh continued with the next key. */
const KEY_ERROR = /identity|load key|too open/i

/** The text before the server's reason. */
const DISCONNECT = /^Received disconnect from \S+ port \d+:\d+: /

/** Lines without a reason. Some only report that the connection was closed. */
const NOISE =
  /^(?:debug\d:|warning:|@|jumphost |(?:kex|ssh)_exchange_identification|connection (?:to .* )?closed|disconnected from|stdio forwarding failed)/i
