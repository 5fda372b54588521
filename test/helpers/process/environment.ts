import type { TestContext } from 'node:test'
import { atEnd } from './at-end.ts'

/**
 * Sets environment variables until the test ends; `undefined` removes a variable. Other test files run in the same
 * process. `process.env` itself is not replaced, because Node changes the time zone only through the original object.
 */
export function setEnvironment(context: TestContext, values: Readonly<Record<string, string | undefined>>): void {
  for (const [name, value] of Object.entries(values)) {
    const before = process.env[name]
    set(name, value)
    atEnd(context, () => set(name, before))
  }
}

function set(name: string, value: string | undefined): void {
  if (value === undefined) delete process.env[name]
  else process.env[name] = value
}
