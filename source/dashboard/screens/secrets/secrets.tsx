import type { ReactNode } from 'react'
import { compareNaturally } from '../../../basics/text.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { formatAge } from '../../../swarm/cluster/docker-format.ts'
import { findSecretUse, formatSecretUse, type SecretUse } from '../../../swarm/cluster/secret-use.ts'
import { readSecretList, type Secret } from '../../../swarm/snapshot/secret.ts'
import { readStackLabel } from '../../../swarm/snapshot/service.ts'
import { span } from '../../../text/row.ts'
import { QUIET, WARNING } from '../../../text/theme/theme.ts'
import { type Fact, fact } from '../../components/facts/fact.ts'
import { swarmNow } from '../../state/clock.ts'
import type { State } from '../../state/state.ts'
import type { Column } from '../panels/column.ts'
import { ageColumn, nameColumn } from '../panels/column.ts'
import { createLabelsColumn, labelFacts, labelField } from '../panels/labels.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { createResourceRows } from '../resources/resource-rows.ts'
import { measureWithStatus } from '../resources/resource-status.ts'
import { ResourceTable } from '../resources/resource-table.tsx'
import { usersOfConfig, usersOfSecret } from '../resources/used-by.ts'
import { USED_BY_COLUMN } from '../resources/used-by-column.ts'

/** A secret or a config, and the services that use it. */
type SecretRow = { readonly secret: Secret; readonly usedBy: readonly string[]; readonly use: SecretUse | null }

const COLUMNS: readonly Column<SecretRow>[] = [
  nameColumn('name', 16, ({ secret }) => secret.name),
  ageColumn('created', 2, ({ secret }) => secret.createdAt),
  { ...ageColumn('updated', 3, ({ secret }) => secret.updatedAt), isMinor: true },
  {
    name: 'driver',
    title: 'DRIVER',
    rank: 4,
    isMinor: true,
    minWidth: 8,
    isOptional: true,
    sortBy: ({ secret }) => secret.driver,
    cell: ({ secret }) => span(secret.driver),
  },
  {
    ...USED_BY_COLUMN,
    sortBy: ({ use, usedBy }) => (use === null ? -1 : usedBy.length),
    cell: (row, context) =>
      row.usedBy.length > 0
        ? (USED_BY_COLUMN.cell?.(row, context) ?? [])
        : span(formatUse(row), row.use === null ? WARNING : QUIET),
  },
  {
    name: 'id',
    title: 'ID',
    rank: 6,
    isMinor: true,
    minWidth: 12,
    sortBy: ({ secret }) => secret.id,
    cell: ({ secret }) => span(secret.id, QUIET),
  },
  createLabelsColumn(5, ({ secret }) => secret.labels),
]

export const SECRETS: PanelDefinition<SecretRow, 'secrets'> = {
  name: 'secrets',
  title: 'Secrets',
  command: {
    aliases: ['secret', 'sec'],
    argument: ['secret'],
    description: 'secrets, one by name, or: create, rotate, rm, prune',
  },
  empty: 'No secrets yet. :secret create makes one',
  opens: ({ secret }) => ({ kind: 'inspect', ref: { kind: 'secret', id: secret.id } }),
  inspects: ({ secret }) => ({ kind: 'secret', id: secret.id }),
  measure: ({ state, area }) => measureWithStatus(state, SECRETS, { kind: 'secrets' }, area),
  Component: Secrets,
  ...listLikeSecrets('secrets', usersOfSecret),
}

export const CONFIGS: PanelDefinition<SecretRow, 'configs'> = {
  name: 'configs',
  title: 'Configs',
  command: {
    aliases: ['config', 'cfg'],
    argument: ['config'],
    description: 'configs, one by name, or: create, edit, rotate, rm, prune',
  },
  empty: 'No configs yet. :config create makes one',
  opens: ({ secret }) => ({ kind: 'inspect', ref: { kind: 'config', id: secret.id } }),
  inspects: ({ secret }) => ({ kind: 'config', id: secret.id }),
  measure: ({ state, area }) => measureWithStatus(state, CONFIGS, { kind: 'configs' }, area),
  Component: Configs,
  ...listLikeSecrets('configs', usersOfConfig),
}

function Secrets(pane: PaneProps): ReactNode {
  return <ResourceTable panel={SECRETS} pane={pane} resource={{ kind: 'secrets' }} />
}

function Configs(pane: PaneProps): ReactNode {
  return <ResourceTable panel={CONFIGS} pane={pane} resource={{ kind: 'configs' }} />
}

function formatUse({ use, usedBy }: Omit<SecretRow, 'secret'>): string {
  if (use === null) return 'unused'
  return use.by === 'spec' ? usedBy.join(' ') : formatSecretUse(use)
}

export const secretFacts = (state: State, secret: Secret): readonly Fact[] => [
  fact('created', span(formatAge(secret.createdAt, swarmNow(state)) || 'unknown')),
  fact('last change', span(formatAge(secret.updatedAt, swarmNow(state)) || 'unknown')),
  fact('driver', secret.driver === '' ? span('the swarm itself', QUIET) : span(secret.driver)),
  fact('ID', span(secret.id)),
  ...labelFacts('Labels', secret.labels),
]

/** The API describes secrets and configs in the same way. */
function listLikeSecrets(kind: 'secrets' | 'configs', usersOf: (id: string, cluster: Cluster) => readonly string[]) {
  return {
    isCounted: true,
    // During a search in the past, `n` goes to the next hit.
    keys: ({ past }: State) => (past?.searchText ? [] : (['secret'] as const)),
    needs: [{ kind }],
    rows: createResourceRows({ kind }, (answer, cluster) =>
      readSecretList(answer)
        .map(secret => ({ secret, usedBy: usersOf(secret.id, cluster), use: findSecretUse(secret.id, cluster) }))
        .toSorted((one, other) => compareNaturally(one.secret.name, other.secret.name)),
    ),
    idOf: ({ secret }: SecretRow) => secret.id,
    fieldsOf: ({ secret, ...row }: SecretRow) => ({
      name: secret.name,
      id: secret.id,
      driver: secret.driver,
      stack: readStackLabel(secret.labels),
      used: formatUse(row),
      label: labelField(secret.labels),
    }),
    columns: COLUMNS,
  }
}
