import { writeFileSync } from 'node:fs'
import { INCIDENT, recordIncident } from './incident.ts'
import { DEMOS, renderMedia, TAPES } from './tapes.ts'

/**
 * `npm run media`: renders every tape of media/demos/, and before that the recording that one of them replays; says how large what
 * is written is and how long all of it took.
 */
process.chdir(DEMOS)
const startedAt = performance.now()
write(INCIDENT, await recordIncident())
for (const tape of TAPES) for (const { file, bytes } of await renderMedia(tape)) write(file, bytes)
console.log(`${((performance.now() - startedAt) / 1000).toFixed(1)} s`)

function write(file: string, content: string | Buffer): void {
  writeFileSync(file, content)
  console.log(`${file} ${(Buffer.byteLength(content) / 1024).toFixed(1)} KiB`)
}
