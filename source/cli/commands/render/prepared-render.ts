import { formatRoundedDuration } from '../../../basics/durations.ts'
import type { CastSpool } from '../../../demo/cast/cast-spool.ts'
import type { Demo, OutputKind } from '../../../demo/output-files.ts'
import type { ShowProgress } from '../../../process/progress-line.ts'

/** `bytes`: of the tape or the cast. `outputs`: those of the command line. Spools are closed after the last file. */
export type RenderInput = {
  readonly bytes: AsyncIterable<Buffer>
  readonly outputs: readonly OutputName[]
  readonly createSpool: () => CastSpool
  /** Throws `RenderFailed` for the first file that can't be written. */
  readonly checkOutputs: (outputs: readonly OutputName[]) => Promise<void>
  readonly showProgress: ShowProgress
}

/** The result of playing a tape or reading a cast. No file is written yet. */
export type PreparedRender =
  /** `notices`: a sentence for each part of the input that has no effect. */
  { readonly ok: true; readonly files: readonly PreparedFile[]; readonly notices: readonly string[] } | RenderError

/** `usage`: invalid options. `input`: an error in a file. `failed`: a command of the tape failed. */
export type RenderError = {
  readonly ok: false
  readonly errorKind: 'usage' | 'input' | 'failed'
  readonly text: string
}

/** `hasRealData`: false only if the file shows a scenario. */
export type PreparedFile = OutputName & { readonly demo: Demo; readonly hasRealData: boolean }

/** `isFromTape`: the tape names the file. Its folder is then created, as in VHS. */
export type OutputName = { readonly file: string; readonly kind: OutputKind; readonly isFromTape: boolean }

/** `Writing demo.gif: 14 s of 3 min 20 s`. The times are those of the demo. */
export function formatRenderProgress(step: string, doneMs: number, totalMs?: number): string {
  const total = totalMs === undefined ? '' : ` of ${formatRoundedDuration(totalMs)}`
  return `${step}: ${formatRoundedDuration(doneMs)}${total}`
}
