import type { ScreenRow } from '../cast/headless-screen.ts'
import type { ScreenFrame } from '../cast/play-cast.ts'
import type { RowPiece } from './draw-row.ts'
import { CELL_HEIGHT, ROW_TOP, ShortNames } from './svg-markup.ts'

/**
 * One row of the screen over time. `below` and `above`: the markup that never changes, below and above the variants.
 * `variants`: the blocks of each different content. `timeline`: when each variant becomes visible, in milliseconds.
 */
type AnimatedRow = {
  readonly below: string
  readonly variants: readonly (readonly string[])[]
  readonly above: string
  readonly timeline: readonly { readonly at: number; readonly variant: number }[]
}

/** Returns the rows from top to bottom. Equal rows of the frames must be the same object. */
export function animateRows(frames: readonly ScreenFrame[], drawRow: DrawRow): readonly AnimatedRow[] {
  const height = frames.reduce((most, { rows }) => Math.max(most, rows.length), 0)
  return Array.from({ length: height }, (_, row) =>
    animateRow(
      frames.map(({ at, rows }) => ({ at, row: rows[row] ?? [] })),
      drawRow,
    ),
  )
}

type DrawRow = (row: ScreenRow) => readonly RowPiece[]

type RowInFrame = { readonly at: number; readonly row: ScreenRow }

function animateRow(rowInFrames: readonly RowInFrame[], drawRow: DrawRow): AnimatedRow {
  const variantByRow = new Map<ScreenRow, number>()
  const timeline: { at: number; variant: number }[] = []
  for (const { at, row } of rowInFrames) {
    const variant = variantByRow.getOrInsert(row, variantByRow.size)
    if (timeline.at(-1)?.variant !== variant) timeline.push({ at, variant })
  }
  const groups = groupPieces([...variantByRow.keys()].map(row => drawRow(row)))
  const isStatic = ({ variants }: Group) => variants.length === variantByRow.size
  const inLayer = (layer: RowPiece['layer']) => groups.filter(group => group.layer === layer)
  const toBlock = ({ pieces }: Group) => pieces.join('')
  const changing = [...inLayer('paper'), ...inLayer('ink')].filter(group => !isStatic(group))
  return {
    below: inLayer('paper').filter(isStatic).map(toBlock).join(''),
    variants: Array.from({ length: variantByRow.size }, (_, variant) =>
      changing.filter(({ variants }) => variants.includes(variant)).map(toBlock),
    ),
    above: inLayer('ink').filter(isStatic).map(toBlock).join(''),
    timeline,
  }
}

/** Pieces of one layer that appear in exactly the same variants. */
type Group = { readonly layer: RowPiece['layer']; readonly variants: readonly number[]; readonly pieces: string[] }

function groupPieces(piecesByVariant: readonly (readonly RowPiece[])[]): readonly Group[] {
  const uses = new Map<string, { readonly piece: RowPiece; readonly variants: number[] }>()
  for (const [variant, pieces] of piecesByVariant.entries()) {
    for (const piece of pieces) uses.getOrInsert(piece.markup, { piece, variants: [] }).variants.push(variant)
  }
  const groups = new Map<string, Group>()
  for (const { piece, variants: usedIn } of uses.values()) {
    const key = `${piece.layer} ${usedIn}`
    groups.getOrInsert(key, { layer: piece.layer, variants: usedIn, pieces: [] }).pieces.push(piece.markup)
  }
  return [...groups.values()]
}

/**
 * `variantOffset`: the distance between two variants on a strip, in pixels. `stillAt`: the time of the frame that is
 * shown without animation.
 */
type StripLayout = { readonly variantOffset: number; readonly durationMs: number; readonly stillAt: number }

type DrawOptions = {
  readonly row: AnimatedRow
  /** The first row has the index 0. */
  readonly index: number
  readonly layout: StripLayout
  /** The names of keyframes. Rows that change at the same times share them. */
  readonly animations: ShortNames
  readonly sharedBlocks: ShortNames
}

export function drawAnimatedRow({ row, index, layout, animations, sharedBlocks }: DrawOptions): string {
  const position = `translate(0 ${index * CELL_HEIGHT - ROW_TOP})`
  return `<g transform="${position}">${row.below}${drawStrip(row, layout, animations, sharedBlocks)}${row.above}</g>`
}

function drawStrip(row: AnimatedRow, layout: StripLayout, animations: ShortNames, sharedBlocks: ShortNames): string {
  if (row.timeline.length < 2) return ''
  const name = animations.assign(createKeyframes(row, layout))
  const variants = row.variants.map((blocks, index) => {
    const markup = blocks.map(block => drawBlock(block, sharedBlocks)).join('')
    return index === 0 || markup === ''
      ? markup
      : `<g transform="translate(${index * layout.variantOffset})">${markup}</g>`
  })
  const stillVariant = row.timeline.findLast(({ at }) => at <= layout.stillAt)?.variant ?? 0
  const stillPosition = stillVariant === 0 ? '' : ` transform="translate(${-stillVariant * layout.variantOffset})"`
  return `<g class="strip" style="animation-name:${name}"${stillPosition}>${variants.join('')}</g>`
}

function createKeyframes({ timeline }: AnimatedRow, { variantOffset, durationMs }: StripLayout): string {
  return timeline
    .map(({ at, variant }) => `${formatPercent(at / durationMs)}{transform:translate(${-variant * variantOffset}px)}`)
    .join('')
}

/** Uses three decimals: 0.001 % of a demo is shorter than one screen frame. Rounds down, so that no change is late. */
const formatPercent = (share: number): string => `${String(Math.floor(share * 100_000) / 1000).replace(/^0\./, '.')}%`

function drawBlock(block: string, sharedBlocks: ShortNames): string {
  const name = sharedBlocks.find(block)
  return name === null ? block : `<use href="#${name}"/>`
}

/** Names the blocks that appear more than once. Blocks that are shorter than a reference are left out. */
export function nameRepeatedBlocks(rows: readonly AnimatedRow[]): ShortNames {
  const sharedBlocks = new ShortNames()
  const seen = new Set<string>()
  for (const block of rows.flatMap(({ variants }) => variants.flat())) {
    if (seen.has(block) && block.length > REFERENCE_LENGTH) sharedBlocks.assign(block)
    seen.add(block)
  }
  return sharedBlocks
}

const REFERENCE_LENGTH = '<use href="#abc"/>'.length
