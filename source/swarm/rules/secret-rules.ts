/*
 * Secrets and configs follow the same rules. Only their size limits differ, so "secret" in a name stands for both.
 * Source: moby/swarmkit manager/controlapi/{secret,config,common}.go
 */

export const SECRET_KINDS = ['secret', 'config'] as const
export type SecretKind = (typeof SECRET_KINDS)[number]

/** The content of a secret or config. An object, so that no text contains it by mistake. */
export type SecretContent = { readonly base64: string }

export const MAX_SECRET_NAME_LENGTH = 64

export const isValidSecretName = (name: string): boolean =>
  name.length <= MAX_SECRET_NAME_LENGTH && /^[a-z\d](?:[\w.-]*[a-z\d])?$/i.test(name)

export const isSameSecretName = (one: string, other: string): boolean => one.toLowerCase() === other.toLowerCase()

/** The content must be smaller than this. */
export const CONTENT_LIMIT_BYTES: Readonly<Record<SecretKind, number>> = { secret: 500 * 1024, config: 1000 * 1024 }
