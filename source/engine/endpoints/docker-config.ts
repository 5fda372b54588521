import { join } from 'node:path'
import { isJsonObject } from '../../basics/objects.ts'
import { quoteForShell } from '../../basics/shell-command.ts'
import { readWholeFile } from '../../files/read-text-file.ts'

/** The settings of the docker CLI's `config.json` that swarmtop uses. */
export type DockerConfig = {
  /** The context set by `docker context use`, or `''`. */
  readonly currentContext: string
  /** `HttpHeaders`, by name. Their values are secrets. */
  readonly headers: Readonly<Record<string, string>>
  /** One sentence about errors in the file, or `''`. */
  readonly warning: string
}

/** Reads `config.json`. Like docker, it ignores a broken file and fields with a wrong type. */
export async function readDockerConfig(directory: string): Promise<DockerConfig> {
  const file = join(directory, 'config.json')
  const read = await readDockerJson(file, parseFirstValue)
  if (!read.ok) {
    if (read.isMissing) return EMPTY_CONFIG
    const isForbidden = read.code === 'EACCES' || read.code === 'EPERM'
    const fix = isForbidden ? `run sudo chown -R $USER ${quoteForShell(directory)}` : 'correct or delete it'
    return { ...EMPTY_CONFIG, warning: `${file} is not used: ${read.reason}; ${fix}` }
  }
  const { value } = read
  const currentContext = readFieldIgnoringCase(value, 'currentContext') ?? ''
  const headers = readFieldIgnoringCase(value, 'HttpHeaders') ?? {}
  const errors = [
    ...(value === null || isJsonObject(value) ? [] : ['it is not a JSON object']),
    ...(typeof currentContext === 'string' ? [] : ['currentContext is not a text']),
    ...(isJsonObject(headers) && Object.values(headers).every(text => typeof text === 'string')
      ? []
      : ['HttpHeaders may only contain texts']),
  ]
  return {
    currentContext: typeof currentContext === 'string' ? currentContext : '',
    headers: isJsonObject(headers) ? Object.fromEntries(Object.entries(headers).filter(isTextEntry)) : {},
    warning: errors.length === 0 ? '' : `Can't use all of ${file}: ${errors.join(', ')}`,
  }
}

const EMPTY_CONFIG: DockerConfig = { currentContext: '', headers: {}, warning: '' }

const isTextEntry = (entry: readonly [string, unknown]): entry is [string, string] => typeof entry[1] === 'string'

/** `reason`: a clause that follows "Can't read FILE: ". */
type JsonFileResult =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly isMissing: boolean; readonly code: string; readonly reason: string }

/**
 * Reads a JSON file of the docker CLI. Files with a byte-order mark or in UTF-16 are refused: docker ignores them, and
 * swarmtop must connect to the same engine as docker.
 */
export async function readDockerJson(
  file: string,
  parse = (text: string): unknown => JSON.parse(text),
): Promise<JsonFileResult> {
  const read = await readWholeFile(file, { maxBytes: MAX_FILE_BYTES })
  if (!read.ok) return { ...read, isMissing: read.code === 'ENOENT' || read.code === 'ENOTDIR' }
  const text = String(read.bytes)
  if (/^(?:\ufeff|\ufffd\ufffd)/.test(text))
    return refuseFile("it begins with a byte-order mark, which docker can't read; save it as plain UTF-8")
  try {
    return { ok: true, value: parse(text) }
  } catch {
    return refuseFile('it is not JSON')
  }
}

const refuseFile = (reason: string) => ({ ok: false, isMissing: false, code: '', reason }) as const

const MAX_FILE_BYTES = 16 * 1024 * 1024

/**
 * Parses the first JSON value of a text and ignores the rest, like Go's `json.Decoder`: docker accepts a `config.json`
 * with an extra bracket at the end. Returns `null` for an empty text.
 */
export function parseFirstValue(text: string): unknown {
  let depth = 0
  for (const { 0: token, index } of text.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]/gs)) {
    if (token === '{' || token === '[') depth += 1
    else if (token === '}' || token === ']') depth -= 1
    if (depth <= 0) return JSON.parse(text.slice(0, index + token.length))
  }
  return text.trim() === '' ? null : JSON.parse(text)
}

/** Reads a field whose name may be in any letter case, like Go. The last such field counts. */
export function readFieldIgnoringCase(value: unknown, name: string): unknown {
  if (typeof value !== 'object' || value === null) return undefined
  return Object.entries(value).findLast(([key]) => key.toLowerCase() === name.toLowerCase())?.[1]
}
