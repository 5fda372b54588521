import { type CheckDependencies, runCheckPart } from '../../connections/check-network.ts'
import type { CheckPart } from '../../swarm/network/network-check.ts'
import { explainLeftProbes, type ProbeObject } from '../../swarm/network/probes.ts'
import type { NetworkCheckEffect, NetworkCheckEvent } from '../state/network-check.ts'

type Dispatch = (event: NetworkCheckEvent) => void

export type NetworkPerformer = {
  readonly perform: (effect: NetworkCheckEffect, dispatch: Dispatch) => Promise<void>
  /** Stops all parts. Resolves when the probes are removed, so the engines must stay open until then. */
  readonly close: () => Promise<void>
}

/** `warnAtExit`: for probes that are left when no screen can show that any more. */
export function createNetworkPerformer(
  dependencies: Pick<CheckDependencies, 'engines' | 'links' | 'clock' | 'connect'>,
  warnAtExit: (text: string) => void,
): NetworkPerformer {
  const controllers = new Map<CheckPart, AbortController>()
  const closed = new AbortController()
  let whenProbesRemoved: Promise<unknown> = Promise.resolve()

  async function run(
    { requestId, request }: NetworkCheckEffect & { kind: 'check-network' },
    dispatch: Dispatch,
  ): Promise<void> {
    const { part } = request
    const controller = new AbortController()
    controllers.get(part)?.abort()
    controllers.set(part, controller)
    const signal = AbortSignal.any([controller.signal, closed.signal])
    const onProgress = (text: string): void => dispatch({ kind: 'network-check-progressed', requestId, part, text })
    const onLeft = (objects: readonly ProbeObject[]): void =>
      closed.signal.aborted
        ? warnAtExit(`${dependencies.engines.at(request.host).name}: ${explainLeftProbes(objects)}`)
        : dispatch({ kind: 'probes-left', objects })
    const running = runCheckPart(request, { ...dependencies, signal, onProgress, onLeft })
    if (part === 'traffic') whenProbesRemoved = Promise.allSettled([whenProbesRemoved, running]).then(() => {})
    const result = await running
    if (!signal.aborted) dispatch({ kind: 'network-checked', requestId, part, result })
  }

  return {
    perform: async (effect, dispatch) =>
      effect.kind === 'check-network' ? run(effect, dispatch) : controllers.get(effect.part)?.abort(),
    close: async () => {
      closed.abort()
      await whenProbesRemoved
    },
  }
}
