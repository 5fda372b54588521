/** The state of the generator sfc32. It is part of the world, so that a saved world continues with the same numbers. */
export type RandomState = { a: number; b: number; c: number; counter: number }

const HEX_DIGITS = '0123456789abcdef'

export function seedRandom(seed: number): RandomState {
  const random = { a: 0x9e3779b9, b: 0x243f6a88, c: seed | 0, counter: 1 }
  for (let round = 0; round < 15; round++) draw(random)
  return random
}

/** Returns a number from 0 up to, but not including, 1. */
export function draw(random: RandomState): number {
  const sum = (random.a + random.b + random.counter) | 0
  random.counter = (random.counter + 1) | 0
  random.a = random.b ^ (random.b >>> 9)
  random.b = (random.c + (random.c << 3)) | 0
  random.c = (((random.c << 21) | (random.c >>> 11)) + sum) | 0
  return (sum >>> 0) / 0x1_0000_0000
}

export function drawBelow(random: RandomState, limit: number): number {
  return Math.floor(draw(random) * limit)
}

/** Returns an integer in the range, both ends included. */
export function drawWithin(random: RandomState, [from, to]: readonly [number, number]): number {
  return from + drawBelow(random, to - from + 1)
}

export function shuffle<T>(random: RandomState, items: readonly T[]): readonly T[] {
  const shuffled = [...items]
  for (let index = shuffled.length - 1; index > 0; index--) {
    const other = drawBelow(random, index + 1)
    const [one, two] = [shuffled[index], shuffled[other]] as [T, T]
    shuffled[index] = two
    shuffled[other] = one
  }
  return shuffled
}

/** 25 base-36 characters, the format of node, service and task IDs. Source: moby/swarmkit identity/randomid.go */
export function drawId(random: RandomState): string {
  return drawBase36(random, 25)
}

export function drawBase36(random: RandomState, length: number): string {
  return drawText(random, '0123456789abcdefghijklmnopqrstuvwxyz', length)
}

/** 64 hexadecimal digits. */
export function drawContainerId(random: RandomState): string {
  return drawHex(random, 64)
}

export function drawHex(random: RandomState, length: number): string {
  return drawText(random, HEX_DIGITS, length)
}

export function drawText(random: RandomState, alphabet: string, length: number): string {
  const codes = new Array<number>(length)
  for (let index = 0; index < length; index++) codes[index] = alphabet.charCodeAt(drawBelow(random, alphabet.length))
  return String.fromCharCode(...codes)
}

/** Derives 64 hexadecimal digits from a text. */
export function deriveHexId(text: string): string {
  return drawContainerId(seedRandom(hash(text)))
}

/** Derives 12 hexadecimal digits from a text. */
export function deriveShortHexId(text: string): string {
  return drawHex(seedRandom(hash(text)), 12)
}

/** FNV-1a. */
function hash(text: string): number {
  let value = 0x811c9dc5
  for (let index = 0; index < text.length; index++) value = Math.imul(value ^ text.charCodeAt(index), 0x01000193)
  return value
}
