/**
 * When a test file runs. `npm run test:all` runs all kinds.
 *
 * - `fast`: in `npm test`. Needs no internet, docker, browser or root.
 * - `steady`: next in `.ci/run`. Slower, or needs the docker CLI or ssh. Depends on neither speed nor chance.
 * - `lab`: last in `.ci/run`, alone on real engines.
 * - `extra`: only in `npm run test:all`.
 */
export const KINDS = ['fast', 'steady', 'lab', 'extra'] as const

export type Kind = (typeof KINDS)[number]

/** Folders and files in `test/`, without `.test.ts`. The longest match decides, and all other files are fast. */
export const PLACES: Readonly<Record<Kind, readonly string[]>> = {
  fast: [
    'real-engines/compare-plans',
    'real-engines/compare-simulator',
    'real-engines/lab',
    'end-to-end/program/main-job',
    'end-to-end/program/man-page',
    'end-to-end/program/package',
  ],
  steady: [
    'end-to-end/docker-and-ssh',
    'end-to-end/program',
    'docs/pictures/media',
    'stored/tapes',
    'end-to-end/walkthroughs/by-keys',
    // Checks on a held clock that no change is sent without a confirmation.
    'end-to-end/long-runs/faults',
    // Each of these takes as long as dozens of fast files.
    'cli/render-tape',
    'dashboard/features/deploy/deploy',
    'dashboard/features/operations/short-question',
    'dashboard/input/bar-keys',
    'dashboard/input/help-menu',
    'dashboard/input/keys-fit-selection',
    'dashboard/screens/details/details',
    'dashboard/screens/problems',
    'dashboard/screens/real-stacks',
    'dashboard/screens/top/top',
  ],
  lab: ['real-engines/main-job'],
  extra: [
    'real-engines',
    'end-to-end/long-runs',
    'docs/pictures',
    'end-to-end/walkthroughs',
    'end-to-end/program/installation',
    'end-to-end/program/stalled',
  ],
}

export function kindOf(file: string): Kind {
  const matches = KINDS.flatMap(kind => PLACES[kind].filter(place => isAt(place, file)).map(place => ({ kind, place })))
  return matches.toSorted((one, other) => other.place.length - one.place.length)[0]?.kind ?? 'fast'
}

export const isAt = (place: string, file: string): boolean =>
  file.startsWith(`test/${place}/`) || file.startsWith(`test/${place}.test.`)

export const needsEngines = (file: string): boolean => /^test\/real-engines\/[^/]+\.test\./.test(file)

export const needsProgram = (file: string): boolean =>
  needsEngines(file) || /^test\/(end-to-end|docs\/pictures)\//.test(file)

/** These run on React's development build, which has the warnings. The others use the faster build of the program. */
export const testsComponent = (file: string): boolean => file.endsWith('.tsx')

export type Limits = {
  /** For one wait of a test, for a screen or another condition. */
  readonly waitMs: number
  /** A file hangs if none of its tests begins or ends for this long. */
  readonly hangMs: number
}

const MINUTE = 60_000

/** Each limit is more than three times the longest wait or test of its kind on two busy cores. */
const LIMITS: Readonly<Record<Kind, Limits>> = {
  fast: { waitMs: MINUTE, hangMs: 3 * MINUTE },
  steady: { waitMs: 1.5 * MINUTE, hangMs: 5 * MINUTE },
  lab: { waitMs: 3 * MINUTE, hangMs: 6 * MINUTE },
  extra: { waitMs: 10 * MINUTE, hangMs: 20 * MINUTE },
}

/** The limits of the slowest kind among these files. */
export function limitsOf(files: readonly string[]): Limits {
  const kinds = new Set(files.map(kindOf))
  return LIMITS[KINDS.findLast(kind => kinds.has(kind)) ?? 'fast']
}
