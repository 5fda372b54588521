import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { readKey } from '../../../source/cli/configuration/read-key.ts'
import { visibleRecoveryCard } from '../../../source/dashboard/features/recovery/recovery.ts'
import { listBackKey, listBarKeys } from '../../../source/dashboard/input/bar-keys.ts'
import { pressKey } from '../../../source/dashboard/input/key-press.ts'
import { withNavigation } from '../../../source/dashboard/state/change-state.ts'
import { createView, currentView, OVERVIEW, type ScreenRef } from '../../../source/dashboard/state/screen.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { everyPlace, LIST_SCREENS } from '../../helpers/dashboard/every-screen.ts'
import { hasEffect } from '../../helpers/dashboard/key-effect.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { startDashboard } from '../../helpers/start-dashboard.ts'

const SIZE = { columns: 80, rows: 24 }

const barOf = (state: State): string => frameOf(state).trimEnd().split('\n').at(-1) ?? ''

/** All lists, and the pages of the first node and the last service. */
function listScreens({ swarm: { reading } }: State): readonly ScreenRef[] {
  const lists = LIST_SCREENS
  const nodeId = reading?.cluster.nodes[0]?.node.id
  const id = reading?.cluster.services.at(-1)?.service.id
  if (nodeId === undefined || id === undefined) return lists
  return [
    ...lists,
    { kind: 'node', ref: { kind: 'node', id: nodeId } },
    { kind: 'service', ref: { kind: 'service', id } },
    { kind: 'lanes', ref: { kind: 'service', id } },
    { kind: 'slot', ref: { kind: 'slot', serviceId: id, slot: '1' } },
    { kind: 'stack', ref: { kind: 'stack', id: '' } },
  ]
}

/** Every panel of every screen: with its first row selected, with its last one, and with none. */
function listPlaces(state: State): readonly (readonly State[])[] {
  return everyPlace(listScreens(state)).map(({ screen, focus }) => {
    const opened = withNavigation(state, { stack: [OVERVIEW, createView(screen, focus)], notice: null })
    const press = (keys: readonly string[]) => keys.reduce((next, key) => pressKey(next, key).state, opened)
    return [opened, press(['G']), ...(state.past === null ? [press(['/', '~', '~', 'enter'])] : [])]
  })
}

function checkKeys(state: State): void {
  const entries = [
    ...listBarKeys(state).flatMap(({ hint, isPossible }) => (isPossible ? [hint] : [])),
    ...listBackKey(state),
  ]
  const { screen, focus } = currentView(state)
  const place = `${screen.kind} ${focus}: ${entries.map(entry => entry.join(' ')).join('  ')}`
  assert.equal(new Set(entries.map(([, label]) => label)).size, entries.length, place)
  // Of a pair such as `[ ]`, one key may be at its limit.
  for (const [shown] of entries) {
    const keys = shown.split(' ')
    assert.ok(
      keys.some(key => hasEffect(state, readKey(key) ?? '')),
      `${shown} does nothing on ${place}`,
    )
  }
}

function checkRightSide(state: State): void {
  const bar = barOf(withNavigation(state, { notice: null }))
  // On the overview, the name of the node takes the room of the filter before that of Esc.
  if (/^ (d drain|a activate) \S+ {2}.* Esc \w+ {2}:/.test(bar)) assert.match(bar, /^.{60} {2}: command {2}\? help$/)
  else assert.match(bar, /^.{50} {2}\/ (filter|search) {2}: command {2}\? help$/)
}

describe('the key bar has only keys that do something, and a right side that never moves', () => {
  for (const [what, scenario, seconds, keys, isReadOnly] of [
    ['in a healthy swarm', 'quiet-day', 0, '', false],
    ['with a paused update', 'stuck-update', 20, '', false],
    ['with a drained node', 'maintenance', 0, '2 G d y', false],
    ['in read-only mode', 'stuck-update', 20, '', true],
    ['without a quorum', 'lost-quorum', 100, 'esc', false],
    ['without a swarm', 'first-swarm', 0, '', false],
    ['in the past', 'stuck-update', 5, ', ,', false],
  ] as const) {
    test(what, async t => {
      const program = await startDashboard(t, scenario, { ...SIZE, isReadOnly })
      await program.pass(seconds * 1000)
      for (const key of keys.split(' ').filter(Boolean)) await program.press(key)
      assert.equal(visibleRecoveryCard(program.state()), null)
      for (const states of listPlaces(program.state())) {
        states.forEach(checkKeys)
        states.slice(0, 1).forEach(checkRightSide)
      }
    })
  }

  test('in logs, in YAML, in a maintenance and in the help', async t => {
    const program = await startDashboard(t, 'quiet-day', SIZE)
    for (const keys of ['3 l', '/ a enter', 'q i', 'q 2 M', 'enter']) {
      await program.press(keys)
      checkKeys(program.state())
      checkRightSide(program.state())
    }
    checkRightSide(pressKey(program.state(), '?').state)
  })
})

describe('the key bar', () => {
  test('offers what fits the state of a node', async t => {
    const program = await startDashboard(t, 'quiet-day', SIZE)
    await program.press('2')
    assert.match(barOf(program.state()), /^ d drain {2}m demote {2}M maintain .* Esc back /)
    await program.press('G')
    assert.match(barOf(program.state()), /^ d drain {2}p promote /)
    await program.press('d')
    await program.press('y')
    await program.pass(30_000)
    assert.match(barOf(program.state()), /^ a activate {2}p promote /)
  })

  test('begins with the ways out of a paused update', async t => {
    const program = await startDashboard(t, 'stuck-update', SIZE)
    await program.pass(20_000)
    await program.press('3')
    await program.enter('/web')
    assert.match(barOf(program.state()), /^ w why {2}u roll back {2}U resume .* Esc clear /)
  })

  test('begins with the key that resumes a paused simulation, after the pinned keys of the overview', async t => {
    const program = await startDashboard(t, 'quiet-day', SIZE)
    assert.doesNotMatch(barOf(program.state()), /time|Esc/)
    await program.press('\\ j')
    assert.match(barOf(program.state()), /^ d drain node1 {2}p promote {2}f force update {2}\\ resume time /)
    await program.press('3')
    assert.match(barOf(program.state()), /^ \\ resume time /)
  })

  test('keeps its right side beside a short notice', async t => {
    const program = await startDashboard(t, 'quiet-day', SIZE)
    await program.press('~')
    assert.match(barOf(program.state()), /^ ~ does nothing here.* {2}\/ filter {2}: command {2}\? help$/)
  })
})
