import { basename } from 'node:path'
import { type TestContext, test } from 'node:test'
import { dockerClis } from '../../helpers/docker-cli/docker-clis.ts'
import { openStage, type Stage } from './stage.ts'

/** A part of a story, which goes on from where the part before it has ended. */
export type Section = (title: string, play: () => Promise<void>) => Promise<void>

export type Setting = {
  /** Built in, or a file. */
  readonly scenario: string
  /** Simulated seconds in a real one. */
  readonly speed?: number
}

/**
 * Plays a story on a simulation of this scenario with the first docker CLI on the PATH (`test/end-to-end/docker-and-ssh` runs commands with
 * each): one test a section, which is left out where the story did not come that far.
 */
export function walkthrough(
  { scenario, speed = 20 }: Setting,
  story: (stage: Stage, section: Section, t: TestContext) => Promise<void>,
): void {
  const [cli] = dockerClis()
  const skip = cli === undefined && process.env.SWARMTOP_LAB !== 'required' && 'there is no docker CLI here'
  test(basename(scenario, '.yaml'), { skip, timeout: 300_000 }, async t => {
    if (cli === undefined) throw new Error('there is no docker CLI here')
    let failed: string | null = null
    const section: Section = (title, run) =>
      t.test(title, { skip: failed !== null && `the story did not come that far: ${failed}` }, async () => {
        failed = title
        await run()
        failed = null
      })
    await story(await openStage(t, cli, scenario, speed), section, t)
  })
}
