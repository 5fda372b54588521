import { SECOND_NS } from '../../basics/time-units.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { DEFAULT_UPDATE_CONFIG } from '../../swarm/rules/service-defaults.ts'

/** `addsDelay`: the update also sets a delay between two tasks, so that Swarm sees a failure before the next task stops. */
export type WithDelay = { readonly addsDelay?: boolean }

export const DELAY_SECONDS = 15

/**
 * Swarm counts a failure only within the monitor time, so that must cover the delay. A longer one stays.
 * Source: moby/swarmkit manager/orchestrator/update/updater.go (Run, worker)
 */
export function addDelay({ addsDelay }: WithDelay, spec: ApiServiceSpec): ApiServiceSpec {
  if (addsDelay !== true) return spec
  const Delay = DELAY_SECONDS * SECOND_NS
  const monitor = hasLongMonitor(spec) ? {} : { Monitor: Delay }
  return { ...spec, UpdateConfig: { ...(spec.UpdateConfig ?? DEFAULT_UPDATE_CONFIG), Delay, ...monitor } }
}

/** The same for the docker CLI. */
export function listDelayFlags({ addsDelay }: WithDelay, spec: ApiServiceSpec): readonly string[] {
  if (addsDelay !== true) return []
  return [
    ...['--update-delay', `${DELAY_SECONDS}s`],
    ...(hasLongMonitor(spec) ? [] : ['--update-monitor', `${DELAY_SECONDS}s`]),
  ]
}

const hasLongMonitor = ({ UpdateConfig }: ApiServiceSpec): boolean =>
  Number(UpdateConfig?.Monitor ?? 0) > DELAY_SECONDS * SECOND_NS
