import { createECDH, createHash } from 'node:crypto'
import { memoizeText } from '../../basics/memoize.ts'
import { DAY_MS, MINUTE_MS } from '../../basics/time-units.ts'

/** The root certificate of a swarm, with the fields of the API's `TLSInfo`. */
export type TrustRoot = {
  /** PEM. The signature is valid, but simulated nodes have no certificates issued by it. */
  readonly certificate: string
  /** The issuer's name, as DER in Base64. */
  readonly subject: string
  /** The issuer's public key, as DER in Base64. */
  readonly publicKey: string
}

/** Source: moby/swarmkit ca/certificates.go (rootCN, RootCAExpiration) */
const COMMON_NAME = 'swarm-ca'
const VALIDITY_MS = 20 * 365 * DAY_MS
/**
 * Certificates are valid from five minutes earlier, for nodes whose clocks are behind.
 * Source: cloudflare/cfssl signer/signer.go (FillTemplate)
 */
const BACKDATED_MS = 5 * MINUTE_MS
const PEM_LINE_LENGTH = 64

/**
 * Creates a root certificate. The same seed and time give the same certificate. `at` is in milliseconds since 1970.
 * Source: moby/swarmkit ca/certificates.go (CreateRootCA)
 */
export const newTrustRoot = (seed: string, at: number): TrustRoot =>
  findTrustRoot(JSON.stringify([seed, Math.round(at / MINUTE_MS) * MINUTE_MS - BACKDATED_MS]))

/** Each plan copies the swarm with the same seeds, and signing takes a third of the time of a small copy. */
const findTrustRoot = memoizeText(key => createTrustRoot(...(JSON.parse(key) as [string, number])))

function createTrustRoot(seed: string, validFrom: number): TrustRoot {
  const key = newSigningKey(seed)
  const subject = der(SEQUENCE, der(SET, der(SEQUENCE, OID.commonName, der(0x13, Buffer.from(COMMON_NAME)))))
  const publicKey = der(SEQUENCE, der(SEQUENCE, OID.ecPublicKey, OID.p256), derBitString(key.publicPoint))
  const body = der(
    SEQUENCE,
    VERSION_3,
    derInteger(deriveSerial(seed)),
    SIGNATURE_ALGORITHM,
    subject,
    der(SEQUENCE, derTime(validFrom), derTime(validFrom + VALIDITY_MS)),
    subject,
    publicKey,
    extensions(key.publicPoint),
  )
  const certificate = der(SEQUENCE, body, SIGNATURE_ALGORITHM, derBitString(sign(key, body)))
  return {
    certificate: toPem(certificate),
    subject: subject.toString('base64'),
    publicKey: publicKey.toString('base64'),
  }
}

/** `until` is the end of the validity in milliseconds since 1970, rounded to minutes. */
export const newTrustRootExpiringAt = (seed: string, until: number): TrustRoot =>
  newTrustRoot(seed, until - VALIDITY_MS + BACKDATED_MS)

/** Serial numbers have at most 20 bytes and are positive, so the first bit is 0. */
function deriveSerial(seed: string): Buffer {
  const [first = 0, ...rest] = createHash('sha1').update(`${seed} serial`).digest()
  return Buffer.from([first & 0x7f, ...rest])
}

/** SHA-256 of the certificate, in hexadecimal. Join tokens contain it, and joining nodes compare it. */
export function digestCertificate({ certificate }: TrustRoot): string {
  return createHash('sha256').update(certificate).digest('hex')
}

/** Encodes a value as tag, length and content. Source: ITU-T X.690 (DER) */
function der(tag: number, ...parts: readonly Uint8Array[]): Buffer {
  const content = Buffer.concat(parts)
  return Buffer.concat([Buffer.from([tag]), derLength(content), content])
}

const SEQUENCE = 0x30
const SET = 0x31
const BIT_STRING = 0x03
const OCTET_STRING = 0x04

const OID = {
  commonName: derObjectId('550403'),
  ecPublicKey: derObjectId('2a8648ce3d0201'),
  p256: derObjectId('2a8648ce3d030107'),
  ecdsaWithSha256: derObjectId('2a8648ce3d040302'),
  keyUsage: derObjectId('551d0f'),
  basicConstraints: derObjectId('551d13'),
  subjectKeyIdentifier: derObjectId('551d0e'),
}

/**
 * Encodes a non-negative integer. A leading zero byte is needed if the first bit is set, since that bit is the sign.
 */
function derInteger(bytes: Uint8Array): Buffer {
  const start = bytes.findIndex(byte => byte !== 0)
  const digits = start < 0 ? Buffer.from([0]) : Buffer.from(bytes.subarray(start))
  return der(0x02, (digits[0] ?? 0) >= 0x80 ? Buffer.from([0, ...digits]) : digits)
}

/** Encodes a bit string. `unused` is the number of bits in the last byte that do not count. */
const derBitString = (bytes: Uint8Array, unused = 0): Buffer => der(BIT_STRING, Buffer.from([unused]), bytes)

/** Encodes a time in milliseconds since 1970. Certificates use two digits for the year until 2049. */
function derTime(at: number): Buffer {
  const text = new Date(at).toISOString().replace(/[-:T]|\.\d+/g, '')
  return text < '2050' ? der(0x17, Buffer.from(text.slice(2))) : der(0x18, Buffer.from(text))
}

function derObjectId(hex: string): Buffer {
  return der(0x06, Buffer.from(hex, 'hex'))
}

function derLength({ length }: Uint8Array): Buffer {
  if (length < 0x80) return Buffer.from([length])
  return length < 0x100 ? Buffer.from([0x81, length]) : Buffer.from([0x82, length >> 8, length & 0xff])
}

/** The order of the curve P-256. Source: FIPS 186-4, D.1.2.3 */
const ORDER = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n

type SigningKey = { readonly secret: bigint; readonly publicPoint: Buffer }

function newSigningKey(seed: string): SigningKey {
  const secret = deriveNumber(`${seed} key`)
  return { secret, publicPoint: multiplyBasePoint(secret) }
}

/**
 * Signs with ECDSA and SHA-256. Node's own function uses a random number, so its signatures differ each time. Here the
 * number is derived from the key and the text, so that the same seed gives the same certificate.
 */
function sign({ secret }: SigningKey, text: Uint8Array): Buffer {
  const hash = createHash('sha256').update(text).digest()
  const nonce = deriveNumber(`${secret} ${hash.toString('hex')}`)
  const r = toNumber(multiplyBasePoint(nonce).subarray(1, 33)) % ORDER
  const s = (invert(nonce) * (toNumber(hash) + r * secret)) % ORDER
  return der(SEQUENCE, derInteger(toBytes(r)), derInteger(toBytes(s)))
}

/** Derives a number from 1 up to, but not including, the order of the curve. */
const deriveNumber = (seed: string): bigint =>
  (toNumber(createHash('sha256').update(seed).digest()) % (ORDER - 1n)) + 1n

const toNumber = (bytes: Uint8Array): bigint => BigInt(`0x${Buffer.from(bytes).toString('hex')}`)
const toBytes = (number: bigint): Buffer => Buffer.from(number.toString(16).padStart(64, '0'), 'hex')

/** Multiplies the curve's base point. The result is the byte 4, then both coordinates. */
function multiplyBasePoint(number: bigint): Buffer {
  const curve = createECDH('prime256v1')
  curve.setPrivateKey(toBytes(number))
  return curve.getPublicKey()
}

/** Computes the modular inverse by Fermat's little theorem, since the order is a prime. */
function invert(number: bigint): bigint {
  let result = 1n
  let base = number
  for (let exponent = ORDER - 2n; exponent > 0n; exponent >>= 1n) {
    if (exponent & 1n) result = (result * base) % ORDER
    base = (base * base) % ORDER
  }
  return result
}

const VERSION_3 = der(0xa0, derInteger(Buffer.from([2])))
const SIGNATURE_ALGORITHM = der(SEQUENCE, OID.ecdsaWithSha256)
const CRITICAL = der(0x01, Buffer.from([0xff]))

/** The certificate is an authority. It may sign certificates and revocation lists. */
function extensions(publicPoint: Buffer): Buffer {
  const usage = der(SEQUENCE, OID.keyUsage, CRITICAL, der(OCTET_STRING, derBitString(Buffer.from([0x06]), 1)))
  const constraints = der(SEQUENCE, OID.basicConstraints, CRITICAL, der(OCTET_STRING, der(SEQUENCE, CRITICAL)))
  const identifier = der(OCTET_STRING, createHash('sha1').update(publicPoint).digest())
  return der(
    0xa3,
    der(SEQUENCE, usage, constraints, der(SEQUENCE, OID.subjectKeyIdentifier, der(OCTET_STRING, identifier))),
  )
}

function toPem(bytes: Buffer): string {
  const lines = bytes.toString('base64').match(new RegExp(`.{1,${PEM_LINE_LENGTH}}`, 'g')) ?? []
  return ['-----BEGIN CERTIFICATE-----', ...lines, '-----END CERTIFICATE-----', ''].join('\n')
}
