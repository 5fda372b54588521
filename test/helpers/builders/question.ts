import type { OpenQuestion } from '../../../source/dashboard/state/operations.ts'
import type { Question } from '../../../source/operations/questions/question.ts'

/** An open question before the user has pressed a key. */
export function askedOf(question: Question, openedAt: number, change: Partial<OpenQuestion> = {}): OpenQuestion {
  const { action, confirmation } = question
  const selectedAnswer = confirmation.kind === 'enter' ? 'yes' : 'no'
  return {
    request: requestOf(action),
    question,
    selectedAnswer,
    isConfirmed: false,
    rejectedKey: null,
    newRisks: null,
    typedName: '',
    openedAt,
    baseQuestion: question,
    specFingerprints: {},
    planRequest: null,
    hasDetails: false,
    scrollOffset: 0,
    ...change,
  }
}

function requestOf(wish: Question['action']): OpenQuestion['request'] {
  switch (wish.kind) {
    case 'fault':
    case 'new-cluster':
      return wish
    case 'membership':
      return { kind: 'membership', change: wish }
    case 'sequence':
      return { kind: 'sequence', sequence: wish, extraConsequences: [] }
    default:
      return { kind: 'operations', operations: [wish] }
  }
}
