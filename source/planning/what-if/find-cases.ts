import type { Outage } from '../../operations/what-if/outage.ts'
import {
  isUneventful,
  type WhatIfCase,
  type WhatIfPart,
  type WhatIfRequest,
} from '../../operations/what-if/what-if-case.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import { createBaseline } from './baseline.ts'
import { type Baselines, buildCase } from './build-case.ts'
import { chooseSeeds, groupEqualOutages } from './limit-work.ts'
import { listPresumptions } from './list-presumptions.ts'

/** Simulates outages in copies of a swarm, and yields each case at once. The same request gives the same cases. */
export function* findCases(reading: ApiReading, request: WhatIfRequest): Generator<WhatIfPart> {
  const baseline = createBaseline(reading, request.memoryByTask)
  const all: WhatIfCase[] = []
  for (const cases of simulateOutages([baseline], request.outages)) {
    all.push(...cases)
    yield { cases, presumptions: null }
  }
  yield { cases: [], presumptions: listPresumptions(baseline, request, all) }
}

const SAMPLES_PER_GROUP = 3

/** The rest of a group shares the result of its samples only if they have nothing to report. */
export function* simulateOutages(baselines: Baselines, outages: readonly Outage[]): Generator<readonly WhatIfCase[]> {
  const [baseline] = baselines
  for (const group of groupEqualOutages(baseline, outages)) {
    const samples: WhatIfCase[] = []
    for (const outage of group) {
      const seeds = chooseSeeds(baseline, outage)
      const sample = buildCase(baselines, outage, seeds.slice(0, Math.ceil(seeds.length / baselines.length)))
      samples.push(sample)
      yield [sample]
      if (samples.length !== SAMPLES_PER_GROUP || !samples.every(isUneventful)) continue
      const sampledFrom = samples.map(({ name }) => name)
      yield group.slice(samples.length).map(({ name }) => ({ ...sample, name, lost: [name], memory: [], sampledFrom }))
      break
    }
  }
}
