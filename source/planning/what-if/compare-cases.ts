import { compareCases } from '../../operations/what-if/explain-case.ts'
import { listSingleOutages } from '../../operations/what-if/outage.ts'
import {
  identifyOutage,
  isHarmful,
  type QuorumImpact,
  type ServiceImpact,
  type WhatIfCase,
  type WhatIfComparison,
  type WorsenedCase,
} from '../../operations/what-if/what-if-case.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import { createBaseline } from './baseline.ts'
import type { Baselines } from './build-case.ts'
import { simulateOutages } from './find-cases.ts'
import { listPresumptions } from './list-presumptions.ts'

/** Finds the outages that end worse after a command. The second argument has the swarm of each run of the plan. */
export function findWorsenedCases(
  withoutCommand: ApiReading,
  [first, ...others]: readonly [ApiReading, ...ApiReading[]],
  zoneLabel: string,
): WhatIfComparison {
  const memoryByTask = new Map<string, number>()
  const toBaseline = (reading: ApiReading) => createBaseline(reading, memoryByTask)
  const previous = toBaseline(withoutCommand)
  const baselines: Baselines = [toBaseline(first), ...others.map(toBaseline)]
  const previousOutages = listSingleOutages(previous.cluster, zoneLabel)
  const outages = listSingleOutages(baselines[0].cluster, zoneLabel, {
    hasSoleZone: previousOutages.some(({ kind }) => kind === 'zone'),
  })
  // The command may move nodes to another zone. A new zone is compared with the loss of the same nodes.
  const compared = new Map([...outages, ...previousOutages].map(outage => [identifyOutage(outage), outage]))
  const before = [...simulateOutages([previous], [...compared.values()])].flat()
  const after = [...simulateOutages(baselines, outages)].flat()
  return {
    cases: listWorsened(before, after.toSorted(compareCases)),
    presumptions: listPresumptions(baselines[0], { outages, memoryByTask }, after),
  }
}

/** Compares each service, because a case that is harmful already can stop more of them. */
function listWorsened(before: readonly WhatIfCase[], after: readonly WhatIfCase[]): readonly WorsenedCase[] {
  const beforeById = new Map(before.map(one => [identifyOutage(one), one]))
  return after.flatMap(one => {
    const old = beforeById.get(identifyOutage(one))
    if (old === undefined) return []
    const services = one.services.filter(service => rateService(service) > rateService(findService(old, service.name)))
    const losesQuorum = rateQuorum(one.quorum) > rateQuorum(old.quorum)
    if (services.length === 0 && !losesQuorum) return []
    const added = services.filter(service => {
      const listExposures = (cases: readonly WhatIfCase[]) =>
        cases
          .flatMap(other => (other.kind === one.kind ? (findService(other, service.name) ?? []) : []))
          .filter(other => rateService(other) >= rateService(service))
      const certainCount = listExposures(after).filter(({ isCertain }) => isCertain).length
      return Math.max(1, certainCount) > listExposures(before).length
    })
    return {
      ...one,
      services,
      resultBefore: old.result,
      isMoved: !losesQuorum && added.length === 0,
      hasNewHarm: (losesQuorum && !one.quorum.isAccepted) || added.some(isHarmful),
    }
  })
}

const findService = ({ services }: WhatIfCase, wanted: string): ServiceImpact | undefined =>
  services.find(({ name }) => name === wanted)

/** 0: no effect, 1: degraded, 2: harmful. */
const rateService = (service: ServiceImpact | undefined): number =>
  service === undefined ? 0 : 1 + Number(isHarmful(service))
const rateQuorum = ({ hasQuorum, isAccepted }: QuorumImpact): number => (hasQuorum ? 0 : 1 + Number(!isAccepted))
