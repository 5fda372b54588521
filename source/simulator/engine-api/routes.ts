import { assertNever } from '../../basics/assert-never.ts'
import type { SecretKind } from '../../swarm/rules/secret-rules.ts'
import type { RouteResult } from '../state/call.ts'
import {
  deleteContainer,
  inspectContainer,
  listContainerProcesses,
  listContainers,
  postContainerKill,
  postContainerStop,
  pruneContainers,
} from './containers.ts'
import { postNetworkCreate } from './create-network.ts'
import { inspectDistribution } from './distribution.ts'
import { streamEvents } from './events.ts'
import { inspectExec, postExecCreate, postExecResize, postExecStart } from './exec.ts'
import { deleteImage, inspectImage, listImages } from './images.ts'
import { askLeader, checkManager } from './leader.ts'
import { streamContainerLogs, streamServiceLogs, streamTaskLogs } from './logs.ts'
import { deleteNetwork, inspectNetwork, listNetworks } from './networks.ts'
import { deleteNode, inspectNode, listNodes, postNodeUpdate } from './nodes.ts'
import { NOT_SIMULATED } from './not-simulated.ts'
import type { Call, ClusterCall } from './request.ts'
import { errorResult, toResult } from './result.ts'
import { postContainerCreate, postContainerStart, postContainerWait } from './run-container.ts'
import { createSecretHandlers } from './secrets.ts'
import { deleteService, inspectService, listServices, postServiceCreate, postServiceUpdate } from './services.ts'
import { readContainerStats } from './stats.ts'
import {
  getUnlockKey,
  inspectSwarm,
  postSwarmInit,
  postSwarmJoin,
  postSwarmLeave,
  postSwarmUnlock,
  postSwarmUpdate,
} from './swarm.ts'
import { getDiskUsage, getInfo, getVersion, inspectPlugin, listPlugins, ping } from './system.ts'
import { inspectTask, listTasks } from './tasks.ts'
import { deleteVolume, inspectVolume, listVolumes, putVolume } from './volumes.ts'

type Route = {
  readonly method: string
  /** The path up to its first parameter. It rules out most routes faster than `path`. */
  readonly prefix: string
  readonly path: RegExp
  readonly answer: (call: Call) => RouteResult
}

/**
 * All endpoints of an engine. Each path works with and without an API version in front. Endpoints that are not
 * simulated answer with status 501.
 *
 * Source: moby/moby daemon/server/router/{swarm/cluster,system/system,network/network,container/container}.go
 */
export const ROUTES: readonly Route[] = [
  route('HEAD', '/_ping', ping),
  route('GET', '/_ping', ping),
  route('GET', '/version', getVersion),
  route('GET', '/info', getInfo),
  route('GET', '/events', streamEvents),
  route('GET', '/distribution/{image}/json', inspectDistribution),
  route('GET', '/containers/json', listContainers),
  route('GET', '/containers/{id}/json', inspectContainer),
  route('GET', '/containers/{id}/logs', streamContainerLogs),
  route('GET', '/containers/{id}/top', listContainerProcesses),
  route('GET', '/containers/{id}/stats', readContainerStats),
  route('POST', '/containers/prune', pruneContainers),
  route('POST', '/containers/create', postContainerCreate),
  route('POST', '/containers/{id}/start', postContainerStart),
  route('POST', '/containers/{id}/wait', postContainerWait),
  route('POST', '/containers/{id}/kill', postContainerKill),
  route('POST', '/containers/{id}/stop', postContainerStop),
  route('DELETE', '/containers/{id}', deleteContainer),
  route('POST', '/containers/{id}/exec', postExecCreate),
  route('POST', '/exec/{id}/start', postExecStart),
  route('POST', '/exec/{id}/resize', postExecResize),
  route('GET', '/exec/{id}/json', inspectExec),
  route('GET', '/images/json', listImages),
  route('GET', '/images/{image}/json', inspectImage),
  route('DELETE', '/images/{image}', deleteImage),
  route('GET', '/volumes', listVolumes),
  route('GET', '/volumes/{id}', inspectVolume),
  route('PUT', '/volumes/{id}', withLeader(putVolume)),
  route('DELETE', '/volumes/{id}', deleteVolume),
  route('GET', '/system/df', getDiskUsage),
  route('GET', '/plugins', listPlugins),
  route('GET', '/plugins/{image}/json', inspectPlugin),
  route('GET', '/networks', listNetworks),
  route('GET', '/networks/{id}', inspectNetwork),
  route('POST', '/networks/create', postNetworkCreate),
  route('DELETE', '/networks/{id}', deleteNetwork),
  route('GET', '/swarm', withLeader(inspectSwarm)),
  route('POST', '/swarm/init', postSwarmInit),
  route('POST', '/swarm/join', postSwarmJoin),
  route('POST', '/swarm/leave', postSwarmLeave),
  route('POST', '/swarm/unlock', postSwarmUnlock),
  route('POST', '/swarm/update', withLeader(postSwarmUpdate)),
  route('GET', '/swarm/unlockkey', withLeader(getUnlockKey)),
  route('GET', '/nodes', withLeader(listNodes)),
  route('GET', '/nodes/{id}', withLeader(inspectNode)),
  route('POST', '/nodes/{id}/update', withLeader(postNodeUpdate)),
  route('DELETE', '/nodes/{id}', withLeader(deleteNode)),
  route('GET', '/services', withLeader(listServices)),
  route('GET', '/services/{id}', withLeader(inspectService)),
  route('GET', '/services/{id}/logs', withLeader(streamServiceLogs)),
  route('POST', '/services/create', withLeader(postServiceCreate)),
  route('POST', '/services/{id}/update', withLeader(postServiceUpdate)),
  route('DELETE', '/services/{id}', withLeader(deleteService)),
  route('GET', '/tasks', withLeader(listTasks)),
  route('GET', '/tasks/{id}', withLeader(inspectTask)),
  route('GET', '/tasks/{id}/logs', withLeader(streamTaskLogs)),
  ...secretRoutes('secret'),
  ...secretRoutes('config'),
  ...NOT_SIMULATED.map(([method, path]) => route(method, path, () => refuseToSimulate(method, path))),
]

function secretRoutes(kind: SecretKind): readonly Route[] {
  const { list, inspect, create, update, remove } = createSecretHandlers(kind)
  return [
    route('GET', `/${kind}s`, withLeader(list)),
    route('POST', `/${kind}s/create`, withLeader(create)),
    route('GET', `/${kind}s/{id}`, withLeader(inspect)),
    route('POST', `/${kind}s/{id}/update`, withLeader(update)),
    route('DELETE', `/${kind}s/{id}`, withLeader(remove)),
  ]
}

function refuseToSimulate(method: string, path: string): RouteResult {
  return errorResult(501, `${method} ${path} is not simulated`)
}

/** `{image}` can contain slashes, `{id}` and `{name}` cannot. */
function route(method: string, path: string, answer: (call: Call) => RouteResult): Route {
  const pattern = path.replace(/\{(id|name)\}/g, '([^/]+)').replace('{image}', '(.+)')
  return { method, prefix: path.replace(/\{.*/, ''), path: new RegExp(`^${pattern}$`), answer }
}

/** Only managers answer these calls, with the leader's data. Without a leader, a call waits or is refused. */
function withLeader(answer: (call: ClusterCall) => RouteResult): (call: Call) => RouteResult {
  return call => {
    const manager = checkManager(call.world, call.machine)
    if (!manager.ok) return toResult(manager)
    const leader = askLeader(call, call.request.method === 'GET' ? 'read' : 'write')
    switch (leader.kind) {
      case 'answered':
        return answer({ ...call, swarm: leader.swarm })
      case 'refused':
        return toResult({ ok: false, refusal: leader.refusal })
      case 'wait':
        return leader
      default:
        return assertNever(leader)
    }
  }
}
