import { formatCount } from '../../../basics/text.ts'
import { type Consequence, colourOf, isNote, isRed } from '../../../operations/consequences/consequence.ts'
import { isRisk } from '../../../operations/risks/risk.ts'
import type { Passage } from '../../../text/passage.ts'
import { CARD_INDENT } from '../../components/card-size.ts'
import { drawRisk } from '../../components/level.ts'
import type { CountRows } from '../../components/passages.tsx'
import { keyHint } from '../../state/key-hints.ts'
import type { State } from '../../state/state.ts'

/** The most rows for the risks. Dangers, red risks and new ones are shown in full, with a row that counts the others. */
export function countRiskRows(risks: readonly Consequence[], countRows: CountRows): number {
  const dangers = risks.filter(risk => risk.weight === 'danger' || isRed(risk) || risk.isNew).slice(0, MAX_RISK_ROWS)
  const needed = countRows(...dangers.map(risk => drawRisk(risk))) + 1
  return Math.min(MAX_RISK_ROWS, Math.max(USUAL_RISK_ROWS, needed))
}

const USUAL_RISK_ROWS = 4
const MAX_RISK_ROWS = 9

/** A row for each effect, as far as they fit. A list of names is shortened to one row, and other texts may have two. */
export function fitEffects(effects: readonly Consequence[], height: number, countRows: CountRows): readonly Passage[] {
  const toPassage = (text: string): Passage => ({ text, sign: CARD_INDENT, maxRows: 2 })
  const passages = effects.map(({ text, textsByNameCount = [] }) =>
    toPassage(textsByNameCount.findLast(one => countRows(toPassage(one)) === 1) ?? text),
  )
  const maxRows = Math.min(height, MAX_EFFECT_ROWS)
  if (countRows(...passages.slice(0, maxRows + 1)) <= maxRows || effects.length === 1) return passages
  const shown = passages.filter(
    (_, index) => index === 0 || (index < maxRows && countRows(...passages.slice(0, index + 1)) < maxRows),
  )
  const more = toPassage(`and ${effects.length - shown.length} more: press ?`)
  return countRows(...shown) < maxRows ? [...shown, more] : shown
}

const MAX_EFFECT_ROWS = 6

/** The first notes among the risks, as far as they fit. The details have all of them. */
export function fitNotes(
  state: State,
  risks: readonly Consequence[],
  height: number,
  countRows: CountRows,
): readonly Passage[] {
  const notes = risks
    .filter(risk => isNote(risk) && !risk.isDetailLine && !risk.isNew)
    .slice(0, MAX_NOTES)
    .map(note => ({ text: note.text + formatKeyHint(state, note), sign: CARD_INDENT }))
  return notes.filter((_, index) => countRows(...notes.slice(0, index + 1)) <= height)
}

const MAX_NOTES = 2

function formatKeyHint(state: State, note: Consequence): string {
  if (note.keyAction !== undefined) return keyHint(state, note.keyAction, key => ` (${key})`)
  if (!isRisk(note) || note.kind !== 'stays-manager') return ''
  return keyHint(
    state,
    'maintenance',
    key => `. ${key} prepares ${note.subjects.length === 1 ? 'it' : 'them'} for a reboot.`,
  )
}

/** A row for each changed setting, or several if there is room. The last row counts those that do not fit. */
export function fitSettings(consequences: readonly Consequence[], height: number): readonly Passage[] {
  const texts = consequences.filter(({ isSummaryLine }) => isSummaryLine).map(({ text }) => text)
  const shown = texts.length <= Math.max(2, height) ? texts : texts.slice(0, Math.max(1, height - 1))
  const more = shown.length < texts.length ? [`and ${texts.length - shown.length} more changes: press ?`] : []
  const maxRows = Math.max(1, Math.floor(height / texts.length))
  return [...shown, ...more].map(text => ({ text, sign: CARD_INDENT, maxRows }))
}

/**
 * The risks in at most `height` rows. Yellow ones give way to red ones, except for the first new one. Many red ones are
 * cut to one row each before any is left out. The last row counts the risks that are left out.
 */
export function fitRisks(risks: readonly Consequence[], height: number, countRows: CountRows): readonly Passage[] {
  const limit = (risk: Consequence, maxRows: number): Passage => ({ ...drawRisk(risk), maxRows })
  const whole = risks.slice(0, height + 1).map(risk => limit(risk, height))
  if (countRows(...whole) <= height) return whole
  const dangerCount = risks.filter(isRed).length
  let free = dangerCount === risks.length && dangerCount <= height ? height : height - 1
  const byPriority = [...new Set([risks.find(({ isNew }) => isNew) ?? [], risks].flat())]
  const shown = new Map<Consequence, Passage>()
  for (const [index, risk] of byPriority.entries()) {
    const laterDangers = byPriority.slice(index + 1).filter(isRed).length
    const passage = limit(risk, isRed(risk) || index === 0 ? Math.max(1, free - laterDangers) : height)
    free -= countRows(passage)
    if (free < 0) break
    shown.set(risk, passage)
  }
  return [...risks.flatMap(risk => shown.get(risk) ?? []), ...countRisks(risks.filter(risk => !shown.has(risk)))]
}

function countRisks(hidden: readonly Consequence[]): readonly Passage[] {
  const [worst] = hidden
  if (worst === undefined) return []
  const counts = [...Map.groupBy(hidden, colourOf)].map(([colour, { length }]) =>
    formatCount(length, `more ${RISK_NOUNS[colour]}`),
  )
  return [drawRisk(worst, `${counts.join(', ')}: press ?`)]
}

const RISK_NOUNS = { red: 'danger', yellow: 'warning', plain: 'note' } as const
