/** The version of a Docker Engine, and the range of API versions that it accepts. */
export type EngineVersion = {
  readonly version: string
  readonly apiVersion: string
  readonly minApiVersion: string
}

export const DEFAULT_ENGINE_VERSION = '28.2.2'

/** A version such as `dev` accepts all API versions, because its age is unknown. */
export function describeEngine(version: string): EngineVersion {
  const lookUp = (table: ReleaseTable): string | undefined =>
    table.find(([release]) => !isVersionBelow(version, release))?.[1]
  return {
    version,
    apiVersion: lookUp(API_VERSIONS) ?? API_VERSIONS[0][1],
    minApiVersion: lookUp(MIN_API_VERSIONS) ?? '1.12',
  }
}

/** Completes `29` or `20.10` with zeros. Returns null if Docker has no such series with swarm mode. */
export function parseEngineVersion(text: string): string | null {
  const [, major, minor = '0', patch = '0'] = /^(\d+)(?:\.(\d+)(?:\.(\d+(?:[-+][\w.+-]+)?))?)?$/.exec(text) ?? []
  return RELEASE_SERIES.test(`${major}.${minor}`) ? `${major}.${minor}.${patch}` : null
}

/** From 17.03 to 20.10, the numbers are the year and the month. */
const RELEASE_SERIES = /^(?:1\.1[23]|1[78]\.[01]\d|19\.03|20\.10|(?:2[3-9]|[3-9]\d)\.\d+)$/

/** Compares the first two numbers of API versions or of engine versions. */
export function isVersionBelow(version: string, limit: string): boolean {
  return (majorOf(version) - majorOf(limit) || minorOf(version) - minorOf(limit)) < 0
}

function majorOf(version: string): number {
  return Number.parseInt(version, 10) || 0
}

function minorOf(version: string): number {
  const dotAt = version.indexOf('.')
  return dotAt < 0 ? 0 : majorOf(version.slice(dotAt + 1))
}

/** Newest first. A row applies until the next release in the table. */
type ReleaseTable = readonly (readonly [release: string, apiVersion: string])[]

/**
 * Leaves out: the monthly edge releases of 2017 and 2018.
 * Source: docker/docs content/reference/api/engine/_index.md, moby/moby daemon/config/config.go (MaxAPIVersion)
 */
const API_VERSIONS = [
  ['29.8', '1.56'],
  ['29.6', '1.55'],
  ['29.3', '1.54'],
  ['29.2', '1.53'],
  ['29.0', '1.52'],
  ['28.3', '1.51'],
  ['28.2', '1.50'],
  ['28.1', '1.49'],
  ['28.0', '1.48'],
  ['27.2', '1.47'],
  ['27.0', '1.46'],
  ['26.0', '1.45'],
  ['25.0', '1.44'],
  ['24.0', '1.43'],
  ['23.0', '1.42'],
  ['20.10', '1.41'],
  ['19.03', '1.40'],
  ['18.09', '1.39'],
  ['18.06', '1.38'],
  ['18.03', '1.37'],
  ['17.12', '1.35'],
  ['17.09', '1.32'],
  ['17.06', '1.30'],
  ['17.03', '1.27'],
  ['1.13', '1.26'],
  ['1.12', '1.24'],
] as const satisfies ReleaseTable

/** Source: moby/moby daemon/config/config.go (defaultMinAPIVersion) */
const MIN_API_VERSIONS: ReleaseTable = [
  ['29.3', '1.40'],
  ['29.0', '1.44'],
  ['25.0', '1.24'],
]
