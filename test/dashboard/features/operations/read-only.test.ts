import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { PROMPT_COMMANDS } from '../../../../source/dashboard/input/commands.ts'
import type { Effect } from '../../../../source/dashboard/state/effect.ts'
import { READ_ONLY } from '../../../../source/operations/guard-operation.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { apiSimulation, simulatedReading } from '../../../helpers/builders/simulation.ts'
import { AppWithMoments } from '../../../helpers/dashboard/app-with-moments.ts'
import { EVERY_KEY, everyPlace, openScreenAt } from '../../../helpers/dashboard/every-screen.ts'

/** The effects that change a swarm, a simulation, or a saved maintenance. */
const CHANGES: ReadonlySet<Effect['kind']> = new Set([
  'operate',
  'operate-on-node',
  'open-shell',
  'strike',
  'change-clock',
  'force-new-cluster',
  'save-maintenance',
  'remove-maintenance',
])

const changesOf = (app: AppWithMoments) => app.effects.map(({ kind }) => kind).filter(kind => CHANGES.has(kind))

/** A dashboard with `--read-only` and a control socket that would allow changes to the simulation. */
function startReadOnly(reading = simulatedReading): AppWithMoments {
  const app = new AppWithMoments({ isReadOnly: true, controlSockets: ['/sim/control.sock'] })
    .pass(0)
    .answerWith(reading)
  const requestId = app.state.swarm.simulation?.lastRequestId ?? -1
  return app.happen({ kind: 'simulation-reported', requestId, simulation: apiSimulation() })
}

describe('with --read-only', () => {
  for (const [name, reading] of [
    ['a real swarm', wellReading],
    ['a simulation', simulatedReading],
  ] as const) {
    test(`no key changes ${name} on any screen`, () => {
      const started = startReadOnly(reading)
      for (const { screen, focus } of everyPlace()) {
        for (const key of EVERY_KEY) {
          const app = openScreenAt(started.copy(), screen, focus).press(key, 'enter').consider().press('y')
          assert.deepEqual(changesOf(app), [], `${key} on ${screen.kind}, ${focus}`)
        }
      }
    })

    test(`no command changes ${name}`, () => {
      const started = startReadOnly(reading)
      for (const { name: command } of PROMPT_COMMANDS) {
        for (const argument of ['', ' w1', ' api', ' api 5', ' m1 zone=a', ' 7']) {
          const app = started
            .copy()
            .press(':')
            .type(`${command}${argument}`)
            .press('enter')
            .consider()
            .press('enter', 'y')
          assert.deepEqual(changesOf(app), [], command + argument)
        }
      }
    })
  }

  test('the time keys control the view and not the simulation', () => {
    const app = startReadOnly()
    assert.match(app.copy().press(']').notice, /^You are looking at the present/)
    assert.match(app.copy().press('.').notice, /^You are looking at the present/)
    const paused = app.copy().press('\\').settle()
    assert.notEqual(paused.state.past, null)
  })

  test('the keys for machines are refused with the reason', () => {
    for (const key of ['K', 'S', 'X']) assert.equal(startReadOnly().press('2', key).notice, READ_ONLY)
  })
})
