import { MINUTE_MS } from '../../source/basics/time-units.ts'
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
    'end-to-end/walkthroughs/by-keys',
    // Checks on a held clock that no change is sent without a confirmation.
    'end-to-end/long-runs/faults',
    // Each of these takes as long as five or more fast files.
    'cli/commands/render/render-cast',
    'cli/commands/render/render-tape',
    'cli/commands/watch/lost-node',
    'dashboard/cloud-names',
    'dashboard/features/deploy/deploy',
    'dashboard/features/edit/edit-form',
    'dashboard/features/history/recorder/flight-recorder',
    'dashboard/features/maintenance/broken-nodes',
    'dashboard/features/maintenance/maintenance',
    'dashboard/features/maintenance/other-users',
    'dashboard/features/maintenance/scenarios',
    'dashboard/features/maintenance/small-swarms',
    'dashboard/features/maintenance/start-and-return',
    'dashboard/features/maintenance/work-on-nodes',
    'dashboard/features/network/network-check',
    'dashboard/features/nodes/read-nodes',
    'dashboard/features/nodes/usage',
    'dashboard/features/operations/changes-by-others',
    'dashboard/features/operations/disturbances',
    'dashboard/features/operations/drain-to-the-end',
    'dashboard/features/operations/finished-services',
    'dashboard/features/operations/first-failure',
    'dashboard/features/operations/question-inventory',
    'dashboard/features/operations/recycling-workers',
    'dashboard/features/operations/services-that-end',
    'dashboard/features/operations/short-question',
    'dashboard/features/secrets/rotation',
    'dashboard/features/secrets/rotation-of-several',
    'dashboard/features/secrets/rotation-question',
    'dashboard/features/what-if/what-if',
    'dashboard/first-screen',
    'dashboard/frame/mouse-target',
    'dashboard/input/bar-keys',
    'dashboard/input/help-menu',
    'dashboard/input/keyboard-layout',
    'dashboard/input/keys-fit-selection',
    'dashboard/runtime/kept-passwords',
    'planning/worker-pool',
    'connections/ssh-machines',
    'dashboard/screens/details/details',
    'dashboard/screens/overview/overview-meters',
    'dashboard/screens/overview/overview-room',
    'dashboard/screens/overview/problem-groups',
    'dashboard/screens/overview/service-lines',
    'dashboard/screens/plain-words',
    'dashboard/screens/problems',
    'dashboard/screens/real-stacks',
    'dashboard/screens/steady-columns',
    'dashboard/screens/top/top',
    'dashboard/screens/trends/trends-screen',
    'dashboard/terminal-safety',
    'dashboard/terminal/wire',
    'dashboard/wide-symbols',
    'demo/pixels/gif-format',
    'docs/lessons',
    'engine/changes/swarm-tracker',
    'engine/http/request',
    'operations/remedies/no-harm',
    'operations/remedies/no-trap',
    'operations/risks/comes-true',
    'patches/ink',
    'planning/against-simulator',
    'planning/commands/existing-problems',
    'planning/commands/timing',
    'planning/service-operations',
    'runner/run-batch',
    'simulator/kept-world',
    'simulator/scenarios/play',
    'swarm/doctor/agreement',
    'swarm/doctor/check-failures',
    'swarm/doctor/one-verdict',
    'swarm/life/truth',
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

/** Each limit is more than three times the longest wait or test of its kind on two busy cores. */
const LIMITS: Readonly<Record<Kind, Limits>> = {
  fast: { waitMs: MINUTE_MS, hangMs: 3 * MINUTE_MS },
  steady: { waitMs: 1.5 * MINUTE_MS, hangMs: 5 * MINUTE_MS },
  lab: { waitMs: 3 * MINUTE_MS, hangMs: 6 * MINUTE_MS },
  extra: { waitMs: 10 * MINUTE_MS, hangMs: 20 * MINUTE_MS },
}

/** The limits of the slowest kind among these files. */
export function limitsOf(files: readonly string[]): Limits {
  const kinds = new Set(files.map(kindOf))
  return LIMITS[KINDS.findLast(kind => kinds.has(kind)) ?? 'fast']
}
