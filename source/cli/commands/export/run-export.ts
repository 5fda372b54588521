import { resolve } from 'node:path'
import { EXIT_CANNOT_CREATE, EXIT_INPUT, EXIT_NO_READING, EXIT_OK } from '../../../basics/exit-codes.ts'
import { MAX_ELECTION_MS } from '../../../dashboard/state/lost-quorum.ts'
import { FILE_EXISTS } from '../../../files/file-error.ts'
import { type AppendText, createFile, isNameTaken } from '../../../files/write-file.ts'
import { showFileProgress } from '../../../process/file-progress.ts'
import { failCommand, printMessage } from '../../../process/messages.ts'
import type { RecordedLine } from '../../../recording/line.ts'
import { maskTexts } from '../../../recording/mask-texts.ts'
import { readRecording } from '../../../recording/read-recording.ts'
import { createRecordingScrubber, type RecordingScrubber } from '../../../recording/scrub/scrub-recording.ts'
import type { LineHandler } from '../../../recording/segment-reader.ts'
import { newTrustRootExpiringAt } from '../../../simulator/state/root-certificate.ts'
import type { ParsedCommand } from '../../parser/parsed-command.ts'
import type { SourceContext } from '../../reading/open-source.ts'
import { recordMoment } from './record-moment.ts'

export type Export = Pick<ParsedCommand & { kind: 'export' }, 'isScrubbed' | 'output'> & {
  /** How long to wait for a leader. */
  readonly waitMs?: number
}

/** Saves the current state of a swarm as a recording of one moment. Resolves with the exit code. */
export async function exportMoment(
  { isScrubbed, output, waitMs = MAX_ELECTION_MS }: Export,
  { options, source }: SourceContext,
): Promise<number> {
  if (await isNameTaken(output)) {
    await source.close()
    return failToWrite(output, FILE_EXISTS)
  }
  const taken = await recordMoment(options, source, waitMs)
  if (!taken.ok) return failCommand(taken.text, EXIT_NO_READING)
  for (const notice of taken.notices) printMessage(notice)
  const scrub = isScrubbed ? createScrubber() : keepUnchanged
  return createOutput(output, async add => {
    for (const line of taken.lines) await add(formatLine(scrub(line)))
    return true
  })
}

/**
 * Copies all segments of a recording into one file. Older versions recorded some passwords. These are masked in the
 * copy. Resolves with the exit code.
 */
export async function exportRecording(file: string, { isScrubbed, output }: Export): Promise<number> {
  if (await isNameTaken(output)) return failToWrite(output, FILE_EXISTS)
  const scrub = isScrubbed ? createScrubber() : keepUnchanged
  let errorText: string | null = null
  const progress = showFileProgress(file)
  const exitCode = await createOutput(output, async add => {
    const onLine: LineHandler = line => add(formatLine(scrub(maskTexts(line))))
    const read = await readRecording(file, onLine, { onProgress: progress.show }).finally(progress.end)
    if (!read.ok) errorText = read.text
    else for (const notice of read.notices) printMessage(notice)
    return read.ok
  })
  return errorText === null ? exitCode : failCommand(errorText, EXIT_INPUT)
}

const keepUnchanged: RecordingScrubber = line => line

/** Replaces a root certificate with a new one that expires at the same time. */
const createScrubber = (): RecordingScrubber =>
  createRecordingScrubber(until => newTrustRootExpiringAt('scrubbed', until).certificate)

async function createOutput(output: string, fill: (add: AppendText) => Promise<boolean>): Promise<number> {
  const reason = await createFile(resolve(output), fill)
  return reason === null ? EXIT_OK : failToWrite(output, reason)
}

const failToWrite = (output: string, reason: string): number =>
  failCommand(`Can't write ${output}: ${reason}`, EXIT_CANNOT_CREATE)

const formatLine = (line: RecordedLine): string => `${JSON.stringify(line)}\n`
