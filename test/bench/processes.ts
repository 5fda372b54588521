import { readFileSync } from 'node:fs'
import type { Terminal } from '../helpers/terminal/terminal.ts'

/** What a process has used, with all it has started, and with what has ended of that. */
export function cpuSeconds(pid: number): number {
  return childrenOf(pid).reduce((sum, child) => sum + cpuSecondsIfThere(child), sumSeconds(pid, [11, 12, 13, 14]))
}

/** The time of the programs that this process has run to their end. */
export const cpuSecondsOfEnded = (): number => sumSeconds(process.pid, [13, 14])

function sumSeconds(pid: number, indexes: readonly number[]): number {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  return indexes.reduce((sum, index) => sum + Number(fields[index]), 0) / 100
}

const childrenOf = (pid: number): readonly number[] =>
  readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean).map(Number)

function cpuSecondsIfThere(pid: number): number {
  try {
    return cpuSeconds(pid)
  } catch {
    return 0
  }
}

export function memoryMb(pid: number, what: 'VmRSS' | 'VmHWM'): number {
  const kilobytes = readFileSync(`/proc/${pid}/status`, 'utf8').match(new RegExp(`${what}:\\s+(\\d+)`))?.[1]
  return Math.round(Number(kilobytes) / 1024)
}

/** What a process holds now, with all it has started; one that has just ended holds nothing. */
export function memoryOfAllMb(pid: number): number {
  try {
    return childrenOf(pid).reduce((sum, child) => sum + memoryOfAllMb(child), memoryMb(pid, 'VmRSS') || 0)
  } catch {
    return 0
  }
}

/** Gives what a program used from this look on. */
export function lookAt(terminal: Terminal): () => { readonly cpuPercent: number; readonly bytesASecond: number } {
  const [cpu, bytes, startedAt] = [cpuSeconds(terminal.pid), terminal.bytesWritten(), performance.now()]
  return () => {
    const seconds = (performance.now() - startedAt) / 1000
    return {
      cpuPercent: ((cpuSeconds(terminal.pid) - cpu) / seconds) * 100,
      bytesASecond: (terminal.bytesWritten() - bytes) / seconds,
    }
  }
}

/** Presses the keys in turn at all phases of the reading, as a person does; milliseconds from each to its frame. */
export async function timeKeys(terminal: Terminal, keys: readonly string[], presses: number): Promise<number[]> {
  const times: number[] = []
  for (let press = 0; press < presses; press += 1) {
    await pause(17 + ((press * 37) % 60))
    times.push(await timeToFrame(terminal, keys[press % keys.length] ?? ''))
  }
  return times
}

/** From the key to the first bytes after it. A tick of the clock in between can only make it shorter by its own frame. */
async function timeToFrame(terminal: Terminal, key: string): Promise<number> {
  const before = terminal.bytesWritten()
  const startedAt = performance.now()
  terminal.press(key)
  await terminal.waitForScreen(() => terminal.bytesWritten() > before)
  return performance.now() - startedAt
}

export function pause(ms: number): Promise<void> {
  return new Promise(resolve => setTimeout(resolve, ms))
}
