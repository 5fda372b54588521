import { createHash } from 'node:crypto'
import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { compareTexts } from '../../basics/text.ts'
import { configurationFailed, type EngineResult, okResult } from '../engine.ts'
import { readDockerJson, readFieldIgnoringCase } from './docker-config.ts'
import type { TlsMaterial } from './endpoint.ts'
import { readTlsMaterial } from './tls.ts'

/** `host` is `''` if the context uses the default host. */
type DockerContext = { readonly host: string; readonly tls: TlsMaterial | null }

/**
 * Reads a context from the docker CLI's store. `settingName` is the setting that names the context, such as
 * `--context`, for the error message.
 * Source: docker/cli cli/context/store (metadatastore.go, tlsstore.go), cli/context/docker/load.go
 */
export async function readDockerContext(
  configDirectory: string,
  name: string,
  settingName: string,
): Promise<EngineResult<DockerContext>> {
  const id = createHash('sha256').update(name).digest('hex')
  const store = join(configDirectory, 'contexts')
  const file = join(store, 'meta', id, 'meta.json')
  const meta = await readDockerJson(file)
  if (!meta.ok) {
    return configurationFailed(
      meta.isMissing
        ? `${settingName}: there is no context "${name}" in ${store}; use ${await formatContextNames(configDirectory)}`
        : `Can't use the context "${name}": ${file}: ${meta.reason}; ${formatFix(meta.code)}`,
    )
  }
  const endpoint = readDockerEndpoint(meta.value)
  if (endpoint === null) {
    return configurationFailed(
      `The context "${name}" has no Docker engine in ${file}; set one with docker context update --docker host=…`,
    )
  }
  const { host, skipTlsVerify } = endpoint
  const tlsFolder = join(store, 'tls', id, 'docker')
  // With an empty TLS folder, docker uses TLS with the certificates that this machine trusts.
  if (isWithoutTls(host) || !(skipTlsVerify || (await folderExists(tlsFolder)))) return okResult({ host, tls: null })
  const tls = await readTlsMaterial(tlsFolder, { verify: !skipTlsVerify })
  return tls.ok ? okResult({ host, tls: tls.value }) : tls
}

const isWithoutTls = (host: string): boolean => host === '' || /^(?:unix|ssh):/i.test(host)

/** A folder that can't be read counts as existing. Otherwise requests would be sent without TLS. */
const folderExists = (folder: string): Promise<boolean> =>
  stat(folder).then(
    () => true,
    error => error.code !== 'ENOENT',
  )

const formatFix = (code: string): string =>
  code === 'EACCES' ? 'use the user who owns it' : 'create the context again with docker context create'

/** A context in the store. If its file can't be read, `name` is `null` and `reason` says why. */
export type StoredContext = {
  readonly name: string | null
  readonly folder: string
  readonly description: string
  readonly host: string
  readonly reason: string
}

/** Returns all contexts of the store, sorted by name. Without a store the list is empty. */
export async function readStoredContexts(configDirectory: string): Promise<readonly StoredContext[]> {
  const store = join(configDirectory, 'contexts', 'meta')
  const folders = await readdir(store).catch(() => [])
  const stored = await Promise.all(
    folders.map(async (folder): Promise<StoredContext> => {
      const file = join(store, folder, 'meta.json')
      const meta = await readDockerJson(file)
      const unreadable = { name: null, folder, description: '', host: '' }
      if (!meta.ok) return { ...unreadable, reason: `${file}: ${meta.reason}` }
      const name = readFieldIgnoringCase(meta.value, 'Name')
      if (typeof name !== 'string' || name === '') return { ...unreadable, reason: `${file} contains no name` }
      const description = readFieldIgnoringCase(readFieldIgnoringCase(meta.value, 'Metadata'), 'Description')
      const host = readDockerEndpoint(meta.value)?.host ?? ''
      return { name, folder, description: typeof description === 'string' ? description : '', host, reason: '' }
    }),
  )
  return stored.toSorted((one, other) => compareTexts(one.name ?? one.folder, other.name ?? other.folder))
}

async function formatContextNames(configDirectory: string): Promise<string> {
  const names = (await readStoredContexts(configDirectory)).flatMap(({ name }) => name ?? [])
  const known = ['default', ...names]
  return known.length === 1 ? '"default"' : `one of ${known.map(name => `"${name}"`).join(', ')}`
}

function readDockerEndpoint(meta: unknown): { readonly host: string; readonly skipTlsVerify: boolean } | null {
  const endpoints = readFieldIgnoringCase(meta, 'Endpoints')
  if (typeof endpoints !== 'object' || endpoints === null || !('docker' in endpoints)) return null
  const { docker } = endpoints
  if (typeof docker !== 'object' || docker === null) return null
  const host = readFieldIgnoringCase(docker, 'Host') ?? ''
  const skipTlsVerify = readFieldIgnoringCase(docker, 'SkipTLSVerify') ?? false
  return typeof host === 'string' && typeof skipTlsVerify === 'boolean' ? { host, skipTlsVerify } : null
}
