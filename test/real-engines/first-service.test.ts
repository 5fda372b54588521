import assert from 'node:assert/strict'
import { test } from 'node:test'
import { onSockets, swarmtop } from '../helpers/built-program.ts'
import { answer, controlByKeys, ROOM_FOR_DETAILS } from '../helpers/terminal/dashboard-keys.ts'
import { newSwarm } from './lab/process-lab.ts'

test('by keys: leave, init, a join command that works, and a running service', async t => {
  const lab = await newSwarm({ nodes: 1, managers: 1 })
  const { terminal, shows } = controlByKeys(swarmtop(onSockets(lab.socket('node1')), ROOM_FOR_DETAILS).open(t))
  const enter = (text: string) => {
    terminal.type(text)
    terminal.press('enter')
  }
  /** A question ignores the keys of its first moment. */
  const showsQuestion = (...texts: readonly string[]) => shows(...texts, screen => !screen.includes('read first'))

  await shows('● live')
  enter(':leave')
  await showsQuestion('node1 is the last manager', '$ docker swarm leave --force')
  enter('node1')
  await shows('node1 is not in a swarm', 'I create a swarm')

  terminal.press('I')
  enter('eth0')
  await showsQuestion('Create a swarm on node1?')
  terminal.press('y')
  // A reading can arrive before the answer to the init, which starts the dashboard over.
  await shows('node1 created a swarm', '● live', 'n creates one')

  terminal.press('+')
  await shows('SWMTKN-1-')
  const token = await lab.docker('node1', 'swarm', 'join-token', '--quiet', 'worker')
  await shows(token.slice(0, 60), `${lab.machines[0]?.address}:2377`)
  terminal.press('esc')
  await shows(screen => !screen.includes('SWMTKN'))

  terminal.press('n')
  for (const value of ['swarmtop-lab:1', 'web', '2', '', 'sleep 999']) {
    terminal.type(value)
    terminal.press('tab')
  }
  enter('5s')
  await showsQuestion('Create the service web?', "the image isn't checked or pinned")
  await answer(terminal)
  await shows('create web: 2 of 2 running')
  const format =
    '{{.Spec.Mode.Replicated.Replicas}} {{.Spec.TaskTemplate.ContainerSpec.Args}} {{.Spec.UpdateConfig.Delay}}'
  assert.equal(await lab.docker('node1', 'service', 'inspect', '--format', format, 'web'), '2 [sleep 999] 5s')
  await lab.docker('node1', 'service', 'rm', 'web')
})
