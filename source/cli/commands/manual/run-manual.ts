import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { EXIT_INPUT, EXIT_OK, EXIT_USAGE } from '../../../basics/exit-codes.ts'
import { suggestWord } from '../../../basics/text.ts'
import { detectTerminal, isUtf8Locale } from '../../../process/capabilities.ts'
import { failCommand } from '../../../process/messages.ts'
import { MANUAL_PAGE_NAMES, MANUAL_PAGES, type ManualPage } from '../../parser/commands.ts'
import type { ParsedCommand } from '../../parser/parsed-command.ts'
import { formatLines } from '../help/help.ts'
import { formatPage } from './format-page.ts'
import { choosePager, printWithPager } from './pager.ts'
import { formatMatches, type Section, searchSections, splitSections } from './sections.ts'

/** `dist/` is beside `media/` in a clone, in the installed package and in the container image. */
const FOLDER = new URL(import.meta.url.endsWith('.ts') ? '../../../../media/docs/' : '../media/docs/', import.meta.url)

/** For a terminal that reports no size. */
const DEFAULT_COLUMNS = 80

/** Returns the exit code. Messages name this command, because the path of a page depends on the installation. */
export function runManual(command: ParsedCommand & { kind: 'manual' | 'manual-list' | 'manual-search' }): number {
  if (command.kind === 'manual') return showPage(command)
  if (command.kind === 'manual-search') return searchManual(command.words)
  process.stdout.write(formatContents())
  return EXIT_OK
}

function showPage({ page, anchor, hasColour, isAscii }: ParsedCommand & { kind: 'manual' }): number {
  let markdown = readPage(page)
  if (markdown === null) return reportUnreadablePage(page)
  if (anchor !== null) {
    const sections = splitSections(page, markdown).filter(({ anchors }) => anchors.includes(anchor))
    if (sections.length === 0)
      return failCommand(`The page has no section "${anchor}": see swarmtop manual ${page}`, EXIT_USAGE)
    markdown = sections.map(section => section.markdown).join('')
  }
  const { env, stdout } = process
  const pager = choosePager()
  const options = { hasColour: hasColour && (pager?.hasColour ?? true), isAscii: isAscii || !isUtf8Locale(env) }
  const terminal = detectTerminal(options, env, stdout)
  printWithPager(stdout.isTTY ? formatPage(markdown, stdout.columns || DEFAULT_COLUMNS, terminal) : markdown, pager)
  return EXIT_OK
}

function searchManual(words: readonly string[]): number {
  const sections: Section[] = []
  for (const page of MANUAL_PAGE_NAMES) {
    const markdown = readPage(page)
    if (markdown === null) return reportUnreadablePage(page)
    sections.push(...splitSections(page, markdown))
  }
  const matches = searchSections(sections, words)
  if (matches.length === 0) {
    const query = words.join(' ')
    const hint = suggestWord(query, MANUAL_PAGE_NAMES, 'swarmtop manual lists the pages')
    return failCommand(`The manual has no page or section with "${query}": ${hint}`, EXIT_USAGE)
  }
  printWithPager(formatMatches(matches), choosePager())
  return EXIT_OK
}

const pathOfPage = (page: ManualPage): string => fileURLToPath(new URL(`${page}.md`, FOLDER))

function readPage(page: ManualPage): string | null {
  try {
    return readFileSync(pathOfPage(page), 'utf8')
  } catch {
    return null
  }
}

const reportUnreadablePage = (page: ManualPage): number =>
  failCommand(`Can't read ${pathOfPage(page)}: install swarmtop again, with its folder media/docs`, EXIT_INPUT)

const formatContents = (): string =>
  [
    'Pages',
    ...formatLines(MANUAL_PAGES),
    '',
    'To read one: swarmtop manual tutorial    To search all: swarmtop manual WORD',
    `The pages are Markdown files in ${fileURLToPath(FOLDER)}`,
    '',
  ].join('\n')
