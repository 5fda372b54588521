import { Duplex, PassThrough, type Readable } from 'node:stream'
import { EXIT_SSH_FAILED } from '../../basics/exit-codes.ts'
import { LIMITS } from '../../basics/limits.ts'
import { foldScript } from '../../basics/shell-command.ts'
import type { SshEndpoint } from '../endpoints/endpoint.ts'
import { ANSWER_BUDGET, AnswerLimitError } from '../http/answer-limits.ts'
import type { LoginGuard } from '../ssh/login-guard.ts'
import type { SharedLogin } from '../ssh/shared-login.ts'
import { createSshArguments, listDockerOptions } from '../ssh/ssh-arguments.ts'
import { SshError, startSsh } from '../ssh/ssh-connection.ts'

/** The engine does not report containerd's folder. It is the quoted value of `root` in this file, or the default. */
export const CONTAINERD = { configFile: '/etc/containerd/config.toml', defaultRoot: '/var/lib/containerd' }

/**
 * The only commands that a session can run. `stats` prints the task ID, which ends the name of a task's container.
 * `api` serves one HTTP request: the engine then closes the connection, which ends `dial-stdio`.
 */
type SessionCommand = 'info' | 'stats' | 'proc' | 'disk' | 'containerd' | 'addresses' | 'api'

/** The script has no single quotes or backslashes, so that every login shell passes it on unchanged. */
const SCRIPT = foldScript(`
  while read -r word; do
    case $word in
      info)
        { docker "$@" version >/dev/null; } 2>&1 &&
          docker "$@" info --format "{{.Swarm.NodeID}} {{.SystemTime}} {{.OSType}} {{.MemoryLimit}}" 2>&1
        ;;
      stats)
        if lines=$(docker "$@" stats --no-stream --format "{{.Name}} {{.CPUPerc}} {{.MemUsage}}" 2>&1); then
          echo "$lines" | while read -r name cpu memory rest; do
            case $name in *.*.${'?'.repeat(25)}) echo "\${name##*.} $cpu $memory";; esac
          done
        else
          echo "$lines"
          false
        fi
        ;;
      proc) grep -h -e "^cpu " -e ^MemTotal -e ^MemAvailable /proc/stat /proc/meminfo 2>/dev/null;;
      disk) df -Pk "$(docker "$@" info --format "{{.DockerRootDir}}")" 2>&1;;
      containerd)
        root=${CONTAINERD.defaultRoot}
        while IFS=" =" read -r key value rest || [ "$key" ]; do
          case $key in
            root) root=\${value#?}; root=\${root%?};;
            "["*) break;;
          esac
        done 2>/dev/null <${CONTAINERD.configFile}
        df -Pk "$root" 2>&1
        ;;
      addresses) { ip -o address || hostname -I; } 2>/dev/null;;
      api) docker "$@" system dial-stdio 2>/dev/null;;
      *) continue;;
    esac
    code=$?
    echo
    echo "#$code#"
  done
`)

const END_MARK = /\n#(\d{1,3})#\n$/

/** The node needs neither the user's agent nor X11, and its address comes from the swarm. */
export const NO_FORWARDING = ['-a', '-x']

/** One ssh connection to a node, which runs commands one after another. The first command opens it. */
export class NodeSession {
  readonly #endpoint: SshEndpoint
  readonly #logins: LoginGuard
  readonly #shared: SharedLogin | null
  readonly #sshOptions: readonly string[]
  #ssh: Duplex | null = null
  #queue: Promise<unknown> = Promise.resolve()

  /** `shared`: the login at the manager, if the node is that manager or is reached through it. */
  constructor(
    endpoint: SshEndpoint,
    logins: LoginGuard,
    shared: SharedLogin | null = null,
    sshOptions: readonly string[] = [],
  ) {
    this.#endpoint = endpoint
    this.#logins = logins
    this.#shared = shared
    this.#sshOptions = sshOptions
  }

  /**
   * Resolves with the output. Rejects with an `SshError` if ssh or the command fails, or if `signal` aborts, and with
   * an `AnswerLimitError` if the output does not end.
   */
  run(word: SessionCommand, signal: AbortSignal, input?: Readable): Promise<Buffer> {
    const output = this.#queue.then(() => this.#runNow(word, signal, input))
    this.#queue = output.catch(() => {})
    return output
  }

  /** A connection to the node's engine for one HTTP request with `Connection: close`. */
  connect(): Duplex {
    const request = new PassThrough()
    const destroyed = new AbortController()
    const connection = new Duplex({
      read: () => {},
      write: (chunk, _encoding, done) => request.write(chunk, done),
      destroy: (error, done) => {
        destroyed.abort()
        done(error)
      },
    })
    this.run('api', destroyed.signal, request).then(
      answer => {
        connection.push(answer)
        connection.push(null)
      },
      error => connection.destroy(error),
    )
    return connection
  }

  /** Whether the next command needs no new connection. */
  get isOpen(): boolean {
    return this.#ssh?.destroyed === false
  }

  close(): void {
    this.#ssh?.destroy()
  }

  #open(): Duplex {
    if (this.#ssh?.destroyed === false) return this.#ssh
    const endpoint = this.#endpoint
    const command = {
      options: ['-T', ...NO_FORWARDING, ...this.#sshOptions],
      words: ['sh', '-c', SCRIPT, 'sh', ...listDockerOptions(endpoint)],
    }
    this.#ssh = this.#logins.connect(
      () => this.#shared?.connect(endpoint, command) ?? startSsh(createSshArguments(endpoint, command)),
    )
    return this.#ssh.on('error', () => {}).resume()
  }

  async #runNow(word: string, signal: AbortSignal, input: Readable | undefined): Promise<Buffer> {
    if (signal.aborted) throw NO_ANSWER
    const ssh = this.#open()
    const { promise, resolve, reject } = Promise.withResolvers<Buffer>()
    const chunks: Buffer[] = []
    const limit = LIMITS.programs[word === 'api' ? 'apiOnNode' : 'onNode']
    const meter = ANSWER_BUDGET.open(limit, exceeded => ssh.destroy(new AnswerLimitError(exceeded)))
    let tail = ''
    const onData = (chunk: Buffer) => {
      if (!meter.admit(chunk.length)) return
      chunks.push(chunk)
      tail = (tail + chunk.subarray(-8).toString('latin1')).slice(-8)
      const [mark, exitCode] = END_MARK.exec(tail) ?? []
      if (mark === undefined) return
      const output = Buffer.concat(chunks).subarray(0, -mark.length)
      if (exitCode === '0') resolve(output)
      else reject(new SshError(output.subarray(-1024).toString().trim(), Number(exitCode)))
    }
    const onClose = () => reject(new SshError('it ended without running the command of swarmtop', 1))
    const onAbort = () => ssh.destroy(NO_ANSWER)
    ssh.on('data', onData).on('error', reject).on('close', onClose)
    signal.addEventListener('abort', onAbort)
    // The first line break ends the rest of a request that a failed `api` has not read.
    ssh.write(`\n${word}\n`)
    input?.pipe(ssh, { end: false })
    try {
      return await promise
    } finally {
      meter.end()
      input?.unpipe(ssh)
      signal.removeEventListener('abort', onAbort)
      ssh.off('data', onData).off('error', reject).off('close', onClose)
    }
  }
}

const NO_ANSWER = new SshError('timed out', EXIT_SSH_FAILED)
