import type { Shown } from './dashboard-screen.ts'
import type { Terminal } from './terminal.ts'

const HINT = /Esc cancel {3}(?:g \w+ {3})?\? (?:details|summary)/
const PLANNING = 'Still working out the effects…'
const OPEN = new RegExp(`${HINT.source}|read first|Esc takes it back`)

export const showsQuestion = (screen: string): boolean => OPEN.test(screen) || screen.includes(PLANNING)

/** An open question that accepts keys and shows its plan. */
export const QUESTION_WITH_PLAN: readonly Shown[] = [HINT, screen => !screen.includes(PLANNING)]

/**
 * Answers yes with `y`, or with `answer`. On a busy swarm the consequences can get worse at that moment. The question
 * then ignores the first answer and needs a second one.
 */
export async function confirmQuestion(
  terminal: Terminal,
  answer: () => void = () => terminal.press('y'),
): Promise<void> {
  for (let tries = 0; tries < MAX_TRIES; tries += 1) {
    answer()
    const isAnswered = await terminal
      .waitForScreen(screen => !OPEN.test(screen), { limitMs: 2_000 })
      .then(
        () => true,
        () => false,
      )
    if (isAnswered) return
  }
  throw new Error(`the question is still open after ${MAX_TRIES} answers:\n${terminal.screen()}`)
}

const MAX_TRIES = 10
