import { Lexer, type MarkedToken } from 'marked'
import { joinParagraphs } from '../../printer.ts'

/** A heading with the text up to the next heading. */
export type Section = {
  /** The argument that opens the section: `operations/drain`, or `operations` for the start of the page. */
  readonly address: string
  readonly heading: string
  /** The anchors of this section and of the sections that contain it. */
  readonly anchors: readonly string[]
  readonly markdown: string
}

type Match = { readonly address: string; readonly isInHeading: boolean; readonly count: number }

export function splitSections(page: string, markdown: string): readonly Section[] {
  const tokens = Lexer.lex(markdown) as MarkedToken[]
  const headings = tokens.flatMap((token, start) => (token.type === 'heading' ? { ...token, start } : []))
  let anchors: readonly string[] = []
  return headings.map(({ text, depth, start }, index) => {
    const anchor = toAnchor(text)
    anchors = [...anchors.slice(0, depth - 1), anchor]
    const blocks = tokens.slice(start, headings[index + 1]?.start).map(({ raw }) => raw)
    // The separator is not `#`, which is a pattern in zsh with EXTENDED_GLOB.
    return { address: depth === 1 ? page : `${page}/${anchor}`, heading: text, anchors, markdown: blocks.join('') }
  })
}

/** The same anchor as in a link to the heading. */
const toAnchor = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-')

const COMMENT_OR_LINKED_FILE = /<!--.*?-->|\]\((?!https?:)[^)]*\)/gs

/** Finds the sections with all words: first those with all words in the heading, then by the number of hits. */
export function searchSections(sections: readonly Section[], words: readonly string[]): readonly Match[] {
  const wanted = words.map(word => word.toLowerCase())
  const matches = sections.flatMap(({ address, heading, markdown }) => {
    const text = `${address} ${markdown.replace(COMMENT_OR_LINKED_FILE, '')}`.toLowerCase()
    const count = Math.min(...wanted.map(word => text.split(word).length - 1))
    const isInHeading = wanted.every(word => heading.toLowerCase().includes(word))
    return count === 0 ? [] : { address, isInHeading, count }
  })
  return matches.toSorted(
    (one, other) => Number(other.isInHeading) - Number(one.isInHeading) || other.count - one.count,
  )
}

export function formatMatches(matches: readonly Match[]): string {
  const groups = Map.groupBy(matches, ({ isInHeading }) => (isInHeading ? 'Found in the heading' : 'Found in the text'))
  return joinParagraphs([
    [`To read a section: swarmtop manual ${matches[0]?.address}`],
    ...Array.from(groups, ([title, group]) => [title, ...group.map(({ address }) => `  ${address}`)]),
  ])
}
