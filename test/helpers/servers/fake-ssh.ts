import type { ChildProcess } from 'node:child_process'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import type { Endpoint } from '../../../source/engine/endpoints/endpoint.ts'
import { atEnd } from '../process/at-end.ts'

export const SSH_ENDPOINT: Extract<Endpoint, { readonly kind: 'ssh' }> = {
  kind: 'ssh',
  name: 'ssh://ops@m1',
  context: '',
  user: 'ops',
  host: 'm1',
  port: null,
  socketPath: '',
}

type FakeSsh = {
  /** All ssh processes started so far, except `ssh -G`. */
  readonly started: readonly ChildProcess[]
  /** Resolves with the first process after `spawn` has returned it to its caller. */
  readonly whenStarted: Promise<ChildProcess>
}

/** Replaces `ssh` on the PATH with a shell script. `ssh -G` prints `configuration`; without one, no login is shared. */
export function putSshOnPath(test: TestContext, script: string, configuration = ''): FakeSsh {
  const { PATH = '' } = process.env
  const directory = mkdtempSync(join(tmpdir(), 'fake-ssh-'))
  const printConfiguration = `[ "$1" != -G ] || { echo '${configuration}'; exit; }`
  writeFileSync(join(directory, 'ssh'), `#!/bin/sh\n${printConfiguration}\n${script}\n`, { mode: 0o755 })
  process.env.PATH = `${directory}:${PATH}`
  const started: ChildProcess[] = []
  const { promise: whenStarted, resolve: begin } = Promise.withResolvers<ChildProcess>()
  const onStart = (message: unknown) => {
    const { process: child } = message as { readonly process: ChildProcess }
    // The arguments are set after this message.
    queueMicrotask(() => {
      if (child.spawnfile !== 'ssh' || child.spawnargs[1] === '-G') return
      started.push(child)
      setImmediate(begin, child)
    })
  }
  subscribe('child_process', onStart)
  atEnd(test, () => {
    unsubscribe('child_process', onStart)
    process.env.PATH = PATH
    rmSync(directory, { recursive: true })
  })
  return { started, whenStarted }
}
