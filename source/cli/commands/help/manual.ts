import { readFile } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import { MANUAL_PAGES, type ManualPage } from '../../parser/commands.ts'
import { formatLines } from './help.ts'

/** `dist/` is beside `media/` in a clone, in the installed package and in the container image. */
const FOLDER = new URL('../media/docs/', import.meta.url)

type Text = { readonly ok: boolean; readonly text: string }

/** A page as Markdown, or the list of pages. Messages name this command, because a path depends on the installation. */
export async function readManual(page: ManualPage | null): Promise<Text> {
  if (page === null) return { ok: true, text: formatContents() }
  const file = new URL(`${page}.md`, FOLDER)
  try {
    return { ok: true, text: await readFile(file, 'utf8') }
  } catch {
    return { ok: false, text: `Can't read ${fileURLToPath(file)}: install swarmtop again, with its folder media/docs` }
  }
}

const formatContents = (): string =>
  [
    'Pages',
    ...formatLines(MANUAL_PAGES),
    '',
    'To read one: swarmtop manual tutorial | less',
    `The pages are Markdown files in ${fileURLToPath(FOLDER)}`,
    '',
  ].join('\n')
