import assert from 'node:assert/strict'
import { test } from 'node:test'
import { observeStep } from '../../../../source/dashboard/features/history/recorder/observe-step.ts'
import { findCommands } from '../../../../source/dashboard/input/commands.ts'
import { findShownService } from '../../../../source/dashboard/screens/shown-service.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const SMALL = { columns: 80, rows: 24 }

test('the form shows its command while the user types, copies it, and selects the new service', async t => {
  const { press, enter, pass, screen, state, clipboard } = await startDashboard(t, 'maintenance', SMALL)
  await press('n r e d i s tab z o o tab 2')
  assert.match(screen(), /\$ docker service create --name zoo --replicas 2 redis /)
  await press('ctrl+y')
  assert.equal(clipboard(), 'docker service create --name zoo --replicas 2 redis')
  await press('enter')
  assert.match(screen(), /starts 2 tasks/i)
  await enter('')
  await pass(15_000)
  assert.equal(findShownService(state())?.service.name, 'zoo')
  assert.match(screen(), /create zoo: 2 of 2 running/)
  await press('n')
  assert.doesNotMatch(screen(), /Name +zoo/)
})

test('a wrong value keeps the form open, with the focus on its field', async t => {
  const { press, enter, screen } = await startDashboard(t, 'maintenance', SMALL)
  await press('n tab w e b tab x tab 8 0 : 8 0 tab')
  const steps: readonly (readonly [correction: string, field: string, error: string])[] = [
    ['', 'Replicas', 'Replicas needs a whole number, not "x"'],
    ['2', 'Image', 'Image is missing'],
    ['nginx', 'Name', 'The service web already exists'],
    ['web2', 'Ports', 'web already publishes port 80'],
  ]
  for (const [correction, field, error] of steps) {
    await press('ctrl+u')
    await enter(correction)
    assert.ok(screen().includes(`› ${field} `) && screen().includes(error), screen())
  }
})

test('after a no, the form has its values again; Esc drops them', async t => {
  const { press, enter, screen } = await startDashboard(t, 'lifecycle', SMALL)
  await press('n')
  await enter('redis')
  await press('n')
  await press('n')
  assert.match(screen(), /Image +redis/)
  await press('esc n')
  assert.doesNotMatch(screen(), /redis/)
})

test('a pasted command of several lines creates the service, and its secrets are not recorded', async t => {
  const recorded: unknown[] = []
  const { press, dispatch, pass, screen, state } = await startDashboard(t, 'lifecycle', {
    observe: (...step) => void recorded.push(...(observeStep(...step)?.entries ?? [])),
  })
  await press(':')
  await dispatch({
    kind: 'pasted',
    text: '$ docker service create \\\n  --name db \\\r  -e A=opensesame \\\n  redis abracadabra\n',
  })
  await press('enter')
  assert.doesNotMatch(screen(), /opensesame/)
  await press('y')
  await pass(15_000)
  const { environmentNames, args } = findShownService(state())?.service.settings ?? {}
  assert.deepEqual([environmentNames, args], [['A'], ['abracadabra']])
  assert.match(JSON.stringify(recorded), /docker service create --name db redis .*MASKED/)
  assert.doesNotMatch(JSON.stringify([recorded, state().swarm.journal]), /opensesame|abracadabra/)
})

test('a service whose task fails ends the operation with the reason', async t => {
  const { press, enter, pass, screen } = await startDashboard(t, 'lifecycle')
  await enter(':create --name bad -l swarmtop.sim.missing=true nginx')
  await press('y')
  await pass(5000)
  await enter(':operations')
  assert.match(screen(), /create bad .*No such image/)
})

test('nothing is created in a read-only session, and in the past n goes to the next hit', async t => {
  const readOnly = await startDashboard(t, 'lifecycle', { isReadOnly: true })
  for (const ask of [() => readOnly.press('n'), () => readOnly.enter(':create nginx')]) {
    await ask()
    assert.match(readOnly.screen(), /--read-only/)
  }
  const { press, enter, screen } = await startDashboard(t, 'lifecycle')
  await press(', n')
  assert.match(screen(), /No search yet/)
  await enter(':create nginx')
  assert.match(screen(), /This is the past/)
})

test(':in still means :inspect', () => {
  assert.deepEqual(
    findCommands('in').map(({ name }) => name),
    ['inspect'],
  )
})
