import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto'
import { memoize } from '../../basics/memoize.ts'
import { formatList, formatNames } from '../../basics/name-lists.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { NOT_RECORDED } from '../../swarm/masking/masking.ts'
import type { FileReference } from '../../swarm/snapshot/service.ts'
import { type Consequence, toStepLine } from '../consequences/consequence.ts'
import { danger, type Risk, warning } from '../risks/risk.ts'
import type { SecretContent } from './create-secret.ts'
import { findVersionIn, type NewVersion, type Rotation, splitVersionName } from './secret-versions.ts'

/** The end and the names of the first certificate in a PEM file. Empty for other content. */
export function explainCertificate(content: SecretContent): readonly Consequence[] {
  const [certificate] = readPem(content).certificates
  if (certificate === undefined) return []
  const names = listNames(certificate)
  const format = (max: number): string =>
    `  Valid until ${formatEnd(certificate)}${names.length === 0 ? '' : ` for ${formatNames(names, max)}`}`
  return [{ ...toStepLine(format), recorded: `  ${NOT_RECORDED}` }]
}

/** Keys that match no certificate, certificates that have expired, and halves of a pair that go alone. */
export function findCertificateRisks(rotation: Rotation, cluster: Cluster): readonly Risk[] {
  const withCertificates = rotation.filter(({ content }) => readPem(content).certificates.length > 0)
  const certificates = withCertificates.flatMap(({ content }) => readPem(content).certificates)
  const names = formatList(withCertificates.map(({ versions }) => versions.named.name))
  const risks = rotation.flatMap(({ content, versions: { named } }) => {
    const { key, certificates: own } = readPem(content)
    const isWrongKey = key !== null && certificates.length > 0 && !certificates.some(one => one.checkPrivateKey(key))
    const hasExpired = own[0] !== undefined && Date.parse(own[0].validTo) < cluster.snapshot.takenAt
    return [
      ...(isWrongKey
        ? [danger('wrong-key', named, `The key in ${named.name} doesn't match the certificate in ${names}`)]
        : []),
      ...(hasExpired ? [warning('expired', named, `The certificate for ${named.name} has expired`)] : []),
    ]
  })
  const halves = Map.groupBy(findOtherHalves(rotation, cluster), explainOtherHalf)
  return [
    ...risks,
    ...[...halves].map(([text, alike]) =>
      warning(
        'half-a-pair',
        alike.map(({ entry }) => entry),
        text,
      ),
    ),
  ]
}

/** `name`: a secret of the service that is not rotated, and looks like the key or the certificate for `rotated`. */
type OtherHalf = {
  readonly entry: ClusterService
  readonly rotated: string
  readonly name: string
  readonly half: Half
}

type Half = 'key' | 'certificate'

const explainOtherHalf = ({ rotated, name, half }: OtherHalf): string =>
  `${name} looks like the ${half} for ${rotated}. If it is new too, rotate both with :rotate ${rotated} FILE ${name} FILE`

/** Swarm gives out no content of secrets, so only their names show what they are. */
export function findOtherHalves(rotation: Rotation, { services }: Cluster): readonly OtherHalf[] {
  if (rotation.every(part => findMissingHalf([part]) === null)) return []
  return services.flatMap(entry => {
    const { service } = entry
    const parts = rotation.filter(({ versions }) => findVersionIn(service, versions) !== undefined)
    const half = findMissingHalf(parts)
    const rotated = parts.find(part => findMissingHalf([part]) === half)?.versions.named.name
    if (half === null || rotated === undefined) return []
    const others = [...service.secrets, ...(half === 'certificate' ? service.configs : [])].filter(
      other =>
        guessHalf(other, rotated) === half &&
        !parts.some(({ versions }) => versions.all.some(({ id }) => id === other.id)),
    )
    const other = others.find(({ name }) => findPairName(name) === findPairName(rotated)) ?? others[0]
    return other === undefined ? [] : { entry, rotated, name: other.name, half }
  })
}

/** `null` if the contents have both halves, or neither. */
function findMissingHalf(parts: readonly NewVersion[]): Half | null {
  const hasCertificate = parts.some(({ content }) => readPem(content).certificates.length > 0)
  if (hasCertificate === parts.some(({ content }) => readPem(content).hasKey)) return null
  return hasCertificate ? 'key' : 'certificate'
}

function guessHalf({ name, target }: FileReference, rotated: string): Half | null {
  const names = `${name} ${target.replace(/.*\//, '')}`
  const isPair = findPairName(name) === findPairName(rotated)
  if (/key/i.test(names)) return isPair || !OTHER_KEY.test(names) ? 'key' : null
  return /crt|cert|fullchain/i.test(names) && (isPair || !AUTHORITY.test(names)) ? 'certificate' : null
}

const OTHER_KEY =
  /(?:api|app|access|secret|jwt|ssh|licen[cs]e|encryption|signing|session|master|stripe)\w*?[._-]?key|keycloak/i
const AUTHORITY = /(?<![a-z])(?:root)?ca(?![a-z])|cacert/i

/** `site` for `site_crt_v2` and `site.key`. */
const findPairName = (name: string): string =>
  splitVersionName(name).stem.replace(/certificate|cert|crt|fullchain|priv(?:ate)?|key|pem|[._-]/gi, '')

/** `key`: `null` if there is none, or if it is encrypted or damaged. */
type Pem = {
  readonly certificates: readonly X509Certificate[]
  readonly hasKey: boolean
  readonly key: KeyObject | null
}

const readPem = memoize(({ base64 }: SecretContent): Pem => {
  const blocks = Buffer.from(base64, 'base64').toString('latin1').match(PEM_BLOCK) ?? []
  const key = blocks.find(block => block.endsWith('PRIVATE KEY-----'))
  return {
    certificates: blocks.flatMap(
      block => (block.endsWith(' CERTIFICATE-----') && tryTo(() => new X509Certificate(block))) || [],
    ),
    hasKey: key !== undefined,
    // Without a passphrase, OpenSSL would ask for one on the terminal.
    key: key === undefined ? null : tryTo(() => createPrivateKey({ key, passphrase: '' })),
  }
})

const PEM_BLOCK = /-----BEGIN [A-Z ]+-----(?:(?!-----).)+-----END [A-Z ]+-----/gs

function tryTo<Value>(parse: () => Value): Value | null {
  try {
    return parse()
  } catch {
    return null
  }
}

/** Clients ignore the common name if there are alternative ones. */
function listNames({ subjectAltName, subject }: X509Certificate): readonly string[] {
  const alternative = subjectAltName?.match(/(?<=(?:^|, )(?:DNS|IP Address):)[^,]+/g)
  return alternative ?? subject?.match(/(?<=^CN=).+/m) ?? []
}

const formatEnd = ({ validTo }: X509Certificate): string => new Date(validTo).toJSON()?.slice(0, 10) ?? validTo
