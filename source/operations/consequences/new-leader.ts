import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { isFailedJob } from '../../swarm/cluster/slots/jobs.ts'
import { type Risk, warning } from '../risks/risk.ts'

/** The failed jobs that run again if this node stops being the leader. */
export function explainRepeatedJobs(nodeId: string, { quorum, services }: Cluster): readonly Risk[] {
  if (quorum.leader?.nodeId !== nodeId) return []
  return services
    .filter(isFailedJob)
    .map(job => warning('runs-again', job, `The next leader runs the failed job ${job.service.name} again`))
}
