import { createAddressReplacer, type ReplaceAddress } from './addresses.ts'
import { createCaseFoldedNames, createNumberedNames, type NumberedNames } from './numbered.ts'

/** Objects that can belong to a stack. Their names are then `STACK_NAME`. */
export type StackObjectKind = 'service' | 'network' | 'volume' | 'secret' | 'config'

/**
 * Replaces the names in a recording. A name has the same replacement everywhere, so that patches still apply and the
 * reader can follow an object. `''` stays `''`.
 */
export type NameReplacer = {
  readonly ids: Ids
  readonly replaceContainerId: (id: string) => string
  readonly replaceNode: (hostname: string) => string
  readonly replaceStack: (name: string) => string
  /** The stack of the object must have been replaced before. */
  readonly replaceName: (kind: StackObjectKind, name: string) => string
  readonly replaceImage: (text: string) => string
  readonly replaceAddress: ReplaceAddress
  readonly replaceHost: (text: string) => string
  readonly replacePath: (text: string) => string
  /** For other names that users choose, such as those of drivers: `driver-1`. */
  readonly replaceOther: (prefix: string, text: string) => string
  /** For values in constraints, which Swarm compares without regard to case. */
  readonly replaceValue: (prefix: string, text: string) => string
  /**
   * Finds the replacement of a name in a sentence: of a node, a service, a stack, a task such as `api.3` or `agent.w1`,
   * or an ID. Returns `null` for any other text.
   */
  readonly findName: (text: string) => string | null
  /** Like `findName`, but only for services, tasks and IDs: a node or a stack can have the same name as a service. */
  readonly findServiceOrTask: (text: string) => string | null
}

export function createNameReplacer(): NameReplacer {
  const ids = createIds()
  const containers = createNumberedNames(number => number.toString(16).padStart(12, '0').padEnd(64, '0'))
  const nodes = createCaseFoldedNames('node')
  const values = new Map<string, ReturnType<typeof createCaseFoldedNames>>()
  const stacks = createNumberedNames(number => `stack-${number}`)
  const others = new Map<string, NumberedNames>()
  const replaceAddress = createAddressReplacer()
  return {
    ids,
    replaceContainerId: containers.replace,
    replaceNode: nodes.replace,
    replaceStack: stacks.replace,
    replaceName: (kind, name) => {
      if (kind === 'network' && DEFAULT_NETWORKS.has(name)) return name
      const names = namesWithPrefix(kind)
      const stack = names.find(name) === null ? findStackOf(name) : null
      if (stack !== null) names.add(name, number => `${stacks.replace(stack)}_${kind}-${number}`)
      return names.replace(name)
    },
    replaceImage: createImages(),
    replaceAddress,
    replaceHost: createHosts(replaceAddress, nodes.find),
    replacePath: createPaths(),
    replaceOther: (prefix, text) => namesWithPrefix(prefix).replace(text),
    replaceValue: (prefix, text) => {
      const valuesWithPrefix = values.getOrInsertComputed(prefix, () => createCaseFoldedNames(prefix))
      return valuesWithPrefix.replace(text)
    },
    findName: text => findNode(text) ?? findServiceOrTask(text) ?? stacks.find(text),
    findServiceOrTask,
  }

  function namesWithPrefix(prefix: string): NumberedNames {
    return others.getOrInsertComputed(prefix, () => createNumberedNames(number => `${prefix}-${number}`))
  }

  /** Returns the stack with the longest name if several match. */
  function findStackOf(name: string): string | null {
    let found: string | null = null
    for (const [stack] of stacks.entries()) {
      if (name.startsWith(`${stack}_`) && stack.length > (found?.length ?? 0)) found = stack
    }
    return found
  }

  /** Finds `w1`, and `w1#q53rb`, which has a part of the ID because two nodes are called `w1`. */
  function findNode(text: string): string | null {
    const replaced = nodes.find(text)
    const at = text.lastIndexOf('#')
    if (replaced !== null || at === -1) return replaced
    const hostname = nodes.find(text.slice(0, at))
    const idPart = text.slice(at + 1)
    const wholeId = ids.find(idPart)
    const idWithEnding = ids.findByEnding(idPart)
    if (hostname === null || (wholeId ?? idWithEnding) === null) return null
    return `${hostname}#${wholeId ?? idWithEnding?.slice(-idPart.length)}`
  }

  /** A task is named after its service and its slot, or its node if the service is global. */
  function findServiceOrTask(text: string): string | null {
    const replaced = namesWithPrefix('service').find(text) ?? ids.find(text)
    if (replaced !== null) return replaced
    for (let at = text.indexOf('.'); at !== -1; at = text.indexOf('.', at + 1)) {
      const [serviceName, slot] = [text.slice(0, at), text.slice(at + 1)]
      const service = namesWithPrefix('service').find(serviceName) ?? ids.find(serviceName)
      const slotOrNode = /^\d{1,6}$/.test(slot) ? slot : (findNode(slot) ?? ids.find(slot))
      if (service !== null && slotOrNode !== null) return `${service}.${slotOrNode}`
    }
    return null
  }
}

/** Networks that every engine or every swarm has. */
const DEFAULT_NETWORKS: ReadonlySet<string> = new Set(['ingress', 'bridge', 'host', 'none', 'docker_gwbridge'])

/** The first four letters of the replaced ID. */
export type IdKind = 'node' | 'serv' | 'task' | 'netw' | 'secr' | 'conf' | 'volu' | 'clus' | 'item'

type Ids = {
  readonly replace: (kind: IdKind, text: string) => string
  /** Returns `null` for an ID that has no replacement yet. */
  readonly find: (text: string) => string | null
  /** For IDs in constraints, which Swarm compares without regard to case. */
  readonly replaceIgnoringCase: (kind: IdKind, text: string) => string
  /** Returns the replacement of an ID with these last characters, or `null`. */
  readonly findByEnding: (ending: string) => string | null
}

const ID_LENGTH = 25
const NUMBER_LENGTH = 8
const ENDING_LENGTH = 5

/**
 * A replaced ID is as long as an ID of Swarm, and sorted IDs are in order of appearance. The number is in the first
 * twelve characters, which the docker CLI shows, and again in the last five. An ID keeps the kind of its first use.
 */
function createIds(): Ids {
  const ids = new Map<string, string>()
  const counts = new Map<IdKind, number>()
  const replace = (kind: IdKind, text: string): string => {
    if (text === '') return ''
    const found = ids.get(text)
    if (found !== undefined) return found
    const number = (counts.get(kind) ?? 0) + 1
    counts.set(kind, number)
    const digits = String(number).padStart(NUMBER_LENGTH, '0')
    const replaced = `${kind}${digits}`.padEnd(ID_LENGTH - ENDING_LENGTH, 'x') + digits.slice(-ENDING_LENGTH)
    ids.set(text, replaced)
    return replaced
  }
  return {
    replace,
    find: text => ids.get(text) ?? null,
    replaceIgnoringCase: (kind, text) => {
      for (const [id, replaced] of ids) if (id.toLowerCase() === text.toLowerCase()) return replaced
      return replace(kind, text)
    },
    findByEnding: ending => {
      for (const [id, replaced] of ids) if (id.endsWith(ending)) return replaced
      return null
    },
  }
}

/** The paths of the engine's own socket. */
const DOCKER_SOCKETS: ReadonlySet<string> = new Set(['/var/run/docker.sock', '/run/docker.sock'])

function createPaths(): (path: string) => string {
  const paths = createNumberedNames(number => `/path-${number}`)
  return path => (DOCKER_SOCKETS.has(path) ? path : paths.replace(path))
}

/**
 * Replaces the addresses of engines: `ssh://ops@m1` becomes `ssh://host-1`. The sockets of a simulation are named after
 * its machines, so they get the names of the replaced nodes. `findNode` returns `null` for any other name.
 */
function createHosts(address: ReplaceAddress, findNode: (name: string) => string | null): (host: string) => string {
  const hosts = createNumberedNames(number => `host-${number}`)
  return host => {
    if (host === '') return ''
    const [, scheme = '', rest = host] = /^(unix|tcp|ssh|http|https|npipe|fd):\/\/(.*)$/s.exec(host) ?? []
    const prefix = scheme === '' ? '' : `${scheme}://`
    if (scheme === 'unix') {
      if (DOCKER_SOCKETS.has(rest)) return host
      const machine = /([^/]*)\.sock$/.exec(rest)?.[1] ?? ''
      return `unix:///${findNode(machine) ?? hosts.replace(rest)}.sock`
    }
    return `${prefix}${address(rest) || hosts.replace(rest)}`
  }
}

/** Replaces the name, the tag and the digest of an image separately, so that a new tag is still a new tag. */
function createImages(): (image: string) => string {
  const names = createNumberedNames(number => `image-${number}`)
  const tagsByName = new Map<string, NumberedNames>()
  const digests = createNumberedNames(number => `sha256:${number.toString(16).padStart(12, '0').padEnd(64, '0')}`)
  return image => {
    if (image === '') return ''
    const [reference = '', digest] = image.split('@', 2)
    const colon = reference.lastIndexOf(':')
    const hasTag = colon > reference.lastIndexOf('/')
    const name = hasTag ? reference.slice(0, colon) : reference
    const replaced = name === '' ? 'image' : names.replace(name)
    const tag = hasTag ? `:${replaceTag(name, reference.slice(colon + 1))}` : ''
    return `${replaced}${tag}${digest === undefined ? '' : `@${digests.replace(digest)}`}`
  }

  function replaceTag(name: string, tag: string): string {
    if (tag === 'latest') return tag
    const tags = tagsByName.getOrInsertComputed(name, () => createNumberedNames(number => `tag-${number}`))
    return tags.replace(tag)
  }
}
