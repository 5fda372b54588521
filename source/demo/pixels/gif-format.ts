import { lazy } from '../../basics/memoize.ts'
import { type Bitmap, UNPAINTED } from './paint-tiles.ts'

/*
 * The blocks of a GIF file. The libraries that can write parts of frames one by one are unmaintained.
 * Source: https://www.w3.org/Graphics/GIF/spec-gif89a.txt
 */

/** The start of a GIF that repeats forever. It has no palette: each frame has its own. `isForVideo` marks it with a comment. */
export function encodeGifStart(width: number, height: number, isForVideo = false): Buffer {
  return Buffer.concat([
    Buffer.from('GIF89a'),
    Buffer.of(...toBytes(width), ...toBytes(height), COLOURS_OF_8_BITS, 0, 0),
    Buffer.of(EXTENSION, APPLICATION, 11, ...Buffer.from('NETSCAPE2.0'), 3, 1, ...toBytes(0), 0),
    ...(isForVideo ? [VIDEO_MARK] : []),
  ])
}

export const GIF_END = Buffer.of(0x3b)

/** Whether the first bytes of a file have the mark of a GIF that stands in for a video. */
export const isGifForVideo = (start: Buffer): boolean => start.includes(VIDEO_MARK)

const EXTENSION = 0x21
const APPLICATION = 0xff
const COMMENT = 0xfe
const GRAPHIC_CONTROL = 0xf9
const IMAGE = 0x2c

const COLOURS_OF_8_BITS = 0x70
const HAS_PALETTE = 0x80
const STAYS_UNDER_NEXT_FRAME = 0x04
const HAS_TRANSPARENCY = 0x01

const VIDEO_COMMENT = Buffer.from('swarmtop: input for ffmpeg')
const VIDEO_MARK = Buffer.of(EXTENSION, COMMENT, VIDEO_COMMENT.length, ...VIDEO_COMMENT, 0)

/** Delays are in hundredths of a second. Browsers show a frame with less than the minimum for a tenth of a second. */
export const MIN_GIF_DELAY = 2
export const MAX_GIF_DELAY = 0xffff

/** Encodes a frame that is drawn over the frames before it. They stay visible in its unpainted pixels. */
export function encodeGifFrame({ x, y, width, height, pixels, palette }: Bitmap, delay: number): Buffer {
  const bits = Math.max(2, 32 - Math.clz32(palette.length - 1))
  const colours = Buffer.alloc(3 * 2 ** bits)
  colours.set(palette.flat())
  const data = compress(pixels, bits)
  const blocks = Array.from({ length: Math.ceil(data.length / MAX_BLOCK_BYTES) }, (_, index) =>
    data.subarray(index * MAX_BLOCK_BYTES, (index + 1) * MAX_BLOCK_BYTES),
  )
  return Buffer.concat([
    Buffer.of(
      EXTENSION,
      GRAPHIC_CONTROL,
      4,
      STAYS_UNDER_NEXT_FRAME | HAS_TRANSPARENCY,
      ...toBytes(delay),
      UNPAINTED,
      0,
    ),
    Buffer.of(IMAGE, ...[x, y, width, height].flatMap(toBytes), HAS_PALETTE | (bits - 1)),
    colours,
    Buffer.of(bits),
    ...blocks.flatMap(block => [Buffer.of(block.length), block]),
    Buffer.of(0),
  ])
}

const MAX_BLOCK_BYTES = 255

const toBytes = (number: number): readonly number[] => [number & 0xff, number >> 8]

const CODE_COUNT = 4096
const MAX_COLOURS = 256

/** All frames share it. A new table of 2 MB for each frame makes V8 collect the whole heap again and again. */
const getCodeTable = lazy(() => new Uint16Array(MAX_COLOURS * CODE_COUNT))

/** LZW with codes of growing length, as in appendix F. `bits`: of an index in the palette. */
function compress(pixels: Uint8Array, bits: number): Uint8Array {
  const [clearCode, endCode] = [2 ** bits, 2 ** bits + 1]
  // The code for each known sequence with one more pixel, at `pixel * CODE_COUNT + code`; 0 if it has none.
  const longerCodes = getCodeTable()
    .subarray(0, clearCode * CODE_COUNT)
    .fill(0)
  const bytes: number[] = []
  let [pending, pendingBits] = [0, 0]
  let lastCode = endCode
  const write = (code: number): void => {
    pending |= code << pendingBits
    for (pendingBits += 32 - Math.clz32(lastCode); pendingBits >= 8; pendingBits -= 8) {
      bytes.push(pending & 0xff)
      pending >>= 8
    }
  }
  write(clearCode)
  let code = pixels[0] ?? 0
  for (let index = 1; index < pixels.length; index += 1) {
    const pixel = pixels[index] ?? 0
    const longer = longerCodes[pixel * CODE_COUNT + code] ?? 0
    if (longer !== 0) {
      code = longer
      continue
    }
    write(code)
    if (lastCode + 1 < CODE_COUNT) {
      lastCode += 1
      longerCodes[pixel * CODE_COUNT + code] = lastCode
    } else {
      write(clearCode)
      longerCodes.fill(0)
      lastCode = endCode
    }
    code = pixel
  }
  write(code)
  // The decoder adds a code after the last sequence too.
  lastCode = Math.min(lastCode + 1, CODE_COUNT - 1)
  write(endCode)
  return Uint8Array.from(pendingBits > 0 ? [...bytes, pending] : bytes)
}
