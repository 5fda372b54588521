import assert from 'node:assert/strict'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { setTimeout } from 'node:timers/promises'
import { openRecording } from '../helpers/builders/recording.ts'
import { onSockets, swarmtop } from '../helpers/built-program.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { newSwarm } from './lab/process-lab.ts'

const CREATE = ['service', 'create', '--quiet', '--no-resolve-image', '--name']

/** Returns the report so far. */
async function startRecording(t: TestContext, socket: string, ...flags: string[]) {
  const file = join(temporaryFolder(t), 'night.jsonl')
  const watch = swarmtop(['watch', ...onSockets(socket), '--interval', '1', '--record', file, ...flags]).spawn(t)
  let printed = ''
  watch.stdout.on('data', text => (printed += text))
  await waitFor('the recording', async () => (await openRecording(file)).lines?.some(({ reading }) => reading))
  return { report: async () => (await swarmtop(['report', file]).run()).out, printed: () => printed }
}

test('a slow start after a scale to 0 is not blamed on an older crash', async t => {
  const lab = await newSwarm({ nodes: 1, managers: 1 })
  const docker = (...words: string[]) => lab.docker('node1', ...words)
  await docker(...CREATE, 'db', '--health-cmd', 'true', '--health-interval', '45s', 'swarmtop-lab:1')
  await docker('kill', (await docker('ps', '--quiet')).trim())
  const listStates = () => docker('service', 'ps', '--format', '{{.CurrentState}}', 'db')
  await waitFor('the restart', async () => /^Running.*\nFailed/.test(await listStates()))
  await docker('service', 'scale', 'db=0')
  await waitFor('the deletion of the good task', async () => (await listStates()).startsWith('Failed'))
  const { report, printed } = await startRecording(t, lab.socket('node1'), '--for', '5s')
  await docker('service', 'scale', 'db=1')
  t.diagnostic(await report())
  assert.match(await report(), /`db: 0 of 1 running; db.1 is still Starting on node1`/)
  assert.doesNotMatch(await report(), /137/)
  assert.doesNotMatch(printed(), /begin/)
})

const OFF_S = 60

for (const [nodes, managers] of [
  [1, 1],
  [4, 3],
]) {
  test(`after a power cut of ${nodes} of ${nodes} machines, the bounds in the report hold the outage`, async t => {
    const lab = await newSwarm({ nodes, managers })
    const names = Array.from({ length: nodes }, (_, index) => `node${index + 1}`)
    await lab.docker('node1', ...CREATE, 'db', '--constraint', `node.hostname==${names.at(-1)}`, 'swarmtop-lab:1')
    const { report } = await startRecording(t, lab.socket('node1'))
    const offAt = Date.now()
    await Promise.all(names.map(name => lab.poweroff(name)))
    // The length of the outage is what the test measures.
    await setTimeout(OFF_S * 1000)
    await Promise.all(names.map(name => lab.start(name)))
    await waitFor('the recovery in the report', async () => (await report()).includes('running again after'))
    const [id] = (await lab.docker(names.at(-1), 'ps', '--quiet')).split('\n')
    const startedAt = Date.parse(
      (await lab.docker(names.at(-1), 'inspect', '--format', '{{.State.StartedAt}}', id)).trim(),
    )
    const text = await report()
    t.diagnostic(`down for ${startedAt - offAt} ms\n${text}`)
    const [least, most] = /running again after at least (.*), up to (.*)/.exec(text).slice(1).map(parseSeconds)
    const downS = (startedAt - offAt) / 1000
    assert.ok(least <= downS && downS <= most + 1, `${downS} s\n${text}`)
    assert.match(text, /Verdict:.* while 1 service lost tasks/)
    assert.match(text, /once, between \S+ and \S+\n/)
  })
}

function parseSeconds(text: string): number {
  const [, minutes = 0, seconds = 0] = /^(?:(\d+) min ?)?(?:([\d.]+) s)?$/.exec(text)
  return 60 * Number(minutes) + Number(seconds)
}
