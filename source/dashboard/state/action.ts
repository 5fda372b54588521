import type { ValueRequest } from '../../operations/values/value-request.ts'
import type { Ref, RefKind, ResourceRef } from '../../swarm/api/references.ts'
import type { Step } from './effect.ts'
import type { KeyBinding } from './key-bindings.ts'
import type { State } from './state.ts'

/**
 * An action of the user, with its keys and its command. Key presses, the key bar, the help, the prompt and the manual
 * all use this object, so they cannot differ.
 */
export type Action = KeyBinding & {
  readonly run: (state: State) => Step
  /** Explains in a sentence why the action is impossible at present. `null` if it is possible. Omitted: always possible. */
  readonly whyNot?: (state: State) => string | null
  /** Omits the action from the help while the user looks at the past, although it is possible there. */
  readonly isForPresent?: true
  /** Whether the action has an effect at present. If not, the key bar omits it. Omitted: always. */
  readonly isUseful?: (state: State) => boolean
  /** Whether the key only offers other objects than the selected one. It is then quiet in the key bar. */
  readonly isRefusedBySelection?: (state: State) => boolean
  /** For the hint that a row must be selected first: `drains a node`. */
  readonly effect?: string
  /** At most 15 characters for the menu of the help. Omitted: the label of the bar, or else the description. */
  readonly menuLabel?: string
  /** Replaces `barLabel` if the label depends on the state. */
  readonly formatBarLabel?: (state: State) => string
  /** Whether the user probably needs the action now. It then comes first in the key bar. */
  readonly isUrgent?: (state: State) => boolean
  /** Whether the key would be taken for advice that swarmtop does not give. The key bar then omits it. */
  readonly isMisleading?: (state: State) => boolean
  /** Whether the key bar of the overview has the key, even while it is impossible. If false, that bar omits it. */
  readonly isPinned?: (state: State) => boolean
  /** Without an argument, the command does the same as the key. */
  readonly command?: PromptCommand
}

/** A command of the prompt that opens with `:`. */
export type PromptCommand = {
  readonly name: string
  /** Short forms, as in the docker CLI and in k9s. */
  readonly aliases?: readonly string[]
  /** For the hint: `services, or one by name`. */
  readonly description: string
  /** Omitted if the command has no argument. */
  readonly argument?: CommandArgument
  /** Without an argument. Omitted if the command needs one. */
  readonly run?: (state: State) => Step
  /** With an argument that names an object. */
  readonly runOn?: (state: State, named: NamedRef) => Step
  /** With several names, separated by spaces. Omitted: the command takes only one. */
  readonly runOnAll?: (state: State, ids: readonly string[]) => Step
  /** With any other argument. */
  readonly runWith?: (state: State, argument: string) => Step
  /** With the name of an object that is not known. Omitted: an error. */
  readonly runOnUnknown?: (state: State, name: string) => Step
  /** Commands that the first word of the argument names: `secret create`. */
  readonly subcommands?: readonly PromptCommand[]
  /** Whether the word after these words of the argument is a file. For completions. */
  readonly isFileNext?: (words: readonly string[]) => boolean
  /** The argument may end with commands for a shell, so pasted lines stay lines. */
  readonly takesScript?: boolean
  /** The words after the first one may be a password that was typed instead of a file. */
  readonly mayHavePassword?: boolean
  /** Masks values for the history of commands. The command must refuse an argument with a mask. */
  readonly maskArgument?: (argument: string) => string
  /** The words that can follow these words of the argument. For completions. */
  readonly listNextWords?: (state: State, words: readonly string[]) => readonly string[]
  /** Requested while the argument is typed. For completions. */
  readonly needs?: readonly ResourceRef[]
  /** The operation whose value follows the name in this argument. For completions. */
  readonly valueRequest?: (state: State, argument: string) => ValueRequest | null
  /** Explains in a sentence why the command is impossible at present. `null` if it is possible. */
  readonly whyNot?: (state: State, argument: string) => string | null
}

/** The name of an object of one of these kinds, the most likely first, or another type of argument. */
export type CommandArgument = readonly CommandObjectKind[] | 'theme' | 'switch' | 'column' | 'text'

/** Kinds of objects that a command can name. `task`: by slot, as in `ping.3` or `agent.w1`, or by ID. */
export type CommandObjectKind = Exclude<RefKind, 'swarm' | 'slot'>

export type NamedRef = Ref<CommandObjectKind> & {
  readonly name: string
  /** Only for tasks. */
  readonly slot?: Ref<'slot'>
}
