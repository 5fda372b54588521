import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { appWith } from '../../helpers/dashboard/app.ts'
import { openBothClients } from '../../helpers/docker-cli/compare-image-changes.ts'
import { dockerClis, runDocker } from '../../helpers/docker-cli/docker-clis.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { servedWorld } from '../../helpers/servers/served-world.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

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

for (const cli of dockerClis()) {
  test(`docker ${cli.version} gets the newest build of the same tag from the printed command`, async t => {
    const swarm = simulatedSwarm()
    swarm.create(serviceSpec('web', { image: 'shop/web:latest' }))
    swarm.pass(60_000)
    const digest = `sha256:${'b'.repeat(64)}`
    const app = appWith(readingOf(swarm)).press(':').type('image web :latest').press('enter')
    app.lookUp({ kind: 'found', digest, platforms: [] })
    const [, ...words] = app.state.swarm.operations.question.question.commands[0].split(' ')

    const { pathOf } = await servedWorld(t, swarm.simulator)
    const { code, err } = await runDocker(cli, pathOf('node1'), [...words, '--detach'])
    assert.equal(code, 0, err)
    swarm.pass(60_000)
    const running = swarm.tasks('web').filter(({ Status }) => Status.State === 'running')
    assert.deepEqual(
      new Set(running.map(({ Spec }) => Spec.ContainerSpec.Image)),
      new Set([`shop/web:latest@${digest}`]),
    )
  })
}
