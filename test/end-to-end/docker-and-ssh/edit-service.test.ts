import assert from 'node:assert/strict'
import { test } from 'node:test'
import { compareEdits } from '../../helpers/docker-cli/compare-edits.ts'
import { dockerClis, runDocker } from '../../helpers/docker-cli/docker-clis.ts'
import { servedWorld } from '../../helpers/servers/served-world.ts'
import { simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const [cli] = dockerClis()
const skip = cli === undefined && process.env.SWARMTOP_LAB !== 'required' && 'there is no docker CLI here'

test('the form, :update and :edit give a simulated service the same spec as the docker CLI', { skip }, async t => {
  const { pathOf } = await servedWorld(t, simulatedSwarm({ epochMs: Date.now() }).simulator, 1)
  await compareEdits(t, pathOf('node1'), async (...words) => {
    const { code, out, err } = await runDocker(cli, pathOf('node1'), words)
    assert.equal(code, 0, err)
    return out
  })
})
