import assert from 'node:assert/strict'
import { join as joinPath } from 'node:path'
import { idsOf, walkthroughByKeys } from './keyboard.ts'

walkthroughByKeys(
  { scenario: joinPath(import.meta.dirname, '..', 'five-machines.yaml') },
  async (keyboard, section) => {
    const { press, enter, pass, on, agree, shows, settle, until, join, clipboard } = keyboard
    const { nodes, tasks, running, runs, places, cluster, load, screen } = keyboard
    const node = (name: string) => nodes().find(row => row.startsWith(`${name} `))

    async function change(name: string, key: string, command: string): Promise<void> {
      await on('node', name, key)
      await agree(command)
      await settle()
    }

    await section('2.0 init, the join commands, three managers and two workers', async () => {
      await press('I')
      await enter('eth0')
      await agree('Create a swarm on node1?', '--advertise-addr eth0')
      await settle()
      const commands = []
      for (const role of ['manager', 'worker']) {
        await enter(`:join ${role}`)
        await press('ctrl+y esc')
        assert.match(clipboard(), /^docker swarm join --token SWMTKN-1-\w{50}-\w{25} [\d.]+:2377$/)
        commands.push(clipboard())
      }
      assert.notEqual(commands[0], commands[1])
      for (const name of ['node2', 'node3']) await join('manager', name)
      for (const name of ['node4', 'node5']) await join('worker', name)
      await shows(/node1.* Leader/, /node2.* Reachable/, /node3.* Reachable/, /node4 +Ready/, /node5 +Ready/)
      await enter(':create --name web --replicas 5 -p 80:80 nginx:1.27')
      await agree()
      await settle()
    })

    await section('2.1 drain two nodes', async () => {
      await change('node5', 'd', '--availability drain node5')
      await change('node3', 'd', '--availability drain node3')
      await press('2')
      await shows(/node3.* Drain .*Reachable/, /node5.* Drain/)
    })

    await section('2.2 the leader leaves', async () => {
      await on('node', 'node1', 'E')
      await agree('node1 still counts as a manager', 'swarm leave --force')
      await press('2')
      await shows(/node1.* Down .*Unreachable/, /node[23].* Leader/)
      assert.equal(node('node1'), 'node1 down active unreachable')
      await change('node5', 'a', '--availability active node5')
      await change('node5', 'p', 'docker node promote node5')
      assert.equal(node('node5'), 'node5 ready active reachable')
      assert.match(node('node3') ?? '', /^node3 ready drain (leader|reachable)$/)
      await change('node1', 'm', 'docker node demote node1')
      await change('node1', 'ctrl+d', 'docker node rm node1')
      assert.deepEqual([node('node1'), cluster().quorum.members.length], [undefined, 3])
    })

    await section('2.3 every manager is gone', async () => {
      await enter(
        ':create --name mortal -p 81:80 --constraint node.hostname==node4 -l swarmtop.sim.exit-after=60s nginx',
      )
      await agree()
      await settle()
      const [mortal] = running('mortal')
      await on('node', 'node2', 'K')
      await on('node', 'node3', 'K')
      await agree('Loses the quorum')
      await shows('No quorum')
      await press('esc')
      await on('node', 'node5', 'K')
      const before = load('mortal')
      await until(() => load('mortal').failures > before.failures)

      const [web, dead] = [load('web'), load('mortal')]
      await pass(30_000)
      assert.ok(load('web').requests - web.requests > load('web').failures - web.failures, 'node4 still serves web')
      assert.equal(load('mortal').failures - dead.failures, load('mortal').requests - dead.requests, 'no replacement')

      for (const name of ['node2', 'node3', 'node5']) {
        if (screen().includes('No quorum')) await press('esc')
        await on('node', name, 'S')
      }
      await until(() => tasks('mortal').some(({ id, state }) => id === mortal?.id && state === 'complete'))
      await until(() => runs('mortal', 1) && cluster().quorum.reachable === 3)
      await enter(':rm mortal')
      await agree('docker service rm mortal')
      await settle()
      await until(() => runs('web', 5))
    })

    await section('2.4 only one manager is left, which was not the leader', async () => {
      const { members, leader } = cluster().quorum
      const survivor = members.find(({ name }) => name !== leader?.name && name !== 'node3')?.name ?? assert.fail()
      const [first = '', second = ''] = members.map(({ name }) => name).filter(name => name !== survivor)
      const onWorker = () => idsOf(running('web').filter(task => task.node === 'node4'))
      const [nodeCount, kept] = [nodes().length, onWorker()]
      await on('node', first, 'K')
      await on('node', second, 'K')
      await agree('Loses the quorum')
      await shows('No quorum', `force a new cluster on ${survivor}`)
      await press('down down enter')
      await agree(`Force a new cluster on ${survivor}?`, 'docker swarm init --force-new-cluster')
      await shows(`[x] ${survivor} is the leader`)
      await press('esc')
      assert.deepEqual([cluster().quorum.members.map(({ name }) => name), nodes().length], [[survivor], nodeCount])
      await until(() => runs('web', 5) && !places('web').includes(first) && !places('web').includes(second))
      assert.ok(kept.length > 0 && kept.every(id => onWorker().includes(id)), 'the tasks of the worker stay')
      await change('node4', 'p', 'docker node promote node4')
      await join('manager', 'node1')
      await until(() => cluster().quorum.reachable === 3)
    })

    await section('2.5 a node that joins gets tasks only with a force update', async () => {
      await pass(30_000)
      assert.equal(places('web').includes('node1'), false)
      await on('service', 'web', 'f')
      await agree('docker service update --force web')
      await settle()
      assert.equal(places('web').includes('node1'), true)
    })
  },
)
