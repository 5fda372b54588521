import { suggestWord } from '../../basics/text.ts'
import type { ProblemAtPath } from '../../files/yaml-problems.ts'
import { quoteForMessage } from '../../files/yaml-values.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { isValidSecretName } from '../../swarm/rules/secret-rules.ts'
import { checkDnsName, checkServiceSpec } from '../control-api/check-service.ts'
import { convertServiceSpec } from '../control-api/convert-service.ts'
import { removeNewerSettings } from '../engine-api/newer-settings.ts'
import { describeEngine } from '../state/engine-version.ts'
import { publishedPortKey } from '../state/objects.ts'
import { type LocatedService, listAllServices, toServiceSpec } from './convert.ts'
import type { ScenarioFile } from './schema.ts'

/** Reports the services, networks, secrets and configs that Swarm would refuse to create. */
export function checkObjects(file: ScenarioFile): readonly ProblemAtPath[] {
  return [
    ...DECLARED_KINDS.flatMap(kind => checkDeclarations(kind, file)),
    ...listAllServices(file).flatMap(service => [
      ...checkService(service),
      ...checkEngines(service, file),
      ...DECLARED_KINDS.flatMap(kind => checkReferences(kind, service, file)),
    ]),
    ...checkConflicts(file),
  ]
}

/** A service can use these objects if the top level of the file lists them. */
const DECLARED_KINDS = ['network', 'secret', 'config'] as const
type DeclaredKind = (typeof DECLARED_KINDS)[number]

const PREDEFINED_NETWORKS = ['ingress', 'bridge', 'host']

function checkDeclarations(kind: DeclaredKind, file: ScenarioFile): readonly ProblemAtPath[] {
  const spellings = new Map((kind === 'network' ? PREDEFINED_NETWORKS : []).map(name => [name, name]))
  return file[`${kind}s`].flatMap((name, index) => {
    const first = spellings.getOrInsert(name.toLowerCase(), name)
    const text =
      first === name
        ? explainInvalidName(kind, name)
        : `The ${kind} ${name} has the same name as ${first}, apart from upper and lower case: rename it`
    return text === null ? [] : [{ path: [`${kind}s`, index], text }]
  })
}

function explainInvalidName(kind: DeclaredKind | 'service', name: string): string | null {
  const isInDns = kind === 'network' || kind === 'service'
  if (isInDns ? checkDnsName(name) === null : isValidSecretName(name)) return null
  const characters = isInDns ? '63 letters, digits, - and _' : '64 letters, digits, dots, - and _'
  return `A ${kind} can't be called ${quoteForMessage(name)}: use up to ${characters}, with a letter or digit at each end`
}

function checkService({ path, name, service }: LocatedService): readonly ProblemAtPath[] {
  const complaints: ProblemAtPath[] = []
  if (service.mode !== 'replicated-job' && service['max-concurrent'] !== undefined) {
    complaints.push({ path: [...path, 'max-concurrent'], text: 'max-concurrent only works with mode: replicated-job' })
  }
  const spec = convertServiceSpec(toServiceSpec(name, service))
  const answer = spec.ok ? checkServiceSpec(spec.value) : spec
  if (!answer.ok) {
    const reason = answer.refusal.message.replace(/^rpc error: code = \w+ desc = /, '')
    complaints.push({
      path,
      text: explainInvalidName('service', name) ?? `Swarm would reject service ${name}: ${reason}`,
    })
  }
  return complaints
}

/** A manager does not show settings that are newer than its engine, such as the mode of a job before 20.10. */
function checkEngines({ path, name, service }: LocatedService, file: ScenarioFile): readonly ProblemAtPath[] {
  const spec = toServiceSpec(name, service)
  const tooOld = file.machines
    .flatMap(({ role, engine }) => (role === 'manager' && engine !== undefined ? describeEngine(engine) : []))
    .find(({ apiVersion }) => !isSameSpec(spec, removeNewerSettings(spec, apiVersion)))
  if (tooOld === undefined) return []
  const text = `Engine ${tooOld.version} does not support all settings of ${name}: use a newer engine on the managers`
  return [{ path, text }]
}

function checkReferences(kind: DeclaredKind, located: LocatedService, file: ScenarioFile): readonly ProblemAtPath[] {
  const key = `${kind}s` as const
  return located.service[key].flatMap((name, index) => {
    const path = [...located.path, key, index]
    if (kind === 'network' && name === 'ingress')
      return [{ path, text: "A service can't name the network ingress: remove it, and publish ports instead" }]
    if (file[key].includes(name)) return []
    const addition = file[key].length === 0 ? `${key}: [${name}]` : `it to ${key}`
    const fix = suggestWord(name, file[key], `add ${addition} at the top level of the file`)
    return [{ path, text: explainInvalidName(kind, name) ?? `There is no ${kind} ${quoteForMessage(name)}: ${fix}` }]
  })
}

/**
 * Finds services that would have the same name or published port at one time. A repeated `create` may wait until the
 * user has removed the other service.
 */
function checkConflicts(file: ScenarioFile): readonly ProblemAtPath[] {
  const timeline = file.timeline.map(step => (step.every === undefined ? step : { at: step.at }))
  const services = listAllServices({ ...file, timeline }).toSorted((one, other) => one.at - other.at)
  const holders = new Map<string, string>()
  return services.flatMap(({ path, name, service, at }) => {
    const claim = (key: string): readonly string[] => {
      const holder = holders.get(key)
      holders.set(key, name)
      if (holder === undefined) return []
      return file.timeline.some(step => step.at <= at && step.remove?.includes(holder)) ? [] : [holder]
    }
    return [
      ...claim(`name ${name.toLowerCase()}`).map(holder => ({
        path,
        text: `The service ${holder} already exists: use another name`,
      })),
      ...service.ports.flatMap(port =>
        claim(publishedPortKey(port)).map(holder => ({
          path: [...path, 'ports'],
          text: `Port ${port.PublishedPort} is already published by ${holder}: use another port`,
        })),
      ),
    ]
  })
}
