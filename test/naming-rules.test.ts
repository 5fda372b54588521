import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'

const ROOT = join(import.meta.dirname, '..', 'source')
const COMMENT = /^\s*(?:\/\/|\/?\*)/
const readLines = (folder: string) =>
  globSync('**/*.{ts,tsx}', { cwd: folder }).flatMap(file =>
    readFileSync(join(folder, file), 'utf8')
      .split('\n')
      .filter(text => !COMMENT.test(text))
      .map(text => ({ file, text })),
  )
const LINES = readLines(ROOT)

const findOutside = (home: string, patterns: readonly RegExp[]): readonly string[] =>
  LINES.filter(({ file, text }) => file !== home && patterns.some(pattern => pattern.test(text))).map(
    ({ file, text }) => `${file}: ${text.trim()}`,
  )

test('no two files export the same name', () => {
  const filesByName = new Map<string, Set<string>>()
  for (const { file, text } of LINES) {
    const name = /^export (?:async )?(?:function\*?|class|const|let|type|interface) (\w+)/.exec(text)?.[1]
    if (name !== undefined) filesByName.set(name, (filesByName.get(name) ?? new Set<string>()).add(file))
  }
  assert.ok(filesByName.has('visibleText'))
  const repeated = [...filesByName].filter(([, files]) => files.size > 1)
  assert.deepEqual(
    repeated.map(([name, files]) => `${name}: ${[...files].join(', ')}`),
    [],
  )
})

test('exit codes are declared in one file', () => {
  const patterns = [
    /const (?:EXIT_\w+(?<!_MS)|\w+_EXIT_CODE) = \d/,
    /EXIT_CODES = .*: \d/,
    /process\.exit(?:\(|Code = )\d/,
    /exitCode(?::| ===) \d\d/,
    /\b128 \+ .*signal/,
  ]
  assert.deepEqual(findOutside('basics/exit-codes.ts', patterns), [])
})

const UNIT_DECLARATION = /const (?:MILLISECOND|SECOND|MINUTE|HOUR|DAY|WEEK)(?:_MS|_NS|_SECONDS)? =/

test('units of time are declared in one file', () => {
  const patterns = [
    UNIT_DECLARATION,
    /\b(?:60_?000|3_?600_?000|86_?400(?:_?000)?)\b/,
    /(?:\b[mn]s|[a-z][MN]s|_[MN]S|[sS]econds)\)* [*/%] (?:1_?000|1e[369])\b/,
  ]
  assert.deepEqual(findOutside('basics/time-units.ts', patterns), [])
})

test('tests declare no units of time of their own', () => {
  assert.deepEqual(
    readLines(import.meta.dirname).filter(({ text }) => UNIT_DECLARATION.test(text)),
    [],
  )
})
