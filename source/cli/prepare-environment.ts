import { homedir } from 'node:os'

/** Sets variables that libraries read while they load. React is faster in production mode. */
export function prepareEnvironment(environment: NodeJS.ProcessEnv): void {
  environment.NODE_ENV ??= 'production'
  // docker-modem would print the engine's answers: unmasked, with their control characters, and across the screen.
  delete environment.DEBUG
  if (!hasHome()) environment.HOME = '/'
}

/** With `docker run --user 1000`, there can be neither `HOME` nor an account. `homedir()` throws then. */
function hasHome(): boolean {
  try {
    return homedir() !== ''
  } catch {
    return false
  }
}
