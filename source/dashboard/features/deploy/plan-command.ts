import { formatList } from '../../../basics/name-lists.ts'
import { splitTypedWords } from '../../../basics/typed-words.ts'
import { type CommandPlanResult, SWITCH_KEYS } from '../../../operations/commands/ask-command.ts'
import type { CommandPlan } from '../../../operations/commands/command-plan.ts'
import { findPlannableWords } from '../../../operations/commands/plannable-command.ts'
import {
  DEPLOY_SWITCHES,
  DEPLOY_USAGE,
  isStackFileNext,
  parseDeploy,
  parseOtherCommand,
  toggleSwitch,
  type UserCommand,
} from '../../../operations/commands/user-command.ts'
import { splitArguments } from '../../../operations/new-service/parse-arguments.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { stackOf } from '../../../swarm/snapshot/service.ts'
import type { PromptCommand } from '../../state/action.ts'
import { warn, withNavigation, withOperations, withQuestion } from '../../state/change-state.ts'
import { restoreLoginSwitch } from '../../state/deploy-logins.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import type { CommandRequest } from '../../state/operations.ts'
import { explainNoChangeNow, NO_DATA_YET } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { replaceQuestion } from '../operations/ask-question.ts'

/** `:deploy` and `:plan` run a command on a copy of the swarm, and open a question with the result. */
export const PLAN_COMMANDS: readonly PromptCommand[] = [
  {
    name: 'deploy',
    argument: 'text',
    isFileNext: isStackFileNext,
    description: `plan and deploy a stack: ${DEPLOY_USAGE}`,
    runWith: (state, text) => {
      const command = parseDeploy(text, state.settings.homeFolder)
      return typeof command === 'string' ? warn(state, command) : startPlan(state, restoreLoginSwitch(state, command))
    },
    whyNot: explainNoChangeNow,
  },
  {
    name: 'plan',
    argument: 'text',
    description: 'plan a docker command: plan docker service rm api',
    runWith: planTypedCommand,
    takesScript: true,
    whyNot: explainNoChangeNow,
  },
]

function planTypedCommand(state: State, text: string): Step {
  const line = text.trim().replace(/^--\s+/, '')
  const plannable = findPlannableWords(splitTypedWords(line), ':plan docker …')
  if (typeof plannable === 'string') return warn(state, plannable)
  const words = splitArguments(line)
  if (!Array.isArray(words)) return warn(state, `${words.argument} ${words.text}`)
  return startPlan(state, parseOtherCommand(line, state.settings.homeFolder))
}

/** Opens the question, and starts the command on a copy. `changedNames`: the objects that outdated the last plan. */
export function startPlan(state: State, command: UserCommand, changedNames: readonly string[] = []): Step {
  const { reading, operations } = state.swarm
  if (reading === null) return warn(state, NO_DATA_YET)
  const requestId = operations.lastId + 1
  const { sharedPaths } = state.ui.preferences
  const request: CommandRequest = {
    kind: 'command',
    command,
    requestId,
    cluster: reading.cluster,
    changedNames,
    result: null,
  }
  return andThen(replaceQuestion(withOperations(state, { lastId: requestId }), request), asked =>
    asked.swarm.operations.question === null
      ? stay(asked)
      : {
          state: withOperations(asked, { commandPlanId: requestId }),
          effects: [
            { kind: 'plan-command', requestId, host: reading.host, command, ...(sharedPaths && { sharedPaths }) },
          ],
        },
  )
}

function findOpenRequest({ swarm: { operations } }: State): CommandRequest | null {
  const request = operations.question?.request
  return request?.kind === 'command' ? request : null
}

/** Asks again with the plan. A key that was meant for the earlier question does not answer this one. */
export function onCommandPlanned(state: State, requestId: number, result: CommandPlanResult): Step {
  const request = findOpenRequest(state)
  if (request?.requestId !== requestId) return stay(state)
  // The notice may say that the plan is not ready.
  const planned = withNavigation(withOperations(state, { commandPlanId: null }), { notice: null })
  const asked = andThen(replaceQuestion(planned, { ...request, result }), next => {
    const { question } = next.swarm.operations
    if (question === null || request.changedNames.length === 0) return stay(next)
    const texts = [`${formatList(request.changedNames)} changed, so this is a new plan`]
    return stay(withQuestion(next, { ...question, newRisks: { at: next.now, risks: [], texts, isHighlighted: true } }))
  })
  return andThen(asked, planAgainIfOutdated)
}

/** Toggles a switch of the open question and plans again. Null if the key is not that of a switch. */
export function pressSwitchKey(state: State, key: string): Step | null {
  const command = findOpenRequest(state)?.command
  const toggled = DEPLOY_SWITCHES.find(name => SWITCH_KEYS[name] === key)
  return command?.kind === 'deploy' && toggled !== undefined ? startPlan(state, toggleSwitch(command, toggled)) : null
}

/** Ends the command on the copy if its question was closed. Runs after every event. */
export function cancelUnwantedPlan(state: State): Step {
  const { commandPlanId } = state.swarm.operations
  if (commandPlanId === null || findOpenRequest(state)?.requestId === commandPlanId) return stay(state)
  return { state: withOperations(state, { commandPlanId: null }), effects: [{ kind: 'cancel-command-plan' }] }
}

/** Replaces the plan of the open question if one of its services or nodes has changed. */
export function planAgainIfOutdated(state: State): Step {
  const request = findOpenRequest(state)
  const cluster = state.swarm.reading?.cluster
  if (request?.result?.kind !== 'plan' || cluster === undefined) return stay(state)
  const { command, result } = request
  const before = fingerprintObjects(command, result.plan, request.cluster)
  const now = fingerprintObjects(command, result.plan, cluster)
  const changedNames = [...new Set([...before.keys(), ...now.keys()])].filter(
    name => before.get(name) !== now.get(name),
  )
  return changedNames.length === 0 ? stay(state) : startPlan(state, command, changedNames)
}

/**
 * The specs of the services and nodes in a plan as texts, by name. Tasks and the status of an update are left out. Any
 * node may be the place for a task that has none, and any service of the stack may be pruned.
 */
function fingerprintObjects(
  command: UserCommand,
  { objects }: CommandPlan,
  cluster: Cluster,
): ReadonlyMap<string, string> {
  const namesOf = (kind: string) => objects.filter(object => object.kind === kind).map(({ name }) => name)
  const slots = objects.flatMap(({ tasks }) => tasks?.slots ?? [])
  const serviceNames = new Set(namesOf('service'))
  const nodeNames = new Set([...namesOf('node'), ...slots.flatMap(({ from, to }) => [...from, ...to])])
  const needsNode = objects.some(({ problems }) => problems.some(({ kind }) => kind === 'unplaced'))
  const services = cluster.services.filter(
    ({ service }) =>
      serviceNames.has(service.name) || (command.kind === 'deploy' && stackOf(service) === command.stack),
  )
  const nodes = cluster.nodes.filter(
    ({ name, node }) => needsNode || nodeNames.has(name) || nodeNames.has(node.hostname),
  )
  return new Map([
    ...services.map(({ service }) => [service.name, JSON.stringify([service.id, service.specs.present])] as const),
    ...nodes.map(
      ({ name, node }) =>
        [`node ${name}`, JSON.stringify([node.state, node.availability, node.role, node.labels])] as const,
    ),
  ])
}
