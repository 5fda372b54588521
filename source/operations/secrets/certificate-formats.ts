import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto'
import { memoize } from '../../basics/memoize.ts'
import type { SecretContent } from './create-secret.ts'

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
    // Without a passphrase, OpenSSL would ask for one on the terminal.
    key: key === undefined ? null : tryTo(() => createPrivateKey({ key, passphrase: '' })),
    isKeyEncrypted: key !== undefined && /BEGIN ENCRYPTED|Proc-Type: 4,ENCRYPTED/.test(key),
    hasRequest: blocks.some(block => block.endsWith('CERTIFICATE REQUEST-----')),
  }
})

const PEM_BLOCK = /-----BEGIN [A-Z ]+-----(?:(?!-----).)+-----END [A-Z ]+-----/gs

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
