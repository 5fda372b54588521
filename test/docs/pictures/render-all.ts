import { writeFileSync } from 'node:fs'
import { INCIDENT, recordIncident } from './incident.ts'
import { OVERVIEW_PICTURE, renderOverviewPicture } from './overview-picture.ts'
import { DEMOS, renderMedia, TAPES } from './tapes.ts'

/** `npm run media`: writes the pictures in media/demos/, and first the recording that one of the tapes replays. */
process.chdir(DEMOS)
const startedAt = performance.now()
write(INCIDENT, await recordIncident())
for (const tape of TAPES) for (const { file, bytes } of await renderMedia(tape)) write(file, bytes)
write(OVERVIEW_PICTURE, await renderOverviewPicture())
console.log(`${((performance.now() - startedAt) / 1000).toFixed(1)} s`)

function write(file: string, content: string | Buffer): void {
  writeFileSync(file, content)
  console.log(`${file} ${(Buffer.byteLength(content) / 1024).toFixed(1)} KiB`)
}
