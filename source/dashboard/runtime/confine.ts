import { refusedOutcome } from '../../operations/changes/calls.ts'
import { NO_CONTEXT_IN_COPY } from '../features/connection/contexts.ts'
import type { Effect } from '../state/effect.ts'
import type { Event, Perform } from './program.ts'

type Exit = 'leave' | 'quit'

/** Keeps the effects of a dashboard on a simulated copy away from real swarms and their stored maintenances. */
export function confine(perform: Perform, exits: Readonly<Record<Exit, () => void>>): Perform {
  return async (effect, dispatch) => {
    const rule = RULES[effect.kind] as Rule<Effect>
    if (rule === 'perform') await perform(effect, dispatch)
    else if (typeof rule === 'function') dispatch(rule(effect))
    else if (rule !== 'drop') exits[rule]()
  }
}

/** A function refuses the effect, and returns its answer. */
type Rule<Refused> = 'perform' | 'drop' | Exit | ((effect: Refused) => Event)

const NO_DOCKER_CLI = "The docker CLI can't reach this copy: use swarmtop plan --what-if"

/** Refuse a new effect if it has any way to a swarm besides the copy's engines. */
const RULES: { readonly [Kind in Effect['kind']]: Rule<Effect & { readonly kind: Kind }> } = {
  'leave-copy': 'leave',
  quit: 'quit',
  'change-context': ({ requestId }) => ({ kind: 'context-refused', requestId, text: NO_CONTEXT_IN_COPY }),
  'plan-command': ({ requestId }) => ({
    kind: 'command-planned',
    requestId,
    result: { kind: 'failed', text: NO_DOCKER_CLI },
  }),
  'run-command': ({ requestId, operation }) => ({
    kind: 'operation-answered',
    requestId,
    operation,
    outcome: refusedOutcome({ kind: 'not-run', text: NO_DOCKER_CLI }),
  }),

  // The copy has no state folder, so it does not request these.
  'load-maintenance': 'drop',
  'save-maintenance': 'drop',
  'remove-maintenance': 'drop',
  'find-awaited-manager': 'drop',

  // The copy's managers and its control socket.
  read: 'perform',
  abandon: 'perform',
  ping: 'perform',
  probe: 'perform',
  watch: 'perform',
  unwatch: 'perform',
  'find-hosts': 'perform',
  'allow-logins': 'perform',
  'log-in': 'perform',
  fetch: 'perform',
  'follow-logs': 'perform',
  'unfollow-logs': 'perform',
  operate: 'perform',
  'change-membership': 'perform',
  'look-up-image': 'perform',
  'cancel-image-lookup': 'perform',
  'check-images': 'perform',
  'look-up-references': 'perform',
  'look-up-secrets': 'perform',
  'look-at-simulation': 'perform',
  'change-clock': 'perform',
  strike: 'perform',
  'force-new-cluster': 'perform',

  // The copy's nodes. Without the user's rules for nodes, each route leads to a simulated machine.
  'read-usage': 'perform',
  'read-health': 'perform',
  'read-inventory': 'perform',
  'read-containers': 'perform',
  'list-images': 'perform',
  'reach-task': 'perform',
  'operate-on-node': 'perform',
  'find-leave-route': 'perform',
  'leave-swarm': 'perform',
  'open-shell': 'perform',
  'copy-shell-command': 'perform',
  'cancel-node-call': 'perform',
  'read-machine': 'perform',
  'run-on-machine': 'perform',
  'unlock-machine': 'perform',
  'check-network': 'perform',
  'stop-network-check': 'perform',

  // Plans and the history, which stay in memory.
  'request-plan': 'perform',
  'cancel-plan': 'perform',
  'plan-maintenance': 'perform',
  'what-if': 'perform',
  'play-outage': 'perform',
  'cancel-command-plan': 'perform',
  seek: 'perform',
  forget: 'perform',

  // The user's terminal and files.
  copy: 'perform',
  ring: 'perform',
  'open-elsewhere': 'perform',
  'edit-spec': 'perform',
  'edit-config': 'perform',
  'read-content': 'perform',
  'save-file': 'perform',
  'list-folder': 'perform',
  'list-contexts': 'perform',
}
