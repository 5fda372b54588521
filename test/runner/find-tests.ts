import { existsSync, globSync, readFileSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'

export type Found =
  { readonly ok: true; readonly files: readonly string[] } | { readonly ok: false; readonly text: string }

/** The test files at these paths; without a path, all. A path in `source/` stands for its tests. */
export function findTests(paths: readonly string[]): Found {
  const files = new Set<string>()
  for (const path of paths.length > 0 ? paths : ['test']) {
    const there = testsAt(relative('', path) || 'test')
    if (there.length === 0) return { ok: false, text: explainNone(path) }
    for (const file of there) files.add(file)
  }
  return { ok: true, files: [...files].toSorted() }
}

export const hasProperties = (file: string): boolean =>
  /from '[./]+\/(?:helpers\/)?properties\.ts'$/m.test(readFileSync(file, 'utf8'))

function testsAt(path: string): readonly string[] {
  const place = path.replace(/^source(?=\/|$)/, 'test')
  if (existsSync(place) && statSync(place).isDirectory()) return globSync(join(place, '**/*.test.{ts,tsx}'))
  return globSync(`${place.replace(/(\.test)?\.tsx?$/, '')}.test.{ts,tsx}`)
}

function explainNone(path: string): string {
  if (!existsSync(path)) return `There is no ${path}.`
  return `${path} has no test of its own. Name its folder, or a file in test/.`
}
