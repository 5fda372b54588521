import { formatCount } from '../../../basics/text.ts'
import { UNLOCK_KEY_COMMAND } from '../../../swarm/cluster/managers/autolock.ts'
import type { OpenForm } from '../../state/form.ts'
import type { FormDefinition } from '../forms/form.ts'
import { sendUnlockKey } from './unlock-manager.ts'

/** Asks for the key of a locked manager. The user may paste all that `docker swarm unlock-key` prints. */
export function createUnlockForm({ name, hiddenText }: OpenForm & { readonly kind: 'unlock' }): FormDefinition {
  const hint = hiddenText === '' ? 'type or paste it; it stays hidden' : formatCount(hiddenText.length, 'character')
  return {
    title: `${name} is locked`,
    submitLabel: 'unlock',
    hasCommand: false,
    // A password manager types the key and Enter at once.
    isComplete: findUnlockKey(hiddenText) === hiddenText,
    listFields: () => [{ name: 'key', label: 'Unlock key', hint }],
    preview: () =>
      `The key goes only to ${name}, and is not stored. On another manager, ${UNLOCK_KEY_COMMAND} prints it.`,
    submit: state => {
      const key = findUnlockKey(hiddenText)
      return key === undefined
        ? { error: 'An unlock key begins with SWMKEY-1-: enter it again' }
        : sendUnlockKey(state, key)
    },
  }
}

/** The last one, because the user can't see an earlier attempt in the field. */
const findUnlockKey = (text: string): string | undefined => /^.*(SWMKEY-1-\S+)/s.exec(text)?.[1]
