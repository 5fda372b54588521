import { validateHeaderName, validateHeaderValue } from 'node:http'
import { configurationFailed, type EngineResult, okResult } from '../engine.ts'

/** The user's headers for every call, by name. Their values are secrets. */
export type CustomHeaders = Readonly<Record<string, string>>

/**
 * Returns the headers of `DOCKER_CUSTOM_HEADERS`. If it is not set, returns those of `config.json`.
 * Source: docker/cli cli/command/cli_options.go (withCustomHeadersFromEnv)
 */
export function chooseCustomHeaders(
  variable: string | undefined,
  configHeaders: CustomHeaders,
): EngineResult<CustomHeaders> {
  if (!variable)
    return checkHeaders(Object.entries(configHeaders), 'HttpHeaders in the docker config.json', 'correct or remove it')
  const pairs = readFirstRecord(variable)?.map(splitPair)
  if (pairs?.every(pair => pair !== null)) return checkHeaders(pairs, 'DOCKER_CUSTOM_HEADERS', EXAMPLE)
  return configurationFailed(`DOCKER_CUSTOM_HEADERS is not a list of headers; ${EXAMPLE}`)
}

const EXAMPLE = 'write it as X-One=1,"X-Two=a,b"'

type Pair = readonly [name: string, value: string]

function splitPair(text: string): Pair | null {
  const [, name = '', value = ''] = /^([^=]*)=(.*)$/s.exec(text) ?? []
  return name.trim() === '' ? null : [name.trim(), value]
}

/**
 * Checks the headers. If two names differ only in letter case, the last one counts. Characters beyond ASCII are sent as
 * UTF-8. An error contains the number of the header, not its name: in `Authorization: Basic eA==`, the text before the
 * first `=` contains the secret.
 */
function checkHeaders(pairs: readonly Pair[], origin: string, fix: string): EngineResult<CustomHeaders> {
  const headers = new Map<string, string>()
  for (const [index, [name, text]] of pairs.entries()) {
    const value = Buffer.from(text.trim()).toString('latin1')
    try {
      validateHeaderName(name)
      validateHeaderValue(name, value)
    } catch {
      return configurationFailed(`${origin}: the name or the value of header ${index + 1} is not valid in HTTP; ${fix}`)
    }
    if (!RESERVED.has(name.toLowerCase())) headers.set(name.toLowerCase(), value)
  }
  return okResult(Object.fromEntries(headers))
}

/** Headers that docker always sets itself, so that the user's values are ignored. */
const RESERVED = new Set(['host', 'user-agent', 'content-type', 'content-length', 'transfer-encoding', 'trailer'])

/** Returns the CSV fields of the first line that is not empty, or `null` if its quotes are wrong. */
function readFirstRecord(text: string): readonly string[] | null {
  const fields: string[] = []
  const field = /(?:"((?:[^"]|"")*)"|([^",\r\n]*))(,|\r?\n|$)/y
  field.lastIndex = /^[\r\n]*/.exec(text)?.[0].length ?? 0
  for (;;) {
    const found = field.exec(text)
    if (found === null) return null
    const [, quoted, plain = '', end] = found
    fields.push(quoted?.replaceAll('""', '"') ?? plain)
    if (end !== ',') return fields
  }
}
