import { formatMemory } from '../../basics/amounts.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { formatCount } from '../../basics/text.ts'
import type { Labels } from '../../swarm/api/field.ts'
import {
  CONTENT_LIMIT_BYTES,
  isValidSecretName,
  MAX_SECRET_NAME_LENGTH,
  SECRET_KINDS,
  type SecretContent,
  type SecretKind,
} from '../../swarm/rules/secret-rules.ts'
import { acceptedOutcome, type Calls, refusedBy } from '../changes/calls.ts'
import { formatLabelWords } from '../changes/labels.ts'
import { info, toDetailLine } from '../consequences/consequence.ts'
import type { OperationDefinition } from '../definition.ts'
import { converged } from '../progress/progress.ts'
import { note, type Risk, warning } from '../risks/risk.ts'
import { findDamagedBlock } from './certificate-formats.ts'

/** Creates a secret or a config. */
export type CreateSecret<Kind extends SecretKind = SecretKind> = {
  readonly kind: `create-${Kind}`
  readonly name: string
  readonly labels: Labels
  /** Whether Swarm fills in the content as a Go template. */
  readonly isTemplate: boolean
  /** Left out in the journal and in recordings. */
  readonly content?: SecretContent
  /** The file of the content, for the docker command. Empty if the user has typed or edited it. */
  readonly files: readonly string[]
}

export const toSecretContent = (data: Uint8Array | string): SecretContent => ({
  base64: Buffer.from(data).toString('base64'),
})

export function defineSecretCreation<Kind extends SecretKind>(
  kind: Kind,
): OperationDefinition<CreateSecret<Kind>, null> {
  return {
    fields: { name: kind, labels: 'labels', isTemplate: 'flag', content: 'unrecorded', files: 'arguments' },
    title: ({ name }) => `Create the ${kind} ${name}?`,
    guard: () => null,
    consequences: operation => [
      ...explainEncoding(kind, operation),
      ...explainDamage(operation),
      { ...info(`Stores ${formatContent(operation)}`), recorded: 'Stores the content' },
      toDetailLine(kind === 'secret' ? "You can't read or change it later" : "You can't change it later"),
    ],
    mayStopTasks: () => false,
    command: ({ name, labels, isTemplate, files: [file = '-'] }) => {
      const options = [...formatLabelWords('--label', labels), ...(isTemplate ? ['--template-driver', 'golang'] : [])]
      // The options come last: recordings would mask the word after a label that ends with "password".
      return formatShellCommand(['docker', kind, 'create', name, file.replace(/^(?=-.)/, './'), ...options])
    },
    *calls({ name, labels, isTemplate, content }): Calls {
      const templating = isTemplate && { Templating: { Name: 'golang' } }
      const body = { Name: name, Labels: labels, Data: content?.base64, ...templating }
      const reply = yield { kind: 'call', method: 'POST', path: `/${kind}s/create`, query: {}, body }
      return reply.ok ? acceptedOutcome() : refusedBy(reply)
    },
    follow: () => converged({ kind: 'value-set' }),
    removeSecrets: ({ content: _, ...operation }) => operation,
  }
}

/** `1.2 KiB from tls.crt`. A line break after a single line is often a mistake: it becomes part of a password. */
export function formatContent({ content, files: [file] }: Pick<CreateSecret, 'content' | 'files'>): string {
  const bytes = Buffer.from(content?.base64 ?? '', 'base64')
  const size = bytes.length < 1024 ? formatCount(bytes.length, 'byte') : formatMemory(bytes.length)
  const lineBreak = bytes.indexOf('\n') === bytes.length - 1 ? ' with a final line break' : ''
  return `${size}${lineBreak}${file === undefined ? '' : ` from ${file}`}`
}

/** Editors on Windows save these bytes unseen, and programs read them as part of a password. Some configs need them. */
function explainEncoding(kind: SecretKind, { name, content }: CreateSecret): readonly Risk[] {
  const start = Buffer.from(content?.base64.slice(0, 16) ?? '', 'base64').toString('hex')
  const [, text] = ENCODINGS.find(([pattern]) => pattern.test(start)) ?? []
  if (text === undefined) return []
  return [
    (kind === 'secret' ? warning : note)(
      'encoding',
      { id: name, name },
      `${name} ${text}. Its bytes are stored unchanged`,
    ),
  ]
}

function explainDamage({ name, content }: CreateSecret): readonly Risk[] {
  const kind = content === undefined ? null : findDamagedBlock(content)
  if (kind === null) return []
  const text = `The ${kind} for ${name} is damaged: it may have lost a line, or its line breaks`
  return [warning('wrong-file', { id: name, name }, text)]
}

/** By the first bytes, in hexadecimal. */
const ENCODINGS: readonly (readonly [start: RegExp, text: string])[] = [
  [/^efbbbf/, 'begins with a byte-order mark'],
  [/^(?:fffe|feff)/, 'is in UTF-16, with a byte-order mark'],
  [/^(?:(?:[2-7].00){3}|(?:00[2-7].){3})/, 'is in UTF-16'],
]

/** `null` for a valid name. */
export function checkSecretName(kind: SecretKind, name: string): string | null {
  if (isValidSecretName(name)) return null
  if (name.length > MAX_SECRET_NAME_LENGTH)
    return `The name of the ${kind} has ${name.length} characters: use at most ${MAX_SECRET_NAME_LENGTH}`
  return `Bad name "${name}": use letters and digits, with - _ . only between them`
}

/** `null` for a valid size. `kind`: `null` while it is unknown. `source`: the file, or other words for the content. */
export function checkContentSize(kind: SecretKind | null, bytes: number, source: string): string | null {
  const kinds = kind === null ? SECRET_KINDS : [kind]
  if (bytes === 0) return `A ${kinds.join(' or ')} needs content, but ${source} is empty`
  if (kinds.some(one => bytes < CONTENT_LIMIT_BYTES[one])) return null
  const limits = kinds.map(one => formatMemory(CONTENT_LIMIT_BYTES[one]))
  return `A ${kinds.join(' or ')} must be under ${limits.join(' or ')}, so ${source} is too large`
}
