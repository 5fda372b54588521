import { connect } from 'node:net'
import { addAbortSignal, type Duplex } from 'node:stream'
import { LIMITS } from '../../basics/limits.ts'
import { foldScript } from '../../basics/shell-command.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import { type ApiPortTarget, PORT_ANSWERS } from '../../swarm/api/simulation.ts'
import { explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import type { PortAnswer } from '../../swarm/network/network-check.ts'
import type { SshEndpoint } from '../endpoints/endpoint.ts'
import { diagnoseConnectionError } from '../http/connection-problem.ts'
import { NO_FORWARDING } from '../nodes/node-session.ts'
import type { SshCommand } from '../ssh/ssh-arguments.ts'

/**
 * Opens a TCP connection to each IP address at the same time, and closes it without sending data. Resolves with the
 * answers in the same order, or with the reason why there are none.
 */
export type DialPorts = (
  targets: readonly ApiPortTarget[],
  signal: AbortSignal,
) => Promise<readonly PortAnswer[] | string>

export const dialFromHere: DialPorts = (targets, signal) => Promise.all(targets.map(target => dialPort(target, signal)))

function dialPort({ address, port }: ApiPortTarget, signal: AbortSignal): Promise<PortAnswer> {
  return new Promise(resolve => {
    // A signal of its own, because Node warns of a leak if one signal has many listeners.
    const socket = connect({ host: address, port, timeout: LIMITS.callsMs.port, signal: AbortSignal.any([signal]) })
    const end = (answer: PortAnswer): void => {
      socket.destroy()
      resolve(answer)
    }
    socket.on('connect', () => end('open'))
    socket.on('timeout', () => end('silent'))
    socket.on('error', ({ code = '' }: NodeJS.ErrnoException) => end(ANSWER_BY_ERROR[code] ?? 'not-tested'))
  })
}

/** Other errors come from this machine. */
const ANSWER_BY_ERROR: Readonly<Record<string, PortAnswer>> = {
  ECONNREFUSED: 'refused',
  ECONNRESET: 'refused',
  EHOSTUNREACH: 'silent',
  ETIMEDOUT: 'silent',
}

/** Runs a script instead of `ssh -W`, which servers may forbid, and which does not report an accepted connection. */
export const createSshDialer =
  (endpoint: SshEndpoint, run: (command: SshCommand) => Duplex): DialPorts =>
  async (targets, signal) => {
    const words = ['sh', '-c', SCRIPT, 'dial', ...targets.flatMap(({ address, port }) => [address, String(port)])]
    let output = ''
    try {
      for await (const chunk of addAbortSignal(signal, run({ options: ['-T', '-n', ...NO_FORWARDING], words })))
        output = (output + chunk).slice(-LIMITS.keptOutputBytes)
    } catch (error) {
      return explainEngineProblem(await diagnoseConnectionError(error as Error, endpoint, 'sh'))
    }
    const lines = new Set(output.split('\n'))
    const answers = targets.flatMap(
      ({ address, port }) => SCRIPT_ANSWERS.find(word => lines.has(`${address} ${port} ${word}`)) ?? [],
    )
    return answers.length === targets.length ? answers : 'it needs a shell with bash and timeout, or with nc -z'
  }

const SCRIPT_ANSWERS = [...PORT_ANSWERS, 'not-tested'] as const
const SECONDS = LIMITS.callsMs.port / SECOND_MS

const SCRIPT = foldScript(`
  export LC_ALL=C
  echo
  if timeout ${SECONDS} bash -c : 2>/dev/null; then
    # shellcheck disable=SC2016
    dial() { timeout ${SECONDS} bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$@"; }
  elif nc -h 2>&1 | grep -q -e -z; then
    dial() { nc -vnz -w ${SECONDS} "$@"; }
  else
    exit 0
  fi
  while [ $# -gt 1 ]; do
    {
      error=$(dial "$1" "$2" 2>&1)
      case "$? $error" in
        0*) word=open;;
        *refused*) word=refused;;
        *Network*unreachable*|*denied*|*such*file*) word=not-tested;;
        *) word=silent;;
      esac
      echo "$1 $2 $word"
    } &
    shift 2
  done
  wait
`)
