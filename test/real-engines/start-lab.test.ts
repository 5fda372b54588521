import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { type Lab, startLab } from './lab/lab.ts'

/** What the lab itself promises. That its engines do what it is told, all other tests here show. */

test('a machine that is not there is named, and down leaves nothing behind', async () => {
  const small = await startLab({ engines: 2 })
  assert.throws(() => small.socket('node9'), /no machine node9; there are node1, node2/)
  const name = labNameOf(small)
  assert.notDeepEqual(tracesOf(name), NOTHING)
  await small.down()
  assert.deepEqual(tracesOf(name), NOTHING)
})

test('a lab goes with its process, when that is told to end', async () => {
  const { name, owner } = await labOfAnotherProcess()
  owner.kill('SIGTERM')
  assert.deepEqual(await once(owner, 'exit'), [null, 'SIGTERM'])
  assert.deepEqual(tracesOf(name), NOTHING)
})

test('what a killed process has left is removed by the next lab', async () => {
  const { name, owner } = await labOfAnotherProcess()
  owner.kill('SIGKILL')
  await once(owner, 'exit')
  assert.notDeepEqual(tracesOf(name), NOTHING)
  const next = await startLab({ engines: 1 })
  assert.deepEqual(tracesOf(name), NOTHING)
  assert.equal(next.isRunning('node1'), true)
  await next.down()
})

const NOTHING = { namespaces: [], mounts: [], groups: [], processes: [], directory: false }

/** Everything on this machine that bears the name of a lab. */
function tracesOf(name: string) {
  const isNamed = (text: string): boolean => text.includes(name)
  const hierarchies = readdirSync('/sys/fs/cgroup').map(hierarchy => `/sys/fs/cgroup/${hierarchy}/${name}`)
  return {
    namespaces: execFileSync('ip', ['netns', 'list'], { encoding: 'utf8' }).split('\n').filter(isNamed),
    mounts: readFileSync('/proc/mounts', 'utf8').split('\n').filter(isNamed),
    groups: [`/sys/fs/cgroup/${name}`, ...hierarchies].filter(path => existsSync(path)),
    processes: readdirSync('/proc').filter(pid => /^\d+$/.test(pid) && isNamed(readOrEmpty(`/proc/${pid}/cmdline`))),
    directory: existsSync(join(tmpdir(), name)),
  }
}

function labNameOf({ machines }: Lab): string {
  return machines[0]?.namespace.replace(/-node1$/, '') ?? ''
}

/** Starts a lab in a process of its own, which prints the lab's name and then waits. */
async function labOfAnotherProcess() {
  const script = `
    import { startLab } from ${JSON.stringify(new URL('./lab/lab.ts', import.meta.url).href)}
    const { machines } = await startLab({ engines: 1 })
    console.log(machines[0].namespace)
    setInterval(() => {}, 1000)`
  const args = ['--input-type=module', '--eval', script]
  const owner = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  const [line] = await once(owner.stdout, 'data')
  return {
    name: String(line)
      .trim()
      .replace(/-node1$/, ''),
    owner,
  }
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return ''
  }
}
