import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { openBothClients } from '../../helpers/docker-cli/compare-image-changes.ts'
import { dockerClis } from '../../helpers/docker-cli/docker-clis.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { servedWorld } from '../../helpers/servers/served-world.ts'
import { simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const skip = dockerClis().length === 0 && process.env.SWARMTOP_LAB !== 'required' && 'there is no docker CLI here'
const PASSWORD = 'correct-horse-battery'
const API = 'registry.example.com/team/api'

test('a private image gets the same spec as from the docker CLI, and its password stays unseen', { skip }, async t => {
  const swarm = simulatedSwarm({ epochMs: Date.now(), images: { [API]: { isPrivate: true } } })
  const { pathOf } = await servedWorld(t, swarm.simulator, 10)
  const config = temporaryFolder(t)
  const { createPair, compareChange, quitWithout } = await openBothClients(t, { socket: pathOf('node1'), config })
  const hasTask = (service, state) =>
    waitFor(`a ${state} task`, () => swarm.tasks(service), {
      until: tasks => tasks.some(task => task.Spec.ContainerSpec.Image.startsWith(API) && task.Status.State === state),
    })
  for (const name of ['a', 'b']) await createPair(name, 'redis:8')

  const refused = await compareChange('a', { to: `${API}:1`, question: /refuses the image/ })
  assert.equal(refused.TaskTemplate.ContainerSpec.Image, `${API}:1`)
  await hasTask('a-ours', 'rejected')

  const auths = { 'registry.example.com': { auth: btoa(`ops:${PASSWORD}`) } }
  writeFileSync(join(config, 'config.json'), JSON.stringify({ auths }))
  const pinned = await compareChange('b', { to: `${API}:2`, sendsLogin: true, question: /\[x\] --with-registry-auth/ })
  assert.match(pinned.TaskTemplate.ContainerSpec.Image, /:2@sha256:/)
  await hasTask('b-ours', 'running')

  assert.ok((await quitWithout(PASSWORD)).includes(`update --with-registry-auth --image ${API}:2 b-ours`))
})
