import type { ApiMachine, MachineAction } from '../../../swarm/api/simulation.ts'
import { selectedRow } from '../../screens/registry.ts'
import { findShownNodeId } from '../../screens/shown-service.ts'
import type { Action } from '../../state/action.ts'
import { warn } from '../../state/change-state.ts'
import type { Step } from '../../state/effect.ts'
import { explainNoChangeNow } from '../../state/read-only-reason.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { requestChange } from './ask-question.ts'

const isOn = (state: State): boolean => (findMachine(state)?.power ?? 'off') !== 'off'
const isOff = (state: State): boolean => findMachine(state)?.power === 'off'
const isCut = (state: State): boolean => findMachine(state)?.isCut === true

const isInMaintenance = (state: State): boolean => currentView(state).screen.kind === 'maintenance'
const isUsersTurn = (state: State): boolean =>
  isInMaintenance(state) && selectedRow(state, 'maintenance')?.node?.step === 'in-hand'

/** In a maintenance, the key bar offers a fault only once the node is empty and waits for the user. */
const canOfferFault = (state: State): boolean => isOn(state) && (!isInMaintenance(state) || isUsersTurn(state))

/** Faults in the machines of a simulation. */
export const MACHINE_KEYS: readonly Action[] = [
  machineKey('kill', 'K', () => 'kill', {
    description: 'kill its machine',
    effect: 'kills the machine of a node',
    isUseful: canOfferFault,
  }),
  machineKey('start', 'S', () => 'start', {
    description: 'start its machine',
    effect: 'starts the machine of a node',
    isUseful: isOff,
    isUrgent: isOff,
  }),
  machineKey('cut', 'X', cutOrHeal, {
    description: 'cut or heal (reconnect) its network',
    effect: 'cuts the network of a node',
    isUseful: state => canOfferFault(state) || isCut(state),
    isUrgent: isCut,
    formatBarLabel: state => (isCut(state) ? 'heal' : 'cut'),
  }),
  {
    ...machineKey('shut-down', 'P', () => 'stop', {
      description: 'shut its machine down cleanly',
      effect: 'shuts down the machine of a node',
      isUseful: canOfferFault,
      isUrgent: isUsersTurn,
    }),
    barLabel: 'shut down',
    yieldsKeys: true,
  },
]

function machineKey(
  name: string,
  key: string,
  chooseAction: (state: State, machine: string) => MachineAction,
  more: Pick<Action, 'description' | 'effect' | 'isUseful' | 'isUrgent' | 'formatBarLabel'>,
): Action {
  return {
    name,
    keys: [key],
    group: 'machine',
    barLabel: name,
    ...more,
    run: state => injectFault(state, chooseAction),
    whyNot: explainNoChangeNow,
  }
}

/** Asks about a fault in the machine of the selected node. The machine has the node's hostname. */
function injectFault(state: State, chooseAction: (state: State, machine: string) => MachineAction): Step {
  const nodeId = findShownNodeId(state) ?? ''
  const machine = state.swarm.reading?.cluster.nodeById.get(nodeId)?.node.hostname
  if (machine === undefined) return warn(state, 'Nothing is selected here')
  return requestChange(state, { kind: 'fault', action: chooseAction(state, machine), nodeId, machine })
}

/** The machine of the selected node, if the user may change it. */
function findMachine(state: State): ApiMachine | undefined {
  if (state.settings.isReadOnly) return undefined
  const { reading, simulation } = state.swarm
  const hostname = reading?.cluster.nodeById.get(findShownNodeId(state) ?? '')?.node.hostname
  return simulation?.status?.machines.find(({ name }) => name === hostname)
}

function cutOrHeal({ swarm: { simulation } }: State, machine: string): MachineAction {
  return simulation?.status?.machines.find(({ name }) => name === machine)?.isCut === true ? 'heal' : 'cut'
}
