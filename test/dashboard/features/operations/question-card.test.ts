import assert from 'node:assert/strict'
import { test } from 'node:test'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import type { TerminalSize } from '../../../../source/dashboard/state/terminal-size.ts'
import { type Consequence, info } from '../../../../source/operations/consequences/consequence.ts'
import { listConsequences } from '../../../../source/operations/questions/create-question.ts'
import type { Question } from '../../../../source/operations/questions/question.ts'
import { nodeIdOf } from '../../../helpers/builders/api.ts'
import { askedOf } from '../../../helpers/builders/question.ts'
import { danger, warning } from '../../../helpers/builders/risk.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { questionLines } from '../../../helpers/rendering/question-card.ts'

function stateWith(consequences: readonly Consequence[], size: TerminalSize, hasDetails = false) {
  const question: Question = {
    action: { kind: 'drain', nodeId: nodeIdOf('w1'), name: 'w1' },
    title: 'Drain w1?',
    ...listConsequences(consequences),
    commands: ['docker node update --availability drain w1'],
    confirmation: { kind: 'default-no' },
  }
  const state = stateOf(size)
  const open = askedOf(question, state.now - 1000, { hasDetails })
  return withSwarm(state, { operations: { ...state.swarm.operations, question: open } })
}

const repeat = (count: number, create: (text: string) => Consequence, text: string) =>
  Array.from({ length: count }, (_, index) => create(`${text} ${index + 1}`))

/** The lines of the details with consequences, their number, and the answers. */
function drawCardLines(consequences: number, rows: number): readonly string[] {
  const frame = frameOf(stateWith(repeat(consequences, info, 'what it means,'), { columns: 60, rows }, true))
  return frame.split('\n').filter(line => /what it means|lines|Esc cancel/.test(line))
}

test('the details show every consequence if there is room', () => {
  const lines = drawCardLines(8, 24)
  assert.equal(lines.filter(line => line.includes('what it means')).length, 8)
  assert(!lines.some(line => line.includes('lines')))
})

test('on a small terminal, the details show the first consequences, their total number and the answers', () => {
  const lines = drawCardLines(12, 16)
  const shown = lines.filter(line => line.includes('what it means'))
  assert.match(shown[0] ?? '', /what it means, 1 /)
  assert(shown.length >= 4)
  assert.match(lines.at(-2) ?? '', new RegExp(`lines 1-${shown.length} of 13`))
  assert.match(lines.at(-1) ?? '', /y drain/)
})

const drawRisks = (risks: readonly Consequence[]) =>
  questionLines(stateWith(risks, { columns: 80, rows: 24 })).slice(1, -4)
const LONG = 'a long text '.repeat(8).trim()

test('the summary leaves out warnings before it cuts a danger', () => {
  const lines = drawRisks([...repeat(2, danger, LONG), ...repeat(4, warning, 'warning')])
  assert.deepEqual(lines.slice(3), ['long text a long text 2', '▲ 4 more warnings: press ?'])
})

test('the summary cuts dangers to one row before it leaves one out', () => {
  const lines = drawRisks(repeat(9, danger, LONG))
  assert.equal(lines.filter(line => /^✗ a long text.*…$/.test(line)).length, 9)
})

test('many dangers of one topic leave room for the other topics, and the rest is counted', () => {
  const lines = drawRisks([...repeat(9, danger, 'data'), warning('leader'), danger('quorum', 'no-spare-manager')])
  assert.deepEqual(
    lines.map(line => line.slice(2)),
    [
      'data 1',
      'quorum',
      'data 2',
      'data 3',
      'data 4',
      'data 5',
      'data 6',
      'data 7',
      '2 more dangers, 1 more warning: press ?',
    ],
  )
})
