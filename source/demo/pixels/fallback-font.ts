import opentype from 'opentype.js'
import { readWholeFile } from '../../files/read-text-file.ts'
import { RenderFailed } from '../render-failed.ts'
import { type FallbackFont, type FallbackShape, toOutline, toPolygons, UNITS_PER_EM } from './font.ts'

/** Reads the font of `--font`. Throws `RenderFailed`, and so does `findShape`: a glyph is parsed at its first use. */
export async function readFallbackFont(file: string): Promise<FallbackFont> {
  const refuse = (reason: string) =>
    new RenderFailed(`Can't read the font ${file}: ${reason}. Give --font another TTF, OTF or TTC file`)

  /** opentype.js reports some damage only on the console, and continues. */
  function parseOrRefuse<Result>(parse: () => Result, reason: string): Result {
    const { log, warn, error } = console
    const fail = (): never => {
      throw refuse(reason)
    }
    Object.assign(console, { log: fail, warn: fail, error: fail })
    try {
      return parse()
    } catch {
      return fail()
    } finally {
      Object.assign(console, { log, warn, error })
    }
  }

  const read = await readWholeFile(file, { maxBytes: MAX_FONT_BYTES })
  if (!read.ok) throw refuse(read.reason)
  if (read.bytes.length === 0) throw refuse('the file is empty')
  if (!SIGNATURES.includes(readTag(read.bytes))) throw refuse('the format is not supported')
  const font = parseOrRefuse(() => parseFont(read.bytes), 'the file is damaged or has no outlines')
  return { file, findShape: text => parseOrRefuse(() => readShape(font, text), `its character ${text} is damaged`) }
}

const MAX_FONT_BYTES = 256 * 2 ** 20
const SIGNATURES = ['\0\u0001\0\0', 'true', 'OTTO', 'ttcf']
const NEEDED_TABLES = ['cmap', 'head', 'hhea', 'hmtx', 'maxp', 'name', 'ltag', 'OS/2', 'post', 'loca', 'glyf', 'CFF ']

const readTag = (bytes: Buffer): string => bytes.toString('latin1', 0, 4)

const listRecords = (bytes: Buffer, start: number, count: number, size: number): readonly Buffer[] =>
  Array.from({ length: count }, (_, index) => bytes.subarray(start + index * size, start + (index + 1) * size))

/**
 * Overwrites the start of the bytes with a directory of the first font's needed tables, and parses them. opentype.js
 * reads no collections, and warns about valid tables for kerning and colours.
 */
function parseFont(bytes: Buffer): opentype.Font {
  const start = readTag(bytes) === 'ttcf' ? bytes.readUInt32BE(12) : 0
  const tables = listRecords(bytes, start + 12, bytes.readUInt16BE(start + 4), 16)
  for (const table of tables) {
    const [offset, length] = [table.readUInt32BE(8), table.readUInt32BE(12)]
    if (offset + length > bytes.length) throw new RangeError('The file is truncated')
    if (readTag(table) === 'cmap') checkCharacterRanges(bytes.subarray(offset, offset + length))
  }
  const needed = tables.filter(table => NEEDED_TABLES.includes(readTag(table)))
  Buffer.concat([bytes.subarray(start, start + 12), ...needed]).copy(bytes)
  bytes.writeUInt16BE(needed.length, 4)
  return opentype.parse(new Uint8Array(bytes).buffer, { lowMemory: true })
}

/** Throws if the 32-bit ranges have more characters than Unicode. opentype.js would list them until memory runs out. */
function checkCharacterRanges(cmap: Buffer): void {
  for (const encoding of listRecords(cmap, 4, cmap.readUInt16BE(2), 8)) {
    const map = cmap.subarray(encoding.readUInt32BE(4))
    if (![12, 13].includes(map.readUInt16BE(0))) continue
    let count = 0
    for (let at = 16; at < 16 + 12 * map.readUInt32BE(12); at += 12)
      count += Math.abs(map.readUInt32BE(at + 4) - map.readUInt32BE(at))
    if (count > 0x10ffff) throw new RangeError('The font has too many characters')
  }
}

function readShape(font: opentype.Font, text: string): FallbackShape | null {
  const commands: opentype.PathCommand[] = []
  let advance = 0
  for (const character of text) {
    if (!font.charToGlyphIndex(character)) return null
    const glyph = font.charToGlyph(character)
    commands.push(...glyph.getPath(advance, 0, UNITS_PER_EM).commands)
    advance += ((glyph.advanceWidth ?? 0) * UNITS_PER_EM) / font.unitsPerEm
  }
  const polygons = toPolygons(toOutline(commands))
  if (!polygons.flat(2).every(value => Math.abs(value) < MAX_COORDINATE)) throw new RangeError('A point is invalid')
  // A font can list a character and leave its glyph empty.
  if (polygons.every(points => points.length < 3)) return null
  return { polygons, advance, isBold: font.tables.os2?.usWeightClass >= MIN_BOLD_WEIGHT }
}

const MAX_COORDINATE = 12 * UNITS_PER_EM
const MIN_BOLD_WEIGHT = 600
