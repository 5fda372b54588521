import assert from 'node:assert/strict'
import { test } from 'node:test'
import { rowIds } from '../../source/dashboard/screens/registry.ts'
import { withSwarm } from '../../source/dashboard/state/change-state.ts'
import type { View } from '../../source/dashboard/state/screen.ts'
import type { State } from '../../source/dashboard/state/state.ts'
import { formatDockerCommand, type Operation } from '../../source/operations/operation.ts'
import { createQuestion } from '../../source/operations/questions/create-question.ts'
import { apiManager, apiNode, NOW, nodeIdOf } from '../helpers/builders/api.ts'
import { clusterOf } from '../helpers/builders/cluster.ts'
import { askedOf } from '../helpers/builders/question.ts'
import { stateOf } from '../helpers/builders/state.ts'
import { runInBash } from '../helpers/process/run-in-bash.ts'
import { frameOf } from '../helpers/rendering/frame.tsx'

/** Commands are never shortened: a part of a command may do harm when a user pastes it. */

/** Host names as cloud providers create them. */
const NAMES = ['34', '35', '36', '37'].map(last => `ip-10-0-12-${last}.eu-central-1.compute.internal`)
const [first = '', second = '', third = ''] = NAMES
const reading = {
  nodes: [apiManager(first, { isLeader: true }), ...NAMES.slice(1).map(name => apiNode({ name }))],
}

/** The commands in a frame, each with its continuation lines, as a user copies them. */
function listCommands(frame: string): readonly string[] {
  const commands: string[] = []
  let isOpen = false
  for (const line of frame.split('\n').map(row => row.replace(/^[│┃] +|[│┃]$/g, '').trimEnd())) {
    if (isOpen) commands.push(`${commands.pop()}\n${line.trimStart()}`)
    else if (line.startsWith('$ ')) commands.push(line.slice(2))
    isOpen = (isOpen || line.startsWith('$ ')) && line.endsWith('\\')
  }
  return commands
}

test('the doctor shows a command in full or not at all, however small the terminal is', () => {
  const view: Partial<View> = { screen: { kind: 'checks' }, focus: 'doctor' }
  const frames = [60, 90].flatMap(columns =>
    [16, 20, 23, 24, 25, 26, 27, 28, 30, 36].flatMap(rows => {
      const stateWith = (selection: View['selection']): State =>
        stateOf({ columns, rows, reading, view: { ...view, selection } })
      return rowIds(stateWith({}), 'doctor').map(id => frameOf(stateWith({ doctor: id })))
    }),
  )
  const parsed = runInBash(frames.flatMap(listCommands)).map(words => JSON.stringify(words))
  assert.deepEqual([...new Set(parsed)], [JSON.stringify([['docker', 'node', 'promote', second, third]])])
})

const label = (value: string): Operation => ({
  kind: 'label-node',
  nodeId: nodeIdOf(second),
  name: second,
  set: { note: value },
  unset: [],
})

test('a question hides a long command that does not fit, but never its answers', () => {
  const question = createQuestion(label('word '.repeat(300)), clusterOf(reading))
  for (const [columns, rows] of [
    [60, 16],
    [80, 24],
    [200, 50],
  ] as const) {
    const state = stateOf({ columns, rows, reading })
    const frame = frameOf(
      withSwarm(state, { operations: { ...state.swarm.operations, question: askedOf(question, NOW - 1000) } }),
    )
    assert.match(frame, /y label node +Esc cancel/)
    assert.equal(frame.includes('$ docker node update'), rows === 50)
    assert.equal(frame.includes('make the window taller to see the command'), rows !== 50)
  }
})

test('a question shows the number of commands that do not fit', () => {
  const question = createQuestion(label('a'), clusterOf(reading))
  const commands = NAMES.map(name => `docker node update --availability drain ${name}`)
  for (const [rows, shown] of [
    [16, 2],
    [24, 3],
  ] as const) {
    const state = stateOf({ columns: 60, rows, reading })
    const rejectedKey = { kind: 'other', key: 'home' }
    const openQuestion = askedOf({ ...question, commands }, NOW - 1000, { hasDetails: true, rejectedKey })
    const frame = frameOf(withSwarm(state, { operations: { ...state.swarm.operations, question: openQuestion } }))
    assert.equal(listCommands(frame).length, shown, frame)
    assert.match(frame, new RegExp(`and ${commands.length - shown} more`))
  }
})

test('an event shows a command in full, or else the name of the operation', () => {
  const operation = label('a b')
  const command = formatDockerCommand(operation, clusterOf(reading))
  const entry = { kind: 'operation', operation, command, result: { kind: 'asked' }, at: NOW, number: 1 } as const
  for (const kind of ['events', 'operations', 'services'] as const) {
    for (const columns of [80, 100, 120, 160, 200]) {
      const frame = frameOf(
        stateOf({ columns, rows: 24, reading, view: { screen: { kind }, focus: kind }, change: { journal: [entry] } }),
      )
      const hasCommand = frame.includes('docker node')
      assert.equal(hasCommand && !frame.includes(command), false, frame)
      assert.ok(frame.includes(hasCommand ? command : 'label'), frame)
    }
  }
})
