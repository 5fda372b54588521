import { isJsonObject } from '../../../../basics/objects.ts'
import type { ConnectionStatus } from '../../../../recording/entry.ts'
import type { HeaderLine, NodeReport, ReadingFacts, RecordedEntry } from '../../../../recording/line.ts'
import { limitTextLength, maskRecordedText } from '../../../../recording/mask-texts.ts'
import { diffJson } from '../../../../recording/patch.ts'
import { RECORDED_RESOURCES, type RecordedResource } from '../../../../recording/record-state.ts'
import type { Labels } from '../../../../swarm/api/field.ts'
import type { ApiReading } from '../../../../swarm/api/info.ts'
import { maskSetting } from '../../../../swarm/masking/mask-text.ts'
import type { AppEvent } from '../../../state/event.ts'
import { findReadingSource } from '../../../state/hosts.ts'
import { maskedHost, readingFactsOf } from '../../../state/reading-facts.ts'
import type { State } from '../../../state/state.ts'

/**
 * The data to record for one event of the program. Texts are masked already, except in the engine's answers: those are
 * masked when they are recorded.
 */
export type StepObservation = {
  /** The time of the event by this machine's clock, milliseconds since 1970. */
  readonly at: number
  readonly reading: ObservedReading | null
  readonly resource: { readonly name: RecordedResource; readonly answer: unknown } | null
  readonly node: NodeReport | null
  /** New journal entries. */
  readonly entries: readonly RecordedEntry[]
  /** The connection to the swarm, if it has changed or has to be repeated. */
  readonly link: { readonly link: ConnectionStatus; readonly host: string } | null
}

/** `api`: the engine's answers, unmasked. */
export type ObservedReading = {
  readonly api: ApiReading
  readonly facts: ReadingFacts
  readonly run: Pick<HeaderLine, 'clusterId' | 'source' | 'intervalMs'>
}

/**
 * Returns the data to record for an event and its effect on the live state; `null` if there is nothing to record.
 */
export function observeStep(event: AppEvent, before: State, after: State): StepObservation | null {
  const observation: StepObservation = {
    at: event.now,
    reading: readingIn(event, before, after),
    resource: resourceIn(event, before),
    node: nodeReportIn(event, before, after),
    entries: after.newJournalEntries === before.newJournalEntries ? [] : after.newJournalEntries.map(maskEntry),
    link: linkIn(before, after),
  }
  const { reading, resource, node, entries, link } = observation
  return (reading ?? resource ?? node ?? link) === null && entries.length === 0 ? null : observation
}

/** The event's reading; `null` if the state has not accepted it, for example because a newer one arrived first. */
function readingIn(event: AppEvent, before: State, after: State): ObservedReading | null {
  const { settings } = after
  const { reading } = after.swarm
  if (event.kind !== 'reading-received' || reading === null || reading === before.swarm.reading) return null
  const { kind, name } = findReadingSource(after)
  if (kind === 'recording') return null
  return {
    api: event.reading,
    facts: readingFactsOf(after, reading),
    run: {
      clusterId: reading.cluster.snapshot.clusterId,
      source: { kind, name: maskRecordedText(name) },
      intervalMs: settings.intervalMs,
    },
  }
}

function nodeReportIn(event: AppEvent, before: State, after: State): NodeReport | null {
  const isStored = event.kind === 'node-answered' && after.swarm.nodeReports !== before.swarm.nodeReports
  if (!isStored || !event.result.ok) return null
  const report = event.result.value
  if (report.health === undefined) return report
  const { otherContainers: _containers, leftoverTaskIds: _leftovers, addresses: _addresses, ...health } = report.health
  return { ...report, health }
}

function resourceIn(event: AppEvent, before: State): StepObservation['resource'] {
  if (event.kind !== 'fetched' || before.swarm.resources[event.key]?.requestId !== event.requestId) return null
  const name = RECORDED_RESOURCES.find(known => known === event.key)
  return name === undefined ? null : { name, answer: event.value }
}

/**
 * The connection, if it has changed. A connection with a problem is also repeated every ten seconds. Nothing else may
 * be written during that time, and a recording that ends there must show how long the problem lasted.
 */
function linkIn({ now: previousNow, swarm: { polling: before } }: State, after: State): StepObservation['link'] {
  const { link, host } = after.swarm.polling
  const isRepeatDue = Math.floor(after.now / REPEAT_LINK_EVERY_MS) > Math.floor(previousNow / REPEAT_LINK_EVERY_MS)
  const isSame = link === before.link || diffJson(before.link, link) === null
  const hasNoProblem = link.kind === 'live' || link.kind === 'connecting'
  return isSame && host === before.host && (hasNoProblem || !isRepeatDue)
    ? null
    : { link: mask(link) as ConnectionStatus, host: maskedHost(after, host) }
}

const REPEAT_LINK_EVERY_MS = 10_000

const maskEntry = (entry: RecordedEntry): RecordedEntry => mask(entry) as RecordedEntry

/** Masks passwords in all texts of the value. Labels are masked by their names too, as on the screen. */
function mask(value: unknown): unknown {
  if (typeof value === 'string') return maskRecordedText(value)
  if (Array.isArray(value)) return value.map(mask)
  if (!isJsonObject(value)) return value
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => [
      name,
      (name === 'set' || name === 'labels') && isLabels(inner) ? maskLabels(inner) : mask(inner),
    ]),
  )
}

/** A field named `labels` can also hold a change of labels. */
const isLabels = (value: unknown): value is Labels =>
  isJsonObject(value) && Object.values(value).every(inner => typeof inner === 'string')

const maskLabels = (labels: Labels): Labels =>
  Object.fromEntries(Object.entries(labels).map(([name, value]) => [name, limitTextLength(maskSetting(name, value))]))
