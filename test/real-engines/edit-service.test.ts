import { test } from 'node:test'
import { compareEdits } from '../helpers/docker-cli/compare-edits.ts'
import { newSwarm } from './lab/process-lab.ts'

test('the form, :update and :edit give a service with over 50 options the same spec as the docker CLI', async t => {
  const lab = await newSwarm({ nodes: 1, managers: 1 })
  await compareEdits(t, lab.socket('node1'), (...words) => lab.docker('node1', ...words))
})
