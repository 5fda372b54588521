import { EXIT_INPUT, EXIT_OK, EXIT_USAGE } from '../../basics/exit-codes.ts'
import { visibleText } from '../../basics/visible-text.ts'
import type { TimeZone } from '../../dashboard/state/calendar.ts'
import { showFileProgress } from '../../process/file-progress.ts'
import { isHeapFull } from '../../process/limit-memory.ts'
import { failCommand, printMessage } from '../../process/messages.ts'
import { openSegments } from '../../recording/open-segments.ts'
import { readRecording } from '../../recording/read-recording.ts'
import type { LineHandler } from '../../recording/segment-reader.ts'
import { createReport, type ReadLines, type ReportResult, type RequestedSpan } from '../../report/report.ts'
import type { ParsedCommand } from '../parser/parsed-command.ts'

/** Prints the report of a recording, and resolves with the exit code. */
export async function runReport(
  { file, from, to }: ParsedCommand & { kind: 'report' },
  zone: TimeZone,
): Promise<number> {
  const reported = await reportRecording(file, { from, to }, zone)
  for (const notice of reported.notices) printMessage(notice)
  if (!reported.ok) return failCommand(reported.text, reported.isUsageError ? EXIT_USAGE : EXIT_INPUT)
  process.stdout.write(reported.markdown)
  return EXIT_OK
}

/** `notices`: one sentence for each missing part of the recording. */
export type RecordingReport = ReportResult & { readonly notices: readonly string[] }

/** Creates the report of a recording. Control characters from the swarm are made visible. */
export async function reportRecording(
  file: string,
  span: RequestedSpan,
  zone: TimeZone,
  { isMemoryShort = isHeapFull, checkEvery = 8 * 1024 * 1024 } = {},
): Promise<RecordingReport> {
  let notices: readonly string[] = []
  const progress = showFileProgress(file)
  await using segments = await openSegments(file)
  let passes = 0
  const readLines: ReadLines = async onLine => {
    const doneShare = passes / PASSES
    passes += 1
    let uncheckedLength = 0
    const checkMemory: LineHandler = (line, text) => {
      onLine(line)
      uncheckedLength += text.length
      if (uncheckedLength < checkEvery) return
      uncheckedLength = 0
      if (isMemoryShort()) throw new MemoryShortError()
    }
    const onProgress = (share: number, bytes: number) => progress.show(doneShare + share / PASSES, bytes)
    const read = await readRecording(file, checkMemory, { segments, onProgress })
    if (read.ok) notices = read.notices
    return read
  }
  const reported = await createReport(readLines, span, zone)
    .catch((error: unknown): ReportResult => {
      if (!(error instanceof MemoryShortError)) throw error
      const text = `${file} has too many events for one report: choose a shorter time with --from and --to`
      return { ok: false, text, isUsageError: false }
    })
    .finally(progress.end)
  if (!reported.ok) return { ...reported, notices }
  const lines = reported.markdown.split('\n').map(line => visibleText(line))
  return { ok: true, markdown: lines.join('\n'), notices }
}

/** How often a report reads the recording. */
const PASSES = 2

/** A report stores each failure and each change in its time span, which can fill the heap. */
class MemoryShortError extends Error {}
