import assert from 'node:assert/strict'
import { draw, drawBelow, type RandomState } from '../../../../source/simulator/state/random.ts'
import type { Stage } from '../../../helpers/dashboard/fault-stage.ts'
import type { FaultProxy } from '../../../helpers/servers/fault-proxy.ts'
import { drawOne } from '../../../helpers/servers/faults.ts'
import { serviceSpec } from '../../../helpers/simulated-swarm.ts'

const SERVICES = ['api', 'db', 'mail', 'web']
export const LOOKING = [
  '1',
  '4',
  '5',
  '6',
  '7',
  '8',
  'tab',
  'up',
  'down',
  'enter',
  'esc',
  'space',
  'R',
  'l',
  'i',
  't',
  'w',
  '?',
]
/** The screen on which something is chosen, and what is asked for there. */
const WISHES = [
  ...['f', 'u', 'ctrl+d'].map(key => ['3', key]),
  ...['0', '2', '5'].map(replicas => ['3', 's', 'backspace', replicas, 'enter']),
  ...['d', 'a', 'b'].map(key => ['2', key]),
]
/** No call of an operation comes later after the answer to its question. */
const SENT_WITHIN_MS = 45_000

/** An answer that was yes, and whether something was sent for it. */
type Agreed = { readonly title: string; readonly at: number; isSent: boolean }

/** Looks here and there, asks for this and that, and knows which questions were answered with yes. */
export class Person {
  readonly #random: RandomState
  readonly #stage: Stage
  readonly #agreed: Agreed[] = []
  /** Of nodes and services, by ID. */
  readonly #names = new Map<string, string>()
  readonly #seen = new Map<FaultProxy, number>()

  constructor(random: RandomState, stage: Stage) {
    this.#random = random
    this.#stage = stage
    for (const { ID, Description } of stage.swarm.nodes()) this.#names.set(ID, Description?.Hostname ?? '')
    this.#makeServices()
  }

  async act(): Promise<void> {
    const { program, press } = this.#stage
    const question = program.state().swarm.operations.question?.question ?? null
    if (question !== null) {
      const { title, confirmation } = question
      this.#agreed.push({ title, at: program.now(), isSent: false })
      await press(...(confirmation.kind === 'type' ? [...confirmation.name, 'enter'] : ['y']))
    } else if (draw(this.#random) < 0.4) {
      await press(drawOne(this.#random, LOOKING), drawOne(this.#random, LOOKING))
    } else {
      const [screen = '', ...wish] = drawOne(this.#random, WISHES)
      await press('esc', 'esc', screen, 'home', ...Array(drawBelow(this.#random, 5)).fill('down'), ...wish)
    }
    this.#makeServices()
  }

  /** Each change since the last look has to be of what a question named, and each answer is good for one. */
  checkChanges(): void {
    for (const proxy of this.#stage.proxies) {
      for (const change of proxy.changes.slice(this.#seen.get(proxy))) this.#check(change)
      this.#seen.set(proxy, proxy.changes.length)
    }
  }

  #check(change: string): void {
    const [method, id = ''] = change.split(/ \/\w+\/|\/|\?/)
    const name = this.#names.get(id) ?? ''
    const since = this.#stage.program.now() - SENT_WITHIN_MS
    const answer = this.#agreed.find(({ title, at, isSent }) => {
      const isOfThis = title.split(/\W/).includes(name) && title.startsWith('Remove') === (method === 'DELETE')
      return isOfThis && !isSent && at > since
    })
    assert.ok(answer, `nobody agreed to ${change} of "${name}", but to ${JSON.stringify(this.#agreed.slice(-3))}`)
    answer.isSent = true
  }

  /** Another hand makes anew what was removed. */
  #makeServices(): void {
    const { swarm } = this.#stage
    const names = swarm.services().map(({ Spec }) => Spec?.Name ?? '')
    for (const name of SERVICES) if (!names.includes(name)) swarm.create(serviceSpec(name))
    for (const { ID, Spec } of swarm.services()) this.#names.set(ID, Spec?.Name ?? '')
  }
}
