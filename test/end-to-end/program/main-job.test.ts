import { join } from 'node:path'
import { test } from 'node:test'
import { STILL_SWARM, simulate } from '../../helpers/built-program.ts'
import { doMainJob } from '../../helpers/terminal/main-job.ts'

test('on the simulator, the dashboard shows nodes, quorum and slots, and force-updates, drains and promotes', async t => {
  const { directory } = await simulate(t, STILL_SWARM, '--speed', '2')
  await doMainJob(t, join(directory, 'node1.sock'))
})
