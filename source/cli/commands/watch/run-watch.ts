import { hostname } from 'node:os'
import { SYSTEM_CLOCK } from '../../../basics/clock.ts'
import { visibleJson, visibleText } from '../../../basics/visible-text.ts'
import { connect } from '../../../dashboard/entry-points/connect.ts'
import { findReadingSource } from '../../../dashboard/state/hosts.ts'
import { watchMemory } from '../../../process/limit-memory.ts'
import { formatMessage } from '../../../process/messages.ts'
import type { ParsedCommand } from '../../parser/parsed-command.ts'
import type { SourceContext } from '../../reading/open-source.ts'
import { type Alert, describeChange, formatAlert } from './alert.ts'
import { createDescriptorWriter } from './descriptor-writer.ts'
import { findOpenProblems } from './find-open-problems.ts'
import { followProblems } from './follow-problems.ts'
import { queueAlerts } from './queue-alerts.ts'
import { runShellCommand } from './run-command.ts'

/**
 * Prints when problems of the swarm begin and end, and runs the user's command for each of these changes. Only a signal
 * ends it.
 */
export function runWatch(
  { command, forMs }: ParsedCommand & { kind: 'watch' },
  { options, source }: SourceContext,
): void {
  const write = createDescriptorWriter(1, code => {
    // Without a command, nothing is left to do when nothing reads the lines.
    if (code === 'EPIPE' && command === null) process.exit()
  })
  const print = (line: string) => write(`${visibleText(line, options.isAscii)}\n`)
  const send = command === null ? null : queueAlerts(alert => runAlertCommand(alert, command), reportSkippedAlert)
  const observe = findOpenProblems(hostname(), forMs)
  const follow = followProblems(forMs)
  let isFirst = true

  print(`${new Date().toISOString()} watching ${source.name}`)
  const { program } = connect({ options, source, hasHistory: false })
  watchMemory()
  program.subscribe(state => {
    const observation = observe(state, SYSTEM_CLOCK.monotonicNow())
    if (observation === null) return
    // Reports an error in the command line at once, not after `forMs`.
    if (isFirst && observation.data === 'missing')
      printError(`No data yet: ${observation.problems.map(({ text }) => text).join()}`)
    isFirst = false
    for (const change of follow(observation)) {
      const alert = describeChange(change, { source: findReadingSource(state), time: state.now })
      print(formatAlert(alert))
      send?.(alert)
    }
  })
}

async function runAlertCommand(alert: Alert, command: string): Promise<void> {
  const { event, severity, object, text } = alert
  const environment = {
    ...process.env,
    SWARMTOP_EVENT: event,
    SWARMTOP_SEVERITY: severity,
    SWARMTOP_TEXT: visibleText(text),
  }
  const input = `${visibleJson(JSON.stringify(alert))}\n`
  const problem = await runShellCommand({ command, input, environment, onOutput: writeError })
  if (problem !== null) printError(`The command for "${object}" (${event}) ${problem}`)
}

const reportSkippedAlert = ({ object }: Alert): void =>
  printError(`Too many alerts wait for the command: it is not started for "${object}"`)

const writeError = createDescriptorWriter(2)

const printError = (text: string): void => writeError(formatMessage(text))
