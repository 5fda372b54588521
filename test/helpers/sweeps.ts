/**
 * A sweep repeats one check for many sizes, ways or random histories. `.ci/run` tries a part of them, and
 * `npm run test:all` tries all.
 */
export const IS_WHOLE_SWEEP = process.env.WHOLE_SWEEPS === '1'

/** The first case, or all of them in a whole sweep. */
export const sweepCases = <Case>(cases: readonly Case[]): readonly Case[] =>
  IS_WHOLE_SWEEP ? cases : cases.slice(0, 1)

/** A third of the runs of a property, or all of them in a whole sweep. */
export const sweepRuns = (runs: number): number => (IS_WHOLE_SWEEP ? runs : Math.ceil(runs / 3))
