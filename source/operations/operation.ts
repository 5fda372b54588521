import { MINUTE_MS } from '../basics/time-units.ts'
import type { Cluster, ClusterNode, ClusterService } from '../swarm/cluster/cluster.ts'
import { SECRET_KINDS, type SecretKind } from '../swarm/rules/secret-rules.ts'
import { type Activate, activate } from './activate.ts'
import { type ChangeImage, changeImage } from './change-image.ts'
import type { Calls } from './changes/calls.ts'
import type { OnService } from './changes/service-operation.ts'
import { type CreateService, createService } from './create-service.ts'
import type { OperationDefinition } from './definition.ts'
import { type Demote, demote } from './demote.ts'
import { type Deploy, deploy } from './deploy.ts'
import { type Drain, drain } from './drain.ts'
import { type EditService, editService } from './edit-service.ts'
import { type ForceUpdate, forceUpdate } from './force-update.ts'
import { type SetHistoryLimit, setHistoryLimit } from './history-limit.ts'
import { type LabelNode, labelNode } from './label-node.ts'
import { type LabelService, labelService } from './label-service.ts'
import { type Pause, pause } from './pause.ts'
import { AWAITING_READING, failed, type Progress, type WatchedOperation } from './progress/progress.ts'
import { type Promote, promote } from './promote.ts'
import { type Prune, prune } from './prune.ts'
import { type RemoveNode, removeNode } from './remove-node.ts'
import { type RemoveService, removeService } from './remove-service.ts'
import { type RestartTask, restartOneTask } from './restart-task.ts'
import { type ResumeUpdate, resumeUpdate } from './resume-update.ts'
import { type RollBack, rollBack } from './roll-back.ts'
import { type RunCommand, runCommand } from './run-command.ts'
import { type Scale, scale } from './scale.ts'
import { type CreateSecret, defineSecretCreation } from './secrets/create-secret.ts'
import { defineSecretRemoval, type RemoveSecret } from './secrets/remove-secret.ts'
import { type ReplaceVersions, replaceVersions } from './secrets/replace-versions.ts'
import { type RemoveStack, removeStack } from './stacks/remove-stack.ts'
import { type StartStack, startStack } from './stacks/start-stack.ts'
import { type StopStack, stopStack } from './stacks/stop-stack.ts'

/** A change of the swarm that the user can request, as data. The ID decides what is changed; the name is for texts. */
export type Operation =
  | Drain
  | Activate
  | Pause
  | Promote
  | Demote
  | RemoveNode
  | LabelNode
  | Prune
  | CreateService
  | ForceUpdate
  | Scale
  | ChangeImage
  | EditService
  | RollBack
  | ResumeUpdate
  | RemoveService
  | LabelService
  | RestartTask
  | StopStack
  | StartStack
  | RemoveStack
  | CreateSecret<'secret'>
  | CreateSecret<'config'>
  | ReplaceVersions
  | RemoveSecret<'secret'>
  | RemoveSecret<'config'>
  | SetHistoryLimit
  | Deploy
  | RunCommand

export type OperationKind = Operation['kind']
export type OperationOf<Kind extends OperationKind> = Extract<Operation, { readonly kind: Kind }>

export const OPERATIONS = {
  drain,
  activate,
  pause,
  promote,
  demote,
  'remove-node': removeNode,
  'label-node': labelNode,
  prune,
  'create-service': createService,
  'force-update': forceUpdate,
  scale,
  'change-image': changeImage,
  'edit-service': editService,
  'roll-back': rollBack,
  'resume-update': resumeUpdate,
  'remove-service': removeService,
  'label-service': labelService,
  'restart-task': restartOneTask,
  'stop-stack': stopStack,
  'start-stack': startStack,
  'remove-stack': removeStack,
  'create-secret': defineSecretCreation('secret'),
  'create-config': defineSecretCreation('config'),
  'replace-versions': replaceVersions,
  'remove-secret': defineSecretRemoval('secret'),
  'remove-config': defineSecretRemoval('config'),
  'set-history-limit': setHistoryLimit,
  deploy,
  'run-command': runCommand,
} as const satisfies { readonly [Kind in OperationKind]: OperationDefinition<OperationOf<Kind>> }

export type OperationSubject = ClusterNode | ClusterService | null

/** TypeScript can't infer that the definition with this `kind` accepts the operation. */
export const definitionOf = ({
  kind,
}: {
  readonly kind: OperationKind
}): OperationDefinition<Operation, OperationSubject> =>
  OPERATIONS[kind] as unknown as OperationDefinition<Operation, OperationSubject>

/** The node or service that the operation changes. `null` for other operations, `undefined` if it was removed. */
export function findSubject(operation: Operation, { nodeById, serviceById }: Cluster): OperationSubject | undefined {
  if ('nodeId' in operation) return nodeById.get(operation.nodeId)
  return 'serviceId' in operation ? serviceById.get(operation.serviceId) : null
}

/** `force update api`, `scale api to 5`. */
export const formatOperation = (operation: Operation): string =>
  definitionOf(operation).format?.(operation) ?? `${formatOperationKind(operation.kind)} ${operation.name}`

/** `force update`. */
export const formatOperationKind = (kind: OperationKind): string => kind.replaceAll('-', ' ')

/** Identifies what the operation changes. A new operation replaces an older one with the same target. */
export function targetKeyOf(operation: Operation): string {
  if (operation.kind === 'prune') return `images ${operation.nodeId}`
  if (operation.kind === 'restart-task') return `task ${operation.task}`
  if ('nodeId' in operation) return operation.nodeId
  if ('serviceId' in operation) return operation.serviceId
  if (operation.kind === 'create-service') return `new ${operation.name || operation.image}`
  const secretKind = secretKindOf(operation)
  if (secretKind !== undefined) return `${secretKind} ${operation.name}`
  if (operation.kind === 'run-command') return `command ${operation.name}`
  return 'stack' in operation ? `stack ${operation.stack}` : 'swarm'
}

/**
 * Returns the docker command that does the same: `docker node update --availability drain w1`. A node is written as its
 * hostname if that identifies it, otherwise as its ID. Secret values of labels are masked.
 */
export const formatDockerCommand = (operation: Operation, cluster: Cluster): string =>
  listDockerCommands(operation, cluster).join(' && ')

export const listDockerCommands = (operation: Operation, cluster: Cluster): readonly string[] =>
  [definitionOf(operation).command(operation, cluster)].flat()

/** The existing services that a change names. */
export function listTargetServices(change: Operation | OnService): readonly OnService[] {
  if ('scaled' in change) return change.scaled
  return 'serviceId' in change ? [change] : []
}

/** Whether the operation sends an update of a service. */
export const updatesService = (operation: Operation): boolean =>
  listTargetServices(operation).length > 0 && operation.kind !== 'remove-service' && operation.kind !== 'restart-task'

/** Whether the operation changes a setting of the swarm itself. */
export const updatesSwarm = (operation: Operation): boolean => definitionOf(operation).fields.name === 'swarm'

/** Defined for an operation that creates or removes a secret or a config. */
export const secretKindOf = (operation: Operation): SecretKind | undefined =>
  SECRET_KINDS.find(kind => definitionOf(operation).fields.name === kind)

/** The operation for the journal and for recordings. */
export const withoutSecrets = (operation: Operation): Operation =>
  definitionOf(operation).removeSecrets?.(operation) ?? operation

/** Whether a docker CLI carries the operation out, instead of API calls of swarmtop. */
export const isCommandOperation = (operation: Operation): operation is Deploy | RunCommand =>
  definitionOf(operation).calls === undefined

export function createCalls(operation: Operation): Calls {
  const { calls } = definitionOf(operation)
  if (calls === undefined) throw new Error(`The operation ${operation.kind} makes no API calls`)
  return calls(operation)
}

/** Whether the swarm is already as requested, so that a sequence skips the operation. */
export function isAlreadyDone(operation: Operation, cluster: Cluster): boolean {
  const subject = findSubject(operation, cluster)
  return subject !== undefined && definitionOf(operation).isDone?.(operation, subject, cluster) === true
}

/** The progress of an accepted operation. Contains names and errors from the cluster: untrusted text. */
export function followOperation(operation: Operation, watch: WatchedOperation): Progress {
  const progress = definitionOf(operation).follow(operation, watch)
  return progress === AWAITING_READING && watch.elapsedMs > SHOWN_WITHIN_MS ? failed({ kind: 'not-shown' }) : progress
}

/**
 * A reading shows an accepted change within this time, because no call of a reading takes longer. Otherwise the swarm
 * was restored from an older state.
 */
const SHOWN_WITHIN_MS = 2 * MINUTE_MS
