import { assertNever } from '../../../basics/assert-never.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { hasSecretPart } from '../../../swarm/masking/masking.ts'
import { repositoryOf } from '../../../swarm/rules/images.ts'
import type { OperationTarget, ValueRequest } from '../../state/operations.ts'

/** The text before a value that is being typed. */
export function valuePromptLabel({ kind, targets }: ValueRequest): string {
  const [first] = targets
  const on =
    targets.length === 1 ? (first?.name ?? '') : `${targets.length} ${kind === 'label-node' ? 'nodes' : 'services'}`
  switch (kind) {
    case 'scale':
      return `Replicas of ${on}: `
    case 'change-image':
      return `Image of ${on}: `
    case 'label-node':
    case 'label-service':
      return `Labels of ${on}: `
    case 'set-history-limit':
      return 'Tasks to keep per slot: '
    default:
      return assertNever(kind)
  }
}

/** The present value, and how to write a new one. */
export function valueHint(request: ValueRequest, cluster: Cluster): string {
  switch (request.kind) {
    case 'scale':
      return `(now ${currentReplicas(request, cluster).join(', ')})   Enter next  Esc cancel`
    case 'change-image':
      return 'Enter next  Esc cancel  Ctrl+U clear'
    case 'label-node':
    case 'label-service':
      return 'zone=a sets, zone- removes   Enter next  Esc cancel'
    case 'set-history-limit':
      return `(now ${cluster.snapshot.swarm.historyLimit})   Enter next  Esc cancel`
    default:
      return assertNever(request.kind)
  }
}

/** The replicas or total completions of the services, without duplicates. */
function currentReplicas({ targets }: ValueRequest, { serviceById }: Cluster): readonly string[] {
  const values = targets.flatMap(({ id }) => {
    const mode = serviceById.get(id)?.service.mode
    if (mode?.kind === 'replicated') return `${mode.replicas}`
    return mode?.kind === 'replicated-job' ? `${mode.totalCompletions}` : []
  })
  return [...new Set(values)]
}

/**
 * The initial text of the prompt, and where its selection starts. The tag of an image is selected, because it is what
 * usually changes.
 */
export function defaultValue(
  { kind, targets }: ValueRequest,
  { serviceById }: Cluster,
): { text: string; from: number } {
  const [target] = targets
  if (kind !== 'change-image' || target === undefined) return { text: '', from: 0 }
  const image = (serviceById.get(target.id)?.service.image ?? '').replace(/@.*$/, '')
  return { text: image, from: Math.min(image.length, repositoryOf(image).length + 1) }
}

/** Completions for labels: those of the targets first, then those of other nodes or services. */
export function valueCandidates({ kind, targets }: ValueRequest, cluster: Cluster): readonly string[] {
  if (kind !== 'label-node' && kind !== 'label-service') return []
  const all = kind === 'label-node' ? nodeLabels(cluster) : serviceLabels(cluster)
  const targetLabels = targets.flatMap(({ id }) => Object.entries(all.get(id) ?? {}))
  const otherLabels = [...all.values()].flatMap(labels => Object.entries(labels))
  const labels = [
    ...targetLabels.map(formatLabel),
    ...targetLabels.map(([name]) => `${name}-`),
    ...otherLabels.map(formatLabel),
  ]
  return [...new Set(labels)]
}

type Labels = Readonly<Record<string, string>>

const nodeLabels = ({ nodes }: Cluster): ReadonlyMap<OperationTarget['id'], Labels> =>
  new Map(nodes.map(({ node }) => [node.id, node.labels]))

const serviceLabels = ({ services }: Cluster): ReadonlyMap<OperationTarget['id'], Labels> =>
  new Map(services.map(({ service }) => [service.id, service.labels]))

/** Leaves out a value that may contain a secret. */
function formatLabel([name, value]: readonly [name: string, value: string]): string {
  if (hasSecretPart(name, value)) return `${name}=`
  return `${name}=${/\s/.test(value) ? `"${value}"` : value}`
}
