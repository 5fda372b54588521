import { EXIT_SSH_FAILED } from '../../basics/exit-codes.ts'

/** The messages with which ssh, its server or the remote docker CLI refuses a connection. */
const MESSAGES = {
  'changed-host-key': /remote host identification has changed/i,
  'revoked-host-key': /revoked host key/i,
  'unknown-host-key': /no .* host key is known/i,
  /** ssh has ended the login at the host key. An unknown key may have only this message. */
  'unverified-host-key': /host key verification failed/i,
  'too-many-keys': /too many authentication failures/i,
  /** The server has accepted no key and no password, and lists its methods. */
  'refused-login': /permission denied \(/i,
  /** The server has disconnected during the login. */
  'aborted-login': /authentication failed|no supported authentication/i,
  'refused-socket': /dial unix .*permission denied|permission denied.* docker (?:daemon|api)/i,
} as const

export type SshRefusal = keyof typeof MESSAGES

/**
 * Finds the refusals in the output of ssh, or in one line of it. There can be several: with `StrictHostKeyChecking no`,
 * ssh continues after a changed host key.
 */
export const findSshRefusals = (output: string): ReadonlySet<SshRefusal> =>
  new Set((Object.keys(MESSAGES) as SshRefusal[]).filter(refusal => MESSAGES[refusal].test(output)))

type SshExit = { readonly stderr: string; readonly exitCode: number | null }

/** Whether an ssh server has refused the user or the key. ssh exits with 255 for its own errors. */
export const isRefusedLogin = ({ stderr, exitCode }: SshExit): boolean =>
  exitCode === EXIT_SSH_FAILED && !findSshRefusals(stderr).isDisjointFrom(LOGIN_REFUSALS)

const LOGIN_REFUSALS: ReadonlySet<SshRefusal> = new Set(['refused-login', 'too-many-keys', 'aborted-login'])

/** Whether a server counts this login against the client's address. ssh ends a login with a wrong host key halfway. */
export const isCountedLogin = (failure: SshExit): boolean =>
  isRefusedLogin(failure) || findSshRefusals(failure.stderr).has('unverified-host-key')
