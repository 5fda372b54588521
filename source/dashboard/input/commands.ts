import { changeContext } from '../features/connection/contexts.ts'
import { PLAN_COMMANDS } from '../features/deploy/plan-command.ts'
import { EDIT_COMMANDS } from '../features/edit/edit-commands.ts'
import { TIME_COMMANDS } from '../features/history/go-to-time.ts'
import { MAINTENANCE_COMMAND } from '../features/maintenance/open-maintenance.ts'
import { DOCTOR_COMMAND } from '../features/navigation/open-checks.ts'
import { SORT_COMMAND } from '../features/navigation/sorting.ts'
import { goTo, goToListedObject } from '../features/navigation/views.ts'
import { CHECK_NETWORK_COMMAND } from '../features/network/network-command.ts'
import { PRUNE_COMMAND } from '../features/nodes/prune-command.ts'
import { RESTART_TASK_COMMAND } from '../features/nodes/restart-command.ts'
import { MACHINE_COMMAND } from '../features/operations/machine-command.ts'
import { OPERATION_COMMANDS } from '../features/operations/operation-keys.ts'
import { STACK_COMMANDS } from '../features/operations/stack-commands.ts'
import { RECOVERY_COMMAND } from '../features/recovery/recovery.ts'
import { ROTATE_COMMAND, SECRET_COMMANDS } from '../features/secrets/secret-commands.ts'
import { WHAT_IF_COMMAND } from '../features/what-if/what-if-command.ts'
import { SCREENS } from '../screens/registry.ts'
import type { NamedRef, PromptCommand } from '../state/action.ts'
import { notifyNoEffect } from '../state/change-state.ts'
import { type Step, stay } from '../state/effect.ts'
import { screenOf } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { KEY_ACTIONS } from './key-actions.ts'
import { PREFERENCE_COMMANDS } from './preferences.ts'
import { FILTER_COMMAND } from './search.ts'

/** These do more than opening a screen. */
const SPECIAL_SCREENS: Readonly<Record<string, Partial<PromptCommand>>> = {
  contexts: {
    runOn: (state, { name }) => changeContext(state, name),
    runOnUnknown: changeContext,
  },
  maintenance: MAINTENANCE_COMMAND,
  secrets: {
    subcommands: SECRET_COMMANDS.secret,
    mayHavePassword: true,
    whyNot: (_, argument) =>
      /\S\s+\S/.test(argument) ? 'Name one secret, or use :secret create, rotate, rm or prune' : null,
  },
  configs: { subcommands: SECRET_COMMANDS.config },
}

const SCREEN_COMMANDS: readonly PromptCommand[] = SCREENS.flatMap(({ name, command }) =>
  command === undefined
    ? []
    : {
        name,
        aliases: command.aliases,
        description: command.description,
        ...(command.argument !== null && { argument: command.argument }),
        run: state => stay(goTo(state, { kind: name })),
        runOn: (state, named) => stay(openNamedObject(state, named)),
        ...SPECIAL_SCREENS[name],
      },
)

const explainRecording = (state: State): Step =>
  stay(notifyNoEffect(state, 'Record the screen with swarmtop --cast FILE, or the swarm with --record FILE'))

/** Only names the flags, because recording begins at the start. */
const GIF_COMMAND: PromptCommand = {
  name: 'gif',
  description: 'record the screen with swarmtop --cast, or the swarm with --record',
  run: explainRecording,
  runWith: explainRecording,
}

/** The other commands. Those of keys do the same as their keys. */
const ACTION_COMMANDS: readonly PromptCommand[] = [
  ...KEY_ACTIONS.flatMap(({ command, run, whyNot }) =>
    command === undefined ? [] : { run, ...(whyNot !== undefined && { whyNot }), ...command },
  ),
  ...OPERATION_COMMANDS,
  ...STACK_COMMANDS,
  RESTART_TASK_COMMAND,
  ...EDIT_COMMANDS,
  ...PLAN_COMMANDS,
  PRUNE_COMMAND,
  CHECK_NETWORK_COMMAND,
  WHAT_IF_COMMAND,
  MACHINE_COMMAND,
  ROTATE_COMMAND,
  SORT_COMMAND,
  FILTER_COMMAND,
  ...TIME_COMMANDS,
  ...PREFERENCE_COMMANDS,
  GIF_COMMAND,
  RECOVERY_COMMAND,
]

/** Offered before the others. */
const FREQUENT_COMMANDS = ['logs', 'inspect', 'why']

/** All commands, in the order in which the prompt offers them. */
export const PROMPT_COMMANDS: readonly PromptCommand[] = [
  ...SCREEN_COMMANDS,
  DOCTOR_COMMAND,
  ...FREQUENT_COMMANDS.flatMap(name => ACTION_COMMANDS.filter(command => command.name === name)),
  ...ACTION_COMMANDS.filter(({ name }) => !FREQUENT_COMMANDS.includes(name)),
]

/** Opens the named object above the list that contains it. */
function openNamedObject(state: State, { kind, id, slot }: NamedRef): State {
  if (kind === 'context') return goTo(state, { kind: 'contexts' })
  const selection = slot === undefined ? {} : { selection: { tasks: id } }
  const screen = screenOf(slot ?? { kind, id })
  return goToListedObject(state, { screen: { kind: `${kind}s` }, panel: `${kind}s`, id }, screen, selection)
}

/** `argument`: everything after the command name, because names may contain spaces. */
type CommandLine = { readonly word: string; readonly argument: string }

/** `argumentAt`: the index at which the argument begins; `null` while the command name is being typed. */
export function splitCommandLine(text: string): CommandLine & { readonly argumentAt: number | null } {
  const [lead = '', word = '', gap = ''] = PASTED_COMMAND.exec(text) ?? /^\s*(\S*)(\s*)/.exec(text) ?? []
  return { word, argument: text.slice(lead.length), argumentAt: gap === '' ? null : lead.length }
}

/** Words that may stand before a command with the same arguments: `docker service create …` is `:create …`. */
const PASTED_LEADS = [
  /docker +service +(?=(?:create|update)(?:\s|$))/,
  /service +(?=(?:create|update)\s+\S)/,
  /docker +(?=(?:secret|config) +(?:create|rm|remove)\s)/,
]

const PASTED_COMMAND = new RegExp(
  String.raw`^\s*(?:\$ +)?(?:sudo +)?(?:${PASTED_LEADS.map(lead => lead.source).join('|')})(\w+)(\s*)`,
)

/** The command with this name or alias. If there is none, all commands with a name that begins with the text. */
export function findCommands(word: string): readonly PromptCommand[] {
  const wanted = word.toLowerCase()
  const named = PROMPT_COMMANDS.find(({ name, aliases = [] }) => [name, ...aliases].includes(wanted))
  return named === undefined
    ? PROMPT_COMMANDS.filter(command => findNamesWithPrefix(command, wanted).length > 0)
    : [named]
}

/** The command of a line, or its subcommand as soon as a blank follows that. `null` unless exactly one matches. */
export function findTypedCommand(
  text: string,
): { readonly command: PromptCommand; readonly argumentAt: number | null } | null {
  const { word, argument, argumentAt } = splitCommandLine(text)
  const [command, other] = findCommands(word)
  if (command === undefined || other !== undefined) return null
  const [lead = '', second = ''] = /^(\S+)\s+/.exec(argument) ?? []
  const subcommand = command.subcommands?.find(({ name, aliases = [] }) => [name, ...aliases].includes(second))
  return subcommand === undefined || argumentAt === null
    ? { command, argumentAt }
    : { command: subcommand, argumentAt: argumentAt + lead.length }
}

/** The start of a command line that is safe to keep: `rotate db_password ` for `rotate db_password hunter2`. */
export function cutPossiblePassword(text: string): string {
  const { command, argumentAt } = findTypedCommand(text) ?? {}
  if (command?.mayHavePassword !== true || argumentAt == null) return text
  return text.slice(0, argumentAt) + text.slice(argumentAt).replace(/^(\S+\s+)\S.*/s, '$1')
}

/** The line for the history of commands, without possible passwords. */
export function toHistoryEntry(text: string): string {
  const { command, argumentAt } = findTypedCommand(text) ?? {}
  if (command?.maskArgument === undefined || argumentAt == null) return cutPossiblePassword(text)
  return text.slice(0, argumentAt) + command.maskArgument(text.slice(argumentAt))
}

/** The full name comes before the aliases. */
export const findNamesWithPrefix = ({ name, aliases = [] }: PromptCommand, beginning: string): readonly string[] =>
  [name, ...aliases].filter(word => word.startsWith(beginning))

export const PROMPT_COMMAND_NAMES: readonly string[] = PROMPT_COMMANDS.flatMap(({ name, aliases = [] }) => [
  name,
  ...aliases,
])
