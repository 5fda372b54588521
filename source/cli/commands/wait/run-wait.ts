import { SYSTEM_CLOCK } from '../../../basics/clock.ts'
import { EXIT_NO_READING, WAIT_EXIT_CODES } from '../../../basics/exit-codes.ts'
import { visibleText } from '../../../basics/visible-text.ts'
import { connect } from '../../../dashboard/entry-points/connect.ts'
import { failCommand, printMessage } from '../../../process/messages.ts'
import type { ParsedCommand } from '../../parser/parsed-command.ts'
import type { SourceContext } from '../../reading/open-source.ts'
import { DeployFollower, type DeployOutcome } from './follow-deploy.ts'
import { formatOutcome } from './format-outcome.ts'

/** Waits until stacks and services run as their specs say, or never will. Resolves with the exit code. */
export async function runWait(
  request: ParsedCommand & { kind: 'wait' },
  { options, source }: SourceContext,
): Promise<number> {
  const { isAscii } = options
  const follower = new DeployFollower(request, {
    onChange: line => process.stdout.write(`${visibleText(line, isAscii)}\n`),
    onGap: reason => printMessage(`Waiting for data. ${reason}`, isAscii),
  })
  const startedAt = SYSTEM_CLOCK.monotonicNow()
  const { program, close } = connect({ options, source, hasHistory: false, needsVolumes: () => false })
  const outcome = await new Promise<DeployOutcome>(resolve => {
    const unsubscribe = program.subscribe(state => {
      const found = follower.observe(state, SYSTEM_CLOCK.monotonicNow() - startedAt)
      if (found === null) return
      unsubscribe()
      program.stop()
      resolve(found)
    })
  })
  await close()
  if ('text' in outcome) return failCommand(outcome.text, EXIT_NO_READING, isAscii)
  process.stdout.write(`${formatOutcome(outcome, request, isAscii).join('\n')}\n`)
  return WAIT_EXIT_CODES[outcome.kind]
}
