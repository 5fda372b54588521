import packageJson from '../../package.json' with { type: 'json' }
import { EXIT_CRASHED } from '../basics/exit-codes.ts'
import { visibleText } from '../basics/visible-text.ts'
import { maskTextStrictly } from '../swarm/masking/mask-text.ts'

/** Users copy this text into bug reports, but an error may quote data with passwords. */
export function explainCrash(error: unknown): string {
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error)
  const lines = maskTextStrictly(text)
    .split('\n')
    .map(line => visibleText(line))
  const versions = `swarmtop ${packageJson.version}, Node ${process.versions.node}, ${process.platform} ${process.arch}`
  return `swarmtop crashed; please report this:\n${versions}\n${lines.join('\n')}\n`
}

/** For a crash without a dashboard, whose screen would have to be restored. */
export function exitOnCrash(error: unknown): never {
  process.stderr.write(explainCrash(error))
  process.exit(EXIT_CRASHED)
}
