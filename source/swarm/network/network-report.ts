import { formatCount } from '../../basics/text.ts'
import { mergeFaults } from './judge-traffic.ts'
import {
  CHECK_PARTS,
  type CheckPart,
  type CheckScope,
  findWorstState,
  isSample,
  type NamedNode,
  type PairState,
  type PartResult,
  pairKey,
} from './network-check.ts'
import type { NetworkFault } from './network-fault.ts'

/** Only the requested parts have an entry. */
export type PartResults = Readonly<Partial<Record<CheckPart, PartResult>>>

export type NetworkVerdict = 'fine' | 'fault' | 'not-tested'

/** All parts of a check together, for the screen and the command. */
export type NetworkReport = {
  readonly scope: CheckScope
  readonly parts: PartResults
  readonly verdict: NetworkVerdict
  readonly faults: readonly NetworkFault[]
  readonly rows: readonly PairRow[]
}

/** `number`: from 1, also the heading of the node's column. `cells`: in the order of the targets. */
export type PairRow = {
  readonly node: NamedNode
  readonly number: number
  readonly isSuspect: boolean
  readonly cells: readonly PairCell[]
}

/** `--json` contains these words, and scripts match them: never rename one. */
export type PairCell = Exclude<PairState, 'fine'> | 'traffic-passes' | 'tables-agree' | 'not-tested' | 'self'

/** A test with traffic needs no access to the nodes, so tables that could not be read do not change its verdict. */
export function createNetworkReport(scope: CheckScope, parts: PartResults): NetworkReport {
  const faults = mergeFaults(CHECK_PARTS.flatMap(part => parts[part]?.faults ?? []))
  const suspects = new Set(faults.flatMap(({ kind, nodes }) => (kind === 'port' ? [] : nodes.map(({ id }) => id))))
  const rows = scope.nodes.map((node, index) => ({
    node,
    number: index + 1,
    isSuspect: suspects.has(node.id),
    cells: scope.targets.map(target => judgeCell(node, target, parts)),
  }))
  const main = parts.traffic ?? parts.tables
  const hasGaps =
    main === undefined ||
    [main, parts.ports].some(result => result !== undefined && result.gaps.length > 0) ||
    rows.some(({ cells }) => cells.includes('not-tested'))
  return {
    scope,
    parts,
    verdict: faults.length > 0 ? 'fault' : hasGaps ? 'not-tested' : 'fine',
    faults,
    rows: isSample(scope) ? rows.toSorted((one, other) => rankRow(other) - rankRow(one)) : rows,
  }
}

/** A sample has more rows than fit, so suspects come first, and then the nodes with the most untested pairs. */
const rankRow = ({ isSuspect, cells }: PairRow): number =>
  isSuspect ? cells.length + 1 : cells.filter(cell => cell === 'not-tested').length

function judgeCell(from: NamedNode, to: NamedNode, { tables, traffic }: PartResults): PairCell {
  const key = pairKey(from, to)
  const worst = findWorstState([tables?.pairs.get(key), traffic?.pairs.get(key)])
  if (worst !== undefined && worst !== 'fine' && worst !== 'unused') return worst
  if (from.id === to.id) return 'self'
  if (traffic !== undefined) return traffic.pairs.has(key) ? 'traffic-passes' : 'not-tested'
  return worst === 'fine' ? 'tables-agree' : (worst ?? 'not-tested')
}

export const listColumnNumbers = ({ nodes, targets }: CheckScope): readonly number[] =>
  targets.map(target => nodes.findIndex(({ id }) => id === target.id) + 1)

export const formatCheckScope = (scope: CheckScope): string =>
  (isSample(scope)
    ? `a sample: each of ${scope.nodes.length} nodes against ${scope.targets.length}`
    : formatCount(scope.nodes.length, 'node')) +
  (scope.skipped.length > 0 ? `, without ${scope.skipped.length} drained` : '')

export function formatNetworkVerdict({ verdict, faults, parts }: NetworkReport): string {
  if (verdict === 'fault') return formatCount(faults.length, 'fault')
  if (verdict === 'not-tested') return 'not fully tested'
  return parts.traffic === undefined ? 'tables agree, traffic not tested' : 'traffic passes'
}

export type PartSummary = { readonly verdict: NetworkVerdict; readonly text: string }

export function summarisePart(part: CheckPart, { faults, gaps, pairs, ports }: PartResult): PartSummary {
  if (faults.length > 0) return { verdict: 'fault', text: formatCount(faults.length, 'fault') }
  if (gaps.length > 0) {
    const hasResult =
      [...pairs.values()].includes('fine') ||
      ports.some(({ answers }) => answers.some(({ answer }) => answer === 'open'))
    return { verdict: 'not-tested', text: hasResult ? 'not fully tested' : 'not tested' }
  }
  const texts = {
    tables: "agree with the manager's tasks",
    traffic: 'TCP and UDP pass, small and full-size',
    ports: ports.length === 0 ? 'no running service publishes TCP' : 'all answer',
  }
  return { verdict: 'fine', text: texts[part] }
}
