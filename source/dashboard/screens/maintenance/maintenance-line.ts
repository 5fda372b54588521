import type { Passage } from '../../../text/passage.ts'
import { DANGER, GOOD, KEY, type Look, PLAIN, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { State } from '../../state/state.ts'

/** `text` may contain names from the cluster. */
export type MaintenanceLine = {
  readonly weight: 'plain' | 'quiet' | 'good' | 'warning' | 'danger' | 'key'
  readonly text: string
  /** A label before the text. */
  readonly sign?: string
}

/** `Enter start  x skip`: the keys for these actions, without those that the user has unbound. */
export function keyLine(
  state: State,
  ...keys: readonly (readonly [name: string, words: string] | false)[]
): MaintenanceLine {
  const hints = keys.map(key => (key === false ? '' : keyHint(state, key[0], name => `${name} ${key[1]}`)))
  return weightedLine('key', hints.filter(Boolean).join('  '))
}

export const weightedLine = (weight: MaintenanceLine['weight'], text: string): MaintenanceLine => ({ weight, text })

export const LINE_LOOKS: Readonly<Record<MaintenanceLine['weight'], Look>> = {
  plain: PLAIN,
  quiet: QUIET,
  good: GOOD,
  warning: WARNING,
  danger: DANGER,
  key: KEY,
}

export const toMaintenancePassage = ({ weight, text, sign }: MaintenanceLine): Passage => ({
  text,
  look: LINE_LOOKS[weight],
  ...(sign !== undefined && { sign, signLook: QUIET }),
})
