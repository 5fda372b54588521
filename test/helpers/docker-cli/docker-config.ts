import { createHash } from 'node:crypto'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import type { TestContext } from 'node:test'
import { atEnd } from '../process/at-end.ts'

/** The name of the folder in which the docker CLI stores a context. */
export const contextId = (name: string): string => createHash('sha256').update(name).digest('hex')

/** The files of a context as the docker CLI stores them. */
export function contextFiles(name: string, host: string, description = ''): Readonly<Record<string, string>> {
  const meta = { Name: name, Metadata: { Description: description }, Endpoints: { docker: { Host: host } } }
  return { [`contexts/meta/${contextId(name)}/meta.json`]: JSON.stringify(meta) }
}

/** Creates a folder for DOCKER_CONFIG with these files, and removes it when the test ends. */
export async function dockerConfig(
  context: TestContext,
  files: Readonly<Record<string, string | Buffer>>,
): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'docker-'))
  atEnd(context, () => rm(folder, { recursive: true }))
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true })
    await writeFile(join(folder, name), text)
  }
  return folder
}
