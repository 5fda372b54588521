import { parseJsonOrNull } from '../../basics/objects.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { findCommandPasswords, findSettingSecrets } from '../../swarm/masking/find-passwords.ts'
import type { KnownValues } from '../../swarm/masking/mask-variables.ts'
import { asLabels, asList, asObject, asText, asTexts } from '../../swarm/snapshot/read-field.ts'
import { STACK_LABEL } from '../../swarm/snapshot/service.ts'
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
  return {
    variables: specs.flatMap(spec => asTexts(containerOf(spec).Env)),
    names: new Set([
      ...writes.flatMap(({ name, stack }) => [name, stack]),
      ...specs.flatMap(listNames),
      ...[before.networks, before.secrets, before.configs].flatMap(table =>
        Object.values<{ readonly name: string }>(table).map(({ name }) => name),
      ),
      ...Object.values(before.nodes).map(({ description }) => description.hostname),
    ]),
    secrets: [
      ...ownSecrets,
      ...specs.flatMap(findSpecSecrets),
      ...secretData.flatMap(base64 => [base64, Buffer.from(base64, 'base64').toString()]),
    ],
  }
}

const containerOf = ({ TaskTemplate }: ApiServiceSpec) => asObject(asObject(TaskTemplate).ContainerSpec)

/** The names of a service and of its stack, its image, and the parts of that. */
function listNames(spec: ApiServiceSpec): readonly string[] {
  const [image = ''] = asText(containerOf(spec).Image).split('@')
  return [asText(spec.Name), asLabels(spec.Labels)[STACK_LABEL] ?? '', image, ...image.split(/[/:]/)]
}

function findSpecSecrets(spec: ApiServiceSpec): readonly string[] {
  const { Command, Args, Healthcheck, Labels, Mounts } = containerOf(spec)
  const commands = [[...asTexts(Command), ...asTexts(Args)], asTexts(asObject(Healthcheck).Test)]
  const settings = [
    spec.Labels,
    Labels,
    asObject(asObject(spec.TaskTemplate).LogDriver).Options,
    ...asList(Mounts).map(mount => asObject(asObject(asObject(mount).VolumeOptions).DriverConfig).Options),
  ]
  return [...commands.flatMap(findCommandPasswords), ...settings.map(asLabels).flatMap(findSettingSecrets)]
}
