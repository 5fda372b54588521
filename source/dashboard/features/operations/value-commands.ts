import {
  parseValue,
  targetKindOf,
  type ValueOperationKind,
  type ValueRequest,
} from '../../../operations/values/value-request.ts'
import type { CommandObjectKind, NamedRef, PromptCommand } from '../../state/action.ts'
import { notify, warn } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { explainNoChangeNow, NO_DATA_YET } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { activeKeyGroups } from '../navigation/active-keys.ts'
import { findByKinds, listNamed } from '../navigation/find-by-name.ts'
import { askForValue, askForValueOfTargets, createValueRequest, enterValue } from './ask-value.ts'

/** The operation that a command performs on each kind of object. */
type OperationByKind = { readonly node?: ValueOperationKind; readonly service?: ValueOperationKind }

export type CommandTexts = Pick<PromptCommand, 'name' | 'aliases' | 'description'>

/** The command of an operation with a value. For a setting of the swarm, its argument is the value. */
export function valueCommand(kind: ValueOperationKind, texts: CommandTexts): PromptCommand {
  const targetKind = targetKindOf(kind)
  if (targetKind !== 'swarm') return namedValueCommand({ [targetKind]: kind }, texts)
  return {
    ...texts,
    argument: 'text',
    runWith: (state, argument) => submitValue(state, createValueRequest(state, kind), argument),
    whyNot: explainNoChangeNow,
  }
}

/**
 * A command for nodes or services. Its argument is a name and a value (`api 5`), a name only (`api`: asks for the
 * value), or a value only (`5`: for the marked or selected items). Without an argument, it asks for the value, as the key
 * does.
 */
export function namedValueCommand(operations: OperationByKind, texts: CommandTexts): PromptCommand {
  const kinds = (['node', 'service'] as const).filter(kind => operations[kind] !== undefined)
  return {
    ...texts,
    argument: kinds,
    run: state => askForTargets(state, findOperationForFocus(state, operations)),
    runWith: (state, argument) => changeNamed(state, operations, kinds, argument),
    valueRequest: (state, argument) => parseRequest(state, operations, kinds, argument),
    whyNot: explainNoChangeNow,
  }
}

function askForTargets(state: State, kind: ValueOperationKind | null): Step {
  return stay(kind === null ? notify(state, 'warning', 'Nothing is selected here') : askForValueOfTargets(state, kind))
}

function changeNamed(
  state: State,
  operations: OperationByKind,
  kinds: readonly CommandObjectKind[],
  argument: string,
): Step {
  const { named, value } = splitName(state, kinds, argument.trim())
  const [one, other] = named
  if (other !== undefined) {
    const names = named.map(({ name }) => name).join(', ')
    return warn(state, `"${argument.trim().split(/\s/, 1)[0]}" matches ${names}: type more`)
  }
  const request = one === undefined ? null : createRequest(operations, one)
  if (request === null) return changeSelected(state, operations, kinds, argument)
  return value === '' ? stay(askForValue(state, request)) : submitValue(state, request, value)
}

/**
 * The request of a command line that is still being typed. Null until the line contains one name and a blank behind it.
 */
function parseRequest(
  state: State,
  operations: OperationByKind,
  kinds: readonly CommandObjectKind[],
  text: string,
): ValueRequest | null {
  const { named, value } = splitName(state, kinds, text)
  const [one, other] = named
  if (one === undefined || other !== undefined || (value === '' && !text.endsWith(' '))) return null
  return createRequest(operations, one)
}

function createRequest(operations: OperationByKind, { kind: named, id, name }: NamedRef): ValueRequest | null {
  const kind = named === 'node' || named === 'service' ? operations[named] : undefined
  return kind === undefined ? null : { kind, targets: [{ id, name }] }
}

/**
 * Names can contain blanks. Takes the longest exact name at the start of the text, else everything that the first word
 * is a prefix of.
 */
function splitName(
  state: State,
  kinds: readonly CommandObjectKind[],
  text: string,
): { readonly named: readonly NamedRef[]; readonly value: string } {
  const exact = kinds
    .flatMap(kind => listNamed(state, kind))
    .filter(({ name }) => name !== '' && (text === name || text.startsWith(`${name} `)))
    .toSorted((one, other) => other.name.length - one.name.length)
  const [longest] = exact
  if (longest !== undefined) {
    return {
      named: exact.filter(({ name, kind }) => name === longest.name && kind === longest.kind),
      value: text.slice(longest.name.length).trim(),
    }
  }
  const [first = ''] = text.split(/\s/, 1)
  return { named: findByKinds(state, kinds, first), value: text.slice(first.length).trim() }
}

function changeSelected(
  state: State,
  operations: OperationByKind,
  kinds: readonly CommandObjectKind[],
  argument: string,
): Step {
  const kind = findOperationForFocus(state, operations)
  const cluster = state.swarm.reading?.cluster
  const request = kind === null ? null : createValueRequest(state, kind)
  if (request !== null && cluster !== undefined && request.targets.length > 0) {
    if (parseValue(request, argument, cluster).ok) return submitValue(state, request, argument)
  }
  if (cluster === undefined) return warn(state, NO_DATA_YET)
  const [first = ''] = argument.trim().split(/\s/, 1)
  return warn(state, `There is no ${kinds.join(' or ')} "${first}"`)
}

/** Same as typing the value in the prompt: an invalid value stays there to be corrected. */
function submitValue(state: State, request: ValueRequest, value: string): Step {
  if (state.swarm.reading === null) return warn(state, NO_DATA_YET)
  return enterValue(state, { kind: 'value', text: value, valueRequest: request })
}

function findOperationForFocus(state: State, { node, service }: OperationByKind): ValueOperationKind | null {
  const groups = activeKeyGroups(state)
  if (node !== undefined && groups.includes('node')) return node
  return groups.includes('service') || groups.includes('task') ? (service ?? null) : null
}
