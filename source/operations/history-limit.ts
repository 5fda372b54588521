import { formatShellCommand } from '../basics/shell-command.ts'
import { formatCount } from '../basics/text.ts'
import type { ApiCluster } from '../swarm/api/info.ts'
import type { Cluster } from '../swarm/cluster/cluster.ts'
import { hidesCrashLoops, MIN_USEFUL_HISTORY_LIMIT } from '../swarm/rules/history-limit.ts'
import { type Calls, updateSpec } from './changes/calls.ts'
import { type Consequence, info } from './consequences/consequence.ts'
import type { ValueOperationDefinition } from './definition.ts'
import { AWAITING_READING, converged, failed, type Progress, type WatchedOperation } from './progress/progress.ts'
import { danger, SWARM, warning } from './risks/risk.ts'
import { formatPresentValues, parseCount } from './values/typed-value.ts'

/** `limit`: how many tasks Swarm keeps for each slot. The current one counts. */
export type SetHistoryLimit = { readonly kind: 'set-history-limit'; readonly limit: number; readonly name: string }

export const setHistoryLimit: ValueOperationDefinition<SetHistoryLimit> = {
  fields: { limit: 'count', name: 'swarm' },
  value: {
    label: () => 'Tasks to keep per slot',
    hint: (_, { snapshot }) => formatPresentValues([snapshot.swarm.historyLimit]),
    parse: text => parseCount(text, 'tasks', limit => ({ limit })),
    probe: { limit: -1 },
  },
  format: ({ limit }) => `set the history limit to ${limit}`,
  title: ({ limit }) => (limit === 0 ? 'Keep no old tasks?' : `Keep ${formatCount(limit, 'task')} per slot?`),
  guard: ({ limit }, _, { snapshot }) =>
    snapshot.swarm.historyLimit === limit ? `The history limit is already ${limit}` : null,
  isDone: ({ limit }, _, { snapshot }) => snapshot.swarm.historyLimit === limit,
  consequences: explainLimit,
  mayStopTasks: () => false,
  command: ({ limit }) => formatShellCommand(['docker', 'swarm', 'update', '--task-history-limit', String(limit)]),
  calls: setLimit,
  replaces: 'other',
  follow: followLimit,
}

/**
 * Source: moby/swarmkit manager/orchestrator/taskreaper/task_reaper.go, which looks at a slot when a new task comes to it.
 */
function explainLimit({ limit }: SetHistoryLimit, _: null, { snapshot }: Cluster): readonly Consequence[] {
  const { historyLimit } = snapshot.swarm
  // A negative limit keeps all tasks.
  const isLower = limit < historyLimit || historyLimit < 0
  const when = limit === 0 ? 'as soon as they have ended' : 'when their slot gets its next task'
  const loss = limit <= 1 ? "you can't check why a task failed" : "you can't get them back"
  const deletion = danger('history-deleted', SWARM, `Older tasks are deleted with their logs ${when}: ${loss}`)
  return [
    info(`Tasks kept per slot, the current one included: ${historyLimit} → ${limit}`),
    ...(isLower ? [deletion] : []),
    ...(hidesCrashLoops(limit)
      ? [warning('hides-failures', SWARM, `A limit below ${MIN_USEFUL_HISTORY_LIMIT} hides crash loops from swarmtop`)]
      : []),
    info("The limit doesn't apply to jobs, or to services with max_attempts"),
  ]
}

type ApiSwarmSpec = NonNullable<ApiCluster['Spec']>

function setLimit({ limit }: SetHistoryLimit): Calls {
  return updateSpec('/swarm', spec => {
    const { Orchestration }: ApiSwarmSpec = spec
    const changed = { ...Orchestration, TaskHistoryRetentionLimit: limit }
    return { body: { ...spec, Orchestration: changed }, query: NO_ROTATION }
  })
}

/** The tokens and the unlock key stay. Source: docker/cli cli/command/swarm/update.go */
const NO_ROTATION = { rotateWorkerToken: false, rotateManagerToken: false, rotateManagerUnlockKey: false }

function followLimit({ limit }: SetHistoryLimit, { after, version }: WatchedOperation): Progress {
  const { swarm } = after.snapshot
  if (swarm.version <= version) return AWAITING_READING
  return swarm.historyLimit === limit
    ? converged({ kind: 'history-limit', limit })
    : failed({ kind: 'history-limit-changed', limit: swarm.historyLimit })
}
