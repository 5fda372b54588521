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
    // Each of these takes seconds, or is a folder with many such files.
    'cli/commands/plan/format-plan',
    'cli/commands/render',
    'cli/commands/wait',
    'cli/commands/watch/lost-node',
    'cli/commands/watch/patience',
    'cli/commands/watch/second-cause',
    'connections/ssh-machines',
    'dashboard/cards',
    'dashboard/cloud-names',
    'dashboard/features/deploy/deploy',
    'dashboard/features/edit',
    'dashboard/features/history/nothing-is-sent',
    'dashboard/features/history/recorder/flight-recorder',
    'dashboard/features/maintenance',
    'dashboard/features/network/network-check',
    'dashboard/features/nodes',
    'dashboard/features/operations',
    'dashboard/features/recovery',
    'dashboard/features/secrets',
    'dashboard/features/what-if/what-if',
    'dashboard/first-minute',
    'dashboard/first-screen',
    'dashboard/frame/mouse-target',
    'dashboard/input/bar-keys',
    'dashboard/input/discovery',
    'dashboard/input/help-menu',
    'dashboard/input/keyboard-layout',
    'dashboard/input/keys-fit-selection',
    'dashboard/runtime/kept-passwords',
    'dashboard/screens/details/details',
    'dashboard/screens/overview/overview-meters',
    'dashboard/screens/overview/overview-room',
    'dashboard/screens/overview/problem-groups',
    'dashboard/screens/overview/service-lines',
    'dashboard/screens/plain-words',
    'dashboard/screens/problems',
    'dashboard/screens/real-stacks',
    'dashboard/screens/slot/incidents',
    'dashboard/screens/slot/one-look',
    'dashboard/screens/steady-columns',
    'dashboard/screens/top/top',
    'dashboard/screens/trends/trends-screen',
    'dashboard/state/one-clock',
    'dashboard/state/slot-tasks',
    'dashboard/terminal-safety',
    'dashboard/terminal/wire',
    'dashboard/wide-symbols',
    'demo/cast-recorder',
    'demo/pixels',
    'demo/refusal-tracker',
    'docs/lessons',
    'engine/changes/swarm-tracker',
    'engine/http/request',
    'engine/http/typed-call',
    'helpers/terminal',
    'operations/data/ordinary-deploys',
    'operations/data/other-storage',
    'operations/data/store-harms',
    'operations/remedies',
    'operations/risks/comes-true',
    'patches/ink',
    'planning/against-simulator',
    'planning/commands',
    'planning/service-operations',
    'planning/services-that-end',
    'planning/times',
    'planning/worker-pool',
    'report/episodes',
    'report/unseen-times',
    'runner/run-batches',
    'simulator/kept-world',
    'simulator/laws',
    'simulator/scenarios/play',
    'swarm/cluster/managers/can-lose',
    'swarm/cluster/slots/outage-cause',
    'swarm/cluster/unchanged',
    'swarm/doctor/agreement',
    'swarm/doctor/check-failures',
    'swarm/doctor/lost-tasks',
    'swarm/doctor/one-verdict',
    'swarm/doctor/stuck-pull',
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
  /** The run hangs if no test begins or ends for this long. */
  readonly hangMs: number
}

/** Each limit is more than three times the longest wait or test of its kind on two busy cores. */
export const LIMITS: Readonly<Record<Kind, Limits>> = {
  fast: { waitMs: MINUTE_MS, hangMs: 3 * MINUTE_MS },
  steady: { waitMs: 1.5 * MINUTE_MS, hangMs: 5 * MINUTE_MS },
  lab: { waitMs: 3 * MINUTE_MS, hangMs: 6 * MINUTE_MS },
  extra: { waitMs: 10 * MINUTE_MS, hangMs: 20 * MINUTE_MS },
}
