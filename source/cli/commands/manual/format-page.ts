import { Lexer, type MarkedToken, type Token, type Tokens } from 'marked'
import { visibleText } from '../../../basics/visible-text.ts'
import { paintRow } from '../../../text/paint.ts'
import { type Row, span } from '../../../text/row.ts'
import { GLYPHS, type Glyphs } from '../../../text/theme/glyphs.ts'
import type { Terminal } from '../../../text/theme/terminal.ts'
import { FAINT, FIELD, type Look, type Palette, PLAIN, QUIET, STRONG } from '../../../text/theme/theme.ts'
import { indentLines, layOutPageTable, measureLines, separateBlocks, wrapProse } from './page-layout.ts'

/** Longer lines are hard to read. Tables use the whole terminal. */
const MAX_PROSE_COLUMNS = 100

/** Formats Markdown for a terminal. Only code blocks can be wider than `columns`, so that they can be copied. */
export function formatPage(markdown: string, columns: number, terminal: Terminal): string {
  // The terminal's own 16 colours suit its background, so the manual needs no configuration.
  const palette: Palette = { theme: 'neutral', depth: terminal.depth === 1 ? 1 : 16 }
  const lines = separateBlocks(layOutBlocks(Lexer.lex(markdown), columns, terminal))
  return lines.map(line => `${paintRow(line, palette).trimEnd()}\n`).join('')
}

/** Without extensions, each `Token` is a `MarkedToken`. */
const layOutBlocks = (tokens: readonly Token[], width: number, terminal: Terminal): readonly (readonly Row[])[] =>
  tokens.map(token => layOutBlock(token as MarkedToken, width, terminal))

function layOutBlock(token: MarkedToken, width: number, terminal: Terminal): readonly Row[] {
  const { line, border, heavyBorder } = GLYPHS[terminal.charset]
  const proseWidth = Math.min(width, MAX_PROSE_COLUMNS)
  switch (token.type) {
    case 'space':
    case 'def':
      return []
    case 'heading': {
      const lines = wrapProse(formatInline(token.tokens, STRONG, terminal), proseWidth)
      const underline = token.depth === 1 ? heavyBorder.top : line
      return [...lines, [span(underline.repeat(measureLines(lines)), FAINT)]]
    }
    case 'code': {
      // The text of a screen must not look like the keys to press above it.
      const [margin, look] = token.lang === 'screen' ? [`  ${border.left} `, PLAIN] : ['  ', FIELD]
      return token.text.split('\n').map(text => [span(margin, FAINT), span(spellForTerminal(text, terminal), look)])
    }
    case 'blockquote':
      return separateBlocks(layOutBlocks(token.tokens, proseWidth - 2, terminal)).map(row => [
        span(`${border.left} `, FAINT),
        ...row,
      ])
    case 'list': {
      const join = (blocks: readonly (readonly Row[])[]): readonly Row[] =>
        token.loose ? separateBlocks(blocks) : blocks.flat()
      const items = token.items.map(({ tokens }, index) => {
        const marker = token.ordered ? `${Number(token.start) + index}. ` : '- '
        return indentLines(marker, join(layOutBlocks(tokens, proseWidth - marker.length, terminal)))
      })
      return join(items)
    }
    case 'table': {
      const titles = token.header.map(({ tokens }) => formatInline(tokens, STRONG, terminal))
      const rows = token.rows.map(cells => cells.map(({ tokens }) => formatInline(tokens, PLAIN, terminal)))
      return layOutPageTable(titles, rows, width)
    }
    default:
      return wrapProse(formatInline([token], PLAIN, terminal), proseWidth)
  }
}

function formatInline(tokens: readonly Token[], look: Look, terminal: Terminal): Row {
  const show = (text: string, as: Look): Row => [span(spellForTerminal(text.replace(/\s*\n\s*/g, ' '), terminal), as)]
  return (tokens as readonly MarkedToken[]).flatMap(token => {
    switch (token.type) {
      case 'html':
        return token.text.startsWith('<!--') ? [] : show(token.text, look)
      case 'codespan':
        return show(terminal.depth === 1 ? `\`${token.text}\`` : token.text, FIELD)
      case 'strong':
      case 'em':
        return formatInline(token.tokens, STRONG, terminal)
      case 'image':
        return [span('Picture: ', QUIET), ...formatInline(token.tokens, QUIET, terminal)]
      case 'link':
        return [...formatInline(token.tokens, look, terminal), ...show(formatLinkTarget(token), QUIET)]
      default:
        if ('tokens' in token && token.tokens !== undefined) return formatInline(token.tokens, look, terminal)
        return show('text' in token ? token.text : token.raw, look)
    }
  })
}

/** Names the section, file or web address of a link. Empty within a page, and if the link's text names the page. */
function formatLinkTarget({ href, text }: Tokens.Link): string {
  const [, page, anchor] = /^([\w-]+)\.md(?:#(.+))?$/.exec(href) ?? []
  if (href.startsWith('#') || href === text || page === text.toLowerCase()) return ''
  if (page === undefined) return ` (${href})`
  return anchor === undefined ? ` [${page}]` : ` [${page}/${anchor}]`
}

/** The symbols of the dashboard that pages explain. */
const listSymbols = ({ dot, circle, star, halfDot, cross, folded, done, slot }: Glyphs): readonly string[] => [
  ...[dot, circle, star, halfDot, cross, folded, done],
  ...Object.values(slot),
]

/** Makes a text visible, with the symbols that the dashboard has on this terminal. */
function spellForTerminal(text: string, { charset }: Terminal): string {
  const [written, shown] = [listSymbols(GLYPHS.unicode), listSymbols(GLYPHS[charset])]
  const replaced = text.replace(/\P{ASCII}/gu, symbol => shown[written.indexOf(symbol)] ?? symbol)
  return visibleText(replaced, charset === 'ascii')
}
