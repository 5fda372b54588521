import { formatRoughDuration } from '../../basics/durations.ts'
import { formatList, MAX_SHOWN_NAMES } from '../../basics/name-lists.ts'
import { capitaliseFirstLetter } from '../../basics/text.ts'
import {
  type Consequence,
  compareBySeverity,
  describe,
  type RiskSubject,
  rankColour,
  rankWeight,
} from '../consequences/consequence.ts'
import { dropImpliedRisks } from './find-new-risks.ts'
import { listSubjects, type Risk } from './risk.ts'
import { type RiskKind, rankKind } from './risk-kinds.ts'
import { formatDoubt } from './service-risks.ts'

/** The risks in few lines, the red ones first. */
export const summariseRisks = (risks: readonly Risk[]): readonly Consequence[] =>
  summariseByWeight(risks).toSorted((one, other) => rankColour(other) - rankColour(one))

/**
 * The same with the dangers first. Services with the same harm share a line that begins with their number.
 * Within a weight, the first line of each kind comes before the second of any: many services that lose their data then
 * do not push the quorum off a short card.
 */
export function summariseByWeight(risks: readonly Risk[]): readonly Consequence[] {
  const kinds = Map.groupBy(dropImpliedRisks(risks), identifyHarm)
  const lines = [...kinds.values()].flatMap(alike =>
    (mergeIntoHeadline(alike) ?? mergeEqualTexts(alike)).map((line, position) => ({ line, position })),
  )
  return lines
    .toSorted(
      (one, other) =>
        rankWeight(other.line) - rankWeight(one.line) ||
        one.position - other.position ||
        Number(one.line.isDetailLine === true) - Number(other.line.isDetailLine === true) ||
        rankKind(one.line.kind) - rankKind(other.line.kind),
    )
    .map(({ line }) => line)
}

/** `9 services stay down`, if several services have the worst of the risks. Otherwise empty. */
export function countWorstRisks(risks: readonly Risk[]): readonly Consequence[] {
  const sorted = dropImpliedRisks(risks).toSorted(compareBySeverity)
  const [worst] = sorted
  if (worst === undefined) return []
  const alike = sorted.filter(risk => identifyHarm(risk) === identifyHarm(worst))
  const text = formatHeadline(alike)
  return text === null ? [] : [{ weight: worst.weight, kind: worst.kind, text }]
}

/** A service that surely stays down does not share its line with one that may. */
const identifyHarm = ({ kind, weight, isCertain }: Risk): string =>
  `${weight} ${kind} ${kind === 'stays-down' && isCertain}`

/** `least`: fewer services keep their own sentences, which say more. */
type Headline = { readonly least: number; readonly format: (risks: readonly Risk[]) => string }

const HEADLINES: Readonly<Partial<Record<RiskKind, Headline>>> = {
  'stays-down': { least: 2, format: risks => `${formatChance(risks)}stay down` },
  'may-stay-down': { least: 3, format: () => 'may stay down' },
  'stays-short': { least: 2, format: risks => `${formatChance(risks)}stay below target` },
  'down-with-node': { least: 2, format: () => 'are down until their node is back' },
  'long-outage': { least: 2, format: formatOutages },
  outage: { least: 2, format: formatOutages },
  'data-left': {
    least: 3,
    format: risks => `${risks.every(({ isCertain }) => isCertain) ? 'start' : 'may start'} without their data`,
  },
  'unchecked-volume': { least: 3, format: () => 'need their shared volumes on their next nodes too' },
  'port-moves': { least: 3, format: risks => `${formatChance(risks)}take their host ports to another node` },
  'port-closes': { least: 2, format: () => 'close their host ports on the nodes that they leave' },
  untied: { least: 2, format: () => 'may later run without their data or address' },
  'worker-socket': { least: 2, format: () => 'may stop working' },
  'data-deleted': { least: 3, format: () => 'lose their data with their tasks' },
  'shared-writes': { least: 3, format: () => 'have several tasks that write to the same data at once' },
}

const formatChance = (risks: readonly Risk[]): string =>
  risks.some(({ isCertain }) => isCertain === false) ? 'may ' : ''

function formatOutages(risks: readonly Risk[]): string {
  const longest = risks.reduce((ms, { durationMs = 0, maxDurationMs = durationMs }) => Math.max(ms, maxDurationMs), 0)
  const span = formatRoughDuration(longest)
  return `are down for ${span === formatRoughDuration(0) ? span : `up to ${span}`}`
}

const subjectsOf = (risks: readonly Risk[]): readonly RiskSubject[] =>
  listSubjects(risks.flatMap(({ subjects }) => subjects))

const listNames = (risks: readonly Risk[]): readonly string[] => subjectsOf(risks).map(({ name }) => name)

/** All `risks` have the same kind. `null` if it has no headline, or too few services have it. */
function formatHeadline(risks: readonly Risk[]): string | null {
  const headline = risks[0] && HEADLINES[risks[0].kind]
  const count = subjectsOf(risks).length
  return headline === undefined || count < headline.least ? null : `${count} services ${headline.format(risks)}`
}

function mergeIntoHeadline(risks: readonly Risk[]): readonly Consequence[] | null {
  const [first] = risks
  const headline = formatHeadline(risks)
  if (first === undefined || headline === null) return null
  const isSameCause = risks.every(({ cause }) => cause?.many === first.cause?.many)
  const cause = isSameCause && first.cause !== undefined ? `. ${capitaliseFirstLetter(first.cause.many)}` : ''
  const doubt = formatDoubt(risks.find(({ mayTakeLonger }) => mayTakeLonger) ?? {})
  const names = listNames(risks)
  return [
    {
      weight: first.weight,
      kind: first.kind,
      subjects: subjectsOf(risks),
      ...describe(max => `${headline}: ${formatList(names, max)}${cause}${doubt}`),
    },
  ]
}

/** `api and db: its update is paused`. A list that is cut begins with its length. */
function mergeEqualTexts(risks: readonly Risk[]): readonly Consequence[] {
  return [...Map.groupBy(risks, ({ clause, text }) => clause ?? text).values()].flatMap(alike => {
    const [first] = alike
    if (first?.clause === undefined || alike.length === 1) return first ?? []
    const names = listNames(alike)
    const format = (list: string): string =>
      names.length > MAX_SHOWN_NAMES ? `${names.length} services (${list})` : list
    const wording = (max: number): string => `${format(formatList(names, max))}: ${first.clause}`
    return { weight: first.weight, kind: first.kind, subjects: subjectsOf(alike), ...describe(wording) }
  })
}
