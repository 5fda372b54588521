import { globSync } from 'node:fs'
import { join } from 'node:path'
import { type RenderedFile, renderOrFail } from '../../helpers/render-in-memory.ts'

/** The tapes name their files relative to this folder. */
export const DEMOS = join(import.meta.dirname, '../../../media/demos')

export const TAPES: readonly string[] = globSync('*.tape', { cwd: DEMOS }).toSorted()

/** Returns the files of a tape. Fails if the tape has an error or gets a notice. */
export async function renderMedia(tape: string, outputs: readonly string[] = []): Promise<readonly RenderedFile[]> {
  const before = process.cwd()
  process.chdir(DEMOS)
  const { files, notices } = await renderOrFail(tape, outputs).finally(() => process.chdir(before))
  if (notices.length > 0) throw new Error(notices.join('\n'))
  return files
}
