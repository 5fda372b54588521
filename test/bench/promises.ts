import type { Bar } from './figures.ts'
import type { Watched } from './watched.ts'

type Promised = 'start' | 'processor' | 'bytes' | 'change' | 'memory' | 'afterKeys' | 'peak' | 'keys' | 'pause'
type Promises = Readonly<Partial<Record<Promised, Bar>>>

const SMALL: Promises = {
  bytes: { atMost: 200 },
  change: { atMost: 1_000 },
  peak: { atMost: 110 },
  afterKeys: { atMost: 110 },
  keys: { atMost: 33 },
}

const ON_REAL_ENGINES: Promises = {
  ...SMALL,
  start: { atMostTimes: 6.5 },
  processor: { atMostTimes: 0.1 },
  memory: { atMost: 100 },
}

/** By the number of tasks. A simulation is never at rest: the header shows its clock, so each second has a frame. */
const ON_SIMULATIONS: Readonly<Record<number, Promises>> = {
  100: { ...SMALL, start: { atMostTimes: 6.5 }, processor: { atMostTimes: 1 / 3 } },
  10000: { peak: { atMost: 400 }, keys: { atMost: 50 }, pause: { atMost: 50 } },
  100000: { start: { atMost: 1_600 }, processor: { atMost: 12 }, keys: { atMost: 50 } },
}

export const promised = ({ world, isReal }: Watched, what: Promised): Bar | undefined =>
  (isReal ? ON_REAL_ENGINES : ON_SIMULATIONS[world.tasks])?.[what]
