import assert from 'node:assert/strict'
import { removeDigest } from '../../../../source/swarm/rules/images.ts'
import { idsOf, walkthroughByKeys } from './keyboard.ts'

walkthroughByKeys({ scenario: 'lifecycle' }, async (keyboard, section) => {
  const { press, enter, pass, on, agree, shows, settle, until, fillIn } = keyboard
  const { tasks, running, runs, places, cluster, service } = keyboard
  const updated = () => running('ping').filter(({ image }) => removeDigest(image) === 'alpine:3.7')
  const rowCounts = () => service('ping').slots.map(slot => slot.tasks.length)
  const isReplacing = () =>
    service('ping').slots.some(
      ({ tasks: [next, old] }) => next?.state === 'ready' && old?.desired === 'shutdown' && old.state === 'running',
    )

  async function scale(replicas: number): Promise<void> {
    await on('service', 'ping', 's')
    await enter(String(replicas))
    await agree(`docker service scale ping=${replicas}`)
  }

  async function remove(name: string): Promise<void> {
    await on('service', name, 'ctrl+d')
    await agree(`docker service rm ${name}`)
    await settle()
    await press('3')
    await shows('No services yet: n creates one')
  }

  await section('3.1 create, list, inspect, logs, remove', async () => {
    await fillIn('alpine', '', '', '', 'ping docker.com')
    await agree('Create a service from alpine?', 'alpine ping docker.com')
    await settle()
    const name = cluster().services[0]?.service.name ?? ''
    assert.match(name, /^[a-z]+_[a-z]+$/)
    await shows(new RegExp(`${name} .*alpine:latest`), '1 of 1 running')
    await remove(name)

    await fillIn('alpine', 'ping', '', '', 'ping docker.com')
    await agree('Create the service ping?')
    await settle()
    await press('l')
    await shows(/ping\.1.*\| 64 bytes from/)
    await press('esc i')
    await shows('Image: alpine:latest', '- docker.com')
    await press('G')
    await shows('Parallelism: 1', 'FailureAction: pause', 'Order: stop-first', 'Mode: vip')
    await press('esc')
  })

  await section('3.2 scale up and down', async () => {
    await scale(2)
    await settle()
    await scale(100)
    await shows(/\b\d\d?\/100/)
    await settle()
    const before = idsOf(running('ping'))
    assert.equal(before.length, 100)
    await scale(4)
    assert.ok(tasks('ping').some(({ desired }) => desired === 'remove'))
    assert.ok(service('ping').dockerCounts.running > service('ping').dockerCounts.desired)
    await settle()
    await until(() => tasks('ping').length === 4)
    assert.deepEqual(places('ping'), ['dev01', 'dev01', 'dev02', 'dev02'])
    assert.ok(idsOf(tasks('ping')).every(id => before.includes(id)))
    await remove('ping')
  })

  await section('3.3 a rolling update with a delay', async () => {
    await fillIn('alpine', 'ping', '4', '', 'ping docker.com', '10s')
    await agree('--update-delay 10s')
    await settle()
    await press('e')
    await enter('3.7')
    await agree('--image alpine:3.7 ping')
    for (const done of [1, 2, 3, 4]) {
      await until(isReplacing)
      await until(() => updated().length === done)
      await pass(8000)
      assert.equal(tasks('ping').length, 4 + done, 'the next slot waits for the delay')
    }
    await settle()
    await shows('4 tasks replaced', 'alpine:3.7')
    assert.equal(tasks('ping').filter(({ state }) => state === 'shutdown').length, 4)
  })

  await section('3.4 roll back', async () => {
    await press('u')
    await agree('docker service rollback ping')
    await settle()
    assert.equal(service('ping').service.update?.state, 'rollback_completed')
    for (const slot of service('ping').slots) {
      assert.deepEqual(
        slot.tasks.map(({ image }) => removeDigest(image)),
        ['alpine:latest', 'alpine:3.7', 'alpine:latest'],
      )
    }
  })

  await section('3.5 a lower history limit applies with the next update', async () => {
    await on('service', 'ping', 'f')
    await agree()
    await settle()
    await press('6 H')
    await shows('now 5')
    await enter('3')
    await agree('docker swarm update --task-history-limit 3')
    await shows('3 tasks kept per slot')
    assert.deepEqual(rowCounts(), [4, 4, 4, 4])
    await on('service', 'ping', 'f')
    await agree()
    await settle()
    assert.deepEqual(rowCounts(), [3, 3, 3, 3])
  })

  await section('3.6 drain and return', async () => {
    assert.deepEqual(places('ping'), ['dev01', 'dev01', 'dev02', 'dev02'])
    await on('node', 'dev02', 'd')
    await agree('--availability drain dev02')
    await until(isReplacing)
    await settle()
    await shows('2 tasks moved')
    await press('a')
    await agree('--availability active dev02')
    await pass(30_000)
    assert.ok(runs('ping', 4) && places('ping').every(node => node === 'dev01'))
  })
})
