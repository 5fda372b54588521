import { assertNever } from '../../basics/assert-never.ts'
import { guardOperation } from '../../operations/guard-operation.ts'
import { formatHoldCause } from '../../operations/maintenance/maintenance.ts'
import { formatDockerCommand, OPERATIONS, type Operation } from '../../operations/operation.ts'
import type { RecordedTypes } from '../../operations/progress/recorded-fields.ts'
import type { CallRefusal, LabelChange, SlotState } from '../../operations/progress/recorded-values.ts'
import { RESULT_DETAILS, type ResultDetail } from '../../operations/progress/result-detail.ts'
import type { SequenceStop, SequenceTitle } from '../../operations/sequence.ts'
import { ALL_MACHINES } from '../../swarm/api/simulation.ts'
import type { Cluster, SwarmEvent } from '../../swarm/cluster/cluster.ts'
import type { ConnectionStatus, OperationResult, SequenceLeftovers, SequenceResult } from '../entry.ts'
import type { RecordedEntry } from '../line.ts'
import { replaceLabelName, replaceLabelValue } from './labels.ts'
import type { Replacers } from './rules.ts'
import { createProblemScrubber } from './scrub-problem.ts'
import { TEXT_LEFT_OUT } from './scrub-text.ts'

/**
 * Replaces the names and texts in journal entries and links. `cluster`: the scrubbed swarm at that moment, from which
 * the commands are formatted again.
 */
type EntryScrubber = {
  readonly scrubEntry: (entry: RecordedEntry, cluster: () => Cluster) => RecordedEntry
  readonly scrubLink: (link: ConnectionStatus) => ConnectionStatus
}

export function createEntryScrubber(replacers: Replacers): EntryScrubber {
  const { names, replaceSentences } = replacers
  const replaceProblem = createProblemScrubber(replacers)
  /** By the type of a field of an operation or of a result. */
  const replaceByType: ReplaceByType = {
    'node-id': id => names.ids.replace('node', id),
    'service-id': id => names.ids.replace('serv', id),
    'task-id': id => names.ids.replace('task', id),
    'container-id': names.replaceContainerId,
    'secret-id': id => names.ids.replace('secr', id),
    'config-id': id => names.ids.replace('conf', id),
    secret: name => name && names.replaceName('secret', name),
    config: name => name && names.replaceName('config', name),
    node: replaceNode,
    nodes: all => all.map(replaceNode),
    service: replaceService,
    task: replaceTask,
    stack: names.replaceStack,
    name: replaceName,
    swarm: () => 'the swarm',
    image: image => image && names.replaceImage(image),
    images: images =>
      images.map(image => ({
        ...image,
        id: names.ids.replace('item', image.id),
        tags: image.tags.map(names.replaceImage),
        digests: image.digests.map(names.replaceImage),
      })),
    services: all => all.map(replaceService),
    program: () => 'a command',
    arguments: () => [],
    unrecorded: () => ({}),
    count: keep,
    integer: keep,
    flag: keep,
    'flag?': keep,
    availability: keep,
    role: keep,
    labels: set => replaceLabels({ set, unset: [] }).set,
    'label-names': unset => replaceLabels({ set: {}, unset }).unset,
    'image-resolution': resolution => ({ ...resolution, image: names.replaceImage(resolution.image), platforms: [] }),
    'label-change': replaceLabels,
    'scaled-services': all =>
      all.map(({ serviceId, name, replicas, labels }) => ({
        serviceId: replaceByType['service-id'](serviceId),
        name: replaceService(name),
        replicas,
        labels: replaceLabels(labels),
      })),
    'version-changes': changes =>
      changes.map(({ kind, from, to }) => ({ kind, from: replaceByType[kind](from), to: replaceByType[kind](to) })),
    places: places => places.map(({ name, count }) => ({ name: replaceNode(name), count })),
    'engine-text': replaceSentences,
    problem: replaceProblem,
    'call-refusal': replaceRefusal,
    'slot-state': replaceSlotState,
    'slot-state?': state => (state === null ? null : replaceSlotState(state)),
    'update-stop': stop =>
      stop.kind === 'message'
        ? { ...stop, message: replaceSentences(stop.message) }
        : {
            ...stop,
            task: replaceTask(stop.task),
            node: replaceNode(stop.node),
            error: replaceSentences(stop.error),
          },
    refusals: refusals =>
      refusals.map(({ kind, name, reason }) => ({
        kind,
        name: names.replaceName(kind, name),
        reason: replaceRefusal(reason),
      })),
  }

  return { scrubEntry: replaceEntry, scrubLink: replaceLink }

  function replaceEntry(entry: RecordedEntry, cluster: () => Cluster): RecordedEntry {
    switch (entry.kind) {
      case 'happening':
        return { ...entry, happening: replaceHappening(entry.happening) }
      case 'operation': {
        const operation = replaceOperation(entry.operation)
        return {
          ...entry,
          operation,
          result: replaceResult(entry.result),
          command: formatDockerCommand(operation, cluster()),
        }
      }
      case 'sequence': {
        const { title, result } = entry
        const replace = findReplacer(title)
        const replaced =
          'stop' in result ? { ...result, stop: replaceStop(result.stop, replace, cluster) } : replaceSuccess(result)
        return {
          ...entry,
          title: { ...title, names: title.names.map(replace) },
          result: { ...replaced, ...replaceLeftovers(result) },
        }
      }
      case 'maintenance': {
        const { nodes, skipped, reason, cause } = entry
        const replaced = { ...entry, nodes: nodes.map(replaceName), skipped: skipped.map(replaceName) }
        if (cause === undefined) return { ...replaced, reason: replaceSentences(reason) }
        const replacedCause = { name: replaceNullable(replaceName, cause.name), detail: replaceDetail(cause.detail) }
        return { ...replaced, reason: formatHoldCause(replacedCause), cause: replacedCause }
      }
      case 'shell':
        return { ...entry, task: replaceTask(entry.task), node: replaceNode(entry.node) }
      case 'fault':
        if (entry.fault.machine === ALL_MACHINES && entry.fault.nodeId === '') return entry
        return {
          ...entry,
          fault: {
            ...entry.fault,
            nodeId: names.ids.replace('node', entry.fault.nodeId),
            machine: names.replaceNode(entry.fault.machine),
          },
        }
      case 'new-cluster':
        return {
          ...entry,
          name: replaceNode(entry.name),
          result:
            'text' in entry.result ? { ...entry.result, text: replaceSentences(entry.result.text) } : entry.result,
        }
      // The error can contain the addresses and interfaces of a machine that no reading has.
      case 'membership':
        return {
          ...entry,
          name: replaceNode(entry.name),
          result: 'text' in entry.result ? { ...entry.result, text: TEXT_LEFT_OUT } : entry.result,
        }
      case 'no-answer':
        return {
          ...entry,
          host: names.replaceHost(entry.host),
          ...(entry.node && { node: replaceNode(entry.node) }),
          problem: replaceProblem(entry.problem),
        }
      case 'host-changed':
        return {
          ...entry,
          from: names.replaceHost(entry.from),
          to: names.replaceHost(entry.to),
          ...(entry.nodes && { nodes: { from: replaceNode(entry.nodes.from), to: replaceNode(entry.nodes.to) } }),
        }
      case 'leader-lost':
      case 'quorum-lost':
      case 'answers-again':
      case 'resumed':
        return entry
      // The text contains a time in the time zone of the user.
      case 'memory-short':
        return { ...entry, text: 'Low on memory: deleted older history' }
      // The text contains the path of a file.
      case 'recording-stopped':
        return { ...entry, text: TEXT_LEFT_OUT }
      default:
        return assertNever(entry)
    }
  }

  /** Replaces a name of any kind. The titles in older recordings are whole sentences, which are left out. */
  function replaceName(name: string): string {
    return names.findName(name) ?? TEXT_LEFT_OUT
  }

  /** Returns the function that replaces the names in a sequence. A node and a service can have the same name. */
  function findReplacer({ action, names: subjects }: SequenceTitle): (name: string) => string {
    switch (action) {
      case 'text':
        return replaceName
      case 'rebalance':
        return replaceService
      // The services of the node are updated first.
      case 'drain-gracefully':
        return name => (subjects.includes(name) ? replaceNode(name) : replaceService(name))
      case 'rotate-secret':
        return name => (subjects.includes(name) ? replaceByType.secret(name) : replaceService(name))
      case 'rotate-config':
        return name => (subjects.includes(name) ? replaceByType.config(name) : replaceService(name))
      default:
        return replaceByType[OPERATIONS[action].fields.name]
    }
  }

  function replaceResult(result: OperationResult): OperationResult {
    if (!('detail' in result)) return result
    const places = result.kind === 'converged' ? result.portPlaces : undefined
    const portPlaces = places?.map(one => ({
      ...one,
      service: replaceService(one.service),
      node: replaceNode(one.node),
    }))
    return { ...result, detail: replaceDetail(result.detail), ...(portPlaces && { portPlaces }) }
  }

  /** The reminder is a sentence with names, and is left out. */
  function replaceSuccess({ kind, afterMs, failing }: SequenceResult & { kind: 'converged' }): SequenceResult {
    return { kind, afterMs, ...(failing && { failing: failing.map(replaceService) }) }
  }

  function replaceLeftovers({ leftOut, deployed, lostRollbacks, halted }: SequenceLeftovers): SequenceLeftovers {
    return {
      ...(leftOut && { leftOut: leftOut.map(replaceService) }),
      ...(deployed && { deployed: deployed.map(replaceService) }),
      ...(lostRollbacks && { lostRollbacks: lostRollbacks.map(replaceService) }),
      ...(halted && {
        halted: {
          down: halted.down.map(replaceService),
          short: halted.short.map(replaceService),
          failing: halted.failing.map(replaceService),
        },
      }),
    }
  }

  /** For an impossible operation, the guard writes the reason again, with the names of the copy. */
  function replaceStop(stop: SequenceStop, replace: (name: string) => string, cluster: () => Cluster): SequenceStop {
    switch (stop.kind) {
      case 'failed':
        return { ...stop, name: replace(stop.name), detail: replaceDetail(stop.detail) }
      case 'untracked':
        return { ...stop, name: replace(stop.name) }
      case 'requested':
        return stop
      case 'impossible': {
        const operation = replaceOperation(stop.operation)
        return {
          ...stop,
          operation,
          text: guardOperation(operation, cluster(), { isReadOnly: false }) ?? TEXT_LEFT_OUT,
        }
      }
      case 'text':
        return { ...stop, text: replaceSentences(stop.text) }
      default:
        return assertNever(stop)
    }
  }

  function replaceNode(name: string): string {
    return names.findName(name) ?? names.replaceNode(name)
  }

  function replaceService(name: string): string {
    return names.findServiceOrTask(name) ?? names.replaceName('service', name)
  }

  function replaceHappening(happening: SwarmEvent): SwarmEvent {
    switch (happening.kind) {
      case 'leader-changed':
        return {
          ...happening,
          from: replaceNullable(replaceNode, happening.from),
          to: replaceNullable(replaceNode, happening.to),
        }
      case 'manager-reachability-changed':
      case 'node-joined':
      case 'node-removed':
      case 'node-availability-changed':
      case 'node-role-changed':
        return { ...happening, node: replaceNode(happening.node) }
      case 'node-renamed':
        return { ...happening, node: replaceNode(happening.node), from: replaceNode(happening.from) }
      case 'node-state-changed':
        return { ...happening, node: replaceNode(happening.node), message: replaceSentences(happening.message) }
      case 'service-created':
      case 'service-removed':
      case 'service-scaled':
        return { ...happening, service: replaceService(happening.service) }
      case 'service-image-changed': {
        const [from, to] = [names.replaceImage(happening.from), names.replaceImage(happening.to)]
        return { ...happening, service: replaceService(happening.service), from, to }
      }
      case 'update-changed':
        return {
          ...happening,
          service: replaceService(happening.service),
          message: replaceSentences(happening.message),
          ...(happening.stop !== undefined && { stop: replaceByType['update-stop'](happening.stop) }),
        }
      case 'task-ended': {
        return {
          ...happening,
          task: replaceTask(happening.task),
          node: replaceNode(happening.node),
          error: replaceSentences(happening.error),
        }
      }
      case 'task-pending': {
        // The cause is left out, because it names nodes and labels.
        const { at, kind, task, error } = happening
        return { at, kind, task: replaceTask(task), error: replaceSentences(error) }
      }
      case 'tasks-started':
      case 'tasks-stopped':
      case 'tasks-finished':
        return { ...happening, service: replaceService(happening.service), nodes: happening.nodes.map(replaceNode) }
      case 'data-left':
        return {
          ...happening,
          task: replaceTask(happening.task),
          from: replaceNode(happening.from),
          to: replaceNode(happening.to),
        }
      default:
        return assertNever(happening)
    }
  }

  /** Replaces a task name such as `api.3`. Its service or its node may have been removed. */
  function replaceTask(name: string): string {
    const known = names.findServiceOrTask(name)
    if (known !== null) return known
    const at = name.lastIndexOf('.')
    const slot = name.slice(at + 1)
    const before = replaceService(at === -1 ? name : name.slice(0, at))
    if (at === -1) return before
    return `${before}.${/^\d{1,6}$/.test(slot) ? slot : replaceNode(slot)}`
  }

  function replaceOperation(operation: Operation): Operation {
    return replaceFields(operation, OPERATIONS[operation.kind].fields)
  }

  function replaceDetail(detail: ResultDetail): ResultDetail {
    return replaceFields(detail, RESULT_DETAILS[detail.kind].fields)
  }

  /** `fields`: the type of each field, from the definition of the kind. */
  function replaceFields<Data extends { readonly kind: string }>(
    data: Data,
    fields: Readonly<Record<string, keyof RecordedTypes>>,
  ): Data {
    const replaced = Object.entries(data).map(([name, value]) => {
      const word = fields[name]
      return [name, word === undefined ? value : (replaceByType[word] as (value: unknown) => unknown)(value)]
    })
    return Object.fromEntries(replaced)
  }

  function replaceRefusal(reason: CallRefusal): CallRefusal {
    return reason.kind === 'refused'
      ? { ...reason, text: replaceSentences(reason.text) }
      : { ...reason, problem: replaceProblem(reason.problem) }
  }

  function replaceLabels({ set, unset }: LabelChange): LabelChange {
    const given = Object.entries(set).flatMap(([key, value]) => {
      const name = replaceLabelName(names, key)
      return name === '' ? [] : [[name, replaceLabelValue(names, key, value)] as const]
    })
    return { set: Object.fromEntries(given), unset: unset.map(key => replaceLabelName(names, key)).filter(Boolean) }
  }

  function replaceSlotState({ slot, reason, node: place, at }: SlotState): SlotState {
    const placed = 'nodeId' in reason ? { ...reason, nodeId: names.ids.replace('node', reason.nodeId) } : reason
    const replaced = 'error' in placed ? { ...placed, error: replaceSentences(placed.error) } : placed
    return { slot: replaceTask(slot), reason: replaced, node: replaceNode(place), at }
  }

  function replaceLink(link: ConnectionStatus): ConnectionStatus {
    switch (link.kind) {
      case 'connecting':
      case 'live':
      case 'late':
        return link
      case 'no-leader':
        return link.problem === undefined ? link : { ...link, problem: replaceProblem(link.problem) }
      case 'failed':
        return { ...link, problem: replaceProblem(link.problem) }
      default:
        return assertNever(link)
    }
  }
}

type ReplaceByType = {
  readonly [Word in keyof RecordedTypes]: (value: RecordedTypes[Word]) => RecordedTypes[Word]
}

const keep = <Value>(value: Value): Value => value

const replaceNullable = (replace: (name: string) => string, name: string | null): string | null =>
  name === null ? null : replace(name)
