/*
 * Plays a sequence by keys on services with a past. The judge reads only the simulator, the confirmation and the result.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { describeEntry } from '../../../../source/dashboard/state/journal-text.ts'
import { simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { setImageBehaviour } from '../../../helpers/simulator/ending-services.ts'
import { readQuestion, startSecretSession, TLS_FILE } from '../secrets/secret-session.ts'

const NAMES = ['api', 'web', 'worker']
const HEALTHY_PASTS = ['nothing', 'one crash', 'two crashes', 'repaired loop', 'update', 'crash in an update']
const BROKEN_PASTS = ['fast loop', 'slow loop', 'rejected', 'no room']

const SERVICES = fc.record({
  past: fc.constantFrom(...HEALTHY_PASTS, ...BROKEN_PASTS),
  newTasks: fc.constantFrom('as before', 'exit', 'rejected'),
  /** The part of the monitor time after which new tasks exit. */
  failsAt: fc.constantFrom(0.1, 0.4, 0.7),
  monitorSeconds: fc.constantFrom(5, 30),
  replicas: fc.integer({ min: 1, max: 3 }),
  hasHealthCheck: fc.boolean(),
  update: fc.record({
    FailureAction: fc.constantFrom('pause', 'continue', 'rollback'),
    Order: fc.constantFrom('stop-first', 'start-first'),
    Parallelism: fc.constantFrom(0, 1, 2),
    Delay: fc.constantFrom(0, 10e9),
  }),
})

export const CASES = fc.record({
  seed: fc.integer({ min: 1, max: 1_000_000 }),
  action: fc.constantFrom('rotate', 'force', 'rebalance'),
  /** The age of the last crash of healthy services. */
  secondsAgo: fc.constantFrom(2, 15, 60, 150),
  services: fc.array(SERVICES, { minLength: 3, maxLength: 3 }),
})

const exitAfter = seconds => ({ exit: { chance: 1, afterMs: [seconds * 1000, seconds * 1000], code: 1 } })
const REJECTED = { prepareError: 'invalid mount config' }
const IMAGES = {
  'fast loop': exitAfter(1),
  'slow loop': exitAfter(20),
  rejected: REJECTED,
  'repaired loop': exitAfter(3),
}

export async function playSequence(t, { seed, action, secondsAgo, services: given }) {
  const isRebalance = action === 'rebalance'
  const services = given.map((one, index) => ({
    ...one,
    name: NAMES[index],
    replicas: one.replicas + (isRebalance ? 3 : 0),
  }))
  const swarm = createSwarm(seed, services)
  playPast(swarm, services, secondsAgo)
  if (isRebalance) for (const node of IDLE_NODES) swarm.changeNode(node, { Availability: 'active' })
  const started = startSecretSession(t, { swarm })
  const { session, app, run, press, screen } = started
  if (isRebalance) await press('B', 'enter')
  else await run(action === 'rotate' ? 'rotate cert ~/new.pem' : 'force shop')
  const { question } = app.state.swarm.operations.question ?? {}
  // A rebalance leaves out the services that are below their target or have a paused update.
  fc.pre(!isRebalance || question !== undefined)
  const asked = {
    screen: screen(),
    named: NAMES.filter(name => new RegExp(`${name}.* already fail`).test(readQuestion(app))),
    planned: services.filter(({ name }) => question.commands.some(command => command.endsWith(` ${name}`))),
  }
  const updated = []
  let counts = countRunning(swarm, services)
  const observe = () => {
    for (const service of services) {
      const { name } = service
      if (!session.sent.some(sent => sent.endsWith(` ${name}`)) || updated.some(one => one.name === name)) continue
      updated.push({ ...service, runningBefore: counts[name] })
      changeNewTasks(swarm, service)
    }
    counts = countRunning(swarm, services)
  }
  session.press('y')
  observe()
  session.passUntil('the end', () => app.state.swarm.operations.sequences.length === 0, observe)
  const entry = app.state.swarm.journal.findLast(({ kind }) => kind === 'sequence')
  const later = Array.from({ length: 40 }, () => {
    swarm.pass(1000)
    return countRunning(swarm, services)
  })
  return { ...asked, started, updated, later, result: describeEntry(entry).text, culprit: entry.result.stop?.name }
}

export function judgeSequence({ planned, named, updated, later, result, culprit }) {
  const isBroken = ({ past }) => BROKEN_PASTS.includes(past)
  assert.deepEqual(
    named,
    planned.filter(isBroken).map(({ name }) => name),
  )
  for (const service of updated) {
    const { name, past, newTasks, runningBefore, replicas } = service
    const counts = later.map(all => all[name])
    // A task that exits within seconds serves nobody, so these services have nothing to lose.
    const wasDown = past === 'fast loop' || past === 'rejected'
    // Without crashes in its past, the service must run its tasks all the time.
    const reached = past === 'no room' ? Math.min(...counts) : Math.max(...counts)
    const mustStop = newTasks !== 'as before' && (!isBroken(service) || (!wasDown && reached < runningBefore))
    const mayStop =
      isBroken(service) &&
      !wasDown &&
      newTasks !== 'as before' &&
      Math.min(...counts) < Math.max(replicas, runningBefore)
    if (mustStop) {
      assert.equal(updated.at(-1).name, name, `A service was updated after ${name} had failed: ${result}`)
      assert.doesNotMatch(result, /done/)
    } else if (!mayStop) assert.notEqual(culprit, name, `${name} has lost no task: ${result}`)
  }
  if (culprit === undefined) assert.equal(updated.length, planned.length, result)
}

/** They get no tasks before a rebalance. */
const IDLE_NODES = ['node2', 'node3', 'node4', 'node5']

function createSwarm(seed, services) {
  const swarm = simulatedSwarm({ seed })
  for (const node of IDLE_NODES) swarm.changeNode(node, { Availability: 'pause' })
  const SecretID = swarm.call('POST', '/secrets/create', { Name: 'cert', Data: btoa('first') }).value.ID
  for (const { name, past, replicas, update, monitorSeconds, hasHealthCheck } of services) {
    setImageBehaviour(swarm, `${name}:1`, {})
    const lacksRoom = past === 'no room'
    swarm.create({
      Name: name,
      Labels: { 'com.docker.stack.namespace': 'shop' },
      Mode: { Replicated: { Replicas: replicas + (lacksRoom ? 1 : 0) } },
      UpdateConfig: { ...update, Monitor: monitorSeconds * 1e9 },
      TaskTemplate: {
        ContainerSpec: {
          Image: `${name}:1`,
          Secrets: [{ SecretID, SecretName: 'cert', File: TLS_FILE }],
          ...(hasHealthCheck && { Healthcheck: { Test: ['CMD', 'true'], Interval: 2e9 } }),
        },
        Placement: lacksRoom ? { Constraints: ['node.hostname==node1'], MaxReplicas: replicas } : {},
      },
    })
  }
  swarm.pass(1_800_000)
  return swarm
}

function playPast(swarm, services, secondsAgo) {
  const having = (...pasts) => services.filter(({ past }) => pasts.includes(past))
  const crashOne = ({ name }) => kill(swarm, listRunning(swarm, name).at(0))
  for (const { name, past } of having(...Object.keys(IMAGES))) {
    setImageBehaviour(swarm, `${name}:1`, IMAGES[past])
    for (const task of listRunning(swarm, name)) kill(swarm, task)
  }
  for (const { name } of having('update', 'crash in an update'))
    swarm.changeService(name, spec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: 1 } }))
  swarm.pass(4000)
  for (const { name } of having('crash in an update')) {
    const task = listRunning(swarm, name).find(({ Spec }) => Spec.ForceUpdate === 1)
    if (task !== undefined) kill(swarm, task)
  }
  swarm.pass(60_000)
  for (const { name } of having('repaired loop')) setImageBehaviour(swarm, `${name}:1`, {})
  swarm.pass(60_000)
  having('two crashes').forEach(crashOne)
  swarm.pass(9000)
  having('one crash', 'two crashes').forEach(crashOne)
  swarm.pass(secondsAgo * 1000)
}

function changeNewTasks(swarm, { name, newTasks, failsAt, monitorSeconds }) {
  if (newTasks !== 'as before')
    setImageBehaviour(swarm, `${name}:1`, newTasks === 'exit' ? exitAfter(failsAt * monitorSeconds) : REJECTED)
}

const listRunning = (swarm, name) =>
  swarm.tasks(name).filter(({ Status, DesiredState }) => Status.State === 'running' && DesiredState === 'running')

const countRunning = (swarm, services) =>
  Object.fromEntries(services.map(({ name }) => [name, listRunning(swarm, name).length]))

function kill(swarm, { Status }) {
  assert.equal(swarm.call('POST', `/containers/${Status.ContainerStatus.ContainerID}/kill`).status, 204)
}
