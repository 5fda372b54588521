import { memoizePair } from '../../basics/memoize.ts'
import { formatList, formatNames, MAX_SHOWN_NAMES } from '../../basics/name-lists.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { isServiceFailing, isUpdateFailing } from '../../swarm/cluster/updates/update-condition.ts'
import { explainDataEffects } from '../data/explain-data-effects.ts'
import { explainLastNode, explainLostSpareNode, explainNewPlacement } from '../data/new-placement.ts'
import { returnsToPreviousVersion } from '../edit-service.ts'
import { explainLock } from '../maintenance/lock.ts'
import {
  definitionOf,
  findSubject,
  type Operation,
  type OperationSubject,
  targetKeyOf,
  updatesService,
} from '../operation.ts'
import { explainNewerManager } from '../questions/api-version-consequences.ts'
import { explainGracefulSequence } from '../questions/graceful-drain.ts'
import { danger, isRisk, listSubjects, type Risk } from '../risks/risk.ts'
import { areCounted, listBrokenServices, type Sequence } from '../sequence.ts'
import { explainJobRestart, explainLostRollback, resumesUpdate } from './any-update.ts'
import { type Consequence, describe, toDetailLine, toSummaryLine } from './consequence.ts'
import { type EngineRestart, explainEngineRestart } from './engine-restart.ts'
import { explainStrandedTasks } from './eviction.ts'
import { explainServiceUpdate, type ServiceUpdate } from './service-update.ts'

/** Something that swarmtop does to a swarm, or that it advises or plans. */
export type Change = Operation | Sequence | ServiceUpdate | EngineRestart

/** The consequences of a change, by the last reading. Cached, because a question needs them again for its plan. */
export const explainChange = memoizePair((change: Change, cluster: Cluster): readonly Consequence[] => {
  if (change.kind === 'restart-engine') return explainEngineRestart(change, cluster)
  if (change.kind === 'update-service')
    return [...explainServiceUpdate(change, cluster), ...explainNewerManager([change], cluster)]
  const operations = change.kind === 'sequence' ? change.operations : [change]
  const consequences = [
    ...explainDataEffects(operations, cluster),
    ...explainChangedNodes(operations, cluster),
    ...explainNewerManager(operations, cluster),
    ...(change.kind === 'sequence'
      ? [...explainBrokenServices(change, cluster), ...explainSequence(change, cluster)]
      : explainOperation(change, cluster)),
  ]
  return isRepair(change, cluster) ? consequences.map(line => moveFaultToDetails(line, cluster)) : consequences
})

/** Takes all operations together, so that a service gets one warning for several nodes. */
function explainChangedNodes(operations: readonly Operation[], cluster: Cluster): readonly Consequence[] {
  const changes = operations.filter(operation => definitionOf(operation).predictNode !== undefined)
  if (changes.length === 0) return []
  const nodes = cluster.nodes.map(({ name, node }) => ({
    name,
    node: changes
      .filter(change => 'nodeId' in change && change.nodeId === node.id)
      .reduce((changed, change) => definitionOf(change).predictNode?.(change, changed) ?? changed, node),
  }))
  const changed = nodes.flatMap(({ node }, index) => (node === cluster.nodes[index]?.node ? [] : node))
  return [
    ...explainStrandedTasks(changed, cluster),
    ...cluster.services.flatMap(entry => [
      ...explainLastNode(entry, entry.service, nodes),
      ...explainLostSpareNode(entry, nodes, cluster),
      ...explainNewPlacement(entry, entry.service, nodes, cluster),
    ]),
  ]
}

/** Whether the change returns to an earlier version, or replaces an image whose update fails. */
function isRepair(change: Operation | Sequence, { serviceById, snapshot }: Cluster): boolean {
  if (change.kind === 'sequence') return change.title.isUndo === true
  if (change.kind !== 'change-image' && change.kind !== 'edit-service') return false
  const entry = serviceById.get(change.serviceId)
  if (entry === undefined || !isUpdateFailing(entry, snapshot.takenAt)) return false
  return change.kind === 'change-image' || change.image !== '' || returnsToPreviousVersion(change, entry)
}

/** The fault that a change repairs is no risk of that change. Only the details mention it. */
function moveFaultToDetails(line: Consequence, cluster: Cluster): Consequence {
  const services = (line.subjects ?? []).flatMap(({ id }) => cluster.serviceById.get(id) ?? [])
  const isFault =
    line.kind === 'below-target' ||
    (line.kind === 'resumes-update' &&
      services.every(entry => resumesUpdate(entry) || isServiceFailing(entry, cluster)))
  return isFault ? toDetailLine(line.fullText ?? line.text) : line
}

function explainOperation(operation: Operation, cluster: Cluster): readonly Consequence[] {
  const subject = findSubject(operation, cluster)
  const { name } = operation
  if (subject === undefined) {
    const text = `${name} ${'nodeId' in operation ? 'is no longer in the swarm' : 'no longer exists'}`
    return [danger('refused', { id: targetKeyOf(operation), name }, text)]
  }
  const isUpdated = subject !== null && 'service' in subject && updatesService(operation)
  return [
    ...explainLockOf(subject),
    ...(isUpdated ? explainJobRestart(subject) : []),
    ...definitionOf(operation).consequences(operation, subject, cluster),
    ...(isUpdated && !definitionOf(operation).keepsWayBack?.(operation, subject)
      ? explainLostRollback(subject, cluster, ('image' in operation && operation.image) || undefined)
      : []),
  ]
}

const explainLockOf = (subject: OperationSubject): readonly Consequence[] =>
  subject !== null && 'node' in subject ? explainLock(subject) : []

/** Returns only the risks of each operation, with its name. The other consequences would be many similar lines. */
function explainSequence({ operations, title }: Sequence, cluster: Cluster): readonly Consequence[] {
  const [first, ...rest] = operations
  const node = 'nodeId' in first ? cluster.nodeById.get(first.nodeId) : undefined
  if (title.action === 'drain-gracefully' && node !== undefined) return explainGracefulSequence(node, cluster)
  if (rest.length === 0) return explainOperation(first, cluster)
  const groups = [...Map.groupBy(operations, ({ kind }) => kind).values()].map(alike => ({
    alike,
    together: explainTogether(alike, cluster),
  }))
  const single = new Set(groups.flatMap(({ alike, together }) => (together === null ? alike : [])))
  const names = operations.map(({ name }) => name)
  // These titles have only the number of a long list, so the names need a line in the short question.
  const toOrderLine = title.action === first.kind || title.action === 'rebalance' ? toSummaryLine : toDetailLine
  return [
    ...groups.flatMap(({ together }) => together ?? []),
    ...prefixWithNames(operations.filter(operation => single.has(operation)).flatMap(one => listRisksOf(one, cluster))),
    ...listStackLines(operations, cluster),
    toDetailLine("One after another. If one fails, the rest don't start; finished ones stay."),
    ...(areCounted(names) ? [toOrderLine(max => `In this order: ${formatList(names, max)}`)] : []),
  ]
}

/** Names the services that already fail. The line is always shown, even if warnings fill the short question. */
function explainBrokenServices(sequence: Sequence, cluster: Cluster): readonly Consequence[] {
  const names = listBrokenServices(sequence, cluster).map(({ service }) => service.name)
  if (names.length === 0) return []
  const clause =
    names.length === 1
      ? 'fails: the steps continue unless it loses tasks'
      : 'fail: the steps continue unless they lose tasks'
  const toLine = isRepair(sequence, cluster) ? toDetailLine : toSummaryLine
  return [toLine(max => `${formatList(names, max)} already ${clause}`)]
}

/** Keeps the summary lines of each stack, because it stands for several services. Equal ones come first, and only once. */
function listStackLines(operations: readonly Operation[], cluster: Cluster): readonly Consequence[] {
  const lines = operations.flatMap(operation =>
    ('scaled' in operation ? explainOperation(operation, cluster) : []).flatMap(
      ({ isSummaryLine, text, fullText = text }) => (isSummaryLine ? { name: operation.name, fullText } : []),
    ),
  )
  return [...Map.groupBy(lines, ({ fullText }) => fullText)]
    .toSorted(([, one], [, other]) => other.length - one.length)
    .map(([text, alike]) =>
      toSummaryLine(
        alike.length === operations.length ? text : `${formatNames(alike.map(({ name }) => name))}: ${text}`,
      ),
    )
}

/** `null` if each operation has its own consequences. */
function explainTogether(alike: readonly Operation[], cluster: Cluster): readonly Consequence[] | null {
  const [first] = alike
  const explain = first === undefined ? undefined : definitionOf(first).consequencesTogether
  const subjects = alike.flatMap(operation => findSubject(operation, cluster) ?? [])
  return explain === undefined || subjects.length < 2
    ? null
    : [...subjects.flatMap(explainLockOf), ...explain(subjects, cluster)]
}

/** `name`: the node or service of the operation. */
type NamedRisk = { readonly risk: Risk; readonly name: string }

const listRisksOf = (operation: Operation, cluster: Cluster): readonly NamedRisk[] =>
  explainOperation(operation, cluster)
    .filter(isRisk)
    .map(risk => ({ risk, name: operation.name }))

/** Puts the names before each risk. Equal risks share a line. Texts that contain the name already stay as they are. */
function prefixWithNames(risks: readonly NamedRisk[]): readonly Risk[] {
  const alike = Map.groupBy(risks, ({ risk }) => `${risk.weight} ${risk.text}`)
  return [...alike.values()].flatMap(group =>
    group.slice(0, 1).map(({ risk, name }) => {
      const names = group.map(one => one.name)
      const subjects = listSubjects(group.flatMap(one => one.risk.subjects))
      const format = (max: number): string =>
        `${formatNames(names, max)}: ${(max > MAX_SHOWN_NAMES && risk.fullText) || risk.text}`
      return { ...risk, subjects, ...(!risk.text.includes(name) && describe(format)) }
    }),
  )
}
