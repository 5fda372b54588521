import assert from 'node:assert/strict'
import { once } from 'node:events'
import { join } from 'node:path'
import { test } from 'node:test'
import { loadTimeline } from '../../source/dashboard/features/history/replay/load-timeline.ts'
import { openRecording } from '../helpers/builders/recording.ts'
import { swarmtop } from '../helpers/built-program.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { newSwarm } from './lab/process-lab.ts'
import { startSshServers } from './lab/ssh-servers.ts'

test('watch records a night over ssh: a crash loop, a node that is off, and its own kill -9', async t => {
  const lab = await newSwarm({ nodes: 3 })
  const directory = temporaryFolder(t)
  const ssh = await startSshServers(lab.machines.slice(0, 1), directory)
  atEnd(t, ssh.stopAll)
  const file = join(directory, 'night.jsonl')
  const startWatch = () =>
    swarmtop(['watch', '--host', 'ssh://root@node1', '--record', file], { env: { PATH: ssh.path } }).spawn(t)
  const create = (name: string, node: string, image: string) =>
    lab.docker(
      'node1',
      'service',
      'create',
      '-d',
      '--no-resolve-image',
      '--name',
      name,
      '--constraint',
      `node.hostname==${node}`,
      image,
    )
  /** The IDs of all crashes that Swarm has listed so far. It keeps only five tasks. */
  const crashes = new Set<string>()
  const waitForCrashes = (count: number) =>
    waitFor(`${count} crashes`, async () => {
      const tasks = await lab.docker(
        'node1',
        'service',
        'ps',
        '--no-trunc',
        '--format',
        '{{.ID}} {{.CurrentState}}',
        'jobs',
      )
      for (const [, id] of tasks.matchAll(/^(\w+) Failed/gm)) crashes.add(id)
      return crashes.size >= count
    })

  await create('db', 'node3', 'swarmtop-lab:1')
  const first = startWatch()
  await waitFor('the recording', async () => (await openRecording(file)).ok)
  await create('jobs', 'node1', 'swarmtop-lab:crash')
  await waitForCrashes(2)
  await lab.poweroff('node3')
  await waitForCrashes(8)
  await lab.start('node3')
  await waitForCrashes(11)
  first.kill('SIGKILL')
  await once(first, 'exit')
  await waitForCrashes(13)
  startWatch()
  await waitForCrashes(16)

  const listRecordedCrashes = async () => {
    const { timeline } = await loadTimeline(file)
    const { reading, taskHistory } = timeline.seek({ kind: 'last' })
    const deleted = [...taskHistory.services.values()].flatMap(({ slots }) => [...slots.values()].flat())
    const listed = reading.api.tasks.filter(({ Status }) => Status.State === 'failed')
    return new Set([...deleted.map(({ task }) => task.id), ...listed.map(({ ID }) => ID)])
  }
  await waitFor('each crash in the last moment', async () => crashes.isSubsetOf(await listRecordedCrashes()))
  const { out, error } = await swarmtop(['report', file]).run()
  assert.equal(error, '')
  assert.ok(Number(/### `jobs`: (\d+) failures/.exec(out)[1]) >= crashes.size, out)
  assert.match(out, /Verdict:.*`node3` went down.*not recorded for \d+ s/)
  assert.match(out, /critical, .*`db: 0 of 1 running/)
})
