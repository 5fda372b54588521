import { formatShellCommand, type ShellWord } from '../../basics/shell-command.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { splitVariable } from '../../swarm/masking/mask-variables.ts'
import { MASK } from '../../swarm/masking/masking.ts'
import { asList, asObject } from '../../swarm/snapshot/read-field.ts'
import { toImageArguments, type WithImage } from '../changes/image-resolution.ts'
import { pairOptions } from '../new-service/service-options.ts'
import { nameOfVariable } from './merge-specs.ts'
import { type Flag, FORCE } from './setting.ts'
import { formatPortFlag, imageOf } from './settings.ts'

/** Whether a command shows the value of a variable. */
export type ShowsValue = (name: string, value: string) => boolean

type UpdateCommand = WithImage & {
  readonly options: readonly string[]
  readonly isPartial: boolean
  readonly showsValue: ShowsValue
}

/**
 * `--publish-rm` removes all ports with one target, and the docker CLI does not add one of them again in the same run.
 * That needs a second command.
 */
export function formatUpdateCommand(update: UpdateCommand, service: string, spec: ApiServiceSpec): string {
  const flags = pairOptions(update.options)
  const ports = asList(spec.EndpointSpec?.Ports).map(port => formatPortFlag(asObject(port)))
  const removesPort = flags.some(([name]) => name === '--publish-rm')
  const later = flags.filter(([name, value]) => removesPort && name === '--publish-add' && ports.includes(value))
  const { switches, image } = toImageArguments(update, imageOf(spec))
  const first = [
    ...(update.image === '' ? [] : [...switches, '--image', image]),
    ...flags.filter(flag => !later.includes(flag)).flatMap(toShellWords),
    ...(update.isPartial ? [{ maskedAfter: '' }] : []),
  ]
  return [first, ...(later.length === 0 ? [] : [later.flat()])]
    .map(words => formatShellCommand(['docker', 'service', 'update', ...words], [service]))
    .join(' && ')

  function toShellWords([name, value]: Flag): readonly ShellWord[] {
    if (name === FORCE) return [name]
    if (value === MASK) return [name, { maskedAfter: '' }]
    const isMasked = name === '--env-add' && !update.showsValue(...splitVariable(value))
    return [name, isMasked ? { maskedAfter: `${nameOfVariable(value)}=` } : value]
  }
}
