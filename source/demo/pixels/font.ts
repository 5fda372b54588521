import type { PathCommand } from 'opentype.js'

/** The outlines of characters. Bold ones exist only for Latin letters. */
export type Font = Readonly<Record<'regular' | 'bold', Readonly<Record<string, Outline>>>>

/** The user's font. `findShape` takes a character with its combining marks, and returns null if the font lacks one. */
export type FallbackFont = { readonly file: string; readonly findShape: (text: string) => FallbackShape | null }

/** `advance`: the width with the space on both sides, in the units of outlines. */
export type FallbackShape = { readonly polygons: Polygons; readonly advance: number; readonly isBold: boolean }

/** Closed contours. Coordinates are in 256ths of the font size, from the left end of the baseline; y points down. */
export type Outline = readonly (readonly Segment[])[]

/** `[x, y]` for a line to that point. One control point follows for a quadratic curve, and two for a cubic one. */
type Segment = readonly number[]

/** A unit is about a tenth of a pixel at the usual font sizes. */
export const UNITS_PER_EM = 256

/** The width of every character, and the height of a small x, in the units of outlines. */
export const ADVANCE = 154
export const X_HEIGHT = 140

export type Point = readonly [x: number, y: number]
export type Polygons = readonly (readonly Point[])[]

export function toOutline(commands: readonly PathCommand[]): Outline {
  const contours: number[][][] = []
  for (const command of commands) {
    if (command.type === 'Z') continue
    if (command.type === 'M') contours.push([])
    const control = 'x1' in command ? [command.x1, command.y1] : []
    if (command.type === 'C') control.push(command.x2, command.y2)
    contours.at(-1)?.push([command.x, command.y, ...control].map(Math.round))
  }
  return contours
}

/** Replaces the curves of an outline with short lines. */
export function toPolygons(outline: Outline): Polygons {
  return outline.map(segments =>
    segments.flatMap(([x = 0, y = 0, controlX, controlY, secondX, secondY], index): readonly Point[] => {
      if (controlX === undefined || controlY === undefined) return [[x, y]]
      const [startX = x, startY = y] = segments[index - 1] ?? []
      if (secondX !== undefined && secondY !== undefined)
        return CURVE_STEPS.map(step => [
          followCubic(startX, controlX, secondX, x, step),
          followCubic(startY, controlY, secondY, y, step),
        ])
      return CURVE_STEPS.map(step => [followCurve(startX, controlX, x, step), followCurve(startY, controlY, y, step)])
    }),
  )
}

const CURVE_STEPS = [0.25, 0.5, 0.75, 1]

const followCurve = (start: number, control: number, end: number, step: number): number =>
  (1 - step) * (1 - step) * start + 2 * (1 - step) * step * control + step * step * end

const followCubic = (start: number, first: number, second: number, end: number, step: number): number =>
  (1 - step) * followCurve(start, first, second, step) + step * followCurve(first, second, end, step)

/**
 * Returns the share of each pixel that the polygons cover, row by row. It samples several lines in each row, with the
 * nonzero winding rule of TrueType.
 */
export function fillPolygons(polygons: Polygons, width: number, height: number): Float64Array {
  const coverage = new Float64Array(width * height)
  for (let line = 0; line < height * LINES_PER_ROW; line += 1) {
    const row = coverage.subarray(Math.floor(line / LINES_PER_ROW) * width)
    let [winding, from] = [0, 0]
    for (const { x: to, direction } of findCrossings(polygons, (line + 0.5) / LINES_PER_ROW)) {
      for (let x = Math.max(0, Math.floor(from)); winding !== 0 && x < Math.min(to, width); x += 1)
        row[x] = (row[x] ?? 0) + (Math.min(to, x + 1) - Math.max(from, x)) / LINES_PER_ROW
      winding += direction
      from = to
    }
  }
  return coverage
}

const LINES_PER_ROW = 8

/** Returns where the edges cross a horizontal line, from left to right. */
function findCrossings(polygons: Polygons, y: number) {
  const crossings: { readonly x: number; readonly direction: number }[] = []
  for (const points of polygons) {
    let [fromX, fromY] = points.at(-1) ?? [0, 0]
    for (const [toX, toY] of points) {
      if (fromY <= y !== toY <= y)
        crossings.push({ x: fromX + ((y - fromY) * (toX - fromX)) / (toY - fromY), direction: Math.sign(toY - fromY) })
      fromX = toX
      fromY = toY
    }
  }
  return crossings.sort((one, other) => one.x - other.x)
}
