import { assertNever } from '../../basics/assert-never.ts'
import { incrementCounter } from '../../basics/exact-json.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { findNode, findService } from '../control-api/find.ts'
import { createNetwork } from '../control-api/networks.ts'
import { updateStoredNode } from '../control-api/nodes.ts'
import { createSecret } from '../control-api/secrets.ts'
import { createStoredService, removeStoredService, updateStoredService } from '../control-api/services.ts'
import { setLoad } from '../load.ts'
import { injectFault, resolveMachines } from '../machines.ts'
import { canCommit } from '../raft.ts'
import { DEFAULT_NETWORK_SETTINGS } from '../state/new-swarm.ts'
import { isLiveTask, type NodeSpec, type StoredSecret } from '../state/objects.ts'
import { drawBelow } from '../state/random.ts'
import { pinImage } from '../state/registry.ts'
import type { ScenarioAction } from '../state/scenario.ts'
import { tasksOfService } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import { setTimer } from '../state/timers.ts'
import type { World } from '../state/world.ts'

/** Carries out a step of the timeline and schedules its next round. A step that the swarm refuses has no effect. */
export function playStep(world: World, step: number, round: number): void {
  const { action, every } = world.timeline[step] ?? {}
  if (action === undefined) return
  if (every !== undefined && every !== null) setTimer(world, every, { kind: 'timeline', step, round: round + 1 })
  if (action.kind === 'change-machine') {
    for (const machine of resolveMachines(world, pickForRound(action.machines, round))) {
      injectFault(world, { kind: 'machine', machine, action: action.action })
    }
  } else if (action.kind === 'set-dns') {
    const names = resolveMachines(world, pickForRound(action.machines, round))
    for (const machine of names.flatMap(name => world.machines[name] ?? [])) machine.isDnsBroken = action.isBroken
  } else if (action.kind === 'set-load') {
    setLoad(world, action.service, pickForRound(action.requestsPerSecond, round))
  } else {
    const swarm = Object.values(world.swarms).find(swarm => canCommit(world, swarm))
    if (swarm !== undefined) changeSwarm(world, swarm, action, round)
  }
}

type SwarmAction = Exclude<ScenarioAction, { readonly kind: 'change-machine' | 'set-dns' | 'set-load' }>

/** Makes the change that a docker command would make. The swarm must have a leader that can commit. */
function changeSwarm(world: World, swarm: Swarm, action: SwarmAction, round: number): void {
  switch (action.kind) {
    case 'create-service':
      createStoredService(world, swarm, fillInReferences(swarm, withPinnedImage(world, action.spec)))
      return
    case 'create-network':
      createNetwork(world, swarm, {
        ...DEFAULT_NETWORK_SETTINGS,
        driver: 'overlay',
        name: action.name,
        labels: action.labels,
      })
      return
    case 'create-secret':
    case 'create-config': {
      const data = btoa(`what is in ${action.name}`)
      const kind = action.kind === 'create-secret' ? 'secret' : 'config'
      createSecret(world, swarm, kind, { name: action.name, labels: {}, data, driver: null, templating: null })
      return
    }
    case 'change-image':
      changeService(world, swarm, action.service, spec =>
        withPinnedImage(world, spec, pickForRound(action.images, round)),
      )
      return
    case 'scale': {
      const replicas = pickForRound(action.replicas, round)
      changeService(world, swarm, action.service, spec => ({ ...spec, Mode: { Replicated: { Replicas: replicas } } }))
      return
    }
    case 'force-update':
      changeService(world, swarm, pickForRound(action.services, round), spec => ({
        ...spec,
        TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: incrementCounter(spec.TaskTemplate?.ForceUpdate ?? 0) },
      }))
      return
    case 'roll-back':
      changeService(world, swarm, pickForRound(action.services, round), spec => spec, true)
      return
    case 'remove-service':
      removeStoredService(world, swarm, pickForRound(action.services, round))
      return
    case 'kill-container':
      killRandomContainer(world, swarm, pickForRound(action.services, round), action.exitCode)
      return
    case 'set-availability':
      changeNode(world, swarm, pickForRound(action.nodes, round), { availability: action.availability })
      return
    case 'set-role':
      changeNode(world, swarm, pickForRound(action.nodes, round), { role: action.role })
      return
    default:
      assertNever(action)
  }
}

function changeService(
  world: World,
  swarm: Swarm,
  name: string,
  edit: (spec: ApiServiceSpec) => ApiServiceSpec,
  isRollback = false,
): void {
  const found = findService(swarm, name)
  if (found.ok)
    updateStoredService(world, swarm, found.value.id, found.value.version, edit(found.value.spec), {
      rollback: isRollback ? 'previous' : 'none',
    })
}

function changeNode(world: World, swarm: Swarm, name: string, change: Partial<NodeSpec>): void {
  const found = findNode(swarm, name)
  if (!found.ok) return
  const spec = { ...found.value.spec, ...change }
  const body = { Name: spec.name, Labels: spec.labels, Role: spec.role, Availability: spec.availability }
  updateStoredNode(world, swarm, found.value.id, found.value.version, body)
}

function killRandomContainer(world: World, swarm: Swarm, name: string, exitCode: number): void {
  const found = findService(swarm, name)
  if (!found.ok) return
  const running = tasksOfService(swarm, found.value.id).filter(
    task => isLiveTask(task) && task.status.state === 'running',
  )
  const task = running[drawBelow(world.random, running.length)]
  if (task !== undefined) injectFault(world, { kind: 'kill-container', taskId: task.id, exitCode })
}

/** `image`: replaces that of the spec. */
function withPinnedImage(world: World, spec: ApiServiceSpec, image?: string): ApiServiceSpec {
  const container = spec.TaskTemplate?.ContainerSpec
  const Image = pinImage(world, image ?? container?.Image ?? '')
  return { ...spec, TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { ...container, Image } } }
}

/** Fills in the IDs of the secrets and configs that a spec names, as the docker CLI does. */
function fillInReferences(swarm: Swarm, spec: ApiServiceSpec): ApiServiceSpec {
  const { Secrets, Configs, ...container } = (spec.TaskTemplate?.ContainerSpec ?? {}) as NamedReferences
  if (Secrets === undefined && Configs === undefined) return spec
  return {
    ...spec,
    TaskTemplate: {
      ...spec.TaskTemplate,
      ContainerSpec: {
        ...container,
        ...(Secrets && {
          Secrets: Secrets.map(one => ({ ...one, SecretID: findId(swarm.secrets, one.SecretName) })),
        }),
        ...(Configs && {
          Configs: Configs.map(one => ({ ...one, ConfigID: findId(swarm.configs, one.ConfigName) })),
        }),
      },
    },
  }
}

type NamedReferences = {
  readonly Secrets?: readonly { readonly SecretName?: string }[]
  readonly Configs?: readonly { readonly ConfigName?: string }[]
}

function findId(objects: Readonly<Record<string, StoredSecret>>, name: string | undefined): string {
  return Object.values(objects).find(object => object.name === name)?.id ?? ''
}

/** Each round of a repeated step uses the next item. After the last item it starts again with the first. */
function pickForRound<T>(list: readonly T[], round: number): T {
  return list[round % list.length] as T
}
