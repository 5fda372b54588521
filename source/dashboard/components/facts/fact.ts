import type { Consequence } from '../../../operations/consequences/consequence.ts'
import type { RemedyAction } from '../../../operations/remedies/remedy.ts'
import { formatImage } from '../../../swarm/cluster/docker-format.ts'
import { type Row, type Span, span, textOfRow } from '../../../text/row.ts'
import type { Glyphs } from '../../../text/theme/glyphs.ts'
import { KEY, type Look, PLAIN, STRONG } from '../../../text/theme/theme.ts'
import type { ScreenRef } from '../../state/screen.ts'
import { drawMeterBar, type MeterBar } from '../meter.ts'

/** A line on a page about one object. Texts may be untrusted. */
export type Fact = {
  /** Unique within its page, and the same for the same fact in the next reading. */
  readonly id: string
  /** `''` if the line continues the one above, or has no label. */
  readonly label: string
  readonly parts: readonly FactPart[]
  /** A shell command after the parts. `c` copies only the command. */
  readonly command?: string
  /** The line begins in the column of the labels. */
  readonly isHeading?: true
  /** The last part is an image, whose tag is never cut. */
  readonly isImage?: true
  /** On a page that wraps its facts, the text is cut after this number of rows. */
  readonly maxRows?: number
  /** The warnings of a remedy. Its command is never shown or copied without them. */
  readonly warnings?: readonly Consequence[]
  /** On a page that does not wrap, the line shows one of the `warnings` of a command below it. */
  readonly warning?: Consequence
  /** On a page that wraps its facts, it has one row without its warnings and its command while another one is selected. */
  readonly isFolded?: true
  /** On a page that wraps its facts, a blank row follows. */
  readonly hasGap?: true
  /** On a page that wraps its facts, the line is an item of a list. */
  readonly hasBullet?: true
  /** The remedy that Enter starts. */
  readonly action?: RemedyAction | undefined
  /** The screen that Enter opens. */
  readonly opens?: ScreenRef
  /** What `c` copies, if that is not the text. */
  readonly copies?: string
}

export type FactPart = Span | MeterBar

export const meter = (share: number, look: Look = PLAIN): MeterBar => ({
  share: Math.min(1, Math.max(0, share)),
  look,
})

/** A heading within a page. */
export const heading = (text: string, ...more: Row): Fact => ({
  id: `heading ${text}`,
  label: '',
  parts: [span(text, KEY), ...more],
  isHeading: true,
})

/** A fact in one line, identified by its label. */
export const fact = (label: string, ...parts: readonly FactPart[]): Fact => ({ id: label, label, parts })

export const imageFact = (image: string): Fact => ({
  ...fact('image', span(formatImage(image), STRONG)),
  isImage: true,
  copies: image,
})

/** A text that ends with a shell command. */
export const commandLine = (text: string, command: string): Pick<Fact, 'parts' | 'command'> => ({
  parts: text === '' ? [] : [span(text)],
  command,
})

/** Facts of one kind, one line each. Only the first line has the label. */
export const factList = (label: string, lines: readonly FactLine[]): readonly Fact[] =>
  lines.map(({ name, ...line }, index) => ({ id: `${label} ${name}`, label: index === 0 ? label : '', ...line }))

/** `name`: unique in its list. */
export type FactLine = Omit<Fact, 'id' | 'label'> & { readonly name: string }

/** The text of a fact as it is searched and copied. */
export const textOfFact = ({ parts, command = '' }: Pick<Fact, 'parts' | 'command'>): string =>
  textOfRow(parts.filter(part => 'text' in part)) + command

/** The parts as text. */
export function partsRow(parts: readonly FactPart[], glyphs: Glyphs): Row {
  return parts.flatMap(part => {
    if ('text' in part) return part
    const { share } = part
    const cells = Math.round(share * METER_CELLS)
    // Only 0 and 1 look empty and full.
    const full = share > 0 && share < 1 ? Math.min(METER_CELLS - 1, Math.max(1, cells)) : cells
    return [...drawMeterBar(glyphs, part, METER_CELLS, full), span(' ')]
  })
}

const METER_CELLS = 10

/** The headings in these columns that get a blank row above them. None if a column would then exceed `height`. */
export function listSpacedHeadings(columns: readonly (readonly Fact[])[], height: number): readonly string[] {
  const listHeadings = (facts: readonly Fact[]) => facts.slice(1).flatMap(({ id, isHeading }) => (isHeading ? id : []))
  return columns.every(facts => facts.length + listHeadings(facts).length <= height)
    ? columns.flatMap(listHeadings)
    : []
}

/** Each heading begins a section. */
export function listSections(facts: readonly Fact[]): readonly (readonly Fact[])[] {
  const starts = facts.flatMap(({ isHeading }, index) => (isHeading || index === 0 ? [index] : []))
  return starts.map((start, index) => facts.slice(start, starts[index + 1]))
}
