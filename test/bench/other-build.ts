import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Figure } from './figures.ts'
import { OTHER_BUILD } from './settings.ts'

export type Build = { readonly program: string; readonly env: Readonly<Record<string, string>> }

/** This build, and the other one if it is named. Each has an empty compile cache, because they would overwrite a shared one. */
export async function withBuilds(work: (builds: readonly Build[]) => Promise<void>): Promise<void> {
  const builds = ['dist/cli.js', ...(OTHER_BUILD === null ? [] : [OTHER_BUILD])].map(program => ({
    program,
    env: { XDG_CACHE_HOME: mkdtempSync(join(tmpdir(), 'swarmtop-bench-')) },
  }))
  try {
    await work(builds)
  } finally {
    for (const { env } of builds) rmSync(env.XDG_CACHE_HOME, { recursive: true })
  }
}

/** The values are in the order of the builds. */
export const besideOtherBuild = ([value = Number.NaN, other]: readonly (number | undefined)[]): Pick<
  Figure,
  'value' | 'ratio'
> => ({
  value,
  ...(other !== undefined && { ratio: { times: value / other, of: 'the other build' } }),
})
