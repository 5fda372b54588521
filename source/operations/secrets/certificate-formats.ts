import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto'
import { memoize } from '../../basics/memoize.ts'
import type { SecretContent } from '../../swarm/rules/secret-rules.ts'

/** `key`: `null` if there is none, or if it is encrypted or damaged. */
type Pem = {
  readonly certificates: readonly X509Certificate[]
  readonly hasKey: boolean
  readonly key: KeyObject | null
  readonly isKeyEncrypted: boolean
  /** A signing request. */
  readonly hasRequest: boolean
}

export const readPem = memoize(({ base64 }: SecretContent): Pem => {
  const blocks = Buffer.from(base64, 'base64').toString('latin1').match(PEM_BLOCK) ?? []
  const key = blocks.find(block => block.endsWith('PRIVATE KEY-----'))
  return {
    certificates: blocks.flatMap(
      block => (block.endsWith(' CERTIFICATE-----') && tryTo(() => new X509Certificate(block))) || [],
    ),
    hasKey: key !== undefined,
    key: key === undefined ? null : readKey(key),
    isKeyEncrypted: key !== undefined && ENCRYPTED_KEY.test(key),
    hasRequest: blocks.some(block => block.endsWith('CERTIFICATE REQUEST-----')),
  }
})

/** Without a passphrase, OpenSSL would ask for one on the terminal. */
const readKey = (key: string): KeyObject | null => tryTo(() => createPrivateKey({ key, passphrase: '' }))

const ENCRYPTED_KEY = /BEGIN ENCRYPTED|Proc-Type: 4,ENCRYPTED/
const PEM_BLOCK = /-----BEGIN [A-Z ]+-----(?:(?!-----).)+-----END [A-Z ]+-----/gs

/**
 * The kind of the first block of a PEM file that OpenSSL can't read; `null` if there is none. Files such as JSON, YAML and
 * `.env` have their first block inside a value, which their programs decode first. They are not checked.
 */
export function findDamagedBlock({ base64 }: SecretContent): 'certificate' | 'private key' | null {
  const text = Buffer.from(base64, 'base64').toString().trimStart()
  const start = text.search(/-----(?:BEGIN|END) /)
  if (start < 0 || (start > 0 && text[start - 1] !== '\n')) return null
  const damaged = text.match(CHECKED_BLOCK)?.find(block => !isReadable(block))
  if (damaged === undefined) return null
  return /^-----\w+ CERTIFICATE/.test(damaged) ? 'certificate' : 'private key'
}

/** OpenSSH has a format of its own. */
const CHECKED_LABEL = /(?:CERTIFICATE|(?:RSA |EC |ENCRYPTED )?PRIVATE KEY)-----/.source

/** A block up to the next marker, or an end whose begin is missing. A block includes a begin in its last line. */
const CHECKED_BLOCK = new RegExp(
  `-----BEGIN ${CHECKED_LABEL}(?:(?!-----).)*(?:-----END [A-Z ]+-----(?:-----)?)?|-----END ${CHECKED_LABEL}`,
  'gs',
)

/** Without its passphrase, only the lines of an encrypted key can be checked. */
function isReadable(block: string): boolean {
  if (block.startsWith('-----BEGIN CERTIFICATE')) return tryTo(() => new X509Certificate(block)) !== null
  return ENCRYPTED_KEY.test(block) ? /-----\r?\n.+\n-----END [A-Z ]+-----$/s.test(block) : readKey(block) !== null
}

/** The object in a file of the binary format. `null` for other files, such as key stores. */
export function identifyDer({ base64 }: SecretContent): 'certificate' | 'private key' | null {
  const bytes = Buffer.from(base64, 'base64')
  if (bytes.includes('-----BEGIN')) return null
  if (tryTo(() => new X509Certificate(bytes)) !== null) return 'certificate'
  const isKey = KEY_TYPES.some(type => tryTo(() => createPrivateKey({ key: bytes, format: 'der', type })) !== null)
  return isKey ? 'private key' : null
}

const KEY_TYPES = ['pkcs8', 'pkcs1', 'sec1'] as const

function tryTo<Value>(parse: () => Value): Value | null {
  try {
    return parse()
  } catch {
    return null
  }
}
