import assert from 'node:assert/strict'
import { access, stat } from 'node:fs/promises'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { openControl } from '../../source/engine/open-control.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { callSocket, servedWorld } from '../helpers/servers/served-world.ts'

const { signal } = new AbortController()

describe('the control of a simulation', () => {
  test('returns its state', async context => {
    const { control } = await servedWorld(context)
    const state = await openControl(control).readState(signal)
    assert.ok(state.ok)
    const { machines, now, ...rest } = state.value
    assert.deepEqual(rest, { scenario: 'test', seed: 7, speed: 0.01, isPaused: false, load: [] })
    assert.match(now, /^2026-11-21T12:00:00/)
    assert.deepEqual(machines.slice(2, 4), [
      {
        name: 'node3',
        address: '10.0.1.3',
        power: 'on',
        isCut: false,
        swarm: 'active',
        role: 'manager',
        raftMembers: 3,
      },
      {
        name: 'node4',
        address: '10.0.1.4',
        power: 'on',
        isCut: false,
        swarm: 'active',
        role: 'worker',
        raftMembers: 3,
      },
    ])
  })

  test('pauses, resumes, changes its speed and steps by an exact time', async context => {
    const { control } = await servedWorld(context)
    const { changeClock } = openControl(control)
    const paused = await changeClock({ isPaused: true, speed: 20 }, signal)
    assert.ok(paused.ok)
    assert.deepEqual([paused.value.isPaused, paused.value.speed], [true, 20])
    const stepped = await changeClock({ stepMs: 1500 }, signal)
    assert.ok(stepped.ok)
    assert.equal(Date.parse(stepped.value.now) - Date.parse(paused.value.now), 1500)
    const goingOn = await changeClock({ isPaused: false }, signal)
    assert.ok(goingOn.ok && !goingOn.value.isPaused && goingOn.value.speed === 20)
  })

  test('explains why it refuses a change of the clock', async context => {
    const { control } = await servedWorld(context)
    const table: readonly (readonly [string, string])[] = [
      ['', 'The body is not a JSON object'],
      ['[1]', 'The body is not a JSON object'],
      ['{}', 'Nothing to change: send speed, isPaused, stepMs'],
      ['{"sped":1}', 'Unknown field sped: use speed, isPaused, stepMs'],
      ['{"__proto__":1}', 'Unknown field __proto__: use speed, isPaused, stepMs'],
      ['{"speed":0}', 'speed needs a number from 0.01 to 1000'],
      ['{"speed":"fast"}', 'speed needs a number from 0.01 to 1000'],
      ['{"speed":2,"isPaused":1}', 'isPaused needs true or false'],
      ['{"stepMs":1e9}', 'stepMs needs whole milliseconds from 1 to 60000'],
    ]
    for (const [body, message] of table) {
      assert.deepEqual(await callSocket(control, 'POST', '/clock', body), {
        status: 400,
        body: `${JSON.stringify({ message })}\n`,
      })
    }
  })

  test('has no other paths', async context => {
    const { control } = await servedWorld(context)
    for (const [method, path] of [
      ['GET', '/'],
      ['POST', '/simulation'],
      ['GET', '/machines/node1/kill'],
      ['POST', '/machines/node1/explode'],
      ['GET', '/info'],
    ] as const) {
      assert.deepEqual(await callSocket(control, method, path), { status: 404, body: '{"message":"page not found"}\n' })
    }
  })

  test('kills and starts a machine, and answers when its socket has changed', async context => {
    const { control, pathOf } = await servedWorld(context)
    const { changeMachine, readState } = openControl(control)
    assert.deepEqual(await changeMachine('node3', 'kill', signal), { ok: true, value: ['node3'] })
    await assert.rejects(access(pathOf('node3')))
    const state = await readState(signal)
    assert.equal(state.ok && state.value.machines[2]?.power, 'off')
    assert.deepEqual(await changeMachine('node3', 'kill', signal), {
      ok: false,
      kind: 'refused',
      text: 'node3 is already off',
    })
    assert.deepEqual(await changeMachine('node3', 'start', signal), { ok: true, value: ['node3'] })
    assert.equal((await stat(pathOf('node3'))).mode & 0o777, 0o600)
  })

  test('lists the machines if the name is unknown', async context => {
    const { control } = await servedWorld(context)
    assert.deepEqual(await openControl(control).changeMachine('a/../b', 'cut', signal), {
      ok: false,
      kind: 'refused',
      text: 'Unknown machine a/../b: use one of node1, node2, node3, node4, node5',
    })
  })

  test('explains a missing socket, and a socket of another program', async context => {
    const directory = temporaryFolder(context)
    const path = join(directory, 'control.sock')
    const textOf = async () => {
      const state = await openControl(path).readState(signal)
      return state.ok ? '' : `${state.kind}: ${state.text.replaceAll(path, 'PATH')}`
    }
    assert.match(await textOf(), /^absent: No simulation is running: there is no PATH; start one/)
    const stranger = createServer((_request, response) => response.end('<html>')).listen(path)
    atEnd(context, () => stranger.close())
    assert.equal(await textOf(), 'absent: PATH is not the socket of a simulation')
  })
})
