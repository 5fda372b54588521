import { cutToWidth, textWidth } from '../../basics/cells.ts'
import { visibleText } from '../../basics/visible-text.ts'
import { formatKey } from '../../dashboard/state/key-groups.ts'
import type { TerminalSize } from '../../dashboard/state/terminal-size.ts'
import { span, textOfRow } from '../../text/row.ts'
import { wrapRow } from '../../text/wrap.ts'
import type { AddCastEvent, CastEvent } from './cast.ts'

export const FOOTER_ROWS = 2

/** `size`: of the screen, without the footer. */
type FooterOptions = { readonly size: TerminalSize; readonly showsKeys: boolean; readonly output: AddCastEvent }

/**
 * Adds rows under the screen of a cast, with a caption on the left and the last keys on the right. They are ordinary
 * output, so every format and every player shows them. The cast must be swarmtop's own, which never scrolls.
 */
export class Footer {
  readonly #showsKeys: boolean
  readonly #output: AddCastEvent
  #size: TerminalSize
  #caption = ''
  #presses: readonly Press[] = []
  #keysEndAt = 0

  constructor({ size, showsKeys, output }: FooterOptions) {
    this.#size = size
    this.#showsKeys = showsKeys
    this.#output = output
  }

  /** Passes an event of the screen on. A key that is shown becomes output. */
  async add(event: CastEvent): Promise<void> {
    await this.#removeOldKeys(event.at)
    if (event.kind === 'key' && this.#showsKeys) {
      this.#presses = addPress(this.#presses, event.key)
      this.#keysEndAt = event.at + KEYS_VISIBLE_MS
      return this.#redraw(event.at)
    }
    if (event.kind === 'resize') {
      this.#size = event
      return this.#output({ ...event, rows: event.rows + FOOTER_ROWS })
    }
    await this.#output(event)
    if (event.kind === 'output' && event.data.includes(ERASE_SCREEN)) await this.#redraw(event.at)
  }

  /** Returns false if the text is too long, and was cut. */
  async setCaption(at: number, text: string): Promise<boolean> {
    await this.#removeOldKeys(at)
    this.#caption = visibleText(text)
    await this.#redraw(at)
    return this.#wrapCaption().every(line => textWidth(line) <= this.#captionWidth())
  }

  /** Returns the output that shows the footer at this time. */
  draw(at: number): string {
    const { columns, rows } = this.#size
    const wrapped = this.#wrapCaption().map(line => cutToWidth(line, this.#captionWidth()))
    const lines = [...Array<string>(FOOTER_ROWS).fill(''), ...wrapped].slice(-FOOTER_ROWS)
    const caption = lines.map((line, index) => `\u001b[${rows + index + 1}H\u001b[K ${CAPTION_STYLE}${line}${RESET}`)
    const labels = fitLabels(
      at < this.#keysEndAt ? this.#presses.map(formatPress) : [],
      Math.min(KEYS_WIDTH, columns - 1),
    )
    const keys = labels.map(label => `${KEY_STYLE}${label}${RESET}`).join(' ')
    return `${caption.join('')}${keys === '' ? '' : `\u001b[${columns - textWidth(labels.join(' '))}G${keys}`}`
  }

  async #removeOldKeys(at: number): Promise<void> {
    if (this.#presses.length === 0 || at < this.#keysEndAt) return
    this.#presses = []
    await this.#redraw(this.#keysEndAt)
  }

  #redraw(at: number): Promise<void> {
    return this.#output({ at, kind: 'output', data: this.draw(at) })
  }

  #wrapCaption(): readonly string[] {
    return wrapRow([span(this.#caption)], this.#captionWidth(), { maxRows: FOOTER_ROWS }).map(textOfRow)
  }

  #captionWidth(): number {
    return Math.max(1, this.#size.columns - 2 - (this.#showsKeys ? KEYS_WIDTH + 1 : 0))
  }
}

const KEYS_VISIBLE_MS = 1500
const KEYS_WIDTH = 20

const ERASE_SCREEN = '\u001b[2J'
const CAPTION_STYLE = '\u001b[1m'
const KEY_STYLE = '\u001b[1;7m'
const RESET = '\u001b[0m'

/** `count`: how often the key was pressed in a row. */
type Press = { readonly key: string; readonly count: number }

function addPress(presses: readonly Press[], key: string): readonly Press[] {
  const last = presses.at(-1)
  if (last?.key === key) return presses.with(-1, { key, count: last.count + 1 })
  return [...presses.slice(-KEYS_WIDTH), { key, count: 1 }]
}

const formatPress = ({ key, count }: Press): string =>
  ` ${visibleText(formatKey(key))}${count > 1 ? ` ×${count}` : ''} `

/** Returns the last labels that fit, with a blank between them. */
const fitLabels = (labels: readonly string[], width: number): readonly string[] =>
  labels.filter((_, index) => textWidth(labels.slice(index).join(' ')) <= width)
