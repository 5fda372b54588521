/** Formats billionths of a core as cores: `2`, `0.25`. */
export const formatCores = (nanoCpus: number): string => String(Math.round(nanoCpus / 1e7) / 100)

/** Formats bytes with the largest unit that fits: `512 MiB`, `3.8 GiB`. */
export function formatMemory(bytes: number): string {
  const power = Math.min(MEMORY_UNITS.length - 1, Math.max(0, Math.floor(Math.log2(Math.max(1, bytes)) / 10)))
  const amount = bytes / 1024 ** power
  return `${amount >= 100 ? Math.round(amount) : Math.round(amount * 10) / 10} ${MEMORY_UNITS[power]}`
}

const MEMORY_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'] as const

/** Formats a share from 0 to 1: `75%`, `< 1%`, `0%`. */
export function formatPercent(share: number): string {
  const percent = Math.round(share * 100)
  return percent === 0 && share > 0 ? '< 1%' : `${percent}%`
}

/**
 * Parses a size as the docker CLI accepts it: `512m`, `256MiB`, `8GB`. Returns bytes, or null if the text is not a
 * size. All units are powers of 1024.
 * Source: docker/go-units size.go (RAMInBytes)
 */
export function parseByteSize(text: string): number | null {
  const [, number, unit = ''] = /^(\d{1,15}(?:\.\d{1,9})?) ?(?:([kmgt]?)i?b?)$/i.exec(text) ?? []
  if (number === undefined) return null
  return Math.floor(Number(number) * 1024 ** SIZE_UNITS.indexOf(unit.toLowerCase()))
}

const SIZE_UNITS = ['', 'k', 'm', 'g', 't']

/**
 * Parses an amount of memory in a file. As for docker, a number without a unit means bytes. Returns null if such a
 * number is below 4 MiB, Swarm's smallest limit: `4096` was probably meant as MiB.
 */
export function parseMemory(text: string): number | null {
  const bytes = parseByteSize(text)
  return bytes !== null && bytes > 0 && bytes < MIN_BYTES_WITHOUT_UNIT && /^[\d.]+$/.test(text) ? null : bytes
}

const MIN_BYTES_WITHOUT_UNIT = 4 * 1024 ** 2

/** Parses a number from 0 to 1 or a percentage: `0.25`, `25%`. Returns null for any other text. */
export function parseChance(text: string): number | null {
  const number = parseNumber(text.replace(/ ?%$/, ''))
  const share = number !== null && text.endsWith('%') ? number / 100 : number
  return share === null || share > 1 ? null : share
}

/** Parses a decimal number without a sign: `4`, `0.25`, `.5`. Returns null for any other text. */
export function parseNumber(text: string): number | null {
  return /^(?:\d{1,9}(?:\.\d{0,9})?|\.\d{1,9})$/.test(text) ? Number(text) : null
}

/** Parses YAML's words for true and false, in any letter case. Returns null for any other text. */
export function parseBoolean(text: string): boolean | null {
  const word = text.toLowerCase()
  if (['true', 'yes', 'on', 'y'].includes(word)) return true
  return ['false', 'no', 'off', 'n'].includes(word) ? false : null
}

/** Whether a program in Go reads the text as true. Source: Go strconv.ParseBool */
export const isTrueInGo = (text = ''): boolean => ['1', 't', 'T', 'TRUE', 'true', 'True'].includes(text)

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0)
