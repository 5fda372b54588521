import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../../../source/basics/time-units.ts'
import { showSlot } from '../../../../source/dashboard/screens/slots/slot-picture.ts'
import { slotStatusRow } from '../../../../source/dashboard/screens/slots/slot-status.ts'
import { textOfRow } from '../../../../source/text/row.ts'
import { apiService, apiTask } from '../../../helpers/builders/api.ts'
import { serviceNamed, wellReading } from '../../../helpers/builders/cluster.ts'
import { stateOf } from '../../../helpers/builders/state.ts'

/** The old task runs on w1. */
function formatStatus(newTask: Partial<Parameters<typeof apiTask>[0]>, width: number): string {
  const services = [apiService({ name: 'api', image: 'api:2', updateOrder: 'start-first' })]
  const tasks = [
    apiTask({ service: 'api', slot: 1, node: 'w1', image: 'api:1' }),
    apiTask({ service: 'api', slot: 1, image: 'api:2', createdAgoMs: 9 * SECOND_MS, ...newTask }),
  ]
  const state = stateOf({ reading: { ...wellReading, services, tasks } })
  const { cluster } = state.swarm.reading
  const service = serviceNamed(cluster, 'api')
  return textOfRow(slotStatusRow(state, cluster, showSlot(state, service, service.slots[0]), width))
}

describe('the state of a slot in a start-first update is that of the old task, beside whose node it stands', () => {
  const starting = { state: 'starting', node: 'w2' }
  const blocked = { state: 'pending', error: 'no suitable node (insufficient resources on 2 nodes)' }
  const TABLE = [
    [starting, 60, /^Running 60 min +← new on w2: Starting 9 s$/],
    [starting, 30, /^Running, new on w2$/],
    [starting, 18, /^Running, new on w2$/],
    [starting, 17, /^New task starts$/],
    [{ state: 'pending' }, 60, /^Running 60 min +← new task: Pending 9 s$/],
    [{ state: 'pending' }, 21, /^Running, new task$/],
    [blocked, 48, /^Running 60 min +← new task: Pending 9 s: /],
    [blocked, 27, /^Running, new task waits$/],
    [blocked, 15, /^New task waits$/],
  ] as const
  for (const [newTask, width, text] of TABLE)
    test(`${text.source} in ${width} columns`, () => assert.match(formatStatus(newTask, width), text))
})
