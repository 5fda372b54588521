import { execFile } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { homedir } from 'node:os'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'

/** A supported Node with its npm, and that of Ubuntu 22.04, which is too old. */
const VERSIONS = {
  12: { node: '12.22.12', npm: '8.5.1' },
  26: { node: '26.15.1', npm: '11.21.3' },
} as const

export type NodeLine = keyof typeof VERSIONS

/** Returns the reason why packages can't be installed; `null` if they can. */
export async function registryObstacle(): Promise<string | null> {
  try {
    await promisify(execFile)('npm', ['view', '--fetch-retries=0', 'npm', 'version'])
    return null
  } catch {
    return 'the npm registry does not answer'
  }
}

/**
 * Installs Node and npm in this folder, and returns the environment of a user who has them on the PATH. npm also gets
 * the network settings of this process.
 */
export async function installNode(line: NodeLine, folder: string): Promise<Readonly<Record<string, string>>> {
  const { node, npm } = VERSIONS[line]
  const isAppleSilicon = process.platform === 'darwin' && process.arch === 'arm64'
  const platform = `${isAppleSilicon ? 'node-bin' : 'node'}-${process.platform}-${process.arch}`
  const [home, prefix] = [join(folder, 'home'), join(folder, 'global')]
  for (const path of [home, prefix]) mkdirSync(path, { recursive: true })
  const { PATH = '' } = process.env
  const network = networkSettings()
  await promisify(execFile)(
    'npm',
    ['install', '--prefix', folder, '--no-save', '--no-audit', '--no-fund', `${platform}@${node}`, `npm@${npm}`],
    { env: { ...network, PATH, HOME: homedir() } },
  )
  const modules = join(folder, 'node_modules')
  const path = [join(prefix, 'bin'), join(modules, platform, 'bin'), join(modules, '.bin'), PATH]
  return { ...network, HOME: home, npm_config_prefix: prefix, PATH: path.join(delimiter) }
}

function networkSettings(): Record<string, string> {
  const names = /^(?:NODE_EXTRA_CA_CERTS|npm_config_(?:registry|cafile)|.*_proxy)$/i
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => names.test(name))) as Record<string, string>
}
