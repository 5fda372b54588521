/** Larger swarms are left out. */
export const MOST_TASKS = Number(process.env.BENCH_TASKS ?? 100_000)

/** For how long a program is looked at. */
export const SECONDS = Number(process.env.BENCH_SECONDS ?? 30)

/** How many keys are pressed on one screen. */
export const PRESSES = Number(process.env.BENCH_PRESSES ?? 100)

/** How long the monkey has, and what it is led by. */
export const MINUTES = Number(process.env.BENCH_MINUTES ?? 60)
export const SEED = Number(process.env.BENCH_SEED ?? 1)

/** The real time in which a dashboard sees a day or a night. */
export const AGEING_MINUTES = Number(process.env.BENCH_AGEING_MINUTES ?? 9)

/** The size of the terminal. The limits are for the default. */
const [columns = 120, rows = 36] = process.env.BENCH_SIZE?.split('x').map(Number) ?? []
export const SCREEN = { columns, rows }

/** The `cli.js` of another build, with which some figures compare this one. */
export const OTHER_BUILD = process.env.BENCH_OTHER_BUILD ?? null
