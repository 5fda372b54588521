import { formatCount } from '../../basics/text.ts'
import { DAY_MS } from '../../basics/time-units.ts'
import type { YamlPath } from '../../files/yaml.ts'
import { formatUnknownKey, formatUnknownName, type ProblemAtPath } from '../../files/yaml-problems.ts'
import { quoteForMessage } from '../../files/yaml-values.ts'
import { ALL_MACHINES, isMachineAction, LEADER_MACHINE } from '../../swarm/api/simulation.ts'
import { isImageReference, repositoryOf } from '../../swarm/rules/images.ts'
import { BEHAVIOUR_FIELDS, findBehaviourField } from '../state/behaviour-fields.ts'
import { DEFAULT_BEHAVIOUR } from '../state/images.ts'
import { checkObjects } from './check-objects.ts'
import { expandMachines, findActionWords, listAllServices } from './convert.ts'
import { ACTION_WORDS, type ActionWord, ONLY_ON, type ScenarioFile, TAGS, type TimelineEntry } from './schema.ts'

const MAX_HISTORY_MS = 31 * DAY_MS
const MAX_MACHINES = 5_000
/** `leader` and `all` are words of the timeline. `control` is a socket in the same folder as the machines' sockets. */
const RESERVED_NAMES = [LEADER_MACHINE, ALL_MACHINES, 'control']

/** Checks how the parts of a file fit together. `schema.ts` has already checked each value by itself. */
export function checkScenario(file: ScenarioFile): readonly ProblemAtPath[] {
  const tooManyMachines = checkMachineCount(file)
  if (tooManyMachines.length > 0) return tooManyMachines
  return [
    ...checkHistory(file),
    ...checkMachines(file),
    ...checkManager(file),
    ...checkImages(file),
    ...checkObjects(file),
    ...checkTimeline(file),
  ]
}

/** Runs first, so that `expandMachines` never creates too many machines. */
function checkMachineCount({ machines }: ScenarioFile): readonly ProblemAtPath[] {
  const number = machines.reduce((sum, { count = 1 }) => sum + count, 0)
  if (number <= MAX_MACHINES) return []
  const text = `machines has ${formatCount(number, 'machine')}: use at most ${MAX_MACHINES}`
  return [{ path: ['machines'], text }]
}

function checkHistory({ history }: ScenarioFile): readonly ProblemAtPath[] {
  if (history <= MAX_HISTORY_MS) return []
  return [{ path: ['history'], text: 'history should be at most 744h: all of it is simulated at the start' }]
}

function checkMachines({ machines }: ScenarioFile): readonly ProblemAtPath[] {
  const complaints: ProblemAtPath[] = []
  const names = new Set<string>()
  const addresses = new Set<string>()
  for (const { name, address, entryIndex } of expandMachines(machines)) {
    const complain = (key: string, text: string) => complaints.push({ path: ['machines', entryIndex, key], text })
    if (RESERVED_NAMES.includes(name)) complain('name', `A machine can't be called ${name}: this word is reserved`)
    if (names.has(name)) complain('name', `Two machines are called ${name}: rename one of them`)
    names.add(name)
    if (addresses.has(address)) complain('address', `Two machines have the address ${address}: change one of them`)
    addresses.add(address)
  }
  return complaints
}

function checkManager({ machines, services, networks, secrets, configs }: ScenarioFile): readonly ProblemAtPath[] {
  const path = ['machines']
  if (machines.some(({ role }) => role === 'manager')) return []
  if (machines.some(({ role }) => role === 'worker'))
    return [{ path, text: 'A swarm needs a manager: set role: manager on one machine, or role: none on all' }]
  if ([Object.keys(services), networks, secrets, configs].every(names => names.length === 0)) return []
  return [{ path, text: 'Services, networks, secrets and configs need a swarm: set role: manager on one machine' }]
}

function checkImages({ images, machines }: ScenarioFile): readonly ProblemAtPath[] {
  const machineNames = expandMachines(machines).map(({ name }) => name)
  return Object.entries(images).flatMap(([image, fields]) =>
    Object.entries(fields).flatMap(([name, lines]) => {
      const path = ['images', image, name]
      if (name === ONLY_ON) return findUnknownNames(path, 'machine', lines, machineNames)
      if (name === TAGS) return checkTags(image, lines)
      const field = findBehaviourField(name)
      if (field === undefined) {
        return [
          { path, text: formatUnknownKey(['images', image], name, [...Object.keys(BEHAVIOUR_FIELDS), ONLY_ON, TAGS]) },
        ]
      }
      const text = lines.join('\n')
      if (field.apply(DEFAULT_BEHAVIOUR, text) !== null) return []
      return [{ path, text: `images.${image}.${name} should be ${field.expected}, not ${quoteForMessage(text)}` }]
    }),
  )
}

function checkTags(image: string, tags: readonly string[]): readonly ProblemAtPath[] {
  const path = ['images', image, TAGS]
  const repository = repositoryOf(image)
  if (repository !== image)
    return [{ path, text: `${image} already has a tag: move tags to an entry for ${repository}` }]
  return tags.flatMap((tag, index) => {
    const text = `${quoteForMessage(tag)} is not a tag: write only the part after the colon, like 1.27`
    return isImageReference(`any/image:${tag}`) ? [] : [{ path: [...path, index], text }]
  })
}

/** `path`: of the list with `names`. */
function findUnknownNames(
  path: YamlPath,
  kind: string,
  names: readonly string[],
  known: readonly string[],
): readonly ProblemAtPath[] {
  return names.flatMap((name, index) =>
    known.includes(name) ? [] : [{ path: [...path, index], text: formatUnknownName(kind, name, known) }],
  )
}

const MIN_INTERVAL_MS = 1_000

/** Every entry needs exactly one action, and the objects it names must exist in the scenario. */
function checkTimeline(file: ScenarioFile): readonly ProblemAtPath[] {
  const services = listAllServices(file)
  const machines = expandMachines(file.machines)
  const known: KnownNames = {
    services: [...new Set(services.map(({ name }) => name))],
    nodes: machines.filter(({ entry }) => entry.role !== 'none').map(({ name }) => name),
    machines: [...machines.map(({ name }) => name), LEADER_MACHINE, ALL_MACHINES],
    nonReplicated: services.flatMap(({ name, service }) => (service.mode === 'replicated' ? [] : [name])),
  }
  return file.timeline.flatMap((step, index) =>
    checkStep(step, file.history, known).map(({ path, text }) => ({ path: ['timeline', index, ...path], text })),
  )
}

type KnownNames = {
  /** If empty, users create the services during the simulation, and `load` accepts any name. */
  readonly services: readonly string[]
  readonly nodes: readonly string[]
  readonly machines: readonly string[]
  readonly nonReplicated: readonly string[]
}

function checkStep(step: TimelineEntry, historyMs: number, known: KnownNames): readonly ProblemAtPath[] {
  const complaints: ProblemAtPath[] = []
  const [action, extra] = findActionWords(step)
  if (step.at < 0 - historyMs) {
    complaints.push({ path: ['at'], text: 'at is before the start of the history: set a longer history' })
  }
  if (step.every !== undefined && step.every < MIN_INTERVAL_MS) {
    complaints.push({ path: ['every'], text: 'every should be 1s or longer' })
  }
  if (action === undefined) {
    complaints.push({ path: [], text: `This entry has no action: add one of ${ACTION_WORDS.join(', ')}` })
    return complaints
  }
  if (extra !== undefined) {
    complaints.push({
      path: [extra],
      text: `${extra} is a second action: move it to an entry of its own`,
    })
  }
  if (action !== 'crash' && step['exit-code'] !== undefined) {
    complaints.push({ path: ['exit-code'], text: 'exit-code only works with crash' })
  }
  return [...complaints, ...checkNames(step, action, known)]
}

function checkNames(step: TimelineEntry, action: ActionWord, known: KnownNames): readonly ProblemAtPath[] {
  if (action === 'create' || (action === 'load' && known.services.length === 0)) return []
  const [kind, names] = findTargets(action, known)
  const value = step[action] ?? []
  if (Array.isArray(value)) return findUnknownNames([action], kind, value, names)
  return Object.keys(value).flatMap(name => {
    if (!names.includes(name)) return [{ path: [action, name], text: formatUnknownName(kind, name, names) }]
    if (action !== 'scale' || !known.nonReplicated.includes(name)) return []
    return [{ path: [action, name], text: `Can't scale ${name}: only replicated services can be scaled` }]
  })
}

function findTargets(action: ActionWord, known: KnownNames): readonly [kind: string, names: readonly string[]] {
  if (isMachineAction(action) || action === 'break-dns' || action === 'fix-dns') return ['machine', known.machines]
  const isNodeAction = ['activate', 'pause', 'drain', 'promote', 'demote'].includes(action)
  return isNodeAction ? ['node', known.nodes] : ['service', known.services]
}
