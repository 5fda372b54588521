import assert from 'node:assert/strict'
import type { CommandPlan, PlannedField, PlannedKind } from '../../../source/operations/commands/command-plan.ts'
import { compareObject } from '../../../source/planning/commands/compare-objects.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { onSockets, swarmtop } from '../../helpers/built-program.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { callSocket } from '../../helpers/servers/served-world.ts'
import type { Lab } from '../lab/lab.ts'
import { isAtRest } from './at-rest.ts'
import { isWanted } from './task-state.ts'

const MACHINE = 'node1'

/** `code`: the exit code of `swarmtop plan`. `error`: what docker printed if it failed on the real swarm. */
export type PlanAndRun = { readonly plan: CommandPlan; readonly code: number; readonly error: string | null }

/** Plans a docker command with the built program, runs it on the real swarm, and fails if the two differ. */
export async function planAndRun(lab: Lab, ...words: readonly string[]): Promise<PlanAndRun> {
  const before = await readSwarm(lab)
  const planned = await swarmtop(['plan', '--json', ...onSockets(lab.socket(MACHINE)), '--', 'docker', ...words]).run()
  assert.notEqual(planned.out, '', planned.error)
  const plan: CommandPlan = JSON.parse(planned.out)
  assert.deepEqual(listObjects(await readSwarm(lab)), listObjects(before), 'the plan has changed the swarm')

  const error = await lab.docker(MACHINE, ...words).then(
    () => null,
    (failure: Error) => failure.message,
  )
  assert.equal(error === null, plan.exitCode === 0, `${error}\n${plan.output}`)
  // A busy manager may not have reacted yet to a change that looks settled.
  const compare = async () => {
    const after = await waitUntilSettled(lab)
    assert.deepEqual(listPlannedChanges(plan), listRealChanges(before, after))
    compareTasks(plan, before, after)
    return true
  }
  await waitFor('the swarm to be as planned', compare, { limitMs: 20_000 })
  return { plan, code: planned.code, error }
}

type Named = { readonly ID?: string; readonly Spec?: { readonly Name?: string; readonly Labels?: object } }
type Swarm = Pick<ApiReading, 'nodes' | 'services' | 'tasks'> & {
  readonly networks: readonly { readonly Id: string; readonly Name: string; readonly Scope: string }[]
  readonly secrets: readonly Named[]
  readonly configs: readonly Named[]
}

async function readSwarm(lab: Lab): Promise<Swarm> {
  const lists = ['nodes', 'services', 'tasks', 'networks', 'secrets', 'configs'].map(async kind => {
    const { body } = await callSocket(lab.socket(MACHINE), 'GET', `/${kind}`)
    return [kind, JSON.parse(body)]
  })
  const swarm = Object.fromEntries(await Promise.all(lists))
  const host = JSON.parse((await callSocket(lab.socket(MACHINE), 'GET', '/networks/host?scope=swarm')).body)
  return { ...swarm, networks: [...swarm.networks, host] }
}

/** Does not use the plan: the swarm has settled when two readings in a row are at rest and have the same tasks. */
export async function waitUntilSettled(lab: Lab): Promise<Swarm> {
  let previous = ''
  const isSettled = (swarm: Swarm): boolean => {
    const tasks = JSON.stringify(swarm.tasks.map(({ ID, Version }) => [ID, Version]).toSorted())
    const isSame = tasks === previous
    previous = tasks
    return isSame && isAtRest({ info: {}, version: {}, ...swarm }) && hasCurrentTasks(swarm)
  }
  return waitFor('the swarm to settle', () => readSwarm(lab), { until: isSettled })
}

/** The orchestrator reacts a moment after a change. Until then, the swarm looks as if it were at rest. */
function hasCurrentTasks({ services, tasks, nodes }: Swarm): boolean {
  const activeIds = new Set(nodes.filter(({ Spec }) => Spec?.Availability !== 'drain').map(({ ID }) => ID))
  const wanted = tasks.filter(isWanted)
  const hasAllTasks = services.every(({ ID, Spec }) => {
    const own = wanted.filter(({ ServiceID }) => ServiceID === ID)
    const replicas = Spec?.Mode?.Replicated?.Replicas ?? activeIds.size
    return own.length === replicas && own.every(task => imageOf(task.Spec) === imageOf(Spec?.TaskTemplate))
  })
  return hasAllTasks && wanted.every(({ NodeID }) => NodeID === undefined || activeIds.has(NodeID))
}

const imageOf = (template: ApiServiceSpec['TaskTemplate']) => template?.ContainerSpec?.Image

/** The settings of all objects, by `service shop_api`. IDs are replaced by names, since a plan cannot know new ones. */
function listObjects({ nodes, services, networks, secrets, configs }: Swarm): ReadonlyMap<string, object> {
  const withNames = (spec: ApiServiceSpec | undefined): object =>
    JSON.parse(JSON.stringify(spec), (key, value) => {
      if (key === 'SecretID' || key === 'ConfigID') return undefined
      return networks.find(({ Id }) => Id === value)?.Name ?? value
    })
  const entry = (kind: PlannedKind, name = '', settings: object = {}) => [`${kind} ${name}`, settings] as const
  return new Map([
    ...nodes.map(({ Description, Spec }) => entry('node', Description?.Hostname, Spec)),
    ...services.map(({ Spec }) => entry('service', Spec?.Name, withNames(Spec))),
    ...networks.filter(({ Scope }) => Scope === 'swarm').map(({ Name }) => entry('network', Name)),
    ...secrets.map(({ Spec }) => entry('secret', Spec?.Name, { Labels: Spec?.Labels })),
    ...configs.map(({ Spec }) => entry('config', Spec?.Name, { Labels: Spec?.Labels })),
  ])
}

/** The fields of new objects are compared for services only. */
function formatChange(key: string, change: string, fields: readonly PlannedField[]): readonly string[] {
  const compared = change === 'changed' || key.startsWith('service ') ? fields : []
  const lines = compared.filter(({ name }) => name !== 'name').map(({ name, from, to }) => `${name} ${from} → ${to}`)
  return [change, ...lines].map(line => `${key}: ${line}`)
}

function listPlannedChanges({ objects }: CommandPlan): readonly string[] {
  return objects
    .filter(({ change }) => change !== 'unchanged' && change !== 'refused')
    .flatMap(({ kind, name, change, fields }) => formatChange(`${kind} ${name}`, change, fields))
    .toSorted()
}

function listRealChanges(before: Swarm, after: Swarm): readonly string[] {
  const [old, now] = [listObjects(before), listObjects(after)]
  return [...new Set([...old.keys(), ...now.keys()])]
    .flatMap(key => {
      const [from, to] = [old.get(key), now.get(key)].map(
        stored => stored && { name: key, stored, settings: () => stored },
      )
      const { change, fields } = compareObject(key.split(' ')[0], key, from, to)
      return change === 'unchanged' ? [] : formatChange(key, change, fields)
    })
    .toSorted()
}

/** `node`: `''` without a place. */
type SlotTask = { readonly id: string; readonly node: string }

/** By `api.3`, or `agent.node1` for a global service. */
function listSlots({ nodes, services, tasks }: Swarm): ReadonlyMap<string, SlotTask> {
  return new Map(
    tasks.filter(isWanted).map(({ ID: id = '', ServiceID, NodeID, Slot }) => {
      const node = nodes.find(({ ID }) => ID === NodeID)?.Description?.Hostname ?? ''
      return [`${services.find(({ ID }) => ID === ServiceID)?.Spec?.Name}.${Slot ?? node}`, { id, node }]
    }),
  )
}

/** A task is compared by its name, or only by its service if the plan says that Swarm picks the slot by chance. */
function compareTasks({ objects }: CommandPlan, before: Swarm, after: Swarm): void {
  const [old, now] = [listSlots(before), listSlots(after)]
  const planned = objects.flatMap(({ tasks }) => tasks?.slots ?? [])
  const serviceOf = (task: string) => task.slice(0, task.lastIndexOf('.'))
  const byChance = new Set(planned.filter(({ isCertain }) => !isCertain).map(({ task }) => serviceOf(task)))
  const format = (task: string, change: string) => `${byChance.has(serviceOf(task)) ? serviceOf(task) : task} ${change}`
  const real = [...new Set([...old.keys(), ...now.keys()])].flatMap(task => {
    const [from, to] = [old.get(task), now.get(task)]
    if (from?.id === to?.id && from?.node === to?.node) return []
    if (to === undefined || to.node === '') return format(task, to === undefined ? 'stopped' : 'unplaced')
    return format(task, from === undefined || from.node === '' ? 'started' : 'replaced')
  })
  const expected = planned.map(({ task, change }) => format(task, change === 'moved' ? 'replaced' : change))
  assert.deepEqual(expected.toSorted(), real.toSorted())
  for (const { task, to } of planned.filter(({ isCertain, to }) => isCertain && to.length > 0)) {
    const node = now.get(task)?.node ?? ''
    assert.ok(to.includes(node), `${task} runs on ${node}, and was planned for ${to.join(' or ')}`)
  }
}
