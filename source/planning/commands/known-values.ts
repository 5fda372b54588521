import { parseJsonOrNull } from '../../basics/objects.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { KnownValues } from '../../swarm/masking/mask-variables.ts'
import { asObject, asText } from '../../swarm/snapshot/read-field.ts'
import { listSpecValues } from '../../swarm/snapshot/spec-values.ts'
import type { SwarmObjects } from './command-trial.ts'
import type { Write } from './writes.ts'

/**
 * The values that must not appear in a plan. An error can quote any service, so they come from all of them, and
 * from the objects that the command sends. `ownSecrets`: from the environment of the command.
 */
export function listKnownValues(
  before: SwarmObjects,
  writes: readonly Write[],
  ownSecrets: readonly string[],
): KnownValues {
  const bodiesOf = (kind: Write['kind']) =>
    writes.filter(write => write.kind === kind).map(({ sentBody }) => asObject(parseJsonOrNull(sentBody) as object))
  const secretData = bodiesOf('secret').map(({ Data }: { readonly Data?: string }) => asText(Data))
  const specs: readonly ApiServiceSpec[] = [
    ...Object.values(before.services).flatMap(({ spec, previous }) =>
      previous === null ? spec : [spec, previous.spec],
    ),
    ...bodiesOf('service'),
  ]
  const { variables, names, secrets } = listSpecValues(specs)
  return {
    variables,
    names: new Set([
      ...writes.flatMap(({ name, stack }) => [name, stack]),
      ...names,
      ...[before.networks, before.secrets, before.configs].flatMap(table =>
        Object.values<{ readonly name: string }>(table).map(({ name }) => name),
      ),
      ...Object.values(before.nodes).map(({ description }) => description.hostname),
    ]),
    secrets: [
      ...ownSecrets,
      ...secrets,
      ...secretData.flatMap(base64 => [base64, Buffer.from(base64, 'base64').toString()]),
    ],
  }
}
