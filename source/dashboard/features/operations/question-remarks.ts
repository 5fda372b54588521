import { assertNever } from '../../../basics/assert-never.ts'
import type { Consequence } from '../../../operations/consequences/consequence.ts'
import { formatKey } from '../../state/key-groups.ts'
import { isNonLatinKey, LAYOUT_NOTICE } from '../../state/keyboard-layout.ts'
import type { OpenQuestion, RejectedKey } from '../../state/operations.ts'

/** Sentences above the answers: the new risks, and why the last key was not an answer. */
export function questionRemarks({ rejectedKey, newRisks, question }: OpenQuestion): readonly Consequence[] {
  const isName = question.confirmation.kind === 'type'
  const isRefused = rejectedKey?.kind === 'overtaken'
  const [first = '', ...more] = newRisks?.texts ?? []
  const text = more.length === 0 ? first : `${first}, and ${more.length} more`
  const news = (sentence: string): Consequence => ({ weight: newRisks?.weight ?? 'warning', text: sentence })
  return [
    ...(isRefused ? [news(`Not done yet, this is new: ${text}${isName ? '' : '. Press y again to confirm'}`)] : []),
    ...(newRisks?.isHighlighted && !isRefused ? [news(`New while you were reading: ${text}`)] : []),
    ...(rejectedKey === null || isRefused ? [] : [warning(explainRejectedKey(rejectedKey, isName))]),
  ]
}

const warning = (text: string): Consequence => ({ weight: 'warning', text })

function explainRejectedKey({ kind, key }: RejectedKey, isName: boolean): string {
  if (!isName && isNonLatinKey(key)) return LAYOUT_NOTICE
  const name = formatKey(key)
  switch (kind) {
    case 'early':
      return `${name} came before you could read this. ${isName ? 'Type the name now.' : 'Press it again.'}`
    case 'typed':
      return 'Typed text is ignored. Press y twice to confirm, or Esc to cancel.'
    case 'repeat':
      return 'Press y once more to confirm, or Esc to cancel'
    case 'other':
    case 'overtaken':
      return `${name} isn't an answer. Press y or n.`
    default:
      return assertNever(kind)
  }
}
