import { maskTextStrictly } from '../../swarm/masking/mask-text.ts'
import type { Maintenance } from './maintenance.ts'
import { maskWork } from './node-work.ts'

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
  return `${JSON.stringify({ version: NOTE_VERSION, session, maintenance: stored }, maskText, 2)}\n`
}

const maskText = (_: string, value: unknown): unknown => (typeof value === 'string' ? maskTextStrictly(value) : value)

/** Version 2 adds `work`. A note of version 1 is read in the same way. */
export const NOTE_VERSION = 2
