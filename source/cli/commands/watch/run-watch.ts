import { hostname } from 'node:os'
import { SYSTEM_CLOCK } from '../../../basics/clock.ts'
import { formatDuration, parseDuration } from '../../../basics/durations.ts'
import { formatCount } from '../../../basics/text.ts'
import { visibleJson, visibleText } from '../../../basics/visible-text.ts'
import { connect } from '../../../dashboard/entry-points/connect.ts'
import { openRecorder, type StepRecorder } from '../../../dashboard/entry-points/open-recorder.ts'
import type { RecordOptions } from '../../../dashboard/options.ts'
import { exitOnSignals } from '../../../process/exit-process.ts'
import { watchMemory } from '../../../process/limit-memory.ts'
import { formatMessage } from '../../../process/messages.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { listLeftVolumes } from '../../../swarm/doctor/check-services.ts'
import type { ParsedCommand } from '../../parser/parsed-command.ts'
import type { SourceContext } from '../../reading/open-source.ts'
import { type Alert, addAge, describeChange } from './alert.ts'
import { createDescriptorWriter } from './descriptor-writer.ts'
import { createProblemFinder } from './find-open-problems.ts'
import { followProblems } from './follow-problems.ts'
import { paceHeartbeat } from './heartbeat.ts'
import { keepRecording } from './keep-recording.ts'
import { AlertQueue, type Attempt } from './queue-alerts.ts'
import { runShellCommand } from './run-command.ts'

/**
 * Prints when problems of the swarm begin and end, and runs the user's command for each of these changes. Only a signal
 * ends it.
 */
export function runWatch(
  { command, forMs, retryMs, heartbeat }: ParsedCommand & { kind: 'watch' },
  { options, source, removeSignalHandlers }: SourceContext,
): void {
  const write = createDescriptorWriter(1, code => {
    // Without a command or a recording, nothing is left to do when nothing reads the lines.
    if (code === 'EPIPE' && command === null && options.record === null) process.exit()
  })
  const print = (line: string) => write(`${visibleText(line, options.isAscii)}\n`)
  const queue = command === null ? null : createQueue(command, retryMs)
  const machine = hostname()
  const observe = createProblemFinder(machine, forMs)
  const follow = followProblems(forMs)
  let isFirst = true

  warnOfTime('--on-trouble', command, 'To delay alerts, use --for')
  warnOfTime('--heartbeat', heartbeat, 'It runs that command once a minute')
  print(`${new Date().toISOString()} watching ${source.name}`)
  const recorder = options.record && startRecording(options.record)
  // A recording has the events of all moves, as the dashboard shows them.
  const needsVolumes = recorder === null ? mayAlertOfVolume : undefined
  const { program } = connect({ options, source, recorder, hasHistory: false, needsVolumes })
  if (recorder !== null) {
    removeSignalHandlers()
    exitOnSignals(() => {
      program.stop()
      return recorder.close()
    })
  }
  watchMemory()
  program.subscribe(state => {
    const observation = observe(state, SYSTEM_CLOCK.monotonicNow())
    if (observation === null) return
    // Reports an error in the command line at once, not after `forMs`.
    if (isFirst && observation.data === 'missing')
      printError(`No data yet: ${observation.problems.map(({ text }) => text).join()}`)
    isFirst = false
    for (const change of follow(observation)) {
      const { alert, causeId, line } = describeChange(change, state, machine)
      print(line)
      queue?.add(alert, causeId)
    }
  })
  if (heartbeat === null) return
  const pace = paceHeartbeat(
    () => runHeartbeat(heartbeat),
    () => queue?.hasFailedMessage === true,
  )
  program.subscribe(() => pace(SYSTEM_CLOCK.monotonicNow()))
}

const mayAlertOfVolume = (cluster: Cluster): boolean =>
  listLeftVolumes(cluster).some(({ severity }) => severity !== 'advice')

/** Warns if the command of a flag is a time. That is no reason to stop, because the other commands may work. */
function warnOfTime(flag: string, command: string | null, hint: string): void {
  if (command !== null && parseDuration(command) !== null)
    printError(`${flag} takes a command, not a time such as ${command}. ${hint}`)
}

const startRecording = (record: RecordOptions): StepRecorder =>
  keepRecording({ file: record.file, open: () => openRecorder(record), clock: SYSTEM_CLOCK, print: printError })

const createQueue = (command: string, retryMs: number): AlertQueue =>
  new AlertQueue({
    send: alert => runAlertCommand(addAge(alert, SYSTEM_CLOCK.now()), command),
    retryMs,
    clock: SYSTEM_CLOCK,
    onAttempt: attempt => reportAttempt(attempt, retryMs),
  })

function runAlertCommand(alert: Alert, command: string): Promise<string | null> {
  const environment = {
    ...process.env,
    SWARMTOP_EVENT: alert.event,
    SWARMTOP_SEVERITY: alert.severity,
    SWARMTOP_TEXT: visibleText(alert.text),
    SWARMTOP_SUMMARY: visibleText(alert.summary),
  }
  const input = `${visibleJson(JSON.stringify(alert))}\n`
  return runShellCommand({ command, input, environment, onOutput: writeError })
}

async function runHeartbeat(command: string): Promise<void> {
  const failure = await runShellCommand({ command, input: '', environment: process.env, onOutput: writeError })
  if (failure !== null) printError(`The heartbeat command ${failure}`)
}

/** Reports the first failure of a message, and how its retries ended. */
function reportAttempt({ alert, number, failure, outcome }: Attempt, retryMs: number): void {
  const subject = `The command for "${alert.object}" (${alert.event})`
  const printFailure = (remark: string) => printError(`${subject} ${failure}. ${remark}`)
  if (outcome === 'sent') {
    if (number > 1) printError(`${subject} succeeded at attempt ${number}`)
  } else if (retryMs === 0) printFailure('With --retry 0, it is not repeated')
  else if (outcome === 'dropped') printFailure(`The message is dropped after ${formatCount(number, 'attempt')}`)
  else if (number === 1) printFailure(`It is repeated for ${formatDuration(retryMs)}, and while the problem is open`)
}

const writeError = createDescriptorWriter(2)

const printError = (text: string): void => writeError(formatMessage(text))
