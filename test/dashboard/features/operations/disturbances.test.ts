/* A sequence or a maintenance is disturbed at a random moment. `judge-operators.ts` has the rules. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { seeded } from '../../../helpers/properties.ts'
import { createSharedSwarm, SERVICES, SPARE, TIGHT_SERVICES } from './shared-swarm.ts'

const UPDATES = fc.record({
  Order: fc.constantFrom('start-first', 'stop-first'),
  FailureAction: fc.constantFrom('pause', 'rollback', 'continue'),
  Parallelism: fc.constantFrom(1, 2, 4),
  Monitor: fc.constantFrom(5e9, 5e9, 12e9, 30e9),
})

const upTo = max => fc.noBias(fc.nat(max))
const NODES = fc.constantFrom('node1', 'node2', 'node3', 'node4')

const CASES = fc
  .record({
    seed: fc.integer({ min: 1, max: 1_000_000 }),
    managers: fc.constantFrom(3, 3, 5),
    updates: fc.array(UPDATES, { minLength: 3, maxLength: 3 }),
    action: fc.constantFrom('force', 'rotate', 'drain', 'drains', 'by hand', 'graceful', 'reboot'),
    node: NODES,
    wasDrained: fc.constantFrom(false, false, false, true),
    disturbance: fc.constantFrom(
      ...['none', 'good deploy', 'bad deploy', 'drain', 'second maintenance', 'takeover', 'lost answer', 'hangup'],
      ...['broken tasks', 'second rotation', 'lost spare', 'lost spare'],
    ),
    /** In seconds after the yes. The first seconds have most of the requests. */
    disturbedAt: fc.oneof(upTo(3), upTo(20), upTo(60)),
    /** The run time of a version that fails. */
    exitsAfterMs: fc.oneof(upTo(9), upTo(119)).map(seconds => (1 + seconds) * 1000),
    /** When the user stops or aborts; `null` for never. */
    stoppedAt: fc.option(upTo(50), { freq: 2 }),
    service: fc.constantFrom(...SERVICES),
    otherNode: NODES,
    scarcity: fc.constantFrom(...Object.keys(TIGHT_SERVICES)),
    /** Chooses between the two forms of each disturbance. */
    isVariant: fc.boolean(),
  })
  .map(given => ({ ...given, action: chooseAction(given) }))
  .map(given => ({ ...given, scarcity: hasLittleRoom(given) ? given.scarcity : null }))

/** Some disturbances would seldom meet the action that they matter for. */
function chooseAction({ action, disturbance, seed }) {
  if (disturbance === 'second rotation') return 'rotate'
  if (disturbance === 'lost spare') return 'drains'
  return ['broken tasks', 'none'].includes(disturbance) && seed % 2 === 0 ? 'drains' : action
}

const hasLittleRoom = ({ action, disturbance }) => action === 'drains' && ['lost spare', 'none'].includes(disturbance)

test('dashboards do no harm, and report the truth, while others change the swarm', async t => {
  await fc.assert(
    fc.property(CASES, given => play(t, given)),
    { ...seeded(20), endOnFailure: true },
  )
})

const SEQUENCES = { force: 'force shop', rotate: 'rotate cert ~/new.pem', drain: 'drain-gracefully NODE', drains: null }

async function play(t, given) {
  const { action, node, disturbance, disturbedAt, stoppedAt } = given
  const isSequence = action in SEQUENCES
  const availabilities = given.wasDrained && !isSequence ? { [node]: 'drain' } : {}
  const shared = createSharedSwarm(t, { ...given, availabilities })
  const first = shared.open('first')
  const disturb = () => DISTURBANCES[disturbance](shared, first, given)
  // The loss of the first request must be prepared before the yes.
  let isDisturbed = disturbance === 'lost answer' && disturbedAt < 2
  if (isDisturbed) disturb()
  // This person reads the confirmation before the first one has said yes.
  if (disturbance === 'second rotation' && given.isVariant) await askForSecondRotation(shared)
  await begin(first, given)
  for (let second = 0; shared.operators.some(({ isBusy }) => isBusy()); second += 1) {
    assert.ok(second < 1500, `It never ends: ${shared.operators.map(({ screen }) => screen()).join('\n')}`)
    if (!isDisturbed && second >= disturbedAt && shared.findManager() !== undefined) {
      isDisturbed = true
      await disturb()
    }
    if (second === stoppedAt) await stop(shared, shared.operators[0], action)
    // After a bad deploy, a maintenance waits for the service until its user gives up.
    if (second === 400 && ['bad deploy', 'broken tasks'].includes(disturbance)) first.wantsAbort = true
    shared.pass()
    for (const operator of [...shared.operators]) await attend(shared, operator)
    if (action === 'rotate' && given.isVariant && disturbance !== 'second rotation')
      await undoRotation(shared.operators[0])
    if (disturbance === 'second rotation' && isDisturbed && !first.isBusy())
      await undoRotation(shared.operators[1], 'ops@second')
  }
  // Nothing continues a graceful drain after a hangup. Its undo is not repeated if a request is lost, or the user stops it.
  const isUndoStopped = first.results().some(text => /^undo drain .* stopped .*(no answer|on request)/.test(text))
  const mayStayPaused = action === 'drain' && (first.session.isDead || isUndoStopped)
  if (!mayStayPaused) shared.judge.judgeNodesAtEnd()
  if (disturbance !== 'none') return
  const troubles = first.app.journal().filter(text => /on hold|stopped after|failed after/.test(text))
  assert.deepEqual(
    troubles.filter(text => !text.includes('on request')),
    [],
  )
}

async function begin(operator, { action, node, isVariant }) {
  if (action === 'drains') {
    operator.drainsSeveral = true
    await operator.press('2', 'G', 'up', ...(isVariant ? ['up', 'space'] : []), 'space', 'space', 'd')
    return operator.confirm()
  }
  if (action === 'graceful') return operator.maintain(node, 'g')
  if (!(action in SEQUENCES)) return operator.maintain(action === 'reboot' ? `${node} --reboot` : node)
  await operator.run(SEQUENCES[action].replace('NODE', node))
  await operator.confirm()
}

async function askForSecondRotation(shared) {
  const second = shared.open('second')
  second.write('other.pem', 'battery-staple')
  await second.run('rotate cert ~/other.pem')
}

const DISTURBANCES = {
  none() {},
  'broken tasks': shared => shared.breakNewTasks(),
  async 'second rotation'(shared, _, { isVariant }) {
    if (!isVariant) await askForSecondRotation(shared)
    await shared.operators[1].confirm()
  },
  'lost spare': (shared, _, { seed }) =>
    seed % 2 === 0 ? shared.swarm.strike(SPARE, 'poweroff') : shared.setAvailability(SPARE, 'drain'),
  'good deploy': (shared, _, { service, isVariant }) => shared.deploy(service, 'good', { isFromFile: isVariant }),
  'bad deploy': (shared, _, { service, isVariant }) => shared.deploy(service, isVariant ? 'exits' : 'missing'),
  drain: (shared, _, { node, otherNode, isVariant }) => shared.setAvailability(isVariant ? otherNode : node, 'drain'),
  'second maintenance': (shared, _, { otherNode, isVariant }) =>
    shared.open('second').maintain(isVariant ? `${otherNode} --reboot` : otherNode),
  async takeover(shared, first, { node, isVariant }) {
    if (isVariant) first.hangUp()
    const second = Object.assign(shared.open('second'), { wantsTakeover: node })
    await second.maintain(node)
    if (!isVariant) return
    for (let count = 0; count < 10; count += 1) {
      shared.pass()
      await attend(shared, second)
    }
    Object.assign(shared.open('first', first), { wantsAbort: true })
  },
  'lost answer'(_, first, { isVariant, seed }) {
    const losses = [isVariant ? 'request' : 'answer']
    first.lose = () => {
      if (losses.length > 0) first.session.cutOffUntil = first.app.now + (seed % 3) * 5000
      return losses.pop() ?? null
    }
  },
  async hangup(shared, first, given) {
    first.hangUp()
    shared.pass(5)
    shared.passUntil(() => shared.findManager() !== undefined)
    const next = Object.assign(shared.open('first', first), { wantsAbort: given.isVariant })
    shared.pass(2)
    if (given.action === 'rotate') await begin(next, given)
  },
}

async function stop(shared, operator, action) {
  if (!(action in SEQUENCES)) operator.wantsAbort = true
  else if (operator.app.state.swarm.operations.sequences.length > 0 && shared.findManager() !== undefined) {
    await operator.run('operations')
    await operator.press('x')
  }
}

async function undoRotation(operator, name = 'ops@first') {
  if (operator.isBusy() || operator.hasUndone || operator.name !== name) return
  operator.hasUndone = true
  await operator.run('revert')
  await operator.confirm()
}

/** Does what the screen of a maintenance asks for. Tries a hold again once, and then aborts. Never accepts a risk. */
async function attend(shared, operator) {
  const { session, press } = operator
  if (!['going', 'found'].includes(session.phase)) return
  const [node] = session.steps()[0].split(' ')
  const now = operator.now()
  if (!shared.isOn(node)) return
  if (operator.wantsAbort && now.includes('A abort')) return press('A', 'A')
  if (operator.wantsTakeover === node && now.includes('T take over')) {
    Object.assign(operator, { wantsTakeover: null, takenOver: [node] })
    return press('T')
  }
  if (now.includes('On hold')) {
    operator.wantsAbort = operator.hasTriedAgain
    operator.hasTriedAgain = true
    return press('enter')
  }
  if (now.includes('Do your work') && !operator.hasWorked) {
    operator.hasWorked = true
    return shared.reboot(node)
  }
  if (/Enter (continue|skip)/.test(now)) await press('enter')
}
