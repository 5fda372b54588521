import { createHash } from 'node:crypto'
import QuickLRU from 'quick-lru'
import { CopyOnWrite } from '../basics/copy-on-write.ts'
import { isJsonObject } from '../basics/objects.ts'
import type { ApiServiceSpec } from '../swarm/api/service.ts'
import type { ApiTaskSpec } from '../swarm/api/task.ts'
import { findLeftOut, type LeftOut } from '../swarm/rules/left-out.ts'
import { readTaskTemplate, type TaskTemplate } from '../swarm/snapshot/task-template.ts'
import { RECORDERS } from './allowed-fields.ts'
import type { RecordedState } from './line.ts'
import { applyPatch, type Json, type Patch } from './patch.ts'

/*
 * A task template has three identities. For `{ Image: 'api:2', Env: ['TOKEN=abc'] }`:
 *
 * - The JSON is the engine's text, with `abc`. It finds a known template quickly, and is never recorded.
 * - The key is a hash of the recorded template, without `abc`. Recorded services and tasks refer to a template by it.
 * - The version is a hash of the real template, with `abc`: `identifyTemplate`. Tasks of the live dashboard have only
 *   this, so it finds their recorded template. It is never recorded either.
 */

/** The recorded task templates. */
export type Templates = {
  readonly specs: RecordedState['specs']
  /** The number of specs and tasks that refer to each template, by its key. */
  readonly useCounts: ReadonlyMap<string, number>
  /** By service ID. */
  readonly caches: ReadonlyMap<string, TemplateCache>
}

/** The templates of a service that are already recorded. */
type TemplateCache = {
  readonly numbers: LeftOutNumbers
  readonly keyByJson: Map<string, string>
  /** Keeps a template after its last use. */
  readonly byVersion: Map<string, TaskTemplate>
}

/** For each service. The history of a slot has at most as many tasks. */
const MAX_VERSIONS = 1_000

export const identifyTemplate = ({ version, placement }: TaskTemplate): string => version + placement

export const NO_TEMPLATES: Templates = { specs: {}, useCounts: new Map(), caches: new Map() }

/**
 * Records the task templates of the changed objects in one reading. Thousands of tasks share a template, and most
 * templates are known already.
 */
export class TemplateRecorder {
  readonly #before: Templates
  readonly #added = new Map<string, ApiTaskSpec>()
  readonly #released = new Set<string>()
  readonly #touchedServiceIds = new Set<string>()
  readonly #copies = new CopyOnWrite()
  #useCounts: Templates['useCounts']
  #caches: Templates['caches']

  constructor(before: Templates) {
    this.#before = before
    this.#useCounts = before.useCounts
    this.#caches = before.caches
  }

  /** Adds a use of the template and returns its key, or undefined if the value is not an object. */
  record(raw: unknown, serviceId: string): string | undefined {
    if (!isJsonObject(raw)) return undefined
    const key = this.#findKey(raw, serviceId)
    this.#count(key, 1)
    return key
  }

  /** Removes a use of the template. */
  release(key: string | undefined, serviceId: string): void {
    this.#touchedServiceIds.add(serviceId)
    if (key === undefined) return
    this.#count(key, -1)
    this.#released.add(key)
  }

  /** Numbers the parts of a service's spec that are not recorded, except those of its template. */
  numberLeftOut(
    { TaskTemplate: _, ...raw }: ApiServiceSpec,
    recorded: object,
    serviceId: string,
  ): Pick<ApiServiceSpec, 'LeftOut'> {
    return this.#cacheOf(serviceId).numbers.numberLeftOut(raw, recorded)
  }

  /** Drops unused templates, and the caches of removed services. `patch`: the change of `specs`, or `null`. */
  finish(hasService: (id: string) => boolean): { readonly templates: Templates; readonly patch: Patch | null } {
    for (const id of this.#touchedServiceIds) this.#trimCache(id, hasService(id))
    const gone = [...this.#released].filter(key => !this.#useCounts.has(key))
    const set = Object.fromEntries(Array.from(this.#added, ([key, template]) => [key, { is: template as Json }]))
    const patch = { ...(this.#added.size > 0 && { set }), ...(gone.length > 0 && { gone }) }
    return {
      templates: { specs: applyPatch(this.#before.specs, patch), useCounts: this.#useCounts, caches: this.#caches },
      patch: this.#added.size + gone.length === 0 ? null : patch,
    }
  }

  #findKey(raw: object, serviceId: string): string {
    const json = JSON.stringify(raw)
    const { numbers, keyByJson, byVersion } = this.#cacheOf(serviceId)
    const knownKey = keyByJson.get(json)
    if (knownKey !== undefined && this.#has(knownKey)) return knownKey
    const recorded = RECORDERS.taskTemplate.record(raw) as ApiTaskSpec
    const template = { ...recorded, ...numbers.numberLeftOut(raw, recorded) }
    const key = hashTemplate(template as Json)
    if (!this.#has(key)) this.#added.set(key, template)
    keyByJson.set(json, key)
    byVersion.set(identifyTemplate(readTaskTemplate(raw)), readTaskTemplate(template))
    return key
  }

  #has(key: string): boolean {
    return this.#before.useCounts.has(key) || this.#added.has(key)
  }

  #count(key: string, by: number): void {
    const counts = this.#copies.mutableMap(this.#useCounts)
    const count = (counts.get(key) ?? 0) + by
    if (count === 0) counts.delete(key)
    else counts.set(key, count)
    this.#useCounts = counts
  }

  #cacheOf(serviceId: string): TemplateCache {
    this.#touchedServiceIds.add(serviceId)
    const known = this.#caches.get(serviceId)
    if (known !== undefined) return known
    const cache: TemplateCache = {
      numbers: new LeftOutNumbers(),
      keyByJson: new Map(),
      byVersion: new QuickLRU({ maxSize: MAX_VERSIONS }),
    }
    this.#caches = this.#copies.mutableMap(this.#caches).set(serviceId, cache)
    return cache
  }

  #trimCache(serviceId: string, isServicePresent: boolean): void {
    const keyByJson = this.#caches.get(serviceId)?.keyByJson
    if (keyByJson === undefined) return
    for (const [json, key] of keyByJson) if (!this.#useCounts.has(key)) keyByJson.delete(json)
    if (isServicePresent) return
    const caches = this.#copies.mutableMap(this.#caches)
    caches.delete(serviceId)
    this.#caches = caches
  }
}

/** Equal templates have the same key in every run. 96 bits are enough for the templates of one swarm. */
function hashTemplate(template: Json): string {
  return createHash('sha256').update(JSON.stringify(template)).digest('base64url').slice(0, 16)
}

/**
 * Numbers the values that are left out of the specs of one service, so that a recording shows which of them are equal.
 * It must not contain hashes of the values: a short password can be guessed from its hash.
 */
class LeftOutNumbers {
  /** By path, then by the hash of the value. */
  readonly #numbers = new Map<string, Map<string, number>>()

  /** `LeftOut`: the number of each part that is missing in `recorded`, or different there. */
  numberLeftOut(value: unknown, recorded: unknown): { readonly LeftOut?: LeftOut } {
    const parts = Object.entries(findLeftOut(value, recorded)).filter(([path]) => isFieldPath(path))
    if (parts.length === 0) return {}
    return { LeftOut: Object.fromEntries(parts.map(([path, part]) => [path, this.#numberOf(path, part)])) }
  }

  #numberOf(path: string, part: unknown): number {
    const numbers = this.#numbers.get(path) ?? new QuickLRU<string, number>({ maxSize: MAX_VERSIONS })
    const json = JSON.stringify(part) ?? ''
    const hash = createHash('sha256').update(json).digest('base64')
    const number = numbers.get(hash) ?? Math.max(0, ...numbers.values()) + 1
    this.#numbers.set(path, numbers.set(hash, number))
    return number
  }
}

/** True if a path consists of field names of the engine. Any other text could be a secret. */
const isFieldPath = (path: string): boolean => path.length <= 200 && /^[A-Z]\w*(?:\.[A-Z]\w*)*$/i.test(path)
