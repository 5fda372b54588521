import type { Clock } from '../basics/clock.ts'
import { applyChanges, diffLists, type Groups, sortById, updateGroups } from '../basics/sorted-lists.ts'
import type { ApiTask } from '../swarm/api/task.ts'
import type { EngineCall, EngineClient } from './client.ts'
import { type EngineResult, okResult } from './engine.ts'
import { ListParser } from './list-parser.ts'
import { requestList } from './request.ts'

type ReadOptions = Pick<EngineCall, 'signal'> & { readonly onProgress: () => void; readonly clock: Clock }

/** Reads all tasks of a swarm, or only those of some services, and returns all tasks in both cases. */
export class TaskReader {
  readonly #client: EngineClient
  readonly #list = new ListParser<ApiTask>()
  #tasks: readonly ApiTask[] | null = null
  /** Made when a part is read, so never for a small swarm. */
  #index: TaskIndex = { tasks: [], byService: new Map() }

  constructor(client: EngineClient) {
    this.#client = client
  }

  /**
   * `services`: the IDs of the services whose tasks are read again, or `null` for all tasks. The first call always
   * reads all.
   */
  async read(services: readonly string[] | null, options: ReadOptions): Promise<EngineResult<readonly ApiTask[]>> {
    if (services === null || this.#tasks === null) return this.#readAll(options)
    // An empty filter would return all tasks.
    if (services.length === 0) return okResult(this.#tasks)
    const part = await this.#request({ ...options, query: { filters: { service: services } } }, true)
    // If one of the services has been removed, the engine refuses the call.
    if (!part.ok) return part.problem.kind === 'http' ? this.#readAll(options) : part
    this.#index = replaceTasks(updateIndex(this.#index, this.#tasks), new Set(services), part.value)
    this.#tasks = this.#index.tasks
    return okResult(this.#tasks)
  }

  async #readAll(options: ReadOptions): Promise<EngineResult<readonly ApiTask[]>> {
    const all = await this.#request(options, false)
    if (all.ok) this.#tasks = all.value
    return all
  }

  #request(
    options: ReadOptions & Pick<EngineCall, 'query'>,
    isPart: boolean,
  ): Promise<EngineResult<readonly ApiTask[]>> {
    return requestList(this.#client, { method: 'GET', path: '/tasks', ...options }, this.#list, isPart)
  }
}

/** `tasks`: sorted by ID, as the engine sends them. */
type TaskIndex = { readonly tasks: readonly ApiTask[]; readonly byService: Groups<ApiTask> }

function updateIndex(index: TaskIndex, all: readonly ApiTask[]): TaskIndex {
  const tasks = sortById(all, idOf, index.tasks)
  const changes = diffLists(index.tasks, tasks, idOf)
  return { tasks, byService: updateGroups(index.byService, changes, serviceOf, idOf).groups }
}

/**
 * Replaces the tasks of these services. The list stays the same object if nothing has changed. `answered` may contain
 * tasks of other services, because a proxy may remove the filter.
 */
function replaceTasks(index: TaskIndex, services: ReadonlySet<string>, answered: readonly ApiTask[]): TaskIndex {
  const before = [...services].flatMap(id => index.byService.get(id) ?? [])
  const after = answered.filter(task => services.has(serviceOf(task)))
  const changes = diffLists(sortById(before, idOf), sortById(after, idOf), idOf)
  return {
    tasks: applyChanges(index.tasks, changes, idOf),
    byService: updateGroups(index.byService, changes, serviceOf, idOf).groups,
  }
}

const idOf = ({ ID }: ApiTask): string => ID
const serviceOf = ({ ServiceID = '' }: ApiTask): string => ServiceID
