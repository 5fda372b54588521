/*
 * All property tests take their seed from here. `npm run test:properties` runs the test files that import this file.
 */

export const SEED = Number(process.env.SEED || 1)

/** The parameters for `fc.assert` and `fc.sample`. The variable `RUNS` replaces the usual number of runs. */
export const seeded = (usualRuns = 100) => ({ seed: SEED, numRuns: Number(process.env.RUNS || usualRuns) })

/** The parameters for `fc.sample`, if a test needs exactly this number of values. */
export const seededCount = (count: number) => ({ seed: SEED, numRuns: count })

/** One seed for each run of a property that has its own generator. */
export const listSeeds = (usualRuns: number): readonly number[] =>
  Array.from({ length: seeded(usualRuns).numRuns }, (_, run) => SEED + run)

/** Only the usual cases are known to reach every rare state that a test wants to see. */
export const HAS_USUAL_CASES = SEED === 1 && !process.env.RUNS
