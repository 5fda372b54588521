import assert from 'node:assert/strict'
import type { Outcome } from '../../../source/operations/changes/calls.ts'
import { createCalls, type Operation } from '../../../source/operations/operation.ts'
import { formatResultDetail } from '../../../source/operations/progress/result-detail.ts'
import type { ApiNode } from '../../../source/swarm/api/node.ts'
import type { ApiService } from '../../../source/swarm/api/service.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../simulated-swarm.ts'

type CarriedOut = {
  readonly outcome: Outcome
  /** The reason for a refusal; `''` if the operation was accepted. */
  readonly refusal: string
  /** For example `POST /nodes/x/update?version=3`. The waits between the calls are left out. */
  readonly calls: readonly string[]
  readonly bodies: readonly unknown[]
}

/** Makes the calls of an operation on a simulated swarm. `before` runs before each call. */
export function carryOut(
  swarm: SimulatedSwarm,
  operation: Operation,
  before: (call: string, index: number) => void = () => {},
): CarriedOut {
  const calls: string[] = []
  const bodies: unknown[] = []
  const steps = createCalls(operation)
  let step = steps.next()
  while (!step.done) {
    if (step.value.kind === 'wait') {
      swarm.pass(step.value.ms)
      step = steps.next({ ok: true, value: null })
      continue
    }
    const { method, path, query, body } = step.value
    const parameters = new URLSearchParams(
      Object.entries(query).map(([name, value]): [string, string] => [name, String(value)]),
    )
    const url = parameters.size === 0 ? path : `${path}?${parameters}`
    before(`${method} ${url}`, calls.length)
    calls.push(`${method} ${url}`)
    if (body !== undefined) bodies.push(body)
    const { status, value } = swarm.call(method, url, body)
    step = steps.next(
      status < 300 ? { ok: true, value } : { ok: false, status, text: (value as { readonly message: string }).message },
    )
  }
  const outcome = step.value
  const refusal = outcome.kind === 'refused' ? formatResultDetail(outcome.detail) : ''
  return { outcome, refusal, calls, bodies }
}

/** The spec that an operation sends for an object with this spec. */
export function changeSpec(operation: Operation, spec: object): unknown {
  const calls = createCalls(operation)
  calls.next()
  const { value } = calls.next({ ok: true, value: { Version: { Index: 1 }, Spec: spec } })
  assert.ok('body' in value, 'a spec is sent')
  return value.body
}

/** Three managers, two workers and the service api with two running replicas. The image `api:bad` cannot be pulled. */
export function swarmWithApi(): SimulatedSwarm {
  const swarm = simulatedSwarm({ images: { 'api:1': {}, 'api:2': {}, 'api:bad': { isMissing: true } } })
  const spec = serviceSpec('api', { image: 'api:1', replicas: 2 })
  swarm.create({
    ...spec,
    Labels: { owner: 'team' },
    TaskTemplate: { ...spec.TaskTemplate, LogDriver: { Name: 'none' } },
  })
  swarm.pass(30_000)
  return swarm
}

export function findNode(swarm: SimulatedSwarm, name: string): ApiNode {
  const node = swarm.nodes().find(({ Description }) => Description?.Hostname === name)
  assert.ok(node, name)
  return node
}

export function findService(swarm: SimulatedSwarm, name = 'api'): ApiService {
  const service = swarm.services().find(({ Spec }) => Spec?.Name === name)
  assert.ok(service, name)
  return service
}

/** The node that an operation on this swarm changes. */
export const nodeOn = (swarm: SimulatedSwarm, name: string) => ({ nodeId: findNode(swarm, name).ID, name })

/** The service that an operation on this swarm changes. */
export const serviceOn = (swarm: SimulatedSwarm, name = 'api') => ({ serviceId: findService(swarm, name).ID, name })

/** Changes the service api of a new swarm. Checks that its spec was read and sent once, and returns it before and after. */
export function changeApi(operationOn: (api: ReturnType<typeof serviceOn>) => Operation) {
  const swarm = swarmWithApi()
  const { ID: id, Version, Spec: before } = findService(swarm)
  const { outcome, calls } = carryOut(swarm, operationOn(serviceOn(swarm)))
  const version = Version?.Index
  assert.equal(outcome.kind === 'accepted' && outcome.version, version)
  assert.deepEqual(calls, [
    `GET /services/${id}`,
    `POST /services/${id}/update?version=${version}&registryAuthFrom=spec`,
  ])
  return { before, after: findService(swarm).Spec }
}
