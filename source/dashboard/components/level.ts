import type { Severity } from '../../swarm/doctor/finding.ts'
import { type Span, span } from '../../text/row.ts'
import { DANGER, type Look, QUIET, WARNING } from '../../text/theme/theme.ts'

export const SEVERITY_LOOKS: Readonly<Record<Severity, Look>> = { critical: DANGER, degraded: WARNING, advice: QUIET }

/** The symbol that shows the level of a trouble without its colour. */
export const levelSign = ({ role }: Look): string => (role === 'danger' ? '✗' : role === 'warning' ? '▲' : '·')

/** `✗ 0/2`, or only the symbol. */
export const drawLevel = (look: Look, text = ''): Span => span(`${levelSign(look)}${text && ` ${text}`}`, look)
