import { SECRET_KINDS, type SecretKind } from '../../../swarm/rules/secret-rules.ts'
import { canChangeSwarm } from '../../state/read-only-reason.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'

/** Defined for the lists of secrets and configs, and for the YAML of one. */
export function findShownSecretKind(state: State): SecretKind | undefined {
  const { screen } = currentView(state)
  return SECRET_KINDS.find(kind => screen.kind === `${kind}s` || screen.ref?.kind === kind)
}

/** The commands for the secrets or configs on the screen, each with its label for the menu. They have no keys. */
export function listSecretActions(state: State): readonly (readonly [command: string, label: string])[] {
  const kind = findShownSecretKind(state)
  if (kind === undefined || !canChangeSwarm(state)) return []
  return [
    ['rotate', 'replace'],
    ...(kind === 'config' ? [['edit', 'edit text'] as const] : []),
    ['remove', 'remove'],
    ['prune', 'clean up'],
    [`${kind} create`, 'new'],
  ]
}
