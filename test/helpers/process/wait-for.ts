import { setTimeout as sleep } from 'node:timers/promises'
import { inspect } from 'node:util'

/** The runner sets the limit for each kind of test. */
export const WAIT_LIMIT_MS = Number(process.env.SWARMTOP_TEST_WAIT_MS ?? 180_000)

/**
 * Looks again and again until what it sees is right, and gives that. Seen is right when `until` says so, without it
 * when it is not false, `null` or the like. A look that throws has seen nothing yet. Fails after `limitMs` with what
 * was seen last. Waits longer after a look that took long: a docker command uses as much processor time as a test.
 */
export async function waitFor<T>(
  description: string,
  look: () => T | Promise<T>,
  {
    until = Boolean,
    limitMs = WAIT_LIMIT_MS,
  }: { readonly until?: (seen: T) => boolean; readonly limitMs?: number } = {},
): Promise<T> {
  const deadline = Date.now() + limitMs
  const failure = new Error(`waited ${limitMs / 1000} s for ${description}`)
  for (;;) {
    const startedAt = Date.now()
    const sight = await attempt(look)
    if (sight.kind === 'seen' && until(sight.value)) return sight.value
    if (Date.now() > deadline) {
      failure.message += sight.kind === 'seen' ? `; last seen: ${show(sight.value)}` : `; last failure: ${sight.text}`
      throw failure
    }
    await sleep(Math.max(50, 8 * (Date.now() - startedAt)))
  }
}

type Sight<T> = { readonly kind: 'seen'; readonly value: T } | { readonly kind: 'failed'; readonly text: string }

async function attempt<T>(look: () => T | Promise<T>): Promise<Sight<T>> {
  try {
    return { kind: 'seen', value: await look() }
  } catch (error) {
    return { kind: 'failed', text: error instanceof Error ? error.message : String(error) }
  }
}

function show(value: unknown): string {
  return typeof value === 'string' ? `\n${value}` : inspect(value, { depth: 5 })
}
