import type { CheckPart, CheckScope, PartRequest, PartResult } from '../../swarm/network/network-check.ts'
import type { ProbeObject } from '../../swarm/network/probes.ts'

/** The last network check. It is never recorded. `image`: of the probes. */
export type NetworkCheck = {
  readonly scope: CheckScope
  readonly image: string
  readonly runs: Readonly<Partial<Record<CheckPart, PartRun | undefined>>>
}

export type PartRun =
  | { readonly phase: 'running'; readonly requestId: number; readonly progress: string }
  /** `endedAt`: by the clock of `displayNow`. */
  | { readonly phase: 'done'; readonly result: PartResult; readonly endedAt: number }

export type NetworkCheckEffect =
  /** Replaces a run of the same part. */
  | { readonly kind: 'check-network'; readonly requestId: number; readonly request: PartRequest }
  | { readonly kind: 'stop-network-check'; readonly part: CheckPart }

type PartEvent = { readonly requestId: number; readonly part: CheckPart }

export type NetworkCheckEvent =
  | (PartEvent & { readonly kind: 'network-check-progressed'; readonly text: string })
  | (PartEvent & { readonly kind: 'network-checked'; readonly result: PartResult })
  | { readonly kind: 'probes-left'; readonly objects: readonly ProbeObject[] }
