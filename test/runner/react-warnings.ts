import { format } from 'node:util'

/** Collects what React writes to the console. Returns a function that throws the warnings since its last call. */
export function collectReactWarnings(): () => void {
  const warnings: string[] = []
  for (const level of ['error', 'warn'] as const) {
    const write = console[level]
    console[level] = (...values) => {
      if (REACT_IN_STACK.test(new Error().stack ?? '')) warnings.push(format(...values))
      else write(...values)
    }
  }
  // With this function, React keeps a measurement of every render, which costs time and memory.
  Object.assign(console, { timeStamp: undefined })
  return () => {
    if (warnings.length > 0) throw new Error(`React warns: ${warnings.splice(0).join('\n')}`)
  }
}

const REACT_IN_STACK = /node_modules\/react(-reconciler)?\//
