import assert from 'node:assert/strict'
import { Screen } from '../../../source/dashboard/frame/screen.tsx'
import { openView } from '../../../source/dashboard/screens/registry.ts'
import type { ScreenRef } from '../../../source/dashboard/state/screen.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { stateOf } from '../builders/state.ts'
import { renderLines } from './render-component.tsx'

export type StateFields = NonNullable<Parameters<typeof stateOf>[0]>

/** A state that shows this screen as on its first visit, apart from `fields.view`. */
export const stateOn = (screen: ScreenRef, fields: StateFields = {}): State =>
  stateOf({ ...fields, view: { ...openView(screen), ...fields.view } })

/**
 * The lines of the current screen in a body of this size. The stdout of ink-testing-library is 100 columns wide.
 * Padding is reduced to one cell, so that tests do not depend on the widths of columns: `┏━ Nodes 5 ━ 1-3 of 5 ━┓`.
 */
export function renderScreen(state: State, height: number, width = 100): readonly string[] {
  const lines = renderLines(<Screen body={{ width, height }} />, { state, columns: width })
  assert.equal(lines.length, height, `The screen does not fill its body:\n${lines.join('\n')}`)
  return lines.map(line => line.replace(/([ ─━])\1+/g, '$1').trimEnd())
}

/** The upper borders of all panels, with their titles and notes. */
export const upperBorders = (lines: readonly string[]): readonly string[] => lines.filter(line => /^[┌┏]/.test(line))
