import assert from 'node:assert/strict'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

export const S = 1e9

const exits = (seconds: number, code = 1, exitPattern = []) => ({
  exit: { chance: 1, afterMs: [seconds * 1000, seconds * 1000], code },
  exitPattern,
})
const ONLY_FIRST = [true, ...Array(200).fill(false)]

/** The tags of the image `app`. */
const TAGS = {
  one: {},
  two: {},
  slow: { pullMs: [20_000, 50_000] },
  stubborn: { stopMs: 'ignores-signal' },
  missing: { isMissing: true },
  stumbles: exits(2, 1, ONLY_FIRST),
  'stumbles-late': exits(25, 1, ONLY_FIRST),
  'crash-0': exits(0.02),
  'crash-3': exits(3),
  'crash-7': exits(7),
  'crash-25': exits(25),
  'crash-70': exits(70),
  'done-1': exits(1, 0),
  'done-20': exits(20, 0),
}

export const createSwarm = (options = {}): SimulatedSwarm =>
  simulatedSwarm({
    images: Object.fromEntries(Object.entries(TAGS).map(([tag, image]) => [`app:${tag}`, image])),
    ...options,
  })

/** A service of the stack `shop`, with the options of `serviceSpec`. `mode` replaces its replicas. */
export function stackService(name: string, tag: string, { labels = {}, mode = null, ...options } = {}) {
  const spec = serviceSpec(`shop_${name}`, { image: `app:${tag}`, ...options })
  return { ...spec, Labels: { 'com.docker.stack.namespace': 'shop', ...labels }, Mode: mode ?? spec.Mode }
}

/** Creates or updates each service, as `docker stack deploy` does. */
export function deploy(swarm: SimulatedSwarm, ...specs): void {
  for (const spec of specs) {
    if (swarm.services().some(({ Spec }) => Spec.Name === spec.Name))
      assert.equal(swarm.changeService(spec.Name, () => spec).status, 200)
    else swarm.create(spec)
  }
}

/** A swarm on which these services have run for five minutes. */
export function swarmWith(...specs): SimulatedSwarm {
  const swarm = createSwarm()
  deploy(swarm, ...specs)
  swarm.pass(300_000)
  return swarm
}
