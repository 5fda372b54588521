import { formatPortableCommand } from '../../basics/shell-command.ts'
import type { SshEndpoint } from '../endpoints/endpoint.ts'

/** `options`: of ssh. `words`: the command on the remote host. `mayAsk`: ssh has the terminal. */
export type SshCommand = {
  readonly options: readonly string[]
  readonly words: readonly string[]
  readonly mayAsk?: true
}

/** Source: docker/cli cli/connhelper/connhelper.go */
export const createDialCommand = (endpoint: SshEndpoint): SshCommand => ({
  options: ['-T'],
  words: ['docker', ...listDockerOptions(endpoint), 'system', 'dial-stdio'],
})

/** The options of the docker CLI on the remote host. */
export const listDockerOptions = ({ socketPath }: SshEndpoint): readonly string[] =>
  socketPath === '' ? [] : ['--host', `unix://${socketPath}`]

/** ssh uses the first value of a setting, so the command's options override all others. */
export function createSshArguments(endpoint: SshEndpoint, { options, words, mayAsk }: SshCommand): readonly string[] {
  const { jump, requiresKnownHostKey, settings = [] } = endpoint
  return [
    ...options,
    '-C',
    ...(mayAsk ? [] : ['-o', 'BatchMode=yes']),
    ...toSshOptions([...settings, ...COMMON_SETTINGS]),
    ...(requiresKnownHostKey ? toSshOptions(KNOWN_KEY_SETTINGS) : []),
    ...(jump === undefined ? [] : ['-o', `ProxyCommand=${formatProxyCommand(jump)}`]),
    ...listDestination(endpoint),
    ...(words.length === 0 ? [] : [formatPortableCommand(words)]),
  ]
}

export const listDestination = ({ user, host, port }: SshEndpoint): readonly string[] => [
  ...(user === '' ? [] : ['-l', user]),
  ...(port === null ? [] : ['-p', String(port)]),
  '--',
  host,
]

/** Returns the endpoint with settings that override its own. */
export const withSshSettings = (endpoint: SshEndpoint, ...settings: readonly string[]): SshEndpoint => ({
  ...endpoint,
  settings: [...settings, ...(endpoint.settings ?? [])],
})

const COMMON_SETTINGS = [
  'ConnectTimeout=30',
  // With QUIET in the user's configuration, a refused login would look like any other failure.
  'LogLevel=INFO',
  // A dead link ends the login after 45 s.
  'ServerAliveInterval=15',
  'ServerAliveCountMax=2',
  // A master refuses a session whose forwarded port is in use.
  'ClearAllForwardings=yes',
  // ssh refuses a command beside a configured one.
  'RemoteCommand=none',
  // With `auto`, later connections would join this one, and end with it.
  'ControlMaster=no',
]

/** Prevents the login that follows if the master gives no session. */
export const NO_OWN_LOGIN = 'ProxyCommand=false'

/** ssh accepts no new host key, and adds nothing to `known_hosts`. */
const KNOWN_KEY_SETTINGS = ['StrictHostKeyChecking=yes', 'UpdateHostKeys=no', 'CheckHostIP=no']

export const toSshOptions = (settings: readonly string[]): readonly string[] =>
  settings.flatMap(setting => ['-o', setting])

/** Formats a setting whose values may contain spaces and quotes. */
export const formatSshSetting = (name: string, ...values: readonly string[]): string =>
  `${name}=${values.map(quoteValue).join(' ')}`

const quoteValue = (value: string): string =>
  /[\s"'\\#]/.test(value) ? `"${value.replaceAll(/["\\]/g, '\\$&')}"` : value

export const formatControlPath = (path: string): string => formatSshSetting('ControlPath', escapeSshTokens(path))

/** ssh replaces tokens such as `%h` in paths and commands. */
export const escapeSshTokens = (text: string): string => text.replaceAll('%', '%%')

/** Does the same as `-J`, which passes no options to the ssh for the jump host. */
export function formatProxyCommand(jump: SshEndpoint, command: SshCommand = { options: [], words: [] }): string {
  const login = formatPortableCommand(createSshArguments(jump, command))
  return `ssh -W '[%h]:%p' ${escapeSshTokens(login)}`
}
