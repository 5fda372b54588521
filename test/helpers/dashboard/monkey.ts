import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { isTerminalTooSmall } from '../../../source/dashboard/state/terminal-size.ts'
import { draw, drawBelow, drawWithin, seedRandom } from '../../../source/simulator/state/random.ts'

/** A random action of a user. Cells are counted from 0. */
export type UserAction =
  | { readonly kind: 'press'; readonly keys: readonly string[] }
  | { readonly kind: 'paste'; readonly text: string }
  | { readonly kind: 'click'; readonly column: number; readonly row: number; readonly button: 'left' | 'right' }
  | { readonly kind: 'wheel'; readonly column: number; readonly row: number; readonly steps: 1 | -1 }
  | { readonly kind: 'resize'; readonly columns: number; readonly rows: number }
  | { readonly kind: 'rest'; readonly ms: number }

/**
 * Generates random actions, the same for the same seed: all keys of the key table, keys without a function, text, mouse
 * events and resizes. Questions are sometimes answered with yes. The program is never ended. `without`: keys that are
 * not pressed.
 */
export function* monkey(seed: number, without: readonly string[] = []): Generator<UserAction, never> {
  const random = seedRandom(seed)
  const keys = KEYS.filter(key => !without.includes(key))
  const oneOf = <T>(choices: readonly T[]): T => choices[drawBelow(random, choices.length)] as T
  let size = { columns: 120, rows: 36 }
  const place = () => ({ column: drawBelow(random, size.columns), row: drawBelow(random, size.rows) })
  for (;;) {
    const chance = draw(random)
    if (chance < 0.6) {
      yield press(oneOf(keys))
    } else if (chance < 0.8) {
      yield press(oneOf(WAYS_ON))
    } else if (chance < 0.85) {
      // A question is deaf until it can have been read.
      yield* [press(oneOf(DOING)), { kind: 'rest', ms: 600 }, press(oneOf(ANSWERS))] as const
    } else if (chance < 0.87) {
      // At the first screen, and where there is no room for any, it would quit.
      if (!isTerminalTooSmall(size)) yield press('esc', '2', 'q')
    } else if (chance < 0.9) {
      yield { kind: 'paste', text: oneOf(PASTES) }
    } else if (chance < 0.93) {
      yield { kind: 'click', ...place(), button: oneOf(['left', 'left', 'right']) }
    } else if (chance < 0.95) {
      yield { kind: 'wheel', ...place(), steps: oneOf([1, -1]) }
    } else {
      size = { columns: drawWithin(random, [20, 250]), rows: drawWithin(random, [5, 70]) }
      yield { kind: 'resize', ...size }
    }
  }
}

const press = (...keys: readonly string[]): UserAction => ({ kind: 'press', keys })

const PRINTABLE = Array.from({ length: 94 }, (_, index) => String.fromCharCode(0x21 + index))

const KEYS = [
  ...new Set([
    ...KEY_ACTIONS.flatMap(({ keys }) => keys),
    ...PRINTABLE,
    'backspace',
    'delete',
    'ctrl+a',
    'ctrl+u',
    'f1',
  ]),
].filter(key => key !== 'ctrl+c' && key !== 'q')

/** Keys that open other screens. Without them, random keys would rarely reach most screens. */
const WAYS_ON = [
  'enter',
  'enter',
  'esc',
  'esc',
  'down',
  'up',
  'tab',
  'l',
  'i',
  't',
  'w',
  '1',
  '2',
  '3',
  '4',
  ',',
  'end',
]

const DOING = KEY_ACTIONS.filter(({ group }) => ['node', 'service', 'machine'].includes(group)).flatMap(
  ({ keys }) => keys,
)
const ANSWERS = ['y', 'y', 'enter', 'n']

const PASTES = ['web', '3', 'docker service ls\n', 'zone=a', '配置', 'y\n', 'x'.repeat(5_000)]
