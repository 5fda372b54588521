import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join, resolve } from 'node:path'

/** The programs of a current Docker and of a registry. All clones of a user share them. */
export const FETCHED_FOLDER = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'swarmtop-lab', 'bin')

export const FETCH_COMMAND = 'npm run lab -- fetch'

const { SWARMTOP_LAB_ENGINE = '' } = process.env

export const usesFetchedEngine = (): boolean => SWARMTOP_LAB_ENGINE !== 'system' && existsSync(FETCHED_FOLDER)

/** The folder with `dockerd` that `SWARMTOP_LAB_ENGINE` names. Programs that it lacks come from the fetch or the machine. */
export const GIVEN_FOLDER = ['', 'system'].includes(SWARMTOP_LAB_ENGINE) ? null : resolve(SWARMTOP_LAB_ENGINE)

const SUITE = 'testing'
const KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg'
const MINIMUM_VERSION = 28

/** The machine's own runc stays in use: that of the suite needs a newer C library than Debian 12 has. */
const PACKAGES = ['docker.io', 'docker-cli', 'containerd', 'docker-registry']

/** Each program, and the option that prints its version. */
const PROGRAMS = {
  dockerd: '--version',
  docker: '--version',
  'docker-proxy': '--version',
  containerd: '--version',
  'containerd-shim-runc-v2': '-v',
  'docker-registry': '--version',
}

/** Unpacks Debian's packages without installing them. The programs of an earlier fetch stay until all new ones have run. */
export function fetchEngine(): void {
  const mirror = findMirror()
  const work = createWorkFolder()
  try {
    downloadPackages(mirror, work)
    const programs = unpackPrograms(work)
    const version = readProgramVersion(join(programs, 'dockerd'))
    if (Number.parseInt(version, 10) < MINIMUM_VERSION) {
      throw new Error(
        `Debian ${SUITE} has Docker ${version} on this mirror. The lab needs ${MINIMUM_VERSION} or later.`,
      )
    }
    if (existsSync(FETCHED_FOLDER)) renameSync(FETCHED_FOLDER, join(work, 'previous'))
    renameSync(programs, FETCHED_FOLDER)
  } finally {
    rmSync(work, { recursive: true, force: true })
  }
}

/** `28.5.2`, of `dockerd` or `runc`. */
export function readProgramVersion(program: string): string {
  return /version ([\d.]+)/.exec(runSync(program, ['--version']))?.[1] ?? '0'
}

export const hasDebianKeyring = (): boolean => existsSync(KEYRING)

/** Also removes the folders of fetches that were interrupted. */
function createWorkFolder(): string {
  const cache = dirname(FETCHED_FOLDER)
  mkdirSync(cache, { recursive: true })
  const stale = readdirSync(cache).filter(name => name.startsWith('fetch-'))
  for (const name of stale) rmSync(join(cache, name), { recursive: true })
  return mkdtempSync(join(cache, 'fetch-'))
}

/** The label tells Debian's main archive from its security archive, and from the archives of others. */
function findMirror(): string {
  if (!hasDebianKeyring()) throw new Error(`${KEYRING} is missing. Docker can only be fetched on Debian.`)
  const [mirror] = runSync('apt-get', ['indextargets', '--format', '$(REPO_URI)', 'Label: Debian']).split('\n')
  if (!mirror) throw new Error('apt lists no Debian mirror. Run this first: apt-get update')
  return mirror
}

/** apt verifies the signature of the index and the checksum of each package. All its state is in `work`. */
function downloadPackages(mirror: string, work: string): void {
  mkdirSync(join(work, 'lists'))
  writeFileSync(join(work, 'sources.list'), `deb [signed-by=${KEYRING}] ${mirror} ${SUITE} main\n`)
  const options = [
    `Dir::Etc::sourcelist=${work}/sources.list`,
    'Dir::Etc::sourceparts=-',
    `Dir::State::lists=${work}/lists`,
    'Dir::State::status=/dev/null',
    `Dir::Cache=${work}`,
    `APT::Default-Release=${SUITE}`,
    'APT::Get::AllowUnauthenticated=false',
    'Acquire::AllowInsecureRepositories=false',
  ].flatMap(option => ['-o', option])
  try {
    runSync('apt-get', [...options, 'update', '--error-on=any'])
  } catch (error) {
    throw new Error(`${(error as Error).message}\nIf a key is missing, update the package debian-archive-keyring.`)
  }
  runSync('apt-get', [...options, 'download', ...PACKAGES], work)
}

/** Returns a folder with all programs. Fails if a program can't run on this machine. */
function unpackPrograms(work: string): string {
  const archives = readdirSync(work).filter(name => name.endsWith('.deb'))
  for (const archive of archives) runSync('dpkg-deb', ['--extract', archive, 'root'], work)
  const programs = join(work, 'bin')
  mkdirSync(programs)
  for (const [name, option] of Object.entries(PROGRAMS)) {
    const path = ['bin', 'sbin'].map(folder => join(work, 'root/usr', folder, name)).find(existsSync)
    if (path === undefined) throw new Error(`The packages of Debian ${SUITE} have no ${name}.`)
    runSync(path, [option])
    renameSync(path, join(programs, name))
  }
  return programs
}

/** Keeps the user's environment, because apt may need its proxy. */
function runSync(command: string, args: readonly string[], cwd?: string): string {
  try {
    return execFileSync(command, args, { cwd, encoding: 'utf8', stdio: 'pipe' })
  } catch (error) {
    const { stderr, message } = error as Error & { readonly stderr?: string }
    throw new Error(`${command} failed:\n${stderr?.trim() || message}`)
  }
}
