import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { textWidth } from '../../../source/basics/cells.ts'
import { visibleRecoveryCard } from '../../../source/dashboard/features/recovery/recovery.ts'
import { currentView } from '../../../source/dashboard/state/screen.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import type { FrameOptions } from './frame.tsx'
import { frameOf } from './frame.tsx'

/** Compares the frame of a state with its file in the folder of its screen, or of the card that covers the screen. */
export function expectFrame(name: string, state: State, options: FrameOptions = {}): void {
  expectText(`${findFolder(state)}/${name}`, frameOf(state, options))
}

/** Names of frames. All others are stored at 80x24 only. */
type StoredSizes = {
  /** At 80x24 and 120x36: the main frame of a screen or card. */
  readonly both?: readonly string[]
  /** At 120x36 only: a state that needs the room. */
  readonly wide?: readonly string[]
  /** At no size: another frame shows the same state. */
  readonly none?: readonly string[]
}

/** For tests at several sizes: a frame must fit at each size, and equal its file at the sizes that are stored. */
export function createFrameCheck({ both = [], wide = [], none = [] }: StoredSizes = {}): typeof expectFrame {
  const listSizes = (name: string): readonly string[] => {
    if (none.includes(name)) return []
    if (both.includes(name)) return ['80x24', '120x36']
    return wide.includes(name) ? ['120x36'] : ['80x24']
  }
  return (name, state, options) => {
    const size = `${state.ui.size.columns}x${state.ui.size.rows}`
    expectFit(state, options)
    if (listSizes(name).includes(size)) expectFrame(`${name}.${size}`, state, options)
  }
}

/** The frame has the size of the terminal, and each row of a panel ends with its border. */
export function expectFit(state: State, options: FrameOptions = {}): void {
  const { columns, rows } = state.ui.size
  const frame = frameOf(state, options)
  const lines = frame.split('\n')
  assert.equal(lines.length, rows, frame)
  const isBroken = (line: string) =>
    /^[│┃┌┏└┗]/.test(line) ? textWidth(line) !== columns || !/[│┃┐┓┘┛]$/.test(line) : textWidth(line) > columns
  assert.deepEqual(lines.filter(isBroken), [])
  if (options.isAscii) assert.match(frame, /^[ -~\n]*$/)
}

function findFolder(state: State): string {
  const { isHelpOpen, prompt } = state.ui.navigation
  if (state.swarm.operations.question !== null) return 'question'
  if (isHelpOpen) return 'help'
  if (prompt !== null) return 'prompt'
  return visibleRecoveryCard(state) === null ? currentView(state).screen.kind : 'recovery'
}

/** Compares a text with its stored frame. `UPDATE=1` writes the file, so that a change is a diff to review. */
export function expectText(path: string, text: string): void {
  const file = new URL(`../../dashboard/expected-frames/${path}.txt`, import.meta.url)
  if (process.env.UPDATE === '1') {
    mkdirSync(new URL('.', file), { recursive: true })
    writeFileSync(file, `${text}\n`)
  }
  assert.equal(`${text}\n`, readFileSync(file, 'utf8'))
}
