import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { compare } from './compare-simulator/compare.ts'
import { formatDifferences } from './compare-simulator/format-differences.ts'
import { playBoth } from './compare-simulator/play-both.ts'
import type { Script } from './compare-simulator/script.ts'
import { readScripts } from './compare-simulator/scripts.ts'
import type { Lab } from './lab/lab.ts'
import { labObstacle } from './lab/obstacle.ts'
import { newSwarm } from './lab/process-lab.ts'

const obstacle = labObstacle()
const isRequired = process.env.SWARMTOP_LAB === 'required'
const skip = obstacle !== null && !isRequired && `no lab can run here: ${obstacle}`

describe('the simulator does what real engines do', { skip }, () => {
  let lab: Lab

  before(async () => {
    assert.equal(obstacle, null)
    lab = await newSwarm()
  })

  /** What differs once may have been a race between Swarm's own parts; what differs twice is a difference. */
  const playAndCompare = async (script: Script): Promise<string> => {
    const [ofLab, ofSimulator] = await playBoth(script, lab)
    return formatDifferences(compare(script, ofLab, ofSimulator))
  }

  for (const script of readScripts().filter(({ isEveryday }) => isEveryday)) {
    test(`${script.name}: ${script.title}`, async t => {
      const differences = await playAndCompare(script)
      if (differences === '') return
      t.diagnostic(`differs, and is played again:\n${differences}`)
      assert.equal(await playAndCompare(script), '')
    })
  }
})
