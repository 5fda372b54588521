import { assertNever } from '../basics/assert-never.ts'
import type { CommandPlan } from '../operations/commands/command-plan.ts'
import type { MaintenancePlan, MaintenancePlanRequest } from '../operations/maintenance/maintenance-plan.ts'
import type { Operation } from '../operations/operation.ts'
import type { Plan } from '../operations/plan/plan.ts'
import type { WhatIfPart, WhatIfRequest } from '../operations/what-if/what-if-case.ts'
import type { ApiReading } from '../swarm/api/info.ts'
import type { WatchedReading } from '../swarm/snapshot/seen-state.ts'
import type { CommandEnd } from './commands/build-command-plan.ts'
import { type CommandCopy, openCommandCopy, type WhatIfOptions } from './commands/command-copy.ts'
import type { CopyAnswer, CopyRequest } from './commands/command-trial.ts'
import type { ExistingIds, InitialSwarm } from './initial-swarm.ts'
import { planMaintenance } from './plan-maintenance.ts'
import { planOperations } from './plan-operations.ts'
import { findCases } from './what-if/find-cases.ts'

export type ReadingList = 'nodes' | 'services' | 'tasks'

type ReadingHeader = Omit<WatchedReading, ReadingList>

/** A message to the worker: first a reading in parts, then the operations or the command to simulate on it. */
export type PlanWorkerMessage =
  /** Starts a new reading. */
  | ({ readonly kind: 'begin' } & ReadingHeader)
  | { readonly kind: 'add'; readonly list: ReadingList; readonly items: readonly object[] }
  | {
      readonly kind: 'request-plan'
      readonly operations: readonly Operation[]
      readonly existingIds: ExistingIds | null
    }
  | { readonly kind: 'plan-maintenance'; readonly request: MaintenancePlanRequest }
  /** Answered with several `WhatIfPart`s. */
  | { readonly kind: 'what-if'; readonly request: WhatIfRequest }
  /** The calls of a `CommandCopy`. */
  | { readonly kind: 'open-copy'; readonly objects: Omit<InitialSwarm, 'reading'> }
  | { readonly kind: 'answer'; readonly request: CopyRequest }
  | { readonly kind: 'finish'; readonly end: CommandEnd; readonly whatIf: WhatIfOptions | undefined }

export type PlanWorkerAnswer = { readonly plan: Plan }
/** One for each message `answer` and `finish`, in their order. */
type CopyWorkerAnswer = CopyAnswer | CommandPlan | null

type ReadingLists = { [List in ReadingList]: ApiReading[List][number][] }

/** Handles the messages to the worker. The last reading is kept for further plans. */
export function createPlanMessageHandler(
  answer: (answer: PlanWorkerAnswer | CopyWorkerAnswer | MaintenancePlan | WhatIfPart) => void,
): (message: PlanWorkerMessage) => void {
  let header: ReadingHeader = { info: {}, version: {} }
  let lists: ReadingLists = { nodes: [], services: [], tasks: [] }
  let copy: CommandCopy | null = null
  return message => {
    switch (message.kind) {
      case 'begin': {
        const { kind: _, ...rest } = message
        header = rest
        lists = { nodes: [], services: [], tasks: [] }
        return
      }
      case 'add':
        ;(lists[message.list] as object[]).push(...message.items)
        return
      case 'request-plan': {
        const { operations, existingIds } = message
        return answer({ plan: planOperations({ reading: { ...header, ...lists }, operations, existingIds }) })
      }
      case 'plan-maintenance':
        return answer(planMaintenance({ ...header, ...lists }, message.request))
      case 'what-if':
        for (const part of findCases({ ...header, ...lists }, message.request)) answer(part)
        return
      case 'open-copy':
        copy = openCommandCopy({ ...message.objects, reading: { ...header, ...lists } })
        return
      case 'answer':
        return answer(copy?.answer(message.request) ?? null)
      case 'finish':
        return answer(copy?.finish(message.end, message.whatIf) ?? null)
      default:
        assertNever(message)
    }
  }
}
