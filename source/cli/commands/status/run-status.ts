import { type Clock, SYSTEM_CLOCK } from '../../../basics/clock.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import { formatJsonOutput } from '../../../basics/visible-text.ts'
import type { RecordingSource, Source } from '../../../connections/find-source.ts'
import { connect, type EngineConnection } from '../../../dashboard/entry-points/connect.ts'
import type { Options } from '../../../dashboard/options.ts'
import { addressUseOf, knownNetworksOf } from '../../../dashboard/state/address-use.ts'
import { withSwarm } from '../../../dashboard/state/change-state.ts'
import { explainFailure } from '../../../dashboard/state/explain-failure.ts'
import { findReadingSource } from '../../../dashboard/state/hosts.ts'
import { isQuorumOutdated, toKnownQuorum } from '../../../dashboard/state/manager-states.ts'
import type { Reading } from '../../../dashboard/state/observations.ts'
import type { State } from '../../../dashboard/state/state.ts'
import { judgeCluster } from '../../../operations/remedies/judge-cluster.ts'
import { failCommand, printMessage } from '../../../process/messages.ts'
import { listLeftVolumes } from '../../../swarm/doctor/check-services.ts'
import {
  createNoLeaderProblem,
  createNoLeaderReport,
  createStatusReport,
  explainNeededManagers,
  findExitCode,
  type StatusSource,
} from '../../../swarm/status-report.ts'
import type { ParsedCommand } from '../../parser/parsed-command.ts'
import { createPrinter, joinParagraphs, readTextOptions, type TextOptions } from '../../printer.ts'
import type { SourceContext } from '../../reading/open-source.ts'
import { explainMissingReading, waitForVerdict } from '../../reading/wait-for-verdict.ts'
import { formatStatus, layOutVerdict } from './format-status.ts'

/**
 * Prints one reading and resolves with the exit code: 0 healthy, 1 degraded, 2 critical, 3 no reading. Runs the same
 * polling as the dashboard, so that both distinguish a failed manager, a slow connection and a missing leader in the
 * same way. `waitMs`: how long to wait for a leader.
 */
export async function runStatus(
  { asJson, waitMs }: ParsedCommand & { kind: 'status' },
  { options, source }: SourceContext,
): Promise<number> {
  const connection = connect({ options, source, needsVolumes: cluster => listLeftVolumes(cluster).length > 0 })
  const state = await readStatus(connection, waitMs)
  await connection.close()
  return printVerdict(state, findReadingSource(state), { asJson, ...readTextOptions(options) })
}

/** Prints the status at the time of `--from`, or else at the end of a recording, for a replay without a terminal. */
export async function printRecordedStatus(options: Options, recording: RecordingSource): Promise<number> {
  const { stateAtMoment, openRequestedReplay } = await import('../../../dashboard/entry-points/open-replay.ts')
  const opened = await openRequestedReplay(options, recording)
  if (!opened.ok) return failCommand(opened.text, opened.exitCode)
  const { replay } = opened
  for (const notice of replay.notices) if (!replay.printedNotices.has(notice)) printMessage(notice)
  const state = stateAtMoment(options, replay, recording.from === undefined ? 'end' : 'start')
  const source = { kind: 'recording', name: `${replay.name} at ${new Date(state.now).toISOString()}` } as const
  return printVerdict(state, source, { asJson: false, ...readTextOptions(options) })
}

/** A verdict from before a pause is outdated. */
async function readStatus(connection: EngineConnection, waitMs: number): Promise<State> {
  const verdict = await waitForVerdict(connection, { waitMs })
  const pausedMs = SYSTEM_CLOCK.pausedMs()
  const state = await waitForNetworks(connection.program, verdict)
  return SYSTEM_CLOCK.pausedMs() === pausedMs ? state : readStatus(connection, waitMs)
}

/**
 * Adds the networks to a verdict, for the check of their addresses. They are read after the tasks. If they take too
 * long, that check is left out.
 */
export async function waitForNetworks(
  program: Pick<EngineConnection['program'], 'state' | 'subscribe'>,
  verdict: State,
  clock: Clock = SYSTEM_CLOCK,
): Promise<State> {
  if (verdict.swarm.reading === null || verdict.swarm.polling.link.kind !== 'live') return verdict
  const { promise, resolve } = Promise.withResolvers<void>()
  const check = ({ swarm: { resources } }: State) => {
    if (resources.networks?.requestId === null) resolve()
  }
  const timer = clock.after(MAX_NETWORKS_MS, resolve)
  const unsubscribe = program.subscribe(check)
  check(program.state())
  await promise
  timer.cancel()
  unsubscribe()
  return withSwarm(verdict, { resources: program.state().swarm.resources })
}

const MAX_NETWORKS_MS = 2000

type PrintOptions = TextOptions & { readonly asJson: boolean }

/** Prints the status or the reason why there is none, and returns the exit code. */
export function printVerdict(state: State, source: Pick<Source, 'kind' | 'name'>, options: PrintOptions): number {
  const { asJson, isAscii } = options
  const { link } = state.swarm.polling
  const about = { source: { kind: source.kind, name: source.name }, time: new Date(state.now).toISOString() }
  if (state.swarm.reading !== null) return printReading(state, state.swarm.reading, about.source, options)
  if (link.kind === 'failed') return failCommand(explainFailure(state, link.problem), findExitCode(null), isAscii)
  if (link.kind !== 'no-leader' || link.phase === 'election') {
    const reason =
      source.kind === 'recording' ? 'the recording has no complete data for this time' : explainMissingReading(link)
    return failCommand(`${source.name}: ${reason}`, findExitCode(null), isAscii)
  }
  const remoteManagers = link.problem?.managers?.length ?? null
  const report = createNoLeaderReport({ ...about, remoteManagers, detail: explainNeededManagers(remoteManagers) })
  const details = `. ${report.problems.map(({ text }) => text).join('; ')}`
  const verdict = layOutVerdict(source.name, 'critical', details, createPrinter(options))
  process.stdout.write(asJson ? formatJsonOutput(report) : joinParagraphs([verdict]))
  return findExitCode(report)
}

/** A reading is old if its leader had no majority, and the command has waited in vain for a better one. */
function printReading(state: State, reading: Reading, source: StatusSource, options: PrintOptions): number {
  const isOld = isQuorumOutdated(state)
  const cluster = { ...reading.cluster, quorum: toKnownQuorum(state, reading.cluster.quorum) }
  const { problems, advice } = judgeCluster(cluster, {
    addressUse: addressUseOf(state),
    networks: knownNetworksOf(state),
  })
  const noLeader = createNoLeaderProblem(explainNeededManagers(cluster.quorum.members.length))
  const judgement = {
    advice,
    problems: state.swarm.polling.link.kind === 'no-leader' ? [noLeader, ...problems] : problems,
  }
  const age = isOld ? { ageSeconds: Math.round((state.now - reading.receivedAt) / SECOND_MS) } : {}
  const time = new Date(isOld ? reading.receivedAt : state.now).toISOString()
  const reported = advice.map(({ steps: _, ...entry }) => entry)
  const report = createStatusReport({ source, time, cluster, ...age, ...judgement, advice: reported })
  process.stdout.write(
    options.asJson ? formatJsonOutput(report) : formatStatus(cluster, judgement, source.name, { ...options, ...age }),
  )
  return findExitCode(report)
}
