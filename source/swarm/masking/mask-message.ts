import { maskCommandPasswords } from './find-passwords.ts'
import { START_ERRORS } from './mask-commands.ts'
import { maskQuotedValues } from './mask-quoted-values.ts'
import { createTextMasker, type TextMasker } from './mask-text.ts'

/**
 * Masks the passwords in a message of an engine. Unlike `maskTextStrictly`, keeps the other arguments of a command.
 * The kernel's reason is split off first: its colon would count as part of a password, and the table of errors needs it.
 */
export const maskMessage: TextMasker = createTextMasker(message =>
  maskQuotedValues(message)
    .split(START_ERRORS)
    .map((part, index) => (index % 2 === 1 ? part : maskCommandPasswords(part)))
    .join(''),
)
