import {
  findSubjects,
  targetKindOf,
  typedValueOf,
  type ValueRequest,
} from '../../../operations/values/value-request.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'

/** The text before a value that is being typed. */
export function valuePromptLabel({ kind, targets }: ValueRequest): string {
  const names = targets.length === 1 ? (targets[0]?.name ?? '') : `${targets.length} ${targetKindOf(kind)}s`
  return `${typedValueOf(kind).label(names)}: `
}

/** The hint of the operation, and the keys of the prompt. */
export function valueHint(request: ValueRequest, cluster: Cluster): string {
  const { hint, initialText } = typedValueOf(request.kind)
  const keys = `Enter next  Esc cancel${initialText === undefined ? '' : '  Ctrl+U clear'}`
  return hint === undefined ? keys : `${hint(findSubjects(request, cluster), cluster)}   ${keys}`
}
