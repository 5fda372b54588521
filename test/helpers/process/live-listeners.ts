import { EventEmitter, getEventListeners } from 'node:events'
import v8 from 'node:v8'
import vm from 'node:vm'

type Listeners = {
  /** The number of emitters and signals, plus the number of their listeners. */
  readonly all: number
  /** The highest number of listeners for one event of one emitter. */
  readonly ofOne: number
}

/**
 * Tracks all event emitters, including streams and sockets, and all abort signals created from now on. The returned
 * function runs the garbage collector and counts the remaining objects and their listeners.
 */
export function trackListeners(): () => Listeners {
  const emitters = rememberAlive<EventEmitter>()
  const signals = rememberAlive<AbortSignal>()
  const base = EventEmitter as unknown as { init: (this: EventEmitter, options: unknown) => void }
  const { init } = base
  base.init = function (options) {
    emitters.add(this)
    init.call(this, options)
  }
  globalThis.AbortController = class extends AbortController {
    constructor() {
      super()
      signals.add(this.signal)
    }
  }
  v8.setFlagsFromString('--expose-gc')
  const collect = vm.runInNewContext('gc') as () => void

  return () => {
    collect()
    const [alive, abortable] = [emitters.all(), signals.all()]
    const objects = alive.length + abortable.length
    const counts = [
      ...alive.flatMap(emitter => emitter.eventNames().map(name => emitter.listenerCount(name))),
      ...abortable.map(signal => getEventListeners(signal, 'abort').length),
    ]
    return { all: counts.reduce((sum, count) => sum + count, objects), ofOne: Math.max(0, ...counts) }
  }
}

function rememberAlive<T extends WeakKey>() {
  let known: WeakRef<T>[] = []
  return {
    add: (one: T) => void known.push(new WeakRef(one)),
    all: (): readonly T[] => {
      known = known.filter(reference => reference.deref() !== undefined)
      return known.flatMap(reference => reference.deref() ?? [])
    },
  }
}
