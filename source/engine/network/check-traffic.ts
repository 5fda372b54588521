import { sleep } from '../../basics/clock.ts'
import { EXIT_NOT_FOUND } from '../../basics/exit-codes.ts'
import { LIMITS } from '../../basics/limits.ts'
import { formatCount } from '../../basics/text.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import type { ApiTask } from '../../swarm/api/task.ts'
import { type EngineProblem, explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import {
  formatTransport,
  judgeTraffic,
  listTrafficTests,
  type MeasuredPair,
  type TrafficTest,
} from '../../swarm/network/judge-traffic.ts'
import { groupGaps, type PartResult, pairKey } from '../../swarm/network/network-check.ts'
import type { NetworkNode } from '../../swarm/network/network-fault.ts'
import {
  chooseProbeSubnet,
  describeProbeNetwork,
  describeProbeService,
  explainNoProbe,
  PROBE_LIFETIME_MS,
  PROBE_NAME_PREFIX,
  type ProbeObject,
  type ProbeSetup,
} from '../../swarm/network/probes.ts'
import { type NetworkTopology, readTaskAddresses } from '../../swarm/network/topology.ts'
import { parseProbeResult } from '../../swarm/rules/network-probe.ts'
import { isTerminal } from '../../swarm/rules/task-states.ts'
import { asList, asObject } from '../../swarm/snapshot/read-field.ts'
import { readTask, type Task } from '../../swarm/snapshot/task.ts'
import type { LogListener } from '../engine.ts'
import { requestJson } from '../http/request.ts'
import { callWithin, type PartContext } from './part-context.ts'
import { ProbeObjects, removeProbes } from './probe-objects.ts'

/** `expired`: probes of earlier checks, whose removal the user has confirmed. */
export type TrafficOptions = {
  readonly image: string
  readonly expired: readonly ProbeObject[]
  /** Receives the objects that could not be removed, also after an abort. */
  readonly onLeft: (objects: readonly ProbeObject[]) => void
}

const POLL_MS = SECOND_MS
/** For reading tasks and logs, so that an election does not end the test. */
const MAX_ATTEMPTS = 3

/** Sends packets between the nodes, through the manager alone. Resolves after the removal of the probes. */
export async function checkTraffic(
  topology: NetworkTopology,
  context: PartContext,
  options: TrafficOptions,
): Promise<PartResult> {
  const { clock, signal, onProgress } = context
  const speed = context.speed ?? 1
  const readAt = clock.monotonicNow()
  const left = [...(await removeProbes(options.expired, context))]
  const runs: ProbeRun[] = []
  for (const [index, test] of listTrafficTests(topology).entries()) {
    if (signal.aborted) break
    const setup = {
      name: `${PROBE_NAME_PREFIX}${(topology.takenAt + index).toString(36)}`,
      image: options.image,
      startedAt: topology.takenAt + (clock.monotonicNow() - readAt) * speed,
      lifetimeMs: PROBE_LIFETIME_MS * Math.max(1, speed),
    }
    const run = new ProbeRun(topology, test, setup, context)
    runs.push(run)
    try {
      await run.measure()
    } finally {
      onProgress('removing the probes')
      left.push(...(await run.objects.remove()))
    }
  }
  if (left.length > 0) options.onLeft(left)
  const measured = runs.flatMap(run => run.listMeasured())
  return { ...judgeTraffic(topology, measured), gaps: groupGaps(runs.flatMap(run => run.listGaps())), ports: [] }
}

type Probe = { readonly task: Task; readonly address: string }

/**
 * One test on its own network. The receivers start first, so that the senders get their addresses from the manager: DNS
 * in the swarm depends on the tables, which may be broken.
 */
class ProbeRun {
  readonly objects: ProbeObjects
  /** The nodes that take no further part, each with the reason. */
  readonly #dropped = new Map<NetworkNode, string>()
  readonly #measured = new Map<string, MeasuredPair>()
  #logProblem = 'the probe sent no result in time'
  readonly #topology: NetworkTopology
  readonly #test: TrafficTest
  readonly #setup: ProbeSetup
  readonly #context: PartContext

  constructor(topology: NetworkTopology, test: TrafficTest, setup: ProbeSetup, context: PartContext) {
    this.objects = new ProbeObjects(context)
    this.#topology = topology
    this.#test = test
    this.#setup = setup
    this.#context = context
    this.#dropNodes(explainNoProbe)
  }

  async measure(): Promise<void> {
    const { name, image, startedAt } = this.#setup
    const { nodes, networks } = this.#topology
    this.#context.onProgress(`starting ${image} on ${formatCount(this.#listNodes().length, 'node')}`)
    const subnet = chooseProbeSubnet(nodes.length, networks, Math.floor(startedAt / SECOND_MS))
    await this.#create('network', name, describeProbeNetwork(this.#setup, this.#test, subnet))
    const receivers = await this.#start(`${name}-receive`, [], LIMITS.probesMs.firstStart)
    if (receivers === null) return
    const targets = new Map(this.#listTargets().map(node => [receivers.probes.get(node.id)?.address ?? '', node]))
    const senders = await this.#start(`${name}-send`, [...targets.keys()], LIMITS.probesMs.secondStart)
    if (senders === null) return
    await this.#readResults(senders.id, targets)
    // A receiver that has ended early would look like a closed port.
    const last = await this.#readProbes(receivers.id)
    this.#dropNodes(node => this.#explainState(last.get(node.id)))
  }

  listMeasured(): readonly MeasuredPair[] {
    return [...this.#measured.values()].filter(({ from, to }) => !this.#dropped.has(from) && !this.#dropped.has(to))
  }

  listGaps(): readonly (readonly [NetworkNode, string])[] {
    return [...this.#dropped, ...this.#listAwaited().map(node => [node, this.#logProblem] as const)]
  }

  async #create(kind: ProbeObject['kind'], name: string, body: object): Promise<string | null> {
    if (this.#context.signal.aborted || this.#listTargets().length === 0) return null
    const created = await this.objects.create(kind, name, body)
    if (!created.ok) this.#fail(created.problem)
    return created.ok ? created.value : null
  }

  /** Waits for the tasks of a new service, and drops the nodes on which none runs. */
  async #start(
    name: string,
    addresses: readonly string[],
    limitMs: number,
  ): Promise<{ readonly id: string; readonly probes: ReadonlyMap<string, Probe> } | null> {
    const id = await this.#create('service', name, describeProbeService(this.#setup, name, addresses))
    if (id === null) return null
    let probes: ReadonlyMap<string, Probe> = new Map()
    await this.#poll(limitMs, async () => {
      probes = await this.#readProbes(id)
      const states = this.#listNodes().map(node => probes.get(node.id)?.task.state ?? 'new')
      return states.every(state => state === 'running' || isTerminal(state))
    })
    this.#dropNodes(node => this.#explainState(probes.get(node.id)))
    return { id, probes }
  }

  /** Logs travel over the managers' port, so they arrive whatever the state of the overlay is. */
  async #readResults(id: string, targets: ReadonlyMap<string, NetworkNode>): Promise<void> {
    const { manager, onProgress } = this.#context
    const nodeById = new Map(this.#listNodes().map(node => [node.id, node]))
    const ended = new AbortController()
    let [openCount, endCount] = [0, 0]
    const listener: LogListener = {
      onOpen: () => {},
      onLines: lines => {
        const results = lines.flatMap(({ text, origin }) => text.split(',').map(part => ({ part, origin })))
        for (const { part, origin } of results) {
          const { address = '', measurement } = parseProbeResult(part) ?? {}
          const [from, to] = [nodeById.get(origin.nodeId), targets.get(address)]
          if (from && to && measurement)
            this.#measured.set(pairKey(from, to), { from, to, measurement, test: this.#test })
        }
      },
      onEngineError: () => {},
      onEnd: problem => {
        this.#logProblem = problem === null ? 'the log of the probe ended early' : explainEngineProblem(problem)
        endCount += 1
      },
    }
    await this.#poll(LIMITS.probesMs.results, async () => {
      if (endCount === openCount) {
        openCount += 1
        manager.followLogs({ kind: 'service', id }, { since: '', tail: 'all' }, ended.signal, listener)
      }
      const senders = await this.#readProbes(id)
      this.#dropNodes(node => this.#explainState(senders.get(node.id)))
      onProgress(`sending (${formatTransport(this.#test)}); lost packets take up to 90 s`)
      return endCount >= MAX_ATTEMPTS || this.#listAwaited().length === 0
    })
    ended.abort()
  }

  /** By node ID. */
  async #readProbes(serviceId: string, attempt = 1): Promise<ReadonlyMap<string, Probe>> {
    const query = { filters: { service: [serviceId] } }
    const answer = await callWithin(this.#context, LIMITS.callsMs.fetch, signal =>
      requestJson(this.#context.manager.client, { method: 'GET', path: '/tasks', query, signal }),
    )
    if (!answer.ok && attempt < MAX_ATTEMPTS) {
      await sleep(this.#context.clock, POLL_MS, this.#context.signal)
      return this.#readProbes(serviceId, attempt + 1)
    }
    if (!answer.ok) this.#fail(answer.problem)
    const probes = asList(answer.ok ? (answer.value as readonly ApiTask[]) : []).map(raw => {
      const [address = ''] = readTaskAddresses(asObject(raw)).values()
      return { task: readTask(raw), address }
    })
    // Only the first task of a node counts, because a later one has another address.
    const newestFirst = probes.toSorted((one, other) => other.task.createdAt - one.task.createdAt)
    return new Map(newestFirst.map(probe => [probe.task.nodeId, probe]))
  }

  /** `null` if the probe runs. */
  #explainState(probe: Probe | undefined): string | null {
    if (probe === undefined) return 'Swarm started no probe'
    const { state, desired, error, exitCode } = probe.task
    const { image } = this.#setup
    if (state === 'running') return desired === 'running' ? null : 'Swarm stopped the probe'
    if (exitCode === EXIT_NOT_FOUND) return `the tools of BusyBox do not work in ${image}; choose another --image`
    if (/no such image|pull access denied|failed to resolve reference/i.test(error))
      return `can't pull ${image}; choose another --image`
    return isTerminal(state) ? `the probe ended: ${error || state}` : `the probe stayed in the state ${state}`
  }

  async #poll(limitMs: number, isDone: () => Promise<boolean>): Promise<void> {
    await callWithin(this.#context, limitMs, async signal => {
      while (!signal.aborted && !(await isDone())) await sleep(this.#context.clock, POLL_MS, signal)
    })
  }

  #listNodes(): readonly NetworkNode[] {
    return this.#topology.nodes.filter(node => !this.#dropped.has(node))
  }

  #listTargets(): readonly NetworkNode[] {
    return this.#listNodes().filter(node => this.#context.scope.targets.some(({ id }) => id === node.id))
  }

  #listAwaited(): readonly NetworkNode[] {
    const targets = this.#listTargets()
    return this.#listNodes().filter(from => targets.some(to => !this.#measured.has(pairKey(from, to))))
  }

  #dropNodes(explain: (node: NetworkNode) => string | null): void {
    for (const node of this.#listNodes()) {
      const reason = explain(node)
      if (reason !== null) this.#dropped.set(node, reason)
    }
  }

  #fail(problem: EngineProblem): void {
    this.#dropNodes(() => explainEngineProblem(problem))
  }
}
