import assert from 'node:assert/strict'
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { renderOrFail } from '../helpers/render-in-memory.ts'
import { startSimulatedProgram } from '../helpers/simulated-program.ts'

/** The tapes name their files relative to the folder. */
const SHIPPED = [
  ['5b5a130e', 'media/*.tape', 10],
  ['50421569/media/demos', '*.tape', 10],
  ['960e0389/media/demos', '*.tape', 17],
  ['dcce0583/media/demos', '*.tape', 17],
  ['156c57d6/media/demos', '*.tape', 3],
]

for (const [folder, pattern, count] of SHIPPED) {
  const cwd = join(import.meta.dirname, folder)
  const tapes = globSync(pattern, { cwd }).toSorted()
  assert.equal(tapes.length, count)
  describe(folder, () => {
    for (const tape of tapes) {
      test(`${tape} runs to its end`, async () => {
        const before = process.cwd()
        process.chdir(cwd)
        const { files, notices } = await renderOrFail(tape, ['demo.cast']).finally(() => process.chdir(before))
        assert.match(files.find(({ file }) => file === 'demo.cast').content, /Overview/)
        assert.deepEqual(
          notices.filter(notice => notice.includes('Refused')),
          [],
        )
      })
    }
  })
}

const LEADER_PATTERNS = [
  [100, /m[23] .* Leader/],
  [120, /m[23] leader/],
  [140, /m[23] .* Leader/],
] as const

for (const [columns, pattern] of LEADER_PATTERNS) {
  test(`at ${columns} columns, ${pattern} matches only after the election of m2 or m3`, async context => {
    const scenario = join(import.meta.dirname, '5b5a130e/media/shop.yaml')
    const { press, pass, screen } = await startSimulatedProgram(context, scenario, { columns, rows: 27 })
    assert.doesNotMatch(screen(), pattern)
    await press('shift+tab K')
    await pass(5000)
    assert.match(screen(), /electing a leader/)
    assert.doesNotMatch(screen(), pattern)
    await pass(60_000)
    assert.match(screen(), pattern)
  })
}
