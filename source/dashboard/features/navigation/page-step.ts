/** The number of rows that a key scrolls; null if the key does not scroll. `page`: the rows of a page. */
export function pageStep(key: string, page: number): number | null {
  switch (key) {
    case 'down':
    case 'j':
      return 1
    case 'up':
    case 'k':
      return -1
    case 'pagedown':
    case 'space':
    case 'ctrl+f':
      return page
    case 'pageup':
    case 'ctrl+b':
      return -page
    case 'home':
    case 'g':
      return Number.NEGATIVE_INFINITY
    case 'end':
    case 'G':
      return Number.POSITIVE_INFINITY
    default:
      return null
  }
}
