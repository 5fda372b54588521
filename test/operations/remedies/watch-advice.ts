/* A dashboard that watches services fail, and the advice that it shows. */
import assert from 'node:assert/strict'
import { DAY_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { diagnosisOf, findShownRemedies } from '../../../source/dashboard/screens/doctor/diagnosis.ts'
import { slotFacts } from '../../../source/dashboard/screens/slot/why.ts'
import { formatRemedy } from '../../../source/operations/remedies/remedy.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { changesSwarm } from '../../helpers/operations/apply-command.ts'
import { boundSpec } from '../../helpers/operations/panel-swarm.ts'
import { listFactLines } from '../../helpers/rendering/fact-lines.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { simulatedSwarm } from '../../helpers/simulated-swarm.ts'

export const MIB = 2 ** 20
export const exits = (afterMs, fields = {}) => ({
  exit: { chance: 1, afterMs: [afterMs, afterMs], code: 1 },
  ...fields,
})
const IMAGES = {
  'crash:1': exits(1_000),
  'late:1': exits(MINUTE_MS),
  'done:1': { exit: { chance: 1, afterMs: [MINUTE_MS, MINUTE_MS], code: 0 } },
  'leak:1': exits(6 * MINUTE_MS),
  'slow:1': exits(8_000),
  'postgres:17': exits(1_000),
  'stumble:1': exits(1_000, { exitPattern: [true, ...Array(50).fill(false)] }),
  'typo:1': { isMissing: true },
  'hungry:1': { memoryBytes: 900 * MIB },
  'sick:1': { unhealthy: { chance: 1, afterMs: [0, 0] } },
  'sick-later:1': { unhealthy: { chance: 1, afterMs: [MINUTE_MS, MINUTE_MS] } },
  'late-healthy:1': { healthyAfterMs: [35_000, 35_000] },
  'stubborn:1': { stopMs: [DAY_MS, DAY_MS] },
  'shop/app:1': { memoryBytes: 100 * MIB },
}
export const ROLLBACK = 'docker service rollback app'

/** The services have run for a day when the dashboard starts. */
export function watch(context, ...specs) {
  const swarm = simulatedSwarm({ managers: 1, images: IMAGES })
  swarm.call('POST', '/networks/create', { Name: 'back', Driver: 'overlay' })
  for (const spec of specs) swarm.create(spec)
  swarm.pass(DAY_MS)
  return new Onlookers(context, swarm).pass(1)
}

export function specOf(name, options = {}, change = () => {}) {
  const spec = boundSpec(name, options)
  change(spec.TaskTemplate)
  return spec
}

export const onNetwork = template => Object.assign(template, { Networks: [{ Target: 'back' }] })
export const withImage = Image => template => Object.assign(template.ContainerSpec, { Image })
export const withVariable = template => Object.assign(template.ContainerSpec, { Env: ['PASSWORD=new-one'] })

export function update(seen, name, ...changes) {
  const answer = seen.swarm.changeService(name, old => {
    const spec = structuredClone(old)
    for (const change of changes) change(spec.TaskTemplate, spec)
    return spec
  })
  assert.equal(answer.status, 200, answer.body)
  return seen
}

export function setBehaviour({ swarm }, image, behaviour) {
  const { images } = swarm.simulator.world
  images[image] = { ...(images[image] ?? images['shop/app:1']), ...behaviour }
}

/** The why page, the doctor's fixes for the problems of the service, and whether the key bar promotes the rollback. */
export function look({ app }, name = 'app') {
  const before = app.state
  const { state } = app.type(`:why ${name}`).press('enter')
  app.state = before
  const facts = slotFacts(state)
  const frame = frameOf(state)
  const fixes = diagnosisOf(state)
    .filter(({ severity, subjects }) => severity !== 'advice' && subjects[0].name.split('.')[0] === name)
    .flatMap(finding => findShownRemedies(finding, finding.subjects[0], state))
  return {
    facts,
    frame,
    page: listFactLines(facts).join('\n'),
    pageCommands: facts.flatMap(({ command = '' }) => (changesSwarm(command) ? command : [])),
    doctor: fixes.map(formatRemedy).join('\n'),
    commands: fixes.map(({ command }) => command).filter(changesSwarm),
    hasKey: frame.split('\n').at(-1).includes('u roll back'),
  }
}

export function assertFirstCommand({ pageCommands, commands, hasKey }, command) {
  assert.deepEqual([pageCommands[0], commands[0], hasKey], [command, command, command.includes('rollback')])
}

export function assertNoRollback({ page, doctor, hasKey }) {
  assert.doesNotMatch(`${page}\n${doctor}`, /roll (?:it )?back|service rollback/i)
  assert.equal(hasKey, false)
}

export const NO_PATH = 'invalid mount config for type "bind": bind source path does not exist: /srv/app'

export const countRunning = ({ swarm }) => swarm.tasks('app').filter(({ Status }) => Status.State === 'running').length
