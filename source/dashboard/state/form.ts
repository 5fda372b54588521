import type { OnService } from '../../operations/changes/service-operation.ts'
import type { ProposedEdit } from '../../operations/edit-service.ts'
import type { SpecEdit } from '../../operations/service-edit/merge-specs.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { ContentRequest } from './secret-request.ts'

/** A form that the user fills in. The text of the field in focus is that of its prompt. */
export type OpenForm = FormSubject & {
  readonly focus: string
  /** By the name of the field. */
  readonly values: FormValues
  /** The result of copying the command, until the next key. */
  readonly copyNote?: string
  /** Hides the join token, for a cast. */
  readonly isMasked?: true
  /** Replaces the preview in a cast. */
  readonly maskedPreview?: FormPreview
}

type FormSubject =
  | { readonly kind: 'service' | 'init' | 'join' | 'promote' }
  | { readonly kind: 'edit'; readonly service: FormService; readonly variables: readonly VariableRow[] }
  | { readonly kind: 'content'; readonly request: ContentRequest; readonly hiddenText: string }
  | { readonly kind: 'unlock'; readonly name: string; readonly hiddenText: string }

/** A form whose only field shows nothing of its text. */
export type HiddenForm = Extract<OpenForm, { readonly hiddenText: string }>

export type ContentForm = OpenForm & { readonly kind: 'content' }

export type EditForm = OpenForm & { readonly kind: 'edit' }

/** A variable in the form of a service. Its edited value is in the form's `values`, even while it is masked. */
export type VariableRow = {
  readonly name: string
  /** The value in the service. `null` for a new variable. */
  readonly stored: string | null
  readonly masking: RowMasking
  readonly isRemoved: boolean
  /** The value from a pasted file, if it differs from the file's text. */
  readonly alteredValue?: string | null
}

type RowMasking =
  /** Hidden. A stored value starts in this state, and so does a typed password. */
  | 'masked'
  /** Visible, because the user has typed or pasted the whole value. */
  | 'typed'
  /** Visible at the user's request. The edited value may contain parts of the stored one. */
  | 'revealed'
  /** Hidden after it was revealed and edited. It may still contain parts of the stored value. */
  | 'masked-again'

/** Reveals masked values in forms and questions, where letters are text. Many terminals take Ctrl+V for pasting. */
export const REVEAL_KEY = 'ctrl+o'

export type FormValues = Readonly<Record<string, string>>

/** The command that does the same, or a sentence that says why there is none yet. */
export type FormPreview = { readonly command: string } | string

/** The service of a form, with its spec at the time when the form was opened. */
export type FormService = OnService & { readonly spec: ApiServiceSpec }

/**
 * An edit of a service in a form or a file, until the engine accepts it. It stays in memory. `text`: the file as the
 * user has saved it. Its masks stand for the values in `after`, from which it was made. `revealed`: the names of the
 * variables that are not masked. A file masks all of them or none.
 */
export type EditDraft = OnService &
  SpecEdit & { readonly kind: 'form' | 'file'; readonly text?: string; readonly revealed: readonly string[] }

/** `draft`: `null` for a command, which stays in the history of the prompt. `form`: as it was submitted. */
export type EditProposal = {
  readonly operation: ProposedEdit
  readonly draft: EditDraft | null
  readonly form?: EditForm
}

/** `unfinished`: the user has left the file with an error, or the editor has failed. `failed`: it did not run. */
export type EditorResult =
  | { readonly kind: 'edited'; readonly spec: ApiServiceSpec }
  | { readonly kind: 'unchanged' | 'unfinished' }
  | { readonly kind: 'failed'; readonly text: string }
