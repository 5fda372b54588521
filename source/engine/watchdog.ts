import { type ChildProcess, spawn } from 'node:child_process'
import { rmSync } from 'node:fs'
import { dirname } from 'node:path'
import type { Writable } from 'node:stream'
import { lazy } from '../basics/memoize.ts'

/** Ends the child when this process ends, even by SIGKILL. An ssh with an idle or dead connection would stay. */
export function killOnExit(child: ChildProcess): void {
  if (child.pid === undefined) return
  const unregister = register(String(child.pid), () => child.kill())
  child.once('exit', unregister)
}

/** Like `killOnExit`, for a process that is not a child, until `whenReleased`. Returns a function that ends it earlier. */
export function killPidOnExit(pid: number, whenReleased: Promise<unknown>): () => void {
  const kill = (): void => {
    try {
      if (cleanUps.get(String(pid)) === kill) for (const signal of ['SIGTERM', 'SIGCONT']) process.kill(pid, signal)
    } catch {
      // The process has just ended.
    }
  }
  void whenReleased.then(register(String(pid), kill))
  return kill
}

/**
 * Removes a socket and its folder when this process ends. Returns a function that does so earlier. The path must be
 * absolute and have no spaces or wildcards.
 */
export function removeSocketOnExit(path: string): () => void {
  const remove = (): void => {
    // ssh also removes its socket when it ends. A recursive `rmSync` stops silently at a file that has just vanished.
    rmSync(path, { force: true })
    rmSync(dirname(path), { recursive: true, force: true })
  }
  const unregister = register(path, remove)
  return () => {
    remove()
    unregister()
  }
}

/** By process ID or socket path. */
const cleanUps = new Map<string, () => void>()

function register(item: string, cleanUp: () => void): () => void {
  const sendItems = (): void => void startWatchdog()?.write(`${[...cleanUps.keys()].join(' ')}\n`)
  cleanUps.set(item, cleanUp)
  sendItems()
  return () => {
    cleanUps.delete(item)
    sendItems()
  }
}

/** Each line replaces the list of items. The input ends with this process. A stopped process needs SIGCONT to end. */
const SCRIPT = `
while read -r line; do items=$line; done
for item in $items; do
  case $item in
    /*) rm -f "$item"; rmdir "\${item%/*}";;
    *) kill "$item"; kill -CONT "$item";;
  esac
done`

/** Returns the input of a shell that outlives this process, because SIGKILL runs no `exit` listener. */
const startWatchdog = lazy((): Writable | undefined => {
  process.on('exit', () => {
    for (const cleanUp of cleanUps.values()) cleanUp()
  })
  const shell = spawn('/bin/sh', ['-c', SCRIPT], { stdio: ['pipe', 'ignore', 'ignore'], detached: true })
  shell.on('error', () => {}).unref()
  // The pipe is missing if this process has run out of file descriptors.
  return shell.stdin?.on('error', () => {})
})
