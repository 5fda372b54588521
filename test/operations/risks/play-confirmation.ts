/*
 * Opens a confirmation on a swarm with a past, and carries its operations out. The judge compares the notes with the
 * simulator's world. A twin of the swarm without the operations shows what happens anyway.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { colourOf } from '../../../source/operations/consequences/consequence.ts'
import { createEditOperation } from '../../../source/operations/edit-service.ts'
import { guardOperations } from '../../../source/operations/guard-operation.ts'
import { addPlanToQuestion } from '../../../source/operations/plan/explain-plan.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { createStackStart } from '../../../source/operations/stacks/start-stack.ts'
import { createStackStop } from '../../../source/operations/stacks/stop-stack.ts'
import { buildCluster } from '../../../source/swarm/cluster/build-cluster.ts'
import { readSnapshot } from '../../../source/swarm/snapshot/snapshot.ts'
import { carryOut } from '../../helpers/operations/carry-out.ts'
import { forceUpdate, onNode, readingOf, rehearseOn, scale } from '../../helpers/planning-builders.ts'
import { simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { setImageBehaviour } from '../../helpers/simulator/ending-services.ts'
import {
  DATA_FOLDER,
  DATA_HARMS,
  DATA_NOTES,
  listNewTasks,
  listWorking,
  mayShareVolume,
  VOLUME_NAMES,
} from './judge-volumes.ts'

const NAMES = ['api', 'db', 'proxy']
const HEALTHY_PASTS = ['nothing', 'force update', 'undone typo', 'repaired loop', 'one crash']
const BROKEN_PASTS = ['typo', 'loop', 'rejected']

const SERVICES = fc.record({
  past: fc.constantFrom(...HEALTHY_PASTS, ...HEALTHY_PASTS, ...BROKEN_PASTS),
  replicas: fc.constantFrom(1, 1, 1, 2, 2, 3, 3, 'global'),
  constraint: fc.constantFrom('', '', 'node.role==manager', 'node.role==worker', 'node.hostname==node4'),
  limit: fc.constantFrom('', '', 'host port', 'memory', 'one per node', 'one per node'),
  order: fc.constantFrom('stop-first', 'stop-first', 'start-first'),
  stopsSlowly: fc.boolean(),
  volume: fc.constantFrom(
    '',
    '',
    'one name',
    'one name',
    'one name',
    'for each slot',
    'for each slot',
    'for each task',
  ),
  isDatabase: fc.boolean(),
})

export const CASES = fc.record({
  seed: fc.integer({ min: 1, max: 1_000_000 }),
  action: fc.constantFrom(
    'drain',
    'activate',
    'promote',
    'demote',
    'force',
    'scale',
    'stop',
    'start',
    'mount',
    'constraint',
  ),
  /** Chooses the node, the new number of replicas, or the edit. Operations on a service change the first one. */
  choice: fc.constantFrom(0, 1, 2, 3),
  deadNode: fc.constantFrom('', '', '', 'node3', 'node5'),
  /** The age of the last event. */
  secondsAgo: fc.constantFrom(45, 120, 400),
  services: fc.array(SERVICES, { minLength: 1, maxLength: 3 }),
})

export const readCluster = swarm => buildCluster(readSnapshot(readingOf(swarm)))

/** The confirmation with its plan. */
export function askWithPlan(swarm, action) {
  const cluster = readCluster(swarm)
  return addPlanToQuestion(createQuestion(action, cluster), rehearseOn(swarm, action.operations ?? [action]), cluster)
}

export function playConfirmation(given) {
  const [played, twin] = [playPast(given), playPast(given)]
  const { swarm } = played
  const operation = createOperation(swarm, given)
  fc.pre(guardOperations([operation], readCluster(swarm), { isReadOnly: false }) === null)
  const question = askWithPlan(swarm, operation)
  const [reading, before] = [swarm.tasks(), [...played.moments]]
  const { leaderId } = swarm.simulator.world.swarms.s0.raft
  const { refusal } = carryOut(swarm, operation)
  for (const { pass } of [played, twin]) pass(WATCHED_SECONDS)
  const [after, anyway] = [played, twin].map(({ moments }) => moments.slice(before.length))
  const store = swarm.simulator.world.swarms.s0
  return {
    given,
    question,
    reading,
    refusal,
    before,
    after,
    anyway,
    store,
    hasNewLeader: store.raft.leaderId !== leaderId,
  }
}

const WATCHED_SECONDS = 240

function createOperation(swarm, { action, choice }) {
  if (action === 'force') return forceUpdate(swarm, 'api')
  if (action === 'scale') return scale(swarm, 'api', [0, 1, 2, 4][choice])
  if (action === 'stop') return createStackStop('shop', readCluster(swarm))
  if (action === 'start') return createStackStart('shop', readCluster(swarm))
  if (action in EDITS) return editService(swarm, 'api', EDITS[action][choice])
  const numbers = { promote: [4, 5, 4, 5], demote: [1, 2, 3, 2] }[action] ?? [4, 5, 1, 2]
  return onNode(swarm, action, `node${numbers[choice]}`)
}

const changeMounts = change => task => {
  task.ContainerSpec.Mounts = (task.ContainerSpec.Mounts ?? []).flatMap(change)
}

const changeConstraints = change => task => {
  task.Placement.Constraints = change(task.Placement.Constraints ?? [])
}

const EDITS = {
  mount: [
    changeMounts(mount => ({ ...mount, Target: '/var/lib/postgresql' })),
    changeMounts(mount => ({ ...mount, Source: `new-${mount.Source}` })),
    changeMounts(mount => ({ ...mount, Source: mount.Source === 'api' ? 'api-{{.Task.Slot}}' : 'api' })),
    changeMounts(() => []),
  ],
  constraint: [
    changeConstraints(() => []),
    changeConstraints(old => [...old, 'node.role!=manager']),
    changeConstraints(old => [...old, 'node.hostname!=node4']),
    changeConstraints(() => ['node.hostname==node5']),
  ],
}

/** `change` alters the template of the tasks in place. */
export function editService(swarm, name, change) {
  const { ID, Spec } = swarm.services().find(service => service.Spec.Name === name)
  const spec = structuredClone(Spec)
  change(spec.TaskTemplate)
  return createEditOperation({ serviceId: ID, name }, Spec, { spec, flags: [] }, { image: '' })
}

const CRASHES = { exit: { chance: 1, afterMs: [1000, 3000], code: 1 } }

/** `moments`: the running tasks of each second. */
export function playPast(given) {
  const { seed = 1, action, deadNode = '', secondsAgo = 45 } = given
  const services = given.services.map((service, index) => ({
    ...service,
    name: NAMES[index],
    image: service.isDatabase ? `${NAMES[index]}/postgres:15` : `${NAMES[index]}:1`,
    port: 8080 + index,
  }))
  const swarm = simulatedSwarm({ seed })
  const moments = []
  const pass = seconds => {
    for (let second = 0; second < seconds; second++) {
      swarm.pass(1000)
      moments.push(listRunning(swarm))
    }
  }
  const having = (...pasts) => services.filter(({ past }) => pasts.includes(past))
  const behave = ({ image, stopsSlowly }, behaviour) =>
    setImageBehaviour(swarm, image, { ...behaviour, ...(stopsSlowly && { stopMs: 'ignores-signal' }) })
  for (const service of services) {
    behave(service, {})
    swarm.create(createSpec(service))
  }
  swarm.pass(1_800_000)
  pass(1)
  for (const service of having('typo', 'undone typo', 'loop', 'repaired loop')) behave(service, CRASHES)
  for (const service of having('rejected')) behave(service, { prepareError: 'invalid mount config' })
  for (const service of having('typo', 'undone typo'))
    swarm.changeService(service.name, () => createSpec(service, ['MODE=typo']))
  for (const { name } of having('force update')) carryOut(swarm, forceUpdate(swarm, name))
  for (const { name } of having('loop', 'repaired loop', 'rejected', 'one crash')) killTasks(swarm, name)
  pass(60)
  for (const service of having('undone typo', 'repaired loop')) behave(service, {})
  for (const service of having('undone typo')) swarm.changeService(service.name, () => createSpec(service))
  pass(30)
  if (deadNode !== '') swarm.strike(deadNode, 'poweroff')
  const earlier = { start: 'stop', activate: 'drain' }[action]
  if (earlier !== undefined) carryOut(swarm, createOperation(swarm, { ...given, action: earlier }))
  pass(secondsAgo)
  return { swarm, moments, pass }
}

const createSpec = (
  { name, image, port, replicas = 1, constraint, limit, order = 'stop-first', volume },
  Env = [],
) => ({
  Name: name,
  Labels: { 'com.docker.stack.namespace': 'shop' },
  Mode: replicas === 'global' ? { Global: {} } : { Replicated: { Replicas: replicas } },
  UpdateConfig: { Parallelism: 1, Order: order },
  TaskTemplate: {
    ContainerSpec: {
      Image: image,
      Env,
      Mounts: volume ? [{ Type: 'volume', Source: name + VOLUME_NAMES[volume], Target: DATA_FOLDER }] : [],
    },
    Resources: { Reservations: { MemoryBytes: limit === 'memory' ? 5e9 : 0 } },
    Placement: {
      Constraints: constraint ? [constraint] : [],
      MaxReplicas: limit === 'one per node' && replicas !== 'global' ? 1 : 0,
    },
  },
  EndpointSpec: {
    Ports: limit === 'host port' ? [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: port, PublishMode: 'host' }] : [],
  },
})

function listRunning(swarm) {
  const { tasks, nodes } = swarm.simulator.world.swarms.s0
  return Object.values(tasks).filter(
    ({ status, nodeId }) => status.state === 'running' && nodes[nodeId].status.state !== 'down',
  )
}

function killTasks(swarm, name) {
  const { nodes } = swarm.simulator.world.swarms.s0
  for (const { status, nodeId } of listRunning(swarm).filter(({ serviceName }) => serviceName === name))
    swarm.call('POST', `/containers/${status.container.id}/kill`, undefined, nodes[nodeId].description.hostname)
}

/** Returns the kinds of the notes and harms that it has checked. */
export function judgeConfirmation(played) {
  const { question, given } = played
  const red = question.risks.filter(risk => colourOf(risk) === 'red')
  const certain = red.filter(({ text }) => !/\b(may|probably|at most)\b/.test(text))
  const notes = certain.flatMap(({ kind, subjects, text }) =>
    subjects.map(({ name }) => {
      const facts = observe(played, name)
      if (COMES_TRUE[kind](facts, text)) return kind
      if (kind === 'data-left' && hidesDataNode(facts)) return `${kind}, first node not in the reading`
      assert.ok(['stays-down', 'failing'].includes(kind) && hidesRepair(facts), `False alarm: ${text}`)
      return `${kind}, repair not in the reading`
    }),
  )
  for (const { subjects, text } of red.filter(({ text }) => text.includes('the same data')))
    for (const { name } of subjects) assert.ok(mayShareVolume(observe(played, name)), `Impossible: ${text}`)
  const harms = NAMES.slice(0, given.services.length).flatMap(name =>
    Object.entries(HARMS).flatMap(([harm, { happens, kinds, isVisible = () => true, isYellow = false }]) => {
      const facts = observe(played, name)
      if (!happens(facts)) return []
      const isNamed = (isYellow ? question.risks : red).some(
        ({ kind, subjects }) => kinds.includes(kind) && subjects.some(one => one.name === name),
      )
      if (!isNamed && !isVisible(facts)) return `${harm}, not in the reading`
      if (!isNamed && played.hasNewLeader && restartsUpdate(facts)) return `${harm}, after a new leader`
      assert.ok(isNamed, `No warning: ${name} ${harm}`)
      return harm
    }),
  )
  return [...notes, ...harms]
}

/** A loop has pushed the first task out of the history, so a stop stores the node of a later one. */
const hidesDataNode = ({ past, action, before, listed }) =>
  past === 'repaired loop' && action === 'start' && before[0].some(({ id }) => listed.every(({ ID }) => ID !== id))

/** Failed tasks don't show how long they waited for a node. They seem to have lived as long as the one that worked. */
const hidesRepair = ({ past, action, limit, replicas, before }) =>
  past === 'repaired loop' && ['start', 'activate'].includes(action) && limit !== '' && before[0].length < replicas

/** A new leader starts an update again that has found no room, at a random slot. The plan does not play that. */
const restartsUpdate = ({ action, limit, past, listed }) =>
  action === 'demote' &&
  limit !== '' &&
  /typo|force update/.test(past) &&
  listed.some(({ Status }) => Status.State === 'pending')

function observe({ given, reading, before, after, anyway, store, refusal }, name) {
  const select = moments => moments.map(tasks => tasks.filter(({ serviceName }) => serviceName === name))
  const service = Object.values(store.services).find(({ spec }) => spec.Name === name)
  return {
    ...given.services[NAMES.indexOf(name)],
    action: given.action,
    refusal,
    store,
    service,
    listed: reading.filter(({ ServiceID }) => ServiceID === service?.id),
    before: select(before),
    after: select(after),
    anyway: select(anyway),
  }
}

const listNodeIds = moments => new Set(moments.flat().map(({ nodeId }) => nodeId))

const countSpareManagers = ({ raft, nodes }) => {
  const members = Object.keys(raft.members)
  return members.filter(id => nodes[id].status.state === 'ready').length - (Math.floor(members.length / 2) + 1)
}

const COMES_TRUE = {
  'stays-down': ({ after }) => listWorking(after).length === 0,
  'long-outage': ({ after }) => after.filter(tasks => tasks.every(task => task.desiredState !== 'running')).length > 60,
  failing: ({ store, service, listed }) =>
    Object.values(store.tasks).some(
      ({ id, serviceId, status }) =>
        serviceId === service.id &&
        /non-zero exit|invalid mount/.test(status.error) &&
        listed.every(({ ID }) => ID !== id),
    ),
  'update-fails': ({ service }) => /paused|rollback/.test(service.updateStatus?.state),
  'port-moves': facts =>
    facts.before
      .findLast(tasks => tasks.length > 0)
      ?.some(old => listNewTasks(facts).some(task => task.nodeId !== old.nodeId)),
  ...DATA_NOTES,
  'no-spare-manager': ({ store }) => countSpareManagers(store) === 0,
  'quorum-lost': ({ store }) => countSpareManagers(store) < 0,
  refused: ({ refusal }) => refusal !== '',
}

const HARMS = {
  'stays down': {
    kinds: ['stays-down', 'may-stay-down', 'resumes-failure'],
    happens: ({ service, action, replicas, after, anyway }) =>
      service.spec.Mode.Replicated?.Replicas !== 0 &&
      listWorking(after).length === 0 &&
      (listWorking(anyway).length > 0 || (action === 'start' && replicas !== 'global')),
    // A stop deletes the failed tasks, an update without room has never tried its version, and a new mount may be the repair.
    isVisible: ({ past, action, listed }) =>
      !BROKEN_PASTS.includes(past) ||
      (action !== 'mount' && listed.filter(({ Status }) => /failed|rejected/.test(Status.State)).length > 1),
  },
  'moves its only host port': {
    kinds: ['port-moves'],
    happens: ({ limit, replicas, service, before, after, anyway }) => {
      const known = listNodeIds([...before, ...anyway])
      const hasOneTask = replicas === 1 && service.spec.Mode.Replicated.Replicas === 1
      return (
        limit === 'host port' &&
        hasOneTask &&
        known.size > 0 &&
        listWorking(after).some(({ nodeId }) => !known.has(nodeId))
      )
    },
  },
  ...DATA_HARMS,
}
