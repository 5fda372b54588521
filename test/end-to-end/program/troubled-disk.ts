/* Preloaded into the program: its disk is full while the file of FULL_DISK exists, and it waits briefly to record again. */

import { existsSync } from 'node:fs'
import { open } from 'node:fs/promises'

const handle = await open(import.meta.filename)
const prototype = Object.getPrototypeOf(handle)
await handle.close()
for (const name of ['write', 'writeFile']) {
  const write = prototype[name]
  prototype[name] = function (...data) {
    if (!existsSync(process.env.FULL_DISK)) return write.apply(this, data)
    return Promise.reject(Object.assign(new Error('ENOSPC'), { code: 'ENOSPC', syscall: 'write' }))
  }
}

const { setTimeout: wait } = globalThis
globalThis.setTimeout = (call, ms, ...rest) => wait(call, ms === 120_000 ? 20 : ms, ...rest)
