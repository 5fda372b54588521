import { textWidth } from '../../../basics/cells.ts'
import { visibleText } from '../../../basics/visible-text.ts'
import { explainNetworkFault, type FaultLine, listFaultLines } from '../../../swarm/network/explain-fault.ts'
import {
  CHECK_PARTS,
  type CheckPart,
  isSample,
  type NamedNode,
  type PartResult,
} from '../../../swarm/network/network-check.ts'
import {
  formatCheckScope,
  formatNetworkVerdict,
  type NetworkReport,
  summarisePart,
} from '../../../swarm/network/network-report.ts'
import { formatPortAnswers } from '../../../swarm/network/published-ports.ts'
import { toPrintableCommand } from '../../../text/command.ts'
import { layOutPairs, SHORTEST_NAME_COLUMN } from '../../../text/pair-picture.ts'
import { textOfRow } from '../../../text/row.ts'
import { GLYPHS } from '../../../text/theme/glyphs.ts'

const COLUMNS = 80
const MAX_ROWS = 30

/** The verdict is the last line, so that it stays on a terminal. */
export function formatNetworkReport(report: NetworkReport, isAscii: boolean, skippable: readonly NamedNode[]): string {
  const untested = CHECK_PARTS.flatMap(part => report.parts[part]?.gaps ?? []).map(({ nodes }) => nodes)
  const isSkippable = (node: NamedNode): boolean => skippable.some(({ id }) => id === node.id)
  const canSkip =
    report.verdict === 'not-tested' && untested.some(nodes => nodes.length > 0 && nodes.every(isSkippable))
  const formatLine = ({ label, text, isCommand }: FaultLine): string =>
    `${label.padEnd(10)}${isCommand ? toPrintableCommand(text, isAscii) : text}`
  const sections = [
    drawPicture(report, isAscii),
    CHECK_PARTS.flatMap(part => listPartLines(part, report.parts[part])).map(formatLine),
    ...report.faults.map(fault => [
      `✗ ${explainNetworkFault(fault).text}`,
      ...listFaultLines(fault).map(line => `  ${formatLine(line)}`),
    ]),
    [
      ...(canSkip ? ['Drained nodes were not tested. To leave them out, add --skip-drained'] : []),
      `${report.scope.network ?? 'Overlay networks'}: ${formatNetworkVerdict(report)} (${formatCheckScope(report.scope)})`,
    ],
  ]
  return sections.map(lines => lines.map(line => `${visibleText(line, isAscii)}\n`).join('')).join('\n')
}

function drawPicture(report: NetworkReport, isAscii: boolean): readonly string[] {
  const { drawHeading, drawRow, legend } = layOutPairs(report, GLYPHS[isAscii ? 'ascii' : 'unicode'], COLUMNS)
  const shown = report.rows.slice(0, MAX_ROWS).map(row => ({ row, name: visibleText(row.node.name, isAscii) }))
  const nameWidth = Math.max(SHORTEST_NAME_COLUMN, ...shown.map(({ name }) => textWidth(name)))
  const hidden = report.rows.length - shown.length
  return [
    textOfRow(drawHeading(nameWidth)),
    ...shown.map(({ row, name }) => textOfRow(drawRow(row, name + ' '.repeat(nameWidth - textWidth(name))))),
    ...(hidden > 0 ? [`and ${hidden} more; --json has all`] : []),
    ...(legend.length > 0 ? [textOfRow(legend)] : []),
  ]
}

function listPartLines(part: CheckPart, result: PartResult | undefined): readonly FaultLine[] {
  if (result === undefined) return [{ label: part, text: `not tested: add --${part}` }]
  return [
    { label: part, text: summarisePart(part, result).text },
    ...result.ports.map(port => ({ label: '', text: `${port.service}: port ${port.port} ${formatPortAnswers(port)}` })),
    ...result.gaps.flatMap(({ text, command }): readonly FaultLine[] => [
      { label: '', text },
      ...(command === '' ? [] : [{ label: '', text: command, isCommand: true } as const]),
    ]),
  ]
}

/** Scripts depend on these fields. media/docs/reference.md describes them. */
export function toNetworkJson({ scope, parts, verdict, faults, rows }: NetworkReport): object {
  return {
    result: verdict,
    network: scope.network,
    nodes: scope.nodes,
    skipped: scope.skipped,
    isSample: isSample(scope),
    checks: Object.fromEntries(
      CHECK_PARTS.map(part => [
        part,
        parts[part] === undefined ? 'not-requested' : summarisePart(part, parts[part]).verdict,
      ]),
    ),
    faults: faults.map(fault => ({
      ...fault,
      nodes: listNames(fault.nodes),
      peers: listNames(fault.peers),
      ...explainNetworkFault(fault),
    })),
    notTested: CHECK_PARTS.flatMap(check =>
      (parts[check]?.gaps ?? []).map(gap => ({ check, ...gap, nodes: listNames(gap.nodes) })),
    ),
    ports: (parts.ports?.ports ?? []).map(({ service, port, answers }) => ({
      service,
      port,
      answers: answers.map(({ node, answer }) => ({ node: node.name, answer })),
    })),
    pairs: rows.flatMap(({ node, cells }) =>
      cells.flatMap((result, index) =>
        result === 'self' ? [] : { from: node.name, to: scope.targets[index]?.name, result },
      ),
    ),
  }
}

const listNames = (nodes: readonly NamedNode[]): readonly string[] => nodes.map(({ name }) => name)
