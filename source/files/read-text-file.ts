import { isUtf8 } from 'node:buffer'
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'
import { formatMemory } from '../basics/amounts.ts'
import { explainFileError } from './file-error.ts'
import { openFile } from './open-file.ts'

/** `code`: the system's error code, such as ENOENT, or ''. `reason`: a clause that follows "Can't read FILE: ". */
type FileReadFailed = { readonly ok: false; readonly code: string; readonly reason: string }

type TextFileResult = { readonly ok: true; readonly text: string } | FileReadFailed

/** `source`: the bytes of the file, if it is already open. */
type ReadOptions = { readonly maxBytes: number; readonly source?: AsyncIterable<Buffer> | undefined }

/** Reads a file with `decodeText`, and refuses it if it has bytes that are not text. */
export async function readTextFile(file: string, options: ReadOptions): Promise<TextFileResult> {
  const read = await readWholeFile(file, options)
  if (!read.ok) return read
  const text = decodeText(read.bytes)
  // Valid UTF-8 may contain the replacement character. Zero bytes come from UTF-16 without its mark.
  const notText = isUtf8(read.bytes) ? /\0/ : /[\0\ufffd]/
  const line = text.split('\n').findIndex(line => notText.test(line)) + 1
  return line === 0 ? { ok: true, text } : { ok: false, code: '', reason: `line ${line} ${NOT_UTF8}` }
}

/** The end of a sentence about a file or a line. */
export const NOT_UTF8 = 'is not UTF-8 text; save the file as UTF-8'

/**
 * Decodes UTF-8, or UTF-16 with its byte-order mark. Every line of the result ends with `\n`. An invalid byte becomes
 * U+FFFD.
 */
export const decodeText = (bytes: Uint8Array): string =>
  new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8').decode(bytes).replace(/\r\n?/g, '\n')

/** Reads a file or a pipe. Signals still end the program while a pipe has no data. */
export async function readWholeFile(
  file: string,
  { maxBytes, source }: ReadOptions,
): Promise<{ readonly ok: true; readonly bytes: Buffer } | FileReadFailed> {
  try {
    const chunks: Buffer[] = []
    let length = 0
    for await (const chunk of source ?? (await openFile(file))) {
      length += chunk.length
      if (length > maxBytes) {
        return { ok: false, code: '', reason: `the file is larger than ${formatMemory(maxBytes)}` }
      }
      chunks.push(chunk)
    }
    return { ok: true, bytes: Buffer.concat(chunks) }
  } catch (error) {
    const { code = '', syscall } = error as NodeJS.ErrnoException
    if (syscall === undefined) throw error
    return { ok: false, code, reason: explainFileError(error) }
  }
}
