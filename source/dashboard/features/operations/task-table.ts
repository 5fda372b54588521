import { type Consequence, colourOf, type TaskCells } from '../../../operations/consequences/consequence.ts'
import { type Row, span } from '../../../text/row.ts'
import { PLAIN, QUIET } from '../../../text/theme/theme.ts'
import type { Typesetter } from '../../../text/typesetter.ts'
import { drawEffectAndCause, levelSign, RISK_LOOKS } from '../../components/level.ts'

export type PlannedRow = Consequence & { readonly cells: TaskCells }

/**
 * The tasks that a plan changes, with their effects and targets. Nothing is cut: a cell wraps, an effect also uses the
 * room of a missing target, and names that are too long begin above it.
 */
export function layOutTaskTable(typesetter: Typesetter, rows: readonly PlannedRow[], width: number): readonly Row[] {
  const { measure, fit, wrap } = typesetter
  const columns = measureColumns(typesetter, rows, width - SIGN_COLUMNS)
  const joinCells = (sign: Row, task: Row, effect: Row, target: Row): Row => [
    ...fit(sign, SIGN_COLUMNS),
    ...fit(task, columns.task + GAP),
    ...(target.length === 0 ? effect : [...fit(effect, columns.effect + GAP), ...target]),
  ]
  const layOutRow = (row: PlannedRow): readonly Row[] => {
    const { task, effect, target } = row.cells
    const look = RISK_LOOKS[colourOf(row)]
    const sign = look === PLAIN ? [] : [span(levelSign(look), look)]
    const isNameAlone = measure(task) > columns.task
    if (isNameAlone && target === '') {
      const text = [span(`${task}: `), ...drawEffectAndCause(effect, look)]
      return typesetter.layOut([{ text, look, sign: look === PLAIN ? '  ' : `${levelSign(look)} ` }], width)
    }
    const effectWidth = target === '' ? width - SIGN_COLUMNS - columns.task - GAP : columns.effect
    const effects = wrap(drawEffectAndCause(effect, look), effectWidth)
    const targets = target === '' ? [] : wrap([span(target)], columns.target)
    const lines = Array.from({ length: Math.max(effects.length, targets.length) }, (_, index) => {
      const isNamed = index === 0 && !isNameAlone
      return joinCells(isNamed ? sign : [], isNamed ? [span(task)] : [], effects[index] ?? [], targets[index] ?? [])
    })
    return isNameAlone ? [[...fit(sign, SIGN_COLUMNS), span(task)], ...lines] : lines
  }
  const targetHeading = columns.target === 0 ? [] : [span('TARGET', QUIET)]
  return [joinCells([], [span('TASK', QUIET)], [span('EFFECT', QUIET)], targetHeading), ...rows.flatMap(layOutRow)]
}

const SIGN_COLUMNS = 2
const GAP = 2

/** The effect and the target get the room of their usual texts, the names what they need, and the target the rest. */
function measureColumns(
  { measure }: Typesetter,
  rows: readonly PlannedRow[],
  width: number,
): Record<keyof TaskCells, number> {
  const widest = (texts: readonly string[]): number => texts.reduce((most, text) => Math.max(most, measure(text)), 0)
  const cells = rows.map(row => row.cells)
  const placed = cells.filter(({ target }) => target !== '')
  const targets = placed.map(({ target }) => target)
  const effect = Math.min(USUAL_EFFECT_COLUMNS, widest(['EFFECT', ...cells.map(({ effect }) => effect)]))
  const minTarget = Math.min(USUAL_TARGET_COLUMNS, widest(targets.length === 0 ? [] : ['TARGET', ...targets]))
  const room = width - 2 * GAP
  const names = cells.map(({ task }) => task).filter(task => measure(task) <= room - effect - minTarget)
  const task = widest(['TASK', ...names])
  const target = Math.min(Math.max(minTarget, widest(targets)), Math.max(minTarget, room - task - effect))
  return {
    task,
    target,
    effect: Math.min(room - task - target, widest(['EFFECT', ...placed.map(({ effect }) => effect)])),
  }
}

/** Fits `2 of 3 running for 12 s`. */
const USUAL_EFFECT_COLUMNS = 23
/** Fits `any of 100 nodes`, and most names of nodes with a comma. */
const USUAL_TARGET_COLUMNS = 17
