import packageJson from '../../package.json' with { type: 'json' }
import { EXIT_CRASHED } from '../basics/exit-codes.ts'
import { visibleText } from '../basics/visible-text.ts'
import { maskTextStrictly } from '../swarm/masking/mask-text.ts'

/** The workflow of a release adds `bugs`. */
type Manifest = { readonly version: string; readonly bugs?: { readonly url: string } }

/** Users copy this text into bug reports, but an error may quote data with passwords. */
export function explainCrash(error: unknown, { version, bugs }: Manifest = packageJson): string {
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error)
  const lines = maskTextStrictly(text)
    .split('\n')
    .map(line => visibleText(line))
  const versions = `swarmtop ${version}, Node ${process.versions.node}, ${process.platform} ${process.arch}`
  const place = bugs === undefined ? 'in the issues of its repository' : `at ${bugs.url}`
  return `swarmtop crashed; please report this ${place}\n${versions}\n${lines.join('\n')}\n`
}

/** For a crash without a dashboard, whose screen would have to be restored. */
export function exitOnCrash(error: unknown): never {
  process.stderr.write(explainCrash(error))
  process.exit(EXIT_CRASHED)
}
