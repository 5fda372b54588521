import { suggestWord } from '../../../basics/text.ts'
import { MINUTE_MS, SECOND_MS } from '../../../basics/time-units.ts'
import { splitTypedWords } from '../../../basics/typed-words.ts'
import type { CheckRequest } from '../../../operations/questions/question.ts'
import { explainUnknownOverlay } from '../../../swarm/network/network-check.ts'
import { findExpiredProbes } from '../../../swarm/network/probes.ts'
import { DEFAULT_PROBE_IMAGE, explainInvalidProbeImage } from '../../../swarm/rules/images.ts'
import { isSwarmOverlay } from '../../../swarm/snapshot/network.ts'
import { findChecksTab, NETWORK_TAB } from '../../screens/checks/checks.ts'
import { findSelectedPart, findShownCheck } from '../../screens/network-check/check-results.ts'
import type { PromptCommand } from '../../state/action.ts'
import { knownNetworksOf } from '../../state/address-use.ts'
import { warn } from '../../state/change-state.ts'
import { displayNow } from '../../state/clock.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import { explainMissingTasks, explainNoReading } from '../../state/read-only-reason.ts'
import { findResource } from '../../state/resource.ts'
import type { State } from '../../state/state.ts'
import { openChecks } from '../navigation/open-checks.ts'
import { requestChange } from '../operations/ask-question.ts'
import { startNetworkCheck, startPart, stopPart } from './run-network-check.ts'

const OPTIONS = ['--traffic', '--ports', '--image']

/** Without an argument, it returns to a recent check from another screen. Otherwise it starts one. */
export const CHECK_NETWORK_COMMAND: PromptCommand = {
  name: 'check-network',
  aliases: ['ping'],
  description: 'can tasks reach each other? [NETWORK] [--traffic] [--ports]',
  argument: 'text',
  needs: [{ kind: 'networks' }],
  run: state => (hasCheckToShow(state) ? stay(openChecks(state, NETWORK_TAB)) : checkNetwork(state, '')),
  runWith: checkNetwork,
  listNextWords: (state, words) =>
    words.at(-1) === '--image'
      ? [DEFAULT_PROBE_IMAGE]
      : [
          ...OPTIONS,
          ...knownNetworksOf(state)
            .filter(isSwarmOverlay)
            .map(({ name }) => name),
        ].filter(word => !words.includes(word)),
  whyNot: explainNoCheck,
}

/** An older result could be taken for the present state. */
const RECENT_MS = 2 * MINUTE_MS

const hasCheckToShow = (state: State): boolean =>
  findChecksTab(state) !== NETWORK_TAB &&
  Object.values(state.swarm.networkCheck?.runs ?? {}).some(
    run => run !== undefined && (run.phase === 'running' || displayNow(state) - run.endedAt < RECENT_MS),
  )

function explainNoCheck(state: State): string | null {
  if (state.past !== null) return 'Only the network of a live swarm can be checked'
  return explainNoReading(state) ?? explainMissingTasks(state)
}

/** Handles Enter on the line of a part: starts the part, or stops it. */
export function toggleSelectedPart(state: State): Step {
  const [part, check] = [findSelectedPart(state), findShownCheck(state)]
  if (part === null || check === null) return stay(state)
  if (check.runs[part]?.phase === 'running') return stopPart(state, part)
  const refusal = explainNoCheck(state)
  if (refusal !== null) return warn(state, refusal)
  if (part !== 'traffic')
    return andThen({ state, effects: [{ kind: 'allow-logins' }] }, next => startPart(next, { part }))
  return askForProbes(state, { network: check.scope.network, image: check.image, triesPorts: false }, false)
}

const FRESH_LIST_MS = 10 * SECOND_MS

function checkNetwork(state: State, argument: string): Step {
  const request = parseArgument(argument, state.swarm.networkCheck?.image ?? DEFAULT_PROBE_IMAGE)
  if (typeof request === 'string') return warn(state, request)
  // An older list may lack a new network. The check itself then reports a wrong name.
  const isListFresh = state.now - (findResource(state, { kind: 'networks' })?.receivedAt ?? 0) < FRESH_LIST_MS
  const unknown =
    request.network !== null && isListFresh ? explainUnknownOverlay(request.network, knownNetworksOf(state)) : null
  if (unknown !== null) return warn(state, unknown)
  return request.hasTraffic ? askForProbes(state, request, true) : startNetworkCheck(state, request)
}

function askForProbes(state: State, request: CheckRequest, isNewCheck: boolean): Step {
  const { services = [], takenAt = 0 } = state.swarm.reading?.cluster.snapshot ?? {}
  const expired = findExpiredProbes(services, knownNetworksOf(state), takenAt)
  return requestChange(state, { ...request, kind: 'probes', action: 'send', expired, isNewCheck })
}

/** Returns the mistake as a sentence. */
function parseArgument(
  argument: string,
  lastImage: string,
): (CheckRequest & { readonly hasTraffic: boolean }) | string {
  const words = splitTypedWords(argument).flatMap(word => /^(--image)=(.*)/.exec(word)?.slice(1) ?? word)
  const image = words.includes('--image') ? (words[words.lastIndexOf('--image') + 1] ?? '') : lastImage
  const operands = words.filter((word, index) => !OPTIONS.includes(word) && words[index - 1] !== '--image')
  const unknown = operands.find(word => word.startsWith('-'))
  if (unknown !== undefined)
    return `There is no option ${unknown}: ${suggestWord(unknown, OPTIONS, `use ${OPTIONS.join(', ')}`)}`
  if (operands.length > 1) return 'Name one network, or none to check all of them'
  const [network = null] = operands
  return (
    explainInvalidProbeImage(image) ?? {
      network,
      image,
      triesPorts: words.includes('--ports'),
      hasTraffic: words.includes('--traffic'),
    }
  )
}
