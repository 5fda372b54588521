import { z } from 'zod'
import { isInteger } from '../../basics/exact-json.ts'
import { isJsonObject, parseJsonOrNull } from '../../basics/objects.ts'
import { NODE_AVAILABILITIES } from '../../swarm/rules/node-spec.ts'
import {
  CHECK_KINDS,
  MAINTENANCE_STEPS,
  type MaintainedNode,
  type Maintenance,
  REJECTION_STATES,
} from './maintenance.ts'
import { type MaintenanceSession, NOTE_VERSION } from './maintenance-file.ts'
import { ATTEMPT_KINDS, WORK_STAGES } from './node-work.ts'

export type ParsedMaintenance =
  | { readonly ok: true; readonly maintenance: Maintenance; readonly session: MaintenanceSession }
  /** A clause about the file: `it is not a JSON object`. */
  | { readonly ok: false; readonly reason: string }

/** Checks every field, because the file may have been edited or damaged. Unknown fields are kept. */
export function parseMaintenanceFile(content: string): ParsedMaintenance {
  const value = parseJsonOrNull(content)
  if (!isJsonObject(value)) return { ok: false, reason: 'it is not a JSON object' }
  if (value.version !== 1 && value.version !== NOTE_VERSION) {
    const reason = `it has version ${String(value.version)}, and this swarmtop reads up to version ${NOTE_VERSION}`
    return { ok: false, reason }
  }
  const [issue] = FILE.safeParse(value).error?.issues ?? []
  if (issue !== undefined) return { ok: false, reason: `its field ${z.core.toDotPath(issue.path)} is invalid` }
  return { ok: true, maintenance: value.maintenance as Maintenance, session: value.session as MaintenanceSession }
}

const [string, number, boolean] = [z.string(), z.number(), z.boolean()]
const listOf = (fields: z.ZodRawShape): z.ZodType => z.array(z.object(fields))

const AVAILABILITY = z.enum(NODE_AVAILABILITIES)
const CHECKS = z.array(z.enum(CHECK_KINDS))
const SYSTEM = z.object({ kernel: string, engine: string, isRebootDue: boolean }).optional()

const NODE: Readonly<Record<keyof MaintainedNode, z.ZodType>> = {
  nodeId: string,
  name: string,
  step: z.enum(MAINTENANCE_STEPS),
  before: AVAILABILITY.nullable(),
  own: z.array(AVAILABILITY).optional(),
  isUndrained: boolean.optional(),
  accepted: CHECKS,
  renewing: z.object({ serviceId: string, name: string, forceUpdate: z.custom(isInteger) }).nullable(),
  handedOver: z
    .object({ at: number, version: number, sawDownAt: number.nullable(), sawBackAt: number.nullable() })
    .nullable(),
  steadySince: number.nullable(),
  outcome: z.enum(['done', 'skipped']),
  work: z.optional(
    z.object({
      stage: z.enum(WORK_STAGES),
      attempt: z.object({ kind: z.enum(ATTEMPT_KINDS), exitCode: number.optional() }).nullable(),
      bootId: string.nullable(),
      missingBefore: listOf({ serviceId: string, count: number }),
      systemBefore: SYSTEM,
      systemAfter: SYSTEM,
    }),
  ),
  rejections: listOf({
    serviceId: string,
    service: string,
    error: string,
    at: number,
    state: z.enum(REJECTION_STATES),
  }).optional(),
  portServiceIds: z.array(string).optional(),
  containers: z.array(string).optional(),
  restoredAt: number.optional(),
}

const MAINTENANCE: Readonly<Record<keyof Maintenance, z.ZodType>> = {
  clusterId: string,
  by: string,
  startedAt: number,
  swarmStartedAt: number.optional(),
  manner: z.enum(['plain', 'graceful']),
  nodes: listOf(NODE),
  held: z.nullable(
    z.object({
      by: z.enum(['person', 'check', 'failure', 'access', 'command', 'turn', 'rejection', 'availability']),
      reason: string,
      accepts: CHECKS,
    }),
  ),
  work: z.optional(
    z.object({
      condition: string,
      command: string,
      limitMs: number,
      reboot: z.object({ command: string, bootIdCommand: string, limitMs: number }).nullable(),
      isConfirmed: boolean,
      isMasked: boolean,
      unitlessLimits: z.array(string).optional(),
    }),
  ),
  acceptedRisks: listOf({
    kind: string,
    subjects: listOf({ id: string, name: string }),
    weight: z.enum(['info', 'warning', 'danger']),
    size: number.optional(),
    isCertain: boolean.optional(),
    isGuess: boolean.optional(),
  }).optional(),
  standing: z.optional(
    z.object({
      host: string.optional(),
      nodes: listOf({
        nodeId: string,
        name: string,
        role: z.enum(['worker', 'manager']),
        availability: AVAILABILITY,
        isUp: boolean,
      }),
      services: listOf({ serviceId: string, name: string, isShort: boolean }),
    }),
  ),
}

const FILE = z.object({
  session: z.object({ pid: number, host: string, id: string.optional() }),
  maintenance: z.object(MAINTENANCE),
})
