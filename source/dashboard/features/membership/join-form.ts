import { explainManagerCount, toleranceWithNewMember } from '../../../operations/consequences/tolerance.ts'
import { explainDeletedCopy } from '../../../operations/membership/ask-membership.ts'
import { findJoinAddress, formatJoinCommand } from '../../../operations/membership/membership-change.ts'
import { explainEngineProblem } from '../../../swarm/connection/engine-problem.ts'
import type { NodeRole } from '../../../swarm/rules/node-spec.ts'
import { readSwarmSettings } from '../../../swarm/snapshot/swarm-settings.ts'
import { objectOf } from '../../screens/inspect/inspected-document.ts'
import type { Action } from '../../state/action.ts'
import { warn } from '../../state/change-state.ts'
import { listDroppedManagers } from '../../state/dropped-managers.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { FormValues } from '../../state/form.ts'
import { findLostAddressRisk } from '../../state/lost-address.ts'
import { explainNoChangeNow, explainNoReading } from '../../state/read-only-reason.ts'
import { findResource } from '../../state/resource.ts'
import type { State } from '../../state/state.ts'
import { type FormDefinition, showForm } from '../forms/form.ts'
import { explainNoChange, listFreeMachines } from '../operations/review-membership.ts'
import { sendMembership } from '../operations/send-membership.ts'

export const JOIN_SWARM: Action = {
  name: 'join',
  keys: ['+'],
  yieldsKeys: true,
  group: 'node',
  alsoIn: ['overview'],
  description: 'add a node: copy the join command; in a simulation, join a machine',
  barLabel: 'add node',
  run: state => openJoinForm(state, 'worker'),
  whyNot: state => explainNoChangeNow(state) ?? explainNoReading(state),
  command: {
    name: 'join',
    aliases: ['join-token'],
    argument: 'text',
    description: 'add a node: join worker, or join manager',
    runWith: (state, text) => openJoinForm(state, text.trim()),
  },
}

const ROLES: readonly string[] = ['worker', 'manager']

function openJoinForm(state: State, role: string): Step {
  if (!ROLES.includes(role)) return warn(state, `:join takes worker or manager, not "${role}"`)
  return stay(showForm(state, { kind: 'join', focus: 'role', values: { role } }))
}

export const JOIN_FORM: FormDefinition = {
  title: 'Add a node',
  submitLabel: 'join',
  listFields: state => {
    const choices = listJoinable(state)
    return [
      { name: 'role', label: 'Role', choices: ROLES },
      ...(choices.length > 0 ? [{ name: 'machine', label: 'Machine', choices }] : []),
    ]
  },
  preview: (state, values) => {
    const resource = findResource(state, { kind: 'swarm' })
    const swarm = objectOf(resource)
    const token = swarm === null ? '' : (readSwarmSettings(swarm)?.tokens[roleOf(values)] ?? '')
    const { reading } = state.swarm
    if (token === '' || reading === null) {
      if (resource?.problem != null) return explainEngineProblem(resource.problem)
      return swarm === null ? 'Reading the join token…' : 'The engine sent no join token'
    }
    const isMasked = state.ui.navigation.prompt?.form?.isMasked === true
    return { command: formatJoinCommand(isMasked ? { maskedAfter: '' } : token, findJoinAddress(reading.cluster)) }
  },
  explain: state => {
    if (listJoinable(state).length > 0) return 'This is a simulation: Enter runs the command on the machine.'
    return state.swarm.simulation === null || state.settings.isReadOnly
      ? 'Run it on the new machine. Anyone with the token can join.'
      : 'No machine of this simulation is running outside the swarm.'
  },
  warn: (state, values) => {
    const { reading } = state.swarm
    const lost = findLostAddressRisk(state)
    if (lost !== null) return lost.text
    if (reading === null || roleOf(values) !== 'manager') return ''
    return explainManagerCount(toleranceWithNewMember(reading.cluster.quorum))[0]?.text ?? ''
  },
  warnOfDanger: (state, { machine }) => {
    // A copied command may run on any machine.
    const dropped = listDroppedManagers(state).find(({ name }) => name === (machine || name))
    return dropped === undefined ? '' : explainDeletedCopy(dropped.name, 'A join').text
  },
  isCopyOnly: state => listJoinable(state).length === 0,
  submit: (state, values) => {
    const { reading, polling } = state.swarm
    const error = explainNoChange(state)
    if (error !== null) return { error }
    if (reading === null || polling.link.kind !== 'live')
      return { error: "The swarm isn't responding, so no node can join it now" }
    const target = { name: values.machine ?? '', host: reading.host, address: findJoinAddress(reading.cluster) }
    return sendMembership(state, { kind: 'membership', action: 'join', role: roleOf(values), ...target })
  },
}

const roleOf = ({ role }: FormValues): NodeRole => (role === 'manager' ? 'manager' : 'worker')

const listJoinable = (state: State): readonly string[] =>
  state.settings.isReadOnly ? [] : listFreeMachines(state).map(({ name }) => name)
