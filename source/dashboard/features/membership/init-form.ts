import {
  formatMembershipCommand,
  type InitSwarm,
  type MembershipChange,
} from '../../../operations/membership/membership-change.ts'
import type { Action } from '../../state/action.ts'
import { warn } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { FormValues } from '../../state/form.ts'
import { isDiscoveredHost } from '../../state/hosts.ts'
import { machineOfSocket } from '../../state/journal-text.ts'
import { findLinkProblem, isInitSuggested } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { type FormDefinition, showForm } from '../forms/form.ts'
import { requestChange } from '../operations/ask-question.ts'
import { explainNoInit, formatHost, listFreeMachines } from '../operations/review-membership.ts'

export const INIT_SWARM: Action = {
  name: 'init',
  keys: ['I'],
  yieldsKeys: true,
  group: 'everywhere',
  description: 'create a swarm, if the engine is not in one',
  barLabel: 'create a swarm',
  run: state => stay(showForm(state, { kind: 'init', focus: 'address', values: {} })),
  whyNot: explainNoInit,
  isUseful: isInitSuggested,
  command: {
    name: 'init',
    argument: 'text',
    description: 'create a swarm: init, or init 192.168.99.100',
    runWith: (state, text) => {
      const values = { address: text.replace(/^--advertise-addr[= ]/, '') }
      // The user has to choose one of several real engines.
      const hasChoice = state.swarm.simulation === null && listEngines(state).length > 1
      if (hasChoice) return stay(showForm(state, { kind: 'init', focus: 'engine', values: { ...values, engine: '' } }))
      const result = INIT_FORM.submit(state, values)
      return 'error' in result ? warn(state, result.error) : result
    },
  },
}

export const INIT_FORM: FormDefinition = {
  title: 'Create a swarm',
  listFields: state => {
    const choices = listEngines(state).map(({ name }) => name)
    return [
      { name: 'address', label: 'Address', hint: 'empty: the engine chooses' },
      ...(choices.length > 1 ? [{ name: 'engine', label: 'First manager', choices }] : []),
    ]
  },
  preview: (state, values) => {
    const change = readInit(state, values)
    return typeof change === 'string'
      ? change
      : { command: formatMembershipCommand(change, formatHost(state, change.host)) }
  },
  explain: () => 'Other nodes connect to this address. An engine with several needs it.',
  submit: (state, values) => {
    const change = readInit(state, values)
    return typeof change === 'string'
      ? { error: change, field: 'address' }
      : requestChange(state, { kind: 'membership', change })
  },
}

function readInit(state: State, values: FormValues): InitSwarm | string {
  const address = (values.address ?? '').trim()
  const [host = ''] = address.split(':')
  const isWrongIp =
    /^[\d.]+$/.test(host) && host.includes('.') && !/^(?:(?:25[0-5]|2[0-4]\d|1?\d?\d)(?:\.(?!$)|$)){4}$/.test(host)
  if (isWrongIp || !/^(?:[\w[:][\w.:%@[\]-]*)?$/.test(address)) {
    return `"${address}" is not an address: type an IP address or an interface, such as 10.0.0.1 or eth0`
  }
  const engines = listEngines(state)
  const engine = engines.find(({ name }) => name === values.engine) ?? engines[0]
  return engine === undefined
    ? 'No machine is running outside a swarm'
    : { kind: 'membership', action: 'init', ...engine, address }
}

/** The hosts that the user has named. In a simulation, only those outside a swarm. */
function listEngines(state: State): readonly { readonly host: number; readonly name: string }[] {
  const { settings } = state
  const named = settings.hosts.flatMap((name, host) => (isDiscoveredHost(settings, host) ? [] : { host, name }))
  if (state.swarm.simulation?.status == null) {
    const problem = findLinkProblem(state)
    const hostname = problem?.kind === 'not-a-swarm' ? problem.node : ''
    return settings.hosts.length === 1 && hostname !== '' ? [{ host: 0, name: hostname }] : named
  }
  const free = new Set(listFreeMachines(state).map(({ name }) => name))
  return named.map(({ host, name }) => ({ host, name: machineOfSocket(name) })).filter(({ name }) => free.has(name))
}

/** Opens the form again if the engine has refused the address, or needs one. */
export function askForAddressAgain(state: State, change: MembershipChange, error: string | null): Step {
  const isFree = state.ui.navigation.prompt === null && state.swarm.operations.question === null
  if (change.action !== 'init' || error === null || !/advertise/.test(error) || !isFree) return stay(state)
  const values = { address: change.address, engine: change.name }
  return stay(showForm(state, { kind: 'init', focus: 'address', values }, error))
}
