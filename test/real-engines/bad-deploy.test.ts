import assert from 'node:assert/strict'
import { test } from 'node:test'
import { swarmtop } from '../helpers/built-program.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { answer, controlByKeys, ROOM_FOR_DETAILS } from '../helpers/terminal/dashboard-keys.ts'
import { newSwarm } from './lab/process-lab.ts'

test('after a wrong tag, a database gets its rows back: by the first fix, and after a plain rollback has left them', async t => {
  const lab = await newSwarm({ nodes: 3, managers: 1 })
  const docker = (...words: string[]) => lab.docker('node1', ...words)
  const service = (verb: string, ...words: string[]) => docker('service', verb, '-d', '--no-resolve-image', ...words)
  const listTasks = () => docker('service', 'ps', '--format', '{{.Node}} {{.Image}} {{.CurrentState}}', 'db')
  const waitForTasks = (what: string, until: (tasks: string) => boolean) => waitFor(what, listTasks, { until })
  async function runInDatabase(node: string, script: string): Promise<string> {
    await waitForTasks(`db on ${node}`, tasks => tasks.includes(`${node} swarmtop-lab:1 Running`))
    return lab.docker(node, 'exec', await lab.docker(node, 'ps', '-q', '--filter', 'name=db'), 'sh', '-c', script)
  }
  const readRows = (node: string) => runInDatabase(node, 'cat /data/rows 2> /dev/null || true')

  await docker('node', 'update', '--availability', 'drain', 'node1')
  await docker('node', 'update', '--availability', 'pause', 'node3')
  const volume = `type=volume,source=rows-${Date.now()},target=/data`
  await service('create', '--name', 'db', '--mount', volume, 'swarmtop-lab:1')
  // The scheduler prefers node3 from now on.
  await service('create', '--name', 'busy', '--replicas', '3', 'swarmtop-lab:1')
  await runInDatabase('node2', 'echo first row > /data/rows')
  await waitForTasks('a minute of work', tasks => tasks.includes('minute'))
  await docker('node', 'update', '--availability', 'active', 'node3')

  const host = ['--host', `unix://${lab.socket('node1')}`]
  const { terminal, shows, overview } = controlByKeys(swarmtop(host, ROOM_FOR_DETAILS).open(t))
  let alerts = ''
  swarmtop(['watch', ...host, '--for', '5s'])
    .spawn(t)
    .stdout.on('data', text => {
      alerts += text
    })
  await shows('No problems')
  await waitFor('watch to start', () => alerts.includes('watching'))
  async function showWhy(...wanted: string[]) {
    terminal.press(':')
    await shows('Enter run')
    terminal.type('why db')
    terminal.press('enter')
    await shows('Why: db', ...wanted)
  }
  async function deployWrongTag() {
    await service('update', '--image', 'swarmtop-lab:missing', 'db')
    await waitForTasks('Swarm to delete the good task', tasks => !tasks.includes('swarmtop-lab:1'))
    await showWhy('In the same update, limit db to node2')
  }

  await deployWrongTag()
  terminal.press('u')
  await shows('Roll db back?', 'the data of db is on node2')
  await answer(terminal)
  assert.equal(await readRows('node3'), '')
  overview()
  await shows('Problems 1', /db .*stayed on node2/)
  await waitFor('the alert', () => /begin degraded: db runs on node3, its volume \S+ stayed on node2/.test(alerts))
  await showWhy('Limit db to node2')
  terminal.press('enter')
  await shows('Edit the service db?')
  await answer(terminal)
  assert.equal(await readRows('node2'), 'first row')

  await service('update', '--constraint-rm', 'node.hostname==node2', 'db')
  await deployWrongTag()
  terminal.press('enter')
  await shows('Edit the service db?', 'node.hostname==node2: added', 'Takes')
  await answer(terminal)
  assert.equal(await readRows('node2'), 'first row')
  overview()
  await shows('No problems')
})
