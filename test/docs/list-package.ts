import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'

type Packed = { readonly unpackedSize: number; readonly files: readonly { readonly path: string }[] }

/** The files that `npm pack` would pack, and their size. */
export function listPackage() {
  // The scripts would build the program again while other tests use it.
  const output = execFileSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], {
    cwd: join(import.meta.dirname, '../..'),
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  // npm 11 prints a list, and npm 12 an object.
  const [packed] = Object.values<Packed>(JSON.parse(output))
  assert.ok(packed)
  return { paths: packed.files.map(({ path }) => path), unpackedSize: packed.unpackedSize }
}
