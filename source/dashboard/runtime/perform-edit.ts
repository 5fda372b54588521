import { visibleText } from '../../basics/visible-text.ts'
import type { EditProblem } from '../../operations/service-edit/check-edit.ts'
import {
  listChangedPaths,
  readPath,
  type SpecEdit,
  type SpecPath,
  writePath,
} from '../../operations/service-edit/merge-specs.ts'
import { completeReferences } from '../../operations/service-edit/references.ts'
import { checkServiceSpec } from '../../simulator/control-api/check-service.ts'
import { convertServiceSpec } from '../../simulator/control-api/convert-service.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { removeRpcPrefix } from '../../swarm/connection/engine-problem.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { type FileProblem, formatSpecFile, locateProblem, parseSpecFile } from '../features/edit/spec-file.ts'
import type { Effect } from '../state/effect.ts'
import type { EditDraft, EditorResult } from '../state/form.ts'
import type { TerminalPort } from './terminal-port.ts'

type EditSpec = Effect & { readonly kind: 'edit-spec' }

/** Opens the spec in the user's editor, and again after each error, until it is valid or the user leaves it as it is. */
export async function editSpec(
  effect: EditSpec,
  terminal: Pick<TerminalPort, 'edit'>,
): Promise<{ readonly draft: EditDraft; readonly result: EditorResult }> {
  const draft = switchMasks(effect)
  const name = `service-${draft.name.replace(/[^\w.-]+/g, '_').slice(0, 100)}.yaml`
  let current = draft
  let text = draft.text ?? formatSpecFile(draft.after, showsValues(draft), effect.revealKey)
  let problem = effect.problem && locateProblem(text, effect.problem)
  const end = (result: EditorResult) => ({ draft: current, result })
  for (;;) {
    const isKept = current.text !== undefined
    const saved = await terminal.edit({ name, text: formatFirstLine(problem, isKept) + text })
    if (typeof saved === 'string') return end({ kind: 'failed', text: saved })
    const edited = saved.text.replace(FIRST_LINE, '')
    if (problem !== null && isKept && edited === text) return end({ kind: 'unfinished' })
    text = edited
    current = { ...draft, text }
    if (text.replace(/#.*/g, '').trim() === '') return end({ kind: 'unchanged' })
    const parsed = parseSpecFile(text, draft.after, showsValues(draft))
    if ('spec' in parsed && isSameSpec(parsed.spec, draft.before)) return end({ kind: 'unchanged' })
    if (saved.hasFailed) return end({ kind: 'unfinished' })
    if ('spec' in parsed) {
      const refusal = findRefusal({ before: draft.before, after: parsed.spec })
      if (refusal === null) return end({ kind: 'edited', spec: parsed.spec })
      problem = locateProblem(text, refusal)
    } else problem = parsed
  }
}

const showsValues = ({ revealed }: Pick<EditDraft, 'revealed'>): boolean => revealed.length > 0

/** Writes a kept file again if the user has revealed or masked the values since. A file with an error stays as it is. */
function switchMasks(effect: EditSpec): EditDraft {
  const { draft, revealed, revealKey } = effect
  if (draft.text === undefined) return { ...draft, revealed }
  if (showsValues(draft) === showsValues(effect)) return draft
  const parsed = parseSpecFile(draft.text, draft.after, showsValues(draft))
  if (!('spec' in parsed)) return draft
  return { ...draft, revealed, after: parsed.spec, text: formatSpecFile(parsed.spec, showsValues(effect), revealKey) }
}

/** This line moves the others down by one. */
function formatFirstLine(problem: FileProblem | null, isKept: boolean): string {
  if (problem === null) return isKept ? '# NOT SENT: this file has your last edit.\n' : ''
  return `# ERROR${problem.line === null ? '' : ` in line ${problem.line + 1}`}: ${visibleText(problem.text)}\n`
}

const FIRST_LINE = /^# (?:ERROR|NOT SENT)\b.*\n/

/** Checks the spec as a manager does. Its messages have no place, so the place is the change that causes the message. */
function findRefusal(edit: SpecEdit): EditProblem | null {
  const { before } = edit
  const after = completeReferences(edit)
  const text = checkAsManager(after)
  // The real manager has accepted the spec before, so it has other rules.
  if (text === null || checkAsManager(before) !== null) return null
  const isCause = (path: SpecPath): boolean => checkAsManager(writePath(after, path, readPath(before, path))) !== text
  return { path: listChangedPaths(before, after).find(isCause) ?? [], text }
}

function checkAsManager(spec: ApiServiceSpec): string | null {
  const converted = convertServiceSpec(spec)
  const checked = converted.ok ? checkServiceSpec(converted.value) : converted
  return checked.ok ? null : removeRpcPrefix(checked.refusal.message)
}
