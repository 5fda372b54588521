import { mkdirSync, mkdtempSync, readdirSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { run } from '../real-engines/lab/commands.ts'

/** Where Debian's package of it is unpacked, with what it needs: nothing of the machine is changed. */
export async function installSen(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmtop-bench-'))
  const archives = join(folder, 'archives')
  mkdirSync(join(archives, 'partial'), { recursive: true })
  const options = ['--yes', '--no-install-recommends', '--download-only', '-o', `Dir::Cache::archives=${archives}`]
  await run('apt-get', ['install', ...options, 'sen'], 120_000)
  const packages = readdirSync(archives).filter(name => name.endsWith('.deb'))
  for (const name of packages) await run('dpkg', ['--extract', join(archives, name), folder])
  return folder
}
