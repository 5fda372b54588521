import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { readTextFile } from '../../source/files/read-text-file.ts'

const TEXT = 'zone: région\ntime: utc\n'
const BIG_ENDIAN = Buffer.from(TEXT, 'utf16le').swap16()

for (const [name, bytes, expected] of [
  ['UTF-8', Buffer.from(TEXT), TEXT],
  ['UTF-8 with a byte-order mark', Buffer.from(`\ufeff${TEXT}`), TEXT],
  ['UTF-16, little endian', Buffer.from(`\ufeff${TEXT}`, 'utf16le'), TEXT],
  ['UTF-16, big endian', Buffer.concat([Buffer.of(0xfe, 0xff), BIG_ENDIAN]), TEXT],
  ['Windows line breaks', Buffer.from(TEXT.replaceAll('\n', '\r\n')), TEXT],
  ['old Mac line breaks', Buffer.from(TEXT.replaceAll('\n', '\r')), TEXT],
  ['a replacement character', Buffer.from('a: \ufffd'), 'a: \ufffd'],
  ['an empty file', Buffer.alloc(0), ''],
] as const) {
  test(`reads ${name}`, async () => {
    assert.deepEqual(await readBytes(bytes), { ok: true, text: expected })
  })
}

const notUtf8 = line => `line ${line} is not UTF-8 text; save the file as UTF-8`
const LATIN_1_LATER = Buffer.concat([Buffer.from('a: é\nb: '), Buffer.from('é', 'latin1')])

for (const [name, bytes, reason] of [
  ['Latin-1', Buffer.from(TEXT, 'latin1'), notUtf8(1)],
  ['Latin-1 on a later line', LATIN_1_LATER, notUtf8(2)],
  ['Latin-1 in a comment', Buffer.from('a: 1\r\n# é', 'latin1'), notUtf8(2)],
  ['UTF-16 without a mark', Buffer.from('a: 1', 'utf16le'), notUtf8(1)],
  ['UTF-16 without a mark, big endian', BIG_ENDIAN, notUtf8(1)],
  ['half a character', Buffer.concat([Buffer.from(`\ufeff${TEXT}`, 'utf16le'), Buffer.of(0)]), notUtf8(3)],
  ['a file above the limit', Buffer.alloc(1025, 'a'), 'the file is larger than 1 KiB'],
] as const) {
  test(`explains the error for ${name}`, async () => {
    assert.deepEqual(await readBytes(bytes), { ok: false, code: '', reason })
  })
}

test('returns the error code of the system', async () => {
  const missing = await readTextFile(join(tmpdir(), 'swarmtop-no-such-file'), { maxBytes: 1024 })
  assert.deepEqual(missing, { ok: false, code: 'ENOENT', reason: 'no such file' })
})

async function readBytes(bytes: Uint8Array) {
  const folder = await mkdtemp(join(tmpdir(), 'swarmtop-'))
  try {
    const file = join(folder, 'file')
    await writeFile(file, bytes)
    return await readTextFile(file, { maxBytes: 1024 })
  } finally {
    await rm(folder, { recursive: true })
  }
}
