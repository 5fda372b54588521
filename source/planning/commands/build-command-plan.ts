import { formatList, formatOneOf } from '../../basics/name-lists.ts'
import type { CommandPlan, PlannedObject, PlannedProblem } from '../../operations/commands/command-plan.ts'
import { formatJournalCommand } from '../../operations/commands/journal-command.ts'
import { isDeployCommand } from '../../operations/commands/plannable-command.ts'
import type { ServiceUpdate } from '../../operations/consequences/service-update.ts'
import { explainNextLoss } from '../../operations/consequences/tolerance.ts'
import { explainChangedMounts } from '../../operations/data/changed-mounts.ts'
import { explainNewPlacement } from '../../operations/data/new-placement.ts'
import type { Plan } from '../../operations/plan/plan.ts'
import { findRisks } from '../../operations/risks/find-risks.ts'
import { findImageRisk } from '../../operations/risks/image-risks.ts'
import type { Risk } from '../../operations/risks/risk.ts'
import { listPlannedMoves } from '../../operations/risks/service-moves.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import { buildCluster } from '../../swarm/cluster/build-cluster.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { judgeVotes } from '../../swarm/cluster/managers/votes.ts'
import type { ImageLookup } from '../../swarm/connection/image-lookup.ts'
import { explainOtherContent, findLastError, OTHER_CONTENT } from '../../swarm/masking/docker-output.ts'
import { formatMaskedCommand } from '../../swarm/masking/format-masked-command.ts'
import { createOutputMasker } from '../../swarm/masking/mask-output.ts'
import { maskTextStrictly } from '../../swarm/masking/mask-text.ts'
import type { KnownValues } from '../../swarm/masking/mask-variables.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { type Node, readNode } from '../../swarm/snapshot/node.ts'
import { readSnapshot } from '../../swarm/snapshot/snapshot.ts'
import { buildPlan } from '../build-plan.ts'
import { readCluster } from '../read-copy.ts'
import { readSpec } from '../service-kinds.ts'
import type { CommandRun } from './command-trial.ts'
import { type ComparedObject, compareObjects } from './compare-objects.ts'
import { describeTasks, endsAllTasks } from './describe-tasks.ts'
import { findExistingProblems } from './existing-problems.ts'
import { createUnplacedExplainer } from './explain-unplaced.ts'
import { findAdvice, listLoweredLimits, type StackNetwork, type StackService } from './find-advice.ts'
import { listKnownValues } from './known-values.ts'
import { listUnknowns } from './list-unknowns.ts'
import { findNodeProblems } from './node-problems.ts'
import { explainRenamedService } from './renamed-services.ts'
import { findServiceProblems, type ServiceEffects } from './service-problems.ts'
import type { Write } from './writes.ts'

/** What is known about a command apart from its requests to the copy. Nothing in it is masked. */
export type CommandEnd = Pick<
  CommandPlan,
  'exitCode' | 'exceededLimit' | 'output' | 'requestCount' | 'unansweredRequests'
> & {
  readonly words: readonly string[]
  /** The words after `docker` and its own options. */
  readonly dockerWords: readonly string[]
  /** Values in the environment of the command that must not be shown. */
  readonly secrets: readonly string[]
  /** The command's questions to registries, by image. */
  readonly imageLookups: ReadonlyMap<string, ImageLookup>
  readonly stackServices: readonly StackService[]
  readonly stackNetworks: readonly StackNetwork[]
  /** The volumes that were read after the command, in place of those of the reading. */
  readonly nodeVolumes?: ApiReading['nodeVolumes']
}

type Runs = readonly [CommandRun, ...CommandRun[]]

/**
 * `runs`: the first one is shown, the others show what depends on chance. `isSampled`: false if there was no time for
 * other runs. `baseline`: as in `buildPlan`.
 */
type PlanInput = {
  readonly reading: ApiReading
  readonly runs: Runs
  readonly baseline: CommandRun | null
  readonly writes: readonly Write[]
  /** The services for which a docker CLI has waited. */
  readonly watchedIds: ReadonlySet<string>
  readonly isSettled: boolean
  readonly isSampled: boolean
  readonly end: CommandEnd
}

export function buildCommandPlan(input: PlanInput): CommandPlan {
  const { reading, runs, baseline, writes, isSettled, end } = input
  const [run] = runs
  const { before, copy } = run
  const plan = buildPlan(reading, [], runs, baseline)
  const movesById = Map.groupBy(plan.moves, ({ serviceId }) => serviceId)
  const affectedIds = new Set([...movesById.keys(), ...plan.pendingTasks.map(({ serviceId }) => serviceId)])
  const nodes = reading.nodes.map(readNode)
  const cluster = buildCluster(readSnapshot(reading))
  const laterRisks = findLaterRisks(writes, run, cluster)
  for (const { id } of laterRisks.flatMap(({ subjects }) => subjects)) affectedIds.add(id)
  for (const { id } of plan.sharedData?.flatMap(({ services }) => services.slice(0, 1)) ?? []) affectedIds.add(id)
  const risks = [
    ...findRisks(listServiceUpdates(writes, run), cluster, withoutRequestedRollbacks(plan, run)),
    ...laterRisks,
  ]
  const risksById = Map.groupBy(
    risks.flatMap(risk => risk.subjects.map(({ id }) => ({ id, risk }))),
    ({ id }) => id,
  )
  const quorumProblems = [...risks.flatMap(risk => describeQuorumRisk(risk, plan)), ...findWrongDemotions(nodes, run)]
  if (quorumProblems.length > 0) affectedIds.add(before.cluster.id)
  const nodeProblems = findNodeProblems(writes, run, plan, cluster)
  const context = {
    run,
    watchedIds: input.watchedIds,
    cluster,
    explainUnplaced: createUnplacedExplainer(copy),
  }
  const known = listKnownValues(before, writes, end.secrets)
  const mask = createOutputMasker(end.words, known)
  const services: ServiceEffects[] = []
  const objects = compareObjects(before, copy, writes, affectedIds).map((compared): PlannedObject => {
    const { id, ...object } = compared
    const refusals = findRefusals(compared, writes, end).map(problem => ({ ...problem, text: mask(problem.text) }))
    if (object.kind !== 'service' || id === '')
      return {
        ...object,
        tasks: null,
        problems: [
          ...refusals,
          ...(object.kind === 'swarm' ? quorumProblems : findBrokenRollbacks(compared, run)),
          ...(nodeProblems.get(id) ?? []),
        ],
      }
    const own = risksById.get(id)?.map(({ risk }) => risk) ?? []
    const effects = { ...selectEffects(plan, compared, movesById.get(id) ?? [], run), risks: own }
    services.push(effects)
    return {
      ...object,
      tasks: describeTasks(effects, runs),
      keepsNoTask: endsAllTasks(effects, run),
      problems: [...refusals, ...findImageProblems(effects, end, cluster), ...findServiceProblems(effects, context)],
    }
  })
  const { exitCode, exceededLimit, requestCount } = end
  const { swarm } = copy
  const { advice: existingProblems, presumedFixed } = findExistingProblems(cluster, run, plan)
  const sentIds = new Set(writes.map(({ id }) => id))
  const isWholeDeploy = exitCode === 0 && isDeployCommand(end.dockerWords)
  return {
    command: formatCommand(end, known),
    exitCode,
    exceededLimit,
    output: selectOutput(mask(end.output), end),
    requestCount,
    unansweredRequests: end.unansweredRequests.map(mask),
    objects: objects.map(maskProblems),
    quorum: { before: plan.quorum.before, after: plan.quorum.after },
    isSettled,
    durationMs: isSettled ? plan.end.afterMs : copy.world.now,
    unknowns: listUnknowns(services, { ...input, swarm, cluster, presumedFixed }).map(maskTextStrictly),
    advice: [...findAdvice({ ...end, services, sentIds, isWholeDeploy, swarm, cluster }), ...existingProblems],
    loweredLimits: listLoweredLimits(services, cluster),
    moves: listPlannedMoves(plan, cluster),
  }
}

/** The words that create or update a service can have arguments of its container. The journal's form has none. */
function formatCommand({ words, dockerWords }: CommandEnd, known: KnownValues): string {
  const [object, verb] = dockerWords
  const changesService = object === 'service' && (verb === 'create' || verb === 'update')
  return (changesService ? formatJournalCommand(['docker', ...dockerWords]) : null) ?? formatMaskedCommand(words, known)
}

/** `inspect` and `stack config` print whole specs, in which no masker finds every password. Only their error is kept. */
function selectOutput(output: string, { dockerWords: [, verb], exitCode }: CommandEnd): string {
  if (verb !== 'inspect' && verb !== 'config') return output
  return exitCode ? findLastError(output) : ''
}

/** Finds the data that a task could leave behind later, with the specs and the nodes as they are after the command. */
function findLaterRisks(writes: readonly Write[], run: CommandRun, cluster: Cluster): readonly Risk[] {
  const { copy, changedServiceIds } = run
  const { nodes } = writes.some(({ kind }) => kind === 'node') ? readCluster(copy) : cluster
  return cluster.services.flatMap(entry => {
    const { id } = entry.service
    const after = copy.swarm.services[id]
    if (after === undefined) return explainRenamedService(entry, run, cluster)
    if (!changedServiceIds.has(id)) return explainNewPlacement(entry, entry.service, nodes, cluster)
    const next = readSpec(after.spec)
    return [...explainChangedMounts(entry, next, cluster), ...explainNewPlacement(entry, next, nodes, cluster)]
  })
}

const imageOf = (service: ServiceEffects['before']): string => service?.spec.TaskTemplate?.ContainerSpec?.Image ?? ''

/** Problems quote the errors of tasks, and the sources of mounts. A constraint such as `auth==ldap2` stays. */
const maskProblems = (object: PlannedObject): PlannedObject => ({
  ...object,
  problems: object.problems.map(problem =>
    problem.kind === 'unplaced' ? problem : { ...problem, text: maskTextStrictly(problem.text) },
  ),
})

function selectEffects(
  plan: Plan,
  { id }: ComparedObject,
  moves: Plan['moves'],
  run: CommandRun,
): Omit<ServiceEffects, 'risks'> {
  const isOwn = ({ serviceId }: { readonly serviceId: string }) => serviceId === id
  return {
    id,
    before: run.before.services[id],
    after: run.copy.swarm.services[id],
    moves,
    pendingTasks: plan.pendingTasks.filter(isOwn),
    shortages: plan.shortages.filter(isOwn),
    updates: plan.updates.filter(isOwn),
    missingObjects: plan.missingObjects.filter(isOwn),
  }
}

/** A refusal is only a warning if the docker CLI has ignored it. */
function findRefusals({ kind, name }: ComparedObject, writes: readonly Write[], end: CommandEnd): PlannedProblem[] {
  const texts = writes.flatMap(write => (write.kind === kind && write.name === name ? (write.refusal ?? []) : []))
  const severity = end.exitCode === 0 ? 'warning' : 'error'
  const explain = (text: string): string => (text.includes(OTHER_CONTENT) ? explainOtherContent(kind, name) : text)
  return [...new Set(texts)].map(text => ({ severity, kind: 'refused', text: `refused: ${explain(text)}` }))
}

/** Swarm removes a secret, config or network that only the previous spec of a service has. */
function findBrokenRollbacks({ id, change }: ComparedObject, { copy }: CommandRun): readonly PlannedProblem[] {
  if (change !== 'removed') return []
  const names = Object.values(copy.swarm.services).flatMap(({ spec, previous }) => {
    if (previous === null) return []
    const isNeeded =
      readSpec(previous.spec).template.secretIds.includes(id) ||
      previous.spec.TaskTemplate?.Networks?.some(({ Target }) => Target === id)
    return isNeeded ? (spec.Name ?? '') : []
  })
  const text = `a rollback of ${formatList(names)} needs it, and fails after its removal`
  return names.length === 0 ? [] : [{ severity: 'warning', kind: 'update', text }]
}

/** Never an error: the nodes may have an image that is in no registry. */
function findImageProblems(
  { id, before, after }: ServiceEffects,
  { imageLookups }: CommandEnd,
  cluster: Cluster,
): readonly PlannedProblem[] {
  const image = imageOf(after)
  const lookup = imageLookups.get(image)
  if (lookup === undefined) return []
  const entry = cluster.serviceById.get(id)
  const sendsLogin = lookup.login.kind !== 'unused'
  const risk = findImageRisk({ image, lookup, sendsLogin, entry }, cluster)
  const isInUse = image === imageOf(before) && entry?.isBelowTarget === false
  const lacksLogin = !sendsLogin && lookup.answer.kind === 'refused'
  return risk === null || isInUse
    ? []
    : [
        {
          severity: 'warning',
          kind: 'image',
          text: risk.clause,
          risk: { kind: risk.kind },
          ...(lacksLogin && { lacksLogin }),
        },
      ]
}

/** The accepted updates of services that exist before and after the command. */
function listServiceUpdates(writes: readonly Write[], { before, copy }: CommandRun): readonly ServiceUpdate[] {
  const ids = new Set(writes.flatMap(({ verb, refusal, id }) => (verb === 'update' && refusal === null ? id : [])))
  return [...ids].flatMap(serviceId => {
    const [old, now] = [before.services[serviceId], copy.swarm.services[serviceId]]
    if (old === undefined || now === undefined) return []
    // Swarm's own rollback has restored the old spec.
    const isUndone = now.previous === null
    const tasks = isUndone || !isSameSpec(old.spec.TaskTemplate, now.spec.TaskTemplate) ? 'replaced' : 'kept'
    return { kind: 'update-service', serviceId, name: now.spec.Name ?? '', tasks, next: readSpec(now.spec) }
  })
}

/** Swarm's own rollback drops the previous spec. A requested one keeps it, and is no failure. */
function withoutRequestedRollbacks(plan: Plan, { copy }: CommandRun): Plan {
  const updates = plan.updates.map(update =>
    update.state === 'rollback_completed' && copy.swarm.services[update.serviceId]?.previous !== null
      ? { ...update, state: 'completed' as const }
      : update,
  )
  return { ...plan, updates }
}

function describeQuorumRisk({ kind }: Risk, { quorum: { after }, leaderChange }: Plan): readonly PlannedProblem[] {
  const problem = (severity: PlannedProblem['severity'], text: string): readonly PlannedProblem[] => [
    { severity, kind: 'quorum', text, risk: { kind } },
  ]
  if (kind === 'quorum-lost')
    return problem('error', "loses the quorum: you can't change the swarm, and stopped tasks are not replaced")
  if (kind === 'no-spare-manager' && after.canLose === 0)
    return problem('warning', `no spare manager${explainNextLoss(after)}`)
  if (kind !== 'leader-change' || leaderChange === null || after.canLose < 0) return []
  const successor = formatOneOf(leaderChange.to?.map(({ name }) => name) ?? []) || 'no other manager'
  return problem('warning', `${leaderChange.from.name} is the leader: ${successor} takes over`)
}

/** A manager and its old entry have the same hostname, so their IDs are easily confused. */
function findWrongDemotions(nodes: readonly Node[], { copy }: CommandRun): readonly PlannedProblem[] {
  const { members } = copy.swarm.raft
  return [...judgeVotes(nodes)]
    .filter(([id, { successorId }]) => id in members && successorId !== null && !(successorId in members))
    .map(([id]) => ({
      severity: 'warning',
      kind: 'quorum',
      text: `loses a working manager and keeps its old entry: demote ${id} instead`,
      risk: { kind: 'old-entry' },
    }))
}
