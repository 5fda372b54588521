import { EventEmitter, getEventListeners } from 'node:events'
import { Duplex } from 'node:stream'
import v8 from 'node:v8'
import vm from 'node:vm'

type Listeners = {
  /** The number of emitters and signals, plus the number of their listeners. Leaves out sockets. */
  readonly all: number
  readonly sockets: number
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
    const { sockets = [], others = [] } = Object.groupBy(emitters.all(), one =>
      one instanceof Duplex ? 'sockets' : 'others',
    )
    const abortable = signals.all()
    const counts = [
      ...others.flatMap(countByEvent),
      ...abortable.map(signal => getEventListeners(signal, 'abort').length),
    ]
    return {
      all: counts.reduce((sum, count) => sum + count, others.length + abortable.length),
      sockets: sockets.length,
      ofOne: Math.max(0, ...counts, ...sockets.flatMap(countByEvent)),
    }
  }
}

const countByEvent = (emitter: EventEmitter) => emitter.eventNames().map(name => emitter.listenerCount(name))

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
