import { MASK } from './masking.ts'

/**
 * Masks the values that errors of Docker quote from stack files, files of variables and specs. Such a value is often a
 * password: characters such as `$`, `*` and `{{` make it invalid. Its name may be missing or harmless.
 */
export const maskQuotedValues = (text: string): string =>
  QUOTING_WORDS.test(text) ? QUOTING_ERRORS.reduce((masked, error) => masked.replace(error, `$1${MASK}`), text) : text

/** Fast path: each of the errors has one of these words. */
export const QUOTING_WORDS = /invalid |variable|yaml|anchor|!!|expanding|unterminated|escape any|volume/i

/** The first group of each pattern is kept. A value can contain any character, so most end only with their line. */
const QUOTING_ERRORS: readonly RegExp[] = [
  // Interpolation. Source: docker/cli cli/compose/interpolation, compose-spec/compose-go interpolation
  /(invalid interpolation format for .{1,300}?: \\*")(?!required variable \w+ is missing a value).*?(?="[;.] you may need|$)/gim,
  /(escape any \$ with another \$\.\n).+/g,
  /(invalid template: \\*").*?(?="?$)/gim,

  // YAML
  /(unknown anchor ').*?(?=' referenced|$)/gm,
  /(cannot (?:decode|construct|unmarshal) !!\w+ `).*?(?=` (?:as|into) |$)/gm,
  /(invalid map key: ).+/g,

  // Files of variables. The bytes are the whole line in decimal.
  /(: variable ').*?(?=' contains whitespaces|$)/gm,
  /(no variable name on line ').*?(?='?$)/gm,
  /(invalid utf8 bytes at line \d+: ).+/g,
  /(in variable name \\*").*?(?="?$)/gm,
  /(unterminated quoted value ).+/g,

  // Options of the CLI, the engine and runc
  /(invalid argument \\*").{0,2000}?(?=\\*" for \\*"(?:-e, )?--env(?:-add)?\\*" flag)/g,
  /(invalid environment variable:? )(?!name cannot be empty|missing '=').+/g,

  // On Engine 20.10, a failed mount quotes the password of a share. A comma in it is doubled.
  /((?:mount local volume|mounting volume with options): .{1,600}?[ ,'](?:pass(?:word2?)?|secret)=)(?:,,|[^,\n])+?(?=,(?!,)|: [a-z /]+$|$)/gm,

  // Templates. Go's error repeats a part of the value. A field in a well-formed template is no password.
  // Source: moby/swarmkit template/expand.go (expandEnv)
  /(expanding env \\*"[\w.-]{0,200}=?).*?(?=\\*": template: |$)/gm,
  /(expanding env .{1,250}?": template: ).+?(?=: can't evaluate field \w+ in type |$)/gm,
]
