import { quoteForShell } from '../../../basics/shell-command.ts'
import { splitTypedWords } from '../../../basics/typed-words.ts'
import { checkSecretName } from '../../../operations/secrets/create-secret.ts'
import type { ObjectKind, Ref, ResourceRef } from '../../../swarm/api/references.ts'
import { SECRET_KINDS, type SecretKind } from '../../../swarm/rules/secret-rules.ts'
import { findInspectedDocument } from '../../screens/inspect/inspected-document.ts'
import { findInspectedObject } from '../../screens/selection.ts'
import type { Action, PromptCommand } from '../../state/action.ts'
import { warn, withNavigation } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { explainNoChangeNow } from '../../state/read-only-reason.ts'
import { currentView } from '../../state/screen.ts'
import type { ContentAction } from '../../state/secret-request.ts'
import type { State } from '../../state/state.ts'
import { formatRef } from '../navigation/crumbs.ts'
import { listNamed } from '../navigation/find-by-name.ts'
import { openContentForm } from './content-form.ts'
import { findSecretObstacle, lookUpSecrets, readContentFiles } from './look-up-secrets.ts'

export const ROTATE_COMMAND: PromptCommand = {
  ...createRotateCommand(null),
  description: 'replace secrets or configs in their services: rotate NAME FILE…',
}

const NO_EDIT = "A secret can't be read or edited: :rotate replaces it"

/** The words after `:secret` and `:config`, as in the docker CLI. */
export const SECRET_COMMANDS: Readonly<Record<SecretKind, readonly PromptCommand[]>> = {
  secret: [
    ...listCommands('secret'),
    defineCommand('secret', { name: 'edit', description: NO_EDIT, mayHavePassword: true }, state =>
      warn(state, NO_EDIT),
    ),
  ],
  config: [
    ...listCommands('config'),
    defineCommand(
      'config',
      { name: 'edit', description: 'edit a config into its next version: config edit NAME' },
      editConfig,
    ),
  ],
}

function explainNoSelection(state: State): string | null {
  const kind = findShownSecretKind(state)
  if (kind === undefined) return explainNoChangeNow(state)
  return explainNoChange(state) ?? (findShownObject(state) === null ? `No ${kind} is selected` : null)
}

const explainNoChange = (state: State): string | null => explainNoChangeNow(state) ?? findSecretObstacle(state)

const SECRET_KEY = { group: 'secret', yieldsKeys: true, whyNot: explainNoSelection } as const

export const SECRET_KEYS: readonly Action[] = [
  {
    ...SECRET_KEY,
    name: 'change-secret',
    keys: ['e'],
    description: 'rotate the secret, or edit the config',
    barLabel: 'rotate',
    formatBarLabel: state => (listedKindOf(state) === 'secret' ? 'rotate' : 'edit'),
    run: state => (listedKindOf(state) === 'secret' ? rotate(state, 'secret', []) : editConfig(state, [])),
  },
  {
    ...SECRET_KEY,
    name: 'create-secret',
    keys: ['n'],
    description: 'new secret or config',
    barLabel: 'new',
    whyNot: explainNoChange,
    run: state => createSecret(state, listedKindOf(state), []),
  },
  {
    ...SECRET_KEY,
    name: 'remove-secret',
    keys: ['ctrl+d'],
    description: 'remove the secret or config',
    barLabel: 'remove',
    run: state => removeSecrets(state, listedKindOf(state), []),
  },
]

const listedKindOf = (state: State): SecretKind => findShownSecretKind(state) ?? 'secret'

/** Defined for the lists of secrets and configs, and for the YAML of one. */
function findShownSecretKind(state: State): SecretKind | undefined {
  const { screen } = currentView(state)
  return SECRET_KINDS.find(kind => screen.kind === `${kind}s` || screen.ref?.kind === kind)
}

/** The command that `:remove`, `:prune` or `:edit` stands for while secrets or configs are on the screen. */
export function findShownSecretCommand(state: State, { name }: PromptCommand): PromptCommand | undefined {
  const kind = ['remove', 'prune', 'edit'].includes(name) ? findShownSecretKind(state) : undefined
  return kind && SECRET_COMMANDS[kind].find(own => own.name === name || own.aliases?.includes(name))
}

function listCommands(kind: SecretKind): readonly PromptCommand[] {
  const create = { name: 'create', description: `from a file or hidden input: ${kind} create NAME [FILE]` }
  const remove = { name: 'rm', aliases: ['remove'], description: `remove the named, marked or selected ${kind}s` }
  const prune = { name: 'prune', description: `remove the ${kind}s that no service, task or rollback needs` }
  return [
    defineCommand(
      kind,
      { ...create, argument: 'text', isFileNext: words => words.length === 1, mayHavePassword: kind === 'secret' },
      (state, words) => createSecret(state, kind, words),
    ),
    createRotateCommand(kind),
    defineCommand(kind, remove, (state, words) => removeSecrets(state, kind, words)),
    defineCommand(kind, { ...prune, argument: 'text' }, (state, words) =>
      words.length === 0
        ? lookUpSecrets(state, { action: 'prune', kind })
        : warn(state, `:${kind} prune takes no arguments`),
    ),
  ]
}

function createRotateCommand(kind: SecretKind | null): PromptCommand {
  const description = `replace a ${kind} in its services: ${kind} rotate NAME [FILE]`
  const isFileNext = (before: readonly string[]): boolean => before.length % 2 === 1
  return defineCommand(
    kind,
    { name: 'rotate', description, isFileNext, mayHavePassword: kind !== 'config' },
    (state, words) => rotate(state, kind, words),
  )
}

function defineCommand(
  kind: SecretKind | null,
  command: PromptCommand,
  run: (state: State, words: readonly string[]) => Step,
): PromptCommand {
  const kinds = kind === null ? SECRET_KINDS : [kind]
  const runWith = (state: State, text = ''): Step => {
    const obstacle = findSecretObstacle(state)
    return obstacle === null ? run(state, splitTypedWords(text)) : warn(state, obstacle)
  }
  const needs = kinds.map((one): ResourceRef => ({ kind: `${one}s` }))
  return { argument: kinds, needs, run: runWith, runWith, whyNot: explainNoChangeNow, ...command }
}

function createSecret(state: State, kind: SecretKind, [name, ...files]: readonly string[]): Step {
  if (name === undefined) return continueTyping(state, `${kind} create `)
  if ([name, ...files].some(word => /^-./.test(word)))
    return warn(state, `For options, use :plan docker ${kind} create …`)
  const problem = checkSecretName(kind, name)
  if (problem !== null) return warn(state, problem)
  if (files.length > 1) return warn(state, 'Name only one file, in quotes if its name has spaces')
  return askForContent(state, { action: 'create', kind }, [name, ...files])
}

/** The hidden field opens at once for a selected secret: a password must not be typed into the command line. */
function rotate(state: State, kind: SecretKind | null, words: readonly string[]): Step {
  if (words.length > 0) return askForContent(state, { action: 'rotate', kind }, words)
  const shown = kind ?? findShownSecretKind(state)
  const selected = findShownObject(state)
  if (selected === null || selected.kind !== shown)
    return warn(state, `Name the ${kind ?? 'secret or config'}: :rotate NAME FILE`)
  const name = formatRef(state, selected)
  return shown === 'secret'
    ? askForContent(state, { action: 'rotate', kind: shown }, [name])
    : continueTyping(state, `config rotate ${quoteForShell(name)} `)
}

/** `words`: names, each followed by its file. As for the docker CLI, `-` stands for typed content. */
function askForContent(state: State, action: ContentAction, words: readonly string[]): Step {
  const sources = words.flatMap((name, index) => (index % 2 === 0 ? { name, file: words[index + 1] ?? '-' } : []))
  const typed = sources.find(({ file }) => file === '-')
  if (typed === undefined) return readContentFiles(state, { ...action, sources })
  return sources.length === 1
    ? stay(openContentForm(state, { ...action, name: typed.name }))
    : warn(state, 'Each name needs one file, in quotes if it has spaces: NAME FILE NAME FILE')
}

function removeSecrets(state: State, kind: SecretKind, words: readonly string[]): Step {
  const typed = words.filter(word => word !== '--force' && word !== '-f')
  const { marks } = currentView(state)
  const marked = listNamed(state, kind).flatMap(({ id }) => (marks[`${kind}s`]?.includes(id) ? id : []))
  const names = [typed, marked, findSelectedIds(state, kind)].find(list => list.length > 0)
  return names === undefined
    ? warn(state, `Select a ${kind}, or name one: :${kind} rm NAME`)
    : lookUpSecrets(state, { action: 'remove', kind, names, isForced: typed.length < words.length })
}

function editConfig(state: State, words: readonly string[]): Step {
  const [name, other] = words.length > 0 ? words : findSelectedIds(state, 'config')
  return name === undefined || other !== undefined
    ? warn(state, 'Select a config, or name one: :config edit NAME')
    : lookUpSecrets(state, { action: 'edit', kind: 'config', name })
}

function findSelectedIds(state: State, kind: SecretKind): readonly string[] {
  const selected = findShownObject(state)
  return selected?.kind === kind ? [selected.id] : []
}

const findShownObject = (state: State): Ref<ObjectKind> | null =>
  findInspectedDocument(state)?.ref ?? findInspectedObject(state)

const continueTyping = (state: State, text: string): Step =>
  stay(withNavigation(state, { prompt: { kind: 'command', text } }))
