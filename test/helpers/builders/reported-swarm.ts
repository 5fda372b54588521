import type { TestContext } from 'node:test'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { Cluster } from '../../../source/swarm/cluster/cluster.ts'
import { type FakeEngine, type Replies, startFakeEngine } from '../servers/fake-engine.ts'
import { apiReading } from './api.ts'
import { clusterOf } from './cluster.ts'

/** A state of a swarm that people have reported, as the engine of one of its managers answers. */
export type ReportedSwarm = {
  readonly reading: Partial<ApiReading>
  /** Answers that no reading has in it: the other lists, errors, and calls without an answer (`NO_ANSWER`). */
  readonly replies?: Replies
}

/** The cluster that a reading of this engine gives, as if every call had an answer. */
export const reportedCluster = ({ reading }: ReportedSwarm): Cluster => clusterOf(reading)

/** Starts an engine that answers as in this case, for tests of the whole program. */
export function serveReportedSwarm(test: TestContext, { reading, replies = {} }: ReportedSwarm): Promise<FakeEngine> {
  const { info, version, nodes, services, tasks } = apiReading(reading)
  return startFakeEngine(test, {
    '/info': info,
    '/version': version,
    '/nodes': nodes,
    '/services': services,
    '/tasks': tasks,
    '/networks': [],
    '/secrets': [],
    '/configs': [],
    '/volumes': { Volumes: [], Warnings: null },
    '/events': (_request, response) => response.writeHead(200).flushHeaders(),
    ...replies,
  })
}

/** The call is accepted and stays open. */
export const NO_ANSWER: Replies[string] = () => {}
