import { isInteger } from '../../basics/exact-json.ts'
import { isJsonObject, parseJsonOrNull } from '../../basics/objects.ts'
import { maskTextStrictly } from '../../swarm/masking/mask-text.ts'
import { NODE_AVAILABILITIES } from '../../swarm/rules/node-spec.ts'
import {
  CHECK_KINDS,
  MAINTENANCE_STEPS,
  type MaintainedNode,
  type Maintenance,
  REJECTION_STATES,
} from './maintenance.ts'
import { ATTEMPT_KINDS, maskWork, WORK_STAGES } from './node-work.ts'

/** The session that wrote the file. Another session uses this to check whether it is still running. */
export type MaintenanceSession = {
  readonly pid: number
  readonly host: string
  /** Needed in containers: two of them may have the same host name, and each session is process 1 there. */
  readonly id?: string
}

/** Returns the content of the file. Texts are masked, because an error message in `held` may contain a password. */
export function formatMaintenanceFile(maintenance: Maintenance, session: MaintenanceSession): string {
  const { held, work } = maintenance
  const stored = {
    ...maintenance,
    held: held && { ...held, cause: undefined, risks: undefined },
    work: work && maskWork(work),
  }
  return `${JSON.stringify({ version: VERSION, session, maintenance: stored }, maskText, 2)}\n`
}

const maskText = (_: string, value: unknown): unknown => (typeof value === 'string' ? maskTextStrictly(value) : value)

/** Version 2 adds `work`. A note of version 1 is read in the same way. */
const VERSION = 2

type ReadResult =
  | { readonly ok: true; readonly maintenance: Maintenance; readonly session: MaintenanceSession }
  /** A clause about the file: `it is not a JSON object`. */
  | { readonly ok: false; readonly reason: string }

/** Checks every field, because the file may have been edited or damaged. */
export function parseMaintenanceFile(content: string): ReadResult {
  const value = parseJsonOrNull(content)
  if (!isJsonObject(value)) return { ok: false, reason: 'it is not a JSON object' }
  if (value.version !== 1 && value.version !== VERSION) {
    return {
      ok: false,
      reason: `it has version ${String(value.version)}, and this swarmtop reads up to version ${VERSION}`,
    }
  }
  const invalidField = findInvalidField(value, FILE, '')
  return invalidField === null
    ? { ok: true, maintenance: value.maintenance as Maintenance, session: value.session as MaintenanceSession }
    : { ok: false, reason: `its field ${invalidField} is invalid` }
}

/** The expected structure: a test for one value, the fields of an object, or the shape of each item in a list. */
type Shape =
  | ((value: unknown) => boolean)
  | { readonly [field: string]: Shape }
  | readonly [Shape]
  | Nullable
  | Optional

type Nullable = { readonly orNull: Shape }
type Optional = { readonly orMissing: Shape }

const string = (value: unknown): boolean => typeof value === 'string'
const boolean = (value: unknown): boolean => typeof value === 'boolean'
const number = (value: unknown): boolean => typeof value === 'number' && Number.isFinite(value)
const numberOrNull = (value: unknown): boolean => value === null || number(value)
const oneOf =
  (words: readonly unknown[]) =>
  (value: unknown): boolean =>
    words.includes(value)

const SYSTEM: Shape = { orMissing: { kernel: string, engine: string, isRebootDue: boolean } }

const NODE: Readonly<Record<keyof MaintainedNode, Shape>> = {
  nodeId: string,
  name: string,
  step: oneOf(MAINTENANCE_STEPS),
  before: oneOf([...NODE_AVAILABILITIES, null]),
  own: { orMissing: [oneOf(NODE_AVAILABILITIES)] },
  isUndrained: { orMissing: boolean },
  accepted: [oneOf(CHECK_KINDS)],
  renewing: { orNull: { serviceId: string, name: string, forceUpdate: isInteger } },
  handedOver: { orNull: { at: number, version: number, sawDownAt: numberOrNull, sawBackAt: numberOrNull } },
  steadySince: numberOrNull,
  outcome: oneOf(['done', 'skipped']),
  work: {
    orMissing: {
      stage: oneOf(WORK_STAGES),
      attempt: { orNull: { kind: oneOf(ATTEMPT_KINDS), exitCode: { orMissing: number } } },
      bootId: { orNull: string },
      missingBefore: [{ serviceId: string, count: number }],
      systemBefore: SYSTEM,
      systemAfter: SYSTEM,
    },
  },
  rejections: {
    orMissing: [{ serviceId: string, service: string, error: string, at: number, state: oneOf(REJECTION_STATES) }],
  },
}

const MAINTENANCE: Readonly<Record<keyof Maintenance, Shape>> = {
  clusterId: string,
  by: string,
  startedAt: number,
  swarmStartedAt: { orMissing: number },
  manner: oneOf(['plain', 'graceful']),
  nodes: [NODE],
  held: {
    orNull: {
      by: oneOf(['person', 'check', 'failure', 'access', 'command', 'turn', 'rejection', 'availability']),
      reason: string,
      accepts: [oneOf(CHECK_KINDS)],
    },
  },
  work: {
    orMissing: {
      condition: string,
      command: string,
      limitMs: number,
      reboot: { orNull: { command: string, bootIdCommand: string, limitMs: number } },
      isConfirmed: boolean,
      isMasked: boolean,
      unitlessLimits: { orMissing: [string] },
    },
  },
  acceptedRisks: {
    orMissing: [
      {
        kind: string,
        subjects: [{ id: string, name: string }],
        weight: oneOf(['info', 'warning', 'danger']),
        size: { orMissing: number },
        isCertain: { orMissing: boolean },
        isGuess: { orMissing: boolean },
      },
    ],
  },
  standing: {
    orMissing: {
      host: { orMissing: string },
      nodes: [
        {
          nodeId: string,
          name: string,
          role: oneOf(['worker', 'manager']),
          availability: oneOf(NODE_AVAILABILITIES),
          isUp: boolean,
        },
      ],
      services: [{ serviceId: string, name: string, isShort: boolean }],
    },
  },
}

const FILE: Shape = { session: { pid: number, host: string, id: { orMissing: string } }, maintenance: MAINTENANCE }

/** Returns the path of the first invalid value, such as `maintenance.nodes[0].step`, or `null`. */
function findInvalidField(value: unknown, shape: Shape, path: string): string | null {
  if (typeof shape === 'function') return shape(value) ? null : path
  if (isList(shape)) {
    if (!Array.isArray(value)) return path
    return findPath(value.map((part, index) => findInvalidField(part, shape[0], `${path}[${index}]`)))
  }
  if (isOptional(shape)) return value === undefined ? null : findInvalidField(value, shape.orMissing, path)
  if (isNullable(shape)) return value === null ? null : findInvalidField(value, shape.orNull, path)
  if (!isJsonObject(value)) return path
  return findPath(
    Object.entries(shape).map(([field, part]) =>
      findInvalidField(value[field], part, path === '' ? field : `${path}.${field}`),
    ),
  )
}

const findPath = (paths: readonly (string | null)[]): string | null => paths.find(path => path !== null) ?? null

const isList = (shape: Shape): shape is readonly [Shape] => Array.isArray(shape)
const isOptional = (shape: Shape): shape is Optional => Object.hasOwn(shape, 'orMissing')
const isNullable = (shape: Shape): shape is Nullable => Object.hasOwn(shape, 'orNull')
