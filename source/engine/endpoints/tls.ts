import { X509Certificate } from 'node:crypto'
import { isIP } from 'node:net'
import { join } from 'node:path'
import type { SecureContext } from 'node:tls'
import { memoize } from '../../basics/memoize.ts'
import { decodeText, readWholeFile } from '../../files/read-text-file.ts'
import { configurationFailed, type EngineResult, okResult } from '../engine.ts'
import type { TlsMaterial } from './endpoint.ts'

/**
 * Reads `ca.pem`, `cert.pem` and `key.pem`. Each may be missing. The certificate and the key are used only together.
 */
export async function readTlsMaterial(
  directory: string,
  { verify }: { readonly verify: boolean },
): Promise<EngineResult<TlsMaterial>> {
  try {
    const [ca, cert, key] = await Promise.all([
      readPem(directory, 'ca.pem'),
      readPem(directory, 'cert.pem'),
      readPem(directory, 'key.pem'),
    ])
    const pair = cert === null || key === null ? { cert: null, key: null } : { cert, key }
    // Node ignores a file without a certificate and an empty key, so they are checked here.
    if (ca !== null) checkCertificate(ca, 'ca.pem')
    if (pair.cert !== null) checkCertificate(pair.cert, 'cert.pem')
    if (pair.key?.trim() === '') throw new Error('key.pem is empty')
    const { createSecureContext } = process.getBuiltinModule('node:tls')
    createSecureContext({ ca: ca ?? [], cert: pair.cert ?? undefined, key: pair.key ?? undefined })
    return okResult({ ca, ...pair, verify })
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error)
    const text = `Can't use the TLS certificates in ${directory} (${reason}); put ca.pem, cert.pem and an unencrypted key.pem there`
    return configurationFailed(text)
  }
}

function checkCertificate(pem: string, name: string): void {
  try {
    new X509Certificate(pem)
  } catch {
    throw new Error(`${name} contains no certificate`)
  }
}

async function readPem(directory: string, name: string): Promise<string | null> {
  const read = await readWholeFile(join(directory, name), { maxBytes: MAX_PEM_BYTES })
  // Comments between the certificates may have an older encoding, so invalid bytes are no error.
  if (read.ok) return decodeText(read.bytes)
  if (read.code === 'ENOENT' || read.code === 'ENOTDIR') return null
  throw new Error(`${name}: ${read.reason}`)
}

const MAX_PEM_BYTES = 4 * 1024 * 1024

const DEFAULT_MATERIAL: TlsMaterial = { ca: null, cert: null, key: null, verify: true }

/**
 * Returns the options of a TLS connection to a host. The host name is also sent as the server name (SNI), because a
 * proxy in front of several engines needs it to choose one.
 */
export function createTlsOptions(material: TlsMaterial | null, host: string) {
  const { verify } = material ?? DEFAULT_MATERIAL
  return {
    host,
    secureContext: getSecureContext(material ?? DEFAULT_MATERIAL),
    rejectUnauthorized: verify,
    ...(isIP(host) === 0 ? { servername: host } : {}),
  }
}

/** Cached, because parsing hundreds of trusted certificates takes longer than connecting, and blocks the event loop. */
const getSecureContext = memoize(({ ca, cert, key, verify }: TlsMaterial): SecureContext => {
  const { createSecureContext } = process.getBuiltinModule('node:tls')
  return createSecureContext({
    ca: ca ?? (verify ? readTrustedCertificates() : []),
    cert: cert ?? undefined,
    key: key ?? undefined,
  })
})

/** Returns Node's and this machine's trusted certificates. docker uses the machine's if the user has no CA. */
function readTrustedCertificates(): string[] {
  const { getCACertificates } = process.getBuiltinModule('node:tls')
  return [...new Set([...getCACertificates('default'), ...getCACertificates('system')])]
}
