import assert from 'node:assert/strict'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { before, test } from 'node:test'
import { onSockets, swarmtop } from '../helpers/built-program.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import type { Lab } from './lab/lab.ts'
import { newSwarm } from './lab/process-lab.ts'

let lab: Lab
before(async () => {
  lab = await newSwarm({ nodes: 3, managers: 3, hasIngress: true })
})

const docker = (...words: string[]) => lab.docker('node2', ...words)
const readUpdateState = (name: string) => docker('service', 'inspect', '-f', '{{.UpdateStatus.State}}', name)
const listRunning = (name: string, format: string) =>
  docker('service', 'ps', '-f', 'desired-state=running', '--format', format, name)

/** Deploys with the docker CLI, which returns at once. */
function deploy(t, stack: string, services: object) {
  const file = join(temporaryFolder(t), 'stack.yml')
  writeFileSync(file, JSON.stringify({ version: '3.9', services }))
  return docker('stack', 'deploy', '--resolve-image', 'never', '-c', file, stack)
}

/** Deploys, and runs `wait` without a pause. */
async function deployAndWait(t, stack: string, services: object) {
  await deploy(t, stack, services)
  const result = await swarmtop(['wait', stack, '--timeout', '3m', ...onSockets(lab.socket('node2'))]).run()
  t.diagnostic(`exit code ${result.code}\n${result.out}${result.error}`)
  return result
}

const api = (tag: string, deploy = {}, more = {}) => ({
  api: { image: `swarmtop-lab:${tag}`, deploy: { replicas: 2, ...deploy }, ...more },
})
const ROLLS_BACK = { update_config: { failure_action: 'rollback' } }

test('a good update, an unchanged stack and a rollback', async t => {
  assert.equal((await deployAndWait(t, 'shop', api('1', ROLLS_BACK))).code, 0)

  const good = await deployAndWait(t, 'shop', api('2', ROLLS_BACK))
  assert.equal(good.code, 0)
  assert.match(good.out, /^shop_api: [01] of 2 tasks replaced\n.*ready: shop/s)
  assert.equal(await readUpdateState('shop_api'), 'completed')
  assert.equal(await listRunning('shop_api', '{{.Image}}'), 'swarmtop-lab:2\nswarmtop-lab:2')

  const unchanged = await deployAndWait(t, 'shop', api('2', ROLLS_BACK))
  assert.deepEqual(unchanged, { code: 0, out: 'shop_api: runs\nready: shop (1 service)\n', error: '' })

  const bad = await deployAndWait(t, 'shop', api('crash', ROLLS_BACK))
  assert.equal(bad.code, 1)
  assert.match(
    bad.out,
    /failed: shop_api: Swarm .*roll.*non-zero exit \(1\).*\$ docker service logs --tail 50 shop_api/s,
  )
  await waitFor('the rollback', async () => (await readUpdateState('shop_api')) === 'rollback_completed')
  const later = await swarmtop(['wait', 'shop', ...onSockets(lab.socket('node2'))]).run()
  assert.equal(later.code, 1)
  assert.match(later.out, /Swarm rolled it back \d+ s ago/)

  assert.equal((await deployAndWait(t, 'shop', api('2', ROLLS_BACK))).code, 0)
})

test('a new port together with more replicas', async t => {
  assert.equal((await deployAndWait(t, 'ports', api('1', { replicas: 1 }))).code, 0)
  const old = await listRunning('ports_api', '{{.ID}}')
  assert.equal((await deployAndWait(t, 'ports', api('1', {}, { ports: ['8099:80'] }))).code, 0)
  assert.ok(!(await listRunning('ports_api', '{{.ID}}')).includes(old))
})

test('a first task that stumbles pauses the update, and the deploy works all the same', async t => {
  const onOneNode = { replicas: 1, placement: { constraints: ['node.hostname == node2'] } }
  assert.equal((await deployAndWait(t, 'slow', api('1', onOneNode))).code, 0)
  const script = "[ -e /data/tried ] || { touch /data/tried; sleep 1; exit 1; }; trap 'exit 0' TERM; sleep 3600 & wait"
  const stumbles = { command: ['sh', '-c', script], volumes: [`${temporaryFolder(t)}:/data`] }
  const { code, out } = await deployAndWait(t, 'slow', api('2', onOneNode, stumbles))
  assert.equal(code, 0)
  assert.match(out, /non-zero exit \(1\).*slow_api: runs, but its update stays paused\nready/s)
  assert.equal(await readUpdateState('slow_api'), 'paused')
})

test('a finished and a failed migration', async t => {
  const migrate = (script: string) => ({
    migrate: {
      image: 'swarmtop-lab:1',
      command: ['sh', '-c', script],
      deploy: { restart_policy: { condition: 'none' } },
    },
  })
  for (const script of ['sleep 13', 'sleep 1']) {
    assert.equal((await deployAndWait(t, 'db', migrate(script))).code, 0)
    assert.match(await docker('service', 'ps', '--format', '{{.CurrentState}}', 'db_migrate'), /^Complete/)
  }
  const { code, out } = await deployAndWait(t, 'db', migrate('sleep 12; exit 3'))
  assert.equal(code, 1)
  assert.match(out, /failed: db_migrate: .*not restarted.*exit \(3\).*docker service logs/s)
})

test('a finished and a failed job', async () => {
  for (const [tag, code] of [
    ['done', 0],
    ['crash', 1],
  ]) {
    const options = ['--mode', 'replicated-job', '--restart-condition', 'none', '--no-resolve-image', '-d']
    const id = await docker('service', 'create', ...options, `swarmtop-lab:${tag}`)
    assert.equal((await swarmtop(['wait', id, ...onSockets(lab.socket('node2'))]).run()).code, code)
  }
})

test('the connected manager dies during an update, and another one takes over', async t => {
  const slowly = { update_config: { delay: '5s' }, placement: { constraints: ['node.hostname != node1'] } }
  assert.equal((await deployAndWait(t, 'web', api('1', slowly))).code, 0)
  await deploy(t, 'web', api('2', slowly))
  const child = swarmtop(['wait', 'web', ...onSockets(lab.socket('node1'), lab.socket('node3'))]).spawn(t)
  let text = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', chunk => (text += chunk))
  const closed = once(child, 'close')
  await waitFor('the first line', () => text.includes('replaced'))
  await lab.kill('node1')
  const [code] = await closed
  t.diagnostic(text)
  assert.equal(code, 0)
  assert.match(text, /ready: web/)
  assert.equal(await listRunning('web_api', '{{.Image}}'), 'swarmtop-lab:2\nswarmtop-lab:2')
})
