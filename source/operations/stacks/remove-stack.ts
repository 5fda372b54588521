import { formatNames } from '../../basics/name-lists.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { compareTexts, formatCount } from '../../basics/text.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { listStackServices } from '../../swarm/cluster/stacks.ts'
import { asObject, asText } from '../../swarm/snapshot/read-field.ts'
import { STACK_LABEL } from '../../swarm/snapshot/service.ts'
import {
  acceptedOutcome,
  type CallReply,
  type Calls,
  type RefusedCall,
  readRefusal,
  refusedBy,
  refusedOutcome,
} from '../changes/calls.ts'
import { type Consequence, info } from '../consequences/consequence.ts'
import { explainDataOfRemovedService } from '../data/data-effect.ts'
import { findDataOfService } from '../data/service-data.ts'
import type { OperationDefinition } from '../definition.ts'
import { type Progress, running, type WatchedOperation } from '../progress/progress.ts'
import type { RemovalRefusal } from '../progress/recorded-values.ts'
import { explainRemovedTasks, followRemovedTasks } from '../remove-service.ts'
import { danger } from '../risks/risk.ts'

/** Removes all services, secrets, configs and networks with the label of the stack. */
export type RemoveStack = { readonly kind: 'remove-stack'; readonly stack: string; readonly name: string }

export const removeStack: OperationDefinition<RemoveStack> = {
  fields: { stack: 'stack', name: 'stack' },
  title: ({ name }) => `Remove the stack ${name}?`,
  guard: ({ stack, name }, _, cluster) =>
    listStackServices(stack, cluster).length > 0 ? null : `The stack ${name} no longer has any services`,
  consequences: (operation, _, cluster) => explainRemoval(operation, cluster),
  data: ({ stack }, _, { cluster }) => ({
    otherRisks: listStackServices(stack, cluster).flatMap(entry =>
      explainDataOfRemovedService(findDataOfService(entry, cluster)),
    ),
  }),
  mayStopTasks: () => true,
  command: ({ stack }) => formatShellCommand(['docker', 'stack', 'rm'], [stack]),
  calls,
  follow: followRemoval,
  isRemoval: true,
}

/** The engine keeps objects that other services use. The result lists them. */
function explainRemoval({ stack, name }: RemoveStack, cluster: Cluster): readonly Consequence[] {
  const services = listStackServices(stack, cluster)
  return [
    danger(
      'removal',
      services,
      `Deletes the stack ${name}: services, secrets, configs and networks. You can't undo this.`,
    ),
    info(
      max =>
        `Removes ${formatCount(services.length, 'service')}: ${
          formatNames(
            services.map(({ service }) => service.name),
            max,
          ) || 'none'
        }`,
    ),
    ...explainRemovedTasks(services),
  ]
}

/** Readings do not include secrets, configs and networks. */
function followRemoval({ stack, name }: RemoveStack, watch: WatchedOperation): Progress {
  const wanted = listStackServices(stack, watch.before).map(({ service }) => service.id)
  const left = wanted.filter(id => watch.after.serviceById.has(id))
  if (left.length === 0) return followRemovedTasks(new Set(wanted), name, watch)
  const done = wanted.length - left.length
  return running(`${done} of ${formatCount(wanted.length, 'service')} removed`, done, wanted.length)
}

/**
 * Removes services, secrets, configs and networks, in this order, and continues after refusals, as `docker stack rm`
 * does. A network is in use until its tasks have stopped, which takes a moment.
 * Source: docker/cli cli/command/stack/swarm/remove.go
 */
function* calls({ stack, name }: RemoveStack): Calls {
  const found: Member[] = []
  for (const kind of MEMBER_KINDS) {
    const listed = yield* listMembers(kind, stack)
    if ('ok' in listed) return refusedBy(listed)
    found.push(...listed)
  }
  if (found.length === 0) return refusedOutcome({ kind: 'stack-not-found', stack: name })
  const refusals: RemovalRefusal[] = []
  for (const { kind, id, name: member } of found) {
    const removed = yield* removeMember(`/${kind}s/${encodeURIComponent(id)}`, kind === 'network' ? NETWORK_TRIES : 1)
    if (!removed.ok && removed.status !== 404) refusals.push({ kind, name: member, reason: readRefusal(removed) })
  }
  if (refusals.length === 0) return acceptedOutcome()
  return refusedOutcome({
    kind: 'stack-in-use',
    removed: found.length - refusals.length,
    total: found.length,
    refusals,
  })
}

const MEMBER_KINDS = ['service', 'secret', 'config', 'network'] as const satisfies readonly RemovalRefusal['kind'][]
const NETWORK_TRIES = 10
const RETRY_MS = 500

type Member = { readonly kind: RemovalRefusal['kind']; readonly id: string; readonly name: string }

function* listMembers(kind: Member['kind'], stack: string): Calls<readonly Member[] | RefusedCall> {
  const filters = JSON.stringify({ label: { [`${STACK_LABEL}=${stack}`]: true } })
  const listed = yield { kind: 'call', method: 'GET', path: `/${kind}s`, query: { filters } }
  if (!listed.ok) return listed
  const entries: readonly unknown[] = Array.isArray(listed.value) ? listed.value : []
  const members = entries.map((entry): Member => {
    const { ID, Id, Name, Spec } = asObject(entry as ApiMember)
    const id = asText(ID) || asText(Id)
    return { kind, id, name: asText(Name) || asText(asObject(Spec).Name) || id }
  })
  return members.filter(({ id }) => id !== '').toSorted((one, other) => compareTexts(one.name, other.name))
}

type ApiMember = {
  readonly ID?: string
  readonly Id?: string
  readonly Name?: string
  readonly Spec?: { readonly Name?: string }
}

function* removeMember(path: string, tries: number): Calls<CallReply> {
  const removed = yield { kind: 'call', method: 'DELETE', path, query: {} }
  if (removed.ok || tries <= 1 || !/is in use by task/.test(removed.text)) return removed
  yield { kind: 'wait', ms: RETRY_MS }
  return yield* removeMember(path, tries - 1)
}
