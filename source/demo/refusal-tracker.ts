import type { AppEvent } from '../dashboard/state/event.ts'
import { describeEntry } from '../dashboard/state/journal-text.ts'
import { formatKey } from '../dashboard/state/key-groups.ts'
import type { OpenQuestion } from '../dashboard/state/operations.ts'
import type { Notice, State } from '../dashboard/state/state.ts'
import { maskTexts } from '../recording/mask-texts.ts'
import { maskUserSecrets } from './redact-state.ts'
import type { TapeMessage, TapePlace } from './tape/tape.ts'
import type { VirtualTimeProgram } from './virtual-time-program.ts'

/** Keeps the inputs of a tape that the dashboard or the engine has refused. */
export class RefusalTracker {
  /** One reason for each command of the tape, however many keys it has. */
  readonly #reasons = new Map<TapePlace, string>()
  #state: State
  #keyPlace: TapePlace | undefined
  /** The last input, apart from the Enter that ends a prompt and the answer to a question. */
  #requestPlace: TapePlace | undefined
  /** The tape has missed the open confirmation. The keys that follow need no notices of their own. */
  #hasMissedQuestion = false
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

  /** `label`: the start of each message. */
  list(label: string): readonly TapeMessage[] {
    return Array.from(this.#reasons, ([place, reason]) => ({ place, text: `${label}: ${reason}` }))
  }

  /** Call it before the program receives a key or pasted text. */
  onInput(place: TapePlace, key?: string): void {
    const { ui, swarm } = this.#state
    const open = swarm.operations.question
    this.#keyPlace = place
    if (open === null) {
      this.#hasMissedQuestion = false
      const endsPrompt = key === 'enter' && ui.navigation.prompt !== null
      if (!endsPrompt) this.#requestPlace = place
    } else if (key === ':') this.#keepMissedQuestion(open)
  }

  #checkDashboard(state: State, event: AppEvent): void {
    const open = state.swarm.operations.question
    if (open !== null && this.#hasMissedQuestion) return
    const findNew = <Value>(read: (state: State) => Value) => (read(state) === read(this.#state) ? null : read(state))
    const masked = maskUserSecrets(state).ui.navigation
    const notice = findNew(({ ui }) => ui.navigation.notice)
    const closed = open === null ? this.#state.swarm.operations.question : null
    if (notice && (isRefusal(notice, event) || (closed !== null && notice.isPinned)))
      this.#keep(open === null ? this.#requestPlace : this.#keyPlace, masked.notice?.text)
    if (closed !== null && isCancelledByEnter(closed, event))
      this.#keep(this.#keyPlace, 'Enter cancels this confirmation: type y to confirm')
    const error = findNew(({ ui, swarm }) => findObstacle(swarm.operations.question) ?? ui.navigation.prompt?.error)
    if (error) this.#keep(this.#requestPlace, masked.prompt?.error ?? error)
    const rejected = findNew(({ swarm }) => swarm.operations.question?.rejectedKey)
    if (open !== null && rejected?.kind === 'typed') this.#keepMissedQuestion(open)
    else if (rejected && (rejected.kind !== 'other' || rejected.key === 'enter')) {
      const advice = rejected.kind === 'other' ? '' : ': add a Sleep before it'
      this.#keep(this.#keyPlace, `The confirmation ignored the key ${formatKey(rejected.key)}${advice}`)
    }
  }

  #keepMissedQuestion({ isConfirmed, question: { confirmation } }: OpenQuestion): void {
    const answer = confirmation.kind === 'type' ? `"${confirmation.name}" and Enter` : 'y'
    const advice = isConfirmed ? 'add a Sleep after its answer' : `type ${answer} first, or press Escape`
    this.#keep(this.#keyPlace, `The confirmation of line ${this.#requestPlace?.line} is still open: ${advice}`)
    this.#hasMissedQuestion = true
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
    if (place !== undefined && !this.#reasons.has(place)) this.#reasons.set(place, maskTexts({ text }).text)
  }
}

const isRefusal = (notice: Notice, event: AppEvent): boolean =>
  notice.isRefusal ?? (notice.weight !== 'info' && !NEWS.has(event.kind))

/** A warning after these events is news about the swarm, or advice. */
const NEWS: ReadonlySet<AppEvent['kind']> = new Set([
  'ticked',
  'reading-received',
  'reading-failed',
  'copied',
  'network-checked',
])

/** Why a confirmation offers no yes. A plan that is still being made is no reason. */
function findObstacle(open: OpenQuestion | null): string | undefined {
  if (open?.request.kind !== 'command') return open?.question.obstacle
  const { result } = open.request
  if (result === null) return undefined
  return result.kind === 'failed' ? result.text : open.question.obstacle
}

const isCancelledByEnter = ({ selectedAnswer, question }: OpenQuestion, event: AppEvent): boolean =>
  event.kind === 'key-pressed' &&
  event.key === 'enter' &&
  selectedAnswer === 'no' &&
  question.confirmation.kind !== 'type'
