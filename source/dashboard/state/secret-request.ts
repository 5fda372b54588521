import type { OperationOf } from '../../operations/operation.ts'
import type { Rotation, SecretVersions } from '../../operations/secrets/secret-versions.ts'
import type { SecretContent, SecretKind } from '../../swarm/rules/secret-rules.ts'

/** A command for secrets or configs, before its question. Names may also be IDs. */
export type SecretRequest =
  | (ContentAction & { readonly parts: readonly [NamedContent, ...NamedContent[]] })
  | { readonly action: 'edit'; readonly kind: 'config'; readonly name: string }
  | {
      readonly action: 'remove'
      readonly kind: SecretKind
      readonly names: readonly string[]
      readonly isForced: boolean
    }
  | { readonly action: 'prune'; readonly kind: SecretKind }

/** `kind`: `null` if each name decides. Only a rotation takes several contents. */
export type ContentAction =
  | { readonly action: 'create'; readonly kind: SecretKind }
  | { readonly action: 'rotate'; readonly kind: SecretKind | null }

/** `files`: empty if the user has typed or edited the content. */
export type NamedContent = { readonly name: string; readonly files: readonly string[]; readonly content: SecretContent }

/** A request whose content the user types. */
export type ContentRequest = ContentAction & { readonly name: string }

/** A request whose contents are in files. For a secret, a `file` may be a password that was typed there by mistake. */
export type FileRequest = ContentAction & {
  readonly sources: readonly { readonly name: string; readonly file: string }[]
}

/** The request with the objects that it is about, as the engine has them now. */
export type SecretLookup =
  | { readonly action: 'create'; readonly operation: OperationOf<`create-${SecretKind}`> }
  | { readonly action: 'rotate'; readonly rotation: Rotation }
  /** `contents`: by ID. */
  | {
      readonly action: 'edit'
      readonly versions: SecretVersions
      readonly contents: Readonly<Record<string, SecretContent>>
    }
  | {
      readonly action: 'remove' | 'prune'
      readonly kind: SecretKind
      readonly operations: readonly OperationOf<`remove-${SecretKind}`>[]
    }

/** A config in the editor. `isRotating`: services use different versions of it, so an unchanged text continues that. */
export type ConfigEdit = {
  readonly id: string
  readonly name: string
  readonly stored: SecretContent
  readonly isRotating: boolean
}

/** In each event, a text is the sentence that says why there is no result. */
export type SecretEvent =
  | { readonly kind: 'content-read'; readonly requestId: number; readonly result: SecretRequest | string }
  | { readonly kind: 'secrets-looked-up'; readonly requestId: number; readonly result: SecretLookup | string }
  | { readonly kind: 'config-edited'; readonly edit: ConfigEdit; readonly result: EditedConfig | string }

/** `hasFailed`: the editor has ended with an error. */
export type EditedConfig = { readonly content: SecretContent; readonly hasFailed: boolean }

export type SecretEffect =
  | { readonly kind: 'read-content'; readonly requestId: number; readonly request: FileRequest }
  | {
      readonly kind: 'look-up-secrets'
      readonly requestId: number
      readonly host: number
      readonly request: SecretRequest
    }
  | { readonly kind: 'edit-config'; readonly edit: ConfigEdit; readonly draft: SecretContent | null }
