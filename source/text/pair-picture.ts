import {
  listColumnNumbers,
  type NetworkReport,
  type NetworkVerdict,
  type PairCell,
  type PairRow,
} from '../swarm/network/network-report.ts'
import { joinRows, type Row, type Span, span } from './row.ts'
import type { Glyphs } from './theme/glyphs.ts'
import { DANGER, FAINT, GOOD, type Look, PLAIN, QUIET, WARNING } from './theme/theme.ts'

/** The picture of nodes against nodes, for the screen and the command. Each line is a label followed by its cells. */
export type PairPicture = {
  /** The width of a line without the node's name. */
  readonly fixedWidth: number
  readonly drawHeading: (nameWidth: number) => Row
  /** `name`: filled to the width of all names. */
  readonly drawRow: (row: PairRow, name: string) => Row
  readonly legend: Row
}

export const VERDICT_LOOKS: Readonly<Record<NetworkVerdict, Look>> = {
  fine: GOOD,
  fault: DANGER,
  'not-tested': WARNING,
}

/** `width`: available for a line. If that is short, the heading has only the last digit of each number. */
export function layOutPairs({ scope, rows }: NetworkReport, glyphs: Glyphs, width: number): PairPicture {
  const meanings = listMeanings(glyphs)
  const numbers = listColumnNumbers(scope)
  const digits = String(scope.nodes.length).length
  const labelWidth = digits + 3
  const wide = Math.max(2, digits) + 1
  const cellWidth = labelWidth + MIN_NAME_WIDTH + numbers.length * wide <= width ? wide : 2
  const used = new Set<string>(rows.flatMap(({ cells }) => cells))
  const explained = Object.entries(meanings).filter(([cell]) => cell !== 'self' && used.has(cell))
  return {
    fixedWidth: labelWidth + numbers.length * cellWidth,
    drawHeading: nameWidth => [
      span('from \\ to'.padEnd(labelWidth + nameWidth), QUIET),
      ...numbers.map(number =>
        span(
          String(number)
            .slice(1 - cellWidth)
            .padStart(cellWidth),
          QUIET,
        ),
      ),
    ],
    drawRow: ({ number, isSuspect, cells }, name) => [
      span(`${String(number).padStart(digits)} `, QUIET),
      span(`${name} ${isSuspect ? glyphs.cross : ' '}`, isSuspect ? DANGER : PLAIN),
      ...cells.map(cell => meanings[cell][0]).map(({ text, look }) => span(text.padStart(cellWidth), look)),
    ],
    legend: joinRows(
      explained.map(([, [sign, text]]) => [sign, span(` ${text}`, QUIET)]),
      span('  '),
    ),
  }
}

const MIN_NAME_WIDTH = 12
/** Leaves room for the heading. */
export const SHORTEST_NAME_COLUMN = 5

/** In the order of the legend. */
const listMeanings = ({ dot, circle }: Glyphs): Readonly<Record<PairCell, readonly [sign: Span, text: string]>> => ({
  'missing-peer': [span('P', DANGER), 'peer missing'],
  blocked: [span('X', DANGER), 'no traffic'],
  'only-ping': [span('L', DANGER), 'TCP or UDP lost'],
  mtu: [span('M', DANGER), 'MTU too large'],
  'missing-task': [span('T', DANGER), 'task missing'],
  'stale-address': [span('S', DANGER), 'stale address'],
  'not-tested': [span('?', WARNING), 'not tested'],
  'traffic-passes': [span(dot, GOOD), 'traffic passes'],
  'tables-agree': [span(circle, GOOD), 'tables agree'],
  unused: [span('·', QUIET), 'no common network'],
  self: [span('\\', FAINT), ''],
})
