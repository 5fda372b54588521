import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { readKey } from '../../../source/cli/configuration/read-key.ts'
import { findClashes, rebindKeys } from '../../../source/cli/configuration/rebind-keys.ts'
import { findActiveBinding } from '../../../source/dashboard/features/navigation/active-keys.ts'
import { listBarKeys } from '../../../source/dashboard/input/bar-keys.ts'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { pressKey } from '../../../source/dashboard/input/key-press.ts'
import { runTypedCommand } from '../../../source/dashboard/input/run-command.ts'
import { findSelectedTask } from '../../../source/dashboard/screens/selection.ts'
import { currentView } from '../../../source/dashboard/state/screen.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { EVERY_KEY } from '../../helpers/dashboard/every-screen.ts'
import { hasEffect } from '../../helpers/dashboard/key-effect.ts'
import { openPlace, PLACES } from '../../helpers/dashboard/places.ts'
import { startDashboard } from '../../helpers/start-dashboard.ts'

const noticeAfter = (state: State, key: string): string => pressKey(state, key).state.ui.navigation.notice?.text ?? ''
const barOf = (state: State): readonly string[] => listBarKeys(state).map(({ hint }) => hint.join(' '))

/** The keys that a notice tells the user to press. */
const ADVICE =
  /(?:with |; |Here, |\. |, |first \()(Ctrl\+\w|Tab|\S)(?= first| opens| shows| copies| sorts| goes| marks| force-|\))/g

describe('no key speaks about a task that is not selected, or names a key that does nothing', () => {
  for (const place of PLACES) {
    test(place, async t => {
      const program = await openPlace(t, place)
      const first = currentView(program.state()).focus
      do {
        const state = program.state()
        for (const key of [...EVERY_KEY, 'delete']) {
          const notice = noticeAfter(state, key)
          const where = `${key} in ${currentView(state).focus}: ${notice}`
          if (findSelectedTask(state) === null) assert.doesNotMatch(notice, /one task|its service|[Tt]his task/, where)
          assert.doesNotMatch(notice, /Select an? /, where)
          if (hasEffect(state, key)) continue
          for (const [, advised = ''] of notice.matchAll(ADVICE))
            assert.ok(hasEffect(state, readKey(advised) ?? ''), where)
        }
        await program.press('tab')
      } while (currentView(program.state()).focus !== first)
    })
  }
})

describe('on a screen without nodes and services', () => {
  for (const screen of ['secrets', 'configs', 'networks', 'volumes', 'events', 'contexts', 'trends', 'swarm']) {
    test(`${screen}: no key or command acts on the first row of a hidden list`, async t => {
      const state = (await openPlace(t, `:${screen}`)).state()
      const hasOwnRemoval = screen === 'secrets' || screen === 'configs'
      assert.match(
        noticeAfter(state, 'ctrl+d'),
        hasOwnRemoval
          ? /^(Asking the swarm|No config is selected)/
          : /^Ctrl\+D only removes nodes, services, stacks, secrets and configs$/,
      )
      assert.equal(runTypedCommand(state, 'remove').state.swarm.operations.question, null)
      assert.equal(noticeAfter(state, 't'), 'No service is selected here')
      for (const command of ['drain', 'demote', 'force', 'rollback', ...(hasOwnRemoval ? [] : ['remove'])]) {
        assert.equal(
          runTypedCommand(state, command).state.ui.navigation.notice?.text,
          'Nothing is selected here',
          command,
        )
      }
    })
  }
})

test('a key of another list names a way there that works on this screen', async t => {
  for (const [place, key, notice] of [
    ['1', 'b', 'b pauses a node. Go to the nodes with ← first.'],
    [':secrets', 'b', 'b pauses a node. Go to the nodes with 2 first.'],
    ['3 l', 'b', 'b pauses a node. Go to the nodes with :nodes first.'],
    ['2 enter tab', 'J', 'J goes to the service of a task. Go to the tasks with Tab first.'],
    [':secrets', '&', '& only works in logs'],
  ] as const) {
    assert.equal(noticeAfter((await openPlace(t, place)).state(), key), notice)
  }
})

describe('w why', () => {
  test('is not in the key bar while all is healthy', async t => {
    for (const place of ['1', '1 tab', '2', '2 enter', '3', '3 enter', '3 t', '5', '5 enter', '5 enter tab', '8']) {
      assert.ok(!barOf((await openPlace(t, place)).state()).includes('w why'), place)
    }
  })

  test('is in the key bar of a service that crashes', async t => {
    const program = await startDashboard(t, 'crash-loop')
    await program.pass(60_000)
    const broken = program
      .state()
      .swarm.reading?.cluster.services.find(({ slots }) => slots.some(slot => !slot.isRunning))
    await program.enter(`:service ${broken?.service.name}`)
    assert.ok(barOf(program.state()).includes('w why'))
  })
})

describe('in the maintenance of a simulated node', () => {
  const machineKeysOf = (state: State) => barOf(state).filter(hint => /^[PSKX] /.test(hint))

  test('P shuts the selected node down at your turn, and S starts it', async t => {
    const program = await startDashboard(t, 'maintenance')
    await program.press('2 G M')
    assert.deepEqual(machineKeysOf(program.state()), [])
    await program.press('enter')
    await program.pass(60_000)
    assert.match(program.screen(), /is empty. Do your work/)
    assert.deepEqual(machineKeysOf(program.state()), ['P shut down', 'K kill', 'X cut'])
    const name = program.state().swarm.reading?.cluster.nodes.at(-1)?.name
    const listOff = () =>
      program
        .state()
        .swarm.simulation?.status?.machines.flatMap(machine => (machine.power === 'off' ? machine.name : []))
    for (const [key, off, bar] of [
      ['P', [name], ['S start']],
      ['S', [], ['P shut down', 'K kill', 'X cut']],
    ] as const) {
      await program.press(key)
      if (program.state().swarm.operations.question !== null) await program.press('y')
      await program.pass(30_000)
      assert.deepEqual([listOff(), machineKeysOf(program.state())], [off, bar])
    }
  })

  test('a configuration may give S to the maintenance', async t => {
    const bindings = rebindKeys(KEY_ACTIONS, { hold: ['S'] })
    assert.deepEqual(findClashes(bindings, KEY_ACTIONS), [])
    const state = (await openPlace(t, '2 G M')).state()
    assert.equal(findActiveBinding({ ...state, settings: { ...state.settings, bindings } }, 'S')?.name, 'hold')
  })
})
