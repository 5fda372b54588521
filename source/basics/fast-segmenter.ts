/**
 * The characters outside ASCII that frames consist of: Latin letters, punctuation, arrows, lines, blocks, and Braille
 * for charts. Each is a grapheme of its own and one cell wide. For a character class of a regular expression.
 */
export const NARROW =
  '\\u00a0-\\u00ac\\u00ae-\\u024f\\u2010-\\u2027\\u203a\\u2190-\\u2193\\u221a\\u2260-\\u2265\\u2500-\\u259f\\u25a0\\u25b2\\u25b8\\u25be\\u25c6\\u25cb\\u25cf\\u25d0\\u2605\\u2717\\u2800-\\u28ff'

/** Includes escape sequences. A control character is never part of a longer grapheme, except in CR LF. */
const ONLY_NARROW = new RegExp(`^[\\n\\u001b\\u0020-\\u007e${NARROW}]*$`)

type Segment = Intl.SegmentData
/** Ink calls `containing` to cut lines when the terminal becomes narrower than the frame. */
type Segments = Iterable<Segment> & { containing(index?: number): Segment | undefined }

/**
 * Splits text into graphemes as `Intl.Segmenter` does. The bundle replaces `Intl.Segmenter` by this class, in Ink too.
 * Creating the first `Intl.Segmenter` takes a tenth of the time to the first frame, and splitting text with it slows
 * down every frame. Only text with characters that can be part of a longer grapheme needs it.
 */
export class FastSegmenter {
  readonly #arguments: ConstructorParameters<typeof Intl.Segmenter>
  #segmenter: Intl.Segmenter | null = null

  constructor(...arguments_: ConstructorParameters<typeof Intl.Segmenter>) {
    this.#arguments = arguments_
  }

  segment(text: string): Segments {
    if (ONLY_NARROW.test(text)) return new NarrowSegments(text)
    // `globalThis`, because the bundle replaces `Intl.Segmenter` alone.
    this.#segmenter ??= new globalThis.Intl.Segmenter(...this.#arguments)
    return this.#segmenter.segment(text)
  }
}

/** A text in which every character is a grapheme. */
class NarrowSegments implements Segments {
  readonly #text: string

  constructor(text: string) {
    this.#text = text
  }

  *[Symbol.iterator](): Iterator<Segment> {
    for (let index = 0; index < this.#text.length; index += 1) yield this.#at(index)
  }

  containing(index = 0): Segment | undefined {
    const at = Math.trunc(index) || 0
    return at >= 0 && at < this.#text.length ? this.#at(at) : undefined
  }

  #at(index: number): Segment {
    return { segment: this.#text[index] ?? '', index, input: this.#text }
  }
}
