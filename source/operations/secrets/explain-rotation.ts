import { formatList } from '../../basics/name-lists.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { asTexts } from '../../swarm/snapshot/read-field.ts'
import { readStackLabel, type Service, stackOf } from '../../swarm/snapshot/service.ts'
import { type Consequence, effect, toDetailLine, toSummaryLine } from '../consequences/consequence.ts'
import { danger, type Risk, warning } from '../risks/risk.ts'
import type { Reminder } from '../sequence.ts'
import { specOf } from '../service-edit/merge-specs.ts'
import { explainCertificate, findCertificateRisks } from './certificates.ts'
import { formatContent } from './create-secret.ts'
import type { RotatedService } from './rotation-services.ts'
import { findVersionIn, type NewVersion, nameNewVersion, type Rotation, usesSecret } from './secret-versions.ts'

/** The lines of the question that the operations of a rotation do not show. */
export function explainRotation(
  rotation: Rotation,
  services: readonly RotatedService[],
  cluster: Cluster,
): readonly Consequence[] {
  const open = services.filter(({ stage }) => stage === 'old')
  return [
    ...services.flatMap(explainFailure),
    ...findCertificateRisks(rotation, cluster),
    ...open.flatMap(explainDatabasePassword),
    ...rotation.flatMap(part => explainLookalikes(part, cluster)),
    ...explainContinuation(rotation, services),
    ...rotation.flatMap(part => explainVersion(part, rotation, services)),
    ...services.flatMap(service => formatStep(rotation, service) ?? []).map(toSummaryLine),
    ...rotation.flatMap(({ versions }) =>
      cluster.services.some(({ service }) => findVersionIn(service, versions) !== undefined)
        ? []
        : toSummaryLine(`No service uses ${versions.named.name}`),
    ),
    ...(services.length === 0 ? [] : explainFiles(rotation, services)),
    toDetailLine(
      `The old version stays for a rollback; :${rotation[0].versions.kind} prune removes it when nothing needs it`,
    ),
  ]
}

function explainFailure({ entry, stage, failsSince, changes }: RotatedService): readonly Risk[] {
  const { name } = entry.service
  if (failsSince === 'before' && stage === 'old')
    return [warning('failed-before', entry, `${name} failed before this rotation, so it comes last`)]
  const versions = formatList(changes.map(({ to }) => to))
  return failsSince === 'rotation' && stage === 'done'
    ? [danger('failing', entry, `${name} fails with ${versions}, so the others may fail too`)]
    : []
}

/** The official images of these databases read the file only while their data folder is empty. */
const DATABASE_PASSWORD = /^((?:POSTGRES|MYSQL|MARIADB|MONGO|DOCKER_INFLUXDB)\w*_PASSWORD_FILE)=(.*)$/

function explainDatabasePassword({ entry, changes }: RotatedService): readonly Risk[] {
  const { service } = entry
  const paths = service.secrets
    .filter(({ name }) => changes.some(({ kind, from }) => kind === 'secret' && from === name))
    .map(({ target }) => (target.startsWith('/') ? target : `/run/secrets/${target}`))
  const [, variable] =
    asTexts(specOf(service).TaskTemplate?.ContainerSpec?.Env)
      .map(text => DATABASE_PASSWORD.exec(text))
      .find(match => paths.includes(match?.[2] ?? '')) ?? []
  if (variable === undefined || !keepsData(service)) return []
  const text = `${service.name} reads ${variable} only while its volume is empty: change the password in the database too`
  return [warning('read-once', entry, text)]
}

/** Network shares count too. A volume without a name is deleted with its task. */
const keepsData = ({ mounts }: Service): boolean =>
  mounts.some(
    ({ type, source, isReadOnly, dataAfterMove }) =>
      !isReadOnly &&
      source !== '' &&
      (type === 'volume' || type === 'cluster' || ['path', 'shared'].includes(dataAfterMove)),
  )

function explainLookalikes(
  { versions: { kind, named, lookalikes } }: NewVersion,
  { services }: Cluster,
): readonly Risk[] {
  return lookalikes.flatMap(name => {
    const skipped = services.filter(({ service }) => usesSecret(service, kind, name))
    const names = formatList(skipped.map(({ service }) => service.name))
    return skipped.length === 0
      ? []
      : warning('skipped', skipped, `${name} stays in ${names}, because no label links it to ${named.name}`)
  })
}

function explainContinuation(rotation: Rotation, services: readonly RotatedService[]): readonly Consequence[] {
  if (rotation.some(({ isStored }) => !isStored)) return []
  const done = services.filter(({ stage, failsSince }) => stage === 'done' && failsSince !== 'rotation').length
  const names = formatList(rotation.map(nameNewVersion))
  return [toSummaryLine(`Continue with ${names}: ${done} of ${formatCount(services.length, 'service')} done`)]
}

/** A config is compared with the version that the first service loses. */
function explainVersion(
  part: NewVersion,
  rotation: Rotation,
  services: readonly RotatedService[],
): readonly Consequence[] {
  const { versions, content, changedLines, isStored } = part
  const name = nameNewVersion(part)
  const creation = isStored
    ? toSummaryLine(`${name} has this content already`)
    : { ...toSummaryLine(`Create ${name}: ${formatContent(part)}`), recorded: `Create ${name}` }
  const replaced = services.flatMap(({ changes }) => changes).find(({ from, to }) => to === name && from !== '')?.from
  return [
    ...(rotation.every(one => one.isStored) ? [] : [creation]),
    ...explainCertificate(content),
    ...(changedLines.get(replaced ?? versions.all[0].name) ?? []),
  ]
}

function formatStep(
  rotation: Rotation,
  { entry: { service, desired }, stage, changes }: RotatedService,
): string | null {
  if (stage === 'done') return null
  if (stage === 'updating') return `Wait for the update of ${service.name}`
  if (stage === 'finished-job') return `Leave out ${service.name}, a finished job`
  const files = changes.flatMap(({ kind, from }) =>
    service[`${kind}s`].flatMap(({ name, target }) => (name === from && target !== '' ? target : [])),
  )
  const others = changes.flatMap(({ from }) =>
    rotation.some(({ versions }) => versions.named.name === from) ? [] : from,
  )
  const origin = others.length === 0 ? '' : ` from ${formatList(others)}`
  const where = files.length === 0 ? '' : `, ${files.length === 1 ? 'file' : 'files'} ${formatList(files)}`
  return `Update ${service.name}${origin}: ${formatCount(desired, 'task')}${where}`
}

/** With `name:`, the key of the entry stays, and with it the default name of the file in the container. */
function explainFiles(rotation: Rotation, services: readonly RotatedService[]): readonly Consequence[] {
  const kept = effect('Files keep their name, owner and mode')
  const reminder = createReminder(rotation, services)
  if (reminder === null) return [kept]
  const stacks = formatList([...new Set(services.flatMap(({ entry }) => stackOf(entry.service) || []))])
  const fullText = `${reminder.text}. Otherwise the next deploy of ${stacks} undoes the rotation, or fails`
  return [{ ...effect(reminder.text), fullText }, kept]
}

/**
 * The changes that the stack file needs; `null` without a stack. A deploy has labelled the entries with `file:`, and
 * fails if such a file differs from the stored content.
 */
export function createReminder(rotation: Rotation, services: readonly RotatedService[]): Reminder | null {
  const changed = rotation.filter(part =>
    services.some(
      ({ entry, changes }) => stackOf(entry.service) !== '' && changes.some(({ to }) => to === nameNewVersion(part)),
    ),
  )
  if (changed.length === 0) return null
  const lines = formatList(changed.map(part => `"name: ${nameNewVersion(part)}"`))
  const withFile = changed.filter(({ versions }) => readStackLabel(versions.all[0].labels) !== '')
  const edited = withFile.find(({ versions, files }) => versions.kind === 'config' && files.length === 0)
  if (withFile.length === 0)
    return { text: `The stack file needs the ${changed.length === 1 ? 'line' : 'lines'} ${lines}`, command: '' }
  return {
    text: `The stack file needs ${lines}${changed.length === 1 ? '' : ','} and the new content in "file:"`,
    command: edited === undefined ? '' : formatSaveCommand(nameNewVersion(edited)),
  }
}

/** Saves a config byte for byte. The docker CLI would add a line break to its text. */
const formatSaveCommand = (name: string): string =>
  `${formatShellCommand(['docker', 'config', 'inspect', '-f', '{{json .Spec.Data}}'], [name])} | tr -d '"' | base64 -d > FILE`
