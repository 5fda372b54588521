import type { X509Certificate } from 'node:crypto'
import { formatList, formatNames } from '../../basics/name-lists.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { NOT_RECORDED } from '../../swarm/masking/masking.ts'
import type { SecretContent } from '../../swarm/rules/secret-rules.ts'
import type { FileReference } from '../../swarm/snapshot/service.ts'
import { type Consequence, toSummaryLine } from '../consequences/consequence.ts'
import { danger, type Risk, warning } from '../risks/risk.ts'
import { identifyDer, readPem } from './certificate-formats.ts'
import { findVersionIn, type NewVersion, type Rotation, splitVersionName } from './secret-versions.ts'

/** The end and the names of the first certificate in a PEM file. Empty for other content. */
export function explainCertificate(content: SecretContent): readonly Consequence[] {
  const [certificate] = readPem(content).certificates
  if (certificate === undefined) return []
  const names = listNames(certificate)
  const format = (max: number): string =>
    `  Valid until ${formatEnd(certificate)}${names.length === 0 ? '' : ` for ${formatNames(names, max)}`}`
  return [{ ...toSummaryLine(format), recorded: `  ${NOT_RECORDED}` }]
}

/** Files of the wrong kind, keys that match no certificate, expired certificates, and halves of a pair that go alone. */
export function findCertificateRisks(rotation: Rotation, cluster: Cluster): readonly Risk[] {
  const risks = rotation.flatMap(part => {
    const { named } = part.versions
    const [first] = readPem(part.content).certificates
    const hasExpired = first !== undefined && Date.parse(first.validTo) < cluster.snapshot.takenAt
    const wrongFile = describeWrongFile(part, rotation)
    return [
      ...explainWrongKey(part, rotation),
      ...(wrongFile === null ? [] : [warning('wrong-file', named, `${named.name} gets ${wrongFile}`)]),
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

/** A server takes the first certificate of a file as its own, and the others as its chain. */
function explainWrongKey({ content, versions: { named } }: NewVersion, rotation: Rotation): readonly Risk[] {
  const { key } = readPem(content)
  const chains = rotation
    .map(part => ({ name: part.versions.named.name, chain: readPem(part.content).certificates }))
    .filter(({ chain }) => chain.length > 0)
  if (key === null || chains.length === 0 || chains.some(({ chain }) => chain[0]?.checkPrivateKey(key))) return []
  const unordered = chains.find(({ chain }) => chain.some(one => one.checkPrivateKey(key)))
  const text =
    unordered === undefined
      ? `The key in ${named.name} doesn't match the certificate in ${formatList(chains.map(({ name }) => name))}`
      : `The chain in ${unordered.name} must begin with the certificate for the key in ${named.name}`
  return [danger('wrong-key', named, text)]
}

/** The kind of the file, if the name of its secret promises another one. Otherwise `null`. */
function describeWrongFile({ content, versions: { named } }: NewVersion, rotation: Rotation): string | null {
  const isPair =
    rotation.filter(({ versions }) => findPairName(versions.named.name) === findPairName(named.name)).length > 1
  const half = guessHalf(named.name, isPair)
  const { certificates, hasKey, isKeyEncrypted, hasRequest } = readPem(content)
  if (half === null || OTHER_FORMAT.test(named.name)) return null
  if (certificates.length > 0) return half === 'key' && !hasKey ? 'a certificate, not a key' : null
  if (hasKey && half === 'certificate') return 'a private key, not a certificate'
  if (hasKey) return isKeyEncrypted ? 'an encrypted key: the program needs its passphrase' : null
  if (hasRequest) return `a signing request, not a ${half}`
  const der = identifyDer(content)
  return der === null ? null : `a ${der} in DER format: most programs need PEM`
}

/** Names that ask for another format, or for a public key. */
const OTHER_FORMAT = /(?<![a-z])(?:der|csr|request)(?![a-z])|pub(?:lic)?[._-]?key|key[._-]?(?:store|pub)/i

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
        guessOtherHalf(other, rotated) === half &&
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

const guessOtherHalf = ({ name, target }: FileReference, rotated: string): Half | null =>
  guessHalf(`${name} ${target.replace(/.*\//, '')}`, findPairName(name) === findPairName(rotated))

/** The last word for a half decides. `isPair`: the other half has a matching name, as `api.crt` has for `api.key`. */
function guessHalf(names: string, isPair: boolean): Half | null {
  const word = names.match(HALF_WORDS)?.at(-1)
  if (word === undefined) return null
  if (/key/i.test(word)) return isPair || TLS_KEY.test(names) || !OTHER_KEY.test(names) ? 'key' : null
  return isPair || !AUTHORITY.test(names) ? 'certificate' : null
}

/** They must end a word, as in `privkey`, and unlike in `keycloak` or `certbot`. */
const HALF_WORDS = /(?:(?<!val|mon|turn|pass)key|crt|(?<!con)cert(?:ificate)?|fullchain)(?:s|file|pem)?(?![a-z])/gi
const TLS_KEY = /(?:tls|ssl|cert|server)[._-]?key|privkey/i
const OTHER_KEY = /(?:api|app|access|secret|jwt|ssh|licen[cs]e|encryption|signing|session|master|stripe)\w*?[._-]?key/i
const AUTHORITY = /(?<![a-z])(?:root)?ca(?![a-z])|cacert/i

/** `site` for `site_crt_v2` and `site.key`. */
const findPairName = (name: string): string =>
  splitVersionName(name).stem.replace(/certificate|cert|crt|fullchain|priv(?:ate)?|key|pem|[._-]/gi, '')

/** Clients ignore the common name if there are alternative ones. */
function listNames({ subjectAltName, subject }: X509Certificate): readonly string[] {
  const alternative = subjectAltName?.match(/(?<=(?:^|, )(?:DNS|IP Address):)[^,]+/g)
  return alternative ?? subject?.match(/(?<=^CN=).+/m) ?? []
}

const formatEnd = ({ validTo }: X509Certificate): string => new Date(validTo).toJSON()?.slice(0, 10) ?? validTo
