import { lstatSync, readlinkSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { isAbsolute, join } from 'node:path'
import { explainFileError } from '../../files/file-error.ts'
import { readTextFile } from '../../files/read-text-file.ts'
import type { Configuration } from './configuration.ts'

export type LoadedConfiguration =
  /** `file`: null if there is none. */
  | {
      readonly ok: true
      readonly file: string | null
      readonly configuration: Configuration
      readonly warnings?: readonly string[]
    }
  /** `text`: one line for each error. */
  | { readonly ok: false; readonly text: string }

/** Loads the parser only if there is a file. */
export async function loadConfiguration(environment: NodeJS.ProcessEnv): Promise<LoadedConfiguration> {
  let file = getConfigurationFile(environment)
  try {
    const others = OTHER_ENDINGS.map(ending => file.replace(/yaml$/, ending))
    const [first, second] = [file, ...others].filter(name => lstatSync(name, { throwIfNoEntry: false }) !== undefined)
    if (first === undefined) return { ok: true, file: null, configuration: {} }
    file = first
    const stats = statSync(file, { throwIfNoEntry: false })
    if (stats === undefined) {
      const text = `${file} is a link to ${readlinkSync(file)}, which does not exist: correct the link or remove it`
      return { ok: false, text }
    }
    if (!stats.isFile()) return { ok: false, text: `${file} is not a file: remove it, or replace it with a file` }
    const { parseConfiguration } = await import('./parse-configuration.ts')
    const read = await readTextFile(file, { maxBytes: MAX_FILE_BYTES })
    if (!read.ok) return { ok: false, text: `Can't read ${file}: ${read.reason}` }
    const parsed = parseConfiguration(read.text, file)
    if (!parsed.ok) return parsed
    const ignored = second === undefined ? [] : [`${second} is ignored, because ${file} exists: remove one of them`]
    const warnings = [...parsed.warnings, ...ignored]
    return { ok: true, file, configuration: parsed.configuration, ...(warnings.length > 0 && { warnings }) }
  } catch (error) {
    if (error instanceof Error && 'code' in error)
      return { ok: false, text: `Can't read ${file}: ${explainFileError(error)}` }
    throw error
  }
}

/** Ignores a relative path. Source: XDG Base Directory Specification */
function getConfigurationFile({ XDG_CONFIG_HOME = '' }: NodeJS.ProcessEnv): string {
  const home = isAbsolute(XDG_CONFIG_HOME) ? XDG_CONFIG_HOME : join(homedir(), '.config')
  return join(home, 'swarmtop', 'config.yaml')
}

/** Notepad adds `.txt` to the name. */
const OTHER_ENDINGS = ['yml', 'yaml.txt']

const MAX_FILE_BYTES = 1024 * 1024
