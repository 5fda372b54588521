/** A form that the user fills in. The text of the field in focus is that of its prompt. */
export type OpenForm = {
  readonly kind: 'service' | 'init' | 'join'
  readonly focus: string
  /** By the name of the field. */
  readonly values: FormValues
  /** The command was copied, and no key was pressed since. */
  readonly isCopied?: true
  /** Hides the join token, for a cast. */
  readonly isMasked?: true
}

export type FormValues = Readonly<Record<string, string>>
