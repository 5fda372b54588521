import type { ReactNode } from 'react'
import { compareNaturally } from '../../../basics/text.ts'
import { formatAge } from '../../../swarm/cluster/docker-format.ts'
import { readStackLabel } from '../../../swarm/snapshot/service.ts'
import { readVolumeList, type Volume } from '../../../swarm/snapshot/volume.ts'
import { span } from '../../../text/row.ts'
import { QUIET } from '../../../text/theme/theme.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { type Fact, fact } from '../../components/facts/fact.ts'
import { swarmNow } from '../../state/clock.ts'
import type { State } from '../../state/state.ts'
import { ageColumn, nameColumn } from '../panels/column.ts'
import { createLabelsColumn, labelFacts, labelField } from '../panels/labels.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { createResourceRows } from '../resources/resource-rows.ts'
import { measureWithStatus } from '../resources/resource-status.ts'
import { ResourceTable } from '../resources/resource-table.tsx'
import { USED_BY_COLUMN } from '../resources/used-by-column.ts'
import { usersOfVolume } from '../resources/volume-users.ts'

type VolumeRow = { readonly volume: Volume; readonly usedBy: readonly string[] | null }

/** The volumes of the current engine. Other nodes' volumes cannot be read through it, so the border names the engine. */
export const VOLUMES: PanelDefinition<VolumeRow, 'volumes'> = {
  name: 'volumes',
  title: 'Volumes',
  isCounted: true,
  command: { aliases: ['volume', 'vol'], argument: ['volume'], description: 'volumes of this engine, or one by name' },
  needs: [{ kind: 'volumes' }],
  rows: createResourceRows({ kind: 'volumes' }, (answer, cluster) =>
    readVolumeList(answer)
      .map(volume => ({ volume, usedBy: usersOfVolume(volume, cluster) }))
      .toSorted((one, other) => compareNaturally(one.volume.name, other.volume.name)),
  ),
  idOf: ({ volume }) => volume.name,
  fieldsOf: ({ volume, usedBy }) => ({
    name: volume.name,
    driver: volume.driver,
    scope: volume.scope,
    mount: volume.mountPoint,
    stack: readStackLabel(volume.labels),
    used: usedBy?.join(' ') ?? '',
    label: labelField(volume.labels),
  }),
  columns: [
    nameColumn('name', 16, ({ volume }) => volume.name),
    {
      name: 'driver',
      title: 'DRIVER',
      rank: 2,
      minWidth: 8,
      yieldsToNames: true,
      sortBy: ({ volume }) => volume.driver,
      cell: ({ volume }) => span(volume.driver),
    },
    {
      name: 'scope',
      title: 'SCOPE',
      rank: 6,
      isMinor: true,
      isOptional: true,
      sortBy: ({ volume }) => volume.scope,
      // Nearly all volumes are local.
      cell: ({ volume }) => span(volume.scope === 'local' ? '' : volume.scope),
    },
    USED_BY_COLUMN,
    { ...ageColumn('created', 4, ({ volume }) => volume.createdAt), isMinor: true, isOptional: true },
    {
      name: 'mount',
      title: 'MOUNT POINT',
      rank: 3,
      isMinor: true,
      minWidth: 16,
      keepsEnds: true,
      sortBy: ({ volume }) => volume.mountPoint,
      cell: ({ volume }) => span(volume.mountPoint, QUIET),
    },
    createLabelsColumn(5, ({ volume }) => volume.labels),
  ],
  opens: ({ volume }) => ({ kind: 'inspect', ref: { kind: 'volume', id: volume.name } }),
  inspects: ({ volume }) => ({ kind: 'volume', id: volume.name }),
  empty: state => `No volumes on ${engineName(state)}: docker volume create makes one`,
  measure: ({ state, area }) => measureWithStatus(state, VOLUMES, { kind: 'volumes' }, area),
  Component: Volumes,
}

function Volumes(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const hasClusterVolumes = VOLUMES.rows(state).some(({ volume }) => volume.clusterVolume !== null)
  const note = `on ${engineName(state)}${hasClusterVolumes ? ', and cluster volumes' : ' only'}`
  return <ResourceTable panel={VOLUMES} pane={pane} resource={{ kind: 'volumes' }} note={note} />
}

export const volumeFacts = (state: State, volume: Volume): readonly Fact[] => [
  volume.clusterVolume === null ? fact('node', span(engineName(state))) : fact('scope', span('cluster volume')),
  fact('driver', span(volume.driver)),
  fact('created', span(formatAge(volume.createdAt, swarmNow(state)) || 'unknown')),
  ...(volume.clusterVolume === null ? [fact('mount point', span(volume.mountPoint))] : []),
  ...labelFacts('Labels', volume.labels),
]

const engineName = ({ swarm: { reading } }: State): string => reading?.cluster.snapshot.self.name ?? ''
