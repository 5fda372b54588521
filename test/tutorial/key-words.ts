import { KEY_ACTIONS } from '../../source/dashboard/input/key-actions.ts'
import { formatKey } from '../../source/dashboard/state/key-groups.ts'

/** Every key, by the name that the help and the pages have for it; `y` and `n` answer a question. */
export const KEYS: ReadonlyMap<string, string> = new Map(
  [...KEY_ACTIONS.flatMap(({ keys }) => keys), 'y', 'n'].map(key => [formatKey(key), key]),
)
