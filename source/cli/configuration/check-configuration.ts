import { getField } from '../../basics/objects.ts'
import { explainInvalidRuleUrl } from '../../engine/nodes/node-rules.ts'
import { formatSuggestion, formatUnknownKey, formatUnknownName, type ProblemAtPath } from '../../files/yaml-problems.ts'
import { quoteForMessage } from '../../files/yaml-values.ts'
import type { ConfigurationText } from './configuration-schema.ts'
import { DASHBOARD_NAMES } from './dashboard-names.ts'
import { findClashes, rebindKeys } from './rebind-keys.ts'

const { bindings, columnsByTable } = DASHBOARD_NAMES

/** Checks the names in the file and conflicts between its keys, which the schema can't check. */
export function checkConfiguration(text: ConfigurationText): readonly ProblemAtPath[] {
  return [...checkColumns(text), ...checkKeys(text), ...checkNodeUrls(text)]
}

/** Finds shared paths that are valid, but probably match no mount. */
export function findDoubtfulPaths({ 'shared-paths': paths = [] }: ConfigurationText): readonly ProblemAtPath[] {
  return paths.flatMap((shared, index) => {
    const text = explainDoubtfulPath(shared)
    return text === null ? [] : { path: ['shared-paths', index], text }
  })
}

function explainDoubtfulPath(path: string): string | null {
  const folders = path.split(PATH_SEPARATOR).map(part => part.replace(FINAL_WILDCARD, ''))
  if (folders.some(folder => /[*?{]/.test(folder)))
    return 'shared-paths takes no wildcards: list each folder, as in [/mnt/a, /mnt/b]'
  if (folders[0] === path) return null
  return PATH_SEPARATOR.test(path)
    ? `This is read as one path: write [${folders.filter(Boolean).join(', ')}]`
    : `shared-paths takes no wildcards: write ${folders[0]}, which includes its subfolders`
}

const PATH_SEPARATOR = /[\s,;:]+(?=\/|$)/
const FINAL_WILDCARD = /(?<=.)\/\*[/*]*$/

function checkNodeUrls({ nodes }: ConfigurationText): readonly ProblemAtPath[] {
  return Object.entries(nodes).flatMap(([pattern, url]) => {
    const text = explainInvalidRuleUrl(url)
    return text === null ? [] : [{ path: ['nodes', pattern], text }]
  })
}

function checkColumns({ columns }: ConfigurationText): readonly ProblemAtPath[] {
  return Object.entries(columns).flatMap(([name, columnNames]): readonly ProblemAtPath[] => {
    const path = ['columns', name]
    const known = getField(columnsByTable, name)
    if (known === undefined) return [{ path, text: formatUnknownKey(['columns'], name, Object.keys(columnsByTable)) }]
    return columnNames.flatMap((column, index) =>
      checkColumn([...path, index], { name, known }, column, columnNames.slice(0, index)),
    )
  })
}

function checkColumn(
  path: ProblemAtPath['path'],
  table: { readonly name: string; readonly known: readonly string[] },
  column: string,
  earlier: readonly string[],
): readonly ProblemAtPath[] {
  if (!table.known.includes(column)) {
    const text = `${table.name} has no column ${quoteForMessage(column)}: ${formatSuggestion(column, table.known)}`
    return [{ path, text }]
  }
  return earlier.includes(column) ? [{ path, text: `The column ${column} is listed twice: remove one` }] : []
}

function checkKeys({ keys }: ConfigurationText): readonly ProblemAtPath[] {
  const names = bindings.map(({ name }) => name)
  const unknown = Object.keys(keys).filter(name => !names.includes(name))
  if (unknown.length > 0) {
    return unknown.map(name => ({ path: ['keys', name], text: formatUnknownName('action', name, names) }))
  }
  return findClashes(rebindKeys(bindings, keys), bindings).map(({ name, text }) => ({
    path: ['keys', name],
    text,
  }))
}
