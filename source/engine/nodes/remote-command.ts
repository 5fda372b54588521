import { createHash, randomUUID } from 'node:crypto'
import type { Duplex } from 'node:stream'
import { EXIT_NOT_EXECUTABLE, EXIT_SSH_FAILED } from '../../basics/exit-codes.ts'
import { foldScript } from '../../basics/shell-command.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import type { SshEndpoint } from '../endpoints/endpoint.ts'
import { OutputTail, RELAY } from '../program-output.ts'
import type { LoginGuard } from '../ssh/login-guard.ts'
import type { SharedLogin } from '../ssh/shared-login.ts'
import { createSshArguments, listDockerOptions } from '../ssh/ssh-arguments.ts'
import { SshError, startSsh } from '../ssh/ssh-connection.ts'
import { NO_FORWARDING } from './node-session.ts'

/** The way to the shell of a node. It works while the node's engine does not. */
export type RemoteMachine = {
  readonly nodeId: string
  readonly endpoint: SshEndpoint
  readonly guard: LoginGuard
  readonly sharedLogin: SharedLogin | null
}

/** `output`: both streams, cut at the start. */
export type RemoteEnd = { readonly output: string } & (
  | { readonly kind: 'exited'; readonly exitCode: number }
  | { readonly kind: 'lost' | 'unreached'; readonly error: Error }
)

/** `onOutput` gets a function, so that output which is never shown is never decoded. */
type RemoteOptions = { readonly signal: AbortSignal; readonly onOutput?: (read: () => string) => void }

/**
 * Runs a command of the user. Neither `signal` nor a lost connection ends it, because half an upgrade can break the
 * machine. So the node itself applies the time limit.
 */
export function runRemoteCommand(
  machine: RemoteMachine,
  { text, limitMs }: { readonly text: string; readonly limitMs: number },
  options: RemoteOptions,
): Promise<RemoteEnd> {
  const words = [text, String(Math.ceil(limitMs / SECOND_MS)), machine.nodeId, ...listDockerOptions(machine.endpoint)]
  return runScript(machine, COMMAND_SCRIPT, words, options)
}

/** A manager without a quorum answers 20 s after its start. */
const READ_ENGINE =
  'timeout 25 docker "$@" info --format "{{.Swarm.NodeID}}:{{.Swarm.LocalNodeState}}:{{.ServerVersion}}" 2>/dev/null'

/** Succeeds if a process other than a zombie is in the session `$session`. */
const HAS_SESSION = 'grep -qs ") [^Z] [0-9]* [0-9]* $session " /proc/[0-9]*/stat'

/** Lives as long as the session of a command. `STATUS_SCRIPT` finds the session by the name of this process. */
const WATCH_SESSION = foldScript(`
  session=$1
  while kill -0 "$session" || ${HAS_SESSION}; do
    sleep 1
  done
`)

const COMMAND_SCRIPT = foldScript(`
  text=$1 seconds=$2 id=$3
  shift 3
  sh -n -c "$text" || exit ${EXIT_NOT_EXECUTABLE}
  # Checks the node ID, because one name can lead to several machines.
  case $(${READ_ENGINE}) in
    "$id":*) ;;
    ?*:*) echo "Not run: this is another node"; exit ${EXIT_NOT_EXECUTABLE};;
  esac

  setsid timeout -k 10 "$seconds" env "SWARMTOP_NODE_ID=$id" sh -c "$text" &
  group=$!
  exec 2>/dev/null
  # shellcheck disable=SC2016
  setsid sh -c '${WATCH_SESSION}' "SWARMTOP_SESSION=$id:$group" $group >/dev/null &
  wait $group
  code=$?
  case $code in
    124|137|143) ;;
    *) exit $code;;
  esac

  # Ends the group after a timeout: BusyBox signals only the shell, and GNU does not wait for the shell's children.
  kill -TERM -$group
  for _ in $(seq 10); do
    kill -0 -$group && sleep 1
  done
  kill -KILL -$group
  exit $code
`)

/** The key goes through the standard input, because other users can read the arguments of a process. */
export const unlockRemoteEngine = (machine: RemoteMachine, key: string, signal: AbortSignal): Promise<RemoteEnd> =>
  runScript(machine, 'docker "$@" swarm unlock', listDockerOptions(machine.endpoint), { signal }, `${key}\n`)

export type StatusRequest = {
  /** `''` if no boot ID is needed. */
  readonly bootIdCommand: string
  /** A failed sudo is logged as an incident, so it is tried on demand. */
  readonly testsSudo: 'always' | 'unless-root' | 'never'
  /** dnf takes seconds to say whether a reboot is due. */
  readonly testsReboot: boolean
}

export type RemoteStatus = {
  readonly isRoot: boolean
  readonly hasTimeout: boolean
  readonly isBusy: boolean
  readonly sessionId: string
  readonly packageManager: 'apt' | 'dnf' | null
  readonly system: { readonly kernel: string; readonly engine: string; readonly isRebootDue: boolean }
  readonly sudo: 'works' | 'fails' | 'untested'
  readonly bootId: string | null
  /** A locked engine has no node ID. Both are `''` if the engine does not answer. */
  readonly nodeId: string
  readonly swarmState: string
  readonly dockerError: string
}

/** Changes nothing on the node. */
export async function readRemoteStatus(
  machine: RemoteMachine,
  { bootIdCommand, testsSudo, testsReboot }: StatusRequest,
  signal: AbortSignal,
): Promise<RemoteStatus | Error> {
  const words = [machine.nodeId, testsSudo, bootIdCommand, String(testsReboot), ...listDockerOptions(machine.endpoint)]
  const end = await runScript(machine, STATUS_SCRIPT, words, { signal })
  if (end.kind !== 'exited') return end.error
  const facts = new Map(Array.from(end.output.matchAll(/^#(\w+) ?(.*)$/gm), ([, name, value = '']) => [name, value]))
  const [nodeId = '', swarmState = '', engine = ''] = facts.get('engine')?.split(':') ?? []
  const bootId = facts.get('boot') ?? ''
  return {
    isRoot: facts.get('user') === '0',
    hasTimeout: facts.has('timeout'),
    isBusy: facts.has('busy'),
    sessionId: facts.get('busy') ?? '',
    packageManager: facts.has('apt') ? 'apt' : facts.has('dnf') ? 'dnf' : null,
    system: { kernel: facts.get('kernel') ?? '', engine, isRebootDue: facts.has('due') },
    sudo: facts.has('sudo') ? (facts.get('sudo') === '0' ? 'works' : 'fails') : 'untested',
    bootId: bootId === '' ? null : hashBootId(bootId),
    nodeId,
    swarmState,
    dockerError: facts.get('error') ?? '',
  }
}

/** Turns `/boot/vmlinuz-6.1.0-18-cloud-amd64` into `6.1.0-18`. */
const KEEP_VERSION = 'sed "s/.*vmlinuz-//; s/-[a-z].*//"'

/** Succeeds if a package asks for a reboot, or if a newer kernel is installed. */
const IS_REBOOT_DUE = foldScript(`
  test -f /var/run/reboot-required ||
    { echo "$kernel"; ls /boot/vmlinuz-*-"\${kernel##*-}"; } |
      ${KEEP_VERSION} | sort -V | tail -n 1 | grep -qvxF "\${kernel%%-[a-z]*}" ||
    LC_ALL=C timeout 15 dnf -C needs-restarting -r | grep -q "^Reboot is required"
`)

/** Arguments: the node ID, `testsSudo`, `bootIdCommand`, `testsReboot`, and the options of docker. */
const STATUS_SCRIPT = foldScript(`
  exec 2>/dev/null
  user=$(id -u)
  echo "#user $user"
  setsid timeout -k 1 9 true && echo "#timeout"

  # This finds a command before its watcher has started, or without one.
  grep -qsw "SWARMTOP_NODE_ID[=]$1" /proc/[0-9]*/cmdline && echo "#busy"
  sessions=$(cat /proc/[0-9]*/cmdline | tr "\\0" "\\n" | sed -n "s/^SWARMTOP_SESSION=$1://p" | grep -x "[0-9]*")
  for session in $sessions; do
    ${HAS_SESSION} && echo "#busy $session"
  done

  command -v apt-get >/dev/null && echo "#apt"
  command -v dnf >/dev/null && echo "#dnf"
  kernel=$(uname -r)
  echo "#kernel $kernel"
  $4 && { ${IS_REBOOT_DUE}; } && echo "#due"
  case $2$user in
    never*|unless-root0) ;;
    *) sudo -n true; echo "#sudo $?";;
  esac

  # The outputs below have no quotes, so that their lines become one.
  set -f
  # shellcheck disable=SC2086
  boot=$(timeout 10 sh -c "$3") && echo "#boot" $boot
  shift 4
  # shellcheck disable=SC2086
  error=$(timeout 25 docker "$@" version 2>&1 >/dev/null) || { echo "#error" $error; exit; }
  # shellcheck disable=SC2046
  echo "#engine" $(${READ_ENGINE})
`)

/** The output of a configured command is not stored. */
export const hashBootId = (text: string): string => createHash('sha256').update(text.trim()).digest('hex').slice(0, 12)

/**
 * Two marks enclose the output. They tell a script's exit code 255 from that of ssh, and end the call even if a daemon
 * that the script has started keeps the output open.
 */
async function runScript(
  machine: RemoteMachine,
  script: string,
  words: readonly string[],
  { signal, onOutput }: RemoteOptions,
  input = '',
): Promise<RemoteEnd> {
  if (signal.aborted) return { kind: 'unreached', error: TIMED_OUT, output: '' }
  const mark = `#${randomUUID()}`
  const [startMark, endMark] = [`${mark}\n`, new RegExp(`${mark} (\\d+)\n`)]
  const marked = `{ echo "${mark}"; (${script}); echo "${mark} $?"; } 2>&1 | { ${RELAY}; } 2>/dev/null`
  const ssh = connect(machine, ['sh', '-c', marked, 'sh', ...words])
  const { promise, resolve } = Promise.withResolvers<RemoteEnd>()
  const tail = new OutputTail()
  const read = (): string => (hasStarted ? (tail.toString().split(startMark).at(-1)?.split(mark)[0] ?? '') : '')
  const fail = (error: Error): void => resolve({ kind: hasStarted ? 'lost' : 'unreached', error, output: read() })
  const onAbort = (): void => fail(TIMED_OUT)
  let hasStarted = false
  let recent = ''
  ssh.on('data', (chunk: Buffer) => {
    tail.append(chunk)
    recent = recent.slice(-2 * mark.length) + chunk.toString('latin1')
    hasStarted ||= recent.includes(startMark)
    const [, exitCode] = endMark.exec(recent) ?? []
    if (exitCode === undefined) onOutput?.(read)
    else resolve({ kind: 'exited', exitCode: Number(exitCode), output: read() })
  })
  ssh.on('error', fail).on('close', () => fail(new SshError('it ended before the command', EXIT_SSH_FAILED)))
  signal.addEventListener('abort', onAbort)
  ssh.end(input)
  try {
    return await promise
  } finally {
    signal.removeEventListener('abort', onAbort)
    ssh.removeAllListeners('data').destroy()
  }
}

const TIMED_OUT = new SshError('timed out', EXIT_SSH_FAILED)

function connect({ endpoint, guard, sharedLogin }: RemoteMachine, words: readonly string[]): Duplex {
  const command = { options: ['-T', ...NO_FORWARDING], words }
  return guard.connect(() => sharedLogin?.connect(endpoint, command) ?? startSsh(createSshArguments(endpoint, command)))
}
