import fs from 'node:fs'
import type { Readable, Writable } from 'node:stream'
import type { FailedTest } from './format-failures.ts'

/** A line of JSON from the process of a batch to the runner. */
export type Message =
  | { readonly kind: 'file-claimed'; readonly file: string }
  | { readonly kind: 'test-began'; readonly name: string }
  | { readonly kind: 'passed'; readonly name: string; readonly durationMs: number }
  | { readonly kind: 'skipped'; readonly reason: string | null }
  | { readonly kind: 'failed'; readonly test: FailedTest }
  | { readonly kind: 'diagnostic'; readonly text: string }
  | { readonly kind: 'file-ended' }

/** Tests use the standard output themselves. */
export const MESSAGE_DESCRIPTOR = 3
/** Answers have a pipe of their own, because a failed write would also end the reading of messages. */
export const ANSWER_DESCRIPTOR = 4

/** The name of an empty suite, which the runner selects together with any `--name`. */
export const ALWAYS_SELECTED = '(always selected)'

/** Copied before a test can mock them. */
const { readSync, writeSync } = fs

/** Synchronous, so that the message arrives even if the next test blocks the thread. */
export function sendMessage(message: Message): void {
  const bytes = Buffer.from(`${JSON.stringify(message)}\n`)
  try {
    for (let sent = 0; sent < bytes.length;) sent += writeSync(MESSAGE_DESCRIPTOR, bytes, sent)
  } catch {
    // The runner was killed.
    process.exit(1)
  }
}

/** Asks the runner whether this process may run the file. Only the first process that asks for a file gets it. */
export function claimFile(file: string): boolean {
  sendMessage({ kind: 'file-claimed', file })
  const answer = Buffer.alloc(1)
  readSync(ANSWER_DESCRIPTOR, answer)
  return answer[0] === 1
}

export function answerClaim(stream: Writable, isGranted: boolean): void {
  stream.write(Buffer.of(isGranted ? 1 : 0))
}

/** `readline` would also split at U+2028 in the name of a test, and return the half line of a killed process. */
export async function* readMessages(stream: Readable): AsyncGenerator<Message> {
  let rest = ''
  for await (const text of stream.setEncoding('utf8')) {
    const lines = (rest + text).split('\n')
    rest = lines.pop() ?? ''
    for (const line of lines) yield JSON.parse(line)
  }
}
