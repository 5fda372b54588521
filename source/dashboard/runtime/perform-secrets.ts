import { stat } from 'node:fs/promises'
import { assertNever } from '../../basics/assert-never.ts'
import { type Clock, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { compareNaturally, suggestWord } from '../../basics/text.ts'
import type { Engines } from '../../connections/engines.ts'
import type { Engine } from '../../engine/engine.ts'
import { explainFileError, IS_A_FOLDER } from '../../files/file-error.ts'
import { readWholeFile } from '../../files/read-text-file.ts'
import { explainConfigChanges } from '../../operations/secrets/config-changes.ts'
import { checkContentSize, toSecretContent } from '../../operations/secrets/create-secret.ts'
import {
  findListedSecret,
  findSecretVersions,
  findWaitingPartners,
  type NewVersion,
  type SecretVersions,
  splitVersionName,
} from '../../operations/secrets/secret-versions.ts'
import type { ApiSecret } from '../../swarm/api/secret.ts'
import { explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import {
  CONTENT_LIMIT_BYTES,
  isSameSecretName,
  SECRET_KINDS,
  type SecretContent,
  type SecretKind,
} from '../../swarm/rules/secret-rules.ts'
import { asList, asObject, asText } from '../../swarm/snapshot/read-field.ts'
import { readSecretList, type Secret } from '../../swarm/snapshot/secret.ts'
import type {
  ConfigEdit,
  EditedConfig,
  FileRequest,
  NamedContent,
  SecretEffect,
  SecretEvent,
  SecretLookup,
  SecretRequest,
} from '../state/secret-request.ts'
import type { TerminalPort } from './terminal-port.ts'

type SecretContext = { readonly engines: Engines; readonly terminal: Pick<TerminalPort, 'edit'>; readonly clock: Clock }

/** Gathers the data for a question about secrets or configs. Nothing in the swarm is changed. */
export async function performSecretEffect(
  effect: SecretEffect,
  { engines, terminal, clock }: SecretContext,
): Promise<SecretEvent> {
  switch (effect.kind) {
    case 'read-content':
      return { kind: 'content-read', requestId: effect.requestId, result: await readContents(effect.request) }
    case 'look-up-secrets': {
      const { requestId, host, request } = effect
      const result = await withTimeout(clock, LIMITS.callsMs.fetch, signal => lookUp(engines.at(host), request, signal))
      return { kind: 'secrets-looked-up', requestId, result }
    }
    case 'edit-config':
      return { kind: 'config-edited', edit: effect.edit, result: await editConfig(effect.edit, effect.draft, terminal) }
    default:
      return assertNever(effect)
  }
}

async function readContents({ sources, ...request }: FileRequest): Promise<SecretRequest | string> {
  const parts: NamedContent[] = []
  for (const [index, { name, file }] of sources.entries()) {
    const content = await readContent(request.kind, file)
    if (content === null) return explainMissingFile({ ...request, sources }, index)
    if (typeof content === 'string') return content
    parts.push({ name, files: [file], content })
  }
  const [first, ...rest] = parts
  return first === undefined ? 'Name a file' : { ...request, parts: [first, ...rest] }
}

/**
 * `null` if no file of this name is found. A device could be the terminal of the dashboard, and a pipe could not be read
 * again to continue a rotation.
 */
async function readContent(kind: SecretKind | null, file: string): Promise<SecretContent | string | null> {
  const status = await stat(file).catch((error: NodeJS.ErrnoException) => error)
  if (status instanceof Error) {
    if (kind === 'config') return `Can't read ${file}: ${explainFileError(status)}`
    return status.code === 'EACCES' ? `Can't reach the file: ${explainFileError(status)}` : null
  }
  if (!status.isFile()) return `Can't read ${file}: ${status.isDirectory() ? IS_A_FOLDER : 'it is not a regular file'}`
  const problem = checkContentSize(kind, status.size, file)
  if (problem !== null) return problem
  const read = await readWholeFile(file, { maxBytes: CONTENT_LIMIT_BYTES.config })
  return read.ok ? toSecretContent(read.bytes) : `Can't read ${file}: ${read.reason}`
}

/** Repeats none of the words, because they may be a password. */
const explainMissingFile = ({ sources }: FileRequest, index: number): string =>
  sources.length === 1
    ? 'No such file. To type the content into a hidden field, leave out the file'
    : `File ${index + 1} of ${sources.length} doesn't exist: check its path`

const checkContent = (kind: SecretKind, { content, files: [source = 'your text'] }: NamedContent): string | null =>
  checkContentSize(kind, Buffer.byteLength(content.base64, 'base64'), source)

/** The version comes first in the name of the file, so that the editor recognises `nginx.conf`. */
async function editConfig(
  { name, stored }: ConfigEdit,
  draft: SecretContent | null,
  terminal: SecretContext['terminal'],
): Promise<EditedConfig | string> {
  const { stem, number } = splitVersionName(name)
  const saved = await terminal.edit({
    name: `${draft === null ? '' : 'unsent-'}v${number}-${stem.replace(/[^\w.-]+/g, '_')}`,
    text: Buffer.from((draft ?? stored).base64, 'base64'),
  })
  return typeof saved === 'string' ? saved : { content: toSecretContent(saved.bytes), hasFailed: saved.hasFailed }
}

/** `answer`: as the engine has sent it, with the content of configs. */
type SecretList = { readonly kind: SecretKind; readonly listed: readonly Secret[]; readonly answer: unknown }

async function lookUp(engine: Engine, request: SecretRequest, signal: AbortSignal): Promise<SecretLookup | string> {
  const lists: SecretList[] = []
  for (const kind of request.kind === null ? SECRET_KINDS : [request.kind]) {
    const answer = await engine.fetchResource({ kind: `${kind}s` }, signal)
    if (!answer.ok) return `Can't list the ${kind}s: ${explainEngineProblem(answer.problem)}`
    lists.push({ kind, listed: readSecretList(answer.value), answer: answer.value })
  }
  const listed = lists.flatMap(list => list.listed)
  switch (request.action) {
    case 'create': {
      const {
        action,
        kind,
        parts: [part],
      } = request
      const { name, content, files } = part
      const existing = listed.find(secret => isSameSecretName(secret.name, name))
      if (existing !== undefined) return `The ${kind} ${existing.name} already exists: :rotate creates its next version`
      const operation = { kind: `create-${kind}`, name, labels: {}, isTemplate: false, content, files } as const
      return checkContent(kind, part) ?? { action, operation }
    }
    case 'rotate':
      return lookUpRotation(engine, request.parts, lists, signal)
    case 'edit': {
      const versions = findVersions(request.name, lists)
      return typeof versions === 'string'
        ? versions
        : { action: 'edit', versions, contents: findContents(versions, lists) }
    }
    case 'remove': {
      const unknown = request.names.find(name => findListedSecret(name, listed) === undefined)
      if (unknown !== undefined) return explainUnknown(unknown, lists)
      const named = new Set(request.names.flatMap(name => findListedSecret(name, listed) ?? []))
      return toRemovals(request, [...named])
    }
    case 'prune':
      return toRemovals(request, listed)
    default:
      return assertNever(request)
  }
}

function findVersions(name: string, lists: readonly SecretList[]): SecretVersions | string {
  const [versions, other] = lists.flatMap(({ kind, listed }) => findSecretVersions(kind, name, listed) ?? [])
  if (versions === undefined) return explainUnknown(name, lists)
  return other === undefined ? versions : `${name} is a secret and a config: use :secret rotate or :config rotate`
}

function explainUnknown(name: string, lists: readonly SecretList[]): string {
  const known = lists.flatMap(({ listed }) => listed.map(secret => secret.name))
  const advice = suggestWord(name, known, `see ${lists.map(({ kind }) => `:${kind}s`).join(' and ')}`)
  return `There is no ${lists.map(({ kind }) => kind).join(' or ')} "${name}": ${advice}`
}

async function lookUpRotation(
  engine: Engine,
  parts: readonly NamedContent[],
  lists: readonly SecretList[],
  signal: AbortSignal,
): Promise<SecretLookup | string> {
  const rotation: NewVersion[] = []
  for (const part of parts) {
    const versions = findVersions(part.name, lists)
    if (typeof versions === 'string') return versions
    const { content, files } = part
    const {
      kind,
      all: [{ id, name }],
    } = versions
    if (rotation.some(other => other.versions.all[0].id === id)) return `${part.name} is named twice: give it one file`
    const problem = checkContent(kind, part)
    if (problem !== null) return problem
    const answer = await engine.hasContent({ kind, id, name, content }, signal)
    if (!answer.ok) return `Can't compare ${name} with the new content: ${explainEngineProblem(answer.problem)}`
    const waitingPartners = findWaitingPartners(
      versions,
      lists.flatMap(({ listed }) => listed),
    )
    const changedLines = compareVersions(versions, content, findContents(versions, lists))
    rotation.push({ versions, content, files, isStored: answer.value, waitingPartners, changedLines })
  }
  const [first, ...rest] = rotation
  return first === undefined ? 'Name a secret or config' : { action: 'rotate', rotation: [first, ...rest] }
}

/** Compares with each version, because only the reading shows which one the services lose. */
function compareVersions(
  { all }: SecretVersions,
  content: SecretContent,
  contents: Contents,
): NewVersion['changedLines'] {
  return new Map(
    all.map(({ id, name }) => [name, contents[id] === undefined ? [] : explainConfigChanges(contents[id], content)]),
  )
}

/** By the ID of the version. */
type Contents = Readonly<Record<string, SecretContent>>

/** The engine gives out only the contents of configs. */
function findContents({ all }: SecretVersions, lists: readonly SecretList[]): Contents {
  const configs = asList(lists.find(({ kind }) => kind === 'config')?.answer as readonly ApiSecret[])
    .map(config => asObject(config))
    .filter(({ ID }) => all.some(({ id }) => id === ID))
  return Object.fromEntries(configs.map(({ ID, Spec }) => [asText(ID), { base64: asText(asObject(Spec).Data) }]))
}

function toRemovals(
  request: SecretRequest & { readonly action: 'remove' | 'prune' },
  secrets: readonly Secret[],
): SecretLookup {
  const { action, kind } = request
  const isForced = request.action === 'remove' && request.isForced
  const operations = secrets
    .toSorted((one, other) => compareNaturally(one.name, other.name))
    .map(({ id, name }) => ({ kind: `remove-${kind}`, id, name, isForced }) as const)
  return { action, kind, operations }
}
