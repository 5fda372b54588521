import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { atEnd, type TestScope } from './at-end.ts'

export function temporaryFolder(t: TestScope): string {
  const folder = mkdtempSync(join(tmpdir(), 'swarmtop-test-'))
  // A child process that is still ending may write there.
  atEnd(t, () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }))
  return folder
}
