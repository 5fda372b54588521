import { stat } from 'node:fs/promises'
import { assertNever } from '../../basics/assert-never.ts'
import { type Clock, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { compareNaturally, suggestWord } from '../../basics/text.ts'
import type { Engine } from '../../engine/engine.ts'
import { explainFileError, IS_A_FOLDER } from '../../files/file-error.ts'
import { readWholeFile } from '../../files/read-text-file.ts'
import { checkContentSize, type SecretContent, toSecretContent } from '../../operations/secrets/create-secret.ts'
import type { Rotation } from '../../operations/secrets/prepare-rotation.ts'
import {
  findListedSecret,
  findSecretVersions,
  type SecretVersions,
  splitVersionName,
} from '../../operations/secrets/secret-versions.ts'
import type { ApiSecret } from '../../swarm/api/secret.ts'
import { explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import { CONTENT_LIMIT_BYTES, isSameSecretName, SECRET_KINDS, type SecretKind } from '../../swarm/rules/secret-rules.ts'
import { asList, asObject, asText } from '../../swarm/snapshot/read-field.ts'
import { readSecretList, type Secret } from '../../swarm/snapshot/secret.ts'
import type {
  ConfigEdit,
  ContentRequest,
  EditedConfig,
  SecretEffect,
  SecretEvent,
  SecretLookup,
  SecretRequest,
} from '../state/secret-request.ts'
import type { Engines } from './engines.ts'
import type { TerminalPort } from './terminal-port.ts'

type SecretContext = { readonly engines: Engines; readonly terminal: Pick<TerminalPort, 'edit'>; readonly clock: Clock }

/** Gathers the data for a question about secrets or configs. Nothing in the swarm is changed. */
export async function performSecretEffect(
  effect: SecretEffect,
  { engines, terminal, clock }: SecretContext,
): Promise<SecretEvent> {
  switch (effect.kind) {
    case 'read-content':
      return { kind: 'content-read', requestId: effect.requestId, result: await readContent(effect.request) }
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

/** A device could be the terminal of the dashboard, and a pipe could not be read again to continue a rotation. */
async function readContent(request: ContentRequest): Promise<SecretRequest | string> {
  const [file = ''] = request.files
  const status = await stat(file).catch(explainFileError)
  if (typeof status === 'string') return `Can't read ${file}: ${status}`
  if (!status.isFile()) return `Can't read ${file}: ${status.isDirectory() ? IS_A_FOLDER : 'it is not a regular file'}`
  const problem = checkContentSize(request.kind, status.size, file)
  if (problem !== null) return problem
  const read = await readWholeFile(file, { maxBytes: CONTENT_LIMIT_BYTES.config })
  return read.ok ? { ...request, content: toSecretContent(read.bytes) } : `Can't read ${file}: ${read.reason}`
}

const checkContent = (
  kind: SecretKind,
  { content, files: [source = 'your text'] }: Pick<Rotation, 'content' | 'files'>,
): string | null => checkContentSize(kind, Buffer.byteLength(content.base64, 'base64'), source)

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
      const { action, kind, name, content, files } = request
      const existing = listed.find(secret => isSameSecretName(secret.name, name))
      if (existing !== undefined) return `The ${kind} ${existing.name} already exists: :rotate creates its next version`
      const operation = { kind: `create-${kind}`, name, labels: {}, isTemplate: false, content, files } as const
      return checkContent(kind, request) ?? { action, operation }
    }
    case 'rotate': {
      const versions = findVersions(request.name, lists)
      if (typeof versions === 'string') return versions
      return checkContent(versions.kind, request) ?? lookUpRotation(engine, versions, request, signal)
    }
    case 'edit': {
      const versions = findVersions(request.name, lists)
      return typeof versions === 'string'
        ? versions
        : { action: 'edit', versions, contents: readContents(lists[0]?.answer) }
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
  versions: SecretVersions,
  { content, files }: Pick<Rotation, 'content' | 'files'>,
  signal: AbortSignal,
): Promise<SecretLookup | string> {
  const [{ id, name }] = versions.all
  const answer = await engine.hasContent({ kind: versions.kind, id, name, content }, signal)
  return answer.ok
    ? { action: 'rotate', rotation: { versions, content, files, isStored: answer.value } }
    : `Can't compare the content with ${name}: ${explainEngineProblem(answer.problem)}`
}

function readContents(answer: unknown): Readonly<Record<string, SecretContent>> {
  const configs = asList(answer as readonly ApiSecret[]).map(config => asObject(config))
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
