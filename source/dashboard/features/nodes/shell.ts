import { assertNever } from '../../../basics/assert-never.ts'
import { EXIT_SIGKILL } from '../../../basics/exit-codes.ts'
import { suggestWord } from '../../../basics/text.ts'
import { findOpenQuote, splitTypedWords } from '../../../basics/typed-words.ts'
import type { Cluster, ClusterNode } from '../../../swarm/cluster/cluster.ts'
import { findActivity, hasWorkingContainer } from '../../../swarm/cluster/slots/find-activity.ts'
import { formatTaskName, hasContainer, type Task } from '../../../swarm/snapshot/task.ts'
import { findSelectedTask } from '../../screens/selection.ts'
import { findShownService } from '../../screens/shown-service.ts'
import type { Action, NamedRef } from '../../state/action.ts'
import { notify, warn } from '../../state/change-state.ts'
import type { Step } from '../../state/effect.ts'
import { createNodeTarget } from '../../state/hosts.ts'
import { type NodeCall, type ShellEnd, type ShellRequest, WINDOWS_SHELL } from '../../state/node-requests.ts'
import { explainNoChangeNow, NO_DATA_YET } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { endNodeCall, showNodeProblem, startNodeCall } from '../connection/node-calls.ts'
import { activeKeyGroups } from '../navigation/active-keys.ts'
import { explainAmbiguity, findByKinds, listNamed } from '../navigation/find-by-name.ts'

const USAGE = ':exec api.3 -- COMMAND'

export const SHELL_KEYS: readonly Action[] = [
  {
    name: 'shell',
    keys: ['x'],
    yieldsKeys: true,
    group: 'task',
    alsoIn: ['service'],
    description: 'open a shell in the task; on a service, in one of its tasks',
    barLabel: 'shell',
    effect: 'opens a shell in a task',
    run: state => openShell(state, findTargetTask(state)),
    isUseful: state => openShell(state, findTargetTask(state)).effects.length > 0,
    command: {
      name: 'exec',
      aliases: ['shell'],
      argument: ['task', 'service'],
      description: 'run a shell or a command in a task: exec api.3 -- ps',
      runWith: runExecCommand,
      takesScript: true,
    },
  },
  {
    name: 'copy-shell',
    menuLabel: 'shell command',
    keys: ['C'],
    yieldsKeys: true,
    group: 'task',
    alsoIn: ['service'],
    description: 'copy the command that opens a shell in the task',
    effect: 'copies the command for a shell in a task',
    run: copyShellCommand,
  },
]

/** The selected task, or a running task of the selected service. */
function findTargetTask(state: State): Task | null {
  const cluster = state.swarm.reading?.cluster
  const service = activeKeyGroups(state).includes('service') ? findShownService(state) : null
  const tasks = service?.slots.flatMap(slot => slot.tasks) ?? []
  return findSelectedTask(state) ?? (cluster === undefined ? null : chooseRunningTask(tasks, cluster))
}

const chooseRunningTask = (tasks: readonly Task[], cluster: Cluster): Task | null =>
  tasks.find(task => hasContainer(task) && findActivity(task, cluster) === 'running') ??
  tasks.find(task => hasWorkingContainer(task, cluster)) ??
  tasks[0] ??
  null

const explainNoAccess = (state: State): string | null =>
  explainNoChangeNow(state) ??
  (state.settings.isReadOnly ? 'A shell can change anything, and swarmtop was started with --read-only' : null)

/** `text`: a command as the user typed it. Without one, the shell is interactive. */
function openShell(state: State, task: Task | null, text = ''): Step {
  const place = explainNoAccess(state) ?? findPlace(state, task)
  if (typeof place === 'string') return warn(state, place)
  const { entry, ...request } = place
  const command = request.isWindows ? parseWindowsCommand(text) : parseCommand(text)
  if (command === null) return warn(state, 'The command has a quote that is not closed')
  const call = { task: request.task, text: `Connecting to ${request.task} on ${entry.name}…` }
  return startNodeCall(state, entry, call, sent => ({
    kind: 'open-shell',
    ...sent,
    shell: { ...request, command },
    size: state.ui.size,
  }))
}

/** Works in read-only mode too, because nothing is sent. */
function copyShellCommand(state: State): Step {
  const place = explainNoChangeNow(state) ?? findPlace(state, findTargetTask(state))
  if (typeof place === 'string') return warn(state, place)
  const { entry, containerId, isWindows } = place
  const shell = isWindows ? WINDOWS_SHELL : 'sh'
  return {
    state,
    effects: [{ kind: 'copy-shell-command', target: createNodeTarget(state, entry), containerId, shell }],
  }
}

/** Returns a sentence if the task has no running container. */
function findPlace(
  { swarm: { reading } }: State,
  task: Task | null,
): (Omit<ShellRequest, 'command'> & { readonly entry: ClusterNode }) | string {
  if (reading === null) return NO_DATA_YET
  if (task === null) return `No task is selected here: select one, or use ${USAGE}`
  const { cluster } = reading
  const name = formatTaskName(task, cluster)
  const entry = cluster.nodeById.get(task.nodeId)
  if (task.state !== 'running') return `This task of ${name} is not running (${task.state}): choose one that runs`
  if (entry === undefined || !hasContainer(task)) return `The swarm lists no container for ${name}: choose another task`
  const service = cluster.serviceById.get(task.serviceId)?.service.name ?? ''
  return { entry, task: name, service, containerId: task.containerId, isWindows: entry.node.platform.os === 'windows' }
}

/** `argument`: a task or a service, and optionally `--` and a command. */
function runExecCommand(state: State, argument: string): Step {
  const cluster = state.swarm.reading?.cluster
  const [, name = '', text = ''] = /^(\S*)\s*(?:--(?:\s+|$))?(.*)$/s.exec(argument.trim()) ?? []
  if (cluster === undefined) return warn(state, NO_DATA_YET)
  if (name.startsWith('-')) return warn(state, `:exec takes a task and then the command: ${USAGE}`)
  const found = findByKinds(state, ['service', 'task'], name)
  const [named] = found
  if (named === undefined) {
    const names = listNamed(state, 'task').map(task => task.name)
    return warn(state, `There is no task "${name}": ${suggestWord(name, names, `use ${USAGE}`)}`)
  }
  const problem = explainAmbiguity(found, name)
  const task = chooseTask(named, name, cluster)
  if (problem !== null || task === null) return warn(state, problem ?? `${named.name} has no task: scale it up first`)
  return openShell(state, task, text)
}

/** An ID means that very task. Otherwise a running task comes first. */
function chooseTask({ id, slot }: NamedRef, typed: string, cluster: Cluster): Task | null {
  const slots = cluster.serviceById.get(slot?.serviceId ?? id)?.slots ?? []
  const tasks = slots.flatMap(({ key, tasks }) => (slot === undefined || key === slot.slot ? tasks : []))
  if (slot !== undefined && id.startsWith(typed)) return tasks.find(task => task.id === id) ?? null
  return chooseRunningTask(tasks, cluster)
}

/** Plain words and single quotes need no shell, so they work in every image. `null`: a quote is not closed. */
function parseCommand(text: string): ShellRequest['command'] | null {
  if (findOpenQuote(text) !== '') return null
  if (text === '' || /[|&;<>$`"\\*?~(){}\n]|^\w+=/.test(text.replace(/'[^']*'/g, ''))) return { script: text }
  return { words: splitTypedWords(text) }
}

/**
 * Even plain words need cmd, because `dir` and `type` are not programs. The words are sent separately: within one word
 * the engine escapes quotes with backslashes, which cmd does not read.
 */
function parseWindowsCommand(text: string): ShellRequest['command'] | null {
  if (text === '') return { script: '' }
  if (text.replace(/"[^"]*"/g, '').includes('"')) return null
  const words = text.match(/(?:"[^"]*"|[^\s"])+/g) ?? []
  return { words: [WINDOWS_SHELL, '/c', ...words.map(word => word.replaceAll('"', ''))] }
}

export function onShellEnded(before: State, requestId: number, end: ShellEnd): State {
  const call = before.ui.nodeCall
  if (call?.requestId !== requestId) return before
  const state = endNodeCall(before)
  if (end.kind === 'unreachable') return showNodeProblem(state, call.name, end.problem)
  const text = explainEnd(call, end)
  return text === null ? state : notify(state, 'warning', text)
}

/** Other exit codes of a shell are those of its last command, which the user has seen. */
function explainEnd({ task, name }: NodeCall, end: Exclude<ShellEnd, { readonly kind: 'unreachable' }>): string | null {
  switch (end.kind) {
    case 'exited':
      if (end.exitCode === null) return `The connection to ${name} ended before the process in ${task} did`
      return end.exitCode === EXIT_SIGKILL ? `The process in ${task} was killed: the task may have stopped` : null
    case 'no-shell':
      return `${task} has no bash, ash or sh: run a program with :exec ${task} -- PROGRAM`
    case 'stopped':
      return `The container of ${task} on ${name} has stopped: choose a running task`
    case 'failed':
      return `Can't run it in ${task}: ${end.text}`
    default:
      return assertNever(end)
  }
}
