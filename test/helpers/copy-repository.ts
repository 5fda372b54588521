import { execFile } from 'node:child_process'
import { cpSync, existsSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'

const ROOT = join(import.meta.dirname, '../..')
const run = promisify(execFile)

/**
 * Copies the working tree without its tests to a git repository of one commit, which shares the installed packages. A
 * build there does not disturb other tests.
 */
export async function copyRepository(folder: string): Promise<void> {
  const list = ['ls-files', '--cached', '--others', '--exclude-standard', '--', ':!test']
  const { stdout } = await run('git', list, { cwd: ROOT })
  const files = stdout.split('\n').filter(file => file !== '' && existsSync(join(ROOT, file)))
  for (const file of files) cpSync(join(ROOT, file), join(folder, file))
  const git = (...args: readonly string[]) => run('git', args, { cwd: folder })
  await git('init', '--quiet')
  await git('add', '.')
  await git('-c', 'user.name=test', '-c', 'user.email=test', 'commit', '--quiet', '--message', 'All files')
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'))
}
