import type { ReactNode } from 'react'
import { formatCount } from '../../../basics/text.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { formatShortImage } from '../../../swarm/cluster/docker-format.ts'
import { servicesByStack } from '../../../swarm/cluster/stacks.ts'
import { describeUpdate } from '../../../swarm/cluster/updates/updates.ts'
import { joinRows, type Row, span } from '../../../text/row.ts'
import { DANGER, GOOD, PLAIN, QUIET, STRONG, updateLook, WARNING } from '../../../text/theme/theme.ts'
import type { Area } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Line } from '../../components/line.tsx'
import { formatRunningCount, isStale } from '../../state/last-known.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { slotsDetail } from '../details/details.tsx'
import { NETWORKS } from '../networks/networks.tsx'
import { layoutTwo } from '../panels/layout.ts'
import type { ScreenDefinition, ScreenLayout } from '../panels/panel.ts'
import { Summary } from '../panels/panes.tsx'
import { SERVICES } from '../services/services.tsx'
import { formatStopped } from '../services/stack-health.ts'
import { findStack, type StackRow } from '../stacks/stacks.tsx'
import { selectedTaskDetails } from '../tasks/task-details.ts'
import { TASKS } from '../tasks/tasks.tsx'

/** The page of a stack. */
export const STACK_SCREEN = {
  name: 'stack',
  panels: [SERVICES, TASKS, NETWORKS],
  needs: () => [{ kind: 'networks' }],
  exists: ({ ref }, cluster) => ref?.kind === 'stack' && servicesByStack(cluster).has(ref.id),
  layout: layoutStack,
  Summary: StackSummary,
  details: (state, shown) => [...selectedTaskDetails(state, shown), ...slotsDetail('Slots', SERVICES.rows(state))],
} as const satisfies ScreenDefinition

function StackSummary({ height }: { readonly height: number }): ReactNode {
  const state = useDashboardState()
  const { ref } = currentView(state).screen
  const cluster = state.swarm.reading?.cluster
  const stack = ref?.kind === 'stack' ? findStack(state, ref.id) : null
  if (stack === null || cluster === undefined) return null
  const images = new Set(stack.services.map(({ service }) => formatShortImage(service.image)))
  return (
    <Summary height={height} title={stack.id === '' ? 'Services without a stack' : `Stack ${stack.id}`}>
      <Line>{countsRow(stack, isStale(state))}</Line>
      <Line>{problemRow(stack, cluster)}</Line>
      <Line>{[span('images ', QUIET), span([...images].join(', '))]}</Line>
    </Summary>
  )
}

function layoutStack(state: State, body: Area): ScreenLayout {
  return layoutTwo(body, currentView(state).focus, {
    upper: SERVICES,
    rows: SERVICES.rows(state).length + 1,
    lower: [TASKS],
    beside: [NETWORKS],
    shownBeside: null,
  })
}

function countsRow({ services, running, desired, tasks, ended, networks }: StackRow, isLastKnown: boolean): Row {
  return joinRows([
    [span(formatCount(services.length, 'service'), STRONG)],
    [span(formatRunningCount(running, desired, isLastKnown), running < desired ? WARNING : GOOD)],
    [span(formatCount(tasks, 'task')), span(ended === 0 ? '' : ` (${ended} ended)`, QUIET)],
    ...(networks === null ? [] : [[span(formatCount(networks, 'network'))]]),
  ])
}

/** The services below their target, then the running updates. */
function problemRow({ services, belowTarget, unfinishedUpdates }: StackRow, cluster: Cluster): Row {
  const parts: readonly Row[] = [
    ...belowTarget.map(
      (entry): Row => [
        span(`${entry.service.name} ${entry.running}/${entry.desired}`, entry.running === 0 ? DANGER : WARNING),
      ],
    ),
    ...unfinishedUpdates.flatMap((entry): readonly Row[] => {
      const { name, update } = entry.service
      const described = describeUpdate(entry, cluster)
      return update === null || described === null
        ? []
        : [[span(`${name} `, PLAIN), span(described.text, updateLook(update.state, described.problem))]]
    }),
  ]
  const stopped = formatStopped(services)
  if (parts.length === 0 && stopped !== '')
    return [span(stopped, STRONG), span('  :start restores the replicas', QUIET)]
  return parts.length === 0
    ? [span('nothing below target', GOOD)]
    : [...(belowTarget.length > 0 ? [span('below target: ', QUIET)] : []), ...joinRows(parts)]
}
