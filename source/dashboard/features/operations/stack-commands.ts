import { isScaledToZero, listStackServices } from '../../../swarm/cluster/stacks.ts'
import type { Action, PromptCommand } from '../../state/action.ts'
import { warn } from '../../state/change-state.ts'
import type { Step } from '../../state/effect.ts'
import { canChangeSwarm, explainNoChangeNow } from '../../state/read-only-reason.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { askForOperations, requestChange } from './ask-question.ts'
import { serviceTarget, targetStacks } from './targets.ts'

export const STACK_COMMANDS: readonly PromptCommand[] = [
  defineCommand('stop', 'stop a stack: scale its services to 0'),
  defineCommand('start', 'start a stopped stack with its previous replica counts'),
]

function defineCommand(action: 'stop' | 'start', description: string): PromptCommand {
  const ask = (state: State, stacks: readonly string[]): Step =>
    stacks.length === 0
      ? warn(state, `Select a stack, or name one: :${action} STACK`)
      : requestChange(state, { kind: 'stacks', action, stacks })
  return {
    name: action,
    argument: ['stack'],
    description,
    run: state => ask(state, listShownStacks(state)),
    runOn: (state, { id }) => ask(state, [id]),
    whyNot: explainNoChangeNow,
  }
}

/** The marked or selected stacks, or the stack of the screen. A selected service is not its whole stack. */
export function listShownStacks(state: State): readonly string[] {
  const { kind, ref } = currentView(state).screen
  return kind === 'stack' && ref?.kind === 'stack' && ref.id !== '' ? [ref.id] : targetStacks(state)
}

/** On a stack, the force update acts on its servers, one after another. */
export function extendToStacks(action: Action): Action {
  const { alsoIn = [], command, run, isUseful } = action
  const isOnStacks = (state: State): boolean => currentView(state).focus === 'stacks'
  return {
    ...action,
    alsoIn: [...alsoIn, 'stack'],
    run: state => (isOnStacks(state) ? forceUpdateStacks(state, targetStacks(state)) : run(state)),
    isUseful: state =>
      isOnStacks(state)
        ? canChangeSwarm(state) && listServerIds(state, targetStacks(state)).length > 0
        : isUseful?.(state) !== false,
    ...(command !== undefined && {
      command: {
        ...command,
        argument: ['service', 'stack'],
        runOn: (state, { kind, id }) => (kind === 'stack' ? forceUpdateStacks(state, [id]) : forceUpdate(state, [id])),
      },
    }),
  }
}

function forceUpdateStacks(state: State, stacks: readonly string[]): Step {
  const ids = listServerIds(state, stacks)
  if (ids.length > 0) return forceUpdate(state, ids)
  const text = stacks.length === 0 ? 'Select a stack first' : 'Nothing to replace: all services are jobs or scaled to 0'
  return warn(state, text)
}

const forceUpdate = (state: State, serviceIds: readonly string[]): Step =>
  askForOperations(
    state,
    serviceIds.map(id => ({ kind: 'force-update', ...serviceTarget(state, id) })),
  )

/** An update would run the other kinds of services again. */
const listServerIds = ({ swarm: { reading } }: State, stacks: readonly string[]): readonly string[] =>
  stacks
    .flatMap(stack => (reading === null ? [] : listStackServices(stack, reading.cluster)))
    .flatMap(({ kind, service }) => (kind === 'server' && !isScaledToZero(service) ? service.id : []))
