import { z } from 'zod'
import { isJsonObject } from '../basics/objects.ts'
import { OPERATIONS, type Operation } from '../operations/operation.ts'
import type { RecordedTypes } from '../operations/progress/recorded-fields.ts'
import type { CallRefusal, LabelChange, RemovalRefusal, SlotState } from '../operations/progress/recorded-values.ts'
import { RESULT_DETAILS, type ResultDetail } from '../operations/progress/result-detail.ts'
import type { Fault } from '../operations/questions/question.ts'
import type { SequenceStop, SequenceTitle } from '../operations/sequence.ts'
import type { MachineAction } from '../swarm/api/simulation.ts'
import type { StartupState, SwarmEvent, UpdateStop } from '../swarm/cluster/cluster.ts'
import type { EngineProblem } from '../swarm/connection/engine-problem.ts'
import type { NodeAvailability, NodeRole } from '../swarm/rules/node-spec.ts'
import { SECRET_KINDS } from '../swarm/rules/secret-rules.ts'
import { TASK_STATES } from '../swarm/rules/task-states.ts'
import type { UpdateState } from '../swarm/rules/update-states.ts'
import type { NodeState } from '../swarm/snapshot/node.ts'
import type {
  ConnectionStatus,
  MaintenanceEvent,
  MembershipResult,
  NewClusterResult,
  OperationResult,
  SequenceResult,
} from './entry.ts'
import { type HeaderLine, MAX_TEXT_LENGTH, type ReadingFacts, type RecordedEntry } from './line.ts'
import { upgradeEntry } from './upgrade-entry.ts'

/*
 * The schemas of the parts of a line. A recording can come from another user or be edited, but the dashboard draws its
 * entries like its own. So they must have the right types. States are not checked here, because the code that reads
 * them accepts any value, as in an engine's answers.
 */

/** The schema of each field, for each kind of the union. TypeScript reports a missing kind or field. */
type Shapes<Union extends { readonly kind: string }> = {
  readonly [Kind in Union['kind']]: ShapeOf<MemberOf<Union, Kind>>
}
type MemberOf<Union, Kind> = Union extends { readonly kind: infer Kinds } ? (Kind extends Kinds ? Union : never) : never
type ShapeOf<Member> = { readonly [Field in keyof Omit<Member, 'kind'>]-?: z.ZodType<Member[Field]> }

function unionOf<Union extends { readonly kind: string }>(shapes: Shapes<Union>): z.ZodType<Union> {
  const members = Object.entries(shapes).map(([kind, shape]) =>
    z.object({ kind: z.literal(kind), ...(shape as z.ZodRawShape) }),
  )
  const [first, ...others] = members
  return z.discriminatedUnion('kind', [first as z.ZodObject, ...others]) as unknown as z.ZodType<Union>
}

const oneOf = <Word extends string>(words: Readonly<Record<Word, true>>): z.ZodType<Word> =>
  z.enum(Object.keys(words) as Word[]) as unknown as z.ZodType<Word>

/** The latest time whose year has four digits. */
const LAST_TIME = Date.parse('9999-12-31T00:00:00Z')

/** Milliseconds since 1970. */
export const timeSchema = z.number().min(0).max(LAST_TIME)
const text = z.string().max(MAX_TEXT_LENGTH)
const texts = z.array(text)
const count = z.number().int().min(0)
/** Milliseconds. Negative if the clock was set back. */
const span = z.number().min(-LAST_TIME).max(LAST_TIME)

const nodeState = oneOf<NodeState>({ unknown: true, down: true, ready: true, disconnected: true })
const availability = oneOf<NodeAvailability>({ active: true, pause: true, drain: true })
const role = oneOf<NodeRole>({ manager: true, worker: true })
const updateState = oneOf<UpdateState>({
  updating: true,
  paused: true,
  completed: true,
  rollback_started: true,
  rollback_paused: true,
  rollback_completed: true,
})

const taskState = z.enum(TASK_STATES)
const isProbablyUnhealthy = z.literal(true).exactOptional()
const updateStop = unionOf<UpdateStop>({
  task: {
    task: text,
    state: taskState,
    node: text,
    error: text,
    isProbablyUnhealthy,
    isDrained: z.literal(true).exactOptional(),
  },
  message: { message: text },
})

const taskCount = { at: timeSchema, service: text, count, nodes: texts }

const happening = unionOf<SwarmEvent>({
  'leader-changed': { at: timeSchema, from: text.nullable(), to: text.nullable() },
  'manager-reachability-changed': { at: timeSchema, node: text, isReachable: z.boolean() },
  'node-joined': { at: timeSchema, node: text },
  'node-removed': { at: timeSchema, node: text },
  'node-renamed': { at: timeSchema, node: text, from: text },
  'node-state-changed': { at: timeSchema, node: text, from: nodeState, to: nodeState, message: text },
  'node-availability-changed': { at: timeSchema, node: text, from: availability, to: availability },
  'node-role-changed': { at: timeSchema, node: text, to: role },
  'service-created': { at: timeSchema, service: text },
  'service-removed': { at: timeSchema, service: text },
  'service-scaled': { at: timeSchema, service: text, from: count, to: count },
  'service-image-changed': { at: timeSchema, service: text, from: text, to: text },
  'update-changed': {
    at: timeSchema,
    service: text,
    from: updateState.nullable(),
    to: updateState,
    message: text,
    stop: z.exactOptional(updateStop),
    below: z.exactOptional(z.object({ running: count, desired: count })),
  },
  'task-ended': {
    at: timeSchema,
    task: text,
    node: text,
    state: oneOf({ failed: true, rejected: true, orphaned: true, complete: true }),
    error: text,
    exitCode: count.nullable(),
    isProbablyUnhealthy,
    lostWith: oneOf({ node: true, engine: true }).exactOptional(),
  },
  'task-pending': { at: timeSchema, task: text, error: text, cause: text.exactOptional() },
  'tasks-started': taskCount,
  'tasks-stopped': taskCount,
  'tasks-finished': taskCount,
  'data-left': {
    at: timeSchema,
    task: text,
    from: text,
    to: text,
    what: oneOf({ volume: true, data: true }),
    isBack: z.boolean(),
    isOfOtherSlot: z.boolean().exactOptional(),
    mayBeShared: z.boolean().exactOptional(),
  },
})

/** Replaces `z.record`, which drops the name `__proto__`. */
function isTexts(value: unknown): boolean {
  return isJsonObject(value) && Object.values(value).every(element => text.safeParse(element).success)
}

const managers = z.exactOptional(texts)

const problem = unionOf<EngineProblem>({
  'no-socket': { path: text },
  'permission-denied': { path: text, group: text },
  refused: { address: text },
  unreachable: { address: text, detail: text, isLost: z.exactOptional(z.boolean()) },
  'host-not-found': { host: text },
  proxy: { proxy: text, address: text, reason: text },
  tls: {
    side: oneOf<(EngineProblem & { kind: 'tls' })['side']>({
      'we-refused': true,
      'they-refused': true,
      'not-tls': true,
      'tls-wanted': true,
    }),
    address: text,
    detail: text,
  },
  ssh: {
    target: text,
    stderr: text,
    exitCode: z.number().int().nullable(),
    isLost: z.exactOptional(z.boolean()),
    needs: z.exactOptional(oneOf({ terminal: true, key: true, restart: true })),
  },
  'shell-output': { target: text, text },
  'not-a-swarm': { node: text },
  worker: { node: text, managers: texts },
  locked: { node: text },
  'not-ready': { node: text, detail: text, isStopped: z.exactOptional(z.boolean()) },
  'swarm-failed': { node: text, detail: text },
  'certificate-expired': { node: text, detail: text },
  joining: { node: text, isMember: z.boolean(), managers: texts },
  'api-too-old': { found: text, needed: text },
  'api-version-refused': { detail: text, isNegotiated: z.exactOptional(z.boolean()) },
  'no-leader': {
    how: oneOf({ quorum: true, timeout: true }),
    detail: text,
    managers,
    ownAddress: z.exactOptional(text),
    isSimulated: z.exactOptional(z.boolean()),
  },
  hanging: { node: text, paths: texts, forMs: count },
  'other-swarm': { address: text },
  'bad-answer': { path: text, detail: text },
  'over-limit': { path: text, limit: oneOf({ size: true, time: true, budget: true }), amount: count },
  'list-too-large': {
    path: text,
    sizeBytes: count,
    maxBytes: count,
    version: text,
    historyLimit: z.number().int().nullable(),
  },
  forbidden: { path: text },
  closed: { path: text, detail: text },
  http: { status: z.number().int(), message: text },
  configuration: { text },
})

const startupState = oneOf<StartupState>({
  new: true,
  allocated: true,
  assigned: true,
  accepted: true,
  preparing: true,
  ready: true,
  starting: true,
})
const placed = { nodeId: text, since: timeSchema }
const isMinimum = z.literal(true).exactOptional()
const isLastRun = z.literal(true).exactOptional()
const slotState: z.ZodType<SlotState> = z.object({
  slot: text,
  reason: unionOf<SlotState['reason']>({
    pending: { ...placed, error: text },
    'under-way': { ...placed, state: startupState, error: text.exactOptional() },
    'waiting-to-start': placed,
    stopping: placed,
    unreported: placed,
    'on-down-node': placed,
    failing: { ...placed, error: text, exitCode: count.nullable(), isProbablyUnhealthy, times: count, isMinimum },
    ended: { ...placed, error: text, exitCode: count.nullable(), isProbablyUnhealthy, isLastRun, state: taskState },
    'no-task': {},
    'new-task': { state: taskState, error: text },
  }),
  node: text,
  at: timeSchema,
  cause: text.exactOptional(),
})

const callRefusal = unionOf<CallRefusal>({ refused: { text }, forbidden: { problem } })

const haltedServices = z.object({ down: texts, short: texts, failing: texts })
const labelChange = z.object({ set: z.custom<LabelChange['set']>(isTexts, 'should be texts by name'), unset: texts })

/** The schema of each type that a field of an operation or of a result can have. */
const FIELDS: { readonly [Word in keyof RecordedTypes]: z.ZodType<RecordedTypes[Word]> } = {
  'node-id': text,
  'service-id': text,
  'task-id': text,
  'container-id': text,
  'secret-id': text,
  'config-id': text,
  secret: text,
  config: text,
  node: text,
  nodes: texts,
  service: text,
  task: text,
  stack: text,
  name: text,
  swarm: text,
  image: text,
  'image-resolution': z.object({
    image: text,
    platforms: z.array(z.object({ Architecture: z.exactOptional(text), OS: text })),
    isPrivate: z.boolean(),
    sendsLogin: z.boolean(),
  }),
  images: z.array(
    z.object({
      id: text,
      tags: texts,
      digests: texts,
      bytes: count,
      isUpperBound: z.boolean(),
      isPulled: z.literal(true).exactOptional(),
    }),
  ),
  services: texts,
  unrecorded: z.never(),
  program: text,
  arguments: texts,
  count,
  integer: z.number().int(),
  flag: z.boolean(),
  'flag?': z.boolean(),
  availability,
  role,
  labels: z.custom<RecordedTypes['labels']>(isTexts, 'should be texts by name'),
  'label-names': texts,
  'label-change': labelChange,
  'scaled-services': z.array(z.object({ serviceId: text, name: text, replicas: count, labels: labelChange })),
  'version-changes': z.array(z.object({ kind: z.enum(SECRET_KINDS), from: text, to: text })),
  places: z.array(z.object({ name: text, count })),
  'engine-text': text,
  problem,
  'slot-state': slotState,
  'slot-state?': slotState.nullable().default(null),
  'update-stop': updateStop,
  'call-refusal': callRefusal,
  refusals: z.array(
    z.object({
      kind: oneOf<RemovalRefusal['kind']>({ service: true, secret: true, config: true, network: true }),
      name: text,
      reason: callRefusal,
    }),
  ),
}

type Kinds = Readonly<Record<string, { readonly fields: Readonly<Record<string, keyof RecordedTypes>> }>>

/** Creates the schema of a union from the definitions of its kinds, which list the type of each field. */
function unionFrom<Union>(kinds: Kinds): z.ZodType<Union> {
  const members = Object.entries(kinds).map(([kind, { fields }]) =>
    z.object({
      kind: z.literal(kind),
      ...Object.fromEntries(
        Object.entries(fields).map(([name, word]) => [
          name,
          ['flag?', 'label-change', 'image-resolution', 'unrecorded'].includes(word)
            ? z.exactOptional(FIELDS[word])
            : FIELDS[word],
        ]),
      ),
    }),
  )
  const [first, ...others] = members
  return z.discriminatedUnion('kind', [first as z.ZodObject, ...others]) as unknown as z.ZodType<Union>
}

const operation = unionFrom<Operation>(OPERATIONS)
const detail = unionFrom<ResultDetail>(RESULT_DETAILS)

const action = z.enum([
  ...Object.keys(OPERATIONS),
  'drain-gracefully',
  'rebalance',
  'rotate-secret',
  'rotate-config',
  'text',
]) as unknown as z.ZodType<SequenceTitle['action']>

const noLeaderProblem = problem.refine(({ kind }) => kind === 'no-leader') as z.ZodType<
  EngineProblem & { readonly kind: 'no-leader' }
>

export const linkSchema = unionOf<ConnectionStatus>({
  connecting: { since: timeSchema },
  live: {},
  late: { since: timeSchema },
  'no-leader': {
    phase: oneOf({ election: true, 'no-quorum': true }),
    since: timeSchema,
    problem: z.exactOptional(noLeaderProblem),
  },
  failed: { problem, since: timeSchema, retryAt: span },
})

const fault: z.ZodType<Fault> = z.object({
  kind: z.literal('fault'),
  action: oneOf<MachineAction>({ kill: true, poweroff: true, stop: true, start: true, cut: true, heal: true }),
  nodeId: text,
  machine: text,
})

const currentEntry = unionOf<RecordedEntry>({
  happening: { at: timeSchema, happening, isInPause: z.exactOptional(z.literal(true)) },
  operation: {
    at: timeSchema,
    operation,
    result: unionOf<OperationResult>({
      asked: {},
      converged: {
        detail,
        afterMs: span,
        isAfterFailure: z.literal(true).exactOptional(),
        portPlaces: z
          .array(z.object({ service: text, ports: z.array(count), node: text, hasMoved: z.boolean() }))
          .exactOptional(),
      },
      failed: { detail },
      left: {},
    }),
    command: text,
  },
  sequence: {
    at: timeSchema,
    title: z.object({ action, names: texts, isUndo: z.boolean() }),
    result: unionOf<SequenceResult>({
      converged: {
        afterMs: span,
        failing: texts.exactOptional(),
        leftOut: texts.exactOptional(),
        deployed: texts.exactOptional(),
        lostRollbacks: texts.exactOptional(),
        halted: haltedServices.exactOptional(),
        reminder: z.object({ text, command: text }).exactOptional(),
      },
      'broken-off': {
        stop: unionOf<SequenceStop>({
          failed: { name: text, detail },
          untracked: { name: text },
          requested: {},
          impossible: { operation, text },
          text: { text },
        }),
        done: count,
        of: count,
        isAfterDone: z.literal(true).exactOptional(),
        leftOut: texts.exactOptional(),
        deployed: texts.exactOptional(),
        lostRollbacks: texts.exactOptional(),
        halted: haltedServices.exactOptional(),
      },
    }),
  },
  maintenance: {
    at: timeSchema,
    what: oneOf<MaintenanceEvent['what']>({
      begun: true,
      'gone-on': true,
      'handed-over': true,
      'command-started': true,
      'reboot-started': true,
      held: true,
      done: true,
      skipped: true,
      over: true,
    }),
    nodes: texts,
    skipped: texts,
    reason: text,
    cause: z.exactOptional(z.object({ name: text.nullable(), detail })),
  },
  shell: { at: timeSchema, task: text, node: text, isCommand: z.boolean() },
  fault: { at: timeSchema, fault },
  'new-cluster': {
    at: timeSchema,
    name: text,
    result: unionOf<NewClusterResult>({ asked: {}, failed: { text }, seen: {}, 'made-good': {} }),
  },
  membership: {
    at: timeSchema,
    action: oneOf({ init: true, join: true, leave: true }),
    name: text,
    result: unionOf<MembershipResult>({ asked: {}, done: {}, failed: { text } }),
  },
  'no-answer': { at: timeSchema, host: text, node: text.exactOptional(), problem, isSimulated: z.boolean() },
  'host-changed': { at: timeSchema, from: text, to: text, nodes: z.object({ from: text, to: text }).exactOptional() },
  'leader-lost': { at: timeSchema },
  'quorum-lost': { at: timeSchema },
  'answers-again': { at: timeSchema, afterMs: span },
  resumed: { at: timeSchema, pausedMs: span },
  'recording-stopped': { at: timeSchema, text },
  'memory-short': { at: timeSchema, text },
})

export const entrySchema: z.ZodType<RecordedEntry> = z.preprocess(upgradeEntry, currentEntry)

export const headerSchema: z.ZodType<HeaderLine> = z.object({
  kind: z.literal('header'),
  format: count,
  at: timeSchema,
  begunAt: timeSchema,
  intervalMs: z.number().min(0).max(LAST_TIME),
  tool: text,
  clusterId: text,
  source: z.object({ kind: oneOf({ engine: true, simulator: true }), name: text }),
  isScrubbed: z.boolean(),
})

export const readingFactsSchema: z.ZodType<ReadingFacts> = z.object({
  roundTripMs: z.number().min(0).max(LAST_TIME),
  host: text,
  pace: z.number().min(0).max(1e9),
  running: count,
  desired: count,
  short: count,
  loads: z
    .array(
      z.object({
        service: text,
        requestsPerSecond: z.number().min(0),
        backends: count,
        answeringBackends: count,
        requests: z.number().min(0),
        failures: z.number().min(0),
      }),
    )
    .optional(),
})
