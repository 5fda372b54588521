import { isJsonObject, type JsonObject } from '../basics/objects.ts'
import { SECRET_KINDS } from '../swarm/rules/secret-rules.ts'

/**
 * Converts an entry of an older recording to the present format. Older versions stored sentences for the result of an
 * operation or a sequence, the title of a sequence, and the nodes of a maintenance. The sentences stay as they are.
 */
export function upgradeEntry(entry: unknown): unknown {
  if (!isJsonObject(entry)) return entry
  switch (entry.kind) {
    case 'operation':
      return {
        ...entry,
        operation: upgradeReplacement(repairLabels(entry.operation)),
        result: upgradeResult(entry.result, 'detail'),
      }
    case 'sequence': {
      const result = upgradeStop(upgradeResult(entry.result, 'stop'))
      if (typeof entry.name !== 'string') return { ...entry, result }
      const { name, ...rest } = entry
      return { ...rest, title: { action: 'text', names: [name], isUndo: false }, result }
    }
    case 'maintenance':
      return typeof entry.name === 'string' ? upgradeMaintenance(entry, entry.name) : entry
    default:
      return entry
  }
}

/**
 * Some versions stored the label changes of a maintenance as two texts. The added label is lost there, but the command
 * of the entry has it.
 */
function repairLabels(operation: unknown): unknown {
  if (!isJsonObject(operation) || !isJsonObject(operation.labels)) return operation
  const { set, unset } = operation.labels
  if (set !== '[object Object]' || typeof unset !== 'string') return operation
  return { ...operation, labels: { set: {}, unset: unset === '' ? [] : unset.split(',') } }
}

/** Some versions had one kind of operation for a single secret, and one for a single config. */
function upgradeReplacement(operation: unknown): unknown {
  if (!isJsonObject(operation)) return operation
  const { from, to, ...rest } = operation
  const kind = SECRET_KINDS.find(one => operation.kind === `replace-${one}`)
  return kind === undefined ? operation : { ...rest, kind: 'replace-versions', changes: [{ kind, from, to }] }
}

function upgradeStop(result: unknown): unknown {
  if (!isJsonObject(result) || !isJsonObject(result.stop) || result.stop.kind !== 'impossible') return result
  return { ...result, stop: { ...result.stop, operation: upgradeReplacement(result.stop.operation) } }
}

function upgradeResult(result: unknown, field: 'detail' | 'stop'): unknown {
  if (!isJsonObject(result) || typeof result.text !== 'string') return result
  const { text, ...rest } = result
  return { ...rest, [field]: { kind: 'text', text } }
}

/**
 * In older recordings, `name` has the names of the nodes. `text` has the names of the skipped nodes if the maintenance
 * is over, otherwise the reason.
 */
function upgradeMaintenance({ name: _, text, ...entry }: JsonObject, name: string): unknown {
  const isOver = entry.what === 'over'
  return {
    ...entry,
    nodes: splitNames(name),
    skipped: isOver && typeof text === 'string' ? splitNames(text) : [],
    reason: isOver ? '' : text,
  }
}

/** `w1, w2`. Names of nodes contain no commas. */
const splitNames = (names: string): readonly string[] => (names === '' ? [] : names.split(', '))
