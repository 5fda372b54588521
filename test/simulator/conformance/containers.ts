import assert from 'node:assert/strict'
import { nextAdvanceAt } from '../../../source/simulator/simulator.ts'
import type { ImageBehaviour } from '../../../source/simulator/state/images.ts'
import { INSTANT, type StageContext } from './build-stage.ts'
import { taskRows } from './task-rows.ts'

/** The behaviour of a container directly after its start. */
export type ContainerOutcome = 'runs' | 'fails' | 'finishes'

/** Advances the time and controls containers. */
export function containers(context: StageContext) {
  const { simulator, world, swarm, api } = context
  const { findTask } = taskRows(context)
  const outcomes = new Map<string, ContainerOutcome[]>()
  const seenTaskIds = new Set<string>()

  const pass = (seconds: number): void => {
    const until = world.now + Math.round(seconds * 1_000)
    for (let due = nextAdvanceAt(world); due !== null && due <= until; due = nextAdvanceAt(world)) {
      api.pass(due - world.now)
      if (outcomes.size > 0) applyOutcomes()
    }
    api.pass(until - world.now)
  }

  const end = (taskId: string, exitCode: number): void => {
    assert.equal(simulator.inject({ kind: 'kill-container', taskId, exitCode }), null)
  }

  return {
    pass,

    passUntil: (isThere: () => boolean, limitSeconds = 600): void => {
      const until = world.now + limitSeconds * 1_000
      while (!isThere()) {
        assert.ok(world.now < until, 'The condition was not met in time')
        pass(0.05)
      }
    },

    /** Sets the behaviour of the next containers of an image. */
    setImageBehaviour: (name: string, behaviour: Partial<ImageBehaviour>): void => {
      const images = world.images as Record<string, ImageBehaviour>
      images[name] = { ...INSTANT, ...behaviour }
    },

    /** Sets the outcomes of the next containers of an image, in order. */
    setOutcomes: (image: string, list: readonly ContainerOutcome[]): void => {
      outcomes.set(image, [...list])
    },

    /** Ends the container that runs in a slot, and waits until the managers have stored the report. */
    fail: (place: string, exitCode = 1): void => {
      end(findTask(place, 'running').id, exitCode)
      pass(0.11)
    },
    finish: (place: string): void => {
      end(findTask(place, 'running').id, 0)
      pass(0.11)
    },

    /** Like `finish`, but does not wait for the report. */
    finishTask: (taskId: string): void => end(taskId, 0),
  }

  /** Applies the planned outcome to each container that has started since the last call. */
  function applyOutcomes(): void {
    for (const { tasks } of Object.values(world.machines)) {
      for (const { taskId, status } of Object.values(tasks)) {
        if (status.state === 'running' && !seenTaskIds.has(taskId)) applyOutcome(taskId)
      }
    }
  }

  function applyOutcome(taskId: string): void {
    seenTaskIds.add(taskId)
    const outcome = outcomes.get(swarm.tasks[taskId]?.spec.ContainerSpec?.Image ?? '')?.shift() ?? 'runs'
    if (outcome !== 'runs') end(taskId, outcome === 'fails' ? 1 : 0)
  }
}
