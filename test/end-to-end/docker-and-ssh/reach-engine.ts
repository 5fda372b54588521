import { execFile } from 'node:child_process'
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { findEndpoints } from '../../../source/engine/endpoints/find-endpoints.ts'
import { openEngine } from '../../../source/engine/open-engine.ts'
import { explainEngineProblem } from '../../../source/swarm/connection/engine-problem.ts'
import { startMockNetwork } from './mock-network.ts'

/** How a person has set up a client. */
export type Setting = {
  readonly host?: string
  readonly context?: string
  /** `~` at the beginning of a value stands for the home directory. */
  readonly env?: Readonly<Record<string, string>>
  /** Below the home directory. Null makes a folder. */
  readonly files?: Readonly<Record<string, string | null>>
  /** A file that the client may not read: it runs as another user. */
  readonly forbidden?: string
}

export type Reached = {
  /** The first request that arrived anywhere, or `''`. */
  readonly request: string
  readonly error: string
  readonly warning: string
}

export type Order = {
  /** The path of a docker CLI; null: swarmtop. */
  readonly docker: string | null
  readonly settings: readonly Setting[]
  /** Of every server. */
  readonly cert: string
  readonly key: string
  /** Files outside of the home directories, by path. */
  readonly files: Readonly<Record<string, string>>
}

/*
 * Started by `reach-engine.test.ts` in a network and with a `/run` of its own. Reads an order from its standard input, and prints
 * what the client reaches with each of the settings.
 */
const NOBODY = 65_534
const { docker, settings, cert, key, files } = JSON.parse(await text(process.stdin)) as Order
for (const [path, content] of Object.entries(files)) writeFileSync(path, content)
installSsh()
const requests: string[] = []
await startMockNetwork({
  places: [80, 443, 1080, 2375, 2376, 3128, '/run/docker.sock', '/run/other.sock'],
  names: { '10.77.0.1': 'engine.test', '10.77.0.2': 'proxy.test', '127.0.0.1': 'localhost', '::1': 'localhost' },
  tls: { cert, key },
  onRequest: line => requests.push(line),
})
const reached: Reached[] = []
for (const [index, setting] of settings.entries()) reached.push(await reach(setting, `/run/home${index}`))
process.stdout.write(JSON.stringify(reached), () => process.exit())

async function reach(setting: Setting, home: string): Promise<Reached> {
  const { files = {}, forbidden } = setting
  mkdirSync(home)
  for (const [name, content] of Object.entries(files)) {
    const path = join(home, name)
    mkdirSync(content === null ? path : dirname(path), { recursive: true })
    if (content !== null) writeFileSync(path, content)
  }
  if (forbidden !== undefined) chmodSync(join(home, forbidden), 0)
  requests.length = 0
  writeFileSync('/run/ssh.log', '', { mode: 0o666 })
  const env = Object.entries(setting.env ?? {}).map(([name, value]) => [name, value.replace(/^~/, home)])
  const run = docker === null ? runSwarmtop : runDocker
  const { error, warning } = await run(setting, { PATH: process.env.PATH, HOME: home, ...Object.fromEntries(env) })
  const [ssh = ''] = readFileSync('/run/ssh.log', 'utf8').split('\n')
  const hide = (text: string) => text.replaceAll(home, '~')
  return { request: readSsh(ssh) || (requests[0] ?? ''), error: hide(error), warning: hide(warning) }
}

/** An `ssh` that notes its arguments and connects to the default socket. */
function installSsh(): void {
  const connect = `require('node:net').connect('/run/docker.sock', function () { process.stdin.pipe(this).pipe(process.stdout) })`
  mkdirSync('/run/bin')
  writeFileSync(
    '/run/bin/ssh',
    `#!/bin/sh\n[ "$1" != -G ] || exit\necho "$*" >> /run/ssh.log\nexec '${process.execPath}' -e "${connect}"\n`,
    {
      mode: 0o755,
    },
  )
  process.env.PATH = `/run/bin:${process.env.PATH}`
}

/** The arguments that say where to connect to. The clients write them in different ways. */
function readSsh(line: string): string {
  const words = line
    .replaceAll(/-o ?\w+=\S+ ?|-[CT]\b ?|-- /g, '')
    .replaceAll("'", '')
    .replace('--host unix', '--host=unix')
  return line === '' ? '' : `ssh ${words.trim()}`
}

type Environment = Readonly<Record<string, string | undefined>>
type Ended = { readonly error: string; readonly warning: string }

async function runDocker({ host, context, forbidden }: Setting, env: Environment): Promise<Ended> {
  const words = [
    ...(forbidden === undefined ? [] : ['setpriv', `--reuid=${NOBODY}`, '--clear-groups']),
    docker ?? '',
    ...(host === undefined ? [] : ['--host', host]),
    ...(context === undefined ? [] : ['--context', context]),
    'version',
  ]
  const [program = '', ...rest] = words
  return new Promise(resolve => {
    execFile(program, rest, { cwd: env.HOME, env: { ...env, GOMAXPROCS: '1' } }, (error, _, stderr) => {
      const warning = stderr.split('\n').find(line => line.startsWith('WARNING:')) ?? ''
      resolve({ error: error === null ? '' : stderr, warning })
    })
  })
}

async function runSwarmtop({ host, context, forbidden }: Setting, env: Environment): Promise<Ended> {
  if (forbidden !== undefined) process.seteuid?.(NOBODY)
  try {
    process.chdir(env.HOME ?? '')
    const hosts = host === undefined ? [] : [host]
    const found = await findEndpoints({ hosts, context: context ?? null, env, home: env.HOME ?? '' })
    if (!found.ok) return { error: explainEngineProblem(found.problem), warning: '' }
    const { endpoints, warning } = found.value
    const [endpoint] = endpoints
    if (endpoint === undefined) throw new Error('There is no endpoint')
    const engine = openEngine(endpoint)
    const answer = await engine.ping(new AbortController().signal)
    engine.close()
    return { error: answer.ok ? '' : explainEngineProblem(answer.problem), warning }
  } finally {
    if (forbidden !== undefined) process.seteuid?.(0)
  }
}
