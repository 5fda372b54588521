import { formatDuration } from '../../../basics/durations.ts'
import { HOUR_MS, SECOND_MS } from '../../../basics/time-units.ts'
import { type Cast, type CastEvent, measureCast } from '../../../demo/cast/cast.ts'
import type { CastSpool } from '../../../demo/cast/cast-spool.ts'
import { cutEvents, shortenPauses } from '../../../demo/cast/edit-cast.ts'
import { FOOTER_ROWS, Footer } from '../../../demo/cast/footer.ts'
import { findScreenAt } from '../../../demo/cast/play-cast.ts'
import { readCast } from '../../../demo/cast/read-cast.ts'
import { formatOutputKinds, OUTPUT_KINDS } from '../../../demo/output-files.ts'
import { DEFAULT_PIXEL_SETTINGS } from '../../../demo/pixels/picture-layout.ts'
import { RenderFailed } from '../../../demo/render-failed.ts'
import type { ShowProgress } from '../../../process/progress-line.ts'
import type { RenderOptions } from '../../parser/parsed-command.ts'
import type { PreparedRender, RenderInput } from './prepared-render.ts'
import { formatRenderProgress } from './prepared-render.ts'

/** Reads the chosen part of a cast. Throws `RenderFailed` if the cast is damaged or too long. */
export async function renderCast(
  options: RenderOptions,
  { bytes, outputs, createSpool, checkOutputs, showProgress }: RenderInput,
): Promise<PreparedRender> {
  const { file, showsKeys, fontSize, maxPauseMs } = options
  // A .cast output is refused, because a shortened copy would still contain all output before `--from`.
  if (outputs.length === 0 || outputs.some(({ kind }) => kind === 'cast')) {
    const kinds = formatOutputKinds(OUTPUT_KINDS.filter(kind => kind !== 'cast'))
    return {
      ok: false,
      errorKind: 'usage',
      text: `A cast needs an --output that ends in ${kinds}, as in --output demo.gif`,
    }
  }
  await checkOutputs(outputs)
  const notices: string[] = []
  const { events, ...header } = await readCast(file, bytes, notice => notices.push(notice))
  const chosen = cutEvents(refuseLateStart(reportProgress(events, showProgress), options), {
    fromMs: options.fromMs ?? 0,
    toMs: options.toMs ?? Number.POSITIVE_INFINITY,
    speed: options.speed ?? 1,
  })
  const spool = createSpool()
  let hasKeys = false
  let { isLight } = header
  for await (const event of maxPauseMs === null ? chosen : shortenPauses(chosen, header, maxPauseMs)) {
    hasKeys ||= event.kind === 'key'
    // A terminal keeps its background, and the last theme is the one that the user chose for it.
    if (event.kind === 'theme') isLight = event.isLight
    await spool.add(event)
  }
  const plain: Cast = { ...header, isLight, events: spool }
  if (outputs.some(({ kind }) => kind !== 'png' && kind !== 'txt')) await refuseLongAnimation(file, plain)
  if (showsKeys && !hasKeys) notices.push(`${file} has no keys to show: swarmtop --cast records them`)
  const demo = {
    cast: showsKeys && hasKeys ? await addKeys(plain, createSpool()) : plain,
    readLastScreen: () => readLastScreen(plain),
    settings: { ...DEFAULT_PIXEL_SETTINGS, fontSize },
    stillFraction: null,
  }
  return { ok: true, files: outputs.map(output => ({ ...output, demo, hasRealData: true })), notices }
}

async function* reportProgress(events: AsyncIterable<CastEvent>, showProgress: ShowProgress): AsyncIterable<CastEvent> {
  for await (const event of events) {
    showProgress(formatRenderProgress('Reading the cast', event.at))
    yield event
  }
}

async function* refuseLateStart(
  events: AsyncIterable<CastEvent>,
  { file, fromMs }: RenderOptions,
): AsyncIterable<CastEvent> {
  let endMs = 0
  for await (const event of events) {
    endMs = event.at
    yield event
  }
  if (fromMs !== null && fromMs > endMs)
    throw new RenderFailed(`${file} ends after ${formatDuration(endMs)}: choose an earlier --from`)
}

async function refuseLongAnimation(file: string, cast: Cast): Promise<void> {
  const { durationMs } = await measureCast(cast)
  if (durationMs <= MAX_ANIMATION_MS) return
  const length = `${formatDuration(Math.ceil(durationMs / SECOND_MS) * SECOND_MS)}, and the limit is ${formatDuration(MAX_ANIMATION_MS)}`
  throw new RenderFailed(`The animation of ${file} would last ${length}: use --from and --to, --max-pause or --speed`)
}

const MAX_ANIMATION_MS = HOUR_MS

async function addKeys(cast: Cast, spool: CastSpool): Promise<Cast> {
  const footer = new Footer({ size: cast, showsKeys: true, output: event => spool.add(event) })
  for await (const event of cast.events) await footer.add(event)
  return { ...cast, rows: cast.rows + FOOTER_ROWS, events: spool }
}

const readLastScreen = async (cast: Cast): Promise<string> =>
  (await findScreenAt(cast, Number.POSITIVE_INFINITY)).text()
