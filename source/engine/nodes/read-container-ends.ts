import { maskLogLines } from '../../swarm/logs/tail.ts'
import type { ContainerEnd, ContainerEnds } from '../../swarm/snapshot/container-end.ts'
import { asList, asObject, asText, asTexts } from '../../swarm/snapshot/read-field.ts'
import { listSpecValues } from '../../swarm/snapshot/spec-values.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { type EngineResult, okResult } from '../engine.ts'
import type { EngineClient } from '../http/client.ts'
import { AN_OBJECT, requestTyped } from '../http/request.ts'

/** Inspects the containers of tasks that have ended on this engine. A refusal counts as a removed container. */
export async function readContainerEnds(
  client: EngineClient,
  tasks: readonly Pick<Task, 'id' | 'containerId'>[],
  signal: AbortSignal,
): Promise<EngineResult<ContainerEnds>> {
  const ends = new Map<string, ContainerEnd | null>()
  for (const { id, containerId } of tasks) {
    const container = encodeURIComponent(containerId)
    const answer = await requestTyped<InspectedContainer>(client, {
      path: `/containers/${container}/json`,
      run: docker => docker.getContainer(container).inspect(),
      shape: AN_OBJECT,
      signal,
    })
    if (!answer.ok && answer.problem.kind !== 'http') return answer
    ends.set(id, answer.ok ? readContainerEnd(answer.value) : null)
  }
  return okResult(ends)
}

/** The answer to `GET /containers/{id}/json`. */
type InspectedContainer = {
  readonly State?: {
    readonly OOMKilled?: boolean
    readonly Health?: InspectedHealth | undefined
  }
  readonly Config?: {
    readonly Image?: string
    readonly Env?: string[]
    readonly Cmd?: string[]
    readonly Healthcheck?: { readonly Test?: string[] | undefined; readonly Retries?: number | undefined } | undefined
  }
}

type InspectedHealth = {
  readonly FailingStreak?: number
  readonly Log?: readonly { readonly ExitCode?: number; readonly Output?: string }[]
}

/**
 * Counts the failed checks, because the engine marks every stopped container with a check as unhealthy. The stop can
 * interrupt a further check, which then has no output.
 * Source: moby/moby daemon/health.go (handleProbeResult), container/health.go (CloseMonitorChannel)
 */
export function readContainerEnd({ State, Config }: InspectedContainer): ContainerEnd {
  const { OOMKilled, Health } = asObject(State)
  const { FailingStreak = 0, Log } = asObject(Health)
  const { Image, Env, Cmd, Healthcheck } = asObject(Config)
  const retries = asObject(Healthcheck).Retries || DEFAULT_RETRIES
  const failed = FailingStreak < retries ? [] : asList(Log).slice(-FailingStreak).map(asObject)
  const last = failed.findLast(({ Output }) => asText(Output).trim() !== '') ?? failed[0]
  const check = { Test: asTexts(asObject(Healthcheck).Test) }
  const ContainerSpec = { Image: asText(Image), Env: asTexts(Env), Args: asTexts(Cmd), Healthcheck: check }
  const known = listSpecValues([{ TaskTemplate: { ContainerSpec } }])
  return {
    isOutOfMemory: OOMKilled === true,
    failedCheck:
      last === undefined
        ? null
        : { exitCode: Number(last.ExitCode), lines: maskLogLines(splitOutput(last.Output), known) },
  }
}

const DEFAULT_RETRIES = 3

/** The progress meter of curl ends its lines with a carriage return. */
const splitOutput = (output: string | undefined): readonly string[] => asText(output).split(/[\r\n]+/)
