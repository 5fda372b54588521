import type { RiskColour } from '../../../operations/risks/risk-kinds.ts'
import type { Passage } from '../../../text/passage.ts'
import { textOfRow } from '../../../text/row.ts'
import { DANGER, GOOD, KEY, type Look, PLAIN, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { type KeyHint, keyHintsRow } from '../../components/key-hints.tsx'
import { drawEffectAndCause, levelSign } from '../../components/level.ts'
import { findKeyName } from '../../state/key-hints.ts'
import type { State } from '../../state/state.ts'

/** `text` may contain names from the cluster. */
export type MaintenanceLine = {
  readonly weight: 'plain' | 'quiet' | 'good' | 'warning' | 'danger' | 'key'
  readonly text: string
  /** A label before the text. */
  readonly sign?: string
  /** The line has a symbol, and its cause has no colour. */
  readonly isRisk?: true
  /** The keys that `text` lists. */
  readonly hints?: readonly KeyHint[]
}

/** `Enter start  x skip`: the keys for these actions, without those that the user has unbound. */
export function keyLine(
  state: State,
  ...keys: readonly (readonly [name: string, words: string] | false)[]
): MaintenanceLine {
  const hints = keys
    .filter(key => key !== false)
    .map(([name, words]): KeyHint => [findKeyName(state.settings.bindings, name), words])
    .filter(([key]) => key !== '')
  return { weight: 'plain', text: textOfRow(keyHintsRow(hints)), hints }
}

export const weightedLine = (weight: MaintenanceLine['weight'], text: string): MaintenanceLine => ({ weight, text })

export const riskLine = (colour: RiskColour, text: string): MaintenanceLine => ({
  weight: colour === 'red' ? 'danger' : 'warning',
  text,
  isRisk: true,
})

export const LINE_LOOKS: Readonly<Record<MaintenanceLine['weight'], Look>> = {
  plain: PLAIN,
  quiet: QUIET,
  good: GOOD,
  warning: WARNING,
  danger: DANGER,
  key: KEY,
}

export function toMaintenancePassage({ weight, text, sign, isRisk, hints }: MaintenanceLine): Passage {
  if (hints !== undefined) return { text: keyHintsRow(hints) }
  const look = LINE_LOOKS[weight]
  if (isRisk) return { text: drawEffectAndCause(text, look), look, sign: `${levelSign(look)} ` }
  return { text, look, ...(sign !== undefined && { sign, signLook: QUIET }) }
}
