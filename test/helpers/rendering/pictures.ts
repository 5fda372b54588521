import { decode } from 'fast-png'
import omggif from 'omggif'

/** `pixels`: red, green, blue and alpha of each pixel, as one number. */
export type Picture = { readonly width: number; readonly height: number; readonly pixels: Uint32Array }

/** Yields what a viewer shows, with a decoder that is not ours. All frames share their `pixels`. */
export function* decodeGif(bytes: Uint8Array): Generator<Picture & { readonly at: number; readonly ms: number }> {
  const reader = new omggif.GifReader(bytes)
  const { width, height } = reader
  const canvas = new Uint8Array(width * height * 4)
  let at = 0
  for (let index = 0; index < reader.numFrames(); index += 1) {
    reader.decodeAndBlitFrameRGBA(index, canvas)
    const ms = reader.frameInfo(index).delay * 10
    yield { width, height, pixels: new Uint32Array(canvas.buffer), at, ms }
    at += ms
  }
}

/** The time of each frame, in milliseconds. */
export function readGifDelays(bytes: Uint8Array): readonly number[] {
  const reader = new omggif.GifReader(bytes)
  return Array.from({ length: reader.numFrames() }, (_, index) => reader.frameInfo(index).delay * 10)
}

export const readGifSize = (bytes: Buffer): string => `${bytes.readUInt16LE(6)}x${bytes.readUInt16LE(8)}`

export function decodePng(bytes: Uint8Array): Picture {
  const { width, height, data, palette = [] } = decode(bytes)
  const colours = palette.map(([red, green, blue]) => Buffer.of(red, green, blue, 255).readUInt32LE())
  return { width, height, pixels: Uint32Array.from(data, index => colours[index]) }
}

export const isSamePicture = (one: Picture, other: Picture): boolean =>
  one.width === other.width && Buffer.from(one.pixels.buffer).equals(Buffer.from(other.pixels.buffer))

/** Returns `#rrggbb`. */
export const colourAt = ({ width, pixels }: Picture, x: number, y: number): string =>
  `#${Buffer.from(pixels.buffer, (y * width + x) * 4, 3).toString('hex')}`
