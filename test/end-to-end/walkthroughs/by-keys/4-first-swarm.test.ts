import assert from 'node:assert/strict'
import { removeDigest } from '../../../../source/swarm/rules/images.ts'
import { walkthroughByKeys } from './keyboard.ts'

walkthroughByKeys({ scenario: 'first-swarm' }, async (keyboard, section) => {
  const { press, enter, pass, on, agree, shows, settle, until, fillIn, join } = keyboard
  const { nodes, tasks, running, runs, places, service } = keyboard
  const countImage = (image: string) => running('redis').filter(task => removeDigest(task.image) === image).length
  const update = () => service('redis').service.update

  async function run(command: string, ...wanted: readonly string[]): Promise<void> {
    await enter(`:${command}`)
    await agree(...wanted)
    await settle()
  }

  await section('init and two joins', async () => {
    await shows('There is no swarm yet', 'I create a swarm')
    await press('I')
    await enter('192.168.99.100')
    await agree('Create a swarm on manager1?', '--advertise-addr 192.168.99.100')
    await settle()
    await join('worker', 'worker1')
    await join('worker', 'worker2')
    await shows(/manager1 \*.* Leader/, /worker1 +Ready/, /worker2 +Ready/)
    assert.deepEqual(nodes(), ['manager1 ready active leader', 'worker1 ready active', 'worker2 ready active'])
  })

  await section('deploy a service, inspect it, scale it over all nodes, and delete it', async () => {
    await run('create docker service create --replicas 1 --name helloworld alpine ping docker.com')
    await press('enter')
    await shows('Service helloworld', /helloworld\.1 .*Running/)
    await press('3 i')
    await shows('Name: helloworld', '- docker.com')
    await run('scale helloworld 5', 'docker service scale helloworld=5')
    assert.deepEqual([...new Set(places('helloworld'))], ['manager1', 'worker1', 'worker2'])
    await run('rm helloworld', 'docker service rm helloworld')
    await enter(':inspect helloworld')
    await shows('There is no object "helloworld"')
  })

  await section('a rolling update with a delay', async () => {
    await fillIn('redis:3.0.6', 'redis', '3', '', '', '10s')
    await agree('--replicas 3', '--update-delay 10s')
    await settle()
    await press('e')
    await enter('3.0.7')
    await agree('--image redis:3.0.7 redis')
    for (const done of [1, 2, 3]) {
      await until(() => countImage('redis:3.0.7') === done)
      await pass(8000)
      assert.equal(countImage('redis:3.0.6'), 3 - done, 'the next slot waits for the delay')
    }
    await settle()
    assert.equal(update()?.state, 'completed')
  })

  await section('an update that fails is paused, and goes on when it is told to', async () => {
    await run('label redis swarmtop.sim.exit-after=1s swarmtop.sim.exit-code=1')
    await run('image redis :broken', '--image redis:broken redis')
    await enter(':service redis')
    await shows('paused')
    const [, failed] =
      /^update paused due to failure or early termination of task (\w+)$/.exec(update()?.message ?? '') ?? []
    assert.ok(tasks('redis').some(({ id, state }) => id === failed && state === 'failed'))
    assert.equal(countImage('redis:3.0.7'), 2)

    // Swarm ignores the order until the delay of the failed slot is over.
    await pass(11_000)
    await press('U')
    await agree('docker service update redis')
    await until(() => countImage('redis:3.0.7') < 2)
    await until(() => update()?.state === 'paused')

    await pass(11_000)
    await run('label redis swarmtop.sim.exit-after- swarmtop.sim.exit-code-')
    await run('image redis :3.0.7', '--image redis:3.0.7 redis')
    await until(() => update()?.state === 'completed' && countImage('redis:3.0.7') === 3)
  })

  await section('drain a node', async () => {
    assert.deepEqual(places('redis'), ['manager1', 'worker1', 'worker2'])
    await on('node', 'worker1', 'd')
    await agree('--availability drain worker1')
    await settle()
    await shows(/Drain/, '1 task moved')
    assert.ok(runs('redis', 3) && !places('redis').includes('worker1'))
  })

  await section('an active node gets tasks again, but only new ones', async () => {
    const occasions = { 'drain worker2': 'activate worker2', 'force redis': '', 'scale redis 4': '' }
    for (const [occasion, undo] of Object.entries(occasions)) {
      await run('activate worker1')
      await pass(10_000)
      assert.equal(places('redis').includes('worker1'), false)
      await run(occasion)
      assert.equal(places('redis').includes('worker1'), true, occasion)
      if (undo !== '') await run(undo)
      await run('drain worker1')
    }
    await run('create --name mortal --replicas 3 --label swarmtop.sim.exit-after=30s redis:3.0.7')
    await run('activate worker1')
    assert.equal(places('mortal').includes('worker1'), false)
    await until(() => places('mortal').includes('worker1'))
  })
})
