import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { removeDigest } from '../../../../source/swarm/rules/images.ts'
import { dockerClis } from '../../../helpers/docker-cli/docker-clis.ts'
import { atEnd } from '../../../helpers/process/at-end.ts'
import { walkthroughByKeys } from './keyboard.ts'

const formatStack = ({ image = 'api:latest', replicas = 10, order = 'stop-first' }) => `
version: "3.7"
services:
  api:
    image: ${image}
    container_name: api
    ports: ["80:80", "443:443"]
    healthcheck: { test: [CMD, curl, -f, localhost], interval: 1m30s, timeout: 10s, retries: 3, start_period: 40s }
    deploy: { mode: replicated, replicas: ${replicas}, update_config: { order: ${order} } }
`

const skip = dockerClis().length === 0 && process.env.SWARMTOP_LAB !== 'required' && 'there is no docker CLI here'

walkthroughByKeys({ scenario: 'one-machine', skip }, async (keyboard, section, t) => {
  const { press, enter, pass, on, agree, shows, settle, until, fillIn } = keyboard
  const { tasks, running, runs, cluster, service, load } = keyboard
  const folder = await mkdtemp(join(tmpdir(), 'stack-'))
  atEnd(t, () => rm(folder, { recursive: true }))
  const countImage = (image: string) => running('swarm_api').filter(task => removeDigest(task.image) === image).length
  const countState = (name: string, state: string) => tasks(name).filter(task => task.state === state).length

  async function deploy(stack: Parameters<typeof formatStack>[0]): Promise<void> {
    await writeFile(join(folder, 'docker-compose.yml'), formatStack(stack))
    await enter(`:deploy swarm -c ${folder}/docker-compose.yml --with-registry-auth`)
    await agree('Deploy the stack swarm?', 'swarm_api')
  }

  /** Counts the requests that fail until the operation has ended. */
  async function countFailures(start: () => Promise<void>): Promise<number> {
    const before = load('swarm_api').failures
    await start()
    await settle()
    return load('swarm_api').failures - before
  }

  await section('init, create with a port, and scale to three', async () => {
    await enter(':init')
    await press('enter')
    await agree('Create a swarm on server-01?')
    await settle()
    await fillIn('api:latest', 'api', '', '80:80')
    await agree('--name api --publish 80:80')
    await settle()
    await shows(/api .*80->80/)
    await press('s')
    await enter('3')
    await agree('docker service scale api=3')
    await until(() => countState('api', 'preparing') === 2 && runs('api', 1))
    await press('enter')
    await shows(/api\.1 .*server-01 .*Running/, /api\.2 .*server-01 .*Preparing/)
    await settle()
    assert.ok(runs('api', 3))
  })

  await section('deploy a stack of ten replicas with a health check', async () => {
    await press('ctrl+d')
    await agree('docker service rm api')
    await settle()
    await deploy({})
    await until(() => cluster().services.length === 1 && countState('swarm_api', 'starting') === 10)
    await settle()
    assert.deepEqual(
      service('swarm_api').service.ports.map(({ published }) => published),
      [80, 443],
    )
    assert.ok(runs('swarm_api', 10))
    await press('5')
    await shows(/› .*swarm /)
    await press('enter')
    await shows(/swarm_api .*api:latest/)
  })

  await section('a new image replaces one container after another, and no request fails', async () => {
    const { requests } = load('swarm_api')
    const failures = await countFailures(async () => {
      await deploy({ image: 'api:2' })
      await until(() => countImage('api:2') >= 4 && countState('swarm_api', 'starting') === 1)
      assert.equal(countImage('api:latest') + countImage('api:2'), 9)
      assert.ok(countImage('api:latest') > 0)
    })
    assert.deepEqual([countImage('api:2'), failures], [10, 0])
    assert.ok(load('swarm_api').requests > requests + 100_000)
  })

  await section('with one replica, a stop-first update fails requests, and a start-first update none', async () => {
    await on('service', 'swarm_api', 's')
    await enter('1')
    await agree('docker service scale swarm_api=1')
    await settle()
    assert.ok((await countFailures(() => deploy({ image: 'api:3', replicas: 1 }))) > 1000)
    assert.equal(await countFailures(() => deploy({ image: 'api:4', replicas: 1, order: 'start-first' })), 0)
    assert.equal(countImage('api:4'), 1)
  })

  await section('remove the stack', async () => {
    await press('5 ctrl+d')
    await agree('docker stack rm swarm')
    await settle()
    await pass(1000)
    await shows('No stacks yet')
    assert.deepEqual(cluster().services, [])
  })
})
