import { formatAlternatives, listNames } from '../../basics/name-lists.ts'
import { findClosestWord } from '../../basics/text.ts'
import type { Operation } from '../../operations/operation.ts'
import { acceptValue, type Parsed } from '../../operations/values/typed-value.ts'
import { parseValue } from '../../operations/values/value-request.ts'
import { isMachineAction } from '../../swarm/api/simulation.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { isPausedState } from '../../swarm/rules/update-states.ts'
import { explainAmbiguity, findByKinds, listNamed } from '../features/navigation/find-by-name.ts'
import { push } from '../features/navigation/views.ts'
import { askForOperations } from '../features/operations/ask-question.ts'
import { removalOf } from '../features/operations/operation-keys.ts'
import { findShownSecretCommand } from '../features/secrets/secret-commands.ts'
import type { CommandObjectKind, NamedRef, PromptCommand } from '../state/action.ts'
import { warn } from '../state/change-state.ts'
import { type Step, stay } from '../state/effect.ts'
import { NO_DATA_YET } from '../state/read-only-reason.ts'
import { findResource } from '../state/resource.ts'
import type { State } from '../state/state.ts'
import { findCommands, findTypedCommand, PROMPT_COMMAND_NAMES, splitCommandLine } from './commands.ts'
import { isDockerCommand, type TranslatedChange, type Translation, translateDockerCommand } from './docker-commands.ts'

/** Runs the text that was entered after `:`, or explains in one sentence why that is not possible. */
export function runTypedCommand(state: State, text: string): Step {
  if (text.trim() === '') return stay(state)
  const meaning = resolveCommandLine(state, text)
  if ('refusal' in meaning) return warn(state, meaning.refusal)
  if ('translation' in meaning) return runTranslated(state, meaning.translation)
  return runFound(state, meaning.command, meaning.argument)
}

/** `hint`: the refusal in a few words, for a line that is still being typed. */
type Meaning =
  | { readonly command: PromptCommand; readonly argument: string }
  | { readonly translation: Translation }
  | { readonly refusal: string; readonly hint: string }

/** Decides what Enter does with a line that is not empty. The hint and the ghost text of the prompt follow it. */
export function resolveCommandLine(state: State, text: string): Meaning {
  const { word, argument } = splitCommandLine(text)
  const [command, other] = findCommands(word)
  const translation = translateDockerCommand(text)
  // An object can have the name of a verb or of a subcommand.
  const isName = command !== undefined && isKnownName(state, command, argument.trim())
  const hasPastedLead = !text.trimStart().startsWith(word)
  if (translation !== null && (hasPastedLead ? isUpdatePaused(state, translation) : !isName)) return { translation }
  if (!hasPastedLead && !isName && isDockerCommand(text))
    return { refusal: NO_TRANSLATION, hint: 'no key does exactly this' }
  if (command === undefined) return { refusal: explainUnknownCommand(state, word), hint: 'no such command' }
  if (other !== undefined) {
    const names = findCommands(word).map(({ name }) => name)
    const refusal = `"${word}" matches ${listNames(names, MAX_NAMES)}: type more`
    return { refusal, hint: 'several commands match: type more, or press Tab' }
  }
  const typed = findTypedCommand(`${text} `)
  return typed === null || typed.command === command || isName
    ? { command: chooseForScreen(state, command, argument.trim()), argument }
    : { command: typed.command, argument: text.slice(typed.argumentAt ?? 0) }
}

const NO_TRANSLATION = 'No key does exactly this: run it in a shell, or try :plan docker …'

/** `docker service update web` resumes a paused update. Otherwise it is `:update web`, which opens the form. */
function isUpdatePaused(state: State, translation: Translation): boolean {
  const [named] = translation.kind === 'show' ? findByKinds(state, ['service'], translation.name) : []
  const update = state.swarm.reading?.cluster.serviceById.get(named?.id ?? '')?.service.update
  return isPausedState(update?.state)
}

function explainUnknownCommand({ swarm }: State, word: string): string {
  const isForMachine = swarm.simulation !== null && isMachineAction(word)
  return `There is no command "${word}"${isForMachine ? `: type :machine ${word} NAME` : suggest(word, PROMPT_COMMAND_NAMES)}`
}

function runTranslated(state: State, translation: Translation): Step {
  if (translation.kind === 'line') return runTypedCommand(state, translation.text)
  if (translation.kind === 'change') return askForTranslatedChange(state, translation)
  const { object, name } = translation
  const [command] = findCommands(translation.command)
  const ownId = object === 'node' && name === 'self' ? state.swarm.reading?.cluster.snapshot.self.nodeId : undefined
  return command === undefined ? stay(state) : runFound(state, { ...command, argument: [object] }, ownId ?? name)
}

/** As in the docker CLI, a name must be complete, while an ID may be short. */
function askForTranslatedChange(state: State, { operation, object, targets }: TranslatedChange): Step {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return warn(state, NO_DATA_YET)
  const operations = new Map<string, readonly Operation[]>()
  for (const { name, value } of targets) {
    const found = findByKinds(state, [object], name).filter(
      one => one.name === name || (object !== 'stack' && one.id.startsWith(name)),
    )
    const [named] = found
    const problem = explainAmbiguity(found, name)
    if (named === undefined || problem !== null)
      return warn(state, problem ?? explainUnknownName(state, [object], name))
    const created =
      operation === 'remove'
        ? acceptValue([removalOf(state, object, named.id)])
        : createOperations(operation, named, value, cluster)
    if (!created.ok)
      return warn(state, value === '' ? `Write the number after the name: ${name}=3` : `${name}: ${created.error}`)
    operations.set(named.id, created.value)
  }
  return askForOperations(state, [...operations.values()].flat())
}

function createOperations(
  kind: Exclude<TranslatedChange['operation'], 'remove'>,
  { id, name }: NamedRef,
  value: string,
  cluster: Cluster,
): Parsed<readonly Operation[]> {
  if (kind === 'scale' || kind === 'label-node') return parseValue({ kind, targets: [{ id, name }] }, value, cluster)
  return acceptValue([kind === 'roll-back' ? { kind, serviceId: id, name } : { kind, nodeId: id, name }])
}

/** Among secrets, `:remove api` means the secret of that name. It means a service only if there is no such secret. */
function chooseForScreen(state: State, command: PromptCommand, text: string): PromptCommand {
  const own = findShownSecretCommand(state, command)
  return own !== undefined && (isKnownName(state, own, text) || findObjects(state, command, text).length === 0)
    ? own
    : command
}

const isKnownName = (state: State, command: PromptCommand, text: string): boolean =>
  findObjects(state, command, text).some(({ name }) => name === text)

const findObjects = (state: State, { argument }: PromptCommand, text: string): readonly NamedRef[] =>
  Array.isArray(argument) ? findByKinds(state, argument, text) : []

function runFound(state: State, command: PromptCommand, argument: string): Step {
  const reason = command.whyNot?.(state, argument) ?? null
  if (reason !== null) return warn(state, reason)
  if (argument.trim() !== '') return runWithArgument(state, command, argument)
  return command.run?.(state) ?? warn(state, `:${command.name} needs an argument (${command.description})`)
}

function runWithArgument(state: State, command: PromptCommand, argument: string): Step {
  if (command.runWith !== undefined) return command.runWith(state, argument)
  return Array.isArray(command.argument)
    ? runOnNamed(state, command, command.argument, argument)
    : warn(state, `:${command.name} takes no arguments`)
}

/** Names may end with blanks. */
function runOnNamed(state: State, command: PromptCommand, kinds: readonly CommandObjectKind[], argument: string): Step {
  const exact = findByKinds(state, kinds, argument)
  const found = exact.length > 0 ? exact : findByKinds(state, kinds, argument.trimEnd())
  const [named] = found
  if (named === undefined && command.runOnAll !== undefined && state.swarm.reading !== null) {
    const ids = findAllNamed(state, kinds, argument.trim().split(/\s+/))
    return typeof ids === 'string' ? warn(state, ids) : command.runOnAll(state, ids)
  }
  if (named === undefined) return runOnUnknown(state, command, kinds, argument.trim())
  const problem = explainAmbiguity(found, argument)
  return problem === null ? (command.runOn?.(state, named) ?? stay(state)) : warn(state, problem)
}

/** Returns the IDs, each once, or the first mistake as a sentence. */
function findAllNamed(
  state: State,
  kinds: readonly CommandObjectKind[],
  names: readonly string[],
): readonly string[] | string {
  const ids = new Set<string>()
  for (const name of names) {
    const found = findByKinds(state, kinds, name)
    const problem = explainAmbiguity(found, name)
    if (found[0] === undefined || problem !== null) return problem ?? explainUnknownName(state, kinds, name)
    ids.add(found[0].id)
  }
  return [...ids]
}

/**
 * The lists of networks, volumes, secrets and configs are fetched when the user opens them. Before that, the engine is
 * asked for the object by its name. Other objects are always known.
 */
function runOnUnknown(state: State, command: PromptCommand, kinds: readonly CommandObjectKind[], name: string): Step {
  if (command.runOnUnknown !== undefined) return command.runOnUnknown(state, name)
  const [kind] = kinds
  if (kinds.length === 1 && isFetched(kind) && !isListKnown(state, kind)) {
    return stay(push(state, { kind: 'inspect', ref: { kind, id: name } }))
  }
  return warn(state, state.swarm.reading === null ? NO_DATA_YET : explainUnknownName(state, kinds, name))
}

function explainUnknownName(state: State, kinds: readonly CommandObjectKind[], name: string): string {
  const known = kinds.flatMap(candidateKind => listNamed(state, candidateKind).map(named => named.name))
  return `There is no ${formatKinds(kinds)} "${name}"${suggest(name, known)}`
}

/** A list of many kinds would push the name off the line. */
const formatKinds = (kinds: readonly CommandObjectKind[]): string =>
  kinds.length > 3 ? 'object' : formatAlternatives(kinds)

type FetchedKind = 'network' | 'volume' | 'secret' | 'config'

const isFetched = (kind: CommandObjectKind | undefined): kind is FetchedKind =>
  kind === 'network' || kind === 'volume' || kind === 'secret' || kind === 'config'

const isListKnown = (state: State, kind: FetchedKind): boolean =>
  (findResource(state, { kind: `${kind}s` })?.receivedAt ?? null) !== null

const MAX_NAMES = 6

function suggest(word: string, words: readonly string[]): string {
  const closest = findClosestWord(word, words)
  return closest === null ? '' : `: did you mean "${closest}"?`
}
