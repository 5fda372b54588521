import type { ApiServiceSpec } from '../api/service.ts'
import { findCommandPasswords, findSettingSecrets } from '../masking/find-passwords.ts'
import type { KnownValues } from '../masking/mask-variables.ts'
import { asLabels, asList, asObject, asText, asTexts } from './read-field.ts'
import { STACK_LABEL } from './service.ts'

/** The values of these specs that a plan or a quoted log must mask, and the names that it may show. */
export const listSpecValues = (specs: readonly ApiServiceSpec[]): Required<KnownValues> => ({
  variables: specs.flatMap(spec => asTexts(containerOf(spec).Env)),
  secrets: specs.flatMap(findSpecSecrets),
  names: new Set(specs.flatMap(listNames)),
})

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
