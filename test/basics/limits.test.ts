import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { formatMemory } from '../../source/basics/amounts.ts'
import { formatShortDuration } from '../../source/basics/durations.ts'
import { LIMITS } from '../../source/basics/limits.ts'

test('the page on security has the limits of the code', () => {
  const page = readFileSync(new URL('../../media/security.md', import.meta.url), 'utf8')
  const [table = ''] = /<!-- limits:.*<!-- \/limits/s.exec(page) ?? []
  const rows = Array.from(table.matchAll(/\| (\d.*?B) \| ?(.*?) \|$/gm), ([, size, time]) => [size, time])
  const { planned, confirmed, alert, onNode, apiOnNode } = LIMITS.programs
  assert.deepEqual(rows, [
    ...[...Object.values(LIMITS.answers), planned, confirmed, alert, onNode, apiOnNode].map(({ bytes, ms }) => [
      formatMemory(bytes),
      formatShortDuration(ms),
    ]),
    ...[LIMITS.answerBudgetBytes, LIMITS.plannedRequestBytes].map(bytes => [formatMemory(bytes), '']),
  ])
})
