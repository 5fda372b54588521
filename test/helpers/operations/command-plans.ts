import assert from 'node:assert/strict'
import { parseExactJson } from '../../../source/basics/exact-json.ts'
import { formatPlanAsText } from '../../../source/cli/commands/plan/format-plan.ts'
import type { CommandPlan } from '../../../source/operations/commands/command-plan.ts'
import type { CommandEnd } from '../../../source/planning/commands/build-command-plan.ts'
import { openCommandCopy } from '../../../source/planning/commands/command-copy.ts'
import type { InitialSwarm } from '../../../source/planning/initial-swarm.ts'
import type { ApiNode, ApiNodeSpec } from '../../../source/swarm/api/node.ts'
import type { ApiService, ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { readingOf } from '../planning-builders.ts'
import type { SimulatedSwarm } from '../simulated-swarm.ts'

/** Stands for the docker CLI. `call` returns the status 0 if the copy stops the command. */
export type CopyClient = {
  readonly call: (method: string, path: string, body?: unknown) => CopyReply
  /** Sends a login for registries with all later calls. */
  readonly logIn: () => void
  readonly changeService: (name: string, change: (spec: ApiServiceSpec) => ApiServiceSpec) => CopyReply
  readonly changeNode: (name: string, change: Partial<ApiNodeSpec>) => CopyReply
}

type CopyReply = { readonly status: number; readonly value: unknown; readonly headers: object }

export function readWholeSwarm(swarm: SimulatedSwarm): InitialSwarm {
  const [networks = [], secrets = [], configs = []] = ['networks', 'secrets', 'configs'].map(
    kind => swarm.call('GET', `/${kind}`).value as readonly never[],
  )
  return { reading: readingOf(swarm), cluster: null, networks, secrets, configs, hasQuorum: true }
}

/** Plans the requests that `command` sends, without a socket or a process. */
export function planRequests(
  swarm: SimulatedSwarm | InitialSwarm,
  command: (client: CopyClient) => unknown,
  end: Partial<CommandEnd> = {},
): CommandPlan {
  const copy = openCommandCopy('reading' in swarm ? swarm : readWholeSwarm(swarm))
  const headers: Record<string, string> = { 'content-type': 'application/json' }
  const call: CopyClient['call'] = (method, path, body) => {
    const answer = copy.answer({ method, path, headers, body: JSON.stringify(body) ?? '' })
    if (answer === null) return { status: 0, value: null, headers: {} }
    return { ...answer, value: /^[[{]/.test(answer.body) ? parseExactJson(answer.body) : answer.body }
  }
  command({
    call,
    logIn: () => Object.assign(headers, { 'x-registry-auth': btoa('{"username":"ops","password":"x"}') }),
    changeService: (name, change) => {
      const services = call('GET', `/services?filters={"name":["${name}"]}`).value as readonly ApiService[]
      const { Version, Spec = {} } = services.find(one => one.Spec?.Name === name) ?? assert.fail(name)
      return call('POST', `/services/${name}/update?version=${Version?.Index}`, change(Spec))
    },
    changeNode: (name, change) => {
      const { ID, Version, Spec } = call('GET', `/nodes/${name}`).value as ApiNode
      return call('POST', `/nodes/${ID}/update?version=${Version?.Index}`, { ...Spec, ...change })
    },
  })
  const lists = { unansweredRequests: [], imageLookups: new Map(), secrets: [] }
  return copy.finish({
    words: ['docker'],
    dockerWords: end.words?.slice(1) ?? [],
    exitCode: 0,
    exceededLimit: null,
    output: '',
    requestCount: 1,
    stackServices: [],
    stackNetworks: [],
    ...lists,
    ...end,
  })
}

type Container = NonNullable<NonNullable<ApiServiceSpec['TaskTemplate']>['ContainerSpec']>

export const withContainer =
  (change: Container) =>
  (spec: ApiServiceSpec): ApiServiceSpec => ({
    ...spec,
    TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { ...spec.TaskTemplate?.ContainerSpec, ...change } },
  })

export const withTaskSettings =
  (change: ApiServiceSpec['TaskTemplate']) =>
  (spec: ApiServiceSpec): ApiServiceSpec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ...change } })

/** The plan as `swarmtop plan` writes it to a pipe. */
export const printPlan = (plan: CommandPlan): string => formatPlanAsText(plan, {})
