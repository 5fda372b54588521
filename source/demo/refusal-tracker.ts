import type { AppEvent } from '../dashboard/state/event.ts'
import { describeEntry } from '../dashboard/state/journal-text.ts'
import { formatKey } from '../dashboard/state/key-groups.ts'
import type { State } from '../dashboard/state/state.ts'
import { maskTexts } from '../recording/mask-texts.ts'
import { maskUserSecrets } from './redact-state.ts'
import type { TapeMessage, TapePlace } from './tape/tape.ts'
import type { VirtualTimeProgram } from './virtual-time-program.ts'

/** Keeps the last input of a tape that the dashboard or the engine has refused. */
export class RefusalTracker {
  #last: TapeMessage | null = null
  #state: State
  #keyPlace: TapePlace | undefined
  /** The last input, apart from the Enter that ends a prompt and the answer to a question. */
  #requestPlace: TapePlace | undefined
  /** By the ID of an operation or a sequence. The engine may answer after further keys. */
  readonly #sentPlaces = new Map<number, TapePlace | undefined>()

  constructor(program: VirtualTimeProgram) {
    this.#state = program.state()
    program.loop.subscribe((state, event) => {
      this.#checkDashboard(state, event)
      this.#checkEngine(state, event)
      this.#state = state
    })
  }

  get last(): TapeMessage | null {
    return this.#last
  }

  /** Call it before the program receives a key or pasted text. */
  onInput(place: TapePlace, key?: string): void {
    const { ui, swarm } = this.#state
    const endsPrompt = key === 'enter' && ui.navigation.prompt !== null
    this.#keyPlace = place
    const open = swarm.operations.question
    if (key === 'enter' && open?.selectedAnswer === 'no' && open.question.confirmation.kind !== 'type')
      this.#keep(place, 'Enter cancels this confirmation: type y to confirm')
    if (!endsPrompt && swarm.operations.question === null) this.#requestPlace = place
  }

  #checkDashboard(state: State, event: AppEvent): void {
    const findNew = <Value>(read: (state: State) => Value) => (read(state) === read(this.#state) ? null : read(state))
    const masked = maskUserSecrets(state).ui.navigation
    const notice = findNew(({ ui }) => ui.navigation.notice)
    if (notice && (notice.isPinned || (notice.weight !== 'info' && !UNREQUESTED.has(event.kind))))
      this.#keep(state.swarm.operations.question === null ? this.#requestPlace : this.#keyPlace, masked.notice?.text)
    const error = findNew(
      ({ ui, swarm }) => swarm.operations.question?.question.obstacle ?? ui.navigation.prompt?.error,
    )
    if (error) this.#keep(this.#requestPlace, masked.prompt?.error ?? error)
    const rejected = findNew(({ swarm }) => swarm.operations.question?.rejectedKey)
    if (rejected) {
      const advice = rejected.kind === 'early' ? ': add a Sleep before it' : ''
      this.#keep(this.#keyPlace, `The confirmation ignored the key ${formatKey(rejected.key)}${advice}`)
    }
  }

  #checkEngine({ swarm, newJournalEntries }: State, event: AppEvent): void {
    const places = this.#sentPlaces
    for (const { id } of swarm.operations.sequences) if (!places.has(id)) places.set(id, this.#requestPlace)
    for (const { id, sequenceId } of swarm.operations.running)
      places.set(id, places.get(sequenceId ?? id) ?? this.#requestPlace)
    if (event.kind !== 'operation-answered' && event.kind !== 'operation-failed') return
    const failure = newJournalEntries.find(entry => entry.kind === 'operation' && entry.result.kind === 'failed')
    if (failure !== undefined) this.#keep(places.get(event.requestId), describeEntry(maskTexts(failure)).text)
  }

  #keep(place: TapePlace | undefined, text = ''): void {
    if (place !== undefined) this.#last = { place, text: `Last refusal: ${maskTexts({ text }).text}` }
  }
}

/** A warning after these events is news about the swarm, unless it is pinned. */
const UNREQUESTED: ReadonlySet<AppEvent['kind']> = new Set(['ticked', 'reading-received', 'reading-failed'])
