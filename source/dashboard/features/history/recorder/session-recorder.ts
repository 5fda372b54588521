import QuickLRU from 'quick-lru'
import { identifyTemplate, NO_TEMPLATES, type Templates } from '../../../../recording/record-templates.ts'
import type { Task } from '../../../../swarm/snapshot/task.ts'
import type { TaskTemplate } from '../../../../swarm/snapshot/task-template.ts'
import type { AppEvent } from '../../../state/event.ts'
import type { State } from '../../../state/state.ts'
import { createDeletedTaskMapper } from '../../../state/task-history.ts'
import { type DerivedState, initialDerivedState } from '../replay/derived-state.ts'
import { createTimeline, type Timeline, type TimelineLimits } from '../replay/timeline.ts'
import { createLineBuilder, type LineBuilder, limitBacklog } from './line-builder.ts'
import { observeStep } from './observe-step.ts'

/** Records the live dashboard in memory, so that the user can look back without a recording. */
export type SessionRecorder = {
  readonly timeline: Timeline
  /** Records one event of the program and its effect on the live state. Returns at once and never throws. */
  readonly observe: (event: AppEvent, before: State, after: State) => void
  /** Resolves when everything observed so far is in the timeline. */
  readonly whenDone: () => Promise<void>
}

/** The timeline shares the derived state with the program's own state, so that it takes no extra memory. */
export function createSessionRecorder(limits: TimelineLimits): SessionRecorder {
  const waiting: { readonly at: number; readonly derived: DerivedState }[] = []
  let derived = initialDerivedState(0)
  let hasFailed = false
  /** By service ID. The recorder drops those of a removed service, whose past stays visible. */
  const removedTemplates = new QuickLRU<string, ReadonlyMap<string, TaskTemplate>>({ maxSize: MAX_REMOVED_SERVICES })
  let caches = NO_TEMPLATES.caches
  const keepTemplates = (next: Templates['caches']): void => {
    if (next === caches) return
    for (const [id, { byVersion }] of caches) if (!next.has(id)) removedTemplates.set(id, byVersion)
    caches = next
  }
  // The version of a real spec depends on its secrets, so it differs from that of the recorded spec.
  const withRecordedTemplate = (task: Task): Task => {
    const templates = caches.get(task.serviceId)?.byVersion ?? removedTemplates.get(task.serviceId)
    const template = templates?.get(identifyTemplate(task.template)) ?? task.template
    return identifyTemplate(template) === identifyTemplate(task.template) ? task : { ...task, template }
  }
  const asRecorded = createDeletedTaskMapper(withRecordedTemplate)
  const timeline = createTimeline({ limits, derivedState: () => withoutCaches(derived), asRecorded })
  const lineBuilder: LineBuilder = createLineBuilder({
    tool: '',
    onLines: ({ lines }) => {
      keepTemplates(lineBuilder.templates().caches)
      for (const line of lines) {
        derived = takeDerivedBefore(line.at) ?? derived
        timeline.append(line)
      }
    },
    onError: () => {
      hasFailed = true
    },
  })

  /**
   * Returns the derived state before the event at this time, and drops the waiting events up to it; `null` if there is
   * none.
   */
  function takeDerivedBefore(at: number): DerivedState | null {
    const index = waiting.findIndex(event => event.at === at)
    return index < 0 ? null : (waiting.splice(0, index + 1).at(-1)?.derived ?? null)
  }

  return {
    timeline,
    observe: (event, before, after) => {
      if (hasFailed) return
      const observation = observeStep(event, before, after)
      if (observation !== null) {
        waiting.push({ at: observation.at, derived: derivedStateOf(before) })
        limitBacklog(waiting)
        lineBuilder.add(observation)
      } else if (waiting.length === 0) timeline.extendTo(event.now)
    },
    whenDone: lineBuilder.whenDone,
  }
}

const MAX_REMOVED_SERVICES = 1_000

/** Screens cache results by these lists. A checkpoint with the same lists would keep those results for hours. */
const withoutCaches = (derived: DerivedState): DerivedState => ({
  ...derived,
  journal: [...derived.journal],
  trends: [...derived.trends],
})

const derivedStateOf = ({
  swarm: { statusTimes, journal, taskHistory, trends, nodeReports, polling },
}: State): DerivedState => ({
  statusTimes,
  journal,
  taskHistory,
  trends,
  nodeReports,
  link: polling.link,
})
