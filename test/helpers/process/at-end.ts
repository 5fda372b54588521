type CleanUp = () => unknown
/** A test, or `{ after }` for the suite around the test. */
export type TestScope = { readonly after: (cleanUp: () => Promise<void>) => void }

const cleanUps = new WeakMap<TestScope, CleanUp[]>()

/**
 * Runs `cleanUp` when the test ends. Functions run in reverse order: a program ends before the folder to which it
 * writes is removed. All of them run, even if one fails, because a program that is left running would keep the process
 * of the test alive.
 */
export function atEnd(test: TestScope, cleanUp: CleanUp): void {
  const known = cleanUps.get(test)
  if (known !== undefined) {
    known.push(cleanUp)
    return
  }
  const steps = [cleanUp]
  cleanUps.set(test, steps)
  test.after(() => runAll(steps))
}

/** For code outside a test: the scope ends with `work`. */
export async function withScope<T>(work: (scope: TestScope) => Promise<T>): Promise<T> {
  const steps: CleanUp[] = []
  try {
    return await work({ after: step => void steps.push(step) })
  } finally {
    await runAll(steps)
  }
}

async function runAll(steps: CleanUp[]): Promise<void> {
  const failures: unknown[] = []
  for (let step = steps.pop(); step !== undefined; step = steps.pop()) {
    try {
      await step()
    } catch (error) {
      failures.push(error)
    }
  }
  if (failures.length > 0) throw failures.length === 1 ? failures[0] : new AggregateError(failures)
}
