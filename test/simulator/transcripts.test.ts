import assert from 'node:assert/strict'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { requireSome } from '../helpers/project-files.ts'
import { playScript } from './play-transcript.ts'

const FOLDER = join(import.meta.dirname, './transcripts')

/** `UPDATE=1` writes the new output to the files, so that it can be reviewed as a diff. */
for (const name of requireSome('transcripts', readdirSync(FOLDER).toSorted())) {
  test(`scenario ${name}`, () => {
    const path = join(FOLDER, name)
    const expected = readFileSync(path, 'utf8')
    const played = playScript(expected)
    if (process.env.UPDATE === '1') writeFileSync(path, played)
    else assert.equal(played, expected)
  })
}
