import { setTimeout as sleep } from 'node:timers/promises'
import type { Shown } from './dashboard-screen.ts'
import type { Terminal } from './terminal.ts'

const HINT = /Esc (?:cancel|back) {2}(?:(?:g|Ctrl\+O) \w+ {2})?\? (?:details|summary)/
const PLANNING = /Still calculating the effects…|Calculating the effects is slow/
const OPEN = new RegExp(`${HINT.source}|read first|Yes, once the`)

/** An open question that accepts keys and shows its plan. */
export const QUESTION_WITH_PLAN: readonly Shown[] = [HINT, screen => !PLANNING.test(screen)]

const WITHDRAWN = 'Not done yet,'

/** A question accepts no yes for this long after it has shown a new risk. */
const READING_MS = 1000

/**
 * Answers yes with `y`, or with `answer`. On a busy swarm a new risk can appear at that moment and withdraw the yes. The
 * answer is repeated only if the screen says so. A lost key fails the test.
 */
export async function confirmQuestion(
  terminal: Terminal,
  answer: () => void = () => terminal.press('y'),
): Promise<void> {
  await terminal.waitForScreen(HINT)
  answer()
  const screen = await terminal.waitForScreen(shown => !OPEN.test(shown) || shown.includes(WITHDRAWN))
  if (!OPEN.test(screen)) return
  // This key deletes a typed name and replaces the remark, so that another withdrawal can be seen.
  terminal.press('ctrl+u')
  await terminal.waitForScreen(shown => !shown.includes(WITHDRAWN))
  await sleep(READING_MS)
  return confirmQuestion(terminal, answer)
}
