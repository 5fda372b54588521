import { memoize, memoizeLast } from '../basics/memoize.ts'
import { withNavigation, withSwarm, withUi } from '../dashboard/state/change-state.ts'
import type { LogChunk } from '../dashboard/state/log.ts'
import type { MaintenanceRun } from '../dashboard/state/maintenance.ts'
import type { Resource } from '../dashboard/state/observations.ts'
import type { OpenQuestion } from '../dashboard/state/operations.ts'
import { currentView } from '../dashboard/state/screen.ts'
import type { Navigation, State } from '../dashboard/state/state.ts'
import { formatJournalCommand } from '../operations/commands/journal-command.ts'
import type { EditService } from '../operations/edit-service.ts'
import { isOwnCommand, mapWorkCommands } from '../operations/maintenance/node-work.ts'
import { formatDockerCommand, withoutSecrets } from '../operations/operation.ts'
import { rewordQuestion } from '../operations/questions/summary.ts'
import { RECORDERS } from '../recording/allowed-fields.ts'
import { recordState } from '../recording/record-state.ts'
import { RecordedSwarm } from '../recording/recorded-swarm.ts'
import type { ObjectKind } from '../swarm/api/references.ts'
import type { ApiService } from '../swarm/api/service.ts'
import type { Cluster, ClusterService } from '../swarm/cluster/cluster.ts'
import type { LogTail } from '../swarm/logs/tail.ts'
import { maskSetting, maskTextStrictly, type TextMasker } from '../swarm/masking/mask-text.ts'
import { MASK, NOT_RECORDED } from '../swarm/masking/masking.ts'
import type { ContainerEnd, ContainerEnds } from '../swarm/snapshot/container-end.ts'
import type { Service } from '../swarm/snapshot/service.ts'
import { maskVariableRows, redactArguments, redactPrompt } from './redact-prompt.ts'

/**
 * Replaces data that a recording of the swarm does not contain either: commands and their arguments, environment
 * variables, health checks and their output, the content of configs and log lines. `maskTexts` masks the passwords in other texts.
 */
export function redactState(state: State): State {
  const { reading, resources, inspectBaseline, log, maintenance, containerEnds } = state.swarm
  const { screen } = currentView(state)
  const { prompt } = state.ui.navigation
  const showsSpecs = screen.kind === 'service' || screen.kind === 'slot'
  return withSwarm(redactQuestion(prompt === null ? state : withNavigation(state, { prompt: redactPrompt(prompt) })), {
    reading: reading === null || !showsSpecs ? reading : { ...reading, cluster: redactCluster(reading.cluster) },
    resources: Object.fromEntries(Object.entries(resources).map(([key, resource]) => [key, redactResource(resource)])),
    inspectBaseline:
      inspectBaseline?.value == null || screen.kind !== 'inspect' || screen.ref === undefined
        ? inspectBaseline
        : { ...inspectBaseline, value: redactObject(inspectBaseline.value, screen.ref.kind) },
    log: log === null ? null : { ...log, chunks: log.chunks.map(redactLogChunk) },
    containerEnds: redactContainerEnds(containerEnds),
    maintenance: { ...maintenance, run: maintenance.run && redactMaintenance(maintenance.run) },
  })
}

const redactMaintenance = memoize((run: MaintenanceRun): MaintenanceRun => {
  const { maintenance, session } = run
  const { output } = session
  if (maintenance.work === undefined) return run
  const runs = (output?.runs ?? []).map(one => ({ command: redactCommand(one.command), lines: hideList(one.lines) }))
  const conditionErrors = new Map(Array.from(session.conditionErrors.keys(), id => [id, NOT_RECORDED]))
  return {
    ...run,
    maintenance: { ...maintenance, work: mapWorkCommands(maintenance.work, redactCommand) },
    session: output === null ? session : { ...session, output: { ...output, runs }, conditionErrors, scrolledRows: 0 },
  }
})

const redactCommand = (command: string): string => (isOwnCommand(command) ? command : redactArguments(command))

const redactCluster = memoize((cluster: Cluster): Cluster => {
  const services = cluster.services.map(redactService)
  return { ...cluster, services, serviceById: new Map(services.map(entry => [entry.service.id, entry])) }
})

const redactService = memoize((entry: ClusterService): ClusterService => {
  const { settings } = entry.service
  const { command, args, environmentNames, healthCheck } = settings
  const redacted = {
    ...settings,
    command: hideList(command),
    args: hideList(args),
    environmentNames: hideList(environmentNames),
    healthCheck: healthCheck === null ? null : { ...healthCheck, test: hideList(healthCheck.test) },
  }
  return { ...entry, service: { ...entry.service, settings: redacted, specs: redactSpecs(entry.service) } }
})

const redactSpecs = memoize(({ id, specs }: Service): Service['specs'] => {
  const service = { ID: id, Spec: specs.present, PreviousSpec: specs.previous }
  const { Spec, PreviousSpec }: Partial<ApiService> = redactObject(service, 'service')
  return { present: Spec, previous: PreviousSpec }
})

const hideList = (list: readonly string[]): readonly string[] => (list.length === 0 ? list : [NOT_RECORDED])

/** Lists of objects stay as they are: their screens show only data that recordings contain. */
const redactResource = memoize((resource: Resource): Resource => {
  const { ref, value } = resource
  if (ref.kind === 'log-tail' && value !== null) return { ...resource, value: redactLogTail(value as LogTail) }
  return !('id' in ref) || ref.kind === 'swarm' || typeof value !== 'object' || value === null
    ? resource
    : { ...resource, value: redactObject(value, ref.kind) }
})

/** Recordings store the specs of services and tasks separately. So the object is recorded, and then restored. */
const redactObject = memoizeLast((value: object, kind: ObjectKind): object => {
  switch (kind) {
    case 'service':
    case 'task': {
      const emptyReading = { info: {}, version: {}, nodes: [], services: [], tasks: [] }
      const reading = new RecordedSwarm(recordState({ ...emptyReading, [`${kind}s`]: [value] })).toReading()
      return reading[`${kind}s`][0] ?? {}
    }
    default:
      return RECORDERS[kind].record(value) as object
  }
})

const redactLogTail = (tail: LogTail): LogTail => ({
  ...tail,
  lines: tail.lines.map(() => NOT_RECORDED),
  errorIndex: -1,
})

const redactContainerEnds = memoize(
  (ends: ContainerEnds): ContainerEnds => new Map([...ends].map(([id, end]) => [id, end && redactContainerEnd(end)])),
)

const redactContainerEnd = ({ failedCheck, ...end }: ContainerEnd): ContainerEnd => ({
  ...end,
  failedCheck: failedCheck && { ...failedCheck, lines: hideList(failedCheck.lines) },
})

const redactLogChunk = memoize(
  (chunk: LogChunk): LogChunk => ({
    ...chunk,
    lines: chunk.lines.map(line => ({ ...line, text: NOT_RECORDED })),
  }),
)

/** Removes arguments and the values of variables from the open question. */
function redactQuestion(state: State): State {
  const { operations, reading } = state.swarm
  const open = operations.question
  if (open === null) return state
  const question = {
    ...rewordQuestion(open.question, ({ recorded }) => recorded),
    commands: redactCommands(open, reading?.cluster ?? null),
  }
  return withSwarm(state, { operations: { ...operations, question: { ...open, question, isRevealed: false } } })
}

/** The commands of a question, without typed arguments and variables. */
function redactCommands(
  { request, question: { action, commands } }: OpenQuestion,
  cluster: Cluster | null,
): readonly string[] {
  if (request.kind === 'command' && request.command.kind === 'other')
    return [formatJournalCommand(request.command.words) ?? NOT_RECORDED]
  if (action.kind !== 'create-service' && action.kind !== 'edit-service') return commands
  if (cluster === null) return []
  return [
    action.kind === 'edit-service'
      ? formatMaskedEdit(action, cluster)
      : formatDockerCommand(withoutSecrets(action), cluster),
  ]
}

const formatMaskedEdit = ({ revealed: _, ...operation }: EditService, cluster: Cluster): string =>
  formatDockerCommand(operation, cluster)

const hasRevealedValues = ({ isRevealed, question: { action } }: OpenQuestion): boolean =>
  isRevealed === true || (action.kind === 'edit-service' && (action.revealed ?? []).length > 0)

/**
 * Masks the secrets that the user has revealed or typed: join tokens, and values whose name or place shows that they
 * are secret. `maskText` masks the rest of a text. Returns the same object if there is nothing to mask.
 */
export function maskUserSecrets(state: State, maskText: TextMasker = maskTextStrictly): State {
  const mask: TextMasker = text => maskText(maskTypedText(text))
  const { navigation } = state.ui
  const { revealedScreen, prompt, notice } = navigation
  const masked: Navigation = {
    ...navigation,
    revealedScreen: null,
    prompt: prompt === null ? null : maskForm(maskPrompt(maskVariableRows(prompt, mask), mask), mask),
    notice: notice === null ? null : keepIfSame(notice, { ...notice, text: maskText(maskLabels(notice.text)) }),
  }
  const isSame = revealedScreen === null && masked.prompt === prompt && masked.notice === notice
  const { question } = state.swarm.operations
  const next = isSame ? state : withUi(state, { navigation: masked })
  return question !== null && hasRevealedValues(question) ? redactQuestion(next) : next
}

type OpenPrompt = NonNullable<Navigation['prompt']>

/** Moves the caret to the end if masking changes the text, because its position belongs to the old text. */
function maskPrompt(prompt: OpenPrompt, mask: TextMasker): OpenPrompt {
  const text = mask(prompt.text)
  const error = prompt.error === undefined ? {} : { error: mask(prompt.error) }
  if (text === prompt.text) return keepIfSame(prompt, { ...prompt, ...error })
  const { caret: _, selectionStart: __, ...rest } = prompt
  return { ...rest, ...error, text }
}

function maskForm(prompt: OpenPrompt, mask: TextMasker): OpenPrompt {
  const { form } = prompt
  if (form === undefined) return prompt
  // The form shows the length of the text.
  if ('hiddenText' in form) return { ...prompt, form: { ...form, hiddenText: '' } }
  const values = Object.fromEntries(Object.entries(form.values).map(([name, text]) => [name, mask(text)]))
  return { ...prompt, form: { ...form, values, isMasked: true } }
}

function keepIfSame<T extends { readonly text: string; readonly error?: string }>(before: T, after: T): T {
  return before.text === after.text && before.error === after.error ? before : after
}

/**
 * Masks a text while the user is typing it. The text after `://` can be a token or a password, and an `@` after it
 * would show that too late. So it is masked until a path or a port shows that it is a host.
 */
const maskTypedText = (text: string): string =>
  maskLabels(
    text
      .replace(ENVIRONMENT_OPTION, `$1${MASK}`)
      .replace(/(:\/\/[^/@:\s]*:)(?!\d{1,5}\/)[^\s"]+/g, `$1${MASK}`)
      .replace(/(:\/\/)[^/@:\s"]+$/, `$1${MASK}`),
  )

const ENVIRONMENT_OPTION = /(--env(?:-add)?[= ]+["']?[^\s=]*=)(?:[^\s"']|"[^"]*"?|'[^']*'?)+/g

/** Masks secret values in labels such as `zone=a password="two words"`. The closing quote may not be typed yet. */
const maskLabels = (text: string): string =>
  text.replace(
    /(?<![^\s="])([^\s="]+)=((?:[^\s"]|"[^"]*"?)+)/g,
    (_, name: string, value: string) => `${name}=${maskSetting(name, value)}`,
  )
