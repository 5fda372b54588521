import { formatNames } from '../../../basics/name-lists.ts'
import { suggestWord } from '../../../basics/text.ts'
import { splitTypedWords } from '../../../basics/typed-words.ts'
import {
  ALL_MACHINES,
  type ApiMachine,
  isMachineAction,
  LEADER_MACHINE,
  MACHINE_ACTIONS,
  type MachineAction,
} from '../../../swarm/api/simulation.ts'
import type { PromptCommand } from '../../state/action.ts'
import { notify, warn } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { explainNoChangeNow } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { SIMULATION_NOT_RESPONDING } from '../connection/simulation.ts'
import { requestChange } from './ask-question.ts'

/** `swarmtop machine` in the dashboard. Unlike the keys, it also reaches machines that are in no swarm. */
export const MACHINE_COMMAND: PromptCommand = {
  name: 'machine',
  argument: 'text',
  description: 'in a simulation: machine kill w1, machine start w1, machine ls',
  run: showMachines,
  runWith: (state, text) => {
    const [action = '', name, surplus] = splitTypedWords(text)
    if (action === 'ls' || action === 'list') return showMachines(state)
    if (!isMachineAction(action)) return warn(state, `There is no action "${action}": use ${ACTIONS.join(', ')}`)
    return name === undefined || surplus !== undefined
      ? warn(state, `:machine ${action} needs one name: :machine ls shows them`)
      : changeMachine(state, action, name)
  },
  listNextWords: (state, [action, name]) => {
    if (action === undefined) return ACTIONS
    return isMachineAction(action) && name === undefined ? listMachineNames(state) : []
  },
  whyNot: state => explainNoChangeNow(state) ?? explainNoMachines(state),
}

const ACTIONS = ['ls', ...MACHINE_ACTIONS]

const machinesOf = ({ swarm }: State): readonly ApiMachine[] => swarm.simulation?.status?.machines ?? []
const listMachineNames = (state: State): readonly string[] => [
  ...machinesOf(state).map(({ name }) => name),
  LEADER_MACHINE,
  ALL_MACHINES,
]

function explainNoMachines({ swarm: { simulation } }: State): string | null {
  if (simulation === null) return ':machine works only in a simulation: try swarmtop --simulate'
  return simulation.status === null ? SIMULATION_NOT_RESPONDING : null
}

function changeMachine(state: State, action: MachineAction, name: string): Step {
  const names = listMachineNames(state)
  if (!names.includes(name))
    return warn(state, `There is no machine "${name}": ${suggestWord(name, names, ':machine ls shows them')}`)
  const nodes = state.swarm.reading?.cluster.nodes.map(({ node }) => node) ?? []
  const leader =
    state.swarm.polling.link.kind === 'no-leader' ? undefined : nodes.find(({ manager }) => manager?.isLeader)
  const machine = name === LEADER_MACHINE ? leader?.hostname : name
  if (machine === undefined) return warn(state, 'The swarm has no leader: name a machine')
  // A machine that has joined again has several nodes.
  const own = nodes.filter(({ hostname }) => hostname === machine)
  const nodeId = (own.find(node => node.state === 'ready') ?? own[0])?.id ?? ''
  return requestChange(state, { kind: 'fault', action, nodeId, machine })
}

/** The machines in trouble come first, because the line may be cut. */
function showMachines(state: State): Step {
  const groups = Object.groupBy(machinesOf(state), findCondition)
  const parts = CONDITIONS.flatMap(condition => {
    const names = groups[condition]?.map(({ name }) => name)
    return names === undefined ? [] : `${condition}: ${formatNames(names, MAX_NAMES)}`
  })
  return stay(notify(state, 'info', `Machines ${parts.join(' · ')}`))
}

const CONDITIONS = ['off', 'booting', 'cut', 'in no swarm', 'on'] as const
const MAX_NAMES = 10

function findCondition({ power, isCut, swarm }: ApiMachine): (typeof CONDITIONS)[number] {
  if (power !== 'on') return power
  if (isCut) return 'cut'
  return swarm === 'inactive' ? 'in no swarm' : 'on'
}
