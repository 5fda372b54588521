import { memoize } from '../../basics/memoize.ts'
import type { Area } from '../components/area.ts'
import { addRowsBelow, type DrawnPanel } from '../components/drawn-panel.ts'
import { drawList, listWidth } from '../components/table/list.ts'
import { commandRows, commandStart, cutRows, toPrintableCommand } from '../components/text/command-rows.ts'
import { fitRow, type Row, rowWidth, span, textWidth, wrapText } from '../components/text/row.ts'
import { removeNodeDomain, shortenNames } from '../components/text/short-names.ts'
import { visibleText } from '../components/text/visible-text.ts'
import {
  DANGER,
  GOOD,
  glyphsOf,
  KEY,
  type Look,
  type Looks,
  PLAIN,
  QUIET,
  STRONG,
  WARNING,
} from '../components/theme/theme.ts'
import type { State } from '../state/state.ts'
import { listProps } from './draw-table.ts'
import { type Fact, type Piece, type PieceWeight, textOfFact } from './fact.ts'
import type { PanelContext, PanelDefinition } from './panel.ts'
import { findSelectedRow, listRows } from './rows.ts'

type PageOptions<Name extends string> = Pick<PanelDefinition<Fact, Name>, 'name' | 'title' | 'empty'> &
  Partial<
    Pick<
      PanelDefinition<Fact, Name>,
      'longTitle' | 'command' | 'keys' | 'needs' | 'nodeNeeds' | 'inspects' | 'taskOf' | 'draw'
    >
  > & {
    readonly facts: (state: State) => readonly Fact[]
    /** Shortens the names of nodes. Not for settings, where the domain is part of a value. */
    readonly hasNodeNames?: boolean
  }

/** A page of facts, each a label and a text. */
export function factsPanel<Name extends string>(options: PageOptions<Name>): PanelDefinition<Fact, Name> {
  const { facts, hasNodeNames = false, ...rest } = options
  const panel: PanelDefinition<Fact, Name> = {
    rows: facts,
    idOf: ({ id }) => id,
    fieldsOf: fact => ({ name: `${fact.label} ${textOfFact(fact)}` }),
    opens: ({ opens }) => opens ?? null,
    copies: fact => fact.copies ?? textOfFact(fact),
    draw: context => drawFacts(panel, context, hasNodeNames),
    ...rest,
  }
  return panel
}

/** `note`: for the border. */
export function drawFacts<Name extends string>(
  panel: PanelDefinition<Fact, Name>,
  context: PanelContext,
  hasNodeNames: boolean,
  note: Row = [],
): DrawnPanel {
  const { state, area, looks } = context
  const labels = labelsOf(listRows(state, panel))
  const widths = labels.map(label => textWidth(visibleText(label, looks.isAscii)))
  const labelWidth = Math.min(MAX_LABEL_WIDTH, Math.floor(area.width / 4), Math.max(0, ...widths))
  const shortLabel = shortenNames(labels, labelWidth, looks)
  const props = listProps(panel, context)
  const whole = props.isFocused ? wholeRows(findSelectedRow(state, panel), labelWidth, area, looks) : []
  const list = drawList({
    ...props,
    area: { ...area, height: area.height - whole.length },
    note,
    marks: [],
    rowOf: fact => {
      const row = listedRow({ ...fact, label: shortLabel(fact.label) }, labelWidth, area, looks)
      return hasNodeNames ? removeNodeDomain(row, listWidth(area), looks) : row
    },
  })
  return addRowsBelow(list, whole)
}

const labelsOf = memoize((facts: readonly Fact[]) => facts.map(({ label }) => label))

/** A command that does not fit is reduced to its start: a larger part would be another command. */
function listedRow(fact: Fact, labelWidth: number, area: Area, looks: Looks): Row {
  const row = factRow(fact, labelWidth, looks)
  const last = fact.pieces.at(-1)
  if (last?.weight !== 'command' || rowWidth(row, looks) <= listWidth(area)) return row
  return [...row.slice(0, -1), span(commandStart(last.text, looks), PIECE_LOOKS.command)]
}

/** The selected fact in full, if it does not fit into its line. */
function wholeRows(selected: Fact | null, labelWidth: number, area: Area, looks: Looks): readonly Row[] {
  if (selected === null || area.height < MIN_HEIGHT_WITH_WHOLE) return []
  if (rowWidth(factRow(selected, labelWidth, looks), looks) <= listWidth(area)) return []
  const width = area.width - 2
  const command = selected.pieces.find(({ weight }) => weight === 'command')?.text
  const text = selected.pieces.flatMap(({ weight, text }) => (weight === 'command' ? [] : [text])).join('')
  const rows = [
    ...(text === '' ? [] : wrapText(text, width, looks).slice(0, MAX_WHOLE_ROWS)).map(line => [span(line)]),
    ...(command === undefined ? [] : commandRows(command, width, looks, PLAIN)),
  ]
  return cutRows(rows, Math.floor(area.height / 2)).map(row => [span(' '), ...row])
}

const MIN_HEIGHT_WITH_WHOLE = 9
const MAX_WHOLE_ROWS = 4

const MAX_LABEL_WIDTH = 24

function factRow({ label, pieces }: Fact, labelWidth: number, looks: Looks): Row {
  const content = pieces.flatMap(part => drawPiece(part, looks))
  if (labelWidth === 0 || pieces.some(({ weight }) => weight === 'heading')) return content
  return [...fitRow([span(label, QUIET)], labelWidth, looks), span('  '), ...content]
}

function drawPiece({ text, weight, bar }: Piece, looks: Looks): Row {
  const look = PIECE_LOOKS[weight]
  if (bar === undefined) return [span(weight === 'command' ? toPrintableCommand(text, looks.isAscii) : text, look)]
  const { barStart, barEnd, running, waiting } = glyphsOf(looks)
  const full = bar > 0 && bar < 1 ? clamp(Math.round(bar * BAR_CELLS), 1, BAR_CELLS - 1) : bar * BAR_CELLS
  return [
    span(barStart, QUIET),
    span(running.repeat(full), look),
    span(waiting.repeat(BAR_CELLS - full), QUIET),
    span(`${barEnd} `, QUIET),
  ]
}

const BAR_CELLS = 16
const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value))

export const PIECE_LOOKS: Readonly<Record<PieceWeight, Look>> = {
  command: PLAIN,
  plain: PLAIN,
  quiet: QUIET,
  strong: STRONG,
  heading: KEY,
  good: GOOD,
  warning: WARNING,
  danger: DANGER,
}
