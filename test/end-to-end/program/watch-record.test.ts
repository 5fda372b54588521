import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import { lockRecording } from '../../../source/recording/recording-lock.ts'
import { folderWith, openRecording } from '../../helpers/builders/recording.ts'
import { onSockets, swarmtop } from '../../helpers/built-program.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { servedWorld } from '../../helpers/servers/served-world.ts'
import { startSocketProxy } from '../../helpers/servers/socket-proxy.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

/** A swarm in which no node can run `db`. Returns the socket of its manager. */
async function serveBrokenSwarm(context: TestContext): Promise<string> {
  const swarm = simulatedSwarm({ managers: 1, workers: 0 })
  swarm.create(serviceSpec('db', { constraints: ['node.hostname == none'] }))
  swarm.pass(60_000)
  return (await servedWorld(context, swarm.simulator)).pathOf('node1')
}

function startWatch(context: TestContext, socket: string, file: string, options = {}) {
  const flags = ['--record', file, '--interval', '0.1', '--for', '0', '--on-trouble', 'echo "alert $SWARMTOP_EVENT"']
  const child = swarmtop(['watch', ...onSockets(socket), ...flags], options).spawn(context)
  let errors = ''
  child.stderr.on('data', chunk => {
    errors += chunk
  })
  const listMessages = () => errors.match(/^swarmtop: .*/gm) ?? []
  const end = async (signal: string) => {
    child.kill(signal)
    return (await once(child, 'close'))[0]
  }
  return { listMessages, end, whenAlerted: () => waitFor('the alert', () => errors.includes('alert begin')) }
}

const listLines = async (file: string) => (await openRecording(file)).lines ?? []
const waitForRuns = (file: string, count: number) =>
  waitFor('the recording', async () => (await listLines(file)).filter(({ kind }) => kind === 'full').length === count)

describe('alerts arrive while watch can not record, and recording resumes:', () => {
  const troubles = {
    'no such folder': async (file: string) => {
      rmSync(dirname(file), { recursive: true })
      return () => mkdirSync(dirname(file))
    },
    'the disk is full': async (_file: string, marker: string) => {
      writeFileSync(marker, '')
      return () => rmSync(marker)
    },
    'in use by another swarmtop': async (file: string) => (await lockRecording(file)).lock.release,
  }
  for (const [cause, begin] of Object.entries(troubles)) {
    test(cause, async context => {
      const [file, marker] = [folderWith(context)('night.jsonl'), folderWith(context)('full')]
      const repair = await begin(file, marker)
      const options = { preload: join(import.meta.dirname, 'troubled-disk.ts'), env: { FULL_DISK: marker } }
      const watch = startWatch(context, await serveBrokenSwarm(context), file, options)
      await watch.whenAlerted()
      await waitFor('the message', () => watch.listMessages().length > 0)
      await repair()
      await waitFor('the second message', () => watch.listMessages().length > 1)
      await waitForRuns(file, 1)
      assert.equal(await watch.end('SIGTERM'), 143)
      const [first, ...others] = watch.listMessages()
      assert.ok(first.includes(cause), first)
      assert.deepEqual(others, [`swarmtop: Recording to ${file} again`])
    })
  }
})

test('a signal closes the file whole, and the same command continues it, also after kill -9', async context => {
  const [socket, file] = [await serveBrokenSwarm(context), folderWith(context)('night.jsonl.gz')]
  const endRun = async (run: number, signal: string) => {
    const watch = startWatch(context, socket, file)
    await waitForRuns(file, run)
    const code = await watch.end(signal)
    assert.deepEqual(watch.listMessages(), [])
    return code
  }
  assert.deepEqual([await endRun(1, 'SIGTERM'), await endRun(2, 'SIGINT')], [143, 130])
  assert.ok(gunzipSync(readFileSync(file)).toString().endsWith('}\n'))
  assert.deepEqual([readdirSync(dirname(file)), statSync(file).mode & 0o777], [['night.jsonl.gz'], 0o600])
  await endRun(3, 'SIGKILL')
  await endRun(4, 'SIGTERM')
  const { out } = await swarmtop(['report', file]).run()
  assert.match(out, /^\| Not recorded \|(?:.*\(\d[^)]*\)){3}/m)
})

test('watch only reads, and a proxy that refuses the lists for the recording causes no message', async context => {
  const refused = /\/(?:swarm|volumes|secrets|configs)$/
  const proxy = await startSocketProxy(context, [await serveBrokenSwarm(context)], ({ path }) => !refused.test(path))
  const file = folderWith(context)('night.jsonl')
  const watch = startWatch(context, join(proxy.directory, 'node1.sock'), file)
  await waitFor('the refusals', () => proxy.asked.filter(({ path }) => refused.test(path)).length >= 4)
  const { length } = await listLines(file)
  await waitFor('later readings', async () => (await listLines(file)).length > length + 5)
  await watch.end('SIGTERM')
  assert.deepEqual(watch.listMessages(), [])
  assert.deepEqual(
    proxy.asked.filter(({ method, path }) => method !== 'GET' || /logs|containers/.test(path)),
    [],
  )
  const links = (await listLines(file)).flatMap(({ link }) => link?.kind ?? [])
  assert.ok(!links.includes('failed'), links.join())
})

test('replay --from prints the status at that time, and a wrong command line exits with 64', async context => {
  const file = join(import.meta.dirname, '../../report/silent-leader.jsonl.gz')
  const run = (...words: string[]) => swarmtop(words, { env: { TZ: 'UTC' } }).run()
  const { code, out } = await run('replay', file, '--from', '14:14')
  assert.deepEqual([code, /at 2027-01-09T14:14:00.000Z/.test(out), /node1 is unreachable/.test(out)], [1, true, true])
  assert.equal((await run('replay', file, '--from', 'noon')).code, 64)
  assert.equal((await run('watch', '--record', folderWith(context)('a.jsonl'), '--record-size', '0')).code, 64)
})
