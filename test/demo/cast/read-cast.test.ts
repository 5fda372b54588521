import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { readCast } from '../../../source/demo/cast/read-cast.ts'
import { RenderFailed } from '../../../source/demo/render-failed.ts'
import { seeded } from '../../helpers/properties.ts'
import {
  anyCuts,
  assertClearSentence,
  assertPlainData,
  damagedBytes,
  splitIntoChunks,
} from '../../helpers/texts/damaged-input.ts'

const EVENTS = [
  [0.5, 'o', '\u001b[1mshop_web 蜂\r\n'],
  [1, 'r', '100x30'],
  [1.5, 'k', 'enter'],
  [2, 't', 'light'],
]
const theme = { fg: '#000000', bg: '#ffffff' }
const CASTS = [
  { version: 2, width: 80, height: 24, title: 'A drain', idle_time_limit: 2, theme },
  { version: 3, term: { cols: 80, rows: 24, theme } },
].map(header => [header, ...EVENTS].map(line => `${JSON.stringify(line)}\n`).join(''))

/** Returns the cast with all its events, or the reason why it is refused. */
async function read(chunks: readonly Buffer[]) {
  try {
    const cast = await readCast('demo.cast', chunks, assertClearSentence)
    return { ...cast, events: await Array.fromAsync(cast.events) }
  } catch (error) {
    if (error instanceof RenderFailed) return error.message
    throw error
  }
}

test('a damaged cast is read or refused with a sentence, wherever its chunks end', async () => {
  for (const cast of CASTS) assert.equal((await read([Buffer.from(cast)])).events.length, EVENTS.length)
  const property = fc.property(damagedBytes(CASTS), anyCuts, async (bytes, cuts) => {
    const outcome = await read([bytes])
    if (typeof outcome === 'string') assertClearSentence(outcome)
    else assertPlainData(outcome)
    assert.deepEqual(await read(splitIntoChunks(bytes, cuts)), outcome)
  })
  await fc.assert(property, seeded())
})

test('only a whole number is reported as another version', async () => {
  const readVersion = (version: string) => read([Buffer.from(`{"version":${version}}\n`)])
  assert.match(await readVersion('4'), /has the format asciicast v4:/)
  for (const version of ['1e999', '-1', '0.5'])
    assert.match(await readVersion(version), /does not begin with the header/)
})
