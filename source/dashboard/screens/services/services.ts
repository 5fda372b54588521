import { memoize } from '../../../basics/memoize.ts'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import {
  formatImage,
  formatLabels,
  formatReplicas,
  formatServiceMode,
  formatServicePorts,
  formatShortReplicas,
} from '../../../swarm/cluster/docker-format.ts'
import { describeUpdate } from '../../../swarm/cluster/updates.ts'
import { stackOf } from '../../../swarm/snapshot/service.ts'
import { type Row, type Span, span } from '../../drawing/row.ts'
import { DANGER, glyphsOf, PLAIN, STRONG, updateLook, WARNING } from '../../drawing/theme.ts'
import { keyHint } from '../../state/key-hints.ts'
import { currentView, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import type { CellContext } from '../column.ts'
import { drawTable } from '../draw-table.ts'
import type { Panel, PanelContext } from '../panel.ts'
import { labelField, listRows } from '../rows.ts'

/** The services as `docker service ls` lists them. On the screen of a stack, only those of the stack. */
export const SERVICES: Panel<ClusterService, 'services'> = {
  name: 'services',
  title: 'Services',
  isCounted: true,
  command: { aliases: ['service', 'svc'], argument: ['service'], description: 'services, or one by name' },
  keys: ['service'],
  rows: listServices,
  idOf: ({ service }) => service.id,
  fieldsOf: ({ service }) => ({
    name: service.name,
    service: service.name,
    stack: stackOf(service),
    mode: service.mode.kind,
    image: service.image,
    state: service.update?.state ?? '',
    label: labelField(service.labels),
  }),
  columns: [
    {
      name: 'name',
      title: 'NAME',
      rank: 0,
      minWidth: 12,
      sortBy: ({ service }) => service.name,
      nameOf: ({ service }) => service.name,
      cell: ({ service }) => span(service.name, STRONG),
    },
    {
      name: 'mode',
      title: 'MODE',
      rank: 4,
      minWidth: 10,
      sortBy: ({ service }) => service.mode.kind,
      cell: ({ service }) => span(formatServiceMode(service)),
    },
    {
      name: 'replicas',
      title: 'REPLICAS',
      rank: 1,
      isRight: true,
      sortBy: ({ running, desired }) => (desired === 0 ? 1 : running / desired),
      cell: drawReplicas,
    },
    {
      name: 'image',
      title: 'IMAGE',
      rank: 3,
      minWidth: 10,
      keepsEnd: true,
      sortBy: ({ service }) => service.image,
      cell: ({ service }) => span(formatImage(service.image)),
    },
    {
      name: 'update',
      title: 'UPDATE',
      rank: 2,
      sortBy: ({ service }) => service.update?.state ?? '~',
      cell: drawUpdate,
    },
    {
      name: 'ports',
      title: 'PORTS',
      rank: 5,
      minWidth: 14,
      isOptional: true,
      sortBy: ({ service }) => service.ports[0]?.published ?? 0,
      cell: ({ service }) => span(formatServicePorts(service)),
    },
    {
      name: 'labels',
      title: 'LABELS',
      rank: 6,
      minWidth: 12,
      isOptional: true,
      isShown: isOwnScreen,
      sortBy: ({ service }) => labelField(service.labels),
      cell: ({ service }) => span(formatLabels(service.labels)),
    },
  ],
  opens: ({ service }) => screenOf({ kind: 'service', id: service.id }),
  inspects: ({ service }) => ({ kind: 'service', id: service.id }),
  empty: state =>
    `No services yet${state.past === null && !state.settings.isReadOnly ? keyHint(state, 'create-service', key => `: ${key} creates one`) : ''}`,
  draw: context => drawTable(SERVICES, context, { note: drawShortageNote(context) }),
}

function listServices(state: State): readonly ClusterService[] {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return NONE
  const { screen } = currentView(state)
  return screen.ref?.kind === 'stack' ? (servicesByStack(cluster).get(screen.ref.id) ?? NONE) : cluster.services
}

const NONE: readonly ClusterService[] = []

/** `''` holds the services that are in no stack. */
export const servicesByStack = memoize(
  (cluster: Cluster): ReadonlyMap<string, readonly ClusterService[]> =>
    Map.groupBy(cluster.services, ({ service }) => stackOf(service)),
)

function isOwnScreen(state: State): boolean {
  return currentView(state).screen.kind === 'services'
}

function drawShortageNote({ state, looks }: PanelContext): Row {
  const count = listRows(state, SERVICES).filter(({ isBelowTarget }) => isBelowTarget).length
  return count === 0 ? [] : [span(`${glyphsOf(looks).warning} ${count} below target`, WARNING)]
}

function drawReplicas(entry: ClusterService, { state, looks }: CellContext): Span {
  const text = isOwnScreen(state) ? formatReplicas(entry) : formatShortReplicas(entry)
  if (!entry.isBelowTarget) return span(text)
  return span(`${glyphsOf(looks).warning} ${text}`, entry.running === 0 ? DANGER : WARNING)
}

function drawUpdate(entry: ClusterService, { state }: CellContext): Span {
  const { update } = entry.service
  const cluster = state.swarm.reading?.cluster
  const described = cluster === undefined ? null : describeUpdate(entry, cluster)
  if (update === null || described === null) return span('')
  const isDone = update.state === 'completed' && described.problem === null
  return span(`${described.text}${described.counts}`, isDone ? PLAIN : updateLook(update.state, described.problem))
}
