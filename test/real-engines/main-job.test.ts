import { test } from 'node:test'
import { doMainJob } from '../helpers/terminal/main-job.ts'
import { newSwarm } from './lab/process-lab.ts'
import { createService } from './lab/whole-swarm.ts'

test('on real engines, the dashboard shows nodes, quorum and slots, and force-updates, drains and promotes', async t => {
  const lab = await newSwarm()
  await createService(lab)
  await doMainJob(t, lab.socket('node1'))
})
