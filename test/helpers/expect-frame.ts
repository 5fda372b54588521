import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { visibleRecoveryCard } from '../../source/dashboard/features/recovery/recovery.ts'
import { currentView } from '../../source/dashboard/state/screen.ts'
import type { State } from '../../source/dashboard/state/state.ts'
import type { FrameOptions } from './frame.tsx'
import { frameOf } from './frame.tsx'

/** Compares the frame of a state with its file in the folder of its screen, or of the card that covers the screen. */
export function expectFrame(name: string, state: State, options: FrameOptions = {}): void {
  expectText(`${findFolder(state)}/${name}`, frameOf(state, options))
}

function findFolder(state: State): string {
  const { isHelpOpen, prompt } = state.ui.navigation
  if (state.swarm.operations.question !== null) return 'question'
  if (isHelpOpen) return 'help'
  if (prompt !== null) return 'prompt'
  return visibleRecoveryCard(state) === null ? currentView(state).screen.kind : 'recovery'
}

/** Compares a text with its file in `test/frames`. `UPDATE=1` writes the file, so that a change is a diff to review. */
export function expectText(path: string, text: string): void {
  const file = new URL(`../frames/${path}.txt`, import.meta.url)
  if (process.env.UPDATE === '1') {
    mkdirSync(new URL('.', file), { recursive: true })
    writeFileSync(file, `${text}\n`)
  }
  assert.equal(`${text}\n`, readFileSync(file, 'utf8'))
}
