import type { Clock } from '../../basics/clock.ts'

const ESC = '\u001b'

/** A character that follows Esc within this time was pressed with Alt. */
const ALT_MS = 20

/** The time to wait for the rest of a sequence. It is short where the start is likely to be a typed key. */
const WAIT_MS = { oneKey: 100, severalKeys: 500, parameters: 5000 } as const

/**
 * Cuts input into tokens: typed text, a whole escape sequence, or a whole paste. Ink waits only 20 ms for the rest of a
 * sequence, and then takes its characters for keys. It never has to wait for the rest of a token.
 */
export class InputSplitter {
  readonly #clock: Clock
  readonly #onTimeout: (tokens: readonly string[]) => void
  /** Between reads, this is empty or starts with Esc. */
  #pending = ''
  /**
   * The meaning of the first pending Esc, if it starts no sequence. `sent`: it has timed out and counted as a key. It stays
   * pending, because the rest of a sequence can still arrive.
   */
  #escape: 'alt' | 'key' | 'sent' = 'alt'
  #receivedAt = 0
  #timer = { cancel: () => {} }

  constructor(clock: Clock, onTimeout: (tokens: readonly string[]) => void) {
    this.#clock = clock
    this.#onTimeout = onTimeout
  }

  /** Returns the tokens that are complete with this chunk. */
  push(chunk: string): readonly string[] {
    this.#timer.cancel()
    const now = this.#clock.monotonicNow()
    if (this.#pending === ESC && this.#escape === 'alt' && now - this.#receivedAt >= ALT_MS) this.#escape = 'key'
    this.#receivedAt = now
    this.#pending += this.#pending === '' ? restoreAnswerStart(chunk) : chunk
    if (this.#escape === 'sent' && !LATE_SEQUENCE.test(this.#pending)) this.#take(ESC.length)
    const tokens = this.#takeUntil(isUnfinished)
    if (UNFINISHED_SEQUENCE.test(this.#pending) && !UNFINISHED_ANSWER.test(this.#pending)) this.#startTimer()
    return tokens
  }

  reset(): void {
    this.#timer.cancel()
    this.#take(this.#pending.length)
  }

  #startTimer(): void {
    const keyCount = this.#pending.length - (this.#escape === 'sent' ? 1 : 0)
    const keysMs = keyCount === 1 ? WAIT_MS.oneKey : WAIT_MS.severalKeys
    this.#timer = this.#clock.after(PARAMETERS.test(this.#pending) ? WAIT_MS.parameters : keysMs, () => {
      // After a slow frame, Node runs timers before it reads the input that has arrived meanwhile.
      this.#timer = this.#clock.after(0, () => this.#onTimeout(this.#flush()))
    })
  }

  #flush(): readonly string[] {
    if (this.#pending !== ESC) return this.#takeUntil(() => false)
    this.#escape = 'sent'
    return [ESC_KEY]
  }

  #takeUntil(mustWait: (input: string) => boolean): readonly string[] {
    const tokens: string[] = []
    while (this.#pending !== '' && !mustWait(this.#pending)) {
      const token = this.#takeToken()
      if (token !== null) tokens.push(token)
    }
    return tokens
  }

  /** Returns null for input that is dropped. */
  #takeToken(): string | null {
    const whole =
      this.#takeMatch(TEXT) ?? this.#takeMatch(PASTE) ?? this.#takeMatch(SEQUENCE) ?? this.#takeMatch(COLOUR_ANSWER)
    if (whole !== null) return whole
    if (this.#takeMatch(PARAMETERS) !== null) return null
    const meaning = this.#escape
    const altKey = meaning === 'alt' ? this.#takeMatch(ALT_KEY) : null
    if (altKey !== null) return AMBIGUOUS_ALT_KEYS[altKey] ?? altKey
    this.#take(ESC.length)
    return meaning === 'sent' ? null : ESC_KEY
  }

  #takeMatch(pattern: RegExp): string | null {
    const match = pattern.exec(this.#pending)
    return match === null ? null : this.#take(match[0].length)
  }

  #take(length: number): string {
    const taken = this.#pending.slice(0, length)
    this.#pending = this.#pending.slice(length)
    this.#escape = 'alt'
    return taken
  }
}

const isUnfinished = (input: string): boolean =>
  input.startsWith(`${ESC}[200~`)
    ? !PASTE.test(input)
    : UNFINISHED_SEQUENCE.test(input) || UNFINISHED_ANSWER.test(input)

/** Restores the first two characters of a terminal's answer if they have timed out, so that the rest is not typed. */
function restoreAnswerStart(chunk: string): string {
  if (chunk.startsWith('11;rgb')) return `${ESC}]${chunk}`
  return /^(?:\?\d+;[\d;]*c|\d+;\d+R)/.test(chunk) ? `${ESC}[${chunk}` : chunk
}

const TEXT = /^[^\u001b]+/
const PASTE = /^\u001b\[200~.*?\u001b\[201~/s
/** CSI with and without parameters, SS3, and the forms of rxvt and of the Linux console. */
const SEQUENCE = /^\u001b(?:\[[0-?]+[@-~]|\[[A-Za-e]|O[\d;]*[A-Za-z]|\[[235-8]\$|\[\[(?:[A-E]|\d~))/
const UNFINISHED_SEQUENCE = /^\u001b(?:\[[0-?]*|O[\d;]*|\[\[\d?|\])?$/
/** The terminal's background colour. An answer without its end stops at the first character that no colour has. */
const COLOUR_ANSWER = /^\u001b\]11;[\da-fgr:#/?]{0,32}(?:\u0007|\u001b\\)?/i
/** The start of the background colour or of the device attributes. Nobody types it, so it has no time limit. */
const UNFINISHED_ANSWER = /^\u001b(?:\]11?|\]11;[\da-fgr:#/?]{0,32}\u001b?|\[\?[\d;]*)$/i
/** A sequence that has reached its parameters never becomes keys. */
const PARAMETERS = /^\u001b\[[\d<][0-?]*/
/** After Esc has timed out, only the usual starts of a sequence continue it. */
const LATE_SEQUENCE = /^\u001b(?:[[\]O]$|\]1|\[[\d<?[A-Z]|O[A-Z])/
/** Alt with a character, Backspace, Left, Right or Delete. Before any other key, Esc is a key of its own. */
const ALT_KEY = /^\u001b(?:[\P{Cc}\b\u007f]|\u001b(?:[[O][CD]|\[3~))/u

/** Esc, Alt+[ and Alt+O look like the start of a sequence. Ink gets them in kitty's protocol, which is unambiguous. */
const ESC_KEY = `${ESC}[27u`
const AMBIGUOUS_ALT_KEYS: Readonly<Record<string, string>> = {
  [`${ESC}[`]: `${ESC}[91;3u`,
  [`${ESC}O`]: `${ESC}[111;4;79u`,
}
