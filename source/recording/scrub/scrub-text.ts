import QuickLRU from 'quick-lru'
import type { NameReplacer } from './names.ts'

/** Replaces a text that can contain any information. */
export const TEXT_LEFT_OUT = '(text left out)'

/** Replaces the names in a text of Swarm or of an engine. */
export type ScrubText = (text: string) => string

/**
 * Keeps the sentences of Swarm in `SWARM_SENTENCES` and their numbers, such as exit codes, and replaces the names in
 * them. Any other text is left out, and so is a sentence with a name that has no replacement. If only the start of a
 * text is such a sentence, the start is kept.
 */
export function createTextScrubber(names: NameReplacer): ScrubText {
  const replacedTexts = new QuickLRU<string, string>({ maxSize: MAX_CACHED_TEXTS })
  /** The sentences of the current text. It is split in many ways, and most of them contain the same sentences. */
  const replacedSentences = new Map<string, string | null>()
  return text => (text === '' ? '' : replacedTexts.getOrInsertComputed(text, replaceText))

  function replaceText(text: string): string {
    replacedSentences.clear()
    return replaceSentence(text) ?? replaceStart(text) ?? TEXT_LEFT_OUT
  }

  function replaceSentence(text: string): string | null {
    if (text.length > MAX_SENTENCE_LENGTH) return null
    return replacedSentences.getOrInsertComputed(text, () => replaceWhole(text) ?? replaceParts(text))
  }

  function replaceWhole(text: string): string | null {
    for (const { pattern, kinds } of COMPILED_SENTENCES) {
      const found = pattern.exec(text)
      const replaced = found === null ? null : replacePlaceholders(text, found, kinds)
      if (replaced !== null) return replaced
    }
    return null
  }

  /** In recordings of older versions, advice of swarmtop follows the engine's message. */
  function replaceStart(text: string): string | null {
    const start = replaceSentence(text.split(SEPARATOR, 1)[0] ?? '')
    return start === null || start === '' || !text.includes(SEPARATOR) ? null : `${start}${SEPARATOR}${TEXT_LEFT_OUT}`
  }

  /**
   * Replaces several sentences, separated by `; `. A sentence can contain the separator, so the longest parts are tried
   * first.
   */
  function replaceParts(text: string): string | null {
    const parts = text.split(SEPARATOR)
    if (parts.length < 2 || parts.length > MAX_PARTS) return null
    const tails: (string | null)[] = Array(parts.length).fill(null)
    for (let start = parts.length - 1; start >= 0; start--) {
      for (let end = parts.length; end > start && tails[start] === null; end--) {
        const tail = end === parts.length ? '' : tails[end]
        if (tail == null || (start === 0 && end === parts.length)) continue
        const head = replaceWhole(parts.slice(start, end).join(SEPARATOR))
        if (head !== null) tails[start] = end === parts.length ? head : head + SEPARATOR + tail
      }
    }
    return tails[0] ?? null
  }

  function replacePlaceholders(text: string, found: RegExpExecArray, kinds: readonly Placeholder[]): string | null {
    let replaced = ''
    let from = 0
    for (const [index, kind] of kinds.entries()) {
      const [start = 0, end = 0] = found.indices?.[index + 1] ?? []
      const replacement = replacePlaceholder(kind, text.slice(start, end))
      if (replacement === null) return null
      replaced += text.slice(from, start) + replacement
      from = end
    }
    return replaced + text.slice(from)
  }

  function replacePlaceholder(kind: Placeholder, text: string): string | null {
    switch (kind) {
      case 'id':
        return names.ids.find(text) ?? names.ids.replace('item', text)
      case 'container':
        return names.replaceContainerId(text)
      case 'image':
        return names.replaceImage(text)
      case 'path':
        return names.replacePath(text)
      case 'name':
        return names.findName(text)
      case 'service':
        return names.findServiceOrTask(text)
      case 'network':
      case 'secret':
      case 'config':
        return names.replaceName(kind, text)
      case 'sentence':
        return replaceSentence(text)
      case 'rest':
        return replaceSentence(text) ?? TEXT_LEFT_OUT
    }
  }
}

const SEPARATOR = '; '
const MAX_SENTENCE_LENGTH = 2_000
const MAX_PARTS = 20
const MAX_CACHED_TEXTS = 10_000

type Placeholder =
  'id' | 'container' | 'image' | 'path' | 'name' | 'service' | 'network' | 'secret' | 'config' | 'sentence' | 'rest'

const NAME = "([^\\s,;:()']+)"

const PLACEHOLDERS: Readonly<Record<Placeholder, string>> = {
  id: '([0-9a-z]{25})',
  container: '([0-9a-f]{12,64})',
  image: '(\\S+)',
  path: '(/\\S*)',
  name: NAME,
  service: NAME,
  network: NAME,
  secret: NAME,
  config: NAME,
  sentence: '(.+)',
  rest: '([\\s\\S]+)',
}

/** `{n}`: a number, which is kept. `[…]`: an optional part. Other words in braces: a placeholder of this kind. */
function compile(sentence: string): { readonly pattern: RegExp; readonly kinds: readonly Placeholder[] } {
  const kinds: Placeholder[] = []
  const source = sentence
    .replace(/[\\^$.|?*+()]/g, '\\$&')
    .replace(/\[([^\]]*)\]/g, '(?:$1)?')
    .replace(/\{(\w+)\}/g, (_, word: string) => {
      if (word === 'n') return '-?\\d{1,6}(?:\\.\\d{1,2})?'
      kinds.push(word as Placeholder)
      return PLACEHOLDERS[word as Placeholder]
    })
  return { pattern: new RegExp(`^${source}$`, 'd'), kinds }
}

/**
 * The messages of tasks, nodes and updates.
 * Source: moby/swarmkit manager/{orchestrator,scheduler,dispatcher}, agent/exec, moby/moby daemon/cluster/executor/container
 */
const SWARM_SENTENCES = [
  'created',
  'allocated',
  'accepted',
  'assigned',
  'preparing',
  'prepared',
  'ready',
  'starting',
  'started',
  'running',
  'finished',
  'complete',
  'shutdown',
  'failed',
  'rejected',
  'pending task scheduling',
  'scheduler assigned task to node',
  'scheduler confirmed task can run on preassigned node',
  'scheduler assigned task to node as it has the required volumes',
  'task rejected by constraint enforcer',
  'task rejected by volume enforcer',
  'assigned node no longer meets constraints',
  'attached to volume which is no longer available',
  'Task belonged to a node that has been deleted',
  'task: non-zero exit ({n})',
  'task: non-zero exit ({n}): {rest}',
  'dockerexec: unhealthy container',
  'dockerexec: container destroyed',
  'No such image: {image}',
  'No such container: {container}',
  'No such container: {service}.{id}',
  'starting container failed: {rest}',
  'starting container failed',
  'network sandbox join failed: {rest}',
  'failed to create shim task: {rest}',
  'OCI runtime create failed: {rest}',
  'exec: {rest}',
  'invalid mount config for type "bind": bind source path does not exist: {path}',
  'could not find network allocator state for network {id}',
  'Address already in use',
  'no suitable node',
  'no suitable node ({sentence})',
  '{n} node[s] not available for new tasks',
  'insufficient resources on {n} node[s]',
  'missing plugin on {n} node[s]',
  'scheduling constraints not satisfied on {n} node[s]',
  'unsupported platform on {n} node[s]',
  'host-mode port already in use on {n} node[s]',
  'max replicas per node limit exceed',
  'cannot fulfill requested CSI volume mounts on {n} node[s]',
  'heartbeat failure',
  'heartbeat failure for node in "unknown" state',
  'Node moved to "unknown" state due to leadership change in cluster',
  'node is currently trying to find new manager',
  'update in progress',
  'update completed',
  'update paused due to failure or early termination of task {id}',
  'update rolled back due to failure or early termination of task {id}',
  'manually requested rollback',
  'rollback in progress',
  'rollback completed',
  'rollback paused due to failure or early termination of task {id}',
  'update paused due to failure or early termination of a task',
  'update rolled back due to failure or early termination of a task',
  'rollback paused due to failure or early termination of a task',
  'update out of sequence',
  'rpc error: code = {rest}',
  'Unknown desc = {rest}',
  'DeadlineExceeded desc = {rest}',
  'Unavailable desc = {rest}',
  'FailedPrecondition desc = {rest}',
  'context deadline exceeded',
  'node {name} not found',
  'service {service} not found',
  "node {name} is not down and can't be removed",
  'node {name} is a cluster manager and is a member of the raft cluster. It must be demoted to worker before removal',
  'attempting to demote the last manager of the swarm',
  'service {service} does not have a previous spec',
  'service does not have a previous spec',
  "can't remove member from the raft: this would result in a loss of quorum",
  'this would result in a loss of quorum',
  "port '{n}' is already in use by service '{service}' ({id}) as an ingress port",
  "port '{n}' is already in use by service '{service}' ({id}) as a host-published port",
  'network {network} is in use by service {service}',
  'network {network} is in use by task {service}',
  'network {network} not found',
  "secret '{secret}' is in use by the following service: {service}",
  "config '{config}' is in use by the following service: {service}",
  "secret '{secret}' is in use by the following services: {rest}",
  "config '{config}' is in use by the following services: {rest}",
  'secret not found: {secret}',
  'config not found: {config}',
  'service mode change is not allowed',
  'ContainerSpec: "{image}" is not a valid repository/tag',
  "The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.",
  'raft: {rest}',
]

const COMPILED_SENTENCES = SWARM_SENTENCES.map(compile)
