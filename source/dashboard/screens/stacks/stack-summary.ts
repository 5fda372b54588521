import { formatCount } from '../../../basics/text.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { formatImage } from '../../../swarm/cluster/docker-format.ts'
import { describeUpdate } from '../../../swarm/cluster/updates.ts'
import { joinRows, type Row, span } from '../../components/text/row.ts'
import {
  DANGER,
  GOOD,
  glyphsOf,
  type Looks,
  PLAIN,
  QUIET,
  STRONG,
  updateLook,
  WARNING,
} from '../../components/theme/theme.ts'
import type { StackRow } from './stacks.ts'

/** The sizes, the problems and the images of a stack, one row each. */
export function stackSummary(row: StackRow, cluster: Cluster, looks: Looks): readonly Row[] {
  const between = span(` ${glyphsOf(looks).separator} `, QUIET)
  const counts: readonly Row[] = [
    [span(formatCount(row.services.length, 'service'), STRONG)],
    [span(`${row.running} of ${row.desired} running`, row.running < row.desired ? WARNING : GOOD)],
    [span(formatCount(row.tasks, 'task'))],
    ...(row.networks === null ? [] : [[span(formatCount(row.networks, 'network'))]]),
  ]
  const images = [...new Set(row.services.map(({ service }) => formatImage(service.image)))]
  return [
    joinRows(counts, between),
    problemRow(row, cluster, between),
    [span('images ', QUIET), span(images.join(', '))],
  ]
}

/** The services below their target, then the running updates. */
function problemRow({ belowTarget, updating }: StackRow, cluster: Cluster, between: Row[number]): Row {
  const parts: readonly Row[] = [
    ...belowTarget.map(
      (entry): Row => [
        span(`${entry.service.name} ${entry.running}/${entry.desired}`, entry.running === 0 ? DANGER : WARNING),
      ],
    ),
    ...updating.flatMap((entry): readonly Row[] => {
      const { name, update } = entry.service
      const described = describeUpdate(entry, cluster)
      return update === null || described === null
        ? []
        : [[span(`${name} `, PLAIN), span(described.text, updateLook(update.state, described.problem))]]
    }),
  ]
  return parts.length === 0
    ? [span('nothing below target', GOOD)]
    : [...(belowTarget.length > 0 ? [span('below target: ', QUIET)] : []), ...joinRows(parts, between)]
}
