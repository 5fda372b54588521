import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { createInitialState } from '../../../source/dashboard/state/initial-state.ts'
import type { View } from '../../../source/dashboard/state/screen.ts'
import type { Settings, State, SwarmState, UiState } from '../../../source/dashboard/state/state.ts'
import { updateStatusTimes } from '../../../source/dashboard/state/status-times.ts'
import { updateTaskHistory } from '../../../source/dashboard/state/task-history.ts'
import type { ConnectionStatus } from '../../../source/recording/entry.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { NOW } from './api.ts'
import { clusterOf, wellReading } from './cluster.ts'

const SETTINGS: Settings = {
  source: { kind: 'engine', name: 'prod-eu' },
  hosts: ['ssh://ops@m1'],
  bindings: KEY_ACTIONS,
  intervalMs: 1000,
  isReadOnly: false,
}

/** Fields of any part of the state. */
export type StateChange = Partial<Omit<State, 'swarm' | 'ui'> & SwarmState & UiState>

type StateFields = {
  readonly columns?: number
  readonly rows?: number
  readonly settings?: Partial<Settings>
  /** `null`: there is no reading yet. */
  readonly reading?: Partial<ApiReading> | null
  /** The age of the reading. The swarm was first seen two minutes earlier. */
  readonly readAgoMs?: number
  readonly link?: ConnectionStatus
  readonly view?: Partial<View>
  readonly change?: StateChange
}

/** By default a dashboard of 120×36 cells that shows the overview of a healthy swarm. */
export function stateOf(fields: StateFields = {}): State {
  const { columns = 120, rows = 36, reading = wellReading, readAgoMs = 400, link = { kind: 'live' } } = fields
  const fresh = createInitialState({ settings: { ...SETTINGS, ...fields.settings }, now: NOW, columns, rows })
  const [first] = fresh.ui.navigation.stack
  const cluster = reading === null ? null : clusterOf(reading)
  const receivedAt = NOW - readAgoMs
  return applyChange(
    {
      ...fresh,
      swarm: {
        ...fresh.swarm,
        polling: { ...fresh.swarm.polling, link },
        reading: cluster === null ? null : { cluster, receivedAt, roundTripMs: 12, clockOffsetMs: 0, host: 0 },
        taskHistory:
          cluster === null ? fresh.swarm.taskHistory : updateTaskHistory(fresh.swarm.taskHistory, null, cluster),
        statusTimes:
          cluster === null
            ? fresh.swarm.statusTimes
            : updateStatusTimes(fresh.swarm.statusTimes, cluster, receivedAt - 120_000),
      },
      ui: {
        ...fresh.ui,
        navigation: {
          ...fresh.ui.navigation,
          stack: first === undefined ? [] : [{ ...first, ...fields.view }],
        },
      },
    },
    fields.change ?? {},
  )
}

function applyChange(state: State, change: StateChange): State {
  const of = <T extends object>(part: T): Partial<T> =>
    Object.fromEntries(Object.entries(change).filter(([key]) => key in part)) as Partial<T>
  const { swarm, ui, ...rest } = state
  return { ...rest, ...of(rest), swarm: { ...swarm, ...of(swarm) }, ui: { ...ui, ...of(ui) } }
}
