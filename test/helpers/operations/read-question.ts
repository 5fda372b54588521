import type { Operation } from '../../../source/operations/operation.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import type { Confirmation } from '../../../source/operations/questions/question.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { clusterOf, wellReading } from '../builders/cluster.ts'

/**
 * Formats a question as text: `!!` marks a danger and `!` a warning. The last line shows the answer that Enter gives,
 * or the name that has to be typed.
 */
export function readQuestion(operation: Operation, fields: Partial<ApiReading> = wellReading): readonly string[] {
  const { title, consequences, confirmation } = createQuestion(operation, clusterOf(fields))
  const marks = { info: '', warning: '! ', danger: '!! ' }
  return [
    title,
    ...consequences.map(({ weight, text, fullText = text }) => `${marks[weight]}${fullText}`),
    sayConfirmation(confirmation),
  ]
}

function sayConfirmation(confirmation: Confirmation): string {
  if (confirmation.kind === 'type') return `type: ${confirmation.name}`
  return confirmation.kind === 'enter' ? 'Enter: yes' : 'Enter: no'
}
