import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { definitionOf, OPERATIONS, type Operation, type OperationKind, type OperationSubject } from '../operation.ts'
import { acceptValue, type InitialText, type Parsed, type TypedValue } from './typed-value.ts'

/** Operations whose definition has a `value`. */
export type ValueOperationKind = {
  [Kind in OperationKind]: (typeof OPERATIONS)[Kind] extends { readonly value: unknown } ? Kind : never
}[OperationKind]

/** An operation whose value the user is typing. Its targets stay the same even if the list on the screen changes. */
export type ValueRequest = { readonly kind: ValueOperationKind; readonly targets: readonly OperationTarget[] }

export type OperationTarget = { readonly id: string; readonly name: string }

export const SWARM_TARGET: OperationTarget = { id: '', name: 'the swarm' }

export type TargetKind = 'node' | 'service' | 'swarm'

export function targetKindOf(kind: ValueOperationKind): TargetKind {
  const { fields } = definitionOf({ kind })
  if ('nodeId' in fields) return 'node'
  return 'serviceId' in fields ? 'service' : 'swarm'
}

/** Returns one operation for each target, or the first error. */
export function parseValue(
  { kind, targets }: ValueRequest,
  text: string,
  cluster: Cluster,
): Parsed<readonly Operation[]> {
  const operations: Operation[] = []
  for (const target of targets) {
    const parsed = typedValueOf(kind).parse(text, findTarget(kind, target, cluster))
    if (!parsed.ok) return parsed
    operations.push(createOperation(kind, target, parsed.value))
  }
  return acceptValue(operations)
}

/** One operation for each target, with a value that the target does not have. */
export const createProbes = ({ kind, targets }: ValueRequest): readonly Operation[] =>
  targets.map(target => createOperation(kind, target, typedValueOf(kind).probe))

/** Why these targets cannot share one value; `null` if they can. */
export const explainTooManyTargets = ({ kind, targets }: ValueRequest): string | null =>
  targets.length > 1 ? (typedValueOf(kind).whyOnlyOne ?? null) : null

/** `null` if the prompt opens empty. */
export function findInitialText(request: ValueRequest, cluster: Cluster): InitialText | null {
  const [first] = findSubjects(request, cluster)
  const initial = first === undefined ? undefined : typedValueOf(request.kind).initialText?.(first)
  return initial === undefined || initial.text === '' ? null : initial
}

export const listValueCompletions = (request: ValueRequest, cluster: Cluster): readonly string[] =>
  typedValueOf(request.kind).completions?.(findSubjects(request, cluster), cluster) ?? []

/** The targets as in the last reading, without those that were removed. */
export const findSubjects = ({ kind, targets }: ValueRequest, cluster: Cluster): readonly OperationSubject[] =>
  targets.map(target => findTarget(kind, target, cluster)).filter(subject => subject !== undefined)

/** TypeScript can't infer that the definition with this `kind` accepts the subjects. */
export const typedValueOf = (kind: ValueOperationKind): TypedValue<object, OperationSubject> =>
  OPERATIONS[kind].value as TypedValue<object, OperationSubject>

function findTarget(kind: ValueOperationKind, { id }: OperationTarget, cluster: Cluster): OperationSubject | undefined {
  const targetKind = targetKindOf(kind)
  if (targetKind === 'swarm') return null
  return targetKind === 'node' ? cluster.nodeById.get(id) : cluster.serviceById.get(id)
}

/** The type of the definition ensures that `value` has all fields apart from the kind and the target. */
function createOperation(kind: ValueOperationKind, { id, name }: OperationTarget, value: object): Operation {
  const target = { node: { nodeId: id }, service: { serviceId: id }, swarm: {} }[targetKindOf(kind)]
  return { kind, ...target, name, ...value } as Operation
}
