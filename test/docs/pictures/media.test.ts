import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { dockerClis } from '../../helpers/docker-cli/docker-clis.ts'
import { INCIDENT, recordIncident } from './incident.ts'
import { OVERVIEW_PICTURE, renderOverviewPicture } from './overview-picture.ts'
import { DEMOS, renderMedia, TAPES } from './tapes.ts'

/** What a reader of the readme may be asked to load for a demo. */
const findMaxBytes = (file: string) => (file.endsWith('.gif') ? 600 : 300) * 1024

const lacksDocker = (tape: string) =>
  readFileSync(join(DEMOS, tape), 'utf8').includes(':deploy') && dockerClis().length === 0

describe('media', () => {
  const written = new Set([OVERVIEW_PICTURE])

  test(`${INCIDENT} is what is recorded`, async () => {
    const recorded = await recordIncident()
    assert.ok(readFileSync(join(DEMOS, INCIDENT), 'utf8') === recorded, `${INCIDENT} is stale: npm run media renews it`)
  })

  for (const tape of TAPES) {
    const skip = lacksDocker(tape) && 'there is no docker CLI here'
    test(`${tape} is rendered to what is there`, { skip }, async () => {
      for (const { file, bytes } of await renderMedia(tape)) {
        written.add(file)
        assert.ok(readFileSync(join(DEMOS, file)).equals(bytes), `${file} is stale: npm run media renews it`)
        assert.ok(bytes.length <= findMaxBytes(file), `${file} has ${bytes.length} bytes`)
      }
    })
  }

  test(`${OVERVIEW_PICTURE} shows the overview`, async () => {
    const isCurrent = readFileSync(join(DEMOS, OVERVIEW_PICTURE)).equals(await renderOverviewPicture())
    assert.ok(isCurrent, `${OVERVIEW_PICTURE} is stale: npm run media renews it`)
  })

  test('npm run media writes every picture', { skip: TAPES.some(lacksDocker) }, () => {
    assert.deepEqual(globSync('*.{gif,png,svg,cast,txt}', { cwd: DEMOS }).toSorted(), [...written].toSorted())
  })
})
